/* Divides the screen of Guess and Watch into its sections, and draws all but the card. */
#include "lab/modes/lesson/steps/frame.h"

#include <string.h>

#include "lab/app/clock/drive.h"
#include "lab/app/input/keys.h"
#include "lab/app/view/live_layout.h"
#include "lab/app/view/picture_modes.h"
#include "lab/app/view/status_bar.h"
#include "lab/course/lesson/annotations.h"
#include "lab/modes/lesson/flow/flow.h"
#include "lab/modes/lesson/flow/prose_words.h"
#include "lab/modes/lesson/steps/screen.h"
#include "lab/pictures/map/map.h"
#include "lab/pictures/picture.h"

#define CAPTION_ROWS           2
#define MIN_PICTURE_ROWS       3
#define MAX_PICTURE_ROWS       10
#define LARGE_CARD_ROWS        10 /* With its border and margins, such a card is 14 rows high. */
#define CARD_PADDING           3
#define OWN_PICTURE_PHONE_ROWS 7
#define PHONE_CAPTION_ROWS     4
#define PHONE_CUTS             12 /* A phone scrolls instead of making the later cuts of fit_rows(). */

/* The sections of the screen, from top to bottom. */
enum section_index {
    CAPTION,
    CAPTION_GAP,
    PICTURE,
    PICTURE_GAP,
    TIMELINE,
    TIMELINE_GAP,
    CARD_BORDER,
    CARD_MARGIN,
    CARD,
    CARD_GAP,
    STATUS,
    SECTION_TOTAL
};

const char *frame_prose(struct frame_context *context, const char *prose)
{
    char filled[PROSE_BYTES];
    prose_format(&TEXT(filled), context->model, prose);
    return frame_context_print(context, "%s", filled);
}

const char *frame_facts(struct frame_context *context)
{
    const struct model *model = context->model;
    enum lesson_step step = flow_of(model)->mode == FLOW_REVIEW ? STEP_REVIEW : STEP_PREDICT;
    char facts[PROSE_BYTES] = "", filled[PROSE_BYTES];
    lesson_facts(&TEXT(facts), flow_text(model), step, flow_part(model, step));
    prose_format_live(&TEXT(filled), model, facts);
    return frame_context_print(context, "%s", filled);
}

int frame_card_columns(const struct canvas *canvas)
{
    int columns = ui_min(page_body(canvas).columns, PAGE_TEXT_COLUMNS);
    return canvas->large ? columns - 2 - 2 * CARD_PADDING : columns;
}

int frame_max_card_rows(const struct canvas *canvas)
{
    return page_body(canvas).rows - CAPTION_ROWS - 2 * canvas->large;
}

/* --- Layout ----------------------------------------------------------------------------------- */

static int total_rows(const int rows[SECTION_TOTAL])
{
    int total = 0;
    for (int i = 0; i < SECTION_TOTAL; i++)
        total += rows[i];
    return total;
}

/* The picture's height depends only on the screen, so that it stays the same from step to step. */
static int picture_rows(const struct canvas *canvas)
{
    int rows = canvas->large   ? canvas->rows - 31
               : canvas->phone ? (canvas->rows - 25) / 2
                               : canvas->rows - 21;
    return ui_min(ui_max(rows, 4), MAX_PICTURE_ROWS);
}

/* A picture may compare more scenarios than the frame context has sides. */
static unsigned case_count(const struct frame_context *context)
{
    return context->sides > 1 && session_variants(context->model->session) == STATUS_BAR_CASES
               ? STATUS_BAR_CASES
               : context->sides;
}

static bool keeps_section_gaps(const struct frame_context *context, const struct canvas *canvas)
{
    return flow_of(context->model)->step != STEP_PREDICT && canvas->rows >= LIVE_GAP_ROWS &&
           !canvas->phone;
}

