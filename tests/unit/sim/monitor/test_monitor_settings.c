/*
 * Tests the settings that Prometheus and Alertmanager reject. The real error is logged, and a
 * running process keeps its previous settings.
 */
#include "tests/unit/fixtures/store_fixture.h"

static struct world *open_monitored_world(const char *settings)
{
    struct world *world = store_world("");
    char line[200];
    plain_say(world, "machine ops");
    snprintf(line, sizeof line, "add monitor prom on ops %s", settings);
    plain_say(world, line);
    plain_say(world, "alert down \"cache.up == 0\"");
    run_more_ms(world, 40000);
    return world;
}

static bool log_contains(struct world *world, const char *expected)
{
    static char lines[65536];
    struct text text = TEXT(lines);
    text_clear(&text);
    component_log_add(world, component_find(world, "prom"), &text, COMPONENT_LOG_LINES);
    return strstr(lines, expected) != NULL;
}

static bool is_up(struct world *world)
{
    return component_at(world, component_find(world, "prom"))->up != 0;
}

/* Returns the value that the running process uses, not the one in its file. */
static uint64_t effective_setting(struct world *world, const char *parameter)
{
    uint32_t id = component_find(world, "prom");
    return parameter_get(world, id, (unsigned)parameter_find(component_kind(world, id), parameter));
}

static void a_timeout_above_the_interval_is_refused(void **)
{
    struct world *world = open_monitored_world("");
    /* The timeout was not set explicitly, so it is shortened. */
    plain_say(world, "set prom scrape_interval=6s");
    run_more_ms(world, 100);
    assert_false(log_contains(world, "err="));
    plain_say(world, "set prom scrape_timeout=7s evaluation_interval=1m");
    run_more_ms(world, 100);
    assert_true(log_contains(world, "msg=\"Error reloading config\""));
    assert_true(log_contains(world, "global scrape timeout greater than scrape interval"));
    assert_int_equal(effective_setting(world, "scrape_timeout"), 10 * SECOND_NS);
    assert_int_equal(effective_setting(world, "evaluation_interval"), 15 * SECOND_NS);
    int64_t scrapes = plain_metric(world, "prom.scrapes");
    run_more_ms(world, 12000);
    assert_true(plain_metric(world, "prom.scrapes") > scrapes); /* Scraping continues. */
    plain_say(world, "set prom scrape_interval=7s");            /* The whole file is valid again. */
    assert_int_equal(effective_setting(world, "scrape_timeout"), 7 * SECOND_NS);
    assert_int_equal(effective_setting(world, "evaluation_interval"), 60 * SECOND_NS);
    plain_close(world);
}

/* Two settings in one command are validated together. */
static void a_command_is_validated_only_after_all_its_settings(void **)
{
    struct world *world = open_monitored_world("scrape_interval=20s scrape_timeout=10s");
    plain_say(world, "set prom scrape_interval=5s scrape_timeout=4s");
    run_more_ms(world, 100);
    assert_false(log_contains(world, "err="));
    assert_int_equal(effective_setting(world, "scrape_interval"), 5 * SECOND_NS);
    assert_int_equal(effective_setting(world, "scrape_timeout"), 4 * SECOND_NS);
    plain_close(world);
}

static void prometheus_does_not_start_with_invalid_settings(void **)
{
    struct world *world = open_monitored_world("scrape_interval=5s scrape_timeout=10s");
    assert_false(is_up(world));
    assert_true(log_contains(world, "msg=\"Error loading config (--config.file=prometheus.yml)\""));
    plain_say(world, "set prom scrape_timeout=5s");
    plain_say(world, "start prom");
    run_more_ms(world, 20000);
    assert_true(is_up(world));
    assert_true(plain_metric(world, "prom.scrapes") > 0);
    plain_close(world);
}

static void alertmanager_rejects_its_settings_independently(void **)
{
    static const struct {
        const char *setting, *error;
    } rows[] = {
        {"repeat_interval=0s", "repeat_interval cannot be zero"},
        {"repeat_interval=1h group_by=name,alertname,name", "duplicated label \\\"name\\\""},
        {"group_by=...,name", "cannot have wildcard group_by (`...`) and other"},
    };
    struct world *world = open_monitored_world("group_wait=0s");
    for (unsigned i = 0; i < sizeof rows / sizeof *rows; i++) {
        char line[100];
        snprintf(line, sizeof line, "set prom %s", rows[i].setting);
        plain_say(world, line);
        run_more_ms(world, 100);
        assert_true(log_contains(world, rows[i].error));
    }
    assert_true(is_up(world));
    plain_say(world, "kill cache");
    run_more_ms(world, 60000);
    same(world, "prom.pages", 1); /* It uses its previous settings. */
    plain_say(world, "restart prom");
    run_more_ms(world, 1000);
    assert_true(is_up(world));
    assert_int_equal(effective_setting(world, "repeat_interval"), 4 * 3600 * SECOND_NS);
    plain_close(world);
    world = open_monitored_world("group_wait=0s repeat_interval=0s");
    plain_say(world, "kill cache");
    run_more_ms(world, 60000);
    same(world, "prom.firing", 1);
    same(world, "prom.pages", 0); /* Alertmanager is not running, so no page is sent. */
    plain_close(world);
}

/* As without a group_by line: the second alert waits for group_interval. */
static void an_empty_group_by_makes_one_group(void **)
{
    struct world *world = open_monitored_world("group_by=\"\" group_wait=5s group_interval=2min");
    plain_say(world, "alert full \"redis-1.up == 0\"");
    plain_say(world, "kill cache");
    run_more_ms(world, 45000);
    same(world, "prom.pages", 1);
    plain_say(world, "power-cut redis-1");
    run_more_ms(world, 60000);
    same(world, "prom.firing", 2);
    same(world, "prom.pages", 1);
    run_more_ms(world, 60000);
    same(world, "prom.pages", 2);
    plain_close(world);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_timeout_above_the_interval_is_refused),
        cmocka_unit_test(a_command_is_validated_only_after_all_its_settings),
        cmocka_unit_test(prometheus_does_not_start_with_invalid_settings),
        cmocka_unit_test(alertmanager_rejects_its_settings_independently),
        cmocka_unit_test(an_empty_group_by_makes_one_group),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
