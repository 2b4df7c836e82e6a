/*
 * Runs a statement on a declared table: which rows it sees, which locks it takes, and what it
 * changes.
 *
 * A statement that has to wait is resumed at the same row and requests its locks again, so every
 * step before a change must be repeatable. The rules are based on the measurements in TRUTH
 * races.step.*.
 */
#include "sim/sql/query_state.h"

/* A locking select also locks the rows before its offset. The simulator locks at most this many
 * of them, the last ones. */
#define MAX_LOCKED_OFFSET 10000u

bool query_table_open(const struct statement *st, uint32_t component, struct open_table *table)
{
    struct table *declared = table_of(st->world, component);
    const uint64_t unique = parameter_get(st->world, component, TABLE_UNIQUE);
    declared->used = 1;
    *table = (struct open_table){table_data_need(st->world, st->id, declared->number), declared,
                                 unique != TABLE_NO,
                                 parameter_get(st->world, component, TABLE_INDEX) == TABLE_YES,
                                 unique == TABLE_SECONDARY && !is_postgres(st->db)};
    return table->data != NULL;
}

static bool has_foreign_keys(const struct statement *st)
{
    return (st->table.declared->parent | st->table.declared->referenced) != 0;
}

/* --- INSERT ----------------------------------------------------------------------------------- */

/* InnoDB waits for a duplicate with a shared lock, so two waiters deadlock after a rollback.
 * PostgreSQL waits only for a transaction that has changed the row. */
static enum sql_error duplicate_check(const struct statement *st, int64_t key, bool *has_entry)
{
    struct row_view view = latest_view(st, st->table.data, true);
    struct row_id row = {.key = key};
    *has_entry = st->table.unique && rows_find(&view, &row, key, 0);
    if (!*has_entry)
        return SQL_FINE;
    const struct lock_target target =
        row_target(&st->table, row, st->table.secondary ? LOCK_NEXT_KEY : LOCK_RECORD);
    if (st->table.secondary) /* This applies even at READ COMMITTED. */
        unique_index_lock_gap_before(st, key, LOCK_SHARED);
    const bool changing = row.node != 0 && row_node(st->world, view.table, row.node)->writer != 0;
    if (!st->innodb && changing && !query_await(st, target, LOCK_SHARED))
        return QUERY_WAITS;
    if (st->innodb && !(st->table.secondary ? unique_index_lock_duplicate(st, &target, changing)
                                            : query_lock(st, target, LOCK_SHARED)))
        return QUERY_WAITS;
    const bool exists = row_read(&view, row).type != SQL_NULL;
    if (st->table.secondary && exists)
        unique_index_remove_row(st);
    else if (st->table.secondary)
        gap_lock(st, gap_around(st, view.table, key), LOCK_GAP_ONLY, LOCK_SHARED);
    return exists ? SQL_DUPLICATE_KEY : SQL_FINE;
}

/* A unique key reuses the node of its deleted row, so that no snapshot can see the key twice. */
static struct row_id insert_position(const struct statement *st, int64_t key)
{
    const uint32_t last = row_last_node(st->world, st->table.data, key);
    const uint32_t serial = last != 0 ? row_node(st->world, st->table.data, last)->serial : 0;
    if (st->table.unique || (last == 0 && !row_is_initial(st->table.data, key, 0)))
        return (struct row_id){key, serial, last};
    return (struct row_id){key, serial + 1, 0};
}

