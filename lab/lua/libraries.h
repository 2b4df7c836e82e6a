/* What a script finds in its globals, and what those functions need of the machine that runs them.
 */
#ifndef LAB_LUA_LIBRARIES_H
#define LAB_LUA_LIBRARIES_H

#include <lauxlib.h>
#include <lua.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* Counts work against the script's limit; a step is about one instruction.  Past the limit it does
 * not return. */
void script_spend(uint64_t steps);
/* Does not return unless the script's memory has room for so many bytes. */
void script_need_room(uint64_t bytes);

/* Each sets its globals. */
void script_open_standard(lua_State *lua);
void script_open_patterns(lua_State *lua);
void script_open_json(lua_State *lua);
void script_open_msgpack(lua_State *lua);
void script_open_struct(lua_State *lua);
void script_open_redis(lua_State *lua);
/* Makes the globals and all that they hold read-only.  The registry's SCRIPT_GLOBALS is the table
 * behind them. */
void script_seal_globals(lua_State *lua);
#define SCRIPT_GLOBALS "globals"

/* Puts `guard` in the place of a function of the table on top.  The guard gets the function as
 * upvalue 2 and its upvalue as 1. */
void script_guard(lua_State *lua, const char *name, lua_CFunction guard);
/* For a guard: runs the guarded function in the guard's own frame, so that errors name the script's
 * line. */
int script_guarded(lua_State *lua);
/* As luaL_loadbuffer, but never takes the text for a compiled chunk. */
int script_load_text(lua_State *lua, const char *text, size_t length, const char *name);

/* What x86-64 makes of a number, on every machine: the lowest integer when it does not fit. */
static inline int64_t script_integer(double number)
{
    return number >= -0x1p63 && number < 0x1p63 ? (int64_t)number : INT64_MIN;
}

#endif
