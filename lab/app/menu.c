/* Makes the list below a world, and moves its cursor. */
#include "lab/app/menu.h"

#include <stdlib.h>
#include <string.h>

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

void menu_step(struct model *model, int by)
{
    struct menu *menu = model->building.menu;
    menu->cursor = step_within(menu->cursor, by, menu->count - 1);
    plan_begin(&menu->plan, model_world(model));
    if (menu->plan_of)
        menu->plan_of(model, &menu->rows[menu->cursor], &menu->plan);
}

void menu_show(struct model *model)
{
    menu_step(model, 0);
    model_show(model, screen_named(model, "menu"));
}
