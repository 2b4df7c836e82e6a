/* Plays every lesson once, and checks its numbers, pictures and explanations on the way.
 *
 * A copy whose components and variants have names that sound like metrics must then give the same
 * styles and verdicts, because no screen may take a meaning from a name that a user chose. */
/* Tier: ci, exhaustive, slow, cost=20. */
#include "tests/unit/fixtures/fix_fixture.h"
#include "tests/unit/fixtures/lesson_renaming.h"
#include "tests/unit/fixtures/number_checks.h"
#include "tests/unit/fixtures/picture_checks.h"
#include "tests/unit/fixtures/section_gaps.h"
#include "tests/unit/fixtures/why_checks.h"

#include "lab/modes/lesson/steps/charts.h"

/* The checks of pictures and of lost writes apply to the lessons up to this one. */
enum { LAST_LESSON_WITH_PICTURE = 18 };

static void describe_result(struct text *out, struct lab *lab)
{
    static struct frame_context frame;
    const struct model *model = &lab->model;
    flow_stage(&frame, model);
    for (uint32_t i = 0; i < flow_question_count(model); i++) {
        if (!flow_asks(model, i))
            continue;
        struct running_count tally = flow_tally(&frame, i);
        text_printf(out, "question %u: verdict %d, known %d, style %d, total %d\n", i,
                    (int)flow_judge(model, i, flow_of(model)->guesses[i][0].number), tally.known,
                    (int)tally.style, flow_counts_total(flow_question_at(model, i)));
    }
}

static void describe_trial(struct text *out, struct lab *lab)
{
    const struct fix_table *table = table_of(lab);
    const struct trial *trial = fix_selected(&lab->model);
    assert_true(trial_has_result(trial));
    text_printf(out, "fix: state %d, variant %u, frozen at %" PRIu64 "\n", (int)trial->state,
                trial->shown_variant,
                trial->recordings[trial->shown_variant].snapshot->current.now_ns);
    for (uint32_t i = 0; i < table->column_count; i++)
        text_printf(out, "column %u: state %d, met %d, failing %d\n", i,
                    (int)trial->measurements[i].state, trial->measurements[i].met,
                    trial->measurements[i].failing);
}

/* Plays every question with a wrong guess, and then the unchanged row of Fix. */
static void describe_lesson(struct text *out, struct lab *lab, uint32_t index)
{
    const struct flow *flow = flow_of(&lab->model);
    open_lesson_at_guess(lab, index);
    assert_non_null(flow->lesson);
    for (int i = 0; i < 100 && flow->step < STEP_VARY; i++) {
        if (flow_open_question(&lab->model)) {
            guess_wrong(lab);
            continue;
        }
        if (flow->step == STEP_WATCH) {
            flow_finish(&lab->model);
            pass_all(lab);
            assert_true(flow->ended);
            assert_string_equal(lab->model.message, "");
            describe_result(out, lab);
        }
        flow_next(&lab->model);
    }
    assert_int_equal(flow->step, STEP_VARY);
    describe_trial(out, lab);
}

static bool is_same_when_renamed(struct lab *lab, const char *original)
{
    char renamed[4096] = "";
    const struct lesson *lesson = flow_of(&lab->model)->lesson;
    struct folder folder = copy_renamed(lesson);
    assert_int_equal(setenv("OUTAGE_DATA", folder.root, 1), 0);
    struct lab *copy = page_open(LANGUAGE_EN, 80, 24);
    assert_int_equal(home_of(&copy->model)->lesson_count, 1);
    describe_lesson(&TEXT(renamed), copy, 0);
    close_lab(copy);
    close_renamed(&folder);
    assert_int_equal(use_shipped_lessons(NULL), 0);
    bool same = strcmp(original, renamed) == 0;
    if (!same)
        print_message("%s:\n%srenamed:\n%s", lesson->id, original, renamed);
    return same;
}

static void assert_picture_matches_why(struct lab *lab)
{
    static const struct {
        uint32_t lesson, act;
        const char *shown, *hidden;
    } cases[] = {
        {5, 3, "now a replica", "only here"},     {6, 3, "CLUSTERDOWN", "in the last second"},
        {9, 2, "NOT ACCEPTING", "SATURATED"},     {11, 2, "6 of 6 received", " lost  "},
        {15, 3, " 0 finished/s", " 0 queries/s"}, {17, 1, "180 wiped", "180 lost"},
        {20, 1, "other updates", NULL},           {21, 2, "retry B", "─ card ─"},
        {22, 2, "× old value", "× request"},      {24, 2, "select orders", "1 select"}};
    const struct flow *flow = flow_of(&lab->model);
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        if (cases[i].lesson != flow->lesson->number)
            continue;
        assert_true(cases[i].act <= flow_acts(&lab->model));
        if (cases[i].act != flow->act + 1)
            continue;
        assert_shows(lab, cases[i].shown);
        if (cases[i].hidden)
            assert_hides(lab, cases[i].hidden);
    }
}

static void check_guess(struct lab *lab, struct offscreen *guess_sketch)
{
    assert_lesson_numbers_agree(lab);
    run_to(lab, lab->model.drive.halt_ns / 2 / MS_NS);
    check_at_all_sizes(lab, check_guess_picture);
    draw_offscreen(guess_sketch, lab);
}

