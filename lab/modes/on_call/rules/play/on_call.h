/*
 * What an on-call engineer can see of a running drill or incident: the transcript and, in an
 * advanced incident, the page, the alerts, the graphs and the retrospective (retro.h).
 *
 * All lines and all time go through the engine (../drill/drill.h). Nothing here reveals the cause
 * before the retrospective.
 */
#ifndef LAB_MODES_ON_CALL_RULES_PLAY_ON_CALL_H
#define LAB_MODES_ON_CALL_RULES_PLAY_ON_CALL_H

#include "lab/modes/on_call/rules/incident.h"
#include "sim/monitor/monitor.h"
#include "sim/monitor/promql.h"

#define ONCALL_GRAPHS 4
#define ONCALL_ROLES  3 /* The observer, the operator and the scribe. */

struct oncall;

struct oncall_options {
    enum language language;
    uint64_t seed; /* 0 selects the world's own seed. */
    /* For a screen: the clock stops at the prompt, hints come at once, and no question holds up a
     * lone player's change or the verdict. Scripts leave it off, and keep their timing. */
    bool clock_waits;
};

void oncall_set_language(struct oncall *oncall,
                         enum language language); /* Applies to future messages. */

enum oncall_stage {
    ONCALL_BEFORE_PAGE, /* Fast-forwarding through the normal period and the fault. */
    ONCALL_RINGING,     /* The page is waiting to be acknowledged. */
    ONCALL_WORKING,     /* The prompt is open. */
    /* After `wait`: time runs fast until an alert changes or a pending change takes effect. */
    ONCALL_WAITING,
    /* After `resolve`: time runs fast until the end of the incident or the next page. */
    ONCALL_RESOLVED,
    ONCALL_RETROSPECTIVE, /* The retrospective. */
    ONCALL_SCRIPT_FAILED  /* The world's script failed. oncall_script_error returns the error. */
};
enum oncall_stage oncall_stage(const struct oncall *oncall);
const struct error *oncall_script_error(const struct oncall *oncall);

/* --- Time ------------------------------------------------------------------------------------- */

uint64_t oncall_now(const struct oncall *oncall); /* The simulated time. */
/* The time of the first page, or TIME_NEVER before it. */
uint64_t oncall_paged_ns(const struct oncall *oncall);

/* --- The page --------------------------------------------------------------------------------- */

struct oncall_alert {
    const char *name;      /* For example, "errors-high". */
    const char *condition; /* The rule's expression, as written in the world. */
    struct promql_rule rule;
    enum alert_state state;
    uint64_t since_ns; /* When it became pending or firing, or TIME_NEVER if it is inactive. */
    bool is_paging;    /* If false, it only creates a non-urgent ticket. */
};
/* Appends a line for each active alert with its name, "firing" or "pending", its rule, and
 * "page" or "ticket". */
void oncall_alerts_add(struct oncall *oncall, struct text *to);
/* Lists the alerts, with the paging ones first. */
uint32_t oncall_alerts(struct oncall *oncall, struct oncall_alert *alerts, uint32_t max_count);

/* Gets the alert that paged most recently. Returns false if none has. */
bool oncall_page(struct oncall *oncall, struct oncall_alert *alert);
const struct incident *
oncall_incident(const struct oncall *oncall); /* For its page and service texts. */
/* A row in the table of available commands and their delays, such as "15 min" and "power-on". */
struct oncall_delay {
    uint64_t time_ns; /* 0 means immediate. */
    const char *commands;
};
uint32_t oncall_list_delays(struct oncall *oncall, struct oncall_delay *delays, uint32_t max_count);
/* Appends the delay, such as "3 min" or "immediate". */
void oncall_delay_add(const struct oncall *oncall, struct text *to,
                      const struct oncall_delay *delay);
/* Appends a section of the incident's text in the session's language, without formatting marks
 * and with one line per paragraph. */
void oncall_section_add(const struct oncall *oncall, struct text *to,
                        enum incident_section section);

/* --- Graphs of the monitor's scrapes ---------------------------------------------------------- */

