/* Implements lock requests, waits, timeouts and deadlock resolution. */
#include "sim/sql/lock_queue.h"
#include "sim/sql/query.h"

#define EVENT_DEADLOCK_CHECK 0u /* Other events carry an enum lock_result. */

static event_id schedule_lock_event(const struct lock_set *set, uint32_t session, uint64_t delay_ns,
                                    uint32_t type)
{
    struct payload payload = {.u64 = {locker_at(set, session)->wait_id, session, type}};
    return world_after(set->world, delay_ns, set->id, LOCKS_EVENT, &payload);
}

static void cancel_lock_events(const struct lock_set *set, struct locker *locker)
{
    world_cancel(set->world, locker->end_event);
    world_cancel(set->world, locker->deadlock_check);
    locker->end_event = locker->deadlock_check = locker->wait_id = 0;
}

/* Returns the modes of pending requests that have priority over a request in this mode. */
static uint32_t higher_priority_modes(const struct lock_set *set, unsigned mode)
{
    if (mode == LOCK_ROW || dialect_of(set) == SQL_POSTGRES)
        return lock_conflicts[mode];
    return (mode != LOCK_EXCLUSIVE ? MODE_BIT(LOCK_EXCLUSIVE) : 0) |
           (mode == LOCK_WRITE ? MODE_BIT(LOCK_NO_WRITE) : 0) |
           (mode == LOCK_READ_ONLY ? MODE_BIT(LOCK_WRITE) : 0);
}

/* Returns the duration of a wait's timer, EVENT_DEADLOCK_CHECK or LOCK_TIMED_OUT, or 0 if the
 * wait has no such timer. */
static uint64_t timer_ns(const struct lock_set *set, const struct locker *locker, uint64_t type)
{
    const struct sql_settings *settings = &sql_of(set->world, set->id)->settings;
    if (type == EVENT_DEADLOCK_CHECK)
        return settings->deadlock_timeout_ns;
    if (locker->timeout_ns != 0)
        return locker->timeout_ns != TIME_NEVER ? locker->timeout_ns : 0;
    return lock_is_on_rows(claim_at(set, locker->waiting_claim)->mode)
               ? settings->row_lock_timeout_ns
               : settings->lock_timeout_ns;
}

/* Starts a wait's timers. A timer that is already pending fires early and is postponed then, which
 * is cheaper than moving the timers of all waiters whenever a hot row changes hands. */
static void start_wait_timers(const struct lock_set *set, uint32_t session)
{
    struct locker *locker = locker_at(set, session);
    locker->timers_start_ns = set->world->now_ns;
    if (locker->end_event == 0 && timer_ns(set, locker, LOCK_TIMED_OUT) != 0)
        locker->end_event = schedule_lock_event(set, session, timer_ns(set, locker, LOCK_TIMED_OUT),
                                                LOCK_TIMED_OUT);
    if (locker->deadlock_check == 0 && timer_ns(set, locker, EVENT_DEADLOCK_CHECK) != 0)
        locker->deadlock_check = schedule_lock_event(
            set, session, timer_ns(set, locker, EVENT_DEADLOCK_CHECK), EVENT_DEADLOCK_CHECK);
}

static bool postpone_timer(const struct lock_set *set, uint32_t session, uint64_t type)
{
    struct locker *locker = locker_at(set, session);
    const uint64_t due_ns = locker->timers_start_ns + timer_ns(set, locker, type);
    if (locker->timers_start_ns == claim_at(set, locker->waiting_claim)->since_ns ||
        due_ns <= set->world->now_ns)
        return false;
    *(type == EVENT_DEADLOCK_CHECK ? &locker->deadlock_check : &locker->end_event) =
        schedule_lock_event(set, session, due_ns - set->world->now_ns, (uint32_t)type);
    return true;
}

