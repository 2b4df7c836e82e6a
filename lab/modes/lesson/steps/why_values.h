/*
 * Runs the explained scenario again with the user's own values for the settings of its `own` line.
 * Each run has its own session, so the lesson's run does not change.
 */
#ifndef LAB_MODES_LESSON_STEPS_WHY_VALUES_H
#define LAB_MODES_LESSON_STEPS_WHY_VALUES_H

#include "lab/app/model/screens.h"
#include "lab/course/lesson/learner_settings.h"

#define VALUES_RUNS_MAX     5
#define VALUES_SETTINGS_MAX 12

struct values_run {
    char line[LINE_BYTES]; /* "set orders rate=500/s; set redis-1 fsync=2s" */
    struct value result;
};

struct values {
    const struct lesson *lesson; /* The lesson and the act that the other members belong to. */
    uint32_t act;
    struct values_run original; /* The run with the lesson's own values. */
    bool original_known;
    /* The definition of the metric that the runs measure, or NULL. */
    const struct metric *metric;
    struct values_run runs[VALUES_RUNS_MAX]; /* The newest is last. */
    uint32_t count, total;         /* The number of runs kept, and the number of runs made. */
    char pending_line[LINE_BYTES]; /* The line that is running. */

    struct values_setting {
        char component[2 * NAME_BYTES], name[NAME_BYTES], original[NAME_BYTES];
        struct field field;
    } settings[VALUES_SETTINGS_MAX];
    uint32_t setting_count, selected;
    bool edited; /* The selected value has been typed into, so a key no longer replaces it. */
};

extern const struct screen values_screen;

static inline struct values *values_of(const struct model *model)
{
    return screen_state(model, &values_screen);
}

/* Returns whether the current act has an `own` line. */
bool values_are_available(const struct model *model);
/* Reads the lesson's values, unless it has done so for this act.  On failure, the message says why.
 */
bool values_load(struct model *model);
/* Returns whether values_load() has succeeded in the open lesson, even if in an earlier act. */
bool values_are_loaded(const struct model *model);
struct own values_own(const struct model *model);
/* Runs a line. Returns false after setting an error message, or if the run continues as a long
 * task. */
bool values_run(struct model *model, const char *line);

/* Returns the question that the runs answer, or else the description of their metric. */
const char *values_subject(const struct model *model);
void values_append_result(struct text *to, const struct model *model, const struct value *result);
/* Appends the settings of a line that differ from the lesson's: "rate=300/s fsync=2s". */
void values_append_changes(struct text *to, const struct model *model, const char *line);
/* Returns false if this person made no guess at what the runs measure. */
bool values_get_guess(const struct model *model, uint32_t person, struct value *guess);

void values_show(struct model *model);

#endif
