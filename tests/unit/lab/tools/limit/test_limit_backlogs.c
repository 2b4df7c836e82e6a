/*
 * Tests that a load fails if a relay, a replica or a listener falls behind, and that the search
 * names the cause.
 */
/* Tier: ci, analysis, slow. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "lab/tools/limit/limit.h"

#define TABLES "machine a\nmachine d\nadd mysql db on d\nadd table outbox on db\n"
#define CLIENT "add client c on a to=s route=order rate=4/s\n"
#define ORDERS "route order \"insert outbox id\"\n"

static struct limit_result search_limit(const char *script)
{
    const struct limit_options options = {
        .file = "my.lab", .skip_recovery = true, .max_bottlenecks = 1, .seeds = 1};
    struct limit_error error;
    struct limit_search *search = limit_open(script, strlen(script), &options, &error);
    if (!search)
        fail_msg("%s", error.message);
    while (limit_work(search, 100000))
        continue;
    const struct limit_result result = *limit_result(search);
    limit_close(search);
    return result;
}

static void a_relay_limits_the_load(void **)
{
    const struct limit_result result = search_limit(
        TABLES ORDERS "route relay \"batch = select outbox limit 50; delete outbox batch\"\n"
                      "add server s on a scheduled=relay fixedDelay=2s\n" CLIENT);
    assert_in_range(result.limit, 23, 25);
    assert_int_equal(result.at_failure.violations[0].kind, GOAL_TABLE_GROWS);
    assert_string_equal(result.bottlenecks[0].description[LANGUAGE_EN],
                        "the relay of s (fixedDelay=2s)");
}

static void a_table_that_only_accumulates_is_not_a_backlog(void **)
{
    const struct limit_result result =
        search_limit(TABLES ORDERS "route show \"batch = select outbox limit 5\"\n"
                                   "add server s on a scheduled=show service=20ms\n" CLIENT);
    assert_true(result.limit > 40);
}

static void a_growing_replication_lag_fails(void **)
{
    const struct limit_result result = search_limit(
        "machine a\nmachine d\nmachine e\nadd postgres db on d\nadd table outbox on db\n"
        "add postgres copy on e replicaof=db recovery_speed=10KB/s\n" ORDERS
        "add server s on a\n" CLIENT);
    assert_int_equal(result.at_failure.violations[0].kind, GOAL_LAG_GROWS);
    assert_string_equal(result.at_failure.violations[0].component, "copy");
}

static void concurrency_is_raised_instead_of_threads(void **)
{
    const struct limit_result result =
        search_limit("machine a\nmachine b cores=8\nadd kafka k on a partitions=8\n"
                     "add worker j on b from=k concurrency=2 work=50ms\nadd client o on a to=k "
                     "op=produce rate=9/s\n");
    assert_in_range(result.limit, 34, 40);
    assert_string_equal(result.bottlenecks[0].fix.list[0].key, "concurrency");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_relay_limits_the_load),
        cmocka_unit_test(a_table_that_only_accumulates_is_not_a_backlog),
        cmocka_unit_test(a_growing_replication_lag_fails),
        cmocka_unit_test(concurrency_is_raised_instead_of_threads)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
