/*
 * Tests how a Sentinel monitors instances. Each section names the functions of Redis 7.0.15
 * (sentinel.c) from which its expected values come.
 */
/* Tier: first, failover. */
#include "tests/unit/fixtures/sentinel_fixture.h"

/* --- sentinelTimer, sentinelSendPeriodicCommands ---------------------------------------------- */

static void the_timer_fires_10_to_19_times_a_second(void **)
{
    uint64_t min = UINT64_MAX, max = 0;
    start_sentinel(0, 0, "");
    for (unsigned i = 0; i < 100; i++) {
        const uint64_t previous = sentinel_at(sim, S1->id)->previous_tick;
        while (sentinel_at(sim, S1->id)->previous_tick == previous && mstime(sim) < previous + 200)
            run_more_ms(sim, 1);
        const uint64_t period = mstime(sim) - previous;
        min = period < min ? period : min;
        max = period > max ? period : max;
    }
    assert_int_equal(min, 1000 / 19);
    assert_int_equal(max, 1000 / 10);
}

static void ping_hello_and_info_have_their_periods(void **)
{
    start_sentinel(1, 1, "");
    assert_count_at(1001, R1->pings, 2);
    assert_count_at(2001, R1->hellos, 1);
    assert_count_at(4002, R1->hellos, 2);
    assert_count_at(10001, R1->infos, 2);
    assert_int_equal(R2->infos, 2);
    assert_int_equal(S2->infos + S2->subscribes + S2->asks, 0);
    assert_int_equal(S2->pings, R1->pings);
    assert_int_equal(S2->hellos, 4);
    assert_log_by(40000, "");
    assert_int_equal(R1->socket_count, 2);
    assert_int_equal(open_connections(), 5);
}

static void a_short_down_after_shortens_the_ping_period(void **)
{
    start_sentinel(0, 0, "down-after-milliseconds=400");
    R1->is_silent = true;
    assert_count_at(401, R1->pings, 2);
    assert_count_at(602, R1->pings, 3);
}

static void a_replica_without_a_link_gets_info_every_second(void **)
{
    start_sentinel(1, 0, "");
    R1->info.info.link_down_s = R2->info.info.link_down_s = UINT32_MAX;
    peer_report(R1);
    peer_report(R2);
    assert_field("REPLICAS", "master-link-down-time", "-1000");
    assert_count_at(1001, R2->infos, 2);
    assert_int_equal(R1->infos, 1);
}

static void periodic_commands_stop_while_100_are_pending(void **)
{
    start_sentinel(0, 0, "down-after-milliseconds=100000");
    R1->is_silent = true;
    run_to(30000);
    /* The limit is checked once for all three periodic commands. */
    long pending = strtol(field_of("MASTER", "link-pending-commands"), NULL, 10);
    assert_in_range(pending, 100, 102);
    for (; pending > 100; pending--)
        peer_report(R1);
    run_to(31000);
    assert_field("MASTER", "link-pending-commands", "100");
    R1->is_silent = false;
    peer_report(R1);
    assert_field("MASTER", "link-pending-commands", "99");
    struct message hello = hello_of(S1, R1, 0);
    hello.type = RESP_HELLO;
    tcp_send(sim, R1->pubsub, R1->id, &hello);
    exchange();
    assert_field("MASTER", "link-pending-commands", "99");
    peer_close(R1, &R1->commands);
    run_to(32200);
    assert_field("MASTER", "link-pending-commands", "0");
}

/* --- sentinelReconnectInstance ---------------------------------------------------------------- */

static void only_the_closed_connection_is_reopened_once_a_second(void **)
{
    start_sentinel(1, 0, "");
    peer_close(R2, &R2->pubsub);
    peer_close(R1, &R1->pubsub);
    assert_field("MASTER", "flags", "master,disconnected");
    assert_count_at(1000, R1->subscribes, 2);
    assert_int_equal(R2->subscribes, 2);
    assert_field("MASTER", "flags", "master");
    peer_close(R1, &R1->commands);
    assert_count_at(2000, R1->pings, 2);
    assert_int_equal(R1->subscribes, 2);
    peer_close(R1, &R1->pubsub);
    assert_count_by(2999, R1->hellos, 0);
    run_to(4500);
    peer_close(R1, &R1->pubsub);
    assert_count_by(4501, R1->subscribes, 4);
    assert_int_equal(open_connections(), 4);
}

