/* The Markdown of a lesson becomes blocks: paragraphs, items, code, and the lines of `lab` fences.
 */
#include "lab/base/errors.h"
#include "lab/course/lesson/reading.h"

#include <md4c.h>
#include <stdlib.h>
#include <string.h>

#include "lab/base/files/alloc.h"
#include "lab/base/files/grow.h"
#include "lab/session/language/language.h"

/* md4c goes on to the next block if a callback returns a positive number. */
#define PARSE_ABORT (-1)

enum fence { FENCE_NONE, FENCE_CODE, FENCE_LAB, FENCE_WORLD, FENCE_OF_FORM };

struct walk {
    struct reading *reading;
    enum lesson_step step; /* STEP_COUNT before the first heading */
    enum fence fence;
    bool heading, part, item; /* what is being read: a heading of the second or third level */
    uint32_t line;            /* of the block's first text, 0 not seen yet */
    struct text words;        /* of the present block */
    const char *end;          /* of the source */
    const char *place;        /* so far lines were counted */
    uint32_t place_line;
};

/* Text that md4c makes itself stands nowhere in the source: 0. */
static uint32_t line_of(struct walk *walk, const char *at)
{
    const char *source = walk->reading->source;
    if (at < source || at > walk->end)
        return 0;
    if (at < walk->place) {
        walk->place = source;
        walk->place_line = 1;
    }
    for (; walk->place < at; walk->place++)
        walk->place_line += *walk->place == '\n';
    return walk->place_line;
}

static void words_add(struct walk *walk, const char *at, size_t bytes)
{
    text_reserve(&walk->words, bytes);
    text_add_bytes(&walk->words, at, bytes);
}

static void words_clear(struct walk *walk)
{
    walk->words.used = 0;
    walk->line = 0;
    if (walk->words.at)
        walk->words.at[0] = 0;
}

static bool block_end(struct walk *walk, enum block_kind kind)
{
    bool ok = true;
    if (walk->words.used && walk->step == STEP_COUNT)
        ok = reading_fail(walk->reading, walk->line, 1,
                          walk->reading->form ? walk->reading->form->before
                                              : ERROR_LESSON_BEFORE_STEP,
                          NULL, NULL);
    else if (walk->words.used)
        reading_block(walk->reading, walk->step, kind, walk->words.at, walk->line);
    words_clear(walk);
    return ok;
}

static bool has_parts(const struct walk *walk)
{
    enum lesson_step step = walk->step;
    if (walk->reading->form)
        return false;
    return step == STEP_PREDICT || step == STEP_WATCH || step == STEP_EXPLAIN ||
           step == STEP_REVIEW;
}

static int enter_block(MD_BLOCKTYPE type, void *detail, void *user)
{
    struct walk *walk = user;
    bool ok = true;
    if (type != MD_BLOCK_P &&
        walk->item) /* what stands in an item before a list or a fence in it */
        ok = block_end(walk, BLOCK_ITEM);
    switch (type) {
    case MD_BLOCK_H:
        walk->heading = ((MD_BLOCK_H_DETAIL *)detail)->level == 2;
        walk->part = ((MD_BLOCK_H_DETAIL *)detail)->level == 3 && has_parts(walk);
        words_clear(walk);
        break;
    case MD_BLOCK_CODE: {
        const MD_ATTRIBUTE *info = &((MD_BLOCK_CODE_DETAIL *)detail)->info;
        bool lab = info->size >= 3 && memcmp(info->text, "lab", 3) == 0 &&
                   (info->size == 3 || info->text[3] == ' ');
        bool world = lab && info->size == strlen("lab world") &&
                     memcmp(info->text, "lab world", info->size) == 0;
        walk->fence = world ? FENCE_WORLD : lab ? FENCE_LAB : FENCE_CODE;
        if (walk->reading->form)
            walk->fence = lab && walk->reading->more ? FENCE_OF_FORM : FENCE_CODE;
        words_clear(walk);
        break;
    }
    case MD_BLOCK_LI:
        walk->item = true;
        words_clear(walk);
        break;
    case MD_BLOCK_P:
        if (!walk->item)
            words_clear(walk);
        else if (walk->words.used)
            words_add(walk, " ", 1);
        break;
    default:
        break;
    }
    return ok ? 0 : PARSE_ABORT;
}

