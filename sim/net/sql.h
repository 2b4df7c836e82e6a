/*
 * The protocol between an application and its SQL database, in three dialects.
 *
 * A connection is opened with sql_login_begin and sql_login_step. Each request then gets one
 * response, in order: SQL_OK or SQL_ERROR. A statement outside a transaction commits automatically.
 * An error with SQL_FATAL may arrive at any time, after which the database closes the connection. A
 * statement keeps running after its connection is closed, because the database notices only when it
 * responds.
 */
#ifndef SIM_NET_SQL_H
#define SIM_NET_SQL_H

#include "sim/net/dns.h"
#include "sim/net/protocol.h"

enum sql_dialect { SQL_POSTGRES, SQL_MYSQL, SQL_MARIADB, SQL_DIALECTS };

#define PROTOCOL_SQL (PROTOCOLS + KIND_POSTGRES)
#define PROTOCOL_SQL_REPLICATION                                                                   \
    (PROTOCOLS + KIND_MYSQL) /* between a database and its replicas                                \
                              */

/* The fields are in message.sql. A response echoes the request's `tag` and `write`. */
enum sql_type {
    SQL_HELLO = PROTOCOL_SQL << PROTOCOL_SHIFT, /* PostgreSQL's StartupMessage */
    SQL_CHALLENGE, /* MySQL's greeting, or a step of the authentication */
    SQL_AUTH_RESPONSE,
    SQL_READY, /* key: the session's pid, for SQL_CANCEL */
    SQL_BEGIN,
    SQL_COMMIT, /* In PostgreSQL it rolls back after an error, and the OK has SQL_ROLLED_BACK. */
    SQL_ROLLBACK,
    SQL_SELECT, /* table, key, time_ns; write: a write to check for (SQL_WRITE_VISIBLE), or 0 */
    SQL_INSERT, /* table, write, value_bytes, time_ns */
    SQL_UPDATE, /* as SQL_INSERT, plus key; one of two updates in a transaction may have no write */
    SQL_PING,
    SQL_SET,     /* Sets the session's level to the one in its flags. */
    SQL_PREPARE, /* Afterwards, the session accepts statements with SQL_PREPARED. */
    SQL_RESET,   /* DISCARD ALL */
    SQL_CANCEL,  /* key: a pid. It may use any connection, even a new one, and has no response. */
    SQL_QUIT,    /* no response */
    SQL_ALTER,   /* table, time_ns; key: the lock_mode that an online ALTER works under, or 0 */
    SQL_LOCK,    /* table */
    SQL_DROP,    /* table */
    /* index: the log position for ledger_ack, once committed. For a select, key is the last
     * write to the row that it saw, or 0. The level in its flags is the session's. */
    SQL_OK,
    SQL_ERROR,  /* error */
    SQL_DELETE, /* It always has a struct sql_query. It comes last because digests contain types. */
    SQL_TYPES_END
};

/* Whether a message is a statement, which the database answers with SQL_OK or SQL_ERROR. */
static inline bool sql_is_statement(unsigned type)
{
    return (type >= SQL_BEGIN && type < SQL_OK && type != SQL_CANCEL && type != SQL_QUIT) ||
           type == SQL_DELETE;
}

/* The levels of synchronous_commit. In a request's lowest flag bits, a level applies to that
 * request's transaction. */
enum sql_level {
    SQL_LEVEL_DEFAULT, /* the session's level, or else the database's */
    SQL_LEVEL_OFF,
    SQL_LEVEL_LOCAL,
    SQL_LEVEL_REMOTE_WRITE,
    SQL_LEVEL_ON,
    SQL_LEVEL_REMOTE_APPLY,
    SQL_LEVELS
};
#define SQL_LEVEL_BITS 7u

/* Request flags. */
#define SQL_WITH_BEGIN 8u  /* BEGIN precedes it in the same packet, as drivers send it. */
#define SQL_PREPARED   16u /* EXECUTE of a statement from SQL_PREPARE */
/* Response flags. */
#define SQL_IN_TRANSACTION 32u
#define SQL_FATAL          64u
#define SQL_WRITE_VISIBLE  128u /* The select saw the write that it checked for. */
#define SQL_ROLLED_BACK    256u /* The whole transaction was rolled back, not just the statement. */
/* Both requests and responses carry the dialect in their flags. */
#define SQL_DIALECT_SHIFT 14u
static inline enum sql_dialect sql_message_dialect(const struct message *message)
{
    return (enum sql_dialect)(message->flags >> SQL_DIALECT_SHIFT);
}

