/* Formats error messages as the database's own tools and the Java drivers print them. */
#include <string.h>

#include "sim/engine/names.h"
#include "sim/pool/jdbc_url.h"
#include "sim/pool/pool_state.h"

/* --- Native database messages ----------------------------------------------------------------- */

static enum sql_error failure_sql_error(struct pool_failure failure)
{
    switch (failure.kind) {
    case POOL_FAILURE_SQL_ERROR:
        return failure.error;
    case POOL_FAILURE_BROKEN:
        return SQL_CONNECTION_LOST;
    case POOL_FAILURE_ALREADY_CLOSED:
    case POOL_FAILURE_WAIT_TIMEOUT:
        return SQL_GONE_AWAY;
    default:
        return SQL_NO_ERROR;
    }
}

const char *exception_state(struct pool_failure failure)
{
    bool is_connect_error =
        failure.kind == POOL_FAILURE_REFUSED || failure.kind == POOL_FAILURE_NO_CONNECTION;
    if (failure.kind == POOL_FAILURE_NOT_AVAILABLE)
        return "-";
    if (failure.dialect != SQL_POSTGRES)
        return failure.dialect == SQL_MYSQL || failure.kind == POOL_FAILURE_SQL_ERROR ? "08S01"
                                                                                      : "08000";
    if (failure.kind == POOL_FAILURE_SQL_ERROR)
        return sql_error_code(SQL_POSTGRES, failure.error);
    return is_connect_error ? "08001" : "08006";
}

const char *exception_code(struct pool_failure failure)
{
    enum sql_error error = failure_sql_error(failure);
    return error != SQL_NO_ERROR ? sql_error_code((enum sql_dialect)failure.dialect, error)
                                 : exception_state(failure);
}

