/*
 * Tests a replica's link: the handshake, timeouts, and the choice between a partial and a full
 * resynchronization. The expected values follow replication.c of Redis 7.0.15.
 */
/* Tier: first, failover. */
#include "tests/unit/fixtures/replication_fixture.h"

/* syncWithMaster needs one round trip each for TCP, PING, both REPLCONFs, and PSYNC. */
static void the_handshake_takes_four_round_trips(void **)
{
    play("link m-1 m-2 latency=50ms");
    add_redis("a", "");
    add_redis("b", "replicaof=a");
    assert_reply(
        "b", "ROLE",
        "1) \"slave\"\n2) \"10.0.0.1\"\n3) (integer) 6379\n4) \"connect\"\n5) (integer) -1");
    play("until 50");
    assert_non_null(strstr(tell("b", "ROLE"), "\"connecting\""));
    play("until 350");
    assert_non_null(strstr(tell("b", "ROLE"), "\"handshake\""));
    play("until 900");
    assert_log("b", "00.001  Connecting to MASTER 10.0.0.1:6379|"
                    "00.101  Non blocking connect for SYNC fired the event.|"
                    "00.201  Master replied to PING, replication can continue...|"
                    "00.301  Partial resynchronization not possible (no cached master)|"
                    "00.401  Full resync from master");
    assert_log("a", "00.351  Full resync requested by replica 10.0.0.2:6379");
    assert_int_equal(sent_by("b", RESP_REPLCONF).bytes, 49 + 59);
    assert_int_equal(sent_by("b", RESP_PSYNC).last.sync.offset, UINT64_MAX);
    assert_info("a", "sync_full:1 sync_partial_ok:0 sync_partial_err:0");
    assert_in_sync("b", "a");
}

static void a_dead_master_is_retried_immediately_and_then_every_second(void **)
{
    start_replicating("", NULL);
    play("kill a; until 4500");
    assert_log("b", "02.500  Connection with master lost.|"
                    "02.500  Reconnecting to MASTER 10.0.0.1:6379\n|"
                    "02.501  Error condition on socket for SYNC: Connection refused|"
                    "03.001  Connecting to MASTER|04.001  Connecting to MASTER");
    assert_info("b", "master_link_status:down master_last_io_seconds_ago:-1 "
                     "master_link_down_since_seconds:2 slave_repl_offset:50");
    assert_true(was_traced("b", TRACE_LINK_LOST, id_of("a"), 0));
    assert_connections(0);
}

/* The kernel resets the connection, because the master dies with an unread ACK. */
static void a_reset_link_is_retried_immediately(void **)
{
    start_replicating("", NULL);
    play("pause a; until 3500; kill a; until 3600");
    assert_log("b", "03.500  Connection with master lost.|03.500  Reconnecting to MASTER");
    assert_connections(0);
}

static void a_broken_handshake_is_retried_at_the_next_cron(void **)
{
    add_redis("a", "");
    play("pause a");
    add_redis("b", "replicaof=a");
    play("until 500; restart a; until 1500");
    assert_log("b", "01.001  Connecting to MASTER");
    assert_int_equal(count_logged("b", "Reconnecting") + count_logged("b", "lost"), 0);
    assert_in_sync("b", "a");
}

/* With one retry, the kernel gives up after 1 + 2 seconds. */
static void a_failed_connect_logs_the_error_of_the_kernel(void **)
{
    play("set m-2 tcp_syn_retries=1; cut m-1 m-2; set m-1 subnet=lan; set m-3 subnet=lan");
    add_redis("a", "");
    play("power-cut m-1");
    add_redis("b", "replicaof=a");
    add_redis("c", "replicaof=a");
    play("until 3900");
    assert_log("b", "Error condition on socket for SYNC: Connection timed out");
    assert_log("c", "Error condition on socket for SYNC: No route to host");
}

/* The first link keeps the only port in TIME_WAIT. The log lines are those of Redis 7.0.15. */
static void a_replica_without_a_free_port_retries_every_second(void **)
{
    play("set m-2 ip_local_port_range=\"40000 40000\"");
    start_replicating("", NULL);
    play("tell b REPLICAOF NO ONE; until 3500; tell b REPLICAOF a 6379; until 5500");
    assert_int_equal(
        count_logged("b", "Unable to connect to MASTER: Cannot assign requested address"), 3);
    assert_int_equal(count_logged("b", "Error condition on socket"), 0);
    play("until 70000");
    assert_in_sync("b", "a");
}

