/* Reads a world file's titles without building it. */
#include "lab/course/path/world_titles.h"

#include <stdio.h>
#include <string.h>

#include "lab/base/files/file_system.h"
#include "lab/session/language/script.h"
#include "lab/session/session.h"

void world_read_titles(char titles[LANGUAGES][WORLD_TITLE_BYTES], const char *path)
{
    char line[512];
    const char *slash = strrchr(path, '/');
    FILE *file = file_open_read(path);
    text_add(&TEXT(titles[LANGUAGE_EN]), slash ? slash + 1 : path);
    titles[LANGUAGE_KO][0] = 0;
    while (file && fgets(line, sizeof line, file)) {
        line[strcspn(line, "\n")] = 0;
        struct script_line parsed;
        script_parse_line(&parsed, line);
        if (strncmp(line, TITLE_KO, strlen(TITLE_KO)) == 0)
            text_add(&TEXT(titles[LANGUAGE_KO]), line + strlen(TITLE_KO));
        else if (script_line_is_plain(&parsed, "world") && parsed.command.count > 1)
            text_add(&TEXT(titles[LANGUAGE_EN]), command_word(&parsed.command, 1));
    }
    if (file)
        fclose(file);
    if (!titles[LANGUAGE_KO][0])
        memcpy(titles[LANGUAGE_KO], titles[LANGUAGE_EN], WORLD_TITLE_BYTES);
}
