/* Charts a finished or paused run by replaying it. */
#include <stdlib.h>
#include <string.h>

#include "lab/base/errors.h"
#include "lab/output/export/run_chart_state.h"
#include "lab/base/files/output_file.h"
#include "lab/session/language/commands.h"
#include "lab/session/session_state.h"
#include "lab/output/export/svg.h"
#include "sim/engine/need.h"

/* --- Replay ----------------------------------------------------------------------------------- */

static void on_sample(void *user, struct session *session)
{
    run_chart_sample(user, session);
}

static void on_record(void *user, int variant, struct world *world, const struct record *record)
{
    run_chart_record(user, variant, world, record);
}

static void on_command(void *user, uint64_t time_ns, const struct command *command)
{
    run_chart_on_command(user, time_ns, command);
}

static void on_rewind(void *user, int variant, const struct world *world)
{
    run_chart_on_rewind(user, variant, world);
}

static void on_variant_closed(void *user, int variant)
{
    run_chart_on_variant_closed(user, variant);
}

/* Selects the commands that only write output, which the replay skips. A `chart` inside the
 * replay would recurse forever. */
static bool is_output_only_command(void *, const struct command *command)
{
    return word_listed(command_word(command, 0), "chart share files report trace-write");
}

static void rows_hide(struct run_chart *chart, const struct session *source)
{
    for (uint32_t i = 0; source && i < chart->row_count; i++)
        for (unsigned k = 0; k < 2; k++)
            if (session_hidden(source, chart->rows[i].metrics[k]))
                chart->rows[i].is_hidden = true;
}

/* Replays up to the current time of `source`. A script with `rewind` can pass that time more
 * than once, so if the states differ there, the replay continues to the end. */
static bool replay_chart_session(struct session *session, const struct session *source)
{
    enum session_state state = session_finish(session, source ? session_now(source) : TIME_NEVER);
    if (source && state != SESSION_FAILED && strstr(session_script(session), "rewind") &&
        session_digest(session) != session_digest(source))
        state = session_finish(session, TIME_NEVER);
    return state != SESSION_FAILED;
}

struct session *run_chart_open_session(struct run_chart *chart, const char *script, size_t bytes,
                                       enum language language, struct error *error)
{
    struct session_options options = {.language = language,
                                      .sample_ns = RUN_CHART_STEP_NS,
                                      .leaves_out = is_output_only_command,
                                      .output = {.user = chart,
                                                 .acted = on_command,
                                                 .record = on_record,
                                                 .rewound = on_rewind,
                                                 .closed = on_variant_closed,
                                                 .sample = on_sample}};
    return session_open(script, bytes, &options, error);
}

bool run_chart_again(const char *script, size_t bytes, enum language language,
                     const struct session *source, FILE *file, struct error *error)
{
    struct run_chart *chart = run_chart_open(language);
    struct session *session = run_chart_open_session(chart, script, bytes, language, error);
    bool succeeded = session && replay_chart_session(session, source);
    if (succeeded) {
        run_chart_sample(chart, session);
        rows_hide(chart, source);
        chart->hiding_session = source;
        run_chart_write(chart, session, file);
    } else if (session) {
        *error = *session_error(session);
    }
    session_close(session);
    run_chart_close(chart);
    return succeeded;
}

/* --- The `chart` command ---------------------------------------------------------------------- */

static void write_script_line(void *user, const char *line)
{
    fputs(line, user);
    putc('\n', user);
}

static bool chart_write(struct session *session, FILE *file, struct error *error)
{
    char *script = NULL;
    size_t bytes = 0;
    FILE *stream = open_memstream(&script, &bytes);
    bool succeeded = stream && session_share(session, write_script_line, stream);
    if (stream && fclose(stream) != 0)
        succeeded = false;
    if (!succeeded)
        error_set(error, ERROR_WORLD_MEMORY, 0, NULL);
    succeeded = succeeded &&
                run_chart_again(script, bytes, session->options.language, session, file, error);
    free(script);
    return succeeded;
}

bool act_chart(struct session *session, struct call *call)
{
    if (!need_count(call->command, 2, 2, lab_command_find("chart")->usage, call->error))
        return false;
    struct output_file *output =
        output_file_open(command_word(call->command, 1), session->options.file, call->error);
    call->error->word = output ? 0 : 1;
    if (!output)
        return false;
    if (!chart_write(session, output->stream, call->error)) {
        output_file_discard(output);
        return false;
    }
    struct output_backup backup;
    if (!output_file_commit_with_backup(output, SVG_SIGNATURE, &backup, call->error))
        return false;
    static const struct words success_message = {
        {"Saved the chart as %s. Open it in a browser.",
         "차트를 %s 파일로 저장했습니다. 브라우저에서 열 수 있습니다."}};
    session_say_written(session, call, &success_message);
    session_say_backup(session, call, &backup);
    return true;
}
