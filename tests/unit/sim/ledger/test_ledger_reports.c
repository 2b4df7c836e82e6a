/* Tests the ledger's loss scans, its reports and its consistency check on scripted stores. */
/* Tier: first, ledger. */
#include "tests/unit/fixtures/ledger_fixture.h"

#include "sim/ledger/ledger_state.h"

#define assert_loss(call, lost_writes, unavailable_writes)                                         \
    do {                                                                                           \
        const struct ledger_loss loss = call;                                                      \
        assert_int_equal(loss.lost, lost_writes);                                                  \
        assert_int_equal(loss.unavailable, unavailable_writes);                                    \
    } while (0)

#define assert_lost_at(call, lost_cause, time_ns)                                                  \
    do {                                                                                           \
        const struct ledger_life life = call;                                                      \
        assert_int_equal(life.lost, 1);                                                            \
        assert_int_equal(life.cause, lost_cause);                                                  \
        assert_int_equal(life.lost_at_ns, time_ns);                                                \
    } while (0)

static struct ledger_life get_current_life(uint64_t write)
{
    struct ledger_life life;
    assert_true(ledger_get_current_write_state(scene.world, write, &life));
    return life;
}

static const char *get_report(enum language language)
{
    static char report[4096];
    report[0] = '\0';
    ledger_report(scene.world, &TEXT(report), language);
    return report;
}

static void assert_report_has(const char *rows)
{
    if (strstr(get_report(LANGUAGE_EN), rows) == NULL)
        fail_msg("expected:\n%s\nin:\n%s", rows, get_report(LANGUAGE_EN));
}

static void back_up(uint64_t first, uint64_t last)
{
    for (uint64_t write = first; write <= last; write++)
        scripted_at(member_of(A), write)->is_backed_up = true;
}

/* Adds clients that each commit one write to A. */
static void add_writers(unsigned count)
{
    for (unsigned i = 0; i < count; i++) {
        char name[16];
        snprintf(name, sizeof name, "w%03u", i);
        commit(component_new(scene.world, KIND_CLIENT, name, HOST), A, 1);
    }
}

/* --- Scans ------------------------------------------------------------------------------------ */

static void a_scan_adds_up_all_writers_and_all_stopped_stores(void **)
{
    struct world *world = scene_open(KIND_STORE);
    commit(ORDERS, A, 10);
    commit(CARTS, A, 10);
    commit(ORDERS, B, 10);
    commit(CARTS, C, 10);
    send_writes(ORDERS, A, 1, LEDGER_TIMED_OUT);
    lose(A, 1, 1, LOST_EVICTED);
    lose(C, 31, 32, LOST_EVICTED);
    assert_loss(ledger_compute_total_loss(world), 3, 0);
    assert_int_equal(scene.scans, 0);
    go_down(A);
    go_down(B);
    lose_silently(A, 8, 15, LOST_POWER);
    lose_silently(B, 29, 30, LOST_KILL);
    assert_loss(ledger_compute_total_loss(world), 3 + 8 + 2, 11 + 8);
    assert_int_equal(scene.scans, 2);
    assert_loss(ledger_compute_client_loss(world, ORDERS), 1 + 3 + 2, 6 + 8);
    assert_loss(ledger_compute_client_loss(world, CARTS), 2 + 5, 5);
    assert_loss(ledger_compute_client_loss(world, SHOP), 0, 0);
    assert_loss(ledger_compute_store_loss(world, A), 1 + 8, 11);
    assert_loss(ledger_compute_store_loss(world, C), 2, 0);
    assert_loss(ledger_compute_store_loss(world, SHOP), 0, 0);
}

static void a_scan_tells_many_writers_apart(void **)
{
    struct world *world = scene_open(KIND_STORE);
    add_writers(70);
    go_down(A);
    lose_silently(A, 1, 20, LOST_KILL);
    assert_loss(ledger_compute_total_loss(world), 20, 50);
    for (uint32_t i = 0; i < 70; i++)
        assert_loss(ledger_compute_client_loss(world, COMPONENTS + i), i < 20, i >= 20);
}

