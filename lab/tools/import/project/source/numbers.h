/* Evaluates the constant integer expressions of Java and Kotlin. */
#ifndef LAB_TOOLS_IMPORT_PROJECT_SOURCE_NUMBERS_H
#define LAB_TOOLS_IMPORT_PROJECT_SOURCE_NUMBERS_H

#include "lab/tools/import/project/source/scope.h"

/* Appends the value of the expression that starts at this token: a number that is not negative, or
 * the ${placeholder} of a @Value. A Duration is in milliseconds, and a DataSize in bytes. Appends
 * nothing if the file alone does not decide the value. */
void source_number_read(const struct source_scope *scope, uint32_t from, struct text *value);
/* Does the same, but appends "ms" to a Duration, for setters that also accept a bare number. */
void source_duration_read(const struct source_scope *scope, uint32_t from, struct text *value);
/* Returns the first token of the first element of an array expression, or 0 if it is unknown. */
uint32_t source_array_find(const struct source_scope *scope, uint32_t from);

#endif
