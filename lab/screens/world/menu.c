/* A list below the world's picture: its keys, and its drawing with the commands of a row. */
#include "lab/screens/world/menu.h"

#include "lab/app/keys.h"
#include "lab/screens/world/screen.h"

static void choose(struct model *model)
{
    struct menu *menu = model->building.menu;
    const struct menu_row row = menu->rows[menu->cursor]; /* the next list takes its place */
    menu_step(model, 0);                                  /* the world went on meanwhile */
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
                                   .step = menu_step,
                                   .cursor = cursor};
