/*
 * Records talks with random edits, faults, rewinds and undos. Each one must replay to the figures
 * that its author saw. OUTAGE_STATES sets the number of talks.
 */
#include "tests/unit/fixtures/page_fixture.h"

#include "lab/app/building/talk_file.h"
#include "lab/app/commands/command.h"
#include "lab/app/open/open.h"
#include "lab/session/recording.h"
#include "sim/engine/random.h"

constexpr int STEPS_PER_TALK = 16;

#define SYSTEM                                                                                     \
    "machine redis-1\nmachine app-1\nadd store cache on redis-1\nadd store spare on app-1\n"       \
    "add client orders on app-1 to=cache op=set rate=5/s\n"

static const char *const files[] = {
    SYSTEM, SYSTEM "at 4s kill spare\nat 6s power-cut redis-1\n",
    SYSTEM "every 3s restart spare\nat 2s say first\n",
    SYSTEM "run 3s\nkill spare\nrun 2s\nset spare appendonly=yes\nkill cache\nrun 1s\n",
    SYSTEM "variant a\nvariant b set cache appendonly=yes\nb: at 5s kill spare\n"};

/* A single letter is a key. */
static const char *const steps[] = {"run 1s",
                                    "run 2.5s",
                                    "run 0.7s",
                                    "run 3s",
                                    "say one",
                                    "say two select=cache",
                                    "remove spare",
                                    "kill spare",
                                    "kill cache",
                                    "start cache",
                                    "power-cut redis-1",
                                    "power-on redis-1",
                                    "power-cut app-1",
                                    "pause cache",
                                    "after 2s kill cache",
                                    "after 1s kill nobody",
                                    "add store extra on redis-1 port=6380",
                                    "set orders rate=9/s",
                                    "tell cache FLUSHALL",
                                    "a: kill cache",
                                    "rewind 1s",
                                    "rewind 4s",
                                    "mark here",
                                    "u",
                                    "u"};

static char folder[] = "/tmp/outage-talk-XXXXXX";

static int make_folder(void **)
{
    return mkdtemp(folder) == nullptr || setenv("XDG_DATA_HOME", folder, 1);
}

static int remove_folder(void **)
{
    char command[64];
    text_printf(&TEXT_CLEARED(command), "rm -r %s", folder);
    return system(command);
}

static struct lab *open_file(const char *script)
{
    struct lab *lab = page_open(LANGUAGE_EN, 80, 24);
    assert_true(model_open_script(&lab->model, "", script, strlen(script)));
    model_show_first(&lab->model, PLACE_WORLD);
    return lab;
}

static void take_step(struct lab *lab, const char *step)
{
    if (step[1] == 0)
        type(lab, step);
    else
        model_command(&lab->model, step);
    pass_all(lab);
}

/* The last stop comes after all that lies ahead, so the replay ends where the recording does. */
static void assert_replays(struct lab *lab, const char *story)
{
    take_step(lab, "run 20s");
    take_step(lab, "say last");
    struct session *recorded = lab->model.session;
    char *script = talk_file_write(&lab->model);
    struct session *replay =
        session_open(script, strlen(script), &(struct session_options){}, &(struct error){});
    if (replay == nullptr || session_finish(replay, TIME_NEVER) == SESSION_FAILED)
        fail_msg("The talk fails after %s\n%s", story, script);

    assert_int_equal(session_stop_count(replay), session_stop_count(recorded));
    assert_int_equal(session_variants(replay), session_variants(recorded));
    session_finish(replay, session_now(recorded));
    for (uint32_t i = 0; i < session_variants(replay); i++) {
        char seen[LINE_BYTES], replayed[LINE_BYTES];
        const struct impact a = impact_read(session_variant(recorded, i)->world),
                            b = impact_read(session_variant(replay, i)->world);
        impact_append_line(&TEXT_CLEARED(seen), &a, LANGUAGE_EN);
        impact_append_line(&TEXT_CLEARED(replayed), &b, LANGUAGE_EN);
        if (strcmp(seen, replayed) != 0)
            fail_msg("`%s` became `%s` after %s\n%s", seen, replayed, story, script);
    }
    session_close(replay);
    free(script);
}

