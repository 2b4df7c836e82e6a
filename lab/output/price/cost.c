/* Computes the monthly cost of a machine and of a world. */
#include "lab/output/price/price.h"

#include <string.h>

#include "sim/machine/machine.h"
#include "sim/net/link.h"
#include "sim/pricing.h"

const struct price *price_of(const struct prices *prices, uint64_t cores, uint64_t ram_bytes)
{
    for (uint32_t i = 0; i < prices->count; i++)
        if (prices->rows[i].cores >= cores && prices->rows[i].ram_bytes >= ram_bytes)
            return &prices->rows[i];
    return NULL;
}

/* Flags for the kinds of components that run on a machine. */
enum { HOSTS_CLIENTS = 1, HOSTS_SYSTEM = 2 };

static unsigned hosted_kind_flag(unsigned kind)
{
    if (kind == KIND_CLIENT || kind == KIND_GUEST)
        return HOSTS_CLIENTS;
    return catalog[kind]->process ? HOSTS_SYSTEM : 0;
}

static struct machine_cost compute_machine_cost(const struct prices *prices, unsigned hosted,
                                                uint64_t cores, uint64_t ram_bytes)
{
    bool is_client_host = hosted == HOSTS_CLIENTS;
    return (struct machine_cost){is_client_host, cores, ram_bytes,
                                 is_client_host ? NULL : price_of(prices, cores, ram_bytes)};
}

void cost_add_host(struct cost *cost, struct machine_cost host, const char name[NAME_BYTES])
{
    if (host.is_client_host)
        return;
    cost->machine_count++;
    if (host.price) {
        cost->monthly.won += host.price->monthly.won;
        cost->monthly.cents += host.price->monthly.cents;
    } else if (cost->too_large_count++ == 0) {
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
    return compute_machine_cost(prices, hosted, parameter_get(world, machine, MACHINE_CORES),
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
    const struct prices *prices = prices_get();
    struct cost cost = cost_of_world(prices, world);
    *cents = cost.monthly.cents;
    return prices->count != 0 && cost.too_large_count == 0;
}

/* Clouds bill only the traffic that leaves them, which is what the clients' hosts receive. */
static bool cost_count_traffic(const struct world *world, uint64_t *bytes)
{
    *bytes = 0;
    for (uint32_t id = 0; (id = component_next(world, id, KIND_MACHINE)) != 0;) {
        uint64_t received;
        if (!cost_of_machine(prices_get(), world, id).is_client_host)
            continue;
        if (!machine_received_per_month(world, id, &received))
            return false;
        *bytes += received;
    }
    return true;
}

/* The monthly traffic of all hosts of one size, which share their allowances. */
struct transfer_pool {
    uint64_t allowance_bytes, used_bytes, to_clients_bytes;
};

static void transfer_pool_add_host(struct transfer_pool *pool, const struct prices *prices,
                                   const struct world *world, uint32_t host)
{
    for (uint32_t peer = 0; (peer = component_next(world, peer, KIND_MACHINE)) != 0;) {
        if (peer == host)
            continue;
        const uint64_t sent_bytes = link_sent_per_month(world, host, peer);
        pool->used_bytes += sent_bytes + link_sent_per_month(world, peer, host);
        if (sent_bytes != 0 && cost_of_machine(prices, world, peer).is_client_host)
            pool->to_clients_bytes += sent_bytes;
    }
}

/* Traffic in both directions uses up an allowance. Only what the clients receive in the rest of the
 * month is billed. */
static uint64_t cost_count_billed_traffic(const struct prices *prices, const struct world *world)
{
    struct transfer_pool pools[PRICES_MOST + 1] = {0}; /* The last is for hosts without a price. */
    for (uint32_t id = 0; (id = component_next(world, id, KIND_MACHINE)) != 0;) {
        const struct machine_cost host = cost_of_machine(prices, world, id);
        if (host.is_client_host)
            continue;
        struct transfer_pool *pool = &pools[PRICES_MOST];
        if (host.price) {
            pool = &pools[host.price - prices->rows];
            pool->allowance_bytes += host.price->transfer_bytes;
        }
        transfer_pool_add_host(pool, prices, world, id);
    }

    double billed_bytes = 0;
    for (const struct transfer_pool *pool = pools; pool <= &pools[PRICES_MOST]; pool++)
        if (pool->used_bytes > pool->allowance_bytes)
            billed_bytes += (double)pool->to_clients_bytes *
                            (double)(pool->used_bytes - pool->allowance_bytes) /
                            (double)pool->used_bytes;
    return (uint64_t)billed_bytes;
}

/* A run measures too little traffic for cents to mean anything, so this rounds to dollars. */
static bool cost_of_traffic_in_cents(const struct world *world, uint64_t *cents)
{
    const struct prices *prices = prices_get();
    uint64_t bytes;
    if (prices->count == 0 || !prices->has_traffic_price || !cost_count_traffic(world, &bytes))
        return false;

    const uint64_t gigabytes = cost_count_billed_traffic(prices, world) / 1000000000,
                   millicents_per_dollar = 100000;
    uint64_t millicents;
    if (__builtin_mul_overflow(gigabytes, prices->traffic_cents_per_tb, &millicents))
        return false;
    *cents = (millicents / (millicents_per_dollar / 2) + 1) / 2 * 100;
    return true;
}

static bool cost_compute_figure(const struct world *world, enum pricing_figure figure,
                                uint64_t *amount)
{
    if (figure == PRICING_HOST_CENTS)
        return cost_in_cents(world, amount);
    if (figure == PRICING_TRAFFIC_BYTES)
        return cost_count_traffic(world, amount);
    if (figure == PRICING_TRAFFIC_CENTS)
        return cost_of_traffic_in_cents(world, amount);

    uint64_t host_cents, traffic_cents;
    if (!cost_in_cents(world, &host_cents) || !cost_of_traffic_in_cents(world, &traffic_cents))
        return false;
    *amount = host_cents + traffic_cents;
    return true;
}

/* The native program, the web build and the tests have different entry points, and all need
 * world.cost. */
__attribute__((constructor)) static void cost_register_pricing(void)
{
    pricing_set(cost_compute_figure);
}

struct machine_cost cost_of_snapshot_machine(const struct prices *prices,
                                             const struct look *snapshot,
                                             const struct part *machine)
{
    unsigned hosted = 0;
    for (const struct part *component = snapshot->parts;
         component < snapshot->parts + snapshot->part_count; component++)
        if (component != machine && component->machine == machine->id)
            hosted |= hosted_kind_flag(component->kind);
    return compute_machine_cost(prices, hosted, look_setting(snapshot, machine, "cores"),
                                look_setting(snapshot, machine, "ram"));
}

struct cost cost_of_snapshot(const struct prices *prices, const struct look *snapshot)
{
    struct cost cost = {0};
    for (const struct part *component = snapshot->parts;
         component < snapshot->parts + snapshot->part_count; component++)
        if (component->kind == KIND_MACHINE)
            cost_add_host(&cost, cost_of_snapshot_machine(prices, snapshot, component),
                          component->name);
    return cost;
}
