/* Connects an on-call session to its scorecard: the goals that the player sees, and the changes. */
#ifndef LAB_MODES_ON_CALL_RULES_PLAY_VERDICT_H
#define LAB_MODES_ON_CALL_RULES_PLAY_VERDICT_H

#include "lab/modes/on_call/rules/scorecard.h"
#include "lab/modes/on_call/rules/play/on_call.h"

#define ONCALL_GOALS_MAX (INCIDENT_GOALS + SCORECARD_STANDARD_GOALS)

struct oncall_goal {
    char text[300];
    bool met; /* The player's result, once the comparison is done and the cause is revealed. */
};
/* Lists the goals. The author's conditions would reveal the cause, so one general goal replaces
 * them until the retrospective's questions are done. */
uint32_t oncall_list_goals(const struct oncall *oncall, struct oncall_goal goals[ONCALL_GOALS_MAX]);

/* Runs one of the player's changes, and warns if it works against a standard goal. */
bool comparison_run_change(struct oncall *oncall, const struct command *command,
                           struct error *error);
/* Returns for how long after the page the alternatives are simulated. */
uint64_t comparison_alternatives_ns(const struct oncall *oncall);

#endif
