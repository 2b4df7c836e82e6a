/* Implements `tell NAME rabbitmqctl ...` with the output of RabbitMQ 3.10's rabbitmqctl. */
#include <string.h>

#include "sim/rabbitmq/broker.h"

#define COLUMNS "name messages messages_ready messages_unacknowledged consumers memory"

static uint64_t count_consumers(const struct world *world, const struct broker *b)
{
    uint64_t count = 0;
    for (uint32_t i = 1; i <= b->channels.count; i++)
        count += (channel_at(world, b, i)->flags & CHANNEL_CONSUMES) != 0
                     ? channel_at(world, b, i)->consumer_count
                     : 0;
    return count;
}

/* Returns false if there is no such column. */
static bool append_queue_column(const struct world *world, uint32_t id, const char *name,
                                struct text *output)
{
    const struct broker *b = broker_of(world, id);
    const struct {
        const char *name;
        uint64_t number;
    } columns[] = {{"messages", b->ready_count + (uint64_t)b->unacked_count},
                   {"messages_ready", b->ready_count},
                   {"messages_unacknowledged", b->unacked_count},
                   {"consumers", count_consumers(world, b)},
                   {"memory", b->content_bytes}};
    if (strcmp(name, "name") == 0) {
        text_add(output, component_at(world, id)->name);
        return true;
    }
    for (unsigned i = 0; i < sizeof columns / sizeof columns[0]; i++) {
        if (strcmp(name, columns[i].name) != 0)
            continue;
        text_add_u64(output, columns[i].number);
        return true;
    }
    return false;
}

/* `columns` lists the columns to print. */
static bool rabbitmqctl_list_queues(const struct world *world, uint32_t id,
                                    const struct command *columns, struct text *output,
                                    struct error *error)
{
    static const char *const default_columns[] = {"name", "messages"};
    unsigned count = columns->count;
    text_add(output, "Listing queues for vhost / ...\n");
    for (unsigned i = 0; i < (count != 0 ? count : 2); i++) {
        text_add(output, i != 0 ? "\t" : "");
        text_add(output, count != 0 ? command_word(columns, i) : default_columns[i]);
    }
    text_add_char(output, '\n');
    for (unsigned i = 0; i < (count != 0 ? count : 2); i++) {
        const char *name = count != 0 ? command_word(columns, i) : default_columns[i];
        text_add(output, i != 0 ? "\t" : "");
        if (!append_queue_column(world, id, name, output))
            return error_set(error, ERROR_NOT_A_CHOICE, (uint16_t)i, name, COLUMNS);
    }
    text_add_char(output, '\n');
    return true;
}

/* --- Cluster commands ------------------------------------------------------------------------- */

static void append_rabbit_node_name(const struct world *world, uint32_t node, struct text *output)
{
    text_printf(output, "rabbit@%s\n", component_at(world, node)->name);
}

/* Prints only this node's view, whereas the real command also queries the other nodes. */
static void rabbitmqctl_cluster_status(struct world *world, uint32_t id, struct text *output)
{
    const char *none = "(none)\n";
    text_printf(output, "Cluster status of node rabbit@%s ...\n\nDisk Nodes\n\n",
                component_at(world, id)->name);
    for (uint32_t i = 0; (i = component_next(world, i, KIND_RABBITMQ)) != 0;)
        if (mesh_same_cluster(world, id, i))
            append_rabbit_node_name(world, i, output);
    text_add(output, "\nRunning Nodes\n\n");
    for (uint32_t i = 0; (i = component_next(world, i, KIND_RABBITMQ)) != 0;)
        if (i == id || tables_are_shared(world, id, i))
            append_rabbit_node_name(world, i, output);
    text_add(output, "\nNetwork Partitions\n\n");
    for (uint32_t i = 0; (i = component_next(world, i, KIND_RABBITMQ)) != 0;) {
        if (!tables_are_partitioned(world, id, i))
            continue;
        text_add(output, none[0] != 0 ? "Node rabbit@" : ", ");
        text_add(output, none[0] != 0 ? component_at(world, id)->name : "");
        text_add(output, none[0] != 0 ? " cannot communicate with rabbit@" : "rabbit@");
        text_add(output, component_at(world, i)->name);
        none = "";
    }
    text_add(output, none[0] != 0 ? none : "\n");
}

static void rabbitmqctl_force_boot(struct world *world, uint32_t id, struct text *output)
{
    struct broker *b = broker_of(world, id);
    b->force_boot = !broker_is_serving(b);
    if (b->force_boot == 0)
        text_add(output, "Error:\nthis command requires the 'rabbit' app to be stopped on the "
                         "target node. Stop it with 'rabbitmqctl stop_app'.\n");
}

static void rabbitmqctl_stop_app(struct world *world, uint32_t id, struct text *output)
{
    text_printf(output, "Stopping rabbit application on node rabbit@%s ...\n",
                component_at(world, id)->name);
    broker_stop_app(world, id);
}

static void rabbitmqctl_start_app(struct world *world, uint32_t id, struct text *output)
{
    text_printf(output, "Starting node rabbit@%s ...\n", component_at(world, id)->name);
    if (broker_of(world, id)->state == BROKER_PAUSED)
        broker_start_app(world, id);
}

bool broker_admin_command(struct world *world, uint32_t id, const struct command *command,
                          struct text *output, struct error *error)
{
    static const struct {
        const char *name;
        void (*run)(struct world *world, uint32_t id, struct text *output);
    } subcommands[] = {{"cluster_status", rabbitmqctl_cluster_status},
                       {"force_boot", rabbitmqctl_force_boot},
                       {"stop_app", rabbitmqctl_stop_app},
                       {"start_app", rabbitmqctl_start_app}};
    uint16_t at = command->count > 0 && strcmp(command_word(command, 0), "rabbitmqctl") == 0;
    const char *name = command->count > at ? command_word(command, at) : "";
    struct command columns;
    for (unsigned i = 0; i < sizeof subcommands / sizeof subcommands[0]; i++) {
        if (strcmp(name, subcommands[i].name) != 0)
            continue;
        subcommands[i].run(world, id, output);
        return true;
    }
    if (strcmp(name, "list_queues") != 0)
        return error_set(error, ERROR_NOT_A_CHOICE, at, name,
                         "list_queues name messages_ready messages_unacknowledged, cluster_status, "
                         "stop_app, start_app, force_boot");
    command_tail(&columns, command, at + 1u);
    if (rabbitmqctl_list_queues(world, id, &columns, output, error))
        return true;
    error->word = (uint16_t)(error->word + at + 1);
    return false;
}
