/* What the old screens of Why, Fix and meetings still need. Each section goes with its screens. */
#ifndef LAB_SCREENS_LESSON_FLOW_LEGACY_H
#define LAB_SCREENS_LESSON_FLOW_LEGACY_H


/* --- Shared by the old screens ---------------------------------------------------------------- */

#define LEGACY_FLOW                                                                                \
    bool shown;                                                              \
    char saw[LINE_BYTES];
#define flow_lock(model)                                                                           \
    (flow_lock_guess(model, flow_of(model)->person) ? flow_submit(model) : (void)0)
#define flow_figure_now(model, name, value) session_figure((model)->session, name, value)
#define live_stage_take                     flow_stage
#define metric_words(model, name)           metric_words_in(model, &ended_of(model)->look, name)

#endif
