/*
 * Property tests on random Kafka worlds with producers, consumer groups and faults in all of them.
 *
 * Once all faults are over, all replicas of a partition are identical, each acknowledged record has
 * been processed or is lost, and each loss has a cause that actually occurred. With acks=all, two
 * in-sync replicas and no power cut, nothing is lost, written twice or processed out of order.
 *
 * Usage: test_kafka_random [COUNT [FIRST [WRITE]]] runs COUNT seeds starting at FIRST. With a
 * single seed, it prints the commands and traces the record WRITE.
 */
#define SEEDS 1
#include "tests/unit/fixtures/leak_checks.h"
#include "tests/unit/fixtures/random_faults.h"
#include "tests/unit/fixtures/write_audit.h"

#include "sim/ledger/ledger.h"
#include "sim/kafka/broker.h"

#define FULL_COVERAGE_SEEDS 12 /* This many seeds cover every kind of fault. */
#define FAULTS              12

static uint64_t traced_write;
/* If true, the topic needs two in-sync replicas and the faults are only kills, pauses and
 * network partitions. */
static bool is_safe_config;

static void build_random_world(struct world *world, uint64_t seed)
{
    static const char *const disks[] = {"ssd", "hdd", "nvme"}, *const commits[] = {"after", "auto"};
    static const char *const acks[] = {"all", "1", "0"}, *const timeouts[] = {"31s", "45s"};
    random_state = seed;
    is_safe_config = seed % 2 != 0;
    say(world, "seed %u", (unsigned)seed);
    for (unsigned i = 0; i < 2; i++) {
        say(world, "machine app-%u", i);
        say(world, "machine work-%u", i);
    }
    for (unsigned i = 1; i <= 3; i++)
        say(world, "machine kafka-%u disk=%s dirty_expire=2s dirty_writeback=1s", i, ONE_OF(disks));
    say(world,
        "add kafka k1 on kafka-1 partitions=%u replication.factor=%u min.insync.replicas=%u "
        "startup=1s broker.session.timeout=3s replica.lag.time.max=4s",
        1 + (unsigned)draw(7), is_safe_config ? 3 : 1 + (unsigned)draw(3),
        is_safe_config ? 2 : 1 + (unsigned)draw(2));
    for (unsigned i = 2; i <= 3; i++)
        say(world, "add kafka k%u on kafka-%u join=k1 startup=1s broker.session.timeout=3s", i, i);
    for (unsigned i = 0; i < 2; i++)
        say(world,
            "add client c%u on app-%u to=%s op=produce rate=%u/s acks=%s idempotence=%s "
            "linger=%ums timeout=%s "
            "keys=%s",
            i, i, i == 0 ? "k3,k1,k2" : "k1,k2,k3", 20 + (unsigned)draw(600),
            is_safe_config ? "all" : ONE_OF(acks), is_safe_config || draw(2) ? "yes" : "no",
            (unsigned)draw(3) * 5, ONE_OF(timeouts), draw(2) ? "unique" : "20");
    for (unsigned i = 0; i < 2; i++)
        say(world,
            "add worker w%u on work-%u from=k1,k2,k3 group=%s work=%ums commit=%s "
            "session-timeout=6s auto-offset-reset=earliest",
            i, i, seed % 3 == 0 && i == 0 ? "other" : "mail", 1 + (unsigned)draw(2),
            ONE_OF(commits));
}

/* Injects a random fault. Some do not apply in the current state. */
static void inject_random_fault(struct world *world)
{
    static const char *const common_faults[] = {"kill k1",
                                                "kill k2",
                                                "kill k3",
                                                "start k1",
                                                "start k2",
                                                "start k3",
                                                "stop k1",
                                                "stop k2",
                                                "stop k3",
                                                "pause k1 for 2s",
                                                "pause k2 for 7s",
                                                "pause k3 for 5s",
                                                "restart k1",
                                                "isolate kafka-1",
                                                "isolate kafka-2",
                                                "isolate kafka-3",
                                                "cut kafka-1 kafka-2",
                                                "cut kafka-2 kafka-3",
                                                "cut app-0 kafka-1",
                                                "heal all",
                                                "heal all",
                                                "kill w0",
                                                "start w0",
                                                "stop w1",
                                                "start w1",
                                                "pause w0 for 9s",
                                                "kill c1",
                                                "start c1",
                                                "pause c0 for 1s",
                                                "isolate work-0",
                                                "set k1 partitions=9"};
    static const char *const unsafe_faults[] = {
        "power-cut kafka-1", "power-cut kafka-2", "power-cut kafka-3",
        "power-on kafka-1",  "power-on kafka-2",  "power-on kafka-3",
        "power-cut work-1",  "power-on work-1",   "destroy kafka-2",
        "fill-disk kafka-3", "free-disk kafka-3", "set k2 unclean.leader.election.enable=yes",
        "set c0 acks=1",     "set c0 acks=all",   "set k3 min.insync.replicas=1"};
    const char *line = !is_safe_config && draw(2) ? ONE_OF(unsafe_faults) : ONE_OF(common_faults);
    if (is_safe_config && strstr(line, "partitions"))
        return; /* Keys would move to other partitions. */
    const struct error_code *error = plain_try(world, line).id;
    if (seed_count == 1 && error == ERROR_NONE)
        print_message("at %.3f s %s\n", (double)world->now_ns / 1e9, line);
}

