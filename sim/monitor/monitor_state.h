/*
 * What a monitor and an alert keep.
 *
 * Prometheus is a process: it scrapes, and asks its rules.  Its Alertmanager is another one on the
 * same machine, which lives as long as the machine has power; it knows of alerts what Prometheus
 * told it.
 */
#ifndef SIM_MONITOR_MONITOR_STATE_H
#define SIM_MONITOR_MONITOR_STATE_H

#include "sim/engine/random.h"
#include "sim/monitor/exporter.h"
#include "sim/monitor/monitor.h"
#include "sim/monitor/rule.h"
#include "sim/net/protocol.h"
#include "sim/net/tcp/tcp.h"

enum monitor_parameter {
    MONITOR_SCRAPE_INTERVAL,
    MONITOR_SCRAPE_TIMEOUT,
    MONITOR_EVALUATION_INTERVAL,
    MONITOR_GROUP_WAIT, /* from here on of its Alertmanager */
    MONITOR_GROUP_INTERVAL,
    MONITOR_REPEAT_INTERVAL,
    MONITOR_GROUP_BY,
    MONITOR_PARAMETERS
};
/* Each has a file of its own, and reads it when it starts and after each `set`. */
enum monitor_program { MONITOR_PROMETHEUS, MONITOR_MANAGER, MONITOR_PROGRAMS };
enum alert_parameter {
    ALERT_EXPR,
    ALERT_FOR,
    ALERT_KEEP_FIRING_FOR,
    ALERT_SEVERITY,
    ALERT_PARAMETERS
};
enum severity { SEVERITY_PAGE, SEVERITY_TICKET };

#define SHOWN_NS (3600 * SECOND_NS) /* samples are kept for so long at least: for graphs */

/* What it scrapes: a part, or a machine. */
struct scraped_part {
    uint32_t component; /* 0: the place is free */
    uint32_t target;    /* of the samples */
    uint32_t socket;    /* stays open for the next scrape; 0: none */
    uint32_t asks;      /* 1: it waits for an answer */
    uint32_t used;      /* 1: the socket has brought an answer before */
    uint32_t unused;
    uint64_t began_ns;
    uint64_t down_ns; /* when the first scrape in a row failed; 0: the last one did not */
    event_id next, patience;
    uint64_t had[SCRAPED_METRICS / 64]; /* a bit for each metric of the last answer */
};

/* What Prometheus knows of what it told. */
enum notice_known { NOTICE_FORGOTTEN, NOTICE_FIRES, NOTICE_OVER };

/* A row of a rule that Prometheus told of: what it fires for, and what the Alertmanager has. */
struct notice {
    uint32_t alert; /* component */
    uint32_t target, bucket;
    uint32_t group;     /* of the Alertmanager that has it, its place + 1; 0: none */
    uint64_t starts_ns; /* firing since */
    uint64_t ends_ns;   /* over from then on, unless Prometheus says again that it fires */
    uint64_t sent_ns;   /* when Prometheus told of it last */
    uint64_t silent_ns; /* of an alert that was removed: silenced until then */
    uint32_t known;     /* enum notice_known */
    uint32_t fires;     /* while an evaluation is under way: it does now */
};

/* What stands together in one message. */
struct group_key {
    uint32_t severity; /* each has a way of its own to people */
    uint32_t alert, target, bucket;
};
struct alert_group {
    struct group_key key;
    uint32_t lives; /* 0: it was empty, and is cleared away */
    uint32_t spoke; /* 1: group_wait is over */
    uint32_t count; /* alerts that it has */
    uint32_t unused;
    event_id next;      /* its next tick */
    uint64_t empty_ns;  /* since when it has no alert */
    uint64_t told_ns;   /* its last message; 0: none */
    struct vector told; /* struct told: what that message said */
};
struct told {
    uint32_t alert, target, bucket;
    uint32_t resolved;
};

struct alertmanager {
    uint32_t up, life;
    uint64_t began_ns;
    struct vector notices, groups;
    struct stream delays;
};

struct monitor {
    uint64_t scrapes, pages;
    struct samples samples;
    struct vector parts; /* struct scraped_part */
    event_id evaluation;
    uint64_t evaluations; /* since its process began */
    uint64_t ended_ns;    /* when it asked its rules last, as it finds on its disk */
    struct alertmanager manager;
    uint64_t taken[MONITOR_PARAMETERS]; /* settings of the last files that were not refused */
    uint32_t changed[MONITOR_PROGRAMS]; /* 1: a command has set some of its settings */
};

