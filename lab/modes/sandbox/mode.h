/* The row of the sandbox, which opens any world or shared run, in the table of modes. */
#ifndef LAB_MODES_SANDBOX_MODE_H
#define LAB_MODES_SANDBOX_MODE_H

#include "lab/app/model/mode.h"

extern const struct mode sandbox_mode;

#endif
