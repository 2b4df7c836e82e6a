/* Lays out and draws the picture of an incident. See incident_picture.h. */
#include "lab/app/view/incident_picture.h"

enum {
    KNOWN_MAX_COLUMNS = 8,
    KNOWN_BOX_ROWS = 3,
    KNOWN_BOX_MARGIN = 4, /* The borders and their padding. */
    KNOWN_MIN_WIDTH = 15,
    KNOWN_EVEN_WIDTH = 17, /* All boxes reach this width before the arrows grow. */
    KNOWN_ROOMY_WIDTH = 22,
    KNOWN_MIN_GAP = 3,
    KNOWN_MAX_GAP = 10
};

static const enum style known_tone_styles[] = {[INCIDENT_TONE_UNKNOWN] = STYLE_MUTED,
                                               [INCIDENT_TONE_NORMAL] = STYLE_TEXT,
                                               [INCIDENT_TONE_GOOD] = STYLE_GOOD,
                                               [INCIDENT_TONE_WARNING] = STYLE_WARN,
                                               [INCIDENT_TONE_BAD] = STYLE_BAD};

struct known_layout {
    const struct incident_picture *picture;
    int column_count, gap, rows;
    int widths[KNOWN_MAX_COLUMNS];
    struct rect frames[INCIDENT_PICTURE_BOXES];
};

static int known_count_lines(const struct incident_box *box)
{
    int count = 0;
    while (count < INCIDENT_BOX_LINES && box->lines[count].text[0])
        count++;
    return count;
}

/* --- Layout ----------------------------------------------------------------------------------- */

/* Widens the columns in turns, and returns what is left of `spare`. */
static int known_widen(struct known_layout *layout, const int *wanted, int at_least, int spare)
{
    for (int before = 0; spare != before;) {
        before = spare;
        for (int i = 0; i < layout->column_count && spare > 0; i++) {
            if (layout->widths[i] < at_least || (wanted && layout->widths[i] < wanted[i])) {
                layout->widths[i]++;
                spare--;
            }
        }
    }
    return spare;
}

/* Returns false if the titles do not fit side by side. */
static bool known_divide_columns(struct known_layout *layout, int columns)
{
    const struct incident_picture *picture = layout->picture;
    int wanted[KNOWN_MAX_COLUMNS] = {0};
    for (int i = 0; i < picture->box_count; i++) {
        const struct incident_box *box = &picture->boxes[i];
        if (box->column >= KNOWN_MAX_COLUMNS)
            return false;
        layout->column_count = ui_max(layout->column_count, box->column + 1);
        layout->widths[box->column] =
            ui_max(layout->widths[box->column],
                   ui_max(KNOWN_MIN_WIDTH, ui_width(box->title) + KNOWN_BOX_MARGIN));
        wanted[box->column] =
            ui_max(wanted[box->column], ui_width(box->title) + KNOWN_BOX_MARGIN + 2);
        for (int k = 0; k < known_count_lines(box); k++)
            wanted[box->column] =
                ui_max(wanted[box->column], ui_width(box->lines[k].text) + KNOWN_BOX_MARGIN);
    }

    const int gap_count = layout->column_count - 1;
    int spare = columns - gap_count * KNOWN_MIN_GAP;
    for (int i = 0; i < layout->column_count; i++)
        spare -= layout->widths[i];
    if (spare < 0)
        return false;

    spare = known_widen(layout, wanted, 0, spare);
    spare = known_widen(layout, NULL, KNOWN_EVEN_WIDTH, spare);
    layout->gap = KNOWN_MIN_GAP;
    if (gap_count > 0 && spare >= gap_count) { /* A branching arrow needs one more column. */
        layout->gap++;
        spare -= gap_count;
    }
    spare = known_widen(layout, NULL, KNOWN_ROOMY_WIDTH, spare);
    layout->gap = ui_min(KNOWN_MAX_GAP, layout->gap + spare / ui_max(1, gap_count));
    return true;
}

static int known_count_box_rows(const struct incident_box *box, int width)
{
    int rows = 2;
    for (int i = 0; i < known_count_lines(box); i++)
        rows += ui_paragraph_rows(width - KNOWN_BOX_MARGIN, box->lines[i].text);
    return rows;
}

/* Stacks a column's boxes, which share its spare rows. Returns false if they do not fit. */
static bool known_stack_column(struct known_layout *layout, int column, struct rect area)
{
    const struct incident_picture *picture = layout->picture;
    int spare = area.rows;
    for (int i = 0; i < picture->box_count; i++) {
        if (picture->boxes[i].column == column) {
            layout->frames[i] = (struct rect){0, area.column, KNOWN_BOX_ROWS, area.columns};
            spare -= KNOWN_BOX_ROWS;
        }
    }
    if (spare < 0)
        return false;

    for (int before = 0; spare != before;) {
        before = spare;
        for (int i = 0; i < picture->box_count && spare > 0; i++) {
            if (picture->boxes[i].column == column &&
                layout->frames[i].rows < known_count_box_rows(&picture->boxes[i], area.columns)) {
                layout->frames[i].rows++;
                spare--;
            }
        }
    }

    int rows = 0;
    for (int i = 0; i < picture->box_count; i++) {
        if (picture->boxes[i].column == column) {
            layout->frames[i].row = area.row + rows;
            rows += layout->frames[i].rows;
        }
    }
    layout->rows = ui_max(layout->rows, rows);
    return true;
}

static bool known_lay_out(struct known_layout *layout, struct rect area)
{
    if (!known_divide_columns(layout, area.columns))
        return false;

    for (int i = 0; i < layout->column_count; i++) {
        area.columns = layout->widths[i];
        if (!known_stack_column(layout, i, area))
            return false;
        area.column += area.columns + layout->gap;
    }
    return true;
}

