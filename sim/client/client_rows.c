/* The metrics of the kind `client`. */
#include "sim/client/client.h"

#include "sim/resilience/mitigation_parameters.h"
#include "sim/net/deliveries.h"
#include "sim/ledger/ledger.h"
#include "sim/pool/pool_parameters.h"
#include "sim/client/crowd.h"
#include "sim/client/deadlines.h"

static bool read_unacked_kept(struct world *world, uint32_t id, struct value *value)
{
    return metric_result(value, ledger_unacked_kept(world, id));
}

static bool read_duplicated(struct world *world, uint32_t id, struct value *value)
{
    return metric_result(value, ledger_duplicated(world, id) + deliveries_of(world, id).duplicated);
}

static bool read_unreadable(struct world *world, uint32_t id, struct value *value)
{
    return metric_result(value, ledger_acked_lost(world, id) + ledger_unreachable(world, id));
}

static bool read_sent(struct world *world, uint32_t id, struct value *value)
{
    const struct client *c = client_of(world, id);
    return metric_result(value, c->sent + c->crowd.messages);
}

static bool read_deliveries(struct world *world, uint32_t id, struct value *value)
{
    const struct delivery_sums sums = deliveries_of(world, id);
    return metric_result(value, deliveries_completed(&sums));
}

static bool read_missed(struct world *world, uint32_t id, struct value *value)
{
    const struct delivery_sums sums = deliveries_of(world, id);
    return metric_result(value, deliveries_still_missed(&sums));
}

static uint64_t first_misses(const struct world *world, uint32_t id)
{
    const struct delivery_sums sums = deliveries_of(world, id);
    const uint64_t missed = deliveries_missed_all(&sums);
    return missed > sums.missed_max ? missed : sums.missed_max;
}

bool client_read_recovered(struct world *world, uint32_t id, struct value *value)
{
    return metric_result(value, deliveries_of(world, id).recovered);
}

static uint64_t all_recoveries(const struct world *world, uint32_t id)
{
    const struct delivery_sums sums = deliveries_of(world, id);
    return sums.recovered + sums.recoveries_undone;
}

static bool read_updates(struct world *world, uint32_t id, struct value *value)
{
    return metric_result(value, location_updates(world, id));
}

static bool read_updates_missed(struct world *world, uint32_t id, struct value *value)
{
    const struct crowd *crowd = &client_of(world, id)->crowd;
    return crowd->is_location && metric_result(value, crowd->updates_missed);
}

static bool read_connect_percentile(struct world *world, uint32_t id, uint32_t permille,
                                    struct value *value)
{
    const struct histogram *times = &client_of(world, id)->crowd.connect_times;
    return times->count != 0 &&
           metric_result(value, histogram_percentile(&world->region, times, permille));
}

static bool read_connect_p50(struct world *world, uint32_t id, struct value *value)
{
    return read_connect_percentile(world, id, 500, value);
}

static bool read_connect_p99(struct world *world, uint32_t id, struct value *value)
{
    return read_connect_percentile(world, id, 990, value);
}

static bool read_done(struct world *world, uint32_t id, struct value *value)
{
    return metric_result(value, ledger_work(world, id).done);
}

static bool read_unprocessed(struct world *world, uint32_t id, struct value *value)
{
    uint64_t accepted = client_of(world, id)->acked + ledger_unacked_kept(world, id);
    uint64_t ended = ledger_work(world, id).done + ledger_acked_lost(world, id);
    /* A worker can finish a message before its publisher gets the confirmation. */
    return parameter_get(world, id, CLIENT_OP) == CLIENT_OP_PUBLISH &&
           metric_result(value, accepted > ended ? accepted - ended : 0);
}

static bool read_done_twice(struct world *world, uint32_t id, struct value *value)
{
    return metric_result(value, ledger_work(world, id).twice);
}

static bool read_out_of_order(struct world *world, uint32_t id, struct value *value)
{
    return metric_result(value,
                         ledger_work(world, id).late + deliveries_of(world, id).out_of_order);
}

