/* Reads application.properties. See properties.h. */
#include "sim/server/app/properties.h"

#include <string.h>

#include "sim/server/app/config.h"

#define PROPERTIES_BLANKS " \t\f"

static void properties_end_line(struct properties_reader *reader)
{
    reader->at += strcspn(reader->at, "\n");
    reader->at += *reader->at == '\n';
    reader->line_start = reader->at;
    reader->line++;
}

/* Reads up to the first of the terminators that is not escaped. */
static void properties_read_text(struct properties_reader *reader, const char *terminators,
                                 struct properties_entry *entry, struct text *text)
{
    static const char letters[] = "tnrf", controls[] = "\t\n\r\f";
    while (strchr(terminators, *reader->at) == NULL) {
        const char next = reader->at[1];
        if (*reader->at != '\\') {
            text_add_char(text, *reader->at++);
        } else if (strchr("\r\n", next) != NULL) {
            properties_end_line(reader);
            reader->at += strspn(reader->at, PROPERTIES_BLANKS);
        } else if (strchr(letters, next) != NULL) {
            text_add_char(text, controls[strchr(letters, next) - letters]);
            reader->at += 2;
        } else {
            entry->has_unicode_escape |= next == 'u';
            text_add_char(text, next);
            reader->at += 2;
        }
    }
}

static void properties_read_pair(struct properties_reader *reader, struct properties_entry *entry)
{
    properties_read_text(reader, "=:\r\n" PROPERTIES_BLANKS, entry, &entry->name);
    reader->at += strspn(reader->at, PROPERTIES_BLANKS);
    reader->at += *reader->at == '=' || *reader->at == ':';
    reader->at += strspn(reader->at, PROPERTIES_BLANKS);
    entry->value_line = reader->line;
    entry->value_column = (uint32_t)(reader->at - reader->line_start + 1);
    properties_read_text(reader, "\r\n", entry, &entry->value);
}

bool properties_read_next(struct properties_reader *reader, struct properties_entry *entry)
{
    text_clear(&entry->name);
    text_clear(&entry->value);
    entry->has_unicode_escape = false;
    for (bool is_found = false; !is_found; properties_end_line(reader)) {
        reader->line_start = reader->at;
        reader->at += strspn(reader->at, PROPERTIES_BLANKS);
        if (*reader->at == '\0')
            return false;

        entry->line = reader->line;
        entry->is_separator = strcspn(reader->at, "\r\n") == 4 && strchr("#!", *reader->at) &&
                              strncmp(reader->at + 1, "---", 3) == 0;
        const bool is_pair = strchr("#!\r\n", *reader->at) == NULL;
        if (is_pair)
            properties_read_pair(reader, entry);
        is_found = is_pair || entry->is_separator;
    }
    return true;
}

bool app_properties_read(struct app_config *config, const char *text)
{
    char name[APP_VALUE_BYTES], value[APP_VALUE_BYTES];
    struct properties_reader reader = {.at = text, .line = 1};
    struct properties_entry entry = {.name = TEXT(name), .value = TEXT(value)};
    while (properties_read_next(&reader, &entry)) {
        if (entry.is_separator)
            continue;
        if (entry.has_unicode_escape)
            return app_config_refuse(config, "\\u");
        /* It would decide whether the settings around it apply. */
        if (strncmp(name, "spring.config.activate.", strlen("spring.config.activate.")) == 0)
            return app_config_refuse(config, name);

        struct app_property *property =
            app_property_add(config, APP_SOURCE_PROPERTIES, &entry.name, &entry.value);
        if (property == NULL)
            return false;
        property->line = (uint16_t)entry.value_line;
        property->column = (uint16_t)entry.value_column;
    }
    return true;
}
