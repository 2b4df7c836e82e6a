/* Converts RESP2 and RESP3 replies to Lua values and back, following the rules of Redis 7.0. */
#include "lab/lua/call.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

enum { MAX_SCRIPT_REPLY_DEPTH = 1000 };

static void wrap_in_table(lua_State *lua, const char *name)
{
    lua_createtable(lua, 0, 1);
    lua_insert(lua, -2);
    lua_setfield(lua, -2, name);
}

static size_t trimmed_length(const char *text)
{
    size_t length = strlen(text);
    while (length && (text[length - 1] == '\r' || text[length - 1] == '\n'))
        length--;
    return length;
}

void script_push_error(lua_State *lua, const char *text)
{
    const char *space = strchr(text, ' '), *message = space ? space + 1 : text;
    lua_pushlstring(lua, space ? text : "ERR ", space ? (size_t)(message - text) : 4);
    message += strspn(message, "\r\n");
    lua_pushlstring(lua, message, trimmed_length(message));
    lua_concat(lua, 2);
    wrap_in_table(lua, "err");
}

static const char *push_value(lua_State *lua, const char *at, const char *end);

static const char *push_resp_aggregate(lua_State *lua, char type, int count, const char *at,
                                       const char *end)
{
    lua_createtable(lua, type == '*' ? count : 0, 0);
    for (int i = 1; i <= count; i++) {
        at = push_value(lua, at, end);
        if (type == '*') {
            lua_rawseti(lua, -2, i);
            continue;
        }
        if (type == '~')
            lua_pushboolean(lua, true);
        else
            at = push_value(lua, at, end);
        lua_rawset(lua, -3);
    }
    if (type != '*')
        wrap_in_table(lua, type == '~' ? "set" : "map");
    return at;
}

static void push_line(lua_State *lua, char type, const char *line, size_t length)
{
    lua_pushlstring(lua, line, length);
    if (type != '-') {
        wrap_in_table(lua, type == '+' ? "ok" : "big_number");
        return;
    }
    script_push_error(lua, lua_tostring(lua, -1));
    lua_remove(lua, -2);
    lua_pushboolean(lua, true);
    lua_setfield(lua, -2, "ignore_error_stats_update");
}

static const char *push_value(lua_State *lua, const char *at, const char *end)
{
    const char *line_end = at < end ? memchr(at, '\r', (size_t)(end - at)) : NULL;
    luaL_checkstack(lua, 5, "the answer of a command");
    if (!line_end) {
        lua_pushboolean(lua, false);
        return end;
    }
    const char type = *at++, *next = line_end + 2;
    long long number = strchr(":$=*~%|>", type) ? strtoll(at, NULL, 10) : 0;
    if (type == ':') {
        lua_pushnumber(lua, (double)number);
    } else if (type == '#' || number < 0 || number > end - next) {
        lua_pushboolean(lua, *at == 't');
    } else if (type == '$') {
        lua_pushlstring(lua, next, (size_t)number);
        next += number + 2;
    } else if (type == '=' && number >= 4) {
        lua_pushlstring(lua, next + 4, (size_t)number - 4);
        wrap_in_table(lua, "string");
        lua_pushlstring(lua, next, 3);
        lua_setfield(lua, -2, "format");
        wrap_in_table(lua, "verbatim_string");
        next += number + 2;
    } else if (type == '|') {
        next = push_resp_aggregate(lua, type, (int)number, next, end);
        lua_pop(lua, 1);
        next = push_value(lua, next, end);
    } else if (strchr("*~%>", type)) {
        next = push_resp_aggregate(lua, (char)(type == '>' ? '*' : type), (int)number, next, end);
    } else if (type == ',') {
        lua_pushnumber(lua, strtod(at, NULL));
        wrap_in_table(lua, "double");
    } else if (type == '_') {
        lua_pushnil(lua);
    } else {
        push_line(lua, type, at, (size_t)(line_end - at));
    }
    return next;
}

void script_push_reply(lua_State *lua, struct script_bytes reply)
{
    push_value(lua, reply.at, reply.at + reply.bytes);
}

static void write_resp_text(const char *text)
{
    script_reply_append(text, strlen(text));
}

static void write_resp_header(char type, int64_t number)
{
    char line[32];
    snprintf(line, sizeof line, "%c%" PRId64 "\r\n", type, number);
    write_resp_text(line);
}

static void write_resp_bulk(const char *text, size_t length)
{
    write_resp_header('$', (int64_t)length);
    script_reply_append(text, length);
    write_resp_text("\r\n");
}

/* Writes the text and a CRLF. Line breaks within the text become spaces, because they would end
 * the line early. */
static void write_resp_line(const char *text, size_t length)
{
    script_reply_append(text, length);
    char *copy = script_call()->reply + script_call()->reply_length - length;
    for (size_t i = 0; i < length; i++)
        if (copy[i] == '\r' || copy[i] == '\n')
            copy[i] = ' ';
    write_resp_text("\r\n");
}

void script_reply_append_error(const char *text)
{
    write_resp_text("-");
    write_resp_line(text, trimmed_length(text));
}

/* If the table on top of the stack has a field of this name and type, pushes it and returns
 * true. */
