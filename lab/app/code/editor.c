/* Handles the keys of the route editor. */
#include "lab/app/code/editor.h"

#include <string.h>

#include "lab/app/input/keys.h"
#include "lab/app/input/prompt.h"
#include "lab/world_edit/plan.h"
#include "lab/session/language/script.h"
#include "sim/route/print.h"
#include "sim/route/route.h"
#include "sim/route/shorthand.h"

#define SOURCE_BYTES (ROUTE_LINES_MAX * ROUTE_LINE_BYTES)

struct code_editor *code_editor_of(const struct model *model)
{
    static const struct state_type type = {sizeof(struct code_editor)};
    return model_state(model, &type);
}

struct code_subject code_subject_of(const struct world *world, const struct code_editor *editor)
{
    struct code_subject subject = {.world = world};
    for (uint32_t id = 0; (id = code_next_route(world, editor->process, id)) != 0;)
        if (subject.route_count++ <= editor->route) {
            subject.definition_ref = route_of(world, id)->definition;
            subject.index = subject.route_count - 1;
        }
    if (!subject.definition_ref && editor->process)
        subject.definition_ref = shorthand_of(world, editor->process)->parts[0];
    if (!subject.definition_ref)
        return subject;
    subject.definition = route_definition_at(world, subject.definition_ref);
    subject.line = step_within(editor->line, 0, subject.definition->line_count - 1);
    return subject;
}

struct code_subject code_subject(const struct model *model)
{
    return code_subject_of(code_editor_of(model)->host->world(model), code_editor_of(model));
}

bool code_preview_move(const struct code_subject *subject, uint32_t new_index,
                       struct route_definition *moved)
{
    char source[SOURCE_BYTES] = "";
    struct text text = TEXT(source);
    if (new_index >= subject->definition->line_count) /* A typed command has shortened the route. */
        return false;
    for (uint32_t i = 0, next = 0; i < subject->definition->line_count; i++) {
        next += next == subject->line;
        text_add(&text, i ? "; " : "");
        route_print_line(&text, subject->world, subject->definition,
                         i == new_index ? subject->line : next++);
    }
    return route_preview(subject->world, subject->definition->route, source, moved,
                         &(struct error){0});
}

void code_editor_build_plan(const struct model *model, struct plan *plan)
{
    const struct code_editor *editor = code_editor_of(model);
    struct code_subject subject = code_subject(model);
    struct code_choices choices;
    plan_begin(plan, subject.world);
    struct text text = TEXT(plan->lines);
    if (editor->mode == CODE_MOVING && editor->cursor != subject.line &&
        editor->cursor < subject.definition->line_count) {
        text_printf(&text, "edit %s move", code_route_name(&subject));
        code_append_selector(&text, &subject, subject.line);
        text_add(&text, editor->cursor > subject.line ? " after" : " before");
        code_append_selector(&text, &subject, editor->cursor);
        text_add(&text, "\n");
    } else if (editor->mode > CODE_MOVING) {
        code_choices_build(&choices, &subject, editor->mode);
        text_add(&text, choices.items[step_within(editor->cursor, 0, choices.count - 1)].commands);
    }
    plan->used = text.used;
}

/* --- Running commands ------------------------------------------------------------------------- */

static bool apply(struct model *model, const struct plan *plan)
{
    struct code_editor before = *code_editor_of(model), *editor = code_editor_of(model);
    if (!editor->host->apply(model, plan))
        return false;
    editor->line =
        before.mode == CODE_MOVING ? before.cursor : before.line + (before.mode == CODE_ADDING);
    editor->mode = CODE_BROWSING;
    text_add(&TEXT(editor->last_edit), model->last_command);
    return true;
}

const char *code_editor_last_edit(const struct model *model)
{
    struct script_line typed;
    const bool is_edit = strcmp(code_editor_of(model)->last_edit, model->last_command) == 0 ||
                         (script_parse_line(&typed, model->last_command) &&
                          (script_line_is(&typed, "edit") || script_line_is(&typed, "break")));
    return is_edit ? model->last_command : "";
}

/* Converts the steps of shorthand parameters such as `calls=` to a real route, and adds the
 * tables that they assume. */
