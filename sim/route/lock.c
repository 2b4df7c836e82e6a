/*
 * Implements wait queues of runs, tracks the locks that a run holds, and executes `lock` within one
 * process.
 */
#include <assert.h>
#include <string.h>

#include "sim/route/interpreter.h"

#define BUCKETS_MIN 64u

struct wait_queue {
    uint32_t next;    /* Next queue in the hash bucket. */
    uint32_t process; /* 0 for QUEUE_HOLDERS, which all processes share. */
    struct run_item item;
    struct row_list entries;
};

struct queue_entry {
    uint32_t prev, next;
    uint32_t queue; /* 0 while the entry is free. */
    uint32_t process, run;
};

/* --- Queues ----------------------------------------------------------------------------------- */

static struct wait_queue *queue_at(const struct world *world, uint32_t queue)
{
    return rows_at(&world->region, &run_registry(world)->queues, sizeof(struct wait_queue), queue);
}

static struct queue_entry *queue_entry_at(const struct world *world, uint32_t queue_entry)
{
    return rows_at(&world->region, &run_registry(world)->queue_entries, sizeof(struct queue_entry),
                   queue_entry);
}

static struct run *run_of_queue_entry(const struct world *world, uint32_t queue_entry)
{
    return queue_entry != 0 ? run_at(world, queue_entry_at(world, queue_entry)->process,
                                     queue_entry_at(world, queue_entry)->run)
                            : NULL;
}

/* Returns the link to the item's queue, which is 0 if there is no such queue. */
static uint32_t *queue_link(const struct world *world, uint32_t id, struct run_item item)
{
    const struct run_registry *registry = run_registry(world);
    uint32_t process = item.queue == QUEUE_HOLDERS ? 0 : id;
    uint64_t hash = (uint64_t)item.key + ((uint64_t)process << 44) + ((uint64_t)item.name << 28);
    uint32_t *link = arena_at(&world->region, registry->buckets);
    link += (hash * 0x9e3779b97f4a7c15u >> 32) * registry->bucket_count >> 32;
    while (*link != 0 && (queue_at(world, *link)->process != process ||
                          memcmp(&queue_at(world, *link)->item, &item, sizeof item) != 0))
        link = &queue_at(world, *link)->next;
    return link;
}

static bool buckets_grow(struct world *world)
{
    struct run_registry *registry = run_registry(world);
    uint32_t count = BUCKETS_MIN + 2 * registry->bucket_count;
    ref buckets = arena_take(&world->region, count * sizeof(uint32_t));
    if (buckets == 0)
        return false;
    if (registry->buckets != 0)
        arena_give(&world->region, registry->buckets, registry->bucket_count * sizeof(uint32_t));
    registry->buckets = buckets;
    registry->bucket_count = count;
    for (uint32_t index = 1; index <= registry->queues.used; index++) {
        struct wait_queue *queue = queue_at(world, index);
        if (queue->entries.first == 0)
            continue;
        queue->next = 0;
        *queue_link(world, queue->process, queue->item) = index;
    }
    return true;
}

uint32_t run_queue_join(struct world *world, const struct run *run, struct run_item item)
{
    struct run_registry *registry = run_registry(world);
    if (registry->queues.used >= registry->bucket_count && !buckets_grow(world))
        return 0;
    uint32_t queue_entry =
        rows_take(&world->region, &registry->queue_entries, sizeof(struct queue_entry));
    uint32_t queue = *queue_link(world, run->process, item);
    if (queue == 0 &&
        (queue = rows_take(&world->region, &registry->queues, sizeof(struct wait_queue))) != 0) {
        *queue_at(world, queue) = (struct wait_queue){
            .process = item.queue == QUEUE_HOLDERS ? 0 : run->process, .item = item};
        *queue_link(world, run->process, item) = queue;
    }
    if (queue_entry == 0 || queue == 0)
        return 0;
    *queue_entry_at(world, queue_entry) =
        (struct queue_entry){.queue = queue, .process = run->process, .run = run->index};
    row_list_put_last(ROW_LINKS(struct queue_entry, prev, queue_entry_at(world, 1)),
                      &queue_at(world, queue)->entries, queue_entry);
    return queue_entry;
}

void run_queue_leave(struct world *world, uint32_t id, uint32_t queue_entry)
{
    if (queue_entry == 0)
        return;
    uint32_t index = queue_entry_at(world, queue_entry)->queue;
    struct wait_queue *queue = queue_at(world, index);
    row_list_take_out(ROW_LINKS(struct queue_entry, prev, queue_entry_at(world, 1)),
                      &queue->entries, queue_entry);
    rows_give(&world->region, &run_registry(world)->queue_entries, sizeof(struct queue_entry),
              queue_entry);
    if (queue->entries.first != 0)
        return;
    *queue_link(world, id, queue->item) = queue->next;
    rows_give(&world->region, &run_registry(world)->queues, sizeof *queue, index);
}

struct run *run_queue_first(const struct world *world, uint32_t id, struct run_item item)
{
    uint32_t queue = run_registry(world)->buckets != 0 ? *queue_link(world, id, item) : 0;
    return queue != 0 ? run_of_queue_entry(world, queue_at(world, queue)->entries.first) : NULL;
}

struct run *run_queue_next(const struct world *world, uint32_t queue_entry)
{
    return queue_entry != 0 ? run_of_queue_entry(world, queue_entry_at(world, queue_entry)->next)
                            : NULL;
}

