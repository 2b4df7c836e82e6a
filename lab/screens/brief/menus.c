/* The lists of a design: what to add and where, what to change; each choice with its price. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "lab/app/prompt.h"
#include "lab/editor/design.h"
#include "lab/editor/recipe.h"
#include "lab/editor/wiring.h"
#include "lab/screens/brief/state.h"

#define DIGITS 9 /* rows of a list whose keys are digits */

enum { ANOTHER = -1, SIZE = -2, PLACE = -3, OWN_MACHINE = 0, OF_MACHINE = 100 };

static uint32_t part_of(const struct model *model)
{
    return component_find(model_world(model), model->building.menu->part);
}

static uint32_t machine_of(const struct model *model)
{
    uint32_t id = part_of(model);
    return is_kind(model_world(model), id, KIND_MACHINE)
               ? id
               : component_at(model_world(model), id)->machine;
}

static struct menu *titled_begin(struct model *model, const char *en, const char *ko)
{
    struct menu *menu = menu_begin(model, en, ko);
    for (unsigned i = 0; i < LANGUAGES; i++)
        menu->title[i] = design_of(model)->brief->text[i].title;
    return menu;
}

static void do_it(struct model *model, const struct menu_row *row)
{
    (void)row;
    design_do(model, &model->building.menu->plan);
}

/* --- prices ----------------------------------------------------------------------------------- */

static uint64_t cost_of(const struct model *model, const struct world *world)
{
    return amount_in(design_of(model)->brief->currency, cost_of_world(prices_used(), world).month);
}

/* "+10,000 won a month": of the world that the plan would make.  False: it makes none. */
static bool price_words(const struct model *model, const struct plan *plan, struct menu_row *row)
{
    const struct design *design = design_of(model);
    struct error error;
    char *text = recipe_fold(design->text, plan->lines);
    struct session *session =
        session_open(text, strlen(text), &(struct session_options){0}, &error);
    bool built = session && session_build(session) != SESSION_FAILED;
    uint64_t now = cost_of(model, model_world(model));
    uint64_t then = built ? cost_of(model, session_variant(session, 0)->world) : now;
    for (unsigned i = 0; i < LANGUAGES && built; i++) {
        struct text about = TEXT(row->about[i]);
        text_add(&about, then < now ? "-" : "+");
        amount_add(&about, design->brief->currency, then < now ? now - then : then - now,
                   (enum language)i);
        text_add(&about, i == LANGUAGE_KO ? ", 합계 월 " : ", in all ");
        amount_add(&about, design->brief->currency, then, (enum language)i);
        if (then > budget_of(design->brief))
            text_add(&about, i == LANGUAGE_KO ? ": 예산 초과" : ": over the budget");
    }
    if (session)
        session_close(session);
    free(text);
    return built;
}

static struct menu_row *priced_add(struct model *model, const char *en, const char *ko, int what)
{
    struct menu *menu = model->building.menu;
    struct menu_row *row = menu_add(menu, 0, BOTH(en, ko), NULL, what);
    menu->plan_of(model, row, &menu->plan);
    price_words(model, &menu->plan, row);
    return row;
}

/* A row for each machine that is paid for, but this one: "beside shop, on web-1". */
static void machines_add(struct model *model, uint32_t but)
{
    const struct world *world = model_world(model);
    for (uint32_t id = 0; (id = component_next(world, id, KIND_MACHINE)) != 0;) {
        char en[100], ko[100];
        const char *beside = "";
        if (id == but || brief_gives(design_of(model)->brief, name_of(world, id)) ||
            model->building.menu->count == DIGITS)
            continue;
        for (uint32_t on = 0; !*beside && (on = component_next(world, on, KIND_NONE)) != 0;)
            beside = on != id && component_at(world, on)->machine == id ? name_of(world, on) : "";
        snprintf(en, sizeof en, "on %.31s%s%.31s", name_of(world, id), *beside ? ", beside " : "",
                 beside);
        snprintf(ko, sizeof ko, "%.31s에%s%.31s%s", name_of(world, id), *beside ? ", " : "", beside,
                 *beside ? " 옆" : "");
        priced_add(model, en, ko, (int)id);
    }
}

/* --- a: what, then where ---------------------------------------------------------------------- */

static void place_plan(struct model *model, const struct menu_row *row, struct plan *plan)
{
    const struct world *world = model_world(model);
    design_add(plan, world, design_of(model)->text, design_of(model)->addition,
               model->building.menu->part,
               row->what == OWN_MACHINE ? NULL : name_of(world, (uint32_t)row->what));
}

static void addition_plan(struct model *model, const struct menu_row *row, struct plan *plan)
{
    design_add(plan, model_world(model), design_of(model)->text, (unsigned)row->what,
               model->building.menu->part, NULL);
}

