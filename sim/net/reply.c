/* Encodes Redis replies in RESP. See reply.h. */
#include "sim/net/reply.h"

#include <string.h>

#include "sim/net/oversized_request.h"

#define REPLY_INITIAL_CAPACITY 64u
#define NUMBER_BYTES           24u

/* Extends the reply by `bytes` and returns the new space, or NULL if the region is full. */
static char *reply_extend(struct reply *reply, uint32_t bytes)
{
    struct region *region = &reply->world->region;
    if (reply->used + bytes > reply->capacity) {
        uint32_t capacity = reply->capacity == 0 ? REPLY_INITIAL_CAPACITY : reply->capacity * 2;
        while (capacity < reply->used + bytes)
            capacity *= 2;
        ref at = reply->capacity == 0 ? arena_take(region, capacity)
                                      : arena_grow(region, reply->at, reply->capacity, capacity);
        if (at == 0)
            return NULL;
        reply->at = at;
        reply->capacity = capacity;
    }
    char *to = (char *)arena_at(region, reply->at) + reply->used;
    reply->used += bytes;
    return to;
}

void reply_release(struct reply *reply)
{
    if (reply->capacity != 0)
        arena_give(&reply->world->region, reply->at, reply->capacity);
    reply->at = reply->used = reply->capacity = 0;
}

void reply_raw(struct reply *reply, const char *at, uint32_t bytes)
{
    char *to = bytes == 0 ? NULL : reply_extend(reply, bytes);
    if (to != NULL)
        memcpy(to, at, bytes);
}

/* Writes a signed decimal number and returns its length. */
static uint32_t write_decimal(char *to, int64_t number)
{
    char digits[NUMBER_BYTES];
    uint32_t count = 0, bytes = 0;
    uint64_t rest = number < 0 ? 0 - (uint64_t)number : (uint64_t)number;
    do
        digits[count++] = (char)('0' + rest % 10);
    while ((rest /= 10) != 0);
    if (number < 0)
        to[bytes++] = '-';
    while (count > 0)
        to[bytes++] = digits[--count];
    return bytes;
}

/* Writes a type character, a number and CRLF. */
static uint32_t write_reply_header(char *to, char type_char, int64_t number)
{
    to[0] = type_char;
    uint32_t bytes = 1 + write_decimal(to + 1, number);
    to[bytes++] = '\r';
    to[bytes++] = '\n';
    return bytes;
}

static void reply_append_header(struct reply *reply, char type_char, int64_t number)
{
    char line[NUMBER_BYTES + 4];
    reply_raw(reply, line, write_reply_header(line, type_char, number));
}

static void append_reply_line(struct reply *reply, char type_char, const char *text, uint32_t bytes)
{
    char *to = reply_extend(reply, bytes + 3);
    if (to == NULL)
        return;
    *to++ = type_char;
    for (uint32_t i = 0; i < bytes; i++)
        *to++ = (char)(text[i] == '\r' || text[i] == '\n' ? ' ' : text[i]);
    *to++ = '\r';
    *to = '\n';
}

/* --- Scalar values ---------------------------------------------------------------------------- */

void reply_status(struct reply *reply, const char *text)
{
    append_reply_line(reply, '+', text, (uint32_t)strlen(text));
}

void reply_error(struct reply *reply, const char *text)
{
    append_reply_line(reply, '-', text, (uint32_t)strlen(text));
}

void reply_error_of(struct reply *reply, const char *template, struct string a, struct string b)
{
    uint32_t start = reply->used;
    reply_raw(reply, "-", 1);
    for (const char *c = template; *c != '\0'; c++) {
        bool is_placeholder = c[0] == '{' && (c[1] == '0' || c[1] == '1') && c[2] == '}';
        struct string value = is_placeholder ? (c[1] == '0' ? a : b) : (struct string){c, 1};
        const char *nul = value.bytes == 0 ? NULL : memchr(value.at, '\0', value.bytes);
        /* Stop at a NUL, as %s does. */
        value.bytes = nul == NULL ? value.bytes : (uint32_t)(nul - value.at);
        reply_raw(reply, value.at, value.bytes);
        c += is_placeholder ? 2 : 0;
    }
    char *at = arena_at(&reply->world->region, reply->at);
    for (uint32_t i = start; i < reply->used; i++)
        if (at[i] == '\r' || at[i] == '\n')
            at[i] = ' ';
    reply_raw(reply, "\r\n", 2);
}

/* Appends at most `max_bytes` of a string, stopping at a NUL. */
static void append_truncated_argument(struct text *text, struct string value, size_t max_bytes)
{
    for (uint32_t i = 0; i < value.bytes && i < max_bytes && value.at[i] != '\0'; i++)
        text_add_char(text, value.at[i]);
}

