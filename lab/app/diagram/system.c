/* Moves the selection through the components of the diagram. */
#include "lab/app/diagram/system.h"

#include <stdio.h>
#include <string.h>

#include "lab/app/diagram/health.h"
#include "lab/app/diagram/topology.h"

static bool is_infrastructure(const struct part *component)
{
    return catalog[component->kind]->role == ROLE_GROUND;
}

/* Lists the components in the map's reading order, followed by machines and links, which are the
 * targets of power cuts and partitions. */
static uint32_t list_selection_order(const struct model *model,
                                     const struct part *order[LOOK_PARTS])
{
    struct topology topology;
    uint32_t count = 0;
    topology_build(&topology, &model->look, 0, NULL);
    for (; count < (uint32_t)topology.count; count++)
        order[count] = topology.nodes[count].component;
    for (uint32_t i = 0; i < model->look.part_count; i++)
        if (is_infrastructure(&model->look.parts[i]))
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
    uint32_t count = list_selection_order(model, order);
    if (!count)
        return;
    int64_t at = (int64_t)index_in_selection_order(order, count, model->selected) + by;
    diagram_select(model, order[(at % count + count) % count]);
}

void system_next(struct model *model, int by)
{
    const struct part *order[LOOK_PARTS];
    struct health_problem problems[HEALTH_PROBLEMS_MAX];
    uint32_t count = list_selection_order(model, order),
             problem_count = health_find_problems(model, problems), map_count = 0;
    while (map_count < count && !is_infrastructure(order[map_count]))
        map_count++;
    if (!map_count)
        return;
    uint32_t at = index_in_selection_order(order, map_count, model->selected),
             step = by < 0 ? map_count - 1 : 1;
    for (uint32_t i = 1, next = at; i < map_count; i++) {
        next = (next + step) % map_count;
        for (uint32_t k = 0; k < problem_count; k++)
            if (problems[k].component == order[next]) {
                diagram_select(model, order[next]);
                return;
            }
    }
    diagram_select(model, order[(at + step) % map_count]);
}
