/*
 * Declares the inspector, which shows one component's settings, metrics, packets, writes and
 * replication in tabs.
 */
#ifndef LAB_MODES_INSPECTOR_SCREEN_H
#define LAB_MODES_INSPECTOR_SCREEN_H

#include "lab/app/model/screens.h"

enum inspector_tab {
    INSPECT_OVERVIEW,
    INSPECT_THREADS,
    INSPECT_QUEUE,
    INSPECT_PARTITIONS,
    INSPECT_DELIVERY,
    INSPECT_PACKETS,
    INSPECT_TRACE,
    INSPECT_REPLICATION,
    INSPECT_CONNECT,
    INSPECT_CODE,
    INSPECT_COLLISION,
    INSPECT_TABS
};

/* screen_enter(model, "inspector", TAB) inspects model->selected. */
extern const struct screen inspector_screen;
/* screen_enter(model, "trace", WRITE) opens the inspector with the trace of that write. */
extern const struct screen trace_entry;
/* screen_enter(model, "code", 0) opens the code of the selected component, or of the next one. */
extern const struct screen code_entry;

enum inspector_tab inspector_tab(const struct model *model);

#endif
