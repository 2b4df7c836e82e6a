/* The keys that build, the world's digits, and `save` and `add` at its prompt. */
#include "lab/screens/world/building_keys.h"

#include <stdio.h>
#include <string.h>

#include "lab/app/prompt.h"
#include "lab/editor/add.h"
#include "lab/editor/remove.h"
#include "lab/screens/world/menu.h"
#include "lab/screens/world/screen.h"
#include "sim/engine/need.h"

#define FAULT_ROWS 4
#define HEAL_ROW   6
#define DISK_ROW   7

static struct plan plan; /* large, and keys come one at a time */

static char said[LINE_BYTES]; /* by `save`, for when all screens have let the line pass */

/* --- digits ----------------------------------------------------------------------------------- */

static enum addition_id usual(const struct model *model, unsigned row)
{
    const struct part *part = look_part(&model->look, model->selected);
    return additions_usual(part ? (enum kind_id)part->kind : KIND_NONE)[row - FAULT_ROWS];
}

static void mend_put(const struct model *model, struct panel_row *rows, unsigned at,
                     const char *verb, const char *name)
{
    struct panel_row row;
    snprintf(row.words, sizeof row.words, "%s", word_verb(model->language, verb));
    snprintf(row.line, sizeof row.line, "%s %s", verb, name);
    for (unsigned i = 0; i < FAULT_ROWS; i++)
        if (strcmp(rows[i].line, row.line) == 0)
            return;
    rows[at] = row;
}

unsigned building_panel(const struct model *model, struct panel_row rows[PANEL_MAX])
{
    const struct broken *broken = &model->building.broken;
    unsigned faults = panel_faults(model, rows);
    for (unsigned i = faults < FAULT_ROWS ? faults : FAULT_ROWS; i < PANEL_MAX; i++) {
        rows[i].words[0] = rows[i].line[0] = 0;
        if (i >= FAULT_ROWS && !(model->building.refused & 1u << usual(model, i)))
            snprintf(rows[i].words, sizeof rows[i].words, tr(model->language, "add %s", "%s 추가"),
                     additions[usual(model, i)].name[model->language]);
    }
    if (broken->cut)
        mend_put(model, rows, HEAL_ROW, "heal", "all");
    if (broken->disk_verb)
        mend_put(model, rows, DISK_ROW, broken->disk_verb, broken->machine);
    return PANEL_MAX;
}

/* The others go on to the panel's own key. */
static bool add_usual(struct model *model, const struct key *key)
{
    struct panel_row rows[PANEL_MAX];
    unsigned row = key->letter - '1';
    building_panel(model, rows);
    if (rows[row].line[0])
        return false;
    plan_add(&plan, model_world(model), usual(model, row), model->selected);
    building_do(model, &plan);
    return true;
}

/* --- letters ---------------------------------------------------------------------------------- */

static bool has_part(const struct model *model)
{
    return look_part(&model->look, model->selected) != NULL;
}

static bool is_sandbox(const struct model *model)
{
    return !model->guide;
}

/* In a lesson `b` shows the situation. */
static bool has_own_part(const struct model *model)
{
    return is_sandbox(model) && has_part(model);
}

static void remove_part(struct model *model)
{
    char line[COMMAND_BYTES], gone[LINE_BYTES / 2] = "";
    struct text text = TEXT(gone);
    plan_remove(&plan, model_world(model), model->selected);
    for (size_t at = 0; plan_next(&plan, &at, line);) {
        const char *name = strchr(line, ' ') + 1;
        const struct part *part = look_part(&model->look, name);
        if (line[0] != 'r' || (text.used && part && part->kind == KIND_MACHINE))
            continue;
        text_add(&text, text.used ? ", " : "");
        text_add(&text, name);
    }
    if (building_do(model, &plan))
        model_tell(model,
                   tr(model->language, "Removed: %s. 0 undoes it.",
                      "지웠습니다: %s. 0을 누르면 취소합니다."),
                   gone);
}

static void ask_to_save(struct model *model)
{
    menu_of_keeping(model, false);
}

const struct action building_keys[] = {
    {"a", ON_LINE, {"add", "추가"}, .call = menu_of_additions},
    {"5-8",
     IN_HELP,
     {"add a usual part, or mend", "자주 쓰는 부품 추가, 또는 복구"},
     .act = add_usual},
    {"e", ON_LINE, {"change", "바꾸기"}, .call = menu_of_settings, .here = has_part},
    {0}};

const struct action keeping_keys[] = {
    {"s", IF_ROOM, {"save", "저장"}, .call = ask_to_save, .here = has_part},
    {"x", IF_ROOM, {"remove", "지우기"}, .call = remove_part, .here = has_part},
    {"0", IF_ROOM, {"undo", "취소"}, .call = building_undo, .useful = has_part},
    {"h", IF_ROOM, {"cures", "대책"}, .call = menu_of_cures, .here = has_own_part},
    {"b", IF_ROOM, {"more faults", "다른 장애"}, .call = menu_of_faults, .here = has_own_part},
    {0}};

