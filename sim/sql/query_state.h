/* The state of a running statement, which query.c shares with the files that lock and check rows.
 */
#ifndef SIM_SQL_QUERY_STATE_H
#define SIM_SQL_QUERY_STATE_H

#include "sim/sql/query.h"

/* A declared table as stored in one database. */
struct open_table {
    struct table_data *data;
    const struct table *declared;
    bool unique, indexed;
    bool secondary; /* InnoDB keeps the key in a unique index beside the primary key. */
};

struct statement {
    struct world *world;
    uint32_t id, session;
    struct sql *db;
    const struct message *message;
    struct transaction *txn;
    const struct sql_query *query;
    struct open_table table;
    struct row_view view; /* The statement finds its rows in this view. */
    enum lock_mode mode;  /* 0 for a plain read. */
    bool innodb;
    bool locks_gaps;
    bool is_full_scan;     /* InnoDB has to pass every row, and wait for those that are locked. */
    bool tracks_conflicts; /* PostgreSQL's SERIALIZABLE has to record what it reads and writes. */
};

static inline struct row_view latest_view(const struct statement *stmt,
                                          const struct table_data *table, bool sees_inserts)
{
    return (struct row_view){stmt->world,   stmt->db,     table, SNAPSHOT_LATEST,
                             stmt->session, sees_inserts, false};
}

/* Returns false if the region is full. */
bool query_table_open(const struct statement *stmt, uint32_t component, struct open_table *table);
/* Locks a row as the statement requires, and applies the statement to it if it matches. */
enum sql_error query_visit_row(const struct statement *stmt, struct row_id row);

/* --- count.c ---------------------------------------------------------------------------------- */

/* Runs or resumes a count without a key. It can return QUERY_MUST_WAIT. */
enum sql_error count_run(const struct statement *statement);

/* --- unique_index.c --------------------------------------------------------------------------- */

/* Adds an insert's row to the primary key. Returns false if the statement has to wait. */
bool unique_index_append_row(const struct statement *stmt);
/* Removes that row after a duplicate key. Its lock passes to the gap, and if that is the end of the
 * primary key, every other insert waits until the transaction ends. */
void unique_index_remove_row(const struct statement *stmt);
/* Takes the gap of a next-key lock, which blocks inserts even while that lock is still awaited. */
void unique_index_lock_gap_before(const struct statement *stmt, int64_t key, enum lock_mode mode);
/* A delete-marked entry does not end a search, because another one with the same key may follow. */
bool unique_index_is_delete_marked(const struct statement *stmt, struct row_id row);
/* Adds the lock in the primary key to the weight that decides a deadlock's victim. */
void unique_index_count_row_lock(const struct statement *stmt);
/* Both return false if the statement has to wait.  The first locks a row for a read or a write, and
 * the second locks the entry that an insert has found. */
bool unique_index_lock_row(const struct statement *stmt, const struct lock_target *row);
bool unique_index_lock_duplicate(const struct statement *stmt, const struct lock_target *row,
                                 bool is_changing);

/* --- query_locks.c: the functions that return bool return false if the statement has to wait ---
 */

struct lock_target row_target(const struct open_table *table, struct row_id row,
                              enum lock_kind kind);
bool query_lock(const struct statement *stmt, struct lock_target target, enum lock_mode mode);
/* Waits until the lock is available, but does not keep it. */
bool query_await(const struct statement *stmt, struct lock_target target, enum lock_mode mode);
/* Returns the keys that an insert would put into the same gap of the index as this key. */
struct lock_target gap_around(const struct statement *stmt, const struct table_data *table,
                              int64_t key);
/* Locks the gaps for inserts of the keys `gap.key` to `gap.last`. This never has to wait. */
void gap_lock(const struct statement *stmt, struct lock_target gap, enum lock_kind kind,
              enum lock_mode mode);
/* Returns whether a commit has changed the awaited row since the wait began. */
bool awaited_row_changed(const struct statement *stmt, const struct table_data *table);
bool gap_await_insert(const struct statement *stmt, int64_t key);
/* Continues a full scan up to a position, which is that of a lock_target. */
bool scan_advance(const struct statement *stmt, int64_t position);
/* Locks the rows that the scan has passed, which end at this position. */
void scan_lock_rows(const struct statement *stmt, int64_t position);

/* --- foreign_keys.c --------------------------------------------------------------------------- */

/* Checks the statement's changes that have not been checked yet. It can return QUERY_MUST_WAIT. */
enum sql_error foreign_keys_check(const struct statement *stmt);

/* InnoDB counts the rows of a child table in the smaller index on its value, and locks only that.
 * Returns false if the statement has to wait. */
bool value_index_scan(const struct statement *stmt);
/* Locks the entry of one row in that index. Returns false if the statement has to wait. */
bool value_index_lock_entry(const struct statement *stmt, struct row_id row);

/* --- serializable.c: these return false if the transaction has to fail ------------------------ */

/* Records a lookup of the keys `first` to `last`, which scans the table unless `uses_index`. */
bool serializable_search(const struct statement *stmt, const struct row_view *view, int64_t first,
                         int64_t last, bool uses_index);
/* Records that an index lookup has returned the row with this key. */
bool serializable_read(const struct statement *stmt, const struct table_data *table, int64_t key);
/* An insert writes the table first, and the index once no other insert of its key is pending. */
enum row_write { WRITE_EXISTING_ROW, WRITE_NEW_ROW, WRITE_INDEX };
bool serializable_write(const struct statement *stmt, int64_t key, enum row_write write);

#endif
