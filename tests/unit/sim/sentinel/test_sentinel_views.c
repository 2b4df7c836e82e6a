/* Tests what the ledger, the screens and `report sentinels` learn from the Sentinels. */
/* Tier: first, failover. */
#include "tests/unit/fixtures/sentinel_fixture.h"

/* Returns the report with single spaces between its cells. */
static const char *report(void)
{
    static char compact[4096];
    char table[4096];
    struct text text = TEXT_CLEARED(compact);
    sentinel_report(sim, &TEXT_CLEARED(table), LANGUAGE_EN);
    for (const char *at = table; *at != '\0'; at++)
        if (at[0] != ' ' || (at[1] != ' ' && at[1] != '\n'))
            text_add_char(&text, *at);
    return compact;
}

static void the_report_has_a_row_for_each_change_and_each_vote(void **)
{
    start_sentinel(1, 1, "down-after-milliseconds=400");
    say("remove s3");
    say("remove s4");
    assert_string_equal(report(), " s2 s5 s1\n 99.400 s r1 r1 -\n 100.000 s r1 r1 r1\n");
    peer_kill(R1);
    run_to(500);
    say("set s1 quorum=1");
    run_to(700);
    request_vote(R1, S2, 2);
    run_to(800);
    request_vote(R1, S2, 3);
    run_to(900);
    send_hello(S2, R2, 3);
    run_to(950);
    send_hello(S2, R3, 4);
    run_to(1000);
    say("kill s2");
    run_to(1100);
    say("kill s1");
    assert_string_equal(strstr(report(), " 100.5"), " 100.500 s r1 r1 r1 sdown\n"
                                                    " 100.600 s r1 r1 r1 failover\n"
                                                    " 100.600 s -> s1, 1\n"
                                                    " 100.700 s -> s2, 2\n"
                                                    " 100.800 s -> s2, 3\n"
                                                    " 100.900 s r1 r1 r2\n"
                                                    " 100.950 s r1 r1 r3\n"
                                                    " 101.000 s - r1 r3\n"
                                                    " 101.100 s - r1 -\n"
                                                    "`-> s1, 2` means a vote for s1 in epoch 2.\n");
    say("remove s2");
    assert_contains(report(), " 101.100 s r1 -\n");
    say("remove s1");
    say("remove s5");
    assert_string_equal(report(), "There are no Sentinels.\n");
}

static void odown_is_marked_only_in_the_row_that_reaches_it(void **)
{
    struct sentinel_story story;
    char marks[100];
    struct text text = TEXT_CLEARED(marks);
    start_sentinel(0, 0, "down-after-milliseconds=400 quorum=1");
    say("add sentinel last on m1 watch=r1");
    peer_kill(R1);
    run_to(700); /* The failover starts at 500 ms, and is aborted at 600 ms. */
    request_vote(R1, S2, 2);
    sentinel_story_begin(&story, sim);
    while (sentinel_story_next(&story, sim))
        if (story.row.time_ms >= START_MS)
            text_printf(&text, "%" PRIu64 "%s%s,", story.row.time_ms - START_MS,
                        story.row.votes ? " vote" : "", story.row.reached_odown[4] ? " odown" : "");
    assert_string_equal(marks, "0,500 odown,500 vote odown,600 odown,700 vote,");
    assert_contains(report(), " r1 odown r1\n");
}

static void a_forgotten_vote_adds_no_row(void **)
{
    start_sentinel(0, 0, "");
    request_vote(R1, S2, 1);
    run_to(100);
    say("tell s1 SENTINEL RESET r1");
    assert_null(strstr(report(), "100.100"));
}

static void the_history_has_8_columns_and_the_last_256_views(void **)
{
    struct sentinel_story story;
    start_sentinel(0, 0, "");
    for (unsigned epoch = 1; epoch <= 260; epoch++)
        request_vote(R1, S2, epoch);
    assert_int_equal(sentinel_views(sim, S1->id), 256);
    for (unsigned i = 0; i < 256; i++)
        assert_int_equal(sentinel_view(sim, S1->id, i).epoch, i + 5);
    for (unsigned i = 1; i <= 4; i++)
        say("add sentinel extra%u on m%u watch=r1", i, i);
    sentinel_story_begin(&story, sim);
    assert_int_equal(story.count, 8);
    assert_int_equal(story.more, 1);
}

static void the_first_running_sentinel_names_the_master_unless_the_client_knows_a_newer_one(void **)
{
    start_sentinel(1, 0, "");
    send_hello(S2, R2, 1);
    say("kill s3");
    assert_int_equal(sentinel_ask(sim, R3->id, "nobody,m1,s2,s3", 0), 0);
    assert_false(sentinel_answers(sim, component_find(sim, "m1")));
    assert_int_equal(sentinel_ask(sim, R3->id, "s2,s3,s1", 0), R2->id);
    say("resume s2");
    assert_int_equal(sentinel_ask(sim, R3->id, "s2,s1", 0), R1->id);
    assert_int_equal(sentinel_ask(sim, R3->id, "s2,s1", R1->id), R1->id);
    assert_int_equal(sentinel_ask(sim, R3->id, "s2,s1", R2->id), R2->id);
    assert_int_equal(sentinel_ask(sim, R3->id, "s1,s2", R1->id), R2->id);
    say("add sentinel other on m1 watch=r3");
    assert_int_equal(sentinel_ask(sim, R3->id, "s2,other", R3->id), R1->id);
}

static void a_vote_for_a_removed_sentinel_has_no_name(void **)
{
    start_sentinel(0, 0, "");
    request_vote(R1, S2, 1);
    say("remove s2");
    say("kill s1");
    assert_int_equal(sentinel_view(sim, S1->id, sentinel_views(sim, S1->id) - 1).vote, 0);
}

static void via_must_name_sentinels(void **)
{
    struct error error;
    start_sentinel(0, 0, "");
    assert_true(sentinel_check_names(sim, "s1,s2", 0, &error));
    assert_false(sentinel_check_names(sim, "s1,nobody", 0, &error));
    assert_int_equal(error.id, ERROR_NOTHING_NAMED);
    assert_false(sentinel_check_names(sim, "s1,r1", 0, &error));
    assert_int_equal(error.id, ERROR_BAD_VALUE);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        sentinel_test(the_report_has_a_row_for_each_change_and_each_vote),
        sentinel_test(odown_is_marked_only_in_the_row_that_reaches_it),
        sentinel_test(a_forgotten_vote_adds_no_row),
        sentinel_test(the_history_has_8_columns_and_the_last_256_views),
        sentinel_test(
            the_first_running_sentinel_names_the_master_unless_the_client_knows_a_newer_one),
        sentinel_test(a_vote_for_a_removed_sentinel_has_no_name),
        sentinel_test(via_must_name_sentinels),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
