/* Twins in the lab: keys and lines give the same, nothing hidden is told, every way out of it. */
#include "tests/unit/fixtures/lab_fixture.h"

#include "lab/app/twins.h"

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

static void a_key_forks_and_the_screen_says_the_commands(void **state)
{
    (void)state;
    struct lab *lab = open_at(LANGUAGE_EN, "run 20s");
    type(lab, "&");
    assert_string_equal(lab->model.field.text, "variant b ");
    assert_shows(lab, "What does B do differently?");
    type(lab, "set cache appendonly=yes");
    press(lab, KEY_CODE_ENTER);
    assert_shows(lab, "A  appendonly no");
    assert_shows(lab, "B  appendonly yes");
    assert_shows(lab, "last command   variant a; variant b set cache appendonly=yes");
    command(lab, "b: set orders rate=500/s");
    assert_shows(lab, "B  appendonly yes, rate 500/s");
    command(lab, "run 3s");
    assert_shows(lab, "23,0");
    close_lab(lab);
}

static void a_wrong_change_forks_nothing(void **state)
{
    (void)state;
    struct lab *lab = open_at(LANGUAGE_EN, "run 2s"), *other = open_at(LANGUAGE_EN, "run 2s");
    type(lab, "&set cache appendfsnyc=always");
    press(lab, KEY_CODE_ENTER);
    assert_shows(lab, "appendfsync");
    assert_false(session_forked(lab->model.session));
    press(lab, KEY_CODE_ESCAPE);
    type(lab, "&");
    press(lab, KEY_CODE_ESCAPE);
    assert_false(session_forked(lab->model.session));
    command(lab, "run 1s");
    command(other, "run 1s");
    assert_int_equal(digest(lab), digest(other));
    close_lab(lab);
    close_lab(other);
}

static void a_digit_at_the_fork_is_the_panels(void **state)
{
    (void)state;
    struct lab *lab = open_at(LANGUAGE_EN, "run 2s");
    select_part(lab, "cache");
    type(lab, "&1");
    assert_string_equal(lab->model.field.text, "variant b kill cache");
    press(lab, KEY_CODE_ENTER);
    assert_shows(lab, "A  as it was");
    assert_shows(lab, "B  kill cache");
    assert_shows(lab, "DEAD");
    close_lab(lab);
}

static void a_part_s_setting_is_what_b_changes(void **state)
{
    (void)state;
    struct lab *lab = open_at(LANGUAGE_EN, "run 2s");
    select_part(lab, "cache");
    press(lab, KEY_CODE_ENTER);
    for (int i = parameter_find(catalog[KIND_STORE], "appendonly"); i > 0; i--)
        press(lab, KEY_CODE_DOWN);
    type(lab, "&");
    assert_string_equal(lab->model.field.text, "variant b set cache.appendonly=yes");
    press(lab, KEY_CODE_ENTER);
    press(lab, KEY_CODE_ESCAPE);
    assert_shows(lab, "B  appendonly yes");
    close_lab(lab);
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
    press(keys, KEY_CODE_ENTER);
    for (int i = parameter_find(catalog[KIND_STORE], "appendonly"); i > 0; i--)
        press(keys, KEY_CODE_DOWN);
    type(keys, "&");
    press(keys, KEY_CODE_ENTER);
    note(keys, &said[count++]);
    press(keys, KEY_CODE_ESCAPE);
    type(keys, " ");
    pass(keys, 2 * SECOND_NS);
    type(keys, " ");
    type(keys, "''3"); /* B alone: it is paused */
    assert_shows(keys, "B alone");
    assert_shows(keys, "last command   b: pause cache");
    note(keys, &said[count++]);
    type(keys, "'");
    type(keys, " ");
    pass(keys, SECOND_NS);
    type(keys, " ");
    type(keys, "1"); /* both are killed */
    assert_shows(keys, "last command   kill cache");
    note(keys, &said[count++]);
    type(keys, " ");
    pass(keys, SECOND_NS);
    type(keys, " ");
    type(keys, "1");
    assert_shows(keys, "last command   start cache");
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
    type(keys, "B&");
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
    type(lab, "&kill cache");
    press(lab, KEY_CODE_ENTER);
    command(lab, "run 2s");
    command(lab, "rewind 1s");
    assert_shows(lab, "`unfork` takes the fork back first");
    press(lab, KEY_CODE_ESCAPE);
    assert_true(twins_exist(&lab->model));
    press(lab, KEY_CODE_LEFT);
    assert_shows(lab, "so there is one world again");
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
        type(lab, "&set cache appendonly=yes");
        press(lab, KEY_CODE_ENTER);
        assert_shows(lab, "B  appendonly yes");
        type(lab, " ");
        pass(lab, SECOND_NS);
        command(lab, i % 2 ? "unfork" : "end b"); /* while it runs */
        assert_false(twins_exist(&lab->model));
        assert_true(i % 2 || lab->model.drive.playing);
        type(lab, lab->model.drive.playing ? " 9" : "9");
        assert_int_equal(now_ns(lab), 0);
    }
    command(lab, "run 2s");
    assert_int_equal(digest(lab), digest(other));
    close_lab(lab);
    close_lab(other);
}

