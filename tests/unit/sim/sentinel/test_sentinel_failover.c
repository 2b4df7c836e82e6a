/*
 * Tests elections and failovers, with every abort and timeout. Each section names the functions of
 * Redis 7.0.15 (sentinel.c) from which its expected values come.
 */
/* Tier: first, failover. */
#include "tests/unit/fixtures/sentinel_fixture.h"

#define TRY(epoch) "+new-epoch " #epoch "\n+try-failover " MASTER "\n+vote-for-leader <s1> " #epoch
#define ELECTED    "+elected-leader " MASTER "\n+failover-state-select-slave " MASTER
#define SWITCH     "+switch-master r1 10.0.0.1 6379 10.0.0.2 6379"

/* The master fails the PING at 1,100 ms, so it is down at 4,101 ms. */
static void fail_master(void)
{
    say("set s1 down-after-milliseconds=3000");
    R1->pong.type = RESP_MISCONF;
    take_log_at(4100);
}

/* Returns failover_start_time, which was just set with a random delay (SENTINEL_MAX_DESYNC). */
static uint64_t failover_start_ms(void)
{
    const uint64_t ms = sentinel_at(sim, S1->id)->failover_start - START_MS;
    assert_in_range(ms, elapsed_ms(), elapsed_ms() + 999);
    return ms;
}

/* --- sentinelAskMasterStateToOtherSentinels, sentinelCheckObjectivelyDown --------------------- */

static void odown_needs_a_quorum_of_replies_from_the_last_5_seconds(void **)
{
    start_sentinel(1, 2, "quorum=3");
    request_vote(R1, S2, 1); /* This vote keeps s1 from starting its own failover. */
    fail_master();
    S2->vote.vote.down = 1;
    assert_log_by(4101, "+sdown " MASTER);
    assert_int_equal(S2->ask.is_down.master, R1->id);
    assert_int_equal(S2->ask.is_down.candidate, 0);
    S3->vote.vote.down = 1;
    assert_count_at(5101, S3->asks, 2);
    assert_log("");
    assert_contains(take_log_at(5102), "+odown " MASTER " #quorum 3/3\nNext failover delay: ");
    assert_true(was_traced(TRACE_ODOWN, R1->id, 3ULL << 32 | 3));
    same(sim, "s1.odown", 1);
    assert_count_at(6103, R2->infos, 3);
    S2->vote.type = RESP_ERROR; /* Its last valid reply came at 6,102 ms. */
    assert_log_by(6102 + 5000, "");
    assert_log_at(6102 + 5002, "-odown " MASTER);
    assert_true(was_traced(TRACE_ODOWN_ENDED, R1->id, 2ULL << 32 | 3));
}

static void odown_ends_when_either_sentinel_sees_the_master_again(void **)
{
    start_sentinel(0, 1, "");
    request_vote(R1, S2, 1);
    fail_master();
    S2->vote.vote.down = 1;
    take_log_at(4300);
    S2->vote.vote.down = 0;
    assert_log_by(5300, "-odown " MASTER);
    S2->vote.vote.down = 1;
    assert_log_by(6300, "+odown " MASTER " #quorum 2/2");
    R1->pong.type = RESP_OK;
    assert_log_by(6700, "-sdown " MASTER "\n-odown " MASTER);
}

/* --- sentinelVoteLeader, sentinelGetLeader ---------------------------------------------------- */

static void the_first_candidate_of_an_epoch_gets_the_vote(void **)
{
    start_sentinel(0, 2, "");
    assert_int_equal(request_vote(R1, NULL, 1).vote.down, 0);
    assert_int_equal(request_vote(R2, S2, 1).vote.leader, 0);
    assert_log("");
    assert_int_equal(request_vote(R1, S2, 1).vote.leader, myid_of(S2));
    assert_true(was_traced(TRACE_VOTED, 0, 1));
    assert_int_equal(request_vote(R1, S3, 1).vote.leader, myid_of(S2));
    assert_log("+new-epoch 1\n+vote-for-leader <s2> 1");
    same(sim, "s1.votes", 0);
    send_hello(S2, R1, 3);
    assert_int_equal(request_vote(R1, S3, 2).vote.epoch, 1);
    run_to(100);
    assert_int_equal(request_vote(R1, S3, 3).vote.epoch, 3);
    assert_log("+new-epoch 3\n+vote-for-leader <s3> 3");
    assert_int_equal(conf_saved_ms(), 100);
}