static void compute_wanted_rows(int rows[SECTION_TOTAL], struct frame_context *context,
                                const struct canvas *canvas, const struct frame *frame, int columns)
{
    const struct lessons_state *state = lessons_of(context->model);
    bool large = canvas->large, is_guessing = state->flow.step == STEP_PREDICT;
    /* The picture of keys is about a single command, which the status bar does not count. The
     * result shows the values of the whole run, which those of one moment would contradict. */
    bool has_status = !is_guessing && !flow_at_result(context->model) && !state->is_presenting &&
                      context->picture != &picture_keys;
    int caption = ui_paragraph_rows(columns, frame->caption);
    rows[CAPTION] = canvas->phone ? caption : ui_max(CAPTION_ROWS, caption);
    /* A third row takes the gap, so that the picture stays where it is in the other steps. */
    rows[CAPTION_GAP] = rows[CAPTION] > 0 && !(large && caption > CAPTION_ROWS);
    rows[PICTURE] = picture_rows(canvas) + (context->sides > 1 && !large);
    rows[PICTURE_GAP] = large;
    rows[TIMELINE] = is_guessing ? 0 : PANEL_AXIS_ROWS; /* Its length would hint at the answer. */
    if (context->picture->rows) {
        rows[PICTURE] = context->picture->rows(context, columns);
        rows[PICTURE_GAP] = large && rows[PICTURE] < MAX_PICTURE_ROWS;
        rows[TIMELINE] = canvas->rows < 30 ? 0 : rows[TIMELINE];
    }
    if (frame->draw_picture)
        rows[PICTURE] = canvas->phone ? OWN_PICTURE_PHONE_ROWS : PICTURE_MAX_ROWS;
    else if (is_guessing && !large && !context->picture->rows && !frame->marks)
        rows[PICTURE] = picture_guess_rows(
            context, canvas, (struct rect){.rows = PICTURE_MAX_ROWS, .columns = columns});
    if (keeps_section_gaps(context, canvas))
        rows[CAPTION_GAP] = rows[PICTURE_GAP] = 1;
    rows[TIMELINE_GAP] = 1;
    rows[CARD_BORDER] = rows[CARD_MARGIN] = 2 * large;
    rows[CARD] =
        large && !is_guessing ? ui_max(frame->card_rows, LARGE_CARD_ROWS) : frame->card_rows;
    rows[CARD_GAP] = has_status && !large;
    rows[STATUS] = has_status ? status_bar_line_rows(canvas, case_count(context)) : 0;
}

/* Shrinks the sections in this order until all of them fit: decoration, then the picture's
 * detail, then the caption, which scrolls. The question and its controls shrink last. */
