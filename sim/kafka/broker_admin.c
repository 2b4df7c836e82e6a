/*
 * Implements `tell NAME kafka-topics ...` and `tell NAME kafka-consumer-groups ...`, with the
 * tables that the real tools print.
 */
#include <string.h>

#include "sim/kafka/broker.h"
#include "sim/kafka/partition_view.h"

#define TOPIC "topic"

static void append_broker_names(const struct world *world, uint32_t version,
                                const struct kafka_partition_state *p, uint32_t set,
                                struct text *output)
{
    const struct kafka_metadata *metadata = kafka_metadata(world, version);
    const char *separator = "";
    for (uint32_t i = 0; i < metadata->node_count; i++) {
        uint32_t node = 1 + (p->preferred_leader - 1 + i) % metadata->node_count;
        if ((set & 1u << (node - 1)) == 0)
            continue;
        text_add(output, separator);
        text_add(output, component_at(world, kafka_node_at(world, version, node)->component)->name);
        separator = ",";
    }
}

static void append_prefixed_number(struct text *output, const char *prefix, uint64_t number)
{
    text_printf(output, "%s%" PRIu64, prefix, number);
}

static bool has_argument(const struct command *command, const char *argument)
{
    for (unsigned i = 1; i < command->count; i++)
        if (strcmp(command_word(command, i), argument) == 0)
            return true;
    return false;
}

/* The options that list only some partitions.  A partition has to match one of those given. */
enum { UNDER_REPLICATED, UNAVAILABLE, UNDER_MIN_ISR, AT_MIN_ISR, TOPIC_FILTER_COUNT };
static const char *const filter_options[TOPIC_FILTER_COUNT] = {
    "--under-replicated-partitions", "--unavailable-partitions", "--under-min-isr-partitions",
    "--at-min-isr-partitions"};

static unsigned filters_matching(const struct kafka_partition_state *p, uint64_t min_isr)
{
    uint64_t in_sync = (uint64_t)__builtin_popcount(p->isr);
    return (p->isr != p->replicas ? 1u << UNDER_REPLICATED : 0) |
           (p->leader == 0 ? 1u << UNAVAILABLE : 0) |
           (p->leader == 0 || in_sync < min_isr ? 1u << UNDER_MIN_ISR : 0) |
           (in_sync == min_isr ? 1u << AT_MIN_ISR : 0);
}

static void describe_kafka_topic(const struct world *world, uint32_t id,
                                 const struct command *command, struct text *output)
{
    bool is_offsets_topic =
        has_argument(command, "__consumer_offsets"); /* It has a single partition here. */
    uint32_t version = kafka_broker_of(world, id)->committed_version,
             partition_count = kafka_metadata(world, version)->partition_count;
    const char *name = is_offsets_topic ? "__consumer_offsets" : TOPIC;
    uint32_t first = is_offsets_topic ? 0 : 1,
             end = is_offsets_topic && partition_count != 0 ? 1 : partition_count;
    uint64_t min_isr = is_offsets_topic ? 1 : parameter_get(world, id, KAFKA_BROKER_MIN_INSYNC);
    unsigned filters = 0;
    for (unsigned i = 0; i < TOPIC_FILTER_COUNT; i++)
        filters |= has_argument(command, filter_options[i]) ? 1u << i : 0;
    if (filters == 0)
        text_printf(output,
                    "Topic: %s\tPartitionCount: %u\tReplicationFactor: %d\tConfigs: "
                    "min.insync.replicas=%u\n",
                    name, end > first ? end - first : 0,
                    end > first ? __builtin_popcount(
                                      kafka_partition_state_at(world, version, first)->replicas)
                                : 0,
                    (unsigned)min_isr);
    for (uint32_t i = first; i < end; i++) {
        const struct kafka_partition_state *p = kafka_partition_state_at(world, version, i);
        if (p->replicas == 0 || (filters != 0 && (filters & filters_matching(p, min_isr)) == 0))
            continue;
        text_printf(output, "\tTopic: %s", name);
        append_prefixed_number(output, "\tPartition: ", i - first);
        text_add(output, "\tLeader: ");
        text_add(
            output,
            p->leader == 0
                ? "none"
                : component_at(world, kafka_node_at(world, version, p->leader)->component)->name);
        text_add(output, "\tReplicas: ");
        append_broker_names(world, version, p, p->replicas, output);
        text_add(output, "\tIsr: ");
        append_broker_names(world, version, p, p->isr, output);
        text_add_char(output, '\n');
    }
}

/* --- Consumer groups -------------------------------------------------------------------------- */

static const struct group_member *member_assigned_to_partition(const struct world *world,
                                                               const struct kafka_broker_group *g,
                                                               uint32_t partition)
{
    for (uint32_t i = 0; i < g->members.count; i++) {
        const struct group_member *m = vector_at(&world->region, &g->members, i);
        if (partition >= m->first && partition < m->first + m->count)
            return m;
    }
    return NULL;
}

