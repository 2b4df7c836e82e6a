/*
 * Tests the optional lines of lesson files: how they are parsed, and what `outage check` reports
 * about them.
 */
/* Tier: ci, costly. */
#include "tests/unit/fixtures/lesson_copy.h"

static struct copy copy;

static int copy_skeleton(void **)
{
    copy_lesson(&copy, "lessons/skeleton", "01-skeleton");
    return 0;
}

static int remove_copy(void **)
{
    copy_close(&copy);
    return 0;
}

static struct lesson *open_copy(void)
{
    char error_text[400] = "";
    struct lesson *lesson = lesson_open(copy.folder, LANGUAGE_EN, &TEXT(error_text));
    if (!lesson)
        fail_msg("%s", error_text);
    return lesson;
}

static void the_skeleton_passes_without_a_warning(void **)
{
    look(&copy, 1, LANGUAGE_EN);
    assert_string_equal(copy.found, "");
}

static void the_accessors_return_the_parsed_values(void **)
{
    struct lesson *lesson = open_copy();
    const struct lesson_text *text = &lesson->text[LANGUAGE_EN];
    char facts[400] = "";
    assert_non_null(strstr(lesson_teaser(text), "home screen"));
    assert_int_equal(text->questions[0].scale, 10000);
    assert_string_equal(text->questions[0].label, "orders lost");
    assert_string_equal(text->questions[1].button, "Pull the plug");
    lesson_facts(&TEXT(facts), text, STEP_PREDICT, 0);
    assert_non_null(strstr(facts, "Persistence is off"));
    assert_null(lesson_caption(text, STEP_WATCH, 0, 10 * SECOND_NS - 1));
    assert_non_null(strstr(lesson_caption(text, STEP_WATCH, 0, 10 * SECOND_NS)->text, "is off"));
    assert_non_null(strstr(lesson_result_caption(text, STEP_WATCH, 0)->detail, "No error"));
    assert_int_equal(lesson_worst_moment(text, STEP_WATCH, 0), 12 * SECOND_NS);
    assert_string_equal(lesson_event_label(text, STEP_WATCH, 0, 12 * SECOND_NS), "Power on");
    assert_null(lesson_event_label(text, STEP_WATCH, 0, 10 * SECOND_NS));
    assert_int_equal(lesson_worst_moment(text, STEP_VARY, 0), 12 * SECOND_NS);
    assert_string_equal(text->questions[1].counter, "orders.failed");
    assert_string_equal(text->questions[1].hides[0], "orders.failed");
    assert_string_equal(lesson_no_change_real_setting(text), "appendonly no");
    assert_string_equal(lesson_annotation(text, ANNOTATION_TERM, STEP_WORK, 0, 0)->text,
                        "Durability");
    assert_string_equal(lesson_column(text, &text->blocks[STEP_VARY][1]), "Orders lost");
    struct code_heading heading = lesson_code_heading(&text->blocks[STEP_WORK][1]);
    assert_string_equal(heading.language, "sh");
    assert_string_equal(heading.tag, "Redis");
    assert_string_equal(heading.title, "Show the persistence settings");
    lesson_close(lesson);
}

static void an_option_has_a_label_commands_and_a_reason(void **)
{
    struct lesson *lesson = open_copy();
    struct lesson_option option;
    char command[80];
    const char *line = "tell a SET k \"x && # y\" && kill a# label && no command";
    assert_true(lesson_option(&lesson->text[LANGUAGE_KO], 2, &option));
    assert_false(lesson_option(&lesson->text[LANGUAGE_KO], 3, &option));
    assert_true(lesson_option(&lesson->text[LANGUAGE_EN], 1, &option));
    assert_string_equal(option.real_setting, "save 60 1");
    assert_true(lesson_option(&lesson->text[LANGUAGE_EN], 2, &option));
    assert_null(option.real_setting);
    assert_string_equal(option.label, "More memory");
    assert_string_equal(option.commands, "set redis-1 ram=8GiB && set cache maxmemory=6GiB");
    assert_non_null(strstr(option.rationale, "any size"));
    assert_false(lesson_option(&lesson->text[LANGUAGE_EN], 3, &option));
    assert_true(lesson_next_command(&line, TEXT(command)));
    assert_string_equal(command, "tell a SET k \"x && # y\"");
    assert_true(lesson_next_command(&line, TEXT(command)));
    assert_string_equal(command, "kill a");
    assert_false(lesson_next_command(&line, TEXT(command)));
    lesson_close(lesson);
}

