/* Tests an answer as text, Markdown and JSON, and its commands in --plain. */
#include "lab/modes/explore/tradeoffs/json.h"
#include "tests/unit/fixtures/tiny_answer.h"

static const char *format_report(void (*append)(struct text *, const struct tradeoffs_report *))
{
    append(&TEXT_CLEARED(tiny.text), answer_make_report());
    return tiny.text;
}

static const char *format_settings(int option)
{
    tradeoffs_append_settings(&TEXT_CLEARED(tiny.text), answer_make_report(), option);
    return tiny.text;
}

/* Redirects the stream into `tiny.text`, and returns the value for end_capture(). */
static FILE *begin_capture(FILE **stream)
{
    FILE *original = *stream;
    tiny.text[0] = 0;
    *stream = fmemopen(tiny.text, sizeof tiny.text, "w");
    return original;
}

static void end_capture(FILE **stream, FILE *original)
{
    const int status = fclose(*stream);
    *stream = original;
    assert_int_equal(status, 0);
}

static enum tradeoffs_reply run_line(const char *line)
{
    FILE *original = begin_capture(&stdout);
    const enum tradeoffs_reply reply = tradeoffs_run_plain_line(tiny.model, line);
    end_capture(&stdout, original);
    return reply;
}

static const char *format_choices(void)
{
    FILE *original = begin_capture(&stdout);
    tradeoffs_print_plain_choices(tiny.model);
    end_capture(&stdout, original);
    return tiny.text;
}

static bool verify_claims(void)
{
    FILE *original = begin_capture(&stderr);
    const bool all_hold = explore_verify_tradeoffs_claims(answer_make_report());
    end_capture(&stderr, original);
    return all_hold;
}

static void text_and_markdown_have_the_whole_answer(void **)
{
    answer_open(ANSWER_FULL);
    answer_fill();
    assert_string_equal(format_report(tradeoffs_append_text),
                        "Which disk?\n"
                        "Use AOF. It acks 100.\n"
                        "\n"
                        "One crash\n"
                        "Option     Lost in the crash   Acked\n"
                        "No disk   × 20 (every order)     300\n"
                        "RDB                      ! 5     200\n"
                        "AOF                      ✓ 0     100\n"
                        "✓ good, ! tight, × failure\n"
                        "\n"
                        "Watch out: Disks fail.\n"
                        "\n"
                        "What each option suits:\n"
                        "  No disk: Caches\n"
                        "  RDB: Sessions\n"
                        "  AOF: Orders\n");
    assert_string_equal(format_report(tradeoffs_append_markdown),
                        "## Which disk?\n"
                        "\n"
                        "Use AOF. It acks 100.\n"
                        "\n"
                        "One crash\n"
                        "\n"
                        "| Option | Lost in the crash | Acked | Suits |\n"
                        "| --- | ---: | ---: | --- |\n"
                        "| No disk | × 20 (every order) | 300 | Caches |\n"
                        "| RDB | ! 5 | 200 | Sessions |\n"
                        "| AOF | ✓ 0 | 100 | Orders |\n"
                        "\n"
                        "✓ good, ! tight, × failure\n"
                        "\n"
                        "**Watch out:** Disks fail.\n");
    assert_string_equal(format_report(tradeoffs_append_caveats), "\n- One host.\n- No replica.\n");
}

static void a_cumulative_option_includes_the_settings_above_it(void **)
{
    answer_open(ANSWER_BARE "tradeoffs cumulative\n");
    assert_text_has(format_report(tradeoffs_append_text), "× failure\n\nNotes:\n");
    assert_text_has(format_report(tradeoffs_append_markdown),
                    "| Each row adds to the last | Lost in the crash | Acked | Note |");
    assert_text_lacks(tiny.text, "Watch out");
    assert_text_has(format_settings(2), "AOF: Orders\n\nsave 60 1\nappendfsync always\n\n");
}

static void a_tuned_option_has_only_the_blocks_of_its_changes(void **)
{
    answer_open(ANSWER_CHAT);
    assert_string_equal(format_settings(1), "Tuned: With changes\n\n");
    answer_set_search(1, 20000, 21000, true)->tuning.changes = bitset_of(3);
    assert_text_has(format_settings(1), "changes\n\n1. In the file\nmax-connections=18000\n");
}

