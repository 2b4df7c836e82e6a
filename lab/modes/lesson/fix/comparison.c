/* Draws a picture with its amounts compared against the same picture from the "No change" run. */
#include <string.h>

#include "lab/app/view/offscreen_picture.h"

struct comparison {
    struct frame_context *frame, *baseline;
    struct offscreen before, after;
};

static bool same_name(const char *a, const char *b)
{
    return a && b ? strcmp(a, b) == 0 : a == b;
}

/* Finds the box in `offscreen` that corresponds to `box`. It falls back to matching by name
 * alone, because a role such as "master" may have moved to another component. */
static const struct ui_region *find_counterpart(const struct offscreen *offscreen,
                                                const struct ui_box *box)
{
    const struct ui_region *by_role = NULL;
    for (int i = 0; i < offscreen->elements.count; i++) {
        const struct ui_region *element = &offscreen->elements.list[i];
        if (!element->is_box || !same_name(element->box.name, box->name))
            continue;
        if (same_name(element->box.component, box->component))
            return element;
        by_role = box->name && !by_role ? element : by_role;
    }
    return by_role;
}

/* Returns the box's line or legend that shows the same amount, or NULL. */
static const char **find_amount_line(const struct frame_context *frame, struct ui_box *box,
                                     const struct amount *wanted)
{
    for (int i = 0; i <= UI_BOX_LINES; i++) {
        const char **line = i < UI_BOX_LINES ? &box->lines[i] : &box->legend;
        const struct amount *amount = frame_context_amount_of(frame, *line);
        if (amount && strcmp(amount->key, wanted->key) == 0)
            return line;
    }
    return NULL;
}

/* Returns the line at `index` after shifting the existing lines down. A line that is empty or
 * shows an unhighlighted zero is overwritten instead. */
static const char **insert_line(const struct frame_context *frame, struct ui_box *box, int index)
{
    size_t moved = (size_t)(UI_BOX_LINES - 1 - index) * sizeof *box->lines;
    const struct amount *replaced = frame_context_amount_of(frame, box->lines[index]);
    if (box->lines[index] && box->lines[index][0] &&
        !(replaced && !replaced->value && !replaced->alarm)) {
        memmove((void *)&box->lines[index + 1], (const void *)&box->lines[index], moved);
        memmove((void *)&box->short_lines[index + 1], (const void *)&box->short_lines[index],
                moved);
    }
    return &box->lines[index];
}

/* Rewrites a box's amount as "before → after". Pictures omit amounts that are zero, so the line
 * may have to be added. */
static void compare_amount(struct frame_context *frame, struct ui_box *box,
                           const struct amount *before, int index, int columns)
{
    const char **line = find_amount_line(frame, box, before);
    struct amount after = line ? *frame_context_amount_of(frame, *line) : *before;
    after.value = line ? after.value : 0;
    after.alarm = true;
    if (!line || line == &box->legend) {
        box->legend = line ? NULL : box->legend;
        line = insert_line(frame, box, index);
    }
    /* Only zero is green, because a reduced amount is still harmful. */
    enum style style = !after.value                  ? STYLE_GOOD
                       : after.value < before->value ? STYLE_WARN
                                                     : STYLE_BAD;
    const char *change = frame_context_print(
        frame, "%s → " UI_STYLED("%s"), frame_context_count(frame, before->value),
        UI_LETTER(style | STYLE_BOLD), frame_context_count(frame, after.value));
    if (after.value == before->value)
        change = frame_context_print(frame, UI_STYLED("%s"), UI_LETTER(before->style | STYLE_BOLD),
                                     frame_context_count(frame, after.value));
    /* The box keeps its width, so the noun is dropped if it does not fit. */
    const char *full_text = frame_context_print(frame, after.format, change);
    after.text = ui_width(full_text) <= columns ? full_text : change;
    frame_context_amount_add(frame, &after);
    *line = after.text;
    box->short_lines[line - box->lines] = change;
}

static bool compare_box(void *user, struct ui_box *box)
{
    const struct comparison *comparison = user;
    const struct ui_region *element = find_counterpart(&comparison->before, box);
    if (!element)
        return false;
    box->min_columns = element->box.min_columns;
    box->full_columns = element->box.full_columns;
    if (element->box.dots.capacity && box->dots.capacity && !box->dots.is_limit)
        box->dots.capacity = element->box.dots.capacity;
    int columns = comparison->after.canvas.phone ? CANVAS_PHONE_COLUMNS : element->area.columns - 4;
    for (int i = 0; i <= UI_BOX_LINES; i++) {
        const struct amount *before = frame_context_amount_of(
            comparison->baseline, i < UI_BOX_LINES ? element->box.lines[i] : element->box.legend);
        if (before && before->alarm)
            compare_amount(comparison->frame, box, before, i < UI_BOX_LINES ? i : 1, columns);
    }
    return offscreen_box_has_alarm(comparison->frame, box);
}

static bool keep_alarm_box(void *user, struct ui_box *box)
{
    return offscreen_box_has_alarm(user, box);
}

