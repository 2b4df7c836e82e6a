/* The metrics of the kind `client`. */
#include "sim/client/client.h"

#include "sim/resilience/cure_rows.h"
#include "sim/net/deliveries.h"
#include "sim/ledger/ledger.h"
#include "sim/pool/pool_rows.h"
#include "sim/client/crowd.h"

static bool number(struct value *value, uint64_t number_of)
{
    value->number = (int64_t)number_of;
    return true;
}

static bool read_acked_lost(struct world *world, uint32_t id, struct value *value)
{
    return number(value, ledger_acked_lost(world, id));
}

static bool read_unacked_kept(struct world *world, uint32_t id, struct value *value)
{
    return number(value, ledger_unacked_kept(world, id));
}

static bool read_duplicated(struct world *world, uint32_t id, struct value *value)
{
    return number(value, ledger_duplicated(world, id));
}

static bool read_unreachable(struct world *world, uint32_t id, struct value *value)
{
    return number(value, ledger_unreachable(world, id));
}

static bool read_sent(struct world *world, uint32_t id, struct value *value)
{
    const struct client *c = client_of(world, id);
    return number(value, c->sent + c->crowd.messages);
}

static bool read_deliveries(struct world *world, uint32_t id, struct value *value)
{
    return number(value, deliveries_of(world, id).delivered);
}

static bool read_missed(struct world *world, uint32_t id, struct value *value)
{
    const struct delivery_sums sums = deliveries_of(world, id);
    return number(value, deliveries_missed_all(&sums));
}

static bool read_updates(struct world *world, uint32_t id, struct value *value)
{
    return number(value, location_updates(world, id));
}

static bool read_updates_missed(struct world *world, uint32_t id, struct value *value)
{
    const struct crowd *crowd = &client_of(world, id)->crowd;
    return crowd->is_location && number(value, crowd->updates_missed);
}

static bool read_connect_percentile(struct world *world, uint32_t id, uint32_t permille,
                                    struct value *value)
{
    const struct histogram *times = &client_of(world, id)->crowd.connect_times;
    return times->count != 0 &&
           number(value, histogram_percentile(&world->region, times, permille));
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
    return number(value, ledger_work(world, id).done);
}

static bool read_done_twice(struct world *world, uint32_t id, struct value *value)
{
    return number(value, ledger_work(world, id).twice);
}

static bool read_out_of_order(struct world *world, uint32_t id, struct value *value)
{
    return number(value, ledger_work(world, id).late);
}

/* A crowd's is of deliveries. */
static bool read_availability(struct world *world, uint32_t id, struct value *value)
{
    const struct client *c = client_of(world, id);
    const struct delivery_sums sums = deliveries_of(world, id);
    uint64_t ended = sums.delivered + deliveries_missed_all(&sums);
    if (c->is_crowd)
        return ended != 0 && number(value, sums.delivered * 100 * PERCENT_ONE / ended);
    uint64_t finished = c->acked + c->refused + c->timed_out;
    return finished != 0 && number(value, c->acked * 100 * PERCENT_ONE / finished);
}

static bool read_failed(struct world *world, uint32_t id, struct value *value)
{
    return number(value, client_of(world, id)->refused + client_of(world, id)->timed_out);
}

static bool read_dark(struct world *world, uint32_t id, struct value *value)
{
    return number(value, dark_ns(world, &client_of(world, id)->dark));
}

static bool read_throughput(struct world *world, uint32_t id, struct value *value)
{
    return number(value, recent_count(world, &client_of(world, id)->recent));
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
        return number(value, c->crowd.is_location ? location_last_second(world, id)
                                                  : tenths_sum(&c->crowd.expected, world->now_ns));
    return rate != CLIENT_RATE_MAX && number(value, sends ? rate / RATE_ONE : 0);
}

/* Attempts under way stand in the order in which they began. */
static bool read_waits(struct world *world, uint32_t id, struct value *value)
{
    const struct client *c = client_of(world, id);
    uint32_t oldest = c->is_crowd ? c->crowd.connecting.first : c->open.first;
    if (oldest == 0)
        return number(value, 0);
    return number(value, world->now_ns - (c->is_crowd ? member_at(world, c, oldest)->since_ns
                                                      : request_at(world, oldest)->due_ns));
}

/* `states` has a bit for each that counts. */
static bool read_members(struct world *world, uint32_t id, unsigned states, struct value *value)
{
    const struct client *c = client_of(world, id);
    uint64_t count = 0;
    for (uint32_t i = 1; c->connected < c->crowd.begun && i <= c->crowd.begun; i++)
        count += states >> member_at(world, c, i)->state & 1;
    return c->is_crowd && number(value, count);
}