static void json_has_every_part_of_the_table(void **)
{
    answer_open(ANSWER_FIELDS ANSWER_FULL "tradeoffs definition \"A `disk` keeps data.\"\n");
    answer_fill();
    assert_text_has(
        answer_format_json(false),
        "{schema: outage.tradeoffs/1,experiment: tiny,question: Which disk?,answer: Use AOF. "
        "It acks 100.,"
        "conditions: Users online: 100 · RAM: 4 GiB · Interval: 10 s · One crash,changed: ,"
        "definition: A disk keeps data.,warning: Disks fail.,recommended: aof,name: disk,"
        "questions: [disk],fields: [{name: online,label: Users online,text: 100,value: 100},"
        "{name: ram,label: RAM,text: 4 GiB,value: 4294967296},{");
    assert_text_has(
        tiny.text,
        "}],columns: [{name: lost,listed: true,label: Lost in the crash,metric: orders.lost},"
        "{name: acked,listed: true,label: Acked,metric: orders.acked}],"
        "options: [{name: none,listed: true,label: No disk,suits: Caches,highlights: [],cells: ["
        "{column: lost,text: 20,metric: orders.lost,value: 20,best: false,good: false,"
        "tight: false,failure: true,down: false,reached: false,note: every order,"
        "changes: x@2s,compare: disk},{column: acked,");
    assert_text_has(tiny.text, "value: 5,best: false,good: false,tight: true,failure: false,");
    assert_text_has(tiny.text, "value: 0,best: true,good: true,tight: false,failure: false,");
    assert_text_has(tiny.text, "note: ,changes: disk=aof x@3s,compare: disk}]}],cautions: "
                               "[],caveats: [One host.,No replica.]}");
}

static void json_adds_unlisted_entries_and_scripts(void **)
{
    answer_open(ANSWER_OPTIONS
                "tradeoffs option old \"Old\" unlisted disk=aof\n"
                "tradeoffs suits \"Nobody\"\n"
                "tradeoffs column new orders.lost \"New\" x@2s\n"
                "tradeoffs column lost orders.lost \"Lost\" blank=\"orders.lost == 2\" x@2s\n"
                "tradeoffs column gone orders.lost \"Gone\" unlisted x@2s\n" ANSWER_SENTENCE);
    tiny.explore->tradeoffs.computes_unlisted = true;
    answer_set_cell(0, 0, 1)->known_probes = 0;
    answer_meet_conditions(answer_set_cell(1, 0, 2));
    answer_set_cell(2, 0, 3)->ended_early_ns = 3 * SECOND_NS;
    assert_text_has(answer_format_json(false), "columns: [{name: new,");
    assert_text_has(tiny.text, "changed: ,warning: ,recommended: null,");
    assert_text_has(tiny.text, "text: -,metric: orders.lost,value: null,");
    assert_text_has(tiny.text, "text: -,metric: orders.lost,value: 2,");
    assert_text_has(tiny.text, "reached: true,note: ,changes: disk=aof");
    assert_text_has(answer_format_json(true),
                    "columns: [{name: new,listed: true,label: New,metric: orders.lost},"
                    "{name: lost,listed: true,label: Lost,metric: orders.lost},"
                    "{name: gone,listed: false,label: Gone,metric: orders.lost}]");
    assert_text_has(tiny.text, "{name: old,listed: false,label: Old,suits: Nobody,highlights: "
                               "[],settings: appendonly yes");
    assert_text_has(tiny.text, "cells: [{column: new,");
    assert_text_has(tiny.text, "print orders.lost");
}