bool exception_add_native(struct text *text, const struct world *world, const struct exception *e)
{
    enum sql_error error = failure_sql_error(e->failure);
    struct text message = TEXT((char[256]){0});
    if (error == SQL_NO_ERROR)
        return false;
    sql_append_error(&message, world, (enum sql_dialect)e->failure.dialect, error, e->table);
    /* libpq appends this to PgBouncer's reason, but PgJDBC does not. */
    const char *closed =
        e->rules != POOL_CLIENT_MANAGED ? strstr(message.at, " server closed the") : NULL;
    text_add_bytes(text, message.at, closed != NULL ? (size_t)(closed - message.at) : message.used);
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
#define UNKNOWN_HOST      "\nCaused by: java.net.UnknownHostException: {2}"
#define SYNTAX_ERROR      "java.sql.SQLSyntaxErrorException: "
#define WAS_RESET         NON_TRANSIENT "(conn={3}) Connection reset by peer"

#define MARIADB_UNPRINTED_PORT 3306u /* The driver omits its default port from an address. */

/* {0} and {1} are the milliseconds since the last packet was received and sent, {2} is the host
 * and port, and {3} is the connection number. */
static const char *const templates[POOL_FAILURE_NOT_AVAILABLE][SQL_DIALECTS] = {
    [POOL_FAILURE_BROKEN] = {IO_ERROR, LINK_FAILURE LAST_PACKETS, WAS_RESET},
    [POOL_FAILURE_ALREADY_CLOSED] = {[SQL_MARIADB] = WAS_RESET},
    [POOL_FAILURE_WAIT_TIMEOUT] =
        {[SQL_MYSQL] = COMMUNICATIONS LAST_PACKETS
         " is longer than the server configured value of 'wait_timeout'. You should "
         "consider either expiring and/or testing connection validity before use in "
         "your application, increasing the server configured values for client "
         "timeouts, or using the Connector/J connection property "
         "'autoReconnect=true' to avoid this problem."},
    [POOL_FAILURE_SOCKET_TIMEOUT] = {IO_ERROR READ_TIMED_OUT,
                                     LINK_FAILURE LAST_PACKETS READ_TIMED_OUT,
                                     NON_TRANSIENT "(conn={3}) Read timed out"},
    [POOL_FAILURE_REFUSED] = {PSQL
                              "Connection to {2} refused. Check that the hostname and port are "
                              "correct and that the postmaster is accepting TCP/IP connections.",
                              LINK_FAILURE NO_PACKETS
                              "\nCaused by: java.net.ConnectException: Connection refused",
                              NON_TRANSIENT "Socket fail to connect to {2}. Connection refused"},
    [POOL_FAILURE_NO_CONNECTION] =
        {PSQL "The connection attempt failed." CONNECT_TIMED_OUT,
         LINK_FAILURE NO_PACKETS CONNECT_TIMED_OUT,
         "java.sql.SQLTimeoutException: Socket timeout when connecting to {2}. Connect timed out"},
    [POOL_FAILURE_UNKNOWN_HOST] = {PSQL "The connection attempt failed." UNKNOWN_HOST,
                                   LINK_FAILURE NO_PACKETS UNKNOWN_HOST,
                                   NON_TRANSIENT "Socket fail to connect to {2}. {2}" UNKNOWN_HOST},
    [POOL_FAILURE_UNKNOWN_DATABASE] = {PSQL "FATAL: database \"{2}\" does not exist",
                                       SYNTAX_ERROR "Unknown database '{2}'",
                                       SYNTAX_ERROR "(conn={3}) Unknown database '{2}'"}};

static const char *java_exception_class(struct pool_failure failure)
{
    if (failure.dialect == SQL_POSTGRES)
        return PSQL;
    switch (failure.error) {
    case SQL_DEADLOCK:
    case SQL_LOCK_TIMEOUT:
        return failure.dialect == SQL_MYSQL
                   ? "com.mysql.cj.jdbc.exceptions.MySQLTransactionRollbackException: "
               : failure.error == SQL_DEADLOCK ? "java.sql.SQLTransactionRollbackException: "
                                               : "java.sql.SQLException: ";
    case SQL_RESERVED_SLOTS:
    case SQL_TOO_MANY_CLIENTS:
    case SQL_TERMINATED:
        return NON_TRANSIENT;
    case SQL_CANCELED:
        return failure.dialect == SQL_MYSQL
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
    struct text message = TEXT((char[256]){0});
    exception_add_native(&message, world, e);
    text_add(text, java_exception_class(e->failure));
    if (e->failure.dialect == SQL_MARIADB && e->failure.error != SQL_TOO_MANY_CLIENTS &&
        e->failure.error != SQL_RESERVED_SLOTS) {
        text_add(text, "(conn=");
        text_add_u64(text, e->connection_number);
        text_add(text, ") ");
    }
    for (const char *at = message.at; *at != 0; at++)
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

/* HikariCP asks the driver whether it accepts the URL. PgJDBC then parses all of it, whereas the
 * other two check only the scheme, and fail when they connect. */
static void append_bad_url_exception(struct text *text, const char *written)
{
    struct jdbc_url url;
    jdbc_url_parse(written, &url);
    const bool has_bad_port = url.status == JDBC_URL_BAD_PORT;

    if (url.dialect == SQL_MYSQL && has_bad_port)
        text_printf(text,
                    NON_TRANSIENT "Cannot load connection class because of underlying exception: "
                                  "com.mysql.cj.exceptions.WrongArgumentException: Failed to parse "
                                  "the host:port pair '%s:%s'.",
                    url.host, url.port_text);
    else if (url.dialect == SQL_MARIADB && has_bad_port)
        text_printf(text, "java.sql.SQLException: Incorrect port value : %s", url.port_text);
    else if (url.dialect == SQL_MARIADB && strstr(written, "//") == NULL)
        text_printf(text,
                    "java.sql.SQLException: error parsing url: url parsing error : '//' is not "
                    "present in the url %s",
                    written);
    else
        text_printf(text, "java.lang.RuntimeException: Driver %s claims to not accept jdbcUrl, %s",
                    jdbc_url_driver(url.dialect), written);
}

void exception_add_java(struct text *text, const struct world *world, const struct exception *e)
{
    struct text received = TEXT((char[32]){0}), sent = TEXT((char[32]){0});
    struct text host = TEXT((char[NAME_BYTES + 8]){0}), number = TEXT((char[16]){0});
    if (e->failure.kind == POOL_FAILURE_NOT_AVAILABLE) {
        append_pool_timeout_exception(text, e);
        return;
    }
    if (e->failure.kind == POOL_FAILURE_SQL_ERROR) {
        append_database_exception(text, world, e);
        return;
    }
    if (e->failure.kind == POOL_FAILURE_BAD_URL) {
        append_bad_url_exception(text, name_text(world, (name_id)e->failure.error));
        return;
    }
    text_add_grouped(&received, e->waited_ms);
    text_add_grouped(&sent, e->since_send_ms);
    text_add_u64(&number, e->connection_number);
    if (e->failure.kind >= POOL_FAILURE_UNKNOWN_HOST) {
        text_add(&host, name_text(world, (name_id)e->failure.error));
    } else if (component_is_process(world, e->database)) {
        text_add(&host, component_at(world, component_at(world, e->database)->machine)->name);
        const unsigned port = component_port(world, e->database);
        if (e->failure.dialect != SQL_MARIADB || port != MARIADB_UNPRINTED_PORT)
            text_printf(&host, ":%u", port);
    }
    TEXT_TEMPLATE(text, templates[e->failure.kind][e->failure.dialect], received.at, sent.at,
                  host.at, number.at);
}
