/* A session of its own that goes on from where one variant of another stands. */
#include "lab/base/errors.h"
#include "lab/session/session_state.h"

#include <stdlib.h>
#include <string.h>

/* What is scheduled for this variant by its name still acts; what is for others is dropped. */
static void names_take(struct session *to, const struct session *from, uint32_t variant)
{
    strcpy(to->kept, from->forked ? from->variants[variant].name : from->kept);
    to->ended_count = from->ended_count;
    memcpy(to->ended, from->ended, sizeof to->ended);
    for (uint32_t i = 0; from->forked && i < from->variant_count; i++)
        if (i != variant && to->ended_count < VARIANTS_MAX)
            strcpy(to->ended[to->ended_count++], from->variants[i].name);
}

/* Closes a session, and keeps its first world if a copy of `from` fits it; NULL otherwise. */
static struct world *world_inherit(struct session *spent, const struct session *from)
{
    struct world *world = NULL;
    if (spent && spent->variant_count && spent->world_size.bytes == from->world_size.bytes &&
        memcmp(&spent->world_size.limits, &from->world_size.limits,
               sizeof from->world_size.limits) == 0) {
        world = spent->variants[0].world;
        spent->variants[0].world = NULL;
    }
    session_close(spent);
    return world;
}

struct session *session_copy(const struct session *from, uint32_t variant,
                             const struct session_options *options, struct error *error)
{
    return session_copy_over(NULL, from, variant, options, error);
}

struct session *session_copy_over(struct session *spent, const struct session *from,
                                  uint32_t variant, const struct session_options *options,
                                  struct error *error)
{
    struct session *session = calloc(1, sizeof *session);
    memset(error, 0, sizeof *error);
    if (!session || !(session->script = calloc(1, 1))) {
        free(session);
        session_close(spent);
        error_set(error, ERROR_WORLD_MEMORY, 0, NULL, NULL, NULL, NULL);
        return NULL;
    }
    session->options = *options;
    session->world_size = from->world_size;
    session->variants[0].world = world_inherit(spent, from);
    if (session->variants[0].world)
        session->variants[0].world->outside = &session->outsides[0];
    else
        session->variants[0].world = session_world_open(session, &session->outsides[0], error);
    if (!session->variants[0].world) {
        session_close(session);
        return NULL;
    }
    session->variant_count = 1;
    world_copy(session->variants[0].world, from->variants[variant].world);
    session_world_listen(session, 0);
    names_take(session, from, variant);
    if (options->sample_ns)
        session->next_sample_ns =
            (session_now(session) / options->sample_ns + 1) * options->sample_ns;
    return session;
}

bool session_only_looks(const char *name)
{
    static const char *const names[] = {"run",  "expect", "goal",  "print",
                                        "show", "watch",  "report"};
    for (size_t i = 0; i < sizeof names / sizeof *names; i++)
        if (strcmp(name, names[i]) == 0)
            return true;
    return false;
}

bool session_is_told(struct session *session)
{
    struct shared_deed deed;
    for (uint32_t i = 0; i < session->variant_count; i++)
        if (session->held[i].waits || shared_deed(session, i, &deed))
            return false;
    for (uint32_t i = session->cursor; i < session->line_count; i++)
        if (!session_only_looks(command_packed_word(session->lines[i], 0)))
            return false;
    return true;
}
