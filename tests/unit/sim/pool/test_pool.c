/*
 * Tests clients and workers that use a database: the driver, the connection pool and their
 * messages.
 */
#include "tests/unit/fixtures/plain_world.h"

#include "sim/pool/view.h"

static struct world *open_with_database(const char *database)
{
    struct world *world = plain_open();
    plain_say(world, "network latency=1ms");
    plain_say(world, "machine db-1");
    plain_say(world, "machine db-2");
    plain_say(world, "machine app-1");
    plain_say(world, database);
    plain_run_ms(world, 1000);
    return world;
}

static void close_pool_world(struct world *world)
{
    plain_check(world);
    plain_close(world);
}

static void assert_contains(const char *text, const char *expected)
{
    if (strstr(text, expected) == NULL)
        fail_msg("no \"%s\" in:\n%s", expected, text);
}

static void logged(struct world *world, const char *name, const char *expected)
{
    static char log_text[32768];
    struct text text = TEXT(log_text);
    text_clear(&text);
    component_log_add(world, component_find(world, name), &text, COMPONENT_LOG_LINES);
    assert_contains(log_text, expected);
}

static void assert_reported(struct world *world, const char *name, const char *expected)
{
    struct text text = TEXT((char[4096]){0});
    pools_report_errors(world, component_find(world, name), &text, LANGUAGE_EN);
    assert_contains(text.at, expected);
}

/* --- The driver ------------------------------------------------------------------------------- */

static void a_client_without_op_writes_on_its_own_connections(void **)
{
    struct world *world = open_with_database("add mysql db on db-1");
    plain_say(world, "add client c on app-1 to=db rate=max connections=4 count=100");
    run_more_ms(world, 2000);
    same(world, "c.acked", 100);
    same(world, "db.commits", 100);
    same(world, "db.connections", 4);
    same(world, "c.connections", 4);
    plain_say(world, "destroy db-1");
    same(world, "c.acked_lost", 100);
    close_pool_world(world);
}

static void each_statement_of_a_transaction_is_a_round_trip(void **)
{
    struct world *world = open_with_database("add postgres db on db-1 fsync=off");
    plain_say(world, "add client one on app-1 to=db op=update rate=max");
    plain_say(world, "add client two on app-1 to=db op=update rate=max autocommit=no");
    plain_say(world, "add client three on app-1 to=db op=transfer rate=max");
    plain_say(world, "add client slow on app-1 to=db op=transfer rate=max query_time=10ms "
                     "in_transaction=100ms");
    run_more_ms(world, 1000);
    between(world, "one.latency_p50", 2000000, 3000000);
    between(world, "two.latency_p50", 4000000, 5000000);
    between(world, "three.latency_p50", 6000000, 7200000);
    between(world, "slow.latency_p50", 125000000, 130000000);
    close_pool_world(world);
}

static void transfers_deadlock_and_continue(void **)
{
    struct world *world = open_with_database("add mysql db on db-1");
    plain_say(world, "add client c on app-1 to=db op=transfer keys=2 rate=max connections=4 "
                     "count=200 pool=hikari");
    run_more_ms(world, 5000);
    between(world, "c.deadlocks", 1, 199);
    same(world, "c.refused", plain_metric(world, "c.deadlocks"));
    same(world, "c.acked", 200 - plain_metric(world, "c.refused"));
    same(world, "db.idle_in_transaction", 0);
    assert_reported(world, "c", "1213   Deadlock found when trying to get lock");
    assert_reported(world, "db", "1213");
    close_pool_world(world);
}

static void the_report_agrees_with_the_counters(void **)
{
    struct world *world = open_with_database("add mysql db on db-1");
    plain_say(world, "add server api on app-1 calls=db query_time=5s calls_timeout=2s");
    plain_say(world,
              "add client web on db-2 to=api op=http rate=max connections=3 count=6 timeout=9s");
    run_more_ms(world, 3000);
    plain_say(world, "kill db");
    run_more_ms(world, 500);
    same(world, "api.sql_errors", 3);
    assert_reported(world, "api", "3  2013");
    assert_reported(world, "api", "3  db: timed out");
    assert_reported(world, "web", "3  api: HTTP 504");
    assert_reported(world, "web", "3  api: HTTP 502");
    close_pool_world(world);
}

