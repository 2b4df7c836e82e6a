/* `outage check`: a right lesson is green, and each way to damage it is red at its place. */
/* Tier: ci, exhaustive, slow, cost=10. */
#include <glob.h>

#include "lab/base/paths/content_paths.h"
#include "tests/unit/fixtures/lesson_copy.h"

static void test_a_right_lesson_is_green(void **state)
{
    static struct copy copy;
    (void)state;
    for (unsigned language = 0; language < 2; language++) {
        copy_open(&copy);
        look(&copy, 2, (enum language)language);
        copy_close(&copy);
        if (copy.failed)
            fail_msg("%s", copy.found);
    }
}

static void test_front_matter(void **state)
{
    static const struct row rows[] = {
        {EN, "title: A new lesson\n", "", "en.md:6:1: the front matter is missing `title`"},
        {KO, "needs:\n", "", "ko.md:6:1: the front matter is missing `needs`"},
        {EN, "minutes: 10\n", "minutes: 10\nlevel: 3\n",
         "en.md:5:1: unknown front matter key `level`"},
        {EN, "needs:\n", "needs:\nneeds:\n", "en.md:6:1: `needs` appears twice"},
        {BOTH, "id: mine\n", "id: other\n",
         "ko.md:2:5: the id `other` does not match the folder name"},
        {BOTH, "needs:\n", "needs: pipe\n", "en.md:5:8: no other lesson has the id `pipe`"},
        {BOTH, "needs:\n", "needs: mine\n", "en.md:5:8: no other lesson has the id `mine`"},
        {BOTH, "minutes: 10", "minutes: ten", "en.md:4:10: invalid value `ten`"},
        {KO, "minutes: 10", "minutes: 12", "ko.md:4:1: `minutes` differs between ko.md and en.md"},
    };
    (void)state;
    rows_check(ROWS(rows), 0);
}

static void test_steps(void **state)
{
    static const struct row rows[] = {
        {EN, "## work\n", "", "en.md:108:1: the step `work` is missing or empty"},
        {EN, "## work\n", "## homework\n", "en.md:96:4: `homework` is not a step"},
        {EN, "## work\n", "### work\n", "en.md:96:1: `work` is not a step"},
        {EN, "## work\n", "## vary\n", "en.md:96:4: `vary` appears twice"},
        {KO, "## brief\n", "글\n\n## brief\n", "ko.md:11:1: there is text before the first step"},
    };
    (void)state;
    rows_check(ROWS(rows), 0);
}

static void test_both_languages_say_the_same(void **state)
{
    static const struct row rows[] = {
        {KO, "부숴 보세요", "하나 더.\n\n부숴 보세요",
         "ko.md:24:1: `paragraph` differs between ko.md and en.md"},
        {EN, "- Who", "- Where?\n- Who", "en.md:108:1: `item` differs between ko.md and en.md"},
        {KO, "ask \"무엇", "ask \"하나 더?\"\nask \"무엇",
         "ko.md:56:1: `ask` differs between ko.md and en.md"},
        {EN, "hint \"Which",
         "predict more number \"How many?\"\nanswer more = cache.keys\nhint \"Which",
         "en.md:45:1: `predict` differs between ko.md and en.md"},
        {EN, "hint \"Redis can", "goal \"None\" orders.timed_out == 0\nhint \"There",
         "en.md:83:1: `goal` differs between ko.md and en.md"},
        {KO, "acked_lost <= 1000", "acked_lost <= 500",
         "ko.md:81:21: `orders.acked_lost <= 500` differs between ko.md and en.md"},
        {KO, "hides=cache.at_risk_power,",
         "hides=", "ko.md:36:33: `hides` differs between ko.md and en.md"},
        {KO, "within 10%", "within 9%", "ko.md:37:1: `answer` differs between ko.md and en.md"},
        {KO, "miss lost 1..4000", "miss lost 1..2",
         "ko.md:40:1: `miss` differs between ko.md and en.md"},
        {KO, "kill cache\npause", "kill orders\npause",
         "en.md:25:1: `kill cache` differs between ko.md and en.md"},
        {KO, "kill cache\npause", "kill cache  # 죽이기\npause", NULL},
        {KO, "price disk", "price 디스크", NULL},
        {KO, "disk redis-1.disk_written", "disk cache.keys",
         "en.md:85:12: `redis-1.disk_written` differs between ko.md and en.md"},
    };
    (void)state;
    rows_check(ROWS(rows), 0);
}

