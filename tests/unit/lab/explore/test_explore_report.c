/* Tests the wording of the caption that Explore generates where no authored line applies. */
#include "lab/app/explore/state_report.h"
#include "tests/unit/fixtures/tiny_features.h"

#define FAULTY_SHOP SOLO_SHOP WITH_CUT WITH_SLOW_DISK WITH_LOAD WITH_TROUBLE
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

/* --- The cost of given figures ---------------------------------------------------------------- */

struct cost_case {
    const char *faults;
    /* The totals before each fault, and then those at 20 s. */
    struct experiment_damage damage[4];
    const char *expected;
};

#define LOST(count)                                                                                \
    {                                                                                              \
        .lost = (count)                                                                            \
    }
#define FAILED(count)                                                                              \
    {                                                                                              \
        .failed = (count)                                                                          \
    }
#define DOWNTIME(seconds) .downtime_ns = ((seconds)*SECOND_NS)

/* The list ends with an empty case. */
static void assert_costs(const struct cost_case *cases)
{
    for (; cases->faults; cases++) {
        struct explore_position position;
        assert_string_equal(
            tiny_parse_position(&position, tiny.explore->experiment, cases->faults, NULL), "");
        struct explore_row row = {.plan = position.plan,
                                  .state = EXPLORE_ROW_DONE,
                                  .now_ns = 20 * SECOND_NS,
                                  .is_live = true};
        for (int i = 0; i < row.plan.fault_count; i++) {
            row.result.damage_before[i] = cases->damage[i];
            row.result.operations[i].action = row.plan.faults[i].action;
        }
        row.result.damage = cases->damage[row.plan.fault_count];
        explore_append_fault_cost(&TEXT_CLEARED(tiny.text), tiny.explore, &row,
                                  tiny.model->language);
        assert_string_equal(tiny.text, cases->expected);
    }
}

static void one_fault_states_its_loss_failures_and_downtime(void **state)
{
    (void)state;
    static const struct cost_case cases[] = {
        {"", {LOST(1)}, ""},
        {"x@5s", {{0}, LOST(1)}, "After \"Crash\", 1 order was lost."},
        {"x@5s", {LOST(5), LOST(1005)}, "After \"Crash\", 1,000 more orders were lost."},
        {"x@5s",
         {{0}, {.lost = 2, DOWNTIME(3)}},
         "After \"Crash\", 2 orders were lost and downtime was 3 s."},
        {"x@5s", {{0}, {DOWNTIME(3)}}, "After \"Crash\", nothing was lost and downtime was 3 s."},
        {"x@5s",
         {{.lost = 2, DOWNTIME(1)}, {.lost = 2, DOWNTIME(3)}},
         "After \"Crash\", nothing more was lost and downtime grew by 2 s."},
        {"x@5s",
         {{0}, {.failed = 9, DOWNTIME(3), .is_down = true}},
         "After \"Crash\", downtime is 3 s so far."},
        {"x@5s", {{0}, FAILED(2)}, "After \"Crash\", 2 orders failed."},
        {"x@5s", {FAILED(2), FAILED(3)}, "After \"Crash\", 1 more order failed."},
        {"x@5s", {FAILED(2), FAILED(2)}, "After \"Crash\", no further order has failed."},
        {"x@5s", {{0}, {.is_down = true}}, ""},
        {"x@0s", {{0}, {DOWNTIME(3)}}, "After \"Crash\", nothing was lost and downtime was 3 s."},
        {"x@19s", {{0}}, "After \"Crash\", no order has failed."},
        {"x@19001ms", {{0}}, ""},
        {"x@5s", {{.is_down = true}, LOST(2)}, "In this run, 2 orders were lost."},
        {"x@5s", {{.failed = 1, .is_down = true}, LOST(2)}, "From 5.0 s on, 2 orders were lost."},
        {0}};
    tiny_open(FAULTY_SHOP);
    assert_costs(cases);
}

