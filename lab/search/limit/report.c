/* Formats the result of a capacity search as a text table and as JSON. */
#include "lab/search/limit/report.h"

#include <stdlib.h>
#include <string.h>

#include "lab/base/words/printable.h"
#include "lab/import/import.h"
#include "lab/output/export/json.h"
#include "lab/search/limit/mitigations.h"
#include "lab/search/limit/bottleneck.h"
#include "sim/engine/text_table.h"

#define LABEL_CELLS 17

/* Starts a row with its label, and returns the cell after the label. */
static struct text *begin_row(struct text_table *table, const char *en, const char *ko)
{
    text_add(text_table_cell(table), tr(table->language, en, ko));
    return text_table_cell(table);
}

static const char *first_run(const struct text_table *table, const struct limit_result *result)
{
    return result->seeds > 1 ? tr(table->language, " (first run)", " (1회차)") : "";
}

static void append_passed_rows(struct text_table *table, const struct limit_result *result)
{
    struct text *cell = begin_row(table, "passed at", "통과한 부하");
    limit_load_add(cell, &result->raised, result->limit, table->language);
    text_printf(cell, tr(table->language, " for %s s", ", %s초 동안"),
                GROUPED(result->max_run_ns / SECOND_NS));
    if (result->held.p99_ns > 0) {
        cell = text_table_cell(table);
        text_add(cell, "p99 ");
        value_add_screen(cell,
                         &(struct value){.unit = UNIT_DURATION, .number = result->held.p99_ns});
    }
    text_table_end_row(table);
}

/* A route that returns early, as after a sell-out, does less work than the path of interest. */
static void outcome_rows(struct text_table *table, const struct route_outcomes *outcomes)
{
    const struct route_outcome *end = outcomes->list + outcomes->count;
    bool first = true;
    for (const struct route_outcome *at = outcomes->list; at < end; at++) {
        int64_t total = 0;
        for (const struct route_outcome *other = outcomes->list; other < end; other++)
            total += strcmp(other->route, at->route) == 0 ? other->runs : 0;
        if (at->runs <= 0)
            continue;
        struct text *cell =
            first ? begin_row(table, "route outcomes", "라우트 결과") : begin_row(table, "", "");
        TEXT_TEMPLATE(cell,
                      tr(table->language, "{0}: {2} of {3} runs ended with {1}",
                         "{0}: 실행 {3}건 중 {1} {2}건"),
                      at->route, at->name, GROUPED((uint64_t)at->runs), GROUPED((uint64_t)total));
        if (2 * at->runs > total && strcmp(at->name, "ok") != 0)
            text_add(cell, tr(table->language, ", so the limit measures that path",
                              ". 한계는 이 경로를 기준으로 측정한 값입니다"));
        text_table_end_row(table);
        first = false;
    }
}

static void retest_rows(struct text_table *table, const struct limit_result *result)
{
    const struct limit_retest *retest = &result->retest;
    if (!retest->judged.count)
        return;
    struct text *cell = begin_row(table, "failed a retest", "재검증 실패");
    limit_load_add(cell, &result->raised, retest->load, table->language);
    text_printf(cell, tr(table->language, " (seed %u, %s s)", " (시드 %u, %s초)"), retest->seed,
                GROUPED((retest->after_ns + SECOND_NS - 1) / SECOND_NS));
    goals_broken_add(text_table_cell(table), &result->goals, retest->judged.broken,
                     table->language);
    text_table_end_row(table);
}

static void append_failed_rows(struct text_table *table, const struct limit_result *result)
{
    struct text *cell = begin_row(table, "failed at", "실패한 부하");
    limit_load_add(cell, &result->raised, result->breaks_at, table->language);
    text_add(cell, first_run(table, result));
    for (uint32_t i = 0; i < result->broke.count && i < 3; i++) {
        if (i) {
            text_table_end_row(table);
            begin_row(table, "", "");
        }
        goals_broken_add(text_table_cell(table), &result->goals, &result->broke.broken[i],
                         table->language);
    }
    text_table_end_row(table);
}

