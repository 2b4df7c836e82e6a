/*
 * Tests sentinel.conf (sentinelHandleConfiguration and rewriteConfigSentinelOption of Redis
 * 7.0.15), and what a Sentinel keeps when its process or its disk is gone.
 */
/* Tier: first, failover. */
#include "tests/unit/fixtures/sentinel_fixture.h"

#define MONITOR      "sentinel monitor r1 10.0.0.1 6379 2\n"
#define OTHER_ID     "0123456789012345678901234567890123456789"
#define UNRECOGNIZED "Unrecognized sentinel configuration statement."

static const char *read_conf(void)
{
    static char text[CONFIG_TEXT_BYTES];
    sentinel_conf_read(sim, S1->id, &TEXT_CLEARED(text));
    return text;
}

static const struct config_check *write_conf(const char *text)
{
    static struct config_check check;
    sentinel_conf_write(sim, S1->id, text, &check);
    return &check;
}

static void restart_with(const char *text)
{
    assert_string_equal(write_conf(text)->refused, "");
    restart_sentinel();
}

/* --- Writing ---------------------------------------------------------------------------------- */

static void the_file_has_the_state_and_the_settings_that_are_not_defaults(void **)
{
    start_sentinel(2, 1, "quorum=3 failover-timeout=5000");
    request_vote(R1, S2, 2);
    send_hello(S2, R1, 1);
    struct message hello = hello_of(S2, R1, 1);
    hello.hello.epoch = 4;
    client_call(hello);
    for (unsigned i = 0; i < 2; i++) {
        assert_contains(read_conf(), "\nport 26379\n");
        assert_contains(with_names(read_conf()), "\nsentinel myid <s1>\n");
        assert_contains(read_conf(), "\nsentinel current-epoch 4\n");
        assert_contains(read_conf(), "\nsentinel resolve-hostnames yes\n");
        assert_string_equal(strstr(with_names(read_conf()), "\nsentinel monitor"),
                            "\nsentinel monitor r1 10.0.0.1 6379 3\n"
                            "sentinel failover-timeout r1 5000\n"
                            "sentinel config-epoch r1 1\n"
                            "sentinel leader-epoch r1 2\n"
                            "sentinel known-replica r1 10.0.0.2 6379\n"
                            "sentinel known-replica r1 10.0.0.3 6379\n"
                            "sentinel known-sentinel r1 10.0.0.6 26379 <s2>\n");
        const uint64_t myid = myid_of(S1);
        restart_with(read_conf());
        assert_int_equal(myid_of(S1), myid);
    }
    assert_count_by(100, open_connections(), 7);
    say("tell s1 SENTINEL CONFIG SET resolve-hostnames no");
    say("tell s1 SENTINEL REMOVE r1");
    assert_contains(read_conf(), "\nsentinel resolve-hostnames no\n");
    assert_contains(read_conf(), "\nsentinel current-epoch 4\n");
    assert_null(strstr(read_conf(), "\nsentinel monitor"));
}

static void a_change_overwrites_an_edit_but_keeps_its_comments(void **)
{
    static const char *const changes[] = {"tell s1 SENTINEL FLUSHCONFIG",
                                          "tell s1 SENTINEL SET r1 parallel-syncs 2",
                                          "set s1 parallel-syncs=3"};
    static const char edit[] = "# note\nsentinel monitor r1 10.0.0.2 6379 1\n";
    start_sentinel(0, 0, "");
    for (unsigned i = 0; i < 3; i++) {
        run_to(i + 1);
        write_conf(edit);
        assert_int_equal(conf_saved_ms(), i + 1);
        say("tell s1 SENTINEL RESET r1");
        say("set s1 restart=always");
        assert_string_equal(read_conf(), edit);
        say("%s", changes[i]);
        assert_contains(read_conf(), "# note\n" MONITOR);
        assert_contains(read_conf(), "\nsentinel resolve-hostnames yes\n");
    }
}

/* --- Loading ---------------------------------------------------------------------------------- */

