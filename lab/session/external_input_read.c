/*
 * Parses the `heard` lines of a shared run, which record the input of an external app:
 *
 * - heard TIME EVENTS [VARIANT:] serves PART PORT | date MS-SINCE-1970
 * - heard TIME EVENTS [VARIANT:] CONNECTION opens PART | reads | rests | closes
 * - heard TIME EVENTS [VARIANT:] CONNECTION says WORD...
 * - heard TIME EVENTS [VARIANT:] CONNECTION inline BYTES WORD... (as typed into telnet)
 * - heard more WORD... (adds arguments to the previous request)
 * - heard rest REST WORD... (also appends REST to its last argument)
 *
 * Arguments are percent-encoded (%0A), so a request can contain any bytes while a line contains
 * only text.
 */
#include "lab/base/errors.h"
#include "lab/base/files/alloc.h"
#include "lab/session/session_state.h"

#include <stdlib.h>
#include <string.h>

#include "lab/base/files/grow.h"
#include "sim/engine/need.h"
#include "sim/net/redis_string.h"

#define CONNECTION_NUMBER_MAX 65535u
#define REQUEST_BYTES_MAX     (16u << 20) /* Far more than a served port accepts. */

/* A request that may continue on the next line. */
struct heard_request {
    bool open;
    uint32_t recording_index,
        line; /* Index into session->heard, and the line where the request begins. */
    struct input_log_input input;
    char *bytes; /* The arguments, concatenated. */
    uint32_t *ends;
    uint32_t count, ends_capacity, used, capacity;
};

static bool report_missing_word(const struct command *command, struct error *error)
{
    return error_set(error, ERROR_MISSING_WORD, (uint16_t)(command->count - 1),
                     command_word(command, command->count - 1u), lab_command_find("heard")->usage);
}

static bool parse_bounded_count(const struct command *command, unsigned word, uint64_t max,
                                uint64_t *number, struct error *error)
{
    char high[24];
    if (word >= command->count)
        return report_missing_word(command, error);
    if (!need_value(command, word, UNIT_COUNT, NULL, number, error))
        return false;
    text_add_u64(&TEXT(high), max);
    return *number <= max || error_set(error, ERROR_OUT_OF_RANGE, (uint16_t)word,
                                       command_word(command, word), "0", high);
}

/* --- Arguments -------------------------------------------------------------------------------- */

static int upper_hex_value(char c)
{
    static const char digits[] = "0123456789ABCDEF";
    const char *at = c ? strchr(digits, c) : NULL;
    return at ? (int)(at - digits) : -1;
}

static void append_byte(struct heard_request *request, char byte)
{
    request->bytes =
        array_grow(request->bytes, request->used, &request->capacity, sizeof *request->bytes);
    request->bytes[request->used++] = byte;
}

static bool decode_argument(struct heard_request *request, const struct command *command,
                            unsigned word, struct error *error)
{
    for (const char *at = command_word(command, word); *at; at++) {
        if (*at != '%') {
            append_byte(request, *at);
            continue;
        }
        int high = upper_hex_value(at[1]), low = high < 0 ? -1 : upper_hex_value(at[2]);
        if (low < 0)
            return error_set(error, ERROR_BAD_BYTE, (uint16_t)word, command_word(command, word));
        append_byte(request, (char)(high * 16 + low));
        at += 2;
    }
    if (request->used > REQUEST_BYTES_MAX)
        return error_set(error, ERROR_OUT_OF_RANGE, (uint16_t)word, command_word(command, 0), "0",
                         "16MB");
    request->ends[request->count - 1] = request->used;
    return true;
}

static bool decode_arguments(struct heard_request *request, const struct command *command,
                             unsigned from, struct error *error)
{
    for (unsigned word = from; word < command->count; word++) {
        request->ends = array_grow(request->ends, request->count, &request->ends_capacity,
                                   sizeof *request->ends);
        request->count++;
        if (!decode_argument(request, command, word, error))
            return false;
    }
    return true;
}

/* --- Requests --------------------------------------------------------------------------------- */

static uint32_t count_digits(uint32_t number)
{
    uint32_t digits = 1;
    while (number >= 10) {
        number /= 10;
        digits++;
    }
    return digits;
}

uint32_t heard_wire_bytes(const char *words, uint32_t bytes)
{
    const char *end = words + bytes;
    struct string word;
    uint32_t count = 0, total = 0;
    for (; string_next(&words, end, &word); count++)
        total += 1 + count_digits(word.bytes) + 2 + word.bytes + 2;
    return total + 1 + count_digits(count) + 2;
}