/* --- typed lines ------------------------------------------------------------------------------ */

/* All behind `save` is the name; NULL: it is another command. */
static const char *name_to_save(const struct model *model, const char *line)
{
    if (!is_sandbox(model) || strncmp(line, "save", 4) != 0 || (line[4] && line[4] != ' '))
        return NULL;
    return line + 4 + strspn(line + 4, " ");
}

static bool save(struct model *model, const char *typed)
{
    char name[LINE_BYTES];
    size_t bytes = strlen(typed);
    bool quoted = bytes > 1 && typed[0] == '"' && typed[bytes - 1] == '"';
    bytes -= quoted ? 2 : 0;
    typed += quoted;
    if (bytes > 4 && strncmp(typed + bytes - 4, ".lab", 4) == 0)
        bytes -= 4;
    snprintf(name, sizeof name, "%.*s", (int)bytes, typed);
    if (!*name)
        building_name(model, name);
    bool saved = building_save(model, name);
    memcpy(said, model->message, sizeof said);
    return saved;
}

/* The machine that `add KIND NAME on MACHINE` names, if only that is missing. */
static bool plan_machine(const struct model *model, const char *line)
{
    struct command command;
    struct error error;
    if (!is_sandbox(model) || model->asking != FIELD_COMMAND ||
        !language_split(&command, line, 0, &error) || command.count < 5 ||
        strcmp(command_word(&command, 0), "add") != 0 ||
        strcmp(command_word(&command, 3), "on") != 0 ||
        component_find(model_world(model), command_word(&command, 4)))
        return false;
    plan_begin(&plan, model_world(model));
    plan_line(&plan, "machine %s", command_word(&command, 4));
    plan_line(&plan, "%s", line);
    plan_choose(&plan, command_word(&command, 2));
    return true;
}

static void offer_say(struct model *model)
{
    char name[NAME_BYTES];
    struct text to = TEXT(model->message);
    const char *machine = plan.lines + strlen("machine ");
    snprintf(name, sizeof name, "%.*s", (int)strcspn(machine, "\n"), machine);
    const char *const words[4] = {name, nearest_part(model_world(model), name, KIND_MACHINE)};
    text_add_template(&to,
                      tr(model->language,
                         "There is no machine `{0}`. Enter makes it first: machine {0}",
                         "`{0}`라는 머신은 없습니다. Enter를 누르면 먼저 만듭니다: machine {0}"),
                      words);
    if (words[1])
        text_add_template(
            &to, tr(model->language, " (or did you mean `{1}`?)", " (아니면 `{1}`인가요?)"), words);
}

/* What can fail is done here, so that the prompt stays open with the reason. */
static bool guards(struct model *model, const char *line)
{
    struct building *building = &model->building;
    const char *name = name_to_save(model, line);
    if (name)
        return !save(model, name);
    building->leaves = building->made = false;
    if (!plan_machine(model, line))
        return false;
    if (strcmp(building->offered, line) == 0) {
        building->made = building_do(model, &plan);
        return !building->made;
    }
    snprintf(building->offered, sizeof building->offered, "%s", line);
    offer_say(model);
    return true;
}

static bool takes(struct model *model, const char *line)
{
    bool saved = name_to_save(model, line) != NULL, made = model->building.made;
    model->building.made = false;
    if (saved && model->building.leaves)
        model_home(model);
    if (saved)
        model_tell(model, "%s", said);
    return saved || made;
}

static bool holds(struct model *model)
{
    if (model->screen == &menu_screen || !building_is_unsaved(model))
        return false;
    menu_of_keeping(model, true);
    return true;
}

/* What the digits offer: drawing reads no world. */
static void looked(struct model *model)
{
    static const enum addition_id may_not_fit[] = {ADD_REPLICA, ADD_SENTINELS, ADD_MONITOR,
                                                   ADD_BALANCER, ADD_BOUNCER};
    static struct plan trial;
    struct building *building = &model->building;
    if (!is_sandbox(model))
        return;
    building->leaves = building->leaves && model->asking; /* its name is being typed */
    building_find_parts(model);
    broken_find(&building->broken, model_world(model), model->selected);
    building->refused = 0;
    for (size_t i = 0; i < sizeof may_not_fit / sizeof *may_not_fit; i++) {
        plan_add(&trial, model_world(model), may_not_fit[i], model->selected);
        building->refused |= trial.refusal ? 1u << may_not_fit[i] : 0;
    }
}

const struct listener building_listener = {
    .closed = building_release, .looked = looked, .guards = guards, .takes = takes, .holds = holds};
