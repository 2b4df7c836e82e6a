/*
 * Draws a picture for one or two cases, on screen or off screen, including its form for the Guess
 * step.
 */
#include "lab/app/view/offscreen_picture.h"

#include <string.h>

static void side_draw(struct frame_context *frame, unsigned side, struct canvas *canvas)
{
    if (canvas->parts)
        canvas->parts->group = side;
    canvas->legends |= LEGEND_PICTURE;
    frame->picture->draw(frame, side, canvas);
}

void picture_draw_frame(struct frame_context *frame, struct canvas *canvas)
{
    if (frame->sides == 1 || frame->picture->draws_all_cases) {
        side_draw(frame, 0, canvas);
        return;
    }
    /* Both halves are equally wide, so that equal amounts look equal. */
    int half = (canvas->columns - (canvas->large ? 4 : 2)) / 2;
    for (unsigned side = 0; side < FRAME_CONTEXT_SIDES; side++) {
        struct rect area = {1, side ? canvas->columns - half : 0, canvas->rows - 1, half};
        struct canvas subcanvas;
        ui_heading(canvas, 0, area.column, half, frame->case_names[side], NULL);
        if (!ui_part_begin(&subcanvas, canvas, area))
            continue;
        side_draw(frame, side, &subcanvas);
        ui_part_end(&subcanvas, canvas, area);
    }
}

struct picture_heights picture_measure_heights(struct frame_context *frame, int columns)
{
    const struct picture *picture = frame->picture;
    bool has_headings = frame->sides > 1 && !picture->draws_all_cases;
    struct picture_heights heights = {.full = 8, .compact = 5};
    if (picture->measure)
        heights = picture->measure(frame, has_headings ? columns / 2 - 2 : columns);
    else if (picture->rows)
        heights.full = heights.compact = picture->rows(frame, columns);
    else if (picture->heights.full > 0)
        heights = picture->heights;

    heights.full += has_headings;
    heights.compact += has_headings;
    return heights;
}

/* --- Off-screen drawing ----------------------------------------------------------------------- */

/* Boxes are centered in their rows, which may leave more than one blank row below the headings. */
static void lower_headings(struct canvas *canvas)
{
    int row = 0;
    while (row + 3 < canvas->rows && canvas_is_blank(canvas, row + 1, 0) &&
           canvas_is_blank(canvas, row + 2, 0))
        row++;
    for (int column = 0; row > 0 && column < canvas->columns; column++) {
        struct cell *heading = &canvas->cells[column];
        struct cell *lowered = &canvas->cells[(row * canvas->columns) + column], blank = *lowered;
        *lowered = *heading;
        *heading = blank;
    }
}

bool offscreen_draw(struct offscreen *offscreen, struct frame_context *frame, unsigned side,
                    const struct canvas *reference, int rows, int columns)
{
    struct canvas *canvas = &offscreen->canvas;
    offscreen_release(offscreen);
    if (!ui_part_begin(canvas, reference, (struct rect){0, 0, rows, columns}))
        return false;
    canvas->parts = &offscreen->elements;
    canvas->origin_row = canvas->origin_column = 0;
    frame->undecorated = true;
    frame->full_width = side != OFFSCREEN_ALL_SIDES;
    if (frame->full_width)
        side_draw(frame, side, canvas);
    else
        picture_draw_frame(frame, canvas);
    frame->undecorated = frame->full_width = false;
    if (side == OFFSCREEN_ALL_SIDES && frame->sides > 1 && !frame->picture->draws_all_cases)
        lower_headings(canvas);
    offscreen->bottom = rows;
    while (offscreen->bottom > 0 && canvas_is_blank(canvas, offscreen->bottom - 1, 0))
        offscreen->bottom--;
    while (offscreen->top < offscreen->bottom && canvas_is_blank(canvas, offscreen->top, 0))
        offscreen->top++;
    return true;
}

void offscreen_release(struct offscreen *offscreen)
{
    canvas_release(&offscreen->canvas);
    offscreen->elements.count = offscreen->top = offscreen->bottom = 0;
}

int offscreen_rows(const struct frame_context *frame, unsigned side, int columns, int available)
{
    bool headings =
        side == OFFSCREEN_ALL_SIDES && frame->sides > 1 && !frame->picture->draws_all_cases;
    return ui_min(available, frame->picture->rows ? frame->picture->rows(frame, columns)
                                                  : PICTURE_MAX_ROWS + headings);
}

