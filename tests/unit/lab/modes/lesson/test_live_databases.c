/*
 * Tests that the pictures of lessons 15 to 17 show the system's numbers and do not reveal the
 * answer before a guess.
 */
/* Tier: ci, costly, slow, cost=10. */
#include "tests/unit/fixtures/live_fixture.h"
#include "tests/unit/fixtures/scenario_fixture.h"

enum { CACHE_LESSON = 15, POOL_LESSON, COMMIT };

static int64_t final_answer(struct lab *lab, uint32_t question)
{
    int64_t number;
    assert_true(flow_tally_final(&lab->model, question, &number));
    return number;
}

static void a_cold_cache_refills(void **)
{
    struct lab *lab = open_at(LANGUAGE_EN, CACHE_LESSON);
    assert_shows(lab, "? waiting");
    guess(lab, "3");
    run_to(lab, 15000);
    assert_counts(lab, " ", metric(lab, "db.throughput"), " queries/s");
    run_to(lab, 35000);
    assert_in_range(metric(lab, "cache.keys"), 2000, 4000);
    int64_t percent = (int64_t)PERCENT_ONE;
    assert_counts(lab, "hit rate ", (metric(lab, "shop.cache_hit_rate") + percent / 2) / percent,
                  "%");
    assert_counts(lab, " ", metric(lab, "shop.queued") + metric(lab, "shop.pool_pending"),
                  " waiting");
    assert_shows(lab, "━ 100%");
    assert_shows(lab, "GET, SET"); /* The shop fills Redis, and MySQL does not. */
    to_its_end(lab);
    assert_in_range(final_answer(lab, 0), 36, 44);
    close_lab(lab);
}

static void a_hot_key_expires(void **)
{
    struct lab *lab = open_at(LANGUAGE_EN, CACHE_LESSON);
    skip_to_question(lab, 2);
    guess(lab, "1");
    run_to(lab, 10500);
    assert_shows(lab, "│ expired");
    assert_counts(lab, " ", 10, " of 10 in use");
    assert_counts(lab, " ", metric(lab, "hundred:shop.pool_active"), " of 100 in use");
    assert_counts(lab, " ", metric(lab, "ten:shop.pool_pending"), " waiting");
    run_to(lab, 22500);
    assert_shows(lab, "│ cached");
    assert_hides(lab, "│ expired");
    assert_shows(lab, "│────▶│"); /* No dots move toward an idle pool. */
    to_its_end(lab);
    assert_shows(lab, "seconds (slowest)");
    assert_int_equal(final_answer(lab, 2), 9);
    close_lab(lab);
}

static void the_pool_shows_its_use_and_its_peak(void **)
{
    struct lab *lab = open_at(LANGUAGE_EN, POOL_LESSON);
    assert_shows(lab, "? of 10 in use");
    assert_hides(lab, "peak");
    guess(lab, "1");
    run_to(lab, 12000);
    assert_counts(lab, " ", metric(lab, "shop.pool_active"), " of 10 in use");
    to_its_end(lab);
    assert_in_range(final_answer(lab, 0), 1, 2);
    assert_counts(lab, " ", final_answer(lab, 0),
                  " of 10 in use"); /* The result pauses at the peak. */
    assert_counts(lab, "peak ", final_answer(lab, 0), " ");
    close_lab(lab);
}

static void alter_table_blocks_the_pool(void **)
{
    struct lab *lab = open_at(LANGUAGE_EN, POOL_LESSON);
    skip_to_question(lab, 2);
    assert_hides(lab, "LOCKED");
    guess(lab, "1");
    run_to(lab, 22000);
    assert_shows(lab, "by the report");
    assert_hides(lab, "LOCKED");
    run_to(lab, 40000);
    assert_counts(lab, "waiting ", 15, " s");
    assert_shows(lab, "held for 20 s");
    assert_true(canvas_resize(&lab->canvas, 24, 80));
    assert_shows(lab, "report's lock");
    assert_counts(lab, " ", metric(lab, "db.waiting") - 1, " of 10 in use");
    assert_shows(lab, "all blocked");
    assert_shows(lab, "━   0%");
    to_its_end(lab);
    assert_counts(lab, "waiting ", final_answer(lab, 2), " s");
    run_to(lab, 89000);
    assert_hides(lab, "LOCKED");
    close_lab(lab);
}

static void a_power_cut_wipes_the_page_cache(void **)
{
    struct lab *lab = open_at(LANGUAGE_EN, COMMIT);
    assert_hides(lab, "at risk");
    assert_hides(lab, " safe");
    close_lab(lab);
    static const struct scenario scenario = {
        .lesson = "17-commit",
        .view = "commits",
        .script = "variant one\n"
                  "variant two set db innodb_flush_log_at_trx_commit=2\n"
                  "at 30.9s power-cut db-1\n"
                  "at 33.9s power-on db-1\n"
                  "run 34.8s\n"
                  "run until orders.unreachable == 0 max 2min\n",
        .fault = "power-cut db-1",
        .answer = "one:orders.acked_lost",
        .unit = "orders",
        .watch = "worst-moment 32s\n"};
    lab = scenario_open(&scenario);
    guess(lab, "1000");
    run_to(lab, 30500);
    assert_counts(lab, " ", 0, " at risk");
    assert_counts(lab, " ", metric(lab, "two:db.at_risk_power"), " at risk");
    const int64_t lost = 865; /* The orders since the fsync at 30 s. */
    /* The host is off, then boots and recovers. */
    for (uint64_t ms = 31000; ms < 36000; ms += 500) {
        run_to(lab, ms);
        assert_counts(lab, " ", lost, " lost");
        assert_hides(lab, "─ cache ");
        assert_hides(lab, "● = 1,000"); /* The disk's dots would have a second scale. */
    }
    to_its_end(lab);
    assert_int_equal(metric(lab, "two:orders.acked_lost"), lost);
    assert_counts(lab, " ", lost, " lost");
    assert_counts(lab, " ", 0, " lost");
    close_lab(lab);
}

static void the_replica_falls_behind(void **)
{
    struct lab *lab = open_at(LANGUAGE_EN, COMMIT);
    skip_to_question(lab, 1);
    assert_hides(lab, "not replicated");
    assert_shows(lab, "? orders");
    guess(lab, "1");
    run_to(lab, 25500);
    assert_counts(lab, "COMMIT waiting ", 5, " s");
    assert_counts(lab, " ", 0, " not replicated");
    run_to(lab, 45000);
    assert_shows(lab, "semi-sync OFF");
    assert_counts(lab, " ", metric(lab, "db.at_risk_disk"), " not replicated");
    assert_counts(lab, " ", metric(lab, "orders.acked") - metric(lab, "db.at_risk_disk"),
                  " orders");
    for (uint64_t ms = 60500; ms < 63000; ms += 1000) { /* Before and after the promotion. */
        run_to(lab, ms);
        assert_counts(lab, " ", 4000, " lost");
    }
    assert_shows(lab, "PROMOTED");
    to_its_end(lab);
    assert_shows(lab, "DEAD");
    assert_counts(lab, " ", metric(lab, "orders.acked_lost"), " lost");
    close_lab(lab);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_cold_cache_refills),
        cmocka_unit_test(a_hot_key_expires),
        cmocka_unit_test(the_pool_shows_its_use_and_its_peak),
        cmocka_unit_test(alter_table_blocks_the_pool),
        cmocka_unit_test(a_power_cut_wipes_the_page_cache),
        cmocka_unit_test(the_replica_falls_behind),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
