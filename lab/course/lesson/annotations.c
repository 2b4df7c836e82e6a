/* Looks up the optional lines and the Fix options of a lesson. */
#include "lab/course/lesson/annotations.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

uint32_t lesson_act_part(const struct lesson_text *text, enum lesson_step step, uint32_t act)
{
    return lesson_part_of(text, step, text->parts[STEP_PREDICT][act].name);
}

bool lesson_step_empty(const struct lesson_text *text, enum lesson_step step)
{
    for (uint32_t i = 0; i < text->annotation_count; i++)
        if (text->annotations[i].step == step)
            return false;
    return text->block_count[step] == 0;
}

const char *lesson_teaser(const struct lesson_text *text)
{
    const char *teaser = text->front[FRONT_TEASER].words;
    return teaser && teaser[0] ? teaser : text->asks;
}

void lesson_facts(struct text *to, const struct lesson_text *text, enum lesson_step step,
                  uint32_t part)
{
    bool found = false;
    for (uint32_t i = 0; i < text->block_count[step]; i++) {
        const struct block *block = &text->blocks[step][i];
        if (block->part != part)
            continue;
        if (step == STEP_REVIEW && block->kind == BLOCK_QUESTION)
            break;
        if (block->kind != BLOCK_PARAGRAPH && block->kind != BLOCK_ITEM)
            continue;
        text_printf(to, "%s%s", found ? " " : "", block->words);
        found = true;
    }
    if (!found && step == STEP_PREDICT)
        lesson_facts(to, text, STEP_BRIEF, 0);
}

const struct annotation *lesson_annotation(const struct lesson_text *text,
                                           enum annotation_kind kind, enum lesson_step step,
                                           uint32_t part, uint32_t index)
{
    for (uint32_t i = 0; i < text->annotation_count; i++) {
        const struct annotation *found = &text->annotations[i];
        if (found->kind == kind && found->step == step && found->part == part && index-- == 0)
            return found;
    }
    return NULL;
}

const struct annotation *lesson_caption(const struct lesson_text *text, enum lesson_step step,
                                        uint32_t part, uint64_t now_ns)
{
    const struct annotation *latest = NULL, *caption;
    for (uint32_t i = 0; (caption = lesson_annotation(text, ANNOTATION_CAPTION, step, part, i));
         i++)
        if (caption->time_ns <= now_ns && (!latest || caption->time_ns > latest->time_ns))
            latest = caption;
    return latest;
}

const struct annotation *lesson_result_caption(const struct lesson_text *text,
                                               enum lesson_step step, uint32_t part)
{
    return lesson_annotation(text, ANNOTATION_RESULT, step, part, 0);
}

uint64_t lesson_worst_moment(const struct lesson_text *text, enum lesson_step step, uint32_t part)
{
    const struct annotation *worst = lesson_annotation(text, ANNOTATION_WORST, step, part, 0);
    return worst ? worst->time_ns : TIME_NEVER;
}

const char *lesson_event_label(const struct lesson_text *text, enum lesson_step step, uint32_t part,
                               uint64_t time_ns)
{
    const struct annotation *event;
    for (uint32_t i = 0; (event = lesson_annotation(text, ANNOTATION_EVENT, step, part, i)); i++)
        if (event->time_ns == time_ns)
            return event->text;
    return NULL;
}

/* --- Why -------------------------------------------------------------------------------------- */

bool lesson_callout(const struct lesson_text *text, uint32_t target, uint32_t index,
                    struct lesson_callout *callout)
{
    const struct annotation *line =
        lesson_annotation(text, ANNOTATION_CALLOUT, STEP_EXPLAIN, target, index);
    if (!line)
        return false;
    const char *colon = strchr(line->text, ':');
    *callout = (struct lesson_callout){.sentence = line->detail, .line = line->line};
    if (colon)
        text_add_bytes(&TEXT(callout->variant), line->text, (size_t)(colon - line->text));
    text_add(&TEXT(callout->part), colon ? colon + 1 : line->text);
    return true;
}

bool lesson_chart_limit(const struct annotation *chart, enum unit unit, int64_t *limit)
{
    return chart->limit && language_number(chart->limit, unit, limit, &(struct error){0}) &&
           *limit > 0;
}

/* A term may be capitalized or add a translation in parentheses, and prose may use its plural. */
static bool term_matches(const char *term, const char *bold, size_t length)
{
    const char *parenthesis = strchr(term, '(');
    size_t name_length = parenthesis ? (size_t)(parenthesis - term) : strlen(term);
    while (name_length > 0 && term[name_length - 1] == ' ')
        name_length--;
    if (length == strlen(term) && strncasecmp(term, bold, length) == 0)
        return true;
    return (length == name_length || (length == name_length + 1 && bold[name_length] == 's')) &&
           strncasecmp(term, bold, name_length) == 0;
}

const struct annotation *lesson_concept(const struct lesson_text *text, uint32_t part)
{
    const char *bold = NULL;
    for (uint32_t i = 0; !bold && i < text->block_count[STEP_EXPLAIN]; i++) {
        const struct block *block = &text->blocks[STEP_EXPLAIN][i];
        if (block->part == part && block->kind == BLOCK_PARAGRAPH)
            bold = strchr(block->words, '\x01');
    }
    const struct annotation *term;
    for (uint32_t i = 0; bold && (term = lesson_annotation(text, ANNOTATION_TERM, STEP_WORK, 0, i));
         i++)
        if (term_matches(term->text, bold + 1, strcspn(bold + 1, "\x02")))
            return term;
    return NULL;
}

/* --- Fix -------------------------------------------------------------------------------------- */

static bool is_blank(char c)
{
    return c == ' ' || c == '\t';
}

