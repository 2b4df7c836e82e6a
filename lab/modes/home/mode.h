/* The row of home in the table of modes. */
#ifndef LAB_MODES_HOME_MODE_H
#define LAB_MODES_HOME_MODE_H

#include "lab/app/model/mode.h"

extern const struct mode home_mode;

#endif
