/* Tests a database's lock manager in isolation, against a plain list of lock holders. */
#include "tests/unit/fixtures/dice.h"
#include "tests/unit/fixtures/plain_world.h"
#include "sim/sql/lock_view.h"
#include "sim/sql/sql.h"

#define SESSIONS  9u
#define TABLES    2u
#define KEYS      20u
#define LOCKABLES (TABLES * (KEYS + 1)) /* Each table, followed by its rows. */

struct bench {
    struct world *world;
    uint32_t id;
    uint8_t held_modes[SESSIONS][LOCKABLES]; /* enum lock_mode */
    struct {
        uint8_t mode; /* 0 if the session is not waiting. */
        uint32_t lockable;
        uint64_t since_ns, order;
    } requests[SESSIONS];
    bool must_end[SESSIONS];
    uint8_t last_outcome[SESSIONS];
    uint64_t request_count, timeout_ns, outcome_counts[LOCK_DEADLOCK + 1];
};

static void open_bench(struct bench *bench, const char *line)
{
    *bench = (struct bench){.world = plain_open()};
    plain_say(bench->world, "machine m");
    plain_say(bench->world, line);
    bench->id = component_find(bench->world, "db");
}

static void record_lock_grant(struct bench *bench, uint32_t session, uint32_t lockable,
                              uint8_t mode)
{
    const bool is_fifo = sql_dialect_of(bench->world, bench->id) != SQL_MYSQL;
    for (uint32_t other = 1; other < SESSIONS; other++) {
        uint8_t held_mode = other != session ? bench->held_modes[other][lockable] : 0;
        assert_true(held_mode == 0 || (held_mode <= LOCK_WRITE && mode <= LOCK_WRITE));
        if (mode == LOCK_ROW && is_fifo && other != session &&
            bench->held_modes[session][lockable] == 0 && bench->requests[other].mode != 0 &&
            bench->requests[other].lockable == lockable)
            assert_true(bench->requests[other].order > bench->requests[session].order);
    }
    if (mode > bench->held_modes[session][lockable])
        bench->held_modes[session][lockable] = mode;
}

static bool waits_for(const struct bench *bench, uint32_t from, uint32_t to, unsigned steps)
{
    for (uint32_t other = 1; other < SESSIONS && steps != 0 && bench->requests[from].mode != 0;
         other++)
        if (bench->held_modes[other][bench->requests[from].lockable] != 0 &&
            (other == to || waits_for(bench, other, to, steps - 1)))
            return true;
    return false;
}

/* PostgreSQL also aborts a session that is queued for a row ahead of a member of the cycle. */
static bool is_in_cycle(const struct bench *bench, uint32_t session)
{
    const uint32_t lockable = bench->requests[session].lockable;
    for (uint32_t other = 1; other < SESSIONS; other++)
        if (sql_dialect_of(bench->world, bench->id) == SQL_POSTGRES &&
            bench->requests[other].mode == LOCK_ROW &&
            bench->requests[other].lockable == lockable &&
            bench->requests[other].order > bench->requests[session].order &&
            waits_for(bench, other, other, SESSIONS))
            return true;
    return waits_for(bench, session, session, SESSIONS);
}

static void record_wait_outcome(struct bench *bench, uint32_t session, enum lock_result end)
{
    assert_int_not_equal(bench->requests[session].mode, 0);
    if (end == LOCK_GRANTED)
        record_lock_grant(bench, session, bench->requests[session].lockable,
                          bench->requests[session].mode);
    else if (end == LOCK_DEADLOCK)
        assert_true(is_in_cycle(bench, session));
    else if (bench->requests[session].mode == LOCK_ROW &&
             sql_dialect_of(bench->world, bench->id) ==
                 SQL_POSTGRES) /* Each step of the wait has its own timer. */
        assert_true(bench->world->now_ns - bench->requests[session].since_ns >= bench->timeout_ns);
    else
        assert_int_equal(bench->world->now_ns - bench->requests[session].since_ns,
                         bench->timeout_ns);
    bench->requests[session].mode = 0;
    bench->must_end[session] = end == LOCK_DEADLOCK;
    bench->last_outcome[session] = (uint8_t)end;
    bench->outcome_counts[end]++;
}