static void only_libpq_appends_to_a_pgbouncer_error_message(void **)
{
    struct world *world = open_with_database("add postgres db on db-1");
    plain_say(world, "add pgbouncer b on db-1 to=db default_pool_size=1 query_wait_timeout=1");
    plain_say(world, "add server holder on app-1 calls=b maximumPoolSize=1");
    run_more_ms(world, 500);
    plain_say(world, "add client java on app-1 to=b rate=max count=1 timeout=9s pool=plain");
    plain_say(world, "add client own on app-1 to=b rate=max count=1 timeout=9s");
    run_more_ms(world, 3000);
    assert_reported(world, "java", "query_wait_timeout\n");
    assert_reported(world, "own", "query_wait_timeout server closed the connection unexpectedly");
    close_pool_world(world);
}

static void idling_beyond_wait_timeout_is_reported(void **)
{
    struct world *world = open_with_database("add mysql db on db-1 wait_timeout=3");
    plain_say(world, "add client own on app-1 to=db rate=max think=5s count=2");
    plain_say(world, "add client plain on app-1 to=db rate=max think=5s count=2 pool=plain");
    plain_say(world, "add client tests on app-1 to=db rate=max think=5s count=2 pool=hikari");
    run_more_ms(world, 6000);
    assert_reported(world, "own",
                    "4031   The client was disconnected by the server because of inact");
    logged(world, "plain", "CommunicationsException: The client was disconnected by the server");
    assert_reported(world, "tests", "No failed calls or database errors.");
    logged(world, "tests", "Possibly consider using a shorter maxLifetime value.");
    close_pool_world(world);
}

static void a_write_is_read_back_from_the_standby(void **)
{
    struct world *world =
        open_with_database("add postgres db on db-1 synchronous_standby_names=copy");
    plain_say(world, "link db-1 db-2 latency=20ms");
    plain_say(world, "add postgres copy on db-2 replicaof=db");
    run_more_ms(world, 2000);
    plain_say(world, "add client early on app-1 to=db rate=10/s count=20 arrival=constant "
                     "read_from=copy synchronous_commit=local");
    plain_say(world, "add client late on app-1 to=db rate=10/s count=20 arrival=constant "
                     "read_from=copy synchronous_commit=remote_apply");
    run_more_ms(world, 3000);
    same(world, "early.stale", 20);
    same(world, "late.acked", 20);
    same(world, "late.stale", 0);
    close_pool_world(world);
}

/* --- The pool --------------------------------------------------------------------------------- */

static void durations_below_the_minimum_are_ignored(void **)
{
    struct world *world = open_with_database("add mysql db on db-1 wait_timeout=45");
    plain_say(world, "add client kept on app-1 to=db rate=max think=70s keepaliveTime=30s");
    plain_say(world, "add client eager on app-1 to=db rate=max think=70s keepaliveTime=29s");
    plain_say(world, "add client young on app-1 to=db count=1 maxLifetime=30s keepaliveTime=30s");
    plain_say(world, "add client short on app-1 to=db count=1 maxLifetime=29s idleTimeout=1min "
                     "connection_leak=100% leakDetectionThreshold=1999");
    run_more_ms(world, 40000);
    same(world, "young.connects", 20);
    same(world, "short.connects", 10);
    logged(world, "young", "keepaliveTime is greater than or equal to maxLifetime, disabling it.");
    logged(world, "short", "maxLifetime is less than 30000ms, setting to default 1800000ms.");
    logged(world, "short", "leakDetectionThreshold is less than 2000ms or more than maxLifetime");
    logged(world, "short", "idleTimeout has been set but has no effect");
    run_more_ms(world, 35000);
    same(world, "kept.connects", 10);
    same(world, "kept.acked", 2);
    same(world, "eager.connects", 20);
    logged(world, "eager", "HikariPool-1 - keepaliveTime is less than 30000ms, disabling it.");
    close_pool_world(world);
}

static void an_idle_timeout_must_fit_between_its_limits(void **)
{
    static const struct {
        const char *command;
        int64_t idle_count;
    } cases[] = {{"set c idleTimeout=10s", 2},
                 {"set c idleTimeout=9s", 10},
                 {"set c idleTimeout=10s maxLifetime=0", 2}};
    for (unsigned i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct world *world = open_with_database("add postgres db on db-1");
        plain_say(world, "add client c on app-1 to=db count=1 pool=hikari");
        run_more_ms(world, 1000);
        plain_say(world, "set c minimumIdle=2");
        plain_say(world, cases[i].command);
        run_more_ms(world, 31000);
        same(world, "c.pool_idle", cases[i].idle_count);
        plain_say(world, "set c maxLifetime=5min idleTimeout=5min");
        logged(world, "c", "idleTimeout is close to or more than maxLifetime, disabling it.");
        close_pool_world(world);
    }
}

