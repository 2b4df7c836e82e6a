/* Fills the traffic menu, which scales a client's request rate or its number of users. */
#include <assert.h>
#include <stdio.h>

#include "lab/app/input/prompt.h"
#include "lab/modes/sandbox/menu.h"
#include "lab/app/model/variants.h"
#include "lab/app/open/open.h"
#include "lab/world_edit/edit.h"
#include "lab/world_edit/edit_labels.h"
#include "lab/world_edit/wiring.h"

enum {
    TRAFFIC_OTHER = -1,
    TRAFFIC_CURRENT = 100,
    TRAFFIC_SUGGESTED = 200,
    TRAFFIC_IDLE_RATE = 100
};

static const struct traffic_step {
    int percent;
    const char *note[LANGUAGES];
} traffic_steps[] = {{10, {"a tenth", "1/10"}},
                     {50, {"half", "절반"}},
                     {TRAFFIC_CURRENT, {"current", "현재 값"}},
                     {TRAFFIC_SUGGESTED, {"twice as much", "2배"}},
                     {500, {"5 times as much", "5배"}},
                     {1000, {"10 times as much", "10배"}}};

/* Returns the selected client, or the one whose requests reach the selection, or the first one. */
static uint32_t find_traffic_client(const struct model *model)
{
    const struct world *world = model_world(model);
    return find_nearest(world, component_find(world, model->selected), KIND_CLIENT);
}

/* A closed-loop client has no rate, so its load is its number of connections, too. */
static const char *get_load_parameter_name(const struct world *world, uint32_t client)
{
    return client_has_connected_users(world, client) || setting_is(world, client, "rate", "max")
               ? "connections"
               : "rate";
}

/* Writes a percentage of the client's load.  Returns false if that is out of range. */
static bool append_scaled_load(struct text *to, const struct world *world, uint32_t client,
                               int percent)
{
    const struct kind *kind = component_kind(world, client);
    int row = parameter_find(kind, get_load_parameter_name(world, client));
    assert(row >= 0);
    const struct parameter *parameter = &kind->parameters[row];
    uint64_t current = parameter_get(world, client, (unsigned)row);
    if (current > parameter->maximum) /* The connections are unlimited. */
        return false;
    uint64_t load = current * (uint64_t)percent / 100;
    if (!current && percent == TRAFFIC_SUGGESTED && parameter->unit == UNIT_RATE)
        load = TRAFFIC_IDLE_RATE * RATE_ONE;
    value_add_exact(to, load, parameter->unit, NULL);
    return percent == TRAFFIC_CURRENT || (load > 0 && load <= parameter->maximum);
}

static void plan_traffic_change(struct model *model, struct menu *menu, const struct menu_row *row)
{
    const struct world *world = model_world(model);
    uint32_t client = component_find(world, menu->component);
    if (!client || row->value == TRAFFIC_OTHER)
        return;
    plan_set(&menu->plan, menu->component, menu->setting, row->key);
    text_add(&TEXT(menu->button), tr(model->language, "Apply", "적용"));
}

static bool prompt_for_custom_traffic(struct model *model, struct menu *menu,
                                      const struct menu_row *row)
{
    char line[LINE_BYTES], prefix[40];
    if (row->value != TRAFFIC_OTHER)
        return false;
    snprintf(line, sizeof line, "%sset %s %s=", twins_prefix(model, prefix), menu->component,
             menu->setting);
    model_back(model);
    prompt_open(model, line);
    return true;
}

static void fill_traffic_menu(struct model *model, struct menu *menu)
{
    const struct world *world = model_world(model);
    enum language language = model->language;
    uint32_t client = find_traffic_client(model);
    if (!client)
        return;
    const char *key = get_load_parameter_name(world, client);
    text_add(&TEXT(menu->component), name_of(world, client));
    text_add(&TEXT(menu->setting), key);
    text_add(&TEXT(menu->title), tr(language, "Traffic", "트래픽"));
    text_add(&TEXT(menu->tag), menu->component);
    menu->changes_system = true;
    menu->plan_row = plan_traffic_change;
    menu->choose = prompt_for_custom_traffic;
    for (size_t i = 0; i < sizeof traffic_steps / sizeof *traffic_steps; i++) {
        const struct traffic_step *step = &traffic_steps[i];
        char value[MENU_KEY_BYTES] = "";
        if (!append_scaled_load(&TEXT(value), world, client, step->percent))
            continue;
        if (step->percent <= TRAFFIC_SUGGESTED)
            menu->cursor = menu->count;
        struct menu_row *row = menu_append(menu, NULL, "", step->note[language], step->percent);
        text_add(&TEXT(row->key), value);
        edit_append_value_label(&TEXT(row->label), world, client, key, value, language);
    }
    menu_append(menu, NULL, tr(language, "Other value", "다른 값"),
                tr(language, "Type it at the prompt.", "직접 입력합니다."), TRAFFIC_OTHER);
}

bool menu_has_traffic(const struct model *model)
{
    return model_world(model) && component_next(model_world(model), 0, KIND_CLIENT) != 0;
}

void menu_open_traffic(struct model *model)
{
    menu_open(model, fill_traffic_menu);
}
