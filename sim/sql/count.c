/*
 * Executes SELECT COUNT(*) over a whole table, with a condition on the value or with a locking
 * clause.
 *
 * InnoDB searches the index of a foreign key, and otherwise scans the table. PostgreSQL creates no
 * such index, and locks only the matching rows, so its count never blocks an insert.
 */
#include "sim/engine/minmax.h"
#include "sim/sql/query_state.h"

/* Unchanged initial rows beyond this key are counted without a lock of their own. */
#define MAX_LOCKED_INITIAL_ROWS 10000u

static bool number_matches(const struct sql_expression *where, int64_t number)
{
    const struct sql_value value = sql_number(number);
    return sql_is_true(where, &value);
}

static bool visible_row_matches(const struct row_view *view, struct row_id row,
                                const struct sql_expression *where)
{
    const struct sql_value value = row_read(view, row);
    return value.type != SQL_NULL && sql_is_true(where, &value);
}

static struct row_id row_of_node(const struct row_view *view, uint32_t index)
{
    const struct row_node *node = row_node(view->world, view->table, index);
    return (struct row_id){node->key, node->serial, index};
}

/* Returns the range of the index on the value that contains every match. */
static struct lock_target search_range(const struct statement *stmt)
{
    const struct sql_expression *where = &stmt->query->where;
    struct lock_target range = {stmt->table.data->number, LOCK_VALUE_GAPS, INT64_MIN,
                                .last = INT64_MAX};
    const int64_t bound = where->left.type == SQL_COLUMN ? where->right.number : where->left.number;
    const bool is_strict = !number_matches(where, bound);
    if (!number_matches(where, INT64_MIN))
        range.key = bound + (is_strict && bound != INT64_MAX);
    if (!number_matches(where, INT64_MAX))
        range.last = bound - (is_strict && bound != INT64_MIN);
    return range;
}

/* --- Without row locks ------------------------------------------------------------------------ */

uint64_t count_matching_rows(const struct row_view *view, const struct sql_expression *where)
{
    const struct table_data *table = view->table;
    uint64_t count = 0, unchanged = table->initial_rows;
    if (where->op == SQL_NO_OPERATOR)
        return rows_count(view, INT64_MIN, INT64_MAX);
    for (uint32_t index = 1; index <= table->nodes.count; index++) {
        const struct row_id row = row_of_node(view, index);
        unchanged -= row_is_initial(table, row.key, row.serial);
        count += visible_row_matches(view, row, where);
    }
    return count + (number_matches(where, table->initial_value) ? unchanged : 0);
}

/* Returns the row's contribution to the count in this view minus its committed contribution: -1,
 * 0 or 1. */
static int64_t view_correction(const struct statement *stmt, const struct row_view *view,
                               uint32_t index)
{
    const struct row_node *node = row_node(stmt->world, view->table, index);
    return visible_row_matches(view, row_of_node(view, index), &stmt->query->where) -
           (node->exists && number_matches(&stmt->query->where, node->value));
}

/* The committed rows are already counted by value, so only the transaction's own changes and the
 * commits since its snapshot have to be read. */
static uint64_t count_one_value(const struct statement *stmt, const struct row_view *view,
                                int64_t value)
{
    struct table_data *table = stmt->table.data;
    int64_t count = (int64_t)rows_with_value(stmt->world, stmt->db, table, value);
    for (uint32_t i = 0; i < stmt->txn->undo.count; i++) {
        const struct undo *undo = vector_at(&stmt->world->region, &stmt->txn->undo, i);
        if (undo->table == table->number && undo->change == 0)
            count += view_correction(stmt, view, undo->node);
    }
    for (uint32_t i = table->versions.count;
         i != 0 && row_version(stmt->world, table, i)->order > view->snapshot; i--) {
        const uint32_t position = row_version(stmt->world, table, i)->position;
        if (position == 0)
            continue;
        const struct sql_record *record = sql_record(stmt->world, stmt->db, position);
        const uint32_t index = row_node_find(view, (int64_t)record->key, record_serial(record));
        const struct row_node *node = row_node(stmt->world, table, index);
        if (node->version == i && node->writer != stmt->session)
            count += view_correction(stmt, view, index);
    }
    return (uint64_t)count;
}

static uint64_t count_visible_rows(const struct statement *stmt)
{
    const struct row_view view =
        stmt->mode != 0 ? latest_view(stmt, stmt->table.data, false) : stmt->view;
    const struct lock_target range = search_range(stmt);
    if (range.key == range.last && number_matches(&stmt->query->where, range.key) && !view.dirty)
        return count_one_value(stmt, &view, range.key);
    return count_matching_rows(&view, &stmt->query->where);
}

/* --- With row locks --------------------------------------------------------------------------- */

static bool row_precedes(struct row_id row, struct row_id other)
{
    return row.key < other.key || (row.key == other.key && row.serial < other.serial);
}

