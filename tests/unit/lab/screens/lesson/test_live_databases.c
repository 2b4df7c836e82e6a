/* The live screen of lessons 15 to 17, played by keys: each picture's numbers are those of the
 * world's metrics, and nothing is given away before a guess. */
#include "tests/unit/fixtures/live_fixture.h"

enum { CACHE = 15, POOL, COMMIT };

static void a_cache_fills_again(struct lab *lab)
{
    to_question(lab);
    assert_shows(lab, "? queries/s");
    guess(lab, "3");
    run_to(lab, 15000);
    assert_counts(lab, "", metric(lab, "db.throughput"), " queries/s");
    assert_shows(lab, "400 pages/s");
    run_to(lab, 35000);
    assert_in_range(metric(lab, "cache.keys"), 2000, 4000);
    assert_counts(lab, "", metric(lab, "cache.keys"), " keys");
    assert_counts(lab, "", metric(lab, "shop.queued") + metric(lab, "shop.pool_pending"), " wait");
    assert_shows(lab, "CPU 100 %");
    to_its_end(lab);
    assert_shows(lab, "400 pages/s");
}

static void one_key_expires(struct lab *lab)
{
    guess(lab, "1");
    run_to(lab, 10100);
    assert_shows(lab, "key is gone");
    assert_shows(lab, "10 of 10 in use");
    assert_shows(lab, " 1 of 10 in use");
    assert_counts(lab, "", metric(lab, "all:shop.pool_pending"), " wait");
    to_its_end(lab);
    assert_shows(lab, "key in Redis");
    assert_shows(lab, "query run by the database"); /* the other case: one */
}

static void when_the_cache_dies(void **state)
{
    (void)state;
    struct lab *lab = open_at(LANGUAGE_EN, CACHE);
    a_cache_fills_again(lab);
    one_key_expires(lab);
    close_lab(lab);
}

static void ten_connections(void **state)
{
    (void)state;
    struct lab *lab = open_at(LANGUAGE_EN, POOL);
    to_question(lab);
    assert_shows(lab, "? of 10 in use");
    guess(lab, "10");
    run_to(lab, 12000);
    assert_counts(lab, "", metric(lab, "shop.pool_active"), " of 10 in use");
    to_its_end(lab);
    to_question(lab);
    assert_hides(lab, "waits");
    guess(lab, "1");
    run_to(lab, 22000);
    assert_shows(lab, "the report");
    assert_hides(lab, "does nothing");
    run_to(lab, 40000);
    assert_counts(lab, "waits ", seconds(lab, "world.time") - 25, " s");
    assert_counts(lab, "", metric(lab, "db.waiting") - 1, " readers wait");
    assert_shows(lab, "MySQL does nothing: CPU 0 %");
    to_its_end(lab);
    assert_hides(lab, "readers wait");
    close_lab(lab);
}

static void the_power_goes(struct lab *lab)
{
    to_question(lab);
    assert_shows(lab, "? with an OK");
    guess(lab, "1000");
    run_to(lab, 30500);
    assert_shows(lab, " 0 with an OK");
    assert_counts(lab, "", metric(lab, "two:db.at_risk_power"), " with an OK");
    const int64_t gone = 867;                          /* since the fsync at 30 s */
    for (uint64_t ms = 31000; ms < 36000; ms += 500) { /* off, starting, reading its log */
        run_to(lab, ms);
        assert_counts(lab, "", gone, " are gone");
    }
    to_its_end(lab);
    assert_int_equal(metric(lab, "two:orders.acked_lost"), gone);
    assert_counts(lab, "", gone, " are gone");
}

static void the_replica_is_left_behind(struct lab *lab)
{
    to_question(lab);
    assert_shows(lab, "semi-sync ?");
    assert_shows(lab, "has ?");
    guess(lab, "0");
    run_to(lab, 25000);
    assert_shows(lab, "COMMIT waits 5.");
    assert_hides(lab, "only here");
    run_to(lab, 45000);
    assert_shows(lab, "semi-sync OFF");
    assert_shows(lab, "no error");
    assert_counts(lab, "", metric(lab, "db.at_risk_disk"), " only here");
    assert_counts(lab, "has ", metric(lab, "orders.acked") - metric(lab, "db.at_risk_disk"), "");
    for (uint64_t ms = 60500; ms < 63000; ms += 1000) { /* before and after the promotion */
        run_to(lab, ms);
        assert_shows(lab, "4,000 were only here");
    }
    to_its_end(lab);
    assert_shows(lab, "BURNED");
    assert_counts(lab, "", metric(lab, "orders.acked_lost"), " were only here");
}

static void what_commit_promises(void **state)
{
    (void)state;
    struct lab *lab = open_at(LANGUAGE_EN, COMMIT);
    the_power_goes(lab);
    the_replica_is_left_behind(lab);
    close_lab(lab);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(when_the_cache_dies),
                                       cmocka_unit_test(ten_connections),
                                       cmocka_unit_test(what_commit_promises)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
