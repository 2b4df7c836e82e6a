/* Tests the identity of requests, and the ledger's counts of duplicates, anomalies and events. */
/* Tier: first, ledger. */
#include "tests/unit/fixtures/ledger_fixture.h"

#include "sim/ledger/events.h"
#include "sim/ledger/request_user.h"

#define assert_duplicates(effects, requests)                                                       \
    do {                                                                                           \
        assert_int_equal(anomaly_count(scene.world, 0, ANOMALY_DUPLICATED), effects);              \
        assert_int_equal(ledger_duplicated(scene.world, ORDERS), requests);                        \
    } while (0)

/* Starts the first run of a new request of ORDERS. */
static struct origin start_request(void)
{
    requests_track(scene.world);
    return (struct origin){.request = request_new(scene.world, ORDERS, 0, 0),
                           .run = request_new_run(scene.world),
                           .route = ROUTE};
}

/* SHOP makes a new write for this line, and the store takes it. */
static uint64_t apply(struct origin origin, uint32_t effect, uint32_t store)
{
    const uint64_t write = ledger_write(scene.world, SHOP);
    request_register_write(scene.world, write, origin, effect);
    take(store, write);
    return write;
}

/* --- Requests --------------------------------------------------------------------------------- */

static void only_tracked_requests_and_writes_have_records(void **)
{
    struct world *world = scene_open(KIND_POSTGRES);
    const uint64_t max_key = 1000000000000;
    assert_int_equal(request_last(world), 0);
    assert_int_equal(request_info(world, 1).key, 1);
    assert_int_equal(request_run_scope(world, 1), 0);
    assert_int_equal(request_token_for_call(
                         world, (struct origin){.request = 1, .route = ROUTE, .iteration = 1}),
                     1);
    assert_false(requests_are_tracked(world));
    assert_int_equal(request_new(world, ORDERS, 7, 8), 1);
    assert_int_equal(request_token_for_call(
                         world, (struct origin){.request = 1, .route = ROUTE, .iteration = 1}),
                     1);
    apply((struct origin){.request = 1}, ROWS, A);
    assert_int_equal(request_of_write(world, 1).request, 0);
    requests_track(world);
    assert_int_equal(request_new(world, CARTS, max_key, 8), 2);
    const struct origin origin = start_request();
    request_set_user(world, 1, 9);
    const struct request_info expected[] = {
        {1, 1, 0}, {max_key, 8, CARTS}, {3, 3, ORDERS}, {4, 4, 0}};
    for (uint32_t request = 1; request <= 4; request++) {
        assert_int_equal(request_info(world, request).key, expected[request - 1].key);
        assert_int_equal(request_info(world, request).user, expected[request - 1].user);
        assert_int_equal(request_info(world, request).client, expected[request - 1].client);
    }
    request_set_user(world, 2, 9);
    assert_int_equal(request_info(world, 2).user, 9);
    assert_int_equal(request_last(world), 3);
    request_register_write(world, 1, origin, ROWS);
    assert_int_equal(request_of_write(world, 1).request, 0);
    assert_int_equal(request_of_write(world, apply(origin, ROWS, A)).request, 3);
    assert_int_equal(request_of_write(world, apply((struct origin){.route = ROUTE}, ROWS, A)).route,
                     0);
    ledger_twice(world, member_of(A), apply((struct origin){.request = 1}, ROWS, A));
    assert_false(world->region.full);
}

/* Returns the run that a call from this line starts. */
static struct origin call(struct origin from, bool has_key, int64_t expected_key)
{
    int64_t key = -1;
    const uint32_t token = request_token_for_call(scene.world, from);
    const struct origin callee = {.request = request_of_token(scene.world, token),
                                  .run = request_new_run(scene.world),
                                  .route = OTHER_ROUTE};
    assert_true(token & REQUEST_TOKEN);
    assert_int_equal(callee.request, from.request);
    assert_int_equal(request_run_inherit_context(scene.world, callee.run, token, &key), has_key);
    assert_int_equal(key, expected_key);
    return callee;
}