static void the_mariadb_driver_includes_the_connection_id(void **)
{
    struct world *world = open_with_database("add mariadb db on db-1 innodb_lock_wait_timeout=1");
    plain_say(world, "long-transaction db op=update key=0");
    plain_say(world,
              "add client c on app-1 to=db op=update keys=1 count=1 timeout=5s maximumPoolSize=1");
    run_more_ms(world, 3000);
    logged(world, "c", "java.sql.SQLException: (conn=1) Lock wait timeout exceeded");
    close_pool_world(world);
}

static void a_leak_is_logged_and_shown_in_the_pool_status(void **)
{
    struct world *world = open_with_database("add postgres db on db-1");
    struct pool_connection_status connection;
    uint32_t leaked = 0;
    plain_say(world, "add client c on app-1 to=db rate=max timeout=1min connection_leak=100% "
                     "connection-timeout=3000 leakDetectionThreshold=2s");
    run_more_ms(world, 4000);
    logged(world, "c", "Connection leak detection triggered for org.postgresql.jdbc.PgConnection@");
    logged(world, "c",
           "java.sql.SQLTransientConnectionException: HikariPool-1 - Connection is not available, "
           "request timed out after 3000ms (total=10, active=10, idle=0, waiting=0)");
    for (uint32_t at = 0;
         pool_connection_status(world, component_find(world, "c"), &at, &connection);)
        leaked += connection.state == POOL_CONN_LEAKED && connection.since_ns < 2 * SECOND_NS;
    assert_int_equal(leaked, 10);
    close_pool_world(world);
}

static void a_timeout_closes_only_an_unpooled_connection(void **)
{
    struct world *world = open_with_database("add postgres db on db-1");
    plain_say(world, "add client own on app-1 to=db rate=max count=1 in_transaction=2s");
    plain_say(world, "add client pooled on app-1 to=db rate=max count=1 in_transaction=2s "
                     "maximumPoolSize=1");
    run_more_ms(world, 1500);
    same(world, "own.connections", 0);
    same(world, "pooled.timed_out", 1);
    same(world, "pooled.pool_active", 1);
    run_more_ms(world, 1500);
    same(world, "own.unacked_kept", 0);
    same(world, "pooled.unacked_kept", 1);
    same(world, "pooled.pool_idle", 1);
    close_pool_world(world);
}

static void pool_size_rules_and_database_can_change_at_runtime(void **)
{
    struct world *world = open_with_database("add postgres db on db-1");
    plain_say(world, "add postgres other on db-2");
    plain_say(world, "add client c on app-1 to=db rate=200/s query_time=5ms maximumPoolSize=20");
    run_more_ms(world, 1000);
    same(world, "db.connections", 20);
    plain_say(world, "set c maximumPoolSize=5");
    run_more_ms(world, 100);
    same(world, "db.connections", 5);
    plain_say(world, "set c to=other");
    run_more_ms(world, 1000);
    same(world, "db.connections", 0);
    same(world, "other.connections", 5);
    int64_t before = plain_metric(world, "c.connects") - plain_metric(world, "c.sent");
    plain_say(world, "set c pool=no");
    run_more_ms(world, 1000);
    plain_say(world, "set c rate=0/s");
    run_more_ms(world, 100);
    same(world, "c.connects", before + plain_metric(world, "c.sent"));
    same(world, "other.connections", 0);
    same(world, "c.failed", 0);
    close_pool_world(world);
}

static void a_paused_pool_does_nothing_until_it_resumes(void **)
{
    struct world *world = open_with_database("add postgres db on db-1");
    plain_say(world, "add client c on app-1 to=db rate=max connections=2 count=2 timeout=1h "
                     "in_transaction=5s maximumPoolSize=1 connectionTimeout=2s");
    run_more_ms(world, 1000);
    plain_say(world, "pause c");
    run_more_ms(world, 60000);
    same(world, "c.pool_timeouts", 0);
    same(world, "db.idle_in_transaction", 1);
    plain_say(world, "resume c");
    run_more_ms(world, 100);
    same(world, "c.pool_timeouts", 1);
    same(world, "c.acked", 1);
    logged(world, "c", "Thread starvation or clock leap detected (housekeeper delta=1m900ms).");
    close_pool_world(world);
}

