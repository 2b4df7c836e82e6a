/* Checks that a level's replay names each failover, on a tiny system whose three tiers fail over.
 */
/* Tier: first, design. */
#include "tests/unit/fixtures/page_fixture.h"
#include "tests/unit/fixtures/small_data_fixture.h"

static const char brief[] =
    "---\nid: " PATH_BRIEF_ID "\ntitle: Small\nbudget: 900 USD\n---\n"
    "## brief\n\nKeep the site up.\n\n## trials\n\n"
    "```lab change fix \"Fix\"\nsay \"It adds a database replica.\"\nask \"Where?\"\n```\n"
    "```lab change other \"Other\"\nsay \"It does nothing.\"\n```\n"
    "```lab level \"Crash\"\nstory \"A host fails.\"\ngoal \"Stay up.\"\nbudget 900 USD\n"
    "offer fix other\nsolution fix\ntrap other\nlesson \"Add replicas.\"\n```\n"
    "```lab trial \"Power cut\"\nat 2s power-cut one\nrun 16s\nneed \"Served\" users.acked > "
    "0\n```\n";

static const char world[] =
    "machine phones\nmachine one\nmachine two\n"
    "add store redis on one\n"
    "add store redis-2 on two replicaof=redis\n"
    "add sentinel s1 on two watch=redis quorum=1 down-after-milliseconds=6000\n"
    "add mysql db on one\n"
    "add server web on two\n"
    "add balancer lb-2 on two to=web program=nginx\n"
    "add balancer lb on one to=web program=nginx standby=lb-2\n"
    "add client users on phones to=lb op=http rate=5/s timeout=1s\n";

static const char replica[] = "if fix: add mysql db-2 on two replicaof=db read_only=yes\n"
                              "if fix: add endpoint writer on two to=db failover_after=10s\n";

static int use_three_tiers(void **state)
{
    char template[sizeof world + sizeof replica] = "";
    assert_int_equal(use_no_lessons(state), 0);
    text_printf(&TEXT(template), "%s%s", world, replica);
    small_levels_write_file("en.md", brief);
    small_levels_write_file("ko.md", brief);
    small_levels_write_file("world.template", template);
    small_levels_write_file("world.lab", world);
    return 0;
}

static struct lab *play_design(const char *changes)
{
    struct lab *lab = page_open(LANGUAGE_EN, 120, 40);
    open_stored_level(lab);
    toggle_changes(lab, changes);
    assert_true(run_design(lab));
    return lab;
}

static void three_failovers_share_a_label_on_a_narrow_screen(void **)
{
    struct lab *lab = play_design("fix");
    assert_shows(lab, "✓ nginx failover   ✓ Redis failover   ✓ MySQL failover");
    page_resize(lab, 80, 24);
    assert_shows(lab, "✓ nginx, Redis, MySQL failover");
    page_resize(lab, 40, 44);
    assert_shows(lab, "✓ nginx/Redis/MySQL failover");
    close_lab(lab);
}

static void only_the_failovers_that_have_happened_are_named(void **)
{
    struct lab *lab = play_design("other");
    page_resize(lab, 80, 24);
    assert_shows(lab, "✓ nginx failover");
    assert_shows(lab, "✓ Redis failover");
    assert_hides(lab, "MySQL failover");

    lab->model.screen->seek(&lab->model, 7 * SECOND_NS);
    assert_shows(lab, "✓ nginx failover");
    assert_hides(lab, "Redis failover");
    close_lab(lab);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(three_failovers_share_a_label_on_a_narrow_screen),
        cmocka_unit_test(only_the_failovers_that_have_happened_are_named)};
    return cmocka_run_group_tests(tests, use_three_tiers, remove_small_data);
}
