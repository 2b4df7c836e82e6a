/* The words of the search for a limit.  See findings.h. */
#include "lab/screens/limit/findings.h"

#include <string.h>

#include "lab/search/limit/cures.h"

#define WORDS_BYTES 1024
#define RIGHT_TIMES 1.1 /* a guess that is so near is right */

const char *findings_load(struct stage *stage, const struct walk *walk, uint64_t load)
{
    char words[WORDS_BYTES] = "";
    limit_load_add(&TEXT(words), &limit_result(walk->search)->raised, load, stage->model->language);
    return stage_print(stage, "%s", words);
}

const char *findings_changes(struct stage *stage, const struct limit_changes *changes)
{
    char words[WORDS_BYTES] = "";
    limit_changes_add(&TEXT(words), changes);
    return stage_print(stage, "%s", words);
}

const char *findings_goals(struct stage *stage, const struct walk *walk)
{
    char words[WORDS_BYTES] = "";
    goals_add(&TEXT(words), &limit_result(walk->search)->goals, stage->model->language);
    return stage_print(stage, "%s", words);
}

const char *findings_judged(struct stage *stage, const struct walk *walk,
                            const struct goals_judged *judged)
{
    char words[WORDS_BYTES] = "";
    if (!judged->count && judged->p99_ns <= 0)
        return tr(stage->model->language, "all goals hold", "목표를 모두 지킴");
    if (!judged->count)
        return stage_print(stage, "p99 %s", stage_value(stage, UNIT_DURATION, judged->p99_ns));
    goals_broken_add(&TEXT(words), &limit_result(walk->search)->goals, judged->broken,
                     stage->model->language);
    return stage_print(stage, "%s", words);
}

const char *findings_answer(struct stage *stage, const struct walk *walk)
{
    char words[WORDS_BYTES] = "";
    limit_answer_add(&TEXT(words), limit_result(walk->search), stage->model->language);
    return stage_print(stage, "%s", words);
}

static const char *alone_words(struct stage *stage, int64_t guess, uint64_t limit)
{
    bool above = (uint64_t)guess > limit;
    double times = above ? (double)guess / (double)limit : (double)limit / (double)guess;
    const char *number = stage_count(stage, guess);
    if (times <= RIGHT_TIMES)
        return stage_print(
            stage, tr(stage->model->language, "You guessed %s: right!", "예측 %s: 맞혔습니다!"),
            number);
    return stage_print(stage,
                       above ? tr(stage->model->language, "You guessed %s: %s times too high.",
                                  "예측 %s: 실제의 %s배입니다.")
                             : tr(stage->model->language,
                                  "You guessed %s: it takes %s times as much.",
                                  "예측 %s: 실제는 그 %s배입니다."),
                       number,
                       times < 10 ? stage_print(stage, "%.1f", times)
                                  : stage_count(stage, (int64_t)(times + 0.5)));
}

const char *findings_nearest(struct stage *stage, const struct walk *walk)
{
    const struct bets *bets = &walk->bets;
    const char *names = NULL;
    uint64_t limit = limit_about(walk_limit(walk));
    if (!walk_limit(walk) || !bets->count)
        return NULL;
    if (bets->count == 1)
        return alone_words(stage, bets->at[0].number, limit);
    for (uint32_t i = 0; i < bets->count; i++)
        if (bets_is_nearest(bets, i, limit))
            names = names ? stage_print(stage, "%s, %s", names, bets_name(bets, i))
                          : bets_name(bets, i);
    return stage_print(stage, tr(stage->model->language, "Nearest: %s", "가장 가까운 사람: %s"),
                       names);
}

/* --- rows ------------------------------------------------------------------------------------- */

static void row_add(struct findings *findings, struct phrase label, struct phrase words)
{
    if (findings->count < FINDINGS_MOST)
        findings->rows[findings->count++] = (struct pair){label, words};
}

static struct phrase dim(const struct stage *stage, const char *en, const char *ko)
{
    return (struct phrase){tr(stage->model->language, en, ko), STYLE_DIM};
}

