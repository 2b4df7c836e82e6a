/* What the lists of a world offer: additions, settings and their values, cures, faults, keeping. */
#include <stdio.h>
#include <string.h>

#include "lab/app/prompt.h"
#include "lab/app/twins.h"
#include "lab/editor/add.h"
#include "lab/editor/cure.h"
#include "lab/editor/edit.h"
#include "lab/editor/wiring.h"
#include "lab/screens/world/menu.h"

static uint32_t part_of(const struct model *model)
{
    return component_find(model_world(model), model->building.menu->part);
}

/* --- a: additions ----------------------------------------------------------------------------- */

static void addition_plan(struct model *model, const struct menu_row *row, struct plan *plan)
{
    plan_add(plan, model_world(model), (enum addition_id)row->what, model->building.menu->part);
}

void menu_of_additions(struct model *model)
{
    bool behind = look_part(&model->look, model->selected) != NULL;
    struct menu *menu =
        behind ? menu_begin(model, "What do you add behind {0}?", "{0} 뒤에 무엇을 추가할까요?")
               : menu_begin(model, "What do you begin with?", "무엇부터 추가할까요?");
    menu->plan_of = addition_plan;
    menu->priced = true;
    for (int i = 0; i < ADDITIONS; i++) {
        plan_add(&menu->plan, model_world(model), (enum addition_id)i, menu->part);
        const char *const *why = menu->plan.refusal;
        menu_add(menu, additions[i].key, additions[i].name, why ? why : additions[i].sentence, i)
            ->cannot = why != NULL;
    }
    const struct part *part = look_part(&model->look, model->selected);
    menu->cursor = additions_usual(part ? (enum kind_id)part->kind : KIND_NONE)[0];
    menu_show(model);
}

/* --- e: settings ------------------------------------------------------------------------------ */

enum { ANOTHER = -1 };

/* NULL: a line of the file removed the part meanwhile. */
static const struct edit *edit_of(const struct model *model, int setting)
{
    const struct edit *edits;
    return edits_of(model_world(model), part_of(model), &edits) ? &edits[setting] : NULL;
}

static void type_setting(struct model *model, const char *key)
{
    const struct world *world = model_world(model);
    char line[LINE_BYTES], prefix[40];
    snprintf(line, sizeof line, "%sset %s %s%s", twins_prefix(model, prefix),
             name_of(world, edit_owner(world, part_of(model))), key, *key ? "=" : "");
    prompt_open(model, line);
    if (!*key)
        model_tell(
            model, "%s",
            BOTH("Tab lists its settings.", "Tab을 누르면 설정 목록이 나옵니다.")[model->language]);
}

static void value_plan(struct model *model, const struct menu_row *row, struct plan *plan)
{
    const struct edit *edit = edit_of(model, model->building.menu->setting);
    if (edit && row->what != ANOTHER)
        plan_edit(plan, model_world(model), part_of(model), edit->key, edit->values[row->what]);
}

static void value_choose(struct model *model, const struct menu_row *row)
{
    const struct edit *edit = edit_of(model, model->building.menu->setting);
    if (edit && row->what == ANOTHER)
        type_setting(model, edit->key);
    else if (edit)
        building_do(model, &model->building.menu->plan);
}

static void setting_choose(struct model *model, const struct menu_row *row)
{
    struct world *world = model_world(model);
    const struct edit *edit = edit_of(model, row->what == ANOTHER ? 0 : row->what);
    char en[200], ko[200];
    if (edit && row->what == ANOTHER)
        type_setting(model, "");
    if (!edit || row->what == ANOTHER)
        return;
    snprintf(en, sizeof en, "Which value for %s of {0}?", edit->key);
    snprintf(ko, sizeof ko, "{0}의 %s 값을 무엇으로 바꿀까요?", edit->key);
    struct menu *menu = menu_begin(model, en, ko);
    menu->priced = true;
    menu->setting = row->what;
    menu->plan_of = value_plan;
    menu->choose = value_choose;
    for (int i = 0; edit->values[i]; i++) {
        const char *value = *edit->values[i] ? edit->values[i] : "\"\"";
        bool now =
            edit_has_value(world, edit_owner(world, part_of(model)), edit->key, edit->values[i]);
        menu_add(menu, 0, BOTH(value, value), NULL, i)->marked = now;
        if (now) /* of two values the other one is meant */
            menu->cursor = (uint32_t)(edit->values[2] || !edit->values[1] ? i : 1 - i);
    }
    menu_add(menu, 0, BOTH("another value", "다른 값"), BOTH("Type it.", "직접 입력합니다."),
             ANOTHER);
    menu_show(model);
}

