/*
 * Compares with a real six-node cluster (TRUTH redis.cluster-*). Texts must match exactly, and
 * times must be within the measured range.
 */
#include "sim/net/slot.h"
#include "tests/unit/fixtures/cluster_fixture.h"

#define SEEDS 12u

/* "redis.cluster-slots.1" */
static void keys_hash_to_the_same_slots_as_in_redis(void **)
{
    static const struct {
        const char *key;
        uint32_t slot;
    } keys[] = {{"foo", 12182},
                {"bar", 5061},
                {"hello", 866},
                {"key:1", 6657},
                {"key:2", 10850},
                {"user:1000", 1649},
                {"{user:1000}.following", 1649},
                {"{user:1000}.followers", 1649},
                {"foo{}{bar}", 8363},
                {"foo{{bar}}zap", 4015},
                {"foo{bar}{zap}", 5061},
                {"{}", 15257},
                {"a", 15495},
                {"b", 3300},
                {"c", 7365},
                {"", 0},
                {"123456789", 12739},
                {"mykey", 14687},
                {"key:{tag}:1", 8338},
                {"key:{tag}:2", 8338},
                {"{a", 10276},
                {"a}b{c}", 7365}};
    for (size_t i = 0; i < sizeof keys / sizeof keys[0]; i++)
        if (slot_of(keys[i].key, strlen(keys[i].key)) != keys[i].slot)
            fail_msg("%s: slot %u, not %u", keys[i].key, slot_of(keys[i].key, strlen(keys[i].key)),
                     keys[i].slot);
    for (uint64_t number = 0; number < 100000; number += 37) {
        char name[32];
        int bytes = snprintf(name, sizeof name, "k:%llu", (unsigned long long)number);
        assert_int_equal(slot_of_number(number), slot_of(name, (size_t)bytes));
    }
}

/* "redis.cluster-slots.1" */
static void nodes_reply_with_the_same_text_as_redis(void **)
{
    static const char *const cases[][2] = {
        {"tell n1 SET foo 1", "(error) MOVED 12182 10.0.0.4:6379"},
        {"tell n2 SET foo 1", "(error) MOVED 12182 10.0.0.4:6379"},
        {"tell n3 SET foo 1", "OK"},
        {"tell n6 GET foo", "(error) MOVED 12182 10.0.0.4:6379"},
        {"tell n6 READONLY", "OK"},
        {"tell n6 GET foo", "\"1\""},
        {"tell n6 SET foo 2", "(error) MOVED 12182 10.0.0.4:6379"},
        {"tell n3 MSET foo 1 bar 2",
         "(error) CROSSSLOT Keys in request don't hash to the same slot"},
        {"tell n1 MSET {user:1}:a 1 {user:1}:b 2", "(error) MOVED 10778 10.0.0.3:6379"},
        {"tell n1 CLUSTER KEYSLOT {user:1000}.following", "(integer) 1649"},
    };
    struct world *world = cluster_world(1, "");
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        const char *reply = plain_answer(world, cases[i][0]);
        if (strcmp(reply, cases[i][1]) != 0)
            fail_msg("%s: %s, not %s", cases[i][0], reply, cases[i][1]);
        run_more_ms(world, 10);
    }
    assert_non_null(strstr(plain_answer(world, "tell n1 CLUSTER NODES"), "connected 0-5460"));
    assert_non_null(strstr(plain_answer(world, "tell n1 CLUSTER NODES"), "connected 5461-10922"));
    assert_non_null(strstr(plain_answer(world, "tell n1 CLUSTER NODES"), "connected 10923-16383"));
    plain_close(world);
}

static int by_number(const void *a, const void *b)
{
    uint64_t x = *(const uint64_t *)a, y = *(const uint64_t *)b;
    return (x > y) - (x < y);
}

/* Asserts that a killed master's replica takes over between `min_ms` and `max_ms` after
 * cluster-node-timeout, with a median of at most `max_median_ms`, and that the other nodes
 * report the cluster as up. */
static void assert_failover_time(const char *node_settings, uint64_t timeout_ms)
{
    const uint64_t min_ms = 500, max_median_ms = 3500, max_ms = 4500;
    uint64_t failover_ms[SEEDS];
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        struct world *world = cluster_world(seed, node_settings);
        run_more_ms(world, 1000 + seed * 137);
        plain_say(world, "kill n2");
        uint64_t killed_ns = world->now_ns;
        while (!role_is(world, "n5", "master") && world->now_ns - killed_ns < 20 * SECOND_NS)
            run_more_ms(world, 10);
        failover_ms[seed - 1] = (world->now_ns - killed_ns) / MS_NS;
        run_more_ms(world, 500);
        for (unsigned i = 1; i <= NODES; i++) {
            char name[32];
            snprintf(name, sizeof name, "n%u.cluster_state", i);
            if (i != 2)
                same(world, name, 1);
        }
        plain_close(world);
    }
    qsort(failover_ms, SEEDS, sizeof failover_ms[0], by_number);
    if (failover_ms[0] < timeout_ms + min_ms ||
        failover_ms[SEEDS / 2] > timeout_ms + max_median_ms ||
        failover_ms[SEEDS - 1] > timeout_ms + max_ms)
        fail_msg("%s: from %llu ms over %llu to %llu", node_settings,
                 (unsigned long long)failover_ms[0], (unsigned long long)failover_ms[SEEDS / 2],
                 (unsigned long long)failover_ms[SEEDS - 1]);
}

