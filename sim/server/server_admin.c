/*
 * `tell SERVER WORDS`: what nginx answers about itself.
 *
 * stub_status is the page of ngx_http_stub_status_module; requests under way are Writing, the
 * connections that idle Waiting, the others Reading.
 */
#include <string.h>

#include "sim/server/server_state.h"

static void stub_status(const struct world *world, uint32_t id, struct text *text)
{
    const struct server *v = server_of(world, id);
    uint64_t writing = 0, waiting = 0;
    for (uint32_t i = 1; i <= v->channels.used; i++) {
        const struct channel *s = channel_at(world, v, i);
        writing += s->socket != 0 && s->jobs > 0 && s->state == CHANNEL_OPEN;
        waiting += s->socket != 0 && s->jobs == 0 && s->requests > 0;
    }
    text_printf(text, "Active connections: %" PRIu64, v->connections);
    text_add(text, " \nserver accepts handled requests\n ");
    text_printf(text, "%" PRIu64 " %" PRIu64 " %" PRIu64, v->accepted - v->accepted_before,
                v->accepted - v->accepted_before, v->requests - v->requests_before);
    text_printf(text, " \nReading: %" PRIu64 " Writing: %" PRIu64 " Waiting: %" PRIu64 " \n",
                v->connections - writing - waiting, writing, waiting);
}

bool server_tell(struct world *world, uint32_t id, const struct command *words, struct text *answer,
                 struct error *error)
{
    if (!component_at(world, id)->up)
        return error_set(error, ERROR_NOT_UP, 0, component_at(world, id)->name);
    if (words->count == 1 && strcmp(command_word(words, 0), "stub_status") == 0) {
        stub_status(world, id, answer);
        return true;
    }
    if (words->count == 2 && strcmp(command_word(words, 0), "GET") == 0 &&
        strcmp(command_word(words, 1), "/actuator/circuitbreakers") == 0) {
        mitigations_add_actuator(answer, world, id);
        return true;
    }
    if (jvm_tell(world, id, words, answer))
        return true;
    text_add(answer, "404 Not Found");
    return true;
}
