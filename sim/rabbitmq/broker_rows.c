/* The tables of the kind `rabbitmq`: its parameters and its metrics. */
#include "sim/rabbitmq/broker.h"

#define YEAR_NS (365 * 86400 * SECOND_NS)

const struct parameter broker_parameters[] = {
    [BROKER_DURABLE] =
        {"durable", UNIT_BOOLEAN, 0, 1, "yes", NULL, false,
         "the queue outlives its process, with the persistent messages that its "
         "files hold",
         "프로세스가 다시 켜져도 큐가 남습니다. 파일에 있던 persistent 메시지도 함께 "
         "남습니다"},
    [BROKER_TYPE] = {"type", UNIT_CHOICE, 0, 0, "classic", "classic|quorum", false,
                     "classic: one broker has the queue; quorum: several have it together (join=), "
                     "and go on while most of them are up",
                     "classic은 브로커 하나가 큐를 갖습니다; quorum은 여럿(join=)이 함께 갖고, "
                     "과반수가 살아 있으면 계속됩니다"},
    [BROKER_JOIN] = {"join", UNIT_TEXT, 0, 0, "", NULL, false,
                     "the rabbitmq whose cluster this one joins: it has a quorum queue, too; what "
                     "comes for a classic one it passes on. After all were stopped, start the last "
                     "one first: the others wait for it",
                     "이 브로커가 들어갈 클러스터의 rabbitmq 이름. quorum 큐면 함께 갖고, classic "
                     "큐면 받은 메시지를 넘겨줍니다. 모두 껐다면 마지막에 끈 노드부터 켜세요. 다른 "
                     "노드는 그 노드를 기다립니다"},
    [BROKER_MAX_LENGTH] = {"max-length", UNIT_COUNT, 0, 1000000000000, "0", NULL, true,
                           "messages that may wait; 0: no limit",
                           "큐에서 기다릴 수 있는 메시지 수; 0이면 제한이 없습니다"},
    [BROKER_OVERFLOW] = {"overflow", UNIT_CHOICE, 0, 0, "drop-head", "drop-head|reject-publish",
                         true,
                         "what a full queue does: it drops the oldest message, or refuses the new "
                         "one",
                         "큐가 가득 찼을 때 가장 오래된 메시지를 버리거나, 새 메시지를 거절합니다"},
    [BROKER_MESSAGE_TTL] = {"message-ttl", UNIT_DURATION, 0, YEAR_NS, "0s", NULL, true,
                            "how long a message may wait; looked at when it is the first one; 0s: "
                            "for ever",
                            "메시지가 기다릴 수 있는 시간. 맨 앞에 왔을 때 따집니다; 0s면 제한이 "
                            "없습니다"},
    [BROKER_DEAD_LETTER] =
        {"dead-letter", UNIT_TEXT, 0, 0, "", NULL, true,
         "the rabbitmq that gets messages whose time was over, or that a full "
         "queue drops. Each is sent there once, without a confirm: while that "
         "one is away they are lost",
         "시간이 지났거나 큐가 가득 차 버릴 메시지를 받을 다른 rabbitmq. confirm "
         "없이 한 번만 전달하므로, 그 rabbitmq가 꺼져 있으면 사라집니다"},
    [BROKER_LAZY] = {"lazy", UNIT_BOOLEAN, 0, 1, "no", NULL, true,
                     "waiting messages are on the disk, and take next to no memory; those of a "
                     "quorum queue always are",
                     "기다리는 메시지를 디스크에 두어 메모리를 거의 쓰지 않습니다; quorum 큐는 늘 "
                     "그렇습니다"},
    [BROKER_WATERMARK] = {"vm_memory_high_watermark", UNIT_FACTOR, 0, FACTOR_ONE, "0.4", NULL, true,
                          "share of the machine's memory beyond which no publisher is read",
                          "메모리를 이 비율보다 많이 쓰면 발행자에게서 읽지 않습니다"},
    [BROKER_DISK_FREE_LIMIT] = {"disk_free_limit", UNIT_SIZE, 0, 1000000000000000, "50MB", NULL,
                                true, "free disk below which no publisher is read",
                                "디스크 여유가 이보다 적으면 발행자에게서 읽지 않습니다"},
    [BROKER_HEARTBEAT] = {"heartbeat", UNIT_DURATION, 0, YEAR_NS, "60s", NULL, true,
                          "a connection that is silent for 2 to 3 times this is closed; 0s: never",
                          "이 시간의 2~3배 동안 조용한 연결을 끊습니다; 0s면 끊지 않습니다"},
    [BROKER_CONSUMER_TIMEOUT] = {"consumer_timeout", UNIT_DURATION, MS_NS, YEAR_NS, "30min", NULL,
                                 true,
                                 "how long a worker may hold a message without an ack; looked at "
                                 "once a minute",
                                 "워커가 ack 없이 메시지를 쥐고 있을 수 있는 시간; 1분에 한 번 "
                                 "확인합니다"},
    [BROKER_STARTUP] =
        {"startup", UNIT_DURATION, 0, YEAR_NS, "10s", NULL, true,
         "time from a start to the first connection; what is added is up at once",
         "다시 켠 뒤 연결을 받기까지 걸리는 시간; 새로 더한 것은 바로 켜져 있습니다"},
    [BROKER_PARTITION_HANDLING] =
        {"cluster_partition_handling", UNIT_CHOICE, 0, 0, "ignore",
         "ignore|pause_minority|autoheal", true,
         "what this node does about a split cluster. ignore: nothing, until somebody restarts one; "
         "pause_minority: it stops while it reaches no more than half of the nodes; autoheal: when "
         "all reach each other again, the part with fewer clients starts anew",
         "클러스터가 갈라졌을 때 이 노드가 하는 일. ignore는 누군가 한쪽을 다시 켤 때까지 "
         "그대로 둡니다; pause_minority는 노드 절반 이하와만 연결된 동안 멈춥니다; autoheal은 모두 "
         "다시 연결되면 클라이언트가 적은 쪽을 다시 켭니다"},
    RESTART_PARAMETER_ROWS(BROKER_PARAMETERS),
};
_Static_assert(sizeof broker_parameters / sizeof broker_parameters[0] ==
                   BROKER_PARAMETERS + RESTART_PARAMETERS,
               "a row for each parameter");

