/*
 * Implements Redis sets. A set of at most 512 integers is a sorted intset. A larger set, or one
 * with other members, is a hash table.
 *
 * Memory and file sizes were measured on redis-server 7.0.15 for sets of 1 to 100,000 members, and
 * match to the byte.
 */
#include "sim/redis/key_sizes.h"
#include "sim/redis/object/members.h"

#define INTSET_HEADER_BYTES 8u
#define ROBJ_BYTES          16u
#define DICT_BYTES          64u /* 56 bytes, rounded up to a jemalloc size class. */
#define DICT_SIZEOF         56u
#define DICT_ENTRY_BYTES    32u /* 24 bytes, rounded up to a jemalloc size class. */
#define DICT_ENTRY_SIZEOF   24u

/* --- Intset encoding -------------------------------------------------------------------------- */

static int64_t integer_at(const struct region *region, const struct object *set, uint32_t i)
{
    int64_t number;
    memcpy(&number, sequence_item(region, &set->order, sequence_find(region, &set->order, i)),
           sizeof number);
    return number;
}

/* Returns the index of the number, or the index at which to insert it. */
static uint32_t integer_find(const struct region *region, const struct object *set, int64_t number,
                             bool *found)
{
    uint32_t low = 0, high = set->order.count;
    *found = false;
    while (low < high && !*found) {
        uint32_t middle = low + (high - low) / 2;
        int64_t other = integer_at(region, set, middle);
        *found = other == number;
        if (other < number)
            low = middle + 1;
        else
            high = middle;
    }
    return high;
}

/* Returns the bytes that a number needs (INTSET_ENC_INT16 ...). Every member of an intset has
 * the width of the widest number that it ever contained. */
static uint32_t width_of(int64_t number)
{
    return number >= INT16_MIN && number <= INT16_MAX   ? 2
           : number >= INT32_MIN && number <= INT32_MAX ? 4
                                                        : 8;
}

static void integer_add(struct region *region, struct object *set, int64_t number, uint32_t digits)
{
    bool found;
    uint32_t i = integer_find(region, set, number, &found), width = width_of(number);
    if (found)
        return;
    set->order.item_bytes = sizeof number;
    struct sequence_position position = sequence_find(region, &set->order, i);
    void *item = sequence_insert(region, &set->order, &position, UINT32_MAX);
    if (item == NULL)
        return;
    memcpy(item, &number, sizeof number);
    set->resp_bytes += resp_bulk_bytes(digits);
    set->longest = width > set->longest ? width : set->longest;
}

/* --- Hash table encoding ---------------------------------------------------------------------- */

/* Adds a member's sizes to the totals, or subtracts them: `packed_bytes` is RDB bytes and
 * `heap_bytes` is memory. */
static void set_account_member(struct object *set, struct string member, bool add)
{
    uint64_t packed = rdb_string_bytes(member),
             heap_bytes = DICT_ENTRY_BYTES + sds_bytes(member.bytes);
    uint64_t resp_bytes = resp_bulk_bytes(member.bytes);
    set->packed_bytes += add ? packed : 0 - packed;
    set->heap_bytes += add ? heap_bytes : 0 - heap_bytes;
    set->resp_bytes += add ? resp_bytes : 0 - resp_bytes;
}

static void set_add_to_table(struct region *region, struct object *set, struct string member)
{
    bool created;
    if (dict_put(region, &set->dict, member, &created) != NULL && created)
        set_account_member(set, member, true);
}

/* Converts an intset to a hash table (setTypeConvert). It is never converted back. */
static void set_convert_to_table(struct region *region, struct object *set)
{
    char digits[MEMBER_DIGITS];
    uint32_t count = set->order.count;
    set->resp_bytes = 0;
    for (uint32_t i = 0; i < count; i++)
        set_add_to_table(region, set, set_member(region, set, i, digits));
    sequence_clear(region, &set->order);
    if (count != 0)
        dict_rehash_all(region, &set->dict);
    set->large = 1;
}

/* --- Reading ---------------------------------------------------------------------------------- */

bool set_has(const struct region *region, const struct object *set, struct string member)
{
    int64_t number;
    bool found = false;
    if (set->large != 0)
        return dict_find(region, &set->dict, member) != NULL;
    if (string_number(member, &number))
        integer_find(region, set, number, &found);
    return found;
}

