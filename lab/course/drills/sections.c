/* See sections.h. */
#include "lab/course/drills/sections.h"

#include <string.h>

#include "lab/base/errors.h"
#include "lab/base/paths/content_paths.h"

#define DRILL_MINUTES 5 /* The limit on steps keeps every drill at about this length. */

static const char *const drill_headings[] = {"goal",    "service", "steps",  "captions", "hints",
                                             "runbook", "answers", "ending", NULL};
const struct lesson_form drill_form = {drill_headings, ERROR_DRILL_HEADING, ERROR_DRILL_BEFORE,
                                       ERROR_INCIDENT_FRONT};

/* The console marks code with backticks, and has no other emphasis. */
static void drill_convert_marks(char *text)
{
    for (const char *from = text; *from; from++)
        if (*from == '\x03' || *from == '\x04')
            *text++ = '`';
        else if (*from != '\x01' && *from != '\x02')
            *text++ = *from;
    *text = 0;
}

/* Directives that are listed after a colon get a line each, as in their file. */
static void drill_split_directives(char *hint)
{
    char *text = strchr(hint, ' '); /* The hint's name also ends with a colon. */
    if (!text || !strstr(text, ";` `"))
        return;
    for (char *at = strstr(text, ": `"); at; at = strstr(at, "` `"))
        at[1] = '\n';
}

void drill_text_path(struct text *path, const char *folder, enum language language)
{
    text_printf(path, "%s/%s.md", folder, language == LANGUAGE_KO ? "ko" : "en");
}

unsigned content_parse_texts(struct lesson_text texts[LANGUAGES], const struct lesson_form *form,
                             const char *folder, char *const sources[LANGUAGES],
                             enum language language, struct text *error_text)
{
    for (enum language i = 0; i < LANGUAGES; i++) {
        char path[CONTENT_PATH_BYTES + 16];
        drill_text_path(&TEXT(path), folder, i);
        if (!lesson_text_read(&texts[i], path, sources[i], form, language, error_text))
            return i;
    }
    return LANGUAGES;
}

bool drill_read_texts(struct lesson_text texts[LANGUAGES], struct drill_listing *about,
                      const char *folder, char *const sources[LANGUAGES], enum language language,
                      struct text *error_text)
{
    *about =
        (struct drill_listing){.minutes = DRILL_MINUTES, .type = &drill_types[DRILL_TYPE_GUIDED]};
    content_base_name(folder, &TEXT(about->id));
    const unsigned parsed =
        content_parse_texts(texts, &drill_form, folder, sources, language, error_text);

    /* The first text describes the drill even if the second has an error. */
    for (unsigned i = 0; i < parsed; i++) {
        struct lesson_text *text = &texts[i];
        for (unsigned section = 0; section < DRILL_SECTIONS; section++)
            for (uint32_t k = 0; k < text->block_count[section]; k++)
                drill_convert_marks(text->blocks[section][k].words);
        for (uint32_t k = 0; k < text->block_count[DRILL_SECTION_HINTS]; k++)
            drill_split_directives(text->blocks[DRILL_SECTION_HINTS][k].words);

        if (text->block_count[DRILL_SECTION_ANSWERS])
            about->type = &drill_types[DRILL_TYPE_INCIDENT];
        text_add(&TEXT(about->title[i]), text->title);
        if (text->block_count[DRILL_SECTION_GOAL])
            text_add(&TEXT(about->goal[i]), text->blocks[DRILL_SECTION_GOAL][0].words);
    }
    return parsed == LANGUAGES;
}