static void calls_from_different_iterations_are_not_duplicates(void **)
{
    struct world *world = scene_open(KIND_POSTGRES);
    struct origin origin = start_request();
    assert_int_equal(request_token_for_call(world, origin), origin.request);
    for (unsigned attempt = 0; attempt < 2; attempt++) {
        for (origin.iteration = 1; origin.iteration <= 2; origin.iteration++)
            for (struct origin inner = call(origin, false, 0); inner.iteration < 3;
                 inner.iteration++)
                apply(call(inner, false, 0), ROWS, A);
        assert_duplicates(attempt * UINT64_C(6), attempt);
    }
    assert_int_equal(request_token_for_call(world, (struct origin){.route = ROUTE, .iteration = 1}),
                     0);
    origin.route = 0; /* Shorthand has no loops. */
    assert_int_equal(request_token_for_call(world, origin), origin.request);
}

static void a_call_carries_the_key_of_its_message(void **)
{
    struct world *world = scene_open(KIND_POSTGRES);
    struct origin origin = start_request();
    origin.route = 0;
    for (int64_t key = 0; key < 3; key++) {
        origin.run = request_new_run(world);
        request_run_set_key(world, origin.run, (uint64_t)key);
        assert_int_equal(request_run_scope(world, origin.run), key);
        apply(call(origin, true, key), ROWS, A);
    }
    assert_duplicates(0, 0);
}

/* --- Duplicates ------------------------------------------------------------------------------- */

static void a_duplicate_needs_the_same_request_route_site_iteration_and_target(void **)
{
    struct world *world = scene_open(KIND_POSTGRES);
    const struct origin first = start_request();
    struct origin origins[] = {first, first, first, first, start_request()};
    origins[1].route = OTHER_ROUTE;
    origins[2].line = 1;
    origins[3].iteration = 1;
    for (uint64_t attempt = 0; attempt < 2; attempt++) {
        for (size_t i = 0; i < 5; i++) {
            apply(origins[i], ROWS, A);
            apply(origins[i], A, A);
            apply(origins[i], 0, A);
            /* The retry runs after an edit has moved the line. */
            origins[i].run = request_new_run(world);
            origins[i].line++;
            origins[i].site_offset--;
        }
        assert_duplicates(attempt * 10, attempt * 2);
    }
    assert_int_equal(anomaly_count(world, ROWS, ANOMALY_DUPLICATED), 5);
    assert_int_equal(anomaly_count(world, A, ANOMALY_DUPLICATED), 0);
    assert_int_equal(anomaly_pair(world, ANOMALY_DUPLICATED, 0)->a, first.request);
    assert_int_equal(anomaly_pair(world, ANOMALY_DUPLICATED, 0)->b, first.request);
}

static void long_loops_find_their_duplicates_in_any_order(void **)
{
    scene_open(KIND_POSTGRES);
    static const unsigned strides[] = {1, 37, 99, 1};
    for (uint64_t i = 0; i < sizeof strides / sizeof *strides; i++) {
        struct origin origin = start_request();
        for (unsigned step = 0; step < 200; step++) {
            origin.iteration = (uint16_t)(step * strides[i] % 100);
            apply(origin, ROWS, A);
            assert_duplicates(100 * i + (step < 100 ? 0 : step - 99), i + (step >= 100));
        }
    }
}

static void a_retry_that_replaces_a_lost_write_is_no_duplicate(void **)
{
    scene_open(KIND_POSTGRES);
    const struct origin first = start_request();
    struct origin second = first;
    second.line = 1;
    apply(first, ROWS, A);
    apply(second, ROWS, A);
    replicate(B, 1);
    lose(A, 2, 2, LOST_POWER);
    apply(second, ROWS, A);
    apply(second, ROWS, B);
    assert_duplicates(0, 0);
    apply(second, ROWS, B);
    apply(first, ROWS, B);
    assert_duplicates(2, 1);
    apply(first, ROWS, C); /* An unrelated database adds a second effect. */
    assert_duplicates(3, 1);
}

