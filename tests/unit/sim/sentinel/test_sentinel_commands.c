/*
 * Tests a Sentinel's replies and published events. The expected values are replies of Redis 7.0.15,
 * or come from the function of its sentinel.c that a section names.
 */
/* Tier: first, failover. */
#include "tests/unit/fixtures/sentinel_fixture.h"

#include "sim/net/external_ports.h"
#include "sim/net/slot.h"

#define ARITY(name) "-ERR wrong number of arguments for '" name "' command "
#define WRONGPASS   "-WRONGPASS invalid username-password pair or user is disabled. "
#define HELLO(version)                                                                             \
    "$6 server $5 redis $7 version $6 7.0.15 $5 proto :" #version                                  \
    " $2 id :3 $4 mode $8 sentinel $7 modules *0 "
#define SUBSCRIBED(name)                                                                           \
    "-ERR Can't execute '" name                                                                    \
    "': only (P|S)SUBSCRIBE / (P|S)UNSUBSCRIBE / PING / QUIT / RESET are allowed in this context "
#define CONFIG_USAGE "-ERR Only SENTINEL CONFIG GET <option> / SET <option> <value> are supported. "
#define BAD_ADDRESS  "-ERR Invalid IP address or hostname specified "
#define NO_QUORUM    "Not enough available Sentinels to reach the specified quorum for this master"
#define NO_MAJORITY  "Not enough available Sentinels to reach the majority and authorize a failover"

static uint16_t last_flags;

static void append_on_one_line(struct text *text, const char *bytes, size_t count)
{
    for (size_t i = 0; i < count; i++)
        if (bytes[i] != '\r')
            text_add_bytes(text, bytes[i] == '\n' ? " " : &bytes[i], 1);
}

/* Returns the RESP bytes that have arrived, with a space for each line ending. */
static const char *receive(uint32_t socket)
{
    char bytes[8192];
    struct text text = TEXT_CLEARED(bytes);
    exchange();
    for (struct message reply; tcp_receive(sim, socket, S5->id, &reply);) {
        append_on_one_line(&text, payload_of(sim, &reply), reply.payload_bytes);
        last_flags = reply.flags;
    }
    return with_names(bytes);
}

static const char *request(uint32_t socket, const char *line)
{
    struct command command;
    struct string words[COMMAND_WORDS];
    struct message query = {.type = RESP_QUERY, .bytes = 20};
    plain_command(&command, line);
    for (unsigned i = 0; i < command.count; i++)
        words[i] = string_of(command_word(&command, i));
    strings_pack(payload_write(sim, &query, strings_packed_bytes(words, command.count)), words,
                 command.count);
    tcp_send(sim, socket, S5->id, &query);
    return receive(socket);
}

#define assert_reply(socket, line, reply) assert_string_equal(request(socket, line), reply)

static void assert_replies(const char *const (*rows)[2], size_t count)
{
    const uint32_t socket = client_open();
    for (size_t i = 0; i < count; i++)
        assert_reply(socket, rows[i][0], rows[i][1]);
}

/* --- Connections ------------------------------------------------------------------------------ */

