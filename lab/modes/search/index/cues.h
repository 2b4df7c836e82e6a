/*
 * Matches a question against cues, which are boolean patterns of phrases in English and Korean.
 *
 * In "$redis+restart|재시작, RDB", a comma separates two cues, `+` joins the terms that must all
 * occur, in any order, and `|` separates a term's alternatives. `$name` is a shared concept.
 * Case, punctuation, spacing and English inflection are ignored. A Korean phrase is a stem, which
 * may be conjugated or followed by anything, and may have a particle where it has a space.
 */
#ifndef LAB_MODES_SEARCH_INDEX_CUES_H
#define LAB_MODES_SEARCH_INDEX_CUES_H

#include <stddef.h>
#include <stdint.h>

#define CUE_WORDS    64 /* Later words are ignored, so a set of words fits into 64 bits. */
#define CUE_LETTERS  512
#define CUE_CONCEPTS 256 /* Concepts must be among this many first entries of the shared file. */

#define CUE_HANGUL_FIRST 0xac00

struct cue_text {
    uint16_t letters[CUE_LETTERS]; /* The code points of the stems. A space follows each word. */
    uint8_t word_indexes[CUE_LETTERS];
    struct cue_word {
        const char *start; /* It points into the text that was read. */
        size_t length;
    } words[CUE_WORDS];
    unsigned letter_count, word_count;
    const char *source;
    uint64_t concepts[CUE_CONCEPTS]; /* The words that express each concept. */
    uint64_t compounds;              /* The Korean words that are long enough for two stems. */
};

enum product_fit {
    PRODUCT_OTHER,   /* The content is only about products that the question does not name. */
    PRODUCT_UNKNOWN, /* The content declares no product, or only some of the named ones. */
    PRODUCT_SAME     /* The content is about every product that the question names, if any. */
};

void cues_read_question(struct cue_text *to, const char *question);
/* Returns one bit for each word that takes part in a matching cue. */
uint64_t cues_match(const struct cue_text *text, const char *cues);
/* Compares the products that the question names with those that a cue declares. */
enum product_fit cues_fit_product(const struct cue_text *text, const char *product);
/* Returns the first phrase that has no word, or that names a concept which is not among the first
 * `entry_count` shared entries. Returns NULL if there is none. */
const char *cues_find_mistake(const char *cues, uint32_t entry_count);

/* Fills in only the letters and the words, which is not enough for cues_match(). */
void cues_read_text(struct cue_text *to, const char *text, size_t length);
/* Returns whether the letter is the stem's last syllable with an ending. */
bool cues_is_conjugation(unsigned stem, unsigned letter);
/* Returns whether this letter is a particle that ends its word. */
bool cues_is_particle(const uint16_t *at);

#endif
