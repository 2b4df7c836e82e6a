/*
 * Stores the input of external apps in packed chunks that several logs can share. See
 * external_input_log.h.
 */
#include "lab/session/history/external_input_log.h"

#include <stdlib.h>
#include <string.h>

#define PIECE_BYTES     65536u
#define HEAD_BYTES      64u /* Maximum size of an input without its arguments. */
#define VARINT_CONTINUE 0x80u

/* The first byte of an input holds its kind and these flags. */
#define KIND_BITS      0x0fu
#define FLAG_REPLAYED  0x10u
#define FLAG_SAME_TIME 0x20u /* Same time and event count as the previous input. */

struct input_log_chunk {
    uint32_t refs; /* Number of segments that refer to this chunk. */
    uint32_t used, capacity;
    unsigned char bytes[];
};

/* The range of a chunk that belongs to one log. */
struct input_log_segment {
    struct input_log_chunk *chunk;
    uint32_t from, to;
    uint64_t first;           /* Index of its first input. */
    uint64_t time_ns, events; /* Position of the input before the segment. */
};

/* --- Varints ---------------------------------------------------------------------------------- */

static unsigned char *input_log_write_varint(unsigned char *to, uint64_t number)
{
    for (; number >= VARINT_CONTINUE; number >>= 7)
        *to++ = (unsigned char)(number | VARINT_CONTINUE);
    *to++ = (unsigned char)number;
    return to;
}

static uint64_t input_log_read_varint(const unsigned char **at)
{
    uint64_t number = 0;
    for (unsigned shift = 0;; shift += 7) {
        unsigned char byte = *(*at)++;
        number |= (uint64_t)(byte & (VARINT_CONTINUE - 1)) << shift;
        if ((byte & VARINT_CONTINUE) == 0)
            return number;
    }
}

/* --- Chunks ----------------------------------------------------------------------------------- */

static void release_log_chunk(struct input_log *log, struct input_log_chunk *chunk)
{
    if (--chunk->refs > 0)
        return;
    log->memory->bytes -= sizeof *chunk + chunk->capacity;
    free(chunk);
}

static struct input_log_segment *last_of(const struct input_log *log)
{
    return log->segment_count == 0 ? NULL : &log->segments[log->segment_count - 1];
}

static struct input_log_segment *reserve_segment(struct input_log *log)
{
    if (log->segment_count == log->segment_capacity) {
        uint32_t capacity = log->segment_capacity == 0 ? 16 : log->segment_capacity * 2;
        void *larger = realloc(log->segments, capacity * sizeof *log->segments);
        if (larger == NULL)
            return NULL;
        log->segments = larger;
        log->segment_capacity = capacity;
    }
    return &log->segments[log->segment_count];
}

/* Returns a segment with room for `bytes` at its end, or NULL if out of memory. `ignore_limit`
 * exempts it from the memory limit. */
static struct input_log_segment *reserve_log_bytes(struct input_log *log, uint32_t bytes,
                                                   bool ignore_limit)
{
    struct input_log_segment *last = last_of(log);
    struct input_log_memory *memory = log->memory;
    /* Another log that shares the chunk may already have appended to it. */
    if (last != NULL && last->to == last->chunk->used && bytes <= last->chunk->capacity - last->to)
        return last;
    uint32_t capacity = bytes > PIECE_BYTES ? bytes : PIECE_BYTES;
    uint64_t total_bytes = sizeof *last->chunk + capacity;
    if ((!ignore_limit && memory->bytes + total_bytes > memory->most) ||
        reserve_segment(log) == NULL)
        return NULL;
    struct input_log_chunk *chunk = malloc(total_bytes);
    if (chunk == NULL)
        return NULL;
    *chunk = (struct input_log_chunk){.refs = 1, .capacity = capacity};
    memory->bytes += total_bytes;
    last = &log->segments[log->segment_count++];
    *last = (struct input_log_segment){
        .chunk = chunk, .first = log->count, .time_ns = log->time_ns, .events = log->events};
    return last;
}

/* --- Writing ---------------------------------------------------------------------------------- */