static void faults_share_a_cost_only_if_they_overlap(void **state)
{
    (void)state;
    static const struct cost_case cases[] = {
        {"x@5s n@5999ms", {{0}, LOST(2), LOST(5)}, "After 2 faults, 5 orders were lost."},
        {"x@5s n@6s", {{0}, LOST(2), LOST(5)}, "After \"Cut\", 3 more orders were lost."},
        {"x@5s n@9s", {{0}, LOST(2), LOST(2)}, "After \"Cut\", no order has failed."},
        {"x@5s n@9s x@12s",
         {{0}, {.is_down = true}, {.is_down = true}, LOST(5)},
         "After 3 faults, 5 orders were lost."},
        {"d@5s x@5500ms", {{0}, {0}, LOST(2)}, "After \"Crash\", 2 orders were lost."},
        {"x@5s d@9s", {{0}, LOST(2), LOST(2)}, "After \"Crash\", 2 orders were lost."},
        {"x@5s d@9s",
         {{0}, {DOWNTIME(1)}, {DOWNTIME(1)}},
         "After \"Crash\", nothing was lost and downtime was 1 s."},
        {"x@5s d@9s", {{0}, {0}, FAILED(2)}, "After \"Slow disk\", 2 orders failed."},
        {"x@5s d@9s", {{0}}, "After \"Slow disk\", no order has failed."},
        {"x@5s high@9s", {{0}}, "After \"Crash\", no order has failed."},
        {"x@5s usual@9s", {{0}}, "After \"Crash\", no order has failed."},
        {"usual@5s high@9s", {{0}}, "After \"High load\", no order has failed."},
        {0}};
    tiny_open(FAULTY_SHOP);
    assert_costs(cases);
}

static void a_remedy_is_blamed_only_if_it_takes_a_running_service_down(void **state)
{
    (void)state;
    const char *crash = "After \"Crash\", nothing was lost and downtime was 2 s.";
    const struct cost_case cases[] = {
        {"x@5s start@9s",
         {{0}, {0}, {DOWNTIME(2)}},
         "After your fix, nothing was lost and downtime was 2 s."},
        {"x@5s start@9s", {{0}, {.is_down = true}, {DOWNTIME(2)}}, crash},
        {"x@5s start@9s", {{0}, {DOWNTIME(2)}, {DOWNTIME(2)}}, crash},
        {"x@5s start@9s r@12s", {{0}, {0}, {0}, {DOWNTIME(2)}}, crash},
        {"x@5s nothing@9s", {{0}, {0}, {DOWNTIME(2)}}, crash},
        {"x@5s r@9s", {{0}, {0}, {DOWNTIME(2)}}, crash},
        {0}};
    tiny_open(FAULTY_SHOP);
    assert_costs(cases);
}

static void korean_clauses_get_their_endings(void **state)
{
    (void)state;
    static const struct cost_case cases[] = {
        {"x@5s", {{0}, FAILED(2)}, "\"Crash\" 이후 주문 2건이 실패했습니다."},
        {"x@5s",
         {{.lost = 1, .is_down = true}, {.lost = 3, DOWNTIME(3)}},
         "5.0초 시점 이후 주문 2건이 더 유실됐고, 중단 시간은 3초입니다."},
        {0}};
    tiny_open(FAULTY_SHOP, .language = LANGUAGE_KO);
    assert_costs(cases);
}

static void a_system_without_data_reports_no_loss(void **state)
{
    (void)state;
    static const struct cost_case cases[] = {
        {"x@5s",
         {{0}, {.lost = 1, .failed = 2, DOWNTIME(3)}},
         "After \"Crash\", 2 requests failed and downtime was 3 s."},
        {"x@5s", {{0}, {DOWNTIME(3)}}, "After \"Crash\", downtime was 3 s."},
        /* A request takes a little over 10 ms, which is over 110% of 9 ms but not of 11 ms. */
        {"x@5s", {{0}, {.downtime_ns = 9 * MS_NS}}, "After \"Crash\", latency spiked."},
        {"x@5s", {{0}, {.downtime_ns = 11 * MS_NS}}, "After \"Crash\", downtime was 11 ms."},
        {"x@5s",
         {{0}, {.downtime_ns = MS_NS, .is_down = true}},
         "After \"Crash\", downtime is 1 ms so far."},
        {0}};
    tiny_open(SITE, "@3s");
    assert_costs(cases);
}

