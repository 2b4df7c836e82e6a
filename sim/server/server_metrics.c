/* Defines the metrics of the component kind `server`. */
#include "sim/kubernetes/fleet.h"
#include "sim/ledger/ledger.h"
#include "sim/pool/pool_parameters.h"
#include "sim/resilience/mitigation_parameters.h"
#include "sim/server/server_state.h"

static bool read_latency_count(struct world *world, uint32_t id, struct value *value)
{
    return metric_result(value, server_of(world, id)->latency.count);
}

static bool read_p99(struct world *world, uint32_t id, struct value *value)
{
    const struct histogram *latency = &server_of(world, id)->latency;
    value->number = (int64_t)histogram_percentile(&world->region, latency, 990);
    return latency->count != 0;
}

static bool read_heap_live(struct world *world, uint32_t id, struct value *value)
{
    return metric_result(value, heap_live(&server_of(world, id)->heap));
}

static bool read_heap_live_share(struct world *world, uint32_t id, struct value *value)
{
    const uint64_t size = parameter_get(world, id, SERVER_HEAP);
    const uint64_t live = heap_live(&server_of(world, id)->heap);
    return metric_result(value, (live < size ? live : size) * (100ull * PERCENT_ONE) / size);
}

static bool read_gc_share(struct world *world, uint32_t id, struct value *value)
{
    value->number = component_at(world, id)->up ? (int64_t)heap_share(world, id) : 0;
    return true;
}

static bool read_heap_used(struct world *world, uint32_t id, struct value *value)
{
    uint64_t used = server_of(world, id)->heap.used, size = parameter_get(world, id, SERVER_HEAP);
    return metric_result(value, used < size ? used : size);
}

static bool read_memory_per_connection(struct world *world, uint32_t id, struct value *value)
{
    const struct server_memory memory = resident_memory(server_of(world, id));
    return memory.connections != 0 &&
           metric_result(value, (memory.connection_heap + memory.native) / memory.connections);
}

static bool read_heap_exhausted(struct world *world, uint32_t id, struct value *value)
{
    return metric_result(value, component_at(world, id)->up && server_of(world, id)->heap.out != 0);
}

static bool read_oom_killed(struct world *world, uint32_t id, struct value *value)
{
    return metric_result(value, server_of(world, id)->oom_killed);
}

static bool read_threads_busy(struct world *world, uint32_t id, struct value *value)
{
    const struct server *server = server_of(world, id);
    return metric_result(value, server->threads_busy + server->stomp.inbound.busy);
}

static bool read_queued(struct world *world, uint32_t id, struct value *value)
{
    const struct server *server = server_of(world, id);
    return metric_result(value, server->queued + server->stomp.inbound.waiting.count +
                                    server->stomp.outbound.waiting.count);
}

/* Only STOMP servers have these metrics. */
static bool stomp_result(const struct world *world, uint32_t id, uint64_t number,
                         struct value *value)
{
    return server_of(world, id)->usual.stomp && metric_result(value, number);
}

static bool read_inbound_busy(struct world *world, uint32_t id, struct value *value)
{
    return stomp_result(world, id, server_of(world, id)->stomp.inbound.busy, value);
}

static bool read_inbound_queued(struct world *world, uint32_t id, struct value *value)
{
    return stomp_result(world, id, server_of(world, id)->stomp.inbound.waiting.count, value);
}

static bool read_outbound_busy(struct world *world, uint32_t id, struct value *value)
{
    return stomp_result(world, id, server_of(world, id)->stomp.outbound.busy, value);
}

static bool read_outbound_blocked(struct world *world, uint32_t id, struct value *value)
{
    return stomp_result(world, id, server_of(world, id)->stomp.blocked_writes, value);
}

static bool read_broker_misses(struct world *world, uint32_t id, struct value *value)
{
    return stomp_result(world, id, server_of(world, id)->stomp.cache_misses, value);
}

/* The cache metrics have no value if the server never had a cache. */
static bool has_had_cache(const struct world *world, uint32_t id)
{
    return parameter_is_written(world, id, SERVER_CACHE);
}

static bool read_hits(struct world *world, uint32_t id, struct value *value)
{
    value->number = (int64_t)server_of(world, id)->shorthand.hits;
    return has_had_cache(world, id);
}

