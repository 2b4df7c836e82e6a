/* A lesson that is read again while it is open. */
#include "lab/modes/lesson/flow/reload.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "lab/course/path/home.h"
#include "lab/app/open/open.h"
#include "lab/modes/lesson/flow/flow.h"
#include "lab/modes/lesson/flow/review.h"
#include "lab/course/lesson/run.h"

static const char *const files[] = {"world.lab", "en.md", "ko.md"};
#define FILES (sizeof files / sizeof files[0])

/* The folder of a lesson, without a slash at its end. */
static void folder_of(const struct lesson *lesson, char *to, size_t bytes)
{
    size_t length = strlen(lesson->world_path) - strlen("/world.lab");
    snprintf(to, bytes, "%.*s", (int)length, lesson->world_path);
}

bool reload_watched(const struct model *model, uint32_t i, char *path, size_t bytes)
{
    uint32_t lesson = i / FILES;
    char folder[4096];
    if (lesson >= home_of(model)->lesson_count)
        return false;
    folder_of(home_of(model)->lessons[lesson], folder, sizeof folder);
    snprintf(path, bytes, "%s/%s", folder, files[i % FILES]);
    return true;
}

/* --- what became of the open lesson ----------------------------------------------------------- */

/* The same questions in the same acts: guesses keep their places. */
static bool asks_the_same(const struct lesson *a, const struct lesson *b)
{
    const struct lesson_text *x = &a->text[LANGUAGE_EN], *y = &b->text[LANGUAGE_EN];
    if (x->question_count != y->question_count)
        return false;
    for (uint32_t i = 0; i < x->question_count; i++) {
        const struct question *p = &x->questions[i], *q = &y->questions[i];
        if (strcmp(p->name, q->name) != 0 || p->form != q->form || p->part != q->part)
            return false;
        for (unsigned c = 0; c < LESSON_CHOICES; c++)
            if (!p->choices[c] != !q->choices[c])
                return false;
    }
    return true;
}

static bool same_script(const struct model *model, const struct lesson *a, const struct lesson *b)
{
    const struct flow *flow = flow_of(model);
    char *before = lesson_script(a, flow->scene, flow->scene_part, 0);
    char *now = lesson_script(b, flow->scene, flow->scene_part, 0);
    bool same = before && now && strcmp(before, now) == 0;
    free(before);
    free(now);
    return same;
}

/* Guesses stay as long as the questions do. A run is repeated, since its text may name new
 * metrics. */
static void show_reloaded(struct model *model, uint32_t index, const struct lesson *old)
{
    struct flow *flow = flow_of(model);
    struct lesson *lesson = home_of(model)->lessons[index];
    uint32_t scroll = model->scroll;
    if (flow->mode == FLOW_REVIEW) { /* A review that was answered counts only once. */
        if (flow->locked[0] || !lesson_review_open(model, index))
            model_home(model);
        return;
    }
    if (!asks_the_same(old, lesson)) {
        flow_open_group(model, index, flow->group);
        return;
    }
    flow->scene_open = same_script(model, old, lesson);
    flow->lesson = lesson;
    flow_hide(model); /* The hidden names pointed into the old lesson. */
    if (flow->step == STEP_EXPLAIN || (flow->step == STEP_WATCH && flow->ended))
        flow_step_after_run(model, flow->step);
    else if (!flow->scene_open || flow->step > STEP_EXPLAIN || flow->step == STEP_TRY)
        flow_resume(model, flow->step);
    model->scroll = scroll;
}

/* --- reading ---------------------------------------------------------------------------------- */

static bool is_of(const struct lesson *lesson, const char *path)
{
    char folder[4096];
    folder_of(lesson, folder, sizeof folder);
    size_t bytes = strlen(folder);
    return strncmp(folder, path, bytes) == 0 && path[bytes] == '/' &&
           !strchr(path + bytes + 1, '/');
}

/* Its world can be built; else why not, with its place. */
static bool can_be_built(const struct model *model, const struct lesson *lesson, struct text *why)
{
    struct lesson_run run = {
        .script = lesson->world, .file = lesson->world_path, .language = model->language};
    struct error error;
    struct session *session = lesson_run_built(&run, &error);
    bool built = session && session_state(session) != SESSION_FAILED;
    if (!session)
        language_error(why, run.file, NULL, &error, model->language);
    else if (!built)
        language_error(why, run.file, session_failed_command(session), session_error(session),
                       model->language);
    session_close(session);
    return built;
}

/* The old version stays; the place is said from the lesson's folder on. */
static void say_stale(struct model *model, const char *folder, const char *why)
{
    const char *name = strrchr(folder, '/');
    size_t bytes = name ? (size_t)(name + 1 - folder) : 0;
    snprintf(model->stale, sizeof model->stale, "%s",
             strncmp(why, folder, bytes) == 0 ? why + bytes : why);
    model->redraw = true;
}

static void read_again(struct model *model, uint32_t at, const char *path)
{
    struct lesson *was = home_of(model)->lessons[at];
    char folder[4096], why[sizeof model->stale];
    struct text words = TEXT_CLEARED(why);
    folder_of(was, folder, sizeof folder);
    struct lesson *now = lesson_open(folder, model->language, &words);
    if (!now || !can_be_built(model, now, &words)) {
        lesson_close(now);
        say_stale(model, folder, why);
        return;
    }
    model->stale[0] = 0;
    now->number = was->number;
    home_of(model)->lessons[at] = now;
    struct flow *suspended = &lessons_of(model)->sandbox.flow;
    if (flow_of(model)->lesson == was)
        show_reloaded(model, at, was);
    if (suspended->lesson == was && asks_the_same(was, now) && suspended->mode == FLOW_LESSON)
        suspended->lesson = now;
    else if (suspended->lesson == was)
        model_home(model);
    lesson_close(was);
    if (!model->message[0])
        model_tell(model, "%s: %s", strrchr(path, '/') + 1,
                   tr(model->language, "reloaded", "다시 읽었습니다"));
}

void reload_file(struct model *model, const char *path)
{
    for (uint32_t i = 0; i < home_of(model)->lesson_count; i++)
        if (is_of(home_of(model)->lessons[i], path)) {
            model->message[0] = 0;
            read_again(model, i, path);
            return;
        }
}