static unsigned char *write_input_header(unsigned char *to, const struct input_log *log,
                                         const struct input_log_input *input)
{
    const struct external_app_input *app_input = &input->input;
    bool same = input->time_ns == log->time_ns && input->events == log->events;
    *to++ = (unsigned char)(app_input->kind | (input->is_replayed ? FLAG_REPLAYED : 0) |
                            (same ? FLAG_SAME_TIME : 0));
    if (!same) {
        to = input_log_write_varint(to, input->time_ns - log->time_ns);
        to = input_log_write_varint(to, input->events - log->events);
    }
    if (app_input->kind == EXTERNAL_APP_DATE)
        return input_log_write_varint(to, app_input->date_ms);
    if (app_input->kind != EXTERNAL_APP_EXPOSE_PORT)
        to = input_log_write_varint(to, app_input->number);
    if (app_input->kind == EXTERNAL_APP_EXPOSE_PORT || app_input->kind == EXTERNAL_APP_CONNECT)
        to = input_log_write_varint(to, app_input->to);
    if (app_input->kind == EXTERNAL_APP_EXPOSE_PORT)
        to = input_log_write_varint(to, app_input->port);
    if (app_input->kind == EXTERNAL_APP_SEND) {
        to = input_log_write_varint(to, app_input->wire_bytes);
        to = input_log_write_varint(to, app_input->bytes);
    }
    return to;
}

/* Returns true for inputs that close a connection, which are exempt from the memory limit. */
static bool closes_connection(uint32_t kind)
{
    return kind == EXTERNAL_APP_CLOSE || kind == EXTERNAL_APP_CLOSE_NOW;
}

bool input_log_room(const struct input_log_memory *memory, const struct external_app_input *input,
                    uint32_t log_count)
{
    uint64_t argument_bytes = input->kind == EXTERNAL_APP_SEND ? input->bytes : 0;
    uint64_t bytes_per_log =
        sizeof(struct input_log_chunk) + HEAD_BYTES + argument_bytes + PIECE_BYTES;
    return closes_connection(input->kind) ||
           memory->bytes + log_count * bytes_per_log <= memory->most;
}

bool input_log_append(struct input_log *log, const struct input_log_input *input)
{
    uint32_t argument_bytes = input->input.kind == EXTERNAL_APP_SEND ? input->input.bytes : 0;
    struct input_log_segment *last =
        reserve_log_bytes(log, HEAD_BYTES + argument_bytes, closes_connection(input->input.kind));
    if (last == NULL)
        return false;
    unsigned char *to = last->chunk->bytes + last->to;
    uint32_t header_bytes = (uint32_t)(write_input_header(to, log, input) - to);
    if (argument_bytes != 0)
        memcpy(to + header_bytes, input->input.packed_args, argument_bytes);
    last->to += header_bytes + argument_bytes;
    last->chunk->used = last->to;
    log->time_ns = input->time_ns;
    log->events = input->events;
    log->count++;
    return true;
}

/* --- Reading ---------------------------------------------------------------------------------- */

static void enter_segment(struct input_log_reader *reader, uint32_t i)
{
    const struct input_log_segment *segment = &reader->tape->segments[i];
    reader->segment = i;
    reader->at = segment->from;
    reader->number = segment->first;
    reader->time_ns = segment->time_ns;
    reader->events = segment->events;
}

