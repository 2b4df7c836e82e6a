/* Twins in the lab: keys and lines give the same, nothing hidden is told, every way out of it. */
/* Tier: ci, analysis, slow, cost=10. */
#include "tests/unit/fixtures/lab_fixture.h"
#include "lab/app/model/variants.h"

static void command(struct lab *lab, const char *line)
{
    type(lab, ":");
    type(lab, line);
    press(lab, KEY_CODE_ENTER);
    if (!lab->model.drive.playing)
        pass_all(lab);
}

static void resize(struct lab *lab, int rows, int columns)
{
    assert_true(canvas_resize(&lab->canvas, rows, columns));
    update_size(&lab->model, rows, columns);
}

static uint64_t digest(const struct lab *lab)
{
    return session_digest(lab->model.session);
}

static struct lab *open_at(enum language language, const char *run)
{
    struct lab *lab = open_lab(language);
    open_sandbox(lab);
    command(lab, run);
    return lab;
}

/* --- the key ---------------------------------------------------------------------------------- */

static void b_starts_a_comparison_and_edits_change_only_b(void **state)
{
    (void)state;
    struct lab *lab = open_at(LANGUAGE_EN, "run 2s");
    type(lab, "b");
    assert_shows(lab, "A and B are still identical.");
    command(lab, "b: set cache appendonly=yes");
    assert_shows(lab, "A  appendonly no");
    assert_shows(lab, "B  appendonly yes");
    command(lab, "b: set orders rate=500/s");
    assert_shows(lab, "B  appendonly yes, rate 500/s");
    type(lab, "a/replica");
    press(lab, KEY_CODE_ENTER);
    if (lab->model.screen != PLACE_WORLD)
        press(lab, KEY_CODE_ENTER);
    assert_int_equal(lab->model.twins.looks[1].part_count,
                     lab->model.twins.looks[0].part_count + 2);
    close_lab(lab);
}

static void a_wrong_change_forks_nothing(void **state)
{
    (void)state;
    struct lab *lab = open_at(LANGUAGE_EN, "run 2s"), *other = open_at(LANGUAGE_EN, "run 2s");
    type(lab, ":& set cache appendfsnyc=always");
    press(lab, KEY_CODE_ENTER);
    assert_shows(lab, "appendfsync");
    assert_false(session_forked(lab->model.session));
    press(lab, KEY_CODE_ESCAPE);
    command(lab, "run 1s");
    command(other, "run 1s");
    assert_int_equal(digest(lab), digest(other));
    close_lab(lab);
    close_lab(other);
}

/* --- keys and lines --------------------------------------------------------------------------- */

struct said {
    char line[LINE_BYTES];
    uint64_t time_ns;
};

static void note(struct lab *lab, struct said *said)
{
    snprintf(said->line, sizeof said->line, "%s", lab->model.last_command);
    said->time_ns = now_ns(lab);
}

/* As lines, at the same times. */
static void repeat(struct lab *lab, const struct said *said, unsigned count, uint64_t end_ns)
{
    for (unsigned i = 0; i <= count; i++) {
        char line[LINE_BYTES], *rest = line, *part;
        uint64_t time_ns = i < count ? said[i].time_ns : end_ns;
        if (time_ns > now_ns(lab)) {
            snprintf(line, sizeof line, "run %lluns", (unsigned long long)(time_ns - now_ns(lab)));
            command(lab, line);
        }
        memcpy(line, i < count ? said[i].line : "", i < count ? sizeof line : 1);
        while ((part = strsep(&rest, ";")) && *part)
            command(lab, part + (*part == ' '));
    }
}

/* By keys: the twins fork, B alone is paused, both are killed and start again. */
static unsigned fork_pause_kill_start(struct lab *keys, struct said said[8])
{
    unsigned count = 0;
    select_part(keys, "cache");
    type(keys, "b");
    note(keys, &said[count++]);
    type(keys, " ");
    pass(keys, 2 * SECOND_NS);
    type(keys, " ");
    type(keys, "''z"); /* B alone: it is paused */
    assert_shows(keys, "variant B only");
    assert_string_equal(keys->model.last_command, "b: pause cache");
    note(keys, &said[count++]);
    type(keys, "'");
    type(keys, " ");
    pass(keys, SECOND_NS);
    type(keys, " ");
    type(keys, "x"); /* both are killed */
    assert_string_equal(keys->model.last_command, "kill cache");
    note(keys, &said[count++]);
    type(keys, " ");
    pass(keys, SECOND_NS);
    type(keys, " ");
    type(keys, "r");
    assert_string_equal(keys->model.last_command, "start cache");
    note(keys, &said[count++]);
    type(keys, " ");
    pass(keys, 2 * SECOND_NS);
    type(keys, " ");
    return count;
}

static void keys_and_lines_end_with_the_same_digests(void **state)
{
    (void)state;
    struct lab *keys = open_at(LANGUAGE_EN, "run 10s"), *lines = open_at(LANGUAGE_EN, "run 10s");
    struct said said[8];
    unsigned count = fork_pause_kill_start(keys, said);
    repeat(lines, said, count, now_ns(keys));
    assert_int_equal(session_variants(lines->model.session), 2);
    assert_int_equal(digest(keys), digest(lines));
    type(keys, "Bb");
    assert_string_equal(keys->model.field.text, "keep b");
    press(keys, KEY_CODE_ENTER);
    command(lines, "keep b");
    command(keys, "run 1s");
    command(lines, "run 1s");
    assert_int_equal(session_variants(keys->model.session), 1);
    assert_int_equal(digest(keys), digest(lines));
    press(keys, KEY_CODE_LEFT);
    press(keys, KEY_CODE_LEFT);
    command(lines, "rewind -10s");
    assert_int_equal(digest(keys), digest(lines));
    close_lab(keys);
    close_lab(lines);
}

