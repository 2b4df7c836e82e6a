/* The 64-bit FNV-1a hash. Some of its values are stored, so it must never change. */
#ifndef SIM_ENGINE_HASH_H
#define SIM_ENGINE_HASH_H

#include <stddef.h>
#include <stdint.h>
#include <string.h>

#define HASH_START UINT64_C(14695981039346656037)
#define HASH_PRIME UINT64_C(1099511628211)

static inline uint64_t hash_add_bytes(uint64_t hash, const void *bytes, size_t count)
{
    for (size_t i = 0; i < count; i++)
        hash = (hash ^ ((const unsigned char *)bytes)[i]) * HASH_PRIME;
    return hash;
}

static inline uint64_t hash_string(const char *string)
{
    return hash_add_bytes(HASH_START, string, strlen(string));
}

/* Includes the NUL, so that consecutive strings stay apart. */
static inline uint64_t hash_add_string(uint64_t hash, const char *text)
{
    return hash_add_bytes(hash, text, strlen(text) + 1);
}

#endif
