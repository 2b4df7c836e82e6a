/* The tables of the kind `kafka`: its parameters and its metrics. */
#include "sim/kafka/log.h"

#define YEAR_NS (365 * 86400 * SECOND_NS)

const struct parameter log_parameters[] = {
    [LOG_JOIN] = {"join", UNIT_TEXT, 0, 0, "", NULL, false,
                  "the kafka whose cluster this broker joins", "함께 클러스터를 이룰 kafka 브로커"},
    [LOG_PARTITIONS] = {"partitions", UNIT_COUNT, 1, 1000, "1", NULL, true,
                        "partitions of the topic; more can be added: clients use them within 5 "
                        "min, and then keys move to others",
                        "토픽의 파티션 수; 늘릴 수만 있습니다. 늘리면 5분 안에 클라이언트에 "
                        "반영되고, 그때부터 키가 다른 파티션으로 갑니다"},
    [LOG_REPLICATION_FACTOR] =
        {"replication.factor", UNIT_COUNT, 1, LOG_NODES_MOST, "1", NULL, true,
         "brokers that store each partition; the topic is created once there are so many",
         "파티션마다 사본을 두는 브로커 수; 브로커가 이만큼 있어야 토픽이 만들어집니다"},
    [LOG_MIN_INSYNC] = {"min.insync.replicas", UNIT_COUNT, 1, LOG_NODES_MOST, "1", NULL, true,
                        "acks=all gets an OK only with so many replicas in sync",
                        "ISR이 이만큼은 있어야 acks=all 쓰기가 OK를 받습니다"},
    [LOG_UNCLEAN] =
        {"unclean.leader.election.enable", UNIT_BOOLEAN, 0, 1, "no", NULL, true,
         "lets a replica that is out of sync lead when no other is left; the records it "
         "lacks are lost",
         "ISR에 남은 브로커가 없으면 뒤처진 사본도 리더가 됩니다. 그 사본에 없던 "
         "레코드는 유실됩니다"},
    [LOG_MESSAGE_MAX] =
        {"message.max.bytes", UNIT_JVM, 0, INT32_MAX, "1048588B", NULL, true,
         "largest batch that it takes: a larger record is refused with MESSAGE_TOO_LARGE; the "
         "producer has a limit of its own, max.request.size",
         "받는 배치의 최대 크기; 더 큰 레코드는 MESSAGE_TOO_LARGE로 거절합니다. 프로듀서에는 "
         "max.request.size라는 한도가 따로 있습니다"},
    [LOG_RETENTION] = {"retention", UNIT_DURATION, SECOND_NS, 100 * YEAR_NS, "7d", NULL, true,
                       "deletes segments whose newest record is older, read or not",
                       "가장 새 레코드가 이보다 오래된 세그먼트를 지웁니다. 읽었는지는 따지지 "
                       "않습니다"},
    [LOG_LAG_TIME_MAX] = {"replica.lag.time.max", UNIT_DURATION, 100 * MS_NS, YEAR_NS, "30s", NULL,
                          true, "a replica that lags behind the leader for so long is out of sync",
                          "이만큼 리더를 따라잡지 못한 사본은 ISR에서 빠집니다"},
    [LOG_SESSION_TIMEOUT] = {"broker.session.timeout", UNIT_DURATION, 100 * MS_NS, YEAR_NS, "9s",
                             NULL, true,
                             "a broker without a heartbeat for so long loses its leaderships",
                             "하트비트가 이만큼 없는 브로커는 리더에서 제외됩니다"},
    [LOG_STARTUP] = {"startup", UNIT_DURATION, 0, YEAR_NS, "5s", NULL, true,
                     "time from the start of its process until it accepts connections",
                     "프로세스가 켜진 뒤 연결을 받기까지 걸리는 시간"},
    RESTART_PARAMETER_ROWS(LOG_PARAMETERS),
};
_Static_assert(sizeof log_parameters / sizeof log_parameters[0] ==
                   LOG_PARAMETERS + RESTART_PARAMETERS,
               "a row for each parameter");

