/* Tests what the stepper says about lines, shared data and verdicts. See docs/reference/races.md.
 */
#include "lab/modes/explore/stepper/listing.h"
#include "tests/unit/fixtures/tiny_race.h"

#define SHARED_READ "begin; n = select t 1 for share; update t 1 = n - 1; commit"

static const char *play(const char *moves)
{
    race_play(moves);
    return race_describe();
}

static const char *format_moves(void)
{
    stepper_append_moves(&TEXT_CLEARED(tiny.text), tiny.explore, LANGUAGE_EN);
    return tiny.text;
}

static const char *format_results(bool is_short)
{
    const struct race_run *run = &tiny.explore->stepper->run;
    struct text text = TEXT_CLEARED(tiny.text);
    for (int i = 0; i < run->move_count; i++) {
        text_add(&text, i ? "|" : "");
        listing_append_result(&text, run, &run->steps[i], is_short, LANGUAGE_EN);
    }

    return tiny.text;
}

static const char *format_verdicts(void)
{
    stepper_append_verdicts(&TEXT_CLEARED(tiny.text), tiny.explore, false, LANGUAGE_EN);
    return tiny.text;
}

static const char *format_note(void)
{
    stepper_append_screen_note(&TEXT_CLEARED(tiny.text), tiny.explore, LANGUAGE_EN);
    return tiny.text;
}

static const char *format_markdown(void)
{
    stepper_append_markdown_table(&TEXT_CLEARED(tiny.text), tiny.explore, LANGUAGE_EN);
    return tiny.text;
}

static void a_lost_update_is_described_line_by_line(void **)
{
    race_open(RACE_VERSIONS "invariant t.sum > 0\ninvariant t.sum == 98\n");
    finish_frame(tiny.lab);
    assert_string_equal(
        play("a"),
        "You decide which request runs its next line. In the end, t.lost_updates == 0 must hold.\n"
        "A: buyer\n"
        "  + n = SELECT stock FROM t   -> n = 100\n"
        "  > UPDATE t SET stock = n - 1\n"
        "request B\n"
        "  > n = SELECT stock FROM t\n"
        "    UPDATE t SET stock = n - 1\n"
        "stock: 100\n"
        "  Code     Orders   Lost update   Deadlock\n"
        "* Plain         6             4          0\n"
        "  Atomic        2             0          0\n"
        "Tested: A (user 1, t #1), B (user 2, t #1)\n"
        "Verdict (Plain): unsafe. The invariant can break.\n"
        "Verdict (Atomic): safe. Every order of these two requests keeps the invariant.\n"
        "a: Run A's next line\n"
        "b: Run B's next line\n"
        "p: Play an unsafe order\n"
        "Enter: Try: Atomic\n");
    assert_string_equal(format_moves(), "  1  A  n = SELECT stock FROM t   -> n = 100\n");
    assert_text_has(play("bab"), "request B (finished)\n");
    assert_text_has(format_moves(), "  4  B  UPDATE t SET stock = n - 1   -> 99\n"
                                    "This order breaks the invariant. Expected t.lost_updates == "
                                    "0, but found 1. Expected t.sum == 98, but found 99.\n");
    assert_text_has(format_markdown(),
                    "| Plain | 6 | 4 | 0 |\n| Atomic | 2 | 0 | 0 |\n\n- Tested: A");
}

static void sql_returns_values_and_row_counts(void **)
{
    race_open(
        RACE_OF("select t 1; n = select t 9; update t 9 = 5; update t 1 = value + 1; "
                "c = update t 1 = 7; insert log 4 = 3; k = select t limit 5; delete log 4; "
                "d = delete log 4; if n != nil return; if c == 1 return",
                "k = select log limit 5; for i in k delete log i; if 1 == 1 work 1ms; return"));
    assert_text_has(play("aaaaaa"), "\nt: 7, t #9: no row, log: 1 row\n");
    assert_text_has(play("aaaaabbbb"), "log: 0 rows\n");
    assert_string_equal(format_results(false),
                        "100|n = null|0 rows|1 row|c = 1||1 row|1 row|d = 0|false|true|0 rows|||");
    assert_string_equal(format_results(true),
                        "100|null|0 rows|1 row|7||1 row|1 row|0|false|true|0 rows|||");
}

static void redis_returns_its_replies(void **)
{
    race_open(RACE_OF("get redis k; set redis k = 5; set redis k = 6 nx; s = set redis k = 6 nx; "
                      "incr redis k; expire redis k 9s",
                      "update t 1 = 1; get redis cart:user"));
    assert_text_has(play("aaaaaa"), "\nRedis k: 6, DB t: 100, Redis cart:2: null\n");
    assert_text_has(tiny.text, "request B · user 2\n");
    assert_string_equal(format_results(false), "null|5|null|s = 0|6|1");
}

