/* Opens the trade-off table, moves its cursor, and opens a cell's run. */
#include "lab/app/explore/tradeoffs/view.h"

#define SCROLL_ROWS 8

/* --- Opening and leaving ---------------------------------------------------------------------- */

void tradeoffs_open(struct model *model)
{
    struct explore *explore = explore_get_state(model);
    struct tradeoffs_view *view = &explore->tradeoffs;
    if (!explore->experiment || !tradeoffs_is_offered(explore))
        return;
    if (!view->has_cursor)
        view->cursor.option = explore->experiment->tradeoffs->selected_option;
    view->has_cursor |= !explore->host->go_next;
    view->state = TRADEOFFS_OPEN;
    explore_request_rows(explore);
    model->scroll = 0;
    model->redraw = true;
}

void tradeoffs_close(struct model *model)
{
    struct explore *explore = explore_get_state(model);
    explore->tradeoffs.state = TRADEOFFS_CLOSED;
    explore_request_rows(explore);
    model->scroll = 0;
}

static void watch_selected_cell(struct model *model)
{
    struct explore *explore = explore_get_state(model);
    const struct tradeoffs_cell cell = explore->tradeoffs.cursor;
    const struct explore_position position = {
        .plan = tradeoffs_make_plan(explore->experiment->tradeoffs, cell),
        .tab = tradeoffs_get_tab(explore->experiment, cell),
        .stop = EXPERIMENT_NONE};
    explore->tradeoffs.state = TRADEOFFS_WATCHED;
    model->scroll = 0;
    explore_move_to_position(model, &position);
    explore_replay(model);
}

bool tradeoffs_shows_watched_cell(const struct explore *explore)
{
    const struct tradeoffs_cell cell = explore->tradeoffs.cursor;
    if (explore->tradeoffs.state != TRADEOFFS_WATCHED)
        return false;
    const struct experiment_plan plan = tradeoffs_make_plan(explore->experiment->tradeoffs, cell);
    return plan_equals(explore->experiment, &plan, &explore->position.plan) &&
           explore->position.tab == tradeoffs_get_tab(explore->experiment, cell);
}

const char *tradeoffs_get_main_button_label(const struct explore *explore, enum language language)
{
    return explore->tradeoffs.has_cursor ? tr(language, "Watch this run", "이 실행 보기")
                                         : explore->host->next_label->in[language];
}

static void press_tradeoffs_button(struct model *model)
{
    if (explore_get_state(model)->tradeoffs.has_cursor)
        watch_selected_cell(model);
    else
        explore_skip_to_next_step(model);
}

/* --- The cursor ------------------------------------------------------------------------------- */

static void move_tradeoffs_cursor(struct model *model, int options, int columns)
{
    struct explore *explore = explore_get_state(model);
    const struct tradeoffs *table = explore->experiment->tradeoffs;
    struct tradeoffs_cell *cursor = &explore->tradeoffs.cursor;
    cursor->option = ui_max(0, ui_min(cursor->option + options, table->option_count - 1));
    cursor->column = ui_max(0, ui_min(cursor->column + columns, table->column_count - 1));
    explore->tradeoffs.has_cursor = explore->tradeoffs.follows_cursor = true;
}

void tradeoffs_select_adjacent_option(struct model *model, int by)
{
    move_tradeoffs_cursor(model, by, 0);
}

static void select_adjacent_column(struct model *model, int by)
{
    move_tradeoffs_cursor(model, 0, by);
}

static void scroll_tradeoffs(struct model *model, int by)
{
    explore_get_state(model)->tradeoffs.follows_cursor = false;
    scroll_step(model, by);
}

void tradeoffs_click_item(struct model *model, int32_t item)
{
    struct explore *explore = explore_get_state(model);
    struct tradeoffs_view *view = &explore->tradeoffs;
    int option = item - EXPLORE_FIRST_OPTION, cell = item - EXPLORE_FIRST_CELL;
    if (cell >= 0) {
        move_tradeoffs_cursor(model, cell / TRADEOFFS_COLUMNS - view->cursor.option,
                              cell % TRADEOFFS_COLUMNS - view->cursor.column);
        watch_selected_cell(model);
    } else if (option >= 0 && option < explore->experiment->tradeoffs->option_count) {
        view->cursor.option = option;
        view->follows_cursor = true;
    }
}

