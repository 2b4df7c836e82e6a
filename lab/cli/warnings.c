/* Prints the warnings about a world's settings and its run on standard error. */
#include <string.h>

#include "lab/cli/batch.h"
#include "lab/base/words/printable.h"
#include "lab/session/language/commands.h"
#include "lab/session/session.h"

void batch_warning(const char *file, const struct warning *warning, enum language language)
{
    fflush(stdout);
    if (warning->line)
        fprintf(stderr, "%s:%u:%u: ", PRINTABLE(file), warning->line, warning->column);
    fprintf(stderr, "%s%s: %s\n",
            warning->line ? "" : "outage: --set: ", tr(language, "warning", "경고"), warning->text);
}

/* A command such as `share FILE` must not run twice. */
static bool has_side_effects(void *, const struct command *command)
{
    const struct lab_command *row = lab_command_find(command_word(command, 0));
    return row && ((row->flags & COMMAND_FILES) || session_only_looks(row->name));
}

static void ignore_warning(void *, const struct warning *)
{
}

struct session *batch_build(const char *script, struct session_options options)
{
    options.alone = true;
    options.leaves_out = has_side_effects;
    options.output = (struct session_output){.warning = ignore_warning};
    struct session *session =
        script ? session_open(script, strlen(script), &options, &(struct error){0}) : NULL;
    if (session)
        session_build(session);
    return session;
}

void batch_warn(const char *file, const char *script, const char *const *sets,
                enum language language)
{
    struct session_options options = {.language = language, .sets = sets, .file = file};
    struct session *session = batch_build(script, options);
    for (uint32_t i = 0; session && session_warning(session, i); i++)
        batch_warning(file, session_warning(session, i), language);
    session_close(session);
}

/* Reports expect lines that were never checked, so that they are not assumed to have passed. It
 * uses standard error, which keeps the output document intact. */
void batch_say_skipped(const char *file, const struct session *session, enum language language)
{
    uint32_t skipped = session_expects_left(session);
    if (skipped)
        fprintf(stderr,
                tr(language, "%s: expect lines skipped because they come after --until: %u\n",
                   "%s: --until 이후에 있어 검사하지 않은 expect: %u개\n"),
                PRINTABLE(file), skipped);
}

/* Warns about an expect line that passed before the first run, because such a check proves
 * nothing. */
void batch_say_early(const char *file, const struct session *session, enum language language)
{
    const struct expectation *first = NULL;
    for (uint32_t i = session_expectations(session); i-- > 0;)
        if (session_expectation(session, i)->early && session_expectation(session, i)->held)
            first = session_expectation(session, i);
    if (first)
        fprintf(stderr,
                tr(language,
                   "%s:%u:1: this expect was checked at 0 s because it precedes the first run; "
                   "move it after run\n",
                   "%s:%u:1: 첫 run보다 앞에 있는 expect는 0초에 검사합니다. run 뒤로 옮기세요\n"),
                PRINTABLE(file), first->line);
}

void batch_say_older(const char *file, const struct session *session, enum language language)
{
    const char *version = session_older(session);
    if (version == NULL)
        return;
    fprintf(stderr,
            tr(language, "%s: this run was saved by outage %s, so its results may differ now.\n",
               "%s: outage %s에서 저장한 실행 기록이므로 결과가 그때와 다를 수 있습니다.\n"),
            PRINTABLE(file), version);
}
