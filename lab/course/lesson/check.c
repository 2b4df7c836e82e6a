/* `outage check` of a lesson: the order of its rules, and how a failure reads. */
#include "lab/course/lesson/check.h"
#include "lab/base/files/alloc.h"
#include "lab/base/words/utf8.h"
#include "lab/session/language/pasted.h"

#include <stdlib.h>
#include <string.h>

#include "lab/session/language/script_system.h"
#include "sim/engine/ascii.h"
#include "sim/engine/hash.h"

/* --- places ----------------------------------------------------------------------------------- */

struct spot spot_text(const struct lesson_text *text, uint32_t line, const char *word)
{
    return (struct spot){text->path, text->source, line, word, 0};
}

struct spot spot_world(const struct check *check, uint32_t line, const char *word)
{
    return (struct spot){check->lesson->world_path, check->lesson->world, line, word, 0};
}

/* The word as a whole, not as a part of another; NULL when it is not before `end`. */
static const char *word_find(const char *begin, const char *end, const char *word)
{
    size_t bytes = strlen(word);
    for (const char *at = begin; bytes && (at = strstr(at, word)) && at + bytes <= end; at++) {
        bool before = at > begin && ascii_is_word(at[-1]) && ascii_is_word(word[0]);
        bool behind = ascii_is_word(at[bytes]) && ascii_is_word(word[bytes - 1]);
        if (!before && !behind)
            return at;
    }
    return NULL;
}

/* Line and column, in characters from 1, of the spot. */
static void spot_find(const struct spot *spot, uint32_t *line, uint32_t *column)
{
    const char *begin = spot->source;
    *line = spot->line ? spot->line : 1;
    for (uint32_t i = 1; i < *line && strchr(begin, '\n'); i++)
        begin = strchr(begin, '\n') + 1;
    const char *end = begin + strcspn(begin, "\n"), *found = begin + strspn(begin, " \t");
    const char *in_line = spot->word ? word_find(begin, end, spot->word) : NULL;
    const char *paragraph = strstr(begin, "\n\n");
    const char *later =
        spot->word && !in_line
            ? word_find(begin, paragraph ? paragraph : begin + strlen(begin), spot->word)
            : NULL;
    if (in_line || later)
        found = in_line ? in_line : later;
    *column = spot->column;
    if (*column)
        return;
    *column = 1;
    utf8_advance_position(begin, found, line, column);
}

/* --- failures --------------------------------------------------------------------------------- */

static bool seen_before(struct check *check, const char *words)
{
    const uint64_t digest = hash_string(words);
    for (uint32_t i = 0; i < check->failed && i < CHECK_SEEN; i++)
        if (check->seen[i] == digest)
            return true;
    if (check->failed < CHECK_SEEN)
        check->seen[check->failed] = digest;
    return false;
}

static void add_location(struct text *text, const struct spot *spot)
{
    uint32_t line, column;
    spot_find(spot, &line, &column);
    text_printf(text, "%s:%u:%u: ", spot->path, line, column);
}

void check_warn_text(struct check *check, struct spot spot, const char *warning)
{
    char message[1024];
    struct text text = TEXT(message);
    add_location(&text, &spot);
    text_printf(&text, "%s%s", tr(check->language, "warning: ", "경고: "), warning);
    check->report(check->user, message);
}

void check_warn(struct check *check, struct spot spot, const struct error_code *id, const char *a,
                const char *b)
{
    char warning[1024];
    struct error error;
    error_set(&error, id, 0, a, b);
    error_add(&TEXT(warning), &error, check->language);
    check_warn_text(check, spot, warning);
}

void check_fail_listing(struct check *check, struct spot spot, const struct error *error,
                        const char *list)
{
    char words[1024];
    struct text text = TEXT(words);
    struct error explained = *error;
    if (diagnose_paste_error_in_arguments(&explained))
        list = "";
    add_location(&text, &spot);
    error_add(&text, &explained, check->language);
    text_printf(&text, "%s%s", list[0] ? " " : "", list);
    if (seen_before(check, words))
        return;
    check->failed++;
    check->report(check->user, words);
}

