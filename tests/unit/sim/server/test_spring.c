/* Tests what a Spring application returns and logs when it fails. The statuses and the decisive
 * words are those of Spring Boot 3.5.6. */
#include "tests/unit/fixtures/plain_world.h"

#include "sim/engine/component_log.h"
#include "sim/engine/names.h"
#include "sim/pool/pool_state.h"

#define STATUS "tell box curl -s -o /dev/null -w %{http_code} "
#define LOG    "tell box cat /var/log/app.log"

/* Runs the lines, which are separated by newlines. */
static void run_lines(struct world *world, const char *lines)
{
    while (*lines != 0) {
        char line[400];
        const size_t bytes = strcspn(lines, "\n");
        text_add_bytes(&TEXT(line), lines, bytes);
        plain_say(world, line);
        lines += bytes + (lines[bytes] != 0);
    }
}

static struct world *open_app(const char *settings)
{
    char line[400];
    struct world *world = plain_open();
    run_lines(world, "machine phones\nmachine box cores=2\nmachine data\n"
                     "add store redis on data save=\"1 1\"\nadd mysql db on data\n"
                     "add table users on db rows=10\nadd table messages on db\n"
                     "route login \"select users 1; set redis session:id = 1\"\n"
                     "route send \"insert messages\"\n"
                     "route archive \"log demo.ArchiveJob Archiving old messages; begin; select "
                     "count messages where value == 1 for update; sleep 200s; commit\"");
    text_printf(&TEXT(line), "add server app on box port=8080 %s", settings);
    plain_say(world, line);
    plain_say(world, "add balancer lb on box to=app program=nginx check=no");
    return world;
}

static void assert_has(struct world *world, const char *line, const char *expected)
{
    const char *output = plain_answer(world, line);
    if (strstr(output, expected) == NULL)
        fail_msg("%s: no `%s` in\n%s", line, expected, output);
}

static int64_t read_metric(struct world *world, const char *name)
{
    int64_t number = 0;
    assert_true(plain_has(world, name, &number));
    return number;
}

static void a_failed_dependency_gives_500_and_an_exception(void **)
{
    static const struct {
        const char *client, *fault, *exception, *health;
    } rows[] = {
        {"lettuce", "set redis maxmemory=100kb", "RedisCommandExecutionException: OOM", "200"},
        {"lettuce", "fill-disk data", "RedisCommandExecutionException: MISCONF", "200"},
        {"lettuce", "kill redis",
         "RedisCommandTimeoutException: Command timed out after 1 second(s)", "503"},
        {"lettuce", "kill redis",
         "Cannot reconnect to [data/<unresolved>:6379]: Connection refused", "503"},
        {"pool", "set redis maxmemory=100kb", "JedisDataException: OOM", "200"},
        {"pool", "kill redis", "JedisConnectionException: Failed to connect to data:6379", "503"},
        {"lettuce", "kill db", "HikariPool-1 - Connection is not available", "503"}};
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        char settings[120];
        text_printf(
            &TEXT(settings),
            "stack=tomcat route=login connectionTimeout=1s redis_timeout=1s redis_client=%s",
            rows[i].client);
        struct world *world = open_app(settings);
        plain_say(world, "add client people on phones to=lb op=http rate=5/s timeout=10s");
        run_more_ms(world, 1500);
        assert_has(world, STATUS "localhost/login", "200");

        plain_say(world, rows[i].fault);
        run_more_ms(world, 5000);
        assert_has(world, "tell box tail -n 1 /var/log/nginx/access.log", "HTTP/1.1\" 500 ");
        assert_int_equal(read_metric(world, "lb.errors"), 0);
        assert_has(world, "tell box curl localhost/login?id=1",
                   "\"status\":500,\"error\":\"Internal Server Error\",\"path\":\"/login\"}");
        assert_has(world, "tell box curl -I localhost:8080/login", "HTTP/1.1 500");
        assert_has(world, LOG, rows[i].exception);
        assert_null(strstr(plain_answer(world, LOG), "message repeated"));
        assert_has(world, STATUS "localhost:8080/actuator/health", rows[i].health);
        plain_close(world);
    }
}

static void each_client_throws_its_own_exception(void **)
{
    static const char *const rows[][3] = {
        {"calls=redis retryAttempts=1", "kill redis",
         "Unable to connect to Redis server: data/10.0.0.3:6379"},
        {"route=login retryAttempts=1", "set redis min-replicas-to-write=1",
         "RedisNoReplicasException: NOREPLICAS"},
        {"route=login retryAttempts=1", "set redis maxmemory=100kb",
         "RedisOutOfMemoryException: command not allowed"},
        {"",
         "add server api on data port=81 stack=webflux calls=redis redis_client=pool\nset app "
         "calls=api\nkill redis",
         "HttpServerErrorException$InternalServerError: 500 Internal Server Error on GET request "
         "for \"http://data:81/\""}};
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        char settings[120];
        text_printf(&TEXT(settings), "stack=tomcat %s", rows[i][0]);
        struct world *world = open_app(settings);
        run_lines(world, rows[i][1]);
        plain_say(world, "add client people on phones to=app op=http rate=5/s timeout=10s");
        run_more_ms(world, 6000);
        assert_has(world, LOG, rows[i][2]);
        plain_close(world);
    }
}

