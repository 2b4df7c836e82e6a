/*
 * Holds the registered script engine, and implements SHA-1 (FIPS 180-4), which identifies scripts.
 */
#include "sim/redis/script_engine.h"

#include <stddef.h>

static const struct script_engine *registered_engine;

void script_engine_set(const struct script_engine *engine)
{
    registered_engine = engine;
}

const struct script_engine *script_engine(void)
{
    return registered_engine;
}

static uint32_t sha1_rotate_left(uint32_t word, unsigned bits)
{
    return word << bits | word >> (32 - bits);
}

static void sha1_block(uint32_t state[5], const unsigned char *block)
{
    uint32_t words[80];
    for (size_t i = 0; i < 16; i++)
        words[i] = (uint32_t)block[4 * i] << 24 | (uint32_t)block[4 * i + 1] << 16 |
                   (uint32_t)block[4 * i + 2] << 8 | block[4 * i + 3];
    for (size_t i = 16; i < 80; i++)
        words[i] = sha1_rotate_left(words[i - 3] ^ words[i - 8] ^ words[i - 14] ^ words[i - 16], 1);
    uint32_t a = state[0], b = state[1], c = state[2], d = state[3], e = state[4];
    for (size_t i = 0; i < 80; i++) {
        uint32_t mixed = i < 20   ? ((b & c) | (~b & d)) + 0x5a827999u
                         : i < 40 ? (b ^ c ^ d) + 0x6ed9eba1u
                         : i < 60 ? ((b & c) | (b & d) | (c & d)) + 0x8f1bbcdcu
                                  : (b ^ c ^ d) + 0xca62c1d6u;
        uint32_t next = sha1_rotate_left(a, 5) + mixed + e + words[i];
        e = d;
        d = c;
        c = sha1_rotate_left(b, 30);
        b = a;
        a = next;
    }
    state[0] += a;
    state[1] += b;
    state[2] += c;
    state[3] += d;
    state[4] += e;
}

void sha1_hex(const char *data, uint32_t bytes, char hex[SHA1_HEX_BYTES + 1])
{
    uint32_t state[5] = {0x67452301u, 0xefcdab89u, 0x98badcfeu, 0x10325476u, 0xc3d2e1f0u};
    uint32_t tail_bytes = bytes % 64, full_block_bytes = bytes - tail_bytes,
             end = tail_bytes < 56 ? 64 : 128;
    for (uint32_t i = 0; i < full_block_bytes; i += 64)
        sha1_block(state, (const unsigned char *)data + i);
    unsigned char tail[128] = {0};
    for (uint32_t i = 0; i < tail_bytes; i++)
        tail[i] = (unsigned char)data[full_block_bytes + i];
    tail[tail_bytes] = 0x80;
    for (uint32_t i = 0; i < 8; i++)
        tail[end - 1 - i] = (unsigned char)((uint64_t)bytes * 8 >> 8 * i);
    for (uint32_t i = 0; i < end; i += 64)
        sha1_block(state, tail + i);
    for (uint32_t i = 0; i < SHA1_HEX_BYTES; i++)
        hex[i] = "0123456789abcdef"[state[i / 8] >> (28 - 4 * (i % 8)) & 15];
    hex[SHA1_HEX_BYTES] = '\0';
}
