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
    } does[6];
    double told[6];
    double end_s;
};

#define QUICK                                                                                      \
    "scrape_interval=200ms evaluation_interval=200ms group_wait=2s group_interval=5s "             \
    "repeat_interval=12s"
#define DOWN "kill s0"
#define UP   "start s0"

static const struct story stories[] = {
    {"alarm.am.group.1", QUICK, {{0, DOWN}, {3, UP}}, {2.2, -7.4}, 40},
    {"alarm.am.group.1", QUICK, {{0, DOWN}, {1, UP}}, {0}, 40},
    {"alarm.am.flap.1",
     QUICK,
     {{0, DOWN}, {3, UP}, {5, DOWN}, {34, UP}},
     {2.2, 17.5, 32.9, -37.7},
     50},
    {"alarm.am.flap.1",
     QUICK,
     {{0, DOWN}, {3, UP}, {8, DOWN}, {13, UP}, {50, DOWN}},
     {2.2, -7.5, 12.5, -17.6, 52.6},
     60},
    {"alarm.am.repeat.1", QUICK, {{0, DOWN}}, {2.3, 17.5, 32.7, 47.7}, 50},
    {"alarm.am.silence.1",
     QUICK,
     {{0, DOWN}, {0, "silence down for 9s"}, {28, UP}},
     {12.5, 27.6, -32.9},
     40},
    {"alarm.am.silence.1", QUICK, {{0, DOWN}, {0, "silence down for 9s"}, {5, UP}}, {0}, 40},
    /* A rule's silence outlasts the removal of the rule. */
    {"alarm.am.silence.1",
     QUICK,
     {{0, DOWN}, {1, "silence down for 1h"}, {5, "remove down"}},
     {0},
     60},
    {"alarm.am.defaults.1",
     "scrape_interval=500ms evaluation_interval=500ms",
     {{0, DOWN}, {35, "kill s1"}},
     {30, 330.4},
     340},
};

static void alertmanager_notifies_on_its_ticks(void **unused)
{
    (void)unused;
    for (unsigned i = 0; i < sizeof stories / sizeof stories[0]; i++) {
        const struct story *story = &stories[i];
        struct world *world = open_some(7, 2, story->monitor);
        unsigned told = 0;
        plain_say(world, "alert down \"up == 0\"");
        plain_run_ms(world, 1000);
        begin(world);
        for (unsigned k = 0; k < 6 && story->does[k].line != NULL; k++) {
            until(world, story->does[k].at_s);
            plain_say(world, story->does[k].line);
        }
        until(world, story->end_s);
        for (; told < 6 && story->told[told] != 0; told++) {
            double at_s = told < said_count ? said[told].at_s : 0;
            double due_s = story->told[told] < 0 ? -story->told[told] : story->told[told];
            bool over = told < said_count && said[told].what == TRACE_RESOLVED;
            double within_s = 0.7 + due_s / 50; /* Each real tick was a few ms late. */
            if (at_s < due_s - within_s || at_s > due_s + within_s ||
                over != (story->told[told] < 0))
                fail_msg("%s (%u): message %u at %.2f s, not %.2f", story->id, i, told, at_s,
                         story->told[told]);
        }
        if (said_count != told)
            fail_msg("%s (%u): %u messages, not %u", story->id, i, said_count, told);
        close_servers(world);
    }
}

/* The alert storm of "alarm.am.group.1": one message covers all alerts, and a late alert waits
 * for the next message. */
static void an_alert_storm_produces_one_message(void **unused)
{
    (void)unused;
    struct world *world = open_servers(8, QUICK);
    plain_say(world, "alert down \"up == 0\"");
    plain_run_ms(world, 1000);
    begin(world);
    all(world, "kill");
    plain_say(world, "start s0");
    until(world, 3);
    plain_say(world, "kill s0");
    until(world, 8);
    assert_int_equal(said_count, 2);
    assert_int_equal(said[0].firing, SERVERS - 1);
    assert_int_equal(said[1].firing, SERVERS);
    same(world, "prom.pages", 2);
    same(world, "down.pages", 2);
    close_servers(world);
}

/* Alertmanager also sends a message when one alert of a group resolves while others fire, and
 * its status is then firing (template.Data). Only a message in which all alerts are resolved is
 * not a page. */
static void a_message_is_a_page_while_any_of_its_alerts_fires(void **unused)
{
    (void)unused;
    struct world *world = open_some(13, 3, QUICK " repeat_interval=1h");
    plain_say(world, "alert down \"up == 0\"");
    plain_run_ms(world, 1000);
    begin(world);
    plain_say(world, "kill s0");
    plain_say(world, "kill s1");
    until(world, 4);
    plain_say(world, "start s0");
    until(world, 14);
    assert_int_equal(said_count, 2);
    assert_int_equal(said[1].what, TRACE_PAGED);
    assert_int_equal(said[1].firing, 1);
    same(world, "down.pages", 2);
    plain_say(world, "start s1");
    until(world, 24);
    assert_int_equal(said_count, 3);
    assert_int_equal(said[2].what, TRACE_RESOLVED);
    same(world, "down.pages", 2);
    same(world, "prom.pages", 2);
    close_servers(world);
}

/* "alarm.am.repeat.1": if repeat_interval is an exact multiple of group_interval, a repeat comes
 * on either that tick or the next. */
static void an_exact_repeat_interval_falls_on_either_tick(void **unused)
{
    (void)unused;
    struct world *world = open_some(9, 2, QUICK " repeat_interval=10s");
    unsigned ten = 0, fifteen = 0;
    plain_say(world, "alert down \"up == 0\"");
    plain_run_ms(world, 1000);
    begin(world);
    plain_say(world, "kill s0");
    until(world, 300);
    for (unsigned i = 1; i < said_count; i++) {
        double gap_s = said[i].at_s - said[i - 1].at_s;
        ten += gap_s > 9.9 && gap_s < 10.1;
        fifteen += gap_s > 14.9 && gap_s < 15.1;
    }
    assert_int_equal(ten + fifteen, said_count - 1);
    assert_true(ten > 0 && fifteen > 0);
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
