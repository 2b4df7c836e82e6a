/*
 * The internal state of an on-call session. Only the files that implement the session include this
 * header.
 */
#ifndef LAB_COURSE_INCIDENT_PLAY_ON_CALL_STATE_H
#define LAB_COURSE_INCIDENT_PLAY_ON_CALL_STATE_H

#include "lab/course/incident/play/group.h"
#include "lab/course/incident/play/retro.h"
#include "lab/course/incident/play/shared_results.h"
#include "sim/reachability.h"

#define LINE_MAX_BYTES 1024
#define ALERTS_MAX     32
#define ORDERS_MAX     8
#define BETS_MAX       64
#define ASKED_MAX      32
#define PAUSES_MAX     64
#define TICKETS_MAX    4
#define PRICES_MAX     12
#define NIGHT_NS       (120 * SECOND_NS) /* The minimum time that is simulated after `resolve`. */
/* The time after a change at which a prediction is evaluated. */
#define BET_NS       (60 * SECOND_NS)
#define COLLEAGUE_NS (60 * SECOND_NS) /* The time that a colleague takes to reply with a hint. */
/* After this long without a change, a hint is offered once. */
#define STUCK_NS        (240 * SECOND_NS)
#define PAGE_REPEAT_NS  (300 * SECOND_NS) /* An unacknowledged page repeats at this interval. */
#define DEFAULT_WAIT_NS (300 * SECOND_NS)

/* --- page.c ----------------------------------------------------------------------------------- */

void page_add(struct oncall *oncall, struct text *text); /* Appends the full text of the page. */

/* Adds a command's help to the transcript, with the delay that the command has on call. */
void page_show_command_help(struct oncall *oncall, struct text *help, const char *topic);

/* --- commands.c ------------------------------------------------------------------------------- */

void commands_say(struct oncall *oncall); /* Prints the output of `help`. */
const char *command_summary(const struct oncall *oncall, const char *name);

/* --- transcript.c ----------------------------------------------------------------------------- */

