/* InnoDB's bookkeeping of row locks: implicit locks, weights, and the order of waiters. */
#include "sim/sql/lock_queue.h"
#include "sim/sql/query.h"

void convert_scan_locks(const struct lock_set *set, const struct lock_target *target)
{
    const uint32_t scans = lock_object_find(set, target->table, 0, LOCK_ALL_ROWS);
    for (uint32_t c = scans != 0 ? lock_object_at(set, scans)->holders.first : 0; c != 0;
         c = claim_at(set, c)->next) {
        struct claim row = *claim_at(set, c);
        if (target->position > row.last)
            continue;
        row.object = lock_object_ensure(set, target->table, (uint64_t)target->key, target->row);
        row.mode = row.mode == LOCK_SCAN_SHARED ? LOCK_SHARED : LOCK_ROW;
        row.kind = LOCK_CONVERTED;
        row.key = row.last = row.reported_key = target->key;
        /* The lock does not fit if SKIP LOCKED made the scan pass over this row. */
        if (row.object == 0 || !claim_is_compatible(set, &row) ||
            (modes_held(set, row.session, row.object) &
             (MODE_BIT(row.mode) | MODE_BIT(LOCK_ROW))) != 0)
            continue;
        const uint32_t claim = rows_take(set->region, &set->locks->claims, sizeof row);
        if (claim == 0)
            return;
        *claim_at(set, claim) = row;
        claim_hold(set, claim);
    }
}

/* --- Weights ---------------------------------------------------------------------------------- */

enum { INTENTION = LOCK_SECONDARY + 1 }; /* The intention lock on the table is one more kind. */

static bool structure_exists(const struct locker *locker, uint32_t table, unsigned kind,
                             bool exclusive)
{
    return (locker->kinds[table / 4 % 2] >> (table % 4 * 16 + kind * 2 + exclusive) & 1) != 0;
}

static void structure_ensure(struct locker *locker, uint32_t table, unsigned kind, bool exclusive)
{
    locker->structures += !structure_exists(locker, table, kind, exclusive);
    locker->kinds[table / 4 % 2] |= 1ull << (table % 4 * 16 + kind * 2 + exclusive);
}

void count_lock_structures(const struct lock_set *set, const struct lock_target *target,
                           const struct claim *claim, enum claim_state state)
{
    struct locker *locker = locker_at(set, claim->session);
    const bool is_row = target->row < LOCK_VALUE;
    unsigned kind = target->kind;
    const struct message *statement =
        &sql_session(set->world, sql_of(set->world, set->id), claim->session)->statement;
    const bool writes = statement->type != SQL_SELECT && statement->sql.table == target->table;
    if (!structure_exists(locker, target->table, INTENTION, true))
        structure_ensure(locker, target->table, INTENTION, target->exclusive || writes);
    const uint32_t first =
        is_row && claim->object != 0 ? lock_object_at(set, claim->object)->holders.first : 0;
    struct claim *holder = first != 0 ? claim_at(set, first) : NULL;
    if (holder != NULL && holder->kind == LOCK_IMPLICIT && state == CLAIM_BLOCKED) {
        holder->kind = LOCK_RECORD;
        structure_ensure(locker_at(set, holder->session), target->table, LOCK_RECORD, true);
    }
    if (state == CLAIM_HELD && holder != NULL) { /* At most the gap before the row is missing. */
        const bool has_gap = holder->kind == LOCK_NEXT_KEY || holder->kind == LOCK_CONVERTED;
        kind = kind == LOCK_NEXT_KEY && !has_gap ? LOCK_GAP_ONLY : LOCK_IMPLICIT;
    }
    if (state == CLAIM_HELD && kind < LOCK_IMPLICIT && !target->exclusive &&
        structure_exists(locker, target->table, kind, true))
        return; /* The exclusive lock on this gap covers the shared one. */
    if (claim->mode == LOCK_INSERT || kind >= LOCK_IMPLICIT) {
        locker->structures += state == CLAIM_BLOCKED;
        return;
    }
    /* A lock that waits always gets a structure of its own. */
    locker->structures +=
        state == CLAIM_BLOCKED && structure_exists(locker, target->table, kind, target->exclusive);
    structure_ensure(locker, target->table, kind, target->exclusive);
}

