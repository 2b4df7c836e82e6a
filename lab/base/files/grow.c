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

void *array_extend(void *array, uint32_t count, size_t item_bytes)
{
    if ((count & (count - 1)) == 0) /* The capacity doubles at each power of two. */
        array = xrealloc(array, (count ? 2 * (size_t)count : 1) * item_bytes);
    memset((char *)array + count * item_bytes, 0, item_bytes);
    return array;
}

void text_reserve(struct text *text, size_t bytes)
{
    if (text->used + bytes < text->bytes)
        return;
    text->bytes = 2 * text->used + bytes + 1;
    text->at = xrealloc(text->at, text->bytes);
}
