/*
 * Checks foreign keys. Both databases change the row first and check afterwards, so the row is
 * locked while the check waits. InnoDB also has an index on the child's value, and locks its
 * entries.
 */
#include "sim/sql/lock_queue.h"
#include "sim/sql/query_state.h"

/* From REPEATABLE READ on, InnoDB's checks lock gaps, and PostgreSQL's fail if the row that they
 * have to lock was deleted meanwhile, or changed by a transaction that had locked it FOR UPDATE. */
static bool is_repeatable_read(const struct statement *stmt)
{
    return stmt->txn->isolation != SQL_READ_COMMITTED;
}

static bool row_changed_during_wait(const struct statement *stmt, const struct table_data *table)
{
    return is_repeatable_read(stmt) && stmt->txn->awaited_mode == LOCK_KEY_SHARED &&
           awaited_row_changed(stmt, table);
}

static enum sql_error lock_parent_row(const struct statement *stmt, int64_t key)
{
    struct open_table parent;
    if (!query_table_open(stmt, stmt->table.declared->parent, &parent))
        return SQL_NO_PARENT_ROW;
    struct row_view view = latest_view(stmt, parent.data, stmt->innodb);
    view.snapshot = stmt->innodb ? view.snapshot : stmt->txn->snapshot;
    struct row_id row = {.key = key};
    const bool found = rows_find(&view, &row, key, 0);
    if (stmt->tracks_conflicts && !(serializable_search(stmt, &view, key, key, true) &&
                                    (!found || serializable_read(stmt, parent.data, key))))
        return SQL_SERIALIZATION_FAILURE;
    if (!found && stmt->innodb && is_repeatable_read(stmt))
        gap_lock(stmt, gap_around(stmt, parent.data, key), LOCK_GAP_ONLY, LOCK_SHARED);
    if (!found)
        return SQL_NO_PARENT_ROW;
    if (!stmt->innodb &&
        (row_was_deleted(&view, row) || row_changed_during_wait(stmt, parent.data)))
        return is_repeatable_read(stmt) ? SQL_CONCURRENT_UPDATE : SQL_NO_PARENT_ROW;
    if (!query_lock(stmt, row_target(&parent, row, LOCK_RECORD),
                    stmt->innodb ? LOCK_SHARED : LOCK_KEY_SHARED))
        return QUERY_MUST_WAIT;
    view = latest_view(stmt, parent.data, false);
    return row_read(&view, row).type != SQL_NULL ? SQL_NO_ERROR : SQL_NO_PARENT_ROW;
}

/* --- The children of a deleted row ------------------------------------------------------------ */

static bool has_value(const struct row_view *view, struct row_id row, int64_t value)
{
    const struct sql_value row_value = row_read(view, row);
    return row_value.type != SQL_NULL && row_value.number == value;
}

/* Counts the committed rows with this value, and corrects that by the transaction's own changes. */
static uint64_t count_children(const struct statement *stmt, struct table_data *child, int64_t key)
{
    const struct row_view view = latest_view(stmt, child, false);
    uint64_t count = rows_with_value(stmt->world, stmt->db, child, key);
    for (uint32_t i = 0; i < stmt->txn->undo.count; i++) {
        const struct undo *undo = vector_at(&stmt->world->region, &stmt->txn->undo, i);
        if (undo->table != child->number || undo->change != 0)
            continue;
        const struct row_node *node = row_node(stmt->world, child, undo->node);
        count += has_value(&view, (struct row_id){node->key, node->serial, undo->node}, key);
        count -= node->exists && node->value == key;
    }
    return count;
}

/* Finds the first child in the view. An initial row without a node has the initial value, so it is
 * enough to try the nodes unless that value is sought. */
