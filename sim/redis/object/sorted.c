/* Implements the indexes sorted by ID or by name that streams use. See sorted.h. */
#include "sim/redis/object/sorted.h"

#define CHUNK_ITEMS 256u
#define ID_BYTES    16

typedef bool precedes_function(const struct region *region, const void *item, const void *key);

/* Returns the position of the first item that is not before the key, or the end position. */
static struct sequence_position sorted_lower_bound(const struct region *region,
                                                   const struct sequence *items,
                                                   precedes_function *precedes, const void *key)
{
    uint32_t low = 0, high = items->chunks.count;
    if (high == 0)
        return (struct sequence_position){0};
    for (high--; low < high;) {
        uint32_t middle = low + (high - low) / 2;
        struct sequence_position last = {middle, sequence_chunk(region, items, middle)->count - 1};
        if (precedes(region, sequence_item(region, items, last), key))
            low = middle + 1;
        else
            high = middle;
    }
    struct sequence_position position = {low, 0};
    for (high = sequence_chunk(region, items, low)->count; position.item < high;) {
        struct sequence_position middle = {low, position.item + (high - position.item) / 2};
        if (precedes(region, sequence_item(region, items, middle), key))
            position.item = middle.item + 1;
        else
            high = middle.item;
    }
    return position;
}

static void *item_or_null(const struct region *region, const struct sequence *items,
                          struct sequence_position position)
{
    bool exists = items->count != 0 && position.chunk < items->chunks.count &&
                  position.item < sequence_chunk(region, items, position.chunk)->count;
    return exists ? sequence_item(region, items, position) : NULL;
}

/* --- Index by ID ------------------------------------------------------------------------------ */

static bool id_is_before(const struct region *, const void *item, const void *key)
{
    return xid_before(*(const struct xid *)item, *(const struct xid *)key);
}

static bool id_is_at_or_before(const struct region *region, const void *item, const void *key)
{
    return !id_is_before(region, key, item);
}

static void *id_index_last_matching(const struct region *region, const struct id_index *index,
                                    precedes_function *precedes, struct xid id)
{
    struct sequence_position position = sorted_lower_bound(region, &index->items, precedes, &id);
    return sequence_previous(region, &index->items, &position)
               ? sequence_item(region, &index->items, position)
               : NULL;
}

void *id_index_ceiling(const struct region *region, const struct id_index *index, struct xid id)
{
    return item_or_null(region, &index->items,
                        sorted_lower_bound(region, &index->items, id_is_before, &id));
}

void *id_index_next(const struct region *region, const struct id_index *index, struct xid id)
{
    return item_or_null(region, &index->items,
                        sorted_lower_bound(region, &index->items, id_is_at_or_before, &id));
}

void *id_index_floor(const struct region *region, const struct id_index *index, struct xid id)
{
    return id_index_last_matching(region, index, id_is_at_or_before, id);
}

void *id_index_find(const struct region *region, const struct id_index *index, struct xid id)
{
    struct xid *item = id_index_ceiling(region, index, id);
    return item != NULL && xid_equals(*item, id) ? item : NULL;
}

/* Returns the length in bytes of the common prefix of two IDs, or -1 if `other` is NULL. */
static int xid_common_prefix(struct xid id, const struct xid *other)
{
    if (other == NULL)
        return -1;
    if (id.ms != other->ms)
        return __builtin_clzll(id.ms ^ other->ms) / 8;
    return id.seq == other->seq ? ID_BYTES : 8 + __builtin_clzll(id.seq ^ other->seq) / 8;
}

/* Returns the longest prefix that an ID shares with the two items adjacent to a range. */
static int longest_neighbor_prefix(const struct region *region, const struct id_index *index,
                                   struct xid id, struct xid low, struct xid high)
{
    int before = xid_common_prefix(id, id_index_last_matching(region, index, id_is_before, low));
    int after = xid_common_prefix(id, id_index_next(region, index, high));
    return before > after ? before : after;
}

/* Returns how many radix tree nodes one more ID adds: its leaf, the compressed path to the leaf,
 * and a branch node if there is none yet. A new branch splits a compressed path into up to two
 * parts. */
