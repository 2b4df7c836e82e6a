/*
 * Implements string.find, match, gmatch and gsub. Lua 5.1's versions cannot be interrupted while
 * they backtrack, and a long pattern overflows the C stack. These versions give the same results
 * and errors, but count their steps against the script's limit and bound their recursion depth.
 */
#include "lab/lua/libraries.h"

#include <string.h>

#include "sim/engine/ascii.h"

enum { CAPTURE_OPEN = -1, CAPTURE_POSITION = -2, MAX_PATTERN_DEPTH = 500 };

struct matcher {
    lua_State *lua;
    const char *start, *end;
    int capture_count, depth;
    struct {
        const char *at;
        ptrdiff_t length; /* A length, or CAPTURE_OPEN or CAPTURE_POSITION. */
    } captures[LUA_MAXCAPTURES];
};

/* Returns true if the class `%letter` matches this byte. */
static bool in_class(int byte, int letter)
{
    static const char letters[] = "acdlpsuwx";
    static bool (*const tests[])(char) = {ascii_is_letter, ascii_is_control, ascii_is_digit,
                                          ascii_is_lower,  ascii_is_punct,   ascii_is_space,
                                          ascii_is_upper,  ascii_is_alnum,   ascii_is_hex_digit};
    int lowercase = letter | ' ';
    const char *class_letter = letter >= 'A' ? strchr(letters, lowercase) : NULL;
    if (!class_letter && lowercase != 'z')
        return byte == letter;
    bool is_member = class_letter ? tests[class_letter - letters]((char)byte) : byte == 0;
    return is_member == (letter == lowercase);
}

/* Returns true if the pattern item from `item` to `item_end` matches the character. The item is
 * a byte, a dot, %x or [set]. */
static bool pattern_item_matches(const char *item, const char *item_end, char character)
{
    int byte = (uint8_t)character;
    script_charge_steps(1 + (uint64_t)(item_end - item) / 4);
    if (*item != '[')
        return *item == '%' ? in_class(byte, (uint8_t)item[1]) : *item == '.' || *item == character;
    bool is_positive_set = item[1] != '^';
    for (const char *at = item + (is_positive_set ? 1 : 2), *last = item_end - 1; at < last; at++) {
        bool is_range = *at != '%' && at[1] == '-' && at + 2 < last;
        if (is_range     ? (uint8_t)*at <= byte && byte <= (uint8_t)at[2]
            : *at == '%' ? in_class(byte, (uint8_t)at[1])
                         : *at == character)
            return is_positive_set;
        at += is_range ? 2 : *at == '%';
    }
    return !is_positive_set;
}

static const char *find_item_end(const struct matcher *matcher, const char *item)
{
    if (*item == '%' && !item[1])
        luaL_error(matcher->lua, "malformed pattern (ends with '%%')");
    if (*item != '[')
        return item + (*item == '%' ? 2 : 1);
    const char *at = item + (item[1] == '^' ? 2 : 1);
    do { /* A ] in the first position is a member of the set. */
        if (!*at)
            luaL_error(matcher->lua, "malformed pattern (missing ']')");
        at += *at == '%' && at[1] ? 2 : 1;
    } while (*at != ']');
    script_charge_steps((uint64_t)(at - item) / 4);
    return at + 1;
}

static const char *match_recursive(struct matcher *matcher, const char *text, const char *pattern);

static const char *match_capture(struct matcher *matcher, const char *text, const char *pattern)
{
    int index = matcher->capture_count;
    if (*pattern == '(') {
        if (index == LUA_MAXCAPTURES)
            luaL_error(matcher->lua, "too many captures");
        matcher->captures[index].at = text;
        matcher->captures[matcher->capture_count++].length =
            pattern[1] == ')' ? CAPTURE_POSITION : CAPTURE_OPEN;
        const char *end = match_recursive(matcher, text, pattern + (pattern[1] == ')' ? 2 : 1));
        matcher->capture_count -= !end;
        return end;
    }
    while (--index >= 0 && matcher->captures[index].length != CAPTURE_OPEN)
        ;
    if (index < 0)
        luaL_error(matcher->lua, "invalid pattern capture");
    matcher->captures[index].length = text - matcher->captures[index].at;
    const char *end = match_recursive(matcher, text, pattern + 1);
    if (!end)
        matcher->captures[index].length = CAPTURE_OPEN;
    return end;
}

