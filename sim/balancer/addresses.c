/* See addresses.h. */
#include "sim/balancer/addresses.h"

#include "sim/balancer/instances.h"
#include "sim/balancer/nginx_parameters.h"
#include "sim/engine/ascii.h"
#include "sim/engine/minmax.h"
#include "sim/server/app/app.h"

#define ARP_FAILURE_NS (3 * SECOND_NS)

static bool addresses_parse_part(const char **at, uint32_t max, char end, uint32_t *value)
{
    const char *start = *at;
    for (*value = 0; ascii_is_digit(**at) && *value <= max; (*at)++)
        *value = *value * 10 + (uint32_t)(**at - '0');
    if (*at == start || *value > max || **at != end)
        return false;
    (*at)++;
    return true;
}

bool addresses_parse(const char *item, uint32_t *address, uint16_t *port)
{
    uint32_t part;
    *address = 0;
    for (const char *end = "...:"; *end != 0; end++) {
        if (!addresses_parse_part(&item, UINT8_MAX, *end, &part))
            return false;
        *address = *address << 8 | part;
    }

    if (!addresses_parse_part(&item, UINT16_MAX, 0, &part))
        return false;
    *port = (uint16_t)part;
    return part != 0;
}

uint32_t addresses_find(const struct balancer *balancer, const char *item)
{
    uint32_t address;
    uint16_t port;
    if (!addresses_parse(item, &address, &port))
        return 0;

    for (uint32_t i = 0; i < balancer->backend_count; i++) {
        const struct backend *backend = &balancer->backends[i];
        if (backend->component != 0 && backend->address == address && backend->port == port)
            return i + 1;
    }
    return 0;
}

/* Returns the index + 1 of the item's backend, or 0 if the item is a name or no slot is free. */
static uint32_t addresses_resolve(struct world *world, uint32_t id, const char *item)
{
    uint32_t address;
    uint16_t port;
    if (!addresses_parse(item, &address, &port))
        return 0;

    char host[16];
    text_add_ip(&TEXT(host), address);
    const uint32_t from = component_at(world, id)->machine;
    uint32_t target = nginx_parameters_find_server(world, from, host, port);
    if (target == 0)
        target = app_find_on_machine(world, nginx_parameters_find_machine(world, from, host));
    if (target == 0)
        target = nginx_parameters_find_machine(world, from, host);

    uint32_t slot = addresses_find(balancer_of(world, id), item);
    if (slot == 0)
        slot = backends_find_or_add_slot(world, id, from);
    if (slot == 0)
        return 0;

    struct backend *backend = &balancer_of(world, id)->backends[slot - 1];
    backend->component = target != 0 ? target : from;
    backend->has_no_host = target == 0;
    backend->address = address;
    backend->port = port;
    return slot;
}

void addresses_sync(struct world *world, uint32_t id)
{
    struct balancer *balancer = balancer_of(world, id);
    const char *items = parameter_text(world, id, BALANCER_TO);
    const char *weights = parameter_text(world, id, BALANCER_WEIGHTS);
    bool is_listed[BACKENDS_MAX] = {false};
    char item[NAME_BYTES], digits[24];

    while (text_list_next(&items, item, sizeof item)) {
        uint64_t weight = 1;
        struct error error;
        if (text_list_next(&weights, digits, sizeof digits))
            value_parse(digits, UNIT_COUNT, NULL, &weight, &error);
        const uint32_t slot = addresses_resolve(world, id, item);
        if (slot == 0)
            continue;

        struct backend *backend = &balancer->backends[slot - 1];
        backend->weight = (uint32_t)weight;
        backend->backup = list_has(parameter_text(world, id, BALANCER_BACKUP), item);
        is_listed[slot - 1] = true;
    }

    for (uint32_t i = 0; i < balancer->backend_count; i++)
        if (!is_listed[i] && balancer->backends[i].port != 0)
            health_drop(world, id, i);
}

uint32_t addresses_connect(struct world *world, uint32_t id, const struct backend *backend,
                           uint64_t *timeout_ns)
{
    if (backend->has_no_host) {
        *timeout_ns = min_u64(*timeout_ns, ARP_FAILURE_NS);
        return 0;
    }
    if (backend->component == 0 || component_at(world, backend->component)->kind == KIND_NONE)
        return 0;
    return tcp_connect(world, id, backend->component, &(struct tcp_options){.port = backend->port});
}

enum next_failure addresses_timeout_failure(const struct world *world, uint32_t id, uint32_t server)
{
    if (balancer_of(world, id)->backends[server - 1].has_no_host &&
        parameter_get(world, id, BALANCER_TIMEOUT_CONNECT) > ARP_FAILURE_NS)
        return FAILURE_NO_ROUTE;
    return FAILURE_UNREACHED;
}