static void a_removed_master_leaves_its_replica_retrying(void **)
{
    start_replicating("", NULL);
    play("remove a; until 4500");
    assert_log("b", "03.001  Connecting to MASTER|04.001  Connecting to MASTER");
    assert_int_equal(count_logged("b", "Error condition"), 0);
    assert_reply("b", "GET k", "\"v\"");
    assert_connections(0);
}

static void a_replica_of_itself_never_synchronizes(void **)
{
    add_redis("a", "");
    play("tell a REPLICAOF localhost 6379; until 1500");
    assert_log("a", "01.001  Master is currently unable to PSYNC but should be in the future");
    assert_info("a", "role:slave master_link_status:down sync_full:0");
}

/* replicationCron compares whole seconds with `>`, so a timeout of 2 s fires after 3 s. */
static void a_silent_link_times_out_at_both_ends(void **)
{
    start_replicating("repl-timeout=2", NULL);
    play("set b repl-timeout=2; cut m-1 m-2; until 7500");
    assert_log("b", "04.001  MASTER timeout: no data nor PING received...|"
                    "04.001  Reconnecting to MASTER 10.0.0.1:6379\n|"
                    "07.001  Timeout connecting to the MASTER...|"
                    "07.001  Reconnecting to MASTER 10.0.0.1:6379 after failure");
    assert_int_equal(count_logged("b", "Timeout connecting"), 1);
    assert_log("a", "05.001  Disconnecting timedout replica (streaming sync): 10.0.0.2:6379|"
                    "05.001  Connection with replica 10.0.0.2:6379 lost.");
    assert_int_equal(count_logged("a", "MASTER"), 0);
    assert_true(was_traced("a", TRACE_REPLICA_LOST, id_of("b"), 0));
}

static void all_silent_replicas_are_dropped_in_the_same_cron(void **)
{
    start_replicating("repl-timeout=2", "replicaof=a");
    play("isolate m-1; until 5000");
    assert_info("a", "connected_slaves:2");
    play("until 5002");
    assert_info("a", "connected_slaves:0");
    assert_metric("a.connected_clients", 0);
}

static void pings_keep_an_idle_link_alive(void **)
{
    start_replicating("repl-ping-replica-period=3 repl-timeout=2", "replicaof=b repl-timeout=3");
    play("set b repl-timeout=3 repl-ping-replica-period=1; until 9000");
    assert_info("c", "slave_repl_offset:78 master_last_io_seconds_ago:3");
    play("until 9500");
    assert_info("c", "slave_repl_offset:92 master_last_io_seconds_ago:0");
    assert_int_equal(count_logged("b", "lost"), 0);
    assert_memory_equal(INFO("c", "cmdstat_ping"), "calls=3,", 8);
    assert_int_equal(sent_by("b", RESP_ACK).count, 1 + 9);
    play("kill b; until 12500");
    assert_info("a", "master_repl_offset:92");
}

static void an_error_reply_to_ping_ends_the_handshake(void **)
{
    add_redis("a", "");
    play("kill a");
    add_redis("b", "replicaof=a replica-serve-stale-data=no");
    add_redis("c", "replicaof=b");
    play("until 500");
    assert_log("c", "Error reply to PING from master: '-MASTERDOWN Link with MASTER is down and "
                    "replica-serve-stale-data is set to 'no'.'");
    assert_int_equal(count_logged("c", "Master replied"), 0);
    assert_connections(0);
    play("set b replica-serve-stale-data=yes; until 1500");
    assert_log("c", "01.005  Master is currently unable to PSYNC but should be in the future");
    assert_int_equal(count_logged("c", "FAILOVER"), 0);
    assert_int_equal(sent_by("b", RESP_NOMASTERLINK).count, 1);
    assert_connections(0);
}

static void a_master_at_maxclients_rejects_the_handshake(void **)
{
    start_replicating("maxclients=1", "replicaof=a");
    assert_log("c", "Error reply to PING from master: '-ERR max number of clients reached'");
    assert_connections(1);
}

