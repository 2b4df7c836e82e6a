/* Parses, validates and writes the settings that configuration files give to one component. */
#include "lab/import/common/component_settings.h"

#include <stdlib.h>
#include <string.h>

#define LINE_BYTES 1024

static const struct parameter *row_of(const struct given *given, const char *name)
{
    const struct kind *kind = catalog[given->kind];
    int row = parameter_find(kind, name);
    return row >= 0 && kind->parameters[row].unit != UNIT_TEXT ? &kind->parameters[row] : NULL;
}

static bool is_valid_setting_value(const struct parameter *row, const char *value)
{
    struct error error;
    uint64_t number;
    return !strpbrk(value, " \t\n\"#") && parameter_parse(NULL, row, value, &number, &error);
}

/* Converts a value to the lab's syntax. For example, ON becomes on, and MySQL's 256M becomes
 * 256MiB. */
static void convert_to_lab_syntax(const struct parameter *row, const char *value,
                                  struct text *words)
{
    size_t digits = strspn(value, "0123456789");
    if (row->unit == UNIT_SIZE && digits > 0 && value[digits] && !value[digits + 1] &&
        strchr("kmgKMG", value[digits])) {
        text_add_bytes(words, value, digits);
        text_printf(words, "%ciB", (char)(value[digits] & ~32));
    } else if (row->unit != UNIT_BOOLEAN && row->unit != UNIT_CHOICE) {
        text_add(words, value);
    } else {
        text_add_lower(words, value);
    }
    if (is_valid_setting_value(row, words->at) || strlen(value) > 5 ||
        (row->unit != UNIT_BOOLEAN && row->unit != UNIT_CHOICE))
        return;
    bool on = import_has_word(value, "true|yes|1"), off = import_has_word(value, "false|no|0");
    text_clear(words);
    text_add(words, on ? "on" : off ? "off" : value);
}

bool given_try(struct given *given, const char *name, const char *value)
{
    const struct parameter *row = row_of(given, name);
    char words[64] = "";
    struct text text = TEXT(words);
    if (row)
        convert_to_lab_syntax(row, value, &text);
    if (!row || text.cut || !is_valid_setting_value(row, words))
        return false;
    variables_add(&given->values, row->name, words);
    return true;
}

void given_import_setting(struct given *given, uint32_t line, const char *name, const char *value)
{
    if (given_try(given, name, value)) {
        import_fact(given->import, row_of(given, name)->name, NULL,
                    (struct source_line){given->import->file, line}, "%s=%s", name, value);
        return;
    }
    if (row_of(given, name))
        plan_skip_line_tr(given->plan, line, name, "the value is out of range; see `outage kinds`",
                          "지원 범위를 벗어난 값입니다. 범위는 `outage kinds`로 확인하세요");
    else
        plan_skip_line_tr(given->plan, line, name, "not simulated", "시뮬레이션하지 않음");
}

void given_write_settings(const struct given *given)
{
    const struct kind *kind = catalog[given->kind];
    for (unsigned i = 0; i < kind->parameter_count; i++) {
        const char *value = variables_find(&given->values, kind->parameters[i].name);
        if (value)
            fprintf(given->import->world, " %s=%s", kind->parameters[i].name, value);
    }
}

/* Removes the quotes around a value, or else the comment after it. */
static char *value_cut(char *value)
{
    if (*value == '\'' || *value == '"') {
        char *end = strchr(value + 1, *value);
        if (end)
            *end = 0;
        return value + 1;
    }
    size_t bytes = strcspn(value, "#;");
    while (bytes > 0 && strchr(" \t", value[bytes - 1]))
        bytes--;
    value[bytes] = 0;
    return value;
}

void given_lines(struct given *given, const char *text, const char *sections,
                 given_setting_handler *take)
{
    const char *at = text, *line;
    size_t bytes;
    bool is_section_read = true;
    for (uint32_t number = 1; (line = import_line(&at, &bytes)) != NULL; number++) {
        char words[LINE_BYTES];
        snprintf(words, sizeof words, "%.*s", (int)bytes, line);
        char *name = words + strspn(words, " \t"), *end = name + strcspn(name, " \t=#");
        char *value = end + strspn(end, " \t=");
        if (!*name || *name == '#' || *name == ';')
            continue;
        value = value_cut(value);
        *end = 0;
        if (*name == '[' && sections) {
            is_section_read = import_has_word(name, sections) && !import_has(name, "_safe");
            if (!is_section_read)
                plan_skip_line_tr(given->plan, number, name, "this section is not simulated",
                                  "시뮬레이션하지 않는 섹션입니다");
        } else if (is_section_read || *name == '!') {
            take(given, number, name, value);
        }
    }
}
