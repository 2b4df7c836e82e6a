/* The on-call mode as lines: for a reader, a pipe, a script. */
#ifndef LAB_APP_PLAIN_PLAIN_ON_CALL_H
#define LAB_APP_PLAIN_PLAIN_ON_CALL_H

#include "lab/course/incident/play/retro.h"

/* Who plays: the language, where nights are kept (NULL: nowhere) and the program's clock. */
struct plain_player {
    enum language language;
    struct progress *progress;
    uint64_t (*wall_ms)(void);
};

/* Plays the call on standard input and output.  The world's clock follows what the commands cost,
 * and `wait`: the same lines give the same bytes.  The exit status. */
int plain_call(struct oncall *oncall, const struct plain_player *player);

/* Inside: reads a line after a prompt; false at the end of the input, or `quit`. */
bool plain_on_call_read(const char *prompt, char *line, size_t bytes);
void plain_on_call_part(const struct oncall *oncall, enum incident_part part);
/* The questions, the ways, the cause.  True: the same night again. */
bool plain_on_call_retro(struct oncall *oncall, const struct plain_player *player,
                         uint64_t started_ms);

#endif