static void silent_connections_are_kept_for_15_seconds(void **)
{
    start_sentinel(0, 0, "down-after-milliseconds=3000");
    R1->is_silent = true;
    assert_count_by(15000, open_connections(), 2);
    assert_count_by(15001, open_connections(), 0);
    assert_field("MASTER", "link-pending-commands", "0");
    assert_count_by(15002, open_connections(), 2);
}

static void a_ping_may_be_pending_for_half_of_down_after(void **)
{
    start_sentinel(0, 0, "down-after-milliseconds=4000");
    run_to(15000);
    R1->is_silent = true;
    assert_count_by(15400 + 2000, open_connections(), 2);
    assert_count_by(15400 + 2001, open_connections(), 1);
    assert_count_by(15400 + 2002, open_connections(), 2);
}

static void error_replies_keep_the_connection_open(void **)
{
    start_sentinel(0, 0, "down-after-milliseconds=4000");
    R1->pong.type = RESP_MISCONF;
    assert_count_by(16500, R1->socket_count, 2);
    R1->is_silent = true;
    assert_count_by(16500 + 2000, open_connections(), 2);
    assert_count_by(16500 + 2001, open_connections(), 1);
}

static void a_healthy_connection_stays_open_between_pings(void **)
{
    start_sentinel(0, 0, "down-after-milliseconds=400");
    assert_count_by(17000, R1->socket_count, 2);
}

static void a_subscription_is_reopened_after_6_idle_seconds(void **)
{
    start_sentinel(0, 0, "");
    run_to(10500); /* The fifth hello has just come back. */
    R1->pubsub = 0;
    assert_count_by(16500, open_connections(), 2);
    assert_count_by(16501, open_connections(), 1);
    assert_count_by(16502, R1->subscribes, 2);
}

static void a_removed_instance_is_not_confused_with_a_new_one(void **)
{
    start_sentinel(2, 0, "down-after-milliseconds=3000");
    peer_kill(R2);
    peer_kill(R3);
    say("remove r2");
    say("add store other on m9");
    say("remove r3");
    say("add sentinel s6 on m3 watch=none");
    restart_sentinel();
    assert_count_by(3500, open_connections(), 2);
    assert_field("REPLICAS", "flags", "s_down,slave,disconnected");
}

static void a_removed_master_is_checked_anew_after_a_restart(void **)
{
    start_sentinel(0, 0, "down-after-milliseconds=400");
    peer_kill(R1);
    say("remove r1");
    run_to(500);
    restart_sentinel();
    assert_count_at(901, plain_metric(sim, "s1.sdown"), 1);
}

/* --- sentinelCheckSubjectivelyDown, sentinelPingReplyCallback --------------------------------- */

static void sdown_counts_from_the_first_unanswered_ping(void **)
{
    start_sentinel(0, 0, "down-after-milliseconds=3000");
    R1->is_silent = true;
    run_to(1000);
    same(sim, "s1.silence", 0);
    assert_log_at(1100 + 3001, "+sdown " MASTER);
    assert_true(was_traced(TRACE_SDOWN, R1->id, 0));
    same(sim, "s1.silence", 3001 * MS_NS);
    same(sim, "s1.sdown", 1);
    same(sim, "s1.odown", 0);
    R1->is_silent = false;
    assert_log_at(4603, "-sdown " MASTER);
    assert_true(was_traced(TRACE_SDOWN_ENDED, R1->id, 0));
    same(sim, "s1.sdown", 0);
}

static void without_a_connection_sdown_counts_from_the_last_reply(void **)
{
    start_sentinel(1, 1, "down-after-milliseconds=400");
    run_to(500);
    peer_kill(R2);
    peer_kill(S2);
    assert_log_at(901, "+sdown " REPLICA(2) "\n+sdown " SENTINEL_S2);
    assert_int_equal(sentinel_views(sim, S1->id), 1);
}

static void loading_and_masterdown_are_valid_replies_but_misconf_is_not(void **)
{
    start_sentinel(2, 0, "down-after-milliseconds=3000");
    R1->pong.type = RESP_LOADING;
    R2->pong.type = RESP_MASTERDOWN;
    R3->pong.type = RESP_MISCONF;
    assert_log_at(4101, "+sdown " REPLICA(3));
    assert_count_by(6000, R3->script_kills, 0);
}