/* A crowd's is of deliveries. */
static bool read_availability(struct world *world, uint32_t id, struct value *value)
{
    const struct client *c = client_of(world, id);
    const struct delivery_outcomes outcomes = deadlines_count_outcomes(world, id);
    uint64_t ended = outcomes.on_time + deadlines_sum_failures(&outcomes);
    if (c->is_crowd)
        return ended != 0 && metric_result(value, outcomes.on_time * 100 * PERCENT_ONE / ended);
    uint64_t finished = c->acked + c->refused + c->timed_out;
    return finished != 0 && metric_result(value, c->acked * 100 * PERCENT_ONE / finished);
}

static bool read_failed(struct world *world, uint32_t id, struct value *value)
{
    return metric_result(value, client_of(world, id)->refused + client_of(world, id)->timed_out);
}

static bool read_dark(struct world *world, uint32_t id, struct value *value)
{
    return metric_result(value, outage_seconds_ns(world, &client_of(world, id)->dark));
}

static bool read_throughput(struct world *world, uint32_t id, struct value *value)
{
    return metric_result(value, recent_count(world, &client_of(world, id)->recent));
}

/* With rate=max a request is due when the last one was answered.  Nothing is due before `start`,
 * and after the last of `count`.  Of a crowd: the deliveries or the moves of the last second. */
static bool read_due(struct world *world, uint32_t id, struct value *value)
{
    const struct client *c = client_of(world, id);
    uint64_t rate = parameter_get(world, id, CLIENT_RATE);
    bool sends = !c->nowhere && world->now_ns >= parameter_get(world, id, CLIENT_START) &&
                 c->sent < parameter_get(world, id, CLIENT_REQUESTS);
    if (c->is_crowd)
        return metric_result(value, c->crowd.is_location
                                        ? location_last_second(world, id)
                                        : rate_window_sum(&c->crowd.expected, world->now_ns));
    return rate != CLIENT_RATE_MAX && metric_result(value, sends ? rate / RATE_ONE : 0);
}

/* Attempts under way stand in the order in which they began. */
static bool read_waits(struct world *world, uint32_t id, struct value *value)
{
    const struct client *c = client_of(world, id);
    uint32_t oldest = c->is_crowd ? c->crowd.connecting.first : c->open.first;
    if (oldest == 0)
        return metric_result(value, 0);
    return metric_result(value, world->now_ns - (c->is_crowd ? member_at(world, c, oldest)->since_ns
                                                             : request_at(world, oldest)->due_ns));
}

static bool read_connecting(struct world *world, uint32_t id, struct value *value)
{
    const struct client *c = client_of(world, id);
    return c->is_crowd && metric_result(value, c->crowd.trying);
}

static bool read_gave_up(struct world *world, uint32_t id, struct value *value)
{
    const struct client *c = client_of(world, id);
    return c->is_crowd && metric_result(value, c->crowd.gave_up);
}

static bool read_arrived(struct world *world, uint32_t id, struct value *value)
{
    const struct client *c = client_of(world, id);
    return c->is_crowd && metric_result(value, c->crowd.begun);
}

static bool read_connected_max(struct world *world, uint32_t id, struct value *value)
{
    const struct client *c = client_of(world, id);
    return c->is_crowd && metric_result(value, c->crowd.connected_max);
}

static bool read_disconnects(struct world *world, uint32_t id, struct value *value)
{
    const struct client *c = client_of(world, id);
    return c->is_crowd && metric_result(value, c->crowd.disconnects);
}

static bool read_stranded(struct world *world, uint32_t id, struct value *value)
{
    const struct client *c = client_of(world, id);
    return c->is_crowd && metric_result(value, c->crowd.offline.stranded);
}

static bool read_offline(struct world *world, uint32_t id, struct value *value)
{
    const struct client *c = client_of(world, id);
    return c->is_crowd && metric_result(value, c->crowd.offline.count);
}

static bool read_offline_max(struct world *world, uint32_t id, struct value *value)
{
    const struct client *c = client_of(world, id);
    return c->is_crowd && metric_result(value, offline_max_ns(world, id));
}

