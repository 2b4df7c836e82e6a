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

#define LINE_BYTES_MAX     (64u << 10)  /* PROTO_INLINE_MAX_SIZE */
#define ARGUMENT_BYTES_MAX (512u << 20) /* proto-max-bulk-len */
#define KEPT_BYTES         (64u << 10)  /* Maximum buffer size kept between requests. */
#define LONG_WORDS         " of more than 1 MiB"
#define LONG_NAME_BYTES    64u
#define WRONG              "Protocol error: expected '$', got '?'"

/* --- The request buffer ----------------------------------------------------------------------- */

static bool room_for(char **at, uint32_t *room, uint32_t bytes)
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

static void begin(struct resp_parser *split)
{
    if (split->room > KEPT_BYTES) {
        free(split->words);
        split->words = NULL;
        split->room = 0;
    }
    split->bytes = split->wire_bytes = 0;
    split->whole = split->long_one = false;
}

/* Reserves `more` bytes in `words`. Returns false if the bytes are to be discarded. */
static bool words_room(struct resp_parser *split, uint32_t more)
{
    if (split->long_one)
        return false;
    if (split->bytes + more > REQUEST_BYTES_MAX) {
        split->long_one = true;
        return false;
    }
    split->no_memory |= !room_for(&split->words, &split->room, split->bytes + more);
    split->long_one = split->no_memory;
    return !split->no_memory;
}

static void word_put(struct resp_parser *split, struct string word)
{
    if (words_room(split, string_packed_bytes(word.bytes)))
        split->bytes = (uint32_t)(string_pack(split->words + split->bytes, word) - split->words);
}

/* Replaces an oversized request with an unknown command that consists of its name and the
 * reason. */
static void name_long_one(struct resp_parser *split)
{
    char name[LONG_NAME_BYTES + sizeof LONG_WORDS] = "request";
    const char *at = split->words;
    struct string first;
    uint32_t bytes = 7;
    if (split->bytes > 1 && string_next(&at, split->words + split->bytes, &first) &&
        first.bytes <= LONG_NAME_BYTES && at <= split->words + split->bytes) {
        bytes = first.bytes;
        memcpy(name, first.at, bytes);
    }
    memcpy(name + bytes, LONG_WORDS, sizeof LONG_WORDS);
    split->bytes = 0;
    split->long_one = false;
    word_put(split, string_of(name));
}

static enum resp_parser_found request(struct resp_parser *split)
{
    const char *at = split->words;
    struct string first;
    split->whole = true;
    if (split->long_one)
        name_long_one(split);
    else if (split->bytes > 0 && string_next(&at, split->words + split->bytes, &first) &&
             first.bytes >= 4 && (string_is(first, "post") || string_is(first, "host:")))
        return RESP_PARSER_FOREIGN;
    return split->bytes > 0 ? RESP_PARSER_REQUEST : RESP_PARSER_MORE;
}

static enum resp_parser_found error(struct resp_parser *split, const char *words)
{
    split->error = words;
    return RESP_PARSER_ERROR;
}

/* --- Lines ------------------------------------------------------------------------------------ */

/* Consumes a line through the terminator `last` and `more` further bytes, and returns it without
 * them. The line may have begun in an earlier chunk. Returns a string with `at` NULL if the line
 * is incomplete. */
static struct string line_take(struct resp_parser *split, const char **at, const char *end,
                               char last, uint32_t more)
{
    const char *from = *at, *stop = NULL;
    if (split->line_bytes > 0 && more > 0 && split->line[split->line_bytes - 1] == last)
        stop = from; /* Only the byte after the terminator is missing. */
    else if ((stop = memchr(from, last, (size_t)(end - from))) != NULL)
        stop += more;
    bool ends = stop != NULL && stop < end;
    uint32_t bytes = (uint32_t)((ends ? stop + 1 : end) - from);
    split->wire_bytes += bytes;
    *at += bytes;
    if (ends && split->line_bytes == 0)
        return (struct string){from, bytes - 1 - more};
    if (!room_for(&split->line, &split->line_room, split->line_bytes + bytes)) {
        split->no_memory = true;
        return (struct string){NULL, 0};
    }
    memcpy(split->line + split->line_bytes, from, bytes);
    split->line_bytes += bytes;
    if (!ends)
        return (struct string){NULL, 0};
    bytes = split->line_bytes - 1 - more;
    split->line_bytes = 0;
    return (struct string){split->line, bytes};
}

/* Returns true if the unterminated line has exceeded the limit. */
static bool line_too_long(const struct resp_parser *split)
{
    return split->line_bytes > LINE_BYTES_MAX;
}

/* --- Inline commands -------------------------------------------------------------------------- */

static bool blank(char c)
{
    return c == ' ' || (c >= '\t' && c <= '\r');
}

/* Decodes a backslash escape such as \x41 or \" and advances *at past it. */
static char escaped(const char **at, const char *end)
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

/* Reads one argument into `word` and removes its quotes. Returns false if a quote is not closed
 * properly. A quote may open in the middle of an argument, and the closing quote ends the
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
            word[(*bytes)++] = escaped(&c, end);
        else if (quote == '\'' && *c == '\\' && c + 1 < end && c[1] == '\'')
            word[(*bytes)++] = '\'', c += 2;
        else
            word[(*bytes)++] = *c++;
    }
    *at = c;
    return true;
}

static enum resp_parser_found line_split(struct resp_parser *split, struct string line)
{
    const char *nul = memchr(line.at, '\0', line.bytes); /* A NUL also ends the line. */
    const char *at = line.at, *end = nul ? nul : line.at + line.bytes;
    char *word = malloc(line.bytes + 1);
    uint32_t bytes;
    bool right = word != NULL;
    if (!nul && end > at && end[-1] == '\r')
        end--;
    while (right) {
        while (at < end && blank(*at))
            at++;
        if (at == end)
            break;
        right = word_read(&at, end, word, &bytes);
        if (right)
            word_put(split, (struct string){word, bytes});
    }
    free(word);
    return right ? request(split) : error(split, "Protocol error: unbalanced quotes in request");
}

