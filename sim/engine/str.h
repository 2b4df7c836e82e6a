/* Searches and comparisons of NUL-terminated strings that the C library lacks. */
#ifndef SIM_ENGINE_STR_H
#define SIM_ENGINE_STR_H

#include <stddef.h>
#include <stdint.h>

/* Returns the rest of the text, or NULL if it does not start with the prefix. */
const char *str_after_prefix(const char *text, const char *prefix);
/* Returns the length of the first of the `prefixes` ("a|b|c") that the text starts with, or 0. */
size_t str_match_prefix(const char *text, const char *prefixes);
bool str_ends_with(const char *text, const char *suffix);
/* Compares the first `bytes` of `at` with a whole word, and ignores ASCII case. */
bool str_span_is_nocase(const char *at, size_t bytes, const char *word);
/* Reads a decimal number and returns its end, or NULL if there is none or it exceeds `max`. */
const char *str_read_number(const char *at, uint64_t max, uint64_t *number);
const char *path_base(const char *path); /* The part after the last slash. */

/* Commas or spaces separate the words of a list. */
bool word_listed(const char *word, const char *list);
bool span_listed(const char *at, size_t bytes, const char *list);
bool key_listed(const char *key, const char *list); /* Compares like text_same_key. */

#endif