static void a_chat_counts_deliveries_and_no_failures(void **state)
{
    (void)state;
    static const struct cost_case cases[] = {
        {"x@5s", {{0}, LOST(2)}, "After \"Crash\", 2 deliveries were lost."},
        {"x@5s", {{0}, FAILED(2)}, ""},
        {0}};
    tiny_open(CHAT, "@2s");
    assert_costs(cases);
}

/* --- Whole runs ------------------------------------------------------------------------------- */

static void an_outage_is_reported_from_its_start_to_the_recovery(void **state)
{
    (void)state;
    tiny_open(SOLO_SHOP, "x@2s r@4s");
    tiny_seek(1900);
    assert_caption("Orders are succeeding.");
    tiny_seek(2000);
    assert_caption("cache is down. | After \"Crash\", 20 orders were lost.");
    tiny_seek(3000);
    assert_has(tiny_caption(), "cache is down. No order succeeds. | ");
    tiny_seek(4300);
    assert_has(tiny_caption(), "The service has just resumed. | ");
    tiny_seek(4900);
    assert_has(tiny_caption(), "The service has just resumed. | ");
    tiny_seek(6000);
    assert_has(tiny_caption(), "Orders are succeeding. | ");
}

static void a_skipped_fault_is_not_counted(void **state)
{
    (void)state;
    tiny_open(SOLO_SHOP "action f \"Freeze\" pause cache\n", "x@1s f@2s @3s");
    assert_has(tiny_caption(), "After \"Crash\", 10 orders");
}

static void another_client_loses_writes(void **state)
{
    (void)state;
    tiny_open(
        "machine m\n"
        "add store cache on m save=\"\"\n"
        "add client app on m to=cache rate=10/s arrival=constant start=50ms\n" ONE_ROW TINY_CRASH
        "measure app.lost \"Lost\"\n",
        "x@1s @2s");
    assert_has(tiny_caption(), "No request succeeds. | After \"Crash\", 10 writes were lost");
}

static void a_fault_is_called_harmless_after_a_second(void **state)
{
    (void)state;
    tiny_open(SOLO_SHOP "add store spare on redis-1 port=7000\n"
                        "action f \"Spare\" kill spare\n",
              "f@2s @2900ms");
    assert_caption("spare is down.");
    tiny_seek(3000);
    assert_caption(
        "spare is down. The service still responds. | After \"Spare\", no order has failed.");
}

static void a_fault_without_traffic_proves_nothing(void **state)
{
    (void)state;
    tiny_open(SOLO_SHOP WITH_CUT "set orders count=10\n", "n@3s @5s");
    assert_has(tiny_caption(), "| After \"Cut\", no request has been sent.");
    assert_lacks(tiny_caption(), "responds");
    assert_costs(
        (const struct cost_case[]){{"n@500ms", {{0}}, "After \"Cut\", no order has failed."}, {0}});
}

static void damage_that_begins_late_is_not_blamed_on_one_of_several_actions(void **state)
{
    (void)state;
    tiny_open(SOLO_SHOP WITH_SLOW_DISK "at 3600ms kill cache\n", "d@2s @5s");
    assert_has(tiny_caption(), "| After \"Slow disk\", 36 orders were lost");
    assert_costs((const struct cost_case[]){
        {"d@1s d@2s", {{0}, {0}, LOST(36)}, "In this run, 36 orders were lost."},
        {"d@1s d@2s", {{0}}, "After \"Slow disk\", no order has failed."},
        /* Any one kind of damage within 1.5 s is enough. */
        {"d@1s x@3s",
         {{0}, {.failed = 99, DOWNTIME(9)}, LOST(36)},
         "After \"Crash\", 36 orders were lost."},
        {"d@1s x@3s",
         {{0}, {.lost = 36, DOWNTIME(9)}, LOST(38)},
         "After \"Crash\", 2 more orders were lost."},
        {"d@1s x@3s",
         {{0}, {.lost = 36, .failed = 99}, LOST(38)},
         "After \"Crash\", 2 more orders were lost."},
        {0}});
}

