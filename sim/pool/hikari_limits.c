/*
 * Validates HikariCP's time settings. For an unacceptable value, HikariCP logs a warning and uses
 * another one. Source: HikariConfig.validateNumerics of 6.3.3.
 */
#include "sim/pool/pool_state.h"

#define LIFETIME_MIN_MS       30000u
#define LIFETIME_DEFAULT_MS   1800000u
#define KEEPALIVE_MIN_MS      30000u
#define LEAK_THRESHOLD_MIN_MS 2000u
#define IDLE_TIMEOUT_MIN_MS   10000u
#define IDLE_DEFAULT_MS       600000u
#define IDLE_MARGIN_MS        1000u

struct validated_setting {
    uint64_t ms;
    const char *warning; /* NULL if the configured value is accepted. */
};

static struct validated_setting validate_max_lifetime(uint64_t ms)
{
    if (ms != 0 && ms < LIFETIME_MIN_MS)
        return (struct validated_setting){
            LIFETIME_DEFAULT_MS, "maxLifetime is less than 30000ms, setting to default 1800000ms."};
    return (struct validated_setting){ms, NULL};
}

static struct validated_setting validate_keepalive_time(uint64_t ms, uint64_t lifetime_ms)
{
    if (ms != 0 && ms < KEEPALIVE_MIN_MS)
        return (struct validated_setting){0, "keepaliveTime is less than 30000ms, disabling it."};
    if (lifetime_ms != 0 && ms >= lifetime_ms)
        return (struct validated_setting){
            0, "keepaliveTime is greater than or equal to maxLifetime, disabling it."};
    return (struct validated_setting){ms, NULL};
}

static struct validated_setting validate_leak_threshold(uint64_t ms, uint64_t lifetime_ms)
{
    if (ms != 0 && (ms < LEAK_THRESHOLD_MIN_MS || (lifetime_ms != 0 && ms > lifetime_ms)))
        return (struct validated_setting){0,
                                          "leakDetectionThreshold is less than 2000ms or more than "
                                          "maxLifetime, disabling it."};
    return (struct validated_setting){ms, NULL};
}

static struct validated_setting validate_idle_timeout(uint64_t ms, uint64_t lifetime_ms,
                                                      bool can_shrink)
{
    if (can_shrink && lifetime_ms != 0 && ms + IDLE_MARGIN_MS > lifetime_ms)
        return (struct validated_setting){
            0, "idleTimeout is close to or more than maxLifetime, disabling it."};
    if (can_shrink && ms != 0 && ms < IDLE_TIMEOUT_MIN_MS)
        return (struct validated_setting){
            IDLE_DEFAULT_MS, "idleTimeout is less than 10000ms, setting to default 600000ms."};
    if (!can_shrink && ms != 0 && ms != IDLE_DEFAULT_MS)
        return (struct validated_setting){
            ms, "idleTimeout has been set but has no effect because the pool "
                "is operating as a fixed size pool."};
    return (struct validated_setting){ms, NULL};
}

/* Stores the effective value and returns true if it has changed. A warning is logged only once
 * per change. */
static bool apply_validated_setting(struct world *world, uint32_t id, uint32_t pool,
                                    struct pool_limit *limit, struct validated_setting value,
                                    uint64_t configured_ms)
{
    bool changed = limit->ms != value.ms;
    if (value.warning != NULL && (changed || limit->configured_ms != configured_ms))
        pool_log_message(world, id, pool, SEVERITY_WARN, value.warning);
    *limit = (struct pool_limit){value.ms, configured_ms};
    return changed;
}

bool hikari_read_limits(struct world *world, uint32_t id, uint32_t pool)
{
    struct sql_pool *p = sql_pool_at(world, id, pool);
    uint64_t lifetime = pool_setting(world, id, POOL_MAX_LIFETIME);
    uint64_t keepalive = pool_setting(world, id, POOL_KEEPALIVE_TIME);
    uint64_t leak = pool_setting(world, id, POOL_LEAK_THRESHOLD);
    uint64_t idle = pool_setting(world, id, POOL_IDLE_TIMEOUT);
    bool can_shrink = pool_setting(world, id, POOL_MINIMUM_IDLE) < p->size;
    bool timers_changed = apply_validated_setting(world, id, pool, &p->max_lifetime,
                                                  validate_max_lifetime(lifetime), lifetime);
    if (apply_validated_setting(world, id, pool, &p->keepalive,
                                validate_keepalive_time(keepalive, p->max_lifetime.ms), keepalive))
        timers_changed = true;
    apply_validated_setting(world, id, pool, &p->leak_threshold,
                            validate_leak_threshold(leak, p->max_lifetime.ms), leak);
    apply_validated_setting(world, id, pool, &p->idle_timeout,
                            validate_idle_timeout(idle, p->max_lifetime.ms, can_shrink), idle);
    return timers_changed;
}
