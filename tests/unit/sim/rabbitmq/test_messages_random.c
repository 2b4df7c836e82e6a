/*
 * Property tests on random RabbitMQ worlds with publishers, workers and faults in all of them.
 *
 * No message may be unaccounted for. Once all faults are over and the queue is empty, each
 * acknowledged message has been processed or is lost, each loss has a cause that actually occurred,
 * and the totals agree.
 *
 * Usage: test_messages_random [COUNT [FIRST [WRITE]]] runs COUNT seeds starting at FIRST. With a
 * single seed, it prints the commands and traces the message WRITE.
 */
/* Tier: ci, costly. */
#define SEEDS 1
#include "tests/unit/fixtures/leak_checks.h"
#include "tests/unit/fixtures/random_faults.h"
#include "tests/unit/fixtures/write_audit.h"

#include "sim/ledger/ledger.h"

#define MANY   12 /* This many seeds cover every kind of fault. */
#define FAULTS 12

static uint64_t watched;
static bool uses_quorum_queue; /* Three brokers replicate the queue. */
static bool uses_cluster;      /* Two brokers form a cluster, and one of them hosts the queue. */
static bool uses_dead_letters; /* Dropped messages go to a dead-letter queue with its own worker. */
static bool are_confirms_durable; /* Every message confirmed to c1 is in a file. */
static bool are_confirms_synced;  /* That file is also fsynced first. */

static void build(struct world *world, uint64_t seed)
{
    static const char *const limits[] = {
        "", "", " max-length=50", " max-length=50 overflow=reject-publish", " message-ttl=300ms"};
    static const char *const acks[] = {"after", "after", "before", "none"};
    static const char *const disks[] = {"ssd", "hdd", "nvme"};
    random_state = seed;
    say(world, "seed %u", (unsigned)seed);
    for (unsigned i = 0; i < 2; i++)
        say(world, "machine app-%u", i);
    say(world, "machine mq-1 disk=%s", ONE_OF(disks));
    say(world, "machine work-0");
    say(world, "machine work-1");
    const char *durable = draw(5) != 0 ? "yes" : "no", *limit = ONE_OF(limits);
    if (uses_dead_letters)
        limit = draw(2) ? " max-length=50" : " message-ttl=300ms";
    are_confirms_synced = uses_quorum_queue || seed % 2 == 0;
    if (uses_quorum_queue) {
        say(world, "add rabbitmq mq on mq-1 type=quorum startup=1s heartbeat=2s%s", limit);
        /* Lost consumers reach a limit this low. */
        if (seed % 5 == 0)
            say(world, "set mq delivery-limit=1");
        for (unsigned i = 2; i <= 3; i++) {
            say(world, "machine mq-%u disk=%s", i, ONE_OF(disks));
            say(world, "add rabbitmq mq%u on mq-%u join=mq startup=1s heartbeat=2s", i, i);
        }
    } else {
        say(world, "add rabbitmq mq on mq-1 durable=%s classic_fsync=%s startup=1s heartbeat=2s%s",
            durable, are_confirms_synced ? "yes" : "no", limit);
    }
    if (uses_cluster) {
        say(world, "machine mq-2");
        say(world, "add rabbitmq mq2 on mq-2 join=mq startup=1s heartbeat=2s");
    }
    for (unsigned i = 1; i <= 3 && seed % 3 != 0 && (uses_quorum_queue || (uses_cluster && i < 3));
         i++)
        say(world, "set mq%s cluster_partition_handling=%s",
            i == 1   ? ""
            : i == 2 ? "2"
                     : "3",
            seed % 3 == 1 ? "pause_minority" : "autoheal");
    const uint64_t confirms[] = {draw(2), draw(2)}, persistent[] = {draw(4), draw(4)};
    are_confirms_durable = !uses_dead_letters && confirms[1] != 0 &&
                           (uses_quorum_queue || (persistent[1] != 0 && durable[0] == 'y'));
    for (unsigned i = 0; i < 2; i++)
        say(world,
            "add client c%u on app-%u to=%s op=publish rate=%u/s confirms=%s persistent=%s keys=%s "
            "retry=%u retry_delay=50ms",
            i, i,
            uses_cluster         ? (i == 0 ? "mq2" : "mq,mq2")
            : !uses_quorum_queue ? "mq"
            : i == 0             ? "mq3,mq,mq2"
                                 : "mq2,mq3,mq",
            20 + (unsigned)draw(800), confirms[i] ? "yes" : "no", persistent[i] ? "yes" : "no",
            draw(2) ? "unique" : "20", (unsigned)draw(3));
    for (unsigned i = 0; i < 2; i++)
        say(world,
            "add worker w%u on work-%u from=%s work=%ums threads=%u prefetch=%u ack=%s "
            "recovery_interval=200ms",
            i, i,
            uses_quorum_queue ? "mq,mq2,mq3"
            : uses_cluster    ? "mq2,mq"
                              : "mq",
            1 + (unsigned)draw(9), 1 + (unsigned)draw(8), (unsigned)draw(40), ONE_OF(acks));
    if (!uses_dead_letters)
        return;
    say(world, "machine dead-1");
    say(world, "add rabbitmq dead on dead-1 startup=1s heartbeat=2s");
    say(world, "set mq dead-letter=dead");
    say(world, "add worker w2 on work-1 from=dead work=1ms threads=9 recovery_interval=200ms");
}

