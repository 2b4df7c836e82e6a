/*
 * Implements the `struct` library, which packs numbers and strings in C's binary layout. The sizes
 * are those of x86-64 on every platform.
 */
#include "lab/lua/libraries.h"

#include <limits.h>
#include <string.h>

enum { MAX_STRUCT_INTEGER_BYTES = 32, DEFAULT_STRUCT_ALIGNMENT = 8 };

struct format {
    lua_State *lua;
    const char *at;
    bool big_endian;
    size_t alignment;
    char letter; /* The letter of the field that was read last. */
    size_t size;
};

static struct format format_of(lua_State *lua)
{
    return (struct format){.lua = lua, .at = luaL_checkstring(lua, 1), .alignment = 1};
}

static size_t read_count(struct format *format, size_t fallback)
{
    if (*format->at < '0' || *format->at > '9')
        return fallback;
    uint64_t count = 0;
    while (*format->at >= '0' && *format->at <= '9') {
        count = count * 10 + (uint64_t)(*format->at++ - '0');
        if (count > INT_MAX)
            luaL_error(format->lua, "integral size overflow");
    }
    return (size_t)count;
}

/* Advances to the next field and applies any options before it. Returns false at the end of the
 * format. */
static bool next_field(struct format *format)
{
    static const char letters[] = "sxbBhHflLTd";
    static const unsigned char sizes[] = {0, 1, 1, 1, 2, 2, 4, 8, 8, 8, 8};
    while (*format->at) {
        char letter = format->letter = *format->at++;
        const char *fixed_letter = strchr(letters, letter);
        script_charge_steps(2);
        if (fixed_letter || letter == 'c' || letter == 'i' || letter == 'I') {
            format->size = fixed_letter ? sizes[fixed_letter - letters]
                                        : read_count(format, letter == 'c' ? 1 : 4);
            if (letter != 'c' && format->size > MAX_STRUCT_INTEGER_BYTES)
                luaL_error(format->lua, "integral size %d is larger than limit of %d",
                           (int)format->size, MAX_STRUCT_INTEGER_BYTES);
            return true;
        }
        if (letter == '<' || letter == '>') {
            format->big_endian = letter == '>';
        } else if (letter == '!') {
            format->alignment = read_count(format, DEFAULT_STRUCT_ALIGNMENT);
            if (!format->alignment || format->alignment & (format->alignment - 1))
                luaL_error(format->lua, "alignment %d is not a power of 2", (int)format->alignment);
        } else if (letter != ' ') {
            luaL_argerror(format->lua, 1,
                          lua_pushfstring(format->lua, "invalid format option '%c'", letter));
        }
    }
    return false;
}

static size_t padding(const struct format *format, uint64_t offset)
{
    size_t unit = format->size < format->alignment ? format->size : format->alignment;
    return !unit || format->letter == 'c' ? 0 : (unit - (size_t)(offset & (unit - 1))) & (unit - 1);
}

static void pack_number(const struct format *format, luaL_Buffer *out, double number)
{
    uint64_t bits = number >= 0x1p63 ? (number < 0x1p64 ? (uint64_t)number : 0)
                                     : (uint64_t)script_to_integer(number);
    if (format->letter == 'd') {
        memcpy(&bits, &number, sizeof bits);
    } else if (format->letter == 'f') {
        float as_float = (float)number;
        uint32_t low;
        memcpy(&low, &as_float, sizeof low);
        bits = low;
    }
    for (size_t i = 0; i < format->size; i++) {
        size_t byte_index = format->big_endian ? format->size - 1 - i : i;
        luaL_addchar(out, byte_index < 8 ? bits >> 8 * byte_index : 0);
    }
}

