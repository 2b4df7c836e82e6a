/*
 * Counts pool and database errors, logs them in the wording of HikariCP and the drivers, and lists
 * them for `report errors`.
 */
#include <string.h>

#include "sim/engine/component_log.h"
#include "sim/pool/pool_state.h"
#include "sim/pool/blocker.h"

#define LOG_LINE_MAX     190u /* Slightly less than the maximum length of a log line. */
#define ERROR_TEXT_BYTES 768u
/* An error keeps the numbers in its message for this long, so that the log can count the repeats
 * in one line. */
#define ERROR_DEDUP_NS (10 * SECOND_NS)

struct pool_failure pool_failure_from_response(const struct message *response)
{
    return (struct pool_failure){.kind = response->type == SQL_ERROR ? POOL_FAILURE_SQL_ERROR
                                                                     : POOL_FAILURE_BROKEN,
                                 .dialect = (uint16_t)sql_message_dialect(response),
                                 .error = response->sql.error};
}

/* --- Logging ---------------------------------------------------------------------------------- */

static void log_lines(struct world *world, uint32_t id, const char *message)
{
    while (*message != 0) {
        struct text line = TEXT((char[LOG_LINE_MAX + 1]){0});
        size_t bytes = strcspn(message, "\n");
        if (bytes > LOG_LINE_MAX)
            for (bytes = LOG_LINE_MAX; bytes > 1 && message[bytes] != ' ';)
                bytes--;
        text_add_bytes(&line, message, bytes);
        component_log_often_at(world, id, SEVERITY_ERROR, line.at);
        message += bytes + (message[bytes] != 0);
    }
}

void pool_log_message(struct world *world, uint32_t id, uint32_t pool, enum log_severity severity,
                      const char *message)
{
    struct text text = TEXT((char[ERROR_TEXT_BYTES]){0});
    text_printf(&text, "HikariPool-%u - %s", pool != 0 ? pool : 1, message);
    component_log_often_at(world, id, severity, text.at);
}

/* Expands `template`, where {0} is the connection formatted the way Java prints an object. */
static void format_connection_message(struct text *text, const struct pool_connection *conn,
                                      const char *template, const char *first, const char *second)
{
    static const char *const classes[SQL_DIALECTS] = {"org.postgresql.jdbc.PgConnection@",
                                                      "com.mysql.cj.jdbc.ConnectionImpl@",
                                                      "org.mariadb.jdbc.MariaDbConnection@"};
    struct text name = TEXT((char[64]){0});
    text_add(&name, classes[conn->dialect]);
    text_add_hex(&name, (conn->connection_number * 0x9E3779B1u >> 2) + 0x10000000u, 8);
    TEXT_TEMPLATE(text, template, name.at, first, second);
}

void pool_log_broken(struct world *world, uint32_t id, uint32_t connection,
                     struct pool_failure failure)
{
    const struct pool_connection *conn = pool_connection_at(world, id, connection);
    struct text text = TEXT((char[ERROR_TEXT_BYTES]){0});
    bool has_error_code = failure.kind == POOL_FAILURE_SQL_ERROR && failure.dialect != SQL_POSTGRES;
    format_connection_message(
        &text, conn, "Connection {0} marked as broken because of SQLSTATE({1}), ErrorCode({2})",
        exception_state(failure), has_error_code ? exception_code(failure) : "0");
    pool_log_message(world, id, conn->pool, SEVERITY_WARN, text.at);
}

void pool_log_invalid(struct world *world, uint32_t id, uint32_t connection)
{
    static const char *const reasons[SQL_DIALECTS] = {
        "This connection has been closed.", "No operations allowed after connection closed.",
        "Connection.setNetworkTimeout cannot be called on a closed connection"};
    const struct pool_connection *conn = pool_connection_at(world, id, connection);
    struct text text = TEXT((char[ERROR_TEXT_BYTES]){0});
    format_connection_message(
        &text, conn,
        "Failed to validate connection {0} ({1}). Possibly consider using a shorter "
        "maxLifetime value.",
        reasons[conn->dialect], NULL);
    pool_log_message(world, id, conn->pool, SEVERITY_WARN, text.at);
}

void pool_log_leak(struct world *world, uint32_t id, uint32_t connection, bool returned)
{
    struct text text = TEXT((char[ERROR_TEXT_BYTES]){0});
    format_connection_message(
        &text, pool_connection_at(world, id, connection),
        returned ? "Previously reported leaked connection {0} on thread main was returned "
                   "to the pool (unleaked)"
                 : "Connection leak detection triggered for {0} on thread main, stack trace "
                   "follows",
        NULL, NULL);
    component_log_often_at(world, id, returned ? SEVERITY_INFO : SEVERITY_WARN, text.at);
}