static void test_numbers_come_from_somewhere(void **state)
{
    static const struct row rows[] = {
        {EN, "Break it", "Break 17", "en.md:22:7: the number 17 has no source"},
        {KO, "부숴 보세요", "3만9천 번 부숴 보세요", "ko.md:22:1: the number 3만9천 has no source"},
        {EN, "is back 2 s", "is back 25 s", "en.md:36:152: the number 25 has no source"},
        {EN, "What did you", "What did 30 of you", "en.md:55:15: the number 30 has no source"},
        {EN, "Redis can write two kinds", "There are 17 ways",
         "en.md:83:17: the number 17 has no source"},
        {EN, "At most 1,000", "At most 3,000", "en.md:81:15: the number 3,000 has no source"},
        {WORLD, "expect orders.acked ~= 5000 within 10%\n", "# 5000\n",
         "ko.md:36:148: the number 5,000 has no source"},
        {WORLD, "expect orders.acked ~= 5000 within 10%\n",
         "expect orders.acked > 0 \"about 5000\"\n",
         "en.md:36:169: the number 5,000 has no source"},
        {EN, "Break it", "Break `17`", NULL},               /* quoted, not said */
        {EN, "Break it", "Break redis-17", NULL},           /* of a name */
        {EN, "Break it", "Break it after 12,000 ms", NULL}, /* at 12s */
        {EN, "Break it", "Break it after 12001 ms", "en.md:22:16: the number 12001"},
    };
    (void)state;
    rows_check(ROWS(rows), 0);
}

static void test_what_is_named_is_there(void **state)
{
    static const struct row rows[] = {
        {BOTH, "lost = orders.acked_lost", "lost = orders.acked_last",
         "en.md:37:15: unknown metric `acked_last` for kind client; did you mean `acked_lost`?"},
        {BOTH, "hides=cache.at_risk_power", "hides=cache.at_risk_powr",
         "en.md:36:39: unknown metric `at_risk_powr`"},
        {BOTH, "hides=cache.at_risk_power", "hides=cash.at_risk_power",
         "en.md:36:39: unknown name `cash`"},
        {BOTH, "at=\"power-cut redis-1\"", "at=\"power-cut redis-9\"",
         "en.md:36:103: unknown host `redis-9`"},
        {BOTH, "at=\"power-cut redis-1\"", "at=\"powercut redis-1\"",
         "en.md:36:93: unknown command `powercut`"},
        {BOTH, "price disk redis-1.disk_written", "price disk redis-1.disk_read",
         "en.md:85:12: unknown metric `disk_read`"},
        {BOTH, "orders.latency_p99 < 5ms", "orders.latency_p98 < 5ms",
         "en.md:82:39: unknown metric `latency_p98`"},
        {BOTH, "orders.latency_p99 < 5ms", "orders.latency_p99 < fast",
         "en.md:82:53: invalid value `fast`; write a duration"},
        {EN, "{orders.acked_lost}", "{orders.gone}",
         "en.md:64:37: `orders.gone` is not a metric or a setting"},
        {EN, "{orders.timeout}", "{orders.timeouts}",
         "en.md:66:110: `orders.timeouts` is not a metric"},
        {EN, "{orders.timeout}", "{app-1~redis-9.bytes}", "en.md:66:110: `app-1~redis-9.bytes`"},
        {EN, "{orders.acked_lost}", "{rdb:cache.keys}",
         "en.md:64:37: `rdb:cache.keys` is not a metric or a setting"},
        {EN, "{orders.acked_lost} of", "{cache.keys of",
         "en.md:64:37: `{cache.keys` is not a metric or a setting"},
        {EN, "At most 1,000", "At most {orders.acked}",
         "en.md:81:15: the placeholder `{orders.acked}` is not"},
        {EN, "Break it", "[Break](it.md) it", "en.md:22:9: the link `it.md` is broken"},
        {EN, "Break it", "[Break](world.lab) it", NULL},
        {BOTH, "kill cache\npause", "kill cash\npause", "en.md:25:6: unknown name `cash`"},
        {BOTH, "set redis-1 ram=8GiB", "set redis-1 rom=8GiB",
         "en.md:93:13: unknown parameter `rom`"},
    };
    (void)state;
    rows_check(ROWS(rows), 0);
}

