/*
 * Stores the tables of records, metadata versions and consumer groups that all Kafka brokers of a
 * world share.
 */
#include "sim/kafka/shared.h"

struct group_name {
    ref cluster, name; /* strings */
    struct skipped_writes skipped;
};

struct kafka_tables {
    struct vector records, versions, groups;
    uint32_t producer_count;
    uint32_t unused;
};

static struct kafka_tables *kafka_tables_of(const struct world *world)
{
    return arena_at(&world->region, world->logs.at);
}

static struct kafka_tables *kafka_tables_find_or_create(struct world *world)
{
    return world->logs.count != 0
               ? kafka_tables_of(world)
               : vector_push(&world->region, &world->logs, sizeof(struct kafka_tables));
}

/* --- Records ---------------------------------------------------------------------------------- */

struct log_record *log_record(const struct world *world, uint32_t record)
{
    return (struct log_record *)arena_at(&world->region, kafka_tables_of(world)->records.at) +
           (record - 1);
}

uint32_t log_record_new(struct world *world, uint32_t count)
{
    struct kafka_tables *tables = kafka_tables_find_or_create(world);
    for (uint32_t i = 0; tables != NULL && i < count; i++)
        if (vector_push(&world->region, &tables->records, sizeof(struct log_record)) == NULL)
            return 0;
    return tables == NULL ? 0 : tables->records.count - count + 1;
}

uint32_t kafka_producer_id_new(struct world *world)
{
    struct kafka_tables *tables = kafka_tables_find_or_create(world);
    return tables == NULL ? 0 : ++tables->producer_count;
}

/* --- Metadata versions ------------------------------------------------------------------------ */

const struct kafka_metadata *kafka_metadata(const struct world *world, uint32_t version)
{
    static const struct kafka_metadata empty;
    return version == 0 ? &empty
                        : vector_at(&world->region, &kafka_tables_of(world)->versions, version - 1);
}

struct kafka_node *kafka_node_at(const struct world *world, uint32_t version, uint32_t node)
{
    const struct kafka_metadata *metadata = kafka_metadata(world, version);
    return (struct kafka_node *)arena_at(&world->region, metadata->entries) + (node - 1);
}

uint32_t kafka_node_of(const struct world *world, uint32_t version, uint32_t component)
{
    for (uint32_t i = 1; i <= kafka_metadata(world, version)->node_count; i++)
        if (kafka_node_at(world, version, i)->component == component)
            return i;
    return 0;
}

struct kafka_partition_state *kafka_partition_state_at(const struct world *world, uint32_t version,
                                                       uint32_t partition)
{
    const struct kafka_metadata *metadata = kafka_metadata(world, version);
    struct kafka_node *node_array = arena_at(&world->region, metadata->entries);
    return (struct kafka_partition_state *)(void *)(node_array + metadata->node_count) + partition;
}

uint32_t kafka_metadata_new(struct world *world, uint32_t base, uint32_t term, uint32_t node_count,
                            uint32_t partition_count)
{
    struct kafka_tables *tables = kafka_tables_find_or_create(world);
    uint64_t bytes = node_count * sizeof(struct kafka_node) +
                     partition_count * sizeof(struct kafka_partition_state);
    ref entries = tables == NULL ? 0 : arena_take(&world->region, bytes);
    struct kafka_metadata *entry =
        entries == 0 ? NULL : vector_push(&world->region, &tables->versions, sizeof *entry);
    if (entry == NULL)
        return 0;
    uint32_t version = tables->versions.count;
    const struct kafka_metadata old = *kafka_metadata(world, base);
    *entry = (struct kafka_metadata){.term = term,
                                     .index = old.index + 1,
                                     .node_count = node_count,
                                     .partition_count = partition_count,
                                     .entries = entries};
    for (uint32_t i = 1; i <= old.node_count && i <= node_count; i++)
        *kafka_node_at(world, version, i) = *kafka_node_at(world, base, i);
    for (uint32_t i = 0; i < old.partition_count && i < partition_count; i++)
        *kafka_partition_state_at(world, version, i) = *kafka_partition_state_at(world, base, i);
    return version;
}

void kafka_metadata_drop(struct world *world, uint32_t version)
{
    struct vector *versions = &kafka_tables_of(world)->versions;
    struct kafka_metadata *entry = vector_at(&world->region, versions, version - 1);
    arena_give(&world->region, entry->entries,
               entry->node_count * sizeof(struct kafka_node) +
                   entry->partition_count * sizeof(struct kafka_partition_state));
    *entry = (struct kafka_metadata){0};
    versions->count--;
}

bool kafka_metadata_is_newer(const struct world *world, uint32_t version, uint32_t other)
{
    const struct kafka_metadata *a = kafka_metadata(world, version),
                                *b = kafka_metadata(world, other);
    return a->term != b->term ? a->term > b->term : a->index > b->index;
}

/* --- Consumer groups -------------------------------------------------------------------------- */

uint32_t kafka_group_count(const struct world *world)
{
    return world->logs.count == 0 ? 0 : kafka_tables_of(world)->groups.count;
}

static const struct group_name *group_at(const struct world *world, uint32_t group)
{
    return vector_at(&world->region, &kafka_tables_of(world)->groups, group - 1);
}

uint32_t kafka_broker_group(struct world *world, const char *cluster, const char *name)
{
    struct kafka_tables *tables = kafka_tables_find_or_create(world);
    for (uint32_t i = 1; tables != NULL && i <= tables->groups.count; i++)
        if (strcmp(string_at(world, group_at(world, i)->cluster), cluster) == 0 &&
            strcmp(string_at(world, group_at(world, i)->name), name) == 0)
            return i;
    struct group_name *entry =
        tables == NULL ? NULL : vector_push(&world->region, &tables->groups, sizeof *entry);
    if (entry == NULL)
        return 0;
    uint32_t group = tables->groups.count;
    const struct group_name names = {.cluster = string_take(world, cluster),
                                     .name = string_take(world, name)};
    *(struct group_name *)vector_at(&world->region, &tables->groups, group - 1) = names;
    return group;
}

const char *kafka_group_name(const struct world *world, uint32_t group)
{
    return string_at(world, group_at(world, group)->name);
}

struct skipped_writes *kafka_group_skipped(const struct world *world, uint32_t group)
{
    return &((struct group_name *)vector_at(&world->region, &kafka_tables_of(world)->groups,
                                            group - 1))
                ->skipped;
}

bool skipped_has(const struct world *world, const struct skipped_writes *skipped, uint32_t write)
{
    return write / 64 < skipped->bits.count &&
           (*(uint64_t *)vector_at(&world->region, &skipped->bits, write / 64) >> write % 64 & 1) !=
               0;
}

void skipped_set(struct world *world, uint32_t group, uint32_t write, bool value)
{
    struct skipped_writes *skipped = kafka_group_skipped(world, group);
    if (skipped_has(world, skipped, write) == value)
        return;
    if (!vector_reach(&world->region, &skipped->bits, write / 64, sizeof(uint64_t)))
        return;
    *(uint64_t *)vector_at(&world->region, &skipped->bits, write / 64) ^= 1ull << write % 64;
    skipped->count = value ? skipped->count + 1 : skipped->count - 1;
}