static bool read_misses(struct world *world, uint32_t id, struct value *value)
{
    value->number = (int64_t)server_of(world, id)->shorthand.misses;
    return has_had_cache(world, id);
}

static bool read_limit(struct world *world, uint32_t id, struct value *value)
{
    value->number = (int64_t)admission_limit(world, id);
    return value->number != 0;
}

bool server_keeps_quiet(const struct world *world, uint32_t id, const struct metric *row)
{
    if (row->read == shorthand_read_hit_rate) /* A monitor derives rates from the counters. */
        return true;
    /* These are the simulator's own measurements, which a real application does not export. */
    if (row->read == read_memory_per_connection || row->read == read_heap_exhausted ||
        row->read == read_oom_killed || row->offset == offsetof(struct server, resident) ||
        row->offset == offsetof(struct server, native_bytes) ||
        row->offset == offsetof(struct server, connections_max))
        return true;
    if (row->offset != offsetof(struct server, admission.useless) &&
        row->offset != offsetof(struct server, admission.shed))
        return false;
    for (unsigned i = SERVER_QUEUE_FULL; i <= SERVER_CONCURRENCY_LIMIT; i++)
        if (parameter_is_written(world, id, i))
            return false;
    return true;
}

#define COUNTER_MEMBER(member) METRIC_COUNTER, offsetof(struct server, member), NULL
#define GAUGE_MEMBER(member)   METRIC_GAUGE, offsetof(struct server, member), NULL

