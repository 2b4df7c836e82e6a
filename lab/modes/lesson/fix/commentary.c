/* Explains the result of a trial in sentences, for the screen and for --plain. */
#include <string.h>

#include "lab/modes/lesson/fix/fix.h"
#include "lab/modes/lesson/flow/prose_words.h"

struct subject {
    const struct model *model;
    const struct fix_table *table;
    const struct trial *trial;
};

static bool fill_commentary_placeholder(void *user, const char *name, struct text *out)
{
    const struct subject *subject = user;
    for (uint32_t i = 0; i < subject->table->placeholder_count; i++)
        if (strcmp(subject->table->placeholders[i], name) == 0 &&
            subject->trial->known_placeholders >> i & 1) {
            struct value value = figures_round_time(metric_name_of(name).flags,
                                                    subject->trial->placeholder_values[i]);
            text_add(out, fix_value(&value, subject->model->language).text);
            return true;
        }
    text_add(out, "?");
    return true;
}

static void start_sentence(struct text *out)
{
    text_add(out, out->used && out->at[out->used - 1] != '\n' ? " " : "");
}

static void add_error(struct text *out, const struct subject *subject, bool is_typed)
{
    char message[LINE_BYTES] = "";
    error_add(&TEXT(message), &subject->trial->error, subject->model->language);
    /* The advice after the semicolon is meant for a user who typed the command. */
    if (!is_typed)
        message[strcspn(message, ";")] = 0;
    text_printf(out, "%s.", message);
}

static const char *option_explanation(const struct subject *subject)
{
    int index = change_option(&subject->trial->change);
    struct lesson_option option;
    return index >= 0 && lesson_option(flow_text(subject->model), (uint32_t)index, &option)
               ? option.rationale
               : NULL;
}

/* An unknown loss is left to the caveat, because the goal's `miss` would claim a cause. */
static int first_missed(const struct subject *subject)
{
    for (uint32_t i = 0; i < subject->table->column_count; i++)
        if (subject->table->columns[i].condition && !subject->trial->measurements[i].met &&
            subject->trial->measurements[i].state != MEASURED_UNKNOWN)
            return (int)i;
    return -1;
}

/* An author has seen the runs of the options, but a learner's change can fail for any reason. Its
 * row therefore gets a `miss` only if `when` lines confirm it. */
static bool miss_applies(const struct subject *subject, uint32_t block)
{
    const struct trial *trial = subject->trial;
    const struct annotation *when;
    bool is_confirmed = false;
    for (uint32_t i = 0;
         (when = lesson_annotation(flow_text(subject->model), ANNOTATION_WHEN, STEP_VARY, 0, i));
         i++) {
        if (when->block != block)
            continue;
        if (!(trial->true_whens >> i & 1))
            return false;
        is_confirmed = true;
    }

    if (!change_is_typed(&trial->change) && __builtin_popcount(trial->change.sources) <= 1)
        return true;
    /* The conditions assume the lesson's scenario, and only these shortcuts are mere results. */
    const bool keeps_scenario = trial->shortcut == SHORTCUT_NONE ||
                                trial->shortcut == SHORTCUT_UNSERVED ||
                                trial->shortcut == SHORTCUT_REQUIREMENT;
    return is_confirmed && keeps_scenario && !trial->error.id && !trial->cheat.reason;
}

/* Returns the goal's first `miss` that applies, or NULL. Goals are the first columns, so their
 * indexes are the same. */
static const char *goal_miss_text(const struct subject *subject, uint32_t goal)
{
    const struct lesson_text *text = flow_text(subject->model);
    for (uint32_t i = 0; i < text->block_count[STEP_VARY]; i++) {
        const struct block *block = &text->blocks[STEP_VARY][i];
        if (block->kind == BLOCK_REASON && block->index == goal && miss_applies(subject, i))
            return block->words;
    }
    return NULL;
}