static void a_scan_asks_only_the_responsible_store(void **)
{
    struct world *world = scene_open(KIND_STORE);
    commit(ORDERS, A, 5);
    replicate(B, 4);
    go_down(A);
    lose_silently(A, 1, 5, LOST_KILL);
    fail_over(B);
    assert_loss(ledger_compute_total_loss(world), 1, 0);
    go_down(B);
    lose_silently(B, 4, 4, LOST_KILL);
    assert_loss(ledger_compute_total_loss(world), 2, 3);
    /* A running peer stands in for a replica that is loading a snapshot. */
    replicate(C, 5);
    come_up(B);
    ledger_service(world, B, false, LOST_RESYNC);
    assert_loss(ledger_compute_total_loss(world), 0, 0);
}

static void a_scan_ignores_copies_that_no_client_would_read(void **)
{
    struct world *world = scene_open(KIND_STORE);
    commit(ORDERS, A, 2);
    commit(CARTS, A, 3);
    replicate(B, 5);
    fail_over(B);
    lose(A, 5, 5, LOST_KILL);
    go_down(A);
    assert_loss(ledger_compute_total_loss(world), 1, 2);
}

static void a_running_broker_can_miss_messages_that_it_forwarded(void **)
{
    struct world *world = scene_open(KIND_RABBITMQ);
    commit(ORDERS, A, 10);
    hold(A, 1, 4, WRITE_AWAY);
    lose_silently(A, 2, 6, LOST_DISK);
    assert_loss(ledger_compute_total_loss(world), 5, 1);
    go_down(A);
    assert_loss(ledger_compute_total_loss(world), 5, 5);
    component_at(world, B)->container.wiped_ns = 30;
    component_at(world, SHOP)->container.wiped_ns = 40;
    assert_lost_at(get_current_life(2), LOST_DISK, 30);
}

static void a_crashed_database_recovers_from_its_best_replica_or_backup(void **)
{
    struct world *world = scene_open(KIND_POSTGRES);
    commit(ORDERS, A, 4);
    commit(CARTS, A, 6);
    replicate(B, 7);
    replicate(C, 5);
    go_down(A);
    lose(A, 3, 8, LOST_POWER);
    lose(A, 9, 10, LOST_KILL);
    assert_loss(ledger_compute_total_loss(world), 3, 7);
    go_down(B);
    assert_totals(CARTS, 5, 1);
    assert_loss(ledger_compute_total_loss(world), 3, 7);
    go_down(C);
    back_up(3, 6);
    assert_loss(ledger_compute_total_loss(world), 3, 7);
    hold(C, 6, 8, WRITE_THERE);
    assert_loss(ledger_compute_total_loss(world), 2, 8);
    back_up(7, 9);
    assert_loss(ledger_compute_total_loss(world), 1, 9);
    assert_loss(ledger_compute_client_loss(world, ORDERS), 0, 4);
    assert_int_equal(get_current_life(1).lost, 0);
    come_up(A);
    assert_loss(ledger_compute_total_loss(world), 8, 0);
}

static void a_stopped_replica_does_not_undo_a_dropped_table(void **)
{
    struct world *world = scene_open(KIND_MYSQL);
    commit(ORDERS, A, 5);
    commit(CARTS, C, 3);
    replicate(B, 5);
    lose(A, 1, 2, LOST_DROPPED);
    lose(A, 3, 5, LOST_DISK);
    go_down(A);
    assert_loss(ledger_compute_total_loss(world), 0, 5);
    go_down(B);
    assert_loss(ledger_compute_total_loss(world), 2, 3);
    scene.targets[ORDERS][0] = C;
    assert_loss(ledger_compute_total_loss(world), 2, 3);
    lose(B, 1, 5, LOST_DISK);
    assert_loss(ledger_compute_total_loss(world), 5, 0);
}

static void backups_are_read_only_if_they_can_help(void **)
{
    struct world *world = scene_open(KIND_POSTGRES);
    commit(ORDERS, A, 2);
    go_down(A);
    assert_loss(ledger_compute_total_loss(world), 0, 2);
    replicate(B, 2);
    lose(A, 1, 2, LOST_DISK);
    assert_loss(ledger_compute_total_loss(world), 0, 2);
    assert_int_equal(scene.scans, 0);
}