static void json_lists_an_unlisted_row_last(void **)
{
    answer_open(ANSWER_OPTIONS "tradeoffs cumulative\n"
                               "tradeoffs option new \"New\" disk=aof\n"
                               "tradeoffs suits \"Some\"\n"
                               "tradeoffs option old \"Old\" unlisted disk=aof\n"
                               "tradeoffs suits \"Nobody\"\n"
                               "tradeoffs settings \"inherited yes\"\n"
                               "tradeoffs option last \"Last\" selected disk=aof\n"
                               "tradeoffs suits \"All\"\n"
                               "tradeoffs column gone orders.lost \"Gone\" unlisted x@2s\n"
                               "tradeoffs column lost orders.lost \"Lost\" x@2s\n" ANSWER_SENTENCE);
    answer_set_column(0, 2, 1, 0);
    assert_shows(tiny.lab, "Note: All");
    assert_hides(tiny.lab, "Old");
    assert_hides(tiny.lab, "Gone");

    tiny.explore->tradeoffs.computes_unlisted = true;
    const char *rest = answer_format_json(true);
    const char *const parts[] = {
        "recommended: last",    "{name: lost,",
        "{name: gone,",         "{name: aof,",
        "{name: new,",          "{name: last,",
        "inherited yes",        "{name: old,listed: false,label: Old,suits: Nobody",
        "best: true,good: true"};
    for (size_t i = 0; i < sizeof parts / sizeof *parts; i++) {
        assert_text_has(rest, parts[i]);
        rest = strstr(rest, parts[i]);
    }
}

static void json_has_the_trial_that_decided_a_capacity(void **)
{
    answer_open(ANSWER_CHAT);
    answer_set_search(0, 50, 51, true)->capacity.initial.is_sampled = true;
    struct experiment_result *tuned = answer_set_search(1, 2000, 2100, true);
    tuned->tuning.changes = bitset_of(1);
    tuned->capacity.passed.is_sampled = true;
    assert_text_has(answer_format_json(false),
                    "value: 1000,cause: cpu,estimated: true,servers: null,");
    assert_text_has(tiny.text, "value: 50,cause: cpu,estimated: false,servers: null,");
    assert_text_has(tiny.text,
                    "value: 1000,estimated: false,servers: 1,utilization_percent: {cpu: 50},best");
    assert_text_has(
        tiny.text,
        "value: 2000,cause: cpu,estimated: true,servers: 1,utilization_percent: {cpu: 100},");
    assert_text_has(tiny.text, "changes: ,compare: setup");
    assert_text_has(tiny.text, "changes: setup=needed pool=more,");
}

static void a_built_in_cell_has_an_address(void **)
{
    tiny_open_link("#explore=shop,question=rate,rate=20/s&step=tradeoffs");
    assert_text_has(answer_format_json(false),
                    "address: #explore=shop,question=rate,rate=20,log=on,c@1s&compare=log}");
    assert_string_equal(format_choices(), "  rate=20/s  Orders\n"
                                          "  i  Checklist\n"
                                          "  ]  Another answer\n"
                                          "  [  Back to Try it\n"
                                          "Enter: Answer: Which option to choose\n");
    assert_int_equal(run_line("x"), TRADEOFFS_UNRECOGNIZED);
    assert_int_equal(run_line("]"), TRADEOFFS_CHANGED);
    assert_int_equal(tiny.explore->tradeoffs.question, 0);
}

static void claims_apply_only_to_the_default_numbers(void **)
{
    answer_open(ANSWER_FIELDS ANSWER_BARE
                "tradeoffs expect none:lost > 0\ntradeoffs expect aof:lost < rdb:lost\n");
    answer_fill();
    assert_true(verify_claims());
    assert_string_equal(tiny.text, "");
    answer_set_cell(2, 0, 7);
    assert_false(verify_claims());
    assert_text_has(tiny.text, "tiny.lab:34:1: expected aof:lost < rdb:lost; found 7, 5\n");
    run_line("online=5");
    answer_set_column(0, 0, 0, 0);
    assert_true(verify_claims());
}

