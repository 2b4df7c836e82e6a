/*
 * Declares the lab's error codes. They are kept out of sim/, so that a new message does not rebuild
 * the simulator.
 */
#ifndef LAB_BASE_ERRORS_H
#define LAB_BASE_ERRORS_H

#include "sim/engine/error.h"

#define ERROR(id, en, ko)                  extern const struct error_code ERROR_##id[1];
#define ERROR_WITH_TERMS(id, mask, en, ko) ERROR(id, en, ko)
#include "lab/base/errors.def"
#undef ERROR_WITH_TERMS
#undef ERROR

/* A NULL-terminated list of all the lab's errors, used by the search. */
extern const struct error_code *const lab_errors[];

#endif
