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

bool query_lock(const struct statement *st, struct lock_target target, enum lock_mode mode)
{
    target.exclusive |= mode == LOCK_ROW || mode == LOCK_INSERT;
    if (lock_declared(st->world, st->id, st->session, &target, mode))
        return true;
    st->txn->awaited = target;
    st->txn->awaited_order = st->db->tables.order;
    st->txn->awaited_mode = (uint8_t)mode;
    if (request_is_traced(st->world, st->query->origin.request)) {
        const uint32_t holder = locks_holder(st->world, st->id, st->session);
        const struct request_event event = {
            .kind = REQUEST_WAITS_FOR_ROW,
            .origin = st->query->origin,
            .other = holder != 0 ? query_origin(st->world, st->id, holder).request : 0,
            .flags = REQUEST_EVENT_HAS_KEY,
            .key = mode == LOCK_INSERT ? target.position : target.key};
        request_trace(st->world, &event);
    }
    return false;
}

bool query_await(const struct statement *st, struct lock_target target, enum lock_mode mode)
{
    if (lock_is_free(st->world, st->id, st->session, &target, mode))
        return true;
    st->txn->only_awaits = 1;
    return query_lock(st, target, mode);
}

bool awaited_row_changed(const struct statement *st, const struct table_data *table)
{
    const struct lock_target *target = &st->txn->awaited;
    const struct row_view view = latest_view(st, table, false);
    if (st->txn->awaited_mode == 0 || target->table != table->number || target->row >= LOCK_VALUE)
        return false;
    const uint32_t node = row_node_find(&view, target->key, target->row - 1);
    const uint32_t version = node != 0 ? row_node(st->world, table, node)->version : 0;
    return version != 0 && row_version(st->world, table, version)->order > st->txn->awaited_order;
}

/* --- Gaps ------------------------------------------------------------------------------------- */

/* A new row follows the rows that have the same key, so a gap includes the key of the row before.
 */
struct lock_target gap_around(const struct statement *st, const struct table_data *table,
                              int64_t key)
{
    const struct row_view view = latest_view(st, table, true);
    struct lock_target gap = {table->number, LOCK_GAPS, INT64_MIN, .last = INT64_MAX};
    const uint64_t below = rows_count(&view, INT64_MIN, key);
    struct row_id before = {.key = INT64_MIN}, after = {.key = key, .serial = UINT32_MAX};
    if (below != 0 && rows_find(&view, &before, key, below - 1))
        gap.key = before.key;
    if (rows_find(&view, &after, INT64_MAX, 0))
        gap.last = after.key - 1;
    return gap;
}

void gap_lock(const struct statement *st, struct lock_target gap, enum lock_kind kind,
              enum lock_mode mode)
{
    gap.row = gap.row != 0 ? gap.row : LOCK_GAPS;
    gap.kind = kind == LOCK_GAP_ONLY && gap.last == INT64_MAX ? LOCK_NEXT_KEY : kind;
    gap.exclusive = mode == LOCK_ROW;
    if (gap.key <= gap.last)
        query_lock(st, gap, LOCK_GAP);
}

/* The insert requests its whole gap, because gaps merge when the row between them disappears. */
bool gap_enter(const struct statement *st, int64_t key)
{
    const struct lock_set set = lock_set_of(st->world, st->id);
    const uint32_t gaps = lock_object_find(&set, st->table.data->number, 0, LOCK_GAPS);
    if (gaps == 0 || (lock_object_at(&set, gaps)->holders.modes & MODE_BIT(LOCK_GAP)) == 0)
        return true;
    struct lock_target gap = gap_around(st, st->table.data, key);
    gap.position = key;
    return query_await(st, gap, LOCK_INSERT);
}

/* --- Full scans ------------------------------------------------------------------------------- */

/* Finds the first row that is stored at this position or later. */
static bool row_from(const struct statement *st, int64_t position, struct row_id *row)
{
    struct table_data *table = st->table.data;
    const int64_t initial = (int64_t)table->initial_rows, dead = (int64_t)table->dead_nodes;
    *row = (struct row_id){.key = position};
    if (st->table.indexed)
        return rows_find(&st->view, row, INT64_MAX, 0);
    for (row->key = position > 1 ? position : 1; rows_find(&st->view, row, initial, 0);
         row->serial = UINT32_MAX)
        if (row->serial == 0)
            return true;
    for (int64_t i = position > initial + dead ? position - initial : dead + 1;
         i <= table->nodes.count; i++) {
        const struct row_node *node = row_node(st->world, table, (uint32_t)i);
        *row = (struct row_id){node->key, node->serial, (uint32_t)i};
        if ((node->exists || node->writer != 0) && !row_is_initial(table, row->key, row->serial))
            return true;
        table->dead_nodes += (uint64_t)i == table->dead_nodes + 1;
    }
    return false;
}

