/* The checksums that real programs print: MD5 (RFC 1321), SHA-1 and SHA-256 (FIPS 180-4). */
#ifndef SIM_ENGINE_CHECKSUM_H
#define SIM_ENGINE_CHECKSUM_H

#include <stddef.h>
#include <stdint.h>

#define CHECKSUM_HEX_BYTES 65 /* This holds the longest result and its NUL. */

enum checksum_algorithm { CHECKSUM_MD5, CHECKSUM_SHA1, CHECKSUM_SHA256 };
struct checksum {
    enum checksum_algorithm algorithm;
    uint32_t state[8];
    uint64_t bytes;
    unsigned char block[64];
};

struct checksum checksum_begin(enum checksum_algorithm algorithm);
/* `user` is a struct checksum, so that this function can receive a stream. */
void checksum_update(void *user, const char *bytes, size_t count);
/* Writes 32, 40 or 64 hexadecimal digits and a NUL. */
void checksum_finish(struct checksum *checksum, char *hex);

#endif