static void connection_commands_reply_as_redis_does(void **)
{
    static const char *const rows[][2] = {
        {"PING", "+PONG "},
        {"PING a", "$1 a "},
        {"PING a b", ARITY("ping")},
        {"AUTH", ARITY("auth")},
        {"AUTH a", "-ERR AUTH <password> called without any password configured for the default "
                   "user. Are you sure your configuration is correct? "},
        {"AUTH default a", "+OK "},
        {"AUTH DEFAULT a", WRONGPASS},
        {"AUTH a b c", "-ERR syntax error "},
        {"CLIENT", ARITY("client")},
        {"CLIENT ID", ":3 "},
        {"CLIENT ID x", ARITY("client|id")},
        {"CLIENT GETNAME", "$-1 "},
        {"CLIENT SETNAME shop", "+OK "},
        {"CLIENT GETNAME", "$4 shop "},
        {"CLIENT SETNAME \"\"", "+OK "},
        {"CLIENT GETNAME", "$-1 "},
        {"CLIENT SETNAME", ARITY("client|setname")},
        {"CLIENT GETNAME x", ARITY("client|getname")},
        {"CLIENT FOO a b", "-ERR unknown subcommand 'FOO'. Try CLIENT HELP. "},
        {"CLIENT SETINFO", "-ERR unknown subcommand 'SETINFO'. Try CLIENT HELP. "},
        {"HELLO", "*12 " HELLO(2)},
        {"HELLO 4", "-NOPROTO unsupported protocol version "},
        {"HELLO 3 AUTH a b", WRONGPASS},
        {"HELLO 3 AUTH default", "-ERR Syntax error in HELLO option 'AUTH' "},
        {"HELLO 3 SETNAME", "-ERR Syntax error in HELLO option 'SETNAME' "},
        {"HELLO 2 SETNAME a AUTH default b", "*12 " HELLO(2)},
        {"HELLO 3 AUTH default b SETNAME cart", "%6 " HELLO(3)},
        {"HELLO", "%6 " HELLO(3)},
        {"CLIENT GETNAME", "$4 cart "},
        {"ROLE", "*2 $8 sentinel *1 $2 r1 "},
        {"ROLE a", ARITY("role")},
        {"PUBLISH a b", "-ERR Only HELLO messages are accepted by Sentinel instances. "},
        {"GET a", "-ERR unknown command 'GET', with args beginning with: 'a'  "}};
    start_sentinel(0, 0, "");
    assert_replies(rows, sizeof rows / sizeof *rows);
    assert_reply(client_open(), "CLIENT ID", ":4 ");
    restart_sentinel();
    assert_int_equal(sentinel_at(sim, S1->id)->callers.count, 0);
    assert_reply(client_open(), "CLIENT ID", ":3 ");
    assert_reply(client_open(), "CLIENT SETINFO lib-name x", "+OK "); /* This is from Redis 7.2. */
    assert_int_equal(client_call((struct message){.type = RESP_PING}).type, RESP_OK);
    assert_int_equal(client_call((struct message){.type = RESP_GET}).type, RESP_ERROR);
}

static void a_subscription_restricts_only_a_resp2_connection(void **)
{
    static const char *const rows[][2] = {{"SUBSCRIBE a", "*3 $9 subscribe $1 a :1 "},
                                          {"PING", "*2 $4 pong $0  "},
                                          {"PING x", "*2 $4 pong $1 x "},
                                          {"INFO x", SUBSCRIBED("info")},
                                          {"CLIENT ID", SUBSCRIBED("client|id")},
                                          {"SENTINEL MYID", SUBSCRIBED("sentinel|myid")},
                                          {"PSUBSCRIBE b", "*3 $10 psubscribe $1 b :2 "},
                                          {"PUNSUBSCRIBE", "*3 $12 punsubscribe $1 b :1 "},
                                          {"UNSUBSCRIBE", "*3 $11 unsubscribe $1 a :0 "},
                                          {"HELLO 3", "%6 " HELLO(3)},
                                          {"SUBSCRIBE a", ">3 $9 subscribe $1 a :1 "},
                                          {"PING", "+PONG "},
                                          {"CLIENT ID", ":3 "}};
    start_sentinel(0, 0, "");
    assert_replies(rows, sizeof rows / sizeof *rows);
}

static void replies_are_not_delayed_by_nagle(void **)
{
    start_sentinel(0, 0, "");
    const uint32_t socket = client_open();
    const struct message ping = {.type = RESP_PING, .bytes = 14};
    for (unsigned i = 0; i < 20; i++) /* This ends the client's quick ACKs. */
        request(socket, "PING");
    tcp_send_both(sim, socket, S5->id, &ping, &ping);
    exchange();
    assert_int_equal(tcp_waiting(sim, socket, S5->id), 2);
}

static void closing_one_client_leaves_the_others_intact(void **)
{
    start_sentinel(0, 0, "");
    const uint32_t first = client_open(), second = client_open(), third = client_open();
    request(third, "CLIENT SETNAME third");
    tcp_close(sim, first, S5->id);
    tcp_abort(sim, second, S5->id);
    assert_reply(third, "CLIENT GETNAME", "$5 third ");
    assert_int_equal(sentinel_at(sim, S1->id)->callers.count, 1);
}

static void a_client_leaves_no_memory_behind(void **)
{
    uint64_t bytes[7];
    start_sentinel(0, 0, "");
    say("tell s1 SENTINEL REMOVE r1");
    for (unsigned i = 0; i < 7; i++) {
        const uint32_t sockets[] = {client_open(), client_open()};
        for (unsigned k = 0; k < 2; k++) {
            request(sockets[k], "HELLO 2 SETNAME first SETNAME sixteen-bytes-xx");
            request(sockets[k], "SUBSCRIBE a");
        }
        say("tell s1 CLIENT SETNAME shell");
        tcp_abort(sim, sockets[0], S5->id);
        exchange();
        restart_sentinel();
        tcp_abort(sim, sockets[1], S5->id);
        run_more_ms(sim, 1000);
        bytes[i] = sim->region.arena_live;
    }
    assert_int_equal(bytes[6], bytes[5]); /* The first rounds still grow vectors. */
}

