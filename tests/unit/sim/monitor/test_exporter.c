/*
 * Tests that the size of a scraped page does not depend on the number of metrics, because the size
 * determines packets and therefore results.
 */
#include "sim/net/http.h"
#include "tests/unit/fixtures/store_fixture.h"

#include "sim/monitor/exporter.h"

struct scrape_result {
    uint32_t value_count;
    int64_t bytes;
};

static struct scrape_result scrape(const char *redis_parameters)
{
    struct exported_value values[EXPORTED_VALUES_MAX];
    struct world *world = store_world(redis_parameters);
    plain_say(world, "machine ops");
    plain_say(world, "add monitor prom on ops");
    run_more_ms(world, 40000);
    struct scrape_result scrape_result = {
        exporter_values(world, component_find(world, "cache"), values),
        plain_metric(world, "ops.network_receive_bytes")};
    plain_close(world);
    return scrape_result;
}

static void more_metrics_do_not_make_the_page_larger(void **)
{
    struct scrape_result plain = scrape(""), with_restarts = scrape("restart=always");
    assert_true(with_restarts.value_count > plain.value_count);
    assert_true(plain.bytes > 2 * HTTP_METRICS_BYTES);
    assert_int_equal(with_restarts.bytes, plain.bytes);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(more_metrics_do_not_make_the_page_larger)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
