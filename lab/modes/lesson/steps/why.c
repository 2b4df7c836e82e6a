/* Implements the screen of the Why step: its pages, buttons and keys. */
#include "lab/modes/lesson/steps/why.h"

#include "lab/app/view/button_row.h"
#include "lab/app/input/keys.h"
#include "lab/modes/lesson/flow/flow.h"
#include "lab/modes/lesson/steps/screen.h"
#include "lab/modes/lesson/steps/why_values.h"

#define MIN_PAGE_ROWS    7
#define ROOMY_PHONE_ROWS 32 /* At this height or more, a blank row follows the header. */
#define COLLISION_PAGE   1  /* The detail starts with the full collision. */

static bool has_collisions(const struct model *model)
{
    return ended_of(model)->collisions.count > 1;
}

/* --- Buttons ---------------------------------------------------------------------------------- */

struct why_buttons {
    struct ui_button next, more, example; /* A button that is not offered has no label. */
};

static struct why_buttons buttons_of(struct frame_context *frame, const struct canvas *canvas,
                                     int page, int page_count)
{
    const enum language language = frame->model->language;
    const struct collision_view *view = &ended_of(frame->model)->collisions;
    const bool padded = canvas->large || canvas->phone, is_last = page + 1 == page_count;
    struct why_buttons buttons = {
        {"Enter", lesson_next_label(frame->model), .primary = true, .padded = padded},
        {is_last ? "↑" : "↓", .padded = padded},
        {"→", .padded = padded}};
    if (page_count > 1)
        buttons.more.label = is_last         ? tr(language, "Back up", "위로")
                             : page > 0      ? tr(language, "More", "더 보기")
                             : canvas->phone ? tr(language, "More detail", "자세히 보기")
                                             : tr(language, "More detail", "자세히");
    if (has_collisions(frame->model) && page == COLLISION_PAGE)
        buttons.example.label =
            canvas->phone
                ? tr(language, "Example →", "다음 사례")
                : frame_context_print(frame,
                                      tr(language, "Next example (%u of %u)", "다음 사례 (%u/%u)"),
                                      (view->index + 1) % view->count + 1, view->count);
    return buttons;
}

/* Draws a button that shows an arrow, and returns the column for the next one. */
static int arrow_button(struct canvas *canvas, int row, int column, const struct ui_button *button,
                        const char *key)
{
    if (!button->label)
        return column;
    const int end = ui_button(canvas, row, column, button);
    canvas_spot(canvas, row - button->padded, column, 1 + 2 * button->padded, end - column,
                spot_key(key));
    return end + (canvas->phone ? 1 : 2);
}

static int phone_button_columns(const struct ui_button *button)
{
    return button->label ? ui_width(button->label) + 2 : 0;
}

/* With `stacked`, a phone's second button gets a row of its own above the main one. */
static void draw_buttons(struct frame_context *frame, struct canvas *canvas, struct rect row,
                         int page, int page_count, bool stacked)
{
    struct why_buttons buttons = buttons_of(frame, canvas, page, page_count);
    const char *more_key = page + 1 < page_count ? "Down" : "Home";
    if (canvas->phone) {
        buttons.example.columns = phone_button_columns(&buttons.example);
        buttons.more.columns = stacked ? row.columns : phone_button_columns(&buttons.more);
        buttons.next.columns = row.columns - buttons.example.columns -
                               (buttons.example.label != NULL) -
                               (stacked || page_count == 1 ? 0 : buttons.more.columns + 1);
    }
    int column = ui_button(canvas, row.row, row.column, &buttons.next) + (canvas->phone ? 1 : 2);
    column = arrow_button(canvas, row.row, column, &buttons.example, "->");
    column = arrow_button(canvas, row.row - (stacked ? TAP_ROWS : 0), stacked ? row.column : column,
                          &buttons.more, canvas->phone || page + 1 < page_count ? more_key : "Up");
    if (!canvas->phone && page > 0 && page_count > 2)
        ui_printf(canvas, row.row, column, 0, STYLE_MUTED, "%d/%d", page, page_count - 1);
}

