/*
 * Page tables for a region on a platform without virtual memory.
 *
 * A native program reserves addresses for the largest world, and pays only for those that it
 * touches. In WebAssembly every address costs memory. There, only the region's header is a block of
 * its own, and each slab and the arena get pages as they grow. A page never moves, so pointers stay
 * valid exactly as long as in a flat region, and a run's results are the same.
 */
#ifndef SIM_ENGINE_REGION_PAGES_H
#define SIM_ENGINE_REGION_PAGES_H

#include <stddef.h>
#include <stdint.h>

#include "sim/ids.h"

#ifndef REGION_IS_PAGED
#ifdef __wasm__
#define REGION_IS_PAGED 1
#else
#define REGION_IS_PAGED 0
#endif
#endif

#define SLAB_PAGE_ITEMS  256u
#define ARENA_PAGE_BYTES (256u << 10)

/* The parts of a region, in the order in which they are copied and packed. */
enum {
    REGION_SPAN_HEADER,
    REGION_SPAN_SLABS,
    REGION_SPAN_MARKS = REGION_SPAN_SLABS + SLAB_COUNT,
    REGION_SPAN_ARENA = REGION_SPAN_MARKS + SLAB_COUNT,
    REGION_SPANS
};

struct page_table {
    char **pages;
    struct page_extent *last_extent; /* Only the allocator reads it. */
};

struct page_request {
    uint32_t first, count, page_bytes;
    bool
        is_required; /* The caller cannot go on without the pages, so a failure ends the program. */
};

/* Stored directly before a paged region, so that copying the region does not overwrite it. */
struct region_pages {
    alignas(16) struct page_table tables[REGION_SPANS];
    /* Makes the requested pages contiguous, and may free those after them. Pages that were already
     * contiguous keep their contents, and others are zeroed. Returns false without memory. */
    bool (*map)(struct page_table *table, struct page_request request);
};

struct region;

static inline struct region_pages *region_get_pages(const struct region *region)
{
    return (struct region_pages *)(uintptr_t)region - 1;
}

static inline void *page_table_get_item(const struct page_table *table, uint32_t index,
                                        size_t item_bytes)
{
    return table->pages[index / SLAB_PAGE_ITEMS] + index % SLAB_PAGE_ITEMS * item_bytes;
}

#endif
