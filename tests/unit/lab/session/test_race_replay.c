/*
 * Tests race replays as screens and `report collision` receive them, a client's route mix, and curl
 * on a route.
 */
#include "tests/unit/fixtures/session_fixture.h"

#include "lab/session/race_replay/race_replay.h"

#define SHOP                                                                                       \
    "seed 3\nnetwork latency=0.5ms\nmachine phones\nmachine app-1\nmachine app-2\nmachine db-1\n"  \
    "machine redis-1\nmachine mq-1\nadd mysql db on db-1\nadd store redis on redis-1\n"            \
    "add table stock on db rows=2 value=40\nadd table orders on db unique=no\n"                    \
    "add server shop on app-1 stack=tomcat\nadd server shop-2 on app-2 stack=tomcat\n"
#define CLIENT(name, settings)                                                                     \
    "add client " name " on phones rate=1000/s arrival=constant " settings "\n"

static struct race_replay collision;

static struct session *run_to_end(const char *script)
{
    struct session *session = opened(script);
    assert_int_equal(session_finish(session, TIME_NEVER), SESSION_WAITING);
    return session;
}

static void read_first_collision(struct session *session, enum anomaly_kind kind)
{
    struct anomaly pairs[ANOMALY_PAIRS_MAX];
    const uint64_t digest = session_digest(session);
    assert_true(race_replay_list(session_variant(session, 0)->world, 0, kind, pairs) > 0);
    assert_true(race_replay_read(session, 0, &pairs[0], NULL, &collision));
    assert_int_equal(session_digest(session), digest);
    for (uint32_t i = 1; i < collision.row_count; i++)
        assert_true(collision.rows[i - 1].time_ns <= collision.rows[i].time_ns);
}

static const struct race_replay_row *row_with(enum race_replay_side side, const char *text)
{
    for (const struct race_replay_row *row = collision.rows;
         row < collision.rows + collision.row_count; row++)
        if (row->side == side && (strstr(row->code, text) || strstr(row->note, text)))
            return row;
    fail_msg("no row has: %s", text);
    return NULL;
}

static void assert_has(const char *text, const char *expected)
{
    if (!strstr(text, expected))
        fail_msg("`%s` is not in:\n%s", expected, text);
}

static void a_lost_update_is_explained(void **)
{
    struct anomaly pairs[ANOMALY_PAIRS_MAX];
    struct session *session = run_to_end(
        SHOP "route buy \"begin; lock item; n = select stock 2; update stock 2 = n - 1; unlock "
             "item; commit\"\n" CLIENT("people", "to=shop route=buy start=1s count=80") "run 3s\n");
    assert_int_equal(
        race_replay_list(session_variant(session, 0)->world, 0, ANOMALY_LOST_UPDATE, pairs), 16);
    read_first_collision(session, ANOMALY_LOST_UPDATE);
    const struct race_replay_row *read = row_with(RACE_REPLAY_B, "40, stale");
    const struct race_replay_row *commit = row_with(RACE_REPLAY_A, "committed");
    assert_true(row_with(RACE_REPLAY_B, "waits for A")->bars[RACE_REPLAY_A] == BAR_HOLDS_LOCK);
    assert_true(row_with(RACE_REPLAY_A, "unlock") < read && read < commit);
    assert_true(read->is_anomaly && read->arrow == ARROW_READ && commit->arrow == ARROW_WRITE);
    assert_string_equal(commit->shared, "39");
    assert_true(row_with(RACE_REPLAY_B, "overwrites")->is_anomaly);
    assert_has(collision.cause, "unlocks before it commits");
    session_language(session, LANGUAGE_KO);
    line(session, "report collision buy");
    assert_has(said, "같은 값(39)");
    assert_false(session_line(session, "report collision shop", &(struct error){0}));
    session_hide(session, (const char *const[]){"stock.sum", NULL});
    assert_false(session_line(session, "report collision", &(struct error){0}));
    session_close(session);
}

static void a_read_before_the_lock_is_explained(void **)
{
    struct session *session = run_to_end(
        SHOP
        "route buy \"n = select stock 1; lock item; update stock 1 = n - 1; unlock item\"\n" CLIENT(
            "people", "to=shop route=buy start=1s count=2") "run 2s\n");
    read_first_collision(session, ANOMALY_LOST_UPDATE);
    assert_has(collision.cause, "reads before it acquires");
    session_close(session);
}

