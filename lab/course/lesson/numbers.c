/* Numbers in a text: as digits, as they are spoken in Korean, and as times. */
#include "lab/course/lesson/check.h"
#include "sim/engine/ascii.h"
#include "sim/engine/str.h"

#include <string.h>
#include <strings.h>

/* redis-1, p99, HTTP/2: a digit of a name. */
static bool in_name(const char *begin, const char *at)
{
    if (at == begin)
        return false;
    if (ascii_is_letter(at[-1]) || at[-1] == '_')
        return true;
    return (at[-1] == '-' || at[-1] == '/') && at - begin > 1 && ascii_is_letter(at[-2]);
}

static size_t digits_at(const char *at)
{
    size_t n = 0;
    while (ascii_is_digit(at[n]) || ((at[n] == ',' || at[n] == '.') && ascii_is_digit(at[n + 1])))
        n++;
    return n;
}

/* "lesson 16", "16강": the number is its name. */
static bool names_lesson(const char *begin, const char *at)
{
    const size_t bytes = strlen("lesson ");
    return ((size_t)(at - begin) >= bytes && strncasecmp(at - bytes, "lesson ", bytes) == 0) ||
           strncmp(at + digits_at(at), "강", strlen("강")) == 0;
}

/* The bytes of 백, 천, 만, 억 or of a k that ends a word; 0 none. */
static size_t scale_at(const char *at)
{
    if (ascii_is_letter(at[0]))
        return strchr("kKM", at[0]) && !ascii_is_letter(at[1]);
    return str_match_prefix(at, "백|천|만|억");
}

/* The duration's unit that follows a number, in the language's spelling; "" none. */
static const char *time_unit(const char *at)
{
    static const struct {
        const char *written, *unit;
    } rows[] = {{"ns", "ns"}, {"us", "us"},     {"ms", "ms"}, {"min", "min"}, {"s", "s"},
                {"h", "h"},   {"밀리초", "ms"}, {"초", "s"},  {"분", "min"},  {"시간", "h"}};
    at += *at == ' ';
    for (unsigned i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        size_t bytes = strlen(rows[i].written);
        if (strncmp(at, rows[i].written, bytes) == 0 &&
            !(ascii_is_letter(rows[i].written[0]) && ascii_is_letter(at[bytes])))
            return rows[i].unit;
    }
    return "";
}

static void plain_take(struct number *number, bool scaled)
{
    struct text plain = TEXT_CLEARED(number->plain);
    int64_t spoken;
    if (scaled && lesson_guess_number(number->words, &spoken)) {
        text_add_i64(&plain, spoken);
        return;
    }
    for (const char *c = number->words; ascii_is_digit(*c) || *c == ',' || *c == '.'; c++)
        if (*c != ',')
            text_add_char(&plain, *c);
}

/* The number that begins at `at`; the bytes it took. */
static size_t number_take(const char *at, struct number *number)
{
    char duration[64];
    struct error error;
    size_t bytes = digits_at(at), scale;
    bool scaled = false;
    memset(number, 0, sizeof *number);
    while ((scale = scale_at(at + bytes)) != 0) {
        scaled = true;
        bytes += scale;
        bytes += digits_at(at + bytes);
    }
    text_add_bytes(&TEXT(number->words), at, bytes);
    plain_take(number, scaled);
    text_printf(&TEXT(duration), "%s%s", number->plain, time_unit(at + bytes));
    if (!time_unit(at + bytes)[0] ||
        !value_parse(duration, UNIT_DURATION, NULL, &number->time_ns, &error))
        number->time_ns = 0;
    number->known_word = !scaled && strlen(number->plain) == 1;
    return bytes;
}

bool number_next(const char *begin, const char **at, struct number *number)
{
    while (**at) {
        if (!ascii_is_digit(**at)) {
            ++*at;
            continue;
        }
        bool named = in_name(begin, *at) || names_lesson(begin, *at);
        *at += named ? digits_at(*at) : number_take(*at, number);
        if (!named)
            return true;
    }
    return false;
}

bool number_among(const char *words, const struct number *number)
{
    const char *at = words;
    struct number other;
    while (number_next(words, &at, &other))
        if (strcmp(other.plain, number->plain) == 0 ||
            (number->time_ns && other.time_ns == number->time_ns))
            return true;
    return false;
}
