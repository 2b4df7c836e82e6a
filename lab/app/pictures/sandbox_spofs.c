/* Finds the single points of failure in the background. See sandbox_spofs.h. */
#include "lab/app/pictures/sandbox_spofs.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "lab/app/clock/task.h"
#include "lab/app/model/screens.h"
#include "lab/app/model/variants.h"
#include "lab/base/files/alloc.h"
#include "lab/world_edit/world_writer.h"
#include "lab/output/report/spof.h"

/* By then, replicas have synchronized and Sentinels know each other. */
#define SPOF_MARKS_FAULT_NS (30 * SECOND_NS)

struct spof_marks {
    char *script; /* The system that is searched. It is NULL while the marks are off. */
    struct spof *result;
    struct spof_search *search; /* NULL once it has ended. */
    struct spof_options options;
    bool has_failed;
    struct error error;
};

static struct spof_marks *get_spof_marks(const struct model *model)
{
    static const struct state_type type = {sizeof(struct spof_marks)};
    return model_state(model, &type);
}

bool spof_marks_are_enabled(const struct model *model)
{
    return get_spof_marks(model)->script != NULL;
}

void spof_marks_clear(struct model *model)
{
    struct spof_marks *marks = get_spof_marks(model);
    if (marks->search)
        spof_search_close(marks->search);
    free(marks->result);
    free(marks->script);
    *marks = (struct spof_marks){0};
    model->redraw = true;
}

void spof_marks_start_search(struct model *model)
{
    struct spof_marks *marks = get_spof_marks(model);
    spof_marks_clear(model);
    marks->script = world_writer_write(model->session, twins_focus(model), true);
    marks->result = xcalloc(1, sizeof *marks->result);
    marks->options = (struct spof_options){.language = model->language,
                                           .file = model->file,
                                           .settle_ns = SPOF_SETTLE_NS,
                                           .taken_ns = SPOF_MARKS_FAULT_NS};
    marks->search = spof_search_open(marks->result, marks->script, strlen(marks->script),
                                     &marks->options, &marks->error);
    marks->has_failed = !marks->search;
}

void spof_marks_refresh(struct model *model)
{
    if (!spof_marks_are_enabled(model))
        return;
    char *script = world_writer_write(model->session, twins_focus(model), true);
    if (strcmp(script, get_spof_marks(model)->script) != 0)
        spof_marks_start_search(model);
    free(script);
}

bool spof_marks_advance_search(struct model *model)
{
    struct spof_marks *marks = get_spof_marks(model);
    uint32_t done_before = 0, done = 0;
    /* Other screens, such as Find the limit, need the time for their own work. */
    if (!marks->search || !(model->screen->shows & SHOWS_WORLD))
        return false;
    assert(marks->script && marks->result && !marks->has_failed);
    spof_search_runs(marks->search, &done_before);
    enum spof_step step = spof_search_step(marks->search, TASK_EVENTS, &marks->error);
    spof_search_runs(marks->search, &done);
    model->redraw |= step != SPOF_MORE || done != done_before;
    if (step == SPOF_MORE)
        return true;
    spof_search_close(marks->search);
    marks->search = NULL;
    marks->has_failed = step == SPOF_FAILED;
    return false;
}

bool spof_marks_include_component(const struct model *model, const char *name)
{
    const struct spof_marks *marks = get_spof_marks(model);
    if (!marks->script || marks->search || marks->has_failed)
        return false;
    for (uint32_t i = 0; i < marks->result->count; i++)
        if (strcmp(marks->result->parts[i].name, name) == 0)
            return marks->result->parts[i].spof;
    return false;
}

void spof_marks_append_status(struct text *to, const struct model *model)
{
    const struct spof_marks *marks = get_spof_marks(model);
    const struct spof *result = marks->result;
    enum language language = model->language;
    uint32_t done = 0;
    if (marks->search) {
        uint32_t runs = spof_search_runs(marks->search, &done);
        spof_progress(to, done, runs, language);
    } else if (marks->has_failed) {
        error_add(to, &marks->error, language);
    } else if (result->untouched == SPOF_UNKNOWN || result->untouched < SPOF_AVAILABILITY) {
        text_add(to, tr(language, "Finding single points of failure needs requests that succeed.",
                        "단일 장애 지점을 찾으려면 성공하는 요청이 있어야 합니다."));
    } else if (result->spofs == 0) {
        text_add(to, tr(language, "This system has no single point of failure.",
                        "이 시스템에는 단일 장애 지점이 없습니다."));
    } else {
        text_add(to, tr(language, "Single points of failure (SPOF)", "단일 장애 지점(SPOF)"));
        for (uint32_t i = 0, listed = 0; i < result->count; i++)
            if (result->parts[i].spof)
                text_printf(to, "%s%s", listed++ ? ", " : ": ", result->parts[i].name);
    }
}
