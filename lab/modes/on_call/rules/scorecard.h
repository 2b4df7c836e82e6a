/*
 * Follows one response to an incident from the page on, and measures its result.
 *
 * The simulator counts only the requests that were sent. The scorecard also counts as failed the
 * requests that the response kept a client from sending, and those that skipped their work.
 */
#ifndef LAB_MODES_ON_CALL_RULES_SCORECARD_H
#define LAB_MODES_ON_CALL_RULES_SCORECARD_H

#include "lab/modes/on_call/rules/incident.h"

/* The bits of incident_losses.defects. */
enum incident_defect {
    DEFECT_MONITOR = 1 << 0, /* The monitor is down or cut off. */
    DEFECT_RULES = 1 << 1,   /* A paging alert is silenced, edited or removed. */
    DEFECT_ALERT = 1 << 2,   /* A paging alert is active. */
    DEFECT_WORK = 1 << 3,    /* Requests no longer do their original work. */
    DEFECT_TRAFFIC = 1 << 4, /* The response stopped or throttled a client. */
    DEFECT_CLIENT = 1 << 5   /* The first client is not served. The others have the higher bits. */
};
#define DEFECTS_MONITORING ((uint64_t)DEFECT_MONITOR | DEFECT_RULES)

struct scorecard;

/* `session` is at the page. The other functions take that session or a copy of it. */
struct scorecard *scorecard_open(const struct incident *incident, struct session *session);
struct scorecard *scorecard_copy(const struct scorecard *scorecard);
void scorecard_close(struct scorecard *scorecard); /* Accepts NULL. */

/* Accounts for the time since the previous call, which should be about a second. */
void scorecard_observe(struct scorecard *scorecard, struct session *session);
/* Observes if a second has passed, and returns when the next observation is due. */
uint64_t scorecard_observe_when_due(struct scorecard *scorecard, struct session *session);
/* Works like session_advance, and observes each second. */
bool scorecard_advance(struct scorecard *scorecard, struct session *session, uint64_t until_ns,
                       uint64_t budget);
/* Works like session_command, for a command of the response. */
bool scorecard_command(struct scorecard *scorecard, struct session *session,
                       const struct command *command, struct error *error);
/* Returns DEFECT_WORK, DEFECT_TRAFFIC and DEFECT_RULES, if the commands have caused them. */
uint64_t scorecard_violations(const struct scorecard *scorecard, struct session *session);
/* Measures the losses since the page, and the goals that would be unmet if this were the end. */
void scorecard_measure(struct scorecard *scorecard, struct session *session,
                       struct incident_losses *losses);

/* --- goals.c ---------------------------------------------------------------------------------- */

/* Every incident has two standard goals after the author's: serving all requests, and monitoring.
 */
#define SCORECARD_STANDARD_GOALS 2
/* `index` is below the incident's goal_count + SCORECARD_STANDARD_GOALS. */
bool scorecard_goal_met(const struct incident *incident, uint32_t index,
                        const struct incident_losses *losses);
void scorecard_goal_add(struct text *to, const struct incident *incident, uint32_t index,
                        enum language language);
bool scorecard_passes(const struct incident *incident, const struct incident_losses *losses);
/* Returns whether result `a` ranks strictly above `b`. */
bool scorecard_prefers(const struct incident *incident, const struct incident_losses *a,
                       const struct incident_losses *b);

#endif