void count_second_index_structure(const struct lock_set *set, uint32_t session, uint32_t table,
                                  bool exclusive)
{
    struct locker *locker = locker_at(set, session);
    if (!structure_exists(locker, table, LOCK_SECONDARY, true))
        structure_ensure(locker, table, LOCK_SECONDARY, exclusive);
}

/* Implicit tables have only exclusive row locks, each of which represents one change. */
uint64_t locker_weight(const struct lock_set *set, uint32_t session)
{
    const struct locker *locker = locker_at(set, session);
    return locker->structures == 0
               ? locker->row_count
               : locker->structures + query_undo_count(set->world, set->id, session);
}

/* --- Waiters ---------------------------------------------------------------------------------- */

/* A wait is attributed to the newest conflicting holder, or else to the oldest conflicting
 * waiter. */
uint32_t innodb_blocker(const struct lock_set *set, const struct claim *request)
{
    const struct lock_object *object = lock_object_at(set, request->object);
    const uint32_t conflicts = lock_conflicts[request->mode];
    uint32_t blocker = 0;
    for (uint32_t c = object->holders.first; c != 0; c = claim_at(set, c)->next) {
        const struct claim *holder = claim_at(set, c);
        if (claim_blocks(holder, request, conflicts) &&
            (blocker == 0 || holder->since_ns <= request->since_ns))
            blocker = holder->session;
    }
    for (uint32_t c = object->waiters.first; blocker == 0 && claim_at(set, c) != request;
         c = claim_at(set, c)->next)
        if (claim_blocks(claim_at(set, c), request, conflicts))
            blocker = claim_at(set, c)->session;
    return blocker;
}

/* Counts a waiter and every session that it blocks, directly or indirectly. With n waiters, a
 * session that has seen more than 2n later waits begin counts n times, so that it cannot starve. */
static uint64_t schedule_weight(const struct lock_set *set, uint32_t start)
{
    const uint64_t waiting = set->locks->row_waiting;
    struct locker *last = locker_at(set, start);
    uint64_t weight = 0;
    last->next_found = 0;
    for (uint32_t session = start; session != 0; session = locker_at(set, session)->next_found) {
        const struct locker *locker = locker_at(set, session);
        weight += locker->row_waits_at_start + 2 * waiting < set->locks->row_waits ? waiting : 1;
        for (uint32_t claim_index = locker->rows; claim_index != 0;
             claim_index = claim_at(set, claim_index)->next_held) {
            const struct lock_object *row = lock_object_at(set, claim_at(set, claim_index)->object);
            /* Other locks can be shared. */
            uint32_t claim = row->row == 0 ? row->waiters.first : 0;
            for (; claim != 0; claim = claim_at(set, claim)->next) {
                last->next_found = claim_at(set, claim)->session;
                last = locker_at(set, last->next_found);
                last->next_found = 0;
            }
        }
    }
    return weight;
}

/* This is contention-aware transaction scheduling (CATS). Ties go to the oldest waiter. */
uint32_t row_heaviest_waiter(const struct lock_set *set, uint32_t object)
{
    uint32_t best = 0;
    uint64_t max_weight = 0;
    for (uint32_t c = lock_object_at(set, object)->waiters.first; c != 0;
         c = claim_at(set, c)->next) {
        if (best != 0 && set->locks->row_waiting == lock_object_at(set, object)->waiters.count)
            break; /* All waiters are waiting for this row, so none can outweigh the oldest. */
        const uint64_t weight = schedule_weight(set, claim_at(set, c)->session);
        best = weight > max_weight ? c : best;
        max_weight = weight > max_weight ? weight : max_weight;
    }
    return best;
}
