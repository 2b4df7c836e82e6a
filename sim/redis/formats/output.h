/*
 * The output stream for an exported Redis file, which reproduces any truncation and corruption of
 * the simulated file.
 *
 * A file is written in parts, each of which has a range in the simulated file. Most parts have the
 * same length in both. A part that does not is scaled onto its range, so that the end of the file
 * and any damage hit the same part in both.
 */
#ifndef SIM_REDIS_FORMATS_OUTPUT_H
#define SIM_REDIS_FORMATS_OUTPUT_H

#include "sim/machine/machine.h"
#include "sim/net/redis_string.h"
#include "sim/redis/real_files.h"

#define OUTPUT_BUFFER_BYTES 16384u

struct output {
    byte_sink *sink;
    void *user;
    const struct region *region;
    const struct file *file;
    uint64_t begin, span;     /* The part's range in the simulated file. */
    uint64_t bytes;           /* The part's exported size. */
    uint64_t written;         /* The bytes of the part written so far. */
    uint64_t surviving_bytes; /* The bytes of the part that lie before the end of the file. */
    bool measuring;           /* Bytes are only counted, not written. */
    bool damaged;             /* The part is truncated or damaged. */
    bool checksumming;        /* `checksum` is being updated. */
    uint32_t used;            /* The bytes used in `buffer`. */
    uint64_t checksum;        /* The CRC-64 of the bytes since output_checksum_begin. */
    uint64_t crc_table[8][256];
    char buffer[OUTPUT_BUFFER_BYTES];
};

typedef void part_writer(struct output *output, void *context);

void output_open(struct output *output, const struct world *world, uint32_t file, byte_sink *sink,
                 void *user);
/* Writes a part that occupies `span` bytes from `begin` in the simulated file. `write` produces
 * its bytes, and is called twice if the part is truncated or damaged. */
void output_part(struct output *output, uint64_t begin, uint64_t span, part_writer *write,
                 void *context);
/* Writes zeros from `end` to the end of the file, and flushes the buffer. */
void output_close(struct output *output, uint64_t end);

/* --- Functions for part writers --------------------------------------------------------------- */

void output_bytes(struct output *output, const void *bytes, size_t count);
void output_string(struct output *output, struct string value);
void output_byte(struct output *output, unsigned byte);
void output_number(struct output *output, uint64_t number, unsigned bytes); /* Little-endian. */
/* Starts a snapshot's checksum, a CRC-64 with the Jones polynomial. */
void output_checksum_begin(struct output *output);

#endif
