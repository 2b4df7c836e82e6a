/*
 * Counts pool and database errors, logs them in the wording of HikariCP and the drivers, and lists
 * them for `report errors`.
 */
#include <string.h>

#include "sim/pool/pool_state.h"

#define LOG_LINE_MAX     190u /* Slightly less than the maximum length of a log line. */
#define ERROR_TEXT_BYTES 768u
/* An error keeps the numbers in its message for this long, so that the log can count the repeats
 * in one line. */
#define ERROR_DEDUP_NS (10 * SECOND_NS)

struct trouble trouble_of(const struct message *answer)
{
    return (struct trouble){.kind = answer->type == SQL_ERROR ? TROUBLE_ANSWER : TROUBLE_BROKEN,
                            .dialect = (uint16_t)sql_dialect_in(answer),
                            .error = answer->sql.error};
}

/* --- Logging ---------------------------------------------------------------------------------- */

static void log_lines(struct world *world, uint32_t id, const char *words)
{
    while (*words != 0) {
        struct text line = TEXT((char[LOG_LINE_MAX + 1]){0});
        size_t bytes = strcspn(words, "\n");
        if (bytes > LOG_LINE_MAX)
            for (bytes = LOG_LINE_MAX; bytes > 1 && words[bytes] != ' ';)
                bytes--;
        text_add_bytes(&line, words, bytes);
        component_log_often(world, id, line.at);
        words += bytes + (words[bytes] != 0);
    }
}

void trouble_log_pool(struct world *world, uint32_t id, uint32_t pool, const char *words)
{
    struct text text = TEXT((char[ERROR_TEXT_BYTES]){0});
    text_printf(&text, "HikariPool-%u - %s", pool != 0 ? pool : 1, words);
    component_log_often(world, id, text.at);
}

/* Expands `template`, where {0} is the connection formatted the way Java prints an object. */
static void format_connection_message(struct text *text, const struct pool_line *l,
                                      const char *template, const char *first, const char *second)
{
    static const char *const classes[SQL_DIALECTS] = {"org.postgresql.jdbc.PgConnection@",
                                                      "com.mysql.cj.jdbc.ConnectionImpl@",
                                                      "org.mariadb.jdbc.MariaDbConnection@"};
    struct text name = TEXT((char[64]){0});
    text_add(&name, classes[l->dialect]);
    text_add_hex(&name, (l->number * 0x9E3779B1u >> 2) + 0x10000000u, 8);
    TEXT_TEMPLATE(text, template, name.at, first, second);
}

void trouble_log_broken(struct world *world, uint32_t id, uint32_t line, struct trouble trouble)
{
    const struct pool_line *l = pool_line_at(world, id, line);
    struct text text = TEXT((char[ERROR_TEXT_BYTES]){0});
    bool numbered = trouble.kind == TROUBLE_ANSWER && trouble.dialect != SQL_POSTGRES;
    format_connection_message(
        &text, l, "Connection {0} marked as broken because of SQLSTATE({1}), ErrorCode({2})",
        exception_state(trouble), numbered ? exception_code(trouble) : "0");
    trouble_log_pool(world, id, l->pool, text.at);
}

void trouble_log_invalid(struct world *world, uint32_t id, uint32_t line)
{
    static const char *const reasons[SQL_DIALECTS] = {
        "This connection has been closed.", "No operations allowed after connection closed.",
        "Connection.setNetworkTimeout cannot be called on a closed connection"};
    const struct pool_line *l = pool_line_at(world, id, line);
    struct text text = TEXT((char[ERROR_TEXT_BYTES]){0});
    format_connection_message(
        &text, l,
        "Failed to validate connection {0} ({1}). Possibly consider using a shorter "
        "maxLifetime value.",
        reasons[l->dialect], NULL);
    trouble_log_pool(world, id, l->pool, text.at);
}

void trouble_log_leak(struct world *world, uint32_t id, uint32_t line, bool returned)
{
    struct text text = TEXT((char[ERROR_TEXT_BYTES]){0});
    format_connection_message(
        &text, pool_line_at(world, id, line),
        returned ? "Previously reported leaked connection {0} on thread main was returned "
                   "to the pool (unleaked)"
                 : "Connection leak detection triggered for {0} on thread main, stack trace "
                   "follows",
        NULL, NULL);
    component_log_often(world, id, text.at);
}

static void exception_log(struct world *world, uint32_t id, const struct exception *e,
                          const char *before)
{
    struct text text = TEXT((char[ERROR_TEXT_BYTES]){0});
    text_add(&text, before);
    if (e->rules == POOL_OWN && exception_add_native(&text, world, e)) {
        text_add(&text, " (");
        text_add(&text, exception_code(e->trouble));
        text_add_char(&text, ')');
    } else {
        exception_add_java(&text, world, e);
    }
    log_lines(world, id, text.at);
}

/* --- Counting --------------------------------------------------------------------------------- */