static void lock_wait_end(const struct lock_set *set, uint32_t claim)
{
    const struct claim *entry = claim_at(set, claim);
    struct locker *locker = locker_at(set, entry->session);
    claim_remove(set, &lock_object_at(set, entry->object)->waiters, claim);
    cancel_lock_events(set, locker);
    locker->waiting_claim = 0;
    set->locks->waiting--;
    if (lock_is_on_rows(entry->mode)) {
        set->locks->row_waiting--;
        set->locks->row_wait_ns += set->world->now_ns - entry->since_ns;
    }
}

static void post_lock_wait_result(const struct lock_set *set, uint32_t session,
                                  enum lock_result result)
{
    locker_at(set, session)->wait_id = ++set->locks->last_wait_id;
    locker_at(set, session)->end_event = schedule_lock_event(set, session, 0, result);
}

static void grant(const struct lock_set *set, uint32_t claim)
{
    lock_wait_end(set, claim);
    claim_hold(set, claim);
    post_lock_wait_result(set, claim_at(set, claim)->session, LOCK_GRANTED);
}

static void grant_table_waiters(const struct lock_set *set, const struct lock_object *table)
{
    uint32_t ahead = 0;
    for (uint32_t claim = table->waiters.first, next; claim != 0; claim = next) {
        const unsigned mode = claim_at(set, claim)->mode;
        const uint32_t pending = dialect_of(set) == SQL_POSTGRES ? ahead : table->waiters.modes;
        next = claim_at(set, claim)->next;
        if (mode != LOCK_EXCLUSIVE && (ahead & MODE_BIT(LOCK_EXCLUSIVE)) != 0)
            return;
        if ((pending & higher_priority_modes(set, mode)) == 0 &&
            claim_is_compatible(set, claim_at(set, claim)))
            grant(set, claim);
        else
            ahead |= MODE_BIT(mode);
    }
}

/* In PostgreSQL, every session that waited for the previous holder begins a new wait for the
 * next one, and so does the session that gets the tuple lock. A commit empties the queue for
 * that lock. */
static void advance_postgres_row_waiters(const struct lock_set *set, const struct lock_object *row,
                                         bool holder_changed, bool committed)
{
    for (uint32_t claim = row->waiters.first; claim != 0; claim = claim_at(set, claim)->next) {
        struct claim *entry = claim_at(set, claim);
        struct locker *locker = locker_at(set, entry->session);
        if (holder_changed || entry->step == ROW_QUEUED)
            locker->timers_start_ns = set->world->now_ns;
        if (locker->deadlock_check == 0 && (holder_changed || entry->step == ROW_QUEUED))
            start_wait_timers(set, entry->session);
        entry->step =
            committed || entry->step == ROW_FOLLOWED_UPDATE ? ROW_FOLLOWED_UPDATE : ROW_TUPLE_LOCK;
        if (entry->step == ROW_TUPLE_LOCK)
            return;
    }
}

/* This avoids a walk along the whole queue whenever a hot row changes hands. FOR NO KEY UPDATE
 * still admits FOR KEY SHARE, and its own holder's upgrade. */
static bool blocks_all_waiters(const struct lock_object *object)
{
    return (object->holders.modes & MODE_BIT(LOCK_ROW)) != 0 ||
           ((object->holders.modes & MODE_BIT(LOCK_NO_KEY)) != 0 &&
            (object->waiters.modes & (MODE_BIT(LOCK_KEY_SHARED) | MODE_BIT(LOCK_ROW))) == 0);
}

/* Grants all grantable requests on an object of a declared table, and returns whether there were
 * any. */
static bool grant_declared_waiters(const struct lock_set *set, const struct lock_object *object)
{
    const uint32_t waiters = object->waiters.count;
    uint32_t ahead = 0;
    for (uint32_t claim = object->waiters.first, next; claim != 0 && !blocks_all_waiters(object);
         claim = next) {
        const struct claim *entry = claim_at(set, claim);
        next = entry->next;
        if ((entry->skips_queue || (ahead & lock_conflicts[entry->mode]) == 0) &&
            claim_is_compatible(set, entry))
            grant(set, claim);
        else
            ahead |= MODE_BIT(entry->mode);
    }
    return object->waiters.count != waiters;
}

