/* Searches and compares strings. See str.h. */
#include "sim/engine/str.h"

#include <string.h>

#include "sim/engine/ascii.h"
#include "sim/engine/text.h"

const char *str_after_prefix(const char *text, const char *prefix)
{
    const size_t bytes = strlen(prefix);
    return strncmp(text, prefix, bytes) == 0 ? text + bytes : NULL;
}

size_t str_match_prefix(const char *text, const char *prefixes)
{
    for (size_t bytes; *prefixes; prefixes += bytes + (prefixes[bytes] != 0)) {
        bytes = strcspn(prefixes, "|");
        if (strncmp(text, prefixes, bytes) == 0)
            return bytes;
    }
    return 0;
}

bool str_ends_with(const char *text, const char *suffix)
{
    const size_t bytes = strlen(text), suffix_bytes = strlen(suffix);
    return bytes >= suffix_bytes && strcmp(text + bytes - suffix_bytes, suffix) == 0;
}

bool str_span_is_nocase(const char *at, size_t bytes, const char *word)
{
    for (size_t i = 0; i < bytes; i++)
        if (!word[i] || ascii_lower(word[i]) != ascii_lower(at[i]))
            return false;
    return !word[bytes];
}

const char *str_read_number(const char *at, uint64_t max, uint64_t *number)
{
    if (!ascii_is_digit(*at))
        return NULL;
    for (*number = 0; ascii_is_digit(*at); at++) {
        const uint64_t digit = (uint64_t)(*at - '0');
        if (digit > max || *number > (max - digit) / 10)
            return NULL;
        *number = *number * 10 + digit;
    }
    return at;
}

const char *path_base(const char *path)
{
    const char *slash = strrchr(path, '/');
    return slash ? slash + 1 : path;
}

bool span_listed(const char *at, size_t bytes, const char *list)
{
    while (*(list += strspn(list, ", "))) {
        const size_t length = strcspn(list, ", ");
        if (length == bytes && memcmp(list, at, bytes) == 0)
            return true;
        list += length;
    }
    return false;
}

bool word_listed(const char *word, const char *list)
{
    return span_listed(word, strlen(word), list);
}

bool key_listed(const char *key, const char *list)
{
    for (char item[64]; text_list_next(&list, item, sizeof item);)
        if (text_same_key(key, item))
            return true;
    return false;
}
