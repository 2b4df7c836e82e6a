/* Tests a fanout exchange as chat servers use it (rabbit.fanout.1). */
#include "tests/unit/fixtures/plain_world.h"

#include "sim/rabbitmq/amqp_exchange.h"

#define MEMBERS 3

/* A process connected to the exchange. It is a worker, which ignores sockets that it did not
 * open, so the test can read them. */
struct member {
    uint32_t id;
    struct discovery route;
    struct exchange_link link;
    uint64_t received, first_id, last_id, confirmed;
    bool ready, in_order;
};

static struct world *open_chat(struct member *members, const char *broker)
{
    struct world *world = plain_open();
    char line[300];
    plain_say(world, "seed 3");
    plain_say(world, "network latency=0.5ms");
    plain_say(world, "machine mq-1 ram=1GB");
    snprintf(line, sizeof line, "add rabbitmq mq on mq-1 %s", broker);
    plain_say(world, line);
    for (unsigned i = 0; i < MEMBERS; i++) {
        snprintf(line, sizeof line, "machine chat-%u", i);
        plain_say(world, line);
        snprintf(line, sizeof line, "add worker c%u on chat-%u from=mq", i, i);
        plain_say(world, line);
        snprintf(line, sizeof line, "c%u", i);
        members[i] = (struct member){.id = component_find(world, line)};
    }
    return world;
}

static void connect_member(struct world *world, struct member *member, bool subscribes)
{
    const struct connecting connect_options = {.component = member->id,
                                               .to = "mq",
                                               .via = "",
                                               .route = &member->route,
                                               .open = connector_connect};
    member->ready = false;
    exchange_open(world, &connect_options, "chat", subscribes, &member->link);
    run_more_ms(world, 5);
    exchange_socket(world, member->id, &member->link, SOCKET_CONNECTED);
}

static void member_receive(struct world *world, struct member *member)
{
    struct exchange_link_event event;
    while (exchange_receive(world, member->id, &member->link, &event)) {
        member->ready = member->ready || event.type == EXCHANGE_READY;
        member->confirmed += event.type == EXCHANGE_CONFIRMED;
        if (event.type != EXCHANGE_MESSAGE)
            continue;
        assert_int_equal(event.message.bytes, 120);
        member->first_id = member->received++ == 0 ? event.message.id : member->first_id;
        member->in_order =
            member->received == 1 || (member->in_order && event.message.id == member->last_id + 1);
        member->last_id = event.message.id;
    }
}

/* Lets all members except the first `stalled` read for a while. */
static void run_and_receive(struct world *world, struct member *members, unsigned stalled,
                            unsigned ms)
{
    for (unsigned t = 0; t < ms; t++) {
        run_more_ms(world, 1);
        for (unsigned i = stalled; i < MEMBERS; i++)
            member_receive(world, &members[i]);
    }
}

/* Publishes `count` messages and returns how many the kernel accepted. */
static unsigned publish_messages(struct world *world, const struct member *member,
                                 uint64_t first_id, unsigned count)
{
    unsigned accepted = 0;
    for (unsigned i = 0; i < count; i++) {
        const struct exchange_message message = {.id = first_id + i, .bytes = 120};
        accepted += exchange_publish(world, member->id, &member->link, &message);
    }
    return accepted;
}

static void each_subscriber_gets_each_message(void **)
{
    struct member members[MEMBERS];
    struct world *world = open_chat(members, "");
    for (unsigned i = 0; i < MEMBERS; i++)
        connect_member(world, &members[i], true);
    run_and_receive(world, members, 0, 50);
    assert_int_equal(publish_messages(world, &members[1], 100, 10), 10);
    run_and_receive(world, members, 0, 50);
    for (unsigned i = 0; i < MEMBERS; i++)
        assert_true(members[i].ready && members[i].received == 10 && members[i].in_order);
    assert_int_equal(members[1].confirmed, 10);
    same(world, "mq.ready", 0);
    same(world, "mq.published", 0);
    plain_check(world);
    plain_close(world);
}

