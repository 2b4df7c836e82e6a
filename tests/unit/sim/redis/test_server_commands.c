/*
 * Tests the server commands that an app uses for persistence, settings and replicas. The reply
 * formats are those of redis-server 7.0.15.
 */
#include "tests/unit/fixtures/cluster_fixture.h"
#include "tests/unit/fixtures/external_app_fixture.h"

static void config_get_returns_pairs(void **)
{
    struct world *world = external_app_world("save= appendonly=no");
    assert_app_reply(
        world, 1, "CONFIG GET append* databases",
        "*6\r\n$9\r\ndatabases\r\n$2\r\n16\r\n$10\r\nappendonly\r\n$2\r\nno\r\n$11\r\nappendfsync"
        "\r\n$8\r\neverysec\r\n");
    assert_app_reply(world, 1, "CONFIG SET maxmemory 100mb appendfsync always", "+OK\r\n");
    app_request(world, 1, "HELLO 3");
    assert_app_reply(world, 1, "CONFIG GET maxmemory",
                     "%1\r\n$9\r\nmaxmemory\r\n$9\r\n104857600\r\n");
    assert_app_reply(world, 1, "CONFIG GET nosuch", "%0\r\n");
    assert_app_reply(world, 1, "CONFIG SET nosuch 1",
                     "-ERR Unknown option or number of arguments for CONFIG SET - 'nosuch'\r\n");
    assert_non_null(strstr(app_request(world, 1, "CONFIG SET hz 100"), "-ERR "));
    plain_close(world);
}

static void info_has_lines_and_sections(void **)
{
    struct world *world = external_app_world("save=");
    assert_app_reply(world, 1, "INFO keyspace", "$12\r\n# Keyspace\r\n\r\n");
    assert_app_reply(world, 1, "INFO nosuch", "$0\r\n\r\n");
    app_request(world, 1, "SET a 1");
    assert_app_reply(
        world, 1, "INFO cluster keyspace",
        "$76\r\n# Cluster\r\ncluster_enabled:0\r\n\r\n# Keyspace\r\ndb0:keys=1,expires=0,avg_ttl=0"
        "\r\n\r\n");
    assert_non_null(strstr(app_request(world, 1, "INFO persistence"), "\r\nloading:0\r\n"));
    app_request(world, 1, "HELLO 3");
    assert_memory_equal(app_request(world, 1, "INFO server"), "=", 1);
    assert_non_null(strstr(app_connections[1].at, "\r\ntxt:# Server\r\nredis_version:7.0.15\r\n"));
    plain_close(world);
}

/* SAVE blocks all clients and replies once the file is written. */
static void save_replies_when_it_is_done(void **)
{
    struct world *world = external_app_world("save= enable-debug-command=yes");
    app_request(world, 1, "DEBUG POPULATE 100000");
    app_send(world, 1, "SAVE");
    app_send(world, 2, "GET key:1");
    run_more_ms(world, 10);
    assert_int_equal(app_connections[1].used, 0);
    assert_int_equal(app_connections[2].used, 0);
    assert_string_equal(app_receive(world, 1, 5000), "+OK\r\n");
    assert_true(file_length(world, "dump.rdb") > 100000);
    assert_string_equal(app_receive(world, 2, 10), "$7\r\nvalue:1\r\n");
    app_send(world, 1, "DEBUG SLEEP 0.05");
    run_more_ms(world, 45);
    assert_int_equal(app_connections[1].used, 0);
    assert_string_equal(app_receive(world, 1, 10), "+OK\r\n");
    assert_non_null(strstr(app_request(world, 2, "SLOWLOG GET 1"),
                           "*3\r\n$5\r\nDEBUG\r\n$5\r\nSLEEP\r\n$4\r\n0.05\r\n$"));
    plain_check(world);
    plain_close(world);
}

static void an_app_waits_for_replicas(void **)
{
    struct world *world = external_app_world("save= repl-diskless-sync-delay=0");
    assert_app_reply(world, 1, "WAIT 0 10", ":0\r\n");
    assert_app_reply(world, 1, "WAIT 1 20", ":0\r\n"); /* There is no replica, so it times out. */
    plain_say(world, "machine redis-2");
    plain_say(world, "add store copy on redis-2 replicaof=cache save=");
    run_more_ms(world, 3000);
    assert_app_reply(world, 1, "SET a 1", "+OK\r\n");
    app_send(world, 1, "WAIT 1 0");
    app_send(world, 1, "GET a"); /* queued behind WAIT */
    run_more_ms(world, 200);
    assert_string_equal(app_connections[1].at, ":1\r\n$1\r\n1\r\n");
    plain_say(world, "pause copy");
    app_request(world, 1, "SET a 2");
    app_send(world, 1, "WAIT 1 300");
    run_more_ms(world, 250);
    assert_int_equal(app_connections[1].used, 0);
    assert_string_equal(app_receive(world, 1, 200), ":0\r\n");
    plain_check(world);
    plain_close(world);
}

