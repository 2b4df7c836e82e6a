/* Draws the two requests as boxes of lines, and between them what they share. */
#include <string.h>

#include "lab/app/view/page.h"
#include "lab/modes/explore/stepper/stepper.h"
#include "sim/engine/ascii.h"

#define MARK_COLUMNS    3
#define RESULT_COLUMNS  6
#define WRAP_INDENT     2
#define MIDDLE_COLUMNS  18
#define MIN_BOX_COLUMNS 30
#define MIN_BOX_ROWS    3
#define LINE_ROWS_MAX   24

struct request_layout {
    struct request_listing listings[RACE_SIDES];
    struct shared_item items[SHARED_ITEMS_MAX];
    int item_count;
    char item_line[SHARED_ITEMS_MAX * sizeof(struct shared_item) * 2];
    bool has_middle, is_stacked;
    int box_columns, padding;
    int item_rows;            /* Above the boxes, if there is no middle. */
    int box_rows[RACE_SIDES]; /* With the border, and without scrolling. */
};

/* --- Lines ------------------------------------------------------------------------------------ */

/* Returns how many bytes of the text go into the next row. It breaks before a keyword that follows
 * an operand if it can, because that is where a clause of SQL starts. */
static size_t find_code_wrap_position(const char *text, int columns)
{
    size_t max = (size_t)ui_max(1, columns), last_space = 0;
    if (strlen(text) <= max)
        return strlen(text);
    for (size_t end = max; end > 0; end--) {
        if (text[end] != ' ')
            continue;
        if (end > max / 3 && (text[end - 1] == ')' ||
                              (ascii_is_upper(text[end + 1]) && !ascii_is_upper(text[end - 1]))))
            return end;
        last_space = last_space ? last_space : end;
    }
    return last_space ? last_space : max;
}

/* The rows are the same whether or not the line has run, so that nothing moves. The last row
 * leaves room for the result. Returns the number of rows. */
static int wrap_line(const struct listed_line *line, int columns, size_t ends[], int max_rows)
{
    int count = 0;
    for (size_t at = 0; line->text[at] && count < max_rows; at += line->text[at] == ' ') {
        int room = columns - MARK_COLUMNS - (count ? WRAP_INDENT : 0);
        size_t bytes = find_code_wrap_position(line->text + at, room);
        if (!line->text[at + bytes] && line->can_have_result && (int)bytes > room - RESULT_COLUMNS)
            bytes = find_code_wrap_position(line->text + at, room - RESULT_COLUMNS);
        ends[count++] = at += bytes;
    }
    return count;
}

static int count_listing_rows(const struct request_listing *listing, int end, int columns)
{
    int count = 0;
    for (int i = 0; i < end; i++)
        count += wrap_line(&listing->lines[i], columns, (size_t[LINE_ROWS_MAX]){0}, LINE_ROWS_MAX);
    return count;
}

/* Draws the rows that lie inside the area, from `row` on, and returns their number. */
static int draw_code_line(struct canvas *canvas, struct rect area, int row,
                          const struct listed_line *line)
{
    static const struct {
        const char *glyph;
        enum style mark, text, result;
    } mark_styles[] = {[MARK_NONE] = {"", STYLE_MUTED, STYLE_TEXT, STYLE_MUTED},
                       [MARK_NEXT] = {"▶", STYLE_YOU, STYLE_STRONG, STYLE_MUTED},
                       [MARK_WAITING] = {"■", STYLE_WARN, STYLE_WARN, STYLE_WARN},
                       [MARK_DONE] = {"✓", STYLE_MUTED, STYLE_MUTED, STYLE_STRONG},
                       [MARK_SKIPPED] = {"✓", STYLE_MUTED, STYLE_MUTED, STYLE_MUTED},
                       [MARK_FAILED] = {"×", STYLE_BAD, STYLE_MUTED, STYLE_BAD}};
    size_t ends[LINE_ROWS_MAX], start = 0;
    int count = wrap_line(line, area.columns, ends, LINE_ROWS_MAX),
        end = area.column + area.columns;
    for (int i = 0; i < count; start = ends[i] + (line->text[ends[i]] == ' '), i++) {
        char text[LISTING_TEXT_BYTES] = "";
        if (row + i < area.row || row + i >= area.row + area.rows)
            continue;
        text_add_bytes(&TEXT(text), line->text + start, ends[i] - start);
        if (i == 0)
            ui_right(canvas, row, area.column + MARK_COLUMNS - (line->step_number < 100),
                     mark_styles[line->mark].mark,
                     line->step_number ? GROUPED(line->step_number)
                                       : mark_styles[line->mark].glyph);
        int column = ui_text(canvas, row + i, area.column + MARK_COLUMNS + (i ? WRAP_INDENT : 0),
                             end, mark_styles[line->mark].text, text);
        if (i + 1 == count)
            ui_right(canvas, row + i, end, mark_styles[line->mark].result,
                     UI_FIT(end - column - 2, line->result)[0]
                         ? line->result
                         : UI_FIT(end - column - 1, line->short_result));
    }
    return count;
}

