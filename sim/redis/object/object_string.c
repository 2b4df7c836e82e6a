/*
 * Implements strings that are modified in place: APPEND, SETRANGE, bitmaps and HyperLogLogs. All
 * other strings stay in the journal as they were set.
 *
 * The spare capacity that sds.c of Redis 7.0 reserves for a growing string counts as its memory,
 * and `packed_bytes` holds that capacity. `resp_bytes` is the size in an RDB snapshot, which
 * encodes a numeric string as an integer.
 */
#include "sim/redis/key_sizes.h"
#include "sim/redis/object/bitfield.h"
#include "sim/redis/object/hyperloglog.h"
#include "sim/redis/object/object.h"

#define ROBJ_BYTES       16u
#define SDS_MAX_PREALLOC 1048576u
#define EMBSTR_MAX_BYTES 44u
#define SDS_SHORT        32u /* Shorter strings have no spare capacity until they grow. */

static uint64_t header_bytes(uint64_t length)
{
    return length < 256 ? 3 : length < 65536 ? 5 : 9;
}

/* Returns the capacity of an allocation for `wanted` bytes, limited to what the header can
 * represent. */
static uint64_t sds_capacity_for(uint64_t wanted)
{
    uint64_t header = header_bytes(wanted),
             capacity = jemalloc_bytes(header + wanted + 1) - header - 1;
    uint64_t max_capacity = header == 3 ? 255 : header == 5 ? 65535 : UINT32_MAX;
    return capacity < max_capacity ? capacity : max_capacity;
}

/* Grows the capacity as sdsMakeRoomFor does: to twice the needed size, or by at most one
 * megabyte more. `packed_bytes` is the capacity, and `large` records that the string has grown. */
static void sds_grow_capacity(struct object *object, uint64_t wanted)
{
    if (wanted <= object->packed_bytes)
        return;
    wanted += wanted < SDS_MAX_PREALLOC ? wanted : SDS_MAX_PREALLOC;
    object->packed_bytes = sds_capacity_for(wanted);
    object->large = 1;
}

/* Sets the capacity of a new string of this length (sdsnewlen). */
static void sds_init_capacity(struct object *object, uint64_t bytes)
{
    object->packed_bytes = bytes > 0 && bytes < SDS_SHORT ? bytes : sds_capacity_for(bytes);
}

static uint64_t string_memory_bytes(const struct object *object)
{
    bool is_short = object->large == 0 && object->packed_bytes < SDS_SHORT;
    return ROBJ_BYTES + (is_short ? sds_bytes(object->packed_bytes)
                                  : jemalloc_bytes(header_bytes(object->packed_bytes) +
                                                   object->packed_bytes + 1));
}

/* Writes `data` at `offset`. Any gap before the offset is filled with zeros. */
static void write_string_bytes(struct region *region, struct object *object, uint32_t offset,
                               struct string data)
{
    uint32_t end = offset + data.bytes;
    if (data.bytes == 0)
        return;
    if (end >= object->text_capacity) {
        uint32_t capacity = object->text_capacity == 0 ? 16 : object->text_capacity;
        while (capacity <= end)
            capacity *= 2;
        ref grown = arena_grow(region, object->text, object->text_capacity, capacity);
        if (grown == 0)
            return;
        object->text = grown;
        object->text_capacity = capacity;
    }
    memcpy((char *)arena_at(region, object->text) + offset, data.at, data.bytes);
    if (end > object->text_bytes)
        object->text_bytes = end;
    object->resp_bytes =
        rdb_string_bytes((struct string){arena_at(region, object->text), object->text_bytes});
    sds_grow_capacity(object, object->text_bytes);
}

/* Sets the whole value. For a long string, spare capacity of more than a tenth is released
 * (trimStringObjectIfNeeded). */
void object_set_text(struct region *region, struct object *string, struct string text)
{
    sds_init_capacity(string, text.bytes);
    if (text.bytes > EMBSTR_MAX_BYTES && string->packed_bytes - text.bytes > text.bytes / 10)
        string->packed_bytes = text.bytes;
    write_string_bytes(region, string, 0, text);
}

/* --- Bits ------------------------------------------------------------------------------------- */

/* Pads the string with zeros to `bytes`. Returns false if the region is full. */
static bool string_pad_to(struct region *region, struct object *object, uint32_t bytes)
{
    if (object->packed_bytes == 0)
        sds_init_capacity(object, bytes);
    if (bytes > object->text_bytes)
        write_string_bytes(region, object, bytes - 1, (struct string){"", 1});
    return bytes <= object->text_bytes;
}

static void write_bitfield(struct region *region, struct object *object,
                           const struct bitfield *field)
{
    uint8_t window[BITFIELD_BYTES] = {0};
    uint32_t first = field->offset / 8, bytes = bitfield_end(field) - first;
    int64_t result;
    memcpy(window, (char *)arena_at(region, object->text) + first, bytes);
    bitfield_run(field, window, &result);
    write_string_bytes(region, object, first, (struct string){(const char *)window, bytes});
}

