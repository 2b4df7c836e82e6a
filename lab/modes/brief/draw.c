/* Lays out the stages of the design screen. */
#include "lab/app/view/live_layout.h"
#include "lab/app/view/live_panel.h"
#include "lab/course/path/path.h"
#include "lab/modes/brief/bands.h"
#include "lab/modes/brief/state.h"

#define DESIGN_PAGE_ROWS   400 /* The most rows that a page can scroll through. */
#define DESIGN_MAX_BUTTONS 5

const char *design_amount(struct frame_context *frame, uint64_t amount)
{
    char text[64] = "";
    brief_money_add(&TEXT(text), design_of(frame->model)->brief, amount, frame->model->language);
    return frame_context_print(frame, "%s", text);
}

static const char *design_price_host(struct frame_context *frame, const struct part *host)
{
    const struct brief *brief = design_of(frame->model)->brief;
    const struct price *price = cost_of_snapshot_machine(prices_get(), frame->looks[0], host).price;
    if (!price || brief_provides(brief, host->name))
        return NULL;
    return design_amount(frame, brief_is_in_won(brief) ? price->monthly.won : price->monthly.cents);
}

/* --- The header and the buttons --------------------------------------------------------------- */

static const char *design_describe_cost(struct frame_context *frame, bool is_short)
{
    const struct design *design = design_of(frame->model);
    const enum language language = frame->model->language;
    const struct cost cost = design_monthly_cost(frame->model);
    const uint64_t amount = brief_is_in_won(design->brief) ? cost.monthly.won : cost.monthly.cents;
    uint64_t budget = design->brief->budget;
    if (design->brief->levels)
        budget = levels_get(design->brief, design->levels.level)->budget;

    const char *figure = design_amount(frame, amount);
    if (cost.too_large_count)
        figure = tr(language, "no price", "요금 미정");
    const enum style style =
        cost.too_large_count || amount > budget ? STYLE_BAD | STYLE_BOLD : STYLE_STRONG;
    figure = frame_context_print(frame, UI_STYLED("%s"), UI_LETTER(style), figure);

    const char *format = tr(language, "%s of %s a month", "월 %s / 예산 %s");
    return frame_context_print(frame, is_short ? "%s/%s" : format, figure,
                               design_amount(frame, budget));
}

static struct rect design_draw_header(struct frame_context *frame, struct canvas *canvas)
{
    const struct design *design = design_of(frame->model);
    const struct brief *brief = design->brief;
    const enum language language = frame->model->language;
    struct page_header header = {.title = brief->text[language].title,
                                 .right = design_describe_cost(frame, canvas->phone)};
    if (!brief->levels || design->stage == STAGE_ENDING)
        return page_header(canvas, &header);

    const char *title = levels_get(brief, design->levels.level)->title[language];
    if (canvas->phone)
        header.title = frame_context_print(frame, "%u/%u %s", design->levels.level,
                                           brief->levels->count, title);
    else
        header.note =
            frame_context_print(frame, tr(language, "Level %u of %u: %s", "레벨 %u/%u: %s"),
                                design->levels.level, brief->levels->count, title);
    return page_header(canvas, &header);
}

static const char *design_name_next_step(struct frame_context *frame, bool is_short)
{
    const struct design *design = design_of(frame->model);
    const struct brief_levels *levels = design->brief->levels;
    const enum language language = frame->model->language;

    if (design->stage == STAGE_STORY && !levels)
        return tr(language, "Start designing", "설계 시작");
    if (design->stage == STAGE_STORY || design->stage == STAGE_CHANGE)
        return is_short ? tr(language, "Run", "실행")
                        : tr(language, "Run this design", "이 설계 실행");
    if (design->stage == STAGE_RUN && !design->attempt.is_revealed)
        return tr(language, "Skip to the result", "결과로 건너뛰기");
    if (design->stage == STAGE_RUN && attempt_has_passed(&design->attempt))
        return tr(language, "Review the design", "해설 보기");
    if (design->stage == STAGE_RUN || !levels)
        return tr(language, "Change the design", "설계 변경");
    if (design->stage == STAGE_ENDING)
        return path_make_link_after_brief(frame->model).short_label->in[language];
    if (design->levels.level < levels->count)
        return tr(language, "Next level", "다음 레벨");
    return tr(language, "Finish", "마무리");
}