static void addition_choose(struct model *model, const struct menu_row *row)
{
    char en[160], ko[160];
    const char *lines = model->building.menu->plan.lines;
    bool several = strstr(lines + 1, "\nmachine ") != NULL;
    snprintf(en, sizeof en, "Where do you put %s?", row->words[LANGUAGE_EN]);
    snprintf(ko, sizeof ko, "%s: 어디에 둘까요?", row->words[LANGUAGE_KO]);
    struct menu *menu = titled_begin(model, en, ko);
    design_of(model)->addition = (unsigned)row->what;
    menu->plan_of = place_plan;
    menu->choose = do_it;
    priced_add(model, several ? "each part on a new machine" : "on a machine of its own",
               several ? "부품마다 새 머신에" : "새 머신에", OWN_MACHINE);
    machines_add(model, 0);
    menu_show(model);
}

void design_menu_of_additions(struct model *model)
{
    if (design_of(model)->replays)
        design_restart(model);
    struct menu *menu = titled_begin(model, "What do you add?", "무엇을 추가할까요?");
    menu->plan_of = addition_plan;
    menu->choose = addition_choose;
    for (unsigned i = 0; i < DESIGN_ADDITIONS; i++) {
        const struct addition *addition = &design_additions[i];
        design_add(&menu->plan, model_world(model), design_of(model)->text, i, menu->part, NULL);
        const char *const *why = menu->plan.refusal;
        menu_add(menu, addition->key, addition->name, why ? why : addition->sentence, (int)i)
            ->cannot = why != NULL;
    }
    while (menu->rows[menu->cursor].cannot && menu->cursor + 1 < menu->count)
        menu->cursor++;
    menu_show(model);
}

/* --- e: size, place and settings -------------------------------------------------------------- */

static void size_plan(struct model *model, const struct menu_row *row, struct plan *plan)
{
    const struct price *price = &prices_used()->rows[row->what];
    unsigned long long mib = price->ram_bytes >> 20;
    plan_begin(plan, model_world(model));
    plan_line(plan, "set %s cores=%llu ram=%llu%s", name_of(plan->world, machine_of(model)),
              (unsigned long long)price->cores, mib % 1024 ? mib : mib / 1024,
              mib % 1024 ? "MiB" : "GiB");
}

static void menu_of_sizes(struct model *model)
{
    const struct prices *prices = prices_used();
    struct menu *menu =
        titled_begin(model, "How large is the machine of {0}?", "{0}의 머신 크기를 고르세요.");
    const struct price *now = cost_of_machine(prices, model_world(model), machine_of(model)).price;
    menu->plan_of = size_plan;
    menu->choose = do_it;
    for (uint32_t i = 0; i < prices->count && i < DIGITS; i++) {
        char size[LANGUAGES][100] = {""};
        for (unsigned k = 0; k < LANGUAGES; k++)
            price_add_size(&TEXT(size[k]), prices->rows[i].cores, prices->rows[i].ram_bytes,
                           (enum language)k);
        priced_add(model, size[LANGUAGE_EN], size[LANGUAGE_KO], (int)i)->marked =
            now == &prices->rows[i];
        menu->cursor = now == &prices->rows[i] ? i : menu->cursor;
    }
    if (menu->count)
        menu_show(model);
    else
        model_tell(model, "%s", prices->trouble[model->language]);
}

static void move_plan(struct model *model, const struct menu_row *row, struct plan *plan)
{
    const struct world *world = model_world(model);
    design_move(plan, world, design_of(model)->text, part_of(model),
                row->what == OWN_MACHINE ? NULL : name_of(world, (uint32_t)row->what));
}

static void menu_of_places(struct model *model)
{
    struct menu *menu = titled_begin(model, "Where does {0} run?", "{0}: 어디로 옮길까요?");
    menu->plan_of = move_plan;
    menu->choose = do_it;
    priced_add(model, "on a machine of its own", "새 머신에", OWN_MACHINE);
    machines_add(model, machine_of(model));
    menu_show(model);
}

/* A setting from OF_MACHINE on is one of the part's machine. */
static struct edit edit_at(const struct model *model, int setting, uint32_t *id)
{
    struct edit edits[DESIGN_EDITS];
    *id = setting >= OF_MACHINE ? machine_of(model) : part_of(model);
    design_edits(model_world(model), *id, edits);
    return edits[setting % OF_MACHINE];
}

static void value_plan(struct model *model, const struct menu_row *row, struct plan *plan)
{
    uint32_t id;
    const struct edit edit = edit_at(model, model->building.menu->setting, &id);
    if (row->what != ANOTHER)
        design_set(plan, model_world(model), id, edit.key, edit.values[row->what]);
}

