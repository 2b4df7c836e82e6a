/* Opens a path, a name or an address, and gives each screen the address and title that lead back
 * to it. */
#include "lab/open.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "lab/app/building/building.h"
#include "lab/app/clock/task.h"
#include "lab/app/explore/story/story.h"
#include "lab/app/explore/tradeoffs/view.h"
#include "lab/app/input/dispatch.h"
#include "lab/app/input/keys.h"
#include "lab/app/open/home.h"
#include "lab/app/open/linked_run.h"
#include "lab/app/open/open.h"
#include "lab/base/files/alloc.h"
#include "lab/base/files/file_system.h"
#include "lab/base/words/words.h"
#include "lab/page_bridge.h"
#include "lab/course/brief/brief.h"
#include "lab/course/experiment/changes.h"
#include "lab/course/incident/play/shared_results.h"
#include "lab/import/import.h"
#include "lab/screens.h"
#include "lab/screens/lesson/flow/flow.h"
#include "lab/screens/lesson/meeting/guest.h"
#include "lab/screens/lesson/meeting/meeting.h"
#include "lab/screens/on_call/on_call.h"
#include "lab/screens/on_call/screen.h"
#include "lab/tui/term/host.h"

static bool open_lesson(struct model *model, const char *folder)
{
    uint32_t at;
    if (!home_folder(model, folder, &at))
        return false;
    home_of(model)->cursor = at;
    flow_open(model, at);
    return model->session != NULL;
}

static bool is_lesson(const char *folder)
{
    char text[CONTENT_PATH_BYTES + 8];
    snprintf(text, sizeof text, "%s/en.md", folder);
    return file_type_of(text) != FILE_TYPE_MISSING;
}

/* Sets `shelf` to SHELVES if the target is a path. */
static char *open_resolve_target(const char *target, enum shelf *shelf)
{
    struct address address;
    if (address_is_link(target)) {
        address_read(target, &address);
        return address.run || address.embed || address.meets || address.explore[0]
                   ? NULL
                   : address_content_path(&address, shelf);
    }
    char *path = content_is_path(target) || strchr(target, '/')
                     ? NULL
                     : content_paths_look_up(target, shelf);
    if (path)
        return path;
    *shelf = SHELVES;
    return xstrdup(target);
}

char *open_resolve_path(const char *target)
{
    enum shelf shelf;
    return open_resolve_target(target, &shelf);
}

bool open_is_project(const char *path)
{
    return import_is_project(path) && !incident_is_folder(path) && !brief_is_folder(path) &&
           !is_lesson(path);
}

static bool open_deployment(struct model *model, const char *path)
{
    size_t bytes;
    char *script = import_read_world(path, &bytes, model->language);
    bool opened = script && model_open_script(model, path, script, bytes);
    if (opened) {
        model_show_first(model, screen_that_shows(model, SHOWS_WORLD));
        model_start_system(model);
    }
    free(script);
    return opened;
}

static bool open_path(struct model *model, const char *path)
{
    struct error error;
    struct text message = TEXT(model->message);
    if (drill_is_folder(path))
        return drill_screen_open(model, path);
    if (incident_is_folder(path))
        return on_call_open(model, path);
    if (brief_is_folder(path))
        return design_screen_open(model, path);
    if (is_lesson(path))
        return open_lesson(model, path);
    if (import_is_project(path))
        return project_view_open(model, path, 0);
    if (import_is_deployment(path))
        return open_deployment(model, path);
    char *world = content_paths_world(path, &error);
    bool opened = world && model_open_file(model, world);
    if (opened)
        model_start_system(model);
    if (!world)
        error_add(&message, &error, model->language);
    free(world);
    return opened;
}

bool open_word(struct model *model, const char *target)
{
    enum shelf shelf;
    char *path = open_resolve_target(target, &shelf);
    if (path && shelf == SHELF_EXPERIMENTS && !address_is_link(target)) {
        free(path);
        return explore_open_from_request(model, &(struct explore_request){.name = target});
    }
    bool opened = path && open_path(model, path);
    if (opened && !model->message[0])
        content_paths_collision(target, model->language, &TEXT(model->message));
    free(path);
    return opened;
}

