/*
 * Implements memory.h for the web page. Its regions are paged (sim/engine/region_pages.h), and the
 * pages come from malloc. Browsers do not report their memory limit, so the only test is to attempt
 * an allocation.
 */
#include "lab/base/files/memory.h"

#include <unistd.h>

#include "lab/base/files/alloc.h"
#include "sim/engine/world.h"

/* A simulation stops growing when only this much is left, so that the lab can still draw and
 * save. */
#define HEADROOM_BYTES ((size_t)8 << 20)
#define SHORTAGE_BYTES ((size_t)1 << 20)

/* Contiguous pages from one allocation. */
struct page_extent {
    struct page_extent *previous;
    uint32_t first, count;
    alignas(16) char bytes[];
};

bool memory_has_room_for(uint64_t bytes)
{
    /* Without `volatile`, the compiler would remove the allocation and assume that it succeeds. */
    void *volatile probe = bytes < PTRDIFF_MAX ? malloc((size_t)bytes) : NULL;
    bool has_room = probe != NULL;
    free(probe);
    return has_room;
}

static void free_extents_from(struct page_table *table, uint32_t page)
{
    while (table->last_extent && table->last_extent->first >= page) {
        struct page_extent *extent = table->last_extent;
        table->last_extent = extent->previous;
        free(extent);
    }
}

static bool append_extent(struct page_table *table, struct page_request request)
{
    uint64_t bytes = (uint64_t)request.count * request.page_bytes;
    char **pages = realloc(table->pages, (request.first + request.count) * sizeof *pages);
    if (!pages)
        return false;
    table->pages = pages;
    struct page_extent *extent =
        bytes < PTRDIFF_MAX ? calloc(1, sizeof *extent + (size_t)bytes) : NULL;
    if (!extent || (!request.is_required && !memory_has_room_for(HEADROOM_BYTES))) {
        free(extent);
        return false;
    }
    *extent = (struct page_extent){table->last_extent, request.first, request.count};
    table->last_extent = extent;
    for (size_t i = 0; i < request.count; i++)
        pages[request.first + i] = extent->bytes + i * request.page_bytes;
    return true;
}

static bool map_table_pages(struct page_table *table, struct page_request request)
{
    free_extents_from(table, request.first + 1);
    const struct page_extent *last = table->last_extent;
    if (last && request.first + request.count <= last->first + last->count)
        return true;
    free_extents_from(table, request.first);
    /* The new extent replaces the unused end of the previous one. */
    if (table->last_extent)
        table->last_extent->count = request.first - table->last_extent->first;
    bool is_mapped = append_extent(table, request);
    if (!is_mapped && request.is_required)
        abort(); /* page/worker.js detects the failed allocation and reports it. */
    return is_mapped;
}

uint64_t memory_address_space_left(void)
{
    return UINT64_MAX;
}

void *memory_reserve(uint64_t bytes)
{
    struct region_pages *pages =
        bytes == (size_t)bytes ? calloc(1, sizeof *pages + sizeof(struct world)) : NULL;
    if (!pages)
        return NULL;
    pages->map = map_table_pages;
    return pages + 1;
}

void memory_release(void *region, uint64_t)
{
    struct region_pages *pages = region_get_pages(region);
    for (int i = 0; i < REGION_SPANS; i++) {
        free_extents_from(&pages->tables[i], 0);
        free(pages->tables[i].pages);
    }
    free(pages);
}

void memory_prefer_large_pages(void *, uint64_t)
{
}

bool memory_is_low(uint64_t *used_bytes)
{
    *used_bytes = (uintptr_t)sbrk(0);
    return !memory_has_room_for(SHORTAGE_BYTES);
}
