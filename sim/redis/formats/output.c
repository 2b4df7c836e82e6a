/* Buffers, checksums and corrupts the bytes of an exported Redis file. See output.h. */
#include "sim/redis/formats/output.h"

#define JONES 0x95ac9329ac4bc9b5u /* The polynomial in reflected bit order. */

/* --- The checksum ----------------------------------------------------------------------------- */

/* crc_table[k][b] is the CRC of byte b followed by k zero bytes, so that eight bytes can be
 * processed at once. */
static void init_crc64_table(struct output *output)
{
    for (unsigned byte = 0; byte < 256; byte++) {
        uint64_t sum = byte;
        for (unsigned bit = 0; bit < 8; bit++)
            sum = (sum & 1) != 0 ? sum >> 1 ^ JONES : sum >> 1;
        output->table[0][byte] = sum;
    }
    for (unsigned k = 1; k < 8; k++)
        for (unsigned byte = 0; byte < 256; byte++) {
            uint64_t sum = output->table[k - 1][byte];
            output->table[k][byte] = output->table[0][sum & 0xff] ^ sum >> 8;
        }
}

static uint64_t sum_of(const struct output *output, const uint8_t *at, size_t count)
{
    uint64_t sum = output->sum;
    for (; count >= 8; count -= 8, at += 8) {
        uint64_t next = 0;
        for (unsigned k = 0; k < 8; k++)
            next ^= output->table[7 - k][(sum >> 8 * k & 0xff) ^ at[k]];
        sum = next;
    }
    for (; count > 0; count--)
        sum = output->table[0][(sum & 0xff) ^ *at++] ^ sum >> 8;
    return sum;
}

void output_sum_begin(struct output *output)
{
    output->sums = true;
    output->sum = 0;
}

/* --- Output ----------------------------------------------------------------------------------- */

static void flush_output_buffer(struct output *output)
{
    if (output->used != 0)
        output->take(output->user, output->buffer, output->used);
    output->used = 0;
}

static void append_to_output_buffer(struct output *output, const char *at, size_t count)
{
    while (count > 0) {
        size_t room = OUTPUT_BUFFER - output->used, piece = count < room ? count : room;
        memcpy(output->buffer + output->used, at, piece);
        output->used += (uint32_t)piece;
        at += piece;
        count -= piece;
        if (output->used == OUTPUT_BUFFER)
            flush_output_buffer(output);
    }
}

/* Returns the offset in the simulated file where byte `offset` of the part begins. */
static uint64_t simulated_file_offset(const struct output *output, uint64_t at)
{
    return output->begin + at * output->span / output->bytes;
}

/* Returns the byte after applying any damage at its position on the disk. */
static char apply_byte_damage(const struct output *output, char byte)
{
    uint64_t from = simulated_file_offset(output, output->at),
             to = simulated_file_offset(output, output->at + 1);
    for (uint32_t i = 0; i < output->file->damage.count; i++) {
        const struct file_damage *damage = vector_at(output->region, &output->file->damage, i);
        uint64_t length = damage->length == 0 ? 1 : damage->length;
        if (damage->offset >= to || damage->offset + length <= from)
            continue;
        if (damage->length == 0)
            byte = (char)~byte;
        else
            byte = '\0';
    }
    return byte;
}

void output_bytes(struct output *output, const void *bytes, size_t count)
{
    const char *at = bytes;
    if (output->measures) {
        output->bytes += count;
        return;
    }
    if (output->sums)
        output->sum = sum_of(output, bytes, count);
    if (!output->hurt) {
        append_to_output_buffer(output, at, count);
        return;
    }
    for (; count > 0 && output->at < output->kept; count--, output->at++) {
        char byte = apply_byte_damage(output, *at++);
        append_to_output_buffer(output, &byte, 1);
    }
}

void output_word(struct output *output, struct string word)
{
    output_bytes(output, word.at, word.bytes);
}

void output_byte(struct output *output, unsigned byte)
{
    uint8_t one = (uint8_t)byte;
    output_bytes(output, &one, 1);
}

void output_number(struct output *output, uint64_t number, unsigned bytes)
{
    uint8_t to[8];
    for (unsigned i = 0; i < bytes; i++)
        to[i] = (uint8_t)(number >> 8 * i);
    output_bytes(output, to, bytes);
}

/* --- Parts ------------------------------------------------------------------------------------ */

void output_open(struct output *output, const struct world *world, uint32_t file, take_bytes *take,
                 void *user)
{
    memset(output, 0, sizeof *output);
    output->take = take;
    output->user = user;
    output->region = &world->region;
    output->file = file_at(world, file);
    init_crc64_table(output);
}

static bool part_is_damaged(const struct output *output)
{
    uint64_t end = output->begin + output->span;
    bool hurt = end > output->file->length;
    for (uint32_t i = 0; i < output->file->damage.count && !hurt; i++) {
        const struct file_damage *damage = vector_at(output->region, &output->file->damage, i);
        uint64_t length = damage->length == 0 ? 1 : damage->length;
        hurt = damage->offset < end && damage->offset + length > output->begin;
    }
    return hurt;
}

void output_part(struct output *output, uint64_t begin, uint64_t span, part_writer *write,
                 void *what)
{
    uint64_t length = output->file->length;
    output->begin = begin;
    output->span = span;
    output->sums = false;
    output->hurt = part_is_damaged(output);
    if (begin >= length)
        return;
    if (output->hurt) {
        output->bytes = output->at = 0;
        output->measures = true;
        write(output, what);
        output->measures = false;
        output->kept = output->bytes;
        if (begin + span > length)
            output->kept = (length - begin) * output->bytes / span;
    }
    write(output, what);
}

void output_close(struct output *output, uint64_t end)
{
    static const char zeros[256];
    for (uint64_t left = output->file->length; left > end;) {
        uint64_t piece = left - end < sizeof zeros ? left - end : sizeof zeros;
        append_to_output_buffer(output, zeros, piece);
        end += piece;
    }
    flush_output_buffer(output);
}
