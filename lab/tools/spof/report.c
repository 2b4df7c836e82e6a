/* Formats the result of the worst-case search as text and as JSON. */
#include <string.h>

#include "lab/output/export/impact_json.h"
#include "lab/base/words/printable.h"
#include "lab/tools/spof/worst_case.h"

#define WORDS_BYTES 262144 /* The text of one set, whose command repeats every --set. */

static char report_buffer[WORDS_BYTES];

struct report_writer {
    struct text text;
    const struct worst *worst;
    const struct spof_options *options;
};

static void fault_add(struct text *text, const struct worst_fault *fault)
{
    if (fault->after_ns) {
        text_add(text, "after ");
        value_add_exact(text, fault->after_ns, UNIT_DURATION, NULL);
        text_add(text, " ");
    }
    text_add(text, fault->line);
}

/* Appends a word, quoted for a shell. */
static void word_add(struct text *text, const char *prefix, const char *word)
{
    text_add(text, prefix);
    shell_word_append(text, word);
}

static void append_repeat_command(struct text *text, const struct worst_set *set,
                                  const struct spof_options *options)
{
    word_add(text, "outage spof ", options->file);
    for (const char *const *setting = options->sets; setting && *setting; setting++)
        word_add(text, " --set ", *setting);
    if (options->seed) {
        text_add(text, " --seed ");
        value_add_exact(text, options->seed, UNIT_COUNT, NULL);
    }
    if (set->settle_ns != SPOF_SETTLE_NS) {
        text_add(text, " --settle ");
        value_add_exact(text, set->settle_ns, UNIT_DURATION, NULL);
    }
    text_add(text, set->count ? "" : " --two");
    for (uint32_t i = 0; i < set->count; i++) {
        char line[WORST_LINE_BYTES + 48] = "";
        fault_add(&TEXT(line), &set->faults[i]);
        word_add(text, " --with ", line);
    }
}

/* --- Text ------------------------------------------------------------------------------------- */

static void append_heading(struct report_writer *writer, bool has_given_faults)
{
    const struct worst *worst = writer->worst;
    struct text *text = &writer->text;
    enum language language = writer->options->language;
    uint64_t singles = 0;
    for (uint32_t i = 0; i < worst->count; i++)
        singles += worst->sets[i].component_count == 1;
    if (worst->count == 0 && worst->is_complete)
        text_add(text, tr(language, "No single fault or pair of faults violates a goal.\n",
                          "목표를 위반하는 단일 장애나 이중 장애가 없습니다.\n"));
    else if (worst->count == 0)
        text_add(text, tr(language,
                          "The search ended before it found a combination that violates a goal.\n",
                          "목표를 위반하는 조합을 찾기 전에 탐색이 끝났습니다.\n"));
    else if (has_given_faults && worst->sets[0].judgment.count)
        text_add(text, tr(language, "These faults violate a goal.\n",
                          "이 장애 조합에서는 목표를 충족하지 못합니다.\n"));
    else if (has_given_faults)
        text_add(text, tr(language, "The system meets every goal despite these faults.\n",
                          "이 장애 조합에서도 모든 목표를 충족합니다.\n"));
    else if (worst->sets[0].count == 0)
        text_add(text, tr(language,
                          "A goal is violated even without a fault. Fix that first, or define your "
                          "own goal.\n",
                          "장애가 없어도 목표를 위반합니다. 이 문제를 먼저 해결하거나 goal을 직접 "
                          "정의하세요.\n"));
    else
        text_printf(text,
                    tr(language, "Faults that violate a goal (single: %s, pairs: %s):\n",
                       "단일 장애 %s개와 이중 장애 %s개에서 목표를 충족하지 못합니다.\n"),
                    GROUPED(singles), GROUPED(worst->count - singles));
}

static void append_fault_set(struct report_writer *writer, const struct worst_set *set,
                             bool has_given_faults)
{
    struct text *text = &writer->text;
    enum language language = writer->options->language;
    text_add(text, "\n  ");
    if (set->count == 0)
        text_add(text, tr(language, "no fault", "장애 없음"));
    for (uint32_t i = 0; i < set->count; i++) {
        text_add(text, i ? "; " : "");
        fault_add(text, &set->faults[i]);
    }
    if (set->component_count == 2 && set->faults[set->count - 1].after_ns)
        text_add(text, tr(language, "   (harmless if the faults are simultaneous)",
                          "   (동시에 발생하면 목표를 충족합니다)"));
    for (uint32_t i = 0; i < set->judgment.count; i++) {
        const struct goal_violation *violation = &set->judgment.violations[i];
        if (i && violation->kind == GOAL_NO_RESPONSE &&
            violation->actual * 10 <= violation->reference)
            continue; /* These few requests are about to fail like the others. */
        text_add(text, "\n    ");
        if (violation->component[0] && violation->kind != GOAL_BACKLOG_GROWS)
            text_printf(text, "%s: ", violation->component);
        goals_append_violation(text, &writer->worst->goals, violation, language);
    }
    text_add(text, tr(language, "\n    availability ", "\n    가용성 "));
    value_add_screen(text,
                     &(struct value){.unit = UNIT_PERCENT, .number = (int64_t)set->availability});
    text_add(text, "; ");
    impact_append_line(text, &set->impact, language);
    text_add_char(text, '\n');
    if (has_given_faults)
        return;
    text_add(text, "    ");
    append_repeat_command(text, set, writer->options);
    text_add(text, "\n");
}

