/*
 * Runs every Fix option of every built-in lesson, and draws each row at several sizes. The same
 * table is then used to check --plain and tests/modes/lesson_fixes/fixes.tsv, so that no change is
 * simulated twice.
 */
/* Tier: ci, exhaustive, slow, cost=20. */
#include <ctype.h>

#include "lab/app/view/live_layout.h"
#include "lab/app/view/page.h"
#include "lab/course/lesson/reading.h"
#include "lab/modes/lesson/plain/lines.h"
#include "tests/unit/fixtures/fix_fixture.h"
#include "tests/unit/fixtures/play_plain.h"

#define WORD_BUDGET 150

/* All problems are listed before the test fails, because most of them are in the lesson files. */
static unsigned problem_count;

static void report_problem(struct lab *lab, const char *problem, const char *text)
{
    print_message("%s, row %u, %dx%d, %s: %s: %s\n", flow_of(&lab->model)->lesson->id,
                  fix_of(&lab->model)->selected, lab->canvas.columns, lab->canvas.rows,
                  tr(lab->model.language, "en", "ko"), problem, text);
    problem_count++;
}

/* The screen's text without blanks, so that a sentence is found wherever it wraps. */
struct screen_text {
    char packed[16384];
    unsigned word_count;
};

static void add_packed(struct text *out, const char *text)
{
    for (; *text; text++)
        if (*text != ' ' && *text != '\n')
            text_add_char(out, *text);
}

/* A word is a run of characters with a letter or a digit, as `outage check` counts them. */
static void read_screen(struct screen_text *screen, const struct canvas *canvas)
{
    struct text packed = TEXT_CLEARED(screen->packed);
    screen->word_count = 0;
    for (int row = 0; row < canvas->rows; row++) {
        char line[1024];
        bool is_word_counted = false;
        canvas_row(canvas, row, line, sizeof line);
        add_packed(&packed, line);
        /* The budget is for what authors write, so it omits the cards and their line of events. */
        if (canvas_spot_at(canvas, row, canvas->columns / 2).kind == SPOT_TIME ||
            canvas_spot_at(canvas, row + 2, canvas->columns / 2).kind == SPOT_TIME)
            continue;
        for (const char *at = line; *at; at++) {
            bool is_alphanumeric = (unsigned char)*at < 0x80 && isalnum((unsigned char)*at);
            screen->word_count += is_alphanumeric && !is_word_counted;
            is_word_counted = *at != ' ' && (is_word_counted || is_alphanumeric);
        }
    }
}

static void check_text_visible(struct lab *lab, const struct screen_text *screen,
                               const char *styled)
{
    char plain[4096], packed[4096] = "";
    ui_unstyled(plain, sizeof plain, styled);
    add_packed(&TEXT(packed), plain);
    if (!strstr(screen->packed, packed))
        report_problem(lab, "cut", plain);
}

/* The budget is for what authors write, so it omits the figures of the other rows. */
static void check_word_budget(struct lab *lab)
{
    static struct screen_text screen;
    struct fix_table *table = table_of(lab);
    enum trial_state states[sizeof table->trials / sizeof *table->trials];
    for (uint32_t i = 1; i < table->trial_count; i++) {
        states[i] = table->trials[i].state;
        if (i != fix_of(&lab->model)->selected)
            table->trials[i].state = TRIAL_UNTRIED;
    }
    view_render(&lab->model, &lab->canvas);
    for (uint32_t i = 1; i < table->trial_count; i++)
        table->trials[i].state = states[i];
    read_screen(&screen, &lab->canvas);
    if (screen.word_count > WORD_BUDGET)
        report_problem(lab, "too many words", GROUPED(screen.word_count));
}

/* Until a fix has run, "No change" has no target. It is as tall as the first option, at `row`. */
static int count_untargeted_rows(struct lab *lab, int row)
{
    if (!fix_is_choosing(fix_of(&lab->model)))
        return 0;
    return 1 + spot_is(canvas_spot_at(&lab->canvas, row + 1, lab->canvas.columns / 2),
                       choice_list_make_spot(1));
}