static void the_write_counter_has_exact_bounds(void **)
{
    static struct write_counter counter;
    for (unsigned round = 0; round < 2; round++) {
        write_counter_init(&counter);
        assert_int_equal(write_counter_add(&counter, 2, true), 1);
        assert_int_equal(write_counter_add(&counter, 5, false), 0);
        assert_int_equal(write_counter_add(&counter, 6, false), 0);
        assert_true(write_counter_next_pass(&counter));
        assert_int_equal(write_counter_add(&counter, 2, true), 0);
        for (unsigned count = 1; count <= UINT8_MAX + 2; count++)
            assert_int_equal(write_counter_add(&counter, 5, false), count <= UINT8_MAX ? count : 0);
        assert_int_equal(write_counter_add(&counter, 4 + WRITE_COUNTER_RANGE, false), 1);
        assert_int_equal(write_counter_add(&counter, 5 + WRITE_COUNTER_RANGE, false), 0);
        assert_true(write_counter_next_pass(&counter));
        assert_int_equal(write_counter_add(&counter, 4 + WRITE_COUNTER_RANGE, false), 0);
        assert_int_equal(write_counter_add(&counter, 5 + WRITE_COUNTER_RANGE, false), 1);
        assert_false(write_counter_next_pass(&counter));
    }
}

/* --- One write -------------------------------------------------------------------------------- */

static void a_write_has_the_state_and_position_of_its_responsible_store(void **)
{
    struct world *world = scene_open(KIND_STORE);
    commit(ORDERS, A, 3);
    scripted_at(member_of(A), 2)->is_replaced = true;
    scripted_at(member_of(A), 3)->is_replaced = true;
    scripted_at(member_of(A), 2)->place = 77;
    world->now_ns = 10;
    hold(A, 1, 1, WRITE_THERE);
    lose(A, 3, 3, LOST_EVICTED);
    world->now_ns = 20;
    assert_int_equal(get_life(1).state, WRITE_THERE);
    assert_int_equal(get_life(1).position, place_of(A, 1));
    assert_int_equal(get_life(1).lost_at_ns, 0);
    assert_int_equal(get_life(2).state, WRITE_REPLACED);
    assert_int_equal(get_life(2).position, 77);
    assert_int_equal(get_life(2).lost, 0);
    assert_int_equal(get_life(3).state, WRITE_GONE);
    assert_lost_at(get_current_life(3), LOST_EVICTED, 10);
}

static void an_unreplicated_write_is_lost_with_the_old_master(void **)
{
    struct world *world = scene_open(KIND_STORE);
    commit(ORDERS, A, 1);
    replicate(B, 0);
    fail_over(B);
    world->now_ns = 10;
    assert_lost_at(get_life(1), LOST_BEHIND, 10);
    go_down(A);
    world->now_ns = 20;
    assert_lost_at(get_life(1), LOST_BEHIND, 10);
    lose(A, 1, 1, LOST_DEMOTED);
    world->now_ns = 30;
    assert_lost_at(get_life(1), LOST_DEMOTED, 20);
}

static void a_missing_write_is_lost_with_the_last_disk_that_held_it(void **)
{
    struct world *world = scene_open(KIND_STORE);
    commit(ORDERS, A, 3);
    replicate(B, 2);
    assert_int_equal(get_current_life(1).lost, 0);
    world->now_ns = 10;
    go_down(A);
    lose_silently(A, 2, 2, LOST_DISK);
    lose_silently(A, 3, 3, LOST_KILL);
    component_at(world, A)->container.wiped_ns = 20;
    assert_lost_at(get_current_life(2), LOST_DISK, 20);
    component_at(world, B)->container.wiped_ns = 30;
    component_at(world, C)->container.wiped_ns = 40; /* C never had the write. */
    assert_lost_at(get_current_life(2), LOST_DISK, 30);
    assert_lost_at(get_current_life(3), LOST_KILL, 10);
    assert_int_equal(get_current_life(3).state, WRITE_GONE);
    assert_int_equal(get_current_life(1).lost, 0);
}

/* --- The report ------------------------------------------------------------------------------- */