static void append_bottleneck_rows(struct text_table *table, const struct limit_result *result,
                                   bool next)
{
    enum language language = table->language;
    for (uint32_t i = 0; i < result->wall_count && (i == 0 || next); i++) {
        const struct limit_wall *wall = &result->walls[i];
        if (i && wall->words[language][0]) {
            text_add(begin_row(table, "next bottleneck", "다음 병목"), wall->words[language]);
            text_table_end_row(table);
        }
        if (!wall->moved.count)
            return;
        struct text *cell =
            i ? begin_row(table, "next fix", "다음 해결책") : begin_row(table, "fix", "해결책");
        limit_changes_add(cell, &wall->moved);
        if (next && wall->limit != LIMIT_UNKNOWN && wall->breaks_at)
            text_printf(cell,
                        tr(language, " (new limit: about %s, not retested)",
                           " (적용 후 한계: 약 %s, 재검증 전)"),
                        GROUPED(limit_round_down(wall->limit)));
        else if (next && wall->limit != LIMIT_UNKNOWN)
            text_printf(cell,
                        tr(language, " (new limit: at least %s, not retested)",
                           " (적용 후 한계: %s 이상, 재검증 전)"),
                        GROUPED(wall->limit));
        text_table_end_row(table);
    }
}

static void append_mitigation_rows(struct text_table *table, const struct limit_result *result)
{
    if (result->cures.count == 0)
        return;
    limit_mitigations_add(begin_row(table, "mitigations", "적용된 대응책"), &result->cures);
    text_table_end_row(table);
    if (!result->without.known)
        return;
    struct text *cell = begin_row(table, "without them", "대응책 제외 시");
    limit_brief_add(cell, &result->without, table->language);
    text_add(cell, tr(table->language, " (not retested)", " (재검증 전)"));
    text_table_end_row(table);
}

static void word_add(struct text *text, const char *word)
{
    text_add_char(text, ' ');
    shell_word_append(text, word);
}

static void set_add(struct text *text, const char *part, const char *key, const char *value)
{
    char word[200];
    text_printf(&TEXT(word), "%s.%s=%s", part, key, value);
    text_add(text, " --set");
    word_add(text, word);
}

/* A plain run prints neither latencies nor queues, so --print names the metric of the violated
 * goal. */
static void print_add(struct text *text, const struct limit_result *result)
{
    const struct goal_broken *broken = result->broke.broken;
    char word[sizeof result->goals.own->condition];
    struct text words = TEXT_CLEARED(word);
    if (result->broke.count == 0)
        return;
    if (broken->kind == GOAL_OWN) {
        metric_name_append(&words, &result->goals.own[broken->own].parsed.metric);
    } else {
        text_printf(&words, "%s.%s", broken->part, broken->metric);
    }
    text_add(text, " --print");
    word_add(text, word);
}

/* The search omitted the file's scheduled commands, so the reproduce command cancels them. It
 * does not do so with --with, because that would also cancel the line that the user is told to
 * add to the file. */
static void plans_add(struct text *text, const struct limit_result *result,
                      const struct limit_options *options, uint64_t until_s)
{
    if (options->withs && options->withs[0])
        return;
    if (result->plans.once_ns <= until_s * SECOND_NS)
        text_add(text, " --set @0s=unschedule");
    if (result->plans.every_ns <= until_s * SECOND_NS)
        text_add(text, " --set @0s=stop-every");
}

static void append_reproduce_command(struct text *text, const struct limit_result *result,
                                     const struct limit_options *options)
{
    const struct limit_raised *raised = &result->raised;
    char value[48];
    struct text words = TEXT_CLEARED(value);
    bool is_project = import_is_project(options->file);
    bool is_imported = is_project || import_is_deployment(options->file);
    text_add(text, is_imported ? "outage import" : "outage run");
    word_add(text, options->file);
    if (is_imported)
        text_printf(text, " --with-client%s | outage run -", is_project ? " --one-host" : "");
    for (const char *const *set = options->sets; set && *set; set++) {
        text_add(text, " --set");
        word_add(text, *set);
    }
    for (uint32_t i = 0; i < result->helped.count; i++)
        set_add(text, result->helped.list[i].part, result->helped.list[i].key,
                result->helped.list[i].value);
    value_add_exact(&words, result->breaks_at * raised->one, raised->kept_as, NULL);
    set_add(text, raised->part, raised->key, value);
    if (raised->with_people)
        set_add(text, raised->part, "people", value);
    uint64_t until_s = (result->breaks_within_ns + SECOND_NS - 1) / SECOND_NS;
    plans_add(text, result, options, until_s);
    bool is_retest = result->retest.load == result->breaks_at;
    text_printf(text, " --seed %u --until %" PRIu64 "s",
                is_retest ? result->retest.seed : LIMIT_SEED_FIRST, until_s);
    print_add(text, result);
    /* These lines belong to the command, so they are indented like its cell. */
    for (const char *const *with = options->withs; with && *with; with++)
        text_printf(text,
                    tr(options->language, "\n  %*s  first add this line to the file: %s",
                       "\n  %*s  먼저 파일에 추가할 줄: %s"),
                    LABEL_CELLS, "", *with);
}

