/* Draws the values of the selected setting as rows. */
#include "lab/app/explore/layout.h"
#include "lab/app/explore/fixes/fixes.h"
#include "lab/app/view/page.h"
#include "lab/tui/ui/chart.h"
#include "lab/tui/ui/diagram.h"
#include "lab/tui/ui/table.h"

#define MARK_COLUMNS 3 /* " ● " */
/* The minimum column width, which keeps columns in place as figures arrive. */
#define FIGURE_COLUMNS    7
#define MIN_SCALE_COLUMNS 12
#define MIN_AXIS_COLUMNS  18
#define MAX_LABEL_COLUMNS 28 /* Beside a timeline, a longer label is shortened. */

struct table_line {
    int value;
    const struct explore_row *row; /* NULL if there is no run, or its result is withheld. */
    char label[EXPLORE_LABEL_BYTES];
};

struct table_view {
    const struct explore *explore;
    enum language language;
    const struct explore_columns *columns;
    struct table_line lines[EXPERIMENT_VALUES];
    int line_count, selected, result_count;
    int measures[EXPERIMENT_MEASURES], ends[EXPERIMENT_MEASURES], measure_count;
    int label_end;
    bool has_strips;
    bool
        has_short_verdict; /* On a phone, the first column is only a mark, so that the cost fits. */
    bool has_fault;        /* The `before_fault` columns have stopped changing. */
    struct panel_chart strip;
    int64_t max; /* The top of the scale that all bars share. */
};

/* --- Columns ---------------------------------------------------------------------------------- */

static int get_column_gap(const struct canvas *canvas)
{
    return canvas->large ? 3 : 2;
}

/* The corner of the table explains the star. */
static void append_column_heading(struct text *to, const struct experiment *experiment, int measure,
                                  bool has_fault, enum language language)
{
    text_add(to, experiment->measures[measure].label.in[language]);
    if (has_fault && experiment->probes[experiment->measures[measure].probe].before_fault)
        text_add(to, "*");
}

static int measure_heading_column(const struct experiment *experiment, int measure,
                                  enum language language)
{
    char heading[EXPLORE_LABEL_BYTES] = "";
    append_column_heading(&TEXT(heading), experiment, measure, true, language);
    return ui_max(experiment->measures[measure].is_verdict ? FIXES_VERDICT_COLUMNS : FIGURE_COLUMNS,
                  ui_width(heading));
}

/* Without room for its `instead` text, a column would vanish when that text applies. */
static int measure_reserved_column(const struct experiment *experiment, int measure,
                                   enum language language)
{
    const char *replacement = experiment->measures[measure].replacement.in[language];
    return ui_max(measure_heading_column(experiment, measure, language),
                  replacement ? ui_width(replacement) : 0);
}

static int measure_label_column(const struct explore *explore, int tab, enum language language)
{
    int width = 0, shown[EXPERIMENT_VALUES];
    uint32_t unlisted = explore->experiment->unlisted.values[tab];
    if (explore->position.fix_stage != FIXES_CLOSED) {
        for (int i = explore_list_values(explore, shown); i-- > 0;) {
            char label[EXPLORE_LABEL_BYTES] = "";
            explore_append_row_label(&TEXT(label), explore, shown[i], language);
            width = ui_max(width, ui_width(label));
        }
        return width;
    }
    /* A tour can show a row that free play does not list. */
    for (int i = tab == explore->position.tab ? explore_list_values(explore, shown) : 0; i-- > 0;)
        unlisted &= ~bitset_of(shown[i]);
    for (int value = 0; value < explore->experiment->controls[tab].value_count; value++) {
        char label[EXPLORE_LABEL_BYTES] = "";
        explore_append_value_label(&TEXT(label), explore->experiment, &explore->position.plan, tab,
                                   value, language);
        if (value == explore->position.plan.values[tab] || !bitset_contains(unlisted, value))
            width = ui_max(width, ui_width(label));
    }
    return width;
}

/* The charts line up with the strips, unless the table would take a third of their width.
 * Fixes always line up, because their strips are read against the time of the fix. */
