/*
 * Tests that the metric `lost` counts a loss at the time of the fault, for each kind of data store
 * and each fault.
 */
/* Tier: first, ledger. */
#include "tests/unit/fixtures/loss_fixture.h"

#include "sim/ledger/loss_scan.h"

#define ORDERS(options) "add client orders on app rate=0/s arrival=constant " options
#define POWER_CAUSE     "power failed before the write reached disk"
#define DISK_CAUSE      "the disk was destroyed"

/* --- Redis ------------------------------------------------------------------------------------ */

static void redis_loses_the_writes_that_are_not_in_its_files(void **)
{
    enum survivors { NOTHING, SNAPSHOT, EVERYTHING };
    static const struct {
        const char *settings, *fault, *recovery;
        enum survivors survivors;
    } cases[] = {
        {"", "kill db", "start db", SNAPSHOT},
        {"", "power-cut a", "power-on a", SNAPSHOT},
        {"", "destroy a", "power-on a", NOTHING},
        {"", "kill db; remove-file db rdb", "start db", NOTHING},
        {"", "pause db", "resume db", EVERYTHING},
        {"storage=ephemeral", "kill db", "start db", NOTHING},
        {"appendonly=yes appendfsync=no", "kill db", "start db", EVERYTHING},
        {"appendonly=yes appendfsync=no", "power-cut a", "power-on a", NOTHING},
        {"appendonly=yes appendfsync=no", "kill db; power-cut a", "power-on a", NOTHING},
        {"appendonly=yes appendfsync=always", "power-cut a", "power-on a", EVERYTHING},
        {"appendonly=yes appendfsync=always", "destroy a", "power-on a", NOTHING},
    };
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        char line[200];
        snprintf(line, sizeof line, "add store db on a save= %s;" ORDERS("to=db op=set"),
                 cases[i].settings);
        struct world *world = open_loss_world(line);
        const int64_t saved = run_write_load_for_ms(world, 1000);
        plain_say(world, "tell db BGSAVE");
        run_more_ms(world, 500);
        const int64_t total = run_write_load_for_ms(world, 2000);
        const int64_t kept = (int64_t[]){0, saved, total}[cases[i].survivors];
        assert_true(saved > 0 && total > saved);
        run_commands(world, cases[i].fault);
        run_more_ms(world, 1);
        assert_loss(world, total - kept, strcmp(cases[i].fault, "pause db") == 0 ? 0 : kept);
        assert_int_equal(plain_metric(world, "orders.acked_lost"), total - kept);
        run_commands(world, cases[i].recovery);
        plain_try(world, "start db");
        assert_loss_after(world, "", total - kept);
        plain_close(world);
    }
}

static void the_report_names_the_causes_before_the_restart(void **)
{
    struct world *world = open_loss_world("add store db on a save=;" ORDERS("to=db op=set"));
    const int64_t saved = run_write_load_for_ms(world, 1000);
    plain_say(world, "tell db BGSAVE");
    run_more_ms(world, 500);
    const int64_t total = run_write_load_for_ms(world, 2000);
    plain_say(world, "power-cut a");
    assert_report_row(world, total - saved, "acknowledged, then lost");
    assert_report_row(world, saved, "acknowledged, store unavailable");
    run_more_ms(world, 1);
    plain_say(world, "destroy a");
    assert_report_row(world, total, "acknowledged, then lost");
    assert_report_row(world, total - saved, POWER_CAUSE);
    assert_report_row(world, saved, DISK_CAUSE);
    assert_report_row(world, 0, "acknowledged, store unavailable");
    same(world, "orders.acked_lost", total);
    same(world, "orders.unreachable", total);
    plain_close(world);
}

