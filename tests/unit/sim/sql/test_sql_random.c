/*
 * Property tests on one database with a random dialect, settings and faults.
 *
 * A fault loses exactly the commits that were reported as at risk. With safe settings, only a lost
 * disk loses any. In the end, the table has every insert that the ledger expects.
 *
 * Usage: test_sql_random [COUNT [FIRST]] runs COUNT seeds starting at FIRST. With a single seed, it
 * prints the commands.
 */
/* Tier: ci, costly. */
#define SEEDS 24
#include "tests/unit/fixtures/leak_checks.h"
#include "tests/unit/fixtures/random_faults.h"

#include "sim/sql/sql.h"

#define FAULTS 14

static bool is_safe, postgres;

static void build(struct world *world, uint64_t seed)
{
    static const char *const disks[] = {"ssd", "hdd", "nvme"}, *const pools[] = {"hikari", "no"};
    static const char *const values[] = {"100B", "100B", "30KB"};
    random_state = seed;
    is_safe = seed % 2 != 0;
    postgres = seed % 3 == 0;
    say(world, "seed %u", (unsigned)seed);
    say(world, "machine app-1");
    say(world, "machine db-1 disk=%s dirty_expire=2s dirty_writeback=1s", ONE_OF(disks));
    if (postgres)
        say(world,
            "add postgres db on db-1 max_wal_size=4MB checkpoint_timeout=3 lock_timeout=500");
    else
        say(world,
            "add %s db on db-1 log_bin=%s sync_binlog=1 innodb_log_file_size=2M wait_timeout=2",
            seed % 3 == 1 ? "mysql" : "mariadb", draw(2) ? "yes" : "no");
    say(world, "add client adds on app-1 to=db op=insert table=orders rate=%u/s value=%s pool=%s",
        20 + (unsigned)draw(200), ONE_OF(values), ONE_OF(pools));
    say(world, "add client moves on app-1 to=db op=transfer keys=9 rate=30/s in_transaction=3ms "
               "maximumPoolSize=4 socketTimeout=2s retry=2");
    say(world, "add client reads on app-1 to=db op=select keys=9 rate=30/s query_time=20ms");
}

static void try_command(struct world *world, const char *line)
{
    if (plain_try(world, line).id == ERROR_NONE && seed_count == 1)
        print_message("at %.3f s %s\n", (double)world->now_ns / 1e9, line);
}

static int64_t lost(struct world *world)
{
    return plain_metric(world, "adds.acked_lost") + plain_metric(world, "moves.acked_lost");
}

static int64_t inject_crash(struct world *world, uint64_t seed)
{
    static const char *const crashes[][2] = {{"kill db", "db.at_risk_kill"},
                                             {"power-cut db-1", "db.at_risk_power"},
                                             {"destroy db-1", "db.at_risk_disk"}};
    const char *const *chosen = crashes[!is_safe && draw(8) == 0 ? 2 : draw(2)];
    const int64_t before = lost(world), at_risk = plain_metric(world, chosen[1]);
    try_command(world, chosen[0]);
    if (lost(world) - before != at_risk)
        fail_msg("seed %u: %s took %lld, and %lld were at risk", (unsigned)seed, chosen[0],
                 (long long)(lost(world) - before), (long long)at_risk);
    return at_risk;
}

/* Injects a random fault. Some do not apply in the current state or to this dialect. */
static void break_something(struct world *world)
{
    static const char *const lines[] = {"stop db",
                                        "stop db smart",
                                        "stop db immediate",
                                        "restart db",
                                        "kill-backend db",
                                        "pause db for 1s",
                                        "fill-disk db-1",
                                        "free-disk db-1",
                                        "fail-disk db-1",
                                        "mend-disk db-1",
                                        "cut app-1 db-1",
                                        "heal all",
                                        "restart moves",
                                        "alter-table db",
                                        "long-transaction db op=update key=1 for 2s",
                                        "set db statement_timeout=15",
                                        "set db max_connections=12",
                                        "set db-1 disk-speed=10%"};
    static const char *const unsafe_settings[] = {"set db synchronous_commit=off",
                                                  "set db fsync=off",
                                                  "set db fsync=on",
                                                  "set db sync_binlog=0",
                                                  "set db sync_binlog=7",
                                                  "set db innodb_flush_log_at_trx_commit=0",
                                                  "set db innodb_flush_log_at_trx_commit=1",
                                                  "set db innodb_flush_log_at_trx_commit=2",
                                                  "set db innodb_log_writer_threads=off"};
    for (unsigned i = 0; i < 2 && !is_safe; i++)
        try_command(world, ONE_OF(unsafe_settings));
    try_command(world, ONE_OF(lines));
}

