/* The row of the On call list and the advanced incidents in the table of modes. */
#ifndef LAB_MODES_ON_CALL_MODE_H
#define LAB_MODES_ON_CALL_MODE_H

#include "lab/app/model/mode.h"

extern const struct mode on_call_mode;

/* Plays an incident. Without a name, lists the incidents. */
int on_call_command(int argc, char **argv, const struct launcher *launcher);
/* Plays an advanced incident with --plain. A seed of 0 selects the incident's own. */
int on_call_play_plain(const char *name, uint64_t seed, enum language language);

#endif
