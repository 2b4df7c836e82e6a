/*
 * Executes `lock ITEM in REDIS` and its `unlock`, modeled on Redisson's RLock (TRUTH
 * races.redisson.lease, races.redisson.wait, races.redisson.unlock).
 *
 * A waiter sleeps until a release is published or the holder's lease ends, and then tries again. A
 * holder is not notified when it loses the lock.
 */
#include "sim/route/redis_lock.h"

#include "sim/engine/component_log.h"
#include "sim/net/redis_string.h"
#include "sim/net/resp_answer.h"
#include "sim/redis/versions.h"

#define WATCHDOG_LEASE_NS  (30 * SECOND_NS) /* lockWatchdogTimeout */
#define WATCHDOG_PERIOD_NS (WATCHDOG_LEASE_NS / 3)
#define RESUBSCRIBE_NS     SECOND_NS
#define MAX_SILENCE_NS     (30 * SECOND_NS) /* pingConnectionInterval */

/* A caller that outlives a step is a run's index for its watchdog, or a target with this bit. */
#define CALLER_SUBSCRIPTION (1u << 28)
#define CALLER_INDEX        (CALLER_SUBSCRIPTION - 1)
#define HANDLE_LOST         (1u << 31) /* A renewal found the lock gone, so the watchdog stopped. */

static struct run_item item_of(const struct run *run, const struct route_step *step)
{
    return (struct run_item){acquisition_of(run).key, step->name, step->key.type != TERM_ABSENT,
                             QUEUE_REDIS_LOCK};
}

/* Only lock attempts go through the mitigations, because a rejected release would leave the lock
 * behind. */
static struct call_request lock_request(struct world *world, const struct run *run,
                                        const struct route_step *step, struct run_item item,
                                        enum resp_operation operation, uint32_t serial)
{
    uint64_t lease_ns = step_option(step, OPTION_LEASE, WATCHDOG_LEASE_NS);
    bool has_lease = operation == OPERATION_LOCK || operation == OPERATION_RENEW;
    uint64_t token = (uint64_t)run->origin.request << 32 | (serial & ~HANDLE_LOST);
    struct call_request request =
        redis_request(world, run, step, item,
                      (struct resp_step){.operation = (uint16_t)operation,
                                         .value = (int64_t)token,
                                         .ttl_ms = has_lease ? redis_round_up_ms(lease_ns) : 0});
    if (operation != OPERATION_LOCK)
        request.flags = CALL_HAS_SLOT;
    return request;
}

struct call_request redis_lock_request(struct world *world, const struct run *run,
                                       const struct route_step *step, enum resp_operation operation)
{
    return lock_request(world, run, step, item_of(run, step), operation,
                        acquisition_of(run).handle);
}

void redis_lock_send(struct world *world, struct run *run, const struct route_step *step,
                     enum resp_operation operation, enum lock_phase phase)
{
    struct call_request request = redis_lock_request(world, run, step, operation);
    run->phase = (uint8_t)phase;
    call_start(world, run->process, &request);
}

/* --- Wake-ups --------------------------------------------------------------------------------- */

static void wake(struct world *world, struct run *run)
{
    if (run->phase != LOCK_SLEEPING) {
        run->phase = LOCK_TRYING_SIGNALED;
        return;
    }
    run_timer_stop(world, run);
    redis_lock_send(world, run, run_step(world, run), OPERATION_LOCK, LOCK_TRYING_WOKEN);
}

static void wake_first(struct world *world, uint32_t id, uint32_t target, struct run_item item)
{
    struct run *run = run_queue_first(world, id, item);
    while (run != NULL && acquisition_of(run).target != target)
        run = run_queue_next(world, acquisition_of(run).queue_entry);
    if (run != NULL)
        wake(world, run);
}

/* Returns the next run after this index that waits for a release from the target, or NULL. */
static struct run *next_waiter(struct world *world, uint32_t id, uint32_t target, uint32_t index)
{
    while (++index <= runs_of(world, id)->runs.used) {
        struct run *run = run_at(world, id, index);
        if (run->state == RUN_IS_WAITING && run_step(world, run)->type == STEP_LOCK &&
            run_step(world, run)->targets != NAME_NONE &&
            (run_step(world, run)->flags & STEP_IN_DATABASE) == 0 &&
            acquisition_of(run).queue_entry != 0 && acquisition_of(run).target == target)
            return run;
    }
    return NULL;
}

