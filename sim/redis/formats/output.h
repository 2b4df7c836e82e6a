/*
 * Bytes of a real file on their way out, as torn and damaged as the simulated file is.
 *
 * A file goes out in parts, each with its place in the simulated file.  Most parts are as long
 * here as they are there.  One that is not is stretched over its place: so the end of a file and
 * its damage hit the same part.
 */
#ifndef SIM_REDIS_FORMATS_OUTPUT_H
#define SIM_REDIS_FORMATS_OUTPUT_H

#include "sim/machine/machine.h"
#include "sim/net/redis_string.h"
#include "sim/redis/real_files.h"

#define OUTPUT_BUFFER 16384u

struct output {
    take_bytes *take;
    void *user;
    const struct region *region;
    const struct file *file;
    uint64_t begin, span; /* of the part, in the simulated file */
    uint64_t bytes;       /* of the part, here */
    uint64_t at;          /* so many of them came */
    uint64_t kept;        /* so many of them are before the file's end */
    bool measures;        /* they are only counted */
    bool hurt;            /* the part is torn or damaged */
    bool sums;            /* `sum` is kept */
    uint32_t used;        /* of `buffer` */
    uint64_t sum;         /* CRC-64 of what came since output_sum_begin */
    uint64_t table[8][256];
    char buffer[OUTPUT_BUFFER];
};

typedef void part_writer(struct output *output, void *what);

void output_open(struct output *output, const struct world *world, uint32_t file, take_bytes *take,
                 void *user);
/* `write` gives the bytes of a part that has `span` bytes from `begin` on in the simulated file.
 * It is called twice when the part is torn or damaged. */
void output_part(struct output *output, uint64_t begin, uint64_t span, part_writer *write,
                 void *what);
/* Zeros from here to the end of the file, and what is still in the buffer. */
void output_close(struct output *output, uint64_t end);

/* --- for those who write a part --------------------------------------------------------------- */

void output_bytes(struct output *output, const void *bytes, size_t count);
void output_word(struct output *output, struct string word);
void output_byte(struct output *output, unsigned byte);
void output_number(struct output *output, uint64_t number, unsigned bytes); /* the lowest first */
/* The checksum of a snapshot: CRC-64 with the polynomial of Jones. */
void output_sum_begin(struct output *output);

#endif
