/* Tests what a newcomer meets: a topic's list of parts, the tabs, and the way to common jobs. */
/* Tier: ci, costly. */
#include "tests/unit/fixtures/main_path_fixture.h"
#include "tests/unit/fixtures/page_fixture.h"
#include "tests/unit/fixtures/play_plain.h"

#include "lab/course/path/path_position.h"
#include "lab/modes/explore/tradeoffs/view.h"
#include "lab/modes/home/card.h"
#include "lab/modes/home/lists.h"

static char output[32768];

static void assert_row_has(struct lab *lab, const char *anchor, const char *text)
{
    const char *row = page_row(lab, page_find(lab, anchor).row);
    if (!strstr(row, text))
        fail_msg("`%s` is missing from `%s`", text, row);
}

static void finish_story(struct lab *lab, const struct path_topic *topic)
{
    const struct path_item *item = path_get_item(&lab->model, topic->steps[0]);
    path_mark_seen(&lab->model, PATH_TOUR, item->experiment,
                   (int)(item->tour - item->experiment->tours));
    path_mark_seen(&lab->model, PATH_ANSWER, item->experiment, item->question);
}

/* --- The list --------------------------------------------------------------------------------- */

static void assert_parts_are_listed(struct lab *lab, const struct path_topic *topic)
{
    const enum language language = lab->model.language;
    const struct path_parts parts = path_list_parts(&lab->model, topic);
    char dots[LINE_BYTES] = "";
    struct text dot_text = TEXT(dots);
    text_add(&dot_text, " ");
    for (int i = 0; i < parts.count; i++) {
        const char *title = parts.items[i].title.in[language];
        char start[LINE_BYTES] = "", minutes[LINE_BYTES] = "";
        if (i > 0)
            text_printf(&TEXT(start), "%d %s", i + 1, title);
        else
            text_printf(&TEXT(start), "▶ %s", title);
        text_printf(&TEXT(minutes), tr(language, " %u min", " %u분"), parts.items[i].minutes);
        assert_true(parts.items[i].minutes > 0);
        assert_row_has(lab, start, minutes);
        text_add(&dot_text, "○");
    }

    assert_row_has(lab, "▌", topic->name.in[language]);
    assert_row_has(lab, "▌", dots);
    text_add(&dot_text, "○");
    assert_null(strstr(page_row(lab, page_find(lab, "▌").row), dots));
}

static void every_topic_is_one_numbered_list_that_fits(void **)
{
    static const int sizes[][2] = {{80, 23}, {80, 24}, {120, 40}};
    for (size_t i = 0; i < LANGUAGES * sizeof sizes / sizeof *sizes; i++) {
        const enum language language = (enum language)(i % LANGUAGES);
        struct lab *lab = page_open(language, sizes[i / LANGUAGES][0], sizes[i / LANGUAGES][1]);
        const struct path *path = path_list_topics(&lab->model);
        assert_shows(lab, tr(language, "More topics", "그 밖의 주제"));
        assert_hides(lab, tr(language, "Overload", "과부하"));
        for (int k = 0; k < path->topic_count; k++, press(lab, KEY_CODE_DOWN))
            assert_parts_are_listed(lab, &path->topics[k]);
        close_lab(lab);
    }
}

static void every_lesson_has_a_title_as_a_part(void **)
{
    struct lab *lab = open_lab(LANGUAGE_EN);
    const struct home *home = home_of(&lab->model);
    for (uint32_t i = 0; i < home->lesson_count; i++)
        for (enum language language = 0; language < LANGUAGES; language++)
            assert_string_not_equal(path_get_lesson_title(&lab->model, i, language),
                                    home->lessons[i]->text[language].title);
    close_lab(lab);
}

