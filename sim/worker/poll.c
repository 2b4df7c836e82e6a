/*
 * Prefetches, polls and commits the records of a Kafka consumer.
 *
 * A poll takes up to max.poll.records, and the next poll happens when they have been processed. The
 * `commit` parameter decides when offsets are committed:
 * - auto: on a poll every 5 s, for the records of earlier polls (kafka.commit.1).
 * - after: after each record is processed.
 * - before: after each poll, before processing begins.
 * - batch: after all records of a poll are processed.
 */
#include "sim/net/payload.h"
#include "sim/worker/worker.h"

static struct reader *reader_of(const struct world *world, uint32_t id)
{
    return &worker_of(world, id)->reader;
}

/* --- positions -------------------------------------------------------------------------------- */

void poll_forget(struct world *world, uint32_t id)
{
    struct reader *r = reader_of(world, id);
    vector_clear(&world->region, &r->parts);
    vector_clear(&world->region, &r->records);
    vector_clear(&world->region, &r->listeners);
    fetcher_reset(world, &r->fetcher);
    partition_set_clear(&r->undone);
    partition_set_clear(&r->uncommitted);
    r->first = r->committing = r->holds = 0;
}

/* Records the takeover time if another member of the group has stopped since this worker's last
 * assignment. */
static void record_takeover_time(struct world *world, uint32_t id)
{
    struct worker *w = worker_of(world, id);
    const char *group = parameter_text(world, id, WORKER_GROUP);
    for (uint32_t other = 0; (other = component_next(world, other, KIND_WORKER)) != 0;) {
        const struct component *c = component_at(world, other);
        bool ended = (!c->up || c->paused) && w->assigned_ns != 0 && c->stopped_ns > w->assigned_ns;
        if (ended && worker_of(world, other)->assigned_ns != 0 &&
            strcmp(parameter_text(world, other, WORKER_GROUP), group) == 0)
            w->takeover_ns = world->now_ns - c->stopped_ns;
    }
    w->assigned_ns = world->now_ns;
}

void poll_assign(struct world *world, uint32_t id, uint32_t first, uint32_t count)
{
    struct reader *r = reader_of(world, id);
    poll_forget(world, id);
    record_takeover_time(world, id);
    fetcher_assign(world, &r->fetcher, first, count);
    while (r->parts.count < r->fetcher.parts.count)
        if (vector_push(&world->region, &r->parts, sizeof(struct reader_part)) == NULL)
            return;
    listeners_create(world, id);
}

static void partition_set_start_offset(struct world *world, struct reader *r, uint32_t place,
                                       uint64_t offset, uint32_t epoch, uint64_t committed)
{
    struct fetcher_part *fetched = fetcher_part(world, &r->fetcher, place);
    fetched->position = POSITION_KNOWN;
    fetched->next = offset;
    fetched->epoch = epoch;
    fetcher_changed(world, &r->fetcher, &r->view, place);
    *reader_part(world, r, place) = (struct reader_part){.polled = offset,
                                                         .done = offset,
                                                         .committed = committed,
                                                         .polled_epoch = epoch,
                                                         .done_epoch = epoch};
    partition_set_add(&r->uncommitted, place);
}

static void check_seek(struct world *world, uint32_t id, uint32_t place, uint64_t offset)
{
    uint32_t leader = view_leader(world, &reader_of(world, id)->view, place);
    group_check_position(world, id, leader, place, offset, 0);
}

void poll_positions(struct world *world, uint32_t id, const struct message *response)
{
    struct reader *r = reader_of(world, id);
    for (uint32_t i = 0; i < response->kafka.count && i < r->parts.count; i++) {
        const struct kafka_position *row =
            (const struct kafka_position *)payload_of(world, response) + i;
        uint64_t offset = row->offset;
        if (offset == KAFKA_NO_OFFSET)
            continue;
        partition_set_start_offset(world, r, r->fetcher.first + i, offset, row->epoch, offset);
        check_seek(world, id, r->fetcher.first + i, offset);
    }
    r->stage = READER_CONSUMING;
}