static void random_talks_replay(void **)
{
    uint64_t count = 25;
    if (getenv("OUTAGE_STATES") != nullptr)
        count = strtoull(getenv("OUTAGE_STATES"), nullptr, 10);

    for (uint64_t seed = 1; seed <= count; seed++) {
        char story[1024];
        struct text told = TEXT_CLEARED(story);
        struct stream stream = stream_of(seed, "talk", "steps");
        struct lab *lab = open_file(files[seed % (sizeof files / sizeof *files)]);
        text_printf(&told, "seed %" PRIu64, seed);
        for (int i = 0; i < STEPS_PER_TALK; i++) {
            const char *step = steps[stream_below(&stream, sizeof steps / sizeof *steps)];
            text_printf(&told, "; %s", step);
            take_step(lab, step);
        }
        assert_replays(lab, story);
        close_lab(lab);
    }
}

static void a_typo_in_a_written_talk_remains_an_error(void **)
{
    static const char *const scripts[] = {
        SYSTEM "at 1s say a\nat 2s kill spaer\nat 3s say b\nrun 4s\n",
        SYSTEM "at 2s kill spaer\nrun 1s\nsay a\nrun 3s\nsay b\n",
        SYSTEM "run 1s\nsay a\nafter 1s kill spaer\nrun 3s\nsay b\n",
        SYSTEM "run 1s\nsay a\nkill spaer\nrun 1s\nsay b\n",
        SYSTEM "run 1s\nsay a\nremove spare\nset cache apendonly=yes\nrun 1s\nsay b\n"};
    for (size_t i = 0; i < sizeof scripts / sizeof *scripts; i++) {
        struct session *session = session_open(scripts[i], strlen(scripts[i]),
                                               &(struct session_options){}, &(struct error){});
        assert_int_equal(session_finish(session, TIME_NEVER), SESSION_FAILED);
        session_close(session);
    }
}

static void a_scheduled_typo_is_recorded_only_if_a_rewind_makes_it_right(void **)
{
    struct lab *lab = open_file(SYSTEM);
    take_step(lab, "say one");
    take_step(lab, "after 3s kill extra");
    take_step(lab, "run 5s");
    char *script = talk_file_write(&lab->model);
    assert_null(strstr(script, "kill extra"));
    free(script);

    take_step(lab, "rewind 1s");
    take_step(lab, "add store extra on redis-1 port=6380");
    assert_replays(lab, "the rewind");
    script = talk_file_write(&lab->model);
    assert_non_null(strstr(script, "after 3s kill extra"));
    free(script);
    close_lab(lab);
}

static void a_scheduled_command_stays_in_the_variant_that_has_its_target(void **)
{
    struct lab *lab = open_file(SYSTEM "variant a\nvariant b\n");
    take_step(lab, "a: add store extra on redis-1 port=6380");
    take_step(lab, "after 3s kill extra");
    assert_replays(lab, "the command for both variants");
    char *script = talk_file_write(&lab->model);
    assert_non_null(strstr(script, "a: after 3s kill extra"));
    assert_null(strstr(script, "b: after 3s kill extra"));
    free(script);
    close_lab(lab);
}

static void undoing_a_command_sets_the_later_stops_aside(void **)
{
    static const char *const story[] = {"run 1s",    "add store extra on redis-1 port=6380",
                                        "run 3s",    "power-cut redis-1",
                                        "run 1s",    "say \"No power\" select=extra",
                                        "rewind 2s", "say Before",
                                        "u",         "u"};
    char path[sizeof folder + 64];
    struct lab *lab = open_file(SYSTEM "at 1s say First\n");
    for (size_t i = 0; i < sizeof story / sizeof *story; i++)
        take_step(lab, story[i]);
    assert_shows(lab, "The later stops were removed");
    assert_int_equal(session_stop_count(lab->model.session), 1);

    text_printf(&TEXT_CLEARED(path), "%s/outage/worlds/unsaved-talk.lab", folder);
    assert_true(model_open_file(&lab->model, path));
    assert_non_null(strstr(lab->model.script, "power-cut redis-1"));
    assert_int_equal(session_stop_count(lab->model.session), 2);
    close_lab(lab);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(undoing_a_command_sets_the_later_stops_aside),
        cmocka_unit_test(a_typo_in_a_written_talk_remains_an_error),
        cmocka_unit_test(a_scheduled_typo_is_recorded_only_if_a_rewind_makes_it_right),
        cmocka_unit_test(a_scheduled_command_stays_in_the_variant_that_has_its_target),
        cmocka_unit_test(random_talks_replay)};
    return cmocka_run_group_tests(tests, make_folder, remove_folder);
}