static void fit_rows(int rows[SECTION_TOTAL], int available, const struct frame_context *context,
                     const struct canvas *canvas, const struct frame *frame)
{
    int picture = MIN_PICTURE_ROWS + (context->sides > 1);
    /* A code listing would lose lines, not just detail. */
    int code_rows = context->picture->rows ? rows[PICTURE] : 0;
    int wanted[SECTION_TOTAL];
    memcpy(wanted, rows, sizeof wanted);
    const int gap = keeps_section_gaps(context, canvas);
    bool optional = frame->optional_caption && canvas->phone;
    const struct {
        enum section_index section;
        int min;
        bool all_or_nothing;
    } cuts[] = {{CAPTION, optional && !code_rows ? 0 : rows[CAPTION], true},
                {CARD_GAP, 0, false},
                {CARD_MARGIN, 1, false},
                {PICTURE_GAP, gap, false},
                {PICTURE, code_rows ? code_rows : 7, false},
                {CAPTION_GAP, gap, false},
                {CARD_MARGIN, 0, false},
                {PICTURE, code_rows ? code_rows : picture + 1, false},
                {TIMELINE_GAP, gap, false},
                {CARD, frame->min_card_rows, true},
                {TIMELINE, code_rows ? 0 : rows[TIMELINE], true},
                {CAPTION, optional ? 0 : rows[CAPTION], true},
                {PICTURE_GAP, rows[TIMELINE] && !code_rows, false},
                {PICTURE, picture, false},
                {STATUS, (int)case_count(context), true},
                {CAPTION, 2 * CAPTION_ROWS, false},
                {TIMELINE, 0, true},
                {CAPTION, CAPTION_ROWS, false},
                {PICTURE, 0, true},
                {STATUS, 0, true},
                {CARD, 1, false}};
    for (size_t i = 0; i < (frame->scrolls ? PHONE_CUTS : sizeof cuts / sizeof *cuts); i++) {
        int excess = total_rows(rows) - available, *part = &rows[cuts[i].section];
        if (excess > 0 && *part > cuts[i].min)
            *part = cuts[i].all_or_nothing ? cuts[i].min : ui_max(cuts[i].min, *part - excess);
    }
    rows[CAPTION_GAP] = rows[CAPTION] ? rows[CAPTION_GAP] : 0;
    if (total_rows(rows) > available)
        return;
    /* Cutting a whole section may have freed more rows than needed. */
    static const enum section_index refills[] = {CAPTION, TIMELINE_GAP, PICTURE, CAPTION_GAP};
    for (size_t i = 0; i < sizeof refills / sizeof *refills; i++) {
        enum section_index part = refills[i], owner = part == CAPTION_GAP ? CAPTION : part;
        if (rows[owner] > 0 || part == TIMELINE_GAP)
            rows[part] = ui_min(wanted[part], rows[part] + available - total_rows(rows));
    }
    rows[CARD_GAP] += available - total_rows(rows);
}

/* Moves rows to the chart until it has `wanted` rows, and leaves a section at least `min`. */
static void give_rows_to_chart(int rows[SECTION_TOTAL], enum section_index section, int min,
                               int wanted)
{
    const int count = ui_max(0, ui_min(rows[section] - min, wanted - rows[TIMELINE]));
    rows[section] -= count;
    rows[TIMELINE] += count;
}

/* The chart replaces the status bar. Blank rows make its plot tall, but the picture gives way only
 * to a low plot, and the guess never shrinks. Nothing changes if the plot does not fit. */
static void add_chart_rows(int rows[SECTION_TOTAL], struct frame_context *context,
                           const struct canvas *canvas, const struct frame *frame, int columns)
{
    const struct panel panel = {context->model->language, .charts = {frame->chart->chart},
                                .chart_count = 1};
    const int card_columns = columns / (int)context->sides - 2;
    const int low = panel_count_rows(&panel, canvas, card_columns, PANEL_LOW_PLOT_ROWS);
    const int tall = panel_count_rows(&panel, canvas, card_columns, canvas->rows / 5);
    const int gap = canvas->rows >= LIVE_GAP_ROWS;
    int left[SECTION_TOTAL], reserved = 0;
    /* A phone's caption varies in height, which must not make the chart come and go. */
    if (canvas->phone && frame->is_passive)
        reserved = ui_max(0, PHONE_CAPTION_ROWS - rows[CAPTION]);

    memcpy(left, rows, sizeof left);
    left[CARD_GAP] += left[STATUS];
    left[STATUS] = 0;
    give_rows_to_chart(left, CARD_GAP, reserved, tall);
    give_rows_to_chart(left, CARD, frame->card_rows, tall);
    give_rows_to_chart(left, CARD_MARGIN, 0, tall);
    give_rows_to_chart(left, CAPTION_GAP, gap, low);
    give_rows_to_chart(left, TIMELINE_GAP, gap, low);
    if (!context->picture->rows && !frame->draw_picture)
        give_rows_to_chart(left, PICTURE, picture_measure_heights(context, columns).compact, low);

    /* A code listing cannot give way, so the plot below it may be a row lower. */
    if (left[TIMELINE] >= low - (context->picture->rows != NULL))
        memcpy(rows, left, sizeof left);
}