/* Advances time for the lock manager only, because the test owns the sessions. */
static void advance_lock_time(struct bench *bench, uint64_t ns)
{
    struct world *world = bench->world;
    uint64_t until_ns = world->now_ns + ns;
    struct event event;
    uint32_t session;
    while (queue_pop_until(&world->region, &world->queue, until_ns, &event)) {
        world->now_ns = event.time_ns;
        if (event.who != bench->id || event_what(&event) != LOCKS_EVENT)
            continue;
        enum lock_result end = locks_handle_event(world, bench->id, &event, &session);
        if (end != 0)
            record_wait_outcome(bench, session, end);
    }
    world->now_ns = until_ns;
}

static bool request_lock(struct bench *bench, uint32_t session, uint32_t table, uint32_t key,
                         uint8_t mode)
{
    uint32_t lockable = table * (KEYS + 1) + (mode == LOCK_ROW ? 1 + key : 0);
    bench->requests[session].order = ++bench->request_count;
    if (mode == LOCK_ROW ? lock_row(bench->world, bench->id, session, table, key)
                         : lock_table(bench->world, bench->id, session, table, mode)) {
        record_lock_grant(bench, session, lockable, mode);
        return true;
    }
    bench->requests[session].mode = mode;
    bench->requests[session].lockable = lockable;
    bench->requests[session].since_ns = bench->world->now_ns;
    advance_lock_time(bench, 0);
    return false;
}

static void end_transaction(struct bench *bench, uint32_t session)
{
    locks_release(bench->world, bench->id, session);
    memset(bench->held_modes[session], 0, LOCKABLES);
    bench->requests[session].mode = 0;
    bench->must_end[session] = false;
    advance_lock_time(bench, 0);
}

static void run_random_step(struct bench *bench, struct dice *rng)
{
    uint32_t session = 1 + draw(rng, SESSIONS - 1), choice = draw(rng, 40), waiting = 0;
    if (bench->must_end[session] || choice < 5) {
        end_transaction(bench, session);
    } else if (choice == 5) {
        locks_cancel_wait(bench->world, bench->id, session);
        bench->requests[session].mode = 0;
    } else if (bench->requests[session].mode == 0) {
        request_lock(bench, session, draw(rng, TABLES), draw(rng, 1 + draw(rng, KEYS)),
                     (uint8_t)(choice < 8    ? LOCK_EXCLUSIVE
                               : choice < 18 ? LOCK_READ + choice % 2
                                             : LOCK_ROW));
    }
    advance_lock_time(bench, draw(rng, 300) * MS_NS);
    for (session = 1; session < SESSIONS; session++)
        waiting += bench->requests[session].mode != 0;
    assert_int_equal(sql_of(bench->world, bench->id)->locks.waiting, waiting);
}

/* Finishes every session that can proceed and asserts that none is left waiting, so no wakeup or
 * deadlock was missed. */
static void finish_all_sessions(struct bench *bench)
{
    const struct locks *locks = &sql_of(bench->world, bench->id)->locks;
    for (unsigned round = 0; round < 2 * SESSIONS; round++) {
        advance_lock_time(bench, SECOND_NS);
        for (uint32_t session = 1; session < SESSIONS; session++)
            if (bench->requests[session].mode == 0)
                end_transaction(bench, session);
    }
    assert_int_equal(locks->waiting + locks->row_waiting + locks->object_count, 0);
    assert_int_equal(locks->deadlocks, bench->outcome_counts[LOCK_DEADLOCK]);
    assert_int_equal(locks->timeouts, bench->outcome_counts[LOCK_TIMED_OUT]);
}

