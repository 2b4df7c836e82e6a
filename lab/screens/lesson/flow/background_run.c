/* Runs a hidden session to its end as a long task. See background_run.h. */
#include "lab/screens/lesson/flow/background_run.h"

#include <stdlib.h>
#include <string.h>

#include "lab/app/clock/task.h"
#include "lab/output/report/spof.h"

struct background_run {
    struct session *session;
    uint64_t end_ns;
    bool searches;
    struct session_search *search; /* The SPOF search, which starts after the run ends. */
    background_run_then *then;
};

bool background_run_has_ended(const struct session *session)
{
    return session && session_state(session) != SESSION_FAILED &&
           session_state(session) != SESSION_OVER;
}

static bool step(struct model *model, void *state)
{
    struct background_run *aside = state;
    (void)model;
    if (aside->search)
        return session_search_step(aside->search, TASK_EVENTS, &(struct error){0}) == SPOF_MORE;
    if (!session_approach(aside->session, aside->end_ns, TASK_EVENTS))
        return true;
    if (background_run_has_ended(aside->session))
        session_finish(aside->session, aside->end_ns);
    if (aside->searches && background_run_has_ended(aside->session))
        aside->search = session_search_open(aside->session, 0);
    return aside->search != NULL;
}

static void end(struct model *model, void *state, enum task_outcome how)
{
    struct background_run *aside = state;
    if (aside->search)
        session_search_close(aside->search);
    if (how != TASK_DROPPED)
        aside->then(model, how == TASK_DONE ? aside->session : NULL);
    session_close(aside->session);
    free(aside);
}

void background_run_run(struct model *model, struct session *session, const char *metric,
                        background_run_then *then)
{
    static const struct long_task task = {.step = step, .end = end, .keeps_keys = true};
    struct background_run *aside =
        model->slices && background_run_has_ended(session) ? malloc(sizeof *aside) : NULL;
    if (!aside) {
        if (background_run_has_ended(session))
            session_finish(session, TIME_NEVER);
        then(model, session);
        session_close(session);
        return;
    }
    *aside =
        (struct background_run){.session = session,
                                .end_ns = session_usual_end(session),
                                .searches = metric && metric_name_of(metric).scope == OWNER_SEARCH,
                                .then = then};
    model_tell(model, "%s", tr(model->language, "Running...", "실행 중..."));
    task_begin(model, &task, aside);
}
