/* Implements both HyperLogLog encodings, byte for byte as Redis 7.0 writes them. */
#include <string.h>

#include "sim/redis/maths/cardinality.h"
#include "sim/redis/object/hyperloglog.h"

#define ENCODING_OFFSET 4u
#define COUNT_OFFSET    8u
#define STALE           0x80u /* A flag in the last byte of the header. */
#define INDEX_BITS      14u

#define SPARSE_BYTES_MAX 3000u /* hll-sparse-max-bytes */
#define SPARSE_RANK_MAX  32u
#define RANK_RUN_MAX     4u
#define SHORT_ZEROS_MAX  64u
#define MERGE_STEPS      5u /* Redis checks this many runs for merging. */

enum { DENSE, SPARSE };

bool hll_is_valid(struct string value)
{
    return value.bytes >= HLL_HEADER_BYTES && memcmp(value.at, "HYLL", 4) == 0 &&
           (hll_is_dense(value) ? value.bytes == HLL_DENSE_BYTES
                                : value.at[ENCODING_OFFSET] == SPARSE);
}

bool hll_is_dense(struct string value)
{
    return value.at[ENCODING_OFFSET] == DENSE;
}

static uint64_t read_little_endian(const char *at, uint32_t bytes)
{
    uint64_t number = 0;
    while (bytes-- > 0)
        number = number << 8 | (uint8_t)at[bytes];
    return number;
}

bool hll_get_cached_count(struct string value, uint64_t *count)
{
    *count = read_little_endian(value.at + COUNT_OFFSET, 8);
    return *count >> 63 == 0;
}

/* --- Dense encoding: six bits per register, least significant first --------------------------- */

static uint8_t dense_get(const uint8_t *value, uint32_t index)
{
    const uint8_t *at = value + HLL_HEADER_BYTES + index * 6 / 8;
    uint32_t shift = index * 6 % 8;
    return (uint8_t)((at[0] | (shift > 2 ? at[1] << 8 : 0)) >> shift & 63);
}

static void dense_set(uint8_t *value, uint32_t index, uint8_t rank)
{
    uint8_t *at = value + HLL_HEADER_BYTES + index * 6 / 8;
    uint32_t shift = index * 6 % 8, flips = (uint32_t)(dense_get(value, index) ^ rank) << shift;
    at[0] ^= (uint8_t)flips;
    if (shift > 2)
        at[1] ^= (uint8_t)(flips >> 8);
}

/* --- Sparse encoding: 00llllll and 01llllll llllllll are zeros, 1rrrrrll has a rank ----------- */

struct run {
    uint32_t length, bytes;
    uint8_t rank;
};

/* A run that is cut off at the end reads a zero byte, the string's terminator in Redis. */
static struct run run_at(struct string value, uint32_t offset)
{
    uint32_t code = (uint8_t)value.at[offset];
    if (code >= 0x80)
        return (struct run){(code & 3) + 1, 1, (uint8_t)((code >> 2 & 31) + 1)};
    if (code < 0x40)
        return (struct run){code + 1, 1, 0};
    uint32_t low = offset + 1 < value.bytes ? (uint8_t)value.at[offset + 1] : 0;
    return (struct run){((code & 63) << 8 | low) + 1, 2, 0};
}

/* Returns the number of bytes written. */
static uint32_t run_write(uint8_t *out, uint8_t rank, uint32_t length)
{
    if (length == 0)
        return 0;
    if (rank != 0 || length <= SHORT_ZEROS_MAX) {
        out[0] = (uint8_t)((rank == 0 ? 0 : 0x80u | (rank - 1u) << 2) | (length - 1));
        return 1;
    }
    out[0] = (uint8_t)(0x40 | (length - 1) >> 8);
    out[1] = (uint8_t)(length - 1);
    return 2;
}

static void splice(struct hll *hll, uint32_t offset, uint32_t old_bytes, const uint8_t *replacement,
                   uint32_t bytes)
{
    memmove(hll->data + offset + bytes, hll->data + offset + old_bytes,
            hll->bytes - offset - old_bytes);
    memcpy(hll->data + offset, replacement, bytes);
    hll->bytes = hll->bytes - old_bytes + bytes;
}

static void merge_runs(struct hll *hll, uint32_t offset)
{
    for (uint32_t step = 0; step < MERGE_STEPS && offset + 1 < hll->bytes; step++) {
        struct run run = run_at(hll_value(hll), offset), next = run_at(hll_value(hll), offset + 1);
        uint8_t merged[2];
        if (run.rank != 0 && run.rank == next.rank && run.length + next.length <= RANK_RUN_MAX)
            splice(hll, offset, 2, merged, run_write(merged, run.rank, run.length + next.length));
        else
            offset += run.bytes;
    }
}

static enum hll_result dense_raise(struct hll *hll, uint32_t index, uint8_t rank)
{
    if (!hll_make_dense(hll))
        return HLL_CORRUPT;
    if (dense_get(hll->data, index) >= rank)
        return HLL_UNCHANGED;
    dense_set(hll->data, index, rank);
    return HLL_CHANGED;
}

