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
static struct lock_target searched_values(const struct statement *st)
{
    const struct sql_expression *where = &st->query->where;
    struct lock_target range = {st->table.data->number, LOCK_VALUE_GAPS, INT64_MIN,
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
static int64_t view_correction(const struct statement *st, const struct row_view *view,
                               uint32_t index)
{
    const struct row_node *node = row_node(st->world, view->table, index);
    return visible_row_matches(view, row_of_node(view, index), &st->query->where) -
           (node->exists && number_matches(&st->query->where, node->value));
}

/* The committed rows are already counted by value, so only the transaction's own changes and the
 * commits since its snapshot have to be read. */
static uint64_t count_one_value(const struct statement *st, const struct row_view *view,
                                int64_t value)
{
    struct table_data *table = st->table.data;
    int64_t count = (int64_t)rows_with_value(st->world, st->db, table, value);
    for (uint32_t i = 0; i < st->txn->undo.count; i++) {
        const struct undo *undo = vector_at(&st->world->region, &st->txn->undo, i);
        if (undo->table == table->number && undo->change == 0)
            count += view_correction(st, view, undo->node);
    }
    for (uint32_t i = table->versions.count;
         i != 0 && row_version(st->world, table, i)->order > view->snapshot; i--) {
        const uint32_t place = row_version(st->world, table, i)->place;
        if (place == 0)
            continue;
        const struct sql_record *record = sql_record(st->world, st->db, place);
        const uint32_t index = row_node_find(view, (int64_t)record->key, record_serial(record));
        const struct row_node *node = row_node(st->world, table, index);
        if (node->version == i && node->writer != st->session)
            count += view_correction(st, view, index);
    }
    return (uint64_t)count;
}

static uint64_t count_visible_rows(const struct statement *st)
{
    const struct row_view view = st->mode != 0 ? latest_view(st, st->table.data, false) : st->view;
    const struct lock_target range = searched_values(st);
    if (range.key == range.last && number_matches(&st->query->where, range.key) && !view.dirty)
        return count_one_value(st, &view, range.key);
    return count_matching_rows(&view, &st->query->where);
}

/* --- With row locks --------------------------------------------------------------------------- */

static bool row_precedes(struct row_id row, struct row_id other)
{
    return row.key < other.key || (row.key == other.key && row.serial < other.serial);
}

/* InnoDB also visits a row that matches only through another transaction's uncommitted change. */
static void candidate_add(const struct statement *st, struct vector *candidates, struct row_id row)
{
    const struct sql_expression *where = &st->query->where;
    struct row_view dirty = st->view;
    dirty.dirty = true;
    if (row_precedes(row, st->txn->cursor) ||
        !(visible_row_matches(&st->view, row, where) ||
          (st->innodb && visible_row_matches(&dirty, row, where))))
        return;
    struct row_id *added = vector_push(&st->world->region, candidates, sizeof *added);
    if (added != NULL)
        *added = row;
}

/* This is Shellsort, which needs no memory. */
static void candidates_sort(struct row_id *rows, uint32_t count)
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
static uint64_t candidates_list(const struct statement *st, struct vector *candidates)
{
    const struct table_data *table = st->table.data;
    const uint64_t matching =
        number_matches(&st->query->where, table->initial_value) ? table->initial_rows : 0;
    const int64_t last = (int64_t)min_u64(matching, MAX_LOCKED_INITIAL_ROWS);
    uint64_t unlocked = matching - (uint64_t)last;
    for (int64_t key = 1; key <= last; key++)
        if (row_node_find(&st->view, key, 0) == 0)
            candidate_add(st, candidates, (struct row_id){.key = key});
    for (uint32_t index = 1; index <= table->nodes.count; index++) {
        const struct row_node *node = row_node(st->world, table, index);
        unlocked -=
            matching != 0 && node->key > last && row_is_initial(table, node->key, node->serial);
        if (!st->innodb || node->writer != 0 || number_matches(&st->query->where, node->value))
            candidate_add(st, candidates, row_of_node(&st->view, index));
    }
    if (candidates->count != 0)
        candidates_sort(vector_at(&st->world->region, candidates, 0), candidates->count);
    return unlocked;
}

/* The index covers a count, so only FOR UPDATE also locks the row itself. */
static enum sql_error index_entry_visit(const struct statement *st, struct row_id row)
{
    const struct lock_target target = row_target(&st->table, row, LOCK_RECORD);
    if (!value_index_lock_entry(st, row))
        return QUERY_WAITS;
    if (st->mode == LOCK_ROW && !(st->table.secondary ? unique_index_lock_row(st, &target)
                                                      : query_lock(st, target, LOCK_ROW)))
        return QUERY_WAITS;
    st->txn->rows += visible_row_matches(&st->view, row, &st->query->where);
    return SQL_FINE;
}

static enum sql_error candidates_lock(const struct statement *st, bool uses_index)
{
    struct transaction *txn = st->txn;
    struct vector candidates = {0};
    const uint64_t unlocked = candidates_list(st, &candidates);
    enum sql_error error = SQL_FINE;
    for (uint32_t i = 0; error == SQL_FINE && i < candidates.count; i++) {
        const struct row_id row = *(struct row_id *)vector_at(&st->world->region, &candidates, i);
        error = uses_index ? index_entry_visit(st, row) : query_visit_row(st, row);
        if (error == SQL_FINE)
            txn->cursor = (struct row_id){row.key, row.serial + 1, 0};
    }
    vector_clear(&st->world->region, &candidates);
    if (error != SQL_FINE)
        return error;
    if (st->scans && !scan_advance(st, INT64_MAX))
        return QUERY_WAITS;
    if (st->locks_gaps)
        gap_lock(st, searched_values(st), LOCK_SECONDARY, st->mode);
    txn->rows += unlocked;
    return SQL_FINE;
}

enum sql_error count_run(const struct statement *statement)
{
    struct statement st = *statement;
    const bool uses_index = st.innodb && st.table.declared->parent != 0;
    enum sql_error error = SQL_FINE;
    st.scans = st.innodb && st.mode != 0 && !uses_index;
    if (st.mode != 0 && !(st.scans && st.locks_gaps))
        error = candidates_lock(&st, uses_index);
    else if (st.scans && !scan_advance(&st, INT64_MAX))
        error = QUERY_WAITS;
    else
        st.txn->rows = count_visible_rows(&st);
    st.txn->examined = uses_index ? st.txn->rows : st.table.data->rows;
    return error;
}
