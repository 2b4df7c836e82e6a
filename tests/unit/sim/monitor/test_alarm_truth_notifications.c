/*
 * Tests when notifications are sent and what they contain, against measurements of Alertmanager
 * 0.25 (tests/truth).
 */
#include "tests/unit/fixtures/pages_fixture.h"

/* The timed commands for s0 and the expected notification times in seconds, positive for firing
 * (+2.2) and negative for resolved (-7.4). */
struct story {
    const char *id;
    const char *monitor;
    struct {
        double at_s;
        const char *line;
    } commands[6];
    double expected_s[6];
    double end_s;
};

#define FAST_SETTINGS                                                                              \
    "scrape_interval=200ms evaluation_interval=200ms group_wait=2s group_interval=5s "             \
    "repeat_interval=12s"
#define DOWN "kill s0"
#define UP   "start s0"

static const struct story scenarios[] = {
    {"alarm.am.group.1", FAST_SETTINGS, {{0, DOWN}, {3, UP}}, {2.2, -7.4}, 40},
    {"alarm.am.group.1", FAST_SETTINGS, {{0, DOWN}, {1, UP}}, {0}, 40},
    {"alarm.am.flap.1",
     FAST_SETTINGS,
     {{0, DOWN}, {3, UP}, {5, DOWN}, {34, UP}},
     {2.2, 17.5, 32.9, -37.7},
     50},
    {"alarm.am.flap.1",
     FAST_SETTINGS,
     {{0, DOWN}, {3, UP}, {8, DOWN}, {13, UP}, {50, DOWN}},
     {2.2, -7.5, 12.5, -17.6, 52.6},
     60},
    {"alarm.am.repeat.1", FAST_SETTINGS, {{0, DOWN}}, {2.3, 17.5, 32.7, 47.7}, 50},
    {"alarm.am.silence.1",
     FAST_SETTINGS,
     {{0, DOWN}, {0, "silence down for 9s"}, {28, UP}},
     {12.5, 27.6, -32.9},
     40},
    {"alarm.am.silence.1",
     FAST_SETTINGS,
     {{0, DOWN}, {0, "silence down for 9s"}, {5, UP}},
     {0},
     40},
    /* A rule's silence outlasts the removal of the rule. */
    {"alarm.am.silence.1",
     FAST_SETTINGS,
     {{0, DOWN}, {1, "silence down for 1h"}, {5, "remove down"}},
     {0},
     60},
    {"alarm.am.defaults.1",
     "scrape_interval=500ms evaluation_interval=500ms",
     {{0, DOWN}, {35, "kill s1"}},
     {30, 330.4},
     340},
};

static void alertmanager_notifies_on_its_ticks(void **)
{
    for (unsigned i = 0; i < sizeof scenarios / sizeof scenarios[0]; i++) {
        const struct story *scenario = &scenarios[i];
        struct world *world = open_monitored_servers(7, 2, scenario->monitor);
        unsigned count = 0;
        plain_say(world, "alert down \"up == 0\"");
        plain_run_ms(world, 1000);
        start_measuring(world);
        for (unsigned k = 0; k < 6 && scenario->commands[k].line != NULL; k++) {
            run_until_seconds(world, scenario->commands[k].at_s);
            plain_say(world, scenario->commands[k].line);
        }
        run_until_seconds(world, scenario->end_s);
        for (; count < 6 && scenario->expected_s[count] != 0; count++) {
            double at_s = count < notification_count ? notifications[count].at_s : 0;
            double due_s = scenario->expected_s[count] < 0 ? -scenario->expected_s[count]
                                                           : scenario->expected_s[count];
            bool is_resolved =
                count < notification_count && notifications[count].type == TRACE_RESOLVED;
            double tolerance_s = 0.7 + due_s / 50; /* Each real tick was a few ms late. */
            if (at_s < due_s - tolerance_s || at_s > due_s + tolerance_s ||
                is_resolved != (scenario->expected_s[count] < 0))
                fail_msg("%s (%u): message %u at %.2f s, not %.2f", scenario->id, i, count, at_s,
                         scenario->expected_s[count]);
        }
        if (notification_count != count)
            fail_msg("%s (%u): %u messages, not %u", scenario->id, i, notification_count, count);
        close_servers(world);
    }
}

/* The alert storm of "alarm.am.group.1": one message covers all alerts, and a late alert waits
 * for the next message. */
static void an_alert_storm_produces_one_message(void **)
{
    struct world *world = open_servers(8, FAST_SETTINGS);
    plain_say(world, "alert down \"up == 0\"");
    plain_run_ms(world, 1000);
    start_measuring(world);
    apply_to_all_servers(world, "kill");
    plain_say(world, "start s0");
    run_until_seconds(world, 3);
    plain_say(world, "kill s0");
    run_until_seconds(world, 8);
    assert_int_equal(notification_count, 2);
    assert_int_equal(notifications[0].firing, SERVERS - 1);
    assert_int_equal(notifications[1].firing, SERVERS);
    same(world, "prom.pages", 2);
    same(world, "down.pages", 2);
    close_servers(world);
}

/* Alertmanager also sends a message when one alert of a group resolves while others fire, and
 * its status is then firing (template.Data). Only a message in which all alerts are resolved is
 * not a page. */
static void a_message_is_a_page_while_any_of_its_alerts_fires(void **)
{
    struct world *world = open_monitored_servers(13, 3, FAST_SETTINGS " repeat_interval=1h");
    plain_say(world, "alert down \"up == 0\"");
    plain_run_ms(world, 1000);
    start_measuring(world);
    plain_say(world, "kill s0");
    plain_say(world, "kill s1");
    run_until_seconds(world, 4);
    plain_say(world, "start s0");
    run_until_seconds(world, 14);
    assert_int_equal(notification_count, 2);
    assert_int_equal(notifications[1].type, TRACE_PAGED);
    assert_int_equal(notifications[1].firing, 1);
    same(world, "down.pages", 2);
    plain_say(world, "start s1");
    run_until_seconds(world, 24);
    assert_int_equal(notification_count, 3);
    assert_int_equal(notifications[2].type, TRACE_RESOLVED);
    same(world, "down.pages", 2);
    same(world, "prom.pages", 2);
    close_servers(world);
}

/* "alarm.am.repeat.1": if repeat_interval is an exact multiple of group_interval, a repeat comes
 * on either that tick or the next. */
static void an_exact_repeat_interval_falls_on_either_tick(void **)
{
    struct world *world = open_monitored_servers(9, 2, FAST_SETTINGS " repeat_interval=10s");
    unsigned gaps_of_10s = 0, gaps_of_15s = 0;
    plain_say(world, "alert down \"up == 0\"");
    plain_run_ms(world, 1000);
    start_measuring(world);
    plain_say(world, "kill s0");
    run_until_seconds(world, 300);
    for (unsigned i = 1; i < notification_count; i++) {
        double gap_s = notifications[i].at_s - notifications[i - 1].at_s;
        gaps_of_10s += gap_s > 9.9 && gap_s < 10.1;
        gaps_of_15s += gap_s > 14.9 && gap_s < 15.1;
    }
    assert_int_equal(gaps_of_10s + gaps_of_15s, notification_count - 1);
    assert_true(gaps_of_10s > 0 && gaps_of_15s > 0);
    close_servers(world);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(alertmanager_notifies_on_its_ticks),
        cmocka_unit_test(an_alert_storm_produces_one_message),
        cmocka_unit_test(a_message_is_a_page_while_any_of_its_alerts_fires),
        cmocka_unit_test(an_exact_repeat_interval_falls_on_either_tick),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