static void a_lost_write_records_the_time_and_cause_of_its_fault(void **)
{
    struct ledger_life write_state;
    struct world *world = open_loss_world("add store db on a save=;" ORDERS("to=db op=set"));
    run_write_load_for_ms(world, 1000);
    plain_say(world, "tell db BGSAVE");
    run_more_ms(world, 500);
    const uint64_t last = (uint64_t)run_write_load_for_ms(world, 1000);
    const uint64_t cut_ns = world->now_ns;
    plain_say(world, "power-cut a");
    run_more_ms(world, 1000);
    assert_true(ledger_get_current_write_state(world, 1, &write_state) && !write_state.lost);
    plain_say(world, "destroy a");
    run_more_ms(world, 1000);
    assert_true(ledger_get_current_write_state(world, 1, &write_state) && write_state.lost);
    assert_int_equal(write_state.cause, LOST_DISK);
    assert_int_equal(write_state.lost_at_ns, cut_ns + SECOND_NS);
    assert_true(ledger_get_current_write_state(world, last, &write_state) && write_state.lost);
    assert_int_equal(write_state.cause, LOST_POWER);
    assert_int_equal(write_state.lost_at_ns, cut_ns);
    plain_close(world);
}

static void a_removed_store_loses_everything(void **)
{
    struct world *world =
        open_loss_world("add store db on a appendonly=yes; add store other on b;" ORDERS("to=db"));
    plain_say(world, "set orders op=set");
    const int64_t total = run_write_load_for_ms(world, 1000);
    run_commands(world, "set orders to=other; remove db");
    assert_true(total > 0);
    assert_loss(world, total, 0);
    plain_close(world);
}

/* Opens a world whose replica lags. Stores the replica's write count in `*replicated`, and
 * returns the master's. */
static int64_t open_lagging_replica(struct world **world, const char *commands, int64_t *replicated)
{
    *world = open_loss_world(commands);
    run_more_ms(*world, 8000);
    *replicated = run_write_load_for_ms(*world, 1000);
    run_more_ms(*world, 2000);
    plain_say(*world, "cut a b");
    const int64_t total = run_write_load_for_ms(*world, 2000);
    assert_true(*replicated > 0 && total > *replicated);
    return total;
}

#define REDIS_PAIR                                                                                 \
    "add store db on a save=; add store copy on b save= appendonly=yes replicaof=db;" ORDERS(      \
        "to=db op=set")

static void a_redis_replica_keeps_its_writes_in_any_state(void **)
{
    static const char *const faults[] = {"kill db", "power-cut a", "destroy a"};
    static const char *const replica_faults[] = {"", "pause copy", "cut app b", "kill copy",
                                                 "power-cut b"};
    for (size_t i = 0; i < sizeof faults / sizeof *faults; i++)
        for (size_t k = 0; k < sizeof replica_faults / sizeof *replica_faults; k++) {
            struct world *world;
            int64_t replicated;
            const int64_t total = open_lagging_replica(&world, REDIS_PAIR, &replicated);
            run_commands(world, replica_faults[k]);
            plain_say(world, faults[i]);
            assert_loss(world, total - replicated, replicated);
            plain_say(world, "destroy b");
            assert_loss(world, total, 0);
            plain_close(world);
        }
}

static void a_stopped_replica_without_files_keeps_only_its_first_sync(void **)
{
    struct world *world = open_loss_world("add store db on a save=;" ORDERS("to=db op=set"));
    const int64_t synced = run_write_load_for_ms(world, 1000);
    plain_say(world, "add store copy on b save= replicaof=db");
    run_more_ms(world, 8000);
    const int64_t total = run_write_load_for_ms(world, 1000);
    plain_say(world, "destroy a");
    assert_loss(world, 0, total);
    plain_say(world, "kill copy");
    assert_loss(world, total - synced, synced);
    assert_loss_after(world, "start copy; tell copy REPLICAOF NO ONE; set orders to=copy",
                      total - synced);
    plain_close(world);
}

static void a_paused_replica_keeps_what_its_socket_has_received(void **)
{
    struct world *world = open_loss_world(REDIS_PAIR);
    run_more_ms(world, 8000);
    plain_say(world, "pause copy");
    const int64_t received = run_write_load_for_ms(world, 1000);
    plain_say(world, "cut a b");
    const int64_t total = run_write_load_for_ms(world, 1000);
    plain_say(world, "destroy a");
    same(world, "copy.keys", 0);
    assert_loss(world, total - received, received);
    plain_say(world, "resume copy");
    run_more_ms(world, 100);
    assert_loss_after(world, "tell copy REPLICAOF NO ONE; set orders to=copy", total - received);
    plain_close(world);
}