void poll_on_offset_reset(struct world *world, uint32_t id, const struct message *response)
{
    struct reader *r = reader_of(world, id);
    uint32_t place = response->kafka.place;
    struct fetcher_part *part = fetcher_part(world, &r->fetcher, place);
    if (reader_part(world, r, place) == NULL || part->position != POSITION_ASKED)
        return;
    if (response->kafka.error != KAFKA_OK) {
        part->position = POSITION_UNKNOWN;
        fetcher_changed(world, &r->fetcher, &r->view, place);
        view_mark_stale(world, &r->view);
        return;
    }
    partition_set_start_offset(world, r, place, response->kafka.offset, response->kafka.epoch,
                               KAFKA_NO_OFFSET);
    trace(world, id, TRACE_OFFSET_RESET, place - 1, response->kafka.offset);
    check_seek(world, id, place, response->kafka.offset);
}

/* --- fetching --------------------------------------------------------------------------------- */

void poll_fetch(struct world *world, uint32_t id)
{
    struct reader *r = reader_of(world, id);
    bool latest = parameter_get(world, id, WORKER_OFFSET_RESET) == RESET_LATEST;
    if (r->stage == READER_CONSUMING)
        fetcher_send_requests(world, id, &r->fetcher, &r->view,
                              FETCHER_FETCHES | (latest ? FETCHER_LATEST : 0));
}

/* The broker has lost records that the worker had read, so the worker continues at the offset
 * where the logs diverge. */
static void partition_handle_truncation(struct world *world, uint32_t id,
                                        const struct kafka_part *fetched_part)
{
    struct reader *r = reader_of(world, id);
    struct reader_part *part = reader_part(world, r, fetched_part->place);
    struct text line = TEXT((char[192]){0});
    text_printf(&line,
                "Truncation detected for partition topic-%u at offset %llu, resetting offset to "
                "the first offset known to diverge %llu",
                fetched_part->place - 1, (unsigned long long)part->polled,
                (unsigned long long)fetched_part->offset);
    component_log(world, id, line.at);
    part->polled = fetched_part->offset;
    part->polled_epoch = fetched_part->epoch;
    partition_set_add(&r->undone, fetched_part->place);
}

static void partition_buffer_records(struct world *world, uint32_t id,
                                     const struct kafka_part *fetched_part, const uint32_t *records)
{
    struct reader *r = reader_of(world, id);
    struct fetcher_part *part = fetcher_part(world, &r->fetcher, fetched_part->place);
    uint64_t position = part->next;
    if (part->buffered == 0)
        reader_part(world, r, fetched_part->place)->first = r->records.count;
    if (fetcher_accept(world, part, &r->view, fetched_part))
        for (uint32_t i = 0; i < fetched_part->count; i++) {
            struct reader_record *row = vector_push(&world->region, &r->records, sizeof *row);
            if (row == NULL)
                return;
            *row = (struct reader_record){records[i], fetched_part->place, part->next++,
                                          fetched_part->epoch, 0};
            part->buffered++;
        }
    if (part->next < position)
        partition_handle_truncation(world, id, fetched_part);
    fetcher_changed(world, &r->fetcher, &r->view, fetched_part->place);
}

void poll_fetched(struct world *world, uint32_t id, uint32_t from, const struct message *response)
{
    struct reader *r = reader_of(world, id);
    const struct partition_set *asked = fetcher_in_flight_partitions(world, &r->fetcher, from);
    if (asked == NULL)
        return;
    for (uint32_t at = 0; r->stage == READER_CONSUMING && at < response->payload_bytes;) {
        const struct kafka_part *fetched_part =
            (const void *)((const unsigned char *)payload_of(world, response) + at);
        at += kafka_part_bytes(fetched_part->count);
        if (!partition_set_has(asked, fetched_part->place))
            continue;
        const uint32_t *records = (const uint32_t *)(const void *)(fetched_part + 1);
        struct reader_part *part = reader_part(world, r, fetched_part->place);
        /* The partition keeps its source broker, so `in_flight` stays valid. */
        partition_buffer_records(world, id, fetched_part, records);
        if (fetched_part->count == 0 ||
            fetcher_part(world, &r->fetcher, fetched_part->place)->buffered == 0)
            continue;
        if (part->rewound == 0)
            group_check_position(world, id, from, fetched_part->place, fetched_part->offset,
                                 (uint32_t)part->last_record);
        part->rewound = 0;
        part->last_record = records[fetched_part->count - 1];
    }
    fetcher_answered(world, &r->fetcher, from);
}