/* Ends all faults, stops producing and lets the backlog drain. */
static void recover_from_faults(struct world *world)
{
    static const char *const components[] = {"k1", "k2", "k3", "w0", "w1", "c0", "c1"};
    static const char *const machines[] = {"kafka-1", "kafka-2", "kafka-3", "work-0", "work-1"};
    char line[64];
    plain_try(world, "heal all");
    plain_try(world, "free-disk kafka-3");
    for (unsigned i = 0; i < sizeof machines / sizeof machines[0]; i++) {
        snprintf(line, sizeof line, "power-on %s", machines[i]);
        plain_try(world, line);
    }
    for (unsigned i = 0; i < sizeof components / sizeof components[0]; i++) {
        snprintf(line, sizeof line, "resume %s", components[i]);
        plain_try(world, line);
    }
    plain_run(world, world->now_ns + 31 * SECOND_NS); /* Let stopping processes exit. */
    for (unsigned i = 0; i < sizeof components / sizeof components[0]; i++) {
        snprintf(line, sizeof line, "start %s", components[i]);
        plain_try(world, line);
    }
    if (!is_safe_config) /* Destroyed machines never return. */
        plain_try(world, "set k1 unclean.leader.election.enable=yes");
    plain_run(world, world->now_ns + 20 * SECOND_NS);
    plain_say(world, "set c0 rate=0/s");
    plain_say(world, "set c1 rate=0/s");
    plain_say(world, "set w0 work=0s");
    plain_say(world, "set w1 work=0s");
    /* By then each consumer knows all partitions. */
    plain_run(world, world->now_ns + 310 * SECOND_NS);
}

/* Asserts that all replicas of a partition have the same records. */
static void assert_replicas_agree(struct world *world, uint64_t seed)
{
    uint32_t k1 = component_find(world, "k1");
    for (uint32_t partition = 0; partition < kafka_broker_of(world, k1)->replicas.count;
         partition++) {
        uint32_t leader = kafka_broker_leader_of(world, k1, partition);
        if (leader == 0)
            fail_msg("seed %u: nobody leads partition %u", (unsigned)seed, partition);
        const struct replica *replica =
            replica_at(world, kafka_broker_of(world, leader), partition);
        for (uint32_t i = 0; (i = kafka_broker_next(world, k1, i)) != 0;) {
            const struct replica *follower =
                replica_at(world, kafka_broker_of(world, i), partition);
            if (follower->role != REPLICA_FOLLOWER)
                continue;
            if (follower->leader != leader || replica_end(follower) != replica_end(replica))
                fail_msg("seed %u: partition %u ends at %u on %s, at %u on its leader",
                         (unsigned)seed, partition, (unsigned)replica_end(follower),
                         component_at(world, i)->name, (unsigned)replica_end(replica));
            for (uint64_t at = replica->start; at < replica_end(replica); at++)
                assert_int_equal(replica_record(world, follower, at),
                                 replica_record(world, replica, at));
        }
    }
}

/* Asserts that the ledger's copy counts match the records in the partition logs. Any further
 * copies are in sockets. */
static void assert_ledger_copy_counts(struct world *world, uint64_t seed)
{
    uint32_t (*log_copies)[2] = calloc(world->writes + 1, sizeof *log_copies), follower_copies;
    assert_non_null(log_copies);
    for (uint32_t i = 0; (i = component_next(world, i, KIND_KAFKA)) != 0;)
        for (uint32_t partition = 1; partition < kafka_broker_of(world, i)->replicas.count;
             partition++) {
            const struct replica *replica = replica_at(world, kafka_broker_of(world, i), partition);
            for (uint64_t at = replica->start; at < replica_end(replica); at++) {
                uint32_t write = log_record(world, replica_record(world, replica, at))->write;
                log_copies[write][0]++;
                log_copies[write][1] += replica->role != REPLICA_LEADER;
            }
        }
    for (uint64_t write = 1; write <= world->writes; write++) {
        uint32_t copies = message_tracking_copies(world, write, &follower_copies);
        if (copies < log_copies[write][0] || copies > log_copies[write][0] + 1 ||
            follower_copies != log_copies[write][1])
            fail_msg("seed %u: #%u is in %u logs, %u of them away; the ledger says %u and %u",
                     (unsigned)seed, (unsigned)write, log_copies[write][0], log_copies[write][1],
                     copies, follower_copies);
    }
    free(log_copies);
}

