/* Reads a drill's folder, and looks up the items of its texts. */
#include "lab/modes/on_call/rules/drill/state.h"
#include "lab/modes/on_call/rules/reading.h"

struct incident *drill_read_folder(const char *folder, struct drill_listing *about,
                                   enum language language, struct text *error_text)
{
    struct incident_files files;
    if (!incident_files_read(folder, &files, language, error_text))
        return NULL;
    struct incident *incident = incident_new(folder, files.world);
    if (!drill_read_texts(incident->text, about, folder, files.text, language, error_text)) {
        incident_close(incident);
        incident = NULL;
    }
    incident_files_release(&files);
    return incident;
}

const char *drill_find_item(const struct lesson_text *text, enum drill_section section,
                            const char *name)
{
    size_t bytes = strlen(name);
    for (uint32_t i = 0; i < text->block_count[section]; i++) {
        const char *item = text->blocks[section][i].words;
        if (strncmp(item, name, bytes) == 0 && strncmp(item + bytes, ": ", 2) == 0)
            return item + bytes + 2;
    }
    return NULL;
}

const char *drill_find_evidence(const struct lesson_text *text)
{
    for (uint32_t i = 0; i < text->block_count[DRILL_SECTION_ENDING]; i++)
        if (text->blocks[DRILL_SECTION_ENDING][i].kind == BLOCK_CODE)
            return text->blocks[DRILL_SECTION_ENDING][i].words;
    return "";
}

void drill_split_first_sentence(char *text, struct text *rest)
{
    char *end = strstr(text, ". ");
    if (!end)
        return;

    text_add(rest, end + 2);
    end[1] = 0;
}