/* An external app reaches a component at 127.0.0.1 and the component's served port. */
static void addresses_lead_to_served_ports(void **)
{
    struct world *world = external_app_world("save= repl-diskless-sync-delay=0");
    plain_say(world, "machine redis-2");
    plain_say(world, "add store copy on redis-2 replicaof=cache save=");
    world_input(world, &(struct external_app_input){.kind = EXTERNAL_APP_EXPOSE_PORT,
                                                    .to = component_find(world, "copy"),
                                                    .port = 16380});
    world_input(world, &(struct external_app_input){.kind = EXTERNAL_APP_EXPOSE_PORT,
                                                    .to = component_find(world, "cache"),
                                                    .port = 16379});
    run_more_ms(world, 3000);
    assert_non_null(
        strstr(app_request(world, 1, "ROLE"), "*3\r\n$9\r\n127.0.0.1\r\n$5\r\n16380\r\n"));
    assert_non_null(
        strstr(app_request(world, 1, "INFO replication"), "slave0:ip=127.0.0.1,port=16380,"));
    app_open_connection(world, 2, "copy");
    assert_non_null(
        strstr(app_request(world, 2, "ROLE"), "$5\r\nslave\r\n$9\r\n127.0.0.1\r\n:16379\r\n"));
    assert_app_reply(world, 2, "SET a 1",
                     "-READONLY You can't write against a read only replica.\r\n");
    assert_app_reply(world, 2, "REPLICAOF NO ONE", "+OK\r\n");
    assert_app_reply(world, 2, "SET a 1", "+OK\r\n");
    assert_app_reply(world, 2, "REPLICAOF 127.0.0.1 16379", "+OK\r\n");
    assert_null(strstr(ask(world, "ROLE"), "127.0.0.1")); /* `tell` shows the simulated address. */
    plain_check(world);
    plain_close(world);
}

/* foo is in slot 12182, which n3 owns, and n6 is n3's replica. */
static void a_readonly_connection_can_read_from_a_replica(void **)
{
    struct world *world = cluster_world(1, "");
    add_external_app(world);
    world_input(world, &(struct external_app_input){.kind = EXTERNAL_APP_EXPOSE_PORT,
                                                    .to = component_find(world, "n3"),
                                                    .port = 16381});
    app_open_connection(world, 1, "n3");
    app_open_connection(world, 2, "n6");
    app_open_connection(world, 3, "n6");
    assert_app_reply(world, 1, "SET foo 1", "+OK\r\n");
    assert_app_reply(world, 2, "READONLY", "+OK\r\n");
    assert_app_reply(world, 2, "GET foo", "$1\r\n1\r\n");
    assert_app_reply(world, 2, "SET foo 2", "-MOVED 12182 127.0.0.1:16381\r\n");
    assert_app_reply(world, 3, "GET foo", "-MOVED 12182 127.0.0.1:16381\r\n");
    assert_app_reply(world, 2, "READWRITE", "+OK\r\n");
    assert_app_reply(world, 2, "GET foo", "-MOVED 12182 127.0.0.1:16381\r\n");
    assert_app_reply(world, 1, "MGET foo bar",
                     "-CROSSSLOT Keys in request don't hash to the same slot\r\n");
    assert_app_reply(world, 1, "LMPOP 1 bar LEFT", "-MOVED 5061 10.0.0.2:6379\r\n");
    assert_non_null(
        strstr(app_request(world, 1, "CLUSTER SLOTS"), "$9\r\n127.0.0.1\r\n:16381\r\n"));
    plain_check(world);
    plain_close(world);
}

static void shutdown_closes_the_connection_without_a_reply(void **)
{
    struct world *world = external_app_world("save=");
    assert_app_reply(world, 1, "SHUTDOWN ABORT", "-ERR No shutdown in progress.\r\n");
    app_send(world, 1, "SHUTDOWN NOSAVE");
    run_more_ms(world, 100);
    assert_int_equal(app_connections[1].used, 0);
    assert_true(app_connections[1].closed);
    same(world, "cache.up", 0);
    plain_close(world);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(config_get_returns_pairs),
        cmocka_unit_test(info_has_lines_and_sections),
        cmocka_unit_test(save_replies_when_it_is_done),
        cmocka_unit_test(an_app_waits_for_replicas),
        cmocka_unit_test(addresses_lead_to_served_ports),
        cmocka_unit_test(a_readonly_connection_can_read_from_a_replica),
        cmocka_unit_test(shutdown_closes_the_connection_without_a_reply),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
