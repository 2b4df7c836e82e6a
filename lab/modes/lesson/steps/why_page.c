/*
 * Lays out and draws the first page of the Why step: the cause, the picture with its callouts, a
 * chart and the concept.
 */
#include "lab/modes/lesson/steps/why.h"

#include <string.h>

#include "lab/modes/lesson/flow/flow.h"
#include "lab/modes/lesson/flow/prose_words.h"
#include "lab/modes/lesson/steps/race_replay_summary.h"

enum {
    LARGE_CAUSE_ROWS =
        3, /* Includes the gap, so that the picture is at the same row as in the other steps. */
    MIN_CHART_ROWS = 8,
    MAX_CHART_ROWS = 11,
    CONCEPT_INDENT = 2
};

/* --- Content ---------------------------------------------------------------------------------- */

static const char *format_sentence(struct frame_context *frame, struct sentence sentence)
{
    char formatted[PROSE_BYTES];
    prose_format(&TEXT(formatted), frame->model,
                 frame_context_print(frame, "%.*s", (int)sentence.length, sentence.start));
    return frame_context_print(frame, "%s", formatted);
}

/* The frame holds the first two cases, so one of them may have to be replaced by the case that a
 * callout names. */
static unsigned show_case(struct frame_context *frame, const char *name, unsigned used_sides)
{
    struct session *session = frame->model->session;
    for (unsigned side = 0; side < frame->sides; side++)
        if (strcmp(session_variant(session, frame->variants[side])->name, name) == 0)
            return 1U << side;
    const unsigned side = used_sides & 1;
    for (uint32_t i = 0; i < session_variants(session) && !frame->picture->draws_all_cases; i++) {
        if (strcmp(session_variant(session, i)->name, name) != 0)
            continue;
        frame->variants[side] = i;
        frame->looks[side] = &frame->model->twins.looks[i];
        frame->pre_fault[side] = NULL;
        frame->case_names[side] = flow_case(frame->model, name);
        return 1U << side;
    }
    return 0;
}

static void load_why_callouts(struct why_page *page)
{
    struct frame_context *frame = page->context;
    for (uint32_t i = 0; i < LESSON_CALLOUTS &&
                         lesson_callout(flow_text(frame->model), page->part, i, &page->lines[i]);
         i++) {
        const struct lesson_callout *callout = &page->lines[i];
        page->callouts[page->callout_count++] = (struct picture_callout){
            callout->variant, callout->part,
            format_sentence(frame,
                            (struct sentence){callout->sentence, strlen(callout->sentence)})};
        if (callout->variant[0] && frame->sides > 1)
            page->side_mask |= show_case(frame, callout->variant, page->side_mask);
    }
    page->side_mask = page->side_mask ? page->side_mask : LESSON_ALL_SIDES;
}

static void load_why_text(struct why_page *page)
{
    struct frame_context *frame = page->context;
    const struct lesson_text *text = flow_text(frame->model);
    const struct annotation *term = lesson_concept(text, page->part);
    const struct sentence second = lesson_explain_sentence(text, page->part, 1);
    const struct sentence concept = lesson_concept_sentence(text, page->part);
    /* A sentence that introduces a list makes no sense without it. */
    const bool shows_second = !page->callout_count && second.length &&
                              second.start != concept.start &&
                              second.start[second.length - 1] != ':';
    page->cause = format_sentence(frame, lesson_explain_sentence(text, page->part, 0));
    page->sentence = shows_second ? format_sentence(frame, second) : "";
    page->concept = term ? frame_context_print(frame, UI_STRONG("%s") "\n" UI_MUTED("%s"),
                                               term->text, term->detail)
                         : format_sentence(frame, concept);
}

static const struct annotation *find_chart_with_limit(struct why_page *page)
{
    const struct annotation *chart;
    for (uint32_t i = 0; (chart = lesson_annotation(flow_text(page->context->model),
                                                    ANNOTATION_CHART, STEP_EXPLAIN, page->part, i));
         i++)
        if (chart->limit && lesson_chart_choose_for_why(&page->plot, page->context, chart))
            return chart;
    return NULL;
}

/* Callouts that name components point at the picture, even if two requests have collided. */
static const struct race_replay *page_collision(const struct why_page *page)
{
    const struct model *model = page->context->model;
    struct collision_view *view = &ended_of(model)->explained;
    if (view->count == 0 ||
        (page->callout_count && !race_replay_is_row_name(page->callouts[0].target)))
        return NULL;
    const struct race_replay *collision = collision_view_read(view, model, page->context->label);
    return collision->row_count ? collision : NULL;
}

/* --- Layout ----------------------------------------------------------------------------------- */

static int block_rows(int columns, const char *text)
{
    return text[0] ? ui_paragraph_rows(columns, text) : 0;
}

static int rows_with_gap(int rows)
{
    return rows ? rows + 1 : 0;
}

static struct race_summary summary_of(const struct why_page *page)
{
    return (struct race_summary){page->collision, page->callouts, page->callout_count};
}

