/* Lays out Explore: the caption, the picture, the charts, the table and the buttons. */
#include "lab/app/explore/layout.h"
#include "lab/app/explore/fixes/fixes.h"
#include "lab/app/explore/stepper/stepper.h"
#include "lab/app/explore/tradeoffs/view.h"
#include "lab/app/view/page.h"
#include "lab/app/view/picture_modes.h"
#include "lab/tui/ui/picture_regions.h"

#define PHONE_CAPTION_ROWS 4
#define PHONE_PICTURE_ROWS 7
#define SMALL_PICTURE_ROWS 5
#define MIN_TABLE_VALUES   3 /* This many table rows take priority over the charts. */
#define TALL_CHART_ROWS    7 /* The table gets padding only if the charts are this tall. */

/* The sections of the screen, from top to bottom. */
enum explore_section {
    EXPLORE_CAPTION,
    EXPLORE_CAPTION_GAP,
    EXPLORE_PICTURE,
    EXPLORE_PICTURE_GAP,
    EXPLORE_PANEL,
    EXPLORE_PANEL_GAP,
    EXPLORE_TABS,
    EXPLORE_TABLE,
    EXPLORE_TABLE_GAP,
    EXPLORE_BUTTON,
    EXPLORE_BUTTON_GAP,
    EXPLORE_SECTIONS
};

/* --- Layout ----------------------------------------------------------------------------------- */

/* A tour has room for all rows of its last stop, so that nothing moves as they appear. */
static int count_table_values(const struct explore *explore)
{
    int count = explore_list_values(explore, (int[EXPERIMENT_VALUES]){0}), final_count = 0;
    int tab = explore_is_touring(explore) ? explore->tour->stops[explore->tour->stop_count - 1].tab
                                          : EXPERIMENT_NONE;
    for (int i = 0; tab != EXPERIMENT_NONE && i < explore->experiment->controls[tab].value_count;
         i++)
        final_count += !bitset_contains(
            explore->hidden.values[tab] | explore->experiment->unlisted.values[tab], i);
    return ui_max(MIN_TABLE_VALUES, ui_max(count, final_count));
}

static int sum_section_heights(const int rows[EXPLORE_SECTIONS])
{
    int total = 0;
    for (int i = 0; i < EXPLORE_SECTIONS; i++)
        total += rows[i];
    return total;
}

/* A tour that begins with a fault introduces the picture first. */
static bool hides_charts(const struct explore *explore)
{
    return explore_is_touring(explore) && explore->position.stop == 0 &&
           !explore->position.plan.fault_count && explore->tour->stops[1].plan.fault_count;
}

static int count_charts(const struct explore *explore)
{
    struct panel_chart charts[PLOT_CHARTS];
    return explore_list_charts(explore, charts);
}

/* A picture with its own time axis takes the rows of the timeline. */
static int count_time_axis_rows(const struct explore *explore)
{
    return explore_get_current_picture(explore)->has_time_axis ? 2 : 0;
}

static void set_preferred_heights(int rows[EXPLORE_SECTIONS], const struct explore *explore,
                                  const struct canvas *canvas, int caption_rows)
{
    bool has_timeline = !explore->player.is_clip;
    int usual_caption = canvas->phone ? PHONE_CAPTION_ROWS : 2;
    int values = count_table_values(explore);
    rows[EXPLORE_CAPTION] = ui_max(usual_caption, caption_rows);
    /* A longer caption uses the gap below it, so that the picture does not move. */
    rows[EXPLORE_CAPTION_GAP] = caption_rows <= usual_caption;
    rows[EXPLORE_PICTURE] =
        (canvas->phone ? PHONE_PICTURE_ROWS : PICTURE_MAX_ROWS) + count_time_axis_rows(explore);
    rows[EXPLORE_PICTURE_GAP] = canvas->large;
    rows[EXPLORE_PANEL] = PANEL_AXIS_ROWS * has_timeline + count_charts(explore) * TALL_CHART_ROWS;
    rows[EXPLORE_PANEL_GAP] = rows[EXPLORE_TABLE_GAP] = 1;
    rows[EXPLORE_TABS] = canvas->phone ? 1 : 2;
    if (fixes_are_listed(explore)) /* Their title is in the table's heading. */
        rows[EXPLORE_TABS] = 0;
    rows[EXPLORE_TABLE] = 1 + values;
    if (canvas->phone)
        rows[EXPLORE_TABLE] = 1 + TAP_ROWS * values;
    else if (canvas->large)
        rows[EXPLORE_TABLE] = 2 + 2 * values;
    rows[EXPLORE_BUTTON] = canvas->large || canvas->phone ? TAP_ROWS : 1;
    rows[EXPLORE_BUTTON_GAP] = !canvas->phone;
}

