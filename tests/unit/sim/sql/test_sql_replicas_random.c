/*
 * Property tests on random SQL worlds with all dialects, standbys, pools, faults, promotions,
 * backups and restores.
 *
 * At all times, the ledger's state of each write agrees with its database's log. Once all faults
 * are over, a table's row count matches its writer's counters, and each standby has all rows. With
 * a synchronous replica, losing the primary's machine loses nothing.
 *
 * Usage: test_sql_replicas_random [COUNT [FIRST]] runs COUNT seeds starting at FIRST. With a single
 * seed, it prints the commands.
 */
/* Tier: ci, costly. */
#define SEEDS 6
#include "tests/unit/fixtures/leak_checks.h"
#include "tests/unit/fixtures/random_faults.h"
#include "tests/unit/fixtures/write_audit.h"

#include "sim/sql/replica_state.h"

#define MANY      6 /* This many seeds cover every dialect, both safe and unsafe. */
#define FAULTS    30
#define DATABASES 3u

static bool safe; /* Commits wait for a replica, and no command removes data. */
static enum sql_dialect dialect;

#define try(world, ...)                                                                            \
    do {                                                                                           \
        char tried_line[200];                                                                      \
        snprintf(tried_line, sizeof tried_line, __VA_ARGS__);                                      \
        if (plain_try(world, tried_line).id == ERROR_NONE && seed_count == 1)                      \
            print_message("at %.3fs %s\n", (double)(world)->now_ns / 1e9, tried_line);             \
    } while (0)

static void format_random_settings(char *buffer, size_t bytes)
{
    static const char *const levels[] = {"off", "local", "remote_write", "on", "remote_apply"};
    static const char *const names[] = {"", "", "*", "FIRST 1 (d1, d2)", "ANY 2 (*)"};
    if (dialect == SQL_POSTGRES)
        snprintf(buffer, bytes,
                 "synchronous_commit=%s synchronous_standby_names=\"%s\" fsync=%s archive_mode=on "
                 "archive_to=vault archive_timeout=%us max_standby_streaming_delay=1s",
                 safe ? "on" : ONE_OF(levels), safe ? "ANY 1 (d1, d2)" : ONE_OF(names),
                 safe || draw(5) ? "on" : "off", (unsigned)draw(3) * 4);
    else
        snprintf(buffer, bytes,
                 "log_bin=yes sync_binlog=%u innodb_flush_log_at_trx_commit=%u "
                 "rpl_semi_sync_source_enabled=%s rpl_semi_sync_source_timeout=%s",
                 safe ? 1 : (unsigned)draw(3), safe ? 1 : (unsigned)draw(3),
                 safe || draw(2) ? "on" : "off", safe ? "1h" : "700");
}

static void build(struct world *world, uint64_t seed)
{
    static const char *const kinds[] = {"postgres", "mysql", "mariadb"};
    static const char *const disks[] = {"ssd", "hdd", "nvme"};
    static const char *const pools[] = {"hikari", "plain", "no"};
    char settings[220];
    random_state = seed;
    safe = seed % 2 != 0 && seed % 12 < 6;
    dialect = (enum sql_dialect)(seed % SQL_DIALECTS);
    say(world, "seed %u", (unsigned)seed);
    say(world, "machine app");
    say(world, "machine vault");
    for (unsigned i = 0; i < DATABASES; i++) {
        format_random_settings(settings, sizeof settings);
        say(world, "machine m%u disk=%s dirty_expire=3s dirty_writeback=1s", i, ONE_OF(disks));
        say(world, "add %s d%u on m%u %s %s", kinds[dialect], i, i, settings,
            i == 0                           ? ""
            : i == 1 || safe || draw(2) != 0 ? "replicaof=d0"
                                             : "replicaof=d1");
    }
    say(world,
        "add client rows on app to=d0 op=insert rate=%u/s timeout=3s retry=%u pool=%s "
        "socketTimeout=4s",
        10 + (unsigned)draw(60), (unsigned)draw(2), ONE_OF(pools));
    say(world, "add client bank on app to=d0 op=transfer table=accounts keys=12 rate=15/s "
               "timeout=3s read_from=d1,d2 maximumPoolSize=3 socketTimeout=4s");
    say(world, "add server shop on app calls=d0 calls_op=insert table=orders socketTimeout=4s "
               "connectionTimeout=2s");
    say(world, "add client users on app to=shop op=http rate=15/s timeout=3s");
}