static void a_restart_a_reset_and_a_switch_keep_only_the_epoch_of_a_vote(void **)
{
    start_sentinel(1, 2, "");
    request_vote(R1, S2, 1);
    restart_sentinel();
    assert_int_equal(request_vote(R1, S3, 1).vote.leader, 0);
    request_vote(R1, S2, 2);
    say("tell s1 SENTINEL RESET r1");
    assert_int_equal(request_vote(R1, S3, 2).vote.leader, 0);
    assert_int_equal(sentinel_view(sim, S1->id, sentinel_views(sim, S1->id) - 1).vote, 0);
    request_vote(R1, S2, 3);
    send_hello(S2, R2, 3);
    assert_int_equal(request_vote(R2, S3, 3).vote.leader, 0);
}

static void a_leader_needs_a_majority_in_the_current_epoch(void **)
{
    start_sentinel(1, 3, "");
    send_hello(S2, R1, 1);
    fail_master();
    S2->vote.vote.down = 1;
    peer_vote(S2, S1, 2);
    peer_vote(S3, S1, 1);
    peer_vote(S4, S4, 2);
    take_log_at(4101);
    assert_log_by(4102,
                  "+odown " MASTER " #quorum 2/2\n" TRY(
                      2) "\n"
                         "<s2> voted for <s1> 2\n<s3> voted for <s1> 1\n<s4> voted for <s4> 2");
    assert_true(was_traced(TRACE_TRY_FAILOVER, R1->id, 2) && was_traced(TRACE_VOTED, 1, 2));
    assert_int_equal(S2->ask.is_down.candidate, myid_of(S1));
    assert_int_equal(S2->ask.is_down.epoch, 2);
    same(sim, "s1.votes", 2);
    peer_vote(S3, S1, 2);
    assert_log_at(5102, "<s3> voted for <s1> 2");
    assert_log_by(5103, ELECTED);
    assert_true(was_traced(TRACE_ELECTED, R1->id, 2));
    same(sim, "s1.votes", 3);
    send_hello(S2, R1, 3);
    same(sim, "s1.votes", 0);
}

static void a_leader_also_needs_the_quorum(void **)
{
    start_sentinel(0, 2, "quorum=3");
    fail_master();
    S2->vote.vote.down = S3->vote.vote.down = 1;
    peer_vote(S2, S1, 1);
    take_log_at(4300);
    peer_vote(S3, S1, 1);
    assert_log_at(5300, "<s3> voted for <s1> 1");
    assert_log_by(5301, ELECTED);
    /* Replies without a vote keep the old one, which expires 5 s after the last reply. */
    run_to(6300);
    peer_kill(S2);
    run_to(11300);
    assert_field("SENTINELS", "voted-leader", "<s1>");
    assert_field("SENTINELS", "flags", "s_down,sentinel,disconnected,master_down");
    run_to(11301);
    assert_field("SENTINELS", "voted-leader", "?");
    assert_field("SENTINELS", "voted-leader-epoch", "1");
}

static void a_candidate_votes_for_the_sentinel_that_is_ahead(void **)
{
    start_sentinel(1, 4, "quorum=1 failover-timeout=500");
    fail_master();
    peer_vote(S2, S2, 2);
    peer_vote(S3, S3, 2);
    peer_vote(S4, S3, 2);
    peer_vote(S5, S5, 2);
    run_to(4101);
    assert_contains(take_log_at(failover_start_ms() + 1000), "+vote-for-leader <s3> 2");
    assert_log_by(elapsed_ms() + 100, "");
}

