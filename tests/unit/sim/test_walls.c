/*
 * What a server says of itself: jstack, jcmd GC.heap_info, -Xlog:gc, and the report of its walls.
 */
#include "sim/saturation.h"
#include "tests/unit/fixtures/server_fixture.h"

static char said[65536];

static const char *told(struct world *world, const char *line)
{
    struct text answer = TEXT(said);
    struct command command;
    struct error error;
    text_clear(&answer);
    plain_command(&command, line);
    assert_true(world_command(world, &command, &answer, &error));
    return said;
}

static const char *walls(struct world *world)
{
    struct text text = TEXT(said);
    text_clear(&text);
    walls_report.add(world, &text, LANGUAGE_EN);
    return said;
}

static void has(const char *words, const char *part)
{
    if (strstr(words, part) == NULL)
        fail_msg("`%s` is not in:\n%s", part, words);
}

/* --- jstack --------------------------------------------------------------------------------- */

static void jstack_lists_the_threads(void **unused)
{
    (void)unused;
    struct world *world = web_world("stack=tomcat accept_cost=0ms external=1s alloc=0B",
                                    "rate=max connections=3 think=1h");
    plain_run_ms(world, 500);
    has(told(world, "tell web jstack"), "Full thread dump OpenJDK");
    has(said, "\"http-nio-80-exec-3\" daemon prio=5 os_prio=0 cpu=");
    has(strstr(said, "exec-3"), " runnable\n   java.lang.Thread.State: RUNNABLE\n\tat "
                                "sun.nio.ch.SocketDispatcher.read0(Native Method)\n");
    has(said, "4 threads: 4 RUNNABLE, 0 WAITING, 0 TIMED_WAITING\n");
    plain_run_ms(world, 2000);
    has(told(world, "tell web jstack"), "LinkedBlockingQueue.take");
    has(said, "4 threads: 1 RUNNABLE, 3 WAITING, 0 TIMED_WAITING\n");
    plain_say(world, "set web maxConnections=3");
    has(told(world, "tell web jstack"),
        "\"http-nio-80-Acceptor\" daemon prio=5 os_prio=0 cpu=0.00ms nid=0x");
    has(said, " waiting on condition\n   java.lang.Thread.State: WAITING "
              "(parking)\n\tat "
              "org.apache.tomcat.util.threads.LimitLatch.countUpOrAwait\n");
    plain_close(world);
}

static void jstack_shows_a_loop_that_is_blocked(void **unused)
{
    (void)unused;
    struct world *world =
        web_world("stack=netty accept_cost=0ms external=1s external_blocks=yes alloc=0B",
                  "rate=max connections=1 think=1h");
    plain_run_ms(world, 500);
    has(told(world, "tell web jstack"), "\"nioEventLoopGroup-3-1\"");
    has(said, "SocketDispatcher.read0");
    has(said, "EPoll.wait(Native Method)");
    plain_close(world);
}

static void node_has_no_jstack(void **unused)
{
    (void)unused;
    struct world *world = web_world("stack=node", "");
    has(told(world, "tell web jstack"), "Node is no JVM");
    has(told(world, "tell web jcmd GC.heap_info"), "HotSpot VM not loaded");
    plain_close(world);
}

/* --- the heap ------------------------------------------------------------------------------- */

static void the_log_of_collections_has_the_collector_s_words(void **unused)
{
    (void)unused;
    struct world *world = web_world("heap=100MiB base_heap=60MiB conn_memory=0B gc=serial "
                                    "alloc=1MiB model=eventloop",
                                    "rate=50/s arrival=constant connections=20");
    plain_run_ms(world, 1000);
    assert_string_equal(told(world, "tell web -Xlog:gc"),
                        "[0.008s][info][gc] Using Serial\n[0.593s][info][gc] GC(0) Pause Full "
                        "(Allocation Failure) 87M->60M(100M) 23.000ms\n");
    assert_string_equal(told(world, "tell web jcmd GC.heap_info"),
                        "1:\n def new generation   total 30720K, used 21504K\n"
                        "  eden space 27306K, 78% used\n  from space 3413K, 0% used\n"
                        "  to   space 3413K, 0% used\n"
                        " tenured generation   total 68266K, used 61440K\n"
                        "   the space 68266K, 89% used\n");
    assert_string_equal(told(world, "tell web jcmd GC.heap"),
                        "1:\njava.lang.IllegalArgumentException: Unknown diagnostic command\n");
    plain_close(world);
}

static void g1_has_regions(void **unused)
{
    (void)unused;
    struct world *world = web_world("heap=4g base_heap=1GiB", "");
    assert_string_equal(told(world, "tell web jcmd GC.heap_info"),
                        "1:\n garbage-first heap   total 4194304K, used 1048576K\n"
                        "  region size 2048K, 0 young (0K)\n");
    assert_string_equal(told(world, "tell web gc log"), "[0.008s][info][gc] Using G1\n");
    plain_close(world);
}

/* --- walls ---------------------------------------------------------------------------------- */

static void the_first_wall_is_said_with_its_time(void **unused)
{
    (void)unused;
    struct world *world =
        web_world("maxConnections=5 maxThreads=3 external=3s queue=unlimited keepalive_timeout=1h",
                  "rate=10/s arrival=constant connections=20 timeout=1h");
    plain_run_ms(world, 100);
    has(walls(world), "No resource has been saturated so far");
    plain_run_ms(world, 10000);
    has(walls(world), "First bottleneck: connection limit (maxConnections), 00:00.5");
    has(said, "           5           5      00:00.5  connection limit (maxConnections)\n");
    has(said, "           3           3      00:01.4  thread pool (maxThreads)\n");
    has(said, "           -  host CPU");
    plain_close(world);
}