static void rows_carry_their_step_and_fault(void **)
{
    struct session *session = run_to_end(
        SHOP "route buy \"locked = select stock 1 timeout=9s; publisher = locked - 1; sleep 50ms; "
             "update stock 1 = publisher\"\n" CLIENT(
                 "people",
                 "to=shop route=buy start=1s count=2") "at 1.03s pause shop for 5ms\nrun 3s\n");
    read_first_collision(session, ANOMALY_LOST_UPDATE);
    const struct race_replay_row *read = row_with(RACE_REPLAY_A, "locked = select");
    assert_int_equal(read->step.type, STEP_SELECT);
    assert_int_equal(read->step.option_count, 1);
    assert_string_equal(read->code + read->step.variable_at + read->step.variable_bytes,
                        "select stock 1 timeout=9s");
    assert_int_equal(row_with(RACE_REPLAY_A, "publisher = ")->step.type, STEP_ASSIGN);
    assert_int_equal(row_with(RACE_REPLAY_A, "sleep")->step.option_count, 0);
    assert_string_equal(read->fault.process, "");
    const struct race_replay_row *fault = row_with(RACE_REPLAY_BETWEEN, "shop: ");
    assert_string_equal(fault->fault.process, "shop");
    assert_string_equal(fault->fault.description, fault->note + strlen("shop: "));
    session_close(session);
}

static void a_duplicate_in_a_called_route_is_explained(void **)
{
    struct session *session = run_to_end(
        SHOP
        "route charge \"insert orders id\"\nroute pay \"call shop-2 charge; work 1ms\"\n" CLIENT(
            "people",
            "to=shop route=pay start=1s count=1 retry=1") "break pay work sleep 2s\nrun 4s\n");
    read_first_collision(session, ANOMALY_DUPLICATED);
    const struct race_replay_row *timeout = row_with(RACE_REPLAY_BETWEEN, "request 1 timed out");
    assert_true(row_with(RACE_REPLAY_A, "insert orders 1") < timeout);
    assert_true(timeout < row_with(RACE_REPLAY_B, "call shop-2 charge"));
    assert_string_equal(row_with(RACE_REPLAY_B, "applied again")->shared, "2");
    assert_string_equal(collision.cause, "");
    session_close(session);
}

static void a_duplicate_in_generated_steps_is_explained(void **)
{
    struct session *session =
        run_to_end(SHOP "set shop calls=db calls_op=insert external=2s\n" CLIENT(
            "people", "to=shop start=1s count=1 retry=1") "run 6s\n");
    read_first_collision(session, ANOMALY_DUPLICATED);
    assert_string_equal(row_with(RACE_REPLAY_A, "insert")->shared, "1");
    assert_string_equal(row_with(RACE_REPLAY_B, "applied again")->shared, "2");
    session_close(session);
}

static void an_expired_lease_is_explained(void **)
{
    struct session *session = run_to_end(
        SHOP "route job \"lock job in redis lease=1030ms; sleep 1.5s; unlock job\"\n" CLIENT(
            "one", "to=shop route=job start=1s count=1 timeout=9s")
            CLIENT("two", "to=shop-2 route=job start=2.3s count=1 timeout=9s") "run 6s\n");
    read_first_collision(session, ANOMALY_LOCK_OVERLAP);
    assert_true(row_with(RACE_REPLAY_A, "lease expires") <
                row_with(RACE_REPLAY_B, "A has not unlocked"));
    assert_true(row_with(RACE_REPLAY_A, "lease expires")->time_ns <=
                row_with(RACE_REPLAY_A, "sleep")->time_ns + 1030 * MS_NS);
    assert_string_equal(collision.sides[RACE_REPLAY_B].process, "shop-2");
    assert_has(collision.cause, "lease expired");
    session_close(session);
}

static void a_stale_cache_is_explained(void **)
{
    struct session *session = run_to_end(
        SHOP "route show \"v = get redis stock:1; if v != nil return; v = select stock 1; "
             "set redis stock:1 = v\"\n"
             "route change \"begin; update stock 1 = 7; delete redis stock:1; sleep 30ms; "
             "commit\"\n" CLIENT("people", "to=shop route=show start=1s count=300")
                 CLIENT("seller", "to=shop route=change start=1.1s count=1") "run 2s\n");
    read_first_collision(session, ANOMALY_STALE_READ);
    const struct race_replay_row *commit = row_with(RACE_REPLAY_B, "committed");
    assert_string_equal(commit->shared, "row 7");
    assert_true(row_with(RACE_REPLAY_A, "set redis stock:1 = 40") < commit);
    assert_true(commit < row_with(RACE_REPLAY_BETWEEN, "reads the old value"));
    assert_has(collision.cause, "deletes the cache key before it commits");
    session_close(session);
}

