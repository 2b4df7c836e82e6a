/*
 * Tests the name that Sentinel uses for a master after a failover, what it writes to redis.conf,
 * and the events that it logs.
 */
/* Tier: first, failover. */
#include "tests/unit/fixtures/store_fixture.h"

/* Opens a master, two replicas and three Sentinels, which have all discovered each other after
 * 15 s. */
static struct world *open_sentinel_world(const char *parameters)
{
    static const char *const machines[] = {"m-1", "m-2", "m-3", "s-1", "s-2", "s-3"};
    struct world *world = plain_open();
    char line[300];
    for (unsigned i = 0; i < 6; i++) {
        snprintf(line, sizeof line, "machine %s", machines[i]);
        plain_say(world, line);
    }
    for (unsigned i = 1; i <= 3; i++) {
        snprintf(line, sizeof line, "add store r%u on m-%u save= repl-diskless-sync-delay=0 %s %s",
                 i, i,
                 i == 1   ? ""
                 : i == 2 ? "replicaof=r1 replica-priority=10"
                          : "replicaof=r1",
                 parameters);
        plain_say(world, line);
    }
    for (unsigned i = 1; i <= 3; i++) {
        snprintf(line, sizeof line, "add sentinel s%u on s-%u watch=r1 %s", i, i,
                 "down-after-milliseconds=1000");
        plain_say(world, line);
    }
    run_more_ms(world, 15000);
    return world;
}

static const char *tell_reply(struct world *world, const char *arguments)
{
    static char buffer[65536];
    char line[300];
    struct text reply = TEXT(buffer);
    struct command command;
    struct error error;
    text_clear(&reply);
    snprintf(line, sizeof line, "tell %s", arguments);
    plain_command(&command, line);
    if (!world_command(world, &command, &reply, &error))
        fail_msg("%s failed", line);
    return buffer;
}

/* Asserts that the Sentinels report the master at `address` under its original name, in every
 * reply. */
static void assert_master_named(struct world *world, const char *address)
{
    char line[100];
    for (unsigned i = 1; i <= 3; i++) {
        snprintf(line, sizeof line, "s%u SENTINEL GET-MASTER-ADDR-BY-NAME r1", i);
        assert_non_null(strstr(tell_reply(world, line), address));
        snprintf(line, sizeof line, "s%u SENTINEL MASTERS", i);
        assert_non_null(strstr(tell_reply(world, line), "    name r1\n"));
        assert_non_null(strstr(tell_reply(world, line), address));
        snprintf(line, sizeof line, "s%u ROLE", i);
        assert_non_null(strstr(tell_reply(world, line), "\"r1\""));
    }
    for (unsigned i = 2; i <= 3; i++) {
        snprintf(line, sizeof line, "s1 SENTINEL MASTER r%u", i);
        assert_string_equal(tell_reply(world, line), "(error) ERR No such master with that name\n");
        snprintf(line, sizeof line, "s1 SENTINEL GET-MASTER-ADDR-BY-NAME r%u", i);
        assert_string_equal(tell_reply(world, line), "(nil)\n");
    }
}

static void a_master_keeps_its_name_over_failovers(void **)
{
    struct world *world = open_sentinel_world("");
    assert_master_named(world, "10.0.0.1");
    plain_say(world, "kill r1");
    run_more_ms(world, 15000);
    assert_master_named(world, "10.0.0.2");
    plain_say(world, "start r1");
    plain_say(world, "restart s3");
    run_more_ms(world, 30000);
    assert_master_named(world, "10.0.0.2");
    plain_say(world, "set r3 replica-priority=0");
    run_more_ms(world, 15000);
    assert_string_equal(tell_reply(world, "s2 SENTINEL FAILOVER r1"), "OK\n");
    run_more_ms(world, 15000);
    assert_master_named(world, "10.0.0.1");
    plain_close(world);
}

/* After SENTINEL RESET, the next INFO and hello messages rediscover the other instances. */
static void a_reset_rediscovers_all_instances(void **)
{
    struct world *world = open_sentinel_world("");
    assert_string_equal(tell_reply(world, "s1 SENTINEL RESET x*"), "(integer) 0\n");
    same(world, "s1.slaves", 2);
    assert_string_equal(tell_reply(world, "s1 SENTINEL RESET r?"), "(integer) 1\n");
    same(world, "s1.slaves", 0);
    same(world, "s1.sentinels", 1);
    run_more_ms(world, 15000);
    same(world, "s1.slaves", 2);
    same(world, "s1.sentinels", 3);
    plain_say(world, "kill r1");
    run_more_ms(world, 15000);
    assert_master_named(world, "10.0.0.2");
    plain_close(world);
}

/* Performs a failover and then restarts all Redis servers from their files, with no Sentinel to
 * correct them. */