/* Shrinks the sections in this order until all of them fit. Any spare rows go to the charts. */
static void fit_section_heights(int rows[EXPLORE_SECTIONS], const struct explore *explore,
                                const struct canvas *canvas, int available)
{
    int values = count_table_values(explore), charts = count_charts(explore);
    int small_picture = SMALL_PICTURE_ROWS + count_time_axis_rows(explore);
    int one_chart = PANEL_COMPACT_ROWS + canvas->phone;
    int all_charts = ui_max(one_chart, PANEL_AXIS_ROWS + charts * PANEL_CHART_ROWS);
    const struct {
        enum explore_section part;
        int min;
        bool is_all_or_nothing; /* The section cannot use a height in between. */
    } cuts[] = {{EXPLORE_TABLE, canvas->large && charts ? 1 + values : rows[EXPLORE_TABLE], true},
                {EXPLORE_PICTURE_GAP, 0, false},
                {EXPLORE_PICTURE,
                 fixes_are_listed(explore) ? small_picture + 2 : rows[EXPLORE_PICTURE], false},
                {EXPLORE_BUTTON_GAP, 0, false},
                {EXPLORE_TABLE_GAP, !canvas->large && !canvas->phone, false},
                {EXPLORE_PANEL, canvas->large ? all_charts : one_chart + 1, false},
                {EXPLORE_PICTURE, canvas->large ? rows[EXPLORE_PICTURE] : small_picture + 2, false},
                {EXPLORE_CAPTION_GAP, 0, false},
                {EXPLORE_TABLE_GAP, 0, false},
                {EXPLORE_TABS, charts ? 1 : 2, false},
                {EXPLORE_PICTURE, small_picture + (canvas->large ? 3 : 1), false},
                {EXPLORE_PANEL_GAP, canvas->phone || fixes_are_listed(explore), false},
                {EXPLORE_PANEL, PANEL_COMPACT_ROWS, false},
                {EXPLORE_TABLE, 1 + canvas->large + 2 * values, true},
                {EXPLORE_TABLE, 1 + values, true},
                {EXPLORE_TABS, 1, false},
                {EXPLORE_PICTURE, small_picture, false},
                {EXPLORE_PANEL, one_chart - 2, false},
                {EXPLORE_TABLE, 1 + MIN_TABLE_VALUES, false},
                {EXPLORE_PANEL, PANEL_AXIS_ROWS + 1, true},
                {EXPLORE_PANEL_GAP, 0, false},
                {EXPLORE_PICTURE, SMALL_PICTURE_ROWS - 1, false},
                {EXPLORE_TABLE, 3, false},
                {EXPLORE_CAPTION, 2, false}};
    for (size_t i = 0; i < sizeof cuts / sizeof *cuts; i++) {
        int excess = sum_section_heights(rows) - available, *section = &rows[cuts[i].part];
        if (excess > 0 && *section > cuts[i].min)
            *section =
                cuts[i].is_all_or_nothing ? cuts[i].min : ui_max(cuts[i].min, *section - excess);
    }
    rows[charts ? EXPLORE_PANEL : EXPLORE_TABLE] +=
        ui_max(0, available - sum_section_heights(rows));
}

/* --- Drawing ---------------------------------------------------------------------------------- */

/* The detail gets its own line, unless that makes the caption taller than its usual height. */
void explore_format_caption(struct text *to, const struct model *model, const struct canvas *canvas,
                            int columns)
{
    struct explore_caption caption;
    explore_make_caption(&caption, model);
    bool needs_newline =
        ui_paragraph_rows(columns, caption.headline) + ui_paragraph_rows(columns, caption.detail) <=
        (canvas->phone ? PHONE_CAPTION_ROWS : 2);
    text_printf(to, UI_STYLED("%s") "%s%s",
                UI_LETTER(caption.is_pending ? STYLE_MUTED : STYLE_STRONG), caption.headline,
                !caption.detail[0] ? ""
                : needs_newline    ? "\n"
                                   : " ",
                caption.detail);
}

/* The picture's own click targets, such as a handshake, take priority. */
static void mark_component_target(const struct frame_context *frame, struct canvas *canvas,
                                  const struct ui_region *element)
{
    const struct part *component =
        element->box.component ? look_part(frame->looks[0], element->box.component) : NULL;
    if (!component || !explore_has_component_menu(explore_get_state(frame->model), component->id))
        return;
    for (int row = element->area.row; row < element->area.row + element->area.rows; row++)
        for (int column = element->area.column;
             column < element->area.column + element->area.columns; column++)
            if (canvas_spot_at(canvas, row, column).kind != SPOT_ITEM)
                canvas_spot(
                    canvas, row, column, 1, 1,
                    (struct spot){SPOT_ITEM, EXPLORE_FIRST_COMPONENT + (int32_t)component->id});
}

