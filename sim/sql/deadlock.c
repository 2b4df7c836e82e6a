/*
 * Detects deadlocks by searching for a cycle of sessions that wait for each other, and chooses the
 * victim.
 */
#include "sim/sql/lock_queue.h"

/* A session that is queued for PostgreSQL's tuple lock also waits for those ahead of it. */
static bool is_queued_behind(const struct lock_set *set, const struct locker *locker,
                             const struct locker *ahead)
{
    const struct claim *claim = claim_at(set, ahead->waiting_claim);
    return dialect_of(set) == SQL_POSTGRES && lock_is_for_writing(claim->mode) &&
           claim->step != ROW_FOLLOWED_UPDATE && locker->waiting_claim != 0 &&
           locker->wait_id > ahead->wait_id && !claim_at(set, locker->waiting_claim)->skips_queue &&
           claim_at(set, locker->waiting_claim)->object == claim->object;
}

/* Appends a session to the search if it waits too, and returns the search's last session. */
static struct locker *enqueue_waiter(const struct lock_set *set, struct locker *last, uint32_t from,
                                     uint32_t session)
{
    struct locker *found = locker_at(set, session);
    if (found->waiting_claim == 0 || found->search == set->locks->search_count)
        return last;
    /* MySQL's detector for named locks and InnoDB's for rows do not see each other's waits. */
    if (dialect_of(set) != SQL_POSTGRES &&
        claim_is_named(set, found->waiting_claim) !=
            claim_is_named(set, locker_at(set, from)->waiting_claim))
        return last;
    found->search = set->locks->search_count;
    found->predecessor = from;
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
    if (last->waiting_claim == 0 || (last->tables == 0 && last->rows == 0))
        return 0;
    uint32_t search = ++set->locks->search_count;
    last->predecessor = last->next_found = 0;
    for (uint32_t session = start; session != 0; session = locker_at(set, session)->next_found) {
        const struct claim *request = claim_at(set, locker_at(set, session)->waiting_claim);
        struct lock_object *object = lock_object_at(set, request->object);
        const uint32_t blocker =
            object->row != 0 && dialect_of(set) != SQL_POSTGRES ? innodb_blocker(set, request) : 0;
        if (blocker == start)
            return session;
        if (blocker != 0)
            last = enqueue_waiter(set, last, session, blocker);
        if (blocker != 0 || object->search == search)
            continue;
        const uint32_t modes = modes_awaited(set, request);
        /* `start` may hold this lock itself, and other waiters may wait for other holders. */
        if (session != start && (object->holders.modes & ~modes) == 0 && object->row != LOCK_GAPS)
            object->search = search;
        for (uint32_t c = object->holders.first; c != 0; c = claim_at(set, c)->next) {
            uint32_t holder = claim_at(set, c)->session;
            struct locker *found = locker_at(set, holder);
            if (!claim_blocks(claim_at(set, c), request, modes))
                continue;
            if (holder == start || is_queued_behind(set, found, locker_at(set, start)))
                return session;
            last = enqueue_waiter(set, last, session, holder);
        }
    }
    return 0;
}

/* InnoDB rolls back the lightest transaction. In a tie, the victim is the one that waited last. */
uint32_t deadlock_choose_victim(const struct lock_set *set, uint32_t start, uint32_t end)
{
    uint32_t victim = start;
    if (claim_is_named(set, locker_at(set, start)->waiting_claim))
        return start; /* All waits for named locks have the same weight. */
    for (uint32_t session = end; session != 0; session = locker_at(set, session)->predecessor) {
        const uint64_t weight = locker_weight(set, session),
                       min_weight = locker_weight(set, victim);
        if (weight < min_weight ||
            (weight == min_weight && locker_at(set, session)->structures != 0 &&
             locker_at(set, session)->wait_id > locker_at(set, victim)->wait_id))
            victim = session;
    }
    return victim;
}
