/* Implements a sequence of fixed-size items that is stored in chunks. See sequence.h. */
#include "sim/redis/object/sequence.h"

#define FIRST_ITEMS 4u

static char *items_of(const struct region *region, const struct sequence *sequence,
                      const struct sequence_chunk *chunk, uint32_t item)
{
    return (char *)arena_at(region, chunk->items) + (uint64_t)item * sequence->item_bytes;
}

/* --- Lookup ----------------------------------------------------------------------------------- */

struct sequence_position sequence_find(const struct region *region, const struct sequence *sequence,
                                       uint32_t index)
{
    uint32_t chunk_count = sequence->chunks.count, from_end = sequence->count - index;
    if (chunk_count == 0)
        return (struct sequence_position){0};
    if (index <= from_end) {
        uint32_t i = 0;
        while (i + 1 < chunk_count && index >= sequence_chunk(region, sequence, i)->count)
            index -= sequence_chunk(region, sequence, i++)->count;
        return (struct sequence_position){i, index};
    }
    uint32_t i = chunk_count - 1;
    while (from_end > sequence_chunk(region, sequence, i)->count)
        from_end -= sequence_chunk(region, sequence, i--)->count;
    return (struct sequence_position){i, sequence_chunk(region, sequence, i)->count - from_end};
}

uint32_t sequence_index(const struct region *region, const struct sequence *sequence,
                        struct sequence_position position)
{
    uint32_t index = position.item;
    for (uint32_t i = 0; i < position.chunk; i++)
        index += sequence_chunk(region, sequence, i)->count;
    return index;
}

bool sequence_next(const struct region *region, const struct sequence *sequence,
                   struct sequence_position *position)
{
    if (++position->item < sequence_chunk(region, sequence, position->chunk)->count)
        return true;
    position->item = 0;
    return ++position->chunk < sequence->chunks.count;
}

bool sequence_previous(const struct region *region, const struct sequence *sequence,
                       struct sequence_position *position)
{
    if (position->item == 0 && position->chunk == 0)
        return false;
    if (position->item == 0)
        position->item = sequence_chunk(region, sequence, --position->chunk)->count;
    position->item--;
    return true;
}

/* --- Chunks ----------------------------------------------------------------------------------- */

/* Inserts an empty chunk before the chunk `before`. Returns NULL if the region is full. */
static struct sequence_chunk *chunk_new(struct region *region, struct sequence *sequence,
                                        uint32_t before, uint32_t capacity)
{
    ref items = arena_take(region, (uint64_t)capacity * sequence->item_bytes);
    if (items == 0 || vector_push(region, &sequence->chunks, sizeof(struct sequence_chunk)) == NULL)
        return NULL;
    struct sequence_chunk *chunk = sequence_chunk(region, sequence, before);
    memmove(chunk + 1, chunk, (sequence->chunks.count - 1 - before) * sizeof *chunk);
    *chunk = (struct sequence_chunk){.items = items, .capacity = capacity};
    return chunk;
}

static void chunk_remove(struct region *region, struct sequence *sequence, uint32_t i)
{
    struct sequence_chunk *chunk = sequence_chunk(region, sequence, i);
    arena_give(region, chunk->items, (uint64_t)chunk->capacity * sequence->item_bytes);
    uint32_t last_index = --sequence->chunks.count;
    memmove(chunk, chunk + 1, (last_index - i) * sizeof *chunk);
    *sequence_chunk(region, sequence, last_index) = (struct sequence_chunk){0};
}

/* Doubles the capacity, and leaves the free space on the side where the next item will go. */
static bool chunk_grow(struct region *region, struct sequence *sequence,
                       struct sequence_chunk *chunk, bool in_front)
{
    uint32_t capacity = chunk->capacity * 2, first = in_front ? capacity - chunk->count : 0;
    ref items = arena_take(region, (uint64_t)capacity * sequence->item_bytes);
    if (items == 0)
        return false;
    struct sequence_chunk larger = *chunk;
    larger.items = items;
    larger.capacity = capacity;
    larger.first = first;
    memcpy(items_of(region, sequence, &larger, first),
           items_of(region, sequence, chunk, chunk->first),
           (uint64_t)chunk->count * sequence->item_bytes);
    arena_give(region, chunk->items, (uint64_t)chunk->capacity * sequence->item_bytes);
    *chunk = larger;
    return true;
}

bool sequence_split_chunk(struct region *region, struct sequence *sequence,
                          struct sequence_position position)
{
    uint32_t moved = sequence_chunk(region, sequence, position.chunk)->count - position.item;
    uint32_t capacity = FIRST_ITEMS;
    while (capacity <= moved)
        capacity *= 2;
    struct sequence_chunk *to = chunk_new(region, sequence, position.chunk + 1, capacity);
    if (to == NULL)
        return false;
    struct sequence_chunk *from = to - 1;
    char *at = items_of(region, sequence, from, from->first + position.item);
    memcpy(items_of(region, sequence, to, 0), at, (uint64_t)moved * sequence->item_bytes);
    memset(at, 0, (uint64_t)moved * sequence->item_bytes);
    to->count = moved;
    from->count = position.item;
    return true;
}