/* --- ways out --------------------------------------------------------------------------------- */

static void going_back_before_the_fork_ends_the_twins_and_says_so(void **state)
{
    (void)state;
    struct lab *lab = open_at(LANGUAGE_EN, "run 6s"), *other = open_at(LANGUAGE_EN, "run 3s");
    type(lab, ":& kill cache");
    press(lab, KEY_CODE_ENTER);
    command(lab, "run 2s");
    command(lab, "rewind 1s");
    assert_shows(lab, "unfork");
    press(lab, KEY_CODE_ESCAPE);
    assert_true(twins_exist(&lab->model));
    press(lab, KEY_CODE_LEFT);
    assert_shows(lab, "The comparison has ended");
    assert_false(twins_exist(&lab->model));
    assert_int_equal(now_ns(lab), 3 * SECOND_NS);
    assert_int_equal(digest(lab), digest(other));
    assert_hides(lab, "killed");
    close_lab(lab);
    close_lab(other);
}

static void ten_forks_at_time_0_and_in_a_run(void **state)
{
    (void)state;
    struct lab *lab = open_lab(LANGUAGE_KO), *other = open_at(LANGUAGE_KO, "run 2s");
    open_sandbox(lab);
    for (int i = 0; i < 10; i++) {
        type(lab, ":& set cache appendonly=yes");
        press(lab, KEY_CODE_ENTER);
        assert_shows(lab, "B  appendonly yes");
        type(lab, " ");
        pass(lab, SECOND_NS);
        command(lab, i % 2 ? "unfork" : "end b"); /* while it runs */
        assert_false(twins_exist(&lab->model));
        assert_true(i % 2 || lab->model.drive.playing);
        type(lab, lab->model.drive.playing ? " R" : "R");
        assert_int_equal(now_ns(lab), 0);
    }
    command(lab, "run 2s");
    assert_int_equal(digest(lab), digest(other));
    close_lab(lab);
    close_lab(other);
}

static void each_variant_has_its_own_loss_and_cost(void **state)
{
    (void)state;
    struct lab *lab = open_at(LANGUAGE_EN, "run 5s");
    type(lab, ":& set cache appendonly=yes");
    press(lab, KEY_CODE_ENTER);
    command(lab, "run 5500ms");
    assert_shows(lab, "A → B: cache: at risk in a power cut 10,");
    command(lab, "a: power-cut redis-1");
    command(lab, "a: power-on redis-1");
    command(lab, "run 1s");
    assert_shows(lab, "A  10,");
    assert_shows(lab, "B  0");
    close_lab(lab);
}

/* Not only the first client pays, and not only in writes. */
static void the_price_is_that_of_every_client(void **state)
{
    (void)state;
    struct lab *lab = open_at(LANGUAGE_EN, "run 1s");
    command(lab, "machine redis-9");
    command(lab, "add store other on redis-9");
    command(lab, "add client batch on app-1 to=other rate=100/s arrival=constant timeout=100ms");
    command(lab, "variant a");
    command(lab, "variant b kill other");
    command(lab, "b: machine redis-8");
    command(lab, "run 1s");
    resize(lab, 60, 200);
    assert_shows(lab, "failed 0 → 100");
    assert_shows(lab, "monthly cost $48 → $72");
    command(lab, "b: power-cut redis-9");
    command(lab, "run 10s");
    assert_shows(lab, "failed 0 → 1,");
    close_lab(lab);
}

static void three_variants_two_on_the_screen(void **state)
{
    (void)state;
    struct lab *lab = open_at(LANGUAGE_EN, "run 5s");
    command(lab, "variant plain");
    assert_shows(lab, "only one variant so far");
    command(lab, "variant log set cache appendonly=yes");
    command(lab, "variant strict set cache appendonly=yes appendfsync=always");
    assert_shows(lab, "A plain");
    assert_shows(lab, "B log");
    assert_shows(lab, "strict: no impact on users.");
    assert_shows(lab, "twins plain strict");
    command(lab, "run 2s");
    command(lab, "twins log strict");
    assert_shows(lab, "A log  appendfsync everysec");
    assert_shows(lab, "B strict  appendfsync always");
    command(lab, "end log");
    assert_shows(lab, "B strict");
    command(lab, "report variants");
    assert_shows(lab, "cache.appendfsync");
    press(lab, KEY_CODE_ESCAPE);
    command(lab, "keep strict");
    assert_false(twins_exist(&lab->model));
    close_lab(lab);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(b_starts_a_comparison_and_edits_change_only_b),
        cmocka_unit_test(a_wrong_change_forks_nothing),
        cmocka_unit_test(keys_and_lines_end_with_the_same_digests),
        cmocka_unit_test(going_back_before_the_fork_ends_the_twins_and_says_so),
        cmocka_unit_test(ten_forks_at_time_0_and_in_a_run),
        cmocka_unit_test(each_variant_has_its_own_loss_and_cost),
        cmocka_unit_test(the_price_is_that_of_every_client),
        cmocka_unit_test(three_variants_two_on_the_screen),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
