/* Tests the drills that hide their cause: what they reveal, their clock, and their verdicts. */
/* Tier: first, on-call, slow, cost=10. */
#include "tests/unit/fixtures/session_fixture.h"

#include "lab/modes/on_call/rules/drill/diagnosis.h"
#include "lab/modes/on_call/rules/drill/record.h"
#include "lab/modes/on_call/rules/drill/state.h"

#define TRAIL_BYTES 1048576

static const char *const incidents[] = {"site-down",         "site-down-again", "logins-fail",
                                        "logins-fail-again", "chat-lags",       "chat-lags-again"};
#define INCIDENT_COUNT (sizeof incidents / sizeof *incidents)

static struct drill *open_incident(const char *name)
{
    char reason[DRILL_TEXT_BYTES];
    struct drill *drill =
        drill_open(name, &(struct oncall_options){.language = LANGUAGE_EN}, &TEXT(reason));
    assert_string_equal(reason, "");
    return drill;
}

static void type_line(struct drill *drill, const char *line)
{
    assert_true(drill_submit_line(drill, line));
    drill_advance_until_ready(drill);
    if (drill_was_refused(drill))
        fail_msg("%s refuses %s", drill_about(drill)->id, line);
}

static void type_variant(struct drill *drill, const char *variant)
{
    char line[LINE_MAX_BYTES];
    for (uint32_t i = 0; drill_variant_line(drill, variant, i, &TEXT(line)); i++)
        type_line(drill, line);
}

static void append_transcript(struct text *to, const struct drill *drill)
{
    for (uint32_t i = 0; i < oncall_entry_count(drill_console(drill)); i++)
        text_printf(to, "%s\n", oncall_entry(drill_console(drill), i).text);
}

static void append_picture(struct text *to, const struct drill *drill)
{
    static struct incident_picture picture;
    diagnosis_describe_picture(drill, &picture);
    for (int i = 0; i < picture.box_count; i++)
        text_printf(to, "[%s]", picture.boxes[i].lines[0].text);

    for (uint32_t i = 0; i < drill_step_count(drill); i++)
        text_add_char(to, "-x"[drill_step(drill, i).is_done]);
}

static void assert_picture(const struct drill *drill, const char *expected)
{
    char picture[DRILL_TEXT_BYTES];
    append_picture(&TEXT_CLEARED(picture), drill);
    assert_string_equal(picture, expected);
}

static void assert_caption(const struct drill *drill, const char *name)
{
    struct drill_caption caption;
    drill_caption(drill, &caption);
    assert_string_equal(caption.name, name);
}

static void both_incidents_of_a_pair_open_alike(void **)
{
    char openings[2][4 * DRILL_TEXT_BYTES];
    for (size_t i = 0; i < INCIDENT_COUNT; i++) {
        struct drill *drill = open_incident(incidents[i]);
        struct text opening = TEXT_CLEARED(openings[i % 2]);
        struct drill_caption caption;
        drill_request_hint(drill);
        drill_caption(drill, &caption);

        text_printf(&opening, "%s %s %s", drill_about(drill)->goal[LANGUAGE_EN], caption.headline,
                    caption.detail);
        append_picture(&opening, drill);
        append_transcript(&opening, drill);
        assert_false(drill_is_clock_running(drill));
        if (i % 2)
            assert_string_equal(openings[0], openings[1]);
        drill_close(drill);
    }
}

static void the_picture_shows_only_what_commands_have_seen(void **)
{
    struct drill *drill = open_incident("logins-fail");
    assert_picture(drill,
                   "[logins fail][not checked][not checked][not checked][not checked]------");

    type_line(drill, "curl -I localhost/login");
    type_line(drill, "ssh app-1 systemctl is-active chat");
    assert_picture(drill, "[logins fail][responds][running][not checked][not checked]x-x---");

    type_line(drill, "ssh app-1 'cd /var/log; grep Exception chat.log | tail -1'");
    type_line(drill, "ssh app-1 df -h");
    type_line(drill, "nc -zv db-1 3306");
    assert_picture(drill, "[logins fail][responds][has errors][not checked][responds]x-xxxx");

    type_line(drill, "ssh redis-1 df -h");
    assert_picture(drill, "[logins fail][responds][has errors][disk 100% used][responds]x-xxxx");

    type_line(drill, "ssh redis-1 rm /var/backups/redis/dump-0[12].rdb");
    type_line(drill, "wait");
    assert_picture(drill, "[all is well][responds][has errors][not checked][responds]x-xxxx");
    drill_close(drill);
}

static void inspect_every_program(struct drill *drill)
{
    static const char *const hosts[] = {"web-1", "app-1", "redis-1", "db-1"};
    static const char *const tools[] = {"ps aux", "df -h", "journalctl -n 1"};
    for (size_t i = 0; i < sizeof hosts / sizeof *hosts; i++) {
        for (size_t k = 0; k < sizeof tools / sizeof *tools; k++) {
            char line[LINE_MAX_BYTES] = "";
            text_printf(&TEXT(line), "ssh %s %s", hosts[i], tools[k]);
            type_line(drill, line);
        }
    }
}

