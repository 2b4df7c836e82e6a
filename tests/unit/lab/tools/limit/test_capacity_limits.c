/* Tests how the limits of a chart follow from a series of finished searches. */
/* Tier: first, analysis, smoke. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "lab/tools/limit/capacity.h"

enum { MORE_THREADS = 1, LARGER_CACHE = 2, LARGER_HEAP = 4, NO_COMPRESSION = 8 };

static const struct capacity_remedies remedies = {{[CAPACITY_THREADS] = MORE_THREADS,
                                                   [CAPACITY_HEAP] = LARGER_HEAP,
                                                   [CAPACITY_RAM] = NO_COMPRESSION,
                                                   [CAPACITY_CPU] = LARGER_CACHE | NO_COMPRESSION}};

static void record_limit(struct capacity_limits *limits, uint64_t users, enum capacity_cause cause)
{
    struct capacity_search search = {.is_done = true,
                                     .initial = {.users = 50000, .outcome = CAPACITY_OVERLOADED},
                                     .passed = {.users = users},
                                     .failed = {.users = users + 100, .cause = cause}};
    search.failed.utilization[cause] = 1;
    capacity_limits_record(limits, &remedies, &search);
}

static void a_change_that_only_moves_the_bottleneck_joins_the_next_one(void **)
{
    struct capacity_limits limits = {0};
    record_limit(&limits, 8100, CAPACITY_HEAP);
    record_limit(&limits, 7800, CAPACITY_RAM);
    assert_int_equal(capacity_limits_count_settled(&limits), 0);

    record_limit(&limits, 9500, CAPACITY_POOL);
    assert_true(limits.is_done);
    assert_int_equal(capacity_limits_count_settled(&limits), 2);
    assert_int_equal(limits.items[0].raised_by, LARGER_HEAP | NO_COMPRESSION);
    assert_int_equal(limits.items[1].users, 9500);
    assert_int_equal(limits.items[1].raised_by, 0);
}

static void a_change_within_the_noise_is_dropped_and_tried_at_the_next_limit(void **)
{
    struct capacity_limits limits = {0};
    record_limit(&limits, 5000, CAPACITY_CPU);
    assert_int_equal(limits.changes, LARGER_CACHE);
    record_limit(&limits, 5100, CAPACITY_CPU);
    assert_int_equal(limits.changes, NO_COMPRESSION);

    record_limit(&limits, 11000, CAPACITY_CPU);
    assert_int_equal(limits.items[0].raised_by, NO_COMPRESSION);
    assert_int_equal(limits.changes, NO_COMPRESSION | LARGER_CACHE);
    record_limit(&limits, 11000, CAPACITY_CPU);
    assert_true(limits.is_done && !limits.is_cut_short);
    assert_int_equal(limits.count, 2);
}

static void a_search_that_could_not_run_does_not_make_a_limit_final(void **)
{
    struct capacity_limits limits = {0};
    record_limit(&limits, 3500, CAPACITY_THREADS);
    capacity_limits_record(&limits, &remedies, &(struct capacity_search){.is_done = true});
    assert_true(limits.is_done && limits.is_cut_short);
    assert_int_equal(limits.count, 1);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_change_that_only_moves_the_bottleneck_joins_the_next_one),
        cmocka_unit_test(a_change_within_the_noise_is_dropped_and_tried_at_the_next_limit),
        cmocka_unit_test(a_search_that_could_not_run_does_not_make_a_limit_final),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
