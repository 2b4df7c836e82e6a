/*
 * A long row of equal items that grows and shrinks anywhere: the elements of a list, and those of a
 * sorted set in their order.
 *
 * It stands in pieces, and only one of them moves when an item comes or goes.  A list of Redis is
 * cut into listpacks just so; its owner then says where a piece ends, and keeps its weight.
 */
#ifndef SIM_REDIS_OBJECT_SEQUENCE_H
#define SIM_REDIS_OBJECT_SEQUENCE_H

#include "sim/engine/region.h"

struct sequence_piece {
    ref items;
    uint32_t first, count, limit; /* free places are before and behind */
    uint32_t weight;              /* its owner's */
};

struct sequence {
    struct vector pieces; /* struct sequence_piece, none of them empty */
    uint32_t item_bytes;  /* set before the first item comes */
    uint32_t count;
};

struct sequence_place {
    uint32_t piece, item; /* item: within the piece */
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

/* Where the item `index` stands; of `count` the place behind the last one. */
struct sequence_place sequence_find(const struct region *region, const struct sequence *sequence,
                                    uint32_t index);
/* The number of items before a place. */
uint32_t sequence_index(const struct region *region, const struct sequence *sequence,
                        struct sequence_place place);
/* To the next item; false: that was the last. */
bool sequence_next(const struct region *region, const struct sequence *sequence,
                   struct sequence_place *place);
/* To the one before; false: that was the first. */
bool sequence_previous(const struct region *region, const struct sequence *sequence,
                       struct sequence_place *place);

/* A zeroed item before the one at *place, which becomes its place.  A piece of `most` items is cut
 * before.  NULL: the region is full. */
void *sequence_insert(struct region *region, struct sequence *sequence,
                      struct sequence_place *place, uint32_t most);
/* The same as the only item of a new piece that stands before the piece `before`. */
void *sequence_insert_piece(struct region *region, struct sequence *sequence, uint32_t before);
void sequence_remove(struct region *region, struct sequence *sequence, struct sequence_place place);
/* What stands from a place on becomes the next piece; both weights are its owner's to set. */
bool sequence_cut(struct region *region, struct sequence *sequence, struct sequence_place place);
/* The items of the next piece come to the end of this one; its weight is its owner's to set. */
bool sequence_join(struct region *region, struct sequence *sequence, uint32_t piece);
void sequence_clear(struct region *region, struct sequence *sequence);

#endif
