/* Formats and counts the exceptions that callers get, using the messages of the real libraries. */
#include <string.h>

#include "sim/engine/component_log.h"
#include "sim/kafka/producing.h"
#include "sim/resilience/gate.h"

#define NOT_PERMITTED_SUFFIX "does not permit further calls"

static const char *exception_template(unsigned error)
{
    switch (error) {
    case REFUSED_BREAKER:
        return "CallNotPermittedException: CircuitBreaker '{0}' is OPEN and " NOT_PERMITTED_SUFFIX;
    case GATE_HALF_OPEN_ERROR:
        return "CallNotPermittedException: CircuitBreaker '{0}' is HALF_OPEN "
               "and " NOT_PERMITTED_SUFFIX;
    case REFUSED_RATE_LIMITER:
        return "RequestNotPermitted: RateLimiter '{0}' " NOT_PERMITTED_SUFFIX;
    case REFUSED_BULKHEAD:
        return "BulkheadFullException: Bulkhead '{0}' is full and " NOT_PERMITTED_SUFFIX;
    case REFUSED_TIMED_OUT:
        return "TimeoutException: TimeLimiter '{0}' recorded a timeout exception.";
    case REFUSED_CONNECT:
        return "ConnectException: no connection to '{0}'";
    case REFUSED_BROKEN:
        return "SocketException: the connection to '{0}' broke";
    case REFUSED_STATUS:
        return "HttpStatusCodeException: '{0}' answered with an error status";
    case REFUSED_LOCK_TIMEOUT:
        return "CannotAcquireLockException: a lock wait at '{0}' timed out";
    case REFUSED_DUPLICATE_KEY:
        return "DuplicateKeyException: '{0}' rejected a duplicate key";
    case REFUSED_DEADLOCK:
        return "PessimisticLockingFailureException: '{0}' detected a deadlock";
    case REFUSED_CONFLICT:
        return "ConcurrencyFailureException: a transaction at '{0}' conflicted with another";
    case REFUSED_THROWN:
        return "RuntimeException: the route threw in a transaction at '{0}'";
    default:
        return "'{0}' answered with an error";
    }
}

static void append_exception_message(struct text *text, const struct gate *gate, unsigned error)
{
    TEXT_TEMPLATE(text, exception_template(error), gate->name);
}

void gate_log_error(struct world *world, uint32_t id, uint32_t gate, unsigned error)
{
    struct text line = TEXT((char[192]){0});
    append_exception_message(&line, gate_at(world, id, gate), error);
    component_log_often_at(world, id, SEVERITY_ERROR, line.at);
}

void mitigations_note_cause(struct world *world, uint32_t id, struct failure_cause cause)
{
    mitigations_of(world, id)->cause = cause;
    mitigations_of(world, id)->cause_ns = world->now_ns;
}

struct failure_cause mitigations_get_cause(const struct world *world, uint32_t id)
{
    const struct mitigations *mitigations = mitigations_of(world, id);
    if (mitigations->cause_ns != world->now_ns || mitigations->cause.reason == REASON_NONE)
        return (struct failure_cause){0};
    return mitigations->cause;
}

/* --- `report errors` -------------------------------------------------------------------------- */

struct failure {
    char target[NAME_BYTES];
    uint32_t refusal, status;
    uint64_t count;
};

void mitigations_count_failure(struct world *world, uint32_t id, const char *target,
                               unsigned refusal, bool is_gated)
{
    struct mitigations *mitigations = mitigations_of(world, id);
    struct failure key = {.refusal = refusal,
                          .status = refusal == REFUSED_STATUS ? mitigations->status : 0};
    struct failure *failure;
    if (is_gated && refusal != REFUSED_STATUS)
        return;
    text_add(&TEXT(key.target), target);
    for (uint32_t i = 0; i < mitigations->failures.count; i++) {
        failure = vector_at(&world->region, &mitigations->failures, i);
        if (memcmp(failure, &key, offsetof(struct failure, count)) == 0) {
            failure->count++;
            return;
        }
    }
    key.count = 1;
    if ((failure = vector_push(&world->region, &mitigations->failures, sizeof *failure)) != NULL)
        *failure = key;
}

