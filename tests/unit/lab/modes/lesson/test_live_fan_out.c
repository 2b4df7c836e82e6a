/*
 * Tests that the fan-out picture shows the measured cost of a post and of a read, and a consumer's
 * backlog.
 */
/* Tier: ci, costly. */
#include "tests/unit/fixtures/explore_picture.h"
#include "tests/unit/fixtures/live_fixture.h"

enum { NEWS_FEED_LESSON = 30, CELEBRITY_QUESTION = 1 };

/* The names deliberately do not indicate what a client or a route is for. */
static const char feed_world[] =
    "network latency=0.5ms\nmachine phones\nmachine app-1\nmachine data-1\n"
    "add mysql db on data-1\nadd store redis on data-1 save=\"\"\nadd table t on db rows=30\n"
    "route one \"get redis a:key\"\n"
    "route two \"all = select t limit 1000; for k in all set redis a:k = id pipeline=yes\"\n"
    "add server web on app-1 stack=tomcat\n"
    "add client x on phones to=web route=one keys=10 rate=20/s arrival=constant start=0.12s\n"
    "add client y on phones to=web route=two keys=10 rate=4/s arrival=constant start=0.12s";

#define QUEUE(prefetch)                                                                            \
    "add rabbitmq mq on data-1\n"                                                                  \
    "route job \"if key == 0 sleep 20s; all = select t limit 1000; "                               \
    "for k in all set redis a:k = id pipeline=yes\"\n"                                             \
    "route two \"publish mq b:key\"\nroute slow \"publish mq b:0\"\nset y rate=20/s\n"             \
    "add client z on phones to=web route=slow rate=0/s\n"                                          \
    "add worker w1 on app-1 from=mq route=job work=0s prefetch=" prefetch "\n"                     \
    "add worker w2 on app-1 from=mq route=job work=0s prefetch=" prefetch "\n"                     \
    "at 2s rush z 1 within 1ms\n"

static void push_fans_out_the_writes(void **)
{
    open_run("fan-out", feed_world, "");
    run_until(3300);
    draw_picture_at_all_sizes();
    expect_text("followers' feeds");
    expect_text("4 posts/s");
    expect_text("30 writes per post");
    expect_text("1 lookup per read");
    /* Lettuce opens a connection for each of the 4 pipelines, and its handshake is a command. */
    expect_text("144 Redis commands/s");
    assert_text_count(7 + 1, "▶");
    draw_picture(38, 7);
    expect_text("30 writes each");
    assert_text_count(17 + 1, "▼");
}

static void a_switch_to_pull_moves_the_fan_out_to_the_reads(void **)
{
    open_run(
        "fan-out", feed_world,
        "at 2s route two \"set redis b:key = id\"\n"
        "at 2s route one \"all = select t limit 1000; for k in all get redis b:k pipeline=yes\"");
    run_until(4300);
    draw_picture_at_all_sizes();
    expect_text("authors' post lists");
    expect_text("1 write per post");
    expect_text("30 lookups per read");
    expect_text("624 Redis commands/s");
    assert_text_count(2, "▶");
}

static void posts_wait_in_a_busy_consumer_up_to_its_prefetch(void **)
{
    open_run("fan-out", feed_world, QUEUE("25"));
    shown.in_lesson = true;
    run_until(8000);
    draw_picture_at_all_sizes();
    assert_int_equal(shown.frame.looks[0]->fan_out.posts.commands, 30);
    expect_text("24 posts waiting");
    expect_text("1 OF 2 BUSY");
    assert_text_count(1, "busy with one post");

    open_run("fan-out", feed_world, QUEUE("1"));
    shown.in_lesson = true;
    run_until(8000);
    draw_picture_at_all_sizes();
    expect_text(" 0 posts waiting");
    expect_text("1 OF 2 BUSY");
}

static void posts_in_the_broker_do_not_count_for_each_consumer(void **)
{
    open_run("fan-out", feed_world, QUEUE("1") "at 3s rush z 1 within 1ms");
    shown.in_lesson = true;
    run_until(8000);
    draw_picture_at_all_sizes();
    assert_true(read_metric("mq.ready") > 90);
    expect_number("%s waiting", read_metric("mq.ready"));
    expect_text(" 0 posts waiting");
    expect_text("2 OF 2 BUSY");
}

static void a_short_picture_keeps_the_busy_consumer(void **)
{
    open_run("fan-out", feed_world,
             QUEUE("25") "add worker w3 on app-1 from=mq route=job work=0s\n"
                         "add worker w4 on app-1 from=mq route=job work=0s\n"
                         "add worker w5 on app-1 from=mq route=job work=0s");
    shown.in_lesson = true;
    run_until(8000);
    for (int rows = 4; rows <= 9; rows++) {
        draw_picture(78, rows);
        expect_text("1 OF 5 BUSY");
        assert_text_count(1, "busy");
    }
}

static void the_guess_hides_the_buffers_and_the_result_counts_them(void **)
{
    struct lab *lab = open_at(LANGUAGE_EN, NEWS_FEED_LESSON);
    reach(lab, NEWS_FEED_LESSON, CELEBRITY_QUESTION, AT_GUESS);
    assert_shows(lab, "consumers");
    assert_hides(lab, "waiting");
    guess_wrong(lab);
    to_its_end(lab);
    assert_counts(lab, "", 249, " posts waiting");
    close_lab(lab);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(push_fans_out_the_writes),
        cmocka_unit_test(a_switch_to_pull_moves_the_fan_out_to_the_reads),
        cmocka_unit_test(posts_wait_in_a_busy_consumer_up_to_its_prefetch),
        cmocka_unit_test(posts_in_the_broker_do_not_count_for_each_consumer),
        cmocka_unit_test(a_short_picture_keeps_the_busy_consumer),
        cmocka_unit_test(the_guess_hides_the_buffers_and_the_result_counts_them)};
    return cmocka_run_group_tests(tests, NULL, close_run);
}