static void a_busy_script_is_killed_once_for_each_sdown(void **)
{
    start_sentinel(0, 0, "down-after-milliseconds=3000");
    R1->pong.type = RESP_BUSY;
    assert_count_at(4301, R1->script_kills, 1);
    assert_count_by(7000, R1->script_kills, 1);
    assert_field("MASTER", "flags", "s_down,master,script_kill_sent");
    R1->pong.type = RESP_OK;
    run_to(9000);
    assert_field("MASTER", "flags", "master");
    R1->pong.type = RESP_BUSY;
    assert_count_by(15000, R1->script_kills, 2);
}

static void a_master_that_reports_the_replica_role_is_down_20_seconds_later(void **)
{
    start_sentinel(1, 0, "down-after-milliseconds=3000");
    run_to(500);
    peer_follow(R1, R4->id, true);
    peer_report(R1);
    assert_log_at(500 + 3000 + 20001, "+sdown " MASTER);
}

/* --- sentinelCheckTiltCondition --------------------------------------------------------------- */

static void a_gap_of_over_2_seconds_suspends_all_actions_for_30_seconds(void **)
{
    start_sentinel(2, 0, "down-after-milliseconds=3000");
    tick_at(2000);
    assert_log("");
    tick_at(4001);
    assert_log("+tilt #tilt mode entered");
    peer_follow(R2, 0, false);
    peer_kill(R3);
    run_to(9001);
    assert_contains(say("tell s1 INFO"), "sentinel_tilt:1");
    assert_contains(say("tell s1 INFO"), "sentinel_tilt_since_seconds:5");
    assert_log_at(34001, "-tilt #tilt mode exited\n+sdown " REPLICA(3));
    assert_log_by(34100, "");
}

static void a_tilted_sentinel_does_not_confirm_that_the_master_is_down(void **)
{
    start_sentinel(1, 0, "down-after-milliseconds=400");
    peer_kill(R1);
    assert_log_at(401, "+sdown " MASTER);
    assert_int_equal(request_vote(R1, NULL, 0).vote.down, 1);
    assert_int_equal(request_vote(R2, NULL, 0).vote.down, 0);
    say("set s1 quorum=1");
    tick_at(3000);
    assert_log("+tilt #tilt mode entered");
    assert_int_equal(request_vote(R1, NULL, 0).vote.down, 0);
}

static void a_pause_causes_tilt_and_a_restart_ends_it(void **)
{
    start_sentinel(0, 0, "");
    for (unsigned i = 0; i < 2; i++) {
        take_log();
        say("pause s1");
        assert_int_equal(plain_try(sim, "tell s1 PING").id, ERROR_IS_PAUSED);
        run_more_ms(sim, 2001);
        say("resume s1");
        assert_contains(take_log(), "+tilt");
        restart_sentinel();
        assert_contains(say("tell s1 INFO"), "sentinel_tilt:0");
    }
    /* The pending timer outlives a short pause, so the Sentinel has not connected yet. */
    say("pause s1");
    say("resume s1");
    assert_int_equal(open_connections(), 0);
}

/* --- sentinelRefreshInstanceInfo, sentinelMasterLooksSane ------------------------------------- */

static void replicas_are_discovered_only_through_the_master(void **)
{
    start_sentinel(1, 0, "");
    run_to(500);
    listed_replicas = 3;
    peer_report(R2);
    assert_log("");
    peer_report(R1);
    assert_log("+slave " REPLICA(3) "\n+slave " REPLICA(4));
    assert_int_equal(conf_saved_ms(), 500);
    assert_log_by(600, "");
    R3->info.info.runid++;
    peer_report(R3);
    peer_report(R3);
    assert_log("+reboot " REPLICA(3));
}

static const char *report_at(const struct peer *peer, uint64_t ms)
{
    take_log_at(ms);
    peer_report(peer);
    return take_log();
}

static void a_second_master_is_converted_after_8_seconds(void **)
{
    start_sentinel(1, 0, "failover-timeout=1000");
    peer_follow(R2, 0, false);
    assert_string_equal(report_at(R2, 500), "");
    assert_field("REPLICAS", "master-host", "10.0.0.1");
    assert_string_equal(report_at(R2, 8500), "");
    assert_string_equal(report_at(R2, 8501), "+convert-to-slave " REPLICA(2));
    assert_int_equal(R2->slaveof.address.master, R1->id);
    assert_true(was_traced(TRACE_CONVERTED, R2->id, R1->id));
}