static void no_finding_outlives_its_cause(void **)
{
    struct drill *drill = open_incident("site-down");
    char picture[DRILL_TEXT_BYTES];
    inspect_every_program(drill);
    append_picture(&TEXT_CLEARED(picture), drill);
    assert_non_null(strstr(picture, "[has errors]"));

    /* What was seen before an undo says nothing about the restored state. */
    type_line(drill, "ssh app-1 systemctl stop chat");
    inspect_every_program(drill);
    type_line(drill, "undo");
    append_picture(&TEXT_CLEARED(picture), drill);
    assert_non_null(strstr(picture, "[not checked][not checked][not checked][not checked]"));

    inspect_every_program(drill);
    type_variant(drill, "solution");
    type_line(drill, "wait 60");
    type_line(drill, "wait 30");
    inspect_every_program(drill);
    append_picture(&TEXT_CLEARED(picture), drill);
    assert_non_null(strstr(
        picture, "[all is well][no new errors][no new errors][no new errors][no new errors]"));
    drill_close(drill);
}

static void reading_starts_no_clock_and_undo_skips_it(void **)
{
    struct drill *drill = open_incident("site-down");
    type_line(drill, "ssh app-1");
    type_line(drill, "tail /var/log/chat.log");
    assert_false(drill_is_clock_running(drill));
    assert_int_equal(drill_undo_count(drill), 0);

    const uint64_t digest = session_digest(drill_session(drill));
    type_line(drill, "rm /opt/chat/application.yml");
    assert_true(drill_is_clock_running(drill));
    type_line(drill, "ls /opt/chat");
    type_line(drill, "undo");
    assert_int_equal(session_digest(drill_session(drill)), digest);

    const uint64_t began_ns = drill_now(drill);
    type_line(drill, "wait");
    assert_in_range(drill_now(drill) - began_ns, 29 * SECOND_NS, 31 * SECOND_NS);
    drill_close(drill);
}

static void relief_fails_and_the_repair_after_it_passes(void **)
{
    struct drill *drill = open_incident("logins-fail-again");
    type_line(drill, "test");
    assert_caption(drill, "unrelieved");

    type_line(drill, "redis-cli -h redis-1 CONFIG SET maxmemory 512mb; wait");
    assert_caption(drill, "served");
    type_line(drill, "test");
    assert_caption(drill, "returned");

    type_variant(drill, "solution");
    type_line(drill, "test");
    assert_int_equal(drill_verdict(drill), DRILL_PASSED);
    drill_close(drill);
}

static void a_loss_fails_until_it_is_undone(void **)
{
    struct drill *drill = open_incident("logins-fail");
    type_line(drill, "ssh redis-1");
    type_line(drill, "rm /var/backups/redis/*; cp /var/lib/redis/dump.rdb /var/backups/redis");
    type_line(drill, "test");
    assert_caption(drill, "backups-lost");

    type_line(drill, "undo");
    assert_caption(drill, "no-logins");
    type_line(drill, "scp /var/backups/redis/dump-05.rdb db-1:/root && rm /var/backups/redis/*");
    type_line(drill, "test");
    assert_int_equal(drill_verdict(drill), DRILL_PASSED);
    drill_close(drill);
}

static void assert_trail_shows_evidence(const struct drill *drill)
{
    static char trail[TRAIL_BYTES];
    char evidence[DRILL_TEXT_BYTES], *rest = evidence;
    append_transcript(&TEXT_CLEARED(trail), drill);
    diagnosis_append_part(&TEXT_CLEARED(evidence), drill, DIAGNOSIS_EVIDENCE);

    assert_true(evidence[0]);
    for (const char *line; (line = strsep(&rest, "\n"));)
        if (line[0] != '$' && !strstr(trail, line))
            fail_msg("%s never prints %s", drill_about(drill)->id, line);
}

/* INCIDENT_WAIT_MINUTES also lets simulated time pass, which a learner can do only with `wait`. */
static void each_repair_passes_after_an_hour_at_the_prompt(void **)
{
    const char *setting = getenv("INCIDENT_WAIT_MINUTES");
    unsigned right_positions = 0;
    for (size_t i = 0; i < INCIDENT_COUNT; i++) {
        struct drill *drill = open_incident(incidents[i]);
        type_variant(drill, "trail");
        assert_trail_shows_evidence(drill);

        assert_false(drill_advance(drill, 3600 * SECOND_NS));
        for (long minute = 0; setting && minute < strtol(setting, NULL, 10); minute++)
            type_line(drill, "wait 60");
        type_variant(drill, "solution");
        type_line(drill, "test");
        if (drill_verdict(drill) != DRILL_PASSED)
            fail_msg("%s fails with %s", incidents[i], drill->progress.failure);

        for (uint32_t k = 0; k < diagnosis_count_answers(drill); k++) {
            struct diagnosis_answer answer;
            diagnosis_get_answer(drill, k, &answer);
            assert_int_equal(answer.is_right, !answer.feedback[0]);
            right_positions |= (unsigned)answer.is_right << k;
        }
        drill_close(drill);
    }
    assert_int_equal(right_positions, 7);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(both_incidents_of_a_pair_open_alike),
        cmocka_unit_test(the_picture_shows_only_what_commands_have_seen),
        cmocka_unit_test(no_finding_outlives_its_cause),
        cmocka_unit_test(reading_starts_no_clock_and_undo_skips_it),
        cmocka_unit_test(relief_fails_and_the_repair_after_it_passes),
        cmocka_unit_test(a_loss_fails_until_it_is_undone),
        cmocka_unit_test(each_repair_passes_after_an_hour_at_the_prompt),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