/* Without an author's text, the run of "No change" shows what the change has done. */
static void add_baseline_value(struct text *out, const struct subject *subject, uint32_t goal)
{
    const struct trial *baseline = &subject->table->trials[0], *trial = subject->trial;
    const struct fix_column *column = &subject->table->columns[goal];
    const enum language language = subject->model->language;
    if (trial == baseline || !trial_has_result(baseline))
        return;

    const struct label before = fix_cell(column, baseline, &baseline->measurements[goal], language);
    start_sentence(out);
    if (strcmp(before.text, fix_cell(column, trial, &trial->measurements[goal], language).text) ==
        0)
        text_add(out, tr(language, "This is the same as with no change.", "변경 전과 같습니다."));
    else
        text_printf(out, tr(language, "With no change: %s.", "변경 전: %s."), before.text);
}

static void add_missed_goal(struct text *out, struct subject *subject, uint32_t goal)
{
    const struct lesson_text *text = flow_text(subject->model);
    const struct trial *trial = subject->trial;
    enum language language = subject->model->language;
    if (goal >= text->goal_count)
        return;
    const struct fix_column *column = &subject->table->columns[goal];
    const struct label heading = fix_capitalize(fix_heading(subject->model, column).text);
    const bool has_prefix =
        fix_counts_false_alarms(column) ||
        (column->goal.op == OP_EQUAL && metric_name_variant_count(&column->metric) <= 1);
    text_printf(out, "%s: " UI_BAD("%s") " (%s%s).", heading.text,
                fix_cell(column, trial, &trial->measurements[goal], language).text,
                has_prefix ? "" : tr(language, "goal: ", "목표: "),
                fix_limit(subject->model, subject->table, goal).text);
    if (goal_miss_text(subject, goal)) {
        start_sentence(out);
        prose_format_with(out, goal_miss_text(subject, goal), fill_commentary_placeholder, subject);
    } else {
        add_baseline_value(out, subject, goal);
    }
}

static void add_scenario_list(struct text *out, const struct model *model,
                              const struct fix_table *table, const struct trial *trial)
{
    if (trial->variant_count < 2 || !trial_has_result(trial))
        return;
    for (uint32_t goal = 0; goal < table->column_count && table->columns[goal].condition; goal++) {
        const struct measurement *measurement = &trial->measurements[goal];
        const struct label heading = fix_capitalize(fix_heading(model, &table->columns[goal]).text);
        text_printf(out, "\n" UI_MUTED("%s:"), heading.text);
        bool only_failed = fix_counts_false_alarms(&table->columns[goal]);
        if (only_failed && !measurement->failing)
            text_printf(out, " %s", tr(model->language, "none", "없음"));
        for (unsigned failed = only_failed; failed < 2; failed++) {
            const char *prefix = !failed ? " " UI_GOOD("✓") : only_failed ? "" : "  " UI_BAD("×");
            for (uint32_t i = 0; i < trial->variant_count; i++) {
                if (!(measurement->variants >> i & 1) || (measurement->failing >> i & 1) != failed)
                    continue;
                text_printf(out, "%s %s", prefix, flow_case(model, trial->recordings[i].variant));
                prefix = ",";
            }
        }
    }
}

/* Unknown losses matter only if a column counts them, or as the caveat of a pass. */
static bool unknown_losses_matter(const struct subject *subject)
{
    for (uint32_t i = 0; i < subject->table->column_count; i++)
        if (subject->table->columns[i].metric.flags & METRIC_DATA_LOSS)
            return true;
    return first_missed(subject) < 0;
}

static void add_refusal(struct text *out, const struct subject *subject)
{
    enum language language = subject->model->language;
    text_add(out, tr(language, "This change cannot be applied as it is: ",
                     "이 변경은 이대로 적용할 수 없습니다: "));
    bool is_typed = subject->trial->change.custom[0] != 0;
    add_error(out, subject, is_typed);
    if (is_typed)
        text_add(out, tr(language, " Correct the command, and try it again.",
                         " 명령을 고쳐서 다시 실행해 보세요."));
    else
        text_add(out, tr(language, " Combine it with the options that it depends on.",
                         " 선행 대응책과 함께 적용해 보세요."));
}