/* "redis.cluster-failover.nt2000" "redis.cluster-failover.nt5000" */
static void a_replica_is_promoted_within_the_measured_time(void **)
{
    assert_failover_time("cluster-node-timeout=2000", 2000);
    assert_failover_time("cluster-node-timeout=5s", 5000);
}

/* "redis.cluster-coverage.1" */
static void uncovered_slots_stop_the_cluster_or_only_their_keys(void **)
{
    struct world *full_coverage =
        cluster_world(3, "cluster-node-timeout=2000 cluster-replica-no-failover=yes");
    plain_say(full_coverage, "kill n2");
    run_more_ms(full_coverage, 10);
    assert_string_equal(plain_answer(full_coverage, "tell n1 SET hello 1"), "OK");
    run_more_ms(full_coverage, 4000);
    assert_string_equal(plain_answer(full_coverage, "tell n1 SET hello 1"),
                        "(error) CLUSTERDOWN The cluster is down");
    assert_string_equal(plain_answer(full_coverage, "tell n1 GET hello"),
                        "(error) CLUSTERDOWN The cluster is down");
    same(full_coverage, "n1.cluster_slots_ok", 10922);
    same(full_coverage, "n1.cluster_slots_fail", 5462);
    plain_close(full_coverage);

    struct world *partial_coverage = cluster_world(3, "cluster-node-timeout=2000 "
                                                      "cluster-replica-no-failover=yes "
                                                      "cluster-require-full-coverage=no");
    plain_say(partial_coverage, "kill n2");
    run_more_ms(partial_coverage, 12000);
    assert_string_equal(plain_answer(partial_coverage, "tell n1 SET hello 1"), "OK");
    assert_string_equal(plain_answer(partial_coverage, "tell n1 GET key:1"),
                        "(error) MOVED 6657 10.0.0.3:6379");
    same(partial_coverage, "n1.cluster_state", 1);
    plain_close(partial_coverage);
}

/* "redis.cluster-coverage.1": no election can reach a majority. */
static void losing_two_of_three_masters_prevents_failover(void **)
{
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        struct world *world = cluster_world(seed, "cluster-node-timeout=2000");
        plain_say(world, "kill n2");
        plain_say(world, "kill n3");
        run_more_ms(world, 4000);
        assert_string_equal(plain_answer(world, "tell n1 SET hello 1"),
                            "(error) CLUSTERDOWN The cluster is down");
        run_more_ms(world, 12000);
        same(world, "n1.cluster_slots_pfail", 10923);
        assert_true(role_is(world, "n5", "replica") && role_is(world, "n6", "replica"));
        plain_close(world);
    }
}

/* "redis.cluster-splitbrain.1": this takes milliseconds, not ten seconds as with Sentinel. */
static void a_resumed_master_learns_of_its_demotion_at_once(void **)
{
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        struct world *world = cluster_world(seed, "cluster-node-timeout=2000");
        plain_say(world, "pause n2");
        run_more_ms(world, 7000);
        assert_true(role_is(world, "n5", "master"));
        plain_say(world, "resume n2");
        uint64_t resumed_ns = world->now_ns;
        while (role_is(world, "n2", "master") && world->now_ns - resumed_ns < SECOND_NS)
            run_more_ms(world, 1);
        if (world->now_ns - resumed_ns > 200 * MS_NS)
            fail_msg("seed %llu: it took %llu ms", (unsigned long long)seed,
                     (unsigned long long)((world->now_ns - resumed_ns) / MS_NS));
        plain_close(world);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(keys_hash_to_the_same_slots_as_in_redis),
        cmocka_unit_test(nodes_reply_with_the_same_text_as_redis),
        cmocka_unit_test(a_replica_is_promoted_within_the_measured_time),
        cmocka_unit_test(uncovered_slots_stop_the_cluster_or_only_their_keys),
        cmocka_unit_test(losing_two_of_three_masters_prevents_failover),
        cmocka_unit_test(a_resumed_master_learns_of_its_demotion_at_once),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
