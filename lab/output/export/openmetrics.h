/*
 * Exports a run in the OpenMetrics text format for Prometheus, with the values that each
 * component's exporter would have reported at each sample.
 *
 * The format requires all samples of a metric to be together, so they are kept in memory until the
 * run ends, at 8 bytes each. Simulated time 0 is the start of 1970. A rewind discards the samples
 * after its target time.
 */
#ifndef LAB_OUTPUT_EXPORT_OPENMETRICS_H
#define LAB_OUTPUT_EXPORT_OPENMETRICS_H

#include <stdio.h>

#include "lab/session/session.h"

struct openmetrics;

struct openmetrics *openmetrics_open(void);
void openmetrics_close(struct openmetrics *metrics); /* Accepts NULL. */
void openmetrics_sample(struct openmetrics *metrics, struct session *session);
void openmetrics_rewind(struct openmetrics *metrics, uint64_t time_ns);
void openmetrics_write(const struct openmetrics *metrics, FILE *file);

#endif