static void random_sessions_never_share_and_never_hang(void **)
{
    static const char *const lines[] = {
        "add postgres db on m", "add mysql db on m innodb_lock_wait_timeout=100000",
        "add postgres db on m lock_timeout=2s",
        "add mariadb db on m innodb_lock_wait_timeout=2 lock_wait_timeout=2"};
    struct bench bench;
    for (unsigned i = 0; i < sizeof lines / sizeof lines[0]; i++) {
        open_bench(&bench, lines[i]);
        bench.timeout_ns = i < 2 ? 0 : 2 * SECOND_NS;
        for (uint64_t seed = 1; seed <= 100; seed++) {
            struct dice rng = {seed};
            for (unsigned n = 0; n < 200; n++)
                run_random_step(&bench, &rng);
            finish_all_sessions(&bench);
        }
        assert_true(bench.outcome_counts[LOCK_GRANTED] > 100 &&
                    bench.outcome_counts[LOCK_DEADLOCK] > 20);
        assert_int_equal(bench.outcome_counts[LOCK_TIMED_OUT] != 0, bench.timeout_ns != 0);
        plain_close(bench.world);
    }
}

/* "db.deadlock": A holds row 1 and requests row 2, and later B holds row 2 and requests row 1. */
static void deadlocks_have_the_measured_victims(void **)
{
    enum { A = 1, B };
    static const struct {
        const char *line;
        uint32_t later_ms, heavy_session, victim, after_ms;
    } cases[] = {
        {"add postgres db on m", 300, 0, A, 700}, {"add postgres db on m", 1500, 0, B, 1000},
        {"add postgres db on m", 300, A, A, 700}, {"add postgres db on m", 300, B, A, 700},
        {"add mysql db on m", 300, 0, B, 0},      {"add mysql db on m", 1500, 0, B, 0},
        {"add mysql db on m", 300, A, B, 0},      {"add mysql db on m", 300, B, A, 0},
        {"add mariadb db on m", 300, 0, B, 0},    {"add mariadb db on m", 300, B, A, 0}};
    struct bench bench;
    for (unsigned i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        open_bench(&bench, cases[i].line);
        for (uint32_t key = 0; key < KEYS && cases[i].heavy_session != 0; key++)
            request_lock(&bench, cases[i].heavy_session, 1, key, LOCK_ROW);
        assert_true(request_lock(&bench, A, 0, 1, LOCK_ROW) &&
                    request_lock(&bench, B, 0, 2, LOCK_ROW));
        assert_false(request_lock(&bench, A, 0, 2, LOCK_ROW));
        advance_lock_time(&bench, cases[i].later_ms * MS_NS);
        assert_false(request_lock(&bench, B, 0, 1, LOCK_ROW));
        if (cases[i].after_ms != 0) {
            advance_lock_time(&bench, cases[i].after_ms * MS_NS - 1);
            assert_int_equal(bench.outcome_counts[LOCK_DEADLOCK], 0);
            advance_lock_time(&bench, 1);
        }
        assert_int_equal(bench.last_outcome[cases[i].victim], LOCK_DEADLOCK);
        end_transaction(&bench, cases[i].victim);
        assert_int_equal(bench.last_outcome[A + B - cases[i].victim], LOCK_GRANTED);
        plain_close(bench.world);
    }
}

/* A reader is queued between two ALTERs, and the first ALTER gives up. */
static void mysql_lets_a_later_alter_go_first(void **)
{
    struct bench bench;
    for (int is_mysql = 0; is_mysql < 2; is_mysql++) {
        open_bench(&bench, is_mysql ? "add mysql db on m" : "add postgres db on m");
        assert_true(request_lock(&bench, 1, 0, 0, LOCK_READ));
        assert_false(request_lock(&bench, 2, 0, 0, LOCK_EXCLUSIVE));
        assert_false(request_lock(&bench, 3, 0, 0, LOCK_READ));
        assert_false(request_lock(&bench, 4, 0, 0, LOCK_EXCLUSIVE));
        assert_true(request_lock(&bench, 1, 0, 0, LOCK_READ) &&
                    request_lock(&bench, 5, 1, 0, LOCK_READ));
        end_transaction(&bench, 2);
        assert_int_equal(bench.last_outcome[3], is_mysql ? 0 : LOCK_GRANTED);
        plain_close(bench.world);
    }
}

