/*
 * A call: an incident's world, and of it what an engineer on call has.
 *
 * Time and typed lines go in.  The page, alerts, graphs and what was said come out, and at the end
 * the retrospective (retro.h).  Screens, `--plain` and tests drive the same value.  It knows no
 * clock of the wall: the caller says how much time passed.  Until the retrospective nothing that it
 * gives out tells the cause.
 */
#ifndef LAB_COURSE_INCIDENT_PLAY_ON_CALL_H
#define LAB_COURSE_INCIDENT_PLAY_ON_CALL_H

#include "lab/course/incident/incident.h"
#include "sim/monitor/monitor.h"
#include "sim/monitor/promql.h"

#define ONCALL_GRAPHS 4
#define ONCALL_PEOPLE 3 /* who read, type and take notes */

struct oncall;

struct oncall_options {
    enum language language;
    uint64_t seed; /* 0: as the world says */
};

/* Builds the incident's world; its ordinary minutes are still to come.  The call owns the incident,
 * also when it fails: NULL and the error. */
struct oncall *oncall_open(struct incident *incident, const struct oncall_options *options,
                           struct error *error);
void oncall_close(struct oncall *oncall);
void oncall_language(struct oncall *oncall,
                     enum language language); /* of what is said from now on */

enum oncall_stage {
    ONCALL_QUIET,   /* the ordinary minutes and the fault go by, as fast as they can */
    ONCALL_RINGING, /* the phone rings, and the world goes on */
    ONCALL_WORKING, /* the prompt is open */
    ONCALL_WAITING, /* `wait`: time goes fast until an alert changes or an order arrives */
    ONCALL_ASLEEP,  /* `resolve`: time goes fast to the end of the night, or the next page */
    ONCALL_PAUSED,  /* the world stands; graphs and answers are covered, notes stay */
    ONCALL_OVER,    /* the retrospective */
    ONCALL_BROKEN   /* the world's file failed: oncall_trouble */
};
enum oncall_stage oncall_stage(const struct oncall *oncall);
const struct error *oncall_trouble(const struct oncall *oncall);

/* --- time ------------------------------------------------------------------------------------- */

/* So much time passed for the player.  The world's clock goes as fast (x1), or faster where the
 * stage says so; at most about `budget` events (0: any number). */
void oncall_pass(struct oncall *oncall, uint64_t elapsed_ns, uint64_t budget);
/* Moves the clock on until the player can do something: the phone rings, the answer is there, the
 * waiting is over.  For lines and tests, whose time is what the commands cost. */
void oncall_settle(struct oncall *oncall);

uint64_t oncall_now(const struct oncall *oncall);   /* of the world */
uint64_t oncall_paged(const struct oncall *oncall); /* when it rang first; TIME_NEVER: not yet */

/* An honest pause; wall_ms is the caller's clock, for how long it took (0: nobody counts).  False:
 * there is nothing to pause now. */
bool oncall_pause(struct oncall *oncall, uint64_t wall_ms);
void oncall_resume(struct oncall *oncall, uint64_t wall_ms);

/* --- the page --------------------------------------------------------------------------------- */

struct oncall_alert {
    const char *name;      /* "errors-high" */
    const char *condition; /* its rule, as the world has it */
    struct promql_rule rule;
    enum alert_state state;
    uint64_t since_ns; /* pending or firing since; TIME_NEVER: inactive */
    bool pages_people; /* else it is a ticket, for the morning */
};
/* "firing" or "pending", and "page" or "ticket", with the name and the rule. */
void oncall_alerts_add(struct oncall *oncall, struct text *to);
/* Those that pages people first. */
uint32_t oncall_alerts(struct oncall *oncall, struct oncall_alert *alerts, uint32_t most);

/* The one that rang last; false: none did. */
bool oncall_page(struct oncall *oncall, struct oncall_alert *alert);
const struct incident *
oncall_incident(const struct oncall *oncall); /* its INCIDENT_PAGE, _SERVICE */
/* What can be done from here and how long it takes, a row each: "15 min", "power-on". */
struct oncall_price {
    uint64_t time_ns; /* 0: at once */
    const char *commands;
};
uint32_t oncall_prices(struct oncall *oncall, struct oncall_price *prices, uint32_t most);
/* How long it takes: "3 min", "at once". */
void oncall_price_add(const struct oncall *oncall, struct text *to,
                      const struct oncall_price *price);
/* A part of the incident's text in the call's language, without marks, a line a paragraph. */
void oncall_part_add(const struct oncall *oncall, struct text *to, enum incident_part part);

/* Answers the phone. */
void oncall_answer(struct oncall *oncall);

/* --- graphs: what the monitor scraped ----------------------------------------------------------
 */

