/*
 * Maps simulated components to the ports through which external apps reach them. See
 * external_ports.h.
 */
#include "sim/net/external_ports.h"

#include <string.h>

#include "sim/net/tcp/tcp.h"

struct external_port {
    uint32_t component, port;
    char unsupported_commands[120];
};

static struct external_port *row_at(const struct world *world, uint32_t i)
{
    return vector_at(&world->region, &world->served, i);
}

void external_ports_ip_add(struct text *text, const struct world *world, uint32_t component)
{
    if (external_ports_port(world, component) != 0)
        text_add(text, "127.0.0.1");
    else
        text_add_ip(text, tcp_address(world, component_at(world, component)->machine));
}

uint32_t external_ports_component(const struct world *world, uint16_t port)
{
    for (uint32_t i = 0; i < world->served.count; i++)
        if (row_at(world, i)->port == port)
            return row_at(world, i)->component;
    return 0;
}

static struct external_port *row_of(const struct world *world, uint32_t component)
{
    for (uint32_t i = 0; i < world->served.count; i++)
        if (row_at(world, i)->component == component)
            return row_at(world, i);
    return NULL;
}

uint16_t external_ports_port(const struct world *world, uint32_t component)
{
    const struct external_port *entry = row_of(world, component);
    return entry == NULL ? 0 : (uint16_t)entry->port;
}

void external_ports_put(struct world *world, uint32_t component, uint16_t port)
{
    struct external_port *entry = row_of(world, component);
    if (entry != NULL)
        entry->port = port;
    else if ((entry = vector_push(&world->region, &world->served, sizeof *entry)) != NULL)
        *entry = (struct external_port){.component = component, .port = port};
}

void external_ports_note_unsupported(struct world *world, uint32_t component, const char *name)
{
    struct external_port *entry = row_of(world, component);
    size_t bytes = strlen(name), used = entry == NULL ? 0 : strlen(entry->unsupported_commands);
    if (entry == NULL || used + bytes + 3 > sizeof entry->unsupported_commands)
        return;
    for (const char *at = entry->unsupported_commands; *at != '\0'; at += strspn(at, ", ")) {
        size_t length = strcspn(at, ",");
        if (length == bytes && memcmp(at, name, bytes) == 0)
            return;
        at += length;
    }
    struct text text = TEXT(entry->unsupported_commands);
    text.used = used;
    text_printf(&text, "%s%s", used > 0 ? ", " : "", name);
}

const char *external_ports_unsupported_commands(const struct world *world, uint32_t component)
{
    const struct external_port *entry = row_of(world, component);
    return entry == NULL ? "" : entry->unsupported_commands;
}
