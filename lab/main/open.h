/* Opens the path, name or address that the lab starts with. */
#ifndef LAB_MAIN_OPEN_H
#define LAB_MAIN_OPEN_H

#include "lab/app/model/model.h"
#include "lab/base/paths/address.h"

/* Resolves a path, a name or an address to a path, which the caller frees. Returns NULL for an
 * address that does not name a file or folder. `shelf` is SHELVES unless a name was looked up. */
char *open_resolve_path(const char *target, enum shelf *shelf);
/* Opens a world, lesson, experiment, incident, project or deployment file, by path or by name.
 * Returns false with the reason in the message, which is empty if an import has already printed its
 * errors. `item` is a project's finding or a brief's level to start at, or 0. */
bool open_item(struct model *model, const char *target, unsigned item);
/* On failure, returns false with the reason in the message. Home stays open, or the embedded
 * frame stays empty. */
bool open_address(struct model *model, const struct address *address);

#endif