static void plain_takes_several_numbers_on_a_line_or_none_of_them(void **)
{
    answer_open(ANSWER_FIELDS ANSWER_BARE);
    assert_int_equal(run_line("ram=8 GiB every=20 online=3000"), TRADEOFFS_CHANGED);
    assert_string_equal(tiny.text, "");
    assert_int_equal(run_line("ram=2 online=9001 every=0"), TRADEOFFS_HANDLED);
    assert_string_equal(tiny.text, "Users online takes a number from 1 to 9,000, not 9,001\n");
    assert_string_equal(tiny.model->message, "");
    assert_int_equal(run_line("ram=2 disk=aof"), TRADEOFFS_HANDLED);
    assert_text_has(tiny.text, "remove `disk=aof`");
    assert_int_equal(run_line("every=5 ram=online=5"), TRADEOFFS_HANDLED);
    assert_text_has(tiny.text, "RAM takes a number such as 4 GiB, not ``");
    assert_int_equal(run_line("]"), TRADEOFFS_UNRECOGNIZED);
    assert_string_equal(format_choices(), "  online=3,000  Users online\n"
                                          "  ram=8 GiB  RAM\n"
                                          "  every=20 s  Interval\n"
                                          "  i  Checklist\n"
                                          "Enter: Back to Try it\n");
}

static void plain_runs_the_table_again_with_a_typed_number(void **)
{
    answer_open("field rate \"Rate\" 10/s 1/s..99/s\n" TINY_WORLD
                "set orders rate=${rate - 5 / 1s}\n" TINY_DISK TINY_CRASH TINY_LOST
                "tradeoffs question \"Q?\"\n"
                "tradeoffs option none \"None\" disk=none\n"
                "tradeoffs suits \"Caches\"\n"
                "tradeoffs option aof \"AOF\" disk=aof\n"
                "tradeoffs suits \"Orders\"\n"
                "tradeoffs column lost orders.lost \"Lost\" x@2s\n"
                "tradeoffs answer \"It loses {none:lost}.\"\n");
    ASSERT_PLAIN_PRINTS(tiny.lab, "rate=15\nrate=1\n", "It loses 10.\n\nRate: 10/s\n",
                        "It loses 20.\n\nRate: 15/s\n", "has no value");
}

static void plain_prints_the_recommended_settings_last(void **)
{
    answer_open(ANSWER_FULL);
    assert_int_equal(run_line("i"), TRADEOFFS_HANDLED);
    assert_string_equal(strstr(tiny.text, "No disk"),
                        "No disk: Caches\n\nOne crash\n\nOne host.\n\nNo replica.\n");
    answer_fill();
    run_line("i");
    assert_text_has(
        tiny.text,
        "No disk: Caches\n\nRDB: Sessions\nThe answer recommends another row.\n\nsave 60 1\n\n");
    assert_text_has(strstr(tiny.text, "save 60"), "AOF: Orders\n\nappendfsync always\n\n");
}

static void only_an_option_with_settings_has_them_in_markdown(void **)
{
    answer_open(ANSWER_BARE);
    FILE *file = fmemopen(tiny.text, sizeof tiny.text, "w");
    tradeoffs_write_settings(file, answer_make_report(), 0);
    tradeoffs_write_settings(file, answer_make_report(), 1);
    assert_int_equal(fclose(file), 0);
    assert_text_has(tiny.text, "\nSettings for \"RDB\":\n\n```text\nsave 60 1\n```\n");
    assert_text_lacks(tiny.text, "No disk");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(text_and_markdown_have_the_whole_answer),
        cmocka_unit_test(a_cumulative_option_includes_the_settings_above_it),
        cmocka_unit_test(a_tuned_option_has_only_the_blocks_of_its_changes),
        cmocka_unit_test(json_has_every_part_of_the_table),
        cmocka_unit_test(json_adds_unlisted_entries_and_scripts),
        cmocka_unit_test(json_lists_an_unlisted_row_last),
        cmocka_unit_test(json_has_the_trial_that_decided_a_capacity),
        cmocka_unit_test(a_built_in_cell_has_an_address),
        cmocka_unit_test(claims_apply_only_to_the_default_numbers),
        cmocka_unit_test(plain_takes_several_numbers_on_a_line_or_none_of_them),
        cmocka_unit_test(plain_runs_the_table_again_with_a_typed_number),
        cmocka_unit_test(plain_prints_the_recommended_settings_last),
        cmocka_unit_test(only_an_option_with_settings_has_them_in_markdown),
    };
    return tiny_run_tests(tests);
}