static void dim_cell(struct cell *cell)
{
    if (cell->style == STYLE_BAD || cell->style == STYLE_LINE || cell->style == STYLE_RAISED ||
        cell->background != STYLE_BASE)
        return;
    /* The box-drawing characters and the shapes start with these bytes in UTF-8. */
    bool is_graphic = cell->bytes[0] == '\xe2' && strchr("\x94\x95\x96\x97", cell->bytes[1]);
    cell->style = is_graphic ? STYLE_LINE : STYLE_MUTED;
    cell->bold = false;
}

void offscreen_dim(struct canvas *canvas, struct rect area, const struct rect *highlights,
                   int count)
{
    for (int row = area.row; row < ui_min(area.row + area.rows, canvas->rows); row++)
        for (int column = area.column; column < ui_min(area.column + area.columns, canvas->columns);
             column++) {
            bool keep = false;
            for (int i = 0; i < count; i++)
                keep = keep || ui_rect_contains(highlights[i], row, column);
            if (!keep)
                dim_cell(&canvas->cells[row * canvas->columns + column]);
        }
}

void offscreen_copy(const struct offscreen *offscreen, int first, int end, struct canvas *canvas,
                    struct rect area)
{
    struct canvas rows = offscreen->canvas;
    rows.rows = ui_min(ui_min(end, rows.rows) - first, area.rows);
    if (rows.rows < 1)
        return;
    rows.cells += (size_t)first * (size_t)rows.columns;
    canvas_paste(canvas, area.row, area.column, &rows);
    canvas->scroll_most = rows.scroll_most ? rows.scroll_most : canvas->scroll_most;
}

bool offscreen_has_boxes(const struct offscreen *offscreen)
{
    for (int i = 0; i < offscreen->elements.count; i++)
        if (offscreen->elements.list[i].is_box)
            return true;
    return false;
}

/* --- A box as a row --------------------------------------------------------------------------- */

static bool line_has_alarm(const struct frame_context *frame, const char *line)
{
    const struct amount *amount = frame_context_amount_of(frame, line);
    return amount && amount->alarm;
}

bool offscreen_box_has_alarm(const struct frame_context *frame, const struct ui_box *box)
{
    for (int i = 0; i < UI_BOX_LINES; i++)
        if (line_has_alarm(frame, box->lines[i]))
            return true;
    return line_has_alarm(frame, box->legend);
}

static enum style meter_style(const struct ui_meter *meter)
{
    return meter->style ? meter->style : ui_utilization_style(meter->used, meter->total);
}

bool offscreen_meter_has_alarm(const struct ui_meter *meter)
{
    return meter->used > 0 && (meter_style(meter) == STYLE_WARN || meter_style(meter) == STYLE_BAD);
}

static const char *meter_text(struct frame_context *frame, const struct ui_meter *meter)
{
    if (!meter->total || !meter->value)
        return NULL;
    enum style style = offscreen_meter_has_alarm(meter) ? meter_style(meter) : STYLE_TEXT;
    return frame_context_print(frame, "%s%s" UI_STYLED("%s"), meter->label ? meter->label : "",
                               meter->label ? " " : "", UI_LETTER(style | STYLE_BOLD),
                               meter->value);
}

/* Lists a box's lines of text, with the red and amber amounts first. Returns the number of
 * lines. */
static int box_lines(struct frame_context *frame, const struct ui_box *box, int columns,
                     const char **lines)
{
    int count = 0;
    /* A meter with an explicit style shows the box's main figure, rather than a resource's
     * utilization. */
    bool meter_leads = offscreen_meter_has_alarm(&box->meter) || box->meter.style;
    for (int alarms = 1; alarms >= 0; alarms--) {
        for (int i = 0; i < UI_BOX_LINES; i++) {
            const char *line = UI_FIT(columns, box->lines[i], box->short_lines[i]);
            if (line[strspn(line, " ")] && line_has_alarm(frame, box->lines[i]) == alarms)
                lines[count++] = line;
        }
        if (alarms && line_has_alarm(frame, box->legend) && ui_width(box->legend) <= columns)
            lines[count++] = box->legend;
        const char *meter = UI_FIT(columns, meter_text(frame, &box->meter));
        if (*meter && meter_leads == alarms)
            lines[count++] = meter;
    }
    return count;
}