/* InnoDB's waiters now wait for other holders, which closes a cycle if such a holder waits too. */
static void recheck_holders(const struct lock_set *set, const struct lock_object *object)
{
    for (uint32_t c = object->holders.first; c != 0; c = claim_at(set, c)->next) {
        struct locker *holder = locker_at(set, claim_at(set, c)->session);
        if (holder->waiting_claim != 0 && holder->deadlock_check == 0)
            holder->deadlock_check =
                schedule_lock_event(set, claim_at(set, c)->session, 0, EVENT_DEADLOCK_CHECK);
    }
}

/* Frees a claim that was taken off its list, and grants the requests that it blocked. */
static void claim_drop(const struct lock_set *set, uint32_t claim)
{
    const struct claim dropped = *claim_at(set, claim);
    const struct lock_object *object = lock_object_at(set, dropped.object);
    bool is_free = object->holders.first == 0;
    rows_give(set->region, &set->locks->claims, sizeof(struct claim), claim);
    if (!lock_is_on_rows(dropped.mode)) {
        grant_table_waiters(set, object);
    } else if (object->waiters.first != 0) {
        if (object->row != 0)
            is_free = grant_declared_waiters(set, object);
        else if (is_free)
            grant(set, dialect_of(set) == SQL_MYSQL ? row_heaviest_waiter(set, dropped.object)
                                                    : object->waiters.first);
        if (dialect_of(set) == SQL_POSTGRES)
            advance_postgres_row_waiters(
                set, object, is_free, is_free && locker_at(set, dropped.session)->committed != 0);
        else if (object->row != 0 && sql_of(set->world, set->id)->settings.deadlock_detect != 0)
            recheck_holders(set, object);
    }
    if (object->holders.first == 0)
        lock_object_drop(set, dropped.object);
}

static void lock_wait_cancel(const struct lock_set *set, struct locker *locker)
{
    uint32_t claim = locker->waiting_claim;
    cancel_lock_events(set, locker);
    if (claim == 0)
        return;
    lock_wait_end(set, claim);
    claim_drop(set, claim);
}

/* PostgreSQL first tries to break a cycle by granting a request that is blocked only by its
 * queue position. Returns true if it did. */
static bool grant_out_of_order(const struct lock_set *set, uint32_t end)
{
    for (uint32_t session = end; session != 0; session = locker_at(set, session)->predecessor)
        if (claim_is_compatible(set, claim_at(set, locker_at(set, session)->waiting_claim))) {
            grant(set, locker_at(set, session)->waiting_claim);
            return true;
        }
    return false;
}

static void resolve_deadlocks(const struct lock_set *set, uint32_t start, bool innodb)
{
    for (uint32_t end; (end = deadlock_find_cycle(set, start)) != 0;) {
        if (!innodb && grant_out_of_order(set, end))
            continue;
        uint32_t victim = innodb ? deadlock_choose_victim(set, start, end) : start;
        uint32_t awaited = start;
        for (uint32_t session = end; session != victim;
             session = locker_at(set, session)->predecessor)
            awaited = session;
        if (lock_object_at(set, claim_at(set, locker_at(set, victim)->waiting_claim)->object)
                ->row != 0)
            query_report_deadlock(set->world, set->id, victim, awaited);
        lock_wait_cancel(set, locker_at(set, victim));
        post_lock_wait_result(set, victim, LOCK_DEADLOCK);
    }
}

/* PostgreSQL's queue is FIFO, except that an upgrade goes first. In MySQL an exclusive request goes
 * before all others. */
static uint32_t lock_queue_insert_point(const struct lock_set *set, const struct claim *claim,
                                        bool innodb)
{
    uint32_t before = lock_object_at(set, claim->object)->waiters.first;
    if (claim->mode != LOCK_EXCLUSIVE)
        return 0;
    if (!innodb)
        return modes_held(set, claim->session, claim->object) != 0 ? before : 0;
    while (before != 0 && claim_at(set, before)->mode == LOCK_EXCLUSIVE)
        before = claim_at(set, before)->next;
    return before;
}

