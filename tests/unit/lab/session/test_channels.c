/*
 * Tests the data that Redis pushes to apps without a request: Pub/Sub messages, MONITOR output and
 * Sentinel events.
 */
#include "tests/unit/fixtures/cluster_fixture.h"
#include "tests/unit/fixtures/external_app_fixture.h"

#include "sim/net/external_ports.h"

/* Runs for a while, and compares everything received since the connection's last request. */
static void assert_received(struct world *world, uint32_t connection, const char *expected)
{
    run_more_ms(world, 5);
    if (strcmp(app_connections[connection].at, expected) != 0)
        fail_msg("%u heard %s\nnot %s", connection, app_connections[connection].at, expected);
}

#define SUBSCRIBED "*3\r\n$9\r\nsubscribe\r\n$4\r\nnews\r\n:1\r\n"

static void a_message_reaches_its_subscribers(void **)
{
    struct world *world = external_app_world("save=");
    assert_app_reply(world, 1, "SUBSCRIBE news", SUBSCRIBED);
    assert_app_reply(world, 2, "PSUBSCRIBE n* x",
                     "*3\r\n$10\r\npsubscribe\r\n$2\r\nn*\r\n:1\r\n"
                     "*3\r\n$10\r\npsubscribe\r\n$1\r\nx\r\n:2\r\n");
    assert_app_reply(world, 3, "PUBLISH news hello", ":2\r\n");
    assert_received(world, 1, SUBSCRIBED "*3\r\n$7\r\nmessage\r\n$4\r\nnews\r\n$5\r\nhello\r\n");
    answers(world, "PUBLISH news told", "(integer) 2"); /* `tell` can publish too. */
    assert_received(world, 1,
                    SUBSCRIBED "*3\r\n$7\r\nmessage\r\n$4\r\nnews\r\n$5\r\nhello\r\n"
                               "*3\r\n$7\r\nmessage\r\n$4\r\nnews\r\n$4\r\ntold\r\n");
    answers(world, "PUBSUB NUMSUB news x", "1) \"news\"\n2) (integer) 1\n3) \"x\"\n4) (integer) 0");
    answers(world, "PUBSUB NUMPAT", "(integer) 2");
    answers(world, "PUBSUB CHANNELS", "1) \"news\"");
    answers(world, "SUBSCRIBE a b",
            "1) \"subscribe\"\n2) \"a\"\n3) (integer) 1\n"
            "1) \"subscribe\"\n2) \"b\"\n3) (integer) 2");
    answers(world, "PUBSUB CHANNELS", "1) \"news\"");
    assert_app_reply(
        world, 1, "GET a",
        "-ERR Can't execute 'get': only (P|S)SUBSCRIBE / (P|S)UNSUBSCRIBE / PING / QUIT / RESET "
        "are allowed in this context\r\n");
    assert_app_reply(world, 1, "PING", "*2\r\n$4\r\npong\r\n$0\r\n\r\n");
    assert_app_reply(world, 1, "UNSUBSCRIBE", "*3\r\n$11\r\nunsubscribe\r\n$4\r\nnews\r\n:0\r\n");
    assert_app_reply(world, 1, "UNSUBSCRIBE", "*3\r\n$11\r\nunsubscribe\r\n$-1\r\n:0\r\n");
    assert_app_reply(world, 1, "GET a", "$-1\r\n");
    plain_check(world);
    plain_close(world);
}

/* RESP3 distinguishes pushed messages from replies, so all commands remain available. */
static void resp3_pushes_messages(void **)
{
    struct world *world = external_app_world("save=");
    app_request(world, 1, "HELLO 3");
    assert_app_reply(world, 1, "SUBSCRIBE news", ">3\r\n$9\r\nsubscribe\r\n$4\r\nnews\r\n:1\r\n");
    assert_app_reply(world, 1, "GET a", "_\r\n");
    app_send(world, 1, "PUBLISH news me");
    assert_received(world, 1, ">3\r\n$7\r\nmessage\r\n$4\r\nnews\r\n$2\r\nme\r\n:1\r\n");
    plain_close(world);
}

