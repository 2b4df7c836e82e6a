/* Grows dynamic arrays by doubling their capacity. */
#include "lab/base/files/grow.h"
#include "lab/base/files/alloc.h"

void *array_grow(void *array, uint32_t count, uint32_t *capacity, size_t item_bytes)
{
    if (count < *capacity)
        return array;
    *capacity = *capacity ? *capacity * 2 : 16;
    return xrealloc(array, *capacity * item_bytes);
}
