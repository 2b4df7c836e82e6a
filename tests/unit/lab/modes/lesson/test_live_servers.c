/* Tests that the pictures of lessons 9 to 12 agree with the metrics. */
/* Tier: ci, exhaustive, slow, cost=10. */
#include "tests/unit/fixtures/network_pictures.h"
#include "tests/unit/fixtures/scenario_fixture.h"

#include "lab/pictures/map/map.h"

static void apply_command(struct lab *lab, const char *line)
{
    struct error error;
    assert_true(flow_redo(&lab->model, line, &error));
    model_look(&lab->model);
}

/* --- Lesson 9 --------------------------------------------------------------------------------- */

static void check_tomcat_stops_accepting(struct lab *lab)
{
    pass(lab, SECOND_NS);
    assert_draws(lab, "? connected");
    assert_omits(lab, "8,192");
    watch_until(lab, 24000);
    assert_int_equal(large_number(lab), 0);
    assert_draws_metric(lab, "crowd.connections", "connected");
    assert_draws_metric(lab, "crowd.connections", "of 8,192");
    assert_omits(lab, "NOT ACCEPTING");
    assert_omits(lab, "accept backlog");
    assert_draws(lab, "CPU: new connections");
    watch_until(lab, 58000);
    assert_int_equal(large_number(lab), metric(lab, "crowd.gave_up"));
    assert_draws(lab, "NOT ACCEPTING");
    assert_draws(lab, "0.9 of 1 GiB");
    assert_draws_metric(lab, "crowd.connecting", "waiting");
    assert_draws_metric(lab, "crowd.gave_up", "timed out");
    assert_int_equal(metric(lab, "crowd.connections") + metric(lab, "crowd.connecting") +
                         metric(lab, "crowd.gave_up"),
                     lab->model.look.crowd.started_count);
    assert_in_range(metric(lab, "crowd.waits"), 29990 * MS_NS, 30 * SECOND_NS);
    assert_int_equal(metric(lab, "crowd.last_connects"), 0);
    skip_to_result(lab);
    assert_draws(lab, "8,192 connected");
    assert_draws(lab, "accept backlog");
    assert_draws(lab, "101 queued");
    assert_omits(lab, "CPU: new connections");
    assert_draws(lab, "1,808 timed out");
}

static void check_queue_grows(struct lab *lab)
{
    assert_draws(lab, "?");
    assert_omits(lab, "queue");
    assert_draws(lab, "? of 10");
    watch_until(lab, 13000);
    assert_draws(lab, "chat server");
    assert_draws_metric(lab, "chat.pool_active", "of 10");
    watch_until(lab, 19000);
    assert_omits(lab, "memory");
    assert_draws(lab, "connection pool");
    assert_draws(lab, "10 of 10");
    assert_counts(lab, "", metric(lab, "chat.inbound_queued") + metric(lab, "chat.pool_pending"),
                  " waiting");
    assert_int_equal(large_number(lab), metric(lab, "crowd.last_latency_p50") / (int64_t)MS_NS);
    skip_to_result(lab);
    assert_in_range(large_number(lab), 850, 1100);
}

static void the_connection_limit_pictures_match_the_run(void **)
{
    struct lab *lab = open_at(LANGUAGE_EN, 9);
    skip_to_question(lab, 1);
    check_tomcat_stops_accepting(lab);
    next_question(lab);
    check_queue_grows(lab);
    close_lab(lab);
}

/* --- Lesson 10 -------------------------------------------------------------------------------- */

static const struct scenario polling = {.lesson = "10-taxi",
                                        .view = "taxi",
                                        .fault = "set riders connections=1000",
                                        .answer = "riders.delay_mean",
                                        .unit = "ms"};

static void a_single_phone_agrees_with_the_metrics(void **)
{
    static const char *const modes[] = {"set riders interval=4s", "set riders mode=longpoll",
                                        "set riders mode=ws retry=unlimited"};
    for (size_t i = 0; i < sizeof modes / sizeof *modes; i++) {
        struct lab *lab = scenario_open(&polling);
        const struct phone_snapshot *phone = &lab->model.look.crowd.phone;
        watch_until(lab, 0);
        apply_command(lab, modes[i]);
        watch_until(lab, 18000);
        int64_t seen = metric(lab, "riders.updates_seen");
        int64_t missed = metric(lab, "riders.updates_missed");
        assert_true(seen > 2);
        assert_int_equal(phone->moves - phone->first_move, metric(lab, "riders.updates"));
        assert_int_equal(__builtin_popcountll(phone->shown_moves_mask) - 1, seen);
        assert_int_equal(phone->current_move - phone->first_move, seen + missed);
        assert_int_equal(missed > 0, i == 0);
        assert_in_range(phone->last_delay_ns, 25 * MS_NS, metric(lab, "riders.delay_max"));
        close_lab(lab);
    }
}