/* The messages were recorded from Spring 6.2 and Reactor Netty 1.2. */
static void an_http_client_says_how_its_call_failed(void **)
{
    static const char *const rows[][4] = {
        {"tomcat", "kill api", "", "request for \"http://data:81/\": Connection refused"},
        {"webflux", "kill api", "",
         "WebClientRequestException: finishConnect(..) failed with error(-111): Connection "
         "refused: data/10.0.0.3:81"},
        {"webflux", "set api external=500ms", "kill api",
         "WebClientRequestException: Connection prematurely closed BEFORE response"},
        {"webflux", "pause api", "kill api",
         "WebClientRequestException: recvAddress(..) failed with error(-104): Connection reset"},
        {"webflux", "set api external=5s", "", "Caused by: io.netty.handler.timeout.ReadTimeout"},
        {"webflux", "power-cut data", "", "connection timed out after 1000 ms: data/10.0.0.3:81"},
        {"webflux", "set api calls=redis redis_client=pool\nkill redis", "",
         "WebClientResponseException$InternalServerError: 500 Internal Server Error from GET "
         "http://data:81/"}};
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        char settings[120];
        text_printf(&TEXT(settings), "stack=%s calls_timeout=1s", rows[i][0]);
        struct world *world = open_app(settings);
        run_lines(world, "add server api on data port=81 stack=tomcat\nset app calls=api");
        run_lines(world, rows[i][1]);
        plain_say(world, "add client people on phones to=app op=http rate=5/s timeout=10s");
        run_more_ms(world, 700);
        run_lines(world, rows[i][2]);
        run_more_ms(world, 2000);
        assert_has(world, LOG, rows[i][3]);
        plain_close(world);
    }
}

static void webflux_puts_the_path_before_the_status(void **)
{
    struct world *world = open_app("stack=webflux calls=redis");
    plain_say(world, "kill redis");
    assert_has(world, "tell box curl localhost:8080",
               "\"path\":\"/\",\"status\":500,\"error\":\"Internal Server Error\"}");
    plain_close(world);
}

static void mariadb_has_its_own_wording(void **)
{
    static const struct {
        enum pool_failure_kind kind;
        const char *name, *expected;
    } rows[] = {
        {POOL_FAILURE_BAD_URL, "jdbc:mariadb://db:x/app", "SQLException: Incorrect port value : x"},
        {POOL_FAILURE_BAD_URL, "jdbc:mariadb:db/app", "'//' is not present in the url"},
        {POOL_FAILURE_UNKNOWN_DATABASE, "shop", "(conn=7) Unknown database 'shop'"},
        {POOL_FAILURE_UNKNOWN_HOST, "db-9", "Socket fail to connect to db-9. db-9\n"},
        {POOL_FAILURE_REFUSED, "db", "Socket fail to connect to data. Connection refused"}};
    struct world *world = open_app("");
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        char message[256];
        const struct exception exception = {
            .failure = {(uint16_t)rows[i].kind, SQL_MARIADB, name_intern(world, rows[i].name)},
            .database = component_find(world, "db"),
            .connection_number = 7};
        exception_add_java(&TEXT_CLEARED(message), world, &exception);
        if (strstr(message, rows[i].expected) == NULL)
            fail_msg("no `%s` in %s", rows[i].expected, message);
    }
    plain_close(world);
}

static void only_a_custom_stack_responds_like_a_gateway(void **)
{
    struct world *world = open_app("calls=redis");
    plain_say(world, "kill redis");
    assert_has(world, STATUS "localhost:8080", "502");
    plain_say(world, "set app stack=node");
    assert_has(world, STATUS "localhost:8080", "500");
    plain_close(world);
}

static void a_logged_in_user_fails_while_redis_refuses_writes(void **)
{
    struct world *world = open_app("stack=tomcat sessions=redis redis_client=lettuce");
    plain_say(world, "add client people on phones to=app op=http rate=10/s timeout=10s people=3");
    run_more_ms(world, 3000);
    assert_int_equal(read_metric(world, "people.failed"), 0);

    plain_say(world, "set redis maxmemory=100kb");
    run_more_ms(world, 100);
    const int64_t acked = read_metric(world, "people.acked");
    run_more_ms(world, 3000);
    assert_int_equal(read_metric(world, "people.acked"), acked);
    assert_has(world, "tell box curl localhost",
               "<h1>HTTP Status 500 – Internal Server Error</h1>");

    plain_say(world, "set redis maxmemory=0");
    run_more_ms(world, 3000);
    assert_true(read_metric(world, "people.acked") > acked);
    assert_int_equal(read_metric(world, "people.logged_out"), 0);
    plain_close(world);
}

