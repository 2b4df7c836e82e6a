/* Asking for a lock, waiting for it, giving up, and the search for deadlocks. */
#include "sim/sql/lock_queue.h"

#define EVENT_LOOK 0u /* else an event carries an enum lock_end */

static event_id event_after(const struct lock_set *set, uint32_t session, uint64_t delay_ns,
                            uint32_t what)
{
    struct payload payload = {.u64 = {locker_at(set, session)->turn, session, what}};
    return world_after(set->world, delay_ns, set->id, LOCKS_EVENT, &payload);
}

static void events_cancel(const struct lock_set *set, struct locker *locker)
{
    if (locker->end != 0)
        world_cancel(set->world, locker->end);
    if (locker->look != 0)
        world_cancel(set->world, locker->look);
    locker->end = locker->look = locker->turn = 0;
}

static void hold(const struct lock_set *set, uint32_t claim)
{
    struct claim *entry = claim_at(set, claim);
    struct locker *locker = locker_at(set, entry->session);
    uint32_t *held = entry->mode == LOCK_ROW ? &locker->rows : &locker->tables;
    claim_insert(set, &thing_at(set, entry->thing)->holders, claim, 0);
    entry->since_ns = set->world->now_ns;
    entry->next_held = *held;
    *held = claim;
    locker->row_count += entry->mode == LOCK_ROW;
}

static void line_leave(const struct lock_set *set, uint32_t claim)
{
    const struct claim *entry = claim_at(set, claim);
    struct locker *locker = locker_at(set, entry->session);
    claim_remove(set, &thing_at(set, entry->thing)->waiters, claim);
    thing_at(set, entry->thing)->unshared -= !claim_is_shared(entry);
    events_cancel(set, locker);
    locker->wanted = 0;
    set->locks->waiting--;
    if (entry->mode == LOCK_ROW) {
        set->locks->row_waiting--;
        set->locks->row_wait_ns += set->world->now_ns - entry->since_ns;
    }
}

static void end_tell(const struct lock_set *set, uint32_t session, enum lock_end end)
{
    locker_at(set, session)->turn = ++set->locks->turns;
    locker_at(set, session)->end = event_after(set, session, 0, end);
}

static void grant(const struct lock_set *set, uint32_t claim)
{
    line_leave(set, claim);
    hold(set, claim);
    end_tell(set, claim_at(set, claim)->session, LOCK_GRANTED);
}

/* A claim was taken off its list.  The line moves up to the first who cannot have the lock. */
static void claim_drop(const struct lock_set *set, uint32_t claim)
{
    uint32_t thing = claim_at(set, claim)->thing;
    const struct lock_thing *entry = thing_at(set, thing);
    rows_give(set->region, &set->locks->claims, sizeof(struct claim), claim);
    while (entry->waiters.first != 0 && claim_fits(set, entry->waiters.first))
        grant(set, entry->waiters.first);
    if (entry->holders.first == 0)
        thing_drop(set, thing);
}

static void give_up(const struct lock_set *set, struct locker *locker)
{
    uint32_t claim = locker->wanted;
    events_cancel(set, locker);
    if (claim == 0)
        return;
    line_leave(set, claim);
    claim_drop(set, claim);
}

/* Whoever stands in a line waits, in the end, for those who have the lock.  Goes that way from
 * `start`; returns who waits for `start` in a circle, from where `from` leads back.  0: none. */
static uint32_t circle_find(const struct lock_set *set, uint32_t start)
{
    struct locker *last = locker_at(set, start);
    if (last->wanted == 0 || (last->tables == 0 && last->rows == 0))
        return 0;
    uint32_t search = ++set->locks->search;
    last->from = last->next_found = 0;
    for (uint32_t session = start; session != 0; session = locker_at(set, session)->next_found) {
        struct lock_thing *thing =
            thing_at(set, claim_at(set, locker_at(set, session)->wanted)->thing);
        if (thing->search == search)
            continue;
        thing->search = search;
        for (uint32_t c = thing->holders.first; c != 0; c = claim_at(set, c)->next) {
            uint32_t holder = claim_at(set, c)->session;
            struct locker *found = locker_at(set, holder);
            if (holder == start)
                return session;
            if (found->wanted == 0 || found->search == search)
                continue;
            found->search = search;
            found->from = session;
            found->next_found = 0;
            last->next_found = holder;
            last = found;
        }
    }
    return 0;
}

