/*
 * Tests incidents: how they are parsed, what the learner gets to see, and how the alternative
 * responses are evaluated.
 */
/* Tier: first, on-call. */
#include "tests/unit/fixtures/session_fixture.h"

#include <sys/stat.h>
#include <unistd.h>

#include "lab/base/errors.h"
#include "lab/modes/on_call/rules/seal.h"

/* Redis has no persistence, so a kill loses its data. */
static const char world[] = "# the cause stands here\n"
                            "world \"Orders vanish\"\n" WORLD "run 2s\n"
                            "mark fault\n"
                            "at 3s set orders rate=50/s   # told\n"
                            "run 1s\n"
                            "expect orders.acked > 0 \"told\"\n"
                            "goal orders.acked_lost <= 10\n"
                            "goal cache.keys > 350\n"
                            "takes 4min restart orders\n"
                            "sign \"role:master\" tell cache INFO replication\n"
                            "secret plug stecker\n"
                            "right wait later\n"
                            "variant wait\n"
                            "variant kill\n"
                            "variant later\n"
                            "run 2s\n"
                            "kill: restart cache\n"
                            "later: after 1s pause orders for 1s\n"
                            "run 2s\n";
static const char markdown[] =
    "---\nid: vanish\ntitle: Orders vanish.\n---\n"
    "## page\n\nThey vanish.\n\n## service\n\nOne store.\n\n"
    "## hints\n\n- One?\n- **Two**?\n- Three?\n\n"
    "## ways\n\n- wait: Do nothing\n- `kill`: Restart `cache`\n- later: Later\n\n"
    "## cause\n\nA plug.\n\n## changed\n\nIt.\n\n## sources\n\n- None\n";

static char folder[64], error_text[1024];

static void file_write(const char *name, const char *text)
{
    char path[128];
    snprintf(path, sizeof path, "%s/%s", folder, name);
    FILE *file = fopen(path, "w");
    assert_non_null(file);
    assert_true(fputs(text, file) >= 0);
    assert_int_equal(fclose(file), 0);
}

static int setup(void **)
{
    snprintf(folder, sizeof folder, "/tmp/outage-07-XXXXXX");
    return mkdtemp(folder) ? 0 : 1;
}

static int teardown(void **)
{
    static const char *const names[] = {"world.lab", "en.md", "ko.md"};
    char path[128];
    for (unsigned i = 0; i < 3; i++) {
        snprintf(path, sizeof path, "%s/%s", folder, names[i]);
        unlink(path);
    }
    return rmdir(folder);
}

static struct incident *parse_incident(const char *script, const char *text)
{
    struct text reason = TEXT(error_text);
    file_write("world.lab", script);
    file_write("en.md", text);
    file_write("ko.md", text);
    return incident_open(folder, LANGUAGE_EN, &reason);
}

static struct incident *parse_valid_incident(void)
{
    struct incident *incident = parse_incident(world, markdown);
    if (!incident)
        fail_msg("%s", error_text);
    return incident;
}

static void the_learners_script_does_not_reveal_the_cause(void **)
{
    struct incident *incident = parse_valid_incident();
    static const char *const spoilers[] = {"cause", "told", "expect",  "fault", "goal",
                                           "sign",  "plug", "variant", "takes"};
    for (size_t i = 0; i < sizeof spoilers / sizeof *spoilers; i++)
        assert_null(strstr(incident->script, spoilers[i]));
    const char *last = strstr(incident->script, "run 1s");
    assert_non_null(last);
    uint32_t line = 1;
    for (const char *c = incident->script; c < last; c++)
        line += *c == '\n';
    assert_int_equal(line, incident->page_line); /* Lines keep their numbers. */
    incident_close(incident);
}

static void the_authors_text_is_parsed(void **)
{
    struct incident *incident = parse_valid_incident();
    const struct incident_mitigation *responses = incident->mitigations;
    assert_int_equal(incident->mitigation_count, 3);
    assert_int_equal(incident->investigation_ns, 2 * SECOND_NS);
    assert_int_equal(incident->length_ns, 2 * SECOND_NS);
    assert_int_equal(responses[1].steps[0].after_ns, 0);
    assert_int_equal(responses[2].steps[0].after_ns, SECOND_NS);
    assert_string_equal(responses[1].description[LANGUAGE_KO], "Restart cache");
    assert_true(responses[0].is_correct && !responses[1].is_correct && responses[2].is_correct);
    assert_string_equal(incident->hints[LANGUAGE_EN][1], "Two?");
    assert_string_equal(incident->signs[0].command, "tell cache INFO replication");
    assert_int_equal(incident->secret_count, 2);
    char sentence[100];
    struct text text = TEXT(sentence);
    incident_goal_add(&text, &incident->goals[0], LANGUAGE_EN);
    assert_string_equal(sentence, "At most 10 acknowledged writes lost");
    text_clear(&text);
    incident_goal_add(&text, &incident->goals[1], LANGUAGE_EN);
    assert_string_equal(sentence, "cache.keys > 350 at the end");
    incident_close(incident);
}

