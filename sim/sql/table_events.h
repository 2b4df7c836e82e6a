/* Detects inconsistent dual writes: table rows that have no event, and events that have no row. */
#ifndef SIM_SQL_TABLE_EVENTS_H
#define SIM_SQL_TABLE_EVENTS_H

#include "sim/ledger/anomalies.h"

/* Declares that the message with this write number is the event of a row (events_expect). */
void table_publish(struct world *world, uint32_t table, int64_t key, uint64_t write,
                   bool unconfirmed);
/* A database calls this whenever an insert into the table has become visible. */
void table_inserted(struct world *world, uint32_t table);

/* The table's metrics.  They have no value unless a route publishes TABLE:KEY. */
bool table_rows_without_event(struct world *world, uint32_t table, struct value *value);
bool table_events_without_row(struct world *world, uint32_t table, struct value *value);
bool table_duplicate_events(struct world *world, uint32_t table, struct value *value);

/* Counts the rows without an event and the events without a row, in all tables, that are at least
 * `min_age_ns` old.  It skips a row whose event was acknowledged, because the ledger counts that
 * message as lost. */
uint64_t table_events_count_unmatched(const struct world *world, uint64_t min_age_ns);

/* Lists up to `max` current cases of ANOMALY_ROW_WITHOUT_EVENT or ANOMALY_EVENT_WITHOUT_ROW in all
 * tables, and returns their number.  It skips younger cases and, unless `route` is 0, other routes.
 */
uint32_t table_event_anomalies(const struct world *world, enum anomaly_kind kind, uint32_t route,
                               uint64_t min_age_ns, struct anomaly *out, uint32_t max);

#endif
