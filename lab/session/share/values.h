/*
 * Counts the data values in an app's requests, or masks them with placeholders of the same length.
 *
 * Equal values get equal placeholders, and different values get different ones as long as the
 * length allows, so that a lookup still finds its field. A number becomes another number, so that
 * INCR still works.
 */
#ifndef LAB_SESSION_SHARE_VALUES_H
#define LAB_SESSION_SHARE_VALUES_H

#include "sim/client/external_app.h"

struct values;
struct values *values_open(void); /* Returns NULL if out of memory. */
void values_close(struct values *value_masker);

uint32_t count_data_values(const struct external_app_input *input);
/* Masks the data in `input`, which then points to the returned buffer. The caller frees the
 * buffer. Returns NULL if the input has no data. */
char *value_masker_apply(struct values *value_masker, struct external_app_input *input);

#endif
