/* The run that a link holds. */
#ifndef LAB_APP_LINKED_H
#define LAB_APP_LINKED_H

#include "lab/app/model/model.h"
#include "lab/base/paths/address.h"

/* The run of an address, from its beginning.  False with the reason in the message. */
bool linked_run_open(struct model *model, const struct address *address);
/* Shows it, and goes to where it was shared: long work. */
void linked_run_follow(struct model *model);
/* Where the link of `share` begins in the model's answer, up to the line's end; NULL: none does. */
const char *linked_run_in_answer(const struct model *model);
/* Shows a link to the open run, and copies it to the clipboard. */
void linked_run_copy(struct model *model);
/* The session calls this with the link that `share` has made. */
void linked_run_remember(void *model, const char *url);

#endif
