/* The keys of At work: selecting and copying a block, and saving the page as Markdown. */
#include "lab/modes/lesson/steps/work.h"

#include <string.h>

#include "lab/app/input/keys.h"
#include "lab/base/words/markdown.h"
#include "lab/modes/lesson/flow/flow.h"
#include "lab/modes/lesson/flow/prose_words.h"
#include "lab/app/view/markdown_file.h"
#include "lab/app/view/code_block.h"

static struct work_state *work_of(const struct model *model)
{
    return screen_state(model, &work_screen);
}

const struct block *work_block(const struct model *model, uint32_t index)
{
    const struct lesson_text *text = flow_text(model);
    for (uint32_t i = 0; i < text->block_count[STEP_WORK]; i++)
        if (text->blocks[STEP_WORK][i].kind == BLOCK_CODE && index-- == 0)
            return &text->blocks[STEP_WORK][i];
    return NULL;
}

uint32_t work_find_opening_block(const struct model *model)
{
    const uint32_t index = lesson_find_opening_block(&flow_of(model)->lesson->text[LANGUAGE_EN]);
    return work_block(model, index) ? index : 0;
}

uint32_t work_count_notes(const struct model *model, const struct block *code)
{
    const struct lesson_text *text = flow_text(model);
    const struct block *end = text->blocks[STEP_WORK] + text->block_count[STEP_WORK];
    uint32_t count = 0;
    while (code + 1 + count < end && code[1 + count].kind == BLOCK_PARAGRAPH)
        count++;
    return count;
}

const struct annotation *work_term(const struct model *model, uint32_t index)
{
    return lesson_annotation(flow_text(model), ANNOTATION_TERM, STEP_WORK, 0, index);
}

static bool has_selection(const struct model *model)
{
    return work_block(model, work_of(model)->selected) != NULL;
}

static bool has_two_blocks(const struct model *model)
{
    return work_block(model, 1) != NULL;
}

static bool has_three_blocks(const struct model *model)
{
    return work_block(model, 2) != NULL;
}

static bool has_four_blocks(const struct model *model)
{
    return work_block(model, 3) != NULL;
}

static bool select_block(struct model *model, const struct key *key)
{
    if (!work_block(model, key->letter - '1'))
        return false;
    work_of(model)->selected = key->letter - '1';
    model->scroll = work_scroll_to_selection(model);
    return true;
}

static void select_next(struct model *model)
{
    uint32_t next = work_of(model)->selected + 1;
    work_of(model)->selected = work_block(model, next) ? next : 0;
    model->scroll = work_scroll_to_selection(model);
}

static void copy_block(struct model *model)
{
    uint32_t selected = work_of(model)->selected;
    code_block_copy(model, selected + 1, work_block(model, selected)->words);
}

static void write_page(FILE *file, const struct model *model)
{
    const struct lesson_text *text = flow_text(model);
    const struct annotation *term;
    bool in_list = false;
    char line[PROSE_BYTES];
    text_printf(&TEXT(line), "%s: %s", text->title, tr(model->language, "At work", "실무"));
    fputs("# ", file);
    markdown_write(file, line, MARKDOWN_HEADING | MARKDOWN_BACKTICKS);
    putc('\n', file);
    for (uint32_t i = 0; i < text->block_count[STEP_WORK]; i++) {
        const struct block *block = &text->blocks[STEP_WORK][i];
        if (block->kind == BLOCK_CODE) {
            struct code_heading heading =
                code_heading_of(lesson_code_heading(block), model->language);
            text_printf(&TEXT_CLEARED(line), "%s%s%s%s", heading.title, heading.tag[0] ? " (" : "",
                        heading.tag, heading.tag[0] ? ")" : "");
            fputs("\n## ", file);
            markdown_write(file, line, MARKDOWN_HEADING);
            fputs("\n\n", file);
            markdown_write_fence(file, heading.language, block->words);
        } else if (block->kind == BLOCK_PARAGRAPH || block->kind == BLOCK_ITEM) {
            fputs(block->kind == BLOCK_PARAGRAPH ? "\n" : in_list ? "- " : "\n- ", file);
            prose_format(&TEXT_CLEARED(line), model, block->words);
            markdown_write(file, line, MARKDOWN_BLOCK | MARKDOWN_MARKS);
            putc('\n', file);
        }
        in_list = block->kind == BLOCK_ITEM;
    }
    for (uint32_t i = 0; (term = work_term(model, i)) != NULL; i++) {
        struct text item = TEXT_CLEARED(line);
        if (i == 0)
            fprintf(file, "\n## %s\n\n", tr(model->language, "Terms to know", "알아 둘 용어"));
        prose_format(&item, model, term->text ? term->text : "");
        text_add(&item, ": ");
        prose_format(&item, model, term->detail ? term->detail : "");
        fputs("- ", file);
        markdown_write(file, line, MARKDOWN_BLOCK | MARKDOWN_MARKS);
        putc('\n', file);
    }
}

static void save_page(struct model *model)
{
    char stem[SAVED_LESSON_BYTES + 16];
    snprintf(stem, sizeof stem, "%s-at-work", flow_of(model)->lesson->id);
    markdown_save(model, stem, write_page);
}

static void open_work(struct model *model, uint64_t which)
{
    (void)which;
    work_of(model)->selected = work_find_opening_block(model);
}

static const struct action keys[] = {
    {"Enter", IN_HELP, {"next lesson or topic", "다음 강의나 주제"}, .call = flow_next},
    {"1-9", ON_LINE, {"open", "열기"}, .act = select_block, .here = has_four_blocks},
    {"1-9",
     ON_LINE,
     {"open", "열기"},
     .act = select_block,
     .here = has_three_blocks,
     .shown = "1-3"},
    {"1-9", ON_LINE, {"open", "열기"}, .act = select_block, .here = has_two_blocks, .shown = "1-2"},
    {"Tab",
     IN_HELP,
     {"open the next one", "다음 항목 열기"},
     .call = select_next,
     .here = has_two_blocks},
    {"y", ON_LINE, {"copy", "복사"}, .call = copy_block, .here = has_selection},
    {"w", ON_LINE, {"save as Markdown", "Markdown으로 저장"}, .call = save_page},
    {.also = scroll_keys},
    {"[",
     IF_ROOM,
     {"previous step", "이전 단계"},
     .call = flow_previous,
     .here = flow_has_previous},
    {.also = explore_keys, .line = IN_HELP},
    {.also = lesson_keys},
    {0}};

const struct screen work_screen = {.name = "work",
                                   .bytes = sizeof(struct work_state),
                                   .shows = SHOWS_WORK | SHOWS_PHONE,
                                   .back = TO_HOME,
                                   .draw = work_draw,
                                   .keys = keys,
                                   .step = scroll_step,
                                   .open = open_work,
                                   .records = lesson_records,
                                   .lines = step_plain};
