/* Stores reference-counted route definitions in the arena. */
#include "sim/route/route.h"

static size_t definition_bytes(const struct route_definition *definition)
{
    return offsetof(struct route_definition, lines) +
           definition->line_count * sizeof(struct route_line);
}

ref route_definition_store(struct world *world, const struct route_definition *definition)
{
    ref at = arena_take(&world->region, definition_bytes(definition));
    if (at != 0) {
        memcpy(arena_at(&world->region, at), definition, definition_bytes(definition));
        route_definition_at(world, at)->references = 1;
    }
    return at;
}

void route_definition_release(struct world *world, ref definition)
{
    struct route_definition *stored = route_definition_at(world, definition);
    if (definition == 0 || --stored->references != 0)
        return;
    if (stored->route != 0) {
        ref *link = &route_of(world, stored->route)->definition;
        while (*link != definition)
            link = &route_definition_at(world, *link)->previous;
        *link = stored->previous;
    }
    for (unsigned i = 0; i < stored->line_count; i++)
        string_give(world, stored->lines[i].text);
    arena_give(&world->region, definition, definition_bytes(stored));
}
