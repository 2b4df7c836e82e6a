/* Opens an on-call incident, advances its clock, and shows the screen for each of its stages. */
#include "lab/modes/on_call/rules/drill/drill.h"
#include "lab/modes/on_call/advanced/on_call.h"

#include <stdio.h>
#include <stdlib.h>

#include "lab/app/file_editor/editor.h"
#include "lab/app/messenger/share_text.h"
#include "lab/app/open/open.h"
#include "lab/app/open/save_warning.h"
#include "lab/base/files/alloc.h"
#include "lab/course/path/home_drills.h"
#include "lab/course/path/path.h"
#include "lab/course/path/path_position.h"
#include "lab/modes/on_call/advanced/draw.h"
#include "lab/modes/on_call/rules/play/inspections.h"
#include "lab/modes/on_call/rules/play/program_prompt.h"

#define SLICE_EVENTS 20000

static uint64_t now_ms(const struct model *model)
{
    return model->wall_ms ? model->wall_ms() : 0;
}

/* --- Opening and closing ---------------------------------------------------------------------- */

static void load_incident_list(struct model *model)
{
    struct on_call *call = on_call_of(model);
    if (!call->incidents)
        call->incidents = xcalloc(ONCALL_INCIDENTS_MAX, sizeof *call->incidents);
    call->incident_count = oncall_list_incidents(call->incidents, ONCALL_INCIDENTS_MAX);
    for (uint32_t i = 0; i < call->incident_count; i++) {
        struct saved_call saved = {0};
        call->played[i] = progress_calls(model->progress, call->incidents[i].id, &saved, 1) > 0;
        call->outcomes[i] = oncall_outcome_read(saved.opening);
    }
    if (call->cursor >= call->incident_count + home_get_drills(model)->count)
        call->cursor = 0;
}

/* Enter may have led through several incidents since the list was left. */
static void select_last_drill(struct model *model)
{
    static const struct state_type type = {sizeof(uint32_t)};
    uint32_t *followed_step = model_state(model, &type);
    const uint32_t step = path_find_resume_step(model);
    if (step != *followed_step && path_get_drill(model, step))
        on_call_of(model)->cursor = step % PATH_KIND_STEPS;
    *followed_step = step;
}

void on_call_list(struct model *model)
{
    select_last_drill(model);
    model->message[0] = 0;
    on_call_of(model)->typed_number = 0;
    load_incident_list(model);
    model_show(model, PLACE_INCIDENT_LIST);
}

void on_call_copy_link(struct model *model, const char *id, uint64_t seed)
{
    char address[LINE_BYTES];
    text_printf(&TEXT(address), "%s&seed=%" PRIu64, id, seed);
    share_text_invitation(
        model,
        tr(model->language,
           "Everyone who opens this link gets the same incident. In the retrospective, each person "
           "presses y and sends you the result. Paste the results here to compare them.",
           "이 링크를 열면 모두 같은 장애를 겪습니다. 각자 회고에서 y를 눌러 결과를 보냅니다. 받은 "
           "결과는 회고 화면에 붙여 넣어 비교하세요."),
        address);
}

static void release_system_snapshot(struct on_call *call)
{
    if (call->system_snapshot)
        look_release(call->system_snapshot);
    free(call->system_snapshot);
    call->system_snapshot = NULL;
}

static void take_system_snapshot(struct on_call *call)
{
    struct world *world = oncall_retro_world(call->oncall);
    if (world && !call->system_snapshot &&
        (call->system_snapshot = calloc(1, sizeof *call->system_snapshot)))
        look_take(call->system_snapshot, world, NULL, NULL);
}

static void close_all(struct model *model)
{
    struct on_call *call = on_call_of(model);
    release_system_snapshot(call);
    if (call->oncall) {
        call->group = *oncall_group(call->oncall);
        /* The roles rotate after a finished incident. */
        call->group.rotations += call->stage == ONCALL_RETROSPECTIVE;
    }
    drill_close(drill_of(call->oncall));
    drill_close(drill_of(call->preview));
    free(call->incidents);
    *call = (struct on_call){.cursor = call->cursor,
                             .group = call->group,
                             .group_from_meeting = call->group_from_meeting};
}

bool on_call_open(struct model *model, const char *name)
{
    return on_call_open_with_seed(model, name, 0);
}