static void generator_rows(struct text_table *table, const struct limit_result *result)
{
    for (uint32_t i = 0; i < result->helped.count; i++) {
        const struct limit_change *change = &result->helped.list[i];
        text_printf(begin_row(table, "load generator", "부하 생성기"),
                    tr(table->language, "%s needed %s=%s instead of %s to generate this load",
                       "부하를 만들기 위해 상향한 설정: %s %s=%s (기존 %s)"),
                    change->part, change->key, change->value, change->was);
        text_table_end_row(table);
    }
}

void limit_head_add(struct text *text, const struct limit_result *result,
                    const struct limit_options *options)
{
    limit_answer_add(text, result, options->language);
    if (result->outcome != LIMIT_NEVER_PASSES)
        return;
    text_add(text, tr(options->language, " To reproduce it: ", " 재현 명령: "));
    append_reproduce_command(text, result, options);
}

static struct text_table rows_begin(struct text *text, enum language language)
{
    struct text_table table = text_table_begin(text, language);
    TEXT_TABLE_COLUMNS(&table, {.gap = 2, .width = LABEL_CELLS}, {.gap = 2, .width = 37});
    return table;
}

void limit_findings_add(struct text *text, const struct limit_result *result,
                        const struct limit_brief *before, bool next, enum language language)
{
    struct text_table table = rows_begin(text, language);
    if (result->limit)
        append_passed_rows(&table, result);
    retest_rows(&table, result);
    if (result->outcome == LIMIT_FOUND)
        append_failed_rows(&table, result);
    outcome_rows(&table, &result->outcomes);
    append_bottleneck_rows(&table, result, next);
    if (result->went_back && result->stage > LIMIT_TESTING_RECOVERY) {
        limit_recovery_append(begin_row(&table, "recovery", "과부하 후 회복"), result, language);
        text_table_end_row(&table);
    }
    if (before) {
        limit_brief_add(begin_row(&table, "previous search", "이전 탐색"), before, language);
        text_table_end_row(&table);
    }
    append_mitigation_rows(&table, result);
    generator_rows(&table, result);
    goals_add(begin_row(&table, "goal", "목표"), &result->goals, language);
    text_table_end_row(&table);
    text_table_end(&table);
}

void limit_rows_add(struct text *text, const struct limit_result *result,
                    const struct limit_options *options, uint64_t took_ns)
{
    enum language language = options->language;
    text_add_char(text, '\n');
    limit_findings_add(text, result, NULL, true, language);
    struct text_table table = rows_begin(text, language);
    if (result->outcome == LIMIT_FOUND) {
        append_reproduce_command(begin_row(&table, "reproduce", "재현 명령"), result, options);
        text_table_end_row(&table);
    }
    text_printf(
        begin_row(&table, "search", "탐색"),
        tr(language, result->runs == 1 ? "%s run in %s s" : "%s runs in %s s", "%s회 실행, %s초"),
        GROUPED(result->runs), GROUPED((took_ns + SECOND_NS - 1) / SECOND_NS));
    text_table_end_row(&table);
    text_table_end(&table);
}

/* --- JSON ------------------------------------------------------------------------------------- */

static void write_optional_u64(struct json *json, const char *name, bool known, uint64_t number)
{
    if (known)
        json_u64(json, name, number);
    else
        json_null(json, name);
}

/* A plain number is written as a JSON number. A value with a unit is written as the string that
 * `set` accepts. */
static void write_changes_json(struct json *json, const char *name,
                               const struct limit_changes *changes, bool before)
{
    json_open(json, name, '{');
    for (uint32_t i = 0; i < changes->count; i++) {
        const struct limit_change *change = &changes->list[i];
        const char *value = before ? change->was : change->value;
        char key[sizeof change->part + sizeof change->key];
        snprintf(key, sizeof key, "%s.%s", change->part, change->key);
        if (value[0] && value[strspn(value, "0123456789")] == 0)
            json_u64(json, key, strtoull(value, NULL, 10));
        else
            json_string(json, key, value);
    }
    json_close(json, '}');
}

