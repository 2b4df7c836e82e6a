/* The tables of the kind `worker`: its parameters and its metrics. */
#include "sim/resilience/cure_rows.h"
#include "sim/kafka/log.h"
#include "sim/pool/pool_rows.h"
#include "sim/rabbitmq/broker.h"
#include "sim/kafka/partition_view.h"
#include "sim/worker/queue_view.h"
#include "sim/worker/worker.h"

#define YEAR_NS (365 * 86400 * SECOND_NS)

const struct parameter worker_parameters[] = {
    [WORKER_FROM] = {"from", UNIT_TEXT, 0, 0, "", NULL, true,
                     "the queue whose messages it takes, or the brokers of a log",
                     "메시지를 받아 올 큐, 또는 로그의 브로커들"},
    [WORKER_WORK] = {"work", UNIT_DURATION, 0, YEAR_NS, "10ms", NULL, true,
                     "time that a message takes, without CPU",
                     "메시지 하나를 처리하는 시간. CPU는 쓰지 않습니다"},
    [WORKER_THREADS] = {"threads", UNIT_COUNT, 1, 100000, "1", NULL, true,
                        "messages that it works on at the same time", "동시에 처리하는 메시지 수"},
    [WORKER_PREFETCH] = {"prefetch", UNIT_COUNT, 0, 65535, "250", NULL, true,
                         "messages that it may have without an ack; 0: no limit",
                         "ack하지 않고 받아 둘 수 있는 메시지 수; 0이면 제한이 없습니다"},
    [WORKER_ACK] = {"ack", UNIT_CHOICE, 0, 0, "after", "after|before|none", true,
                    "when it acks: after the work, before it, or never, since the broker takes as "
                    "acked what it hands out",
                    "ack하는 때: 처리한 뒤, 처리하기 전; none이면 브로커가 내주자마자 ack한 것으로 "
                    "칩니다"},
    [WORKER_RECOVERY] = {"recovery_interval", UNIT_DURATION, MS_NS, YEAR_NS, "5s", NULL, true,
                         "time until it connects again when its connection is gone",
                         "연결이 끊긴 뒤 다시 연결하기까지의 시간"},
    [WORKER_GROUP] =
        {"group", UNIT_TEXT, 0, 0, "", NULL, true,
         "from=kafka: workers of one group share the partitions, each group reads everything; "
         "default: the worker's name",
         "from=kafka일 때 같은 그룹의 워커들은 파티션을 나눠 읽고, 그룹마다 전부를 읽습니다; "
         "없으면 자기 이름입니다"},
    [WORKER_COMMIT] =
        {"commit", UNIT_CHOICE, 0, 0, "auto", "auto|after|before", true,
         "from=kafka: commits its position every 5 s with a poll, after the work, or "
         "before it",
         "from=kafka일 때 위치를 커밋하는 때; auto는 poll하며 5초마다, after는 일한 뒤, "
         "before는 일하기 전"},
    [WORKER_SESSION_TIMEOUT] =
        {"session-timeout", UNIT_DURATION, 100 * MS_NS, YEAR_NS, "45s", NULL, true,
         "from=kafka: after so long without a heartbeat other workers get its "
         "partitions; brokers take 6 s to 30 min",
         "from=kafka일 때 하트비트가 이만큼 없으면 파티션이 다른 워커에게 "
         "갑니다; 브로커는 6초에서 30분까지만 받습니다"},
    [WORKER_MAX_POLL_INTERVAL] =
        {"max-poll-interval", UNIT_DURATION, 100 * MS_NS, YEAR_NS, "5min", NULL, true,
         "from=kafka: a worker that is busy for so long leaves its group",
         "from=kafka일 때 이만큼 다음 poll을 하지 못하면 그룹에서 빠집니다"},
    [WORKER_OFFSET_RESET] =
        {"auto-offset-reset", UNIT_CHOICE, 0, 0, "latest", "latest|earliest", true,
         "from=kafka: where a group without a position starts; latest skips what "
         "is there already",
         "from=kafka일 때 위치가 없는 그룹이 읽기 시작하는 곳; latest면 이미 있던 "
         "메시지를 건너뜁니다"},
    [WORKER_CALLS] =
        {"calls", UNIT_TEXT, 0, 0, "", NULL, true,
         "a store, database, server or balancer that it calls for each message, at the end of "
         "the work; without a good answer it does the message again",
         "메시지마다 일을 마칠 때 부르는 스토어, DB, 서버, 로드 밸런서; 제대로 된 응답이 "
         "없으면 그 메시지를 다시 처리합니다"},
    [WORKER_CALLS_OP] = {"calls_op", UNIT_CHOICE, 0, 0, "insert", POOL_OP_WORDS, true,
                         "calls= names a database: the transaction for each message",
                         "calls=가 DB일 때 메시지마다 실행하는 트랜잭션"},
    [WORKER_CALLS_KEYS] =
        {"calls_keys", UNIT_COUNT, 1, 1000000000000, "unique", "unique=0", true,
         "calls= names a database: so many rows to choose from; unique: a row for each write",
         "calls=가 DB일 때 고르는 행의 수; unique는 쓰기마다 새 행"},
    [WORKER_FALLBACK] = {"fallback", UNIT_BOOLEAN, 0, 1, "no", NULL, true,
                         "a message whose call is refused or fails counts as done without it",
                         "호출이 거절되거나 실패해도 그 메시지를 처리한 것으로 칩니다"},
    [WORKER_CONNECT_TIMEOUT] = POOL_CONNECT_TIMEOUT_ROW,
    POOL_PARAMETER_ROWS(WORKER_POOL),
    CURE_PARAMETER_ROWS(WORKER_CURES),
    CURE_RETRY_ROWS(WORKER_RETRY),
    RESTART_PARAMETER_ROWS(WORKER_PARAMETERS),
};
_Static_assert(sizeof worker_parameters / sizeof worker_parameters[0] ==
                   WORKER_PARAMETERS + RESTART_PARAMETERS,
               "a row for each parameter");