static void a_handler_shows_its_own_command_and_result(void **)
{
    race_open(RACE_OF("n = insert t 1 catch duplicate-key select t 1", "insert t 1"));
    assert_text_has(play("aab"), "request B (failed: duplicate-key)\n  x INSERT");
    assert_string_equal(format_results(false), "duplicate-key|100|duplicate-key");
    assert_string_equal(format_results(true), "error|100|error");
    const struct race_run *run = &tiny.explore->stepper->run;
    listing_append_command(&TEXT_CLEARED(tiny.text), tiny.explore->experiment, run, &run->steps[1]);
    assert_text_has(tiny.text, "SELECT value FROM t");
    listing_append_command(&TEXT_CLEARED(tiny.text), tiny.explore->experiment, run, &run->steps[0]);
    assert_text_has(tiny.text, "INSERT INTO t");
}

static void a_key_is_known_once_its_line_has_run(void **)
{
    race_open(
        RACE_OF("n = select t 1; get redis a:n; if n == 0 get redis c:3", "n = 7; get redis b:n"));
    assert_text_has(play("ab"), "\nt: 1 row, Redis a:1: null, Redis c:3: null, Redis b:1: null\n");
    assert_text_has(play("aa"), "Redis a:100: null, Redis c:3: null, Redis b:1: null\n");
    race_open(
        RACE_OF("k = select log limit 2 offset 3; select log k; select count log; update log 2 = 1",
                "work 1ms"));
    assert_text_has(play(""), "\nlog #2: no row\n");
    race_open(RACE_TWICE("update log 1 = 1"));
    assert_text_has(play(""), "\nlog #1: no row\n");
}

static void measures_come_first_among_six_shared_items(void **)
{
    race_open(
        RACE_OF("get redis a; get redis b; get redis c", "get redis d; get redis e; get redis f")
            RACE_SECOND_TAB "measure t.rows \"rows\" when=disk:on\n"
                            "measure t.sum \"sum\"\n");
    assert_text_has(play(""), "\nsum: 100, Redis a: null, ");
    assert_text_has(tiny.text, "Redis e: null\n");
}

static void a_local_lock_names_its_holder_and_its_waiter(void **)
{
    race_open(RACE_TWICE("lock t; lock m; select t 1; unlock t; work 1ms") RACE_CRASH);
    assert_text_has(play("ab"), "\nt lock: A, m lock: free,");
    assert_text_has(tiny.text, "request B (waits for A)\n  ~ ");
    assert_int_equal(tiny_find_style("waits for A"), STYLE_WARN);
    assert_text_lacks(format_moves(), "(waits");
    assert_text_has(tiny.text, "   -> waits\n");
    assert_text_has(play("aa"), "\nt lock: A, m lock: A,");
    assert_text_has(play("a"), "\nt lock: B, m lock: A,");
    assert_text_has(format_moves(), "   (waits until move 5)\n  3  A");
    assert_text_has(play("x"), "\nt lock: free, m lock: free,");
    assert_text_has(tiny.text, "request A (crashed)");
    assert_text_lacks(tiny.text, "false");
    assert_text_has(format_moves(), "\n  6  Crash\nThis order is safe.\n");
}

static void two_servers_hold_a_local_lock_at_once_but_not_a_named_lock(void **)
{
    race_open(RACE_SYSTEM "machine app-2\n"
                          "add server other on app-2\n"
                          "route a \"lock m; lock n in db; work 1ms\"\n"
                          "request A shop a\n"
                          "request B other a\n"
                          "invariant t.sum > 0\n");
    assert_text_has(play("abba"), "\nm lock: A, B, n lock: B\n");
}

static void a_stall_names_the_deadline_that_it_reaches(void **)
{
    race_open(RACE_TWICE("lock m in redis lease=1s; work 1ms; unlock m"));
    assert_text_has(play(""), "\nm lock: free\n");
    assert_text_has(play("b"), "\nm lock: B\n");
    assert_text_has(tiny.text, "\nW: B's lease expires\n");
    assert_text_has(play("Wa"), "\nm lock: A\n");
    assert_text_has(format_moves(), "\n  2  B's lease expires\n  3  A");
    race_open(RACE_TWICE("s = set redis k = 1 nx ttl=1s; if s == 0 return; update t 1 = 1"));
    assert_text_has(play("a"), "\nW: A's key expires\n");
}

