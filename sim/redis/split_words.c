/* Reads one word by the rules of Redis. See split_words.h. */
#include "sim/redis/split_words.h"

#include <string.h>

#include "sim/engine/ascii.h"

static int escaped_digit(char digit)
{
    if (ascii_is_digit(digit))
        return digit - '0';
    return ascii_lower(digit) - 'a' + 10;
}

/* Decodes what follows a backslash, such as x41 or n, and returns the position after it. */
static const char *append_escaped_byte(struct text *to, const char *at, const char *end)
{
    static const char letters[] = "nrtba", controls[] = "\n\r\t\b\a";
    if (end - at >= 3 && *at == 'x' && ascii_is_hex_digit(at[1]) && ascii_is_hex_digit(at[2])) {
        text_add_char(to, (char)(escaped_digit(at[1]) * 16 + escaped_digit(at[2])));
        return at + 3;
    }
    const char *letter = memchr(letters, *at, sizeof letters - 1);
    text_add_char(to, *(letter ? controls + (letter - letters) : at));
    return at + 1;
}

struct redis_word redis_word_read(struct text *to, const char *at, const char *end)
{
    for (; at < end && strchr(" \t\r\n\"'", *at) == NULL; at++)
        text_add_char(to, *at);
    if (at == end || (*at != '"' && *at != '\''))
        return (struct redis_word){REDIS_WORD_VALID, NULL, at};

    const char *quote = at++;
    while (at < end && *at != *quote) {
        if (*at == '\\' && at + 1 < end && (*quote == '"' || at[1] == *quote))
            at = append_escaped_byte(to, at + 1, end);
        else
            text_add_char(to, *at++);
    }
    if (at == end)
        return (struct redis_word){REDIS_WORD_OPEN_QUOTE, quote, at};
    if (++at < end && *at != '\0' && !ascii_is_space(*at))
        return (struct redis_word){REDIS_WORD_TEXT_AFTER_QUOTE, quote, at};
    return (struct redis_word){REDIS_WORD_VALID, quote, at};
}
