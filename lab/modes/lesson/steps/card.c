/* Lays out the card of Guess and Watch for a large screen, a small one and a phone. */
#include "lab/modes/lesson/steps/card.h"

#include "lab/app/view/picture.h"
#include "lab/modes/lesson/flow/flow.h"
#include "lab/modes/lesson/steps/screen.h"

#define BAR_ROWS        3
#define SIDE_COLUMN     36 /* The leftmost column for anything that is drawn beside the control. */
#define MIN_BAR_COLUMNS 30

/* Each row is relative to the top of the card, and -1 if that part is left out. */
struct card_layout {
    int rows;
    int control_row, bar_row, button_row;
    int bar_column, button_column;
    bool padded;
};

void card_add_line(struct card *card, struct card_line line)
{
    if (card->line_count < CARD_LINES && line.text && line.text[0])
        card->lines[card->line_count++] = line;
}

void card_add_text(struct card *card, const char *text)
{
    card_add_line(card, (struct card_line){.text = text});
}

static int line_indent(const struct card_line *line)
{
    return line->badge ? ui_width(line->badge) + 4 : 0;
}

/* On a phone, a long verdict continues below its badge, where it has the full width. */
static bool wraps_below_badge(const struct card_line *line, int columns)
{
    return line->badge && columns < CANVAS_PHONE_COLUMNS - 2 &&
           ui_paragraph_rows(columns - line_indent(line), line->text) >
               1 + ui_paragraph_rows(columns, line->text);
}

static int line_rows(const struct card_line *line, int columns)
{
    return wraps_below_badge(line, columns)
               ? 1 + ui_paragraph_rows(columns, line->text)
               : ui_paragraph_rows(columns - line_indent(line), line->text);
}

static int text_rows(const struct card *card, int columns)
{
    int rows = 0;
    for (int i = 0; i < card->line_count; i++)
        rows += line_rows(&card->lines[i], columns);
    return rows;
}

static int buttons_width(const struct canvas *canvas, const struct card *card)
{
    int width = ui_button_width(canvas, &card->buttons[0]);
    return card->buttons[1].label ? width + 2 + ui_button_width(canvas, &card->buttons[1]) : width;
}

/* A compact card has no blank rows, and keeps its bar only if the bar needs no extra row. */
static struct card_layout lay_out(const struct canvas *canvas, const struct card *card,
                                  bool compact)
{
    int columns = frame_card_columns(canvas), row = text_rows(card, columns);
    int side_column = ui_max(SIDE_COLUMN, card->control_columns + 3);
    bool is_field = card->control == CONTROL_FIELD, is_number = card->control == CONTROL_NUMBER;
    bool is_spacious = !compact && (canvas->large || canvas->phone), has_bar = card->bar.max > 0;
    bool bar_beside =
        has_bar && is_number && !canvas->large && columns - side_column >= MIN_BAR_COLUMNS;
    bool buttons_beside = (is_field || is_number) && !bar_beside && !canvas->phone &&
                          side_column + ui_button_width(canvas, &card->buttons[0]) <= columns;
    struct card_layout layout = {.bar_row = -1, .padded = is_spacious};
    if (canvas->large && !compact && !is_field && card->control != CONTROL_LIST)
        row = ui_max(row, 2);
    row += is_field && canvas->large && !compact;
    row += card->control != CONTROL_NONE && (is_field || is_spacious || (!compact && !bar_beside));
    layout.control_row = row;
    row += card->control_rows + (is_field || (is_spacious && is_number));
    if (bar_beside) {
        layout.bar_row = layout.control_row;
        layout.bar_column = side_column;
    } else if (has_bar && !compact) {
        layout.bar_row = row;
        row += BAR_ROWS;
    }
    if (buttons_beside) {
        layout.button_row = layout.control_row + card->control_rows / 2;
        layout.button_column = ui_max(card->control_columns + 3,
                                      ui_min(side_column, columns - buttons_width(canvas, card)));
        layout.padded = canvas->large;
    } else if (!canvas->phone) { /* A phone's buttons stay at the bottom of the screen. */
        layout.button_row = row + !compact;
        row = layout.button_row + 1 + layout.padded;
    }
    layout.rows = row;
    return layout;
}

static void draw_lines(struct canvas *canvas, struct rect area, const struct card *card)
{
    for (int i = 0; i < card->line_count; i++) {
        const struct card_line *line = &card->lines[i];
        bool is_below_badge = wraps_below_badge(line, area.columns);
        int rows = line_rows(line, area.columns), indent = is_below_badge ? 0 : line_indent(line);
        if (line->badge)
            ui_badge(canvas, area.row, area.column, line->is_correct ? STYLE_GOOD : STYLE_LINE,
                     line->badge);
        ui_paragraph(canvas,
                     (struct rect){area.row + is_below_badge, area.column + indent,
                                   rows - is_below_badge, area.columns - indent},
                     0, STYLE_TEXT, line->text);
        area.row += rows;
    }
}

/* A card without a border has its tag at the end of the first row that has room for it. */
static void draw_tag(struct canvas *canvas, struct rect area, const struct card *card, int rows)
{
    int end = area.column + area.columns, start = end - ui_width(card->frame.tag) - 2;
    if (canvas->large || !card->frame.tag || start < 0)
        return;
    for (int row = area.row; row < area.row + rows; row++) {
        if (canvas_is_blank(canvas, row, start)) {
            ui_right(canvas, row, end, STYLE_MUTED, card->frame.tag);
            return;
        }
    }
}

