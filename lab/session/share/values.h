/*
 * The data in what an app said: counted, or hidden behind letters of the same length.
 *
 * Equal data get equal letters and others get others as long as there are enough of them, so that a
 * field is found again.  A number becomes another number, so that INCR still counts.
 */
#ifndef LAB_SESSION_SHARE_VALUES_H
#define LAB_SESSION_SHARE_VALUES_H

#include "sim/client/external_app.h"

struct values;
struct values *values_open(void); /* NULL: no memory */
void values_close(struct values *values);

uint32_t values_count(const struct external_app_input *input);
/* Memory with the hidden words, which `input` has now; for free().  NULL: there were none. */
char *values_hide(struct values *values, struct external_app_input *input);

#endif