static void point_clients_at(struct world *world, unsigned target)
{
    try(world, "set rows to=d%u", target);
    try(world, "set bank to=d%u", target);
    try(world, "set shop calls=d%u", target);
}

/* Tries a command in which @ stands for one database's number and & for another's. Some do not
 * apply in the current state. */
static void try_template(struct world *world, const char *line, unsigned index)
{
    char command[120];
    unsigned other = (index + 1 + (unsigned)draw(DATABASES - 1)) % DATABASES;
    snprintf(command, sizeof command, "%s", line);
    for (char *cursor = command; *cursor != 0; cursor++)
        if (*cursor == '@' || *cursor == '&')
            *cursor = (char)('0' + (*cursor == '@' ? index : other));
    try(world, "%s", command);
}

static void break_something(struct world *world)
{
    static const char *const faults[] = {"kill d@",
                                         "stop d@",
                                         "restart d@",
                                         "kill-backend d@",
                                         "pause d@ for 2s",
                                         "isolate m@",
                                         "cut m@ m&",
                                         "cut app m@",
                                         "forget m@ m&",
                                         "fill-disk m@",
                                         "fail-disk m@",
                                         "power-cut m@",
                                         "alter-table d@",
                                         "alter-table d@ takes=2s",
                                         "lock-table d@ accounts for 2s",
                                         "tell d@ STOP REPLICA SQL_THREAD",
                                         "tell d@ STOP REPLICA",
                                         "long-transaction d@ accounts for 3s",
                                         "restart shop",
                                         "dump d@ to=vault"};
    static const char *const repairs[] = {
        "start d@", "power-on m@",    "free-disk m@",    "mend-disk m@",
        "heal all", "power-on vault", "free-disk vault", "tell d@ START REPLICA"};
    static const char *const unsafe_commands[] = {"promote d@",
                                                  "set d@ replicaof=d&",
                                                  "set d@ replicaof=\"\"",
                                                  "destroy m@",
                                                  "drop-table d@",
                                                  "drop-table d@ orders",
                                                  "dump d@ to=vault",
                                                  "dump d@",
                                                  "base-backup d@",
                                                  "restore d@ from=dump",
                                                  "restore d@ from=dump",
                                                  "restore d@ from=archive",
                                                  "restore d@ from=archive until=20s",
                                                  "restore d@ from=primary",
                                                  "power-cut vault",
                                                  "fill-disk vault",
                                                  "set d@ synchronous_standby_names=\"\"",
                                                  "set d@ rpl_semi_sync_source_enabled=off"};
    unsigned index = (unsigned)draw(DATABASES), choice = (unsigned)draw(safe ? 4 : 9);
    const char *line = choice < 2 ? ONE_OF(faults) : ONE_OF(unsafe_commands);
    /* Semi-sync waits for the replica's page cache only. */
    if (safe && dialect != SQL_POSTGRES && strstr(line, "power-cut") != NULL)
        index = 0;
    if (choice == 2 || choice == 3)
        for (unsigned i = 0; i < 6; i++)
            try_template(world, ONE_OF(repairs), (unsigned)draw(DATABASES));
    else if (choice == 4)
        point_clients_at(world, index);
    else
        try_template(world, line, index);
}

static uint32_t database_id(const struct world *world, unsigned i)
{
    const char name[] = {'d', (char)('0' + i), 0};
    return component_find(world, name);
}

/* Returns a flag for each write, which is set if the database's log has its row. The caller frees
 * the array. */
static bool *find_logged_writes(struct world *world, uint32_t id)
{
    const struct sql *db = sql_of(world, id);
    bool *has_write = calloc(world->writes + 1, sizeof *has_write), dropped[4] = {0};
    assert_non_null(has_write);
    for (uint32_t position = db->log.records.count; position != 0; position--) {
        const struct sql_record *record = sql_record(world, db, position);
        dropped[record->table] |= record->change == CHANGE_DROP && (record->flags & RECORD_VISIBLE);
        has_write[record->write] |=
            !dropped[record->table] && !(record->flags & RECORD_BINLOG_ONLY);
    }
    const struct relay *relay = &replication_state_of(world, id)->relay;
    for (uint32_t place = relay_received(world, id, NULL); place > relay_committed(world, id);
         place--)
        has_write[relay_record(world, relay, place)->write] = true;
    return has_write;
}

