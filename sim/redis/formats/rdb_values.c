/*
 * Writes values in their RDB encodings: strings, integers, listpacks and intsets (rdb.c,
 * listpack.c, intset.c).
 */
#include "sim/redis/formats/formats.h"
#include "sim/redis/object/elements.h"
#include "sim/redis/object/members.h"
#include "sim/redis/object/zset.h"

enum rdb_types {
    RDB_STRING = 0,
    RDB_SET = 2,
    RDB_HASH = 4,
    RDB_ZSET = 5, /* Scores are stored as eight bytes. */
    RDB_INTSET = 11,
    RDB_HASH_LISTPACK = 16,
    RDB_ZSET_LISTPACK = 17,
    RDB_LIST = 18, /* A list of listpacks. */
    RDB_STREAM = 19
};

#define RDB_INT8               0xc0u
#define RDB_INT16              0xc1u
#define RDB_INT32              0xc2u
#define QUICKLIST_NODE_PACKED  2u
#define LISTPACK_COUNT_UNKNOWN UINT16_MAX /* An element count that means this many or more. */

/* --- Strings ---------------------------------------------------------------------------------- */

static void write_big_endian_number(struct output *output, uint64_t number, unsigned bytes)
{
    while (bytes-- > 0)
        output_byte(output, (unsigned)(number >> 8 * bytes) & 0xff);
}

void rdb_write_length(struct output *output, uint64_t length)
{
    if (length < 64) {
        output_byte(output, (unsigned)length);
    } else if (length < 16384) {
        write_big_endian_number(output, 0x4000 | length, 2);
    } else {
        output_byte(output, length > UINT32_MAX ? 0x81 : 0x80);
        write_big_endian_number(output, length, length > UINT32_MAX ? 8 : 4);
    }
}

void rdb_write_raw_string(struct output *output, struct string value)
{
    rdb_write_length(output, value.bytes);
    output_string(output, value);
}

void rdb_write_string(struct output *output, struct string value)
{
    int64_t number;
    if (value.bytes > 11 || !string_number(value, &number) || number < INT32_MIN ||
        number > INT32_MAX) {
        rdb_write_raw_string(output, value);
        return;
    }
    unsigned bytes = number >= INT8_MIN && number <= INT8_MAX     ? 1
                     : number >= INT16_MIN && number <= INT16_MAX ? 2
                                                                  : 4;
    output_byte(output, bytes == 1 ? RDB_INT8 : bytes == 2 ? RDB_INT16 : RDB_INT32);
    output_number(output, (uint64_t)number, bytes);
}

/* --- Listpacks -------------------------------------------------------------------------------- */

/* An element's encoding: a header, followed by `data_bytes` of the element's bytes. */
struct element_encoding {
    uint8_t header[9];
    uint32_t header_bytes, data_bytes;
};

static void encode_integer(struct element_encoding *encoding, int64_t number)
{
    static const struct {
        int64_t min, max;
        uint8_t tag, bytes;
    } ranges[] = {{INT16_MIN, INT16_MAX, 0xf1, 2},
                  {-8388608, 8388607, 0xf2, 3},
                  {INT32_MIN, INT32_MAX, 0xf3, 4},
                  {INT64_MIN, INT64_MAX, 0xf4, 8}};
    uint64_t bits = (uint64_t)number;
    unsigned i = 0;
    if (number >= 0 && number <= 127) {
        encoding->header[0] = (uint8_t)number;
        encoding->header_bytes = 1;
        return;
    }
    if (number >= -4096 && number <= 4095) {
        encoding->header[0] = (uint8_t)(0xc0 | (bits >> 8 & 0x1f));
        encoding->header[1] = (uint8_t)bits;
        encoding->header_bytes = 2;
        return;
    }
    while (number < ranges[i].min || number > ranges[i].max)
        i++;
    encoding->header[0] = ranges[i].tag;
    for (unsigned k = 0; k < ranges[i].bytes; k++)
        encoding->header[1 + k] = (uint8_t)(bits >> 8 * k);
    encoding->header_bytes = 1u + ranges[i].bytes;
}

static struct element_encoding encode_element(struct string value)
{
    struct element_encoding encoding = {.data_bytes = value.bytes};
    int64_t number;
    if (value.bytes <= 20 && string_number(value, &number)) {
        encoding.data_bytes = 0;
        encode_integer(&encoding, number);
    } else if (value.bytes < 64) {
        encoding.header[0] = (uint8_t)(0x80 | value.bytes);
        encoding.header_bytes = 1;
    } else if (value.bytes < 4096) {
        encoding.header[0] = (uint8_t)(0xe0 | value.bytes >> 8);
        encoding.header[1] = (uint8_t)value.bytes;
        encoding.header_bytes = 2;
    } else {
        encoding.header[0] = 0xf0;
        for (unsigned k = 0; k < 4; k++)
            encoding.header[1 + k] = (uint8_t)(value.bytes >> 8 * k);
        encoding.header_bytes = 5;
    }
    return encoding;
}

/* Each element is followed by its length, encoded so that it can be read backward
 * (lpEncodeBacklen). */
static unsigned listpack_backlen_bytes(uint32_t length)
{
    return length <= 127        ? 1
           : length < 16383     ? 2
           : length < 2097151   ? 3
           : length < 268435455 ? 4
                                : 5;
}

uint32_t listpack_element_bytes(struct string value)
{
    struct element_encoding encoding = encode_element(value);
    uint32_t length = encoding.header_bytes + encoding.data_bytes;
    return length + listpack_backlen_bytes(length);
}

