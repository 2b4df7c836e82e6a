/*
 * The operations of BITFIELD: read from its words, and run on the few bytes that one of them
 * touches.  The command runs them for its answer, and the edit runs them on the value.
 */
#ifndef SIM_REDIS_OBJECT_BITFIELD_H
#define SIM_REDIS_OBJECT_BITFIELD_H

#include "sim/net/redis_string.h"

#define BITFIELD_WORDS 4u /* of the longest operation */
#define BITFIELD_BYTES 9u /* 64 bits that begin inside a byte */

enum bitfield_verb { BITFIELD_GET, BITFIELD_SET, BITFIELD_INCRBY, BITFIELD_OVERFLOW };
enum bitfield_overflow { OVERFLOW_WRAP, OVERFLOW_SAT, OVERFLOW_FAIL };

struct bitfield {
    enum bitfield_verb verb;
    enum bitfield_overflow overflow; /* stays from one operation to the next */
    bool has_sign;
    uint32_t bits;
    uint32_t offset; /* in bits */
    int64_t number;
    uint32_t words; /* that the operation took */
};

/* A bit's offset; `unit`: what #1 stands for, 0 where # is not allowed.  Returns NULL, or the
 * error. */
const char *bit_offset_read(struct string word, uint32_t unit, uint32_t *offset);
/* The operation that `count` words begin with.  Returns NULL, or the error. */
const char *bitfield_read(const struct string *words, uint32_t count, struct bitfield *field);
static inline bool bitfield_writes(const struct bitfield *field)
{
    return field->verb == BITFIELD_SET || field->verb == BITFIELD_INCRBY;
}
/* How long a value is that holds all of the field. */
static inline uint32_t bitfield_end(const struct bitfield *field)
{
    return (uint32_t)(((uint64_t)field->offset + field->bits + 7) / 8);
}
/* `window`: the value from the field's first byte on.  False: OVERFLOW FAIL, nothing changes. */
bool bitfield_run(const struct bitfield *field, uint8_t window[BITFIELD_BYTES], int64_t *answer);

#endif
