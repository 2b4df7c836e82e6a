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
    uint32_t before, next; /* Links among the accesses with the same space and key. */
    uint32_t next_own;     /* The transaction's next access. */
    uint32_t space, session;
    uint32_t is_pivot;
    uint64_t key;
    int64_t detail;           /* The key of a written row, or the page of a row that was read. */
    uint32_t prepared, shown; /* When its commit began and ended. */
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
static bool access_add(const struct statement *st, uint32_t space, uint64_t key, int64_t detail)
{
    struct world *world = st->world;
    const uint32_t first = tables_get(world, st->db, space, key);
    const bool repeats = space >> 16 == (ON_TABLE | ACCESS_WRITES) >> 16;
    /* An earlier access would be in both lists, so the search ends with the shorter one. */
    for (uint32_t i = repeats ? 0 : first, own = st->txn->accesses; i != 0 && own != 0;) {
        const struct access *same_key = access_at(world, st->db, i);
        const struct access *same_session = access_at(world, st->db, own);
        if (same_key->session == st->session ||
            (same_session->space == space && same_session->key == key))
            return false;
        i = same_key->next;
        own = same_session->next_own;
    }
    const uint32_t access =
        rows_take(&world->region, &st->db->tables.accesses, sizeof(struct access));
    if (access == 0)
        return false;
    *access_at(world, st->db, access) = (struct access){
        0, first, st->txn->accesses, space, st->session, .key = key, .detail = detail};
    if (first != 0)
        access_at(world, st->db, first)->before = access;
    st->txn->accesses = access;
    tables_put(world, st->db, space, key, access);
    return true;
}

/* --- Conflicts -------------------------------------------------------------------------------- */