enum oncall_measure { ONCALL_OTHER, ONCALL_ERRORS, ONCALL_LATENCY };
struct oncall_graph {
    enum oncall_measure measure;
    const char *metric; /* "users.failed" */
    const char *words;  /* its heading in the call's language: "errors" */
    enum unit unit;     /* of a counter: so many a second */
    bool rate;
    bool known; /* the last scrape had a value */
    int64_t number;
};
uint32_t oncall_graphs(struct oncall *oncall, struct oncall_graph graphs[ONCALL_GRAPHS]);
/* The last scrape of the clients that have a graph. -1 means that there is no data. */
struct oncall_status {
    int64_t failed; /* in total */
    int64_t latency_ns;
    int64_t succeeded;  /* per second */
    char failed_on[64]; /* The clients that `failed` counts. */
};
struct oncall_status oncall_status(struct oncall *oncall);
/* A number of this graph as a screen shows it: "45/s", "0.5 s". */
void oncall_figure_add(struct text *to, const struct oncall_graph *graph, int64_t number);
/* The points of graph 0..3, oldest first, a scrape each; `known` false is a gap. */
uint32_t oncall_points(struct oncall *oncall, uint32_t graph, uint64_t from_ns, uint64_t to_ns,
                       struct scraped *points, uint32_t most);

/* --- the prompt ------------------------------------------------------------------------------- */

/* One line: a command, a word of the call (wait, hint, resolve, ...), `# a note`, or the answer
 * to what is asked.  All that it says is in oncall_said.  False: the prompt is busy, or there is
 * none; the line was not taken. */
bool oncall_type(struct oncall *oncall, const char *line);
const char *oncall_host(const struct oncall *oncall); /* after `ssh HOST`; else "" */
/* The command before is not back yet; oncall_cancel is Ctrl-C. */
bool oncall_busy(const struct oncall *oncall);
void oncall_cancel(struct oncall *oncall);

/* What the prompt asks now instead of a command. */
enum oncall_asks {
    ONCALL_ASKS_COMMAND,
    ONCALL_ASKS_BET, /* which graph will come back? 1 to 4, 0: no idea, "": just run it */
    ONCALL_ASKS_SAW, /* the note line, after an empty `#` */
    ONCALL_ASKS_BELIEVES,
    ONCALL_ASKS_DISPROVES
};
enum oncall_asks oncall_asks(const struct oncall *oncall);
const char *oncall_question(const struct oncall *oncall); /* its words; "": a command */

/* Every alert that pages people is over: `resolve` is accepted. */
bool oncall_is_quiet(struct oncall *oncall);

/* The commands that `help` and the console explain, by group. */
enum oncall_purpose { ONCALL_INSPECT, ONCALL_CHANGE, ONCALL_MANAGE, ONCALL_PURPOSES };
struct oncall_command {
    enum oncall_purpose purpose;
    const char *name, *arguments;
    struct words summary;
};
extern const struct oncall_command oncall_commands[]; /* ends with a NULL name */
extern const struct words oncall_purposes[ONCALL_PURPOSES];

/* What may come next at the prompt. */
void oncall_complete(struct oncall *oncall, const char *line, language_candidate *candidate,
                     void *user);

/* --- what was said ---------------------------------------------------------------------------- */

enum oncall_kind {
    ONCALL_PAGED,    /* the phone rang */
    ONCALL_ANSWERED, /* somebody took it */
    ONCALL_TYPED,    /* a command */
    ONCALL_ANSWER,   /* what it printed: many lines */
    ONCALL_REFUSED,  /* why a line did nothing */
    ONCALL_NOTE,
    ONCALL_ALERT,   /* an alert began or ended */
    ONCALL_ARRIVED, /* what was ordered acts now, or cannot */
    ONCALL_TURN,    /* what the graph did after a bet */
    ONCALL_HINT,    /* a colleague's question */
    ONCALL_TOLD     /* a short word about the call itself: pause, wait, resolve */
};
struct oncall_said {
    enum oncall_kind kind;
    uint64_t at_ns;      /* of the world */
    bool changes;        /* a command that changes something: a mark in the graphs */
    const char *words;   /* lives until the call is closed */
    const char *who;     /* of a command or a note from the chat; else "".  Until more is said */
    const char *subject; /* The component that an answer is about, or "". */
    bool unanswered;     /* That component could not be reached. */
};
/* For words that are already on the screen, so that they can be clicked. */
bool oncall_has_component(const struct oncall *oncall, const char *name);
uint32_t oncall_said_count(const struct oncall *oncall);
struct oncall_said oncall_said(const struct oncall *oncall, uint32_t i);

/* --- three people ----------------------------------------------------------------------------- */

enum oncall_role { ONCALL_READS, ONCALL_HANDS, ONCALL_NOTES };
const char *oncall_role_name(const struct oncall *oncall, enum oncall_role role);
/* What this role does now, by the time since the page. */
const char *oncall_role_words(const struct oncall *oncall, enum oncall_role role);

#endif
