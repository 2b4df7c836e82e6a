/*
 * Implements PostgreSQL's serializable snapshot isolation (SSI).
 *
 * A conflict leads from a reader to a concurrent transaction that writes what it read. A pivot has
 * a conflict in and a conflict out. It must fail if the writer of its conflict out commits before
 * both the pivot and the reader of its conflict in; if the pivot has committed, that reader fails.
 */
#include "sim/sql/query_state.h"

/* This many rows of two bigint columns fit into a page of the table and of its index. */
#define TABLE_PAGE_ROWS 185u
#define INDEX_PAGE_ROWS 366u
#define MAX_PAGE_LOCKS  2u  /* max_pred_locks_per_page */
#define MAX_TABLE_LOCKS 32u /* max_pred_locks_per_relation */

/* What an access covers. Combined with a table's number, these are key spaces of tables_get. */
enum {
    ON_ROW = SPACE_ACCESSES,
    ON_TABLE = SPACE_ACCESSES | 1u << 23,
    ON_TABLE_PAGE = SPACE_ACCESSES | 2u << 23,
    ON_INDEX_PAGE = SPACE_ACCESSES | 3u << 23,
    ON_KEY = SPACE_ACCESSES | 4u << 23,
    ACCESS_WRITES = 1u << 26,
    /* The space has the newest committed write, or the `in_order` that committed readers cause. */
    ACCESS_COMMITTED = 1u << 27
};

enum { CONFLICT_IN = 1, CONFLICT_OUT = 2 };

/* A predicate lock, or a write. Writes remain after their commit, newest first. */
struct access {
    uint32_t prev, next;          /* Links among the accesses with the same space and key. */
    uint32_t next_in_transaction; /* The transaction's next access. */
    uint32_t space, session;
    uint32_t is_pivot;
    uint64_t key;
    int64_t detail; /* The key of a written row, or the page of a row that was read. */
    uint32_t prepare_order, commit_order; /* When its commit began and ended. */
};

static struct access *access_at(const struct world *world, const struct sql *db, uint32_t access)
{
    return rows_at(&world->region, &db->tables.accesses, sizeof(struct access), access);
}

static struct transaction *peer_of(const struct world *world, const struct sql *db,
                                   uint32_t session)
{
    return transaction_of(world, sql_session(world, db, session));
}

static uint8_t *conflicts_with(const struct world *world, const struct transaction *txn,
                               uint32_t session)
{
    return vector_at_sized(&world->region, &txn->conflicts, session, 1);
}

/* Returns false if the transaction has made this access before. */
static bool record_access(const struct statement *stmt, uint32_t space, uint64_t key,
                          int64_t detail)
{
    struct world *world = stmt->world;
    const uint32_t first = tables_get(world, stmt->db, space, key);
    const bool allows_repeats = space >> 16 == (ON_TABLE | ACCESS_WRITES) >> 16;
    /* An earlier access would be in both lists, so the search ends with the shorter one. */
    for (uint32_t i = allows_repeats ? 0 : first, own = stmt->txn->accesses; i != 0 && own != 0;) {
        const struct access *same_key = access_at(world, stmt->db, i);
        const struct access *same_session = access_at(world, stmt->db, own);
        if (same_key->session == stmt->session ||
            (same_session->space == space && same_session->key == key))
            return false;
        i = same_key->next;
        own = same_session->next_in_transaction;
    }
    const uint32_t access =
        rows_take(&world->region, &stmt->db->tables.accesses, sizeof(struct access));
    if (access == 0)
        return false;
    *access_at(world, stmt->db, access) = (struct access){
        0, first, stmt->txn->accesses, space, stmt->session, .key = key, .detail = detail};
    if (first != 0)
        access_at(world, stmt->db, first)->prev = access;
    stmt->txn->accesses = access;
    tables_put(world, stmt->db, space, key, access);
    return true;
}

/* --- Conflicts -------------------------------------------------------------------------------- */

static void on_conflict_out_commit(struct transaction *txn, uint32_t prepare_order)
{
    if (txn->prepare_order == 0 && (txn->out_order == 0 || prepare_order < txn->out_order))
        txn->out_order = prepare_order;
}

static bool must_fail(const struct world *world, const struct sql *db,
                      const struct transaction *txn)
{
    if (txn->doomed || txn->out_order == 0)
        return txn->doomed;
    for (uint32_t session = 1; session < txn->conflicts.count; session++)
        if ((*conflicts_with(world, txn, session) & CONFLICT_IN) != 0 &&
            !peer_of(world, db, session)->doomed)
            return true;
    return txn->in_order >= txn->out_order;
}

