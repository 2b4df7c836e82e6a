/* Searches a project for findings, and replays the selected one in the sandbox. */
#include "lab/tools/review/screen/screen.h"

#include <stdlib.h>
#include <string.h>

#include "lab/app/building/building.h"
#include "lab/app/clock/drive.h"
#include "lab/app/input/keys.h"
#include "lab/app/clock/task.h"
#include "lab/app/open/open.h"
#include "lab/base/files/alloc.h"
#include "lab/tui/ui/text.h"

#define LEAD_IN_NS (2 * SECOND_NS) /* A replay shows the healthy system for this long. */

static bool has_findings(const struct model *model)
{
    const struct project_view *view = project_view_of(model);
    return view->is_search_done && view->review->finding_count > 0;
}

/* Replaces the sandbox's world.  What the user has built there is saved first. */
static bool open_world(struct model *model, const char *script)
{
    struct project_view *view = project_view_of(model);
    char saved[sizeof model->message] = "";
    if (building_autosave(model))
        memcpy(saved, model->message, sizeof saved);
    view->is_switching = true;
    bool opened = model_open_script(model, view->name, script, strlen(script));
    view->is_switching = false;
    if (!opened)
        return false;
    if (saved[0])
        model_tell(model, "%s", saved);
    view->is_replay = script != view->review->world;
    model->overlay = OVERLAY_NONE;
    model_show_first(model, screen_that_shows(model, SHOWS_WORLD));
    return true;
}

static void replay_finding(struct model *model)
{
    const struct project_view *view = project_view_of(model);
    const struct review_finding *finding = &view->review->findings[view->cursor];
    if (!finding->script)
        model_tell(model, "%s",
                   tr(model->language,
                      "This finding comes from the files alone, so it has no replay.",
                      "이 항목은 파일만 읽고 찾은 것이어서 재현할 시뮬레이션이 없습니다."));
    if (!finding->script || !open_world(model, finding->script))
        return;
    snprintf(model->selected, sizeof model->selected, "%s", finding->component);
    /* The replay stops where the finding stopped counting, so that both show the same figures. */
    model->drive.pause_ns = finding->counts.end_ns;
    drive_play(model, true);
    drive_skip(model, REVIEW_FAULT_AT_NS - LEAD_IN_NS);
    if (!model->message[0])
        model_tell(model, tr(model->language, "At %d s: %s.", "%d초 시점에 주입합니다(%s)."),
                   (int)(REVIEW_FAULT_AT_NS / SECOND_NS), finding->title);
}

static bool search_step(struct model *model, void *state)
{
    struct review *review = state;
    uint32_t done = review->runs_done;
    bool has_more = review_step(review, TASK_EVENTS);
    model->redraw |= review->runs_done != done;
    return has_more;
}

static void search_end(struct model *model, void *state, enum task_outcome outcome)
{
    const struct review *review = state;
    struct project_view *view = project_view_of(model);
    uint32_t number = view->replay_finding;
    view->replay_finding = 0;
    view->is_search_done = outcome == TASK_DONE;
    if (!view->is_search_done)
        return;
    if (view->cursor >= review->finding_count)
        view->cursor = 0;
    if (number > review->finding_count) {
        model_tell(model, tr(model->language, "There is no finding %u.", "%u번 항목은 없습니다."),
                   number);
    } else if (number > 0) {
        view->cursor = number - 1;
        replay_finding(model);
    }
}

/* Shows the list and completes the search. A review's texts are in one language, so switching
 * the language needs a new review. */
static void show_findings(struct model *model)
{
    static const struct long_task task = {.step = search_step, .end = search_end};
    struct project_view *view = project_view_of(model);
    struct review_options options = {.language = model->language, .folder = view->folder};
    struct review *translated =
        view->review->options.language != model->language ? review_open(&options) : NULL;
    if (translated) {
        review_close(view->review);
        view->review = translated;
        view->is_search_done = false;
    }
    drive_play(model, false);
    if (model->screen != &project_screen)
        model_show(model, &project_screen);
    if (!view->is_search_done)
        task_begin(model, &task, view->review);
}

static void close_project_review(struct model *model)
{
    struct project_view *view = project_view_of(model);
    if (view->is_switching)
        return;
    review_close(view->review);
    free(view->folder);
    *view = (struct project_view){0};
}

bool project_view_open(struct model *model, const char *folder, uint32_t finding)
{
    struct project_view *view = project_view_of(model);
    model_home(model);
    char *real_path = realpath(folder, NULL);
    struct text name = TEXT_CLEARED(view->name);
    text_add(&name, real_path ? strrchr(real_path, '/') + 1 : "");
    language_clean(&name, 0);
    free(real_path);
    view->folder = xstrdup(folder);
    view->replay_finding = finding;
    view->review =
        review_open(&(struct review_options){.language = model->language, .folder = view->folder});
    if (!view->review || !open_world(model, view->review->world)) {
        close_project_review(model);
        return false;
    }
    show_findings(model);
    return true;
}

