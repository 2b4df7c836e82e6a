/*
 * Parses an app's bytes into complete Redis requests. See resp_parser.h. The checks run in the same
 * order as in Redis's networking.c.
 */
#include "lab/tools/serve/resp_parser.h"

#include <limits.h>
#include <stdlib.h>
#include <string.h>

#include "sim/engine/ascii.h"
#include "sim/net/oversized_request.h"
#include "sim/net/redis_string.h"
#include "sim/redis/split_words.h"

#define LINE_BYTES_MAX        (64u << 10)  /* PROTO_INLINE_MAX_SIZE */
#define ARGUMENT_BYTES_MAX    (512u << 20) /* proto-max-bulk-len */
#define RETAINED_BYTES_MAX    (64u << 10)  /* Maximum buffer size kept between requests. */
#define EXPECTED_DOLLAR_ERROR "Protocol error: expected '$', got '?'"

/* --- The request buffer ----------------------------------------------------------------------- */

static bool grow_parser_buffer(char **at, uint32_t *capacity, uint32_t bytes)
{
    uint32_t new_capacity = *capacity ? *capacity : 64;
    if (bytes <= *capacity)
        return true;
    while (new_capacity < bytes)
        new_capacity *= 2;
    char *resized = realloc(*at, new_capacity);
    if (!resized)
        return false;
    *at = resized;
    *capacity = new_capacity;
    return true;
}

static void reset_request(struct resp_parser *parser)
{
    if (parser->capacity > RETAINED_BYTES_MAX) {
        free(parser->packed_args);
        parser->packed_args = NULL;
        parser->capacity = 0;
    }
    parser->bytes = parser->wire_bytes = 0;
    parser->is_complete = parser->is_oversized = false;
}

/* Reserves `extra` bytes in `packed_args`. Returns false if the bytes are to be discarded. */
static bool reserve_request_bytes(struct resp_parser *parser, uint32_t extra)
{
    if (parser->is_oversized)
        return false;
    if (parser->bytes + extra > REQUEST_BYTES_MAX) {
        parser->is_oversized = true;
        return false;
    }
    parser->no_memory |=
        !grow_parser_buffer(&parser->packed_args, &parser->capacity, parser->bytes + extra);
    parser->is_oversized = parser->no_memory;
    return !parser->no_memory;
}

static void append_request_argument(struct resp_parser *parser, struct string argument)
{
    if (reserve_request_bytes(parser, string_packed_bytes(argument.bytes)))
        parser->bytes = (uint32_t)(string_pack(parser->packed_args + parser->bytes, argument) -
                                   parser->packed_args);
}

/* Replaces an oversized request with one word, for which Redis and Sentinel return the reason. */
static void replace_oversized_request(struct resp_parser *parser)
{
    parser->bytes = 0;
    parser->is_oversized = false;
    append_request_argument(parser, string_of(OVERSIZED_COMMAND));
}

static enum resp_parser_result finish_request(struct resp_parser *parser)
{
    const char *at = parser->packed_args;
    struct string first;
    parser->is_complete = true;
    if (parser->is_oversized)
        replace_oversized_request(parser);
    else if (parser->bytes > 0 && string_next(&at, parser->packed_args + parser->bytes, &first) &&
             first.bytes >= 4 && (string_is(first, "post") || string_is(first, "host:")))
        return RESP_PARSER_HTTP;
    return parser->bytes > 0 ? RESP_PARSER_REQUEST : RESP_PARSER_MORE;
}

static enum resp_parser_result protocol_error(struct resp_parser *parser, const char *message)
{
    parser->error = message;
    return RESP_PARSER_ERROR;
}

/* --- Lines ------------------------------------------------------------------------------------ */

/* Consumes a line through `terminator` and `extra` further bytes, and returns it without them.
 * The line may have begun in an earlier chunk. Returns a string with `at` NULL if the line is
 * incomplete. */
