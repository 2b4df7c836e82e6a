/*
 * Opens Lua's standard libraries as Redis offers them. Scripts cannot access files, load
 * precompiled chunks or see addresses, and expensive library calls count against the instruction
 * limit.
 */
#include "lab/lua/libraries.h"

#include <lualib.h>
#include <math.h>
#include <string.h>

int luaopen_bit(lua_State *lua);

void script_guard(lua_State *lua, const char *name, lua_CFunction guard)
{
    lua_getfield(lua, -1, name);
    if (!lua_getupvalue(lua, -1, 1))
        lua_pushnil(lua);
    lua_insert(lua, -2);
    lua_pushcclosure(lua, guard, 2);
    lua_setfield(lua, -2, name);
}

int script_call_original(lua_State *lua)
{
    return lua_tocfunction(lua, lua_upvalueindex(2))(lua);
}

struct chunk_reader {
    const char *text;
    size_t length;
    bool has_started;
};

/* Lua recognizes a precompiled chunk by its first byte, so the reader returns a space before the
 * text. */
static const char *read_chunk(lua_State *, void *data, size_t *length)
{
    struct chunk_reader *chunk_reader = data;
    if (!chunk_reader->has_started) {
        chunk_reader->has_started = true;
        *length = 1;
        return " ";
    }
    *length = chunk_reader->length;
    chunk_reader->length = 0;
    return chunk_reader->text;
}

int script_load_text(lua_State *lua, const char *text, size_t length, const char *name)
{
    script_charge_steps(length);
    return lua_load(lua, read_chunk, &(struct chunk_reader){text, length, false}, name);
}

static int load_string(lua_State *lua)
{
    size_t length;
    const char *text = luaL_checklstring(lua, 1, &length);
    if (script_load_text(lua, text, length, luaL_optstring(lua, 2, text)) == 0)
        return 1;
    lua_pushnil(lua);
    lua_insert(lua, -2);
    return 2;
}

static int load_from_reader(lua_State *lua)
{
    luaL_checktype(lua, 1, LUA_TFUNCTION);
    lua_pushstring(lua, luaL_optstring(lua, 2, "=(load)"));
    lua_insert(lua, 2);
    lua_settop(lua, 2);
    luaL_Buffer text;
    luaL_buffinit(lua, &text);
    for (;;) {
        script_charge_steps(8);
        lua_pushvalue(lua, 1);
        bool failed = lua_pcall(lua, 0, 1, 0) != 0;
        if (failed || (!lua_isnil(lua, -1) && !lua_isstring(lua, -1))) {
            if (!failed)
                lua_pushliteral(lua, "reader function must return a string");
            lua_pushnil(lua);
            lua_insert(lua, -2);
            return 2;
        }
        if (!lua_objlen(lua, -1))
            break;
        luaL_addvalue(&text);
    }
    lua_pop(lua, 1);
    luaL_pushresult(&text);
    lua_replace(lua, 1);
    return load_string(lua);
}

/* Implements tostring with sequence numbers in place of addresses. Tables and functions are
 * numbered in the order in which the script converts them. Upvalue 1 maps each object to its
 * number, and holds the last number at index 0. */
static int to_string(lua_State *lua)
{
    const int numbers = lua_upvalueindex(1);
    luaL_checkany(lua, 1);
    if (luaL_callmeta(lua, 1, "__tostring"))
        return 1;
    if (!lua_topointer(lua, 1) && !lua_islightuserdata(lua, 1))
        return script_call_original(lua);
    lua_settop(lua, 1);
    lua_pushvalue(lua, 1);
    lua_rawget(lua, numbers);
    lua_Integer number = lua_tointeger(lua, -1);
    if (!number) {
        lua_rawgeti(lua, numbers, 0);
        number = lua_tointeger(lua, -1) + 1;
        lua_pushinteger(lua, number);
        lua_rawseti(lua, numbers, 0);
        lua_pushvalue(lua, 1);
        lua_pushinteger(lua, number);
        lua_rawset(lua, numbers);
    }
    char digits[20];
    snprintf(digits, sizeof digits, "0x%08x", (unsigned)number);
    lua_pushfstring(lua, "%s: %s", luaL_typename(lua, 1),
                    lua_islightuserdata(lua, 1) ? "(nil)" : digits);
    return 1;
}

/* If the error is a table, Redis 7.0's pcall returns its `err` text instead. */
static int protected_call(lua_State *lua)
{
    luaL_checkany(lua, 1);
    bool succeeded = lua_pcall(lua, lua_gettop(lua) - 1, LUA_MULTRET, 0) == 0;
    luaL_checkstack(lua, 2, "too many results");
    if (!succeeded && lua_istable(lua, -1)) {
        lua_getfield(lua, -1, "err");
        if (lua_isstring(lua, -1))
            lua_replace(lua, -2);
    }
    lua_pushboolean(lua, succeeded);
    lua_insert(lua, 1);
    return lua_gettop(lua);
}

static double first_argument_length(lua_State *lua)
{
    return lua_istable(lua, 1) || lua_type(lua, 1) == LUA_TSTRING ? (double)lua_objlen(lua, 1) : 0;
}