static void align_strips_with_charts(struct explore_columns *columns, const struct canvas *canvas,
                                     struct rect body, bool lists_fixes)
{
    struct panel *panel = &columns->panel;
    if (!canvas->large)
        columns->scale = ui_min(columns->scale, body.column + MAX_LABEL_COLUMNS);
    columns->end = ui_max(columns->end, columns->scale + MIN_AXIS_COLUMNS);
    panel_place_plot(panel, body, 0, 0);
    if (!canvas->phone) {
        if (!lists_fixes && 3 * (columns->end - columns->scale) < 2 * panel->plot_columns)
            return;
        panel_place_plot(panel, body, columns->scale - body.column,
                         body.column + body.columns - columns->end);
    }
    columns->scale = panel->plot_column;
    columns->end = panel->plot_column + panel->plot_columns;
}

/* The columns depend only on the file, so that the axis stays still while the figures change. */
struct explore_columns explore_lay_out_columns(const struct model *model,
                                               const struct canvas *canvas, struct rect body)
{
    const struct explore *explore = explore_get_state(model);
    int tab = ui_max(explore->position.tab, 0), measures[EXPERIMENT_MEASURES];
    struct explore_columns columns = {.label = body.column + MARK_COLUMNS,
                                      .figures_end = body.column + body.columns - 1};
    columns.scale = columns.label + ui_max(6, measure_label_column(explore, tab, model->language)) +
                    1 + canvas->large;
    columns.end = columns.figures_end;
    for (int i = explore_list_visible_metrics(explore, tab, measures); i-- > 0;)
        columns.end -= get_column_gap(canvas) +
                       measure_reserved_column(explore->experiment, measures[i], model->language);
    if (!explore->player.is_clip) {
        explore_make_panel(&columns.panel, model);
        align_strips_with_charts(&columns, canvas, body, fixes_are_listed(explore));
        columns.panel.story_chart = explore_choose_story_chart(explore, &columns.panel);
    } else if (canvas->phone || columns.end - columns.scale < MIN_SCALE_COLUMNS) {
        columns.end = columns.scale;
    }
    return columns;
}

static int measure_figure_column(const struct table_view *view, int measure)
{
    const struct experiment *experiment = view->explore->experiment;
    int width = measure_heading_column(experiment, measure, view->language);
    for (int i = 0; i < view->line_count; i++) {
        char figure[EXPLORE_LABEL_BYTES] = "";
        explore_append_measure(&TEXT(figure), experiment, view->lines[i].row,
                               &experiment->measures[measure], view->language);
        width = ui_max(width, ui_width(figure));
    }
    return width;
}

/* A narrow table leaves out its last columns before it shortens a label. */
static void lay_out_figure_columns(struct table_view *view, const struct canvas *canvas)
{
    int widths[EXPERIMENT_MEASURES], labels = 0, total = 0;
    const int gap = view->has_short_verdict ? 1 : get_column_gap(canvas);
    for (int i = 0; i < view->line_count; i++)
        labels = ui_max(labels, ui_width(view->lines[i].label));
    int available = view->columns->figures_end - view->columns->label - labels;
    if (view->has_strips &&
        !canvas->phone) /* A wide figure may cover the last columns of the axis. */
        available = view->columns->figures_end - view->columns->end + gap + 1;
    for (int i = 0; i < view->measure_count; i++) {
        widths[i] =
            i == 0 && view->has_short_verdict ? 1 : measure_figure_column(view, view->measures[i]);
        total += gap + widths[i];
        if (i > 0 && total > available)
            view->measure_count = i;
    }
    view->label_end = view->columns->figures_end;
    for (int i = view->measure_count; i-- > 0; view->label_end -= gap + widths[i])
        view->ends[i] = view->label_end;
}

/* --- Rows ------------------------------------------------------------------------------------- */

static int64_t get_row_bar_value(const struct table_view *view, const struct explore_row *row)
{
    if (!view->measure_count || !explore_row_has_figures(row))
        return 0;
    const struct experiment_measure *measure =
        &view->explore->experiment->measures[view->measures[0]];
    return experiment_result_has_value(&row->result, measure)
               ? row->result.values[measure->probe].number
               : 0;
}

