/* The parameters and metrics of an autoscaler. */
#include "sim/kubernetes/scaler.h"

#define HOUR_NS (3600 * SECOND_NS)

/* clang-format off */
#define SCALER_ROWS(period, start, pre_stop, asg, periods, warmup)                                 \
    {"target", UNIT_TEXT, 0, 0, "", NULL, true,                                                    \
        "the server that it makes copies of", "복제본을 만들 서버"},                               \
    {"minReplicas", UNIT_COUNT, 1, REPLICAS_MOST, "1", NULL, true,                                 \
        "copies at least, with the first server", "최소 복제본 수 (첫 서버 포함)"},                \
    {"maxReplicas", UNIT_COUNT, 1, REPLICAS_MOST, "10", NULL, true,                                \
        "copies at most", "최대 복제본 수"},                                                       \
    {"metric", UNIT_CHOICE, 0, 0, "cpu", "cpu|requests|both", true,                                \
        "what it goes by; both: the one that wants more copies",                                   \
        "기준 지표; both면 더 많은 복제본을 원하는 쪽을 따릅니다"},                                \
    {"averageUtilization", UNIT_PERCENT, PERCENT_ONE, 100 * PERCENT_ONE, "80%", NULL, true,        \
        "metric=cpu: the share of its machine's cores that a copy should use",                     \
        "metric=cpu: 복제본 하나가 자기 머신의 코어를 이만큼 쓰도록 맞춥니다"},                    \
    {"averageValue", UNIT_RATE, RATE_ONE / 100, 1000000 * RATE_ONE, "100/s", NULL, true,           \
        "metric=requests: what each copy should get",                                              \
        "metric=requests: 복제본 하나가 받을 요청 수"},                                            \
    {"sync_period", UNIT_SECONDS, SECOND_NS, HOUR_NS, period, NULL, true,                          \
        "how often it decides", "복제본 수를 정하는 주기"},                                        \
    {"metric_resolution", UNIT_SECONDS, SECOND_NS, HOUR_NS, period, NULL, true,                    \
        "how often the copies are measured: each measure is the mean of this time",                \
        "복제본을 측정하는 주기; 측정값은 이 시간의 평균입니다"},                                  \
    {"tolerance", UNIT_FACTOR, 0, FACTOR_ONE, "0.1", NULL, true,                                   \
        "so near to the target nothing changes", "목표와의 차이가 이 비율 안이면 그대로 둡니다"},  \
    {"scaleUp_stabilizationWindowSeconds", UNIT_SECONDS, 0, HOUR_NS, "0s", NULL, true,             \
        "it grows to the lowest wish of this time",                                                \
        "이 시간 동안 계산한 값 가운데 가장 작은 값까지만 늘립니다"},                              \
    {"scaleDown_stabilizationWindowSeconds", UNIT_SECONDS, 0, HOUR_NS, "300s", NULL, true,         \
        "it shrinks to the highest wish of this time",                                             \
        "이 시간 동안 계산한 값 가운데 가장 큰 값까지만 줄입니다"},                                \
    {"pod_start", UNIT_SECONDS, 0, HOUR_NS, start, NULL, true,                                     \
        "from the decision until a copy's process starts; its startup= comes after that",          \
        "결정부터 복제본의 프로세스가 뜰 때까지; 서버의 startup=은 그다음입니다"},                 \
    {"image_pull", UNIT_SECONDS, 0, HOUR_NS, "0s", NULL, true,                                     \
        "the time to fetch the image, besides pod_start",                                          \
        "pod_start에 더해지는, 이미지를 받는 시간"},                                               \
    {"preStop", UNIT_SECONDS, 0, HOUR_NS, pre_stop, NULL, true,                                    \
        "a copy that is to end gets its SIGTERM so much later",                                    \
        "종료할 복제본에 이만큼 기다렸다가 SIGTERM을 보냅니다"},                                   \
    {"asg", UNIT_BOOLEAN, 0, 1, asg, NULL, true,                                                   \
        "a cloud's group: it sets the times of one, and grows by any number at once",              \
        "클라우드의 그룹으로 동작합니다: 시간 설정이 바뀌고, 한 번에 몇 대든 늘립니다"},           \
    {"periods", UNIT_COUNT, 1, 100, periods, NULL, true,                                           \
        "it grows when so many looks in a row wanted more",                                        \
        "이 횟수만큼 연속으로 모자라야 늘립니다"},                                                 \
    {"instance_warmup", UNIT_SECONDS, 0, HOUR_NS, warmup, NULL, true,                              \
        "for so long after its start a copy is not measured",                                      \
        "새 복제본은 시작 뒤 이 시간 동안 측정에서 뺍니다"},                                       \
    RESTART_PARAMETER_ROWS(SCALER_PARAMETERS)
