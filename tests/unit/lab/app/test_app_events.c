/* Tests the key that skips to the next event, and the event list. */
#include "tests/unit/fixtures/lab_fixture.h"
#include "lab/app/commands/command.h"

static struct lab *open_world(enum language language, const char *file)
{
    struct lab *lab = open_lab(language);
    type(lab, "s");
    sandbox_read(sandbox_of(&lab->model)); /* The screen lists only some of the worlds. */
    while (!strstr(sandbox_of(&lab->model)->worlds[sandbox_of(&lab->model)->cursor].path, file)) {
        uint32_t before = sandbox_of(&lab->model)->cursor;
        press(lab, KEY_CODE_DOWN);
        assert_int_not_equal(sandbox_of(&lab->model)->cursor, before);
    }
    press(lab, KEY_CODE_ENTER);
    assert_int_equal(lab->model.screen, PLACE_WORLD);
    drive_play(&lab->model, false);
    assert_true(canvas_resize(&lab->canvas, 60, 200));
    return lab;
}

/* Runs to the next event and returns it. */
static const struct news *next_event(struct lab *lab)
{
    type(lab, ".");
    pass_all(lab);
    assert_true(lab->model.news_count > 0);
    const struct news *event = &lab->model.news[lab->model.news_count - 1];
    assert_int_equal(event->time_ns, now_ns(lab));
    return event;
}

/* Steps through a failover, in which the Sentinels agree and then the replica becomes the
 * master. */
static void next_event_stops_at_the_failover(void **)
{
    struct lab *lab = open_world(LANGUAGE_EN, "redis-sentinel");
    assert_true(model_command(&lab->model, "run 10s"));
    pass_all(lab);
    assert_true(model_command(&lab->model, "power-cut redis-1"));
    const struct news *event = next_event(lab);
    assert_int_equal(event->what, TRACE_ODOWN);
    assert_string_equal(event->whom, "red");
    assert_true(now_ns(lab) > 15 * SECOND_NS);
    assert_shows(lab, "odown");
    event = next_event(lab);
    assert_int_equal(event->what, TRACE_PROMOTED);
    assert_string_equal(event->who, "blue");
    assert_shows(lab, "blue: ");
    model_set_language(&lab->model, LANGUAGE_KO);
    assert_shows(lab, "odown");
    assert_shows(lab, "승격");
    close_lab(lab);
}

/* Every listed event has text in both languages with the same names, and an unlisted event has
 * no roles. */
static void each_listed_event_has_a_description(void **)
{
    for (unsigned type = TRACE_NONE + 1; type < TRACE_COUNT; type++) {
        unsigned roles = trace_roles(type);
        char descriptions[LANGUAGES][160];
        for (unsigned language = 0; language < LANGUAGES; language++) {
            struct text text = TEXT(descriptions[language]);
            text_clear(&text);
            trace_event_add(&text, type, "redis-1", (enum language)language);
            assert_int_equal(descriptions[language][0] != 0, (roles & TRACE_IS_LISTED) != 0);
        }
        assert_true((roles & TRACE_IS_LISTED) || roles == 0);
        assert_int_equal(strstr(descriptions[LANGUAGE_EN], "redis-1") != NULL,
                         strstr(descriptions[LANGUAGE_KO], "redis-1") != NULL);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(next_event_stops_at_the_failover),
        cmocka_unit_test(each_listed_event_has_a_description),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
