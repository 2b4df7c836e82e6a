/*
 * Tests standbys and backups of SQL databases in cases that the measurements in tests/truth/db do
 * not cover.
 */
#include "tests/unit/fixtures/plain_world.h"

#include "sim/sql/backup.h"
#include "sim/sql/sql.h"

/* Opens `db` on machine a with 100 inserts/s. The machines b, c and vault are empty. */
static struct world *open_database_world(const char *kind_and_name, const char *settings)
{
    char line[200];
    struct world *world = plain_open();
    for (const char *const *name = (const char *const[]){"app", "a", "b", "c", "vault", NULL};
         *name != NULL; name++) {
        snprintf(line, sizeof line, "machine %s", *name);
        plain_say(world, line);
    }
    snprintf(line, sizeof line, "add %s on a %s", kind_and_name, settings);
    plain_say(world, line);
    plain_say(world, "add client w on app to=db op=insert rate=100/s arrival=constant timeout=1h "
                     "maximumPoolSize=4");
    return world;
}

static void run_command_and_wait(struct world *world, const char *line, uint64_t ms)
{
    plain_say(world, line);
    run_more_ms(world, ms);
    plain_check(world);
}

static uint64_t rows(struct world *world, const char *name)
{
    return sql_table_of(world, component_find(world, name), 0).rows;
}

static bool logged(struct world *world, const char *name, const char *text)
{
    struct log_line line;
    for (uint32_t i = 0; component_log_line(world, component_find(world, name), i, &line); i++)
        if (strstr(line.words, text) != NULL)
            return true;
    return false;
}

static bool is_committing(struct world *world)
{
    int64_t before = plain_metric(world, "w.acked");
    run_more_ms(world, 500);
    return plain_metric(world, "w.acked") > before;
}

static void a_new_standby_stays_down_until_it_has_a_base_copy(void **)
{
    struct world *world = open_database_world("postgres db", "");
    run_command_and_wait(world, "cut a b", 3000);
    run_command_and_wait(world, "add postgres copy on b replicaof=db", 1000);
    same(world, "copy.up", 0);
    assert_int_equal(plain_try(world, "promote copy").id, ERROR_COPY_NOT_READY);
    run_command_and_wait(world, "heal all", 8000);
    run_command_and_wait(world, "set w rate=0/s", 100);
    same(world, "db.replicas", 1);
    assert_int_equal(rows(world, "copy"), plain_metric(world, "w.acked"));
    run_command_and_wait(world, "add client wrong on app to=copy op=insert rate=10/s", 1000);
    same(world, "wrong.acked", 0);
    between(world, "wrong.sql_errors", 1, 30);
    plain_close(world);
}

static void commits_wait_for_first_or_any_synchronous_standby(void **)
{
    struct world *world =
        open_database_world("postgres db", "synchronous_standby_names=\"FIRST 1 (x, y)\"");
    plain_say(world, "add postgres x on b replicaof=db");
    run_command_and_wait(world, "add postgres y on c replicaof=db", 1000);
    run_command_and_wait(world, "cut a b", 100);
    assert_false(is_committing(world));
    run_command_and_wait(world, "set db synchronous_standby_names=\"ANY 1 (x, y)\"", 0);
    assert_true(is_committing(world));
    run_command_and_wait(world, "set db synchronous_standby_names=x,y", 100);
    assert_false(is_committing(world));
    run_more_ms(world, 61000); /* wal_sender_timeout */
    assert_true(is_committing(world));
    run_command_and_wait(world, "set db synchronous_standby_names=\"ANY 2 (*)\"", 100);
    assert_false(is_committing(world));
    run_command_and_wait(world, "heal all", 20000);
    assert_true(is_committing(world));
    assert_int_equal(plain_try(world, "set db synchronous_standby_names=\"ANY (x\"").id,
                     ERROR_NOT_A_CHOICE);
    assert_int_equal(plain_try(world, "set db replicaof=w").id, ERROR_COPY_OTHER_KIND);
    plain_close(world);
}

