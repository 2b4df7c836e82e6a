/*
 * Declares the comparison table of the Fix step, without any drawing.
 *
 * Each row is a trial: the lesson's scenario, run from 0 s in its own session with the row's
 * commands. The columns are the lesson's goals and costs (its `price` lines). The table copies what
 * it needs from the lesson, so it holds no pointers into the lesson.
 */
#ifndef LAB_MODES_LESSON_FIX_TABLE_H
#define LAB_MODES_LESSON_FIX_TABLE_H

#include "lab/session/language/condition_reader.h"
#include "lab/app/background/worker.h"
#include "lab/course/lesson/annotations.h"
#include "lab/judge/cheats/cheats.h"
#include "lab/session/language/script.h"
#include "lab/session/session.h"

#define FIX_MAX_COLUMNS      12
#define FIX_MAX_OPTIONS      30
#define FIX_MAX_ADDED        12 /* Combinations and the learner's own changes. */
#define FIX_MAX_PLACEHOLDERS 32
#define FIX_CUSTOM_BYTES     300
#define FIX_MAX_WORK_COUNTS  16
#define FIX_NAME_BYTES       160
#define FIX_MAX_EVENTS       16

/* A change is a set of sources, each with its commands, followed by the learner's own commands.
 * Source number i is option i + 1, except for these two. */
#define SOURCE_SOLUTION    FIX_MAX_OPTIONS       /* The lesson's `reveal` lines. */
#define SOURCE_STORED      (FIX_MAX_OPTIONS + 1) /* Changes from --plain. */
#define FIX_SOURCES        (FIX_MAX_OPTIONS + 2)
#define SOURCE_BIT(source) (UINT32_C(1) << (source))

struct change {
    uint32_t sources;
    char custom[FIX_CUSTOM_BYTES];
};

struct fix_column {
    uint32_t block; /* The index of its goal or cost among the blocks of the Fix step. */
    struct metric_name metric;
    char *condition;  /* The goal's source text, or NULL for a cost. */
    struct goal goal; /* The parsed condition. */
};

struct measurement {
    enum {
        MEASURED_NOTHING,
        MEASURED,
        MEASURED_AT_LEAST, /* A downtime that was still going on when the run ended. */
        MEASURED_UNKNOWN   /* A data store is still down, or requests are stuck. */
    } state;
    bool met;
    char later_metric[LATER_METRIC_BYTES]; /* It names `value`, unless the first comparison decides.
                                            */
    struct value value; /* The value in the variant that is furthest from the goal. */
    /* Bit masks of the variants that the goal applies to, and of those in which it fails. */
    uint8_t variants, failing;
};

enum trial_state {
    TRIAL_UNTRIED,
    TRIAL_QUEUED,
    TRIAL_RUNNING,
    TRIAL_PASSED,
    TRIAL_FAILED,
    TRIAL_REFUSED /* One of its commands could not be applied. */
};

/* How much of its work a client, table or route completed. */
struct work_count {
    char component[NAME_BYTES];
    int64_t percent;
    enum kind_id kind;
    /* The rest is for a client. */
    int64_t sent, acked, refused, timed_out, pending;
    int64_t oldest_pending_ns; /* This and `pending` describe the end of the run. */
};

enum work_dimension {
    WORK_OBJECTS, /* Distinct tables, Redis keys, queues and called servers. */
    WORK_WRITES,  /* Those of them that are written. */
    WORK_ROWS,    /* The sum of the queries' limits. */
    WORK_DIMENSIONS
};

struct work_size {
    uint32_t of[WORK_DIMENSIONS];
};

struct route_works {
    struct route_work {
        char route[NAME_BYTES];
        bool has_run, is_entry, is_measured;
        bool swallows_errors; /* It catches an error that a goal counts, and drops the write. */
        /* These cover all lines, those that ever ran, and those that ran in half of the runs. */
        struct work_size defined, executed, usual;
        uint64_t measurement; /* A hash of the lines that decide what the goals count. */
    } items[FIX_MAX_WORK_COUNTS];
    uint32_t count;
    struct work_size shorthand;
};