static void append_group_partition_row(const struct world *world, uint32_t id, uint32_t group,
                                       uint32_t partition, struct text *output)
{
    const struct kafka_broker *coordinator =
        kafka_broker_of(world, kafka_broker_leader_of(world, id, 0));
    const struct kafka_broker_group *g = vector_at(&world->region, &coordinator->groups, group - 1);
    uint32_t leader = kafka_broker_leader_of(world, id, partition);
    uint64_t end =
        leader == 0 ? 0
                    : replica_at(world, kafka_broker_of(world, leader), partition)->high_watermark;
    uint64_t committed =
        partition < g->committed_offsets.count
            ? *(uint64_t *)vector_at(&world->region, &g->committed_offsets, partition)
            : 0;
    const struct group_member *consumer = member_assigned_to_partition(world, g, partition);
    text_add(output, kafka_group_name(world, group));
    append_prefixed_number(output, "\t" TOPIC "\t", partition - 1);
    if (committed == 0) {
        append_prefixed_number(output, "\t-\t", end);
        text_add(output, "\t-");
    } else {
        append_prefixed_number(output, "\t", committed - 1);
        append_prefixed_number(output, "\t", end);
        append_prefixed_number(output, "\t", end + 1 > committed ? end + 1 - committed : 0);
    }
    text_add(output, "\t");
    text_add(output, consumer == NULL ? "-" : component_at(world, consumer->component)->name);
    text_add_char(output, '\n');
}

static bool describe_consumer_group(const struct world *world, uint32_t id,
                                    const struct command *command, struct text *output,
                                    struct error *error)
{
    const char *name = "";
    uint32_t group = 0, coordinator = kafka_broker_leader_of(world, id, 0);
    unsigned name_index = 0;
    for (unsigned i = 0; i + 1 < command->count; i++)
        if (strcmp(command_word(command, i), "--group") == 0) {
            name_index = i + 1;
            name = command_word(command, name_index);
        }
    for (uint32_t i = 1; i <= kafka_group_count(world); i++)
        if (strcmp(kafka_group_name(world, i), name) == 0)
            group = i;
    if (coordinator == 0) {
        text_add(output, "Error: the coordinator is not available.\n");
        return true;
    }
    if (group == 0 || group > kafka_broker_of(world, coordinator)->groups.count)
        return error_set(error, ERROR_NOTHING_NAMED, (uint16_t)name_index, name);
    text_add(output, "GROUP\tTOPIC\tPARTITION\tCURRENT-OFFSET\tLOG-END-OFFSET\tLAG\tCONSUMER-ID\n");
    for (uint32_t partition = 1;
         partition <
         kafka_metadata(world, kafka_broker_of(world, id)->committed_version)->partition_count;
         partition++)
        append_group_partition_row(world, id, group, partition, output);
    return true;
}

static bool is_tool(const char *argument, const char *name)
{
    size_t bytes = strlen(name);
    return strncmp(argument, name, bytes) == 0 &&
           (argument[bytes] == 0 || strcmp(argument + bytes, ".sh") == 0);
}

/* The tools only read here, so an option that would change something says what to use instead. */
static bool append_unsupported(const struct command *command, struct text *output)
{
    static const char *const options[][2] = {
        {"--create", "A cluster has one topic; use `set NAME partitions=N replication.factor=N`."},
        {"--alter", "Use `set NAME partitions=N`."},
        {"--delete", "Nothing was deleted."},
        {"--delete-offsets", "Nothing was deleted."},
        {"--reset-offsets", "Add a worker with a new group= and auto-offset-reset=earliest."}};
    for (size_t i = 0; i < sizeof options / sizeof options[0]; i++)
        if (has_argument(command, options[i][0])) {
            text_printf(output, "%s is not simulated. %s\n", options[i][0], options[i][1]);
            return true;
        }
    return false;
}

bool kafka_broker_run_tool(struct world *world, uint32_t id, const struct command *command,
                           struct text *output, struct error *error)
{
    const char *tool = command_word(command, 0);
    bool is_topics_tool = is_tool(tool, "kafka-topics"),
         is_groups_tool = is_tool(tool, "kafka-consumer-groups");
    if ((is_topics_tool || is_groups_tool) && append_unsupported(command, output))
        return true;
    if (is_topics_tool) {
        if (has_argument(command, "--list"))
            text_add(output, "__consumer_offsets\n" TOPIC "\n");
        else
            describe_kafka_topic(world, id, command, output);
        return true;
    }
    if (is_groups_tool && has_argument(command, "--list")) {
        for (uint32_t group = 0; (group = partition_group_next(world, id, group)) != 0;)
            text_printf(output, "%s\n", kafka_group_name(world, group));
        return true;
    }
    if (is_groups_tool)
        return describe_consumer_group(world, id, command, output, error);
    return error_set(error, ERROR_NOT_A_CHOICE, 0, tool,
                     "kafka-topics --describe, kafka-consumer-groups --group");
}