static enum sql_error insert(const struct statement *st)
{
    const int64_t key = st->txn->cursor.key;
    struct sql_value value = sql_number(sql_evaluate(&st->query->value, NULL).number);
    bool has_entry = false;
    if (st->tracks && !serializable_write(st, key, WRITE_NEW_ROW))
        return SQL_SERIALIZATION_FAILURE;
    if (st->table.secondary && !unique_index_append_row(st))
        return QUERY_WAITS;
    const enum sql_error error = duplicate_check(st, key, &has_entry);
    if (st->tracks && error != QUERY_WAITS && !serializable_write(st, key, WRITE_INDEX))
        return SQL_SERIALIZATION_FAILURE;
    if (error == SQL_DUPLICATE_KEY)
        table_record_rejected(st->world, sql_table_component(st->world, st->message->sql.table),
                              key);
    if (error != SQL_FINE)
        return error;
    const struct row_id row = insert_position(st, key);
    if ((st->innodb && (!has_entry || st->table.secondary) && !gap_enter(st, key)) ||
        !query_lock(st, row_target(&st->table, row, LOCK_IMPLICIT), LOCK_ROW))
        return QUERY_WAITS;
    const struct row_view view = latest_view(st, st->table.data, false);
    value.depth = row_read(&view, row).depth;
    transaction_change(st->world, st->id, st->session, st->table.data, row, 0, value);
    st->txn->pending_id = 0;
    st->txn->rows = 1;
    st->txn->hit = has_entry;
    return SQL_FINE;
}

/* The row of a failed insert disappears, and so does its lock, or InnoDB turns it into a gap lock.
 */
static void insert_unlock(const struct statement *st)
{
    const struct undo *undo = vector_at(&st->world->region, &st->txn->undo, st->txn->undo_mark);
    const struct row_node *node = row_node(st->world, st->table.data, undo->node);
    const struct lock_target target =
        row_target(&st->table, (struct row_id){node->key, node->serial, undo->node}, 0);
    lock_drop(st->world, st->id, st->session, &target, LOCK_ROW);
    if (st->locks_gaps)
        gap_lock(st,
                 st->table.indexed
                     ? gap_around(st, st->table.data, node->key)
                     : (struct lock_target){target.table, .key = INT64_MIN, .last = INT64_MAX},
                 LOCK_GAP_ONLY, LOCK_ROW);
}

/* --- SELECT, UPDATE and DELETE ---------------------------------------------------------------- */

static enum sql_error row_change(const struct statement *st, struct row_id row,
                                 const struct sql_value *old)
{
    struct sql_value value = {.depth = old->depth};
    if (st->message->type == SQL_UPDATE) {
        value = sql_evaluate(&st->query->value, old);
        value.depth = (value.source == old->source ? value.depth : old->depth) + 1;
        value.type = SQL_NUMBER;
    }
    if (st->tracks && !serializable_write(st, row.key, WRITE_EXISTING_ROW))
        return SQL_SERIALIZATION_FAILURE;
    transaction_change(st->world, st->id, st->session, st->table.data, row, old->number, value);
    return SQL_FINE;
}

static bool row_matches(const struct statement *st, const struct row_view *view, struct row_id row)
{
    const struct sql_value value = row_read(view, row);
    return value.type != SQL_NULL && sql_is_true(&st->query->where, &value);
}

static bool changed_since_snapshot(const struct statement *st, struct row_id row)
{
    const struct row_node *node =
        row.node != 0 ? row_node(st->world, st->table.data, row.node) : NULL;
    return node != NULL && node->version != 0 && node->writer != st->session &&
           row_version(st->world, st->table.data, node->version)->order > st->txn->snapshot;
}

/* The functions that lock a row return this if the statement ignores the row. */
#define ROW_SKIPPED (QUERY_WAITS + 1)

/* PostgreSQL locks only a row whose version in the snapshot matches. */
static unsigned postgres_row_lock(const struct statement *st, struct row_id row)
{
    const struct lock_target target = row_target(&st->table, row, LOCK_RECORD);
    if (st->query->where.op != SQL_NO_OPERATOR && !row_matches(st, &st->view, row))
        return ROW_SKIPPED;
    if (st->txn->isolation != SQL_READ_COMMITTED && changed_since_snapshot(st, row))
        return SQL_CONCURRENT_UPDATE;
    if (row_is_gone(&st->view, row)) {
        lock_drop(st->world, st->id, st->session, &target, st->mode);
        return ROW_SKIPPED;
    }
    if (st->query->skips_locked && !lock_is_free(st->world, st->id, st->session, &target, st->mode))
        return ROW_SKIPPED;
    return query_lock(st, target, st->mode) ? SQL_FINE : QUERY_WAITS;
}