/* In the sparse encoding, the run that contains the register is split into three. */
enum hll_result hll_raise_register(struct hll *hll, uint32_t index, uint8_t rank)
{
    if (hll_is_dense(hll_value(hll)) || rank > SPARSE_RANK_MAX)
        return dense_raise(hll, index, rank);
    uint32_t offset = HLL_HEADER_BYTES, previous = offset, first = 0;
    struct run run = {0};
    for (; offset < hll->bytes; previous = offset, offset += run.bytes, first += run.length) {
        run = run_at(hll_value(hll), offset);
        if (index < first + run.length)
            break;
    }
    if (offset >= hll->bytes || offset + run.bytes > hll->bytes)
        return HLL_CORRUPT;
    if (run.rank >= rank)
        return HLL_UNCHANGED;
    uint8_t runs[5];
    uint32_t bytes = run_write(runs, run.rank, index - first);
    bytes += run_write(runs + bytes, rank, 1);
    bytes += run_write(runs + bytes, run.rank, first + run.length - index - 1);
    if (bytes > run.bytes && hll->bytes + bytes - run.bytes > SPARSE_BYTES_MAX)
        return dense_raise(hll, index, rank);
    splice(hll, offset, run.bytes, runs, bytes);
    merge_runs(hll, previous);
    return HLL_CHANGED;
}

/* --- Both encodings --------------------------------------------------------------------------- */

bool hll_merge(uint8_t registers[HLL_REGISTERS], struct string value)
{
    bool dense = hll_is_dense(value);
    uint32_t index = 0;
    for (uint32_t offset = HLL_HEADER_BYTES;
         dense ? index < HLL_REGISTERS : offset < value.bytes;) {
        struct run run = dense ? (struct run){1, 0, dense_get((const uint8_t *)value.at, index)}
                               : run_at(value, offset);
        if (run.length > HLL_REGISTERS - index)
            return false;
        for (uint32_t i = index; run.rank != 0 && i < index + run.length; i++)
            registers[i] = run.rank > registers[i] ? run.rank : registers[i];
        index += run.length;
        offset += run.bytes;
    }
    return index == HLL_REGISTERS;
}

bool hll_make_dense(struct hll *hll)
{
    if (hll_is_dense(hll_value(hll)))
        return true;
    uint8_t registers[HLL_REGISTERS] = {0};
    if (!hll_merge(registers, hll_value(hll)))
        return false;
    hll->data[ENCODING_OFFSET] = DENSE;
    hll->bytes = HLL_DENSE_BYTES;
    memset(hll->data + HLL_HEADER_BYTES, 0, HLL_DENSE_BYTES - HLL_HEADER_BYTES);
    for (uint32_t i = 0; i < HLL_REGISTERS; i++)
        dense_set(hll->data, i, registers[i]);
    return true;
}

uint32_t hll_buffer_bytes(struct string value)
{
    return value.bytes > HLL_DENSE_BYTES ? value.bytes : HLL_DENSE_BYTES;
}

struct hll hll_copy(void *buffer, struct string value)
{
    static const char empty[] = "HYLL\1\0\0\0\0\0\0\0\0\0\0\0\x7f\xff";
    if (value.bytes == 0)
        value = (struct string){empty, sizeof empty - 1};
    return (struct hll){memcpy(buffer, value.at, value.bytes), value.bytes};
}

/* Austin Appleby's MurmurHash64A, with Redis's seed. */
static uint64_t murmur(struct string input)
{
    const uint64_t factor = 0xc6a4a7935bd1e995u;
    uint64_t hash = 0xadc83b19u ^ input.bytes * factor;
    for (; input.bytes >= 8; input.at += 8, input.bytes -= 8) {
        uint64_t block = read_little_endian(input.at, 8) * factor;
        hash = (hash ^ (block ^ block >> 47) * factor) * factor;
    }
    if (input.bytes != 0)
        hash = (hash ^ read_little_endian(input.at, input.bytes)) * factor;
    hash = (hash ^ hash >> 47) * factor;
    return hash ^ hash >> 47;
}

/* The lowest bits of the hash choose the register, and the rank is the position of the next 1
 * bit. */
enum hll_result hll_add(struct hll *hll, struct string element)
{
    uint64_t hash = murmur(element);
    int zeros = __builtin_ctzll(hash >> INDEX_BITS | 1ull << (64 - INDEX_BITS));
    return hll_raise_register(hll, (uint32_t)(hash % HLL_REGISTERS), (uint8_t)(zeros + 1));
}

uint64_t hll_count(const uint8_t registers[HLL_REGISTERS])
{
    uint32_t ranks[64] = {0};
    for (uint32_t i = 0; i < HLL_REGISTERS; i++)
        ranks[registers[i]]++;
    return cardinality_estimate(ranks, INDEX_BITS);
}

void hll_invalidate_count(struct hll *hll)
{
    hll->data[HLL_HEADER_BYTES - 1] |= STALE;
}

bool hll_cache_count(struct hll *hll)
{
    uint8_t registers[HLL_REGISTERS] = {0};
    if (!hll_merge(registers, hll_value(hll)))
        return false;
    uint64_t count = hll_count(registers);
    for (uint32_t i = 0; i < 8; i++)
        hll->data[COUNT_OFFSET + i] = (uint8_t)(count >> 8 * i);
    return true;
}
