/* Defines the run chart's internal state, which only the run_chart files include. */
#ifndef LAB_OUTPUT_EXPORT_RUN_CHART_STATE_H
#define LAB_OUTPUT_EXPORT_RUN_CHART_STATE_H

#include "lab/output/export/run_chart.h"

#define CHART_ROWS  64
#define CHART_SLOTS 2048u /* More than the chart has pixels. */
#define CHART_MARKS 512u
/* The samples in a rate's one-second window, one per 0.1 s including both ends. */
#define CHART_RATE_SAMPLES 11u

/* The range of the samples in one time slot. If min > max, no sample was taken or, when `max` is
 * 0, the metric had no value. */
struct slot {
    int64_t min, max;
};
#define SLOT_EMPTY    ((struct slot){INT64_MAX, INT64_MIN})
#define SLOT_NO_VALUE ((struct slot){INT64_MAX, 0})

/* One metric of one world. Slot i holds the samples in the interval (i, i + 1] times the slot
 * width. */
struct chart_track {
    struct slot slots[CHART_SLOTS];
    /* For a counter, its value at each tenth of the last second. */
    int64_t counts[CHART_RATE_SAMPLES];
    uint64_t times_ns[CHART_RATE_SAMPLES];
    uint32_t rate_sample_count;
};

/* A metric that the chart shows. */
struct chart_row {
    /* For example "orders.acked", or "orders: " and a description. */
    char label[2 * NAME_BYTES + 64];
    /* The row shows their sum. The second is "" if there is only one. */
    char metrics[2][NAME_BYTES + 64];
    /* The description of a watched metric, or NULL if the label already describes it. */
    const char *description;
    char only_variant[32]; /* The only variant that it applies to, or "" for all. */
    enum unit unit;
    enum metric_sense sense;
    bool is_hidden;   /* An open prediction asks about this metric. */
    bool is_resolved; /* The metric has been found at least once, so its unit is known. */
    bool is_rate;     /* It is a counter that is shown as a rate. */
};

/* A command that was run, or a fault that occurred by itself. */
struct chart_mark {
    uint64_t time_ns,
        record_count;  /* `record_count` is its world's trace record count at that time. */
    uint32_t variants; /* One bit per variant, or 0 for the world before the fork. */
    bool is_fault;     /* It is a fault, or a command that caused one. */
    bool is_command;   /* `label` is a command. */
    char label[120];
};

struct run_chart {
    enum language language;
    uint64_t width_ns;        /* The width of a slot. */
    bool has_shared_interval; /* Another output sets the sampling interval. */
    struct chart_row rows[CHART_ROWS];
    uint32_t row_count, watched_count;
    const struct session
        *hiding_session; /* The session whose open predictions hide metrics, or NULL. */
    /* Indexed by row. A track is NULL until it has a sample. */
    struct chart_track *base[CHART_ROWS];
    struct chart_track *lanes[VARIANTS_MAX][CHART_ROWS];
    uint32_t lane_count;
    struct chart_mark marks[CHART_MARKS];
    uint32_t mark_count, omitted_mark_count;
    uint64_t last_record_ns; /* The time of the latest trace records. */
    /* The variants that produced those records, which shows where a command had an effect. */
    uint32_t last_record_variants;
    uint64_t last_record_count;
};

/* Defined in run_chart_marks.c. */
void chart_marks_rewind(struct run_chart *chart, const struct world *world);
void chart_marks_remove_variant(struct run_chart *chart, int variant);

#endif
