/* Prints the rows of `outage list`, and of the subcommands that list their own content. */
#ifndef LAB_APP_PLAIN_LISTING_H
#define LAB_APP_PLAIN_LISTING_H

#include "lab/app/model/mode.h"

enum list_style {
    LIST_UNIQUE_NAMES, /* The kind, and a name that `outage NAME` opens. */
    LIST_SHORT_NAMES   /* The name that the mode's own subcommand takes. */
};

void listing_print_shelf(const struct mode *mode, enum list_style style, enum language language);
void listing_print_item(const struct mode *mode, const struct content *item, enum list_style style,
                        enum language language);
/* Prints a row for content that is on no shelf. */
void listing_print_row(const char *kind, const char *name, const char *title);

#endif