static void options_are_loaded_in_any_order(void **)
{
    start_sentinel(2, 1, "");
    const uint64_t myid = myid_of(S1);
    send_hello(S2, R1, 20);
    restart_with("sentinel down-after-milliseconds r1 5s\n"
                 "sentinel parallel-syncs r1 3\n"
                 "sentinel config-epoch r1 9\n"
                 "SENTINEL MONITOR r1 m4 6379 1\n"
                 "sentinel current-epoch 7\n"
                 "sentinel resolve-hostnames yes\n");
    assert_contains(take_log(), "+monitor master r1 10.0.0.4 6379 quorum 1");
    assert_field("MASTER", "down-after-milliseconds", "5");
    assert_field("MASTER", "parallel-syncs", "3");
    same(sim, "s1.current_epoch", 9);
    same(sim, "s1.slaves", 0);
    assert_int_not_equal(myid_of(S1), myid);
    restart_with("sentinel current-epoch 7\nsentinel current-epoch 6\n");
    same(sim, "s1.current_epoch", 7);
    assert_tell("SENTINEL MASTERS", "(empty array)");
    assert_null(strstr(take_log(), "+monitor"));
    assert_null(strstr(read_conf(), "resolve-hostnames"));
    assert_contains(read_conf(), "sentinel myid ");
}

/* The simulator has no instance to connect to at these addresses, and limits its parameters. */
static void unknown_instances_are_dropped_and_huge_values_are_limited(void **)
{
    start_sentinel(0, 0, "");
    restart_with(MONITOR "sentinel known-replica r1 10.0.0.99 6379\n"
                         "sentinel known-replica r1 10.0.0.2 0\n"
                         "sentinel known-replica r1 10.0.0.2 1\n"
                         "sentinel known-replica r1 10.0.0.1 6379\n"
                         "sentinel known-sentinel r1 10.0.0.5 26379 a\n"
                         "sentinel known-sentinel r1 10.0.0.6 26380 b\n"
                         "sentinel known-sentinel r1 10.0.0.99 26379 c\n"
                         "sentinel failover-timeout r1 18446744073709551617\n"
                         "sentinel parallel-syncs r1 4294967297\n");
    same(sim, "s1.slaves", 0);
    same(sim, "s1.sentinels", 1);
    assert_field("MASTER", "failover-timeout", "1000000000");
    assert_field("MASTER", "parallel-syncs", "1000");
    write_conf(MONITOR "sentinel known-replica r1 10.0.0.2 6379\n");
    peer_kill(R1);
    say("remove r1");
    restart_sentinel();
    same(sim, "s1.slaves", 0);
}

static void an_error_in_the_file_prevents_the_start(void **)
{
    static const char *const rows[][2] = {
        {"sentinel monitor r1 10.0.0.1 6379\n", UNRECOGNIZED},
        {"sentinel 26379\n", UNRECOGNIZED},
        {"monitor r1\n", "Bad directive or wrong number of arguments"},
        {"sentinel myid abc\n", "Malformed Sentinel id in myid option."},
        {"sentinel resolve-hostnames 1\n",
         "Please specify yes or no for the resolve-hostnames option."},
        {"sentinel config-epoch \"\" 1\n", "No such master with specified name."},
        {MONITOR "sentinel failover-timeout r2 1\n", "No such master with specified name."},
        {MONITOR "sentinel failover-timeout r1 -1\n", "negative or zero time parameter."},
        {"sentinel monitor r1 10.0.0.1 6379 0\n", "Quorum must be 1 or greater."},
        {"sentinel monitor yes m1 6379 1\n", "Can't resolve instance hostname."},
        {"sentinel resolve-hostnames no\nsentinel monitor r1 m1 6379 1\n",
         "Can't resolve instance hostname."},
        {MONITOR
         "sentinel known-replica r1 10.0.0.2 6379\nsentinel known-replica r1 10.0.0.2 6379\n",
         "Duplicate hostname and port for replica."},
        {MONITOR "sentinel known-sentinel r1 10.0.0.6 26379 a\nsentinel known-sentinel r1 10.0.0.7 "
                 "26379 a\n",
         "Duplicate runid for sentinel."},
        {MONITOR MONITOR, "Duplicate master name."}};
    start_sentinel(0, 0, "");
    say("kill s1");
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        assert_string_equal(write_conf(rows[i][0])->error, rows[i][1]);
        assert_false(sentinel_conf_is_valid(sim, S1->id));
        say("start s1");
        assert_contains(take_log(), rows[i][1]);
        assert_false(sentinel_answers(sim, S1->id));
    }
    write_conf(MONITOR "sentinel config-epoch r1 0\nport 26379\n");
    say("start s1");
    assert_true(sentinel_answers(sim, S1->id));
}