static void a_pool_larger_than_the_database_allows_gets_an_error(void **)
{
    struct world *world = open_with_database("add postgres db on db-1 max_connections=13");
    plain_say(world, "add client c on app-1 to=db rate=100/s maximumPoolSize=20");
    run_more_ms(world, 2000);
    same(world, "c.connections", 10);
    same(world, "c.failed", 0);
    assert_reported(world, "c", "53300  FATAL:  remaining connection slots are reserved");
    close_pool_world(world);
}

/* --- Workers and invalid settings ------------------------------------------------------------- */

static void a_worker_retries_a_message_until_its_row_is_written(void **)
{
    struct world *world = open_with_database("add postgres db on db-1");
    plain_say(world, "add rabbitmq jobs on db-2");
    plain_say(world, "add worker w on app-1 from=jobs threads=4 calls=db maximumPoolSize=2 "
                     "connectionTimeout=1s");
    plain_say(world, "add client c on app-1 to=jobs rate=50/s count=200");
    run_more_ms(world, 2000);
    plain_say(world, "kill db");
    run_more_ms(world, 3000);
    between(world, "w.pool_timeouts", 4, 12);
    same(world, "w.pool_pending", 4);
    logged(world, "w", "Caused by: org.postgresql.util.PSQLException: Connection to db-1:5432");
    plain_say(world, "start db");
    run_more_ms(world, 10000);
    same(world, "w.done", 200);
    plain_say(world, "remove w");
    run_more_ms(world, 100);
    same(world, "db.connections", 0);
    close_pool_world(world);
}

static void postgres_survives_the_oom_killer_and_mysql_does_not(void **)
{
    struct world *world = open_with_database("machine small ram=100MB");
    plain_say(world, "machine medium ram=382MB");
    plain_say(world, "add postgres db on small");
    plain_say(world, "add mysql my on medium");
    plain_say(world, "add client c on app-1 to=db rate=10/s maximumPoolSize=80");
    plain_say(world, "add client d on app-1 to=my rate=10/s maximumPoolSize=80");
    run_more_ms(world, 3000);
    logged(world, "db", "all server processes terminated; reinitializing");
    plain_say(world, "set c maximumPoolSize=20");
    run_more_ms(world, 10000);
    between(world, "small.oom_kills", 1, 2);
    same(world, "db.up", 1);
    same(world, "c.acked_lost", 0);
    same(world, "my.up", 0);
    close_pool_world(world);
}

static void lines_of_real_files_can_be_pasted(void **)
{
    struct world *world =
        open_with_database("add mariadb db on db-1 log-bin=/var/log/mysql/mariadb-bin");
    plain_say(world, "add mariadb copy on db-2 replicaof=db");
    plain_say(world, "add postgres quick on db-2 synchronous_commit=false");
    plain_say(world, "add client c on app-1 to=quick spring.datasource.hikari.maximum-pool-size=3 "
                     "synchronous_commit=OFF");
    run_more_ms(world, 2100);
    same(world, "db.replicas", 1);
    same(world, "quick.connections", 3);
    between(world, "quick.at_risk_power", 1, 1000);
    close_pool_world(world);
}

static void invalid_settings_are_rejected(void **)
{
    static const struct {
        const char *line;
        const struct error_code *error;
    } rows[] = {{"add client c on app-1 to=db op=set", ERROR_CLIENT_NO_STORE},
                {"add client c on app-1 to=cache op=select", ERROR_CLIENT_NO_STORE},
                {"add client c on app-1 to=cache maximumPoolSize=5", ERROR_CLIENT_NO_SQL},
                {"add client c on app-1 to=front op=select", ERROR_CLIENT_NO_STORE},
                {"add client c on app-1 to=db pipeline=4", ERROR_CLIENT_ONLY_STORE},
                {"add client c on app-1 to=db connectionTimeout=30", ERROR_POOL_TIMEOUT},
                {"add client c on app-1 to=db read_from=cache", ERROR_POOL_READ_FROM},
                {"add client c on app-1 to=db read_from=nobody", ERROR_NOTHING_NAMED},
                {"add client c on app-1 to=db synchronous_commit=off", ERROR_POOL_LEVEL},
                {"add client c on app-1 to=db connectTimeout=3000", ERROR_NONE}};
    struct world *world = open_with_database("add mysql db on db-1");
    plain_say(world, "add store cache on db-2");
    plain_say(world, "add balancer front on db-2 to=cache mode=tcp");
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++)
        if (plain_try(world, rows[i].line).id != rows[i].error)
            fail_msg("%s", rows[i].line);
    close_pool_world(world);
}