static void an_event_without_a_row_is_explained(void **)
{
    struct session *session = run_to_end(
        SHOP
        "add rabbitmq broker on mq-1\n"
        "route order \"begin; insert orders id; publish broker orders:id confirms=yes; "
        "commit\"\n" CLIENT(
            "people", "to=shop route=order start=1s count=1") "break order commit kill\nrun 3s\n");
    read_first_collision(session, ANOMALY_EVENT_WITHOUT_ROW);
    assert_true(row_with(RACE_REPLAY_A, "publish") < row_with(RACE_REPLAY_BETWEEN, "shop: killed"));
    assert_ptr_equal(row_with(RACE_REPLAY_A, "has no row"),
                     &collision.rows[collision.row_count - 1]);
    assert_string_equal(collision.sides[RACE_REPLAY_B].title, "");
    assert_has(collision.cause, "publishes inside a transaction");
    session_close(session);
}

static void a_row_without_an_event_is_found_in_a_later_route(void **)
{
    struct session *session = run_to_end(
        SHOP
        "add rabbitmq broker on mq-1\n"
        "route early \"insert orders id\"\n"
        "route order \"insert orders id; publish broker orders:id confirms=yes\"\n" CLIENT(
            "first", "to=shop route=early start=1s count=20")
            CLIENT("second",
                   "to=shop route=order start=2s count=1") "break order publish kill\nrun 4s\n");
    line(session, "report collision order");
    assert_has(said, "the row has no message");
    session_close(session);
}

static void the_number_of_stored_pairs_is_bounded(void **)
{
    struct session *session =
        run_to_end(SHOP "route a \"work 1ms\"\nroute b \"work 1ms\"\nrun 1s\n");
    struct world *world = session_variant(session, 0)->world;
    const uint32_t routes[] = {component_find(world, "a"), component_find(world, "b")};
    for (uint32_t i = 0; i < 200; i++)
        anomaly_report(world,
                       &(struct anomaly){.kind = ANOMALY_STALE_READ,
                                         .a = i / 2,
                                         .origin.route = routes[i % 2],
                                         .age_ns = i % 2 ? i : SECOND_NS + i},
                       1);
    assert_null(anomaly_pair(world, ANOMALY_STALE_READ, ANOMALY_PAIRS_MAX));
    struct anomaly pairs[ANOMALY_PAIRS_MAX];
    assert_int_equal(race_replay_list(world, routes[1], ANOMALY_STALE_READ, pairs), 8);
    assert_int_equal(pairs[0].age_ns, 199);
    session_close(session);
}

/* The second and third attempts repeat effects that have moved from the list to the hash table. */
static void duplicates_in_a_long_loop_are_detected(void **)
{
    struct session *session = run_to_end(
        SHOP "add table items on db rows=150 value=1\n"
             "route copy \"all = select items limit 150; for item in all insert orders item; "
             "sleep 5s\"\n" CLIENT(
                 "people", "to=shop route=copy start=1s count=2 timeout=2s retry=2") "run 12s\n");
    assert_int_equal(anomaly_count(session_variant(session, 0)->world, 0, ANOMALY_DUPLICATED),
                     2 * 2 * 150);
    session_close(session);
}

/* Returns the deadlocks of two requests that sign up with keys in the same gap. */
static uint64_t count_sign_up_deadlocks(const char *route, const char *expected)
{
    char script[1024];
    text_printf(&TEXT(script),
                SHOP "route join \"k = id + 10; %s\"\n" CLIENT(
                    "people", "to=shop route=join start=1s count=2") "run 3s\n",
                route);
    struct session *session = run_to_end(script);
    const uint64_t deadlocks =
        anomaly_count(session_variant(session, 0)->world, 0, ANOMALY_DEADLOCK);
    assert_true(holds(session, expected));
    if (deadlocks != 0)
        read_first_collision(session, ANOMALY_DEADLOCK);
    session_close(session);
    return deadlocks;
}

static void gap_deadlock_has_advice_that_works(void **)
{
    static const char *const locking_routes[] = {
        "begin; select stock k for update; sleep 50ms; insert stock k; commit",
        "begin; delete stock k; sleep 50ms; insert stock k; commit",
        "begin isolation=serializable; select stock k; sleep 50ms; insert stock k; commit"};
    for (size_t i = 0; i < sizeof locking_routes / sizeof *locking_routes; i++) {
        assert_int_equal(count_sign_up_deadlocks(locking_routes[i], "stock.rows == 3"), 1);
        assert_has(collision.concept, "gap lock");
        assert_has(row_with(RACE_REPLAY_A, "stock")->shared, "gap at stock:1");
        assert_has(collision.advice, "catch the duplicate-key error, or use READ COMMITTED");
    }
    assert_int_equal(
        count_sign_up_deadlocks("begin isolation=read-committed; select stock k for update; sleep "
                                "50ms; insert stock k; commit",
                                "stock.rows == 4"),
        0);
    assert_int_equal(
        count_sign_up_deadlocks("begin; insert stock k catch duplicate-key; sleep 50ms; commit",
                                "stock.rows == 4"),
        0);
    assert_int_equal(
        count_sign_up_deadlocks("begin; select stock 1 for share; sleep 50ms; update stock 1 = 0",
                                "stock.sum == 40"),
        1);
    assert_string_equal(collision.concept, "This is a deadlock.");
}

