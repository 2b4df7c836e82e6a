/*
 * Tests that an external app's input is part of the run, so that every way of moving through time
 * replays it.
 */
#include "lab/base/errors.h"
#include "lab/session/history/external_input_log.h"
#include "tests/unit/fixtures/dice.h"
#include "tests/unit/fixtures/external_session_fixture.h"

/* --- Chunks ----------------------------------------------------------------------------------- */

static void append_random_input(struct input_log *tape, struct dice *dice, uint32_t max_bytes)
{
    static char words[200000];
    struct input_log_input input = {
        tape->time_ns + draw(dice, 3) * draw(dice, 100000), 0, false, {0}};
    input.events = tape->events + draw(dice, 5);
    input.repeated = draw(dice, 2) != 0;
    input.input.kind = draw(dice, EXTERNAL_APP_LEAVES + 1);
    input.input.number = draw(dice, 2000);
    input.input.to = input.input.kind == EXTERNAL_APP_OPENS ? draw(dice, 900) : 0;
    if (input.input.kind == EXTERNAL_APP_SENDS) {
        input.input.bytes = draw(dice, max_bytes);
        memset(words, (int)(input.input.bytes % 251), input.input.bytes + 1);
        input.input.words = words;
    }
    assert_true(input_log_append(tape, &input));
}

/* Returns a checksum of the first `count` inputs of a log. */
static uint64_t sum(const struct input_log *tape, uint64_t count)
{
    struct input_log_reader reader = input_log_at(tape, 0);
    struct input_log_input input;
    uint64_t all = 0;
    for (uint64_t i = 0; i < count; i++) {
        assert_true(input_log_next(&reader, &input));
        const struct external_app_input *said_here = &input.input;
        all = all * 31 + input.time_ns + input.events * 7 + said_here->kind + said_here->number +
              said_here->to + input.repeated;
        for (uint32_t b = 0; b < said_here->bytes; b += 977)
            all = all * 31 + (unsigned char)said_here->words[b];
    }
    return all;
}

static void logs_share_their_common_prefix(void **unused)
{
    (void)unused;
    for (uint64_t seed = 1; seed <= 6; seed++) {
        struct dice dice = {seed};
        struct input_log_memory memory = {0, INPUT_LOG_BYTES_MAX};
        struct input_log first = {.memory = &memory}, second = first, third = first;
        uint32_t max_bytes = seed % 2 ? 200 : 150000; /* Some inputs are larger than a chunk. */
        for (uint32_t i = 0; i < (seed % 2 ? 3000u : 30u); i++)
            append_random_input(&first, &dice, max_bytes);
        uint64_t common = draw(&dice, (uint32_t)first.count + 1), bytes = memory.bytes;
        uint64_t of_common = sum(&first, common), of_first = sum(&first, first.count);
        assert_true(input_log_share(&second, &first, common));
        assert_int_equal(memory.bytes, bytes);
        append_random_input(&second, &dice, max_bytes);
        append_random_input(&first, &dice, max_bytes);
        append_random_input(&second, &dice, max_bytes);
        assert_int_equal(sum(&first, first.count - 1), of_first);
        assert_int_equal(sum(&second, common), of_common);
        uint64_t of_second = sum(&second, second.count), count = second.count;
        assert_true(input_log_share(&third, &second, count));
        assert_true(input_log_join(&third, &first));
        assert_int_equal(sum(&third, count), of_second);
        assert_int_equal(third.count, count + first.count);
        input_log_truncate(&first, common);
        append_random_input(&first, &dice, max_bytes);
        assert_int_equal(sum(&first, common), of_common);
        assert_int_equal(sum(&third, count), of_second);
        for (uint64_t i = 0; i < 20; i++) {
            uint64_t number = draw(&dice, (uint32_t)count + 1);
            struct input_log_reader there = input_log_at(&second, number);
            struct input_log_input input;
            assert_int_equal(there.number, number);
            if (input_log_next(&there, &input))
                assert_in_range(input_log_before(&second, input.time_ns), 0, number);
        }
        assert_int_equal(input_log_before(&second, second.time_ns + 1), second.count);
        input_log_clear(&first);
        input_log_clear(&second);
        input_log_clear(&third);
        assert_int_equal(memory.bytes, 0);
    }
}

/* --- Replaying a run -------------------------------------------------------------------------- */

