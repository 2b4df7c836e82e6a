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

#define RDB_INT8              0xc0u
#define RDB_INT16             0xc1u
#define RDB_INT32             0xc2u
#define QUICKLIST_NODE_PACKED 2u
#define LISTPACK_LENGTH       UINT16_MAX /* An element count that means this many or more. */

/* --- Strings ---------------------------------------------------------------------------------- */

static void write_big_endian_number(struct output *output, uint64_t number, unsigned bytes)
{
    while (bytes-- > 0)
        output_byte(output, (unsigned)(number >> 8 * bytes) & 0xff);
}

void rdb_length(struct output *output, uint64_t length)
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

void rdb_raw(struct output *output, struct string word)
{
    rdb_length(output, word.bytes);
    output_word(output, word);
}

void rdb_word(struct output *output, struct string word)
{
    int64_t number;
    if (word.bytes > 11 || !string_number(word, &number) || number < INT32_MIN ||
        number > INT32_MAX) {
        rdb_raw(output, word);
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
struct coded {
    uint8_t head[9];
    uint32_t head_bytes, word_bytes;
};

static void code_integer(struct coded *coded, int64_t number)
{
    static const struct {
        int64_t min, max;
        uint8_t sign, bytes;
    } ranges[] = {{INT16_MIN, INT16_MAX, 0xf1, 2},
                  {-8388608, 8388607, 0xf2, 3},
                  {INT32_MIN, INT32_MAX, 0xf3, 4},
                  {INT64_MIN, INT64_MAX, 0xf4, 8}};
    uint64_t bits = (uint64_t)number;
    unsigned i = 0;
    if (number >= 0 && number <= 127) {
        coded->head[0] = (uint8_t)number;
        coded->head_bytes = 1;
        return;
    }
    if (number >= -4096 && number <= 4095) {
        coded->head[0] = (uint8_t)(0xc0 | (bits >> 8 & 0x1f));
        coded->head[1] = (uint8_t)bits;
        coded->head_bytes = 2;
        return;
    }
    while (number < ranges[i].min || number > ranges[i].max)
        i++;
    coded->head[0] = ranges[i].sign;
    for (unsigned k = 0; k < ranges[i].bytes; k++)
        coded->head[1 + k] = (uint8_t)(bits >> 8 * k);
    coded->head_bytes = 1u + ranges[i].bytes;
}

static struct coded code_of(struct string word)
{
    struct coded coded = {.word_bytes = word.bytes};
    int64_t number;
    if (word.bytes <= 20 && string_number(word, &number)) {
        coded.word_bytes = 0;
        code_integer(&coded, number);
    } else if (word.bytes < 64) {
        coded.head[0] = (uint8_t)(0x80 | word.bytes);
        coded.head_bytes = 1;
    } else if (word.bytes < 4096) {
        coded.head[0] = (uint8_t)(0xe0 | word.bytes >> 8);
        coded.head[1] = (uint8_t)word.bytes;
        coded.head_bytes = 2;
    } else {
        coded.head[0] = 0xf0;
        for (unsigned k = 0; k < 4; k++)
            coded.head[1 + k] = (uint8_t)(word.bytes >> 8 * k);
        coded.head_bytes = 5;
    }
    return coded;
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

uint32_t element_bytes(struct string word)
{
    struct coded coded = code_of(word);
    uint32_t length = coded.head_bytes + coded.word_bytes;
    return length + listpack_backlen_bytes(length);
}

void element_write(struct output *output, struct string word)
{
    struct coded coded = code_of(word);
    uint32_t length = coded.head_bytes + coded.word_bytes;
    output_bytes(output, coded.head, coded.head_bytes);
    output_bytes(output, word.at, coded.word_bytes);
    for (unsigned i = listpack_backlen_bytes(length), first = i; i-- > 0;)
        output_byte(output, (length >> 7 * i & 0x7f) | (i + 1 < first ? 0x80 : 0));
}

void listpack_begin(struct output *output, uint64_t bytes, uint32_t elements)
{
    rdb_length(output, LISTPACK_EMPTY + bytes);
    output_number(output, LISTPACK_EMPTY + bytes, 4);
    output_number(output, elements < LISTPACK_LENGTH ? elements : LISTPACK_LENGTH, 2);
}

/* --- Value types ------------------------------------------------------------------------------ */

/* Writes a hash's fields and values, or a sorted set's members and scores, as one listpack. */
static void pairs_pack(struct output *output, const struct region *region,
                       const struct object *object)
{
    struct object_piece piece;
    uint64_t bytes = 0;
    bool scores = object->type == OBJECT_ZSET; /* A batch lists each score before its member. */
    for (unsigned pass = 0; pass < 2; pass++) {
        piece.next = 0;
        if (pass == 1)
            listpack_begin(output, bytes, 2 * object_count(object));
        while (object_kinds[object->type]->piece(region, object, &piece))
            for (uint32_t i = 0; i < piece.count; i++) {
                struct string word = piece.words[scores ? i ^ 1u : i];
                char letters[SCORE_BYTES];
                uint64_t score;
                if (scores && i % 2 == 1 && score_read(word, &score))
                    word = (struct string){letters, score_write_packed(letters, score)};
                if (pass == 0)
                    bytes += element_bytes(word);
                else
                    element_write(output, word);
            }
    }
    output_byte(output, LISTPACK_END);
}

static void list_write(struct output *output, const struct region *region,
                       const struct object *list)
{
    rdb_length(output, list->order.pieces.count);
    for (uint32_t i = 0; i < list->order.pieces.count; i++) {
        uint32_t count = sequence_piece(region, &list->order, i)->count;
        uint64_t bytes = 0;
        for (uint32_t k = 0; k < count; k++)
            bytes += element_bytes(element_at(region, list, (struct sequence_place){i, k}));
        output_byte(output, QUICKLIST_NODE_PACKED);
        listpack_begin(output, bytes, count);
        for (uint32_t k = 0; k < count; k++)
            element_write(output, element_at(region, list, (struct sequence_place){i, k}));
        output_byte(output, LISTPACK_END);
    }
}

static void set_write(struct output *output, const struct region *region, const struct object *set)
{
    char digits[MEMBER_DIGITS];
    uint32_t count = object_count(set), width = set->longest;
    int64_t number;
    if (set->large != 0) {
        rdb_length(output, count);
    } else {
        rdb_length(output, 8 + (uint64_t)width * count);
        output_number(output, width, 4);
        output_number(output, count, 4);
    }
    for (uint32_t i = 0; i < count; i++) {
        struct string word = set_member(region, set, i, digits);
        if (set->large != 0)
            rdb_word(output, word);
        else if (string_number(word, &number))
            output_number(output, (uint64_t)number, width);
    }
}

static void zset_write(struct output *output, const struct region *region,
                       const struct object *zset)
{
    struct sequence_place place = {0};
    rdb_length(output, zset->order.count);
    do {
        const struct member *member = zset_member(region, zset, place);
        rdb_word(output, member_word(region, member));
        output_number(output, member->score, 8);
    } while (sequence_next(region, &zset->order, &place));
}

static void hash_write(struct output *output, const struct region *region,
                       const struct object *hash)
{
    rdb_length(output, hash->dict.rows.count);
    for (uint32_t i = 0; i < hash->dict.rows.count; i++) {
        const struct dict_row *row = dict_at(region, &hash->dict, i);
        rdb_word(output, dict_word(region, row));
        rdb_word(output, hash_value(region, row));
    }
}

unsigned rdb_type(const struct object *object)
{
    bool large = object != NULL && object->large != 0;
    switch (object == NULL ? OBJECT_STRING : (enum object_type)object->type) {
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

void rdb_object(struct output *output, const struct region *region, const struct object *object)
{
    switch (rdb_type(object)) {
    case RDB_LIST:
        list_write(output, region, object);
        break;
    case RDB_STREAM:
        rdb_stream(output, region, object);
        break;
    case RDB_SET:
    case RDB_INTSET:
        set_write(output, region, object);
        break;
    case RDB_ZSET:
        zset_write(output, region, object);
        break;
    case RDB_HASH:
        hash_write(output, region, object);
        break;
    case RDB_STRING:
        rdb_word(output, (struct string){object->text == 0 ? "" : arena_at(region, object->text),
                                         object->text_bytes});
        break;
    default:
        pairs_pack(output, region, object);
    }
}
