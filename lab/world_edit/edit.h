/*
 * The settings that matter most to each component, with the values that they try.
 */
#ifndef LAB_WORLD_EDIT_EDIT_H
#define LAB_WORLD_EDIT_EDIT_H

#include "lab/world_edit/plan.h"

#define EDITS_MOST       7
#define EDIT_VALUES_MOST 5

struct edit {
    const char *key;
    const char *values[EDIT_VALUES_MOST + 1]; /* ends with NULL */
};

/* Those of a part; returns how many there are. */
unsigned edits_of(const struct world *world, uint32_t id, const struct edit **edits);
/* Writes the settings of a chat with stored messages, if they can have an effect on the component,
 * and returns their number.  Names among the values are valid until the world changes. */
#define HISTORY_EDITS_MAX 2
unsigned history_edits(const struct world *world, uint32_t id,
                       struct edit edits[HISTORY_EDITS_MAX]);
/* Whose settings count: the brokers of a cluster have one queue or topic, the first one's. */
uint32_t edit_owner(const struct world *world, uint32_t id);
/* Whether the setting has an effect in this system: `appendfsync` has none without AOF. */
bool edit_has_effect(const struct world *world, uint32_t id, const char *key);
/* Whether the client's connections stand for users, as in a chat. */
bool client_is_crowd(const struct world *world, uint32_t id);
/* Writes the current value as a person would type it. */
void edit_add_value(struct text *to, const struct world *world, uint32_t id, const char *key);
/* Appends the line that gives this one component the value. */
void edit_plan_setting(struct plan *plan, uint32_t id, const char *key, const char *value);
/* However it is written: 2mb is 2097152. */
bool edit_has_value(const struct world *world, uint32_t id, const char *key, const char *value);
void plan_edit(struct plan *plan, const struct world *world, uint32_t id, const char *key,
               const char *value);

#endif
