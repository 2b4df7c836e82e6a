/* Handles the keys of the design screen and its overlay, and implements both in --plain mode. */
#include "lab/screens/brief/screen.h"

#include <stdio.h>
#include <string.h>

#include "lab/app/input/keys.h"
#include "lab/app/menus/faults.h"
#include "lab/app/open/open.h"
#include "lab/world_edit/remove.h"
#include "lab/app/plain/plain_say.h"
#include "lab/screens/brief/state.h"

static void show_brief(struct model *model)
{
    design_of(model)->shows_review = false;
    model_show(model, PLACE_READING);
}

static bool has_hints(const struct model *model)
{
    return design_of(model)->brief && design_hint(model, 0) != NULL;
}

/* After the last hint, it wraps around to the first. */
static void next_hint(struct model *model)
{
    struct design *design = design_of(model);
    design->hint = design_hint(model, design->hint) ? design->hint + 1 : 1;
    design->shows_hint = true;
}

static bool has_selected_component(const struct model *model)
{
    return look_part(&model->look, model->selected) != NULL;
}

static bool is_replaying(const struct model *model)
{
    return design_of(model)->is_replaying;
}

/* Ends any replay, because a change must be planned on the design itself and not on a replay
 * with its faults. */
static void end_replay(struct model *model)
{
    if (is_replaying(model))
        design_restart(model);
}

static void add_design_component(struct model *model)
{
    end_replay(model);
    menu_open_add(model);
}

static void edit_design_component(struct model *model)
{
    end_replay(model);
    menu_open_settings(model);
}

bool design_has_routes(const struct model *model)
{
    return model->session && component_next(model_world(model), 0, KIND_ROUTE);
}

static void edit_code(struct model *model)
{
    end_replay(model);
    screen_enter(model, "code", 0);
}

static void remove_design_component(struct model *model)
{
    static struct plan plan; /* Static because it is large, and keys are handled one at a time. */
    end_replay(model);
    plan_remove(&plan, model_world(model), model->selected);
    for (uint32_t i = 0; i < plan.change_count && !plan.refusal; i++) {
        const char *name = plan.changes[i].name;
        if (plan.changes[i].action != PLAN_REMOVE || !brief_provides(design_of(model)->brief, name))
            continue;
        model_tell(
            model,
            strcmp(name, model->selected) == 0
                ? tr(model->language, "%s is part of the brief and cannot be removed.",
                     "%s: 과제에 포함된 구성 요소이므로 삭제할 수 없습니다.")
                : tr(model->language,
                     "%s would have nowhere to send its requests. Add a replacement first.",
                     "%s의 요청을 받을 곳이 없어집니다. 대체할 구성 요소를 먼저 추가하세요."),
            name);
        return;
    }
    design_apply_plan(model, &plan);
}

static void take_next_step(struct model *model)
{
    static void (*const steps[])(struct model *) = {[DESIGN_VERIFY] = trials_begin,
                                                    [DESIGN_REPLAY] = trials_replay,
                                                    [DESIGN_NEXT_FAILURE] = trials_select_failure,
                                                    [DESIGN_EDIT] = edit_design_component,
                                                    [DESIGN_REVIEW] = show_brief};
    enum design_step step = trials_next_step(model);
    design_of(model)->shows_hint = false;
    steps[step](model);
    design_of(model)->shows_review = step == DESIGN_REVIEW;
}

static bool is_verified(const struct model *model)
{
    return design_of(model)->is_verified;
}

static void select_requirement(struct model *model, int delta)
{
    struct design *design = design_of(model);
    if (design->is_verified)
        design->cursor = step_within(design->cursor, delta, design->brief->requirement_count);
    design->shows_hint = false;
}

/* A click only selects a requirement, because the card then explains it. */
static void row_clicked(struct model *model)
{
    model->redraw = true;
}

static void back_to_list(struct model *model)
{
    model_home(model);
    screen_enter(model, "briefs", 0);
}

static const struct action build_keys[] = {
    {"a", ON_LINE, {"add", "추가"}, .call = add_design_component},
    {"e", ON_LINE, {"edit", "편집"}, .call = edit_design_component, .here = has_selected_component},
    {"c", ON_LINE, {"code", "코드"}, .call = edit_code, .here = design_has_routes},
    {"Delete",
     IF_ROOM,
     {"remove", "삭제"},
     .call = remove_design_component,
     .here = has_selected_component},
    {"Backspace", UNLISTED, .call = remove_design_component, .here = has_selected_component},
    {"u", ON_LINE, {"undo", "되돌리기"}, .call = design_undo},
    {"w", IF_ROOM, {"save", "저장"}, .call = design_save},
    {0}};

