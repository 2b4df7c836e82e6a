/*
 * Helpers for formats that create several components. A plan assigns unique names, and collects the
 * skipped lines so that they are reported in file order.
 */
#ifndef LAB_TOOLS_IMPORT_COMMON_PLAN_H
#define LAB_TOOLS_IMPORT_COMMON_PLAN_H

#include "lab/tools/import/common/kinds.h"
#include "lab/base/files/grow.h"

#define PLAN_NAME_BYTES 32 /* The buffer size for a valid name, including its NUL. */

struct plan;

struct plan *plan_open(struct import *import);
void plan_close(struct plan *plan); /* Passes all skipped lines to import_skip_line. */

/* Chooses a valid name that is based on `from` and that no other component has. */
void plan_name(struct plan *plan, char name[PLAN_NAME_BYTES], const char *from,
               const char *fallback);

/* plan_name_count returns the number of names so far, and plan_release_names releases those that
 * were added since. */
uint32_t plan_name_count(const struct plan *plan);
void plan_release_names(struct plan *plan, uint32_t count);

/* Records a line that was not imported. Both strings are copied, and duplicates are ignored. */
void plan_skip_line(struct plan *plan, uint32_t line, const char *name, const char *reason);

/* Like plan_skip_line, but takes the reason in both languages. */
void plan_skip_line_tr(struct plan *plan, uint32_t line, const char *name, const char *en,
                       const char *ko);

/* Writes " NAME=VALUE", with the value formatted as a user would type it. */
void plan_write_setting(FILE *to, const char *name, uint64_t number, enum unit unit);

#endif
