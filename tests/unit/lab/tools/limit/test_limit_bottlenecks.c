/*
 * Tests that a bottleneck is identified by raising its setting, that metrics are reported if no
 * setting helps, and recovery after an overload.
 */
/* Tier: ci, analysis, slow. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "lab/tools/limit/bottleneck_table.h"

static struct limit_search *search;

static const struct limit_result *found(const char *script, uint32_t max_bottlenecks,
                                        bool checks_recovery)
{
    const struct limit_options options = {.file = "test.lab",
                                          .max_bottlenecks = max_bottlenecks,
                                          .seeds = 1,
                                          .skip_recovery = !checks_recovery};
    struct limit_error error;
    search = limit_open(script, strlen(script), &options, &error);
    if (search == NULL)
        fail_msg("%s", error.message);
    while (limit_work(search, 100000))
        ;
    assert_int_equal(limit_result(search)->outcome, LIMIT_FOUND);
    return limit_result(search);
}

static int close_search(void **)
{
    limit_close(search);
    search = NULL;
    return 0;
}

/* Checks a bottleneck. `raised` lists the raised settings, such as "web.maxThreads=6 ...". */
static void assert_bottleneck(const struct limit_bottleneck *bottleneck, const char *raised,
                              const char *description)
{
    char buffer[512];
    struct text text = TEXT(buffer);
    text_clear(&text);
    for (const struct limit_change *change = bottleneck->fix.list;
         change < bottleneck->fix.list + bottleneck->fix.count; change++)
        text_add_template(&text, text.used ? " {0}.{1}={2}" : "{0}.{1}={2}",
                          (const char *const[4]){change->component, change->key, change->value});
    assert_string_equal(buffer, raised);
    assert_string_equal(bottleneck->description[LANGUAGE_EN], description);
    assert_true(bottleneck->description[LANGUAGE_KO][0]);
    assert_string_not_equal(bottleneck->description[LANGUAGE_KO],
                            bottleneck->description[LANGUAGE_EN]);
}

#define MACHINES "machine u\nmachine m1\nmachine m2\nmachine m3\n"
#define USERS    "add client users on u op=http arrival=constant "

static void threads_are_the_first_bottleneck_and_cores_the_next(void **)
{
    const struct limit_result *result =
        found(MACHINES "add server web on m1 maxThreads=3 service=25ms external=40ms\n" USERS
                       "to=web rate=40/s\n",
              2, false);
    assert_in_range(result->limit, 44, 47);
    assert_bottleneck(&result->bottlenecks[0], "web.maxThreads=6",
                      "the thread pool of web (maxThreads=3)");
    assert_string_equal(result->bottlenecks[0].description[LANGUAGE_KO],
                        "web의 스레드 풀(maxThreads=3)");
    assert_in_range(result->bottlenecks[0].limit, 75, 81);
    assert_non_null(strstr(result->bottlenecks[1].description[LANGUAGE_EN],
                           "CPU on m1 (cores=2; hosting web)"));
    assert_string_equal(limit_bottleneck_get_change(&result->bottlenecks[0])->id, "more-threads");
}

static void the_catalog_has_every_change_that_the_table_names(void **)
{
    for (const struct bottleneck_row *row = bottleneck_rows; row->key; row++)
        if (row->change)
            assert_non_null(catalog_find(row->change));
}

static void peers_are_raised_together_and_their_busy_threads_are_not_blamed(void **)
{
    const struct limit_result *result =
        found(MACHINES "add server w1 on m1 service=40ms maxThreads=5\n"
                       "add server w2 on m2 service=40ms maxThreads=5\n"
                       "add balancer lb on m3 to=w1,w2\n" USERS "to=lb rate=80/s\n",
              1, false);
    assert_in_range(result->limit, 95, 101);
    assert_bottleneck(&result->bottlenecks[0], "m1.cores=4 m2.cores=4",
                      "CPU on m1 and m2 (cores=2; hosting w1 and w2)");
}

static void lock_contention_is_reported_with_the_measured_code_path(void **)
{
    const struct limit_result *result =
        found(MACHINES "route buy \"lock stock; sleep 20ms; return sold-out\"\n"
                       "add server web on m1 stack=tomcat\n" USERS
                       "to=web route=buy rate=40/s connections=500\n",
              1, false);
    assert_in_range(result->limit, 47, 51);
    assert_bottleneck(&result->bottlenecks[0], "", "lock contention in the route buy");
    assert_int_equal(result->outcomes.count, 1);
    assert_string_equal(result->outcomes.list[0].name, "sold-out");
    assert_true(result->outcomes.list[0].runs > 200);
}

static void an_idle_peer_is_not_blamed(void **)
{
    const struct limit_result *result = found(
        MACHINES "add server idle on m1 service=40ms\nadd server web on m2 service=40ms\n" USERS
                 "to=web rate=40/s\n",
        1, false);
    assert_bottleneck(&result->bottlenecks[0], "m2.cores=4", "CPU on m2 (cores=2; hosting web)");
}

