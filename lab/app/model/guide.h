/*
 * A guide, such as a lesson, controls the open world's clock and protects the answers to its
 * questions. The sandbox has no guide.
 */
#ifndef LAB_APP_GUIDE_H
#define LAB_APP_GUIDE_H

#include "lab/app/model/model.h"

struct canvas;
struct frame_context;

enum guided_run {
    GUIDED_NONE,         /* The user controls the clock. */
    GUIDED_BEFORE_FAULT, /* A run is in progress, and its fault has not happened yet. */
    GUIDED_AFTER_FAULT   /* The run's fault has happened. */
};

struct guide {
    enum guided_run (*get_run_state)(const struct model *model);
    /* Returns the latest time at which `turn` must be called. */
    uint64_t (*due_ns)(const struct model *model);
    /* Returns the time of the fault in the run being watched, or 0 if there is none. */
    uint64_t (*fault_ns)(const struct model *model);
    /* Performs any step that is due, and returns true if there was one. */
    bool (*turn)(struct model *model);
    void (*idle)(struct model *model); /* Called when no more events will ever happen. */
    /* Returns true if the clock has reached a question's fault. */
    bool (*halts)(struct model *model);
    /* Called once the clock has stopped there, to ask the question. */
    void (*halted)(struct model *model);

    /* Called before variants are created. Returns false to refuse. */
    bool (*forks)(struct model *model, const char *line);
    /* Called after the user has run this command. */
    void (*on_command)(struct model *model, const char *line);

    bool (*is_asking)(const struct model *model); /* Returns true while a guess is open. */
    /* Returns the metric that answers the question, or NULL. */
    const char *(*metric)(const struct model *model);
    const struct metric_name *(*explained_metric)(
        const struct model *model); /* Returns that metric while it is being explained. */
    /* Returns the word for what the clients send, or NULL for the default. */
    const char *(*unit)(const struct model *model);
    /* In --plain, offers the guide a line that was typed at any question. The last argument is
     * true if single letters are not answers there. Returns true if the guide handled the line. */
    bool (*handle_plain_line)(struct model *model, const char *line, bool allows_shortcuts);
    /* Fills in the frame with the guide's own picture. */
    void (*prepare_frame)(struct frame_context *frame, const struct model *model);
    /* Prepares the lesson for its card on the home screen. */
    void (*prepare_preview)(struct model *model);
};

static inline enum guided_run guided_run(const struct model *model)
{
    return model->guide ? model->guide->get_run_state(model) : GUIDED_NONE;
}

static inline bool guide_is_asking(const struct model *model)
{
    return model->guide && model->guide->is_asking(model);
}

static inline void guide_changed(struct model *model, const char *line)
{
    if (model->guide)
        model->guide->on_command(model, line);
}

#endif
