/* Scrolls the page of Guess and Watch, and lays out a run on it. See frame.h. */
#include "lab/modes/lesson/steps/frame.h"

#include "lab/app/clock/drive.h"
#include "lab/app/view/button_row.h"
#include "lab/app/view/live.h"
#include "lab/app/view/live_layout.h"
#include "lab/app/view/status_bar.h"
#include "lab/course/lesson/annotations.h"
#include "lab/modes/lesson/flow/flow.h"
#include "lab/modes/lesson/flow/prose_words.h"
#include "lab/modes/lesson/steps/screen.h"
#include "lab/pictures/picture.h"

#define FRAME_MIN_LISTING_ROWS 8 /* A longer listing of code scrolls before the page does. */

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

/* --- The page --------------------------------------------------------------------------------- */

int frame_count_rows(const struct canvas *canvas)
{
    return button_row_get_area(canvas).row - page_body(canvas).row;
}

/* A step keeps two rows of the previous page in view. Paging up returns to the start. */
void frame_scroll(struct model *model, int delta)
{
    if (delta > 0)
        model->scroll = step_within(model->scroll, model->rows - 3 * TAP_ROWS, model->scroll_most);
    else
        model->scroll = 0;
}

void frame_reveal_end(struct model *model)
{
    if (model->columns < CANVAS_PHONE_COLUMNS)
        model->scroll = INT16_MAX; /* The page may grow before it is drawn. */
}

static void frame_draw_buttons(const struct model *model, struct canvas *canvas,
                               const struct frame_page *page, int hidden)
{
    const bool is_at_end = (int)model->scroll >= hidden;
    struct ui_button buttons[] = {page->buttons[0], page->buttons[1], {.key = "PgDn"}};
    struct ui_button *scroll = &buttons[2];

    if (!is_at_end && page->must_be_read) {
        buttons[0].key = "PgDn";
        buttons[0].label = tr(model->language, "↓ Read on", "↓ 계속 읽기");
        buttons[1].label = NULL;
    } else if (!is_at_end) {
        scroll->label = "↓";
    } else if (hidden) {
        *scroll = (struct ui_button){"PgUp", .label = "↑"};
    }

    /* The second button gives way to the main one's label. */
    int columns = ui_button_width(canvas, &buttons[0]) + 2;
    if (scroll->label)
        columns += ui_max(TAP_COLUMNS, ui_button_width(canvas, scroll)) + 1;
    if (buttons[1].label &&
        columns + ui_button_width(canvas, &buttons[1]) > page_body(canvas).columns)
        buttons[1].label = NULL;
    button_row_draw(canvas, buttons, sizeof buttons / sizeof *buttons);
}

void frame_draw_page(struct frame_context *context, struct canvas *canvas,
                     const struct frame_page *page)
{
    const struct model *model = context->model;
    const int visible = frame_count_rows(canvas), hidden = ui_max(0, page->min_rows - visible);
    const int top = page_body(canvas).row;
    struct canvas whole;
    lesson_header(model, canvas);
    if (!ui_part_begin(&whole, canvas, (struct rect){0, 0, canvas->rows + hidden, canvas->columns}))
        return;

    page->draw(context, &whole, page_body(&whole), page->user);
    page_draw_window(canvas, (struct rect){top, 0, visible, canvas->columns}, &whole,
                     top + ui_min((int)model->scroll, hidden));
    canvas->scroll_most = whole.scroll_most;
    if (hidden)
        canvas->scroll_most = (uint32_t)hidden;
    canvas_release(&whole);

    frame_draw_buttons(model, canvas, page, hidden);
}

/* A picture centers itself, but it should start on the same row in every step. */
void frame_place_picture(struct canvas *canvas, struct rect area, struct canvas *picture)
{
    int top = 0;
    while (top + 1 < picture->rows && canvas_is_blank(picture, top, 0))
        top++;

    page_draw_window(canvas, area, picture, top);
    if (picture->scroll_most)
        canvas->scroll_most = picture->scroll_most;
    canvas_release(picture);
}

/* --- The status bar and the card -------------------------------------------------------------- */

