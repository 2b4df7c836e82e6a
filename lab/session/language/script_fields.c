/* Reads `field` lines, and expands a script. See script_fields.h. */
#include "lab/session/language/script_fields.h"

#include <stdlib.h>
#include <string.h>

#include "lab/base/files/alloc.h"
#include "lab/base/words/utf8.h"
#include "lab/base/words/words.h"
#include "lab/session/language/script.h"
#include "lab/session/language/text_file.h"
#include "sim/engine/ascii.h"

#define LABEL_MAX_CELLS 24

/* --- Values ----------------------------------------------------------------------------------- */

struct quantity script_field_get_quantity(const struct script_field *field, int64_t value)
{
    struct quantity quantity = {.number = (double)value};
    quantity.bytes = field->unit && field->unit->kept == UNIT_SIZE;
    quantity.time = field->unit && field->unit->kept == UNIT_DURATION;
    if (field->is_per_second) {
        quantity.number /= (double)SECOND_NS;
        quantity.time--;
    }
    return quantity;
}

void script_field_append_value(struct text *to, const struct script_field *field,
                               enum language language)
{
    quantity_append_readable(to, script_field_get_quantity(field, field->value), language);
}

int script_fields_find(const struct script_fields *fields, const char *name, size_t bytes)
{
    for (int i = 0; i < fields->count; i++)
        if (strlen(fields->items[i].name) == bytes &&
            memcmp(fields->items[i].name, name, bytes) == 0)
            return i;
    return -1;
}

bool script_fields_are_default(const struct script_fields *fields)
{
    for (int i = 0; i < fields->count; i++)
        if (fields->items[i].value != fields->items[i].default_value)
            return false;
    return true;
}

void script_fields_append_changes(struct text *to, const struct script_fields *fields,
                                  char separator)
{
    for (int i = 0; i < fields->count; i++) {
        struct script_field field = fields->items[i];
        if (field.value == field.default_value)
            continue;
        field.is_per_second = false; /* A slash would have to be escaped in some chats. */
        text_printf(to, "%c%s=", separator, field.name);
        quantity_append_exact(to, script_field_get_quantity(&field, field.value));
    }
}

bool script_fields_parse_changes(struct script_fields *fields, const char *changes, char separator)
{
    const char separators[] = {separator, 0};
    char *copy = xstrdup(changes);
    bool is_valid = true;
    for (char *rest = copy; rest && is_valid;) {
        char *value = strsep(&rest, separators);
        if (!value[0])
            continue;
        const char *name = strsep(&value, "=");
        int index = script_fields_find(fields, name, strlen(name));
        is_valid =
            value && index >= 0 &&
            script_field_parse(&fields->items[index], value, LANGUAGE_EN, &(struct error){0});
    }
    free(copy);
    return is_valid;
}

/* --- `field` lines ---------------------------------------------------------------------------- */

static bool read_field_name(const struct script_fields *fields, struct script_field *field,
                            const char *name, struct error *error)
{
    size_t bytes = strspn(name, "abcdefghijklmnopqrstuvwxyz0123456789_");
    if (name[0] < 'a' || name[bytes] || bytes >= sizeof field->name ||
        word_listed(name, "min max question"))
        return error_set(error, ERROR_FIELD_NAME, 1, name);
    if (script_fields_find(fields, name, bytes) >= 0)
        return error_set(error, ERROR_LESSON_TWICE, 1, name);
    memcpy(field->name, name, bytes + 1);
    return true;
}

static bool read_field_label(char label[SCRIPT_FIELD_LABEL_BYTES], const struct command *line,
                             uint16_t word, const char *text, struct error *error)
{
    if (!text[0] || !line->words[word].quoted)
        return error_set(error, ERROR_EXPLORE_LABEL, word, SCRIPT_FIELD_USAGE);
    if (text_cells(text, strlen(text)) > LABEL_MAX_CELLS ||
        strlen(text) >= SCRIPT_FIELD_LABEL_BYTES)
        return error_set(error, ERROR_EXPLORE_LONG, word, GROUPED(LABEL_MAX_CELLS));
    memcpy(label, text, strlen(text) + 1);
    return true;
}

/* The way the default is written decides the field's unit. */
static bool read_field_numbers(struct script_field *field, const char *default_text,
                               const char *range)
{
    char unit[SCRIPT_FIELD_VALUE_BYTES] = "", min[SCRIPT_FIELD_VALUE_BYTES] = "";
    const char *suffix = default_text + strspn(default_text, "0123456789,."),
               *dots = strstr(range, "..");
    text_add_bytes(&TEXT(unit), suffix, strcspn(suffix, "/"));
    text_add_bytes(&TEXT(min), range, dots ? (size_t)(dots - range) : 0);
    field->unit = amount_find_unit(unit);
    field->is_per_second = strchr(suffix, '/') != NULL;
    if (field->unit && field->unit->kept != UNIT_SIZE &&
        (field->unit->kept != UNIT_DURATION || field->is_per_second))
        return false;
    if (!dots || !script_field_read_value(field, default_text, &field->default_value) ||
        !script_field_read_value(field, min, &field->min) ||
        !script_field_read_value(field, dots + 2, &field->max))
        return false;
    field->value = field->default_value;
    return field->min <= field->value && field->value <= field->max;
}