/* How a change meets the goals without solving the problem. */
enum shortcut {
    SHORTCUT_NONE,
    SHORTCUT_LOAD,
    SHORTCUT_UNSERVED,
    SHORTCUT_STEPS,
    SHORTCUT_MEASUREMENT,
    SHORTCUT_PENDING,     /* Requests have neither succeeded nor failed. */
    SHORTCUT_FALLBACK,    /* Requests succeed without their backend. */
    SHORTCUT_CONSTANT,    /* A step ignores the key or the value that it had. */
    SHORTCUT_OPTIONAL,    /* A step runs only for some requests, or its failure is ignored. */
    SHORTCUT_ERASED,      /* A route deletes rows that the app used to keep. */
    SHORTCUT_REQUEST_ID,  /* The simulation's request counter stands in for a generated key. */
    SHORTCUT_RESULT,      /* A named result has replaced the success of a route. */
    SHORTCUT_HARD_CODED,  /* A condition recognizes the scenario's requests. */
    SHORTCUT_UNREAD,      /* Users no longer read what a route writes. */
    SHORTCUT_NOT_ATOMIC,  /* An outbox is written outside the transaction of its data. */
    SHORTCUT_SCENARIO,    /* A command edits the scenario or its data, and not the system. */
    SHORTCUT_TIMING,      /* A command relies on the time of the fault. */
    SHORTCUT_UNJUDGED,    /* A scheduled command may be honest, but it resembles no option. */
    SHORTCUT_FIXED,       /* A command changes what a `fixed` line lists. */
    SHORTCUT_DODGED,      /* The fault hits nothing that is in use. */
    SHORTCUT_UNREACHED,   /* No request reaches the line of a `break`. */
    SHORTCUT_REQUIREMENT, /* A `require` line fails. */
    SHORTCUT_FOLLOW_UP,   /* It fails in its follow-up run. */
    SHORTCUT_FALSE_ALARM, /* An alert pages without the fault. */
    SHORTCUT_QUIET_ALARM, /* It does so once the load is lower. */
    SHORTCUTS
};

/* A command that the scenario schedules. */
struct scenario_event {
    uint64_t time_ns;
    uint32_t variant;
    char target[2 * NAME_BYTES]; /* A component, a host or `zone=NAME`. */
    char peer[NAME_BYTES];       /* The other end of a link, or "". */
    bool is_load;                /* Its target is a client. */
    bool is_fault;               /* It breaks its target or changes its data. */
};

enum service_family { FAMILY_SERVER, FAMILY_REDIS, FAMILY_DATABASE, FAMILY_BROKER, FAMILIES };

/* The requests that were served before an event, by the processes that it hits and by the rest. */
struct exposure {
    int64_t hit[FAMILIES], spared[FAMILIES];
};

/* The first `require` line that fails. `has_limit` is false if the limit is a word. */
struct broken_requirement {
    uint32_t index;
    struct goal goal;
    struct value found, limit;
    bool has_limit;
    char missing[FIX_NAME_BYTES]; /* What the line needs, if the change has removed it. */
};

