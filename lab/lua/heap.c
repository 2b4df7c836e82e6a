/*
 * Implements the allocator for a Lua state. Small allocations come from one free list per size
 * class, and large ones from a free list that coalesces adjacent chunks.
 */
#include "lab/lua/heap.h"

#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#if UINTPTR_MAX > UINT32_MAX
#include <sys/mman.h>
#endif

#define BLOCK_BYTES ((size_t)LUA_BLOCK_MB << 20)
enum {
    FINE_GRANULARITY = 16,
    MAX_FINE_BYTES = 512,
    COARSE_GRANULARITY = 256,
    MAX_SMALL_BYTES = 8192,
    SIZE_CLASS_COUNT = MAX_FINE_BYTES / FINE_GRANULARITY + MAX_SMALL_BYTES / COARSE_GRANULARITY + 1
};

struct free_chunk {
    struct free_chunk *next;
    size_t size;
};

struct lua_block {
    size_t used;
    struct free_chunk *small[SIZE_CLASS_COUNT];
    struct free_chunk *large; /* Sorted by address. */
};

static size_t round_up_size(size_t size)
{
    size_t granularity = size <= MAX_FINE_BYTES ? FINE_GRANULARITY : COARSE_GRANULARITY;
    return (size + granularity - 1) & ~(granularity - 1);
}

static struct free_chunk **size_class_free_list(struct lua_block *block, size_t size)
{
    return &block->small[size <= MAX_FINE_BYTES
                             ? size / FINE_GRANULARITY
                             : MAX_FINE_BYTES / FINE_GRANULARITY + size / COARSE_GRANULARITY];
}

/* Reserves the block at an address whose low 32 bits are 0. Lua hashes a table that is used as a
 * key by those bits, so this gives `pairs` the same order in every run. */
static void *reserve_aligned_block(void)
{
#if UINTPTR_MAX > UINT32_MAX
    const size_t alignment = (size_t)1 << 32;
    char *mapping = mmap(NULL, alignment + BLOCK_BYTES, PROT_NONE, MAP_PRIVATE | MAP_ANON, -1, 0);
    if (mapping != MAP_FAILED) {
        size_t lead_bytes = (alignment - (uintptr_t)mapping % alignment) % alignment;
        if (lead_bytes)
            munmap(mapping, lead_bytes);
        munmap(mapping + lead_bytes + BLOCK_BYTES, alignment - lead_bytes);
        if (mprotect(mapping + lead_bytes, BLOCK_BYTES, PROT_READ | PROT_WRITE) == 0)
            return mapping + lead_bytes;
        munmap(mapping + lead_bytes, BLOCK_BYTES);
    }
    return malloc(BLOCK_BYTES);
#else
    /* An allocation failure in the browser must not be reported as the script's own error,
     * because that would change the run. */
    void *block = malloc(BLOCK_BYTES);
    if (!block)
        abort();
    return block;
#endif
}

struct lua_block *lua_block_new(void)
{
    struct lua_block *block = reserve_aligned_block();
    if (block)
        lua_block_clear(block);
    return block;
}

void lua_block_clear(struct lua_block *block)
{
    *block = (struct lua_block){.used = round_up_size(sizeof *block)};
}

size_t lua_block_used(const struct lua_block *block)
{
    return block->used;
}

size_t lua_block_max_alloc(const struct lua_block *block)
{
    size_t largest = BLOCK_BYTES - block->used;
    for (const struct free_chunk *free_chunk = block->large; free_chunk;
         free_chunk = free_chunk->next)
        if (free_chunk->size > largest)
            largest = free_chunk->size;
    return largest;
}

static void *allocate_block_chunk(struct lua_block *block, size_t size)
{
    if (size <= MAX_SMALL_BYTES && *size_class_free_list(block, size)) {
        struct free_chunk *chunk = *size_class_free_list(block, size);
        *size_class_free_list(block, size) = chunk->next;
        return chunk;
    }
    if (size > MAX_SMALL_BYTES || size > BLOCK_BYTES - block->used)
        for (struct free_chunk **link = &block->large; *link; link = &(*link)->next) {
            struct free_chunk *free_chunk = *link;
            if (free_chunk->size < size)
                continue;
            free_chunk->size -= size;
            if (!free_chunk->size)
                *link = free_chunk->next;
            return (char *)free_chunk + free_chunk->size;
        }
    if (size > BLOCK_BYTES - block->used)
        return NULL;
    block->used += size;
    return (char *)block + block->used - size;
}

static void free_large_chunk(struct lua_block *block, struct free_chunk *chunk, size_t size)
{
    struct free_chunk **link = &block->large;
    while (*link && (char *)*link + (*link)->size < (char *)chunk)
        link = &(*link)->next;
    if (*link && *link < chunk) {
        chunk = *link;
        chunk->size += size;
    } else {
        *chunk = (struct free_chunk){*link, size};
        *link = chunk;
    }
    char *end = (char *)chunk + chunk->size;
    if (end == (char *)chunk->next) {
        *chunk = (struct free_chunk){chunk->next->next, chunk->size + chunk->next->size};
    } else if (end == (char *)block + block->used) {
        block->used -= chunk->size;
        *link = NULL;
    }
}

void *lua_block_resize(struct lua_block *block, void *old, size_t old_size, size_t size)
{
    if (size > BLOCK_BYTES)
        return NULL;
    size_t old_rounded = old ? round_up_size(old_size) : 0, new_rounded = round_up_size(size);
    if (old_rounded == new_rounded)
        return old;
    void *chunk = new_rounded ? allocate_block_chunk(block, new_rounded) : NULL;
    if (!old_rounded || (new_rounded && !chunk))
        return chunk;
    if (chunk)
        memcpy(chunk, old, size < old_size ? size : old_size);
    if (old_rounded > MAX_SMALL_BYTES) {
        free_large_chunk(block, old, old_rounded);
    } else {
        ((struct free_chunk *)old)->next = *size_class_free_list(block, old_rounded);
        *size_class_free_list(block, old_rounded) = old;
    }
    return chunk;
}