static void draw_request_box(const struct model *model, struct canvas *canvas, struct rect area,
                             const struct request_layout *layout, int side)
{
    const struct explore *explore = explore_get_state(model);
    const struct request_listing *listing = &layout->listings[side];
    char title[EXPLORE_LABEL_BYTES] = "", state[EXPLORE_LABEL_BYTES] = "",
         legend[EXPLORE_LABEL_BYTES] = "";
    stepper_append_request_title(&TEXT(title), explore, side, model->language);
    enum style style =
        stepper_append_request_state(&TEXT(state), &explore->stepper->run, side, model->language);
    text_printf(&TEXT(legend), UI_STYLED("%s"), UI_LETTER(style), state);
    struct rect inside =
        ui_frame(canvas, area, layout->padding,
                 &(struct ui_frame){.title = title, .legend = state[0] ? legend : NULL});
    int total = count_listing_rows(listing, listing->line_count, inside.columns);
    int margin = canvas->large && inside.rows >= total + 2;
    /* The current line is in the middle of a window, so that its neighbors show too. */
    int rows_before = count_listing_rows(listing, listing->current, inside.columns);
    int current_rows =
        count_listing_rows(listing, listing->current + 1, inside.columns) - rows_before;
    int first = ui_max(0, ui_min(rows_before - ui_max(0, inside.rows - current_rows + 1) / 2,
                                 total - inside.rows));
    for (int i = 0, row = inside.row + margin - first; i < listing->line_count; i++)
        row += draw_code_line(canvas, inside, row, &listing->lines[i]);
    ui_scrollbar(canvas, inside.row, area.column + area.columns - 1, inside.rows, first,
                 inside.rows, total);
}

/* --- Shared state ----------------------------------------------------------------------------- */

static enum style get_value_style(const struct race_run *run)
{
    return run->outcome == ORDER_VIOLATION ? STYLE_BAD | STYLE_BOLD
           : run->outcome == ORDER_SAFE    ? STYLE_GOOD | STYLE_BOLD
                                           : STYLE_STRONG;
}

static void draw_shared_items_box(struct canvas *canvas, struct rect area,
                                  const struct request_layout *layout, enum style style)
{
    int count = ui_min(layout->item_count, (area.rows - 2) / 2);
    int pitch = 3 * count + 1 <= area.rows ? 3 : 2;
    struct rect inside = ui_frame(canvas, area, 0, &(struct ui_frame){0});
    int row = inside.row + (inside.rows - pitch * count + pitch - 2) / 2;
    for (int i = 0; i < count; i++, row += pitch) {
        ui_center(canvas, row, inside.column, inside.columns, STYLE_MUTED, layout->items[i].name);
        ui_center(canvas, row + 1, inside.column, inside.columns, style, layout->items[i].value);
    }
}

/* --- Layout ----------------------------------------------------------------------------------- */

