/* Shows the selected option's settings as steps to copy, followed by the table's notes. */
#include "lab/app/input/keys.h"
#include "lab/app/view/advice_page.h"
#include "lab/app/view/markdown_file.h"
#include "lab/app/view/page.h"
#include "lab/modes/explore/tradeoffs/chart.h"
#include "lab/modes/explore/tradeoffs/view.h"

#define NOTES_PAGE_ROWS 12

struct notes_page {
    struct tradeoffs_report report;
    struct advice advice; /* The caller of notes_page_init() releases it. */
    int bar;              /* The bar of a chart whose steps these are, or EXPERIMENT_NONE. */
    char heading[EXPLORE_TEXT_BYTES];
    struct advice_page view;
};

static struct tradeoffs_view *notes_get_view(const struct model *model)
{
    return &explore_get_state(model)->tradeoffs;
}

/* Leaves room for the scroll hint, or for a phone's buttons. */
static struct rect notes_get_area(const struct model *, struct canvas *canvas)
{
    struct rect body = page_center_body(page_body(canvas));
    body.rows -= canvas->phone ? TAP_ROWS : 1;
    return body;
}

static void notes_page_show_option(struct notes_page *page, int option)
{
    const struct tradeoffs *table = page->report.table;
    const enum language language = page->report.language;
    if (page->bar == EXPERIMENT_NONE)
        text_printf(&TEXT(page->heading), UI_STRONG("%s:") " %s", page->report.labels[option],
                    table->options[option].use_case.in[language]);
    else
        tradeoffs_append_bar_advice_heading(&TEXT(page->heading), &page->report, page->bar);

    if (page->advice.count && page->bar == EXPERIMENT_NONE)
        page->view.caution = tradeoffs_get_option_caution(&page->report, option);
    page->view.warnings = table->cautions;
    page->view.warning_count = table->caution_count;
    page->view.warning_label = tradeoffs_get_warning_label(language);
    page->view.conditions = page->report.conditions;
    page->view.notes = table->caveats;
    page->view.note_count = table->caveat_count;
}

/* Replaces the option's steps with those that one of its links leads to. */
static void notes_page_show_link(struct notes_page *page, int index)
{
    const struct advice_step *link = &page->advice.steps[index];
    struct advice details = {0};
    struct error error;
    if (advice_add_blocks(&details, link->targets, &error))
        text_add(&TEXT(page->heading), link->place[page->report.language]);
    else
        error_add(&TEXT(page->heading), &error, page->report.language);

    advice_release(&page->advice);
    page->advice = details;
}

static void notes_page_init(struct notes_page *page, const struct model *model)
{
    struct tradeoffs_view *view = notes_get_view(model);
    *page = (struct notes_page){.view = {.advice = &page->advice,
                                         .selected_step = &view->selected_step,
                                         .first_item = EXPLORE_FIRST_STEP,
                                         .heading = page->heading,
                                         .has_outline = true,
                                         .get_area = notes_get_area}};
    tradeoffs_make_report(&page->report, explore_get_state(model), model->language);
    page->bar = tradeoffs_get_opened_bar(&page->report, view);
    if (page->bar == EXPERIMENT_NONE)
        page->advice = tradeoffs_make_advice(&page->report, view->cursor.option);
    else
        page->advice = tradeoffs_make_bar_advice(&page->report, page->bar);

    if (view->shows_link && view->link < page->advice.count)
        notes_page_show_link(page, view->link);
    else
        notes_page_show_option(page, view->cursor.option);

    /* The recommended row, and so the steps, can change while the table is being computed. */
    if (view->selected_step >= page->advice.count)
        view->selected_step = 0;
}

/* --- Output ----------------------------------------------------------------------------------- */

void tradeoffs_draw_notes(const struct model *model, struct canvas *canvas)
{
    struct notes_page page;
    notes_page_init(&page, model);
    const struct rect area = advice_page_draw(&page.view, model, canvas);
    advice_release(&page.advice);
    if (!canvas->phone)
        return;

    struct rect buttons = {area.row + area.rows + 1, area.column, 1, area.columns};
    const bool is_at_end = model->scroll >= canvas->scroll_most;
    const char *back = tr(model->language, "Back to the table", "표로 돌아가기");
    if (page.report.table->has_chart)
        back = tr(model->language, "Back to the chart", "차트로 돌아가기");
    if (notes_get_view(model)->shows_link)
        back = tr(model->language, "Back", "뒤로");
    if (canvas->scroll_most)
        page_scroll_button(canvas, &buttons, is_at_end ? "Home" : "PgDn", is_at_end);
    ui_button(canvas, buttons.row, buttons.column,
              &(struct ui_button){"Esc", back, .primary = true, .padded = true,
                                  .columns = buttons.columns});
}

void tradeoffs_describe_notes(const struct model *model, struct text *to)
{
    struct notes_page page;
    notes_page_init(&page, model);
    if (notes_get_view(model)->shows_link)
        advice_append_text(to, &page.advice, model->language);
    else if (page.bar != EXPERIMENT_NONE && notes_get_view(model)->bar_number)
        tradeoffs_append_bar_settings(to, &page.report, page.bar);
    else
        tradeoffs_append_notes(to, &page.report, notes_get_view(model)->cursor.option);
    advice_release(&page.advice);
}

