/* Offers the sandbox's keys to a finger: four as buttons, and the others in a menu. */
#include "lab/modes/sandbox/phone.h"

#include "lab/app/menus/faults.h"
#include "lab/app/menus/menu_component.h"
#include "lab/modes/sandbox/suggestion.h"

static bool has_component_menu(const struct model *model)
{
    return model->columns < CANVAS_PHONE_COLUMNS && look_part(&model->look, model->selected);
}

/* No terminal sends the first key, so only a tap presses it. */
const struct action world_phone_keys[] = {
    {"Ctrl-0", UNLISTED, .call = menu_open_component, .here = has_component_menu},
    {.also = phone_more_keys},
    {0}};

void world_draw_phone_buttons(const struct model *model, struct canvas *canvas, struct rect *body)
{
    const enum language language = model->language;
    struct ui_button fault = {world_phone_keys->label, tr(language, "Break", "장애 주입"),
                              .disabled = !has_component_menu(model), .columns = 11};
    if (fault_key_applies(model, FAULT_KEY_RECOVER)) {
        fault.key = "r";
        fault.label = tr(language, "Recover", "복구");
        fault.primary = !suggestion_is_offered(model);
    }

    const struct ui_button buttons[] = {{"a", .label = tr(language, "Add", "추가")},
                                        fault,
                                        phone_make_play_button(model),
                                        phone_make_more_button(model)};
    phone_draw_buttons(canvas, body, buttons, sizeof buttons / sizeof *buttons);
}

unsigned world_list_phone_menu(const struct model *model, struct action rows[MENU_ROWS_MAX])
{
    static const struct action offered[] = {{.label = "u"},
                                            {.label = "c"},
                                            {.label = "d"},
                                            {.label = "!"},
                                            {.label = "m"},
                                            {.label = "b"},
                                            {.label = "'"},
                                            {.label = "l"},
                                            {"+", .words = {"faster", "빠르게"}},
                                            {"-", .words = {"slower", "느리게"}},
                                            {.label = "R"},
                                            {.label = "w"},
                                            {.label = "y"},
                                            {.label = ":"},
                                            {0}};
    return phone_list_working_keys(model, offered, rows);
}
