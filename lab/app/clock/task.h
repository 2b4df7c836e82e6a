/*
 * Runs long tasks in time slices, so that the main loop keeps drawing and reading keys, and Esc can
 * stop the task. The world is paused meanwhile, and other keys are dropped or queued.
 *
 *     static const struct long_task task = {.step = search_step, .end = search_end};
 *     task_begin(model, &task, search);
 */
#ifndef LAB_APP_TASK_H
#define LAB_APP_TASK_H

#include "lab/app/model/actions.h"

#define TASK_SLICE_NS (50 * MS_NS) /* Wall-clock time before control returns to the loop. */
#define TASK_EVENTS   2000         /* This many events take a few milliseconds. */

enum task_outcome {
    TASK_DONE,
    TASK_STOPPED, /* The user pressed Esc. */
    TASK_DROPPED  /* The world was closed or another task began, so only memory must be freed. */
};

struct long_task {
    /* Processes about TASK_EVENTS events, and may report progress. Returns true if work remains. */
    bool (*step)(struct model *model, void *state);
    /* Called once. It frees the state, and may start another task. */
    void (*end)(struct model *model, void *state, enum task_outcome outcome);
    bool keeps_keys; /* Queues typed keys until the task ends. This is meant for short tasks. */
};

/* Without a main loop (model->slices), the task runs to completion immediately. */
void task_begin(struct model *model, const struct long_task *task, void *state);
bool task_step(struct model *model); /* Returns true if work remains. */
void task_end(struct model *model, enum task_outcome outcome);

static inline bool task_is_on(const struct model *model)
{
    return model->busy.task != NULL;
}

extern const struct action task_keys[];

#endif
