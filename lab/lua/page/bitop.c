/*
 * Implements the `bit` library (Lua BitOp) for the web build. The native program uses the system's
 * library instead.
 */
#include <lauxlib.h>
#include <lua.h>
#include <stdint.h>
#include <string.h>

int luaopen_bit(lua_State *lua);

enum operation {
    TOBIT,
    BNOT,
    BSWAP,
    BAND,
    BOR,
    BXOR,
    LSHIFT,
    RSHIFT,
    ARSHIFT,
    ROL,
    ROR,
    TOHEX,
    OPERATION_COUNT
};
static const char *const names[OPERATION_COUNT] = {"tobit",   "bnot", "bswap",  "band",
                                                   "bor",     "bxor", "lshift", "rshift",
                                                   "arshift", "rol",  "ror",    "tohex"};

/* Returns the argument rounded to the nearest integer (ties to even), modulo 2^32. Adding 1.5 *
 * 2^52 makes the double's last bit worth 1. */
static uint32_t read_argument(lua_State *lua, int index)
{
    double biased = luaL_checknumber(lua, index) + 0x1.8p52;
    uint64_t bits;
    memcpy(&bits, &biased, sizeof bits);
    return (uint32_t)bits;
}

static uint32_t shifted(enum operation operation, uint32_t bits, uint32_t count)
{
    uint32_t complement = (32 - count) & 31;
    return operation == LSHIFT    ? bits << count
           : operation == RSHIFT  ? bits >> count
           : operation == ARSHIFT ? (uint32_t)((int32_t)bits >> count)
           : operation == ROL     ? bits << count | bits >> complement
                                  : bits >> count | bits << complement;
}

/* A negative number of digits selects uppercase letters. */
static int to_hex(lua_State *lua, uint32_t bits)
{
    int64_t width = lua_isnone(lua, 2) ? 8 : (int32_t)read_argument(lua, 2);
    const char *digits = width < 0 ? "0123456789ABCDEF" : "0123456789abcdef";
    size_t count = width > 8 || width < -8 ? 8 : (size_t)(width < 0 ? -width : width);
    char text[8];
    for (size_t i = count; i-- > 0; bits >>= 4)
        text[i] = digits[bits & 15];
    lua_pushlstring(lua, text, count);
    return 1;
}

static int apply_operation(lua_State *lua)
{
    enum operation operation = (enum operation)lua_tointeger(lua, lua_upvalueindex(1));
    uint32_t bits = read_argument(lua, 1);
    if (operation == TOHEX)
        return to_hex(lua, bits);
    if (operation >= LSHIFT)
        bits = shifted(operation, bits, read_argument(lua, 2) & 31);
    else if (operation >= BAND)
        for (int i = lua_gettop(lua); i > 1; i--) {
            uint32_t other = read_argument(lua, i);
            bits = operation == BAND  ? bits & other
                   : operation == BOR ? bits | other
                                      : bits ^ other;
        }
    else if (operation != TOBIT)
        bits = operation == BNOT ? ~bits : __builtin_bswap32(bits);
    lua_pushnumber(lua, (int32_t)bits);
    return 1;
}

int luaopen_bit(lua_State *lua)
{
    static const luaL_Reg no_functions[] = {{NULL, NULL}};
    luaL_register(lua, "bit", no_functions);
    for (int operation = 0; operation < OPERATION_COUNT; operation++) {
        lua_pushinteger(lua, operation);
        lua_pushcclosure(lua, apply_operation, 1);
        lua_setfield(lua, -2, names[operation]);
    }
    return 1;
}