static void append_footer(struct report_writer *writer, bool has_given_faults)
{
    const struct worst *worst = writer->worst;
    struct text *text = &writer->text;
    enum language language = writer->options->language;
    text_add(text, tr(language, "\nGoals: ", "\n목표: "));
    goals_append(text, &worst->goals, language);
    if (!worst->goals.count)
        text_add(text, tr(language, ", no acknowledged write is lost", ", 유실 없음"));
    text_printf(text,
                tr(language, "\nMeasured for %s s, starting ", "\n측정 구간: %s초, 마지막 장애 "),
                GROUPED(SPOF_GOES_ON_NS / SECOND_NS));
    value_add_screen(text, &(struct value){.unit = UNIT_DURATION,
                                           .number = (int64_t)writer->options->settle_ns});
    text_add(text, tr(language, " after the last fault.\n", " 뒤부터\n"));
    if (!worst->is_complete)
        text_printf(
            text,
            tr(language, "Combinations tested: %s, untested: %s. Increase --for to test more.\n",
               "조합 %s개를 테스트했고 %s개가 남았습니다. 더 테스트하려면 --for를 늘리세요.\n"),
            GROUPED(worst->tried), GROUPED(worst->not_tried));
    else if (!has_given_faults)
        text_printf(text,
                    tr(language, "Combinations tested: %s, untested: 0.\n",
                       "조합 %s개를 모두 테스트했습니다.\n"),
                    GROUPED(worst->tried));
}

static void flush_worst_report(FILE *file, struct report_writer *writer)
{
    fputs(report_buffer, file);
    text_clear(&writer->text);
}

void worst_write_report(FILE *file, const struct worst *worst_case,
                        const struct worst_options *options)
{
    struct report_writer writer = {TEXT(report_buffer), worst_case, options->spof};
    bool has_given_faults = options->withs && options->withs[0];
    text_clear(&writer.text);
    append_heading(&writer, has_given_faults);
    for (uint32_t i = 0; i < worst_case->count; i++) {
        append_fault_set(&writer, &worst_case->sets[i], has_given_faults);
        flush_worst_report(file, &writer);
    }
    append_footer(&writer, has_given_faults);
    flush_worst_report(file, &writer);
}

/* --- JSON ------------------------------------------------------------------------------------- */

static void write_fault_set_json(struct json *json, const struct worst *worst,
                                 const struct worst_set *set, const struct spof_options *options)
{
    struct text text = TEXT(report_buffer);
    json_open(json, NULL, '{');
    json_open(json, "commands", '[');
    for (uint32_t i = 0; i < set->count; i++) {
        text_clear(&text);
        fault_add(&text, &set->faults[i]);
        json_string(json, NULL, report_buffer);
    }
    json_close(json, ']');
    json_open(json, "broken", '[');
    for (uint32_t i = 0; i < set->judgment.count; i++) {
        text_clear(&text);
        goals_append_violation(&text, &worst->goals, &set->judgment.violations[i], LANGUAGE_EN);
        json_string(json, NULL, report_buffer);
    }
    json_close(json, ']');
    json_value(json, "availability",
               &(struct value){.unit = UNIT_PERCENT, .number = (int64_t)set->availability});
    json_u64(json, "acked_lost", set->impact.lost);
    text_clear(&text);
    append_repeat_command(&text, set, options);
    json_string(json, "repeat", report_buffer);
    impact_json_write(json, &set->impact);
    json_close(json, '}');
}

void worst_write_json(struct json *json, const struct worst *worst_case,
                      const struct worst_options *options)
{
    json_open(json, "sets", '[');
    for (uint32_t i = 0; i < worst_case->count; i++)
        write_fault_set_json(json, worst_case, &worst_case->sets[i], options->spof);
    json_close(json, ']');
    json_u64(json, "tried", worst_case->tried);
    json_u64(json, "not_tried", worst_case->not_tried);
}
