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
    uint64_t header = header_bytes(wanted), room = jemalloc_bytes(header + wanted + 1) - header - 1;
    uint64_t max_capacity = header == 3 ? 255 : header == 5 ? 65535 : UINT32_MAX;
    return room < max_capacity ? room : max_capacity;
}

/* Grows the capacity as sdsMakeRoomFor does: to twice the needed size, or by at most one
 * megabyte more. `packed_bytes` is the capacity, and `large` records that the string has grown. */
static void sds_grow_capacity(struct object *object, uint64_t wanted)
{
    if (wanted <= object->packed)
        return;
    wanted += wanted < SDS_MAX_PREALLOC ? wanted : SDS_MAX_PREALLOC;
    object->packed = sds_capacity_for(wanted);
    object->large = 1;
}

/* Sets the capacity of a new string of this length (sdsnewlen). */
static void sds_init_capacity(struct object *object, uint64_t bytes)
{
    object->packed = bytes > 0 && bytes < SDS_SHORT ? bytes : sds_capacity_for(bytes);
}

static uint64_t memory_of(const struct object *object)
{
    bool is_short = object->large == 0 && object->packed < SDS_SHORT;
    return ROBJ_BYTES + (is_short
                             ? sds_bytes(object->packed)
                             : jemalloc_bytes(header_bytes(object->packed) + object->packed + 1));
}

/* Writes `data` at `offset`. Any gap before the offset is filled with zeros. */
static void text_write(struct region *region, struct object *object, uint32_t offset,
                       struct string word)
{
    uint32_t end = offset + word.bytes;
    if (word.bytes == 0)
        return;
    if (end >= object->text_limit) {
        uint32_t limit = object->text_limit == 0 ? 16 : object->text_limit;
        while (limit <= end)
            limit *= 2;
        ref at = arena_grow(region, object->text, object->text_limit, limit);
        if (at == 0)
            return;
        object->text = at;
        object->text_limit = limit;
    }
    memcpy((char *)arena_at(region, object->text) + offset, word.at, word.bytes);
    if (end > object->text_bytes)
        object->text_bytes = end;
    object->bulks =
        rdb_word_bytes((struct string){arena_at(region, object->text), object->text_bytes});
    sds_grow_capacity(object, object->text_bytes);
}

/* Sets the whole value. For a long string, spare capacity of more than a tenth is released
 * (trimStringObjectIfNeeded). */
void object_set_text(struct region *region, struct object *string, struct string text)
{
    sds_init_capacity(string, text.bytes);
    if (text.bytes > EMBSTR_MAX_BYTES && string->packed - text.bytes > text.bytes / 10)
        string->packed = text.bytes;
    text_write(region, string, 0, text);
}

/* --- Bits ------------------------------------------------------------------------------------- */

/* Pads the string with zeros to `bytes`. Returns false if the region is full. */
static bool string_pad_to(struct region *region, struct object *object, uint32_t bytes)
{
    if (object->packed == 0)
        sds_init_capacity(object, bytes);
    if (bytes > object->text_bytes)
        text_write(region, object, bytes - 1, (struct string){"", 1});
    return bytes <= object->text_bytes;
}

static void field_write(struct region *region, struct object *object, const struct bitfield *field)
{
    uint8_t window[BITFIELD_BYTES] = {0};
    uint32_t first = field->offset / 8, bytes = bitfield_end(field) - first;
    int64_t result;
    memcpy(window, (char *)arena_at(region, object->text) + first, bytes);
    bitfield_run(field, window, &result);
    text_write(region, object, first, (struct string){(const char *)window, bytes});
}

/* Parses the edit's next write operation. SETBIT is treated as a SET of a one-bit field. */
static bool field_next(const struct edit *edit, const char **at, struct bitfield *field)
{
    do {
        struct string words[BITFIELD_WORDS];
        const char *ends[BITFIELD_WORDS], *next = *at;
        uint32_t count = 0;
        while (count < BITFIELD_WORDS && string_next(&next, edit->end, &words[count]))
            ends[count++] = next;
        if (count < 2)
            return false;
        if (edit->op == EDIT_SETBIT) {
            *field = (struct bitfield){
                .verb = BITFIELD_SET, .bits = 1, .number = words[1].at[0] == '1', .words = 2};
            bit_offset_read(words[0], 0, &field->offset);
        } else if (bitfield_read(words, count, field) != NULL) {
            return false;
        }
        *at = ends[field->words - 1];
    } while (!bitfield_writes(field));
    return true;
}