struct lock_subscription *redis_lock_subscription(struct world *world, uint32_t id, uint32_t target)
{
    struct redis_client *client = redis_client_of(world, id);
    struct lock_subscription *subscription = NULL;
    for (uint32_t i = 0; client != NULL && i < client->subscriptions.count; i++)
        if ((subscription = vector_at(&world->region, &client->subscriptions, i))->target == target)
            return subscription;
    if (client != NULL && (subscription = vector_push(&world->region, &client->subscriptions,
                                                      sizeof *subscription)) != NULL)
        *subscription = (struct lock_subscription){.target = target};
    return subscription;
}

/* A connection to a lost master stays open without traffic, so an idle connection is replaced:
 * soon if `is_suspect` is set, and otherwise when Redisson's PING would have tested it. */
static void subscribe(struct world *world, uint32_t id, uint32_t target, bool is_suspect)
{
    struct lock_subscription *subscription = redis_lock_subscription(world, id, target);
    if (subscription == NULL || subscription->is_backing_off)
        return;
    if (subscription->is_confirmed && world->now_ns - subscription->received_ns >=
                                          (is_suspect ? RESUBSCRIBE_NS : MAX_SILENCE_NS)) {
        call_cancel(world, id, subscription->call);
        subscription->call = subscription->is_confirmed = 0;
    }
    if (subscription->call != 0)
        return;
    const struct string argv[] = {string_of("PSUBSCRIBE"), string_of(RESP_LOCK_CHANNEL "*")};
    struct call_request request = {
        .target = target,
        .caller = RUN_CALLER_REDIS | CALLER_SUBSCRIPTION | target,
        .flags = CALL_SUBSCRIBES | CALL_HAS_SLOT,
        .timeout_ns = calls_redis_timeout(world, id, runs_of(world, id)->timeout_ns),
        .message = {.bytes = 52, .type = RESP_QUERY}};
    char *packed = payload_write(world, &request.message, strings_packed_bytes(argv, 2));
    if (packed == NULL)
        return;
    strings_pack(packed, argv, 2);
    subscription->call = call_start(world, id, &request);
}

/* The message's channel ends with the lock's name in braces, and the name can contain a hash tag.
 */
static void handle_release_message(struct world *world, uint32_t id, uint32_t target,
                                   const struct message *message)
{
    const char *bytes = resp_reply_content(world, message);
    const char *open_brace = bytes == NULL ? NULL : memchr(bytes, '{', message->bytes);
    const char *end = open_brace == NULL
                          ? NULL
                          : memchr(open_brace, '\r', message->bytes - (size_t)(open_brace - bytes));
    char name[RESP_KEY_BYTES] = "";
    if (end == NULL || end - open_brace < 2)
        return;
    text_add_bytes(&TEXT(name), open_brace + 1, (size_t)(end - open_brace - 2));
    struct run_item item = {.queue = QUEUE_REDIS_LOCK};
    char *colon = strchr(name, ':');
    item.has_key = colon != NULL && string_number(string_of(colon + 1), &item.key);
    if (item.has_key)
        *colon = '\0';
    item.name = name_lookup(world, name);
    wake_first(world, id, target, item);
}

static void handle_subscription_result(struct world *world, uint32_t id, uint32_t target,
                                       const struct call_result *result)
{
    struct lock_subscription *subscription = redis_lock_subscription(world, id, target);
    const struct message *message = &result->response;
    bool is_open = result->news == CALL_MESSAGE;
    if (!is_open || message->type != RESP_ANSWER) {
        if (is_open)
            call_cancel(world, id, subscription->call);
        subscription->call = subscription->is_confirmed = 0;
        subscription->is_backing_off = 1;
        runs_set_process_timer(world, id, RESUBSCRIBE_NS, result->caller, 0);
        return;
    }
    subscription->received_ns = world->now_ns;
    if (subscription->is_confirmed) {
        handle_release_message(world, id, target, message);
        return;
    }
    subscription->is_confirmed = 1;
    /* Any lock may have been released while the process was not subscribed. */
    for (struct run *run = next_waiter(world, id, target, 0); run != NULL;
         run = next_waiter(world, id, target, run->index))
        wake(world, run);
}

/* --- The watchdog ----------------------------------------------------------------------------- */