static void a_rewrite_removes_a_bad_value_but_not_an_unknown_line(void **)
{
    start_sentinel(0, 0, "");
    write_conf(MONITOR "sentinel failover-timeout r1 0\n");
    assert_tell("SENTINEL FLUSHCONFIG", "OK");
    assert_true(sentinel_conf_is_valid(sim, S1->id));
    write_conf(MONITOR "sentinel foo\n");
    assert_tell("SENTINEL FLUSHCONFIG", "OK");
    assert_false(sentinel_conf_is_valid(sim, S1->id));
}

static void an_edit_that_cannot_be_simulated_is_refused(void **)
{
    static const char *const lines[] = {"port 26380",
                                        "port 26379 1",
                                        "dir myid",
                                        "sentinel auth-pass r1 x",
                                        "sentinel parallel-syncs r1 0",
                                        "sentinel monitor r2 10.0.0.2 6379 1"};
    char text[200];
    start_sentinel(0, 0, "");
    write_conf(MONITOR);
    for (size_t i = 0; i < sizeof lines / sizeof *lines; i++) {
        text_printf(&TEXT(text), MONITOR "%s\n", lines[i]);
        assert_string_equal(write_conf(text)->refused, lines[i]);
    }
    assert_string_not_equal(write_conf("sentinel myid " OTHER_ID)->refused, "");
    assert_string_not_equal(write_conf("sentinel monitor r1 10.0.0.99 6379 1")->refused, "");
    assert_string_not_equal(
        write_conf("sentinel resolve-hostnames yes\nsentinel monitor r1 nowhere 6379 1")->refused,
        "");
    assert_string_equal(read_conf(), MONITOR);
}

static void a_loopback_address_is_reported_until_the_master_changes(void **)
{
    start_sentinel(0, 0, "");
    say("add store local on m5");
    restart_with("sentinel monitor r1 127.0.0.1 6379 2\nsentinel known-replica r1 10.0.0.2 6379\n");
    assert_field("MASTER", "ip", "127.0.0.1");
    assert_field("REPLICAS", "ip", "10.0.0.2");
    send_hello(S2, R2, 1);
    assert_field("MASTER", "ip", "10.0.0.2");
    say("tell s1 SENTINEL REMOVE r1");
    say("tell s1 SENTINEL MONITOR r1 127.0.0.1 6379 2");
    assert_field("MASTER", "ip", "127.0.0.1");
}

/* --- The process and its disk ----------------------------------------------------------------- */

static void a_restart_keeps_the_instances_and_reconnects_to_them(void **)
{
    start_sentinel(1, 1, "");
    send_hello(S2, R2, 1);
    say("tell s1 SENTINEL SET r1 quorum 3");
    run_to(100);
    say("kill s1");
    take_log();
    run_more_ms(sim, 1000);
    assert_int_equal(sentinel_at(sim, S1->id)->tick, 0);
    say("start s1");
    assert_contains(take_log(), "+monitor master r1 10.0.0.2 6379 quorum 3");
    assert_field("SENTINELS", "runid", "<s2>");
    assert_count_by(1200, open_connections(), 5);
    same(sim, "s1.slaves", 1);
}

static void power_on(void)
{
    run_more_ms(sim, 10);
    say("power-on m5");
    for (unsigned i = 0; i < 10000 && !sentinel_answers(sim, S1->id); i++)
        run_more_ms(sim, 10);
}

static void a_new_disk_loses_everything_once(void **)
{
    start_sentinel(1, 1, "");
    const uint64_t old_id = myid_of(S1);
    send_hello(S2, R2, 1);
    write_conf("# note\n");
    say("destroy m5");
    power_on();
    const uint64_t new_id = myid_of(S1);
    assert_int_not_equal(new_id, old_id);
    assert_int_equal(sentinel_master(sim, S1->id), R1->id);
    assert_contains(say("tell s1 SENTINEL MASTERS"),
                    "config-epoch 0\n    num-slaves 0\n    num-other-sentinels 0\n");
    same(sim, "s1.current_epoch", 0);
    assert_null(strstr(read_conf(), "# note"));
    assert_contains(read_conf(), "\nport 26379\n");
    restart_sentinel();
    assert_int_equal(myid_of(S1), new_id);
}