static const char *match_balanced(const struct matcher *matcher, const char *text, const char *pair)
{
    if (!pair[0] || !pair[1])
        luaL_error(matcher->lua, "unbalanced pattern");
    if (text == matcher->end || *text != pair[0])
        return NULL;
    for (size_t open = 1; ++text < matcher->end;) {
        script_charge_steps(1);
        if (*text != pair[1])
            open += *text == pair[0];
        else if (!--open)
            return text + 1;
    }
    return NULL;
}

/* Matches %b, %f or a back reference from %1 to %9, and advances the pattern. */
static const char *match_special(const struct matcher *matcher, const char *text,
                                 const char **pattern)
{
    const char letter = (*pattern)[1], *rest = *pattern + 2;
    if (letter == 'b') {
        text = match_balanced(matcher, text, rest);
        *pattern = rest + 2;
        return text;
    }
    if (letter == 'f') {
        if (*rest != '[')
            luaL_error(matcher->lua, "missing '[' after '%%f' in pattern");
        *pattern = find_item_end(matcher, rest);
        return !pattern_item_matches(rest, *pattern,
                                     (char)(text == matcher->start ? 0 : text[-1])) &&
                       pattern_item_matches(rest, *pattern, *text)
                   ? text
                   : NULL;
    }
    int index = letter - '1';
    if (index < 0 || index >= matcher->capture_count ||
        matcher->captures[index].length == CAPTURE_OPEN) {
        luaL_error(matcher->lua, "invalid capture index");
        return NULL;
    }
    ptrdiff_t length = matcher->captures[index].length;
    *pattern = rest;
    if (length == CAPTURE_POSITION || length > matcher->end - text)
        return NULL;
    script_charge_steps(1 + (uint64_t)length / 16);
    return memcmp(matcher->captures[index].at, text, (size_t)length) ? NULL : text + length;
}

/* Matches an item that is followed by *, + or -, and then the rest of the pattern. */
static const char *match_repeated(struct matcher *matcher, const char *text, const char *item,
                                  const char *item_end)
{
    if (*item_end == '-')
        for (;; text++) {
            const char *end = match_recursive(matcher, text, item_end + 1);
            if (end || text == matcher->end || !pattern_item_matches(item, item_end, *text))
                return end;
        }
    ptrdiff_t count = 0;
    while (text + count < matcher->end && pattern_item_matches(item, item_end, text[count]))
        count++;
    for (; count >= (*item_end == '+'); count--) {
        const char *end = match_recursive(matcher, text + count, item_end + 1);
        if (end)
            return end;
    }
    return NULL;
}

/* Returns the end of the match that begins at `text`, or NULL. */
static const char *match_here(struct matcher *matcher, const char *text, const char *pattern)
{
    while (text && *pattern) {
        if (*pattern == '(' || *pattern == ')')
            return match_capture(matcher, text, pattern);
        if (*pattern == '$' && !pattern[1])
            return text == matcher->end ? text : NULL;
        if (*pattern == '%' &&
            (pattern[1] == 'b' || pattern[1] == 'f' || (pattern[1] >= '0' && pattern[1] <= '9'))) {
            text = match_special(matcher, text, &pattern);
            continue;
        }
        const char *item_end = find_item_end(matcher, pattern);
        if (*item_end == '*' || *item_end == '+' || *item_end == '-')
            return match_repeated(matcher, text, pattern, item_end);
        bool matched = text < matcher->end && pattern_item_matches(pattern, item_end, *text);
        if (*item_end == '?') {
            const char *end = matched ? match_recursive(matcher, text + 1, item_end + 1) : NULL;
            if (end)
                return end;
            item_end++;
        } else {
            text = matched ? text + 1 : NULL;
        }
        pattern = item_end;
    }
    return text;
}