static bool read_late(struct world *world, uint32_t id, struct value *value)
{
    const struct client *c = client_of(world, id);
    return c->is_crowd && metric_result(value, c->crowd.late);
}

static bool read_overdue(struct world *world, uint32_t id, struct value *value)
{
    const struct client *c = client_of(world, id);
    return c->is_crowd && metric_result(value, deadlines_count_outcomes(world, id).overdue);
}

static bool read_last_connects(struct world *world, uint32_t id, struct value *value)
{
    const struct client *c = client_of(world, id);
    return c->is_crowd && metric_result(value, rate_window_sum(&c->crowd.opened, world->now_ns));
}

static bool read_free_ports(struct world *world, uint32_t id, struct value *value)
{
    return metric_result(value, tcp_ports_free(world, component_at(world, id)->machine));
}

static bool read_answers(struct world *world, uint32_t id, struct value *value)
{
    return metric_result(value, client_of(world, id)->latency.count);
}

static bool read_mean(struct world *world, uint32_t id, struct value *value)
{
    const struct client *c = client_of(world, id);
    return c->latency.count != 0 && metric_result(value, histogram_mean(&c->latency));
}

static bool read_latency_sum(struct world *world, uint32_t id, struct value *value)
{
    const struct histogram *latency = &client_of(world, id)->latency;
    return latency->count != 0 && latency->sum_high == 0 && latency->sum_low <= INT64_MAX &&
           metric_result(value, latency->sum_low);
}

static bool read_percentile(struct world *world, uint32_t id, uint32_t permille,
                            struct value *value)
{
    const struct client *c = client_of(world, id);
    return c->latency.count != 0 &&
           metric_result(value, histogram_percentile(&world->region, &c->latency, permille));
}

static bool read_p50(struct world *world, uint32_t id, struct value *value)
{
    return read_percentile(world, id, 500, value);
}

static bool read_p99(struct world *world, uint32_t id, struct value *value)
{
    return read_percentile(world, id, 990, value);
}

static bool read_max(struct world *world, uint32_t id, struct value *value)
{
    const struct client *c = client_of(world, id);
    return c->latency.count != 0 && metric_result(value, c->latency.maximum);
}

/* Only what follows something sees it late. */
static bool read_delay_mean(struct world *world, uint32_t id, struct value *value)
{
    return client_of(world, id)->crowd.is_location && read_mean(world, id, value);
}

static bool read_lag_mean(struct world *world, uint32_t id, struct value *value)
{
    const struct crowd *crowd = &client_of(world, id)->crowd;
    return crowd->is_location && crowd->lag_count != 0 &&
           metric_result(value, crowd->lag_sum_us / crowd->lag_count * 1000);
}

static bool read_delay_max(struct world *world, uint32_t id, struct value *value)
{
    return client_of(world, id)->crowd.is_location && read_max(world, id, value);
}

static bool read_last(struct world *world, uint32_t id, uint32_t permille, struct value *value)
{
    const struct recent *recent = &client_of(world, id)->recent;
    return recent_count(world, recent) != 0 &&
           metric_result(value, recent_percentile(world, recent, permille));
}

static bool read_last_p50(struct world *world, uint32_t id, struct value *value)
{
    return read_last(world, id, 500, value);
}

static bool read_last_p90(struct world *world, uint32_t id, struct value *value)
{
    return read_last(world, id, 900, value);
}

static bool read_last_p99(struct world *world, uint32_t id, struct value *value)
{
    return read_last(world, id, 990, value);
}

static bool read_connections(struct world *world, uint32_t id, struct value *value)
{
    return metric_result(value, client_of(world, id)->connected + pools_of(world, id)->connected);
}

static bool read_connects(struct world *world, uint32_t id, struct value *value)
{
    return metric_result(value, client_of(world, id)->connects + pools_of(world, id)->connects);
}

static bool read_connect_failures(struct world *world, uint32_t id, struct value *value)
{
    return metric_result(value, client_of(world, id)->connect_failures +
                                    pools_of(world, id)->connect_failures);
}

