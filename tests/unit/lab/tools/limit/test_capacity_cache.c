/* Tests that the trials of a capacity search share work without changing each other's verdicts. */
/* Tier: first, analysis. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <string.h>

#include "lab/tools/limit/capacity.h"

static const char chat[] =
    "machine chat-1\nmachine users-1\nadd server chat on chat-1 stack=stomp startup=0s\n"
    "add client crowd on users-1 to=chat op=ws people=100 connect_rate=200/s send=0.01/s room=3\n";

struct tried {
    struct capacity_verdict verdict;
    uint64_t digest, simulated_events;
};

static struct session *spare; /* If a test sets this, the next trial takes it. */

static struct tried try_users(struct capacity_setup setup)
{
    struct capacity_trial trial;
    struct error error;
    const struct session_options options = {.history_every = HISTORY_NO_PAST, .spare = spare};
    struct session *session = session_open(chat, strlen(chat), &options, &error);
    spare = NULL;
    assert_int_equal(session_build(session), SESSION_BUILT);
    assert_true(capacity_trial_begin(&trial, session, "crowd", &setup, &error));
    assert_true(capacity_trial_advance(&trial, 0));
    assert_null(trial.error.id);
    assert_int_equal(trial.verdict.outcome, CAPACITY_KEEPS_UP);

    const struct tried tried = {.verdict = trial.verdict,
                                .digest = session_digest(session),
                                .simulated_events = session_events(session) - trial.skipped_events};
    capacity_trial_end(&trial);
    session_close(session);
    return tried;
}

static void a_checkpoint_saves_events_and_gives_the_same_run(void **)
{
    struct capacity_setup setup = {.users = 470,
                                   .late_commands = "set chat inbound_threads=16\n",
                                   .cache = capacity_cache_open()};
    const struct tried alone = try_users(setup);
    capacity_cache_close(setup.cache);

    setup.cache = capacity_cache_open();
    try_users((struct capacity_setup){.users = 500, .cache = setup.cache});
    const struct tried resumed = try_users(setup);
    assert_int_equal(resumed.digest, alone.digest);
    assert_memory_equal(resumed.verdict.utilization, alone.verdict.utilization,
                        sizeof alone.verdict.utilization);
    assert_in_range(resumed.simulated_events, 1, alone.simulated_events - 400 * 10);
    capacity_cache_close(setup.cache);
}

static void only_the_same_trial_reuses_a_verdict(void **)
{
    struct capacity_setup setup = {.users = 50, .cache = capacity_cache_open()};
    const struct tried first = try_users(setup), again = try_users(setup);
    assert_int_equal(again.simulated_events, 0);
    assert_int_equal(again.verdict.estimate, first.verdict.estimate);

    strcpy(setup.late_commands, "set chat inbound_threads=16\n");
    assert_int_not_equal(try_users(setup).simulated_events, 0);
    setup.world_key++;
    assert_int_not_equal(try_users(setup).simulated_events, 0);
    capacity_cache_close(setup.cache);
}

static void the_pages_of_a_larger_run_give_the_same_run(void **)
{
    struct capacity_setup setup = {.users = 50, .cache = capacity_cache_open()};
    struct error error;
    const struct tried fresh = try_users(setup);
    capacity_cache_close(setup.cache);

    spare = session_open(chat, strlen(chat), &(struct session_options){0}, &error);
    assert_int_equal(session_build(spare), SESSION_BUILT);
    assert_true(session_line(spare, "run 10s", &error));
    setup.cache = capacity_cache_open();
    assert_int_equal(try_users(setup).digest, fresh.digest);
    capacity_cache_close(setup.cache);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_checkpoint_saves_events_and_gives_the_same_run),
        cmocka_unit_test(the_pages_of_a_larger_run_give_the_same_run),
        cmocka_unit_test(only_the_same_trial_reuses_a_verdict)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