static void the_card_offers_the_next_part(void **)
{
    struct where place = place_make();
    struct lab *lab = start_program(&place);
    const struct path_topic *topic = path_list_topics(&lab->model)->topics;
    finish_story(lab, topic);
    press_keys(lab, "]" KEYS_MAIN_BUTTON);
    assert_shows(lab, "Redis persistence: what you learned");
    press_keys(lab, "]" KEYS_ESCAPE);
    assert_shows(lab, "✓ Cut the power");
    assert_shows(lab, "▶ What does a restart lose?");
    assert_shows(lab, "─ What does a restart lose? ─");
    assert_row_has(lab, "▌", " ●○○○○○○○ ");

    /* Not even a kill brings a drill back to the card once it is passed. */
    open_stored_drill(lab, "aof");
    for (int i = 0; !has_passed_drill(lab, "aof"); i++) {
        assert_true(i < 100);
        press_keys(lab, KEYS_MAIN_BUTTON);
    }
    kill_program(lab);
    lab = start_program(&place);
    assert_shows(lab, "✓ Turn on the AOF safely");
    assert_shows(lab, "─ What does a restart lose? ─");
    press_keys(lab, KEYS_MAIN_BUTTON);
    assert_string_equal(flow_of(&lab->model)->lesson->id, "01-plug");
    kill_program(lab);
    place_remove(&place);
}

static void a_finished_topic_offers_what_follows_it(void **)
{
    struct lab *lab = open_lab(LANGUAGE_EN);
    struct model *model = &lab->model;
    const struct path_topic *topic =
        path_find_topic(model, path_find_story(model, "monitoring"), nullptr);
    const struct path_parts parts = path_list_parts(model, topic);
    path_open(model, parts.items[parts.count - 1].step);
    assert_string_equal(drill_about(drill_view_of(model)->drill)->id, "site-down");

    home_mark_drill_passed(model, (uint32_t)home_find_drill(model, "site-down"), false);
    finish_story(lab, topic);
    home_of(model)->done[parts.items[1].step] = true;
    const struct path_item *question = path_get_item(model, parts.items[2].step);
    path_mark_seen(model, PATH_ANSWER, question->experiment, question->question);
    assert_int_equal(path_list_parts(model, topic).next, -1);
    assert_int_equal(path_choose_topic_step(model, topic), topic->takeaways);

    path_store_last_step(model, parts.items[1].step);
    assert_int_equal(path_find_resume_step(model), path_find_story(model, "persistence"));
    close_lab(lab);
}

static void a_phone_has_a_button_for_the_answer(void **)
{
    struct lab *lab = page_open(LANGUAGE_EN, 40, 33);
    page_click_on(lab, "Redis replication");
    assert_shows(lab, "2 Is a replica a backup?");
    page_click_on(lab, "Answer");
    assert_true(tradeoffs_is_shown(&lab->model));
    close_lab(lab);
}

static void plain_home_has_the_same_list(void **)
{
    struct lab *lab = open_lab(LANGUAGE_EN);
    finish_story(lab, path_list_topics(&lab->model)->topics);
    char *printed = play_plain(lab, "1.3\n");
    assert_non_null(strstr(printed, " (done, 5 min)\n"
                                    "  1.2  What does a restart lose? (next, 10 min)\n"
                                    "  1.3  Turn on the AOF safely (5 min)\n"));
    assert_non_null(strstr(printed, "\nOverload\n  8.1  Is a pool of ten enough? "));
    assert_non_null(strstr(printed, "\nOn call\n  site-down  The site shows 502 (5 min)\n"));
    assert_string_equal(drill_about(drill_view_of(&lab->model)->drill)->id, "aof");
    free(printed);
    close_lab(lab);
}

/* --- Stored ticks ----------------------------------------------------------------------------- */

/* Appends the word of each part that the screen ticks, after visiting every row of home. */
static void append_shown_ticks(struct text *to, struct lab *lab)
{
    press(lab, KEY_CODE_HOME);
    for (int row = 0; row < topics_list_rows(&lab->model).count; row++, press(lab, KEY_CODE_DOWN)) {
        const struct path_parts parts =
            topics_list_parts(&lab->model, home_of(&lab->model)->cursor);
        for (const struct path_part *part = parts.items; part < parts.items + parts.count; part++) {
            /* A lesson whose review is due has the mark for that instead of its tick. */
            char ticked[LINE_BYTES] = "", due[LINE_BYTES] = "";
            text_printf(&TEXT(ticked), "✓ %s  ", part->title.in[LANGUAGE_EN]);
            text_printf(&TEXT(due), "! %s  ", part->title.in[LANGUAGE_EN]);
            if (!shows(lab, ticked) && !shows(lab, due))
                continue;
            path_append_part_word(to, &lab->model, part->step);
            text_add(to, ", ");
        }
    }
}