/* Gives the picture the rows that the text does not use, and returns whether it fits there. */
static bool fit_picture(struct why_page *page, const struct canvas *canvas, int end)
{
    const struct race_summary summary = summary_of(page);
    page->picture.rows = end - page->picture.row - rows_with_gap(page->sentence_rows) -
                         rows_with_gap(page->concept_rows) + page->omits_concept_gap;
    if (page->picture.rows < 1)
        page->callout_layout = (struct callout_layout){.rows = 1};
    else if (page->collision)
        page->callout_layout = race_summary_rows(page->context, canvas, page->picture, &summary);
    else
        page->callout_layout = picture_callout_rows(page->context, canvas, page->picture,
                                                    page->callouts, page->callout_count);
    page->spare_rows = page->picture.rows - page->callout_layout.rows;
    return page->spare_rows >= 0;
}

/* Other pictures shrink by losing detail, but code loses lines, which a callout may describe. */
static bool is_code_truncated(const struct why_page *page, const struct canvas *canvas)
{
    struct rect taller = page->picture;
    if (page->collision || !page->context->picture->rows)
        return false;
    taller.rows = canvas->rows;
    const struct callout_layout full_layout =
        picture_callout_rows(page->context, canvas, taller, page->callouts, page->callout_count);
    return full_layout.rows > page->picture.rows;
}

void why_page_plan(struct why_page *page, struct frame_context *frame, const struct model *model,
                   const struct canvas *canvas, struct rect area)
{
    const int end = area.row + area.rows;
    flow_stage(frame, model);
    *page = (struct why_page){
        .context = frame, .part = flow_part(model, STEP_EXPLAIN), .picture = area};
    load_why_callouts(page);
    load_why_text(page);
    page->collision = page_collision(page);
    page->picture.row += ui_max(rows_with_gap(block_rows(area.columns, page->cause)),
                                canvas->large ? LARGE_CAUSE_ROWS : 0);
    page->sentence_rows = block_rows(area.columns, page->sentence);
    page->concept_rows = block_rows(area.columns - CONCEPT_INDENT, page->concept);
    /* The detail pages repeat the text, so the text is dropped to make room for the picture. */
    if (!fit_picture(page, canvas, end) && page->sentence_rows)
        page->sentence_rows = 0;
    if (page->spare_rows < 0 && !fit_picture(page, canvas, end)) {
        page->concept_rows = 0;
        fit_picture(page, canvas, end);
    }
    if (!canvas->large && is_code_truncated(page, canvas)) {
        page->picture.row -= page->picture.row > area.row;
        page->omits_concept_gap = page->concept_rows > 0;
        fit_picture(page, canvas, end);
    }
    page->chart =
        canvas->large && page->spare_rows > MIN_CHART_ROWS ? find_chart_with_limit(page) : NULL;
    page->chart_rows = page->chart ? ui_min(page->spare_rows - 1, MAX_CHART_ROWS) : 0;
    page->spare_rows -= rows_with_gap(page->chart_rows);
}

/* --- Drawing ---------------------------------------------------------------------------------- */

static void draw_evidence(const struct why_page *page, struct canvas *canvas)
{
    const struct race_summary summary = summary_of(page);
    if (page->picture.rows < 1)
        return;
    if (page->collision)
        race_summary_draw(page->context, canvas, page->picture, &summary);
    else
        picture_draw_callouts(page->context, canvas, page->picture, page->callouts,
                              page->callout_count);
}

int why_page_draw(const struct why_page *page, struct canvas *canvas, struct rect area)
{
    int row = page->picture.row + ui_min(page->callout_layout.rows, page->picture.rows);
    ui_paragraph(canvas, area, 0, STYLE_STRONG, page->cause);
    draw_evidence(page, canvas);
    if (page->sentence_rows)
        ui_paragraph(canvas, (struct rect){row + 1, area.column, page->sentence_rows, area.columns},
                     0, STYLE_TEXT, page->sentence);
    row += rows_with_gap(page->sentence_rows);
    /* Spare rows set the picture apart from what follows it. */
    if (page->chart_rows || page->concept_rows)
        row += ui_max(0, ui_min(page->spare_rows, canvas->large && !page->chart_rows ? 2 : 1));
    if (page->chart_rows)
        lesson_chart_draw_still(page->context, canvas,
                                (struct rect){row + 1, area.column, page->chart_rows, area.columns},
                                &page->plot, page->side_mask, false);
    row += rows_with_gap(page->chart_rows) - page->omits_concept_gap;
    for (int i = 1; i <= page->concept_rows; i++)
        ui_text(canvas, row + i, area.column, 0, STYLE_FLOW, "┃");
    if (page->concept_rows)
        ui_paragraph(canvas,
                     (struct rect){row + 1, area.column + CONCEPT_INDENT, page->concept_rows,
                                   area.columns - CONCEPT_INDENT},
                     0, STYLE_TEXT, page->concept);
    return row + rows_with_gap(page->concept_rows);
}