static void check_result(struct lab *lab, const struct offscreen *guess_sketch)
{
    static struct offscreen result_sketch;
    const struct flow *flow = flow_of(&lab->model);
    assert_lesson_numbers_agree(lab);
    check_at_all_sizes(lab, check_why_picture);
    draw_offscreen(&result_sketch, lab);
    /* In `view: waits` the delays are the answer, so the Guess step draws different boxes. */
    if (current_frame(lab)->picture != &picture_waits &&
        has_moved_box(guess_sketch, &result_sketch))
        fail_msg("%s, act %u: a box has moved since Guess", flow->lesson->id, flow->act + 1);
    offscreen_release(&result_sketch);
}

/* Failures are counted, so that one run lists all of them. */
static unsigned watch_failures;

static void check_watch_layout(struct lab *lab)
{
    static const int sizes[][2] = {{120, 30}, {120, 40}};
    const int columns = lab->canvas.columns, rows = lab->canvas.rows;
    const enum language original = lab->model.language;

    for (size_t i = 0; i < LANGUAGES * sizeof sizes / sizeof *sizes; i++) {
        const enum language language = (enum language)(i % LANGUAGES);
        struct lesson_chart chart;
        model_set_language(&lab->model, language);
        page_resize(lab, sizes[i / LANGUAGES][0], sizes[i / LANGUAGES][1]);
        watch_failures += find_panel_rows(lab).rows && !has_section_gaps(lab);
        if (!lesson_chart_choose_for_watch(&chart, current_frame(lab)))
            continue;

        char title[PANEL_LABEL_BYTES] = "";
        text_add(&TEXT(title), chart.chart.label.in[language]);
        /* A long code listing and its question can fill 30 rows. */
        const bool has_room = lab->canvas.large || !current_frame(lab)->picture->rows;
        if ((has_room && !shows(lab, title)) ||
            (chart.sides[0].metric && strcmp(title, chart.sides[0].metric->name) == 0)) {
            print_message("%s at %d rows: the card \"%s\" is missing or has no plain title\n",
                          flow_of(&lab->model)->lesson->id, lab->canvas.rows, title);
            print_screen(lab);
            watch_failures++;
        }
    }
    model_set_language(&lab->model, original);
    page_resize(lab, columns, rows);
}

/* Plays the open act from Guess to Why, and appends its result to `description`. */
static void check_act(struct text *description, struct lab *lab)
{
    static struct offscreen guess_sketch;
    const struct flow *flow = flow_of(&lab->model);
    const bool has_picture = flow->lesson->number <= LAST_LESSON_WITH_PICTURE;
    if (has_picture)
        check_guess(lab, &guess_sketch);
    while (flow_open_question(&lab->model))
        guess_wrong(lab);
    pass(lab, 3 * FRAME_NS);
    check_watch_layout(lab);
    if (has_picture)
        assert_lesson_numbers_agree(lab);
    to_its_end(lab);
    assert_string_equal(lab->model.message, "");
    describe_result(description, lab);
    if (has_picture)
        check_result(lab, &guess_sketch);
    offscreen_release(&guess_sketch);

    press(lab, KEY_CODE_ENTER);
    pass_all(lab);
    assert_int_equal(flow->step, STEP_EXPLAIN);
    if (has_picture)
        assert_lesson_numbers_agree(lab);
    set_size(lab, 120, 40);
    assert_picture_matches_why(lab);
    assert_complete_at_every_size(lab);
}

/* Appends the same text as describe_lesson(). */
static void check_lesson(struct text *description, struct lab *lab)
{
    unsigned offer_count = 0;
    for (uint32_t act = 0; act < flow_acts(&lab->model); act++) {
        check_act(description, lab);
        if (values_are_available(&lab->model) && offer_count++ == 0)
            assert_original_values_repeat_the_result(lab);
        press(lab, KEY_CODE_ENTER);
    }
    assert_true(offer_count > 0);
    assert_int_equal(flow_of(&lab->model)->step, STEP_VARY);
    check_numbers_at_all_sizes(lab);
    describe_trial(description, lab);
}

static void every_lesson_plays_through_and_renaming_changes_no_verdict(void **)
{
    struct lab *home_lab = open_lab(LANGUAGE_EN);
    const struct home *home = home_of(&home_lab->model);
    unsigned mismatches = 0;
    assert_true(home->lesson_count >= 30);
    for (uint32_t i = 0; i < home->lesson_count; i++) {
        if (!is_lesson_tested(home->lessons[i]->number))
            continue;
        char description[4096] = "";
        struct lab *lab = lab_in_lesson(home->lessons[i]->number);
        check_lesson(&TEXT(description), lab);
        mismatches += !is_same_when_renamed(lab, description);
        close_lab(lab);
    }
    close_lab(home_lab);
    assert_int_equal(mismatches, 0);
    assert_int_equal(watch_failures, 0);
    assert_int_equal(first_page_failures, 0);
    assert_true(losses_seen > 0 || !is_lesson_tested(1));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(every_lesson_plays_through_and_renaming_changes_no_verdict)};
    return cmocka_run_group_tests(tests, NULL, canvas_close);
}
