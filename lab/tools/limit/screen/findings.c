/* Formats the results of the capacity search. See findings.h. */
#include "lab/tools/limit/screen/findings.h"

#include <stdlib.h>
#include <string.h>

#include "lab/base/files/alloc.h"
#include "lab/tools/limit/report.h"
#include "lab/tui/ui/text.h"

#define WORDS_BYTES     1024
#define GUESS_TOLERANCE 1.1

const char *findings_format_load(struct frame_context *frame, const struct finder *finder,
                                 uint64_t load)
{
    char buffer[WORDS_BYTES] = "";
    limit_append_load(&TEXT(buffer), &limit_result(finder->search)->load_setting, load,
                      frame->model->language);
    return frame_context_print(frame, "%s", buffer);
}

const char *findings_format_short_load(struct frame_context *frame, const struct finder *finder,
                                       uint64_t load)
{
    return frame_context_print(
        frame, "%s%s", GROUPED(load),
        limit_result(finder->search)->load_setting.value_unit == UNIT_RATE ? "/s" : "");
}

const char *findings_unit(const struct finder *finder, enum language language)
{
    const struct limit_load_setting *raised = &limit_result(finder->search)->load_setting;
    static const char *const units[][LANGUAGES] = {
        [LIMIT_REQUESTS] = {"requests/s", "요청/초"},
        [LIMIT_WRITES] = {"writes/s", "쓰기/초"},
        [LIMIT_MESSAGES] = {"messages/s", "메시지/초"},
        [LIMIT_USERS] = {"users", "명 동시 접속"},
        [LIMIT_CONNECTIONS] = {"connections", "커넥션"},
        [LIMIT_MESSAGES_PER_USER] = {"messages/s each", "메시지/초"}};
    return raised->unit < LIMIT_OTHER ? units[raised->unit][language] : raised->key;
}

const char *findings_format_latency(struct frame_context *frame, int64_t time_ns)
{
    return frame_context_value(frame, UNIT_DURATION, time_ns);
}

const char *findings_format_outcome(struct frame_context *frame, const struct finder *finder,
                                    const struct limit_trial *run)
{
    char buffer[WORDS_BYTES] = "";
    enum language language = frame->model->language;
    if (run->judgment.count)
        goals_append_violation(&TEXT(buffer), &limit_result(finder->search)->goals,
                               run->judgment.violations, language);
    else if (run->judgment.p99_ns > 0)
        text_printf(&TEXT(buffer), "p99 %s", findings_format_latency(frame, run->judgment.p99_ns));
    else
        return tr(language, "the goal is met", "목표 충족");
    return frame_context_print(frame, "%s", buffer);
}

void findings_append_failure(struct text *to, struct frame_context *frame,
                             const struct finder *finder)
{
    const struct limit_result *result = limit_result(finder->search);
    enum language language = frame->model->language;
    const struct limit_retest *retest = result->retest.judgment.count ? &result->retest : NULL;
    text_printf(
        to, tr(language, "The run at %s fails because ", "%s에서는 실패합니다. "),
        findings_format_short_load(frame, finder, retest ? retest->load : result->failing_load));
    goals_append_violation(to, &result->goals,
                           retest ? retest->judgment.violations : result->at_failure.violations,
                           language);
    text_add(to, ".");
}

static bool is_same_change(const struct limit_change *a, const struct limit_change *b)
{
    return strcmp(a->key, b->key) == 0 && strcmp(a->old_value, b->old_value) == 0 &&
           strcmp(a->value, b->value) == 0;
}

