/*
 * Tests sharing a run with an external app as text, with or without its data, replaying it, and
 * rerunning it with another setting.
 */
#include <unistd.h>

#include "tests/unit/fixtures/dice.h"
#include "tests/unit/fixtures/external_session_fixture.h"
#include "tests/unit/fixtures/shared_run.h"

#include "lab/base/errors.h"

static void share_run(struct session *session, struct shared *shared)
{
    shared->used = 0;
    assert_true(session_share(session, line_keep, shared));
}

/* Asserts that the shared run opens, ends with the same digest, and is shared again as the same
 * text. */
static void assert_shared_run_replays(struct session *session)
{
    static struct shared first, second;
    uint64_t digest = session_digest(session), end_ns = session_now(session);
    share_run(session, &first);
    struct session *replayed = open_app_session(first.words, false, 0);
    assert_int_not_equal(session_finish(replayed, end_ns), SESSION_FAILED);
    assert_int_equal(session_digest(replayed), digest);
    share_run(replayed, &second);
    assert_string_equal(strstr(first.words, "\nheard"), strstr(second.words, "\nheard"));
    session_close(replayed);
}

/* --- Sharing ---------------------------------------------------------------------------------- */

static void a_shared_run_contains_the_apps_input(void **)
{
    static struct shared shared;
    struct session *session = open_app_session(SHOP, true, 0);
    struct external_app_input port = {.kind = EXTERNAL_APP_EXPOSE_PORT, .port = 16379};
    port.to = component_find(session_variant(session, 0)->world, "cache");
    assert_true(session_input(session, &port));
    assert_true(send_app_event(session, EXTERNAL_APP_CONNECT, 1));
    assert_true(says(session, 1, "SET order:1 tea"));
    advance_to(session, SECOND_NS);
    line(session, "pause cache for 100ms");
    assert_true(says(session, 1, "SET order:\n\x1b[2J%\xff \"quoted\\\" 커피"));
    assert_true(send_app_event(session, EXTERNAL_APP_CLOSE, 1));
    advance_to(session, 2 * SECOND_NS);
    share_run(session, &shared);
    assert_non_null(
        strstr(shared.words, "# Your app's keys and values are included without masking."));
    assert_non_null(strstr(shared.words, "heard 0s 0 serves cache 16379\n"));
    assert_non_null(strstr(shared.words, " 1 opens cache\n"));
    assert_non_null(strstr(shared.words, "SET order:1 tea\n"));
    assert_non_null(
        strstr(shared.words, "SET order:%0A%1B[2J%25%FF \"\\\"quoted\\\\\\\"\" 커피\n"));
    assert_shared_run_replays(session);
    session_close(session);
}

static void requests_of_any_length_are_written(void **)
{
    static char packed[60000];
    static const uint32_t lengths[] = {0, 1, 990, 999, 1000, 1001, 5000, 30000};
    struct session *session = open_app_session(SHOP, true, 0);
    char *at = string_pack(packed, string_of("RPUSH"));
    at = string_pack(at, string_of("list"));
    for (size_t i = 0; i < sizeof lengths / sizeof *lengths; i++) {
        static char argument[30001];
        memset(argument, i % 2 ? 'a' : '\n', lengths[i]);
        at = string_pack(at, (struct string){argument, lengths[i]});
    }
    for (unsigned i = 0; i < 100; i++)
        at = string_pack(at, string_of("x"));
    struct external_app_input input = {.kind = EXTERNAL_APP_SEND, .number = 1, .wire_bytes = 50000};
    input.packed_args = packed;
    input.bytes = (uint32_t)(at - packed);
    assert_true(send_app_event(session, EXTERNAL_APP_CONNECT, 1));
    assert_true(session_input(session, &input));
    advance_to(session, SECOND_NS);
    assert_shared_run_replays(session);
    session_close(session);
}

