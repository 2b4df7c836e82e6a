/* Steps through UTF-8. A byte that is not part of a valid character counts as one character. */
#ifndef LAB_BASE_WORDS_UTF8_H
#define LAB_BASE_WORDS_UTF8_H

#include <stddef.h>
#include <stdint.h>

/* Returns the start of the next character. `at` must not be the end of the string. */
const char *utf8_next(const char *at);
/* Moves an offset back to the start of its character, so that a cut there splits none. */
size_t utf8_character_start(const char *text, size_t offset);
uint32_t utf8_count(const char *text, size_t bytes);
/* Moves a line and a column, which both count from 1, from the position `from` to `to`. */
void utf8_advance_position(const char *from, const char *to, uint32_t *line, uint32_t *column);

#endif