static void a_sentinel_failover_confirms_the_loss(void **)
{
    struct world *world;
    int64_t replicated;
    const int64_t total = open_lagging_replica(
        &world,
        "add store db on a save=; add store copy on b save= replicaof=db;"
        "add sentinel s on c watch=db quorum=1 down-after-milliseconds=3000;" ORDERS(
            "via=s op=set"),
        &replicated);
    plain_say(world, "destroy a");
    assert_loss(world, total - replicated, replicated);
    run_more_ms(world, 20000);
    run_write_load_for_ms(world, 3000);
    assert_loss_after(world, "", total - replicated);
    plain_close(world);
}

static void a_cluster_loses_only_the_shard_without_a_node(void **)
{
    struct world *world = open_loss_world(
        "add store n1 on a save= cluster-enabled=yes; add store n2 on b save= cluster-enabled=yes;"
        "add store n3 on c save= cluster-enabled=yes; cluster create n1,n2,n3;" ORDERS(
            "via=n1,n2,n3 op=set"));
    run_more_ms(world, 8000);
    const int64_t total = run_write_load_for_ms(world, 3000);
    const int64_t shard = plain_metric(world, "n2.keys");
    assert_in_range(shard, 1, total / 2);
    plain_say(world, "destroy b");
    assert_loss(world, shard, 0);
    assert_int_equal(ledger_compute_store_loss(world, component_find(world, "n2")).lost, shard);
    assert_int_equal(ledger_compute_store_loss(world, component_find(world, "n1")).lost, 0);
    plain_close(world);
}

static void writes_through_a_server_count_for_both_but_once_in_the_world(void **)
{
    static const char *const servers[] = {
        "add server web on b calls=db calls_op=set;" ORDERS("to=web op=http"),
        "route save \"set db order:user = 1\"; add server web on b;" ORDERS("to=web route=save")};
    for (size_t i = 0; i < sizeof servers / sizeof *servers; i++) {
        struct world *world = open_loss_world("add store db on a save=");
        run_commands(world, servers[i]);
        run_more_ms(world, 1000);
        const int64_t saved = run_write_load_for_ms(world, 1000);
        plain_say(world, "tell db BGSAVE");
        run_more_ms(world, 500);
        const int64_t total = run_write_load_for_ms(world, 1000);
        assert_true(saved > 0 && total > saved);
        plain_say(world, "power-cut a");
        assert_loss(world, total - saved, saved);
        same(world, "web.lost", total - saved);
        assert_report_row(world, total - saved, "of those, with a lost write");
        assert_loss_after(world, "power-on a", total - saved);
        plain_close(world);
    }
}

/* --- Databases -------------------------------------------------------------------------------- */

static const char *const databases[] = {"postgres", "mysql", "mariadb"};

static void a_database_loses_its_commits_only_with_its_disk(void **)
{
    for (size_t i = 0; i < sizeof databases / sizeof *databases; i++) {
        char line[200];
        snprintf(line, sizeof line, "add %s db on a;" ORDERS("to=db op=insert"), databases[i]);
        struct world *world = open_loss_world(line);
        const int64_t total = run_write_load_for_ms(world, 1000);
        assert_true(total > 0);
        plain_say(world, "kill db");
        assert_loss(world, 0, total);
        plain_say(world, "power-cut a");
        assert_loss(world, 0, total);
        plain_say(world, "destroy a");
        assert_loss(world, total, 0);
        plain_close(world);
    }
}

static void a_database_replica_keeps_its_writes_in_any_state(void **)
{
    static const char *const faults[] = {"", "pause copy", "kill copy", "power-cut b"};
    for (size_t i = 0; i < sizeof databases / sizeof *databases; i++)
        for (size_t k = 0; k < sizeof faults / sizeof *faults; k++) {
            char line[200];
            struct world *world;
            int64_t replicated;
            snprintf(line, sizeof line,
                     "add %s db on a %s; add %s copy on b replicaof=db;" ORDERS("to=db op=insert"),
                     databases[i], i == 0 ? "" : "log_bin=on", databases[i]);
            const int64_t total = open_lagging_replica(&world, line, &replicated);
            run_commands(world, faults[k]);
            plain_say(world, "destroy a");
            assert_loss(world, total - replicated, replicated);
            assert_report_row(world, total - replicated, "acknowledged, then lost");
            if (i == 0) /* PostgreSQL had flushed every commit. */
                assert_report_row(world, total - replicated, DISK_CAUSE);
            plain_say(world, "destroy b");
            assert_loss(world, total, 0);
            plain_close(world);
        }
}

