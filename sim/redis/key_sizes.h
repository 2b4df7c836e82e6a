/*
 * What decides how large a key is, and how large it is in memory and in both kinds of files.
 */
#ifndef SIM_REDIS_KEY_SIZES_H
#define SIM_REDIS_KEY_SIZES_H

#include "sim/redis/keyspace.h"

struct key_shape {
    uint32_t key_bytes, value_bytes;
    bool integer, expires;
    int64_t number;
};

struct key_sizes {
    uint64_t data_bytes, rdb_bytes, aof_bytes;
};

struct key_sizes key_sizes_of(const struct key_shape *shape);
/* Of a string that is no integer and has no time to live. */
struct key_sizes key_range_sizes(uint32_t count, uint32_t value_bytes);
struct key_sizes plain_key_sizes(uint32_t key_bytes, uint32_t value_bytes);
struct key_sizes object_key_sizes(const struct object *object, uint32_t key_bytes, bool expires);
uint64_t sds_bytes(uint64_t length); /* a string by itself */

#endif
