/*
 * Checks foreign keys. Both databases change the row first and check afterwards, so the row is
 * locked while the check waits. InnoDB also has an index on the child's value, and locks its
 * entries.
 */
#include "sim/sql/lock_queue.h"
#include "sim/sql/query_state.h"

/* From REPEATABLE READ on, InnoDB's checks lock gaps, and PostgreSQL's fail if the row that they
 * have to lock was deleted meanwhile, or changed by a transaction that had locked it FOR UPDATE. */
static bool is_repeatable(const struct statement *st)
{
    return st->txn->isolation != SQL_READ_COMMITTED;
}

static bool row_changed_during_wait(const struct statement *st, const struct table_data *table)
{
    return is_repeatable(st) && st->txn->awaited_mode == LOCK_KEY_SHARED &&
           awaited_row_changed(st, table);
}

static enum sql_error parent_lock(const struct statement *st, int64_t key)
{
    struct open_table parent;
    if (!query_table_open(st, st->table.declared->parent, &parent))
        return SQL_NO_PARENT_ROW;
    struct row_view view = latest_view(st, parent.data, st->innodb);
    view.snapshot = st->innodb ? view.snapshot : st->txn->snapshot;
    struct row_id row = {.key = key};
    const bool found = rows_find(&view, &row, key, 0);
    if (st->tracks && !(serializable_search(st, &view, key, key, true) &&
                        (!found || serializable_read(st, parent.data, key))))
        return SQL_SERIALIZATION_FAILURE;
    if (!found && st->innodb && is_repeatable(st))
        gap_lock(st, gap_around(st, parent.data, key), LOCK_GAP_ONLY, LOCK_SHARED);
    if (!found)
        return SQL_NO_PARENT_ROW;
    if (!st->innodb && (row_is_gone(&view, row) || row_changed_during_wait(st, parent.data)))
        return is_repeatable(st) ? SQL_CONCURRENT_UPDATE : SQL_NO_PARENT_ROW;
    if (!query_lock(st, row_target(&parent, row, LOCK_RECORD),
                    st->innodb ? LOCK_SHARED : LOCK_KEY_SHARED))
        return QUERY_WAITS;
    view = latest_view(st, parent.data, false);
    return row_read(&view, row).type != SQL_NULL ? SQL_FINE : SQL_NO_PARENT_ROW;
}

/* --- The children of a deleted row ------------------------------------------------------------ */

static bool has_value(const struct row_view *view, struct row_id row, int64_t value)
{
    const struct sql_value own = row_read(view, row);
    return own.type != SQL_NULL && own.number == value;
}

/* Counts the committed rows with this value, and corrects that by the transaction's own changes. */
static uint64_t children_count(const struct statement *st, struct table_data *child, int64_t key)
{
    const struct row_view view = latest_view(st, child, false);
    uint64_t count = rows_with_value(st->world, st->db, child, key);
    for (uint32_t i = 0; i < st->txn->undo.count; i++) {
        const struct undo *undo = vector_at(&st->world->region, &st->txn->undo, i);
        if (undo->table != child->number || undo->change != 0)
            continue;
        const struct row_node *node = row_node(st->world, child, undo->node);
        count += has_value(&view, (struct row_id){node->key, node->serial, undo->node}, key);
        count -= node->exists && node->value == key;
    }
    return count;
}

/* Finds the first child in the view. An initial row without a node has the initial value, so it is
 * enough to try the nodes unless that value is sought. */
static bool child_find(const struct row_view *view, int64_t key, struct row_id *first)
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
static bool child_is_locked(const struct statement *st, const struct row_view *view, int64_t key)
{
    const struct lock_set set = lock_set_of(st->world, st->id);
    for (uint32_t i = 0; (i = locked_row_next(&set, view->table->number, i)) != 0;) {
        const struct lock_object *thing = lock_object_at(&set, i);
        struct row_id row = {(int64_t)thing->key, thing->row - 1, 0};
        row.node = row_node_find(view, row.key, row.serial);
        if ((thing->holders.count > 1 ||
             claim_at(&set, thing->holders.first)->session != st->session) &&
            has_value(view, row, key))
            return true;
    }
    return false;
}

/* The search stops at the first child. It waits if another transaction is removing that child, or
 * in PostgreSQL has locked it FOR UPDATE. */
static bool child_await(const struct statement *st, const struct open_table *child, int64_t key)
{
    const struct row_view view = latest_view(st, child->data, false);
    struct row_view dirty = view;
    struct row_id row;
    dirty.dirty = true;
    if (!child_is_locked(st, &view, key) || !child_find(&view, key, &row) ||
        (st->innodb && has_value(&dirty, row, key)))
        return true;
    return query_await(st, row_target(child, row, LOCK_SECONDARY),
                       st->innodb ? LOCK_SHARED : LOCK_KEY_SHARED);
}