static void a_replica_of_another_master_is_fixed_after_failover_timeout(void **)
{
    start_sentinel(1, 0, "failover-timeout=3000");
    peer_follow(R2, R4->id, true);
    assert_string_equal(report_at(R2, 500), "");
    assert_string_equal(report_at(R2, 3500), "");
    assert_string_equal(report_at(R2, 3501), "+fix-slave-config " REPLICA(2));
    assert_int_equal(R2->slaveof.address.master, R1->id);
    /* A change of role also restarts the wait. */
    peer_follow(R2, 0, false);
    assert_string_equal(report_at(R2, 3600), "");
    peer_follow(R2, R4->id, true);
    assert_string_equal(report_at(R2, 4000), "");
    assert_string_equal(report_at(R2, 7000), "");
    assert_string_equal(report_at(R2, 7001), "+fix-slave-config " REPLICA(2));
    assert_log_by(30000, "");
}

/* From time 0 on, r2 claims to be a master and r3 follows r4. Both are due after 8 s. */
static void start_with_wrong_replicas(void)
{
    start_sentinel(2, 0, "down-after-milliseconds=3000 failover-timeout=8000");
    R2->ignores_slaveof = R3->ignores_slaveof = true;
    peer_follow(R2, 0, false);
    peer_follow(R3, R4->id, true);
    peer_report(R2);
    peer_report(R3);
}

static unsigned corrections_at(uint64_t ms)
{
    const unsigned count = report_at(R2, ms)[0] != '\0';
    return count + (report_at(R3, ms)[0] != '\0');
}

static void a_recent_sdown_delays_corrections(void **)
{
    start_with_wrong_replicas();
    R2->pong.type = R3->pong.type = RESP_MISCONF;
    run_to(4101);
    R2->pong.type = R3->pong.type = RESP_OK;
    assert_int_equal(corrections_at(4101 + 8000), 0);
    assert_int_equal(corrections_at(4101 + 8001), 2);
}

static void a_replica_is_corrected_only_while_it_is_connected(void **)
{
    start_with_wrong_replicas();
    run_to(9000);
    peer_close(R2, &R2->pubsub);
    peer_close(R3, &R3->pubsub);
    peer_report(R2);
    peer_report(R3);
    assert_log("");
    assert_int_equal(corrections_at(9100), 2);
}

static void corrections_need_a_master_that_looks_sane(void **)
{
    start_with_wrong_replicas();
    R1->fails_info = true;
    assert_int_equal(corrections_at(19999), 2);
    assert_int_equal(corrections_at(20000), 0);
    R1->fails_info = false;
    peer_follow(R1, R4->id, true);
    assert_int_equal(corrections_at(20100), 0);
    peer_follow(R1, 0, false);
    peer_report(R1);
    assert_int_equal(corrections_at(20200), 2);
    peer_kill(R1);
    assert_int_equal(corrections_at(24000), 0);
}

/* --- sentinelProcessHelloMessage -------------------------------------------------------------- */

static void a_hello_introduces_a_sentinel_and_a_new_id_replaces_it(void **)
{
    start_sentinel(0, 0, "");
    send_hello(S3, R1, 0);
    take_log_at(500);
    struct message hello = hello_of(S2, R1, 0);
    hello.type = RESP_HELLO;
    tcp_send(sim, R1->pubsub, R1->id, &hello);
    assert_log_by(500, "+sentinel " SENTINEL_S2);
    assert_int_equal(conf_saved_ms(), 500);
    send_hello(S2, R1, 0);
    assert_log_by(600, "");
    hello.hello.id = myid_of(S4);
    tcp_send(sim, R1->pubsub, R1->id, &hello);
    assert_log_by(700, "+sentinel-invalid-addr " SENTINEL_S2 "\n"
                       "+sentinel sentinel <s4> 10.0.0.6 26379 @ r1 10.0.0.1 6379");
    same(sim, "s1.sentinels", 3);
    assert_int_equal(open_connections(), 4);
}