/* Returns the first `&&` or comment outside quotes, or else the end of the line. */
static const char *command_end(const char *line)
{
    bool quoted = false;
    const char *at = line;
    for (; *at; at++) {
        bool starts_word = !quoted && (at == line || is_blank(at[-1]));
        if ((!quoted && *at == '#') ||
            (starts_word && strncmp(at, "&&", 2) == 0 && is_blank(at[2])))
            break;
        if (quoted && *at == '\\' && at[1])
            at++;
        else if (*at == '"')
            quoted = !quoted;
    }
    return at;
}

static void copy_trimmed(struct text to, const char *start, const char *end)
{
    while (start < end && is_blank(*start))
        start++;
    while (end > start && is_blank(end[-1]))
        end--;
    text_clear(&to);
    text_add_bytes(&to, start, (size_t)(end - start));
}

bool lesson_next_command(const char **line, struct text to)
{
    const char *start = *line + strspn(*line, " \t"), *end = command_end(start);
    *line = *end == '&' ? end + 2 : end;
    copy_trimmed(to, start, end);
    return *start && *start != '#';
}

static const struct annotation *annotation_after(const struct lesson_text *text,
                                                 enum annotation_kind kind,
                                                 const struct block *block)
{
    const struct annotation *found;
    for (uint32_t i = 0; (found = lesson_annotation(text, kind, STEP_VARY, 0, i)); i++)
        if (found->block == (block ? (uint32_t)(block - text->blocks[STEP_VARY]) : BLOCK_NO_CHANGE))
            return found;
    return NULL;
}

static const char *text_after(const struct lesson_text *text, enum annotation_kind kind,
                              const struct block *block)
{
    const struct annotation *found = annotation_after(text, kind, block);
    return found ? found->text : NULL;
}

bool lesson_option(const struct lesson_text *text, uint32_t index, struct lesson_option *option)
{
    for (uint32_t i = 0; i < text->block_count[STEP_VARY]; i++) {
        const struct block *block = &text->blocks[STEP_VARY][i];
        if (block->kind != BLOCK_COMMAND || index-- > 0)
            continue;
        const char *end = command_end(block->words);
        while (*end == '&')
            end = command_end(end + 2);
        copy_trimmed(TEXT(option->commands), block->words, end);
        copy_trimmed(TEXT(option->label), end + (*end == '#'), end + strlen(end));
        option->has_label = option->label[0] != 0;
        if (!option->has_label)
            copy_trimmed(TEXT(option->label), block->words, end);
        option->rationale = text_after(text, ANNOTATION_WHY, block);
        option->real_setting = text_after(text, ANNOTATION_REAL, block);
        const struct annotation *name = annotation_after(text, ANNOTATION_NAME, block);
        option->name = name ? name->text : NULL;
        option->former_hashes = name ? name->detail : NULL;
        option->is_recommended = annotation_after(text, ANNOTATION_RECOMMENDED, block) != NULL;
        option->is_unlisted = annotation_after(text, ANNOTATION_UNLISTED, block) != NULL;
        option->line = block->line;
        return true;
    }
    return false;
}

int lesson_find_recommended_option(const struct lesson_text *text)
{
    struct lesson_option option;
    for (uint32_t i = 0; lesson_option(text, i, &option); i++)
        if (option.is_recommended && !option.is_unlisted)
            return (int)i;
    return -1;
}

int lesson_find_option_by_name(const struct lesson_text *text, const char *name, size_t length)
{
    struct lesson_option option;
    for (uint32_t i = 0; lesson_option(text, i, &option); i++)
        if (option.name && strlen(option.name) == length && memcmp(option.name, name, length) == 0)
            return (int)i;
    return -1;
}

int lesson_find_option_by_former_hash(const struct lesson_text *text, uint32_t hash)
{
    struct lesson_option option;
    for (uint32_t i = 0; lesson_option(text, i, &option); i++) {
        char *end;
        for (const char *rest = option.former_hashes; rest; rest = *end ? end + 1 : NULL)
            if (strtoul(rest, &end, 16) == hash)
                return (int)i;
    }
    return -1;
}

const char *lesson_no_change_real_setting(const struct lesson_text *text)
{
    return text_after(text, ANNOTATION_REAL, NULL);
}

const char *lesson_column(const struct lesson_text *text, const struct block *block)
{
    return text_after(text, ANNOTATION_COLUMN, block);
}

/* --- At work ---------------------------------------------------------------------------------- */

struct code_heading lesson_code_heading(const struct block *code)
{
    struct code_heading heading = {0};
    const char *info = code->info ? code->info : "";
    const char *rest = info + strcspn(info, " \t"), *colon = strstr(rest, ": ");
    copy_trimmed(TEXT(heading.language), info, rest);
    if (colon)
        copy_trimmed(TEXT(heading.tag), rest, colon);
    copy_trimmed(TEXT(heading.title), colon ? colon + 1 : rest, rest + strlen(rest));
    return heading;
}

uint32_t lesson_find_opening_block(const struct lesson_text *text)
{
    const struct annotation *line = lesson_annotation(text, ANNOTATION_OPEN_BLOCK, STEP_WORK, 0, 0);
    if (line)
        return (uint32_t)(line->text[0] - '1');

    /* A block that is tagged "Broken" shows the bug, so nobody wants to copy it. */
    uint32_t index = 0;
    for (uint32_t i = 0; i < text->block_count[STEP_WORK]; i++) {
        const struct block *block = &text->blocks[STEP_WORK][i];
        if (block->kind != BLOCK_CODE)
            continue;
        if (strcmp(lesson_code_heading(block).tag, "Broken") != 0)
            return index;
        index++;
    }
    return 0;
}