static void a_dump_on_another_host_keeps_its_writes(void **)
{
    for (size_t i = 0; i < sizeof databases / sizeof *databases; i++) {
        char line[200];
        snprintf(line, sizeof line, "add %s db on a;" ORDERS("to=db op=insert"), databases[i]);
        struct world *world = open_loss_world(line);
        const int64_t dumped = run_write_load_for_ms(world, 1000);
        plain_say(world, "dump db to=c");
        run_more_ms(world, 40000);
        const int64_t total = run_write_load_for_ms(world, 1000);
        plain_say(world, "dump db");
        run_more_ms(world, 40000);
        plain_say(world, "destroy a");
        assert_loss(world, total - dumped, dumped);
        same(world, "orders.unreadable", total);
        plain_say(world, "power-cut c");
        assert_loss(world, total - dumped, dumped);
        /* Once an empty database serves requests, the writes count as lost until they are
         * restored. */
        assert_loss_after(world, "power-on c; power-on a", total);
        assert_loss_after(world, "restore db from=dump", total - dumped);
        run_commands(world, "destroy a; destroy c");
        assert_loss(world, total, 0);
        plain_close(world);
    }
}

static void archived_wal_extends_a_base_backup(void **)
{
    struct world *world = open_loss_world(
        "add postgres db on a archive_mode=on archive_to=c archive_timeout=5s;" ORDERS(
            "to=db op=insert"));
    run_write_load_for_ms(world, 1000);
    plain_say(world, "base-backup db to=c");
    run_more_ms(world, 20000);
    const int64_t archived = run_write_load_for_ms(world, 1000);
    run_more_ms(world, 20000);
    plain_say(world, "cut a c");
    const int64_t total = run_write_load_for_ms(world, 1000);
    plain_say(world, "destroy a");
    assert_loss(world, total - archived, archived);
    assert_loss_after(world, "heal a c; power-on a; restore db from=archive", total - archived);
    plain_close(world);
}

/* --- Brokers ---------------------------------------------------------------------------------- */

static void a_queue_that_fsyncs_loses_its_messages_only_with_its_disk(void **)
{
    struct world *world =
        open_loss_world("add rabbitmq db on a durable=yes classic_fsync=yes;" ORDERS(
            "to=db op=publish persistent=yes confirms=yes"));
    const int64_t persistent = run_write_load_for_ms(world, 1000);
    plain_say(world, "set orders persistent=no");
    const int64_t total = run_write_load_for_ms(world, 1000);
    assert_true(persistent > 0 && total > persistent);
    plain_say(world, "kill db");
    assert_loss(world, total - persistent, persistent);
    plain_say(world, "power-cut a");
    assert_loss(world, total - persistent, persistent);
    plain_say(world, "destroy a");
    assert_loss(world, total, 0);
    assert_report_row(world, persistent, DISK_CAUSE);
    same(world, "orders.unreachable", persistent);
    assert_loss_after(world, "power-on a", total);
    plain_close(world);
}

static void processed_messages_are_not_lost_with_the_broker(void **)
{
    static const char *const brokers[] = {
        "add rabbitmq db on a durable=yes classic_fsync=yes;" ORDERS(
            "to=db op=publish persistent=yes confirms=yes"),
        "add kafka db on a;" ORDERS("to=db op=produce acks=all")};
    for (size_t i = 0; i < sizeof brokers / sizeof *brokers; i++) {
        struct world *world = open_loss_world(brokers[i]);
        plain_say(world, "add worker mail on b from=db work=1ms");
        run_more_ms(world, 10000);
        const int64_t processed = run_write_load_for_ms(world, 1000);
        run_more_ms(world, 1000);
        plain_say(world, "kill mail");
        const int64_t total = run_write_load_for_ms(world, 1000);
        assert_true(processed > 0 && total > processed);
        plain_say(world, "destroy a");
        assert_loss(world, total - processed, 0);
        plain_close(world);
    }
}

