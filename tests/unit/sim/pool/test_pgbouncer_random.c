/*
 * Property tests on random worlds with PgBouncer. Whatever happens to it, its clients or the
 * database, no commit is lost, no connection leaks, and all clients are served again.
 *
 * Usage: test_pgbouncer_random [COUNT [FIRST]] runs COUNT seeds starting at FIRST.
 */
#define SEEDS 16
#include "tests/unit/fixtures/leak_checks.h"
#include "tests/unit/fixtures/random_faults.h"

static void build(struct world *world, uint64_t seed)
{
    static const char *const modes[] = {"transaction", "transaction", "session", "statement"};
    random_state = seed;
    say(world, "seed %u", (unsigned)seed);
    say(world, "machine app-1");
    say(world, "machine pooler-1");
    say(world, "machine db-1");
    say(world, "add postgres db on db-1 max_connections=%u", 6 + (unsigned)draw(30));
    say(world,
        "add pgbouncer bouncer on pooler-1 to=db pool_mode=%s default_pool_size=%u "
        "max_client_conn=%u "
        "query_wait_timeout=2 server_login_retry=1 server_lifetime=5 server_check_delay=0.5 "
        "server_connect_timeout=2 min_pool_size=%u",
        ONE_OF(modes), 1 + (unsigned)draw(8), 12 + (unsigned)draw(20), (unsigned)draw(3));
    say(world, "add client adds on app-1 to=bouncer op=insert rate=60/s pool=%s socketTimeout=3s",
        draw(2) ? "hikari" : "no");
    say(world, "add client moves on app-1 to=bouncer op=transfer keys=9 rate=20/s "
               "in_transaction=20ms connections=4 timeout=300ms");
}

static void every_connection_is_returned(void **)
{
    static const char *const faults[] = {"kill bouncer",
                                         "start bouncer",
                                         "restart bouncer",
                                         "pause bouncer for 1s",
                                         "power-cut pooler-1",
                                         "power-on pooler-1",
                                         "stop db",
                                         "start db",
                                         "restart db",
                                         "kill-backend db",
                                         "pause db for 1s",
                                         "cut pooler-1 db-1",
                                         "cut app-1 pooler-1",
                                         "heal all",
                                         "restart moves",
                                         "restart adds",
                                         "lock-table db for 3s",
                                         "tell bouncer PAUSE",
                                         "tell bouncer RESUME",
                                         "tell bouncer RECONNECT",
                                         "tell bouncer SHOW CLIENTS",
                                         "tell bouncer SHOW SERVERS",
                                         "set bouncer default_pool_size=1",
                                         "set bouncer pool_mode=session",
                                         "set bouncer pool_mode=transaction"};
    static const char *const recoveries[] = {
        "power-on pooler-1",
        "heal all",
        "restart db" /* clears the sessions of a pooler that lost power */,
        "start bouncer",
        "tell bouncer RESUME",
        "set bouncer pool_mode=transaction default_pool_size=3",
        "stop moves",
        "stop adds"};
    for (uint64_t seed = first_seed; seed < first_seed + seed_count; seed++) {
        struct world *world = plain_open();
        build(world, seed);
        for (unsigned i = 0; i < 20; i++) {
            run_more_ms(world, 1 + draw(1500));
            plain_try(world, ONE_OF(faults)); /* Some do not apply in the current state. */
            assert_dead_processes_hold_nothing(world);
        }
        run_more_ms(world, 4000);
        for (unsigned i = 0; i < sizeof recoveries / sizeof *recoveries; i++)
            plain_try(world, recoveries[i]);
        run_more_ms(world, 60000);
        /* After a failed login, the next client is rejected and makes PgBouncer retry. */
        plain_say(world, "add client late on app-1 to=bouncer op=insert connections=1 "
                         "rate=max count=50 retry=unlimited");
        run_more_ms(world, 3000);
        if (plain_metric(world, "late.acked") != 50)
            fail_msg("seed %u: a new client is not served", (unsigned)seed);
        plain_check(world);
        same(world, "bouncer.sv_active", 0);
        same(world, "bouncer.cl_waiting", 0);
        same(world, "adds.acked_lost", 0);
        same(world, "moves.acked_lost", 0);
        assert_nothing_leaks(world);
        plain_close(world);
    }
}

int main(int count, char **words)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(every_connection_is_returned)};
    parse_seed_arguments(count, words);
    return cmocka_run_group_tests(tests, NULL, NULL);
}
