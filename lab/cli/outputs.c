/* Opens, feeds and finishes the files that `outage run` writes in addition to standard output. */
#include "lab/cli/outputs.h"

#include "lab/output/export/disk_files.h"
#include "lab/base/files/export_folder.h"
#include "lab/base/files/output_file.h"
#include "lab/session/share/values.h"

/* Commits the file, or discards it if the run did not complete. */
static bool finish_file(struct output_file *file, bool completed, struct error *error)
{
    if (completed)
        return output_file_commit(file, error);
    output_file_discard(file);
    return true;
}

static void trace_begin(struct outputs *outputs)
{
    trace_file_open(&outputs->trace, outputs->files[OUTPUT_trace], outputs->goes_back);
}

static bool trace_end(struct outputs *outputs, struct session *session, bool, struct error *error)
{
    return trace_file_close(&outputs->trace, session, error);
}

static void pcap_begin(struct outputs *outputs)
{
    pcap_file_open(&outputs->pcap, outputs->files[OUTPUT_pcap], outputs->paths[OUTPUT_pcap],
                   outputs->goes_back);
}

static bool pcap_end(struct outputs *outputs, struct session *session, bool, struct error *error)
{
    return pcap_file_close(&outputs->pcap, session, outputs->input, error);
}

static void svg_begin(struct outputs *outputs)
{
    outputs->chart = run_chart_open(outputs->language);
}

static bool svg_end(struct outputs *outputs, struct session *session, bool completed,
                    struct error *error)
{
    struct output_file *file = outputs->files[OUTPUT_svg];
    if (completed)
        run_chart_write(outputs->chart, session, file->stream);
    run_chart_close(outputs->chart);
    outputs->chart = NULL;
    return finish_file(file, completed, error);
}

static void openmetrics_begin(struct outputs *outputs)
{
    outputs->metrics = openmetrics_open();
}

static bool openmetrics_end(struct outputs *outputs, struct session *, bool completed,
                            struct error *error)
{
    struct output_file *file = outputs->files[OUTPUT_openmetrics];
    if (completed)
        openmetrics_write(outputs->metrics, file->stream);
    openmetrics_close(outputs->metrics);
    outputs->metrics = NULL;
    return finish_file(file, completed, error);
}

static void share_begin(struct outputs *outputs)
{
    (void)outputs; /* The share file is written only after the run. */
}

/* A run that did not complete cannot be replayed, so it is not shared. */
static bool share_end(struct outputs *outputs, struct session *session, bool completed,
                      struct error *error)
{
    struct output_file *file = outputs->files[OUTPUT_share];
    struct output_backup backup = {0};
    if (!completed)
        return finish_file(file, false, error);
    bool is_written = session_share_output(session, file, !outputs->keeps_values, &backup, error);
    if (backup.path[0]) {
        char notice[2 * FILE_SYSTEM_PATH_BYTES] = "";
        output_backup_append_notice(&TEXT(notice), &backup, outputs->language);
        fflush(stdout);
        fprintf(stderr, "outage: %s\n", notice);
    }
    return is_written;
}

static void files_begin(struct outputs *outputs)
{
    (void)outputs; /* The simulated disks are read only after the run. */
}

static bool files_end(struct outputs *outputs, struct session *session, bool completed,
                      struct error *error)
{
    return !completed ||
           disk_files_write(session, outputs->paths[OUTPUT_files], !outputs->keeps_values, error);
}

static const struct {
    void (*begin)(struct outputs *outputs);
    bool (*end)(struct outputs *outputs, struct session *session, bool completed,
                struct error *error);
} rows[OUTPUTS] = {
#define ROW(name) {name##_begin, name##_end},
    RUN_OUTPUTS(ROW)
#undef ROW
};

