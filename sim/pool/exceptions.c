/* Formats error messages as the database's own tools and the Java drivers print them. */
#include <string.h>

#include "sim/pool/pool_state.h"

/* --- Native database messages ----------------------------------------------------------------- */

static enum sql_error error_of(struct trouble trouble)
{
    switch ((enum trouble_kind)trouble.kind) {
    case TROUBLE_ANSWER:
        return (enum sql_error)trouble.error;
    case TROUBLE_BROKEN:
        return SQL_CONNECTION_LOST;
    case TROUBLE_GONE:
    case TROUBLE_IDLED:
        return SQL_GONE_AWAY;
    default:
        return SQL_FINE;
    }
}

const char *exception_state(struct trouble trouble)
{
    bool is_connect_error =
        trouble.kind == TROUBLE_REFUSED || trouble.kind == TROUBLE_NO_CONNECTION;
    if (trouble.kind == TROUBLE_NOT_AVAILABLE)
        return "-";
    if (trouble.dialect != SQL_POSTGRES)
        return trouble.dialect == SQL_MYSQL || trouble.kind == TROUBLE_ANSWER ? "08S01" : "08000";
    if (trouble.kind == TROUBLE_ANSWER)
        return sql_error_code(SQL_POSTGRES, (enum sql_error)trouble.error);
    return is_connect_error ? "08001" : "08006";
}

const char *exception_code(struct trouble trouble)
{
    enum sql_error error = error_of(trouble);
    return error != SQL_FINE ? sql_error_code((enum sql_dialect)trouble.dialect, error)
                             : exception_state(trouble);
}

bool exception_add_native(struct text *text, const struct world *world, const struct exception *e)
{
    enum sql_error error = error_of(e->trouble);
    struct text words = TEXT((char[256]){0});
    if (error == SQL_FINE)
        return false;
    sql_error_add(&words, world, (enum sql_dialect)e->trouble.dialect, error, e->table);
    /* libpq appends this to PgBouncer's reason, but PgJDBC does not. */
    const char *closed = e->rules != POOL_OWN ? strstr(words.at, " server closed the") : NULL;
    text_add_bytes(text, words.at, closed != NULL ? (size_t)(closed - words.at) : words.used);
    return true;
}

/* --- Java driver messages --------------------------------------------------------------------- */

#define PSQL           "org.postgresql.util.PSQLException: "
#define COMMUNICATIONS "com.mysql.cj.jdbc.exceptions.CommunicationsException: "
#define LINK_FAILURE   COMMUNICATIONS "Communications link failure\n"
#define NON_TRANSIENT  "java.sql.SQLNonTransientConnectionException: "
#define IO_ERROR       PSQL "An I/O error occurred while sending to the backend."
#define LAST_PACKETS                                                                               \
    "The last packet successfully received from the server was {0} milliseconds ago. The last "    \
    "packet sent successfully to the server was {1} milliseconds ago."
#define NO_PACKETS                                                                                 \
    "The last packet sent successfully to the server was 0 milliseconds ago. The driver has not "  \
    "received any packets from the server."
#define READ_TIMED_OUT    "\nCaused by: java.net.SocketTimeoutException: Read timed out"
#define CONNECT_TIMED_OUT "\nCaused by: java.net.SocketTimeoutException: Connect timed out"
#define WAS_RESET         NON_TRANSIENT "(conn={3}) Connection reset by peer"

/* {0} and {1} are the milliseconds since the last packet was received and sent, {2} is the host
 * and port, and {3} is the connection number. */
static const char *const templates[TROUBLE_NOT_AVAILABLE][SQL_DIALECTS] = {
    [TROUBLE_BROKEN] = {IO_ERROR, LINK_FAILURE LAST_PACKETS, WAS_RESET},
    [TROUBLE_GONE] = {[SQL_MARIADB] = WAS_RESET},
    [TROUBLE_IDLED] = {[SQL_MYSQL] = COMMUNICATIONS LAST_PACKETS
                       " is longer than the server configured value of 'wait_timeout'. You should "
                       "consider either expiring and/or testing connection validity before use in "
                       "your application, increasing the server configured values for client "
                       "timeouts, or using the Connector/J connection property "
                       "'autoReconnect=true' to avoid this problem."},
    [TROUBLE_SILENT] = {IO_ERROR READ_TIMED_OUT, LINK_FAILURE LAST_PACKETS READ_TIMED_OUT,
                        NON_TRANSIENT "(conn={3}) Read timed out"},
    [TROUBLE_REFUSED] = {PSQL "Connection to {2} refused. Check that the hostname and port are "
                              "correct and that the postmaster is accepting TCP/IP connections.",
                         LINK_FAILURE NO_PACKETS
                         "\nCaused by: java.net.ConnectException: Connection refused",
                         NON_TRANSIENT "Socket fail to connect to {2}. Connection refused"},
    [TROUBLE_NO_CONNECTION] = {
        PSQL "The connection attempt failed." CONNECT_TIMED_OUT,
        LINK_FAILURE NO_PACKETS CONNECT_TIMED_OUT,
        "java.sql.SQLTimeoutException: Socket timeout when connecting to {2}. Connect timed out"}};

