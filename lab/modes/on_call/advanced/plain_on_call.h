/* Runs the line-based on-call mode, for screen readers, pipes and scripts. */
#ifndef LAB_MODES_ON_CALL_ADVANCED_PLAIN_ON_CALL_H
#define LAB_MODES_ON_CALL_ADVANCED_PLAIN_ON_CALL_H

#include "lab/modes/on_call/rules/play/retro.h"

/* The player's language, the store for results (NULL if they are not saved), and the wall clock. */
struct plain_player {
    enum language language;
    struct progress *progress;
    uint64_t (*wall_ms)(void);
};

/* Plays the incident on standard input and output, and returns the exit status. The world's
 * clock advances only by the time that commands take and by `wait`, so the same input produces
 * the same output. */
int plain_on_call_run(struct oncall *oncall, const struct plain_player *player);

/* For internal use. Prints a prompt and reads a line. Returns false at the end of the input or
 * on `quit`. */
bool plain_on_call_read(const char *prompt, char *line, size_t bytes);
void plain_on_call_print_section(const struct oncall *oncall, enum incident_section section);
/* Runs the retrospective: the questions, the alternative responses and the root cause. Returns
 * true if the player retries the same incident. */
bool plain_on_call_retro(struct oncall *oncall, const struct plain_player *player,
                         uint64_t started_ms);

#endif