static bool read_field_line(struct script_fields *fields, const struct command *line,
                            struct error *error)
{
    struct script_field field = {0};
    const char *korean = command_word(line, 3);
    bool has_korean = strncmp(korean, "ko=", strlen("ko=")) == 0;
    uint16_t first = has_korean ? 4 : 3;
    if (fields->count == SCRIPT_FIELDS_MAX)
        return error_set(error, ERROR_LESSON_MOST, 0, "field", GROUPED(SCRIPT_FIELDS_MAX));
    if (line->count < first + 2)
        return error_set(error, ERROR_MISSING_WORD, (uint16_t)(line->count - 1),
                         command_word(line, line->count - 1U), SCRIPT_FIELD_USAGE);
    if (line->count > first + 2)
        return error_set(error, ERROR_EXTRA_WORD, (uint16_t)(first + 2),
                         command_word(line, first + 2U), SCRIPT_FIELD_USAGE);
    if (!read_field_name(fields, &field, command_word(line, 1), error) ||
        !read_field_label(field.labels[LANGUAGE_EN], line, 2, command_word(line, 2), error) ||
        !read_field_label(field.labels[LANGUAGE_KO], line, (uint16_t)(first - 1),
                          has_korean ? korean + strlen("ko=") : command_word(line, 2), error))
        return false;
    if (!read_field_numbers(&field, command_word(line, first), command_word(line, first + 1U))) {
        char text[sizeof error->arguments[0]] = "";
        text_printf(&TEXT(text), "%s %s", command_word(line, first),
                    command_word(line, first + 1U));
        return error_set(error, ERROR_FIELD_RANGE, first, text);
    }
    fields->items[fields->count++] = field;
    return true;
}

static const char *find_line_end(const char *line, const char *end)
{
    const char *found = memchr(line, '\n', (size_t)(end - line));
    return found ? found : end;
}

/* An indented line is a step of a route, so only a line that starts with the word counts. */
bool script_fields_read(struct script_fields *fields, const char *script, size_t bytes,
                        struct error *error)
{
    static const char keyword[] = "field ";
    const char *end = script + bytes;
    fields->count = 0;
    for (uint32_t number = 1; script < end; number++) {
        size_t length = (size_t)(find_line_end(script, end) - script);
        if (length >= strlen(keyword) && memcmp(script, keyword, strlen(keyword)) == 0) {
            struct command line;
            char *text = xstrndup(script, length);
            text[strcspn(text, "\r")] = 0;
            bool is_valid =
                language_split(&line, text, number, error) && read_field_line(fields, &line, error);
            free(text);
            if (!is_valid) {
                error->column = language_column(&line, error);
                error->line = number;
                return false;
            }
        }
        script += length < (size_t)(end - script) ? length + 1 : length;
    }
    return true;
}

/* --- Expansion -------------------------------------------------------------------------------- */

/* Recognizes the inside of ${REDIS_HOST}, ${redis.host} and ${port:6379}. A plain lowercase word
 * may be a misspelled field, so it remains an error. */
static bool is_spring_placeholder(const char *name, const char *end)
{
    bool is_foreign = false;
    if (name == end || !ascii_is_letter(*name))
        return false;
    for (const char *at = name; at < end; at++) {
        if (*at == ':' || *at == '}')
            return is_foreign || *at == ':';
        if (!ascii_is_letter(*at) && !strchr("0123456789_.-", *at))
            return false;
        /* In ${ram-1.5GB}, the point and the capitals belong to a number. */
        if (at > name && at[-1] == '-' && !ascii_is_letter(*at) && !is_foreign)
            return false;
        is_foreign |= *at == '.' || (*at >= 'A' && *at <= 'Z');
    }
    return false;
}

static bool starts_expression(const char *at, const char *end)
{
    return end - at >= 2 && at[0] == '$' && at[1] == '{';
}

static bool expand_line(struct text *to, const struct script_fields *fields, const char *line,
                        const char *end, struct error *error)
{
    bool is_comment = false, is_quoted = false, is_escaped = false;
    for (const char *at = line; at < end; at++) {
        is_quoted ^= *at == '"' && !is_escaped;
        is_comment |= *at == '#' && !is_quoted && (at == line || at[-1] == ' ' || at[-1] == '\t');
        bool is_text = is_comment || is_escaped || !starts_expression(at, end) ||
                       (is_quoted && is_spring_placeholder(at + 2, end));
        is_escaped = *at == '\\' && !is_escaped && !is_comment;
        if (is_escaped && starts_expression(at + 1, end))
            continue;
        if (is_text) {
            text_add_char(to, *at);
            continue;
        }
        const char *close = memchr(at, '}', (size_t)(end - at));
        struct quantity quantity;
        if (!close || !script_expression_evaluate(fields, at + 2, (size_t)(close - at - 2),
                                                  &quantity, NULL)) {
            char expression[sizeof error->arguments[0]] = "";
            text_add_bytes(&TEXT(expression), at, (size_t)((close ? close + 1 : end) - at));
            error_set(error, ERROR_FIELD_EXPRESSION, 0, expression);
            error->column = 1 + utf8_count(line, (size_t)(at - line));
            return false;
        }
        quantity_append_exact(to, quantity);
        at = close;
    }
    return true;
}

char *script_fields_expand(const struct script_fields *fields, const char *script, size_t bytes,
                           struct error *error)
{
    const char *end = script + bytes;
    size_t capacity = bytes + 1;
    if (!text_file_check_no_nul(script, bytes, error))
        return NULL;
    for (const char *at = script; at < end; at++)
        capacity += *at == '$' ? SCRIPT_FIELD_VALUE_BYTES : 0;
    struct text expanded = {xcalloc(capacity, 1), capacity, 0, false};
    for (uint32_t number = 1; script < end; number++) {
        const char *line_end = find_line_end(script, end);
        line_end += line_end < end;
        if (!expand_line(&expanded, fields, script, line_end, error)) {
            error->line = number;
            free(expanded.at);
            return NULL;
        }
        script = line_end;
    }
    return expanded.at;
}