/* --- addresses -------------------------------------------------------------------------------- */

static void report_unknown_address(struct model *model, const char *name)
{
    char nearest_name[ADDRESS_NAME_BYTES] = "";
    struct text nearest = TEXT(nearest_name), message = TEXT(model->message);
    const char *const arguments[4] = {name, nearest_name};
    content_paths_append_nearest(name, &nearest);
    text_clear(&message);
    text_add_template(&message,
                      tr(model->language, "No lesson, world or incident has the address #{0}.",
                         "#{0} 주소에 해당하는 강의, 시나리오, 온콜 장애가 없습니다."),
                      arguments);
    if (nearest_name[0])
        text_add_template(&message, tr(model->language, " Did you mean #{1}?", " #{1}인가요?"),
                          arguments);
    language_clean(&message, 0);
}

/* Opens an address in an embedded frame. If it cannot be played, the frame shows the reason. */
static bool open_embedded(struct model *model, const struct address *address)
{
    enum shelf shelf = SHELVES;
    uint32_t at = 0;
    char *path = address->run ? NULL : address_content_path(address, &shelf);
    bool is_lesson_loaded = path && shelf == SHELF_LESSONS && home_folder(model, path, &at);
    if (address->run)
        linked_run_open(model, address);
    else if (!path)
        report_unknown_address(model, address->name);
    else if (shelf_has_files(shelf))
        model_open_file(model, path);
    else if (shelf == SHELF_ON_CALL)
        model_tell(model, "%s",
                   tr(model->language,
                      "An incident cannot be embedded because its diagram would reveal the cause. "
                      "Remove &embed from the URL.",
                      "온콜 장애는 구성도에 원인이 드러나므로 삽입할 수 없습니다. URL에서 &embed를 "
                      "제거하세요."));
    free(path);
    screen_enter(model, "embed", is_lesson_loaded ? at + 1 : 0);
    return model->session != NULL;
}

static void warn_version_mismatch(struct model *model, const struct address *address)
{
    struct text message = TEXT(model->message);
    if (!address->version[0] || strcmp(address->version, OUTAGE_VERSION) == 0)
        return;
    text_clear(&message);
    TEXT_TEMPLATE(
        &message,
        tr(model->language,
           "The link is from version {0}, but you are running {1}, so your result will not be "
           "accepted.",
           "링크의 버전({0})과 현재 버전({1})이 달라 이번 실행 결과는 비교에 쓸 수 없습니다."),
        address->version, OUTAGE_VERSION);
}

static bool is_experiment_name(const char *name)
{
    const struct experiment_tour *tour;
    char reason[LINE_BYTES] = "";
    struct experiment *experiment =
        experiment_open_by_name_or_path(name, false, &tour, LANGUAGE_EN, &TEXT(reason));
    bool exists = experiment != NULL;
    experiment_free(experiment);
    return exists;
}

static void warn_changed_experiment(struct model *model, const char *version)
{
    if (!experiment_has_changed_since(explore_get_state(model)->experiment, version))
        return;

    /* The change may explain an earlier message, such as a move that is no longer possible. */
    char earlier[LINE_BYTES] = "";
    if (model->message[0])
        text_printf(&TEXT(earlier), "\n%s", model->message);
    model_tell(model,
               tr(model->language,
                  "The experiment has changed since this link (%s), so results may differ.%s",
                  "이 링크(%s)를 만든 뒤 실험이 바뀌어 결과가 다를 수 있습니다.%s"),
               version, earlier);
}

static bool open_experiment_link(struct model *model, const struct address *address)
{
    if (explore_open_from_address(model, address)) {
        location_restore(model, address);
        warn_changed_experiment(model, address->version);
        return true;
    }
    char name[ADDRESS_NAME_BYTES] = "", reason_text[LINE_BYTES] = "";
    struct text reason = TEXT(reason_text);
    const char *list = address->explore;
    text_list_next(&list, name, sizeof name);
    /* The usual advice names a subcommand, which the page lacks. Home lists the experiments. */
    if (host_is_page() && !is_experiment_name(name))
        text_printf(&reason,
                    tr(model->language, "there is no experiment `%s`; choose one from the list",
                       "`%s` 실험이 없습니다. 목록에서 선택하세요"),
                    name);
    else
        text_add(&reason, model->message);
    language_clean(&reason, 0);
    model_tell(model, tr(model->language, "Invalid link: %s", "잘못된 링크: %s"), reason_text);
    return false;
}

