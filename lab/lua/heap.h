/* The memory of a Lua state: one block that holds its own bookkeeping, so a copy of its first bytes
 * is a copy of the state. */
#ifndef LAB_LUA_HEAP_H
#define LAB_LUA_HEAP_H

#include <stddef.h>

#define LUA_BLOCK_MB 64

struct lua_block;

/* An empty block that lasts as long as the program, or NULL. */
struct lua_block *lua_block_new(void);
void lua_block_clear(struct lua_block *block);
/* As realloc, but the caller knows the old size.  NULL when the block is full or `size` is 0. */
void *lua_block_resize(struct lua_block *block, void *old, size_t old_size, size_t size);
/* Bytes from the start of the block to the end of the last piece in use. */
size_t lua_block_used(const struct lua_block *block);
/* The largest piece that the block can give now. */
size_t lua_block_room(const struct lua_block *block);

#endif
