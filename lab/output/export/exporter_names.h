/*
 * What the lab's metrics are called in Prometheus: by the exporter that has them, else by the lab.
 */
#ifndef LAB_OUTPUT_EXPORT_EXPORTER_NAMES_H
#define LAB_OUTPUT_EXPORT_EXPORTER_NAMES_H

#include "sim/engine/component.h"

/* Adds "redis_db_keys", or "outage_client_acked" where no exporter has it: then `known` is false.
 * Returns the labels that it needs, as `db="db0"`; NULL: none. */
const char *exporter_name_add(struct text *text, const struct kind *kind, unsigned metric,
                              bool *known);

/* The value there of one of the metric's words, by its place among them. */
uint64_t exporter_word(const struct kind *kind, unsigned metric, uint64_t place);

#endif
