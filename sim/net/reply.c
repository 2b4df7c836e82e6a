/* Encodes Redis replies in RESP. See reply.h. */
#include "sim/net/reply.h"

#include <string.h>

#define FIRST_BYTES  64u
#define NUMBER_BYTES 24u

/* Extends the reply by `bytes` and returns the new space, or NULL if the region is full. */
static char *reply_extend(struct reply *reply, uint32_t bytes)
{
    struct region *region = &reply->world->region;
    if (reply->used + bytes > reply->limit) {
        uint32_t limit = reply->limit == 0 ? FIRST_BYTES : reply->limit * 2;
        while (limit < reply->used + bytes)
            limit *= 2;
        ref at = reply->limit == 0 ? arena_take(region, limit)
                                   : arena_grow(region, reply->at, reply->limit, limit);
        if (at == 0)
            return NULL;
        reply->at = at;
        reply->limit = limit;
    }
    char *to = (char *)arena_at(region, reply->at) + reply->used;
    reply->used += bytes;
    return to;
}

void reply_release(struct reply *reply)
{
    if (reply->limit != 0)
        arena_give(&reply->world->region, reply->at, reply->limit);
    reply->at = reply->used = reply->limit = 0;
}

void reply_raw(struct reply *reply, const char *at, uint32_t bytes)
{
    char *to = bytes == 0 ? NULL : reply_extend(reply, bytes);
    if (to != NULL)
        memcpy(to, at, bytes);
}

/* Writes a signed decimal number and returns its length. */
static uint32_t digits_write(char *to, int64_t number)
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
static uint32_t head_write(char *to, char sign, int64_t number)
{
    to[0] = sign;
    uint32_t bytes = 1 + digits_write(to + 1, number);
    to[bytes++] = '\r';
    to[bytes++] = '\n';
    return bytes;
}

static void reply_append_header(struct reply *reply, char sign, int64_t number)
{
    char line[NUMBER_BYTES + 4];
    reply_raw(reply, line, head_write(line, sign, number));
}

static void line_add(struct reply *reply, char sign, const char *words, uint32_t bytes)
{
    char *to = reply_extend(reply, bytes + 3);
    if (to == NULL)
        return;
    *to++ = sign;
    for (uint32_t i = 0; i < bytes; i++)
        *to++ = (char)(words[i] == '\r' || words[i] == '\n' ? ' ' : words[i]);
    *to++ = '\r';
    *to = '\n';
}

/* --- Scalar values ---------------------------------------------------------------------------- */

void reply_status(struct reply *reply, const char *words)
{
    line_add(reply, '+', words, (uint32_t)strlen(words));
}

void reply_error(struct reply *reply, const char *words)
{
    line_add(reply, '-', words, (uint32_t)strlen(words));
}

void reply_error_of(struct reply *reply, const char *template, struct string a, struct string b)
{
    uint32_t begun = reply->used;
    reply_raw(reply, "-", 1);
    for (const char *c = template; *c != '\0'; c++) {
        bool argument = c[0] == '{' && (c[1] == '0' || c[1] == '1') && c[2] == '}';
        struct string word = argument ? (c[1] == '0' ? a : b) : (struct string){c, 1};
        const char *nul = word.bytes == 0 ? NULL : memchr(word.at, '\0', word.bytes);
        /* Stop at a NUL, as %s does. */
        word.bytes = nul == NULL ? word.bytes : (uint32_t)(nul - word.at);
        reply_raw(reply, word.at, word.bytes);
        c += argument ? 2 : 0;
    }
    char *at = arena_at(&reply->world->region, reply->at);
    for (uint32_t i = begun; i < reply->used; i++)
        if (at[i] == '\r' || at[i] == '\n')
            at[i] = ' ';
    reply_raw(reply, "\r\n", 2);
}

/* Appends at most `max_bytes` of a string, stopping at a NUL. */
static void append_truncated_argument(struct text *text, struct string word, size_t max_bytes)
{
    for (uint32_t i = 0; i < word.bytes && i < max_bytes && word.at[i] != '\0'; i++)
        text_add_char(text, word.at[i]);
}

void reply_unknown(struct reply *reply, const struct string *words, uint32_t count)
{
    char message[400];
    struct text text = TEXT(message);
    text_add(&text, "ERR unknown command '");
    append_truncated_argument(&text, words[0], 128);
    text_add(&text, "', with args beginning with: ");
    size_t begun = text.used;
    for (uint32_t i = 1; i < count && text.used - begun < 128; i++) {
        size_t left = 128 - (text.used - begun);
        text_add_char(&text, '\'');
        append_truncated_argument(&text, words[i], left);
        text_add(&text, "' ");
    }
    reply_error(reply, message);
}

bool reply_version(struct reply *reply, struct string word, int64_t *version)
{
    if (!string_number(word, version))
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

void reply_word(struct reply *reply, struct string word)
{
    char line[NUMBER_BYTES + 4];
    uint32_t bytes = head_write(line, '$', word.bytes);
    char *to = reply_extend(reply, bytes + word.bytes + 2);
    if (to == NULL)
        return;
    memcpy(to, line, bytes);
    if (word.bytes != 0)
        memcpy(to + bytes, word.at, word.bytes);
    to[bytes + word.bytes] = '\r';
    to[bytes + word.bytes + 1] = '\n';
}

void reply_words(struct reply *reply, const char *words)
{
    reply_word(reply, string_of(words));
}

void reply_number_word(struct reply *reply, int64_t number)
{
    char digits[NUMBER_BYTES];
    reply_word(reply, (struct string){digits, digits_write(digits, number)});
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

void reply_verbatim(struct reply *reply, struct string words)
{
    if (reply->protocol != 3) {
        reply_word(reply, words);
        return;
    }
    reply_append_header(reply, '=', (int64_t)words.bytes + 4);
    reply_raw(reply, "txt:", 4);
    reply_raw(reply, words.at, words.bytes);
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

/* Inserts a header before everything that was added since `begun`. */
static void head_insert(struct reply *reply, uint32_t begun, const char *line, uint32_t bytes)
{
    uint32_t moved = reply->used - begun;
    if (reply_extend(reply, bytes) == NULL)
        return;
    char *at = (char *)arena_at(&reply->world->region, reply->at) + begun;
    memmove(at + bytes, at, moved);
    memcpy(at, line, bytes);
}

void reply_array_end(struct reply *reply, uint32_t begun, uint32_t count)
{
    char line[NUMBER_BYTES + 4];
    head_insert(reply, begun, line, head_write(line, '*', count));
}

void reply_verbatim_end(struct reply *reply, uint32_t begun)
{
    char line[NUMBER_BYTES + 8];
    static const char type[4] = {'t', 'x', 't', ':'};
    bool typed = reply->protocol == 3;
    int64_t bytes = (int64_t)reply->used - begun;
    uint32_t used = head_write(line, typed ? '=' : '$', bytes + (typed ? (int64_t)sizeof type : 0));
    if (typed) {
        memcpy(line + used, type, sizeof type);
        used += sizeof type;
    }
    head_insert(reply, begun, line, used);
    reply_raw(reply, "\r\n", 2);
}