static int pack(lua_State *lua)
{
    struct format format = format_of(lua);
    int argument = 2, last = lua_gettop(lua);
    uint64_t offset = 0;
    luaL_Buffer out;
    lua_pushnil(lua); /* A missing argument then reads this nil instead of a piece of the buffer. */
    luaL_buffinit(lua, &out);
    while (next_field(&format)) {
        for (size_t i = padding(&format, offset); i > 0; i--, offset++)
            luaL_addchar(&out, 0);
        if (format.letter == 'x') {
            luaL_addchar(&out, 0);
        } else if (format.letter == 'c' || format.letter == 's') {
            size_t length;
            const char *text = luaL_checklstring(lua, argument, &length);
            luaL_argcheck(lua, length >= format.size, argument + 1, "string too short");
            format.size = (format.size ? format.size : length) + (format.letter == 's');
            luaL_addlstring(&out, text, format.size);
        } else {
            pack_number(&format, &out, luaL_checknumber(lua, argument));
        }
        argument += format.letter != 'x' && argument <= last;
        offset += format.size;
    }
    luaL_pushresult(&out);
    return 1;
}

static double unpack_number(const struct format *format, const char *bytes)
{
    uint64_t bits = 0;
    for (size_t i = 0; i < format->size; i++)
        bits = bits << 8 | (uint8_t)bytes[format->big_endian ? i : format->size - 1 - i];
    if (format->letter == 'd') {
        double number;
        memcpy(&number, &bits, sizeof number);
        return number;
    }
    if (format->letter == 'f') {
        uint32_t low = (uint32_t)bits;
        float as_float;
        memcpy(&as_float, &low, sizeof as_float);
        return as_float;
    }
    if (format->letter < 'a' || !format->size)
        return (double)bits;
    uint64_t sign = (uint64_t)1 << (format->size < 8 ? 8 * format->size - 1 : 63);
    return (double)(int64_t)((bits ^ sign) - sign);
}

static int unpack(lua_State *lua)
{
    struct format format = format_of(lua);
    size_t length;
    const char *bytes = luaL_checklstring(lua, 2, &length);
    uint64_t offset = (uint64_t)script_to_integer(luaL_optnumber(lua, 3, 1));
    luaL_argcheck(lua, offset > 0, 3, "offset must be 1 or greater");
    offset--;
    lua_settop(lua, 2);
    while (next_field(&format)) {
        uint64_t size = format.size;
        offset += padding(&format, offset);
        luaL_checkstack(lua, 2, "too many results");
        if (format.letter == 'c' && !size) {
            if (lua_gettop(lua) == 2 || !lua_isnumber(lua, -1))
                return luaL_error(lua, "format 'c0' needs a previous size");
            size = (uint64_t)script_to_integer(lua_tonumber(lua, -1));
            lua_pop(lua, 1);
        }
        luaL_argcheck(lua, size <= length && offset <= length - size, 2, "data string too short");
        if (format.letter == 's') {
            const char *end = memchr(bytes + offset, 0, length - (size_t)offset);
            if (!end)
                return luaL_error(lua, "unfinished string in data");
            size = (uint64_t)(end - bytes) - offset + 1;
        }
        if (format.letter == 'c' || format.letter == 's')
            lua_pushlstring(lua, bytes + offset, (size_t)size - (format.letter == 's'));
        else if (format.letter != 'x')
            lua_pushnumber(lua, unpack_number(&format, bytes + offset));
        offset += size;
    }
    lua_pushnumber(lua, (double)(int64_t)(offset + 1));
    return lua_gettop(lua) - 2;
}

static int size_of(lua_State *lua)
{
    struct format format = format_of(lua);
    uint64_t offset = 0;
    while (next_field(&format)) {
        luaL_argcheck(lua, format.letter != 's', 1, "option 's' has no fixed size");
        luaL_argcheck(lua, format.letter != 'c' || format.size, 1, "option 'c0' has no fixed size");
        offset += padding(&format, offset) + format.size;
    }
    lua_pushnumber(lua, (double)offset);
    return 1;
}

void script_open_struct(lua_State *lua)
{
    static const luaL_Reg functions[] = {
        {"pack", pack}, {"unpack", unpack}, {"size", size_of}, {NULL, NULL}};
    luaL_register(lua, "struct", functions);
    lua_pop(lua, 1);
}