static void test_questions_have_answers(void **state)
{
    static const struct row rows[] = {
        {BOTH, "answer lost = orders.acked_lost within 10%\n", "",
         "en.md:36:9: the question `lost` has no"},
        {BOTH, "orders.acked_lost within 10%", "orders.last_latency_p99",
         "en.md:37:15: `orders.last_latency_p99` has no value"},
        {BOTH, "within 10%", "within some",
         "en.md:37:40: invalid value `some`; write a percentage"},
        {BOTH, "within 10%", "withn 10%", "en.md:37:33: unexpected `withn`"},
        {EN, "answer hears = b", "answer hears = c", "en.md:43:16: `c` is not one of the choices"},
        {EN, " b=\"None at all\"", "",
         "en.md:42:15: a multiple-choice question needs at least two"},
        {EN, "predict hears choice", "predict lost choice",
         "en.md:42:9: the name `lost` is already in use"},
        {EN, "miss lost 1..4000", "miss lost 4000..1", "en.md:40:11: `4000..1` is not a range"},
        {EN, "unit=orders", "units=orders", "en.md:36:21: `units=orders` is not allowed here"},
    };
    static const struct row luck[] = {
        {BOTH, "orders.acked_lost within 10%", "orders.acked within 1",
         "en.md:37:15: the answer to `lost` depends on the seed"},
        {BOTH, "orders.acked_lost within 10%", "orders.acked within 10%", NULL},
    };
    (void)state;
    rows_check(ROWS(rows), 0);
    rows_check(ROWS(luck), 2);
}

static void test_goals_are_met_by_what_is_revealed_only(void **state)
{
    static const struct row rows[] = {
        {BOTH, "reveal set cache appendonly=yes", "reveal set cache save=\"60 1000\"",
         "en.md:84:1: the `reveal` command fails the goal `orders.acked_lost <= 1000`"},
        {BOTH, "reveal set cache appendonly=yes", "reveal set cache appendonly=perhaps",
         "en.md:84:29: invalid value `perhaps`; write yes or no"},
        {BOTH, "reveal set cache appendonly=yes\n", "",
         "en.md:81:1: no solution is given for the goals"},
        {BOTH, "acked_lost <= 1000", "acked_lost <= 100000",
         "en.md:81:1: the goals pass without any change"},
    };
    (void)state;
    rows_check(ROWS(rows), 0);
}

/* A map is asked in the place of the number. */
static void ask_a_map(struct copy *copy, const char *answer)
{
    char line[200];
    copy_open(copy);
    damage(copy, BOTH, "predict lost number unit=orders", "predict lost map");
    snprintf(line, sizeof line, "lost = %s", answer);
    damage(copy, BOTH, "lost = orders.acked_lost within 10%", line);
    damage(copy, BOTH, "miss lost 0..0", "miss lost cache");
    damage(copy, BOTH, "miss lost 1..4000", "miss lost -cache");
}

static void test_marks_of_a_map(void **state)
{
    static const struct {
        const char *answer, *from, *to, *said;
    } rows[] = {
        {"cache", "predict lost map", "predict lost map", NULL},
        {"cache", "predict lost map", "predict lost map parts=cache,redis-1", NULL},
        {"cash", "predict lost map", "predict lost map", "en.md:37:15: `cash` cannot be marked"},
        {"app-1", "predict lost map", "predict lost map parts=cache",
         "en.md:37:15: `app-1` cannot be marked"},
        {"cache", "predict lost map", "predict lost map parts=cache,cash",
         "en.md:36:30: unknown name `cash`"},
        {"cache", "miss lost -cache", "miss lost -orders",
         "en.md:40:11: `-orders` cannot be marked"},
    };
    static struct copy copy;
    (void)state;
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        ask_a_map(&copy, rows[i].answer);
        damage(&copy, BOTH, rows[i].from, rows[i].to);
        look(&copy, 0, LANGUAGE_EN);
        copy_close(&copy);
        if (rows[i].said ? !strstr(copy.found, rows[i].said) : copy.failed)
            fail_msg("%s, %s: wanted %s, found:\n%s", rows[i].answer, rows[i].to, rows[i].said,
                     copy.found);
    }
}