static void assert_sentence(struct sentence sentence, const char *expected)
{
    assert_int_equal(sentence.length, strlen(expected));
    assert_memory_equal(sentence.start, expected, sentence.length);
}

static void an_explanation_has_a_cause_callouts_and_a_concept(void **)
{
    damage(&copy, EN, "is **durability**.", "is **durability**. It costs 1.5 ms, e.g. here.");
    damage(&copy, BOTH, "callout memory", "callout main:memory");
    struct lesson *lesson = open_copy();
    const struct lesson_text *text = &lesson->text[LANGUAGE_EN];
    const struct annotation *chart = lesson_annotation(text, ANNOTATION_CHART, STEP_EXPLAIN, 0, 0);
    struct lesson_callout callout;
    int64_t limit = 0;
    assert_sentence(lesson_explain_sentence(text, 0, 0),
                    "Redis replies OK as soon as a write is in memory.");
    assert_ptr_equal(lesson_concept_sentence(text, 0).start,
                     lesson_explain_sentence(text, 0, 3).start);
    assert_sentence(lesson_explain_sentence(text, 0, 4), "It costs 1.5 ms, e.g. here.");
    assert_sentence(lesson_explain_sentence(text, 0, 5), "");
    assert_string_equal(lesson_concept(text, 0)->text, "Durability");
    assert_string_equal(lesson_concept(&lesson->text[LANGUAGE_KO], 0)->text, "내구성");
    assert_true(lesson_callout(text, 0, 1, &callout));
    assert_string_equal(callout.variant, "main");
    assert_string_equal(callout.part, "memory");
    assert_false(lesson_callout(text, 0, 2, &callout));
    assert_true(lesson_chart_limit(chart, UNIT_COUNT, &limit));
    assert_int_equal(limit, 500);
    assert_string_equal(chart->limit_label, "one second of orders");
    lesson_close(lesson);
}

/* Each row changes the released skeleton, whose lines and columns are fixed. */
#define IN_WATCH(line)   "ask \"", line "\nask \""
#define IN_EXPLAIN(line) "own orders", line "\nown orders"
#define IN_VARY(line)    "ram=8GiB\n", "ram=8GiB\n" line "\n"