/* --- committing ------------------------------------------------------------------------------- */

void poll_uncommitted(struct world *world, uint32_t id)
{
    struct reader *r = reader_of(world, id);
    r->committing = 0;
    for (uint32_t place = r->fetcher.first; place < r->fetcher.first + r->parts.count; place++) {
        reader_part(world, r, place)->committed = KAFKA_NO_OFFSET;
        partition_set_add(&r->uncommitted, place);
    }
}

void poll_commit(struct world *world, uint32_t id)
{
    struct reader *r = reader_of(world, id);
    if (r->uncommitted.count == 0 || r->committing != 0)
        return;
    PARTITION_SET_EACH(place, &r->uncommitted)
    if (fetcher_part(world, &r->fetcher, place)->position != POSITION_KNOWN ||
        reader_part(world, r, place)->done == reader_part(world, r, place)->committed)
        partition_set_drop(&r->uncommitted, place);
    struct message commit = kafka_message(KAFKA_COMMIT);
    uint32_t count = r->uncommitted.count;
    struct kafka_position *row =
        count == 0 ? NULL : payload_write(world, &commit, count * (uint32_t)sizeof *row);
    if (row == NULL)
        return;
    PARTITION_SET_EACH(place, &r->uncommitted)
    {
        struct reader_part *part = reader_part(world, r, place);
        *row++ = (struct kafka_position){
            .place = place, .epoch = part->done_epoch, .offset = part->done};
        part->committed = part->done;
    }
    partition_set_clear(&r->uncommitted);
    commit.bytes += 30 * count;
    if (reader_send_to_coordinator(world, id, &commit, true))
        r->committing = view_leader(world, &r->view, 0);
    else
        poll_uncommitted(world, id);
}

void poll_committed(struct world *world, uint32_t id, enum kafka_error error)
{
    struct reader *r = reader_of(world, id);
    r->committing = 0;
    if (error == KAFKA_OK) {
        r->holds = 0;
        tasks_begin(world, id);
        poll_commit(world, id); /* Commit the progress that was made in the meantime. */
        return;
    }
    poll_uncommitted(world, id);
    if (error != KAFKA_UNKNOWN_MEMBER || r->holds == 0)
        return;
    /* commitSync() throws CommitFailedException before the work begins, so the worker drops the
     * records and rejoins.  Repeating the commit could never succeed. */
    component_log_often(world, id,
                        "CommitFailedException: Offset commit cannot be completed since the "
                        "consumer is not part of an active group");
    tasks_forget(world, id);
    reader_rejoin(world, id);
}

static void partition_advance_done(struct reader_part *part, uint64_t offset, uint32_t epoch)
{
    if (epoch != part->done_epoch && offset == part->committed)
        part->committed = KAFKA_NO_OFFSET; /* The same offset now follows another record. */
    part->done = offset;
    part->done_epoch = epoch;
}

void poll_done(struct world *world, uint32_t id, uint32_t place, uint64_t offset, uint32_t epoch)
{
    struct reader *r = reader_of(world, id);
    struct reader_part *part = reader_part(world, r, place);
    if (part == NULL || parameter_get(world, id, WORKER_COMMIT) != COMMIT_AFTER)
        return;
    partition_advance_done(part, offset + 1, epoch);
    partition_set_add(&r->undone, place);
    partition_set_add(&r->uncommitted, place);
    poll_commit(world, id);
}

void poll_partition_done(const struct world *world, struct reader *r, uint32_t place)
{
    struct reader_part *part = reader_part(world, r, place);
    partition_advance_done(part, part->polled, part->polled_epoch);
    partition_set_add(&r->uncommitted, place);
    partition_set_drop(&r->undone, place);
}

