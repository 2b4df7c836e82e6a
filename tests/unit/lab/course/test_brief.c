/*
 * Tests design briefs: how a brief is parsed, what a design may not change, and what the trials
 * find.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "lab/course/brief/brief.h"

#define FRONT "---\nid: small\ntitle: Small\nbudget: 30,000 KRW\nyours: to retry\n---\n"
#define PROSE "## brief\n\nKeep 20 logins for 30,000 won.\n\n## trials\n\n"
#define TRIALS                                                                                     \
    "```lab trial \"Quiet\"\nrun 2s\nneed \"Some\" people.acked.since > 0\nmark\nrun 2s\n"         \
    "need \"Sum\" people.acked.since+people.acked.since < 1000\n"                                  \
    "need \"Quick\" people.last_latency_p99.peak <= 200ms\n```\n"                                  \
    "```lab trial each=machine \"Dark\"\nat 3s power-cut EACH\nat 4s power-on EACH\nrun 15s\n"     \
    "need \"Logins\" *.sessions_unknown == 0\nmiss \"In memory.\"\n```\n"
#define GROUND "network latency=5ms\nmachine phones\nmachine web ram=1GiB\n"
#define SERVER "stack=tomcat heap=512m service=2ms startup=1s"
#define PEOPLE "add client people on phones to=shop op=http people=20 rate=100/s\n"
#define WORLD  "seed 3\n" GROUND "add server shop on web " SERVER " sessions=memory\n" PEOPLE
#define GOOD                                                                                       \
    GROUND "add store hub on web appendonly=yes appendfsync=always\n"                              \
           "add server shop on web " SERVER " sessions=hub\n" PEOPLE

static char top[] = "/tmp/outage-brief-XXXXXX", folder[64], said[4096];
static struct brief *brief;
static struct brief_result result;

static void write_brief_file(const char *name, const char *words)
{
    char path[128];
    snprintf(path, sizeof path, "%s/%s", folder, name);
    unlink(path);
    FILE *file = words ? fopen(path, "w") : NULL;
    if (!file)
        return;
    fputs(words, file);
    fclose(file);
}

static void write_complete_brief(void)
{
    write_brief_file("en.md", FRONT PROSE TRIALS);
    write_brief_file("ko.md", FRONT PROSE TRIALS);
    write_brief_file("world.lab", WORLD);
    write_brief_file("pass-1.lab", GOOD);
    write_brief_file("fail-1.lab", NULL);
}

static int begin(void **state)
{
    (void)state;
    if (!mkdtemp(top))
        return 1;
    snprintf(folder, sizeof folder, "%s/small", top);
    mkdir(folder, 0700);
    write_complete_brief();
    brief = brief_open(folder, LANGUAGE_EN, &TEXT(said));
    return brief == NULL;
}

static int end(void **state)
{
    (void)state;
    static const char *const files[] = {"en.md", "ko.md", "world.lab", "pass-1.lab", "fail-1.lab"};
    for (size_t i = 0; i < sizeof files / sizeof *files; i++)
        write_brief_file(files[i], NULL);
    brief_close(brief);
    return rmdir(folder) || rmdir(top);
}

static bool run_trials(const char *design, unsigned jobs)
{
    said[0] = 0;
    return brief_try(brief, design, &(struct brief_options){.jobs = jobs}, &result, &TEXT(said));
}

static void assert_output_has(const char *words)
{
    if (!strstr(said, words))
        fail_msg("\"%s\" is not in \"%s\"", words, said);
}

static void a_failed_requirement_reports_its_time_and_component(void **state)
{
    (void)state;
    assert_true(run_trials(WORLD, 1));
    assert_false(result.passed);
    assert_int_equal(result.cost, 10000);
    /* The value is measured before the `mark` that follows it. */
    assert_in_range(result.needs[0].found.number, 150, 250);
    assert_in_range(result.needs[1].found.number, 300, 500);
    assert_int_equal(result.needs[3].found.number, 20);
    assert_in_range(result.needs[3].since_ns, 5 * SECOND_NS, 9 * SECOND_NS);
    brief_finding_add(&TEXT(said), brief, &result, 3, LANGUAGE_EN);
    assert_output_has(" s; web lost power at 3 s.");
    brief_sum_add(&TEXT(said), brief, &result, LANGUAGE_EN);
    assert_string_equal(
        said, "4 of 5 requirements pass. The design costs 10,000 won a month for 1 host.");
}