static void replicated_messages_survive_until_the_last_disk(void **)
{
    static const char *const clusters[] = {
        "add rabbitmq db on a type=quorum; add rabbitmq n2 on b join=db;"
        "add rabbitmq n3 on c join=db;" ORDERS("to=db op=publish persistent=yes confirms=yes"),
        "add kafka db on a replication.factor=3; add kafka n2 on b join=db;"
        "add kafka n3 on c join=db;" ORDERS("to=db op=produce acks=all")};
    for (size_t i = 0; i < sizeof clusters / sizeof *clusters; i++) {
        struct world *world = open_loss_world(clusters[i]);
        run_more_ms(world, 10000);
        const int64_t fully_replicated = run_write_load_for_ms(world, 1000);
        run_more_ms(world, 40000);
        plain_say(world, "power-cut c");
        run_more_ms(world, 60000);
        const int64_t total = run_write_load_for_ms(world, 1000);
        assert_true(fully_replicated > 0 && total > fully_replicated);
        run_commands(world, "kill n2; destroy a");
        assert_loss(world, 0, total);
        plain_say(world, "destroy b");
        assert_loss(world, total - fully_replicated, fully_replicated);
        plain_say(world, "destroy c");
        assert_loss(world, total, 0);
        assert_loss_after(world, "power-on a; power-on b; power-on c", total);
        plain_close(world);
    }
}

static void a_single_kafka_broker_loses_its_page_cache_in_a_power_cut(void **)
{
    struct world *world = open_loss_world("add kafka db on a;" ORDERS("to=db op=produce acks=1"));
    run_more_ms(world, 5000);
    const int64_t flushed = run_write_load_for_ms(world, 1000);
    run_more_ms(world, 40000);
    const int64_t total = run_write_load_for_ms(world, 1000);
    assert_true(flushed > 0 && total > flushed);
    plain_say(world, "kill db");
    assert_loss(world, 0, total);
    plain_say(world, "power-cut a");
    assert_loss(world, total - flushed, flushed);
    plain_say(world, "destroy a");
    assert_loss(world, total, 0);
    plain_close(world);
}

static void the_write_counter_counts_each_write_in_exactly_one_pass(void **)
{
    static const uint64_t writes[] = {100000, 7, 7 + WRITE_COUNTER_RANGE, 100000, 7, 100000};
    static struct write_counter counter;
    unsigned counts[sizeof writes / sizeof *writes] = {0};
    unsigned unique = 0;
    write_counter_init(&counter);
    do {
        unique += write_counter_add(&counter, 9, true);
        for (size_t i = 0; i < sizeof writes / sizeof *writes; i++)
            counts[i] += write_counter_add(&counter, writes[i], false);
    } while (write_counter_next_pass(&counter));
    assert_memory_equal(counts, ((unsigned[]){1, 1, 1, 2, 2, 3}), sizeof counts);
    assert_int_equal(unique, 1);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(redis_loses_the_writes_that_are_not_in_its_files),
        cmocka_unit_test(the_report_names_the_causes_before_the_restart),
        cmocka_unit_test(a_lost_write_records_the_time_and_cause_of_its_fault),
        cmocka_unit_test(a_removed_store_loses_everything),
        cmocka_unit_test(a_redis_replica_keeps_its_writes_in_any_state),
        cmocka_unit_test(a_stopped_replica_without_files_keeps_only_its_first_sync),
        cmocka_unit_test(a_paused_replica_keeps_what_its_socket_has_received),
        cmocka_unit_test(a_sentinel_failover_confirms_the_loss),
        cmocka_unit_test(a_cluster_loses_only_the_shard_without_a_node),
        cmocka_unit_test(writes_through_a_server_count_for_both_but_once_in_the_world),
        cmocka_unit_test(a_database_loses_its_commits_only_with_its_disk),
        cmocka_unit_test(a_database_replica_keeps_its_writes_in_any_state),
        cmocka_unit_test(a_dump_on_another_host_keeps_its_writes),
        cmocka_unit_test(archived_wal_extends_a_base_backup),
        cmocka_unit_test(a_queue_that_fsyncs_loses_its_messages_only_with_its_disk),
        cmocka_unit_test(processed_messages_are_not_lost_with_the_broker),
        cmocka_unit_test(replicated_messages_survive_until_the_last_disk),
        cmocka_unit_test(a_single_kafka_broker_loses_its_page_cache_in_a_power_cut),
        cmocka_unit_test(the_write_counter_counts_each_write_in_exactly_one_pass),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