static const char *match_recursive(struct matcher *matcher, const char *text, const char *pattern)
{
    if (++matcher->depth > MAX_PATTERN_DEPTH)
        luaL_error(matcher->lua, "pattern too complex");
    script_charge_steps(1);
    const char *end = match_here(matcher, text, pattern);
    matcher->depth--;
    return end;
}

static const char *match_at(struct matcher *matcher, const char *text, const char *pattern)
{
    matcher->capture_count = matcher->depth = 0;
    return match_recursive(matcher, text, pattern);
}

static void init_pattern_matcher(struct matcher *matcher, lua_State *lua, int index)
{
    size_t length;
    matcher->lua = lua;
    matcher->start = luaL_checklstring(lua, index, &length);
    matcher->end = matcher->start + length;
}

/* If the pattern has no captures, index 0 is the whole match. */
static void push_capture(const struct matcher *matcher, int index, const char *from, const char *to)
{
    if (index >= matcher->capture_count && index)
        luaL_error(matcher->lua, "invalid capture index");
    else if (index >= matcher->capture_count)
        lua_pushlstring(matcher->lua, from, (size_t)(to - from));
    else if (matcher->captures[index].length == CAPTURE_OPEN)
        luaL_error(matcher->lua, "unfinished capture");
    else if (matcher->captures[index].length == CAPTURE_POSITION)
        lua_pushinteger(matcher->lua, matcher->captures[index].at - matcher->start + 1);
    else
        lua_pushlstring(matcher->lua, matcher->captures[index].at,
                        (size_t)matcher->captures[index].length);
}

static int push_captures(const struct matcher *matcher, const char *from, const char *to)
{
    int count = matcher->capture_count || !from ? matcher->capture_count : 1;
    luaL_checkstack(matcher->lua, count, "too many captures");
    for (int i = 0; i < count; i++)
        push_capture(matcher, i, from, to);
    return count;
}

static const char *match_plain(const struct matcher *matcher, const char *text, const char *needle,
                               size_t length)
{
    if (length > (size_t)(matcher->end - text))
        return NULL;
    size_t matched_bytes = 0;
    while (matched_bytes < length && text[matched_bytes] == needle[matched_bytes])
        matched_bytes++;
    script_charge_steps(1 + matched_bytes / 4);
    return matched_bytes == length ? text + length : NULL;
}

static int search(lua_State *lua, bool returns_position)
{
    struct matcher matcher;
    size_t length;
    init_pattern_matcher(&matcher, lua, 1);
    matcher.capture_count = 0;
    const char *pattern = luaL_checklstring(lua, 2, &length);
    int64_t size = matcher.end - matcher.start,
            first = script_to_integer(luaL_optnumber(lua, 3, 1));
    first = first < 0 ? first + size : first - 1;
    script_charge_steps(length / 4);
    bool plain = returns_position && (lua_toboolean(lua, 4) || !strpbrk(pattern, "^$*+?.([%-")),
         anchored = !plain && *pattern == '^';
    for (const char *text = matcher.start + (first < 0      ? 0
                                             : first > size ? size
                                                            : first);
         text <= matcher.end; text++) {
        const char *end = plain ? match_plain(&matcher, text, pattern, length)
                                : match_at(&matcher, text, pattern + anchored);
        if (end && !returns_position)
            return push_captures(&matcher, text, end);
        if (end) {
            lua_pushinteger(lua, text - matcher.start + 1);
            lua_pushinteger(lua, end - matcher.start);
            return 2 + push_captures(&matcher, NULL, NULL);
        }
        if (anchored)
            break;
    }
    lua_pushnil(lua);
    return 1;
}

static int find(lua_State *lua)
{
    return search(lua, true);
}

static int match(lua_State *lua)
{
    return search(lua, false);
}

