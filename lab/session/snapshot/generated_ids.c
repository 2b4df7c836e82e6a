/* Merges the committed and the rejected inserts of some tables by time, and samples them. */
#include "lab/session/snapshot/generated_ids.h"

#include <string.h>

#include "lab/session/snapshot/routes.h"
#include "sim/route/definition.h"
#include "sim/route/route.h"
#include "sim/sql/table.h"

/* Every snapshot reads the inserts again, so a long run shows only its latest ones. */
#define MAX_INSERTS 16384U

struct id_stream {
    struct table_insert insert;
    uint32_t table;
    uint8_t source;
    bool rejected, has_insert;
};

static void id_stream_advance(struct id_stream *stream, const struct world *world)
{
    stream->has_insert = stream->rejected
                             ? table_next_rejected(world, stream->table, &stream->insert)
                             : table_next_insert(world, stream->table, &stream->insert);
}

static void id_source_add(struct look_ids *ids, const struct world *world, uint32_t table,
                          struct id_stream *streams)
{
    const uint32_t database = table_database(world, table);
    for (uint32_t i = 0; i < ids->source_count; i++)
        if (ids->databases[i] == database)
            return;
    if (database == 0 || ids->source_count == IDS_MAX_SOURCES)
        return;
    const uint8_t source = (uint8_t)ids->source_count++;
    struct id_stream *stored = &streams[(size_t)2 * source];
    struct id_stream *rejected = stored + 1;
    ids->databases[source] = database;
    if (source == 0)
        text_printf(&TEXT(ids->table), "%s", component_at(world, table)->name);
    *stored = (struct id_stream){table_recent_inserts(world, table, MAX_INSERTS), table, source,
                                 .rejected = false};
    *rejected = (struct id_stream){.table = table, .source = source, .rejected = true};
    struct table_insert last = {.next = TABLE_MAX_REJECTED - 1};
    const bool truncated[] = {stored->insert.next != 0, table_next_rejected(world, table, &last)};
    for (int i = 0; i < 2; i++) {
        id_stream_advance(&stored[i], world);
        if (truncated[i] && stored[i].has_insert && stored[i].insert.time_ns > ids->start_ns)
            ids->start_ns = stored[i].insert.time_ns;
    }
}

static void id_generator_find(struct look_ids *ids, const struct world *world,
                              const struct route_definition *route)
{
    for (uint32_t i = 0; i < route->line_count; i++) {
        const struct route_step *step = &route->lines[i].step;
        if (step->type == STEP_INCR && route->lines[i].variable) {
            ids->counter = route_step_target(world, step);
            ids->is_incr_conditional = route->lines[i].condition.left.type != TERM_ABSENT;
        }
        if (step->type == STEP_ASSIGN && step->value.op == OPERATOR_MULTIPLY &&
            step->value.right.type == TERM_NUMBER &&
            step->value.right.number == SNOWFLAKE_TIME_UNIT)
            ids->is_snowflake = true;
    }
}

static void id_sources_find(struct look_ids *ids, const struct world *world,
                            struct id_stream *streams)
{
    for (uint32_t id = 0; ids->source_count == 0 && (id = code_next_route(world, 0, id)) != 0;) {
        const struct route_definition *route =
            route_definition_at(world, route_of(world, id)->definition);
        for (uint32_t i = route->line_count; i-- > 0;) {
            const struct route_line *line = &route->lines[i];
            const bool conditional = line->condition.left.type != TERM_ABSENT;
            if (line->step.type != STEP_INSERT || (ids->source_count != 0 && !conditional))
                continue;
            const uint32_t table = route_step_target(world, &line->step);
            if (table != 0 && component_at(world, table)->kind == KIND_TABLE)
                id_source_add(ids, world, table, streams);
            if (!conditional)
                break;
        }
        if (ids->source_count != 0)
            id_generator_find(ids, world, route);
    }
}

/* The axis grows in round steps, so that the picture does not shift with every snapshot. */
static uint64_t id_axis_span(uint64_t elapsed_ns)
{
    static const uint8_t steps[] = {10, 15, 20, 25, 30, 40, 60, 80};
    for (uint64_t unit_ns = SECOND_NS / 10;; unit_ns *= 10)
        for (size_t i = 0; i < sizeof steps; i++)
            if (elapsed_ns / steps[i] <= unit_ns)
                return steps[i] * unit_ns;
}

static enum id_class id_classify(const struct look_ids *ids, const struct world *world,
                                 const struct id_stream *streams, const struct id_stream *stream,
                                 int64_t highest)
{
    const struct table_insert *insert = &stream->insert;
    if (stream->rejected)
        return ID_DUPLICATE;
    for (uint32_t i = 0; insert->key <= highest && i < ids->source_count; i++) {
        struct table_change other;
        /* Of two commits at the same time, the merge takes the lower source first. */
        if (i != stream->source &&
            table_replaced(world, streams[(size_t)2 * i].table, insert->key, NULL, &other) &&
            other.time_ns < insert->time_ns + (i < stream->source))
            return ID_DUPLICATE;
    }
    return insert->key < highest ? ID_OUT_OF_ORDER : ID_IN_ORDER;
}

static void id_record(struct look_ids *ids, const struct id_stream *stream, enum id_class id_class,
                      int64_t highest)
{
    const int64_t key = stream->insert.key;
    const struct id_sample recorded = {
        key,  key > highest ? key : highest, stream->source, (uint8_t)id_class,
        true, stream->insert.time_ns};
    const uint64_t interval_ns = (ids->end_ns - ids->start_ns) / IDS_INTERVALS;
    const uint64_t index = (stream->insert.time_ns - ids->start_ns) / interval_ns;
    struct id_sample *sample =
        &ids->samples[index < IDS_INTERVALS ? index : IDS_INTERVALS - 1][id_class != ID_IN_ORDER];
    /* The first duplicate always stays visible, because it may be the only one. */
    const bool keep_existing = sample->id_class == ID_DUPLICATE && ids->counts[ID_DUPLICATE] == 1;
    if (!keep_existing)
        *sample = recorded;
    /* Only the picture of several sources lists single IDs. */
    if (ids->source_count > 1) {
        memmove(ids->latest, ids->latest + 1, sizeof ids->latest - sizeof recorded);
        ids->latest[IDS_LATEST - 1] = recorded;
    }
    ids->counts[id_class]++;
}

void look_ids_take(struct look_ids *ids, const struct world *world)
{
    struct id_stream streams[2 * IDS_MAX_SOURCES] = {0};
    memset(ids, 0, sizeof *ids);
    id_sources_find(ids, world, streams);
    ids->end_ns = ids->start_ns + id_axis_span(world->now_ns - ids->start_ns);
    for (int64_t highest = INT64_MIN;;) {
        struct id_stream *next = NULL;
        for (uint32_t i = 0; i < 2 * ids->source_count; i++)
            if (streams[i].has_insert &&
                (!next || streams[i].insert.time_ns < next->insert.time_ns))
                next = &streams[i];
        if (!next)
            return;
        if (next->insert.time_ns >= ids->start_ns)
            id_record(ids, next, id_classify(ids, world, streams, next, highest), highest);
        if (!next->rejected && next->insert.key > highest)
            highest = next->insert.key;
        id_stream_advance(next, world);
    }
}