/* The cards, the table and the button are found by their click targets. */
static void check_gaps(struct lab *lab)
{
    static const struct {
        enum spot_kind kind;
        int heading_rows; /* The section has at most this many rows above its first target. */
        const char *name;
    } sections[] = {{SPOT_TIME, 2, "cards"}, {SPOT_CHOICE, 1, "table"}, {SPOT_KEY, 0, "button"}};
    const struct canvas *canvas = &lab->canvas;
    const struct rect body = page_center_body(page_body(canvas));
    int top = body.row;
    while (!canvas_is_blank(canvas, top, 0))
        top++;

    /* The first blank row must end the caption, so each section needs another one. */
    for (size_t i = 0; i < sizeof sections / sizeof *sections; i++) {
        int row = top;
        while (row < canvas->rows &&
               canvas_spot_at(canvas, row, body.column + 1).kind != sections[i].kind)
            row++;
        if (row == canvas->rows && sections[i].kind == SPOT_TIME)
            continue;
        int gap = row - 1 - sections[i].heading_rows;
        if (sections[i].kind == SPOT_CHOICE)
            gap -= count_untargeted_rows(lab, row);
        gap += sections[i].kind == SPOT_TIME && !canvas_is_blank(canvas, gap, 0);
        if (row == canvas->rows || gap <= top || !canvas_is_blank(canvas, gap, 0))
            report_problem(lab, "no gap above", sections[i].name);
        top = row;
    }
}

/* A small terminal has no room for every gap, but the table still stands apart. */
static void check_table_gap(struct lab *lab)
{
    const struct canvas *canvas = &lab->canvas;
    int row = 2;
    while (row < canvas->rows &&
           canvas_spot_at(canvas, row, canvas->columns / 2).kind != SPOT_CHOICE)
        row++;
    if (!canvas_is_blank(canvas, row - 2 - count_untargeted_rows(lab, row), 0))
        report_problem(lab, "no gap above", "table");
}

static void check_screen(struct lab *lab)
{
    static struct screen_text screen;
    const struct model *model = &lab->model;
    const struct trial *trial = fix_selected(model);
    char goal[4096] = "", reason[4096] = "";
    page_assert_nothing_cut(lab);
    read_screen(&screen, &lab->canvas);
    fix_add_goal(&TEXT(goal), model);
    fix_add_reason(&TEXT(reason), model, trial);
    check_text_visible(lab, &screen, goal);
    check_text_visible(lab, &screen, reason);
    check_text_visible(lab, &screen, fix_config_text(model, &trial->change));
    check_text_visible(lab, &screen, fix_label(model, &trial->change).text);
    if (!lab->canvas.phone)
        check_text_visible(lab, &screen, fix_cost(model, trial).text);
    if (!lab->canvas.phone && lab->canvas.rows >= LIVE_GAP_ROWS)
        check_gaps(lab);
    else if (!lab->canvas.phone && lab->canvas.rows > ROWS_NEEDED)
        check_table_gap(lab);
    if (lab->canvas.large && model->language == LANGUAGE_EN)
        check_word_budget(lab);
}

static void check_at_every_size(struct lab *lab)
{
    static const int sizes[][2] = {
        {PHONE_COLUMNS, PHONE_ROWS}, {80, 23}, {80, 24}, {120, 30}, {120, 40}};
    for (int language = 0; language < LANGUAGES; language++) {
        model_set_language(&lab->model, (enum language) !lab->model.language);
        for (size_t i = 0; i < sizeof sizes / sizeof *sizes; i++) {
            page_resize(lab, sizes[i][0], sizes[i][1]);
            check_screen(lab);
        }
    }
}

static bool meets_every_goal(const struct fix_table *table, const struct trial *trial)
{
    for (uint32_t i = 0; i < table->column_count; i++)
        if (table->columns[i].condition && !trial->measurements[i].met)
            return false;
    return true;
}

/* A row that fails must show a missed goal, a cheat or a shortcut, and one that passes must have
 * none. Every placeholder in its `why` must have a value. */
static void assert_explained(struct lab *lab)
{
    const struct fix_table *table = table_of(lab);
    const struct trial *trial = fix_selected(&lab->model);
    char commentary[4096] = "";
    bool misses_goal = !meets_every_goal(table, trial);
    fix_commentary(&TEXT(commentary), &lab->model, table, trial);
    if (!trial_has_result(trial) || trial->error.id ||
        (misses_goal || trial->cheat.reason || trial->shortcut != SHORTCUT_NONE) !=
            (trial->state == TRIAL_FAILED) ||
        strpbrk(commentary, "{?"))
        fail_msg("%s, row %u: %s", flow_of(&lab->model)->lesson->id, fix_of(&lab->model)->selected,
                 commentary);
}

/* Each row's picture is frozen at the same time as the "No change" row, unless its run ends
 * earlier. */
static void assert_frozen_at_baseline_time(struct lab *lab)
{
    const struct trial *trial = fix_selected(&lab->model), *unchanged = table_of(lab)->trials;
    uint32_t variant = table_shown_variant(table_of(lab), trial);
    uint64_t moment_ns = unchanged->recordings[variant].snapshot->current.now_ns;
    assert_true(moment_ns > 0);
    assert_int_equal(selected_row_snapshot(lab)->now_ns,
                     trial->now_ns < moment_ns ? trial->now_ns : moment_ns);
}

