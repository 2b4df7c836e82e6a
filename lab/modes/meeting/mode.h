/* The row of Study group, for the host and the guests, in the table of modes. */
#ifndef LAB_MODES_MEETING_MODE_H
#define LAB_MODES_MEETING_MODE_H

#include "lab/app/model/mode.h"

extern const struct mode meeting_mode;

#endif