static void a_standby_follows_the_promoted_one(void **)
{
    struct world *world = open_database_world("mysql db", "");
    plain_say(world, "add mysql x on b replicaof=db");
    run_command_and_wait(world, "add mysql y on c replicaof=db", 1000);
    run_command_and_wait(world, "cut a c", 1000);
    run_command_and_wait(world, "destroy a", 100);
    plain_say(world, "promote x");
    plain_say(world, "set w to=x");
    run_command_and_wait(world, "set y replicaof=x", 1000);
    same(world, "x.replicas", 1);
    between(world, "y.replication_lag", 0, 20 * MS_NS);
    same(world, "w.acked_lost", 0);
    assert_int_equal(plain_try(world, "promote x").id, ERROR_COPY_NO_STANDBY);
    plain_close(world);
}

static void postgres_stops_only_once_its_standby_has_caught_up(void **)
{
    struct world *world = open_database_world("postgres db", "");
    run_command_and_wait(world, "add postgres copy on b replicaof=db", 1000);
    run_command_and_wait(world, "cut a b", 1000);
    run_command_and_wait(world, "stop db", 3000);
    assert_int_equal(plain_try(world, "start db").id, ERROR_IS_UP);
    run_command_and_wait(world, "heal all", 5000);
    assert_true(logged(world, "db", "database system is shut down"));
    plain_say(world, "promote copy");
    run_command_and_wait(world, "set w to=copy", 100);
    same(world, "w.acked_lost", 0);
    plain_close(world);
}

static void mariadb_without_a_binary_log_has_no_replica(void **)
{
    struct world *world = open_database_world("mariadb db", "");
    run_command_and_wait(world, "add mariadb copy on b replicaof=db", 2000);
    assert_true(logged(world, "copy", "Binary log is not open"));
    assert_int_equal(rows(world, "copy"), 0);
    plain_close(world);
}

static void only_a_slot_keeps_the_log_for_a_standby_that_is_away(void **)
{
    for (int has_slot = 0; has_slot < 2; has_slot++) {
        struct world *world = open_database_world("postgres db", "max_wal_size=32MB");
        uint32_t db = component_find(world, "db");
        run_command_and_wait(world, "add postgres db-2 on b replicaof=db", 100);
        if (has_slot) {
            assert_int_equal(replication_slot_create(world, db, "db_2"), SLOT_OK);
            assert_int_equal(replication_slot_drop(world, db, "db_2"), SLOT_ACTIVE);
        }
        plain_say(world, "kill db-2");
        run_command_and_wait(
            world, "add client big on a to=db op=update value=1MB rate=20/s arrival=constant",
            3000);
        plain_say(world, "set big rate=0/s");
        run_command_and_wait(world, "start db-2", 8000);
        same(world, "db.replicas", has_slot);
        assert_int_equal(logged(world, "db-2", "has already been removed"), !has_slot);
        between(world, "db.slot_wal", 0, 1000);
        plain_close(world);
    }
}

static void a_restore_skips_an_incomplete_dump(void **)
{
    struct world *world = open_database_world("postgres db", "");
    run_command_and_wait(world, "add postgres copy on b replicaof=db", 1000);
    assert_int_equal(plain_try(world, "restore db from=dump").id, ERROR_COPY_NONE);
    run_command_and_wait(world, "dump db to=vault", 1000);
    plain_say(world, "fill-disk vault");
    run_command_and_wait(world, "dump db to=vault", 1000);
    assert_true(logged(world, "db", "No space left on device"));
    run_command_and_wait(world, "set w rate=0/s", 100);
    assert_int_equal(plain_try(world, "restore copy from=dump").id, ERROR_COPY_IS_STANDBY);
    assert_string_equal(plain_answer(world, "restore db from=dump"),
                        "vault:db-2s.sql: unexpected end of file\nvault:db-1s.sql -> 00:01.000");
    same(world, "db.up", 0);
    assert_int_equal(plain_try(world, "restore db from=dump").id, ERROR_COPY_RESTORES);
    run_more_ms(world, 6000);
    between(world, "w.acked_lost", 199, 201);
    assert_int_equal(rows(world, "copy"), rows(world, "db"));
    plain_say(world, "destroy vault");
    plain_say(world, "power-on vault");
    assert_int_equal(plain_try(world, "restore db from=dump").id, ERROR_COPY_NONE);
    plain_close(world);
}

