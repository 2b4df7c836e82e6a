/* Looks up a command verb, its flags and its effect. */
#include "sim/engine/verb.h"

#include <string.h>

const struct verb *verb_find(const char *name)
{
    for (const struct verb *verb = verbs; verb->name; verb++)
        if (strcmp(verb->name, name) == 0)
            return verb;
    return NULL;
}

bool verb_has_flags(const char *name, uint32_t flags)
{
    const struct verb *verb = verb_find(name);
    return verb && (verb->flags & flags);
}

enum verb_effect command_effect(const struct command *command)
{
    const struct verb *verb = verb_find(command_word(command, 0));
    const char *amount = command_word(command, 2);
    if (!verb)
        return EFFECT_CHANGE;
    if (!verb->neutral || strncmp(amount, verb->neutral, strlen(verb->neutral)) != 0)
        return verb->effect;
    /* Only a unit or a fraction of zeros may follow: 0% and x1.0 are neutral, but x10 is not. */
    amount += strlen(verb->neutral);
    if (*amount == '.')
        for (amount++; *amount == '0';)
            amount++;
    return *amount >= '0' && *amount <= '9' ? verb->effect : EFFECT_RECOVERY;
}
