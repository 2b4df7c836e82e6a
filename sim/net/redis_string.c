/* Packs, compares and matches binary-safe strings. See redis_string.h. */
#include "sim/net/redis_string.h"

#include <string.h>

#define MORE 0x80u /* Another byte of the length follows. */

struct string string_of(const char *words)
{
    return (struct string){words, (uint32_t)strlen(words)};
}

/* --- Packing ---------------------------------------------------------------------------------- */

uint32_t string_packed_bytes(uint32_t bytes)
{
    uint32_t length = 1;
    for (uint32_t rest = bytes >> 7; rest != 0; rest >>= 7)
        length++;
    return length + bytes + 1;
}

char *string_pack_length(char *to, uint32_t bytes)
{
    for (; bytes >= MORE; bytes >>= 7)
        *to++ = (char)(unsigned char)(bytes | MORE);
    *to++ = (char)bytes;
    return to;
}

char *string_pack(char *to, struct string word)
{
    to = string_pack_length(to, word.bytes);
    if (word.bytes != 0)
        memcpy(to, word.at, word.bytes);
    to[word.bytes] = '\0';
    return to + word.bytes + 1;
}

uint32_t strings_packed_bytes(const struct string *words, uint32_t count)
{
    uint32_t bytes = 0;
    for (uint32_t i = 0; i < count; i++)
        bytes += string_packed_bytes(words[i].bytes);
    return bytes;
}

void strings_pack(char *to, const struct string *words, uint32_t count)
{
    for (uint32_t i = 0; i < count; i++)
        to = string_pack(to, words[i]);
}

bool string_next(const char **at, const char *end, struct string *word)
{
    uint32_t bytes = 0;
    const char *from = *at;
    if (from >= end)
        return false;
    for (unsigned shift = 0;; shift += 7) {
        unsigned char byte = (unsigned char)*from++;
        bytes |= (uint32_t)(byte & (MORE - 1)) << shift;
        if ((byte & MORE) == 0)
            break;
    }
    *word = (struct string){from, bytes};
    *at = from + bytes + 1;
    return true;
}

uint32_t strings_unpack(const char *at, uint32_t bytes, struct string *words, uint32_t room)
{
    struct string word;
    uint32_t count = 0;
    for (const char *end = at + bytes; string_next(&at, end, &word); count++)
        if (count < room)
            words[count] = word;
    return count;
}

/* --- Comparing -------------------------------------------------------------------------------- */

static char lower(char c)
{
    if (c >= 'A' && c <= 'Z')
        return (char)(c + ('a' - 'A'));
    return c;
}

bool string_is(struct string word, const char *name)
{
    for (uint32_t i = 0; i < word.bytes; i++)
        if (name[i] == '\0' || lower(word.at[i]) != lower(name[i]))
            return false;
    return name[word.bytes] == '\0';
}

bool string_equals(struct string word, struct string other)
{
    return word.bytes == other.bytes &&
           (word.bytes == 0 || memcmp(word.at, other.at, word.bytes) == 0);
}

int string_compare(struct string word, struct string other)
{
    uint32_t bytes = word.bytes < other.bytes ? word.bytes : other.bytes;
    int order = bytes == 0 ? 0 : memcmp(word.at, other.at, bytes);
    return order != 0 ? order : (word.bytes > other.bytes) - (word.bytes < other.bytes);
}

bool string_number(struct string word, int64_t *number)
{
    bool negative = word.bytes > 0 && word.at[0] == '-';
    const char *c = word.at + negative, *end = word.at + word.bytes;
    uint64_t sum = 0, limit = (uint64_t)INT64_MAX + negative;
    if (c == end || (*c == '0' && (end - c > 1 || negative)))
        return false;
    for (; c < end; c++) {
        uint64_t digit = (uint64_t)(*c - '0');
        if (*c < '0' || *c > '9' || sum > (limit - digit) / 10)
            return false;
        sum = sum * 10 + digit;
    }
    *number = negative ? (int64_t)(0 - sum) : (int64_t)sum;
    return true;
}

/* --- Glob patterns ---------------------------------------------------------------------------- */

/* Returns whether a class such as [a-c] or [^x] matches `c`. Advances *pattern to the closing ],
 * or to `end`. */
static bool class_has(const char **pattern, const char *end, char c)
{
    const char *p = *pattern + 1;
    bool not = p < end && *p == '^', has = false;
    for (p += not ; p < end && *p != ']'; p++) {
        if (*p == '\\' && p + 1 < end) {
            p++;
            has = has || *p == c;
        } else if (p + 2 < end && p[1] == '-') {
            int low = p[0] < p[2] ? p[0] : p[2], high = p[0] < p[2] ? p[2] : p[0];
            has = has || (c >= low && c <= high);
            p += 2;
        } else {
            has = has || *p == c;
        }
    }
    *pattern = p;
    return has != not ;
}

/* stringmatchlen gives up on patterns that are crafted to be slow. */
#define GLOB_STARS_MAX 1000u

/* The text between two stars is matched at its earliest position, so only the last star needs
 * backtracking. */
bool string_matches(struct string pattern, struct string word)
{
    const char *p = pattern.at, *p_end = p + pattern.bytes, *w = word.at, *w_end = w + word.bytes;
    const char *star = NULL, *backtrack = NULL;
    uint32_t stars = 0;
    while (w < w_end) {
        const char *next = p;
        bool matches = false;
        if (p < p_end && *p == '*') {
            star = ++p;
            backtrack = w;
            if (p < p_end && *p != '*' && ++stars > GLOB_STARS_MAX)
                return false;
            continue;
        }
        if (p < p_end && *p == '?')
            matches = true;
        else if (p < p_end && *p == '[')
            matches = class_has(&next, p_end, *w);
        else if (p + 1 < p_end && *p == '\\')
            matches = *++next == *w;
        else if (p < p_end)
            matches = *p == *w;
        if (matches) {
            p = next < p_end ? next + 1 : p_end;
            w++;
        } else if (star != NULL) {
            p = star;
            w = ++backtrack;
        } else {
            return false;
        }
    }
    while (p < p_end && *p == '*')
        p++;
    return p == p_end;
}