static void only_a_newer_configuration_switches_the_master(void **)
{
    start_sentinel(2, 1, "");
    run_to(100);
    send_hello(S2, R1, 2);
    assert_log("+new-epoch 2");
    assert_int_equal(conf_saved_ms(), 100);
    send_hello(S2, R2, 2);
    send_hello(S2, R2, 1);
    assert_log("");
    send_hello(S2, R2, 3);
    assert_log("+new-epoch 3\n+config-update-from " SENTINEL_S2 "\n"
               "+switch-master r1 10.0.0.1 6379 10.0.0.2 6379\n"
               "+slave " REPLICA_OF(3, 2) "\n+slave " REPLICA_OF(1, 2));
    assert_int_equal(open_connections(), 1);
    request_vote(R2, S2, 5);
    assert_count_by(2001, open_connections(), 7);
    assert_int_equal(S2->hello.hello.master, R2->id);
    assert_int_equal(S2->hello.hello.epoch, 5);
    assert_int_equal(S2->hello.hello.config_epoch, 3);
    send_hello(S2, R4, 5);
    same(sim, "s1.slaves", 3);
    same(sim, "s1.failovers", 2);
}

static void a_hello_about_another_master_name_is_ignored(void **)
{
    start_sentinel(0, 0, "");
    for (unsigned i = 2; i <= 3; i++) {
        say("resume s%u", i);
        say("tell s%u SENTINEL REMOVE r1", i);
        say("tell s%u SENTINEL MONITOR name%u 10.0.0.1 6379 2", i, i);
        say("pause s%u", i);
    }
    send_hello(S2, R1, 0); /* watch= matches any name. */
    same(sim, "s1.sentinels", 2);
    say("tell s1 SENTINEL REMOVE r1");
    send_hello(S4, R1, 0);
    same(sim, "s1.sentinels", 1);
    say("tell s1 SENTINEL MONITOR name3 10.0.0.1 6379 2");
    send_hello(S2, R1, 0);
    same(sim, "s1.sentinels", 1);
    send_hello(S3, R1, 0);
    send_hello(S4, R1, 0);
    same(sim, "s1.sentinels", 3);
}

static void a_hello_from_a_removed_sentinel_is_ignored(void **)
{
    start_sentinel(0, 0, "");
    const struct message hello = hello_of(S2, R1, 0);
    say("remove s2");
    client_call(hello);
    same(sim, "s1.sentinels", 1);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        sentinel_test(the_timer_fires_10_to_19_times_a_second),
        sentinel_test(ping_hello_and_info_have_their_periods),
        sentinel_test(a_short_down_after_shortens_the_ping_period),
        sentinel_test(a_replica_without_a_link_gets_info_every_second),
        sentinel_test(periodic_commands_stop_while_100_are_pending),
        sentinel_test(only_the_closed_connection_is_reopened_once_a_second),
        sentinel_test(silent_connections_are_kept_for_15_seconds),
        sentinel_test(a_ping_may_be_pending_for_half_of_down_after),
        sentinel_test(error_replies_keep_the_connection_open),
        sentinel_test(a_healthy_connection_stays_open_between_pings),
        sentinel_test(a_subscription_is_reopened_after_6_idle_seconds),
        sentinel_test(a_removed_instance_is_not_confused_with_a_new_one),
        sentinel_test(a_removed_master_is_checked_anew_after_a_restart),
        sentinel_test(sdown_counts_from_the_first_unanswered_ping),
        sentinel_test(without_a_connection_sdown_counts_from_the_last_reply),
        sentinel_test(loading_and_masterdown_are_valid_replies_but_misconf_is_not),
        sentinel_test(a_busy_script_is_killed_once_for_each_sdown),
        sentinel_test(a_master_that_reports_the_replica_role_is_down_20_seconds_later),
        sentinel_test(a_gap_of_over_2_seconds_suspends_all_actions_for_30_seconds),
        sentinel_test(a_tilted_sentinel_does_not_confirm_that_the_master_is_down),
        sentinel_test(a_pause_causes_tilt_and_a_restart_ends_it),
        sentinel_test(replicas_are_discovered_only_through_the_master),
        sentinel_test(a_second_master_is_converted_after_8_seconds),
        sentinel_test(a_replica_of_another_master_is_fixed_after_failover_timeout),
        sentinel_test(a_recent_sdown_delays_corrections),
        sentinel_test(a_replica_is_corrected_only_while_it_is_connected),
        sentinel_test(corrections_need_a_master_that_looks_sane),
        sentinel_test(a_hello_introduces_a_sentinel_and_a_new_id_replaces_it),
        sentinel_test(only_a_newer_configuration_switches_the_master),
        sentinel_test(a_hello_about_another_master_name_is_ignored),
        sentinel_test(a_hello_from_a_removed_sentinel_is_ignored),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