static void a_rewind_replays_the_apps_input(void **unused)
{
    (void)unused;
    struct session *session = served(SHOP, true, 0);
    assert_false(says(session, 1, "PING"));
    assert_true(does(session, EXTERNAL_APP_OPENS, 1));
    to(session, SECOND_NS);
    assert_true(says(session, 1, "SET order:1 tea"));
    to(session, 2 * SECOND_NS);
    assert_true(says(session, 1, "SET order:1 coffee"));
    assert_true(says(session, 1, "SET order:2 cake"));
    to(session, 3 * SECOND_NS);
    assert_int_equal(heard_answers, 3);
    uint64_t digest = session_digest(session);
    assert_true(session_rewind(session, 2 * SECOND_NS));
    assert_true(holds(session, "shop.commands == 1"));
    assert_false(session_connected(session));
    assert_false(says(session, 1, "SET order:1 nothing"));
    assert_true(session_behind(session));
    to(session, 3 * SECOND_NS);
    assert_int_equal(session_digest(session), digest);
    assert_int_equal(heard_answers, 3); /* Replayed responses are not delivered to the app. */
    assert_string_equal(told(session, "tell cache GET order:1"), "\"coffee\"\n");
    assert_true(session_rewind(session, 2 * SECOND_NS));
    assert_string_equal(told(session, "tell cache GET order:1"), "\"tea\"\n");
    session_close(session);
}

static void a_new_connection_after_a_rewind_starts_a_branch(void **unused)
{
    (void)unused;
    struct session *session = served(SHOP, true, 0);
    struct session_branch branch;
    assert_true(does(session, EXTERNAL_APP_OPENS, 1));
    assert_true(does(session, EXTERNAL_APP_OPENS, 2));
    assert_true(says(session, 1, "SET order:1 tea"));
    to(session, SECOND_NS);
    assert_true(says(session, 1, "SET order:1 coffee"));
    to(session, 2 * SECOND_NS);
    uint64_t left = session_digest(session);
    assert_true(session_rewind(session, SECOND_NS));
    assert_true(does(session, EXTERNAL_APP_OPENS, 1));
    assert_true(session_connected(session));
    /* The other open connections were closed. */
    assert_true(holds(session, "shop.connections == 1"));
    assert_true(session_branch(session, 1, &branch));
    assert_string_equal(branch.head->first, "an app connects to cache");
    assert_true(says(session, 1, "SET order:2 cake"));
    to(session, 3 * SECOND_NS);
    uint64_t digest = session_digest(session);
    line(session, "branch-go b1");
    assert_int_equal(session_digest(session), left);
    assert_false(says(session, 1, "PING"));
    line(session, "branch-go b2");
    assert_int_equal(session_digest(session), digest);
    assert_string_equal(told(session, "tell cache GET order:1"), "\"tea\"\n");
    assert_string_equal(told(session, "tell cache GET order:2"), "\"cake\"\n");
    session_close(session);
}

static void all_variants_receive_the_same_input(void **unused)
{
    (void)unused;
    struct session *session = served(SHOP, true, 0);
    assert_true(does(session, EXTERNAL_APP_OPENS, 1));
    assert_true(says(session, 1, "SET a 1"));
    to(session, SECOND_NS);
    line(session, "variant plain");
    line(session, "variant cut kill cache");
    assert_true(says(session, 1, "SET b 2"));
    to(session, 2 * SECOND_NS);
    assert_int_equal(heard_answers, 2);
    assert_true(says(session, 1, "SET c 3"));
    to(session, 3 * SECOND_NS);
    uint64_t digest = session_digest(session);
    assert_true(session_rewind(session, SECOND_NS));
    to(session, 3 * SECOND_NS);
    assert_int_equal(session_digest(session), digest);
    line(session, "keep plain");
    digest = session_digest(session);
    assert_true(session_rewind(session, 0));
    to(session, 3 * SECOND_NS);
    assert_int_equal(session_digest(session), digest);
    assert_string_equal(told(session, "tell cache GET c"), "\"3\"\n");
    session_close(session);
}

static void a_full_log_rejects_further_input(void **unused)
{
    (void)unused;
    struct session *session = served(SHOP, true, 200000);
    struct error error;
    char request[300] = "SET a ";
    uint32_t said_so_far = 0;
    memset(request + 6, 'v', 200);
    assert_true(does(session, EXTERNAL_APP_OPENS, 1));
    assert_false(session_input_full(session, &error));
    while (says(session, 1, request)) {
        to(session, session_now(session) + MS_NS);
        said_so_far++;
    }
    assert_in_range(said_so_far, 200, 900);
    assert_true(session_input_full(session, &error));
    assert_int_equal(error.id, ERROR_TAPE_FULL);
    to(session, session_now(session) + SECOND_NS);
    struct value commands;
    assert_true(session_figure(session, "shop.commands", &commands));
    assert_int_equal(commands.number, said_so_far);
    /* Closing a connection is always allowed. */
    assert_true(does(session, EXTERNAL_APP_CLOSES, 1));
    session_close(session);
}

