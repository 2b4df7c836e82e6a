/*
 * Clones a session with its variants, remaining lines, expects and counters, so that the clone
 * gives the same results.  The history is not copied, so a session that needs it cannot be cloned.
 */
#include "lab/session/session_state.h"

#include <stdlib.h>
#include <string.h>

/* Commands that are not named here may go back, replay, or write what has happened so far. */
static bool needs_no_history(const struct command *command)
{
    static const char *const names[] = {"mark", "variant", "twins", "scheduled"};
    unsigned word = command_innermost(command);
    const char *name = command_word(command, word);
    const struct lab_command *row = lab_command_find(name);
    if (strcmp(name, "report") == 0)
        return strcmp(command_word(command, word + 1), "ladder") != 0;
    for (size_t i = 0; i < sizeof names / sizeof *names; i++)
        if (strcmp(name, names[i]) == 0)
            return true;
    return !row || row->act == act_schedule || session_only_looks(name);
}

static bool can_be_cloned(const struct session *session)
{
    struct command command;
    bool shared = session->made_with[0] || session->action_count || session->heard_count ||
                  session->heard_parts || session->wanted_count;
    if (shared || !session->floor || session->fork_open || session->failed || session->over ||
        session->options.branches || session->hidden || session->app.port_count)
        return false;
    for (uint32_t i = 0; i < session->peak_count; i++)
        if (!session->peaks[i].known) /* it would be counted by a replay */
            return false;
    for (uint32_t i = 0; i < session->line_count; i++) { /* earlier lines may have scheduled one */
        command_unpack(&command, session->lines[i]);
        if (!needs_no_history(&command))
            return false;
    }
    return true;
}

/* Returns a malloc'd copy, or NULL if `bytes` is 0. */
static void *duplicate(const void *from, size_t bytes)
{
    if (bytes == 0)
        return NULL;
    void *to = malloc(bytes);
    if (!to)
        abort();
    return memcpy(to, from, bytes);
}

#define LIST_OWN(list, count) ((list) = duplicate((list), (count) * sizeof *(list)))

/* Copies each list that session_close frees.  worlds_own copies the worlds. */
static void lists_own(struct session *session)
{
    session->script = duplicate(session->script, strlen(session->script) + 1);
    session->lines = duplicate(session->lines, session->line_count * sizeof(void *));
    for (uint32_t i = 0; i < session->line_count; i++) {
        const struct command_packed *line = session->lines[i];
        session->lines[i] = duplicate(line, (size_t)command_packed_bytes(line->count, line->used));
    }
    LIST_OWN(session->batches, session->batch_limit);
    LIST_OWN(session->marks, session->mark_limit);
    LIST_OWN(session->fork.marks, session->fork.marks ? session->fork.mark_count : 0);
    LIST_OWN(session->expectations, session->expectation_limit);
    LIST_OWN(session->expectation_times, session->expectation_time_limit);
    LIST_OWN(session->typed, session->typed_limit);
    LIST_OWN(session->counted, session->counted_limit);
    LIST_OWN(session->peaks, session->peak_limit);
    session->spof = NULL;
}

static struct world *world_clone(struct session *session, const struct world *from,
                                 struct outside *outside)
{
    struct error error;
    struct world *world = session_world_open(session, outside, &error);
    if (world)
        world_copy(world, from);
    return world;
}

/* False: memory is short.  The session can be closed in any case. */
static bool worlds_own(struct session *session, const struct session *from)
{
    struct error error;
    memset(session->outsides, 0, sizeof session->outsides);
    for (uint32_t i = 0; i < VARIANTS_MAX; i++) {
        session->variants[i].world = NULL;
        session->variants[i].history = NULL;
    }
    session->base = NULL;
    session->base_history = NULL;
    if (!(session->pool = history_pool_open(session->options.history_bytes)))
        return false;
    if (from->base &&
        (!(session->base = world_clone(session, from->base, NULL)) ||
         !(session->base_history = history_open(session->pool, session->base, HISTORY_NO_PAST))))
        return false;
    for (uint32_t i = 0; i < session->variant_count; i++) {
        struct variant *variant = &session->variants[i];
        variant->world = world_clone(session, from->variants[i].world, &session->outsides[i]);
        if (!variant->world || !session_world_remember(session, i, &error))
            return false;
        session_world_listen(session, i);
    }
    return true;
}

struct session *session_clone(const struct session *from, const struct session_options *options)
{
    if (!can_be_cloned(from))
        return NULL;
    struct session *session = duplicate(from, sizeof *from);
    session->options = *options;
    lists_own(session);
    if (worlds_own(session, from))
        return session;
    session_close(session);
    return NULL;
}