#define COUNTED(member) METRIC_COUNTER, offsetof(struct client, member), NULL
#define SENDS_SQL       "op=select|insert|update|transfer"
#define GAUGED(member)  METRIC_GAUGE, offsetof(struct client, member), NULL
/* It has .since. */
#define OF_HISTOGRAM(member) METRIC_GAUGE, offsetof(struct client, member)

const struct metric client_metrics[] = {
    {"sent", UNIT_COUNT, METRIC_COUNTER, 0, read_sent, "Requests issued or messages sent",
     "발생한 요청 또는 보낸 메시지 수", .sense = SENSE_NEUTRAL},
    {"acked", UNIT_COUNT, COUNTED(acked), "Successful requests", "성공한 요청 수",
     .sense = SENSE_BENEFIT, .flags = METRIC_PROGRESS},
    {"refused", UNIT_COUNT, COUNTED(refused),
     "Requests that failed with an error response or a refused or broken connection",
     "에러 응답, 연결 거절, 연결 끊김으로 실패한 요청 수", .sense = SENSE_HARM},
    {"timed_out", UNIT_COUNT, COUNTED(timed_out),
     "Requests that timed out, so their outcome is unknown",
     "타임아웃되어 결과를 알 수 없는 요청 수", .sense = SENSE_HARM},
    {"in_flight", UNIT_COUNT, GAUGED(in_flight), "Requests in flight", "처리 중인 요청 수",
     .sense = SENSE_BACKLOG},
    {"retries", UNIT_COUNT, COUNTED(retries), "Retry attempts", "재시도 횟수",
     .sense = SENSE_NEUTRAL},
    {"moved", UNIT_COUNT, COUNTED(moved), "Redis Cluster MOVED redirects followed",
     "Redis Cluster의 MOVED 리다이렉트를 따른 횟수", .sense = SENSE_NEUTRAL,
     .needs = {"op!=http|ws|location"}},
    {"acked_lost", UNIT_COUNT, METRIC_GAUGE, 0, ledger_read_lost, "The same as `lost`",
     "`lost`와 같습니다", .sense = SENSE_HARM, .flags = METRIC_DATA_LOSS},
    {"lost", UNIT_COUNT, METRIC_GAUGE, 0, ledger_read_lost,
     "Acknowledged writes that are lost as of now, even if the store is still down. It includes "
     "writes made through a server",
     "현재까지 성공 응답 후 유실된 쓰기 수. 스토어가 다운된 동안에도 집계하며, 서버를 거친 쓰기도 "
     "포함합니다",
     .sense = SENSE_HARM},
    {"unacked_kept", UNIT_COUNT, METRIC_GAUGE, 0, read_unacked_kept,
     "Writes that were applied but never acknowledged", "성공 응답을 받지 못했지만 반영된 쓰기 수",
     .sense = SENSE_HARM, .needs = {"op!=http|ws|location"}},
    {"duplicated", UNIT_COUNT, METRIC_COUNTER, 0, read_duplicated,
     "Writes applied more than once because of retries. With op=http, this counts requests "
     "whose insert, update or incr took effect more than once. With op=ws, it counts messages "
     "shown to a recipient again",
     "재시도로 중복 반영된 쓰기 수. op=http에서는 insert, update, incr가 두 번 이상 반영된 요청 "
     "수, op=ws에서는 수신자에게 다시 표시된 메시지 수",
     .sense = SENSE_HARM, .needs = {"op!=location", "op!=ws @history", "op!=http @tracked"}},
    {"unreachable", UNIT_COUNT, METRIC_GAUGE, 0, ledger_read_unreachable,
     "Acknowledged writes stored in a service that is currently unavailable",
     "성공 응답을 받았지만 서비스 장애로 지금은 읽을 수 없는 쓰기 수", .sense = SENSE_BACKLOG},
    {"availability", UNIT_PERCENT, METRIC_GAUGE, 0, read_availability,
     "Share of completed requests that succeeded, or of deliveries that arrived within timeout",
     "완료된 요청의 성공률, 또는 timeout 안에 도착한 메시지 전달의 비율", .sense = SENSE_BENEFIT,
     .flags = METRIC_OUTAGE},
    {"throughput", UNIT_PER_SECOND, METRIC_GAUGE, 0, read_throughput,
     "Successful requests in the last second", "최근 1초간 성공한 요청 수", .sense = SENSE_BENEFIT,
     .flags = METRIC_THROUGHPUT | METRIC_OUTAGE},
    {"due", UNIT_PER_SECOND, METRIC_GAUGE, 0, read_due,
     "Offered load per second (op=ws: deliveries; op=location: position updates)",
     "초당 발생하는 요청 수(op=ws에서는 메시지 전달 수, op=location에서는 위치 변경 수)",
     .sense = SENSE_NEUTRAL},
    {"waits", UNIT_DURATION, METRIC_GAUGE, 0, read_waits,
     "Age of the oldest pending request (op=ws: connection attempt)",
     "가장 오래된 미응답 요청의 대기 시간(op=ws는 연결 시도)", .sense = SENSE_BACKLOG},
    {"free_ports", UNIT_COUNT, METRIC_GAUGE, 0, read_free_ports,
     "Free ephemeral ports on the host for the most-used destination",
     "커넥션이 가장 많은 목적지를 기준으로 호스트에 남은 임시 포트 수", .sense = SENSE_BENEFIT},
    {"latency_mean", UNIT_DURATION, OF_HISTOGRAM(latency), read_mean,
     "Mean latency to the last byte of the response", "응답의 마지막 바이트까지 걸린 평균 시간",
     .sense = SENSE_NEUTRAL, .flags = METRIC_LATENCY},
    {"latency_p50", UNIT_DURATION, OF_HISTOGRAM(latency), read_p50, "Median latency",
     "응답 시간 중앙값", .sense = SENSE_NEUTRAL, .flags = METRIC_LATENCY | METRIC_PERCENTILE},
    {"latency_p99", UNIT_DURATION, OF_HISTOGRAM(latency), read_p99, "99th percentile latency",
     "응답 시간 p99", .sense = SENSE_NEUTRAL,
     .flags = METRIC_LATENCY | METRIC_PERCENTILE | METRIC_GOAL_P99},
    {"latency_max", UNIT_DURATION, OF_HISTOGRAM(latency), read_max, "Maximum latency",
     "최대 응답 시간", .sense = SENSE_NEUTRAL, .flags = METRIC_LATENCY},
    {"last_latency_p50", UNIT_DURATION, METRIC_GAUGE, 0, read_last_p50,
     "Median latency in the last second", "최근 1초간 응답 시간 중앙값", .sense = SENSE_NEUTRAL,
     .flags = METRIC_LATENCY},
    {"last_latency_p99", UNIT_DURATION, METRIC_GAUGE, 0, read_last_p99,
     "99th percentile latency in the last second", "최근 1초간 응답 시간 p99",
     .sense = SENSE_NEUTRAL, .flags = METRIC_LATENCY},
    {"connections", UNIT_COUNT, METRIC_GAUGE, 0, read_connections, "Open connections",
     "열려 있는 커넥션 수", .sense = SENSE_BENEFIT},
    {"connects", UNIT_COUNT, METRIC_COUNTER, 0, read_connects, "Connections established",
     "누적 연결 성공 횟수", .sense = SENSE_NEUTRAL},
    {"connect_failures", UNIT_COUNT, METRIC_COUNTER, 0, read_connect_failures,
     "Failed connection attempts", "연결 실패 횟수", .sense = SENSE_HARM, .flags = METRIC_CONNECT},
    {"connect_p50", UNIT_DURATION, OF_HISTOGRAM(crowd.connect_times), read_connect_p50,
     "Median time to establish a WebSocket", "WebSocket 연결 시간 중앙값", .sense = SENSE_NEUTRAL,
     .flags = METRIC_CONNECT},
    {"connect_p99", UNIT_DURATION, OF_HISTOGRAM(crowd.connect_times), read_connect_p99,
     "99th percentile time to establish a WebSocket", "WebSocket 연결 시간 p99",
     .sense = SENSE_NEUTRAL, .flags = METRIC_CONNECT},
    {"requests", UNIT_COUNT, COUNTED(crowd.requests), "Position requests (op=location)",
     "위치 조회 요청 수(op=location)", .sense = SENSE_NEUTRAL, .needs = {"op=location"}},
    {"bytes", UNIT_SIZE, COUNTED(crowd.bytes),
     "Bytes of HTTP and WebSocket frames in both directions, excluding the upgrade (op=location)",
     "업그레이드를 제외한 HTTP와 WebSocket 프레임의 양방향 전송량(op=location)",
     .sense = SENSE_NEUTRAL, .needs = {"op=location"}},
    {"delay_mean", UNIT_DURATION, OF_HISTOGRAM(latency), read_delay_mean,
     "Mean delay until a position update is displayed (op=location)",
     "위치 변경이 화면에 표시되기까지의 평균 지연(op=location)", .sense = SENSE_NEUTRAL},
    {"delay_max", UNIT_DURATION, OF_HISTOGRAM(latency), read_delay_max,
     "Maximum delay until a position update is displayed (op=location)",
     "위치 변경이 화면에 표시되기까지의 최대 지연(op=location)", .sense = SENSE_NEUTRAL},
    {"updates", UNIT_COUNT, METRIC_COUNTER, 0, read_updates,
     "Position updates since each connection's first response (op=location)",
     "커넥션별 첫 응답 이후의 위치 변경 수(op=location)", .sense = SENSE_NEUTRAL},
    {"updates_seen", UNIT_COUNT, COUNTED(crowd.updates_seen),
     "Position updates displayed (op=location)", "화면에 표시된 위치 변경 수(op=location)",
     .sense = SENSE_BENEFIT},
    {"deliveries", UNIT_COUNT, METRIC_COUNTER, 0, read_deliveries,
     "Messages delivered, counted once per recipient", "전달된 메시지 수(수신자별로 집계)",
     .sense = SENSE_BENEFIT},
    {"missed", UNIT_COUNT, METRIC_COUNTER, 0, read_missed,
     "Messages never delivered, counted once per recipient. A recovery lowers it, except in "
     "Prometheus",
     "전달되지 못한 메시지 수(수신자별로 집계). 복구되면 줄어들지만 Prometheus에서는 줄지 않습니다",
     .sense = SENSE_HARM, .read_monotonic = first_misses},
    {"done", UNIT_COUNT, METRIC_COUNTER, 0, read_done,
     "Messages from this client that a worker processed (op=publish)",
     "이 클라이언트가 보낸 메시지 중 워커가 처리한 수(op=publish)", .sense = SENSE_BENEFIT,
     .needs = {"op=publish|produce"}},
    {"done_twice", UNIT_COUNT, METRIC_COUNTER, 0, read_done_twice,
     "Messages processed more than once (op=publish)", "중복 처리된 메시지 수(op=publish)",
     .sense = SENSE_HARM, .needs = {"op=publish|produce"}},
    {"out_of_order", UNIT_COUNT, METRIC_COUNTER, 0, read_out_of_order,
     "Messages processed after a later message with the same key (op=publish, keys=), or shown "
     "after one with a higher ID (op=ws)",
     "키가 같은 후속 메시지보다 늦게 처리된 메시지 수(op=publish, keys=), 또는 ID가 더 큰 "
     "메시지보다 늦게 표시된 메시지 수(op=ws)",
     .sense = SENSE_HARM, .needs = {"op=publish|produce|ws", "op!=ws @history"}},
    {"latency_bucket", UNIT_COUNT, METRIC_COUNTER, offsetof(struct client, latency), read_answers,
     "Latency histogram, for histogram_quantile in alerts",
     "응답 시간 히스토그램. 알림 규칙의 histogram_quantile에 사용합니다", .sense = SENSE_NEUTRAL},
    {"failed", UNIT_COUNT, METRIC_COUNTER, 0, read_failed, "Failed requests (refused + timed_out)",
     "실패한 요청 수(refused + timed_out)", .sense = SENSE_HARM, .flags = METRIC_OUTAGE},
    {"dark", UNIT_DURATION, METRIC_COUNTER, 0, read_dark,
     "Downtime: whole seconds in which fewer than half of the requests succeeded. With rate=max, "
     "this includes seconds in which the client only waited for a response. With op=ws, seconds in "
     "which fewer than half of the users were connected and got their messages in time also count",
     "중단 시간. 요청 성공률이 절반 미만이었던 시간을 초 단위로 합산합니다. rate=max에서는 응답만 "
     "기다린 시간을, op=ws에서는 접속해 메시지를 제때 받은 사용자가 절반 미만이었던 시간을 "
     "포함합니다",
     .sense = SENSE_HARM, .flags = METRIC_DOWNTIME | METRIC_OUTAGE},
    {"connecting", UNIT_COUNT, METRIC_GAUGE, 0, read_connecting,
     "Users who are connecting or waiting to retry (op=ws, op=location)",
     "연결 중이거나 재시도를 기다리는 사용자 수(op=ws, op=location)", .sense = SENSE_BACKLOG},
    {"gave_up", UNIT_COUNT, METRIC_GAUGE, 0, read_gave_up,
     "Disconnected users with no retries left (op=ws, op=location)",
     "재시도를 모두 소진해 접속을 포기한 사용자 수(op=ws, op=location)", .sense = SENSE_HARM},
    {"last_connects", UNIT_PER_SECOND, METRIC_GAUGE, 0, read_last_connects,
     "Connections established in the last second (op=ws, op=location)",
     "최근 1초간 연결 성공 횟수(op=ws, op=location)", .sense = SENSE_NEUTRAL},
    {"updates_missed", UNIT_COUNT, METRIC_COUNTER, 0, read_updates_missed,
     "Position updates that were skipped and never displayed (op=location)",
     "화면에 표시되지 않고 누락된 위치 변경 수(op=location)", .sense = SENSE_HARM},
    {"logged_out", UNIT_COUNT, COUNTED(logged_out),
     "Lost sessions: 401 responses that force a new login (op=http)",
     "세션이 없어 401을 받고 다시 로그인한 횟수(op=http)", .sense = SENSE_HARM},
    {"recovered", UNIT_COUNT, METRIC_COUNTER, 0, client_read_recovered,
     "Deliveries that only a catch-up or a resend made (op=ws)",
     "누락 메시지 조회나 재전송으로만 전달된 수(op=ws)", .sense = SENSE_NEUTRAL, .needs = {"op=ws"},
     .read_monotonic = all_recoveries},
    {"resends", UNIT_COUNT, COUNTED(crowd.resends),
     "Messages sent again, not included in sent (op=ws)",
     "재전송한 메시지 수. sent에는 포함되지 않습니다(op=ws)", .sense = SENSE_NEUTRAL,
     .needs = {"op=ws"}},
    {"latency_sum", UNIT_DURATION, OF_HISTOGRAM(latency), read_latency_sum,
     "Sum of the latencies of all successful requests", "성공한 모든 요청의 응답 시간 합계",
     .sense = SENSE_NEUTRAL, .flags = METRIC_LATENCY},
    {"lag_mean", UNIT_DURATION, METRIC_GAUGE, 0, read_lag_mean,
     "Mean time until a position or a newer one is displayed. Unlike delay_mean, it includes "
     "skipped positions (op=location)",
     "변경된 위치나 그 이후의 위치가 표시되기까지의 평균 시간. delay_mean과 달리 건너뛴 위치도 "
     "포함합니다(op=location)",
     .sense = SENSE_NEUTRAL, .needs = {"op=location"}},
    {"unprocessed", UNIT_COUNT, METRIC_GAUGE, 0, read_unprocessed,
     "Published messages that are neither processed nor lost, including those that workers hold "
     "(op=publish)",
     "발행 후 처리되지도 유실되지도 않은 메시지 수. 워커가 받아 둔 메시지도 포함합니다(op=publish)",
     .sense = SENSE_BACKLOG, .needs = {"op=publish"}},
    {"arrived", UNIT_COUNT, METRIC_GAUGE, 0, read_arrived,
     "Users who have arrived, whether or not they are connected (op=ws, op=location)",
     "접속을 시작한 사용자 수. 연결되지 않은 사용자도 포함합니다(op=ws, op=location)",
     .sense = SENSE_NEUTRAL, .flags = METRIC_UNSCRAPED},
    {"connected_max", UNIT_COUNT, METRIC_GAUGE, 0, read_connected_max,
     "Most users who were connected at once (op=ws, op=location)",
     "최대 동시 접속자 수(op=ws, op=location)", .sense = SENSE_NEUTRAL, .flags = METRIC_UNSCRAPED},
    {"disconnects", UNIT_COUNT, METRIC_COUNTER, 0, read_disconnects,
     "Times that a user lost an open connection (op=ws, op=location)",
     "사용자의 열린 커넥션이 끊긴 횟수(op=ws, op=location)", .sense = SENSE_HARM,
     .flags = METRIC_UNSCRAPED},
    {"stranded", UNIT_COUNT, METRIC_GAUGE, 0, read_stranded,
     "Users whose WebSocket looks open, but leads to a dead host, a frozen process or a cut "
     "network. They are included in connections",
     "WebSocket이 열린 것처럼 보이지만 호스트 다운, 프로세스 정지, 네트워크 단절로 고립된 사용자 "
     "수. connections에도 포함됩니다",
     .sense = SENSE_HARM, .flags = METRIC_UNSCRAPED},
    {"offline", UNIT_COUNT, METRIC_GAUGE, 0, read_offline,
     "Users who had a working WebSocket, and are now stranded or disconnected",
     "WebSocket으로 접속했다가 지금은 고립됐거나 연결이 끊긴 사용자 수", .sense = SENSE_HARM,
     .flags = METRIC_UNSCRAPED},
    {"offline_max", UNIT_DURATION, METRIC_GAUGE, 0, read_offline_max,
     "A WebSocket user's downtime: the longest time for which one was stranded or disconnected",
     "WebSocket 사용자의 중단 시간. 한 사용자가 고립됐거나 연결이 끊겨 있던 최장 시간",
     .sense = SENSE_HARM, .flags = METRIC_UNSCRAPED | METRIC_DOWNTIME},
    {"late", UNIT_COUNT, METRIC_COUNTER, 0, read_late,
     "Deliveries that arrived later than timeout. They lower availability (op=ws)",
     "timeout보다 늦게 도착한 메시지 전달 수. availability를 낮춥니다(op=ws)", .sense = SENSE_HARM,
     .flags = METRIC_UNSCRAPED, .needs = {"op=ws"}},
    {"overdue", UNIT_COUNT, METRIC_GAUGE, 0, read_overdue,
     "Deliveries that are still pending after timeout. They lower availability (op=ws)",
     "timeout이 지났는데도 도착하지 않은 메시지 전달 수. availability를 낮춥니다(op=ws)",
     .sense = SENSE_HARM, .flags = METRIC_UNSCRAPED, .needs = {"op=ws"}},
    {"last_latency_p90", UNIT_DURATION, METRIC_GAUGE, 0, read_last_p90,
     "90th percentile latency in the last second", "최근 1초간 응답 시간 p90",
     .sense = SENSE_NEUTRAL, .flags = METRIC_LATENCY | METRIC_UNSCRAPED},
    {"unreadable", UNIT_COUNT, METRIC_GAUGE, 0, read_unreadable,
     "Acknowledged writes that are lost or unreachable, each counted once",
     "성공 응답 후 유실됐거나 지금은 읽을 수 없는 쓰기 수(중복 없이 집계)", .sense = SENSE_HARM,
     .flags = METRIC_UNSCRAPED},
    POOL_METRIC_ROWS(SENDS_SQL, SENDS_SQL),
    MITIGATION_METRIC_ROWS,
    RESTART_METRIC_ROWS,
};
const unsigned client_metric_count = sizeof client_metrics / sizeof *client_metrics;
