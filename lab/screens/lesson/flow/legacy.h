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

/* --- Meetings --------------------------------------------------------------------------------- */

#define MEETING_LESSONS 3
#define PAUSES_MAX      8
/* Before a meeting. */
struct choosing {
    uint32_t cursor, person; /* whose name is open */
    uint32_t people, lesson_count;
    char names[PEOPLE_MAX][SAVED_NAME_BYTES];
    uint32_t lessons[MEETING_LESSONS]; /* places in the list, in their order */
    bool played[HOME_LESSONS];         /* in an earlier meeting */
};

/* What a lesson of a meeting came to. */
struct meeting_result {
    bool known;
    uint32_t question;
    int64_t number, guesses[PEOPLE_MAX];
    bool guessed[PEOPLE_MAX];
    int64_t first[PEOPLE_MAX];              /* before the second guess */
    char marks[PEOPLE_MAX + 1][LINE_BYTES]; /* of a map: each guess, and last what was counted */
    char sentences[PEOPLE_MAX][LINE_BYTES];
};

struct meeting {
    uint64_t started_ms; /* 0: none is under way */
    uint64_t now_ms;     /* the program's clock as it was looked at last */
    uint32_t number;     /* of the last one that ended; 0: it was not kept */
    uint64_t took_ms;    /* the last one, when it is over */
    bool on;             /* the open lesson is its question; else it is left, half done */
    enum language language;
    uint32_t people, lesson_count;
    char names[PEOPLE_MAX][SAVED_NAME_BYTES];
    char lessons[MEETING_LESSONS][SAVED_LESSON_BYTES];
    uint32_t at; /* the question that is under way; lesson_count: all are through */
    struct saved_pause pauses[PAUSES_MAX];
    uint32_t pause_count;
    char sentences[PEOPLE_MAX][LINE_BYTES]; /* of this question */
    uint32_t person;                        /* whose sentence is open */
    const struct screen *noting_from;       /* the field that a note left open, and its line */
    struct field noting_over;
    struct choosing choosing;
    struct meeting_result results[MEETING_LESSONS]; /* when it is over */
    char saved_as[64];                              /* its page; "" not saved yet */
};

#define LEGACY_LESSONS    struct meeting meeting;
#define meeting_of(model) (&lessons_of(model)->meeting)
#define LEGACY_SCRIPT     enum { CALL_NONE, CALL_AHEAD, CALL_ASKED } call;
bool flow_differ(const struct model *model, uint32_t question);
bool flow_offer_second(struct model *model);
void flow_second(struct model *model);
bool flow_keeps_first(struct model *model);
bool flow_toward(const struct model *model, uint32_t question, uint32_t person);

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
