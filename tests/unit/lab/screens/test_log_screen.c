/* The screen of a log: leaders, replicas in sync, and readers that are gone. */
#include "tests/unit/fixtures/lab_fixture.h"

static const char script[] =
    "seed 13\nnetwork latency=0.5ms\nmachine shop-1\nmachine work-1\nmachine work-2\n"
    "machine kafka-1\nmachine kafka-2\nmachine kafka-3\n"
    "add kafka k1 on kafka-1 partitions=6 replication.factor=3\n"
    "add kafka k2 on kafka-2 join=k1\nadd kafka k3 on kafka-3 join=k1\n"
    "add client orders on shop-1 to=k1,k2,k3 op=produce rate=200/s arrival=constant\n"
    "add worker mail-1 on work-1 from=k1,k2,k3 group=mail commit=after work=1ms\n"
    "add worker mail-2 on work-2 from=k1,k2,k3 group=mail commit=after work=1ms\n";

static void it_shows_who_leads_and_who_reads(void **state)
{
    (void)state;
    struct lab *lab = open_lab(LANGUAGE_KO);
    assert_true(model_open_script(&lab->model, "log.lab", script, sizeof script - 1));
    model_show(&lab->model, PLACE_WORLD);
    assert_true(model_command(&lab->model, "run 10s"));
    pass_all(lab);
    type(lab, "w");
    assert_shows(lab, "k1 2개 이끔   k2 2개 이끔   k3 2개 이끔");
    assert_shows(lab, "k1 k2 k3");
    assert_true(model_command(&lab->model, "kill k3"));
    assert_true(model_command(&lab->model, "kill mail-2"));
    assert_true(model_command(&lab->model, "run 15s"));
    pass_all(lab);
    assert_shows(lab, "x k3 꺼짐");
    assert_shows(lab, "k1 전 k3    k1 k2 x");
    assert_shows(lab, "x mail-2");
    assert_shows(lab, "mail 그룹의 LAG");
    assert_shows(lab, "min.insync.replicas=1");
    close_lab(lab);
}

/* Only 45 s without a heartbeat count; then the other worker reads on. */
static void it_says_how_long_nobody_reads(void **state)
{
    (void)state;
    struct lab *lab = open_lab(LANGUAGE_EN);
    assert_true(model_open_script(&lab->model, "log.lab", script, sizeof script - 1));
    model_show(&lab->model, PLACE_WORLD);
    assert_true(model_command(&lab->model, "run 10s"));
    pass_all(lab);
    select_part(lab, "k2");
    press(lab, KEY_CODE_ENTER);
    assert_int_equal(lab->model.screen, PLACE_PARTITIONS);
    assert_hides(lab, "is away");
    assert_true(model_command(&lab->model, "kill mail-2"));
    assert_true(model_command(&lab->model, "run 20s"));
    pass_all(lab);
    assert_shows(lab, "mail-2 is away. Its group waits 2");
    assert_shows(lab, "mail-1 has time. Why does it not help?");
    assert_true(model_command(&lab->model, "kill mail-1"));
    assert_true(model_command(&lab->model, "run 1s"));
    pass_all(lab);
    assert_shows(lab, "Nobody else is in the group");
    press(lab, KEY_CODE_TAB);
    assert_string_equal(lab->model.selected, "k3");
    press(lab, KEY_CODE_TAB);
    assert_string_equal(lab->model.selected, "mail-1");
    type(lab, "1"); /* start mail-1 */
    assert_true(model_command(&lab->model, "run 60s"));
    pass_all(lab);
    assert_hides(lab, "is away");
    press(lab, KEY_CODE_ENTER);
    assert_int_equal(lab->model.screen, PLACE_PART);
    close_lab(lab);
}

/* More partitions than rows: they scroll. */
static void many_partitions_scroll(void **state)
{
    (void)state;
    char many[sizeof script + 10];
    const char *six = strstr(script, "partitions=6");
    snprintf(many, sizeof many, "%.*spartitions=30%s", (int)(six - script), script, six + 12);
    struct lab *lab = open_lab(LANGUAGE_EN);
    assert_true(model_open_script(&lab->model, "log.lab", many, strlen(many)));
    model_show(&lab->model, PLACE_WORLD);
    assert_true(model_command(&lab->model, "run 10s"));
    pass_all(lab);
    select_part(lab, "k1");
    press(lab, KEY_CODE_ENTER);
    assert_shows(lab, "    0  k1");
    assert_hides(lab, "   29  k");
    for (int i = 0; i < 30; i++)
        press(lab, KEY_CODE_DOWN);
    assert_shows(lab, "   29  k");
    assert_hides(lab, "    0  k1");
    close_lab(lab);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(it_shows_who_leads_and_who_reads),
        cmocka_unit_test(it_says_how_long_nobody_reads),
        cmocka_unit_test(many_partitions_scroll),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