static void invalid_lines_are_reported(void **)
{
    static const struct {
        const char *line;
        const struct error_code *id;
        uint32_t column;
    } lines[] = {
        {"heard", ERROR_MISSING_WORD, 1},
        {"heard 1s", ERROR_MISSING_WORD, 7},
        {"heard soon 0 1 reads", ERROR_BAD_VALUE, 7},
        {"heard 1s 0 1 shouts", ERROR_NOT_A_CHOICE, 14},
        {"heard 1s 0 1 opens", ERROR_MISSING_WORD, 14},
        {"heard 1s 0 1 opens Cache", ERROR_BAD_NAME, 20},
        {"heard 1s 0 99999999 reads", ERROR_OUT_OF_RANGE, 12},
        {"heard 1s 0 1 closes now", ERROR_EXTRA_WORD, 21},
        {"heard 1s 0 1 says", ERROR_MISSING_WORD, 14},
        {"heard 1s 0 1 says SET a %0", ERROR_BAD_BYTE, 25},
        {"heard more a", ERROR_NOTHING_SAID, 7},
        {"heard 1s 9 1 reads\nheard 1s 8 1 reads", ERROR_HEARD_EARLIER, 7},
        {"heard 1s 0 1 says PING\nact 1s 0 heal all\nheard rest a", ERROR_NOTHING_SAID, 7},
    };
    static const struct session_options options = {.arena_bytes = 64 << 20};
    for (size_t i = 0; i < sizeof lines / sizeof *lines; i++) {
        struct error error;
        char script[200];
        uint32_t line_number = 1;
        for (const char *c = lines[i].line; *c; c++)
            line_number += *c == '\n';
        snprintf(script, sizeof script, "%s\nseed 1\n", lines[i].line);
        assert_null(session_open(script, strlen(script), &options, &error));
        if (error.id != lines[i].id || error.column != lines[i].column || error.line != line_number)
            fail_msg("%s: error `%s` in %u:%u", lines[i].line,
                     error_template(error.id, LANGUAGE_EN), error.line, error.column);
    }
}

static void placeholders_replace_the_data(void **)
{
    static char text[65536];
    struct session *session = open_app_session(SHOP, true, 0);
    struct error error;
    char path[] = "/tmp/outage-test-XXXXXX";
    int descriptor = mkstemp(path);
    assert_true(descriptor >= 0);
    close(descriptor);
    assert_true(send_app_event(session, EXTERNAL_APP_CONNECT, 1));
    assert_true(says(session, 1, "SET user:7 alice EX 100"));
    assert_true(says(session, 1, "HSET cart:7 alice 5551234 bob 3"));
    assert_true(says(session, 1, "HGET cart:7 alice"));
    assert_true(says(session, 1, "SET count 41"));
    assert_true(says(session, 1, "INCR count"));
    advance_to(session, SECOND_NS);
    assert_true(session_share_file(session, path, true, &(struct output_backup){0}, &error));
    session_close(session);
    FILE *file = fopen(path, "r");
    assert_non_null(file);
    text[fread(text, 1, sizeof text - 1, file)] = 0;
    fclose(file);
    remove(path);
    assert_null(strstr(text, "alice"));
    assert_null(strstr(text, "5551234"));
    assert_non_null(strstr(text, "says SET user:0 aaaaa EX 100\n"));
    assert_non_null(strstr(text, "says HSET cart:0 aaaaa "));
    assert_non_null(strstr(text, "says HGET cart:0 aaaaa\n"));
    assert_non_null(strstr(text, "variable parts of its keys are masked"));
    session = open_app_session(text, false, 0);
    assert_int_not_equal(session_finish(session, SECOND_NS), SESSION_FAILED);
    assert_true(holds(session, "shop.refused == 0"));
    session_close(session);
}

/* --- Random runs ------------------------------------------------------------------------------ */

static void any_run_can_be_shared(void **)
{
    static const char *const faults[] = {"pause cache for 80ms",
                                         "restart cache after 50ms",
                                         "set cache appendonly=yes",
                                         "variant a",
                                         "keep a",
                                         "mark here"};
    static const uint32_t connection_events[] = {EXTERNAL_APP_CONNECT, EXTERNAL_APP_CONNECT,
                                                 EXTERNAL_APP_CONNECT, EXTERNAL_APP_CLOSE,
                                                 EXTERNAL_APP_CLOSE,   EXTERNAL_APP_CLOSE_NOW};
    for (uint64_t seed = 1; seed <= 4; seed++) {
        struct dice rng = {seed};
        struct error error;
        char request[64];
        struct session *session = open_app_session(SHOP, true, 0);
        for (uint32_t step = 0; step < 500; step++) {
            uint32_t choice = draw(&rng, 200), connection = 1 + draw(&rng, 4);
            if (choice < 6)
                session_line(session, faults[draw(&rng, 6)], &error);
            else if (choice < 8)
                session_line(session, "rewind -90ms", &error);
            else if (choice < 40)
                send_app_event(session, connection_events[draw(&rng, 6)], connection);
            else if (choice < 100)
                session_advance(session, session_now(session) + draw(&rng, 40000) * 1000, 0);
            snprintf(request, sizeof request, "SET k:%u %u", draw(&rng, 50), step);
            says(session, connection, request);
        }
        advance_to(session, session_tip(session) + SECOND_NS);
        assert_shared_run_replays(session);
        session_close(session);
    }
}