static enum resp_parser_found line_next(struct resp_parser *split, const char **at, const char *end)
{
    struct string line = line_take(split, at, end, '\n', 0);
    if (line.at)
        return line_split(split, line);
    return line_too_long(split) ? error(split, "Protocol error: too big inline request")
                                : RESP_PARSER_MORE;
}

/* --- RESP arrays ------------------------------------------------------------------------------ */

/* Parses an array header such as "*3". */
static enum resp_parser_found array_begin(struct resp_parser *split, const char **at,
                                          const char *end)
{
    int64_t count;
    struct string line = line_take(split, at, end, '\r', 1);
    if (!line.at)
        return line_too_long(split) ? error(split, "Protocol error: too big mbulk count string")
                                    : RESP_PARSER_MORE;
    if (!string_number((struct string){line.at + 1, line.bytes - 1}, &count) || count > INT_MAX)
        return error(split, "Protocol error: invalid multibulk length");
    split->arguments = count < 0 ? 0 : (uint32_t)count;
    split->whole = split->arguments == 0;
    return RESP_PARSER_MORE;
}

/* Parses a bulk string header such as "$5". */
static enum resp_parser_found argument_begin(struct resp_parser *split, const char **at,
                                             const char *end)
{
    int64_t bytes;
    struct string line = line_take(split, at, end, '\r', 1);
    if (!line.at)
        return line_too_long(split) ? error(split, "Protocol error: too big bulk count string")
                                    : RESP_PARSER_MORE;
    if (line.bytes == 0 || *line.at != '$') {
        memcpy(split->wrong, WRONG, sizeof WRONG);
        split->wrong[sizeof WRONG - 3] = (char)(line.bytes == 0 ? '\r' : *line.at);
        return error(split, split->wrong);
    }
    if (!string_number((struct string){line.at + 1, line.bytes - 1}, &bytes) || bytes < 0 ||
        bytes > ARGUMENT_BYTES_MAX)
        return error(split, "Protocol error: invalid bulk length");
    split->left = (uint32_t)bytes + 2;
    if (words_room(split, string_packed_bytes(0) + 4))
        split->bytes = (uint32_t)(string_pack_length(split->words + split->bytes, (uint32_t)bytes) -
                                  split->words);
    return RESP_PARSER_MORE;
}

/* Consumes the bytes of an argument and its two terminating bytes, whose values are not checked. */
static enum resp_parser_found argument_take(struct resp_parser *split, const char **at,
                                            const char *end)
{
    uint32_t here = end - *at < split->left ? (uint32_t)(end - *at) : split->left;
    uint32_t text = split->left > 2 ? split->left - 2 : 0;
    if (text > here)
        text = here;
    if (text > 0 && words_room(split, text + 1)) {
        memcpy(split->words + split->bytes, *at, text);
        split->bytes += text;
    }
    *at += here;
    split->wire_bytes += here;
    split->left -= here;
    if (split->left > 0)
        return RESP_PARSER_MORE;
    if (words_room(split, 1))
        split->words[split->bytes++] = '\0';
    return --split->arguments == 0 ? request(split) : RESP_PARSER_MORE;
}

/* --- Fast path: a complete array in one chunk ------------------------------------------------- */

/* Parses a header such as "$5" or "*3" and returns a pointer past its line ending. Returns NULL
 * if the header is incomplete or is not a plain number of at most five digits. */
static inline const char *head_read(const char *c, const char *end, char sign, uint32_t *number)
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
static bool array_whole(struct resp_parser *split, const char **at, const char *end)
{
    uint32_t count, bytes;
    const char *c = head_read(*at, end, '*', &count);
    char *to = split->words;
    if (!c || count == 0)
        return false;
    for (; count > 0; count--, c += bytes + 2) {
        c = head_read(c, end, '$', &bytes);
        /* Packed arguments are shorter than their wire form. */
        if (!c || end - c < bytes + 2 || c + bytes - *at > split->room)
            return false;
        to = string_pack(to, (struct string){c, bytes});
    }
    split->bytes = (uint32_t)(to - split->words);
    split->wire_bytes = (uint32_t)(c - *at);
    *at = c;
    return true;
}

enum resp_parser_found resp_parser_next(struct resp_parser *split, const char **at, const char *end)
{
    enum resp_parser_found found = RESP_PARSER_MORE;
    while (found == RESP_PARSER_MORE && *at < end) {
        if (split->whole)
            begin(split);
        if (split->left > 0)
            found = argument_take(split, at, end);
        else if (split->arguments > 0)
            found = argument_begin(split, at, end);
        else if (split->line_bytes == 0 && array_whole(split, at, end))
            found = request(split);
        else if ((split->line_bytes > 0 ? *split->line : **at) == '*')
            found = array_begin(split, at, end);
        else
            found = line_next(split, at, end);
        if (split->no_memory)
            return error(split, "out of memory");
    }
    return found;
}

void resp_parser_release(struct resp_parser *split)
{
    free(split->words);
    free(split->line);
    *split = (struct resp_parser){0};
}