bool outputs_begin(struct outputs *outputs, struct error *error)
{
    for (unsigned i = 0; i < OUTPUTS; i++) {
        const char *path = outputs->paths[i];
        bool is_folder = i == OUTPUT_files;
        if (path && !is_folder)
            outputs->files[i] = output_file_open(path, outputs->input, error);
        if (path && !(is_folder ? folder_can_export(path, error) : outputs->files[i] != NULL)) {
            outputs_discard(outputs);
            return false;
        }
    }
    for (unsigned i = 0; i < OUTPUTS; i++)
        if (outputs->files[i])
            rows[i].begin(outputs);
    return true;
}

/* --- During the run --------------------------------------------------------------------------- */

void outputs_record(struct outputs *outputs, int variant, struct world *world,
                    const struct record *record)
{
    if (outputs->trace.output)
        trace_file_record(&outputs->trace, variant, world, record);
    if (outputs->chart)
        run_chart_record(outputs->chart, variant, world, record);
}

void outputs_segment(struct outputs *outputs, int variant, struct world *world,
                     const struct wire_segment *segment)
{
    pcap_file_segment(&outputs->pcap, variant, world, segment);
}

void outputs_rewound(struct outputs *outputs, int variant, const struct world *world)
{
    if (outputs->trace.output)
        trace_file_rewound(&outputs->trace, variant, world);
    if (outputs->pcap.output)
        pcap_file_rewound(&outputs->pcap, variant, world);
    if (outputs->chart)
        run_chart_on_rewind(outputs->chart, variant, world);
    if (outputs->metrics)
        openmetrics_rewind(outputs->metrics, world->now_ns);
}

void outputs_closed(struct outputs *outputs, int variant)
{
    if (outputs->trace.output)
        variant_files_remove(&outputs->trace.files, variant);
    if (outputs->pcap.output)
        variant_files_remove(&outputs->pcap.files, variant);
    if (outputs->chart)
        run_chart_on_variant_closed(outputs->chart, variant);
}

void outputs_acted(struct outputs *outputs, uint64_t time_ns, const struct command *command)
{
    if (outputs->chart)
        run_chart_on_command(outputs->chart, time_ns, command);
}

void outputs_sample(struct outputs *outputs, struct session *session)
{
    if (outputs->chart)
        run_chart_sample(outputs->chart, session);
}

void outputs_every(struct outputs *outputs, struct session *session)
{
    if (outputs->metrics)
        openmetrics_sample(outputs->metrics, session);
}

const char *outputs_failed_path(const struct outputs *outputs)
{
    if (outputs->trace.files.base && ferror(outputs->trace.files.base))
        return outputs->paths[OUTPUT_trace];
    if (outputs->pcap.files.base && ferror(outputs->pcap.files.base))
        return outputs->paths[OUTPUT_pcap];
    return NULL;
}

/* --- After the run ---------------------------------------------------------------------------- */

bool outputs_end(struct outputs *outputs, struct session *session, bool completed,
                 struct error *error)
{
    struct error later_error;
    bool ok = true;
    for (unsigned i = 0; i < OUTPUTS; i++) {
        bool requested = outputs->files[i] || (i == OUTPUT_files && outputs->paths[i]);
        if (requested && !rows[i].end(outputs, session, completed, ok ? error : &later_error))
            ok = false;
        outputs->files[i] = NULL;
    }

    char note[400] = "";
    if (ok && completed && (outputs->paths[OUTPUT_share] || outputs->paths[OUTPUT_files]))
        session_append_values_note(&TEXT(note), session, !outputs->keeps_values);
    if (note[0]) {
        fflush(stdout);
        fprintf(stderr, "outage: %s\n", note);
    }
    return ok;
}

void outputs_discard(struct outputs *outputs)
{
    run_chart_close(outputs->chart);
    openmetrics_close(outputs->metrics);
    outputs->chart = NULL;
    outputs->metrics = NULL;
    for (unsigned i = 0; i < OUTPUTS; i++) {
        output_file_discard(outputs->files[i]);
        outputs->files[i] = NULL;
    }
}