static void a_candidate_ignores_the_votes_that_have_expired(void **)
{
    start_sentinel(1, 3, "quorum=1 failover-timeout=3000");
    fail_master();
    peer_vote(S2, S2, 2);
    peer_vote(S3, S2, 2);
    peer_vote(S4, S4, 2);
    run_to(4101);
    peer_kill(S2);
    peer_kill(S3);
    assert_contains(take_log_at(failover_start_ms() + 6000), "+vote-for-leader <s4> 2");
}

static void a_candidate_that_voted_in_a_later_epoch_does_not_count_its_own_vote(void **)
{
    start_sentinel(1, 2, "quorum=1");
    fail_master();
    run_to(4101);
    request_vote(R1, S1, 2);
    peer_vote(S2, S1, 2);
    take_log();
    assert_log_by(5500, "<s2> voted for <s1> 2");
    peer_vote(S3, S1, 2);
    assert_contains(take_log_at(6500), ELECTED);
}

/* --- sentinelFailoverWaitStart, sentinelStartFailoverIfNeeded --------------------------------- */

static void an_election_is_aborted_after_10_seconds(void **)
{
    start_sentinel(1, 1, "quorum=1");
    fail_master();
    assert_log_by(4101, "+sdown " MASTER "\n+odown " MASTER " #quorum 1/1\n" TRY(1));
    const uint64_t start = failover_start_ms();
    assert_field("MASTER", "failover-state", "wait_start");
    assert_log_at(start + 10001, "-failover-abort-not-elected " MASTER);
    assert_true(was_traced(TRACE_FAILOVER_ABORTED, R1->id, 1));
    assert_field("MASTER", "flags", "s_down,o_down,master");
}

static void an_election_ends_at_failover_timeout_and_is_retried_after_twice_that(void **)
{
    start_sentinel(1, 1, "quorum=1 failover-timeout=2000");
    fail_master();
    take_log_at(4101);
    for (unsigned i = 0; i < 2; i++) {
        const uint64_t start = failover_start_ms();
        assert_log_at(start + 2001, "-failover-abort-not-elected " MASTER);
        assert_contains(take_log_at(start + 2002), "Next failover delay: ");
        assert_log_at(start + 4000, i == 0 ? TRY(2) : TRY(3));
    }
}

static void a_vote_for_another_sentinel_delays_a_failover(void **)
{
    start_sentinel(1, 1, "quorum=1 failover-timeout=2000");
    fail_master();
    request_vote(R1, S2, 1);
    const uint64_t start = failover_start_ms();
    assert_contains(take_log_at(4101), "Next failover delay: ");
    assert_log_at(start + 4000, TRY(2));
}

static void a_restart_a_reset_and_a_switch_end_a_failover_and_its_delay(void **)
{
    start_sentinel(0, 1, "quorum=1 down-after-milliseconds=400");
    peer_kill(R1);
    peer_kill(R2);
    assert_contains(take_log_at(401), TRY(1));
    restart_sentinel();
    assert_contains(take_log_at(802), TRY(2));
    send_hello(S2, R2, 2);
    assert_contains(take_log_at(1203), "+try-failover");
    say("tell s1 SENTINEL RESET r1");
    assert_log_by(1603, "+reset-master master r1 10.0.0.2 6379");
    assert_contains(take_log_at(1604), "+try-failover");
}

/* --- sentinelSelectSlave, compareSlavesForPromotion ------------------------------------------- */

static uint32_t selected_replica(void)
{
    const struct instance *replica = failover_select(sim, S1->id);
    return replica != NULL ? replica->component : 0;
}

static void replicas_are_ranked_by_priority_then_offset_then_run_id(void **)
{
    static const struct {
        uint32_t priority, offset, runid;
        bool wins;
    } rivals[] = {{99, 1, 9, true},   {101, 9, 1, false}, {0, 9, 1, false},  {100, 6, 9, true},
                  {100, 4, 1, false}, {100, 5, 1, true},  {100, 5, 9, false}};
    start_sentinel(2, 0, "");
    R2->info.info.offset = 5;
    R2->info.info.runid = 5ULL << 32;
    peer_report(R2);
    for (size_t i = 0; i < sizeof rivals / sizeof *rivals; i++) {
        R3->info.info.priority = rivals[i].priority;
        R3->info.info.offset = rivals[i].offset;
        R3->info.info.runid = (uint64_t)rivals[i].runid << 32;
        peer_report(R3);
        assert_int_equal(selected_replica(), rivals[i].wins ? R3->id : R2->id);
    }
}