static void write_bottlenecks_json(struct json *json, const struct limit_result *result)
{
    json_open(json, "walls", '[');
    for (uint32_t i = 0; i < result->wall_count && result->walls[i].moved.count; i++) {
        const struct limit_wall *wall = &result->walls[i];
        json_open(json, NULL, '{');
        write_changes_json(json, "set", &wall->moved, false);
        write_changes_json(json, "was", &wall->moved, true);
        write_optional_u64(json, "limit", wall->limit != LIMIT_UNKNOWN, wall->limit);
        json_close(json, '}');
    }
    json_close(json, ']');
}

static void write_unmitigated_json(struct json *json, const struct limit_brief *without)
{
    if (!without->known) {
        json_null(json, "without_cures");
        return;
    }
    json_open(json, "without_cures", '{');
    write_optional_u64(json, "limit", without->outcome == LIMIT_FOUND, without->limit);
    write_optional_u64(json, "recovers_at", without->went_back, without->recovers_at);
    json_close(json, '}');
}

static void write_route_outcomes_json(struct json *json, const struct route_outcomes *outcomes)
{
    char key[2 * NAME_BYTES];
    json_open(json, "outcomes", '{');
    for (const struct route_outcome *at = outcomes->list; at < outcomes->list + outcomes->count;
         at++) {
        text_printf(&TEXT(key), "%s.%s", at->route, at->name);
        json_u64(json, key, at->runs > 0 ? (uint64_t)at->runs : 0);
    }
    json_close(json, '}');
}

static void write_verification_json(struct json *json, const struct limit_result *result)
{
    const struct growth_forecast *forecast = &result->forecast;
    write_optional_u64(json, "min_run_ns", result->limit != 0, result->min_run_ns);
    write_optional_u64(json, "max_run_ns", result->limit != 0, result->max_run_ns);
    write_optional_u64(json, "retest_failed_at", result->retest.load != 0, result->retest.load);
    if (!forecast->resource) {
        json_null(json, "runs_out");
        return;
    }
    json_open(json, "runs_out", '{');
    json_string(json, "resource", growth_resource_name(forecast->resource));
    if (forecast->owner[0])
        json_string(json, "component", forecast->owner);
    else
        json_null(json, "component");
    json_u64(json, "after_ns", forecast->after_ns);
    json_close(json, '}');
}

void limit_write_json(FILE *file, const struct limit_result *result, const char *name,
                      const char *script)
{
    struct json json = {.file = file};
    char words[1024];
    struct text text = TEXT(words);
    bool found = result->outcome == LIMIT_FOUND;
    json_open(&json, NULL, '{');
    json_string(&json, "schema", "outage.limit/1");
    json_string(&json, "file", name);
    snprintf(words, sizeof words, "%s.%s", result->raised.part, result->raised.key);
    json_string(&json, "raised", words);
    write_optional_u64(&json, "limit", found, result->limit);
    write_optional_u64(&json, "lowest", found, result->lowest);
    write_optional_u64(&json, "highest", found, result->highest);
    json_u64(&json, "seeds", result->seeds);
    write_optional_u64(&json, "breaks_at", result->breaks_at != 0, result->breaks_at);
    json_open(&json, "broken", '[');
    for (uint32_t i = 0; i < result->broke.count; i++) {
        text_clear(&text);
        goals_broken_add(&text, &result->goals, &result->broke.broken[i], LANGUAGE_EN);
        json_string(&json, NULL, words);
    }
    json_close(&json, ']');
    write_bottlenecks_json(&json, result);
    write_optional_u64(&json, "recovers_at", result->went_back, result->recovers_at);
    json_u64(&json, "runs", result->runs);
    write_optional_u64(&json, "held_up_to", result->limit != 0, result->limit);
    write_changes_json(&json, "generator", &result->helped, false);
    text_clear(&text);
    limit_answer_add(&text, result, LANGUAGE_EN);
    json_string(&json, "answer", words);
    write_verification_json(&json, result);
    if (result->outcomes.count)
        write_route_outcomes_json(&json, &result->outcomes);
    if (result->cures.count) {
        write_changes_json(&json, "cures", &result->cures, true);
        write_unmitigated_json(&json, &result->without);
    }
    assumptions_json(script, &json);
    json_close(&json, '}');
    fputc('\n', file);
}
