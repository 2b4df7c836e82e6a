/* The front matter of a lesson: its keys between two lines of ---. */
#include "lab/base/errors.h"
#include "lab/base/files/alloc.h"
#include "lab/course/lesson/reading.h"

#include <stdlib.h>
#include <string.h>

/* Three dashes alone on their line; blanks behind them are not seen. */
static bool is_border(const char *line)
{
    size_t bytes = strcspn(line, "\n");
    return strncmp(line, "---", 3) == 0 && 3 + strspn(line + 3, " \t") >= bytes;
}

const char *const lesson_front_keys[FRONT_KEYS] = {"id",   "title",   "minutes", "needs",  "asks",
                                                   "view", "meeting", "teaser",  "explore", "part"};

static const struct error_code *front_error(const struct reading *reading)
{
    return reading->form ? reading->form->front : ERROR_LESSON_FRONT;
}

/* NULL: this form has no such key. */
static struct front_line *line_of_key(struct reading *reading, const char *name)
{
    const struct reading_more *more = reading->more;
    unsigned keys = more ? FRONT_VIEW : reading->form ? FRONT_MINUTES : FRONT_KEYS;
    for (unsigned i = 0; i < keys; i++)
        if (strcmp(lesson_front_keys[i], name) == 0)
            return &reading->to->front[i];
    for (unsigned i = 0; more && more->keys[i]; i++)
        if (strcmp(more->keys[i], name) == 0)
            return &more->lines[i];
    return NULL;
}

static bool line_read(struct reading *reading, const char *line, size_t bytes, uint32_t number)
{
    const char *colon = memchr(line, ':', bytes);
    char name[32];
    text_add_bytes(&TEXT(name), line, colon ? (size_t)(colon - line) : bytes);
    if (strspn(name, " \t") == strlen(name) || name[0] == '#')
        return true;
    struct front_line *to = colon ? line_of_key(reading, name) : NULL;
    if (!to)
        return reading_fail(reading, number, 1,
                            reading->form ? reading->form->front : ERROR_LESSON_KEY, name, NULL);
    if (to->words)
        return reading_fail(reading, number, 1, ERROR_LESSON_TWICE, name, NULL);
    const char *value = colon + 1, *end = line + bytes;
    while (value < end && (*value == ' ' || *value == '\t'))
        value++;
    while (end > value && (end[-1] == ' ' || end[-1] == '\t'))
        end--;
    to->line = number;
    to->words = xstrndup(value, (size_t)(end - value));
    return true;
}

/* Without a title and a question a lesson cannot be shown; the other keys are asked for by `outage
 * check`. */
static bool complete(struct reading *reading, uint32_t line)
{
    for (unsigned i = 0; i < FRONT_KEYS; i++) {
        struct front_line *key = &reading->to->front[i];
        if (!key->words)
            key->line = line;
        bool asked = i == FRONT_TITLE || (i == FRONT_ASKS && !reading->form);
        if (asked && (!key->words || !key->words[0]))
            return reading_fail(reading, key->line, 1, front_error(reading), lesson_front_keys[i],
                                NULL);
    }
    return true;
}

const char *reading_front(struct reading *reading)
{
    const char *c = reading->source;
    struct lesson_text *to = reading->to;
    uint32_t line = 2;
    if (!is_border(c) || !strchr(c, '\n')) {
        reading_fail(reading, 1, 1, front_error(reading), "---", NULL);
        return NULL;
    }
    for (c = strchr(c, '\n') + 1; *c && strncmp(c, "---", 3) != 0; line++) {
        size_t bytes = strcspn(c, "\n");
        if (!line_read(reading, c, bytes, line))
            return NULL;
        c += bytes + (c[bytes] == '\n');
    }
    if (!*c) {
        reading_fail(reading, 1, 1, front_error(reading), "---", NULL);
        return NULL;
    }
    if (!complete(reading, line))
        return NULL;
    to->title = to->front[FRONT_TITLE].words;
    to->asks = to->front[FRONT_ASKS].words;
    if (reading->lesson && to->front[FRONT_MINUTES].words)
        reading->lesson->minutes = (uint32_t)strtoul(to->front[FRONT_MINUTES].words, NULL, 10);
    return c + strcspn(c, "\n");
}