static uint32_t count_new_radix_nodes(const struct region *region, const struct id_index *index,
                                      struct xid id)
{
    int depth = longest_neighbor_prefix(region, index, id, id, id);
    if (depth < 0)
        return 1;
    struct xid suffix_mask = {depth < 8 ? UINT64_MAX >> 8 * depth : 0,
                              depth < 8 ? UINT64_MAX : UINT64_MAX >> 8 * (depth - 8)};
    struct xid low = {id.ms & ~suffix_mask.ms, id.seq & ~suffix_mask.seq};
    struct xid high = {id.ms | suffix_mask.ms, id.seq | suffix_mask.seq};
    const struct xid *first = id_index_ceiling(region, index, low);
    int below = xid_common_prefix(*first, id_index_floor(region, index, high));
    uint32_t leaf_nodes = depth + 1 < ID_BYTES ? 2 : 1;
    if (below == depth)
        return leaf_nodes;
    int above = longest_neighbor_prefix(region, index, id, low, high);
    return leaf_nodes + (depth > above + 1) + (below > depth + 1);
}

void *id_index_add(struct region *region, struct id_index *index, struct xid id,
                   uint32_t item_bytes)
{
    index->items.item_bytes = item_bytes;
    index->branches += count_new_radix_nodes(region, index, id);
    struct sequence_position position =
        sorted_lower_bound(region, &index->items, id_is_before, &id);
    struct xid *item = sequence_insert(region, &index->items, &position, CHUNK_ITEMS);
    if (item != NULL)
        *item = id;
    return item;
}

void id_index_remove(struct region *region, struct id_index *index, struct xid id)
{
    sequence_remove(region, &index->items,
                    sorted_lower_bound(region, &index->items, id_is_before, &id));
    index->branches -= count_new_radix_nodes(region, index, id);
}

/* --- Index by name ---------------------------------------------------------------------------- */

static bool name_is_before(const struct region *region, const void *item, const void *key)
{
    const struct name_key *item_key = arena_at(region, *(const ref *)item);
    return string_compare(name_key_string(region, item_key), *(const struct string *)key) < 0;
}

void *name_index_find(const struct region *region, const struct sequence *index, struct string name)
{
    const ref *item =
        item_or_null(region, index, sorted_lower_bound(region, index, name_is_before, &name));
    struct name_key *found = item == NULL ? NULL : arena_at(region, *item);
    return found != NULL && string_equals(name_key_string(region, found), name) ? found : NULL;
}

void *name_index_next(const struct region *region, const struct sequence *index,
                      const struct name_key *key)
{
    struct sequence_position position = {0};
    if (key != NULL) {
        const struct string name = name_key_string(region, key);
        position = sorted_lower_bound(region, index, name_is_before, &name);
        sequence_next(region, index, &position);
    }
    const ref *item = item_or_null(region, index, position);
    return item == NULL ? NULL : arena_at(region, *item);
}

void *name_index_add(struct region *region, struct sequence *index, struct string name,
                     uint32_t bytes)
{
    ref block = arena_take(region, bytes), name_copy = arena_take(region, (uint64_t)name.bytes + 1);
    struct sequence_position position = sorted_lower_bound(region, index, name_is_before, &name);
    index->item_bytes = sizeof(ref);
    ref *item = block == 0 || name_copy == 0
                    ? NULL
                    : sequence_insert(region, index, &position, CHUNK_ITEMS);
    if (item == NULL)
        return NULL;
    *item = block;
    memcpy(arena_at(region, name_copy), name.at, name.bytes);
    struct name_key *key = arena_at(region, block);
    *key = (struct name_key){name_copy, name.bytes};
    return key;
}

ref name_index_get_ref(const struct region *region, const struct sequence *index,
                       struct string name)
{
    return *(ref *)sequence_item(region, index,
                                 sorted_lower_bound(region, index, name_is_before, &name));
}

void name_index_remove(struct region *region, struct sequence *index, const struct name_key *key,
                       uint32_t bytes)
{
    const struct string name = name_key_string(region, key);
    struct sequence_position position = sorted_lower_bound(region, index, name_is_before, &name);
    ref block = *(ref *)sequence_item(region, index, position);
    sequence_remove(region, index, position);
    arena_give(region, key->at, (uint64_t)key->bytes + 1);
    arena_give(region, block, bytes);
}
