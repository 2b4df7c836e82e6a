/*
 * Sends a consumer's fetch requests. Partitions are grouped by leader, so that each pass skips the
 * idle ones.
 */
#include "sim/kafka/fetcher.h"

#include "sim/engine/hot.h"
#include "sim/net/payload.h"

#define FETCH_PARTITION_BYTES 20u /* size of one partition's entry on the wire */

struct source {
    uint32_t broker;
    uint32_t has_session; /* 1 if the broker has a fetch session for this connection */
    uint32_t send_failed; /* 1 if a fetch could not be sent in this pass */
    uint32_t unused;
    struct partition_set fetchable; /* the position is known, and no records are buffered */
    struct partition_set in_flight; /* covered by the fetch in flight */
    struct partition_set changed;   /* changed since the last fetch */
};

static struct source *source_at(const struct world *world, const struct fetcher *f, uint32_t index)
{
    return vector_at_sized(&world->region, &f->sources, index - 1, sizeof(struct source));
}

static uint32_t source_find(const struct world *world, const struct fetcher *f, uint32_t broker)
{
    uint32_t index = f->sources.count;
    while (index != 0 && source_at(world, f, index)->broker != broker)
        index--;
    return index;
}

/* --- Grouping partitions by leader ------------------------------------------------------------ */

COLD static void move_partition_to_leader(struct world *world, struct fetcher *f,
                                          uint32_t partition, uint32_t leader)
{
    struct fetcher_partition *state = fetcher_partition(world, f, partition);
    if (state->source != 0) {
        partition_set_remove(&source_at(world, f, state->source)->fetchable, partition);
        partition_set_add(&source_at(world, f, state->source)->changed, partition);
    }
    state->source = source_find(world, f, leader);
    if (state->source != 0 || leader == 0)
        return;
    struct source *s = vector_push(&world->region, &f->sources, sizeof *s);
    if (s == NULL)
        return;
    s->broker = leader;
    state->source = f->sources.count;
}

void fetcher_update_partition(struct world *world, struct fetcher *f, const struct kafka_view *view,
                              uint32_t partition)
{
    const struct fetcher_partition *state = fetcher_partition(world, f, partition);
    uint32_t leader = view_leader(world, view, partition);
    struct source *s = state->source == 0 ? NULL : source_at(world, f, state->source);
    if (s == NULL || (s->broker != leader && !partition_set_has(&s->in_flight, partition))) {
        move_partition_to_leader(world, f, partition, leader);
        s = state->source == 0 ? NULL : source_at(world, f, state->source);
    }
    partition_set_put(&f->unresolved, partition,
                      s == NULL || s->broker != leader || state->position == POSITION_UNKNOWN);
    if (s == NULL)
        return;
    partition_set_put(&s->fetchable, partition,
                      state->position == POSITION_KNOWN && state->buffered == 0);
    partition_set_add(&s->changed, partition);
}

void fetcher_assign(struct world *world, struct fetcher *f, uint32_t first, uint32_t count)
{
    f->first = first;
    while (f->partitions.count < count) {
        if (vector_push(&world->region, &f->partitions, sizeof(struct fetcher_partition)) == NULL)
            return;
        partition_set_add(&f->unresolved, first + f->partitions.count - 1);
    }
}

void fetcher_reset(struct world *world, struct fetcher *f)
{
    vector_clear(&world->region, &f->partitions);
    vector_clear(&world->region, &f->sources);
    *f = (struct fetcher){0};
}

/* --- Requests --------------------------------------------------------------------------------- */

static void fetch_from(struct world *world, uint32_t id, struct fetcher *f, struct kafka_view *view,
                       struct source *s)
{
    struct message fetch = kafka_message(KAFKA_FETCH);
    const struct partition_set *listed = s->has_session != 0 ? &s->changed : &s->fetchable;
    if (listed->count != 0) {
        struct kafka_fetch_position *entry =
            payload_write(world, &fetch, listed->count * (uint32_t)sizeof *entry);
        if (entry == NULL)
            return;
        PARTITION_SET_EACH(partition, listed)
        *entry++ = (struct kafka_fetch_position){
            .partition = partition,
            .epoch = fetcher_partition(world, f, partition)->epoch,
            .offset = partition_set_has(&s->fetchable, partition)
                          ? fetcher_partition(world, f, partition)->next_offset
                          : KAFKA_NO_OFFSET};
    }
    if (s->has_session == 0)
        fetch.flags = KAFKA_FULL_FETCH;
    fetch.bytes += FETCH_PARTITION_BYTES * s->fetchable.count;
    s->send_failed = !view_send(world, id, view, s->broker, &fetch, true);
    if (s->send_failed != 0)
        return;
    s->has_session = 1;
    s->in_flight = s->fetchable;
    partition_set_clear(&s->changed);
}

static bool may_fetch(const struct source *s)
{
    return s->in_flight.count == 0 && s->send_failed == 0;
}

/* Requests a starting offset for a partition without a valid position. With `latest`, the
 * consumer starts at the end and skips all earlier records (kafka.offset-reset.1). */
