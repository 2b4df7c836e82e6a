/*
 * Parses an app's bytes into complete Redis requests. See resp_parser.h. The checks run in the same
 * order as in Redis's networking.c.
 */
#include "lab/serve/resp_parser.h"

#include <limits.h>
#include <stdlib.h>
#include <string.h>

#include "lab/base/words/words.h"
#include "sim/net/redis_string.h"

#define LINE_BYTES_MAX        (64u << 10)  /* PROTO_INLINE_MAX_SIZE */
#define ARGUMENT_BYTES_MAX    (512u << 20) /* proto-max-bulk-len */
#define KEPT_BYTES            (64u << 10)  /* Maximum buffer size kept between requests. */
#define OVERSIZED_SUFFIX      " of more than 1 MiB"
#define LONG_NAME_BYTES       64u
#define EXPECTED_DOLLAR_ERROR "Protocol error: expected '$', got '?'"

/* --- The request buffer ----------------------------------------------------------------------- */

static bool grow_parser_buffer(char **at, uint32_t *room, uint32_t bytes)
{
    uint32_t larger = *room ? *room : 64;
    if (bytes <= *room)
        return true;
    while (larger < bytes)
        larger *= 2;
    char *moved = realloc(*at, larger);
    if (!moved)
        return false;
    *at = moved;
    *room = larger;
    return true;
}

static void reset_request(struct resp_parser *parser)
{
    if (parser->room > KEPT_BYTES) {
        free(parser->words);
        parser->words = NULL;
        parser->room = 0;
    }
    parser->bytes = parser->wire_bytes = 0;
    parser->whole = parser->long_one = false;
}

/* Reserves `extra` bytes in `packed_args`. Returns false if the bytes are to be discarded. */
static bool reserve_request_bytes(struct resp_parser *parser, uint32_t more)
{
    if (parser->long_one)
        return false;
    if (parser->bytes + more > REQUEST_BYTES_MAX) {
        parser->long_one = true;
        return false;
    }
    parser->no_memory |= !grow_parser_buffer(&parser->words, &parser->room, parser->bytes + more);
    parser->long_one = parser->no_memory;
    return !parser->no_memory;
}

static void append_request_argument(struct resp_parser *parser, struct string word)
{
    if (reserve_request_bytes(parser, string_packed_bytes(word.bytes)))
        parser->bytes =
            (uint32_t)(string_pack(parser->words + parser->bytes, word) - parser->words);
}

/* Replaces an oversized request with an unknown command that consists of its name and the
 * reason. */
static void replace_oversized_request(struct resp_parser *parser)
{
    char name[LONG_NAME_BYTES + sizeof OVERSIZED_SUFFIX] = "request";
    const char *at = parser->words;
    struct string first;
    uint32_t bytes = 7;
    if (parser->bytes > 1 && string_next(&at, parser->words + parser->bytes, &first) &&
        first.bytes <= LONG_NAME_BYTES && at <= parser->words + parser->bytes) {
        bytes = first.bytes;
        memcpy(name, first.at, bytes);
    }
    memcpy(name + bytes, OVERSIZED_SUFFIX, sizeof OVERSIZED_SUFFIX);
    parser->bytes = 0;
    parser->long_one = false;
    append_request_argument(parser, string_of(name));
}

static enum resp_parser_found finish_request(struct resp_parser *parser)
{
    const char *at = parser->words;
    struct string first;
    parser->whole = true;
    if (parser->long_one)
        replace_oversized_request(parser);
    else if (parser->bytes > 0 && string_next(&at, parser->words + parser->bytes, &first) &&
             first.bytes >= 4 && (string_is(first, "post") || string_is(first, "host:")))
        return RESP_PARSER_FOREIGN;
    return parser->bytes > 0 ? RESP_PARSER_REQUEST : RESP_PARSER_MORE;
}

static enum resp_parser_found error(struct resp_parser *parser, const char *words)
{
    parser->error = words;
    return RESP_PARSER_ERROR;
}

/* --- Lines ------------------------------------------------------------------------------------ */

/* Consumes a line through `terminator` and `extra` further bytes, and returns it without them.
 * The line may have begun in an earlier chunk. Returns a string with `at` NULL if the line is
 * incomplete. */
