/*
 * Arrays that grow by one item at a time.
 */
#ifndef LAB_BASE_FILES_GROW_H
#define LAB_BASE_FILES_GROW_H

#include <stddef.h>
#include <stdint.h>

/* A larger array for one item more; aborts when memory is gone. */
void *array_grow(void *array, uint32_t count, uint32_t *limit, size_t item_bytes);

#endif
