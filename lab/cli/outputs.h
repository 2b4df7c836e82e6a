/*
 * The files that `outage run` writes beside its standard output: an option, and a row, each.
 *
 * A new one gets a row in RUN_OUTPUTS, its two functions in outputs.c or in a file of
 * lab/output/export, and a member of struct outputs for what it keeps meanwhile.
 */
#ifndef LAB_CLI_OUTPUTS_H
#define LAB_CLI_OUTPUTS_H

#include "lab/output/export/openmetrics.h"
#include "lab/output/export/pcap_file.h"
#include "lab/output/export/run_chart.h"
#include "lab/output/export/trace_file.h"
#include "lab/session/session.h"

/* Its option is --NAME FILE; NAME_begin and NAME_end are its functions. */
#define RUN_OUTPUTS(ROW)                                                                           \
    ROW(trace)                                                                                     \
    ROW(pcap)                                                                                      \
    ROW(svg)                                                                                       \
    ROW(openmetrics)                                                                               \
    ROW(share)                                                                                     \
    ROW(files) /* a folder */

enum run_output {
#define ROW(name) OUTPUT_##name,
    RUN_OUTPUTS(ROW)
#undef ROW
        OUTPUTS
};

struct outputs {
    const char *paths[OUTPUTS]; /* NULL: not asked for */
    struct output_file *files[OUTPUTS];
    const char *input; /* the world's file: never written over */
    bool goes_back;    /* the script may rewind */
    bool no_values;    /* of --share */
    struct trace_file trace;
    struct pcap_file pcap;
    struct run_chart *chart;     /* of --svg */
    struct openmetrics *metrics; /* of --openmetrics */
    enum language language;      /* of its words */
};

/* Opens the files before the run.  False with the error when one cannot be opened. */
bool outputs_begin(struct outputs *outputs, struct error *error);

/* The session's words to the outputs: each row takes what it wants. */
void outputs_record(struct outputs *outputs, int variant, struct world *world,
                    const struct record *record);
void outputs_segment(struct outputs *outputs, int variant, struct world *world,
                     const struct wire_segment *segment);
void outputs_rewound(struct outputs *outputs, int variant, const struct world *world);
void outputs_closed(struct outputs *outputs, int variant);
void outputs_acted(struct outputs *outputs, uint64_t time_ns, const struct command *command);
void outputs_sample(struct outputs *outputs, struct session *session);
void outputs_every(struct outputs *outputs, struct session *session); /* each --every of time */

/* One of them takes no more (errno says why): its path; NULL: none. */
const char *outputs_full(const struct outputs *outputs);

/* After the run: each file is complete, or as it was.  `held`: the run was carried out as it is
 * written.  False with the first error. */
bool outputs_end(struct outputs *outputs, struct session *session, bool held, struct error *error);

/* There was no run: all files stay as they were. */
void outputs_drop(struct outputs *outputs);

#endif
