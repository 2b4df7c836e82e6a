/*
 * Compares a table's inserts with its events.  Commits and messages update the counts that the
 * metrics read.  Publishing also updates a cache of what is still unmatched, so that a list of the
 * cases examines only that and the most recent rows.  Reading changes nothing.
 */
#include "sim/sql/table_events.h"

#include "sim/ledger/events.h"
#include "sim/ledger/ledger.h"
#include "sim/sql/query.h"
#include "sim/sql/table.h"

#define COMPARE_INTERVAL_MIN 64u /* Messages between two updates of the cache. */

/* Iterates over unmatched rows or keys: first those in the cache, and then those after it. */
struct scan {
    const struct world *world;
    const struct event_table *events;
    const struct vector *unmatched;
    uint32_t index, cursor;
    uint32_t examined;
    struct table_insert found; /* For a key, `next` is its index. */
};

static struct scan scan_begin(const struct world *world, const struct event_table *events,
                              bool for_rows)
{
    struct scan scan = {.world = world,
                        .events = events,
                        .unmatched = for_rows ? &events->unmatched_rows : &events->unmatched_keys};
    bool valid = events->cached_epoch == table_epoch(world, events->table) &&
                 (!for_rows || events->cached_losses == events->losses);
    scan.index = valid ? 0 : scan.unmatched->count;
    scan.cursor = !valid ? 0 : for_rows ? events->row_cursor : events->key_cursor;
    return scan;
}

static bool scan_next_cached(struct scan *scan)
{
    scan->examined++;
    if (scan->index == scan->unmatched->count)
        return false;
    scan->found =
        *(struct table_insert *)vector_at(&scan->world->region, scan->unmatched, scan->index++);
    return true;
}

static bool next_row_without_event(struct scan *scan)
{
    for (;;) {
        if (!scan_next_cached(scan)) {
            struct table_insert insert = {.next = scan->cursor};
            bool found = table_next_insert(scan->world, scan->events->table, &insert);
            scan->cursor = insert.next;
            if (!found)
                return false;
            scan->found = insert;
        }
        const struct event_key *key = events_find(scan->world, scan->events, scan->found.key);
        if (key == NULL || key->message_count == 0)
            return true;
    }
}

/* A row that was deleted later, as in an outbox, still belongs to its event. */
static bool has_row(const struct world *world, uint32_t table, const struct event_key *key)
{
    const struct table_row row = table_row(world, table, key->key);
    return row.count != 0 || row.request != 0;
}

static const struct event_key *next_key_without_row(struct scan *scan)
{
    for (;;) {
        if (!scan_next_cached(scan)) {
            if (scan->cursor == scan->events->keys.count)
                return NULL;
            scan->found = (struct table_insert){.next = scan->cursor++};
        }
        const struct event_key *key =
            vector_at(&scan->world->region, &scan->events->keys, scan->found.next);
        if (!has_row(scan->world, scan->events->table, key))
            return key;
    }
}

/* Returns the number of rows or keys that were examined. */
static uint32_t update_cache(struct world *world, struct event_table *events, bool for_rows)
{
    struct scan scan = scan_begin(world, events, for_rows);
    struct vector unmatched = {0};
    while (for_rows ? next_row_without_event(&scan) : next_key_without_row(&scan) != NULL) {
        struct table_insert *entry = vector_push(&world->region, &unmatched, sizeof *entry);
        if (entry != NULL)
            *entry = scan.found;
    }
    vector_clear(&world->region, for_rows ? &events->unmatched_rows : &events->unmatched_keys);
    *(for_rows ? &events->unmatched_rows : &events->unmatched_keys) = unmatched;
    *(for_rows ? &events->row_cursor : &events->key_cursor) = scan.cursor;
    return scan.examined;
}

static bool counts_are_current(const struct world *world, const struct event_table *events)
{
    return events->counted_epoch == table_epoch(world, events->table) + 1 &&
           events->counted_initial_rows == parameter_get(world, events->table, TABLE_ROWS);
}

/* Counts the new inserts.  After a failover or a loss of commits, it counts all of them again. */
static void update_counts(struct world *world, struct event_table *events)
{
    if (!counts_are_current(world, events)) {
        for (uint32_t i = 0; i < events->keys.count; i++) {
            struct event_key *key = vector_at(&world->region, &events->keys, i);
            events_set_rows(events, key, 0, has_row(world, events->table, key));
        }
        events->count_cursor = 0;
        events->counted_epoch = table_epoch(world, events->table) + 1;
        events->counted_initial_rows = (uint32_t)parameter_get(world, events->table, TABLE_ROWS);
    }
    struct table_insert insert = {.next = events->count_cursor};
    while (table_next_insert(world, events->table, &insert)) {
        struct event_key *key = events_find_or_add_key(world, events, insert.key);
        if (key != NULL)
            events_set_rows(events, key, key->inserts + 1, true);
    }
    events->count_cursor = insert.next;
}

void table_inserted(struct world *world, uint32_t table)
{
    struct event_table *events = events_of(world, table);
    if (events != NULL)
        update_counts(world, events);
}

