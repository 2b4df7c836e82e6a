/*
 * InnoDB's locks in a table whose key is a UNIQUE column beside a generated id.
 *
 * An insert appends its row to the primary key first, and only then checks the unique index. A row
 * and its entry in that index share one lock here, because every lookup by key takes both.  A count
 * with a condition uses another index, so the lock records whether it includes the entry.
 */
#include "sim/sql/lock_queue.h"
#include "sim/sql/query_state.h"

static struct lock_target primary_key_end(const struct statement *stmt)
{
    return (struct lock_target){stmt->table.data->number, LOCK_ID_GAPS, INT64_MAX, INT64_MAX,
                                .position = stmt->txn->cursor.key};
}

bool unique_index_append_row(const struct statement *stmt)
{
    if (stmt->txn->pending_id != 0)
        return true;
    if (!query_await(stmt, primary_key_end(stmt), LOCK_INSERT))
        return false;
    stmt->txn->pending_id = ++stmt->table.data->last_id;
    return true;
}

void unique_index_remove_row(const struct statement *stmt)
{
    if (stmt->locks_gaps && stmt->txn->pending_id == stmt->table.data->last_id)
        gap_lock(stmt, primary_key_end(stmt), LOCK_GAP_ONLY, LOCK_ROW);
    stmt->txn->pending_id = 0;
}

void unique_index_lock_gap_before(const struct statement *stmt, int64_t key, enum lock_mode mode)
{
    if (key != INT64_MIN)
        gap_lock(stmt, gap_around(stmt, stmt->table.data, key - 1), LOCK_IMPLICIT, mode);
}

bool unique_index_is_delete_marked(const struct statement *stmt, struct row_id row)
{
    struct row_view dirty = latest_view(stmt, stmt->table.data, false);
    dirty.dirty = true;
    return row_read(&dirty, row).type == SQL_NULL;
}

void unique_index_count_row_lock(const struct statement *stmt)
{
    const struct lock_set set = lock_set_of(stmt->world, stmt->id);
    const bool is_covered = stmt->query->is_count && stmt->mode == LOCK_SHARED &&
                            stmt->query->where.op == SQL_NO_OPERATOR;
    if (!is_covered)
        count_second_index_structure(&set, stmt->session, stmt->table.data->number,
                                     stmt->mode == LOCK_ROW);
}

static bool is_read_through_unique_index(const struct sql_query *query)
{
    return !query->is_count || query->scope == SQL_BY_KEY || query->where.op == SQL_NO_OPERATOR;
}

/* Returns the claim of the only transaction that holds the row, if that is another one and nobody
 * waits, or else NULL. */
static const struct claim *find_sole_other_holder(const struct statement *stmt,
                                                  const struct lock_target *row)
{
    const struct lock_set set = lock_set_of(stmt->world, stmt->id);
    const uint32_t object = lock_object_find(&set, row->table, target_key(row), row->row);
    if (object == 0 || lock_object_at(&set, object)->waiters.count != 0 ||
        lock_object_at(&set, object)->holders.count != 1)
        return NULL;
    const struct claim *holder = claim_at(&set, lock_object_at(&set, object)->holders.first);
    return holder->session != stmt->session ? holder : NULL;
}

static void record_locked_indexes(const struct statement *stmt, const struct lock_target *row,
                                  unsigned indexes)
{
    const struct lock_set set = lock_set_of(stmt->world, stmt->id);
    const uint32_t object = lock_object_find(&set, row->table, target_key(row), row->row);
    for (uint32_t c = object != 0 ? lock_object_at(&set, object)->holders.first : 0; c != 0;
         c = claim_at(&set, c)->next)
        if (claim_at(&set, c)->session == stmt->session)
            claim_at(&set, c)->indexes |= indexes;
}

bool unique_index_lock_row(const struct statement *stmt, const struct lock_target *row)
{
    const bool locks_entry = is_read_through_unique_index(stmt->query);
    const struct claim *holder =
        locks_entry || stmt->mode != LOCK_ROW ? NULL : find_sole_other_holder(stmt, row);
    /* The two locks do not conflict in InnoDB, but one object cannot hold both, so the weaker
     * one is dropped. */
    if (holder != NULL && holder->mode == LOCK_SHARED && holder->indexes == LOCKED_UNIQUE)
        lock_drop(stmt->world, stmt->id, holder->session, row, LOCK_SHARED);
    if (!query_lock(stmt, *row, stmt->mode))
        return false;
    record_locked_indexes(stmt, row, LOCKED_PRIMARY | (locks_entry ? LOCKED_UNIQUE : 0));
    return true;
}

bool unique_index_lock_duplicate(const struct statement *stmt, const struct lock_target *row,
                                 bool is_changing)
{
    const struct claim *holder = is_changing ? NULL : find_sole_other_holder(stmt, row);
    if (holder != NULL && holder->mode == LOCK_ROW && holder->indexes == LOCKED_PRIMARY)
        return true;
    if (!query_lock(stmt, *row, LOCK_SHARED))
        return false;
    record_locked_indexes(stmt, row, LOCKED_UNIQUE);
    return true;
}