static bool is_highlighted(const struct frame_context *frame, const struct ui_region *element)
{
    bool dotted = false; /* The dots of a limit, such as a pool's, count as a meter. */
    for (int i = 0; i < UI_DOT_GROUPS && element->box.dots.is_limit; i++)
        dotted = dotted || (element->box.dots.groups[i].amount &&
                            element->box.dots.groups[i].style == STYLE_WARN);
    return element->is_box && (dotted || offscreen_box_has_alarm(frame, &element->box) ||
                               offscreen_meter_has_alarm(&element->box.meter));
}

/* Returns whether any box is highlighted. If none is, the picture keeps its colors, because
 * dimming would hide all of its content. */
static bool has_highlight(const struct comparison *comparison)
{
    for (int i = 0; i < comparison->after.elements.count; i++)
        if (is_highlighted(comparison->frame, &comparison->after.elements.list[i]))
            return true;
    return false;
}

static int boxes_draw(struct comparison *comparison, struct canvas *canvas, struct rect area)
{
    struct offscreen *after = &comparison->after;
    const struct offscreen *before = comparison->baseline ? &comparison->before : after;
    int top = ui_min(before->top, after->top), bottom = ui_max(before->bottom, after->bottom);
    bool dims = has_highlight(comparison);
    for (int i = 0; dims && i < after->elements.count; i++) {
        const struct ui_region *element = &after->elements.list[i];
        if (element->is_box && !is_highlighted(comparison->frame, element))
            offscreen_dim(&after->canvas, element->area, NULL, 0);
    }
    offscreen_copy(after, top, bottom, canvas, area);
    return bottom - top;
}

/* Sets the number of rows for each box in a list. If the boxes do not all fit, dimmed boxes are
 * omitted, healthy ones first. The client is omitted first, and the rest from the end, where the
 * map places its minor components. */
static void fit_list(const struct comparison *comparison, struct rect area, int *rows)
{
    const struct ui_parts *parts = &comparison->after.elements;
    int excess = -area.rows;
    for (int i = 0; i < parts->count; i++) {
        const struct ui_region *element = &parts->list[i];
        rows[i] = element->is_box
                      ? offscreen_row_draw(comparison->frame, NULL, area, &element->box, false)
                      : 0;
        excess += rows[i];
    }
    for (int pass = 0; pass < 2; pass++)
        for (int i = parts->count; i > 0 && excess > 0; i--) {
            int index = i % parts->count;
            const struct ui_region *part = &parts->list[index];
            if (is_highlighted(comparison->frame, part) || (part->box.state && pass == 0))
                continue;
            excess -= rows[index];
            rows[index] = 0;
        }
}

/* Draws the picture as a list, with each box reduced to a row. */
static int list_draw(struct comparison *comparison, struct canvas *canvas, struct rect area)
{
    const struct ui_parts *parts = &comparison->after.elements;
    int rows[UI_MAX_REGIONS] = {0}, row = 0;
    fit_list(comparison, area, rows);
    bool dims = has_highlight(comparison);
    for (int i = 0; i < parts->count; i++) {
        struct rect item = {area.row + row, area.column, rows[i], area.columns};
        if (!item.rows || row + item.rows > area.rows)
            continue;
        row += offscreen_row_draw(comparison->frame, canvas, item, &parts->list[i].box, false);
        if (dims && !is_highlighted(comparison->frame, &parts->list[i]))
            offscreen_dim(canvas, item, NULL, 0);
    }
    return row;
}

static void draw_offscreens(struct comparison *comparison, const struct canvas *reference, int rows,
                            int columns)
{
    struct frame_context *frame = comparison->frame, *baseline = comparison->baseline;
    comparison->before.elements.edit = keep_alarm_box;
    comparison->before.elements.user = baseline;
    comparison->after.elements.edit = baseline ? compare_box : keep_alarm_box;
    comparison->after.elements.user = baseline ? (void *)comparison : frame;
    if (baseline)
        offscreen_draw(&comparison->before, baseline, 0, reference, rows, columns);
    frame->baseline = baseline;
    offscreen_draw(&comparison->after, frame, 0, reference, rows, columns);
    frame->baseline = NULL;
}

int picture_draw_compared(struct frame_context *frame, struct frame_context *baseline,
                          struct canvas *canvas, struct rect area)
{
    /* Static because it is too large for the web build's stack. */
    static struct comparison comparison;
    size_t used = frame->used, baseline_used = baseline ? baseline->used : 0;
    comparison.frame = frame;
    comparison.baseline = baseline == frame ? NULL : baseline;
    const int min_rows =
        ui_min(OFFSCREEN_MIN_ROWS, picture_measure_heights(frame, area.columns).compact);
    bool as_list = !frame->picture->rows && (canvas->phone || area.rows < min_rows);
    if (as_list) {
        draw_offscreens(&comparison, &(struct canvas){.large = true, .phone = true},
                        PICTURE_MAX_ROWS, OFFSCREEN_WIDE_COLUMNS);
        as_list = offscreen_has_boxes(&comparison.after);
    }
    if (!as_list)
        draw_offscreens(&comparison, canvas, offscreen_rows(frame, 0, area.columns, area.rows),
                        area.columns);
    int rows = (as_list ? list_draw : boxes_draw)(&comparison, canvas, area);
    offscreen_release(&comparison.before);
    offscreen_release(&comparison.after);
    frame_context_rewind(frame, used);
    if (baseline)
        frame_context_rewind(baseline, baseline_used);
    return rows;
}
