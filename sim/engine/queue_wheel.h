/*
 * The far wheel: 11 levels of 64 slots, each a list of chunks of keys in the arena.
 *
 * Level l, slot s is digit s at place l of the time in base 64, where l is the highest place at
 * which the time and the horizon differ, or the place below that of a slot that was spread.  It
 * holds keys and not the events, because the events of a large world are not in the cache.
 * Inside of the event queue; queue.h is what the rest of the world sees.
 */
#ifndef SIM_ENGINE_QUEUE_WHEEL_H
#define SIM_ENGINE_QUEUE_WHEEL_H

#include "sim/engine/queue_key.h"

#define DIGIT_BITS   6
#define CHUNK_KEYS   15
#define LEVEL_LOWEST 2 /* a slot of it fills the calendar with buckets of one nanosecond */

struct chunk {
    ref next;
    uint32_t count;
    uint64_t unused;
    struct key keys[CHUNK_KEYS];
};
_Static_assert(sizeof(struct chunk) == 256, "a chunk fills its class of the arena");

/* The first nanosecond of the slot of this level in which the time lies. */
static inline uint64_t slot_first_ns(uint64_t time_ns, unsigned level)
{
    return time_ns >> (level * DIGIT_BITS) << (level * DIGIT_BITS);
}

/* Adds an empty chunk to a slot's list; false when the arena is full. */
bool wheel_extend(struct region *region, struct queue *queue, unsigned level, unsigned digit);

/* The highest digit in which two times differ, but not below the lowest level in use. */
static inline unsigned wheel_level(uint64_t a_ns, uint64_t b_ns)
{
    uint64_t lowest = (uint64_t)1 << (LEVEL_LOWEST * DIGIT_BITS);
    return (63u - (unsigned)__builtin_clzll((a_ns ^ b_ns) | lowest)) / DIGIT_BITS;
}

/* Puts a key into its slot of a level; false when the arena is full. */
static inline bool wheel_put(struct region *region, struct queue *queue, unsigned level,
                             struct key key)
{
    unsigned digit = (unsigned)(key.time_ns >> (level * DIGIT_BITS)) % WHEEL_SLOTS;
    const struct wheel_slot *slot = &queue->wheel[level][digit];
    struct chunk *chunk = arena_at(region, slot->last);
    if (slot->last == 0 || chunk->count == CHUNK_KEYS) {
        if (!wheel_extend(region, queue, level, digit)) {
            return false;
        }
        chunk = arena_at(region, slot->last);
    }
    chunk->keys[chunk->count++] = key;
    return true;
}

/* Takes a slot's list out of the wheel; its first chunk. */
ref wheel_detach(struct queue *queue, unsigned level, unsigned digit);

/* Keys in a slot; stops counting past `most`. */
uint64_t wheel_count(const struct region *region, const struct wheel_slot *slot, uint64_t most);

/* Moves the keys of a slot one level down; false when the arena is full. */
bool wheel_spread(struct region *region, struct queue *queue, unsigned level, unsigned digit);

/* Drops the keys of cancelled events. */
void wheel_sweep(struct region *region, struct queue *queue);

#endif