static void replicas_receive_their_masters_messages(void **)
{
    struct world *world = external_app_world("save= repl-diskless-sync-delay=0");
    plain_say(world, "machine redis-2");
    plain_say(world, "add store copy on redis-2 save= replicaof=cache");
    run_more_ms(world, 3000);
    app_open_connection(world, 1, "copy");
    assert_app_reply(world, 1, "SUBSCRIBE news", SUBSCRIBED);
    assert_app_reply(world, 2, "PUBLISH news hello", ":0\r\n");
    assert_received(world, 1, SUBSCRIBED "*3\r\n$7\r\nmessage\r\n$4\r\nnews\r\n$5\r\nhello\r\n");
    plain_check(world);
    plain_close(world);
}

static void all_nodes_of_a_cluster_receive_a_message(void **)
{
    struct world *world = cluster_world(1, "");
    memset(app_connections, 0, sizeof app_connections);
    world->outside->guest = on_app_output;
    plain_say(world, "machine laptop");
    plain_say(world, "add guest app on laptop");
    app_open_connection(world, 1, "n5");
    app_open_connection(world, 2, "n1");
    assert_app_reply(world, 1, "SUBSCRIBE news", SUBSCRIBED);
    assert_app_reply(world, 2, "PUBLISH news hello", ":0\r\n");
    assert_received(world, 1, SUBSCRIBED "*3\r\n$7\r\nmessage\r\n$4\r\nnews\r\n$5\r\nhello\r\n");
    plain_check(world);
    plain_close(world);
}

/* An app subscribes and publishes to the rooms of a chat that runs on simulated servers. */
static void an_app_can_subscribe_to_the_rooms_of_a_chat(void **)
{
    struct world *world = external_app_world("save=");
    plain_say(world, "add server a on app-1 stack=netty websocket=yes bus=cache");
    plain_say(world, "add client c on app-1 to=a op=ws connections=2 room=2 send=10/s");
    run_more_ms(world, 200);
    assert_app_reply(world, 1, "PSUBSCRIBE room:*",
                     "*3\r\n$10\r\npsubscribe\r\n$6\r\nroom:*\r\n:1\r\n");
    run_more_ms(world, 1000);
    const char *message =
        strstr(app_connections[1].at, "*4\r\n$8\r\npmessage\r\n$6\r\nroom:*\r\n$6\r\nroom:");
    assert_non_null(message);
    assert_app_reply(world, 2, "PUBLISH room:1 hi", ":2\r\n");
    run_more_ms(world, 100);
    assert_non_null(strstr(app_connections[1].at, "$6\r\nroom:1\r\n$2\r\nhi\r\n"));
    answers(world, "PUBSUB NUMPAT", "(integer) 1");
    plain_check(world);
    plain_close(world);
}

static void a_subscriber_that_does_not_read_is_disconnected(void **)
{
    static char payload[100001];
    struct world *world = external_app_world("save=");
    memset(payload, 'x', sizeof payload - 1);
    const struct string arguments[] = {string_of("PUBLISH"), string_of("news"), string_of(payload)};
    ask(world, "CONFIG SET client-output-buffer-limit \"pubsub 1mb 0 0\"");
    assert_app_reply(world, 1, "SUBSCRIBE news", SUBSCRIBED);
    assert_true(world_input(
        world, &(struct external_app_input){.kind = EXTERNAL_APP_STOP_READING, .number = 1}));
    for (unsigned i = 0; i < 200 && !logged(world, "output buffer limits"); i++) {
        app_send_arguments(world, 2, arguments, 3);
        app_receive(world, 2, 1000);
    }
    assert_true(logged(world, "overcoming of output buffer limits"));
    assert_app_reply(world, 2, "PUBLISH news a", ":0\r\n");
    plain_check(world);
    plain_close(world);
}