static void a_full_disk_fails_only_the_health_check(void **)
{
    struct world *world = open_app("stack=tomcat");
    plain_say(world, "add balancer checker on phones to=app httpchk=/actuator/health inter=1s");
    plain_say(world, "fill-disk box");
    run_more_ms(world, 5000);
    assert_int_equal(read_metric(world, "checker.backends_up"), 0);
    assert_has(world, LOG, "Available: 0 bytes (threshold: 10485760B)");
    assert_has(world, STATUS "localhost:8080/actuator/health", "503");
    assert_has(world, STATUS "localhost:8080", "200");
    plain_close(world);
}

static void a_stalled_chat_shows_what_it_waits_for(void **)
{
    struct world *world = open_app("stack=stomp route=send inbound_threads=4 scheduled=archive "
                                   "fixedDelay=5s stats_period=1min");
    plain_say(world, "add client talk on phones to=app op=ws people=10 room=5 send=0.1/s");
    run_more_ms(world, 60000);

    char stats[120];
    text_printf(&TEXT(stats),
                "inboundChannel[pool size = 4, active threads = 4, queued tasks = %u,",
                3 * (unsigned)read_metric(world, "app.inbound_queued"));
    run_more_ms(world, 1);
    assert_has(world, LOG, stats);
    assert_has(world, LOG, "demo.ArchiveJob : Archiving old messages\n");
    assert_true(read_metric(world, "talk.overdue") > 0);

    assert_has(world, "tell app jstack", "\"http-nio-8080-Acceptor\"");
    assert_has(world, "tell app jstack",
               "Thread.sleep(Native Method)\n\tat demo.App.archive(App.java:4)\n");
    assert_has(world, "tell app jstack",
               "ClientPreparedStatement.executeInternal\n\tat demo.App.send(App.java:1)\n");

    /* More threads exhaust the pool, which logins and the health check share. */
    assert_has(world, STATUS "localhost/login", "200");
    plain_say(world, "set app inbound_threads=32");
    run_more_ms(world, 3000);
    assert_has(world, STATUS "localhost/login", "500");
    assert_has(world, STATUS "localhost/actuator/health", "503");
    assert_has(world, "tell app jstack", "HikariPool.getConnection\n\tat demo.App.send");
    plain_close(world);
}

static void rare_lines_outlast_a_flood_of_errors(void **)
{
    struct world *world = open_app("stack=tomcat shutdown=graceful");
    const uint32_t app = component_find(world, "app");
    for (unsigned i = 0; i < 3 * COMPONENT_LOG_LINES; i++) {
        char line[32];
        text_printf(&TEXT(line), "error %u.", i);
        component_log_with(world, app, (struct log_facts){.console_text = line}, "error");
    }
    plain_say(world, "stop app");
    run_more_ms(world, 1000);

    assert_has(world, LOG, "Tomcat started on port 8080 (http) with context path '/'\n");
    assert_has(world, LOG, "demo.App : Started App in ");
    assert_has(world, LOG, "error 191.\n");
    assert_has(world, LOG, "Graceful shutdown complete");
    assert_null(strstr(plain_answer(world, LOG), "error 100."));
    plain_close(world);
}

static void tomcat_logs_refused_connections(void **)
{
    struct world *world = open_app("stack=stomp nofile=16");
    assert_has(world, STATUS "localhost:8080/ws", "400");
    assert_has(world, LOG, "\"Handshake failed due to invalid Upgrade header: null\"");

    plain_say(world, "add client talk on phones to=app op=ws people=20");
    run_more_ms(world, 3000);
    assert_has(world, LOG, "Acceptor : Socket accept failed\n");
    assert_has(world, LOG, "java.io.IOException: Too many open files");
    plain_close(world);
}

static void a_log_step_needs_a_logger_and_plain_words(void **)
{
    struct world *world = plain_open();
    assert_non_null(plain_try(world, "route a \"log\"").id);
    assert_non_null(plain_try(world, "route a \"log demo.Job\"").id);
    assert_non_null(plain_try(world, "route a \"log demo.Job \\\"quoted\\\"\"").id);
    plain_say(world, "route a \"log = 1; if log == 1 log demo.Job catch up: x=1\"");
    plain_close(world);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_failed_dependency_gives_500_and_an_exception),
        cmocka_unit_test(each_client_throws_its_own_exception),
        cmocka_unit_test(an_http_client_says_how_its_call_failed),
        cmocka_unit_test(webflux_puts_the_path_before_the_status),
        cmocka_unit_test(mariadb_has_its_own_wording),
        cmocka_unit_test(only_a_custom_stack_responds_like_a_gateway),
        cmocka_unit_test(a_logged_in_user_fails_while_redis_refuses_writes),
        cmocka_unit_test(a_full_disk_fails_only_the_health_check),
        cmocka_unit_test(a_stalled_chat_shows_what_it_waits_for),
        cmocka_unit_test(rare_lines_outlast_a_flood_of_errors),
        cmocka_unit_test(tomcat_logs_refused_connections),
        cmocka_unit_test(a_log_step_needs_a_logger_and_plain_words),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
