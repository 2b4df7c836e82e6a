/* Goals, and how they broke, in words. */
#include <string.h>

#include "lab/search/limit/goals.h"

/* {0} the part, {1} what was found, {2} of how many */
static const char *const broken_words[][LANGUAGES] = {
    [GOAL_PILES_UP] = {"more comes than it can do", "처리할 수 있는 양보다 많이 들어옵니다"},
    [GOAL_SLOW] = {"p99 is {1}, not {2}", "p99 지연이 {1}입니다 (목표 {2})"},
    [GOAL_FAILS] = {"{1} of {2} fail", "{2}건 중 {1}건이 실패합니다"},
    [GOAL_LEFT_OUT] = {"only {1} of {2} are connected", "{2}명 중 {1}명만 연결됩니다"},
    [GOAL_UNANSWERED] = {"{1} of {2} have no answer", "{2}건 중 {1}건이 응답을 받지 못합니다"},
    [GOAL_LOST] = {"{1} acked writes are lost", "OK를 받은 쓰기 {1}건이 유실됩니다"},
    [GOAL_GROWS] = {"{0} has {1} waiting, and more each second",
                    "{0}에 {1}건이 밀려 있고 계속 늘어납니다"}};

static void number_put(char *to, size_t bytes, enum unit unit, int64_t number)
{
    struct text text = {to, bytes, 0, false};
    text_clear(&text);
    value_add_screen(&text, &(struct value){.unit = unit, .number = number});
}

static void own_add(struct text *text, const struct goal *goal, const struct goal_broken *broken,
                    enum language language)
{
    bool ko = language == LANGUAGE_KO;
    if (goal->text[0]) {
        text_add(text, ko ? "불성립: " : "not \"");
        text_add(text, goal->text);
        text_add(text, ko ? ", " : "\": ");
    }
    text_add_bytes(text, goal->condition, strcspn(goal->condition, " "));
    if (!broken->known) {
        text_add(text, ko ? " 값이 없습니다" : " has no value");
        return;
    }
    text_add(text, ko ? " = " : " is ");
    value_add_screen(text, &broken->value);
}

void goals_broken_add(struct text *text, const struct goals *goals,
                      const struct goal_broken *broken, enum language language)
{
    char found[48], of[48];
    if (broken->kind == GOAL_OWN) {
        own_add(text, &goals->own[broken->own], broken, language);
        return;
    }
    enum unit unit = broken->kind == GOAL_SLOW ? UNIT_DURATION : UNIT_COUNT;
    number_put(found, sizeof found, unit, broken->found);
    number_put(of, sizeof of, unit, broken->of);
    text_add_template(text, broken_words[broken->kind][language],
                      (const char *const[4]){broken->part, found, of});
}

void goals_add(struct text *text, const struct goals *goals, enum language language)
{
    bool ko = language == LANGUAGE_KO;
    if (goals->count == 0)
        text_add(text, ko ? "100건 중 99건이 200 ms 이내, 실패는 1,000건에 1건 미만"
                          : "99 of 100 within 200 ms, fewer than 1 in 1,000 fail");
    for (uint32_t i = 0; i < goals->count; i++) {
        const struct goal *goal = &goals->own[i];
        text_add(text, i ? "; " : "");
        text_add(text, goal->breaks && !ko ? "until " : "");
        text_add(text, goal->text[0] ? goal->text : goal->condition);
        text_add(text, goal->breaks && ko ? " 전까지" : "");
    }
}