static void set_and_recount(uint32_t store, uint64_t write, enum ledger_state state)
{
    hold(store, write, write, state);
    request_write_recount(scene.world, write);
}

static void a_duplicate_counts_while_any_replica_has_it(void **)
{
    struct world *world = scene_open(KIND_POSTGRES);
    const struct origin origin = start_request();
    for (unsigned i = 0; i < 3; i++)
        apply(origin, ROWS, A);
    replicate(B, 2);
    request_write_recount(world, 1);
    request_write_recount(world, 4);
    for (unsigned round = 0; round < 2; round++) {
        set_and_recount(A, 2, WRITE_GONE);
        assert_duplicates(2, 1);
        set_and_recount(A, 3, WRITE_GONE);
        request_write_recount(world, 3);
        assert_duplicates(1, 1);
        set_and_recount(B, 2, WRITE_GONE);
        assert_duplicates(0, 0);
        set_and_recount(B, 2, WRITE_THERE);
        assert_duplicates(1, 1);
        set_and_recount(A, 3, WRITE_THERE);
    }
}

static void a_write_that_is_taken_twice_keeps_the_later_effects_findable(void **)
{
    scene_open(KIND_STORE);
    struct origin origin = start_request();
    origin.line = 1;
    take(A, apply(origin, A, A));
    lose(A, 1, 1, LOST_KILL);
    take(A, 1);
    assert_duplicates(1, 1);
    origin.line = 0;
    apply(origin, A, A);
    apply(origin, A, A);
    assert_duplicates(2, 1);
}

static void a_client_counts_its_repeated_message_only_once(void **)
{
    struct world *world = scene_open(KIND_RABBITMQ);
    for (uint64_t round = 1; round <= 2; round++) {
        const struct origin origin = start_request();
        const bool is_own = round == 1;
        const uint64_t message = ledger_write(world, is_own ? ORDERS : SHOP);
        request_register_write(world, message,
                               is_own ? (struct origin){.request = origin.request} : origin, 0);
        take(A, message);
        ledger_twice(world, member_of(A), message);
        apply(origin, ROWS, B);
        apply(origin, ROWS, B);
        assert_duplicates(round, round);
    }
}

static void note_applied_request(void *user, const struct world *,
                                 const struct request_event *event)
{
    assert_int_equal(event->kind, REQUEST_WRITE_APPLIED);
    text_add_u64(user, event->origin.request);
}

static void a_watch_receives_the_writes_of_its_two_requests(void **)
{
    struct world *world = scene_open(KIND_POSTGRES);
    char seen[8] = "";
    struct request_watch watch = {1, 3, note_applied_request, &TEXT(seen)};
    scene.outside.watch = &watch;
    for (unsigned i = 0; i < 4; i++)
        apply(start_request(), 0, A);
    assert_string_equal(seen, "13");
    watch.b = 0;
    assert_false(request_is_traced(world, 0));
    scene.outside.watch = NULL;
}

/* --- Anomalies -------------------------------------------------------------------------------- */

