/*
 * An experiment's trade-off table. A row is an option, which is a set of settings, and a column is
 * a metric under its own settings and faults. Each cell is therefore an ordinary plan.
 */
#ifndef LAB_COURSE_EXPERIMENT_TRADEOFFS_H
#define LAB_COURSE_EXPERIMENT_TRADEOFFS_H

#include "lab/advice/advice.h"
#include "lab/course/experiment/questions.h"
#include "lab/course/experiment/run.h"

/* A screen shows at most this many options and columns. */
#define TRADEOFFS_LISTED_OPTIONS  5
#define TRADEOFFS_LISTED_COLUMNS  5
#define TRADEOFFS_OPTIONS         8
#define TRADEOFFS_COLUMNS         8
#define TRADEOFFS_CELLS           (TRADEOFFS_OPTIONS * TRADEOFFS_COLUMNS)
#define TRADEOFFS_SENTENCES       12
#define TRADEOFFS_RECOMMENDATIONS 12
#define TRADEOFFS_NOTES           16 /* The maximum per column. */
#define TRADEOFFS_CLAIMS          48
#define TRADEOFFS_CAVEATS         8
#define TRADEOFFS_CAUTIONS        4
#define TRADEOFFS_HIGHLIGHTS      3 /* The maximum per option. */
#define TRADEOFFS_LIMIT_TEXTS     20

/* A block's argument can have this placeholder, whose value a search finds. */
#define TRADEOFFS_CONNECTION_CAP "{connection-cap}"

struct tradeoffs_cell {
    int option, column;
};

/* A sentence can use a cell's figure, or what else the search of a capacity cell has found. */
enum tradeoffs_fact { TRADEOFFS_FIGURE, TRADEOFFS_SERVERS, TRADEOFFS_CHANGES, TRADEOFFS_PLANNED };

/* One of an option's main settings, which is an excerpt of its blocks. */
struct tradeoffs_highlight {
    const char *code;
    struct words meaning;
};

struct tradeoffs_option {
    const char *name;
    struct words label, use_case;
    struct advice advice; /* Its `block` and `settings` lines. */
    /* The `block for=` lines of each control, which apply if the search changes that control. */
    struct advice change_advice[EXPERIMENT_CONTROLS];
    struct tradeoffs_highlight highlights[TRADEOFFS_HIGHLIGHTS];
    int highlight_count;
    struct experiment_plan plan;
    uint32_t controls; /* The set of controls that its line sets. */
    int tab;           /* The last of those controls, or EXPERIMENT_NONE. */
    uint32_t line;
};

struct tradeoffs_column {
    const char *name;
    /* The last two kinds show the same capacity search: whether the configured load passes, and
     * the maximum load. */
    enum { TRADEOFFS_METRIC, TRADEOFFS_VERDICT, TRADEOFFS_CAPACITY } kind;
    struct experiment_measure measure;
    int good_condition;  /* The condition under which a cell is marked as good, or EXPERIMENT_NONE.
                          */
    int tight_condition; /* Likewise, for a cell that passes without enough headroom. */
    unsigned metric_flags; /* enum metric_flag */
    bool is_higher_better;
    bool is_unranked; /* Every value is a cost, so even the best one is not marked as good. */
    struct experiment_plan plan; /* Only its faults and the values of `controls` are used. */
    uint32_t controls;
    /* The setting on which Explore opens a cell, or EXPERIMENT_NONE to use the option's. */
    int tab;
    struct tradeoffs_note {
        struct experiment_guard guard;
        struct words text;
        bool replaces_value;
        bool is_exact; /* A setting decides this limit, so it is not rounded. */
    } notes[TRADEOFFS_NOTES];
    int note_count;
    uint32_t line;
};