bool sequence_merge_chunks(struct region *region, struct sequence *sequence, uint32_t chunk)
{
    struct sequence_chunk *to = sequence_chunk(region, sequence, chunk);
    const struct sequence_chunk *from = to + 1;
    while (to->first + to->count + from->count > to->capacity)
        if (!chunk_grow(region, sequence, to, false))
            return false;
    memcpy(items_of(region, sequence, to, to->first + to->count),
           items_of(region, sequence, from, from->first),
           (uint64_t)from->count * sequence->item_bytes);
    to->count += from->count;
    chunk_remove(region, sequence, chunk + 1);
    return true;
}

/* --- Items ------------------------------------------------------------------------------------ */

/* Opens a zeroed slot before `item`. The shorter side moves if there is room on that side. */
static char *chunk_open_slot(struct region *region, struct sequence *sequence,
                             struct sequence_chunk *chunk, uint32_t item)
{
    bool in_front = item < chunk->count - item;
    bool room_before = chunk->first > 0, room_after = chunk->first + chunk->count < chunk->capacity;
    uint64_t bytes = sequence->item_bytes;
    if (!room_before && !room_after) {
        if (!chunk_grow(region, sequence, chunk, in_front))
            return NULL;
        room_before = chunk->first > 0;
        room_after = !room_before;
    }
    if (room_before && (in_front || !room_after)) {
        char *at = items_of(region, sequence, chunk, --chunk->first);
        memmove(at, at + bytes, item * bytes);
    } else {
        char *at = items_of(region, sequence, chunk, chunk->first + item);
        memmove(at + bytes, at, (chunk->count - item) * bytes);
    }
    chunk->count++;
    sequence->count++;
    char *to = items_of(region, sequence, chunk, chunk->first + item);
    memset(to, 0, bytes);
    return to;
}

void *sequence_insert_chunk(struct region *region, struct sequence *sequence, uint32_t before)
{
    struct sequence_chunk *chunk = chunk_new(region, sequence, before, FIRST_ITEMS);
    return chunk == NULL ? NULL : chunk_open_slot(region, sequence, chunk, 0);
}

void *sequence_insert(struct region *region, struct sequence *sequence,
                      struct sequence_position *position, uint32_t max_items)
{
    if (sequence->chunks.count == 0)
        return sequence_insert_chunk(region, sequence, 0);
    struct sequence_chunk *chunk = sequence_chunk(region, sequence, position->chunk);
    if (chunk->count >= max_items) {
        /* At either end, start a new chunk, so that inserting in order leaves the chunks full. */
        bool is_last =
            position->chunk + 1 == sequence->chunks.count && position->item == chunk->count;
        if (is_last || (position->chunk == 0 && position->item == 0)) {
            *position = (struct sequence_position){is_last ? position->chunk + 1 : 0, 0};
            return sequence_insert_chunk(region, sequence, position->chunk);
        }
        uint32_t half = chunk->count / 2;
        if (!sequence_split_chunk(region, sequence,
                                  (struct sequence_position){position->chunk, half}))
            return NULL;
        if (position->item > half) {
            position->chunk++;
            position->item -= half;
        }
        chunk = sequence_chunk(region, sequence, position->chunk);
    }
    return chunk_open_slot(region, sequence, chunk, position->item);
}

void sequence_remove(struct region *region, struct sequence *sequence,
                     struct sequence_position position)
{
    struct sequence_chunk *chunk = sequence_chunk(region, sequence, position.chunk);
    uint64_t bytes = sequence->item_bytes;
    char *at = items_of(region, sequence, chunk, chunk->first + position.item);
    if (position.item < chunk->count - position.item - 1) {
        char *first = items_of(region, sequence, chunk, chunk->first++);
        memmove(first + bytes, first, position.item * bytes);
        at = first;
    } else {
        memmove(at, at + bytes, (chunk->count - position.item - 1) * bytes);
        at = items_of(region, sequence, chunk, chunk->first + chunk->count - 1);
    }
    memset(at, 0, bytes);
    sequence->count--;
    if (--chunk->count == 0)
        chunk_remove(region, sequence, position.chunk);
}

void sequence_clear(struct region *region, struct sequence *sequence)
{
    for (uint32_t i = 0; i < sequence->chunks.count; i++) {
        const struct sequence_chunk *chunk = sequence_chunk(region, sequence, i);
        arena_give(region, chunk->items, (uint64_t)chunk->capacity * sequence->item_bytes);
    }
    if (sequence->chunks.at != 0)
        vector_clear(region, &sequence->chunks);
    sequence->count = 0;
}
