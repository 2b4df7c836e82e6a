/*
 * Implements Redis sorted sets. A set of at most 128 members, none longer than 64 bytes, is a
 * listpack. A larger one is a skip list plus a hash table.
 *
 * The simulator keeps the order in a sequence instead of a skip list, but it counts each member as
 * a node of random height, with a 1 in 4 chance of each further level. The height is derived from
 * the member's hash, so a replica and a restart from files get the same size. Memory and file sizes
 * were measured on redis-server 7.0.15 for sorted sets of 1 to 100,000 members.
 */
#include "sim/redis/key_sizes.h"
#include "sim/redis/object/zset.h"

#define ZSET_CHUNK_MAX_ITEMS  512u
#define ROBJ_BYTES            16u
#define ZSET_BYTES            16u
#define SKIPLIST_BYTES        32u
#define SKIPLIST_HEADER_BYTES 640u /* A node with 32 levels. */
#define NODE_BYTES            24u
#define LEVEL_BYTES           16u
#define SKIPLIST_MAX_LEVELS   32u
#define DICT_BYTES            64u /* 56 bytes, rounded up to a jemalloc size class. */
#define DICT_SIZEOF           56u
#define DICT_ENTRY_BYTES      32u /* 24 bytes, rounded up to a jemalloc size class. */
#define DICT_ENTRY_SIZEOF     24u

/* --- Lookup ----------------------------------------------------------------------------------- */

bool zset_member_precedes(const struct region *region, const struct member *member,
                          const struct zset_bound *bound)
{
    if (bound->by_score && score_rank(member->score) != score_rank(bound->score))
        return score_rank(member->score) < score_rank(bound->score);
    int comparison =
        bound->by_element ? string_compare(zset_member_string(region, member), bound->element) : 0;
    return comparison < 0 || (comparison == 0 && bound->after_equal);
}

/* Returns the position after the last member that precedes the bound. It does a binary search
 * over the chunks and then within one chunk. */
static struct sequence_position zset_find_position(const struct region *region,
                                                   const struct object *zset,
                                                   const struct zset_bound *bound)
{
    const struct sequence *sequence = &zset->order;
    uint32_t low = 0, high = sequence->chunks.count;
    while (high - low > 1) {
        uint32_t middle = low + (high - low) / 2;
        if (zset_member_precedes(
                region, zset_member(region, zset, (struct sequence_position){middle, 0}), bound))
            low = middle;
        else
            high = middle;
    }
    struct sequence_position position = {low, 0};
    uint32_t end = sequence->chunks.count == 0 ? 0 : sequence_chunk(region, sequence, low)->count;
    while (position.item < end) {
        uint32_t middle = position.item + (end - position.item) / 2;
        if (zset_member_precedes(
                region, zset_member(region, zset, (struct sequence_position){low, middle}), bound))
            position.item = middle + 1;
        else
            end = middle;
    }
    return position;
}

uint32_t zset_count_before(const struct region *region, const struct object *zset,
                           const struct zset_bound *bound)
{
    return sequence_index(region, &zset->order, zset_find_position(region, zset, bound));
}

bool zset_score(const struct region *region, const struct object *zset, struct string element,
                uint64_t *score)
{
    const struct dict_entry *entry = dict_find(region, &zset->dict, element);
    if (entry != NULL)
        *score = entry->value;
    return entry != NULL;
}

bool zset_step(const struct region *region, const struct object *zset,
               struct sequence_position *position, bool reverse)
{
    if (!reverse)
        return sequence_next(region, &zset->order, position);
    if (position->item == 0 && position->chunk == 0)
        return false;
    if (position->item == 0)
        position->item = sequence_chunk(region, &zset->order, --position->chunk)->count;
    position->item--;
    return true;
}

/* --- Size accounting -------------------------------------------------------------------------- */

static uint64_t node_bytes(uint32_t hash)
{
    uint64_t mixed = (uint64_t)hash * 0x9e3779b97f4a7c15u;
    uint32_t levels = 1 + (uint32_t)__builtin_ctzll(mixed >> 32 | 1ull << 62) / 2;
    return jemalloc_bytes(NODE_BYTES +
                          (uint64_t)LEVEL_BYTES *
                              (levels < SKIPLIST_MAX_LEVELS ? levels : SKIPLIST_MAX_LEVELS));
}