static void the_heap_and_the_collector_are_walls(void **unused)
{
    (void)unused;
    struct world *world = web_world("heap=64MiB base_heap=61MiB conn_memory=10KB alloc=100KB "
                                    "gc=serial keepalive_timeout=1h",
                                    "rate=200/s arrival=constant connections=200 timeout=1s");
    plain_run_ms(world, 60000);
    has(walls(world), "First bottleneck: GC pauses");
    plain_say(world, "set web conn_memory=1MB");
    plain_say(world, "add client d on app-1 to=web op=http rate=10/s connections=20 timeout=1s");
    plain_run_ms(world, 70000);
    same(world, "web.up", 1);
    assert_true(plain_metric(world, "web.oom") > 0);
    assert_null(strstr(walls(world), "-  live heap"));
    plain_close(world);
}

static void the_kernel_s_killer_is_a_wall(void **unused)
{
    (void)unused;
    struct world *world = web_world("heap=1GiB base_heap=10MB conn_memory=1MB base_memory=50MB",
                                    "rate=100/s arrival=constant connections=300 timeout=1s");
    plain_say(world, "set web-1 ram=200MB");
    plain_say(world, "set web external=1h maxThreads=1000");
    plain_run_ms(world, 4000);
    same(world, "web-1.oom_kills", 1);
    has(walls(world), "First bottleneck: host memory, 00:01.");
    plain_close(world);
}

static void a_full_redis_reads_as_full(void **unused)
{
    (void)unused;
    struct world *world = plain_open();
    plain_say(world, "machine redis-1 cores=4");
    plain_say(world, "machine app-1");
    plain_say(world, "network latency=0.01ms");
    plain_say(world, "add store cache on redis-1 maxclients=20");
    plain_say(world, "add client c on app-1 to=cache op=get rate=1000/s connections=20");
    plain_run_ms(world, 1500);
    uint32_t cache = component_find(world, "cache");
    assert_in_range(plain_metric(world, "cache.cpu"), 1, 5 * PERCENT_ONE);
    assert_false(component_kind(world, cache)->is_full(world, cache));
    plain_say(world, "set c rate=max");
    plain_run_ms(world, 3000);
    assert_in_range(plain_metric(world, "cache.cpu"), 99 * PERCENT_ONE, 100 * PERCENT_ONE);
    assert_in_range(plain_metric(world, "redis-1.cpu"), 24 * PERCENT_ONE, 26 * PERCENT_ONE);
    assert_true(component_kind(world, cache)->is_full(world, cache));
    has(walls(world), "  saturated  Redis's single thread\n");
    has(said, "          20          20  saturated  connection limit (maxclients)\n");
    plain_close(world);
}

static void long_work_counts_in_each_of_its_seconds(void **unused)
{
    (void)unused;
    struct world *world = web_world("service=3s accept_cost=0ms alloc=0B",
                                    "rate=max connections=2 think=1h timeout=1min start=350ms");
    static const int64_t percents[] = {100, 200, 200, 100, 0};
    for (unsigned i = 0; i < sizeof percents / sizeof *percents; i++) {
        plain_run_ms(world, 1700 + 1000 * i);
        assert_int_equal((plain_metric(world, "web.cpu") + 10000) / 20000 * 20, percents[i]);
    }
    plain_close(world);
}

static void pools_ports_and_cards_are_in_the_report(void **unused)
{
    (void)unused;
    struct world *world = plain_open();
    static const char *const lines[] = {
        "machine a",
        "machine b bandwidth=1Mbit",
        "machine c ip_local_port_range=\"5000 5099\"",
        "machine d",
        "add postgres db on a max_connections=9",
        "add server api on a calls=db maximumPoolSize=3 query_time=10s",
        "add server web on a calls=api calls_connections=5 calls_timeout=1min",
        "add balancer lb on c to=web maxconn=30 check=no",
        "add client u on d to=lb op=http rate=100/s connections=40 timeout=1min",
        "add server files on b response=100KB",
        "add client v on d to=files op=http rate=20/s timeout=1min"};
    for (unsigned i = 0; i < sizeof lines / sizeof *lines; i++)
        plain_say(world, lines[i]);
    plain_run_ms(world, 4000);
    has(walls(world),
        "           3           3  saturated  db: connection pool (maximumPoolSize); waiting: 2\n");
    has(said, "           5           5  saturated  api: connection pool (calls_connections); "
              "waiting: 25\n");
    has(said, "           3           9             connection limit (max_connections)\n");
    has(said, "          30          30  saturated  connection limit (maxconn)\n");
    has(said, "          30         100             ephemeral ports");
    has(said, "          10       4,097             accept queue\n");
    has(said, "  saturated  outbound network (bandwidth)");
    plain_close(world);
}

static void without_a_server_there_are_no_walls(void **unused)
{
    (void)unused;
    struct world *world = plain_open();
    assert_string_equal(walls(world), "No component is running.\n");
    plain_close(world);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(jstack_lists_the_threads),
        cmocka_unit_test(jstack_shows_a_loop_that_is_blocked),
        cmocka_unit_test(node_has_no_jstack),
        cmocka_unit_test(the_log_of_collections_has_the_collector_s_words),
        cmocka_unit_test(g1_has_regions),
        cmocka_unit_test(the_first_wall_is_said_with_its_time),
        cmocka_unit_test(the_heap_and_the_collector_are_walls),
        cmocka_unit_test(the_kernel_s_killer_is_a_wall),
        cmocka_unit_test(a_full_redis_reads_as_full),
        cmocka_unit_test(long_work_counts_in_each_of_its_seconds),
        cmocka_unit_test(pools_ports_and_cards_are_in_the_report),
        cmocka_unit_test(without_a_server_there_are_no_walls),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