/* At READ COMMITTED, InnoDB keeps the lock on a row that does not match only after a wait. An
 * update that scans the table does not even wait if the committed row does not match. */
static unsigned innodb_row_lock(const struct statement *st, struct row_id row)
{
    struct transaction *txn = st->txn;
    const bool limited = st->query->scope == SQL_FIRST;
    const bool next_key =
        st->locks_gaps && (limited || !st->table.unique ||
                           (st->table.secondary && unique_index_is_delete_marked(st, row)));
    const struct lock_target target =
        row_target(&st->table, row, next_key ? LOCK_NEXT_KEY : LOCK_RECORD);
    const int64_t gap_start = txn->gap_start;
    if (st->scans && !scan_advance(st, target.position))
        return QUERY_WAITS;
    if (st->query->skips_locked &&
        !lock_is_free(st->world, st->id, st->session, &target, st->mode)) {
        txn->gap_start = row.key;
        return ROW_SKIPPED;
    }
    if (!st->locks_gaps && (st->query->where.op != SQL_NO_OPERATOR || !st->table.indexed) &&
        !row_matches(st, &st->view, row) &&
        ((!st->table.indexed && st->message->type == SQL_UPDATE) ||
         lock_is_free(st->world, st->id, st->session, &target, st->mode)))
        return ROW_SKIPPED;
    if (!st->locks_gaps && txn->offset != 0 &&
        lock_is_free(st->world, st->id, st->session, &target, st->mode))
        return SQL_FINE;
    if (next_key && st->table.indexed && row.key != INT64_MIN) {
        struct lock_target gap = {target.table, .key = gap_start, .last = row.key - 1};
        gap_lock(st, limited ? gap : gap_around(st, st->table.data, gap.last), LOCK_IMPLICIT,
                 st->mode);
    }
    if (!(st->table.secondary ? unique_index_lock_row(st, &target)
                              : query_lock(st, target, st->mode)))
        return QUERY_WAITS;
    if (st->table.secondary)
        unique_index_count_row_lock(st);
    txn->gap_start = row.key;
    return SQL_FINE;
}

enum sql_error query_visit_row(const struct statement *st, struct row_id row)
{
    struct transaction *txn = st->txn;
    if (st->tracks && st->table.indexed && !serializable_read(st, st->table.data, row.key))
        return SQL_SERIALIZATION_FAILURE;
    const unsigned locked = st->mode == 0 ? SQL_FINE
                            : st->innodb  ? innodb_row_lock(st, row)
                                          : postgres_row_lock(st, row);
    if (locked != SQL_FINE)
        return locked != ROW_SKIPPED ? (enum sql_error)locked : SQL_FINE;
    const struct row_view view = st->mode != 0 ? latest_view(st, st->table.data, false) : st->view;
    const struct sql_value value = row_read(&view, row);
    txn->hit = value.type != SQL_NULL || !st->table.secondary;
    if (value.type == SQL_NULL || !sql_is_true(&st->query->where, &value))
        return SQL_FINE;
    if (st->message->type != SQL_SELECT) {
        const enum sql_error error = row_change(st, row, &value);
        if (error != SQL_FINE)
            return error;
    }
    txn->locked_rows |= st->mode != 0 && !st->innodb;
    if (txn->offset != 0) {
        txn->offset--;
        return SQL_FINE;
    }
    if (txn->rows++ == 0)
        txn->value = value;
    int64_t *key = st->query->scope == SQL_FIRST
                       ? vector_push(&st->world->region, &txn->keys, sizeof *key)
                       : NULL;
    if (key != NULL)
        *key = row.key;
    return SQL_FINE;
}

