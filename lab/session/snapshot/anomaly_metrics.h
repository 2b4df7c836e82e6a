/* The metrics behind the status bar's WRONG field. */
#ifndef LAB_SESSION_SNAPSHOT_ANOMALY_METRICS_H
#define LAB_SESSION_SNAPSHOT_ANOMALY_METRICS_H

#include "lab/session/snapshot/status.h"

/* The names from STATUS_LOST_UPDATES on; the other units have none. */
extern const char *const anomaly_metric_names[STATUS_UNITS];

#endif
