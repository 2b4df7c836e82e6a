/*
 * Lays out the detail pages of the Why step: the full timeline of a race, the whole explanation,
 * the other charts, and the `ask` question.
 */
#include "lab/modes/lesson/steps/why.h"

#include "lab/modes/lesson/flow/flow.h"
#include "lab/modes/lesson/flow/prose_words.h"

#define DETAIL_CHART_ROWS 10

static void place_prose(struct pager *pager, const char *text, struct paragraph_style style)
{
    char formatted[PROSE_BYTES];
    prose_format(&TEXT(formatted), pager->context->model, text);
    pager_text(pager, formatted, style);
}

static void add_collision(struct pager *pager)
{
    struct frame_context *frame = pager->context;
    const struct model *model = frame->model;
    struct collision_view *view = &ended_of(model)->collisions;
    if (view->count == 0)
        return;
    const struct race_replay *collision = collision_view_read(view, model, frame->label);
    const char *variant = session_variant(model->session, view->pairs[view->index].variant)->name;
    pager_text(pager,
               session_variants(model->session) > 1
                   ? frame_context_print(frame, UI_MUTED("%s:") " %s", flow_case(model, variant),
                                         collision->headline)
                   : collision->headline,
               (struct paragraph_style){.style = STYLE_STRONG});
    const int gap = pager->canvas->large;
    const int rows =
        race_view_rows(collision, pager->area.columns, pager->area.rows - pager->row - gap);
    struct rect area;
    if (pager_place(pager, gap, ui_min(rows, pager->area.rows), &area))
        race_view_draw(frame, pager->canvas, area, collision);
}

/* The cause is repeated, because the sentences after it may refer to it. */
static void add_explanation(struct pager *pager)
{
    const struct model *model = pager->context->model;
    const struct lesson_text *text = flow_text(model);
    bool in_list = false;
    for (uint32_t i = 0; i < text->block_count[STEP_EXPLAIN]; i++) {
        const struct block *block = &text->blocks[STEP_EXPLAIN][i];
        if (!flow_shows(model, STEP_EXPLAIN, block))
            continue;
        if (block->kind == BLOCK_CODE)
            pager_text(pager, block->words, (struct paragraph_style){.style = STYLE_CODE});
        else if (block->kind == BLOCK_ITEM)
            place_prose(pager, block->words,
                        (struct paragraph_style){.prefix = "- ", .is_tight = in_list});
        else if (block->kind == BLOCK_PARAGRAPH)
            place_prose(pager, block->words, (struct paragraph_style){0});
        in_list = block->kind == BLOCK_ITEM;
    }
}

static void add_chart(struct pager *pager, const struct annotation *annotation)
{
    struct rect area;
    struct lesson_chart chart;
    /* Half of a phone's width has no room for a chart, so its cases are stacked. */
    const unsigned count = pager->canvas->phone ? pager->context->sides : 1;
    if (!lesson_chart_choose_for_why(&chart, pager->context, annotation))
        return;
    for (unsigned i = 0; i < count; i++)
        if (pager_place(pager, 1, ui_min(DETAIL_CHART_ROWS, pager->area.rows), &area))
            lesson_chart_draw_still(pager->context, pager->canvas, area, &chart,
                                    count > 1 ? 1U << i : LESSON_ALL_SIDES, true);
}

int why_detail_lay_out(struct pager pager, const struct why_page *page)
{
    struct frame_context *frame = pager.context;
    const struct model *model = frame->model;
    const struct block *ask = flow_block(model, STEP_WATCH, BLOCK_ASK, NULL);
    const struct annotation *annotation;
    add_collision(&pager);
    add_explanation(&pager);
    if (!page->concept_rows && lesson_concept(flow_text(model), page->part))
        pager_text(&pager, page->concept,
                   (struct paragraph_style){.prefix = UI_FLOW("┃") " ", .repeats_prefix = true});
    for (uint32_t i = 0; (annotation = lesson_annotation(flow_text(model), ANNOTATION_CHART,
                                                         STEP_EXPLAIN, page->part, i));
         i++)
        if (annotation != page->chart)
            add_chart(&pager, annotation);
    add_chart(&pager, NULL);
    if (ask)
        place_prose(&pager,
                    frame_context_print(frame, UI_MUTED("%s") " %s",
                                        tr(model->language, "Think about it:", "생각해 보기:"),
                                        ask->words),
                    (struct paragraph_style){0});
    return pager.page + (pager.row > 0);
}