/* An address never refers to a path, so only a listed drill opens. */
static bool open_drill_link(struct model *model, const char *id)
{
    char name[ADDRESS_NAME_BYTES];
    if (home_find_drill(model, id) >= 0)
        return drill_screen_open(model, id);
    text_printf(&TEXT(name), "drill=%s", id);
    report_unknown_address(model, name);
    return false;
}

static bool open_lesson_reference(struct model *model, const char *folder)
{
    uint32_t index;
    if (!home_folder(model, folder, &index))
        return false;
    flow_open_reference(model, index);
    return model->session != NULL;
}

bool open_address(struct model *model, const struct address *address)
{
    enum shelf shelf;
    if (address->explore[0])
        return open_experiment_link(model, address);
    if (address->drill[0])
        return open_drill_link(model, address->drill);
    if (address->embed)
        return open_embedded(model, address);
    if (address->run) {
        bool opened = linked_run_open(model, address);
        if (opened)
            linked_run_replay(model);
        return opened;
    }
    char *path = address_content_path(address, &shelf);
    if (path && shelf == SHELF_EXPERIMENTS && !address->meets) {
        struct address link = *address;
        text_add(&TEXT(link.explore), address->name);
        free(path);
        return open_experiment_link(model, &link);
    }
    if (path && shelf == SHELF_LESSONS && strcmp(address->step, ADDRESS_SETTINGS_STEP) == 0) {
        const bool is_open = open_lesson_reference(model, path);
        free(path);
        return is_open;
    }
    bool opened = address->meets           ? guest_open(model, address->lessons)
                  : !path                  ? !address->name[0]
                  : shelf == SHELF_ON_CALL ? on_call_open_with_seed(model, path, address->seed)
                                           : open_path(model, path);
    if (opened && model->slices)
        location_restore(model, address);
    if (opened && model->screen == &level_screen)
        level_follow_link(model, address->level, address->has_changes ? address->changes : NULL);
    else if (opened)
        warn_version_mismatch(model, address);
    else if (!path && !address->meets)
        report_unknown_address(model, address->name);
    free(path);
    return opened;
}

/* --- the address of a screen ------------------------------------------------------------------ */

static const struct {
    const char *name;
    struct words title;
} steps[] = {
    [STEP_TRY] = {"explore", {{"Try it", "실험"}}}, [STEP_PREDICT] = {"guess", {{"Guess", "예측"}}},
    [STEP_WATCH] = {"watch", {{"Watch", "관찰"}}},  [STEP_EXPLAIN] = {"why", {{"Why", "해설"}}},
    [STEP_VARY] = {"fix", {{"Fix", "해결"}}},       [STEP_WORK] = {"work", {{"At work", "실무"}}}};

/* A running meeting has an address of its own, so that the browser's Forward returns to it. */
#define RESUME_STEP "resume"
#define TOPIC_LIST  "topic" /* Its `part=` counts the topics of home. */

static const struct list_screen {
    const char *name, *screen;
    struct words title;
} list_screens[] = {{"sandbox", "sandbox", {{"Sandbox", "샌드박스"}}},
                    {"on-call", "calls", {{"On call", "온콜"}}},
                    {"briefs", "briefs", {{"Design briefs", "설계 과제"}}},
                    {"meeting", "meeting", {{"Study group", "스터디 모임"}}},
                    {"search", "results", {{"Search", "검색"}}},
                    {"summary", "summary", {{"Meeting summary", "모임 요약"}}},
                    {0}};