/* --- sentinelEvent ---------------------------------------------------------------------------- */

static void events_reach_subscribers_with_the_addresses_that_they_can_use(void **)
{
    start_sentinel(1, 0, "");
    const uint32_t all = client_open(), one = client_open();
    external_ports_put(sim, R2->id, 7002);
    request(all, "PSUBSCRIBE *");
    request(one, "SUBSCRIBE +switch-master");
    send_hello(S2, R1, 1);
    assert_string_equal(receive(all), "*4 $8 pmessage $1 * $9 +sentinel $83 " SENTINEL_S2
                                      " *4 $8 pmessage $1 * $10 +new-epoch $1 1 ");
    send_hello(S2, R2, 2);
    assert_string_equal(receive(one),
                        "*3 $7 message $14 +switch-master $31 r1 10.0.0.1 6379 127.0.0.1 7002 ");
    assert_contains(take_log(), "+switch-master r1 10.0.0.1 6379 10.0.0.2 6379\n");
    assert_reply(client_open(), "SENTINEL GET-MASTER-ADDR-BY-NAME r1", "*2 $9 127.0.0.1 $4 7002 ");
}

static void role_changes_are_published_but_not_logged(void **)
{
    start_sentinel(1, 0, "");
    const uint32_t socket = client_open();
    request(socket, "PSUBSCRIBE *");
    peer_follow(R1, R4->id, true);
    peer_report(R1);
    assert_contains(receive(socket), " -role-change $50 " MASTER " new reported role is slave ");
    assert_int_equal(last_flags, RESP_EVENT_PUSHED);
    peer_follow(R1, 0, false);
    peer_report(R1);
    assert_contains(receive(socket), " +role-change $51 " MASTER " new reported role is master ");
    assert_int_equal(last_flags, RESP_EVENT_PUSHED | RESP_EVENT_MASTER_STATUS);
    assert_log("");
    say("set s1 down-after-milliseconds=400");
    peer_kill(R2);
    run_to(401);
    assert_contains(receive(socket), "+sdown");
    assert_int_equal(last_flags, RESP_EVENT_PUSHED);
}

/* --- addReplySentinelRedisInstance, sentinelInfoCommand --------------------------------------- */

static void assert_fields(const char *command, const char *head, uint64_t runid, const char *tail)
{
    char found[2048], expected[2048];
    const char *reply = say("tell s1 --raw SENTINEL %s", command);
    append_on_one_line(&TEXT(found), reply, strlen(reply));
    text_printf(&TEXT(expected), "%s runid %s %s", head, REPL_ID(runid), tail);
    assert_contains(found, expected);
    assert_string_equal(strstr(found, expected), expected);
}

#define LINK_FIELDS                                                                                \
    "link-pending-commands 0 link-refcount 1 last-ping-sent 0 last-ok-ping-reply 400 "             \
    "last-ping-reply 400 down-after-milliseconds 30000 "

static void healthy_instances_have_all_fields_in_order(void **)
{
    start_sentinel(1, 1, "quorum=3 parallel-syncs=4");
    run_to(200);
    R2->info.info.offset = 77;
    peer_report(R2);
    send_hello(S2, R1, 5);
    run_to(1500);
    assert_fields(
        "MASTERS", "name r1 ip 10.0.0.1 port 6379", 1,
        "flags master " LINK_FIELDS
        "info-refresh 1500 role-reported master role-reported-time 1500 config-epoch 5 num-slaves "
        "1 num-other-sentinels 1 quorum 3 failover-timeout 180000 parallel-syncs 4");
    assert_fields("SLAVES r1", "name 10.0.0.2:6379 ip 10.0.0.2 port 6379", 2,
                  "flags slave " LINK_FIELDS
                  "info-refresh 1300 role-reported slave role-reported-time 1500 "
                  "master-link-down-time 0 master-link-status ok master-host 10.0.0.1 master-port "
                  "6379 slave-priority 100 slave-repl-offset 77 replica-announced 1");
    assert_fields("SENTINELS r1", "ip 10.0.0.6 port 26379", myid_of(S2),
                  "flags sentinel " LINK_FIELDS
                  "last-hello-message 1300 voted-leader ? voted-leader-epoch 0");
    assert_contains(request(client_open(), "SENTINEL SENTINELS r1"),
                    "*1 *28 $4 name $40 <s2> $2 ip ");
    assert_null(strstr(request(client_open(), "SENTINEL MASTER r1") + 1, "*"));
}

