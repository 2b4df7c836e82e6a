/*
 * Tests this property on random fault histories: while the only data store is down, `lost` equals
 * its value after the restart. The only exception is a write that
 * the store has already reported as lost, such as an evicted key, but that an older snapshot
 * restores. Usage: test_lost_random [HISTORIES] runs more histories, and OUTAGE_SHOW=1 prints their
 * commands.
 */
/* Tier: first, ledger. */
#include "tests/unit/fixtures/leak_checks.h"
#include "tests/unit/fixtures/loss_fixture.h"

#include "sim/engine/random.h"

#define COUNT(array) (sizeof(array) / sizeof *(array))
#define OUTAGES      4

struct store_type {
    const char *const *settings; /* Each list ends with NULL. */
    const char *const *loads;
    const char *const *events;
    bool has_worker;
};

static const char *const redis_settings[] = {
    "store db on a save=",
    "store db on a save=\"1 1\"",
    "store db on a save=\"2 10\" maxmemory=1mb maxmemory-policy=allkeys-lru",
    "store db on a appendonly=yes appendfsync=everysec",
    "store db on a appendonly=yes appendfsync=no auto-aof-rewrite-min-size=7kb",
    "store db on a appendonly=yes appendfsync=always",
    NULL};
static const char *const redis_loads[] = {
    "op=set", "op=set keys=5", "op=set keys=200 retry=3", "op=incr keys=5", "op=del keys=5", NULL};
static const char *const redis_events[] = {
    "tell db BGSAVE",      "tell db BGREWRITEAOF", "tell db CONFIG SET appendonly yes",
    "tell db DEL k:0 k:1", "pause db for 1200ms",  NULL};
static const char *const sql_settings[] = {
    "postgres db on a",
    "postgres db on a synchronous_commit=off",
    "mysql db on a innodb_flush_log_at_trx_commit=2 sync_binlog=0",
    "mariadb db on a innodb_flush_log_at_trx_commit=0",
    "mysql db on a storage=ephemeral",
    NULL};
static const char *const sql_loads[] = {"op=insert", "op=update keys=20 retry=3", NULL};
static const char *const rabbitmq_settings[] = {
    "rabbitmq db on a durable=yes",       "rabbitmq db on a durable=no",
    "rabbitmq db on a type=quorum",       "rabbitmq db on a durable=yes storage=ephemeral",
    "rabbitmq db on a classic_fsync=yes", NULL};
static const char *const rabbitmq_loads[] = {"op=publish persistent=yes confirms=yes retry=3",
                                             "op=publish persistent=yes confirms=no",
                                             "op=publish persistent=no confirms=yes", NULL};
static const char *const kafka_settings[] = {"kafka db on a", "kafka db on a partitions=3", NULL};
static const char *const kafka_loads[] = {"op=produce acks=1", "op=produce acks=all", NULL};
static const char *const pauses[] = {"pause db for 1200ms", "pause db for 10ms", NULL};

static unsigned histories = 12;

static const char *pick_line(struct stream *stream, const char *const *lines)
{
    size_t count = 0;
    while (lines[count] != NULL)
        count++;
    return lines[stream_below(stream, count)];
}

/* A command that does not fit the world's state is skipped, unless it is `required`. */
static void run_command(struct world *world, const char *line, bool required)
{
    if (getenv("OUTAGE_SHOW") != NULL)
        print_message("%.6f %s\n", (double)world->now_ns / 1e9, line);
    if (required)
        plain_say(world, line);
    else
        plain_try(world, line);
}

static struct world *build_world(struct stream *stream, const struct store_type *type)
{
    static const char *const disks[] = {"set a fsync=1ms", "set a fsync=300ms",
                                        "set a dirty_expire=1s dirty_writeback=500ms", NULL};
    static const char *const clients[] = {"orders", "carts"};
    struct world *world = open_loss_world("");
    char line[200];
    run_command(world, pick_line(stream, disks), true);
    snprintf(line, sizeof line, "add %s", pick_line(stream, type->settings));
    run_command(world, line, true);
    for (size_t i = 0; i < COUNT(clients); i++) {
        snprintf(line, sizeof line, "add client %s on app to=db rate=%u/s %s", clients[i],
                 10 + (unsigned)stream_below(stream, 60), pick_line(stream, type->loads));
        run_command(world, line, true);
    }
    if (type->has_worker && stream_below(stream, 2) == 0)
        run_command(world, "add worker mail on b from=db work=60ms", true);
    return world;
}

/* Counts the writes of `owner` that were evicted or deleted before, and that are back afterwards.
 */