static bool find_first_child(const struct row_view *view, int64_t key, struct row_id *first)
{
    const struct table_data *table = view->table;
    bool found = false;
    for (*first = (struct row_id){.key = INT64_MIN};
         key == table->initial_value && rows_find(view, first, INT64_MAX, 0); first->serial++)
        if (has_value(view, *first, key))
            return true;
    for (uint32_t index = 1; index <= table->nodes.count; index++) {
        const struct row_node *node = row_node(view->world, table, index);
        const struct row_id row = {node->key, node->serial, index};
        if ((!found || row.key < first->key) && has_value(view, row, key)) {
            *first = row;
            found = true;
        }
    }
    return found;
}

/* Returns whether another transaction has locked a child. That is rare, and cheaper to check
 * than finding the first child. */
static bool child_is_locked(const struct statement *stmt, const struct row_view *view, int64_t key)
{
    const struct lock_set set = lock_set_of(stmt->world, stmt->id);
    for (uint32_t i = 0; (i = locked_row_next(&set, view->table->number, i)) != 0;) {
        const struct lock_object *object = lock_object_at(&set, i);
        struct row_id row = {(int64_t)object->key, object->row - 1, 0};
        row.node = row_node_find(view, row.key, row.serial);
        if ((object->holders.count > 1 ||
             claim_at(&set, object->holders.first)->session != stmt->session) &&
            has_value(view, row, key))
            return true;
    }
    return false;
}

/* The search stops at the first child. It waits if another transaction is removing that child, or
 * in PostgreSQL has locked it FOR UPDATE. */
static bool await_first_child(const struct statement *stmt, const struct open_table *child,
                              int64_t key)
{
    const struct row_view view = latest_view(stmt, child->data, false);
    struct row_view dirty = view;
    struct row_id row;
    dirty.dirty = true;
    if (!child_is_locked(stmt, &view, key) || !find_first_child(&view, key, &row) ||
        (stmt->innodb && has_value(&dirty, row, key)))
        return true;
    return query_await(stmt, row_target(child, row, LOCK_SECONDARY),
                       stmt->innodb ? LOCK_SHARED : LOCK_KEY_SHARED);
}

static enum sql_error check_children(const struct statement *stmt, const struct open_table *child,
                                     int64_t key)
{
    const uint32_t number = child->data->number;
    const struct row_view view = latest_view(stmt, child->data, false);
    if (stmt->tracks_conflicts && !serializable_search(stmt, &view, INT64_MIN, INT64_MAX, false))
        return SQL_SERIALIZATION_FAILURE;
    if (row_changed_during_wait(stmt, child->data))
        return SQL_CONCURRENT_UPDATE;
    const bool referenced = count_children(stmt, child->data, key) != 0;
    if (referenced && !await_first_child(stmt, child, key))
        return QUERY_MUST_WAIT;
    const struct lock_target entry = {number, referenced ? LOCK_VALUE : LOCK_VALUE_GAPS, key, key,
                                      .kind = LOCK_SECONDARY};
    if (stmt->innodb && (referenced || is_repeatable_read(stmt)) &&
        !query_lock(stmt, entry, referenced ? LOCK_SHARED : LOCK_GAP))
        return QUERY_MUST_WAIT;
    return referenced ? SQL_ROW_IS_REFERENCED : SQL_NO_ERROR;
}

static enum sql_error check_references(const struct statement *stmt, int64_t key)
{
    enum sql_error error = SQL_NO_ERROR;
    for (uint32_t id = 0;
         error == SQL_NO_ERROR && (id = component_next(stmt->world, id, KIND_TABLE));) {
        const struct table *declared = table_of(stmt->world, id);
        struct open_table child;
        if (declared->parent != 0 &&
            table_of(stmt->world, declared->parent) == stmt->table.declared &&
            sql_table_of(stmt->world, stmt->id, declared->number).dropped == 0 &&
            query_table_open(stmt, id, &child))
            error = check_children(stmt, &child, key);
    }
    return error;
}

/* --- InnoDB's index on the value -------------------------------------------------------------- */

/* Returns whether an index entry lies between the row's entry and the position of the value
 * `locked`. */
