/* Looks up the display text of a command verb. */
#include "lab/base/words/verb_words.h"

#include <string.h>

const struct verb_words verb_words[] = {
#include "lab/base/words/verb_words.def"
    {0},
};

static const struct verb_words *find_row(const char *verb)
{
    for (const struct verb_words *row = verb_words; row->verb; row++)
        if (strcmp(row->verb, verb) == 0)
            return row;
    return NULL;
}

const struct verb_words *verb_event_words(const char *verb)
{
    const struct verb_words *row = find_row(verb);
    return row && row->label.in[LANGUAGE_EN] ? row : NULL;
}

const char *word_verb(enum language language, const char *verb)
{
    const struct verb_words *row = find_row(verb);
    return row ? row->action.in[language] : NULL;
}