static struct world *fail_over_and_restart(const char *parameters)
{
    struct world *world = open_sentinel_world(parameters);
    for (unsigned i = 1; i <= 3; i++) {
        char line[60];
        snprintf(line, sizeof line, "r%u CONFIG SET maxmemory 1gb", i);
        assert_string_equal(tell_reply(world, line), "OK\n");
    }
    plain_say(world, "kill r1");
    run_more_ms(world, 15000);
    for (unsigned i = 1; i <= 3; i++) {
        char line[20];
        snprintf(line, sizeof line, "kill s%u", i);
        plain_say(world, line);
    }
    plain_say(world, "start r1");
    plain_say(world, "restart r2");
    plain_say(world, "restart r3");
    run_more_ms(world, 10000);
    return world;
}

/* Redis's CONFIG REWRITE writes all current settings, not only the new master. */
static void a_failover_rewrites_the_files_of_reconfigured_servers(void **)
{
    struct world *world = fail_over_and_restart("config-file=/etc/redis/redis.conf");
    assert_string_equal(tell_reply(world, "r1 CONFIG GET replicaof maxmemory"),
                        "1) \"maxmemory\"\n2) \"0\"\n3) \"replicaof\"\n4) \"\"\n");
    assert_string_equal(tell_reply(world, "r2 CONFIG GET replicaof maxmemory"),
                        "1) \"maxmemory\"\n2) \"1073741824\"\n3) \"replicaof\"\n4) \"\"\n");
    assert_string_equal(tell_reply(world, "r3 CONFIG GET replicaof maxmemory"),
                        "1) \"maxmemory\"\n2) \"1073741824\"\n3) \"replicaof\"\n4) \"m-2 6379\"\n");
    plain_close(world);
}

/* This applies to worlds that name no configuration file. */
static void without_a_file_only_the_master_is_kept(void **)
{
    struct world *world = fail_over_and_restart("");
    assert_string_equal(tell_reply(world, "r2 CONFIG GET replicaof maxmemory"),
                        "1) \"maxmemory\"\n2) \"0\"\n3) \"replicaof\"\n4) \"\"\n");
    assert_string_equal(tell_reply(world, "r3 CONFIG GET replicaof maxmemory"),
                        "1) \"maxmemory\"\n2) \"0\"\n3) \"replicaof\"\n4) \"r2 6379\"\n");
    plain_close(world);
}

/* Returns true if these texts appear in order in the log of one of the Sentinels. */
static bool log_has_in_order(struct world *world, const char *const *expected)
{
    static char log[65536];
    for (unsigned i = 1; i <= 3; i++) {
        char name[8];
        struct text text = TEXT(log);
        text_clear(&text);
        snprintf(name, sizeof name, "s%u", i);
        component_log_add(world, component_find(world, name), &text, COMPONENT_LOG_LINES);
        const char *cursor = log;
        for (unsigned w = 0; expected[w] != NULL && cursor != NULL; w++)
            cursor = strstr(cursor, expected[w]);
        if (cursor != NULL)
            return true;
    }
    return false;
}

/* r3 is reconfigured to follow the new master but cannot reach it. */
static void a_failover_that_times_out_still_ends(void **)
{
    static const char *const steps[] = {
        "+new-epoch 1",
        "+try-failover master r1",
        "+vote-for-leader ",
        "+elected-leader master r1",
        "+failover-state-select-slave master r1",
        "+selected-slave slave 10.0.0.2:6379 10.0.0.2 6379 @ r1 10.0.0.1 6379",
        "+failover-state-send-slaveof-noone slave 10.0.0.2:6379",
        "+failover-state-wait-promotion slave 10.0.0.2:6379",
        "+promoted-slave slave 10.0.0.2:6379",
        "+failover-state-reconf-slaves master r1",
        "+slave-reconf-sent slave 10.0.0.3:6379",
        "+failover-end-for-timeout master r1",
        "+failover-end master r1",
        "+switch-master r1 10.0.0.1 6379 10.0.0.2 6379",
        NULL};
    struct world *world = open_sentinel_world("");
    for (unsigned i = 1; i <= 3; i++) {
        char line[60];
        snprintf(line, sizeof line, "set s%u failover-timeout=8000", i);
        plain_say(world, line);
    }
    plain_say(world, "cut m-2 m-3");
    plain_say(world, "kill r1");
    run_more_ms(world, 6000);
    assert_false(log_has_in_order(world, (const char *const[]){"+failover-end", NULL}));
    run_more_ms(world, 9000);
    assert_true(log_has_in_order(world, steps));
    plain_close(world);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_master_keeps_its_name_over_failovers),
        cmocka_unit_test(a_reset_rediscovers_all_instances),
        cmocka_unit_test(a_failover_rewrites_the_files_of_reconfigured_servers),
        cmocka_unit_test(without_a_file_only_the_master_is_kept),
        cmocka_unit_test(a_failover_that_times_out_still_ends),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