static void a_bad_mix_is_refused_at_its_column(void **)
{
    static const struct {
        const char *mix;
        uint32_t column;
    } bad[] = {{"c", 0},           {"shop", 0},        {"a:50%,c:50%", 6},
               {"a:50%,a:50%", 6}, {"a:50%,b:40%", 0}, {"a:101%", 2},
               {"a,b", 1},         {"a:100%,", 7},     {"a:", 2}};
    struct session *session = run_to_end(SHOP "route a \"work 1ms\"\nroute b \"work 1ms\"\n" CLIENT(
        "people", "to=shop route=b start=1s count=5") "run 0.5s\n");
    for (size_t i = 0; i < sizeof bad / sizeof *bad; i++) {
        char command[64];
        struct error error;
        text_printf(&TEXT(command), "set people route=%s", bad[i].mix);
        assert_false(session_line(session, command, &error));
        assert_int_equal(error.column, sizeof "set people route=" + bad[i].column);
    }
    assert_false(session_line(session, "set people to=redis op=get", &(struct error){0}));
    line(session, "run 1s");
    assert_true(holds(session, "b.runs == 5"));
    line(session, "report collision");
    assert_has(said, "does not detect other check-then-act races");
    session_close(session);
}

static void curl_reads_the_clock_and_the_key_series(void **)
{
    struct session *session =
        run_to_end("machine a clock_offset=2s\nmachine b\nadd store kv on b\n"
                   "add mysql db on b auto_increment_increment=10\nadd table t on db rows=3\n"
                   "route r \"s = now / 1000; n = incr kv k by=s; if n != 3 throw clock; "
                   "k = insert t; if k == 11 return right\"\n"
                   "add server web on a route=r\nrun 1s\n");
    said[said_used = 0] = 0;
    line(session, "tell b curl web/r");
    assert_has(said, "200 OK\nright");
    session_close(session);
}

static void curl_follows_a_route(void **)
{
    static const char *const steps[][2] = {
        {"tell phones curl shop/buy", "200 OK\nbought"},
        {"route again \"insert stock 1\"", ""},
        {"tell phones curl shop/again",
         "\"status\":500,\"error\":\"Internal Server Error\",\"message\":\"duplicate-key\""},
        {"tell phones curl shop/nope", "200 OK"},
        {"add client one on phones to=shop route=again rate=1/s count=1", ""},
        {"tell phones curl shop/nope", "\"status\":404"},
        {"tell phones curl shop/actuator/health", "UP"},
        {"run 3s", ""},
        {"report route again", "1 run, 1 failed"},
        {"tell redis SET closed 1", "OK"},
        {"tell phones curl shop/buy", "\"message\":\"closed\""},
        {"kill redis", ""},
        {"tell phones curl shop/buy", "200 OK\nbought"},
        {"kill db", ""},
        {"tell phones curl shop/buy", "\"error\":\"Internal Server Error\",\"path\":\"/buy\""},
        {"tell phones curl shop", "200 OK"}};
    struct session *session = run_to_end(
        SHOP
        "route check \"c = get redis closed catch error; if c == 1 throw closed\"\n"
        "route buy \"call shop-2 check; n = select stock 1; if n == 40 return bought\"\nrun 1s\n");
    for (size_t i = 0; i < sizeof steps / sizeof *steps; i++) {
        said[said_used = 0] = 0;
        line(session, steps[i][0]);
        assert_has(said, steps[i][1]);
    }
    session_close(session);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_lost_update_is_explained),
        cmocka_unit_test(a_read_before_the_lock_is_explained),
        cmocka_unit_test(rows_carry_their_step_and_fault),
        cmocka_unit_test(a_duplicate_in_a_called_route_is_explained),
        cmocka_unit_test(a_duplicate_in_generated_steps_is_explained),
        cmocka_unit_test(an_expired_lease_is_explained),
        cmocka_unit_test(a_stale_cache_is_explained),
        cmocka_unit_test(an_event_without_a_row_is_explained),
        cmocka_unit_test(a_row_without_an_event_is_found_in_a_later_route),
        cmocka_unit_test(the_number_of_stored_pairs_is_bounded),
        cmocka_unit_test(duplicates_in_a_long_loop_are_detected),
        cmocka_unit_test(gap_deadlock_has_advice_that_works),
        cmocka_unit_test(a_bad_mix_is_refused_at_its_column),
        cmocka_unit_test(curl_reads_the_clock_and_the_key_series),
        cmocka_unit_test(curl_follows_a_route)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