/* Redis checks the limit before it writes, so the kernel's buffer cannot take the message. */
static void one_message_above_the_limit_drops_its_subscriber(void **)
{
    static char payload[100001];
    struct world *world = external_app_world("save=");
    memset(payload, 'x', sizeof payload - 1);
    const struct string arguments[] = {string_of("PUBLISH"), string_of("news"), string_of(payload)};
    ask(world, "CONFIG SET client-output-buffer-limit \"pubsub 64kb 0 0\"");
    assert_app_reply(world, 1, "SUBSCRIBE news", SUBSCRIBED);
    app_send_arguments(world, 2, arguments, 3);
    app_receive(world, 2, 1000);
    assert_true(logged(world, "overcoming of output buffer limits"));
    assert_app_reply(world, 2, "PUBLISH news a", ":0\r\n");
    plain_check(world);
    plain_close(world);
}

/* Apps subscribe to key expiry to learn that a session has ended. */
static void keyspace_notifications_are_published(void **)
{
    struct world *world = external_app_world("save=");
    assert_app_reply(world, 1, "SUBSCRIBE __keyevent@0__:expired",
                     "*3\r\n$9\r\nsubscribe\r\n$22\r\n__keyevent@0__:expired\r\n:1\r\n");
    assert_app_reply(world, 2, "PSUBSCRIBE __keyspace@0__:*",
                     "*3\r\n$10\r\npsubscribe\r\n$16\r\n__keyspace@0__:*\r\n:1\r\n");
    answers(world, "SET a 1", "OK");
    run_more_ms(world, 10);
    assert_null(strstr(app_connections[2].at, "pmessage"));
    answers(world, "CONFIG SET notify-keyspace-events q",
            "(error) ERR CONFIG SET failed (possibly related to argument "
            "'notify-keyspace-events') - Invalid event class character. Use "
            "'Ag$lshzxeKEtmdn'.");
    answers(world, "CONFIG SET notify-keyspace-events KEA", "OK");
    answers(world, "CONFIG GET notify-keyspace-events",
            "1) \"notify-keyspace-events\"\n2) \"AKE\"");
    answers(world, "SET a 1 PX 50", "OK");
    answers(world, "RPUSH l x", "(integer) 1");
    answers(world, "LPOP l", "\"x\"");
    answers(world, "SET c 1", "OK");
    answers(world, "SET d 1", "OK");
    answers(world, "RENAME c d", "OK");
    run_more_ms(world, 500);
    const char *received = app_connections[2].at;
    static const char *const events[] = {"a\r\n$3\r\nset",   "a\r\n$6\r\nexpire",
                                         "l\r\n$5\r\nrpush", "l\r\n$4\r\nlpop",
                                         "l\r\n$3\r\ndel",   "a\r\n$7\r\nexpired"};
    for (unsigned i = 0; i < sizeof events / sizeof *events; i++) {
        received = strstr(received, events[i]);
        if (received == NULL)
            fail_msg("no %s behind the others", events[i]);
    }
    assert_non_null(strstr(app_connections[2].at, "c\r\n$11\r\nrename_from"));
    assert_null(strstr(app_connections[2].at, "d\r\n$11\r\nrename_from"));
    assert_non_null(strstr(app_connections[1].at, "$22\r\n__keyevent@0__:expired\r\n$1\r\na\r\n"));
    plain_check(world);
    plain_close(world);
}

/* --- MONITOR ------------------------------------------------------------------------------------
 */

