/* Handles the keys of the screen for the user's real app (`outage serve`). */
#include "lab/tools/serve/screen/screen.h"

#include <stdlib.h>

#include "lab/app/clock/drive.h"
#include "lab/app/commands/command.h"
#include "lab/app/input/keys.h"
#include "lab/app/menus/faults.h"
#include "lab/app/menus/menu.h"
#include "lab/tools/serve/screen/connection_help.h"
#include "lab/tools/serve/screen/serving.h"
#include "lab/tools/serve/serve.h"

/* Opens the ports or, if they are already open, shows the app's screen. */
static bool press_serve(struct model *model, const struct key *)
{
    const struct part *app = look_part_id(&model->look, serving_app(model));
    if (!model->session)
        return false;
    if (!model->ports_open)
        return model_command(model, "serve");
    return app && serving_open(model, app);
}

static bool can_serve(const struct model *model)
{
    return !serve_unavailable_reason(model->language);
}

/* Records the guess, which may be empty, and injects the fault that waited for it. */
static void submit_fault_guess(struct model *model)
{
    struct serving *serving = serving_of(model);
    const char *text = model->field.text;
    uint32_t keys = serving_key_count(model);
    char *end;
    unsigned long number = strtoul(text, &end, 10);
    if (*end || number > keys) {
        model_tell(model,
                   tr(model->language, "Enter a number from 0 to %u.",
                      "0부터 %u까지의 숫자를 입력하세요."),
                   keys);
        field_set(&model->field, "");
        return;
    }
    serving->guess = (uint32_t)number;
    serving->guessed = true;
    serving->guess_skipped = end == text;
    model->asking = FIELD_NONE;
    model_command(model, serving->pending_fault);
}

/* Opens the trace of the write to the selected key. */
static void trace_selected_key(struct model *model)
{
    struct served_keys keys;
    serving_keys(model, &keys);
    if (keys.count == 0 ||
        (!serving_of(model)->guessed && serving_stage(model) != SERVING_RECOVERED)) {
        model_tell(model, "%s",
                   keys.count ? tr(model->language,
                                   "The trace would give away the answer. Inject a fault first.",
                                   "추적을 보면 정답이 드러납니다. 먼저 장애를 주입하세요.")
                              : tr(model->language, "Your app has not written a key yet.",
                                   "앱이 기록한 키가 아직 없습니다."));
        return;
    }
    const struct external_app_key *row = &keys.rows[model->row < keys.count ? model->row : 0];
    if (!model->ports_open) /* Pausing with open ports would block the app. */
        drive_play(model, false);
    screen_enter(model, "trace", row->write);
}

/* Esc dismisses the list of lost keys. */
static bool dismiss_served_result(struct model *model, const struct key *)
{
    if (serving_stage(model) != SERVING_RECOVERED)
        return false;
    serving_of(model)->fault_ns = 0;
    serving_of(model)->dismissed_ns = model->look.now_ns;
    return true;
}

/* Values can be hidden, because other people may be watching the screen. */
static void toggle_served_values(struct model *model)
{
    serving_of(model)->hide_values = !serving_of(model)->hide_values;
}

static bool has_recovered(const struct model *model)
{
    return serving_stage(model) == SERVING_RECOVERED;
}

static bool has_not_recovered(const struct model *model)
{
    return !has_recovered(model);
}

static bool press_result(struct model *model, const struct key *key)
{
    return serving_can_rerun(model) ? panel_press(model, 0) : dismiss_served_result(model, key);
}

static bool press_rerun(struct model *model, const struct key *key)
{
    return panel_press(model, key->letter - '1');
}

static const struct action fault_guess_keys[] = {
    {"Enter", ON_LINE, {"inject the fault", "장애 주입"}, .call = submit_fault_guess},
    {"Esc", ON_LINE, {"cancel", "취소"}, .call = keys_leave_field},
    {0}};

const struct screen fault_guess_field = {.keys = fault_guess_keys};

static const struct action keys[] = {
    {"Enter", UNLISTED, .act = press_result, .here = has_recovered},
    {"1-2",
     IN_HELP,
     {"rerun with another setting", "다른 설정으로 재실행"},
     .act = press_rerun,
     .here = serving_can_rerun},
    {.also = recover_keys},
    {.also = select_keys},
    {"i", ON_LINE, {"trace the write", "쓰기 추적"}, .call = trace_selected_key},
    {"Enter", UNLISTED, .call = trace_selected_key},
    {"e", IF_ROOM, {"edit settings", "설정 변경"}, .call = menu_open_settings},
    {"P", IF_ROOM, {"hide or show values", "값 숨기기/보이기"}, .call = toggle_served_values},
    {"Esc",
     ON_LINE,
     {"close the result", "결과 닫기"},
     .act = dismiss_served_result,
     .here = has_recovered},
    {.also = connect_copy_keys, .here = has_not_recovered},
    {.also = clock_keys},
    {.also = fault_keys},
    {.also = tab_keys},
    {.also = escape_keys},
    {0}};
static const struct action offers[] = {{"o",
                                        IN_HELP,
                                        {"connect your app", "내 앱 연결"},
                                        .act = press_serve,
                                        .on = SHOWS_WORLD,
                                        .here = can_serve,
                                        .group = KEYS_ANALYZE},
                                       {0}};
static const struct listener listener = {.closed = serving_reset,
                                         .rejects_command = serving_intercept_fault,
                                         .intercept_command = serving_handle_command,
                                         .after_command = serving_after_command};

const struct screen served_screen = {.name = "served",
                                     .bytes = sizeof(struct serving),
                                     .shows = SHOWS_CLOCK | SHOWS_DETAIL | SHOWS_WORK,
                                     .open = serving_show,
                                     .row_clicked = trace_selected_key,
                                     .back = TO_BELOW,
                                     .draw = view_served,
                                     .keys = keys,
                                     .entry_keys = offers,
                                     .step = serving_step,
                                     .panel = serving_panel,
                                     .enters = serving_open,
                                     .listener = &listener};
