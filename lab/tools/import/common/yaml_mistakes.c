/* Finds other encodings, tabs, pasted characters and Markdown fences in YAML. */
#include "lab/tools/import/common/yaml_mistakes.h"

#include <string.h>
#include <unistr.h>

#include "lab/base/errors.h"
#include "lab/base/words/utf8.h"
#include "lab/base/words/words.h"
#include "lab/session/language/pasted.h"
#include "lab/tools/import/common/kinds.h"

/* Returns a pasted space where YAML needs a real one: in the indentation, after a dash or after the
 * key's colon.  Elsewhere it is part of a value. */
static const char *find_pasted_space(const char *line)
{
    const char *at = line + strspn(line, " -");
    if (pasted_space_bytes(at))
        return at;
    at += strcspn(at, ": #\"'\n");
    return *at == ':' && pasted_space_bytes(at + 1) ? at + 1 : NULL;
}

static bool set_mistake(struct error *error, const struct error_code *id, uint32_t number,
                        const char *line, const char *at)
{
    char name[16];
    ucs4_t code = 0;
    (void)u8_strmbtouc(&code, (const uint8_t *)at);
    text_printf(&TEXT(name), "U+%04X", (unsigned)code);
    error_set(error, id, 0, name);
    error->line = number;
    error->column = 1 + utf8_count(line, (size_t)(at - line));
    return true;
}

/* Whether the rest of the line, without its comment, ends with `|` or `>` and their modifiers. */
static bool starts_block_scalar(const char *line)
{
    size_t bytes = strcspn(line, "#\r\n");
    while (bytes > 0 && strchr(" +-123456789", line[bytes - 1]))
        bytes--;
    return bytes > 0 && strchr("|>", line[bytes - 1]);
}

static bool find_encoding_mistake(const char *text, struct error *error)
{
    const char *invalid = (const char *)u8_check((const uint8_t *)text, strlen(text));
    if (!invalid)
        return false;

    const char *line = invalid;
    while (line > text && line[-1] != '\n')
        line--;
    return set_mistake(error, ERROR_BAD_UTF8, import_line_number(text, invalid), line, invalid);
}

static bool find_key_mistake(const char *line, uint32_t number, struct error *error)
{
    const size_t bytes = strcspn(line, ":=#\"'\n");
    if (line[bytes] != ':')
        return false;

    struct error found;
    const char *at = pasted_find_invisible(&found, line, bytes);
    return at && found.id == ERROR_PASTED_INVISIBLE &&
           set_mistake(error, found.id, number, line, at);
}

bool yaml_mistake_find(const char *text, uint32_t failed_line, struct error *error)
{
    if (find_encoding_mistake(text, error))
        return true;

    const char *line;
    size_t bytes, block_indent = SIZE_MAX; /* Deeper lines are the text of a block scalar. */
    for (uint32_t number = 1;
         (!failed_line || number <= failed_line) && (line = import_line(&text, &bytes)) != NULL;
         number++) {
        size_t indent = strspn(line, " ");
        const char *first = line + indent, *tab = line + strspn(line, " -");
        if (number == failed_line && *tab == '\t')
            return set_mistake(error, ERROR_YAML_TAB, number, line, tab);
        if (indent >= bytes || indent > block_indent)
            continue;
        if (failed_line && (strncmp(first, "```", 3) == 0 || strncmp(first, "~~~", 3) == 0))
            return set_mistake(error, ERROR_YAML_FENCE, number, line, first);
        const char *space = find_pasted_space(line);
        if (space)
            return set_mistake(error, ERROR_YAML_SPACE, number, line, space);
        if (find_key_mistake(line, number, error))
            return true;
        block_indent = starts_block_scalar(line) ? indent : SIZE_MAX;
    }
    return false;
}