static struct string consume_line(struct resp_parser *parser, const char **at, const char *end,
                                  char last, uint32_t more)
{
    const char *from = *at, *stop = NULL;
    if (parser->line_bytes > 0 && more > 0 && parser->line[parser->line_bytes - 1] == last)
        stop = from; /* Only the byte after the terminator is missing. */
    else if ((stop = memchr(from, last, (size_t)(end - from))) != NULL)
        stop += more;
    bool ends = stop != NULL && stop < end;
    uint32_t bytes = (uint32_t)((ends ? stop + 1 : end) - from);
    parser->wire_bytes += bytes;
    *at += bytes;
    if (ends && parser->line_bytes == 0)
        return (struct string){from, bytes - 1 - more};
    if (!grow_parser_buffer(&parser->line, &parser->line_room, parser->line_bytes + bytes)) {
        parser->no_memory = true;
        return (struct string){NULL, 0};
    }
    memcpy(parser->line + parser->line_bytes, from, bytes);
    parser->line_bytes += bytes;
    if (!ends)
        return (struct string){NULL, 0};
    bytes = parser->line_bytes - 1 - more;
    parser->line_bytes = 0;
    return (struct string){parser->line, bytes};
}

/* Returns true if the unterminated line has exceeded the limit. */
static bool line_too_long(const struct resp_parser *parser)
{
    return parser->line_bytes > LINE_BYTES_MAX;
}

/* --- Inline commands -------------------------------------------------------------------------- */

static bool blank(char c)
{
    return c == ' ' || (c >= '\t' && c <= '\r');
}

/* Decodes a backslash escape such as \x41 or \" and advances *at past it. */
static char decode_inline_escape(const char **at, const char *end)
{
    static const char letters[] = "nrtba", meant[] = "\n\r\t\b\a";
    const char *c = *at + 1;
    if (end - c >= 3 && *c == 'x' && hex_digit(c[1]) >= 0 && hex_digit(c[2]) >= 0) {
        *at = c + 3;
        return (char)(hex_digit(c[1]) * 16 + hex_digit(c[2]));
    }
    const char *letter = *c ? strchr(letters, *c) : NULL;
    *at = c + 1;
    return (char)(letter ? meant[letter - letters] : *c);
}

/* Reads one argument into `argument` and removes its quotes. Returns false if a quote is not
 * closed properly. A quote may open in the middle of an argument, and the closing quote ends the
 * argument. */
static bool word_read(const char **at, const char *end, char *word, uint32_t *bytes)
{
    const char *c = *at;
    char quote = 0;
    *bytes = 0;
    while (c < end || quote) {
        if (c == end)
            return false;
        if (quote && *c == quote) {
            *at = c + 1;
            return c + 1 == end || blank(c[1]);
        }
        if (!quote && (*c == ' ' || *c == '\n' || *c == '\r' || *c == '\t'))
            break;
        if (!quote && (*c == '"' || *c == '\''))
            quote = *c++;
        else if (quote == '"' && *c == '\\' && c + 1 < end)
            word[(*bytes)++] = decode_inline_escape(&c, end);
        else if (quote == '\'' && *c == '\\' && c + 1 < end && c[1] == '\'')
            word[(*bytes)++] = '\'', c += 2;
        else
            word[(*bytes)++] = *c++;
    }
    *at = c;
    return true;
}

static enum resp_parser_found parse_inline_command(struct resp_parser *parser, struct string line)
{
    const char *nul = memchr(line.at, '\0', line.bytes); /* A NUL also ends the line. */
    const char *at = line.at, *end = nul ? nul : line.at + line.bytes;
    char *word = malloc(line.bytes + 1);
    uint32_t bytes;
    bool valid = word != NULL;
    if (!nul && end > at && end[-1] == '\r')
        end--;
    while (valid) {
        while (at < end && blank(*at))
            at++;
        if (at == end)
            break;
        valid = word_read(&at, end, word, &bytes);
        if (valid)
            append_request_argument(parser, (struct string){word, bytes});
    }
    free(word);
    return valid ? finish_request(parser)
                 : error(parser, "Protocol error: unbalanced quotes in request");
}

static enum resp_parser_found line_next(struct resp_parser *parser, const char **at,
                                        const char *end)
{
    struct string line = consume_line(parser, at, end, '\n', 0);
    if (line.at)
        return parse_inline_command(parser, line);
    return line_too_long(parser) ? error(parser, "Protocol error: too big inline request")
                                 : RESP_PARSER_MORE;
}

/* --- RESP arrays ------------------------------------------------------------------------------ */

