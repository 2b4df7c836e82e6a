/*
 * The files that `outage run` can write in addition to standard output. Each has an option and a
 * row in RUN_OUTPUTS.
 *
 * To add one, add a row to RUN_OUTPUTS, write its two functions in outputs.c or in a file in
 * lab/output/export, and add a member to struct outputs for its state during the run.
 */
#ifndef LAB_CLI_OUTPUTS_H
#define LAB_CLI_OUTPUTS_H

#include "lab/output/export/openmetrics.h"
#include "lab/output/export/pcap_file.h"
#include "lab/output/export/run_chart.h"
#include "lab/output/export/trace_file.h"
#include "lab/session/session.h"

/* Each row has the option --NAME FILE, and the functions NAME_begin and NAME_end. */
#define RUN_OUTPUTS(ROW)                                                                           \
    ROW(trace)                                                                                     \
    ROW(pcap)                                                                                      \
    ROW(svg)                                                                                       \
    ROW(openmetrics)                                                                               \
    ROW(share)                                                                                     \
    ROW(files) /* A folder. */

enum run_output {
#define ROW(name) OUTPUT_##name,
    RUN_OUTPUTS(ROW)
#undef ROW
        OUTPUTS
};

struct outputs {
    const char *paths[OUTPUTS]; /* NULL if the output was not requested. */
    struct output_file *files[OUTPUTS];
    const char *input; /* The world file, which must never be overwritten. */
    bool goes_back;    /* The script may rewind. */
    bool keeps_values; /* For --share and --files. */
    struct trace_file trace;
    struct pcap_file pcap;
    struct run_chart *chart;     /* For --svg. */
    struct openmetrics *metrics; /* For --openmetrics. */
    enum language language;      /* The language of the text in the outputs. */
};

/* Opens the files before the run. Returns false and sets `error` if one cannot be opened. */
bool outputs_begin(struct outputs *outputs, struct error *error);

/* Session callbacks. Each forwards its event to the outputs that use it. */
void outputs_record(struct outputs *outputs, int variant, struct world *world,
                    const struct record *record);
void outputs_segment(struct outputs *outputs, int variant, struct world *world,
                     const struct wire_segment *segment);
void outputs_rewound(struct outputs *outputs, int variant, const struct world *world);
void outputs_closed(struct outputs *outputs, int variant);
void outputs_acted(struct outputs *outputs, uint64_t time_ns, const struct command *command);
void outputs_sample(struct outputs *outputs, struct session *session);
/* Called at each --every interval. */
void outputs_every(struct outputs *outputs, struct session *session);

/* Returns the path of an output that has had a write error (errno gives the reason), or NULL. */
const char *outputs_failed_path(const struct outputs *outputs);

/* Finishes the files after the run, leaving each either complete or unchanged. `completed` is
 * true if the script ran as written. Returns false and sets `error` to the first error. */
bool outputs_end(struct outputs *outputs, struct session *session, bool completed,
                 struct error *error);

/* Discards all outputs when there was no run, leaving the files unchanged. */
void outputs_discard(struct outputs *outputs);

#endif
