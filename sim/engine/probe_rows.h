/* The settings of Kubernetes's probes: rows of every process, behind those of restart.h. */
#ifndef SIM_ENGINE_PROBE_ROWS_H
#define SIM_ENGINE_PROBE_ROWS_H

enum probe_type { PROBE_LIVENESS, PROBE_READINESS, PROBE_STARTUP, PROBE_TYPES };
enum probe_setting {
    PROBE_PERIOD,
    PROBE_TIMEOUT,
    PROBE_FAILURES,
    PROBE_SUCCESSES,
    PROBE_DELAY,
    PROBE_SETTINGS
};
/* The pages; the settings of all; those of each type; the grace. */
#define PROBE_ROW_OF_ALL(setting)   (PROBE_TYPES + (unsigned)(setting))
#define PROBE_ROW_OF(type, setting) (PROBE_ROW_OF_ALL(setting) + ((type) + 1u) * PROBE_SETTINGS)
#define PROBE_ROW_GRACE             PROBE_ROW_OF(PROBE_TYPES, 0)
#define PROBE_ROWS                  (PROBE_ROW_GRACE + 1)
#define PROBE_SAME                  UINT64_MAX /* a type's setting is that of all */

/* clang-format off */
#define PROBE_DAY_NS (86400 * SECOND_NS)
#define PROBE_OWN_ROW(type, name, unit, least, most)                                               \
    {type "_" name, unit, least, most, "same", "same=max", true,                                   \
        name " of the " type "Probe alone", type "Probe에만 쓰는 " name}
#define PROBE_OWN_ROWS(type, successes)                                                            \
    PROBE_OWN_ROW(type, "periodSeconds", UNIT_SECONDS, 100 * MS_NS, PROBE_DAY_NS),                 \
    PROBE_OWN_ROW(type, "timeoutSeconds", UNIT_SECONDS, MS_NS, PROBE_DAY_NS),                      \
    PROBE_OWN_ROW(type, "failureThreshold", UNIT_COUNT, 1, 1000000),                               \
    PROBE_OWN_ROW(type, "successThreshold", UNIT_COUNT, 1, successes),                             \
    PROBE_OWN_ROW(type, "initialDelaySeconds", UNIT_SECONDS, 0, PROBE_DAY_NS)

#define PROBE_PARAMETER_ROWS                                                                       \
    {"livenessProbe", UNIT_TEXT, 0, 0, "no", NULL, true,                                           \
        "a page such as /health (/ needs all that a request needs), or tcp; when it fails, the "   \
        "process is killed and started again",                                                     \
        "/health 같은 경로(/는 보통 요청과 똑같이 처리합니다) 또는 tcp; 실패하면 프로세스를 "      \
        "죽이고 다시 켭니다"},                                                                     \
    {"readinessProbe", UNIT_TEXT, 0, 0, "no", NULL, true,                                          \
        "a page, or tcp; while it does not pass, balancers send no new requests",                  \
        "경로 또는 tcp; 통과하지 못하는 동안 로드 밸런서가 새 요청을 보내지 않습니다"},            \
    {"startupProbe", UNIT_TEXT, 0, 0, "no", NULL, true,                                            \
        "a page, or tcp; the other probes wait until it has passed once",                          \
        "경로 또는 tcp; 한 번 통과할 때까지 다른 프로브는 기다립니다"},                            \
    {"periodSeconds", UNIT_SECONDS, 100 * MS_NS, PROBE_DAY_NS, "10s", NULL, true,                  \
        "probes: from one to the next", "프로브를 보내는 간격"},                                   \
    {"timeoutSeconds", UNIT_SECONDS, MS_NS, PROBE_DAY_NS, "1s", NULL, true,                        \
        "probes: one that takes longer has failed", "프로브가 이보다 오래 걸리면 실패입니다"},     \
    {"failureThreshold", UNIT_COUNT, 1, 1000000, "3", NULL, true,                                  \
        "probes: so many failures in a row count", "프로브가 연속으로 이만큼 실패하면 조치합니다"},\
    {"successThreshold", UNIT_COUNT, 1, 1000000, "1", NULL, true,                                  \
        "readinessProbe: so many successes in a row make it ready",                                \
        "readinessProbe가 연속으로 이만큼 성공하면 준비된 것으로 봅니다"},                         \
    {"initialDelaySeconds", UNIT_SECONDS, 0, PROBE_DAY_NS, "0s", NULL, true,                       \
        "probes: from the start of the process to the first one",                                  \
        "프로세스가 시작한 뒤 첫 프로브까지의 시간"},                                              \
    PROBE_OWN_ROWS("liveness", 1),                                                                 \
    PROBE_OWN_ROWS("readiness", 1000000),                                                          \
    PROBE_OWN_ROWS("startup", 1),                                                                  \
    {"terminationGracePeriodSeconds", UNIT_SECONDS, 0, PROBE_DAY_NS, "30s", NULL, true,            \
        "kubernetes: from its SIGTERM to its SIGKILL",                                             \
        "kubernetes: SIGTERM을 보낸 뒤 SIGKILL까지 기다리는 시간"}

#define PROBE_METRIC_ROWS                                                                          \
    {"probe_failures", UNIT_COUNT, METRIC_COUNTER, 0, restart_read_probe_failures,                 \
        "liveness, readiness and startup probes that failed",                                      \
        "실패한 liveness, readiness, startup 프로브 수"},                                          \
    {"readiness", UNIT_COUNT, METRIC_GAUGE, 0, restart_read_readiness,                             \
        "1 while it runs and its readinessProbe, if it has one, passes",                           \
        "프로세스가 돌고 있고, readinessProbe가 있다면 통과하는 동안 1"}
/* clang-format on */

#endif