/* Adds a member's sizes to the totals, or subtracts them. `packed_bytes` is the size of the
 * listpack's elements, or RDB bytes for a skip list. `heap_bytes` is memory. */
static void zset_account_member(const struct region *region, struct object *zset,
                                const struct dict_entry *entry, bool add)
{
    char score_text[SCORE_BYTES];
    struct string score = {score_text, score_write(score_text, entry->value)};
    struct string element = dict_entry_key(region, entry);
    uint64_t resp_bytes = resp_bulk_bytes(element.bytes) + resp_bulk_bytes(score.bytes), packed,
             heap_bytes = 0;
    if (zset->large != 0) {
        packed = rdb_string_bytes(element) + sizeof entry->value;
        heap_bytes = DICT_ENTRY_BYTES + sds_bytes(element.bytes) + node_bytes(entry->hash);
    } else {
        score.bytes = score_write_packed(score_text, entry->value);
        packed = listpack_bytes(element) + listpack_bytes(score);
    }
    zset->packed_bytes += add ? packed : 0 - packed;
    zset->heap_bytes += add ? heap_bytes : 0 - heap_bytes;
    zset->resp_bytes += add ? resp_bytes : 0 - resp_bytes;
}

/* --- Inserting and removing members ----------------------------------------------------------- */

static struct zset_bound bound_at_entry(const struct region *region, const struct dict_entry *entry)
{
    return (struct zset_bound){.by_score = true,
                               .by_element = true,
                               .score = entry->value,
                               .element = dict_entry_key(region, entry)};
}

static void insert_in_order(struct region *region, struct object *zset,
                            const struct dict_entry *entry)
{
    struct zset_bound bound = bound_at_entry(region, entry);
    struct sequence_position position = zset_find_position(region, zset, &bound);
    zset->order.item_bytes = sizeof(struct member);
    struct member *member = sequence_insert(region, &zset->order, &position, ZSET_CHUNK_MAX_ITEMS);
    if (member != NULL)
        *member = (struct member){entry->value, entry->key, entry->key_bytes};
}

static void remove_from_order(struct region *region, struct object *zset,
                              const struct dict_entry *entry)
{
    struct zset_bound bound = bound_at_entry(region, entry);
    struct sequence_position position = zset_find_position(region, zset, &bound);
    if (position.item == sequence_chunk(region, &zset->order, position.chunk)->count)
        position = (struct sequence_position){position.chunk + 1, 0};
    sequence_remove(region, &zset->order, position);
}

static void member_add(struct region *region, struct object *zset, uint64_t score,
                       struct string element)
{
    bool created;
    dict_rehash_step(region, &zset->dict); /* Redis looks the member up before it inserts it. */
    struct dict_entry *entry = dict_put(region, &zset->dict, element, &created);
    if (entry == NULL || (!created && score_rank(entry->value) == score_rank(score)))
        return;
    if (!created) {
        zset_account_member(region, zset, entry, false);
        remove_from_order(region, zset, entry);
    }
    entry->value = score;
    zset_account_member(region, zset, entry, true);
    insert_in_order(region, zset, entry);
}

/* Converts a listpack to a skip list (zsetConvert). It is never converted back. */
static void zset_convert_to_skiplist(struct region *region, struct object *zset)
{
    struct object listpack = *zset;
    struct sequence_position position = {0};
    *zset = (struct object){.type = OBJECT_ZSET, .large = 1};
    if (listpack.order.count != 0)
        do {
            const struct member *member = zset_member(region, &listpack, position);
            member_add(region, zset, member->score, zset_member_string(region, member));
        } while (sequence_next(region, &listpack.order, &position));
    zset_clear(region, &listpack);
}

void zset_put(struct region *region, struct object *zset, uint64_t score, struct string element)
{
    bool fits =
        element.bytes <= zset->value_most &&
        (zset->order.count < zset->entries_most || dict_find(region, &zset->dict, element) != NULL);
    if (zset->large == 0 && !fits)
        zset_convert_to_skiplist(region, zset);
    if (zset->large == 0 && score == SCORE_MINUS_0)
        score = 0; /* A listpack stores -0 as the integer 0. */
    member_add(region, zset, score, element);
}