int frame_hidden_rows(struct frame_context *context, const struct canvas *canvas,
                      const struct frame *frame)
{
    struct rect body = page_body(canvas);
    int rows[SECTION_TOTAL];
    compute_wanted_rows(rows, context, canvas, frame, body.columns);
    fit_rows(rows, body.rows - TAP_ROWS, context, canvas, frame);
    return total_rows(rows) - (body.rows - TAP_ROWS);
}

/* A caption's page is small, so it moves line by line.  Paging up returns to the start. */
void frame_scroll(struct model *model, int delta)
{
    int page = model->columns < CANVAS_PHONE_COLUMNS ? model->rows - 3 * TAP_ROWS : 1;
    model->scroll = delta > 0 ? step_within(model->scroll, page, model->scroll_most) : 0;
}

/* --- Drawing ---------------------------------------------------------------------------------- */

/* Breaks a two-row caption between sentences, if both halves then fit into one row each. */
static const char *balance_caption_lines(struct frame_context *context, const char *caption,
                                         int columns)
{
    const char *best = caption;
    size_t half = strlen(caption) / 2, best_offset = SIZE_MAX;
    if (strchr(caption, '\n') || ui_paragraph_rows(columns, caption) != 2)
        return caption;
    for (size_t end = 0, length;
         (length = lesson_sentence_length(caption + end)) > 0 && caption[end + length];
         end += length + 1) {
        const char *split = frame_context_print(context, "%.*s\n%s", (int)(end + length), caption,
                                                caption + end + length + 1);
        size_t offset = end + length > half ? end + length - half : half - end - length;
        if (offset < best_offset && ui_paragraph_rows(columns, split) == 2) {
            best = split;
            best_offset = offset;
        }
    }
    return best;
}

/* A caption that scrolls uses its last row for the "read more" notice. */
static void draw_caption(struct frame_context *context, struct canvas *canvas, struct rect area,
                         const char *caption)
{
    enum language language = context->model->language;
    int total = ui_paragraph_rows(area.columns, caption);
    if (total <= area.rows || area.rows < 2) {
        if (area.rows > 0)
            ui_paragraph(canvas, area, 0, STYLE_TEXT, caption);
        return;
    }
    area.rows--;
    int first = ui_min((int)context->model->scroll, total - area.rows), row = area.row + area.rows;
    bool at_end = first == total - area.rows;
    ui_paragraph(canvas, area, first, STYLE_TEXT, caption);
    canvas_scrolls(canvas, total, area.rows);
    int end = ui_printf(canvas, row, area.column, 0, STYLE_MUTED, UI_YOU("%s") " %s",
                        at_end ? "↑ PgUp" : "↓ PgDn",
                        at_end ? tr(language, "back to the start", "처음으로")
                               : tr(language, "read more", "더 읽기"));
    canvas_spot(canvas, row, area.column, 1, end - area.column, spot_key(at_end ? "PgUp" : "PgDn"));
}

static void draw_picture(struct frame_context *context, struct canvas *canvas, struct rect area,
                         const struct frame *frame)
{
    const struct map_marks *marks = frame->marks;
    struct canvas subcanvas;
    if (!ui_part_begin(&subcanvas, canvas, area))
        return;
    if (frame->draw_picture)
        frame->draw_picture(context->model, &subcanvas);
    else if (marks && context->picture == &picture_map && context->sides == 1)
        map_show(context, &subcanvas, ui_whole(&subcanvas), &(struct map_options){.marks = marks});
    else if (flow_of(context->model)->step == STEP_PREDICT)
        picture_draw_guess(context, &subcanvas, ui_whole(&subcanvas));
    else
        picture_draw_frame(context, &subcanvas);
    canvas->scroll_most = subcanvas.scroll_most ? subcanvas.scroll_most : canvas->scroll_most;
    /* A picture centers itself, but it starts on the same row in every step. */
    int top = 0;
    while (top + 1 < subcanvas.rows && canvas_is_blank(&subcanvas, top, 0))
        top++;
    page_draw_window(canvas, area, &subcanvas, top);
    canvas_release(&subcanvas);
}