struct obstacle {
    struct lock_target target;
    int64_t limit; /* Only a row up to this position can replace the target. */
};

static void obstacle_consider(const struct statement *st, struct row_id row, struct obstacle *first)
{
    const struct lock_target target =
        row_target(&st->table, row, st->locks_gaps ? LOCK_NEXT_KEY : LOCK_RECORD);
    if (target.position >= st->txn->scanned && target.position <= first->limit &&
        !lock_is_free(st->world, st->id, st->session, &target, st->mode))
        *first = (struct obstacle){target, target.position};
}

/* Only locked rows can stop a scan, so this searches the locks and not the rows. Another scan
 * locks rows from the start of the table, so only the next row has to be checked against it. */
static struct lock_target obstacle_find(const struct statement *st, int64_t position)
{
    const struct lock_set set = lock_set_of(st->world, st->id);
    const uint32_t number = st->table.data->number;
    struct obstacle first = {.limit = position};
    struct row_id row;
    if (lock_object_find(&set, number, 0, LOCK_ALL_ROWS) != 0 &&
        row_from(st, st->txn->scanned, &row))
        obstacle_consider(st, row, &first);
    for (uint32_t thing = 0; (thing = locked_row_next(&set, number, thing)) != 0;) {
        row = (struct row_id){(int64_t)lock_object_at(&set, thing)->key,
                              lock_object_at(&set, thing)->row - 1, 0};
        const uint32_t serial = row.serial;
        if (rows_find(&st->view, &row, row.key, 0) && row.serial == serial)
            obstacle_consider(st, row, &first);
    }
    return first.target;
}

void scan_hold(const struct statement *st, int64_t position)
{
    const struct table_data *table = st->table.data;
    const int64_t end = (int64_t)table->initial_rows + table->nodes.count;
    const int64_t last = st->table.indexed || position < end ? position : end;
    struct row_id first;
    const bool passed_any = position == INT64_MAX || (row_from(st, INT64_MIN, &first) &&
                                                      row_position(&st->table, first) <= last);
    const struct lock_target rows = {table->number,
                                     LOCK_ALL_ROWS,
                                     INT64_MIN,
                                     last,
                                     0,
                                     st->locks_gaps ? LOCK_NEXT_KEY : LOCK_RECORD,
                                     st->mode == LOCK_ROW};
    if (passed_any)
        query_lock(st, rows, st->mode == LOCK_ROW ? LOCK_SCAN_EXCLUSIVE : LOCK_SCAN_SHARED);
    if (st->locks_gaps && (st->table.indexed || position == INT64_MAX))
        gap_lock(st, (struct lock_target){table->number, .key = INT64_MIN, .last = position},
                 LOCK_IMPLICIT, st->mode);
}

bool scan_advance(const struct statement *st, int64_t position)
{
    struct transaction *txn = st->txn;
    if (position < txn->scanned)
        return true;
    const struct lock_target obstacle = obstacle_find(st, position);
    const int64_t passed =
        obstacle.row != 0 ? obstacle.position - (obstacle.position != INT64_MIN) : position;
    /* READ COMMITTED unlocks the rows that do not match, but a sort has to keep all of them. */
    if (st->locks_gaps || st->query->scope == SQL_FIRST)
        scan_hold(st, passed);
    txn->scanned = obstacle.row != 0 ? obstacle.position : position;
    return obstacle.row == 0 || query_lock(st, obstacle, st->mode);
}

uint64_t query_rows_locked(const struct world *world, uint32_t id, uint32_t session)
{
    const struct lock_set set = lock_set_of(world, id);
    const struct locker *locker = locker_at(&set, session);
    uint64_t count = 0;
    for (uint32_t c = locker != NULL ? locker->rows : 0; c != 0; c = claim_at(&set, c)->next_held) {
        const struct claim *claim = claim_at(&set, c);
        const struct lock_object *thing = lock_object_at(&set, claim->thing);
        struct table_data empty;
        if (thing->row == LOCK_ALL_ROWS) {
            const struct row_view view = rows_committed(world, id, thing->table, &empty);
            count += rows_count(&view, claim->key, claim->last);
        } else if (claim->mode == LOCK_GAP) {
            count += claim->kind == LOCK_GAP_ONLY || claim->last == INT64_MAX;
        } else {
            count += claim->kind < LOCK_IMPLICIT;
        }
    }
    return count;
}