struct trial {
    struct change change;
    enum trial_state state;
    /* The state in which the learner's fix was last saved: queued or passed. */
    enum trial_state saved_as;
    bool is_chosen; /* The learner ran it, whereas the other options run only for comparison. */
    uint64_t now_ns;
    bool is_playing;    /* The run is paced, so that the learner sees the fault in the picture. */
    uint64_t played_ns; /* The wall-clock time for which the run has played. */
    struct measurement measurements[FIX_MAX_COLUMNS];
    struct measurement progress; /* The first goal so far, in a row that the learner watches. */
    struct recording recordings[VARIANTS_MAX];
    /* The history of the shown variant, which the worker has until the run ends. */
    struct trial_worker *worker;
    struct status_history history;
    struct chart chart;
    struct figure chart_figure; /* The latest value, which may lie between two samples. */
    uint32_t variant_count;
    uint32_t shown_variant; /* The first variant that misses a goal, or else the worst one. */
    /* Why the change was rejected or its scenario failed. Otherwise, `id` is NULL. */
    struct error error;
    bool is_store_down; /* A data store never came back, so its data loss is unknown. */
    bool is_searching;  /* The run is over, and each component is being removed in turn. */
    uint32_t search_done, search_total;
    struct work_count work[FIX_MAX_WORK_COUNTS];
    uint32_t work_count;
    struct route_works routes;
    int64_t fallbacks; /* The requests that succeeded although their backend failed. */
    struct exposure exposures[FIX_MAX_EVENTS];
    enum shortcut false_alarm; /* The result of the run without faults. */
    enum shortcut follow_up;   /* The result of the follow-up runs. */
    enum shortcut shortcut;
    char culprit[FIX_NAME_BYTES];         /* The component, route or command of the shortcut. */
    char skipped_step[FIX_NAME_BYTES];    /* The step that SHORTCUT_OPTIONAL is about. */
    char similar_command[FIX_NAME_BYTES]; /* An option's command that SHORTCUT_UNJUDGED cites. */
    struct broken_requirement broken;
    uint32_t true_whens; /* One bit for each `when` line that holds. */
    struct cheat cheat;
    char spofs[256];
    struct value placeholder_values[FIX_MAX_PLACEHOLDERS];
    uint32_t
        known_placeholders; /* One bit for each entry of `placeholder_values` that has a value. */
};

struct fix_table {
    char *script, *path;
    char *fault; /* A command that schedules a fault which the script lacks, or "". */
    char *sources[FIX_SOURCES]; /* Commands joined by `&&`, or NULL. */
    uint32_t option_count;      /* An unlisted option has a source, but no row until it is used. */
    uint32_t recommended_row;   /* It is 0 if the lesson recommends no option. */
    /* The best fix is the recommended option, or else the solution. It is empty without either. */
    struct change best;
    struct fix_column columns[FIX_MAX_COLUMNS];
    uint32_t column_count;
    struct metric_name chart_metric; /* That of the `chart` line, or else of the first goal. */
    bool needs_spof_search;          /* A column needs the search for single points of failure. */
    /* Every picture freezes at this time.  With TIME_NEVER, "No change" finds the worst moment of
     * each variant, and the other rows wait for it. */
    uint64_t freeze_ns;
    uint64_t fault_ns;      /* When the scenario's first fault happens, or 0. */
    bool ends_on_condition; /* The run ends with `run until`, so downtime counts only up to then. */
    unsigned recording_mask; /* What the picture needs, such as RECORDS_WIRE. */
    char placeholders[FIX_MAX_PLACEHOLDERS]
                     [FIX_NAME_BYTES]; /* The {placeholders} in `why` and `miss` lines. */
    uint32_t placeholder_count;
    /* These are the texts of the lesson's lines, followed by NULL. */
    char *requirements[LESSON_FIX_RULES + 1], *whens[LESSON_FIX_RULES + 1],
        *fixed[LESSON_FIX_RULES + 1];
    struct scenario_event events[FIX_MAX_EVENTS]; /* "No change" reads them when it starts. */
    uint32_t event_count;
    /* "No change" comes first, then option i at index i, then the added rows. */
    struct trial trials[1 + FIX_MAX_OPTIONS + FIX_MAX_ADDED];
    uint32_t trial_count;
    struct runner *runner;
};

/* --- Rows and columns (table.c) --------------------------------------------------------------- */

/* `fault` may be "".  No row is queued yet. */
struct fix_table *table_open(const struct lesson *lesson, const char *fault);
void table_close(struct fix_table *table);
/* Defines the commands of SOURCE_STORED or SOURCE_SOLUTION. Returns the set of options that has
 * exactly these commands if there is one, or else a change with that source. */
