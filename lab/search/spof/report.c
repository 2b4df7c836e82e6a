/* Formats the result of the worst-case search as text and as JSON. */
#include <string.h>

#include "lab/output/export/json.h"
#include "lab/base/words/printable.h"
#include "lab/search/spof/worst_case.h"

#define WORDS_BYTES 262144 /* The text of one set, whose command repeats every --set. */

static char words[WORDS_BYTES];

struct said {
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
static void word_add(struct text *text, const char *before, const char *word)
{
    text_add(text, before);
    shell_word_append(text, word);
}

static void append_repeat_command(struct text *text, const struct worst_set *set,
                                  const struct spof_options *options)
{
    word_add(text, "outage spof ", options->file);
    for (const char *const *each = options->sets; each && *each; each++)
        word_add(text, " --set ", *each);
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

static void head_add(struct said *worst_report, bool given)
{
    const struct worst *worst = worst_report->worst;
    struct text *text = &worst_report->text;
    enum language language = worst_report->options->language;
    uint64_t singles = 0;
    for (uint32_t i = 0; i < worst->count; i++)
        singles += worst->sets[i].part_count == 1;
    if (worst->count == 0 && worst->whole)
        text_add(text, tr(language, "No single fault or pair of faults violates a goal.\n",
                          "목표를 위반하는 단일 장애나 이중 장애가 없습니다.\n"));
    else if (worst->count == 0)
        text_add(text, tr(language,
                          "The search ended before it found a combination that violates a goal.\n",
                          "목표를 위반하는 조합을 찾기 전에 탐색이 끝났습니다.\n"));
    else if (given && worst->sets[0].judged.count)
        text_add(text, tr(language, "These faults violate a goal.\n",
                          "이 장애 조합에서는 목표를 충족하지 못합니다.\n"));
    else if (given)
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

static void set_add(struct said *worst_report, const struct worst_set *set, bool given)
{
    struct text *text = &worst_report->text;
    enum language language = worst_report->options->language;
    text_add(text, "\n  ");
    if (set->count == 0)
        text_add(text, tr(language, "no fault", "장애 없음"));
    for (uint32_t i = 0; i < set->count; i++) {
        text_add(text, i ? "; " : "");
        fault_add(text, &set->faults[i]);
    }
    if (set->part_count == 2 && set->faults[set->count - 1].after_ns)
        text_add(text, tr(language, "   (harmless if the faults are simultaneous)",
                          "   (동시에 발생하면 목표를 충족합니다)"));
    for (uint32_t i = 0; i < set->judged.count; i++) {
        const struct goal_broken *broken = &set->judged.broken[i];
        if (i && broken->kind == GOAL_UNANSWERED && broken->found * 10 <= broken->of)
            continue; /* These few requests are about to fail like the others. */
        text_add(text, "\n    ");
        if (broken->part[0] && broken->kind != GOAL_GROWS)
            text_printf(text, "%s: ", broken->part);
        goals_broken_add(text, &worst_report->worst->goals, broken, language);
    }
    text_add(text, tr(language, "\n    availability ", "\n    가용성 "));
    value_add_screen(text,
                     &(struct value){.unit = UNIT_PERCENT, .number = (int64_t)set->availability});
    text_printf(
        text, tr(language, ", acknowledged writes lost: %s\n", ", 성공 응답 후 유실된 쓰기 %s건\n"),
        GROUPED(set->acked_lost));
    if (given)
        return;
    text_add(text, "    ");
    append_repeat_command(text, set, worst_report->options);
    text_add(text, "\n");
}

static void foot_add(struct said *worst_report, bool given)
{
    const struct worst *worst = worst_report->worst;
    struct text *text = &worst_report->text;
    enum language language = worst_report->options->language;
    text_add(text, tr(language, "\nGoals: ", "\n목표: "));
    goals_add(text, &worst->goals, language);
    if (!worst->goals.count)
        text_add(text, tr(language, ", no acknowledged write is lost", ", 유실 없음"));
    text_printf(text,
                tr(language, "\nMeasured for %s s, starting ", "\n측정 구간: %s초, 마지막 장애 "),
                GROUPED(SPOF_GOES_ON_NS / SECOND_NS));
    value_add_screen(text, &(struct value){.unit = UNIT_DURATION,
                                           .number = (int64_t)worst_report->options->settle_ns});
    text_add(text, tr(language, " after the last fault.\n", " 뒤부터\n"));
    if (!worst->whole)
        text_printf(
            text,
            tr(language, "Combinations tested: %s, untested: %s. Increase --for to test more.\n",
               "조합 %s개를 테스트했고 %s개가 남았습니다. 더 테스트하려면 --for를 늘리세요.\n"),
            GROUPED(worst->tried), GROUPED(worst->not_tried));
    else if (!given)
        text_printf(text,
                    tr(language, "Combinations tested: %s, untested: 0.\n",
                       "조합 %s개를 모두 테스트했습니다.\n"),
                    GROUPED(worst->tried));
}

static void flush_worst_report(FILE *file, struct said *worst_report)
{
    fputs(words, file);
    text_clear(&worst_report->text);
}

void worst_write_report(FILE *file, const struct worst *worst, const struct worst_options *options)
{
    struct said worst_report = {TEXT(words), worst, options->spof};
    bool given = options->withs && options->withs[0];
    text_clear(&worst_report.text);
    head_add(&worst_report, given);
    for (uint32_t i = 0; i < worst->count; i++) {
        set_add(&worst_report, &worst->sets[i], given);
        flush_worst_report(file, &worst_report);
    }
    foot_add(&worst_report, given);
    flush_worst_report(file, &worst_report);
}

/* --- JSON ------------------------------------------------------------------------------------- */

static void write_fault_set_json(struct json *json, const struct worst *worst,
                                 const struct worst_set *set, const struct spof_options *options)
{
    struct text text = TEXT(words);
    json_open(json, NULL, '{');
    json_open(json, "commands", '[');
    for (uint32_t i = 0; i < set->count; i++) {
        text_clear(&text);
        fault_add(&text, &set->faults[i]);
        json_string(json, NULL, words);
    }
    json_close(json, ']');
    json_open(json, "broken", '[');
    for (uint32_t i = 0; i < set->judged.count; i++) {
        text_clear(&text);
        goals_broken_add(&text, &worst->goals, &set->judged.broken[i], LANGUAGE_EN);
        json_string(json, NULL, words);
    }
    json_close(json, ']');
    json_value(json, "availability",
               &(struct value){.unit = UNIT_PERCENT, .number = (int64_t)set->availability});
    json_u64(json, "acked_lost", set->acked_lost);
    text_clear(&text);
    append_repeat_command(&text, set, options);
    json_string(json, "repeat", words);
    json_close(json, '}');
}

void worst_write_json(struct json *json, const struct worst *worst,
                      const struct worst_options *options)
{
    json_open(json, "sets", '[');
    for (uint32_t i = 0; i < worst->count; i++)
        write_fault_set_json(json, worst, &worst->sets[i], options->spof);
    json_close(json, ']');
    json_u64(json, "tried", worst->tried);
    json_u64(json, "not_tried", worst->not_tried);
}
