/*
 * Takes the locks of a statement: on rows, on InnoDB's gaps, and on everything that a full scan
 * passes.
 */
#include "sim/ledger/anomalies.h"
#include "sim/sql/lock_queue.h"
#include "sim/sql/query_state.h"

/* A table without an index stores its rows in the order in which they were inserted. */
static int64_t row_position(const struct open_table *table, struct row_id row)
{
    const struct table_data *data = table->data;
    if (table->indexed || row_is_initial(data, row.key, row.serial))
        return row.key;
    return (int64_t)data->initial_rows + (row.node != 0 ? row.node : data->nodes.count + 1);
}

struct lock_target row_target(const struct open_table *table, struct row_id row,
                              enum lock_kind kind)
{
    return (struct lock_target){table->data->number,      row.serial + 1, row.key, row.key,
                                row_position(table, row), kind,           false};
}

bool query_lock(const struct statement *stmt, struct lock_target target, enum lock_mode mode)
{
    target.exclusive |= mode == LOCK_ROW || mode == LOCK_INSERT;
    if (lock_declared(stmt->world, stmt->id, stmt->session, &target, mode))
        return true;
    stmt->txn->awaited = target;
    stmt->txn->awaited_order = stmt->db->tables.order;
    stmt->txn->awaited_mode = (uint8_t)mode;
    if (request_is_traced(stmt->world, stmt->query->origin.request)) {
        const uint32_t holder = locks_holder(stmt->world, stmt->id, stmt->session);
        const struct request_event event = {
            .kind = REQUEST_WAITS_FOR_ROW,
            .origin = stmt->query->origin,
            .lock_holder = holder != 0 ? query_origin(stmt->world, stmt->id, holder).request : 0,
            .flags = REQUEST_EVENT_HAS_KEY,
            .key = mode == LOCK_INSERT ? target.position : target.key};
        request_trace(stmt->world, &event);
    }
    return false;
}

bool query_await(const struct statement *stmt, struct lock_target target, enum lock_mode mode)
{
    if (lock_is_free(stmt->world, stmt->id, stmt->session, &target, mode))
        return true;
    stmt->txn->release_on_grant = 1;
    return query_lock(stmt, target, mode);
}

bool awaited_row_changed(const struct statement *stmt, const struct table_data *table)
{
    const struct lock_target *target = &stmt->txn->awaited;
    const struct row_view view = latest_view(stmt, table, false);
    if (stmt->txn->awaited_mode == 0 || target->table != table->number || target->row >= LOCK_VALUE)
        return false;
    const uint32_t node = row_node_find(&view, target->key, target->row - 1);
    const uint32_t version = node != 0 ? row_node(stmt->world, table, node)->version : 0;
    return version != 0 &&
           row_version(stmt->world, table, version)->order > stmt->txn->awaited_order;
}

/* --- Gaps ------------------------------------------------------------------------------------- */

/* A new row follows the rows that have the same key, so a gap includes the key of the row before.
 */
struct lock_target gap_around(const struct statement *stmt, const struct table_data *table,
                              int64_t key)
{
    const struct row_view view = latest_view(stmt, table, true);
    struct lock_target gap = {table->number, LOCK_GAPS, INT64_MIN, .last = INT64_MAX};
    const uint64_t below = rows_count(&view, INT64_MIN, key);
    struct row_id before = {.key = INT64_MIN}, after = {.key = key, .serial = UINT32_MAX};
    if (below != 0 && rows_find(&view, &before, key, below - 1))
        gap.key = before.key;
    if (rows_find(&view, &after, INT64_MAX, 0))
        gap.last = after.key - 1;
    return gap;
}

void gap_lock(const struct statement *stmt, struct lock_target gap, enum lock_kind kind,
              enum lock_mode mode)
{
    gap.row = gap.row != 0 ? gap.row : LOCK_GAPS;
    gap.kind = kind == LOCK_GAP_ONLY && gap.last == INT64_MAX ? LOCK_NEXT_KEY : kind;
    gap.exclusive = mode == LOCK_ROW;
    if (gap.key <= gap.last)
        query_lock(stmt, gap, LOCK_GAP);
}

/* The insert requests its whole gap, because gaps merge when the row between them disappears. */
bool gap_await_insert(const struct statement *stmt, int64_t key)
{
    const struct lock_set set = lock_set_of(stmt->world, stmt->id);
    const uint32_t gaps = lock_object_find(&set, stmt->table.data->number, 0, LOCK_GAPS);
    if (gaps == 0 || (lock_object_at(&set, gaps)->holders.modes & MODE_BIT(LOCK_GAP)) == 0)
        return true;
    struct lock_target gap = gap_around(stmt, stmt->table.data, key);
    gap.position = key;
    return query_await(stmt, gap, LOCK_INSERT);
}

/* --- Full scans ------------------------------------------------------------------------------- */