static bool expand_shorthand_to_route(struct model *model)
{
    struct code_subject subject = code_subject(model);
    const struct world *world = subject.world;
    uint32_t process = code_editor_of(model)->process;
    char source[SOURCE_BYTES], keys[32] = "", added[SOURCE_BYTES] = "";
    struct text tables = TEXT(added);
    struct plan plan;
    if (subject.definition->route)
        return true;
    plan_begin(&plan, world);
    if (shorthand_of(world, process)->parts[1]) {
        static const char *const too_long[] = {
            "These calls exceed a route's limit of 32 steps.",
            "호출이 많아 라우트의 최대 길이인 32단계를 넘습니다."};
        plan.refusal = too_long;
    }
    setting_append(&TEXT(keys), world, process, "calls_keys");
    for (uint32_t i = 0; i < subject.definition->line_count; i++) {
        const struct route_step *step = &subject.definition->lines[i].step;
        const char *table = name_text(world, step->name);
        if (!step_is_sql(step) || component_find(world, table) || list_has(added, table))
            continue;
        text_printf(&tables, "%s%s", tables.used ? "," : "", table);
        plan_line(&plan, "add table %s on %s rows=%s", table, name_text(world, step->targets),
                  step->type == STEP_INSERT || !keys[0] ? "0" : keys);
    }
    const char *name = plan_new_name(&plan, "handler");
    route_print(&TEXT(source), world, subject.definition, "; ");
    plan_line(&plan, "route %s \"%s\"", name, source);
    plan_set(&plan, name_of(world, process), "route", name);
    return apply(model, &plan);
}

static void enter_mode(struct model *model, int mode)
{
    code_editor_of(model)->expanded_shorthand = !code_subject(model).definition->route;
    if (!expand_shorthand_to_route(model))
        return;
    code_editor_of(model)->line = code_subject(model).line;
    code_editor_of(model)->mode = (enum code_mode)mode;
    code_editor_of(model)->cursor = mode == CODE_MOVING ? code_editor_of(model)->line : 0;
}

static void cancel(struct model *model)
{
    code_editor_of(model)->mode = CODE_BROWSING;
    if (code_editor_of(model)->expanded_shorthand)
        code_editor_of(model)->host->undo(model);
}

static void remove_line(struct model *model)
{
    char selector[ROUTE_LINE_BYTES];
    struct plan plan;
    if (!expand_shorthand_to_route(model))
        return;
    struct code_subject subject = code_subject(model);
    code_append_selector(&TEXT(selector), &subject, subject.line);
    plan_begin(&plan, subject.world);
    plan_line(&plan, "edit %s remove%s", code_route_name(&subject), selector);
    apply(model, &plan);
}

static void undo(struct model *model)
{
    code_editor_of(model)->host->undo(model);
}

/* --- Typing a line ---------------------------------------------------------------------------- */

static void submit_line(struct model *model)
{
    struct code_subject subject = code_subject(model);
    struct plan plan;
    plan_begin(&plan, subject.world);
    struct text text = TEXT(plan.lines);
    code_append_edit(&text, &subject, code_editor_of(model)->mode, model->field.text);
    plan.used = text.used;
    /* A quote would end the command's argument, and no step has one. */
    if (strpbrk(model->field.text, "\"\\"))
        model_tell(model, "%s",
                   tr(model->language, "A step cannot contain quotes or backslashes.",
                      "코드에는 따옴표와 역슬래시를 쓸 수 없습니다."));
    else if (apply(model, &plan))
        model->asking = FIELD_NONE;
}

static const struct action field_keys[] = {
    {"Enter", ON_LINE, {"apply", "적용"}, .call = submit_line},
    {"Esc", ON_LINE, {"cancel", "취소"}, .call = keys_leave_field},
    {0}};

static const struct screen line_field = {
    .keys = field_keys, .stands = FIELD_IN_PROMPT, .label = {"Line", "코드"}};

static void confirm(struct model *model)
{
    struct code_subject subject = code_subject(model);
    char line[LINE_BYTES] = "";
    struct plan plan;
    code_editor_build_plan(model, &plan);
    if (plan.used) {
        apply(model, &plan);
    } else if (code_editor_of(model)->mode == CODE_MOVING) {
        cancel(model);
    } else {
        if (code_editor_of(model)->mode == CODE_REPLACING)
            route_print_line(&TEXT(line), subject.world, subject.definition, subject.line);
        prompt_open(model, line);
        model->asking = &line_field;
    }
}

/* --- Selecting -------------------------------------------------------------------------------- */

static uint32_t choice_count(const struct model *model)
{
    struct code_subject subject = code_subject(model);
    struct code_choices choices;
    code_choices_build(&choices, &subject, code_editor_of(model)->mode);
    return choices.count;
}

