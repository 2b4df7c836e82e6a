/*
 * Runs a statement on a declared table: which rows it sees, which locks it takes, what it changes.
 *
 * A statement that has to wait is resumed at the same row, and asks for its locks again, so every
 * step before a change can be repeated. TRUTH races.step.* are the measurements behind the rules.
 */
#include "sim/sql/query.h"

#include "sim/ledger/anomalies.h"

struct statement {
    struct world *world;
    uint32_t id, session;
    struct sql *db;
    const struct message *message;
    struct transaction *txn;
    const struct sql_query *query;
    const struct table *declared;
    struct table_data *table;
    struct row_view view; /* It finds its rows in this view. */
    enum lock_mode mode;  /* 0 for a plain read. */
    bool innodb, unique, indexed;
    bool locks_gaps;
    bool tracks; /* PostgreSQL's SERIALIZABLE has to record what it reads and writes. */
};

static struct row_view latest(const struct statement *st, const struct table_data *table,
                              bool sees_inserts)
{
    return (struct row_view){st->world,   st->db,       table, SNAPSHOT_LATEST,
                             st->session, sees_inserts, false};
}

static struct lock_target row_target(const struct table_data *table, struct row_id row)
{
    return (struct lock_target){table->number, row.serial + 1, row.key, row.key};
}

/* Returns false if the statement has to wait. */
static bool acquire(const struct statement *st, struct lock_target target, enum lock_mode mode)
{
    if (lock_declared(st->world, st->id, st->session, &target, mode))
        return true;
    if (request_is_traced(st->world, st->query->origin.request)) {
        const uint32_t holder = locks_holder(st->world, st->id, st->session);
        const struct request_event event = {
            .kind = REQUEST_WAITS_FOR_ROW,
            .origin = st->query->origin,
            .other = holder != 0 ? query_origin(st->world, st->id, holder).request : 0,
            .flags = target.row != LOCK_ALL_ROWS ? REQUEST_EVENT_HAS_KEY : 0,
            .key = target.key};
        request_trace(st->world, &event);
    }
    return false;
}

static bool is_free(const struct statement *st, struct lock_target target, enum lock_mode mode)
{
    return lock_is_free(st->world, st->id, st->session, &target, mode);
}

static struct lock_target all_rows(const struct table_data *table)
{
    return (struct lock_target){.table = table->number, .row = LOCK_ALL_ROWS};
}

static bool records_write(const struct statement *st, int64_t key)
{
    const uint32_t space = st->table->number | SPACE_WRITES;
    return !st->tracks ||
           (transaction_access(st->world, st->db, st->txn, space, key) &&
            transaction_access(st->world, st->db, st->txn, space | SPACE_ALL_ROWS, 0));
}

/* --- foreign keys ----------------------------------------------------------------------------- */

/* InnoDB takes a shared lock on the parent row. PostgreSQL takes FOR KEY SHARE. */
static enum sql_error parent_lock(const struct statement *st, int64_t key)
{
    if (st->declared->parent == 0)
        return SQL_FINE;
    struct table *declared = table_of(st->world, st->declared->parent);
    const struct table_data *parent = table_data_need(st->world, st->id, declared->number);
    if (parent == NULL)
        return SQL_NO_PARENT_ROW;
    declared->used = 1;
    const struct row_view view = latest(st, parent, st->innodb);
    struct row_id row = {.key = key};
    if (st->innodb && !acquire(st, all_rows(parent), LOCK_INTENT_SHARED))
        return QUERY_WAITS;
    if (!rows_find(&view, &row, key, 0))
        return SQL_NO_PARENT_ROW;
    return acquire(st, row_target(parent, row), st->innodb ? LOCK_SHARED : LOCK_KEY_SHARED)
               ? SQL_FINE
               : QUERY_WAITS;
}

/* Counts the committed rows with this value, and corrects that by the transaction's own changes. */
static uint64_t children_count(const struct statement *st, struct table_data *child, int64_t key)
{
    const struct row_view view = latest(st, child, false);
    uint64_t count = rows_with_value(st->world, st->db, child, key);
    for (uint32_t i = 0; i < st->txn->undo.count; i++) {
        const struct undo *undo = vector_at(&st->world->region, &st->txn->undo, i);
        if (undo->table != child->number || undo->change != 0)
            continue;
        const struct row_node *node = row_node(st->world, child, undo->node);
        const struct sql_value own =
            row_read(&view, (struct row_id){node->key, node->serial, undo->node});
        count += own.type != SQL_NULL && own.number == key;
        count -= node->exists && node->value == key;
    }
    return count;
}