static void tell_shows_a_summary_of_the_fields(void **)
{
    start_sentinel(2, 0, "");
    assert_tell(
        "SENTINEL MASTERS",
        "1)\n    name r1\n    ip 10.0.0.1\n    port 6379\n    flags master\n"
        "    last-ok-ping-reply 0\n    last-ping-reply 0\n    config-epoch 0\n"
        "    num-slaves 2\n    num-other-sentinels 0\n    quorum 2\n"
        "    down-after-milliseconds 30000\n    failover-timeout 180000\n    parallel-syncs 1");
    assert_contains(say("tell s1 SENTINEL REPLICAS r1"), "slave-repl-offset 0\n2)\n    name r3\n");
    assert_tell("SENTINEL SENTINELS r1", "(empty array)");
    assert_tell("--raw SENTINEL MYID", "<s1>");
    assert_int_equal(strtoull(say("tell s1 SENTINEL MYID") + 1, NULL, 16), myid_of(S1));
    assert_contains(say("tell s1 HELLO 3"), " 1) \"server\"\n 2) \"redis\"");
    assert_contains(say("tell s1 SENTINEL HELP"), " 2) CKQUORUM <master-name>\n");
}

static void a_replica_has_placeholders_until_its_first_info(void **)
{
    start_sentinel(1, 0, "");
    restart_sentinel();
    assert_field("REPLICAS", "runid", "");
    assert_field("REPLICAS", "info-refresh", "0");
    assert_field("REPLICAS", "master-host", "?");
    assert_field("REPLICAS", "master-port", "0");
    assert_field("REPLICAS", "master-link-status", "err");
    assert_field("REPLICAS", "slave-priority", "100");
}

static void a_failing_master_shows_in_info_and_in_its_fields(void **)
{
    start_sentinel(2, 1, "down-after-milliseconds=3000");
    assert_reply(client_open(), "INFO sentinel",
                 "$247 # Sentinel sentinel_masters:1 sentinel_tilt:0 "
                 "sentinel_tilt_since_seconds:-1 sentinel_running_scripts:0 "
                 "sentinel_scripts_queue_length:0 sentinel_simulate_failure_flags:0 "
                 "master0:name=r1,status=ok,address=10.0.0.1:6379,slaves=2,sentinels=2  ");
    R1->pong.type = RESP_MISCONF;
    run_to(4200);
    assert_contains(say("tell s1 INFO"), ",status=sdown,");
    say("set s1 quorum=1");
    run_to(4550);
    assert_contains(say("tell s1 INFO"), ",status=odown,");
    assert_field("MASTER", "last-ping-sent", "3450");
    assert_field("MASTER", "last-ok-ping-reply", "4550");
    assert_field("MASTER", "last-ping-reply", "150");
    assert_field("MASTER", "s-down-time", "350");
    assert_field("MASTER", "o-down-time", "250");
    peer_kill(R1);
    assert_field("MASTER", "flags", "s_down,o_down,master,disconnected,failover_in_progress");
}

/* Both lists always end with r3, so the counts say whether they include r2. */
static void assert_listed(uint32_t for_redisson, uint32_t for_lettuce)
{
    struct message reply = client_call((struct message){.type = RESP_GET_REPLICAS});
    const struct slot_range *ranges = payload_of(sim, &reply);
    assert_int_equal(reply.payload_bytes, for_redisson * sizeof *ranges);
    assert_memory_equal(&ranges[for_redisson - 1], (&(struct slot_range){0, 16383, R3->id}),
                        sizeof *ranges);
    reply = client_call((struct message){.type = RESP_GET_TOPOLOGY});
    const uint32_t *ids = payload_of(sim, &reply);
    assert_int_equal(reply.payload_bytes, for_lettuce * sizeof *ids);
    assert_int_equal(ids[for_lettuce - 1], R3->id);
}