static bool push_field_of_type(lua_State *lua, const char *name, int type)
{
    lua_pushstring(lua, name);
    lua_rawget(lua, -2);
    if (lua_type(lua, -1) == type)
        return true;
    lua_pop(lua, 1);
    return false;
}

static bool write_resp_verbatim(lua_State *lua, bool is_resp3)
{
    if (!push_field_of_type(lua, "format", LUA_TSTRING))
        return false;
    char format[5];
    snprintf(format, sizeof format, "%-3.3s:", lua_tostring(lua, -1));
    lua_pop(lua, 1);
    if (!push_field_of_type(lua, "string", LUA_TSTRING))
        return false;
    write_resp_header(is_resp3 ? '=' : '$', (int64_t)lua_objlen(lua, -1) + (is_resp3 ? 4 : 0));
    write_resp_text(is_resp3 ? format : "");
    script_reply_append(lua_tostring(lua, -1), lua_objlen(lua, -1));
    write_resp_text("\r\n");
    return true;
}

/* Writes a table that represents a single value, such as {ok = ...}, and returns false for any
 * other table. It may leave fields on the stack. */
static bool write_resp_single_table(lua_State *lua, bool is_resp3)
{
    if (push_field_of_type(lua, "err", LUA_TSTRING)) {
        script_reply_append_error(lua_tostring(lua, -1));
    } else if (push_field_of_type(lua, "ok", LUA_TSTRING)) {
        write_resp_text("+");
        write_resp_line(lua_tostring(lua, -1), strlen(lua_tostring(lua, -1)));
    } else if (push_field_of_type(lua, "double", LUA_TNUMBER)) {
        char digits[40];
        snprintf(digits, sizeof digits, is_resp3 ? ",%.17g\r\n" : "%.17g", lua_tonumber(lua, -1));
        if (is_resp3)
            write_resp_text(digits);
        else
            write_resp_bulk(digits, strlen(digits));
    } else if (push_field_of_type(lua, "big_number", LUA_TSTRING)) {
        if (is_resp3)
            write_resp_text("(");
        else
            write_resp_header('$', (int64_t)lua_objlen(lua, -1));
        write_resp_line(lua_tostring(lua, -1), lua_objlen(lua, -1));
    } else {
        return push_field_of_type(lua, "verbatim_string", LUA_TTABLE) &&
               write_resp_verbatim(lua, is_resp3);
    }
    return true;
}

static void write_resp_lua_value(lua_State *lua, int depth);

static void write_resp_aggregate(lua_State *lua, bool is_resp3, int depth)
{
    bool is_map = push_field_of_type(lua, "map", LUA_TTABLE);
    int count = 0;
    if (is_map || push_field_of_type(lua, "set", LUA_TTABLE)) {
        for (lua_pushnil(lua); lua_next(lua, -2); lua_pop(lua, 1))
            count++;
        write_resp_header((char)(!is_resp3 ? '*'
                                 : is_map  ? '%'
                                           : '~'),
                          is_map && !is_resp3 ? 2 * count : count);
        for (lua_pushnil(lua); lua_next(lua, -2);) {
            lua_pushvalue(lua, -2);
            write_resp_lua_value(lua, depth + 1);
            if (is_map)
                write_resp_lua_value(lua, depth + 1);
            else
                lua_pop(lua, 1);
        }
        return;
    }
    for (lua_rawgeti(lua, -1, 1); !lua_isnil(lua, -1); lua_rawgeti(lua, -1, ++count + 1))
        lua_pop(lua, 1);
    lua_pop(lua, 1);
    write_resp_header('*', count);
    for (int i = 1; i <= count; i++) {
        lua_rawgeti(lua, -1, i);
        write_resp_lua_value(lua, depth + 1);
    }
}

static void write_resp_lua_value(lua_State *lua, int depth)
{
    const struct script_call *call = script_call();
    int top = lua_gettop(lua), type = lua_type(lua, top);
    bool is_resp3 = call->job->protocol == 3, is_true = lua_toboolean(lua, top);
    if (depth > MAX_SCRIPT_REPLY_DEPTH || !lua_checkstack(lua, 5)) {
        script_reply_append_error("ERR reached lua stack limit");
    } else if (type == LUA_TSTRING) {
        write_resp_bulk(lua_tostring(lua, top), lua_objlen(lua, top));
    } else if (type == LUA_TNUMBER) {
        write_resp_header(':', script_to_integer(lua_tonumber(lua, top)));
    } else if (type == LUA_TBOOLEAN && call->protocol == 3 && is_resp3) {
        write_resp_text(is_true ? "#t\r\n" : "#f\r\n");
    } else if (type == LUA_TBOOLEAN && (is_true || call->protocol == 3)) {
        write_resp_header(':', is_true);
    } else if (type != LUA_TTABLE) {
        write_resp_text(is_resp3 ? "_\r\n" : "$-1\r\n");
    } else if (!write_resp_single_table(lua, is_resp3)) {
        lua_settop(lua, top);
        write_resp_aggregate(lua, is_resp3, depth);
    }
    lua_settop(lua, top - 1);
}

void script_reply_append_value(lua_State *lua)
{
    lua_gc(lua, LUA_GCSTOP, 0); /* A weak table must not shrink after its entries are counted. */
    write_resp_lua_value(lua, 0);
}
