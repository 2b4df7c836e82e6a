/*
 * Lists the commands entered in a session, groups them by keypress and undoes them. See
 * input_history.h.
 */
#include "lab/session/input_history.h"

#include <stdlib.h>
#include <string.h>

#include "lab/base/files/alloc.h"
#include "lab/session/snapshot.h"

/* Returns true for the two commands that the lab issues by itself for an external app, which add
 * its machine and the app. */
static bool is_external_app_setup(const struct session *session, uint32_t i)
{
    const struct command *command = &session->typed[i].command;
    const struct command *next = &session->typed[i + (i + 1 < session->typed_count)].command;
    if (command_word_is(command, 0, "machine") &&
        strcmp(command_word(command, 1), command_word(next, 4)) == 0)
        command = next;
    return command_word_is(command, 0, "add") && command_word_is(command, 1, "guest");
}

static void copy_lines(struct input_history *history, const struct session *session, uint32_t from,
                       uint32_t to)
{
    history->count = 0;
    history->lines = xcalloc(to - from + 1, sizeof *history->lines);
    for (uint32_t i = from; i < to; i++) {
        const struct shared_action *action = &session->typed[i];
        struct input_history_line *line = &history->lines[history->count++];
        *line = (struct input_history_line){.command = action->command,
                                            .continues_keypress = action->joins,
                                            .is_replayed = action->repeated,
                                            .is_app_setup = is_external_app_setup(session, i)};
        memcpy(line->variant, action->name, sizeof line->variant);
    }
}

/* Unwraps a line such as `variant b set cache save=""` into a command that applies only to b. */
static void unwrap_fork_line(struct input_history_line *line)
{
    struct command fork = line->command;
    if (!command_word_is(&fork, 0, "variant") || fork.count < 3)
        return;
    text_add(&TEXT(line->variant), command_word(&fork, 1));
    command_tail(&line->command, &fork, 2);
}

void input_history_collect(struct input_history *history, struct session *session)
{
    if (session->ahead)
        snapshot_restore(session, session->ahead);
    copy_lines(history, session, 0, session->typed_count);
    snapshot_here(session);
    for (uint32_t i = 0; i < history->count; i++)
        unwrap_fork_line(&history->lines[i]);
}

void input_history_release(struct input_history *history)
{
    free(history->lines);
    *history = (struct input_history){0};
}

bool input_history_applies_to(const struct input_history_line *line, const char *variant)
{
    return !line->variant[0] || strcmp(line->variant, variant) == 0;
}

uint32_t typed_count(struct session *session)
{
    snapshot_here(session);
    return session->typed_count;
}

void input_history_join(struct session *session, uint32_t first)
{
    for (uint32_t i = first + 1; i < session->typed_count; i++)
        session->typed[i].joins = true;
}

static void reexecute_history_line(struct session *session, const struct input_history_line *line)
{
    struct error error;
    uint32_t before = session->typed_count;
    int32_t variant =
        session->forked ? variant_find(session, line->variant, strlen(line->variant)) : -1;
    session_execute(session, &line->command, variant < 0 ? UINT32_MAX : 1u << variant, SOURCE_TYPED,
                    &error);
    if (session->typed_count > before)
        session->typed[before].joins = line->continues_keypress;
}

/* Appends the commands of one keypress. Each variant records its own copy, so only the first
 * variant's commands are listed. */
static void append_keypress_commands(struct text *undone, const struct session *session,
                                     uint32_t first)
{
    for (uint32_t i = first; i < session->typed_count; i++)
        if (strcmp(session->typed[i].name, session->typed[first].name) == 0) {
            text_add(undone, i > first ? "; " : "");
            language_join(undone, &session->typed[i].command);
        }
}

bool input_history_undo(struct session *session, struct text *undone)
{
    struct input_history same_instant;
    uint32_t first = typed_count(session), floor = session->floor_typed;
    if (first <= floor || session->typed[--first].repeated || is_external_app_setup(session, first))
        return false;
    while (first > floor && session->typed[first].joins)
        first--;
    /* Rewinding to an instant undoes every keypress at that instant, so the earlier ones are
     * executed again. */
    uint64_t time_ns = session->typed[first].time_ns;
    uint32_t from = first;
    while (from > floor && session->typed[from - 1].time_ns == time_ns &&
           !session->typed[from - 1].repeated)
        from--;
    append_keypress_commands(undone, session, first);
    copy_lines(&same_instant, session, from, first);
    bool rewound = session_rewind(session, time_ns);
    if (rewound)
        session_forget(session);
    if (rewound && session_next_action(session) == time_ns)
        session_advance(session, time_ns, 0);
    for (uint32_t i = 0; rewound && i < same_instant.count; i++)
        reexecute_history_line(session, &same_instant.lines[i]);
    input_history_release(&same_instant);
    return rewound;
}

/* Reduces `variant NAME COMMAND` and `NAME: COMMAND` to the command, if NAME is this variant. */
static void strip_variant_prefix(const struct session *session, uint32_t variant,
                                 struct command *command)
{
    struct command line = *command;
    unsigned prefix = command_word_is(&line, 0, "variant") ? 2 : 1;
    const char *word = command_word(&line, prefix - 1);
    const char *name = session->forked ? session->variants[variant].name : session->kept;
    size_t length = strlen(name);
    if (length && line.count > prefix && strncmp(word, name, length) == 0 &&
        strcmp(word + length, prefix == 1 ? ":" : "") == 0)
        command_tail(command, &line, prefix);
}

bool session_file_line(const struct session *session, uint32_t variant, uint32_t i,
                       struct command *command, bool *building)
{
    if (i >= session->cursor)
        return false;
    command_unpack(command, session->lines[i]);
    strip_variant_prefix(session, variant, command);
    *building = session->batch_count == 0 || i < session->batches[0].cursor;
    return true;
}

uint64_t session_next_action(struct session *session)
{
    const struct shared_action *action = shared_next(session, 0);
    return action ? action->time_ns : TIME_NEVER;
}
