/* Implements the bitmap commands, such as SETBIT, BITCOUNT, BITOP and BITFIELD (Redis 7.0). */
#include <string.h>

#include "sim/redis/object/bitfield.h"
#include "sim/redis/commands/query.h"

/* Redis allows 512 MB. The limit is lower here because every replica and every copy of the world
 * holds the value again. */
#define BITMAP_BYTES_MAX    (32u << 20)
#define BITMAP_BYTES_PER_NS 4u /* The bytes that Redis counts or combines per nanosecond. */

/* Replies with `error` and returns false, unless `error` is NULL. */
static bool check_bitmap_error(struct query *query, const char *error)
{
    if (error != NULL)
        reply_error(query->reply, error);
    return error == NULL;
}

static bool check_bitmap_size(struct query *query, struct string value, uint32_t bytes)
{
    return bytes <= value.bytes || bytes <= BITMAP_BYTES_MAX ||
           check_bitmap_error(
               query, "ERR bit offset is past what this lab holds: a bitmap grows to 32 MB, "
                      "offsets below 268435456");
}

static uint8_t byte_at(struct string value, uint64_t i)
{
    return i < value.bytes ? (uint8_t)value.at[i] : 0;
}

static int bit_at(struct string value, uint64_t i)
{
    return byte_at(value, i / 8) >> (7 - i % 8) & 1;
}

void redis_getbit(struct query *query)
{
    struct string value;
    uint32_t offset;
    bool exists;
    if (check_bitmap_error(query, bit_offset_parse(query->words[2], 0, &offset)) &&
        query_string(query, 1, &value, &exists))
        reply_integer(query->reply, bit_at(value, offset));
}

void redis_setbit(struct query *query)
{
    struct string value;
    uint32_t offset;
    bool exists, new_bit = query_is(query, 3, "1");
    if (!check_bitmap_error(query, bit_offset_parse(query->words[2], 0, &offset)) ||
        !check_bitmap_error(query, new_bit || query_is(query, 3, "0")
                                       ? NULL
                                       : "ERR bit is not an integer or out of range") ||
        !query_string(query, 1, &value, &exists) ||
        !check_bitmap_size(query, value, offset / 8 + 1))
        return;
    int old_bit = bit_at(value, offset);
    if (old_bit != new_bit || offset / 8 >= value.bytes)
        query_edit(query, query->words[1], EDIT_SETBIT, query->words + 2, 2, 0);
    reply_integer(query->reply, old_bit);
}

/* --- BITCOUNT, BITPOS ------------------------------------------------------------------------- */

/* Parses BYTE or BIT from argument `i`, if present, into the number of bits per range unit. */
static bool parse_range_unit(struct query *query, uint32_t i, int64_t *unit_bits)
{
    *unit_bits = query_is(query, i, "BIT") ? 1 : 8;
    return i >= query->count || *unit_bits == 1 || query_is(query, i, "BYTE") ||
           check_bitmap_error(query, syntax_error);
}

/* Converts a GETRANGE-style range to its first bit and the bit after its last. */
static void range_in_bits(struct string value, int64_t unit_bits, int64_t *start, int64_t *end)
{
    int64_t length = (int64_t)value.bytes * 8 / unit_bits;
    *start += *start < 0 ? length : 0;
    *end += *end < 0 ? length : 0;
    *end = *end < 0 ? 0 : *end;
    *start = unit_bits * (*start < 0 ? 0 : *start > length ? length : *start);
    *end = unit_bits * (*end >= length ? length : *end + 1);
}

/* Reads 64 bits. Returns false if `bit` is not byte-aligned or fewer than 64 bits remain. */
static bool block_at(struct string value, int64_t bit, int64_t end, uint64_t *block)
{
    if (bit % 8 != 0 || end - bit < 64)
        return false;
    memcpy(block, value.at + bit / 8, sizeof *block);
    return true;
}

