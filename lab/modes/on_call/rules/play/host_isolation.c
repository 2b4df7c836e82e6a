/*
 * Tracks the hosts that the player has isolated. `heal` undoes only that isolation, so links that
 * the fault cut stay cut.
 */
#include "lab/modes/on_call/rules/play/on_call_state.h"

#include <stdio.h>
#include <string.h>

#include "sim/net/way.h"

static bool is_cut(const struct world *world, uint32_t from, uint32_t to)
{
    uint32_t path = way_find(world, from, to);
    return path && way_at(world, path)->cut;
}

static void record_existing_cut(struct isolation *isolation, const struct world *world,
                                uint32_t from, uint32_t to)
{
    if (isolation->count == CUTS_MAX || !is_cut(world, from, to))
        return;
    isolation->cut_links[isolation->count][0] = from;
    isolation->cut_links[isolation->count++][1] = to;
}

void isolation_begin(struct oncall *oncall, const char *machine)
{
    const struct world *world = oncall_world(oncall);
    uint32_t id = component_find(world, machine);
    if (isolation_is_active(oncall, machine) || oncall->isolation_count == PENDING_CHANGES_MAX)
        return;
    struct isolation *isolation = &oncall->isolations[oncall->isolation_count++];
    memset(isolation, 0, sizeof *isolation);
    snprintf(isolation->machine, sizeof isolation->machine, "%s", machine);
    for (uint32_t other = 0; (other = component_next(world, other, KIND_MACHINE)) != 0;) {
        record_existing_cut(isolation, world, id, other);
        record_existing_cut(isolation, world, other, id);
    }
}

static int32_t isolation_find(const struct oncall *oncall, const char *machine)
{
    for (uint32_t i = 0; i < oncall->isolation_count; i++)
        if (strcmp(oncall->isolations[i].machine, machine) == 0)
            return (int32_t)i;
    return -1;
}

bool isolation_is_active(const struct oncall *oncall, const char *machine)
{
    return isolation_find(oncall, machine) >= 0;
}

void isolation_end(struct oncall *oncall, const char *machine)
{
    struct world *world = oncall_world(oncall);
    int32_t index = isolation_find(oncall, machine);
    if (index < 0)
        return;
    const struct isolation isolation = oncall->isolations[index];
    oncall->isolations[index] = oncall->isolations[--oncall->isolation_count];
    for (uint32_t i = 0; i < isolation.count; i++) {
        struct command cut;
        struct error error;
        command_of(&cut, "cut", component_at(world, isolation.cut_links[i][0])->name, "->",
                   component_at(world, isolation.cut_links[i][1])->name, (const char *)NULL);
        session_command(oncall->session, &cut, &error);
    }
}

void isolation_forget(struct oncall *oncall)
{
    for (uint32_t i = 0; i < oncall->isolation_count; i++)
        oncall->isolations[i].count = 0;
}
