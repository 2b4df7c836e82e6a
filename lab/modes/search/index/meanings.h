/*
 * Reduces a text to what its words mean, so that different wordings and languages can be compared.
 *
 * The words of one line of lessons/synonyms have the same meaning, and any other word means its
 * stem.
 */
#ifndef LAB_MODES_SEARCH_INDEX_MEANINGS_H
#define LAB_MODES_SEARCH_INDEX_MEANINGS_H

#include "lab/modes/search/index/cues.h"

#define MEANINGS_MAX 64 /* Later ones are ignored, so a set of them fits into 64 bits. */

struct thesaurus {
    struct thesaurus_phrase *phrases;
    uint32_t count, capacity;
    uint32_t last_component; /* The components come first, so their meanings are 1 to this. */
};

enum meaning_kind {
    MEANING_COMPONENT, /* The thesaurus lists it under [Components]. */
    MEANING_LISTED,    /* The thesaurus lists it elsewhere. */
    MEANING_STEM,      /* It has no synonyms. Its id is the complement of its token. */
    MEANING_VERB       /* It is a stem whose word ends like a Korean verb. */
};

struct meanings {
    struct meaning {
        uint32_t id;
        uint8_t word; /* The index of the word in which it first occurs. */
        enum meaning_kind kind;
    } items[MEANINGS_MAX];
    unsigned count;
    uint64_t ignored_words; /* One bit for each word that the thesaurus says to ignore. */
};

/* The thesaurus stays empty if the content has no such file. */
void thesaurus_read(struct thesaurus *thesaurus);
void thesaurus_release(struct thesaurus *thesaurus);

/* Collects the distinct meanings, without stop words. */
void meanings_collect(struct meanings *meanings, const struct thesaurus *thesaurus,
                      const struct cue_text *text);
/* Returns the meaning's index, or the count if it is absent. */
unsigned meanings_find(const struct meanings *meanings, uint32_t id);

#endif
