/* Explains errors that come from pasting.  See pasted.h. */
#include "lab/session/language/pasted.h"

#include <string.h>
#include <unictype.h>
#include <unistr.h>

#include "lab/base/errors.h"
#include "lab/base/words/printable.h"
#include "lab/session/language/language.h"
#include "sim/engine/str.h"

#define BYTE_ORDER_MARK "\xEF\xBB\xBF"
#define EMOJI_FIRST     0x2190 /* The arrows.  Only a few emoji have a lower code point. */

static bool is_hangul_syllable(ucs4_t code)
{
    return code >= 0xAC00 && code <= 0xD7A3;
}

/* Joiners and variation selectors are part of the emoji that they follow. */
static bool is_invisible_character(ucs4_t code, ucs4_t previous)
{
    if (code < 0xA0)
        return (code < ' ' && code != '\t' && code != '\r') || code >= 0x7F;
    if (code == 0x200D || uc_is_property_variation_selector(code))
        return previous < EMOJI_FIRST || is_hangul_syllable(previous);
    bool is_filler = code == 0x034F || code == 0x115F || code == 0x1160 || code == 0x2800 ||
                     code == 0x3164 || code == 0xFFA0;
    return is_filler || uc_is_general_category(code, UC_FORMAT);
}

/* Returns the error that the character at `at` would cause, or ERROR_NONE. */
static const struct error_code *diagnose_pasted_character(const char *at, ucs4_t code,
                                                          ucs4_t previous)
{
    if (strncmp(at, "\033[", 2) == 0 || strncmp(at, "^[[", 3) == 0)
        return ERROR_PASTED_COLOR;
    if (is_unicode_space(code))
        return ERROR_PASTED_SPACE;
    return is_invisible_character(code, previous) ? ERROR_PASTED_INVISIBLE : ERROR_NONE;
}

/* The word and byte stay, because they select the line of a route. */
static bool replace_with_paste_error(struct error *error, const struct error_code *id, ucs4_t code,
                                     uint32_t column)
{
    error->id = id;
    error->column = column;
    memset(error->arguments, 0, sizeof error->arguments);
    text_printf(&TEXT(error->arguments[0]), "U+%04X", (unsigned)code);
    return true;
}

const char *pasted_find_invisible(struct error *error, const char *text, size_t bytes)
{
    ucs4_t code = 0, previous = 0;
    for (const char *at = text, *end = text + bytes; at < end; previous = code) {
        const char *character = at;
        at += u8_mbtouc(&code, (const uint8_t *)at, (size_t)(end - at));
        if (code < 0x80)
            continue;

        const struct error_code *id = diagnose_pasted_character(character, code, previous);
        if (id) {
            *error = (struct error){0};
            replace_with_paste_error(error, id, code, 0);
            return character;
        }
    }
    return NULL;
}

/* A quoted sentence may contain anything, so quoted text counts only in the word that failed. */
static bool diagnose_pasted_line(struct error *error, const char *line, uint32_t failed_column,
                                 enum pasted_syntax syntax)
{
    bool is_quoted = false, is_escaped = false, is_commands = syntax != PASTED_MARKDOWN;
    uint32_t column = 1, word_column = 1;
    struct error in_quotes = {0};
    ucs4_t code = 0, previous = 0;
    for (int bytes; (bytes = u8_strmbtouc(&code, (const uint8_t *)line)) > 0 && code != '\n';
         line += bytes, column++, previous = code) {
        bool is_blank = is_commands && !is_quoted && language_blank_bytes(line) > 0;
        if (is_commands && !is_quoted && code == '#')
            break;
        if (is_blank && in_quotes.id && failed_column < column)
            break;
        if (is_blank) {
            in_quotes.id = ERROR_NONE;
            word_column = column + 1;
            continue;
        }
        if (is_commands && !is_escaped && (code == '"' || code == 0x201C || code == 0x201D))
            is_quoted = !is_quoted;
        is_escaped = is_quoted && !is_escaped && code == '\\';
        const struct error_code *id = diagnose_pasted_character(line, code, previous);
        if (id && !is_quoted)
            return replace_with_paste_error(error, id, code, column);
        if (id && !in_quotes.id && failed_column >= word_column) {
            in_quotes = *error;
            replace_with_paste_error(&in_quotes, id, code, column);
        }
    }
    if (in_quotes.id)
        *error = in_quotes;
    return in_quotes.id != ERROR_NONE;
}

bool diagnose_paste_error_in_line(struct error *error, const struct command *command,
                                  const char *source, enum pasted_syntax syntax)
{
    uint32_t number = language_line(command, error);
    if (!error->id || error->id == ERROR_BAD_UTF8 || error->id == ERROR_ZERO_BYTE)
        return false;
    if (number > 0 && strncmp(source, BYTE_ORDER_MARK, strlen(BYTE_ORDER_MARK)) == 0)
        source += strlen(BYTE_ORDER_MARK);
    for (uint32_t i = 1; i < number; i++) {
        source += strcspn(source, "\n");
        source += *source == '\n';
    }
    size_t indent = strspn(source, " \t");
    bool is_fence = str_match_prefix(source + indent, "```|~~~") > 0;
    if (is_fence && (syntax == PASTED_WORLD || number == 1))
        return replace_with_paste_error(error, ERROR_PASTED_FENCE, 0, (uint32_t)indent + 1);
    return diagnose_pasted_line(error, source, language_column(command, error), syntax);
}

bool diagnose_paste_error_in_arguments(struct error *error)
{
    for (size_t i = 0; i < sizeof error->arguments / sizeof *error->arguments; i++) {
        struct error found = *error;
        if (diagnose_pasted_line(&found, error->arguments[i], 0, PASTED_COMMANDS)) {
            found.column = error->column;
            *error = found;
            return true;
        }
    }
    return false;
}
