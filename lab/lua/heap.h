/*
 * Allocates the memory of a Lua state from one block. The block contains its own bookkeeping, so
 * copying its used bytes copies the whole state.
 */
#ifndef LAB_LUA_HEAP_H
#define LAB_LUA_HEAP_H

#include <stddef.h>

#define LUA_BLOCK_MB 64

struct lua_block;

/* Returns an empty block that is never freed, or NULL on failure. */
struct lua_block *lua_block_new(void);
void lua_block_clear(struct lua_block *block);
/* Works like realloc, but the caller passes the old size. Returns NULL if the block is full or
 * `size` is 0. */
void *lua_block_resize(struct lua_block *block, void *old, size_t old_size, size_t size);
/* Returns the number of bytes from the start of the block to the end of the last allocation. */
size_t lua_block_used(const struct lua_block *block);
/* Returns the size of the largest allocation that can currently succeed. */
size_t lua_block_max_alloc(const struct lua_block *block);

#endif