static int design_list_buttons(struct frame_context *frame, const struct canvas *canvas,
                               struct ui_button buttons[DESIGN_MAX_BUTTONS])
{
    const struct model *model = frame->model;
    const struct design *design = design_of(model);
    const enum language language = model->language;
    const bool has_levels = design->brief->levels;
    int count = 0;
    buttons[count++] =
        (struct ui_button){"Enter", design_name_next_step(frame, canvas->phone), .primary = true};

    if (design->stage == STAGE_CHANGE && !has_levels) {
        buttons[count++] = (struct ui_button){.key = "a", .label = tr(language, "Add", "추가")};
        buttons[count++] = (struct ui_button){.key = "e", .label = tr(language, "Edit", "편집")};
    }
    if (design->stage == STAGE_CHANGE && !has_levels && design_has_routes(model))
        buttons[count++] =
            (struct ui_button){.key = "c", .label = tr(language, "Edit the code", "코드 편집")};
    if (design_offers_hint(model))
        buttons[count++] = (struct ui_button){.key = "h", .label = tr(language, "Hint", "힌트")};
    if (design->stage == STAGE_CHANGE && design->levels.level > 1 && canvas->phone)
        buttons[count++] =
            (struct ui_button){.key = "Tab", .label = tr(language, "Earlier", "이전 레벨")};
    if (design_offers_reference(model))
        buttons[count++] = (struct ui_button){
            .key = "o", .label = tr(language, "Open the reference design", "참고 설계 열기")};
    if (design->stage == STAGE_REVIEW && has_levels && !canvas->phone)
        buttons[count++] =
            (struct ui_button){.key = "e", .label = tr(language, "Change the design", "설계 변경")};
    if (design->stage == STAGE_ENDING && !canvas->phone) {
        buttons[count++] =
            (struct ui_button){.key = "s", .label = tr(language, "Sandbox", "샌드박스")};
        buttons[count++] =
            (struct ui_button){.key = "y", .label = tr(language, "Copy a link", "링크 복사")};
        buttons[count++] =
            (struct ui_button){.key = "w", .label = tr(language, "Save a summary", "요약 저장")};
    }
    if (canvas->phone)
        buttons[count++] = (struct ui_button){"M", "···", .columns = TAP_COLUMNS};
    return count;
}

/* On a phone, the first button takes the width that the others leave. */
static void design_draw_buttons(struct frame_context *frame, struct canvas *canvas,
                                struct rect area)
{
    struct ui_button buttons[DESIGN_MAX_BUTTONS];
    const int count = design_list_buttons(frame, canvas, buttons), gap = 2 - canvas->phone;
    const bool is_padded = area.rows >= TAP_ROWS;
    area.row += is_padded;

    if (canvas->phone && canvas->scroll_most) {
        const bool is_at_end = frame->model->scroll >= canvas->scroll_most;
        page_scroll_button(canvas, &area, is_at_end ? "Home" : "PgDn", is_at_end);
    }
    if (canvas->phone) {
        buttons[0].columns = area.columns;
        for (int i = 1; i < count; i++)
            buttons[0].columns -= ui_button_width(canvas, &buttons[i]) + gap;
    }

    for (int i = 0, column = area.column; i < count; i++) {
        buttons[i].padded = is_padded;
        column = ui_button(canvas, area.row, column, &buttons[i]) + gap;
    }
}

static struct rect design_take_button_rows(const struct canvas *canvas, struct rect *body)
{
    return live_take_last_rows(body, canvas->phone || canvas->large ? TAP_ROWS : 1);
}