int offscreen_row_draw(struct frame_context *frame, struct canvas *canvas, struct rect area,
                       const struct ui_box *box, bool detailed)
{
    const char *lines[UI_BOX_LINES + 2], *title = box->title ? box->title : "";
    if (box->state)
        title =
            UI_FIT(area.columns,
                   frame_context_print(frame, "%s " UI_BAD_BOLD("%s"), title, box->state), title);
    int end = area.column + area.columns, available = area.columns - ui_width(title) - 1;
    int count = box_lines(frame, box, area.columns - 2, lines);
    /* If the first line does not fit beside the title, it gets its own row. */
    int first = count && ui_width(lines[0]) > available;
    count = detailed ? count : ui_min(count, 1);
    if (!canvas || area.rows < 1)
        return ui_max(1, first + count);
    int start = ui_text_ellipsis(canvas, area.row, area.column, end, STYLE_STRONG, title) + 1;
    int rule = end - start - (count && !first ? ui_width(lines[0]) + 1 : 0);
    ui_repeat(canvas, area.row, start, rule, box->border ? box->border : STYLE_LINE, "─");
    for (int i = 0; i < count && first + i < area.rows; i++)
        ui_right(canvas, area.row + first + i, end, STYLE_MUTED, lines[i]);
    return ui_max(1, first + count);
}

/* --- Guess ------------------------------------------------------------------------------------ */

/* Whether two labels are the same apart from their numbers, which differ by chance. */
static bool same_wording(const char *a, const char *b)
{
    static const char digits[] = "0123456789,.";
    char plain[2][160];
    ui_unstyled(plain[0], sizeof plain[0], a);
    ui_unstyled(plain[1], sizeof plain[1], b);
    for (a = plain[0], b = plain[1];; a++, b++) {
        a += strspn(a, digits);
        b += strspn(b, digits);
        if (*a != *b || !*a)
            return *a == *b;
    }
}

static bool boxes_look_alike(const struct ui_box *a, const struct ui_box *b)
{
    bool alike = strcmp(a->title ? a->title : "", b->title ? b->title : "") == 0 &&
                 same_wording(a->state, b->state) && same_wording(a->tag, b->tag) &&
                 same_wording(a->legend, b->legend) && a->dots.capacity == b->dots.capacity;
    for (int i = 0; i < UI_BOX_LINES; i++)
        alike = alike && same_wording(a->lines[i], b->lines[i]);
    return alike;
}

bool picture_cases_look_alike(struct frame_context *frame)
{
    static struct offscreen offscreens[FRAME_CONTEXT_SIDES]; /* Static because they are too large
                                                              for the web build's stack. */
    const struct ui_parts *left = &offscreens[0].elements, *right = &offscreens[1].elements;
    size_t used = frame->used;
    bool alike = frame->sides == FRAME_CONTEXT_SIDES && !frame->picture->draws_all_cases;
    for (unsigned side = 0; side < FRAME_CONTEXT_SIDES; side++)
        alike =
            alike && offscreen_draw(&offscreens[side], frame, side, &(struct canvas){.large = true},
                                    PICTURE_MAX_ROWS, OFFSCREEN_WIDE_COLUMNS);
    alike = alike && offscreen_has_boxes(&offscreens[0]) && left->count == right->count;
    for (int i = 0; alike && i < left->count; i++)
        alike = boxes_look_alike(&left->list[i].box, &right->list[i].box);
    for (unsigned side = 0; side < FRAME_CONTEXT_SIDES; side++)
        offscreen_release(&offscreens[side]);
    frame_context_rewind(frame, used);
    return alike;
}

static int guess_draw(struct frame_context *frame, const struct canvas *reference,
                      struct canvas *canvas, struct rect area)
{
    static struct offscreen offscreen;
    size_t used = frame->used;
    bool was_unanswered = frame->unanswered;
    frame->unanswered = true;
    unsigned side = picture_cases_look_alike(frame) ? 0 : OFFSCREEN_ALL_SIDES;
    offscreen_draw(&offscreen, frame, side, reference,
                   offscreen_rows(frame, side, area.columns, area.rows), area.columns);
    int rows = offscreen.bottom - offscreen.top;
    if (canvas)
        offscreen_copy(&offscreen, offscreen.top, offscreen.bottom, canvas, area);
    offscreen_release(&offscreen);
    frame->unanswered = was_unanswered;
    frame_context_rewind(frame, used);
    return rows;
}

int picture_draw_guess(struct frame_context *frame, struct canvas *canvas, struct rect area)
{
    return guess_draw(frame, canvas, canvas, area);
}

int picture_guess_rows(struct frame_context *frame, const struct canvas *canvas, struct rect area)
{
    return guess_draw(frame, canvas, NULL, area);
}