/* InnoDB undoes who changed the fewest rows; of equals, who closed the circle. */
static uint32_t lightest(const struct lock_set *set, uint32_t start, uint32_t end)
{
    uint32_t victim = start;
    for (uint32_t session = end; session != 0; session = locker_at(set, session)->from)
        if (locker_at(set, session)->row_count < locker_at(set, victim)->row_count)
            victim = session;
    return victim;
}

/* PostgreSQL lets somebody pass who only waits for a turn, when that opens the circle. */
static bool let_pass(const struct lock_set *set, uint32_t end)
{
    for (uint32_t session = end; session != 0; session = locker_at(set, session)->from)
        if (claim_fits(set, locker_at(set, session)->wanted)) {
            grant(set, locker_at(set, session)->wanted);
            return true;
        }
    return false;
}

static void circles_break(const struct lock_set *set, uint32_t start, bool innodb)
{
    for (uint32_t end; (end = circle_find(set, start)) != 0;) {
        if (!innodb && let_pass(set, end))
            continue;
        uint32_t victim = innodb ? lightest(set, start, end) : start;
        give_up(set, locker_at(set, victim));
        end_tell(set, victim, LOCK_DEADLOCK);
    }
}

/* PostgreSQL serves in the order of coming.  In MySQL who wants a table alone goes before
 * all who would share it. */
static uint32_t place_in_line(const struct lock_set *set, const struct claim *claim, bool innodb)
{
    if (!innodb || claim->mode != LOCK_EXCLUSIVE)
        return 0;
    uint32_t before = thing_at(set, claim->thing)->waiters.first;
    while (before != 0 && !claim_is_shared(claim_at(set, before)))
        before = claim_at(set, before)->next;
    return before;
}

static void line_join(const struct lock_set *set, uint32_t claim)
{
    const struct sql_settings *rules = &sql_of(set->world, set->id)->set;
    bool innodb = sql_dialect_of(set->world, set->id) != SQL_POSTGRES;
    const struct claim *entry = claim_at(set, claim);
    uint32_t session = entry->session;
    struct locker *locker = locker_at(set, session);
    bool row = entry->mode == LOCK_ROW;
    uint64_t timeout_ns = row ? rules->row_lock_timeout_ns : rules->lock_timeout_ns;
    claim_insert(set, &thing_at(set, entry->thing)->waiters, claim,
                 place_in_line(set, entry, innodb));
    thing_at(set, entry->thing)->unshared += !claim_is_shared(entry);
    locker->wanted = claim;
    locker->turn = ++set->locks->turns;
    set->locks->waiting++;
    set->locks->row_waiting += row;
    set->locks->row_waits += row;
    if (locker->timeout_ns != 0)
        timeout_ns = locker->timeout_ns;
    if (timeout_ns != 0)
        locker->end = event_after(set, session, timeout_ns, LOCK_TIMED_OUT);
    if (!innodb)
        locker->look = event_after(set, session, rules->deadlock_timeout_ns, EVENT_LOOK);
    else if (rules->deadlock_detect != 0 || !row)
        circles_break(set, session, true);
}

static bool has_already(const struct lock_set *set, uint32_t session, uint32_t thing,
                        enum lock_mode mode)
{
    if (mode == LOCK_ROW) {
        uint32_t holder = thing_at(set, thing)->holders.first;
        return holder != 0 && claim_at(set, holder)->session == session;
    }
    for (uint32_t c = locker_at(set, session)->tables; c != 0; c = claim_at(set, c)->next_held) {
        struct claim *held = claim_at(set, c);
        if (held->thing != thing || (mode == LOCK_EXCLUSIVE && claim_is_shared(held)))
            continue;
        held->mode = mode > held->mode ? mode : held->mode;
        return true;
    }
    return false;
}

