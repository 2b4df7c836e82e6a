/* Reads the counts that a word of a chat message or of a choice stands for. */
#ifndef LAB_BASE_PASTE_QUANTITIES_H
#define LAB_BASE_PASTE_QUANTITIES_H

#include <stdint.h>

struct quantity {
    int64_t min, max;
};

/* Reads "200", "4만", "two", "hundreds" or "수십" at the start of a lower-case text. Returns the
 * rest of the text, or NULL. */
const char *quantity_read(const char *text, struct quantity *quantity);
/* Returns whether the text starts with a unit of time or size. */
bool quantity_has_unit(const char *rest);

#endif
