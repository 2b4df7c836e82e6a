/*
 * Who starts a process again when it has ended: systemd, Docker or Kubernetes.
 *
 * A kind with a process ends its table of parameters with RESTART_PARAMETER_ROWS(how many it has
 * itself) and that of its metrics with RESTART_METRIC_ROWS, and adds RESTART_PARAMETERS and
 * RESTART_METRICS to its counts.  Its `changed` never hears of these rows.  The rest follows from
 * component_signal and component_exit.
 */
#ifndef SIM_ENGINE_RESTART_H
#define SIM_ENGINE_RESTART_H

#include "sim/engine/probe_rows.h"
#include "sim/engine/value.h"

struct world;
struct kind;
struct event;

enum restart_parameter {
    RESTART_WHEN,
    RESTART_BY,
    RESTART_SEC,
    RESTART_BURST,
    RESTART_INTERVAL,
    RESTART_MOST,
    RESTART_PROBES, /* the first of probe_rows.h */
    RESTART_PARAMETERS = RESTART_PROBES + PROBE_ROWS
};
#define RESTART_METRICS 5 /* with the CPU of the process */

/* clang-format off */
#define RESTART_PARAMETER_ROWS(first)                                                              \
    [(first) + RESTART_WHEN] = {"restart", UNIT_CHOICE, 0, 0, "no",                                \
        "no|always|on-failure|unless-stopped", true,                                               \
        "whether its process is started again when it ends; never after a stop by hand",           \
        "프로세스가 끝나면 자동으로 다시 켤지; 직접 stop 한 것은 다시 켜지 않습니다"},             \
    {"restart_by", UNIT_CHOICE, 0, 0, "systemd", "systemd|docker|kubernetes", true,                \
        "who starts it again: systemd waits RestartSec; docker 100 ms, doubling up to 1 min; "     \
        "kubernetes not at all, then 10 s, doubling up to 5 min",                                  \
        "누가 다시 켜는지: systemd는 RestartSec 뒤에, docker는 100 ms부터 두 배씩 1분까지, "       \
        "kubernetes는 처음엔 바로, 그다음은 10초부터 두 배씩 5분까지 기다립니다"},                 \
    {"RestartSec", UNIT_SECONDS, 0, 86400 * SECOND_NS, "100ms", NULL, true,                        \
        "systemd: the wait before it is started again", "systemd: 다시 켜기 전에 기다리는 시간"},  \
    {"StartLimitBurst", UNIT_COUNT, 0, 1000000, "5", NULL, true,                                   \
        "systemd: starts within StartLimitIntervalSec; one more is refused, and nobody tries "     \
        "again",                                                                                   \
        "systemd: StartLimitIntervalSec 안에 켤 수 있는 횟수; 넘으면 더는 다시 켜지 않습니다"},    \
    {"StartLimitIntervalSec", UNIT_SECONDS, 0, 86400 * SECOND_NS, "10s", NULL, true,               \
        "systemd: the time in which starts are counted; 0: there is no limit",                     \
        "systemd: 켠 횟수를 세는 구간; 0이면 한도가 없습니다"},                                    \
    {"MaximumRetryCount", UNIT_COUNT, 0, 1000000, "0", NULL, true,                                 \
        "docker: the N of restart=on-failure:N, after which it gives up; 0: never",                \
        "docker: restart=on-failure:N의 N. 이만큼 다시 켠 뒤 포기합니다; 0이면 끝없이 켭니다"},  \
    PROBE_PARAMETER_ROWS

#define RESTART_METRIC_ROWS                                                                        \
    {"restarts", UNIT_COUNT, METRIC_COUNTER, 0, restart_read_count,                                \
        "how often restart= has started its process again",                                        \
        "restart= 설정으로 프로세스를 다시 켠 횟수"},                                              \
    {"restart_wait", UNIT_DURATION, METRIC_GAUGE, 0, restart_read_wait,                            \
        "the wait that it is in before it is started again (CrashLoopBackOff)",                    \
        "다시 켜기 전에 지금 두고 있는 대기 시간 (CrashLoopBackOff)"},                                 \
    {"cpu", UNIT_PERCENT, METRIC_GAUGE, 0, process_read_cpu,                                       \
        "CPU of its process and its children in the last whole second; 100 % is one core",         \
        "직전 1초 동안 이 프로세스와 자식 프로세스가 쓴 CPU; 100 %가 코어 하나입니다"},      \
    PROBE_METRIC_ROWS
/* clang-format on */

bool restart_read_count(struct world *world, uint32_t id, struct value *value);
bool restart_read_wait(struct world *world, uint32_t id, struct value *value);
bool restart_read_probe_failures(struct world *world, uint32_t id, struct value *value);
bool restart_read_readiness(struct world *world, uint32_t id, struct value *value);
/* No value in the first second (sim/machine/cpu_use.c). */
bool process_read_cpu(struct world *world, uint32_t id, struct value *value);

/* Of each component. */
struct restart {
    uint64_t timer;      /* the event that starts it again; 0: nobody is going to */
    uint64_t wait_ns;    /* the last wait */
    uint64_t started_ns; /* of this life */
    uint64_t window_ns;  /* systemd counts starts from here, ... */
    uint32_t starts;     /* ... so many */
    uint32_t in_a_row;   /* restarts since somebody else started it, or it ran for long */
    uint32_t count;
    uint8_t by_hand;   /* it was told to stop */
    uint8_t is_own;    /* the start that is under way is a restart */
    uint16_t exited;   /* how it ended last: its exit status + 1; 0 by a signal */
    uint64_t crash_ns; /* crash-after: it exits whenever it has run for so long; 0: it does not */
    uint64_t crash;    /* the event of that */
    uint64_t probe_failures;
    uint32_t probes;    /* place + 1 of what the kubelet keeps of it (sim/probe); 0: nothing */
    uint16_t unready;   /* sim/engine/ready.h */
    uint16_t unhealthy; /* it is ended because a probe failed */
};

#define RESTART_EVENT        3 /* of the kind `world` */
#define RESTART_EVENT_CRASH  20
#define RESTART_EVENT_PROBES 21 /* u32[0] has started or ended: for sim/probe */

/* How many of a kind's parameters are its own: those before the rows above. */
unsigned restart_first_row(const struct kind *kind);
/* Is `restart` other than no? */
bool restart_is_set(const struct world *world, uint32_t id);
bool restart_is_waiting(const struct world *world, uint32_t id);

/* A person stops it: the end that follows, or the wait that it is in, leads to no start. */
void restart_by_hand(struct world *world, uint32_t id);

/* A row of probe_rows.h. */
uint64_t restart_probe_setting(const struct world *world, uint32_t id, unsigned row);
/* The page of one of its probes, or "tcp"; NULL: it has none of this type. */
const char *restart_probe(const struct world *world, uint32_t id, enum probe_type type);
bool restart_is_probed(const struct world *world, uint32_t id);
/* The kubelet's SIGTERM.  The end counts as a failure; where nobody wrote `restart` and
 * `restart_by`, they are a pod's. */
void restart_unhealthy(struct world *world, uint32_t id);
/* It exits with status 1 whenever it has run for so long; 0: no more. */
void restart_crash_after(struct world *world, uint32_t id, uint64_t run_ns);
void restart_crash_due(struct world *world, const struct event *event);

/* For component.c and the world's kind. */
void restart_started(struct world *world, uint32_t id);
void restart_ended(struct world *world, uint32_t id, bool failed);
void restart_due(struct world *world, const struct event *event);

#endif
