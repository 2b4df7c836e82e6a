/* Reads and writes integers of 1 to 64 bits at any offset in a string (BITFIELD of Redis 7.0). */
#include <stddef.h>

#include "sim/redis/object/bitfield.h"

__extension__ typedef __int128 int128;

const char *bit_offset_parse(struct string arg, uint32_t unit, uint32_t *offset)
{
    bool in_units = unit != 0 && arg.bytes != 0 && arg.at[0] == '#';
    int64_t number = 0;
    bool parsed = string_number((struct string){arg.at + in_units, arg.bytes - in_units}, &number);
    uint64_t bits = (uint64_t)number * (in_units ? unit : 1);
    *offset = (uint32_t)bits;
    /* proto-max-bulk-len is 2^32 bits. */
    return parsed && bits <= UINT32_MAX ? NULL : "ERR bit offset is not an integer or out of range";
}

static bool parse_field_type(struct string arg, struct bitfield *field)
{
    int64_t bits;
    if (arg.bytes == 0 || (arg.at[0] != 'i' && arg.at[0] != 'u') ||
        !string_number((struct string){arg.at + 1, arg.bytes - 1}, &bits))
        return false;
    field->is_signed = arg.at[0] == 'i';
    field->bits = (uint32_t)bits;
    return bits >= 1 && bits <= 63 + field->is_signed;
}

static unsigned find_bitfield_keyword(struct string arg, const char *const *names, unsigned count)
{
    unsigned i = 0;
    while (i < count && !string_is(arg, names[i]))
        i++;
    return i;
}

const char *bitfield_parse(const struct string *argv, uint32_t argc, struct bitfield *field)
{
    static const char *const opcodes[] = {"GET", "SET", "INCRBY", "OVERFLOW"};
    static const char *const overflows[] = {"WRAP", "SAT", "FAIL"};
    static const uint8_t argument_counts[] = {3, 4, 4, 2};
    unsigned opcode = find_bitfield_keyword(argv[0], opcodes, 4);
    if (opcode == 4 || argc < argument_counts[opcode])
        return "ERR syntax error";
    field->opcode = (enum bitfield_opcode)opcode;
    field->argc = argument_counts[opcode];
    if (opcode == BITFIELD_OVERFLOW) {
        unsigned overflow = find_bitfield_keyword(argv[1], overflows, 3);
        field->overflow = (enum bitfield_overflow)(overflow % 3);
        return overflow < 3 ? NULL : "ERR Invalid OVERFLOW type specified";
    }
    if (!parse_field_type(argv[1], field))
        return "ERR Invalid bitfield type. Use something like i16 u8. Note that u64 is not "
               "supported but i64 is.";
    const char *error = bit_offset_parse(argv[2], field->bits, &field->offset);
    if (error == NULL && opcode != BITFIELD_GET && !string_number(argv[3], &field->number))
        return "ERR value is not an integer or out of range";
    return error;
}

/* Interprets the low bits of a number as a field of this type. */
static int64_t truncate_to_field(const struct bitfield *field, uint64_t number)
{
    uint64_t mask = UINT64_MAX >> (64 - field->bits);
    bool negative = field->is_signed && (number >> (field->bits - 1) & 1) != 0;
    return (int64_t)(negative ? number | ~mask : number & mask);
}

bool bitfield_run(const struct bitfield *field, uint8_t window[BITFIELD_BYTES], int64_t *result)
{
    uint32_t first = field->offset % 8, end = first + field->bits;
    uint64_t bits = 0;
    for (uint32_t i = first; i < end; i++)
        bits = bits << 1 | (window[i / 8] >> (7 - i % 8) & 1);
    *result = truncate_to_field(field, bits);
    if (field->opcode == BITFIELD_GET)
        return true;
    int128 max = ((int128)1 << (field->bits - field->is_signed)) - 1;
    int128 min = field->is_signed ? -max - 1 : 0;
    bool is_set = field->opcode == BITFIELD_SET;
    int128 new_value = (int128)field->number + (is_set ? 0 : *result);
    /* In SET, Redis treats a negative number that is out of range as too large if the field is
     * unsigned, or if the distance to the field's maximum needs more than 63 bits. */
    bool is_too_large = new_value > max || (is_set && new_value < min &&
                                            (!field->is_signed || max - new_value > INT64_MAX));
    if ((is_too_large || new_value < min) && field->overflow != OVERFLOW_WRAP) {
        if (field->overflow == OVERFLOW_FAIL)
            return false;
        new_value = is_too_large ? max : min;
    }
    bits = (uint64_t)new_value;
    if (!is_set)
        *result = truncate_to_field(field, bits);
    for (uint32_t i = end; i-- > first; bits >>= 1)
        window[i / 8] = (uint8_t)((window[i / 8] & ~(0x80u >> i % 8)) | (bits & 1) << (7 - i % 8));
    return true;
}
