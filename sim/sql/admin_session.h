/*
 * Interactive sessions on a database: a report that leaves its transaction open, ALTER TABLE, LOCK
 * TABLE and DROP TABLE. Each runs in an administrator's session of its own.
 */
#ifndef SIM_SQL_ADMIN_SESSION_H
#define SIM_SQL_ADMIN_SESSION_H

#include "sim/net/sql.h"

#define ADMIN_SESSION_EVENT    201
#define ADMIN_SESSION_ALTER_NS (10 * MS_NS) /* Default duration of an ALTER. */

struct admin_session_request {
    uint64_t key;             /* For SQL_SELECT and SQL_UPDATE. */
    uint64_t duration_ns;     /* For SQL_ALTER. */
    uint64_t lock_timeout_ns; /* 0 uses the database's setting. */
    /* SQL_ALTER, SQL_DROP, or one that leaves the transaction open: SQL_SELECT, SQL_UPDATE or
     * SQL_LOCK. */
    uint16_t type;
    uint16_t table;
    uint16_t lock; /* The lock_mode that MySQL's ALTER works under; 0 chooses by its duration. */
};

/* Logs in and sends the statement. Returns the session's pid, or 0 if the login or the statement
 * fails. `output` receives what the client prints immediately. */
uint32_t admin_session_begin(struct world *world, uint32_t id,
                             const struct admin_session_request *request, struct text *output);
/* Commits and ends the session, or cancels its statement if that is still waiting. Does nothing
 * if the session has already ended. */
void admin_session_end(struct world *world, uint32_t id, uint32_t pid);

/* Opens a session. On failure, returns 0 and appends the error of psql or mysql to `output`. */
uint32_t admin_session_log_in(struct world *world, uint32_t id, struct text *output);
/* Appends a database error as psql or mysql prints it. */
void admin_session_append_error(struct text *text, const struct world *world, uint32_t id,
                                enum sql_error error, uint32_t table);

/* Callbacks from the database. An admin session has the same index as its SQL session. */
void admin_session_handle_response(struct world *world, uint32_t id, uint32_t session,
                                   const struct message *response);
void admin_session_handle_event(struct world *world, uint32_t id, const struct event *event);
void admin_sessions_clear(struct world *world, uint32_t id);

#endif