static void an_anomaly_counts_for_each_component_that_it_names(void **)
{
    struct world *world = scene_open(KIND_POSTGRES);
    static const uint32_t named[] = {0, ROUTE, SHOP, ROWS, A};
    const enum anomaly_kind kind = ANOMALY_KIND_COUNT - 1;
    const unsigned line = ANOMALY_LINES_MAX - 1;
    struct anomaly anomaly = {.kind = kind,
                              .origin = {.route = ROUTE, .line = ANOMALY_LINES_MAX - 1},
                              .process = SHOP,
                              .table = ROWS,
                              .redis = A,
                              .age_ns = 9};
    anomaly_retract(world, &anomaly);
    anomaly_reset_lines(world, ROUTE);
    anomaly_report(world, &anomaly, 2);
    anomaly.age_ns = 4;
    anomaly_report(world, &anomaly, 3);
    anomaly_retract(world, &anomaly);
    for (size_t i = 0; i < sizeof named / sizeof *named; i++) {
        assert_int_equal(anomaly_count(world, named[i], kind), 4);
        assert_int_equal(anomaly_max_age_ns(world, named[i]), 9);
        assert_int_equal(anomaly_line_count(world, named[i], line, kind),
                         named[i] == ROUTE ? 4 : 0);
    }
    for (uint32_t id = OTHER_ROUTE; id < 100; id++)
        assert_int_equal(anomaly_max_age_ns(world, id) + anomaly_count(world, id, kind), 0);
    assert_int_equal(anomaly_line_mask(world, OTHER_ROUTE), 0);
    anomaly_report(world, &(struct anomaly){.origin.route = ROUTE}, 1);
    assert_int_equal(anomaly_count(world, 0, ANOMALY_LOST_UPDATE), 1);
    assert_int_equal(anomaly_line_mask(world, ROUTE), 1u << line | 1);
    for (unsigned i = 0; i < 5; i++)
        anomaly_retract(world, &anomaly);
    assert_int_equal(anomaly_count(world, ROUTE, kind), 0);
    assert_int_equal(anomaly_line_mask(world, ROUTE), 1);
}

static void an_edit_clears_only_the_counters_of_the_lines(void **)
{
    struct world *world = scene_open(KIND_POSTGRES);
    const struct anomaly anomaly = {.origin = {.route = ROUTE, .line = 2}};
    anomaly_report(world, &anomaly, 3);
    const uint64_t bytes = world->region.arena_live;
    anomaly_reset_lines(world, ROUTE);
    anomaly_reset_lines(world, ROUTE);
    assert_int_equal(anomaly_line_mask(world, ROUTE), 0);
    anomaly_report(world, &anomaly, 1);
    assert_int_equal(anomaly_line_mask(world, ROUTE), 1u << 2);
    assert_int_equal(anomaly_line_count(world, ROUTE, 2, ANOMALY_LOST_UPDATE), 1);
    assert_int_equal(anomaly_count(world, ROUTE, ANOMALY_LOST_UPDATE), 4);
    assert_int_equal(world->region.arena_live, bytes);
}

/* A letter serves as the id of the request. */
static struct anomaly stale_read(char request, uint32_t route, uint64_t age_ns)
{
    return (struct anomaly){.kind = ANOMALY_STALE_READ,
                            .a = (uint32_t)request,
                            .origin = {.request = (uint32_t)request, .route = route},
                            .age_ns = age_ns};
}

static void report(struct anomaly anomaly)
{
    scene.world->now_ns++;
    anomaly_report(scene.world, &anomaly, 1);
}

static const char *list_pairs(void)
{
    static char letters[2 * ANOMALY_PAIRS_MAX];
    struct text text = TEXT(letters);
    const struct anomaly *pair;
    text_clear(&text);
    for (uint32_t i = 0; (pair = anomaly_pair(scene.world, ANOMALY_STALE_READ, i)) != NULL; i++)
        text_add_char(&text, (char)pair->a);
    return letters;
}

static void each_pair_is_kept_once_with_its_greatest_age(void **)
{
    struct world *world = scene_open(KIND_POSTGRES);
    struct anomaly others[] = {stale_read('a', ROUTE, 1), stale_read('a', ROUTE, 1),
                               stale_read('a', ROUTE, 1), stale_read('a', OTHER_ROUTE, 1)};
    report(stale_read('a', ROUTE, 5));
    report(stale_read('b', ROUTE, 5));
    report(stale_read('c', ROUTE, 6));
    assert_string_equal(list_pairs(), "cab");
    report(stale_read('a', ROUTE, 7));
    report(stale_read('a', ROUTE, 7));
    assert_string_equal(list_pairs(), "acb");
    assert_int_equal(anomaly_pair(world, ANOMALY_STALE_READ, 0)->time_ns, 4);
    others[0].b = 1;
    others[1].key = 1;
    others[2].table = ROWS;
    for (size_t i = 0; i < 4; i++)
        report(others[i]);
    assert_string_equal(list_pairs(), "acbaaaa");
}