static void draw_picture_in_area(struct frame_context *frame, struct canvas *canvas,
                                 struct rect area)
{
    struct canvas subcanvas;
    if (!ui_part_begin(&subcanvas, canvas, area))
        return;
    struct ui_parts parts = {.keeps_legends = true};
    subcanvas.parts = &parts;
    subcanvas.origin_row = subcanvas.origin_column = 0;
    picture_draw_frame(frame, &subcanvas);
    for (int i = parts.count; i-- > 0;)
        mark_component_target(frame, &subcanvas, &parts.list[i]);
    ui_part_end(&subcanvas, canvas, area);
}

static void draw_button_row(const struct model *model, struct canvas *canvas, struct rect area)
{
    const struct explore *explore = explore_get_state(model);
    struct ui_button buttons[EXPLORE_BUTTONS];
    char label[EXPLORE_LABEL_BYTES] = "";
    bool padded = area.rows == TAP_ROWS;
    explore_append_main_button_label(&TEXT(label), explore, model->language);
    struct ui_button main = {"Enter", label, .primary = true, .padded = padded};
    int row = area.row + padded, count = explore_list_buttons(model, buttons);
    if (canvas->phone) {
        main.columns = area.columns - TAP_COLUMNS - 1;
        buttons[count++] = (struct ui_button){"M", "···", .columns = TAP_COLUMNS};
    }
    int column = ui_button(canvas, row, area.column, &main);
    for (int i = 0; i < count; i++) {
        buttons[i].padded = padded;
        column = ui_button(canvas, row, column + (canvas->phone ? 1 : 2), &buttons[i]);
    }
}

void explore_draw_preview(const struct model *model, struct canvas *canvas)
{
    static struct frame_context frame; /* It is too large for the stack. */
    const struct stepper *stepper = explore_get_state(model)->stepper;
    if (stepper && !stepper->error.id)
        stepper_draw_requests(model, canvas, ui_whole(canvas), NULL);
    else if (explore_prepare_stage_from_snapshot(&frame, model))
        picture_draw_frame(&frame, canvas);
}

void explore_draw_run(const struct model *model, struct canvas *canvas, struct rect body,
                      bool has_buttons)
{
    static struct frame_context frame; /* It is too large for the stack. */
    const struct explore *explore = explore_get_state(model);
    char caption[2 * EXPLORE_TEXT_BYTES + 8] = "";
    struct rect areas[EXPLORE_SECTIONS];
    int rows[EXPLORE_SECTIONS];
    const struct rect centered = page_center_body(body);
    /* Charts gain from a wide screen, but the picture does not. */
    if (has_buttons && count_charts(explore)) {
        body.column = page_body(canvas).column;
        body.columns = page_body(canvas).columns;
    }
    explore_format_caption(&TEXT(caption), model, canvas, body.columns);
    set_preferred_heights(rows, explore, canvas, ui_paragraph_rows(body.columns, caption));
    if (!has_buttons)
        rows[EXPLORE_BUTTON] = rows[EXPLORE_BUTTON_GAP] = 0;
    fit_section_heights(rows, explore, canvas, body.rows);
    for (int i = 0, row = body.row; i < EXPLORE_SECTIONS; row += rows[i++])
        areas[i] = (struct rect){row, body.column, rows[i], body.columns};
    areas[EXPLORE_PICTURE].column = centered.column;
    areas[EXPLORE_PICTURE].columns = centered.columns;
    struct panel panel = {0};
    if (!explore->player.is_clip) {
        explore_make_panel(&panel, model);
        panel_place_plot(&panel, body, 0, 0);
        panel.story_chart = explore_choose_story_chart(explore, &panel);
    }

    ui_paragraph(canvas, areas[EXPLORE_CAPTION], 0, STYLE_TEXT, caption);
    if (explore_prepare_stage_from_snapshot(&frame, model))
        draw_picture_in_area(&frame, canvas, areas[EXPLORE_PICTURE]);
    if (hides_charts(explore))
        panel.chart_count = 0;
    panel_draw(canvas, areas[EXPLORE_PANEL], &panel);
    areas[EXPLORE_TABS].rows += rows[EXPLORE_TABLE];
    explore_draw_table(model, canvas, areas[EXPLORE_TABS]);
    if (has_buttons && !model->asking)
        draw_button_row(model, canvas, areas[EXPLORE_BUTTON]);
}

void explore_draw(const struct model *model, struct canvas *canvas, struct rect body)
{
    const struct explore *explore = explore_get_state(model);
    if (tradeoffs_shows_notes(model))
        tradeoffs_draw_notes(model, canvas);
    else if (tradeoffs_is_open(explore))
        tradeoffs_draw(model, canvas, body);
    else if (explore->stepper)
        stepper_draw(model, canvas, body);
    else if (explore->experiment)
        explore_draw_run(model, canvas, body, true);
}
