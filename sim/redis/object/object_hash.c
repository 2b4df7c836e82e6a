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
                               const struct dict_row *row, bool is_added)
{
    struct string field = dict_word(region, row), value = hash_value(region, row);
    uint64_t bulks = resp_bulk_bytes(field.bytes) + resp_bulk_bytes(value.bytes), packed, loose = 0;
    if (hash->large != 0) {
        packed = rdb_word_bytes(field) + rdb_word_bytes(value);
        loose = DICT_ENTRY_BYTES + sds_bytes(field.bytes) + sds_bytes(value.bytes);
    } else {
        packed = listpack_bytes(field) + listpack_bytes(value);
    }
    hash->bulks += is_added ? bulks : 0 - bulks;
    hash->packed += is_added ? packed : 0 - packed;
    hash->loose += is_added ? loose : 0 - loose;
}

/* Converts to a hash table permanently, as hashTypeConvert does. */
static void convert_to_hash_table(struct region *region, struct object *hash)
{
    hash->large = 1;
    hash->dict.ordered = 0;
    hash->packed = hash->bulks = 0;
    dict_rehash_all(region, &hash->dict);
    for (uint32_t i = 0; i < hash->dict.rows.count; i++)
        update_hash_totals(region, hash, dict_at(region, &hash->dict, i), true);
}

/* --- Edits ------------------------------------------------------------------------------------ */

static void value_release(struct region *region, const struct dict_row *row)
{
    if (row->value != 0)
        arena_give(region, (ref)(row->value >> 32), (uint64_t)(uint32_t)row->value + 1);
}

static void value_write(struct region *region, struct dict_row *row, struct string value)
{
    ref at = arena_take(region, (uint64_t)value.bytes + 1);
    if (at != 0 && value.bytes != 0)
        memcpy(arena_at(region, at), value.at, value.bytes);
    row->value = at == 0 ? 0 : (uint64_t)at << 32 | value.bytes;
}

static void field_set(struct region *region, struct object *hash, struct string field,
                      struct string value)
{
    bool created;
    if (hash->large == 0 && (field.bytes > hash->value_most || value.bytes > hash->value_most))
        convert_to_hash_table(region, hash);
    hash->dict.ordered = hash->large == 0;
    struct dict_row *row = dict_put(region, &hash->dict, field, &created);
    if (row == NULL)
        return;
    if (!created) {
        update_hash_totals(region, hash, row, false);
        value_release(region, row);
    } else if (hash->large != 0) {
        /* Redis looks the field up before adding it, which is another step. */
        dict_step(region, &hash->dict);
    }
    value_write(region, row, value);
    update_hash_totals(region, hash, row, true);
    if (hash->large == 0 && hash->dict.rows.count > hash->entries_most)
        convert_to_hash_table(region, hash);
}

static void hash_edit(struct region *region, struct object *hash, const struct edit *edit)
{
    const char *at = edit->words;
    struct string field, value;
    while (string_next(&at, edit->end, &field)) {
        if (edit->op == EDIT_HSET && string_next(&at, edit->end, &value)) {
            field_set(region, hash, field, value);
            continue;
        }
        const struct dict_row *row = dict_find(region, &hash->dict, field);
        if (row == NULL)
            continue;
        update_hash_totals(region, hash, row, false);
        value_release(region, row);
        dict_remove(region, &hash->dict, row);
    }
}

/* --- Sizes ------------------------------------------------------------------------------------ */

static void hash_sizes(const struct object *hash, uint32_t key_bytes, struct object_sizes *sizes)
{
    uint32_t fields = hash->dict.rows.count;
    uint64_t packed = LISTPACK_EMPTY + hash->packed;
    sizes->aof = rewrite_heads_bytes(5, key_bytes, fields, 2) + hash->bulks;
    if (hash->large != 0) {
        sizes->memory = ROBJ_BYTES + DICT_BYTES + 8 * dict_slots(&hash->dict) + hash->loose;
        sizes->rdb = rdb_length_bytes(fields) + hash->packed;
    } else {
        sizes->memory = ROBJ_BYTES + jemalloc_bytes(packed);
        sizes->rdb = rdb_length_bytes(packed) + packed;
    }
}

static uint64_t hash_usage(const struct region *region, const struct object *hash, uint32_t samples)
{
    uint32_t fields = hash->dict.rows.count;
    uint32_t seen = samples == 0 || samples > fields ? fields : samples;
    uint64_t sampled_bytes = 0;
    if (hash->large == 0)
        return ROBJ_BYTES + jemalloc_bytes(LISTPACK_EMPTY + hash->packed);
    for (uint32_t i = 0; i < seen; i++) {
        const struct dict_row *row = dict_at(region, &hash->dict, i);
        sampled_bytes += ENTRY_REQUESTED_BYTES + sds_bytes(row->bytes) +
                         sds_bytes(hash_value(region, row).bytes);
    }
    return ROBJ_BYTES + DICT_REQUESTED_BYTES + 8 * dict_slots(&hash->dict) +
           (seen == 0 ? 0 : sampled_bytes * fields / seen);
}

static const char *hash_encoding(const struct object *hash)
{
    return hash->large != 0 ? "hashtable" : "listpack";
}

static void hash_release(struct region *region, struct object *hash)
{
    for (uint32_t i = 0; i < hash->dict.rows.count; i++)
        value_release(region, dict_at(region, &hash->dict, i));
}

static bool hash_piece(const struct region *region, const struct object *hash,
                       struct object_piece *piece)
{
    piece->count = 0;
    while (piece->count < PIECE_WORDS && piece->next < hash->dict.rows.count) {
        const struct dict_row *row = dict_at(region, &hash->dict, piece->next++);
        piece->words[piece->count++] = dict_word(region, row);
        piece->words[piece->count++] = hash_value(region, row);
    }
    return piece->count > 0;
}

const struct object_kind hash_kind = {.name = "hash",
                                      .edit = hash_edit,
                                      .sizes = hash_sizes,
                                      .usage = hash_usage,
                                      .encoding = hash_encoding,
                                      .release = hash_release,
                                      .piece = hash_piece,
                                      .refill = EDIT_HSET};