/* --- Run and Change --------------------------------------------------------------------------- */

static int design_count_caption_rows(const struct canvas *canvas, struct rect body,
                                     const char *caption)
{
    return ui_max(live_layout_get_caption_rows(canvas), ui_paragraph_rows(body.columns, caption));
}

/* A system may have recovered by the end of a failed trial, so the picture marks what was hit. */
static const char *design_find_struck(const struct design *design)
{
    const struct attempt *attempt = &design->attempt;
    if (!attempt->is_revealed || attempt->run == DESIGN_NO_RUN || attempt_find_failure(design) < 0)
        return NULL;
    return attempt->result.runs[attempt->run].fault_target;
}

static void design_draw_run(struct frame_context *frame, struct canvas *canvas, struct rect body)
{
    const struct bands_options bands = {.struck = design_find_struck(design_of(frame->model))};
    const char *caption = design_write_caption(frame);
    const int table_rows = goals_count_rows(frame->model, canvas, false);
    const bool has_panel = live_panel_get_inherited(frame->model);
    struct panel panel;
    if (has_panel)
        replay_make_panel(&panel, frame);

    const struct live_layout layout = live_layout_divide(
        canvas, body,
        &(struct live_content){
            .caption_rows = design_count_caption_rows(canvas, body, caption),
            .compact_picture_rows = bands_count_rows(frame, body.columns, false, &bands),
            .full_picture_rows = bands_count_rows(frame, body.columns, !canvas->phone, &bands),
            .panel = has_panel ? &panel : NULL,
            .table_rows = table_rows,
            .spaced_table_rows = table_rows,
            .has_buttons = true});

    ui_paragraph(canvas, layout.areas[LIVE_CAPTION], 0, STYLE_TEXT, caption);
    bands_draw(frame, canvas, layout.areas[LIVE_PICTURE], &bands);
    if (has_panel)
        panel_draw(canvas, layout.areas[LIVE_CARDS], &panel);
    goals_draw(frame, canvas, layout.areas[LIVE_TABLE], false);
    design_draw_buttons(frame, canvas, layout.areas[LIVE_BUTTONS]);
}

static void design_draw_change(struct frame_context *frame, struct canvas *canvas, struct rect body)
{
    const struct model *model = frame->model;
    const bool has_levels = design_of(model)->brief->levels;
    struct bands_options bands = {.price = design_price_host, .selected = model->selected};
    int list_rows = goals_count_rows(model, canvas, true);
    if (has_levels) {
        bands = (struct bands_options){design_price_host, level_is_new, .omits_traffic = true};
        list_rows = changes_count_rows(model, canvas, body.columns);
    }

    const char *caption = design_write_caption(frame);
    design_draw_buttons(frame, canvas, design_take_button_rows(canvas, &body));
    int rows = bands_count_rows(frame, body.columns, false, &bands);

    /* The caption's gap is also its room to grow, so that a hint does not move the list. */
    const int caption_rows =
        ui_max(ui_paragraph_rows(body.columns, caption),
               ui_min(live_layout_get_caption_rows(canvas) + 1, body.rows - list_rows - rows - 1));
    ui_paragraph(canvas, live_take_rows(&body, caption_rows), 0, STYLE_TEXT, caption);

    /* The picture takes precedence over a long table of goals, but not over the changes. */
    rows = ui_min(rows, ui_max(body.rows - list_rows, has_levels ? 0 : body.rows / 2));
    const int spare = body.rows - list_rows - rows;
    const int spaced_rows = bands_count_rows(frame, body.columns, true, &bands);
    if (!canvas->phone && canvas->rows >= LIVE_GAP_ROWS && spare >= spaced_rows - rows + 3)
        rows = spaced_rows;

    bands_draw(frame, canvas, live_take_rows(&body, rows), &bands);
    live_take_rows(&body, spare > 0);
    if (has_levels)
        changes_draw(frame, canvas, body);
    else
        goals_draw(frame, canvas, body, true);
}