void code_editor_step(struct model *model, int by)
{
    struct code_editor *editor = code_editor_of(model);
    struct code_subject subject = code_subject(model);
    struct route_definition moved;
    uint32_t count = subject.definition->line_count;
    if (editor->mode != CODE_MOVING) {
        if (editor->mode == CODE_BROWSING)
            editor->line = step_within(subject.line, by, count - 1);
        else
            editor->cursor = step_within(editor->cursor, by, choice_count(model) - 1);
        return;
    }
    by = by < 0 ? -1 : 1;
    for (int new_index = (int)editor->cursor + by; new_index >= 0 && new_index < (int)count;
         new_index += by)
        if (code_preview_move(&subject, (uint32_t)new_index, &moved)) {
            editor->cursor = (uint32_t)new_index;
            return;
        }
    model_tell(model, "%s",
               tr(model->language, "The step cannot move any further in this direction.",
                  "이 방향으로는 더 옮길 수 없습니다."));
}

void code_editor_click(struct model *model)
{
    if (code_editor_of(model)->mode > CODE_MOVING)
        confirm(model);
}

static void step_route(struct model *model, int by)
{
    struct code_subject subject = code_subject(model);
    code_editor_of(model)->route =
        (subject.index + (by < 0 ? subject.route_count - 1 : 1)) % subject.route_count;
    code_editor_of(model)->line = 0;
}

/* As in the other menus, a digit only selects, and Enter applies. */
static bool press_digit(struct model *model, const struct key *key)
{
    if (key->letter - '1' >= choice_count(model))
        return false;
    code_editor_of(model)->cursor = key->letter - '1';
    return true;
}

/* --- Keys ------------------------------------------------------------------------------------- */

static bool is_browsing(const struct model *model)
{
    return code_editor_of(model)->mode == CODE_BROWSING;
}

static bool is_moving(const struct model *model)
{
    return code_editor_of(model)->mode == CODE_MOVING;
}

static bool is_choosing(const struct model *model)
{
    return code_editor_of(model)->mode > CODE_MOVING;
}

static bool has_other_routes(const struct model *model)
{
    return code_subject(model).route_count > 1;
}

#define ARROWS(en, ko)                                                                             \
    {"Down", ON_LINE, {en, ko}, .step = code_editor_step, .by = 1, .second = 'j', .shown = "↑↓"},  \
        {"Up", UNLISTED, .step = code_editor_step, .by = -1, .second = 'k'}

const struct action code_browsing_keys[] = {
    ARROWS("select", "선택"),
    {"->",
     IF_ROOM,
     {"other route", "다른 라우트"},
     .step = step_route,
     .by = 1,
     .shown = "←→",
     .here = has_other_routes},
    {"<-", UNLISTED, .step = step_route, .by = -1, .here = has_other_routes},
    {0}};

static bool offers_faults(const struct model *model)
{
    return !code_editor_of(model)->host->has_no_faults;
}

static const struct action editing_keys[] = {
    {.also = code_browsing_keys},
    {"Enter", IN_HELP, {"move the step", "단계 옮기기"}, .step = enter_mode, .by = CODE_MOVING},
    {"e", IN_HELP, {"replace the step", "단계 바꾸기"}, .step = enter_mode, .by = CODE_REPLACING},
    {"a", ON_LINE, {"add", "추가"}, .step = enter_mode, .by = CODE_ADDING},
    {"Delete", IF_ROOM, {"remove", "삭제"}, .call = remove_line},
    {"Backspace", UNLISTED, .call = remove_line},
    {"u", IF_ROOM, {"undo", "되돌리기"}, .call = undo},
    {"f",
     IF_ROOM,
     {"fault here", "이 단계에 장애"},
     .step = enter_mode,
     .by = CODE_BREAKING,
     .here = offers_faults},
    {0}};

static const struct action moving_keys[] = {
    ARROWS("move the step", "단계 옮기기"),
    {"Enter", ON_LINE, {"drop it", "내려놓기"}, .call = confirm},
    {"Esc", ON_LINE, {"cancel", "취소"}, .call = cancel},
    {0}};

static const struct action choosing_keys[] = {
    ARROWS("select", "선택"),
    {"Enter", ON_LINE, {"apply", "적용"}, .call = confirm},
    {"1-5", UNLISTED, .act = press_digit},
    {"Esc", ON_LINE, {"cancel", "취소"}, .call = cancel},
    {0}};

const struct action code_keys[] = {{.also = editing_keys, .here = is_browsing},
                                   {.also = moving_keys, .here = is_moving},
                                   {.also = choosing_keys, .here = is_choosing},
                                   {0}};
