/*
 * The summary of what users suffered: each figure's rule, and random systems whose summary must
 * agree with counts from the trace.
 *
 * OUTAGE_STATES sets the number of random systems.
 */
#include "tests/unit/fixtures/dice.h"
#include "tests/unit/fixtures/plain_world.h"

#include "lab/session/snapshot/impact.h"

#define MAX_NUMBERS 8192
#define CHAT_USERS  12
#define CHAT_ROOM   4

static void say(struct world *world, const char *format, ...) __attribute__((format(printf, 2, 3)));
static void say(struct world *world, const char *format, ...)
{
    char script[2048], *rest = NULL;
    va_list arguments;
    va_start(arguments, format);
    text_vprintf(&TEXT(script), format, arguments);
    va_end(arguments);
    for (char *line = strtok_r(script, "\n", &rest); line; line = strtok_r(NULL, "\n", &rest))
        plain_say(world, line);
}

static struct world *open_hosts(void)
{
    struct world *world = plain_open();
    say(world, "machine users-1\nmachine a\nmachine b\nmachine c");
    return world;
}

static struct impact impact_at(struct world *world, uint64_t time_ms)
{
    plain_run_ms(world, time_ms);
    return impact_read(world);
}

/* --- Counting from the trace ------------------------------------------------------------------ */

/* The arrays are indexed by the number of a request, a write or a message. */
struct audit {
    struct impact counts;
    uint64_t began_ns[MAX_NUMBERS];
    struct audit_marks {
        bool is_acked, is_unauthorized, is_running, is_done, is_slow;
        unsigned applied;
    } marks[MAX_NUMBERS];
    uint64_t last_success_ns, first_gap_ns, gaps_ns;
    uint64_t connected, counted_ns, absent_ns, deliveries_owed;
};

static void audit_success(struct audit *audit, const struct record *record)
{
    const uint64_t gap_ns = record->time_ns - audit->last_success_ns;
    audit->counts.slow += record->b > SECOND_NS;
    audit->last_success_ns = record->time_ns;
    if (gap_ns >= 100 * MS_NS)
        audit->gaps_ns += gap_ns;
    if (gap_ns >= SECOND_NS && audit->first_gap_ns == 0)
        audit->first_gap_ns = gap_ns;
}

static void audit_connections(struct audit *audit, uint64_t time_ns, int change)
{
    if (audit->deliveries_owed != 0)
        audit->absent_ns += (CHAT_USERS - audit->connected) * (time_ns - audit->counted_ns);
    audit->counted_ns = time_ns;
    audit->connected += (uint64_t)change;
}

static void audit_record(void *user, struct world *world, const struct record *record)
{
    struct audit *audit = user;
    struct audit_marks *marks = &audit->marks[record->a % MAX_NUMBERS];
    uint64_t *began_ns = &audit->began_ns[record->a % MAX_NUMBERS];
    const bool is_user = component_at(world, record->who)->kind == KIND_CLIENT;

    switch (record->what) {
    case TRACE_WRITE_ACKED:
    case TRACE_REQUEST_DONE:
        if (is_user) {
            marks->is_acked = true;
            audit_success(audit, record);
        }
        break;
    case TRACE_WRITE_REFUSED:
    case TRACE_WRITE_TIMED_OUT:
    case TRACE_REQUEST_FAILED:
        audit->counts.failed += is_user;
        audit->counts.logged_out +=
            is_user && marks->is_unauthorized && record->b == REFUSED_STATUS;
        break;
    case TRACE_REQUEST_ANSWERED:
        marks->is_unauthorized = record->b == 401;
        break;
    case TRACE_WRITE_APPLIED:
        audit->counts.wrong += marks->applied++ != 0;
        break;
    case TRACE_QUEUED:
    case TRACE_LOG_APPENDED:
        *began_ns = record->time_ns;
        break;
    case TRACE_WORK_BEGAN:
        marks->is_running = true;
        marks->is_slow |= !marks->is_done && record->time_ns - *began_ns > 10 * SECOND_NS;
        break;
    case TRACE_WORK_DONE:
        marks->is_done = true;
        break;
    case TRACE_WORK_DONE_AGAIN:
        audit->counts.wrong++;
        break;
    case TRACE_MESSAGE_SENT:
        *began_ns = record->time_ns;
        audit->deliveries_owed += CHAT_ROOM;
        break;
    case TRACE_MESSAGE_DELIVERED:
        audit->counts.slow += record->time_ns - *began_ns > SECOND_NS;
        marks->applied++;
        break;
    case TRACE_WS_CONNECTED:
        audit_connections(audit, record->time_ns, 1);
        break;
    case TRACE_CONNECTION_LOST:
    case TRACE_HEARTBEAT_LOST:
        if (is_user)
            audit_connections(audit, record->time_ns, -1);
        break;
    default:
        break;
    }
}