void check_fail_error(struct check *check, struct spot spot, const struct error *error)
{
    check_fail_listing(check, spot, error, "");
}

const char *check_word(char words[COMMAND_BYTES], const char *line, const struct error *error)
{
    struct command command;
    struct error ignored;
    struct text word = {words, COMMAND_BYTES, 0, false};
    text_clear(&word);
    if (language_split(&command, line, 0, &ignored)) {
        const char *wrong = command_word(&command, error->word);
        text_add(&word, strlen(wrong) > error->byte ? wrong + error->byte : wrong);
    }
    return words;
}

void check_fail(struct check *check, struct spot spot, const struct error_code *id, const char *a,
                const char *b, const char *c)
{
    struct error error;
    error_set(&error, id, 0, a, b, c);
    check_fail_error(check, spot, &error);
}

/* --- what is said ----------------------------------------------------------------------------- */

const struct lesson_text *check_text(const struct check *check)
{
    return &check->lesson->text[check->language];
}

static void said_add(struct text *said, const char *words)
{
    text_printf(said, "%s\n", words);
}

/* The words of a script that set or assert something: no comment, no title, no reason. */
static void script_said(struct text *said, const char *source)
{
    char *expanded = script_system_expand(source);
    const char *script = expanded;
    said->bytes += strlen(expanded);
    said->at = xrealloc(said->at, said->bytes);
    char line[COMMAND_BYTES + 1];
    struct command command;
    struct error error;
    while (*script) {
        size_t bytes = strcspn(script, "\n");
        text_add_bytes(&TEXT(line), script, bytes);
        script += bytes + (script[bytes] == '\n');
        if (!language_split(&command, line, 0, &error) || command_word_is(&command, 0, "world"))
            continue;
        bool asserts = command_word_is(&command, 0, "expect");
        for (unsigned i = 0; i < command.count; i++)
            if (!asserts || !command.words[i].quoted)
                said_add(said, command_word(&command, i));
    }
    free(expanded);
}

static char *said_take(const struct lesson *lesson)
{
    size_t room = strlen(lesson->world) * 2 + 2;
    for (unsigned language = 0; language < 2; language++)
        room += 3 * strlen(lesson->text[language].source) + 2;
    struct text said = {xmalloc(room), room, 0, false};
    text_clear(&said);
    script_said(&said, lesson->world);
    for (unsigned language = 0; language < 2; language++) {
        const struct lesson_text *text = &lesson->text[language];
        for (unsigned step = 0; step < STEP_COUNT; step++)
            for (uint32_t i = 0; i < text->block_count[step]; i++) {
                enum block_kind kind = text->blocks[step][i].kind;
                if (kind == BLOCK_COMMAND || kind == BLOCK_REVEAL)
                    said_add(&said, text->blocks[step][i].words);
                if (kind == BLOCK_WORLD)
                    script_said(&said, text->blocks[step][i].words);
            }
        for (uint32_t i = 0; i < text->goal_count; i++)
            said_add(&said, text->goals[i].condition);
    }
    return said.at;
}

/* --- all of it -------------------------------------------------------------------------------- */

uint32_t lesson_check(const char *folder, unsigned seeds, enum language language,
                      void (*report)(void *user, const char *line), void *user)
{
    char why[1024];
    struct check check = {.folder = folder, .language = language, .report = report, .user = user};
    struct lesson *lesson = lesson_open(folder, language, &TEXT_CLEARED(why));
    if (!lesson) {
        report(user, why);
        return 1;
    }
    check.lesson = lesson;
    check.said = said_take(lesson);
    check_front(&check);
    check_parity(&check);
    check_annotation_parity(&check);
    check_scenes(&check);
    if (check.scenes[0].told) {
        check_words(&check);
        check_names(&check);
    }
    check_expects(&check);
    check_answers(&check, seeds);
    check_goals(&check);
    check_annotations(&check);
    check_callouts(&check);
    check_scenes_close(&check);
    check_budgets(&check);
    free(check.said);
    lesson_close(lesson);
    return check.failed;
}
