/* Handles the keys of a menu: selecting a row, searching for one, and editing its commands. */
#include "lab/modes/sandbox/menu.h"

#include <string.h>
#include <strings.h>

#include "lab/app/input/keys.h"
#include "lab/app/input/prompt.h"
#include "lab/app/open/open.h"
#include "lab/modes/sandbox/screen.h"

static void select_row(struct model *model, uint32_t index)
{
    menu_of(model)->cursor = index;
    menu_step(model, 0);
}

/* A digit only selects, so that the row's cost is seen before it runs. */
static bool select_by_digit(struct model *model, const struct key *key)
{
    const struct menu *menu = menu_of(model);
    for (uint32_t i = 0; i < menu->count; i++)
        if (key->letter == (unsigned char)menu->rows[i].digit)
            select_row(model, i);
    return true;
}

static bool has_tabs(const struct model *model)
{
    return menu_of(model)->tabs[0] != NULL;
}

static void switch_tab(struct model *model, int by)
{
    struct menu *menu = menu_of(model);
    menu->tab = (menu->tab + by + menu->tab_count) % menu->tab_count;
    menu_refill(model);
}

static void go_back(struct model *model)
{
    struct menu *menu = menu_of(model);
    if (!menu->parent) {
        model_back(model);
        return;
    }
    menu->fill = menu->parent;
    menu->parent = NULL;
    menu_refill(model);
    menu_step(model, (int)menu->parent_cursor - (int)menu->cursor);
}

/* --- Search ----------------------------------------------------------------------------------- */

/* The start of a label is the best match, then the rest of a label, and then a note or a
 * setting's identifier. */
static bool select_match(struct model *model, const char *word, int pass)
{
    const struct menu *menu = menu_of(model);
    for (uint32_t i = 0; i < menu->count; i++)
        if (pass == 0 ? strncasecmp(menu->rows[i].label, word, strlen(word)) == 0
            : pass == 1
                ? strcasestr(menu->rows[i].label, word) != NULL
                : strcasestr(menu->rows[i].note, word) || strcasestr(menu->rows[i].key, word)) {
            select_row(model, i);
            return true;
        }
    return false;
}

static void search_type(struct model *model, struct field *field, const struct key *key)
{
    if (!field_key(field, key) || !field->used)
        return;
    for (int pass = 0; pass < 3; pass++)
        for (int tab = 0; tab == 0 || tab < menu_of(model)->tab_count; tab++) {
            if (select_match(model, field->text, pass))
                return;
            if (has_tabs(model))
                switch_tab(model, 1);
        }
    model_tell(model, "%s", tr(model->language, "No match.", "일치하는 항목이 없습니다."));
}

static const struct action search_keys[] = {
    {"Enter", ON_LINE, {"select", "선택"}, .call = keys_leave_field},
    {"Esc", ON_LINE, {"cancel", "취소"}, .call = keys_leave_field},
    {0}};

static const struct screen search_field = {.keys = search_keys,
                                           .stands = FIELD_IN_PROMPT,
                                           .label = {"Search", "검색"},
                                           .type = search_type};

static void begin_search(struct model *model)
{
    field_clear(&model->field);
    model->asking = &search_field;
}

/* --- Editing the commands --------------------------------------------------------------------- */

bool menu_has_commands(const struct model *model)
{
    char line[COMMAND_BYTES];
    size_t at = 0;
    while (plan_next(&menu_of(model)->plan, &at, line))
        if (strlen(line) >= FIELD_BYTES)
            return false;
    return at != 0;
}

/* Stores the field in the plan, and loads the command that is `delta` lines further. */
static void edit_step(struct model *model, int delta)
{
    /* It is static because it is large, and keys are handled one at a time. */
    static struct plan old;
    struct menu *menu = menu_of(model);
    char line[COMMAND_BYTES];
    unsigned count = 0;
    old = menu->plan;
    plan_clear_lines(&menu->plan);
    for (size_t at = 0; plan_next(&old, &at, line);)
        plan_line(&menu->plan, "%s", ++count == menu->edited_line ? model->field.text : line);
    if (strcmp(old.lines, menu->plan.lines) != 0) {
        menu->cost[0] = 0;
        if (menu->changes_system)
            menu_append_cost(&TEXT(menu->cost), model);
    }
    menu->edited_line =
        1 + step_within(menu->edited_line ? menu->edited_line - 1 : 0, delta, count - 1);
    size_t at = 0;
    for (unsigned i = 0; i < menu->edited_line && plan_next(&menu->plan, &at, line); i++)
        field_set(&model->field, line);
}

