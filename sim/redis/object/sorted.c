/* Implements the indexes sorted by ID or by name that streams use. See sorted.h. */
#include "sim/redis/object/sorted.h"

#define PIECE_ITEMS 256u
#define ID_BYTES    16

typedef bool is_before(const struct region *region, const void *item, const void *key);

/* Returns the position of the first item that is not before the key, or the end position. */
static struct sequence_place sorted_lower_bound(const struct region *region,
                                                const struct sequence *items, is_before *before,
                                                const void *key)
{
    uint32_t low = 0, high = items->pieces.count;
    if (high == 0)
        return (struct sequence_place){0};
    for (high--; low < high;) {
        uint32_t middle = low + (high - low) / 2;
        struct sequence_place last = {middle, sequence_piece(region, items, middle)->count - 1};
        if (before(region, sequence_item(region, items, last), key))
            low = middle + 1;
        else
            high = middle;
    }
    struct sequence_place place = {low, 0};
    for (high = sequence_piece(region, items, low)->count; place.item < high;) {
        struct sequence_place middle = {low, place.item + (high - place.item) / 2};
        if (before(region, sequence_item(region, items, middle), key))
            place.item = middle.item + 1;
        else
            high = middle.item;
    }
    return place;
}

static void *item_or_none(const struct region *region, const struct sequence *items,
                          struct sequence_place place)
{
    bool exists = items->count != 0 && place.piece < items->pieces.count &&
                  place.item < sequence_piece(region, items, place.piece)->count;
    return exists ? sequence_item(region, items, place) : NULL;
}

/* --- Index by ID ------------------------------------------------------------------------------ */

static bool id_is_before(const struct region *region, const void *item, const void *key)
{
    (void)region;
    return xid_before(*(const struct xid *)item, *(const struct xid *)key);
}

static bool id_is_upto(const struct region *region, const void *item, const void *key)
{
    return !id_is_before(region, key, item);
}

static void *by_id_last_matching(const struct region *region, const struct by_id *index,
                                 is_before *before, struct xid id)
{
    struct sequence_place place = sorted_lower_bound(region, &index->items, before, &id);
    return sequence_previous(region, &index->items, &place)
               ? sequence_item(region, &index->items, place)
               : NULL;
}

void *by_id_from(const struct region *region, const struct by_id *index, struct xid id)
{
    return item_or_none(region, &index->items,
                        sorted_lower_bound(region, &index->items, id_is_before, &id));
}

void *by_id_after(const struct region *region, const struct by_id *index, struct xid id)
{
    return item_or_none(region, &index->items,
                        sorted_lower_bound(region, &index->items, id_is_upto, &id));
}

void *by_id_upto(const struct region *region, const struct by_id *index, struct xid id)
{
    return by_id_last_matching(region, index, id_is_upto, id);
}

void *by_id_find(const struct region *region, const struct by_id *index, struct xid id)
{
    struct xid *item = by_id_from(region, index, id);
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
static int xid_common_prefix_with_neighbours(const struct region *region, const struct by_id *index,
                                             struct xid id, struct xid low, struct xid high)
{
    int before = xid_common_prefix(id, by_id_last_matching(region, index, id_is_before, low));
    int after = xid_common_prefix(id, by_id_after(region, index, high));
    return before > after ? before : after;
}

/* Returns how many radix tree nodes one more ID adds: its leaf, the compressed path to the leaf,
 * and a branch node if there is none yet. A new branch splits a compressed path into up to two
 * parts. */
static uint32_t branches_for(const struct region *region, const struct by_id *index, struct xid id)
{
    int depth = xid_common_prefix_with_neighbours(region, index, id, id, id);
    if (depth < 0)
        return 1;
    struct xid open = {depth < 8 ? UINT64_MAX >> 8 * depth : 0,
                       depth < 8 ? UINT64_MAX : UINT64_MAX >> 8 * (depth - 8)};
    struct xid low = {id.ms & ~open.ms, id.seq & ~open.seq};
    struct xid high = {id.ms | open.ms, id.seq | open.seq};
    const struct xid *first = by_id_from(region, index, low);
    int below = xid_common_prefix(*first, by_id_upto(region, index, high));
    uint32_t own = depth + 1 < ID_BYTES ? 2 : 1;
    if (below == depth)
        return own;
    int above = xid_common_prefix_with_neighbours(region, index, id, low, high);
    return own + (depth > above + 1) + (below > depth + 1);
}

void *by_id_add(struct region *region, struct by_id *index, struct xid id, uint32_t item_bytes)
{
    index->items.item_bytes = item_bytes;
    index->branches += branches_for(region, index, id);
    struct sequence_place place = sorted_lower_bound(region, &index->items, id_is_before, &id);
    struct xid *item = sequence_insert(region, &index->items, &place, PIECE_ITEMS);
    if (item != NULL)
        *item = id;
    return item;
}

void by_id_remove(struct region *region, struct by_id *index, struct xid id)
{
    sequence_remove(region, &index->items,
                    sorted_lower_bound(region, &index->items, id_is_before, &id));
    index->branches -= branches_for(region, index, id);
}

/* --- Index by name ---------------------------------------------------------------------------- */

static bool name_is_before(const struct region *region, const void *item, const void *key)
{
    const struct named *named = arena_at(region, *(const ref *)item);
    return string_compare(named_word(region, named), *(const struct string *)key) < 0;
}

void *by_name_find(const struct region *region, const struct sequence *index, struct string name)
{
    const ref *item =
        item_or_none(region, index, sorted_lower_bound(region, index, name_is_before, &name));
    struct named *named = item == NULL ? NULL : arena_at(region, *item);
    return named != NULL && string_equals(named_word(region, named), name) ? named : NULL;
}

void *by_name_next(const struct region *region, const struct sequence *index,
                   const struct named *named)
{
    struct sequence_place place = {0};
    if (named != NULL) {
        const struct string name = named_word(region, named);
        place = sorted_lower_bound(region, index, name_is_before, &name);
        sequence_next(region, index, &place);
    }
    const ref *item = item_or_none(region, index, place);
    return item == NULL ? NULL : arena_at(region, *item);
}

void *by_name_add(struct region *region, struct sequence *index, struct string name, uint32_t bytes)
{
    ref at = arena_take(region, bytes), name_copy = arena_take(region, (uint64_t)name.bytes + 1);
    struct sequence_place place = sorted_lower_bound(region, index, name_is_before, &name);
    index->item_bytes = sizeof(ref);
    ref *item =
        at == 0 || name_copy == 0 ? NULL : sequence_insert(region, index, &place, PIECE_ITEMS);
    if (item == NULL)
        return NULL;
    *item = at;
    memcpy(arena_at(region, name_copy), name.at, name.bytes);
    struct named *named = arena_at(region, at);
    *named = (struct named){name_copy, name.bytes};
    return named;
}

ref by_name_get_ref(const struct region *region, const struct sequence *index, struct string name)
{
    return *(ref *)sequence_item(region, index,
                                 sorted_lower_bound(region, index, name_is_before, &name));
}

void by_name_remove(struct region *region, struct sequence *index, const struct named *named,
                    uint32_t bytes)
{
    const struct string name = named_word(region, named);
    struct sequence_place place = sorted_lower_bound(region, index, name_is_before, &name);
    ref at = *(ref *)sequence_item(region, index, place);
    sequence_remove(region, index, place);
    arena_give(region, named->at, (uint64_t)named->bytes + 1);
    arena_give(region, at, bytes);
}
