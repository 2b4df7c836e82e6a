/* Statements on declared tables, and the transaction state that they need. */
#ifndef SIM_SQL_QUERY_H
#define SIM_SQL_QUERY_H

#include "sim/sql/row_index.h"
#include "sim/sql/sql_internal.h"

/* --- table.c ---------------------------------------------------------------------------------- */

enum { TABLE_ROWS, TABLE_VALUE, TABLE_UNIQUE, TABLE_INDEX, TABLE_REFERENCES, TABLE_TO };
enum { TABLE_YES, TABLE_NO, TABLE_SECONDARY };

struct table {
    uint64_t rows_examined;
    uint64_t rejected_count;
    struct vector rejected; /* A ring of the latest struct table_insert with a duplicate key. */
    uint32_t host, target;  /* The database after `on`, and the component that `to` names. */
    uint32_t parent;        /* The table that it references. */
    uint32_t referencing_tables; /* How many tables reference it. */
    uint32_t number;
    uint32_t used; /* A statement has run on the table, so its initial rows are fixed. */
};

static inline struct table *table_of(const struct world *world, uint32_t table)
{
    return component_state(world, table);
}

void table_record_rejected(struct world *world, uint32_t id, int64_t key);

/* These bits, combined with a table's number, select a separate key space of tables_get. */
#define SPACE_REPLACED (1u << 16)
#define SPACE_VALUES   (1u << 17)
#define SPACE_ACCESSES (1u << 18) /* serializable.c adds bits from 23 on. */
#define SPACE_NODES    (1u << 22)

/* --- transaction.c ---------------------------------------------------------------------------- */

/* A session allocates this at its first query, and keeps it until it is closed. */
struct transaction {
    struct vector undo; /* struct undo, one for each change of a row */
    /* PostgreSQL's SERIALIZABLE uses these. The orders are values of the tables' order, or 0. */
    struct vector conflicts; /* A byte of flags for each other session. */
    uint32_t accesses;       /* The list of the transaction's reads and writes. */
    uint32_t in_order;       /* The latest committed reader of data that this transaction wrote. */
    uint32_t out_order;      /* The earliest committed writer of data that this transaction read. */
    uint32_t prepare_order;  /* When its own commit began. */
    uint32_t snapshot;
    enum sql_isolation isolation; /* 0 before the first query. */
    uint8_t reads_dirty; /* InnoDB's READ UNCOMMITTED, which otherwise acts as READ COMMITTED. */
    uint8_t has_snapshot;
    uint8_t locked_rows; /* PostgreSQL writes a row lock into the row, and has to flush that. */
    uint8_t doomed;      /* The transaction fails at its next access to a row, or at its commit. */
    /* The rest belongs to the current statement, which can wait for a lock at any row. */
    ref query;
    uint32_t query_bytes;
    uint32_t undo_mark, change_mark;
    uint32_t key_index;          /* The index of the key in the query's list. */
    uint16_t started, found_row; /* `found_row` is set once that key has a row. */
    uint32_t checked_changes;    /* The changes before this one satisfy their foreign keys. */
    uint8_t awaited_mode;        /* The mode of `awaited`; 0 if the statement has not waited. */
    uint8_t release_on_grant;    /* The statement releases that lock as soon as it is granted. */
    struct lock_target awaited;
    uint32_t awaited_order; /* The tables' order when that wait began. */
    uint64_t pending_id; /* The id of an inserted row that is not in the unique index yet, or 0. */
    struct row_id cursor;

    int64_t scanned;   /* The position that a full scan has reached. */
    int64_t gap_start; /* The key of the last row that a scan of the index has passed. */
    uint64_t offset;   /* Rows that the statement still has to lock and discard. */
    struct sql_value value;
    uint64_t rows, examined;
    struct vector keys;
};

struct undo {
    uint32_t table, node;
    uint32_t change;                      /* The row's previous uncommitted change. */
    uint16_t was_unchanged, is_unchanged; /* As in struct row_node. */
    int64_t old_value;
};

static inline struct transaction *transaction_of(const struct world *world,
                                                 const struct sql_session *s)
{
    return arena_at(&world->region, s->transaction);
}
static inline struct sql_query *query_of(const struct world *world, const struct transaction *txn)
{
    return arena_at(&world->region, txn->query);
}

/* Copies the query of the session's new statement. A statement of shorthand that changes a declared
 * table gets the equivalent query. */
void query_begin(struct world *world, uint32_t id, uint32_t session);
/* Adds an uncommitted change of a row, which the session has locked. A NULL value deletes it. */
void transaction_change(struct world *world, uint32_t id, uint32_t session,
                        struct table_data *table, struct row_id row, int64_t old_value,
                        struct sql_value value);
/* Rolls back the changes of a failed statement. */
void query_undo(struct world *world, uint32_t id, uint32_t session);
/* Prepares the commit, and returns false if it would not be serializable. */
bool transaction_prepare(struct world *world, uint32_t id, uint32_t session);
/* Ends the transaction, when its commit becomes visible or it is rolled back. */
void transaction_finish(struct world *world, uint32_t id, uint32_t session);
void transaction_free(struct world *world, uint32_t id, uint32_t session);
/* Adds the result to the response. */
void query_add_result(struct world *world, const struct sql_session *s, struct message *response);
/* Returns the origin of the session's last query. */
struct origin query_origin(const struct world *world, uint32_t id, uint32_t session);
void query_report_deadlock(struct world *world, uint32_t id, uint32_t victim, uint32_t other);

/* Returns the number of undo records that InnoDB would have written for the transaction. */
uint32_t query_undo_count(const struct world *world, uint32_t id, uint32_t session);

/* --- serializable.c --------------------------------------------------------------------------- */

/* Returns false if the transaction must not commit. */
bool serializable_prepare(struct world *world, struct sql *db, struct transaction *txn);
void serializable_finish(struct world *world, struct sql *db, uint32_t session);
void serializable_clear(struct world *world, struct sql *db);

/* --- query_locks.c ---------------------------------------------------------------------------- */

/* Returns InnoDB's trx_rows_locked, which counts the end of an index as a row. */
uint64_t query_rows_locked(const struct world *world, uint32_t id, uint32_t session);

/* --- count.c ---------------------------------------------------------------------------------- */

uint64_t count_matching_rows(const struct row_view *view, const struct sql_expression *where);

/* --- query.c ---------------------------------------------------------------------------------- */

#define QUERY_MUST_WAIT SQL_ERRORS
/* Runs the statement, or resumes it after a wait for a lock. With SQL_NO_ERROR, it sets the CPU
 * time that the statement costs. */
enum sql_error query_run(struct world *world, uint32_t id, uint32_t session, uint64_t *cost_ns);

#endif