/* While the broker is down, `ready` is 0, whatever its files hold. */
static bool read_ready(struct world *world, uint32_t id, struct value *value)
{
    const struct broker *b = broker_of(world, id);
    value->number = broker_serves(b) ? b->ready_count : 0;
    return true;
}

static bool read_unacked(struct world *world, uint32_t id, struct value *value)
{
    value->number = broker_of(world, id)->unacked_count;
    return true;
}

static bool read_alarm(struct world *world, uint32_t id, struct value *value)
{
    value->number = broker_of(world, id)->alarms != 0;
    return true;
}

static bool read_risk_kill(struct world *world, uint32_t id, struct value *value)
{
    const struct broker *b = broker_of(world, id);
    value->number = b->transient + b->unwritten;
    return true;
}

static bool read_risk_power(struct world *world, uint32_t id, struct value *value)
{
    const struct broker *b = broker_of(world, id);
    value->number = b->transient + b->unwritten + b->unsynced;
    return true;
}

static bool read_partitions(struct world *world, uint32_t id, struct value *value)
{
    value->number = 0;
    for (uint32_t i = 0; (i = component_next(world, i, KIND_RABBITMQ)) != 0;)
        value->number += broker_serves(broker_of(world, id)) && tables_parted(world, id, i);
    return true;
}

static bool read_leader(struct world *world, uint32_t id, struct value *value)
{
    uint32_t leader = broker_of(world, id)->raft.leader;
    struct text text = TEXT(value->words);
    text_clear(&text);
    if (leader != 0)
        text_add(&text, component_at(world, leader)->name);
    return leader != 0;
}

#define COUNTED(member) METRIC_COUNTER, offsetof(struct broker, member), NULL

const struct metric broker_metrics[] = {
    {"ready", UNIT_COUNT, METRIC_GAUGE, 0, read_ready, "messages that wait for a worker",
     "워커를 기다리는 메시지"},
    {"unacked", UNIT_COUNT, METRIC_GAUGE, 0, read_unacked,
     "messages that workers have and did not ack", "워커가 가져가 아직 ack하지 않은 메시지"},
    {"published", UNIT_COUNT, COUNTED(published), "messages that the queue took",
     "큐에 들어온 메시지"},
    {"redelivered", UNIT_COUNT, COUNTED(redelivered),
     "messages that were handed out with the mark `redelivered`",
     "redelivered 표시를 달고 다시 나간 메시지"},
    {"dropped", UNIT_COUNT, COUNTED(dropped),
     "messages that the queue threw away: it was full, or their time was over",
     "큐가 차거나 시간이 지나 버려진 메시지"},
    {"memory", UNIT_SIZE, METRIC_GAUGE, offsetof(struct broker, memory), NULL,
     "memory of its process", "프로세스가 쓰는 메모리"},
    {"alarm", UNIT_COUNT, METRIC_GAUGE, 0, read_alarm,
     "1 while memory or disk is short: it reads from no publisher",
     "메모리나 디스크가 모자라 발행자에게서 읽지 않는 동안 1"},
    {"at_risk_kill", UNIT_COUNT, METRIC_GAUGE, 0, read_risk_kill,
     "acked messages that wait, and would be lost if the process were killed now",
     "지금 프로세스를 죽이면 사라질, OK를 받고 기다리는 메시지"},
    {"at_risk_power", UNIT_COUNT, METRIC_GAUGE, 0, read_risk_power,
     "acked messages that wait, and would be lost if power went now",
     "지금 전원이 나가면 사라질, OK를 받고 기다리는 메시지"},
    {"exclusive_ready", UNIT_COUNT, METRIC_GAUGE, offsetof(struct broker, copy_count), NULL,
     "copies of messages that wait in exclusive queues, one for each subscriber of an exchange",
     "exclusive 큐에서 기다리는 메시지 사본. exchange를 구독하는 서버마다 큐가 하나씩 있습니다"},
    {"partitions", UNIT_COUNT, METRIC_GAUGE, 0, read_partitions,
     "nodes of its cluster that it reaches again after a network fault, and shares no queues with "
     "until one of the two is restarted",
     "네트워크 장애 뒤 다시 연결됐지만 큐 정보는 공유하지 않는 노드 수. 어느 한쪽을 다시 켜야 "
     "합쳐집니다"},
    {"leader", UNIT_TEXT, METRIC_GAUGE, 0, read_leader,
     "type=quorum: the node that it takes for the leader",
     "type=quorum일 때 지금 리더로 보는 노드"},
    RESTART_METRIC_ROWS,
};
_Static_assert(sizeof broker_metrics / sizeof broker_metrics[0] == BROKER_METRICS + RESTART_METRICS,
               "as many as the header says");