static void add_spofs(struct text *out, const struct subject *subject)
{
    if (!subject->trial->spofs[0])
        return;
    text_add(out, out->used ? "\n" : "");
    text_printf(out,
                tr(subject->model->language, "Single points of failure: " UI_BAD("%s") ".",
                   "단일 장애 지점: " UI_BAD("%s") "."),
                subject->trial->spofs);
}

/* A missed goal is reason enough, except that a false alarm also explains the goal's result. */
static bool is_shortcut_shown(const struct subject *subject)
{
    const struct trial *trial = subject->trial;
    /* A command that interferes with the scenario is the cause of the scenario's error. */
    if (trial->error.id)
        return trial->shortcut == SHORTCUT_SCENARIO || trial->shortcut == SHORTCUT_TIMING;
    if (!trial->cheat.reason && trial->shortcut == SHORTCUT_NONE)
        return false;
    return first_missed(subject) < 0 || trial->shortcut == trial->false_alarm;
}

static void add_stuck_requests(struct text *out, const struct subject *subject)
{
    const struct trial *trial = subject->trial;
    if (!change_is_typed(&trial->change) || first_missed(subject) < 0)
        return;

    for (const struct work_count *work = trial->work; work < trial->work + trial->work_count;
         work++) {
        if (!workload_is_stuck(subject->table, trial, work->component))
            continue;
        start_sentence(out);
        text_printf(out,
                    tr(subject->model->language,
                       "Requests of %s that were still waiting at the end: %s.",
                       "끝까지 응답을 받지 못한 %s의 요청: %s건."),
                    work->component, GROUPED((uint64_t)work->pending));
        return;
    }
}

/* Explains why the results of a run cannot be trusted, if that is the case. */
static void add_caveat(struct text *out, const struct subject *subject)
{
    enum language language = subject->model->language;
    add_stuck_requests(out, subject);
    if (is_shortcut_shown(subject)) {
        start_sentence(out);
        fix_add_shortcut(out, subject->model, subject->trial);
    } else if (subject->trial->is_store_down && unknown_losses_matter(subject)) {
        start_sentence(out);
        text_add(out,
                 tr(language, "A data store was still down at the end, so the loss is unknown.",
                    "끝까지 복구되지 않은 저장소가 있어 유실 건수를 알 수 없습니다."));
    } else if (subject->trial->error.id) {
        start_sentence(out);
        text_add(out, tr(language, "The scenario could not run as planned: ",
                         "시나리오를 계획대로 실행하지 못했습니다: "));
        add_error(out, subject, false);
    }
}

void fix_add_reason(struct text *out, const struct model *model, const struct trial *trial)
{
    struct subject subject = {model, fix_of(model)->table, trial};
    const char *explanation = option_explanation(&subject);
    int missed = trial->state == TRIAL_FAILED ? first_missed(&subject) : -1;
    if (trial->state == TRIAL_REFUSED) {
        add_refusal(out, &subject);
        return;
    }
    if (explanation)
        lesson_prose(out, explanation, fill_commentary_placeholder, &subject);
    else if (missed >= 0 && goal_miss_text(&subject, (uint32_t)missed))
        prose_format_with(out, goal_miss_text(&subject, (uint32_t)missed),
                          fill_commentary_placeholder, &subject);
    else if (missed >= 0)
        add_missed_goal(out, &subject, (uint32_t)missed);
    if (!explanation)
        add_spofs(out, &subject);
    add_caveat(out, &subject);
}

void fix_commentary(struct text *out, const struct model *model, const struct fix_table *table,
                    const struct trial *trial)
{
    const struct subject subject = {model, table, trial};
    const bool is_explained = option_explanation(&subject) != NULL;
    if (!is_explained && trial->state == TRIAL_PASSED)
        text_add(out, tr(model->language, "Meets every goal.", "모든 목표를 달성했습니다."));
    fix_add_reason(out, model, trial);
    if (is_explained)
        add_spofs(out, &subject);
    add_scenario_list(out, model, table, trial);
}
