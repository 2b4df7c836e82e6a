/* Tests the Kafka screen: partition leaders, in-sync replicas and consumers that have stopped. */
#include "tests/unit/fixtures/inspector_fixture.h"

static const char script[] =
    "seed 13\nnetwork latency=0.5ms\nmachine shop-1\nmachine work-1\nmachine work-2\n"
    "machine kafka-1\nmachine kafka-2\nmachine kafka-3\n"
    "add kafka k1 on kafka-1 partitions=6 replication.factor=3\n"
    "add kafka k2 on kafka-2 join=k1\nadd kafka k3 on kafka-3 join=k1\n"
    "add client orders on shop-1 to=k1,k2,k3 op=produce rate=200/s arrival=constant\n"
    "add worker mail-1 on work-1 from=k1,k2,k3 group=mail commit=after work=1ms\n"
    "add worker mail-2 on work-2 from=k1,k2,k3 group=mail commit=after work=1ms\n";

static void the_screen_shows_leaders_and_consumers(void **)
{
    struct lab *lab = open_script(LANGUAGE_KO, script);
    run(lab, "run 10s");
    inspect(lab, "k1", INSPECT_PARTITIONS);
    assert_shows(lab, "k1 리더 2개   k2 리더 2개   k3 리더 2개");
    assert_shows(lab, "k1 k2 k3");
    run(lab, "kill k3");
    run(lab, "kill mail-2");
    run(lab, "run 15s");
    assert_shows(lab, "k3 다운");
    assert_shows(lab, "k1 (이전 k3)");
    assert_shows(lab, "k1 k2 ×k3");
    assert_shows(lab, "× mail-2");
    assert_shows(lab, "컨슈머 그룹 mail의 lag은");
    assert_shows(lab, "아직 충분합니다(min.insync.replicas=1)");
    close_lab(lab);
}

/* A consumer is removed only after 45 s without a heartbeat, and then the other worker takes
 * over. */
static void the_screen_shows_how_long_partitions_go_unconsumed(void **)
{
    struct lab *lab = open_script(LANGUAGE_EN, script);
    run(lab, "run 10s");
    inspect(lab, "k2", INSPECT_PARTITIONS);
    assert_hides(lab, "has stopped");
    run(lab, "kill mail-2");
    run(lab, "run 20s");
    assert_shows(lab, "mail-2 has stopped, but it keeps its partitions until the rebalance in 2");

    run(lab, "kill mail-1");
    run(lab, "run 1s");
    assert_shows(lab, "The group has no running consumers.");
    press(lab, KEY_CODE_TAB);
    assert_string_equal(lab->model.selected, "mail-1");
    type(lab, "r");
    run(lab, "run 60s");
    assert_hides(lab, "has stopped");
    assert_hides(lab, "no running consumers");
    assert_tab(lab, INSPECT_PARTITIONS);
    close_lab(lab);
}

/* The list scrolls if there are more partitions than rows. */
static void many_partitions_scroll(void **)
{
    char large_script[sizeof script + 10];
    const char *setting = strstr(script, "partitions=6");
    snprintf(large_script, sizeof large_script, "%.*spartitions=30%s", (int)(setting - script),
             script, setting + 12);
    struct lab *lab = open_script(LANGUAGE_EN, large_script);
    run(lab, "run 10s");
    inspect(lab, "k1", INSPECT_PARTITIONS);
    assert_shows(lab, " 0    k1");
    assert_hides(lab, " 29    k");
    for (int i = 0; i < 30; i++)
        press(lab, KEY_CODE_DOWN);
    assert_shows(lab, " 29    k");
    assert_hides(lab, " 0    k1");
    close_lab(lab);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_screen_shows_leaders_and_consumers),
        cmocka_unit_test(the_screen_shows_how_long_partitions_go_unconsumed),
        cmocka_unit_test(many_partitions_scroll),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