/* --- Random systems --------------------------------------------------------------------------- */

enum fault { FAULT_PAUSE, FAULT_KILL, FAULT_POWER_CUT, FAULT_TYPES };

static void strike(struct world *world, enum fault fault, const char *process, const char *host,
                   uint64_t duration_ms)
{
    static const char *const commands[FAULT_TYPES][2] = {
        {"pause", "resume"}, {"kill", "start"}, {"power-cut", "power-on"}};
    const char *target = fault == FAULT_POWER_CUT ? host : process;
    say(world, "%s %s", commands[fault][0], target);
    run_more_ms(world, duration_ms);
    say(world, "%s %s", commands[fault][1], target);
}

static void check_downtime(const struct world *world, const struct audit *audit)
{
    const struct impact impact = impact_read(world);
    if (!impact.is_down)
        assert_in_range(impact.downtime_ns, audit->first_gap_ns * 9 / 10, audit->gaps_ns);
}

static void run_shop(struct world *world, struct dice *dice, struct audit *audit)
{
    const bool uses_redis = draw(dice, 2);
    say(world, "add store cache on b save=\"\"\nadd server web on a sessions=%s",
        uses_redis ? "cache" : "memory");
    say(world, "add client users on users-1 to=web op=http rate=50/s people=40 timeout=%us",
        2 + draw(dice, 4));

    for (int i = 0; i < 2; i++) {
        run_more_ms(world, 3000 + draw(dice, 1000));
        const bool hits_redis = uses_redis && draw(dice, 2);
        const enum fault fault = draw(dice, FAULT_TYPES);
        strike(world, fault, hits_redis ? "cache" : "web", hits_redis ? "b" : "a",
               2000 + draw(dice, 3000));
    }
    run_more_ms(world, 10000);
    check_downtime(world, audit);
}

/* Without persistence, a crash loses all that Redis has applied. A pause makes retries repeat. */
static void run_store(struct world *world, struct dice *dice, struct audit *audit)
{
    const enum fault fault = draw(dice, FAULT_TYPES);
    say(world, "add store cache on a save=\"\"");
    say(world, "add client orders on users-1 to=cache rate=50/s timeout=1500ms %s",
        fault == FAULT_PAUSE ? "op=incr retry=1" : "op=set");
    run_more_ms(world, 2000 + draw(dice, 2000));

    uint64_t last_applied = 0;
    for (uint64_t i = 0; i < MAX_NUMBERS; i++)
        if (audit->marks[i].applied != 0)
            last_applied = i;
    strike(world, fault, "cache", "a", 2000 + draw(dice, 3000));
    run_more_ms(world, 8000);

    for (uint64_t i = 0; fault != FAULT_PAUSE && i <= last_applied; i++)
        audit->counts.lost += audit->marks[i].is_acked;
    check_downtime(world, audit);
}

/* Commits survive every fault but the loss of the disk. */
static void run_database(struct world *world, struct dice *dice, struct audit *audit)
{
    say(world, "add %s db on a", draw(dice, 2) ? "mysql" : "postgres");
    say(world, "add client orders on users-1 to=db op=insert rate=50/s timeout=3s");
    run_more_ms(world, 2000 + draw(dice, 2000));
    strike(world, draw(dice, FAULT_TYPES), "db", "a", 2000 + draw(dice, 3000));
    run_more_ms(world, 8000);
    assert_int_equal(impact_read(world).lost, 0);

    say(world, "destroy a\nset orders rate=0/s");
    run_more_ms(world, 4000);
    for (uint64_t i = 0; i < MAX_NUMBERS; i++)
        audit->counts.lost += audit->marks[i].is_acked;
}

