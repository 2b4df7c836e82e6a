/* The row of the embedded frame in the table of modes. */
#ifndef LAB_SCREENS_EMBED_MODE_H
#define LAB_SCREENS_EMBED_MODE_H

#include "lab/app/model/mode.h"

extern const struct mode embed_mode;

#endif