static void a_replica_must_be_connected_and_have_recent_replies(void **)
{
    start_sentinel(3, 0, "");
    peer_kill(R2);
    R3->pong.type = RESP_MISCONF;
    R4->fails_info = true;
    assert_count_by(5000, selected_replica(), R3->id);
    assert_count_by(5001, selected_replica(), R4->id);
    assert_count_by(30000, selected_replica(), R4->id);
    assert_count_by(30001, selected_replica(), 0);
    assert_tell("SENTINEL FAILOVER r1", "(error) NOGOODSLAVE No suitable replica to promote");
}

static void info_may_be_only_5_seconds_old_while_the_master_is_down(void **)
{
    start_sentinel(1, 0, "");
    fail_master();
    assert_count_by(5000, selected_replica(), R2->id);
    assert_count_by(5001, selected_replica(), 0);
}

static void a_replica_may_lose_its_link_10_times_down_after_before_the_master_fails(void **)
{
    start_sentinel(2, 0, "");
    R2->info.info.link_down_s = 31;
    R3->info.info.link_down_s = 30;
    peer_report(R2);
    peer_report(R3);
    fail_master();
    assert_int_equal(selected_replica(), R3->id);
    run_to(4101);
    assert_count_by(5100, selected_replica(), R3->id);
    assert_count_by(5101, selected_replica(), R2->id);
}

static void a_failover_without_a_good_replica_is_aborted(void **)
{
    start_sentinel(1, 0, "quorum=1");
    R2->pong.type = RESP_MISCONF;
    fail_master();
    assert_contains(take_log_at(4101), ELECTED);
    assert_log_by(4102, "-failover-abort-no-good-slave " MASTER);
    assert_field("MASTER", "flags", "s_down,o_down,master");
}

/* --- sentinelFailoverSendSlaveOfNoOne, sentinelFailoverWaitPromotion -------------------------- */

/* Starts a manual failover, which needs no votes and selects r2 at 200 ms. */
static void select_r2(uint32_t replicas, const char *settings)
{
    start_sentinel(replicas, 1, settings);
    R2->info.info.offset = 77;
    peer_report(R2);
    assert_tell("SENTINEL FAILOVER r1", "OK");
    assert_tell("SENTINEL FAILOVER r1", "(error) INPROG Failover already in progress");
    const uint64_t start = failover_start_ms();
    assert_log_by(100, "Executing user requested FAILOVER of 'r1'\n" TRY(1) "\n" ELECTED);
    assert_field("MASTER", "flags", "master,failover_in_progress,force_failover");
    assert_field("MASTER", "failover-state", "select_slave");
    assert_int_equal(sentinel_at(sim, S1->id)->failover_start, START_MS + start);
    assert_log_by(200,
                  "+selected-slave " REPLICA(2) "\n+failover-state-send-slaveof-noone " REPLICA(2));
    assert_true(was_traced(TRACE_SELECTED, R2->id, 77));
    assert_field("MASTER", "failover-state", "send_slaveof_noone");
    assert_field("REPLICAS", "flags", "slave,promoted");
}

static void a_failover_is_aborted_if_the_selected_replica_stays_disconnected(void **)
{
    select_r2(1, "failover-timeout=3000");
    peer_kill(R2);
    assert_log_at(200 + 3001, "-failover-abort-slave-timeout " MASTER);
    assert_field("MASTER", "flags", "master");
    assert_field("REPLICAS", "flags", "slave,disconnected");
}