static struct exception exception_of(const struct world *world, uint32_t id, uint32_t call,
                                     uint32_t line, struct trouble trouble)
{
    struct exception e = {
        .trouble = trouble, .table = pools_of(world, id)->table, .figures_ns = world->now_ns};
    struct pool_status pool;
    if (call != 0 && pool_call_at(world, id, call)->op == POOL_LEASE)
        e.table = pool_call_at(world, id, call)->table;
    if (line != 0) {
        const struct pool_line *l = pool_line_at(world, id, line);
        e.to = l->to;
        e.rules = l->rules;
        e.number = l->number;
        e.waited_ms = l->heard_ns != 0 ? (world->now_ns - l->heard_ns) / MS_NS : 0;
        e.sent_ms = l->sent_ns != 0 ? (world->now_ns - l->sent_ns) / MS_NS : 0;
    } else if (pool_status(world, id, pool_call_at(world, id, call)->pool - 1, &pool)) {
        e.pool = pool_call_at(world, id, call)->pool;
        e.to = pool.database;
        e.rules = sql_pool_at(world, id, e.pool)->rules;
        e.active = pool.active;
        e.idle = pool.idle;
        e.waiting = pool.waiting;
        e.waited_ms = (world->now_ns - pool_call_at(world, id, call)->asked_ns) / MS_NS;
    }
    return e;
}

/* Counts the exception. There is one entry per distinct error and pool. */
static const struct exception *exception_count(struct world *world, uint32_t id,
                                               const struct exception *now)
{
    struct pools *all = pools_of(world, id);
    struct exception *row = NULL;
    bool answer = now->trouble.kind == TROUBLE_ANSWER;
    all->timeouts += now->trouble.kind == TROUBLE_NOT_AVAILABLE;
    all->sql_errors += now->trouble.kind != TROUBLE_NOT_AVAILABLE;
    all->deadlocks += answer && (now->trouble.error == SQL_DEADLOCK ||
                                 now->trouble.error == SQL_USER_LOCK_DEADLOCK);
    all->lock_timeouts += answer && now->trouble.error == SQL_LOCK_TIMEOUT;
    for (uint32_t i = 0; row == NULL && i < all->errors.count; i++) {
        struct exception *other = vector_at(&world->region, &all->errors, i);
        if (memcmp(&other->trouble, &now->trouble, sizeof now->trouble) == 0 &&
            other->pool == now->pool)
            row = other;
    }
    if (row == NULL && (row = vector_push(&world->region, &all->errors, sizeof *row)) == NULL)
        return now; /* The region is full, so the simulation stops. */
    uint64_t count = row->count;
    if (count == 0 || world->now_ns - row->figures_ns > ERROR_DEDUP_NS)
        *row = *now;
    row->count = count + 1;
    return row;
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

unsigned trouble_throw(struct world *world, uint32_t id, uint32_t call, uint32_t line,
                       struct trouble trouble)
{
    const struct exception now = exception_of(world, id, call, line, trouble);
    const struct exception *e = exception_count(world, id, &now);
    if (call != 0)
        exception_log(world, id, e, "");
    if (now.pool != 0 && sql_pool_at(world, id, now.pool)->failure.kind != TROUBLE_NONE) {
        const struct exception cause = {.trouble = sql_pool_at(world, id, now.pool)->failure,
                                        .to = now.to};
        exception_log(world, id, &cause, "Caused by: ");
    }
    bool is_lease = call != 0 && pool_call_at(world, id, call)->op == POOL_LEASE;
    switch ((enum trouble_kind)trouble.kind) {
    case TROUBLE_ANSWER:
        if (trouble.error == SQL_INACTIVE)
            return REFUSED_BROKEN;
        return is_lease ? refusal_of((enum sql_error)trouble.error) : REFUSED_ERROR;
    case TROUBLE_SILENT:
    case TROUBLE_NO_CONNECTION:
        return REFUSED_TIMED_OUT;
    case TROUBLE_NOT_AVAILABLE:
        return is_lease ? REFUSED_TIMED_OUT : REFUSED_CONNECT;
    case TROUBLE_REFUSED:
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
    struct text words = TEXT((char[2 *ERROR_TEXT_BYTES]){0});
    text_printf(&words, "%-6s ", exception_code(e->trouble));
    bool native = exception_add_native(&words, world, e);
    if (!native || (e->rules != POOL_OWN && e->trouble.kind != TROUBLE_ANSWER)) {
        struct text java = TEXT((char[ERROR_TEXT_BYTES]){0});
        text_add(&java, native ? "\n" : "");
        exception_add_java(&java, world, e);
        for (const char *at = java.at; *at != 0; at++)
            text_printf(&words, "%c%s", *at, *at == '\n' ? CONTINUATION_INDENT : "");
    }
    text_add_count(text, e->count, words.at);
}

void pools_report_errors(const struct world *world, uint32_t id, struct text *text,
                         enum language language)
{
    bool any = false;
    for (uint32_t part = 0; (part = component_next(world, part, KIND_NONE)) != 0;) {
        if (!pools_exist_in(world, part))
            continue;
        const struct vector *errors = &pools_of(world, part)->errors;
        struct text heading = TEXT((char[NAME_BYTES + 1]){0});
        text_printf(&heading, "%s\n", component_at(world, part)->name);
        const char *only = id != 0 && id != part ? component_at(world, id)->name : NULL;
        bool named = mitigations_add_errors(text, world, part, only, heading.at);
        any = any || named;
        for (uint32_t i = 0; i < errors->count; i++) {
            const struct exception *e = vector_at(&world->region, errors, i);
            if (id != 0 && id != part && id != e->to)
                continue;
            text_add(text, named ? "" : heading.at);
            any = named = true;
            append_exception_row(text, world, e);
        }
    }
    if (!any)
        text_add(text, tr(language, "No failed calls or database errors.\n",
                          "실패한 호출이나 DB 에러가 없습니다.\n"));
}
