/* Computes the monthly cost of a machine and of a world. */
#include "lab/output/price/price.h"

#include <string.h>

#include "sim/machine/machine.h"
#include "sim/pricing.h"

const struct price *price_of(const struct prices *prices, uint64_t cores, uint64_t ram_bytes)
{
    for (uint32_t i = 0; i < prices->count; i++)
        if (prices->rows[i].cores >= cores && prices->rows[i].ram_bytes >= ram_bytes)
            return &prices->rows[i];
    return NULL;
}

/* Flags for the kinds of components that run on a machine. */
enum { HOLDS_USERS = 1, HOLDS_SYSTEM = 2 };

static unsigned hosted_kind_flag(unsigned kind)
{
    if (kind == KIND_CLIENT || kind == KIND_GUEST)
        return HOLDS_USERS;
    return catalog[kind]->process ? HOLDS_SYSTEM : 0;
}

static struct machine_cost priced(const struct prices *prices, unsigned hosted, uint64_t cores,
                                  uint64_t ram_bytes)
{
    bool of_users = hosted == HOLDS_USERS;
    return (struct machine_cost){of_users, cores, ram_bytes,
                                 of_users ? NULL : price_of(prices, cores, ram_bytes)};
}

void cost_add_host(struct cost *cost, struct machine_cost one, const char name[NAME_BYTES])
{
    if (one.of_users)
        return;
    cost->machines++;
    if (one.price) {
        cost->month.won += one.price->month.won;
        cost->month.cents += one.price->month.cents;
    } else if (cost->too_large++ == 0) {
        memcpy(cost->first_too_large, name, NAME_BYTES);
    }
}

struct machine_cost cost_of_machine(const struct prices *prices, const struct world *world,
                                    uint32_t machine)
{
    unsigned hosted = 0;
    for (uint32_t id = 0; (id = component_next(world, id, KIND_NONE)) != 0;)
        if (id != machine && component_at(world, id)->machine == machine)
            hosted |= hosted_kind_flag(component_at(world, id)->kind);
    return priced(prices, hosted, parameter_get(world, machine, MACHINE_CORES),
                  parameter_get(world, machine, MACHINE_RAM));
}

struct cost cost_of_world(const struct prices *prices, const struct world *world)
{
    struct cost cost = {0};
    for (uint32_t id = 0; (id = component_next(world, id, KIND_MACHINE)) != 0;)
        cost_add_host(&cost, cost_of_machine(prices, world, id), component_at(world, id)->name);
    return cost;
}

static bool cost_in_cents(const struct world *world, uint64_t *cents)
{
    const struct prices *prices = prices_used();
    struct cost cost = cost_of_world(prices, world);
    *cents = cost.month.cents;
    return prices->count != 0 && cost.too_large == 0;
}

/* The native program, the web build and the tests have different entry points, and all need
 * world.cost. */
__attribute__((constructor)) static void cost_register_pricing(void)
{
    pricing_set(cost_in_cents);
}

struct machine_cost cost_of_part(const struct prices *prices, const struct look *look,
                                 const struct part *machine)
{
    unsigned hosted = 0;
    for (const struct part *part = look->parts; part < look->parts + look->part_count; part++)
        if (part != machine && part->machine == machine->id)
            hosted |= hosted_kind_flag(part->kind);
    return priced(prices, hosted, look_setting(look, machine, "cores"),
                  look_setting(look, machine, "ram"));
}

struct cost cost_of_look(const struct prices *prices, const struct look *look)
{
    struct cost cost = {0};
    for (const struct part *part = look->parts; part < look->parts + look->part_count; part++)
        if (part->kind == KIND_MACHINE)
            cost_add_host(&cost, cost_of_part(prices, look, part), part->name);
    return cost;
}
