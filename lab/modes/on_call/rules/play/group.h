/*
 * Playing an incident as a group: the participants, their chat lines, their predictions, and who
 * did what.
 */
#ifndef LAB_MODES_ON_CALL_RULES_PLAY_GROUP_H
#define LAB_MODES_ON_CALL_RULES_PLAY_GROUP_H

#include "lab/modes/on_call/rules/play/on_call.h"

#define ONCALL_GROUP_MAX  4
#define ONCALL_NAME_BYTES 64

struct oncall_group {
    char names[ONCALL_GROUP_MAX][ONCALL_NAME_BYTES];
    uint32_t count;
    uint32_t rotations; /* The number of times that the roles have rotated. */
    bool is_active; /* If false, the names are only remembered, and one person is playing alone. */
};
struct oncall_group *oncall_group(struct oncall *oncall); /* Survives drill_retry. */
void oncall_group_join(struct oncall_group *group, const char *name);
/* Returns the person who currently has this role, or "" if there is no group. In a group of two,
 * one person has two roles. */
const char *oncall_role_person(const struct oncall *oncall, enum oncall_role role);

/* --- Chat lines ------------------------------------------------------------------------------- */

enum oncall_line {
    ONCALL_LINE_SMALL_TALK,
    ONCALL_LINE_NOTE,
    ONCALL_LINE_PREDICTION,
    ONCALL_LINE_COMMAND
};
uint32_t oncall_chat_queued_count(const struct oncall *oncall);

/* --- Predictions (repair_predictions.c) ------------------------------------------------------- */

enum oncall_outcome { ONCALL_OPEN, ONCALL_CORRECT, ONCALL_INCORRECT };
struct oncall_prediction {
    char author[ONCALL_NAME_BYTES]; /* "" for the person at the keyboard. */
    uint32_t graph;                 /* 1 to 4, or 0 for "not sure". */
    uint32_t entry_index;           /* The transcript index of the command. */
    /* The prediction is right if the graph was normal one minute after the change took effect. */
    enum oncall_outcome outcome;
};
/* Gets the predictions on the pending change, and returns their number. */
uint32_t oncall_open_predictions(const struct oncall *oncall,
                                 const struct oncall_prediction **predictions);
/* Returns a bit for each graph that can be chosen in a prediction now. The lowest bit is graph
 * 1. */
unsigned oncall_predictable_graphs(const struct oncall *oncall);

/* --- The retrospective (outcome_summary.c) ---------------------------------------------------- */

/* Returns the person who should answer this question, or who did, or "" if nobody is named. */
const char *oncall_retro_writer(const struct oncall *oncall, uint32_t question);
/* Returns the question that a line answers: the one with its number ("2. the log"), the one
 * assigned to its author, or the next unanswered one. Returns ONCALL_QUESTIONS if none is left. */
uint32_t oncall_retro_match_question(const struct oncall *oncall, const char *author,
                                     const char **answer);
void oncall_retro_write_as(struct oncall *oncall, uint32_t question, const char *author,
                           const char *answer);
/* Appends how the incident ended, and remarks on fragile settings. The alternatives must have been
 * simulated first. */
void oncall_verdict_add(struct oncall *oncall, struct text *to);
/* Returns the minutes until it was resolved, including undone ones, ONCALL_ESCALATED, or 0 if it
 * did not fully recover. */
#define ONCALL_ESCALATED (-1)
int oncall_get_outcome(struct oncall *oncall);
/* Appends lines on who first saw the cause, how many commands each person typed, and whose
 * predictions were right. */
void oncall_credits_add(struct oncall *oncall, struct text *to);
/* Appends remarks that clarify the table and the alerts, one per line. */
void oncall_remarks_add(struct oncall *oncall, struct text *to);

#endif
