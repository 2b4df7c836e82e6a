/*
 * States what has happened since the latest fault, beside the same figures for the previous one.
 */
#ifndef LAB_MODES_SANDBOX_FAULT_REPORT_H
#define LAB_MODES_SANDBOX_FAULT_REPORT_H

#include "lab/app/view/frame_context.h"

#define FAULT_REPORT_ROWS 1

/* Each line fits in `columns`, may be empty, and is valid for the lifetime of the frame. */
struct fault_report {
    const char *lines[FAULT_REPORT_ROWS];
    bool exists;
    /* The report states the loss, so the caption should omit its running total. */
    bool covers_loss;
};
struct fault_report format_fault_report(struct frame_context *frame, int columns);

#endif
