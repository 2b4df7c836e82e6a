/* What the lab begins with. */
#ifndef LAB_OPEN_H
#define LAB_OPEN_H

#include "lab/app/model.h"
#include "lab/base/paths/address.h"

/* The path that a word means: by itself, as a name or as an address.  The caller frees; NULL: an
 * address that names no place. */
char *open_path_of(const char *word);
/* A world, a lesson or an incident, by path or by name.  False with the reason in the message. */
bool open_word(struct model *model, const char *word);
/* False: home stays open, or the frame empty, and the message says why. */
bool open_address(struct model *model, const struct address *address);

#endif
