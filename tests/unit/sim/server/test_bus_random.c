/*
 * Property tests on random chats with faults in every component. The servers share their rooms
 * through Redis, a Sentinel-managed master, a Redis Cluster, a RabbitMQ exchange or Kafka, or are
 * split into two tiers.
 *
 * Each delivery must end exactly once, and once all faults are over, a message must reach every
 * member again.
 *
 * Usage: test_bus_random [COUNT [FIRST]] runs COUNT seeds starting at FIRST. With a single seed, it
 * prints the commands.
 */
/* Tier: first, chat, cost=10. */
#define SEEDS 1
#include "tests/unit/fixtures/leak_checks.h"
#include "tests/unit/fixtures/random_faults.h"

#include "sim/client/delivery_report.h"
#include "sim/net/deliveries.h"

#define FAULTS 14

enum bus { BUS_REDIS, BUS_SENTINELS, BUS_CLUSTER, BUS_REPLICA, BUS_EXCHANGE, BUS_TOPIC, BUS_COUNT };

/* Adds hub, hub2 and hub3 as one Redis, a master with replicas, or a cluster. */
static const char *build_bus(struct world *world, enum bus bus)
{
    static const char *const names[BUS_COUNT] = {"hub", "s1,s2,s3", "hub2",
                                                 "hub", "hub",      "hub,hub2,hub3"};
    static const char *const extra_settings[BUS_COUNT] = {
        "", "replicaof=hub", "", "replicaof=hub", "", ""};
    const char *cluster_settings =
        bus == BUS_CLUSTER ? "cluster-enabled=yes cluster-node-timeout=2s" : "";
    for (unsigned i = 1; i <= 3; i++)
        say(world, "machine r-%u", i);
    for (unsigned i = 1; bus == BUS_TOPIC && i <= 3; i++)
        say(world,
            i == 1 ? "add kafka hub on r-1 startup=1s partitions=2 replication.factor=3"
                   : "add kafka hub%u on r-%u startup=1s join=hub",
            i, i);
    if (bus == BUS_TOPIC)
        return names[bus];
    if (bus == BUS_EXCHANGE)
        say(world, "add rabbitmq hub on r-1 heartbeat=2s startup=1s");
    else
        say(world, "add store hub on r-1 save= %s", cluster_settings);
    for (unsigned i = 2; i <= 3 && bus != BUS_EXCHANGE; i++)
        say(world, "add store hub%u on r-%u save= %s %s", i, i, cluster_settings,
            extra_settings[bus]);
    if (bus == BUS_CLUSTER)
        say(world, "cluster create hub,hub2,hub3");
    for (unsigned i = 1; bus == BUS_SENTINELS && i <= 3; i++)
        say(world, "add sentinel s%u on r-%u watch=hub quorum=2 down-after-milliseconds=1000", i,
            i);
    return names[bus];
}

static void build(struct world *world, uint64_t seed, enum bus *bus)
{
    static const char *const stacks[] = {"tomcat", "netty", "node"};
    static const char *const slow_consumer_policies[] = {"block", "drop", "close", "grow"};
    random_state = seed;
    *bus = (enum bus)draw(BUS_COUNT);
    say(world, "seed %u", (unsigned)seed);
    say(world, "machine users-1");
    say(world, "machine edge-1");
    say(world, "machine m-1");
    const char *names = build_bus(world, *bus);
    bool is_two_tier = draw(3) == 0;
    if (is_two_tier)
        say(world, "add server msg on m-1 publish=%s", names);
    for (unsigned i = 1; i <= 3; i++) {
        const char *subscribe_target = *bus == BUS_REPLICA ? i == 1 ? "hub2" : "hub3" : names;
        say(world, "machine chat-%u", i);
        say(world,
            "add server v%u on chat-%u stack=%s websocket=yes max_message=unlimited ping=10s "
            "slow_consumer=%s",
            i, i, ONE_OF(stacks), ONE_OF(slow_consumer_policies));
        say(world, "set v%u so_keepalive=%s tcp_keepidle=5s", i,
            *bus < BUS_EXCHANGE ? "yes" : "no");
        say(world, "set v%u subscribe=%s %s=%s", i, subscribe_target,
            is_two_tier ? "calls" : "publish", is_two_tier ? "msg" : names);
    }
    say(world, "add balancer lb on edge-1 to=v1,v2,v3 policy=%s",
        draw(2) ? "leastconn" : "roundrobin");
    for (unsigned i = 0; i < 2; i++)
        say(world,
            "add client c%u on users-1 to=lb op=ws connections=%u room=%u send=%u/s value=%uB "
            "retry=unlimited retry_delay=100ms connect_rate=1000/s",
            i, 5 + (unsigned)draw(40), 1 + (unsigned)draw(20), 1 + (unsigned)draw(3),
            (unsigned)(draw(4) == 0 ? 20000 : 100));
}