static void a_failover_waits_for_the_selected_replica_to_reconnect(void **)
{
    select_r2(1, "");
    peer_close(R2, &R2->pubsub);
    peer_follow(R2, 0, false);
    peer_report(R2);
    assert_log_by(1000, "");
    assert_contains(take_log_at(1001), "+failover-state-wait-promotion " REPLICA(2));
}

static void a_failover_is_aborted_if_the_replica_is_not_promoted(void **)
{
    select_r2(2, "failover-timeout=3000");
    R2->ignores_slaveof = true;
    peer_follow(R3, 0, false); /* Another master does not count. */
    assert_log_by(300, "+failover-state-wait-promotion " REPLICA(2));
    assert_field("MASTER", "failover-state", "wait_promotion");
    assert_log_at(300 + 3001, "-failover-abort-slave-timeout " MASTER);
    assert_int_equal(R2->slaveofs, 1);
    peer_follow(R2, 0, false);
    peer_report(R2);
    assert_log_by(7000, "");
    assert_field("MASTER", "config-epoch", "0");
}

/* --- sentinelFailoverReconfNextSlave, sentinelFailoverDetectEnd ------------------------------- */

/* The Sentinel sees the promotion in the INFO reply at 1,001 ms. */
static void promote_r2(uint32_t replicas, const char *settings)
{
    select_r2(replicas, settings);
    take_log_at(300);
    assert_int_equal(sentinel_master(sim, S1->id), R1->id);
    assert_log_at(1001, "+promoted-slave " REPLICA(2) "\n+failover-state-reconf-slaves " MASTER);
    assert_true(was_traced(TRACE_PROMOTED_SLAVE, R2->id, 1));
    assert_int_equal(conf_saved_ms(), 1001);
}

static void a_promotion_is_announced_and_saved_before_the_failover_ends(void **)
{
    char conf[CONFIG_TEXT_BYTES];
    promote_r2(2, "");
    assert_count_by(1002, R1->hellos + R2->hellos + R3->hellos + S2->hellos, 4);
    assert_int_equal(S2->hello.hello.master, R2->id);
    assert_int_equal(S2->hello.hello.config_epoch, 1);
    assert_tell("--raw SENTINEL GET-MASTER-ADDR-BY-NAME r1", "10.0.0.2\n6379");
    assert_int_equal(client_call((struct message){.type = RESP_GET_MASTER}).address.master, R2->id);
    assert_int_equal(client_call((struct message){.type = RESP_GET_TOPOLOGY}).address.master,
                     R1->id);
    assert_field("MASTER", "ip", "10.0.0.1");
    assert_field("MASTER", "failover-state", "reconf_slaves");
    sentinel_conf_read(sim, S1->id, &TEXT(conf));
    assert_contains(conf, "sentinel monitor r1 10.0.0.2 6379 2\n");
    assert_contains(conf,
                    "known-replica r1 10.0.0.1 6379\nsentinel known-replica r1 10.0.0.3 6379\n");
}

static void a_leader_that_restarts_after_the_promotion_keeps_the_new_master(void **)
{
    promote_r2(2, "");
    restart_sentinel();
    assert_contains(take_log(), "+monitor master r1 10.0.0.2 6379 quorum 2");
    assert_field("REPLICAS", "ip", "10.0.0.1");
    same(sim, "s1.slaves", 2);
    same(sim, "s1.failovers", 1);
    assert_log_by(2000, "");
}

static void a_leader_that_restarts_before_the_promotion_keeps_the_old_master(void **)
{
    select_r2(1, "");
    restart_sentinel();
    assert_contains(take_log(), "+monitor " MASTER);
    assert_log_by(2000, "");
}

