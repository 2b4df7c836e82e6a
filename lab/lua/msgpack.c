/*
 * Implements `cmsgpack` with the same choices as Redis's library: it uses the shortest encodings,
 * has no bin or ext types, and packs tables nested more than 16 deep as nil.
 */
#include "lab/lua/libraries.h"

#include <float.h>
#include <limits.h>
#include <math.h>
#include <string.h>

enum { MAX_PACK_DEPTH = 16, MAX_UNPACK_DEPTH = 1000, INITIAL_PACKER_BYTES = 256 };

/* The bytes are kept in a userdata at stack index `slot`, because a luaL_Buffer needs the top of
 * the stack for itself. */
struct packer {
    lua_State *lua;
    int slot;
    char *bytes;
    size_t length, capacity;
};

static void packer_append(struct packer *packer, const void *bytes, size_t length)
{
    if (length > packer->capacity - packer->length) {
        packer->capacity = 2 * packer->length + length;
        packer->bytes =
            memcpy(lua_newuserdata(packer->lua, packer->capacity), packer->bytes, packer->length);
        lua_replace(packer->lua, packer->slot);
    }
    memcpy(packer->bytes + packer->length, bytes, length);
    packer->length += length;
}

static void packer_append_tagged(struct packer *packer, unsigned tag, uint64_t value,
                                 unsigned width)
{
    unsigned char bytes[9] = {(unsigned char)tag};
    for (unsigned i = 0; i < width; i++)
        bytes[width - i] = (unsigned char)(value >> 8 * i);
    packer_append(packer, bytes, width + 1);
}

/* Writes an array or map header. `tag16` is the tag for a 16-bit count, and the next tag is for
 * a 32-bit count. */
static void packer_append_count(struct packer *packer, unsigned fix_tag, unsigned tag16,
                                size_t count)
{
    if (count < 16)
        packer_append_tagged(packer, fix_tag | (unsigned)count, 0, 0);
    else
        packer_append_tagged(packer, tag16 + (count > UINT16_MAX), count,
                             count > UINT16_MAX ? 4 : 2);
}

static void pack_number(struct packer *packer, double number)
{
    int64_t integer = script_to_integer(number);
    if ((double)integer == number) {
        unsigned size =
            integer >= 0
                ? (unsigned)((integer > UINT8_MAX) + (integer > UINT16_MAX) +
                             (integer > UINT32_MAX))
                : (unsigned)((integer < INT8_MIN) + (integer < INT16_MIN) + (integer < INT32_MIN));
        if (integer >= -32 && integer < 128)
            packer_append_tagged(packer, (uint8_t)integer, 0, 0);
        else
            packer_append_tagged(packer, (integer >= 0 ? 0xccU : 0xd0U) + size, (uint64_t)integer,
                                 1U << size);
    } else if (isinf(number) || (fabs(number) <= FLT_MAX && (double)(float)number == number)) {
        float as_float = (float)number;
        uint32_t bits;
        memcpy(&bits, &as_float, sizeof bits);
        packer_append_tagged(packer, 0xca, bits, 4);
    } else {
        uint64_t bits;
        memcpy(&bits, &number, sizeof bits);
        packer_append_tagged(packer, 0xcb, bits, 8);
    }
}

static void pack_top(struct packer *packer, int depth);

static void pack_table(struct packer *packer, int depth)
{
    lua_State *lua = packer->lua;
    int count = 0;
    int64_t max_index = 0;
    for (lua_pushnil(lua); lua_next(lua, -2); lua_pop(lua, 1), count++) {
        double key = lua_type(lua, -2) == LUA_TNUMBER ? lua_tonumber(lua, -2) : 0;
        int64_t index = key >= 1 && floor(key) == key && key <= INT_MAX ? (int64_t)key : INT64_MAX;
        max_index = index > max_index ? index : max_index;
    }
    if (max_index == count) {
        packer_append_count(packer, 0x90, 0xdc, (size_t)count);
        for (int i = 1; i <= count; i++) {
            lua_rawgeti(lua, -1, i);
            pack_top(packer, depth + 1);
        }
        return;
    }
    packer_append_count(packer, 0x80, 0xde, (size_t)count);
    for (lua_pushnil(lua); lua_next(lua, -2);) {
        lua_pushvalue(lua, -2);
        pack_top(packer, depth + 1);
        pack_top(packer, depth + 1);
    }
}