static void polling_delays_and_skips_updates_and_costs_traffic(void **)
{
    struct lab *lab = scenario_open(&polling);
    pass(lab, SECOND_NS);
    assert_int_equal(times_drawn(lab, "TAXI"), 1);
    assert_draws(lab, "╌ ? ╌");
    watch_until(lab, 26000);
    assert_int_equal(times_drawn(lab, "TAXI"), 2);
    assert_int_equal(large_number(lab), metric(lab, "riders.delay_mean") / (int64_t)MS_NS);
    assert_omits(lab, "╌○╌");
    apply_command(lab, "set riders interval=10s");
    watch_until(lab, 57000);
    assert_draws(lab, "○╌╌╌╌╌○");
    close_lab(lab);
    lab = open_at(LANGUAGE_EN, 10);
    skip_to_question(lab, 1);
    assert_int_equal(times_drawn(lab, "?"), 2);
    assert_omits(lab, "upgrade");
    skip_to_result(lab);
    assert_draws_metric(lab, "poll:riders.requests", "requests");
    assert_draws_metric(lab, "long:riders.requests", "requests");
    assert_draws(lab, "22.2 MB");
    assert_int_equal(large_number(lab), 2);
    close_lab(lab);
}

/* --- Lesson 11 -------------------------------------------------------------------------------- */

/* Nothing forwards messages between the two servers. */
static const struct scenario without_a_broker = {.lesson = "11-second-server",
                                                 .view = "phones",
                                                 .fault = "set users send=0.1/s",
                                                 .answer = "users.availability",
                                                 .unit = "%",
                                                 .hides = "users.deliveries,users.missed",
                                                 .watch = "worst-moment 30s\n"};

static void check_no_delivery_without_redis(struct lab *lab)
{
    watch_until(lab, 9900);
    assert_int_equal(times_drawn(lab, "│hi!│"), 5);
    assert_int_equal(large_number(lab), 0);
    watch_until(lab, 14900);
    assert_int_equal(times_drawn(lab, "│ × │"), 6);
    assert_int_equal(large_number(lab), metric(lab, "users.missed"));
    watch_until(lab, 21900);
    assert_int_equal(times_drawn(lab, "│hi!│"), 5);
    assert_omits(lab, "was down");
    skip_to_result(lab);
    assert_in_range(large_number(lab), 1500, 2100);
    assert_int_equal(times_drawn(lab, "│ × │"), 6);
}

static void check_deployment_empties_server(struct lab *lab)
{
    assert_int_equal(times_drawn(lab, "? users"), 3);
    assert_draws(lab, "? users offline");
    watch_until(lab, 31000);
    assert_draws_metric(lab, "b.connections", "users");
    assert_in_range(metric(lab, "users.connecting"), 300, 700);
    char offline_text[40];
    snprintf(offline_text, sizeof offline_text, "%d users offline",
             2000 - (int)metric(lab, "b.connections"));
    assert_draws(lab, offline_text);
    watch_until(lab, 38000);
    assert_int_equal(large_number(lab), 2000);
    watch_until(lab, 40501);
    assert_draws(lab, "2,000 users offline");
    skip_to_result(lab);
    assert_int_equal(large_number(lab), 0);
    assert_draws(lab, "2,000 users");
}

static void the_scale_out_pictures_match_the_run(void **)
{
    struct lab *lab = open_at(LANGUAGE_EN, 11);
    check_no_delivery_without_redis(lab);
    skip_to_question(lab, 2);
    check_deployment_empties_server(lab);
    close_lab(lab);
}

/* A frozen Redis still has the message, and delivers it when it resumes. */
static void a_message_that_may_still_arrive_is_not_missed(void **)
{
    struct lab *lab = open_at(LANGUAGE_EN, 11);
    watch_until(lab, 4000);
    apply_command(lab, "pause hub");
    watch_until(lab, 8000);
    assert_int_equal(times_drawn(lab, "│...│"), 6);
    close_lab(lab);
}

static void a_third_server_and_a_larger_room_are_drawn(void **)
{
    struct lab *lab = scenario_open(&without_a_broker);
    watch_until(lab, 0);
    apply_command(lab, "machine chat-3");
    apply_command(lab, "add server c on chat-3 stack=netty websocket=yes");
    apply_command(lab, "set lb to=a,b,c");
    apply_command(lab, "set users room=12");
    apply_command(lab, "restart users");
    watch_until(lab, 29000);
    assert_draws(lab, "server c");
    assert_int_equal(times_drawn(lab, "hi!"), 3);
    assert_int_equal(times_drawn(lab, "0 of 4 received it"), 2);
    assert_int_equal(large_number(lab), 33);
    close_lab(lab);
}