bool on_call_open_with_seed(struct model *model, const char *name, uint64_t seed)
{
    char reason[sizeof model->message];
    struct text text = TEXT_CLEARED(reason);
    struct error error = {0};
    const struct oncall_options options = {
        .language = model->language, .seed = seed, .clock_waits = true};
    struct incident *incident = oncall_find(name, model->language, &text);
    if (!incident) {
        model_tell(model, "%s", reason);
        return false;
    }
    model_close_session(model);
    release_system_snapshot(on_call_of(model));
    drill_close(drill_of(on_call_of(model)->oncall));
    on_call_of(model)->oncall = drill_console(drill_open_incident(incident, &options, &error));
    if (!on_call_of(model)->oncall) {
        text_clear(&text);
        error_add(&text, &error, model->language);
        model_tell(model, "%s", reason);
        return false;
    }
    on_call_group_find(model);
    *oncall_group(on_call_of(model)->oncall) = on_call_of(model)->group;
    on_call_of(model)->stage = ONCALL_BEFORE_PAGE;
    on_call_of(model)->started_ms = now_ms(model);
    model_show(model, PLACE_PAGER);
    inspections_describe_picture(on_call_of(model)->oncall, &on_call_of(model)->picture);
    return true;
}

void on_call_retry(struct model *model, int64_t predicted_failures)
{
    struct on_call *call = on_call_of(model);
    struct error error = {0};
    model->asking = FIELD_NONE;
    call->is_predicting = call->responses_simulated = false;
    call->transcript_count = 0;
    drill_retry(drill_of(call->oncall), predicted_failures, &error);
    on_call_sync_screen(model);
}

void on_call_store_progress(struct model *model)
{
    struct on_call *call = on_call_of(model);
    if (call->responses_simulated &&
        !oncall_store_progress(call->oncall, model->progress, call->started_ms, now_ms(model)))
        save_warning_report(model);
}

static void on_language_changed(struct model *model)
{
    on_call_of(model)->preview_number = 0;
    if (!on_call_of(model)->oncall)
        return;
    oncall_set_language(on_call_of(model)->oncall, model->language);
    inspections_describe_picture(on_call_of(model)->oncall, &on_call_of(model)->picture);
}

/* --- Following the incident's stage ----------------------------------------------------------- */

/* An open field is left as it is, so that typed text is not lost when the stage changes. */
static void field_open(struct model *model)
{
    if (model->asking == FIELD_CONSOLE)
        return;
    field_clear(&model->field);
    model->asking = FIELD_CONSOLE;
}

static void leave_broken_incident(struct model *model)
{
    char message[sizeof model->message];
    error_add(&TEXT_CLEARED(message), oncall_script_error(on_call_of(model)->oncall),
              model->language);
    model_home(model);
    model_tell(model, "%s", message);
}

static void sync_stage(struct model *model)
{
    struct on_call *call = on_call_of(model);
    enum oncall_stage stage = oncall_stage(call->oncall);
    if (stage == call->stage)
        return;
    call->stage = stage;
    model->redraw = true;
    switch (stage) {
    case ONCALL_BEFORE_PAGE:
    case ONCALL_RINGING:
        model->screen = PLACE_PAGER;
        model->asking = FIELD_NONE;
        call->scroll = 0;
        break;
    case ONCALL_WORKING:
    case ONCALL_WAITING:
    case ONCALL_RESOLVED:
        model->screen = PLACE_CONSOLE;
        field_open(model);
        break;
    case ONCALL_RETROSPECTIVE:
        model->screen = PLACE_RETRO;
        call->step = RETRO_RESULT;
        call->scroll = 0;
        field_clear(&model->field);
        model->asking = FIELD_NONE;
        break;
    case ONCALL_SCRIPT_FAILED:
        leave_broken_incident(model);
        break;
    }
}

/* The editor waits while the console asks for a prediction. */
static struct session *on_call_get_editor_session(const struct model *model)
{
    const struct on_call *call = on_call_of(model);
    if (!call->oncall || call->stage != ONCALL_WORKING ||
        oncall_prompt_state(call->oncall) != ONCALL_PROMPT_COMMAND)
        return NULL;
    return oncall_shell_session(call->oncall);
}

static void on_call_submit_to_editor(struct model *model, const char *line)
{
    struct on_call *call = on_call_of(model);
    if (!drill_submit_line(drill_of(call->oncall), line))
        text_add(&TEXT_CLEARED(call->typeahead), line);

    const struct oncall_entry last =
        oncall_entry(call->oncall, oncall_entry_count(call->oncall) - 1);
    on_call_sync_screen(model);
    if (file_editor_is_open(model) && last.kind == ONCALL_REJECTED)
        model_tell(model, "%s", last.text);
}

