/*
 * Reports the state of Kafka partitions and their consumers, and prints the table of `report
 * partitions`.
 */
#include "sim/kafka/partition_view.h"

#include "sim/engine/text_table.h"
#include "sim/kafka/broker.h"

uint32_t partitions_count(const struct world *world, uint32_t broker)
{
    uint32_t version = kafka_broker_newest_version(world, broker),
             count = kafka_metadata(world, version)->partition_count;
    while (count > 1 && kafka_partition_state_at(world, version, count - 1)->replicas == 0)
        count--;
    return count == 0 ? 0 : count - 1;
}

uint32_t partition_broker_count(const struct world *world, uint32_t broker)
{
    return kafka_metadata(world, kafka_broker_newest_version(world, broker))->node_count;
}

uint32_t partition_broker(const struct world *world, uint32_t broker, uint32_t i)
{
    uint32_t version = kafka_broker_newest_version(world, broker);
    return i < kafka_metadata(world, version)->node_count
               ? kafka_node_at(world, version, i + 1)->component
               : 0;
}

static uint64_t partition_end_offset(const struct world *world, uint32_t broker, uint32_t index)
{
    uint32_t leader = kafka_broker_best_replica_of(world, broker, index);
    return leader == 0 ? 0 : replica_end(replica_at(world, kafka_broker_of(world, leader), index));
}

struct partition_status partition_status(const struct world *world, uint32_t broker,
                                         uint32_t partition)
{
    const struct kafka_partition_state *p =
        kafka_partition_state_at(world, kafka_broker_newest_version(world, broker), partition + 1);
    return (struct partition_status){
        .leader = p->leader == 0 ? 0 : partition_broker(world, broker, p->leader - 1),
        .preferred_leader = partition_broker(world, broker, p->preferred_leader - 1),
        .replicas = p->replicas,
        .isr = p->isr,
        .end_offset = partition_end_offset(world, broker, partition + 1)};
}

bool partitions_have_majority(const struct world *world, uint32_t broker)
{
    uint32_t running = 0;
    for (uint32_t i = 0; (i = kafka_broker_next(world, broker, i)) != 0;)
        running += component_at(world, i)->up != 0 && component_at(world, i)->paused == 0;
    return running >= kafka_broker_majority(world, broker);
}

/* --- Consumer groups -------------------------------------------------------------------------- */

static const struct kafka_broker_group *group_of(const struct world *world, uint32_t broker,
                                                 uint32_t group)
{
    uint32_t coordinator = kafka_broker_leader_of(world, broker, 0);
    const struct kafka_broker *c = coordinator == 0 ? NULL : kafka_broker_of(world, coordinator);
    return c == NULL || group == 0 || group > c->groups.count
               ? NULL
               : vector_at(&world->region, &c->groups, group - 1);
}

uint32_t partition_group_next(const struct world *world, uint32_t broker, uint32_t group)
{
    while (++group <= kafka_group_count(world)) {
        const struct kafka_broker_group *g = group_of(world, broker, group);
        if (g != NULL && (g->members.count != 0 || g->committed_offsets.count != 0))
            return group;
    }
    return 0;
}

const char *partition_group_name(const struct world *world, uint32_t group)
{
    return kafka_group_name(world, group);
}

/* Returns the timestamp of the record at `offset`, or of the oldest remaining record if that one
 * was deleted. */
static uint64_t record_time(const struct world *world, uint32_t broker, uint32_t index,
                            uint64_t offset)
{
    const struct replica *r = replica_at(
        world, kafka_broker_of(world, kafka_broker_best_replica_of(world, broker, index)), index);
    offset = offset > r->start ? offset : r->start;
    return offset < replica_end(r) ? log_record(world, replica_record(world, r, offset))->time_ns
                                   : world->now_ns;
}

