/* Parses a lesson's `pace` line, and looks up the playback speed at a given time. */
#include "lab/course/lesson/pace.h"

#include <stdlib.h>
#include <string.h>

#define SLOWEST 1       /* x0.001, in thousandths. */
#define FASTEST 1000000 /* x1000, in thousandths. */

/* Parses a speed such as "x0.2". */
static bool speed_read(const char *word, uint64_t *thousandths)
{
    uint64_t number = 0, unit = 1000;
    bool point = false, any = false;
    if (*word++ != 'x')
        return false;
    for (; (*word >= '0' && *word <= '9') || (*word == '.' && !point); word++) {
        if (*word == '.') {
            point = true;
            continue;
        }
        any = true;
        unit = point ? unit / 10 : unit;
        number = point ? number + (uint64_t)(*word - '0') * unit
                       : number * 10 + (uint64_t)(*word - '0') * 1000;
        if (number > FASTEST)
            return false;
    }
    *thousandths = number;
    return any && number >= SLOWEST && *word == 0;
}

/* Copies the next word to `to`, without a trailing comma. Returns false at the end. */
static bool next_word(const char **words, char *to, size_t bytes)
{
    const char *from = *words + strspn(*words, " ");
    size_t length = strcspn(from, " ");
    *words = from + length;
    length -= length > 0 && from[length - 1] == ',';
    length = length < bytes ? length : bytes - 1;
    memcpy(to, from, length);
    to[length] = 0;
    return length > 0;
}

bool pace_read(const char *words, struct pace *pace, unsigned *wrong)
{
    char word[40];
    struct error error;
    uint64_t last_ns = 0;
    *pace = (struct pace){.count = 0};
    for (*wrong = 0; pace->count < PACE_PARTS && next_word(&words, word, sizeof word); ++*wrong) {
        struct pace_part *part = &pace->parts[pace->count];
        part->until_ns = TIME_NEVER;
        if (!speed_read(word, &part->thousandths))
            return false;
        pace->count++;
        ++*wrong;
        if (!next_word(&words, word, sizeof word))
            return true;
        if (strcmp(word, "until") != 0)
            return false;
        ++*wrong;
        if (!next_word(&words, word, sizeof word) ||
            !value_parse(word, UNIT_DURATION, NULL, &part->until_ns, &error) ||
            part->until_ns <= last_ns)
            return false;
        last_ns = part->until_ns;
    }
    /* The last speed must have no `until`, and there must be at most PACE_PARTS speeds. */
    return false;
}

uint64_t pace_at(const struct pace *pace, uint64_t now_ns, uint64_t *until_ns)
{
    unsigned i = 0;
    while (i + 1 < pace->count && now_ns >= pace->parts[i].until_ns)
        i++;
    *until_ns = pace->parts[i].until_ns;
    return pace->parts[i].thousandths;
}