/* InnoDB also visits a row that matches only through another transaction's uncommitted change. */
static void candidate_add(const struct statement *stmt, struct vector *candidates,
                          struct row_id row)
{
    const struct sql_expression *where = &stmt->query->where;
    struct row_view dirty = stmt->view;
    dirty.dirty = true;
    if (row_precedes(row, stmt->txn->cursor) ||
        !(visible_row_matches(&stmt->view, row, where) ||
          (stmt->innodb && visible_row_matches(&dirty, row, where))))
        return;
    struct row_id *added = vector_push(&stmt->world->region, candidates, sizeof *added);
    if (added != NULL)
        *added = row;
}

/* This is Shellsort, which needs no memory. */
static void sort_candidates(struct row_id *rows, uint32_t count)
{
    for (uint32_t gap = count; gap > 1;) {
        gap = (gap + 1) / 3;
        for (uint32_t i = gap; i < count; i++) {
            const struct row_id row = rows[i];
            uint32_t at = i;
            for (; at >= gap && row_precedes(row, rows[at - gap]); at -= gap)
                rows[at] = rows[at - gap];
            rows[at] = row;
        }
    }
}

/* Lists the rows to lock from the cursor on, and returns how many matching rows get no lock. */
static uint64_t list_candidates(const struct statement *stmt, struct vector *candidates)
{
    const struct table_data *table = stmt->table.data;
    const uint64_t matching =
        number_matches(&stmt->query->where, table->initial_value) ? table->initial_rows : 0;
    const int64_t last = (int64_t)min_u64(matching, MAX_LOCKED_INITIAL_ROWS);
    uint64_t unlocked = matching - (uint64_t)last;
    for (int64_t key = 1; key <= last; key++)
        if (row_node_find(&stmt->view, key, 0) == 0)
            candidate_add(stmt, candidates, (struct row_id){.key = key});
    for (uint32_t index = 1; index <= table->nodes.count; index++) {
        const struct row_node *node = row_node(stmt->world, table, index);
        unlocked -=
            matching != 0 && node->key > last && row_is_initial(table, node->key, node->serial);
        if (!stmt->innodb || node->writer != 0 || number_matches(&stmt->query->where, node->value))
            candidate_add(stmt, candidates, row_of_node(&stmt->view, index));
    }
    if (candidates->count != 0)
        sort_candidates(vector_at(&stmt->world->region, candidates, 0), candidates->count);
    return unlocked;
}

/* The index covers a count, so only FOR UPDATE also locks the row itself. */
static enum sql_error visit_index_entry(const struct statement *stmt, struct row_id row)
{
    const struct lock_target target = row_target(&stmt->table, row, LOCK_RECORD);
    if (!value_index_lock_entry(stmt, row))
        return QUERY_MUST_WAIT;
    if (stmt->mode == LOCK_ROW && !(stmt->table.secondary ? unique_index_lock_row(stmt, &target)
                                                          : query_lock(stmt, target, LOCK_ROW)))
        return QUERY_MUST_WAIT;
    stmt->txn->rows += visible_row_matches(&stmt->view, row, &stmt->query->where);
    return SQL_NO_ERROR;
}

static enum sql_error lock_candidates(const struct statement *stmt, bool uses_index)
{
    struct transaction *txn = stmt->txn;
    struct vector candidates = {0};
    const uint64_t unlocked = list_candidates(stmt, &candidates);
    enum sql_error error = SQL_NO_ERROR;
    for (uint32_t i = 0; error == SQL_NO_ERROR && i < candidates.count; i++) {
        const struct row_id row = *(struct row_id *)vector_at(&stmt->world->region, &candidates, i);
        error = uses_index ? visit_index_entry(stmt, row) : query_visit_row(stmt, row);
        if (error == SQL_NO_ERROR)
            txn->cursor = (struct row_id){row.key, row.serial + 1, 0};
    }
    vector_clear(&stmt->world->region, &candidates);
    if (error != SQL_NO_ERROR)
        return error;
    if (stmt->is_full_scan && !scan_advance(stmt, INT64_MAX))
        return QUERY_MUST_WAIT;
    if (stmt->locks_gaps)
        gap_lock(stmt, search_range(stmt), LOCK_SECONDARY, stmt->mode);
    txn->rows += unlocked;
    return SQL_NO_ERROR;
}

enum sql_error count_run(const struct statement *statement)
{
    struct statement copy = *statement;
    const bool uses_index = copy.innodb && copy.table.declared->parent != 0;
    enum sql_error error = SQL_NO_ERROR;
    copy.is_full_scan = copy.innodb && copy.mode != 0 && !uses_index;
    if (copy.mode != 0 && !(copy.is_full_scan && copy.locks_gaps))
        error = lock_candidates(&copy, uses_index);
    else if (copy.is_full_scan && !scan_advance(&copy, INT64_MAX))
        error = QUERY_MUST_WAIT;
    else
        copy.txn->rows = count_visible_rows(&copy);
    copy.txn->examined = uses_index ? copy.txn->rows : copy.table.data->rows;
    return error;
}
