/*
 * Tests that the fast paths of clients, servers and balancers give the same results as the slow
 * paths. Two worlds get the same random changes and faults, and in one of them the state that
 * selects a fast path is cleared repeatedly.
 */
#include "tests/unit/fixtures/plain_world.h"

#include "sim/balancer/balancer_state.h"
#include "sim/server/server_state.h"
#include "sim/client/client.h"

#define SEEDS 30
#define STEPS 16

static const char *const parts[] = {
    "network latency=0.5ms",
    "machine u",
    "machine e",
    "machine a",
    "machine m",
    "add store s on m save=\"\"",
    "add server w on a service=1ms service_distribution=exponential calls=s",
    "add balancer lb on e to=w",
    "add client c on u to=lb op=http rate=800/s",
    "add client d on u to=s op=set rate=500/s"};

static const char *const changes[] = {"set c rate=max",
                                      "set c rate=500/s",
                                      "set c connections=2",
                                      "set c think=5ms",
                                      "set c keepalive=no",
                                      "set c keepalive=yes",
                                      "set c http=2",
                                      "set c timeout=8ms",
                                      "set c to=w",
                                      "set c breaker=yes",
                                      "set c retry=2",
                                      "set d pipeline=3",
                                      "set d pipeline=1",
                                      "set d op=get",
                                      "set d rate=max",
                                      "set d value=200KB",
                                      "set d connections=1",
                                      "set w maxThreads=1",
                                      "set w response=100KB",
                                      "set w response=2KB",
                                      "set w keepalive_requests=5",
                                      "set w maxConnections=3",
                                      "set w maxConnections=100",
                                      "set w sessions=memory",
                                      "set w calls_connections=1",
                                      "set w alloc=5MB",
                                      "set lb maxconn=3",
                                      "set lb maxconn=100",
                                      "set lb policy=cookie",
                                      "pause w for 20ms",
                                      "pause lb for 20ms",
                                      "pause c for 20ms",
                                      "restart w",
                                      "restart s",
                                      "restart lb"};

static void force_slow_paths(struct world *world)
{
    struct server *server = server_of(world, component_find(world, "w"));
    client_of(world, component_find(world, "c"))->asking.direct = 0;
    client_of(world, component_find(world, "d"))->asking.direct = 0;
    balancer_of(world, component_find(world, "lb"))->may_accept = 1;
    server->usual.page_bytes = 0;
    server->may_accept = 1;
}

static uint64_t run_and_digest(uint64_t seed, bool slow_paths)
{
    struct stream rng = stream_of(seed, "short ways", "changes");
    struct world *world = plain_open();
    for (size_t i = 0; i < sizeof parts / sizeof parts[0]; i++)
        plain_say(world, parts[i]);
    assert_true(client_of(world, component_find(world, "c"))->asking.direct);
    assert_true(server_of(world, component_find(world, "w"))->usual.page_bytes != 0);
    for (unsigned step = 0; step < STEPS; step++) {
        for (unsigned ms = 0; ms < 40; ms++) {
            if (slow_paths)
                force_slow_paths(world);
            run_more_ms(world, 1);
        }
        plain_say(world, changes[stream_below(&rng, sizeof changes / sizeof changes[0])]);
    }
    assert_true(plain_metric(world, "c.acked") > 0);
    uint64_t digest = trace_digest(world);
    plain_close(world);
    return digest;
}

static void fast_and_slow_paths_give_the_same_digest(void **)
{
    for (uint64_t seed = 1; seed <= SEEDS; seed++)
        assert_int_equal(run_and_digest(seed, false), run_and_digest(seed, true));
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(fast_and_slow_paths_give_the_same_digest)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