static struct string consume_line(struct resp_parser *parser, const char **at, const char *end,
                                  char terminator, uint32_t extra)
{
    const char *from = *at, *stop = NULL;
    if (parser->line_bytes > 0 && extra > 0 && parser->line[parser->line_bytes - 1] == terminator)
        stop = from; /* Only the byte after the terminator is missing. */
    else if ((stop = memchr(from, terminator, (size_t)(end - from))) != NULL)
        stop += extra;
    bool is_complete = stop != NULL && stop < end;
    uint32_t bytes = (uint32_t)((is_complete ? stop + 1 : end) - from);
    parser->wire_bytes += bytes;
    *at += bytes;
    if (is_complete && parser->line_bytes == 0)
        return (struct string){from, bytes - 1 - extra};
    if (!grow_parser_buffer(&parser->line, &parser->line_capacity, parser->line_bytes + bytes)) {
        parser->no_memory = true;
        return (struct string){NULL, 0};
    }
    memcpy(parser->line + parser->line_bytes, from, bytes);
    parser->line_bytes += bytes;
    if (!is_complete)
        return (struct string){NULL, 0};
    bytes = parser->line_bytes - 1 - extra;
    parser->line_bytes = 0;
    return (struct string){parser->line, bytes};
}

/* Returns true if the unterminated line has exceeded the limit. */
static bool line_too_long(const struct resp_parser *parser)
{
    return parser->line_bytes > LINE_BYTES_MAX;
}

/* --- Inline commands -------------------------------------------------------------------------- */

static enum resp_parser_result parse_inline_command(struct resp_parser *parser, struct string line)
{
    const char *nul = memchr(line.at, '\0', line.bytes); /* A NUL also ends the line. */
    const char *at = line.at, *end = nul ? nul : line.at + line.bytes;
    char *argument = malloc(line.bytes + 1);
    bool valid = argument != NULL;
    if (!nul && end > at && end[-1] == '\r')
        end--;
    while (valid) {
        while (at < end && ascii_is_space(*at))
            at++;
        if (at == end)
            break;
        struct text text = {.at = argument, .bytes = line.bytes + 1};
        const struct redis_word word = redis_word_read(&text, at, end);
        valid = word.result == REDIS_WORD_VALID;
        at = word.end;
        if (valid)
            append_request_argument(parser, (struct string){argument, (uint32_t)text.used});
    }
    free(argument);
    return valid ? finish_request(parser)
                 : protocol_error(parser, "Protocol error: unbalanced quotes in request");
}

static enum resp_parser_result consume_inline_line(struct resp_parser *parser, const char **at,
                                                   const char *end)
{
    struct string line = consume_line(parser, at, end, '\n', 0);
    if (line.at)
        return parse_inline_command(parser, line);
    return line_too_long(parser) ? protocol_error(parser, "Protocol error: too big inline request")
                                 : RESP_PARSER_MORE;
}

/* --- RESP arrays ------------------------------------------------------------------------------ */

/* Parses an array header such as "*3". */
static enum resp_parser_result array_begin(struct resp_parser *parser, const char **at,
                                           const char *end)
{
    int64_t count;
    struct string line = consume_line(parser, at, end, '\r', 1);
    if (!line.at)
        return line_too_long(parser)
                   ? protocol_error(parser, "Protocol error: too big mbulk count string")
                   : RESP_PARSER_MORE;
    if (!string_number((struct string){line.at + 1, line.bytes - 1}, &count) || count > INT_MAX)
        return protocol_error(parser, "Protocol error: invalid multibulk length");
    parser->multibulk_remaining = count < 0 ? 0 : (uint32_t)count;
    parser->is_complete = parser->multibulk_remaining == 0;
    return RESP_PARSER_MORE;
}

/* Parses a bulk string header such as "$5". */
static enum resp_parser_result argument_begin(struct resp_parser *parser, const char **at,
                                              const char *end)
{
    int64_t bytes;
    struct string line = consume_line(parser, at, end, '\r', 1);
    if (!line.at)
        return line_too_long(parser)
                   ? protocol_error(parser, "Protocol error: too big bulk count string")
                   : RESP_PARSER_MORE;
    if (line.bytes == 0 || *line.at != '$') {
        memcpy(parser->error_buffer, EXPECTED_DOLLAR_ERROR, sizeof EXPECTED_DOLLAR_ERROR);
        parser->error_buffer[sizeof EXPECTED_DOLLAR_ERROR - 3] =
            (char)(line.bytes == 0 ? '\r' : *line.at);
        return protocol_error(parser, parser->error_buffer);
    }
    if (!string_number((struct string){line.at + 1, line.bytes - 1}, &bytes) || bytes < 0 ||
        bytes > ARGUMENT_BYTES_MAX)
        return protocol_error(parser, "Protocol error: invalid bulk length");
    parser->bulk_remaining = (uint32_t)bytes + 2;
    if (reserve_request_bytes(parser, string_packed_bytes(0) + 4))
        parser->bytes =
            (uint32_t)(string_pack_length(parser->packed_args + parser->bytes, (uint32_t)bytes) -
                       parser->packed_args);
    return RESP_PARSER_MORE;
}