static void conflict_out_commits(struct transaction *txn, uint32_t prepared)
{
    if (txn->prepared == 0 && (txn->out_order == 0 || prepared < txn->out_order))
        txn->out_order = prepared;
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

static void conflict_add(const struct statement *st, uint32_t reading, uint32_t writing)
{
    struct transaction *reader = peer_of(st->world, st->db, reading);
    struct transaction *writer = peer_of(st->world, st->db, writing);
    if (reader == writer || reader->doomed || writer->doomed ||
        !vector_reach(&st->world->region, &reader->conflicts, writing, 1) ||
        !vector_reach(&st->world->region, &writer->conflicts, reading, 1))
        return;
    *conflicts_with(st->world, reader, writing) |= CONFLICT_OUT;
    *conflicts_with(st->world, writer, reading) |= CONFLICT_IN;
    if (writer->prepared != 0)
        conflict_out_commits(reader, writer->prepared);
    if (writer->out_order != 0)
        (writer->prepared != 0 ? reader : writer)->doomed = 1;
}

/* --- Reads and writes ------------------------------------------------------------------------- */

static uint64_t page_of(const struct statement *st, const struct table_data *table, int64_t key,
                        unsigned page_rows)
{
    const struct row_view view = {st->world, st->db, table, .snapshot = UINT32_MAX};
    const uint64_t rank = table->rows > page_rows ? rows_count(&view, INT64_MIN, key) : 0;
    return (rank - (rank != 0)) / page_rows;
}

/* A statement that resumes after a wait repeats its reads, which must not make it fail. */
static bool read_succeeds(const struct statement *st)
{
    st->txn->doomed = must_fail(st->world, st->db, st->txn);
    return !st->txn->doomed || st->txn->awaited_mode != 0;
}

bool serializable_search(const struct statement *st, const struct row_view *view, int64_t first,
                         int64_t last, bool uses_index)
{
    const struct table_data *table = view->table;
    const bool single = uses_index && first == last;
    const uint32_t space = table->number | ACCESS_WRITES | (single ? ON_ROW : ON_TABLE);
    const uint64_t key = single ? (uint64_t)first : 0;
    /* A doomed reader fails only when it examines a row. */
    bool examines = !uses_index && table->rows != 0;
    if (!uses_index) {
        first = INT64_MIN;
        last = INT64_MAX;
        access_add(st, table->number | ON_TABLE, 0, 0);
    } else {
        const uint64_t end = page_of(st, table, last, INDEX_PAGE_ROWS);
        if (!single && end >= MAX_TABLE_LOCKS)
            access_add(st, table->number | ON_TABLE, 0, 0);
        for (uint64_t page = single || end >= MAX_TABLE_LOCKS ? end : 0; page <= end; page++)
            access_add(st, table->number | ON_INDEX_PAGE, page, 0);
    }
    if (single) /* Pages shift as the table grows, so the key itself is locked too. */
        access_add(st, table->number | ON_KEY, key, 0);
    for (unsigned committed = 0; committed <= ACCESS_COMMITTED; committed += ACCESS_COMMITTED)
        for (uint32_t i = tables_get(st->world, st->db, space | committed, key); i != 0;) {
            const struct access write = *access_at(st->world, st->db, i);
            i = write.next;
            if (committed && write.shown <= view->snapshot)
                break;
            if (write.detail < first || write.detail > last)
                continue;
            if (committed)
                conflict_out_commits(st->txn, write.prepared);
            else
                conflict_add(st, st->session, write.session);
            st->txn->doomed |= (uint8_t)write.is_pivot;
            examines = true;
        }
    return !examines || read_succeeds(st);
}

/* Several locks on the rows of one page are promoted to a lock on the page. */
bool serializable_read(const struct statement *st, const struct table_data *table, int64_t key)
{
    const uint32_t space = table->number | ON_ROW;
    const uint64_t page = page_of(st, table, key, TABLE_PAGE_ROWS);
    const struct row_view view = latest_view(st, table, false);
    const uint32_t node = row_node_find(&view, key, 0);
    unsigned locks = 0, tries = TABLE_PAGE_ROWS;
    if ((node == 0 || row_node(st->world, table, node)->writer != st->session) &&
        access_add(st, space, (uint64_t)key, (int64_t)page))
        for (uint32_t i = st->txn->accesses; i != 0 && locks <= MAX_PAGE_LOCKS && tries-- != 0;) {
            const struct access *access = access_at(st->world, st->db, i);
            locks += access->space == space && access->detail == (int64_t)page;
            i = access->next_own;
        }
    if (locks > MAX_PAGE_LOCKS)
        access_add(st, table->number | ON_TABLE_PAGE, page, 0);
    return read_succeeds(st);
}

static void readers_find(const struct statement *st, uint32_t covers, uint64_t key)
{
    const uint32_t space = st->table.data->number | covers;
    const uint32_t order = tables_get(st->world, st->db, space | ACCESS_COMMITTED, key);
    st->txn->in_order = order > st->txn->in_order ? order : st->txn->in_order;
    for (uint32_t i = tables_get(st->world, st->db, space, key); i != 0;
         i = access_at(st->world, st->db, i)->next)
        conflict_add(st, access_at(st->world, st->db, i)->session, st->session);
}

bool serializable_write(const struct statement *st, int64_t key, enum row_write write)
{
    const struct table_data *table = st->table.data;
    if (write == WRITE_INDEX) {
        readers_find(st, ON_INDEX_PAGE, page_of(st, table, key, INDEX_PAGE_ROWS));
        readers_find(st, ON_KEY, (uint64_t)key);
    } else if (write == WRITE_EXISTING_ROW) {
        readers_find(st, ON_ROW, (uint64_t)key);
        readers_find(st, ON_TABLE_PAGE, page_of(st, table, key, TABLE_PAGE_ROWS));
    }
    readers_find(st, ON_TABLE, 0);
    if (write != WRITE_NEW_ROW &&
        access_add(st, table->number | ON_ROW | ACCESS_WRITES, (uint64_t)key, key))
        access_add(st, table->number | ON_TABLE | ACCESS_WRITES, 0, key);
    return !must_fail(st->world, st->db, st->txn);
}

/* --- The end of a transaction ----------------------------------------------------------------- */

bool serializable_prepare(struct world *world, struct sql *db, struct transaction *txn)
{
    if (txn->doomed)
        return false;
    txn->prepared = ++db->tables.order;
    for (uint32_t session = 1; session < txn->conflicts.count; session++) {
        if ((*conflicts_with(world, txn, session) & CONFLICT_IN) == 0)
            continue;
        struct transaction *reader = peer_of(world, db, session);
        conflict_out_commits(reader, txn->prepared);
        reader->doomed = reader->prepared == 0 && must_fail(world, db, reader);
    }
    return true;
}

static void access_unlink(struct world *world, struct sql *db, uint32_t index)
{
    const struct access *access = access_at(world, db, index);
    if (access->next != 0)
        access_at(world, db, access->next)->before = access->before;
    if (access->before != 0)
        access_at(world, db, access->before)->next = access->next;
    else
        tables_put(world, db, access->space, access->key, access->next);
}

void serializable_finish(struct world *world, struct sql *db, uint32_t own)
{
    struct transaction *txn = peer_of(world, db, own);
    const uint32_t shown = txn->prepared != 0 ? ++db->tables.order : 0;
    /* A transaction that only read takes its place in the serial order at its snapshot. */
    const uint32_t order = shown == 0 || txn->undo.count != 0 ? shown : txn->snapshot;
    for (uint32_t session = 1; session < txn->conflicts.count; session++) {
        const uint8_t conflicts = *conflicts_with(world, txn, session);
        struct transaction *peer = conflicts != 0 ? peer_of(world, db, session) : NULL;
        if (peer != NULL)
            *conflicts_with(world, peer, own) = 0;
        if ((conflicts & CONFLICT_OUT) != 0 && order > peer->in_order)
            peer->in_order = order;
    }
    /* The accesses no longer exist if the disk was lost. */
    for (uint32_t i = txn->accesses, next; i != 0 && i <= db->tables.accesses.used; i = next) {
        struct access *access = access_at(world, db, i);
        const uint32_t space = access->space | ACCESS_COMMITTED;
        next = access->next_own;
        access_unlink(world, db, i);
        if (shown != 0 && (space & ACCESS_WRITES) != 0) {
            access->next = tables_put(world, db, space, access->key, i);
            access->prepared = txn->prepared;
            access->shown = shown;
            access->is_pivot = txn->out_order != 0;
            continue;
        }
        if (order > tables_get(world, db, space, access->key))
            tables_put(world, db, space, access->key, order);
        rows_give(&world->region, &db->tables.accesses, sizeof *access, i);
    }
    vector_clear(&world->region, &txn->conflicts);
    txn->accesses = txn->prepared = txn->in_order = txn->out_order = txn->doomed = 0;
}

void serializable_clear(struct world *world, struct sql *db)
{
    rows_clear(&world->region, &db->tables.accesses, sizeof(struct access));
}
