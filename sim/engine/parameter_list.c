/*
 * Parses and stores list-valued parameters, such as 1s,200ms. Each distinct list is stored once,
 * for the lifetime of the world.
 */
#include <string.h>

#include "sim/engine/need.h"
#include "sim/engine/world.h"

/* No scalar value has these top two bits, because a scalar is either at most INT64_MAX or all
 * ones. */
#define LIST_MARK    (2ull << 62)
#define NOT_A_SCALAR LIST_MARK

struct list {
    uint64_t count;
    uint64_t as_scalar; /* the value as a single number, because 1,500 is ambiguous */
    uint64_t items[PARAMETER_LIST_MOST];
};

bool parameter_is_list(uint64_t value)
{
    return value >> 62 == LIST_MARK >> 62;
}

static const struct list *list_of(const struct world *world, uint64_t value)
{
    return vector_at(&world->region, &world->lists, (uint32_t)value);
}

static bool intern_parameter_list(struct world *world, const struct list *list, uint64_t *number)
{
    uint32_t index = 0;
    while (index < world->lists.count && memcmp(list_of(world, index), list, sizeof *list) != 0)
        index++;
    *number = LIST_MARK | index;
    if (index < world->lists.count)
        return true;
    struct list *stored = vector_push(&world->region, &world->lists, sizeof *list);
    if (stored)
        *stored = *list;
    return stored != NULL;
}

/* Detects a thousands separator, as in 1,000. No list item starts with 0 followed by another
 * digit. */
static bool has_thousands_separator(const char *input)
{
    for (; (input = strstr(input, ",0")) != NULL; input++)
        if (input[2] >= '0' && input[2] <= '9')
            return true;
    return false;
}

bool parameter_parse_list(struct world *world, const struct parameter *row, const char *words,
                          uint64_t *number, struct error *error)
{
    struct list list = {0};
    struct error ignored;
    if (row->unit == UNIT_TEXT || !strchr(words, ',') || has_thousands_separator(words))
        return parameter_parse(world, row, words, number, error);
    bool is_scalar = parameter_parse(world, row, words, &list.as_scalar, &ignored);
    list.as_scalar = is_scalar ? list.as_scalar : NOT_A_SCALAR;
    for (const char *at = words; at != NULL; at = strchr(at, ',') ? strchr(at, ',') + 1 : NULL) {
        char item[64];
        text_add_bytes(&TEXT(item), at, strcspn(at, ","));
        if (list.count == PARAMETER_LIST_MOST)
            return parameter_parse(world, row, words, number, error);
        if (!parameter_parse(world, row, item, &list.items[list.count++], error)) {
            *number = list.as_scalar;
            return is_scalar;
        }
    }
    return intern_parameter_list(world, &list, number) || need_room(world, error);
}

bool parameter_item(const struct world *world, uint64_t value, unsigned i, unsigned count,
                    uint64_t *item)
{
    *item = value;
    if (!parameter_is_list(value))
        return true;
    const struct list *list = list_of(world, value);
    bool is_scalar = list->count != count && list->as_scalar != NOT_A_SCALAR;
    *item = is_scalar ? list->as_scalar : list->items[i < list->count ? i : 0];
    return is_scalar || list->count == count;
}

void parameter_add_list(struct text *text, const struct world *world, const struct parameter *row,
                        uint64_t value)
{
    const struct list *list = list_of(world, value);
    for (unsigned i = 0; i < list->count; i++) {
        text_add(text, i != 0 ? "," : "");
        value_add_exact(text, list->items[i], row->unit, row->named);
    }
}

bool parameter_is_set_to(const struct world *world, uint32_t id, const char *name,
                         const char *values)
{
    const struct kind *kind = component_kind(world, id);
    const int index = parameter_find(kind, name);
    char current[NAME_BYTES] = "";
    if (index < 0)
        return false;
    parameter_add(&TEXT(current), world, &kind->parameters[index],
                  parameter_get(world, id, (unsigned)index));
    return list_has(values, current);
}
