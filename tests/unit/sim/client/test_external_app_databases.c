/*
 * Tests Redis's numbered databases in combination with keyspace events, blocking commands,
 * tracking, scripts, streams and faults.
 */
/* Tier: ci, serve. */
#include "lab/lua/engine.h"
#include "tests/unit/fixtures/external_app_fixture.h"

#define OK "+OK\r\n"

static void assert_contains(const char *text, const char *expected)
{
    if (strstr(text, expected) == NULL)
        fail_msg("%s\nhas not %s", text, expected);
}

/* Returns what a connection has received since the last call, without the RESP framing. */
static const char *received_text(struct world *world, uint32_t connection)
{
    static char buffer[4096];
    struct text text = TEXT(buffer);
    text_clear(&text);
    run_more_ms(world, 20);
    for (const char *at = app_connections[connection].at; *at != '\0'; at = strchr(at, '\n') + 1) {
        if (strchr("*$>", *at) != NULL)
            continue;
        text_add(&text, text.used == 0 ? "" : " ");
        text_add_bytes(&text, at, strcspn(at, "\r"));
    }
    app_connections[connection].used = 0;
    app_connections[connection].at[0] = '\0';
    return buffer;
}

/* Opens a world in which connections 1 and 2 have selected database 3. */
static struct world *open_with_database_three(const char *parameters)
{
    script_engine_set(&lua_script_engine);
    struct world *world = external_app_world(parameters);
    assert_app_reply(world, 1, "SELECT 3", OK);
    assert_app_reply(world, 2, "SELECT 3", OK);
    return world;
}

/* Adds a replica, on which connection 9 has selected database 3. */
static void replica_joins(struct world *world)
{
    plain_say(world, "machine redis-2");
    plain_say(world, "add store copy on redis-2 replicaof=cache save=\"\"");
    run_more_ms(world, 7000);
    app_open_connection(world, 9, "copy");
    assert_app_reply(world, 9, "SELECT 3", OK);
}

static void a_key_that_moves_has_one_event_at_each_end(void **)
{
    struct world *world = open_with_database_three("save= notify-keyspace-events=KA");
    app_request(world, 1, "XADD a 1-1 f v");
    app_request(world, 1, "EXPIRE a 100");
    app_request(world, 1, "SET b old");
    app_request(world, 2, "PSUBSCRIBE __key*");
    received_text(world, 2);
    assert_app_reply(world, 1, "RENAME a b", OK);
    assert_string_equal(received_text(world, 2), "pmessage __key* __keyspace@3__:a rename_from "
                                                 "pmessage __key* __keyspace@3__:b rename_to");
    assert_app_reply(world, 1, "COPY b c DB 4", ":1\r\n");
    assert_string_equal(received_text(world, 2), "pmessage __key* __keyspace@4__:c copy_to");
    assert_app_reply(world, 1, "MOVE b 12", ":1\r\n");
    assert_string_equal(received_text(world, 2), "pmessage __key* __keyspace@3__:b move_from "
                                                 "pmessage __key* __keyspace@12__:b move_to");
    plain_close(world);
}

static void select_in_a_script_is_local_and_monitor_shows_it(void **)
{
    struct world *world = open_with_database_three("save=");
    assert_contains(app_request(world, 1, "CLIENT INFO"), " db=3 ");
    assert_app_reply(world, 2, "MONITOR", OK);
    assert_app_reply(world, 1, "EVAL \"redis.call('select', 7) return redis.call('incr', 'n')\" 0",
                     ":1\r\n");
    assert_app_reply(world, 1, "EXISTS n", ":0\r\n");
    const char *received = received_text(world, 2);
    assert_contains(received, "[7 lua] \"incr\"");
    assert_contains(strstr(received, "[7 lua]"), "[3 ");
    answers(world, "-n 7 GET n", "\"1\"");
    plain_close(world);
}

