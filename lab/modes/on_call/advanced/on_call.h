/* Opens an incident (rules/play/on_call.h), runs its clock, and follows its stages. */
#ifndef LAB_MODES_ON_CALL_ADVANCED_ON_CALL_H
#define LAB_MODES_ON_CALL_ADVANCED_ON_CALL_H

#include "lab/app/model/model.h"

/* Opens an incident by its number, name or file. Returns false with the reason in
 * model->message. */
bool on_call_open(struct model *model, const char *name);
/* Like on_call_open(), but with a seed. A seed of 0 selects the incident's own seed. */
bool on_call_open_with_seed(struct model *model, const char *name, uint64_t seed);
void on_call_retry(struct model *model, int64_t predicted_failures);
/* Stores the retrospective once its results are known. A later call updates it. */
void on_call_store_progress(struct model *model);
void on_call_list(struct model *model);
/* Returns the numbered incident that is selected in the list, or NULL. */
const struct oncall_listing *on_call_get_selected(const struct model *model);
/* Uses the participants of the last meeting as the group, unless a group is already known. */
void on_call_group_find(struct model *model);
void on_call_copy_link(struct model *model, const char *id, uint64_t seed);

/* Shows the screen of the incident's current stage. */
void on_call_sync_screen(struct model *model);
/* Warns once before a running incident is abandoned. Returns true if it has just warned. */
bool on_call_warn_before_leaving(struct model *model);

extern const struct listener on_call_listener;

#endif