void redis_bitcount(struct query *query)
{
    struct string value;
    int64_t start = 0, end = -1, unit_bits, ones = 0;
    bool exists;
    if (!query_string(query, 1, &value, &exists))
        return;
    if (exists && query->count > 2 &&
        (!check_bitmap_error(query, query->count == 4 || query->count == 5 ? NULL : syntax_error) ||
         !query_number(query, 2, &start) || !query_number(query, 3, &end)))
        return;
    if (!exists || (start < 0 && start > end)) {
        reply_integer(query->reply, 0);
        return;
    }
    if (!parse_range_unit(query, 4, &unit_bits))
        return;
    range_in_bits(value, unit_bits, &start, &end);
    for (int64_t bit = start; bit < end;) {
        uint64_t block;
        bool is_full_block = block_at(value, bit, end, &block);
        ones += is_full_block ? __builtin_popcountll(block) : bit_at(value, (uint64_t)bit);
        bit += is_full_block ? 64 : 1;
    }
    query->cost_ns += end > start ? (uint64_t)(end - start) / 8 / BITMAP_BYTES_PER_NS : 0;
    reply_integer(query->reply, ones);
}

/* If the range has no explicit end, the value is treated as if zeros followed it. */
void redis_bitpos(struct query *query)
{
    struct string value;
    int64_t wanted, start = 0, end = -1, unit_bits;
    bool exists;
    if (!query_number(query, 2, &wanted) ||
        !check_bitmap_error(
            query, wanted == 0 || wanted == 1 ? NULL : "ERR The bit argument must be 1 or 0.") ||
        !query_string(query, 1, &value, &exists))
        return;
    if (!exists) {
        reply_integer(query->reply, -wanted);
        return;
    }
    if (!check_bitmap_error(query, query->count > 6 ? syntax_error : NULL) ||
        (query->count > 3 && !query_number(query, 3, &start)) ||
        !parse_range_unit(query, 5, &unit_bits) ||
        (query->count > 4 && !query_number(query, 4, &end)))
        return;
    range_in_bits(value, unit_bits, &start, &end);
    int64_t bit = start;
    while (bit < end && bit_at(value, (uint64_t)bit) != wanted) {
        uint64_t block;
        bit += block_at(value, bit, end, &block) && block == (wanted ? 0 : UINT64_MAX) ? 64 : 1;
    }
    query->cost_ns += (uint64_t)(bit - start) / 8 / BITMAP_BYTES_PER_NS;
    bool found = bit < end || (start < end && wanted == 0 && query->count <= 4);
    reply_integer(query->reply, found ? bit : -1);
}

/* --- BITOP ------------------------------------------------------------------------------------ */

enum bitop { BITOP_AND, BITOP_OR, BITOP_XOR, BITOP_NOT, BITOPS };

static void apply_bitop(enum bitop op, uint8_t *result, struct string value)
{
    for (uint32_t i = 0; i < value.bytes; i++) {
        uint8_t byte = (uint8_t)value.at[i];
        result[i] = (uint8_t)(op == BITOP_AND   ? result[i] & byte
                              : op == BITOP_OR  ? result[i] | byte
                              : op == BITOP_XOR ? result[i] ^ byte
                                                : ~byte);
    }
}

static void bitop_store(struct query *query, enum bitop op, const struct string *values,
                        uint32_t bytes)
{
    struct message scratch = {0};
    uint8_t *result = payload_write(query->world, &scratch, bytes);
    uint32_t shortest = bytes;
    if (result == NULL)
        return;
    for (uint32_t i = 0; i < query->count - 3; i++) {
        apply_bitop(op == BITOP_AND && i == 0 ? BITOP_OR : op, result, values[i]);
        shortest = values[i].bytes < shortest ? values[i].bytes : shortest;
        query->cost_ns += values[i].bytes / BITMAP_BYTES_PER_NS;
    }
    if (op == BITOP_AND)
        memset(result + shortest, 0, bytes - shortest);
    query_set(query, query->words[2], (struct string){(const char *)result, bytes}, ENTRY_SAID);
}

