/*
 * The trace as a text file: one line a record, the same in all languages; what a rewind took back
 * is cut.
 */
#include "lab/output/export/trace_file.h"

#include <errno.h>
#include <string.h>

#include "lab/base/errors.h"

void trace_file_open(struct trace_file *trace, struct output_file *output, bool goes_back)
{
    bool held = goes_back && !output->own;
    *trace = (struct trace_file){.output = output, .files.base = held ? tmpfile() : output->stream};
    trace->files.failed = !trace->files.base;
}

void trace_file_record(struct trace_file *trace, int variant, struct world *world,
                       const struct record *record)
{
    char line[512];
    struct text text = TEXT(line);
    FILE *file = variant_files_get(&trace->files, variant, world->records);
    if (!file)
        return;
    trace_add(&text, world, record);
    text_add_char(&text, '\n');
    fputs(line, file);
}

static bool skip_trace_line(FILE *file)
{
    int c;
    while ((c = getc(file)) != EOF && c != '\n')
        continue;
    return c != EOF;
}

void trace_file_rewound(struct trace_file *trace, int variant, const struct world *world)
{
    variant_files_cut(&trace->files, variant, world->records, skip_trace_line);
}

static void part_append(FILE *to, FILE *from, const char *name)
{
    int c;
    bool start = true;
    rewind(from);
    while ((c = getc(from)) != EOF) {
        if (start)
            fprintf(to, "%s: ", name);
        start = c == '\n';
        putc(c, to);
    }
}

bool trace_file_close(struct trace_file *trace, struct session *session, struct error *error)
{
    struct output_file *output = trace->output;
    struct variant_files *files = &trace->files;
    bool is_whole = variant_files_are_whole(files);
    if (is_whole && files->base != output->stream) {
        is_whole = fflush(files->base) == 0 && !ferror(files->base);
        variant_file_copy(output->stream, files->base);
    }
    for (uint32_t i = 0; is_whole && i < session_variants(session); i++)
        if (files->variants[i])
            part_append(output->stream, files->variants[i], session_variant(session, i)->name);
    variant_files_close(files, output->stream);
    trace->output = NULL;
    if (is_whole)
        return output_file_commit(output, error);
    error_set(error, ERROR_NOT_WRITTEN, 0, strerror(errno ? errno : EIO));
    output_file_discard(output);
    return false;
}
