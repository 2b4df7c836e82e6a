/* Reads and writes integers of 1 to 64 bits at any offset in a string (BITFIELD of Redis 7.0). */
#include <stddef.h>

#include "sim/redis/object/bitfield.h"

__extension__ typedef __int128 wide;

const char *bit_offset_read(struct string word, uint32_t unit, uint32_t *offset)
{
    bool in_units = unit != 0 && word.bytes != 0 && word.at[0] == '#';
    int64_t number = 0;
    bool read = string_number((struct string){word.at + in_units, word.bytes - in_units}, &number);
    uint64_t bits = (uint64_t)number * (in_units ? unit : 1);
    *offset = (uint32_t)bits;
    /* proto-max-bulk-len is 2^32 bits. */
    return read && bits <= UINT32_MAX ? NULL : "ERR bit offset is not an integer or out of range";
}

static bool type_read(struct string word, struct bitfield *field)
{
    int64_t bits;
    if (word.bytes == 0 || (word.at[0] != 'i' && word.at[0] != 'u') ||
        !string_number((struct string){word.at + 1, word.bytes - 1}, &bits))
        return false;
    field->has_sign = word.at[0] == 'i';
    field->bits = (uint32_t)bits;
    return bits >= 1 && bits <= 63 + field->has_sign;
}

static unsigned find_bitfield_keyword(struct string word, const char *const *names, unsigned count)
{
    unsigned i = 0;
    while (i < count && !string_is(word, names[i]))
        i++;
    return i;
}

const char *bitfield_read(const struct string *words, uint32_t count, struct bitfield *field)
{
    static const char *const verbs[] = {"GET", "SET", "INCRBY", "OVERFLOW"};
    static const char *const overflows[] = {"WRAP", "SAT", "FAIL"};
    static const uint8_t argument_counts[] = {3, 4, 4, 2};
    unsigned verb = find_bitfield_keyword(words[0], verbs, 4);
    if (verb == 4 || count < argument_counts[verb])
        return "ERR syntax error";
    field->verb = (enum bitfield_verb)verb;
    field->words = argument_counts[verb];
    if (verb == BITFIELD_OVERFLOW) {
        unsigned overflow = find_bitfield_keyword(words[1], overflows, 3);
        field->overflow = (enum bitfield_overflow)(overflow % 3);
        return overflow < 3 ? NULL : "ERR Invalid OVERFLOW type specified";
    }
    if (!type_read(words[1], field))
        return "ERR Invalid bitfield type. Use something like i16 u8. Note that u64 is not "
               "supported but i64 is.";
    const char *why = bit_offset_read(words[2], field->bits, &field->offset);
    if (why == NULL && verb != BITFIELD_GET && !string_number(words[3], &field->number))
        return "ERR value is not an integer or out of range";
    return why;
}

/* Interprets the low bits of a number as a field of this type. */
static int64_t narrowed(const struct bitfield *field, uint64_t number)
{
    uint64_t mask = UINT64_MAX >> (64 - field->bits);
    bool negative = field->has_sign && (number >> (field->bits - 1) & 1) != 0;
    return (int64_t)(negative ? number | ~mask : number & mask);
}

bool bitfield_run(const struct bitfield *field, uint8_t window[BITFIELD_BYTES], int64_t *result)
{
    uint32_t first = field->offset % 8, end = first + field->bits;
    uint64_t bits = 0;
    for (uint32_t i = first; i < end; i++)
        bits = bits << 1 | (window[i / 8] >> (7 - i % 8) & 1);
    *result = narrowed(field, bits);
    if (field->verb == BITFIELD_GET)
        return true;
    wide max = ((wide)1 << (field->bits - field->has_sign)) - 1;
    wide min = field->has_sign ? -max - 1 : 0;
    bool sets = field->verb == BITFIELD_SET;
    wide wanted = (wide)field->number + (sets ? 0 : *result);
    /* In SET, Redis treats a negative number that is out of range as too large if the field is
     * unsigned, or if the distance to the field's maximum needs more than 63 bits. */
    bool is_too_large =
        wanted > max || (sets && wanted < min && (!field->has_sign || max - wanted > INT64_MAX));
    if ((is_too_large || wanted < min) && field->overflow != OVERFLOW_WRAP) {
        if (field->overflow == OVERFLOW_FAIL)
            return false;
        wanted = is_too_large ? max : min;
    }
    bits = (uint64_t)wanted;
    if (!sets)
        *result = narrowed(field, bits);
    for (uint32_t i = end; i-- > first; bits >>= 1)
        window[i / 8] = (uint8_t)((window[i / 8] & ~(0x80u >> i % 8)) | (bits & 1) << (7 - i % 8));
    return true;
}