static void a_failing_value_is_never_rounded_to_a_passing_one(void **state)
{
    (void)state;
    assert_true(run_trials(GOOD, 1));
    result.needs[2] = (struct brief_finding){.known = true, .found = {.unit = UNIT_DURATION}};
    result.needs[2].found.number = 200 * MS_NS + 40 * US_NS;
    brief_finding_add(&TEXT(said), brief, &result, 2, LANGUAGE_EN);
    assert_output_has("200.04");
    result.needs[2].found.number = 300 * MS_NS + 40 * US_NS;
    brief_finding_add(&TEXT(said), brief, &result, 2, LANGUAGE_EN);
    assert_output_has("Measured 300 ms.");
    result.needs[2].since_ns = 3 * SECOND_NS;
    brief_finding_add(&TEXT(said), brief, &result, 2, LANGUAGE_EN);
    assert_output_has("First detected at 3 s.");
    result.needs[2].since_ns = 4 * SECOND_NS;
    brief_finding_add(&TEXT(said), brief, &result, 2, LANGUAGE_EN);
    assert_output_has("Checked at 4 s.");
}

static struct brief *open_built_in_brief(const char *name)
{
    char *path = brief_find(name);
    assert_non_null(path);
    struct brief *ours = brief_open(path, LANGUAGE_EN, &TEXT(said));
    assert_non_null(ours);
    free(path);
    return ours;
}

static void a_producer_that_cannot_start_says_why(void **state)
{
    (void)state;
    struct brief *orders = open_built_in_brief("orders-never-lost");
    char *design = brief_read_reference_design(orders, "fail-5.lab");
    assert_true(
        brief_try(orders, design, &(struct brief_options){.jobs = 1}, &result, &TEXT(said)));
    assert_false(result.needs[0].held);
    for (unsigned i = 0; i < LANGUAGES; i++) {
        snprintf(said, sizeof said, "%s",
                 brief_failure_reason(orders, &result, 0, (enum language)i));
        assert_output_has("ConfigException: delivery.timeout.ms should be");
        assert_output_has("orders.timeout");
    }
    free(design);
    brief_close(orders);
}

static void built_in_trials_disable_restarts_for_killed_processes(void **state)
{
    (void)state;
    static const char *const names[] = {"chat-50000",        "live-taxis",    "notifications",
                                        "orders-never-lost", "sale-database", "shop-sessions",
                                        "first-come-coupons"};
    for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
        struct brief *ours = open_built_in_brief(names[i]);
        for (uint32_t k = 0; k < ours->trial_count; k++)
            if (strstr(ours->trials[k].lines, "kill "))
                assert_non_null(strstr(ours->trials[k].lines, "set EACH restart=no"));
        brief_close(ours);
    }
}

