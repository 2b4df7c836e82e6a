/* Whole-word matching in English and Korean. */
#include "lab/modes/search/index/match.h"
#include "sim/engine/ascii.h"

#include <string.h>

#define SYLLABLE_BYTES 3
#define MIN_STEM       3 /* "tls" and "dns" are not plurals. */

/* These lead bytes cover all Hangul syllables. */
static bool is_hangul(const char *at)
{
    return (unsigned char)at[0] >= 0xea && (unsigned char)at[0] <= 0xed && at[1] && at[2];
}

/* Control characters are the style marks of lesson prose. */
static bool is_separator(char c)
{
    return c && ((unsigned char)c <= ' ' ? c != '\n' : strchr("-_'/`?", c) != NULL);
}

/* Returns the length of the first entry of a space-separated list that `at` starts with, or 0. */
static size_t starts_with_any(const char *at, const char *list)
{
    for (size_t bytes; *list; list += bytes + (list[bytes] == ' ')) {
        bytes = strcspn(list, " ");
        if (strncmp(at, list, bytes) == 0)
            return bytes;
    }
    return 0;
}

/* Returns the end of the Korean word if only particles or a verb ending remain, and else NULL. */
static const char *skip_particles(const char *at)
{
    static const char particles[] = "에서 에게 으로 부터 까지 보다 처럼 마다 이나 이란 은 는 이 가 "
                                    "을 를 의 에 로 와 과 도 만 나 란 들";
    static const char endings[] =
        "하 한 할 함 합 해 했 되 된 될 됨 됩 돼 됐 입니 이라 이었 이므 "
        "이며 이고 이면 인가 였 라고 라는 시키 이랑 랑 이요 인데 인지 이에요 예요";
    while (is_hangul(at)) {
        size_t bytes = starts_with_any(at, particles);
        if (starts_with_any(at, endings))
            for (bytes = 0; is_hangul(at + bytes);)
                bytes += SYLLABLE_BYTES;
        if (!bytes)
            return NULL;
        at += bytes;
    }
    return at;
}

/* Returns the length of `suffix` if it ends the word at `at`, and else -1. */
static int suffix_length(const char *at, const char *suffix)
{
    int length = 0;
    for (; suffix[length]; length++)
        if (ascii_lower(at[length]) != suffix[length])
            return -1;
    return ascii_is_alnum(at[length]) ? -1 : length;
}

/* Skips the endings of two words that differ only in number.  `last` ends their common stem. */
static bool skip_plural(const char **first, const char **second, char last)
{
    static const char *const forms[][2] = {
        {"'s", "s"}, {"'s", ""}, {"", "s"}, {"y", "ies"}, {"", "es"}};
    for (unsigned i = 0; i < (strchr("shx", last) ? 10u : 8u); i++) {
        int a = suffix_length(*first, forms[i / 2][i % 2]);
        int b = suffix_length(*second, forms[i / 2][1 - i % 2]);
        if (a >= 0 && b >= 0) {
            *first += a;
            *second += b;
            return true;
        }
    }
    return false;
}

/* Skips the particles of both words.  `stem` is the length of the part that matched. */
static bool skip_both_particles(const char **text, const char **phrase, size_t stem)
{
    const char *text_end = skip_particles(*text), *phrase_end = skip_particles(*phrase);
    if (!text_end || !phrase_end || (text_end == *text && phrase_end == *phrase))
        return false;
    /* Few nouns have one syllable, so the 도 of 속도 is not taken for a particle. */
    if (phrase_end != *phrase && stem == SYLLABLE_BYTES && is_hangul(*phrase - stem) &&
        !starts_with_any(*phrase - stem, "큐 락 풀 힙 키"))
        return false;
    *text = text_end;
    *phrase = phrase_end;
    return true;
}

/* Returns the end of the match that starts at `text`, or NULL. */
static const char *match_at(const char *text, const char *phrase)
{
    size_t stem = 0;
    for (char last = 0;;) {
        bool differs = ascii_lower(*text) != ascii_lower(*phrase) ||
                       (is_hangul(text) && strncmp(text, phrase, SYLLABLE_BYTES) != 0);
        /* "Tries" is far more often a form of "try" than of "trie". */
        if (differs && stem == strlen("trie") && strncmp(phrase - stem, "trie", stem) == 0 &&
            ascii_is_alnum(*text))
            return NULL;
        if (differs && stem > 0 &&
            ((stem >= MIN_STEM && ascii_is_alnum(last) && skip_plural(&text, &phrase, last)) ||
             skip_both_particles(&text, &phrase, stem)))
            stem = 0;
        for (; is_separator(*phrase); phrase++)
            stem = 0;
        if (!*phrase)
            return (ascii_is_alnum(last) ? ascii_is_alnum(*text) : is_hangul(text)) || !last ? NULL
                                                                                             : text;
        while (is_separator(*text))
            text++;
        size_t bytes = is_hangul(phrase) ? SYLLABLE_BYTES : 1;
        if (bytes == 1 ? ascii_lower(*text) != ascii_lower(*phrase)
                       : strncmp(text, phrase, bytes) != 0)
            return NULL;
        last = ascii_lower(*phrase);
        stem += bytes;
        text += bytes;
        phrase += bytes;
    }
}

unsigned match_count(const char *text, const char *phrase)
{
    unsigned count = 0;
    while (is_separator(*phrase))
        phrase++;
    for (const char *at = text; at && *at;) {
        count += ascii_lower(*at) == ascii_lower(*phrase) && match_at(at, phrase);
        /* A match starts only at the start of a word. */
        if (is_hangul(at))
            while (is_hangul(at))
                at += SYLLABLE_BYTES;
        else if (ascii_is_alnum(*at++))
            while (ascii_is_alnum(*at))
                at++;

        /* A possessive ending is no word, or "Tomcat's so" would match "SSO". */
        if (suffix_length(at, "'s") > 0)
            at += strlen("'s");
    }
    return count;
}

bool match_whole(const char *text, const char *phrase)
{
    const char *end = match_at(text, phrase);
    while (end && is_separator(*end))
        end++;
    return end && !*end;
}
