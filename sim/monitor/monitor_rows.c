/* The tables of the kinds `monitor` and `alert`: their parameters and metrics. */
#include "sim/monitor/monitor_state.h"

#define YEAR_NS (365 * 86400 * SECOND_NS)

const struct parameter monitor_parameters[] = {
    [MONITOR_SCRAPE_INTERVAL] = {"scrape_interval", UNIT_DURATION, 100 * MS_NS, YEAR_NS, "15s",
                                 NULL, true,
                                 "time between two scrapes of a part. 15s is what the sample "
                                 "prometheus.yml has; without such a line it is 1m",
                                 "한 부품의 지표를 가져오는 간격. 15s는 예제 prometheus.yml의 "
                                 "값이고, 설정이 없으면 1m입니다"},
    [MONITOR_SCRAPE_TIMEOUT] =
        {"scrape_timeout", UNIT_DURATION, MS_NS, YEAR_NS, "10s", NULL, true,
         "a part that does not answer for so long is down. Prometheus refuses a value above "
         "scrape_interval",
         "이 시간 동안 응답이 없으면 다운으로 봅니다. scrape_interval보다 길면 Prometheus가 설정을 "
         "거부합니다"},
    [MONITOR_EVALUATION_INTERVAL] = {"evaluation_interval", UNIT_DURATION, 100 * MS_NS, YEAR_NS,
                                     "15s", NULL, true,
                                     "time between two evaluations of the alerts. 15s is what the "
                                     "sample prometheus.yml has; without such a line it is 1m",
                                     "경보 규칙을 평가하는 간격. 15s는 예제 prometheus.yml의 "
                                     "값이고, 설정이 없으면 1m입니다"},
    [MONITOR_GROUP_WAIT] = {"group_wait", UNIT_DURATION, 0, YEAR_NS, "30s", NULL, true,
                            "time until the first message of a group of alerts",
                            "경보 그룹의 첫 알림을 보내기까지 기다리는 시간"},
    [MONITOR_GROUP_INTERVAL] = {"group_interval", UNIT_DURATION, 100 * MS_NS, YEAR_NS, "5min", NULL,
                                true, "after that it looks so often whether there is news",
                                "첫 알림 뒤에 새 소식이 있는지 살피는 간격"},
    [MONITOR_REPEAT_INTERVAL] =
        {"repeat_interval", UNIT_DURATION, 0, YEAR_NS, "4h", NULL, true,
         "time until it says the same again, rounded up to group_interval",
         "같은 알림을 다시 보내기까지의 시간. group_interval 단위로 올림합니다"},
    [MONITOR_GROUP_BY] = {"group_by", UNIT_TEXT, 0, 0, "alertname", NULL, true,
                          "alerts with the same of these labels come in one message. \"\": all "
                          "in one, as Alertmanager does without such a line",
                          "이 레이블이 같은 경보를 알림 하나로 묶습니다. \"\"로 비우면 모두 하나로 "
                          "묶습니다. Alertmanager에 이 설정이 없을 때와 같습니다"},
    RESTART_PARAMETER_ROWS(MONITOR_PARAMETERS),
};
_Static_assert(sizeof monitor_parameters / sizeof monitor_parameters[0] ==
                   MONITOR_PARAMETERS + RESTART_PARAMETERS,
               "a row for each parameter");

const struct parameter alert_parameters[] = {
    [ALERT_EXPR] = {"expr", UNIT_TEXT, 0, 0, "", NULL, true, "what it looks for, in PromQL",
                    "경보 조건 (PromQL)"},
    [ALERT_FOR] = {"for", UNIT_DURATION, 0, YEAR_NS, "0s", NULL, true,
                   "it fires after it has held for so long", "이 시간 동안 이어지면 울립니다"},
    [ALERT_KEEP_FIRING_FOR] = {"keep_firing_for", UNIT_DURATION, 0, YEAR_NS, "0s", NULL, true,
                               "it goes on firing for so long after it held last",
                               "조건이 풀린 뒤에도 이 시간 동안 계속 울립니다"},
    [ALERT_SEVERITY] = {"severity", UNIT_CHOICE, 0, 0, "page", "page|ticket", true,
                        "page: somebody is called at once; ticket: it waits for working hours",
                        "page는 당직자를 바로 호출하고, ticket은 근무 시간에 봅니다"},
};
_Static_assert(sizeof alert_parameters / sizeof alert_parameters[0] == ALERT_PARAMETERS,
               "a row for each parameter");

/* --- metrics ---------------------------------------------------------------------------------- */

enum alert_state alert_state_of(const struct world *world, uint32_t alert)
{
    const struct rule *rule = &alert_of(world, alert)->rule;
    return rule->firing != 0       ? ALERT_FIRING
           : rule->rows.count != 0 ? ALERT_PENDING
                                   : ALERT_INACTIVE;
}

static bool read_firing(struct world *world, uint32_t id, struct value *value)
{
    (void)id;
    for (uint32_t alert = 0; (alert = component_next(world, alert, KIND_ALERT)) != 0;)
        value->number += alert_state_of(world, alert) == ALERT_FIRING;
    return true;
}

#define COUNTED(type, member) METRIC_COUNTER, offsetof(struct type, member), NULL

const struct metric monitor_metrics[] = {
    {"firing", UNIT_COUNT, METRIC_GAUGE, 0, read_firing, "alerts that fire", "울리고 있는 경보"},
    {"pages", UNIT_COUNT, COUNTED(monitor, pages), "pages sent, repeats too",
     "보낸 호출. 되풀이한 것도 셉니다"},
    {"scrapes", UNIT_COUNT, COUNTED(monitor, scrapes), "scrapes of all parts",
     "부품들의 지표를 가져온 횟수"},
    RESTART_METRIC_ROWS,
};
_Static_assert(sizeof monitor_metrics / sizeof monitor_metrics[0] ==
                   MONITOR_METRICS + RESTART_METRICS,
               "as many as the header says");

static bool read_state(struct world *world, uint32_t id, struct value *value)
{
    static const char *const states[] = {"inactive", "pending", "firing"};
    struct text words = TEXT(value->words);
    value->number = (int64_t)alert_state_of(world, id);
    text_add(&words, states[value->number]);
    return true;
}

static bool read_first_page(struct world *world, uint32_t id, struct value *value)
{
    value->number = (int64_t)alert_of(world, id)->first_page_ns;
    return alert_of(world, id)->pages != 0;
}

static bool read_compared(struct world *world, uint32_t id, struct value *value)
{
    return alert_compares(world, id, &value->number);
}

const char *alert_metric_named(unsigned metric)
{
    return metric == 0 ? "inactive|pending|firing" : NULL;
}

const struct metric alert_metrics[] = {
    {"state", UNIT_CHOICE, METRIC_GAUGE, 0, read_state, "inactive, pending or firing",
     "inactive, pending, firing 가운데 하나"},
    {"pages", UNIT_COUNT, COUNTED(alert, pages), "pages that it caused, repeats too",
     "이 경보로 온 호출. 되풀이한 것도 셉니다"},
    {"first_page", UNIT_DURATION, METRIC_GAUGE, 0, read_first_page, "when the first page came",
     "첫 호출이 온 시각"},
    {"value", UNIT_FACTOR, METRIC_GAUGE, 0, read_compared,
     "what its expression compares now, in seconds or bytes; of many parts the one next to fire",
     "조건에서 지금 비교하는 값(초, 바이트); 부품이 여럿이면 울리기에 가장 가까운 것"},
};
_Static_assert(sizeof alert_metrics / sizeof alert_metrics[0] == ALERT_METRICS,
               "as many as the header says");