static void audit_against_log(struct world *world, struct write_audit *audit, uint32_t primary)
{
    bool *has_write = find_logged_writes(world, primary);
    for (uint64_t write = 1; write <= world->writes; write++)
        audit_get(audit, write)->is_present = has_write[write];
    free(has_write);
    audit_finish(audit, world);
}

/* Asserts that each write for which the database is responsible is lost if and only if its log
 * has no such row. */
static void assert_ledger_matches_log(struct world *world, uint64_t seed, uint32_t id)
{
    bool *has_write = find_logged_writes(world, id);
    struct ledger_life write_state;
    for (uint64_t write = 1; write <= world->writes; write++) {
        assert_true(ledger_of(world, write, &write_state));
        if (write_state.outcome == LEDGER_ACKED && write_state.service == id &&
            write_state.lost == has_write[write])
            fail_msg("seed %u: %s has #%u: %d; the ledger says lost: %d", (unsigned)seed,
                     component_at(world, id)->name, (unsigned)write, has_write[write],
                     write_state.lost);
    }
    free(has_write);
}

static void start_all(struct world *world, unsigned first_index)
{
    try(world, "heal all");
    for (unsigned i = first_index; i < DATABASES; i++) {
        try(world, "power-on m%u", i);
        try(world, "free-disk m%u", i);
        try(world, "mend-disk m%u", i);
        try(world, "resume d%u", i);
    }
    run_more_ms(world, 3000);
    for (unsigned i = first_index; i < DATABASES; i++) {
        const struct sql *db = sql_of(world, database_id(world, i));
        /* Waiting for space or a standby takes up to a minute. */
        if (db->log.stalled || db->phase == SQL_STOPPING)
            run_more_ms(world, 61000);
    }
    for (unsigned i = first_index; i < DATABASES; i++)
        try(world, "start d%u", i);
    run_more_ms(world, 8000);
}

static void wait_for_promotion(struct world *world, unsigned promoted)
{
    const uint32_t id = database_id(world, promoted);
    for (unsigned s = 0; s < 600 && sql_of(world, id)->replication.standby; s++)
        run_more_ms(world, 1000); /* It applies its relay log first. */
}

/* Promotes one database and rebuilds the others as its replicas. Returns its number. */
static unsigned recover_from_faults(struct world *world, unsigned promoted)
{
    if (safe)
        try(world, "destroy m0");
    start_all(world, safe);
    if (safe)
        promoted = 1u + (relay_received(world, database_id(world, 2), NULL) >
                         relay_received(world, database_id(world, 1), NULL));
    try(world, "set d%u replicaof=\"\"", promoted);
    if (safe) /* A client's commit would wait for a replica while it blocks the relay log's rows. */
        wait_for_promotion(world, promoted);
    point_clients_at(world, promoted);
    start_all(world, 0);
    wait_for_promotion(world, promoted);
    for (unsigned i = 0; i < DATABASES; i++) {
        if (i == promoted)
            continue;
        try(world, "set d%u replicaof=d%u", i, promoted);
        try(world, "restore d%u from=primary", i);
    }
    try(world, "set d%u synchronous_standby_names=*", promoted);
    run_more_ms(world, 10000);
    try(world, "set rows rate=0/s");
    try(world, "set bank rate=0/s");
    try(world, "set users rate=0/s");
    run_more_ms(world, 130000); /* Let TCP retransmit what a partition held back. */
    for (unsigned s = 0; s < 600 && replication_lag(world, database_id(world, promoted)).bytes != 0;
         s++)
        run_more_ms(world, 1000); /* A MySQL replica on a slow disk is still catching up. */
    return promoted;
}

static int64_t rows_of(struct world *world, uint32_t id, const char *table)
{
    return (int64_t)sql_table_of(world, id, sql_table(world, table)).rows;
}

/* Counts the rows that exist twice because their write was retried. */
static int64_t count_duplicate_rows(struct world *world, uint32_t id, const char *table)
{
    const struct sql *db = sql_of(world, id);
    bool *has_write = calloc(world->writes + 1, sizeof *has_write);
    int64_t duplicates = 0;
    assert_non_null(has_write);
    for (uint32_t position = 1; position <= db->log.records.count; position++) {
        const struct sql_record *record = sql_record(world, db, position);
        if (record->change != CHANGE_INSERT || record->table != sql_table(world, table) ||
            (record->flags & RECORD_BINLOG_ONLY) != 0)
            continue;
        duplicates += has_write[record->write];
        has_write[record->write] = true;
    }
    free(has_write);
    return rows_of(world, id, table) == 0 ? 0 : duplicates;
}