static void watches_and_blocking_commands_are_per_database(void **)
{
    struct world *world = open_with_database_three("save=");
    assert_app_reply(world, 1, "WATCH w", OK);
    app_request(world, 3, "SET w other");
    app_request(world, 1, "MULTI");
    assert_app_reply(world, 1, "EXEC", "*0\r\n");
    app_request(world, 1, "WATCH w");
    app_request(world, 1, "SELECT 0");
    assert_app_reply(world, 3, "MOVE w 3", ":1\r\n");
    app_request(world, 1, "MULTI");
    assert_app_reply(world, 1, "EXEC", "*-1\r\n");

    app_send(world, 2, "BLPOP l 0");
    app_request(world, 3, "RPUSH l x");
    assert_string_equal(received_text(world, 2), "");
    app_request(world, 3, "MOVE l 3");
    assert_string_equal(received_text(world, 2), "l x");
    app_send(world, 2, "XREAD BLOCK 0 STREAMS s 0");
    app_request(world, 3, "XADD s 1-1 f v");
    assert_string_equal(received_text(world, 2), "");
    app_request(world, 3, "COPY s s DB 3");
    assert_string_equal(received_text(world, 2), "s 1-1 f v");
    plain_close(world);
}

static void a_consumer_group_does_not_trigger_watch_or_tracking(void **)
{
    struct world *world = open_with_database_three("save=");
    app_request(world, 1, "XADD s 1-1 f v");
    app_request(world, 2, "HELLO 3");
    app_request(world, 2, "CLIENT TRACKING ON");
    app_request(world, 2, "XLEN s");
    app_request(world, 2, "WATCH s");
    app_request(world, 1, "XGROUP CREATE s g 0");
    app_request(world, 1, "XREADGROUP GROUP g c STREAMS s >");
    assert_app_reply(world, 1, "XACK s g 1-1", ":1\r\n");
    assert_string_equal(received_text(world, 2), "+OK");
    app_request(world, 2, "MULTI");
    assert_app_reply(world, 2, "EXEC", "*0\r\n");
    app_request(world, 1, "XDEL s 1-1");
    assert_string_equal(received_text(world, 2), "invalidate s");
    plain_close(world);
}

static void a_flush_unblocks_xreadgroup(void **)
{
    static const char *const flushes[] = {"FLUSHALL", "-n 3 FLUSHDB"};
    struct world *world = open_with_database_three("save=");
    app_send(world, 3, "XREAD BLOCK 0 STREAMS s 0");
    for (unsigned i = 0; i < 2; i++) {
        assert_app_reply(world, 1, "XGROUP CREATE s g 0 MKSTREAM", OK);
        app_send(world, 2, "XREADGROUP GROUP g c BLOCK 0 STREAMS s >");
        assert_string_equal(received_text(world, 2), "");
        answers(world, flushes[i], "OK");
        assert_contains(received_text(world, 2), "-UNBLOCKED");
    }
    assert_string_equal(received_text(world, 3), "");
    plain_close(world);
}

static void evicting_a_stream_unblocks_readers_and_invalidates_on_a_replica(void **)
{
    struct world *world = open_with_database_three("save= maxmemory-policy=allkeys-lru");
    replica_joins(world);
    app_request(world, 1, "XGROUP CREATE s g 0 MKSTREAM");
    app_open_connection(world, 8, "cache");
    app_send(world, 2, "XREADGROUP GROUP g c BLOCK 0 STREAMS s >");
    for (uint32_t reader = 8; reader <= 9; reader++) {
        app_request(world, reader, "HELLO 3");
        app_request(world, reader, "SELECT 3");
        app_request(world, reader, "CLIENT TRACKING ON");
        assert_app_reply(world, reader, "EXISTS s", ":1\r\n");
        received_text(world, reader);
    }
    app_request(world, 1, "CONFIG SET maxmemory 1");
    assert_app_reply(world, 1, "EXISTS s", ":0\r\n");
    assert_contains(received_text(world, 2), "-UNBLOCKED");
    assert_string_equal(received_text(world, 8), "invalidate s");
    assert_string_equal(received_text(world, 9), "invalidate s");
    plain_close(world);
}

static void writes_by_simulated_clients_send_invalidations(void **)
{
    struct world *world = open_with_database_three("save=");
    app_request(world, 1, "HELLO 3");
    assert_app_reply(world, 1, "CLIENT TRACKING ON BCAST", OK);
    plain_say(world, "add client orders on laptop to=cache op=set rate=100/s arrival=constant");
    run_more_ms(world, 100);
    assert_contains(received_text(world, 1), "invalidate ");
    plain_close(world);
}

