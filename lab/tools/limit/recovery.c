/*
 * Tests recovery from an overload: finds how far the load must drop before the system is healthy
 * again.
 */
#include "lab/tools/limit/bottleneck.h"

#define RECOVERY_LOAD_COUNT 4
static const unsigned recovery_percents[RECOVERY_LOAD_COUNT] = {80, 40, 20, 10};

/* The loads refer to the limit before its retests, because a milder test could hide a retry storm.
 * The system is never expected to recover above the verified limit, though. */
static uint64_t get_recovery_load(const struct limit_result *result, unsigned i)
{
    uint64_t limit = result->highest * recovery_percents[0] <= result->limit * 100 ? result->highest
                                                                                   : result->limit;
    uint64_t load = (limit * recovery_percents[i] + 50) / 100;
    return load != 0 ? load : 1;
}

static struct limit_step make_first_recovery_step(const struct limit_trial_pool *pool,
                                                  const struct limit_changes *changes,
                                                  const struct limit_result *result)
{
    const struct limit_load_setting *load_setting = limit_trial_pool_setting(pool);
    const uint64_t peak = result->highest + (result->highest + 1) / 2;
    struct limit_step step = {.load = get_recovery_load(result, 0),
                              .changes = changes,
                              .overload.peak_load =
                                  peak < load_setting->max ? peak : load_setting->max,
                              .purpose = LIMIT_FOR_RECOVERY};
    step.short_ns = limit_allows_short_run(pool, step.load) ? SECOND_NS : 0;
    step.overload.recovery_load = step.load;
    return step;
}

void limit_recovery_prefetch(struct limit_trial_pool *pool, const struct limit_changes *changes,
                             const struct limit_result *result)
{
    const struct limit_step step = make_first_recovery_step(pool, changes, result);
    if (limit_trial_pool_setting(pool)->value_unit == UNIT_RATE)
        limit_prefetch_step(pool, &step);
}

bool limit_recovery_find(struct limit_trial_pool *pool, const struct limit_changes *changes,
                         struct limit_result *result)
{
    struct limit_step step = make_first_recovery_step(pool, changes, result);
    result->recovery_tested = result->recovers_easily = false;
    result->recovers_at = result->recovers_after_ns = 0;
    /* Connected users are never disconnected, so only a rate can be lowered. */
    if (limit_trial_pool_setting(pool)->value_unit != UNIT_RATE)
        return true;
    for (unsigned i = 0; i < RECOVERY_LOAD_COUNT; i++) {
        step.overload.recovery_load = get_recovery_load(result, i);
        const struct limit_verdict *verdict = limit_request_step(pool, &step);
        /* If even a short overload does lasting harm, only a full one shows how much. */
        if (verdict && !verdict->has_passed && step.short_ns) {
            step.short_ns = 0;
            verdict = limit_request_step(pool, &step);
        }
        if (verdict == NULL) {
            /* The first load usually passes, so the others are prefetched only after it has
             * failed. */
            for (unsigned k = i + 1; i != 0 && k < RECOVERY_LOAD_COUNT; k++) {
                step.overload.recovery_load = get_recovery_load(result, k);
                limit_prefetch_step(pool, &step);
            }
            return false;
        }
        if (verdict->refused)
            return true;
        result->overload_ns = verdict->overload_ns;
        if (verdict->has_passed) {
            result->recovers_at = step.overload.recovery_load;
            result->recovers_after_ns = verdict->recovery_ns;
            result->recovers_easily = i == 0;
            break;
        }
    }
    result->recovery_tested = true;
    return true;
}

void limit_recovery_append(struct text *text, const struct limit_result *result,
                           enum language language)
{
    enum { RECOVERS, LOWER, NEVER };
    static const char *const templates[][LANGUAGES] = {
        [RECOVERS] =
            {"After a {3} s overload, cutting the load to {0}/s restores service within {2} s.",
             "{3}초간 과부하 후 요청을 초당 {0}건으로 낮추면 {2}초 안에 회복됩니다."},
        [LOWER] =
            {"After a {3} s overload, the system keeps failing at {0}/s and recovers only at "
             "{1}/s.",
             "{3}초간 과부하 후에는 초당 {0}건에서도 실패가 계속됩니다. 초당 {1}건까지 낮춰야 "
             "회복됩니다."},
        [NEVER] = {
            "After a {3} s overload, the system does not recover within 30 s, even at {1}/s.",
            "{3}초간 과부하 후에는 요청을 초당 {1}건까지 낮춰도 30초 안에 회복되지 않습니다."}};
    if (!result->recovery_tested)
        return;
    const uint64_t seconds = (result->recovers_after_ns + SECOND_NS - 1) / SECOND_NS;
    const uint64_t numbers[] = {
        limit_round_down(get_recovery_load(result, 0)),
        limit_round_down(result->recovers_at ? result->recovers_at
                                             : get_recovery_load(result, RECOVERY_LOAD_COUNT - 1)),
        seconds != 0 ? seconds : 1, result->overload_ns / SECOND_NS};
    char formatted[4][32];
    for (unsigned i = 0; i < 4; i++)
        text_add_grouped(&TEXT(formatted[i]), numbers[i]);
    TEXT_TEMPLATE(text,
                  templates[result->recovers_easily ? RECOVERS
                            : result->recovers_at   ? LOWER
                                                    : NEVER][language],
                  formatted[0], formatted[1], formatted[2], formatted[3]);
}
