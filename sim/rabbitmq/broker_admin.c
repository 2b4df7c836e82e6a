/* Implements `tell NAME rabbitmqctl ...` with the output of RabbitMQ 3.10's rabbitmqctl. */
#include <string.h>

#include "sim/rabbitmq/broker.h"

#define COLUMNS "name messages messages_ready messages_unacknowledged consumers memory"

static uint64_t consumers(const struct world *world, const struct broker *b)
{
    uint64_t count = 0;
    for (uint32_t i = 1; i <= b->channels.count; i++)
        count += (channel_at(world, b, i)->flags & CHANNEL_CONSUMES) != 0
                     ? channel_at(world, b, i)->consumer_count
                     : 0;
    return count;
}

/* Returns false if there is no such column. */
static bool column_add(const struct world *world, uint32_t id, const char *name,
                       struct text *answer)
{
    const struct broker *b = broker_of(world, id);
    const struct {
        const char *name;
        uint64_t number;
    } rows[] = {{"messages", b->ready_count + (uint64_t)b->unacked_count},
                {"messages_ready", b->ready_count},
                {"messages_unacknowledged", b->unacked_count},
                {"consumers", consumers(world, b)},
                {"memory", b->content_bytes}};
    if (strcmp(name, "name") == 0) {
        text_add(answer, component_at(world, id)->name);
        return true;
    }
    for (unsigned i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        if (strcmp(name, rows[i].name) != 0)
            continue;
        text_add_u64(answer, rows[i].number);
        return true;
    }
    return false;
}

/* `words` lists the columns to print. */
static bool queues_tell(const struct world *world, uint32_t id, const struct command *words,
                        struct text *answer, struct error *error)
{
    static const char *const usual[] = {"name", "messages"};
    unsigned count = words->count;
    text_add(answer, "Listing queues for vhost / ...\n");
    for (unsigned i = 0; i < (count != 0 ? count : 2); i++) {
        text_add(answer, i != 0 ? "\t" : "");
        text_add(answer, count != 0 ? command_word(words, i) : usual[i]);
    }
    text_add_char(answer, '\n');
    for (unsigned i = 0; i < (count != 0 ? count : 2); i++) {
        const char *name = count != 0 ? command_word(words, i) : usual[i];
        text_add(answer, i != 0 ? "\t" : "");
        if (!column_add(world, id, name, answer))
            return error_set(error, ERROR_NOT_A_CHOICE, (uint16_t)i, name, COLUMNS);
    }
    text_add_char(answer, '\n');
    return true;
}

/* --- Cluster commands ------------------------------------------------------------------------- */

static void node_line(const struct world *world, uint32_t node, struct text *answer)
{
    text_printf(answer, "rabbit@%s\n", component_at(world, node)->name);
}

/* Prints only this node's view, whereas the real command also queries the other nodes. */
static void cluster_tell(struct world *world, uint32_t id, struct text *answer)
{
    const char *none = "(none)\n";
    text_printf(answer, "Cluster status of node rabbit@%s ...\n\nDisk Nodes\n\n",
                component_at(world, id)->name);
    for (uint32_t i = 0; (i = component_next(world, i, KIND_RABBITMQ)) != 0;)
        if (mesh_together(world, id, i))
            node_line(world, i, answer);
    text_add(answer, "\nRunning Nodes\n\n");
    for (uint32_t i = 0; (i = component_next(world, i, KIND_RABBITMQ)) != 0;)
        if (i == id || tables_shared(world, id, i))
            node_line(world, i, answer);
    text_add(answer, "\nNetwork Partitions\n\n");
    for (uint32_t i = 0; (i = component_next(world, i, KIND_RABBITMQ)) != 0;) {
        if (!tables_parted(world, id, i))
            continue;
        text_add(answer, none[0] != 0 ? "Node rabbit@" : ", ");
        text_add(answer, none[0] != 0 ? component_at(world, id)->name : "");
        text_add(answer, none[0] != 0 ? " cannot communicate with rabbit@" : "rabbit@");
        text_add(answer, component_at(world, i)->name);
        none = "";
    }
    text_add(answer, none[0] != 0 ? none : "\n");
}

static void force_boot_tell(struct world *world, uint32_t id, struct text *answer)
{
    struct broker *b = broker_of(world, id);
    b->forced = !broker_serves(b);
    if (b->forced == 0)
        text_add(answer, "Error:\nthis command requires the 'rabbit' app to be stopped on the "
                         "target node. Stop it with 'rabbitmqctl stop_app'.\n");
}

static void stop_app_tell(struct world *world, uint32_t id, struct text *answer)
{
    text_printf(answer, "Stopping rabbit application on node rabbit@%s ...\n",
                component_at(world, id)->name);
    broker_stop_app(world, id);
}

static void start_app_tell(struct world *world, uint32_t id, struct text *answer)
{
    text_printf(answer, "Starting node rabbit@%s ...\n", component_at(world, id)->name);
    if (broker_of(world, id)->state == BROKER_PAUSED)
        broker_start_app(world, id);
}

bool broker_tell(struct world *world, uint32_t id, const struct command *words, struct text *answer,
                 struct error *error)
{
    static const struct {
        const char *name;
        void (*tell)(struct world *world, uint32_t id, struct text *answer);
    } rows[] = {{"cluster_status", cluster_tell},
                {"force_boot", force_boot_tell},
                {"stop_app", stop_app_tell},
                {"start_app", start_app_tell}};
    uint16_t at = words->count > 0 && strcmp(command_word(words, 0), "rabbitmqctl") == 0;
    const char *name = words->count > at ? command_word(words, at) : "";
    struct command columns;
    for (unsigned i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        if (strcmp(name, rows[i].name) != 0)
            continue;
        rows[i].tell(world, id, answer);
        return true;
    }
    if (strcmp(name, "list_queues") != 0)
        return error_set(error, ERROR_NOT_A_CHOICE, at, name,
                         "list_queues name messages_ready messages_unacknowledged, cluster_status, "
                         "stop_app, start_app, force_boot");
    command_tail(&columns, words, at + 1u);
    if (queues_tell(world, id, &columns, answer, error))
        return true;
    error->word = (uint16_t)(error->word + at + 1);
    return false;
}
