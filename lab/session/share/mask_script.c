/* Masks the names, strings, numbers and comments of a Lua script. */
#include "lab/session/share/mask_script.h"

#include <string.h>

#include "sim/engine/ascii.h"
#include "sim/redis/script_engine.h"

/* A number with at most two significant digits, such as 30000, is too simple to be a secret. */
static bool is_round_number(const char *at, size_t bytes)
{
    const size_t sign = bytes > 1 && at[0] == '-';
    for (size_t i = sign; i < bytes; i++)
        if (!ascii_is_digit(at[i]) || (i >= sign + 2 && at[i] != '0'))
            return false;
    return true;
}

void mask_script_argument(struct placeholders *table, char *at, size_t bytes)
{
    if (!is_round_number(at, bytes) && !placeholders_is_keyword(table, at, bytes))
        mask_value(table, at, bytes);
}

static bool is_lua_word_byte(char byte)
{
    return ascii_is_alnum(byte) || byte == '_' || (unsigned char)byte > 127;
}

/* Each of the following functions masks the token at `at`, and returns the end of that token. */

static char *mask_lua_word(struct placeholders *table, char *at, const char *end)
{
    size_t bytes = 0;
    while (at + bytes < end && is_lua_word_byte(at[bytes]))
        bytes++;
    if (ascii_is_digit(*at) && strspn(at, "0123456789") < bytes)
        memset(at, '1', bytes); /* Letters would not be a number, as 0xff and 1e3 are. */
    else
        mask_script_argument(table, at, bytes);
    return at + bytes;
}

static char *mask_lua_string(struct placeholders *table, char *at, char *end)
{
    char *close = at + 1;
    while (close < end && *close != *at)
        close += 1 + (*close == '\\' && close + 1 < end);
    const size_t bytes = (size_t)(close - at - 1);
    const bool is_format = at[1] == '%' && bytes <= strlen("%.2f");
    if (!is_format)
        mask_script_argument(table, at + 1, bytes);
    return close + (close < end);
}

static char *mask_lua_long_string(struct placeholders *table, char *at, char *end)
{
    char *close = memmem(at, (size_t)(end - at), "]]", 2);
    if (!close)
        close = end;
    mask_script_argument(table, at + 2, (size_t)(close - at - 2));
    return close;
}

static char *mask_lua_comment(char *at, const char *end)
{
    for (at += 2; at < end && *at != '\n'; at++)
        *at = ' ';
    return at;
}

/* The flags in a first line such as "#!lua flags=no-writes" decide where the script may run. */
static size_t shebang_bytes(const char *at)
{
    static const char prefix[] = "#!lua flags=";
    if (strncmp(at, prefix, strlen(prefix)) != 0)
        return strncmp(at, "#!lua", strlen("#!lua")) == 0 ? strlen("#!lua") : 0;
    return strlen(prefix) + strspn(at + strlen(prefix), "abcdefghijklmnopqrstuvwxyz-,");
}

void mask_script(struct placeholders *table, char *at, size_t bytes)
{
    char original[SHA1_HEX_BYTES + 1], masked[SHA1_HEX_BYTES + 1], *end = at + bytes;
    sha1_hex(at, (uint32_t)bytes, original);
    for (char *next = at + shebang_bytes(at); next < end;) {
        if (is_lua_word_byte(*next))
            next = mask_lua_word(table, next, end);
        else if (*next == '"' || *next == '\'')
            next = mask_lua_string(table, next, end);
        else if (strncmp(next, "[[", 2) == 0)
            next = mask_lua_long_string(table, next, end);
        else if (strncmp(next, "--", 2) == 0 && strncmp(next, "--[[", 4) != 0)
            next = mask_lua_comment(next, end);
        else
            next++;
    }
    sha1_hex(at, (uint32_t)bytes, masked);
    placeholders_add_sha1(table, original, masked);
}