bool input_log_next(struct input_log_reader *reader, struct input_log_input *input)
{
    const struct input_log *log = reader->tape;
    if (reader->number >= log->count)
        return false;
    if (reader->number == 0 || reader->at == log->segments[reader->segment].to)
        enter_segment(reader, reader->number == 0 ? 0 : reader->segment + 1);
    const unsigned char *bytes = log->segments[reader->segment].chunk->bytes;
    const unsigned char *at = bytes + reader->at;
    unsigned header = *at++;
    *input = (struct input_log_input){.is_replayed = (header & FLAG_REPLAYED) != 0,
                                      .input.kind = header & KIND_BITS};
    struct external_app_input *app_input = &input->input;
    if ((header & FLAG_SAME_TIME) == 0) {
        reader->time_ns += input_log_read_varint(&at);
        reader->events += input_log_read_varint(&at);
    }
    input->time_ns = reader->time_ns;
    input->events = reader->events;
    if (app_input->kind == EXTERNAL_APP_DATE)
        app_input->date_ms = input_log_read_varint(&at);
    else if (app_input->kind != EXTERNAL_APP_EXPOSE_PORT)
        app_input->number = (uint32_t)input_log_read_varint(&at);
    if (app_input->kind == EXTERNAL_APP_EXPOSE_PORT || app_input->kind == EXTERNAL_APP_CONNECT)
        app_input->to = (uint32_t)input_log_read_varint(&at);
    if (app_input->kind == EXTERNAL_APP_EXPOSE_PORT)
        app_input->port = (uint32_t)input_log_read_varint(&at);
    if (app_input->kind == EXTERNAL_APP_SEND) {
        app_input->wire_bytes = (uint32_t)input_log_read_varint(&at);
        app_input->bytes = (uint32_t)input_log_read_varint(&at);
        app_input->packed_args = (const char *)at;
        at += app_input->bytes;
    }
    reader->at = (uint32_t)(at - bytes);
    reader->number++;
    return true;
}

struct input_log_reader input_log_at(const struct input_log *log, uint64_t number)
{
    struct input_log_reader reader = {.tape = log};
    struct input_log_input input;
    uint32_t low = 0, high = log->segment_count;
    while (high - low > 1) {
        uint32_t middle = low + (high - low) / 2;
        if (log->segments[middle].first <= number)
            low = middle;
        else
            high = middle;
    }
    if (number > 0 && log->segment_count > 0)
        enter_segment(&reader, low);
    while (reader.number < number && input_log_next(&reader, &input))
        ;
    return reader;
}

uint64_t input_log_before(const struct input_log *log, uint64_t time_ns)
{
    struct input_log_input input;
    uint32_t low = 0, high = log->segment_count;
    while (high - low > 1) {
        uint32_t middle = low + (high - low) / 2;
        if (log->segments[middle].time_ns < time_ns)
            low = middle;
        else
            high = middle;
    }
    struct input_log_reader reader = {.tape = log};
    if (low > 0)
        enter_segment(&reader, low);
    uint64_t before = reader.number;
    while (input_log_next(&reader, &input) && input.time_ns < time_ns)
        before = reader.number;
    return before;
}

/* --- Truncating and sharing ------------------------------------------------------------------- */

void input_log_truncate(struct input_log *log, uint64_t count)
{
    if (count >= log->count)
        return;
    struct input_log_reader end = input_log_at(log, count);
    bool at_boundary = count == 0 || end.at == log->segments[end.segment].from;
    uint32_t kept = count == 0 ? 0 : end.segment + !at_boundary;
    while (log->segment_count > kept)
        release_log_chunk(log, log->segments[--log->segment_count].chunk);
    log->count = count;
    log->time_ns = count == 0 ? 0 : end.time_ns;
    log->events = count == 0 ? 0 : end.events;
    if (at_boundary)
        return;
    struct input_log_segment *last = last_of(log);
    last->to = end.at;
    if (last->chunk->refs == 1)
        last->chunk->used = end.at;
}

void input_log_clear(struct input_log *log)
{
    input_log_truncate(log, 0);
    free(log->segments);
    *log = (struct input_log){.memory = log->memory};
}

bool input_log_join(struct input_log *log, const struct input_log *after)
{
    uint64_t before = log->count;
    for (uint32_t i = 0; i < after->segment_count; i++) {
        struct input_log_segment *segment = reserve_segment(log);
        if (segment == NULL)
            return false;
        *segment = after->segments[i];
        segment->chunk->refs++;
        segment->first += before;
        log->segment_count++;
    }
    if (after->count != 0) {
        log->count += after->count;
        log->time_ns = after->time_ns;
        log->events = after->events;
    }
    return true;
}

bool input_log_share(struct input_log *log, const struct input_log *from, uint64_t count)
{
    if (!input_log_join(log, from)) {
        input_log_clear(log);
        return false;
    }
    input_log_truncate(log, count);
    return true;
}
