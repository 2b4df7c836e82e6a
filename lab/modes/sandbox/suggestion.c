/* Turns a suggestion into a plan, and runs it as one step that `u` can undo. */
#include "lab/modes/sandbox/suggestion.h"

#include <string.h>

#include "lab/app/building/building.h"
#include "lab/app/menus/faults.h"
#include "lab/modes/sandbox/suggestions.h"
#include "lab/app/view/live.h"
#include "lab/world_edit/add.h"
#include "lab/world_edit/wiring.h"
#include "lab/tui/ui/controls.h"

static struct plan suggested_plan; /* It is too large for the stack. */

/* Replaces one name in the caller's lists of targets, and keeps the other targets. */
static void plan_replacing_call_target(struct plan *plan, const struct suggestion *suggestion)
{
    static const char *const keys[] = {"to", "calls", "calls_optional", "cache", "sessions"};
    uint32_t caller = component_find(plan->world, suggestion->component);
    char pairs[COMMAND_BYTES] = "";
    struct text all = TEXT(pairs);
    for (size_t i = 0; caller && i < sizeof keys / sizeof *keys; i++) {
        const char *list = setting_text(plan->world, caller, keys[i]);
        char targets[LIST_BYTES] = "", name[NAME_BYTES];
        struct text text = TEXT(targets);
        if (!list_has(list, suggestion->old_target))
            continue;
        while (text_list_next(&list, name, sizeof name))
            text_printf(&text, "%s%s", text.used ? "," : "",
                        strcmp(name, suggestion->old_target) == 0 ? suggestion->new_target : name);
        pair_append(&all, keys[i], targets);
    }
    if (all.used)
        plan_line(plan, "set %s%s", suggestion->component, pairs);
}

/* Fills `suggested_plan` and returns the button's label, which lasts until the next call.  Returns
 * NULL if there is nothing to run. */
static const char *build_suggested_plan(const struct model *model, bool shows_jobs)
{
    static struct frame_context frame; /* It is too large for the stack. */
    if (!model_world(model))
        return NULL;
    frame_context_init(&frame, model);
    frame_context_init_comparison(&frame);
    if (frame.sides > 1) /* A comparison has no caption that could give the reason. */
        return NULL;
    const struct suggestion suggestion = suggestion_choose(&frame, shows_jobs);
    if (suggestion.action == SUGGEST_NOTHING ||
        (suggestion.can_wait && fault_key_applies(model, FAULT_KEY_RECOVER)))
        return NULL;
    plan_begin(&suggested_plan, model_world(model));
    if (suggestion.action == SUGGEST_COMMAND)
        plan_line(&suggested_plan, "%s", suggestion.command);
    else if (suggestion.action == SUGGEST_REDIRECT)
        plan_replacing_call_target(&suggested_plan, &suggestion);
    else
        plan_add(&suggested_plan, model_world(model), ADD_PUBSUB, suggestion.component);
    return suggested_plan.used && !suggested_plan.refusal ? suggestion.label : NULL;
}

bool suggestion_is_offered(const struct model *model)
{
    return build_suggested_plan(model, false) != NULL;
}

bool suggestion_draw(const struct model *model, struct canvas *canvas, struct rect *area,
                     bool shows_jobs)
{
    const char *label = build_suggested_plan(model, shows_jobs);
    if (!label)
        return false;

    struct ui_button button = {"Enter", label, .primary = true, .padded = area->rows > 1};
    if (canvas->phone)
        button.columns = area->columns;
    const int next = ui_button(canvas, area->row + area->rows / 2, area->column, &button) + 2;
    area->columns -= next - area->column;
    area->column = next;
    return true;
}

static void run_suggestion(struct model *model)
{
    if (suggestion_is_offered(model))
        building_apply_plan(model, &suggested_plan);
}

const struct action suggestion_keys[] = {{"Enter",
                                          IN_HELP,
                                          {"run the suggestion", "제안 실행"},
                                          .call = run_suggestion,
                                          .here = suggestion_is_offered},
                                         {0}};
