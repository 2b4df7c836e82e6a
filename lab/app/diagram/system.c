/* Moves the selection through the components of the diagram. */
#include "lab/app/diagram/system.h"

#include <stdio.h>
#include <string.h>

#include "lab/app/diagram/health.h"
#include "lab/app/diagram/topology.h"

static bool is_ground(const struct part *part)
{
    return catalog[part->kind]->role == ROLE_GROUND;
}

/* Lists the components in the map's reading order, followed by machines and links, which are the
 * targets of power cuts and partitions. */
static uint32_t list_selection_order(const struct model *model,
                                     const struct part *order[LOOK_PARTS])
{
    struct topology topology;
    uint32_t count = 0;
    topology_take(&topology, &model->look, 0, NULL);
    for (; count < (uint32_t)topology.count; count++)
        order[count] = topology.nodes[count].part;
    for (uint32_t i = 0; i < model->look.part_count; i++)
        if (is_ground(&model->look.parts[i]))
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

void system_choose(struct model *model, const struct part *part)
{
    snprintf(model->selected, sizeof model->selected, "%s", part->name);
    model->row = model->scroll = 0;
    model->redraw = true;
}

void system_begin(struct model *model)
{
    const struct look *look = &model->look;
    const struct part *first = look->part_count ? look->parts : NULL;
    for (uint32_t i = look->part_count; i-- > 0;)
        if (catalog[look->parts[i].kind]->role == ROLE_SERVICE)
            first = &look->parts[i];
    snprintf(model->selected, sizeof model->selected, "%s", first ? first->name : "");
}

void system_step(struct model *model, int by)
{
    const struct part *order[LOOK_PARTS];
    uint32_t count = list_selection_order(model, order);
    if (!count)
        return;
    int64_t at = (int64_t)index_in_selection_order(order, count, model->selected) + by;
    system_choose(model, order[(at % count + count) % count]);
}

void system_next(struct model *model, int by)
{
    const struct part *order[LOOK_PARTS];
    struct illness problems[HEALTH_PROBLEMS_MAX];
    uint32_t count = list_selection_order(model, order),
             problem_count = health_find(model, problems), on_map = 0;
    while (on_map < count && !is_ground(order[on_map]))
        on_map++;
    if (!on_map)
        return;
    uint32_t at = index_in_selection_order(order, on_map, model->selected),
             step = by < 0 ? on_map - 1 : 1;
    for (uint32_t i = 1, next = at; i < on_map; i++) {
        next = (next + step) % on_map;
        for (uint32_t k = 0; k < problem_count; k++)
            if (problems[k].part == order[next]) {
                system_choose(model, order[next]);
                return;
            }
    }
    system_choose(model, order[(at + step) % on_map]);
}
