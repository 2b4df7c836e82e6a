/* What the trials found, in words. */
#include "lab/course/brief/inside.h"

#include <stdio.h>

#include "lab/output/price/price.h"
#include "sim/kafka/producing.h"
#include "sim/client/client.h"

bool brief_say(const struct saying *saying, const char *en, const char *ko,
               const char *const arguments[4])
{
    size_t from = saying->to->used;
    text_add_template(saying->to, saying->language == LANGUAGE_KO ? ko : en, arguments);
    language_clean(saying->to, from);
    return false;
}

void brief_say_line(const struct saying *saying, uint32_t line)
{
    char number[16];
    snprintf(number, sizeof number, "%u", line);
    if (saying->file)
        SAY(saying, "{0}:{1}:1: ", "{0}:{1}:1: ", saying->file, number);
    else
        SAY(saying, "line {0}: ", "{0}번째 줄: ", number);
}

void brief_money_add(struct text *to, const struct brief *brief, uint64_t amount,
                     enum language language)
{
    if (brief_is_in_won(brief))
        money_add_won(to, amount, language);
    else
        money_add_dollars(to, amount);
}

static void held_add(struct text *to, const struct brief_result *result, enum language language)
{
    static const char *const words[] = {"none",  "one",   "two",  "three", "four",   "five",  "six",
                                        "seven", "eight", "nine", "ten",   "eleven", "twelve"};
    char held[16], of[16];
    bool spelt = language == LANGUAGE_EN && result->of < sizeof words / sizeof *words;
    size_t from = to->used;
    snprintf(held, sizeof held, "%u", result->held);
    snprintf(of, sizeof of, "%u", result->of);
    SAY(&((struct saying){to, language, NULL}), "{0} of {1} held.", "{1}개 중 {0}개를 지켰습니다.",
        spelt ? words[result->held] : held, spelt ? words[result->of] : of);
    if (spelt && to->used > from)
        to->at[from] = (char)(to->at[from] - 'a' + 'A');
}

void brief_sum_add(struct text *to, const struct brief *brief, const struct brief_result *result,
                   enum language language)
{
    char money[48] = "", machines[16];
    struct text cost = TEXT(money);
    const struct saying saying = {to, language, NULL};
    brief_money_add(&cost, brief, result->cost, language);
    snprintf(machines, sizeof machines, "%u", result->machines);
    held_add(to, result, language);
    if (result->too_large[0])
        SAY(&saying, " {0} is larger than every machine that has a price.",
            " {0} 머신은 가격표의 어느 머신보다도 큽니다.", result->too_large);
    else
        SAY(&saying, " {0} a month, {1} machine{2}.", " 한 달에 {0}, 머신 {1}대.", money, machines,
            result->machines == 1 ? "" : "s");
}

void brief_budget_add(struct text *to, const struct brief *brief, enum language language)
{
    char money[48] = "";
    struct text budget = TEXT(money);
    brief_money_add(&budget, brief, brief->budget, language);
    SAY(&((struct saying){to, language, NULL}), "At most {0} a month", "한 달에 {0} 이하", money);
}

static void fault_add(struct text *to, const struct brief_run *run, enum language language)
{
    static const char *const faults[][3] = {
        {"power-cut", "{0} had no power", "{0} 정전"}, {"destroy", "{0} was destroyed", "{0} 소실"},
        {"kill", "{0} was killed", "{0} 강제 종료"},   {"restart", "{0} restarted", "{0} 재시작"},
        {"stop", "{0} was stopped", "{0} 종료"},       {"pause", "{0} stood still", "{0} 멈춤"},
        {"isolate", "{0} was cut off", "{0} 고립"},    {NULL, "`{1}` hit {0}", "{0} {1}"}};
    unsigned i = 0;
    while (faults[i][0] && strcmp(faults[i][0], run->fault) != 0)
        i++;
    SAY(&((struct saying){to, language, NULL}), faults[i][1], faults[i][2], run->broken,
        run->fault);
}

void design_unfit(const struct world *world, struct brief_result *result)
{
    for (uint32_t id = 0; (id = component_next(world, id, KIND_CLIENT)) != 0;) {
        if (!produce_is_wanted(world, id) ||
            producing_fits(parameter_get(world, id, CLIENT_TIMEOUT),
                           parameter_get(world, id, CLIENT_LINGER)))
            continue;
        for (unsigned i = 0; i < LANGUAGES; i++)
            SAY(&((struct saying){&TEXT(result->unfit[i]), (enum language)i, NULL}),
                "Set {0}.timeout to 2min, its default. Kafka: \"{1}\" (30 s).",
                "{0}.timeout 값을 기본값 2min으로 바꾸세요. Kafka: \"{1}\" (30초).",
                component_at(world, id)->name, PRODUCING_UNFIT);
        return;
    }
}

const char *brief_miss(const struct brief *brief, const struct brief_result *result, uint32_t need,
                       enum language language)
{
    return result->unfit[language][0] ? result->unfit[language] : brief->needs[need].miss[language];
}

/* With every digit, where rounding would make what broke look like what is asked for. */
static void unrounded_add(struct text *to, const struct brief_need *need,
                          const struct brief_finding *finding)
{
    char rounded[80] = "", asked[80] = "";
    struct value limit = finding->found;
    struct error error;
    value_add_screen(&TEXT(rounded), &finding->found);
    if (!finding->held &&
        language_number(need->value, (enum unit)limit.unit, &limit.number, &error) &&
        limit.number != finding->found.number)
        value_add_screen(&TEXT(asked), &limit);
    if (strcmp(rounded, asked) == 0)
        value_add_whole(to, &finding->found);
    else
        text_add(to, rounded);
}

void brief_finding_add(struct text *to, const struct brief *brief,
                       const struct brief_result *result, uint32_t need, enum language language)
{
    const struct brief_finding *finding = &result->needs[need];
    const struct brief_run *run = &result->runs[finding->run];
    const struct saying saying = {to, language, NULL};
    char found[80] = "", since[32] = "", fault[2 * NAME_BYTES] = "";
    struct text value = TEXT(found), second = TEXT(since), what = TEXT(fault);
    if (finding->known)
        unrounded_add(&value, &brief->needs[need], finding);
    else
        text_add(&value, language == LANGUAGE_KO ? "값 없음" : "no value");
    if (finding->held) {
        text_add(to, found);
        return;
    }
    if (finding->since_ns == TIME_NEVER) {
        SAY(&saying, "the design has no {0} to try", "시험할 {0} 부품이 설계에 없습니다",
            brief->trials[brief->needs[need].trial].kind);
        return;
    }
    text_add_decimal(&second, (int64_t)(finding->since_ns / MS_NS), 3);
    SAY(&saying, "{0} from {1} s on", "{1}초부터 {0}", found, since);
    if (!run->fault[0])
        return;
    fault_add(&what, run, language);
    if (finding->since_ns < run->fault_ns)
        SAY(&saying, ", even before {0}", " ({0} 전부터)", fault);
    else
        SAY(&saying, ", when {0}", " ({0} 때)", fault);
}