/* Omits only the replay, which prints the events and does not affect the verdict. */
static void check_plain_option(struct lab *lab, uint32_t option)
{
    FILE *out = stdout;
    stdout = fopen("/dev/null", "w");
    plain_fix_handle_line(&lab->model, GROUPED(option));
    fclose(stdout);
    stdout = out;
    if (fix_run_stored_commands(&lab->model) != &table_of(lab)->trials[option])
        report_problem(lab, "--plain judges another row than option", GROUPED(option));
}

/* Tries every option after every other option. Then plays one option in full, whose replay must
 * end with the figures of its row. */
static void check_plain(struct lab *lab)
{
    const struct fix_table *table = table_of(lab);
    const struct trial *first = &table->trials[1];
    struct trial replayed = {0};
    plain_take_over(&lab->model);
    for (uint32_t before = 1; before <= table->option_count; before++)
        for (uint32_t after = before; after <= table->option_count; after++) {
            check_plain_option(lab, after);
            check_plain_option(lab, before);
        }
    ASSERT_PLAIN_PRINTS(lab, "1\n\n", first->state == TRIAL_PASSED ? "\nPassed.\n" : "\nFailed.\n");
    trial_evaluate(&replayed, table, lab->model.session);
    for (uint32_t i = 0; i < table->column_count; i++)
        if (replayed.measurements[i].value.number != first->measurements[i].value.number)
            report_problem(lab, "the replay differs", table->columns[i].metric.path);
}

/* An `expect` does not affect the verdict, so it is read from the replay. */
static void check_row_expectations(struct lab *lab)
{
    free(play_plain(lab, "\n"));
    assert_true(session_expectations(lab->model.session) > 0);
    for (uint32_t i = 0; i < session_expectations(lab->model.session); i++)
        if (!session_expectation(lab->model.session, i)->held)
            report_problem(lab, "an expect fails", flow_of(&lab->model)->changes[0]);
}

/* Runs the open lesson's rows of fixes.tsv, and returns their count.  `total` counts all rows. */
static unsigned check_listed_fixes(struct lab *lab, unsigned *total)
{
    struct flow *flow = flow_of(&lab->model);
    const struct block *world = lesson_script_fence(flow_text(&lab->model), STEP_VARY, 0);
    char *file = reading_file(OUTAGE_SOURCE_DIR "/tests/modes/lesson_fixes/fixes.tsv", NULL,
                              &(struct error){0});
    unsigned count = *total = 0;
    for (char *rest = file, *line; (line = strsep(&rest, "\n")) != NULL;) {
        const char *lesson = strsep(&line, "\t"), *expected = strsep(&line, "\t");
        *total += lesson[0] && lesson[0] != '#';
        if (strcmp(lesson, flow->lesson->id) != 0)
            continue;
        bool has_expect = line && strstr(line, " expect ");
        for (flow->change_count = 0; line && strcmp(line, "-") != 0; flow->change_count++) {
            assert_true(flow->change_count < CHANGES_MAX);
            text_add(&TEXT(flow->changes[flow->change_count]), strsep(&line, ";"));
        }
        const struct trial *row = fix_run_stored_commands(&lab->model);
        assert_explained(lab);
        const char *verdict = row->state == TRIAL_PASSED ? "passes" : "fails";
        if (row->state == TRIAL_FAILED && row->cheat.reason && strcmp(expected, "cheats") == 0)
            verdict = "cheats";
        if (row->shortcut != SHORTCUT_NONE && !row->cheat.reason &&
            meets_every_goal(table_of(lab), row))
            verdict = row->shortcut == SHORTCUT_MEASUREMENT ? "hides" : "skips";
        if (strcmp(expected, verdict) != 0)
            report_problem(lab, "fixes.tsv disagrees",
                           fix_change_list(&lab->model, &row->change).text);
        if (has_expect ||
            (row->state == TRIAL_PASSED && world && strstr(world->words, "\nexpect ")))
            check_row_expectations(lab);
        count++;
    }
    free(file);
    return count;
}

enum { FIRST, SECOND, SECOND_LAST, LAST, POSITIONS };

static void count_passing_positions(unsigned passes[POSITIONS], const struct fix_table *table)
{
    const uint32_t rows[POSITIONS] = {1, 2, table->option_count - 1, table->option_count};
    for (int i = 0; i < POSITIONS; i++)
        passes[i] += table->trials[rows[i]].state == TRIAL_PASSED;
}

/* About two options in five pass, and no position may be far from that. */
static void assert_position_predicts_nothing(const unsigned passes[POSITIONS], unsigned lessons)
{
    print_message("Passes in %u lessons: first %u, second %u, second last %u, last %u\n", lessons,
                  passes[FIRST], passes[SECOND], passes[SECOND_LAST], passes[LAST]);
    for (int i = 0; i < POSITIONS; i++)
        assert_in_range(100 * passes[i] / lessons, 25, 55);
}