static void build_table_view(struct table_view *view, const struct model *model,
                             const struct canvas *canvas, const struct explore_columns *columns)
{
    const struct explore *explore = explore_get_state(model);
    const struct explore_position *position = &explore->position;
    int values[EXPERIMENT_VALUES];
    *view = (struct table_view){.explore = explore,
                                .language = model->language,
                                .columns = columns,
                                .line_count = explore_list_values(explore, values),
                                .has_fault = explore->player.rows[0]->shown.plan.fault_count > 0};
    view->measure_count = explore_list_visible_metrics(explore, position->tab, view->measures);
    view->has_strips = view->measure_count && columns->panel.plot_columns &&
                       live_chart_choose(&view->strip, explore, PLOT_STRIP);
    if (view->has_strips && fixes_get_trouble(explore) && columns->panel.chart_count)
        view->strip = columns->panel.charts[panel_get_main_chart(&columns->panel)];
    view->has_short_verdict = canvas->phone && fixes_are_listed(explore) && view->measure_count > 1;
    for (int i = 0; i < view->line_count; i++) {
        struct table_line *line = &view->lines[i];
        bool is_selected = values[i] == explore_get_selected_value(explore);
        line->value = values[i];
        if (!explore_hides_result(explore, values[i]))
            line->row = explore_find_value_row(explore, values[i]);
        explore_append_row_label(&TEXT(line->label), explore, values[i], model->language);
        view->selected = is_selected ? i : view->selected;
        view->result_count += explore_row_has_figures(line->row);
        int64_t top = get_row_bar_value(view, line->row);
        view->max = top > view->max ? top : view->max;
    }
    lay_out_figure_columns(view, canvas);
}

/* A skipped repair is not worth reporting, because the row did not need it. */
static int find_latest_skipped_fault(const struct explore_row *row)
{
    for (int i = explore_row_has_figures(row) ? row->plan.fault_count : 0; i-- > 0;)
        if (bitset_contains(row->result.skipped_faults, i) &&
            row->plan.faults[i].action != EXPERIMENT_REPAIR)
            return i;
    return EXPERIMENT_NONE;
}

/* Draws the strip of line i in `screen_rows[i]`, unless that is 0. */
static void draw_row_strips(const struct table_view *view, struct canvas *canvas,
                            const int screen_rows[EXPERIMENT_VALUES])
{
    const struct explore_columns *columns = view->columns;
    const char *skipped = tr(view->language, "skipped", "미적용");
    struct panel panel = columns->panel;
    int rows[PANEL_RUNS], end = columns->end;
    if (!canvas->phone)
        end = ui_min(end, view->label_end + get_column_gap(canvas) - 1);
    if (end - columns->scale < ui_width(skipped))
        return;
    panel.plot_column = columns->scale;
    panel.plot_columns = end - columns->scale;
    for (int i = 0; i < PANEL_RUNS; i++)
        rows[i] = -1;
    for (int i = 0; i < view->line_count; i++) {
        int run = explore_add_panel_run(&panel, &view->explore->player, view->lines[i].row);
        if (run >= 0 && screen_rows[i])
            rows[run] = screen_rows[i];
    }
    panel_draw_strips(canvas, &panel, &view->strip, rows);
    bool do_rows_differ = false;
    for (int i = 1; i < view->line_count; i++)
        do_rows_differ |= find_latest_skipped_fault(view->lines[i].row) !=
                          find_latest_skipped_fault(view->lines[0].row);
    for (int i = 0; do_rows_differ && i < view->line_count; i++) {
        int fault = find_latest_skipped_fault(view->lines[i].row);
        /* The timeline already says which faults the selected row has skipped. */
        if (fault == EXPERIMENT_NONE || i == view->selected || !screen_rows[i])
            continue;
        int column = columns->scale +
                     panel_find_column(&panel, view->lines[i].row->plan.faults[fault].time_ns);
        ui_text(canvas, screen_rows[i], ui_min(column, end - ui_width(skipped)), 0, STYLE_WARN,
                skipped);
    }
}