static void the_report_has_a_row_for_each_outcome(void **)
{
    struct world *world = scene_open(KIND_RABBITMQ);
    assert_string_equal(get_report(LANGUAGE_EN), "No writes yet.\n");
    commit(ORDERS, A, 20);
    send_writes(ORDERS, A, 2, LEDGER_REFUSED);
    send_writes(ORDERS, A, 6, LEDGER_TIMED_OUT);
    send_writes(ORDERS, 0, 5, LEDGER_OPEN);
    lose(A, 1, 3, LOST_REJECTED);
    lose(A, 4, 4, LOST_KILL);
    lose_silently(A, 18, 28, LOST_KILL);
    go_down(A);
    for (unsigned i = 0; i < 5; i++)
        ledger_done(world, 5 + i % 3, i >= 3, i == 1);
    assert_string_equal(get_report(LANGUAGE_EN),
                        "orders\n"
                        "            33  writes sent\n"
                        "            20  acknowledged\n"
                        "             2  refused\n"
                        "             6  timed out, outcome unknown\n"
                        "             5  in flight\n"
                        "             7  acknowledged, then lost\n"
                        "               4  the process was killed\n"
                        "               3  failed in the consumer and not requeued\n"
                        "            13  acknowledged, store unavailable\n"
                        "             8  applied, but never acknowledged\n"
                        "             0  applied more than once\n"
                        "             3  processed by a worker\n"
                        "             2  processed more than once\n"
                        "             1  processed out of order for its key\n");
    assert_non_null(strstr(get_report(LANGUAGE_KO), " 4  프로세스 강제 종료\n"));
}

static void the_report_finds_the_cause_of_each_unreplicated_write(void **)
{
    scene_open(KIND_STORE);
    commit(ORDERS, A, 3);
    commit(CARTS, A, 1);
    send_writes(ORDERS, A, 1, LEDGER_TIMED_OUT);
    commit(ORDERS, C, 1);
    ledger_ack(scene.world, ledger_write(scene.world, ORDERS), A, 0);
    commit(ORDERS, A, 3);
    replicate(B, 3);
    fail_over(B);
    scene.targets[CARTS][0] = B;
    lose(B, 2, 3, LOST_EVICTED);
    lose(C, 6, 6, LOST_EVICTED);
    lose(A, 10, 10, LOST_DEMOTED);
    assert_report_has(" 6  acknowledged, then lost\n"
                      "               3  evicted by maxmemory\n"
                      "               1  accepted by the old master, discarded on demotion\n"
                      "               2  not yet replicated to the promoted replica\n");
}

static void a_backup_recovers_the_oldest_losses_first(void **)
{
    scene_open(KIND_POSTGRES);
    commit(ORDERS, A, 9);
    go_down(A);
    lose(A, 1, 2, LOST_DISK);
    lose(A, 3, 5, LOST_POWER);
    lose(A, 6, 9, LOST_KILL);
    back_up(1, 3);
    assert_report_has(" 6  acknowledged, then lost\n"
                      "               4  the process was killed\n"
                      "               2  power failed before the write reached disk\n"
                      "             3  acknowledged, store unavailable\n");
    back_up(4, 6);
    assert_report_has(" 3  the process was killed\n"
                      "             6  acknowledged, store unavailable\n");
}

static void the_report_separates_a_clients_writes_from_those_of_its_server(void **)
{
    struct world *world = scene_open(KIND_STORE);
    commit(SHOP, A, 4);
    commit(SHOP, B, 1);
    for (uint64_t write = 2; write <= 5; write++)
        ledger_serve(world, write, ORDERS);
    go_down(A);
    lose_silently(A, 1, 2, LOST_KILL);
    lose(B, 5, 5, LOST_EVICTED);
    assert_report_has("orders\n"
                      "             4  successful requests with a server write\n"
                      "             2  of those, with a lost write\n"
                      "shop\n");
    assert_null(strstr(get_report(LANGUAGE_EN), "more than once"));
    ledger_twice(world, member_of(A), 1);
    assert_report_has(" 1  applied more than once\n");
    anomaly_report(world, &(struct anomaly){.kind = ANOMALY_DUPLICATED, .process = ORDERS}, 3);
    assert_report_has(" 3  requests applied more than once\nshop\n");
    ledger_follows(world, 3, 2);
    commit(ORDERS, A, 1);
    lose_silently(A, 6, 6, LOST_KILL);
    assert_report_has(" 4  server writes for successful requests\n"
                      "             2  of which lost\n"
                      "             1  writes sent\n");
    assert_report_has(" 1  acknowledged, then lost\n"
                      "               1  the process was killed\n"
                      "             2  acknowledged, store unavailable\n");
    assert_loss(ledger_compute_client_loss(world, ORDERS), 3, 2);
    assert_loss(ledger_compute_total_loss(world), 4, 2);
}