/* --- The `again` command ---------------------------------------------------------------------- */

static void a_rerun_with_another_setting_keeps_the_lost_keys(void **)
{
    struct session *session =
        open_app_session("seed 7\nmachine redis-1\nmachine laptop\nadd store cache on "
                         "redis-1 save=\"\"\nadd guest shop on laptop\n",
                         true, 0);
    assert_true(send_app_event(session, EXTERNAL_APP_CONNECT, 1));
    assert_true(says(session, 1, "SET order:1 tea"));
    assert_true(says(session, 1, "SET order:2 cake"));
    advance_to(session, 2 * SECOND_NS);
    line(session, "power-cut redis-1");
    advance_to(session, 3 * SECOND_NS);
    line(session, "power-on redis-1");
    advance_to(session, 5 * SECOND_NS);
    uint64_t digest = session_digest(session);
    assert_non_null(strstr(command_output(session, "report app"), "order:1"));
    assert_non_null(strstr(said, "lost"));
    refused(session, "again", ERROR_MISSING_WORD, 1);
    refused(session, "again run 5s", ERROR_NOT_SCHEDULABLE, 7);
    refused(session, "again set cache appendonly=yes; set cache appendfsync=often",
            ERROR_NOT_A_CHOICE, 55);
    assert_int_equal(session_digest(session), digest);
    assert_non_null(strstr(
        command_output(session, "again set cache appendonly=yes; set cache appendfsync=always"),
        "Survived only with the change: order:"));
    assert_non_null(strstr(said, "first: 0 of the app's 2 keys survived."));
    assert_non_null(strstr(said, "again: 2 of the app's 2 keys survived."));
    assert_int_equal(session_now(session), 5 * SECOND_NS);
    assert_int_equal(session_variants(session), 2);
    assert_int_equal(trace_digest(session_variant(session, 0)->world), digest);
    refused(session, "again set cache appendonly=no", ERROR_AGAIN_FORKED, 1);
    uint64_t variants_digest = session_digest(session);
    assert_shared_run_replays(session);
    assert_true(session_rewind(session, SECOND_NS));
    advance_to(session, 5 * SECOND_NS);
    assert_int_equal(session_digest(session), variants_digest);
    line(session, "unfork");
    assert_int_equal(session_variants(session), 1);
    assert_int_equal(session_now(session), 5 * SECOND_NS);
    assert_int_equal(session_digest(session), digest);
    line(session, "again set cache appendonly=yes");
    line(session, "keep again");
    assert_string_equal(command_output(session, "tell cache GET order:1"), "\"tea\"\n");
    assert_shared_run_replays(session);
    session_close(session);
}

/* The app continues after the fault and rewrites its first key, but the reported loss stays the
 * same. */
static void writes_after_the_fault_hide_no_loss(void **)
{
    struct session *session =
        open_app_session("seed 7\nmachine redis-1\nmachine laptop\nadd store cache on "
                         "redis-1 save=\"\"\nadd guest shop on laptop\n",
                         true, 0);
    assert_true(send_app_event(session, EXTERNAL_APP_CONNECT, 1));
    assert_true(says(session, 1, "SET session:1 x"));
    assert_true(says(session, 1, "SAVE"));
    assert_true(says(session, 1, "DEL session:1"));
    assert_true(says(session, 1, "SET order:1 ann"));
    advance_to(session, 2 * SECOND_NS);
    line(session, "power-cut redis-1");
    advance_to(session, 3 * SECOND_NS);
    line(session, "power-on redis-1");
    advance_to(session, 4 * SECOND_NS);
    assert_non_null(strstr(command_output(session, "report app"), "the deletion was lost"));
    assert_true(send_app_event(session, EXTERNAL_APP_CONNECT, 2));
    assert_true(says(session, 2, "SET order:1 bob"));
    assert_true(says(session, 2, "SET order:2 eve"));
    assert_true(says(session, 2, "SET session:1 y"));
    advance_to(session, 5 * SECOND_NS);
    command_output(session, "again set cache appendonly=yes appendfsync=always");
    assert_non_null(strstr(said, "before the fault at 00:02.0"));
    assert_non_null(strstr(said, "first: 0 of the app's 1 keys survived."));
    assert_non_null(strstr(said, "again: 1 of the app's 1 keys survived."));
    assert_non_null(strstr(said, "Survived only with the change: order:1\n"));
    assert_non_null(strstr(said, "Deletion lost only without the change: session:1\n"));
    session_close(session);
}