void menu_of_settings(struct model *model)
{
    const struct world *world = model_world(model);
    const struct edit *edits;
    struct menu *menu =
        menu_begin(model, "What do you change in {0}?", "{0}의 어느 설정을 바꿀까요?");
    menu->priced = true;
    uint32_t id = part_of(model);
    unsigned count = edits_of(world, id, &edits);
    if (!count) {
        model_tell(model, "%s",
                   BOTH("This has no settings.", "바꿀 설정이 없습니다.")[model->language]);
        return;
    }
    menu->choose = setting_choose;
    for (unsigned i = 0; i < count; i++) {
        const struct kind *kind = component_kind(world, id);
        const struct parameter *row = &kind->parameters[parameter_find(kind, edits[i].key)];
        char value[50] = "", words[100] = "";
        setting_add(&TEXT(value), world, edit_owner(world, id), edits[i].key);
        pair_add(&TEXT(words), edits[i].key, value);
        menu_add(menu, 0, BOTH(words + 1, words + 1), BOTH(row->en, row->ko), (int)i);
    }
    menu_add(menu, 0, BOTH("another setting", "다른 설정"), BOTH("Type it.", "직접 입력합니다."),
             ANOTHER);
    menu_show(model);
}

/* --- h: cures --------------------------------------------------------------------------------- */

static void cure_plan(struct model *model, const struct menu_row *row, struct plan *plan)
{
    plan_cure(plan, model_world(model), &cures[row->what], model->building.menu->part);
}

void menu_of_cures(struct model *model)
{
    struct menu *menu =
        menu_begin(model, "Which cure do you try at {0}?", "{0}에 어떤 대책을 써 볼까요?");
    menu->plan_of = cure_plan;
    for (int i = 0; cures[i].key; i++) {
        plan_cure(&menu->plan, model_world(model), &cures[i], menu->part);
        const char *const *why = menu->plan.refusal;
        menu_add(menu, cures[i].key, cures[i].name, why ? why : cures[i].sentence, i)->cannot =
            why != NULL;
    }
    menu_show(model);
}

/* --- b: more faults --------------------------------------------------------------------------- */

enum fault_of {
    OF_MACHINE,
    OF_PROCESS,
    OF_ALL,
    OF_DATABASE,
    OF_PRIMARY,
    OF_STANDBY,
    OF_POSTGRES,
    OF_PATH,
    OF_SERVER,
    OF_USERS
};

static const struct {
    const char *verb, *more;
    enum fault_of of;
    char key;                    /* 0: the next digit */
    const char *name[LANGUAGES]; /* NULL: that of the verb */
} faults[] = {
    {"promote", "", OF_STANDBY, 'p', {0}},
    {"long-transaction", " for 60s", OF_DATABASE, 't', {0}},
    {"alter-table", "", OF_PRIMARY, 'a', {0}},
    {"lock-table", " for 10s", OF_PRIMARY, 'x', {0}},
    {"dump", "", OF_DATABASE, 'u', {0}},
    {"drop-table", "", OF_PRIMARY, 'd', {0}},
    {"restore", " from=dump", OF_PRIMARY, 'r', {0}},
    {"kill-backend", "", OF_POSTGRES, 'o', {0}},
    {"forget", "", OF_PATH, 'f', {0}},
    {"isolate", "", OF_MACHINE, 0, {0}},
    {"fill-disk", "", OF_MACHINE, 0, {0}},
    {"heal", "all", OF_ALL, 0, {0}},
    {"free-disk", "", OF_MACHINE, 0, {0}},
    {"fail-disk", "", OF_MACHINE, 0, {0}},
    {"mend-disk", "", OF_MACHINE, 0, {0}},
    {"burn", " 100% for 30s", OF_MACHINE, 0, {0}},
    {"destroy", "", OF_MACHINE, 0, {0}},
    {"restart", "", OF_PROCESS, 0, {0}},
    {"spike", " x3 for 10s", OF_USERS, 'p', {"a spike", "트래픽 스파이크"}},
    {"rush", "", OF_USERS, 'r', {"everyone at once", "한꺼번에 몰리기"}},
    {"day", "", OF_USERS, 'd', {"a day in 10 min", "하루를 10분에"}},
    {"fail-answers", " 20% for 30s", OF_SERVER, 'a', {"some answers fail", "일부 응답 오류"}},
    {"slow-answers",
     " 20% by=2s for 30s",
     OF_SERVER,
     'w',
     {"some answers are slow", "일부 응답 지연"}},
    {"crash-after", " 10s", OF_SERVER, 'c', {"crash again and again", "반복 크래시"}},
    {"mend", "", OF_SERVER, 'm', {"end the crashes", "크래시 끝내기"}}};

/* The machine of the first part that asks this one from elsewhere; 0: none does. */
static uint32_t caller_machine(const struct world *world, uint32_t id)
{
    for (uint32_t other = 0; (other = component_next(world, other, KIND_NONE)) != 0;)
        if (component_at(world, other)->machine != component_at(world, id)->machine &&
            !is_database(world, other) && names_part(world, other, name_of(world, id)))
            return component_at(world, other)->machine;
    return 0;
}