static int charge_and_call_original(lua_State *lua, double steps)
{
    script_charge_steps(steps > 0 ? (uint64_t)fmin(steps, 0x1p40) : 0);
    return script_call_original(lua);
}

static int guard_by_length(lua_State *lua)
{
    return charge_and_call_original(lua, first_argument_length(lua));
}

/* Each round of the sort may compare a string up to its end. */
static int guard_table_sort(lua_State *lua)
{
    luaL_checktype(lua, 1, LUA_TTABLE);
    uint64_t steps_per_round = 0, rounds = 0;
    for (size_t i = lua_objlen(lua, 1); i > 0; i /= 2)
        rounds++;
    script_charge_steps(lua_objlen(lua, 1));
    for (int i = (int)lua_objlen(lua, 1); i > 0; i--) {
        lua_rawgeti(lua, 1, i);
        steps_per_round += 4 + (lua_type(lua, -1) == LUA_TSTRING ? lua_objlen(lua, -1) / 64 : 0);
        lua_pop(lua, 1);
    }
    return charge_and_call_original(lua, (double)(steps_per_round * rounds));
}

static int guard_string_rep(lua_State *lua)
{
    luaL_checkstring(lua, 1);
    double times = fmax(luaL_checkint(lua, 2), 0);
    script_require_memory((uint64_t)(times * first_argument_length(lua)));
    return charge_and_call_original(lua, times);
}

static int guard_table_insert(lua_State *lua)
{
    return charge_and_call_original(
        lua, lua_gettop(lua) == 3 ? first_argument_length(lua) - (int)lua_tointeger(lua, 2) : 0);
}

static int guard_table_remove(lua_State *lua)
{
    int position = (int)lua_tointeger(lua, 2);
    return charge_and_call_original(lua, position > 0 ? first_argument_length(lua) - position : 0);
}

static int guard_collectgarbage(lua_State *lua)
{
    const char *option = luaL_optstring(lua, 1, "collect");
    return charge_and_call_original(lua, !strcmp(option, "collect") || !strcmp(option, "step")
                                             ? 64.0 * lua_gc(lua, LUA_GCCOUNT, 0)
                                             : 0);
}

/* Lua 5.1 counts the results in an int, which can overflow. */
static int guard_unpack(lua_State *lua)
{
    luaL_checktype(lua, 1, LUA_TTABLE);
    double first = luaL_optint(lua, 2, 1), last = luaL_optint(lua, 3, (int)lua_objlen(lua, 1));
    if (last - first >= LUAI_MAXCSTACK)
        return luaL_error(lua, "too many results to unpack");
    return charge_and_call_original(lua, last - first);
}

/* lua-bitop negates the number of digits, which overflows for INT_MIN, so the number is clamped
 * first. */
static int guard_tohex(lua_State *lua)
{
    if (lua_isnumber(lua, 2)) {
        lua_pushnumber(lua, fmax(-8, fmin(8, lua_tonumber(lua, 2))));
        lua_replace(lua, 2);
    }
    return script_call_original(lua);
}

static void open_base(lua_State *lua)
{
    /* Debian's Redis has none of these. A finalizer, which newproxy allows, would run without
     * the hook that counts instructions. */
    static const char *const removed[] = {"dofile",   "loadfile", "print",
                                          "newproxy", "getfenv",  "setfenv"};
    static const luaL_Reg overrides[] = {{"loadstring", load_string},
                                         {"load", load_from_reader},
                                         {"pcall", protected_call},
                                         {NULL, NULL}};
    luaL_register(lua, "_G", overrides);
    for (size_t i = 0; i < sizeof removed / sizeof *removed; i++) {
        lua_pushnil(lua);
        lua_setfield(lua, -2, removed[i]);
    }
    script_guard(lua, "tostring", to_string);
    lua_getfield(lua, -1, "tostring");
    lua_newtable(lua);
    lua_setupvalue(lua, -2, 1);
    lua_pop(lua, 2);
}

void script_open_standard(lua_State *lua)
{
    static const lua_CFunction libraries[] = {luaopen_base, luaopen_table, luaopen_string,
                                              luaopen_math, luaopen_bit};
    static const struct {
        const char *library, *name;
        lua_CFunction guard;
    } guards[] = {
        {"_G", "collectgarbage", guard_collectgarbage},
        {"_G", "unpack", guard_unpack},
        {"_G", "tonumber", guard_by_length},
        {"table", "sort", guard_table_sort},
        {"table", "insert", guard_table_insert},
        {"table", "remove", guard_table_remove},
        {"table", "concat", guard_by_length},
        {"table", "maxn", guard_by_length},
        {"table", "foreachi", guard_by_length},
        {"string", "rep", guard_string_rep},
        {"string", "upper", guard_by_length},
        {"string", "lower", guard_by_length},
        {"string", "reverse", guard_by_length},
        {"bit", "tohex", guard_tohex},
    };
    for (size_t i = 0; i < sizeof libraries / sizeof *libraries; i++) {
        lua_pushcfunction(lua, libraries[i]);
        lua_call(lua, 0, 0);
    }
    open_base(lua);
    for (size_t i = 0; i < sizeof guards / sizeof *guards; i++) {
        lua_getglobal(lua, guards[i].library);
        script_guard(lua, guards[i].name, guards[i].guard);
        lua_pop(lua, 1);
    }
}
