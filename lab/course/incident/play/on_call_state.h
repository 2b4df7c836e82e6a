/*
 * Inside of a call: what its files share and nobody else includes.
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
#define NIGHT_NS       (120 * SECOND_NS) /* `resolve`: at least so long */
#define BET_NS         (60 * SECOND_NS)  /* until the graph is looked at again */
#define COLLEAGUE_NS   (60 * SECOND_NS)  /* who has to open the laptop first */
#define STUCK_NS       (240 * SECOND_NS) /* without a change: a hint is offered, once */
#define RINGS_AGAIN_NS (300 * SECOND_NS) /* while nobody answers */
#define WAIT_MOST_NS   (300 * SECOND_NS)

/* --- page.c ----------------------------------------------------------------------------------- */

void page_add(struct oncall *oncall, struct text *text); /* all that the phone says */

/* Says a command's help, and how long the command takes on call. */
void page_help_say(struct oncall *oncall, struct text *help, const char *topic);

/* --- commands.c ------------------------------------------------------------------------------- */

void commands_say(struct oncall *oncall); /* the answer of `help` */
const char *command_summary(const struct oncall *oncall, const char *name);

/* --- transcript.c
 * ----------------------------------------------------------------------------------- */

struct said {
    enum oncall_kind kind;
    uint64_t at_ns;
    bool changes; /* it was typed to change something */
    bool acts;    /* here it did: what was ordered does so when it arrives */
    uint32_t bet;
    char *words;
    char who[ONCALL_NAME_BYTES];
    bool left_out, unanswered;
    uint32_t subject; /* The component that an answer is about, or 0. */
};
struct said *said_typed(struct oncall *oncall); /* the last command, NULL none */
void call_say(struct oncall *oncall, enum oncall_kind kind, const char *words);
void call_printf(struct oncall *oncall, enum oncall_kind kind, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
void call_say_unavailable(struct oncall *oncall, const char *what); /* until the retrospective */
void call_say_error(struct oncall *oncall, enum oncall_kind kind, const struct error *error);
void call_say_closed(struct oncall *oncall, const char *verb); /* it is no command for the night */
#define CALL_TR(oncall, en, ko) tr((oncall)->options.language, en, ko)

/* --- the call --------------------------------------------------------------------------------- */

/* What a line is, as an engineer on call may type it (rules.c). */
enum act {
    ACT_CLOSED, /* the lab knows it, and it opens with the retrospective */
    ACT_TELL,   /* a look, or a change: by its words */
    ACT_PRINT,
    ACT_SHOW,
    ACT_CHANGE
};

/* A look that is under way. */
struct hand {
    bool busy;
    enum act act;
    uint64_t until_ns;
    struct command command;
};

struct ordered {
    char line[LINE_MAX_BYTES];
    uint32_t bet; /* the graph that it is to mend, 0 none */
    uint64_t due_ns;
};

/* A machine that the player isolated, and the ways that were cut before: those are the fault's. */
#define CUTS_MAX 64
struct isolation {
    char machine[NAME_BYTES];
    uint32_t ways[CUTS_MAX][2];
    uint32_t count;
};

/* What a graph showed when the bet was made. */
struct wager {
    uint32_t graph; /* 1 to 4 */
    uint64_t due_ns;
    struct oncall_graph before;
    uint32_t said; /* its command */
    char turn[80]; /* "45 -> 78 %"; "" not yet */
};

/* A line of the chat that waits for its turn. */
struct heard_line {
    char who[ONCALL_NAME_BYTES], text[LINE_MAX_BYTES];
    enum oncall_line kind;
    uint32_t not_for; /* a bet that is not about this command, from 1 */
};

/* An alert as it was seen last. */
struct seen {
    uint32_t alert;
    enum alert_state state;
    uint64_t pages;
};

/* A fault, or another line of the file, as the world carried it out. */
struct happened {
    uint64_t at_ns;
    char line[200];
};

/* Writes that were lost within a minute: a person learns of them in the retrospective. */
#define LOSSES_SEEN 8
struct lost_then {
    uint64_t at_ns;
    int64_t count;
    char words[120];
};

struct pause_span {
    uint64_t at_ns, began_ms, ended_ms;
};

/* What was lost so far, now and then: your own row may end at any of them. */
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
    uint32_t order; /* among those of one instant */
    char found[80];
};