static void every_option_runs_and_the_solution_passes(void **)
{
    struct lab *lab = open_lab(LANGUAGE_EN);
    unsigned passes[POSITIONS] = {0}, tested = 0, listed_fixes = 0, total_listed_fixes = 0;
    assert_true(home_of(&lab->model)->lesson_count >= 18);
    for (uint32_t lesson = 0; lesson < home_of(&lab->model)->lesson_count; lesson++) {
        if (!is_lesson_tested(home_of(&lab->model)->lessons[lesson]->number))
            continue;
        skip_to_fix(lab, lesson);
        assert_int_equal(fix_selected(&lab->model)->state, TRIAL_FAILED);
        assert_in_range(table_of(lab)->option_count, 2, FIX_MAX_NUMBERED);
        check_at_every_size(lab);
        for (uint32_t option = 1; option <= table_of(lab)->option_count; option++) {
            run_option(lab, option);
            assert_explained(lab);
            assert_frozen_at_baseline_time(lab);
            check_at_every_size(lab);
        }
        count_passing_positions(passes, table_of(lab));
        tested++;
        do
            type(lab, "h");
        while (fix_of(&lab->model)->is_hint_open);
        assert_true(table_recommends(table_of(lab), fix_selected(&lab->model)));
        check_at_every_size(lab);
        check_plain(lab);
        listed_fixes += check_listed_fixes(lab, &total_listed_fixes);
        model_home(&lab->model);
    }
    if (tested == home_of(&lab->model)->lesson_count) {
        assert_position_predicts_nothing(passes, tested);
        assert_int_equal(listed_fixes, total_listed_fixes);
    }
    close_lab(lab);
    assert_int_equal(problem_count, 0);
}

static void plain_mode_tries_an_option_without_the_previous_one(void **)
{
    struct lab *lab = open_lab(LANGUAGE_EN);
    ASSERT_PLAIN_PRINTS(lab, "3\n]\na\n\n\na\n\n1\n\n4\n\n2\n\n", "6/7 Fix",
                        "Changes: at 20.6s set redis-1 fsync=800ms\nPassed.",
                        "Changes: set cache appendfsync=no\nFailed.",
                        "Changes: at 20.6s set redis-1 fsync=300ms\nPassed.");
    close_lab(lab);
}

static void a_fallback_does_not_replace_a_dead_redis(void **)
{
    struct lab *lab = open_lab(LANGUAGE_EN);
    ASSERT_PLAIN_PRINTS(lab,
                        "12\n]\na\n\na\n\nset chat-1 calls_optional=yes calls_timeout=200ms\n"
                        "set chat-2 calls_optional=yes calls_timeout=200ms\n\n",
                        "Failed.", "succeeded without their data");
    close_lab(lab);
}

static void ongoing_downtime_is_shown_as_a_lower_bound(void **)
{
    struct lab *lab = open_fix(18, 80, 24);
    assert_row(lab, "No change", "over 60 s");
    close_lab(lab);
}

static void a_dead_redis_does_not_extend_a_failed_downtime(void **)
{
    struct lab *lab = open_fix(12, 80, 24);
    assert_row(lab, "No change", "over 30 s");
    assert_shows(lab, "× 870");
    close_lab(lab);
}

static void a_small_terminal_keeps_the_boxes_of_a_low_picture(void **)
{
    for (uint32_t lesson = 1; lesson <= 3; lesson++) {
        struct lab *lab = open_fix(lesson, 80, 24);
        assert_row(lab, "disk ─", "╮");
        close_lab(lab);
    }
}

static void the_picture_names_its_scenario(void **)
{
    struct lab *lab = open_fix(14, 80, 24);
    assert_shows(lab, "Slow database");
    run_option(lab, 1); /* Without a wait, only the false alarm fails. */
    assert_shows(lab, "Harmless burst");
    assert_hides(lab, "Slow database");
    close_lab(lab);
}

/* Lesson 1 has a script of its own in Vary, and a `worst-moment` only in Watch. */
static void the_no_change_row_matches_the_watch_step(void **)
{
    assert_no_change_agrees_with_watch();
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(every_option_runs_and_the_solution_passes),
        cmocka_unit_test(plain_mode_tries_an_option_without_the_previous_one),
        cmocka_unit_test(a_fallback_does_not_replace_a_dead_redis),
        cmocka_unit_test(ongoing_downtime_is_shown_as_a_lower_bound),
        cmocka_unit_test(a_dead_redis_does_not_extend_a_failed_downtime),
        cmocka_unit_test(a_small_terminal_keeps_the_boxes_of_a_low_picture),
        cmocka_unit_test(the_picture_names_its_scenario),
        cmocka_unit_test(the_no_change_row_matches_the_watch_step),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
