/* People at a database: a report that stays open, ALTER TABLE, LOCK TABLE, DROP TABLE.  Each has a
 * session of his own, an administrator's. */
#ifndef SIM_SQL_ADMIN_SESSION_H
#define SIM_SQL_ADMIN_SESSION_H

#include "sim/net/sql.h"

#define ADMIN_SESSION_EVENT    201
#define ADMIN_SESSION_ALTER_NS (10 * MS_NS) /* unless it is said */

struct admin_session_wish {
    uint64_t key;             /* of SQL_SELECT and SQL_UPDATE */
    uint64_t takes_ns;        /* of SQL_ALTER */
    uint64_t lock_timeout_ns; /* 0: the database's */
    uint16_t type; /* SQL_SELECT, SQL_UPDATE, SQL_LOCK: the transaction stays open; SQL_ALTER,
                    * SQL_DROP */
    uint16_t table;
    uint16_t lock; /* The lock_mode that MySQL's ALTER works under; 0 chooses by its duration. */
};

/* Logs in and sends the statement; returns the session's pid.  `answer` gets what the client prints
 * at once: 0 after a refusal or an error. */
uint32_t admin_session_begin(struct world *world, uint32_t id,
                             const struct admin_session_wish *wish, struct text *answer);
/* The session commits and ends; if it still waits, it gives up.  Nothing, if it is gone. */
void admin_session_leave(struct world *world, uint32_t id, uint32_t pid);

/* A new session; 0: `answer` has what psql or mysql prints when it cannot log in. */
uint32_t admin_session_log_in(struct world *world, uint32_t id, struct text *answer);
/* An error of the database, as these print it. */
void admin_session_error_add(struct text *text, const struct world *world, uint32_t id,
                             enum sql_error error, uint32_t table);

/* What the database tells.  A person's number is that of the session. */
void admin_session_answered(struct world *world, uint32_t id, uint32_t session,
                            const struct message *answer);
void admin_session_event(struct world *world, uint32_t id, const struct event *event);
void persons_gone(struct world *world, uint32_t id);

#endif