static void run_queue(struct world *world, struct dice *dice, struct audit *audit)
{
    const bool is_kafka = draw(dice, 2);
    say(world, "add %s mq on a\nadd worker mail on b from=mq work=%ums threads=1 %s",
        is_kafka ? "kafka" : "rabbitmq", 20 + draw(dice, 100),
        is_kafka ? "session-timeout=6s auto-offset-reset=earliest" : "prefetch=5");
    say(world, "add client orders on users-1 to=mq rate=20/s start=5s %s",
        is_kafka ? "op=produce" : "op=publish confirms=yes");
    run_more_ms(world, 7000 + draw(dice, 2000));
    const enum fault fault = draw(dice, FAULT_TYPES);
    for (uint64_t i = 0; fault != FAULT_PAUSE && i < MAX_NUMBERS; i++)
        audit->marks[i].is_running = false;
    strike(world, fault, "mail", "b", 8000 + draw(dice, 10000));
    run_more_ms(world, 2000 + draw(dice, 10000));

    for (uint64_t i = 0; i < MAX_NUMBERS; i++) {
        const struct audit_marks *marks = &audit->marks[i];
        const bool is_waiting = audit->began_ns[i] != 0 && !marks->is_done && !marks->is_running;
        audit->counts.slow +=
            marks->is_slow || (is_waiting && world->now_ns - audit->began_ns[i] > 10 * SECOND_NS);
    }
}

static void run_chat(struct world *world, struct dice *dice, struct audit *audit)
{
    say(world, "add server chat on a websocket=yes");
    say(world,
        "add client users on users-1 to=chat op=ws connections=%d room=%d send=0/s timeout=3s "
        "retry=%s retry_delay=2s",
        CHAT_USERS, CHAT_ROOM, draw(dice, 3) ? "unlimited" : "0");
    run_more_ms(world, 1000);
    say(world, "set users send=1/s");
    run_more_ms(world, 2000 + draw(dice, 2000));
    const enum fault fault = draw(dice, FAULT_TYPES);
    strike(world, fault, "chat", "a", 2000 + draw(dice, 5000));
    run_more_ms(world, draw(dice, 8000));

    /* After this pause, every delivery has either arrived or is overdue. */
    audit_connections(audit, world->now_ns, 0);
    audit->counts.failed = audit->absent_ns * CHAT_ROOM / SECOND_NS;
    say(world, "set users send=0/s");
    run_more_ms(world, 4000);
    audit->counts.lost = audit->deliveries_owed;
    for (uint64_t i = 0; i < MAX_NUMBERS; i++)
        audit->counts.lost -= audit->marks[i].applied;
}

static void random_systems_agree_with_their_traces(void **)
{
    static void (*const systems[])(struct world *, struct dice *, struct audit *) = {
        run_shop, run_store, run_queue, run_chat, run_database};
    static struct audit audit;
    const char *setting = getenv("OUTAGE_STATES");
    const uint64_t count = setting ? strtoull(setting, NULL, 10) : 30;
    uint64_t totals[IMPACT_FIGURES] = {0};

    for (uint64_t seed = 0; seed < count; seed++) {
        struct dice dice = {seed * 0x9e3779b97f4a7c15u + 1};
        struct world *world = open_hosts();
        memset(&audit, 0, sizeof audit);
        trace_listen(world, audit_record, &audit);
        systems[seed % 5](world, &dice, &audit);

        const struct impact impact = impact_read(world);
        for (enum impact_figure figure = 0; figure < IMPACT_DOWNTIME; figure++) {
            totals[figure] += impact_get(&impact, figure);
            if (impact_get(&impact, figure) != impact_get(&audit.counts, figure))
                fail_msg("seed %" PRIu64 ": %s is %" PRIu64 ", but the trace has %" PRIu64, seed,
                         impact_labels[figure].field, impact_get(&impact, figure),
                         impact_get(&audit.counts, figure));
        }
        plain_close(world);
    }
    for (enum impact_figure figure = 0; figure < IMPACT_DOWNTIME; figure++)
        assert_true(totals[figure] != 0);
}

/* --- The rules -------------------------------------------------------------------------------- */

