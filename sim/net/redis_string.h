/*
 * Binary-safe strings, as used for the arguments of Redis commands and in the logs that store them.
 *
 * In packed form, strings follow one another. Each has a varint length (seven bits per byte, least
 * significant first), its bytes, and a NUL that is not counted. The NUL lets a string also be read
 * as a C string where only text is expected.
 */
#ifndef SIM_NET_REDIS_STRING_H
#define SIM_NET_REDIS_STRING_H

#include <stdint.h>

struct string {
    const char *at; /* NUL-terminated */
    uint32_t bytes;
};

/* Wraps a C string. */
struct string string_of(const char *text);

uint32_t string_packed_bytes(uint32_t bytes);
/* Packs one string and returns the address after it. */
char *string_pack(char *to, struct string string);
/* Packs only the length, for a string that arrives in pieces. The caller writes the bytes and
 * the NUL. */
char *string_pack_length(char *to, uint32_t bytes);
/* The same operations for an array of strings. */
uint32_t strings_packed_bytes(const struct string *strings, uint32_t count);
void strings_pack(char *to, const struct string *strings, uint32_t count);
/* Reads the next packed string and advances *at. Returns false at `end`. */
bool string_next(const char **at, const char *end, struct string *string);
/* Unpacks up to `max_count` strings into `strings`, and returns the total number present. */
uint32_t strings_unpack(const char *at, uint32_t bytes, struct string *strings, uint32_t max_count);

/* Compares without regard to ASCII case, as Redis does for command and option names. */
bool string_is(struct string string, const char *name);
bool string_equals(struct string string, struct string other);
/* Orders strings like memcmp, with a prefix before any longer string. */
int string_compare(struct string string, struct string other);
/* Parses an integer like Redis's string2ll: an optional minus sign and digits, without leading
 * zeros. */
bool string_number(struct string string, int64_t *number);
/* Matches the glob patterns of KEYS and PSUBSCRIBE: * ? [a-c] [^x] \x (stringmatchlen of Redis
 * 7.0). */
bool string_matches(struct string pattern, struct string string);

#endif
