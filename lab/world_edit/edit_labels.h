/* The plain names of the settings and values that the menus list. */
#ifndef LAB_WORLD_EDIT_EDIT_LABELS_H
#define LAB_WORLD_EDIT_EDIT_LABELS_H

#include "lab/world_edit/plan.h"

/* Returns NULL if no menu lists this setting. */
const char *edit_get_label(const struct world *world, uint32_t id, const char *key,
                           enum language language);
/* Returns a sentence or two about the setting's effect.  It is never NULL. */
const char *edit_get_description(const struct world *world, uint32_t id, const char *key,
                                 enum language language);
/* Writes the label of a value.  If the value has none, it writes the value itself and returns
 * false, which can happen only for a value that the user typed. */
bool edit_append_value_label(struct text *to, const struct world *world, uint32_t id,
                             const char *key, const char *value, enum language language);
/* Whether the raw value differs so much from its label that the menu shows both. */
bool edit_should_show_raw_value(const char *key, const char *value);

#endif