static enum sql_error children_check(const struct statement *st, int64_t key)
{
    if (st->declared->referenced == 0)
        return SQL_FINE;
    for (uint32_t id = 0; (id = component_next(st->world, id, KIND_TABLE)) != 0;) {
        struct table *declared = table_of(st->world, id);
        if (declared->parent == 0 || table_of(st->world, declared->parent) != st->declared ||
            sql_table_of(st->world, st->id, declared->number).dropped != 0)
            continue;
        struct table_data *child = table_data_need(st->world, st->id, declared->number);
        declared->used = 1;
        if (child != NULL && children_count(st, child, key) != 0)
            return SQL_ROW_IS_REFERENCED;
    }
    return SQL_FINE;
}

/* --- INSERT ----------------------------------------------------------------------------------- */

/* InnoDB waits for a duplicate with a shared lock, so two waiters deadlock after a rollback. */
static enum sql_error duplicate_check(const struct statement *st, int64_t key)
{
    const struct row_view view = latest(st, st->table, true);
    struct row_id row = {.key = key};
    if (!st->unique || !rows_find(&view, &row, key, 0))
        return SQL_FINE;
    const bool changing = row.node != 0 && row_node(st->world, st->table, row.node)->writer != 0;
    if ((st->innodb || changing) &&
        !acquire(st, row_target(st->table, row), st->innodb ? LOCK_SHARED : LOCK_ROW))
        return QUERY_WAITS;
    return records_write(st, key) ? SQL_DUPLICATE_KEY : SQL_SERIALIZATION_FAILURE;
}

/* A unique key reuses the node of its deleted row, so that no snapshot can see the key twice. */
static struct row_id insert_position(const struct statement *st, int64_t key)
{
    const uint32_t last = row_last_node(st->world, st->table, key);
    const uint32_t serial = last != 0 ? row_node(st->world, st->table, last)->serial : 0;
    if (st->unique || (last == 0 && !row_is_initial(st->table, key, 0)))
        return (struct row_id){key, serial, last};
    return (struct row_id){key, serial + 1, 0};
}

static enum sql_error insert(const struct statement *st)
{
    const int64_t key = st->txn->cursor.key;
    struct sql_value value = sql_number(sql_evaluate(&st->query->value, NULL).number);
    enum sql_error error = parent_lock(st, value.number);
    error = error != SQL_FINE ? error : duplicate_check(st, key);
    if (error != SQL_FINE)
        return error;
    const struct row_id row = insert_position(st, key);
    const struct lock_target gap = {st->table->number, LOCK_GAPS, key, key};
    if ((st->innodb && !is_free(st, gap, LOCK_INSERT) && !acquire(st, gap, LOCK_INSERT)) ||
        !acquire(st, row_target(st->table, row), LOCK_ROW))
        return QUERY_WAITS;
    if (!records_write(st, key))
        return SQL_SERIALIZATION_FAILURE;
    const struct row_view view = latest(st, st->table, false);
    value.depth = row_read(&view, row).depth;
    transaction_change(st->world, st->id, st->session, st->table, row, value);
    st->txn->rows = 1;
    return SQL_FINE;
}

/* --- SELECT, UPDATE and DELETE ---------------------------------------------------------------- */

static enum sql_error row_change(const struct statement *st, struct row_id row,
                                 const struct sql_value *old)
{
    struct sql_value value = {.depth = old->depth};
    enum sql_error error = SQL_FINE;
    if (st->message->type == SQL_DELETE) {
        error = children_check(st, row.key);
    } else {
        value = sql_evaluate(&st->query->value, old);
        value.depth = (value.source == old->source ? value.depth : old->depth) + 1;
        value.type = SQL_NUMBER;
        error = value.number != old->number ? parent_lock(st, value.number) : SQL_FINE;
    }
    if (error == SQL_FINE && !records_write(st, row.key))
        error = SQL_SERIALIZATION_FAILURE;
    if (error == SQL_FINE)
        transaction_change(st->world, st->id, st->session, st->table, row, value);
    return error;
}

