/* Tells the user what is wrong with an address. */
#ifndef LAB_APP_OPEN_ADDRESS_MESSAGES_H
#define LAB_APP_OPEN_ADDRESS_MESSAGES_H

#include "lab/app/model/model.h"
#include "lab/base/paths/address.h"

void address_report_unknown(struct model *model, const char *name);
/* This is for a link whose results are compared with those of other people. */
void address_warn_version_mismatch(struct model *model, const struct address *address);

#endif
