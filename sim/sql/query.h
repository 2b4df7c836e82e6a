/* Statements on declared tables, and the part of a transaction that they need. */
#ifndef SIM_SQL_QUERY_H
#define SIM_SQL_QUERY_H

#include "sim/sql/row_index.h"
#include "sim/sql/sql_inside.h"

/* --- table.c ---------------------------------------------------------------------------------- */

enum { TABLE_ROWS, TABLE_VALUE, TABLE_UNIQUE, TABLE_INDEX, TABLE_REFERENCES, TABLE_TO };
enum { TABLE_YES, TABLE_NO };

struct table {
    uint64_t rows_examined;
    uint32_t host, target; /* The database after `on`, and the component that `to` names. */
    uint32_t parent;       /* The table that it references. */
    uint32_t referenced;   /* How many tables reference it. */
    uint32_t number;
    uint32_t used; /* A statement has run on it, so its initial rows are fixed. */
};

static inline struct table *table_of(const struct world *world, uint32_t table)
{
    return component_state(world, table);
}

/* These bits, combined with a table's number, select a separate key space of tables_get. */
#define SPACE_REPLACED   (1u << 16)
#define SPACE_VALUES     (1u << 17)
#define SPACE_ACCESSES   (1u << 18) /* The next three combine with this one. */
#define SPACE_WRITES     (1u << 19)
#define SPACE_ALL_ROWS   (1u << 20)
#define SPACE_COMMITTING (1u << 21)
#define SPACE_NODES      (1u << 22)

/* --- transaction.c ---------------------------------------------------------------------------- */

/* A session allocates this at its first query, and keeps it until it is closed. */
struct transaction {
    struct vector undo; /* struct undo, one for each change of a row */
    struct vector
        accesses; /* What a serializable transaction of PostgreSQL has read and written. */
    uint32_t snapshot;
    uint8_t isolation;   /* enum sql_isolation; 0 before the first query. */
    uint8_t reads_dirty; /* InnoDB's READ UNCOMMITTED, which otherwise acts as READ COMMITTED. */
    uint8_t has_snapshot;
    uint8_t locked_rows; /* PostgreSQL writes a row lock into the row, and has to flush that. */
    uint8_t committing;
    /* The rest belongs to the current statement, which can wait for a lock at any row. */
    ref query;
    uint32_t query_bytes;
    uint32_t undo_mark, change_mark;
    uint32_t item;         /* The index of the key in the query's list. */
    uint16_t started, hit; /* `hit` is set once that key has a row. */
    struct row_id cursor;
    struct sql_value value;
    uint64_t rows, examined;
    struct vector keys;
};

struct undo {
    uint32_t table, node;
    uint32_t change; /* The row's previous uncommitted change. */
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
                        struct table_data *table, struct row_id row, struct sql_value value);
/* Takes back the changes of a failed statement. */
void query_undo(struct world *world, uint32_t id, uint32_t session);
/* Records a read or write for SERIALIZABLE. Returns false if the transaction can never commit. */
bool transaction_access(struct world *world, const struct sql *db, struct transaction *txn,
                        uint32_t space, int64_t key);
/* Prepares the commit, and returns false if it would not be serializable. */
bool transaction_prepare(struct world *world, uint32_t id, uint32_t session);
/* Its commit is shown, or it is rolled back. */
void transaction_finish(struct world *world, uint32_t id, uint32_t session);
void transaction_free(struct world *world, uint32_t id, uint32_t session);
/* Adds the result to the answer. */
void query_result(struct world *world, const struct sql_session *s, struct message *answer);
/* Returns the origin of the session's last query. */
struct origin query_origin(const struct world *world, uint32_t id, uint32_t session);
void query_deadlocked(struct world *world, uint32_t id, uint32_t victim, uint32_t other);

/* --- query.c ---------------------------------------------------------------------------------- */

#define QUERY_WAITS SQL_ERRORS
/* Runs the statement, or resumes it after a wait for a lock. With SQL_FINE, it sets the CPU time
 * that the statement costs. */
enum sql_error query_run(struct world *world, uint32_t id, uint32_t session, uint64_t *cost_ns);

#endif
