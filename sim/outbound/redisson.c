/*
 * Decides which failed commands Redisson 3.52 sends again, and when (TRUTH redisson.timeout,
 * redisson.not-idempotent, redisson.refused, redisson.error-reply).
 *
 * These retries happen inside the client, so the mitigations see all of them as one attempt.
 */
#include "sim/outbound/redisson.h"

#include "sim/outbound/state.h"
#include "sim/net/resp_step.h"
#include "sim/net/resp_target.h"

/* The default retryDelay is an EqualJitterDelay that starts at 1 s and doubles up to 2 s. */
uint64_t redisson_delay_ns(struct world *world, uint32_t id, unsigned attempt)
{
    uint64_t half_ms = attempt == 0 ? 500 : 1000;
    return (half_ms + stream_below(&mitigations_of(world, id)->jitter, half_ms + 1)) * MS_NS;
}

bool redisson_awaits_timeout(const struct world *world, uint32_t id, uint32_t call)
{
    const struct outgoing_call *c = outgoing_call_at(world, id, call);
    return calls_of(world, id)->uses_redisson && !call_has_flag(c, CALL_SUBSCRIBES) &&
           (c->timer != 0 || c->expired);
}

static bool is_repeatable(struct world *world, const struct outgoing_call *call,
                          const struct call_settings *settings)
{
    if (call_has_flag(call, CALL_GENERATED))
        return settings->op != CALL_OP_INCR || call_has_flag(call, CALL_HEALTH);
    if (call->request.message.type != RESP_STEP) /* This includes a pipeline, which is a batch. */
        return true;
    const struct resp_step *step = payload_of(world, &call->request.message);
    /* With Sentinel or Cluster, a lock's script travels in a batch, and every batch is resent. */
    if (step->operation == OPERATION_LOCK || step->operation == OPERATION_UNLOCK)
        return settings->lookup != LOOKUP_DIRECT;
    return step->operation != OPERATION_INCR && step->operation != OPERATION_SET_NX;
}

static bool allows_resend(struct world *world, const struct outgoing_call *call,
                          const struct call_settings *settings, unsigned refusal)
{
    switch (refusal) {
    case REFUSED_TIMED_OUT:
    case REFUSED_BROKEN:
        return call->state == ATTEMPT_QUEUED || is_repeatable(world, call, settings);
    case REFUSED_CONNECT:
    case REFUSED_READONLY:
    case REFUSED_LOADING:
    case REFUSED_NOREPLICAS:
    case REFUSED_MASTERDOWN:
    case REFUSED_CLUSTERDOWN:
        return true; /* Redis has not run the command. */
    default:
        return false;
    }
}

bool redisson_schedule_resend(struct world *world, uint32_t id, uint32_t call, unsigned refusal)
{
    const struct calls *calls = calls_of(world, id);
    struct outgoing_call *c = outgoing_call_at(world, id, call);
    struct call_target *target = call_target_at(world, id, c->request.target);
    if (c->resends >= calls->resends_max || call_has_flag(c, CALL_SUBSCRIBES | CALL_DELEGATED) ||
        !allows_resend(world, c, &target->settings, refusal))
        return false;
    uint32_t first = call_target_first_component(world, target);
    if (target->settings.lookup == LOOKUP_DIRECT && (first == 0 || !resp_is_target(world, first)))
        return false;
    if (c->state == ATTEMPT_QUEUED)
        call_dequeue(world, id, target, call);
    trace(world, id, TRACE_CALL_FAILED, c->request.number, refusal);
    call_record_failed_writes(world, c, refusal);
    world_cancel_timer(world, &c->timer);
    c->timer = world_after(world, redisson_delay_ns(world, id, c->resends++), id,
                           (uint8_t)calls->event, &(struct payload){.u32 = {call}});
    c->state = ATTEMPT_RESENDING;
    c->write = c->transport = c->node = c->redirects = 0;
    c->expired = 0;
    return true;
}
