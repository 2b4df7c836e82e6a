/* Looks up and reads the metrics of components. */
#include "sim/engine/world.h"

bool metric_read(struct world *world, uint32_t id, unsigned metric, struct value *value)
{
    const struct metric *definition = &component_kind(world, id)->metrics[metric];
    memset(value, 0, sizeof *value);
    value->unit = definition->unit;
    if (definition->read)
        return definition->read(world, id, value);
    uint64_t number;
    memcpy(&number, (const char *)component_state(world, id) + definition->offset, sizeof number);
    value->number = (int64_t)number;
    return true;
}

/* Screens call this thousands of times per second, so it compares the first letter first, which
 * rules out most names. */
int metric_find(const struct kind *kind, const char *name)
{
    for (int i = 0; i < kind_metric_count(kind); i++)
        if ((kind->metrics[i].name[0] | ' ') == (name[0] | ' ') &&
            text_same_key(kind->metrics[i].name, name))
            return i;
    return -1;
}

bool metric_read_by_name(struct world *world, uint32_t id, const char *name, struct value *value)
{
    int index = metric_find(component_kind(world, id), name);
    return index >= 0 && metric_read(world, id, (unsigned)index, value);
}

int64_t metric_by_name(struct world *world, uint32_t id, const char *name)
{
    struct value value;
    return metric_read_by_name(world, id, name, &value) ? value.number : 0;
}

bool metric_read_up(struct world *world, uint32_t id, struct value *value)
{
    return metric_result(value, component_at(world, id)->up);
}

unsigned component_metric_count(const struct world *world, uint32_t id)
{
    const struct kind *kind = component_kind(world, id);
    unsigned custom_count = 0;
    while (kind->own_metric && kind->own_metric(world, id, custom_count))
        custom_count++;
    return kind_metric_count(kind) + custom_count;
}

const char *component_metric_name(const struct world *world, uint32_t id, unsigned metric)
{
    const struct kind *kind = component_kind(world, id);
    return metric < kind_metric_count(kind)
               ? kind->metrics[metric].name
               : kind->own_metric(world, id, metric - kind_metric_count(kind));
}

int component_metric_find(const struct world *world, uint32_t id, const char *name)
{
    const struct kind *kind = component_kind(world, id);
    int index = metric_find(kind, name);
    const char *custom_name;
    /* sold-out and sold_out may both exist, so the exact spelling wins. */
    for (unsigned i = 0; kind->own_metric && (custom_name = kind->own_metric(world, id, i)); i++)
        if (strcmp(custom_name, name) == 0 || (index < 0 && text_same_key(custom_name, name)))
            index = (int)(kind_metric_count(kind) + i);
    return index;
}
