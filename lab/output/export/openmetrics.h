/*
 * A run as samples for Prometheus, in the OpenMetrics text format: what the exporter beside each
 * part would have told at each sample.
 *
 * The format wants all samples of a metric together, so they are kept until the run is over: 8
 * bytes each.  Simulated time 0 is the beginning of 1970.  What a rewind took back is gone.
 */
#ifndef LAB_OUTPUT_EXPORT_OPENMETRICS_H
#define LAB_OUTPUT_EXPORT_OPENMETRICS_H

#include <stdio.h>

#include "lab/session/session.h"

struct openmetrics;

struct openmetrics *openmetrics_open(void);
void openmetrics_close(struct openmetrics *metrics); /* NULL is nothing */
void openmetrics_sample(struct openmetrics *metrics, struct session *session);
void openmetrics_rewound(struct openmetrics *metrics, uint64_t time_ns);
void openmetrics_write(const struct openmetrics *metrics, FILE *file);

#endif
