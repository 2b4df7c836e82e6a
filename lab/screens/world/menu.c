/* A list below the world's picture: its keys, and its drawing with the commands of a row. */
#include "lab/screens/world/menu.h"

#include <stdlib.h>
#include <string.h>

#include "lab/app/keys.h"
#include "lab/screens/world/screen.h"

struct menu *menu_begin(struct model *model, const char *en, const char *ko)
{
    const char *const name[4] = {model->selected};
    struct menu *menu = model->building.menu ? model->building.menu : malloc(sizeof *menu);
    if (!menu)
        abort();
    memset(menu, 0, sizeof *menu);
    memcpy(menu->part, model->selected, sizeof menu->part);
    text_add_template(&TEXT(menu->question[LANGUAGE_EN]), en, name);
    text_add_template(&TEXT(menu->question[LANGUAGE_KO]), ko, name);
    return model->building.menu = menu;
}

struct menu_row *menu_add(struct menu *menu, char key, const char *const words[LANGUAGES],
                          const char *const about[LANGUAGES], int what)
{
    if (menu->count == MENU_ROWS)
        abort();
    struct menu_row *row = &menu->rows[menu->count++];
    row->key = key;
    if (!key)
        row->key = (char)('0' + menu->count);
    row->what = what;
    for (unsigned i = 0; i < LANGUAGES; i++) {
        text_add(&TEXT(row->words[i]), words[i]);
        text_add(&TEXT(row->about[i]), about ? about[i] : "");
    }
    return row;
}

/* --- keys ------------------------------------------------------------------------------------- */

static void step(struct model *model, int by)
{
    struct menu *menu = model->building.menu;
    menu->cursor = step_within(menu->cursor, by, menu->count - 1);
    plan_begin(&menu->plan, model_world(model));
    if (menu->plan_of)
        menu->plan_of(model, &menu->rows[menu->cursor], &menu->plan);
}

void menu_show(struct model *model)
{
    step(model, 0);
    model_show(model, &menu_screen);
}

static void choose(struct model *model)
{
    struct menu *menu = model->building.menu;
    const struct menu_row row = menu->rows[menu->cursor]; /* the next list takes its place */
    step(model, 0);                                       /* the world went on meanwhile */
    if (menu->plan.refusal) {
        model_tell(model, "%s", menu->plan.refusal[model->language]);
        return;
    }
    model_back(model);
    if (menu->choose)
        menu->choose(model, &row);
    else
        building_do(model, &menu->plan);
}

static bool choose_by_key(struct model *model, const struct key *key)
{
    struct menu *menu = model->building.menu;
    for (uint32_t i = 0; i < menu->count; i++)
        if (key->letter == (unsigned char)menu->rows[i].key) {
            menu->cursor = i;
            choose(model);
            return true;
        }
    return false;
}

static uint64_t cursor(const struct model *model)
{
    return model->building.menu->cursor;
}

static bool never(const struct model *model)
{
    (void)model;
    return false;
}

/* A row says its own letter, so the key line does not. */
#define LETTER(label)                                                                              \
    {                                                                                              \
        label, IN_HELP, {"choose", "고르기"}, .act = choose_by_key, .useful = never                \
    }

static const struct action keys[] = {
    {"Enter", ON_LINE, {"choose", "고르기"}, .call = choose},
    {"1-9", ON_LINE, {"choose by its key", "번호로 고르기"}, .act = choose_by_key},
    LETTER("b"),
    LETTER("c"),
    LETTER("w"),
    LETTER("r"),
    LETTER("m"),
    LETTER("p"),
    LETTER("g"),
    LETTER("t"),
    LETTER("a"),
    LETTER("x"),
    LETTER("d"),
    LETTER("u"),
    LETTER("o"),
    LETTER("f"),
    {.also = list_keys},
    {.also = page_keys},
    {.also = escape_keys},
    {0}};

const struct screen menu_screen = {.name = "menu",
                                   .help = {"Choose a row; below the list stand its commands",
                                            "줄을 고릅니다. 목록 아래에 그 명령이 보입니다"},
                                   .shows = SHOWS_WORK,
                                   .back = TO_BELOW,
                                   .draw = menu_draw,
                                   .keys = keys,
                                   .step = step,
                                   .cursor = cursor};
