/* Builds the view of a table's or row's lock queue for the screens. */
#include "sim/sql/lock_view.h"

#include "sim/sql/lock_queue.h"
#include "sim/sql/named_locks.h"
#include "sim/sql/sql.h"

static enum lock_activity lock_activity_of(const struct sql_session *session,
                                           const struct claim *claim)
{
    if (session->dumps != 0)
        return LOCK_DOING_DUMP;
    if (claim->mode == LOCK_EXCLUSIVE || session->statement.type == SQL_ALTER)
        return session->statement.type == SQL_ALTER  ? LOCK_DOING_ALTER
               : session->statement.type == SQL_DROP ? LOCK_DOING_DROP
                                                     : LOCK_DOING_LOCK;
    if (session->peer == 0)
        return LOCK_DOING_LONG_TRANSACTION;
    return claim->mode == LOCK_READ || claim->mode == LOCK_SHARED || claim->mode == LOCK_SCAN_SHARED
               ? LOCK_DOING_SELECT
               : LOCK_DOING_WRITE;
}

/* An ALTER that has or wants the exclusive lock is listed once, under that lock. */
static bool is_upgraded(const struct lock_set *set, uint32_t claim)
{
    const struct claim *entry = claim_at(set, claim);
    const struct locker *locker = locker_at(set, entry->session);
    return (entry->mode == LOCK_UPGRADABLE || entry->mode == LOCK_NO_WRITE) &&
           (locker->wanted != 0 ? locker->wanted : locker->tables) != claim;
}

/* Fills in at most `capacity` parties, and returns their total number. */
static uint32_t parties_read(const struct lock_set *set, uint32_t claim, struct lock_party *parties,
                             uint32_t room)
{
    const struct sql *db = sql_of(set->world, set->id);
    uint32_t count = 0;
    for (; claim != 0; claim = claim_at(set, claim)->next) {
        if (is_upgraded(set, claim) || count++ >= room)
            continue;
        const struct claim *entry = claim_at(set, claim);
        const struct sql_session *session = sql_session(set->world, db, entry->session);
        uint32_t blocker = 0;
        if (locker_at(set, entry->session)->wanted == claim)
            lock_blockers(set, entry->session, &blocker, 1);
        parties[count - 1] = (struct lock_party){
            .pid = session->pid,
            .waits_for = blocker != 0 ? sql_session(set->world, db, blocker)->pid : 0,
            .doing = lock_activity_of(session, entry),
            .exclusive = entry->mode == LOCK_EXCLUSIVE || lock_is_for_writing(entry->mode),
            .since_ns = entry->since_ns,
            .work_ns = session->statement.type == SQL_ALTER ? session->statement.sql.time_ns : 0};
    }
    return count;
}

static bool is_before(const struct lock_set *set, const struct lock_object *a,
                      const struct lock_object *b)
{
    if (a->waiters.count != b->waiters.count)
        return a->waiters.count > b->waiters.count;
    if ((a->key == WHOLE_TABLE) != (b->key == WHOLE_TABLE))
        return a->key == WHOLE_TABLE;
    return claim_at(set, a->holders.first)->since_ns < claim_at(set, b->holders.first)->since_ns;
}

bool lock_view_longest_queue(const struct world *world, uint32_t id,
                             struct lock_queue_snapshot *queue)
{
    const struct lock_object *best = NULL;
    memset(queue, 0, sizeof *queue);
    if (!sql_is_database(component_at(world, id)->kind))
        return false;
    const struct lock_set set = lock_set_of(world, id);
    for (uint32_t row = 1; row <= set.locks->things.used; row++) {
        const struct lock_object *thing = lock_object_at(&set, row);
        if (thing->holders.first != 0 && (best == NULL || is_before(&set, thing, best)))
            best = thing;
    }
    if (best == NULL)
        return false;
    const bool is_named = (best->table & LOCK_NAMED) != 0;
    if (is_named)
        named_lock_append_name(&TEXT(queue->table), world, best->table, best->key);
    else
        text_add(&TEXT(queue->table), sql_table_name(world, best->table));
    queue->is_row =
        best->row != 0 ? best->row != LOCK_ALL_ROWS : best->key != WHOLE_TABLE && !is_named;
    queue->key = queue->is_row ? best->key : 0;
    if (best->row >= LOCK_VALUE_GAPS && best->waiters.first != 0)
        queue->key = (uint64_t)claim_at(&set, best->waiters.first)->shown_key;
    queue->holders = parties_read(&set, best->holders.first, queue->holder, LOCK_VIEW_HOLDERS);
    queue->waiters = parties_read(&set, best->waiters.first, queue->waiter, LOCK_VIEW_WAITERS);
    return true;
}