static bool is_separated(const struct statement *stmt, struct row_id row, int64_t value,
                         int64_t locked)
{
    const struct table_data *table = stmt->table.data;
    const bool ascending = value < locked;
    const int64_t low = ascending ? value : locked, high = ascending ? locked : value;
    const int64_t position = row_target(&stmt->table, row, 0).position;
    const int64_t initial = (int64_t)table->initial_rows;
    struct row_view dirty = latest_view(stmt, table, false);
    dirty.dirty = true;
    if (initial != 0 &&
        (table->initial_value == value ? (ascending ? position < initial : position > 1)
                                       : low < table->initial_value && table->initial_value < high))
        return true;
    for (uint32_t index = table->nodes.count; index != 0; index--) {
        const struct row_node *node = row_node(stmt->world, table, index);
        const struct row_id other = {node->key, node->serial, index};
        const struct sql_value pending =
            index != row.node ? row_read(&dirty, other) : (struct sql_value){0};
        const bool is_later = stmt->table.unique ? other.key > row.key : index > row.node;
        for (unsigned i = 0; i < 2; i++) {
            const int64_t entry = i ? pending.number : node->value;
            if ((i ? pending.type != SQL_NULL : node->exists) &&
                (entry == value ? index == row.node || is_later == ascending
                                : low < entry && entry < high))
                return true;
        }
    }
    return false;
}

/* Waits if another transaction has locked the gap for this entry, as the delete of a parent
 * without children does. Returns false if the statement has to wait. */
static bool insert_index_entry(const struct statement *stmt, struct row_id row, int64_t value)
{
    const struct lock_set set = lock_set_of(stmt->world, stmt->id);
    const uint32_t number = stmt->table.data->number;
    const uint32_t gaps = lock_object_find(&set, number, 0, LOCK_VALUE_GAPS);
    for (uint32_t c = gaps != 0 ? lock_object_at(&set, gaps)->holders.first : 0; c != 0;
         c = claim_at(&set, c)->next) {
        const struct claim *gap = claim_at(&set, c);
        const int64_t locked = value < gap->key ? gap->key : value > gap->last ? gap->last : value;
        if (gap->session != stmt->session && gap->mode == LOCK_GAP &&
            (locked == value || !is_separated(stmt, row, value, locked)))
            return query_await(
                stmt,
                (struct lock_target){number, LOCK_VALUE_GAPS, locked, locked, .position = row.key},
                LOCK_INSERT);
    }
    return true;
}

static struct lock_target entry_target(const struct statement *stmt, struct row_id row)
{
    return (struct lock_target){stmt->table.data->number, LOCK_VALUE_ENTRY, row.key, row.key,
                                .kind = LOCK_SECONDARY};
}

/* A count locks all entries, and a failed delete of the parent locks that of the first child. */
static bool remove_index_entry(const struct statement *stmt, struct row_id row, int64_t value)
{
    const struct lock_target entry = {stmt->table.data->number, LOCK_VALUE, value, value,
                                      .kind = LOCK_SECONDARY};
    struct row_view committed = latest_view(stmt, stmt->table.data, false);
    struct row_id first;
    committed.session = 0;
    if (!query_await(stmt, entry_target(stmt, row), LOCK_ROW))
        return false;
    if (!query_await(
            stmt,
            (struct lock_target){entry.table, LOCK_VALUE_GAPS, value, value, .position = row.key},
            LOCK_INSERT))
        return false;
    return lock_is_free(stmt->world, stmt->id, stmt->session, &entry, LOCK_ROW) ||
           !find_first_child(&committed, value, &first) || first.node != row.node ||
           query_await(stmt, entry, LOCK_ROW);
}

/* Returns whether another transaction has changed an entry of this row, and the lowest such value.
 * The entries follow the row itself, so a statement that still waits may not have changed them. */
