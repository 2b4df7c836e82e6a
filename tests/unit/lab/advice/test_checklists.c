/* Tests how checklists are combined, and that every output keeps their conditions. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "lab/base/errors.h"
#include "lab/base/files/file_system.h"
#include "lab/modes/meeting/summary/conclusion.h"
#include "lab/modes/on_call/rules/drill/state.h"

static struct advice read_blocks(const char *names)
{
    struct advice advice = {0};
    if (!advice_add_blocks(&advice, names, &(struct error){0}))
        fail_msg("%s cannot be read", names);
    return advice;
}

static int count_occurrences(const char *text, const char *wanted)
{
    int count = 0;
    for (; (text = strstr(text, wanted)); text++)
        count++;
    return count;
}

static void assert_checklists(const struct advice *advice, const char *expected)
{
    char names[256];
    struct text text = TEXT_CLEARED(names);
    for (int i = 0; i < advice->count; i++)
        if (advice->steps[i].checklist_number == 1)
            text_printf(&text, "%s ", advice->steps[i].block);
    assert_string_equal(names, expected);
}

static void a_required_checklist_comes_first_and_only_once(void **)
{
    struct advice advice = read_blocks("compose-aof,redis-fsync-always");
    assert_checklists(&advice, "compose-check compose-backup compose-aof redis-fsync-always ");
    assert_false(advice_add_blocks(&advice, "missing", &(struct error){0}));
    assert_int_equal(advice.count, 0);
}

static void every_block_is_valid_and_no_sentence_is_cut(void **)
{
    char folder[FILE_SYSTEM_PATH_BYTES];
    uint32_t count;
    assert_true(advice_append_folder(&TEXT_CLEARED(folder)));
    char **names = folder_names(folder, &count);
    assert_true(count > 0);

    for (uint32_t i = 0; i < count; i++) {
        names[i][strcspn(names[i], ".")] = 0;
        struct advice advice = read_blocks(names[i]);
        for (int k = 0; k < advice.count * LANGUAGES; k++) {
            struct advice_parts parts;
            advice_make_parts(&parts, &advice, k / LANGUAGES, (enum language)(k % LANGUAGES));
            for (int kind = 0; kind < ADVICE_PART_KINDS; kind++)
                if (kind != ADVICE_PART_CODE)
                    assert_true(strlen(parts.texts[kind]) < ADVICE_PROSE_BYTES - 4);
        }
        advice_release(&advice);
    }
    folder_names_free(names, count);
}

static void exports_and_meeting_notes_have_a_fence_and_conditions_for_each_step(void **)
{
    static struct conclusion conclusion;
    struct advice advice = read_blocks("compose-aof");
    char *text;
    size_t bytes;
    FILE *file = open_memstream(&text, &bytes);

    advice_write_markdown(file, &advice, LANGUAGE_EN);
    conclusion_set_settings(&conclusion, "AOF", &advice, LANGUAGE_EN);
    conclusion_write_settings(file, &conclusion);
    assert_int_equal(fclose(file), 0);

    assert_int_equal(count_occurrences(text, "```sh\n"), 2 * advice.count);
    assert_int_equal(count_occurrences(text, "```\n\nExpect: "), 2 * advice.count);
    assert_int_equal(count_occurrences(text, "\nOtherwise: "), 2 * advice.count);
    assert_int_equal(count_occurrences(text, "redis.io/docs"), 2 * 3);
    free(text);
    advice_release(&advice);
}

static void the_longest_recommendation_fits_a_meetings_notes(void **)
{
    static struct conclusion conclusion;
    struct advice advice = read_blocks("redis-replica,sentinel-monitor,spring-sentinel-failover");
    conclusion_set_settings(&conclusion, "Sentinel", &advice, LANGUAGE_KO);
    assert_non_null(strstr(conclusion.settings, "read-from"));
    advice_release(&advice);
}

static void a_later_link_replaces_one_that_starts_with_the_same_block(void **)
{
    static const char *const text[] = {"Redis", "Redis"};
    struct advice advice = {0};
    struct error error;
    assert_true(advice_add_link(&advice, text, "redis-replica", &error));
    assert_true(advice_add_link(&advice, text, "keepalived", &error));
    assert_true(advice_add_link(&advice, text, "redis-replica,sentinel-monitor", &error));
    assert_false(advice_add_link(&advice, text, "keepalived,../order", &error));
    assert_ptr_equal(error.id, ERROR_BLOCK_UNKNOWN);

    assert_int_equal(advice.count, 2);
    assert_string_equal(advice.steps[0].code[LANGUAGE_EN],
                        "outage checklist redis-replica sentinel-monitor\n");
    advice_release(&advice);
}

static struct advice read_runbook(struct block *fences, uint32_t count)
{
    const struct lesson_text text = {.blocks[DRILL_SECTION_RUNBOOK] = fences,
                                     .block_count[DRILL_SECTION_RUNBOOK] = count};
    struct advice runbook = {0};
    for (uint32_t i = 0; i < count; i++)
        assert_true(
            drill_runbook_block_add(&runbook, &text, &fences[i], LANGUAGE_EN, &(struct error){0}));
    return runbook;
}

static void a_runbook_that_includes_steps_of_a_checklist_gets_all_of_it(void **)
{
    struct block fence = {
        .kind = BLOCK_CODE,
        .info = (char[]){"sh On the host"},
        .words = (char[]){"date\ninclude compose-aof 1\ninclude compose-aof 2\nuptime"}};
    struct advice runbook = read_runbook(&fence, 1);
    assert_checklists(&runbook, "compose-check compose-backup compose-aof ");
    assert_string_equal(runbook.steps[0].place[LANGUAGE_EN], "On the host");
    assert_string_equal(runbook.steps[0].code[LANGUAGE_EN], "date\n");
    assert_string_equal(runbook.steps[runbook.count - 1].code[LANGUAGE_EN], "uptime\n");
    advice_release(&runbook);
}

static void a_runbook_uses_the_parameters_of_every_include_line(void **)
{
    static struct {
        char first[96], second[96];
        const char *code;
        int count;
    } rows[] = {
        {"include redis-cluster 1 replicas=2", "date\n\ninclude redis-cluster 2 nodes=\"a b\"",
         "create a b --cluster-replicas 2", 1},
        {"include redis-cluster 1", "include redis-cluster 2 nodes=a", "create n1", 0},
        {"include redis-cluster", "include redis-cluster 2 nodes=a", "create a ", 1},
        {"include redis-cluster", "include redis-cluster nodes=a", "create n1", 1},
        {"include redis-cluster 2 nodes=a", "include redis-cluster 2", "create n1", 1},
        {"include redis-cluster 1 replicas=2\ninclude redis-cluster 2 nodes=a",
         "include redis-cluster 2 nodes=b", "create b --cluster-replicas 2", 1},
        {"include redis-cluster 1 nodes=a", "include redis-cluster 2 nodes=b", "create a ", 1}};

    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        struct block fences[] = {{.kind = BLOCK_CODE, .words = rows[i].first},
                                 {.kind = BLOCK_CODE, .words = rows[i].second}};
        struct advice runbook = read_runbook(fences, 2);
        int count = 0;
        for (int k = 0; k < runbook.count; k++)
            count += count_occurrences(runbook.steps[k].code[LANGUAGE_EN], rows[i].code);
        advice_release(&runbook);
        if (count != rows[i].count)
            fail_msg("row %zu has `%s` %d times", i, rows[i].code, count);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_runbook_uses_the_parameters_of_every_include_line),
        cmocka_unit_test(a_required_checklist_comes_first_and_only_once),
        cmocka_unit_test(every_block_is_valid_and_no_sentence_is_cut),
        cmocka_unit_test(exports_and_meeting_notes_have_a_fence_and_conditions_for_each_step),
        cmocka_unit_test(the_longest_recommendation_fits_a_meetings_notes),
        cmocka_unit_test(a_later_link_replaces_one_that_starts_with_the_same_block),
        cmocka_unit_test(a_runbook_that_includes_steps_of_a_checklist_gets_all_of_it),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