static void type_setting(struct model *model, uint32_t id, const char *key)
{
    char line[LINE_BYTES];
    snprintf(line, sizeof line, "set %s %s%s", name_of(model_world(model), id), key,
             *key ? "=" : "");
    prompt_open(model, line);
}

static void value_choose(struct model *model, const struct menu_row *row)
{
    uint32_t id;
    const struct edit edit = edit_at(model, model->building.menu->setting, &id);
    if (row->what == ANOTHER)
        type_setting(model, id, edit.key);
    else
        do_it(model, row);
}

static void menu_of_values(struct model *model, int setting)
{
    char en[200], ko[200];
    uint32_t id;
    const struct edit edit = edit_at(model, setting, &id);
    snprintf(en, sizeof en, "Which value for %s of {0}?", edit.key);
    snprintf(ko, sizeof ko, "{0}의 %s 값을 무엇으로 바꿀까요?", edit.key);
    struct menu *menu = titled_begin(model, en, ko);
    menu->setting = setting;
    menu->plan_of = value_plan;
    menu->choose = value_choose;
    for (int i = 0; edit.values[i]; i++) {
        const char *value = *edit.values[i] ? edit.values[i] : "\"\"";
        bool now = edit_has_value(model_world(model), edit_owner(model_world(model), id), edit.key,
                                  edit.values[i]);
        menu_add(menu, 0, BOTH(value, value), NULL, i)->marked = now;
        if (now) /* of two values the other one is meant */
            menu->cursor = (uint32_t)(edit.values[2] || !edit.values[1] ? i : 1 - i);
    }
    menu_add(menu, 0, BOTH("another value", "다른 값"), BOTH("Type it.", "직접 입력합니다."),
             ANOTHER);
    menu_show(model);
}

static void setting_choose(struct model *model, const struct menu_row *row)
{
    if (row->what == SIZE)
        menu_of_sizes(model);
    else if (row->what == PLACE)
        menu_of_places(model);
    else if (row->what == ANOTHER)
        type_setting(model, part_of(model), "");
    else
        menu_of_values(model, row->what);
}

/* The brief lets the design have another value than it has. */
static bool is_free(const struct model *model, uint32_t id, const struct edit *edit)
{
    struct plan *plan = &model->building.menu->plan;
    char why[LINE_BYTES];
    unsigned allowed = 0;
    for (unsigned i = 0; edit->values[i] && !allowed; i++) {
        if (edit_has_value(model_world(model), id, edit->key, edit->values[i]))
            continue;
        design_set(plan, model_world(model), id, edit->key, edit->values[i]);
        char *text = recipe_fold(design_of(model)->text, plan->lines);
        allowed += brief_allows(design_of(model)->brief, text, model->language, &TEXT(why));
        free(text);
    }
    return allowed;
}

static void settings_add(struct model *model, uint32_t id, int first)
{
    const struct world *world = model_world(model);
    const struct kind *kind = component_kind(world, id);
    struct menu *menu = model->building.menu;
    struct edit edits[DESIGN_EDITS];
    unsigned count = design_edits(world, id, edits);
    for (unsigned i = 0; i < count && menu->count < DIGITS; i++) {
        const struct parameter *row = &kind->parameters[parameter_find(kind, edits[i].key)];
        char value[50] = "", words[100] = "";
        if (!is_free(model, id, &edits[i]))
            continue;
        setting_add(&TEXT(value), world, edit_owner(world, id), edits[i].key);
        pair_add(&TEXT(words), edits[i].key, value);
        menu_add(menu, 0, BOTH(words + 1, words + 1), BOTH(row->en, row->ko), first + (int)i);
    }
}

void design_menu_of_settings(struct model *model)
{
    if (design_of(model)->replays)
        design_restart(model);
    struct menu *menu = titled_begin(model, "What do you change in {0}?", "{0}의 무엇을 바꿀까요?");
    const struct world *world = model_world(model);
    uint32_t id = part_of(model);
    if (!id)
        return;
    menu->choose = setting_choose;
    settings_add(model, id, 0);
    if (is_kind(world, id, KIND_BALANCER))
        settings_add(model, machine_of(model), OF_MACHINE);
    if (machine_of(model) && !brief_gives(design_of(model)->brief, menu->part)) {
        menu_add(menu, 'm', BOTH("the size of its machine", "머신 크기"),
                 BOTH("Each size with its price.", "크기마다 가격이 나옵니다."), SIZE);
        if (id != machine_of(model))
            menu_add(menu, 'w', BOTH("where it runs", "실행할 머신"),
                     BOTH("Beside another part it costs nothing.",
                          "다른 부품 옆에 두면 비용이 없습니다."),
                     PLACE);
    }
    menu_add(menu, 'o', BOTH("another setting", "다른 설정"), BOTH("Type it.", "직접 입력합니다."),
             ANOTHER);
    menu_show(model);
}