static void lock_wait_begin(const struct lock_set *set, uint32_t claim)
{
    const bool innodb = dialect_of(set) != SQL_POSTGRES;
    struct claim *entry = claim_at(set, claim);
    struct locker *locker = locker_at(set, entry->session);
    const bool row = lock_is_on_rows(entry->mode);
    claim_insert(set, &lock_object_at(set, entry->object)->waiters, claim,
                 lock_queue_insert_point(set, entry, innodb));
    if (row && !innodb &&
        (entry->prev == 0 || claim_at(set, entry->prev)->step == ROW_FOLLOWED_UPDATE))
        entry->step = ROW_TUPLE_LOCK;
    if (entry->skips_queue && !innodb)
        entry->step = ROW_FOLLOWED_UPDATE;
    locker->waiting_claim = claim;
    locker->wait_id = ++set->locks->last_wait_id;
    locker->row_waits_at_start = set->locks->row_waits;
    set->locks->waiting++;
    set->locks->row_waiting += row;
    set->locks->row_waits += row;
    start_wait_timers(set, entry->session);
    if (innodb && (sql_of(set->world, set->id)->settings.deadlock_detect != 0 || !row))
        resolve_deadlocks(set, entry->session, true);
}

static bool lock_request_implicit(const struct lock_set *set, uint32_t session, uint32_t table,
                                  uint64_t key, enum lock_mode mode)
{
    uint32_t object =
        locker_ensure(set, session) != NULL ? lock_object_ensure(set, table, key, 0) : 0;
    if (object == 0)
        return false;
    const uint32_t holder = lock_object_at(set, object)->holders.first;
    const uint32_t own_modes = mode != LOCK_ROW ? modes_held(set, session, object) : 0;
    const uint32_t covering =
        MODE_BIT(mode) | MODE_BIT(LOCK_EXCLUSIVE) | (mode == LOCK_READ ? MODE_BIT(LOCK_WRITE) : 0);
    if (mode == LOCK_ROW ? holder != 0 && claim_at(set, holder)->session == session
                         : (own_modes & covering) != 0)
        return true;
    uint32_t claim = rows_take(set->region, &set->locks->claims, sizeof(struct claim));
    if (claim == 0)
        return false;
    *claim_at(set, claim) = (struct claim){.object = object,
                                           .session = session,
                                           .mode = (uint8_t)mode,
                                           .since_ns = set->world->now_ns};
    const uint32_t pending = own_modes == 0 ? lock_object_at(set, object)->waiters.modes : 0;
    if ((pending != 0 && (pending & higher_priority_modes(set, mode)) != 0) ||
        !claim_is_compatible(set, claim_at(set, claim))) {
        lock_wait_begin(set, claim);
        return false;
    }
    claim_hold(set, claim);
    return true;
}

bool lock_table(struct world *world, uint32_t id, uint32_t session, uint32_t table,
                enum lock_mode mode)
{
    struct lock_set set = lock_set_of(world, id);
    return lock_request_implicit(&set, session, table, WHOLE_TABLE, mode);
}

bool lock_row(struct world *world, uint32_t id, uint32_t session, uint32_t table, uint64_t key)
{
    struct lock_set set = lock_set_of(world, id);
    return lock_request_implicit(&set, session, table, key, LOCK_ROW);
}

bool lock_declared(struct world *world, uint32_t id, uint32_t session,
                   const struct lock_target *target, enum lock_mode mode)
{
    const struct lock_set set = lock_set_of(world, id);
    struct claim entry;
    const enum claim_state state = claim_prepare(&set, session, target, mode, &entry);
    if (dialect_of(&set) != SQL_POSTGRES)
        count_lock_structures(&set, target, &entry, state);
    if (state == CLAIM_HELD)
        return true;
    if (entry.object == 0)
        entry.object = lock_object_ensure(&set, target->table, target_key(target), target->row);
    const uint32_t claim =
        entry.object ? rows_take(set.region, &set.locks->claims, sizeof entry) : 0;
    if (claim == 0)
        return false;
    *claim_at(&set, claim) = entry;
    (state == CLAIM_GRANTABLE ? claim_hold : lock_wait_begin)(&set, claim);
    return state == CLAIM_GRANTABLE;
}