static const char *java_exception_class(struct trouble trouble)
{
    if (trouble.dialect == SQL_POSTGRES)
        return PSQL;
    switch ((enum sql_error)trouble.error) {
    case SQL_DEADLOCK:
    case SQL_LOCK_TIMEOUT:
        return trouble.dialect == SQL_MYSQL
                   ? "com.mysql.cj.jdbc.exceptions.MySQLTransactionRollbackException: "
               : trouble.error == SQL_DEADLOCK ? "java.sql.SQLTransactionRollbackException: "
                                               : "java.sql.SQLException: ";
    case SQL_RESERVED_SLOTS:
    case SQL_TOO_MANY:
    case SQL_TERMINATED:
        return NON_TRANSIENT;
    case SQL_CANCELED:
        return trouble.dialect == SQL_MYSQL
                   ? "com.mysql.cj.jdbc.exceptions.MySQLQueryInterruptedException: "
                   : "java.sql.SQLException: ";
    case SQL_INACTIVE:
        return COMMUNICATIONS;
    case SQL_DUPLICATE_KEY:
    case SQL_NO_PARENT_ROW:
    case SQL_ROW_IS_REFERENCED:
        return "java.sql.SQLIntegrityConstraintViolationException: ";
    case SQL_NO_TABLE:
        return "java.sql.SQLSyntaxErrorException: ";
    default:
        return "java.sql.SQLException: ";
    }
}

/* PgJDBC prints one space after "ERROR:", whereas psql prints two. MariaDB's driver includes the
 * connection number once a connection exists. */
static void append_database_exception(struct text *text, const struct world *world,
                                      const struct exception *e)
{
    struct text words = TEXT((char[256]){0});
    exception_add_native(&words, world, e);
    text_add(text, java_exception_class(e->trouble));
    if (e->trouble.dialect == SQL_MARIADB && e->trouble.error != SQL_TOO_MANY &&
        e->trouble.error != SQL_RESERVED_SLOTS) {
        text_add(text, "(conn=");
        text_add_u64(text, e->number);
        text_add(text, ") ");
    }
    for (const char *at = words.at; *at != 0; at++)
        if (at[0] != ' ' || at[1] != ' ')
            text_add_char(text, *at);
}

static void append_pool_timeout_exception(struct text *text, const struct exception *e)
{
    static const char *const names[] = {"ms (total=", ", active=", ", idle=", ", waiting="};
    const uint32_t counts[] = {e->active + e->idle, e->active, e->idle, e->waiting};
    text_add(text, "java.sql.SQLTransientConnectionException: ");
    if (e->rules == POOL_HIKARI) {
        text_add(text, "HikariPool-");
        text_add_u64(text, e->pool);
        text_add(text, " - ");
    }
    text_add(text, "Connection is not available, request timed out after ");
    text_add_u64(text, e->waited_ms);
    for (unsigned i = 0; i < sizeof names / sizeof names[0]; i++) {
        text_add(text, names[i]);
        text_add_u64(text, counts[i]);
    }
    text_add_char(text, ')');
}

void exception_add_java(struct text *text, const struct world *world, const struct exception *e)
{
    struct text received = TEXT((char[32]){0}), sent = TEXT((char[32]){0});
    struct text host = TEXT((char[NAME_BYTES + 8]){0}), number = TEXT((char[16]){0});
    if (e->trouble.kind == TROUBLE_NOT_AVAILABLE) {
        append_pool_timeout_exception(text, e);
        return;
    }
    if (e->trouble.kind == TROUBLE_ANSWER) {
        append_database_exception(text, world, e);
        return;
    }
    text_add_grouped(&received, e->waited_ms);
    text_add_grouped(&sent, e->sent_ms);
    text_add_u64(&number, e->number);
    if (component_is_process(world, e->to)) {
        text_add(&host, component_at(world, component_at(world, e->to)->machine)->name);
        text_add_char(&host, ':');
        text_add_u64(&host, component_port(world, e->to));
    }
    TEXT_TEMPLATE(text, templates[e->trouble.kind][e->trouble.dialect], received.at, sent.at,
                  host.at, number.at);
}