/* Finds the first row that is stored at this position or later. */
static bool find_row_from(const struct statement *stmt, int64_t position, struct row_id *row)
{
    struct table_data *table = stmt->table.data;
    const int64_t initial = (int64_t)table->initial_rows, dead = (int64_t)table->dead_nodes;
    *row = (struct row_id){.key = position};
    if (stmt->table.indexed)
        return rows_find(&stmt->view, row, INT64_MAX, 0);
    for (row->key = position > 1 ? position : 1; rows_find(&stmt->view, row, initial, 0);
         row->serial = UINT32_MAX)
        if (row->serial == 0)
            return true;
    for (int64_t i = position > initial + dead ? position - initial : dead + 1;
         i <= table->nodes.count; i++) {
        const struct row_node *node = row_node(stmt->world, table, (uint32_t)i);
        *row = (struct row_id){node->key, node->serial, (uint32_t)i};
        if ((node->exists || node->writer != 0) && !row_is_initial(table, row->key, row->serial))
            return true;
        table->dead_nodes += (uint64_t)i == table->dead_nodes + 1;
    }
    return false;
}

struct blocking_row {
    struct lock_target target;
    int64_t limit; /* Only a row up to this position can replace the target. */
};

static void consider_blocking_row(const struct statement *stmt, struct row_id row,
                                  struct blocking_row *first)
{
    const struct lock_target target =
        row_target(&stmt->table, row, stmt->locks_gaps ? LOCK_NEXT_KEY : LOCK_RECORD);
    if (target.position >= stmt->txn->scanned && target.position <= first->limit &&
        !lock_is_free(stmt->world, stmt->id, stmt->session, &target, stmt->mode))
        *first = (struct blocking_row){target, target.position};
}

/* Only locked rows can stop a scan, so this searches the locks and not the rows. Another scan
 * locks rows from the start of the table, so only the next row has to be checked against it. */
static struct lock_target find_blocking_row(const struct statement *stmt, int64_t position)
{
    const struct lock_set set = lock_set_of(stmt->world, stmt->id);
    const uint32_t number = stmt->table.data->number;
    struct blocking_row first = {.limit = position};
    struct row_id row;
    if (lock_object_find(&set, number, 0, LOCK_ALL_ROWS) != 0 &&
        find_row_from(stmt, stmt->txn->scanned, &row))
        consider_blocking_row(stmt, row, &first);
    for (uint32_t object = 0; (object = locked_row_next(&set, number, object)) != 0;) {
        row = (struct row_id){(int64_t)lock_object_at(&set, object)->key,
                              lock_object_at(&set, object)->row - 1, 0};
        const uint32_t serial = row.serial;
        if (rows_find(&stmt->view, &row, row.key, 0) && row.serial == serial)
            consider_blocking_row(stmt, row, &first);
    }
    return first.target;
}

void scan_lock_rows(const struct statement *stmt, int64_t position)
{
    const struct table_data *table = stmt->table.data;
    const int64_t end = (int64_t)table->initial_rows + table->nodes.count;
    const int64_t last = stmt->table.indexed || position < end ? position : end;
    struct row_id first;
    const bool scanned_any = position == INT64_MAX || (find_row_from(stmt, INT64_MIN, &first) &&
                                                       row_position(&stmt->table, first) <= last);
    const struct lock_target rows = {table->number,
                                     LOCK_ALL_ROWS,
                                     INT64_MIN,
                                     last,
                                     0,
                                     stmt->locks_gaps ? LOCK_NEXT_KEY : LOCK_RECORD,
                                     stmt->mode == LOCK_ROW};
    if (scanned_any)
        query_lock(stmt, rows, stmt->mode == LOCK_ROW ? LOCK_SCAN_EXCLUSIVE : LOCK_SCAN_SHARED);
    if (stmt->locks_gaps && (stmt->table.indexed || position == INT64_MAX))
        gap_lock(stmt, (struct lock_target){table->number, .key = INT64_MIN, .last = position},
                 LOCK_IMPLICIT, stmt->mode);
}

bool scan_advance(const struct statement *stmt, int64_t position)
{
    struct transaction *txn = stmt->txn;
    if (position < txn->scanned)
        return true;
    const struct lock_target blocking_row = find_blocking_row(stmt, position);
    const int64_t scanned_to = blocking_row.row != 0
                                   ? blocking_row.position - (blocking_row.position != INT64_MIN)
                                   : position;
    /* READ COMMITTED unlocks the rows that do not match, but a sort has to keep all of them. */
    if (stmt->locks_gaps || stmt->query->scope == SQL_FIRST)
        scan_lock_rows(stmt, scanned_to);
    txn->scanned = blocking_row.row != 0 ? blocking_row.position : position;
    return blocking_row.row == 0 || query_lock(stmt, blocking_row, stmt->mode);
}

uint64_t query_rows_locked(const struct world *world, uint32_t id, uint32_t session)
{
    const struct lock_set set = lock_set_of(world, id);
    const struct locker *locker = locker_at(&set, session);
    uint64_t count = 0;
    for (uint32_t c = locker != NULL ? locker->rows : 0; c != 0; c = claim_at(&set, c)->next_held) {
        const struct claim *claim = claim_at(&set, c);
        const struct lock_object *object = lock_object_at(&set, claim->object);
        struct table_data empty;
        if (object->row == LOCK_ALL_ROWS) {
            const struct row_view view = rows_committed(world, id, object->table, &empty);
            count += rows_count(&view, claim->key, claim->last);
        } else if (claim->mode == LOCK_GAP) {
            count += claim->kind == LOCK_GAP_ONLY || claim->last == INT64_MAX;
        } else {
            count += claim->kind < LOCK_IMPLICIT;
        }
    }
    return count;
}