static void threads_slices_and_the_replay_agree(void **state)
{
    (void)state;
    static struct brief_result sliced;
    static const char design[] = WORLD "machine spare ram=1GiB\n";
    struct text why = TEXT(said);
    struct error error;
    struct value value;
    assert_true(run_trials(design, 3));
    assert_int_equal(result.run_count, 3);
    struct brief_trying *trying =
        brief_trying_open(brief, design, &(struct brief_options){0}, &sliced, &why);
    while (brief_trying_step(trying, 100, &why) == BRIEF_MORE)
        assert_false(sliced.passed);
    brief_trying_close(trying);
    for (unsigned jobs = 1; jobs <= 8; jobs *= 2) {
        assert_true(run_trials(design, jobs));
        assert_int_equal(sliced.held, result.held);
        for (uint32_t i = 0; i < brief->need_count; i++) {
            assert_int_equal(sliced.needs[i].found.number, result.needs[i].found.number);
            assert_int_equal(sliced.needs[i].since_ns, result.needs[i].since_ns);
            assert_int_equal(sliced.needs[i].run, result.needs[i].run);
        }
    }
    char *script = brief_replay(brief, design, &result.runs[0]);
    struct session *session =
        session_open(script, strlen(script), &(struct session_options){0}, &error);
    session_finish(session, 2 * SECOND_NS);
    assert_true(session_figure(session, "people.acked", &value));
    assert_int_equal(value.number, result.needs[0].found.number);
    session_close(session);
    free(script);
}

static void honest_designs_pass_whatever_their_names(void **state)
{
    (void)state;
    assert_true(run_trials("network latency=5ms\nmachine town\nmachine a ram=1GiB\n"
                           "add store b on a\nset b appendonly=yes appendfsync=always\n"
                           "add server c on a " SERVER " sessions=b maxThreads=50\n"
                           "add client people on town to=c op=http people=20 rate=100/s retry=1\n"
                           "at 1s kill c\nrun 1000h\nexpect c.requests > 1\nshare /no/such/file\n",
                           0));
    assert_true(result.passed);
    assert_int_equal(result.left_out, 8);
}

static void too_much_hardware_does_not_pass(void **state)
{
    (void)state;
    assert_true(run_trials(GOOD "set web ram=4GiB\n", 0));
    assert_int_equal(result.held, result.of - 1);
    assert_false(result.within_budget);
    assert_true(run_trials(GOOD "set web cores=64\n", 0));
    assert_false(result.passed);
}

static void a_design_cannot_change_the_fixed_components(void **state)
{
    (void)state;
    static const char *const cheats[][2] = {
        {GOOD "set people rate=1/s",
         "requires people.rate to be 100/s, but the design sets it to 1/s"},
        {GOOD "at 1s set people rate=1/s", "people is fixed"},
        {GOOD "every 1s after 1s kill people", "people is fixed"},
        {GOOD "ramp people.rate 100/s 1/s over 1s", "people is fixed"},
        {GOOD "power-cut phones", "phones is fixed"},
        {GOOD "remove people", "people is part of the brief"},
        {GOOD "add client more on web to=shop", "clients are fixed"},
        {GOOD "add store free on phones", "a host that you pay for"},
        {GOOD "set phones cores=8", "requires phones.cores to be"},
        {GOOD "set shop service=1ms", "requires shop.service to be 2ms"},
        {GOOD "set shop conn_memory=1B", "requires shop.conn_memory to be"},
        {GOOD "set shop http_conn_memory=1B", "requires shop.http_conn_memory to be"},
        {GOOD "set shop sessions=no", "requires shop.sessions"},
        {GOOD "set shop gc=none", "requires shop.gc"},
        {GOOD "add server two on web stack=netty sessions=hub", "requires two.service to be"},
        {GOOD "add balancer lb on web to=shop request_cost=1us", "requires lb.request_cost to be"},
        {GOOD "set web fsync=1us", "requires web.fsync to be"},
        {GOOD "network latency=1ms", "requires network.latency to be 5ms"},
        {GOOD "link phones web latency=1us", "network is fixed"},
        {"seed 4\n" GOOD, "requires seed 3"},
        {GOOD "at 1s set web ram=64GiB", "cannot change at run time"},
        {GOOD "run 1s\nmachine late", "cannot change at run time"},
        {GOOD "variant other set people rate=1/s", "a single system"},
        {GOOD "ad store x on web", "did you mean"}};
    for (size_t i = 0; i < sizeof cheats / sizeof *cheats; i++) {
        said[0] = 0;
        if (brief_allows(brief, cheats[i][0], LANGUAGE_EN, &TEXT(said)))
            fail_msg("allowed: %s", cheats[i][0]);
        assert_output_has(cheats[i][1]);
    }
}

