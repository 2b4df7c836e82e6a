/* Moves the selection through the components of the diagram. */
#include "lab/app/diagram/system.h"

#include <stdio.h>
#include <string.h>

#include "lab/app/diagram/topology.h"
#include "lab/app/model/screens.h"

#define SYSTEM_MAX_TAB_STOPS 16

/* Lists the components in the map's reading order, followed by machines and links, which are the
 * targets of power cuts and partitions. */
static uint32_t list_selection_order(const struct model *model,
                                     const struct part *order[LOOK_PARTS], bool with_hosts)
{
    struct topology topology;
    uint32_t count = 0;
    topology_build(&topology, &model->look, 0, NULL);
    for (; count < (uint32_t)topology.count; count++)
        order[count] = topology.nodes[count].component;
    for (uint32_t i = 0; with_hosts && i < model->look.part_count; i++)
        if (catalog[model->look.parts[i].kind]->role == ROLE_GROUND)
            order[count++] = &model->look.parts[i];
    return count;
}

static uint32_t index_in_selection_order(const struct part *const *order, uint32_t count,
                                         const char *name)
{
    for (uint32_t i = 0; i < count; i++)
        if (strcmp(order[i]->name, name) == 0)
            return i;
    return 0;
}

void diagram_select(struct model *model, const struct part *component)
{
    snprintf(model->selected, sizeof model->selected, "%s", component->name);
    model->row = model->scroll = 0;
    model->redraw = true;
}

void diagram_select_default(struct model *model)
{
    const struct look *snapshot = &model->look;
    const struct part *first = snapshot->part_count ? snapshot->parts : NULL;
    for (uint32_t i = snapshot->part_count; i-- > 0;)
        if (catalog[snapshot->parts[i].kind]->role == ROLE_SERVICE)
            first = &snapshot->parts[i];
    snprintf(model->selected, sizeof model->selected, "%s", first ? first->name : "");
}

void diagram_move_selection(struct model *model, int by)
{
    const struct part *order[LOOK_PARTS];
    uint32_t count = list_selection_order(model, order, true);
    if (!count)
        return;
    int64_t at = (int64_t)index_in_selection_order(order, count, model->selected) + by;
    diagram_select(model, order[(at % count + count) % count]);
}

/* A caller that is cut off from a running component counts too. */
static bool system_is_unhealthy(const struct look *snapshot, const struct part *component)
{
    for (uint32_t i = 0; i < snapshot->call_count; i++) {
        const struct look_call *call = &snapshot->calls[i];
        const struct part *to = look_part_id(snapshot, call->to);
        if (call->cut && call->from == component->id && to && to->up)
            return true;
    }
    return part_is_stopped(component) ||
           (!component->hides && (component->full || component->facts.service > SERVICE_NORMAL));
}

void system_next(struct model *model, int by)
{
    const struct part *order[LOOK_PARTS];
    const uint32_t count = list_selection_order(model, order, false);
    if (!count)
        return;

    const uint32_t at = index_in_selection_order(order, count, model->selected);
    /* A sandbox of a few components would otherwise trap Tab among those of a dead host. */
    const bool prefers_unhealthy =
        count > SYSTEM_MAX_TAB_STOPS || !(model->screen->shows & SHOWS_WORLD);
    const uint32_t step = by < 0 ? count - 1 : 1;
    uint32_t next = (at + step) % count;
    while (prefers_unhealthy && next != at && !system_is_unhealthy(&model->look, order[next]))
        next = (next + step) % count;
    diagram_select(model, order[next == at ? (at + step) % count : next]);
}
