/* Tests the wording of the caption that Explore generates where no authored line applies. */
#include "lab/modes/explore/state_report.h"
#include "tests/unit/fixtures/tiny_features.h"

#define SITE                                                                                       \
    "machine web-1\n"                                                                              \
    "machine app-1\n"                                                                              \
    "add server web on web-1 service=0ms external=10ms\n"                                          \
    "add client users on app-1 to=web op=http rate=10/s arrival=constant start=50ms "              \
    "timeout=9s\n" ONE_ROW "action x \"Crash\" kill web\n"                                         \
    "measure users.failed \"Failed\"\n"
#define CHAT                                                                                       \
    "machine chat-1\n"                                                                             \
    "machine app-1\n"                                                                              \
    "add server chat on chat-1 stack=netty websocket=yes\n"                                        \
    "add client users on app-1 to=chat op=ws connections=4 room=2 send=2/s retry=unlimited "       \
    "retry_delay=200ms\n" ONE_ROW "action x \"Crash\" kill chat\n"                                 \
    "action d \"Idle\" set chat-1 fsync=2ms\n"                                                     \
    "measure users.connections \"Online\"\n"

static void an_outage_is_reported_from_its_start_to_the_recovery(void **)
{
    tiny_open(SOLO_SHOP, "x@2s r@4s");
    tiny_seek(1900);
    assert_caption("Orders are succeeding.");
    tiny_seek(2000);
    assert_caption("Redis is down. | 20 orders were lost in a crash.");
    tiny_seek(3000);
    assert_has(tiny_caption(), "Redis is down. No order succeeds. | ");
    tiny_seek(4300);
    assert_has(tiny_caption(), "The service has just resumed. | ");
    tiny_seek(4900);
    assert_has(tiny_caption(), "The service has just resumed. | ");
    tiny_seek(6000);
    assert_has(tiny_caption(), "Orders are succeeding. | ");
}

static void another_client_loses_writes(void **)
{
    tiny_open(
        "machine m\n"
        "add store cache on m save=\"\"\n"
        "add client app on m to=cache rate=10/s arrival=constant start=50ms\n" ONE_ROW TINY_CRASH
        "measure app.lost \"Lost\"\n",
        "x@1s @2s");
    assert_has(tiny_caption(), "No request succeeds. | 10 writes were lost");
}

static void a_fault_is_called_harmless_after_a_second(void **)
{
    tiny_open(SOLO_SHOP "add store spare on redis-1 port=7000\n"
                        "action f \"Spare\" kill spare\n",
              "f@2s @2900ms");
    assert_has(tiny_caption(), "spare is down. | 29 of 29 orders are only in one host's memory.");
    tiny_seek(3000);
    assert_has(tiny_caption(), "spare is down. The service still responds.");
}

static void more_than_twice_the_usual_latency_is_slow(void **)
{
    tiny_open(SITE "action a \"A\" set web external=19ms\n"
                   "action b \"B\" set web external=26ms\n",
              "a@4s b@6s");
    tiny_seek(5900);
    assert_has(tiny_caption(), "Requests are succeeding.");
    tiny_seek(8000);
    assert_has(tiny_caption(), "The service responds, but more slowly.");
}

static void the_usual_latency_is_the_worst_of_the_three_seconds_before_the_fault(void **)
{
    tiny_open(SITE "at 1100ms set web external=30ms\n"
                   "at 1800ms set web external=10ms\n"
                   "action b \"B\" set web external=26ms\n",
              "b@3s @5s");
    assert_has(tiny_caption(), "Requests are succeeding.");
    tiny_press("R");
    tiny_seek(6000);
    tiny_press("b");
    tiny_seek(8000);
    assert_caption("The service responds, but more slowly.");
}

static void a_redis_outage_is_explained_before_the_spare_that_caused_it(void **)
{
    tiny_open(SOLO_SHOP "machine redis-2\n"
                        "add store replica on redis-2 save=\"\" replicaof=cache\n"
                        "set cache repl-diskless-sync-delay=0 min-replicas-to-write=1\n"
                        "action f \"Replica\" kill replica\n"
                        "view line\n",
              "f@3s @5s");
    assert_has(tiny_caption(),
               "No replica confirms the master's writes. No order succeeds. The replica is down.");
}

static void a_redis_that_serves_needs_no_explanation(void **)
{
    struct explore_caption caption = {.detail = "stale"};
    tiny_open(SOLO_SHOP "view line\n");
    explore_report_state(&caption, tiny.model);
    assert_string_equal(caption.headline, "Orders are succeeding.");
    assert_string_equal(caption.detail, "");
}

static void chat_users_are_counted_while_they_are_offline(void **)
{
    tiny_open(CHAT, "x@2s");
    tiny_seek(1900);
    assert_lacks(tiny_caption(), "offline");
    tiny_seek(3000);
    assert_has(tiny_caption(), "The server is down. 4 users are offline.");
    tiny_open(CHAT "set chat maxConnections=3\n", "@2s");
    assert_has(tiny_caption(), "One user is offline.");
    tiny_open(CHAT "set chat maxConnections=2\n", "@2s");
    assert_has(tiny_caption(), "2 users are offline.");
}

