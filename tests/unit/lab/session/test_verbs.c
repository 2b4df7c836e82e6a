/* Tests that the tables of verbs agree with each other, and that scripts are parsed as commands. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>
#include <cmocka.h>

#include "lab/base/words/verb_words.h"
#include "lab/modes/lesson/flow/schedule.h"
#include "lab/session/language/script.h"
#include "sim/monitor/promql.h"

static struct scheduled_event parse_event(const char *text)
{
    struct script_line line;
    assert_true(script_parse_line(&line, text));
    return event_of_command(&line.command, line.time_ns);
}

static void every_fault_and_recovery_is_named_on_the_timeline(void **)
{
    for (const struct verb *verb = verbs; verb->name; verb++) {
        if (verb->undone_by)
            assert_non_null(verb_find(verb->undone_by));
        if (verb->effect != EFFECT_FAULT && verb->effect != EFFECT_RECOVERY)
            continue;
        const struct verb_words *labels = verb_event_words(verb->name);
        if (!labels) {
            fail_msg("%s has no row in verb_words.def", verb->name);
            return;
        }
        struct scheduled_event event = parse_event(verb->name);
        assert_int_equal(event_kind(&event),
                         verb->effect == EFFECT_FAULT ? EVENT_FAULT : EVENT_RECOVERY);
        for (enum language language = 0; language < LANGUAGES; language++) {
            char label[128] = "";
            event_label_add(&TEXT(label), &event, language);
            assert_string_equal(label, labels->label.in[language]);
            assert_non_null(labels->past_tense.in[language]);
            assert_non_null(event_button(&event, language));
            assert_non_null(word_verb(language, verb->name));
        }
    }
}

static void every_row_of_the_faults_menu_is_a_verb(void **)
{
    for (const struct verb_words *labels = verb_words; labels->verb; labels++)
        if (labels->summary.in[LANGUAGE_EN]) {
            assert_non_null(verb_find(labels->verb));
            assert_non_null(labels->summary.in[LANGUAGE_KO]);
            assert_non_null(verb_event_words(labels->verb));
        }
}

static void restart_is_a_fault_and_a_neutral_amount_is_a_recovery(void **)
{
    static const struct {
        const char *line;
        enum event_kind kind;
    } rows[] = {{"restart cache", EVENT_FAULT},
                {"burn app-1 0%", EVENT_RECOVERY},
                {"burn app-1 0.5%", EVENT_FAULT},
                {"spike users x1.0", EVENT_RECOVERY},
                {"spike users x10", EVENT_FAULT},
                {"spike users x1.05", EVENT_FAULT},
                {"bulk-write db-1 max", EVENT_FAULT},
                {"ramp users", EVENT_CHANGE},
                {"tell  b  REPLICAOF  NO  ONE", EVENT_RECOVERY}};
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        struct scheduled_event event = parse_event(rows[i].line);
        assert_int_equal(event_kind(&event), rows[i].kind);
    }
    assert_true(verb_has_flags("restart", VERB_STARTS));
}

static void a_script_yields_variants_times_and_comments(void **)
{
    struct script_cursor cursor = {.rest = "# title\nroute buy\n  sleep 1ms\n\n"
                                           "aof:\tat  20s  tell cache SET k \"#1\" # why\r\n"
                                           "world \"open\nevery 1s rdb: kill cache"};
    struct script_line line;
    assert_true(script_next_line(&cursor, &line));
    assert_int_equal(line.whole.count, 0);
    assert_int_equal(line.comment, 0);
    assert_true(script_next(&cursor, &line) && script_line_is_plain(&line, "route"));

    assert_true(script_next(&cursor, &line) && script_line_is(&line, "tell"));
    assert_int_equal(line.number, 5);
    assert_string_equal(line.variant, "aof");
    assert_int_equal(line.timing, TIMING_AT);
    assert_int_equal(line.time_ns, 20 * SECOND_NS);
    assert_string_equal(command_word(&line.command, 4), "#1");
    assert_memory_equal(line.text + line.comment, "# why", 5);

    assert_true(script_next(&cursor, &line) && script_line_is(&line, "kill"));
    assert_string_equal(line.variant, "rdb");
    assert_int_equal(line.timing, TIMING_EVERY);
    assert_false(script_next(&cursor, &line));
    assert_false(script_parse_line(&line, "at"));
}

static void comments_and_names_are_not_commands(void **)
{
    assert_false(script_runs("# report ledger\nworld \"report ledger\"\n", "report", "ledger"));
    assert_false(script_runs("machine rewind\n", "rewind", NULL));
    assert_false(script_runs("report variants\n", "report", "ledger"));
    assert_true(script_runs("run 1s\na:  at 5s  report   ledger", "report", "ledger"));
}

static void alert_rules_are_recognized_with_any_spacing(void **)
{
    struct promql_rule rule =
        promql_classify("rate(users.failed[60s])/rate( users.sent[1m] )>0.05");
    assert_int_equal(rule.form, RULE_ERROR_RATE_ABOVE);
    assert_string_equal(rule.component, "users");
    assert_true(rule.threshold == 0.05 && !rule.reads_latency);
    rule = promql_classify("histogram_quantile(0.99,  rate(web.latency_bucket[1m]))  >  2");
    assert_int_equal(rule.form, RULE_P99_ABOVE);
    assert_true(rule.threshold == 2 && rule.reads_latency);
    assert_int_equal(promql_classify("rate(a.failed[1m]) / rate(b.sent[1m]) > 1").form, RULE_OTHER);
    assert_false(promql_classify("latency.up == 0").reads_latency);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(every_fault_and_recovery_is_named_on_the_timeline),
        cmocka_unit_test(every_row_of_the_faults_menu_is_a_verb),
        cmocka_unit_test(restart_is_a_fault_and_a_neutral_amount_is_a_recovery),
        cmocka_unit_test(a_script_yields_variants_times_and_comments),
        cmocka_unit_test(comments_and_names_are_not_commands),
        cmocka_unit_test(alert_rules_are_recognized_with_any_spacing),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
