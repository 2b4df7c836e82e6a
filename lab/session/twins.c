/*
 * Twins: which two of the variants are looked at, and what was done to one of them alone.
 */
#include "lab/session/twins.h"

#include <string.h>

#include "lab/session/session_state.h"
#include "sim/engine/need.h"

bool act_twins(struct session *session, struct call *call)
{
    const struct command *command = call->command;
    int32_t pair[2];
    if (!need_count(command, 3, 3, lab_command_find("twins")->usage, call->error))
        return false;
    for (unsigned k = 0; k < 2; k++) {
        const char *name = command_word(command, k + 1);
        pair[k] = variant_find(session, name, strlen(name));
        if (pair[k] < 0)
            return variant_unknown(session, name, strlen(name), k + 1, call->error);
    }
    if (pair[0] == pair[1])
        return error_set(call->error, ERROR_NAME_TAKEN, 2, command_word(command, 2));
    session->pair[0] = (uint32_t)pair[0];
    session->pair[1] = (uint32_t)pair[1];
    return true;
}

bool session_pair(const struct session *session, uint32_t pair[2])
{
    memcpy(pair, session->pair, sizeof session->pair);
    return session->forked && session->variant_count > 1;
}

const struct world *session_split_world(const struct session *session)
{
    return session->forked && !session->fork.of_file ? session->base : NULL;
}

/* Was it said to all at once?  Each has it then, at the same time. */
static bool said_to_all(const struct session *session, const struct shared_action *action)
{
    uint32_t count = 0;
    for (uint32_t i = session->fork.typed; i < session->typed_count; i++) {
        const struct shared_action *other = &session->typed[i];
        count += other->time_ns == action->time_ns && strcmp(other->name, action->name) != 0 &&
                 memcmp(&other->command, &action->command, sizeof action->command) == 0;
    }
    return count > 0;
}

/* `set red a=1 b=2` changes two things. */
static uint32_t things_in(const struct command *command)
{
    bool set = strcmp(command_word(command, 0), "set") == 0 && command->count > 2;
    return set ? command->count - 2u : 1;
}

void session_each_change(const struct session *session, uint32_t variant, change_found *found,
                         void *user)
{
    const struct variant *of = &session->variants[variant];
    struct command own;
    struct error error;
    if (of->change[0]) {
        if (!language_split(&own, of->change, 0, &error))
            own.count = 0;
        found(user, &own, of->change);
    }
    for (uint32_t i = session->fork.typed; session->forked && i < session->typed_count; i++) {
        const struct shared_action *action = &session->typed[i];
        char line[2 * COMMAND_BYTES];
        if (strcmp(action->name, of->name) != 0 || said_to_all(session, action))
            continue;
        language_join(&TEXT_CLEARED(line), &action->command);
        found(user, &action->command, line);
    }
}

struct change_list {
    struct text *text;
    uint32_t count;
};

static void append_change(void *user, const struct command *command, const char *line)
{
    struct change_list *list = user;
    text_add(list->text, list->count ? "; " : "");
    text_add(list->text, line);
    list->count += things_in(command);
}

uint32_t session_change(const struct session *session, uint32_t variant, struct text *text)
{
    struct change_list list = {.text = text};
    text_clear(text);
    session_each_change(session, variant, append_change, &list);
    return list.count;
}