static void append_failure_count(struct text *text, const struct failure *failure)
{
    static const char *const reasons[REFUSED_BREAKER] = {[REFUSED_TIMED_OUT] = "timed out",
                                                         [REFUSED_CONNECT] = "no connection",
                                                         [REFUSED_BROKEN] = "connection broke",
                                                         [REFUSED_MISCONF] = "MISCONF",
                                                         [REFUSED_OOM] = "OOM",
                                                         [REFUSED_READONLY] = "READONLY",
                                                         [REFUSED_LOADING] = "LOADING",
                                                         [REFUSED_NOREPLICAS] = "NOREPLICAS",
                                                         [REFUSED_MASTERDOWN] = "MASTERDOWN",
                                                         [REFUSED_MOVED] = "MOVED",
                                                         [REFUSED_CLUSTERDOWN] = "CLUSTERDOWN"};
    struct text line = TEXT((char[192]){0});
    const char *reason = failure->refusal < REFUSED_BREAKER ? reasons[failure->refusal] : NULL;
    if (failure->refusal >= PRODUCER_BAD_CONFIG)
        text_add(&line, producer_error_text((enum producer_error)failure->refusal));
    else if (failure->refusal == REFUSED_STATUS)
        text_printf(&line, "%s: HTTP %u", failure->target, failure->status);
    else
        text_printf(&line, "%s: %s", failure->target, reason != NULL ? reason : "error reply");
    text_add_count(text, failure->count, line.at);
}

bool mitigations_add_errors(struct text *text, const struct world *world, uint32_t id,
                            const char *only_target, const char *heading)
{
    bool has_rows = false, has_status_row = false;
    for (uint32_t i = 0; i < mitigations_of(world, id)->failures.count; i++) {
        const struct failure *failure =
            vector_at(&world->region, &mitigations_of(world, id)->failures, i);
        if (only_target != NULL && strcmp(only_target, failure->target) != 0)
            continue;
        text_add(text, has_rows ? "" : heading);
        append_failure_count(text, failure);
        has_rows = true;
        has_status_row |= failure->refusal == REFUSED_STATUS;
    }
    for (uint32_t i = 1; i <= mitigations_of(world, id)->gates.count; i++) {
        const struct gate *gate = gate_at(world, id, i);
        for (unsigned error = 1; error < GATE_ERRORS; error++) {
            if (gate->errors[error] == 0 || (has_status_row && error == REFUSED_STATUS) ||
                (only_target != NULL && strcmp(only_target, gate->name) != 0))
                continue;
            struct text line = TEXT((char[192]){0});
            append_exception_message(&line, gate, error);
            text_add(text, has_rows ? "" : heading);
            text_add_count(text, gate->errors[error], line.at);
            has_rows = true;
        }
    }
    return has_rows;
}

bool exceptions_parse(const char *list, uint64_t *bits, char *word, size_t capacity)
{
    static const struct {
        const char *name;
        enum refusal refusal;
    } exceptions[] = {{"CallNotPermittedException", REFUSED_BREAKER},
                      {"RequestNotPermitted", REFUSED_RATE_LIMITER},
                      {"BulkheadFullException", REFUSED_BULKHEAD},
                      {"TimeoutException", REFUSED_TIMED_OUT},
                      {"ConnectException", REFUSED_CONNECT},
                      {"SocketException", REFUSED_BROKEN},
                      {"HttpStatusCodeException", REFUSED_STATUS}};
    const size_t count = sizeof exceptions / sizeof exceptions[0];
    for (*bits = 0; text_list_next(&list, word, capacity);) {
        const char *dot = strrchr(word, '.'); /* The name may be qualified by its package. */
        size_t i = 0;
        while (i < count && strcmp(dot != NULL ? dot + 1 : word, exceptions[i].name) != 0)
            i++;
        if (i == count)
            return false;
        *bits |= 1ull << exceptions[i].refusal;
    }
    return true;
}