static void a_dump_outlives_its_database(void **)
{
    struct world *world = open_database_world("mysql db", "");
    run_more_ms(world, 2000);
    run_command_and_wait(world, "dump db to=vault", 1000);
    plain_say(world, "add mysql new on b");
    plain_say(world, "set w to=new rate=0/s");
    run_command_and_wait(world, "remove db", 100);
    run_command_and_wait(world, "restore new from=dump on=vault", 1000);
    assert_in_range(rows(world, "new"), 199, 201);
    between(world, "w.acked_lost", 99, 101);
    plain_close(world);
}

static void a_backup_is_limited_by_the_links_bandwidth(void **)
{
    struct world *world = open_database_world("postgres db", "");
    run_command_and_wait(world, "link a vault bandwidth=80Kbit", 5000);
    run_command_and_wait(world, "dump db to=vault", 7000); /* 80 KB */
    assert_int_equal(plain_try(world, "restore db from=dump").id, ERROR_COPY_NONE);
    run_more_ms(world, 2000);
    run_command_and_wait(world, "restore db from=dump", 7000);
    same(world, "db.up", 0);
    run_command_and_wait(world, "power-cut vault", 2000);
    assert_true(logged(world, "db", "pg_restore: error"));
    same(world, "db.up", 1);
    same(world, "w.acked_lost", 0);
    plain_close(world);
}

static void archive_timeout_bounds_the_loss(void **)
{
    struct world *world =
        open_database_world("postgres db", "archive_mode=on archive_to=vault archive_timeout=5s");
    run_command_and_wait(world, "base-backup db", 18000);
    assert_int_equal(backup_archiver_stats(world, component_find(world, "db")).archived, 3);
    run_command_and_wait(world, "set w rate=0/s", 100);
    plain_say(world, "destroy a");
    plain_say(world, "power-on a");
    run_command_and_wait(world, "restore db from=archive until=7s", 3000);
    between(world, "w.acked_lost", 1099, 1101);
    run_command_and_wait(world, "restore db from=archive",
                         3000); /* The first restore went too far back. */
    between(world, "w.acked_lost", 299, 301);
    plain_close(world);
}

static void nightly_dumps_share_their_rows_and_rotate(void **)
{
    struct world *world = open_database_world("postgres db", "");
    run_command_and_wait(world, "set w rate=1000/s", 5000);
    run_command_and_wait(world, "set w rate=0/s", 100);
    run_command_and_wait(world, "dump db to=vault", 500);
    uint64_t before = world->region.arena_live;
    for (int i = 0; i < 300; i++)
        run_command_and_wait(world, "dump db to=vault", 200);
    assert_in_range(world->region.arena_live, 0, before + 100000);
    assert_int_equal(plain_try(world, "restore db from=dump until=50s").id, ERROR_COPY_NONE);
    plain_say(world, "restore db from=dump until=60s");
    plain_close(world);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_new_standby_stays_down_until_it_has_a_base_copy),
        cmocka_unit_test(commits_wait_for_first_or_any_synchronous_standby),
        cmocka_unit_test(a_standby_follows_the_promoted_one),
        cmocka_unit_test(postgres_stops_only_once_its_standby_has_caught_up),
        cmocka_unit_test(mariadb_without_a_binary_log_has_no_replica),
        cmocka_unit_test(only_a_slot_keeps_the_log_for_a_standby_that_is_away),
        cmocka_unit_test(a_restore_skips_an_incomplete_dump),
        cmocka_unit_test(a_dump_outlives_its_database),
        cmocka_unit_test(a_backup_is_limited_by_the_links_bandwidth),
        cmocka_unit_test(archive_timeout_bounds_the_loss),
        cmocka_unit_test(nightly_dumps_share_their_rows_and_rotate),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