void locks_set_timeout(struct world *world, uint32_t id, uint32_t session, uint64_t timeout_ns)
{
    struct lock_set set = lock_set_of(world, id);
    struct locker *locker = locker_ensure(&set, session);
    if (locker != NULL)
        locker->timeout_ns = timeout_ns;
}

enum lock_result locks_handle_event(struct world *world, uint32_t id, const struct event *event,
                                    uint32_t *session)
{
    struct lock_set set = lock_set_of(world, id);
    uint64_t type = event->payload.u64[2];
    *session = (uint32_t)event->payload.u64[1];
    struct locker *locker = locker_at(&set, *session);
    if (locker == NULL || locker->wait_id != event->payload.u64[0])
        return 0;
    if ((type == EVENT_DEADLOCK_CHECK || type == LOCK_TIMED_OUT) &&
        postpone_timer(&set, *session, type))
        return 0;
    if (type == EVENT_DEADLOCK_CHECK) {
        locker->deadlock_check = 0;
        resolve_deadlocks(&set, *session, dialect_of(&set) != SQL_POSTGRES);
        return 0;
    }
    locker->end_event = 0;
    lock_wait_cancel(&set, locker);
    set.locks->timeouts += type == LOCK_TIMED_OUT;
    set.locks->deadlocks += type == LOCK_DEADLOCK;
    return (enum lock_result)type;
}

void locks_cancel_wait(struct world *world, uint32_t id, uint32_t session)
{
    struct lock_set set = lock_set_of(world, id);
    if (locker_at(&set, session) != NULL)
        lock_wait_cancel(&set, locker_at(&set, session));
}

static void release_claims(const struct lock_set *set, uint32_t claim)
{
    for (uint32_t next; claim != 0; claim = next) {
        next = claim_at(set, claim)->next_held;
        claim_remove(set, &lock_object_at(set, claim_at(set, claim)->object)->holders, claim);
        claim_drop(set, claim);
    }
}

void lock_drop(struct world *world, uint32_t id, uint32_t session, const struct lock_target *target,
               enum lock_mode mode)
{
    const struct lock_set set = lock_set_of(world, id);
    const uint32_t object = lock_object_find(&set, target->table, target_key(target), target->row);
    uint32_t *link = &locker_at(&set, session)->rows;
    while (*link != 0 &&
           (claim_at(&set, *link)->object != object || claim_at(&set, *link)->mode != mode))
        link = &claim_at(&set, *link)->next_held;
    const uint32_t claim = *link;
    if (claim == 0)
        return;
    *link = claim_at(&set, claim)->next_held;
    claim_at(&set, claim)->next_held = 0;
    release_claims(&set, claim);
}

void locks_downgrade(struct world *world, uint32_t id, uint32_t session)
{
    struct lock_set set = lock_set_of(world, id);
    const uint32_t claim = locker_at(&set, session)->tables;
    locker_at(&set, session)->tables = claim_at(&set, claim)->next_held;
    claim_at(&set, claim)->next_held = 0;
    release_claims(&set, claim);
}

void locks_mark_committed(struct world *world, uint32_t id, uint32_t session)
{
    struct lock_set set = lock_set_of(world, id);
    if (locker_at(&set, session) != NULL)
        locker_at(&set, session)->committed = 1;
}

