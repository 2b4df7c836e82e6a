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

void menu_fill_chat(struct model *model, struct menu *menu)
{
    const enum language language = model->language;
    struct chat_system chat;
    chat_system_find(&chat, model_world(model), menu->component);
    menu->plan_row = menu_plan_chat_change;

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

    /* Enter alone then walks through the changes that are still missing. */
    while (menu->cursor + 1 < menu->count &&
           (menu->rows[menu->cursor].is_applied || menu->rows[menu->cursor].disabled))
        menu->cursor++;
}