/* What one has lost is not held against what the other has at risk. */
static void like_is_compared_with_like(void **state)
{
    (void)state;
    struct lab *lab = open_at(LANGUAGE_EN, "run 5s");
    type(lab, "&set cache appendonly=yes");
    press(lab, KEY_CODE_ENTER);
    command(lab, "run 5500ms");
    assert_shows(lab, "how many writes would be gone?");
    assert_shows(lab, "risk 10,");
    command(lab, "a: power-cut redis-1");
    assert_shows(lab, "How many writes got an OK and are gone?");
    assert_shows(lab, " not on disk");
    assert_shows(lab, " | 0 writes");
    assert_shows(lab, "written to disk");
    assert_shows(lab, "the price");
    command(lab, "a: power-on redis-1");
    command(lab, "run 1s");
    assert_shows(lab, "LOST  10,");
    assert_shows(lab, " | 0 writes");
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
    assert_shows(lab, "LOST  0 | 100 requests");
    assert_shows(lab, "100 requests refused (batch)");
    assert_shows(lab, "100 % answered");
    assert_shows(lab, "  machines");
    command(lab, "b: power-cut redis-9");
    command(lab, "run 10s");
    assert_shows(lab, " requests timed out (batch)");
    close_lab(lab);
}

/* Where nothing is stored it is what the clients feel. */
static void without_a_store_the_number_is_the_latency(void **state)
{
    (void)state;
    static const char world[] = "seed 1\nnetwork latency=10ms\nmachine web-1\nmachine app-1\n"
                                "add server web on web-1 maxThreads=4 external=20ms\n"
                                "add client visitor on app-1 to=web op=http rate=150/s "
                                "connections=20\n";
    struct lab *lab = open_lab(LANGUAGE_EN);
    assert_true(model_open_script(&lab->model, "web.lab", world, sizeof world - 1));
    model_show(&lab->model, PLACE_WORLD);
    type(lab, "&set web service=8ms");
    press(lab, KEY_CODE_ENTER);
    command(lab, "run 5s");
    assert_shows(lab, "ms for a usual");
    assert_hides(lab, "writes");
    assert_hides(lab, "at risk");
    close_lab(lab);
}

static void three_variants_two_on_the_screen(void **state)
{
    (void)state;
    struct lab *lab = open_at(LANGUAGE_EN, "run 5s");
    command(lab, "variant plain");
    assert_shows(lab, "There is one variant so far");
    command(lab, "variant log set cache appendonly=yes");
    command(lab, "variant strict set cache appendonly=yes appendfsync=always");
    assert_shows(lab, "A plain");
    assert_shows(lab, "B log");
    assert_shows(lab, "strict: 5,035 writes would be gone");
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

static void every_size_draws_them(void **state)
{
    (void)state;
    static const int sizes[][2] = {{24, 80}, {25, 80}, {30, 100}, {40, 100}, {60, 200}, {20, 70}};
    struct lab *lab = open_at(LANGUAGE_KO, "run 5s");
    type(lab, "&set cache appendonly=yes");
    press(lab, KEY_CODE_ENTER);
    for (size_t i = 0; i < 2 * sizeof sizes / sizeof *sizes; i++) {
        const int *size = sizes[i % (sizeof sizes / sizeof *sizes)];
        lab->canvas.ascii = i >= sizeof sizes / sizeof *sizes;
        assert_true(canvas_resize(&lab->canvas, size[0], size[1]));
        update_size(&lab->model, size[0], size[1]);
        view_render(&lab->model, &lab->canvas);
        if (size[0] >= 24)
            assert_shows(lab, "쓰기 몇 건이 사라질까요?");
        command(lab, "run 100ms");
    }
    close_lab(lab);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_key_forks_and_the_screen_says_the_commands),
        cmocka_unit_test(a_wrong_change_forks_nothing),
        cmocka_unit_test(a_digit_at_the_fork_is_the_panels),
        cmocka_unit_test(a_part_s_setting_is_what_b_changes),
        cmocka_unit_test(keys_and_lines_end_with_the_same_digests),
        cmocka_unit_test(going_back_before_the_fork_ends_the_twins_and_says_so),
        cmocka_unit_test(ten_forks_at_time_0_and_in_a_run),
        cmocka_unit_test(like_is_compared_with_like),
        cmocka_unit_test(the_price_is_that_of_every_client),
        cmocka_unit_test(without_a_store_the_number_is_the_latency),
        cmocka_unit_test(three_variants_two_on_the_screen),
        cmocka_unit_test(every_size_draws_them),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