static void mistakes_are_reported_with_line_and_column(void **)
{
    static const struct row rows[] = {
        {BOTH, IN_WATCH("caption soon \"A\""), "en.md:55:9: this `caption` line is malformed"},
        {BOTH, IN_WATCH("caption 1s \"A\" b"), "en.md:55:16: this `caption` line is malformed"},
        {BOTH, IN_WATCH("worst-moment"), "en.md:55:1: this `worst-moment` line is malformed"},
        {BOTH, IN_WATCH("event 1s \"A\"\nevent 1s \"B\""), "en.md:56:1: `event` appears twice"},
        {BOTH, IN_WATCH("why \"A\""), "en.md:55:1: `why` is not allowed in this step"},
        {BOTH, IN_WATCH("caption 5min \"A\""), "en.md:55:1: the run ends at"},
        {BOTH, IN_WATCH("caption 1s \"All 17\""), "en.md:55:17: the number 17 has no source"},
        {BOTH, IN_WATCH("caption 1s \"{a.b}\""), "en.md:55:13: `a.b` is not a metric"},
        {BOTH, IN_WATCH("event 10s \"{cache.keys}\""),
         "en.md:55:12: the placeholder `{cache.keys}` is not expanded"},
        {KO, IN_WATCH("worst-moment 1s"),
         "ko.md:55:1: `worst-moment` differs between ko.md and en.md"},
        {BOTH, IN_EXPLAIN("chart cache.keys \"Keys\""), "en.md:71:7: `cache.keys` is not recorded"},
        {BOTH, IN_EXPLAIN("callout cache"), "en.md:71:9: this `callout` line is malformed"},
        {BOTH, IN_EXPLAIN("callout cache \"A\"\ncallout cache \"B\"\ncallout cache \"C\""),
         "en.md:73:1: too many `callout` entries; the limit is 2"},
        {BOTH, IN_EXPLAIN("callout buffer \"A\""),
         "en.md:71:9: the picture has no part `buffer`; the parts are: orders cache"},
        {BOTH, IN_EXPLAIN("callout a.unlock \"A\""),
         "en.md:71:9: the picture has no part `a.unlock`"},
        {BOTH, IN_EXPLAIN("callout rdb:cache \"A\""), "en.md:71:9: there is no case `rdb`"},
        {BOTH, IN_EXPLAIN("callout cache \"{a.b}\""), "en.md:71:16: `a.b` is not a metric"},
        {BOTH, IN_EXPLAIN("callout cache \"{cache.keys} keys\""), NULL},
        {KO, IN_EXPLAIN("callout cache \"A\""), "ko.md:71:1: `callout` differs between"},
        {BOTH, IN_EXPLAIN("chart orders.acked \"A\" limit=5"), "this `chart` line is malformed"},
        {BOTH, IN_EXPLAIN("chart orders.acked \"A\" limit=5ms \"B\""),
         "`5ms` is not a valid limit"},
        {BOTH, IN_VARY("real \"a 17\"\nreal \"b\""), "en.md:95:1: `real` appears twice"},
        {BOTH, IN_VARY("hint \"A\"\nreal \"b\""), "en.md:95:1: `real` describes one option"},
        {BOTH, IN_VARY("name ram-17 was=1c0ffee5,2a"), NULL},
        {BOTH, IN_VARY("name"), "this `name` line is malformed"},
        {BOTH, IN_VARY("name a+b"), "en.md:94:6: this `name` line is malformed"},
        {BOTH, IN_VARY("name a was=2a,"), "en.md:94:8: this `name` line is malformed"},
        {BOTH, IN_VARY("name a\nset redis-1 cores=2\nname a"), "en.md:96:6: `a` appears twice"},
        {BOTH, IN_VARY("hint \"A\"\nname a"), "en.md:95:1: `name` names one option"},
        {BOTH, IN_VARY("set cache appendonly=yes save=\"\"\nrecommended"), NULL},
        {BOTH, IN_VARY("require \"Keys\" cache.keys > 0\nfixed orders cache.maxmemory"), NULL},
        {BOTH, IN_VARY("require cache.keys > 0"), "this `require` line is malformed"},
        {BOTH, IN_VARY("require \"Keys\" cache.keys == 0"), "`cache.keys == 0`"},
        {BOTH, IN_VARY("require \"Keys\" cache.kees > 0"), "`kees`"},
        {BOTH, IN_VARY("set redis-1 cores=2\nwhen cache.keys > 0"),
         "this `when` line is malformed"},
        {BOTH, IN_VARY("fixed cache.maxmemry"), "`cache.maxmemry` is not"},
        {KO, IN_VARY("fixed orders"), "`fixed` differs between ko.md and en.md"},
        {BOTH, IN_VARY("set redis-1 cores=2\nrecommended"),
         "the recommended option fails the goal"},
        {BOTH, IN_VARY("recommended\nset redis-1 cores=2\nrecommended"),
         "`recommended` appears twice"},
        {BOTH, IN_VARY("hint \"A\"\nrecommended"), "`recommended` marks one option"},
        {BOTH, IN_VARY("unlisted\nset redis-1 cores=2"), "put unlisted options last"},
        {BOTH, "## work\n", "## work\n```lab\nopen-block 9\n```\n", "At work has no code block 9"},
        {BOTH, "## work\n", "## work\n```lab\nopen-block\n```\n",
         "this `open-block` line is malformed"},
        {KO, IN_VARY("name a"), "ko.md:94:1: `name` differs between"},
        {KO, IN_VARY("real \"a\""), "ko.md:94:1: `real` differs between"},
        {BOTH, IN_VARY("worst-moment 5min"), "en.md:94:1: the run ends at"},
        {BOTH, "unit=orders hides", "counter=orders.acked hides", "is not allowed here"},
        {BOTH, " choice ", " choice counter=orders.faild ", "unknown metric `faild`"},
        {KO, " choice ", " choice counter=orders.failed ", "`counter` differs between"},
        {BOTH, IN_VARY("chart cache.kees \"Keys\""), "en.md:94:7: unknown metric `kees`"},
        {BOTH, IN_VARY("column \"A\""), "en.md:94:1: `column` sets the heading of a goal or price"},
        {BOTH, "price disk", "why \"A\"\nprice disk", "en.md:85:1: `why` explains one option"},
        {BOTH, IN_VARY("machine m && add store s on n"), "en.md:94:29: unknown host `n`"},
        {BOTH, IN_VARY("machine m && add store s on m\nwhy \"**{s.keys}**\""), NULL},
        {BOTH, "unit=orders hides", "scale=0 hides", "en.md:36:21: `scale=0` is not allowed here"},
        {KO, "unit=orders hides", "unit=orders scale=9000 hides",
         "`scale` differs between ko.md and en.md"},
        {KO, "needs:\n", "needs:\nteaser: A\n",
         "ko.md:6:1: `teaser` differs between ko.md and en.md"},
    };
    rows_check(ROWS(rows), 0);
}