static void passwords_are_never_recorded(void **unused)
{
    (void)unused;
    static const char *const lines[][2] = {
        {"AUTH secret", "AUTH ******"},
        {"auth shop secret", "auth shop ******"},
        {"HELLO 3 AUTH auth secret SETNAME a", "HELLO 3 AUTH auth ****** SETNAME a"},
        {"CONFIG SET save no requirepass secret", "CONFIG SET save no requirepass ******"},
        {"CONFIG SET MasterAuth secret", "CONFIG SET MasterAuth ******"},
        {"CONFIG GET requirepass maxmemory", "CONFIG GET requirepass maxmemory"},
        {"ACL SETUSER shop on >secret ~*", "ACL SETUSER shop on >****** ~*"},
        {"SET auth secret", "SET auth secret"},
    };
    struct session *session = served(SHOP, true, 0);
    assert_true(does(session, EXTERNAL_APP_OPENS, 1));
    for (size_t i = 0; i < sizeof lines / sizeof *lines; i++)
        assert_true(says(session, 1, lines[i][0]));
    uint64_t inputs;
    const struct input_log *tape = history_tape(session_variant(session, 0)->history, &inputs);
    struct input_log_reader reader = input_log_at(tape, inputs - sizeof lines / sizeof *lines);
    struct input_log_input input;
    for (size_t i = 0; input_log_next(&reader, &input); i++) {
        char words[200] = "";
        struct string word;
        const char *at = input.input.words;
        while (string_next(&at, input.input.words + input.input.bytes, &word))
            snprintf(words + strlen(words), sizeof words - strlen(words), "%s%s",
                     words[0] ? " " : "", word.at);
        assert_string_equal(words, lines[i][1]);
    }
    session_close(session);
}

/* After random requests, faults, pauses and rewinds, replaying the run must give the same
 * digest. */
static void any_run_can_be_repeated(void **unused)
{
    (void)unused;
    static const char *const faults[][2] = {{"pause cache for 300ms", "scheduled"},
                                            {"power-cut redis-1", "after 50ms power-on redis-1"},
                                            {"restart cache after 50ms", "scheduled"},
                                            {"cut laptop redis-1", "after 100ms heal all"},
                                            {"set cache appendonly=yes", "scheduled"}};
    struct dice dice = {5};
    struct error error;
    char request[64];
    struct session *session = served(SHOP, true, 0);
    for (uint32_t step = 0; step < 3000; step++) {
        uint32_t choice = draw(&dice, 400), number = 1 + draw(&dice, 4);
        if (choice < 6)
            for (uint32_t fault = draw(&dice, 5), i = 0; i < 2; i++)
                session_line(session, faults[fault][i], &error);
        else if (choice < 8)
            assert_true(
                session_rewind(session, session_now(session) / 100 * (80 + draw(&dice, 21))));
        else if (choice < 60)
            does(session, draw(&dice, 5) ? EXTERNAL_APP_OPENS : EXTERNAL_APP_CLOSES, number);
        else if (choice < 200)
            session_advance(session, session_now(session) + draw(&dice, 40000) * 1000, 0);
        snprintf(request, sizeof request, "%s k:%u %u", draw(&dice, 3) ? "SET" : "LPUSH",
                 draw(&dice, 50), step);
        says(session, number, request);
    }
    uint64_t end_ns = session_tip(session) + SECOND_NS;
    to(session, end_ns);
    uint64_t digest = session_digest(session), events = session_events(session);
    assert_true(holds(session, "shop.acked >= 100"));
    for (uint32_t i = 0; i < 4; i++) {
        assert_true(session_rewind(session, end_ns / 4 * draw(&dice, 4)));
        to(session, end_ns);
        assert_int_equal(session_digest(session), digest);
        assert_int_equal(session_events(session), events);
    }
    line(session, "branch whole");
    assert_true(session_rewind(session, end_ns / 2));
    assert_true(does(session, EXTERNAL_APP_OPENS, 1));
    line(session, "branch-go whole");
    assert_int_equal(session_digest(session), digest);
    session_close(session);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(logs_share_their_common_prefix),
        cmocka_unit_test(a_rewind_replays_the_apps_input),
        cmocka_unit_test(a_new_connection_after_a_rewind_starts_a_branch),
        cmocka_unit_test(all_variants_receive_the_same_input),
        cmocka_unit_test(a_full_log_rejects_further_input),
        cmocka_unit_test(passwords_are_never_recorded),
        cmocka_unit_test(any_run_can_be_repeated),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
