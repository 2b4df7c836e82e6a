/* Declares the output formats of a review. All but the last function need a finished search. */
#ifndef LAB_TOOLS_REVIEW_REPORT_H
#define LAB_TOOLS_REVIEW_REPORT_H

#include "lab/tools/review/review.h"

/* The text is wrapped to the terminal. Without `shows_all`, a report has at most three findings
 * and 30 lines. */
void review_write_text(const struct review *review, FILE *out, bool shows_all);
void review_write_markdown(const struct review *review, FILE *out, bool shows_all);
void review_write_json(const struct review *review, FILE *out);

/* Writes a template for outage.lab, in which every command is commented out. */
void review_write_corrections(const struct review *review, FILE *out);

#endif