static void monitor_shows_commands_and_no_passwords(void **)
{
    struct world *world = external_app_world("save=");
    assert_app_reply(world, 1, "MONITOR", "+OK\r\n");
    app_request(world, 2, "SET a b\"c");
    app_request(world, 2, "AUTH default secret");
    app_request(world, 2, "HELLO 2 AUTH default secret");
    app_request(world, 2, "CONFIG GET save");
    app_request(world, 2, "NOPE");
    run_more_ms(world, 5);
    const char *received = app_connections[1].at;
    assert_non_null(strstr(received, "] \"SET\" \"a\" \"b\\\"c\"\r\n+"));
    assert_non_null(strstr(received, "] \"AUTH\" \"(redacted)\" \"(redacted)\"\r\n"));
    assert_non_null(
        strstr(received, "] \"HELLO\" \"2\" \"AUTH\" \"(redacted)\" \"(redacted)\"\r\n"));
    assert_null(strstr(received, "secret"));
    assert_null(strstr(received, "CONFIG"));
    assert_null(strstr(received, "NOPE"));
    assert_non_null(strstr(received, "[0 127.0.0.1:"));
    assert_app_reply(world, 1, "GET a", "-ERR Replica can't interact with the keyspace\r\n");
    plain_say(world, "add client c on app-1 to=cache rate=100/s keys=1 count=1 value=5B");
    run_more_ms(world, 100);
    char line[80];
    snprintf(line, sizeof line, "\"SET\" \"k:0\" %s\r\n", ask(world, "GET k:0"));
    assert_non_null(strstr(app_connections[1].at, line));
    plain_check(world);
    plain_close(world);
}

/* --- Sentinel --------------------------------------------------------------------------------- */

static void an_app_finds_the_new_master_through_sentinel(void **)
{
    struct world *world = external_app_world("save= repl-diskless-sync-delay=0");
    plain_say(world, "machine redis-2");
    plain_say(world, "add store copy on redis-2 save= replicaof=cache");
    plain_say(world, "add sentinel s1 on app-1 watch=cache quorum=1 down-after-milliseconds=1000");
    external_ports_put(world, component_find(world, "cache"), 16379);
    external_ports_put(world, component_find(world, "copy"), 16380);
    run_more_ms(world, 15000);
    app_open_connection(world, 1, "s1");
    app_open_connection(world, 2, "s1");
    assert_app_reply(world, 1, "SENTINEL GET-MASTER-ADDR-BY-NAME cache",
                     "*2\r\n$9\r\n127.0.0.1\r\n$5\r\n16379\r\n");
    assert_app_reply(world, 1, "SENTINEL get-master-addr-by-name other", "*-1\r\n");
    assert_non_null(strstr(app_request(world, 1, "SENTINEL REPLICAS cache"),
                           "$4\r\nname\r\n$15\r\n127.0.0.1:16380\r\n$2\r\nip\r\n$9\r\n127.0.0.1\r\n"
                           "$4\r\nport\r\n$5\r\n16380\r\n"));
    assert_non_null(
        strstr(app_request(world, 1, "SENTINEL MASTERS"), "*1\r\n*40\r\n$4\r\nname\r\n"));
    assert_app_reply(world, 1, "ROLE", "*2\r\n$8\r\nsentinel\r\n*1\r\n$5\r\ncache\r\n");
    assert_app_reply(world, 2, "SUBSCRIBE +switch-master",
                     "*3\r\n$9\r\nsubscribe\r\n$14\r\n+switch-master\r\n:1\r\n");
    plain_say(world, "kill cache");
    run_more_ms(world, 10000);
    assert_non_null(strstr(app_connections[2].at,
                           "$7\r\nmessage\r\n$14\r\n+switch-master\r\n$37\r\n"
                           "cache 127.0.0.1 16379 127.0.0.1 16380\r\n"));
    assert_app_reply(world, 1, "SENTINEL GET-MASTER-ADDR-BY-NAME cache",
                     "*2\r\n$9\r\n127.0.0.1\r\n$5\r\n16380\r\n");
    plain_check(world);
    plain_close(world);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_message_reaches_its_subscribers),
        cmocka_unit_test(resp3_pushes_messages),
        cmocka_unit_test(replicas_receive_their_masters_messages),
        cmocka_unit_test(all_nodes_of_a_cluster_receive_a_message),
        cmocka_unit_test(an_app_can_subscribe_to_the_rooms_of_a_chat),
        cmocka_unit_test(a_subscriber_that_does_not_read_is_disconnected),
        cmocka_unit_test(one_message_above_the_limit_drops_its_subscriber),
        cmocka_unit_test(keyspace_notifications_are_published),
        cmocka_unit_test(monitor_shows_commands_and_no_passwords),
        cmocka_unit_test(an_app_finds_the_new_master_through_sentinel),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
