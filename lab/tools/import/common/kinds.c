/* Helpers that all import formats share for reporting errors, scanning text and choosing names. */
#include <string.h>
#include <strings.h>
#include <sys/stat.h>
#include <unistr.h>

#include "lab/base/errors.h"
#include "lab/base/files/alloc.h"
#include "lab/base/words/printable.h"
#include "lab/base/words/secrets.h"
#include "lab/cli/batch.h"
#include "lab/session/language/pasted.h"
#include "lab/tools/import/common/plan.h"
#include "lab/tools/import/common/project.h"
#include "sim/engine/ascii.h"

#define MAX_IMPORT_LINE_BYTES (1 << 20)

void import_report_error(struct import *import, uint32_t line, uint32_t column,
                         const struct error *error)
{
    struct error located = *error;
    located.line = line;
    located.column = column;
    if (import_has(error->arguments[0], "pas|pwd|secret|token|auth") && error->id != ERROR_NO_FILE)
        name_without_value_append(&TEXT_CLEARED(located.arguments[0]), error->arguments[0]);
    batch_error(import->file, NULL, &located, import->language);
    import->error_count++;
}

void import_reject(struct import *import, uint32_t line, const struct error_code *id,
                   const char *argument)
{
    struct error error;
    error_set(&error, id, 0, argument);
    import_report_error(import, line, 1, &error);
}

void import_report_empty(struct import *import, const char *example)
{
    import_reject(import, 1, ERROR_IMPORT_EMPTY, example);
}

static void add_remark(struct import *import, enum remark_type type, uint32_t line,
                       const char *name, const char *reason)
{
    struct remarks *remarks = &import->facts.remarks[type];
    char safe_name[2048];
    name_without_value_append(&TEXT_CLEARED(safe_name), name);
    *ARRAY_PUSH(remarks->rows, remarks->count) =
        (struct remark){.file = make_printable(xstrdup(import->file)),
                        .name = make_printable(xstrdup(safe_name)),
                        .reason = make_printable(xstrdup(reason)),
                        .line = line};
}

void import_skip_line(struct import *import, uint32_t line, const char *name, const char *reason)
{
    /* Such a setting looks right, so calling it unknown would not help. */
    struct error invisible;
    char sentence[256];
    if (pasted_find_invisible(&invisible, name, strcspn(name, " ="))) {
        error_add(&TEXT_CLEARED(sentence), &invisible, import->language);
        reason = sentence;
    }

    add_remark(import, REMARK_OMITTED, line, name, reason);
}

void import_note_changed_line(struct import *import, uint32_t line, const char *name,
                              const char *reason)
{
    add_remark(import, REMARK_CHANGED, line, name, reason);
}

/* --- Text ------------------------------------------------------------------------------------- */

bool import_is_file(struct import *import, const char *path)
{
    struct stat status;
    return stat(path, &status) == 0 && S_ISREG(status.st_mode) &&
           !import_skips_link(import, path) &&
           (!import->project || path_is_below(import->project->root, path));
}

static bool report_text_error(struct import *import, const struct error_code *id, uint32_t line,
                              uint32_t column, const char *limit)
{
    struct error error;
    error_set(&error, id, 0, limit);
    import_report_error(import, line, column, &error);
    return false;
}

bool import_validate_text(struct import *import, char *text, size_t bytes)
{
    bool is_invalid_utf8 = u8_check((const uint8_t *)text, bytes) != NULL;
    const char *begin = text;
    uint32_t line = 1;
    for (char *at = text; at < text + bytes; at++) {
        if (*at == '\n') {
            begin = at + 1;
            line++;
        }
        if (*at == 0)
            return report_text_error(import, ERROR_ZERO_BYTE, line, (uint32_t)(at - begin) + 1,
                                     NULL);
        if (at - begin == MAX_IMPORT_LINE_BYTES)
            return report_text_error(import, ERROR_LINE_HUGE, line, 1, "1 MiB");
        if (is_invalid_utf8 && (unsigned char)*at >= 0x80)
            *at = '?';
    }
    return true;
}

const char *import_line(const char **at, size_t *bytes)
{
    const char *line = *at;
    if (*line == 0)
        return NULL;
    *bytes = strcspn(line, "\n");
    *at = line + *bytes + (line[*bytes] != 0);
    *bytes -= *bytes > 0 && line[*bytes - 1] == '\r';
    return line;
}

uint32_t import_line_number(const char *text, const char *at)
{
    uint32_t line = 1;
    for (; text < at; text++)
        line += *text == '\n';
    return line;
}

static bool contains_any_word(const char *text, const char *words, bool whole_word)
{
    while (*words) {
        size_t bytes = strcspn(words, "|");
        for (const char *at = text; *at; at++)
            if (strncasecmp(at, words, bytes) == 0 &&
                (!whole_word ||
                 ((at == text || !ascii_is_letter(at[-1])) && !ascii_is_letter(at[bytes]))))
                return true;
        words += bytes + (words[bytes] != 0);
    }
    return false;
}

bool import_has(const char *text, const char *words)
{
    return contains_any_word(text, words, false);
}

bool import_has_word(const char *text, const char *words)
{
    return contains_any_word(text, words, true);
}

bool import_placeholder(const char *word, char default_value[64])
{
    const char *minus = strchr(word, '-'), *end = strchr(word, '}');
    bool variable = word[0] == '$' && (word[1] == '{' || word[1] == '_' || (word[1] | 32) >= 'a');
    default_value[0] = 0;
    if (variable && word[1] == '{' && minus && end > minus)
        snprintf(default_value, 64, "%.*s", (int)(end - minus - 1), minus + 1);
    return variable || strncmp(word, "{{", 2) == 0;
}

void import_name(char name[32], const char *from, const char *fallback, unsigned number)
{
    char digits[12] = "";
    size_t used = 0;
    if (number > 1)
        snprintf(digits, sizeof digits, "-%u", number);
    for (; *from && used + strlen(digits) < 31; from++) {
        char c = *from;
        if (c >= 'A' && c <= 'Z')
            c = (char)(c - 'A' + 'a');
        bool letter = c >= 'a' && c <= 'z', digit = c >= '0' && c <= '9';
        if (letter || (digit && used > 0))
            name[used++] = c;
        else if (used > 0 && name[used - 1] != '-')
            name[used++] = '-';
    }
    while (used > 0 && name[used - 1] == '-')
        used--;
    name[used] = 0;
    snprintf(name + used, 32 - used, "%s%s", used > 0 ? "" : fallback, digits);
}
