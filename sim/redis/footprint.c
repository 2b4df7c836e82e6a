/*
 * Memory of the process: what its keys use, what it takes from the machine, what a fork makes it
 * copy.
 *
 * TRUTH redis.mem-per-key.*, redis.fork-time.1, redis.cow.1, redis.cow-large.1.
 */
#include "sim/redis/store_state.h"

#define EMPTY_USED_BYTES     939200u   /* used_memory of an empty server */
#define EMPTY_RESIDENT_BYTES 12107776u /* and what of it is in memory */
#define RESIDENT_STEP        (256u * 1024u)

/* fork(2) copies page tables: a part that an empty process has, too, and one by its pages. */
#define FORK_BASE_NS   400000u
#define FORK_PER_KB_NS 22u /* 22 ms a GB of resident memory */

/* A first write to a shared page: fault, copy. */
#define COPY_NS 1000u

#define PAGE_BYTES       4096u
#define CHILD_PAGES      554u /* of its own, whatever the parent does (redis.cow.1, no writes) */
#define ENTRIES_PER_PAGE 128u /* dict entries of 32 bytes */
#define OBJECTS_PER_PAGE 256u /* robj of 16 bytes */
#define BUCKETS_PER_PAGE 512u /* pointers of the hash table */
#define COW_PARTS        256u /* of the keys, in the order in which the child writes them */

uint64_t used_memory(const struct world *world, uint32_t id)
{
    const struct store *store = store_at(world, id);
    return EMPTY_USED_BYTES + store->keys.data_bytes + keyspace_table_bytes(&store->keys) +
           store->tools.script_bytes + store->aof.buffer_bytes + store->output_bytes +
           repl_buffer_bytes(world, id);
}

static uint64_t resident_bytes(const struct world *world, uint32_t id)
{
    return used_memory(world, id) - EMPTY_USED_BYTES + EMPTY_RESIDENT_BYTES;
}

/* The child gives back the whole pages of each value that it has written (dismissObject, object.c):
 * the copy that the parent's write made of them is over. */
static void cow_release(struct world *world, uint32_t id)
{
    struct store *store = store_at(world, id);
    struct cow *cow = &store->cow;
    const struct child *child = &store->children[0];
    if (cow->bits == 0 || child->bytes == 0)
        return;
    uint32_t *parts = arena_at(&world->region, cow->parts);
    uint64_t saved = child->written * COW_PARTS / child->bytes;
    for (; cow->saved < saved && cow->saved < COW_PARTS; cow->saved++)
        cow->pages -= parts[cow->saved];
}

/* What was copied since the last look. */
static COLD bool copies_follow(struct world *world, uint32_t id)
{
    struct store *store = store_at(world, id);
    cow_release(world, id);
    uint64_t copied = cow_bytes(world, id);
    if (copied < store->cow.taken) {
        memory_dismiss(world, id, store->children[0].pid, store->cow.taken - copied);
        store->cow.taken = copied;
    }
    if (copied <= store->cow.taken)
        return true;
    uint64_t more = copied - store->cow.taken;
    store->cow.taken = copied;
    return memory_copy(world, id, store->children[0].pid, more);
}

bool footprint_follow(struct world *world, uint32_t id)
{
    struct store *store = store_at(world, id);
    if ((store->cow.bits != 0 || store->cow.taken != 0) && !copies_follow(world, id))
        return false;
    uint64_t used = used_memory(world, id);
    uint64_t wanted = used - EMPTY_USED_BYTES + EMPTY_RESIDENT_BYTES;
    if (used > store->peak_memory)
        store->peak_memory = used;
    if (wanted > store->resident) {
        uint64_t more =
            (wanted - store->resident + RESIDENT_STEP - 1) / RESIDENT_STEP * RESIDENT_STEP;
        store->resident += more;
        return memory_take(world, id, more);
    }
    if (store->resident - wanted > 4 * RESIDENT_STEP) {
        uint64_t less = (store->resident - wanted) / RESIDENT_STEP * RESIDENT_STEP;
        store->resident -= less;
        memory_give(world, id, less);
    }
    return true;
}

void footprint_start(struct world *world, uint32_t id)
{
    struct store *store = store_at(world, id);
    store->resident = 0;
    store->peak_memory = 0;
}

uint64_t fork_ns(const struct world *world, uint32_t id)
{
    return FORK_BASE_NS + resident_bytes(world, id) / 1000 * FORK_PER_KB_NS;
}

/* --- copy on write ---------------------------------------------------------------------------- */

/* Pages of each kind, spread over the keys by their numbers: keys of one time lie side by side, as
 * the allocator laid them when they came. */
bool cow_begin(struct world *world, uint32_t id)
{
    struct store *store = store_at(world, id);
    const struct keyspace *keys = &store->keys;
    struct cow *cow = &store->cow;
    uint64_t span = 1;
    for (unsigned family = 0; family < FAMILY_COUNT; family++)
        span += keys->reach[family];
    uint64_t entries = keys->keys / ENTRIES_PER_PAGE + 1;
    uint64_t objects = keys->keys / OBJECTS_PER_PAGE + 1;
    uint64_t values = keys->data_bytes / PAGE_BYTES + 1;
    uint64_t buckets = keys->slots / BUCKETS_PER_PAGE + 1;
    uint64_t fixed = keys->keys * 64 / PAGE_BYTES; /* of data_bytes: entries, key names, objects */
    values = values > fixed ? values - fixed : 1;
    cow->value_first = 0;
    cow->entry_first = (uint32_t)values;
    cow->object_first = (uint32_t)(values + entries);
    cow->bucket_first = (uint32_t)(values + entries + objects);
    cow->pages_all = (uint32_t)(values + entries + objects + buckets);
    cow->words = cow->pages_all / 64 + 1;
    cow->bits = arena_take(&world->region, (uint64_t)cow->words * 8);
    cow->parts = arena_take(&world->region, COW_PARTS * sizeof(uint32_t));
    cow->span = span;
    cow->pages = cow->most = cow->taken = 0;
    cow->saved = 0;
    cow->weight = 1;
    return cow->bits != 0 && cow->parts != 0;
}