/* --- The screen ------------------------------------------------------------------------------- */

struct rect why_header(const struct model *model, struct canvas *canvas)
{
    struct rect area = lesson_header(model, canvas);
    const int gap = canvas->phone && canvas->rows >= ROOMY_PHONE_ROWS;
    area.row += gap;
    area.rows -= gap;
    area.rows -= canvas->large ? 5 : canvas->phone ? TAP_ROWS : 2;
    return area;
}

static void why_draw(const struct model *model, struct canvas *canvas)
{
    static struct frame_context frame;
    struct why_page page;
    struct rect area = why_header(model, canvas);
    if (area.rows < MIN_PAGE_ROWS)
        return;
    why_page_plan(&page, &frame, model, canvas, area);
    struct pager pager = {&frame, canvas, area, .shown_page = -1};
    const int page_count = 1 + why_detail_lay_out(pager, &page);
    const int shown_page = ui_min((int)model->scroll, page_count - 1);
    const int end = area.row + area.rows;
    const int used_end = shown_page == 0 ? why_page_draw(&page, canvas, area) : end;
    pager.shown_page = shown_page - 1;
    if (shown_page > 0)
        why_detail_lay_out(pager, &page);
    canvas_scrolls(canvas, page_count, 1);
    area = button_row_get_area(canvas);
    area.row += area.rows / 2;
    draw_buttons(&frame, canvas, area, shown_page, page_count,
                 canvas->phone && end - used_end >= TAP_ROWS);
}

static void why_open(struct model *model, uint64_t)
{
    model->scroll = 0;
}

static void turn_page(struct model *model, int delta)
{
    bool to_top = delta < -10 && model->columns < CANVAS_PHONE_COLUMNS; /* The phone's Up button. */
    scroll_step(model, to_top ? delta : delta < 0 ? -1 : 1);
}

static void step_collision(struct model *model, int delta)
{
    if (model->scroll > 0)
        collision_view_step(&ended_of(model)->collisions, delta);
    model->scroll = COLLISION_PAGE;
}

static bool turns_pages(int)
{
    return true;
}

static const char *next_step_key_label(const struct model *model, uint32_t)
{
    return lesson_next_label(model);
}

static enum listing listed_in_detail(const struct model *model)
{
    return model->scroll > 0 ? ON_LINE : IN_HELP;
}

static void replay(struct model *model)
{
    flow_previous(model);
    flow_replay_fault(model);
}

static const struct action keys[] = {
    {"Enter", IN_HELP, {"next step", "다음 단계"}, .call = flow_next, .says = next_step_key_label},
    {"v",
     IN_HELP,
     {"replay slowly", "느리게 다시 보기"},
     .call = replay,
     .listed = listed_in_detail,
     .second = ','},
    {"->",
     IN_HELP,
     {"other collisions", "다른 충돌"},
     .step = step_collision,
     .by = 1,
     .shown = "←→",
     .here = has_collisions},
    {"<-", UNLISTED, .step = step_collision, .by = -1, .here = has_collisions},
    {.also = scroll_keys, .line = IN_HELP},
    {"e",
     IN_HELP,
     {"edit values", "값 수정"},
     .call = values_show,
     .listed = listed_in_detail,
     .here = values_are_available},
    {.also = explore_keys, .line = IN_HELP},
    {.also = lesson_keys},
    {0}};

const struct screen explain_screen = {.name = "explain",
                                      .shows = SHOWS_PHONE | SHOWS_WORK,
                                      .back = TO_HOME,
                                      .draw = why_draw,
                                      .keys = keys,
                                      .step = turn_page,
                                      .is_scroll_step = turns_pages,
                                      .open = why_open,
                                      .records = lesson_records,
                                      .lines = step_plain};
