/* Tests that the menus' servers and workers behave like Spring apps as backends come and go. */
/* Tier: ci, building. */
#include "tests/unit/fixtures/build_fixture.h"

#include "lab/world_edit/catalog/catalog.h"

static void assert_value(struct session *session, const char *name, const char *key,
                         const char *value)
{
    char actual[200] = "";
    setting_append(&TEXT(actual), world_of(session), component_find(world_of(session), name), key);
    if (strcmp(actual, value) != 0)
        fail_msg("%s has %s=%s instead of %s after:\n%s", name, key, actual, value, step_log);
}

static void fail_on_warning(void *, const struct warning *warning)
{
    fail_msg("%s after:\n%s", warning->text, step_log);
}

static void assert_script_has_no_warning(const char *script)
{
    struct session_options options = {.output.warning = fail_on_warning};
    struct error error;
    struct session *session = session_open(script, strlen(script), &options, &error);
    assert_non_null(session);
    assert_int_not_equal(session_build(session), SESSION_FAILED);
    assert_true(session_line(session, "run 1ms", &error));
    session_close(session);
}

/* Neither the commands of the plans nor the saved file may cause a warning. */
static void assert_no_warning(struct session *session)
{
    char *file = world_writer_write(session, 0, true);
    assert_null(strstr(file, "unset"));
    assert_script_has_no_warning(file);
    assert_script_has_no_warning(step_log);
    free(file);
}

static struct session *open_empty_sandbox(void)
{
    step_log[0] = 0;
    return open_built_session("");
}

static bool plan_mitigation(struct session *session, const char *id, const char *chosen)
{
    plan_begin(&plan, world_of(session));
    return change_plan(&plan, catalog_find(id), component_find(world_of(session), chosen));
}

static void mitigate(struct session *session, const char *id, const char *chosen)
{
    assert_true(plan_mitigation(session, id, chosen));
    execute_plan(session);
}

static void the_order_does_not_matter(void **)
{
    static const enum addition_id parts[] = {ADD_WEB, ADD_CACHE, ADD_MYSQL};
    for (unsigned order = 0; order < 6; order++) {
        struct session *session = open_empty_sandbox();
        for (unsigned i = 0; i < 3; i++)
            add(session, parts[(order + i * (1 + order / 3)) % 3], "");
        add(session, ADD_SECOND_SERVER, "web");
        assert_value(session, "web", "redis_client", "lettuce");
        assert_value(session, "web", "open-in-view", "yes");
        assert_value(session, "web-2", "redis_client", "lettuce");
        assert_no_warning(session);
        type(session, "set web-2 cache_error_handler=yes redis_timeout=1s");
        take_out(session, order % 2 ? "cache" : "db");
        take_out(session, order % 2 ? "db" : "cache");
        assert_value(session, "web-2", "cache_error_handler", "no");
        assert_value(session, "web-2", "redis_timeout", "default");
        assert_no_warning(session);
        add(session, ADD_CACHE, "web");
        assert_value(session, "web-2", "redis_client", "lettuce");
        assert_file_builds_the_same(session);
        session_close(session);
    }
}

static void the_users_own_settings_are_kept(void **)
{
    struct session *session = open_empty_sandbox();
    add(session, ADD_WEB, "");
    type(session, "set web spring.data.redis.client-type=jedis open-in-view=no");
    for (unsigned round = 0; round < 2; round++) {
        add(session, ADD_MYSQL, "web");
        add(session, ADD_CACHE, "web");
        assert_value(session, "web", "redis_client", "pool");
        assert_value(session, "web", "open-in-view", "no");
        take_out(session, "cache");
        take_out(session, "db");
    }
    session_close(session);
}

static void a_second_server_copies_the_settings_of_the_first(void **)
{
    struct session *session = open_built_session(
        "machine a\nadd store r on a\nadd server web on a calls=r\nadd client c on a to=web\n");
    add(session, ADD_SECOND_SERVER, "web");
    assert_value(session, "web-2", "redis_client", "pool");
    session_close(session);
}

static void a_read_replica_or_an_event_loop_rules_out_open_in_view(void **)
{
    for (unsigned scenario = 0; scenario < 4; scenario++) {
        struct session *session = open_empty_sandbox();
        add(session, scenario == 1 ? ADD_MYSQL : ADD_WEB, "");
        if (scenario >= 2)
            type(session, scenario == 2 ? "set web stack=netty" : "set web stack=webflux");
        add(session, scenario == 1 ? ADD_REPLICA : ADD_MYSQL, scenario == 1 ? "db" : "");
        if (scenario < 2) {
            add(session, scenario == 1 ? ADD_WEB : ADD_REPLICA, "db");
            type(session, "set web read_from=db-2");
            assert_no_warning(session);
        }
        assert_value(session, "web", "open-in-view", "no");
        session_close(session);
    }
}

static void an_added_chat_compresses_as_tomcat_does_with_browsers(void **)
{
    struct session *session = open_empty_sandbox();
    add(session, ADD_CHAT, "");
    assert_no_warning(session);
    type(session, "run 1s");
    assert_int_equal(figure(session, "people.connections"), 200);
    assert_in_range(figure(session, "chat.native_memory") / 200, 88000, 105000);
    session_close(session);
}