/* Injects a random fault. Some do not apply in the current state. */
static void break_something(struct world *world)
{
    static const char *const common_faults[] = {"kill mq",
                                                "kill mq",
                                                "start mq",
                                                "start mq",
                                                "stop mq",
                                                "pause mq for 3s",
                                                "power-cut mq-1",
                                                "power-on mq-1",
                                                "kill w0",
                                                "start w0",
                                                "kill w1",
                                                "start w1",
                                                "stop w0",
                                                "pause w0 for 9s",
                                                "pause c0 for 1s",
                                                "kill c1",
                                                "start c1",
                                                "isolate work-0",
                                                "cut app-0 mq-1",
                                                "heal all",
                                                "restart mq",
                                                "power-cut work-1",
                                                "power-on work-1",
                                                "destroy mq-1",
                                                "set w1 ack=none",
                                                "set w1 ack=after",
                                                "set mq max-length=10",
                                                "set mq max-length=0",
                                                "set c0 confirms=yes",
                                                "set c0 confirms=no",
                                                "fill-disk mq-1",
                                                "free-disk mq-1",
                                                "set mq vm_memory_high_watermark=0.001",
                                                "set mq vm_memory_high_watermark=0.4"};
    static const char *const cluster_faults[] = {
        "kill mq2",         "start mq2",        "kill mq3",       "start mq3",
        "pause mq for 12s", "pause mq2 for 9s", "stop mq3",       "power-cut mq-2",
        "power-on mq-2",    "power-cut mq-3",   "power-on mq-3",  "cut mq-1 mq-2",
        "isolate mq-1",     "isolate mq-3",     "cut app-0 mq-3", "heal all"};
    static const char *const dead_letter_faults[] = {
        "kill dead",       "start dead",          "pause dead for 9s",      "power-cut dead-1",
        "power-on dead-1", "stop dead",           "isolate dead-1",         "heal all",
        "kill w2",         "set mq dead-letter=", "set mq dead-letter=dead"};
    const char *line = (uses_quorum_queue || uses_cluster) && draw(2) ? ONE_OF(cluster_faults)
                                                                      : ONE_OF(common_faults);
    if (uses_dead_letters && draw(2))
        line = ONE_OF(dead_letter_faults);
    if (uses_quorum_queue && strstr(line, "destroy"))
        return; /* Replacing disks could lose what a majority had stored. */
    const struct error_code *error = plain_try(world, line).id;
    if (seed_count == 1 && error == ERROR_NONE)
        print_message("at %.3f s %s\n", (double)world->now_ns / 1e9, line);
}

/* Ends all faults, stops publishing and lets the backlog drain. */
static void recover_from_faults(struct world *world)
{
    static const char *const lines[] = {
        "heal all",          "free-disk mq-1",  "power-on mq-1",
        "power-on work-0",   "power-on work-1", "resume mq",
        "resume w0",         "resume w1",       "resume c0",
        "start mq",          "start w0",        "start w1",
        "start c0",          "start c1",        "set w1 threads=20",
        "set w0 threads=20", "power-on mq-2",   "power-on mq-3",
        "resume mq2",        "resume mq3",      "start mq2",
        "start mq3",         "power-on dead-1", "resume dead",
        "start dead",        "start w2",        "set mq vm_memory_high_watermark=0.4"};
    for (unsigned round = 0; round < 2; round++) {   /* A paused process exits only now. */
        plain_run(world, world->now_ns + SECOND_NS); /* Let stopping processes exit. */
        for (unsigned i = 0; i < sizeof lines / sizeof lines[0]; i++)
            plain_try(world, lines[i]);
    }
    plain_run(world, world->now_ns + 15 * SECOND_NS);
    plain_say(world, "set c0 rate=0/s");
    plain_say(world, "set c1 rate=0/s");
    plain_run(world, world->now_ns + 200 * SECOND_NS);
}