/* A part of predict has a world of its own, which is watched and explained. */
#define SECOND_ACT                                                                                 \
    "hint \"There are\"\n```\n\n### second\n\n```lab world\nat 5s kill cache\nrun 6s\n"            \
    "expect cache.keys == 0\n```\n\n```lab\n"                                                      \
    "predict gone number at=\"kill cache\" \"?\"\nanswer gone = cache.keys within 0\n"

static void test_an_error_in_an_inherited_world_names_en_md(void **state)
{
    static struct copy copy;
    (void)state;
    copy_open(&copy);
    damage(&copy, EN, "## vary\n", "## vary\n\n```lab world\nat 5s kill cash\nrun 6s\n```\n");
    look(&copy, 0, LANGUAGE_KO);
    copy_close(&copy);
    if (copy.failed != 1 || !strstr(copy.found, "en.md:77:12: `cash`"))
        fail_msg("%s", copy.found);
}

static void test_parts_have_their_own_worlds(void **state)
{
    static const struct row rows[] = {
        {BOTH, "hint \"", "hint \"", NULL},
        {BOTH, "cache.keys == 0", "cache.keys == 1", "en.md:53:1: expected cache.keys == 1"},
        {BOTH, "at 5s kill cache", "at 5s kill cash", "en.md:51:12: unknown name `cash`"},
        {BOTH, "gone = cache.keys within 0", "gone = orders.acked within 1",
         "en.md:58:15: the answer to `gone` depends on the seed"},
        {KO, "run 6s", "run 7s", "en.md:51:1: `lab world` differs between ko.md and en.md"},
        {KO, "run 6s", "run 6s \t", NULL}, /* blanks that nobody sees */
        {KO, "### second", "### 둘째", "ko.md:48:5: `둘째` differs between ko.md and en.md"},
        {BOTH, "## explain\n", "## explain\n\n### second\n\n{cache.loading}\n", NULL},
        {BOTH, "## explain\n", "## explain\n\n### third\n\n", ": predict has no section"},
    };
    static struct copy copy;
    (void)state;
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        copy_open(&copy);
        damage(&copy, EN, "hint \"Which file would Redis read when it starts again?\"\n",
               SECOND_ACT);
        damage(&copy, KO, "hint \"다시 시작한 Redis는 어느 파일을 읽을까요?\"\n", SECOND_ACT);
        damage(&copy, rows[i].files, rows[i].from, rows[i].to);
        look(&copy, 2, LANGUAGE_EN);
        copy_close(&copy);
        if (rows[i].said ? !strstr(copy.found, rows[i].said) : copy.failed)
            fail_msg("%s: wanted %s, found:\n%s", rows[i].to, rows[i].said, copy.found);
    }
}

static void test_review_is_counted(void **state)
{
    static const struct row rows[] = {
        {BOTH, "answer killed = orders.acked_lost within 0\n", "",
         "en.md:124:9: the question `killed` has no answer"},
        {BOTH, "answer killed = orders.acked_lost within 0",
         "answer killed = orders.acked within 1", "en.md:125:17: the answer to `killed` depends"},
        {BOTH, "at 12s start cache", "at 12s start cash", "en.md:119:14: unknown name"},
        {BOTH, "{orders.rate}", "{orders.speed}",
         "en.md:124:56: `orders.speed` is not a metric or a setting"},
        {BOTH, "run 15s", "run 15s\nexpect orders.acked == 1",
         "en.md:121:1: expected orders.acked"},
        {KO, "miss killed 1..100000", "miss killed 2..100000",
         "ko.md:126:1: `miss` differs between ko.md and en.md"},
        {EN, "{orders.acked_lost}. Only", "All 17. What",
         "en.md:129:5: the number 17 has no source"},
        {BOTH, "rate=200/s|350/s", "rate=200/s|350", "en.md:116:17: `350` needs a unit"},
    };
    (void)state;
    rows_check(ROWS(rows), 2);
}

static void test_words_as_they_are_shown(void **state)
{
    static const struct row rows[] = {
        {KO, "부숴 보세요", "**부숴(break)**를", "ko.md:22:1: `**` was not parsed as bold"},
        {KO, "부숴 보세요", "**부숴**(break)를", NULL},
        {EN, "hint \"Redis can write two", "hint \"There are **two**",
         "en.md:83:17: `**` was not parsed"},
        {KO, "그 주문은", "그 주문은", NULL},
        {KO, "title: 새", "title: 새", NULL},
    };
    (void)state;
    rows_check(ROWS(rows), 0);
}