static bool read_leads(struct world *world, uint32_t id, struct value *value)
{
    const struct log *b = log_of(world, id);
    for (uint32_t place = 1; place < b->replicas.count; place++)
        value->number += replica_at(world, b, place)->role == REPLICA_LEADS;
    return true;
}

static bool read_under_replicated(struct world *world, uint32_t id, struct value *value)
{
    const struct log *b = log_of(world, id);
    for (uint32_t place = 1; place < b->replicas.count; place++) {
        const struct replica *r = replica_at(world, b, place);
        value->number += r->role == REPLICA_LEADS &&
                         __builtin_popcount(r->isr) <
                             __builtin_popcount(log_place_at(world, b->now, place)->replicas);
    }
    return true;
}

static bool read_offline(struct world *world, uint32_t id, struct value *value)
{
    value->number = log_offline(world, id);
    return true;
}

static bool read_end_offset(struct world *world, uint32_t id, struct value *value)
{
    const struct log *b = log_of(world, id);
    for (uint32_t place = 1; place < b->replicas.count; place++)
        value->number += (int64_t)replica_end(replica_at(world, b, place));
    return true;
}

static bool read_disk(struct world *world, uint32_t id, struct value *value)
{
    const struct log *b = log_of(world, id);
    for (uint32_t place = 0; place < b->replicas.count; place++)
        value->number += (int64_t)replica_bytes(world, replica_at(world, b, place));
    return true;
}

static bool read_risk_power(struct world *world, uint32_t id, struct value *value)
{
    const struct log *b = log_of(world, id);
    for (uint32_t place = 1; place < b->replicas.count; place++)
        value->number += (int64_t)replica_at_risk(world, replica_at(world, b, place));
    return true;
}

static bool read_controller(struct world *world, uint32_t id, struct value *value)
{
    uint32_t controller = log_of(world, id)->controller;
    struct text text = TEXT(value->words);
    text_clear(&text);
    if (controller != 0)
        text_add(&text, component_at(world, controller)->name);
    return controller != 0;
}

const struct metric log_metrics[] = {
    {"leads", UNIT_COUNT, METRIC_GAUGE, 0, read_leads, "partitions that it leads",
     "리더를 맡은 파티션"},
    {"under_replicated", UNIT_COUNT, METRIC_GAUGE, 0, read_under_replicated,
     "partitions it leads that have replicas out of sync",
     "이끄는 파티션 가운데 ISR에서 빠진 사본이 있는 것"},
    {"offline", UNIT_COUNT, METRIC_GAUGE, 0, read_offline,
     "partitions without a leader: no reads, no writes", "리더가 없어 읽지도 쓰지도 못하는 파티션"},
    {"end_offset", UNIT_COUNT, METRIC_GAUGE, 0, read_end_offset,
     "records written to its partitions so far",
     "지금까지 로그에 들어온 레코드. 파티션을 모두 더합니다"},
    {"appended", UNIT_COUNT, METRIC_COUNTER, offsetof(struct log, appended), NULL,
     "records that it wrote, replicated ones too", "로그에 쓴 레코드. 사본도 셉니다"},
    {"disk", UNIT_SIZE, METRIC_GAUGE, 0, read_disk, "size of its log files", "로그 파일의 크기"},
    {"at_risk_power", UNIT_COUNT, METRIC_GAUGE, 0, read_risk_power,
     "records not on its disk yet: this broker loses them if its power goes now",
     "아직 디스크에 없는 레코드. 지금 전원이 나가면 이 브로커에서 사라집니다"},
    {"controller", UNIT_TEXT, METRIC_GAUGE, 0, read_controller,
     "the broker that it takes for the active controller", "지금 활성 컨트롤러로 보는 브로커"},
    RESTART_METRIC_ROWS,
};
_Static_assert(sizeof log_metrics / sizeof log_metrics[0] == LOG_METRICS + RESTART_METRICS,
               "as many as the header says");