/* A second button is drawn only if it has room. */
static void draw_buttons(struct canvas *canvas, struct rect area, const struct card *card,
                         bool padded)
{
    struct ui_button primary = card->buttons[0], secondary = card->buttons[1];
    primary.primary = !card->frame.is_passive;
    primary.padded = secondary.padded = padded;
    primary.columns = ui_min(ui_button_width(canvas, &primary), area.columns);
    int column = ui_button(canvas, area.row, area.column, &primary);
    if (secondary.label && buttons_width(canvas, card) <= area.columns)
        ui_button(canvas, area.row, column + 2, &secondary);
}

static void move_last_line_to_caption(struct frame_context *context, struct card *card,
                                      const char **overflow)
{
    const struct card_line *line = &card->lines[--card->line_count];
    *overflow = frame_context_print(context, "\n%s%s%s%s", line->badge ? line->badge : "",
                                    line->badge ? ": " : "", line->text, *overflow);
}

static void measure(struct frame_context *context, const struct canvas *canvas, struct card *card)
{
    const char *overflow = "";
    while (card->line_count && !canvas->phone &&
           lay_out(canvas, card, true).rows > frame_max_card_rows(canvas))
        move_last_line_to_caption(context, card, &overflow);
    if (overflow[0]) {
        card->frame.caption = frame_context_print(context, "%s%s", card->frame.caption, overflow);
        card->frame.optional_caption = false;
    }
    card->frame.card_rows = lay_out(canvas, card, false).rows;
    card->frame.min_card_rows = lay_out(canvas, card, true).rows;
}

static void draw_desktop_buttons(struct frame_context *context, struct canvas *canvas,
                                 struct rect area, const struct card *card,
                                 const struct card_layout *layout)
{
    draw_buttons(canvas,
                 (struct rect){area.row + layout->button_row, area.column + layout->button_column,
                               1, area.columns - layout->button_column},
                 card, layout->padded);
    if (!card->frame.has_timeline && context->picture->rows && !context->unanswered)
        timeline_clock_draw(context, canvas, area.row + layout->button_row,
                            area.column + area.columns);
}

static void draw_page(struct frame_context *context, struct canvas *canvas, struct card *card)
{
    struct rect area = frame_draw(context, canvas, &card->frame);
    struct card_layout layout = lay_out(canvas, card, area.rows < card->frame.card_rows);
    /* Buttons that are below everything else stay at the bottom, wherever the text ends. */
    if (!layout.button_column && canvas->large)
        layout.button_row += ui_max(0, area.rows - layout.rows);
    draw_lines(canvas, area, card);
    if (card->draw_control)
        card->draw_control(context, canvas,
                           (struct rect){area.row + layout.control_row, area.column,
                                         card->control_rows,
                                         ui_min(card->control_columns, area.columns)},
                           card->user);
    if (layout.bar_row >= 0) {
        int row = area.row + layout.bar_row, column = area.column + layout.bar_column;
        int columns = area.columns - layout.bar_column;
        ui_guess_bar(canvas, row, column, columns, &card->bar);
        if (flow_open_question(context->model))
            question_mark_scale(context->model, canvas,
                                (struct rect){row, column, BAR_ROWS, columns});
    }
    if (!canvas->phone)
        draw_desktop_buttons(context, canvas, area, card, &layout);
    draw_tag(canvas, area, card, layout.rows);
}

/* The header and the buttons are fixed, and everything between them scrolls. */
static void draw_phone(struct frame_context *context, struct canvas *canvas, struct card *card)
{
    const struct model *model = context->model;
    card->frame.scrolls = true;
    int hidden = frame_hidden_rows(context, canvas, &card->frame);
    int first = ui_min((int)model->scroll, hidden);
    struct canvas page;
    if (!ui_part_begin(&page, canvas, (struct rect){0, 0, canvas->rows + hidden, canvas->columns}))
        return;
    draw_page(context, &page, card);
    struct rect body = lesson_header(model, canvas);
    struct rect buttons = lesson_phone_row(canvas);
    page_draw_window(canvas, (struct rect){body.row, 0, body.rows - TAP_ROWS, canvas->columns},
                     &page, body.row + first);
    canvas->scroll_most = hidden ? (uint32_t)hidden : page.scroll_most;
    canvas_release(&page);
    if (first < hidden && flow_open_question(model)) {
        /* Nobody should submit before they have seen the whole question. */
        card->buttons[0] = (struct ui_button){
            .key = "PgDn", .label = tr(model->language, "↓ Read on", "↓ 계속 읽기")};
        card->buttons[1].label = NULL;
    } else if (hidden) {
        page_scroll_button(canvas, &buttons, first < hidden ? "PgDn" : "PgUp", first == hidden);
    }
    card->buttons[0].primary = !card->frame.is_passive;
    lesson_phone_buttons(canvas, buttons, card->buttons[0], card->buttons[1]);
}

void card_draw(struct frame_context *context, struct canvas *canvas, struct card *card)
{
    measure(context, canvas, card);
    if (canvas->phone)
        draw_phone(context, canvas, card);
    else
        draw_page(context, canvas, card);
}

void card_reveal(struct model *model)
{
    if (model->columns < CANVAS_PHONE_COLUMNS)
        model->scroll = INT16_MAX; /* The card may grow before it is drawn. */
}