/* Returns NULL if the run has released the lock or has ended. */
static struct run_lock *held_lock(struct world *world, uint32_t id, uint32_t index, uint32_t serial)
{
    struct run *run = index <= runs_of(world, id)->runs.used ? run_at(world, id, index) : NULL;
    for (uint32_t i = 0; run != NULL && i < ROUTE_LOCKS_MAX; i++)
        if (run->locks[i].holder_entry != 0 && run->locks[i].handle == serial)
            return &run->locks[i];
    return NULL;
}

void redis_lock_process_timer(struct world *world, uint32_t id, uint32_t caller, uint64_t data)
{
    uint32_t index = caller & CALLER_INDEX;
    if ((caller & CALLER_SUBSCRIPTION) != 0) {
        redis_lock_subscription(world, id, index)->is_backing_off = 0;
        if (next_waiter(world, id, index, 0) != NULL)
            subscribe(world, id, index, false);
        return;
    }
    const struct run_lock *lock = held_lock(world, id, index, (uint32_t)data);
    if (lock == NULL)
        return;
    const struct run *run = run_at(world, id, index);
    struct call_request request = lock_request(
        world, run, &route_definition_at(world, run->definition)->lines[lock->line].step,
        lock->item, OPERATION_RENEW, lock->handle);
    request.caller = caller;
    call_start(world, id, &request);
    runs_set_process_timer(world, id, WATCHDOG_PERIOD_NS, caller, data);
}

void redis_lock_process_result(struct world *world, uint32_t id, const struct call_result *result)
{
    uint32_t index = result->caller & CALLER_INDEX;
    if ((result->caller & CALLER_SUBSCRIPTION) != 0) {
        handle_subscription_result(world, id, index, result);
    } else if (result->why == 0 && result->response.type == RESP_NIL) {
        struct run_lock *lock =
            held_lock(world, id, index, (uint32_t)resp_reply_value(&result->response));
        if (lock != NULL)
            lock->handle |= HANDLE_LOST;
    }
}

/* --- The steps -------------------------------------------------------------------------------- */

/* The run queues before its attempt, because a release can arrive before the reply does. */
static void start_waiting(struct world *world, struct run *run, const struct route_step *step)
{
    struct acquisition acquisition = acquisition_of(run);
    if (step_option(step, OPTION_WAIT, TIME_NEVER) != 0 && !step_has_option(step, OPTION_POLL))
        acquisition.queue_entry = run_queue_join(world, run, item_of(run, step));
    acquisition_save(run, acquisition);
}

static void lock_start(struct world *world, struct run *run, const struct route_step *step)
{
    bool is_lock = step->type == STEP_LOCK;
    struct run_lock lock = is_lock
                               ? (struct run_lock){.item = run_item(world, run, step),
                                                   .handle = request_new_run(world) & ~HANDLE_LOST}
                               : run_lock_released(world, run, step);
    uint64_t wait_ns = step_option(step, OPTION_WAIT, TIME_NEVER);
    struct acquisition acquisition = {
        .key = lock.item.key,
        .deadline_ns = wait_ns > TIME_NEVER - world->now_ns ? TIME_NEVER : world->now_ns + wait_ns,
        .handle = lock.handle,
        .target = (uint16_t)call_target(world, run->process, name_text(world, step->targets))};
    acquisition_save(run, acquisition);
    if (is_lock)
        start_waiting(world, run, step);
    run_trace(world, run,
              (struct request_event){.kind = REQUEST_STEP_STARTED,
                                     .flags = lock.item.has_key ? REQUEST_EVENT_HAS_KEY : 0,
                                     .key = lock.item.key});
    redis_lock_send(world, run, step, is_lock ? OPERATION_LOCK : OPERATION_UNLOCK, LOCK_TRYING);
}

static void stop_waiting(struct world *world, struct run *run, uint32_t master)
{
    struct acquisition acquisition = acquisition_of(run);
    if (acquisition.queue_entry != 0)
        run_queue_leave(world, run->process, acquisition.queue_entry);
    acquisition.queue_entry = 0;
    acquisition.master = master;
    acquisition_save(run, acquisition);
}

/* A wake-up that the run has not used goes to the next waiter. */
static void give_up(struct world *world, struct run *run, const struct route_step *step,
                    unsigned refusal)
{
    stop_waiting(world, run, 0);
    if (run->phase == LOCK_TRYING_SIGNALED ||
        (run->phase == LOCK_TRYING_WOKEN && refusal != REFUSED_LOCK_TIMEOUT))
        wake_first(world, run->process, acquisition_of(run).target, item_of(run, step));
    run_fail(world, run, refusal, NAME_NONE);
}

