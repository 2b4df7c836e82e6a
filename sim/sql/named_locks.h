/*
 * MySQL's GET_LOCK and PostgreSQL's session-level advisory locks.
 *
 * Such a lock belongs to the session, so it outlasts COMMIT and ROLLBACK. Both databases keep it
 * among their table locks, and so does the simulator.
 */
#ifndef SIM_SQL_NAMED_LOCKS_H
#define SIM_SQL_NAMED_LOCKS_H

#include "sim/sql/query.h"

/* A named lock is the only query without a declared table. */
static inline bool named_lock_is_statement(const struct sql_session *s)
{
    return s->has_query != 0 && s->statement.sql.table == 0;
}

/* Runs the session's statement, and returns false if it has to wait. */
bool named_lock_run(struct world *world, uint32_t id, uint32_t session);
/* Returns the statement's error after that wait, or SQL_NO_ERROR if it has a result. */
enum sql_error named_lock_end_wait(struct world *world, uint32_t id, uint32_t session,
                                   enum lock_result result);
/* Appends the name of a lock, such as stock:7. `table` and `key` are those of its lock_object. */
void named_lock_append_name(struct text *text, const struct world *world, uint32_t table,
                            uint64_t key);
/* Appends the session's statement, for the lists of sessions. */
void named_lock_append_statement(struct text *text, const struct world *world,
                                 enum sql_dialect dialect, const struct sql_session *s);

#endif