static bool is_figure_red(const struct table_view *view, const struct explore_row *row, int index)
{
    const struct experiment_measure *measure =
        &view->explore->experiment->measures[view->measures[index]];
    return experiment_result_meets_condition(&row->result, measure->red_condition) ||
           experiment_result_is_still_down(&row->result, measure->probe);
}

static void draw_row_bar(const struct table_view *view, struct canvas *canvas, int screen_row,
                         const struct explore_row *row)
{
    const struct experiment *experiment = view->explore->experiment;
    const struct experiment_measure *measure = &experiment->measures[view->measures[0]];
    bool is_harm = metric_name_of(experiment->probes[measure->probe].metric).sense == SENSE_HARM;
    int64_t amount = get_row_bar_value(view, row);
    ui_meter(canvas, screen_row, view->columns->scale, view->columns->end - view->columns->scale,
             &(struct ui_meter){.used = amount > 0 ? amount : 0,
                                .total = view->max > 0 ? view->max : 1,
                                .style = is_harm || is_figure_red(view, row, 0) ? STYLE_BAD
                                                                                : STYLE_FLOW});
}

/* Shows why a row has no figures. */
static void draw_row_state(const struct table_view *view, struct canvas *canvas, int screen_row,
                           const struct table_line *line)
{
    const struct explore_row *row = line->row;
    const int end = view->has_short_verdict ? view->columns->figures_end : view->ends[0];
    if (explore_hides_result(view->explore, line->value))
        ui_right(canvas, screen_row, end, STYLE_TEXT, UI_HIDDEN);
    else if (row && row->state == EXPLORE_ROW_DONE)
        ui_right(canvas, screen_row, end, STYLE_BAD, tr(view->language, "error", "오류"));
    else if (row)
        ui_right(canvas, screen_row, end, STYLE_MUTED, "...");
}

static void draw_value_row(const struct table_view *view, struct canvas *canvas, int screen_row,
                           int index, int pitch, int *strip_row)
{
    const struct experiment *experiment = view->explore->experiment;
    const struct explore_columns *columns = view->columns;
    const struct table_line *line = &view->lines[index];
    bool is_selected = index == view->selected,
         has_scale = !canvas->phone && columns->end > columns->scale;
    char skipped[EXPLORE_TEXT_BYTES] = "";
    explore_append_skipped_faults(&TEXT(skipped), experiment, line->row, view->language);
    ui_text(canvas, screen_row, columns->label - 2, 0, is_selected ? STYLE_YOU : STYLE_MUTED,
            is_selected ? "●" : "○");
    int column = ui_text_ellipsis(canvas, screen_row, columns->label,
                                  has_scale ? ui_min(columns->scale - 1, view->label_end + 1)
                                            : view->label_end + 1,
                                  is_selected ? STYLE_STRONG : STYLE_TEXT, line->label);
    if (!view->measure_count)
        return;
    if (!explore_row_has_figures(line->row)) {
        draw_row_state(view, canvas, screen_row, line);
        return;
    }
    /* A phone has no room for the strip beside the label, so it goes below. */
    if (view->has_strips && (has_scale || pitch > 1))
        *strip_row = screen_row + canvas->phone;
    else if (skipped[0] && has_scale)
        ui_text_ellipsis(canvas, screen_row, columns->scale, view->label_end, STYLE_WARN, skipped);
    else if (find_latest_skipped_fault(line->row) != EXPERIMENT_NONE)
        ui_text(canvas, screen_row, column + 1, 0, STYLE_WARN,
                UI_FIT(view->label_end - column, tr(view->language, "skipped", "미적용"), "!"));
    /* A single bar would always be full. */
    else if (has_scale && view->label_end >= columns->end - 1 && view->result_count > 1)
        draw_row_bar(view, canvas, screen_row, line->row);
    for (int i = 0; i < view->measure_count; i++) {
        char figure[EXPLORE_LABEL_BYTES] = "";
        explore_append_measure(&TEXT(figure), experiment, line->row,
                               &experiment->measures[view->measures[i]], view->language);
        unsigned style = is_selected ? STYLE_STRONG : STYLE_TEXT;
        if (experiment->measures[view->measures[i]].is_verdict)
            style = fixes_get_verdict_style(experiment, &line->row->result);
        else if (is_figure_red(view, line->row, i))
            style = STYLE_BAD | STYLE_BOLD;
        if (i == 0 && view->has_short_verdict)
            text_add(&TEXT_CLEARED(figure), fixes_get_verdict_mark(experiment, &line->row->result));
        ui_right(canvas, screen_row, view->ends[i], style, figure);
    }
}

