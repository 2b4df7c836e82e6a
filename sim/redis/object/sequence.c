/* Implements a sequence of fixed-size items that is stored in chunks. See sequence.h. */
#include "sim/redis/object/sequence.h"

#define FIRST_ITEMS 4u

static char *items_of(const struct region *region, const struct sequence *sequence,
                      const struct sequence_piece *piece, uint32_t item)
{
    return (char *)arena_at(region, piece->items) + (uint64_t)item * sequence->item_bytes;
}

/* --- Lookup ----------------------------------------------------------------------------------- */

struct sequence_place sequence_find(const struct region *region, const struct sequence *sequence,
                                    uint32_t index)
{
    uint32_t pieces = sequence->pieces.count, left = sequence->count - index;
    if (pieces == 0)
        return (struct sequence_place){0};
    if (index <= left) {
        uint32_t i = 0;
        while (i + 1 < pieces && index >= sequence_piece(region, sequence, i)->count)
            index -= sequence_piece(region, sequence, i++)->count;
        return (struct sequence_place){i, index};
    }
    uint32_t i = pieces - 1;
    while (left > sequence_piece(region, sequence, i)->count)
        left -= sequence_piece(region, sequence, i--)->count;
    return (struct sequence_place){i, sequence_piece(region, sequence, i)->count - left};
}

uint32_t sequence_index(const struct region *region, const struct sequence *sequence,
                        struct sequence_place place)
{
    uint32_t index = place.item;
    for (uint32_t i = 0; i < place.piece; i++)
        index += sequence_piece(region, sequence, i)->count;
    return index;
}

bool sequence_next(const struct region *region, const struct sequence *sequence,
                   struct sequence_place *place)
{
    if (++place->item < sequence_piece(region, sequence, place->piece)->count)
        return true;
    place->item = 0;
    return ++place->piece < sequence->pieces.count;
}

bool sequence_previous(const struct region *region, const struct sequence *sequence,
                       struct sequence_place *place)
{
    if (place->item == 0 && place->piece == 0)
        return false;
    if (place->item == 0)
        place->item = sequence_piece(region, sequence, --place->piece)->count;
    place->item--;
    return true;
}

/* --- Chunks ----------------------------------------------------------------------------------- */

/* Inserts an empty chunk before the chunk `before`. Returns NULL if the region is full. */
static struct sequence_piece *piece_new(struct region *region, struct sequence *sequence,
                                        uint32_t before, uint32_t limit)
{
    ref items = arena_take(region, (uint64_t)limit * sequence->item_bytes);
    if (items == 0 || vector_push(region, &sequence->pieces, sizeof(struct sequence_piece)) == NULL)
        return NULL;
    struct sequence_piece *piece = sequence_piece(region, sequence, before);
    memmove(piece + 1, piece, (sequence->pieces.count - 1 - before) * sizeof *piece);
    *piece = (struct sequence_piece){.items = items, .limit = limit};
    return piece;
}

static void piece_remove(struct region *region, struct sequence *sequence, uint32_t i)
{
    struct sequence_piece *piece = sequence_piece(region, sequence, i);
    arena_give(region, piece->items, (uint64_t)piece->limit * sequence->item_bytes);
    uint32_t last = --sequence->pieces.count;
    memmove(piece, piece + 1, (last - i) * sizeof *piece);
    *sequence_piece(region, sequence, last) = (struct sequence_piece){0};
}

/* Doubles the capacity, and leaves the free space on the side where the next item will go. */
static bool piece_grow(struct region *region, struct sequence *sequence,
                       struct sequence_piece *piece, bool in_front)
{
    uint32_t limit = piece->limit * 2, first = in_front ? limit - piece->count : 0;
    ref items = arena_take(region, (uint64_t)limit * sequence->item_bytes);
    if (items == 0)
        return false;
    struct sequence_piece larger = *piece;
    larger.items = items;
    larger.limit = limit;
    larger.first = first;
    memcpy(items_of(region, sequence, &larger, first),
           items_of(region, sequence, piece, piece->first),
           (uint64_t)piece->count * sequence->item_bytes);
    arena_give(region, piece->items, (uint64_t)piece->limit * sequence->item_bytes);
    *piece = larger;
    return true;
}

bool sequence_cut(struct region *region, struct sequence *sequence, struct sequence_place place)
{
    uint32_t moved = sequence_piece(region, sequence, place.piece)->count - place.item;
    uint32_t limit = FIRST_ITEMS;
    while (limit <= moved)
        limit *= 2;
    struct sequence_piece *to = piece_new(region, sequence, place.piece + 1, limit);
    if (to == NULL)
        return false;
    struct sequence_piece *from = to - 1;
    char *at = items_of(region, sequence, from, from->first + place.item);
    memcpy(items_of(region, sequence, to, 0), at, (uint64_t)moved * sequence->item_bytes);
    memset(at, 0, (uint64_t)moved * sequence->item_bytes);
    to->count = moved;
    from->count = place.item;
    return true;
}

