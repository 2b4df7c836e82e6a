/* Tests the status fields against worlds whose correct values are known. */
#include "tests/unit/fixtures/status_fixture.h"

static void assert_busiest(const struct sampled_world *run, const char *owner,
                           enum resource_type type, int64_t min, int64_t max)
{
    assert_string_equal(run->status.owner.in[LANGUAGE_EN], owner);
    assert_int_equal(run->status.resource, type);
    assert_in_range(run->status.values[STATUS_CAPACITY], min, max);
}

static void a_power_cut_loses_every_acknowledged_write(void **)
{
    struct sampled_world run = {0};
    sampled_run_commands(&run, REDIS_ORDERS);
    const int64_t *values = sampled_run_until(&run, 3300);
    assert_int_equal(values[STATUS_LOST] + values[STATUS_FAILURES], 0);
    assert_int_equal(values[STATUS_THROUGHPUT], plain_metric(run.world, "orders.throughput"));
    assert_int_equal(values[STATUS_LATENCY], plain_metric(run.world, "orders.last_latency_p99"));
    assert_true(llabs(run.status.offered - values[STATUS_THROUGHPUT]) <= 4);
    assert_busiest(&run, "Redis", RESOURCE_CPU, 0, 3);
    sampled_run_commands(&run, "power-cut b");
    sampled_run_until(&run, 5300);
    int64_t acked = plain_metric(run.world, "orders.acked");
    assert_int_equal(values[STATUS_LOST], acked);
    assert_int_equal(values[STATUS_FAILURES], plain_metric(run.world, "orders.timed_out"));
    assert_int_equal(run.status.response, STATUS_NO_RESPONSE);
    assert_int_equal(values[STATUS_THROUGHPUT], 0);
    assert_in_range(run.status.offered, 900, 1100);
    sampled_run_commands(&run, "power-on b");
    for (uint64_t ms = 5400; ms <= 9000; ms += 100)
        assert_int_equal(sampled_run_until(&run, ms)[STATUS_LOST], acked);
    assert_int_equal(plain_metric(run.world, "orders.acked_lost"), acked);
    assert_int_equal(status_worst_moment(&run.history, 3300 * MS_NS), 3500 * MS_NS);
    sampled_close(&run);
}

static void throughput_never_exceeds_the_offered_load_when_healthy(void **)
{
    struct sampled_world run = {0};
    sampled_run_commands(&run, REDIS_ORDERS);
    for (uint64_t ms = 100; ms <= 5000; ms += 100) {
        int64_t successful = sampled_run_until(&run, ms)[STATUS_THROUGHPUT];
        assert_in_range(run.status.offered, successful, successful + 6);
    }
    sampled_close(&run);
}

static void a_closed_loop_offers_exactly_its_throughput(void **)
{
    struct sampled_world run = {0};
    sampled_run_commands(&run, "add server web on b; add client users on a to=web op=http rate=max "
                               "think=1s connections=200");
    for (uint64_t ms = 5000; ms <= 9000; ms += 130) {
        int64_t successful = sampled_run_until(&run, ms)[STATUS_THROUGHPUT];
        assert_true(successful == 0 || run.status.offered == successful);
    }
    assert_true(run.status.sent > 1000);
    sampled_close(&run);
}

static void a_backlog_between_two_samples_is_not_offered_load(void **)
{
    struct sampled_world run = {0};
    sampled_run_commands(&run,
                         "add server web on b; add client users on a to=web op=http rate=500/s "
                         "arrival=constant connections=200");
    sampled_run_until(&run, 2100);
    sampled_run_commands(&run, "pause web");
    sampled_run_until(&run, 2300);
    sampled_run_commands(&run, "resume web");
    assert_true(sampled_run_until(&run, 3250)[STATUS_THROUGHPUT] > 550);
    assert_in_range(run.status.offered, 498, 502);
    sampled_close(&run);
}

static void failed_requests_are_not_lost_and_retries_are_not_offered(void **)
{
    struct sampled_world run = {0};
    sampled_run_commands(&run,
                         "add server web on b; add client users on a to=web op=http rate=100/s "
                         "arrival=constant retry=3 retry_delay=10ms");
    sampled_run_until(&run, 2000);
    sampled_run_commands(&run, "kill web");
    const int64_t *values = sampled_run_until(&run, 5200);
    assert_true(plain_metric(run.world, "users.retries") > 900);
    assert_true(run.status.retrying && run.status.failing);
    assert_int_equal(run.status.offered, 100);
    assert_int_equal(run.status.response, STATUS_ONLY_ERRORS);
    assert_in_range(values[STATUS_FAILURES], 310, 321);
    assert_int_equal(values[STATUS_LOST], 0);
    sampled_close(&run);
}

