/* The row of a user's project in the table of modes. */
#ifndef LAB_TOOLS_REVIEW_SCREEN_MODE_H
#define LAB_TOOLS_REVIEW_SCREEN_MODE_H

#include "lab/app/model/mode.h"

extern const struct mode review_mode;

#endif