static void end_edit(struct model *model)
{
    menu_of(model)->edited_line = 0;
    keys_leave_field(model);
    menu_step(model, 0);
}

static void run_edited(struct model *model)
{
    edit_step(model, 0);
    menu_of(model)->edited_line = 0;
    keys_leave_field(model);
    menu_apply(model);
}

static const struct action edit_keys[] = {
    {"Enter", ON_LINE, {"run all", "모두 실행"}, .call = run_edited},
    {"Down", ON_LINE, {"other command", "다른 명령"}, .step = edit_step, .by = 1, .shown = "↑↓"},
    {"Up", UNLISTED, .step = edit_step, .by = -1},
    {"Esc", ON_LINE, {"cancel", "취소"}, .call = end_edit},
    {0}};

static const struct screen edit_field = {
    .keys = edit_keys, .stands = FIELD_IN_PROMPT, .label = {"Edit", "편집"}};

/* Editing starts at the second command if the first only creates a host. */
static void begin_edit(struct model *model)
{
    model->asking = &edit_field;
    const struct plan_change *host = plan_find(&menu_of(model)->plan, PLAN_ADD_HOST, NULL);
    edit_step(model, host && host->offset == 0);
}

/* --- The screen ------------------------------------------------------------------------------- */

/* A typed command could remove what the rows refer to, so the menu closes first. */
static void open_prompt(struct model *model)
{
    model_back(model);
    prompt_open(model, "");
}

static const struct action keys[] = {
    {"Enter", IN_HELP, {"confirm", "확인"}, .call = menu_choose},
    {.also = select_keys},
    {"1-9", IN_HELP, {"select by number", "번호로 선택"}, .act = select_by_digit},
    {"e",
     IN_HELP,
     {"edit the commands", "명령 편집"},
     .call = begin_edit,
     .here = menu_has_commands},
    {"]", ON_LINE, {"tabs", "탭"}, .step = switch_tab, .by = 1, .shown = "[ ]", .here = has_tabs},
    {"[", UNLISTED, .step = switch_tab, .by = -1, .here = has_tabs},
    {"Tab", UNLISTED, .step = switch_tab, .by = 1, .here = has_tabs},
    {"/", ON_LINE, {"search", "검색"}, .call = begin_search},
    {"Esc", ON_LINE, {"close", "닫기"}, .call = go_back},
    {"q", IN_HELP, {"close", "닫기"}, .call = model_back},
    {":", IN_HELP, {"type a command", "명령 입력"}, .call = open_prompt, .second = ';'},
    {0}};

static void open_faults(struct model *model, uint64_t)
{
    menu_open_faults(model);
}

static void translate(struct model *model)
{
    if (model->screen != &menu_screen)
        return;
    uint32_t cursor = menu_of(model)->cursor;
    menu_refill(model);
    if (!menu_of(model)->count) /* The menu's component no longer exists. */
        model_back(model);
    else
        menu_step(model, (int)cursor - (int)menu_of(model)->cursor);
}

/* The commands depend on the running system, so the plan follows it. */
static void refresh_plan(struct model *model)
{
    if (model->screen == &menu_screen && !model->asking && menu_of(model)->count)
        menu_build_plan(model, &menu_of(model)->rows[menu_of(model)->cursor]);
}

static const struct listener listener = {.language = translate, .on_snapshot = refresh_plan};

const struct screen menu_screen = {.name = "menu",
                                   .bytes = sizeof(struct menu),
                                   .shows = SHOWS_WORK | SHOWS_PHONE,
                                   .back = TO_BELOW,
                                   .draw = menu_draw,
                                   .keys = keys,
                                   .item_clicked = screen_step,
                                   .step = menu_step,
                                   .open = open_faults,
                                   .listener = &listener};