static void failures_that_were_under_way_are_not_blamed_on_a_later_action(void **state)
{
    (void)state;
    tiny_open(SOLO_SHOP WITH_SLOW_DISK, "x@1s @5s");
    assert_costs((const struct cost_case[]){
        {"x@1s d@3s", {{0}, FAILED(2), FAILED(5)}, "After \"Crash\", 5 orders failed."},
        {"d@1s x@3s",
         {{0}, {.lost = 10, DOWNTIME(9)}, FAILED(5)},
         "From 3.0 s on, 5 orders failed."},
        {"d@100ms x@500ms", {{0}, {0}, FAILED(5)}, "After \"Crash\", 5 orders failed."},
        {0}});
}

static void downtime_is_omitted_if_the_app_itself_was_down(void **state)
{
    (void)state;
    tiny_open(SOLO_SHOP "action a \"App\" kill orders\n", "a@2s @3s");
    assert_costs((const struct cost_case[]){
        {"x@2s", {{0}, {DOWNTIME(1)}}, "Totals omit the time the app was down."},
        {"x@2s", {{0}, {.lost = 2, DOWNTIME(1)}}, "After \"Crash\", 2 orders were lost."},
        {"x@2s", {{0}, FAILED(2)}, "After \"Crash\", 2 orders failed."},
        {"x@5s", {{0}, {DOWNTIME(1)}}, "After \"Crash\", nothing was lost and downtime was 1 s."},
        {0}});
}

static void an_experiment_can_chart_a_cost_of_its_own(void **state)
{
    (void)state;
    tiny_open(SOLO_SHOP WITH_SLOW_DISK "plot lost orders.acked \"Bills\"\n", "d@0s @10ms");
    assert_lacks(tiny_caption(), "Bills");
    assert_costs((const struct cost_case[]){
        {"d@5s", {{0}}, "After \"Slow disk\", no request has been sent."}, {0}});
    tiny_seek(2000);
    assert_has(tiny_caption(), "| Bills in this run: 20.");
    assert_lacks(tiny_caption(), "After");
}

static void more_than_twice_the_usual_latency_is_slow(void **state)
{
    (void)state;
    tiny_open(SITE "action a \"A\" set web external=19ms\n"
                   "action b \"B\" set web external=26ms\n",
              "a@4s b@6s");
    tiny_seek(5900);
    assert_has(tiny_caption(), "Requests are succeeding.");
    tiny_seek(8000);
    assert_has(tiny_caption(), "The service responds, but more slowly.");
}

static void the_usual_latency_is_the_worst_of_the_three_seconds_before_the_fault(void **state)
{
    (void)state;
    tiny_open(SITE "at 1100ms set web external=30ms\n"
                   "at 1800ms set web external=10ms\n"
                   "action b \"B\" set web external=26ms\n",
              "b@3s @5s");
    assert_has(tiny_caption(), "Requests are succeeding.");
    tiny_press("R");
    tiny_seek(6000);
    tiny_press("b");
    tiny_seek(8000);
    assert_caption("The service responds, but more slowly. | After \"B\", no request has failed.");
}

static void a_cause_follows_one_stopped_process_but_not_two(void **state)
{
    (void)state;
    tiny_open(SITE "set web maxThreads=1\n"
                   "add store one on web-1\n"
                   "add store two on app-1\n"
                   "action a \"A\" set web external=300ms && kill one\n"
                   "action b \"B\" pause two\n",
              "a@2s @6s", .columns = 120);
    assert_has(tiny_caption(), "All threads on web are busy");
    tiny_press("b");
    assert_lacks(tiny_caption(), "All threads");
}

static void saturation_is_named_as_the_cause(void **state)
{
    (void)state;
    tiny_open(SITE "set web maxThreads=1\n"
                   "action a \"A\" set web external=300ms\n",
              "a@2s @6s");
    assert_has(tiny_caption(), "All threads on web are busy, so requests are queuing. Some "
                               "requests are waiting for a response. | ");
}

static void a_picture_with_roles_names_the_saturated_resource_instead(void **state)
{
    (void)state;
    tiny_open(SITE "set web maxThreads=1\n"
                   "add store one on web-1\n"
                   "action a \"A\" set web external=300ms\n"
                   "action b \"B\" kill one\n"
                   "view latencies\n",
              "a@2s @6s", .columns = 120);
    assert_lacks(tiny_caption(), "on web are busy");
    assert_has(tiny_caption(), "hread");
    tiny_press("b");
    assert_lacks(tiny_caption(), "hread");
}