void reply_unknown_command(struct reply *reply, const struct string *args, uint32_t count)
{
    char message[400];
    struct text text = TEXT(message);
    if (string_is(args[0], OVERSIZED_COMMAND)) {
        reply_error(reply, "ERR request too large: outage serve accepts at most 1 MiB");
        return;
    }
    text_add(&text, "ERR unknown command '");
    append_truncated_argument(&text, args[0], 128);
    text_add(&text, "', with args beginning with: ");
    size_t start = text.used;
    for (uint32_t i = 1; i < count && text.used - start < 128; i++) {
        size_t remaining = 128 - (text.used - start);
        text_add_char(&text, '\'');
        append_truncated_argument(&text, args[i], remaining);
        text_add(&text, "' ");
    }
    reply_error(reply, message);
}

bool reply_parse_protocol_version(struct reply *reply, struct string value, int64_t *version)
{
    if (!string_number(value, version))
        reply_error(reply, "ERR Protocol version is not an integer or out of range");
    else if (*version != 2 && *version != 3)
        reply_error(reply, "NOPROTO unsupported protocol version");
    else
        return true;
    return false;
}

void reply_integer(struct reply *reply, int64_t number)
{
    reply_append_header(reply, ':', number);
}

void reply_word(struct reply *reply, struct string value)
{
    char line[NUMBER_BYTES + 4];
    uint32_t bytes = write_reply_header(line, '$', value.bytes);
    char *to = reply_extend(reply, bytes + value.bytes + 2);
    if (to == NULL)
        return;
    memcpy(to, line, bytes);
    if (value.bytes != 0)
        memcpy(to + bytes, value.at, value.bytes);
    to[bytes + value.bytes] = '\r';
    to[bytes + value.bytes + 1] = '\n';
}

void reply_words(struct reply *reply, const char *text)
{
    reply_word(reply, string_of(text));
}

void reply_number_word(struct reply *reply, int64_t number)
{
    char digits[NUMBER_BYTES];
    reply_word(reply, (struct string){digits, write_decimal(digits, number)});
}

void reply_nil(struct reply *reply)
{
    if (reply->protocol == 3)
        reply_raw(reply, "_\r\n", 3);
    else
        reply_raw(reply, "$-1\r\n", 5);
}

void reply_nil_array(struct reply *reply)
{
    if (reply->protocol == 3)
        reply_raw(reply, "_\r\n", 3);
    else
        reply_raw(reply, "*-1\r\n", 5);
}

void reply_verbatim(struct reply *reply, struct string text)
{
    if (reply->protocol != 3) {
        reply_word(reply, text);
        return;
    }
    reply_append_header(reply, '=', (int64_t)text.bytes + 4);
    reply_raw(reply, "txt:", 4);
    reply_raw(reply, text.at, text.bytes);
    reply_raw(reply, "\r\n", 2);
}

/* --- Aggregates ------------------------------------------------------------------------------- */

void reply_array(struct reply *reply, uint32_t count)
{
    reply_append_header(reply, '*', count);
}

void reply_map(struct reply *reply, uint32_t pairs)
{
    reply_append_header(reply, reply->protocol == 3 ? '%' : '*',
                        reply->protocol == 3 ? pairs : 2 * (int64_t)pairs);
}

void reply_set(struct reply *reply, uint32_t count)
{
    reply_append_header(reply, reply->protocol == 3 ? '~' : '*', count);
}

void reply_push(struct reply *reply, uint32_t count)
{
    reply_append_header(reply, reply->protocol == 3 ? '>' : '*', count);
}

uint32_t reply_array_begin(struct reply *reply)
{
    return reply->used;
}

/* Inserts a header before everything that was added since `start`. */
static void insert_reply_header(struct reply *reply, uint32_t start, const char *line,
                                uint32_t bytes)
{
    uint32_t moved = reply->used - start;
    if (reply_extend(reply, bytes) == NULL)
        return;
    char *at = (char *)arena_at(&reply->world->region, reply->at) + start;
    memmove(at + bytes, at, moved);
    memcpy(at, line, bytes);
}

void reply_array_end(struct reply *reply, uint32_t start, uint32_t count)
{
    char line[NUMBER_BYTES + 4];
    insert_reply_header(reply, start, line, write_reply_header(line, '*', count));
}

void reply_verbatim_end(struct reply *reply, uint32_t start)
{
    char line[NUMBER_BYTES + 8];
    static const char type[4] = {'t', 'x', 't', ':'};
    bool is_verbatim = reply->protocol == 3;
    int64_t bytes = (int64_t)reply->used - start;
    uint32_t used = write_reply_header(line, is_verbatim ? '=' : '$',
                                       bytes + (is_verbatim ? (int64_t)sizeof type : 0));
    if (is_verbatim) {
        memcpy(line + used, type, sizeof type);
        used += sizeof type;
    }
    insert_reply_header(reply, start, line, used);
    reply_raw(reply, "\r\n", 2);
}
