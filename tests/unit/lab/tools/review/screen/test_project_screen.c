/* Tests that opening a project's folder lists its findings, and that a finding can be replayed. */
/* Tier: ci, import, review. */
#include "tests/unit/fixtures/host_fixture.h"
#include "tests/unit/fixtures/import_fixture.h"

static void finish_work(struct lab *lab)
{
    while (update_work(&lab->model))
        ;
}

static void test_a_finding_is_listed_and_replayed(void **)
{
    char compose[64];
    struct lab *lab = open_lab(LANGUAGE_EN);
    struct model *model = &lab->model;
    model->slices = true;
    assert_non_null(mkdtemp(folder));
    write_file("compose.yaml", "services:\n  sessions:\n    image: redis:7\n");
    assert_true(open_item(model, folder, 0));
    assert_shows(lab, "Simulating faults.");
    press(lab, KEY_CODE_ESCAPE);
    assert_shows(lab, "The search is paused.");
    press(lab, KEY_CODE_ENTER);
    finish_work(lab);
    const struct review *review = project_view_of(model)->review;
    assert_true(review->finding_count > 0);
    assert_shows(lab, review->findings[0].title);
    assert_shows(lab, "compose.yaml:");
    assert_shows(lab, "This review checks timeouts");

    press(lab, KEY_CODE_ENTER);
    finish_work(lab);
    assert_ptr_equal(model->screen, PLACE_WORLD);
    assert_string_equal(model->selected, "sessions");
    assert_true(model->drive.playing);
    assert_in_range(now_ns(lab), REVIEW_FAULT_AT_NS - 3 * SECOND_NS, REVIEW_FAULT_AT_NS - 1);
    type(lab, "F");
    assert_shows(lab, review->findings[0].title);
    press(lab, KEY_CODE_ESCAPE);
    assert_string_equal(model->script, review->world);

    snprintf(compose, sizeof compose, "%s/compose.yaml", folder);
    assert_true(open_item(model, compose, 0));
    assert_null(project_view_of(model)->review);
    assert_shows(lab, "sessions");
    close_lab(lab);
    assert_int_equal(unlink(compose), 0);
    assert_int_equal(rmdir(folder), 0);
}

static void a_replay_ends_on_the_count_of_its_finding(void **)
{
    struct lab *lab = open_lab(LANGUAGE_EN);
    struct model *model = &lab->model;
    assert_true(open_item(model, OUTAGE_SOURCE_DIR "/tests/review/shop", 0));
    const struct review_counts counts = project_view_of(model)->review->findings[0].counts;
    assert_true(counts.failed > 0 && counts.unrelated_failed > 0);
    assert_shows(lab, "Impact at 200 requests/s");
    press(lab, KEY_CODE_ENTER);
    finish_work(lab);
    run_frames(lab, counts.end_ns);
    assert_false(model->drive.playing);
    assert_int_equal(model->look.status.impact.failed, counts.impact.failed);
    type(lab, " ");
    run_frames(lab, SECOND_NS);
    assert_true(now_ns(lab) > counts.end_ns);
    close_lab(lab);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_a_finding_is_listed_and_replayed),
                                       cmocka_unit_test(a_replay_ends_on_the_count_of_its_finding)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
