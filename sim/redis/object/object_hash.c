/*
 * Implements hashes. By default, a hash is a listpack while it has at most 512 fields of at most 64
 * bytes, and a hash table beyond that.
 *
 * The memory and file sizes match, to the byte, measurements of redis-server 7.0.15 for hashes of 1
 * to 100,000 fields.
 */
#include "sim/redis/key_sizes.h"
#include "sim/redis/object/members.h"

#define ROBJ_BYTES            16u
#define DICT_BYTES            64u /* 56, rounded up to jemalloc's size class. */
#define DICT_REQUESTED_BYTES  56u
#define DICT_ENTRY_BYTES      32u /* 24, rounded up to jemalloc's size class. */
#define ENTRY_REQUESTED_BYTES 24u

/* --- Running totals --------------------------------------------------------------------------- */

/* Adds a field to the totals or removes it. `packed_bytes` counts listpack bytes or, for a hash
 * table, snapshot bytes. `heap_bytes` counts memory, and only for a hash table. */
static void update_hash_totals(const struct region *region, struct object *hash,
                               const struct dict_entry *entry, bool is_added)
{
    struct string field = dict_entry_key(region, entry), value = hash_value(region, entry);
    uint64_t resp_bytes = resp_bulk_bytes(field.bytes) + resp_bulk_bytes(value.bytes), packed,
             heap_bytes = 0;
    if (hash->large != 0) {
        packed = rdb_string_bytes(field) + rdb_string_bytes(value);
        heap_bytes = DICT_ENTRY_BYTES + sds_bytes(field.bytes) + sds_bytes(value.bytes);
    } else {
        packed = listpack_bytes(field) + listpack_bytes(value);
    }
    hash->resp_bytes += is_added ? resp_bytes : 0 - resp_bytes;
    hash->packed_bytes += is_added ? packed : 0 - packed;
    hash->heap_bytes += is_added ? heap_bytes : 0 - heap_bytes;
}

/* Converts to a hash table permanently, as hashTypeConvert does. */
static void convert_to_hash_table(struct region *region, struct object *hash)
{
    hash->large = 1;
    hash->dict.ordered = 0;
    hash->packed_bytes = hash->resp_bytes = 0;
    dict_rehash_all(region, &hash->dict);
    for (uint32_t i = 0; i < hash->dict.rows.count; i++)
        update_hash_totals(region, hash, dict_at(region, &hash->dict, i), true);
}

/* --- Edits ------------------------------------------------------------------------------------ */

static void free_field_value(struct region *region, const struct dict_entry *entry)
{
    if (entry->value != 0)
        arena_give(region, (ref)(entry->value >> 32), (uint64_t)(uint32_t)entry->value + 1);
}

static void store_field_value(struct region *region, struct dict_entry *entry, struct string value)
{
    ref copy = arena_take(region, (uint64_t)value.bytes + 1);
    if (copy != 0 && value.bytes != 0)
        memcpy(arena_at(region, copy), value.at, value.bytes);
    entry->value = copy == 0 ? 0 : (uint64_t)copy << 32 | value.bytes;
}

static void set_field(struct region *region, struct object *hash, struct string field,
                      struct string value)
{
    bool created;
    if (hash->large == 0 && (field.bytes > hash->value_most || value.bytes > hash->value_most))
        convert_to_hash_table(region, hash);
    hash->dict.ordered = hash->large == 0;
    struct dict_entry *entry = dict_put(region, &hash->dict, field, &created);
    if (entry == NULL)
        return;
    if (!created) {
        update_hash_totals(region, hash, entry, false);
        free_field_value(region, entry);
    } else if (hash->large != 0) {
        /* Redis looks the field up before adding it, which is another step. */
        dict_rehash_step(region, &hash->dict);
    }
    store_field_value(region, entry, value);
    update_hash_totals(region, hash, entry, true);
    if (hash->large == 0 && hash->dict.rows.count > hash->entries_most)
        convert_to_hash_table(region, hash);
}

static void hash_edit(struct region *region, struct object *hash, const struct edit *edit)
{
    const char *cursor = edit->words;
    struct string field, value;
    while (string_next(&cursor, edit->end, &field)) {
        if (edit->op == EDIT_HSET && string_next(&cursor, edit->end, &value)) {
            set_field(region, hash, field, value);
            continue;
        }
        const struct dict_entry *entry = dict_find(region, &hash->dict, field);
        if (entry == NULL)
            continue;
        update_hash_totals(region, hash, entry, false);
        free_field_value(region, entry);
        dict_remove(region, &hash->dict, entry);
    }
}

/* --- Sizes ------------------------------------------------------------------------------------ */

static void hash_sizes(const struct object *hash, uint32_t key_bytes, struct object_sizes *sizes)
{
    uint32_t fields = hash->dict.rows.count;
    uint64_t packed = LISTPACK_EMPTY + hash->packed_bytes;
    sizes->aof = rewrite_headers_bytes(5, key_bytes, fields, 2) + hash->resp_bytes;
    if (hash->large != 0) {
        sizes->memory = ROBJ_BYTES + DICT_BYTES + 8 * dict_slots(&hash->dict) + hash->heap_bytes;
        sizes->rdb = rdb_length_bytes(fields) + hash->packed_bytes;
    } else {
        sizes->memory = ROBJ_BYTES + jemalloc_bytes(packed);
        sizes->rdb = rdb_length_bytes(packed) + packed;
    }
}

static uint64_t hash_usage(const struct region *region, const struct object *hash, uint32_t samples)
{
    uint32_t fields = hash->dict.rows.count;
    uint32_t sampled = samples == 0 || samples > fields ? fields : samples;
    uint64_t sampled_bytes = 0;
    if (hash->large == 0)
        return ROBJ_BYTES + jemalloc_bytes(LISTPACK_EMPTY + hash->packed_bytes);
    for (uint32_t i = 0; i < sampled; i++) {
        const struct dict_entry *entry = dict_at(region, &hash->dict, i);
        sampled_bytes += ENTRY_REQUESTED_BYTES + sds_bytes(entry->key_bytes) +
                         sds_bytes(hash_value(region, entry).bytes);
    }
    return ROBJ_BYTES + DICT_REQUESTED_BYTES + 8 * dict_slots(&hash->dict) +
           (sampled == 0 ? 0 : sampled_bytes * fields / sampled);
}

static const char *hash_encoding(const struct object *hash)
{
    return hash->large != 0 ? "hashtable" : "listpack";
}

static void hash_release(struct region *region, struct object *hash)
{
    for (uint32_t i = 0; i < hash->dict.rows.count; i++)
        free_field_value(region, dict_at(region, &hash->dict, i));
}

static bool hash_next_batch(const struct region *region, const struct object *hash,
                            struct object_batch *batch)
{
    batch->count = 0;
    while (batch->count < BATCH_ARGS_MAX && batch->next < hash->dict.rows.count) {
        const struct dict_entry *entry = dict_at(region, &hash->dict, batch->next++);
        batch->args[batch->count++] = dict_entry_key(region, entry);
        batch->args[batch->count++] = hash_value(region, entry);
    }
    return batch->count > 0;
}

const struct object_kind hash_kind = {.name = "hash",
                                      .edit = hash_edit,
                                      .sizes = hash_sizes,
                                      .usage = hash_usage,
                                      .encoding = hash_encoding,
                                      .release = hash_release,
                                      .next_batch = hash_next_batch,
                                      .insert_op = EDIT_HSET};
