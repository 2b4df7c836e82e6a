/* Defines the sandbox screen and its keys. */
#include "lab/modes/sandbox/screen.h"

#include <stdio.h>
#include <string.h>

#include "lab/app/input/keys.h"
#include "lab/app/menus/faults.h"
#include "lab/app/messenger/share_text.h"
#include "lab/app/model/variants.h"
#include "lab/app/menus/menu_component.h"
#include "lab/app/snapshot/snapshot.h"
#include "lab/app/view/fault_report.h"
#include "lab/judge/survey/load.h"
#include "lab/modes/sandbox/action_button.h"
#include "lab/modes/sandbox/fix_button.h"
#include "lab/app/panel/panel.h"
#include "lab/modes/sandbox/recording.h"
#include "lab/modes/sandbox/talk/playback.h"
#include "lab/pictures/map/sandbox_view.h"
#include "lab/app/plain/plain_say.h"
#include "lab/app/diagram/system.h"
#include "lab/modes/sandbox/phone.h"
#include "lab/modes/sandbox/building_keys.h"
#include "lab/tools/review/screen/screen.h"

static bool can_compare(const struct model *)
{
    return true;
}

static bool has_components(const struct model *model)
{
    return model->look.part_count > 0;
}

static bool shows_one_card_per_run(const struct model *model)
{
    return has_components(model) &&
           (model->columns < CANVAS_PHONE_COLUMNS || (twins_exist(model) && !model->twins.large));
}

static bool is_empty(const struct model *model)
{
    return !has_components(model);
}

static bool has_suggestions(const struct model *model)
{
    return model->screen->panel != NULL;
}

static void open_event_log(struct model *model)
{
    screen_enter(model, "events", 0);
}

static const char *compare_key_label(const struct model *model, uint32_t)
{
    if (twins_exist(model))
        return tr(model->language, "end the comparison", "비교 끝내기");
    return NULL;
}

/* During a comparison, this key takes the place of `m`, because only it ends the comparison. */
static enum listing compare_key_listing(const struct model *model)
{
    if (twins_exist(model))
        return ON_LINE;
    return IN_HELP;
}

/* Other screens handle `m`, `F` and `T`. These entries only list those keys on the key line, and
 * pass them on. */
static bool pass_key_on(struct model *, const struct key *)
{
    return false;
}

static bool has_load(const struct model *model)
{
    return look_user(&model->look) && !model->ports_open && !twins_exist(model);
}

/* Whoever has stated a peak asks how many servers it needs, rather than where the limit is. */
static bool has_stated_peak(const struct model *model)
{
    if (!has_load(model) || !overview_screen_can_open(model))
        return false;

    const struct world *world = session_variant(model->session, 0)->world;
    for (uint32_t id = 0; (id = component_next(world, id, KIND_CLIENT)) != 0;)
        if (survey_load_get_peak_factor(world, id) > 0)
            return true;
    return false;
}

static bool has_review_without_peak(const struct model *model)
{
    return overview_screen_can_open(model) && !has_stated_peak(model);
}

/* The key line drops its last keys first, so `!` has an earlier row if the system has a peak. */
static const struct action analysis_keys[] = {
    {"!",
     ON_LINE,
     {"servers needed", "필요한 서버 수"},
     .call = overview_screen_open,
     .here = has_stated_peak},
    {"i", IF_ROOM, {"inspect", "상세 보기"}, .call = keys_open_selected},
    {"Enter", UNLISTED, .call = keys_open_selected},
    {"m", ON_LINE, {"find the limit", "한계 찾기"}, .act = pass_key_on, .useful = has_load},
    {"b",
     ON_LINE,
     {"compare A/B", "A/B 비교"},
     .call = twins_toggle,
     .second = '&',
     .says = compare_key_label,
     .listed = compare_key_listing},
    {.also = twins_keys},
    PANEL_KEY_CHART(.here = shows_one_card_per_run),
    {"l", IN_HELP, {"event log, rewind", "이벤트 로그, 되감기"}, .call = open_event_log},
    {"y", IN_HELP, {"copy a link", "링크 복사"}, .call = share_text_copy_link},
    {0}};

static const struct action keys[] = {
    {"Enter", UNLISTED, .call = menu_open_add, .here = is_empty},
    {"T",
     ON_LINE,
     {"back to the talk", "발표로 돌아가기"},
     .act = pass_key_on,
     .here = talk_is_in_free_play},
    {.also = fix_button_keys},
    {.also = action_button_keys},
    {.also = recover_keys},
    {"F",
     ON_LINE,
     {"findings", "발견 항목"},
     .act = pass_key_on,
     .here = overview_screen_has_project,
     .group = KEYS_ANALYZE},
    {.also = sandbox_picture_keys, .group = KEYS_ANALYZE},
    {.also = panel_keys, .here = has_suggestions},
    {.also = fault_keys},
    {.also = tab_keys, .line = IN_HELP, .group = KEYS_BUILD},
    {.also = building_keys, .group = KEYS_BUILD},
    {.also = select_keys, .line = IN_HELP, .group = KEYS_BUILD, .here = has_components},
    {.also = analysis_keys, .group = KEYS_ANALYZE, .here = has_components},
    {.also = clock_keys, .here = has_components},
    {.also = both_variants_keys},
    {"!",
     IF_ROOM,
     {"review", "검토"},
     .call = overview_screen_open,
     .here = has_review_without_peak,
     .group = KEYS_ANALYZE},
    {.also = sandbox_spof_keys, .group = KEYS_ANALYZE},
    {.also = world_phone_keys},
    {"Esc", ON_LINE, {"home", "홈"}, .call = keys_home, .group = KEYS_GENERAL},
    {0}};

/* A phone has no fault keys, so a tap lists them. A mouse selects first, and then inspects. */
static void click_world_component(struct model *model, const struct part *component)
{
    const bool was_selected = strcmp(component->name, model->selected) == 0;
    if (!was_selected)
        diagram_select(model, component);

    if (model->columns < CANVAS_PHONE_COLUMNS)
        world_open_component_menu(model);
    else if (was_selected)
        keys_open_selected(model);
}

/* The result line follows each command that moves the clock. A comparison prints its own. */
static bool run_plain_command(struct model *model, const char *line)
{
    static struct frame_context frame;
    const uint64_t before_ns = model->session ? session_now(model->session) : 0;
    if (!action_button_handle_line(model, line))
        plain_carry_out(model, line);
    recording_print_notice(model);
    if (!model->session || twins_shown(model))
        return true;

    model_look(model);
    frame_context_init(&frame, model);
    const char *result = format_fault_report(&frame, LINE_BYTES).line;
    if (result[0] && session_now(model->session) != before_ns)
        printf("%s\n", result);
    action_button_print(model);
    return true;
}

static enum plain_way run_plain_sandbox(struct model *model)
{
    return plain_world(model, run_plain_command);
}

const struct screen world_screen = {.name = "world",
                                    .shows = SHOWS_WORLD | SHOWS_COMPONENTS | SHOWS_CLOCK |
                                             SHOWS_WORK | SHOWS_PHONE,
                                    .back = TO_HOME,
                                    .draw = view_world,
                                    .keys = keys,
                                    .component_clicked = click_world_component,
                                    .item_clicked = world_open_component_list,
                                    .list_menu = world_list_phone_menu,
                                    .step = diagram_move_selection,
                                    .seek = keys_seek,
                                    .listener = &building_listener,
                                    .records = sandbox_get_recording_flags,
                                    .compares_variants = can_compare,
                                    .lines = run_plain_sandbox};