void listpack_write_element(struct output *output, struct string value)
{
    struct element_encoding encoding = encode_element(value);
    uint32_t length = encoding.header_bytes + encoding.data_bytes;
    output_bytes(output, encoding.header, encoding.header_bytes);
    output_bytes(output, value.at, encoding.data_bytes);
    for (unsigned i = listpack_backlen_bytes(length), backlen_bytes = i; i-- > 0;)
        output_byte(output, (length >> 7 * i & 0x7f) | (i + 1 < backlen_bytes ? 0x80 : 0));
}

void listpack_begin(struct output *output, uint64_t bytes, uint32_t elements)
{
    rdb_write_length(output, LISTPACK_EMPTY + bytes);
    output_number(output, LISTPACK_EMPTY + bytes, 4);
    output_number(output, elements < LISTPACK_COUNT_UNKNOWN ? elements : LISTPACK_COUNT_UNKNOWN, 2);
}

/* --- Value types ------------------------------------------------------------------------------ */

/* Writes a hash's fields and values, or a sorted set's members and scores, as one listpack. */
static void write_pairs_listpack(struct output *output, const struct region *region,
                                 const struct object *object)
{
    struct object_batch piece;
    uint64_t bytes = 0;
    bool has_scores = object->type == OBJECT_ZSET; /* A batch lists each score before its member. */
    for (unsigned pass = 0; pass < 2; pass++) {
        piece.next = 0;
        if (pass == 1)
            listpack_begin(output, bytes, 2 * object_count(object));
        while (object_kinds[object->type]->next_batch(region, object, &piece))
            for (uint32_t i = 0; i < piece.count; i++) {
                struct string value = piece.args[has_scores ? i ^ 1u : i];
                char buffer[SCORE_BYTES];
                uint64_t score;
                if (has_scores && i % 2 == 1 && score_parse(value, &score))
                    value = (struct string){buffer, score_write_packed(buffer, score)};
                if (pass == 0)
                    bytes += listpack_element_bytes(value);
                else
                    listpack_write_element(output, value);
            }
    }
    output_byte(output, LISTPACK_END);
}

static void write_list(struct output *output, const struct region *region,
                       const struct object *list)
{
    rdb_write_length(output, list->order.chunks.count);
    for (uint32_t i = 0; i < list->order.chunks.count; i++) {
        uint32_t count = sequence_chunk(region, &list->order, i)->count;
        uint64_t bytes = 0;
        for (uint32_t k = 0; k < count; k++)
            bytes +=
                listpack_element_bytes(element_at(region, list, (struct sequence_position){i, k}));
        output_byte(output, QUICKLIST_NODE_PACKED);
        listpack_begin(output, bytes, count);
        for (uint32_t k = 0; k < count; k++)
            listpack_write_element(output,
                                   element_at(region, list, (struct sequence_position){i, k}));
        output_byte(output, LISTPACK_END);
    }
}

static void set_write(struct output *output, const struct region *region, const struct object *set)
{
    char digits[MEMBER_DIGITS];
    uint32_t count = object_count(set), width = set->longest;
    int64_t number;
    if (set->large != 0) {
        rdb_write_length(output, count);
    } else {
        rdb_write_length(output, 8 + (uint64_t)width * count);
        output_number(output, width, 4);
        output_number(output, count, 4);
    }
    for (uint32_t i = 0; i < count; i++) {
        struct string value = set_member(region, set, i, digits);
        if (set->large != 0)
            rdb_write_string(output, value);
        else if (string_number(value, &number))
            output_number(output, (uint64_t)number, width);
    }
}

static void write_zset(struct output *output, const struct region *region,
                       const struct object *zset)
{
    struct sequence_position position = {0};
    rdb_write_length(output, zset->order.count);
    do {
        const struct member *member = zset_member(region, zset, position);
        rdb_write_string(output, zset_member_string(region, member));
        output_number(output, member->score, 8);
    } while (sequence_next(region, &zset->order, &position));
}

static void write_hash(struct output *output, const struct region *region,
                       const struct object *hash)
{
    rdb_write_length(output, hash->dict.rows.count);
    for (uint32_t i = 0; i < hash->dict.rows.count; i++) {
        const struct dict_entry *entry = dict_at(region, &hash->dict, i);
        rdb_write_string(output, dict_entry_key(region, entry));
        rdb_write_string(output, hash_value(region, entry));
    }
}

unsigned rdb_type(const struct object *object)
{
    bool large = object != NULL && object->large != 0;
    switch (object == NULL ? OBJECT_STRING : object->type) {
    case OBJECT_LIST:
        return RDB_LIST;
    case OBJECT_STREAM:
        return RDB_STREAM;
    case OBJECT_SET:
        return large ? RDB_SET : RDB_INTSET;
    case OBJECT_ZSET:
        return large ? RDB_ZSET : RDB_ZSET_LISTPACK;
    case OBJECT_HASH:
        return large ? RDB_HASH : RDB_HASH_LISTPACK;
    default:
        return RDB_STRING;
    }
}

void rdb_write_object(struct output *output, const struct region *region,
                      const struct object *object)
{
    switch (rdb_type(object)) {
    case RDB_LIST:
        write_list(output, region, object);
        break;
    case RDB_STREAM:
        rdb_write_stream(output, region, object);
        break;
    case RDB_SET:
    case RDB_INTSET:
        set_write(output, region, object);
        break;
    case RDB_ZSET:
        write_zset(output, region, object);
        break;
    case RDB_HASH:
        write_hash(output, region, object);
        break;
    case RDB_STRING:
        rdb_write_string(output,
                         (struct string){object->text == 0 ? "" : arena_at(region, object->text),
                                         object->text_bytes});
        break;
    default:
        write_pairs_listpack(output, region, object);
    }
}