const char *findings_format_changes(struct frame_context *frame,
                                    const struct limit_changes *changes)
{
    enum language language = frame->model->language;
    char buffer[WORDS_BYTES] = "";
    struct text text = TEXT(buffer);
    for (uint32_t i = 0, group_size; i < changes->count; i += group_size) {
        const struct limit_change *change = &changes->list[i];
        for (group_size = 1;
             i + group_size < changes->count && is_same_change(change, change + group_size);)
            group_size++;
        const char *components =
            group_size == 1 ? change->component
            : group_size == 2
                ? frame_context_print(frame, tr(language, "%s and %s", "%s, %s"), change->component,
                                      change[1].component)
                : frame_context_print(frame, tr(language, "%s and %u others", "%s 외 %u개"),
                                      change->component, group_size - 1);
        if (language == LANGUAGE_KO)
            text_printf(&text, "%s%s의 " UI_CODE("%s") ": %s → %s", i ? ", " : "", components,
                        change->key, change->old_value, change->value);
        else
            text_printf(&text, "%s " UI_CODE("%s") " from %s to %s on %s", i ? ", and" : "Change",
                        change->key, change->old_value, change->value, components);
    }
    return frame_context_print(frame, tr(language, "%s.", "%s"), buffer);
}

struct guess_verdict findings_verdict(struct frame_context *frame, const struct finder *finder)
{
    enum language language = frame->model->language;
    const struct limit_guesses *guesses = &finder->guesses;
    const char *names = NULL;
    uint64_t limit = finder_limit(finder);
    if (!limit || !guesses->count)
        return (struct guess_verdict){0};
    if (guesses->count == 1) {
        double ratio = (double)guesses->items[0].number / (double)limit;
        bool is_correct = ratio <= GUESS_TOLERANCE && ratio * GUESS_TOLERANCE >= 1;
        return (struct guess_verdict){
            is_correct  ? tr(language, "Right", "정답")
            : ratio > 1 ? tr(language, "Too high", "실제보다 높음")
                        : tr(language, "Too low", "실제보다 낮음"),
            frame_context_print(
                frame,
                is_correct ? tr(language, "You guessed %s, which is within 10%%.",
                                "예측은 %s, 오차는 10%% 이내입니다.")
                           : tr(language, "You guessed %s.", "내 예측은 %s입니다."),
                findings_format_short_load(frame, finder, (uint64_t)guesses->items[0].number)),
            is_correct};
    }
    for (uint32_t i = 0; i < guesses->count; i++)
        if (limit_guesses_is_nearest(guesses, i, limit))
            names =
                names ? frame_context_print(frame, "%s, %s", names, limit_guesses_name(guesses, i))
                      : limit_guesses_name(guesses, i);
    return (struct guess_verdict){
        .sentence = frame_context_print(
            frame, tr(language, "Closest guess: %s", "가장 가까운 예측: %s"), names)};
}

void findings_append_result(const struct model *model, struct text *to)
{
    static struct frame_context frame; /* It is too large for the stack. */
    const struct finder *finder = finder_of(model);
    frame_context_init(&frame, model);
    struct guess_verdict verdict = findings_verdict(&frame, finder);
    const char *bottleneck =
        limit_result(finder->search)->bottlenecks[0].description[model->language];
    /* The screen behind the overlay shows the exact number. */
    if (model->slices && finder_limit(finder) && *bottleneck) {
        text_printf(to,
                    tr(model->language, "The limit is %s. Bottleneck: %s.",
                       "한계는 %s이고, 병목은 %s입니다."),
                    findings_format_load(&frame, finder, finder_limit(finder)), bottleneck);
        limit_caveats_append(to, limit_result(finder->search), model->language);
    } else {
        limit_append_conclusion(to, limit_result(finder->search), model->language);
    }
    if (verdict.sentence)
        text_printf(to, "\n%s%s%s", verdict.badge ? verdict.badge : "", verdict.badge ? ": " : "",
                    verdict.sentence);
    text_add(to, "\n\n");
    struct limit_result *result = xcalloc(1, sizeof *result);
    *result = *limit_result(finder->search);
    if (finder->fix_removes_limit)
        result->bottlenecks[0].fix = finder->fix;
    bool with_next = !model->slices || finder_can_test_fix(finder);
    limit_append_findings(to, result, finder_previous_result(finder), with_next, model->language);
    free(result);
}