static bool entry_is_changing(const struct statement *stmt, struct row_id row, int64_t *value)
{
    const struct row_node *node =
        row.node != 0 ? row_node(stmt->world, stmt->table.data, row.node) : NULL;
    if (node == NULL || node->writer == 0 || node->writer == stmt->session || node->unchanged)
        return false;
    const struct transaction *writer =
        transaction_of(stmt->world, sql_session(stmt->world, stmt->db, node->writer));
    const bool writer_is_waiting =
        writer->checked_changes < writer->undo.count && node->change > writer->change_mark;
    struct row_view dirty = stmt->view;
    dirty.dirty = true;
    const struct sql_value pending =
        writer_is_waiting ? (struct sql_value){0} : row_read(&dirty, row);
    *value = pending.type != SQL_NULL && (!node->exists || pending.number < node->value)
                 ? pending.number
                 : node->value;
    return writer_is_waiting ? node->exists && writer->awaited.row != LOCK_VALUE_GAPS &&
                                   writer->awaited.row != LOCK_VALUE_ENTRY
                             : true;
}

bool value_index_lock_entry(const struct statement *stmt, struct row_id row)
{
    int64_t value;
    if (entry_is_changing(stmt, row, &value) &&
        !query_await(stmt, row_target(&stmt->table, row, LOCK_SECONDARY), stmt->mode))
        return false;
    return query_lock(stmt, entry_target(stmt, row), stmt->mode);
}

bool value_index_scan(const struct statement *stmt)
{
    const struct lock_set set = lock_set_of(stmt->world, stmt->id);
    struct lock_target scanned_range = {stmt->table.data->number, LOCK_VALUE_GAPS, INT64_MIN,
                                        .last = INT64_MAX};
    struct row_id first = {0};
    for (uint32_t object = 0; (object = locked_row_next(&set, scanned_range.table, object)) != 0;) {
        struct row_id row = {(int64_t)lock_object_at(&set, object)->key,
                             lock_object_at(&set, object)->row - 1, 0};
        int64_t value;
        row.node = row_node_find(&stmt->view, row.key, row.serial);
        if (entry_is_changing(stmt, row, &value) && value <= scanned_range.last) {
            scanned_range.last = value - (value != INT64_MIN);
            first = row;
        }
    }
    gap_lock(stmt, scanned_range, first.node == 0 ? LOCK_SECONDARY : LOCK_IMPLICIT, stmt->mode);
    return first.node == 0 ||
           query_await(stmt, row_target(&stmt->table, first, LOCK_SECONDARY), stmt->mode);
}

/* --- Checking a changed row ------------------------------------------------------------------- */

static enum sql_error check_change(const struct statement *stmt, const struct undo *undo)
{
    const struct row_node *node = row_node(stmt->world, stmt->table.data, undo->node);
    const struct row_id row = {node->key, node->serial, undo->node};
    const struct row_view view = latest_view(stmt, stmt->table.data, false);
    const struct sql_value value = row_read(&view, row);
    const bool is_delete = value.type == SQL_NULL, is_insert = stmt->message->type == SQL_INSERT;
    enum sql_error error = SQL_NO_ERROR;
    if (is_delete && stmt->table.declared->referencing_tables != 0)
        error = check_references(stmt, row.key);
    if (error != SQL_NO_ERROR || stmt->table.declared->parent == 0 ||
        (!is_delete && !is_insert && value.number == undo->old_value))
        return error;
    if (stmt->innodb && !is_insert && !remove_index_entry(stmt, row, undo->old_value))
        return QUERY_MUST_WAIT;
    if (is_delete || (error = lock_parent_row(stmt, value.number)) != SQL_NO_ERROR)
        return error;
    return !stmt->innodb || insert_index_entry(stmt, row, value.number) ? SQL_NO_ERROR
                                                                        : QUERY_MUST_WAIT;
}

enum sql_error foreign_keys_check(const struct statement *stmt)
{
    struct transaction *txn = stmt->txn;
    for (; txn->checked_changes < txn->undo.count; txn->checked_changes++) {
        const enum sql_error error =
            check_change(stmt, vector_at(&stmt->world->region, &txn->undo, txn->checked_changes));
        if (error != SQL_NO_ERROR)
            return error;
    }
    return SQL_NO_ERROR;
}