/* True: it was copied now. */
static bool page_touch(struct world *world, struct store *store, uint32_t page)
{
    struct cow *cow = &store->cow;
    if (page >= cow->pages_all)
        return false;
    uint64_t *word = (uint64_t *)arena_at(&world->region, cow->bits) + page / 64;
    uint64_t bit = (uint64_t)1 << (page % 64);
    if ((*word & bit) != 0)
        return false;
    *word |= bit;
    cow->pages += cow->weight;
    if (cow->pages > cow->most)
        cow->most = cow->pages;
    store->extra_ns += (uint64_t)COPY_NS * cow->weight;
    return true;
}

/* Where a key's number lies among those that there were at the fork. */
static uint64_t key_order(const struct keyspace *keys, uint32_t key)
{
    uint64_t order = key & KEY_NUMBER_MASK;
    for (uint32_t family = 0; family < key >> KEY_FAMILY_SHIFT; family++)
        order += keys->reach[family];
    return order;
}

/* In the table of keys, which the child goes through: from 0 to 2^32. */
static uint64_t hash_of(uint64_t order)
{
    return (order + 1) * 0x9e3779b97f4a7c15u >> 32;
}

/* Pages of one value, and those of them that hold nothing else.  jemalloc lays values of one size
 * side by side: small ones share a page. */
struct value_pages {
    uint32_t count, whole;
};
static struct value_pages value_pages(const struct world *world, const struct keyspace *keys,
                                      uint32_t key, uint64_t order)
{
    const struct key_row *row = key_row(world, keys, key);
    uint64_t value = key < keys->range.count ? keys->range.value_bytes : 0;
    if (row != NULL)
        value = key_value_bytes(world, keys, row);
    uint64_t bytes = jemalloc_bytes(value + (value < 65536 ? 6 : 10)), from = order * bytes;
    if (bytes <= PAGE_BYTES / 2)
        return (struct value_pages){1, 0};
    uint64_t first = (from + PAGE_BYTES - 1) / PAGE_BYTES, end = (from + bytes) / PAGE_BYTES;
    uint64_t last = (from + bytes - 1) / PAGE_BYTES;
    return (struct value_pages){(uint32_t)(last - from / PAGE_BYTES + 1),
                                end > first ? (uint32_t)(end - first) : 0};
}

/* Copies the pages of a written value, except those the child has already freed. */
static void value_touch(struct world *world, uint32_t id, uint32_t key, uint64_t order)
{
    struct store *store = store_at(world, id);
    const struct cow *cow = &store->cow;
    uint64_t values = cow->entry_first;
    uint32_t first = (uint32_t)(order * values / cow->span), copied = 0;
    struct value_pages pages = value_pages(world, &store->keys, key, order);
    uint32_t edges = pages.count - pages.whole;
    uint32_t part = (uint32_t)(hash_of(order) * COW_PARTS >> 32);
    for (uint32_t i = 0; i < edges; i++)
        page_touch(world, store, first + i);
    if (part < cow->saved)
        return;
    for (uint32_t i = edges; i < pages.count; i++)
        copied += page_touch(world, store, first + i);
    uint32_t *parts = arena_at(&world->region, cow->parts);
    parts[part] += copied * cow->weight;
}

/* A write to a key that was there copies its value's pages, its entry's and its object's; a new key
 * only the page of its bucket: the rest is new memory. */
void cow_touch(struct world *world, uint32_t id, uint32_t key, bool existed)
{
    struct store *store = store_at(world, id);
    struct cow *cow = &store->cow;
    if (cow->bits == 0)
        return;
    uint64_t order = key_order(&store->keys, key);
    if (!existed) {
        uint64_t buckets = cow->pages_all - cow->bucket_first;
        page_touch(world, store, cow->bucket_first + (uint32_t)(hash_of(order) * buckets >> 32));
        return;
    }
    if (order >= cow->span)
        return;
    value_touch(world, id, key, order);
    uint64_t entries = cow->object_first - cow->entry_first;
    page_touch(world, store, cow->entry_first + (uint32_t)(order * entries / cow->span));
    uint64_t objects = cow->bucket_first - cow->object_first;
    page_touch(world, store, cow->object_first + (uint32_t)(order * objects / cow->span));
}

void cow_touch_sample(struct world *world, uint32_t id, uint32_t key, uint32_t weight)
{
    store_at(world, id)->cow.weight = weight;
    cow_touch(world, id, key, true);
    store_at(world, id)->cow.weight = 1;
}

uint64_t cow_bytes(const struct world *world, uint32_t id)
{
    const struct cow *cow = &store_at(world, id)->cow;
    return cow->bits == 0 ? 0 : (CHILD_PAGES + cow->pages) * PAGE_BYTES;
}

uint64_t cow_peak(const struct world *world, uint32_t id)
{
    const struct cow *cow = &store_at(world, id)->cow;
    return cow->bits == 0 ? 0 : (CHILD_PAGES + cow->most) * PAGE_BYTES;
}

uint64_t cow_end(struct world *world, uint32_t id)
{
    struct cow *cow = &store_at(world, id)->cow;
    uint64_t bytes = cow_peak(world, id);
    arena_give(&world->region, cow->bits, (uint64_t)cow->words * 8);
    arena_give(&world->region, cow->parts, COW_PARTS * sizeof(uint32_t));
    *cow = (struct cow){0};
    return bytes;
}