static void replicas_are_reconfigured_one_at_a_time(void **)
{
    promote_r2(3, "");
    assert_log_by(1002, "+slave-reconf-sent " REPLICA(3));
    assert_contains(say("tell s1 SENTINEL REPLICAS r1"), "flags slave,reconf_sent\n");
    assert_log_at(2002, "+slave-reconf-inprog " REPLICA(3));
    assert_contains(say("tell s1 SENTINEL REPLICAS r1"), "flags slave,reconf_inprog\n");
    peer_follow(R3, R2->id, true);
    assert_log_at(3003, "+slave-reconf-done " REPLICA(3));
    assert_contains(say("tell s1 SENTINEL REPLICAS r1"), "flags slave,reconf_done\n");
    assert_log_by(3004, "+slave-reconf-sent " REPLICA(4));
    peer_follow(R4, R2->id, true);
    assert_log_at(4004, "+slave-reconf-inprog " REPLICA(4) "\n+slave-reconf-done " REPLICA(4));
    assert_log_by(4005, "+failover-end " MASTER "\n" SWITCH "\n+slave " REPLICA_OF(
                            3, 2) "\n+slave " REPLICA_OF(4, 2) "\n+slave " REPLICA_OF(1, 2));
    assert_true(was_traced(TRACE_FAILOVER_END, R2->id, 1));
    assert_true(was_traced(TRACE_SWITCH_MASTER, R2->id, R1->id));
    assert_int_equal(conf_saved_ms(), 4005);
    assert_log_by(5000, "");
    assert_int_equal(open_connections(), 9);
}

/* Redis marks the replica as done, but then falls through and sends the command once more. */
static void a_replica_that_ignores_the_command_is_given_up_after_10_seconds(void **)
{
    promote_r2(3, "parallel-syncs=3");
    R3->ignores_slaveof = true;
    assert_log_by(1002, "+slave-reconf-sent " REPLICA(3) "\n+slave-reconf-sent " REPLICA(4));
    assert_log_at(2002, "+slave-reconf-inprog " REPLICA(4));
    assert_log_at(1002 + 10001,
                  "-slave-reconf-sent-timeout " REPLICA(3) "\n+slave-reconf-sent " REPLICA(3));
    peer_follow(R4, R2->id, true);
    assert_contains(take_log_at(12500), "+failover-end " MASTER);
}

/* The 10 s limit is not checked while all of parallel-syncs are in use. */
static void at_failover_timeout_the_remaining_replicas_get_the_command(void **)
{
    promote_r2(3, "failover-timeout=12000");
    R3->ignores_slaveof = true;
    take_log_at(1002);
    assert_log_by(1001 + 12000, "");
    assert_contains(take_log_at(1001 + 12001),
                    "+failover-end-for-timeout " MASTER "\n+failover-end " MASTER
                    "\n+slave-reconf-sent-be " REPLICA(4) "\n" SWITCH);
    assert_int_equal(R4->slaveof.address.master, R2->id);
}

static void a_disconnected_replica_gets_no_command(void **)
{
    promote_r2(2, "failover-timeout=3000");
    tcp_unlisten(sim, R3->id);
    peer_close(R3, &R3->pubsub);
    assert_log_by(4001, "");
    assert_contains(take_log_at(4002), "+failover-end " MASTER "\n" SWITCH);
    assert_int_equal(R3->slaveofs, 0);
}

static void a_failover_does_not_wait_for_replicas_that_are_down(void **)
{
    promote_r2(3, "down-after-milliseconds=3000");
    R3->pong.type = R4->pong.type = RESP_MISCONF;
    assert_contains(take_log_at(2100 + 3001), "+sdown " REPLICA(4));
    assert_contains(take_log_at(2100 + 3002), "+failover-end " MASTER "\n" SWITCH);
}

static void a_failover_waits_for_the_first_replica_even_if_the_last_one_is_done(void **)
{
    promote_r2(3, "parallel-syncs=2");
    run_to(1002);
    peer_follow(R4, R2->id, true);
    assert_contains(take_log_at(2002), "+slave-reconf-done " REPLICA(4));
    assert_log_by(3000, "");
}

static void a_failover_does_not_end_while_the_new_master_is_down(void **)
{
    promote_r2(2, "down-after-milliseconds=3000 failover-timeout=5000 quorum=1");
    R1->pong.type = R2->pong.type = RESP_MISCONF;
    assert_contains(take_log_at(5101), "+sdown " REPLICA(2));
    assert_log_by(12000, "");
    R2->pong.type = RESP_OK;
    assert_contains(take_log_at(13500), "-sdown " REPLICA(2) "\n+failover-end-for-timeout");
}