static void a_script_is_refused_as_its_write_would_be(void **)
{
    static const char writes[] = "EVAL \"return redis.call('set', 'a', 1)\" 0";
    struct world *world = open_with_database_three("min-replicas-to-write=1");
    assert_contains(app_request(world, 1, writes), "-NOREPLICAS");
    assert_app_reply(world, 1, "EVAL \"return redis.call('exists', 'a')\" 0", ":0\r\n");
    app_request(world, 1, "CONFIG SET min-replicas-to-write 0");
    assert_app_reply(world, 1, writes, OK);
    plain_say(world, "fill-disk redis-1");
    app_request(world, 1, "BGSAVE");
    run_more_ms(world, 2000);
    assert_contains(app_request(world, 1, writes), "-MISCONF");
    assert_app_reply(world, 1, "EVAL \"return redis.call('exists', 'a')\" 0", ":1\r\n");
    plain_close(world);
}

static void assert_all_types_present(struct world *world, uint32_t connection, const char *redis)
{
    app_open_connection(world, connection, redis);
    assert_app_reply(world, connection, "DBSIZE", ":0\r\n");
    assert_app_reply(world, connection, "SELECT 3", OK);
    assert_app_reply(world, connection, "XLEN s", ":2\r\n");
    assert_contains(app_request(world, connection, "XPENDING s g"), ":1\r\n$3\r\n1-1\r\n");
    assert_app_reply(world, connection, "BITCOUNT bits", ":2\r\n");
    assert_app_reply(world, connection, "PFCOUNT seen", ":3\r\n");
    assert_app_reply(world, connection, "GEODIST places p q km", "$8\r\n208.6010\r\n");
    assert_app_reply(world, connection, "SELECT 7", OK);
    assert_app_reply(world, connection, "GET n", "$1\r\n2\r\n");
}

static void every_type_survives_a_rewrite_a_kill_a_power_cut_and_a_failover(void **)
{
    static const char script[] =
        "EVAL \"redis.call('xadd', 's', ARGV[1], 'f', 'v') redis.call('setbit', 'bits', ARGV[2], 1)"
        " redis.call('select', 7) return redis.call('incr', 'n')\" 0";
    char line[256];
    struct world *world = open_with_database_three("save= appendonly=yes appendfsync=always");
    replica_joins(world);
    snprintf(line, sizeof line, "%s 1-1 5", script);
    assert_app_reply(world, 1, line, ":1\r\n");
    app_request(world, 1, "XGROUP CREATE s g 0");
    app_request(world, 1, "PFADD seen a b");
    app_request(world, 1, "GEOADD places 13 38 p");
    app_request(world, 1, "BGREWRITEAOF");
    app_request(world, 1, "XREADGROUP GROUP g c STREAMS s >");
    run_more_ms(world, 2000);
    assert_contains(ask(world, "INFO persistence"), "aof_rewrites:1");
    snprintf(line, sizeof line, "%s 2-1 900", script);
    assert_app_reply(world, 1, line, ":2\r\n");
    app_request(world, 1, "PFADD seen c");
    app_request(world, 1, "GEOADD places 15 37 q");
    assert_all_types_present(world, 3, "copy");
    plain_say(world, "kill cache");
    plain_say(world, "start cache");
    run_more_ms(world, 10000);
    assert_all_types_present(world, 4, "cache");
    plain_say(world, "power-cut redis-1");
    plain_say(world, "tell copy REPLICAOF NO ONE");
    assert_all_types_present(world, 5, "copy");
    plain_say(world, "power-on redis-1");
    run_more_ms(world, 120000);
    assert_all_types_present(world, 6, "cache");
    plain_close(world);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_key_that_moves_has_one_event_at_each_end),
        cmocka_unit_test(select_in_a_script_is_local_and_monitor_shows_it),
        cmocka_unit_test(watches_and_blocking_commands_are_per_database),
        cmocka_unit_test(a_consumer_group_does_not_trigger_watch_or_tracking),
        cmocka_unit_test(a_flush_unblocks_xreadgroup),
        cmocka_unit_test(evicting_a_stream_unblocks_readers_and_invalidates_on_a_replica),
        cmocka_unit_test(writes_by_simulated_clients_send_invalidations),
        cmocka_unit_test(a_script_is_refused_as_its_write_would_be),
        cmocka_unit_test(every_type_survives_a_rewrite_a_kill_a_power_cut_and_a_failover),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
