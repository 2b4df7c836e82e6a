/*
 * Reports the state of Kafka partitions and their consumers, and prints the table of `report
 * partitions`.
 */
#include "sim/kafka/partition_view.h"

#include "sim/engine/text_table.h"
#include "sim/kafka/broker.h"

uint32_t partitions_count(const struct world *world, uint32_t broker)
{
    uint32_t version = kafka_broker_newest(world, broker),
             places = kafka_metadata(world, version)->places;
    while (places > 1 && log_place_at(world, version, places - 1)->replicas == 0)
        places--;
    return places == 0 ? 0 : places - 1;
}

uint32_t partition_brokers(const struct world *world, uint32_t broker)
{
    return kafka_metadata(world, kafka_broker_newest(world, broker))->nodes;
}

uint32_t partition_broker(const struct world *world, uint32_t broker, uint32_t i)
{
    uint32_t version = kafka_broker_newest(world, broker);
    return i < kafka_metadata(world, version)->nodes
               ? kafka_node_at(world, version, i + 1)->component
               : 0;
}

static uint64_t end_of(const struct world *world, uint32_t broker, uint32_t place)
{
    uint32_t leader = kafka_broker_best_replica_of(world, broker, place);
    return leader == 0 ? 0 : replica_end(replica_at(world, kafka_broker_of(world, leader), place));
}

struct partition_status partition_status(const struct world *world, uint32_t broker,
                                         uint32_t partition)
{
    const struct log_place *p =
        log_place_at(world, kafka_broker_newest(world, broker), partition + 1);
    return (struct partition_status){
        .leader = p->leader == 0 ? 0 : partition_broker(world, broker, p->leader - 1),
        .first = partition_broker(world, broker, p->first - 1),
        .replicas = p->replicas,
        .isr = p->isr,
        .end = end_of(world, broker, partition + 1)};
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
        if (g != NULL && (g->members.count != 0 || g->positions.count != 0))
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
static uint64_t record_time(const struct world *world, uint32_t broker, uint32_t place,
                            uint64_t offset)
{
    const struct replica *r = replica_at(
        world, kafka_broker_of(world, kafka_broker_best_replica_of(world, broker, place)), place);
    offset = offset > r->start ? offset : r->start;
    return offset < replica_end(r) ? log_record(world, replica_record(world, r, offset))->time_ns
                                   : world->now_ns;
}

struct partition_reader partition_reader(const struct world *world, uint32_t broker, uint32_t group,
                                         uint32_t partition)
{
    const struct kafka_broker_group *g = group_of(world, broker, group);
    struct partition_reader reader = {0};
    uint32_t place = partition + 1;
    if (g == NULL)
        return reader;
    for (uint32_t i = 0; i < g->members.count; i++) {
        const struct group_member *m = vector_at(&world->region, &g->members, i);
        const struct component *worker = component_at(world, m->component);
        if (place < m->first || place >= m->first + m->count)
            continue;
        reader.worker = m->component;
        reader.away = !worker->up || worker->paused || worker->life != m->life;
        reader.until_ns = m->heard_ns + m->session_ns;
    }
    uint64_t at = place < g->positions.count
                      ? *(uint64_t *)vector_at(&world->region, &g->positions, place)
                      : 0;
    reader.known = at != 0;
    uint64_t end = at == 0 ? 0 : end_of(world, broker, place);
    reader.lag = at != 0 && end + 1 > at ? end + 1 - at : 0;
    reader.since_ns = reader.lag != 0 ? record_time(world, broker, place, at - 1) : 0;
    return reader;
}

/* --- The report table ------------------------------------------------------------------------- */

static void append_broker_set(struct text *text, const struct world *world, uint32_t broker,
                              uint32_t set)
{
    const char *separator = "";
    for (uint32_t i = 0; i < partition_brokers(world, broker); i++)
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
    text_add_grouped(text_table_cell(table), status.end);
    struct text *groups = text_table_cell(table);
    for (uint32_t group = 0; (group = partition_group_next(world, broker, group)) != 0;) {
        const struct partition_reader reader = partition_reader(world, broker, group, partition);
        text_printf(groups, "%s %s  ", partition_group_name(world, group),
                    reader.known ? GROUPED(reader.lag) : "-");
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