static void show_world(struct model *model)
{
    const struct project_view *view = project_view_of(model);
    if (view->is_replay)
        open_world(model, view->review->world);
    else
        model_back(model);
}

static void show_overlay(struct model *model, const char *title)
{
    text_add(&TEXT_CLEARED(model->last_command), title);
    model->overlay = OVERLAY_ANSWER;
    model->scroll = 0;
}

static void show_assumptions(struct model *model)
{
    const struct review *review = project_view_of(model)->review;
    const struct {
        const char *heading;
        const struct variables *names;
    } lists[] = {{tr(model->language, "Deployment", "배포 구성"), &review->facts.deployment},
                 {tr(model->language, "Others (outage review --file)",
                     "다른 배포 구성(outage review --file)"),
                  &review->facts.other_deployments},
                 {tr(model->language, "Not matched to sources, so reviewed less",
                     "소스를 찾지 못해 일부만 검토한 앱"),
                  &review->unmatched},
                 {tr(model->language, "No route was read, so no requests simulated",
                     "경로를 읽지 못해 요청을 시뮬레이션하지 않은 앱"),
                  &review->unreached},
                 {tr(model->language, "Assumptions", "가정"), &review->assumptions},
                 {tr(model->language, "Not read", "읽지 않은 내용"), &review->facts.notes}};
    struct text to = TEXT_CLEARED(model->answer);
    text_add(&to, tr(model->language,
                     "`outage review` prints the whole report. To correct an assumption, edit "
                     "outage.lab in the project folder.\n",
                     "전체 보고서는 `outage review`로 출력합니다. 틀린 가정은 프로젝트 폴더의 "
                     "outage.lab에서 고칠 수 있습니다.\n"));
    for (size_t list = 0; list < sizeof lists / sizeof *lists; list++) {
        if (lists[list].names->count > 0)
            text_printf(&to, "\n%s:\n", lists[list].heading);
        for (uint32_t i = 0; i < lists[list].names->count; i++)
            text_printf(&to, "- %s\n", lists[list].names->rows[i].name);
    }
    show_overlay(model, tr(model->language, "Assumptions", "가정"));
}

static void show_details(struct model *model)
{
    const struct project_view *view = project_view_of(model);
    const struct review_finding *finding = &view->review->findings[view->cursor];
    char styled[ANSWER_BYTES];
    project_view_describe(&TEXT_CLEARED(styled), model, finding, true);
    ui_unstyled(model->answer, sizeof model->answer, styled);
    show_overlay(model, finding->title);
}

static void step(struct model *model, int delta)
{
    struct project_view *view = project_view_of(model);
    if (has_findings(model))
        view->cursor = step_within(view->cursor, delta, view->review->finding_count - 1);
}

static void follow_language(struct model *model)
{
    if (model->screen == &project_screen)
        show_findings(model);
}

static bool has_replay(const struct model *model)
{
    const struct project_view *view = project_view_of(model);
    return has_findings(model) && view->review->findings[view->cursor].script;
}

static bool is_search_done(const struct model *model)
{
    return project_view_of(model)->is_search_done;
}

static bool is_search_incomplete(const struct model *model)
{
    return !is_search_done(model);
}

static bool has_project(const struct model *model)
{
    return project_view_of(model)->review != NULL;
}

static const struct action keys[] = {
    {"Enter", ON_LINE, {"replay", "재현"}, .call = replay_finding, .here = has_replay},
    {"Enter", ON_LINE, {"resume", "재개"}, .call = show_findings, .here = is_search_incomplete},
    {.also = select_keys, .here = has_findings},
    {"i", ON_LINE, {"details", "상세 보기"}, .call = show_details, .here = has_findings},
    {"a", ON_LINE, {"assumptions", "가정"}, .call = show_assumptions, .here = is_search_done},
    {"Esc", ON_LINE, {"sandbox", "샌드박스"}, .call = show_world},
    {0}};
static const struct action offers[] = {{"F",
                                        ON_LINE,
                                        {"findings", "발견 항목"},
                                        .call = show_findings,
                                        .on = SHOWS_WORLD,
                                        .group = KEYS_ANALYZE,
                                        .here = has_project},
                                       {0}};
static const struct listener listener = {.closed = close_project_review,
                                         .language = follow_language};

const struct screen project_screen = {.name = "project",
                                      .bytes = sizeof(struct project_view),
                                      .shows = SHOWS_WORK,
                                      .back = TO_BELOW,
                                      .draw = project_view_draw,
                                      .keys = keys,
                                      .entry_keys = offers,
                                      .step = step,
                                      .listener = &listener};
