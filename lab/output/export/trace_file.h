/*
 * The trace as a text file: one line a record, the same in all languages; what a rewind took back
 * is cut.
 */
#ifndef LAB_OUTPUT_EXPORT_TRACE_FILE_H
#define LAB_OUTPUT_EXPORT_TRACE_FILE_H

#include "lab/base/files/output_file.h"
#include "lab/output/export/variant_files.h"

struct trace_file {
    struct output_file *output;
    struct variant_files files;
};

/* `goes_back`: lines may have to be cut.  The output is the trace's from now on. */
void trace_file_open(struct trace_file *trace, struct output_file *output, bool goes_back);
void trace_file_record(struct trace_file *trace, int variant, struct world *world,
                       const struct record *record);
void trace_file_rewound(struct trace_file *trace, int variant, const struct world *world);
/* Joins the variants' parts; false with the error when it could not be written. */
bool trace_file_close(struct trace_file *trace, struct session *session, struct error *error);

#endif
