/* What the old screens of Why, Fix and meetings still need. Each section goes with its screens. */
#ifndef LAB_SCREENS_LESSON_FLOW_LEGACY_H
#define LAB_SCREENS_LESSON_FLOW_LEGACY_H

/* --- Fix -------------------------------------------------------------------------------------- */

#define LESSON_GOALS 8
#define PRICES_MAX   4
struct goal_state {
    bool known, met;
    bool counting;      /* the store that has to say it does not answer */
    uint64_t failed_ns; /* since when it is not met any more; 0 it always was, or never */
    char now[48];
    struct value value;
    struct goal_case { /* of the file's variants; "": it is not about this one */
        bool met;
        char now[24];
    } cases[VARIANTS_MAX];
};

/* What a way to meet the goals costs. */
struct price_state {
    bool known;
    struct value value;
};

#define LEGACY_FIX                                                                                 \
    uint32_t hints;                                                                                \
    bool revealed, passed, tried, looking, leaving, cheaper;                                       \
    struct price_state prices[PRICES_MAX], at_first[PRICES_MAX];                                   \
    struct goal_state goals[LESSON_GOALS];                                                         \
    char watched_with[LINE_BYTES];
void flow_check_goals(struct model *model);
const char *flow_reason(const struct model *model);
bool flow_failure(const struct model *model, uint64_t *time_ns);
void flow_see_failure(struct model *model);
void flow_goals(struct model *model);
bool flow_goal_of_many(const char *condition);
void flow_again(struct model *model, bool keep_changes);
void flow_undo(struct model *model);
bool flow_waits_for_run(const struct model *model);
void flow_begin_for(struct model *model, const char *line);
void flow_changed(struct model *model, const char *line);
void flow_reveal(struct model *model);
void flow_script_start(struct model *model, uint64_t fault_ns);
void flow_pace_vary(struct model *model);
void flow_put_off(struct model *model);
void flow_act(struct model *model, const char *line);
uint32_t flow_hints(const struct model *model);
const char *flow_hint(const struct model *model, uint32_t at);

/* --- Shared by the old screens ---------------------------------------------------------------- */

#define LEGACY_FLOW                                                                                \
    LEGACY_FIX bool shown;                                                              \
    char saw[LINE_BYTES];
#define flow_lock(model)                                                                           \
    (flow_lock_guess(model, flow_of(model)->person) ? flow_submit(model) : (void)0)
#define flow_figure_now(model, name, value) session_figure((model)->session, name, value)
#define live_stage_take                     flow_stage
#define metric_words(model, name)           metric_words_in(model, &ended_of(model)->look, name)

#endif
