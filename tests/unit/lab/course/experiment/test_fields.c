/*
 * Tests fields, which are numbers that the user enters, and the expressions that insert them into a
 * script.
 */
#include "lab/session/language/script_fields.h"
#include "lab/session/session.h"
#include "tests/unit/fixtures/plain_world.h"

#define FIELD_LINES                                                                                \
    "field online \"Users\" ko=\"사용자\" 5000 1..200000\n"                                        \
    "field ram \"RAM\" 4GiB 512MiB..64GiB\n"                                                       \
    "field every \"Interval\" 10s 1ms..600s\n"                                                     \
    "field writes \"Writes\" 1000/s 1/s..50000/s\n"                                                \
    "field disk \"Disk\" 125MB/s 50MB/s..5GB/s\n"

enum { ONLINE, RAM, EVERY, WRITES, DISK };

static struct script_fields read_fields(void)
{
    struct script_fields fields;
    assert_true(script_fields_read(&fields, FIELD_LINES, strlen(FIELD_LINES), &(struct error){0}));
    return fields;
}

static void a_field_accepts_common_number_formats(void **)
{
    static const struct {
        int field;
        const char *typed, *formatted;
    } inputs[] = {{ONLINE, "30,000", "30,000"},
                  {ONLINE, "30k", "30,000"},
                  {ONLINE, "3만", "30,000"},
                  {ONLINE, " 1.5만 명 ", "15,000"},
                  {RAM, "8GB", "8 GB"},
                  {RAM, "8 GiB", "8 GiB"},
                  {RAM, "8", "8 GiB"},
                  {RAM, "8gib", "8 GiB"},
                  {RAM, "1.5기가", "1.5 GB"},
                  {RAM, "1536MiB", "1.5 GiB"},
                  {EVERY, "1분", "60 s"},
                  {EVERY, "250 ms", "250 ms"},
                  {WRITES, "3000/s", "3,000/s"},
                  {WRITES, "3k", "3,000/s"},
                  {DISK, "1 GB/s", "1 GB/s"},
                  {DISK, "250", "250 MB/s"},
                  {ONLINE, "약 3만", "30,000"},
                  {ONLINE, "4vCPU", "4"},
                  {RAM, "8Gi", "8 GiB"},
                  {RAM, "8192Mi", "8 GiB"},
                  {RAM, "512MB", "512 MiB"},
                  {RAM, "0.5g", "512 MiB"},
                  {WRITES, "2000 TPS", "2,000/s"},
                  {WRITES, "2k rps", "2,000/s"},
                  {WRITES, "초당 2000건", "2,000/s"},
                  {WRITES, "6000/min", "100/s"},
                  {WRITES, "하루 100만", "12/s"},
                  {WRITES, "20 req/s", "20/s"},
                  {DISK, "1Gbps", "125 MB/s"},
                  {DISK, "1000Mb/s", "125 MB/s"},
                  {DISK, "250MBps", "250 MB/s"},
                  {DISK, "250mb/s", "250 MB/s"}};
    for (size_t i = 0; i < sizeof inputs / sizeof *inputs; i++) {
        struct script_field field = read_fields().items[inputs[i].field];
        char shown[64] = "";
        if (!script_field_parse(&field, inputs[i].typed, LANGUAGE_EN, &(struct error){0}))
            fail_msg("`%s` was refused", inputs[i].typed);
        script_field_append_value(&TEXT(shown), &field, LANGUAGE_EN);
        assert_string_equal(shown, inputs[i].formatted);
    }
}

static void a_wrong_value_names_its_cause_and_changes_nothing(void **)
{
    static const struct {
        int field;
        const char *typed, *cause;
    } inputs[] = {{ONLINE, "0", "Users takes a number from 1 to 200,000, not 0"},
                  {ONLINE, "200001", "not 200,001"},
                  {RAM, "8192", "not 8,192 GiB"},
                  {RAM, "511MiB", "not 511 MiB"},
                  {RAM, "500MB", "not 500 MB"},
                  {ONLINE, "1.5", "whole number"},
                  {WRITES, "90/min", "whole number"},
                  {ONLINE, "many", "such as 5,000, not `many`"},
                  {ONLINE, "-3", "not `-3`"},
                  {ONLINE, "3 4", "not `3 4`"},
                  {ONLINE, "", "such as"},
                  {ONLINE, "1e99", "not `1e99`"},
                  {ONLINE, "99999999999999999999999", "takes a number"},
                  {EVERY, "0.0015s", "not `0.0015s`"},
                  {ONLINE, "8GB", "unit `GB`"},
                  {ONLINE, "20 TPS", "unit `TPS`"},
                  {RAM, "8ㅎ", "unit `ㅎ`"},
                  {WRITES, "20/week", "unit `/week`"},
                  {WRITES, "분당 600 TPS", "unit `TPS`"},
                  {EVERY, "0,5", "comma"},
                  {EVERY, "0,500", "comma"},
                  {RAM, "1,5", "comma"},
                  {ONLINE, "1,5k", "comma"},
                  {ONLINE, "1.000,500", "comma"}};
    for (size_t i = 0; i < sizeof inputs / sizeof *inputs; i++) {
        struct script_field field = read_fields().items[inputs[i].field];
        char message[256] = "";
        struct error error;
        if (script_field_parse(&field, inputs[i].typed, LANGUAGE_EN, &error))
            fail_msg("`%s` was accepted", inputs[i].typed);
        error_add(&TEXT(message), &error, LANGUAGE_EN);
        if (!strstr(message, inputs[i].cause))
            fail_msg("`%s`: %s", inputs[i].typed, message);
        assert_int_equal(field.value, field.default_value);
    }
}