/* The iterator of gmatch. Its upvalues are the text, the pattern and the offset at which to
 * resume. */
static int next_match(lua_State *lua)
{
    struct matcher matcher;
    init_pattern_matcher(&matcher, lua, lua_upvalueindex(1));
    for (const char *text = matcher.start + lua_tointeger(lua, lua_upvalueindex(3));
         text <= matcher.end; text++) {
        const char *end = match_at(&matcher, text, lua_tostring(lua, lua_upvalueindex(2)));
        if (end) {
            lua_pushinteger(lua, end - matcher.start + (end == text));
            lua_replace(lua, lua_upvalueindex(3));
            return push_captures(&matcher, text, end);
        }
    }
    return 0;
}

static int gmatch(lua_State *lua)
{
    luaL_checkstring(lua, 1);
    luaL_checkstring(lua, 2);
    lua_settop(lua, 2);
    lua_pushinteger(lua, 0);
    lua_pushcclosure(lua, next_match, 3);
    return 1;
}

static void add_template(const struct matcher *matcher, luaL_Buffer *out, const char *from,
                         const char *to)
{
    size_t length;
    const char *template = lua_tolstring(matcher->lua, 3, &length);
    script_charge_steps(length);
    for (size_t i = 0; i < length; i++) {
        bool escaped = template[i] == '%';
        i += escaped;
        if (!escaped || template[i] < '0' || template[i] > '9') {
            luaL_addchar(out, template[i]);
        } else if (template[i] == '0') {
            luaL_addlstring(out, from, (size_t)(to - from));
        } else {
            push_capture(matcher, template[i] - '1', from, to);
            luaL_addvalue(out);
        }
    }
}

static void add_replacement(const struct matcher *matcher, luaL_Buffer *out, const char *from,
                            const char *to)
{
    lua_State *lua = matcher->lua;
    if (lua_isstring(lua, 3)) {
        add_template(matcher, out, from, to);
        return;
    }
    if (lua_istable(lua, 3)) {
        push_capture(matcher, 0, from, to);
        lua_gettable(lua, 3);
    } else {
        lua_pushvalue(lua, 3);
        lua_call(lua, push_captures(matcher, from, to), 1);
    }
    if (!lua_toboolean(lua, -1)) {
        lua_pop(lua, 1);
        lua_pushlstring(lua, from, (size_t)(to - from));
    } else if (!lua_isstring(lua, -1)) {
        luaL_error(lua, "invalid replacement value (a %s)", luaL_typename(lua, -1));
    }
    luaL_addvalue(out);
}

static int gsub(lua_State *lua)
{
    struct matcher matcher;
    init_pattern_matcher(&matcher, lua, 1);
    const char *pattern = luaL_checkstring(lua, 2), *text = matcher.start;
    int max_count = luaL_optint(lua, 4, (int)(matcher.end - text) + 1), count = 0;
    bool anchored = *pattern == '^';
    luaL_argcheck(lua, lua_isstring(lua, 3) || lua_isfunction(lua, 3) || lua_istable(lua, 3), 3,
                  "string/function/table expected");
    luaL_Buffer out;
    luaL_buffinit(lua, &out);
    while (count < max_count) {
        const char *end = match_at(&matcher, text, pattern + anchored);
        if (end) {
            count++;
            add_replacement(&matcher, &out, text, end);
        }
        if (end && end > text)
            text = end;
        else if (text < matcher.end)
            luaL_addchar(&out, *text++);
        else
            break;
        if (anchored)
            break;
    }
    luaL_addlstring(&out, text, (size_t)(matcher.end - text));
    luaL_pushresult(&out);
    lua_pushinteger(lua, count);
    return 2;
}

void script_open_patterns(lua_State *lua)
{
    static const luaL_Reg functions[] = {{"find", find},    {"match", match}, {"gmatch", gmatch},
                                         {"gfind", gmatch}, {"gsub", gsub},   {NULL, NULL}};
    luaL_register(lua, "string", functions);
    lua_pop(lua, 1);
}