/* Counts the rows from the cursor up to a key, without visiting each of them. */
static enum sql_error range_count(const struct statement *st, int64_t last)
{
    struct transaction *txn = st->txn;
    const struct row_view view = st->mode != 0 ? latest_view(st, st->table.data, false) : st->view;
    const int64_t first = txn->cursor.key;
    if (!rows_find(&view, &txn->cursor, last, 0))
        return SQL_FINE;
    const uint64_t count =
        first == last && !view.table->has_serials ? 1 : rows_count(&view, first, last);
    txn->value = row_read(&view, txn->cursor);
    txn->rows += count;
    txn->examined += count;
    return !st->tracks || first != last || !st->table.indexed ||
                   serializable_read(st, view.table, last)
               ? SQL_FINE
               : SQL_SERIALIZATION_FAILURE;
}

/* Visits the rows from the cursor up to a key. InnoDB checks foreign keys after each row. */
static enum sql_error range_visit(const struct statement *st, int64_t last)
{
    struct transaction *txn = st->txn;
    const bool limited = st->query->scope == SQL_FIRST;
    const bool single = txn->cursor.key == last && !st->table.data->has_serials;
    if (!limited && st->mode == 0 && st->query->where.op == SQL_NO_OPERATOR)
        return range_count(st, last);
    while ((!limited || txn->rows < st->query->count) &&
           rows_find(&st->view, &txn->cursor, last, 0)) {
        enum sql_error error = query_visit_row(st, txn->cursor);
        if (error != SQL_FINE)
            return error;
        txn->examined++;
        txn->cursor.serial++;
        if (st->innodb && has_foreign_keys(st) && (error = foreign_keys_check(st)) != SQL_FINE)
            return error;
        if (single)
            break;
    }
    return SQL_FINE;
}

static enum sql_error keys_visit(const struct statement *st)
{
    struct transaction *txn = st->txn;
    const bool list = st->query->scope == SQL_BY_LIST;
    const uint32_t count = list ? st->query->count : 1;
    for (; txn->item < count; txn->item++) {
        const int64_t key = list ? st->query->keys[txn->item] : (int64_t)st->message->sql.key;
        if (txn->item != 0 && key == st->query->keys[txn->item - 1])
            continue; /* A list is sorted, and IN matches a row only once. */
        if (key != txn->cursor.key) {
            txn->cursor = (struct row_id){.key = key};
            txn->hit = 0;
        }
        if (st->tracks && !serializable_search(st, &st->view, key, key, st->table.indexed))
            return SQL_SERIALIZATION_FAILURE;
        const enum sql_error error = range_visit(st, key);
        if (error != SQL_FINE)
            return error;
        if (st->locks_gaps && st->table.indexed && !(txn->hit && st->table.unique))
            gap_lock(st, gap_around(st, st->table.data, key), LOCK_GAP_ONLY, st->mode);
        if (st->scans && (!list || key == st->query->keys[count - 1]) &&
            !scan_advance(st, INT64_MAX))
            return QUERY_WAITS;
    }
    return SQL_FINE;
}

/* Without an index, the database reads all rows and sorts them before it can apply the limit. */
static enum sql_error first_visit(const struct statement *st)
{
    struct transaction *txn = st->txn;
    if (st->scans && !scan_advance(st, INT64_MAX))
        return QUERY_WAITS;
    const enum sql_error error = range_visit(st, INT64_MAX);
    const bool at_end = error == SQL_FINE && txn->rows < st->query->count;
    if (st->tracks && !serializable_search(st, &st->view, INT64_MIN,
                                           at_end ? INT64_MAX : txn->cursor.key, st->table.indexed))
        return SQL_SERIALIZATION_FAILURE;
    if (st->innodb && st->query->skips_locked && !st->table.indexed && txn->hit)
        scan_hold(st, INT64_MAX);
    if (at_end && st->locks_gaps)
        gap_lock(
            st,
            (struct lock_target){st->table.data->number, .key = txn->gap_start, .last = INT64_MAX},
            LOCK_NEXT_KEY, st->mode);
    return error;
}

