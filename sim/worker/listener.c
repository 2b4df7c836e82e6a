/*
 * The listener threads of Spring Kafka.  Each partition belongs to one thread, which polls and
 * processes its records in order (TRUTH brokers.kafka.concurrency.1).
 *
 * Unlike Spring's threads, these share the worker's connections and its group membership.
 */
#include <string.h>

#include "sim/worker/worker.h"

uint32_t worker_threads(const struct world *world, uint32_t id)
{
    uint64_t concurrency = worker_of(world, id)->reads != 0
                               ? parameter_get(world, id, WORKER_CONCURRENCY)
                               : worker_get_configured_consumer_count(world, id);
    return (uint32_t)(concurrency != 0 ? concurrency : parameter_get(world, id, WORKER_THREADS));
}

uint32_t listeners_wanted(const struct world *world, uint32_t id)
{
    uint32_t threads = worker_threads(world, id),
             partitions = worker_of(world, id)->reader.parts.count;
    /* An error handler seeks within a partition, which needs the records to be processed in order.
     */
    if (parameter_get(world, id, WORKER_CONCURRENCY) == 0 &&
        parameter_get(world, id, WORKER_MAX_FAILURES) == 0)
        return 0;
    return threads < partitions ? threads : partitions;
}

void listeners_create(struct world *world, uint32_t id)
{
    struct reader *r = &worker_of(world, id)->reader;
    while (r->listeners.count < listeners_wanted(world, id)) {
        struct listener *listener = vector_push(&world->region, &r->listeners, sizeof *listener);
        if (listener == NULL)
            return;
        listener->polled_ns = listener->commit_ns = world->now_ns;
    }
}

/* --- buffered records ------------------------------------------------------------------------- */

/* Removes a partition's first buffered record. A partition's buffered records are contiguous,
 * and a removed record is marked with `partition` 0. */
static struct reader_record buffer_pop(const struct world *world, struct reader *r, uint32_t place)
{
    struct reader_record *row =
        vector_at(&world->region, &r->records, reader_part(world, r, place)->first++);
    const struct reader_record record = *row;
    row->place = 0;
    r->first++;
    return record;
}

static void buffer_compact(const struct world *world, struct reader *r)
{
    if (r->first == 0 || r->first < r->records.count / 2)
        return;
    struct reader_record *rows = vector_at(&world->region, &r->records, 0);
    uint32_t kept = 0;
    for (uint32_t i = 0; i < r->records.count; i++) {
        if (rows[i].place == 0)
            continue;
        if (kept == 0 || rows[kept - 1].place != rows[i].place)
            reader_part(world, r, rows[i].place)->first = kept;
        rows[kept++] = rows[i];
    }
    memset(rows + kept, 0, (r->records.count - kept) * sizeof *rows);
    r->records.count = kept;
    r->first = 0;
}

/* Returns the thread's partition whose buffered records arrived first, or 0 if it has none. */
static uint32_t oldest_buffered(const struct world *world, const struct reader *r, uint32_t thread)
{
    uint32_t oldest = 0;
    for (uint32_t i = thread; i < r->parts.count; i += r->listeners.count) {
        uint32_t place = r->fetcher.first + i;
        if (fetcher_part(world, &r->fetcher, place)->buffered != 0 &&
            (oldest == 0 ||
             reader_part(world, r, place)->first < reader_part(world, r, oldest)->first))
            oldest = place;
    }
    return oldest;
}

/* --- polling ---------------------------------------------------------------------------------- */

static void listener_take(struct world *world, uint32_t id, uint32_t thread)
{
    struct reader *r = &worker_of(world, id)->reader;
    struct listener *listener = listener_at(world, r, thread);
    uint64_t max = parameter_get(world, id, WORKER_MAX_POLL_RECORDS);
    for (uint32_t place;
         listener->waiting < max && (place = oldest_buffered(world, r, thread)) != 0;)
        while (listener->waiting < max && fetcher_part(world, &r->fetcher, place)->buffered != 0) {
            const struct reader_record record = buffer_pop(world, r, place);
            uint32_t task = poll_take(world, id, &record);
            if (task == 0)
                return; /* The region is full, so the world stops. */
            if (listener->waiting++ == 0)
                listener->next = task;
        }
}