bool lock_named(struct world *world, uint32_t id, uint32_t session, uint32_t name, uint64_t key,
                bool may_wait)
{
    const struct lock_set set = lock_set_of(world, id);
    const uint32_t object =
        locker_ensure(&set, session) != NULL ? lock_object_ensure(&set, name, key, 0) : 0;
    if (object == 0)
        return false;
    const uint32_t holder = lock_object_at(&set, object)->holders.first;
    const bool is_grantable = holder == 0 || claim_at(&set, holder)->session == session;
    const uint32_t claim = is_grantable || may_wait
                               ? rows_take(set.region, &set.locks->claims, sizeof(struct claim))
                               : 0;
    if (claim == 0)
        return false;
    *claim_at(&set, claim) = (struct claim){
        .object = object, .session = session, .mode = LOCK_EXCLUSIVE, .since_ns = world->now_ns};
    locker_at(&set, session)->has_named = 1;
    (is_grantable ? claim_hold : lock_wait_begin)(&set, claim);
    return is_grantable;
}

static void release_claim(const struct lock_set *set, uint32_t *link)
{
    const uint32_t claim = *link;
    *link = claim_at(set, claim)->next_held;
    claim_at(set, claim)->next_held = 0;
    release_claims(set, claim);
}

bool lock_drop_named(struct world *world, uint32_t id, uint32_t session, uint32_t name,
                     uint64_t key)
{
    const struct lock_set set = lock_set_of(world, id);
    const uint32_t object = lock_object_find(&set, name, key, 0);
    if (object == 0 ||
        claim_at(&set, lock_object_at(&set, object)->holders.first)->session != session)
        return false;
    uint32_t *link = &locker_at(&set, session)->tables;
    while (claim_at(&set, *link)->object != object)
        link = &claim_at(&set, *link)->next_held;
    release_claim(&set, link);
    return true;
}

/* Releases either the named locks or the locks on tables, which share a list. */
static void release_table_claims(const struct lock_set *set, struct locker *locker, bool named)
{
    for (uint32_t *link = &locker->tables; *link != 0;)
        if (claim_is_named(set, *link) == named)
            release_claim(set, link);
        else
            link = &claim_at(set, *link)->next_held;
}

void locks_release_named(struct world *world, uint32_t id, uint32_t session)
{
    const struct lock_set set = lock_set_of(world, id);
    struct locker *locker = locker_at(&set, session);
    if (locker == NULL || !locker->has_named)
        return;
    lock_wait_cancel(&set, locker);
    release_table_claims(&set, locker, true);
    locker->has_named = 0;
}

void locks_release(struct world *world, uint32_t id, uint32_t session)
{
    struct lock_set set = lock_set_of(world, id);
    struct locker *locker = locker_at(&set, session);
    if (locker == NULL)
        return;
    lock_wait_cancel(&set, locker);
    release_claims(&set, locker->rows);
    if (locker->has_named) {
        release_table_claims(&set, locker, false);
        *locker = (struct locker){.tables = locker->tables, .has_named = locker->tables != 0};
        return;
    }
    release_claims(&set, locker->tables);
    *locker = (struct locker){0};
}

void locks_clear(struct world *world, uint32_t id)
{
    struct lock_set set = lock_set_of(world, id);
    for (uint32_t session = 0; session < set.locks->lockers.count; session++)
        cancel_lock_events(&set, locker_at(&set, session));
    vector_clear(set.region, &set.locks->lockers);
    lock_objects_clear(&set);
    set.locks->waiting = set.locks->row_waiting = 0;
}

bool locks_wait_of(const struct world *world, uint32_t id, uint32_t session,
                   struct lock_claim *claim)
{
    struct lock_set set = lock_set_of(world, id);
    const struct locker *locker = locker_at(&set, session);
    if (locker == NULL || locker->waiting_claim == 0)
        return false;
    const struct claim *request = claim_at(&set, locker->waiting_claim);
    const struct lock_object *object = lock_object_at(&set, request->object);
    *claim =
        (struct lock_claim){.session = session,
                            .table = object->table,
                            .key = object->row != 0 ? (uint64_t)request->reported_key : object->key,
                            .mode = (enum lock_mode)request->mode,
                            .since_ns = request->since_ns};
    return true;
}