/* The first run, when this is the second one. */
struct before {
    bool known;
    int64_t bet; /* -1 none */
    struct scraped *points[ONCALL_GRAPHS];
    uint32_t counts[ONCALL_GRAPHS];
};

struct oncall {
    struct incident *incident;
    struct oncall_options options;
    struct session *session;
    struct error trouble;
    enum oncall_stage stage, paused; /* paused: the stage before the pause */

    struct said *said;
    uint32_t said_count, said_limit;
    char **history; /* the lines as they were typed: `said` has each command of a chain */
    uint32_t history_count, history_limit;
    struct text *capture; /* who takes what the session prints; NULL: nobody */

    uint64_t script_end_ns; /* of the learner's file; TIME_NEVER: it goes on */
    struct happened happened[16];
    uint32_t happened_count;

    uint64_t paged_ns, rang_ns, answered_ns, repaired_ns, recovered_ns, ended_ns;
    uint32_t pager; /* the alert that rang last; 0 none */
    struct seen seen[ALERTS_MAX];
    uint32_t seen_count;
    uint64_t looked_ns; /* at the alerts */

    struct hand hand;
    struct heard_line
        chain; /* who pasted the line that the shell works on; no text: it was typed */
    struct ordered orders[ORDERS_MAX];
    uint32_t order_count;
    struct isolation isolations[ORDERS_MAX];
    uint32_t isolation_count;
    uint64_t wait_until_ns, night_ns;
    bool news; /* ends a wait */

    enum oncall_asks asks;
    struct command held;       /* the command behind an open bet */
    char asked[ASKED_MAX][40]; /* kinds of changes that a bet was asked for */
    uint32_t asked_count;
    struct wager wagers[BETS_MAX];
    uint32_t wager_count;
    uint32_t held_said;
    char held_word[LINE_MAX_BYTES]; /* in place of `held`: a word of the call */
    bool holds;                     /* only Enter runs it */
    unsigned bet_graphs;            /* a bit for each that can be bet on */
    char question[400];
    struct oncall_bet bets[BETS_MAX]; /* from `bets_made` on they are about what is held */
    uint32_t bet_count, bets_made;

    struct oncall_group group;
    struct heard_line *heard;
    uint32_t heard_count;
    char speaker[ONCALL_NAME_BYTES]; /* of the line that runs */
    bool pasted;

    uint64_t hint_ns, changed_ns; /* when the colleague answers; when something was changed last */
    uint32_t hints, changes;
    bool offered, escalated;
    struct pause_span pauses[PAUSES_MAX];
    uint32_t pause_count;

    /* The world at the first repair, or else at the page: where the ways begin. */
    struct session *from;
    struct incident_losses page_losses, from_losses;
    struct incident_trial *trial;
    bool counted;
    struct tally *tallies; /* from the page on */
    uint32_t tally_count;
    uint64_t count_ns; /* your own row ends here, and each way as long after its beginning */
    struct incident_losses own; /* from the first repair on */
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
    char tickets[TICKETS_MAX][NAME_BYTES]; /* that were open before the fault */
    uint32_t ticket_count;
};

struct world *call_world(const struct oncall *oncall);
/* Something happened that a waiting person wants to know. */
void call_news(struct oncall *oncall);
void call_clear(struct oncall *oncall);                      /* gives back all of a run */
bool call_fresh(struct oncall *oncall, struct error *error); /* begins one */
void call_end(struct oncall *oncall);                        /* the retrospective begins */

/* --- rules.c: what may be typed --------------------------------------------------------------- */

/* False: it is no command at all, with the error. */
bool rules_read(const struct oncall *oncall, const struct command *command, enum act *act,
                struct error *error);