static int64_t count_resurrected_writes(const struct world *before, const struct world *after,
                                        const char *owner)
{
    const uint32_t id = component_find(before, owner);
    int64_t count = 0;
    if (component_at(before, component_find(before, "db"))->kind != KIND_STORE)
        return 0; /* Only Redis restarts from a snapshot. */
    for (uint64_t write = 1; write <= before->writes; write++) {
        struct ledger_life state;
        assert_true(ledger_of(before, write, &state));
        if (state.outcome != LEDGER_ACKED || !state.lost ||
            (id != before->self && state.client != id))
            continue;
        assert_true(ledger_of(after, write, &state));
        count += !state.lost;
    }
    return count;
}

/* Returns the loss, which a copy of the world confirms by a restart without any traffic. */
static int64_t check_loss_against_restart(struct world *world, struct world *copy, unsigned history)
{
    static const char *const owners[] = {"orders", "carts", "world"};
    char report[4096] = "";
    char name[40];
    int64_t lost[COUNT(owners)];
    world_copy(copy, world);
    plain_try(copy, "kill mail");
    component_signal(copy, component_find(copy, "orders"), SIGNAL_KILL);
    component_signal(copy, component_find(copy, "carts"), SIGNAL_KILL);
    run_more_ms(copy, 5);
    for (size_t i = 0; i < COUNT(owners); i++) {
        snprintf(name, sizeof name, "%s.lost", owners[i]);
        lost[i] = plain_metric(copy, name);
    }
    ledger_report(copy, &TEXT(report), LANGUAGE_EN);
    plain_try(copy, "power-on a");
    plain_try(copy, "start db");
    for (unsigned i = 0; i < 200 && (i < 2 || ledger_of_all(copy).unreachable != 0); i++) {
        if (ledger_of_all(copy).unreachable != 0)
            assert_int_equal(plain_metric(copy, "world.lost"), lost[COUNT(owners) - 1]);
        run_more_ms(copy, i < 2 ? 1 : 250);
    }
    assert_int_equal(ledger_of_all(copy).unreachable, 0);
    for (size_t i = 0; i < COUNT(owners); i++) {
        snprintf(name, sizeof name, "%s.acked_lost", owners[i]);
        if (plain_metric(copy, name) != lost[i] - count_resurrected_writes(world, copy, owners[i]))
            fail_msg("history %u: %s is %" PRId64 ", but the report said:\n%s", history, name,
                     plain_metric(copy, name), report);
    }
    return lost[COUNT(owners) - 1];
}

static void check_random_fault_histories(const struct store_type *type)
{
    static const char *const faults[] = {"kill db", "power-cut a", "destroy a", NULL};
    struct world *copy = plain_open();
    unsigned with_loss = 0;
    for (unsigned history = 0; history < histories; history++) {
        struct stream stream = stream_of(history, "lost", type->settings[0]);
        struct world *world = build_world(&stream, type);
        for (unsigned outage = 0; outage < OUTAGES; outage++) {
            run_more_ms(world, stream_below(&stream, 3000));
            run_command(world, pick_line(&stream, type->events), false);
            run_more_ms(world, stream_below(&stream, 3000));
            for (uint64_t faults_left = 1 + stream_below(&stream, 2); faults_left != 0;
                 faults_left--) {
                run_command(world, pick_line(&stream, faults), false);
                run_more_ms(world, stream_below(&stream, 500));
                assert_dead_processes_hold_nothing(world);
                with_loss += check_loss_against_restart(world, copy, history) != 0;
            }
            run_command(world, "power-on a", false);
            run_command(world, "start db", false);
            run_more_ms(world, stream_below(&stream, 10000));
        }
        assert_nothing_leaks(world);
        plain_close(world);
    }
    assert_true(with_loss > histories);
    plain_close(copy);
}

static void the_restart_of_redis_confirms_the_loss(void **)
{
    check_random_fault_histories(
        &(struct store_type){redis_settings, redis_loads, redis_events, false});
}

static void the_restart_of_a_database_confirms_the_loss(void **)
{
    check_random_fault_histories(&(struct store_type){sql_settings, sql_loads, pauses, false});
}

static void the_restart_of_rabbitmq_confirms_the_loss(void **)
{
    check_random_fault_histories(
        &(struct store_type){rabbitmq_settings, rabbitmq_loads, pauses, true});
}

static void the_restart_of_kafka_confirms_the_loss(void **)
{
    check_random_fault_histories(&(struct store_type){kafka_settings, kafka_loads, pauses, true});
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_restart_of_redis_confirms_the_loss),
        cmocka_unit_test(the_restart_of_a_database_confirms_the_loss),
        cmocka_unit_test(the_restart_of_rabbitmq_confirms_the_loss),
        cmocka_unit_test(the_restart_of_kafka_confirms_the_loss),
    };
    if (argc > 1)
        histories = (unsigned)strtoul(argv[1], NULL, 10);
    return cmocka_run_group_tests(tests, NULL, NULL);
}
