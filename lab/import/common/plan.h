/*
 * What kinds of files that make several parts have in common: names that all differ, and lines that
 * are left out, in the order of the file.
 */
#ifndef LAB_IMPORT_COMMON_PLAN_H
#define LAB_IMPORT_COMMON_PLAN_H

#include "lab/import/common/kinds.h"

#define PLAN_NAME 32 /* bytes of a legal name, its NUL included */

struct plan;

struct plan *plan_open(struct import *import);
void plan_close(struct plan *plan); /* tells import_left all that plan_left was told */

/* A legal name like `from` that no other part has. */
void plan_name(struct plan *plan, char name[PLAN_NAME], const char *from, const char *otherwise);

/* Gives back all names since there were so many. */
uint32_t plan_names(const struct plan *plan);
void plan_names_back(struct plan *plan, uint32_t count);

/* A line that is not in the world; both texts are copied.  The second time counts for nothing. */
void plan_left(struct plan *plan, uint32_t line, const char *name, const char *reason);

/* The same with the reason in both languages. */
void plan_say(struct plan *plan, uint32_t line, const char *name, const char *en, const char *ko);

/* Room for one more behind `count` of them, zeroed; `array` may have moved, and is returned. */
void *plan_more(void *array, uint32_t count, size_t bytes);

/* Writes " NAME=VALUE" with the value as a person would type it. */
void plan_put(FILE *to, const char *name, uint64_t number, enum unit unit);

#endif
