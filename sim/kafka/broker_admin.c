/*
 * Implements `tell NAME kafka-topics ...` and `tell NAME kafka-consumer-groups ...`, with the
 * tables that the real tools print.
 */
#include <string.h>

#include "sim/kafka/broker.h"
#include "sim/kafka/partition_view.h"

#define TOPIC "topic"

static void append_broker_names(const struct world *world, uint32_t version,
                                const struct log_place *p, uint32_t set, struct text *answer)
{
    const struct kafka_metadata *v = kafka_metadata(world, version);
    const char *separator = "";
    for (uint32_t i = 0; i < v->nodes; i++) {
        uint32_t node = 1 + (p->first - 1 + i) % v->nodes;
        if ((set & 1u << (node - 1)) == 0)
            continue;
        text_add(answer, separator);
        text_add(answer, component_at(world, kafka_node_at(world, version, node)->component)->name);
        separator = ",";
    }
}

static void append_prefixed_number(struct text *answer, const char *before, uint64_t number)
{
    text_printf(answer, "%s%" PRIu64, before, number);
}

static bool has_word(const struct command *words, const char *word)
{
    for (unsigned i = 1; i < words->count; i++)
        if (strcmp(command_word(words, i), word) == 0)
            return true;
    return false;
}

/* The options that list only some partitions.  A partition has to match one of those given. */
enum { UNDER_REPLICATED, UNAVAILABLE, UNDER_MIN_ISR, AT_MIN_ISR, FILTERS };
static const char *const filter_options[FILTERS] = {
    "--under-replicated-partitions", "--unavailable-partitions", "--under-min-isr-partitions",
    "--at-min-isr-partitions"};

static unsigned filters_matching(const struct log_place *p, uint64_t min_isr)
{
    uint64_t in_sync = (uint64_t)__builtin_popcount(p->isr);
    return (p->isr != p->replicas ? 1u << UNDER_REPLICATED : 0) |
           (p->leader == 0 ? 1u << UNAVAILABLE : 0) |
           (p->leader == 0 || in_sync < min_isr ? 1u << UNDER_MIN_ISR : 0) |
           (in_sync == min_isr ? 1u << AT_MIN_ISR : 0);
}

static void describe_kafka_topic(const struct world *world, uint32_t id,
                                 const struct command *words, struct text *answer)
{
    bool offsets = has_word(words, "__consumer_offsets"); /* It has a single partition here. */
    uint32_t version = kafka_broker_of(world, id)->now,
             places = kafka_metadata(world, version)->places;
    const char *name = offsets ? "__consumer_offsets" : TOPIC;
    uint32_t first = offsets ? 0 : 1, end = offsets && places != 0 ? 1 : places;
    uint64_t min_isr = offsets ? 1 : parameter_get(world, id, KAFKA_BROKER_MIN_INSYNC);
    unsigned filters = 0;
    for (unsigned i = 0; i < FILTERS; i++)
        filters |= has_word(words, filter_options[i]) ? 1u << i : 0;
    if (filters == 0)
        text_printf(answer,
                    "Topic: %s\tPartitionCount: %u\tReplicationFactor: %d\tConfigs: "
                    "min.insync.replicas=%u\n",
                    name, end > first ? end - first : 0,
                    end > first ? __builtin_popcount(log_place_at(world, version, first)->replicas)
                                : 0,
                    (unsigned)min_isr);
    for (uint32_t i = first; i < end; i++) {
        const struct log_place *p = log_place_at(world, version, i);
        if (p->replicas == 0 || (filters != 0 && (filters & filters_matching(p, min_isr)) == 0))
            continue;
        text_printf(answer, "\tTopic: %s", name);
        append_prefixed_number(answer, "\tPartition: ", i - first);
        text_add(answer, "\tLeader: ");
        text_add(
            answer,
            p->leader == 0
                ? "none"
                : component_at(world, kafka_node_at(world, version, p->leader)->component)->name);
        text_add(answer, "\tReplicas: ");
        append_broker_names(world, version, p, p->replicas, answer);
        text_add(answer, "\tIsr: ");
        append_broker_names(world, version, p, p->isr, answer);
        text_add_char(answer, '\n');
    }
}

/* --- Consumer groups -------------------------------------------------------------------------- */

static const struct group_member *member_assigned_to_partition(const struct world *world,
                                                               const struct kafka_broker_group *g,
                                                               uint32_t place)
{
    for (uint32_t i = 0; i < g->members.count; i++) {
        const struct group_member *m = vector_at(&world->region, &g->members, i);
        if (place >= m->first && place < m->first + m->count)
            return m;
    }
    return NULL;
}

