/*
 * What `outage sweep` and `outage merge` share: the results of many runs of a world, and what is
 * written of them.
 *
 * Runs that differ only in their seed are a group: a row of the table.
 */
#ifndef LAB_SEARCH_SWEEP_SWEEP_H
#define LAB_SEARCH_SWEEP_SWEEP_H

#include <stdio.h>

#include "lab/cli/batch.h"
#include "lab/base/files/grow.h"
#include "lab/base/files/output_file.h"

#define SWEEP_SETTINGS_MAX 72        /* of one run: --set and --vary */
#define SWEEP_METRICS_MAX  32        /* of one run */
#define SWEEP_NO_VALUE     INT64_MIN /* a metric that has none at the end of the run */

struct sweep_metric {
    char name[2 * NAME_BYTES];
    enum unit unit; /* of those that are numbers */
    enum metric_sense sense;
};

/* What the lines hold beside the cells that all have. */
struct sweep_columns {
    uint32_t setting_count, metric_count;
    char *settings[SWEEP_SETTINGS_MAX]; /* "cache.appendfsync" */
    struct sweep_metric metrics[SWEEP_METRICS_MAX];
};

/* What the runs of a group have in common; from SWEEP_SETTINGS on the values of its settings. */
enum sweep_label {
    SWEEP_FILE,
    SWEEP_VARIANT, /* "": the world has none */
    SWEEP_UNTIL,   /* "": to its own end */
    SWEEP_VERSION,
    SWEEP_SETTINGS
};

struct sweep_group {
    uint32_t number;      /* combinations have one each, from 1, in the order of the command line */
    uint32_t label_count; /* SWEEP_SETTINGS and the settings */
    uint32_t place;       /* among the groups, once they are in order */
    uint32_t run_count;
    struct sweep_run **runs; /* by their seed, once they are in order */
    char *labels[];
};

struct sweep_run {
    struct sweep_group *group;
    uint64_t seed, digest;
    uint32_t expects_failed; /* a `run until` that went past its max counts as one */
    char *error;             /* why it ended early, in English; NULL: it did not */
    int64_t values[];        /* one for each metric, as JSON writes it without the point */
};

struct sweep_results {
    struct sweep_columns columns;
    void *tree; /* of the groups */
    struct sweep_group **groups;
    uint32_t group_count, group_limit;
    struct sweep_run **runs;
    uint32_t run_count, run_limit;
    struct sweep_run **by_group;
};

/* --- sweep_results.c -------------------------------------------------------------------------- */

/* Both abort when memory is gone. */
void *sweep_memory(size_t bytes); /* zeroed */
char *sweep_words(const char *words, size_t bytes);

struct sweep_run *sweep_run_new(const struct sweep_columns *columns);
void sweep_run_free(struct sweep_run *run);
int sweep_run_status(const struct sweep_run *run); /* as `outage run` would end */

/* The group with these labels, SWEEP_SETTINGS and the settings of them; a new one is made. */
struct sweep_group *sweep_group(struct sweep_results *results, uint32_t number,
                                const char *const *labels);
void sweep_keep(struct sweep_results *results, struct sweep_run *run); /* theirs from now on */
/* Puts runs in the order of their seeds, then of their groups, and drops doubled ones.  The first
 * run that is there twice with different results; NULL: none is. */
const struct sweep_run *sweep_order(struct sweep_results *results);
void sweep_close(struct sweep_results *results);

/* What a group's runs say of one metric. */
struct sweep_statistics {
    uint32_t runs;              /* that have a value */
    int64_t low, median, high;  /* 5th, 50th, 95th percentile: values that a run had */
    int64_t worst, best;        /* the largest or the smallest, by what the metric counts */
    const struct sweep_run *at; /* the run with the worst, of the smallest seed */
};
struct sweep_statistics sweep_statistics(const struct sweep_group *group,
                                         const struct sweep_columns *columns, uint32_t metric);
bool sweep_is_worse(const struct sweep_metric *metric, int64_t value, int64_t than);
/* The same of each group, for free(), and which of them has the worst run. */
struct sweep_statistics *sweep_statistics_of_all(const struct sweep_results *results,
                                                 uint32_t metric, uint32_t *worst);
/* Has each run of each group this metric, and the same? */
bool sweep_is_constant(const struct sweep_results *results, const struct sweep_statistics *found);
/* Does this label tell the groups apart? */
bool sweep_differs(const struct sweep_results *results, uint32_t label);

/* --- sweep_lines.c: CSV ----------------------------------------------------------------------- */
void sweep_header_put(FILE *file, const struct sweep_columns *columns);
void sweep_line_put(FILE *file, const struct sweep_columns *columns, const struct sweep_run *run);
/* Reads such lines, in any order, with headers anywhere.  False with the error and its line. */
bool sweep_lines_read(struct sweep_results *results, FILE *file, struct error *error);

/* --- sweep_table.c, sweep_document.c, sweep_chart.c, sweep_output.c
 * ------------------------------------------- */
void sweep_table(const struct sweep_results *results, enum language language);
void sweep_json(FILE *file, const struct sweep_results *results);
/* The words of a shell that open this run alone. */
void sweep_command_add(struct text *text, const struct sweep_columns *columns,
                       const struct sweep_run *run);

/* How the results are written. */
struct sweep_form {
    enum language language;
    const char *command; /* "sweep", "merge": whose help is named */
    bool csv, json, no_header;
    const char *svg_path;    /* NULL: no picture */
    struct output_file *svg; /* open from the beginning, so that no run is in vain */
};
/* Reads --csv, --no-header, --json or --svg by its letter; false for any other option. */
bool sweep_form_take(struct sweep_form *form, int option, const char *argument);
/* Once all are taken.  `input`: the file that is read.  False, said why, when they do not go
 * together, or a file cannot be written. */
bool sweep_form_open(struct sweep_form *form, const char *input);
/* Draws how each metric spreads, if a picture was asked for: the status, or STATUS_WRONG, said why,
 * when it could not be written. */
int sweep_form_close(struct sweep_form *form, const struct sweep_results *results, int status);
void sweep_chart(FILE *file, const struct sweep_results *results, enum language language);

/* How the runs ended, told in their order. */
struct sweep_tally {
    int status; /* the gravest */
    uint64_t runs, failed, ended;
    char first[4096]; /* the command of the first run with a failed expect */
};
void sweep_tally_add(struct sweep_tally *tally, const struct sweep_columns *columns,
                     const struct sweep_run *run);
/* One line each of what was wrong; the exit status. */
int sweep_tally_say(const struct sweep_tally *tally, const struct sweep_form *form);

#endif
