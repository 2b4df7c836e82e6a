/* What a design costs: all its machines but the given ones. */
#include "lab/course/brief/inside.h"

#include "lab/output/price/price.h"

bool design_cost(const struct brief *brief, const struct world *world, struct brief_result *result,
                 const struct saying *saying)
{
    const struct prices *prices = prices_used();
    if (prices->count == 0) {
        text_add(saying->to, prices->trouble[saying->language]);
        return false;
    }
    for (uint32_t id = 0; (id = component_next(world, id, KIND_MACHINE)) != 0;) {
        if (design_is_given(brief, world, id))
            continue;
        const struct price *price = cost_of_machine(prices, world, id).price;
        result->machines++;
        if (price)
            result->cost += brief_is_in_won(brief) ? price->month.won : price->month.cents;
        else if (!result->too_large[0])
            memcpy(result->too_large, component_at(world, id)->name, NAME_BYTES);
    }
    result->within_budget = !result->too_large[0] && result->cost <= brief->budget;
    return true;
}