/* --- Pages ------------------------------------------------------------------------------------ */

static void design_add_text(struct canvas *sheet, struct rect *room, const char *text)
{
    struct rect area = *room;
    area.columns = ui_min(area.columns, PAGE_TEXT_COLUMNS);
    live_take_rows(room, ui_paragraph(sheet, area, 0, STYLE_TEXT, text) + 1);
}

static void design_add_picture(struct frame_context *frame, struct canvas *sheet, struct rect *room,
                               bool is_spaced)
{
    const struct bands_options bands = {
        .price = design_price_host, .omits_traffic = design_of(frame->model)->stage != STAGE_STORY};
    const int rows = bands_count_rows(frame, room->columns, is_spaced, &bands);
    bands_draw(frame, sheet, live_take_rows(room, rows), &bands);
    live_take_rows(room, 1);
}

static void design_add_ending(struct frame_context *frame, struct canvas *sheet, struct rect *room)
{
    const struct design *design = design_of(frame->model);
    const enum language language = frame->model->language;
    if (design->levels.first_design) {
        frame->looks[0] = design->levels.first_design;
        ui_text(sheet, live_take_rows(room, 1).row, 0, 0, STYLE_YOU | STYLE_BOLD,
                tr(language, "Your first design", "처음 설계"));
        design_add_picture(frame, sheet, room, false);
        frame->looks[0] = &frame->model->look;
    }

    ui_text(sheet, live_take_rows(room, 1).row, 0, 0, STYLE_YOU | STYLE_BOLD,
            tr(language, "Your last design", "최종 설계"));
    design_add_picture(frame, sheet, room, false);
    design_add_text(sheet, room, design->page[language]);
}

/* Returns the number of rows that the page fills. */
static int design_fill_page(struct frame_context *frame, struct canvas *sheet, bool is_spaced)
{
    const struct design *design = design_of(frame->model);
    struct rect room = ui_whole(sheet);
    if (design->stage == STAGE_ENDING) {
        design_add_ending(frame, sheet, &room);
        return room.row - 1;
    }

    design_add_text(sheet, &room, design->page[frame->model->language]);
    if (!design->brief->levels)
        return room.row - 1;
    design_add_picture(frame, sheet, &room, is_spaced);
    if (design->stage != STAGE_STORY)
        return room.row - 1;

    goals_draw(frame, sheet, live_take_rows(&room, goals_count_rows(frame->model, sheet, false)),
               false);
    return room.row;
}

static void design_draw_page(struct frame_context *frame, struct canvas *canvas, struct rect body)
{
    const struct rect buttons = design_take_button_rows(canvas, &body);
    struct canvas sheet;
    if (!ui_part_begin(&sheet, canvas, (struct rect){0, 0, DESIGN_PAGE_ROWS, body.columns}))
        return;

    const int rows = design_fill_page(frame, &sheet, canvas->large);
    const int first = ui_max(0, ui_min((int)frame->model->scroll, rows - body.rows));
    canvas_scrolls(canvas, rows, body.rows);
    page_draw_window(canvas, body, &sheet, first);
    ui_scrollbar(canvas, body.row, body.column + body.columns, body.rows, first, body.rows, rows);
    canvas_release(&sheet);
    design_draw_buttons(frame, canvas, buttons);
}

void design_draw(const struct model *model, struct canvas *canvas)
{
    /* This is static because it is large, and only one screen is drawn at a time. */
    static struct frame_context frame;
    frame_context_init(&frame, model);
    const struct rect body = design_draw_header(&frame, canvas);

    if (design_of(model)->stage == STAGE_RUN)
        design_draw_run(&frame, canvas, body);
    else if (design_of(model)->stage == STAGE_CHANGE)
        design_draw_change(&frame, canvas, body);
    else
        design_draw_page(&frame, canvas, body);
}