struct partition_consumer partition_consumer(const struct world *world, uint32_t broker,
                                             uint32_t group, uint32_t partition)
{
    const struct kafka_broker_group *g = group_of(world, broker, group);
    struct partition_consumer consumer = {0};
    uint32_t index = partition + 1;
    if (g == NULL)
        return consumer;
    for (uint32_t i = 0; i < g->members.count; i++) {
        const struct group_member *m = vector_at(&world->region, &g->members, i);
        const struct component *worker = component_at(world, m->component);
        if (index < m->first || index >= m->first + m->count)
            continue;
        consumer.worker = m->component;
        consumer.is_unavailable =
            !worker->up || worker->paused || worker->life != m->process_generation;
        consumer.session_expiry_ns = m->last_heartbeat_ns + m->session_ns;
    }
    uint64_t committed = index < g->committed_offsets.count
                             ? *(uint64_t *)vector_at(&world->region, &g->committed_offsets, index)
                             : 0;
    consumer.has_committed_offset = committed != 0;
    uint64_t end = committed == 0 ? 0 : partition_end_offset(world, broker, index);
    consumer.lag = committed != 0 && end + 1 > committed ? end + 1 - committed : 0;
    consumer.oldest_record_ns =
        consumer.lag != 0 ? record_time(world, broker, index, committed - 1) : 0;
    return consumer;
}

/* --- The report table ------------------------------------------------------------------------- */

static void append_broker_set(struct text *text, const struct world *world, uint32_t broker,
                              uint32_t set)
{
    const char *separator = "";
    for (uint32_t i = 0; i < partition_broker_count(world, broker); i++)
        if ((set & 1u << i) != 0) {
            text_add(text, separator);
            text_add(text, component_at(world, partition_broker(world, broker, i))->name);
            separator = " ";
        }
}

static void append_partition(struct text_table *table, const struct world *world, uint32_t broker,
                             uint32_t partition)
{
    const struct partition_status status = partition_status(world, broker, partition);
    text_add_u64(text_table_cell(table), partition);
    text_add(text_table_cell(table),
             status.leader != 0 ? component_at(world, status.leader)->name : "-");
    append_broker_set(text_table_cell(table), world, broker, status.isr);
    text_add_grouped(text_table_cell(table), status.end_offset);
    struct text *groups = text_table_cell(table);
    for (uint32_t group = 0; (group = partition_group_next(world, broker, group)) != 0;) {
        const struct partition_consumer consumer =
            partition_consumer(world, broker, group, partition);
        text_printf(groups, "%s %s  ", partition_group_name(world, group),
                    consumer.has_committed_offset ? GROUPED(consumer.lag) : "-");
    }
    text_table_end_row(table);
}

static void append_clusters(struct text_table *table, const void *user)
{
    const struct world *world = user;
    for (uint32_t broker = 0; (broker = component_next(world, broker, KIND_KAFKA)) != 0;) {
        if (kafka_broker_next(world, broker, 0) != broker)
            continue; /* Only the first broker of a cluster lists its partitions. */
        text_table_heading(table,
                           tr(table->language, "partition\tleader\tin sync\tend\tgroups, lag",
                              "파티션\t리더\tISR\t끝\t그룹과 LAG"));
        for (uint32_t i = 0, count = partitions_count(world, broker); i < count; i++)
            append_partition(table, world, broker, i);
    }
}

static void partitions_report(const struct world *world, struct text *text, enum language language)
{
    struct text_table table = text_table_begin(text, language);
    TEXT_TABLE_COLUMNS(&table, {.width = 10}, {.width = 9, .fit = true}, {.width = 19, .fit = true},
                       {.width = 9, .fit = true});
    text_table_fit(&table, append_clusters, world);
    append_clusters(&table, world);
    if (component_next(world, 0, KIND_KAFKA) == 0)
        text_add(text,
                 tr(language, "There is no Kafka cluster.\n", "Kafka 클러스터가 없습니다.\n"));
    text_table_end(&table);
}

static const char *const metrics[] = {"leads", "under_replicated", "offline", "end_offset", NULL};
const struct kind_report partition_table = {
    .name = "partitions",
    .en = "leader, ISR and consumer lag of each Kafka partition",
    .ko = "Kafka 파티션별 리더, ISR, 컨슈머 랙",
    .add = partitions_report,
    .metrics = metrics};