static void home_shows_the_ticks_of_every_released_format(void **)
{
    /* The expected parts were read from the files' tables. A passed incident ticks `on-call`. */
    static const char *const files[][2] = {
        {"progress-4.db", ""},
        {"progress-5.db", "1, "},
        {"progress-6.db", "1, "},
        {"progress-0.14.0.db", "persistence, aof drill, replication, keep-alive, websocket, "
                               "on-call, level 1, level 2, level 3, site-down, "},
        {"progress-0.15.0.db", "on-call, level 2, site-down, "},
        {"progress-0.16.0.db", "on-call, level 2, site-down, "}};
    for (size_t i = 0; i < sizeof files / sizeof *files; i++) {
        struct where place = place_make();
        char command[2 * PATH_OF] = "", ticks[LINE_BYTES] = "";
        text_printf(&TEXT(command), "cat '%s/tests/released/%s' > '%s'", OUTAGE_SOURCE_DIR,
                    files[i][0], place.file);
        assert_int_equal(shell_run(command, output, sizeof output), 0);

        struct lab *lab = start_program(&place);
        page_resize(lab, 120, 40);
        append_shown_ticks(&TEXT(ticks), lab);
        assert_string_equal(ticks, files[i][1]);
        kill_program(lab);
        place_remove(&place);
    }
}

/* --- The tabs --------------------------------------------------------------------------------- */

static const struct {
    const char *key, *screen, *nouns[LANGUAGES];
} tabs[] = {{KEYS_ESCAPE, "home", {[LANGUAGE_EN] = "topic", [LANGUAGE_KO] = "주제"}},
            {"d", "briefs", {[LANGUAGE_EN] = "level", [LANGUAGE_KO] = "레벨"}},
            {"c", "calls", {[LANGUAGE_EN] = "Incident", [LANGUAGE_KO] = "장애"}},
            {"s", "sandbox", {[LANGUAGE_EN] = "system", [LANGUAGE_KO] = "시스템"}},
            {"g", "meeting", {[LANGUAGE_EN] = "meeting", [LANGUAGE_KO] = "모임"}}};
constexpr size_t TAB_COUNT = sizeof tabs / sizeof *tabs;

/* The last rows matter too, because a selected talk has a key of its own. */
static void every_letter_switches_from_every_tab(void **)
{
    struct lab *lab = open_lab(LANGUAGE_EN);
    for (size_t i = 0; i < 2 * TAB_COUNT * TAB_COUNT; i++) {
        const size_t from = i / TAB_COUNT % TAB_COUNT, to = i % TAB_COUNT;
        if (!from && !to)
            continue;

        model_home(&lab->model);
        if (from)
            press_keys(lab, tabs[from].key);
        press(lab, i < TAB_COUNT * TAB_COUNT ? KEY_CODE_HOME : KEY_CODE_END);
        press_keys(lab, tabs[to].key);
        if (strcmp(lab->model.screen->name, tabs[to].screen) != 0 || lab->model.message[0])
            fail_msg("The key of %s leads from %s to %s, and says `%s`.", tabs[to].screen,
                     tabs[from].screen, lab->model.screen->name, lab->model.message);
    }
    close_lab(lab);
}

static void assert_hides_other_nouns(struct lab *lab)
{
    static const char *const nouns[] = {"xperiment", " tour",    "ree play", "brief",   "world",
                                        "실험",      "둘러보기", "과제",     "시나리오"};
    for (size_t i = 0; i < sizeof nouns / sizeof *nouns; i++)
        assert_hides(lab, nouns[i]);
}

