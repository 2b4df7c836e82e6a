/* Recovers the keys behind a word that was typed with Korean input on. */
#ifndef LAB_BASE_WORDS_KEYBOARD_H
#define LAB_BASE_WORDS_KEYBOARD_H

#include "sim/engine/text.h"

/* Appends the Latin keys of the two-set layout, such as "wait" for "ㅈ먓". Returns false if the
 * word has no Hangul. */
bool keyboard_append_latin(struct text *text, const char *word);

#endif
