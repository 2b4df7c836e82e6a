/*
 * Tests what an on-call engineer reads: the impact on users, and the output of the machines' own
 * tools.
 */
/* Tier: first, on-call. */
#include "tests/unit/fixtures/plain_world.h"

/* --- Downtime (the `dark` metric) ------------------------------------------------------------- */

static struct world *open_redis_and_app(void)
{
    struct world *world = plain_open();
    plain_say(world, "network latency=1ms");
    plain_say(world, "machine redis-1");
    plain_say(world, "machine redis-2");
    plain_say(world, "machine app-1");
    plain_say(world, "add store cache on redis-1 save= appendonly=yes");
    plain_say(world, "add store spare on redis-2 save= appendonly=yes");
    return world;
}

static void seconds_without_responses_count_as_downtime(void **)
{
    struct world *world = open_redis_and_app();
    plain_say(world, "add client users on app-1 to=cache rate=100/s arrival=constant");
    plain_say(world, "add client few on app-1 to=spare rate=0.5/s arrival=constant");
    plain_run_ms(world, 10000);
    same(world, "world.dark", 0);
    plain_say(world, "kill cache");
    plain_run_ms(world, 14000);
    same(world, "users.dark", 4 * (int64_t)SECOND_NS);
    same(world, "few.dark", 0); /* In every other second, no request was due. */
    same(world, "world.dark", 4 * (int64_t)SECOND_NS);
    plain_say(world, "start cache");
    plain_run_ms(world, 20000);
    same(world, "users.dark", 4 * (int64_t)SECOND_NS);
    same(world, "users.failed", plain_metric(world, "users.refused"));
    same(world, "world.failed", plain_metric(world, "users.failed"));
    plain_close(world);
}

static void a_waiting_closed_loop_client_accumulates_downtime(void **)
{
    struct world *world = open_redis_and_app();
    plain_say(world, "add client patient on app-1 to=cache rate=max think=700ms timeout=1min");
    plain_run_ms(world, 20000);
    same(world, "patient.dark", 0);
    plain_say(world, "pause cache for 30s");
    plain_run_ms(world, 49000);
    between(world, "patient.dark", 27 * (int64_t)SECOND_NS, 29 * (int64_t)SECOND_NS);
    plain_run_ms(world, 70000);
    between(world, "patient.dark", 28 * (int64_t)SECOND_NS, 30 * (int64_t)SECOND_NS);
    plain_say(world, "pause patient for 10s"); /* A paused client sends no requests. */
    int64_t before = plain_metric(world, "patient.dark");
    plain_run_ms(world, 90000);
    same(world, "patient.dark", before);
    plain_close(world);
}

static void missing_persistent_connections_count_as_downtime(void **)
{
    struct world *world = open_redis_and_app();
    plain_say(world, "add server chat on redis-1 websocket=yes");
    plain_say(world, "add client phones on app-1 to=chat op=ws connections=40 retry=unlimited");
    plain_run_ms(world, 10000);
    same(world, "phones.dark", 0);
    plain_say(world, "kill chat");
    plain_run_ms(world, 15000);
    same(world, "phones.dark", 5 * (int64_t)SECOND_NS);
    plain_say(world, "start chat");
    plain_run_ms(world, 20000);
    same(world, "phones.dark", 5 * (int64_t)SECOND_NS);
    same(world, "world.dark", 5 * (int64_t)SECOND_NS);
    plain_close(world);
}

/* --- Redirecting a client --------------------------------------------------------------------- */

static void writes_that_remain_on_the_first_server_are_not_lost(void **)
{
    struct world *world = open_redis_and_app();
    plain_say(world, "add client jobs on app-1 to=cache rate=100/s keepalive=no");
    plain_say(world, "tell spare REPLICAOF redis-1 6379");
    plain_run_ms(world, 10000);
    plain_say(world, "tell spare REPLICAOF NO ONE");
    plain_run_ms(world, 15000); /* 500 jobs exist only on the first server. */
    plain_say(world, "set jobs to=spare");
    plain_run_ms(world, 20000);
    same(world, "jobs.acked_lost", 0);
    same(world, "world.acked_lost", 0);
    plain_say(world, "tell cache REPLICAOF redis-2 6379"); /* Now they are lost. */
    plain_run_ms(world, 30000);
    between(world, "jobs.acked_lost", 400, 600);
    plain_close(world);
}

/* --- What balancers and histograms count ------------------------------------------------------ */

static void users_see_the_servers_errors_and_the_balancers(void **)
{
    struct world *world = open_redis_and_app();
    plain_say(world, "add server api on redis-1 calls=cache external=30ms");
    plain_say(world, "add balancer lb on redis-2 to=api httpchk=/");
    plain_say(world, "add client users on app-1 to=lb op=http rate=20/s");
    plain_run_ms(world, 5000);
    same(world, "lb.responses_5xx", 0);
    plain_say(world,
              /* The server returns 500 until its health check fails, and then the balancer returns
               * 503. */
              "kill cache");
    plain_run_ms(world, 20000);
    assert_true(plain_metric(world, "lb.errors") > 0);
    assert_true(plain_metric(world, "lb.responses_5xx") > plain_metric(world, "lb.errors"));
    same(world, "lb.responses_5xx", plain_metric(world, "users.refused"));
    plain_close(world);
}

/* --- Logs and tools --------------------------------------------------------------------------- */