bool sequence_join(struct region *region, struct sequence *sequence, uint32_t piece)
{
    struct sequence_piece *to = sequence_piece(region, sequence, piece);
    const struct sequence_piece *from = to + 1;
    while (to->first + to->count + from->count > to->limit)
        if (!piece_grow(region, sequence, to, false))
            return false;
    memcpy(items_of(region, sequence, to, to->first + to->count),
           items_of(region, sequence, from, from->first),
           (uint64_t)from->count * sequence->item_bytes);
    to->count += from->count;
    piece_remove(region, sequence, piece + 1);
    return true;
}

/* --- Items ------------------------------------------------------------------------------------ */

/* Opens a zeroed slot before `item`. The shorter side moves if there is room on that side. */
static char *piece_open_slot(struct region *region, struct sequence *sequence,
                             struct sequence_piece *piece, uint32_t item)
{
    bool in_front = item < piece->count - item;
    bool room_before = piece->first > 0, room_after = piece->first + piece->count < piece->limit;
    uint64_t bytes = sequence->item_bytes;
    if (!room_before && !room_after) {
        if (!piece_grow(region, sequence, piece, in_front))
            return NULL;
        room_before = piece->first > 0;
        room_after = !room_before;
    }
    if (room_before && (in_front || !room_after)) {
        char *at = items_of(region, sequence, piece, --piece->first);
        memmove(at, at + bytes, item * bytes);
    } else {
        char *at = items_of(region, sequence, piece, piece->first + item);
        memmove(at + bytes, at, (piece->count - item) * bytes);
    }
    piece->count++;
    sequence->count++;
    char *to = items_of(region, sequence, piece, piece->first + item);
    memset(to, 0, bytes);
    return to;
}

void *sequence_insert_piece(struct region *region, struct sequence *sequence, uint32_t before)
{
    struct sequence_piece *piece = piece_new(region, sequence, before, FIRST_ITEMS);
    return piece == NULL ? NULL : piece_open_slot(region, sequence, piece, 0);
}

void *sequence_insert(struct region *region, struct sequence *sequence,
                      struct sequence_place *place, uint32_t max_items)
{
    if (sequence->pieces.count == 0)
        return sequence_insert_piece(region, sequence, 0);
    struct sequence_piece *piece = sequence_piece(region, sequence, place->piece);
    if (piece->count >= max_items) {
        /* At either end, start a new chunk, so that inserting in order leaves the chunks full. */
        bool last = place->piece + 1 == sequence->pieces.count && place->item == piece->count;
        if (last || (place->piece == 0 && place->item == 0)) {
            *place = (struct sequence_place){last ? place->piece + 1 : 0, 0};
            return sequence_insert_piece(region, sequence, place->piece);
        }
        uint32_t half = piece->count / 2;
        if (!sequence_cut(region, sequence, (struct sequence_place){place->piece, half}))
            return NULL;
        if (place->item > half) {
            place->piece++;
            place->item -= half;
        }
        piece = sequence_piece(region, sequence, place->piece);
    }
    return piece_open_slot(region, sequence, piece, place->item);
}

void sequence_remove(struct region *region, struct sequence *sequence, struct sequence_place place)
{
    struct sequence_piece *piece = sequence_piece(region, sequence, place.piece);
    uint64_t bytes = sequence->item_bytes;
    char *at = items_of(region, sequence, piece, piece->first + place.item);
    if (place.item < piece->count - place.item - 1) {
        char *first = items_of(region, sequence, piece, piece->first++);
        memmove(first + bytes, first, place.item * bytes);
        at = first;
    } else {
        memmove(at, at + bytes, (piece->count - place.item - 1) * bytes);
        at = items_of(region, sequence, piece, piece->first + piece->count - 1);
    }
    memset(at, 0, bytes);
    sequence->count--;
    if (--piece->count == 0)
        piece_remove(region, sequence, place.piece);
}

void sequence_clear(struct region *region, struct sequence *sequence)
{
    for (uint32_t i = 0; i < sequence->pieces.count; i++) {
        const struct sequence_piece *piece = sequence_piece(region, sequence, i);
        arena_give(region, piece->items, (uint64_t)piece->limit * sequence->item_bytes);
    }
    if (sequence->pieces.at != 0)
        vector_clear(region, &sequence->pieces);
    sequence->count = 0;
}