struct alert {
    uint64_t pages, first_page_ns, last_page_ns;
    uint64_t downtime_at_page_ns;
    uint64_t silent_ns; /* silenced until then */
    struct rule rule;
    struct vector before; /* struct rule_row: what a restart of Prometheus finds on its disk */
};

static inline struct monitor *monitor_of(const struct world *world, uint32_t id)
{
    return (struct monitor *)component_state(world, id);
}
static inline struct alert *alert_of(const struct world *world, uint32_t id)
{
    return (struct alert *)component_state(world, id);
}

/* The numbers of its events; u32[0]: a place, u32[1]: the life of the process, or of the
 * Alertmanager. */
enum monitor_event {
    MONITOR_EVENT_DISCOVER = 1,
    MONITOR_EVENT_SCRAPE,
    MONITOR_EVENT_PATIENCE,
    MONITOR_EVENT_EVALUATE,
    MONITOR_EVENT_GROUP
};
event_id monitor_at(struct world *world, uint32_t id, uint64_t time_ns, enum monitor_event what,
                    uint32_t place);

/* The next time, not before now, at which an interval's phase comes round.  Prometheus gives each
 * target and each group of rules a phase of its own, by a hash. */
uint64_t phase_next(const struct world *world, const char *name, const char *purpose,
                    uint64_t interval_ns);

/* --- settings.c: what the two programs take from their files, and refuse ------------------------
 */

/* False: the program does not start with its file, and the log says why. */
bool monitor_file_start(struct world *world, uint32_t id, enum monitor_program program);
/* After a `set`, while it runs.  False: it goes on with what it had, and the log says why. */
bool monitor_file_reload(struct world *world, uint32_t id, enum monitor_program program);
void monitor_file_end(struct world *world, uint32_t id);

/* --- scrape.c: asks the exporters --------------------------------------------------------------
 */

void scrape_start(struct world *world, uint32_t id);
void scrape_stop(struct world *world,
                 uint32_t id); /* its process is gone, and so are its sockets */
void scrape_discover(struct world *world, uint32_t id);
void scrape_due(struct world *world, uint32_t id, uint32_t place);
void scrape_times_out(struct world *world, uint32_t id, uint32_t place);
void scrape_thaw(struct world *world, uint32_t id);
void scrape_anew(struct world *world, uint32_t id); /* scrape_interval was set */
void scrape_socket(struct world *world, uint32_t id, uint32_t socket, enum socket_event what);

/* --- exporter.c: answers beside a part ----------------------------------------------------------
 */

enum exporter_message {
    EXPORTER_GET = PROTOCOL_OF(KIND_MONITOR) << PROTOCOL_SHIFT,
    EXPORTER_METRICS /* the payload: struct exported */
};
struct message exporter_get(uint32_t part);
/* The response to that request.  Its payload is valid until the event is over. */
struct message exporter_page(struct world *world, uint32_t part);
void exporter_socket(struct world *world, uint32_t part, uint32_t socket, enum socket_event what);
extern const struct protocol exporter_protocol;

/* --- evaluate.c: asks the rules, and tells the Alertmanager --------------------------------------
 */

void evaluate_start(struct world *world, uint32_t id);
void evaluate_stop(struct world *world, uint32_t id);
void evaluate_due(struct world *world, uint32_t id);
void evaluate_anew(struct world *world, uint32_t id);

/* --- alertmanager.c ----------------------------------------------------------------------------
 */

void manager_start(struct world *world, uint32_t id);
void manager_stop(struct world *world, uint32_t id); /* without power nothing is left */
void manager_reload(struct world *world, uint32_t id);
/* Prometheus tells of the notice at this place. */
void manager_take(struct world *world, uint32_t id, uint32_t place);
void manager_group_due(struct world *world, uint32_t id, uint32_t place);
bool group_by_check(const char *labels, struct error *error);

/* --- monitor_parameters.c
 * ----------------------------------------------------------------------------
 */

extern const unsigned monitor_metric_count;
extern const unsigned alert_metric_count;
extern const struct parameter monitor_parameters[], alert_parameters[];
extern const struct metric monitor_metrics[], alert_metrics[];
const char *alert_metric_named(unsigned metric);
enum alert_state alert_state_of(const struct world *world, uint32_t alert);

/* --- view.c ------------------------------------------------------------------------------------
 */

/* The value that it compares now, in thousandths; false: there is none. */
bool alert_compares(const struct world *world, uint32_t alert, int64_t *thousandths);

#endif
