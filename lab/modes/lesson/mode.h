/* The row of the lessons in the table of modes. */
#ifndef LAB_MODES_LESSON_MODE_H
#define LAB_MODES_LESSON_MODE_H

#include "lab/app/model/mode.h"

extern const struct mode lesson_mode;

#endif