static void client_libraries_get_only_the_replicas_that_they_would_use(void **)
{
    start_sentinel(2, 0, "down-after-milliseconds=3000");
    assert_listed(2, 2);
    peer_follow(R2, R1->id, false);
    peer_report(R2);
    assert_listed(1, 2);
    peer_follow(R2, R4->id, true);
    peer_report(R2);
    assert_listed(1, 2);
    peer_follow(R2, R1->id, true);
    peer_report(R2);
    peer_close(R2, &R2->pubsub);
    assert_listed(1, 1);
    R2->pong.type = RESP_MISCONF;
    run_to(4200);
    assert_listed(1, 1);
    const struct message reply = client_call((struct message){.type = RESP_GET_MASTER});
    assert_int_equal(reply.type, RESP_ADDRESS);
    assert_in_range(reply.bytes, strlen("*2\r\n$8\r\n10.0.0.1\r\n$4\r\n6379\r\n"), 36);
}

/* --- sentinelCommand -------------------------------------------------------------------------- */

static void ckquorum_checks_the_quorum_and_the_majority(void **)
{
    start_sentinel(0, 3, "quorum=3 down-after-milliseconds=400");
    peer_kill(S2);
    run_to(500);
    assert_tell("SENTINEL CKQUORUM r1",
                "OK 3 usable Sentinels. Quorum and failover authorization can be reached");
    say("set s1 quorum=4");
    assert_tell("SENTINEL CKQUORUM r1", "(error) NOQUORUM 3 usable Sentinels. " NO_QUORUM);
    peer_kill(S3);
    run_to(901);
    assert_tell("SENTINEL CKQUORUM r1",
                "(error) NOQUORUM 2 usable Sentinels. " NO_QUORUM ". " NO_MAJORITY);
    say("set s1 quorum=2");
    assert_tell("SENTINEL CKQUORUM r1", "(error) NOQUORUM 2 usable Sentinels. " NO_MAJORITY);
}

static void set_and_config_check_their_arguments(void **)
{
    static const char *const rows[][2] = {
        {"SENTINEL SET r1 watch 1",
         "-ERR Unknown option or number of arguments for SENTINEL SET 'watch' "},
        {"SENTINEL SET r1 restart 1",
         "-ERR Unknown option or number of arguments for SENTINEL SET 'restart' "},
        {"SENTINEL SET r1 quorum 1 quorum",
         "-ERR Unknown option or number of arguments for SENTINEL SET 'quorum' "},
        {"SENTINEL SET r1 quorum 5x", "-ERR Invalid argument '5x' for SENTINEL SET 'quorum' "},
        {"SENTINEL CONFIG GET", CONFIG_USAGE},
        {"SENTINEL CONFIG GET a b", CONFIG_USAGE},
        {"SENTINEL CONFIG SET a", CONFIG_USAGE},
        {"SENTINEL CONFIG SET resolve-hostnames yes", "+OK "},
        {"SENTINEL CONFIG GET resolve-hostnames", "*2 $17 resolve-hostnames $3 yes "},
        {"SENTINEL CONFIG SET resolve-hostnames no", "+OK "},
        {"SENTINEL CONFIG GET resolve*", "*2 $17 resolve-hostnames $2 no "},
        {"SENTINEL CONFIG SET resolve-hostnames 1",
         "-ERR Invalid value '1' to SENTINEL CONFIG SET 'resolve-hostnames' "},
        {"SENTINEL MONITOR x m2 6379 1", BAD_ADDRESS},
        {"SENTINEL MONITOR x 10.0.0.2 65536 1", "-ERR Invalid port number. "},
        {"SENTINEL MONITOR x 10.0.0.2 -1 1", "-ERR Invalid port number. "},
        {"SENTINEL REMOVE r1", "+OK "},
        {"ROLE", "*2 $8 sentinel *0 "},
        {"SENTINEL MASTERS", "*0 "},
        {"SENTINEL MASTER \"\"", "-ERR No such master with that name "},
        {"SENTINEL MONITOR \"\" 10.0.0.2 6379 1", "+OK "}};
    start_sentinel(0, 0, "");
    assert_replies(rows, sizeof rows / sizeof *rows);
    assert_contains(take_log(), "+set " MASTER " quorum 1\n-monitor " MASTER "\n");
}

