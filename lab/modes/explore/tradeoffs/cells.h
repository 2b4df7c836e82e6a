/* Computes a trade-off table's figures and sentences, which every front end shows. */
#ifndef LAB_MODES_EXPLORE_TRADEOFFS_CELLS_H
#define LAB_MODES_EXPLORE_TRADEOFFS_CELLS_H

#include "lab/modes/explore/explore.h"

#define TRADEOFFS_FIGURE_BYTES 128

enum tradeoffs_rank {
    TRADEOFFS_PENDING,
    TRADEOFFS_ORDINARY,
    TRADEOFFS_GOOD,
    TRADEOFFS_TIGHT,
    TRADEOFFS_FAILURE
};

struct tradeoffs_figure {
    const struct explore_row *row; /* NULL while it is pending. */
    /* The same row, as soon as its search knows the changes and the number of servers. */
    const struct explore_row *sized_row;
    char text[TRADEOFFS_FIGURE_BYTES];
    const char *note; /* May be NULL. */
    enum tradeoffs_rank rank;
    bool is_estimated; /* It is a limit that was estimated from a sample. */
    bool is_best;      /* It is the best in its column, which does not mean that it is good. */
};

/* It points into Explore's rows, so it is valid until other rows are requested. */
struct tradeoffs_report {
    const struct experiment *experiment;
    const struct tradeoffs *table;
    enum language language;
    int computed_options, computed_columns; /* These exceed the table's counts only for JSON. */
    struct tradeoffs_figure figures[TRADEOFFS_OPTIONS][TRADEOFFS_COLUMNS];
    /* The limits that a chart has found so far. It is NULL for a table, and after an error. */
    const struct capacity_limits *limits;
    char answer[2 * EXPLORE_TEXT_BYTES]; /* After an error, it is that error instead. */
    /* The length of the answer's first sentence, if that is a recommendation. */
    size_t advice_bytes;
    size_t prose_bytes; /* The length of the answer without its closing remark on estimates. */
    /* The pending cells that the recommendation waits for. */
    bool is_awaited[TRADEOFFS_OPTIONS][TRADEOFFS_COLUMNS];
    /* The labels of the listed options. A tuned one names its changes, once they are chosen. */
    char labels[TRADEOFFS_LISTED_OPTIONS][2 * EXPLORE_LABEL_BYTES];
    /* This is EXPERIMENT_NONE while the answer is pending, and if it recommends no option. */
    int recommended_option;
    char conditions[EXPLORE_TEXT_BYTES]; /* The fields, the `conditions` line and `departures`. */
    const char *departures;              /* The line "Changed: ...", or "". */
    struct error error; /* The error of the first cell that failed. `id` is NULL if none did. */
    struct error
        stall; /* Likewise, the warning about the first cell that omits waiting requests. */
};

/* --- The runs (cells.c) ----------------------------------------------------------------------- */

/* Queues the run of each cell for computation, in place of the rows of the live table. */
void tradeoffs_request_rows(struct explore *explore);
/* Lets the cells that the recommendation still waits for run before all others. */
void tradeoffs_prioritize_rows(struct explore *explore);
void tradeoffs_make_report(struct tradeoffs_report *report, const struct explore *explore,
                           enum language language);
/* Returns the plan that Explore plays for the cell, with the changes that its search has chosen. */
struct experiment_plan tradeoffs_make_tuned_plan(const struct tradeoffs *table,
                                                 struct tradeoffs_cell cell,
                                                 const struct explore_row *row);
/* Returns the first of the columns in which the most options fail, but not all of them. */
int tradeoffs_find_deciding_column(const struct tradeoffs_report *report);
/* Returns a column in which the option fails, or else the one in which it is furthest behind the
 * recommended option. Returns EXPERIMENT_NONE if it is behind in none. */
int tradeoffs_find_drawback_column(const struct tradeoffs_report *report, int option);
/* Appends the figure after the sign that shows its rank without color. */
void tradeoffs_append_marked_figure(struct text *to, const struct tradeoffs_figure *figure);
const char *tradeoffs_get_legend(const struct tradeoffs_report *report);
const char *tradeoffs_get_outcome_label(enum capacity_outcome outcome, enum language language);
/* CAPACITY_CAUSES gives the label of a search that is still running. */
const char *tradeoffs_get_cause_label(enum capacity_cause cause, enum language language);

/* --- The sentences (answer.c) ----------------------------------------------------------------- */

void tradeoffs_write_labels(struct tradeoffs_report *report);
/* Writes the answer, the awaited cells and the recommended option from the known figures. */
void tradeoffs_write_answer(struct tradeoffs_report *report);
/* Appends the prose with its {OPTION:COLUMN} figures, and returns false if one is still pending.
 * "Simulating..." then replaces that figure's sentence and the rest. */
bool tradeoffs_fill_text(struct text *to, const struct tradeoffs_report *report, const char *prose);
/* Returns the result of the option's search, which is empty until it has chosen its changes. */
const struct experiment_result *tradeoffs_find_search_result(const struct tradeoffs_report *report,
                                                             int option);
/* Returns whether each row includes the one above it, which a tuned row does not. */
bool tradeoffs_has_cumulative_rows(const struct tradeoffs_report *report);
const char *tradeoffs_get_estimate_remark(enum language language);
const char *tradeoffs_get_warning_label(enum language language); /* "Watch out:" */
/* These are the headings above the options' labels, and above their `suits` lines. */
const char *tradeoffs_get_option_heading(const struct tradeoffs_report *report);
const char *tradeoffs_get_use_case_heading(const struct tradeoffs *table, enum language language);

/* --- Text and Markdown (export.c) ------------------------------------------------------------- */

void tradeoffs_append_text(struct text *to, const struct tradeoffs_report *report);
/* Appends all but the link. */
void tradeoffs_append_markdown(struct text *to, const struct tradeoffs_report *report);

/* Appends the `caution` and `caveat` lines as a Markdown list, or nothing. */
void tradeoffs_append_caveats(struct text *to, const struct tradeoffs_report *report);
/* Returns the steps that apply this option to the real programs. The caller releases them. */
struct advice tradeoffs_make_advice(const struct tradeoffs_report *report, int option);
/* Returns a sentence to read before these steps are copied, or NULL. */
const char *tradeoffs_get_option_caution(const struct tradeoffs_report *report, int option);
/* Writes these steps as Markdown, or nothing. */
void tradeoffs_write_settings(FILE *file, const struct tradeoffs_report *report, int option);
/* Appends the option's label, its use case and its steps as plain text. */
void tradeoffs_append_settings(struct text *to, const struct tradeoffs_report *report, int option);
/* Likewise, appends the steps that raise a limit of a chart. */
void tradeoffs_append_bar_settings(struct text *to, const struct tradeoffs_report *report, int bar);
/* Appends the cautions, the same text, and then the conditions and the caveats. */
void tradeoffs_append_notes(struct text *to, const struct tradeoffs_report *report, int option);

#endif