static void any_value_survives_a_round_trip_through_a_link(void **)
{
    struct stream random = stream_of(1, "fields", "values");
    for (int round = 0; round < 2000; round++) {
        struct script_fields fields = read_fields();
        struct script_field *field = &fields.items[round % fields.count], parsed = *field;
        char link[128] = "";
        field->value =
            field->min + (int64_t)stream_below(&random, (uint64_t)(field->max - field->min));
        script_fields_append_changes(&TEXT(link), &fields, ',');
        if (link[0])
            assert_true(script_field_parse(&parsed, strchr(link, '=') + 1, LANGUAGE_EN,
                                           &(struct error){0}));
        assert_int_equal(parsed.value, field->value);
    }
}

static void an_expression_keeps_its_unit(void **)
{
    static const char *const cases[][2] = {
        {"heap=${ram / 4}", "heap=1GiB"},
        {"${1 / every}", "0.1/s"},
        {"${online / every}", "500/s"},
        {"${writes * 5s}", "5000"},
        {"${disk * 1s}", "125MB"},
        {"${max(32, online / 3)}", "1666"},
        {"${2s - (every + 0s) / 200}", "1.95s"},
        {"\"${REDIS_HOST}:${redis.port}\"", "\"${REDIS_HOST}:${redis.port}\""},
        {"\"${max-users:${online}}\"", "\"${max-users:5000}\""},
        {"\"\\${host} \\${ram}\"", "\"${host} ${ram}\""},
        {"\"${ram-1.5GiB}\"", "\"2.5GiB\""},
        {"a # ${none}", "a # ${none}"},
        {"\"# ${online}\"", "\"# 5000\""}};
    const struct script_fields fields = read_fields();
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        char *expanded =
            script_fields_expand(&fields, cases[i][0], strlen(cases[i][0]), &(struct error){0});
        assert_non_null(expanded);
        assert_string_equal(expanded, cases[i][1]);
        free(expanded);
    }
}

static void an_invalid_expression_reports_its_position(void **)
{
    static const char *const lines[] = {"\nx ${users}",     "\nx\"${users}\"",
                                        "\nx ${RAM}",       "\nx ${ram + every}",
                                        "\nx ${1 / 0}",     "\nx ${1s - every}",
                                        "\nx ${ram * ram}", "\nx ${online",
                                        "\nx ${}",          "\nx ${((((((((((((((((((((1}"};
    const struct script_fields fields = read_fields();
    for (size_t i = 0; i < sizeof lines / sizeof *lines; i++) {
        struct error error = {0};
        assert_null(script_fields_expand(&fields, lines[i], strlen(lines[i]), &error));
        assert_int_equal(error.line, 2);
        assert_int_equal(error.column, 3);
    }
}

static struct session *build_session(const char *script)
{
    struct session *session =
        session_open(script, strlen(script), &(struct session_options){0}, &(struct error){0});
    assert_non_null(session);
    assert_int_not_equal(session_build(session), SESSION_FAILED);
    return session;
}

static void a_plain_run_uses_the_defaults(void **)
{
    struct session *session = build_session(FIELD_LINES "machine a ram=${ram * 2}\n");
    struct world *world = session_variant(session, 0)->world;
    assert_int_equal(parameter_get(world, component_find(world, "a"),
                                   (unsigned)parameter_find(catalog[KIND_MACHINE], "ram")),
                     UINT64_C(8) << 30);
    session_close(session);
    session_close(build_session("world \"A file without fields keeps its ${text}\"\n"));
}

static void tracking_a_second_peak_keeps_the_peak_of_a_later_component(void **)
{
    struct session *session = build_session("machine a\n");
    struct value peak, now;
    assert_true(session_line(session, "add store cache on a save=\"1 1\"", &(struct error){0}));
    assert_true(session_line(session, "add client app on a to=cache op=set rate=100/s count=100",
                             &(struct error){0}));
    session_figure(session, "cache.at_risk_power.peak", &peak);
    session_figure(session, "a.ram_used.peak", &peak);
    session_advance(session, 5 * SECOND_NS, 0);
    assert_true(session_figure(session, "cache.at_risk_power.peak", &peak));
    assert_true(session_figure(session, "cache.at_risk_power", &now));
    assert_int_equal(now.number, 0);
    assert_in_range(peak.number, 50, 100);
    session_close(session);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_field_accepts_common_number_formats),
        cmocka_unit_test(a_wrong_value_names_its_cause_and_changes_nothing),
        cmocka_unit_test(any_value_survives_a_round_trip_through_a_link),
        cmocka_unit_test(an_expression_keeps_its_unit),
        cmocka_unit_test(an_invalid_expression_reports_its_position),
        cmocka_unit_test(a_plain_run_uses_the_defaults),
        cmocka_unit_test(tracking_a_second_peak_keeps_the_peak_of_a_later_component),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