static bool fault_fits(const struct world *world, uint32_t id, enum fault_of of)
{
    bool runs = is_database(world, id) && component_at(world, id)->up;
    bool copies = runs && component_kind(world, id)->copy_of(world, id) != 0;
    const bool fits[] = {[OF_MACHINE] = component_at(world, id)->machine != 0,
                         [OF_PROCESS] = component_kind(world, id)->process,
                         [OF_ALL] = true,
                         [OF_DATABASE] = runs,
                         [OF_PRIMARY] = runs && !copies,
                         [OF_STANDBY] = copies,
                         [OF_POSTGRES] = runs && is_kind(world, id, KIND_POSTGRES),
                         [OF_PATH] = speaks_sql(world, id) && caller_machine(world, id),
                         [OF_SERVER] = is_kind(world, id, KIND_SERVER),
                         [OF_USERS] = !speaks_sql(world, id) && users_of(world, id)};
    return fits[of];
}

/* Its size follows from the rate of the users. */
static void shape_plan(struct plan *plan, const char *verb, const char *more, uint32_t users)
{
    const char *name = name_of(plan->world, users);
    unsigned long long rate = users_rate(plan->world, users);
    if (strcmp(verb, "rush") == 0)
        plan_line(plan, "rush %s %llu within 1s", name, 10 * rate);
    else if (strcmp(verb, "day") == 0)
        plan_line(plan, "day %s %llu/s %llu/s over 10min", name, (rate + 3) / 4, 3 * rate);
    else
        plan_line(plan, "%s %s%s", verb, name, more);
}

static void fault_plan(struct model *model, const struct menu_row *row, struct plan *plan)
{
    const struct world *world = model_world(model);
    const char *verb = faults[row->what].verb, *more = faults[row->what].more;
    enum fault_of of = faults[row->what].of;
    uint32_t id = part_of(model);
    if (!id || !fault_fits(world, id, of))
        return;
    const char *name =
        name_of(world, of == OF_MACHINE || of == OF_PATH ? component_at(world, id)->machine : id);
    if (of == OF_USERS)
        shape_plan(plan, verb, more, users_of(world, id));
    else if (of == OF_PATH)
        plan_line(plan, "%s %s %s", verb, name_of(world, caller_machine(world, id)), name);
    else
        plan_line(plan, "%s %s%s", verb, of == OF_ALL ? "" : name, more);
}

void menu_of_faults(struct model *model)
{
    struct menu *menu = menu_begin(model, "What else happens to {0}?", "{0}에 어떤 장애를 낼까요?");
    uint32_t id = part_of(model);
    char digit = '0';
    menu->plan_of = fault_plan;
    if (!id)
        return;
    for (size_t i = 0; i < sizeof faults / sizeof *faults; i++) {
        const struct verb *verb = verb_find(faults[i].verb);
        char key = faults[i].key;
        if (!fault_fits(model_world(model), id, faults[i].of))
            continue;
        if (!key)
            key = ++digit;
        menu_add(menu, key,
                 faults[i].name[0]
                     ? faults[i].name
                     : BOTH(word_verb(LANGUAGE_EN, verb->name), word_verb(LANGUAGE_KO, verb->name)),
                 BOTH(verb->en, verb->ko), (int)i);
    }
    menu_show(model);
}

/* --- s, q: keeping ---------------------------------------------------------------------------- */

enum { SAVE, SAVE_AS, DROP };

static void keeping_plan(struct model *model, const struct menu_row *row, struct plan *plan)
{
    char name[KEEP_NAME_BYTES];
    if (row->what != SAVE)
        return;
    building_name(model, name);
    plan_line(plan, "save %s", name);
}

static void keeping_choose(struct model *model, const struct menu_row *row)
{
    char line[COMMAND_BYTES];
    size_t at = 0;
    if (row->what == DROP) {
        model_home(model);
        return;
    }
    model->building.leaves = model->building.menu->leaving;
    if (plan_next(&model->building.menu->plan, &at, line))
        model_command(model, line);
    else
        prompt_open(model, "save ");
}

void menu_of_keeping(struct model *model, bool leaving)
{
    char name[KEEP_NAME_BYTES], en[100], ko[100];
    struct menu *menu = leaving ? menu_begin(model, "You changed this world. Keep it?",
                                             "세계를 바꿨습니다. 저장할까요?")
                                : menu_begin(model, "Keep this world?", "이 세계를 저장할까요?");
    building_name(model, name);
    snprintf(en, sizeof en, "save as %s", name);
    snprintf(ko, sizeof ko, "%s 이름으로 저장", name);
    menu->plan_of = keeping_plan;
    menu->choose = keeping_choose;
    menu->leaving = leaving;
    menu_add(menu, 0, BOTH(en, ko),
             BOTH("Its parts and settings, without the faults.",
                  "부품과 설정을 저장합니다. 장애는 뺍니다."),
             SAVE);
    menu_add(menu, 0, BOTH("save under another name", "다른 이름으로 저장"), NULL, SAVE_AS);
    if (leaving)
        menu_add(menu, 0, BOTH("leave without saving", "저장하지 않고 나가기"), NULL, DROP);
    menu_show(model);
}