static void assert_output_has(struct world *world, const char *line, const char *expected)
{
    const char *output = plain_answer(world, line);
    if (strstr(output, expected) == NULL)
        fail_msg("`%s` says no `%s`:\n%s", line, expected, output);
}

/* Returns how many lines of a component's log contain this text. */
static unsigned count_log_lines(struct world *world, const char *name, const char *text)
{
    struct log_line line;
    unsigned count = 0;
    for (uint32_t i = 0; component_log_line(world, component_find(world, name), i, &line); i++)
        count += strstr(line.words, text) != NULL;
    return count;
}

static void apps_log_the_real_error_once(void **)
{
    struct world *world = open_redis_and_app();
    plain_say(world, "add client users on app-1 to=cache rate=500/s");
    plain_run_ms(world, 1000);
    assert_int_equal(count_log_lines(world, "users", ""), 0); /* Nothing failed. */
    plain_say(world, "tell cache CONFIG SET maxmemory 1mb");
    plain_run_ms(world, 3000);
    assert_int_equal(count_log_lines(world, "users", "OOM command not allowed"), 1);
    plain_say(world, "kill cache");
    plain_run_ms(world, 5000);
    assert_int_equal(count_log_lines(world, "users", "Error 111 connecting to redis-1:6379."), 1);
    plain_say(world, "power-cut redis-1");
    plain_run_ms(world, 8000);
    assert_int_equal(count_log_lines(world, "users", "Timeout connecting to redis-1:6379"), 1);
    plain_close(world);
}

static void the_kernel_logs_the_process_that_it_killed(void **)
{
    struct world *world = plain_open();
    plain_say(world, "machine small ram=64MiB cores=1");
    plain_say(world, "machine app-1");
    plain_say(world, "add store cache on small save= appendonly=no");
    plain_say(world, "add client users on app-1 to=cache rate=500/s value=10KB");
    plain_run_ms(world, 3000);
    assert_output_has(world, "tell small top", " redis-server");
    assert_output_has(world, "tell small top", "MiB Mem :     64.0 total,");
    assert_output_has(world, "tell small free -h", "Mem:            64Mi");
    assert_output_has(world, "tell small df -h", "/dev/vda1        94G");
    assert_output_has(world, "tell small ip -s link", "2: eth0: ");
    plain_run_ms(world, 20000);
    assert_output_has(world, "tell small dmesg", "Out of memory: Killed process ");
    plain_close(world);
}

static void ls_shows_size_and_age_of_each_file(void **)
{
    struct world *world = plain_open();
    plain_say(world, "machine redis-1");
    assert_output_has(world, "tell redis-1 ls -l", "total 0");
    plain_say(world, "add store cache on redis-1 save= appendonly=no");
    plain_run_ms(world, 125000);
    plain_say(world, "tell cache DEBUG POPULATE 1000 k 100");
    plain_say(world, "tell cache BGSAVE");
    plain_run_ms(world, 185000);
    assert_output_has(world, "tell redis-1 ls -l", "\n-rw-rw---- 1 redis redis ");
    assert_output_has(world, "tell redis-1 ls -l", " Jan  1 00:02 dump.rdb");
    assert_output_has(world, "tell redis-1 ls -lh", "K Jan  1 00:02 dump.rdb");
    plain_close(world);
}

static void a_balancer_queues_requests_above_maxconn(void **)
{
    struct world *world = open_redis_and_app();
    plain_say(world, "add server api on redis-1 external=100ms");
    plain_say(world, "add balancer lb on redis-2 to=api httpchk=/ timeout_queue=1s");
    plain_say(world, "add client users on app-1 to=lb op=http rate=50/s timeout=5s");
    plain_run_ms(world, 5000);
    same(world, "users.refused", 0);
    assert_output_has(world, "tell lb show servers state",
                      "3 back 1 api 10.0.0.1 2 0 1 1 5 15 3 4 6 ");
    plain_say(world, "tell lb set maxconn server back/api 2"); /* 20 requests per second */
    plain_run_ms(world, 10000);
    between(world, "lb.most_connections", 2, 2);
    between(world, "users.throughput", 18, 20);
    assert_true(plain_metric(world, "users.refused") > 50); /* 503 after one second in the queue */
    plain_say(world, "tell lb set maxconn server back/api 0");
    plain_run_ms(world, 13000);
    between(world, "users.throughput", 35, 65);
    plain_say(world, "kill api");
    plain_run_ms(world, 20000);
    assert_int_equal(count_log_lines(world, "lb",
                                     "Server back/api is DOWN, reason: Layer4 connection problem, "
                                     "info: \"Connection refused\""),
                     1);
    assert_int_equal(count_log_lines(world, "lb", "backend back has no server available!"), 1);
    plain_close(world);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(seconds_without_responses_count_as_downtime),
        cmocka_unit_test(a_waiting_closed_loop_client_accumulates_downtime),
        cmocka_unit_test(missing_persistent_connections_count_as_downtime),
        cmocka_unit_test(writes_that_remain_on_the_first_server_are_not_lost),
        cmocka_unit_test(users_see_the_servers_errors_and_the_balancers),
        cmocka_unit_test(apps_log_the_real_error_once),
        cmocka_unit_test(the_kernel_logs_the_process_that_it_killed),
        cmocka_unit_test(ls_shows_size_and_age_of_each_file),
        cmocka_unit_test(a_balancer_queues_requests_above_maxconn),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