/* --- Lesson 12 -------------------------------------------------------------------------------- */

static void check_health_check_failures(struct lab *lab)
{
    watch_until(lab, 23000);
    assert_draws_metric(lab, "killed:lb.checks_failed", "of 3 checks failed");
    assert_draws(lab, "refused at once");
    assert_draws(lab, "0 of 3 checks failed");
    assert_draws(lab, "no response for 0.9 s");
    watch_until(lab, 29000);
    assert_draws_metric(lab, "unplugged:lb.checks_failed", "of 3 checks failed");
    assert_int_equal(times_drawn(lab, "removed"), 1);
    skip_to_result(lab);
    assert_int_equal(times_drawn(lab, "removed"), 2);
    assert_int_equal(large_number(lab), 12);
}

static void check_connect_timeout_delay(struct lab *lab)
{
    watch_until(lab, 21300);
    assert_int_equal(metric(lab, "unplugged:lb.redispatched"), 0);
    assert_in_range(large_number(lab), 1, 800);
    assert_shows(lab, "still waiting");
    watch_until(lab, 23000);
    assert_draws_metric(lab, "killed:lb.redispatched", "retried elsewhere");
    assert_draws_metric(lab, "unplugged:lb.redispatched", "retried elsewhere");
    skip_to_result(lab);
    assert_int_equal(large_number(lab),
                     metric(lab, "unplugged:users.latency_max") / (int64_t)MS_NS);
}

static void health_checks_detect_a_dead_server(void **)
{
    struct scenario scenario = {.lesson = "12-spof",
                                .view = "checks",
                                .script = "set users connections=100 timeout=5s\n"
                                          "set lb inter=2s fall=3 timeout_check=off\n"
                                          "variant killed at 20.5s kill chat-1\n"
                                          "variant unplugged at 20.5s power-cut app-1\n"
                                          "run 20.5s\n"
                                          "mark failure\n"
                                          "run 6s\n"
                                          "run until lb.backends_up == 1 max 40s\n",
                                .fault = "power-cut app-1",
                                .answer = "unplugged:world.time.since",
                                .unit = "s",
                                .watch = "worst-moment 33s\n"};
    struct lab *lab = scenario_open(&scenario);
    check_health_check_failures(lab);
    close_lab(lab);
    scenario.answer = "unplugged:users.latency_max";
    scenario.unit = "ms";
    lab = scenario_open(&scenario);
    check_connect_timeout_delay(lab);
    close_lab(lab);
}

/* --- Other systems ---------------------------------------------------------------------------- */

static void draw_as_text(struct lab *lab, const struct picture *picture, char *out, size_t bytes)
{
    canvas_clear(&lab->canvas);
    picture->draw(current_frame(lab), 0, &lab->canvas);
    out[0] = 0;
    for (int i = 0; i < lab->canvas.rows; i++)
        canvas_row(&lab->canvas, i, out + strlen(out), bytes - strlen(out));
}

static void a_picture_without_its_components_falls_back_to_the_map(void **)
{
    static char drawn[16384], expected[16384];
    const struct picture *const pictures[] = {&picture_walls,  &picture_taxi,   &picture_phones,
                                              &picture_people, &picture_checks, NULL};
    struct lab *lab = open_at(LANGUAGE_EN, 1);
    watch_until(lab, 2000);
    draw_as_text(lab, &picture_map, expected, sizeof expected);
    for (size_t i = 0; pictures[i]; i++) {
        draw_as_text(lab, pictures[i], drawn, sizeof drawn);
        assert_string_equal(drawn, expected);
    }
    close_lab(lab);
}

#define ECHO_SERVER                                                                                \
    "network latency=0.5ms\nmachine chat-1 cores=2 ram=4GiB\n"                                     \
    "machine users-1 ip_local_port_range=\"1024 65535\"\n"                                         \
    "add server chat on chat-1 stack=tomcat websocket=yes heap=3GiB base_memory=124MiB\n"          \
    "add client crowd on users-1 to=chat op=ws connections=1 connect_rate=1000/s send=0/s "        \
    "room=1 timeout=10s\n"