/* --- The table of keys ------------------------------------------------------------------------ */

bool tradeoffs_is_shown(const struct model *model)
{
    return tradeoffs_is_open(explore_get_state(model));
}

static bool has_explore_behind(const struct model *model)
{
    return !explore_has_next_step(model);
}

static bool can_scroll_tradeoffs(const struct model *model)
{
    return model->scroll_most > 0;
}

static bool can_open_tradeoffs(const struct model *model)
{
    return tradeoffs_is_offered(explore_get_state(model));
}

static bool came_from_tradeoffs(const struct model *model)
{
    return explore_get_state(model)->tradeoffs.state == TRADEOFFS_WATCHED;
}

static enum listing place_tradeoffs_key(const struct model *model)
{
    return came_from_tradeoffs(model) ? IN_HELP : ON_LINE;
}

unsigned tradeoffs_list_menu_items(const struct model *model, struct action rows[MENU_ROWS_MAX])
{
    const struct words *next = explore_get_state(model)->host->next_label;
    unsigned count = 0;
    rows[count++] = (struct action){"Y", .words = {"Copy as Markdown", "Markdown으로 복사"}};
    rows[count++] = (struct action){"y", .words = {"Copy a link", "링크 복사"}};
    if (next)
        rows[count++] = (struct action){"]", .words = {next->in[0], next->in[1]}};
    else
        rows[count++] = (struct action){"[", .words = {"Back to Explore", "실험으로 돌아가기"}};
    return count;
}

const struct action tradeoffs_keys[] = {
    {"Enter",
     IN_HELP,
     {"press the main button", "보라색 버튼 누르기"},
     .call = press_tradeoffs_button},
    {"Down",
     ON_LINE,
     {"select a figure", "수치 선택"},
     .step = screen_step,
     .by = 1,
     .second = 'j',
     .shown = "↑↓←→"},
    {"Up", UNLISTED, .step = screen_step, .by = -1, .second = 'k'},
    {"->", UNLISTED, .step = select_adjacent_column, .by = 1},
    {"<-", UNLISTED, .step = select_adjacent_column, .by = -1},
    {"PgDn",
     ON_LINE,
     {"scroll", "스크롤"},
     .step = scroll_tradeoffs,
     .by = SCROLL_ROWS,
     .useful = can_scroll_tradeoffs},
    {"PgUp", UNLISTED, .step = scroll_tradeoffs, .by = -SCROLL_ROWS},
    {"Home", UNLISTED, .step = scroll_tradeoffs, .by = INT16_MIN},
    {"[",
     ON_LINE,
     {"back to Explore", "실험으로"},
     .call = tradeoffs_close,
     .here = has_explore_behind},
    {"]",
     IN_HELP,
     {"next page", "다음 페이지"},
     .call = explore_skip_to_next_step,
     .here = explore_has_next_step},
    {"Y", IN_HELP, {"copy as Markdown", "Markdown으로 복사"}, .call = explore_copy_markdown},
    {"y", IF_ROOM, {"copy a link", "링크 복사"}, .call = explore_copy_link},
    {"M", IN_HELP, {"menu", "메뉴"}, .call = explore_open_menu, .here = explore_is_phone_sized},
    {0}};

const struct action tradeoffs_entry_keys[] = {{"]",
                                               ON_LINE,
                                               {"trade-offs", "트레이드오프"},
                                               .call = tradeoffs_open,
                                               .here = can_open_tradeoffs,
                                               .listed = place_tradeoffs_key},
                                              {"Esc",
                                               ON_LINE,
                                               {"trade-offs", "트레이드오프"},
                                               .call = tradeoffs_open,
                                               .here = came_from_tradeoffs,
                                               .group = KEYS_GENERAL},
                                              {0}};