/* A picture may compare more scenarios than the frame context has sides. */
static unsigned case_count(const struct frame_context *context)
{
    return context->sides > 1 && session_variants(context->model->session) == STATUS_BAR_CASES
               ? STATUS_BAR_CASES
               : context->sides;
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

static int frame_count_status_rows(const struct frame_context *context, const struct canvas *canvas)
{
    /* The picture of keys is about a single command, which the status bar does not count. The
     * result shows the values of the whole run, which those of one moment would contradict. */
    if (flow_at_result(context->model) || context->picture == &picture_keys ||
        lessons_of(context->model)->is_presenting)
        return 0;
    return status_bar_line_rows(canvas, case_count(context));
}

/* --- A run ------------------------------------------------------------------------------------ */

struct frame_run_layout {
    const struct frame_run *run;
    struct panel panel; /* It has a chart only if the run's one is shown. */
    struct live_content content;
    int card_columns, footer_rows;
};

static void frame_draw_run_content(struct frame_context *context, struct canvas *canvas,
                                   struct rect body, const void *user)
{
    const struct frame_run_layout *layout = user;
    struct rect measured = body;
    measured.columns = layout->card_columns;
    struct live_layout parts = live_layout_divide(canvas, measured, &layout->content);
    for (int i = 0; i < LIVE_SECTIONS; i++)
        parts.areas[i].columns = body.columns;
    ui_paragraph(canvas, parts.areas[LIVE_CAPTION], 0, STYLE_TEXT, layout->run->caption);

    const struct rect area = page_center_body(parts.areas[LIVE_PICTURE]);
    struct canvas picture;
    if (ui_part_begin(&picture, canvas, area)) {
        picture_draw_frame(context, &picture);
        frame_place_picture(canvas, area, &picture);
    }

    struct panel panel = layout->panel;
    if (panel.chart_count)
        lesson_chart_draw(context, canvas, parts.areas[LIVE_CARDS], &panel, layout->run->chart,
                          LESSON_ALL_SIDES);
    else
        panel_draw(canvas, parts.areas[LIVE_CARDS], &panel);

    struct rect rest = parts.areas[LIVE_TABLE];
    ui_paragraph(canvas, live_take_rows(&rest, layout->footer_rows), 0, STYLE_TEXT,
                 layout->run->footer);
    draw_status_bar(context, canvas, rest);
}

void frame_draw_run(struct frame_context *context, struct canvas *canvas,
                    const struct frame_run *run)
{
    const struct model *model = context->model;
    const struct rect body = page_body(canvas);
    struct frame_run_layout layout = {run, .panel.window.end_ns = flow_timeline_end(model),
                                      .card_columns = body.columns / (int)context->sides,
                                      .footer_rows = ui_paragraph_rows(body.columns, run->footer)};
    timeline_fill_panel(context, &layout.panel);
    /* A phone is too narrow for the cards of two cases. */
    if (run->chart && (context->sides == 1 || !canvas->phone) && !lessons_of(model)->is_presenting)
        layout.panel.charts[layout.panel.chart_count++] = run->chart->chart;

    const struct picture_heights picture =
        picture_measure_heights(context, page_center_body(body).columns);
    struct live_content *content = &layout.content;
    *content = (struct live_content){.caption_rows = ui_paragraph_rows(body.columns, run->caption),
                                     .compact_picture_rows = picture.compact,
                                     .full_picture_rows = picture.full,
                                     .panel = &layout.panel,
                                     .table_rows = layout.footer_rows,
                                     .has_buttons = true};
    if (!layout.panel.chart_count)
        content->table_rows += frame_count_status_rows(context, canvas);

    const int others = content->caption_rows + content->table_rows +
                       panel_count_rows(&layout.panel, canvas, layout.card_columns, 0);
    if (context->picture->rows && !canvas->phone)
        content->compact_picture_rows = ui_min(
            picture.compact, ui_max(FRAME_MIN_LISTING_ROWS, frame_count_rows(canvas) - others));

    const struct frame_page page = {.min_rows = others + content->compact_picture_rows,
                                    .draw = frame_draw_run_content,
                                    .user = &layout,
                                    .buttons = {run->buttons[0], run->buttons[1]}};
    frame_draw_page(context, canvas, &page);
}