static void only_tomcat_runs_out_of_memory(void **)
{
    static const struct scenario scenario = {.lesson = "09-connections",
                                             .view = "walls",
                                             .script = ECHO_SERVER
                                             "set crowd permessage-deflate=no\n"
                                             "variant tomcat set chat maxConnections=unlimited\n"
                                             "variant netty set chat stack=netty\n"
                                             "at 1s set crowd connections=50000\n"
                                             "run 62s\n",
                                             .fault = "set crowd connections=50000",
                                             .answer = "tomcat:crowd.connections",
                                             .unit = "connections",
                                             .watch = "worst-moment 61.2s\n"};
    struct lab *lab = scenario_open(&scenario);
    watch_until(lab, 30000);
    assert_omits(lab, "OutOfMemoryError");
    skip_to_result(lab);
    assert_int_equal(large_number(lab), metric(lab, "tomcat:crowd.connections"));
    assert_in_range(large_number(lab), 43000, 45000);
    assert_draws_metric(lab, "tomcat:crowd.connections", "connected");
    assert_draws(lab, "50,000 connected");
    assert_int_equal(times_drawn(lab, "OutOfMemoryError"), 1);
    assert_int_equal(times_drawn(lab, "heap ━━━━"), 2);
    close_lab(lab);
}

static void event_loops_keep_up_where_threads_run_out(void **)
{
    static const struct scenario scenario = {
        .lesson = "09-connections",
        .view = "walls",
        .script = ECHO_SERVER "set crowd connections=4000 permessage-deflate=no\n"
                              "set chat external=50ms\n"
                              "variant mvc\n"
                              "variant flux set chat stack=netty loops=2 external_blocks=no\n"
                              "at 10s set crowd send=2/s\n"
                              "run 13s\n",
        .fault = "set crowd send=2/s",
        .answer = "flux:crowd.throughput",
        .unit = "messages",
        .watch = "worst-moment 13s\n"};
    struct lab *lab = scenario_open(&scenario);
    skip_to_result(lab);
    assert_draws(lab, "of 2 blocked");
    assert_int_equal(times_drawn(lab, "SATURATED"), 1);
    assert_in_range(large_number(lab), 7900, 8100);
    close_lab(lab);
}

static void half_of_the_room_receives_nothing_without_a_broker(void **)
{
    struct lab *lab = scenario_open(&without_a_broker);
    pass(lab, SECOND_NS);
    assert_int_equal(times_drawn(lab, "?"), 2);
    assert_omits(lab, "╭───╮");
    watch_until(lab, 19000);
    assert_int_equal(large_number(lab), -1);
    assert_omits(lab, "hi!");
    skip_to_result(lab);
    assert_int_equal(large_number(lab), 50);
    assert_int_equal(times_drawn(lab, "│hi!│"), 4);
    assert_int_equal(times_drawn(lab, "│ ● │"), 1);
    assert_int_equal(times_drawn(lab, "│ × │"), 5);
    assert_draws(lab, "not forwarded");
    close_lab(lab);
}

static void producers_hold_the_messages_while_kafka_is_down(void **)
{
    static const struct scenario scenario = {.lesson = "11-second-server",
                                             .view = "phones",
                                             .script = "add kafka hub on redis-1 startup=0s\n"
                                                       "set a bus=hub\n"
                                                       "set b bus=hub\n"
                                                       "set users connections=300\n"
                                                       "at 3s set users send=0.1/s\n"
                                                       "at 30.5s kill hub\n"
                                                       "at 35.5s start hub\n"
                                                       "run 45s\n",
                                             .fault = "kill hub",
                                             .answer = "users.missed",
                                             .unit = "deliveries",
                                             .watch = "worst-moment 44s\n"};
    struct lab *lab = scenario_open(&scenario);
    watch_until(lab, 35000);
    assert_int_equal(times_drawn(lab, "│...│"), 10);
    skip_to_result(lab);
    assert_int_equal(large_number(lab), 0);
    close_lab(lab);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_connection_limit_pictures_match_the_run),
        cmocka_unit_test(a_single_phone_agrees_with_the_metrics),
        cmocka_unit_test(polling_delays_and_skips_updates_and_costs_traffic),
        cmocka_unit_test(the_scale_out_pictures_match_the_run),
        cmocka_unit_test(a_message_that_may_still_arrive_is_not_missed),
        cmocka_unit_test(a_third_server_and_a_larger_room_are_drawn),
        cmocka_unit_test(health_checks_detect_a_dead_server),
        cmocka_unit_test(a_picture_without_its_components_falls_back_to_the_map),
        cmocka_unit_test(only_tomcat_runs_out_of_memory),
        cmocka_unit_test(event_loops_keep_up_where_threads_run_out),
        cmocka_unit_test(half_of_the_room_receives_nothing_without_a_broker),
        cmocka_unit_test(producers_hold_the_messages_while_kafka_is_down),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