void redis_lock_acquired(struct world *world, struct run *run, const struct route_step *step)
{
    const struct acquisition acquisition = acquisition_of(run);
    run_lock_acquired(world, run, item_of(run, step), acquisition.handle, acquisition.master);
    if (!step_has_option(step, OPTION_LEASE))
        runs_set_process_timer(world, run->process, WATCHDOG_PERIOD_NS,
                               RUN_CALLER_REDIS | run->index, acquisition.handle);
    run_done(world, run, sql_number(1));
}

static void handle_lock_contention(struct world *world, struct run *run,
                                   const struct route_step *step, const struct message *reply)
{
    struct acquisition acquisition = acquisition_of(run);
    acquisition.retries = 0;
    acquisition_save(run, acquisition);
    if (world->now_ns >= acquisition.deadline_ns) {
        give_up(world, run, step, REFUSED_LOCK_TIMEOUT);
        return;
    }
    if (run->wait != RUN_WAIT_LOCK) {
        const struct key_version *holder = key_version_at(world, reply->reply.position);
        run_trace(world, run,
                  (struct request_event){.kind = REQUEST_WAITS_FOR_LOCK,
                                         .lock_holder = holder == NULL ? 0 : holder->row.request});
        run->wait = RUN_WAIT_LOCK;
    }
    if (run->phase == LOCK_TRYING_SIGNALED) {
        redis_lock_send(world, run, step, OPERATION_LOCK, LOCK_TRYING_WOKEN);
        return;
    }
    uint64_t ttl_ms = (uint64_t)resp_reply_value(reply),
             remaining_ns = acquisition.deadline_ns - world->now_ns;
    uint64_t sleep_ns = step_option(step, OPTION_POLL,
                                    ttl_ms < remaining_ns / MS_NS ? ttl_ms * MS_NS : remaining_ns);
    run->phase = LOCK_SLEEPING;
    if (sleep_ns < remaining_ns || acquisition.deadline_ns != TIME_NEVER)
        run_timer_set(world, run, sleep_ns < remaining_ns ? sleep_ns : remaining_ns);
    if (acquisition.queue_entry != 0)
        subscribe(world, run->process, acquisition.target, false);
}

static void lock_timer(struct world *world, struct run *run, const struct route_step *step)
{
    const struct acquisition acquisition = acquisition_of(run);
    if (run->phase == LOCK_BACKING_OFF) {
        start_waiting(world, run, step);
        redis_lock_send(world, run, step, OPERATION_LOCK, LOCK_TRYING);
    }
    if (run->phase != LOCK_SLEEPING)
        return;
    if (acquisition.queue_entry != 0)
        subscribe(world, run->process, acquisition.target, true);
    if (world->now_ns >= acquisition.deadline_ns)
        give_up(world, run, step, REFUSED_LOCK_TIMEOUT);
    else
        redis_lock_send(world, run, step, OPERATION_LOCK, LOCK_TRYING);
}

static void log_lost_lock(struct world *world, const struct run *run, const struct route_step *step)
{
    char line[192];
    struct text text = TEXT(line);
    text_add(&text, "java.lang.IllegalMonitorStateException: attempt to unlock lock, not locked by "
                    "current thread: ");
    run_item_append(&text, world, item_of(run, step));
    component_log_often_at(world, run->process, SEVERITY_ERROR, line);
    trace(world, run->process, TRACE_LOCK_LOST, run->origin.route, run->origin.request);
}

static void lock_result(struct world *world, struct run *run, const struct route_step *step,
                        const struct call_result *result)
{
    const struct message *reply = &result->response;
    if (run->phase >= LOCK_COUNTING_REPLICAS) {
        redis_lock_confirm_result(world, run, step, result);
    } else if (step->type == STEP_UNLOCK && (result->why != 0 || reply->type == RESP_NIL)) {
        if (result->why == 0)
            log_lost_lock(world, run, step);
        run_done(world, run, sql_number(0));
    } else if (result->why != 0) {
        give_up(world, run, step, result->why);
    } else if (reply->type == RESP_NIL) {
        handle_lock_contention(world, run, step, reply);
    } else {
        stop_waiting(world, run, result->peer);
        redis_lock_confirm(world, run, step);
    }
}

const struct step_executor redis_lock_executor = {
    .start = lock_start, .result = lock_result, .timer = lock_timer};