static void add_conflict(const struct statement *stmt, uint32_t reader_session,
                         uint32_t writer_session)
{
    struct transaction *reader = peer_of(stmt->world, stmt->db, reader_session);
    struct transaction *writer = peer_of(stmt->world, stmt->db, writer_session);
    if (reader == writer || reader->doomed || writer->doomed ||
        !vector_reach(&stmt->world->region, &reader->conflicts, writer_session, 1) ||
        !vector_reach(&stmt->world->region, &writer->conflicts, reader_session, 1))
        return;
    *conflicts_with(stmt->world, reader, writer_session) |= CONFLICT_OUT;
    *conflicts_with(stmt->world, writer, reader_session) |= CONFLICT_IN;
    if (writer->prepare_order != 0)
        on_conflict_out_commit(reader, writer->prepare_order);
    if (writer->out_order != 0)
        (writer->prepare_order != 0 ? reader : writer)->doomed = 1;
}

/* --- Reads and writes ------------------------------------------------------------------------- */

static uint64_t page_of(const struct statement *stmt, const struct table_data *table, int64_t key,
                        unsigned page_rows)
{
    const struct row_view view = {stmt->world, stmt->db, table, .snapshot = UINT32_MAX};
    const uint64_t rank = table->rows > page_rows ? rows_count(&view, INT64_MIN, key) : 0;
    return (rank - (rank != 0)) / page_rows;
}

/* A statement that resumes after a wait repeats its reads, which must not make it fail. */
static bool read_succeeds(const struct statement *stmt)
{
    stmt->txn->doomed = must_fail(stmt->world, stmt->db, stmt->txn);
    return !stmt->txn->doomed || stmt->txn->awaited_mode != 0;
}

bool serializable_search(const struct statement *stmt, const struct row_view *view, int64_t first,
                         int64_t last, bool uses_index)
{
    const struct table_data *table = view->table;
    const bool single = uses_index && first == last;
    const uint32_t space = table->number | ACCESS_WRITES | (single ? ON_ROW : ON_TABLE);
    const uint64_t key = single ? (uint64_t)first : 0;
    /* A doomed reader fails only when it examines a row. */
    bool examines_row = !uses_index && table->rows != 0;
    if (!uses_index) {
        first = INT64_MIN;
        last = INT64_MAX;
        record_access(stmt, table->number | ON_TABLE, 0, 0);
    } else {
        const uint64_t end = page_of(stmt, table, last, INDEX_PAGE_ROWS);
        if (!single && end >= MAX_TABLE_LOCKS)
            record_access(stmt, table->number | ON_TABLE, 0, 0);
        for (uint64_t page = single || end >= MAX_TABLE_LOCKS ? end : 0; page <= end; page++)
            record_access(stmt, table->number | ON_INDEX_PAGE, page, 0);
    }
    if (single) /* Pages shift as the table grows, so the key itself is locked too. */
        record_access(stmt, table->number | ON_KEY, key, 0);
    for (unsigned committed = 0; committed <= ACCESS_COMMITTED; committed += ACCESS_COMMITTED)
        for (uint32_t i = tables_get(stmt->world, stmt->db, space | committed, key); i != 0;) {
            const struct access write = *access_at(stmt->world, stmt->db, i);
            i = write.next;
            if (committed && write.commit_order <= view->snapshot)
                break;
            if (write.detail < first || write.detail > last)
                continue;
            if (committed)
                on_conflict_out_commit(stmt->txn, write.prepare_order);
            else
                add_conflict(stmt, stmt->session, write.session);
            stmt->txn->doomed |= (uint8_t)write.is_pivot;
            examines_row = true;
        }
    return !examines_row || read_succeeds(stmt);
}

/* Several locks on the rows of one page are promoted to a lock on the page. */
bool serializable_read(const struct statement *stmt, const struct table_data *table, int64_t key)
{
    const uint32_t space = table->number | ON_ROW;
    const uint64_t page = page_of(stmt, table, key, TABLE_PAGE_ROWS);
    const struct row_view view = latest_view(stmt, table, false);
    const uint32_t node = row_node_find(&view, key, 0);
    unsigned locks = 0, tries = TABLE_PAGE_ROWS;
    if ((node == 0 || row_node(stmt->world, table, node)->writer != stmt->session) &&
        record_access(stmt, space, (uint64_t)key, (int64_t)page))
        for (uint32_t i = stmt->txn->accesses; i != 0 && locks <= MAX_PAGE_LOCKS && tries-- != 0;) {
            const struct access *access = access_at(stmt->world, stmt->db, i);
            locks += access->space == space && access->detail == (int64_t)page;
            i = access->next_in_transaction;
        }
    if (locks > MAX_PAGE_LOCKS)
        record_access(stmt, table->number | ON_TABLE_PAGE, page, 0);
    return read_succeeds(stmt);
}