/* Also what it has, and has not begun. */
static bool read_lag(struct world *world, uint32_t id, struct value *value)
{
    uint32_t from = component_named(world, parameter_text(world, id, WORKER_FROM), 0);
    if (from != 0 && component_at(world, from)->kind == KIND_KAFKA) {
        value->number =
            (int64_t)log_lag(world, from, worker_of(world, id)->reader.group,
                             parameter_get(world, id, WORKER_OFFSET_RESET) == RESET_EARLIEST);
        return true;
    }
    value->number = worker_of(world, id)->waiting_count;
    if (from != 0 && component_at(world, from)->kind == KIND_RABBITMQ &&
        broker_serves(broker_of(world, from)))
        value->number += broker_of(world, from)->ready_count;
    return true;
}

static bool read_busy(struct world *world, uint32_t id, struct value *value)
{
    value->number = worker_of(world, id)->busy;
    return true;
}

static bool read_partitions(struct world *world, uint32_t id, struct value *value)
{
    value->number = worker_of(world, id)->reader.parts.count;
    return true;
}

static uint64_t log_waits_since(const struct world *world, uint32_t log, uint32_t group)
{
    uint64_t since_ns = TIME_NEVER;
    for (uint32_t i = 0, count = partitions_count(world, log); i < count; i++) {
        const struct partition_reader reader = partition_reader(world, log, group, i);
        if (reader.lag != 0 && reader.since_ns < since_ns)
            since_ns = reader.since_ns;
    }
    return since_ns;
}

/* A queue that is down does not say what it has. */
static bool read_oldest(struct world *world, uint32_t id, struct value *value)
{
    uint32_t from = component_named(world, parameter_text(world, id, WORKER_FROM), 0);
    uint32_t kind = from != 0 ? component_at(world, from)->kind : KIND_NONE;
    uint32_t home = kind == KIND_RABBITMQ ? queue_home(world, from) : 0;
    uint32_t group = kind == KIND_KAFKA ? worker_of(world, id)->reader.group : 0;
    if (home == 0 && group == 0)
        return false;
    uint64_t since_ns =
        home != 0 ? queue_waits_since(world, home, id) : log_waits_since(world, from, group);
    value->number = since_ns < world->now_ns ? (int64_t)(world->now_ns - since_ns) : 0;
    return true;
}

static bool read_takeover(struct world *world, uint32_t id, struct value *value)
{
    value->number = (int64_t)worker_of(world, id)->takeover_ns;
    return value->number != 0;
}

#define COUNTED(member) METRIC_COUNTER, offsetof(struct worker, member), NULL

bool worker_keeps_quiet(const struct world *world, uint32_t id, const struct metric *row)
{
    return (row->offset == offsetof(struct worker, calls_failed) ||
            row->offset == offsetof(struct worker, served_without)) &&
           !cures_are_on(world, id) && !parameter_is_written(world, id, WORKER_FALLBACK);
}

const struct metric worker_metrics[] = {
    {"done", UNIT_COUNT, COUNTED(done), "messages that it did, each once",
     "끝낸 메시지, 하나에 한 번씩"},
    {"done_twice", UNIT_COUNT, COUNTED(done_twice), "messages that it did though they were done",
     "이미 끝난 메시지를 다시 처리한 수"},
    {"failed", UNIT_COUNT, COUNTED(failed), "messages that it had begun when its process died",
     "처리하다가 프로세스가 죽어 끝내지 못한 메시지"},
    {"busy", UNIT_COUNT, METRIC_GAUGE, 0, read_busy, "threads that work", "일하고 있는 스레드"},
    {"lag", UNIT_COUNT, METRIC_GAUGE, 0, read_lag,
     "messages that wait for it, in the queue and in its memory",
     "처리를 기다리는 메시지. 큐에 있는 것과 받아 둔 것을 모두 셉니다"},
    {"partitions", UNIT_COUNT, METRIC_GAUGE, 0, read_partitions,
     "partitions of a log that it reads", "읽고 있는 로그의 파티션"},
    {"oldest", UNIT_DURATION, METRIC_GAUGE, 0, read_oldest,
     "age of the oldest message that waits for it",
     "처리를 기다리는 가장 오래된 메시지의 대기 시간"},
    {"takeover", UNIT_DURATION, METRIC_GAUGE, 0, read_takeover,
     "time until it had the partitions of a worker that ended",
     "멈춘 워커의 파티션을 이어받기까지 걸린 시간"},
    POOL_METRIC_ROWS,
    {"calls_failed", UNIT_COUNT, COUNTED(calls_failed),
     "calls that came to nothing, after all their attempts", "재시도까지 모두 실패한 호출"},
    {"served_without", UNIT_COUNT, COUNTED(served_without),
     "fallback=yes: messages done without their call", "fallback=yes일 때 호출 없이 처리한 메시지"},
    CURE_METRIC_ROWS,
    RESTART_METRIC_ROWS,
};
_Static_assert(sizeof worker_metrics / sizeof worker_metrics[0] == WORKER_METRICS + RESTART_METRICS,
               "as many as the header says");
