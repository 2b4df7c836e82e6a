/* A lesson's folder: reading it, giving it back, and where lessons are. */
#include "lab/course/lesson/lesson.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <uninorm.h>
#include <unistr.h>

#include "lab/base/errors.h"
#include "lab/session/language/pasted.h"
#include "lab/session/language/script.h"
#include "lab/session/language/text_file.h"
#include "lab/course/lesson/annotations.h"
#include "lab/course/lesson/reading.h"
#include "lab/base/paths/content_paths.h"
#include "lab/base/files/alloc.h"
#include "lab/base/files/file_system.h"

static const char *const step_names[STEP_COUNT] = {"brief",   "try",  "predict", "watch",
                                                   "explain", "vary", "work",    "review"};

const char *lesson_step_name(enum lesson_step step)
{
    return step_names[step];
}

bool lesson_has_experiment(const struct lesson *lesson)
{
    return lesson->text[LANGUAGE_EN].front[FRONT_EXPLORE].words || lesson->world_has_experiment;
}

uint32_t lesson_part_of(const struct lesson_text *text, enum lesson_step step, const char *name)
{
    for (uint32_t i = 0; name[0] && i < text->part_count[step]; i++)
        if (strcmp(text->parts[step][i].name, name) == 0)
            return i;
    return 0;
}

enum lesson_step reading_step(const struct reading *reading, const char *name)
{
    const char *const *names = reading->form ? reading->form->headings : step_names;
    for (unsigned i = 0; i < STEP_COUNT && names[i]; i++)
        if (strcmp(names[i], name) == 0)
            return (enum lesson_step)i;
    return STEP_COUNT;
}

bool reading_fail(struct reading *reading, uint32_t line, uint32_t column,
                  const struct error_code *id, const char *a, const char *b)
{
    struct error error;
    if (reading->failed)
        return false;
    reading->failed = true;
    error_set(&error, id, 0, a, b);
    error.line = line;
    error.column = column;
    if (reading->source)
        diagnose_paste_error_in_line(&error, NULL, reading->source,
                                     reading->is_in_fence ? PASTED_COMMANDS : PASTED_MARKDOWN);
    text_printf(reading->why, "%s:%u:%u: ", reading->path, line, error.column);
    const char *own = reading->more ? reading->more->sentence(error.id, reading->language) : NULL;
    if (own)
        TEXT_TEMPLATE(reading->why, own, a, b);
    else
        error_add(reading->why, &error, reading->language);
    return false;
}

struct block *reading_block(struct reading *reading, enum lesson_step step, enum block_kind kind,
                            const char *words, uint32_t line)
{
    struct lesson_text *to = reading->to;
    to->blocks[step] =
        xrealloc(to->blocks[step], (to->block_count[step] + 1) * sizeof(struct block));
    struct block *block = &to->blocks[step][to->block_count[step]++];
    *block =
        (struct block){.kind = kind, .line = line, .part = reading->part, .words = xstrdup(words)};
    return block;
}

bool reading_part(struct reading *reading, enum lesson_step step, const char *name, uint32_t line)
{
    struct lesson_text *to = reading->to;
    uint32_t *count = &to->part_count[step];
    char most[24];
    for (uint32_t i = 0; i < *count; i++)
        if (strcmp(to->parts[step][i].name, name) == 0)
            return reading_fail(reading, line, 5, ERROR_LESSON_TWICE, name, NULL);
    bool first = lesson_step_empty(to, step);
    text_add_u64(&TEXT(most), LESSON_PARTS);
    if (*count == LESSON_PARTS)
        return reading_fail(reading, line, 5, ERROR_LESSON_MOST, "###", most);
    if (strlen(name) >= sizeof to->parts[step][0].name)
        return reading_fail(reading, line, 5, ERROR_LESSON_LONG, name, NULL);
    reading->part = first ? 0 : (*count)++;
    struct lesson_part *part = &to->parts[step][reading->part];
    strcpy(part->name, name);
    part->line = line;
    return true;
}

/* NFC never changes Latin letters, general punctuation, arrows or whole Hangul syllables, and
 * normalizing every lesson would slow the start by a third. The text is valid UTF-8. */
static bool may_need_composing(const uint8_t *text, size_t bytes)
{
    for (const uint8_t *end = text + bytes; text < end;) {
        ucs4_t point = *text;
        text += point < 0x80 ? 1 : u8_mbtoucr(&point, text, (size_t)(end - text));
        bool is_stable = point < 0x300 || (point >= 0xac00 && point <= 0xd7a3) ||
                         (point >= 0x2010 && point <= 0x205e) ||
                         (point >= 0x2190 && point <= 0x22ff);
        if (!is_stable)
            return true;
    }
    return false;
}

