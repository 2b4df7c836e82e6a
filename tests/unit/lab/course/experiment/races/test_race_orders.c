/*
 * Tests the result of running the lines of two requests in a given execution order, and the search
 * over all orders.
 */
#include "tests/unit/fixtures/race_fixture.h"

#define READ_THEN_WRITE "\"begin; n = select t 1; update t 1 = n - 1; commit\"\n"
#define NO_LOST_UPDATE  "invariant t.lost_updates == 0\n"
#define OPPOSITE_ROWS                                                                              \
    "route a \"begin; update t 1 = value - 1; update t 2 = value + 1; commit\"\n"                  \
    "route b \"begin; update t 2 = value - 1; update t 1 = value + 1; commit\"\n" TWO_REQUESTS     \
    "invariant t.sum == 200\n"

static void assert_order_counts(const char *text, uint32_t orders, uint32_t failing_orders,
                                uint32_t deadlocks)
{
    struct race_file *file = open_race_file(text);
    const struct order_counts counts = count_all_execution_orders(file, ORDER_SEARCH_LIMIT);
    assert_true(counts.is_complete);
    assert_int_equal(counts.orders, orders);
    assert_int_equal(counts.violations, failing_orders);
    assert_int_equal(counts.deadlocks, deadlocks);
    close_race_file(file);
}

static void orders_that_differ_only_in_a_wait_count_once(void **)
{
    assert_order_counts(RACE_WORLD("mysql") "route a " READ_THEN_WRITE
                                            "route b " READ_THEN_WRITE TWO_REQUESTS NO_LOST_UPDATE,
                        30, 20, 0);
    /* Without any lock, three lines and two lines have 5!/(3! 2!) orders. */
    assert_order_counts(RACE_WORLD("mysql") "route a \"incr redis x; incr redis x; incr redis x\"\n"
                                            "route b \"incr redis y; incr redis y\"\n" TWO_REQUESTS
                                            "invariant redis.keys == 2\n",
                        10, 0, 0);
}

static void a_line_that_waits_ends_when_the_lock_is_released(void **)
{
    struct race_file *file = open_race_file(RACE_WORLD(
        "mysql") "route a " READ_THEN_WRITE "route b " READ_THEN_WRITE TWO_REQUESTS NO_LOST_UPDATE);
    const struct race_run *run = play_whole_execution_order(file, "aaabbb");
    assert_int_equal(run->sides[1].state, SIDE_BLOCKED);
    assert_false(race_allows_move(run, 'b'));
    run = play_whole_execution_order(file, "aaabbbab");
    assert_true(run->steps[5].has_waited);
    assert_int_equal(run->steps[5].ended_at, 6);
    assert_int_equal(run->steps[4].result, 100);
    assert_int_equal(run->outcome, ORDER_VIOLATION);
    assert_string_equal(count_all_execution_orders(file, ORDER_SEARCH_LIMIT).shortest_violation,
                        "aabbbbaa");
    close_race_file(file);
}

/* Both statements end at the same point, but only one of them started before the commit. */
static void a_wait_that_changes_a_result_counts_as_a_distinct_order(void **)
{
    struct race_file *file = open_race_file(RACE_WORLD(
        "postgres") "set db transaction_isolation=repeatable-read\n"
                    "route a \"begin; update t 1 = value - 1; commit\"\nroute b \"begin; update t "
                    "1 = value - 1; commit\"\n" TWO_REQUESTS "invariant t.sum == 198\n");
    uint64_t without_wait = race_hash_order(play_whole_execution_order(file, "aababb"));
    assert_int_equal(file->run.outcome, ORDER_SAFE);
    assert_int_not_equal(race_hash_order(play_whole_execution_order(file, "aabbab")), without_wait);
    assert_string_equal(file->run.steps[3].error, "conflict");
    assert_true(file->run.steps[5].is_rollback);
    assert_int_equal(file->run.outcome, ORDER_VIOLATION);
    close_race_file(file);
}

static void a_deadlock_is_a_separate_outcome(void **)
{
    static const char *const files[] = {
        RACE_WORLD("mysql") OPPOSITE_ROWS, RACE_WORLD("postgres") OPPOSITE_ROWS,
        RACE_WORLD("mysql") "route a \"lock x; lock y; unlock y; unlock x\"\nroute b \"lock y; "
                            "lock x; unlock x; unlock y\"\n" TWO_REQUESTS
                            "invariant t.sum == 200\n"};
    for (size_t i = 0; i < sizeof files / sizeof *files; i++) {
        struct race_file *file = open_race_file(files[i]);
        const struct order_counts counts = count_all_execution_orders(file, ORDER_SEARCH_LIMIT);
        assert_in_range(counts.deadlocks, 1, counts.orders - 1);
        assert_int_equal(counts.violations, 0);
        assert_int_equal(play_whole_execution_order(file, counts.shortest_deadlock)->outcome,
                         ORDER_DEADLOCK);
        assert_int_equal(file->run.had_deadlock, i < 2);
        close_race_file(file);
    }
}

