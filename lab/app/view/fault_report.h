/* The result of the latest fault in words, beside that of the fault before it. */
#ifndef LAB_APP_VIEW_FAULT_REPORT_H
#define LAB_APP_VIEW_FAULT_REPORT_H

#include "lab/app/view/frame_context.h"

#define FAULT_REPORT_ROWS 2

/* Each line fits in `columns`, may be empty, and lasts as long as the stage. */
struct fault_report {
    const char *lines[FAULT_REPORT_ROWS];
    bool exists;
    bool covers_loss; /* A running total of the loss would only compete with it. */
};
struct fault_report format_fault_report(struct stage *stage, int columns);

#endif
