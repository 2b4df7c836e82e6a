/*
 * Tests that an external app's input is part of the run, so that every way of moving through time
 * replays it.
 */
/* Tier: ci, serve. */
#include "lab/base/errors.h"
#include "lab/session/history/external_input_log.h"
#include "tests/unit/fixtures/dice.h"
#include "tests/unit/fixtures/external_session_fixture.h"

/* --- Chunks ----------------------------------------------------------------------------------- */

static void append_random_input(struct input_log *log, struct dice *rng, uint32_t max_bytes)
{
    static char payload[200000];
    struct input_log_input input = {log->time_ns + draw(rng, 3) * draw(rng, 100000), 0, false, {0}};
    input.events = log->events + draw(rng, 5);
    input.is_replayed = draw(rng, 2) != 0;
    input.input.kind = draw(rng, EXTERNAL_APP_CLOSE_NOW + 1);
    input.input.number = draw(rng, 2000);
    input.input.to = input.input.kind == EXTERNAL_APP_CONNECT ? draw(rng, 900) : 0;
    if (input.input.kind == EXTERNAL_APP_SEND) {
        input.input.bytes = draw(rng, max_bytes);
        memset(payload, (int)(input.input.bytes % 251), input.input.bytes + 1);
        input.input.packed_args = payload;
    }
    assert_true(input_log_append(log, &input));
}

/* Returns a checksum of the first `count` inputs of a log. */
static uint64_t sum(const struct input_log *log, uint64_t count)
{
    struct input_log_reader reader = input_log_at(log, 0);
    struct input_log_input input;
    uint64_t hash = 0;
    for (uint64_t i = 0; i < count; i++) {
        assert_true(input_log_next(&reader, &input));
        const struct external_app_input *app_input = &input.input;
        hash = hash * 31 + input.time_ns + input.events * 7 + app_input->kind + app_input->number +
               app_input->to + input.is_replayed;
        for (uint32_t b = 0; b < app_input->bytes; b += 977)
            hash = hash * 31 + (unsigned char)app_input->packed_args[b];
    }
    return hash;
}