static enum sql_error children_check(const struct statement *st, const struct open_table *child,
                                     int64_t key)
{
    const uint32_t number = child->data->number;
    const struct row_view view = latest_view(st, child->data, false);
    if (st->tracks && !serializable_search(st, &view, INT64_MIN, INT64_MAX, false))
        return SQL_SERIALIZATION_FAILURE;
    if (row_changed_during_wait(st, child->data))
        return SQL_CONCURRENT_UPDATE;
    const bool referenced = children_count(st, child->data, key) != 0;
    if (referenced && !child_await(st, child, key))
        return QUERY_WAITS;
    const struct lock_target entry = {number, referenced ? LOCK_VALUE : LOCK_VALUE_GAPS, key, key,
                                      .kind = LOCK_SECONDARY};
    if (st->innodb && (referenced || is_repeatable(st)) &&
        !query_lock(st, entry, referenced ? LOCK_SHARED : LOCK_GAP))
        return QUERY_WAITS;
    return referenced ? SQL_ROW_IS_REFERENCED : SQL_FINE;
}

static enum sql_error references_check(const struct statement *st, int64_t key)
{
    enum sql_error error = SQL_FINE;
    for (uint32_t id = 0; error == SQL_FINE && (id = component_next(st->world, id, KIND_TABLE));) {
        const struct table *declared = table_of(st->world, id);
        struct open_table child;
        if (declared->parent != 0 && table_of(st->world, declared->parent) == st->table.declared &&
            sql_table_of(st->world, st->id, declared->number).dropped == 0 &&
            query_table_open(st, id, &child))
            error = children_check(st, &child, key);
    }
    return error;
}

/* --- InnoDB's index on the value -------------------------------------------------------------- */

/* Returns whether an index entry lies between the row's entry and the position of the value
 * `locked`. */
static bool is_separated(const struct statement *st, struct row_id row, int64_t value,
                         int64_t locked)
{
    const struct table_data *table = st->table.data;
    const bool up = value < locked;
    const int64_t low = up ? value : locked, high = up ? locked : value;
    const int64_t position = row_target(&st->table, row, 0).position;
    const int64_t initial = (int64_t)table->initial_rows;
    struct row_view dirty = latest_view(st, table, false);
    dirty.dirty = true;
    if (initial != 0 &&
        (table->initial_value == value ? (up ? position < initial : position > 1)
                                       : low < table->initial_value && table->initial_value < high))
        return true;
    for (uint32_t index = table->nodes.count; index != 0; index--) {
        const struct row_node *node = row_node(st->world, table, index);
        const struct row_id other = {node->key, node->serial, index};
        const struct sql_value pending =
            index != row.node ? row_read(&dirty, other) : (struct sql_value){0};
        const bool later = st->table.unique ? other.key > row.key : index > row.node;
        for (unsigned i = 0; i < 2; i++) {
            const int64_t entry = i ? pending.number : node->value;
            if ((i ? pending.type != SQL_NULL : node->exists) &&
                (entry == value ? index == row.node || later == up : low < entry && entry < high))
                return true;
        }
    }
    return false;
}

/* Waits if another transaction has locked the gap for this entry, as the delete of a parent
 * without children does. Returns false if the statement has to wait. */
static bool entry_insert(const struct statement *st, struct row_id row, int64_t value)
{
    const struct lock_set set = lock_set_of(st->world, st->id);
    const uint32_t number = st->table.data->number;
    const uint32_t gaps = lock_object_find(&set, number, 0, LOCK_VALUE_GAPS);
    for (uint32_t c = gaps != 0 ? lock_object_at(&set, gaps)->holders.first : 0; c != 0;
         c = claim_at(&set, c)->next) {
        const struct claim *held = claim_at(&set, c);
        const int64_t locked = value < held->key    ? held->key
                               : value > held->last ? held->last
                                                    : value;
        if (held->session != st->session && held->mode == LOCK_GAP &&
            (locked == value || !is_separated(st, row, value, locked)))
            return query_await(
                st,
                (struct lock_target){number, LOCK_VALUE_GAPS, locked, locked, .position = row.key},
                LOCK_INSERT);
    }
    return true;
}

static struct lock_target entry_target(const struct statement *st, struct row_id row)
{
    return (struct lock_target){st->table.data->number, LOCK_VALUE_ENTRY, row.key, row.key,
                                .kind = LOCK_SECONDARY};
}

