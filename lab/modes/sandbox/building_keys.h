/* Declares the keys that edit the sandbox's system: a, e, c, Del, u and w. */
#ifndef LAB_MODES_SANDBOX_BUILDING_KEYS_H
#define LAB_MODES_SANDBOX_BUILDING_KEYS_H

#include "lab/app/model/screens.h"

extern const struct action building_keys[];
/* Handles `save` and `add` at the prompt, and asks before unsaved work is closed. */
extern const struct listener building_listener;

#endif