/* Injects a random fault. Some do not apply in the current state. */
static void break_something(struct world *world)
{
    static const char *const lines[] = {"kill v1",
                                        "start v1",
                                        "pause v1 for 7s",
                                        "kill hub",
                                        "start hub",
                                        "pause hub for 4s",
                                        "kill hub2",
                                        "start hub2",
                                        "restart hub",
                                        "restart v2",
                                        "restart v3 after 1s",
                                        "stop v2",
                                        "start v2",
                                        "power-cut chat-3",
                                        "power-on chat-3",
                                        "power-cut r-1",
                                        "power-on r-1",
                                        "isolate chat-1",
                                        "isolate r-1",
                                        "heal all",
                                        "cut chat-2 r-1",
                                        "cut r-1 r-2",
                                        "kill msg",
                                        "start msg",
                                        "pause msg for 3s",
                                        "pause c0 for 2s",
                                        "kill c1",
                                        "start c1",
                                        "set lb to=v1,v2",
                                        "set lb to=v1,v2,v3",
                                        "remove v3",
                                        "set v1 subscribe=hub",
                                        "set hub client-output-buffer-limit=\"pubsub 64kb 16kb 1\"",
                                        "set hub vm_memory_high_watermark=0.0001"};
    const char *line = ONE_OF(lines);
    const struct error_code *error = plain_try(world, line).id;
    if (seed_count == 1 && error == ERROR_NONE)
        print_message("at %.3f s %s\n", (double)world->now_ns / 1e9, line);
}

/* The servers are not restarted, because they must notice a dead subscription themselves. */
static void recover_from_faults(struct world *world)
{
    static const char *const lines[] = {
        "set hub vm_memory_high_watermark=0.4",
        "heal all",
        "power-on chat-3",
        "power-on r-1",
        "resume hub",
        "resume msg",
        "resume c0",
        "start hub",
        "start hub2",
        "start hub3",
        "start msg",
        "start c0",
        "start c1",
        "resume v1",
        "start v1",
        "start v2",
        "start v3",
    };
    for (unsigned i = 0; i < sizeof lines / sizeof lines[0]; i++)
        plain_try(world, lines[i]);
}

static void stop_sending_and_drain(struct world *world, uint64_t ms)
{
    char report[4000];
    struct text text = TEXT(report);
    plain_say(world, "set c0 send=0/s");
    plain_say(world, "set c1 send=0/s");
    run_more_ms(world, ms);
    plain_check(world);
    text_clear(&text);
    deliveries_report(world, &text, LANGUAGE_EN);
    if (seed_count == 1)
        print_message("%s", report);
}

/* Asserts that each due delivery was either made or missed, and returns the number missed. */
static int64_t account(struct world *world)
{
    int64_t missed = 0;
    for (unsigned i = 0; i < 2; i++) {
        struct delivery_sums sums =
            deliveries_of(world, component_find(world, i == 0 ? "c0" : "c1"));
        assert_int_equal(sums.posted, 0);
        assert_int_equal(sums.expected, sums.delivered + deliveries_missed_all(&sums));
        missed += (int64_t)deliveries_missed_all(&sums);
    }
    return missed;
}

static void count_received_message(void *user, struct world *, const struct record *record)
{
    *(int64_t *)user += record->what == TRACE_MESSAGE_DELIVERED;
}

static void every_delivery_ends_once_whatever_happens_to_the_bus(void **)
{
    int64_t missed = 0, delivered = 0;
    for (uint64_t seed = first_seed; seed < first_seed + seed_count; seed++) {
        struct world *world = plain_open();
        enum bus bus;
        int64_t received = 0;
        trace_listen(world, count_received_message, &received);
        build(world, seed, &bus);
        for (unsigned i = 0; i < FAULTS; i++) {
            run_more_ms(world, 100 + draw(2500));
            plain_check(world);
            break_something(world);
            assert_dead_processes_hold_nothing(world);
        }
        recover_from_faults(world);
        if (bus == BUS_SENTINELS) /* hub may no longer be the master. */
            plain_try(world, "set v1 subscribe=s1,s2,s3");
        run_more_ms(world, 20000);
        /* Long enough for waits on a machine that vanished silently to time out. */
        stop_sending_and_drain(world, 1000000);
        int64_t before = account(world);
        missed += before;
        plain_say(world, "set c0 send=1/s");
        run_more_ms(world, 3000);
        stop_sending_and_drain(world, 10000);
        if (account(world) != before)
            fail_msg("seed %llu, bus %d: a message is missed when all is well",
                     (unsigned long long)seed, bus);
        delivered += plain_metric(world, "c0.deliveries");
        same(world, "c1.deliveries", received - plain_metric(world, "c0.deliveries"));
        assert_nothing_leaks(world);
        plain_close(world);
    }
    print_message("missed %lld, heard %lld\n", (long long)missed, (long long)delivered);
    assert_true(seed_count < 8 || (delivered > 500 && missed > 20));
}

int main(int argc, char **argv)
{
    parse_seed_arguments(argc, argv);
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(every_delivery_ends_once_whatever_happens_to_the_bus),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