static void check_row_count(struct world *world, uint64_t seed, uint32_t id, const char *table,
                            const char *writer)
{
    uint32_t client = component_find(world, writer);
    int64_t acked = 0, rows = rows_of(world, id, table) - count_duplicate_rows(world, id, table);
    struct ledger_life write_state;
    for (uint64_t write = 1; ledger_of(world, write, &write_state); write++)
        acked += write_state.client == client && write_state.outcome == LEDGER_ACKED;
    int64_t lost = (int64_t)ledger_acked_lost(world, client);
    int64_t unacked = (int64_t)ledger_unacked_kept(world, client);
    if (rows != acked - lost + unacked || (safe && lost != 0))
        fail_msg("seed %u: %s has %d rows; %d were acked, %d lost, %d kept without an OK",
                 (unsigned)seed, table, (int)rows, (int)acked, (int)lost, (int)unacked);
    assert_int_equal(ledger_unreachable(world, client), 0);
}

static void account(struct world *world, uint64_t seed, unsigned promoted)
{
    static const char *const tables[] = {"data", "orders", "accounts"};
    uint32_t id = database_id(world, promoted);
    if (replication_replica_count(world, id) != DATABASES - 1 ||
        replication_lag(world, id).bytes != 0)
        fail_msg("seed %u: %u follow d%u, %u bytes behind", (unsigned)seed,
                 replication_replica_count(world, id), promoted,
                 (unsigned)replication_lag(world, id).bytes);
    for (unsigned i = 0; i < DATABASES; i++) {
        assert_ledger_matches_log(world, seed, database_id(world, i));
        for (unsigned t = 0; t < 3; t++) {
            int64_t missing_rows =
                rows_of(world, id, tables[t]) - rows_of(world, database_id(world, i), tables[t]);
            /* A binary log that is not synced may lose what the tables keep. */
            if (missing_rows != 0 && (missing_rows < 0 || safe || dialect == SQL_POSTGRES))
                fail_msg("seed %u: d%u has other rows in %s", (unsigned)seed, i, tables[t]);
        }
    }
    check_row_count(world, seed, id, "data", "rows");
    check_row_count(world, seed, id, "orders", "shop");
    if (safe)
        same(world, "world.acked_lost", 0);
}

static void no_commit_is_unaccounted_for(void **)
{
    int64_t acked = 0, lost = 0;
    for (uint64_t seed = first_seed; seed < first_seed + seed_count; seed++) {
        struct world *world = plain_open(), *copy = plain_open();
        struct write_audit *audit = audit_start(world);
        build(world, seed);
        run_more_ms(world, 1000);
        try(world, "dump d0 to=vault");
        try(world, "base-backup d0");
        for (unsigned i = 0; i < FAULTS; i++) {
            /* The delay is often so short that the previous fault is still in effect, and rarely
             * longer than all timeouts. */
            run_more_ms(world, draw(draw(3) == 0 ? 150 : draw(25) == 0 ? 70000 : 3000));
            plain_check(world);
            break_something(world);
            assert_dead_processes_hold_nothing(world);
            plain_check(world);
            for (unsigned d = 0; d < DATABASES; d++)
                assert_ledger_matches_log(world, seed, database_id(world, d));
        }
        unsigned preferred_primary = (unsigned)draw(DATABASES);
        world_copy(copy, world);
        unsigned promoted = recover_from_faults(world, preferred_primary);
        recover_from_faults(copy, preferred_primary);
        plain_check(world);
        if (trace_digest(world) != trace_digest(copy))
            fail_msg("seed %u: a copy goes another way", (unsigned)seed);
        account(world, seed, promoted);
        audit_against_log(world, audit, database_id(world, promoted));
        acked += plain_metric(world, "rows.acked");
        lost += plain_metric(world, "rows.acked_lost");
        assert_nothing_leaks(world);
        plain_close(world);
        plain_close(copy);
    }
    print_message("%lld rows acked, %lld of them lost\n", (long long)acked, (long long)lost);
    assert_true(seed_count < MANY || (lost > 0 && lost < acked));
}

int main(int argc, char **argv)
{
    parse_seed_arguments(argc, argv);
    const struct CMUnitTest tests[] = {cmocka_unit_test(no_commit_is_unaccounted_for)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