/* Some programs on a Mac save each letter of a Korean syllable by itself (NFD). */
static char *composed(char *source, size_t *bytes)
{
    size_t length = 0;
    if (u8_check((uint8_t *)source, *bytes) || !may_need_composing((uint8_t *)source, *bytes))
        return source;
    uint8_t *normal = u8_normalize(UNINORM_NFC, (uint8_t *)source, *bytes + 1, NULL, &length);
    if (!normal)
        return source;
    free(source);
    *bytes = length - 1;
    return (char *)normal;
}

char *reading_file(const char *path, size_t *bytes, struct error *error)
{
    size_t read = 0;
    errno = EISDIR;
    if (file_type_of(path) != FILE_TYPE_REGULAR) {
        error_set(error, ERROR_NO_FILE, 0, path, strerror(errno));
        return NULL;
    }
    char *source = text_file_read(path, &read, error);
    source = source ? composed(source, &read) : NULL;
    if (bytes)
        *bytes = read;
    return source;
}

/* One of a lesson's three files. */
static char *file_read(struct reading *reading)
{
    struct error error;
    char *source = reading_file(reading->path, NULL, &error);
    if (!source && error.id == ERROR_FILE_HUGE)
        reading_fail(reading, 1, 1, error.id, error.arguments[0], NULL);
    else if (!source && error.id == ERROR_FILE_ZERO_BYTE)
        reading_fail(reading, error.line, error.column, ERROR_ZERO_BYTE, NULL, NULL);
    else if (!source)
        reading_fail(reading, 1, 1, ERROR_LESSON_FILE, reading->path, NULL);
    return source;
}

/* --- one language ----------------------------------------------------------------------------- */

/* As an editor on another system may save it: no \r before \n. */
static void plain_lines(char *source)
{
    const char *from = source;
    char *to = source;
    for (; *from; from++)
        if (from[0] != '\r' || from[1] != '\n')
            *to++ = *from;
    *to = 0;
}

static bool text_read(struct lesson *lesson, const char *folder, enum language which,
                      enum language language, struct text *why)
{
    char path[4096];
    struct lesson_text *to = &lesson->text[which];
    snprintf(path, sizeof path, "%s/%s.md", folder, tr(which, "en", "ko"));
    to->path = xstrdup(path);
    for (unsigned step = 0; step < STEP_COUNT; step++)
        to->part_count[step] = 1;
    struct reading reading = {
        .path = path, .language = language, .lesson = lesson, .to = to, .why = why};
    char *source = to->source = file_read(&reading);
    if (!source)
        return false;
    plain_lines(source);
    reading.source = source;
    const char *body = reading_front(&reading);
    if (!body || lesson->whole)
        return body && reading_markdown(&reading, body);
    free(source);
    to->source = NULL;
    return true;
}

bool reading_text(struct reading *reading, const char *source)
{
    struct lesson_text *to = reading->to;
    to->path = xstrdup(reading->path);
    reading->source = to->source = xstrdup(source);
    for (unsigned step = 0; step < STEP_COUNT; step++)
        to->part_count[step] = 1;
    plain_lines(to->source);
    const char *body = reading_front(reading);
    return body && reading_markdown(reading, body);
}

bool lesson_text_read(struct lesson_text *to, const char *path, const char *source,
                      const struct lesson_form *form, enum language language, struct text *why)
{
    struct reading reading = {
        .path = path, .language = language, .form = form, .to = to, .why = why};
    return reading_text(&reading, source);
}

/* --- the whole -------------------------------------------------------------------------------- */

static void insert_block_copy(struct lesson_text *text, enum lesson_step step, uint32_t index,
                              const struct block *block)
{
    uint32_t count = text->block_count[step]++;
    struct block *blocks = or_abort(realloc(text->blocks[step], (count + 1) * sizeof *blocks));
    index = index < count ? index : count;
    memmove(blocks + index + 1, blocks + index, (count - index) * sizeof *blocks);
    blocks[index] = (struct block){.kind = block->kind,
                                   .line = block->line,
                                   .part = block->part,
                                   .words = or_abort(strdup(block->words))};
    text->blocks[step] = blocks;
    for (uint32_t i = 0; i < text->annotation_count; i++) {
        struct annotation *annotation = &text->annotations[i];
        bool has_block =
            annotation->kind == ANNOTATION_WHY || annotation->kind == ANNOTATION_COLUMN ||
            annotation->kind == ANNOTATION_NAME || annotation->kind == ANNOTATION_RECOMMENDED ||
            annotation->kind == ANNOTATION_UNLISTED || annotation->kind == ANNOTATION_WHEN ||
            (annotation->kind == ANNOTATION_REAL && annotation->block != BLOCK_NO_CHANGE);
        if (has_block && annotation->step == step && annotation->block >= index)
            annotation->block++;
    }
}

/* ko.md inherits each `lab world` fence that it omits.  The copy has its line in en.md, and the
 * same index, because a block's index must mean the same in both languages. */
