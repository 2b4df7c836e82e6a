/*
 * Implements the replication and statistics views, such as pg_stat_replication,
 * pg_replication_slots, SHOW REPLICA STATUS and SHOW STATUS.
 */
#include "sim/sql/backup.h"
#include "sim/sql/sql.h"
#include "sim/sql/console/internal.h"

/* One value of a row. The views here build all values of a row and then pick the requested one. */
struct item {
    enum datum_type type;
    uint64_t number;
    const char *text;
};
#define WORDS(words)   {DATUM_TEXT, 0, words}
#define NUMBER(number) {DATUM_NUMBER, number, NULL}
#define LSN(lsn)       {DATUM_LSN, lsn, NULL}
#define TIME(ns)       {(ns) != 0 ? DATUM_TIME : DATUM_NULL, ns, NULL}

static void item_to_datum(const struct item *item, struct datum *datum)
{
    if (item->type == DATUM_TEXT)
        datum_set_text(datum, item->text);
    else
        datum_set(datum, item->type, item->type != DATUM_NULL ? item->number : 0);
}

static const char *host_of(const struct world *world, uint32_t id)
{
    return id != 0 ? component_at(world, component_at(world, id)->machine)->name : "";
}

static uint64_t single_row_next(struct console *, uint64_t row)
{
    return row == 0;
}

static uint64_t replica_next(struct console *console, uint64_t row)
{
    struct replica_row replica;
    return replication_replica_row(console->world, console->id, (uint32_t)row, &replica) ? row + 1
                                                                                         : 0;
}

static const struct view_column replicas[] = {{"application_name", 0, false},
                                              {"client_addr", 1, true},
                                              {"state", 2, false},
                                              {"sent_lsn", 3, false},
                                              {"write_lsn", 4, false},
                                              {"flush_lsn", 5, false},
                                              {"replay_lsn", 6, false},
                                              {"replay_lag", 7, false},
                                              {"sync_priority", 8, true},
                                              {"sync_state", 9, false},
                                              {0}};
static const struct view_column replica_hosts[] = {
    {"Server_Id", 10, false}, {"Host", 1, false}, {"Port", 11, false}, {0}};

static void replica_cell(struct console *console, uint64_t row, unsigned field, struct datum *datum)
{
    struct replica_row replica;
    if (!replication_replica_row(console->world, console->id, (uint32_t)row - 1, &replica))
        return;
    const struct item items[] = {WORDS(component_at(console->world, replica.component)->name),
                                 WORDS(host_of(console->world, replica.component)),
                                 WORDS(replica.state),
                                 LSN(replica.sent_lsn),
                                 LSN(replica.write_lsn),
                                 LSN(replica.flush_lsn),
                                 LSN(replica.replay_lsn),
                                 {DATUM_INTERVAL, replica.replay_lag_ns, NULL},
                                 NUMBER(replica.priority),
                                 WORDS(replica.sync_state),
                                 NUMBER(replica.component),
                                 NUMBER(component_port(console->world, replica.component))};
    item_to_datum(&items[field], datum);
}

static uint64_t slot_next(struct console *console, uint64_t row)
{
    struct slot_row slot;
    return replication_slot_row(console->world, console->id, (uint32_t)row, &slot) ? row + 1 : 0;
}

static const struct view_column slots[] = {{"slot_name", 0, false},  {"slot_type", 1, false},
                                           {"active", 2, false},     {"restart_lsn", 3, false},
                                           {"wal_status", 4, false}, {0}};

static void slot_cell(struct console *console, uint64_t row, unsigned field, struct datum *datum)
{
    struct slot_row slot;
    if (!replication_slot_row(console->world, console->id, (uint32_t)row - 1, &slot))
        return;
    const struct item items[] = {WORDS(slot.name),
                                 WORDS("physical"),
                                 {DATUM_BOOLEAN, slot.active, NULL},
                                 {slot.lost ? DATUM_NULL : DATUM_LSN, slot.restart_lsn, NULL},
                                 WORDS(slot.wal_status)};
    item_to_datum(&items[field], datum);
}

/* PostgreSQL shows a row only while the WAL receiver is running. */
static uint64_t receiver_next(struct console *console, uint64_t row)
{
    struct receiver_row receiver;
    return row == 0 && replication_receiver_row(console->world, console->id, &receiver) &&
           (console->mysql || receiver.streaming);
}

static const struct view_column receiver[] = {
    {"status", 8, false}, {"flushed_lsn", 9, false}, {"sender_host", 1, false}, {0}};