static void a_file_that_was_written_to_the_new_disk_is_loaded(void **)
{
    start_sentinel(0, 0, "");
    say("destroy m5");
    run_more_ms(sim, 10);
    write_conf("sentinel monitor r1 10.0.0.3 6379 2\n");
    power_on();
    assert_int_equal(sentinel_master(sim, S1->id), R3->id);
}

static void edits_and_new_names_free_the_old_text(void **)
{
    start_sentinel(0, 0, "");
    write_conf(MONITOR);
    const uint64_t bytes = sim->region.arena_live;
    write_conf(MONITOR);
    assert_int_equal(sim->region.arena_live, bytes);
    restart_sentinel();
    const uint64_t after_load = sim->region.arena_live;
    say("tell s1 SENTINEL REMOVE r1");
    say("tell s1 SENTINEL MONITOR r1 10.0.0.1 6379 2");
    assert_int_equal(sim->region.arena_live, after_load);
}

static void a_removed_sentinel_leaves_no_memory_behind(void **)
{
    uint64_t bytes[3];
    start_sentinel(0, 0, "");
    for (unsigned i = 0; i < 3; i++) {
        restart_with(MONITOR "sentinel known-replica r1 10.0.0.2 6379\nsentinel known-sentinel r1 "
                             "10.0.0.6 26379 a\n");
        say("remove s1");
        bytes[i] = sim->region.arena_live;
        say("add sentinel s1 on m5 watch=r1");
        S1->id = component_find(sim, "s1");
    }
    assert_int_equal(bytes[2], bytes[1]);
}

static void watch_must_name_a_store_or_none(void **)
{
    start_sentinel(0, 0, "");
    assert_int_equal(plain_try(sim, "add sentinel x on m1").id, ERROR_SENTINEL_NOWHERE);
    assert_int_equal(plain_try(sim, "add sentinel x on m1 watch=y").id, ERROR_NOTHING_NAMED);
    assert_int_equal(plain_try(sim, "add sentinel x on m1 watch=s2").id, ERROR_BAD_VALUE);
    say("add sentinel idle on m1 watch=none");
    say("set idle quorum=1");
    assert_string_equal(parameter_text(sim, component_find(sim, "idle"), SENTINEL_WATCH), "");
    say("tell idle SENTINEL MONITOR none 10.0.0.2 6379 1");
    say("kill idle");
    say("start idle");
    assert_int_equal(sentinel_master(sim, component_find(sim, "idle")), R2->id);
    restart_with("sentinel monitor mymaster 10.0.0.1 6379 2\n");
    say("set s1 quorum=1");
    say("kill s1");
    assert_int_equal(plain_try(sim, "set s1 watch=y").id, ERROR_NOTHING_NAMED);
    say("add store none on m9");
    say("add sentinel busy on m2 watch=none");
    assert_int_equal(sentinel_master(sim, component_find(sim, "busy")),
                     component_find(sim, "none"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        sentinel_test(the_file_has_the_state_and_the_settings_that_are_not_defaults),
        sentinel_test(a_change_overwrites_an_edit_but_keeps_its_comments),
        sentinel_test(options_are_loaded_in_any_order),
        sentinel_test(unknown_instances_are_dropped_and_huge_values_are_limited),
        sentinel_test(an_error_in_the_file_prevents_the_start),
        sentinel_test(a_rewrite_removes_a_bad_value_but_not_an_unknown_line),
        sentinel_test(an_edit_that_cannot_be_simulated_is_refused),
        sentinel_test(a_loopback_address_is_reported_until_the_master_changes),
        sentinel_test(a_restart_keeps_the_instances_and_reconnects_to_them),
        sentinel_test(a_new_disk_loses_everything_once),
        sentinel_test(a_file_that_was_written_to_the_new_disk_is_loaded),
        sentinel_test(edits_and_new_names_free_the_old_text),
        sentinel_test(a_removed_sentinel_leaves_no_memory_behind),
        sentinel_test(watch_must_name_a_store_or_none),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