static void what_is_not_simulated_says_so(void **)
{
    static const char *const refused[] = {"tell s1 SHUTDOWN", "tell s1 ACL LIST",
                                          "tell s1 SENTINEL DEBUG",
                                          "tell s1 SENTINEL SIMULATE-FAILURE"};
    static const char *const commands[] = {"SENTINEL CONFIG GET announce-ip",
                                           "SENTINEL CONFIG SET resolve* no",
                                           "SENTINEL MONITOR x 10.0.0.2 6379 1"};
    start_sentinel(0, 0, "");
    for (size_t i = 0; i < sizeof refused / sizeof *refused; i++) {
        char answer[80];
        struct command command;
        struct error error = {0};
        plain_command(&command, refused[i]);
        world_command(sim, &command, &TEXT_CLEARED(answer), &error);
        assert_ptr_equal(error.id, ERROR_NOT_SIMULATED);
        assert_string_equal(answer, "");
    }
    for (size_t i = 0; i < sizeof commands / sizeof *commands; i++) {
        const char *reply = say("tell s1 %s", commands[i]);
        assert_contains(reply, "not simulated");
        assert_null(strstr(reply, "unknown"));
    }
    assert_contains(request(client_open(), "SENTINEL MONITOR x 10.0.0.2 6379 1"), "not simulated");
    assert_tell("PING DEBUG", "\"DEBUG\"");
    assert_contains(say("tell s1 --raw"), "unknown command '--raw'");
    assert_true(sentinel_takes_master_name("failover"));
    assert_false(sentinel_takes_master_name("reset") || sentinel_takes_master_name("foo"));
}

static void remove_and_monitor_start_over_with_the_defaults(void **)
{
    start_sentinel(1, 1, "down-after-milliseconds=400 failover-timeout=500 parallel-syncs=2");
    send_hello(S2, R1, 4);
    take_log_at(100);
    assert_tell("SENTINEL REMOVE r1", "OK");
    assert_log_by(31000, "-monitor " MASTER);
    same(sim, "s1.silence", 0);
    assert_int_equal(conf_saved_ms(), 100);
    assert_int_equal(open_connections(), 0);
    assert_null(strstr(say("tell s1 INFO"), "master0"));
    assert_tell("SENTINEL MONITOR r1 m3 6379 3", "OK");
    assert_log("+monitor master r1 10.0.0.3 6379 quorum 3");
    assert_contains(
        say("tell s1 SENTINEL MASTERS"),
        "config-epoch 0\n    num-slaves 0\n    num-other-sentinels 0\n    quorum 3\n"
        "    down-after-milliseconds 30000\n    failover-timeout 180000\n    parallel-syncs 1");
    run_to(31100);
    assert_contains(say("tell s1 SENTINEL REPLICAS r1"), "name 10.0.0.2:6379\n");
}

static void only_an_application_can_monitor_a_master_by_its_external_port(void **)
{
    start_sentinel(0, 0, "");
    const uint32_t socket = client_open();
    external_ports_put(sim, R2->id, 7002);
    external_ports_put(sim, S2->id, 7006);
    say("tell s1 SENTINEL REMOVE r1");
    assert_contains(say("tell s1 SENTINEL MONITOR r1 127.0.0.1 7002 1"), "Invalid IP address");
    assert_reply(socket, "SENTINEL MONITOR r1 10.0.0.2 7002 1", BAD_ADDRESS);
    assert_reply(socket, "SENTINEL MONITOR r1 127.0.0.1 7006 1", BAD_ADDRESS);
    assert_reply(socket, "SENTINEL MONITOR r1 127.0.0.1 7002 1", "+OK ");
    assert_field("MASTER", "ip", "10.0.0.2");
    assert_reply(socket, "SENTINEL MONITOR r1 localhost 7002 1", "-ERR Duplicate master name. ");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        sentinel_test(connection_commands_reply_as_redis_does),
        sentinel_test(a_subscription_restricts_only_a_resp2_connection),
        sentinel_test(replies_are_not_delayed_by_nagle),
        sentinel_test(closing_one_client_leaves_the_others_intact),
        sentinel_test(a_client_leaves_no_memory_behind),
        sentinel_test(events_reach_subscribers_with_the_addresses_that_they_can_use),
        sentinel_test(role_changes_are_published_but_not_logged),
        sentinel_test(healthy_instances_have_all_fields_in_order),
        sentinel_test(tell_shows_a_summary_of_the_fields),
        sentinel_test(a_replica_has_placeholders_until_its_first_info),
        sentinel_test(a_failing_master_shows_in_info_and_in_its_fields),
        sentinel_test(client_libraries_get_only_the_replicas_that_they_would_use),
        sentinel_test(ckquorum_checks_the_quorum_and_the_majority),
        sentinel_test(set_and_config_check_their_arguments),
        sentinel_test(what_is_not_simulated_says_so),
        sentinel_test(remove_and_monitor_start_over_with_the_defaults),
        sentinel_test(only_an_application_can_monitor_a_master_by_its_external_port),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
