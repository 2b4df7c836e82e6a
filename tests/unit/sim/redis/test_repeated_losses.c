/*
 * Tests that neither a later loss nor reading its size searches the write history. Instead of
 * measuring time, these tests plant wrong data where only such a search would look.
 */
/* Tier: first, ledger. */
#include "tests/unit/fixtures/loss_fixture.h"

#include "sim/redis/journal/journal_state.h"

/* The writes after the restart overwrite every key, which revives the lost ones. */
static struct world *open_world_with_revived_writes(void)
{
    struct world *world =
        open_loss_world("add store db on a save=;"
                        "add client orders on app rate=0/s arrival=constant to=db op=set keys=5");
    int64_t acked = run_write_load_for_ms(world, 1000);
    assert_loss_after(world, "kill db; start db", acked);
    run_write_load_for_ms(world, 1000);
    assert_loss(world, 0, 0);
    return world;
}

static void each_repeated_loss_includes_the_revived_writes(void **)
{
    struct world *world = open_world_with_revived_writes();
    for (int i = 0; i < 5; i++) {
        int64_t acked = run_write_load_for_ms(world, 1000);
        plain_check(world);
        assert_loss_after(world, "kill db; start db", acked);
    }
    plain_close(world);
}

static void a_loss_finds_a_revived_write_without_a_search(void **)
{
    struct world *world = open_world_with_revived_writes();
    struct log *log = log_of(world, component_find(world, "db"));
    struct log_revived *rows = vector_at(&world->region, &log->revived, 0);
    const uint32_t middle = log->revived.count / 2, last = log->revived.count - 1;
    assert_true(middle > 10);
    rows[middle - 1].write = rows[middle + 1].write = rows[middle].write;
    log_lose(world, log, rows[middle].write, LOST_KILL);
    assert_int_equal(rows[middle].write, rows[last].write);
    plain_close(world);
}

static void a_read_skips_the_history_that_a_snapshot_holds(void **)
{
    struct world *world = open_world_with_revived_writes();
    plain_say(world, "tell db BGSAVE");
    run_more_ms(world, 500);
    const int64_t saved = plain_metric(world, "orders.acked");
    int64_t acked = run_write_load_for_ms(world, 1000);
    assert_loss_after(world, "kill db; start db", acked - saved);
    acked = run_write_load_for_ms(world, 1000);
    /* The first write is not in the snapshot, so as an INCR it would count as lost. */
    entry_at(world, 1)->op = OP_INCR;
    same(world, "db.at_risk_power", acked - saved);
    plain_say(world, "kill db");
    run_more_ms(world, 1);
    assert_loss(world, acked - saved, saved);
    plain_close(world);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_repeated_loss_includes_the_revived_writes),
        cmocka_unit_test(a_loss_finds_a_revived_write_without_a_search),
        cmocka_unit_test(a_read_skips_the_history_that_a_snapshot_holds),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
