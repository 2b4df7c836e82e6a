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
#define KIND_BITS     0x0fu
#define HAS_REPEATED  0x10u
#define HAS_SAME_TIME 0x20u /* Same time and event count as the previous input. */

struct input_log_piece {
    uint32_t refs; /* Number of segments that refer to this chunk. */
    uint32_t used, limit;
    unsigned char bytes[];
};

/* The range of a chunk that belongs to one log. */
struct input_log_stretch {
    struct input_log_piece *piece;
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

static void release_log_chunk(struct input_log *tape, struct input_log_piece *piece)
{
    if (--piece->refs > 0)
        return;
    tape->memory->bytes -= sizeof *piece + piece->limit;
    free(piece);
}

static struct input_log_stretch *last_of(const struct input_log *tape)
{
    return tape->stretch_count == 0 ? NULL : &tape->stretches[tape->stretch_count - 1];
}

static struct input_log_stretch *stretch_new(struct input_log *tape)
{
    if (tape->stretch_count == tape->stretch_limit) {
        uint32_t limit = tape->stretch_limit == 0 ? 16 : tape->stretch_limit * 2;
        void *larger = realloc(tape->stretches, limit * sizeof *tape->stretches);
        if (larger == NULL)
            return NULL;
        tape->stretches = larger;
        tape->stretch_limit = limit;
    }
    return &tape->stretches[tape->stretch_count];
}

/* Returns a segment with room for `bytes` at its end, or NULL if out of memory. `ignore_limit`
 * exempts it from the memory limit. */
static struct input_log_stretch *reserve_log_bytes(struct input_log *tape, uint32_t bytes,
                                                   bool always)
{
    struct input_log_stretch *last = last_of(tape);
    struct input_log_memory *memory = tape->memory;
    /* Another log that shares the chunk may already have appended to it. */
    if (last != NULL && last->to == last->piece->used && bytes <= last->piece->limit - last->to)
        return last;
    uint32_t limit = bytes > PIECE_BYTES ? bytes : PIECE_BYTES;
    uint64_t all = sizeof *last->piece + limit;
    if ((!always && memory->bytes + all > memory->most) || stretch_new(tape) == NULL)
        return NULL;
    struct input_log_piece *piece = malloc(all);
    if (piece == NULL)
        return NULL;
    *piece = (struct input_log_piece){.refs = 1, .limit = limit};
    memory->bytes += all;
    last = &tape->stretches[tape->stretch_count++];
    *last = (struct input_log_stretch){
        .piece = piece, .first = tape->count, .time_ns = tape->time_ns, .events = tape->events};
    return last;
}

/* --- Writing ---------------------------------------------------------------------------------- */

static unsigned char *write_input_header(unsigned char *to, const struct input_log *tape,
                                         const struct input_log_input *input)
{
    const struct external_app_input *app_input = &input->input;
    bool same = input->time_ns == tape->time_ns && input->events == tape->events;
    *to++ = (unsigned char)(app_input->kind | (input->repeated ? HAS_REPEATED : 0) |
                            (same ? HAS_SAME_TIME : 0));
    if (!same) {
        to = input_log_write_varint(to, input->time_ns - tape->time_ns);
        to = input_log_write_varint(to, input->events - tape->events);
    }
    if (app_input->kind == EXTERNAL_APP_DATE)
        return input_log_write_varint(to, app_input->date_ms);
    if (app_input->kind != EXTERNAL_APP_SERVES)
        to = input_log_write_varint(to, app_input->number);
    if (app_input->kind == EXTERNAL_APP_SERVES || app_input->kind == EXTERNAL_APP_OPENS)
        to = input_log_write_varint(to, app_input->to);
    if (app_input->kind == EXTERNAL_APP_SERVES)
        to = input_log_write_varint(to, app_input->port);
    if (app_input->kind == EXTERNAL_APP_SENDS) {
        to = input_log_write_varint(to, app_input->wire_bytes);
        to = input_log_write_varint(to, app_input->bytes);
    }
    return to;
}

/* Returns true for inputs that close a connection, which are exempt from the memory limit. */
static bool closes_connection(uint32_t kind)
{
    return kind == EXTERNAL_APP_CLOSES || kind == EXTERNAL_APP_LEAVES;
}

bool input_log_room(const struct input_log_memory *memory, const struct external_app_input *input,
                    uint32_t tapes)
{
    uint64_t words = input->kind == EXTERNAL_APP_SENDS ? input->bytes : 0;
    uint64_t each = sizeof(struct input_log_piece) + HEAD_BYTES + words + PIECE_BYTES;
    return closes_connection(input->kind) || memory->bytes + tapes * each <= memory->most;
}

bool input_log_append(struct input_log *tape, const struct input_log_input *input)
{
    uint32_t words = input->input.kind == EXTERNAL_APP_SENDS ? input->input.bytes : 0;
    struct input_log_stretch *last =
        reserve_log_bytes(tape, HEAD_BYTES + words, closes_connection(input->input.kind));
    if (last == NULL)
        return false;
    unsigned char *to = last->piece->bytes + last->to;
    uint32_t head_bytes = (uint32_t)(write_input_header(to, tape, input) - to);
    if (words != 0)
        memcpy(to + head_bytes, input->input.words, words);
    last->to += head_bytes + words;
    last->piece->used = last->to;
    tape->time_ns = input->time_ns;
    tape->events = input->events;
    tape->count++;
    return true;
}

/* --- Reading ---------------------------------------------------------------------------------- */

static void stretch_enter(struct input_log_reader *reader, uint32_t i)
{
    const struct input_log_stretch *stretch = &reader->tape->stretches[i];
    reader->stretch = i;
    reader->at = stretch->from;
    reader->number = stretch->first;
    reader->time_ns = stretch->time_ns;
    reader->events = stretch->events;
}

bool input_log_next(struct input_log_reader *reader, struct input_log_input *input)
{
    const struct input_log *tape = reader->tape;
    if (reader->number >= tape->count)
        return false;
    if (reader->number == 0 || reader->at == tape->stretches[reader->stretch].to)
        stretch_enter(reader, reader->number == 0 ? 0 : reader->stretch + 1);
    const unsigned char *bytes = tape->stretches[reader->stretch].piece->bytes;
    const unsigned char *at = bytes + reader->at;
    unsigned head = *at++;
    *input = (struct input_log_input){.repeated = (head & HAS_REPEATED) != 0,
                                      .input.kind = head & KIND_BITS};
    struct external_app_input *app_input = &input->input;
    if ((head & HAS_SAME_TIME) == 0) {
        reader->time_ns += input_log_read_varint(&at);
        reader->events += input_log_read_varint(&at);
    }
    input->time_ns = reader->time_ns;
    input->events = reader->events;
    if (app_input->kind == EXTERNAL_APP_DATE)
        app_input->date_ms = input_log_read_varint(&at);
    else if (app_input->kind != EXTERNAL_APP_SERVES)
        app_input->number = (uint32_t)input_log_read_varint(&at);
    if (app_input->kind == EXTERNAL_APP_SERVES || app_input->kind == EXTERNAL_APP_OPENS)
        app_input->to = (uint32_t)input_log_read_varint(&at);
    if (app_input->kind == EXTERNAL_APP_SERVES)
        app_input->port = (uint32_t)input_log_read_varint(&at);
    if (app_input->kind == EXTERNAL_APP_SENDS) {
        app_input->wire_bytes = (uint32_t)input_log_read_varint(&at);
        app_input->bytes = (uint32_t)input_log_read_varint(&at);
        app_input->words = (const char *)at;
        at += app_input->bytes;
    }
    reader->at = (uint32_t)(at - bytes);
    reader->number++;
    return true;
}

struct input_log_reader input_log_at(const struct input_log *tape, uint64_t number)
{
    struct input_log_reader reader = {.tape = tape};
    struct input_log_input input;
    uint32_t low = 0, high = tape->stretch_count;
    while (high - low > 1) {
        uint32_t middle = low + (high - low) / 2;
        if (tape->stretches[middle].first <= number)
            low = middle;
        else
            high = middle;
    }
    if (number > 0 && tape->stretch_count > 0)
        stretch_enter(&reader, low);
    while (reader.number < number && input_log_next(&reader, &input))
        ;
    return reader;
}

uint64_t input_log_before(const struct input_log *tape, uint64_t time_ns)
{
    struct input_log_input input;
    uint32_t low = 0, high = tape->stretch_count;
    while (high - low > 1) {
        uint32_t middle = low + (high - low) / 2;
        if (tape->stretches[middle].time_ns < time_ns)
            low = middle;
        else
            high = middle;
    }
    struct input_log_reader reader = {.tape = tape};
    if (low > 0)
        stretch_enter(&reader, low);
    uint64_t before = reader.number;
    while (input_log_next(&reader, &input) && input.time_ns < time_ns)
        before = reader.number;
    return before;
}

/* --- Truncating and sharing ------------------------------------------------------------------- */

void input_log_truncate(struct input_log *tape, uint64_t count)
{
    if (count >= tape->count)
        return;
    struct input_log_reader end = input_log_at(tape, count);
    bool whole = count == 0 || end.at == tape->stretches[end.stretch].from;
    uint32_t kept = count == 0 ? 0 : end.stretch + !whole;
    while (tape->stretch_count > kept)
        release_log_chunk(tape, tape->stretches[--tape->stretch_count].piece);
    tape->count = count;
    tape->time_ns = count == 0 ? 0 : end.time_ns;
    tape->events = count == 0 ? 0 : end.events;
    if (whole)
        return;
    struct input_log_stretch *last = last_of(tape);
    last->to = end.at;
    if (last->piece->refs == 1)
        last->piece->used = end.at;
}

void input_log_clear(struct input_log *tape)
{
    input_log_truncate(tape, 0);
    free(tape->stretches);
    *tape = (struct input_log){.memory = tape->memory};
}

bool input_log_join(struct input_log *tape, const struct input_log *after)
{
    uint64_t before = tape->count;
    for (uint32_t i = 0; i < after->stretch_count; i++) {
        struct input_log_stretch *stretch = stretch_new(tape);
        if (stretch == NULL)
            return false;
        *stretch = after->stretches[i];
        stretch->piece->refs++;
        stretch->first += before;
        tape->stretch_count++;
    }
    if (after->count != 0) {
        tape->count += after->count;
        tape->time_ns = after->time_ns;
        tape->events = after->events;
    }
    return true;
}

bool input_log_share(struct input_log *tape, const struct input_log *from, uint64_t count)
{
    if (!input_log_join(tape, from)) {
        input_log_clear(tape);
        return false;
    }
    input_log_truncate(tape, count);
    return true;
}