static void an_expired_session_is_no_logout(void **)
{
    static const char *const stores[] = {"memory", "cache"};
    for (int i = 0; i < 2; i++) {
        struct world *world = open_hosts();
        say(world,
            "add store cache on b save=\"\"\nadd server web on a sessions=%s session_timeout=1min\n"
            "add client users on users-1 to=web op=http rate=20/s people=10",
            stores[i]);
        plain_run_ms(world, 5000);
        say(world, "set users rate=0/s");
        plain_run_ms(world, 70000);
        say(world, "set users rate=20/s");
        assert_int_equal(impact_at(world, 80000).logged_out, 0);
        same(world, "users.logged_out", 10);
        same(world, "world.downtime", 0);

        strike(world, FAULT_KILL, i == 0 ? "web" : "cache", NULL, 1000);
        const struct impact impact = impact_at(world, 95000);
        assert_int_equal(impact.logged_out, 10);
        assert_int_equal(impact.lost, 0);
        plain_close(world);
    }
}

/* One user arrives each second at a dead server. In the k-th second, each of k users would have
 * sent one message to k recipients, until the second room begins. */
static void only_users_who_have_arrived_count(void **)
{
    struct world *world = open_hosts();
    say(world, "add server chat on a websocket=yes\nkill chat\n"
               "add client users on users-1 to=chat op=ws connections=100 room=4 send=1/s "
               "connect_rate=1/s");
    assert_int_equal(impact_at(world, 4010).failed, 1 + 4 + 9 + 16);
    assert_int_equal(impact_at(world, 6010).failed, 30 + (16 + 1) + (16 + 4));

    say(world, "set users connections=2");
    assert_int_equal(impact_at(world, 16010).failed, 67 + 10 * 4);
    say(world, "remove users");
    assert_int_equal(impact_at(world, 30000).failed, 107);
    plain_close(world);
}

static void a_lost_message_is_not_slow_too(void **)
{
    static const char *const systems[] = {
        "add rabbitmq mq on a\nadd client orders on users-1 to=mq op=publish confirms=yes",
        "add kafka mq on a\nadd client orders on users-1 to=mq op=produce"};
    for (int i = 0; i < 2; i++) {
        struct world *world = open_hosts();
        say(world, "%s rate=10/s count=50 start=5s\nadd worker mail on b from=mq\nkill mail",
            systems[i]);
        assert_int_equal(impact_at(world, 14000).slow, 0);
        assert_int_equal(impact_at(world, 30000).slow, 50);

        say(world, "destroy a");
        const struct impact impact = impact_at(world, 31000);
        assert_int_equal(impact.lost, 50);
        assert_int_equal(impact.slow, 0);
        plain_close(world);
    }
}

/* Each system has no failure and no outage, but something hangs when it is read at 40 s. */
static void what_still_waits_is_slow(void **)
{
#define STEADY " rate=10/s arrival=constant start=5s"
    static const struct {
        const char *system, *fault;
        uint64_t slow;
    } rows[] = {
        /* The requests from 10 s to 39 s. */
        {"add server web on a\nadd server other on b\nadd client calm on users-1 to=other" STEADY
         "\nadd client users on users-1 to=web timeout=60s" STEADY,
         "pause web", 290},
        {"add server web on a websocket=yes\nadd server other on b websocket=yes\n"
         "add client calm on users-1 to=other op=ws connections=5 send=5/s\n"
         "add client users on users-1 to=web op=ws connections=1 send=10/s timeout=32s",
         "pause web", 285},
        /* The messages from 10 s to 30 s. */
        {"add kafka log on a\nadd worker mail on b from=log\nadd worker audit on c from=log\n"
         "add client users on users-1 to=log" STEADY,
         "kill audit", 200},
        {"add kafka log on a\nroute order \"publish log orders\"\nadd server web on b route=order\n"
         "add worker mail on c from=log\nadd client users on users-1 to=web" STEADY,
         "kill log", 200}};

    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        struct world *world = open_hosts();
        say(world, "%s", rows[i].system);
        assert_int_equal(impact_at(world, 10000).slow, 0);
        say(world, "%s", rows[i].fault);
        const struct impact impact = impact_at(world, 40000);
        assert_in_range(impact.slow, rows[i].slow - 6, rows[i].slow + 6);
        assert_int_equal(impact.lost + impact.failed, 0);

        if (strcmp(rows[i].fault, "kill log") == 0) {
            say(world, "start log");
            assert_in_range(impact_at(world, 70000).slow, 250, 400);
        }
        plain_close(world);
    }
}

