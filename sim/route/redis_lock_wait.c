/*
 * Implements the `replicas=` option of a Redis lock.
 *
 * A number is a plain WAIT, which that many replicas must confirm. `connected` is Redisson's rule
 * (TRUTH redisson.failover, redisson.unconfirmed, redisson.replica-returns): it waits for as many
 * replicas as INFO last reported, also after a release, and fails only if none of them confirms.
 */
#include "sim/outbound/redisson.h"
#include "sim/engine/component_log.h"
#include "sim/route/redis_lock.h"

#define WAIT_TIMEOUT_MS    1000u /* slavesSyncTimeout */
#define REPLICAS_CONNECTED UINT64_MAX

static uint64_t replicas_option(const struct world *world, const struct run *run,
                                const struct route_step *step)
{
    if (step->type == STEP_LOCK)
        return step_option(step, OPTION_REPLICAS, 0);
    const struct route_line *lock =
        &route_definition_at(world, run->definition)->lines[step->partner];
    return step_option(&lock->step, OPTION_REPLICAS, 0) == REPLICAS_CONNECTED ? REPLICAS_CONNECTED
                                                                              : 0;
}

static void log_unconfirmed(struct world *world, const struct run *run)
{
    component_log_often_at(world, run->process, SEVERITY_ERROR,
                           "java.lang.IllegalStateException: None of slaves were synced");
}

static void retry_or_fail(struct world *world, struct run *run, const struct route_step *step)
{
    struct acquisition acquisition = acquisition_of(run);
    if (replicas_option(world, run, step) != REPLICAS_CONNECTED ||
        acquisition.retries >= calls_of(world, run->process)->resends_max) {
        log_unconfirmed(world, run);
        run_fail(world, run, REFUSED_NOREPLICAS, NAME_NONE);
        return;
    }
    acquisition.retries++;
    acquisition.is_released = 0;
    acquisition_save(run, acquisition);
    run->phase = LOCK_BACKING_OFF;
    run_timer_set(world, run, redisson_delay_ns(world, run->process, acquisition.retries));
}

static void end_confirmation(struct world *world, struct run *run, const struct route_step *step,
                             bool confirmed)
{
    struct acquisition acquisition = acquisition_of(run);
    if (step->type == STEP_UNLOCK) {
        if (!confirmed)
            log_unconfirmed(world, run);
        run_done(world, run, sql_number(1));
    } else if (acquisition.is_released) {
        retry_or_fail(world, run, step);
    } else if (confirmed) {
        redis_lock_acquired(world, run, step);
    } else {
        acquisition.is_released = 1;
        acquisition_save(run, acquisition);
        redis_lock_send(world, run, step, OPERATION_UNLOCK, LOCK_RELEASING);
    }
}

static void send_wait(struct world *world, struct run *run, const struct route_step *step,
                      uint64_t replicas)
{
    if (replicas == 0) {
        end_confirmation(world, run, step, true);
        return;
    }
    struct acquisition acquisition = acquisition_of(run);
    acquisition.awaited_replicas = (uint8_t)replicas;
    acquisition_save(run, acquisition);
    struct call_request request = redis_lock_request(world, run, step, OPERATION_RENEW);
    request.timeout_ns += request.timeout_ns == 0 ? 0 : WAIT_TIMEOUT_MS * MS_NS;
    request.message =
        (struct message){.bytes = resp_request_bytes(RESP_WAIT, replicas, 0),
                         .type = RESP_WAIT,
                         .wait = {.replicas = replicas, .timeout_ms = WAIT_TIMEOUT_MS}};
    run->phase = LOCK_REPLICATING;
    call_start(world, run->process, &request);
}

void redis_lock_confirm(struct world *world, struct run *run, const struct route_step *step)
{
    uint64_t replicas = replicas_option(world, run, step);
    if (replicas != REPLICAS_CONNECTED) {
        send_wait(world, run, step, replicas);
        return;
    }
    const struct lock_subscription *subscription =
        redis_lock_subscription(world, run->process, acquisition_of(run).target);
    if (subscription != NULL && subscription->replicas != 0)
        send_wait(world, run, step, subscription->replicas - 1);
    else
        redis_lock_send(world, run, step, OPERATION_INFO, LOCK_COUNTING_REPLICAS);
}

static void cache_replica_count(struct world *world, const struct run *run, uint32_t count_plus_one)
{
    struct lock_subscription *subscription =
        redis_lock_subscription(world, run->process, acquisition_of(run).target);
    if (subscription != NULL)
        subscription->replicas = count_plus_one;
}

void redis_lock_confirm_result(struct world *world, struct run *run, const struct route_step *step,
                               const struct call_result *result)
{
    const struct acquisition acquisition = acquisition_of(run);
    bool waits_for_connected = replicas_option(world, run, step) == REPLICAS_CONNECTED;
    /* After a failover, a reply from the new master does not show that the lock was replicated. */
    bool replied_by_master = result->why == 0 && result->peer == acquisition.master;
    if (waits_for_connected && result->why != 0 && step->type == STEP_LOCK &&
        !acquisition.is_released) {
        run_fail(world, run, result->why, NAME_NONE); /* The lock stays until its lease ends. */
    } else if (run->phase == LOCK_REPLICATING) {
        uint64_t synced = replied_by_master ? result->response.count.replicas : 0;
        if (waits_for_connected && synced != acquisition.awaited_replicas)
            cache_replica_count(world, run, 0);
        end_confirmation(world, run, step,
                         synced >= (waits_for_connected ? 1 : acquisition.awaited_replicas));
    } else if (!replied_by_master || !waits_for_connected) {
        end_confirmation(world, run, step, false);
    } else {
        if (run->phase == LOCK_COUNTING_REPLICAS)
            cache_replica_count(world, run, (uint32_t)resp_reply_value(&result->response) + 1);
        redis_lock_confirm(world, run, step);
    }
}
