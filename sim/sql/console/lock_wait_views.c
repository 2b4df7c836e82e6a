/* Shows who waits for whom in InnoDB: sys.innodb_lock_waits and SHOW ENGINE INNODB STATUS. */
#include "sim/machine/calendar.h"
#include "sim/sql/console/internal.h"
#include "sim/sql/lock_queue.h"
#include "sim/sql/lock_waits.h"

void console_read_column(struct console *console, const char *view, const char *column,
                         uint64_t session, struct datum *datum)
{
    const struct view *source = console_find_view(console, view);
    const struct view_column *found = source->columns;
    while (strcmp(found->name, column) != 0)
        found++;
    source->cell(console, session, found->field, datum);
}

enum wait_format { WAIT_AS_IS, WAIT_AGE, WAIT_SECONDS, WAIT_TABLE, WAIT_KILL_QUERY, WAIT_KILL };

/* Each column is derived from a column of innodb_trx, for the waiter or for its blocker. */
#define LOCK_WAIT_COLUMNS(X)                                                                       \
    X(wait_started, false, "trx_wait_started", WAIT_AS_IS)                                         \
    X(wait_age, false, "trx_wait_started", WAIT_AGE)                                               \
    X(wait_age_secs, false, "trx_wait_started", WAIT_SECONDS)                                      \
    X(locked_table, false, "trx_id", WAIT_TABLE)                                                   \
    X(waiting_trx_id, false, "trx_id", WAIT_AS_IS)                                                 \
    X(waiting_pid, false, "trx_mysql_thread_id", WAIT_AS_IS)                                       \
    X(waiting_query, false, "trx_query", WAIT_AS_IS)                                               \
    X(blocking_trx_id, true, "trx_id", WAIT_AS_IS)                                                 \
    X(blocking_pid, true, "trx_mysql_thread_id", WAIT_AS_IS)                                       \
    X(blocking_query, true, "trx_query", WAIT_AS_IS)                                               \
    X(blocking_trx_started, true, "trx_started", WAIT_AS_IS)                                       \
    X(blocking_trx_age, true, "trx_started", WAIT_AGE)                                             \
    X(blocking_trx_rows_locked, true, "trx_rows_locked", WAIT_AS_IS)                               \
    X(sql_kill_blocking_query, true, "trx_mysql_thread_id", WAIT_KILL_QUERY)                       \
    X(sql_kill_blocking_connection, true, "trx_mysql_thread_id", WAIT_KILL)

#define WAIT_FIELD(name, ...)                       WAIT_FIELD_##name,
#define WAIT_COLUMN(name, ...)                      {#name, WAIT_FIELD_##name, false},
#define WAIT_SOURCE(name, of_blocker, from, format) {of_blocker, from, format},
enum { LOCK_WAIT_COLUMNS(WAIT_FIELD) };
static const struct view_column lock_wait_columns[] = {LOCK_WAIT_COLUMNS(WAIT_COLUMN){0}};
static const struct {
    bool of_blocker;
    const char *from;
    enum wait_format format;
} lock_wait_sources[] = {LOCK_WAIT_COLUMNS(WAIT_SOURCE)};

static bool lock_wait_is_for_row(const struct console *console, uint64_t row,
                                 struct lock_claim *wait)
{
    const struct sql *db = sql_of(console->world, console->id);
    return sql_session(console->world, db, (uint32_t)row)->state == SESSION_WAITING_FOR_ROW &&
           locks_wait_of(console->world, console->id, (uint32_t)row, wait);
}

static uint64_t lock_wait_next(struct console *console, uint64_t row)
{
    struct lock_claim wait;
    while (++row <= sql_of(console->world, console->id)->sessions.used)
        if (lock_wait_is_for_row(console, row, &wait) &&
            lock_waits_blocker(console->world, console->id, (uint32_t)row) != 0)
            return row;
    return 0;
}

static uint64_t lock_wait_seconds_since(const struct console *console, int64_t time_ns)
{
    return console->world->now_ns / SECOND_NS - (uint64_t)time_ns / SECOND_NS;
}

