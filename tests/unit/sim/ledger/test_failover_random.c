/*
 * Property tests on a Redis master with two replicas and three Sentinels, with random persistence
 * settings and faults.  Snapshots are slow, so many faults hit a forked child.
 *
 * A dead process never holds memory or sockets.  After all faults are repaired, the ledger must
 * report exactly the acknowledged writes whose keys the master does not have.
 *
 * Usage: test_failover_random [COUNT [FIRST]] runs COUNT seeds starting at FIRST. With a single
 * seed, it prints the commands.
 */
/* Tier: first, failover, ledger. */
#define SEEDS 12
#include "tests/unit/fixtures/leak_checks.h"
#include "tests/unit/fixtures/random_faults.h"
#include "tests/unit/fixtures/write_audit.h"

#include "sim/redis/store_state.h"

#define NODES  3
#define FAULTS 24

static void build(struct world *world, uint64_t seed, bool has_sentinels)
{
    static const char *const persistence[] = {
        "save=", "save=\"1 1\"", "save= appendonly=yes appendfsync=always",
        "appendonly=yes appendfsync=everysec",
        "appendonly=yes appendfsync=no auto-aof-rewrite-min-size=4kb"};
    const char *target = has_sentinels ? "via=s0,s1,s2" : "to=r0";
    random_state = seed;
    say(world, "seed %" PRIu64, seed);
    say(world, "machine app");
    for (unsigned i = 0; i < NODES; i++) {
        const char *settings = ONE_OF(persistence);
        say(world, "machine m%u", i);
        say(world,
            "add store r%u on m%u %s %s repl-diskless-sync=%s repl-diskless-sync-delay=0 "
            "repl-timeout=5 repl-ping-replica-period=1 rdb-key-save-delay=10000",
            i, i, settings, i == 0 ? "" : "replicaof=r0", draw(3) ? "yes" : "no");
    }
    for (unsigned i = 0; has_sentinels && i < NODES; i++)
        say(world,
            "add sentinel s%u on m%u watch=r0 quorum=2 down-after-milliseconds=1000 "
            "failover-timeout=4000",
            i, i);
    say(world, "add client orders on app %s op=set rate=12/s timeout=1s", target);
    say(world, "add client likes on m0 %s op=incr rate=5/s timeout=300ms retry=2", target);
}

/* The @ stands for a node's number.  A command that does not apply is rejected. */
static void try_on_node(struct world *world, const char *command, unsigned node)
{
    char line[80];
    snprintf(line, sizeof line, "%s", command);
    line[strcspn(line, "@")] = (char)('0' + node);
    if (plain_try(world, line).id == ERROR_NONE && seed_count == 1)
        print_message("at %.3fs %s\n", (double)world->now_ns / 1e9, line);
}

static void inject_random_fault(struct world *world)
{
    static const char *const faults[] = {"kill r@",
                                         "stop r@",
                                         "restart r@",
                                         "restart r@ after 1ms",
                                         "pause r@",
                                         "power-cut m@",
                                         "destroy m@",
                                         "isolate m@",
                                         "cut app m@",
                                         "fill-disk m@",
                                         "restart s@",
                                         "pause s@",
                                         "tell r@ BGSAVE",
                                         "tell r@ BGREWRITEAOF",
                                         "tell r@ CONFIG SET appendonly yes",
                                         "tell r@ CONFIG SET appendonly no",
                                         "tell r@ CLIENT KILL TYPE replica",
                                         "tell s@ SENTINEL FAILOVER r0"};
    const char *fault = ONE_OF(faults);
    try_on_node(world, fault, (unsigned)draw(NODES));
}

static bool is_running(const struct child *child)
{
    return child->type != CHILD_NONE && child->end == CHILD_RUNS;
}

/* This cannot wait for the end of the run, because a power cut would hide the leak. */
static void assert_dead_children_hold_nothing(const struct world *world)
{
    for (uint32_t id = 0; (id = component_next(world, id, KIND_STORE)) != 0;) {
        const struct child *children = store_at(world, id)->children;
        if (!is_running(&children[0]) && !is_running(&children[1]))
            leak_assert_zero(world, id, "a child's memory",
                             memory_of(world, id) - memory_of_process(world, id));
    }
}

static void repair(struct world *world)
{
    if (seed_count == 1)
        print_message("# All faults are repaired at %.3fs.\n", (double)world->now_ns / 1e9);
    repair_all_faults(world);
}

static int64_t read_node_metric(struct world *world, unsigned node, const char *metric)
{
    char name[80];
    snprintf(name, sizeof name, "r%u.%s", node, metric);
    return plain_metric(world, name);
}

