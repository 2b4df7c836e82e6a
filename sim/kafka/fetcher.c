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
    uint32_t refused;     /* 1 if a fetch could not be sent in this pass */
    uint32_t unused;
    struct partition_set wanted;  /* the position is known, and no records are buffered */
    struct partition_set asked;   /* covered by the fetch in flight */
    struct partition_set changed; /* changed since the last fetch */
};

static struct source *source_at(const struct world *world, const struct fetcher *f, uint32_t row)
{
    return vector_at_sized(&world->region, &f->sources, row - 1, sizeof(struct source));
}

static uint32_t source_find(const struct world *world, const struct fetcher *f, uint32_t broker)
{
    uint32_t row = f->sources.count;
    while (row != 0 && source_at(world, f, row)->broker != broker)
        row--;
    return row;
}

/* --- Grouping partitions by leader ------------------------------------------------------------ */

COLD static void move_partition_to_leader(struct world *world, struct fetcher *f, uint32_t place,
                                          uint32_t leader)
{
    struct fetcher_part *part = fetcher_part(world, f, place);
    if (part->source != 0) {
        partition_set_drop(&source_at(world, f, part->source)->wanted, place);
        partition_set_add(&source_at(world, f, part->source)->changed, place);
    }
    part->source = source_find(world, f, leader);
    if (part->source != 0 || leader == 0)
        return;
    struct source *s = vector_push(&world->region, &f->sources, sizeof *s);
    if (s == NULL)
        return;
    s->broker = leader;
    part->source = f->sources.count;
}

void fetcher_changed(struct world *world, struct fetcher *f, const struct kafka_view *view,
                     uint32_t place)
{
    const struct fetcher_part *part = fetcher_part(world, f, place);
    uint32_t leader = view_leader(world, view, place);
    struct source *s = part->source == 0 ? NULL : source_at(world, f, part->source);
    if (s == NULL || (s->broker != leader && !partition_set_has(&s->asked, place))) {
        move_partition_to_leader(world, f, place, leader);
        s = part->source == 0 ? NULL : source_at(world, f, part->source);
    }
    partition_set_put(&f->unsure, place,
                      s == NULL || s->broker != leader || part->position == POSITION_UNKNOWN);
    if (s == NULL)
        return;
    partition_set_put(&s->wanted, place, part->position == POSITION_KNOWN && part->buffered == 0);
    partition_set_add(&s->changed, place);
}

void fetcher_assign(struct world *world, struct fetcher *f, uint32_t first, uint32_t count)
{
    f->first = first;
    while (f->parts.count < count) {
        if (vector_push(&world->region, &f->parts, sizeof(struct fetcher_part)) == NULL)
            return;
        partition_set_add(&f->unsure, first + f->parts.count - 1);
    }
}

void fetcher_reset(struct world *world, struct fetcher *f)
{
    vector_clear(&world->region, &f->parts);
    vector_clear(&world->region, &f->sources);
    *f = (struct fetcher){0};
}

/* --- Requests --------------------------------------------------------------------------------- */

static void fetch_from(struct world *world, uint32_t id, struct fetcher *f, struct kafka_view *view,
                       struct source *s)
{
    struct message fetch = kafka_message(KAFKA_FETCH);
    const struct partition_set *named = s->has_session != 0 ? &s->changed : &s->wanted;
    if (named->count != 0) {
        struct kafka_fetch_position *entry =
            payload_write(world, &fetch, named->count * (uint32_t)sizeof *entry);
        if (entry == NULL)
            return;
        PARTITION_SET_EACH(place, named)
        *entry++ = (struct kafka_fetch_position){.place = place,
                                                 .epoch = fetcher_part(world, f, place)->epoch,
                                                 .offset = partition_set_has(&s->wanted, place)
                                                               ? fetcher_part(world, f, place)->next
                                                               : KAFKA_NO_OFFSET};
    }
    if (s->has_session == 0)
        fetch.flags = KAFKA_ALL;
    fetch.bytes += FETCH_PARTITION_BYTES * s->wanted.count;
    s->refused = !view_send(world, id, view, s->broker, &fetch, true);
    if (s->refused != 0)
        return;
    s->has_session = 1;
    s->asked = s->wanted;
    partition_set_clear(&s->changed);
}

static bool may_fetch(const struct source *s)
{
    return s->asked.count == 0 && s->refused == 0;
}

/* Requests a starting offset for a partition without a valid position. With `latest`, the
 * consumer starts at the end and skips all earlier records (kafka.offset-reset.1). */
static void request_start_offset(struct world *world, uint32_t id, struct fetcher *f,
                                 struct kafka_view *view, uint32_t place, bool latest)
{
    struct message ask = kafka_message(KAFKA_LIST_OFFSETS);
    ask.kafka.place = place;
    ask.kafka.first = latest;
    if (!view_send(world, id, view, view_leader(world, view, place), &ask, true))
        return;
    fetcher_part(world, f, place)->position = POSITION_ASKED;
    fetcher_changed(world, f, view, place);
}