/* The first four tabs have a card for each row. Help lists the keys that the last line omits. */
static void each_tab_names_its_own_noun(void **)
{
    for (enum language language = 0; language < LANGUAGES; language++) {
        struct lab *lab = page_open(language, 120, 40);
        for (size_t i = 0; i < TAB_COUNT; i++) {
            model_home(&lab->model);
            if (i)
                press_keys(lab, tabs[i].key);
            assert_shows(lab, tabs[i].nouns[language]);
            for (int row = 0; i + 1 < TAB_COUNT && row < 16; row++, press(lab, KEY_CODE_DOWN))
                assert_hides_other_nouns(lab);

            press_keys(lab, "?");
            if (i + 1 < TAB_COUNT)
                assert_hides_other_nouns(lab);
            press_keys(lab, KEYS_ESCAPE);
        }
        close_lab(lab);
    }
}

/* Before each key, the screen has the words that make a reader press it. */
static void common_jobs_take_at_most_five_keys(void **)
{
    static const struct {
        struct {
            const char *words, *key;
        } steps[5];
        const char *result;
    } jobs[] = {{{{"WebSocket limits", "j"},
                  {"WebSocket limits", "j"},
                  {"WebSocket limits", "j"},
                  {"How many chat users can one Spring server hold?", ""},
                  {"e use my numbers", "e"}},
                 "Users online"},
                {{{"s Sandbox", "s"}, {"find its weak points", "o"}}, "your project's folder"},
                {{{"c On call", "c"}, {"Find the cause", KEYS_ENTER}}, "502"},
                {{{"d System design", "d"}, {"within a budget", KEYS_ENTER}}, "Level 1"},
                {{{"/ Ask a question, or paste an error message", "/"}}, "earch"},
                {{{"3 Turn on the AOF safely", "3"}, {"AOF", KEYS_ENTER}}, "redis-1$"},
                {{{"s Sandbox", "s"}, {"coupon event", "e"}, {"! servers needed", "!"}}, "Review"},
                {{{"g Study group", "g"}}, "aste"}};
    for (size_t i = 0; i < sizeof jobs / sizeof *jobs; i++) {
        struct lab *lab = open_lab(LANGUAGE_EN);
        for (int k = 0; k < 5 && jobs[i].steps[k].words; k++) {
            assert_shows(lab, jobs[i].steps[k].words);
            press_keys(lab, jobs[i].steps[k].key);
        }
        assert_shows(lab, jobs[i].result);
        close_lab(lab);
    }
}

static void the_sandbox_opens_a_typed_project(void **)
{
    struct where place = place_make();
    struct lab *lab = open_lab(LANGUAGE_EN);
    press_keys(lab, "so");
    type(lab, place.folder);
    press_keys(lab, KEYS_ENTER);
    assert_string_equal(lab->model.screen->name, "sandbox");
    assert_string_not_equal(lab->model.message, "");

    char command[2 * PATH_OF] = "";
    text_printf(&TEXT(command),
                "printf 'services:\\n  app:\\n    image: shop\\n    ports: [\"8080:8080\"]\\n"
                "    depends_on: [cache]\\n  cache:\\n    image: redis:7\\n' > '%s/compose.yaml'",
                place.folder);
    assert_int_equal(shell_run(command, output, sizeof output), 0);
    press_keys(lab, KEYS_ENTER);
    assert_string_equal(lab->model.screen->name, "workload");
    close_lab(lab);
    assert_int_equal(place_files(&place, "compose.yaml", true), 1);
    place_remove(&place);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(every_topic_is_one_numbered_list_that_fits),
        cmocka_unit_test(every_lesson_has_a_title_as_a_part),
        cmocka_unit_test(the_card_offers_the_next_part),
        cmocka_unit_test(a_finished_topic_offers_what_follows_it),
        cmocka_unit_test(a_phone_has_a_button_for_the_answer),
        cmocka_unit_test(plain_home_has_the_same_list),
        cmocka_unit_test(home_shows_the_ticks_of_every_released_format),
        cmocka_unit_test(every_letter_switches_from_every_tab),
        cmocka_unit_test(each_tab_names_its_own_noun),
        cmocka_unit_test(common_jobs_take_at_most_five_keys),
        cmocka_unit_test(the_sandbox_opens_a_typed_project),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