enum oncall_measure { ONCALL_OTHER, ONCALL_ERRORS, ONCALL_LATENCY };
struct oncall_graph {
    enum oncall_measure measure;
    const char *metric; /* For example, "users.failed". */
    const char *title;  /* The title in the session's language, such as "Errors". */
    enum unit unit;     /* A counter is shown in this unit per second. */
    bool is_rate;
    bool known; /* The last scrape had a value. */
    int64_t number;
};
uint32_t oncall_graphs(struct oncall *oncall, struct oncall_graph graphs[ONCALL_GRAPHS]);
/* Appends a value of this graph as the screen shows it, such as "45/s" or "0.5 s". */
void oncall_graph_value_add(struct text *to, const struct oncall_graph *graph, int64_t number);
/* Gets the points of graph 0..3, oldest first, with one for each scrape. A point whose `known`
 * is false is a gap. */
uint32_t oncall_points(struct oncall *oncall, uint32_t graph, uint64_t from_ns, uint64_t to_ns,
                       struct graph_point *points, uint32_t max_count);

/* --- The prompt ------------------------------------------------------------------------------- */

const char *oncall_host(const struct oncall *oncall); /* The host after `ssh HOST`, or "". */

/* What the prompt currently expects. */
enum oncall_prompt_state {
    ONCALL_PROMPT_COMMAND,
    /* Which graph will recover: 1 to 4, 0 for "not sure", or "" to just run the command. */
    ONCALL_PROMPT_PREDICTION,
    ONCALL_PROMPT_OBSERVATION, /* The first question of a structured note, which an empty `#`
                                  starts. */
    ONCALL_PROMPT_HYPOTHESIS,
    ONCALL_PROMPT_DISPROOF
};
enum oncall_prompt_state oncall_prompt_state(const struct oncall *oncall);
/* Returns the text of the open question, which may be an optional one, or "". */
const char *oncall_question(const struct oncall *oncall);

/* Returns whether all paging alerts have cleared, so that `resolve` is accepted. */
bool oncall_alerts_cleared(struct oncall *oncall);

/* The commands that `help` and the console explain, by group. */
enum oncall_purpose { ONCALL_SHELL, ONCALL_INSPECT, ONCALL_CHANGE, ONCALL_MANAGE, ONCALL_PURPOSES };
struct oncall_command {
    enum oncall_purpose purpose;
    const char *name, *arguments;
    struct words summary;
    enum kind_id kind; /* If it is set, only a service with such a component lists the command. */
};
bool oncall_lists_command(const struct oncall *oncall, const struct oncall_command *command);
extern const struct oncall_command oncall_commands[]; /* Ends with a NULL name. */
extern const struct words oncall_purposes[ONCALL_PURPOSES];

/* --- The transcript --------------------------------------------------------------------------- */

enum oncall_kind {
    ONCALL_PAGED,        /* The page fired. */
    ONCALL_ACKNOWLEDGED, /* The page was acknowledged. */
    ONCALL_TYPED,        /* A command. */
    ONCALL_OUTPUT,       /* A command's output, which may have many lines. */
    ONCALL_REJECTED,     /* The reason that a line was rejected. */
    ONCALL_NOTE,
    ONCALL_ALERT,        /* An alert fired or cleared. */
    ONCALL_COMPLETED,    /* A pending change took effect or failed. */
    ONCALL_GRAPH_CHANGE, /* How a graph changed after a prediction. */
    ONCALL_HINT,         /* A colleague's hint. */
    ONCALL_STATUS        /* A short status message, for example about a wait or `resolve`. */
};
struct oncall_entry {
    enum oncall_kind kind;
    uint64_t at_ns;   /* The simulated time. */
    bool is_change;   /* The command changes something, so it is marked in the graphs. */
    const char *text; /* Valid until the session is closed. */
    /* The author of a command or note from the chat, or "". Valid until the transcript grows. */
    const char *author;
    /* Where the line was typed. The prompt is that of a program, or "" in the shell. */
    const char *host, *prompt;
};
/* Returns whether a component other than an alert has this name. The console uses it to make
 * names clickable. */
bool oncall_has_component(const struct oncall *oncall, const char *name);
uint32_t oncall_entry_count(const struct oncall *oncall);
struct oncall_entry oncall_entry(const struct oncall *oncall, uint32_t i);

/* --- Group roles ------------------------------------------------------------------------------ */

enum oncall_role { ONCALL_OBSERVER, ONCALL_OPERATOR, ONCALL_SCRIBE };
const char *oncall_role_name(const struct oncall *oncall, enum oncall_role role);
/* Returns the role's current task, which depends on the time since the page. */
const char *oncall_role_task(const struct oncall *oncall, enum oncall_role role);

#endif
