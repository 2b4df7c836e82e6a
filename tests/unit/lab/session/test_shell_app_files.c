/* Tests editing a Spring application's files, what its next start does, and the drills' facts. */
#include "tests/unit/fixtures/shell_typing.h"

#include "lab/modes/on_call/rules/drill/facts.h"

#define YAML        " /opt/chat/application.yml"
#define ENVIRONMENT " /etc/default/chat"
#define LOG         " /var/log/chat.log"

static struct world *app_world(void)
{
    static const char *const lines[] = {
        "machine a cores=2 ram=1GiB",
        "machine db-1",
        "machine web-1",
        "add mysql mysql on db-1",
        "add table users on mysql rows=10",
        "add store redis on db-1",
        "route login \"select users 1; set redis session:id = 1\"",
        "route archive \"sleep 1ms\"",
        "file a" YAML " spring: \"  datasource:\" \"    url: jdbc:mysql://db-1:3306/chat\" "
        "\"    username: chat\" \"  data.redis.host: db-1\" chat: \"  inbound-threads: 4\" "
        "\"  archive.enabled: false\"",
        "file a" ENVIRONMENT " \"JAVA_OPTS=-Xms320m -Xmx320m\"",
        "add server chat on a stack=stomp route=login scheduled=archive calls_at_start=mysql "
        "startup=1s shutdown=graceful restart=always RestartSec=5s redis_client=lettuce "
        "config-file=/opt/chat/application.yml EnvironmentFile=/etc/default/chat",
        "add balancer nginx on web-1 to=chat program=nginx check=no",
        "add client logins on web-1 to=nginx op=http rate=5/s arrival=constant timeout=1s"};
    struct world *world = plain_open();
    for (size_t i = 0; i < sizeof lines / sizeof *lines; i++)
        edit_command(world, lines[i]);
    run_more_ms(world, 500);
    return world;
}

/* An expected value of NULL means that the fact has none. */
static void expect_fact(struct world *world, const char *name, const char *argument,
                        const char *expected)
{
    const uint32_t id = component_find(world, "chat");
    const struct drill_fact *fact = drill_fact_find(world, id, name);
    struct value value = {0};
    assert_non_null(fact);
    assert_int_equal(fact->read(world, id, argument, &value), expected != NULL);
    if (fact->unit != UNIT_TEXT)
        text_add_i64(&TEXT(value.words), value.number);
    if (expected != NULL)
        assert_string_equal(value.words, expected);
}

static void restart_app(struct world *world)
{
    edit_command(world, "restart chat");
    run_more_ms(world, 3000);
}

static bool serves_logins(struct world *world)
{
    const int64_t before = plain_metric(world, "logins.acked");
    run_more_ms(world, 1000);
    return plain_metric(world, "logins.acked") > before;
}

static void an_edit_waits_for_the_new_process(void **)
{
    struct world *world = app_world();
    edit_type(world, "ls /opt/chat", "chat.jar");
    edit_type(world, "sed -i 's/threads: 4/threads: 8/; s/false/true/'" YAML, "");
    edit_type(world, "sed -i s/320m/256m/g" ENVIRONMENT, "");
    expect_fact(world, "needs_restart", "", "1");
    expect_fact(world, "running", "inbound_threads", "4");
    expect_fact(world, "file_number", "inbound_threads", "8");
    expect_fact(world, "file", "archive", "yes");

    /* A slow request keeps the old process alive while the file changes once more. */
    edit_command(world, "set chat external=2s");
    run_more_ms(world, 300);
    edit_command(world, "restart chat clean");
    edit_type(world, "sed -i 's/threads: 8/threads: 6/'" YAML, "");
    expect_fact(world, "running", "inbound_threads", "4");
    same(world, "archive.ok", 0);

    run_more_ms(world, 6000);
    const uint32_t chat = component_find(world, "chat");
    assert_int_equal(parameter_by_name(world, chat, "inbound_threads"), 6);
    assert_int_equal(parameter_by_name(world, chat, "heap"), 256 << 20);
    between(world, "archive.ok", 1, 5);
    expect_fact(world, "needs_restart", "", "0");
    plain_close(world);
}

