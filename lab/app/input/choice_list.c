/* Handles the keys and clicks of a list of choices. See choice_list.h. */
#include "lab/app/input/choice_list.h"

#include <assert.h>

enum { CHOICE_PAGE_ROWS = 10, CHOICE_DIGITS = 9 };

bool choice_list_find(const struct model *model, struct choice_list *list)
{
    const struct screen *owner = model_place(model);
    if (!owner->choices)
        owner = model->screen;

    *list = (struct choice_list){0};
    if (!owner->choices || !owner->choices(model, list) || list->count == 0)
        return false;

    assert(list->count <= CHOICE_ROWS_MAX && list->select);
    assert(list->selected >= CHOICE_NONE && list->selected < list->count);
    return true;
}

static void choice_list_select(struct model *model, const struct choice_list *list, int index)
{
    if (index != list->selected)
        list->select(model, index);
}

void choice_list_step(struct model *model, int by)
{
    struct choice_list list;
    if (!choice_list_find(model, &list))
        return;

    /* CHOICE_NONE is the position above the first row. */
    int index = list.selected + by;
    if (index >= list.count)
        index = list.count - 1;
    if (index < 0)
        index = 0;
    choice_list_select(model, &list, index);
}

/* A digit and a click have this in common. */
static void choice_list_pick(struct model *model, const struct choice_list *list, int index)
{
    choice_list_select(model, list, index);
    if (list->toggle)
        list->toggle(model, index);
}

/* --- Clicks ----------------------------------------------------------------------------------- */

struct spot choice_list_make_spot(int index)
{
    return (struct spot){SPOT_CHOICE, index};
}

struct spot choice_list_make_page_spot(int index)
{
    return (struct spot){SPOT_CHOICE, CHOICE_ROWS_MAX + index};
}

void choice_list_click(struct model *model, struct spot spot)
{
    struct choice_list list;
    const int index = spot.value % CHOICE_ROWS_MAX;
    /* A click can arrive after a key has changed the screen. */
    if (model_asks_line(model) || !choice_list_find(model, &list) || index >= list.count)
        return;

    if (spot.value >= CHOICE_ROWS_MAX) {
        choice_list_select(model, &list, index);
        return;
    }

    choice_list_pick(model, &list, index);
    if (list.click_confirms)
        list.confirm(model);
}

/* --- Keys ------------------------------------------------------------------------------------- */

static bool choice_list_press_digit(struct model *model, const struct key *key)
{
    struct choice_list list;
    if (!choice_list_find(model, &list))
        return false;

    choice_list_pick(model, &list, (int)key->letter - '1' + list.has_baseline);
    return true;
}

static void choice_list_press_space(struct model *model)
{
    struct choice_list list;
    if (!choice_list_find(model, &list))
        return;

    if (list.selected == CHOICE_NONE)
        list.select(model, 0);
    else
        list.toggle(model, list.selected);
}

static void choice_list_press_enter(struct model *model)
{
    struct choice_list list;
    if (!choice_list_find(model, &list))
        return;

    if (list.selected == CHOICE_NONE && !list.toggle)
        list.select(model, 0);
    else
        list.confirm(model);
}

static const struct action choice_list_step_keys[] = {
    {"Up", UNLISTED, .step = choice_list_step, .by = -1, .second = 'k'},
    {"PgUp", UNLISTED, .step = choice_list_step, .by = -CHOICE_PAGE_ROWS},
    {"PgDn", UNLISTED, .step = choice_list_step, .by = CHOICE_PAGE_ROWS},
    {"Home", UNLISTED, .step = choice_list_step, .by = -CHOICE_ROWS_MAX},
    {"End", UNLISTED, .step = choice_list_step, .by = CHOICE_ROWS_MAX},
    {0}};

/* Returns the key with the list's own label, if the list has one. */
static struct action choice_list_relabel(struct action key, const char *label)
{
    for (int language = 0; label && language < LANGUAGES; language++)
        key.words[language] = label;
    return key;
}

static struct action choice_list_make_digit_key(const struct choice_list *list)
{
    static const char *const ranges[CHOICE_DIGITS] = {"1",   "1-2", "1-3", "1-4", "1-5",
                                                      "1-6", "1-7", "1-8", "1-9"};
    int count = list->count - list->has_baseline;
    if (count > CHOICE_DIGITS)
        count = CHOICE_DIGITS;

    struct action key = {ranges[count - 1],
                         IN_HELP,
                         {"select by number", "번호로 선택"},
                         .act = choice_list_press_digit};
    if (list->toggle) {
        key.words[LANGUAGE_EN] = "turn on or off by number";
        key.words[LANGUAGE_KO] = "번호로 켜거나 끄기";
    }
    return key;
}

static const struct action *choice_list_make_keys(const struct model *model)
{
    static const struct action enter = {
        "Enter", IN_HELP, {"confirm", "확인"}, .call = choice_list_press_enter};
    static const struct action arrows = {
        "Down",  ON_LINE,       {"select", "선택"}, .step = choice_list_step,
        .by = 1, .second = 'j', .shown = "↑↓"};
    static const struct action space = {
        "Space", ON_LINE, {"on or off", "켜기, 끄기"}, .call = choice_list_press_space};
    static const struct state_type type = {sizeof(struct action[6])};
    struct action *keys = model_state(model, &type), *key = keys;
    struct choice_list list;

    if (choice_list_find(model, &list)) {
        if (list.confirm)
            *key++ = choice_list_relabel(enter, list.confirm_label);
        *key++ = choice_list_relabel(arrows, list.select_label);
        if (list.toggle)
            *key++ = choice_list_relabel(space, list.toggle_label);
        if (list.count > list.has_baseline)
            *key++ = choice_list_make_digit_key(&list);
        *key++ = (struct action){.also = choice_list_step_keys};
    }
    *key = (struct action){0};
    return keys;
}

const struct action choice_list_keys[] = {
    {.also = choice_list_step_keys, .also_listed_by = choice_list_make_keys}, {0}};