/* Removes blanks at the ends of a fence's lines: nobody sees them, but with them the two languages
 * would differ. */
static void line_ends_trim(struct walk *walk)
{
    size_t used = 0;
    for (size_t i = 0; i < walk->words.used; i++) {
        if (walk->words.at[i] == '\n')
            while (used && (walk->words.at[used - 1] == ' ' || walk->words.at[used - 1] == '\t'))
                used--;
        walk->words.at[used++] = walk->words.at[i];
    }
    walk->words.used = used;
    if (walk->words.at)
        walk->words.at[used] = 0;
}

/* The lines of a `lab` fence, each a command. */
static bool fence_lines(struct walk *walk)
{
    char *rest = walk->words.at;
    for (uint32_t number = walk->line, count; rest && *rest; number += count)
        if (!reading_command(walk->reading, walk->step, language_next_line(&rest, &count), number))
            return false;
    return true;
}

static bool fence_hand_over(struct walk *walk, const MD_ATTRIBUTE *info)
{
    uint32_t line = line_of(walk, info->text);
    char *words = xstrndup(info->text, info->size);
    if (!line) /* it has an escape */
        line = walk->line ? walk->line - 1 : walk->place_line;
    words_add(walk, "", 0);
    bool ok = walk->reading->more->fence(walk->reading, walk->step, words, walk->words.at, line);
    free(words);
    return ok;
}

/* A heading of the second level is a step, one of the third a part of it; there are no others. */
static bool heading_end(struct walk *walk)
{
    const char *name = walk->words.at ? walk->words.at : "";
    if (walk->part && walk->words.used) {
        bool ok = reading_part(walk->reading, walk->step, name, walk->line);
        words_clear(walk);
        return ok;
    }
    enum lesson_step step = walk->heading ? reading_step(walk->reading, name) : STEP_COUNT;
    if (step == STEP_COUNT)
        return reading_fail(walk->reading, walk->line ? walk->line : 1, walk->heading ? 4 : 1,
                            walk->reading->form ? walk->reading->form->unknown : ERROR_LESSON_STEP,
                            name, NULL);
    if (walk->reading->to->step_line[step])
        return reading_fail(walk->reading, walk->line, 4, ERROR_LESSON_TWICE, name, NULL);
    walk->reading->to->step_line[step] = walk->line;
    walk->step = step;
    walk->reading->part = 0;
    words_clear(walk);
    return true;
}

/* A comment is the author's own; other HTML is shown as it is written. */
static bool html_end(struct walk *walk)
{
    const char *end = walk->words.at && strncmp(walk->words.at, "<!--", 4) == 0
                          ? strstr(walk->words.at, "-->")
                          : NULL;
    if (!end || end[3 + strspn(end + 3, " \n")])
        return block_end(walk, BLOCK_PARAGRAPH);
    words_clear(walk);
    return true;
}

static bool code_end(struct walk *walk, const MD_ATTRIBUTE *info)
{
    struct lesson_text *text = walk->reading->to;
    bool empty = walk->words.used == 0;
    if (!block_end(walk, BLOCK_CODE))
        return false;
    if (empty || !info->size)
        return true;
    struct block *block = &text->blocks[walk->step][text->block_count[walk->step] - 1];
    block->info = xstrndup(info->text, info->size);
    return true;
}