static const struct view_column replica_status[] = {
    {"Replica_IO_State", 0, false},      {"Source_Host", 1, false},
    {"Read_Source_Log_Pos", 2, false},   {"Replica_IO_Running", 3, false},
    {"Replica_SQL_Running", 4, false},   {"Exec_Source_Log_Pos", 5, false},
    {"Seconds_Behind_Source", 6, false}, {"Last_IO_Error", 7, false},
    {"Last_SQL_Error", 10, false},       {0}};
static const struct view_column slave_status[] = {
    {"Slave_IO_State", 0, false},        {"Master_Host", 1, false},
    {"Read_Master_Log_Pos", 2, false},   {"Slave_IO_Running", 3, false},
    {"Slave_SQL_Running", 4, false},     {"Exec_Master_Log_Pos", 5, false},
    {"Seconds_Behind_Master", 6, false}, {"Last_IO_Error", 7, false},
    {"Last_SQL_Error", 10, false},       {0}};

static void receiver_cell(struct console *console, uint64_t, unsigned field, struct datum *datum)
{
    struct receiver_row status;
    if (!replication_receiver_row(console->world, console->id, &status))
        return;
    const char *waiting_state =
        console->mariadb ? "Waiting for master to send event" : "Waiting for source to send event";
    const char *connecting_state =
        console->mariadb ? "Connecting to master" : "Connecting to source";
    const struct item items[] = {
        WORDS(status.streaming ? waiting_state
              : status.stopped ? ""
                               : connecting_state),
        WORDS(host_of(console->world, status.source)),
        NUMBER(status.received_lsn),
        WORDS(status.streaming ? "Yes"
              : status.stopped ? "No"
                               : "Connecting"),
        WORDS(status.applying ? "Yes" : "No"),
        NUMBER(status.replayed_lsn),
        {status.applying && (status.streaming || status.behind_ns != 0) ? DATUM_NUMBER : DATUM_NULL,
         status.behind_ns / SECOND_NS, NULL},
        WORDS(status.error),
        WORDS("streaming"),
        LSN(status.received_lsn),
        WORDS(status.apply_error)};
    item_to_datum(&items[field], datum);
}

static bool set_replica_threads_running(struct console *console, bool running)
{
    const bool uses_removed_syntax = !console->mariadb && console_is(console, "SLAVE");
    bool io = false, sql = false;
    if (!console_accept(console, "REPLICA") && !console_accept(console, "SLAVE"))
        return console_fail_unsupported(console, ERROR_SQL_NOT_SIMULATED,
                                        running ? "START" : "STOP");
    do {
        io = console_accept(console, "IO_THREAD") || io;
        sql = console_accept(console, "SQL_THREAD") || sql;
    } while (console_accept(console, ","));
    if (!console_expect_end(console))
        return false;
    if (sql_of(console->world, console->id)->replication.standby != 0)
        replication_set_running(console->world, console->id, io || !sql, sql || !io, running);
    else if (running)
        return console_fail(console, NULL, "",
                            console->mariadb
                                ? "1200 (HY000): Misconfigured slave: MASTER_HOST was not "
                                  "set; Fix in config file or with CHANGE MASTER TO"
                                : "1200 (HY000): The server is not configured as replica; "
                                  "fix in config file or with CHANGE REPLICATION SOURCE TO",
                            NULL, NULL);
    if (uses_removed_syntax)
        console_print_note(console, "1064 (42000)", "use",
                           running ? "START REPLICA" : "STOP REPLICA");
    return console_report_success(console, "");
}

bool console_run_start(struct console *console)
{
    return console_accept(console, "TRANSACTION")
               ? console_fail_unsupported(console, ERROR_SQL_NO_TRANSACTION, "START")
               : set_replica_threads_running(console, true);
}

bool console_run_stop(struct console *console)
{
    return set_replica_threads_running(console, false);
}

static uint64_t binlog_next(struct console *console, uint64_t row)
{
    return row == 0 && sql_of(console->world, console->id)->settings.log_bin != 0;
}

static const struct view_column binlog[] = {{"File", 0, false}, {"Position", 1, false}, {0}};

static void binlog_cell(struct console *console, uint64_t, unsigned field, struct datum *datum)
{
    const struct sql_files *files = &sql_of(console->world, console->id)->log.bin;
    struct text text = datum_text(datum);
    if (field == 0)
        text_printf(&text, "binlog.%06u", files->number);
    else
        datum_set(datum, DATUM_NUMBER, files->written_lsn);
}

static const struct view_column archiver[] = {{"archived_count", 0, false},
                                              {"last_archived_time", 1, false},
                                              {"failed_count", 2, false},
                                              {"last_failed_time", 3, false},
                                              {0}};