/* --- Keys ------------------------------------------------------------------------------------- */

bool tradeoffs_shows_notes(const struct model *model)
{
    return tradeoffs_is_shown(model) && notes_get_view(model)->shows_notes;
}

void tradeoffs_toggle_notes(struct model *model)
{
    struct tradeoffs_view *view = notes_get_view(model);
    view->shows_notes = !view->shows_notes;
    view->awaits_notes = false;
    view->shows_link = false;
    view->selected_step = 0;
    model->scroll = 0;
}

static int notes_count_steps(const struct model *model)
{
    struct notes_page page;
    notes_page_init(&page, model);
    int count = page.advice.count;
    advice_release(&page.advice);
    return count;
}

static bool notes_have_step(const struct model *model)
{
    return notes_count_steps(model) > 0;
}

static bool notes_have_several_steps(const struct model *model)
{
    return notes_count_steps(model) > 1;
}

static bool notes_is_on_link(const struct model *model)
{
    struct notes_page page;
    notes_page_init(&page, model);
    bool is_link = page.advice.count && page.advice.steps[*page.view.selected_step].targets[0];
    advice_release(&page.advice);
    return is_link;
}

static bool notes_is_on_code(const struct model *model)
{
    return notes_have_step(model) && !notes_is_on_link(model);
}

static void notes_act(struct model *model, enum advice_action action, int argument)
{
    struct notes_page page;
    notes_page_init(&page, model);
    advice_page_act(&page.view, model, action, argument);
    advice_release(&page.advice);
}

static void notes_open_link(struct model *model)
{
    struct tradeoffs_view *view = notes_get_view(model);
    view->shows_link = true;
    view->link = view->selected_step;
    view->selected_step = 0;
    model->scroll = 0;
}

static void notes_go_back(struct model *model)
{
    struct tradeoffs_view *view = notes_get_view(model);
    if (!view->shows_link) {
        tradeoffs_toggle_notes(model);
        return;
    }

    view->shows_link = false;
    model->scroll = 0;
    notes_act(model, ADVICE_SELECT, view->link);
}

void tradeoffs_select_step(struct model *model, int index)
{
    notes_act(model, ADVICE_SELECT, index);
    if (notes_get_view(model)->selected_step == index && notes_is_on_link(model))
        notes_open_link(model);
}

static bool notes_select_by_digit(struct model *model, const struct key *key)
{
    notes_act(model, ADVICE_SELECT_NUMBER, (int)key->letter - '0');
    return true;
}

static void notes_select_next(struct model *model)
{
    notes_act(model, ADVICE_SELECT_NEXT, 0);
}

static void notes_move(struct model *model, int by)
{
    notes_act(model, ADVICE_MOVE, by);
}

static void notes_copy_step(struct model *model)
{
    notes_act(model, ADVICE_COPY, 0);
}

static void notes_write_markdown(FILE *file, const struct model *model)
{
    struct notes_page page;
    notes_page_init(&page, model);
    if (notes_get_view(model)->shows_link || page.bar != EXPERIMENT_NONE)
        advice_write_markdown(file, &page.advice, model->language);
    else
        tradeoffs_write_settings(file, &page.report, notes_get_view(model)->cursor.option);
    advice_release(&page.advice);
}

static void notes_save_steps(struct model *model)
{
    markdown_save(model, "outage-settings", notes_write_markdown);
}

const struct action tradeoffs_notes_keys[] = {
    {"y", ON_LINE, {"copy", "복사"}, .call = notes_copy_step, .here = notes_is_on_code},
    {"Enter",
     ON_LINE,
     {"show the steps", "절차 보기"},
     .call = notes_open_link,
     .here = notes_is_on_link},
    {"Tab",
     ON_LINE,
     {"next step", "다음 단계"},
     .call = notes_select_next,
     .here = notes_have_several_steps},
    {"1-9",
     IN_HELP,
     {"select a step", "단계 선택"},
     .act = notes_select_by_digit,
     .here = notes_have_several_steps},
    {"Down", ON_LINE, {"move", "이동"}, .step = notes_move, .by = 1, .second = 'j', .shown = "↑↓"},
    {"Up", UNLISTED, .step = notes_move, .by = -1, .second = 'k'},
    {"PgDn", UNLISTED, .step = scroll_step, .by = NOTES_PAGE_ROWS},
    {"PgUp", UNLISTED, .step = scroll_step, .by = -NOTES_PAGE_ROWS},
    {"Home", UNLISTED, .step = scroll_step, .by = INT16_MIN},
    {"w",
     IF_ROOM,
     {"save as Markdown", "Markdown으로 저장"},
     .call = notes_save_steps,
     .here = notes_have_step},
    {"Esc", ON_LINE, {"back", "뒤로"}, .call = notes_go_back, .group = KEYS_GENERAL},
    {"Enter", UNLISTED, .call = notes_go_back},
    {"i", UNLISTED, .call = tradeoffs_toggle_notes},
    {"[", UNLISTED, .call = tradeoffs_toggle_notes},
    {0}};