static void exception_log(struct world *world, uint32_t id, const struct exception *e,
                          const char *prefix)
{
    struct text text = TEXT((char[ERROR_TEXT_BYTES]){0});
    text_add(&text, prefix);
    if (e->rules == POOL_CLIENT_MANAGED && exception_add_native(&text, world, e)) {
        text_add(&text, " (");
        text_add(&text, exception_code(e->failure));
        text_add_char(&text, ')');
    } else {
        exception_add_java(&text, world, e);
    }
    log_lines(world, id, text.at);
}

/* --- Counting --------------------------------------------------------------------------------- */

static struct exception exception_of(const struct world *world, uint32_t id, uint32_t call,
                                     uint32_t connection, struct pool_failure failure)
{
    struct exception e = {
        .failure = failure, .table = pools_of(world, id)->table, .sampled_ns = world->now_ns};
    struct pool_status pool;
    if (call != 0 && pool_call_at(world, id, call)->op == POOL_LEASE)
        e.table = pool_call_at(world, id, call)->table;
    if (connection != 0) {
        const struct pool_connection *conn = pool_connection_at(world, id, connection);
        e.database = conn->database;
        e.rules = conn->rules;
        e.connection_number = conn->connection_number;
        e.waited_ms = conn->received_ns != 0 ? (world->now_ns - conn->received_ns) / MS_NS : 0;
        e.since_send_ms = conn->sent_ns != 0 ? (world->now_ns - conn->sent_ns) / MS_NS : 0;
    } else if (pool_status(world, id, pool_call_at(world, id, call)->pool - 1, &pool)) {
        e.pool = pool_call_at(world, id, call)->pool;
        e.database = pool.database;
        e.rules = sql_pool_at(world, id, e.pool)->rules;
        e.active = pool.active;
        e.idle = pool.idle;
        e.waiting = pool.waiting;
        e.waited_ms = (world->now_ns - pool_call_at(world, id, call)->requested_ns) / MS_NS;
    }
    return e;
}

static struct failure_cause exception_find_cause(const struct world *world, uint32_t id,
                                                 const struct exception *exception)
{
    switch (exception->failure.kind) {
    case POOL_FAILURE_NOT_AVAILABLE:
        return pool_explain_checkout(world, id, exception->pool);
    case POOL_FAILURE_SQL_ERROR:
        return failure_cause_of_peer(world, id, exception->database, REASON_ERROR);
    case POOL_FAILURE_SOCKET_TIMEOUT:
        return failure_cause_of_peer(world, id, exception->database, REASON_NO_RESPONSE);
    default:
        return failure_cause_of_peer(world, id, exception->database, REASON_CLOSED);
    }
}

/* Counts the exception. There is one entry per distinct error and pool. */
static const struct exception *exception_count(struct world *world, uint32_t id,
                                               const struct exception *exception)
{
    struct pools *pools = pools_of(world, id);
    struct exception *entry = NULL;
    bool is_sql_error = exception->failure.kind == POOL_FAILURE_SQL_ERROR;
    mitigations_note_cause(world, id, exception_find_cause(world, id, exception));
    pools->timeouts += exception->failure.kind == POOL_FAILURE_NOT_AVAILABLE;
    pools->sql_errors += exception->failure.kind != POOL_FAILURE_NOT_AVAILABLE;
    pools->deadlocks += is_sql_error && (exception->failure.error == SQL_DEADLOCK ||
                                         exception->failure.error == SQL_USER_LOCK_DEADLOCK);
    pools->lock_timeouts += is_sql_error && exception->failure.error == SQL_LOCK_TIMEOUT;
    for (uint32_t i = 0; entry == NULL && i < pools->errors.count; i++) {
        struct exception *other = vector_at(&world->region, &pools->errors, i);
        if (memcmp(&other->failure, &exception->failure, sizeof exception->failure) == 0 &&
            other->pool == exception->pool)
            entry = other;
    }
    if (entry == NULL &&
        (entry = vector_push(&world->region, &pools->errors, sizeof *entry)) == NULL)
        return exception; /* The region is full, so the simulation stops. */
    uint64_t count = entry->count;
    if (count == 0 || world->now_ns - entry->sampled_ns > ERROR_DEDUP_NS)
        *entry = *exception;
    entry->count = count + 1;
    return entry;
}