static void the_longest_queue_is_named_before_an_unrelated_fault(void **)
{
    tiny_open(SITE "set web maxThreads=1\n"
                   "add store spare on app-1\n"
                   "action a \"A\" set web external=300ms && kill spare\n",
              "a@2s @6s");
    assert_caption("All threads of the server are busy. Most requests are waiting for a response. "
                   "Redis is down.");
}

static void a_loss_keeps_its_cause_after_a_later_fault(void **)
{
    tiny_open(SOLO_SHOP WITH_CUT, "x@1s r@2s n@4s @7s");
    assert_has(tiny_caption(), "A network partition cuts off Redis. No order succeeds");
    assert_has(tiny_caption(), "10 orders were lost in a crash.");
    tiny_open(SOLO_SHOP, "x@1s @3s", .language = LANGUAGE_KO);
    assert_has(tiny_caption(), "프로세스 강제 종료로 주문 10건이 유실됐습니다.");
}

static void a_stopped_app_is_an_outage_without_a_downtime_figure(void **)
{
    tiny_open(SOLO_SHOP "action a \"App\" restart orders after 2s\n", "x@1s r@2s a@4s @5s");
    assert_has(tiny_caption(), "app is down. No order succeeds.");
    tiny_seek(9000);
    assert_has(tiny_caption(), "Orders are succeeding.");
    assert_lacks(tiny_caption(), "downtime");
}

static void a_higher_load_is_no_shortage(void **)
{
    tiny_open(SOLO_SHOP "plot capacity orders.throughput \"Served\" of=orders.due\n"
                        "action a \"More\" set orders rate=100/s\n",
              "a@2s @2500ms");
    const struct live_sample *sample = &tiny.explore->player.rows[0]->latest;
    assert_in_range(sample->values[0], 50, 60);
    assert_int_equal(sample->totals[0], sample->values[0]);
    assert_false(sample->is_underserving);
}

static void a_broken_spare_is_not_named_beside_an_unexplained_slowdown(void **)
{
    tiny_open(SITE "add server spare on app-1\n"
                   "action a \"A\" set web external=50ms && kill spare\n",
              "a@4s @7s");
    assert_caption("The service responds, but more slowly.");
}

static void a_repeated_loss_is_told_apart_from_the_total(void **)
{
    tiny_open(SOLO_SHOP, "x@1s r@2s x@5s @6s");
    assert_has(tiny_caption(), "40 orders were lost in all, the latest 30 in a crash.");
}

static void chance_and_timing_are_named_where_rows_are_compared(void **)
{
    tiny_open(TINY_SHOP "link app-1 redis-1 latency=1ms\n"
                        "action a \"A\" set app-1~redis-1 loss=1%\n",
              "a@1s @1500ms");
    assert_has(tiny_caption(), "rows also differ by chance");
    tiny_open(TINY_SHOP "set redis-1 fsync=1600ms\n"
                        "action a \"A\" set cache appendfsync=everysec\n"
                        "action b \"B\" power-cut redis-1\n",
              "disk=aof a@1s b@8s @8100ms");
    assert_has(tiny_caption(), "vary with fsync timing");
}

static void the_full_thread_pool_is_named(void **)
{
    tiny_open("machine chat-1\n"
              "machine app-1\n"
              "add server chat on chat-1 stack=stomp websocket=yes inbound_threads=1\n"
              "add client users on app-1 to=chat op=ws connections=4 room=2 send=20/s\n" ONE_ROW
              "action a \"A\" set chat external=300ms\n"
              "measure users.connections \"Online\"\n",
              "a@3s @8s");
    assert_has(tiny_caption(), "All STOMP handler threads");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(an_outage_is_reported_from_its_start_to_the_recovery),
        cmocka_unit_test(another_client_loses_writes),
        cmocka_unit_test(a_fault_is_called_harmless_after_a_second),
        cmocka_unit_test(more_than_twice_the_usual_latency_is_slow),
        cmocka_unit_test(the_usual_latency_is_the_worst_of_the_three_seconds_before_the_fault),
        cmocka_unit_test(a_redis_outage_is_explained_before_the_spare_that_caused_it),
        cmocka_unit_test(a_redis_that_serves_needs_no_explanation),
        cmocka_unit_test(chat_users_are_counted_while_they_are_offline),
        cmocka_unit_test(the_longest_queue_is_named_before_an_unrelated_fault),
        cmocka_unit_test(a_loss_keeps_its_cause_after_a_later_fault),
        cmocka_unit_test(a_stopped_app_is_an_outage_without_a_downtime_figure),
        cmocka_unit_test(a_higher_load_is_no_shortage),
        cmocka_unit_test(a_broken_spare_is_not_named_beside_an_unexplained_slowdown),
        cmocka_unit_test(a_repeated_loss_is_told_apart_from_the_total),
        cmocka_unit_test(chance_and_timing_are_named_where_rows_are_compared),
        cmocka_unit_test(the_full_thread_pool_is_named),
    };
    return tiny_run_tests(tests);
}