static void chart_with_a_file_is_still_a_command(void **)
{
    damage(&copy, BOTH, "pause cache", "chart run.svg");
    struct lesson *lesson = open_copy();
    const struct block *block = &lesson->text[LANGUAGE_EN].blocks[STEP_TRY][2];
    assert_int_equal(block->kind, BLOCK_COMMAND);
    assert_non_null(strstr(block->words, "chart run.svg"));
    lesson_close(lesson);
}

static void long_text_and_dependent_options_are_only_warnings(void **)
{
    damage(&copy, EN, "is wiped.", "is wiped, which takes far more words to say than one row has.");
    damage(&copy, BOTH, "set cache save=\"60 1\"", "machine m\nadd store s on m");
    damage(&copy, WORLD, "watch orders.acked",
           "watch orders.sent orders.failed cache.keys orders.acked");
    look(&copy, 0, LANGUAGE_EN);
    assert_non_null(strstr(copy.found, "warning: only the first 4 watched"));
    assert_int_equal(copy.failed, 0);
    assert_non_null(strstr(copy.found, "words; shorten it to 15"));
    assert_non_null(strstr(copy.found, "warning: this option depends on another option"));
}

static void a_setting_without_effect_is_a_warning(void **)
{
    damage(&copy, WORLD, "watch orders.acked", "machine idle clock_offset=1s\nwatch orders.acked");
    look(&copy, 2, LANGUAGE_EN);
    assert_int_equal(copy.failed, 0);
    const char *warning = strstr(copy.found, ":14: warning: idle: clock_offset has no effect");
    assert_non_null(warning);
    assert_null(strstr(warning + 1, ":14: warning: idle:"));
}

#define TEN_WORDS "a b c d e f g h i {orders.rate} "

static void each_budget_has_its_warning(void **)
{
    static const char *const changes[][3] = {
        {"An app writes", TEN_WORDS "An app writes", "have 29 words; shorten them to 25"},
        {"How many acknowledged orders are lost?", TEN_WORDS, "has 16 words; shorten it to 15"},
        {"No response at all", "a b c d e f g h 9", "has 9 words; shorten it to 8"},
        {"Redis replies OK as", TEN_WORDS "Redis replies OK as", "has 21 words; shorten it to 16"},
        {"Each of these", TEN_WORDS "Each of these", "has 18 words; shorten it to 14"},
        {"\"An acknowledged", "\"a b c d e f g An acknowledged", "has 13 words; shorten it to 12"},
        {"Goal: survive", TEN_WORDS "Goal: survive", "sentence has 21 words; shorten it to 15"},
        {"A power cut wipes", TEN_WORDS TEN_WORDS "A power cut wipes",
         "28 words; shorten it to 20"},
        {"# More memory", "# More memory than any host can hold",
         "34 columns wide; shorten it to 28"},
        {"save 60 1", "save 3600 1 300 100 60 10000 30 5 1", "35 columns wide; shorten it to 34"}};
    for (size_t i = 0; i < sizeof changes / sizeof *changes; i++)
        damage(&copy, EN, changes[i][0], changes[i][1]);
    damage(&copy, BOTH, "set redis-1 ram",
           "kill cache\nkill cache\nkill cache\nkill cache\nset redis-1 ram");
    look(&copy, 0, LANGUAGE_EN);
    assert_int_equal(copy.failed, 0);
    assert_non_null(strstr(copy.found, "warning: Fix has 7 options; keep at most 6"));
    for (size_t i = 0; i < sizeof changes / sizeof *changes; i++)
        if (!strstr(copy.found, changes[i][2]))
            fail_msg("no `%s` in:\n%s", changes[i][2], copy.found);
}

#define WITH_SKELETON(test) cmocka_unit_test_setup_teardown(test, copy_skeleton, remove_copy)

int main(void)
{
    const struct CMUnitTest tests[] = {
        WITH_SKELETON(the_skeleton_passes_without_a_warning),
        WITH_SKELETON(the_accessors_return_the_parsed_values),
        WITH_SKELETON(an_option_has_a_label_commands_and_a_reason),
        WITH_SKELETON(an_explanation_has_a_cause_callouts_and_a_concept),
        WITH_SKELETON(a_setting_without_effect_is_a_warning),
        WITH_SKELETON(each_budget_has_its_warning),
        cmocka_unit_test(mistakes_are_reported_with_line_and_column),
        WITH_SKELETON(chart_with_a_file_is_still_a_command),
        WITH_SKELETON(long_text_and_dependent_options_are_only_warnings),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