static enum sql_error all_visit(const struct statement *st)
{
    if (st->tracks && !serializable_search(st, &st->view, INT64_MIN, INT64_MAX, false))
        return SQL_SERIALIZATION_FAILURE;
    if (st->query->counts &&
        (st->query->where.op != SQL_NO_OPERATOR || st->query->locking != SQL_PLAIN))
        return count_run(st);
    if (!st->scans)
        return range_visit(st, INT64_MAX);
    const bool counts = st->message->type == SQL_SELECT;
    if (counts && st->table.declared->parent != 0 ? !value_index_scan(st)
                                                  : !scan_advance(st, INT64_MAX))
        return QUERY_WAITS;
    return counts ? range_count(st, INT64_MAX) : range_visit(st, INT64_MAX);
}

/* --- The statement ---------------------------------------------------------------------------- */

/* Counting by 1 is the common case, and it needs no division. */
static int64_t new_key(const struct statement *st)
{
    struct table_data *table = st->table.data;
    const struct auto_increment settings =
        sql_session(st->world, st->db, st->session)->auto_increment;
    if ((settings.increment | table->generated_increment) == 1)
        return table->last_key += table->last_key != INT64_MAX;
    return auto_increment_next(st->world, st->id, table, settings);
}

static void start(struct statement *st)
{
    struct transaction *txn = st->txn;
    const enum sql_scope scope = st->query->scope;
    txn->started = 1;
    txn->item = txn->hit = 0;
    txn->rows = txn->examined = 0;
    txn->value = (struct sql_value){0};
    txn->cursor = (struct row_id){.key = scope == SQL_BY_KEY     ? (int64_t)st->message->sql.key
                                         : scope == SQL_NULL_KEY ? 0
                                                                 : INT64_MIN};
    if (scope == SQL_NEW_KEY)
        txn->cursor.key = new_key(st);
    txn->scanned = txn->gap_start = INT64_MIN;
    const uint64_t offset = scope == SQL_FIRST ? st->query->offset : 0;
    txn->offset = st->mode == 0 && !st->tracks ? 0
                  : offset < MAX_LOCKED_OFFSET ? offset
                                               : MAX_LOCKED_OFFSET;
    if (offset == txn->offset)
        return;
    const bool found = rows_find(&st->view, &txn->cursor, INT64_MAX, offset - txn->offset);
    txn->examined = found ? offset - txn->offset : rows_count(&st->view, INT64_MIN, INT64_MAX);
    if (!found)
        txn->cursor = (struct row_id){.key = INT64_MAX, .serial = UINT32_MAX};
}

/* The lock that the statement waited for is granted, but its row may have disappeared. InnoDB then
 * turns the lock of a duplicate check into a gap lock, and a search locks that gap by itself. A
 * deleted row keeps its locks. */
static void resume(const struct statement *st)
{
    struct transaction *txn = st->txn;
    const struct lock_target *target = &txn->awaited;
    struct row_id row = {target->key, target->row - 1, 0};
    const bool vanished =
        st->innodb && target->table == st->table.data->number && target->row < LOCK_VALUE &&
        !(rows_find(&st->view, &row, row.key, 0) && row.serial == target->row - 1);
    if (vanished && st->message->type == SQL_INSERT &&
        (st->table.secondary || !awaited_row_changed(st, st->table.data)))
        gap_lock(st, gap_around(st, st->table.data, target->key), LOCK_GAP_ONLY, LOCK_SHARED);
    else if (txn->only_awaits || (vanished && !awaited_row_changed(st, st->table.data)))
        lock_drop(st->world, st->id, st->session, target, txn->awaited_mode);
    txn->only_awaits = 0;
}

