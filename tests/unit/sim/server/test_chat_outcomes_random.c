/*
 * Breaks random chats with heartbeats, and compares their late deliveries with a count from the
 * trace. The downtime must never fall, and must stop growing once every fault has been repaired.
 *
 * Usage: test_chat_outcomes_random [COUNT [FIRST]] runs COUNT seeds starting at FIRST.
 */
/* Tier: first, chat. */
#define SEEDS 50
#include "tests/unit/fixtures/leak_checks.h"
#include "tests/unit/fixtures/random_faults.h"

#include "sim/client/deadlines.h"

enum { FAULTS = 12, MAX_USERS = 12, MAX_MESSAGES = 8192, TIMEOUT_S = 2 };

struct observer {
    uint64_t sent_ns[MAX_MESSAGES];
    uint64_t original[MAX_MESSAGES]; /* A resend has a number of its own. */
    bool is_shown[MAX_MESSAGES][MAX_USERS + 1];
    uint64_t on_time, late;
};

static void observe_record(void *user, struct world *world, const struct record *record)
{
    struct observer *observer = user;
    if (record->what == TRACE_MESSAGE_SENT) {
        observer->sent_ns[record->a] = record->time_ns;
        observer->original[record->a] = record->a;
    }
    if (record->what == TRACE_MESSAGE_RESENT)
        observer->original[record->b] = record->a;
    if (record->what != TRACE_MESSAGE_DELIVERED && record->what != TRACE_MESSAGE_RECOVERED)
        return;

    const uint64_t message = observer->original[record->a];
    /* A resend also reaches users who arrived after the original, and to whom it is not owed. */
    if (message != record->a && !deliveries_is_recipient(world, record->who, (uint32_t)record->b,
                                                         observer->sent_ns[message]))
        return;
    if (observer->is_shown[message][record->b])
        return;
    observer->is_shown[message][record->b] = true;

    if (record->time_ns - observer->sent_ns[message] > TIMEOUT_S * SECOND_NS)
        observer->late++;
    else
        observer->on_time++;
}

static void build_chat(struct world *world, uint64_t seed)
{
    static const char *const hosts[] = {"phones", "edge-1", "chat-1", "chat-2", "data-1"};
    static const char *const stacks[] = {"stomp heartbeat=1s", "netty websocket=yes"};
    static const char *const balancers[] = {"program=nginx check=no max_fails=0",
                                            "inter=1s on_marked_down=shutdown-sessions"};
    static const char *const recoveries[] = {"", "catch_up=gap", "catch_up=gap resend=yes"};
    random_state = seed;

    say(world, "seed %u", (unsigned)seed);
    for (size_t i = 0; i < sizeof hosts / sizeof *hosts; i++)
        say(world, "machine %s", hosts[i]);
    say(world, "add store hub on data-1");
    say(world, "add mysql db on data-1");
    say(world, "add table messages on db");
    say(world, "route send \"insert messages id catch duplicate-key return repeated\"");
    say(world, "route sync \"select messages limit 100\"");

    for (unsigned i = 1; i <= 2; i++)
        say(world,
            "add server v%u on chat-%u stack=%s bus=hub route=send history=messages "
            "history_route=sync",
            i, i, ONE_OF(stacks));
    say(world, "add balancer lb on edge-1 to=v1,v2 %s", ONE_OF(balancers));
    say(world,
        "add client users on phones to=lb op=ws people=%d room=4 send=0.5/s timeout=%ds "
        "retry=unlimited retry_delay=1s heartbeat=1s %s",
        MAX_USERS, TIMEOUT_S, ONE_OF(recoveries));
}

static void inject_fault(struct world *world)
{
    static const char *const lines[] = {
        "power-cut chat-1",       "power-on chat-1",    "power-cut edge-1",
        "power-on edge-1",        "pause v2 for 5s",    "restart v2 clean",
        "restart hub after 3s",   "pause db for 3s",    "cut edge-1 chat-2",
        "cut phones edge-1",      "heal all",           "pause users for 4s",
        "restart users",          "set users people=8", "set users people=12",
        "set users close_wait=6s"};
    plain_try(world, ONE_OF(lines));
}

static void check_outcomes(struct world *world, const struct observer *observer)
{
    const uint32_t users = component_find(world, "users");
    const struct delivery_outcomes outcomes = deadlines_count_outcomes(world, users);
    assert_int_equal(outcomes.on_time, observer->on_time);
    assert_int_equal(outcomes.late, observer->late);
    assert_int_equal(outcomes.on_time + deadlines_sum_failures(&outcomes) + outcomes.in_flight,
                     deliveries_of(world, users).expected);

    assert_in_range(plain_metric(world, "users.stranded"), 0,
                    plain_metric(world, "users.connections"));
    plain_check(world);
}

static void check_recovery(struct world *world)
{
    static const char *const repairs[] = {"heal all", "power-on chat-1", "power-on edge-1"};
    /* Only resends are left if the users stop typing first. */
    if (draw(2))
        say(world, "set users send=0/s");
    for (size_t i = 0; i < sizeof repairs / sizeof *repairs; i++)
        plain_try(world, repairs[i]);
    run_more_ms(world, 90000);

    const int64_t downtime_ns = plain_metric(world, "world.downtime");
    const int64_t dark_ns = plain_metric(world, "users.dark");
    run_more_ms(world, 10000);
    same(world, "users.offline", 0);
    same(world, "world.downtime", downtime_ns);
    same(world, "users.dark", dark_ns);
}

static void the_metrics_agree_with_what_users_were_shown(void **)
{
    static struct observer observer;
    uint64_t late = 0;

    for (uint64_t seed = first_seed; seed < first_seed + seed_count; seed++) {
        struct world *world = plain_open();
        memset(&observer, 0, sizeof observer);
        trace_listen(world, observe_record, &observer);
        build_chat(world, seed);

        for (unsigned i = 0; i < FAULTS; i++) {
            const int64_t downtime_ns = plain_metric(world, "world.downtime");
            run_more_ms(world, 100 + draw(5000));
            inject_fault(world);
            assert_true(plain_metric(world, "world.downtime") >= downtime_ns);
            check_outcomes(world, &observer);
            assert_dead_processes_hold_nothing(world);
        }
        check_recovery(world);
        check_outcomes(world, &observer);

        late += observer.late;
        assert_nothing_leaks(world);
        plain_close(world);
    }
    assert_true(seed_count < SEEDS || late > 0);
}

int main(int argc, char **argv)
{
    parse_seed_arguments(argc, argv);
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_metrics_agree_with_what_users_were_shown),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
