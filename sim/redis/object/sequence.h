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

struct sequence_piece {
    ref items;
    uint32_t first, count, limit; /* There can be free slots before and after the items. */
    uint32_t weight;              /* Maintained by the owner. */
};

struct sequence {
    struct vector pieces; /* struct sequence_chunk; no chunk is empty. */
    uint32_t item_bytes;  /* Must be set before the first insertion. */
    uint32_t count;
};

struct sequence_place {
    uint32_t piece, item; /* `item` is the index within the chunk. */
};

static inline struct sequence_piece *sequence_piece(const struct region *region,
                                                    const struct sequence *sequence, uint32_t i)
{
    return vector_at(region, &sequence->pieces, i);
}
static inline void *sequence_item(const struct region *region, const struct sequence *sequence,
                                  struct sequence_place place)
{
    const struct sequence_piece *piece = sequence_piece(region, sequence, place.piece);
    return (char *)arena_at(region, piece->items) +
           (uint64_t)(piece->first + place.item) * sequence->item_bytes;
}

/* Returns the position of item `index`. If `index` equals the count, returns the position after
 * the last item. */
struct sequence_place sequence_find(const struct region *region, const struct sequence *sequence,
                                    uint32_t index);
/* Returns the number of items before a position. */
uint32_t sequence_index(const struct region *region, const struct sequence *sequence,
                        struct sequence_place place);
/* Advances to the next item. Returns false if there is none. */
bool sequence_next(const struct region *region, const struct sequence *sequence,
                   struct sequence_place *place);
/* Moves to the previous item. Returns false if there is none. */
bool sequence_previous(const struct region *region, const struct sequence *sequence,
                       struct sequence_place *place);

/* Inserts a zeroed item before the one at *position and sets *position to the new item. If the
 * chunk already has `max_items` items, it is split first, or a new chunk is started at either
 * end of the sequence. Returns NULL if the region is full. */
void *sequence_insert(struct region *region, struct sequence *sequence,
                      struct sequence_place *place, uint32_t max_items);
/* Inserts a zeroed item as the only item of a new chunk, which precedes the chunk `before`. */
void *sequence_insert_piece(struct region *region, struct sequence *sequence, uint32_t before);
void sequence_remove(struct region *region, struct sequence *sequence, struct sequence_place place);
/* Moves the items from `position` onward into a new next chunk. The owner must set both weights. */
bool sequence_cut(struct region *region, struct sequence *sequence, struct sequence_place place);
/* Appends the items of the next chunk to this chunk. The owner must update its weight. */
bool sequence_join(struct region *region, struct sequence *sequence, uint32_t piece);
void sequence_clear(struct region *region, struct sequence *sequence);

#endif