static int leave_block(MD_BLOCKTYPE type, void *detail, void *user)
{
    struct walk *walk = user;
    bool ok = true;
    switch (type) {
    case MD_BLOCK_H:
        ok = heading_end(walk);
        walk->heading = walk->part = false;
        break;
    case MD_BLOCK_HTML:
        ok = html_end(walk);
        break;
    case MD_BLOCK_CODE:
        line_ends_trim(walk);
        walk->reading->is_in_fence = true;
        if (walk->fence == FENCE_LAB && walk->words.used)
            ok = fence_lines(walk);
        else if (walk->fence == FENCE_OF_FORM)
            ok = fence_hand_over(walk, &((MD_BLOCK_CODE_DETAIL *)detail)->info);
        else if (walk->fence == FENCE_WORLD)
            ok = block_end(walk, BLOCK_WORLD);
        else
            ok = code_end(walk, &((MD_BLOCK_CODE_DETAIL *)detail)->info);
        walk->fence = FENCE_NONE;
        walk->reading->is_in_fence = false;
        words_clear(walk);
        break;
    case MD_BLOCK_LI:
        ok = block_end(walk, BLOCK_ITEM);
        walk->item = false;
        break;
    case MD_BLOCK_P:
        if (!walk->item)
            ok = block_end(walk, BLOCK_PARAGRAPH);
        break;
    default:
        break;
    }
    return ok ? 0 : PARSE_ABORT;
}

static int span(MD_SPANTYPE type, void *user, bool enter)
{
    struct walk *walk = user;
    const char *mark = type == MD_SPAN_STRONG ? (enter ? "\x01" : "\x02")
                       : type == MD_SPAN_CODE ? (enter ? "\x03" : "\x04")
                                              : "";
    words_add(walk, mark, strlen(mark));
    return 0;
}

/* Where a link leads, for `outage check`. */
static void link_add(struct walk *walk, const MD_ATTRIBUTE *to)
{
    struct lesson_text *text = walk->reading->to;
    uint32_t line = to->text ? line_of(walk, to->text) : 0;
    *ARRAY_PUSH(text->links, text->link_count) = (struct lesson_link){
        xstrndup(to->text ? to->text : "", to->size), line ? line : walk->line};
}

static int enter_span(MD_SPANTYPE type, void *detail, void *user)
{
    struct walk *walk = user;
    if (type == MD_SPAN_A)
        link_add(walk, &((MD_SPAN_A_DETAIL *)detail)->href);
    return span(type, walk, true);
}

static int leave_span(MD_SPANTYPE type, void *detail, void *user)
{
    (void)detail;
    return span(type, user, false);
}

static int text(MD_TEXTTYPE type, const MD_CHAR *at, MD_SIZE bytes, void *user)
{
    struct walk *walk = user;
    uint32_t line = walk->line ? 0 : line_of(walk, at);
    if (line) { /* a fence may begin with empty lines */
        for (size_t i = 0; i < walk->words.used; i++)
            line -= walk->words.at[i] == '\n';
        walk->line = line;
    }
    if (type == MD_TEXT_SOFTBR || type == MD_TEXT_BR)
        words_add(walk, type == MD_TEXT_BR ? "\n" : " ", 1);
    else if (type != MD_TEXT_NULLCHAR)
        words_add(walk, at, bytes);
    return 0;
}

bool reading_markdown(struct reading *reading, const char *body)
{
    struct walk walk = {.reading = reading,
                        .step = STEP_COUNT,
                        .end = body + strlen(body),
                        .place = reading->source,
                        .place_line = 1};
    MD_PARSER parser = {.flags = MD_FLAG_NOHTMLSPANS | MD_FLAG_NOINDENTEDCODEBLOCKS,
                        .enter_block = enter_block,
                        .leave_block = leave_block,
                        .enter_span = enter_span,
                        .leave_span = leave_span,
                        .text = text};
    int failed = md_parse(body, (MD_SIZE)strlen(body), &parser, &walk);
    free(walk.words.at);
    if (failed && !reading->failed)
        reading_fail(reading, 1, 1, ERROR_WORLD_MEMORY, NULL, NULL);
    return !failed && !reading->failed;
}
