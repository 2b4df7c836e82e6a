/* Checks an incident's English and Korean texts. */
#include "lab/base/errors.h"
#include "lab/base/files/alloc.h"
#include "lab/base/words/words.h"
#include "lab/modes/on_call/rules/check.h"
#include "lab/modes/on_call/rules/reading.h"

#include <stdlib.h>
#include <string.h>

#include "lab/base/paths/content_paths.h"
#include "sim/engine/ascii.h"

/* --- Completeness ----------------------------------------------------------------------------- */

static void check_hints(struct incident_check *check, enum language language)
{
    const struct lesson_text *text = &check->incident->text[language];
    if (text->block_count[INCIDENT_HINTS] != INCIDENT_HINT_COUNT ||
        !check->incident->hints[language][INCIDENT_HINT_COUNT - 1])
        incident_fail_text(check, language, incident_section_line(text, INCIDENT_HINTS), NULL,
                           ERROR_INCIDENT_HINTS, GROUPED(text->block_count[INCIDENT_HINTS]),
                           GROUPED(INCIDENT_HINT_COUNT));
}

static bool names_mitigation_or_goal(const struct incident *incident, const char *item,
                                     char name[2 * NAME_BYTES])
{
    struct text text = {name, (size_t)2 * NAME_BYTES, 0, false};
    text_clear(&text);
    lesson_plain(&text, item, item + strcspn(item, ":"));
    for (uint32_t i = 0; i < incident->mitigation_count; i++)
        if (strcmp(incident->mitigations[i].name, name) == 0)
            return true;
    for (uint32_t i = 0; i < incident->lasting_goal_count; i++)
        if (incident_goal_uses_metric(&incident->lasting_goals[i], name))
            return true;
    for (uint32_t i = 0; i < incident->goal_count; i++)
        if (incident_goal_uses_metric(&incident->goals[i], name))
            return true;
    return false;
}

static void check_mitigation_texts(struct incident_check *check, enum language language)
{
    const struct incident *incident = check->incident;
    const struct lesson_text *text = &incident->text[language];
    char name[2 * NAME_BYTES];
    for (uint32_t i = 0; i < text->block_count[INCIDENT_MITIGATIONS]; i++) {
        const struct block *block = &text->blocks[INCIDENT_MITIGATIONS][i];
        if (!names_mitigation_or_goal(incident, block->words, name))
            incident_fail_text(check, language, block->line, name, ERROR_INCIDENT_WAY, name, NULL);
    }
    for (uint32_t i = 0; i < incident->mitigation_count; i++)
        if (!incident->mitigations[i].description[language] ||
            !incident->mitigations[i].description[language][0])
            incident_fail_text(check, language, incident_section_line(text, INCIDENT_MITIGATIONS),
                               NULL, ERROR_INCIDENT_SENTENCE, incident->mitigations[i].name, NULL);
}

/* --- Consistency between languages ------------------------------------------------------------ */

static char *join_section_text(const struct lesson_text *text, unsigned section)
{
    size_t size = 1;
    for (uint32_t i = 0; i < text->block_count[section]; i++)
        size += strlen(text->blocks[section][i].words) + 1;
    char *buffer = xmalloc(size);
    struct text joined = {buffer, size, 0, false};
    text_clear(&joined);
    for (uint32_t i = 0; i < text->block_count[section]; i++)
        text_printf(&joined, "%s\n", text->blocks[section][i].words);
    return buffer;
}

/* Checks that each number also appears in the same section of the other language. */
static void check_section_numbers(struct incident_check *check, enum language language)
{
    const struct lesson_text *text = &check->incident->text[language];
    const struct lesson_text *other = &check->incident->text[1 - language];
    for (unsigned section = 0; section < INCIDENT_SECTIONS; section++) {
        char *other_text = join_section_text(other, section);
        for (uint32_t i = 0; i < text->block_count[section]; i++) {
            const struct block *block = &text->blocks[section][i];
            const char *at = block->words;
            struct number number;
            while (number_next(block->words, &at, &number))
                if (!number.known_word && !number_among(other_text, &number))
                    incident_fail_text(check, language, block->line, number.words,
                                       ERROR_INCIDENT_NUMBER, number.words, NULL);
        }
        free(other_text);
    }
}

/* --- Spoilers --------------------------------------------------------------------------------- */

/* Finds a secret word in the text, ignoring case. A match that starts inside another word does
 * not count. */
static const char *find_secret(const char *text, const char *secret)
{
    size_t bytes = strlen(secret);
    for (const char *at = text; *at; at++)
        if (strncasecmp(at, secret, bytes) == 0 &&
            (at == text || !ascii_is_letter(at[-1]) || !ascii_is_letter(secret[0])))
            return at;
    return NULL;
}

static void report_revealed_secrets(struct incident_check *check, enum language language,
                                    uint32_t line, const char *text)
{
    for (uint32_t i = 0; i < check->incident->secret_count; i++) {
        char found[64];
        const char *at = find_secret(text, check->incident->secrets[i]);
        if (!at)
            continue;
        text_add_bytes(&TEXT(found), at, strlen(check->incident->secrets[i]));
        incident_fail_text(check, language, line, found, ERROR_INCIDENT_SECRET,
                           check->incident->secrets[i], NULL);
    }
}

static void check_secrets(struct incident_check *check, enum language language)
{
    const struct lesson_text *text = &check->incident->text[language];
    for (unsigned key = 0; key < FRONT_KEYS; key++)
        if (text->front[key].words)
            report_revealed_secrets(check, language, text->front[key].line, text->front[key].words);
    /* Skip the `mitigations` section, because like the cause, it is shown only after the questions.
     */
    for (unsigned section = 0; section < INCIDENT_MITIGATIONS; section++)
        for (uint32_t i = 0; i < text->block_count[section]; i++)
            report_revealed_secrets(check, language, text->blocks[section][i].line,
                                    text->blocks[section][i].words);
}

void incident_check_texts(struct incident_check *check)
{
    char folder_name[256] = "";
    content_short_name(check->check.folder, &TEXT(folder_name));
    incident_check_form(check, &incident_form, folder_name, 0);
    for (enum language language = 0; language < LANGUAGES; language++) {
        check_hints(check, language);
        check_mitigation_texts(check, language);
        check_section_numbers(check, language);
        check_secrets(check, language);
    }
}