bool rules_is_sql(const struct world *world, const struct command *command);
bool rules_tell_changes(const struct world *world, const struct command *command);
/* Then promote, restore, dump and base-backup are open. */
bool rules_has_routes(const struct oncall *oncall);
bool rules_has_database(const struct oncall *oncall);
/* The kind of a change, as one is asked for a bet only once: "set", "tell CONFIG". */
void rules_kind(const struct command *command, struct text *to);
/* Whom it is about: `set api-1 queue=50`, `set api-1.queue=50`; 0: nobody that is there. */
uint32_t rules_part(const struct world *world, const struct command *command);
/* Nobody at work turns the customers down: false, and it says so. */
bool rules_customers(const struct oncall *oncall, const struct command *command);
bool rules_secret_metric(const char *metric); /* only the lab can know it */

/* --- diagnostics.c: looks that cost time
 * -----------------------------------------------------------
 */
void inquiry_begin(struct oncall *oncall, const struct command *command, enum act act);
void inquiry_wait(struct oncall *oncall, uint64_t waits_ns); /* for what the shell says itself */
void inquiry_end(struct oncall *oncall);
void typing_go_on(struct oncall *oncall); /* with what stands behind ; && || */
/* Nobody answers there now: why, and how long it takes to be told. */
bool inquiry_unreached(const struct oncall *oncall, const struct command *command, enum act act,
                       struct reachability *reach);

/* --- change.c: repairs, and what is ordered ----------------------------------------------------
 */
void change_type(struct oncall *oncall, const struct command *command);
void change_begin(struct oncall *oncall, const struct command *command); /* the bet is through */
/* False, and it is said why: it could not act. */
bool change_now(struct oncall *oncall, const struct command *command);
uint64_t change_next(const struct oncall *oncall); /* when the next order or bet is due */
void change_due(struct oncall *oncall);

/* --- repair_predictions.c: which graph will come back?
 * -------------------------------------------------------
 */
bool bet_asks(struct oncall *oncall, const struct command *command); /* true: it waits for it */
void bet_take(struct oncall *oncall, const char *line);
void bet_hold(struct oncall *oncall, unsigned graphs); /* asks about the last command */
void bet_place(struct oncall *oncall, const char *who, uint32_t graph);
void bet_due(struct oncall *oncall);
void bet_void(struct oncall *oncall); /* the command that was typed last could not act */

/* --- outcome_summary.c
 * --------------------------------------------------------------------------------- */
void credit_tickets_find(struct oncall *oncall); /* when the phone rings first */

/* --- graphs.c --------------------------------------------------------------------------------- */
uint64_t graphs_fault_ns(const struct oncall *oncall); /* 0: the file marks none */
/* A bit for each graph that is not as it was before the fault. */
unsigned graphs_unusual(struct oncall *oncall);
/* The same, but none when only a CPU differs: that does not show what users have lost. */
unsigned graphs_to_bet_on(struct oncall *oncall);

/* --- host_isolation.c: a machine that the player cut off comes back as it was
 * ------------------------
 */
void isolation_begin(struct oncall *oncall, const char *machine);
bool isolation_is(const struct oncall *oncall, const char *machine);
void isolation_end(struct oncall *oncall, const char *machine);
void isolation_forget(struct oncall *oncall); /* the file healed the network itself */

/* --- alerts.c --------------------------------------------------------------------------------- */
void alerts_look(struct oncall *oncall);

/* --- prompt.c --------------------------------------------------------------------------------- */
void typing_due(struct oncall *oncall); /* hints that come, or are offered */
uint64_t typing_next(const struct oncall *oncall);
bool typing_word_act(struct oncall *oncall, const char *line); /* false: it is none */
bool typing_is_word(const char *line);                         /* `wait`, `hint` ...: no command */
/* The words of the call that begin so. */
void typing_complete(const struct oncall *oncall, const char *line, language_candidate *candidate,
                     void *user);

/* --- repair_comparison.c
 * ----------------------------------------------------------------------------------- */
void ways_from_page(struct oncall *oncall);
void ways_from_repair(struct oncall *oncall); /* just before the first one */
void ways_tally(struct oncall *oncall);
void ways_close(struct oncall *oncall);
bool retro_is_open(const struct oncall *oncall); /* the questions are through */

#endif