/* Messages published while the subscriber is disconnected are confirmed but never reach it. */
static void an_exclusive_queue_ends_with_its_connection(void **)
{
    struct member members[MEMBERS];
    struct world *world = open_chat(members, "");
    for (unsigned i = 0; i < MEMBERS; i++)
        connect_member(world, &members[i], true);
    run_and_receive(world, members, 0, 50);
    exchange_close(world, members[0].id, &members[0].link);
    run_and_receive(world, members, 0, 50);
    publish_messages(world, &members[1], 10, 10);
    run_and_receive(world, members, 0, 50);
    connect_member(world, &members[0], true);
    run_and_receive(world, members, 0, 50);
    publish_messages(world, &members[1], 20, 10);
    run_and_receive(world, members, 0, 50);
    assert_true(members[0].received == 10 && members[0].first_id == 20 && members[0].in_order);
    assert_true(members[2].received == 20 && members[2].first_id == 10 && members[2].in_order);
    assert_int_equal(members[1].confirmed, 20);
    plain_close(world);
}

/* Before RabbitMQ 3.12, the subscriber keeps its connection, the memory alarm blocks publishers,
 * and everything arrives once it reads again. */
static void a_subscriber_that_reads_nothing_fills_the_brokers_memory(void **)
{
    struct member members[MEMBERS];
    struct world *world = open_chat(members, "lazy=no vm_memory_high_watermark=0.2 heartbeat=0s");
    unsigned sent = 0;
    for (unsigned i = 0; i < MEMBERS; i++)
        connect_member(world, &members[i], true);
    run_and_receive(world, members, 0, 50);
    for (unsigned i = 0; i < 40000; i++) {
        sent += publish_messages(world, &members[1], sent, 5);
        run_and_receive(world, members, 1, 1);
    }
    same(world, "mq.alarm", 1);
    between(world, "mq.exclusive_ready", 50000, 120000);
    assert_int_equal(members[0].received, 0);
    assert_true(members[1].confirmed < sent);
    assert_int_equal(members[1].received, members[1].confirmed);
    run_and_receive(world, members, 0, 6000);
    same(world, "mq.alarm", 0);
    same(world, "mq.exclusive_ready", 0);
    assert_true(members[0].received == sent && members[0].in_order);
    assert_int_equal(members[1].confirmed, sent);
    plain_check(world);
    plain_close(world);
}

/* A dead broker loses its queued messages and frees its memory. */
static void queued_messages_are_lost_with_the_broker(void **)
{
    struct member members[MEMBERS];
    struct world *world = open_chat(members, "startup=1s");
    for (unsigned i = 0; i < MEMBERS; i++)
        connect_member(world, &members[i], true);
    run_and_receive(world, members, 0, 50);
    for (unsigned i = 0; i < 800; i++) { /* More than the socket buffers hold. */
        publish_messages(world, &members[1], 50 * i, 50);
        run_and_receive(world, members, 1, 10);
    }
    assert_true(plain_metric(world, "mq.exclusive_ready") > 0);
    plain_say(world, "kill mq");
    same(world, "mq.exclusive_ready", 0);
    plain_say(world, "start mq");
    run_more_ms(world, 2000);
    connect_member(world, &members[2], true);
    run_and_receive(world, members, 2, 50);
    publish_messages(world, &members[2], 7000, 10);
    run_and_receive(world, members, 2, 50);
    assert_int_equal(members[2].last_id, 7009);
    plain_check(world);
    plain_close(world);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_subscriber_gets_each_message),
        cmocka_unit_test(an_exclusive_queue_ends_with_its_connection),
        cmocka_unit_test(a_subscriber_that_reads_nothing_fills_the_brokers_memory),
        cmocka_unit_test(queued_messages_are_lost_with_the_broker),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
