/* What machines cost, in the words of the map.  See cost.h. */
#include "lab/app/view/cost.h"

#include "lab/output/price/price.h"

void cost_show(struct stage *stage)
{
    stage->prices = stage->sides == 1 ? prices_used() : NULL;
}

/* In the currency of the language, and perhaps the other one behind it. */
static const char *money_words(struct stage *stage, struct money money, bool both)
{
    enum language language = stage->model->language;
    char words[96];
    struct text text = TEXT(words);
    text_clear(&text);
    if (both)
        money_add(&text, money, language);
    else if (language == LANGUAGE_KO)
        money_add_won(&text, money.won, language);
    else
        money_add_dollars(&text, money.cents);
    return stage_print(stage, "%s", words);
}

const char *cost_machine_words(struct stage *stage, unsigned side, const struct part *machine)
{
    if (!stage->prices || !stage->prices->count || !machine)
        return NULL;
    struct machine_cost cost = cost_of_part(stage->prices, stage->looks[side], machine);
    if (cost.of_users)
        return NULL;
    return cost.price ? money_words(stage, cost.price->month, false)
                      : tr(stage->model->language, "no price", "요금 모름");
}

static struct phrase first_that_fits(const char *const words[], enum style style, int columns)
{
    while (words[1] && canvas_width(words[0]) > columns)
        words++;
    return (struct phrase){words[0], style};
}

static struct phrase too_large_words(struct stage *stage, const struct cost *cost, int columns)
{
    const char *sum =
        cost->machines == cost->too_large
            ? tr(stage->model->language, "cost unknown", "비용 모름")
            : stage_print(stage, tr(stage->model->language, "over %s a month", "월 %s 초과"),
                          money_words(stage, cost->month, false));
    const char *const words[] = {
        stage_print(stage,
                    tr(stage->model->language, "%s: %s is too large for the price list",
                       "%s: 요금표에 %s만큼 큰 서버가 없음"),
                    sum, cost->first_too_large),
        stage_print(stage,
                    tr(stage->model->language, "%s: %s has no price", "%s: %s 요금표에 없음"), sum,
                    cost->first_too_large),
        sum, NULL};
    return first_that_fits(words, STYLE_RISK, columns);
}

struct phrase cost_sum_words(struct stage *stage, int columns)
{
    if (!stage->prices)
        return (struct phrase){0};
    struct cost cost = cost_of_look(stage->prices, stage->looks[0]);
    if (!cost.machines)
        return (struct phrase){0};
    if (!stage->prices->count)
        return (struct phrase){
            tr(stage->model->language, "no prices: report cost", "요금표 오류: report cost"),
            STYLE_RISK};
    if (cost.too_large)
        return too_large_words(stage, &cost, columns);
    const char *month = tr(stage->model->language, "%s a month", "월 %s");
    const char *both = stage_print(stage, month, money_words(stage, cost.month, true));
    const char *const words[] = {
        stage_print(stage,
                    tr(stage->model->language,
                       cost.machines == 1 ? "%u machine, %s" : "%u machines, %s", "서버 %u대, %s"),
                    cost.machines, both),
        both, stage_print(stage, month, money_words(stage, cost.month, false)), NULL};
    return first_that_fits(words, STYLE_PLAIN, columns);
}