static void append_group_partition_row(const struct world *world, uint32_t id, uint32_t group,
                                       uint32_t place, struct text *answer)
{
    const struct kafka_broker *c = kafka_broker_of(world, kafka_broker_leader_of(world, id, 0));
    const struct kafka_broker_group *g = vector_at(&world->region, &c->groups, group - 1);
    uint32_t leader = kafka_broker_leader_of(world, id, place);
    uint64_t end = leader == 0 ? 0 : replica_at(world, kafka_broker_of(world, leader), place)->high;
    uint64_t at = place < g->positions.count
                      ? *(uint64_t *)vector_at(&world->region, &g->positions, place)
                      : 0;
    const struct group_member *reader = member_assigned_to_partition(world, g, place);
    text_add(answer, kafka_group_name(world, group));
    append_prefixed_number(answer, "\t" TOPIC "\t", place - 1);
    if (at == 0) {
        append_prefixed_number(answer, "\t-\t", end);
        text_add(answer, "\t-");
    } else {
        append_prefixed_number(answer, "\t", at - 1);
        append_prefixed_number(answer, "\t", end);
        append_prefixed_number(answer, "\t", end + 1 > at ? end + 1 - at : 0);
    }
    text_add(answer, "\t");
    text_add(answer, reader == NULL ? "-" : component_at(world, reader->component)->name);
    text_add_char(answer, '\n');
}

static bool describe_consumer_group(const struct world *world, uint32_t id,
                                    const struct command *words, struct text *answer,
                                    struct error *error)
{
    const char *name = "";
    uint32_t group = 0, coordinator = kafka_broker_leader_of(world, id, 0);
    unsigned at = 0;
    for (unsigned i = 0; i + 1 < words->count; i++)
        if (strcmp(command_word(words, i), "--group") == 0) {
            at = i + 1;
            name = command_word(words, at);
        }
    for (uint32_t i = 1; i <= kafka_group_count(world); i++)
        if (strcmp(kafka_group_name(world, i), name) == 0)
            group = i;
    if (coordinator == 0) {
        text_add(answer, "Error: the coordinator is not available.\n");
        return true;
    }
    if (group == 0 || group > kafka_broker_of(world, coordinator)->groups.count)
        return error_set(error, ERROR_NOTHING_NAMED, (uint16_t)at, name);
    text_add(answer, "GROUP\tTOPIC\tPARTITION\tCURRENT-OFFSET\tLOG-END-OFFSET\tLAG\tCONSUMER-ID\n");
    for (uint32_t place = 1; place < kafka_metadata(world, kafka_broker_of(world, id)->now)->places;
         place++)
        append_group_partition_row(world, id, group, place, answer);
    return true;
}

static bool is_tool(const char *word, const char *name)
{
    size_t bytes = strlen(name);
    return strncmp(word, name, bytes) == 0 &&
           (word[bytes] == 0 || strcmp(word + bytes, ".sh") == 0);
}

/* The tools only read here, so an option that would change something says what to use instead. */
static bool append_unsupported(const struct command *words, struct text *answer)
{
    static const char *const options[][2] = {
        {"--create", "A cluster has one topic; use `set NAME partitions=N replication.factor=N`."},
        {"--alter", "Use `set NAME partitions=N`."},
        {"--delete", "Nothing was deleted."},
        {"--delete-offsets", "Nothing was deleted."},
        {"--reset-offsets", "Add a worker with a new group= and auto-offset-reset=earliest."}};
    for (size_t i = 0; i < sizeof options / sizeof options[0]; i++)
        if (has_word(words, options[i][0])) {
            text_printf(answer, "%s is not simulated. %s\n", options[i][0], options[i][1]);
            return true;
        }
    return false;
}

bool kafka_broker_tell(struct world *world, uint32_t id, const struct command *words,
                       struct text *answer, struct error *error)
{
    const char *tool = command_word(words, 0);
    bool topics = is_tool(tool, "kafka-topics"), groups = is_tool(tool, "kafka-consumer-groups");
    if ((topics || groups) && append_unsupported(words, answer))
        return true;
    if (topics) {
        if (has_word(words, "--list"))
            text_add(answer, "__consumer_offsets\n" TOPIC "\n");
        else
            describe_kafka_topic(world, id, words, answer);
        return true;
    }
    if (groups && has_word(words, "--list")) {
        for (uint32_t group = 0; (group = partition_group_next(world, id, group)) != 0;)
            text_printf(answer, "%s\n", kafka_group_name(world, group));
        return true;
    }
    if (groups)
        return describe_consumer_group(world, id, words, answer, error);
    return error_set(error, ERROR_NOT_A_CHOICE, 0, tool,
                     "kafka-topics --describe, kafka-consumer-groups --group");
}
