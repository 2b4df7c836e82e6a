/* Shows the progress of `outage limit` on stderr, if that is a terminal. */
#ifndef LAB_TOOLS_LIMIT_PROGRESS_LINE_H
#define LAB_TOOLS_LIMIT_PROGRESS_LINE_H

#include "lab/tools/limit/range.h"

enum limit_progress_style {
    LIMIT_PROGRESS_NONE,     /* A script may read stderr together with the results. */
    LIMIT_PROGRESS_IN_PLACE, /* Each line overwrites the last one. */
    LIMIT_PROGRESS_APPENDED  /* The terminal cannot erase, so each new range gets a line. */
};

struct limit_progress_line {
    enum limit_progress_style style;
    enum language language;
    char shown[512]; /* The last text that was printed, or "" after it was erased. */
};

struct limit_progress_line limit_progress_line_open(enum language language);
/* Prints the provisional range and the current run, unless they have not changed. */
void limit_progress_line_show(struct limit_progress_line *line, const struct limit_result *result);
/* Call this before printing anything else. */
void limit_progress_line_erase(struct limit_progress_line *line);

#endif
