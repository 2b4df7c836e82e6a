/* Growth of dynamic arrays. */
#ifndef LAB_BASE_FILES_GROW_H
#define LAB_BASE_FILES_GROW_H

#include <stddef.h>
#include <stdint.h>

#include "sim/engine/text.h"

/* Ensures room for one more item, doubling `*capacity` if necessary. Returns the array, which
 * may have moved. Aborts if allocation fails. */
void *array_grow(void *array, uint32_t count, uint32_t *capacity, size_t item_bytes);

/* Makes room for a zeroed item after the first `count`, in an array that stores no capacity. Only
 * this function may allocate such an array. */
void *array_extend(void *array, uint32_t count, size_t item_bytes);
/* Appends a zeroed item with array_extend, and returns its address. */
#define ARRAY_PUSH(array, count)                                                                   \
    ((array) = (typeof(array))array_extend((void *)(array), count, sizeof(typeof(*(array)))),      \
     &(array)[(count)++])

/* Makes room for `bytes` more in a text on the heap, which may start as {0}. */
void text_reserve(struct text *text, size_t bytes);

#endif