/* Returns the master, or NODES unless both other nodes are in sync with it. */
static unsigned find_master(struct world *world)
{
    unsigned master = NODES;
    unsigned replicas = 0;
    for (unsigned i = 0; i < NODES; i++) {
        char line[40];
        if (read_node_metric(world, i, "up") == 0)
            return NODES;
        snprintf(line, sizeof line, "tell r%u INFO replication", i);
        const char *info = plain_answer(world, line);
        replicas += strstr(info, "master_link_status:up") != NULL;
        if (strstr(info, "role:master") != NULL && strstr(info, "connected_slaves:2") != NULL)
            master = i;
    }
    return replicas == NODES - 1 ? master : NODES;
}

static void print_logs(const struct world *world)
{
    for (uint32_t id = 0; (id = component_next(world, id, KIND_NONE)) != 0;) {
        char lines[4096] = "";
        component_log_add(world, id, &TEXT(lines), 12);
        if (component_is_process(world, id))
            printf("%s:\n%s", component_at(world, id)->name, lines);
    }
}

/* Returns the master once it has stayed the same for longer than repl-timeout. */
static unsigned recover(struct world *world)
{
    unsigned master = NODES;
    plain_say(world, "set orders rate=0/s");
    plain_say(world, "set likes rate=0/s");
    for (unsigned round = 0; round < 30; round++) {
        const unsigned previous = master;
        repair(world);
        /* After a failed snapshot, Redis rejects even a replica's PING until the next one succeeds.
         */
        for (unsigned node = 0; node < NODES; node++)
            try_on_node(world, "tell r@ CONFIG SET stop-writes-on-bgsave-error no", node);
        run_more_ms(world, 7000);
        master = find_master(world);
        if (master != NODES && master == previous)
            return master;
    }
    print_logs(world);
    fail_msg("seed %" PRIu64 ": the nodes never agree on a master", world->seed);
    return NODES;
}

static bool has_key(struct world *world, unsigned node, uint64_t key)
{
    const char name[] = {'r', (char)('0' + node), 0};
    const struct store *store = store_at(world, component_find(world, name));
    const struct key_row *row = key_row(world, &store->keys, (uint32_t)key);
    return row != NULL && row->holds != 0;
}

static void look_up_writes(struct world *world, struct write_audit *audit, unsigned master,
                           const char *client)
{
    const uint32_t id = component_find(world, client);
    int64_t lost = 0;
    int64_t unacked_kept = 0;
    for (uint64_t number = 1; number <= world->writes; number++) {
        struct audited_write *write = audit_get(audit, number);
        if (write->writer != id)
            continue;
        write->is_present = has_key(world, master, write->key);
        lost += write->is_acked && !write->is_present;
        unacked_kept += !write->is_acked && write->is_present;
        for (unsigned node = 0; node < NODES; node++)
            if (has_key(world, node, write->key) != write->is_present)
                fail_msg("seed %" PRIu64 ": r%u and its master differ in k:%" PRIu64, world->seed,
                         node, write->key);
    }
    assert_int_equal(metric_by_name(world, id, "lost"), lost);
    assert_int_equal(metric_by_name(world, id, "unacked_kept"), unacked_kept);
    assert_int_equal(metric_by_name(world, id, "unreachable"), 0);
}

static void check_all_seeds(bool has_sentinels)
{
    int64_t lost = 0;
    int64_t writes = 0;
    for (uint64_t seed = first_seed; seed < first_seed + seed_count; seed++) {
        struct world *world = plain_open();
        struct write_audit *audit = audit_start(world);
        build(world, seed, has_sentinels);
        run_more_ms(world, 11000); /* The Sentinels discover the replicas at their second INFO. */
        for (unsigned i = 0; i < FAULTS; i++) {
            inject_random_fault(world);
            assert_dead_processes_hold_nothing(world);
            assert_dead_children_hold_nothing(world);
            run_more_ms(world, draw(draw(2) ? 300 : 3000));
            plain_check(world);
            if (draw(3) == 0)
                repair(world);
        }
        const unsigned master = recover(world);
        look_up_writes(world, audit, master, "orders");
        look_up_writes(world, audit, master, "likes");
        lost += audit_finish(audit, world);
        writes += (int64_t)world->writes;
        assert_nothing_leaks(world);
        plain_close(world);
    }
    if (seed_count >= SEEDS) /* The faults must leave both lost and surviving writes to compare. */
        assert_in_range(lost, writes / 100, writes * 3 / 4);
}

static void the_ledger_matches_the_keys_of_a_fixed_master(void **)
{
    check_all_seeds(false);
}

static void the_ledger_matches_the_keys_after_failovers(void **)
{
    check_all_seeds(true);
}

int main(int argc, char **argv)
{
    parse_seed_arguments(argc, argv);
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_ledger_matches_the_keys_of_a_fixed_master),
        cmocka_unit_test(the_ledger_matches_the_keys_after_failovers),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