static void build_request_layout(struct request_layout *layout, const struct model *model,
                                 const struct canvas *canvas, int columns)
{
    const struct explore *explore = explore_get_state(model);
    const struct race_run *run = &explore->stepper->run;
    struct text line = TEXT_CLEARED(layout->item_line);
    layout->item_count = listing_collect_shared_items(
        layout->items, explore->experiment, &explore->position.plan, run, model->language);
    layout->has_middle = canvas->large && columns >= 2 * MIN_BOX_COLUMNS + 2 * MIDDLE_COLUMNS &&
                         layout->item_count > 0;
    for (int i = 0; i < layout->item_count; i++) {
        const struct shared_item *item = &layout->items[i];
        layout->has_middle &=
            ui_max(ui_width(item->name), ui_width(item->value)) <= MIDDLE_COLUMNS - 2;
        text_printf(&line, "%s" UI_MUTED("%s") " " UI_STYLED("%s"), i ? UI_MUTED(" · ") : "",
                    item->name, UI_LETTER(get_value_style(run)), item->value);
    }
    layout->is_stacked = columns < 2 * MIN_BOX_COLUMNS;
    layout->padding = canvas->large;
    layout->box_columns = layout->is_stacked
                              ? columns
                              : (columns - (layout->has_middle ? MIDDLE_COLUMNS + 2 : 2)) / 2;
    layout->item_rows =
        layout->has_middle || !line.used ? 0 : ui_paragraph_rows(columns - 1, layout->item_line);
    for (int side = 0; side < RACE_SIDES; side++) {
        struct request_listing *listing = &layout->listings[side];
        listing_build_for_request(listing, explore->experiment, run, side, model->language);
        layout->box_rows[side] = 2 + 2 * canvas->large +
                                 count_listing_rows(listing, listing->line_count,
                                                    layout->box_columns - 2 - 2 * layout->padding);
    }
}

int stepper_measure_requests_height(const struct model *model, const struct canvas *canvas,
                                    int columns)
{
    static struct request_layout layout; /* It is too large for the stack. */
    build_request_layout(&layout, model, canvas, columns);
    if (layout.is_stacked)
        return layout.item_rows + layout.box_rows[0] + layout.box_rows[1];
    return layout.item_rows + ui_max(ui_max(layout.box_rows[0], layout.box_rows[1]),
                                     layout.has_middle ? 2 + 2 * layout.item_count : 0);
}

void stepper_draw_requests(const struct model *model, struct canvas *canvas, struct rect area,
                           struct rect sides[RACE_SIDES])
{
    static struct request_layout layout; /* It is too large for the stack. */
    build_request_layout(&layout, model, canvas, area.columns);
    int min_rows = (layout.is_stacked ? RACE_SIDES : 1) * MIN_BOX_ROWS;
    int item_rows = area.rows - layout.item_rows >= min_rows ? layout.item_rows : 0;
    ui_paragraph(canvas, (struct rect){area.row, area.column + 1, item_rows, area.columns - 1}, 0,
                 STYLE_TEXT, layout.item_line);
    area.row += item_rows;
    area.rows -= item_rows;
    struct rect a = {area.row, area.column, area.rows, layout.box_columns}, b = a;
    if (layout.is_stacked) {
        /* A short box gives the rows that it does not need to the other one. */
        a.rows =
            ui_min(layout.box_rows[0], ui_max((area.rows + 1) / 2, area.rows - layout.box_rows[1]));
        b.row += a.rows;
        b.rows = ui_min(layout.box_rows[1], area.rows - a.rows);
    } else {
        b.column = area.column + area.columns - layout.box_columns;
    }
    if (layout.has_middle)
        draw_shared_items_box(canvas,
                              (struct rect){area.row, a.column + a.columns + 1, area.rows,
                                            b.column - a.column - a.columns - 2},
                              &layout, get_value_style(&explore_get_state(model)->stepper->run));
    if (area.rows < min_rows) { /* Only a preview is so small, and it shows request A. */
        a.rows = area.rows;
        b.rows = 0;
    }
    for (int side = 0; side < RACE_SIDES; side++) {
        if ((side ? b : a).rows >= MIN_BOX_ROWS)
            draw_request_box(model, canvas, side ? b : a, &layout, side);
        if (sides)
            sides[side] = side ? b : a;
    }
}