static void an_error_names_its_position(void **)
{
    static const struct {
        const char *world, *text, *position;
    } rows[] = {
        {"machine a\ngoal world.acked <= 5\n", markdown, "/world.lab:2:6: `world.acked`"},
        {"goal world.failed >= 5\n", markdown, "/world.lab:1:19: "},
        {"right home\n", markdown, "/world.lab:1:7: there is no variant `home`"},
        {"variant a\nrun until a.b > 1\n", markdown, "/world.lab:2:5: "},
        {"variant a\na: at 5s kill b\n", markdown, "/world.lab:2:4: "},
        {"", "---\nid: a\ntitle: b\n---\n## try\n", "/en.md:5:4: unknown heading `try`"},
        {"", "---\nid: a\ntitle: b\nasks: c\n---\n", "/en.md:4:1: "},
        {"", "---\nid: a\ntitle: b\n---\ntext\n", "/en.md:5:1: "},
    };
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        assert_null(parse_incident(rows[i].world, rows[i].text));
        if (!strstr(error_text, rows[i].position))
            fail_msg("%s, not %s", error_text, rows[i].position);
    }
}

static struct session *open_session_at_page(const struct incident *incident)
{
    struct session *session = opened(incident->script);
    assert_int_equal(session_finish(session, TIME_NEVER), SESSION_WAITING);
    return session;
}

static void each_response_is_evaluated_from_the_same_instant(void **)
{
    struct incident *incident = parse_valid_incident();
    struct session *session = open_session_at_page(incident);
    struct error error;
    session_advance(session, session_now(session) + SECOND_NS, 0);
    uint64_t digest = session_digest(session);
    struct incident_trial *trial = incident_trial_open(incident, session, 0, LANGUAGE_EN, &error);
    assert_non_null(trial);
    unsigned before = 0, steps = 0;
    while (incident_trial_advance(trial, 500)) {
        assert_true(incident_trial_percent(trial) >= before);
        before = incident_trial_percent(trial);
        steps++;
    }
    assert_true(steps > 2); /* The trial returns between steps. */
    assert_int_equal(incident_trial_percent(trial), 100);
    assert_int_equal(session_digest(session), digest); /* The player's world is unchanged. */
    const struct incident_trial_result *wait = incident_trial_get_result(trial, 0);
    const struct incident_trial_result *kill = incident_trial_get_result(trial, 1);
    assert_true(wait->goals_met && wait->done && wait->losses.totals[INCIDENT_LOST] == 0);
    assert_false(kill->goals_met);
    assert_true(wait->losses.unmet_goals == 0 &&
                kill->losses.unmet_goals == 2); /* It restarted empty. */
    /* The client writes 100/s for three seconds. */
    assert_true(kill->losses.totals[INCIDENT_LOST] > 200);
    incident_trial_close(trial);
    session_close(session);
    incident_close(incident);
}

static unsigned run_and_count_steps(struct incident_trial *trial)
{
    unsigned steps = 1;
    while (incident_trial_advance(trial, 100))
        steps++;
    return steps;
}

/* If only the verdicts are needed, a response that has missed a goal need not run to its end. */
static void a_trial_stops_once_its_verdict_is_known(void **)
{
    struct incident *incident = parse_valid_incident();
    struct session *session = open_session_at_page(incident);
    struct error error;
    incident->goals[0].loss = INCIDENT_FAILED;
    unsigned steps[2];
    for (int64_t excess = 0; excess < 2; excess++) {
        incident->goals[0].max = excess ? -1 : INT64_MAX;
        struct incident_trial *trial =
            incident_trial_open(incident, session, 0, LANGUAGE_EN, &error);
        assert_non_null(trial);
        incident_trial_verdicts_only(trial);
        steps[excess] = run_and_count_steps(trial);
        assert_true(incident_trial_get_result(trial, 2)->done);
        incident_trial_close(trial);
    }
    /* Only `kill` stops early. The correct responses still run to the end. */
    assert_true(steps[1] < steps[0]);
    assert_true(steps[1] > steps[0] / 2);
    session_close(session);
    incident_close(incident);
}

static void a_trial_continues_after_a_command_without_effect(void **)
{
    struct incident *incident = parse_valid_incident();
    struct session *session = open_session_at_page(incident);
    struct error error;
    line(session, "remove orders");
    struct incident_trial *trial =
        incident_trial_open(incident, session, SECOND_NS * 3, LANGUAGE_EN, &error);
    incident_trial_advance(trial, 0);
    assert_int_equal(incident_trial_get_result(trial, 2)->error_line, incident->page_line + 13);
    assert_true(incident_trial_get_result(trial, 2)->done);
    incident_trial_close(trial);
    trial = incident_trial_open(incident, session, 0, LANGUAGE_EN, &error);
    incident_trial_advance(trial, 10);
    incident_trial_close(trial); /* A trial can be closed before it has finished. */
    session_close(session);
    incident_close(incident);
}