void run_queues_clear(struct world *world, uint32_t id)
{
    for (uint32_t queue_entry = 1; queue_entry <= run_registry(world)->queue_entries.used;
         queue_entry++)
        if (queue_entry_at(world, queue_entry)->process == id)
            run_queue_leave(world, id, queue_entry);
}

/* --- Held locks ------------------------------------------------------------------------------- */

struct run_lock *run_lock_acquired(struct world *world, struct run *run, struct run_item item,
                                   uint32_t number, uint32_t redis)
{
    item.queue = QUEUE_HOLDERS;
    const struct run *other = run_queue_first(world, run->process, item);
    if (other != NULL && other != run) {
        struct anomaly overlap = {.kind = ANOMALY_LOCK_OVERLAP,
                                  .a = other->origin.request,
                                  .b = run->origin.request,
                                  .origin = run->origin,
                                  .redis = redis,
                                  .key = item.key};
        run_item_append(&TEXT(overlap.name), world, item);
        anomaly_report(world, &overlap, 1);
    }
    assert(run->lock_count < ROUTE_LOCKS_MAX); /* The parser refuses a route that needs more. */
    struct run_lock *lock = run->locks;
    while (lock->holder_entry != 0)
        lock++;
    *lock = (struct run_lock){.item = item,
                              .holder_entry = run_queue_join(world, run, item),
                              .handle = number,
                              .line = run->origin.line};
    if (lock->holder_entry != 0)
        run->lock_count++;
    return lock;
}

static struct run_lock *find_held_lock(struct run *run, const struct route_step *unlock)
{
    for (struct run_lock *lock = run->locks; lock < run->locks + ROUTE_LOCKS_MAX; lock++)
        if (lock->holder_entry != 0 && lock->line == unlock->partner)
            return lock;
    return NULL;
}

struct run_lock run_lock_released(struct world *world, struct run *run,
                                  const struct route_step *unlock)
{
    struct run_lock *slot = find_held_lock(run, unlock), lock = *slot;
    run_queue_leave(world, run->process, lock.holder_entry);
    *slot = (struct run_lock){0};
    run->lock_count--;
    return lock;
}

/* --- The `lock` and `unlock` steps ------------------------------------------------------------ */

/* The first run in a QUEUE_LOCAL_LOCK holds the lock. A waiter keeps its queue entry in
 * scratch[0]. */
static void local_grant(struct world *world, struct run *run, struct run_item item)
{
    run_lock_acquired(world, run, item, 0, 0)->position = (uint32_t)run->scratch[0];
    run_done(world, run, (struct sql_value){0});
}

static void local_trace(const struct world *world, const struct run *run, struct run_item item)
{
    run_trace(world, run,
              (struct request_event){.kind = REQUEST_STEP_STARTED,
                                     .flags = item.has_key ? REQUEST_EVENT_HAS_KEY : 0,
                                     .key = item.key});
}

static void local_lock(struct world *world, struct run *run, const struct route_step *step)
{
    const struct run_item item = run_item(world, run, step);
    const struct run *holder = run_queue_first(world, run->process, item);
    local_trace(world, run, item);
    run->scratch[0] = run_queue_join(world, run, item);
    if (holder == NULL) {
        local_grant(world, run, item);
        return;
    }
    run->wait = RUN_WAIT_LOCK;
    run_trace(world, run,
              (struct request_event){.kind = REQUEST_WAITS_FOR_LOCK,
                                     .lock_holder = holder->origin.request});
    if (step_has_option(step, OPTION_WAIT))
        run_timer_set(world, run, step->options[OPTION_WAIT]);
}

static void local_unlock(struct world *world, struct run *run, const struct route_step *step)
{
    const struct run_lock lock = run_lock_released(world, run, step);
    struct run *next = run_queue_next(world, lock.position);
    local_trace(world, run, lock.item);
    run_queue_leave(world, run->process, lock.position);
    run_done(world, run, (struct sql_value){0});
    if (next != NULL)
        local_grant(world, next, lock.item);
}

static void lock_start(struct world *world, struct run *run, const struct route_step *step)
{
    if (step->type == STEP_UNLOCK && find_held_lock(run, step) == NULL)
        /* The matching `lock` was skipped or failed. */
        run_done(world, run, (struct sql_value){0});
    else if ((step->flags & STEP_IN_DATABASE) != 0)
        database_lock_executor.start(world, run, step);
    else if (step->targets != NAME_NONE)
        redis_lock_executor.start(world, run, step);
    else if (step->type == STEP_LOCK)
        local_lock(world, run, step);
    else
        local_unlock(world, run, step);
}

static void lock_result(struct world *world, struct run *run, const struct route_step *step,
                        const struct call_result *result)
{
    redis_lock_executor.result(world, run, step, result);
}

static void lock_timer(struct world *world, struct run *run, const struct route_step *step)
{
    if ((step->flags & STEP_IN_DATABASE) != 0) {
        database_lock_executor.timer(world, run, step);
        return;
    }
    if (step->targets != NAME_NONE) {
        redis_lock_executor.timer(world, run, step);
        return;
    }
    run_queue_leave(world, run->process, (uint32_t)run->scratch[0]);
    run_fail(world, run, REFUSED_LOCK_TIMEOUT, NAME_NONE);
}

const struct step_executor lock_executor = {
    .start = lock_start, .result = lock_result, .timer = lock_timer};