/* Packs the value on top of the stack, and pops it. */
static void pack_top(struct packer *packer, int depth)
{
    lua_State *lua = packer->lua;
    int type = lua_type(lua, -1);
    script_charge_steps(4);
    luaL_checkstack(lua, 4, "in function mp_encode_lua_table_as_map");
    if (type == LUA_TSTRING) {
        size_t length;
        const char *text = lua_tolstring(lua, -1, &length);
        unsigned size = (unsigned)((length > UINT8_MAX) + (length > UINT16_MAX));
        if (length < 32)
            packer_append_tagged(packer, 0xa0 | (unsigned)length, 0, 0);
        else
            packer_append_tagged(packer, 0xd9 + size, length, 1U << size);
        packer_append(packer, text, length);
    } else if (type == LUA_TNUMBER) {
        pack_number(packer, lua_tonumber(lua, -1));
    } else if (type == LUA_TTABLE && depth < MAX_PACK_DEPTH) {
        pack_table(packer, depth);
    } else {
        packer_append_tagged(packer,
                             type != LUA_TBOOLEAN     ? 0xc0
                             : lua_toboolean(lua, -1) ? 0xc3
                                                      : 0xc2,
                             0, 0);
    }
    lua_pop(lua, 1);
}

static int pack(lua_State *lua)
{
    int count = lua_gettop(lua);
    luaL_argcheck(lua, count > 0, 0, "MessagePack pack needs input.");
    luaL_argcheck(lua, lua_checkstack(lua, count), 0, "Too many arguments for MessagePack pack.");
    struct packer packer = {lua, count + 1, lua_newuserdata(lua, INITIAL_PACKER_BYTES), 0,
                            INITIAL_PACKER_BYTES};
    for (int i = 1; i <= count; i++) {
        lua_pushvalue(lua, i);
        pack_top(&packer, 0);
    }
    lua_pushlstring(lua, packer.bytes, packer.length);
    return 1;
}

struct unpacker {
    lua_State *lua;
    const char *at, *end;
};

static const char *unpacker_read_bytes(struct unpacker *unpacker, uint64_t length)
{
    if (length > (uint64_t)(unpacker->end - unpacker->at))
        luaL_error(unpacker->lua, "Missing bytes in input.");
    unpacker->at += length;
    return unpacker->at - length;
}

static uint64_t unpacker_read_uint(struct unpacker *unpacker, unsigned width)
{
    const char *bytes = unpacker_read_bytes(unpacker, width);
    uint64_t value = 0;
    for (unsigned i = 0; i < width; i++)
        value = value << 8 | (uint8_t)bytes[i];
    return value;
}

static double unpack_number(struct unpacker *unpacker, unsigned tag)
{
    unsigned width = 1U << (tag & 3);
    uint64_t bits = unpacker_read_uint(unpacker, width), sign = (uint64_t)1 << (8 * width - 1);
    if (tag == 0xca) {
        uint32_t low = (uint32_t)bits;
        float as_float;
        memcpy(&as_float, &low, sizeof as_float);
        return isnan(as_float) ? NAN : as_float;
    }
    if (tag == 0xcb) {
        double number;
        memcpy(&number, &bits, sizeof number);
        return number;
    }
    return (double)(int64_t)(tag >= 0xd0 ? (bits ^ sign) - sign
                                         : bits); /* Redis also reads a uint64 as signed. */
}