void redis_bitop(struct query *query)
{
    static const char *const names[BITOPS] = {"AND", "OR", "XOR", "NOT"};
    struct message scratch = {0};
    uint32_t op = 0, longest = 0;
    bool exists;
    while (op < BITOPS && !query_is(query, 1, names[op]))
        op++;
    if (op == BITOPS || (op == BITOP_NOT && query->count != 4)) {
        reply_error(query->reply, op == BITOPS
                                      ? syntax_error
                                      : "ERR BITOP NOT must be called with a single source key.");
        return;
    }
    struct string *values =
        payload_write(query->world, &scratch, query->count * (uint32_t)sizeof *values);
    for (uint32_t i = 0; values != NULL && i < query->count - 3; i++) {
        if (!query_string(query, i + 3, &values[i], &exists))
            return;
        longest = values[i].bytes > longest ? values[i].bytes : longest;
    }
    exists = query_lookup_key(query, query->words[2], NULL) != NULL;
    if (longest != 0)
        bitop_store(query, (enum bitop)op, values, longest);
    else if (exists)
        query_delete(query, query->words[2], 0);
    reply_integer(query->reply, longest);
}

/* --- BITFIELD --------------------------------------------------------------------------------- */

/* Runs one operation and writes its reply. The value is only changed by a single edit after all
 * operations, so `written` holds the changed bytes by offset until then. Returns true if the
 * operation counts as a change. */
static bool run_bitfield_operation(struct query *query, const struct bitfield *field,
                                   struct string value, struct dict *written, bool grows)
{
    struct region *region = &query->world->region;
    uint8_t before[BITFIELD_BYTES], window[BITFIELD_BYTES];
    uint32_t byte_offset;
    const struct string name = {(const char *)&byte_offset, sizeof byte_offset};
    int64_t result_value;
    bool changed = false, created;
    for (uint32_t i = 0; i < BITFIELD_BYTES; i++) {
        byte_offset = field->offset / 8 + i;
        const struct dict_entry *entry = dict_find(region, written, name);
        before[i] = window[i] = entry != NULL ? (uint8_t)entry->value : byte_at(value, byte_offset);
    }
    if (!bitfield_run(field, window, &result_value)) {
        reply_nil(query->reply);
        return false;
    }
    reply_integer(query->reply, result_value);
    for (uint32_t i = 0; i < BITFIELD_BYTES; i++) {
        byte_offset = field->offset / 8 + i;
        struct dict_entry *row =
            window[i] == before[i] ? NULL : dict_put(region, written, name, &created);
        if (row != NULL)
            row->value = window[i];
        changed |= row != NULL;
    }
    return changed || (grows && field->opcode != BITFIELD_GET);
}

/* Also implements BITFIELD_RO. */
void redis_bitfield(struct query *query)
{
    struct bitfield field = {0};
    struct dict written = {0};
    struct string value;
    uint32_t reply_count = 0, end = 0, changes = 0;
    bool exists;
    for (uint32_t i = 2; i < query->count; i += field.argc) {
        if (!check_bitmap_error(query, bitfield_parse(query->words + i, query->count - i, &field)))
            return;
        reply_count += field.opcode != BITFIELD_OVERFLOW;
        if (bitfield_writes(&field) && bitfield_end(&field) > end)
            end = bitfield_end(&field);
    }
    if (end != 0 && (query->command->flags & COMMAND_WRITES) == 0) {
        reply_error(query->reply, "ERR BITFIELD_RO only supports the GET subcommand");
        return;
    }
    if (!query_string(query, 1, &value, &exists) || !check_bitmap_size(query, value, end))
        return;
    reply_array(query->reply, reply_count);
    field = (struct bitfield){0};
    for (uint32_t i = 2; i < query->count; i += field.argc) {
        bitfield_parse(query->words + i, query->count - i, &field);
        if (field.opcode != BITFIELD_OVERFLOW)
            changes += run_bitfield_operation(query, &field, value, &written, end > value.bytes);
    }
    dict_clear(&query->world->region, &written);
    if (changes == 0 && end <= value.bytes)
        return;
    query_edit(query, query->words[1], EDIT_BITFIELD, query->words + 2, query->count - 2, 0);
    query_set_dirty(query, changes);
}