/* The slow client has 0.5% of the requests at first, and then 5%. */
static void the_p99_covers_the_requests_of_all_clients(void **)
{
    struct sampled_world run = {0};
    sampled_run_commands(
        &run, "add server fast on b; add server slow on c external=300ms;"
              "add client many on a to=fast op=http rate=995/s arrival=constant connections=50;"
              "add client few on a to=slow op=http rate=5/s arrival=constant connections=50");
    assert_in_range(sampled_run_until(&run, 3000)[STATUS_LATENCY], 1, 20 * MS_NS);
    sampled_run_commands(&run, "set few rate=50/s");
    assert_in_range(sampled_run_until(&run, 6000)[STATUS_LATENCY], 300 * MS_NS, 320 * MS_NS);
    sampled_close(&run);
}

static void a_single_request_goes_from_waiting_to_completed_to_idle(void **)
{
    struct sampled_world run = {0};
    sampled_run_commands(
        &run,
        "add server web on b external=700ms; add client one on a to=web op=http count=1 rate=max");
    sampled_run_until(&run, 600);
    assert_int_equal(run.status.response, STATUS_WAITING);
    assert_in_range(sampled_run_until(&run, 1000)[STATUS_LATENCY], 700 * MS_NS, 720 * MS_NS);
    sampled_run_until(&run, 3000);
    assert_int_equal(run.status.response, STATUS_IDLE);
    sampled_close(&run);
}

static void a_blocked_pool_is_reported_instead_of_its_waiting_threads(void **)
{
    struct sampled_world run = {0};
    sampled_run_commands(&run, SHOP "rate=100/s arrival=constant");
    sampled_run_until(&run, 2000);
    sampled_run_commands(&run, "long-transaction db for 6s");
    sampled_run_until(&run, 3000);
    sampled_run_commands(&run, "alter-table db takes=10ms");
    for (int64_t ms = 4100; ms < 8000; ms += 300) {
        sampled_run_until(&run, (uint64_t)ms);
        assert_int_equal(run.status.down_ns, (ms - 3000) * (int64_t)MS_NS);
    }
    assert_int_equal(plain_metric(run.world, "shop.threads_busy"), 200);
    assert_busiest(&run, "server", RESOURCE_POOL, 100, 100);
    assert_int_equal(run.status.values[STATUS_FAILURES], 0);
    sampled_run_until(&run, 12000);
    assert_int_equal(run.status.down_ns, plain_metric(run.world, "world.dark"));
    assert_int_equal(status_worst_moment(&run.history, 3 * SECOND_NS), 8 * SECOND_NS);
    sampled_close(&run);
}

/* Each world is loaded to a known share of one resource. */
static void capacity_is_the_utilization_of_the_busiest_resource(void **)
{
    static const struct {
        const char *commands, *owner;
        enum resource_type type;
        int64_t min, max;
    } worlds[] = {
        {"set b cores=2; add server web on b service=10ms; add client users on a to=web op=http "
         "rate=120/s arrival=constant connections=20",
         "server", RESOURCE_CPU, 58, 66},
        {"add server web on b maxThreads=100 external=500ms; add client users on a to=web op=http "
         "rate=100/s arrival=constant connections=100",
         "server", RESOURCE_THREADS, 49, 52},
        {"add server web on b websocket=yes maxConnections=50; add client crowd on a to=web op=ws "
         "connections=40",
         "server", RESOURCE_CONNECTIONS, 80, 80},
        {"add rabbitmq jobs on b; add worker mail on c from=jobs threads=1 work=20ms;"
         "add client orders on a to=jobs op=publish rate=30/s arrival=constant",
         "worker", RESOURCE_WORKERS, 57, 63},
        {"add store cache on b; set a~b bandwidth=10Mbit; add client orders on a to=cache "
         "value=5000B rate=100/s arrival=constant",
         "a~b", RESOURCE_LINK, 39, 45},
        {"add store red on b; add store blue on c replicaof=red; add client orders on a to=red "
         "rate=500/s",
         "Redis", RESOURCE_CPU, 0, 20},
        {"add store red on b; add store blue on c; add client orders on a to=red rate=500/s", "red",
         RESOURCE_CPU, 0, 20},
        /* The AOF keeps the disk busy all the time, even at a load far below the limit. */
        {"add store cache on b appendonly=yes appendfsync=always; add client orders on a to=cache "
         "rate=2000/s connections=50",
         "Redis", RESOURCE_CPU, 0, 20},
    };
    for (size_t i = 0; i < sizeof worlds / sizeof *worlds; i++) {
        struct sampled_world run = {0};
        sampled_run_commands(&run, worlds[i].commands);
        sampled_run_until(&run, 4200);
        assert_busiest(&run, worlds[i].owner, worlds[i].type, worlds[i].min, worlds[i].max);
        sampled_close(&run);
    }
}

