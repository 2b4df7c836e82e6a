/*
 * Tests the queue screen: which worker has each message, which messages were requeued, and which
 * were lost with a worker.
 */
#include "sim/worker/queue_view.h"
#include "tests/unit/fixtures/inspector_fixture.h"

#define START                                                                                      \
    "seed 13\nnetwork latency=0.5ms\nmachine shop-1\nmachine mq-1\nmachine mq-2\nmachine mq-3\n"   \
    "machine work-1\nmachine work-2\n"
#define ORDERS                                                                                     \
    "add client orders on shop-1 to=mq op=publish rate=200/s arrival=constant persistent=yes\n"

static struct lab *open_queue(enum language language, const char *script, const char *run_command)
{
    struct lab *lab = open_script(language, script);
    run(lab, run_command);
    return lab;
}

static const char two_workers[] = START
    "add rabbitmq mq on mq-1\n" ORDERS "add worker mail-1 on work-1 from=mq work=12ms prefetch=10\n"
    "add worker mail-2 on work-2 from=mq work=12ms prefetch=10\n";

static struct stopped_worker_messages messages_left_by(const struct lab *lab, const char *worker)
{
    const struct world *world = model_world(&lab->model);
    return queue_stopped_worker_messages(world, queue_leader(world, component_find(world, "mq")),
                                         component_find(world, worker));
}

/* rabbit.consumer-dies.1: the dead worker's ten messages are requeued at once, behind those that
 * the other worker has. */
static void a_dead_workers_messages_are_redelivered(void **)
{
    struct lab *lab = open_queue(LANGUAGE_KO, two_workers, "run 20.5s");
    inspect(lab, "mq", INSPECT_QUEUE);
    assert_shows(lab, "유입 200/s");
    assert_shows(lab, "▶3,4");
    assert_hides(lab, "지금까지");
    run(lab, "kill mail-2");
    run(lab, "run 100ms");
    const struct stopped_worker_messages leftover = messages_left_by(lab, "mail-2");
    assert_int_equal(leftover.requeued, 10);
    assert_int_equal(leftover.in_progress, 1);
    assert_int_equal(leftover.unacked, 0);
    assert_shows(lab, "mail-2 워커가 중단되어 ack하지 않은 메시지 10건이");
    assert_shows(lab, "[3,434*] 3,435");
    assert_shows(lab, "재전달은 9건");
    assert_shows(lab, "재전달로 순서가 바뀌어");
    run(lab, "start mail-2");
    run(lab, "run 10s");
    assert_int_equal(messages_left_by(lab, "mail-2").requeued, 0);
    run(lab, "stop mail-2");
    run(lab, "run 1s");
    assert_int_equal(messages_left_by(lab, "mail-2").requeued, 10);
    assert_shows(lab, "종료하기 전에 메시지 10건을");
    close_lab(lab);
}

static void enter_follows_the_message_at_the_cursor(void **)
{
    struct queue_message rows[3];
    char expected[60];
    struct lab *lab = open_queue(LANGUAGE_EN, two_workers, "run 20.5s");
    const struct world *world = model_world(&lab->model);
    inspect(lab, "mq", INSPECT_QUEUE);
    assert_int_equal(queue_read_ready_messages(world, component_find(world, "mq"), 1, rows, 3), 3);
    press(lab, KEY_CODE_RIGHT);
    press(lab, KEY_CODE_RIGHT);
    press(lab, KEY_CODE_ENTER);
    assert_tab(lab, INSPECT_TRACE);
    snprintf(expected, sizeof expected, "Write %s ", GROUPED(rows[2].write));
    assert_shows(lab, expected);
    press(lab, KEY_CODE_ESCAPE);
    press(lab, KEY_CODE_DOWN);
    assert_string_equal(lab->model.selected, "mail-1");
    assert_shows(lab, "▌ mail-1");
    assert_int_equal(queue_read_worker_messages(world, component_find(world, "mail-1"), rows, 3),
                     10);
    assert_true(rows[0].in_progress && !rows[1].in_progress);
    press(lab, KEY_CODE_ENTER);
    snprintf(expected, sizeof expected, "Write %s ", GROUPED(rows[0].write));
    assert_shows(lab, expected);
    assert_shows(lab, "Counted the message as sent without waiting for");
    assert_shows(lab, "  the broker."); /* The event wraps at 80 columns. */
    assert_hides(lab, "acknowledg");
    assert_shows(lab, "│ started");
    assert_shows(lab, "publish p99");
    press(lab, KEY_CODE_ESCAPE);
    assert_tab(lab, INSPECT_QUEUE);
    close_lab(lab);
}

/* A host without power sends nothing, so the broker waits for two heartbeats. */
static void a_broker_detects_a_power_cut_only_by_heartbeats(void **)
{
    struct lab *lab = open_queue(LANGUAGE_EN, two_workers, "run 20.5s");
    inspect(lab, "mail-2", INSPECT_QUEUE);
    run(lab, "power-cut work-2");
    run(lab, "run 60s");
    assert_int_equal(messages_left_by(lab, "mail-2").unacked, 10);
    assert_shows(lab, "and is waiting for 10 acks");
    run(lab, "run 130s");
    assert_int_equal(messages_left_by(lab, "mail-2").unacked, 0);
    assert_int_equal(messages_left_by(lab, "mail-2").requeued, 10);
    assert_shows(lab, "mail-2 stopped with 10 unacked messages");
    close_lab(lab);
}

