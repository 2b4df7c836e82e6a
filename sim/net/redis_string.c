/* Packs, compares and matches binary-safe strings. See redis_string.h. */
#include "sim/net/redis_string.h"

#include <string.h>

#include "sim/engine/ascii.h"

#define VARINT_CONTINUATION 0x80u /* Another byte of the length follows. */

struct string string_of(const char *text)
{
    return (struct string){text, (uint32_t)strlen(text)};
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
    for (; bytes >= VARINT_CONTINUATION; bytes >>= 7)
        *to++ = (char)(unsigned char)(bytes | VARINT_CONTINUATION);
    *to++ = (char)bytes;
    return to;
}

char *string_pack(char *to, struct string string)
{
    to = string_pack_length(to, string.bytes);
    if (string.bytes != 0)
        memcpy(to, string.at, string.bytes);
    to[string.bytes] = '\0';
    return to + string.bytes + 1;
}

uint32_t strings_packed_bytes(const struct string *strings, uint32_t count)
{
    uint32_t bytes = 0;
    for (uint32_t i = 0; i < count; i++)
        bytes += string_packed_bytes(strings[i].bytes);
    return bytes;
}

void strings_pack(char *to, const struct string *strings, uint32_t count)
{
    for (uint32_t i = 0; i < count; i++)
        to = string_pack(to, strings[i]);
}

bool string_next(const char **at, const char *end, struct string *string)
{
    uint32_t bytes = 0;
    const char *from = *at;
    if (from >= end)
        return false;
    for (unsigned shift = 0;; shift += 7) {
        unsigned char byte = (unsigned char)*from++;
        bytes |= (uint32_t)(byte & (VARINT_CONTINUATION - 1)) << shift;
        if ((byte & VARINT_CONTINUATION) == 0)
            break;
    }
    *string = (struct string){from, bytes};
    *at = from + bytes + 1;
    return true;
}

uint32_t strings_unpack(const char *at, uint32_t bytes, struct string *strings, uint32_t max_count)
{
    struct string string;
    uint32_t count = 0;
    for (const char *end = at + bytes; string_next(&at, end, &string); count++)
        if (count < max_count)
            strings[count] = string;
    return count;
}

/* --- Comparing -------------------------------------------------------------------------------- */

bool string_is(struct string string, const char *name)
{
    for (uint32_t i = 0; i < string.bytes; i++)
        if (name[i] == '\0' || ascii_lower(string.at[i]) != ascii_lower(name[i]))
            return false;
    return name[string.bytes] == '\0';
}

bool string_equals(struct string string, struct string other)
{
    return string.bytes == other.bytes &&
           (string.bytes == 0 || memcmp(string.at, other.at, string.bytes) == 0);
}

int string_compare(struct string string, struct string other)
{
    uint32_t bytes = string.bytes < other.bytes ? string.bytes : other.bytes;
    int order = bytes == 0 ? 0 : memcmp(string.at, other.at, bytes);
    return order != 0 ? order : (string.bytes > other.bytes) - (string.bytes < other.bytes);
}

bool string_number(struct string string, int64_t *number)
{
    bool negative = string.bytes > 0 && string.at[0] == '-';
    const char *c = string.at + negative, *end = string.at + string.bytes;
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
static bool glob_class_matches(const char **pattern, const char *end, char c)
{
    const char *p = *pattern + 1;
    bool is_negated = p < end && *p == '^', matches = false;
    for (p += is_negated; p < end && *p != ']'; p++) {
        if (*p == '\\' && p + 1 < end) {
            p++;
            matches = matches || *p == c;
        } else if (p + 2 < end && p[1] == '-') {
            int low = p[0] < p[2] ? p[0] : p[2], high = p[0] < p[2] ? p[2] : p[0];
            matches = matches || (c >= low && c <= high);
            p += 2;
        } else {
            matches = matches || *p == c;
        }
    }
    *pattern = p;
    return matches != is_negated;
}

/* stringmatchlen gives up on patterns that are crafted to be slow. */
#define GLOB_STARS_MAX 1000u

/* The text between two stars is matched at its earliest position, so only the last star needs
 * backtracking. */
bool string_matches(struct string pattern, struct string string)
{
    const char *p = pattern.at, *p_end = p + pattern.bytes, *w = string.at,
               *w_end = w + string.bytes;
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
            matches = glob_class_matches(&next, p_end, *w);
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