/* The value grows only once, to hold the field that ends last. */
static void bits_edit(struct region *region, struct object *object, const struct edit *edit)
{
    struct bitfield field = {0};
    uint32_t end = 0;
    for (const char *at = edit->words; field_next(edit, &at, &field);)
        end = bitfield_end(&field) > end ? bitfield_end(&field) : end;
    if (!string_pad_to(region, object, end))
        return;
    field = (struct bitfield){0};
    for (const char *at = edit->words; field_next(edit, &at, &field);)
        field_write(region, object, &field);
}

/* --- HyperLogLogs ----------------------------------------------------------------------------- */

/* A sparse HyperLogLog can shrink. A dense one is allocated at exactly its size. */
static void hll_edit(struct region *region, struct object *object, const struct edit *edit)
{
    struct string value = {object->text == 0 ? "" : arena_at(region, object->text),
                           object->text_bytes},
                  element;
    ref room =
        value.bytes == 0 || hll_is_valid(value) ? arena_take(region, hll_buffer_bytes(value)) : 0;
    if (room == 0)
        return;
    struct hll hll = hll_copy(arena_at(region, room), value);
    if (object->packed == 0)
        sds_init_capacity(object, hll.bytes);
    for (const char *at = edit->words; string_next(&at, edit->end, &element);) {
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
    text_write(region, object, 0, hll_value(&hll));
    arena_give(region, room, hll_buffer_bytes(value));
}

/* --- The object_kind interface ---------------------------------------------------------------- */

static void string_range_edit(struct region *region, struct object *object, const struct edit *edit)
{
    const char *at = edit->words;
    struct string word;
    int64_t offset = object->text_bytes;
    if (edit->op == EDIT_SETRANGE && string_next(&at, edit->end, &word))
        string_number(word, &offset);
    if (!string_next(&at, edit->end, &word))
        return;
    if (object->packed == 0)
        sds_init_capacity(object, (uint64_t)offset + word.bytes);
    text_write(region, object, (uint32_t)offset, word);
}

static void string_edit(struct region *region, struct object *object, const struct edit *edit)
{
    if (edit->op == EDIT_SETBIT || edit->op == EDIT_BITFIELD)
        bits_edit(region, object, edit);
    else if (edit->op == EDIT_PFADD || edit->op == EDIT_PFCOUNT)
        hll_edit(region, object, edit);
    else
        string_range_edit(region, object, edit);
}

static void string_sizes(const struct object *object, uint32_t key_bytes,
                         struct object_sizes *sizes)
{
    sizes->memory = memory_of(object);
    sizes->rdb = object->text_bytes == 0 ? 1 : object->bulks;
    sizes->aof =
        4 + resp_bulk_bytes(3) + resp_bulk_bytes(key_bytes) + resp_bulk_bytes(object->text_bytes);
}

static uint64_t string_usage(const struct region *region, const struct object *object,
                             uint32_t samples)
{
    (void)region;
    (void)samples;
    return memory_of(object);
}

static const char *string_encoding(const struct object *object)
{
    (void)object;
    return "raw";
}

static void string_release(struct region *region, struct object *object)
{
    arena_give(region, object->text, object->text_limit);
}

static bool string_piece(const struct region *region, const struct object *object,
                         struct object_piece *piece)
{
    if (piece->next > 0)
        return false;
    piece->next = piece->count = 1;
    piece->words[0] = (struct string){object->text == 0 ? "" : arena_at(region, object->text),
                                      object->text_bytes};
    return true;
}

const struct object_kind string_kind = {.name = "string",
                                        .edit = string_edit,
                                        .sizes = string_sizes,
                                        .usage = string_usage,
                                        .encoding = string_encoding,
                                        .release = string_release,
                                        .piece = string_piece,
                                        .refill = EDIT_APPEND};
