/* Splits a statement into tokens, and prints errors as psql and the mysql client do. */
#include "sim/engine/ascii.h"
#include "sim/sql/console/internal.h"

#define NEAR_BYTES 80u /* How much of the input MySQL quotes after a syntax error. */

static bool is_letter(char c)
{
    return (ascii_lower(c) >= 'a' && ascii_lower(c) <= 'z') || c == '_' || (unsigned char)c >= 0x80;
}

bool console_equals_nocase(const char *a, size_t bytes, const char *b)
{
    for (size_t i = 0; i < bytes; i++)
        if (b[i] == 0 || ascii_lower(a[i]) != ascii_lower(b[i]))
            return false;
    return b[bytes] == 0;
}

/* Returns the length up to and including the closing quote, or 0 if there is none. A doubled
 * quote is an escaped quote. */
static size_t quoted_bytes(const char *at)
{
    for (size_t i = 1; at[i] != 0; i++)
        if (at[i] == at[0] && at[++i] != at[0])
            return i;
    return 0;
}

static struct token token_at(const struct console *tell, const char *at)
{
    static const char *const pairs[] = {"<>", "!=", "<=", ">=", "::", "@@", "\\G", "\\g"};
    struct token token = {TOKEN_SIGN, at, 1};
    if (*at == 0)
        return (struct token){TOKEN_END, at, 0};
    if (is_letter(*at) || ascii_is_digit(*at)) {
        token.type = ascii_is_digit(*at) ? TOKEN_NUMBER : TOKEN_WORD;
        while (ascii_is_digit(at[token.bytes]) || is_letter(at[token.bytes]))
            token.bytes++;
    } else if (*at == '\'' || *at == '"' || (*at == '`' && tell->mysql)) {
        size_t bytes = quoted_bytes(at);
        token.type = *at == '\'' || (*at == '"' && tell->mysql) ? TOKEN_STRING : TOKEN_NAME;
        token.type = bytes != 0 ? token.type : TOKEN_UNTERMINATED;
        token.bytes = bytes != 0 ? bytes : strlen(at);
    }
    for (size_t i = 0; i < sizeof pairs / sizeof pairs[0]; i++)
        if (strncmp(at, pairs[i], 2) == 0)
            token.bytes = 2;
    return token;
}

void console_next(struct console *tell)
{
    const char *at = tell->token.at + tell->token.bytes;
    tell->behind = at;
    at += strspn(at, " \t\r\n");
    if (strncmp(at, "--", 2) == 0)
        at += strlen(at);
    tell->token = token_at(tell, at);
}

bool console_is(const struct console *tell, const char *word)
{
    return console_equals_nocase(tell->token.at, tell->token.bytes, word);
}

bool console_is_listed(const char *name, const char *words)
{
    char word[CONSOLE_NAME_BYTES];
    while (text_list_next(&words, word, sizeof word))
        if (text_same_key(word, name))
            return true;
    return false;
}

bool console_is_one_of(const struct console *tell, const char *words)
{
    char word[32];
    while (text_list_next(&words, word, sizeof word))
        if (console_is(tell, word))
            return true;
    return false;
}

bool console_accept(struct console *tell, const char *words)
{
    const struct token first = tell->token;
    const char *behind = tell->behind;
    while (*words != 0) {
        char word[32] = "";
        size_t bytes = strcspn(words, " ");
        memcpy(word, words, bytes < sizeof word ? bytes : sizeof word - 1);
        if (!console_is(tell, word)) {
            tell->token = first;
            tell->behind = behind;
            return false;
        }
        console_next(tell);
        words += bytes + (words[bytes] == ' ');
    }
    return true;
}

bool console_expect(struct console *tell, const char *words)
{
    return console_accept(tell, words) || console_fail_syntax(tell);
}

bool console_expect_end(struct console *tell)
{
    tell->vertical = tell->mysql && tell->token.bytes == 2 && memcmp(tell->token.at, "\\G", 2) == 0;
    return tell->token.type == TOKEN_END || console_is(tell, ";") || console_is(tell, "\\g") ||
           console_fail_syntax(tell);
}

