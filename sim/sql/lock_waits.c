/* See lock_waits.h. */
#include "sim/sql/lock_waits.h"

#include "sim/sql/lock_queue.h"

uint32_t lock_waits_blocker(const struct world *world, uint32_t id, uint32_t session)
{
    const struct lock_set set = lock_set_of(world, id);
    const struct locker *locker = locker_at(&set, session);
    if (locker == NULL || locker->waiting_claim == 0)
        return 0;

    uint32_t blocker = innodb_blocker(&set, claim_at(&set, locker->waiting_claim));
    if (blocker == 0)
        lock_blockers(&set, session, &blocker, 1);
    return blocker;
}

struct lock_waits_summary {
    uint32_t count, oldest_session;
    uint64_t oldest_since_ns;
};

static struct lock_waits_summary lock_waits_summarize(const struct world *world, uint32_t id)
{
    struct lock_waits_summary summary = {.oldest_since_ns = world->now_ns};
    struct lock_claim wait;
    for (uint32_t session = 1; session <= sql_of(world, id)->sessions.used; session++) {
        if (!locks_wait_of(world, id, session, &wait))
            continue;
        if (summary.count++ == 0 || wait.since_ns < summary.oldest_since_ns) {
            summary.oldest_session = session;
            summary.oldest_since_ns = wait.since_ns;
        }
    }
    return summary;
}

uint32_t lock_waits_count(const struct world *world, uint32_t id)
{
    return lock_waits_summarize(world, id).count;
}

uint64_t lock_waits_longest_ns(const struct world *world, uint32_t id)
{
    return world->now_ns - lock_waits_summarize(world, id).oldest_since_ns;
}

uint32_t lock_waits_main_blocker(const struct world *world, uint32_t id)
{
    const struct lock_waits_summary summary = lock_waits_summarize(world, id);
    if (summary.count == 0)
        return 0;

    /* The count bounds the walk, because an undetected deadlock is a cycle. */
    uint32_t session = summary.oldest_session;
    for (uint32_t i = 0; i < summary.count && lock_waits_blocker(world, id, session) != 0; i++)
        session = lock_waits_blocker(world, id, session);
    return sql_session(world, sql_of(world, id), session)->pid;
}