void poll_keep_undone(const struct world *world, struct reader *r, const struct task *task)
{
    struct reader_part *part = reader_part(world, r, task->connection);
    if (part->done <= task->tag)
        return;
    part->done = task->tag;
    part->done_epoch = task->epoch;
    partition_set_add(&r->undone, task->connection);
}

static void mark_polled_records_done(const struct world *world, struct reader *r)
{
    PARTITION_SET_EACH(place, &r->undone)
    poll_partition_done(world, r, place);
}

/* --- polling ---------------------------------------------------------------------------------- */

uint32_t poll_take(struct world *world, uint32_t id, const struct reader_record *record)
{
    struct reader *r = reader_of(world, id);
    reader_part(world, r, record->place)->polled = record->offset + 1;
    reader_part(world, r, record->place)->polled_epoch = record->epoch;
    partition_set_add(&r->undone, record->place);
    if (--fetcher_part(world, &r->fetcher, record->place)->buffered == 0)
        fetcher_changed(world, &r->fetcher, &r->view, record->place);
    return tasks_read(world, id, record);
}

static void poll_take_batch(struct world *world, uint32_t id)
{
    struct reader *r = reader_of(world, id);
    uint64_t max = parameter_get(world, id, WORKER_MAX_POLL_RECORDS);
    for (uint32_t i = 0; i < max && r->first < r->records.count; i++)
        poll_take(world, id, vector_at(&world->region, &r->records, r->first++));
    if (r->first == r->records.count && r->records.count != 0) { /* Reuse the buffer's memory. */
        memset(vector_at(&world->region, &r->records, 0), 0,
               (size_t)r->records.count * r->records.item_bytes);
        r->records.count = r->first = 0;
    }
}

/* The periodic commit also repeats the offsets that a crashed broker may have lost. */
static void recommit_if_due(struct world *world, uint32_t id)
{
    struct reader *r = reader_of(world, id);
    r->commit_ns = world->now_ns;
    if (r->recommit != 0 && r->committing == 0) {
        r->recommit = 0;
        poll_uncommitted(world, id);
    }
}

void poll_next_batch(struct world *world, uint32_t id)
{
    struct worker *w = worker_of(world, id);
    struct reader *r = &w->reader;
    uint64_t commit = parameter_get(world, id, WORKER_COMMIT);
    bool idle = w->waiting.first == 0 && w->busy == 0 && r->holds == 0;
    bool shared = r->listeners.count == 0;
    if (r->stage == READER_CONSUMING)
        /* Send uncommitted offsets, including those whose commit got no response. */
        poll_commit(world, id);
    if (w->state == WORKER_STOPPING || (shared && !idle))
        return;
    r->polled_ns = world->now_ns;
    bool due = commit == COMMIT_AUTO &&
               (r->must_join != 0 || r->commit_ns + AUTO_COMMIT_NS <= world->now_ns);
    if (!shared)
        listeners_poll(world, id,
                       r->must_join == 0 && r->holds == 0 && (idle || commit != COMMIT_BEFORE));
    else if (due || commit == COMMIT_BATCH)
        mark_polled_records_done(world, r);
    if (due)
        recommit_if_due(world, id);
    if (due || commit == COMMIT_BATCH || !shared)
        poll_commit(world, id);
    if (r->must_join != 0 && idle) {
        r->committing = 0;
        poll_commit(world, id);
        reader_rejoin(world, id);
        return;
    }
    if (shared)
        poll_take_batch(world, id);
    if (commit == COMMIT_BEFORE && idle && w->waiting.first != 0) {
        mark_polled_records_done(world, r);
        r->holds = 1;
        poll_commit(world, id);
    }
    tasks_begin(world, id);
}

/* Implements close(): commits the final offsets and leaves the group. With commit=auto or batch,
 * all polled records count as processed. */
void poll_close(struct world *world, uint32_t id)
{
    struct reader *r = reader_of(world, id);
    uint64_t commit = parameter_get(world, id, WORKER_COMMIT);
    if (commit == COMMIT_AUTO || commit == COMMIT_BATCH)
        mark_polled_records_done(world, r);
    r->committing = 0;
    poll_commit(world, id);
    r->closing = reader_leave(world, id) ? 1 : 2;
    r->join_ns = world->now_ns;
}