enum sql_error : uint32_t {
    SQL_NO_ERROR,
    SQL_RESERVED_SLOTS,   /* 53300 for an application; 1040 */
    SQL_TOO_MANY_CLIENTS, /* 53300 for an administrator; 1040 */
    SQL_STARTING_UP,      /* 57P03, like the next three */
    SQL_NOT_YET_ACCEPTING,
    SQL_IN_RECOVERY,
    SQL_SHUTTING_DOWN,
    SQL_TERMINATED, /* 57P01; 1053 */
    SQL_IDLE_IN_TRANSACTION,
    SQL_IDLE_SESSION,
    SQL_STATEMENT_TIMEOUT,
    SQL_CANCELED,
    SQL_LOCK_TIMEOUT, /* 55P03; 1205 */
    SQL_DEADLOCK,     /* 40P01; 1213 */
    SQL_ABORTED,      /* 25P02 */
    SQL_READ_ONLY,
    SQL_READ_ONLY_UPDATE, /* only PostgreSQL names the statement */
    SQL_NO_TABLE,
    SQL_NO_STATEMENT,
    SQL_DISK_FULL,
    SQL_DISK_FAILED,
    SQL_RECOVERY_CONFLICT,
    /* Errors that the driver reports itself, when the connection broke during or before a
     * statement. */
    SQL_CONNECTION_LOST,
    SQL_GONE_AWAY,
    /* PgBouncer errors. */
    SQL_NO_MORE_CLIENTS,
    SQL_QUERY_WAIT_TIMEOUT,
    SQL_LOGIN_FAILING,
    SQL_STATEMENT_POOLING,
    /* MySQL errors. */
    SQL_SUPER_READ_ONLY,
    SQL_INACTIVE, /* 4031, after wait_timeout */
    /* Only statements on declared tables (sim/net/sql_query.h) cause these. */
    SQL_DUPLICATE_KEY,         /* 23505; 1062 */
    SQL_CONCURRENT_UPDATE,     /* 40001 */
    SQL_SERIALIZATION_FAILURE, /* 40001, at COMMIT */
    SQL_NO_PARENT_ROW,         /* 23503; 1452 */
    SQL_ROW_IS_REFERENCED,     /* 23503; 1451 */
    SQL_USER_LOCK_DEADLOCK,    /* MySQL does not roll the transaction back. */
    SQL_ERRORS
};

/* These give an error's code, such as "40P01" or "1213", and its exact message. The message
 * names the table where the real one does. */
const char *sql_error_code(enum sql_dialect dialect, enum sql_error error);
void sql_append_error(struct text *text, const struct world *world, enum sql_dialect dialect,
                      enum sql_error error, uint32_t table);

/* PgBouncer and endpoints accept SQL (sql_is_spoken), but they are not databases. */
static inline bool sql_is_database(unsigned kind)
{
    return kind == KIND_POSTGRES || kind == KIND_MYSQL || kind == KIND_MARIADB;
}
static inline bool sql_is_spoken(unsigned kind)
{
    return sql_is_database(kind) || kind == KIND_PGBOUNCER || kind == KIND_ENDPOINT;
}
static inline enum sql_dialect sql_dialect_of(const struct world *world, uint32_t id)
{
    if (component_at(world, id)->kind == KIND_ENDPOINT)
        id = dns_target(world, id);
    unsigned kind = component_at(world, id)->kind;
    return kind == KIND_MYSQL ? SQL_MYSQL : kind == KIND_MARIADB ? SQL_MARIADB : SQL_POSTGRES;
}

/* A table has the same number in all databases, and `data` and "" are 0. Names are truncated as
 * in PostgreSQL. SQL_NO_NUMBER means that the world already has SQL_TABLES_MAX names, or, from
 * sql_table_find, that the name is unknown. */
#define SQL_TABLES_MAX 1000u
#define SQL_NO_NUMBER  UINT16_MAX
uint16_t sql_table(struct world *world, const char *name);
uint16_t sql_table_find(const struct world *world, const char *name);
const char *sql_table_name(const struct world *world, uint32_t table);
/* Binds a `table` component to the number of its name. A removed table retires its number and loses
 * its name, so that a new table of that name starts without its rows. */
uint16_t sql_table_declare(struct world *world, uint32_t component);
void sql_table_retire(struct world *world, uint32_t table);
/* 0 if it is not declared */
uint32_t sql_table_component(const struct world *world, uint32_t table);

/* Returns a message with its usual size on the wire. A caller that writes a value adds that
 * size. */
struct message sql_message(enum sql_dialect dialect, enum sql_type type);
struct message sql_error_message(enum sql_dialect dialect, enum sql_error error, bool fatal);

/* The client side of logging in. Call sql_login_begin on SOCKET_CONNECTED, and then
 * sql_login_step for each message while it returns SQL_LOGIN_IN_PROGRESS. A rejection is an
 * SQL_ERROR. */
enum sql_login { SQL_LOGIN_IN_PROGRESS, SQL_LOGIN_DONE, SQL_LOGIN_REFUSED };
void sql_login_begin(struct world *world, uint32_t socket, uint32_t id);
enum sql_login sql_login_step(struct world *world, uint32_t socket, uint32_t id,
                              const struct message *response);

extern const struct protocol sql_protocol;

#endif
