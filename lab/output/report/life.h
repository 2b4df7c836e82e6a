/*
 * The life of a write, line by line, by replay from a checkpoint.
 */
#ifndef LAB_OUTPUT_REPORT_LIFE_H
#define LAB_OUTPUT_REPORT_LIFE_H

#include "lab/session/session.h"

/* In the session's language. */
bool session_life(struct session *session, uint32_t variant, uint64_t write, struct text *text,
                  struct error *error);
/* In each language, by one replay. */
bool session_life_in_all(struct session *session, uint32_t variant, uint64_t write,
                         struct text in[LANGUAGES], struct error *error);

#endif
