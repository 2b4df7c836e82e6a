/*
 * Provides `cjson` by wrapping lua-cjson. The library allocates with malloc, so wrappers estimate
 * the size of each operation first, to make sure that it fits and will not fail halfway.
 */
#include "lab/lua/libraries.h"

#include <math.h>

int luaopen_cjson(lua_State *lua);

enum {
    MAX_JSON_SCALAR_BYTES = 32,
    MAX_JSON_ESCAPE_BYTES = 6,
    BYTES_PER_JSON_VALUE = 160,
    MAX_JSON_DEPTH = 2000,
    SETTINGS_UPVALUE = 3
};

/* Reads a setting of the instance whose encode is running. */
static double read_setting(lua_State *lua, const char *name, int result_index)
{
    lua_getfield(lua, lua_upvalueindex(SETTINGS_UPVALUE), name);
    lua_call(lua, 0, result_index);
    double value = lua_tonumber(lua, -1);
    lua_pop(lua, result_index);
    return value;
}

static uint64_t string_size(lua_State *lua, int index)
{
    size_t length;
    const char *text = lua_tolstring(lua, index, &length);
    uint64_t size = length + 4;
    for (size_t i = 0; i < length; i++)
        if ((uint8_t)text[i] < ' ' || text[i] == '"' || text[i] == '\\' || text[i] == '/' ||
            text[i] == 127)
            size += MAX_JSON_ESCAPE_BYTES - 1;
    script_charge_steps(length / 4);
    return size;
}

/* Returns an upper bound on the length of the JSON for the value at `index`, which must be
 * negative. */
static uint64_t encoded_size(lua_State *lua, int index, int depth, int max_depth)
{
    script_charge_steps(8);
    if (!lua_istable(lua, index))
        return lua_type(lua, index) == LUA_TSTRING ? string_size(lua, index)
                                                   : MAX_JSON_SCALAR_BYTES;
    if (depth > max_depth || !lua_checkstack(lua, 6))
        luaL_error(lua, "Cannot serialise, excessive nesting (%d)", depth);
    uint64_t size = 3;
    double count = 0, max_index = 0;
    for (lua_pushnil(lua); lua_next(lua, index - 1); lua_pop(lua, 1)) {
        bool is_number = lua_type(lua, -2) == LUA_TNUMBER;
        max_index = is_number ? fmax(max_index, lua_tonumber(lua, -2)) : INFINITY;
        count += 1;
        size += encoded_size(lua, -1, depth + 1, max_depth) +
                (lua_type(lua, -2) == LUA_TSTRING ? string_size(lua, -2) : 0);
    }
    if (max_index > count &&
        max_index <= INT32_MAX) { /* The gaps in an array become nulls, unless it is too sparse. */
        double ratio = read_setting(lua, "encode_sparse_array", 2);
        if (ratio == 0 || max_index <= count * ratio ||
            max_index <= read_setting(lua, "encode_sparse_array", 3)) {
            script_charge_steps((uint64_t)max_index);
            size += sizeof "null" * (uint64_t)max_index;
        }
    }
    return size;
}

static int encode(lua_State *lua)
{
    if (lua_gettop(lua) == 1)
        script_require_memory(encoded_size(
            lua, -1, 1, (int)fmin(read_setting(lua, "encode_max_depth", 1), MAX_JSON_DEPTH)));
    return script_call_original(lua);
}

static int decode(lua_State *lua)
{
    size_t length = 0;
    const char *text = lua_isstring(lua, 1) ? lua_tolstring(lua, 1, &length) : "";
    uint64_t values = 1;
    for (size_t i = 0; i < length; i++)
        values += text[i] == ',' || text[i] == ':' || text[i] == '[' || text[i] == '{';
    script_charge_steps(length / 2);
    script_require_memory(length + values * BYTES_PER_JSON_VALUE);
    return script_call_original(lua);
}

/* A buffer that cjson kept would outlive the state. The setting does not affect any result, so
 * it is only stored. */
static int store_keep_buffer(lua_State *lua)
{
    static const char *const options[] = {"off", "on", NULL};
    if (!lua_isnoneornil(lua, 1)) {
        lua_pushboolean(lua, lua_isboolean(lua, 1) ? lua_toboolean(lua, 1)
                                                   : luaL_checkoption(lua, 1, NULL, options));
        lua_replace(lua, lua_upvalueindex(1));
    }
    lua_pushvalue(lua, lua_upvalueindex(1));
    return 1;
}

static int new_instance(lua_State *lua)
{
    script_require_memory(1 << 16);
    lua_pushcfunction(lua, luaopen_cjson);
    lua_call(lua, 0, 1);
    lua_getfield(lua, -1, "encode_keep_buffer");
    lua_pushboolean(lua, false);
    lua_call(lua, 1, 0);
    lua_pushboolean(lua, true);
    lua_pushcclosure(lua, store_keep_buffer, 1);
    lua_setfield(lua, -2, "encode_keep_buffer");
    lua_pushcfunction(lua, new_instance);
    lua_setfield(lua, -2, "new");
    script_guard(lua, "decode", decode);

    lua_getfield(lua, -1, "encode");
    lua_getupvalue(lua, -1, 1);
    lua_insert(lua, -2);
    /* This is SETTINGS_UPVALUE. It is a copy because a script may change the instance's own
     * table. */
    lua_newtable(lua);
    lua_getfield(lua, -4, "encode_sparse_array");
    lua_setfield(lua, -2, "encode_sparse_array");
    lua_getfield(lua, -4, "encode_max_depth");
    lua_setfield(lua, -2, "encode_max_depth");
    lua_pushcclosure(lua, encode, SETTINGS_UPVALUE);
    lua_setfield(lua, -2, "encode");
    return 1;
}

void script_open_json(lua_State *lua)
{
    new_instance(lua);
    lua_setglobal(lua, "cjson");
}
