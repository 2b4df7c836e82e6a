/*
 * Fills the menu that saves the sandbox's system. It also opens when the user leaves unsaved work.
 */
#include "lab/app/commands/command.h"
#include "lab/modes/sandbox/menu.h"
#include "lab/app/input/prompt.h"
#include "lab/app/open/open.h"

enum { SAVE, SAVE_AS, DISCARD };

static void plan_save(struct model *model, struct menu *menu, const struct menu_row *row)
{
    (void)model;
    text_add(&TEXT(menu->button), row->label);
}

static bool choose_save(struct model *model, struct menu *menu, const struct menu_row *row)
{
    model_back(model);
    building_of(model)->leave_after_save = menu->leaving;
    if (row->value == DISCARD)
        model_home(model);
    else if (row->value == SAVE)
        model_command(model, "save");
    else
        prompt_open(model, "save ");
    return true;
}

static void fill_save(struct model *model, struct menu *menu)
{
    enum language language = model->language;
    char name[SAVE_WORLD_NAME_BYTES];
    building_suggest_name(model, name);
    text_add(&TEXT(menu->title), menu->leaving
                                     ? tr(language, "Save your changes?", "변경 사항을 저장할까요?")
                                     : tr(language, "Save", "저장"));
    menu->plan_row = plan_save;
    menu->choose = choose_save;
    struct menu_row *row = menu_append(menu, NULL, tr(language, "Save", "저장"), NULL, SAVE);
    text_printf(&TEXT(row->note), "%s.lab", name);
    row->description =
        tr(language, "Only the components and their settings are saved, not the faults.",
           "구성 요소와 설정만 저장하고 장애는 저장하지 않습니다.");
    menu_append(menu, NULL, tr(language, "Save under another name", "다른 이름으로 저장"), NULL,
                SAVE_AS)
        ->description = row->description;
    if (menu->leaving)
        menu_append(menu, NULL, tr(language, "Leave without saving", "저장하지 않고 나가기"), NULL,
                    DISCARD);
}

void menu_open_save(struct model *model, bool leaving)
{
    menu_of(model)->leaving = leaving;
    menu_open(model, fill_save);
}