/* The messages were acknowledged on delivery, so they exist only in the worker's memory. */
static void acknowledged_messages_are_lost_with_their_worker(void **)
{
    static const char script[] = START "add rabbitmq mq on mq-1\n" ORDERS
                                       "add worker mail-1 on work-1 from=mq work=10ms ack=none\n";
    struct lab *lab = open_queue(LANGUAGE_EN, script, "run 10s");
    inspect(lab, "mq", INSPECT_QUEUE);
    assert_shows(lab, "No messages are waiting");
    assert_shows(lab, "✓ 1,0");
    run(lab, "kill mail-1");
    run(lab, "run 100ms");
    const struct stopped_worker_messages leftover = messages_left_by(lab, "mail-1");
    assert_in_range(leftover.lost, 980, 1010);
    assert_int_equal(leftover.requeued, 0);
    assert_shows(lab, "before processing them, so they are lost");
    close_lab(lab);
}

/* Every broker of a quorum queue has the queue, and the leader is shown. */
static void a_quorum_queue_is_shown_on_its_leader(void **)
{
    static const char script[] =
        START "add rabbitmq mq on mq-1 type=quorum\nadd rabbitmq mq2 on mq-2 join=mq\n"
              "add rabbitmq mq3 on mq-3 join=mq\n"
              "add client orders on shop-1 to=mq,mq2,mq3 op=publish rate=200/s confirms=yes\n"
              "add worker mail-1 on work-1 from=mq,mq2,mq3 work=12ms prefetch=10\n"
              "add worker mail-2 on work-2 from=mq2,mq3,mq work=12ms prefetch=10\n";
    struct lab *lab = open_queue(LANGUAGE_EN, script, "run 10s");
    const struct world *world = model_world(&lab->model);
    inspect(lab, "mq3", INSPECT_QUEUE);
    assert_shows(lab, "leader");
    assert_shows(lab, "follower");
    run(lab, "power-cut work-2");
    run(lab, "run 1s");
    assert_int_equal(messages_left_by(lab, "mail-2").unacked, 10);
    run(lab, "kill mq");
    run(lab, "run 3s");
    uint32_t leader = queue_leader(world, component_find(world, "mq"));
    assert_true(leader != 0 && leader != component_find(world, "mq"));
    assert_shows(lab, "leader");
    run(lab, "kill mq2");
    run(lab, "run 3s");
    assert_int_equal(queue_leader(world, component_find(world, "mq")), 0);
    assert_shows(lab, "until a majority of its brokers elects a leader");
    close_lab(lab);
}

static void an_open_guess_hides_the_queues_messages(void **)
{
    static const char *const hidden[] = {"mail-2.done_twice", NULL};
    struct lab *lab = open_queue(LANGUAGE_EN, two_workers, "run 20.5s");
    session_hide(lab->model.session, hidden);
    run(lab, "kill mail-2");
    run(lab, "run 100ms");
    inspect(lab, "mq", INSPECT_QUEUE);
    assert_shows(lab, "This tab is hidden");
    assert_hides(lab, "3,4");
    assert_hides(lab, "requeued");
    assert_hides(lab, "edeliver");
    press(lab, KEY_CODE_ENTER);
    assert_tab(lab, INSPECT_QUEUE);
    close_lab(lab);
}

static void a_queue_may_be_removed(void **)
{
    struct lab *lab = open_queue(LANGUAGE_EN, two_workers, "run 1s");
    inspect(lab, "mq", INSPECT_QUEUE);
    run(lab, "remove mail-1");
    assert_hides(lab, "mail-1");
    run(lab, "remove mail-2");
    run(lab, "remove mq");
    assert_hides(lab, "Queue");
    press(lab, KEY_CODE_TAB);
    press(lab, KEY_CODE_DOWN);
    assert_tab(lab, INSPECT_OVERVIEW);
    close_lab(lab);
}

/* A broker that only forwards messages to servers has no queue, so its settings are shown
 * instead. */
static void a_bus_has_no_queue_screen(void **)
{
    struct lab *lab = open_queue(LANGUAGE_EN, START "add rabbitmq mq on mq-1\n", "run 1s");
    inspect(lab, "mq", INSPECT_OVERVIEW);
    assert_hides(lab, "Queue");
    close_lab(lab);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_dead_workers_messages_are_redelivered),
        cmocka_unit_test(enter_follows_the_message_at_the_cursor),
        cmocka_unit_test(a_broker_detects_a_power_cut_only_by_heartbeats),
        cmocka_unit_test(acknowledged_messages_are_lost_with_their_worker),
        cmocka_unit_test(a_quorum_queue_is_shown_on_its_leader),
        cmocka_unit_test(an_open_guess_hides_the_queues_messages),
        cmocka_unit_test(a_queue_may_be_removed),
        cmocka_unit_test(a_bus_has_no_queue_screen),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