static void giving_up_on_a_lock_is_safe(void **)
{
    race_open(RACE_TWICE("lock m wait=1s; update t 1 = value - 1; unlock m"));
    assert_text_has(play("ab"), "\nW: B's wait times out\n");
    assert_text_has(play("Waa"), "This order is safe. B did not get the lock in time, and gave up");
}

static void a_deadlock_in_the_database_rolls_one_request_back(void **)
{
    race_open(RACE_TWICE(SHARED_READ));
    assert_text_has(play("aabbab"), "-> deadlock\n  > ROLLBACK\n");
    assert_text_has(play("ab"),
                    "The data is safe, but a deadlock needs a retry. Each request waited");
    assert_text_has(tiny.text, "  + COMMIT\nrequest B (failed: deadlock)\n");
    assert_text_has(tiny.text, "  + ROLLBACK\n");
}

static void a_retried_transaction_forgets_its_results(void **)
{
    race_open(RACE_TWICE("begin retry=1; n = select t 1 for share; update t 1 = n - 1; commit"));
    assert_text_has(
        play("aabbabbb"),
        "  > n = SELECT value FROM t FOR SHARE\n    UPDATE t SET value = n - 1\n    COMMIT\n");
}

static void other_deadlocks_end_by_a_timeout_or_never(void **)
{
    race_open(RACE_OF("lock m; lock n", "lock n; lock m"));
    assert_text_has(play("abab"),
                    "This order ends in a deadlock. A request waits for a lock that nothing");
    race_open(RACE_OF("begin; update t 1 = 1; begin requires-new; update t 1 = 2; commit; commit",
                      "return"));
    assert_text_has(play("aaaa"), "request A (waits)\n");
    assert_int_equal(tiny_find_style("waits ─"), STYLE_WARN);
    tiny_send_keys("R");
    assert_text_has(play("baaaaaa"), "This order ends in a deadlock. Only a timeout could end");
    assert_text_has(format_moves(), "   (waits)   -> lock-timeout\n");
}

static void a_request_can_be_refused_or_be_a_retry(void **)
{
    race_open(RACE_PLAIN RACE_CRASH "request B shop a retry\n");
    tiny_send_keys("b");
    assert_string_equal(tiny.model->message, "B: not started yet");
    assert_text_has(play("a"), "a: Run A's next line\nb: Time out and retry as B\nx: Crash\n");
    stepper_append_move_label(&TEXT_CLEARED(tiny.text), tiny.explore, 'b', true, LANGUAGE_EN);
    assert_string_equal(tiny.text, "Retry as B");
    assert_text_has(play("b"), "b: Run B's next line\n");
    tiny_send_keys("u");
    assert_text_has(play("xb"), "request B (refused)\n");
}

static void a_worker_starts_only_with_a_message(void **)
{
    race_open(RACE_SYSTEM "add rabbitmq jobs on app-1\n"
                          "route a \"work 1ms\"\n"
                          "route b \"get redis cart:user\"\n"
                          "add worker mailer on app-1 from=jobs route=b\n"
                          "request A shop a\n"
                          "request B mailer b\n"
                          "invariant t.sum > 0\n");
    assert_text_has(play(""), "request B (not started yet)\n");
    assert_text_has(tiny.text, "Redis cart:1");
    assert_int_equal(tiny_find_style("not started yet"), STYLE_MUTED);
    assert_text_has(play("a"), "request B (never ran)\n");
    finish_frame(tiny.lab);
    assert_text_has(race_describe(), "The invariant holds here, but the test is inconclusive.\n");
}

static void an_order_without_a_result_says_why(void **)
{
    race_open(RACE_TWICE("insert t 1"));
    assert_text_has(play("ab"), "This order proves nothing, because no request succeeded.\n");
    race_set_counts(0, 2, 1, 0);
    assert_text_has(race_describe(), "Enter: Play an unsafe order\n");
    race_fail_search(race_set_counts(0, 1, 0, 0));
    assert_text_has(race_describe(), "This run failed. ");
    assert_text_has(tiny.text, "`t.sum > 0` has no value");
    race_open(RACE_PLAIN "action x \"Fail\" set shop threads=none\n");
    assert_text_has(play("x"), "This run failed. tiny.lab:13:");
    tiny_send_keys("a");
    assert_string_equal(tiny.model->message, "This order cannot continue.");
}