static void step_add(struct stage *stage, const struct walk *walk, struct findings *findings,
                     const struct limit_tried *step)
{
    row_add(findings,
            step->held
                ? (struct phrase){tr(stage->model->language, "o held", "o 버팀"), STYLE_SAFE}
                : (struct phrase){tr(stage->model->language, "x broke", "x 무너짐"), STYLE_RISK},
            (struct phrase){stage_print(stage, "%s: %s", stage_count(stage, (int64_t)step->load),
                                        findings_judged(stage, walk, &step->judged)),
                            STYLE_PLAIN});
}

static void guessing_add(struct stage *stage, const struct walk *walk, struct findings *findings)
{
    const struct limit_raised *raised = &limit_result(walk->search)->raised;
    row_add(findings, dim(stage, "alone", "혼자"),
            (struct phrase){tr(stage->model->language, "type a number (4000, 40k), then Enter",
                               "숫자(4000, 4만)를 쓰고 Enter"),
                            STYLE_PLAIN});
    row_add(findings, dim(stage, "together", "여럿이"),
            (struct phrase){tr(stage->model->language,
                               "Tab after each guess; a name may stand first: Ann 40k",
                               "한 사람마다 Tab. 이름을 앞에 써도 됩니다: 민수 4만"),
                            STYLE_PLAIN});
    row_add(
        findings, dim(stage, "what rises", "올리는 값"),
        (struct phrase){stage_print(stage,
                                    tr(stage->model->language, "%s.%s, in a copy without faults",
                                       "%s.%s (장애가 없는 복사본에서)"),
                                    raised->part, raised->key),
                        STYLE_PLAIN});
}

/* People who guess get no number: they are asked for it next. */
static void behind_add(struct stage *stage, const struct walk *walk, struct findings *findings)
{
    const struct limit_result *result = limit_result(walk->search);
    const struct limit_wall *wall = walk_wall(walk);
    const char *next = result->wall_count > 1 ? result->walls[1].words[stage->model->language] : "";
    bool asks = walk->bets.count && stage->model->slices;
    struct phrase words = dim(stage, "counting", "세는 중");
    if (asks)
        words = (struct phrase){tr(stage->model->language, "how much? Press 1 and guess",
                                   "얼마나 버틸까요? 1을 누르고 예측해 보세요"),
                                STYLE_GUESS};
    else if (result->stage == LIMIT_DONE && wall->limit == LIMIT_UNKNOWN)
        words = dim(stage, "not measured", "재지 않음");
    else if (result->stage == LIMIT_DONE)
        words = (struct phrase){
            stage_print(stage,
                        wall->breaks_at ? tr(stage->model->language, "about %s", "약 %s")
                                        : tr(stage->model->language, "at least %s", "%s 이상"),
                        stage_count(stage, (int64_t)limit_about(wall->limit))),
            STYLE_PLAIN};
    if (*next && result->stage == LIMIT_DONE && asks)
        words.words = stage_print(stage,
                                  tr(stage->model->language, "%s. When? Press 1 and guess",
                                     "%s. 언제일까요? 1을 누르세요"),
                                  next);
    else if (*next && result->stage == LIMIT_DONE)
        words.words =
            stage_print(stage, tr(stage->model->language, "%s; then %s", "%s. 그 다음에는 %s"),
                        words.words, next);
    row_add(findings, dim(stage, "behind it", "풀고 나면"), words);
}

static void wall_add(struct stage *stage, const struct walk *walk, struct findings *findings)
{
    const struct limit_wall *wall = walk_wall(walk);
    if (!wall) {
        row_add(findings, dim(stage, "the wall", "병목"),
                dim(stage, "no setting moves it", "설정으로는 풀 수 없습니다"));
        return;
    }
    row_add(
        findings,
        stage->model->slices
            ? (struct phrase){tr(stage->model->language, "1 move it", "1 병목 풀기"), STYLE_ACTION}
            : dim(stage, "move it", "병목 풀기"),
        (struct phrase){findings_changes(stage, &wall->moved), STYLE_STRONG});
    behind_add(stage, walk, findings);
}