static bool report_input_log_full(struct session *session, uint32_t line, struct error *error)
{
    session->app.full = true;
    session_input_full(session, error);
    session->app.full = false;
    error->line = line;
    return false;
}

bool heard_end(struct session *session, struct error *error)
{
    struct heard_request *request = session->heard_open;
    uint32_t from = 0, bytes = 0;
    if (!request || !request->open)
        return true;
    request->open = false;
    for (uint32_t i = 0; i < request->count; from = request->ends[i++])
        bytes += string_packed_bytes(request->ends[i] - from);
    char *packed = xmalloc(bytes + 1), *to = packed;
    from = 0;
    for (uint32_t i = 0; i < request->count; from = request->ends[i++])
        to = string_pack(to, (struct string){request->bytes + from, request->ends[i] - from});
    struct external_app_input *input = &request->input.input;
    input->packed_args = packed;
    input->bytes = bytes;
    if (input->wire_bytes == 0)
        input->wire_bytes = heard_wire_bytes(packed, bytes);
    bool has_room =
        input_log_append(&session->heard[request->recording_index].tape, &request->input);
    free(packed);
    return has_room || report_input_log_full(session, request->line, error);
}

static struct heard_request *request_of(struct session *session)
{
    if (!session->heard_open)
        session->heard_open = xcalloc(1, sizeof *session->heard_open);
    return session->heard_open;
}

void heard_request_close(struct session *session)
{
    if (!session->heard_open)
        return;
    free(session->heard_open->bytes);
    free(session->heard_open->ends);
    free(session->heard_open);
    session->heard_open = NULL;
}

/* Parses a continuation line: `heard more WORD...` or `heard rest REST WORD...`. */
static bool parse_continuation_line(struct session *session, const struct command *command,
                                    struct error *error)
{
    struct heard_request *request = request_of(session);
    bool rest = strcmp(command_word(command, 1), "rest") == 0;
    if (!request->open)
        return error_set(error, ERROR_NOTHING_SAID, 1, command_word(command, 1));
    if (command->count < 3)
        return report_missing_word(command, error);
    return (!rest || decode_argument(request, command, 2, error)) &&
           decode_arguments(request, command, rest ? 3 : 2, error);
}

/* --- Lines ------------------------------------------------------------------------------------ */

/* Parses a component name and stores its index in heard_parts. The component's ID is known only
 * once the world is built. */
static bool parse_component_name(struct session *session, const struct command *command,
                                 unsigned word, struct external_app_input *input,
                                 struct error *error)
{
    const char *name = command_word(command, word);
    if (word >= command->count)
        return report_missing_word(command, error);
    if (!name_is_right(name))
        return error_set(error, ERROR_BAD_NAME, (uint16_t)word, name);
    for (input->to = 0; input->to < session->heard_part_count; input->to++)
        if (strcmp(session->heard_parts[input->to].name, name) == 0)
            return true;
    session->heard_parts = array_grow(session->heard_parts, session->heard_part_count,
                                      &session->heard_part_limit, sizeof *session->heard_parts);
    struct heard_part *component = &session->heard_parts[session->heard_part_count++];
    component->line = command->line;
    strcpy(component->name, name);
    return true;
}

static bool kind_read(const struct command *command, unsigned word,
                      struct external_app_input *input, struct error *error)
{
    static const struct {
        const char *name;
        enum external_app_input_kind kind;
    } kinds[] = {{"opens", EXTERNAL_APP_CONNECT},      {"says", EXTERNAL_APP_SEND},
                 {"inline", EXTERNAL_APP_SEND},        {"reads", EXTERNAL_APP_RESUME_READING},
                 {"rests", EXTERNAL_APP_STOP_READING}, {"closes", EXTERNAL_APP_CLOSE},
                 {"writes", EXTERNAL_APP_PIPELINE}, /* Older shared runs have this word. */
                 {"leaves", EXTERNAL_APP_CLOSE_NOW},   {"probes", EXTERNAL_APP_KEEPALIVE},
                 {"pipes", EXTERNAL_APP_PIPELINE}};
    if (word >= command->count)
        return report_missing_word(command, error);
    for (size_t i = 0; i < sizeof kinds / sizeof *kinds; i++) {
        input->kind = kinds[i].kind;
        if (strcmp(command_word(command, word), kinds[i].name) == 0)
            return true;
    }
    return error_set(error, ERROR_NOT_A_CHOICE, (uint16_t)word, command_word(command, word),
                     "opens, says, inline, reads, rests, closes, leaves, pipes, writes, probes");
}