static enum sql_error execute(const struct statement *st)
{
    const enum sql_scope scope = st->query->scope;
    const bool inserts = st->message->type == SQL_INSERT, checks = has_foreign_keys(st);
    enum sql_error error = st->innodb && checks ? foreign_keys_check(st) : SQL_FINE;
    if (error == SQL_FINE && inserts)
        error = st->txn->rows == 0 ? insert(st) : SQL_FINE;
    else if (error == SQL_FINE && scope != SQL_NULL_KEY)
        error = scope == SQL_FIRST ? first_visit(st)
                : scope == SQL_ALL ? all_visit(st)
                                   : keys_visit(st);
    if (error == SQL_FINE && checks)
        error = foreign_keys_check(st);
    if (error == SQL_NO_PARENT_ROW && inserts && !st->txn->hit)
        insert_unlock(st);
    return error;
}

static enum lock_mode lock_mode_of(const struct statement *st, const struct sql_session *s)
{
    if (!st->innodb &&
        (st->message->type == SQL_UPDATE || st->query->locking == SQL_FOR_NO_KEY_UPDATE))
        return LOCK_NO_KEY;
    if (st->message->type != SQL_SELECT || st->query->locking >= SQL_FOR_NO_KEY_UPDATE)
        return LOCK_ROW;
    const bool shares = st->innodb && s->in_transaction && st->txn->isolation == SQL_SERIALIZABLE;
    return shares || st->query->locking == SQL_FOR_SHARE ? LOCK_SHARED : 0;
}

/* InnoDB's locking statements see the latest rows, and do not start its snapshot. */
static struct row_view view_of(const struct statement *st)
{
    struct transaction *txn = st->txn;
    struct row_view view = latest_view(st, st->table.data, st->innodb && st->mode != 0);
    view.dirty = txn->reads_dirty && st->mode == 0;
    if (view.sees_inserts || view.dirty)
        return view;
    if (!txn->started && (!txn->has_snapshot || txn->isolation == SQL_READ_COMMITTED))
        txn->snapshot = st->db->tables.order;
    txn->has_snapshot = 1;
    view.snapshot = txn->snapshot;
    return view;
}

enum sql_error query_run(struct world *world, uint32_t id, uint32_t session, uint64_t *cost_ns)
{
    struct sql *db = sql_of(world, id);
    const struct sql_session *s = sql_session(world, db, session);
    const uint32_t component = sql_table_component(world, s->statement.sql.table);
    struct transaction *txn = transaction_of(world, s);
    struct statement st = {
        world, id, session, db, &s->statement, txn, .query = query_of(world, txn)};
    if (component == 0 || !query_table_open(&st, component, &st.table))
        return SQL_NO_TABLE;
    const enum sql_scope scope = st.query->scope;
    st.innodb = !is_postgres(db);
    st.mode = lock_mode_of(&st, s);
    st.locks_gaps = st.innodb && st.mode != 0 && txn->isolation != SQL_READ_COMMITTED;
    st.scans = st.innodb && st.mode != 0 && !st.query->skips_locked &&
               (st.table.indexed ? st.locks_gaps && scope == SQL_ALL
                                 : st.locks_gaps || s->statement.type != SQL_UPDATE);
    st.tracks = !st.innodb && txn->isolation == SQL_SERIALIZABLE;
    st.view = view_of(&st);
    if (!txn->started)
        start(&st);
    else if (txn->awaited_mode != 0)
        resume(&st);
    const enum sql_error error = execute(&st);
    if (error != SQL_FINE)
        return error;
    const bool by_key = scope == SQL_BY_KEY || scope == SQL_NULL_KEY;
    if (s->statement.type == SQL_INSERT)
        txn->value = sql_number(txn->cursor.key);
    else if (s->statement.type != SQL_SELECT || !by_key || st.query->counts)
        txn->value = sql_number((int64_t)txn->rows);
    if (!st.table.indexed && s->statement.type != SQL_INSERT &&
        (scope == SQL_BY_KEY || scope == SQL_BY_LIST))
        txn->examined = st.table.data->rows;
    table_of(world, component)->rows_examined += txn->examined;
    *cost_ns = (st.query->has_cpu ? st.query->cpu_ns : db->set.statement_ns) +
               txn->examined * db->set.row_ns;
    return SQL_FINE;
}