struct change table_define(struct fix_table *table, unsigned source, const char *commands);
struct change table_solution(struct fix_table *table, const struct lesson_text *text);
/* Returns the index of the row with this change, adding the row if it is new. If the table is
 * full, the new row replaces the oldest added row, or the function returns -1 while any row is
 * running. */
int fix_table_row(struct fix_table *table, const struct change *change);
/* Removes the added rows that use this source.  No row may be running. */
void table_drop_rows(struct fix_table *table, unsigned source);
/* Returns the index of the option if the change is exactly one option, or else -1. */
int change_option(const struct change *change);
/* Returns all commands of a change, joined by `&&`.  The caller frees them. */
char *table_commands(const struct fix_table *table, const struct change *change);

bool table_has_untried_option(const struct fix_table *table);

bool table_is_best(const struct fix_table *table, const struct trial *trial);

static inline bool table_recommends(const struct fix_table *table, const struct trial *trial)
{
    return table->recommended_row && trial == &table->trials[table->recommended_row] &&
           trial->state == TRIAL_PASSED;
}

static inline bool trial_is_active(const struct trial *trial)
{
    return trial->state == TRIAL_QUEUED || trial->state == TRIAL_RUNNING;
}

static inline bool trial_has_result(const struct trial *trial)
{
    return trial->state == TRIAL_PASSED || trial->state == TRIAL_FAILED;
}

/* --- Running (trial.c) ------------------------------------------------------------------------ */

/* Queues an untried row. If `is_playing` is set, the row advances from just before the fault to
 * the worst moment only as fast as table_pass_time() allows. */
void table_queue(struct fix_table *table, uint32_t row, bool is_playing);
void table_pass_time(struct fix_table *table, uint64_t elapsed_ns);
/* Does a few milliseconds of work, and returns false if no row can advance now. */
bool table_work(struct fix_table *table);
bool table_is_busy(const struct fix_table *table);
/* Returns false if a command of the change would be rejected, and copies that command to
 * `command`. */
bool table_accepts(const struct fix_table *table, const struct change *change, struct error *error,
                   struct text command);
/* Returns the scenario at 0 s with the change applied, or NULL.  The caller closes it. */
struct session *table_build(const struct fix_table *table, const struct change *change);
void trial_clear(struct trial *trial);
/* Returns the variant that a row's picture shows: the first one that fails, or else the worst one.
 * Until there is one, it is the variant that "No change" shows. */
uint32_t table_shown_variant(const struct fix_table *table, const struct trial *trial);

/* --- Measuring (measure.c) -------------------------------------------------------------------- */

/* Copies the time and the variant names from a session that is built or running, and makes the
 * session track the peaks that the columns need. */
void trial_sync(struct trial *trial, const struct fix_table *table, struct session *session);
/* Returns false if waiting for a dead data store would only lengthen a downtime that has already
 * failed its goal, which would make the cell disagree with the picture. */
bool table_needs_recovery(const struct fix_table *table, struct session *session);
bool table_goals_hold(const struct fix_table *table, struct session *session);
/* Measures a session that has ended, and sets the state to passed or failed. */
void trial_evaluate(struct trial *trial, const struct fix_table *table, struct session *session);

/* --- Shortcuts -------------------------------------------------------------------------------- */

/* Unless noted, a function that returns a shortcut appends what is to blame to `culprit`. Its
 * `original` is the unchanged scenario at 0 s, and `session` or `ended` is the row's after its run.
 */

/* Returns whether the learner typed a part of the change. The goals alone judge other changes. */
static inline bool change_is_typed(const struct change *change)
{
    return change->custom[0] || (change->sources & SOURCE_BIT(SOURCE_STORED));
}