static void each_iteration_and_each_remote_handler_is_a_move(void **)
{
    assert_order_counts(
        RACE_WORLD("mysql") "route a \"keys = select t limit 2; for k in keys incr redis n:k\"\n"
                            "route b \"incr redis y\"\n" TWO_REQUESTS "invariant redis.keys == 3\n",
        4, 0, 0);
    assert_order_counts(
        RACE_WORLD("mysql") "route a \"insert t 1 catch duplicate-key incr redis x\"\n"
                            "route b \"incr redis y\"\n" TWO_REQUESTS "invariant redis.keys == 2\n",
        3, 0, 0);
}

static void a_retry_follows_its_first_attempt_and_has_its_id(void **)
{
    struct race_file *file = open_race_file(
        RACE_WORLD("mysql") "route a \"insert log id catch duplicate-key return\"\n"
                            "request A shop a\nrequest B other a retry\ninvariant log.rows == 1\n");
    assert_false(race_allows_move(play_whole_execution_order(file, ""), 'b'));
    assert_int_equal(play_whole_execution_order(file, "ab")->outcome, ORDER_SAFE);
    assert_string_equal(file->run.steps[1].error, "duplicate-key");
    close_race_file(file);
}

static void a_lease_ends_only_when_time_passes(void **)
{
    struct race_file *file =
        open_race_file(RACE_WORLD("mysql") "route a \"lock x in redis lease=3s; n = select t 1; "
                                           "update t 1 = n - 1; unlock x\"\n"
                                           "request A shop a\nrequest B other a\n" NO_LOST_UPDATE
                                           "action x \"Crash A\" during=A kill shop\naction w "
                                           "\"Wait\" if=\"redis.keys > 0\" wait=3s\n");
    assert_false(race_allows_move(play_whole_execution_order(file, ""), 'w'));
    assert_false(race_allows_move(&file->run, 'x'));
    assert_int_equal(play_whole_execution_order(file, "abx")->sides[1].state, SIDE_BLOCKED);
    assert_int_equal(play_whole_execution_order(file, "abxwbbb")->outcome, ORDER_SAFE);
    for (int i = 0; i < file->run.move_count; i++) {
        assert_int_equal(file->run.steps[i].has_killed[0], file->run.order[i] == 'x');
        assert_false(file->run.steps[i].has_killed[1]);
    }
    assert_int_equal(play_whole_execution_order(file, "aawbbbbaa")->outcome, ORDER_VIOLATION);
    close_race_file(file);
}

static void a_search_simulates_each_long_stall_once(void **)
{
    struct race_file *file =
        open_race_file(RACE_WORLD("mysql") "route a \"lock x in redis lease=1h; n = select t 1; "
                                           "update t 1 = n - 1; unlock x\"\n"
                                           "request A shop a\nrequest B other a\n" NO_LOST_UPDATE);
    const struct race_run *run = play_whole_execution_order(file, "aW");
    const uint64_t stall_events = session_events(run->session) - session_events(file->race.start);
    assert_in_range(run->steps[1].duration_ns, 3599 * SECOND_NS, 3601 * SECOND_NS);
    const struct order_counts counts = count_all_execution_orders(file, ORDER_SEARCH_LIMIT);
    assert_true(counts.is_complete);
    assert_true(counts.violations > 10);
    /* Every violation needs a stall, but the only stalls are those of A's lease and of B's. */
    assert_in_range(counts.events, 2 * stall_events, 3 * stall_events);
    assert_int_equal(play_whole_execution_order(file, counts.shortest_violation)->outcome,
                     ORDER_VIOLATION);
    close_race_file(file);
}

static void a_consumer_starts_when_its_message_arrives(void **)
{
    struct race_file *file = open_race_file(RACE_WORLD(
        "mysql") "add rabbitmq mq on db-1\n"
                 "route a \"begin; insert log id; publish mq log:id confirms=yes; commit\"\n"
                 "route b \"found = select log key; if found == nil return missing\"\n"
                 "add worker mailer on app-2 from=mq route=b\nrequest A shop a\nrequest B mailer "
                 "b\ninvariant b.missing == 0\n");
    assert_false(race_allows_move(play_whole_execution_order(file, "aa"), 'b'));
    assert_int_equal(play_whole_execution_order(file, "aaabba")->outcome, ORDER_VIOLATION);
    assert_int_equal(play_whole_execution_order(file, "aaaabb")->outcome, ORDER_SAFE);
    close_race_file(file);
}

