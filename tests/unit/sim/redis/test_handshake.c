/*
 * Tests an app's Redis connection: the handshake, the commands about the connection itself, and
 * closing. The expected bytes are those of redis-server 7.0.15.
 */
#include "tests/unit/fixtures/external_app_fixture.h"

#define GREETING(map, proto, id, role)                                                             \
    map "\r\n$6\r\nserver\r\n$5\r\nredis\r\n$7\r\nversion\r\n$6\r\n7.0.15\r\n$"                    \
        "5\r\nproto\r\n:" proto "\r\n$2\r\nid\r\n:" id                                             \
        "\r\n$4\r\nmode\r\n$10\r\nstandalone\r\n$4\r\nrole\r\n" role "\r\n$7\r\nmodules\r\n*0\r\n"

static void a_connection_chooses_its_protocol(void **)
{
    struct world *world = external_app_world("save=");
    assert_app_reply(world, 1, "HELLO", GREETING("*14", "2", "3", "$6\r\nmaster"));
    assert_app_reply(world, 1, "GET none", "$-1\r\n");
    assert_app_reply(world, 1, "HELLO 4", "-NOPROTO unsupported protocol version\r\n");
    assert_app_reply(world, 1, "HELLO 3 FOO", "-ERR Syntax error in HELLO option 'FOO'\r\n");
    assert_app_reply(world, 1, "HELLO 3 AUTH default any SETNAME shop",
                     GREETING("%7", "3", "3", "$6\r\nmaster"));
    assert_app_reply(world, 1, "GET none", "_\r\n");
    assert_app_reply(world, 1, "CLIENT GETNAME", "$4\r\nshop\r\n");
    assert_app_reply(world, 2, "GET none",
                     "$-1\r\n"); /* Another connection has its own protocol. */
    assert_app_reply(world, 2, "CLIENT ID", ":4\r\n");
    assert_app_reply(world, 1, "RESET", "+RESET\r\n");
    assert_app_reply(world, 1, "CLIENT GETNAME", "$-1\r\n");
    plain_check(world);
    plain_close(world);
}

static void auth_select_and_client_commands_reply_as_in_redis(void **)
{
    static const char *const rows[][2] = {
        {"AUTH default x", "+OK\r\n"},
        {"AUTH joe x", "-WRONGPASS invalid username-password pair or user is disabled.\r\n"},
        {"SELECT 0", "+OK\r\n"},
        {"SELECT 16", "-ERR DB index is out of range\r\n"},
        {"SELECT x", "-ERR value is not an integer or out of range\r\n"},
        {"CLIENT SETINFO LIB-NAME ioredis", "+OK\r\n"},
        {"CLIENT SETNAME \"a b\"",
         "-ERR Client names cannot contain spaces, newlines or special characters.\r\n"},
        {"CLIENT NO-EVICT on", "+OK\r\n"},
        {"CLIENT FOO", "-ERR unknown subcommand 'FOO'. Try CLIENT HELP.\r\n"},
        {"CLIENT", "-ERR wrong number of arguments for 'client' command\r\n"},
        {"CLIENT ID x", "-ERR wrong number of arguments for 'client|id' command\r\n"},
        {"COMMAND GETKEYS mset a 1 b 2", "*2\r\n$1\r\na\r\n$1\r\nb\r\n"},
        {"COMMAND GETKEYS lmpop 2 a b left", "*2\r\n$1\r\na\r\n$1\r\nb\r\n"},
        {"COMMAND GETKEYS memory usage a", "*1\r\n$1\r\na\r\n"},
        {"COMMAND GETKEYS ping x", "-ERR The command has no key arguments\r\n"}};
    struct world *world = external_app_world("save=");
    for (unsigned i = 0; i < sizeof rows / sizeof rows[0]; i++)
        assert_app_reply(world, 1, rows[i][0], rows[i][1]);
    plain_close(world);
}

/* A client that has turned replies off can still write. */
static void replies_can_be_turned_off(void **)
{
    struct world *world = external_app_world("save=");
    app_send(world, 1, "CLIENT REPLY SKIP");
    app_send(world, 1, "SET a 1");
    assert_app_reply(world, 1, "GET a", "$1\r\n1\r\n");
    app_send(world, 1, "CLIENT REPLY OFF");
    app_send(world, 1, "SET a 2");
    assert_app_reply(world, 1, "CLIENT REPLY ON", "+OK\r\n");
    assert_app_reply(world, 1, "GET a", "$1\r\n2\r\n");
    same(world, "app.in_flight", 0); /* It does not wait for suppressed replies. */
    plain_close(world);
}

/* Commands sent after QUIT are not executed. */
static void a_connection_closes_after_its_last_reply(void **)
{
    struct world *world = external_app_world("save=");
    app_send(world, 1, "QUIT");
    app_send(world, 1, "SET a 1");
    assert_string_equal(app_receive(world, 1, 100), "+OK\r\n");
    run_more_ms(world, 10);
    assert_true(app_connections[1].closed);
    assert_app_reply(world, 2, "GET a", "$-1\r\n");
    assert_app_reply(world, 3, "CLIENT KILL TYPE normal", ":1\r\n"); /* It does not kill itself. */
    run_more_ms(world, 10);
    assert_true(app_connections[2].closed && !app_connections[3].closed);
    assert_app_reply(world, 3, "CLIENT KILL ID 5", ":0\r\n");
    assert_app_reply(world, 3, "CLIENT KILL ID 5 SKIPME no", ":1\r\n");
    run_more_ms(world, 10);
    assert_true(app_connections[3].closed);
    plain_check(world);
    plain_close(world);
}

static void connections_are_listed_with_their_names(void **)
{
    struct world *world = external_app_world("save=");
    assert_app_reply(world, 1, "CLIENT SETNAME shop", "+OK\r\n");
    assert_non_null(strstr(app_request(world, 2, "CLIENT LIST"), " name=shop "));
    assert_non_null(strstr(ask(world, "CLIENT LIST"), " name=shop "));
    assert_null(strstr(app_request(world, 2, "CLIENT INFO"), " name=shop "));
    assert_non_null(strstr(app_connections[2].at, " cmd=client|info "));
    plain_close(world);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_connection_chooses_its_protocol),
        cmocka_unit_test(auth_select_and_client_commands_reply_as_in_redis),
        cmocka_unit_test(replies_can_be_turned_off),
        cmocka_unit_test(a_connection_closes_after_its_last_reply),
        cmocka_unit_test(connections_are_listed_with_their_names),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