static const struct action keys[] = {
    {"Enter", IN_HELP, {"next step", "다음 단계"}, .call = take_next_step},
    {.also = tab_keys},
    {.also = build_keys, .group = KEYS_BUILD},
    {"Down",
     ON_LINE,
     {"requirement", "요구 사항"},
     .step = screen_step,
     .by = 1,
     .second = 'j',
     .shown = "↑↓",
     .here = is_verified},
    {"Up", UNLISTED, .step = screen_step, .by = -1, .second = 'k'},
    {"d", ON_LINE, {"brief", "과제"}, .call = show_brief},
    {"h", IN_HELP, {"hint", "힌트"}, .call = next_hint, .here = has_hints},
    {"i",
     IN_HELP,
     {"inspect", "상세 보기"},
     .call = keys_open_selected,
     .here = has_selected_component},
    {.also = fault_keys},
    {.also = clock_keys, .line = IN_HELP},
    {"Esc", ON_LINE, {"end the replay", "재생 종료"}, .call = design_restart, .here = is_replaying},
    {"Esc", ON_LINE, {"list", "목록"}, .call = back_to_list},
    {0}};

/* --- Plain mode ------------------------------------------------------------------------------- */

static void print_brief_section(const struct model *model, enum brief_section section)
{
    const struct lesson_text *text = &design_of(model)->brief->text[model->language];
    for (uint32_t i = 0; i < text->block_count[section]; i++)
        printf("%s\n", text->blocks[section][i].words);
}

static void print_verification_result(const struct model *model)
{
    const struct design *design = design_of(model);
    char text[LINE_BYTES] = "";
    brief_summary_add(&TEXT(text), design->brief, &design->result, model->language);
    printf("%s\n", text);
    for (uint32_t i = 0; i < design->brief->requirement_count; i++) {
        const struct brief_requirement *requirement = &design->brief->requirements[i];
        if (design->result.requirements[i].passed)
            continue;
        brief_finding_add(&TEXT_CLEARED(text), design->brief, &design->result, i, model->language);
        printf("  %s: %s\n", requirement->description[model->language], text);
        const char *reason =
            brief_failure_reason(design->brief, &design->result, i, model->language);
        if (reason)
            printf("    %s\n", reason);
    }
    if (!design->result.passed)
        return;
    print_brief_section(model, SECTION_PASSED);
    print_brief_section(model, SECTION_TALK);
}

static bool handle_design_command(struct model *model, const char *line)
{
    if (strcmp(line, "h") == 0 && has_hints(model)) {
        next_hint(model);
        printf("%s\n", design_hint(model, design_of(model)->hint - 1));
        return true;
    }
    if (strcmp(line, "y") != 0)
        return false;
    trials_begin(model);
    if (design_of(model)->is_verified && design_of(model)->result.done)
        print_verification_result(model);
    else
        printf("%s\n", model->message);
    return true;
}

static enum plain_way lines(struct model *model)
{
    enum plain_way outcome;
    model_show_first(model, PLACE_DESIGN);
    printf("%s\n", design_of(model)->brief->text[model->language].title);
    print_brief_section(model, SECTION_BRIEF);
    printf("%s%s\n", design_of(model)->text,
           tr(model->language,
              "Edit the design with add, set and remove. Type y to verify it, or h for a hint.",
              "add, set, remove로 설계를 고치세요. y를 입력하면 검증하고, h를 입력하면 힌트가 "
              "나옵니다."));
    do
        outcome = plain_commands(model, 0, handle_design_command);
    while (outcome == PLAIN_LINE);
    return outcome;
}

const struct screen design_screen = {.name = "design",
                                     .bytes = sizeof(struct design),
                                     .shows = SHOWS_COMPONENTS | SHOWS_CLOCK | SHOWS_WORK,
                                     .back = TO_HOME,
                                     .draw = view_design,
                                     .keys = keys,
                                     .step = select_requirement,
                                     .row_clicked = row_clicked,
                                     .again = design_restart,
                                     .listener = &design_listener,
                                     .lines = lines};

/* --- The brief's text ------------------------------------------------------------------------- */

static bool offers_reference_design(const struct model *model)
{
    const struct design *design = design_of(model);
    return design->shows_review && design->brief->cheaper_design && !design_is_reference(design);
}

static const struct action reading_keys[] = {
    {"Enter", IN_HELP, {"go to the design", "설계로 이동"}, .call = model_back},
    {"o",
     IN_HELP,
     {"open the reference design", "참고 설계 열기"},
     .call = design_open_reference,
     .here = offers_reference_design},
    {.also = scroll_keys},
    {.also = escape_keys},
    {0}};

const struct screen reading_screen = {.name = "reading",
                                      .shows = SHOWS_WORK,
                                      .back = TO_BELOW,
                                      .draw = view_reading,
                                      .keys = reading_keys,
                                      .step = scroll_step,
                                      .lines = lines};