/* A row that the condition rejects is locked only if gaps are, or if the statement has to wait. */
static bool passes_over(const struct statement *st, struct row_id row)
{
    if (!st->query->skips_locked && (st->locks_gaps || st->query->where.op == SQL_NO_OPERATOR))
        return false;
    const bool available = is_free(st, row_target(st->table, row), st->mode);
    if (st->query->skips_locked)
        return !available;
    const struct row_view view =
        st->txn->isolation == SQL_READ_COMMITTED ? latest(st, st->table, false) : st->view;
    const struct sql_value value = row_read(&view, row);
    return available && !sql_is_true(&st->query->where, &value);
}

static bool changed_since_snapshot(const struct statement *st, struct row_id row)
{
    const struct row_node *node = row.node != 0 ? row_node(st->world, st->table, row.node) : NULL;
    return node != NULL && node->version != 0 && node->writer != st->session &&
           row_version(st->world, st->table, node->version)->order > st->txn->snapshot;
}

static enum sql_error row_visit(const struct statement *st, struct row_id row)
{
    struct transaction *txn = st->txn;
    if (st->mode != 0 && passes_over(st, row))
        return SQL_FINE;
    if (st->mode != 0 && !acquire(st, row_target(st->table, row), st->mode))
        return QUERY_WAITS;
    if (st->mode != 0 && !st->innodb && txn->isolation != SQL_READ_COMMITTED &&
        changed_since_snapshot(st, row))
        return SQL_CONCURRENT_UPDATE;
    const struct row_view view = st->mode != 0 ? latest(st, st->table, false) : st->view;
    const struct sql_value value = row_read(&view, row);
    txn->hit |= value.type != SQL_NULL;
    if (value.type == SQL_NULL || !sql_is_true(&st->query->where, &value))
        return SQL_FINE;
    if (st->message->type != SQL_SELECT) {
        const enum sql_error error = row_change(st, row, &value);
        if (error != SQL_FINE)
            return error;
    }
    txn->locked_rows |= st->mode != 0 && !st->innodb;
    if (txn->rows++ == 0)
        txn->value = value;
    int64_t *key = st->query->scope == SQL_FIRST
                       ? vector_push(&st->world->region, &txn->keys, sizeof *key)
                       : NULL;
    if (key != NULL)
        *key = row.key;
    return SQL_FINE;
}

/* Gap locks never wait, because they conflict only with inserts. */
static void gap_lock(const struct statement *st, int64_t key)
{
    struct lock_target gap = {st->table->number, LOCK_GAPS, INT64_MIN, INT64_MAX};
    const uint64_t below = key != INT64_MIN ? rows_count(&st->view, INT64_MIN, key - 1) : 0;
    struct row_id before = {.key = INT64_MIN}, after = {.key = key, .serial = UINT32_MAX};
    if (below != 0 && rows_find(&st->view, &before, key, below - 1))
        gap.key = before.key + 1;
    if (rows_find(&st->view, &after, INT64_MAX, 0))
        gap.last = after.key - 1;
    acquire(st, gap, LOCK_GAP);
}

/* Visits the rows from the cursor up to a key. */
static enum sql_error range_visit(const struct statement *st, int64_t last)
{
    struct transaction *txn = st->txn;
    const bool limited = st->query->scope == SQL_FIRST;
    const bool all_locked = st->query->scope == SQL_ALL && st->locks_gaps;
    const bool single = txn->cursor.key == last && !st->table->has_serials;
    if (!limited && st->message->type == SQL_SELECT && (st->mode == 0 || all_locked)) {
        const int64_t first = txn->cursor.key;
        if (!rows_find(&st->view, &txn->cursor, last, 0))
            return SQL_FINE;
        const uint64_t count = single ? 1 : rows_count(&st->view, first, last);
        txn->value = row_read(&st->view, txn->cursor);
        txn->rows += count;
        txn->examined += count;
        return SQL_FINE;
    }
    while ((!limited || txn->rows < st->query->count) &&
           rows_find(&st->view, &txn->cursor, last, 0)) {
        const enum sql_error error = row_visit(st, txn->cursor);
        if (error != SQL_FINE)
            return error;
        txn->examined++;
        if (single)
            break;
        txn->cursor.serial++;
    }
    return SQL_FINE;
}

