/*
 * Implements wait queues of runs, tracks the locks that a run holds, and executes `lock` within one
 * process.
 */
#include <assert.h>
#include <string.h>

#include "sim/route/interpreter.h"

#define BUCKETS_MIN 64u

struct waiters {
    uint32_t next;    /* Next queue in the hash bucket. */
    uint32_t process; /* 0 for QUEUE_HOLDERS, which all processes share. */
    struct run_item item;
    struct row_list places;
};

struct place {
    uint32_t before, after;
    uint32_t queue; /* 0 while the entry is free. */
    uint32_t process, run;
};

/* --- Queues ----------------------------------------------------------------------------------- */

static struct waiters *queue_at(const struct world *world, uint32_t queue)
{
    return rows_at(&world->region, &run_registry(world)->queues, sizeof(struct waiters), queue);
}

static struct place *place_at(const struct world *world, uint32_t place)
{
    return rows_at(&world->region, &run_registry(world)->places, sizeof(struct place), place);
}

static struct run *run_of_queue_entry(const struct world *world, uint32_t place)
{
    return place != 0 ? run_at(world, place_at(world, place)->process, place_at(world, place)->run)
                      : NULL;
}

/* Returns the link to the item's queue, which is 0 if there is no such queue. */
static uint32_t *queue_link(const struct world *world, uint32_t id, struct run_item item)
{
    const struct run_registry *all = run_registry(world);
    uint32_t process = item.queue == QUEUE_HOLDERS ? 0 : id;
    uint64_t hash = (uint64_t)item.key + ((uint64_t)process << 44) + ((uint64_t)item.name << 28);
    uint32_t *link = arena_at(&world->region, all->buckets);
    link += (hash * 0x9e3779b97f4a7c15u >> 32) * all->bucket_count >> 32;
    while (*link != 0 && (queue_at(world, *link)->process != process ||
                          memcmp(&queue_at(world, *link)->item, &item, sizeof item) != 0))
        link = &queue_at(world, *link)->next;
    return link;
}

static bool buckets_grow(struct world *world)
{
    struct run_registry *all = run_registry(world);
    uint32_t count = BUCKETS_MIN + 2 * all->bucket_count;
    ref buckets = arena_take(&world->region, count * sizeof(uint32_t));
    if (buckets == 0)
        return false;
    if (all->buckets != 0)
        arena_give(&world->region, all->buckets, all->bucket_count * sizeof(uint32_t));
    all->buckets = buckets;
    all->bucket_count = count;
    for (uint32_t row = 1; row <= all->queues.used; row++) {
        struct waiters *queue = queue_at(world, row);
        if (queue->places.first == 0)
            continue;
        queue->next = 0;
        *queue_link(world, queue->process, queue->item) = row;
    }
    return true;
}

uint32_t run_queue_join(struct world *world, const struct run *run, struct run_item item)
{
    struct run_registry *all = run_registry(world);
    if (all->queues.used >= all->bucket_count && !buckets_grow(world))
        return 0;
    uint32_t place = rows_take(&world->region, &all->places, sizeof(struct place));
    uint32_t queue = *queue_link(world, run->process, item);
    if (queue == 0 &&
        (queue = rows_take(&world->region, &all->queues, sizeof(struct waiters))) != 0) {
        *queue_at(world, queue) = (struct waiters){
            .process = item.queue == QUEUE_HOLDERS ? 0 : run->process, .item = item};
        *queue_link(world, run->process, item) = queue;
    }
    if (place == 0 || queue == 0)
        return 0;
    *place_at(world, place) =
        (struct place){.queue = queue, .process = run->process, .run = run->index};
    row_list_put_last(ROW_LINKS(struct place, before, place_at(world, 1)),
                      &queue_at(world, queue)->places, place);
    return place;
}