static void member_remove(struct region *region, struct object *zset, struct string element)
{
    const struct dict_entry *entry = dict_find(region, &zset->dict, element);
    if (entry == NULL)
        return;
    zset_account_member(region, zset, entry, false);
    remove_from_order(region, zset, entry);
    dict_remove(region, &zset->dict, entry);
}

void zset_clear(struct region *region, struct object *zset)
{
    dict_clear(region, &zset->dict);
    sequence_clear(region, &zset->order);
}

static void zset_edit(struct region *region, struct object *zset, const struct edit *edit)
{
    const char *cursor = edit->words;
    uint64_t score = 0;
    for (struct string element; string_next(&cursor, edit->end, &element);)
        if (edit->op == EDIT_ZREM)
            member_remove(region, zset, element);
        else if (score_parse(element, &score) && string_next(&cursor, edit->end, &element))
            zset_put(region, zset, score, element);
}

/* --- Sizes ------------------------------------------------------------------------------------ */

static uint64_t table_bytes(const struct object *zset)
{
    return 8 * dict_slots(&zset->dict);
}

static void zset_sizes(const struct object *zset, uint32_t key_bytes, struct object_sizes *sizes)
{
    uint32_t members = zset->order.count;
    uint64_t listpack = LISTPACK_EMPTY + zset->packed_bytes;
    sizes->aof = rewrite_headers_bytes(4, key_bytes, members, 2) + zset->resp_bytes;
    if (zset->large != 0) {
        sizes->memory = ROBJ_BYTES + ZSET_BYTES + DICT_BYTES + table_bytes(zset) + SKIPLIST_BYTES +
                        SKIPLIST_HEADER_BYTES + zset->heap_bytes;
        sizes->rdb = rdb_length_bytes(members) + zset->packed_bytes;
    } else {
        sizes->memory = ROBJ_BYTES + jemalloc_bytes(listpack);
        sizes->rdb = rdb_length_bytes(listpack) + listpack;
    }
}

static uint64_t zset_usage(const struct region *region, const struct object *zset, uint32_t samples)
{
    uint32_t members = zset->order.count;
    uint32_t sampled = samples == 0 || samples > members ? members : samples;
    uint64_t sampled_bytes = 0;
    struct sequence_position position = {0};
    if (zset->large == 0)
        return ROBJ_BYTES + jemalloc_bytes(LISTPACK_EMPTY + zset->packed_bytes);
    for (uint32_t i = 0; i < sampled; i++, sequence_next(region, &zset->order, &position)) {
        struct string element = zset_member_string(region, zset_member(region, zset, position));
        sampled_bytes += sds_bytes(element.bytes) + DICT_ENTRY_SIZEOF +
                         node_bytes(dict_find(region, &zset->dict, element)->hash);
    }
    return ROBJ_BYTES + ZSET_BYTES + SKIPLIST_BYTES + DICT_SIZEOF + table_bytes(zset) +
           SKIPLIST_HEADER_BYTES + (sampled == 0 ? 0 : sampled_bytes / sampled * members);
}

static const char *zset_encoding(const struct object *zset)
{
    return zset->large != 0 ? "skiplist" : "listpack";
}

static bool zset_next_batch(const struct region *region, const struct object *zset,
                            struct object_batch *batch)
{
    struct sequence_position position = sequence_find(region, &zset->order, batch->next);
    for (batch->count = 0; batch->count < BATCH_ARGS_MAX && batch->next < zset->order.count;
         batch->next++) {
        const struct member *member = zset_member(region, zset, position);
        char *score_text = batch->digits[batch->count / 2];
        batch->args[batch->count++] =
            (struct string){score_text, score_write(score_text, member->score)};
        batch->args[batch->count++] = zset_member_string(region, member);
        sequence_next(region, &zset->order, &position);
    }
    return batch->count > 0;
}

const struct object_kind zset_kind = {.name = "zset",
                                      .edit = zset_edit,
                                      .sizes = zset_sizes,
                                      .usage = zset_usage,
                                      .encoding = zset_encoding,
                                      .release = zset_clear,
                                      .next_batch = zset_next_batch,
                                      .insert_op = EDIT_ZADD};
