/*
 * Implements the screen that lists the design briefs, showing which ones the user has passed and at
 * what cost.
 */
#include <stdio.h>

#include "lab/app/input/keys.h"
#include "lab/app/plain/plain_say.h"
#include "lab/app/view/lesson_list.h"
#include "lab/app/view/live.h"
#include "lab/screens/brief/state.h"

enum { REQUIREMENT_COLUMNS = 44 };

static void list_entry_add(struct model *model, const char *folder, const struct brief *brief)
{
    struct briefs *briefs = briefs_of(model);
    struct listed_brief *entry = &briefs->entries[briefs->count++];
    *entry = (struct listed_brief){
        .minutes = brief->minutes, .budget = brief->budget, .is_in_won = brief_is_in_won(brief)};
    text_add(&TEXT(entry->folder), folder);
    for (unsigned i = 0; i < LANGUAGES; i++) {
        const struct lesson_text *text = &brief->text[i];
        struct text requirements = TEXT(entry->requirements[i]);
        text_add(&TEXT(entry->title[i]), text->title);
        text_add(&TEXT(entry->question[i]), text->asks ? text->asks : "");
        if (text->block_count[SECTION_BRIEF])
            text_add(&TEXT(entry->intro[i]), text->blocks[SECTION_BRIEF][0].words);
        brief_budget_add(&requirements, brief, brief->budget, (enum language)i);
        for (uint32_t k = 0; k < brief->requirement_count; k++) {
            const struct brief_requirement *requirement = &brief->requirements[k];
            if (k == 0 || requirement->trial != requirement[-1].trial)
                text_printf(&requirements, "\n" UI_MUTED("%s"),
                            brief->trials[requirement->trial].title[i]);
            text_printf(&requirements, "\n  %s", requirement->description[i]);
        }
    }
    stored_design_read_status(model, brief, entry);
}

/* Reads all briefs. A brief with an error is skipped, and `error_text` receives the first error. */
static void briefs_read(struct model *model, struct text *error_text)
{
    struct briefs *briefs = briefs_of(model);
    uint32_t count = 0;
    struct content *contents = content_paths_list(SHELF_BRIEFS, &count);
    content_paths_order(SHELF_BRIEFS, contents, count, NULL);
    briefs->count = 0;
    for (uint32_t i = 0; i < count && briefs->count < MAX_LISTED_BRIEFS; i++) {
        char discarded_error[1]; /* The message has room for one error. */
        struct brief *brief = brief_open(contents[i].path, model->language,
                                         error_text->used ? &TEXT(discarded_error) : error_text);
        if (!brief)
            continue;
        list_entry_add(model, contents[i].path, brief);
        brief_close(brief);
    }
    content_paths_free(contents, count);
    briefs->cursor = briefs->cursor < briefs->count ? briefs->cursor : 0;
}

/* --- drawing ---------------------------------------------------------------------------------- */

static void draw_card(const struct model *model, struct canvas *canvas, struct rect area,
                      const struct listed_brief *entry)
{
    enum language language = model->language;
    char minutes[40], text[1100];
    snprintf(minutes, sizeof minutes, tr(language, "%u min", "%u분"), entry->minutes);
    area = ui_frame(
        canvas, area, canvas->large ? 3 : 1,
        &(struct ui_frame){.title = entry->title[language], .tag = minutes, .border = STYLE_YOU});
    live_take_rows(&area, canvas->large);
    if (canvas->large) {
        area.columns -= REQUIREMENT_COLUMNS + 4;
        int column = area.column + area.columns + 4;
        ui_heading(canvas, area.row, column, REQUIREMENT_COLUMNS,
                   tr(language, "Requirements", "요구 사항"), NULL);
        ui_paragraph(canvas,
                     (struct rect){area.row + 1, column, area.rows - 2, REQUIREMENT_COLUMNS}, 0,
                     STYLE_TEXT, entry->requirements[language]);
    }
    struct rect buttons = live_take_last_rows(&area, 3);
    snprintf(text, sizeof text, "%s\n\n" UI_STRONG("%s"), entry->intro[language],
             entry->question[language]);
    ui_paragraph(canvas, area, 0, STYLE_TEXT,
                 ui_paragraph_rows(area.columns, text) <= area.rows ? text
                                                                    : entry->question[language]);
    ui_button(canvas, buttons.row + 1, buttons.column,
              &(struct ui_button){"Enter",
                                  entry->is_started
                                      ? tr(language, "Continue your design", "이어서 설계")
                                      : tr(language, "Start designing", "설계 시작"),
                                  .primary = true, .padded = true});
}

