/*
 * Tests Explore's pictures of shards, retries, pools, feeds, IDs and locks against the runs that
 * they show. Some runs last minutes, so their traffic is light.
 */
/* Tier: ci, costly. */
#include "tests/unit/fixtures/explore_picture.h"

static const char hosts[] =
    "network latency=0.5ms\nmachine a\nmachine b cores=4\nmachine c cores=4\nmachine d";

static void expect_component_at_all_sizes(const char *name)
{
    expect_component(38, 5, name);
    expect_component(78, 5, name);
    expect_component(78, 7, name);
    expect_component(114, 9, name);
}

static void draw_run_at(uint64_t ms)
{
    run_until(ms);
    draw_picture_at_all_sizes();
}

#define NODE(name)                                                                                 \
    "machine host-" name "\nadd store " name " on host-" name                                      \
    " cluster-enabled=yes cluster-node-timeout=2s repl-diskless-sync-delay=0\n"
#define SIX_NODES NODE("n1") NODE("n2") NODE("n3") NODE("n4") NODE("n5") NODE("n6")

static void a_dead_master_stays_below_its_slots(void **)
{
    open_run("slots", hosts,
             SIX_NODES "cluster create n1,n2,n3 replicas=n4,n5,n6\n"
                       "add client orders on a via=n1,n2,n3 op=set rate=10/s\n"
                       "at 10s kill n1\nat 21s start n1\nat 31s kill n4");
    draw_run_at(20000); /* No snapshot has seen n1 as a master. */
    assert_text_count(1, "DOWN");
    expect_text("promoted");
    assert_text_count(0, "×");
    expect_component_at_all_sizes("n1");
    draw_run_at(30000);
    assert_text_count(3, "replica");
    draw_run_at(31500);
    assert_text_count(1, "× no master");
    expect_text("slots 0-5460");
}

#define RETRYING                                                                                   \
    "add server shop on b stack=tomcat maxThreads=4 external=200ms\n"                              \
    "add client users on a to=shop op=http rate=5/s arrival=constant connections=1000 timeout=1s " \
    "retry=2 retry_delay=500ms\nwatch users.retries shop.errors\n"

static void retries_are_drawn_against_the_capacity(void **)
{
    open_run("storm", hosts,
             RETRYING "at 1s fail-answers shop 100% status=503 for 5s\nat 10s set users rate=30/s");
    draw_run_at(5000);
    expect_text("5 orders/s + 10 retries/s");
    expect_text("capacity 20/s");
    expect_text("15 errors/s");
    assert_text_count(0, "○");
    draw_run_at(20000);
    expect_text("30 orders/s + 60 retries/s");
    expect_number("%s waiting", read_metric("shop.queued"));
    assert_true(count_text("○") > 40);
    expect_component_at_all_sizes("shop");
}

#define POOLED                                                                                     \
    "add mysql db on d max_connections=15\nadd table products on db rows=10\n"                     \
    "route product \"begin; select products 1 time=8ms; commit\"\n"                                \
    "add server shop on b stack=tomcat route=product open-in-view=yes\n"                           \
    "add server api on c stack=tomcat external=200ms\n"                                            \
    "add client users on a to=shop op=http rate=100/s arrival=constant connections=500 "           \
    "timeout=1min\n"

static void a_connection_shows_the_api_call_that_holds_it(void **)
{
    open_run("pool", hosts, POOLED "edit product add \"call api\"");
    draw_run_at(3000);
    expect_text("10 of 10 in use");
    assert_true(count_text("━") > 3 * count_text("■"));
    expect_component_at_all_sizes("shop");
    expect_component_at_all_sizes("db");
    open_run("pool", hosts, POOLED "edit product add \"call api\" before begin");
    draw_run_at(3005);
    expect_number("%s of 10 in use", read_metric("shop.pool_active"));
    expect_text("20 calls");
    assert_text_count(1, "━"); /* Only the legend has it. */
}

static void a_late_instance_cannot_fill_its_pool(void **)
{
    open_run("pool", hosts, POOLED "at 2s add server shop-2 on c stack=tomcat route=product");
    draw_run_at(5000);
    expect_text("15 of 15 max_connections");
    expect_text("shop-2  ○○○○○×××××");
    expect_component_at_all_sizes("shop-2");
}

static void each_post_behind_the_celebrity_is_a_dot(void **)
{
    open_run(
        "fan-out", hosts,
        "add mysql db on d\nadd store redis on d\nadd rabbitmq mq on d\n"
        "add table pages on db rows=10\nadd table posts on db\n"
        "route post \"insert posts id; publish mq author:key\"\n"
        "route page \"sleep 500ms\"\nroute feed \"get redis feed:key\"\n"
        "add server web on b stack=tomcat\n"
        "route push \"all = select pages limit 10; for p in all call web page\"\n"
        "add worker w1 on c from=mq route=push work=0s prefetch=250\n"
        "add client authors on a to=web route=post keys=5 rate=20/s arrival=constant count=18\n"
        "add client readers on a to=web route=feed keys=5 rate=1/s");
    draw_run_at(2400);
    expect_text("17 waiting");
    assert_text_count(17, "●");
    expect_text("40%");
    expect_component_at_all_sizes("w1");
    expect_component_at_all_sizes("mq");
}

#define TWO_DATABASES                                                                              \
    "add mysql east on d\nadd mysql west on a\nadd table e on east\nadd table w on west\n"