static void inherit_worlds(struct lesson_text *ko, const struct lesson_text *en)
{
    for (enum lesson_step step = 0; step < STEP_COUNT; step++)
        for (uint32_t i = 0; i < en->block_count[step] && !lesson_step_empty(ko, step); i++) {
            const struct block *block = &en->blocks[step][i];
            if (block->kind == BLOCK_WORLD && !lesson_script_fence(ko, step, block->part))
                insert_block_copy(ko, step, i, block);
        }
}

static size_t without_slashes(const char *folder)
{
    size_t end = strlen(folder);
    while (end > 1 && folder[end - 1] == '/')
        end--;
    return end;
}

static struct lesson *open_some(const char *folder, enum language language, bool whole,
                                struct text *why)
{
    struct lesson *lesson = calloc(1, sizeof *lesson);
    char path[4096];
    if (!lesson)
        return NULL;
    size_t end = without_slashes(folder);
    struct text id = TEXT(lesson->id);
    content_id(folder, &id);
    lesson->number = (uint32_t)strtoul(lesson->id, NULL, 10);
    lesson->whole = whole;
    snprintf(path, sizeof path, "%.*s/world.lab", (int)end, folder);
    lesson->world_path = xstrdup(path);
    struct reading reading = {.path = path, .language = language, .why = why};
    lesson->world = whole ? file_read(&reading) : NULL;
    lesson->world_has_experiment = lesson->world && script_has_experiment(lesson->world);
    path[end] = 0;
    if (reading.failed || !text_read(lesson, path, LANGUAGE_EN, language, why) ||
        !text_read(lesson, path, LANGUAGE_KO, language, why)) {
        lesson_close(lesson);
        return NULL;
    }
    inherit_worlds(&lesson->text[LANGUAGE_KO], &lesson->text[LANGUAGE_EN]);
    return lesson;
}

struct lesson *lesson_open(const char *folder, enum language language, struct text *why)
{
    return open_some(folder, language, true, why);
}

struct lesson *lesson_look(const char *folder, enum language language, struct text *why)
{
    return open_some(folder, language, false, why);
}

bool lesson_read(struct lesson *lesson, enum language language, struct text *why)
{
    char folder[4096];
    size_t bytes = strlen(lesson->world_path) - strlen("/world.lab");
    if (lesson->whole)
        return true;
    snprintf(folder, sizeof folder, "%.*s", (int)bytes, lesson->world_path);
    struct lesson *read = lesson_open(folder, language, why);
    if (!read)
        return false;
    read->number = lesson->number;
    struct lesson looked = *lesson; /* others know it by its place: that stays */
    *lesson = *read;
    *read = looked;
    lesson_close(read);
    return true;
}

static void question_release(struct question *question)
{
    free(question->words);
    free(question->button);
    free(question->label);
    for (unsigned i = 0; i < LESSON_CHOICES; i++)
        free(question->choices[i]);
    for (unsigned i = 0; i < LESSON_HIDES; i++)
        free(question->hides[i]);
    for (unsigned i = 0; i < LESSON_MARKS; i++)
        free(question->marks[i]);
    for (uint32_t i = 0; i < question->belief_count; i++) {
        free(question->beliefs[i].words);
        free(question->beliefs[i].mark);
    }
    free(question->beliefs);
}

void lesson_text_release(struct lesson_text *text)
{
    for (unsigned key = 0; key < FRONT_KEYS; key++)
        free(text->front[key].words);
    for (uint32_t i = 0; i < text->link_count; i++)
        free(text->links[i].to);
    free(text->links);
    free(text->source);
    free(text->path);
    for (unsigned step = 0; step < STEP_COUNT; step++) {
        for (uint32_t i = 0; i < text->block_count[step]; i++) {
            free(text->blocks[step][i].words);
            free(text->blocks[step][i].info);
        }
        free(text->blocks[step]);
    }
    for (uint32_t i = 0; i < text->question_count; i++)
        question_release(&text->questions[i]);
    free(text->questions);
    for (uint32_t i = 0; i < text->review_count; i++)
        question_release(&text->reviews[i]);
    free(text->reviews);
    for (uint32_t i = 0; i < text->goal_count; i++) {
        free(text->goals[i].words);
        free(text->goals[i].condition);
    }
    free(text->goals);
    free(text->prices);
    for (uint32_t i = 0; i < text->annotation_count; i++) {
        free(text->annotations[i].text);
        free(text->annotations[i].detail);
        free(text->annotations[i].limit);
        free(text->annotations[i].limit_label);
    }
    free(text->annotations);
}

void lesson_close(struct lesson *lesson)
{
    if (!lesson)
        return;
    lesson_text_release(&lesson->text[LANGUAGE_EN]);
    lesson_text_release(&lesson->text[LANGUAGE_KO]);
    for (unsigned part = 0; part <= LESSON_PARTS; part++)
        for (unsigned language = 0; language < LANGUAGES; language++)
            free(lesson->departures[part][language]);
    free(lesson->world_path);
    free(lesson->world);
    free(lesson);
}