/* Ten users miss 18 of their turns, each of which would have reached ten recipients. */
static void sends_that_resend_holds_back_have_failed(void **)
{
    struct world *world = open_hosts();
    say(world,
        "add mysql db on b\nadd table messages on db\n"
        "route send \"insert messages id catch duplicate-key return repeated\"\n"
        "add server chat on a websocket=yes route=send history=messages\n"
        "add client users on users-1 to=chat op=ws connections=10 room=10 send=1/s resend=yes");
    assert_int_equal(impact_at(world, 10000).failed, 0);
    strike(world, FAULT_PAUSE, "db", NULL, 20000);
    const uint64_t failed = impact_at(world, 35000).failed;
    assert_in_range(failed, 1800, 1900);
    assert_int_equal(impact_at(world, 40000).failed, failed);
    plain_close(world);
}

static void the_duplicates_of_different_clients_add_up(void **)
{
    struct world *world = open_hosts();
    say(world, "add store cache on a\nadd rabbitmq mq on b\n"
               "add worker mail on c from=mq threads=3 work=1s\n"
               "add client likes on users-1 to=cache op=incr retry=1 count=5 start=3s\n"
               "add client orders on users-1 to=mq confirms=yes count=3 start=3s");
    plain_run_ms(world, 2900);
    say(world, "pause cache");
    plain_run_ms(world, 3500);
    say(world, "cut c -> b"); /* The worker's acknowledgments are lost. */
    plain_run_ms(world, 4500);
    say(world, "resume cache\npower-cut c\nheal all\nkill mq\nstart mq\npower-on c");

    assert_int_equal(impact_at(world, 40000).wrong, 5 + 3);
    same(world, "likes.duplicated", 5);
    same(world, "orders.done_twice", 3);
    plain_close(world);
}

static void a_row_whose_event_was_lost_counts_once(void **)
{
    struct world *world = open_hosts();
    say(world,
        "add mysql db on c\nadd table orders on db\nadd rabbitmq mq on b\n"
        "route order \"insert orders id; publish mq orders:id\"\nadd server web on a route=order\n"
        "add worker mail on c from=mq\nadd client users on users-1 to=web op=http rate=20/s");
    struct impact impact = impact_at(world, 5000);
    assert_true(impact_is_zero(&impact));

    strike(world, FAULT_POWER_CUT, NULL, "b", 10000);
    plain_run_ms(world, 60000);
    say(world, "set users rate=0/s");
    impact = impact_at(world, 70000);
    assert_true(impact.lost > 100 && impact.wrong != 0);
    same(world, "orders.rows_without_event", (int64_t)(impact.lost + impact.wrong));
    plain_close(world);
}

static void a_span_has_its_own_harm_and_line(void **)
{
    const struct impact before = {9, 100, 40, 7, 3, .downtime_ns = 2 * SECOND_NS};
    struct impact after = {5, 1300, 70, 57, 5, .downtime_ns = 14340 * MS_NS};
    char line[200];

    struct impact span = impact_between(&before, &after);
    assert_true(impact_harm(&span) == 1200 + 60 + 5 + 20);
    impact_append_line(&TEXT(line), &span, LANGUAGE_EN);
    assert_string_equal(line, "1,200 failed, 30 logged out, 50 slow, 2 wrong, 12.3 s of downtime");

    after = (struct impact){.lost = 10, .downtime_ns = 3 * SECOND_NS, .is_down = true};
    span = impact_between(&before, &after);
    impact_append_line(&TEXT(line), &span, LANGUAGE_KO);
    assert_string_equal(line, "유실 1건, 복구되지 않음");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(random_systems_agree_with_their_traces),
        cmocka_unit_test(an_expired_session_is_no_logout),
        cmocka_unit_test(only_users_who_have_arrived_count),
        cmocka_unit_test(a_lost_message_is_not_slow_too),
        cmocka_unit_test(what_still_waits_is_slow),
        cmocka_unit_test(sends_that_resend_holds_back_have_failed),
        cmocka_unit_test(the_duplicates_of_different_clients_add_up),
        cmocka_unit_test(a_row_whose_event_was_lost_counts_once),
        cmocka_unit_test(a_span_has_its_own_harm_and_line),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
