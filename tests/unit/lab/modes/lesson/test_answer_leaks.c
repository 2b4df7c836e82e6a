/*
 * Tests that nothing reveals the answer to the second lesson's numeric question before the guess.
 */
/* Tier: first, slow, cost=10. */
#include "tests/unit/fixtures/live_fixture.h"

#include <fcntl.h>
#include <unistd.h>

#include "lab/app/commands/command.h"

/* Formats the amount currently at risk in the ways that screens, commands and files write it. */
static void format_answer(struct lab *lab, char grouped[40], char plain[40])
{
    struct metric_ref metric;
    struct error error;
    struct value value = {0};
    struct world *world = model_world(&lab->model);
    struct text grouped_text = {grouped, 40, 0, false}, plain_text = {plain, 40, 0, false};
    assert_true(world_metric(world, "cache.at_risk_power", &metric, &error));
    assert_true(world_read(world, metric, &value));
    assert_true(value.number > 1000);
    text_clear(&grouped_text);
    text_add_grouped(&grouped_text, (uint64_t)value.number);
    text_clear(&plain_text);
    text_add_u64(&plain_text, (uint64_t)value.number);
}

static void assert_answer_hidden(struct lab *lab, const char *source)
{
    char grouped[40], plain[40];
    format_answer(lab, grouped, plain);
    bool is_visible = shows(lab, grouped) || shows(lab, plain) ||
                      strstr(lab->model.answer, grouped) || strstr(lab->model.answer, plain) ||
                      strstr(lab->model.message, grouped) || strstr(lab->model.message, plain);
    if (is_visible)
        fail_msg("given away by: %s", source);
}

static const char *const ways[] = {"print cache.at_risk_power",
                                   "print cache.at_risk_power.peak",
                                   "print cache.at_risk_kill",
                                   "print cache.rdb_changes_since_last_save",
                                   "show cache",
                                   "show orders",
                                   "show redis-1",
                                   "tell cache INFO",
                                   "tell cache INFO persistence",
                                   "tell cache DBSIZE",
                                   "report ledger",
                                   "report machines",
                                   "trace-write 17000",
                                   "expect cache.at_risk_power == 0",
                                   "expect cache.at_risk_power > 0",
                                   "run until cache.at_risk_power > 1 max 1s",
                                   "run until orders.acked_lost == 0 max 1s",
                                   "watch cache.at_risk_power",
                                   "scheduled",
                                   "help at_risk_power",
                                   "mark here",
                                   "rewind here",
                                   "rewind -5s"};

static void nothing_reveals_the_second_lessons_answer(void **)
{
    struct lab *lab = open_at(LANGUAGE_KO, 2);
    skip_to_question(lab, 1);
    run_to(lab, 171230);
    for (size_t i = 0; i < sizeof ways / sizeof *ways; i++) {
        model_command(&lab->model, ways[i]);
        drive_play(&lab->model, false);
        assert_answer_hidden(lab, ways[i]);
        lab->model.overlay = OVERLAY_NONE;
        assert_answer_hidden(lab, ways[i]);
    }
    for (const char *key = "?Lhvsilmt.]PP"; *key; key++) {
        char key_text[2] = {*key, 0};
        type(lab, key_text);
        assert_answer_hidden(lab, key_text);
        lab->model.overlay = OVERLAY_NONE;
    }
    /* The same check finds the answer once it is no longer hidden. */
    char grouped[40], plain[40];
    session_hide(lab->model.session, NULL);
    assert_true(model_command(&lab->model, "print cache.at_risk_power"));
    format_answer(lab, grouped, plain);
    assert_shows(lab, grouped);
    close_lab(lab);
}

static void a_shared_run_does_not_contain_the_answer(void **)
{
    char path[] = "/tmp/outage-share-XXXXXX", line[300], grouped[40], plain[40], text[8192];
    struct lab *lab = open_at(LANGUAGE_EN, 2);
    int file = mkstemp(path);
    assert_true(file >= 0);
    skip_to_question(lab, 1);
    run_to(lab, 171230);
    format_answer(lab, grouped, plain);
    snprintf(line, sizeof line, "share %s", path);
    assert_true(model_command(&lab->model, line));
    close(file);
    file = open(path, O_RDONLY); /* A new file has replaced the old one. */
    ssize_t bytes = read(file, text, sizeof text - 1);
    assert_true(bytes > 0);
    text[bytes] = 0;
    assert_null(strstr(text, grouped));
    assert_null(strstr(text, plain));
    close(file);
    unlink(path);
    close_lab(lab);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(nothing_reveals_the_second_lessons_answer),
        cmocka_unit_test(a_shared_run_does_not_contain_the_answer),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