static void a_full_list_evicts_only_within_a_route(void **)
{
    struct world *world = scene_open(KIND_POSTGRES);
    for (const char *request = "abcdefghijklmnopq"; *request != '\0'; request++)
        report(stale_read(*request, ROUTE, 5));
    report(stale_read('X', OTHER_ROUTE, 1));
    report(stale_read('Y', OTHER_ROUTE, 1));
    assert_string_equal(list_pairs(), "abcdefghijklmnopX");
    report(stale_read('r', ROUTE, 6));
    assert_string_equal(list_pairs(), "rabcdefghijklmnoX");
    const struct anomaly retracted = stale_read('c', ROUTE, 5);
    anomaly_retract(world, &retracted);
    anomaly_retract(world, &retracted);
    assert_string_equal(list_pairs(), "rabdefghijklmnoX");
    assert_int_equal(anomaly_count(world, 0, ANOMALY_STALE_READ), 20 - 2);
}

/* --- Events ----------------------------------------------------------------------------------- */

/* Declares the message of a new request. */
static uint64_t publish(uint32_t table, int64_t key, bool is_unconfirmed)
{
    const uint64_t write = apply(start_request(), 0, A);
    events_expect(scene.world, events_find_or_create(scene.world, table), key, write,
                  is_unconfirmed);
    return write;
}

static void a_table_finds_all_keys_as_it_grows(void **)
{
    struct world *world = scene_open(KIND_RABBITMQ);
    assert_null(events_of(world, ROWS));
    struct event_table *events = events_find_or_create(world, ROWS);
    assert_ptr_equal(events_find_or_create(world, ROWS), events);
    assert_null(events_of(world, ROUTE));
    for (int64_t i = -100; i < 100; i++) {
        assert_null(events_find(world, events, i * i * i));
        events_set_rows(events, events_find_or_add_key(world, events, i * i * i), 2, true);
    }
    for (int64_t i = -100; i < 100; i++) {
        assert_int_equal(events_find(world, events, i * i * i)->key, i * i * i);
        assert_int_equal(events_find_or_add_key(world, events, i * i * i)->inserts, 2);
    }
    assert_int_equal(events->rows_without_event, 400);
    assert_int_equal(events->has_messages, 0);
}

static void rows_and_events_cancel_each_other(void **)
{
    struct world *world = scene_open(KIND_RABBITMQ);
    events_find_or_create(world, ROUTE);
    struct event_table *events = events_find_or_create(world, ROWS);
    commit(ORDERS, A, 1);
    const uint64_t first = publish(ROWS, 7, false);
    commit(ORDERS, A, 1);
    publish(ROWS, 8, false);
    for (uint64_t write = 1; write <= 5; write++)
        events_update_message(world, write, true, false);
    assert_int_equal(events->has_messages, 1);
    assert_int_equal(events->events_without_row, 2);
    events_set_rows(events, events_find_or_add_key(world, events, 7), 3, true);
    for (unsigned round = 1; round <= 2; round++) {
        events_expect(world, events, 7, first, false); /* A resend changes nothing. */
        events_update_message(world, first, true, true);
        assert_int_equal(events->events_without_row, 1);
        assert_int_equal(events->rows_without_event, 0);
        events_update_message(world, first, false, false);
        assert_int_equal(events->rows_without_event, 3);
        assert_int_equal(events->losses, round);
    }
    assert_int_equal(anomaly_count(world, 0, ANOMALY_DUPLICATE_EVENT), 0);
}

static void an_unconfirmed_message_counts_once_the_broker_reads_it(void **)
{
    struct world *world = scene_open(KIND_RABBITMQ);
    const uint64_t write = publish(ROWS, 7, true);
    const struct event_key *key = events_find(world, events_of(world, ROWS), 7);
    events_update_message(world, write, true, false);
    assert_int_equal(key->message_count, 0);
    world->now_ns = 10;
    events_update_message(world, write, true, true);
    events_update_message(world, write, true, false);
    assert_int_equal(key->message_count, 1);
    assert_int_equal(key->time_ns, 10);
}