/* masterTryPartialResynchronization leaves repl_ack_off at 0 until the next ACK. */
static void a_short_gap_is_filled_from_the_backlog(void **)
{
    start_replicating("", "replicaof=b");
    play("tell a CLIENT KILL TYPE replica; tell a SET x 1; tell a INCR x; until 2510");
    assert_log("b", "Trying a partial resynchronization|"
                    "Successful partial resynchronization with master.");
    assert_log("a", "Partial resynchronization request from 10.0.0.2:6379 accepted.");
    assert_info("a", "sync_full:1 sync_partial_ok:1 sync_partial_err:0 "
                     "slave0:ip=10.0.0.2,port=6379,state=online,offset=0,lag=0");
    assert_metric("a.min_slaves_good_slaves", 1);
    assert_info("b", "second_repl_offset:-1 sync_partial_ok:0 master_replid2:" NO_REPLID);
    assert_true(was_traced("a", TRACE_RESYNC_PARTIAL, id_of("b"), 27 + 21));
    assert_true(was_traced("b", TRACE_LINK_UP, id_of("a"), 50));
    assert_reply("c", "GET x", "\"2\"");
    assert_in_sync("b", "a");
    assert_reply("b", "CLIENT KILL TYPE master", "(integer) 1");
    assert_reply("b", "CLIENT KILL TYPE master", "(integer) 0");
    play("until 2520");
    assert_info("a", "sync_full:1 sync_partial_ok:2");
    assert_connections(2);
}

static void a_gap_beyond_the_backlog_needs_a_full_sync(void **)
{
    start_replicating("repl-backlog-size=16384", NULL);
    play("pause b; tell a CLIENT KILL TYPE replica");
    write_kibibytes(16);
    play("resume b; until 2600; pause b; tell a CLIENT KILL TYPE replica");
    assert_info("a", "sync_full:1 sync_partial_ok:1");
    write_kibibytes(40);
    play("resume b; until 3500");
    assert_log("a", "Unable to partial resync with replica 10.0.0.2:6379 for lack of backlog "
                    "(Replica request was: 16435).");
    assert_info("a", "sync_full:2 sync_partial_ok:1 sync_partial_err:1");
    assert_info("b", "repl_backlog_histlen:0 repl_backlog_first_byte_offset:57395");
    assert_in_sync("b", "a");
}

/* shiftReplicationId keeps the old ID, and the disconnected replicas learn the new one. */
static void a_promoted_replica_continues_the_old_history(void **)
{
    start_replicating("", "replicaof=a");
    const struct info_value old_id = read_info("a", "master_replid");
    play("tell b REPLICAOF NO ONE; tell b SET x 1; tell a REPLICAOF b; until 2600");
    assert_log("b", "Setting secondary replication ID to |, valid up to offset: 51.|"
                    "MASTER MODE enabled (user request");
    assert_log("a", "02.500  Connecting to MASTER 10.0.0.2:6379");
    assert_log("a", "enabled (user request");
    assert_true(was_traced("b", TRACE_PROMOTED, 0, 50));
    assert_true(was_traced("a", TRACE_REPLICA_OF, id_of("b"), 50));
    assert_info("b", "role:master sync_full:0 master_repl_offset:100 second_repl_offset:51");
    assert_string_not_equal(INFO("b", "master_replid"), old_id.string);
    assert_string_equal(INFO("b", "master_replid2"), old_id.string);
    assert_string_equal(INFO("c", "master_replid2"), old_id.string);
    assert_info("c", "second_repl_offset:51");
    assert_in_sync("a", "b");
    assert_in_sync("c", "a");
    assert_connections(2);
    /* A server that is promoted again starts its stream with another SELECT. */
    play("tell a REPLICAOF NO ONE; tell a SET y 1; until 2700");
    assert_info("a", "master_repl_offset:150");
    assert_in_sync("c", "a");
    play("kill b; tell a REPLICAOF b");
    assert_info("a", "master_link_down_since_seconds:-1");
}

/* Both servers reach the offset 100, but with different commands. */
static void a_diverged_master_needs_a_full_sync(void **)
{
    start_replicating("", "replicaof=a");
    play("tell b REPLICAOF NO ONE; tell b SET x 1; tell a SET y 12345678901234567890123; "
         "until 2600; tell a REPLICAOF b; until 4500");
    assert_log("b", "Partial resynchronization not accepted: Requested offset for second ID was "
                    "101, but I can reply up to 51");
    assert_reply("c", "MGET x y", "1) \"1\"\n2) (nil)");
    assert_in_sync("a", "b");
    assert_in_sync("c", "a");
}

/* replicationCacheMasterUsingMyself offers even a history that no replica has ever seen. */
static void an_unrelated_history_needs_a_full_sync(void **)
{
    start_replicating("", "");
    play("tell b REPLICAOF NO ONE; tell c REPLICAOF b; until 2800");
    assert_log("b", "Partial resynchronization not accepted: Replication ID mismatch");
    assert_info("b", "sync_full:1 sync_partial_err:1 second_repl_offset:51");
    play("tell b REPLICAOF a; until 3500");
    assert_info("b", "sync_partial_err:2");
    assert_info("b", "second_repl_offset:-1 master_replid2:" NO_REPLID);
}

