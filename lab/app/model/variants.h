/* Queries about the variants of the open world. */
#ifndef LAB_APP_VARIANTS_H
#define LAB_APP_VARIANTS_H

#include "lab/app/model/model.h"

bool twins_exist(const struct model *model); /* Returns true if there is a pair of variants. */
bool twins_shown(const struct model *model); /* Returns true if this screen shows both. */
/* Returns the variant that is A (side 0) or B (side 1). */
uint32_t twins_variant(const struct model *model, unsigned side);
/* Returns the variant for a screen that shows only one world: the one being explained, enlarged
 * or edited, or else A. */
uint32_t twins_focus(const struct model *model);
/* Appends a label such as "A unchanged" or "B appendonly yes". */
void twins_label_add(struct text *to, const struct model *model, unsigned side);
/* Returns the "b: " before a command that edits the system, or "" if it applies to all variants. */
const char *twins_prefix(const struct model *model, char to[40]);
/* Qualifies a metric or condition of a lesson's goal. If the user created the variants, A is the
 * baseline and the goal applies to B. */
const char *variant_qualify_condition(const struct model *model, const char *condition,
                                      char buffer[LINE_BYTES]);
/* The same for a metric that is displayed. If the file defines the variants, it refers to the
 * first one. */
const char *twins_figure_name(const struct model *model, const char *name, char buffer[LINE_BYTES]);

#endif
