/* The row of the sandbox, which opens any world or shared run, in the table of modes. */
#ifndef LAB_SCREENS_WORLD_MODE_H
#define LAB_SCREENS_WORLD_MODE_H

#include "lab/app/model/mode.h"

extern const struct mode sandbox_mode;

#endif