static void archiver_cell(struct console *console, uint64_t, unsigned field, struct datum *datum)
{
    const struct archiver_stats stats = backup_archiver_stats(console->world, console->id);
    const struct item items[] = {NUMBER(stats.archived), TIME(stats.archived_ns),
                                 NUMBER(stats.failed), TIME(stats.failed_ns)};
    item_to_datum(&items[field], datum);
}

static const struct view_column database[] = {
    {"datname", 0, false},       {"numbackends", 1, false}, {"xact_commit", 2, false},
    {"xact_rollback", 3, false}, {"deadlocks", 4, false},   {0}};

static void database_cell(struct console *console, uint64_t, unsigned field, struct datum *datum)
{
    const struct sql *db = sql_of(console->world, console->id);
    const struct item items[] = {WORDS("app"), NUMBER(db->connections + 1), NUMBER(db->commits),
                                 NUMBER(db->rollbacks), NUMBER(db->locks.deadlocks)};
    item_to_datum(&items[field], datum);
}

/* Reads a row of SHOW STATUS, counted from 1. Returns false after the last row. The counts
 * include the console's own session. */
static bool read_status_row(const struct console *console, uint64_t row, const char **name,
                            struct item *item)
{
    const struct sql *db = sql_of(console->world, console->id);
    uint64_t clients =
        db->settings.semi_sync ? replication_replica_count(console->world, console->id) : 0;
    uint64_t connected = db->connections + 1;
    const struct {
        const char *name;
        struct item item;
    } rows[] = {
        {"Com_alter_table", NUMBER(db->alters)},
        {"Connection_errors_max_connections", NUMBER(db->rejected)},
        {"Handler_commit", NUMBER(db->commits)},
        {"Handler_rollback", NUMBER(db->rollbacks)},
        {console->mariadb ? "Innodb_deadlocks" : NULL, NUMBER(db->locks.deadlocks)},
        {"Innodb_data_fsyncs", NUMBER(db->fsyncs)},
        {"Innodb_row_lock_current_waits", NUMBER(db->locks.row_waiting)},
        {"Innodb_row_lock_time", NUMBER(db->locks.row_wait_ns / MS_NS)},
        {"Innodb_row_lock_waits", NUMBER(db->locks.row_waits)},
        {"Max_used_connections",
         NUMBER(db->max_used_connections > connected ? db->max_used_connections : connected)},
        {"Questions", NUMBER(db->statements)},
        {console->mariadb ? "Rpl_semi_sync_master_clients" : "Rpl_semi_sync_source_clients",
         NUMBER(clients)},
        {console->mariadb ? "Rpl_semi_sync_master_status" : "Rpl_semi_sync_source_status",
         WORDS(replication_semi_sync_is_on(console->world, console->id) ? "ON" : "OFF")},
        {"Threads_connected", NUMBER(connected)},
        {"Threads_running", NUMBER(db->active + 1)},
        {"Uptime", NUMBER((console->world->now_ns - db->started_ns) / SECOND_NS)}};
    if (row > sizeof rows / sizeof rows[0])
        return false;
    *name = rows[row - 1].name;
    *item = rows[row - 1].item;
    return true;
}

static uint64_t status_next(struct console *console, uint64_t row)
{
    const char *name;
    struct item item;
    while (read_status_row(console, ++row, &name, &item))
        if (name != NULL)
            return row;
    return 0;
}

static void status_cell(struct console *console, uint64_t row, unsigned field, struct datum *datum)
{
    const char *name;
    struct item item;
    if (!read_status_row(console, row, &name, &item))
        return;
    struct text text = datum_text(datum);
    if (field == 0 || item.type == DATUM_TEXT)
        text_add(&text, field == 0 ? name : item.text);
    else
        text_add_u64(&text, item.number);
}

/* Views whose names contain a space are reachable only through SHOW. */
const struct view console_replication_views[] = {
    {"pg_stat_replication", ON_POSTGRES, replicas, replica_next, replica_cell},
    {"pg_replication_slots", ON_POSTGRES, slots, slot_next, slot_cell},
    {"pg_stat_wal_receiver", ON_POSTGRES, receiver, receiver_next, receiver_cell},
    {"pg_stat_archiver", ON_POSTGRES, archiver, single_row_next, archiver_cell},
    {"pg_stat_database", ON_POSTGRES, database, single_row_next, database_cell},
    {"global_status", ON_INNODB, console_variable_columns, status_next, status_cell},
    {"replica hosts", ON_INNODB, replica_hosts, replica_next, replica_cell},
    {"replica status", ON_MYSQL, replica_status, receiver_next, receiver_cell},
    {"replica status", ON_MARIADB, slave_status, receiver_next, receiver_cell},
    {"slave status", ON_INNODB, slave_status, receiver_next, receiver_cell},
    {"binlog status", ON_INNODB, binlog, binlog_next, binlog_cell},
    {0}};