static void lock_wait_cell(struct console *console, uint64_t row, unsigned field,
                           struct datum *datum)
{
    const enum wait_format format = lock_wait_sources[field].format;
    const uint32_t blocker = lock_waits_blocker(console->world, console->id, (uint32_t)row);
    console_read_column(console, "innodb_trx", lock_wait_sources[field].from,
                        lock_wait_sources[field].of_blocker ? blocker : row, datum);
    if (format == WAIT_AS_IS)
        return;

    const int64_t number = datum->number;
    struct text text = datum_text(datum);
    struct lock_claim wait;
    if (format == WAIT_SECONDS)
        datum_set(datum, DATUM_NUMBER, lock_wait_seconds_since(console, number));
    else if (format == WAIT_AGE)
        datum_set(datum, DATUM_INTERVAL, lock_wait_seconds_since(console, number) * SECOND_NS);
    else if (format != WAIT_TABLE)
        text_printf(&text, "KILL %s%" PRId64, format == WAIT_KILL_QUERY ? "QUERY " : "", number);
    else if (lock_wait_is_for_row(console, row, &wait))
        text_printf(&text, "`%s`.`%s`", console_app_name(console),
                    sql_table_name(console->world, wait.table));
}

const struct view console_lock_wait_views[] = {
    {"innodb_lock_waits", ON_INNODB, lock_wait_columns, lock_wait_next, lock_wait_cell}, {0}};

/* --- SHOW ENGINE INNODB STATUS ---------------------------------------------------------------- */

static void monitor_append_column(struct console *console, const char *before, const char *view,
                                  const char *column, uint64_t session)
{
    struct datum datum;
    console_read_column(console, view, column, session, &datum);
    if (datum.type == DATUM_NULL || (datum.type == DATUM_TEXT && datum.text[0] == 0))
        return;
    text_add(console->output, before);
    datum_append(console, console->output, &datum);
}

static void monitor_append_transaction(struct console *console, uint64_t session)
{
    struct text *text = console->output;
    struct datum started;
    struct lock_claim wait;
    const bool is_waiting = lock_wait_is_for_row(console, session, &wait);
    console_read_column(console, "innodb_trx", "trx_started", session, &started);

    monitor_append_column(console, "---TRANSACTION ", "innodb_trx", "trx_id", session);
    text_printf(text, ", ACTIVE %" PRIu64 " sec\n",
                lock_wait_seconds_since(console, started.number));
    monitor_append_column(console, is_waiting ? "LOCK WAIT " : "", "innodb_trx", "trx_rows_locked",
                          session);
    monitor_append_column(console, " row lock(s)\nMySQL thread id ", "processlist", "Id", session);
    monitor_append_column(console, ", ", "processlist", "Host", session);
    monitor_append_column(console, " ", "processlist", "User", session);
    monitor_append_column(console, " ", "processlist", "State", session);
    monitor_append_column(console, "\n", "processlist", "Info", session);
    text_add_char(text, '\n');
    if (is_waiting)
        text_printf(text,
                    "------- TRX HAS BEEN WAITING %" PRIu64 " SEC FOR THIS LOCK TO BE GRANTED:\n"
                    "RECORD LOCKS of table `%s`.`%s` waiting\n------------------\n",
                    lock_wait_seconds_since(console, (int64_t)wait.since_ns),
                    console_app_name(console), sql_table_name(console->world, wait.table));
}

/* Only the section of transactions is printed, without the pages and memory that InnoDB lists. */
bool console_print_innodb_status(struct console *console)
{
    struct text *text = console->output;
    text_add(text, "*************************** 1. row ***************************\n"
                   "  Type: InnoDB\n  Name: \nStatus: \n=====================================\n");
    calendar_append(text, "%Y-%m-%d %H:%M:%S", (int64_t)console->world->now_ns);
    text_add(text, " INNODB MONITOR OUTPUT\n=====================================\n"
                   "------------\nTRANSACTIONS\n------------\n"
                   "LIST OF TRANSACTIONS FOR EACH SESSION:\n");

    const struct view *transactions = console_find_view(console, "innodb_trx");
    for (uint64_t row = 0; (row = transactions->next(console, row)) != 0;)
        monitor_append_transaction(console, row);
    text_add(text, "----------------------------\nEND OF INNODB MONITOR OUTPUT\n"
                   "============================\n\n1 row in set\n");
    return true;
}
