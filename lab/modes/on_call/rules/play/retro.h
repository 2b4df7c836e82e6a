/*
 * The retrospective of an on-call session: the timeline, the player's answers, and then the
 * alternative mitigations and the cause.
 *
 * In a script, three questions come first. Until each has been answered or skipped, everything that
 * reveals the cause stays blank: the fault in the timeline, the names of the mitigations, and the
 * author's texts. With `clock_waits`, the questions are optional and hide nothing.
 */
#ifndef LAB_MODES_ON_CALL_RULES_PLAY_RETRO_H
#define LAB_MODES_ON_CALL_RULES_PLAY_RETRO_H

#include "lab/modes/on_call/rules/play/on_call.h"
#include "lab/progress/progress.h"

#define ONCALL_QUESTIONS 3

/* These return question `i` and its answer. The answer is "" if the question is open or was
 * skipped. */
const char *oncall_retro_question(const struct oncall *oncall, uint32_t i);
const char *oncall_retro_answer(const struct oncall *oncall, uint32_t i);
/* Returns the index of the current question, or ONCALL_QUESTIONS if all are done. */
uint32_t oncall_retro_current_question(const struct oncall *oncall);
/* Answers the current question. */
void oncall_retro_write(struct oncall *oncall, const char *answer);

/* Continues simulating the player's row and the alternatives, for about `budget` events, or to
 * the end if that is 0. Returns false when all are done. */
bool oncall_retro_step(struct oncall *oncall, uint64_t budget);
/* Returns the world as it was at the first change, or else at the page. It is available only
 * between the moment when the cause is revealed and the first oncall_retro_step, and is NULL
 * otherwise. */
struct world *oncall_retro_world(struct oncall *oncall);
unsigned oncall_retro_percent(const struct oncall *oncall);

/* --- The timeline ----------------------------------------------------------------------------- */

struct oncall_timeline_entry {
    int64_t from_page_ns;
    bool is_fault;    /* The event came from the script, such as a fault or the return of power. */
    const char *text; /* "" for a fault until the questions are done. */
    /* How graph 1 or the predicted graph changed, such as "45 -> 84 %", or "". */
    const char *graph_change;
    const char *author; /* The author in the chat, or "". */
};
uint32_t oncall_list_timeline(struct oncall *oncall, struct oncall_timeline_entry *entries,
                              uint32_t max_count);

struct oncall_result {
    bool computed;                        /* The losses have been computed. */
    struct incident_losses investigation; /* From the page to the first change. */
    struct incident_losses mitigation;    /* From the first change to the end. */
    struct incident_losses
        total; /* The total since the page, which is checked against the goals. */
    /* Relative to the page, or TIME_NEVER if it did not happen. */
    uint64_t first_change_ns, recovered_ns;
    uint32_t changes, hints;
};
void oncall_result(struct oncall *oncall, struct oncall_result *result);

/* The periods before the comparison in which users were affected. Together with the player's row,
 * they add up to the whole incident. */
struct oncall_period {
    const char *label;
    struct incident_losses losses;
};
#define ONCALL_PERIODS 2
uint32_t oncall_earlier_periods(struct oncall *oncall,
                                struct oncall_period periods[ONCALL_PERIODS]);
/* Names the period of the comparison: "The 420 s after the page". */
void oncall_compared_period_add(struct oncall *oncall, struct text *to);

/* --- Comparing responses ---------------------------------------------------------------------- */

/* A row of the comparison. All rows start at the page and have the same duration. Once all are
 * computed, they are sorted with the best first. */
struct oncall_response {
    const char *description;                      /* "" until the questions are done. */
    const struct incident_mitigation *mitigation; /* NULL for the player. */
    bool is_player;
    bool known;          /* The losses have been computed. */
    bool goals_met;      /* Every goal was met. */
    bool command_failed; /* One of its commands failed. */
    struct incident_losses losses;
};
uint32_t oncall_list_responses(struct oncall *oncall, struct oncall_response *responses,
                               uint32_t max_count);
/* Appends "Missed: GOAL; GOAL", or else what a response that was only relief leaves undone. */
void oncall_missed_goals_add(const struct oncall *oncall, struct text *to,
                             const struct oncall_response *response);

/* --- Replaying with the cause known ----------------------------------------------------------- */

bool oncall_is_replay(const struct oncall *oncall); /* It follows drill_retry. */
int64_t oncall_replay_prediction(const struct oncall *oncall);
/* Like oncall_points, but for the first run. */
uint32_t oncall_first_run_points(struct oncall *oncall, uint32_t graph, uint64_t from_ns,
                                 uint64_t to_ns, struct graph_point *points, uint32_t max_count);

/* --- Formatting and saving -------------------------------------------------------------------- */

/* These append a time relative to the page, such as "+1:07" or "-0:40", and losses, such as
 * "lost 0, failed 9,044, downtime 0 s". */
void oncall_relative_time_add(struct text *to, int64_t from_page_ns);
struct grouped_digits oncall_loss_digits(int64_t number); /* A restore makes a loss negative. */
void oncall_losses_add(struct text *to, const struct incident_losses *losses,
                       enum language language);

/* Appends the retrospective as a Markdown page for the team. */
void oncall_markdown(struct oncall *oncall, struct text *to);
#define ONCALL_FILE_BYTES 96
/* Saves that page, or the file of oncall_share, under a new name in the current folder. The message
 * names the file or the error. */
void oncall_save(struct oncall *oncall, bool replay, struct text *message);

/* Saves the incident with all typed commands as a world file that replays it, in the same folder
 * as the Markdown page. */
bool oncall_share(struct oncall *oncall, char name[ONCALL_FILE_BYTES], struct error *error);

/* Stores the losses and the Markdown page in the progress file, once all losses are computed.
 * `started_ms` identifies this attempt. Times are from the caller's clock. */
bool oncall_store_progress(struct oncall *oncall, struct progress *progress, uint64_t started_ms,
                           uint64_t now_ms);
/* Gets the best stored result of oncall_get_outcome(). Returns false if there is none. */
bool oncall_find_outcome(struct progress *progress, const char *id, int64_t *outcome);

#endif
