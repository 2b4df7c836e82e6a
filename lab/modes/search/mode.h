/* The row of Search in the table of modes. */
#ifndef LAB_MODES_SEARCH_MODE_H
#define LAB_MODES_SEARCH_MODE_H

#include "lab/app/model/mode.h"

extern const struct mode search_mode;

#endif
