/* Fills the add menu's Chat tab with the changes of "Grow a chat". */
#include "lab/app/menus/menu.h"
#include "lab/world_edit/chat_changes.h"

bool menu_has_chat(const struct model *model)
{
    struct chat_system chat;
    return !menu_of(model)->design.brief &&
           chat_system_find(&chat, model_world(model), model->selected);
}

static void menu_plan_chat_change(struct model *model, struct menu *menu,
                                  const struct menu_row *row)
{
    const struct chat_change *change = &chat_changes[row->value];
    struct chat_system chat;
    chat_system_find(&chat, model_world(model), row->component);
    chat_change_plan(&menu->plan, change, &chat);

    if (!menu->plan.refusal && chat_change_is_applied(change, &chat))
        text_add(&TEXT(menu->button), tr(model->language, "Turn off", "끄기"));
    else
        text_add(&TEXT(menu->button), tr(model->language, "Apply", "적용"));
}

static bool menu_remember_chat_change(struct model *model, struct menu *menu,
                                      const struct menu_row *row)
{
    (void)model;
    menu->chat_change = row->value;
    return false;
}

void menu_fill_chat(struct model *model, struct menu *menu)
{
    const enum language language = model->language;
    struct chat_system chat;
    chat_system_find(&chat, model_world(model), menu->component);
    menu->plan_row = menu_plan_chat_change;
    menu->choose = menu_remember_chat_change;

    for (int i = 0; chat_changes[i].id; i++) {
        const struct chat_change *change = &chat_changes[i];
        if (!chat_change_is_listed(change, &chat))
            continue;

        struct menu_row *row =
            menu_append(menu, change->group->in[language], change->name.in[language], NULL, i);
        row->description = change->description.in[language];
        row->is_applied = chat_change_is_applied(change, &chat);
        if (row->is_applied)
            text_add(&TEXT(row->note), "✓");
    }
    menu_disable_refused_rows(model);

    /* Enter alone then walks on from the latest change, through those that are still missing. */
    uint32_t start = 0;
    for (uint32_t i = 0; i < menu->count; i++)
        if (menu->rows[i].value == menu->chat_change && menu->rows[i].is_applied)
            start = i;
    for (uint32_t i = 0; i < menu->count; i++) {
        menu->cursor = (start + i) % menu->count;
        if (!menu->rows[menu->cursor].is_applied && !menu->rows[menu->cursor].disabled)
            break;
    }
}