#define CHAT                                                                                       \
    GROUND "add server shop on web stack=tomcat websocket=yes\n"                                   \
           "add client people on phones to=shop op=ws connections=20\n"
#define CHAT_TRIAL "```lab trial \"Idle\"\nrun 2s\nneed \"No zlib\" shop.native_memory == 0\n```\n"

static void a_design_that_omits_the_offer_of_compression_inherits_it(void **state)
{
    (void)state;
    const struct brief_options options = {.jobs = 1};
    write_brief_file("en.md", FRONT PROSE CHAT_TRIAL);
    write_brief_file("ko.md", FRONT PROSE CHAT_TRIAL);
    write_brief_file("world.lab", CHAT "set people permessage-deflate=yes\n");
    struct brief *chat = brief_open(folder, LANGUAGE_EN, &TEXT(said));
    write_complete_brief();
    assert_non_null(chat);
    assert_true(brief_try(chat, CHAT, &options, &result, &TEXT(said)));
    assert_false(result.passed);
    assert_true(
        brief_try(chat, CHAT "set shop permessage-deflate=no", &options, &result, &TEXT(said)));
    assert_true(result.passed);
    assert_false(
        brief_allows(chat, CHAT "set people permessage-deflate=no", LANGUAGE_EN, &TEXT(said)));
    assert_output_has("requires people.permessage-deflate to be yes");
    brief_close(chat);
}

static void note(void *user, const char *line)
{
    text_add(user, line);
}

static void check_reports_mistakes_in_a_brief(void **state)
{
    (void)state;
    static const char *const slips[][3] = {
        {"fail-1.lab", GOOD, "must fail"},
        {"pass-1.lab", WORLD, "must pass"},
        {"pass-1.lab", NULL, "no passing design"},
        {"ko.md", NULL, "cannot be read"},
        {"ko.md", FRONT PROSE, "`trials` is missing"},
        {"ko.md", FRONT PROSE TRIALS "## talk\n\nFor 31,000 won?\n", "31,000 does not match"},
        {"ko.md", FRONT PROSE TRIALS "## hint\n\n- 77\n",
         "77 appears in only one of ko.md and en.md"},
        {"ko.md", FRONT PROSE "```lab trial \"Q\"\nrun 3s\nneed \"S\" people.acked > 0\n```\n",
         "ko.md:15:1: `people.acked` differs between ko.md and en.md"},
        {"en.md", FRONT PROSE "```lab trial \"Q\"\nshare x.lab\n```\n", "not valid here"},
        {"en.md", FRONT "## predict\n", "not a valid heading in a brief"}};
    said[0] = 0;
    if (brief_check(folder, 2, LANGUAGE_EN, note, &TEXT(said)) != 0)
        fail_msg("%s", said);
    for (size_t i = 0; i < sizeof slips / sizeof *slips; i++) {
        write_brief_file(slips[i][0], slips[i][1]);
        assert_int_not_equal(brief_check(folder, 1, LANGUAGE_EN, note, &TEXT(said)), 0);
        assert_output_has(slips[i][2]);
        write_complete_brief();
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_failed_requirement_reports_its_time_and_component),
        cmocka_unit_test(a_failing_value_is_never_rounded_to_a_passing_one),
        cmocka_unit_test(a_producer_that_cannot_start_says_why),
        cmocka_unit_test(built_in_trials_disable_restarts_for_killed_processes),
        cmocka_unit_test(threads_slices_and_the_replay_agree),
        cmocka_unit_test(honest_designs_pass_whatever_their_names),
        cmocka_unit_test(too_much_hardware_does_not_pass),
        cmocka_unit_test(a_design_cannot_change_the_fixed_components),
        cmocka_unit_test(a_design_that_omits_the_offer_of_compression_inherits_it),
        cmocka_unit_test(check_reports_mistakes_in_a_brief)};
    return cmocka_run_group_tests(tests, begin, end);
}
