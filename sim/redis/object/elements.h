/* Access to a list's elements, which are the items of its sequence. */
#ifndef SIM_REDIS_OBJECT_ELEMENTS_H
#define SIM_REDIS_OBJECT_ELEMENTS_H

#include "sim/redis/object/object.h"

struct element {
    ref at;
    uint32_t bytes;
};

static inline struct string element_at(const struct region *region, const struct object *list,
                                       struct sequence_position position)
{
    const struct element *element = sequence_item(region, &list->order, position);
    return (struct string){arena_at(region, element->at), element->bytes};
}

#endif
