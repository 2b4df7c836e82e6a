/*
 * A colleague's hints, and the commands of the author's responses.
 *
 * The hints are the author's questions until the player has started a correct response. They end
 * with the commands that this response still needs, so an incident declares nothing for them.
 */
#ifndef LAB_MODES_ON_CALL_RULES_PLAY_HINTS_H
#define LAB_MODES_ON_CALL_RULES_PLAY_HINTS_H

#include "lab/modes/on_call/rules/play/on_call.h"

/* Hints ignore further responses, and responses with more commands. */
#define HINT_RESPONSES_MAX 32
#define HINT_STEPS_MAX     64

struct hint_progress {
    uint64_t applied[HINT_RESPONSES_MAX]; /* A bit for each command that the player has run. */
    uint64_t stopped; /* A bit for each of the service map's components that the player stopped. */
    uint64_t restarted;    /* The same for those that the player restarted. */
    uint32_t questions;    /* The number of questions asked. */
    bool has_named_repair; /* A hint has named a setting or a command. */
};

/* --- hints.c ---------------------------------------------------------------------------------- */

void hints_request(struct oncall *oncall);
void hints_deliver_due(struct oncall *oncall); /* Delivers or offers the hints that are due. */
uint64_t hints_next_ns(const struct oncall *oncall);

/* --- repair_steps.c --------------------------------------------------------------------------- */

/* How far the player has come with one of the author's responses. */
struct repair_progress {
    unsigned started; /* The number of its settings and commands that the player has worked on. */
    /* The next setting to change and its component, if the next command changes a setting. */
    const struct parameter *setting;
    uint32_t component;
    bool has_follow_up;   /* It still has to fence a host, or to end a temporary measure. */
    bool has_lab_command; /* One of the remaining commands has no real equivalent. */
    char commands[1500];  /* The remaining commands, each in backticks after a line break. */
};
void repair_measure(struct oncall *oncall, uint32_t response, struct repair_progress *progress);
/* Returns whether the command stops a process, or all the load of a job. */
bool repair_is_stop(const struct command *command);
/* Call this after each of the player's changes has taken effect. */
void repair_record_change(struct oncall *oncall, const struct command *command);

/* Appends the lines that a player types to carry out this response, without a final line break.
 * `mitigation` may be NULL. */
void oncall_response_commands_add(const struct oncall *oncall, struct text *to,
                                  const struct incident_mitigation *mitigation);

#endif