static void logs_share_their_common_prefix(void **)
{
    for (uint64_t seed = 1; seed <= 6; seed++) {
        struct dice rng = {seed};
        struct input_log_memory memory = {0, INPUT_LOG_BYTES_MAX};
        struct input_log first = {.memory = &memory}, second = first, third = first;
        uint32_t max_bytes = seed % 2 ? 200 : 150000; /* Some inputs are larger than a chunk. */
        for (uint32_t i = 0; i < (seed % 2 ? 3000u : 30u); i++)
            append_random_input(&first, &rng, max_bytes);
        uint64_t common = draw(&rng, (uint32_t)first.count + 1), bytes = memory.bytes;
        uint64_t common_checksum = sum(&first, common), first_checksum = sum(&first, first.count);
        assert_true(input_log_share(&second, &first, common));
        assert_int_equal(memory.bytes, bytes);
        append_random_input(&second, &rng, max_bytes);
        append_random_input(&first, &rng, max_bytes);
        append_random_input(&second, &rng, max_bytes);
        assert_int_equal(sum(&first, first.count - 1), first_checksum);
        assert_int_equal(sum(&second, common), common_checksum);
        uint64_t second_checksum = sum(&second, second.count), count = second.count;
        assert_true(input_log_share(&third, &second, count));
        assert_true(input_log_join(&third, &first));
        assert_int_equal(sum(&third, count), second_checksum);
        assert_int_equal(third.count, count + first.count);
        input_log_truncate(&first, common);
        append_random_input(&first, &rng, max_bytes);
        assert_int_equal(sum(&first, common), common_checksum);
        assert_int_equal(sum(&third, count), second_checksum);
        for (uint64_t i = 0; i < 20; i++) {
            uint64_t number = draw(&rng, (uint32_t)count + 1);
            struct input_log_reader reader = input_log_at(&second, number);
            struct input_log_input input;
            assert_int_equal(reader.number, number);
            if (input_log_next(&reader, &input))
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

static void a_rewind_replays_the_apps_input(void **)
{
    struct session *session = open_app_session(SHOP, true, 0);
    assert_false(says(session, 1, "PING"));
    assert_true(send_app_event(session, EXTERNAL_APP_CONNECT, 1));
    advance_to(session, SECOND_NS);
    assert_true(says(session, 1, "SET order:1 tea"));
    advance_to(session, 2 * SECOND_NS);
    assert_true(says(session, 1, "SET order:1 coffee"));
    assert_true(says(session, 1, "SET order:2 cake"));
    advance_to(session, 3 * SECOND_NS);
    assert_int_equal(received_responses, 3);
    uint64_t digest = session_digest(session);
    assert_true(session_rewind(session, 2 * SECOND_NS));
    assert_true(holds(session, "shop.commands == 1"));
    assert_false(session_connected(session));
    assert_false(says(session, 1, "SET order:1 nothing"));
    assert_true(session_behind(session));
    advance_to(session, 3 * SECOND_NS);
    assert_int_equal(session_digest(session), digest);
    assert_int_equal(received_responses, 3); /* Replayed responses are not delivered to the app. */
    assert_string_equal(command_output(session, "tell cache GET order:1"), "\"coffee\"\n");
    assert_true(session_rewind(session, 2 * SECOND_NS));
    assert_string_equal(command_output(session, "tell cache GET order:1"), "\"tea\"\n");
    session_close(session);
}

static void a_new_connection_after_a_rewind_starts_a_branch(void **)
{
    struct session *session = open_app_session(SHOP, true, 0);
    struct session_branch branch;
    assert_true(send_app_event(session, EXTERNAL_APP_CONNECT, 1));
    assert_true(send_app_event(session, EXTERNAL_APP_CONNECT, 2));
    assert_true(says(session, 1, "SET order:1 tea"));
    advance_to(session, SECOND_NS);
    assert_true(says(session, 1, "SET order:1 coffee"));
    advance_to(session, 2 * SECOND_NS);
    uint64_t first_branch_digest = session_digest(session);
    assert_true(session_rewind(session, SECOND_NS));
    assert_true(send_app_event(session, EXTERNAL_APP_CONNECT, 1));
    assert_true(session_connected(session));
    /* The other open connections were closed. */
    assert_true(holds(session, "shop.connections == 1"));
    assert_true(session_branch(session, 1, &branch));
    assert_string_equal(branch.head->first, "an app connects to cache");
    assert_true(says(session, 1, "SET order:2 cake"));
    advance_to(session, 3 * SECOND_NS);
    uint64_t digest = session_digest(session);
    line(session, "branch-go b1");
    assert_int_equal(session_digest(session), first_branch_digest);
    assert_false(says(session, 1, "PING"));
    line(session, "branch-go b2");
    assert_int_equal(session_digest(session), digest);
    assert_string_equal(command_output(session, "tell cache GET order:1"), "\"tea\"\n");
    assert_string_equal(command_output(session, "tell cache GET order:2"), "\"cake\"\n");
    session_close(session);
}

static void all_variants_receive_the_same_input(void **)
{
    struct session *session = open_app_session(SHOP, true, 0);
    assert_true(send_app_event(session, EXTERNAL_APP_CONNECT, 1));
    assert_true(says(session, 1, "SET a 1"));
    advance_to(session, SECOND_NS);
    line(session, "variant plain");
    line(session, "variant cut kill cache");
    assert_true(says(session, 1, "SET b 2"));
    advance_to(session, 2 * SECOND_NS);
    assert_int_equal(received_responses, 2);
    assert_true(says(session, 1, "SET c 3"));
    advance_to(session, 3 * SECOND_NS);
    uint64_t digest = session_digest(session);
    assert_true(session_rewind(session, SECOND_NS));
    advance_to(session, 3 * SECOND_NS);
    assert_int_equal(session_digest(session), digest);
    line(session, "keep plain");
    digest = session_digest(session);
    assert_true(session_rewind(session, 0));
    advance_to(session, 3 * SECOND_NS);
    assert_int_equal(session_digest(session), digest);
    assert_string_equal(command_output(session, "tell cache GET c"), "\"3\"\n");
    session_close(session);
}

static void a_full_log_rejects_further_input(void **)
{
    struct session *session = open_app_session(SHOP, true, 200000);
    struct error error;
    char request[300] = "SET a ";
    uint32_t sent_count = 0;
    memset(request + 6, 'v', 200);
    assert_true(send_app_event(session, EXTERNAL_APP_CONNECT, 1));
    assert_false(session_input_full(session, &error));
    while (says(session, 1, request)) {
        advance_to(session, session_now(session) + MS_NS);
        sent_count++;
    }
    assert_in_range(sent_count, 200, 900);
    assert_true(session_input_full(session, &error));
    assert_int_equal(error.id, ERROR_TAPE_FULL);
    advance_to(session, session_now(session) + SECOND_NS);
    struct value commands;
    assert_true(session_figure(session, "shop.commands", &commands));
    assert_int_equal(commands.number, sent_count);
    /* Closing a connection is always allowed. */
    assert_true(send_app_event(session, EXTERNAL_APP_CLOSE, 1));
    session_close(session);
}

static void passwords_are_never_recorded(void **)
{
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
    struct session *session = open_app_session(SHOP, true, 0);
    assert_true(send_app_event(session, EXTERNAL_APP_CONNECT, 1));
    for (size_t i = 0; i < sizeof lines / sizeof *lines; i++)
        assert_true(says(session, 1, lines[i][0]));
    uint64_t inputs;
    const struct input_log *log = history_tape(session_variant(session, 0)->history, &inputs);
    struct input_log_reader reader = input_log_at(log, inputs - sizeof lines / sizeof *lines);
    struct input_log_input input;
    for (size_t i = 0; input_log_next(&reader, &input); i++) {
        char recorded[200] = "";
        struct string argument;
        const char *at = input.input.packed_args;
        while (string_next(&at, input.input.packed_args + input.input.bytes, &argument))
            snprintf(recorded + strlen(recorded), sizeof recorded - strlen(recorded), "%s%s",
                     recorded[0] ? " " : "", argument.at);
        assert_string_equal(recorded, lines[i][1]);
    }
    session_close(session);
}

/* After random requests, faults, pauses and rewinds, replaying the run must give the same
 * digest. */
static void any_run_can_be_repeated(void **)
{
    static const char *const faults[][2] = {{"pause cache for 300ms", "scheduled"},
                                            {"power-cut redis-1", "after 50ms power-on redis-1"},
                                            {"restart cache after 50ms", "scheduled"},
                                            {"cut laptop redis-1", "after 100ms heal all"},
                                            {"set cache appendonly=yes", "scheduled"}};
    struct dice rng = {5};
    struct error error;
    char request[64];
    struct session *session = open_app_session(SHOP, true, 0);
    for (uint32_t step = 0; step < 3000; step++) {
        uint32_t choice = draw(&rng, 400), connection = 1 + draw(&rng, 4);
        if (choice < 6)
            for (uint32_t fault = draw(&rng, 5), i = 0; i < 2; i++)
                session_line(session, faults[fault][i], &error);
        else if (choice < 8)
            assert_true(
                session_rewind(session, session_now(session) / 100 * (80 + draw(&rng, 21))));
        else if (choice < 60)
            send_app_event(session, draw(&rng, 5) ? EXTERNAL_APP_CONNECT : EXTERNAL_APP_CLOSE,
                           connection);
        else if (choice < 200)
            session_advance(session, session_now(session) + draw(&rng, 40000) * 1000, 0);
        snprintf(request, sizeof request, "%s k:%u %u", draw(&rng, 3) ? "SET" : "LPUSH",
                 draw(&rng, 50), step);
        says(session, connection, request);
    }
    uint64_t end_ns = session_tip(session) + SECOND_NS;
    advance_to(session, end_ns);
    uint64_t digest = session_digest(session), events = session_events(session);
    assert_true(holds(session, "shop.acked >= 100"));
    for (uint32_t i = 0; i < 4; i++) {
        assert_true(session_rewind(session, end_ns / 4 * draw(&rng, 4)));
        advance_to(session, end_ns);
        assert_int_equal(session_digest(session), digest);
        assert_int_equal(session_events(session), events);
    }
    line(session, "branch whole");
    assert_true(session_rewind(session, end_ns / 2));
    assert_true(send_app_event(session, EXTERNAL_APP_CONNECT, 1));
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
