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
    GRAIN = 16,
    FINE = 512,
    COARSE_GRAIN = 256,
    LARGE = 8192,
    SIZES = FINE / GRAIN + LARGE / COARSE_GRAIN + 1
};

struct free_chunk {
    struct free_chunk *next;
    size_t size;
};

struct lua_block {
    size_t used;
    struct free_chunk *small[SIZES];
    struct free_chunk *large; /* Sorted by address. */
};

static size_t rounded(size_t size)
{
    size_t grain = size <= FINE ? GRAIN : COARSE_GRAIN;
    return (size + grain - 1) & ~(grain - 1);
}

static struct free_chunk **size_class_free_list(struct lua_block *block, size_t size)
{
    return &block->small[size <= FINE ? size / GRAIN : FINE / GRAIN + size / COARSE_GRAIN];
}

/* Reserves the block at an address whose low 32 bits are 0. Lua hashes a table that is used as a
 * key by those bits, so this gives `pairs` the same order in every run. */
static void *reserve_aligned_block(void)
{
#if UINTPTR_MAX > UINT32_MAX
    const size_t step = (size_t)1 << 32;
    char *wide = mmap(NULL, step + BLOCK_BYTES, PROT_NONE, MAP_PRIVATE | MAP_ANON, -1, 0);
    if (wide != MAP_FAILED) {
        size_t before = (step - (uintptr_t)wide % step) % step;
        if (before)
            munmap(wide, before);
        munmap(wide + before + BLOCK_BYTES, step - before);
        if (mprotect(wide + before, BLOCK_BYTES, PROT_READ | PROT_WRITE) == 0)
            return wide + before;
        munmap(wide + before, BLOCK_BYTES);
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
    *block = (struct lua_block){.used = rounded(sizeof *block)};
}

size_t lua_block_used(const struct lua_block *block)
{
    return block->used;
}

size_t lua_block_room(const struct lua_block *block)
{
    size_t room = BLOCK_BYTES - block->used;
    for (const struct free_chunk *free_chunk = block->large; free_chunk;
         free_chunk = free_chunk->next)
        if (free_chunk->size > room)
            room = free_chunk->size;
    return room;
}

static void *allocate_block_chunk(struct lua_block *block, size_t size)
{
    if (size <= LARGE && *size_class_free_list(block, size)) {
        struct free_chunk *chunk = *size_class_free_list(block, size);
        *size_class_free_list(block, size) = chunk->next;
        return chunk;
    }
    if (size > LARGE || size > BLOCK_BYTES - block->used)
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
    size_t old_rounded = old ? rounded(old_size) : 0, wanted = rounded(size);
    if (old_rounded == wanted)
        return old;
    void *chunk = wanted ? allocate_block_chunk(block, wanted) : NULL;
    if (!old_rounded || (wanted && !chunk))
        return chunk;
    if (chunk)
        memcpy(chunk, old, size < old_size ? size : old_size);
    if (old_rounded > LARGE) {
        free_large_chunk(block, old, old_rounded);
    } else {
        ((struct free_chunk *)old)->next = *size_class_free_list(block, old_rounded);
        *size_class_free_list(block, old_rounded) = old;
    }
    return chunk;
}