/* Parses the edit's next write operation. SETBIT is treated as a SET of a one-bit field. */
static bool next_bitfield_write(const struct edit *edit, const char **cursor,
                                struct bitfield *field)
{
    do {
        struct string args[BITFIELD_ARGS_MAX];
        const char *ends[BITFIELD_ARGS_MAX], *next = *cursor;
        uint32_t count = 0;
        while (count < BITFIELD_ARGS_MAX && string_next(&next, edit->end, &args[count]))
            ends[count++] = next;
        if (count < 2)
            return false;
        if (edit->op == EDIT_SETBIT) {
            *field = (struct bitfield){
                .opcode = BITFIELD_SET, .bits = 1, .number = args[1].at[0] == '1', .argc = 2};
            bit_offset_parse(args[0], 0, &field->offset);
        } else if (bitfield_parse(args, count, field) != NULL) {
            return false;
        }
        *cursor = ends[field->argc - 1];
    } while (!bitfield_writes(field));
    return true;
}

/* The value grows only once, to hold the field that ends last. */
static void apply_bit_edit(struct region *region, struct object *object, const struct edit *edit)
{
    struct bitfield field = {0};
    uint32_t end = 0;
    for (const char *cursor = edit->words; next_bitfield_write(edit, &cursor, &field);)
        end = bitfield_end(&field) > end ? bitfield_end(&field) : end;
    if (!string_pad_to(region, object, end))
        return;
    field = (struct bitfield){0};
    for (const char *at = edit->words; next_bitfield_write(edit, &at, &field);)
        write_bitfield(region, object, &field);
}

/* --- HyperLogLogs ----------------------------------------------------------------------------- */

/* A sparse HyperLogLog can shrink. A dense one is allocated at exactly its size. */
static void apply_hll_edit(struct region *region, struct object *object, const struct edit *edit)
{
    struct string value = {object->text == 0 ? "" : arena_at(region, object->text),
                           object->text_bytes},
                  element;
    ref buffer =
        value.bytes == 0 || hll_is_valid(value) ? arena_take(region, hll_buffer_bytes(value)) : 0;
    if (buffer == 0)
        return;
    struct hll hll = hll_copy(arena_at(region, buffer), value);
    if (object->packed_bytes == 0)
        sds_init_capacity(object, hll.bytes);
    for (const char *cursor = edit->words; string_next(&cursor, edit->end, &element);) {
        if (!hll_is_dense(hll_value(&hll)))
            sds_grow_capacity(object, hll.bytes + 3); /* One element adds at most 3 bytes. */
        hll_add(&hll, element);
    }
    if (edit->op == EDIT_PFADD)
        hll_invalidate_count(&hll);
    else
        hll_cache_count(&hll);
    if (hll_is_dense(hll_value(&hll)))
        sds_init_capacity(object, hll.bytes);
    if (hll.bytes < value.bytes) {
        memset((char *)arena_at(region, object->text) + hll.bytes, 0, value.bytes - hll.bytes);
        object->text_bytes = hll.bytes;
    }
    write_string_bytes(region, object, 0, hll_value(&hll));
    arena_give(region, buffer, hll_buffer_bytes(value));
}

/* --- The object_kind interface ---------------------------------------------------------------- */

static void apply_range_edit(struct region *region, struct object *object, const struct edit *edit)
{
    const char *cursor = edit->words;
    struct string arg;
    int64_t offset = object->text_bytes;
    if (edit->op == EDIT_SETRANGE && string_next(&cursor, edit->end, &arg))
        string_number(arg, &offset);
    if (!string_next(&cursor, edit->end, &arg))
        return;
    if (object->packed_bytes == 0)
        sds_init_capacity(object, (uint64_t)offset + arg.bytes);
    write_string_bytes(region, object, (uint32_t)offset, arg);
}

static void string_edit(struct region *region, struct object *object, const struct edit *edit)
{
    if (edit->op == EDIT_SETBIT || edit->op == EDIT_BITFIELD)
        apply_bit_edit(region, object, edit);
    else if (edit->op == EDIT_PFADD || edit->op == EDIT_PFCOUNT)
        apply_hll_edit(region, object, edit);
    else
        apply_range_edit(region, object, edit);
}

static void string_sizes(const struct object *object, uint32_t key_bytes,
                         struct object_sizes *sizes)
{
    sizes->memory = string_memory_bytes(object);
    sizes->rdb = object->text_bytes == 0 ? 1 : object->resp_bytes;
    sizes->aof =
        4 + resp_bulk_bytes(3) + resp_bulk_bytes(key_bytes) + resp_bulk_bytes(object->text_bytes);
}

static uint64_t string_usage(const struct region *, const struct object *object, uint32_t)
{
    return string_memory_bytes(object);
}

static const char *string_encoding(const struct object *)
{
    return "raw";
}

static void string_release(struct region *region, struct object *object)
{
    arena_give(region, object->text, object->text_capacity);
}

static bool string_next_batch(const struct region *region, const struct object *object,
                              struct object_batch *batch)
{
    if (batch->next > 0)
        return false;
    batch->next = batch->count = 1;
    batch->args[0] = (struct string){object->text == 0 ? "" : arena_at(region, object->text),
                                     object->text_bytes};
    return true;
}

const struct object_kind string_kind = {.name = "string",
                                        .edit = string_edit,
                                        .sizes = string_sizes,
                                        .usage = string_usage,
                                        .encoding = string_encoding,
                                        .release = string_release,
                                        .next_batch = string_next_batch,
                                        .insert_op = EDIT_APPEND};