/* Consumes the bytes of an argument and its two terminating bytes, whose values are not checked. */
static enum resp_parser_result consume_bulk_bytes(struct resp_parser *parser, const char **at,
                                                  const char *end)
{
    uint32_t available =
        end - *at < parser->bulk_remaining ? (uint32_t)(end - *at) : parser->bulk_remaining;
    uint32_t payload = parser->bulk_remaining > 2 ? parser->bulk_remaining - 2 : 0;
    if (payload > available)
        payload = available;
    if (payload > 0 && reserve_request_bytes(parser, payload + 1)) {
        memcpy(parser->packed_args + parser->bytes, *at, payload);
        parser->bytes += payload;
    }
    *at += available;
    parser->wire_bytes += available;
    parser->bulk_remaining -= available;
    if (parser->bulk_remaining > 0)
        return RESP_PARSER_MORE;
    if (reserve_request_bytes(parser, 1))
        parser->packed_args[parser->bytes++] = '\0';
    return --parser->multibulk_remaining == 0 ? finish_request(parser) : RESP_PARSER_MORE;
}

/* --- Fast path: a complete array in one chunk ------------------------------------------------- */

/* Parses a header such as "$5" or "*3" and returns a pointer past its line ending. Returns NULL
 * if the header is incomplete or is not a plain number of at most five digits. */
static inline const char *parse_length_header(const char *c, const char *end, char sign,
                                              uint32_t *number)
{
    if (end - c < 4 || *c != sign || c[1] < '0' || c[1] > '9')
        return NULL;
    const char *last = c[1] == '0' ? c + 2 : end - c < 8 ? end - 2 : c + 6;
    uint32_t sum = (uint32_t)(c[1] - '0');
    for (c += 2; c < last && *c >= '0' && *c <= '9'; c++)
        sum = sum * 10 + (uint32_t)(*c - '0');
    *number = sum;
    return *c == '\r' ? c + 2 : NULL;
}

/* Parses a complete array. Returns false without consuming anything if the incremental parser
 * above has to read the request, report an error or grow the buffer. */
static bool parse_complete_array(struct resp_parser *parser, const char **at, const char *end)
{
    uint32_t count, bytes;
    const char *c = parse_length_header(*at, end, '*', &count);
    char *to = parser->packed_args;
    if (!c || count == 0)
        return false;
    for (; count > 0; count--, c += bytes + 2) {
        c = parse_length_header(c, end, '$', &bytes);
        /* Packed arguments are shorter than their wire form. */
        if (!c || end - c < bytes + 2 || c + bytes - *at > parser->capacity)
            return false;
        to = string_pack(to, (struct string){c, bytes});
    }
    parser->bytes = (uint32_t)(to - parser->packed_args);
    parser->wire_bytes = (uint32_t)(c - *at);
    *at = c;
    return true;
}

enum resp_parser_result resp_parser_next(struct resp_parser *parser, const char **at,
                                         const char *end)
{
    enum resp_parser_result result = RESP_PARSER_MORE;
    while (result == RESP_PARSER_MORE && *at < end) {
        if (parser->is_complete)
            reset_request(parser);
        if (parser->bulk_remaining > 0)
            result = consume_bulk_bytes(parser, at, end);
        else if (parser->multibulk_remaining > 0)
            result = argument_begin(parser, at, end);
        else if (parser->line_bytes == 0 && parse_complete_array(parser, at, end))
            result = finish_request(parser);
        else if ((parser->line_bytes > 0 ? *parser->line : **at) == '*')
            result = array_begin(parser, at, end);
        else
            result = consume_inline_line(parser, at, end);
        if (parser->no_memory)
            return protocol_error(parser, "out of memory");
    }
    return result;
}

void resp_parser_release(struct resp_parser *parser)
{
    free(parser->packed_args);
    free(parser->line);
    *parser = (struct resp_parser){0};
}
