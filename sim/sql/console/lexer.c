/* Splits a statement into tokens, and prints errors as psql and the mysql client do. */
#include "sim/engine/ascii.h"
#include "sim/sql/console/console.h"
#include "sim/sql/console/internal.h"

#define NEAR_BYTES 80u /* How much of the input MySQL quotes after a syntax error. */

static bool is_letter(char c)
{
    return (ascii_lower(c) >= 'a' && ascii_lower(c) <= 'z') || c == '_' || (unsigned char)c >= 0x80;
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

static struct token token_at(const struct console *console, const char *at)
{
    static const char *const two_char_symbols[] = {
        "<>", "!=", "<=", ">=", "::", "@@", "\\G", "\\g"};
    struct token token = {TOKEN_SYMBOL, at, 1};
    if (*at == 0)
        return (struct token){TOKEN_END, at, 0};
    if (is_letter(*at) || ascii_is_digit(*at)) {
        token.type = ascii_is_digit(*at) ? TOKEN_NUMBER : TOKEN_WORD;
        while (ascii_is_digit(at[token.bytes]) || is_letter(at[token.bytes]))
            token.bytes++;
    } else if (*at == '\'' || *at == '"' || (*at == '`' && console->mysql)) {
        size_t bytes = quoted_bytes(at);
        token.type = *at == '\'' || (*at == '"' && console->mysql) ? TOKEN_STRING : TOKEN_NAME;
        token.type = bytes != 0 ? token.type : TOKEN_UNTERMINATED;
        token.bytes = bytes != 0 ? bytes : strlen(at);
    }
    for (size_t i = 0; i < sizeof two_char_symbols / sizeof two_char_symbols[0]; i++)
        if (strncmp(at, two_char_symbols[i], 2) == 0)
            token.bytes = 2;
    return token;
}

static const char *skip_blanks_and_comments(const struct console *console, const char *at)
{
    at += strspn(at, " \t\r\n");
    while (strncmp(at, "/*", 2) == 0 && strstr(at + 2, "*/") != NULL) {
        at = strstr(at + 2, "*/") + 2;
        at += strspn(at, " \t\r\n");
    }
    if (strncmp(at, "--", 2) == 0 || (*at == '#' && console->mysql))
        return at + strlen(at);
    return at;
}

void console_next(struct console *console)
{
    console->previous_end = console->token.at + console->token.bytes;
    console->token = token_at(console, skip_blanks_and_comments(console, console->previous_end));
}

bool console_is(const struct console *console, const char *word)
{
    return str_span_is_nocase(console->token.at, console->token.bytes, word);
}

bool console_is_one_of(const struct console *console, const char *words)
{
    char word[32];
    while (text_list_next(&words, word, sizeof word))
        if (console_is(console, word))
            return true;
    return false;
}

bool console_accept(struct console *console, const char *words)
{
    const struct token first = console->token;
    const char *previous_end = console->previous_end;
    while (*words != 0) {
        char word[32] = "";
        size_t bytes = strcspn(words, " ");
        memcpy(word, words, bytes < sizeof word ? bytes : sizeof word - 1);
        if (!console_is(console, word)) {
            console->token = first;
            console->previous_end = previous_end;
            return false;
        }
        console_next(console);
        words += bytes + (words[bytes] == ' ');
    }
    return true;
}

bool console_expect(struct console *console, const char *words)
{
    return console_accept(console, words) || console_fail_syntax(console);
}

bool console_expect_end(struct console *console)
{
    console->vertical =
        console->mysql && console->token.bytes == 2 && memcmp(console->token.at, "\\G", 2) == 0;
    return console->token.type == TOKEN_END || console_is(console, ";") ||
           console_is(console, "\\g") || console_fail_syntax(console);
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

bool console_parse_name(struct console *console, char name[CONSOLE_NAME_BYTES])
{
    if (console->token.type != TOKEN_WORD && console->token.type != TOKEN_NAME)
        return console_fail_syntax(console);
    token_text(&console->token, name, CONSOLE_NAME_BYTES);
    for (char *c = name; *c != 0 && !console->mysql && console->token.type == TOKEN_WORD; c++)
        *c = ascii_lower(*c);
    console_next(console);
    return true;
}

bool console_parse_qualified_name(struct console *console, char name[CONSOLE_NAME_BYTES])
{
    do {
        if (!console_parse_name(console, name))
            return false;
    } while (console_accept(console, "."));
    return true;
}

size_t console_width(const char *text, size_t bytes)
{
    size_t width = 0;
    for (size_t i = 0; i < bytes && text[i] != 0; i++)
        width += ((unsigned char)text[i] & 0xC0) != 0x80;
    return width;
}

/* psql prints the line, with a caret under the error's position. */
static void append_error_position(const struct console *console, const char *at)
{
    text_printf(console->output, "LINE 1: %s\n        ", console->line);
    for (size_t i = console_width(console->line, (size_t)(at - console->line)); i != 0; i--)
        text_add_char(console->output, ' ');
    text_add(console->output, "^\n");
}

bool console_fail(struct console *console, const char *at, const char *postgres, const char *mysql,
                  const char *a, const char *b)
{
    const char *const arguments[4] = {a, b, NULL, NULL};
    if (console->failed)
        return false;
    console->failed = true;
    text_add(console->output, console->mysql ? "ERROR " : "ERROR:  ");
    text_add_template(console->output, console->mysql ? mysql : postgres, arguments);
    text_add_char(console->output, '\n');
    if (at != NULL && !console->mysql)
        append_error_position(console, at);
    return false;
}

const struct error_code mysql_not_simulated = {
    .message = {
        {"`{0}` is not simulated; use SHOW PROCESSLIST|STATUS|VARIABLES, KILL, or SELECT from "
         "information_schema.innodb_trx or sys.innodb_lock_waits",
         "`{0}` 구문은 지원하지 않습니다. SHOW PROCESSLIST|STATUS|VARIABLES, KILL을 쓰거나 "
         "information_schema.innodb_trx, sys.innodb_lock_waits를 조회하세요"}}};

bool console_fail_unsupported(struct console *console, const struct error_code *id,
                              const char *word)
{
    if (console->failed)
        return false;
    console->failed = true;
    if (console->mysql && id == ERROR_SQL_NOT_SIMULATED) /* A drill has no `help tell`. */
        id = &mysql_not_simulated;
    return error_set(&console->error, id, 0, word, NULL,
                     component_at(console->world, console->id)->name);
}

bool console_fail_invalid(struct console *console)
{
    char near[NEAR_BYTES + 1];
    struct token word = console->token;
    word.type = TOKEN_SYMBOL;
    word.bytes = console->mysql ? strlen(word.at) : word.bytes;
    token_text(&word, near, sizeof near);
    return console_fail(console, console->token.at,
                        console->token.type == TOKEN_END ? "syntax error at end of input"
                        : console->token.type == TOKEN_UNTERMINATED
                            ? "unterminated quoted string at or near \"{0}\""
                            : "syntax error at or near \"{0}\"",
                        "1064 (42000): You have an error in your SQL syntax; check the manual that "
                        "corresponds to your {1} server version for the right syntax to use near "
                        "'{0}' at line 1",
                        near, console->mariadb ? "MariaDB" : "MySQL");
}
