/* Tests the sandbox's list of worlds: its topics, and how each world looks when it is opened. */
/* Tier: ci, costly, slow. */
#include "tests/unit/fixtures/page_fixture.h"

#include "lab/app/commands/command.h"
#include "lab/modes/sandbox/list/screen.h"

static void every_world_has_a_topic_and_a_korean_title(void **)
{
    struct lab *lab = page_open(LANGUAGE_EN, 80, 24);
    type(lab, "s");
    struct sandbox *sandbox = sandbox_of(&lab->model);
    sandbox_read(sandbox); /* This is the whole list, which --plain shows. */
    uint32_t topics = 0;
    for (uint32_t i = SANDBOX_FIRST_FILE; i < sandbox->count; i++) {
        const struct sandbox_world *world = &sandbox->worlds[i];
        if (!world->topic)
            fail_msg("worlds/order does not name %s", world->name);
        assert_string_not_equal(world->title[LANGUAGE_KO], world->title[LANGUAGE_EN]);
        topics += sandbox_starts_topic(sandbox, i);
        press(lab, KEY_CODE_DOWN);
        for (int language = 0; language < LANGUAGES; language++, type(lab, "L")) {
            assert_shows(lab, sandbox_topic(sandbox, i, lab->model.language));
            assert_shows(lab, world->title[lab->model.language]);
            assert_hides(lab, "no preview");
            page_assert_nothing_cut(lab);
        }
    }
    assert_int_equal(topics, sandbox->topics.count);
    close_lab(lab);
}

static void a_click_opens_a_listed_world(void **)
{
    struct lab *lab = page_open(LANGUAGE_EN, 120, 40);
    type(lab, "s");
    press(lab, KEY_CODE_END);
    assert_int_equal(page_find(lab, "Systems  ").row, page_find(lab, "The recommended").row);
    assert_hides(lab, "components");
    page_click_on(lab, "A chat with two");
    assert_shows(lab, "chat.lab");
    close_lab(lab);
}

static void the_learners_systems_come_first_and_move_no_key(void **)
{
    struct lab *lab = page_open(LANGUAGE_EN, 80, 24);
    type(lab, "s");
    struct sandbox *sandbox = sandbox_of(&lab->model);
    const struct sandbox_world first = sandbox->worlds[SANDBOX_FIRST_FILE];
    sandbox_read(sandbox);
    sandbox->worlds[sandbox->count++] =
        (struct sandbox_world){.name = "mine", .title = {"My shop", "My shop"}, .own = true};
    sandbox_shorten_list(&lab->model);

    assert_int_equal(page_find(lab, "Your systems").row, page_find(lab, "My shop").row);
    assert_true(page_find(lab, "My shop").row < page_find(lab, first.title[LANGUAGE_EN]).row);
    assert_string_equal(sandbox->worlds[SANDBOX_FIRST_FILE + 1].key, first.key);
    close_lab(lab);
}

/* The difference between the variants is the point of these worlds, so it must be on the screen.
 * The summary comes first, and may leave no room for the watched metric. */
static void a_small_screen_shows_the_first_watched_metric(void **)
{
    static const char *const cases[][2] = {{"db-connect", "typical p99"},
                                           {"gap-lock", "sign-up: deadlocks"},
                                           {"likes", "likes: sum"},
                                           {"presence", "redis: keys 200 → 0"},
                                           {"quorums", "read: "},
                                           {"requires-new", "slow 0 → "},
                                           {"saga", "reserved: rows"},
                                           {"waiting-room", "shop: wasted"},
                                           {"write-skew", "b: returned write-skew"}};
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        char path[CONTENT_PATH_BYTES];
        struct lab *lab = page_open(LANGUAGE_EN, 80, 24);
        snprintf(path, sizeof path, OUTAGE_SOURCE_DIR "/worlds/%s.lab", cases[i][0]);
        assert_true(model_open_file(&lab->model, path));
        model_show(&lab->model, PLACE_WORLD);
        assert_true(model_command(&lab->model, "run 22s"));
        pass_all(lab);
        assert_shows(lab, cases[i][1]);
        page_assert_nothing_cut(lab);
        type(lab, "L");
        page_assert_nothing_cut(lab);
        close_lab(lab);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(every_world_has_a_topic_and_a_korean_title),
        cmocka_unit_test(a_click_opens_a_listed_world),
        cmocka_unit_test(the_learners_systems_come_first_and_move_no_key),
        cmocka_unit_test(a_small_screen_shows_the_first_watched_metric),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