static bool read_connecting(struct world *world, uint32_t id, struct value *value)
{
    return read_members(world, id, 1u << MEMBER_CONNECTING | 1u << MEMBER_RETRYING, value);
}

static bool read_gave_up(struct world *world, uint32_t id, struct value *value)
{
    return read_members(world, id, 1u << MEMBER_GONE, value);
}

static bool read_last_connects(struct world *world, uint32_t id, struct value *value)
{
    const struct client *c = client_of(world, id);
    return c->is_crowd && number(value, tenths_sum(&c->crowd.opened, world->now_ns));
}

static bool read_free_ports(struct world *world, uint32_t id, struct value *value)
{
    return number(value, tcp_ports_free(world, component_at(world, id)->machine));
}

static bool read_answers(struct world *world, uint32_t id, struct value *value)
{
    return number(value, client_of(world, id)->latency.count);
}

static bool read_mean(struct world *world, uint32_t id, struct value *value)
{
    const struct client *c = client_of(world, id);
    return c->latency.count != 0 && number(value, histogram_mean(&c->latency));
}

static bool read_percentile(struct world *world, uint32_t id, uint32_t permille,
                            struct value *value)
{
    const struct client *c = client_of(world, id);
    return c->latency.count != 0 &&
           number(value, histogram_percentile(&world->region, &c->latency, permille));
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
    return c->latency.count != 0 && number(value, c->latency.maximum);
}

/* Only what follows something sees it late. */
static bool read_delay_mean(struct world *world, uint32_t id, struct value *value)
{
    return client_of(world, id)->crowd.is_location && read_mean(world, id, value);
}

static bool read_delay_max(struct world *world, uint32_t id, struct value *value)
{
    return client_of(world, id)->crowd.is_location && read_max(world, id, value);
}

static bool read_last(struct world *world, uint32_t id, uint32_t permille, struct value *value)
{
    const struct recent *recent = &client_of(world, id)->recent;
    return recent_count(world, recent) != 0 &&
           number(value, recent_percentile(world, recent, permille));
}

static bool read_last_p50(struct world *world, uint32_t id, struct value *value)
{
    return read_last(world, id, 500, value);
}

static bool read_last_p99(struct world *world, uint32_t id, struct value *value)
{
    return read_last(world, id, 990, value);
}

static bool read_connections(struct world *world, uint32_t id, struct value *value)
{
    return number(value, client_of(world, id)->connected + pools_of(world, id)->connected);
}

static bool read_connects(struct world *world, uint32_t id, struct value *value)
{
    return number(value, client_of(world, id)->connects + pools_of(world, id)->connects);
}

static bool read_connect_failures(struct world *world, uint32_t id, struct value *value)
{
    return number(value,
                  client_of(world, id)->connect_failures + pools_of(world, id)->connect_failures);
}

#define COUNTED(member) METRIC_COUNTER, offsetof(struct client, member), NULL
#define GAUGED(member)  METRIC_GAUGE, offsetof(struct client, member), NULL
/* It has .since. */
#define OF_HISTOGRAM(member) METRIC_GAUGE, offsetof(struct client, member)