static bool ask(const struct lock_set *set, uint32_t session, uint32_t table, uint64_t key,
                enum lock_mode mode)
{
    uint32_t thing = locker_need(set, session) != NULL ? thing_need(set, table, key) : 0;
    if (thing == 0)
        return false;
    if (has_already(set, session, thing, mode))
        return true;
    uint32_t claim = rows_take(set->region, &set->locks->claims, sizeof(struct claim));
    if (claim == 0)
        return false;
    *claim_at(set, claim) = (struct claim){
        .thing = thing, .session = session, .mode = mode, .since_ns = set->world->now_ns};
    if (thing_at(set, thing)->waiters.first != 0 || !claim_fits(set, claim)) {
        line_join(set, claim);
        return false;
    }
    hold(set, claim);
    return true;
}

bool lock_table(struct world *world, uint32_t id, uint32_t session, uint32_t table,
                enum lock_mode mode)
{
    struct lock_set set = lock_set_of(world, id);
    return ask(&set, session, table, WHOLE_TABLE, mode);
}

bool lock_row(struct world *world, uint32_t id, uint32_t session, uint32_t table, uint64_t key)
{
    struct lock_set set = lock_set_of(world, id);
    return ask(&set, session, table, key, LOCK_ROW);
}

void locks_set_timeout(struct world *world, uint32_t id, uint32_t session, uint64_t timeout_ns)
{
    struct lock_set set = lock_set_of(world, id);
    struct locker *locker = locker_need(&set, session);
    if (locker != NULL)
        locker->timeout_ns = timeout_ns;
}

enum lock_end locks_event(struct world *world, uint32_t id, const struct event *event,
                          uint32_t *session)
{
    struct lock_set set = lock_set_of(world, id);
    uint64_t what = event->payload.u64[2];
    *session = (uint32_t)event->payload.u64[1];
    struct locker *locker = locker_at(&set, *session);
    if (locker == NULL || locker->turn != event->payload.u64[0])
        return 0;
    if (what == EVENT_LOOK) {
        locker->look = 0;
        circles_break(&set, *session, false);
        return 0;
    }
    locker->end = 0;
    give_up(&set, locker);
    set.locks->timeouts += what == LOCK_TIMED_OUT;
    set.locks->deadlocks += what == LOCK_DEADLOCK;
    return (enum lock_end)what;
}

void locks_give_up(struct world *world, uint32_t id, uint32_t session)
{
    struct lock_set set = lock_set_of(world, id);
    if (locker_at(&set, session) != NULL)
        give_up(&set, locker_at(&set, session));
}

static void held_release(const struct lock_set *set, uint32_t claim)
{
    for (uint32_t next; claim != 0; claim = next) {
        next = claim_at(set, claim)->next_held;
        claim_remove(set, &thing_at(set, claim_at(set, claim)->thing)->holders, claim);
        claim_drop(set, claim);
    }
}

void locks_release(struct world *world, uint32_t id, uint32_t session)
{
    struct lock_set set = lock_set_of(world, id);
    struct locker *locker = locker_at(&set, session);
    if (locker == NULL)
        return;
    give_up(&set, locker);
    held_release(&set, locker->rows);
    held_release(&set, locker->tables);
    *locker = (struct locker){0};
}

void locks_clear(struct world *world, uint32_t id)
{
    struct lock_set set = lock_set_of(world, id);
    for (uint32_t session = 0; session < set.locks->lockers.count; session++)
        events_cancel(&set, locker_at(&set, session));
    vector_clear(set.region, &set.locks->lockers);
    things_clear(&set);
    set.locks->waiting = set.locks->row_waiting = 0;
}

bool locks_wait_of(const struct world *world, uint32_t id, uint32_t session,
                   struct lock_claim *claim)
{
    struct lock_set set = lock_set_of(world, id);
    const struct locker *locker = locker_at(&set, session);
    if (locker == NULL || locker->wanted == 0)
        return false;
    const struct claim *wanted = claim_at(&set, locker->wanted);
    const struct lock_thing *thing = thing_at(&set, wanted->thing);
    *claim = (struct lock_claim){.session = session,
                                 .table = thing->table,
                                 .key = thing->key,
                                 .mode = (enum lock_mode)wanted->mode,
                                 .since_ns = wanted->since_ns};
    return true;
}