static void a_request_waits_for_a_thread_or_a_connection(void **)
{
    static const char *const limits[] = {"set shop maxThreads=1\n", "set shop maximumPoolSize=1\n"};
    for (size_t i = 0; i < sizeof limits / sizeof *limits; i++) {
        char text[2048] = "";
        text_printf(&TEXT(text),
                    RACE_WORLD("mysql") "%sroute a " READ_THEN_WRITE
                                        "route b " READ_THEN_WRITE TWO_REQUESTS NO_LOST_UPDATE,
                    limits[i]);
        assert_order_counts(text, 2, 0, 0);
    }
}

static void a_search_that_stops_at_its_limit_is_never_complete(void **)
{
    char text[4096] = "";
    struct text source = TEXT(text);
    text_add(&source, RACE_WORLD("mysql"));
    for (unsigned i = 0; i < 2 * ROUTE_LINES_MAX; i++)
        text_printf(&source, "%s    incr redis n\n",
                    i == 0                 ? "route a\n"
                    : i == ROUTE_LINES_MAX ? "route b\n"
                                           : "");
    text_add(&source, TWO_REQUESTS "invariant redis.keys == 1\n");
    struct race_file *file = open_race_file(text);
    const struct order_row row = {.counts = count_all_execution_orders(file, 70)};
    assert_int_equal(row.counts.orders, 70);
    assert_int_equal(row.counts.verdict, RACE_INCONCLUSIVE);
    close_race_file(file);

    file =
        open_race_file(RACE_WORLD("mysql") "add table big on db rows=200\n"
                                           "route a \"keys = select big limit 200; for k in keys "
                                           "incr redis n\"\nroute b \"incr redis n\"\n" TWO_REQUESTS
                                           "invariant redis.keys == 1\n");
    assert_false(count_all_execution_orders(file, 3).is_complete);
    close_race_file(file);
}

static void each_mistake_has_its_line_and_its_cause(void **)
{
    static const char *const cases[][2] = {
        {"request A shop a\n" NO_LOST_UPDATE,
         ":12:1: running two requests line by line needs the line `request B`"},
        {TWO_REQUESTS, "needs the line `invariant`"},
        {"request C shop a\n", ":11:9: "},
        {"request A shop a\nrequest B shop c\n" NO_LOST_UPDATE, ":12:1: there is no route `c`"},
        {"request A shop a\nrequest B shpo a\n" NO_LOST_UPDATE, "shpo"},
        {"request A shop a\nrequest B shop a\ninvariant t.lots == 0\n", ":13:1: "},
        {"request A shop a\nrequest B shop a\n" NO_LOST_UPDATE "action b \"Crash\" kill shop\n",
         "cannot be the key"},
        {"request A shop a\nrequest B shop a\n" NO_LOST_UPDATE
         "tour start t\ntour stop \"Go.\" play=AAz\n",
         "is not an order"}};
    struct lab *lab = page_open(LANGUAGE_EN, 80, 24);
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        char text[2048] = "", path[] = TEMPORARY_PATH;
        text_printf(&TEXT(text), RACE_WORLD("mysql") "route a " READ_THEN_WRITE "%s", cases[i][0]);
        write_temporary_file(path, text);
        assert_false(explore_open_from_request(
            &lab->model, &(struct explore_request){.name = path, .is_trusted = true}));
        assert_int_equal(unlink(path), 0);
        if (!strstr(lab->model.message, cases[i][1]))
            fail_msg("%s: %s", cases[i][1], lab->model.message);
    }
    close_lab(lab);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(orders_that_differ_only_in_a_wait_count_once),
        cmocka_unit_test(a_line_that_waits_ends_when_the_lock_is_released),
        cmocka_unit_test(a_wait_that_changes_a_result_counts_as_a_distinct_order),
        cmocka_unit_test(a_deadlock_is_a_separate_outcome),
        cmocka_unit_test(each_iteration_and_each_remote_handler_is_a_move),
        cmocka_unit_test(a_retry_follows_its_first_attempt_and_has_its_id),
        cmocka_unit_test(a_lease_ends_only_when_time_passes),
        cmocka_unit_test(a_search_simulates_each_long_stall_once),
        cmocka_unit_test(a_consumer_starts_when_its_message_arrives),
        cmocka_unit_test(a_request_waits_for_a_thread_or_a_connection),
        cmocka_unit_test(a_search_that_stops_at_its_limit_is_never_complete),
        cmocka_unit_test(each_mistake_has_its_line_and_its_cause),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
