/* Checks an incident's English and Korean texts. */
#include "lab/base/errors.h"
#include "lab/base/files/alloc.h"
#include "lab/course/incident/check.h"
#include "lab/course/incident/reading.h"

#include <stdlib.h>
#include <string.h>

#include "lab/base/paths/content_paths.h"
#include "sim/engine/ascii.h"

static void fail(struct incident_check *check, enum language language, uint32_t line,
                 const char *word, const struct error_code *id, const char *a, const char *b)
{
    check_fail(&check->check, spot_text(&check->incident->text[language], line, word), id, a, b,
               NULL);
}

/* Returns the line of a section. A missing section is reported at the title in the front matter. */
static uint32_t line_of_part(const struct lesson_text *text, unsigned part)
{
    return text->step_line[part] ? text->step_line[part] : text->front[FRONT_TITLE].line;
}

/* --- Completeness ----------------------------------------------------------------------------- */

static void parts_check(struct incident_check *check, enum language language)
{
    const struct incident *incident = check->incident;
    const struct lesson_text *text = &incident->text[language];
    const char *id = text->front[FRONT_ID].words;
    char own[256] = "";
    struct text word = TEXT(own);
    content_short_name(check->check.folder, &word);
    if (!id || strcmp(id, own) != 0)
        fail(check, language, text->front[FRONT_ID].line, id, ERROR_LESSON_ID, id ? id : "", own);
    for (unsigned part = 0; part < INCIDENT_PARTS; part++)
        if (text->block_count[part] == 0)
            fail(check, language, line_of_part(text, part), NULL, ERROR_INCIDENT_EMPTY,
                 incident_form.headings[part], NULL);
}

static void hints_check(struct incident_check *check, enum language language)
{
    const struct lesson_text *text = &check->incident->text[language];
    char number[8], max_hints[8];
    text_add_u64(&TEXT(number), text->block_count[INCIDENT_HINTS]);
    text_add_u64(&TEXT(max_hints), INCIDENT_HINT_COUNT);
    if (text->block_count[INCIDENT_HINTS] != INCIDENT_HINT_COUNT ||
        !check->incident->hints[language][INCIDENT_HINT_COUNT - 1])
        fail(check, language, line_of_part(text, INCIDENT_HINTS), NULL, ERROR_INCIDENT_HINTS,
             number, max_hints);
}

static bool names_a_way(const struct incident *incident, const char *item,
                        char name[2 * NAME_BYTES])
{
    struct text text = {name, (size_t)2 * NAME_BYTES, 0, false};
    text_clear(&text);
    lesson_plain(&text, item, item + strcspn(item, ":"));
    for (uint32_t i = 0; i < incident->way_count; i++)
        if (strcmp(incident->ways[i].name, name) == 0)
            return true;
    for (uint32_t i = 0; i < incident->goal_count; i++)
        if (incident_goal_reads(&incident->goals[i], name))
            return true;
    return false;
}

static void ways_check(struct incident_check *check, enum language language)
{
    const struct incident *incident = check->incident;
    const struct lesson_text *text = &incident->text[language];
    char name[2 * NAME_BYTES];
    for (uint32_t i = 0; i < text->block_count[INCIDENT_WAYS]; i++) {
        const struct block *block = &text->blocks[INCIDENT_WAYS][i];
        if (!names_a_way(incident, block->words, name))
            fail(check, language, block->line, name, ERROR_INCIDENT_WAY, name, NULL);
    }
    for (uint32_t i = 0; i < incident->way_count; i++)
        if (!incident->ways[i].words[language] || !incident->ways[i].words[language][0])
            fail(check, language, line_of_part(text, INCIDENT_WAYS), NULL, ERROR_INCIDENT_SENTENCE,
                 incident->ways[i].name, NULL);
}

/* --- Consistency between languages ------------------------------------------------------------ */

static char *part_words(const struct lesson_text *text, unsigned part)
{
    size_t room = 1;
    for (uint32_t i = 0; i < text->block_count[part]; i++)
        room += strlen(text->blocks[part][i].words) + 1;
    char *words = xmalloc(room);
    struct text all = {words, room, 0, false};
    text_clear(&all);
    for (uint32_t i = 0; i < text->block_count[part]; i++)
        text_printf(&all, "%s\n", text->blocks[part][i].words);
    return words;
}

/* Checks that each number also appears in the same section of the other language. */
static void numbers_check(struct incident_check *check, enum language language)
{
    const struct lesson_text *text = &check->incident->text[language];
    const struct lesson_text *other = &check->incident->text[1 - language];
    for (unsigned part = 0; part < INCIDENT_PARTS; part++) {
        char *other_text = part_words(other, part);
        for (uint32_t i = 0; i < text->block_count[part]; i++) {
            const struct block *block = &text->blocks[part][i];
            const char *at = block->words;
            struct number number;
            while (number_next(block->words, &at, &number))
                if (!number.known_word && !number_among(other_text, &number))
                    fail(check, language, block->line, number.words, ERROR_INCIDENT_NUMBER,
                         number.words, NULL);
        }
        free(other_text);
    }
}

/* --- Spoilers --------------------------------------------------------------------------------- */

/* Finds a secret word in the text, ignoring case. A match that starts inside another word does
 * not count. */
static const char *secret_in(const char *words, const char *secret)
{
    size_t bytes = strlen(secret);
    for (const char *at = words; *at; at++)
        if (strncasecmp(at, secret, bytes) == 0 &&
            (at == words || !ascii_is_letter(at[-1]) || !ascii_is_letter(secret[0])))
            return at;
    return NULL;
}

static void report_revealed_secrets(struct incident_check *check, enum language language,
                                    uint32_t line, const char *words)
{
    for (uint32_t i = 0; i < check->incident->secret_count; i++) {
        char found[64];
        const char *at = secret_in(words, check->incident->secrets[i]);
        if (!at)
            continue;
        text_add_bytes(&TEXT(found), at, strlen(check->incident->secrets[i]));
        fail(check, language, line, found, ERROR_INCIDENT_SECRET, check->incident->secrets[i],
             NULL);
    }
}

static void secrets_check(struct incident_check *check, enum language language)
{
    const struct lesson_text *text = &check->incident->text[language];
    for (unsigned key = 0; key < FRONT_KEYS; key++)
        if (text->front[key].words)
            report_revealed_secrets(check, language, text->front[key].line, text->front[key].words);
    /* Skip the `ways` section, because like the cause, it is shown only after the questions. */
    for (unsigned part = 0; part < INCIDENT_WAYS; part++)
        for (uint32_t i = 0; i < text->block_count[part]; i++)
            report_revealed_secrets(check, language, text->blocks[part][i].line,
                                    text->blocks[part][i].words);
}

void incident_check_texts(struct incident_check *check)
{
    for (unsigned i = 0; i < LANGUAGES; i++) {
        enum language language = (enum language)i;
        check_file(&check->check, &check->incident->text[language]);
        parts_check(check, language);
        hints_check(check, language);
        ways_check(check, language);
        numbers_check(check, language);
        secrets_check(check, language);
    }
}