static struct phrase way_back(struct stage *stage, const struct limit_result *result)
{
    const char *load = stage_count(stage, (int64_t)limit_about(result->recovers_at));
    if (result->stage <= LIMIT_GOING_BACK)
        return dim(stage, "counting", "세는 중");
    if (!result->went_back)
        return dim(stage, "not measured", "재지 않음");
    if (!result->recovers_at)
        return (struct phrase){tr(stage->model->language,
                                  "after an overload even a tenth of the load fails",
                                  "과부하 뒤에는 부하를 10 %로 줄여도 회복하지 못합니다"),
                               STYLE_GONE};
    return (struct phrase){
        stage_print(stage,
                    result->cured
                        ? tr(stage->model->language, "after an overload it is well again at %s",
                             "과부하 뒤에 %s까지 줄이면 회복합니다")
                        : tr(stage->model->language,
                             "an overload lasts until the load is down to %s",
                             "과부하 뒤에는 %s까지 줄여야 회복합니다"),
                    load),
        result->cured ? STYLE_PLAIN : STYLE_RISK};
}

/* The answer before the last change, and the one without cures; where they agree, one row. */
static void others_add(struct stage *stage, const struct walk *walk, struct findings *findings)
{
    const struct limit_result *result = limit_result(walk->search);
    char before[WORDS_BYTES] = "", without[WORDS_BYTES] = "", cures[WORDS_BYTES] = "";
    if (walk->before.brief.known && !walk->round && walk->before.world != walk->last.world)
        limit_brief_add(&TEXT(before), &walk->before.brief, stage->model->language);
    if (result->without.known)
        limit_brief_add(&TEXT(without), &result->without, stage->model->language);
    if (*before)
        row_add(findings, dim(stage, "before", "바꾸기 전"),
                (struct phrase){stage_print(stage, "%s", before), STYLE_PLAIN});
    if (!result->cures.count)
        return;
    limit_cures_add(&TEXT(cures), &result->cures);
    row_add(findings, dim(stage, "cures", "대책"),
            (struct phrase){stage_print(stage, "%s", cures), STYLE_STRONG});
    if (!*without || strcmp(before, without) != 0)
        row_add(findings, dim(stage, "without", "없으면"),
                *without ? (struct phrase){stage_print(stage, "%s", without), STYLE_PLAIN}
                : result->stage == LIMIT_DONE ? dim(stage, "not measured", "재지 않음")
                                              : dim(stage, "counting", "세는 중"));
}

static void answer_add(struct stage *stage, const struct walk *walk, struct findings *findings)
{
    const struct limit_result *result = limit_result(walk->search);
    wall_add(stage, walk, findings);
    row_add(findings, dim(stage, "going back", "회복"), way_back(stage, result));
    others_add(stage, walk, findings);
    step_add(stage, walk, findings,
             &(struct limit_tried){.load = result->breaks_at, .judged = result->broke});
    step_add(stage, walk, findings,
             &(struct limit_tried){.load = result->limit, .held = true, .judged = result->held});
    if (result->stage <= LIMIT_SEEDING)
        return;
    struct phrase *held = &findings->rows[findings->count - 1].second;
    held->words = stage_print(
        stage, tr(stage->model->language, "%s; %u of %u seeds", "%s, 시드 %u / %u개 통과"),
        held->words, result->seeds_held, result->seeds);
}

void findings_take(struct stage *stage, const struct walk *walk, struct findings *findings)
{
    findings->count = 0;
    if (!walk->begun)
        guessing_add(stage, walk, findings);
    else if (walk_limit(walk))
        answer_add(stage, walk, findings);
    else
        for (uint32_t i = walk->seen; i-- > 0 && findings->count < FINDINGS_MOST;)
            step_add(stage, walk, findings, &limit_result(walk->search)->tried[i]);
}

void findings_tell(struct stage *stage, const struct walk *walk, struct text *to)
{
    struct findings findings;
    const char *nearest = findings_nearest(stage, walk);
    findings_take(stage, walk, &findings);
    text_add(to, findings_answer(stage, walk));
    if (nearest)
        text_add(to, stage_print(stage, "\n%s", nearest));
    for (int i = 0; i < findings.count; i++) {
        const struct pair *row = &findings.rows[i];
        text_add(to, stage_print(stage, "\n  %s%*s%s", row->first.words,
                                 12 - canvas_width(row->first.words), "", row->second.words));
    }
    text_add(to, stage_print(stage, tr(stage->model->language, "\n  goals: %s", "\n  목표: %s"),
                             findings_goals(stage, walk)));
}
