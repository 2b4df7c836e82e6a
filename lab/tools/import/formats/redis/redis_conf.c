/* Detects and imports a redis.conf, which can be recognized only by the names of its settings. */
#include <string.h>

#include "lab/base/errors.h"
#include "lab/tools/import/common/project.h"
#include "lab/tools/import/formats/redis/settings.h"

/* Finds the first line that is neither empty nor a comment, and returns its number, or 0 if
 * there is none. */
static uint32_t find_first_line(const struct import *import, const char **first)
{
    const char *at = import->text, *line;
    size_t bytes;
    for (uint32_t number = 1; (line = import_line(&at, &bytes)) != NULL; number++) {
        size_t blanks = strspn(line, " \t\r");
        if (blanks >= bytes || line[blanks] == '#')
            continue;
        *first = line;
        return number;
    }
    return 0;
}

/* Returns whether the line is INFO output, such as "redis_version:7.0.15". */
static bool is_info(const char *line)
{
    size_t name = strspn(line, "abcdefghijklmnopqrstuvwxyz_0123456789");
    return name > 0 && line[name] == ':' && line[name + 1] != ' ' && line[name + 1] != '\r' &&
           line[name + 1] != '\n';
}

/* At least half of the lines must name a setting, unless the file name identifies it. */
bool redis_conf_is(const struct import *import)
{
    const char *at = import->text, *line = "";
    size_t bytes;
    uint32_t lines = 0, known = 0;
    if (import_has(path_base(import->file), "redis|valkey") ||
        (find_first_line(import, &line) && is_info(line)))
        return true;
    while ((line = import_line(&at, &bytes)) != NULL) {
        char name[64];
        const char *word = line + strspn(line, " \t\r"), *end = word + strcspn(word, " \t\r\n");
        if (word >= line + bytes || *word == '#')
            continue;
        text_add_bytes(&TEXT_CLEARED(name), word, (size_t)(end - word));
        lines++;
        known += end[strspn(end, " \t")] != '=' &&
                 (parameter_find(catalog[KIND_STORE], name) >= 0 ||
                  setting_omission_reason(name, import->language) || strcmp(name, "include") == 0);
    }
    return 2 * known >= lines;
}

static void report_no_known_settings(struct import *import)
{
    struct error error;
    const char *first = "";
    uint32_t line = find_first_line(import, &first);
    if (line == 0)
        return; /* A file with only comments is Redis with its defaults. */
    error_set(&error, is_info(first) ? ERROR_CONF_INFO : ERROR_CONF_NONE, 0, NULL);
    import_report_error(import, line, 1, &error);
}

void redis_conf_import(struct import *import)
{
    struct settings *settings = settings_open(import, NULL, NULL);
    if (!settings)
        return;
    settings_parse_text(settings, import->text);
    if (settings_known_count(settings) == 0 && import->error_count == 0)
        report_no_known_settings(import);
    settings_write_world(settings);
    settings_close(settings);
}
