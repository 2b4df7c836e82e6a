/* Looks up the lab's commands by name or by command line. */
#include "lab/session/language/commands.h"

#include <string.h>

#include "lab/session/language/language.h"
#include "lab/tui/term/host.h"
#include "sim/engine/str.h"

const struct lab_command *lab_command_find(const char *name)
{
    for (const struct lab_command *definition = lab_commands; definition->name; definition++)
        if (definition->name[0] == name[0] && strcmp(definition->name, name) == 0)
            return definition;
    return NULL;
}

bool lab_command_writes(const char *line)
{
    struct command command;
    struct error error;
    const struct lab_command *definition =
        language_split(&command, line, 0, &error) && command.count
            ? lab_command_find(command_word(&command, 0))
            : NULL;
    return definition && (definition->flags & COMMAND_FILES) != 0;
}

bool line_is_of_experiment(const char *line)
{
    char name[NAME_BYTES] = "";
    struct text text = TEXT(name);
    while (language_blank_bytes(line))
        line += language_blank_bytes(line);
    for (; *line && *line != '\n' && !language_blank_bytes(line) && !text.cut; line++)
        text_add_char(&text, *line);
    const struct lab_command *definition = lab_command_find(name);
    return definition && (definition->flags & COMMAND_EXPERIMENT);
}

bool lab_command_is_supported(const struct lab_command *definition)
{
    return !(definition->flags & COMMAND_FOLDER) || !host_is_page();
}

bool lab_same_line(const char *a, const char *b)
{
    struct command commands[2];
    struct error error;
    char joined[2][COMMAND_BYTES];
    const char *lines[2] = {a, b};
    for (int i = 0; i < 2; i++) {
        if (!language_split(&commands[i], lines[i], 0, &error))
            return false;
        language_join(&TEXT_CLEARED(joined[i]), &commands[i]);
    }
    return strcmp(joined[0], joined[1]) == 0;
}

bool lab_is_quit_command(const char *line)
{
    return word_listed(line, "q quit exit 끝");
}