/* Asserts that each acknowledged message was processed, or was lost with a cause. */
static void account(struct world *world, uint64_t seed, int64_t sums[4])
{
    uint64_t acked = 0, done = 0, lost = 0;
    uint32_t second_client = component_find(world, "c1");
    same(world, "mq.ready", 0);
    same(world, "mq.unacked", 0);
    same(world, "w0.lag", 0);
    same(world, "w1.lag", 0);
    for (uint64_t write = 1; write <= world->writes; write++) {
        struct ledger_life write_state;
        assert_true(ledger_of(world, write, &write_state));
        if (write_state.outcome != LEDGER_ACKED)
            continue;
        acked++;
        done += write_state.state == WRITE_DONE;
        lost += write_state.state == WRITE_GONE;
        if (are_confirms_durable && write_state.state == WRITE_GONE &&
            write_state.client == second_client &&
            (write_state.cause == LOST_KILL ||
             (write_state.cause == LOST_POWER && are_confirms_synced) ||
             write_state.cause == LOST_SHUTDOWN || write_state.cause == LOST_BEHIND))
            fail_msg("seed %u: #%u had a confirm, and is lost by cause %u", (unsigned)seed,
                     (unsigned)write, write_state.cause);
        if (write_state.state != WRITE_DONE && write_state.state != WRITE_GONE)
            fail_msg("seed %u: #%u was acked, and is in state %u", (unsigned)seed, (unsigned)write,
                     write_state.state);
    }
    assert_int_equal(acked, plain_metric(world, "c0.acked") + plain_metric(world, "c1.acked"));
    assert_int_equal(lost,
                     plain_metric(world, "c0.acked_lost") + plain_metric(world, "c1.acked_lost"));
    assert_true(plain_metric(world, "c0.done") + plain_metric(world, "c1.done") >= (int64_t)done);
    assert_int_equal(plain_metric(world, "c0.done") + plain_metric(world, "c1.done"),
                     plain_metric(world, "w0.done") + plain_metric(world, "w1.done") +
                         (uses_dead_letters ? plain_metric(world, "w2.done") : 0));
    same(world, "c0.unreachable", 0);
    sums[0] += (int64_t)acked;
    sums[1] += (int64_t)done;
    sums[2] += (int64_t)lost;
    sums[3] += plain_metric(world, "c0.done_twice") + plain_metric(world, "c1.done_twice");
}

static void check_all_seeds(void)
{
    int64_t sums[4] = {0};
    for (uint64_t seed = first_seed; seed < first_seed + seed_count; seed++) {
        struct world *world = plain_open(), *copy = plain_open();
        struct write_audit *audit = audit_start(world);
        audit->printed_write = watched;
        build(world, seed);
        for (unsigned i = 0; i < FAULTS; i++) {
            plain_run(world, world->now_ns + draw(2000) * MS_NS);
            plain_check(world);
            break_something(world);
            assert_dead_processes_hold_nothing(world);
            plain_check(world);
        }
        world_copy(copy, world);
        recover_from_faults(world);
        recover_from_faults(copy);
        plain_check(world);
        if (trace_digest(world) != trace_digest(copy))
            fail_msg("seed %u: a copy goes another way", (unsigned)seed);
        account(world, seed, sums);
        audit_finish(audit, world); /* The queues are empty, so only processed messages count. */
        assert_nothing_leaks(world);
        plain_close(world);
        plain_close(copy);
    }
    print_message("acked %lld done %lld lost %lld done twice %lld\n", (long long)sums[0],
                  (long long)sums[1], (long long)sums[2], (long long)sums[3]);
    if (seed_count >= MANY)
        assert_true(sums[1] > 4000 && (uses_quorum_queue || sums[2] > 200) &&
                    sums[3] > (uses_quorum_queue ? 20 : 50));
}

static void no_message_is_unaccounted_for(void **)
{
    check_all_seeds();
}

static void no_message_of_a_quorum_queue_is_unaccounted_for(void **)
{
    uses_quorum_queue = true;
    check_all_seeds();
    uses_quorum_queue = false;
}

static void no_message_routed_through_another_broker_is_unaccounted_for(void **)
{
    uses_cluster = true;
    check_all_seeds();
    uses_cluster = false;
}

static void no_dead_letter_is_unaccounted_for(void **)
{
    uses_dead_letters = true;
    check_all_seeds();
    uses_quorum_queue = true;
    check_all_seeds();
    uses_dead_letters = uses_quorum_queue = false;
}

int main(int argc, char **argv)
{
    parse_seed_arguments(argc, argv);
    if (argc > 3)
        watched = strtoull(argv[3], NULL, 10);
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(no_message_is_unaccounted_for),
        cmocka_unit_test(no_message_of_a_quorum_queue_is_unaccounted_for),
        cmocka_unit_test(no_message_routed_through_another_broker_is_unaccounted_for),
        cmocka_unit_test(no_dead_letter_is_unaccounted_for),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
