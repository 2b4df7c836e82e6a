/* Computes the cost of a design from all of its hosts except those that the brief provides. */
#include "lab/modes/brief/rules/internal.h"

#include "lab/output/price/price.h"
#include "sim/machine/machine.h"
#include "sim/server/jvm/ergonomics.h"
#include "sim/server/server.h"

static void add_listed_host(struct brief_hosts *hosts, const struct component *host)
{
    if (hosts->count < BRIEF_MAX_HOSTS)
        memcpy(hosts->names[hosts->count++], host->name, NAME_BYTES);
}

static void design_inspect_host(const struct world *world, uint32_t host,
                                struct brief_result *result)
{
    bool is_used = false;
    uint64_t total_heap = 0;
    uint32_t largest = 0;
    for (uint32_t id = 0; (id = component_next(world, id, KIND_NONE)) != 0;) {
        const struct component *process = component_at(world, id);
        if (!component_is_process(world, id) || process->machine != host)
            continue;
        is_used = true;
        if (process->kind != KIND_SERVER || !jvm_has_explicit_heap(world, id))
            continue;
        const uint64_t heap = parameter_get(world, id, SERVER_HEAP);
        total_heap += heap;
        if (!largest || heap > parameter_get(world, largest, SERVER_HEAP))
            largest = id;
    }
    if (!is_used)
        add_listed_host(&result->unused_hosts, component_at(world, host));
    if (total_heap <= parameter_get(world, host, MACHINE_RAM))
        return;
    add_listed_host(&result->overcommitted_hosts, component_at(world, host));
    if (!result->oversized_heap[0])
        memcpy(result->oversized_heap, component_at(world, largest)->name, NAME_BYTES);
}

uint64_t design_sum_prices(const struct brief *brief, const struct world *world)
{
    struct cost cost = {0};
    for (uint32_t id = 0; (id = component_next(world, id, KIND_MACHINE)) != 0;)
        if (!design_is_given(brief, world, id))
            cost_add_host(&cost, cost_of_machine(prices_get(), world, id),
                          component_at(world, id)->name);

    if (brief_is_in_won(brief))
        return cost.monthly.won;
    return cost.monthly.cents;
}

/* Prices in won are rounded up, so the row with the fewest won to a dollar is nearest to the rate.
 */
struct money brief_convert_budget(const struct brief *brief, uint64_t budget)
{
    const struct prices *prices = prices_get();
    struct money money = {.won = budget};
    if (!brief_is_in_won(brief))
        return (struct money){.cents = budget};

    for (const struct price *row = prices->rows; row < prices->rows + prices->count; row++)
        if (row->monthly.won && budget * row->monthly.cents / row->monthly.won > money.cents)
            money.cents = budget * row->monthly.cents / row->monthly.won;
    money.cents -= money.cents % 100;
    return money;
}

bool design_cost(const struct brief *brief, const struct world *world, struct brief_result *result,
                 const struct message_writer *writer)
{
    const struct prices *prices = prices_get();
    if (prices->count == 0) {
        text_add(writer->to, prices->error_message[writer->language]);
        return false;
    }
    for (uint32_t id = 0; (id = component_next(world, id, KIND_MACHINE)) != 0;) {
        if (design_is_given(brief, world, id))
            continue;
        const struct price *price = cost_of_machine(prices, world, id).price;
        result->host_count++;
        design_inspect_host(world, id, result);
        result->cost_cents += price ? price->monthly.cents : 0;
        if (!price && !result->unpriced_host[0])
            memcpy(result->unpriced_host, component_at(world, id)->name, NAME_BYTES);
    }
    result->cost = design_sum_prices(brief, world);
    result->within_budget = !result->unpriced_host[0] && result->cost <= result->budget;
    return true;
}