static const struct list_screen *current_list_screen(const struct model *model)
{
    const struct list_screen *list_screen = list_screens;
    while (list_screen->name && strcmp(list_screen->screen, model->screen->name) != 0)
        list_screen++;
    return list_screen->name ? list_screen : NULL;
}

static const struct oncall *current_incident(const struct model *model)
{
    return word_listed(model->screen->name, "phone call retro") ? on_call_of(model)->oncall : NULL;
}

static const struct drill_listing *current_drill(const struct model *model)
{
    bool is_shown = model->screen == &drill_screen || model->screen == &drill_result_screen ||
                    model->screen == &drill_question_screen ||
                    model->screen == &drill_ending_screen;
    return is_shown ? drill_about(drill_view_of(model)->drill) : NULL;
}

/* A run that is replayed only to reach the Why step has the address of that step. */
static enum lesson_step displayed_step(const struct flow *flow)
{
    if (flow->then_why)
        return STEP_EXPLAIN;
    return flow->step < STEP_TRY || flow->step > STEP_WORK ? STEP_PREDICT : flow->step;
}

static bool is_solo_lesson(const struct flow *flow)
{
    return flow->lesson && flow->mode == FLOW_LESSON && !flow->group;
}

/* Appends the world's address. A world has one only if looking up its name leads back to its
 * file. */
static bool append_world_address(struct text *out, const struct model *model)
{
    /* Cached, because the lookup reads folders. */
    static char file[LINE_BYTES], short_name[ADDRESS_NAME_BYTES];
    if (strcmp(file, model->file) != 0) {
        enum shelf shelf;
        memcpy(file, model->file, sizeof file);
        content_short_name(file, &TEXT_CLEARED(short_name));
        char *path = content_paths_look_up(short_name, &shelf);
        if (!path || shelf != SHELF_WORLDS || strcmp(path, file) != 0)
            short_name[0] = 0;
        free(path);
    }
    text_printf(out, "#%s", short_name);
    return short_name[0];
}

/* A run that has left the tour's path has no stop. A lesson opens at its first stop anyway. */
static void append_tour_stop(struct text *out, const struct model *model)
{
    const struct explore *explore = explore_get_state(model);
    if (!explore_is_shown(model) || tradeoffs_is_open(explore))
        return;
    if ((explore_get_tour_stop(explore) || story_is_at_outage(explore)) &&
        (explore->position.stop > 0 || !flow_of(model)->lesson))
        text_printf(out, "&stop=%d", explore->position.stop + 1);
}

static void append_path_tour(struct text *out, const struct explore *explore)
{
    text_add(out, "&step=" PATH_TOUR_STEP);
    if (explore->tour && explore->tour != explore->experiment->tours)
        text_printf(out, "&tour=%s", explore->tour->name);
}

bool location_address_add(struct text *out, const struct model *model)
{
    const struct flow *flow = flow_of(model);
    const struct oncall *oncall = current_incident(model);
    if (oncall) {
        text_printf(out, "#%s&seed=%" PRIu64, oncall_incident(oncall)->id, oncall_seed(oncall));
    } else if (current_drill(model)) {
        text_printf(out, "#drill=%s", current_drill(model)->id);
        return drill_view_of(model)->index >= 0;
    } else if (model->screen == &level_screen) {
        text_add_char(out, '#');
        level_append_address(out, model, true);
    } else if (current_list_screen(model)) {
        text_printf(out, "#list=%s", current_list_screen(model)->name);
    } else if (meeting_is_on(model) || model->screen == &discussion_screen) {
        text_add(out, "#list=meeting&step=" RESUME_STEP);
    } else if (!flow->lesson && explore_is_shown(model)) {
        text_add(out, "#");
        if (!explore_append_url_parameters(out, explore_get_state(model)))
            return false;
        if (explore_get_state(model)->is_on_path && !tradeoffs_is_shown(model))
            append_path_tour(out, explore_get_state(model));
        append_tour_stop(out, model);
    } else if (flow->lesson && flow->mode == FLOW_REFERENCE) {
        text_printf(out, "#%u&step=" ADDRESS_SETTINGS_STEP, flow->lesson->number);
    } else if (is_solo_lesson(flow)) {
        text_printf(out, "#%u&step=%s", flow->lesson->number, steps[displayed_step(flow)].name);
        if (flow->act && flow->step <= STEP_EXPLAIN)
            text_printf(out, "&part=%u", flow->act + 1);
        append_tour_stop(out, model);
    } else if (model->screen != model->screens[0]) {
        return guest_address_add(out, model) ||
               (model->session && !flow->lesson && append_world_address(out, model));
    } else if (home_shows_only_steps(model)) {
        const struct path_topic *topic = path_find_topic(model, home_of(model)->cursor, NULL);
        text_printf(out, "#list=" TOPIC_LIST "&part=%d",
                    (int)(topic - path_list_topics(model)->topics) + 1);
    }
    return true;
}