/* --- Boxes and arrows ------------------------------------------------------------------------- */

enum { KNOWN_LEFT = 1, KNOWN_RIGHT = 2, KNOWN_UP = 4, KNOWN_DOWN = 8 };

/* Returns the directions in which the arrows into a column leave their junction in this row. */
static unsigned known_find_junction(const struct known_layout *layout, int column, int row)
{
    const struct incident_picture *picture = layout->picture;
    unsigned directions = 0;
    for (int to = 0; to < picture->box_count; to++) {
        for (int from = 0; from < picture->box_count; from++) {
            if (picture->boxes[to].column != column || picture->boxes[from].column != column - 1 ||
                !(picture->boxes[to].callers >> from & 1))
                continue;

            const int start = layout->frames[from].row + 1, end = layout->frames[to].row + 1;
            if (row == start)
                directions |= KNOWN_LEFT;
            if (row == end)
                directions |= KNOWN_RIGHT;
            if (row > ui_min(start, end) && row <= ui_max(start, end))
                directions |= KNOWN_UP;
            if (row >= ui_min(start, end) && row < ui_max(start, end))
                directions |= KNOWN_DOWN;
        }
    }
    return directions;
}

/* The area is the gap before the column. */
static void known_draw_arrows(const struct known_layout *layout, struct canvas *canvas,
                              struct rect area, int column)
{
    static const char *const junctions[] = {"",  "─", "─", "─", "│", "╯", "╰", "┴",
                                            "│", "╮", "╭", "┬", "│", "┤", "├", "┼"};
    const int head = area.column + area.columns - 1;
    const int junction = ui_max(area.column + 1, head - 2);
    for (int row = area.row; row < area.row + area.rows; row++) {
        const unsigned directions = known_find_junction(layout, column, row);
        if (directions & KNOWN_LEFT)
            ui_repeat(canvas, row, area.column, junction - area.column, STYLE_LINE, "─");
        if (directions & KNOWN_RIGHT) {
            ui_repeat(canvas, row, junction, head - junction, STYLE_LINE, "─");
            canvas_write(canvas, row, head, 0, STYLE_LINE, "▶");
        }
        canvas_write(canvas, row, junction, 0, STYLE_LINE, junctions[directions]);
    }
}

static void known_draw_box(struct canvas *canvas, struct rect area, const struct incident_box *box)
{
    struct rect inside = ui_frame(canvas, area, 1, &(struct ui_frame){.title = box->title});
    for (int i = 0; i < known_count_lines(box) && inside.rows > 0; i++) {
        const struct incident_box_line *line = &box->lines[i];
        int rows = 1;
        if (inside.rows == 1)
            ui_text_ellipsis(canvas, inside.row, inside.column, inside.column + inside.columns,
                             known_tone_styles[line->tone], line->text);
        else
            rows = ui_paragraph(canvas, inside, 0, known_tone_styles[line->tone], line->text);
        inside.row += rows;
        inside.rows -= rows;
    }
}

/* --- The list --------------------------------------------------------------------------------- */

/* The first line stands beside the title if it fits there. Returns the number of rows, which is at
 * least one. */
static int known_draw_item(struct canvas *canvas, struct rect area, const struct incident_box *box)
{
    const int end = area.column + area.columns;
    int column = area.column + ui_max(0, box->column - 1);
    if (box->column > 0)
        column = ui_text(canvas, area.row, column, end, STYLE_LINE, "▶ ");
    const int title_end = ui_text_ellipsis(canvas, area.row, column, end, STYLE_STRONG, box->title);

    int rows = 1;
    for (int i = 0; i < known_count_lines(box); i++) {
        const struct incident_box_line *line = &box->lines[i];
        const enum style style = known_tone_styles[line->tone];
        const int start = ui_max(title_end + 2, end - ui_width(line->text));
        if (i == 0 && (area.rows == 1 || start + ui_width(line->text) <= end))
            ui_text_ellipsis(canvas, area.row, start, end, style, line->text);
        else if (rows < area.rows)
            rows += ui_paragraph(
                canvas, (struct rect){area.row + rows, column, area.rows - rows, end - column}, 0,
                style, line->text);
    }
    return ui_min(rows, area.rows);
}

static int known_draw_list(const struct incident_picture *picture, struct canvas *canvas,
                           struct rect area)
{
    int rows = 0, remaining = picture->box_count;
    for (int column = 0; column < INCIDENT_PICTURE_BOXES; column++) {
        for (int i = 0; i < picture->box_count && rows < area.rows; i++) {
            if (picture->boxes[i].column != column)
                continue;

            remaining--;
            const struct rect item = {area.row + rows, area.column,
                                      ui_max(1, area.rows - rows - remaining), area.columns};
            rows += known_draw_item(canvas, item, &picture->boxes[i]);
        }
    }
    return rows;
}

int incident_picture_draw(const struct incident_picture *picture, struct canvas *canvas,
                          struct rect area)
{
    struct known_layout layout = {.picture = picture};
    if (!known_lay_out(&layout, area))
        return known_draw_list(picture, canvas, area);

    struct rect gap = {area.row, area.column - layout.gap, layout.rows, layout.gap};
    for (int i = 1; i < layout.column_count; i++) {
        gap.column += layout.gap + layout.widths[i - 1];
        known_draw_arrows(&layout, canvas, gap, i);
    }
    for (int i = 0; i < picture->box_count; i++)
        known_draw_box(canvas, layout.frames[i], &picture->boxes[i]);
    return layout.rows;
}