static void failed_orders_appear_among_the_ids(void **)
{
    open_run("ids", hosts,
             TWO_DATABASES
             "add store redis on c appendonly=yes\n"
             "route order \"n = incr redis id; if key == 1 insert e n; if key == 2 insert w n\"\n"
             "add server shop on b stack=tomcat redis_client=pool\n"
             "add client users on a to=shop route=order keys=2 rate=3/s arrival=constant\n"
             "at 20s restart redis after 2s\nat 240s restart redis after 2s");
    draw_run_at(239000);
    const int64_t earlier = read_metric("users.failed");
    assert_text_count(0, "×");
    draw_run_at(244000);
    expect_text("× × ×");
    assert_text_count((int)(read_metric("users.failed") - earlier), "×");
    expect_component_at_all_sizes("redis");
    expect_component_at_all_sizes("west");
}

static void a_fast_clock_makes_orders_cross(void **)
{
    open_run(
        "clocks", hosts,
        TWO_DATABASES
        "route order \"n = now * 4194304; if user == 1 insert e n; if user != 1 insert w n\"\n"
        "add server one on b stack=tomcat\nadd server two on c stack=tomcat\n"
        "add client first on a to=one route=order people=1 rate=1/s arrival=constant start=0.5s\n"
        "add client second on a to=two route=order rate=1/s arrival=constant start=2s\n"
        "at 220s set c clock_offset=4s\nat 241s set c clock_offset=0s");
    draw_run_at(240000);
    expect_text("east clock 240.0 s");
    expect_text("west clock 244.0 s");
    expect_text("─│─");
    expect_text("out of order");
    expect_component_at_all_sizes("two");
    draw_run_at(244500);
    expect_text("! duplicate");
    draw_run_at(270000);
    assert_text_count(0, "╮");
    assert_text_count(0, "out of order");
}

#define COUPONS(steps)                                                                             \
    "add mysql db on d\nadd table coupons on db rows=1 value=50\nadd table issued on db\n"         \
    "route issue \"" steps                                                                         \
    "\"\nadd server shop on b stack=tomcat\nadd server shop-2 on c stack=tomcat\n"                 \
    "add balancer lb on a to=shop,shop-2 httpchk=/health\n"                                        \
    "add client users on a to=lb route=issue rate=0/s connections=200\nat 1s rush users 200 "      \
    "within 50ms"
#define ISSUE "; if n <= 0 return sold-out; insert issued user; update coupons 1 = n - 1; commit"

static void two_jvm_locks_oversell_one_stock(void **)
{
    open_run("stock", hosts,
             COUPONS("lock coupon; begin; n = select coupons 1" ISSUE "; unlock coupon"));
    draw_run_at(1100);
    assert_text_count(2, "synchronized");
    assert_text_count(2, "waiting");
    expect_number("stock %s", read_metric("coupons.sum"));
    draw_run_at(4000);
    expect_number("issued %s", read_metric("issued.rows"));
    expect_text("oversold");
    expect_component_at_all_sizes("shop-2");
    expect_component_at_all_sizes("db");
    open_run("stock", hosts, COUPONS("begin; n = select coupons 1 for update" ISSUE));
    draw_run_at(1100);
    expect_text("●  row lock");
    draw_run_at(4000);
    expect_text("issued 50");
    assert_text_count(0, "oversold");
}

static void the_rate_limiter_shows_its_latest_windows(void **)
{
    open_run("window", hosts,
             "add store redis on c\n"
             "route search \"n = incr redis quota ttl=3s; if n > 10 throw limited\"\n"
             "add server api on b stack=tomcat\n"
             "add client user on a to=api route=search rate=5/s arrival=constant");
    shown.span_ns = 20 * SECOND_NS;
    draw_run_at(250500);
    expect_text("10 passed");
    assert_in_range(count_text("│"), 6 * 6, 7 * 6); /* Each expiry is a line of six rows. */
    assert_text_count(0, " 0 s");
}

static void an_old_alert_scrolls_out_of_view(void **)
{
    open_run("resolved", hosts,
             "add server shop on b\nadd client users on a to=shop op=http rate=1/s scrape=no\n"
             "add monitor prom on c scrape_interval=5s scrape_timeout=2s evaluation_interval=5s "
             "group_wait=0s group_interval=10s\n"
             "alert down \"up == 0\"\nwatch down.state\n"
             "at 20s restart shop after 30s\nat 220s kill shop");
    shown.span_ns = 100 * SECOND_NS;
    draw_run_at(250000);
    draw_picture(78, 5);
    assert_text_count(1, "firing");
    assert_text_count(1, "●");
    expect_component_at_all_sizes("shop");
}

static void the_picture_notes_that_auto_ack_ignores_prefetch(void **)
{
    open_run("orders", hosts,
             "add rabbitmq mq on b\nadd client orders on a to=mq op=publish rate=15/s\n"
             "add worker mail-1 on c from=mq work=100ms ack=none");
    draw_run_at(5000);
    expect_text("autoAck ignores prefetch");
    expect_component_at_all_sizes("mail-1");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_teardown(a_dead_master_stays_below_its_slots, close_run),
        cmocka_unit_test_teardown(retries_are_drawn_against_the_capacity, close_run),
        cmocka_unit_test_teardown(a_connection_shows_the_api_call_that_holds_it, close_run),
        cmocka_unit_test_teardown(a_late_instance_cannot_fill_its_pool, close_run),
        cmocka_unit_test_teardown(each_post_behind_the_celebrity_is_a_dot, close_run),
        cmocka_unit_test_teardown(failed_orders_appear_among_the_ids, close_run),
        cmocka_unit_test_teardown(a_fast_clock_makes_orders_cross, close_run),
        cmocka_unit_test_teardown(two_jvm_locks_oversell_one_stock, close_run),
        cmocka_unit_test_teardown(the_rate_limiter_shows_its_latest_windows, close_run),
        cmocka_unit_test_teardown(an_old_alert_scrolls_out_of_view, close_run),
        cmocka_unit_test_teardown(the_picture_notes_that_auto_ack_ignores_prefetch, close_run),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
