/*
 * Maps the simulator's metrics to Prometheus names. A metric uses the real exporter's name if there
 * is one, and otherwise a name with the prefix outage_.
 */
#ifndef LAB_OUTPUT_EXPORT_EXPORTER_NAMES_H
#define LAB_OUTPUT_EXPORT_EXPORTER_NAMES_H

#include "sim/engine/component.h"

/* Appends a name such as "redis_db_keys". If no exporter has the metric, it appends a name such
 * as "outage_client_acked" and sets `known` to false. Returns the required labels, such as
 * `db="db0"`, or NULL. */
const char *exporter_name_append(struct text *text, const struct kind *kind, unsigned metric,
                                 bool *known);

/* Returns the exporter's numeric value for an enumerated metric, given the index of its current
 * choice. */
uint64_t exporter_choice_value(const struct kind *kind, unsigned metric, uint64_t index);

#endif