/* Each load keeps about half of the resource busy, but an instant count would range widely. */
static void the_utilization_of_a_pool_is_a_mean(void **)
{
    static const struct {
        const char *commands;
        enum resource_type type;
        const char *label;
    } rows[] = {
        {SHOP "rate=450/s", RESOURCE_POOL, "MySQL pool"},
        {"add server web on b maxThreads=10 external=10ms; add client users on a to=web op=http "
         "rate=450/s connections=100",
         RESOURCE_THREADS, "threads"},
        {"add server api on c external=10ms; add server web on b calls=api calls_connections=10; "
         "add client users on a to=web op=http rate=420/s connections=100",
         RESOURCE_POOL, "connection pool"},
        {"add store cache on c; add server web on b calls=cache calls_connections=1; "
         "add client users on a to=web op=http rate=450/s connections=100",
         RESOURCE_POOL, "Redis pool"}};
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        struct sampled_world run = {0};
        sampled_run_commands(&run, rows[i].commands);
        assert_in_range(sampled_run_until(&run, 1000)[STATUS_CAPACITY], 30, 70);
        for (uint64_t ms = 2500; ms <= 5000; ms += 100) {
            sampled_run_until(&run, ms);
            assert_int_equal(run.status.resource, rows[i].type);
            assert_string_equal(
                resource_label(run.status.resource, run.status.peer_kind, LANGUAGE_EN),
                rows[i].label);
            assert_in_range(run.status.values[STATUS_CAPACITY], 38, 65);
        }
        sampled_close(&run);
    }
}

static void lost_writes_are_not_added_to_missed_deliveries(void **)
{
    struct sampled_world run = {0};
    sampled_run_commands(&run, REDIS_ORDERS
                         "; add server chat on c websocket=yes bus=cache;"
                         "add client crowd on a to=chat op=ws connections=20 room=10 send=5/s");
    sampled_run_until(&run, 2000);
    sampled_run_commands(&run, "kill cache");
    sampled_run_until(&run, 3000);
    sampled_run_commands(&run, "start cache");
    int64_t lost = sampled_run_until(&run, 12000)[STATUS_LOST];
    assert_true(plain_metric(run.world, "orders.acked_lost") > 0);
    assert_int_equal(run.status.lost_unit, STATUS_DELIVERIES);
    assert_int_equal(lost, plain_metric(run.world, "crowd.missed"));
    sampled_close(&run);
}

/* Little's law: 200 requests/s that hold a connection for a little over 10 ms. */
static void the_mean_of_a_pool_is_rate_times_hold_time(void **)
{
    struct sampled_world run = {0};
    sampled_run_commands(&run, SHOP "rate=200/s");
    sampled_run_until(&run, 12000);
    assert_in_range(plain_metric(run.world, "shop.pool_active_mean"), 1950, 2400);
    sampled_run_commands(&run, "kill shop");
    sampled_run_until(&run, 23000);
    assert_int_equal(plain_metric(run.world, "shop.pool_active_mean"), 0);
    sampled_close(&run);
}

static bool is_named(void *user, const char *metric)
{
    return strcmp(user, metric) == 0;
}

static void a_hidden_metric_hides_only_the_field_that_reveals_it(void **)
{
    static char metrics[STATUS_FIELDS][32] = {"users.acked_lost", "users.timed_out",
                                              "users.latency_max", "users.throughput",
                                              "shop.pool_active"};
    struct sampled_world run = {0};
    sampled_run_commands(&run, SHOP "rate=10/s");
    sampled_run_until(&run, 1000);
    for (unsigned i = 0; i < STATUS_FIELDS; i++) {
        status_hide(&run.status, run.world, is_named, metrics[i]);
        for (unsigned field = 0; field < STATUS_FIELDS; field++)
            assert_int_equal(run.status.hidden[field], field == i);
    }
    sampled_close(&run);
}

static void the_history_is_bounded_and_can_be_rewound(void **)
{
    struct sampled_world run = {0};
    struct status_history copy = {0};
    sampled_run_commands(&run, "add store cache on b");
    sampled_run_until(&run, 2500000);
    assert_in_range(run.history.count, 2048, 4096);
    assert_int_equal(run.history.samples[0].now_ns, SECOND_NS / 2);
    status_history_copy(&copy, &run.history);
    status_history_rewind(&run.history, 2400200 * MS_NS);
    assert_int_equal(run.history.samples[run.history.count - 1].now_ns, 2400 * SECOND_NS);
    assert_int_equal(copy.count, run.history.count + 200);
    status_history_free(&copy);
    sampled_close(&run);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_power_cut_loses_every_acknowledged_write),
        cmocka_unit_test(throughput_never_exceeds_the_offered_load_when_healthy),
        cmocka_unit_test(a_closed_loop_offers_exactly_its_throughput),
        cmocka_unit_test(a_backlog_between_two_samples_is_not_offered_load),
        cmocka_unit_test(failed_requests_are_not_lost_and_retries_are_not_offered),
        cmocka_unit_test(the_p99_covers_the_requests_of_all_clients),
        cmocka_unit_test(a_single_request_goes_from_waiting_to_completed_to_idle),
        cmocka_unit_test(a_blocked_pool_is_reported_instead_of_its_waiting_threads),
        cmocka_unit_test(capacity_is_the_utilization_of_the_busiest_resource),
        cmocka_unit_test(the_utilization_of_a_pool_is_a_mean),
        cmocka_unit_test(lost_writes_are_not_added_to_missed_deliveries),
        cmocka_unit_test(the_mean_of_a_pool_is_rate_times_hold_time),
        cmocka_unit_test(a_hidden_metric_hides_only_the_field_that_reveals_it),
        cmocka_unit_test(the_history_is_bounded_and_can_be_rewound)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