/* --- The consistency check -------------------------------------------------------------------- */

static void assert_check_fails(const char *message)
{
    char why[200] = "";
    assert_false(ledger_check(scene.world, &TEXT(why)));
    assert_string_equal(why, message);
}

static void assert_total_is_checked(uint64_t *total, const char *name)
{
    char message[200];
    snprintf(message, sizeof message, "ledger: %s counted %" PRIu64 ", kept %" PRIu64, name, *total,
             *total + 1);
    ++*total;
    assert_check_fails(message);
    --*total;
}

static void assert_last_rows_are_checked(const struct world *world)
{
    struct ledger_client *client = client_at(world, root_of(world)->clients.count - 1);
    struct ledger_account *account = account_at(world, root_of(world)->accounts.count);
    struct ledger_sums *sums = sums_at(world, root_of(world)->sums.count);
    assert_total_is_checked(&client->writes, "writes");
    assert_total_is_checked(&client->acked, "acked");
    assert_total_is_checked(&client->refused, "refused");
    assert_total_is_checked(&client->timed_out, "timed out");
    assert_total_is_checked(&account->acked, "acked of one member");
    assert_total_is_checked(&account->placed, "placed");
    assert_total_is_checked(&sums->lost[0], "lost");
    assert_total_is_checked(&sums->lost[LOST_CAUSES - 1], "lost");
    assert_total_is_checked(&sums->there, "there");
    assert_total_is_checked(&sums->done, "done");
    assert_total_is_checked(&sums->away, "away");
    assert_total_is_checked(&sums->unacked_kept, "unacked_kept");
}

/* The check works in blocks of 512 rows. */
static void the_check_finds_any_wrong_total_in_any_block(void **)
{
    static const unsigned writers[] = {1, 512, 513};
    for (size_t i = 0; i < sizeof writers / sizeof *writers; i++) {
        const struct world *world = scene_open(KIND_STORE);
        add_writers(writers[i]);
        assert_last_rows_are_checked(world);
        replicate(B, writers[i]);
        replicate(C, writers[i]);
        assert_total_is_checked(&sums_at(world, 3 * writers[i])->there, "there");
    }
}

static void the_check_finds_a_store_that_misreports(void **)
{
    struct world *world = scene_open(KIND_RABBITMQ);
    commit(ORDERS, A, 2);
    replicate(B, 0);
    scripted_at(member_of(B), 2)->fate.state = WRITE_THERE;
    assert_check_fails("ledger: a member has a write that its sums do not know");
    scripted_at(member_of(B), 2)->fate.state = WRITE_UNKNOWN;
    for (scene.corrupt_store = A; scene.corrupt_store <= C; scene.corrupt_store++)
        assert_check_fails("store: counted 1, kept 0");
    assert_int_equal(ledger_members(world), 3);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        scene_test(a_scan_adds_up_all_writers_and_all_stopped_stores),
        scene_test(a_scan_tells_many_writers_apart),
        scene_test(a_scan_asks_only_the_responsible_store),
        scene_test(a_scan_ignores_copies_that_no_client_would_read),
        scene_test(a_running_broker_can_miss_messages_that_it_forwarded),
        scene_test(a_crashed_database_recovers_from_its_best_replica_or_backup),
        scene_test(a_stopped_replica_does_not_undo_a_dropped_table),
        scene_test(backups_are_read_only_if_they_can_help),
        scene_test(the_write_counter_has_exact_bounds),
        scene_test(a_write_has_the_state_and_position_of_its_responsible_store),
        scene_test(an_unreplicated_write_is_lost_with_the_old_master),
        scene_test(a_missing_write_is_lost_with_the_last_disk_that_held_it),
        scene_test(the_report_has_a_row_for_each_outcome),
        scene_test(the_report_finds_the_cause_of_each_unreplicated_write),
        scene_test(a_backup_recovers_the_oldest_losses_first),
        scene_test(the_report_separates_a_clients_writes_from_those_of_its_server),
        scene_test(the_check_finds_any_wrong_total_in_any_block),
        scene_test(the_check_finds_a_store_that_misreports),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
