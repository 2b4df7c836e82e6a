/*
 * Makes a script's globals read-only. Redis's Lua has a flag for this, whereas here each library is
 * replaced with an empty proxy table that forwards reads and rejects writes.
 */
#include "lab/lua/libraries.h"

#define READ_ONLY     "Attempt to modify a readonly table"
#define PROXY_TARGETS "behind" /* A registry table that maps each proxy to its real table. */

static int refuse_write(lua_State *lua)
{
    return luaL_error(lua, READ_ONLY);
}

static int refuse_unknown(lua_State *lua)
{
    if (!lua_isstring(lua, 2))
        return luaL_error(lua,
                          "Second argument to luaProtectedTableError must be a string or number");
    return luaL_error(lua, "Script attempted to access nonexistent global variable '%s'",
                      lua_tostring(lua, 2));
}

/* If the first argument is a proxy, replaces it with the real table and returns true. The guards
 * below have PROXY_TARGETS as upvalue 1. */
static bool unwrap_readonly_proxy(lua_State *lua)
{
    if (!lua_istable(lua, 1))
        return false;
    lua_pushvalue(lua, 1);
    lua_rawget(lua, lua_upvalueindex(1));
    if (lua_isnil(lua, -1)) {
        lua_pop(lua, 1);
        return false;
    }
    lua_replace(lua, 1);
    return true;
}

static int guard_raw_read(lua_State *lua)
{
    unwrap_readonly_proxy(lua);
    return script_call_original(lua);
}

static int guard_raw_write(lua_State *lua)
{
    if (!unwrap_readonly_proxy(lua))
        return script_call_original(lua);
    lua_pushliteral(lua, READ_ONLY);
    return lua_error(lua);
}

static void push_readonly_proxy(lua_State *lua, int table)
{
    lua_newtable(lua);
    lua_createtable(lua, 0, 2);
    lua_pushvalue(lua, table);
    lua_setfield(lua, -2, "__index");
    lua_pushcfunction(lua, refuse_write);
    lua_setfield(lua, -2, "__newindex");
    lua_setmetatable(lua, -2);
    lua_getfield(lua, LUA_REGISTRYINDEX, PROXY_TARGETS);
    lua_pushvalue(lua, -2);
    lua_pushvalue(lua, table);
    lua_rawset(lua, -3);
    lua_pop(lua, 1);
}

/* Makes getmetatable return a proxy for the metatable on top of the stack, and pops that
 * metatable. */
static void seal_metatable(lua_State *lua)
{
    push_readonly_proxy(lua, lua_gettop(lua));
    lua_setfield(lua, -2, "__metatable");
    lua_pop(lua, 1);
}

static void guard_raw_access(lua_State *lua)
{
    static const luaL_Reg guards[] = {{"rawget", guard_raw_read},
                                      {"next", guard_raw_read},
                                      {"getmetatable", guard_raw_read},
                                      {"rawset", guard_raw_write},
                                      {"setmetatable", guard_raw_write}};
    for (size_t i = 0; i < sizeof guards / sizeof *guards; i++) {
        script_guard(lua, guards[i].name, guards[i].func);
        lua_getfield(lua, -1, guards[i].name);
        lua_getfield(lua, LUA_REGISTRYINDEX, PROXY_TARGETS);
        lua_setupvalue(lua, -2, 1);
        lua_pop(lua, 1);
    }
    lua_getfield(lua, -1, "pairs");
    lua_getfield(lua, -2, "next");
    lua_setupvalue(lua, -2, 1);
    lua_pop(lua, 1);
}

void script_seal_globals(lua_State *lua)
{
    lua_newtable(lua);
    lua_setfield(lua, LUA_REGISTRYINDEX, PROXY_TARGETS);
    lua_pushvalue(lua, LUA_GLOBALSINDEX);
    int globals = lua_gettop(lua);
    guard_raw_access(lua);
    for (lua_pushnil(lua); lua_next(lua, globals); lua_pop(lua, 1))
        if (lua_istable(lua, -1)) {
            lua_pushvalue(lua, -2);
            push_readonly_proxy(lua, globals + 2);
            lua_rawset(lua, globals);
        }
    lua_pushliteral(lua, "");
    lua_getmetatable(lua, -1);
    lua_getfield(lua, globals, "string");
    lua_setfield(lua, -2, "__index");
    seal_metatable(lua);

    lua_newtable(lua);
    lua_pushcfunction(lua, refuse_unknown);
    lua_setfield(lua, -2, "__index");
    lua_pushvalue(lua, -1);
    lua_setmetatable(lua, globals);
    seal_metatable(lua);

    lua_getfield(lua, globals, "_G");
    lua_replace(lua, LUA_GLOBALSINDEX);
    lua_settop(lua, globals);
    lua_setfield(lua, LUA_REGISTRYINDEX, SCRIPT_GLOBALS);
}