struct string set_member(const struct region *region, const struct object *set, uint32_t i,
                         char digits[MEMBER_DIGITS])
{
    if (set->large != 0)
        return dict_entry_key(region, dict_at(region, &set->dict, i));
    struct text text = {.at = digits, .bytes = MEMBER_DIGITS};
    text_clear(&text);
    text_add_i64(&text, integer_at(region, set, i));
    return (struct string){digits, (uint32_t)text.used};
}

/* --- Edits ------------------------------------------------------------------------------------ */

void set_add(struct region *region, struct object *set, struct string member)
{
    int64_t number;
    if (set->large == 0 && string_number(member, &number)) {
        integer_add(region, set, number, member.bytes);
        if (set->order.count > set->entries_most)
            set_convert_to_table(region, set);
        return;
    }
    if (set->large == 0)
        set_convert_to_table(region, set);
    set_add_to_table(region, set, member);
}

static void set_remove(struct region *region, struct object *set, struct string member)
{
    int64_t number;
    bool found = false;
    if (set->large != 0) {
        const struct dict_entry *entry = dict_find(region, &set->dict, member);
        if (entry == NULL)
            return;
        set_account_member(set, member, false);
        dict_remove(region, &set->dict, entry);
    } else if (string_number(member, &number)) {
        uint32_t i = integer_find(region, set, number, &found);
        if (!found)
            return;
        set->resp_bytes -= resp_bulk_bytes(member.bytes);
        sequence_remove(region, &set->order, sequence_find(region, &set->order, i));
    }
}

static void set_edit(struct region *region, struct object *set, const struct edit *edit)
{
    const char *cursor = edit->words;
    for (struct string member; string_next(&cursor, edit->end, &member);)
        if (edit->op == EDIT_SADD)
            set_add(region, set, member);
        else
            set_remove(region, set, member);
}

void set_release(struct region *region, struct object *set)
{
    dict_clear(region, &set->dict);
    sequence_clear(region, &set->order);
}

/* --- Sizes ------------------------------------------------------------------------------------ */

static uint64_t intset_bytes(const struct object *set)
{
    return INTSET_HEADER_BYTES + (uint64_t)set->order.count * set->longest;
}

static void set_sizes(const struct object *set, uint32_t key_bytes, struct object_sizes *sizes)
{
    uint32_t members = object_count(set);
    sizes->aof = rewrite_headers_bytes(4, key_bytes, members, 1) + set->resp_bytes;
    if (set->large != 0) {
        sizes->memory = ROBJ_BYTES + DICT_BYTES + 8 * dict_slots(&set->dict) + set->heap_bytes;
        sizes->rdb = rdb_length_bytes(members) + set->packed_bytes;
    } else {
        sizes->memory = ROBJ_BYTES + jemalloc_bytes(intset_bytes(set));
        sizes->rdb = rdb_length_bytes(intset_bytes(set)) + intset_bytes(set);
    }
}

static uint64_t set_usage(const struct region *region, const struct object *set, uint32_t samples)
{
    uint32_t members = set->dict.rows.count;
    uint32_t sampled = samples == 0 || samples > members ? members : samples;
    uint64_t sampled_bytes = 0;
    if (set->large == 0)
        return ROBJ_BYTES + jemalloc_bytes(intset_bytes(set));
    for (uint32_t i = 0; i < sampled; i++)
        sampled_bytes += DICT_ENTRY_SIZEOF + sds_bytes(dict_at(region, &set->dict, i)->key_bytes);
    return ROBJ_BYTES + DICT_SIZEOF + 8 * dict_slots(&set->dict) +
           (sampled == 0 ? 0 : sampled_bytes * members / sampled);
}

static const char *set_encoding(const struct object *set)
{
    return set->large != 0 ? "hashtable" : "intset";
}

static bool set_next_batch(const struct region *region, const struct object *set,
                           struct object_batch *batch)
{
    for (batch->count = 0; batch->count < BATCH_ARGS_MAX / 2 && batch->next < object_count(set);
         batch->count++)
        batch->args[batch->count] =
            set_member(region, set, batch->next++, batch->digits[batch->count]);
    return batch->count > 0;
}

const struct object_kind set_kind = {.name = "set",
                                     .edit = set_edit,
                                     .sizes = set_sizes,
                                     .usage = set_usage,
                                     .encoding = set_encoding,
                                     .release = set_release,
                                     .next_batch = set_next_batch,
                                     .insert_op = EDIT_SADD};