static void repair_and_start(struct world *world)
{
    static const char *const lines[] = {"power-on db-1", "free-disk db-1", "mend-disk db-1",
                                        "heal all",      "resume db",      "start db"};
    for (unsigned i = 0; i < sizeof lines / sizeof lines[0]; i++)
        try_command(world, lines[i]);
}

static void recover_from_faults(struct world *world)
{
    repair_and_start(world);
    plain_say(world, "set adds rate=0/s");
    plain_say(world, "set moves rate=0/s");
    plain_say(world, "set reads rate=0/s");
    run_more_ms(world, 130000);
    try_command(world, "stop db");
    run_more_ms(world, 5000);
    plain_say(world, "start db");
    run_more_ms(world, 30000);
}

static void account(struct world *world, uint64_t seed)
{
    const uint32_t db = component_find(world, "db"), adds = component_find(world, "adds");
    uint64_t present = 0;
    for (uint64_t write = 1; write <= world->writes; write++) {
        struct ledger_life write_state;
        assert_true(ledger_of(world, write, &write_state));
        present += write_state.client == adds && write_state.state == WRITE_THERE;
        if (write_state.outcome == LEDGER_ACKED && write_state.state == WRITE_UNKNOWN)
            fail_msg("seed %u: #%u was acked, and never came", (unsigned)seed, (unsigned)write);
    }
    assert_int_equal(sql_table_of(world, db, sql_table_find(world, "orders")).rows, present);
    assert_int_equal(plain_metric(world, "adds.acked") - plain_metric(world, "adds.acked_lost") +
                         plain_metric(world, "adds.unacked_kept"),
                     present);
    if (is_safe && lost(world) != 0)
        fail_msg("seed %u: safe settings lost %lld", (unsigned)seed, (long long)lost(world));
    same(world, "db.up", 1);
    same(world, "db.active", 0);
    same(world, "db.waiting", 0);
    same(world, "db.idle_in_transaction", 0);
    same(world, "db.at_risk_power", 0);
    same(world, "adds.unreachable", 0);
}

static void every_commit_is_accounted_for(void **)
{
    int64_t total_lost = 0;
    for (uint64_t seed = first_seed; seed < first_seed + seed_count; seed++) {
        struct world *world = plain_open(), *copy = plain_open();
        build(world, seed);
        for (unsigned i = 0; i < FAULTS; i++) {
            plain_run(world, world->now_ns + draw(draw(4) == 0 ? 20000 : 3000000) * US_NS);
            if (draw(4) == 0)
                total_lost += inject_crash(world, seed);
            else
                break_something(world);
            plain_check(world);
            assert_dead_processes_hold_nothing(world);
            if (draw(2) == 0)
                repair_and_start(world);
        }
        world_copy(copy, world);
        recover_from_faults(world);
        recover_from_faults(copy);
        if (trace_digest(world) != trace_digest(copy))
            fail_msg("seed %u: a copy goes another way", (unsigned)seed);
        account(world, seed);
        plain_say(world, "remove db");
        run_more_ms(world, 1000);
        plain_check(world);
        assert_nothing_leaks(world);
        plain_close(world);
        plain_close(copy);
    }
    if (seed_count >= SEEDS)
        assert_true(total_lost > 100);
}

int main(int argc, char **argv)
{
    parse_seed_arguments(argc, argv);
    const struct CMUnitTest tests[] = {cmocka_unit_test(every_commit_is_accounted_for)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