static enum sql_error keys_visit(const struct statement *st)
{
    struct transaction *txn = st->txn;
    const bool list = st->query->scope == SQL_BY_LIST;
    for (; txn->item < (list ? st->query->count : 1); txn->item++) {
        const int64_t key = list ? st->query->keys[txn->item] : (int64_t)st->message->sql.key;
        if (txn->item != 0 && key == st->query->keys[txn->item - 1])
            continue; /* A list is sorted, and IN matches a row only once. */
        if (key != txn->cursor.key) {
            txn->cursor = (struct row_id){.key = key};
            txn->hit = 0;
        }
        if (st->tracks)
            transaction_access(st->world, st->db, txn,
                               st->table->number | (st->indexed ? 0 : SPACE_ALL_ROWS), key);
        const enum sql_error error = range_visit(st, key);
        if (error != SQL_FINE)
            return error;
        if (st->locks_gaps && st->indexed && !(txn->hit && st->unique))
            gap_lock(st, key);
    }
    return SQL_FINE;
}

/* --- the statement ---------------------------------------------------------------------------- */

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
        txn->cursor.key = st->table->last_key += st->table->last_key != INT64_MAX;
    if (st->tracks && (scope == SQL_FIRST || scope == SQL_ALL))
        transaction_access(st->world, st->db, txn, st->table->number | SPACE_ALL_ROWS, 0);
    if (scope != SQL_FIRST || st->query->offset == 0)
        return;
    const bool found = rows_find(&st->view, &txn->cursor, INT64_MAX, st->query->offset);
    txn->examined = found ? st->query->offset : rows_count(&st->view, INT64_MIN, INT64_MAX);
    if (!found)
        txn->cursor = (struct row_id){.key = INT64_MAX, .serial = UINT32_MAX};
}

static enum sql_error execute(const struct statement *st)
{
    const enum sql_scope scope = st->query->scope;
    const bool inserts = st->message->type == SQL_INSERT;
    if (scope == SQL_NULL_KEY && !inserts)
        return SQL_FINE;
    if (st->innodb && st->mode != 0) {
        /* One lock on all rows stands for the next-key locks of a full scan. */
        const bool scans = st->locks_gaps && !inserts &&
                           (scope == SQL_ALL || (scope != SQL_FIRST && !st->indexed));
        const enum lock_mode mode = scans                  ? st->mode
                                    : st->mode == LOCK_ROW ? LOCK_INTENT_EXCLUSIVE
                                                           : LOCK_INTENT_SHARED;
        if (st->query->skips_locked && !is_free(st, all_rows(st->table), mode))
            return SQL_FINE;
        if (!acquire(st, all_rows(st->table), mode))
            return QUERY_WAITS;
    }
    if (inserts)
        return insert(st);
    return scope == SQL_FIRST || scope == SQL_ALL ? range_visit(st, INT64_MAX) : keys_visit(st);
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
    struct row_view view = latest(st, st->table, st->innodb && st->mode != 0);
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
    st.table = component != 0 ? table_data_need(world, id, s->statement.sql.table) : NULL;
    if (st.table == NULL)
        return SQL_NO_TABLE;
    struct table *declared = table_of(world, component);
    declared->used = 1;
    st.declared = declared;
    st.innodb = !is_postgres(db);
    st.unique = parameter_get(world, component, TABLE_UNIQUE) == TABLE_YES;
    st.indexed = parameter_get(world, component, TABLE_INDEX) == TABLE_YES;
    st.mode = lock_mode_of(&st, s);
    st.locks_gaps = st.innodb && st.mode != 0 && txn->isolation != SQL_READ_COMMITTED;
    st.tracks = !st.innodb && txn->isolation == SQL_SERIALIZABLE;
    st.view = view_of(&st);
    if (!txn->started)
        start(&st);
    const enum sql_error error = execute(&st);
    if (error != SQL_FINE)
        return error;
    const enum sql_scope scope = st.query->scope;
    const bool by_key = scope == SQL_BY_KEY || scope == SQL_NULL_KEY;
    if (s->statement.type == SQL_INSERT)
        txn->value = sql_number(txn->cursor.key);
    else if (s->statement.type != SQL_SELECT || !by_key || st.query->counts)
        txn->value = sql_number((int64_t)txn->rows);
    if (!st.indexed && s->statement.type != SQL_INSERT &&
        (scope == SQL_BY_KEY || scope == SQL_BY_LIST))
        txn->examined = st.table->rows;
    declared->rows_examined += txn->examined;
    *cost_ns = (st.query->has_cpu ? st.query->cpu_ns : db->set.statement_ns) +
               txn->examined * db->set.row_ns;
    return SQL_FINE;
}
