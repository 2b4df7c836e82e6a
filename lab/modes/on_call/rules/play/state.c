/* Creates the system and the records that the engine's modules share, and saves them for `undo`. */
#include "lab/base/files/alloc.h"
#include "lab/modes/on_call/rules/play/on_call_state.h"
#include "lab/modes/on_call/rules/play/program_prompt.h"
#include "lab/session/shell.h"

#include <stdlib.h>
#include <string.h>

struct world *oncall_world(const struct oncall *oncall)
{
    return session_variant(oncall->session, 0)->world;
}

/* --- Session callbacks ------------------------------------------------------------------------ */

static void capture_session_text(void *user, int, const char *text)
{
    struct oncall *oncall = user;
    if (oncall->capture)
        text_add(oncall->capture, text);
}

/* Records the script's commands from the fault onward. Typed commands have line number 0, and
 * are skipped. */
static void record_script_command(void *user, uint64_t time_ns, const struct command *command)
{
    static const char *const scheduling_verbs[] = {"run", "at", "after", "every", "watch", NULL};
    struct oncall *oncall = user;
    const uint32_t capacity = sizeof oncall->script_events / sizeof *oncall->script_events;
    if (command->line == 0 || command->line < oncall->incident->fault_line ||
        oncall->incident->fault_line == 0 || oncall->script_event_count == capacity)
        return;
    if (strcmp(command_word(command, 0), "set") == 0 && command->count == 2)
        return; /* This is a step of a ramp, whose own line is already recorded. */
    for (const char *const *verb = scheduling_verbs; *verb; verb++)
        if (strcmp(command_word(command, 0), *verb) == 0)
            return;
    if (strcmp(command_word(command, 0), "heal") == 0)
        isolation_forget(oncall);
    struct script_event *event = &oncall->script_events[oncall->script_event_count++];
    struct text line = TEXT(event->line);
    event->at_ns = time_ns;
    text_clear(&line);
    language_join(&line, command);
}

/* --- Opening ---------------------------------------------------------------------------------- */

static bool start_oncall_session(struct oncall *oncall, struct error *error)
{
    const struct session_options options = {
        .language = oncall->options.language,
        .seed = oncall->options.seed,
        .output = {.user = oncall, .text = capture_session_text, .acted = record_script_command},
        .file = oncall->incident->path};
    const char *script = oncall->incident->script;
    oncall->session = session_open(script, strlen(script), &options, error);
    if (!oncall->session)
        return false;
    if (session_build(oncall->session) != SESSION_FAILED) {
        service_map_take(&oncall->map, oncall_world(oncall));
        return true;
    }
    *error = *session_error(oncall->session);
    return false;
}

void oncall_free_run(struct oncall *oncall)
{
    comparison_close(oncall);
    session_close(oncall->session);
    for (uint32_t i = 0; i < oncall->transcript_count; i++)
        free(oncall->transcript[i].text);
    free(oncall->transcript);
    free(oncall->timeline);
    free(oncall->loss_samples);
    free(oncall->chat_queue);
}

/* Resets all state for a new run, except the incident, the options, the group and the previous
 * run's data. */
bool oncall_reset(struct oncall *oncall, struct error *error)
{
    *oncall = (struct oncall){.drill = oncall->drill,
                              .incident = oncall->incident,
                              .options = oncall->options,
                              .first_run = oncall->first_run,
                              .group = oncall->group,
                              .script_end_ns = TIME_NEVER,
                              .paged_ns = TIME_NEVER,
                              .acknowledged_ns = TIME_NEVER,
                              .first_change_ns = TIME_NEVER,
                              .recovered_ns = TIME_NEVER,
                              .ended_ns = TIME_NEVER,
                              .hint_ns = TIME_NEVER};
    return start_oncall_session(oncall, error);
}

struct oncall *oncall_create(struct incident *incident, const struct oncall_options *options,
                             struct error *error)
{
    struct oncall *oncall = xcalloc(1, sizeof *oncall);
    oncall->incident = incident;
    oncall->options = *options;
    oncall->first_run.predicted_failures = -1;
    if (oncall_reset(oncall, error))
        return oncall;
    oncall_free(oncall);
    return NULL;
}

void oncall_free(struct oncall *oncall)
{
    if (!oncall)
        return;
    oncall_free_run(oncall);
    for (uint32_t i = 0; i < ONCALL_GRAPHS; i++)
        free(oncall->first_run.points[i]);
    incident_close(oncall->incident);
    free(oncall);
}

void oncall_set_language(struct oncall *oncall, enum language language)
{
    oncall->options.language = language;
    session_language(oncall->session, language);
}

enum oncall_stage oncall_stage(const struct oncall *oncall)
{
    return oncall->stage;
}

const struct error *oncall_script_error(const struct oncall *oncall)
{
    return session_error(oncall->session);
}

const struct incident *oncall_incident(const struct oncall *oncall)
{
    return oncall->incident;
}

uint64_t oncall_now(const struct oncall *oncall)
{
    return session_now(oncall->session);
}

uint64_t oncall_paged_ns(const struct oncall *oncall)
{
    return oncall->paged_ns;
}

const char *oncall_host(const struct oncall *oncall)
{
    return session_host(oncall->session);
}

struct session *oncall_shell_session(const struct oncall *oncall)
{
    return oncall->session;
}

const char *oncall_program_prompt(const struct oncall *oncall)
{
    return shell_prompt(session_shell(oncall->session));
}

bool oncall_is_command_incomplete(const struct oncall *oncall)
{
    return session_shell(oncall->session)->reader.is_incomplete;
}

/* --- Undoing ---------------------------------------------------------------------------------- */

struct oncall *oncall_save_state(const struct oncall *oncall)
{
    struct oncall *saved = xmalloc(sizeof *saved);
    *saved = *oncall;
    saved->comparison = comparison_save(oncall->comparison);
    return saved;
}

void oncall_free_saved_state(struct oncall *saved)
{
    if (saved)
        comparison_free_saved(saved->comparison);
    free(saved);
}

void oncall_restore_state(struct oncall *oncall, const struct oncall *saved, uint64_t undone_ns)
{
    const struct oncall present = *oncall;
    *oncall = *saved;
    oncall->comparison = present.comparison;
    comparison_restore(oncall->comparison, saved->comparison);

    oncall->used_undo = true;
    oncall->undone_ns = present.undone_ns + undone_ns;

    /* These may have been allocated since. */
    oncall->start_session = present.start_session;
    oncall->loss_samples = present.loss_samples;

    /* What people have said, chosen or been told is not taken back. */
    oncall->options = present.options;
    oncall->group = present.group;
    oncall->transcript = present.transcript;
    oncall->transcript_count = present.transcript_count;
    oncall->transcript_capacity = present.transcript_capacity;
    oncall->first_visible_entry = present.first_visible_entry;
    oncall->chat_queue = present.chat_queue;
    oncall->chat_queue_count = present.chat_queue_count;
    oncall->pasted = present.pasted;
    memcpy(oncall->speaker, present.speaker, sizeof oncall->speaker);
    oncall->hint_count = present.hint_count;
    oncall->hint_offered = present.hint_offered;
    oncall->hints.questions = present.hints.questions;
}
