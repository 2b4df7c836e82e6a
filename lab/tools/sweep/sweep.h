/*
 * Declares what `outage sweep` and `outage merge` share: the results of many runs of a world, and
 * their output formats.
 *
 * Runs that differ only in their seed form a group, which is one row of the table.
 */
#ifndef LAB_TOOLS_SWEEP_SWEEP_H
#define LAB_TOOLS_SWEEP_SWEEP_H

#include <stdio.h>

#include "lab/cli/batch.h"
#include "lab/base/files/grow.h"
#include "lab/base/files/output_file.h"

#define SWEEP_SETTINGS_MAX 72 /* The maximum number of --set and --vary settings in one run. */
#define SWEEP_METRICS_MAX  32 /* The maximum number of metrics in one run. */
#define SWEEP_NO_VALUE     INT64_MIN /* Marks a metric that has no value at the end of the run. */

struct sweep_metric {
    char name[2 * NAME_BYTES];
    enum unit unit; /* Always a numeric unit. */
    enum metric_sense sense;
};

/* The settings and metrics that a CSV line has in addition to the fixed columns. */
struct sweep_columns {
    uint32_t setting_count, metric_count;
    char *settings[SWEEP_SETTINGS_MAX]; /* For example, "cache.appendfsync". */
    struct sweep_metric metrics[SWEEP_METRICS_MAX];
};

/* The labels that the runs of a group share. The values of its settings start at SWEEP_SETTINGS. */
enum sweep_label {
    SWEEP_FILE,
    SWEEP_VARIANT, /* "" if the world has no variants. */
    SWEEP_UNTIL,   /* "" if the world runs to its own end. */
    SWEEP_VERSION,
    SWEEP_SETTINGS
};

struct sweep_group {
    uint32_t number;      /* The combination's number, from 1, in the order of the command line. */
    uint32_t label_count; /* SWEEP_SETTINGS plus the number of settings. */
    uint32_t index;       /* The group's index after sorting. */
    uint32_t run_count;
    struct sweep_run **runs; /* Ordered by seed after sorting. */
    char *labels[];
};

struct sweep_run {
    struct sweep_group *group;
    uint64_t seed, digest;
    uint32_t expects_failed; /* A `run until` that exceeded its maximum counts as one. */
    char *error;             /* Why the run ended early, in English, or NULL if it did not. */
    /* One value for each metric, as JSON writes it but without the decimal point. */
    int64_t values[];
};

struct sweep_results {
    struct sweep_columns columns;
    void *tree; /* A tsearch() tree of the groups. */
    struct sweep_group **groups;
    uint32_t group_count, group_capacity;
    struct sweep_run **runs;
    uint32_t run_count, run_capacity;
    struct sweep_run **by_group;
};

/* --- sweep_results.c -------------------------------------------------------------------------- */

/* Both functions abort if memory runs out. */
void *sweep_alloc(size_t bytes); /* Returns zeroed memory. */
char *sweep_copy_string(const char *source, size_t bytes);

struct sweep_run *sweep_run_new(const struct sweep_columns *columns);
void sweep_run_free(struct sweep_run *run);
/* Returns the exit status that `outage run` would have. */
int sweep_run_status(const struct sweep_run *run);

/* Returns the group with these labels, creating it if necessary. `labels` has SWEEP_SETTINGS
 * entries followed by the values of the settings. */
struct sweep_group *sweep_group(struct sweep_results *results, uint32_t number,
                                const char *const *labels);
/* The results take ownership of the run. */
void sweep_add_run(struct sweep_results *results, struct sweep_run *run);
/* Sorts the runs by seed and then by group, and drops duplicates. Returns the first run that
 * appears twice with different results, or NULL. */
const struct sweep_run *sweep_sort_runs(struct sweep_results *results);
void sweep_close(struct sweep_results *results);

/* The statistics of one metric over a group's runs. */
struct sweep_statistics {
    uint32_t runs; /* The number of runs that have a value. */
    /* The 5th, 50th and 95th percentiles, each the value of an actual run. */
    int64_t p5, median, p95;
    int64_t worst, best; /* The extremes. The metric's sense decides which one is the worst. */
    /* The run with the worst value. On a tie, it has the smallest seed. */
    const struct sweep_run *worst_run;
};
struct sweep_statistics sweep_statistics(const struct sweep_group *group,
                                         const struct sweep_columns *columns, uint32_t metric);
bool sweep_is_worse(const struct sweep_metric *metric, int64_t value, int64_t other);
/* Returns the statistics of every group, which the caller frees. *worst receives the group with
 * the worst run. */
struct sweep_statistics *sweep_group_statistics(const struct sweep_results *results,
                                                uint32_t metric, uint32_t *worst);
/* Returns whether every run of every group has the same value for the metric. */
bool sweep_is_constant(const struct sweep_results *results,
                       const struct sweep_statistics *statistics);
/* Returns whether this label differs between the groups. */
bool sweep_label_differs(const struct sweep_results *results, uint32_t label);

/* --- sweep_lines.c: CSV ----------------------------------------------------------------------- */
void sweep_write_csv_header(FILE *file, const struct sweep_columns *columns);
void sweep_write_csv_line(FILE *file, const struct sweep_columns *columns,
                          const struct sweep_run *run);
/* Reads such CSV lines in any order, skipping headers anywhere. On failure, sets the error and
 * its line and returns false. */
bool sweep_lines_read(struct sweep_results *results, FILE *file, struct error *error);

/* --- sweep_table.c, sweep_document.c, sweep_chart.c, sweep_output.c --------------------------- */
void sweep_print_table(const struct sweep_results *results, enum language language);
void sweep_write_json(FILE *file, const struct sweep_results *results);
/* Appends the shell command that opens this run alone. */
void sweep_append_command(struct text *text, const struct sweep_columns *columns,
                          const struct sweep_run *run);

/* The output options. */
struct sweep_output {
    enum language language;
    const char *command; /* "sweep" or "merge", for the help that usage errors refer to. */
    bool csv, json, no_header;
    const char *svg_path;    /* NULL if no chart was requested. */
    struct output_file *svg; /* Opened before the runs, so that a bad path does not waste them. */
};
/* Reads --csv, --no-header, --json or --svg by its letter; false for any other option. */
bool sweep_output_parse_option(struct sweep_output *output, int option, const char *argument);
/* Call this after all options are read. `input` is the file that is read. Prints the reason and
 * returns false if the options conflict or a file cannot be written. */
bool sweep_output_open(struct sweep_output *output, const char *input);
/* Draws the distribution of each metric if a chart was requested. Returns `status`, or prints
 * the reason and returns STATUS_WRONG if the chart could not be written. */
int sweep_output_close(struct sweep_output *output, const struct sweep_results *results,
                       int status);
void sweep_write_chart(FILE *file, const struct sweep_results *results, enum language language);

/* Counts how the runs ended. Runs are added in order. */
struct sweep_tally {
    int status; /* The most severe exit status. */
    uint64_t runs, failed, errors;
    char first_failure[4096]; /* The command of the first run with a failed expect. */
};
void sweep_tally_add(struct sweep_tally *tally, const struct sweep_columns *columns,
                     const struct sweep_run *run);
/* Prints a summary of each kind of failure, and returns the exit status. */
int sweep_tally_print(const struct sweep_tally *tally, const struct sweep_output *output);

/* These are the two subcommands. Each returns the exit status. */
int batch_sweep(int argc, char **argv, enum language language);
int batch_merge(int argc, char **argv, enum language language);

#endif
