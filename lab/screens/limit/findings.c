/* Formats the results of the capacity search. See findings.h. */
#include "lab/screens/limit/findings.h"

#include <stdlib.h>
#include <string.h>

#include "lab/base/files/alloc.h"
#include "lab/search/limit/report.h"
#include "lab/tui/ui/text.h"

#define WORDS_BYTES     1024
#define RIGHT_TOLERANCE 1.1

const char *findings_load(struct frame_context *frame, const struct walk *walk, uint64_t load)
{
    char words[WORDS_BYTES] = "";
    limit_load_add(&TEXT(words), &limit_result(walk->search)->raised, load, frame->model->language);
    return frame_context_print(frame, "%s", words);
}

const char *findings_short_load(struct frame_context *frame, const struct walk *walk, uint64_t load)
{
    return frame_context_print(frame, "%s%s", GROUPED(load),
                               limit_result(walk->search)->raised.kept_as == UNIT_RATE ? "/s" : "");
}

const char *findings_unit(const struct walk *walk, enum language language)
{
    const struct limit_raised *raised = &limit_result(walk->search)->raised;
    static const char *const units[][LANGUAGES] = {
        [LIMIT_REQUESTS] = {"requests/s", "요청/초"},
        [LIMIT_WRITES] = {"writes/s", "쓰기/초"},
        [LIMIT_MESSAGES] = {"messages/s", "메시지/초"},
        [LIMIT_USERS] = {"users", "명 동시 접속"},
        [LIMIT_CONNECTIONS] = {"connections", "커넥션"},
        [LIMIT_EACH_SENDS] = {"messages/s each", "메시지/초"}};
    return raised->unit < LIMIT_OTHER ? units[raised->unit][language] : raised->key;
}

const char *findings_latency(struct frame_context *frame, int64_t time_ns)
{
    return frame_context_value(frame, UNIT_DURATION, time_ns);
}

const char *findings_outcome(struct frame_context *frame, const struct walk *walk,
                             const struct limit_tried *run)
{
    char words[WORDS_BYTES] = "";
    enum language language = frame->model->language;
    if (run->judged.count)
        goals_broken_add(&TEXT(words), &limit_result(walk->search)->goals, run->judged.broken,
                         language);
    else if (run->judged.p99_ns > 0)
        text_printf(&TEXT(words), "p99 %s", findings_latency(frame, run->judged.p99_ns));
    else
        return tr(language, "the goal is met", "목표 충족");
    return frame_context_print(frame, "%s", words);
}

void findings_failure_add(struct text *to, struct frame_context *frame, const struct walk *walk)
{
    const struct limit_result *result = limit_result(walk->search);
    enum language language = frame->model->language;
    const struct limit_retest *retest = result->retest.judged.count ? &result->retest : NULL;
    text_printf(to, tr(language, "The run at %s fails because ", "%s에서는 실패합니다. "),
                findings_short_load(frame, walk, retest ? retest->load : result->breaks_at));
    goals_broken_add(to, &result->goals, retest ? retest->judged.broken : result->broke.broken,
                     language);
    text_add(to, ".");
}

static bool is_same_change(const struct limit_change *a, const struct limit_change *b)
{
    return strcmp(a->key, b->key) == 0 && strcmp(a->was, b->was) == 0 &&
           strcmp(a->value, b->value) == 0;
}

const char *findings_changes(struct frame_context *frame, const struct limit_changes *changes)
{
    enum language language = frame->model->language;
    char words[WORDS_BYTES] = "";
    struct text text = TEXT(words);
    for (uint32_t i = 0, same; i < changes->count; i += same) {
        const struct limit_change *change = &changes->list[i];
        for (same = 1; i + same < changes->count && is_same_change(change, change + same);)
            same++;
        const char *owners =
            same == 1   ? change->part
            : same == 2 ? frame_context_print(frame, tr(language, "%s and %s", "%s, %s"),
                                              change->part, change[1].part)
                        : frame_context_print(frame, tr(language, "%s and %u others", "%s 외 %u개"),
                                              change->part, same - 1);
        if (language == LANGUAGE_KO)
            text_printf(&text, "%s%s의 " UI_CODE("%s") ": %s → %s", i ? ", " : "", owners,
                        change->key, change->was, change->value);
        else
            text_printf(&text, "%s " UI_CODE("%s") " from %s to %s on %s", i ? ", and" : "Change",
                        change->key, change->was, change->value, owners);
    }
    return frame_context_print(frame, tr(language, "%s.", "%s"), words);
}

struct guess_verdict findings_verdict(struct frame_context *frame, const struct walk *walk)
{
    enum language language = frame->model->language;
    const struct limit_guesses *bets = &walk->bets;
    const char *names = NULL;
    uint64_t limit = walk_limit(walk);
    if (!limit || !bets->count)
        return (struct guess_verdict){0};
    if (bets->count == 1) {
        double ratio = (double)bets->at[0].number / (double)limit;
        bool right = ratio <= RIGHT_TOLERANCE && ratio * RIGHT_TOLERANCE >= 1;
        return (struct guess_verdict){
            right       ? tr(language, "Right", "정답")
            : ratio > 1 ? tr(language, "Too high", "실제보다 높음")
                        : tr(language, "Too low", "실제보다 낮음"),
            frame_context_print(frame,
                                right ? tr(language, "You guessed %s, which is within 10%%.",
                                           "예측은 %s, 오차는 10%% 이내입니다.")
                                      : tr(language, "You guessed %s.", "내 예측은 %s입니다."),
                                findings_short_load(frame, walk, (uint64_t)bets->at[0].number)),
            right};
    }
    for (uint32_t i = 0; i < bets->count; i++)
        if (limit_guesses_is_nearest(bets, i, limit))
            names = names ? frame_context_print(frame, "%s, %s", names, limit_guesses_name(bets, i))
                          : limit_guesses_name(bets, i);
    return (struct guess_verdict){
        .sentence = frame_context_print(
            frame, tr(language, "Closest guess: %s", "가장 가까운 예측: %s"), names)};
}

void findings_append_result(const struct model *model, struct text *to)
{
    static struct frame_context frame; /* It is too large for the stack. */
    const struct walk *walk = walk_of(model);
    frame_context_init(&frame, model);
    struct guess_verdict verdict = findings_verdict(&frame, walk);
    const char *wall = limit_result(walk->search)->walls[0].words[model->language];
    /* The screen behind the overlay shows the exact number. */
    if (model->slices && walk_limit(walk) && *wall) {
        text_printf(to,
                    tr(model->language, "The limit is %s. Bottleneck: %s.",
                       "한계는 %s이고, 병목은 %s입니다."),
                    findings_load(&frame, walk, walk_limit(walk)), wall);
        limit_caveats_append(to, limit_result(walk->search), model->language);
    } else {
        limit_answer_add(to, limit_result(walk->search), model->language);
    }
    if (verdict.sentence)
        text_printf(to, "\n%s%s%s", verdict.badge ? verdict.badge : "", verdict.badge ? ": " : "",
                    verdict.sentence);
    text_add(to, "\n\n");
    struct limit_result *result = xcalloc(1, sizeof *result);
    *result = *limit_result(walk->search);
    if (walk->fix_lifts)
        result->walls[0].moved = walk->fix;
    bool with_next = !model->slices || (!walk->bets.count && !walk->fix_lifts);
    limit_findings_add(to, result, walk_previous_result(walk), with_next, model->language);
    free(result);
}