static void test_the_world_runs_and_soon(void **state)
{
    static const struct row rows[] = {
        {WORLD, "rate=500/s", "rate=80000/s", "world.lab:18:1: the run exceeds 2,000,000"},
        {WORLD, "orders.acked_lost > 4000", "orders.acked_lost > 9000",
         "world.lab:21:1: expected orders.acked_lost > 9000"},
        {WORLD, "machine app-1", "machin app-1", "world.lab:6:1: unknown command `machin`"},
        {WORLD, "unreachable == 0 max 60s", "unreachable == 0 max 1ms",
         "world.lab:19:11: `orders.unreachable == 0` did not become true"},
        {WORLD, "power-on redis-1", "power-on redis-9", "world.lab:15:17: unknown host `redis-9`"},
    };
    (void)state;
    rows_check(ROWS(rows), 0);
}

static void test_a_question_guards_a_fault(void **state)
{
    static struct copy copy;
    (void)state;
    copy_open(&copy);
    damage(&copy, WORLD, "at 10s power-cut redis-1\nat 12s power-on redis-1\n", "");
    damage(&copy, BOTH, " at=\"power-cut redis-1\"", "");
    look(&copy, 0, LANGUAGE_KO);
    copy_close(&copy);
    if (!strstr(copy.found, "ko.md:36:1: 이 질문에 연결된 장애가 없습니다"))
        fail_msg("%s", copy.found);
}

/* What a lesson says was measured is in the tables of what the real programs did. */
static void test_sources_are_measured(void **state)
{
    (void)state;
    glob_t paths;
    assert_int_equal(glob(OUTAGE_SOURCE_DIR "/tests/truth/*.tsv", 0, NULL, &paths), 0);
    const size_t table_count = paths.gl_pathc;
    char **tables = calloc(table_count, sizeof *tables);
    for (size_t t = 0; t < table_count; t++)
        tables[t] = reading_file(paths.gl_pathv[t], NULL, &(struct error){0});
    globfree(&paths);
    uint32_t count;
    struct content *list = content_paths_in(OUTAGE_SOURCE_DIR "/lessons", SHELF_LESSONS, &count);
    assert_true(count >= 3);
    for (uint32_t i = 0; i < count; i++) {
        char why[300], words[COMMAND_BYTES], *rest = words, *id;
        struct text text = TEXT(why);
        struct lesson *lesson = lesson_open(list[i].path, LANGUAGE_EN, &text);
        assert_non_null(lesson);
        const struct lesson_text *en = &lesson->text[LANGUAGE_EN];
        for (uint32_t b = 0; b < en->block_count[STEP_EXPLAIN]; b++) {
            if (en->blocks[STEP_EXPLAIN][b].kind != BLOCK_SOURCE)
                continue;
            snprintf(words, sizeof words, "%s", en->blocks[STEP_EXPLAIN][b].words);
            for (rest = words; (id = strsep(&rest, " "));) {
                char row[120];
                snprintf(row, sizeof row, "\n%s\t", id);
                bool measured = false;
                for (size_t t = 0; t < table_count; t++)
                    measured = measured || strstr(tables[t], row);
                if (!measured)
                    fail_msg("%s: nothing called %s was measured", list[i].path, id);
            }
        }
        lesson_close(lesson);
    }
    content_paths_free(list, count);
    for (size_t t = 0; t < table_count; t++)
        free(tables[t]);
    free(tables);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_a_right_lesson_is_green),
        cmocka_unit_test(test_front_matter),
        cmocka_unit_test(test_steps),
        cmocka_unit_test(test_both_languages_say_the_same),
        cmocka_unit_test(test_numbers_come_from_somewhere),
        cmocka_unit_test(test_what_is_named_is_there),
        cmocka_unit_test(test_questions_have_answers),
        cmocka_unit_test(test_goals_are_met_by_what_is_revealed_only),
        cmocka_unit_test(test_marks_of_a_map),
        cmocka_unit_test(test_an_error_in_an_inherited_world_names_en_md),
        cmocka_unit_test(test_parts_have_their_own_worlds),
        cmocka_unit_test(test_review_is_counted),
        cmocka_unit_test(test_words_as_they_are_shown),
        cmocka_unit_test(test_the_world_runs_and_soon),
        cmocka_unit_test(test_a_question_guards_a_fault),
        cmocka_unit_test(test_sources_are_measured),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