/* A `tradeoffs expect` line, or the `if=` of a sentence. */
struct tradeoffs_claim {
    const char *text;
    struct tradeoffs_cell left, right;
    enum tradeoffs_fact left_fact, right_fact;
    enum {
        TRADEOFFS_WITH_CELL,
        TRADEOFFS_WITH_NUMBER,
        TRADEOFFS_WITH_DOWN,
        TRADEOFFS_CONSTANT, /* It compares two numbers, which usually come from fields. */
        TRADEOFFS_PASSES,
        TRADEOFFS_FAILS,
        TRADEOFFS_IS_TIGHT,
        TRADEOFFS_BY_CAUSE
    } kind;
    enum capacity_cause cause;
    bool is_true;        /* The result of a constant claim. */
    uint16_t comparison; /* An enum condition_operator. */
    const char *number;  /* Kept as text, because the metric's unit is known only in a run. */
    int64_t tolerance;   /* The tolerance of `~=`, in UNIT_PERCENT. */
    uint32_t line;
};

struct tradeoffs_sentence {
    struct words text; /* With {OPTION:COLUMN} placeholders. */
    struct tradeoffs_claim conditions[EXPERIMENT_GUARD_TERMS];
    int condition_count;
    int option; /* The option that a recommendation names, or EXPERIMENT_NONE. */
};

/* A chart of limits replaces the rows everywhere but in JSON. */
struct tradeoffs_chart {
    struct tradeoffs_cell cell; /* Its option has the blocks, and its column the heading. */
    struct experiment_plan plan;
    /* The first text that matches a limit applies. */
    struct tradeoffs_limit_text {
        enum capacity_cause cause;
        int control; /* The change that must raise the limit, or EXPERIMENT_NONE for any. */
        struct words label, reason;
    } texts[TRADEOFFS_LIMIT_TEXTS];
    int text_count;
    struct tradeoffs_highlight settings[EXPERIMENT_CONTROLS]; /* A `code` may be NULL. */
};

struct tradeoffs {
    struct words question;
    struct words title;               /* Its name in a list of steps, or NULL. */
    struct words definition;          /* It says what the question's subject is, or is NULL. */
    char *departures[LANGUAGES];      /* NULL until tradeoffs_find_departures() has run. */
    struct words conditions, warning; /* Either may be NULL. */
    bool is_cumulative;               /* Each option includes those above it. */
    struct experiment_plan base;      /* The settings of all cells. */
    struct tradeoffs_option options[TRADEOFFS_OPTIONS];
    struct tradeoffs_column columns[TRADEOFFS_COLUMNS];
    /* The first recommendation whose conditions are met is shown, followed by every such answer. */
    struct tradeoffs_sentence recommendations[TRADEOFFS_RECOMMENDATIONS];
    struct tradeoffs_sentence answers[TRADEOFFS_SENTENCES];
    struct tradeoffs_claim claims[TRADEOFFS_CLAIMS];
    struct words caveats[TRADEOFFS_CAVEATS];
    struct words cautions[TRADEOFFS_CAUTIONS]; /* The warnings that precede the checklist. */
    int caution_count;
    int option_count, column_count, recommendation_count, sentence_count, claim_count, caveat_count;
    /* These include the `unlisted` ones, which follow the others and appear only in JSON. */
    int option_total, column_total;
    /* The indexes of all options and columns, in the order of the file. */
    int option_order[TRADEOFFS_OPTIONS], column_order[TRADEOFFS_COLUMNS];
    /* The cells that a sentence needs, which are computed even if they are unlisted. */
    bool is_quoted[TRADEOFFS_OPTIONS][TRADEOFFS_COLUMNS];
    bool is_claimed[TRADEOFFS_OPTIONS][TRADEOFFS_COLUMNS]; /* An `expect` line needs these. */
    int selected_option;      /* The cursor starts here, until a recommendation names an option. */
    bool has_selected_option; /* Otherwise the cursor only starts on the first one. */
    struct tradeoffs_chart chart;
    bool has_chart;
    bool recommends_by_name; /* A recommendation has `option=`. */
    uint32_t line;
};

