/*
 * Tests how individual facts change a review. Each test adds its facts before it runs the review.
 */
/* Tier: first, review, smoke. */
#include "lab/tools/import/common/kinds.h"
#include "lab/tools/review/report.h"
#include "tests/unit/fixtures/import_fixture.h"

static const struct source_line code_line = {"src/main/Demo.java", 7};
static struct review *review;
static struct import import;

static int project_open(void **)
{
    review = review_open(
        &(struct review_options){.language = LANGUAGE_EN, .folder = folder, .cpu_ns = 4 * MS_NS});
    import = (struct import){.component = "app", .facts = review->facts};
    return 0;
}

static int close_review(void **)
{
    review_close(review);
    return 0;
}

static void run_review(void)
{
    review->facts = import.facts;
    assert_true(review_run(review, NULL, NULL));
}

static const struct review_finding *find_finding(enum finding_kind kind, const char *component)
{
    for (uint32_t i = 0; i < review->finding_count; i++)
        if (review->findings[i].kind == kind &&
            strcmp(review->findings[i].component, component) == 0)
            return &review->findings[i];
    return NULL;
}

static void an_unread_configuration_leaves_only_questions(void **)
{
    import_unknown_fact(&import, FACT_ANY_PROPERTY, NULL, code_line,
                        "a config server was not read");
    run_review();
    const struct review_finding *finding = find_finding(FINDING_LONG_TIMEOUT, "redis");
    assert_true(finding->is_question);
    assert_null(strpbrk(finding->consequence, "0123456789"));
    assert_string_equal(finding->evidence[0].text, "a config server was not read");
    assert_false(finding_main_fix(finding)->is_recommended);
    assert_true(finding_main_fix(finding)->is_trial_value);
    for (uint32_t i = 0; i < review->finding_count; i++)
        assert_int_not_equal(review->findings[i].severity, SEVERITY_HIGH);
}

static void a_timeout_stays_above_a_blocking_read(void **)
{
    import_fact(&import, FACT_BLOCKING_READ, "redis", code_line, "XREAD blocks for 2 s")->number =
        2000;
    run_review();
    const struct review_finding *finding = find_finding(FINDING_LONG_TIMEOUT, "redis");
    assert_string_equal(finding->evidence[1].text, "XREAD blocks for 2 s");
    assert_string_equal(finding->fixes[0].change, "spring.data.redis.timeout: 3000ms");
    assert_non_null(finding_main_fix(finding));
    for (uint32_t i = 0; i < finding->fix_count; i++)
        assert_null(strstr(finding->fixes[i].change, "200"));
}

static void a_blocking_read_of_unknown_length_gets_no_number(void **)
{
    import_fact(&import, FACT_BLOCKING_READ, "redis", code_line, "BLPOP blocks");
    run_review();
    const struct review_finding *finding = find_finding(FINDING_LONG_TIMEOUT, "redis");
    assert_int_equal(finding->fix_count, 1);
    assert_null(strpbrk(finding->fixes[0].change, "0123456789"));
}

static void a_background_call_and_a_cache_are_only_notes(void **)
{
    import_fact(&import, FACT_BACKGROUND_CALL, "redis", code_line, "@Async");
    import_fact(&import, FACT_CACHE_ONLY, "redis", code_line, "only @Cacheable");
    run_review();
    assert_non_null(find_finding(FINDING_BACKGROUND_CALL, "redis"));
    for (uint32_t i = 0; i < review->finding_count; i++)
        if (strcmp(review->findings[i].component, "redis") == 0)
            assert_int_equal(review->findings[i].severity, SEVERITY_NOTE);
}

static void findings_are_ordered_by_severity(void **)
{
    const struct source_line setting = {"application.yml", 6};
    for (unsigned instance = 0; instance < 2; instance++)
        fact_explain(
            &import,
            import_fact(&import, FACT_NO_EFFECT, "redis", setting, "spring.redis.timeout: 1s"),
            code_line, "Write spring.data.redis.timeout instead.");
    import.component = "redis";
    fact_explain(&import, import_fact(&import, FACT_NO_VOLUME, NULL, code_line, "no volume"),
                 (struct source_line){0}, "/data");
    variables_add(&import.facts.deployment, "prod.yml", "");
    variables_add(&import.facts.other_deployments, "dev.yml", "");
    run_review();
    const struct review_finding *second = &review->findings[1];
    assert_int_equal(second->kind, FINDING_NO_EFFECT);
    assert_null(second->script);
    assert_int_equal(second->evidence[1].line, code_line.line);
    assert_string_equal(review->findings[0].evidence[1].text,
                        "spring.redis.timeout: 1s has no effect");
    assert_true(find_finding(FINDING_DATA_LOSS, "redis")->is_question);
    assert_int_equal(review->findings[review->finding_count - 1].kind, FINDING_NO_VOLUME);
    for (uint32_t i = 1; i < review->finding_count; i++)
        assert_true(review->findings[i - 1].severity <= review->findings[i].severity);
    FILE *stream = fmemopen(output, sizeof output, "w");
    review_write_text(review, stream, false);
    assert_int_equal(fclose(stream), 0);
    assert_non_null(strstr(output, "prod.yml"));
    assert_non_null(strstr(output, "(select with --file): "));
    assert_non_null(strstr(output, "dev.yml"));
}

static int write_project(void **)
{
    assert_non_null(mkdtemp(folder));
    assert_int_equal(sh("mkdir -p src/main/resources"), 0);
    write_file("compose.yml", "services:\n  app:\n    build: .\n    ports: ['80:8080']\n"
                              "  redis:\n    image: redis:7\n");
    write_file("Dockerfile", "FROM eclipse-temurin:21\nCOPY build/libs/app.jar app.jar\n");
    write_file("build.gradle",
               "plugins { id 'org.springframework.boot' version '3.3.5' }\n"
               "dependencies {\n"
               "  implementation 'org.springframework.boot:spring-boot-starter-web'\n"
               "  implementation 'org.springframework.boot:spring-boot-starter-data-redis'\n}\n");
    write_file("src/main/resources/application.yml", "spring.data.redis.host: redis\n");
    write_file("src/main/Demo.java",
               "@SpringBootApplication class Demo { RedisTemplate redis; }\n");
    return 0;
}

static int remove_project(void **)
{
    return sh("rm -r src compose.yml Dockerfile build.gradle") | rmdir(folder);
}

#define REVIEW_TEST(test) cmocka_unit_test_setup_teardown(test, project_open, close_review)

int main(void)
{
    const struct CMUnitTest tests[] = {
        REVIEW_TEST(an_unread_configuration_leaves_only_questions),
        REVIEW_TEST(a_timeout_stays_above_a_blocking_read),
        REVIEW_TEST(a_blocking_read_of_unknown_length_gets_no_number),
        REVIEW_TEST(a_background_call_and_a_cache_are_only_notes),
        REVIEW_TEST(findings_are_ordered_by_severity)};
    return cmocka_run_group_tests(tests, write_project, remove_project);
}