const struct metric client_metrics[] = {
    {"sent", UNIT_COUNT, METRIC_COUNTER, 0, read_sent,
     "requests that were due, or messages that were sent", "보낼 때가 된 요청, 또는 보낸 메시지"},
    {"acked", UNIT_COUNT, COUNTED(acked), "requests that were answered well",
     "정상 응답을 받은 요청"},
    {"refused", UNIT_COUNT, COUNTED(refused),
     "requests that failed (an error answer, a connection refused or broken)",
     "실패한 요청 (오류 응답, 연결 거절이나 끊김)"},
    {"timed_out", UNIT_COUNT, COUNTED(timed_out), "requests whose outcome nobody knows",
     "응답 없이 끝나 결과를 아무도 모르는 요청"},
    {"in_flight", UNIT_COUNT, GAUGED(in_flight), "requests that have not ended",
     "아직 끝나지 않은 요청"},
    {"retries", UNIT_COUNT, COUNTED(retries), "attempts after the first", "다시 시도한 횟수"},
    {"moved", UNIT_COUNT, COUNTED(moved), "MOVED answers of a cluster that it followed",
     "따라간 클러스터의 MOVED 응답"},
    {"acked_lost", UNIT_COUNT, METRIC_GAUGE, 0, read_acked_lost,
     "writes that got an OK and are gone (those through a server, too)",
     "응답을 받았지만 유실된 쓰기"},
    {"unacked_kept", UNIT_COUNT, METRIC_GAUGE, 0, read_unacked_kept,
     "writes that were never acked, but are there", "응답은 못 받았지만 남아 있는 쓰기"},
    {"duplicated", UNIT_COUNT, METRIC_COUNTER, 0, read_duplicated,
     "writes that a retry applied more than once", "재시도로 두 번 이상 반영된 쓰기"},
    {"unreachable", UNIT_COUNT, METRIC_GAUGE, 0, read_unreachable,
     "acked writes of a service that cannot answer now",
     "지금 답할 수 없는 서비스에 있는, 응답받은 쓰기"},
    {"availability", UNIT_PERCENT, METRIC_GAUGE, 0, read_availability,
     "answers and messages that arrived (of all that have ended)",
     "도착한 응답과 메시지의 비율 (끝난 것 가운데)"},
    {"throughput", UNIT_PER_SECOND, METRIC_GAUGE, 0, read_throughput, "acks in the last second",
     "지난 1초 동안 받은 정상 응답 수"},
    {"due", UNIT_PER_SECOND, METRIC_GAUGE, 0, read_due,
     "requests that are due each second (op=ws: deliveries; op=location: moves)",
     "1초마다 보낼 요청 수 (op=ws는 도착해야 할 메시지, op=location은 움직임)"},
    {"waits", UNIT_DURATION, METRIC_GAUGE, 0, read_waits,
     "how long its oldest request without an answer has waited so far (op=ws: attempt to connect)",
     "답이 없는 가장 오래된 요청이 지금까지 기다린 시간 (op=ws는 연결 시도)"},
    {"free_ports", UNIT_COUNT, METRIC_GAUGE, 0, read_free_ports,
     "ports that its machine has free towards the server that it connects to most",
     "가장 많이 연결하는 서버 쪽으로 머신에 남은 포트 수"},
    {"latency_mean", UNIT_DURATION, OF_HISTOGRAM(latency), read_mean,
     "mean time until the last byte of the answer", "보낼 때부터 응답까지 걸린 시간의 평균"},
    {"latency_p50", UNIT_DURATION, OF_HISTOGRAM(latency), read_p50,
     "half of the answers took at most this", "응답의 절반이 이 시간 안에 왔습니다"},
    {"latency_p99", UNIT_DURATION, OF_HISTOGRAM(latency), read_p99,
     "99 % of the answers took at most this", "응답의 99%가 이 시간 안에 왔습니다"},
    {"latency_max", UNIT_DURATION, OF_HISTOGRAM(latency), read_max, "the slowest answer",
     "가장 느린 응답"},
    {"last_latency_p50", UNIT_DURATION, METRIC_GAUGE, 0, read_last_p50,
     "half of the answers of the last second took at most this",
     "지난 1초의 응답 절반이 이 시간 안에 왔습니다"},
    {"last_latency_p99", UNIT_DURATION, METRIC_GAUGE, 0, read_last_p99,
     "99 % of the answers of the last second took at most this",
     "지난 1초의 응답 99%가 이 시간 안에 왔습니다"},
    {"connections", UNIT_COUNT, METRIC_GAUGE, 0, read_connections, "connections that are open",
     "열려 있는 연결"},
    {"connects", UNIT_COUNT, METRIC_COUNTER, 0, read_connects, "connections that were made",
     "지금까지 맺은 연결"},
    {"connect_failures", UNIT_COUNT, METRIC_COUNTER, 0, read_connect_failures,
     "connections that could not be made", "맺지 못한 연결"},
    {"connect_p50", UNIT_DURATION, OF_HISTOGRAM(crowd.connect_times), read_connect_p50,
     "half of its WebSockets connected within this time",
     "WebSocket 연결의 절반이 이 시간 안에 맺어졌습니다"},
    {"connect_p99", UNIT_DURATION, OF_HISTOGRAM(crowd.connect_times), read_connect_p99,
     "99 % of its WebSockets were there this long after they were tried",
     "WebSocket 연결의 99%가 이 시간 안에 맺어졌습니다"},
    {"requests", UNIT_COUNT, COUNTED(crowd.requests), "requests for a position (op=location)",
     "위치를 물은 요청 (op=location)"},
    {"bytes", UNIT_SIZE, COUNTED(crowd.bytes),
     "bytes sent (of HTTP and frames both ways, without the upgrade; op=location)",
     "보낸 바이트 (양쪽의 HTTP와 프레임, 업그레이드는 빼고; op=location)"},
    {"delay_mean", UNIT_DURATION, OF_HISTOGRAM(latency), read_delay_mean,
     "how late a phone shows a move, on average (op=location)",
     "움직인 뒤 화면에 보이기까지 걸린 시간의 평균 (op=location)"},
    {"delay_max", UNIT_DURATION, OF_HISTOGRAM(latency), read_delay_max,
     "how late a phone shows a move, at worst (op=location)",
     "움직인 뒤 화면에 보이기까지 가장 오래 걸린 시간 (op=location)"},
    {"updates", UNIT_COUNT, METRIC_COUNTER, 0, read_updates,
     "moves after each connection's first answer (op=location)",
     "연결마다 첫 답을 받은 뒤의 움직임 (op=location)"},
    {"updates_seen", UNIT_COUNT, COUNTED(crowd.updates_seen), "moves that were seen (op=location)",
     "화면에 보인 움직임 (op=location)"},
    {"deliveries", UNIT_COUNT, METRIC_COUNTER, 0, read_deliveries,
     "messages that reached a room member", "방의 한 명에게 도착한 메시지"},
    {"missed", UNIT_COUNT, METRIC_COUNTER, 0, read_missed,
     "deliveries that never arrived (one of a message's room did not get it)",
     "끝내 도착하지 못함 (방의 한 명이 받지 못한 메시지)"},
    {"done", UNIT_COUNT, METRIC_COUNTER, 0, read_done,
     "its messages that a worker did (op=publish)", "워커가 끝낸 메시지 (op=publish)"},
    {"done_twice", UNIT_COUNT, METRIC_COUNTER, 0, read_done_twice,
     "its messages that were done more than once (op=publish)",
     "두 번 이상 처리된 메시지 (op=publish)"},
    {"out_of_order", UNIT_COUNT, METRIC_COUNTER, 0, read_out_of_order,
     "its messages that were done after a later one of the same key (op=publish, keys=)",
     "같은 키의 나중 메시지보다 늦게 처리된 메시지 (op=publish, keys=)"},
    {"latency_bucket", UNIT_COUNT, METRIC_COUNTER, offsetof(struct client, latency), read_answers,
     "answers by how long they took: for histogram_quantile in an alert",
     "걸린 시간별 응답 수: 경보에서 histogram_quantile에 씁니다"},
    {"failed", UNIT_COUNT, METRIC_COUNTER, 0, read_failed, "refused and timed out",
     "실패하거나 응답 없이 끝난 요청 (refused + timed_out)"},
    {"dark", UNIT_DURATION, METRIC_COUNTER, 0, read_dark,
     "time without service (whole seconds in which fewer than half of the requests that were due "
     "got their OK; with rate=max those in which its users only wait, too; with op=ws those in "
     "which fewer than half of its connections are open)",
     "서비스가 끊긴 시간 (보낼 때가 된 요청 중 OK를 받은 것이 절반이 안 되는 초를 모은 시간; "
     "rate=max면 답만 기다린 초도 셉니다; op=ws면 연결이 절반도 열려 있지 않은 초)"},
    {"connecting", UNIT_COUNT, METRIC_GAUGE, 0, read_connecting,
     "people who wait to get in: they connect, or will try again (op=ws, op=location)",
     "접속을 기다리는 사람: 연결 중이거나 다시 시도할 사람 (op=ws, op=location)"},
    {"gave_up", UNIT_COUNT, METRIC_GAUGE, 0, read_gave_up,
     "people who are not connected and have no retry left (op=ws, op=location)",
     "연결이 없고 남은 재시도도 없는 사람 (op=ws, op=location)"},
    {"last_connects", UNIT_PER_SECOND, METRIC_GAUGE, 0, read_last_connects,
     "connections that were made in the last second (op=ws, op=location)",
     "지난 1초 동안 맺은 연결 (op=ws, op=location)"},
    {"updates_missed", UNIT_COUNT, METRIC_COUNTER, 0, read_updates_missed,
     "moves that a phone jumped over and never shows (op=location)",
     "건너뛰어서 끝내 화면에 보이지 않은 움직임 (op=location)"},
    {"logged_out", UNIT_COUNT, COUNTED(logged_out),
     "logins that were lost: the answer was 401, so the next request logs in again (op=http)",
     "풀린 로그인: 401 응답을 받아 다음 요청에서 다시 로그인한 횟수 (op=http)"},
    POOL_METRIC_ROWS,
    CURE_METRIC_ROWS,
    RESTART_METRIC_ROWS,
};
_Static_assert(sizeof client_metrics / sizeof client_metrics[0] == CLIENT_METRICS + RESTART_METRICS,
               "as many as the header says");
