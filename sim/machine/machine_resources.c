/* Reports a machine's use of its CPU, memory, disk and network card. */
#include "sim/engine/resource.h"
#include "sim/machine/machine.h"

/* A write-ahead log with group commit keeps the disk busy long before it is saturated, because
 * it syncs larger batches as the load grows. */
static bool machine_hosts_data_store(const struct world *world, uint32_t machine)
{
    for (uint32_t id = 0; (id = component_next(world, id, KIND_NONE)) != 0;)
        if (component_at(world, id)->machine == machine && component_kind(world, id)->keeps)
            return true;
    return false;
}

void machine_resources(struct world *world, uint32_t id, struct resource_list *list)
{
    if (!component_at(world, id)->up)
        return;
    resource_add_metric(list, world, id, RESOURCE_NETWORK, "network_transmit_busy", NULL);
    resource_add_metric(list, world, id, RESOURCE_NETWORK, "network_receive_busy", NULL);
    resource_add_metric(list, world, id, RESOURCE_CPU, "cpu", NULL);
    resource_add_metric(list, world, id, RESOURCE_MEMORY, "ram_used", "ram");
    if (!machine_hosts_data_store(world, id))
        resource_add_metric(list, world, id, RESOURCE_DISK_IO, "disk_busy", NULL);
    resource_add_metric(list, world, id, RESOURCE_DISK_SPACE, "disk_used", "disk-size");
}