/* Sets the row's `shortcut` or `cheat`, and returns true if it has neither (shortcuts.c). */
bool shortcuts_check(struct trial *trial, const struct fix_table *table, struct session *session);
/* Checks the condition of one `require` line, and sets the row's `broken` if it fails. */
enum shortcut shortcuts_check_requirement(struct trial *trial, const struct fix_table *table,
                                          uint32_t index, struct session *session);

struct offered_command {
    unsigned source;
    const char *rest;
    char text[COMMAND_BYTES];
    struct script_line line;
};

struct offered_world {
    unsigned source;
    struct session *session;
};

/* These go through the options and the solution, starting from a zeroed `offer` (offers.c). */
bool offers_next_command(const struct fix_table *table, struct offered_command *offer);
/* Each call builds a world and closes the previous one, so read them only after a finding. */
const struct world *offers_next_world(const struct fix_table *table, struct offered_world *offer);
bool offers_have_command(const struct fix_table *table, const char *command);

/* Records how much work the row has completed (workload.c). */
void workload_count(struct trial *trial, struct session *session);
/* Returns NULL if the row has no count for the component. */
const struct work_count *workload_find_count(const struct trial *trial, const char *name);
/* Returns whether the client's requests wait far longer at the end than with no change. */
bool workload_is_stuck(const struct fix_table *table, const struct trial *trial,
                       const char *client);
enum shortcut workload_check_commands(const struct fix_table *table, const struct world *ended,
                                      const char *commands, struct text *culprit);
enum shortcut workload_check_results(const struct fix_table *table, const struct trial *trial,
                                     const struct world *original, struct text *culprit);

/* Records the work of the routes, and checks that none was deleted (route_work.c). */
void route_work_record(struct trial *trial, const struct fix_table *table,
                       const struct world *world);
enum shortcut route_work_check(const struct trial *trial, const struct fix_table *table,
                               struct text *culprit);
/* Checks that the routes still pass on the data of their requests (route_data.c). */
enum shortcut route_data_check(struct trial *trial, const struct fix_table *table,
                               const struct world *original, const struct world *ended,
                               struct text *culprit);

/* Checks that the commands configure the system, and leave the scenario alone (command_rules.c). */
enum shortcut command_rules_check(const struct fix_table *table, const struct world *original,
                                  const char *commands, struct text *culprit);
/* Adds the first command with the same verb that an option schedules, if there is one. */
void command_rules_add_similar(struct text *out, const struct fix_table *table,
                               const char *command);

/* Reads the table's events from the unchanged scenario at 0 s (exposure.c). */
void exposure_read_events(struct fix_table *table, struct session *original);
/* Records what each event that is still to come would hit now. */
void exposure_sample(struct trial *trial, const struct fix_table *table, struct session *session);
enum shortcut exposure_check(const struct fix_table *table, const struct trial *trial,
                             const struct world *original, struct session *session,
                             struct text *culprit);

/* Returns the row's system at 0 s without its faults, or NULL if the row needs no such run. The
 * caller closes it (healthy_run.c). */
struct session *healthy_run_open(const struct fix_table *table, const struct trial *trial);
/* Returns true when the run is over, and sets `false_alarm` if it paged. */
bool healthy_run_step(struct session *healthy, struct trial *trial, uint64_t max_events);

struct follow_up {
    struct session *session; /* The caller closes it if it cancels the run. */
    uint32_t index;          /* The `require` line. */
    uint64_t end_ns;
};

/* Advances the follow-up runs, starting from a zeroed `run`. Returns true when all are over or one
 * has failed, and sets the row's `follow_up` (follow_up.c). */
bool follow_up_step(struct follow_up *run, struct trial *trial, const struct fix_table *table,
                    struct session *ended, uint64_t max_events);

/* Returns false and sets `cheat` if the change eases the simulation in a way that the lesson does
 * not offer (simulated_costs.c). */
bool simulated_costs_check(struct trial *trial, const struct fix_table *table,
                           struct session *unchanged, const struct world *ended);

#endif