static void a_second_message_with_a_key_is_a_duplicate_event(void **)
{
    struct world *world = scene_open(KIND_RABBITMQ);
    events_update_message(world, publish(ROWS, 7, false), true, true);
    events_update_message(world, publish(ROWS, 7, false), true, true);
    const struct anomaly *pair = anomaly_pair(world, ANOMALY_DUPLICATE_EVENT, 0);
    assert_int_equal(pair->a, 1);
    assert_int_equal(pair->b, 2);
    assert_int_equal(pair->key, 7);
    assert_int_equal(pair->origin.route, ROUTE);
    assert_int_equal(anomaly_count(world, ROWS, ANOMALY_DUPLICATE_EVENT), 1);
    events_update_message(world, 1, false, false);
    assert_int_equal(events_of(world, ROWS)->losses, 0);
    assert_int_equal(events_of(world, ROWS)->events_without_row, 1);
}

/* --- A full region ---------------------------------------------------------------------------- */

static void use_every_table(struct world *world)
{
    ledger_open(world, A);
    struct origin origin = start_request();
    request_run_set_key(world, origin.run, 1);
    for (uint16_t i = 0; i < 12; i++) {
        const uint64_t write = ledger_write(world, SHOP);
        if (write == 0 || ledger_member(world, A) == 0)
            break;
        origin.iteration = i % 6;
        request_register_write(world, write, origin, ROWS);
        take(A, write);
        ledger_ack(world, write, A, 0);
        ledger_twice(world, member_of(A), write);
        ledger_follows(world, write, write - 1);
        ledger_serve(world, write, ORDERS);
    }
    report(stale_read('a', ROUTE, 1));
    struct event_table *events = events_find_or_create(world, ROWS);
    if (events != NULL)
        events_expect(world, events, 7, 1, false);
}

/* The world stops only after the current event, so the ledger must survive any failed allocation.
 */
static void a_failed_allocation_marks_the_region_as_full(void **)
{
    unsigned failures = 0;
    for (bool is_full = true; is_full; failures += is_full) {
        struct world *world = scene_open(KIND_SERVER);
        component_at(world, A)->kind = KIND_POSTGRES;
        world->region.bytes = world->region.arena_top + failures * UINT64_C(128);
        use_every_table(world);
        is_full = world->region.full;
        if (is_full) { /* Its sums are incomplete, so they are not checked. */
            free(world);
            scene.world = NULL;
        }
    }
    assert_true(failures > 10);
    assert_duplicates(6, 1);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        scene_test(only_tracked_requests_and_writes_have_records),
        scene_test(calls_from_different_iterations_are_not_duplicates),
        scene_test(a_call_carries_the_key_of_its_message),
        scene_test(a_duplicate_needs_the_same_request_route_site_iteration_and_target),
        scene_test(long_loops_find_their_duplicates_in_any_order),
        scene_test(a_retry_that_replaces_a_lost_write_is_no_duplicate),
        scene_test(a_duplicate_counts_while_any_replica_has_it),
        scene_test(a_write_that_is_taken_twice_keeps_the_later_effects_findable),
        scene_test(a_client_counts_its_repeated_message_only_once),
        scene_test(a_watch_receives_the_writes_of_its_two_requests),
        scene_test(an_anomaly_counts_for_each_component_that_it_names),
        scene_test(an_edit_clears_only_the_counters_of_the_lines),
        scene_test(each_pair_is_kept_once_with_its_greatest_age),
        scene_test(a_full_list_evicts_only_within_a_route),
        scene_test(a_table_finds_all_keys_as_it_grows),
        scene_test(rows_and_events_cancel_each_other),
        scene_test(an_unconfirmed_message_counts_once_the_broker_reads_it),
        scene_test(a_second_message_with_a_key_is_a_duplicate_event),
        scene_test(a_failed_allocation_marks_the_region_as_full),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