/* A count locks all entries, and a failed delete of the parent locks that of the first child. */
static bool entry_remove(const struct statement *st, struct row_id row, int64_t value)
{
    const struct lock_target entry = {st->table.data->number, LOCK_VALUE, value, value,
                                      .kind = LOCK_SECONDARY};
    struct row_view committed = latest_view(st, st->table.data, false);
    struct row_id first;
    committed.session = 0;
    if (!query_await(st, entry_target(st, row), LOCK_ROW))
        return false;
    if (!query_await(
            st,
            (struct lock_target){entry.table, LOCK_VALUE_GAPS, value, value, .position = row.key},
            LOCK_INSERT))
        return false;
    return lock_is_free(st->world, st->id, st->session, &entry, LOCK_ROW) ||
           !child_find(&committed, value, &first) || first.node != row.node ||
           query_await(st, entry, LOCK_ROW);
}

/* Returns whether another transaction has changed an entry of this row, and the lowest such value.
 * The entries follow the row itself, so a statement that still waits may not have changed them. */
static bool entry_is_changing(const struct statement *st, struct row_id row, int64_t *value)
{
    const struct row_node *node =
        row.node != 0 ? row_node(st->world, st->table.data, row.node) : NULL;
    if (node == NULL || node->writer == 0 || node->writer == st->session || node->unchanged)
        return false;
    const struct transaction *writer =
        transaction_of(st->world, sql_session(st->world, st->db, node->writer));
    const bool waits = writer->checked < writer->undo.count && node->change > writer->change_mark;
    struct row_view dirty = st->view;
    dirty.dirty = true;
    const struct sql_value pending = waits ? (struct sql_value){0} : row_read(&dirty, row);
    *value = pending.type != SQL_NULL && (!node->exists || pending.number < node->value)
                 ? pending.number
                 : node->value;
    return waits ? node->exists && writer->awaited.row != LOCK_VALUE_GAPS &&
                       writer->awaited.row != LOCK_VALUE_ENTRY
                 : true;
}

bool value_index_lock_entry(const struct statement *st, struct row_id row)
{
    int64_t value;
    if (entry_is_changing(st, row, &value) &&
        !query_await(st, row_target(&st->table, row, LOCK_SECONDARY), st->mode))
        return false;
    return query_lock(st, entry_target(st, row), st->mode);
}

bool value_index_scan(const struct statement *st)
{
    const struct lock_set set = lock_set_of(st->world, st->id);
    struct lock_target passed = {st->table.data->number, LOCK_VALUE_GAPS, INT64_MIN,
                                 .last = INT64_MAX};
    struct row_id first = {0};
    for (uint32_t thing = 0; (thing = locked_row_next(&set, passed.table, thing)) != 0;) {
        struct row_id row = {(int64_t)lock_object_at(&set, thing)->key,
                             lock_object_at(&set, thing)->row - 1, 0};
        int64_t value;
        row.node = row_node_find(&st->view, row.key, row.serial);
        if (entry_is_changing(st, row, &value) && value <= passed.last) {
            passed.last = value - (value != INT64_MIN);
            first = row;
        }
    }
    gap_lock(st, passed, first.node == 0 ? LOCK_SECONDARY : LOCK_IMPLICIT, st->mode);
    return first.node == 0 ||
           query_await(st, row_target(&st->table, first, LOCK_SECONDARY), st->mode);
}

/* --- Checking a changed row ------------------------------------------------------------------- */

static enum sql_error change_check(const struct statement *st, const struct undo *undo)
{
    const struct row_node *node = row_node(st->world, st->table.data, undo->node);
    const struct row_id row = {node->key, node->serial, undo->node};
    const struct row_view view = latest_view(st, st->table.data, false);
    const struct sql_value value = row_read(&view, row);
    const bool deletes = value.type == SQL_NULL, inserts = st->message->type == SQL_INSERT;
    enum sql_error error = SQL_FINE;
    if (deletes && st->table.declared->referenced != 0)
        error = references_check(st, row.key);
    if (error != SQL_FINE || st->table.declared->parent == 0 ||
        (!deletes && !inserts && value.number == undo->old_value))
        return error;
    if (st->innodb && !inserts && !entry_remove(st, row, undo->old_value))
        return QUERY_WAITS;
    if (deletes || (error = parent_lock(st, value.number)) != SQL_FINE)
        return error;
    return !st->innodb || entry_insert(st, row, value.number) ? SQL_FINE : QUERY_WAITS;
}

enum sql_error foreign_keys_check(const struct statement *st)
{
    struct transaction *txn = st->txn;
    for (; txn->checked < txn->undo.count; txn->checked++) {
        const enum sql_error error =
            change_check(st, vector_at(&st->world->region, &txn->undo, txn->checked));
        if (error != SQL_FINE)
            return error;
    }
    return SQL_FINE;
}