bool location_append_history_key(struct text *out, const struct model *model)
{
    const struct flow *flow = flow_of(model);
    if (model->screen == &level_screen) {
        text_add_char(out, '#');
        level_append_address(out, model, false);
        return true;
    }
    if (!explore_is_shown(model) || (flow->lesson && !is_solo_lesson(flow)))
        return location_address_add(out, model);
    if (flow->lesson) {
        text_printf(out, "#%u&step=%s", flow->lesson->number, steps[displayed_step(flow)].name);
        return true;
    }
    text_printf(out, "#explore=%s", explore_get_state(model)->experiment->name);
    /* Typing a number must not add an entry to the browser's history, but another question does. */
    const struct experiment *experiment = explore_get_state(model)->experiment;
    if (experiment->parent || (tradeoffs_is_shown(model) && questions_find_selected(experiment) !=
                                                                questions_find_default(experiment)))
        text_printf(out, "," QUESTION_WORD "%s",
                    questions_get_name(experiment, questions_find_selected(experiment)));
    if (tradeoffs_is_shown(model))
        text_add(out, "&step=" TRADEOFFS_STEP);
    return explore_get_state(model)->experiment->is_built_in;
}

void location_title_add(struct text *out, const struct model *model)
{
    const struct flow *flow = flow_of(model);
    if (current_incident(model))
        text_printf(out, "%s %.2s", tr(model->language, "On call", "온콜"),
                    oncall_incident(current_incident(model))->id);
    else if (current_drill(model))
        text_add(out, current_drill(model)->title[model->language]);
    else if (model->screen == &level_screen)
        level_append_title(out, model);
    else if (current_list_screen(model))
        text_add(out, model_say(model, &current_list_screen(model)->title));
    else if (flow->lesson)
        text_printf(out, "%s · %s", flow_text(model)->title,
                    model_say(model, &steps[displayed_step(flow)].title));
    else if (explore_is_shown(model))
        text_add(out, explore_get_state(model)->experiment->title.in[model->language]);
    else if (model->session && model->screen != model->screens[0])
        session_title_add(model->session, model->language, out);
}

/* A link never skips a guess: it leads only to a step that this learner has reached. */
static void restore_step(struct model *model, enum lesson_step step, uint32_t act)
{
    struct flow *flow = flow_of(model);
    uint32_t index = flow_lesson_index(model), guessed_mask = flow_acts_guessed(model);
    if (step == STEP_WORK && home_of(model)->done[index] && !home_of(model)->begun[index]) {
        memset(flow->locked, true, sizeof flow->locked);
        flow->completed = true;
        flow_resume(model, STEP_WORK);
        return;
    }
    if (step == STEP_TRY) {
        if (flow->step != STEP_TRY && flow_has_explore_step(model))
            flow_step(model, STEP_TRY);
        return;
    }
    if (flow->step == STEP_TRY) /* Explore is optional, so a link may skip it. */
        flow_step(model, STEP_PREDICT);
    if (step > flow->furthest && step > flow->resumed)
        return;
    if (step <= STEP_EXPLAIN && act != flow->act) {
        if (act >= flow_acts(model) || (act > flow->act && !(guessed_mask >> (act - 1) & 1)))
            return;
        flow->act = act;
        flow->ended = false;
    } else if (step == flow->step) {
        return;
    }
    if (flow_open_question(model))
        flow_step(model, STEP_PREDICT);
    else if (step == STEP_EXPLAIN && !(flow->step == STEP_WATCH && flow->ended))
        flow_step_after_run(model, step);
    else
        flow_resume(model, step);
}