COLD static void resolve_partition_state(struct world *world, uint32_t id, struct fetcher *f,
                                         struct kafka_view *view, uint32_t place, bool latest)
{
    const struct fetcher_part *part = fetcher_part(world, f, place);
    uint32_t leader = view_leader(world, view, place);
    if (part->source != 0 && source_at(world, f, part->source)->broker != leader) {
        partition_set_drop(&source_at(world, f, part->source)->asked,
                           place); /* The leader has changed. */
        fetcher_changed(world, f, view, place);
    }
    if (leader == 0)
        view_mark_stale(world, view);
    else if (part->position == POSITION_UNKNOWN)
        request_start_offset(world, id, f, view, place, latest);
}

/* Returns the first partition at or after `from` for which a fetch can be sent, and sets
 * *source_out to its source. */
static uint32_t next_fetchable_partition(const struct world *world, const struct fetcher *f,
                                         uint32_t from, struct source **source_out)
{
    uint32_t first = PARTITION_SET_END;
    for (uint32_t row = 1; row <= f->sources.count; row++) {
        struct source *s = source_at(world, f, row);
        uint32_t place = may_fetch(s) ? partition_set_from(&s->wanted, from) : PARTITION_SET_END;
        *source_out = place < first ? s : *source_out;
        first = place < first ? place : first;
    }
    return first;
}

void fetcher_send_requests(struct world *world, uint32_t id, struct fetcher *f,
                           struct kafka_view *view, unsigned flags)
{
    for (uint32_t i = 0; f->answers != view->answers && i < f->parts.count; i++)
        partition_set_add(&f->unsure, f->first + i); /* Any partition may have a new leader. */
    f->answers = view->answers;
    PARTITION_SET_EACH(place, &f->unsure)
    fetcher_changed(world, f, view, place);
    bool refused = false;
    for (uint32_t from = 0;;) {
        struct source *s = NULL;
        uint32_t unsure = partition_set_from(&f->unsure, from);
        uint32_t wanted = (flags & FETCHER_FETCHES) != 0
                              ? next_fetchable_partition(world, f, from, &s)
                              : PARTITION_SET_END;
        if (unsure != PARTITION_SET_END && unsure <= wanted) {
            resolve_partition_state(world, id, f, view, unsure, (flags & FETCHER_LATEST) != 0);
            from = partition_set_has(&f->unsure, unsure) ? unsure + 1
                                                         : unsure; /* It may be fetchable now. */
        } else if (s != NULL) {
            fetch_from(world, id, f, view, s);
            refused = refused || s->refused != 0;
            from = wanted + 1;
        } else {
            break;
        }
    }
    for (uint32_t row = 1; refused && row <= f->sources.count; row++)
        source_at(world, f, row)->refused = 0;
}

/* --- Responses -------------------------------------------------------------------------------- */

const struct partition_set *fetcher_in_flight_partitions(const struct world *world,
                                                         const struct fetcher *f, uint32_t broker)
{
    uint32_t row = source_find(world, f, broker);
    return row == 0 ? NULL : &source_at(world, f, row)->asked;
}

bool fetcher_accept(struct world *world, struct fetcher_part *part, struct kafka_view *view,
                    const struct kafka_part *response)
{
    bool known = part->position == POSITION_KNOWN;
    if (response->error == KAFKA_OFFSET_OUT_OF_RANGE) {
        part->position = POSITION_UNKNOWN;
    } else if (response->error == KAFKA_DIVERGING && known && response->offset < part->next) {
        part->next = response->offset;
        part->epoch = response->epoch;
    } else if (response->error != KAFKA_OK) {
        view_mark_stale(world, view);
    } else if (known && response->offset == part->next) {
        part->epoch = response->epoch;
        return true;
    }
    return false;
}

void fetcher_answered(struct world *world, struct fetcher *f, uint32_t broker)
{
    uint32_t row = source_find(world, f, broker);
    if (row != 0)
        source_at(world, f, row)->asked = (struct partition_set){0};
}

void fetcher_disconnected(struct world *world, struct fetcher *f, uint32_t broker)
{
    uint32_t row = source_find(world, f, broker);
    fetcher_answered(world, f, broker);
    if (row != 0)
        source_at(world, f, row)->has_session = 0;
}

void fetcher_retry_position_lookups(struct world *world, struct fetcher *f,
                                    const struct kafka_view *view)
{
    for (uint32_t place = f->first; place < f->first + f->parts.count; place++) {
        struct fetcher_part *part = fetcher_part(world, f, place);
        if (part->position != POSITION_ASKED)
            continue;
        part->position = POSITION_UNKNOWN;
        fetcher_changed(world, f, view, place);
    }
}