static void each_command_has_its_expected_delay(void **)
{
    static const struct {
        const char *line;
        uint64_t minutes;
    } rows[] = {{"restart cache", 0},
                {"restart orders", 4},
                {"power-on redis-1", 15},
                {"machine m", 3},
                {"set orders rate=1/s", 10},
                {"set cache maxmemory=1gb", 0},
                {"set orders.rate 1/s", 10},
                {"set redis-1 ram=1GiB", 3},
                {"set redis-1.bandwidth 1Gbit", 3},
                {"set redis-1 somaxconn=9", 0},
                {"tell cache DBSIZE", 0}};
    struct incident *incident = parse_valid_incident();
    struct session *session = open_session_at_page(incident);
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        struct command command;
        struct error error;
        assert_true(language_split(&command, rows[i].line, 0, &error));
        assert_int_equal(
            incident_command_delay(incident, session_variant(session, 0)->world, &command),
            rows[i].minutes * 60 * SECOND_NS);
    }
    session_close(session);
    incident_close(incident);
}

/* --- Sealed files ----------------------------------------------------------------------------- */

static char *sealed_text(size_t *bytes)
{
    struct incident *incident = parse_valid_incident();
    struct incident_files files = {(char *)world, {(char *)markdown, (char *)markdown}};
    char *sealed = NULL;
    FILE *memory = open_memstream(&sealed, bytes);
    assert_non_null(memory);
    seal_write(memory, incident, &files);
    assert_int_equal(fclose(memory), 0);
    incident_close(incident);
    return sealed;
}

static void a_sealed_file_reveals_only_its_header(void **)
{
    size_t bytes;
    char *sealed = sealed_text(&bytes);
    assert_non_null(
        strstr(sealed, "outage sealed 1\nOrders vanish. / Orders vanish.\n1 min\nseed 7\n"));
    assert_non_null(strstr(sealed, "not encrypted"));
    static const char *const spoilers[] = {"plug", "fault", "restart", "redis"};
    for (size_t i = 0; i < sizeof spoilers / sizeof *spoilers; i++)
        assert_null(strstr(sealed, spoilers[i]));
    struct text reason = TEXT(error_text);
    file_write("world.lab", sealed);
    char path[128];
    snprintf(path, sizeof path, "%s/world.lab", folder);
    /* It opens like a folder. */
    struct incident *incident = incident_open(path, LANGUAGE_EN, &reason);
    if (!incident)
        fail_msg("%s", error_text);
    assert_string_equal(incident->world, world);
    assert_string_equal(incident->text[LANGUAGE_KO].title, "Orders vanish.");
    incident_close(incident);
    free(sealed);
}

static void a_sealed_file_survives_crlf_conversion(void **)
{
    size_t bytes, used = 0;
    char *sealed = sealed_text(&bytes), *converted = malloc(bytes * 2);
    struct incident_files files;
    assert_non_null(converted);
    for (size_t i = 0; i < bytes; i++) {
        if (sealed[i] == '\n')
            converted[used++] = '\r';
        converted[used++] = sealed[i];
    }
    assert_int_equal(seal_read(converted, used, &files), ERROR_NONE);
    assert_string_equal(files.world, world);
    incident_files_release(&files);
    free(converted);
    free(sealed);
}

static void a_damaged_sealed_file_is_rejected(void **)
{
    size_t bytes;
    char *sealed = sealed_text(&bytes);
    struct incident_files files;
    for (size_t cut = strlen("outage sealed "); cut + 2 < bytes; cut += 97)
        assert_int_equal(seal_read(sealed, cut, &files), ERROR_SEAL_DAMAGED);
    for (size_t at = bytes - 400; at + 2 < bytes; at += 13) {
        char original = sealed[at];
        sealed[at] = "AB?"[original == 'A' ? 1 : original == '\n' ? 2 : 0];
        assert_int_equal(seal_read(sealed, bytes, &files), ERROR_SEAL_DAMAGED);
        sealed[at] = original;
    }
    sealed[strlen("outage sealed ")] = '2';
    assert_int_equal(seal_read(sealed, bytes, &files), ERROR_SEAL_NEWER);
    sealed[0] = 'x';
    assert_int_equal(seal_read(sealed, bytes, &files), ERROR_SEAL_NONE);
    free(sealed);
    bytes = 5u << 20;
    char *huge = malloc(bytes);
    assert_non_null(huge);
    memset(huge, 'A', bytes);
    strcpy(huge, "outage sealed 1\n");
    assert_int_equal(seal_read(huge, bytes, &files), ERROR_SEAL_HUGE);
    free(huge);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_learners_script_does_not_reveal_the_cause),
        cmocka_unit_test(the_authors_text_is_parsed),
        cmocka_unit_test(an_error_names_its_position),
        cmocka_unit_test(each_response_is_evaluated_from_the_same_instant),
        cmocka_unit_test(a_trial_stops_once_its_verdict_is_known),
        cmocka_unit_test(a_trial_continues_after_a_command_without_effect),
        cmocka_unit_test(each_command_has_its_expected_delay),
        cmocka_unit_test(a_sealed_file_reveals_only_its_header),
        cmocka_unit_test(a_sealed_file_survives_crlf_conversion),
        cmocka_unit_test(a_damaged_sealed_file_is_rejected),
    };
    return cmocka_run_group_tests(tests, setup, teardown);
}