static void further_problems_are_listed_only_if_they_fit(void **state)
{
    (void)state;
    tiny_open(SOLO_SHOP WITH_CUT
              "machine m\n"
              "machine the-second-spare-host\n"
              "add store a-spare on m\n"
              "add store the-second-spare-store on the-second-spare-host\n"
              "action f \"More\" pause a-spare && power-cut the-second-spare-host\n",
              "x@1s f@1s n@1s @3s");
    page_resize(tiny.lab, 119, 40);
    assert_has(
        tiny_caption(),
        "cache is down. the-second-spare-store has no power. No order succeeds. | After 3 faults");
    page_resize(tiny.lab, 120, 40);
    assert_has(tiny_caption(), "no power. a-spare is frozen. ");
}

static void a_redis_outage_is_explained_before_the_spare_that_caused_it(void **state)
{
    (void)state;
    tiny_open(SOLO_SHOP "machine redis-2\n"
                        "add store replica on redis-2 save=\"\" replicaof=cache\n"
                        "set cache repl-diskless-sync-delay=0 min-replicas-to-write=1\n"
                        "action f \"Replica\" kill replica\n"
                        "view line\n",
              "f@3s @5s");
    assert_has(tiny_caption(), "Writes need a replica. The replica is down. No order succeeds. | ");
}

static void a_redis_that_serves_needs_no_explanation(void **state)
{
    (void)state;
    struct explore_caption caption = {.detail = "stale"};
    tiny_open(SOLO_SHOP "view line\n");
    explore_report_state(&caption, tiny.model);
    assert_string_equal(caption.headline, "Orders are succeeding.");
    assert_string_equal(caption.detail, "");
}

static void chat_users_are_counted_while_they_are_offline(void **state)
{
    (void)state;
    tiny_open(CHAT, "x@2s");
    tiny_seek(1900);
    assert_lacks(tiny_caption(), "offline");
    tiny_seek(3000);
    assert_has(tiny_caption(), "chat is down. No user is connected.");
    tiny_open(CHAT "set chat maxConnections=3\n", "@2s");
    assert_has(tiny_caption(), "One user is offline.");
    tiny_open(CHAT "set chat maxConnections=2\n", "@2s");
    assert_has(tiny_caption(), "2 users are offline.");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(one_fault_states_its_loss_failures_and_downtime),
        cmocka_unit_test(faults_share_a_cost_only_if_they_overlap),
        cmocka_unit_test(a_remedy_is_blamed_only_if_it_takes_a_running_service_down),
        cmocka_unit_test(korean_clauses_get_their_endings),
        cmocka_unit_test(a_system_without_data_reports_no_loss),
        cmocka_unit_test(a_chat_counts_deliveries_and_no_failures),
        cmocka_unit_test(an_outage_is_reported_from_its_start_to_the_recovery),
        cmocka_unit_test(a_skipped_fault_is_not_counted),
        cmocka_unit_test(another_client_loses_writes),
        cmocka_unit_test(a_fault_is_called_harmless_after_a_second),
        cmocka_unit_test(a_fault_without_traffic_proves_nothing),
        cmocka_unit_test(damage_that_begins_late_is_not_blamed_on_one_of_several_actions),
        cmocka_unit_test(failures_that_were_under_way_are_not_blamed_on_a_later_action),
        cmocka_unit_test(downtime_is_omitted_if_the_app_itself_was_down),
        cmocka_unit_test(an_experiment_can_chart_a_cost_of_its_own),
        cmocka_unit_test(more_than_twice_the_usual_latency_is_slow),
        cmocka_unit_test(the_usual_latency_is_the_worst_of_the_three_seconds_before_the_fault),
        cmocka_unit_test(a_cause_follows_one_stopped_process_but_not_two),
        cmocka_unit_test(saturation_is_named_as_the_cause),
        cmocka_unit_test(a_picture_with_roles_names_the_saturated_resource_instead),
        cmocka_unit_test(further_problems_are_listed_only_if_they_fit),
        cmocka_unit_test(a_redis_outage_is_explained_before_the_spare_that_caused_it),
        cmocka_unit_test(a_redis_that_serves_needs_no_explanation),
        cmocka_unit_test(chat_users_are_counted_while_they_are_offline),
    };
    return tiny_run_tests(tests);
}
