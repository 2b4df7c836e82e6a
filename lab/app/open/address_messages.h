/* Tells the user what is wrong with an address. */
#ifndef LAB_APP_OPEN_ADDRESS_MESSAGES_H
#define LAB_APP_OPEN_ADDRESS_MESSAGES_H

#include "lab/app/model/model.h"
#include "lab/base/paths/address.h"

void address_report_unknown(struct model *model, const char *name);
/* This is for a link whose results are compared with those of other people. */
void address_warn_version_mismatch(struct model *model, const struct address *address);

/* While a mode opens an address, it names the parts that it has used, as a set of address_key. */
void address_mark_used(struct model *model, unsigned keys);
/* Adds a notice about all other parts to the message, and forgets the marks. */
void address_report_unused(struct model *model, const struct address *address);
/* Prints that notice for a mode that replaces the lab under --plain. `address` may be NULL. */
void address_print_unused(const struct address *address, unsigned used_keys,
                          enum language language);

#endif