static void request_start_offset(struct world *world, uint32_t id, struct fetcher *f,
                                 struct kafka_view *view, uint32_t partition, bool latest)
{
    struct message request = kafka_message(KAFKA_LIST_OFFSETS);
    request.kafka.index = partition;
    request.kafka.first = latest;
    if (!view_send(world, id, view, view_leader(world, view, partition), &request, true))
        return;
    fetcher_partition(world, f, partition)->position = POSITION_REQUESTED;
    fetcher_update_partition(world, f, view, partition);
}

COLD static void resolve_partition_state(struct world *world, uint32_t id, struct fetcher *f,
                                         struct kafka_view *view, uint32_t partition, bool latest)
{
    const struct fetcher_partition *state = fetcher_partition(world, f, partition);
    uint32_t leader = view_leader(world, view, partition);
    if (state->source != 0 && source_at(world, f, state->source)->broker != leader) {
        partition_set_remove(&source_at(world, f, state->source)->in_flight,
                             partition); /* The leader has changed. */
        fetcher_update_partition(world, f, view, partition);
    }
    if (leader == 0)
        view_mark_stale(world, view);
    else if (state->position == POSITION_UNKNOWN)
        request_start_offset(world, id, f, view, partition, latest);
}

/* Returns the first partition at or after `from` for which a fetch can be sent, and sets
 * *source_out to its source. */
static uint32_t next_fetchable_partition(const struct world *world, const struct fetcher *f,
                                         uint32_t from, struct source **source_out)
{
    uint32_t first = PARTITION_SET_END;
    for (uint32_t index = 1; index <= f->sources.count; index++) {
        struct source *s = source_at(world, f, index);
        uint32_t partition =
            may_fetch(s) ? partition_set_next(&s->fetchable, from) : PARTITION_SET_END;
        *source_out = partition < first ? s : *source_out;
        first = partition < first ? partition : first;
    }
    return first;
}

void fetcher_send_requests(struct world *world, uint32_t id, struct fetcher *f,
                           struct kafka_view *view, unsigned flags)
{
    for (uint32_t i = 0; f->metadata_updates != view->metadata_updates && i < f->partitions.count;
         i++)
        partition_set_add(&f->unresolved, f->first + i); /* Any partition may have a new leader. */
    f->metadata_updates = view->metadata_updates;
    PARTITION_SET_EACH(partition, &f->unresolved)
    fetcher_update_partition(world, f, view, partition);
    bool any_send_failed = false;
    for (uint32_t from = 0;;) {
        struct source *s = NULL;
        uint32_t next_unresolved = partition_set_next(&f->unresolved, from);
        uint32_t next_fetchable = (flags & FETCHER_FETCH_RECORDS) != 0
                                      ? next_fetchable_partition(world, f, from, &s)
                                      : PARTITION_SET_END;
        if (next_unresolved != PARTITION_SET_END && next_unresolved <= next_fetchable) {
            resolve_partition_state(world, id, f, view, next_unresolved,
                                    (flags & FETCHER_LATEST) != 0);
            from = partition_set_has(&f->unresolved, next_unresolved)
                       ? next_unresolved + 1
                       : next_unresolved; /* It may be fetchable now. */
        } else if (s != NULL) {
            fetch_from(world, id, f, view, s);
            any_send_failed = any_send_failed || s->send_failed != 0;
            from = next_fetchable + 1;
        } else {
            break;
        }
    }
    for (uint32_t index = 1; any_send_failed && index <= f->sources.count; index++)
        source_at(world, f, index)->send_failed = 0;
}

/* --- Responses -------------------------------------------------------------------------------- */

const struct partition_set *fetcher_in_flight_partitions(const struct world *world,
                                                         const struct fetcher *f, uint32_t broker)
{
    uint32_t index = source_find(world, f, broker);
    return index == 0 ? NULL : &source_at(world, f, index)->in_flight;
}

bool fetcher_accept(struct world *world, struct fetcher_partition *state, struct kafka_view *view,
                    const struct kafka_fetch_result *response)
{
    bool has_position = state->position == POSITION_KNOWN;
    if (response->error == KAFKA_OFFSET_OUT_OF_RANGE) {
        state->position = POSITION_UNKNOWN;
    } else if (response->error == KAFKA_DIVERGING && has_position &&
               response->offset < state->next_offset) {
        state->next_offset = response->offset;
        state->epoch = response->epoch;
    } else if (response->error != KAFKA_OK) {
        view_mark_stale(world, view);
    } else if (has_position && response->offset == state->next_offset) {
        state->epoch = response->epoch;
        return true;
    }
    return false;
}

void fetcher_on_response(struct world *world, struct fetcher *f, uint32_t broker)
{
    uint32_t index = source_find(world, f, broker);
    if (index != 0)
        source_at(world, f, index)->in_flight = (struct partition_set){0};
}

void fetcher_on_disconnect(struct world *world, struct fetcher *f, uint32_t broker)
{
    uint32_t index = source_find(world, f, broker);
    fetcher_on_response(world, f, broker);
    if (index != 0)
        source_at(world, f, index)->has_session = 0;
}

void fetcher_retry_position_lookups(struct world *world, struct fetcher *f,
                                    const struct kafka_view *view)
{
    for (uint32_t partition = f->first; partition < f->first + f->partitions.count; partition++) {
        struct fetcher_partition *state = fetcher_partition(world, f, partition);
        if (state->position != POSITION_REQUESTED)
            continue;
        state->position = POSITION_UNKNOWN;
        fetcher_update_partition(world, f, view, partition);
    }
}
