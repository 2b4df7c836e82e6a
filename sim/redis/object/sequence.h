/*
 * A sequence of fixed-size items that supports insertion and removal at any position. It holds the
 * elements of a list, or the members of a sorted set in order.
 *
 * The items are stored in chunks, so an insertion or removal moves the items of only one chunk.
 * Redis divides a list into listpacks in the same way. For a list, the owner decides where each
 * chunk ends and maintains its weight.
 */
#ifndef SIM_REDIS_OBJECT_SEQUENCE_H
#define SIM_REDIS_OBJECT_SEQUENCE_H

#include "sim/engine/region.h"

struct sequence_chunk {
    ref items;
    uint32_t first, count, capacity; /* There can be free slots before and after the items. */
    uint32_t weight;                 /* Maintained by the owner. */
};

struct sequence {
    struct vector chunks; /* struct sequence_chunk; no chunk is empty. */
    uint32_t item_bytes;  /* Must be set before the first insertion. */
    uint32_t count;
};

struct sequence_position {
    uint32_t chunk, item; /* `item` is the index within the chunk. */
};

static inline struct sequence_chunk *sequence_chunk(const struct region *region,
                                                    const struct sequence *sequence, uint32_t i)
{
    return vector_at(region, &sequence->chunks, i);
}
static inline void *sequence_item(const struct region *region, const struct sequence *sequence,
                                  struct sequence_position position)
{
    const struct sequence_chunk *chunk = sequence_chunk(region, sequence, position.chunk);
    return (char *)arena_at(region, chunk->items) +
           (uint64_t)(chunk->first + position.item) * sequence->item_bytes;
}

/* Returns the position of item `index`. If `index` equals the count, returns the position after
 * the last item. */
struct sequence_position sequence_find(const struct region *region, const struct sequence *sequence,
                                       uint32_t index);
/* Returns the number of items before a position. */
uint32_t sequence_index(const struct region *region, const struct sequence *sequence,
                        struct sequence_position position);
/* Advances to the next item. Returns false if there is none. */
bool sequence_next(const struct region *region, const struct sequence *sequence,
                   struct sequence_position *position);
/* Moves to the previous item. Returns false if there is none. */
bool sequence_previous(const struct region *region, const struct sequence *sequence,
                       struct sequence_position *position);

/* Inserts a zeroed item before the one at *position and sets *position to the new item. If the
 * chunk already has `max_items` items, it is split first, or a new chunk is started at either
 * end of the sequence. Returns NULL if the region is full. */
void *sequence_insert(struct region *region, struct sequence *sequence,
                      struct sequence_position *position, uint32_t max_items);
/* Inserts a zeroed item as the only item of a new chunk, which precedes the chunk `before`. */
void *sequence_insert_chunk(struct region *region, struct sequence *sequence, uint32_t before);
void sequence_remove(struct region *region, struct sequence *sequence,
                     struct sequence_position position);
/* Moves the items from `position` onward into a new next chunk. The owner must set both weights. */
bool sequence_split_chunk(struct region *region, struct sequence *sequence,
                          struct sequence_position position);
/* Appends the items of the next chunk to this chunk. The owner must update its weight. */
bool sequence_merge_chunks(struct region *region, struct sequence *sequence, uint32_t chunk);
void sequence_clear(struct region *region, struct sequence *sequence);

#endif