/* Opens the experiment that has a lesson's table in `tradeoffs`, which the caller frees. Returns
 * NULL if there is no table, or on an error that experiment_open_lesson() reports. */
struct experiment *tradeoffs_open_lesson_experiment(const struct lesson *lesson,
                                                    enum language language);

void tradeoffs_free(struct tradeoffs *table); /* The table may be NULL. */

/* These return EXPERIMENT_NONE if nothing has the name. */
int tradeoffs_find_option(const struct tradeoffs *table, const char *name);
int tradeoffs_find_column(const struct tradeoffs *table, const char *name);
/* Reads `OPTION:COLUMN`, `OPTION:servers`, `OPTION:changes` or `OPTION:planned`, and returns false
 * if the table has no such cell. */
bool tradeoffs_parse_cell(const struct tradeoffs *table, const char *name,
                          struct tradeoffs_cell *cell, enum tradeoffs_fact *fact);

struct experiment_plan tradeoffs_make_plan(const struct tradeoffs *table,
                                           struct tradeoffs_cell cell);
/* Returns the plan that Explore plays for the cell. For a capacity cell, it uses the configured
 * load. */
struct experiment_plan tradeoffs_make_playback_plan(const struct tradeoffs *table,
                                                    struct tradeoffs_cell cell);
/* Returns the setting whose rows Explore shows with the cell's run. */
int tradeoffs_get_tab(const struct experiment *experiment, struct tradeoffs_cell cell);

/* Writes the selected table's line "Changed: ...", unless it has it already. */
void tradeoffs_find_departures(struct experiment *experiment);

/* Returns the first note that applies to the cell, or NULL. */
const struct tradeoffs_note *tradeoffs_find_note(const struct tradeoffs_column *column,
                                                 const struct experiment_result *result);
/* Returns whether the cell is a count that is shown after capacity_round_down(). */
bool tradeoffs_is_rounded_limit(const struct tradeoffs_column *column,
                                const struct experiment_result *result);
/* Returns false if the cell has no value. A verdict's value is the number of users. */
bool tradeoffs_get_value(const struct tradeoffs_column *column,
                         const struct experiment_result *result, struct value *value);
/* Returns the number that a finished search gives for any fact but TRADEOFFS_FIGURE. */
uint64_t tradeoffs_get_fact(enum tradeoffs_fact fact, const struct experiment_result *result);
bool tradeoffs_is_failure(const struct tradeoffs_column *column,
                          const struct experiment_result *result);
/* Returns whether the cell passes, but without enough headroom. */
bool tradeoffs_is_tight(const struct tradeoffs_column *column,
                        const struct experiment_result *result);
/* Returns the trial that decided a verdict or a capacity. */
const struct capacity_verdict *tradeoffs_get_trial(const struct tradeoffs_column *column,
                                                   const struct experiment_result *result);
/* Returns what limits a verdict or a capacity, or CAPACITY_CAUSES if the cell names nothing. */
enum capacity_cause tradeoffs_get_cause(const struct tradeoffs_column *column,
                                        const struct experiment_result *result);

/* Returns false, with the reason and its line, if the cell's run failed or skipped a fault. */
bool tradeoffs_verify_run(const struct tradeoffs *table, struct tradeoffs_cell cell,
                          const struct experiment_result *result, struct error *error);
/* Returns true, with a warning, if the cell's figure omits requests that were still waiting. */
bool tradeoffs_describe_stall(const struct experiment *experiment,
                              const struct tradeoffs_column *column,
                              const struct experiment_result *result, struct error *warning);
/* `left` and `right` are the results of the claim's cells. Returns false with the reason, which
 * is ERROR_EXPLORE_EXPECT unless the claim itself is invalid. */
bool tradeoffs_verify_claim(const struct tradeoffs *table, const struct tradeoffs_claim *claim,
                            const struct experiment_result *left,
                            const struct experiment_result *right, struct error *error);

#endif