/* A route can catch these errors by name. */
static enum refusal refusal_of(enum sql_error error)
{
    switch (error) {
    case SQL_LOCK_TIMEOUT:
        return REFUSED_LOCK_TIMEOUT;
    case SQL_DUPLICATE_KEY:
        return REFUSED_DUPLICATE_KEY;
    case SQL_DEADLOCK:
    case SQL_USER_LOCK_DEADLOCK:
        return REFUSED_DEADLOCK;
    case SQL_CONCURRENT_UPDATE:
    case SQL_SERIALIZATION_FAILURE:
    case SQL_RECOVERY_CONFLICT:
        return REFUSED_CONFLICT;
    default:
        return REFUSED_ERROR;
    }
}

unsigned pool_throw_exception(struct world *world, uint32_t id, uint32_t call, uint32_t connection,
                              struct pool_failure failure)
{
    const struct exception current = exception_of(world, id, call, connection, failure);
    const struct exception *e = exception_count(world, id, &current);
    if (call != 0)
        exception_log(world, id, e, "");
    if (current.pool != 0 &&
        sql_pool_at(world, id, current.pool)->failure.kind != POOL_FAILURE_NONE) {
        const struct exception cause = {.failure = sql_pool_at(world, id, current.pool)->failure,
                                        .database = current.database};
        exception_log(world, id, &cause, "Caused by: ");
    }
    bool is_lease = call != 0 && pool_call_at(world, id, call)->op == POOL_LEASE;
    switch (failure.kind) {
    case POOL_FAILURE_SQL_ERROR:
        if (failure.error == SQL_INACTIVE)
            return REFUSED_BROKEN;
        return is_lease ? refusal_of(failure.error) : REFUSED_ERROR;
    case POOL_FAILURE_SOCKET_TIMEOUT:
    case POOL_FAILURE_NO_CONNECTION:
        return REFUSED_TIMED_OUT;
    case POOL_FAILURE_NOT_AVAILABLE:
        return is_lease ? REFUSED_TIMED_OUT : REFUSED_CONNECT;
    case POOL_FAILURE_REFUSED:
    case POOL_FAILURE_UNKNOWN_HOST:
    case POOL_FAILURE_UNKNOWN_DATABASE:
    case POOL_FAILURE_BAD_URL:
        return REFUSED_CONNECT;
    default:
        return REFUSED_BROKEN;
    }
}

/* --- report errors ---------------------------------------------------------------------------- */

#define CONTINUATION_INDENT "                       " /* Indents past the count and the code. */

static void append_exception_row(struct text *text, const struct world *world,
                                 const struct exception *e)
{
    struct text message = TEXT((char[2 *ERROR_TEXT_BYTES]){0});
    text_printf(&message, "%-6s ", exception_code(e->failure));
    bool native = exception_add_native(&message, world, e);
    if (!native || (e->rules != POOL_CLIENT_MANAGED && e->failure.kind != POOL_FAILURE_SQL_ERROR)) {
        struct text java = TEXT((char[ERROR_TEXT_BYTES]){0});
        text_add(&java, native ? "\n" : "");
        exception_add_java(&java, world, e);
        for (const char *at = java.at; *at != 0; at++)
            text_printf(&message, "%c%s", *at, *at == '\n' ? CONTINUATION_INDENT : "");
    }
    text_add_count(text, e->count, message.at);
}

void pools_report_errors(const struct world *world, uint32_t id, struct text *text,
                         enum language language)
{
    bool has_errors = false;
    for (uint32_t component = 0; (component = component_next(world, component, KIND_NONE)) != 0;) {
        if (!pools_exist_in(world, component))
            continue;
        const struct vector *errors = &pools_of(world, component)->errors;
        struct text heading = TEXT((char[NAME_BYTES + 1]){0});
        text_printf(&heading, "%s\n", component_at(world, component)->name);
        const char *name_filter = id != 0 && id != component ? component_at(world, id)->name : NULL;
        bool has_heading = mitigations_add_errors(text, world, component, name_filter, heading.at);
        has_errors = has_errors || has_heading;
        for (uint32_t i = 0; i < errors->count; i++) {
            const struct exception *e = vector_at(&world->region, errors, i);
            if (id != 0 && id != component && id != e->database)
                continue;
            text_add(text, has_heading ? "" : heading.at);
            has_errors = has_heading = true;
            append_exception_row(text, world, e);
        }
    }
    if (!has_errors)
        text_add(text, tr(language, "No failed calls or database errors.\n",
                          "실패한 호출이나 DB 에러가 없습니다.\n"));
}