/* Parses an array header such as "*3". */
static enum resp_parser_found array_begin(struct resp_parser *parser, const char **at,
                                          const char *end)
{
    int64_t count;
    struct string line = consume_line(parser, at, end, '\r', 1);
    if (!line.at)
        return line_too_long(parser) ? error(parser, "Protocol error: too big mbulk count string")
                                     : RESP_PARSER_MORE;
    if (!string_number((struct string){line.at + 1, line.bytes - 1}, &count) || count > INT_MAX)
        return error(parser, "Protocol error: invalid multibulk length");
    parser->arguments = count < 0 ? 0 : (uint32_t)count;
    parser->whole = parser->arguments == 0;
    return RESP_PARSER_MORE;
}

/* Parses a bulk string header such as "$5". */
static enum resp_parser_found argument_begin(struct resp_parser *parser, const char **at,
                                             const char *end)
{
    int64_t bytes;
    struct string line = consume_line(parser, at, end, '\r', 1);
    if (!line.at)
        return line_too_long(parser) ? error(parser, "Protocol error: too big bulk count string")
                                     : RESP_PARSER_MORE;
    if (line.bytes == 0 || *line.at != '$') {
        memcpy(parser->wrong, EXPECTED_DOLLAR_ERROR, sizeof EXPECTED_DOLLAR_ERROR);
        parser->wrong[sizeof EXPECTED_DOLLAR_ERROR - 3] = (char)(line.bytes == 0 ? '\r' : *line.at);
        return error(parser, parser->wrong);
    }
    if (!string_number((struct string){line.at + 1, line.bytes - 1}, &bytes) || bytes < 0 ||
        bytes > ARGUMENT_BYTES_MAX)
        return error(parser, "Protocol error: invalid bulk length");
    parser->left = (uint32_t)bytes + 2;
    if (reserve_request_bytes(parser, string_packed_bytes(0) + 4))
        parser->bytes =
            (uint32_t)(string_pack_length(parser->words + parser->bytes, (uint32_t)bytes) -
                       parser->words);
    return RESP_PARSER_MORE;
}

/* Consumes the bytes of an argument and its two terminating bytes, whose values are not checked. */
static enum resp_parser_found consume_bulk_bytes(struct resp_parser *parser, const char **at,
                                                 const char *end)
{
    uint32_t here = end - *at < parser->left ? (uint32_t)(end - *at) : parser->left;
    uint32_t text = parser->left > 2 ? parser->left - 2 : 0;
    if (text > here)
        text = here;
    if (text > 0 && reserve_request_bytes(parser, text + 1)) {
        memcpy(parser->words + parser->bytes, *at, text);
        parser->bytes += text;
    }
    *at += here;
    parser->wire_bytes += here;
    parser->left -= here;
    if (parser->left > 0)
        return RESP_PARSER_MORE;
    if (reserve_request_bytes(parser, 1))
        parser->words[parser->bytes++] = '\0';
    return --parser->arguments == 0 ? finish_request(parser) : RESP_PARSER_MORE;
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
    char *to = parser->words;
    if (!c || count == 0)
        return false;
    for (; count > 0; count--, c += bytes + 2) {
        c = parse_length_header(c, end, '$', &bytes);
        /* Packed arguments are shorter than their wire form. */
        if (!c || end - c < bytes + 2 || c + bytes - *at > parser->room)
            return false;
        to = string_pack(to, (struct string){c, bytes});
    }
    parser->bytes = (uint32_t)(to - parser->words);
    parser->wire_bytes = (uint32_t)(c - *at);
    *at = c;
    return true;
}

enum resp_parser_found resp_parser_next(struct resp_parser *parser, const char **at,
                                        const char *end)
{
    enum resp_parser_found found = RESP_PARSER_MORE;
    while (found == RESP_PARSER_MORE && *at < end) {
        if (parser->whole)
            reset_request(parser);
        if (parser->left > 0)
            found = consume_bulk_bytes(parser, at, end);
        else if (parser->arguments > 0)
            found = argument_begin(parser, at, end);
        else if (parser->line_bytes == 0 && parse_complete_array(parser, at, end))
            found = finish_request(parser);
        else if ((parser->line_bytes > 0 ? *parser->line : **at) == '*')
            found = array_begin(parser, at, end);
        else
            found = line_next(parser, at, end);
        if (parser->no_memory)
            return error(parser, "out of memory");
    }
    return found;
}

void resp_parser_release(struct resp_parser *parser)
{
    free(parser->words);
    free(parser->line);
    *parser = (struct resp_parser){0};
}