static void unpack_value(struct unpacker *unpacker, int depth)
{
    lua_State *lua = unpacker->lua;
    script_charge_steps(4);
    luaL_checkstack(lua, depth < MAX_UNPACK_DEPTH ? 3 : LUAI_MAXCSTACK,
                    "too many return values at once; use unpack_one or unpack_limit instead.");
    unsigned tag = (unsigned)unpacker_read_uint(unpacker, 1);
    if (tag < 0x80 || tag >= 0xe0) {
        lua_pushinteger(lua, tag < 0x80 ? (int)tag : (int)tag - 256);
    } else if (tag < 0xa0 || tag >= 0xdc) {
        bool is_map = tag < 0x90 || tag >= 0xde;
        uint64_t count = tag < 0xa0 ? tag & 15 : unpacker_read_uint(unpacker, 2U << (tag & 1));
        lua_newtable(lua);
        for (uint64_t i = 1; i <= count; i++) {
            if (is_map)
                unpack_value(unpacker, depth + 1);
            else
                lua_pushnumber(lua, (double)i);
            unpack_value(unpacker, depth + 1);
            lua_rawset(lua, -3);
        }
    } else if (tag < 0xc0 || tag >= 0xd9) {
        uint64_t length = tag < 0xc0 ? tag & 31 : unpacker_read_uint(unpacker, 1U << (tag - 0xd9));
        lua_pushlstring(lua, unpacker_read_bytes(unpacker, length), (size_t)length);
    } else if (tag == 0xc0) {
        lua_pushnil(lua);
    } else if (tag == 0xc2 || tag == 0xc3) {
        lua_pushboolean(lua, tag == 0xc3);
    } else if (tag >= 0xca && tag <= 0xd3) {
        lua_pushnumber(lua, unpack_number(unpacker, tag));
    } else {
        luaL_error(lua, "Bad data format in input.");
    }
}

/* With a limit or an offset, the first result is the next offset, or -1 at the end. */
static int unpack_values(lua_State *lua, double limit, double offset)
{
    size_t length;
    const char *bytes = luaL_checklstring(lua, 1, &length);
    int64_t max_count = script_to_integer(limit), first = script_to_integer(offset);
    if (first < 0 || max_count < 0)
        return luaL_error(lua, "Invalid request to unpack with offset of %d and limit of %d.",
                          (int)first, (int)length);
    if (first > (int64_t)length)
        return luaL_error(lua, "Start offset %d greater than input length %d.", (int)first,
                          (int)length);
    struct unpacker unpacker = {lua, bytes + first, bytes + length};
    bool unpacks_all = !max_count && !first;
    int count = 0;
    for (; unpacker.at < unpacker.end && (unpacks_all || count < max_count); count++)
        unpack_value(&unpacker, 0);
    if (unpacks_all)
        return count;
    lua_pushinteger(lua, unpacker.at == unpacker.end ? -1 : unpacker.at - bytes);
    lua_insert(lua, -count - 1);
    return count + 1;
}

static int unpack(lua_State *lua)
{
    return unpack_values(lua, 0, 0);
}

static int unpack_one(lua_State *lua)
{
    return unpack_values(lua, 1, luaL_optnumber(lua, 2, 0));
}

static int unpack_limit(lua_State *lua)
{
    double limit = luaL_checknumber(lua, 2);
    return unpack_values(lua, limit, luaL_optnumber(lua, 3, 0));
}

void script_open_msgpack(lua_State *lua)
{
    static const luaL_Reg functions[] = {{"pack", pack},
                                         {"unpack", unpack},
                                         {"unpack_one", unpack_one},
                                         {"unpack_limit", unpack_limit},
                                         {NULL, NULL}};
    luaL_register(lua, "cmsgpack", functions);
    lua_pushliteral(lua, "cmsgpack");
    lua_setfield(lua, -2, "_NAME");
    lua_pushliteral(lua, "lua-cmsgpack 0.4.0");
    lua_setfield(lua, -2, "_VERSION");
    lua_pop(lua, 1);
}
