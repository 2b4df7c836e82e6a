/*
 * The SQL console behind `tell DB SQL...`, which runs an administrator's statements and prints the
 * results as psql or the mysql client would.
 */
#ifndef SIM_SQL_CONSOLE_CONSOLE_H
#define SIM_SQL_CONSOLE_CONSOLE_H

#include "sim/engine/world.h"

/* Implements kind->tell. Database errors are printed to `output`; `error` is only for SQL that
 * the lab does not simulate. */
bool sql_tell(struct world *world, uint32_t id, const struct command *args, struct text *output,
              struct error *error);

/* This replaces ERROR_SQL_NOT_SIMULATED for MySQL and MariaDB. */
extern const struct error_code mysql_not_simulated;

/* Example statements for kind->tells. */
#define POSTGRES_EXAMPLE_STATEMENTS                                                                \
    "SELECT * FROM pg_stat_activity|SELECT * FROM pg_locks|SELECT * FROM pg_stat_replication|"     \
    "SELECT * FROM pg_replication_slots|"                                                          \
    "SELECT state, count(*) FROM pg_stat_activity GROUP BY state|"                                 \
    "SELECT pid, pg_blocking_pids(pid) FROM pg_stat_activity|SELECT count(*) FROM data|"           \
    "SELECT pg_cancel_backend(PID)|SELECT pg_terminate_backend(PID)|SELECT pg_is_in_recovery()|"   \
    "SELECT pg_promote()|SELECT pg_create_physical_replication_slot('NAME')|"                      \
    "SELECT pg_drop_replication_slot('NAME')|SELECT pg_reload_conf()|SHOW ALL|"                    \
    "SHOW synchronous_commit|ALTER SYSTEM SET lock_timeout = '2s'|CHECKPOINT"
#define MYSQL_EXAMPLE_STATEMENTS                                                                   \
    "SHOW PROCESSLIST|SHOW STATUS|SHOW VARIABLES|SHOW REPLICA STATUS|SET GLOBAL read_only = ON|"   \
    "SHOW TABLES|SELECT * FROM information_schema.innodb_trx|SELECT count(*) FROM data|KILL ID|"   \
    "STOP REPLICA SQL_THREAD|START REPLICA|"                                                       \
    "KILL QUERY ID|SET GLOBAL innodb_lock_wait_timeout = 5"

#endif
