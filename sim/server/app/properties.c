/*
 * Reads application.properties as Spring Boot's OriginTrackedPropertiesLoader does.  Quotes and the
 * spaces after a value are part of it, and a comment needs a line of its own.
 */
#include <string.h>

#include "sim/server/app/config.h"

#define PROPERTIES_BLANKS " \t\f"

struct properties_reader {
    struct app_config *config;
    const char *at, *line_start;
    uint16_t line;
};

/* Skips the blanks at the start of the next line too. */
static void properties_end_line(struct properties_reader *reader)
{
    reader->at += strcspn(reader->at, "\n");
    reader->at += *reader->at == '\n';
    reader->line_start = reader->at;
    reader->line++;
    reader->at += strspn(reader->at, PROPERTIES_BLANKS);
}

/* Reads up to the first of the terminators that is not escaped. */
static bool properties_read_text(struct properties_reader *reader, const char *terminators,
                                 struct text *text)
{
    static const char letters[] = "tnrf", controls[] = "\t\n\r\f";
    while (strchr(terminators, *reader->at) == NULL) {
        const char next = reader->at[1];
        if (*reader->at != '\\') {
            text_add_char(text, *reader->at++);
        } else if (next == 'u') {
            return app_config_refuse(reader->config, "\\u");
        } else if (strchr("\r\n", next) != NULL) {
            properties_end_line(reader);
        } else if (strchr(letters, next) != NULL) {
            text_add_char(text, controls[strchr(letters, next) - letters]);
            reader->at += 2;
        } else {
            text_add_char(text, next);
            reader->at += 2;
        }
    }
    return true;
}

static bool properties_read_entry(struct properties_reader *reader)
{
    char name_buffer[APP_VALUE_BYTES], value_buffer[APP_VALUE_BYTES];
    struct text name = TEXT_CLEARED(name_buffer), value = TEXT_CLEARED(value_buffer);
    if (!properties_read_text(reader, "=:\r\n" PROPERTIES_BLANKS, &name))
        return false;

    reader->at += strspn(reader->at, PROPERTIES_BLANKS);
    reader->at += *reader->at == '=' || *reader->at == ':';
    reader->at += strspn(reader->at, PROPERTIES_BLANKS);
    const uint16_t line = reader->line, column = (uint16_t)(reader->at - reader->line_start + 1);
    if (!properties_read_text(reader, "\r\n", &value))
        return false;

    /* It would decide whether the settings around it apply. */
    if (strncmp(name.at, "spring.config.activate.", strlen("spring.config.activate.")) == 0)
        return app_config_refuse(reader->config, name.at);

    struct app_property *property =
        app_property_add(reader->config, APP_SOURCE_PROPERTIES, &name, &value);
    if (property == NULL)
        return false;
    property->line = line;
    property->column = column;
    return true;
}

bool app_properties_read(struct app_config *config, const char *text)
{
    struct properties_reader reader = {config, text + strspn(text, PROPERTIES_BLANKS), text, 1};
    for (; *reader.at != '\0'; properties_end_line(&reader))
        if (strchr("#!\r\n", *reader.at) == NULL && !properties_read_entry(&reader))
            return false;
    return true;
}