/* The failover's steps assert that the promoted replica is known and is not the master. */
static void a_failover_survives_an_interruption_in_any_state(void **unused)
{
    static const char *const lines[] = {"tell s1 SENTINEL RESET r1", "tell s1 SENTINEL REMOVE r1",
                                        "set s1 watch=r2", "remove r2"};
    for (unsigned i = 0; i < 4 * 4; i++) {
        if (i != 0)
            stop_sentinel(unused);
        start_sentinel(2, 0, "failover-timeout=1500");
        assert_tell("SENTINEL FAILOVER r1", "OK");
        while (sentinel_at(sim, S1->id)->state < FAILOVER_SELECT_SLAVE + i / 4 &&
               elapsed_ms() < 2000)
            run_to(elapsed_ms() + 100);
        assert_int_equal(sentinel_at(sim, S1->id)->state, FAILOVER_SELECT_SLAVE + i / 4);
        plain_try(sim, lines[i % 4]);
        run_to(elapsed_ms() + 3500);
        assert_int_equal(sentinel_at(sim, S1->id)->state, FAILOVER_NONE);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        sentinel_test(odown_needs_a_quorum_of_replies_from_the_last_5_seconds),
        sentinel_test(odown_ends_when_either_sentinel_sees_the_master_again),
        sentinel_test(the_first_candidate_of_an_epoch_gets_the_vote),
        sentinel_test(a_restart_a_reset_and_a_switch_keep_only_the_epoch_of_a_vote),
        sentinel_test(a_leader_needs_a_majority_in_the_current_epoch),
        sentinel_test(a_leader_also_needs_the_quorum),
        sentinel_test(a_candidate_votes_for_the_sentinel_that_is_ahead),
        sentinel_test(a_candidate_ignores_the_votes_that_have_expired),
        sentinel_test(a_candidate_that_voted_in_a_later_epoch_does_not_count_its_own_vote),
        sentinel_test(an_election_is_aborted_after_10_seconds),
        sentinel_test(an_election_ends_at_failover_timeout_and_is_retried_after_twice_that),
        sentinel_test(a_vote_for_another_sentinel_delays_a_failover),
        sentinel_test(a_restart_a_reset_and_a_switch_end_a_failover_and_its_delay),
        sentinel_test(replicas_are_ranked_by_priority_then_offset_then_run_id),
        sentinel_test(a_replica_must_be_connected_and_have_recent_replies),
        sentinel_test(info_may_be_only_5_seconds_old_while_the_master_is_down),
        sentinel_test(a_replica_may_lose_its_link_10_times_down_after_before_the_master_fails),
        sentinel_test(a_failover_without_a_good_replica_is_aborted),
        sentinel_test(a_failover_is_aborted_if_the_selected_replica_stays_disconnected),
        sentinel_test(a_failover_waits_for_the_selected_replica_to_reconnect),
        sentinel_test(a_failover_is_aborted_if_the_replica_is_not_promoted),
        sentinel_test(a_promotion_is_announced_and_saved_before_the_failover_ends),
        sentinel_test(a_leader_that_restarts_after_the_promotion_keeps_the_new_master),
        sentinel_test(a_leader_that_restarts_before_the_promotion_keeps_the_old_master),
        sentinel_test(replicas_are_reconfigured_one_at_a_time),
        sentinel_test(a_replica_that_ignores_the_command_is_given_up_after_10_seconds),
        sentinel_test(at_failover_timeout_the_remaining_replicas_get_the_command),
        sentinel_test(a_disconnected_replica_gets_no_command),
        sentinel_test(a_failover_does_not_wait_for_replicas_that_are_down),
        sentinel_test(a_failover_waits_for_the_first_replica_even_if_the_last_one_is_done),
        sentinel_test(a_failover_does_not_end_while_the_new_master_is_down),
        sentinel_test(a_failover_survives_an_interruption_in_any_state),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