const struct metric server_metrics[] = {
    {"requests", UNIT_COUNT, COUNTER_MEMBER(requests), "Requests received", "받은 요청 수",
     .sense = SENSE_NEUTRAL},
    {"responses", UNIT_COUNT, COUNTER_MEMBER(responses), "Responses sent, including errors",
     "보낸 응답 수(에러 포함)", .sense = SENSE_NEUTRAL, .flags = METRIC_PROGRESS},
    {"errors", UNIT_COUNT, COUNTER_MEMBER(errors), "4xx and 5xx responses", "4xx, 5xx 응답 수",
     .sense = SENSE_HARM},
    {"connections", UNIT_COUNT, GAUGE_MEMBER(connections), "Open accepted connections",
     "수락 후 열려 있는 커넥션 수", .sense = SENSE_BENEFIT},
    {"accepted", UNIT_COUNT, COUNTER_MEMBER(accepted), "Total connections accepted",
     "누적 수락 커넥션 수", .sense = SENSE_NEUTRAL},
    {"refused", UNIT_COUNT, COUNTER_MEMBER(refused), "Requests rejected because the queue was full",
     "큐가 가득 차 거절한 요청 수", .sense = SENSE_HARM},
    {"threads_busy", UNIT_COUNT, METRIC_GAUGE, 0, read_threads_busy,
     "Busy threads or event loops, including STOMP's inbound threads",
     "사용 중인 스레드 또는 이벤트 루프 수(STOMP의 인바운드 스레드 포함)", .sense = SENSE_NEUTRAL},
    {"queued", UNIT_COUNT, METRIC_GAUGE, 0, read_queued,
     "Requests and messages waiting for a thread or event loop",
     "스레드나 이벤트 루프를 기다리는 요청과 메시지 수", .sense = SENSE_BACKLOG},
    {"calls", UNIT_COUNT, COUNTER_MEMBER(calls.started),
     "Calls sent to the targets in calls= or via=", "calls=나 via= 대상으로 보낸 호출 수",
     .sense = SENSE_NEUTRAL},
    {"calls_failed", UNIT_COUNT, COUNTER_MEMBER(calls.failed),
     "Calls that ended in a connection failure, an error or a timeout",
     "연결 실패, 에러, 타임아웃으로 실패한 호출 수", .sense = SENSE_HARM},
    {"served_without", UNIT_COUNT, COUNTER_MEMBER(served_without),
     "Requests served despite a failed optional call (calls_optional=)",
     "calls_optional=의 호출이 실패했지만 정상 응답한 요청 수", .sense = SENSE_NEUTRAL},
    {"acked_lost", UNIT_COUNT, METRIC_GAUGE, 0, ledger_read_lost, "The same as `lost`",
     "`lost`와 같습니다", .sense = SENSE_HARM, .flags = METRIC_DATA_LOSS},
    {"lost", UNIT_COUNT, METRIC_GAUGE, 0, ledger_read_lost,
     "Acknowledged writes by this server that are lost as of now, even if the store is still down",
     "이 서버의 쓰기 중 현재까지 성공 응답 후 유실된 건수(스토어가 다운된 동안에도 집계)",
     .sense = SENSE_HARM},
    {"unreachable", UNIT_COUNT, METRIC_GAUGE, 0, ledger_read_unreachable,
     "Acknowledged writes by this server whose store is currently unavailable",
     "이 서버가 성공 응답을 받은 쓰기 중 스토어 장애로 지금은 읽을 수 없는 건수",
     .sense = SENSE_BACKLOG},
    {"messages_in", UNIT_COUNT, COUNTER_MEMBER(messages_in), "WebSocket messages received",
     "받은 WebSocket 메시지 수", .sense = SENSE_NEUTRAL},
    {"deliveries", UNIT_COUNT, COUNTER_MEMBER(deliveries), "Message frames written to sockets",
     "소켓에 쓴 메시지 프레임 수", .sense = SENSE_BENEFIT},
    {"send_pending", UNIT_SIZE, GAUGE_MEMBER(kept_bytes),
     "Frames buffered in the process for slow readers",
     "수신이 느린 클라이언트 때문에 버퍼에 쌓인 프레임 수", .sense = SENSE_BACKLOG},
    {"closed_slow", UNIT_COUNT, COUNTER_MEMBER(closed_slow), "Connections closed as slow consumers",
     "클라이언트가 느려 닫은 커넥션 수", .sense = SENSE_HARM},
    {"bus_sent", UNIT_COUNT, METRIC_COUNTER, 0, bus_read_sent, "Messages published to the bus",
     "버스에 발행한 메시지 수", .sense = SENSE_NEUTRAL},
    {"bus_received", UNIT_COUNT, COUNTER_MEMBER(bus_received), "Messages received from the bus",
     "버스에서 받은 메시지 수", .sense = SENSE_BENEFIT},
    BUS_METRIC_ROWS,
    {"sessions", UNIT_COUNT, GAUGE_MEMBER(sessions), "Sessions stored in this server's memory",
     "이 서버의 메모리에 있는 세션 수", .sense = SENSE_NEUTRAL},
    {"sessions_unknown", UNIT_COUNT, COUNTER_MEMBER(sessions_unknown),
     "Requests that got 401 because their session was not found",
     "세션을 찾지 못해 401을 반환한 요청 수", .sense = SENSE_HARM},
    {"heap_used", UNIT_SIZE, METRIC_GAUGE, 0, read_heap_used, "Heap in use, including garbage",
     "가비지를 포함한 힙 사용량", .sense = SENSE_NEUTRAL, .flags = METRIC_HEAP},
    {"heap_live", UNIT_SIZE, METRIC_GAUGE, 0, read_heap_live,
     "Live heap: base_heap, connections and active requests",
     "GC 후에도 남는 힙(base_heap, 커넥션, 처리 중인 요청)", .sense = SENSE_NEUTRAL,
     .flags = METRIC_HEAP},
    {"gc_count", UNIT_COUNT, COUNTER_MEMBER(heap.count), "Stop-the-world garbage collections",
     "stop-the-world GC 횟수", .sense = SENSE_NEUTRAL},
    {"gc_pause_total", UNIT_DURATION, COUNTER_MEMBER(heap.pause_total_ns), "Total GC pause time",
     "GC 정지 시간의 합계", .sense = SENSE_NEUTRAL},
    {"gc_pause_max", UNIT_DURATION, GAUGE_MEMBER(heap.pause_max_ns), "Longest GC pause",
     "최대 GC 정지 시간", .sense = SENSE_NEUTRAL},
    {"gc_share", UNIT_PERCENT, METRIC_GAUGE, 0, read_gc_share,
     "Share of the last 10 s spent in GC pauses", "최근 10초 중 GC 정지 시간의 비율",
     .sense = SENSE_NEUTRAL},
    {"oom", UNIT_COUNT, COUNTER_MEMBER(heap.oom),
     "OutOfMemoryErrors. A JVM then stops accepting connections and leaves open connections "
     "hanging, while Node exits",
     "OutOfMemoryError 횟수. 발생하면 JVM은 새 커넥션을 받지 않고 기존 커넥션에도 응답하지 않으며, "
     "Node는 종료됩니다",
     .sense = SENSE_HARM},
    {"latency_p99", UNIT_DURATION, METRIC_GAUGE, offsetof(struct server, latency), read_p99,
     "99th percentile time from reading a request to writing its response",
     "요청을 읽은 뒤 응답을 쓰기까지 걸린 시간의 p99", .sense = SENSE_NEUTRAL,
     .flags = METRIC_LATENCY | METRIC_PERCENTILE | METRIC_GOAL_P99},
    {"up", UNIT_COUNT, METRIC_GAUGE, 0, metric_read_up, "1 while the process is running",
     "프로세스가 실행 중이면 1", .sense = SENSE_BENEFIT},
    {"latency_bucket", UNIT_COUNT, METRIC_COUNTER, offsetof(struct server, latency),
     read_latency_count, "Latency histogram, for histogram_quantile in alerts",
     "응답 시간 히스토그램. 알림 규칙의 histogram_quantile에 사용합니다", .sense = SENSE_NEUTRAL},
    {"cache_hits", UNIT_COUNT, METRIC_COUNTER, 0, read_hits, "Cache hits", "캐시 적중 수",
     .sense = SENSE_BENEFIT},
    {"cache_misses", UNIT_COUNT, METRIC_COUNTER, 0, read_misses,
     "Cache misses, including reads for which the cache was unavailable",
     "캐시 미스 수(캐시 무응답 포함)", .sense = SENSE_NEUTRAL},
    POOL_METRIC_ROWS(NULL, "calls:sql", "cache!", "route!"),
    FLEET_METRIC_ROWS,
    {"useless", UNIT_COUNT, COUNTER_MEMBER(admission.useless),
     "Requests processed after the caller had already disconnected",
     "호출한 쪽이 연결을 끊은 뒤에도 처리한 요청 수", .sense = SENSE_HARM},
    {"shed", UNIT_COUNT, COUNTER_MEMBER(admission.shed),
     "Requests shed with 503 by queue_timeout or concurrency_limit",
     "queue_timeout이나 concurrency_limit으로 차단한(503) 요청 수", .sense = SENSE_HARM},
    {"limit_now", UNIT_COUNT, METRIC_GAUGE, 0, read_limit, "Current value of concurrency_limit",
     "concurrency_limit의 현재 한도", .sense = SENSE_NEUTRAL},
    MITIGATION_METRIC_ROWS,
    {"cache_hit_rate", UNIT_PERCENT, METRIC_GAUGE, 0, shorthand_read_hit_rate,
     "Cache hit rate in the last second", "최근 1초간의 캐시 적중률", .sense = SENSE_BENEFIT},
    {"stale_reads", UNIT_COUNT, METRIC_COUNTER, 0, shorthand_read_stale_reads,
     "Cache hits that returned an outdated row", "오래된 값을 반환한 캐시 적중 수",
     .sense = SENSE_HARM},
    {"stale_age", UNIT_DURATION, METRIC_GAUGE, 0, shorthand_read_stale_age,
     "Longest time from replacing a value to a stale read of it",
     "값이 바뀐 뒤 이전 값을 읽기까지의 최대 시간", .sense = SENSE_HARM},
    {"connections_max", UNIT_COUNT, GAUGE_MEMBER(connections_max),
     "Most connections that were open at once", "동시에 열려 있던 커넥션 수의 최댓값",
     .sense = SENSE_BENEFIT},
    {"rss", UNIT_SIZE, GAUGE_MEMBER(resident),
     "Resident memory of the process, inside and outside the heap",
     "프로세스의 상주 메모리(힙과 힙 외 메모리의 합)", .sense = SENSE_NEUTRAL,
     .flags = METRIC_HEAP},
    {"native_memory", UNIT_SIZE, GAUGE_MEMBER(native_bytes),
     "Memory outside the heap that permessage-deflate uses",
     "permessage-deflate가 사용하는 힙 외 메모리", .sense = SENSE_NEUTRAL, .flags = METRIC_HEAP},
    {"memory_per_connection", UNIT_SIZE, METRIC_GAUGE, 0, read_memory_per_connection,
     "Average live heap and native memory of an open connection",
     "열린 커넥션 하나가 차지하는 라이브 힙과 힙 외 메모리의 평균", .sense = SENSE_NEUTRAL},
    {"heap_exhausted", UNIT_COUNT, METRIC_GAUGE, 0, read_heap_exhausted,
     "1 while the process hangs after an OutOfMemoryError",
     "OutOfMemoryError로 프로세스가 멈춰 있으면 1", .sense = SENSE_NEUTRAL},
    {"oom_killed", UNIT_COUNT, METRIC_GAUGE, 0, read_oom_killed,
     "1 from an OOM kill until the process starts again",
     "OOM killer가 종료한 프로세스가 아직 다시 시작되지 않았으면 1", .sense = SENSE_NEUTRAL},
    {"inbound_busy", UNIT_COUNT, METRIC_GAUGE, 0, read_inbound_busy,
     "Busy threads of STOMP's inbound pool", "STOMP 인바운드 풀에서 사용 중인 스레드 수",
     .sense = SENSE_NEUTRAL},
    {"inbound_queued", UNIT_COUNT, METRIC_GAUGE, 0, read_inbound_queued,
     "STOMP frames waiting for an inbound thread", "인바운드 스레드를 기다리는 STOMP 프레임 수",
     .sense = SENSE_BACKLOG},
    {"outbound_busy", UNIT_COUNT, METRIC_GAUGE, 0, read_outbound_busy,
     "Busy threads of STOMP's outbound pool", "STOMP 아웃바운드 풀에서 사용 중인 스레드 수",
     .sense = SENSE_NEUTRAL},
    {"outbound_blocked", UNIT_COUNT, METRIC_GAUGE, 0, read_outbound_blocked,
     "Outbound threads that wait for a stalled client",
     "수신을 멈춘 클라이언트를 기다리는 아웃바운드 스레드 수", .sense = SENSE_BACKLOG},
    {"broker_cache_misses", UNIT_COUNT, METRIC_COUNTER, 0, read_broker_misses,
     "Messages for which the simple broker scanned all subscriptions",
     "심플 브로커가 모든 구독을 탐색한 메시지 수", .sense = SENSE_NEUTRAL},
    {"messages_dropped", UNIT_COUNT, METRIC_COUNTER, offsetof(struct server, messages_dropped),
     NULL,
     "Accepted chat messages whose handler failed, or had not finished when the process ended",
     "수신했지만 핸들러가 실패했거나 프로세스 종료 전에 처리하지 못한 채팅 메시지 수",
     .sense = SENSE_HARM, .flags = METRIC_UNSCRAPED},
    {"messages_without_database", UNIT_COUNT, METRIC_COUNTER,
     offsetof(struct server, messages_without_database), NULL,
     "The part of messages_dropped for which the server could not reach its database",
     "messages_dropped 중 서버가 DB에 연결할 수 없었던 메시지 수", .sense = SENSE_HARM,
     .flags = METRIC_UNSCRAPED},
    {"heap_live_share", UNIT_PERCENT, METRIC_GAUGE, 0, read_heap_live_share,
     "Live data as a share of the maximum heap", "최대 힙에서 라이브 데이터가 차지하는 비율",
     .sense = SENSE_NEUTRAL},
    {"gc_full_count", UNIT_COUNT, COUNTER_MEMBER(heap.full_count),
     "The part of gc_count that compacted the whole heap",
     "gc_count 중 힙 전체를 정리한 Full GC 횟수", .sense = SENSE_NEUTRAL},
    {"gc_cpu_total", UNIT_DURATION, COUNTER_MEMBER(heap.cpu_total_ns),
     "Total CPU time of the GC threads, including G1's concurrent marking",
     "G1의 동시 마킹을 포함한 GC 스레드의 CPU 시간 합계", .sense = SENSE_NEUTRAL},
    RESTART_METRIC_ROWS,
};
const unsigned server_metric_count = sizeof server_metrics / sizeof *server_metrics;
