/* See checksum.h. */
#include "sim/engine/checksum.h"

#include <string.h>

/* This rotates left, so SHA-256's right rotations appear as their complements to 32. */
static uint32_t checksum_rotate(uint32_t word, unsigned bits)
{
    return word << bits | word >> (32 - bits);
}

static uint32_t checksum_load(const unsigned char *bytes)
{
    return (uint32_t)bytes[0] << 24 | (uint32_t)bytes[1] << 16 | (uint32_t)bytes[2] << 8 | bytes[3];
}

static void md5_block(uint32_t *state, const unsigned char *block)
{
    static const uint32_t sines[] = {
        0xd76aa478, 0xe8c7b756, 0x242070db, 0xc1bdceee, 0xf57c0faf, 0x4787c62a, 0xa8304613,
        0xfd469501, 0x698098d8, 0x8b44f7af, 0xffff5bb1, 0x895cd7be, 0x6b901122, 0xfd987193,
        0xa679438e, 0x49b40821, 0xf61e2562, 0xc040b340, 0x265e5a51, 0xe9b6c7aa, 0xd62f105d,
        0x02441453, 0xd8a1e681, 0xe7d3fbc8, 0x21e1cde6, 0xc33707d6, 0xf4d50d87, 0x455a14ed,
        0xa9e3e905, 0xfcefa3f8, 0x676f02d9, 0x8d2a4c8a, 0xfffa3942, 0x8771f681, 0x6d9d6122,
        0xfde5380c, 0xa4beea44, 0x4bdecfa9, 0xf6bb4b60, 0xbebfbc70, 0x289b7ec6, 0xeaa127fa,
        0xd4ef3085, 0x04881d05, 0xd9d4d039, 0xe6db99e5, 0x1fa27cf8, 0xc4ac5665, 0xf4292244,
        0x432aff97, 0xab9423a7, 0xfc93a039, 0x655b59c3, 0x8f0ccc92, 0xffeff47d, 0x85845dd1,
        0x6fa87e4f, 0xfe2ce6e0, 0xa3014314, 0x4e0811a1, 0xf7537e82, 0xbd3af235, 0x2ad7d2bb,
        0xeb86d391};
    static const uint8_t shifts[4][4] = {
        {7, 12, 17, 22}, {5, 9, 14, 20}, {4, 11, 16, 23}, {6, 10, 15, 21}};
    uint32_t a = state[0], b = state[1], c = state[2], d = state[3];
    for (size_t i = 0; i < 64; i++) {
        const uint32_t mixed[] = {(b & c) | (~b & d), (d & b) | (~d & c), b ^ c ^ d, c ^ (b | ~d)};
        const size_t indexes[] = {i, 5 * i + 1, 3 * i + 5, 7 * i};
        const uint32_t word = __builtin_bswap32(checksum_load(block + indexes[i / 16] % 16 * 4));
        const uint32_t sum = a + mixed[i / 16] + sines[i] + word;
        a = d;
        d = c;
        c = b;
        b += checksum_rotate(sum, shifts[i / 16][i % 4]);
    }

    state[0] += a;
    state[1] += b;
    state[2] += c;
    state[3] += d;
}

static void sha1_block(uint32_t *state, const unsigned char *block)
{
    uint32_t words[80];
    for (size_t i = 0; i < 16; i++)
        words[i] = checksum_load(block + 4 * i);
    for (size_t i = 16; i < 80; i++)
        words[i] = checksum_rotate(words[i - 3] ^ words[i - 8] ^ words[i - 14] ^ words[i - 16], 1);
    uint32_t a = state[0], b = state[1], c = state[2], d = state[3], e = state[4];
    for (size_t i = 0; i < 80; i++) {
        const uint32_t mixed[] = {((b & c) | (~b & d)) + 0x5a827999u, (b ^ c ^ d) + 0x6ed9eba1u,
                                  ((b & c) | (b & d) | (c & d)) + 0x8f1bbcdcu,
                                  (b ^ c ^ d) + 0xca62c1d6u};
        uint32_t next = checksum_rotate(a, 5) + mixed[i / 20] + e + words[i];
        e = d;
        d = c;
        c = checksum_rotate(b, 30);
        b = a;
        a = next;
    }
    state[0] += a;
    state[1] += b;
    state[2] += c;
    state[3] += d;
    state[4] += e;
}

