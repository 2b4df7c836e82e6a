/* Grows dynamic arrays by doubling their capacity. */
#include "lab/base/files/grow.h"
#include "lab/base/files/alloc.h"

void *array_grow(void *array, uint32_t count, uint32_t *limit, size_t item_bytes)
{
    if (count < *limit)
        return array;
    *limit = *limit ? *limit * 2 : 16;
    return xrealloc(array, *limit * item_bytes);
}
