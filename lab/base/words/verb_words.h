/* The display text for each command verb, in both languages. */
#ifndef LAB_BASE_WORDS_VERB_WORDS_H
#define LAB_BASE_WORDS_VERB_WORDS_H

#include "sim/engine/error.h"

struct verb_words {
    const char *verb;
    /* Every fault and recovery has these three. A command that is not an event has none of them. */
    struct words label;      /* Names the event on a timeline: "Power cut". */
    struct words past_tense; /* Reports the event; {0} is its target: "{0} lost power". */
    struct words button;     /* Starts the event in a lesson: "Cut the power". */
    struct words action;     /* Names the command in a list of actions: "cut the power". */

    /* A verb with a summary is in the faults menu, which runs it with these arguments. */
    struct words menu; /* Its name in that menu, if the label does not fit there. */
    struct words summary;
    const char *arguments;
    bool takes_table; /* The menu names the table that the app uses. */
};

extern const struct verb_words verb_words[]; /* The last row has a NULL verb. */

/* Returns the row of a verb that has a label, a past tense and a button, or NULL. */
const struct verb_words *verb_event_words(const char *verb);
/* Returns the `action` of a verb, or NULL if the verb has no row. */
const char *word_verb(enum language language, const char *verb);

#endif
