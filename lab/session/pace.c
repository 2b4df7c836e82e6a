/* Parses a lesson's `pace` line, and looks up the playback speed at a given time. */
#include "lab/session/pace.h"

#include <string.h>

#define SLOWEST 1       /* x0.001, in thousandths. */
#define FASTEST 1000000 /* x1000, in thousandths. */

/* Parses a speed such as "x0.2". */
static bool parse_speed(const char *word, uint64_t *thousandths)
{
    uint64_t number = 0, unit = 1000;
    bool has_point = false, has_digits = false;
    if (*word++ != 'x')
        return false;
    for (; (*word >= '0' && *word <= '9') || (*word == '.' && !has_point); word++) {
        if (*word == '.') {
            has_point = true;
            continue;
        }
        has_digits = true;
        unit = has_point ? unit / 10 : unit;
        number = has_point ? number + (uint64_t)(*word - '0') * unit
                           : number * 10 + (uint64_t)(*word - '0') * 1000;
        if (number > FASTEST)
            return false;
    }
    *thousandths = number;
    return has_digits && number >= SLOWEST && *word == 0;
}

/* Copies the next word to `to`, without a trailing comma. Returns false at the end. */
static bool next_word(const char **cursor, char *to, size_t bytes)
{
    const char *from = *cursor + strspn(*cursor, " ");
    size_t length = strcspn(from, " ");
    *cursor = from + length;
    length -= length > 0 && from[length - 1] == ',';
    length = length < bytes ? length : bytes - 1;
    memcpy(to, from, length);
    to[length] = 0;
    return length > 0;
}

bool pace_read(const char *text, struct pace *pace, unsigned *bad_word)
{
    char word[40];
    struct error error;
    uint64_t last_ns = 0;
    *pace = (struct pace){.count = 0};
    for (*bad_word = 0; pace->count < PACE_MAX_SEGMENTS && next_word(&text, word, sizeof word);
         ++*bad_word) {
        struct pace_segment *segment = &pace->segments[pace->count];
        segment->until_ns = TIME_NEVER;
        if (!parse_speed(word, &segment->thousandths))
            return false;
        pace->count++;
        ++*bad_word;
        if (!next_word(&text, word, sizeof word))
            return true;
        if (strcmp(word, "until") != 0)
            return false;
        ++*bad_word;
        if (!next_word(&text, word, sizeof word) ||
            !value_parse(word, UNIT_DURATION, NULL, &segment->until_ns, &error) ||
            segment->until_ns <= last_ns)
            return false;
        last_ns = segment->until_ns;
    }
    /* The last speed must have no `until`, and there must be at most PACE_MAX_SEGMENTS speeds. */
    return false;
}

uint64_t pace_at(const struct pace *pace, uint64_t now_ns, uint64_t *until_ns)
{
    unsigned i = 0;
    while (i + 1 < pace->count && now_ns >= pace->segments[i].until_ns)
        i++;
    *until_ns = pace->segments[i].until_ns;
    return pace->segments[i].thousandths;
}
