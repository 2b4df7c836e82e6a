/* Prints what happens after a command has started: new log lines, and restarts by systemd. */
#include "lab/base/files/alloc.h"
#include "lab/modes/on_call/rules/drill/state.h"
#include "sim/shell_tools/programs.h"

#define DRILL_LOG_BYTES 65536

/* --- Following a log -------------------------------------------------------------------------- */

/* The command itself prints ten lines, but more than that may appear at once. */
static char *drill_read_log(struct drill *drill)
{
    char command[COMMAND_BYTES];
    struct text log = {xcalloc(DRILL_LOG_BYTES, 1), DRILL_LOG_BYTES, 0, false};
    text_printf(&TEXT(command), "%s -n 200", drill_shell(drill)->line);

    drill->console->capture = &log;
    const bool ok = session_line(drill_session(drill), command, &(struct error){0});
    drill->console->capture = NULL;
    if (!ok || drill_shell(drill)->exit_status)
        drill->line.until_ns = drill_now(drill);
    shell_filter(drill_shell(drill), &log);
    return log.at;
}

void drill_start_following(struct drill *drill)
{
    drill->line.activity = DRILL_FOLLOWING;
    drill->line.until_ns = drill_now(drill) + 60 * SECOND_NS;
    free(drill->followed_log);
    drill->followed_log = drill_read_log(drill);
}

bool drill_is_following(const struct drill *drill)
{
    return drill->line.activity == DRILL_FOLLOWING;
}

/* Each line has a timestamp, so a line is new if the last reading lacks it. */
static void drill_print_new_log_lines(struct drill *drill)
{
    char *log = drill_read_log(drill), *lines = xstrdup(log), *rest = lines;
    for (const char *line; (line = strsep(&rest, "\n"));)
        if (!strstr(drill->followed_log, line))
            transcript_add(drill->console, ONCALL_OUTPUT, line);

    free(lines);
    free(drill->followed_log);
    drill->followed_log = log;
}

/* --- Restarts --------------------------------------------------------------------------------- */

void drill_count_restarts(struct drill *drill)
{
    const struct world *world = drill_world(drill);
    uint32_t id = 0;
    for (unsigned i = 0; i < DRILL_WATCHED_MAX && (id = component_next(world, id, KIND_NONE)); i++)
        drill->line.restarts[i] = component_at(world, id)->restart.count;
}

/* A restart is so quick that the learner's `kill` or SHUTDOWN would seem to have had no effect. */
static void drill_print_restarts(struct drill *drill)
{
    const struct world *world = drill_world(drill);
    uint32_t id = 0;
    for (unsigned i = 0; i < DRILL_WATCHED_MAX && (id = component_next(world, id, KIND_NONE));
         i++) {
        const struct component *process = component_at(world, id);
        if (!process->up || process->restart.count <= drill->line.restarts[i])
            continue;

        drill->line.restarts[i] = UINT32_MAX; /* A crash loop is reported once. */
        transcript_printf(drill->console, ONCALL_STATUS,
                          DRILL_TR(drill, "%s: %s exited, and systemd restarted it.",
                                   "%s: %s 프로세스가 종료되어 systemd가 다시 시작했습니다."),
                          component_at(world, process->machine)->name,
                          shell_program_name(world, id));
    }
}

void drill_print_live_output(struct drill *drill)
{
    if (drill_is_following(drill))
        drill_print_new_log_lines(drill);

    /* An event's caption describes its own restarts, and an incident's must be found. */
    if (drill->event || !drill->line.text || drill->about.type->hides_cause)
        drill_count_restarts(drill);
    else
        drill_print_restarts(drill);
}