static void listener_commit(struct world *world, struct reader *r, uint32_t thread)
{
    listener_at(world, r, thread)->commit_ns = world->now_ns;
    for (uint32_t i = thread; r->undone.count != 0 && i < r->parts.count; i += r->listeners.count)
        if (partition_set_has(&r->undone, r->fetcher.first + i))
            poll_partition_done(world, r, r->fetcher.first + i);
}

void listener_commit_processed(struct world *world, uint32_t id, uint32_t task)
{
    struct reader *r = &worker_of(world, id)->reader;
    if (parameter_get(world, id, WORKER_COMMIT) != COMMIT_BATCH)
        return;
    uint32_t thread = listener_index(r, tasks_at(world, id, task)->connection);
    const struct listener *listener = listener_at(world, r, thread);
    listener_commit(world, r, thread);
    poll_keep_undone(world, r, tasks_at(world, id, task));
    for (uint32_t i = 0, next = listener->next; i < listener->waiting; i++) {
        poll_keep_undone(world, r, tasks_at(world, id, next));
        next = tasks_at(world, id, next)->after;
    }
    poll_commit(world, id);
}

void listeners_poll(struct world *world, uint32_t id, bool may_take)
{
    struct reader *r = &worker_of(world, id)->reader;
    uint64_t commit = parameter_get(world, id, WORKER_COMMIT);
    for (uint32_t thread = 0; thread < r->listeners.count; thread++) {
        struct listener *listener = listener_at(world, r, thread);
        if (listener->busy != 0 || listener->waiting != 0) {
            /* The slowest thread decides whether max.poll.interval.ms has expired. */
            if (listener->polled_ns < r->polled_ns)
                r->polled_ns = listener->polled_ns;
            continue;
        }
        listener->polled_ns = world->now_ns;
        if (commit == COMMIT_BATCH ||
            (commit == COMMIT_AUTO &&
             (r->must_join != 0 || listener->commit_ns + AUTO_COMMIT_NS <= world->now_ns)))
            listener_commit(world, r, thread);
        if (may_take && r->first != r->records.count)
            listener_take(world, id, thread);
    }
    buffer_compact(world, r);
}

/* --- seeking ---------------------------------------------------------------------------------- */

static void seek_to(struct world *world, struct reader *r, const struct task *task)
{
    uint32_t place = task->connection;
    struct reader_part *partition = reader_part(world, r, place);
    struct fetcher_part *fetched = fetcher_part(world, &r->fetcher, place);
    if (partition->polled <= task->tag)
        return; /* The partition was already rewound to an earlier record. */
    for (; fetched->buffered != 0; fetched->buffered--)
        buffer_pop(world, r, place);
    partition->polled = fetched->next = task->tag;
    partition->polled_epoch = fetched->epoch = task->epoch;
    partition->rewound = 1;
    partition->committed = KAFKA_NO_OFFSET; /* commit=before waits for a commit after each poll. */
    partition_set_add(&r->undone, place);
    fetcher_changed(world, &r->fetcher, &r->view, place);
}

void listener_seek(struct world *world, uint32_t id, uint32_t task, bool repeats_task)
{
    struct reader *r = &worker_of(world, id)->reader;
    struct listener *listener = listener_of(world, r, tasks_at(world, id, task)->connection);
    if (repeats_task)
        seek_to(world, r, tasks_at(world, id, task));
    tasks_remove(world, id, task);
    for (; listener->waiting != 0; listener->waiting--) {
        task = listener->next;
        listener->next = tasks_at(world, id, task)->after;
        seek_to(world, r, tasks_at(world, id, task));
        tasks_remove(world, id, task);
    }
}
