/*
 * Parses BITFIELD operations, and runs each on the few bytes that it touches. The command runs them
 * to build its reply, and the edit runs them again to change the value.
 */
#ifndef SIM_REDIS_OBJECT_BITFIELD_H
#define SIM_REDIS_OBJECT_BITFIELD_H

#include "sim/net/redis_string.h"

#define BITFIELD_ARGS_MAX 4u /* The arguments of the longest operation. */
#define BITFIELD_BYTES    9u /* Enough for 64 bits that start in the middle of a byte. */

enum bitfield_opcode { BITFIELD_GET, BITFIELD_SET, BITFIELD_INCRBY, BITFIELD_OVERFLOW };
enum bitfield_overflow { OVERFLOW_WRAP, OVERFLOW_SAT, OVERFLOW_FAIL };

struct bitfield {
    enum bitfield_opcode opcode;
    enum bitfield_overflow overflow; /* Carries over to the next operation. */
    bool is_signed;
    uint32_t bits;
    uint32_t offset; /* In bits. */
    int64_t number;
    uint32_t argc; /* The number of arguments that the operation consumed. */
};

/* Parses a bit offset. `unit` is the number of bits that #1 stands for, or 0 if # is not
 * allowed. Returns NULL or an error message. */
const char *bit_offset_parse(struct string arg, uint32_t unit, uint32_t *offset);
/* Parses the first operation in `argc` arguments. Returns NULL or an error message. */
const char *bitfield_parse(const struct string *argv, uint32_t argc, struct bitfield *field);
static inline bool bitfield_writes(const struct bitfield *field)
{
    return field->opcode == BITFIELD_SET || field->opcode == BITFIELD_INCRBY;
}
/* Returns the length of the shortest value that contains the whole field. */
static inline uint32_t bitfield_end(const struct bitfield *field)
{
    return (uint32_t)(((uint64_t)field->offset + field->bits + 7) / 8);
}
/* `window` holds the value's bytes starting at the field's first byte. Returns false, without
 * changing anything, if OVERFLOW FAIL applies. */
bool bitfield_run(const struct bitfield *field, uint8_t window[BITFIELD_BYTES], int64_t *result);

#endif