struct said {
    enum oncall_kind kind;
    uint64_t at_ns;
    bool changes; /* The command was typed to change something. */
    /* The change took effect at this entry. For a delayed change, that is the entry of its
     * completion. */
    bool acts;
    uint32_t bet;
    char *words;
    char who[ONCALL_NAME_BYTES];
    bool left_out, unanswered;
    uint32_t subject; /* The component that the output is about, or 0. */
};
struct said *said_typed(struct oncall *oncall); /* Returns the last command, or NULL. */
void call_log(struct oncall *oncall, enum oncall_kind kind, const char *words);
void call_printf(struct oncall *oncall, enum oncall_kind kind, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
/* Reports that something is unavailable until the retrospective. */
void call_log_unavailable(struct oncall *oncall, const char *what);
void call_log_error(struct oncall *oncall, enum oncall_kind kind, const struct error *error);
/* Reports that a command is not allowed on call. */
void call_log_not_allowed(struct oncall *oncall, const char *verb);
#define CALL_TR(oncall, en, ko) tr((oncall)->options.language, en, ko)

/* --- The session ------------------------------------------------------------------------------ */

/* The category of a command that is typed on call (rules.c). */
enum act {
    ACT_CLOSED, /* The command exists, but is unavailable until the retrospective. */
    ACT_TELL,   /* A diagnostic or a change, depending on its arguments. */
    ACT_PRINT,
    ACT_SHOW,
    ACT_CHANGE
};

/* A diagnostic command in progress. */
struct hand {
    bool busy;
    enum act act;
    uint64_t until_ns;
    struct command command;
};

struct ordered {
    char line[LINE_MAX_BYTES];
    uint32_t bet; /* The graph that it is predicted to fix, or 0. */
    uint64_t due_ns;
};

/* A host that the player isolated, and its links that the fault had already cut. */
#define CUTS_MAX 64
struct isolation {
    char machine[NAME_BYTES];
    uint32_t ways[CUTS_MAX][2];
    uint32_t count;
};

/* A graph's state at the time of a prediction. */
struct wager {
    uint32_t graph; /* 1 to 4. */
    uint64_t due_ns;
    struct oncall_graph before;
    uint32_t said; /* The transcript index of the command. */
    char turn[80]; /* The change, such as "45 -> 78 %", or "" until it is evaluated. */
};

/* A queued chat line. */
struct heard_line {
    char who[ONCALL_NAME_BYTES], text[LINE_MAX_BYTES];
    enum oncall_line kind;
    /* The transcript index + 1 of a command that this prediction does not apply to. */
    uint32_t not_for;
};

/* The last observed state of an alert. */
struct seen {
    uint32_t alert;
    enum alert_state state;
    uint64_t pages;
};

/* A fault or another script command, as it was executed. */
struct happened {
    uint64_t at_ns;
    char line[200];
};

/* Writes that were lost within one minute. The player learns about them only in the
 * retrospective. */
#define LOSSES_SEEN 8
struct lost_then {
    uint64_t at_ns;
    int64_t count;
    char words[120];
};

struct pause_span {
    uint64_t at_ns, began_ms, ended_ms;
};

/* Periodic samples of the losses so far. The player's row in the comparison may end at any of
 * them. */
#define TALLIES_MAX 1024
#define TALLY_NS    (5 * SECOND_NS)
struct tally {
    uint64_t at_ns;
    struct incident_losses losses;
};

/* A row of the timeline. */
struct moment {
    uint64_t at_ns;
    const char *words;
    const char *who;
    bool secret;
    uint32_t order; /* The order among rows with the same time. */
    char found[80];
};

/* Data from the first run, if this is a replay. */
struct before {
    bool known;
    int64_t bet; /* The predicted number of failed requests, or -1. */
    struct scraped *points[ONCALL_GRAPHS];
    uint32_t counts[ONCALL_GRAPHS];
};

struct oncall {
    struct incident *incident;
    struct oncall_options options;
    struct session *session;
    struct error trouble;
    enum oncall_stage stage, paused; /* The current stage, and the stage to resume after a pause. */

    struct said *said;
    uint32_t said_count, said_limit;
    /* The lines as typed. In contrast, the transcript has an entry for each command of a chain. */
    char **history;
    uint32_t history_count, history_limit;
    struct text *capture; /* Receives the session's output. May be NULL. */

    /* When the learner's script ended, or TIME_NEVER while it is running. */
    uint64_t script_end_ns;
    struct happened happened[16];
    uint32_t happened_count;

    uint64_t paged_ns, rang_ns, answered_ns, repaired_ns, recovered_ns, ended_ns;
    uint32_t pager; /* The alert that paged most recently, or 0. */
    struct seen seen[ALERTS_MAX];
    uint32_t seen_count;
    uint64_t looked_ns; /* When the alerts were last checked. */

    struct hand hand;
    /* The pasted line that the shell is running, and its author. The text is empty if the line
     * was typed. */
    struct heard_line chain;
    struct ordered orders[ORDERS_MAX];
    uint32_t order_count;
    struct isolation isolations[ORDERS_MAX];
    uint32_t isolation_count;
    uint64_t wait_until_ns, night_ns;
    bool news; /* Something happened that ends a wait. */

    enum oncall_asks asks;
    struct command held;       /* The command that is waiting for a prediction. */
    char asked[ASKED_MAX][40]; /* The kinds of changes for which a prediction has been requested. */
    uint32_t asked_count;
    struct wager wagers[BETS_MAX];
    uint32_t wager_count;
    uint32_t held_said;
    /* An on-call command that is waiting instead of `held_command`. */
    char held_word[LINE_MAX_BYTES];
    bool holds;                     /* Only Enter runs the waiting command. */
    unsigned bet_graphs;            /* A bit for each graph that can be chosen in a prediction. */
    char question[400];
    /* The entries from `first_open_prediction` on are about the waiting command. */
    struct oncall_bet bets[BETS_MAX];
    uint32_t bet_count, bets_made;

    struct oncall_group group;
    struct heard_line *heard;
    uint32_t heard_count;
    char speaker[ONCALL_NAME_BYTES]; /* The author of the running line. */
    bool pasted;

    /* When the colleague replies, and when the last change was made. */
    uint64_t hint_ns, changed_ns;
    uint32_t hints, changes;
    bool offered, escalated;
    struct pause_span pauses[PAUSES_MAX];
    uint32_t pause_count;

    /* The session at the first change, or else at the page. The alternative mitigations start
     * from it. */
    struct session *from;
    struct incident_losses page_losses, from_losses;
    struct incident_trial *trial;
    bool counted;
    struct tally *tallies; /* Sampled from the page onward. */
    uint32_t tally_count;
    /* The end of the player's row. Each alternative runs for the same duration. */
    uint64_t count_ns;
    struct incident_losses own; /* The player's losses since the first change. */
    struct moment *moments;
    char prices[PRICES_MAX][200];
    char headings[ONCALL_GRAPHS][2 * NAME_BYTES];
    char answers[ONCALL_QUESTIONS][LINE_MAX_BYTES];
    char writers[ONCALL_QUESTIONS][ONCALL_NAME_BYTES];
    uint32_t answered;
    struct before before;

    struct lost_then lost[LOSSES_SEEN];
    uint32_t lost_count;
    struct nights nights;
    char tickets[TICKETS_MAX][NAME_BYTES]; /* The tickets that were open before the fault. */
    uint32_t ticket_count;
};

struct world *call_world(const struct oncall *oncall);
/* Signals an event that should end a `wait`. */
void call_news(struct oncall *oncall);
void call_clear(struct oncall *oncall);                      /* Frees all state of a run. */
bool call_reset(struct oncall *oncall, struct error *error); /* Starts a new run. */
void call_end(struct oncall *oncall);                        /* Starts the retrospective. */

/* --- rules.c: which commands are allowed ------------------------------------------------------ */

/* Classifies a command. Returns false and sets `error` if it is not a command at all. */
bool rules_read(const struct oncall *oncall, const struct command *command, enum act *act,
                struct error *error);
bool rules_is_sql(const struct world *world, const struct command *command);
bool rules_tell_changes(const struct world *world, const struct command *command);
/* These decide whether the commands for routes and for databases (promote, restore, dump and
 * base-backup) are available. */
bool rules_has_routes(const struct oncall *oncall);
bool rules_has_database(const struct oncall *oncall);
/* Appends the kind of a change, such as "set" or "tell CONFIG". A prediction is requested only
 * once for each kind. */
void rules_kind(const struct command *command, struct text *to);
/* Returns the component that a command targets, as in `set api-1 queue=50` or `set
 * api-1.queue=50`, or 0 if there is no such component. */
uint32_t rules_part(const struct world *world, const struct command *command);
/* Returns false if the command changes the customers' traffic, which a real engineer cannot do. */
bool rules_preserves_user_traffic(const struct oncall *oncall, const struct command *command);
bool rules_secret_metric(const char *metric); /* Only the simulator can know such a metric. */

/* --- diagnostics.c: diagnostic commands, which take time -------------------------------------- */
void inquiry_begin(struct oncall *oncall, const struct command *command, enum act act);
/* Waits before showing the shell's own output. */
void inquiry_wait(struct oncall *oncall, uint64_t waits_ns);
void inquiry_end(struct oncall *oncall);
void typing_continue_chain(
    struct oncall *oncall); /* Continues with the commands after ; && or ||. */
/* Returns whether the command's target is unreachable now. `reach` receives the reason, and how
 * long it takes to find out. */
bool inquiry_unreached(const struct oncall *oncall, const struct command *command, enum act act,
                       struct reachability *reach);

/* --- change.c: immediate and pending changes -------------------------------------------------- */
void change_type(struct oncall *oncall, const struct command *command);
/* Call after the prediction is done. */
void change_begin(struct oncall *oncall, const struct command *command);
/* Applies a change now. On failure, reports the reason and returns false. */
bool change_now(struct oncall *oncall, const struct command *command);
/* When the next pending change or prediction is due. */
uint64_t change_next(const struct oncall *oncall);
void change_due(struct oncall *oncall);

/* --- repair_predictions.c: predicting which graph will recover -------------------------------- */
/* Returns true if the command now waits for a prediction. */
bool bet_asks(struct oncall *oncall, const struct command *command);
void bet_take(struct oncall *oncall, const char *line);
void bet_hold(struct oncall *oncall, unsigned graphs); /* Asks about the last command. */
void bet_place(struct oncall *oncall, const char *who, uint32_t graph);
void bet_due(struct oncall *oncall);
/* Discards the predictions on the last typed command, which could not take effect. */
void bet_void(struct oncall *oncall);

/* --- outcome_summary.c ------------------------------------------------------------------------ */
void credit_tickets_find(struct oncall *oncall); /* Called at the first page. */

/* --- graphs.c --------------------------------------------------------------------------------- */
uint64_t graphs_fault_ns(const struct oncall *oncall); /* 0 if the script marks no fault. */
/* Returns a bit for each graph that differs from its state before the fault. */
unsigned graphs_unusual(struct oncall *oncall);
/* Like graphs_unusual, but returns 0 if only CPU graphs differ, because those do not show the
 * impact on users. */
unsigned graphs_to_bet_on(struct oncall *oncall);

/* --- host_isolation.c: undoing the player's isolation of a host ------------------------------- */
void isolation_begin(struct oncall *oncall, const char *machine);
bool isolation_is(const struct oncall *oncall, const char *machine);
void isolation_end(struct oncall *oncall, const char *machine);
void isolation_forget(struct oncall *oncall); /* Called when the script itself heals the network. */

/* --- alerts.c --------------------------------------------------------------------------------- */
void alerts_poll(struct oncall *oncall);

/* --- prompt.c --------------------------------------------------------------------------------- */
void typing_due(struct oncall *oncall); /* Delivers or offers the hints that are due. */
uint64_t typing_next(const struct oncall *oncall);
/* Runs an on-call command. Returns false if the line is not one. */
bool typing_word_act(struct oncall *oncall, const char *line);
bool typing_is_word(const char *line); /* Tests for an on-call command, such as `wait` or `hint`. */
/* Lists the on-call commands that start with `line`. */
void typing_complete(const struct oncall *oncall, const char *line, language_candidate *candidate,
                     void *user);

/* --- repair_comparison.c ---------------------------------------------------------------------- */
void ways_from_page(struct oncall *oncall);
/* Called before each change, but acts only on the first. */
void ways_from_repair(struct oncall *oncall);
void ways_tally(struct oncall *oncall);
void ways_close(struct oncall *oncall);
bool retro_is_open(const struct oncall *oncall); /* All three questions are done. */

#endif