static void a_second_tier_takes_the_settings_with_the_calls(void **)
{
    struct session *session = open_empty_sandbox();
    add(session, ADD_WEB, "");
    add(session, ADD_MYSQL, "web");
    add(session, ADD_CACHE, "web");
    type(session, "set web cache_error_handler=yes");
    add(session, ADD_WEB, "web");
    assert_value(session, "api", "cache_error_handler", "yes");
    assert_value(session, "api", "redis_client", "lettuce");
    assert_value(session, "api", "open-in-view", "yes");
    assert_value(session, "api", "cache", "cache");
    assert_value(session, "web", "cache", "");
    assert_no_warning(session);
    session_close(session);
}

static void a_breaker_opens_when_the_second_tier_hangs(void **)
{
    struct session *session = open_empty_sandbox();
    add(session, ADD_WEB, "");
    add(session, ADD_WEB, "web");
    mitigate(session, "circuit-breaker", "web");
    assert_no_warning(session);
    type(session, "run 1s");
    type(session, "pause api");
    type(session, "run 4s");
    assert_in_range(figure(session, "web.threads_busy"), 0, 5);
    session_close(session);
}

static void the_redis_timeout_of_sessions_leaves_queries_alone(void **)
{
    struct session *session =
        open_built_session("machine a\nadd store cache on a\nadd mysql db on a\n"
                           "add server web on a stack=tomcat calls=db sessions=cache\n"
                           "add client c on a to=web rate=20/s\n");
    mitigate(session, "redis-timeout", "cache");
    assert_value(session, "web", "redis_timeout", "200ms");
    assert_value(session, "web", "calls_timeout", "default");
    session_close(session);
}

static void a_worker_is_a_spring_listener(void **)
{
    for (unsigned is_kafka = 0; is_kafka < 2; is_kafka++) {
        struct session *session = open_empty_sandbox();
        add(session, ADD_WEB, "");
        add(session, is_kafka ? ADD_KAFKA : ADD_QUEUE, "web");
        assert_no_warning(session);
        add(session, ADD_CACHE, "mail");
        assert_value(session, "mail", "redis_client", "lettuce");
        assert_value(session, "mail", "max-failures", "default");
        assert_value(session, "mail", is_kafka ? "commit" : "prefetch", is_kafka ? "batch" : "250");
        assert_value(session, "mail", "default-requeue-rejected", "yes");
        assert_no_warning(session);
        take_out(session, "cache");
        assert_no_warning(session);
        session_close(session);
    }
}

static void lettuce_misses_a_failover_until_it_is_mitigated(void **)
{
    for (unsigned is_fixed = 0; is_fixed < 2; is_fixed++) {
        struct session *session = open_empty_sandbox();
        add(session, ADD_WEB, "");
        assert_false(plan_mitigation(session, "redis-timeout", "web"));
        add(session, ADD_CACHE, "web");
        add(session, ADD_SENTINELS, "cache");
        mitigate(session, "redis-timeout", "cache");
        if (is_fixed)
            mitigate(session, "follow-failover", "cache");
        assert_no_warning(session);
        type(session, "set users rate=20/s");
        type(session, "run 2s");
        type(session, "power-cut redis-1");
        type(session, "run 20s");
        int64_t failed = figure(session, "users.failed");
        type(session, "run 5s");
        assert_int_equal(figure(session, "users.failed") == failed, is_fixed);
        session_close(session);
    }
}

static void set_accepts_spring_property_names(void **)
{
    struct session *session = open_empty_sandbox();
    add(session, ADD_WEB, "");
    add(session, ADD_KAFKA, "web");
    type(session, "set web spring.data.redis.lettuce.read-from=upstream "
                  "spring.data.redis.lettuce.cluster.refresh.period=30000 "
                  "spring.kafka.producer.properties.max.block.ms=500");
    type(session, "set mail spring.kafka.listener.ack-mode=RECORD "
                  "spring.kafka.listener.concurrency=6 spring.kafka.consumer.max-poll-records=7");
    assert_value(session, "web", "lettuce.read-from", "upstream");
    assert_value(session, "web", "cluster.refresh.period", "30s");
    assert_value(session, "web", "max.block.ms", "500");
    assert_value(session, "mail", "commit", "after");
    assert_value(session, "mail", "concurrency", "6");
    assert_value(session, "mail", "max.poll.records", "7");
    assert_file_builds_the_same(session);
    session_close(session);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_order_does_not_matter),
        cmocka_unit_test(the_users_own_settings_are_kept),
        cmocka_unit_test(a_second_server_copies_the_settings_of_the_first),
        cmocka_unit_test(a_read_replica_or_an_event_loop_rules_out_open_in_view),
        cmocka_unit_test(a_second_tier_takes_the_settings_with_the_calls),
        cmocka_unit_test(a_breaker_opens_when_the_second_tier_hangs),
        cmocka_unit_test(the_redis_timeout_of_sessions_leaves_queries_alone),
        cmocka_unit_test(a_worker_is_a_spring_listener),
        cmocka_unit_test(lettuce_misses_a_failover_until_it_is_mitigated),
        cmocka_unit_test(an_added_chat_compresses_as_tomcat_does_with_browsers),
        cmocka_unit_test(set_accepts_spring_property_names),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
