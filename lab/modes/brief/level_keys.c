/* Binds the keys of the design screen for a brief with levels. */
#include "lab/app/input/keys.h"
#include "lab/modes/brief/state.h"

static bool level_is_changing(const struct model *model)
{
    return design_of(model)->stage == STAGE_CHANGE;
}

static bool level_has_ended(const struct model *model)
{
    return design_of(model)->stage == STAGE_ENDING;
}

static bool level_has_earlier_changes(const struct model *model)
{
    return level_is_changing(model) && design_of(model)->levels.level > 1;
}

static bool level_can_undo(const struct model *model)
{
    return design_of(model)->levels.undo_count > 0;
}

static bool level_can_change(const struct model *model)
{
    return !level_is_changing(model);
}

static void level_start_changing(struct model *model)
{
    design_enter_stage(model, STAGE_CHANGE);
}

static void level_show_story(struct model *model)
{
    design_enter_stage(model, STAGE_STORY);
}

static bool level_toggle_digit(struct model *model, const struct key *key)
{
    level_toggle_row(model, key->letter - '1');
    return true;
}

static void level_toggle_selected(struct model *model)
{
    level_toggle_row(model, design_of(model)->levels.cursor);
}

static void level_click_row(struct model *model, int32_t row)
{
    model->message[0] = 0;
    level_toggle_row(model, (uint32_t)row);
    model->redraw = true;
}

static void level_step_cursor(struct model *model, int by)
{
    struct design *design = design_of(model);
    struct level_progress *levels = &design->levels;
    if (design->stage != STAGE_CHANGE) {
        scroll_step(model, by);
        return;
    }

    levels->cursor = step_within(levels->cursor, by,
                                 levels_get(design->brief, levels->listed_level)->offer_count - 1);
}

static void level_open_neighbor(struct model *model, int by)
{
    const struct design *design = design_of(model);
    const uint32_t level =
        1 + step_within(design->levels.level - 1, by, design->brief->levels->count - 1);
    if (level == design->levels.level)
        return;

    level_open(model, level);
    stored_design_save(model, false);
}

static void level_open_menu(struct model *model)
{
    model->overlay = OVERLAY_MENU;
}

static unsigned level_list_menu(const struct model *model, struct action rows[MENU_ROWS_MAX])
{
    const struct design *design = design_of(model);
    unsigned count = 0;
    if (level_has_ended(model)) {
        rows[count++] = (struct action){"s", .words = {"Sandbox", "샌드박스"}};
        rows[count++] = (struct action){"w", .words = {"Save a summary", "요약 저장"}};
    }
    if (design->stage == STAGE_RUN)
        rows[count++] = (struct action){"Space", .words = {"Play or pause", "재생, 일시 정지"}};
    if (level_can_change(model))
        rows[count++] = (struct action){"e", .words = {"Change the design", "설계 변경"}};
    if (level_can_undo(model))
        rows[count++] = (struct action){"u", .words = {"Undo", "되돌리기"}};

    rows[count++] = (struct action){"d", .words = {"Read the story", "상황 다시 보기"}};
    rows[count++] = (struct action){"y", .words = {"Copy a link", "링크 복사"}};
    if (design->levels.level > 1)
        rows[count++] = (struct action){"[", .words = {"Previous level", "이전 레벨"}};
    if (design->levels.level < design->brief->levels->count)
        rows[count++] = (struct action){"]", .words = {"Next level", "다음 레벨"}};
    rows[count++] = (struct action){"L", .words = {"한국어", "English"}};
    return count;
}

static const struct action level_change_keys[] = {
    {"1-6", ON_LINE, {"on or off", "켜기, 끄기"}, .act = level_toggle_digit},
    {"Space", UNLISTED, .call = level_toggle_selected},
    {"Down",
     ON_LINE,
     {"read", "설명 보기"},
     .step = screen_step,
     .by = 1,
     .second = 'j',
     .shown = "↑↓"},
    {"Up", UNLISTED, .step = screen_step, .by = -1, .second = 'k'},
    {"Tab",
     ON_LINE,
     {"earlier levels' changes", "이전 레벨의 변경"},
     .step = level_list_earlier,
     .by = 1,
     .here = level_has_earlier_changes},
    {"Shift Tab", UNLISTED, .step = level_list_earlier, .by = -1},
    {0}};

static const struct action level_ending_keys[] = {
    {"s", IN_HELP, {"open the sandbox", "샌드박스 열기"}, .call = ending_open_sandbox},
    {"w", IN_HELP, {"save a summary", "요약 저장"}, .call = ending_save_summary},
    {0}};

static const struct action level_keys[] = {
    {"Enter", IN_HELP, {"next step", "다음 단계"}, .call = design_take_next_step},
    {.also = level_change_keys, .here = level_is_changing},
    {.also = level_ending_keys, .here = level_has_ended},
    {.also = design_replay_keys, .here = design_is_replaying},
    {.also = design_page_keys, .here = design_is_on_page},
    {"h", IN_HELP, {"hint", "힌트"}, .call = level_show_hint, .here = design_offers_hint},
    {"e",
     IN_HELP,
     {"change the design", "설계 변경"},
     .call = level_start_changing,
     .here = level_can_change},
    {"u", IF_ROOM, {"undo", "되돌리기"}, .call = level_undo, .here = level_can_undo},
    {"d", IN_HELP, {"read the story", "상황 다시 보기"}, .call = level_show_story},
    {"y", IF_ROOM, {"link", "링크"}, .call = level_share_link},
    {"[",
     IF_ROOM,
     {"other levels", "다른 레벨"},
     .step = level_open_neighbor,
     .by = -1,
     .shown = "[ ]"},
    {"]", UNLISTED, .step = level_open_neighbor, .by = 1},
    {"M", UNLISTED, .call = level_open_menu},
    {"Esc", ON_LINE, {"home", "홈"}, .call = keys_home},
    {0}};

const struct screen level_screen = {.name = "level",
                                    .shows = SHOWS_WORK | SHOWS_PHONE | SHOWS_SAVED_WORK,
                                    .back = TO_HOME,
                                    .draw = design_draw,
                                    .keys = level_keys,
                                    .step = level_step_cursor,
                                    .item_clicked = level_click_row,
                                    .seek = attempt_seek,
                                    .list_menu = level_list_menu,
                                    .lines = level_run_plain,
                                    .describe = level_describe};