/* Like redis-cli and PHP, the app opens a connection for each request and closes it after the
 * response. */
static void short_connections_wait_for_slower_responses(void **)
{
    struct session *session =
        open_app_session("seed 7\nmachine redis-1\nmachine laptop\nadd store cache on "
                         "redis-1 save=\"\"\nadd guest shop on laptop\n",
                         true, 0);
    char request[64];
    for (uint32_t i = 0; i < 20; i++) {
        assert_true(send_app_event(session, EXTERNAL_APP_CONNECT, 1));
        snprintf(request, sizeof request, "SET order:%u tea", i);
        assert_true(says(session, 1, request));
        advance_to(session, session_now(session) + 5 * MS_NS);
        assert_true(holds(session, "shop.in_flight == 0"));
        assert_true(send_app_event(session, EXTERNAL_APP_CLOSE, 1));
    }
    assert_true(send_app_event(session, EXTERNAL_APP_CONNECT, 1));
    assert_true(says(session, 1, "SET order:last tea"));
    /* The app disconnects without waiting for the response. */
    assert_true(send_app_event(session, EXTERNAL_APP_CLOSE_NOW, 1));
    advance_to(session, SECOND_NS);
    assert_true(holds(session, "shop.acked == 20"));
    line(session, "power-cut redis-1");
    advance_to(session, 2 * SECOND_NS);
    line(session, "power-on redis-1");
    advance_to(session, 4 * SECOND_NS);
    assert_non_null(strstr(
        command_output(session, "again set cache appendonly=yes; set cache appendfsync=always"),
        "first: 0 of the app's 20 keys survived."));
    assert_non_null(strstr(said, "again: 20 of the app's 20 keys survived."));
    assert_true(holds(session, "shop.connections == 0"));
    assert_shared_run_replays(session);
    session_close(session);
}

/* This key would clear a terminal's screen. */
static void control_characters_in_a_key_are_escaped(void **)
{
    struct session *session = open_app_session(SHOP, true, 0);
    assert_true(send_app_event(session, EXTERNAL_APP_CONNECT, 1));
    assert_true(says(session, 1, "SET a\x1b[2J\xff 1"));
    advance_to(session, SECOND_NS);
    assert_non_null(strstr(command_output(session, "report app"), "a.[2J. "));
    assert_null(strchr(said, '\x1b'));
    session_close(session);
}

/* While apps are served, `again` leaves the run unchanged and can be repeated any number of
 * times. */
static void an_app_stays_connected(void **)
{
    struct session *session = open_app_session(SHOP, true, 0);
    session_set_served(session, true);
    assert_true(send_app_event(session, EXTERNAL_APP_CONNECT, 1));
    assert_true(says(session, 1, "SET order:1 tea"));
    advance_to(session, SECOND_NS);
    uint64_t digest = session_digest(session);
    for (int i = 0; i < 2; i++) {
        line(session, "again set cache appendonly=yes");
        assert_int_equal(session_variants(session), 1);
        assert_int_equal(session_digest(session), digest);
        assert_int_equal(session_now(session), SECOND_NS);
        assert_false(session_behind(session));
        assert_true(session_connected(session));
    }
    assert_true(says(session, 1, "SET order:2 cake"));
    advance_to(session, 2 * SECOND_NS);
    assert_true(holds(session, "shop.acked == 2"));
    assert_shared_run_replays(session);
    session_close(session);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_shared_run_contains_the_apps_input),
        cmocka_unit_test(requests_of_any_length_are_written),
        cmocka_unit_test(invalid_lines_are_reported),
        cmocka_unit_test(placeholders_replace_the_data),
        cmocka_unit_test(any_run_can_be_shared),
        cmocka_unit_test(a_rerun_with_another_setting_keeps_the_lost_keys),
        cmocka_unit_test(writes_after_the_fault_hide_no_loss),
        cmocka_unit_test(short_connections_wait_for_slower_responses),
        cmocka_unit_test(control_characters_in_a_key_are_escaped),
        cmocka_unit_test(an_app_stays_connected),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