/* In slow motion, a rate from before the event would contradict the picture for a long time. */
static bool is_measuring(const struct model *model)
{
    const struct schedule *schedule = &flow_of(model)->schedule;
    uint64_t now_ns = model->look.now_ns;
    if (drive_moving(&model->drive) && drive_speed(&model->drive) > 1000)
        return false;
    for (uint32_t i = 0; i < schedule->count; i++)
        if (schedule->events[i].time_ns <= now_ns &&
            now_ns - schedule->events[i].time_ns < SECOND_NS)
            return true;
    return false;
}

static void draw_status_bar(struct frame_context *context, struct canvas *canvas, struct rect area)
{
    if (area.rows == 0)
        return;
    struct status_bar bar = status_bar_of(context);
    bar.case_count = case_count(context);
    bar.main_case = flow_side(context, context->current.question);
    for (unsigned i = 0; bar.case_count > FRAME_CONTEXT_SIDES && i < bar.case_count; i++) {
        const struct look *snapshot = &context->model->twins.looks[i];
        const char *name = session_variant(context->model->session, i)->name;
        bar.cases[i] = (struct status_case){&snapshot->status, &snapshot->tracks.status,
                                            flow_case(context->model, name)};
    }
    bar.measuring = is_measuring(context->model);
    bar.one_row = true;
    status_bar_draw(canvas, area, &bar);
}

static void draw_lesson_panel(struct frame_context *context, struct canvas *canvas,
                              struct rect area, const struct lesson_chart *chart)
{
    struct panel panel = {.window.end_ns = flow_timeline_end(context->model)};
    timeline_fill_panel(context, &panel);
    if (area.rows > PANEL_AXIS_ROWS)
        lesson_chart_draw(context, canvas, area, &panel, chart, LESSON_ALL_SIDES);
    else
        panel_draw(canvas, area, &panel);
}

struct rect frame_draw(struct frame_context *context, struct canvas *canvas, struct frame *frame)
{
    struct rect body = lesson_header(context->model, canvas), areas[SECTION_TOTAL];
    int rows[SECTION_TOTAL];
    compute_wanted_rows(rows, context, canvas, frame, body.columns);
    fit_rows(rows, body.rows - TAP_ROWS * canvas->phone, context, canvas, frame);
    if (frame->chart && rows[TIMELINE] && (context->sides == 1 || !canvas->phone))
        add_chart_rows(rows, context, canvas, frame, body.columns);
    for (int i = 0, row = body.row; i < SECTION_TOTAL; row += rows[i++])
        areas[i] = (struct rect){row, body.column, rows[i], body.columns};
    draw_caption(context, canvas, areas[CAPTION],
                 balance_caption_lines(context, frame->caption, body.columns));
    draw_picture(context, canvas, areas[PICTURE], frame);
    if (rows[TIMELINE])
        draw_lesson_panel(context, canvas, areas[TIMELINE], frame->chart);
    frame->has_timeline = rows[TIMELINE] > 0;
    draw_status_bar(context, canvas, areas[STATUS]);
    if (!canvas->large)
        return areas[CARD];
    struct rect card = areas[CARD_BORDER];
    card.rows += rows[CARD_MARGIN] + rows[CARD];
    card = ui_frame(canvas, card, CARD_PADDING,
                    &(struct ui_frame){frame->title, frame->tag, NULL,
                                       frame->is_passive ? STYLE_LINE : STYLE_YOU});
    return (struct rect){card.row + (rows[CARD_MARGIN] + 1) / 2, card.column, rows[CARD],
                         card.columns};
}