static void draw_column_headings(const struct table_view *view, struct canvas *canvas,
                                 struct rect area, int above, int below)
{
    const struct experiment *experiment = view->explore->experiment;
    const struct explore_columns *columns = view->columns;
    bool has_star = false;
    int column = area.column, end = canvas->phone ? view->label_end : columns->scale - 1;
    for (int i = view->has_short_verdict; i < view->measure_count; i++) {
        char heading[EXPLORE_LABEL_BYTES] = "";
        append_column_heading(&TEXT(heading), experiment, view->measures[i], view->has_fault,
                              view->language);
        ui_right(canvas, area.row, view->ends[i], STYLE_MUTED, heading);
        has_star |= view->has_fault &&
                    experiment->probes[experiment->measures[view->measures[i]].probe].before_fault;
    }
    if (above || below)
        column =
            1 + ui_printf(canvas, area.row, columns->label - 2, 0, STYLE_MUTED, "%s%s %d/%d",
                          above ? "↑" : "", below ? "↓" : "", view->selected + 1, view->line_count);
    if (fixes_are_listed(view->explore)) {
        char title[EXPLORE_LABEL_BYTES] = "";
        fixes_append_heading(&TEXT(title), view->explore, view->language);
        ui_text(canvas, area.row, column, 0, STYLE_YOU | STYLE_BOLD,
                UI_FIT(end - column, title, tr(view->language, "Fixes", "대응책")));
    }
    if (has_star)
        ui_text(canvas, area.row, column, 0, STYLE_MUTED,
                UI_FIT(end - column, tr(view->language, "*before fault", "*장애 전 값"),
                       tr(view->language, "*before", "*장애 전")));
    if (view->has_strips && !canvas->phone)
        ui_text_ellipsis(canvas, area.row, columns->scale, view->label_end + 1, STYLE_MUTED,
                         view->strip.label.in[view->language]);
}

void explore_draw_table(const struct model *model, struct canvas *canvas, struct rect area,
                        const struct explore_columns *columns)
{
    struct table_view view;
    int strip_rows[EXPERIMENT_VALUES] = {0};
    build_table_view(&view, model, canvas, columns);
    int available = area.rows - 1, pitch = canvas->phone ? TAP_ROWS : canvas->large ? 2 : 1;
    while (pitch > 1 && pitch * view.line_count > available)
        pitch--;
    int visible = ui_min(view.line_count, available);
    int first = ui_max(0, ui_min(view.selected - visible / 2, view.line_count - visible));
    /* Padding needs a free row on each side, which the last row may lack at a pitch of 2. */
    bool is_stacked = canvas->phone && view.has_strips && pitch > 1;
    int top = area.row + 1 + (pitch > 1 && !is_stacked), end = area.row + area.rows;
    draw_column_headings(&view, canvas, area, first, view.line_count - visible - first);
    for (int i = 0; i < visible; i++) {
        struct rect background = {top + i * pitch, area.column, 1 + is_stacked, area.columns};
        if (first + i == view.selected)
            ui_fill_panel(canvas, background, STYLE_SURFACE,
                          pitch > 1 && !is_stacked && background.row + 1 < end);
        else if (pitch == TAP_ROWS)
            ui_fill_panel(canvas, background, STYLE_BAND, !is_stacked);
        draw_value_row(&view, canvas, background.row, first + i, pitch, &strip_rows[first + i]);
    }
    if (view.has_strips)
        draw_row_strips(&view, canvas, strip_rows);
    /* The padding of the selected row would erase the targets of its neighbors. */
    for (int i = 0; i < visible; i++)
        canvas_spot(canvas, area.row + 1 + i * pitch, area.column, pitch, area.columns,
                    (struct spot){SPOT_ITEM, EXPLORE_FIRST_VALUE + view.lines[first + i].value});
}