/* After changes and faults in any order, the gauges equal the sums over the connections, and
 * every request ends. */
static void the_gauges_stay_consistent_through_changes_and_faults(void **)
{
    static const char *const lines[] = {"set c pool=hikari",
                                        "set c pool=plain",
                                        "set c pool=no",
                                        "set c maximumPoolSize=2",
                                        "set c maximumPoolSize=8 minimumIdle=0",
                                        "set c to=other",
                                        "set c to=db",
                                        "set c read_from=other",
                                        "set c read_from=",
                                        "set c op=transfer",
                                        "set c op=select",
                                        "set c in_transaction=50ms",
                                        "set c in_transaction=0s",
                                        "set c socketTimeout=300ms",
                                        "set c maxLifetime=1s keepaliveTime=400ms",
                                        "set c connectionTimeout=300ms",
                                        "kill db",
                                        "start db",
                                        "start db",
                                        "stop db",
                                        "pause c",
                                        "resume c",
                                        "resume c",
                                        "kill c",
                                        "start c",
                                        "start c",
                                        "forget app-1 db-1",
                                        "set c rate=max",
                                        "set c rate=200/s"};
    for (uint64_t seed = 1; seed <= 6; seed++) {
        struct world *world = open_with_database("add postgres db on db-1");
        struct stream rng = stream_of(seed, "test", "lines");
        plain_say(world, "add mysql other on db-2");
        plain_say(world, "add client c on app-1 to=db op=update keys=20 rate=200/s retry=1");
        for (unsigned i = 0; i < 100; i++) {
            struct pool_connection_status connection;
            int64_t idle = 0, in_use = 0, connecting = 0;
            plain_try(world, lines[stream_below(&rng, sizeof lines / sizeof lines[0])]);
            run_more_ms(world, stream_below(&rng, 400));
            for (uint32_t at = 0;
                 pool_connection_status(world, component_find(world, "c"), &at, &connection);) {
                idle += connection.state == POOL_CONN_IDLE;
                in_use += connection.state > POOL_CONN_IDLE;
                connecting += connection.state == POOL_CONN_CONNECTING;
            }
            same(world, "c.pool_idle", idle);
            between(world, "c.pool_active", in_use, in_use + connecting);
        }
        plain_try(world, "resume c");
        plain_say(world, "set c rate=0/s");
        run_more_ms(world, 5000);
        same(world, "c.in_flight", 0);
        close_pool_world(world);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_client_without_op_writes_on_its_own_connections),
        cmocka_unit_test(each_statement_of_a_transaction_is_a_round_trip),
        cmocka_unit_test(transfers_deadlock_and_continue),
        cmocka_unit_test(the_report_agrees_with_the_counters),
        cmocka_unit_test(only_libpq_appends_to_a_pgbouncer_error_message),
        cmocka_unit_test(idling_beyond_wait_timeout_is_reported),
        cmocka_unit_test(a_write_is_read_back_from_the_standby),
        cmocka_unit_test(durations_below_the_minimum_are_ignored),
        cmocka_unit_test(an_idle_timeout_must_fit_between_its_limits),
        cmocka_unit_test(the_mariadb_driver_includes_the_connection_id),
        cmocka_unit_test(a_leak_is_logged_and_shown_in_the_pool_status),
        cmocka_unit_test(a_timeout_closes_only_an_unpooled_connection),
        cmocka_unit_test(pool_size_rules_and_database_can_change_at_runtime),
        cmocka_unit_test(a_paused_pool_does_nothing_until_it_resumes),
        cmocka_unit_test(a_pool_larger_than_the_database_allows_gets_an_error),
        cmocka_unit_test(a_worker_retries_a_message_until_its_row_is_written),
        cmocka_unit_test(postgres_survives_the_oom_killer_and_mysql_does_not),
        cmocka_unit_test(lines_of_real_files_can_be_pasted),
        cmocka_unit_test(invalid_settings_are_rejected),
        cmocka_unit_test(the_gauges_stay_consistent_through_changes_and_faults),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
