/* Growth of dynamic arrays. */
#ifndef LAB_BASE_FILES_GROW_H
#define LAB_BASE_FILES_GROW_H

#include <stddef.h>
#include <stdint.h>

/* Ensures room for one more item, doubling `*capacity` if necessary. Returns the array, which
 * may have moved. Aborts if allocation fails. */
void *array_grow(void *array, uint32_t count, uint32_t *capacity, size_t item_bytes);

#endif