static const struct file_editor_console on_call_editor_console = {
    .get_session = on_call_get_editor_session, .submit = on_call_submit_to_editor};

void on_call_sync_screen(struct model *model)
{
    struct on_call *call = on_call_of(model);
    if (!call->oncall)
        return;
    drill_chat_run(drill_of(call->oncall));
    sync_stage(model);
    file_editor_sync(model, &on_call_editor_console);
    if (call->oncall && call->stage != ONCALL_RETROSPECTIVE)
        inspections_describe_picture(call->oncall, &call->picture);
    uint32_t transcript_count = call->oncall ? oncall_entry_count(call->oncall) : 0;
    if (transcript_count == call->transcript_count || model->screen != PLACE_CONSOLE)
        return;
    known_components_update(call, call->transcript_count);
    call->transcript_count = transcript_count;
    call->scroll = 0;
    model->message[0] = 0;
}

/* --- Time ------------------------------------------------------------------------------------- */

static bool is_simulating_responses(const struct on_call *call)
{
    return call->stage == ONCALL_RETROSPECTIVE && !call->responses_simulated;
}

/* The preview takes about a second, so it runs only if the event loop works in time slices. */
static bool wants_preview(const struct model *model)
{
    const struct on_call *call = on_call_of(model);
    return model->slices && model->screen == PLACE_INCIDENT_LIST && on_call_get_selected(model) &&
           (call->preview_number != call->cursor + 1 ||
            (call->preview && oncall_stage(call->preview) == ONCALL_BEFORE_PAGE));
}

static void preview_work(struct model *model)
{
    struct on_call *call = on_call_of(model);
    char reason[LINE_BYTES];
    struct error error;
    if (call->preview_number != call->cursor + 1) {
        struct incident *incident =
            oncall_find(on_call_get_selected(model)->id, model->language, &TEXT(reason));
        drill_close(drill_of(call->preview));
        call->preview =
            incident ? drill_console(drill_open_incident(
                           incident, &(struct oncall_options){.language = model->language}, &error))
                     : NULL;
        call->preview_number = call->cursor + 1;
    } else {
        drill_advance(drill_of(call->preview), 0);
    }
    model->redraw = model->redraw || !wants_preview(model);
}

/* Lines may be queued behind a command that has just ended. */
static bool on_call_is_advancing(const struct on_call *call)
{
    const bool has_next_line =
        call->typeahead[0] || (oncall_chat_queued_count(call->oncall) &&
                               oncall_prompt_state(call->oncall) != ONCALL_PROMPT_PREDICTION);
    return drill_is_clock_running(drill_of(call->oncall)) ||
           (call->stage == ONCALL_WORKING && has_next_line);
}

static bool moves(const struct model *model)
{
    const struct on_call *call = on_call_of(model);
    return wants_preview(model) ||
           (call->oncall && (on_call_is_advancing(call) || is_simulating_responses(call)));
}

static void time_passed(struct model *model, uint64_t elapsed_ns)
{
    struct on_call *call = on_call_of(model);
    if (!call->oncall || !on_call_is_advancing(call))
        return;
    drill_advance(drill_of(call->oncall), elapsed_ns);
    if (call->typeahead[0] && !drill_busy(drill_of(call->oncall)) &&
        !oncall_chat_queued_count(call->oncall) &&
        drill_submit_line(drill_of(call->oncall),
                          call->typeahead)) /* The typed-ahead line has been accepted. */
        call->typeahead[0] = 0;
    on_call_sync_screen(model);
    model->redraw = true;
}

static bool do_work(struct model *model)
{
    struct on_call *call = on_call_of(model);
    if (wants_preview(model))
        preview_work(model);
    if (!call->oncall)
        return wants_preview(model);
    if (call->stage != ONCALL_RETROSPECTIVE)
        release_system_snapshot(call);
    if (is_simulating_responses(call)) {
        take_system_snapshot(call);
        call->responses_simulated = !oncall_retro_step(call->oncall, SLICE_EVENTS);
        on_call_store_progress(model);
        model->redraw = true;
        return !call->responses_simulated;
    }
    if (call->stage != ONCALL_BEFORE_PAGE)
        return false;
    drill_advance(drill_of(call->oncall), 0);
    on_call_sync_screen(model);
    return call->oncall && call->stage == ONCALL_BEFORE_PAGE;
}

const struct listener on_call_listener = {.holds = on_call_warn_before_leaving,
                                          .closed = close_all,
                                          .language = on_language_changed,
                                          .moves = moves,
                                          .time = time_passed,
                                          .work = do_work};