static void audit_against_logs(struct world *world, struct write_audit *audit)
{
    for (uint32_t id = 0; (id = component_next(world, id, KIND_KAFKA)) != 0;)
        for (uint32_t i = 1; i < kafka_broker_of(world, id)->replicas.count; i++) {
            const struct replica *replica = replica_at(world, kafka_broker_of(world, id), i);
            for (uint64_t at = replica->start; at < replica_end(replica); at++) {
                uint32_t write = log_record(world, replica_record(world, replica, at))->write;
                audit_get(audit, write)->is_present = true;
            }
        }
    audit_finish(audit, world);
}

static void check_accounting(struct world *world, uint64_t seed, int64_t sums[4])
{
    uint64_t acked = 0, done = 0, lost = 0;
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
        if (is_safe_config && write_state.state == WRITE_GONE)
            fail_msg("seed %u: #%u was acked by all, and is lost by cause %u", (unsigned)seed,
                     (unsigned)write, write_state.cause);
        /* An offset beyond the end of a truncated log may skip the records written later. */
        if (write_state.state != WRITE_DONE &&
            (is_safe_config || write_state.state != WRITE_GONE) &&
            (is_safe_config || write_state.state != WRITE_THERE))
            fail_msg("seed %u: #%u was acked, and is in state %u", (unsigned)seed, (unsigned)write,
                     write_state.state);
    }
    assert_int_equal(acked, plain_metric(world, "c0.acked") + plain_metric(world, "c1.acked"));
    assert_int_equal(lost,
                     plain_metric(world, "c0.acked_lost") + plain_metric(world, "c1.acked_lost"));
    same(world, "c0.unreachable", 0);
    same(world, "c1.unreachable", 0);
    same(world, "c0.in_flight", 0);
    if (is_safe_config) {
        same(world, "c0.duplicated", 0);
        same(world, "c1.duplicated", 0);
        same(world, "c0.out_of_order", 0);
        same(world, "c1.out_of_order", 0);
    }
    sums[0] += (int64_t)acked;
    sums[1] += (int64_t)done;
    sums[2] += (int64_t)lost;
    sums[3] += plain_metric(world, "c0.done_twice") + plain_metric(world, "c1.done_twice");
}

static void no_record_is_unaccounted_for(void **)
{
    int64_t sums[4] = {0};
    for (uint64_t seed = first_seed; seed < first_seed + seed_count; seed++) {
        struct world *world = plain_open(), *copy = plain_open();
        struct write_audit *audit = audit_start(world);
        audit->printed_write = traced_write;
        build_random_world(world, seed);
        for (unsigned i = 0; i < FAULTS; i++) {
            /* Sometimes run long enough for records to time out. */
            plain_run(world, world->now_ns + draw(draw(6) == 0 ? 60000 : 4000) * MS_NS);
            plain_check(world);
            inject_random_fault(world);
            assert_dead_processes_hold_nothing(world);
            plain_check(world);
            assert_ledger_copy_counts(world, seed);
        }
        world_copy(copy, world);
        recover_from_faults(world);
        recover_from_faults(copy);
        plain_check(world);
        if (trace_digest(world) != trace_digest(copy))
            fail_msg("seed %u: a copy goes another way", (unsigned)seed);
        assert_ledger_copy_counts(world, seed);
        assert_replicas_agree(world, seed);
        check_accounting(world, seed, sums);
        audit_against_logs(world, audit);
        assert_nothing_leaks(world);
        plain_close(world);
        plain_close(copy);
    }
    print_message("acked %lld done %lld lost %lld done twice %lld\n", (long long)sums[0],
                  (long long)sums[1], (long long)sums[2], (long long)sums[3]);
    if (seed_count >= FULL_COVERAGE_SEEDS)
        assert_true(sums[1] > 4000 && sums[2] > 20 && sums[3] > 20);
}

int main(int argc, char **argv)
{
    parse_seed_arguments(argc, argv);
    if (argc > 3)
        traced_write = strtoull(argv[3], NULL, 10);
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(no_record_is_unaccounted_for),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
