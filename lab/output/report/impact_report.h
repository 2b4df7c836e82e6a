/* The opening of a run's report, which says what the users suffered. */
#ifndef LAB_OUTPUT_REPORT_IMPACT_REPORT_H
#define LAB_OUTPUT_REPORT_IMPACT_REPORT_H

#include "lab/session/session.h"

/* Appends one line for a single system, or a table with a row for each variant. It leaves out the
 * figures that are zero everywhere, and appends nothing if no variant has users. */
void impact_report(struct session *session, struct text *text, enum language language);

#endif