static void a_lightly_loaded_peer_is_not_blamed(void **)
{
    const struct limit_result *result =
        found(MACHINES "add server w1 on m1 service=40ms\nadd server w2 on m2 service=40ms\n"
                       "add balancer lb on m3 to=w1,w2 weights=1,9\n" USERS "to=lb rate=40/s\n",
              1, false);
    assert_bottleneck(&result->bottlenecks[0], "m2.cores=4", "CPU on m2 (cores=2; hosting w2)");
}

/* One thread completes 100 messages a second, whenever it commits their offsets. */
static void auto_commit_lag_is_not_a_growing_backlog(void **)
{
    const struct limit_result *result =
        found(MACHINES "add kafka k on m1\nadd worker job on m2 from=k work=10ms\n"
                       "add client orders on u to=k op=produce arrival=constant rate=20/s\n",
              1, true);
    assert_in_range(result->limit, 90, 102);
    assert_true(result->recovers_easily);
}

static void two_bottlenecks_at_the_same_load_are_both_named(void **)
{
    const struct limit_result *result = found(
        MACHINES "add server web on m1 service=40ms maxThreads=2\n" USERS "to=web rate=40/s\n", 1,
        false);
    assert_bottleneck(
        &result->bottlenecks[0], "web.maxThreads=4 m1.cores=4",
        "the thread pool of web (maxThreads=2), and CPU on m1 (cores=2; hosting web)");
}

static void a_pool_is_named_before_the_connection_limit_of_its_database(void **)
{
    const struct limit_result *result =
        found(MACHINES "add postgres db on m2 max_connections=9\n"
                       "add server web on m1 calls=db maximumPoolSize=3 query_time=50ms\n" USERS
                       "to=web rate=50/s\n",
              2, false);
    assert_in_range(result->limit, 55, 60);
    assert_bottleneck(&result->bottlenecks[0], "web.maximumPoolSize=6",
                      "the connection pool of web (maximumPoolSize=3)");
    assert_bottleneck(
        &result->bottlenecks[1], "db.max_connections=36 web.maximumPoolSize=12",
        "the connection limit of db (max_connections=9), and the connection pool of web "
        "(maximumPoolSize=6)");
}

static void a_network_card_can_be_the_bottleneck(void **)
{
    const struct limit_result *result =
        found(MACHINES "set m1 bandwidth=4Mbit\nadd server web on m1 response=10KB\n" USERS
                       "to=web rate=40/s\n",
              1, false);
    assert_in_range(result->limit, 44, 50);
    assert_bottleneck(&result->bottlenecks[0], "m1.bandwidth=8Mbit",
                      "network bandwidth on m1 (bandwidth=4Mbit; hosting web)");
}

/* No metric shows the link as saturated, so it is found by trying every setting that can be
 * raised. */
static void a_network_link_can_be_the_bottleneck(void **)
{
    const struct limit_result *result =
        found(MACHINES "network bandwidth=4Mbit\nadd server web on m1 response=10KB\n" USERS
                       "to=web rate=40/s\n",
              1, false);
    assert_bottleneck(&result->bottlenecks[0], "network.bandwidth=8Mbit",
                      "the network between the hosts (bandwidth=4Mbit)");
}

static void the_ports_of_a_balancer_can_be_the_bottleneck(void **)
{
    const struct limit_result *result = found(
        MACHINES "set m3 ip_local_port_range=\"5000 5099\"\nadd server web on m1 websocket=yes\n"
                 "add balancer lb on m3 to=web\nadd client crowd on u to=lb op=ws connections=50\n",
        1, false);
    assert_in_range(result->limit, 96, 100);
    assert_bottleneck(&result->bottlenecks[0], "m3.ip_local_port_range=1024 65535",
                      "ephemeral ports on m3 (ip_local_port_range=\"5000 5099\"; hosting lb)");
}

static void a_disk_can_be_the_bottleneck(void **)
{
    const struct limit_result *result =
        found(MACHINES "set m1 disk-bandwidth=200KB\n"
                       "add store cache on m1 appendonly=yes appendfsync=always\n"
                       "add client users on u to=cache value=4KB arrival=constant rate=40/s\n",
              1, false);
    assert_in_range(result->limit, 30, 50);
    assert_bottleneck(&result->bottlenecks[0], "m1.disk-bandwidth=800KB",
                      "disk throughput on m1 (disk-bandwidth=200KB; hosting cache)");
}