static void a_replica_that_is_ahead_of_its_new_master_needs_a_full_sync(void **)
{
    start_replicating("", "replicaof=a");
    play("cut m-1 m-2; tell a SET x 1; until 2600; tell c REPLICAOF b; until 2700");
    assert_log("b", "for lack of backlog (Replica request was: 78).");
    assert_reply("c", "GET x", "(nil)");
    assert_info("a", "connected_slaves:1");
}

static void a_replica_without_a_history_offers_none_to_its_next_master(void **)
{
    add_redis("a", "");
    add_redis("b", "replicaof=a");
    add_redis("c", "");
    play("tell b REPLICAOF c; until 100");
    assert_info("c", "sync_full:1 sync_partial_err:0");
}

/* loadDataFromDisk takes the replication ID and the offset from dump.rdb. */
static void a_restarted_replica_resumes_from_the_snapshot_of_its_sync(void **)
{
    start_replicating("", NULL);
    add_redis("c", "replicaof=a");
    play("until 2800; kill a; restart c; until 2900");
    assert_string_equal(INFO("c", "master_replid"), INFO("b", "master_replid"));
    assert_info("c", "slave_repl_offset:50 second_repl_offset:-1");
    play("tell b REPLICAOF NO ONE; tell c REPLICAOF b; until 3000");
    assert_info("b", "sync_full:0 sync_partial_ok:1");
    assert_in_sync("c", "b");
}

static void a_restarted_master_resumes_from_its_snapshot(void **)
{
    start_replicating("", NULL);
    const struct info_value old_id = read_info("a", "master_replid");
    play("tell a SAVE; until 2600; restart a; until 3500");
    assert_info("a", "sync_full:0 sync_partial_ok:1 master_repl_offset:50 second_repl_offset:51");
    assert_string_equal(INFO("a", "master_replid2"), old_id.string);
    assert_string_not_equal(INFO("a", "master_replid"), old_id.string);
    assert_in_sync("b", "a");
}

static void an_aof_or_a_standalone_snapshot_has_no_history(void **)
{
    start_replicating("appendonly=yes", "");
    play("kill b; tell a SAVE; tell c SAVE; until 2600; restart a; restart c; until 2700");
    assert_info("a", "master_repl_offset:0 second_repl_offset:-1 repl_backlog_active:0");
    assert_info("c", "master_repl_offset:0 second_repl_offset:-1 repl_backlog_active:0");
}

/* repl-backlog-ttl is 3,600 s, and counts from the last replica, the promotion or the start. */
static void a_master_without_replicas_frees_its_backlog_after_an_hour(void **)
{
    start_replicating("", "replicaof=a config-file=/etc/redis.conf");
    const struct info_value old_id = read_info("a", "master_replid");
    play("tell b REPLICAOF NO ONE; tell c REPLICAOF NO ONE; tell c CONFIG REWRITE; "
         "tell c SAVE; until 3000; restart c; until 3603000");
    assert_info("a", "repl_backlog_active:1");
    assert_info("b", "repl_backlog_active:1");
    play("until 3603500");
    assert_log("a", "Replication backlog freed after 3600 seconds without connected replicas.");
    assert_string_not_equal(INFO("a", "master_replid"), old_id.string);
    assert_info("b", "repl_backlog_active:0 repl_backlog_histlen:0 master_repl_offset:50 "
                     "second_repl_offset:-1 master_replid2:" NO_REPLID);
    assert_info("c", "repl_backlog_active:1");
    play("until 3604500");
    assert_info("c", "repl_backlog_active:0");
    assert_int_equal(count_logged("a", "backlog freed"), 1);
}

static void a_replica_and_its_master_keep_their_backlogs(void **)
{
    start_replicating("repl-ping-replica-period=10", NULL);
    play("until 3603500");
    assert_info("a", "repl_backlog_first_byte_offset:1");
    assert_info("b", "repl_backlog_first_byte_offset:1");
}

/* syncCommand calls clearReplicationId2 when it creates the backlog. */
static void the_first_backlog_discards_the_second_id(void **)
{
    add_redis("a", "");
    add_redis("b", "replicaof=a");
    play("tell b REPLICAOF NO ONE");
    assert_info("b", "second_repl_offset:1");
    play("tell a REPLICAOF b; until 100");
    assert_info("b", "second_repl_offset:-1 master_replid2:" NO_REPLID);
}