static void an_order_ends_after_120_moves(void **)
{
    race_open(RACE_SYSTEM "add table big on db rows=200\n"
                          "route a \"k = select big limit 200; for i in k work 1ms\"\n"
                          "request A shop a\n"
                          "request B shop a\n"
                          "invariant t.sum > 0\n");
    for (int i = 0; i < 120; i++)
        race_play("a");
    assert_text_has(race_describe(), "An order can have at most 120 moves.\n");
    assert_shows(tiny.lab, "│120for");
    tiny_send_keys("b");
    assert_string_equal(tiny.model->message, "This order cannot continue.");
}

static void a_headline_describes_the_code_or_a_finished_order(void **)
{
    race_open(RACE_VERSIONS RACE_CRASH
              "action z \"Stop Redis\" during=A kill redis\n"
              "headline after=x \"It crashed.\"\n"
              "headline after=any \"Something broke.\"\n"
              "headline when=code:atomic \"One statement.\"\n"
              "headline \"{code} fails in {broken} of {orders}. Try it.\"\n"
              "headline if=\"t.sum == 99\" \"Only {t.sum} are left, and {redis.keys} keys.\"\n");
    assert_text_has(play(""), "Plain fails in ... of ...");
    race_set_counts(0, 6, 4, 0);
    assert_text_has(play(""), "Plain fails in 4 of 6. Try it.\n");
    assert_text_has(play("abab"), "Only 99 are left, and 0 keys.\n");
    tiny.explore->stepper->result.known_probes = 0;
    assert_text_has(play(""), "Only ... are left");
    tiny_send_keys("R");
    assert_text_has(play("aabb"), "This order is safe.\n");
    tiny_send_keys("R");
    assert_text_has(play("abx"), "It crashed.\n");
    tiny_send_keys("R");
    assert_text_has(play("azabb"), "Something broke.\n");
    tiny_send_keys("Down");
    assert_text_has(play(""), "One statement.\n");
}

static void a_table_marks_searches_that_are_incomplete_or_have_failed(void **)
{
    race_open(RACE_PLAIN);
    assert_text_has(play(""), "\n  This code       0+                    0+         0+\na: ");
    assert_text_lacks(tiny.text, "Enter");
    assert_string_equal(format_note(), "");
    race_stop_at_limit(race_set_counts(0, 20000, 0, 0));
    assert_text_has(play(""),
                    "0+\n+ Incomplete: the search stops at 20,000 orders, or 120 moves in one.");
    assert_text_has(format_markdown(), "may be unsafe.\n\n- Verdict: inconclusive. The search");
    assert_text_has(format_note(), "The search");
    struct order_counts *counts = race_set_counts(0, 1, 0, 0);
    counts->scope.subjects[0].user = 1;
    race_fail_search(counts);
    assert_text_has(play(""), "\n  This code        -                     -          -\na: ");
}

#define SAFE "Verdict: safe. Every order of these two requests keeps the invariant."
#define RETRY                                                                                      \
    "Verdict: data is safe, needs a retry. The database ends a deadlock by rolling one request "   \
    "back, and every order keeps the invariant."
#define NEVER_RAN "Line 2 of a never ran with this data."
#define NO_EXPIRY " This assumes that no request stalls until a key expires.\n"

static void a_verdict_states_only_the_assumptions_that_it_depends_on(void **)
{
    race_open(RACE_PLAIN);
    struct order_counts *counts = race_set_counts(0, 6, 0, 0);
    struct race_scope *scope = &counts->scope;
    *scope = (struct race_scope){
        .unreached = {{.route = "a", .lines = 2}}, .unreached_count = 1, .has_untested_ttl = true};
    assert_string_equal(format_verdicts(), SAFE " " NEVER_RAN NO_EXPIRY);
    assert_string_equal(format_note(), "");
    scope->has_unreached_write = scope->has_excused_order = scope->has_untested_deadline = true;
    assert_string_equal(format_note(), NEVER_RAN);
    assert_string_equal(
        format_verdicts(), SAFE
        " The exception is a request that does not get its lock and changes nothing. " NEVER_RAN
        " This assumes that time passes only through the file's actions.\n");
    counts->verdict = RACE_UNSAFE;
    counts->deadlocks = 1;
    scope->gaps[RACE_GAP_RANDOM].is_found = true;
    assert_string_equal(format_verdicts(), "Verdict: unsafe. A deadlock can occur.\n");
    assert_string_equal(format_note(), "");
    counts->needs_only_retry = true;
    assert_text_has(format_verdicts(), RETRY " This code already handles the rollback.");
    scope->has_failed_victim = true;
    assert_string_equal(format_verdicts(), RETRY " " NEVER_RAN NO_EXPIRY);
    counts->needs_only_retry = false;
    scope->has_violating_deadlock = true;
    assert_text_has(format_verdicts(), "occur, and the invariant does not hold afterward.\n");
    counts->verdict = RACE_INCONCLUSIVE;
    assert_text_has(format_verdicts(), "random");
    assert_text_lacks(tiny.text, "replica");
}

