/*
 * Tests the pictures that show where a write is when a fault happens, for MySQL's commits and
 * Redis's files.
 */
#include "tests/unit/fixtures/explore_picture.h"
#include "tests/unit/fixtures/page_fixture.h"

static const char shop[] =
    "network latency=0.5ms\nmachine app-1\nmachine db-1\nmachine db-2\nadd mysql db on db-1\n"
    "add client orders on app-1 to=db op=insert rate=100/s arrival=constant timeout=1min";
#define RELAXED "set db innodb_flush_log_at_trx_commit=2\n"
#define SEMI_SYNC                                                                                  \
    "set db rpl_semi_sync_source_enabled=on rpl_semi_sync_source_timeout=3000\n"                   \
    "add mysql copy on db-2 replicaof=db\n"

/* In a narrow picture, each storage layer is a row, and the mark is on the row below its layer. */
static void expect_commit_mark_below(const char *layer)
{
    draw_picture(38, 6);
    const char *row = strstr(shown.text, layer);
    assert_non_null(row);
    row = strchr(row, '\n') + 1;
    assert_ptr_equal(strstr(shown.text, "COMMIT returns here"), row + strspn(row, " "));
    draw_picture_at_all_sizes();
    assert_text_count(1, "COMMIT returns here");
}

static void the_mark_is_on_the_last_layer_that_commit_waits_for(void **)
{
    static const char *const cases[][2] = {{RELAXED, "page cache"},
                                           {"", "disk"},
                                           {SEMI_SYNC, "replica"},
                                           {RELAXED SEMI_SYNC, "replica"},
                                           {"add mysql copy on db-2 replicaof=db", "disk"}};
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        open_run("commits", shop, cases[i][0]);
        run_until(2500);
        expect_commit_mark_below(cases[i][1]);
    }
}

static void a_power_cut_loses_the_page_cache_unless_a_replica_has_it(void **)
{
    open_run("commits", shop, RELAXED "at 2.9s power-cut db-1");
    run_until(3500);
    draw_picture_at_all_sizes();
    int64_t unsynced = read_metric("orders.lost");
    assert_in_range(unsynced, 80, 100);
    expect_number("%s lost", unsynced);

    open_run("commits", shop, RELAXED SEMI_SYNC "at 2.9s power-cut db-1");
    run_until(3500);
    draw_picture_at_all_sizes();
    assert_text_count(0, "lost");
    expect_number("%s wiped", unsynced);
    expect_number("%s orders", read_metric("orders.acked") - unsynced);
    expect_number("%s orders", read_metric("orders.acked"));
}

static void a_destroyed_host_loses_what_only_its_disk_had(void **)
{
    open_run("commits", shop, "at 2.9s destroy db-1");
    run_until(3500);
    draw_picture_at_all_sizes();
    expect_text("DEAD");
    expect_number("%s lost", read_metric("orders.acked"));
    assert_text_count(0, "safe");

    open_run("commits", shop, SEMI_SYNC "at 2s cut db-1 db-2\nat 7s destroy db-1");
    run_until(4500);
    draw_picture_at_all_sizes();
    expect_text("COMMIT waiting 2 s");
    run_until(6500);
    expect_commit_mark_below("disk");
    expect_text("semi-sync OFF");
    expect_number("%s only here", read_metric("db.at_risk_disk"));
    run_until(7500);
    draw_picture_at_all_sizes();
    expect_number("%s lost", read_metric("orders.lost"));
    expect_number("%s orders", read_metric("orders.acked") - read_metric("orders.lost"));
}

static struct lab *open_first_question(uint32_t lesson)
{
    struct lab *lab = page_open(LANGUAGE_EN, 120, 40);
    page_open_lesson(lab, lesson);
    type(lab, "]");
    return lab;
}

static void show_result(struct lab *lab)
{
    type(lab, "1");
    press(lab, KEY_CODE_ENTER);
    press(lab, KEY_CODE_ENTER);
    pass_all(lab);
    assert_shows(lab, "See why");
}

static void the_disk_shows_its_writes_when_the_question_counts_them(void **)
{
    struct lab *lab = open_first_question(2);
    assert_hides(lab, "MB written");
    show_result(lab);
    assert_shows(lab, " 370 MB  ");
    assert_shows(lab, " 369 MB  ");
    assert_shows(lab, " written ─╯");
    close_lab(lab);
}

static void the_page_cache_is_kept_after_a_kill_that_loses_nothing(void **)
{
    struct lab *lab = open_first_question(3);
    show_result(lab);
    assert_shows(lab, "DOWN");
    assert_shows(lab, "1,926 kept");
    assert_hides(lab, "at risk");
    close_lab(lab);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_mark_is_on_the_last_layer_that_commit_waits_for),
        cmocka_unit_test(a_power_cut_loses_the_page_cache_unless_a_replica_has_it),
        cmocka_unit_test(a_destroyed_host_loses_what_only_its_disk_had),
        cmocka_unit_test(the_disk_shows_its_writes_when_the_question_counts_them),
        cmocka_unit_test(the_page_cache_is_kept_after_a_kill_that_loses_nothing),
    };
    return cmocka_run_group_tests(tests, NULL, close_run);
}
