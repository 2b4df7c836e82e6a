/* The row of the embedded frame in the table of modes. */
#ifndef LAB_MODES_EMBED_MODE_H
#define LAB_MODES_EMBED_MODE_H

#include "lab/app/model/mode.h"

extern const struct mode embed_mode;

#endif