static void a_verdict_lists_the_tested_rows_and_its_warning(void **)
{
    race_open(RACE_PLAIN);
    struct race_scope *scope = &race_set_counts(0, 6, 0, 0)->scope;
    *scope = (struct race_scope){
        .subjects = {{.user = 1},
                     {.rows = {{"t", 1}, {"log", 2}}, .row_count = 2, .has_more_rows = true}},
        .warned_route = "a"};
    error_set(&scope->warning, ERROR_EXPLORE_EXPECT, 0, "1", "2");
    assert_string_equal(format_verdicts(), "Tested: A (user 1), B (t #1, log #2, ...)\n" SAFE
                                           "\nWarning: In a, expected 1; found 2.\n");
    assert_string_equal(format_note(), "In a, expected 1; found 2.");
}

static void a_handler_returns_what_its_own_step_returns(void **)
{
    race_open(RACE_OF("insert t 1 catch duplicate-key update t 1 = 5",
                      "if 1 == 1 insert t 1 catch duplicate-key return"));
    race_play("aab");
    assert_string_equal(format_results(false), "duplicate-key|5|duplicate-key");
}

static void a_crash_leaves_a_redis_lock_behind_and_a_wait_without_a_result(void **)
{
    race_open(RACE_SYSTEM "machine app-2\n"
                          "add server other on app-2\n"
                          "route a \"lock m in redis lease=1h; unlock m\"\n"
                          "request A shop a\n"
                          "request B other a\n"
                          "invariant t.sum > 0\n"
                          "action z \"Crash B\" during=B kill other\n" RACE_CRASH);
    race_play("abz");
    assert_text_has(play(""), "request B (crashed)\n  x ");
    assert_text_lacks(tiny.text, "->");
    tiny_send_keys("u");
    assert_text_has(play("x"), "request B (waits for A's lock)\n");
}

static void a_violation_is_reported_even_if_the_search_has_missed_it(void **)
{
    race_open(RACE_PLAIN RACE_CRASH "headline \"As written.\"\n");
    race_stop_at_limit(race_set_counts(0, 20000, 0, 0));
    assert_text_has(play("abab"), "This order breaks the invariant.");
    tiny_send_keys("R");
    assert_text_has(play("ax"), "As written.\n");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_lost_update_is_described_line_by_line),
        cmocka_unit_test(sql_returns_values_and_row_counts),
        cmocka_unit_test(redis_returns_its_replies),
        cmocka_unit_test(a_handler_shows_its_own_command_and_result),
        cmocka_unit_test(a_key_is_known_once_its_line_has_run),
        cmocka_unit_test(measures_come_first_among_six_shared_items),
        cmocka_unit_test(a_local_lock_names_its_holder_and_its_waiter),
        cmocka_unit_test(two_servers_hold_a_local_lock_at_once_but_not_a_named_lock),
        cmocka_unit_test(a_stall_names_the_deadline_that_it_reaches),
        cmocka_unit_test(giving_up_on_a_lock_is_safe),
        cmocka_unit_test(a_deadlock_in_the_database_rolls_one_request_back),
        cmocka_unit_test(a_retried_transaction_forgets_its_results),
        cmocka_unit_test(other_deadlocks_end_by_a_timeout_or_never),
        cmocka_unit_test(a_request_can_be_refused_or_be_a_retry),
        cmocka_unit_test(a_worker_starts_only_with_a_message),
        cmocka_unit_test(an_order_without_a_result_says_why),
        cmocka_unit_test(an_order_ends_after_120_moves),
        cmocka_unit_test(a_headline_describes_the_code_or_a_finished_order),
        cmocka_unit_test(a_table_marks_searches_that_are_incomplete_or_have_failed),
        cmocka_unit_test(a_verdict_states_only_the_assumptions_that_it_depends_on),
        cmocka_unit_test(a_verdict_lists_the_tested_rows_and_its_warning),
        cmocka_unit_test(a_handler_returns_what_its_own_step_returns),
        cmocka_unit_test(a_crash_leaves_a_redis_lock_behind_and_a_wait_without_a_result),
        cmocka_unit_test(a_violation_is_reported_even_if_the_search_has_missed_it),
    };
    return tiny_run_tests(tests);
}
