/* Buffers, checksums and corrupts the bytes of an exported Redis file. See output.h. */
#include "sim/redis/formats/output.h"

#define JONES_POLYNOMIAL 0x95ac9329ac4bc9b5u /* The polynomial in reflected bit order. */

/* --- The checksum ----------------------------------------------------------------------------- */

/* crc_table[k][b] is the CRC of byte b followed by k zero bytes, so that eight bytes can be
 * processed at once. */
static void init_crc64_table(struct output *output)
{
    for (unsigned byte = 0; byte < 256; byte++) {
        uint64_t crc = byte;
        for (unsigned bit = 0; bit < 8; bit++)
            crc = (crc & 1) != 0 ? crc >> 1 ^ JONES_POLYNOMIAL : crc >> 1;
        output->crc_table[0][byte] = crc;
    }
    for (unsigned k = 1; k < 8; k++)
        for (unsigned byte = 0; byte < 256; byte++) {
            uint64_t sum = output->crc_table[k - 1][byte];
            output->crc_table[k][byte] = output->crc_table[0][sum & 0xff] ^ sum >> 8;
        }
}

static uint64_t update_crc64(const struct output *output, const uint8_t *data, size_t count)
{
    uint64_t crc = output->checksum;
    for (; count >= 8; count -= 8, data += 8) {
        uint64_t next = 0;
        for (unsigned k = 0; k < 8; k++)
            next ^= output->crc_table[7 - k][(crc >> 8 * k & 0xff) ^ data[k]];
        crc = next;
    }
    for (; count > 0; count--)
        crc = output->crc_table[0][(crc & 0xff) ^ *data++] ^ crc >> 8;
    return crc;
}

void output_checksum_begin(struct output *output)
{
    output->checksumming = true;
    output->checksum = 0;
}

/* --- Output ----------------------------------------------------------------------------------- */

static void flush_output_buffer(struct output *output)
{
    if (output->used != 0)
        output->sink(output->user, output->buffer, output->used);
    output->used = 0;
}

static void append_to_output_buffer(struct output *output, const char *data, size_t count)
{
    while (count > 0) {
        size_t space = OUTPUT_BUFFER_BYTES - output->used, chunk = count < space ? count : space;
        memcpy(output->buffer + output->used, data, chunk);
        output->used += (uint32_t)chunk;
        data += chunk;
        count -= chunk;
        if (output->used == OUTPUT_BUFFER_BYTES)
            flush_output_buffer(output);
    }
}

/* Returns the offset in the simulated file where byte `offset` of the part begins. */
static uint64_t simulated_file_offset(const struct output *output, uint64_t offset)
{
    return output->begin + offset * output->span / output->bytes;
}

/* Returns the byte after applying any damage at its position on the disk. */
static char apply_byte_damage(const struct output *output, char byte)
{
    uint64_t from = simulated_file_offset(output, output->written),
             to = simulated_file_offset(output, output->written + 1);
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
    const char *data = bytes;
    if (output->measuring) {
        output->bytes += count;
        return;
    }
    if (output->checksumming)
        output->checksum = update_crc64(output, bytes, count);
    if (!output->damaged) {
        append_to_output_buffer(output, data, count);
        return;
    }
    for (; count > 0 && output->written < output->surviving_bytes; count--, output->written++) {
        char byte = apply_byte_damage(output, *data++);
        append_to_output_buffer(output, &byte, 1);
    }
}

void output_string(struct output *output, struct string value)
{
    output_bytes(output, value.at, value.bytes);
}

void output_byte(struct output *output, unsigned byte)
{
    uint8_t value = (uint8_t)byte;
    output_bytes(output, &value, 1);
}

void output_number(struct output *output, uint64_t number, unsigned bytes)
{
    uint8_t encoded[8];
    for (unsigned i = 0; i < bytes; i++)
        encoded[i] = (uint8_t)(number >> 8 * i);
    output_bytes(output, encoded, bytes);
}

/* --- Parts ------------------------------------------------------------------------------------ */

void output_open(struct output *output, const struct world *world, uint32_t file, byte_sink *sink,
                 void *user)
{
    memset(output, 0, sizeof *output);
    output->sink = sink;
    output->user = user;
    output->region = &world->region;
    output->file = file_at(world, file);
    init_crc64_table(output);
}

static bool part_is_damaged(const struct output *output)
{
    uint64_t end = output->begin + output->span;
    bool damaged = end > output->file->length;
    for (uint32_t i = 0; i < output->file->damage.count && !damaged; i++) {
        const struct file_damage *damage = vector_at(output->region, &output->file->damage, i);
        uint64_t length = damage->length == 0 ? 1 : damage->length;
        damaged = damage->offset < end && damage->offset + length > output->begin;
    }
    return damaged;
}

void output_part(struct output *output, uint64_t begin, uint64_t span, part_writer *write,
                 void *context)
{
    uint64_t length = output->file->length;
    output->begin = begin;
    output->span = span;
    output->checksumming = false;
    output->damaged = part_is_damaged(output);
    if (begin >= length)
        return;
    if (output->damaged) {
        output->bytes = output->written = 0;
        output->measuring = true;
        write(output, context);
        output->measuring = false;
        output->surviving_bytes = output->bytes;
        if (begin + span > length)
            output->surviving_bytes = (length - begin) * output->bytes / span;
    }
    write(output, context);
}

void output_close(struct output *output, uint64_t end)
{
    static const char zeros[256];
    for (uint64_t length = output->file->length; length > end;) {
        uint64_t chunk = length - end < sizeof zeros ? length - end : sizeof zeros;
        append_to_output_buffer(output, zeros, chunk);
        end += chunk;
    }
    flush_output_buffer(output);
}
