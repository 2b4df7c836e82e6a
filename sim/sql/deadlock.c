/*
 * Detects deadlocks by searching for a cycle of sessions that wait for each other, and chooses the
 * victim.
 */
#include "sim/sql/lock_queue.h"

/* A session that is queued for PostgreSQL's tuple lock also waits for those ahead of it. */
static bool is_queued_behind(const struct lock_set *set, const struct locker *locker,
                             const struct locker *ahead)
{
    const struct claim *claim = claim_at(set, ahead->wanted);
    return dialect_of(set) == SQL_POSTGRES && lock_is_for_writing(claim->mode) &&
           claim->step != ROW_FOLLOWS && locker->wanted != 0 && locker->turn > ahead->turn &&
           !claim_at(set, locker->wanted)->passes &&
           claim_at(set, locker->wanted)->thing == claim->thing;
}

/* Appends a session to the search if it waits too, and returns the search's last session. */
static struct locker *search_add(const struct lock_set *set, struct locker *last, uint32_t from,
                                 uint32_t session)
{
    struct locker *found = locker_at(set, session);
    if (found->wanted == 0 || found->search == set->locks->search)
        return last;
    /* MySQL's detector for named locks and InnoDB's for rows do not see each other's waits. */
    if (dialect_of(set) != SQL_POSTGRES &&
        claim_is_named(set, found->wanted) != claim_is_named(set, locker_at(set, from)->wanted))
        return last;
    found->search = set->locks->search;
    found->from = from;
    found->next_found = 0;
    last->next_found = session;
    return found;
}

/* A session in a lock queue ultimately waits for the lock's holders. Follows those edges from
 * `start`, breadth first. Returns the session that closes the cycle by waiting for `start`, or 0
 * if there is no cycle. The `predecessor` links lead from that session back to `start`. */
uint32_t deadlock_find_cycle(const struct lock_set *set, uint32_t start)
{
    struct locker *last = locker_at(set, start);
    if (last->wanted == 0 || (last->tables == 0 && last->rows == 0))
        return 0;
    uint32_t search = ++set->locks->search;
    last->from = last->next_found = 0;
    for (uint32_t session = start; session != 0; session = locker_at(set, session)->next_found) {
        const struct claim *wanted = claim_at(set, locker_at(set, session)->wanted);
        struct lock_object *thing = lock_object_at(set, wanted->thing);
        const uint32_t blocker =
            thing->row != 0 && dialect_of(set) != SQL_POSTGRES ? innodb_blocker(set, wanted) : 0;
        if (blocker == start)
            return session;
        if (blocker != 0)
            last = search_add(set, last, session, blocker);
        if (blocker != 0 || thing->search == search)
            continue;
        const uint32_t modes = modes_awaited(set, wanted);
        /* `start` may hold this lock itself, and other waiters may wait for other holders. */
        if (session != start && (thing->holders.modes & ~modes) == 0 && thing->row != LOCK_GAPS)
            thing->search = search;
        for (uint32_t c = thing->holders.first; c != 0; c = claim_at(set, c)->next) {
            uint32_t holder = claim_at(set, c)->session;
            struct locker *found = locker_at(set, holder);
            if (!claim_blocks(claim_at(set, c), wanted, modes))
                continue;
            if (holder == start || is_queued_behind(set, found, locker_at(set, start)))
                return session;
            last = search_add(set, last, session, holder);
        }
    }
    return 0;
}

/* InnoDB rolls back the lightest transaction. In a tie, the victim is the one that waited last. */
uint32_t deadlock_choose_victim(const struct lock_set *set, uint32_t start, uint32_t end)
{
    uint32_t victim = start;
    if (claim_is_named(set, locker_at(set, start)->wanted))
        return start; /* All waits for named locks have the same weight. */
    for (uint32_t session = end; session != 0; session = locker_at(set, session)->from) {
        const uint64_t weight = locker_weight(set, session), min = locker_weight(set, victim);
        if (weight < min || (weight == min && locker_at(set, session)->structures != 0 &&
                             locker_at(set, session)->turn > locker_at(set, victim)->turn))
            victim = session;
    }
    return victim;
}