static void draw_row(const struct model *model, struct canvas *canvas, struct rect area,
                     uint32_t index)
{
    const struct briefs *briefs = briefs_of(model);
    const struct listed_brief *entry = &briefs->entries[index];
    enum language language = model->language;
    char amount[64] = "", state[120];
    bool selected = index == briefs->cursor;
    money_add_amount(&TEXT(amount), entry->has_passed ? entry->best_cost : entry->budget,
                     entry->is_in_won, language);
    snprintf(state, sizeof state,
             entry->has_passed   ? tr(language, UI_GOOD("passed at %s"), UI_GOOD("통과, 월 %s"))
             : entry->is_started ? tr(language, "in progress, budget %s", "진행 중, 예산 %s")
                                 : tr(language, "budget %s", "예산 %s"),
             amount);
    if (selected)
        ui_selection(canvas, area);
    ui_printf(canvas, area.row, area.column + 3, 0, STYLE_TEXT, UI_YOU("%2u") "  %s", index + 1,
              entry->has_passed   ? UI_GOOD("✓")
              : entry->is_started ? UI_YOU("●")
                                  : UI_LINE("○"));
    int end = ui_right(canvas, area.row, area.column + area.columns - 2, STYLE_MUTED, state);
    ui_text_ellipsis(canvas, area.row, area.column + 9, end - 1,
                     selected ? STYLE_YOU | STYLE_BOLD : STYLE_TEXT, entry->title[language]);
    canvas_spot(canvas, area.row, area.column, 1, area.columns,
                spot_row((int)index - (int)briefs->cursor));
}

static void draw(const struct model *model, struct canvas *canvas)
{
    const struct briefs *briefs = briefs_of(model);
    enum language language = model->language;
    struct rect body = home_body(canvas);
    home_header(model, canvas, TAB_DESIGN);
    if (!briefs->count) {
        ui_paragraph(canvas, body, 0, STYLE_TEXT,
                     tr(language, "No briefs were found.", "설계 과제를 찾지 못했습니다."));
        return;
    }
    draw_card(model, canvas, live_take_rows(&body, canvas->large ? 16 : 10),
              &briefs->entries[briefs->cursor]);
    live_take_rows(&body, 1);
    ui_heading(canvas, live_take_rows(&body, 1 + canvas->large).row, body.column, body.columns,
               tr(language, "Design briefs", "설계 과제"),
               tr(language, "any design that meets the requirements passes",
                  "요구 사항만 충족하면 어떤 설계든 통과합니다"));
    int count = (int)briefs->count, visible_count = count > body.rows ? body.rows - 1 : count;
    int first = ui_max(0, ui_min((int)briefs->cursor - visible_count + 2, count - visible_count));
    for (int i = first; i < first + visible_count; i++)
        draw_row(model, canvas, live_take_rows(&body, 1), (uint32_t)i);
    if (visible_count < count)
        ui_printf(canvas, body.row, body.column + 9, 0, STYLE_MUTED,
                  tr(language, "↑↓ %d more", "↑↓ %d개 더"), count - visible_count);
}

/* --- keys ------------------------------------------------------------------------------------- */

static void show_brief_list(struct model *model)
{
    struct text error_text = TEXT_CLEARED(model->message);
    briefs_read(model, &error_text);
    model_show(model, PLACE_BRIEFS);
}

static void open_list(struct model *model, uint64_t unused)
{
    (void)unused;
    show_brief_list(model);
}

static void open_chosen(struct model *model)
{
    const struct briefs *briefs = briefs_of(model);
    if (briefs->count)
        design_screen_open(model, briefs->entries[briefs->cursor].folder);
}

static bool select_number(struct model *model, const struct key *key)
{
    if (key->letter - '1' < briefs_of(model)->count)
        briefs_of(model)->cursor = key->letter - '1';
    return true;
}

static void step(struct model *model, int delta)
{
    struct briefs *briefs = briefs_of(model);
    briefs->cursor = step_within(briefs->cursor, delta, briefs->count ? briefs->count - 1 : 0);
}

static enum plain_way run_plain_mode(struct model *model)
{
    const struct briefs *briefs = briefs_of(model);
    char line[LINE_BYTES];
    int64_t number = 0;
    for (uint32_t i = 0; i < briefs->count; i++)
        printf("%u  %s\n", i + 1, briefs->entries[i].title[model->language]);
    enum plain_way outcome = plain_read(model, line, sizeof line, PLAIN_AT_HOME);
    if (outcome != PLAIN_LINE || !line[0])
        return outcome == PLAIN_OVER ? outcome : PLAIN_HOME;
    if (!lesson_guess_number(line, &number) || number <= 0 || number > briefs->count)
        return PLAIN_LINE;

    /* The message also says whether a stored design was restored. */
    model->message[0] = 0;
    design_screen_open(model, briefs->entries[number - 1].folder);
    if (model->message[0])
        printf("%s\n", model->message);
    return PLAIN_LINE;
}

static const struct action keys[] = {
    {.also = select_keys},
    {"1-9", ON_LINE, {"choose", "번호로 선택"}, .act = select_number},
    {"Enter", ON_LINE, {"start", "시작"}, .call = open_chosen},
    {.also = home_tab_keys},
    {0}};
static const struct action offers[] = {
    {"d", IN_HELP, {"system design", "시스템 설계"}, .call = show_brief_list, .on = SHOWS_LESSONS},
    {0}};

const struct screen briefs_screen = {.name = "briefs",
                                     .bytes = sizeof(struct briefs),
                                     .shows = SHOWS_WORK,
                                     .back = TO_HOME,
                                     .draw = draw,
                                     .keys = keys,
                                     .entry_keys = offers,
                                     .step = step,
                                     .open = open_list,
                                     .lines = run_plain_mode};