/* A link's own settings and faults take precedence over its stop, because the tour may have
 * changed since the link was made. */
static void restore_tour_stop(struct model *model, const struct address *address)
{
    const struct explore *explore = explore_get_state(model);
    if (!explore_is_shown(model) || !explore->tour || !address->stop ||
        address->stop > (uint32_t)explore->tour->stop_count)
        return;
    struct explore_position position = explore->position;
    position.stop = (int)address->stop - 1;
    const bool requires_choice =
        explore->tour->ending != TOUR_ENDS_FREELY && position.stop + 1 == explore->tour->stop_count;
    if (address->explore[0] && requires_choice && fixes_are_listed(explore))
        story_rejoin_outage(model);
    else if (!address->explore[0] || requires_choice)
        explore_go_to_tour_stop(model, position.stop);
    else if (plan_equals(explore->experiment, &position.plan,
                         &explore->tour->stops[position.stop].plan))
        explore_move_to_position(model, &position);
}

static void restore_topic(struct model *model, const struct address *address)
{
    const struct path *path = path_list_topics(model);
    struct home *home = home_of(model);
    home->is_in_topic = strcmp(address->list, TOPIC_LIST) == 0 && address->part &&
                        address->part <= (uint32_t)path->topic_count;
    if (!home->is_in_topic)
        return;
    home->by_chapter = false;
    home->cursor = path_choose_step(model, &path->topics[address->part - 1]);
}

void location_restore(struct model *model, const struct address *address)
{
    if (model->screen == model->screens[0])
        restore_topic(model, address);
    for (enum lesson_step step = STEP_TRY; step <= STEP_WORK; step++)
        if (is_solo_lesson(flow_of(model)) && strcmp(address->step, steps[step].name) == 0)
            restore_step(model, step, address->part ? address->part - 1 : 0);
    restore_tour_stop(model, address);
    for (const struct list_screen *list_screen = list_screens; list_screen->name; list_screen++)
        if (model->screen == model->screens[0] && strcmp(address->list, list_screen->name) == 0)
            screen_enter(model, list_screen->screen, 0);
    if (model->screen == &meeting_screen && meeting_is_unfinished(model) &&
        strcmp(address->step, RESUME_STEP) == 0)
        meeting_resume(model);
    if (address->meets)
        guest_resume(model, address->part, address->question, address->round);
}

static bool is_current_question(const struct model *model, const struct address *address)
{
    char link[LINE_BYTES + ADDRESS_LIST_BYTES] = "";
    struct address current;
    guest_address_add(&TEXT(link), model);
    address_read(link, &current);
    return current.question && current.question == address->question &&
           current.part == address->part && strcmp(current.lessons, address->lessons) == 0;
}

/* Goes home as Esc does. Returns false if the screen stays, for example to ask first. */
static bool leave_screen(struct model *model)
{
    /* Esc saves what a group has typed. Two presses are needed when a note is open over a field. */
    for (int i = 0; i < 2 && model->asking && flow_of(model)->group; i++)
        actions_press(model, &(struct key){.code = KEY_CODE_ESCAPE});
    building_autosave(model);
    keys_home(model);
    return model->screen == model->screens[0];
}

void location_go(struct model *model, const char *link)
{
    struct address address;
    address_read(link, &address);
    const struct flow *flow = flow_of(model);
    model->overlay = OVERLAY_NONE;
    if (is_solo_lesson(flow) && !task_is_on(model) && address.step[0] &&
        strcmp(address.step, ADDRESS_SETTINGS_STEP) != 0 &&
        strtoul(address.name, NULL, 10) == flow->lesson->number) {
        location_restore(model, &address);
    } else if (!task_is_on(model) && is_current_question(model, &address)) {
        guest_switch_round(model, address.round);
    } else if (leave_screen(model)) {
        open_address(model, &address);
    }
}
