/*
 * Declares the libraries that a script finds in its globals, and the engine functions that those
 * libraries use.
 */
#ifndef LAB_LUA_LIBRARIES_H
#define LAB_LUA_LIBRARIES_H

#include <lauxlib.h>
#include <lua.h>
#include <stddef.h>
#include <stdint.h>

/* Counts work against the script's limit, where a step is about one instruction. Does not return
 * once the limit is exceeded. */
void script_charge_steps(uint64_t steps);
/* Aborts the script unless its heap has room for `bytes`. */
void script_require_memory(uint64_t bytes);

/* Each function registers the globals of one library. */
void script_open_standard(lua_State *lua);
void script_open_patterns(lua_State *lua);
void script_open_json(lua_State *lua);
void script_open_msgpack(lua_State *lua);
void script_open_struct(lua_State *lua);
void script_open_redis(lua_State *lua);
/* Makes the globals and the library tables in them read-only. The real table of globals is kept
 * in the registry as SCRIPT_GLOBALS. */
void script_seal_globals(lua_State *lua);
#define SCRIPT_GLOBALS "globals"

/* Replaces function `name` in the table on top of the stack with `guard`. The guard gets the
 * original function as upvalue 2, and that function's upvalue as upvalue 1. */
void script_guard(lua_State *lua, const char *name, lua_CFunction guard);
/* Called by a guard to run the original function in the guard's own frame, so that errors report
 * the script's line. */
int script_call_original(lua_State *lua);
/* Works like luaL_loadbuffer, but never treats the text as a precompiled chunk. */
int script_load_text(lua_State *lua, const char *text, size_t length, const char *name);

/* Converts a number to an integer as x86-64 does, on every platform. A value that does not fit
 * becomes INT64_MIN. */
static inline int64_t script_to_integer(double number)
{
    return number >= -0x1p63 && number < 0x1p63 ? (int64_t)number : INT64_MIN;
}

#endif