static void the_lock_view_shows_holders_and_waiters(void **)
{
    struct world *world = plain_open();
    struct lock_queue_snapshot queue;
    plain_say(world, "machine m");
    plain_say(world, "add mysql db on m");
    plain_say(world, "add client users on m to=db op=select rate=100/s connections=40");
    uint32_t id = component_find(world, "db");
    assert_false(lock_view_longest_queue(world, component_find(world, "users"), &queue));
    run_more_ms(world, 1000);
    plain_say(world, "long-transaction db for 5s");
    run_more_ms(world, 1000);
    plain_say(world, "alter-table db takes=30ms");
    run_more_ms(world, 900);
    assert_true(lock_view_longest_queue(world, id, &queue));
    assert_string_equal(queue.table, "data");
    assert_true(queue.holders == 1 && queue.waiters == 41);
    assert_true(queue.holder[0].activity == LOCK_ACTIVITY_LONG_TRANSACTION &&
                queue.holder[0].since_ns == SECOND_NS && queue.holder[0].blocker_pid == 0);
    assert_true(queue.waiter[0].activity == LOCK_ACTIVITY_ALTER &&
                queue.waiter[0].work_ns == 30 * MS_NS &&
                queue.waiter[0].blocker_pid == queue.holder[0].pid);
    for (unsigned i = 1; i < LOCK_VIEW_WAITERS; i++)
        assert_true(queue.waiter[i].activity == LOCK_ACTIVITY_SELECT &&
                    queue.waiter[i].blocker_pid == queue.waiter[0].pid &&
                    queue.waiter[i].since_ns >= queue.waiter[i - 1].since_ns);
    plain_close(world);
}

/* Whatever happens to the process, every lock-holding command ends eventually and leaves no
 * lock. */
static void lock_holding_commands_leave_no_locks_behind(void **)
{
    static const char *const kinds[] = {"add postgres db on m", "add mysql db on m",
                                        "add mariadb db on m"};
    static const char *const lines[] = {
        "long-transaction db for 2s",
        "long-transaction db op=update key=1 for 1s",
        "alter-table db takes=300ms",
        "alter-table db lock_timeout=200ms",
        "alter-table db takes=200ms lock=shared",
        "dump db",
        "dump db lock=tables",
        "lock-table db for 500ms",
        "drop-table db other",
        "pause db for 700ms",
        "restart db",
        "stop db",
        "start db",
        "kill-backend db",
        "restart shop",
        "tell db KILL 3",
        "tell db SELECT pg_terminate_backend(pid) FROM pg_locks WHERE granted",
        "tell db SELECT pg_cancel_backend(pid) FROM pg_locks"};
    for (uint64_t seed = 0; seed < 30; seed++) {
        struct dice rng = {seed};
        struct bench bench;
        open_bench(&bench, kinds[seed % 3]);
        struct world *world = bench.world;
        plain_say(world, "add client shop on m to=db op=transfer keys=3 rate=40/s connections=4 "
                         "in_transaction=20ms");
        for (unsigned n = 0; n < 60; n++) {
            plain_try(world, lines[draw(&rng, sizeof lines / sizeof lines[0])]);
            run_more_ms(world, draw(&rng, 2) * draw(&rng, 1500));
            plain_check(world);
        }
        plain_say(world, "kill shop");
        run_more_ms(world, 30000);
        const struct sql *db = sql_of(world, bench.id);
        assert_int_equal(db->connections + db->locks.waiting + db->locks.object_count, 0);
        same(world, "shop.acked_lost", 0);
        plain_close(world);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(random_sessions_never_share_and_never_hang),
        cmocka_unit_test(deadlocks_have_the_measured_victims),
        cmocka_unit_test(mysql_lets_a_later_alter_go_first),
        cmocka_unit_test(lock_holding_commands_leave_no_locks_behind),
        cmocka_unit_test(the_lock_view_shows_holders_and_waiters)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
