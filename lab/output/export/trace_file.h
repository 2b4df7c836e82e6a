/*
 * The trace as a text file: one line a record, the same in all languages; what a rewind took back
 * is cut.
 */
#ifndef LAB_OUTPUT_EXPORT_TRACE_FILE_H
#define LAB_OUTPUT_EXPORT_TRACE_FILE_H

#include <stdio.h>

#include "lab/base/files/output_file.h"
#include "lab/session/session.h"

struct trace_file {
    struct output_file *output;
    FILE *base; /* the only world, or what came before the fork: the output itself, or temporary
                   when it may have to be cut and the output cannot be; NULL: closed */
    FILE *variants[VARIANTS_MAX];  /* temporary: appended at the end, each line with its variant's
                                      name */
    uint64_t before[VARIANTS_MAX]; /* records of the world when its own file begins */
    bool failed;                   /* a temporary file could not be made */
};

/* `goes_back`: lines may have to be cut.  The output is the trace's from now on. */
void trace_file_open(struct trace_file *trace, struct output_file *output, bool goes_back);
void trace_file_record(struct trace_file *trace, int variant, struct world *world,
                       const struct record *record);
void trace_file_rewound(struct trace_file *trace, int variant, const struct world *world);
void trace_file_closed(struct trace_file *trace, int variant); /* those behind it move up */
/* Joins the variants' parts; false with the error when it could not be written. */
bool trace_file_close(struct trace_file *trace, struct session *session, struct error *error);

#endif