static void a_replica_between_two_attempts_has_no_timeout(void **)
{
    add_redis("a", "");
    add_redis("b", "replicaof=a repl-timeout=1");
    play("kill a; until 500; pause b; until 3500; resume b; until 5500");
    assert_int_equal(count_logged("b", "Timeout"), 0);
}

/* A real replica sends none of these, so the test passes them in directly. */
static void a_master_ignores_a_repeated_psync_and_an_older_ack(void **)
{
    start_replicating("", NULL);
    const uint32_t link = repl_of(fixture.world, id_of("b"))->link;
    const struct message psync = {.type = RESP_PSYNC, .sync = {0, UINT64_MAX}};
    assert_int_equal(repl_psync(fixture.world, id_of("a"), link, &psync).type, RESP_NONE);
    repl_ack(fixture.world, id_of("a"), link, 23);
    repl_receive_newline(fixture.world, id_of("a"), 0);
    repl_writable(fixture.world, id_of("a"), 0);
    assert_info("a", "sync_full:1 slave0:ip=10.0.0.2,port=6379,state=online,offset=50,lag=0");
    assert_false(
        takeover_asked(fixture.world, id_of("a"), repl_of(fixture.world, id_of("a"))->replid));
}

/* The ledger looks for a write in all servers that are kin. */
static void a_replica_joins_its_masters_group_before_the_sync(void **)
{
    add_redis("a", "");
    add_redis("b", "replicaof=a");
    add_redis("c", "");
    struct world *world = fixture.world;
    const uint32_t master = ledger_member(world, id_of("a"));
    assert_true(ledger_are_kin(world, master, ledger_member(world, id_of("b"))));
    assert_false(ledger_are_kin(world, master, ledger_member(world, id_of("c"))));
    play("tell c REPLICAOF a");
    assert_true(ledger_are_kin(world, master, ledger_member(world, id_of("c"))));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        REPLICATION_TEST(the_handshake_takes_four_round_trips),
        REPLICATION_TEST(a_dead_master_is_retried_immediately_and_then_every_second),
        REPLICATION_TEST(a_reset_link_is_retried_immediately),
        REPLICATION_TEST(a_broken_handshake_is_retried_at_the_next_cron),
        REPLICATION_TEST(a_failed_connect_logs_the_error_of_the_kernel),
        REPLICATION_TEST(a_replica_without_a_free_port_retries_every_second),
        REPLICATION_TEST(a_removed_master_leaves_its_replica_retrying),
        REPLICATION_TEST(a_replica_of_itself_never_synchronizes),
        REPLICATION_TEST(a_silent_link_times_out_at_both_ends),
        REPLICATION_TEST(all_silent_replicas_are_dropped_in_the_same_cron),
        REPLICATION_TEST(pings_keep_an_idle_link_alive),
        REPLICATION_TEST(an_error_reply_to_ping_ends_the_handshake),
        REPLICATION_TEST(a_master_at_maxclients_rejects_the_handshake),
        REPLICATION_TEST(a_short_gap_is_filled_from_the_backlog),
        REPLICATION_TEST(a_gap_beyond_the_backlog_needs_a_full_sync),
        REPLICATION_TEST(a_promoted_replica_continues_the_old_history),
        REPLICATION_TEST(a_diverged_master_needs_a_full_sync),
        REPLICATION_TEST(an_unrelated_history_needs_a_full_sync),
        REPLICATION_TEST(a_replica_that_is_ahead_of_its_new_master_needs_a_full_sync),
        REPLICATION_TEST(a_replica_without_a_history_offers_none_to_its_next_master),
        REPLICATION_TEST(a_restarted_replica_resumes_from_the_snapshot_of_its_sync),
        REPLICATION_TEST(a_restarted_master_resumes_from_its_snapshot),
        REPLICATION_TEST(an_aof_or_a_standalone_snapshot_has_no_history),
        REPLICATION_TEST(a_master_without_replicas_frees_its_backlog_after_an_hour),
        REPLICATION_TEST(a_replica_and_its_master_keep_their_backlogs),
        REPLICATION_TEST(the_first_backlog_discards_the_second_id),
        REPLICATION_TEST(a_replica_between_two_attempts_has_no_timeout),
        REPLICATION_TEST(a_master_ignores_a_repeated_psync_and_an_older_ack),
        REPLICATION_TEST(a_replica_joins_its_masters_group_before_the_sync),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
