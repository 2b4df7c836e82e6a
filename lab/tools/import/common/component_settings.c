/* Parses, validates and writes the settings that configuration files give to one component. */
#include "lab/tools/import/common/component_settings.h"

#include <string.h>

#define LINE_BYTES 1024

static const struct parameter *find_parameter(const struct component_settings *settings,
                                              const char *name)
{
    const struct kind *kind = catalog[settings->kind];
    int index = parameter_find(kind, name);
    return index >= 0 && kind->parameters[index].unit != UNIT_TEXT ? &kind->parameters[index]
                                                                   : NULL;
}

static bool is_valid_setting_value(const struct parameter *parameter, const char *value)
{
    struct error error;
    uint64_t number;
    return !strpbrk(value, " \t\n\"#") && parameter_parse(NULL, parameter, value, &number, &error);
}

/* Converts a value to the lab's syntax. For example, ON becomes on, and MySQL's 256M becomes
 * 256MiB. */
static void convert_to_lab_syntax(const struct parameter *parameter, const char *value,
                                  struct text *buffer)
{
    size_t digits = strspn(value, "0123456789");
    if (parameter->unit == UNIT_SIZE && digits > 0 && value[digits] && !value[digits + 1] &&
        strchr("kmgKMG", value[digits])) {
        text_add_bytes(buffer, value, digits);
        text_printf(buffer, "%ciB", (char)(value[digits] & ~32));
    } else if (parameter->unit != UNIT_BOOLEAN && parameter->unit != UNIT_CHOICE) {
        text_add(buffer, value);
    } else {
        text_add_lower(buffer, value);
    }
    if (is_valid_setting_value(parameter, buffer->at) || strlen(value) > 5 ||
        (parameter->unit != UNIT_BOOLEAN && parameter->unit != UNIT_CHOICE))
        return;
    bool on = import_has_word(value, "true|yes|1"), off = import_has_word(value, "false|no|0");
    text_clear(buffer);
    text_add(buffer, on ? "on" : off ? "off" : value);
}

bool component_settings_try(struct component_settings *settings, const char *name,
                            const char *value)
{
    const struct parameter *parameter = find_parameter(settings, name);
    char buffer[64] = "";
    struct text text = TEXT(buffer);
    if (parameter)
        convert_to_lab_syntax(parameter, value, &text);
    if (!parameter || text.cut || !is_valid_setting_value(parameter, buffer))
        return false;
    variables_add(&settings->values, parameter->name, buffer);
    return true;
}

void component_settings_import(struct component_settings *settings, uint32_t line, const char *name,
                               const char *value)
{
    if (component_settings_try(settings, name, value)) {
        import_fact(settings->import, find_parameter(settings, name)->name, NULL,
                    (struct source_line){settings->import->file, line}, "%s=%s", name, value);
        return;
    }
    if (find_parameter(settings, name))
        plan_skip_line_tr(settings->plan, line, name,
                          "the value is out of range; see `outage kinds`",
                          "지원 범위를 벗어난 값입니다. 범위는 `outage kinds`로 확인하세요");
    else
        plan_skip_line_tr(settings->plan, line, name, "not simulated", "시뮬레이션하지 않음");
}

void component_settings_write(const struct component_settings *settings)
{
    const struct kind *kind = catalog[settings->kind];
    for (unsigned i = 0; i < kind->parameter_count; i++) {
        const char *value = variables_find(&settings->values, kind->parameters[i].name);
        if (value)
            fprintf(settings->import->world, " %s=%s", kind->parameters[i].name, value);
    }
}

/* Removes the quotes around a value, or else the comment after it. */
static char *trim_value(char *value)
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

void component_settings_parse(struct component_settings *settings, const char *text,
                              const char *sections, component_setting_handler *handler)
{
    const char *at = text, *line;
    size_t bytes;
    bool is_section_read = true;
    for (uint32_t number = 1; (line = import_line(&at, &bytes)) != NULL; number++) {
        char buffer[LINE_BYTES];
        snprintf(buffer, sizeof buffer, "%.*s", (int)bytes, line);
        char *name = buffer + strspn(buffer, " \t"), *end = name + strcspn(name, " \t=#");
        char *value = end + strspn(end, " \t=");
        if (!*name || *name == '#' || *name == ';')
            continue;
        value = trim_value(value);
        *end = 0;
        if (*name == '[' && sections) {
            is_section_read = import_has_word(name, sections) && !import_has(name, "_safe");
            if (!is_section_read)
                plan_skip_line_tr(settings->plan, number, name, "this section is not simulated",
                                  "시뮬레이션하지 않는 섹션입니다");
        } else if (is_section_read || *name == '!') {
            handler(settings, number, name, value);
        }
    }
}