void table_publish(struct world *world, uint32_t table, int64_t key, uint64_t write,
                   bool unconfirmed)
{
    struct event_table *events = events_find_or_create(world, table);
    if (events == NULL)
        return;
    update_counts(world, events);
    struct event_key *entry = events_find_or_add_key(world, events, key);
    if (entry != NULL && !entry->has_row)
        events_set_rows(events, entry, 0, has_row(world, table, entry));
    events_expect(world, events, key, write, unconfirmed);
    if (events->compare_countdown-- != 0)
        return;
    /* A long comparison postpones the next one, so the cost per message stays constant. */
    uint32_t examined = update_cache(world, events, true);
    examined += update_cache(world, events, false);
    events->compare_countdown = COMPARE_INTERVAL_MIN + examined / 4;
    events->cached_epoch = table_epoch(world, table);
    events->cached_losses = events->losses;
}

static const struct event_table *observed_events(const struct world *world, uint32_t table)
{
    const struct event_table *events = events_of(world, table);
    return events != NULL && (events->is_published != 0 || events->has_messages) ? events : NULL;
}

/* Returns false after the last case.  `found` has the key, the time and the write of the case. */
static bool next_unmatched(struct scan *scan, enum anomaly_kind kind)
{
    if (kind == ANOMALY_ROW_WITHOUT_EVENT)
        return next_row_without_event(scan);
    const struct event_key *key;
    while ((key = next_key_without_row(scan)) != NULL && key->message_count == 0)
        continue;
    if (key != NULL)
        scan->found =
            (struct table_insert){.key = key->key, .time_ns = key->time_ns, .write = key->write};
    return key != NULL;
}

static bool read_unmatched(const struct world *world, uint32_t table, enum anomaly_kind kind,
                           struct value *value)
{
    const struct event_table *events = observed_events(world, table);
    const bool for_rows = kind == ANOMALY_ROW_WITHOUT_EVENT;
    if (events == NULL || table_database(world, table) == 0)
        return false;
    if (counts_are_current(world, events)) {
        value->number = for_rows ? events->rows_without_event : events->events_without_row;
        return true;
    }
    struct scan scan = scan_begin(world, events, for_rows);
    for (value->number = 0; next_unmatched(&scan, kind);)
        value->number++;
    return true;
}

bool table_rows_without_event(struct world *world, uint32_t table, struct value *value)
{
    return read_unmatched(world, table, ANOMALY_ROW_WITHOUT_EVENT, value);
}

bool table_events_without_row(struct world *world, uint32_t table, struct value *value)
{
    return read_unmatched(world, table, ANOMALY_EVENT_WITHOUT_ROW, value);
}

bool table_duplicate_events(struct world *world, uint32_t table, struct value *value)
{
    value->number = (int64_t)anomaly_count(world, table, ANOMALY_DUPLICATE_EVENT);
    return observed_events(world, table) != NULL;
}

static uint64_t count_old_cases(const struct world *world, const struct event_table *events,
                                enum anomaly_kind kind, uint64_t min_age_ns)
{
    const bool for_rows = kind == ANOMALY_ROW_WITHOUT_EVENT;
    uint64_t count = 0;
    for (struct scan scan = scan_begin(world, events, for_rows); next_unmatched(&scan, kind);) {
        const struct event_key *key = events_find(world, events, scan.found.key);
        const bool is_lost = for_rows && key != NULL && ledger_is_acked(world, key->last_write);
        count += !is_lost && scan.found.time_ns + min_age_ns <= world->now_ns;
    }
    return count;
}

uint64_t table_events_count_unmatched(const struct world *world, uint64_t min_age_ns)
{
    uint64_t count = 0;
    for (uint32_t table = 0; (table = component_next(world, table, KIND_TABLE)) != 0;) {
        const struct event_table *events = observed_events(world, table);
        if (events == NULL || table_database(world, table) == 0)
            continue;

        const bool is_current = counts_are_current(world, events);
        if (!is_current || events->rows_without_event != 0)
            count += count_old_cases(world, events, ANOMALY_ROW_WITHOUT_EVENT, min_age_ns);
        if (!is_current || events->events_without_row != 0)
            count += count_old_cases(world, events, ANOMALY_EVENT_WITHOUT_ROW, min_age_ns);
    }
    return count;
}

uint32_t table_event_anomalies(const struct world *world, enum anomaly_kind kind, uint32_t route,
                               uint64_t min_age_ns, struct anomaly *out, uint32_t max)
{
    uint32_t count = 0;
    for (uint32_t table = 0; (table = component_next(world, table, KIND_TABLE)) != 0;) {
        if (observed_events(world, table) == NULL || table_database(world, table) == 0)
            continue;
        struct scan scan =
            scan_begin(world, events_of(world, table), kind == ANOMALY_ROW_WITHOUT_EVENT);
        while (count < max && next_unmatched(&scan, kind)) {
            const struct origin at = request_of_write(world, scan.found.write);
            if ((route == 0 || at.route == route) &&
                scan.found.time_ns + min_age_ns <= world->now_ns)
                out[count++] = (struct anomaly){.kind = kind,
                                                .a = at.request,
                                                .origin = at,
                                                .table = table,
                                                .key = scan.found.key,
                                                .time_ns = scan.found.time_ns};
        }
    }
    return count;
}
