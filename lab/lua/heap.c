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

struct hole {
    struct hole *next;
    size_t size;
};

struct lua_block {
    size_t used;
    struct hole *small[SIZES];
    struct hole *large; /* Sorted by address. */
};

static size_t rounded(size_t size)
{
    size_t grain = size <= FINE ? GRAIN : COARSE_GRAIN;
    return (size + grain - 1) & ~(grain - 1);
}

static struct hole **list_of(struct lua_block *block, size_t size)
{
    return &block->small[size <= FINE ? size / GRAIN : FINE / GRAIN + size / COARSE_GRAIN];
}

/* Reserves the block at an address whose low 32 bits are 0. Lua hashes a table that is used as a
 * key by those bits, so this gives `pairs` the same order in every run. */
static void *reserve(void)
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
    struct lua_block *block = reserve();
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
    for (const struct hole *hole = block->large; hole; hole = hole->next)
        if (hole->size > room)
            room = hole->size;
    return room;
}

static void *take(struct lua_block *block, size_t size)
{
    if (size <= LARGE && *list_of(block, size)) {
        struct hole *piece = *list_of(block, size);
        *list_of(block, size) = piece->next;
        return piece;
    }
    if (size > LARGE || size > BLOCK_BYTES - block->used)
        for (struct hole **link = &block->large; *link; link = &(*link)->next) {
            struct hole *hole = *link;
            if (hole->size < size)
                continue;
            hole->size -= size;
            if (!hole->size)
                *link = hole->next;
            return (char *)hole + hole->size;
        }
    if (size > BLOCK_BYTES - block->used)
        return NULL;
    block->used += size;
    return (char *)block + block->used - size;
}

static void give_large(struct lua_block *block, struct hole *piece, size_t size)
{
    struct hole **link = &block->large;
    while (*link && (char *)*link + (*link)->size < (char *)piece)
        link = &(*link)->next;
    if (*link && *link < piece) {
        piece = *link;
        piece->size += size;
    } else {
        *piece = (struct hole){*link, size};
        *link = piece;
    }
    char *end = (char *)piece + piece->size;
    if (end == (char *)piece->next) {
        *piece = (struct hole){piece->next->next, piece->size + piece->next->size};
    } else if (end == (char *)block + block->used) {
        block->used -= piece->size;
        *link = NULL;
    }
}

void *lua_block_resize(struct lua_block *block, void *old, size_t old_size, size_t size)
{
    if (size > BLOCK_BYTES)
        return NULL;
    size_t had = old ? rounded(old_size) : 0, wanted = rounded(size);
    if (had == wanted)
        return old;
    void *piece = wanted ? take(block, wanted) : NULL;
    if (!had || (wanted && !piece))
        return piece;
    if (piece)
        memcpy(piece, old, size < old_size ? size : old_size);
    if (had > LARGE) {
        give_large(block, old, had);
    } else {
        ((struct hole *)old)->next = *list_of(block, had);
        *list_of(block, had) = old;
    }
    return piece;
}