/* clang-format on */

const struct parameter hpa_parameters[] = {SCALER_ROWS("15s", "2s", "0s", "no", "1", "0s")};
/* A group takes a machine out of its balancer, and lets it finish, before it ends it. */
const struct parameter asg_parameters[] = {SCALER_ROWS("60s", "60s", "30s", "yes", "3", "300s")};

const struct preset scaler_presets[] = {{SCALER_ASG, 1, SCALER_SYNC, 60 * SECOND_NS},
                                        {SCALER_ASG, 1, SCALER_RESOLUTION, 60 * SECOND_NS},
                                        {SCALER_ASG, 1, SCALER_POD_START, 60 * SECOND_NS},
                                        {SCALER_ASG, 1, SCALER_PRE_STOP, 30 * SECOND_NS},
                                        {SCALER_ASG, 1, SCALER_PERIODS, 3},
                                        {SCALER_ASG, 1, SCALER_WARMUP, 300 * SECOND_NS},
                                        {0, 0, 0, 0}};

static bool read_replicas(struct world *world, uint32_t id, struct value *value)
{
    const struct fleet *fleet = scaler_fleet(world, id);
    value->number = fleet != NULL ? fleet_count(world, fleet).all : 0;
    return true;
}

static bool read_ready(struct world *world, uint32_t id, struct value *value)
{
    const struct fleet *fleet = scaler_fleet(world, id);
    value->number = fleet != NULL ? fleet_count(world, fleet).ready : 0;
    return true;
}

static bool read_desired(struct world *world, uint32_t id, struct value *value)
{
    const struct fleet *fleet = scaler_fleet(world, id);
    value->number = fleet != NULL ? (int64_t)fleet->settings[FLEET_REPLICAS] : 0;
    return true;
}

static bool read_machine_time(struct world *world, uint32_t id, struct value *value)
{
    const struct fleet *fleet = scaler_fleet(world, id);
    value->number = fleet != NULL ? (int64_t)fleet_machine_ns(world, fleet) : 0;
    return fleet != NULL;
}

static bool read_utilization(struct world *world, uint32_t id, struct value *value)
{
    value->number = (int64_t)scaler_of(world, id)->use[SCALER_CPU];
    return scaler_of(world, id)->known[SCALER_CPU] != 0;
}

const struct metric scaler_metrics[] = {
    {"replicas", UNIT_COUNT, METRIC_GAUGE, 0, read_replicas,
     "copies with the first server, ready or not",
     "첫 서버를 포함한 복제본 수 (준비 전인 것 포함)"},
    {"ready_replicas", UNIT_COUNT, METRIC_GAUGE, 0, read_ready, "those that can take requests",
     "요청을 받을 수 있는 복제본 수"},
    {"desired", UNIT_COUNT, METRIC_GAUGE, 0, read_desired, "how many it has decided on",
     "마지막으로 정한 복제본 수"},
    {"machine_time", UNIT_DURATION, METRIC_COUNTER, 0, read_machine_time,
     "the time of all copies' machines together: the price",
     "모든 복제본의 머신을 쓴 시간의 합: 비용입니다"},
    {"utilization", UNIT_PERCENT, METRIC_GAUGE, 0, read_utilization,
     "mean CPU of the measured copies at its last look",
     "마지막으로 확인한, 측정된 복제본의 평균 CPU"},
    RESTART_METRIC_ROWS};