static void a_wrong_address_stops_the_start(void **)
{
    static const char *const rows[][2] = {
        {"localhost/chat", "ConnectException: Connection refused"},
        {"db-1:3307/chat", "ConnectException: Connection refused"},
        {"db-9/chat", "UnknownHostException: db-9"},
        {"db-1:33o6/chat", "Failed to parse the host:port pair 'db-1:33o6'."},
        {"db-1/chats", "Unknown database 'chats'"}};
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        struct world *world = app_world();
        char line[128];
        text_printf(&TEXT(line), "sed -i 's#db-1:3306/chat#%s#'" YAML, rows[i][0]);
        edit_type(world, line, "");
        expect_fact(world, "config_problem", "", "address");

        restart_app(world);
        same(world, "chat.up", 0);
        edit_type(world, "cat" LOG, rows[i][1]);
        edit_type(world, "grep ERROR" LOG, "Unable to determine Dialect");
        edit_type(world, "grep ERROR" LOG, "!Caused by");

        edit_type(world, "sed -i 's#//.*#//10.0.0.2/chat#'" YAML, "");
        run_more_ms(world, 5000);
        assert_true(serves_logins(world));
        expect_fact(world, "database_ok", "", "1");
        plain_close(world);
    }
}

static void a_broken_file_fails_every_start(void **)
{
    static const char *const rows[][3] = {
        {"sed -i 's/  inbound/\\tinbound/'" YAML, "yaml", "cannot start any token"},
        {"sed -i 's/: 4/: four/'" YAML, "value", "For input string: \"four\""},
        {"rm" YAML, "value", "Failed to configure a DataSource"},
        {"sed -i s/Xmx320m/Xmx64m/" ENVIRONMENT, "jvm", "Initial heap size set to a larger value"},
        {"rm" ENVIRONMENT, "environment", "Failed to load environment files"}};
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        struct world *world = app_world();
        edit_type(world, "cp" YAML ENVIRONMENT " /tmp", "");
        edit_type(world, rows[i][0], "");
        expect_fact(world, "config_problem", "", rows[i][1]);
        expect_fact(world, "file", "heap", NULL);
        assert_false(drill_app_has_valid_files(world, component_find(world, "chat")));
        assert_true(serves_logins(world));

        restart_app(world);
        edit_type(world, "journalctl -u chat", rows[i][2]);
        edit_type(world, "journalctl -u chat", "status=1/FAILURE");
        assert_false(serves_logins(world));

        edit_type(world, "cp /tmp/application.yml /opt/chat", "");
        edit_type(world, "cp /tmp/chat /etc/default", "");
        run_more_ms(world, 5000);
        assert_true(serves_logins(world));
        plain_close(world);
    }
}

static void the_other_addresses_count_too(void **)
{
    struct world *world = app_world();
    edit_type(world, "sed -i /redis.host/d" YAML, "");
    restart_app(world);
    expect_fact(world, "running", "redis_host", "localhost");
    expect_fact(world, "redis_ok", "", "0");
    assert_false(serves_logins(world));

    edit_type(world, "echo -e 'spring.data.redis.host: redis\\nserver.port: 9090' >>" YAML, "");
    restart_app(world);
    assert_false(serves_logins(world));
    edit_type(world, "curl -i localhost:9090/login", "HTTP/1.1 200");
    edit_type(world, "ssh web-1 sed -i s/:8080/:9090/ /etc/nginx/sites-enabled/default", "");
    edit_type(world, "ssh web-1 nginx -s reload", "!emerg");
    assert_true(serves_logins(world));

    edit_type(world, "sed -i s/9090/22/" YAML, "");
    restart_app(world);
    edit_type(world, "cat" LOG, "Port 22 was already in use");
    plain_close(world);
}

static void saving_names_what_is_not_simulated(void **)
{
    struct world *world = app_world();
    edit_type(world, "echo 'chat.inbound-thread: 8' >>" YAML, "in the lab: chat.inbound-thread");
    edit_type(world, "echo 'a: b' >>" YAML, "!username");
    edit_type(world, "sed -i 's/^JAVA/export JAVA/'" ENVIRONMENT, "in the lab: export JAVA_OPTS");

    edit_type(world, "echo 'b: [c]' >>" YAML, "line 11: the lab does not read YAML's `[`");
    edit_type(world, "echo 'b: &c d' > /tmp/new", "");
    edit_type(world, "cp /tmp/new" YAML, "does not read YAML's `&`");
    expect_fact(world, "config_problem", "", "none");
    edit_type(world, "nano /etc/hosts", "/opt/chat/application.yml, /etc/default/chat");
    plain_close(world);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(an_edit_waits_for_the_new_process),
                                       cmocka_unit_test(a_wrong_address_stops_the_start),
                                       cmocka_unit_test(a_broken_file_fails_every_start),
                                       cmocka_unit_test(the_other_addresses_count_too),
                                       cmocka_unit_test(saving_names_what_is_not_simulated)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