void run_queue_leave(struct world *world, uint32_t id, uint32_t place)
{
    if (place == 0)
        return;
    uint32_t row = place_at(world, place)->queue;
    struct waiters *queue = queue_at(world, row);
    row_list_take_out(ROW_LINKS(struct place, before, place_at(world, 1)), &queue->places, place);
    rows_give(&world->region, &run_registry(world)->places, sizeof(struct place), place);
    if (queue->places.first != 0)
        return;
    *queue_link(world, id, queue->item) = queue->next;
    rows_give(&world->region, &run_registry(world)->queues, sizeof *queue, row);
}

struct run *run_queue_first(const struct world *world, uint32_t id, struct run_item item)
{
    uint32_t queue = run_registry(world)->buckets != 0 ? *queue_link(world, id, item) : 0;
    return queue != 0 ? run_of_queue_entry(world, queue_at(world, queue)->places.first) : NULL;
}

struct run *run_queue_next(const struct world *world, uint32_t place)
{
    return place != 0 ? run_of_queue_entry(world, place_at(world, place)->after) : NULL;
}

void run_queues_forget(struct world *world, uint32_t id)
{
    for (uint32_t place = 1; place <= run_registry(world)->places.used; place++)
        if (place_at(world, place)->process == id)
            run_queue_leave(world, id, place);
}

/* --- Held locks ------------------------------------------------------------------------------- */

struct run_lock *run_lock_acquired(struct world *world, struct run *run, struct run_item item,
                                   uint32_t number, uint32_t store)
{
    item.queue = QUEUE_HOLDERS;
    const struct run *other = run_queue_first(world, run->process, item);
    if (other != NULL && other != run) {
        struct anomaly overlap = {.kind = ANOMALY_LOCK_OVERLAP,
                                  .a = other->origin.request,
                                  .b = run->origin.request,
                                  .at = run->origin,
                                  .store = store,
                                  .key = item.key};
        run_item_add(&TEXT(overlap.name), world, item);
        anomaly_report(world, &overlap, 1);
    }
    assert(run->lock_count < ROUTE_LOCKS_MAX); /* The parser refuses a route that needs more. */
    struct run_lock *lock = run->locks;
    while (lock->holder != 0)
        lock++;
    *lock = (struct run_lock){.item = item,
                              .holder = run_queue_join(world, run, item),
                              .handle = number,
                              .line = run->origin.line};
    if (lock->holder != 0)
        run->lock_count++;
    return lock;
}

static struct run_lock *lock_of(struct run *run, const struct route_step *unlock)
{
    for (struct run_lock *lock = run->locks; lock < run->locks + ROUTE_LOCKS_MAX; lock++)
        if (lock->holder != 0 && lock->line == unlock->partner)
            return lock;
    return NULL;
}

struct run_lock run_lock_released(struct world *world, struct run *run,
                                  const struct route_step *unlock)
{
    struct run_lock *slot = lock_of(run, unlock), lock = *slot;
    run_queue_leave(world, run->process, lock.holder);
    *slot = (struct run_lock){0};
    run->lock_count--;
    return lock;
}

/* --- The `lock` and `unlock` steps ------------------------------------------------------------ */

/* The first run in a QUEUE_LOCAL_LOCK holds the lock. A waiter keeps its queue entry in
 * scratch[0]. */
static void local_grant(struct world *world, struct run *run, struct run_item item)
{
    run_lock_acquired(world, run, item, 0, 0)->place = (uint32_t)run->scratch[0];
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
    run_trace(
        world, run,
        (struct request_event){.kind = REQUEST_WAITS_FOR_LOCK, .other = holder->origin.request});
    if (step_has(step, OPTION_WAIT))
        run_timer_set(world, run, step->options[OPTION_WAIT]);
}

static void local_unlock(struct world *world, struct run *run, const struct route_step *step)
{
    const struct run_lock lock = run_lock_released(world, run, step);
    struct run *next = run_queue_next(world, lock.place);
    local_trace(world, run, lock.item);
    run_queue_leave(world, run->process, lock.place);
    run_done(world, run, (struct sql_value){0});
    if (next != NULL)
        local_grant(world, next, lock.item);
}

static void lock_start(struct world *world, struct run *run, const struct route_step *step)
{
    if (step->type == STEP_UNLOCK && lock_of(run, step) == NULL)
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