void token_text(const struct token *token, char *to, size_t capacity)
{
    bool quoted = token->type == TOKEN_STRING || token->type == TOKEN_NAME;
    size_t used = 0, i = quoted, end = token->bytes - quoted;
    for (; i < end && used + 1 < capacity; i++) {
        to[used++] = token->at[i];
        i += quoted && token->at[i] == token->at[0];
    }
    for (; used != 0 && i < end && ((unsigned char)token->at[i] & 0xC0) == 0x80; i--)
        used--; /* Do not cut a UTF-8 character in half. */
    to[used] = 0;
}

bool console_name(struct console *tell, char name[CONSOLE_NAME_BYTES])
{
    if (tell->token.type != TOKEN_WORD && tell->token.type != TOKEN_NAME)
        return console_fail_syntax(tell);
    token_text(&tell->token, name, CONSOLE_NAME_BYTES);
    for (char *c = name; *c != 0 && !tell->mysql && tell->token.type == TOKEN_WORD; c++)
        *c = ascii_lower(*c);
    console_next(tell);
    return true;
}

bool console_last_name(struct console *tell, char name[CONSOLE_NAME_BYTES])
{
    do {
        if (!console_name(tell, name))
            return false;
    } while (console_accept(tell, "."));
    return true;
}

size_t console_width(const char *words, size_t bytes)
{
    size_t width = 0;
    for (size_t i = 0; i < bytes && words[i] != 0; i++)
        width += ((unsigned char)words[i] & 0xC0) != 0x80;
    return width;
}

/* psql prints the line, with a caret under the error's position. */
static void append_error_position(const struct console *tell, const char *at)
{
    text_printf(tell->answer, "LINE 1: %s\n        ", tell->line);
    for (size_t i = console_width(tell->line, (size_t)(at - tell->line)); i != 0; i--)
        text_add_char(tell->answer, ' ');
    text_add(tell->answer, "^\n");
}

bool console_fail(struct console *tell, const char *at, const char *postgres, const char *mysql,
                  const char *a, const char *b)
{
    const char *const arguments[4] = {a, b, NULL, NULL};
    if (tell->failed)
        return false;
    tell->failed = true;
    text_add(tell->answer, tell->mysql ? "ERROR " : "ERROR:  ");
    text_add_template(tell->answer, tell->mysql ? mysql : postgres, arguments);
    text_add_char(tell->answer, '\n');
    if (at != NULL && !tell->mysql)
        append_error_position(tell, at);
    return false;
}

bool console_fail_lab(struct console *tell, const struct error_code *id, const char *word)
{
    if (tell->failed)
        return false;
    tell->failed = true;
    return error_set(&tell->error, id, 0, word, NULL, component_at(tell->world, tell->id)->name);
}

bool console_fail_syntax(struct console *tell)
{
    /* These keywords probably indicate valid SQL, so they are reported as not simulated instead
     * of as a syntax error. */
    static const char unsupported_keywords[] =
        "ANALYZE BETWEEN BINARY CALL CASE CHANGE COLUMNS COMMIT COPY CREATE DATABASES DELETE "
        "DESCRIBE DISTINCT ENGINE GRANTS INDEX WARNINGS "
        "EXCEPT EXISTS EXPLAIN FILTER FLUSH FOR GRANT HAVING INNER INSERT JOIN LEFT OFFSET OVER "
        "PURGE REINDEX RIGHT ROLLBACK SELECT START TRUNCATE UNION UPDATE USE VACUUM WITH";
    char near[NEAR_BYTES + 1];
    struct token word = tell->token;
    bool is_unsupported = console_is_one_of(tell, unsupported_keywords);
    word.type = TOKEN_SIGN;
    word.bytes = tell->mysql && !is_unsupported ? strlen(word.at) : word.bytes;
    token_text(&word, near, is_unsupported ? CONSOLE_NAME_BYTES : sizeof near);
    if (is_unsupported)
        return console_fail_lab(tell, ERROR_SQL_NOT_SIMULATED, near);
    return console_fail(tell, tell->token.at,
                        tell->token.type == TOKEN_END ? "syntax error at end of input"
                        : tell->token.type == TOKEN_UNTERMINATED
                            ? "unterminated quoted string at or near \"{0}\""
                            : "syntax error at or near \"{0}\"",
                        "1064 (42000): You have an error in your SQL syntax; check the manual that "
                        "corresponds to your {1} server version for the right syntax to use near "
                        "'{0}' at line 1",
                        near, tell->mariadb ? "MariaDB" : "MySQL");
}