/* Parses the input that starts at `word`. Sets *end to the first word after it, or to 0 if the
 * remaining words are the arguments of a request. */
static bool input_read(struct session *session, const struct command *command, unsigned word,
                       struct external_app_input *input, unsigned *end, struct error *error)
{
    const char *first = command_word(command, word);
    uint64_t number = 0;
    if (strcmp(first, "date") == 0) {
        input->kind = EXTERNAL_APP_DATE;
        *end = word + 2;
        return parse_bounded_count(command, word + 1, UINT64_MAX / 2, &input->date_ms, error);
    }
    if (strcmp(first, "serves") == 0) {
        input->kind = EXTERNAL_APP_EXPOSE_PORT;
        *end = word + 3;
        bool valid = parse_component_name(session, command, word + 1, input, error) &&
                     parse_bounded_count(command, word + 2, UINT16_MAX, &number, error);
        input->port = (uint32_t)number;
        return valid;
    }
    if (!parse_bounded_count(command, word, CONNECTION_NUMBER_MAX, &number, error) ||
        !kind_read(command, word + 1, input, error))
        return false;
    input->number = (uint32_t)number;
    *end = input->kind == EXTERNAL_APP_CONNECT ? word + 3
           : input->kind == EXTERNAL_APP_SEND  ? 0
                                               : word + 2;
    return input->kind != EXTERNAL_APP_CONNECT ||
           parse_component_name(session, command, word + 2, input, error);
}

static bool request_begin(struct session *session, const struct command *command, unsigned word,
                          const struct heard *recording, const struct input_log_input *input,
                          struct error *error)
{
    struct heard_request *request = request_of(session);
    bool is_inline = strcmp(command_word(command, word), "inline") == 0;
    uint64_t wire_bytes = 0;
    if (is_inline && !parse_bounded_count(command, ++word, REQUEST_BYTES_MAX, &wire_bytes, error))
        return false;
    if (command->count <= word + 1)
        return report_missing_word(command, error);
    request->input = *input;
    request->input.input.wire_bytes = (uint32_t)wire_bytes;
    request->recording_index = (uint32_t)(recording - session->heard);
    request->line = command->line;
    request->open = true;
    request->count = request->used = 0;
    return decode_arguments(request, command, word + 1, error);
}

static struct heard *find_or_add_recording(struct session *session, const char *name,
                                           struct error *error)
{
    char max[8];
    struct heard *recording = heard_find(session, name);
    if (!recording && (recording = heard_new(session, name)) != NULL)
        recording->named = true;
    text_add_u64(&TEXT(max), VARIANTS_MAX);
    if (!recording)
        error_set(error, ERROR_TOO_MANY_VARIANTS, 3, max);
    return recording;
}

bool heard_read(struct session *session, const struct command *command, struct error *error)
{
    const char *first = command_word(command, 1);
    char name[MARK_NAME_BYTES];
    struct input_log_input input = {0};
    unsigned end = 0;
    if (strcmp(first, "more") == 0 || strcmp(first, "rest") == 0)
        return parse_continuation_line(session, command, error);
    if (!heard_end(session, error))
        return false;
    if (command->count < 4)
        return report_missing_word(command, error);
    if (!need_value(command, 1, UNIT_DURATION, NULL, &input.time_ns, error) ||
        !need_value(command, 2, UNIT_COUNT, NULL, &input.events, error))
        return false;
    unsigned word = shared_label(command, 3, name);
    struct heard *recording = find_or_add_recording(session, name, error);
    if (!recording || !input_read(session, command, word, &input.input, &end, error))
        return false;
    if (input.time_ns < recording->tape.time_ns || input.events < recording->tape.events)
        return error_set(error, ERROR_HEARD_EARLIER, 1, first);
    if (end == 0)
        return request_begin(session, command, word + 1, recording, &input, error);
    if (command->count > end)
        return error_set(error, ERROR_EXTRA_WORD, (uint16_t)end, command_word(command, end),
                         lab_command_find("heard")->usage);
    return input_log_append(&recording->tape, &input) ||
           report_input_log_full(session, command->line, error);
}