static void sha256_block(uint32_t *state, const unsigned char *block)
{
    static const uint32_t roots[] = {
        0x428a2f98, 0x71374491, 0xb5c0fbcf, 0xe9b5dba5, 0x3956c25b, 0x59f111f1, 0x923f82a4,
        0xab1c5ed5, 0xd807aa98, 0x12835b01, 0x243185be, 0x550c7dc3, 0x72be5d74, 0x80deb1fe,
        0x9bdc06a7, 0xc19bf174, 0xe49b69c1, 0xefbe4786, 0x0fc19dc6, 0x240ca1cc, 0x2de92c6f,
        0x4a7484aa, 0x5cb0a9dc, 0x76f988da, 0x983e5152, 0xa831c66d, 0xb00327c8, 0xbf597fc7,
        0xc6e00bf3, 0xd5a79147, 0x06ca6351, 0x14292967, 0x27b70a85, 0x2e1b2138, 0x4d2c6dfc,
        0x53380d13, 0x650a7354, 0x766a0abb, 0x81c2c92e, 0x92722c85, 0xa2bfe8a1, 0xa81a664b,
        0xc24b8b70, 0xc76c51a3, 0xd192e819, 0xd6990624, 0xf40e3585, 0x106aa070, 0x19a4c116,
        0x1e376c08, 0x2748774c, 0x34b0bcb5, 0x391c0cb3, 0x4ed8aa4a, 0x5b9cca4f, 0x682e6ff3,
        0x748f82ee, 0x78a5636f, 0x84c87814, 0x8cc70208, 0x90befffa, 0xa4506ceb, 0xbef9a3f7,
        0xc67178f2};
    uint32_t words[64], v[8];
    for (size_t i = 0; i < 16; i++)
        words[i] = checksum_load(block + 4 * i);
    for (size_t i = 16; i < 64; i++) {
        const uint32_t x = words[i - 15], y = words[i - 2];
        words[i] = words[i - 16] + (checksum_rotate(x, 25) ^ checksum_rotate(x, 14) ^ x >> 3) +
                   words[i - 7] + (checksum_rotate(y, 15) ^ checksum_rotate(y, 13) ^ y >> 10);
    }

    memcpy(v, state, sizeof v);
    for (size_t i = 0; i < 64; i++) {
        const uint32_t a = v[0], e = v[4];
        const uint32_t first =
            v[7] + (checksum_rotate(e, 26) ^ checksum_rotate(e, 21) ^ checksum_rotate(e, 7)) +
            ((e & v[5]) ^ (~e & v[6])) + roots[i] + words[i];
        const uint32_t second =
            (checksum_rotate(a, 30) ^ checksum_rotate(a, 19) ^ checksum_rotate(a, 10)) +
            ((a & v[1]) ^ (a & v[2]) ^ (v[1] & v[2]));
        memmove(v + 1, v, 7 * sizeof *v);
        v[4] += first;
        v[0] = first + second;
    }

    for (size_t i = 0; i < 8; i++)
        state[i] += v[i];
}

static const struct {
    void (*compress)(uint32_t *state, const unsigned char *block);
    unsigned digits;
    uint32_t initial[8];
} checksum_algorithms[] = {
    [CHECKSUM_MD5] = {md5_block, 32, {0x67452301, 0xefcdab89, 0x98badcfe, 0x10325476}},
    [CHECKSUM_SHA1] = {sha1_block,
                       40,
                       {0x67452301, 0xefcdab89, 0x98badcfe, 0x10325476, 0xc3d2e1f0}},
    [CHECKSUM_SHA256] = {sha256_block,
                         64,
                         {0x6a09e667, 0xbb67ae85, 0x3c6ef372, 0xa54ff53a, 0x510e527f, 0x9b05688c,
                          0x1f83d9ab, 0x5be0cd19}}};

struct checksum checksum_begin(enum checksum_algorithm algorithm)
{
    struct checksum checksum = {.algorithm = algorithm};
    memcpy(checksum.state, checksum_algorithms[algorithm].initial, sizeof checksum.state);
    return checksum;
}

void checksum_update(void *user, const char *bytes, size_t count)
{
    struct checksum *checksum = user;
    for (size_t i = 0; i < count; i++) {
        checksum->block[checksum->bytes++ % 64] = (unsigned char)bytes[i];
        if (checksum->bytes % 64 == 0)
            checksum_algorithms[checksum->algorithm].compress(checksum->state, checksum->block);
    }
}

void checksum_finish(struct checksum *checksum, char *hex)
{
    const bool is_little_endian = checksum->algorithm == CHECKSUM_MD5;
    uint64_t bits = checksum->bytes * 8;
    if (!is_little_endian)
        bits = __builtin_bswap64(bits);
    checksum_update(checksum, "\x80", 1);
    while (checksum->bytes % 64 != 56)
        checksum_update(checksum, "", 1);
    for (unsigned i = 0; i < 8; i++)
        checksum_update(checksum, &(char){(char)(bits >> 8 * i)}, 1);

    for (unsigned i = 0; i < checksum_algorithms[checksum->algorithm].digits; i++) {
        uint32_t word = checksum->state[i / 8];
        if (is_little_endian)
            word = __builtin_bswap32(word);
        *hex++ = "0123456789abcdef"[word >> (28 - 4 * (i % 8)) & 15];
    }
    *hex = '\0';
}