static void flag_reader_conflicts(const struct statement *stmt, uint32_t scope, uint64_t key)
{
    const uint32_t space = stmt->table.data->number | scope;
    const uint32_t order = tables_get(stmt->world, stmt->db, space | ACCESS_COMMITTED, key);
    stmt->txn->in_order = order > stmt->txn->in_order ? order : stmt->txn->in_order;
    for (uint32_t i = tables_get(stmt->world, stmt->db, space, key); i != 0;
         i = access_at(stmt->world, stmt->db, i)->next)
        add_conflict(stmt, access_at(stmt->world, stmt->db, i)->session, stmt->session);
}

bool serializable_write(const struct statement *stmt, int64_t key, enum row_write write)
{
    const struct table_data *table = stmt->table.data;
    if (write == WRITE_INDEX) {
        flag_reader_conflicts(stmt, ON_INDEX_PAGE, page_of(stmt, table, key, INDEX_PAGE_ROWS));
        flag_reader_conflicts(stmt, ON_KEY, (uint64_t)key);
    } else if (write == WRITE_EXISTING_ROW) {
        flag_reader_conflicts(stmt, ON_ROW, (uint64_t)key);
        flag_reader_conflicts(stmt, ON_TABLE_PAGE, page_of(stmt, table, key, TABLE_PAGE_ROWS));
    }
    flag_reader_conflicts(stmt, ON_TABLE, 0);
    if (write != WRITE_NEW_ROW &&
        record_access(stmt, table->number | ON_ROW | ACCESS_WRITES, (uint64_t)key, key))
        record_access(stmt, table->number | ON_TABLE | ACCESS_WRITES, 0, key);
    return !must_fail(stmt->world, stmt->db, stmt->txn);
}

/* --- The end of a transaction ----------------------------------------------------------------- */

bool serializable_prepare(struct world *world, struct sql *db, struct transaction *txn)
{
    if (txn->doomed)
        return false;
    txn->prepare_order = ++db->tables.order;
    for (uint32_t session = 1; session < txn->conflicts.count; session++) {
        if ((*conflicts_with(world, txn, session) & CONFLICT_IN) == 0)
            continue;
        struct transaction *reader = peer_of(world, db, session);
        on_conflict_out_commit(reader, txn->prepare_order);
        reader->doomed = reader->prepare_order == 0 && must_fail(world, db, reader);
    }
    return true;
}

static void access_unlink(struct world *world, struct sql *db, uint32_t index)
{
    const struct access *access = access_at(world, db, index);
    if (access->next != 0)
        access_at(world, db, access->next)->prev = access->prev;
    if (access->prev != 0)
        access_at(world, db, access->prev)->next = access->next;
    else
        tables_put(world, db, access->space, access->key, access->next);
}

void serializable_finish(struct world *world, struct sql *db, uint32_t session)
{
    struct transaction *txn = peer_of(world, db, session);
    const uint32_t commit_order = txn->prepare_order != 0 ? ++db->tables.order : 0;
    /* A transaction that only read takes its place in the serial order at its snapshot. */
    const uint32_t order = commit_order == 0 || txn->undo.count != 0 ? commit_order : txn->snapshot;
    for (uint32_t other = 1; other < txn->conflicts.count; other++) {
        const uint8_t conflicts = *conflicts_with(world, txn, other);
        struct transaction *peer = conflicts != 0 ? peer_of(world, db, other) : NULL;
        if (peer != NULL)
            *conflicts_with(world, peer, session) = 0;
        if ((conflicts & CONFLICT_OUT) != 0 && order > peer->in_order)
            peer->in_order = order;
    }
    /* The accesses no longer exist if the disk was lost. */
    for (uint32_t i = txn->accesses, next; i != 0 && i <= db->tables.accesses.used; i = next) {
        struct access *access = access_at(world, db, i);
        const uint32_t space = access->space | ACCESS_COMMITTED;
        next = access->next_in_transaction;
        access_unlink(world, db, i);
        if (commit_order != 0 && (space & ACCESS_WRITES) != 0) {
            access->next = tables_put(world, db, space, access->key, i);
            access->prepare_order = txn->prepare_order;
            access->commit_order = commit_order;
            access->is_pivot = txn->out_order != 0;
            continue;
        }
        if (order > tables_get(world, db, space, access->key))
            tables_put(world, db, space, access->key, order);
        rows_give(&world->region, &db->tables.accesses, sizeof *access, i);
    }
    vector_clear(&world->region, &txn->conflicts);
    txn->accesses = txn->prepare_order = txn->in_order = txn->out_order = txn->doomed = 0;
}

void serializable_clear(struct world *world, struct sql *db)
{
    rows_clear(&world->region, &db->tables.accesses, sizeof(struct access));
}
