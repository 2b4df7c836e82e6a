/* Tier: ci, costly. */
/* Checks that the first row is the advice that an engineer would give. */
#include "tests/unit/fixtures/fix_search_fixture.h"

#define HOSTS "machine phones\nmachine app-1\nmachine a\nmachine b\nmachine c\n"
#define USERS "add client users on phones op=http connections=2000 to=api timeout=3s "

/* The search tries only these changes, and the last of them must win. */
static struct fix_search *assert_last_wins(const char *script, const char *loser,
                                           const char *winner)
{
    static struct change changes[3];
    changes[0] = *catalog_find(loser);
    changes[1] = *catalog_find(winner);
    struct fix_search *search = complete_search(script, changes);
    const struct fix_result *result = fix_search_get_result(search);
    assert_int_equal(result->visible_count, 2);
    assert_string_equal(result->rows[0]->change->id, winner);
    return search;
}

static void a_quorum_beats_weaker_durability_even_if_it_costs_a_host(void **)
{
    struct fix_search *search = assert_last_wins(
        HOSTS "add postgres db on a synchronous_standby_names=one\n"
              "add postgres one on b replicaof=db\n"
              "add server api on app-1 stack=tomcat calls=db calls_op=insert\n" USERS
              "rate=20/s start=3s\nat 30s power-cut b\nat 60s power-on b\n",
        "relaxed-flush", "spare-standby");
    assert_int_equal(fix_search_get_result(search)->rows[1]->verdict, FIX_TRADE);
    fix_search_close(search);
}

static void a_call_outside_the_transaction_beats_a_larger_pool(void **)
{
    fix_search_close(
        assert_last_wins(HOSTS "add mysql db on a\nadd table orders on db\n"
                               "add server bank on b stack=tomcat external=50ms\n"
                               "route buy \"begin; paid = call bank; insert orders id; commit\"\n"
                               "add server api on app-1 stack=tomcat route=buy\n" USERS
                               "rate=18/s\nat 30s slow-answers bank 100% by=2s for 30s\n",
                         "larger-pool", "call-outside-transaction"));
}

static void the_redis_timeout_leaves_connections_free(void **)
{
    struct fix_search *search = assert_last_wins(
        HOSTS "add store redis on a\nadd mysql db on b\n"
              "add server api on app-1 stack=tomcat calls=db calls_op=select cache=redis\n" USERS
              "rate=100/s\nat 30s pause redis for 40s\n",
        "sentinel", "redis-timeout");
    assert_int_equal(fix_search_get_result(search)->rows[0]->impact.failed, 0);
    fix_search_close(search);
}

static void a_dead_letter_queue_beats_endless_retries(void **)
{
    fix_search_close(assert_last_wins(
        HOSTS "add kafka log on a partitions=1\nadd server crm on b stack=tomcat\n"
              "route sync \"call crm\"\nadd client shop on phones to=log op=produce rate=20/s\n"
              "add worker copier on c from=log work=2ms route=sync auto-offset-reset=earliest\n"
              "at 30s fail-answers crm 100% for 20s\n",
        "redelivery", "dead-letter"));
}

static void a_small_saving_does_not_justify_a_new_spof(void **)
{
    fix_search_close(assert_last_wins(HOSTS
                                      "add server api on app-1 stack=tomcat service=20ms\n" USERS
                                      "rate=70/s\nat 30s burn app-1 70% for 20s\n",
                                      "server-alone", "bigger-host"));
}

static void a_new_server_copies_a_healthy_one(void **)
{
    const struct change changes[2] = {*catalog_find("server-alone")};
    struct fix_search *search =
        complete_search(HOSTS "add server one on a stack=tomcat\nadd server two on b stack=tomcat\n"
                              "add balancer api on c program=nginx to=one,two\n" USERS
                              "rate=20/s\nat 30s fail-answers one 100% for 20s\n",
                        changes);
    assert_int_equal(fix_search_get_result(search)->rows[0]->verdict, FIX_HELPS);
    fix_search_close(search);
}

static void endless_retries_end_the_search_early(void **)
{
    struct fix_search *search = fix_search_open(fix_scenario_from_script(
        "machine a\nmachine b\nadd server web on a\n"
        "add client users on b to=web op=http rate=100/s retry=unlimited retry_delay=0s "
        "timeout=10ms connections=10000\n"
        "at 30s kill web\nrun 45s\n",
        &(struct error){0}));
    fix_search_run(search, 1, NULL, NULL);
    assert_int_equal(fix_search_get_result(search)->outcome, FIX_RAN_AWAY);
    fix_search_close(search);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(endless_retries_end_the_search_early),
        cmocka_unit_test(a_quorum_beats_weaker_durability_even_if_it_costs_a_host),
        cmocka_unit_test(a_call_outside_the_transaction_beats_a_larger_pool),
        cmocka_unit_test(the_redis_timeout_leaves_connections_free),
        cmocka_unit_test(a_dead_letter_queue_beats_endless_retries),
        cmocka_unit_test(a_new_server_copies_a_healthy_one),
        cmocka_unit_test(a_small_saving_does_not_justify_a_new_spof)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
