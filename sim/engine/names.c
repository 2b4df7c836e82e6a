/* Interns the names that routes use. The table is searched only while a route is being defined. */
#include "sim/engine/names.h"

static const struct {
    const char *text;
    enum refusal refusal;
} builtin[NAME_FIRST_CUSTOM] = {{"", 0},
                                {"ok", 0},
                                {"timeout", REFUSED_TIMED_OUT},
                                {"lock-timeout", REFUSED_LOCK_TIMEOUT},
                                {"duplicate-key", REFUSED_DUPLICATE_KEY},
                                {"deadlock", REFUSED_DEADLOCK},
                                {"conflict", REFUSED_CONFLICT},
                                {"refused", REFUSED_ERROR},
                                {"error", REFUSED_THROWN}};

static ref *string_of(const struct world *world, uint32_t index)
{
    return vector_at(&world->region, &world->names, index);
}

const char *name_text(const struct world *world, name_id name)
{
    return name < NAME_FIRST_CUSTOM
               ? builtin[name].text
               : string_at(world, *string_of(world, (uint32_t)name - NAME_FIRST_CUSTOM));
}

name_id name_lookup(const struct world *world, const char *name)
{
    for (uint32_t i = NAME_OK; i < NAME_FIRST_CUSTOM + world->names.count; i++)
        if (strcmp(name_text(world, (name_id)i), name) == 0)
            return (name_id)i;
    return NAME_NONE;
}

name_id name_intern(struct world *world, const char *name)
{
    name_id found = name_lookup(world, name);
    uint32_t next_id = NAME_FIRST_CUSTOM + world->names.count;
    if (found != NAME_NONE || next_id >= UINT16_MAX)
        return found;
    ref *string = vector_push(&world->region, &world->names, sizeof *string);
    if (string == NULL)
        return NAME_NONE;
    *string = string_take(world, name);
    return (name_id)next_id;
}

name_id name_of_refusal(enum refusal refusal)
{
    for (unsigned name = NAME_TIMEOUT; name < NAME_REFUSED; name++)
        if (builtin[name].refusal == refusal)
            return (name_id)name;
    return NAME_REFUSED;
}

enum refusal refusal_of_name(name_id error)
{
    return builtin[error < NAME_FIRST_CUSTOM ? error : NAME_ERROR].refusal;
}