static void a_hot_row_has_no_setting(void **)
{
    const struct limit_result *result =
        found(MACHINES "add postgres db on m2\n"
                       "add server web on m1 calls=db calls_op=update calls_keys=1 autocommit=no "
                       "in_transaction=20ms\n" USERS "to=web rate=40/s\n",
              2, false);
    assert_in_range(result->limit, 40, 48);
    assert_int_equal(result->bottleneck_count, 1);
    assert_bottleneck(&result->bottlenecks[0], "", "row lock contention in db");
}

static void a_hot_row_waits_for_each_fsync(void **)
{
    const struct limit_result *result =
        found(MACHINES "set m2 fsync=20ms\nadd postgres db on m2\n"
                       "add server web on m1 calls=db calls_op=update calls_keys=1\n" USERS
                       "to=web rate=40/s\n",
              1, false);
    assert_bottleneck(
        &result->bottlenecks[0], "m2.fsync=5ms",
        "row lock contention in db, and fsync latency on m2 (fsync=20ms; hosting db)");
}

/* Setting calls_connections would put a limit on calls that had none. */
static void the_http_calls_of_spring_get_no_connection_limit(void **)
{
    const struct limit_result *result =
        found(MACHINES "add server api on m2 stack=webflux service=10us external=500ms\n"
                       "add server web on m1 stack=tomcat maxThreads=40 calls=api\n" USERS
                       "to=web rate=60/s connections=500 timeout=5s\n"
                       "goal users.latency_p99 < 600ms\n",
              1, false);
    assert_bottleneck(&result->bottlenecks[0], "web.maxThreads=80",
                      "the thread pool of web (maxThreads=40)");
}

static const char *describe_recovery(const struct limit_result *result)
{
    static char buffer[512];
    struct text text = TEXT(buffer);
    text_clear(&text);
    limit_recovery_append(&text, result, LANGUAGE_EN);
    return buffer;
}

#define SHOP                                                                                       \
    MACHINES "add server web on m1 stack=tomcat service=20ms\n" USERS "to=web rate=80/s "          \
             "timeout=1s"

static void without_retries_the_system_recovers_when_the_load_drops(void **)
{
    const struct limit_result *result = found(SHOP " connections=50\n", 1, true);
    assert_true(result->recovers_easily);
    assert_in_range(result->recovers_at, result->limit * 79 / 100, result->limit * 81 / 100 + 1);
    assert_null(strstr(describe_recovery(result), "keeps failing"));
}

static void retries_prevent_recovery(void **)
{
    const struct limit_result *result = found(SHOP " connections=500 retry=1\n", 1, true);
    assert_false(result->recovers_easily);
    assert_in_range(result->recovers_at, 9, 21);
    assert_non_null(strstr(describe_recovery(result), "keeps failing"));
}

/* Tomcat's queue has no limit, so the retries leave more work in it than 30 s can drain. */
static void many_retries_prevent_recovery_at_any_load(void **)
{
    const struct limit_result *result = found(SHOP " connections=500 retry=3\n", 1, true);
    assert_int_equal(result->recovers_at, 0);
    assert_non_null(strstr(describe_recovery(result), "does not recover"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_catalog_has_every_change_that_the_table_names),
        cmocka_unit_test_teardown(threads_are_the_first_bottleneck_and_cores_the_next,
                                  close_search),
        cmocka_unit_test_teardown(peers_are_raised_together_and_their_busy_threads_are_not_blamed,
                                  close_search),
        cmocka_unit_test_teardown(lock_contention_is_reported_with_the_measured_code_path,
                                  close_search),
        cmocka_unit_test_teardown(the_http_calls_of_spring_get_no_connection_limit, close_search),
        cmocka_unit_test_teardown(an_idle_peer_is_not_blamed, close_search),
        cmocka_unit_test_teardown(a_lightly_loaded_peer_is_not_blamed, close_search),
        cmocka_unit_test_teardown(auto_commit_lag_is_not_a_growing_backlog, close_search),
        cmocka_unit_test_teardown(two_bottlenecks_at_the_same_load_are_both_named, close_search),
        cmocka_unit_test_teardown(a_pool_is_named_before_the_connection_limit_of_its_database,
                                  close_search),
        cmocka_unit_test_teardown(a_network_card_can_be_the_bottleneck, close_search),
        cmocka_unit_test_teardown(a_network_link_can_be_the_bottleneck, close_search),
        cmocka_unit_test_teardown(the_ports_of_a_balancer_can_be_the_bottleneck, close_search),
        cmocka_unit_test_teardown(a_disk_can_be_the_bottleneck, close_search),
        cmocka_unit_test_teardown(a_hot_row_has_no_setting, close_search),
        cmocka_unit_test_teardown(a_hot_row_waits_for_each_fsync, close_search),
        cmocka_unit_test_teardown(without_retries_the_system_recovers_when_the_load_drops,
                                  close_search),
        cmocka_unit_test_teardown(many_retries_prevent_recovery_at_any_load, close_search),
        cmocka_unit_test_teardown(retries_prevent_recovery, close_search),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
