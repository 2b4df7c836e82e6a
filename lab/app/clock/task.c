/* Runs long tasks in time slices. See task.h. */
#include "lab/app/clock/task.h"

#include "lab/app/clock/drive.h"

void task_begin(struct model *model, const struct long_task *task, void *state)
{
    task_end(model, TASK_DROPPED);
    drive_play(model, false);
    model->busy.task = task;
    model->busy.state = state;
    model->redraw = true;
    while (!model->slices && task_step(model))
        ;
}

bool task_step(struct model *model)
{
    if (task_is_on(model) && !model->busy.task->step(model, model->busy.state))
        task_end(model, TASK_DONE);
    return task_is_on(model);
}

void task_end(struct model *model, enum task_outcome outcome)
{
    const struct long_task *task = model->busy.task;
    if (!task)
        return;
    model->busy.task = NULL;
    if (outcome != TASK_DONE)
        model->busy.ahead_count = 0;
    if (outcome != TASK_DROPPED)
        model_tell(model, "%s",
                   outcome == TASK_DONE             ? ""
                   : model->language == LANGUAGE_KO ? "중단했습니다."
                                                    : "Stopped.");
    task->end(model, model->busy.state, outcome);
}

static void press_stop(struct model *model)
{
    task_end(model, TASK_STOPPED);
}

const struct action task_keys[] = {{"Esc", ON_LINE, {"stop", "중단"}, .call = press_stop}, {0}};
