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
    uint64_t got, first, last, confirmed;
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

static void joins(struct world *world, struct member *m, bool subscribes)
{
    const struct connecting by = {
        .component = m->id, .to = "mq", .via = "", .route = &m->route, .open = connector_connect};
    m->ready = false;
    exchange_open(world, &by, "chat", subscribes, &m->link);
    run_more_ms(world, 5);
    exchange_socket(world, m->id, &m->link, SOCKET_CONNECTED);
}

static void member_receive(struct world *world, struct member *m)
{
    struct exchange_link_event news;
    while (exchange_receive(world, m->id, &m->link, &news)) {
        m->ready = m->ready || news.what == EXCHANGE_READY;
        m->confirmed += news.what == EXCHANGE_CONFIRMED;
        if (news.what != EXCHANGE_MESSAGE)
            continue;
        assert_int_equal(news.word.bytes, 120);
        m->first = m->got++ == 0 ? news.word.id : m->first;
        m->in_order = m->got == 1 || (m->in_order && news.word.id == m->last + 1);
        m->last = news.word.id;
    }
}

/* Lets all members except the first `stalled` read for a while. */
static void pass(struct world *world, struct member *members, unsigned stalled, unsigned ms)
{
    for (unsigned t = 0; t < ms; t++) {
        run_more_ms(world, 1);
        for (unsigned i = stalled; i < MEMBERS; i++)
            member_receive(world, &members[i]);
    }
}

/* Publishes `count` messages and returns how many the kernel accepted. */
static unsigned publishes(struct world *world, const struct member *m, uint64_t first,
                          unsigned count)
{
    unsigned taken = 0;
    for (unsigned i = 0; i < count; i++) {
        const struct exchange_message word = {.id = first + i, .bytes = 120};
        taken += exchange_publish(world, m->id, &m->link, &word);
    }
    return taken;
}

static void each_subscriber_gets_each_message(void **unused)
{
    (void)unused;
    struct member members[MEMBERS];
    struct world *world = open_chat(members, "");
    for (unsigned i = 0; i < MEMBERS; i++)
        joins(world, &members[i], true);
    pass(world, members, 0, 50);
    assert_int_equal(publishes(world, &members[1], 100, 10), 10);
    pass(world, members, 0, 50);
    for (unsigned i = 0; i < MEMBERS; i++)
        assert_true(members[i].ready && members[i].got == 10 && members[i].in_order);
    assert_int_equal(members[1].confirmed, 10);
    same(world, "mq.ready", 0);
    same(world, "mq.published", 0);
    plain_check(world);
    plain_close(world);
}

/* Messages published while the subscriber is disconnected are confirmed but never reach it. */
static void an_exclusive_queue_ends_with_its_connection(void **unused)
{
    (void)unused;
    struct member members[MEMBERS];
    struct world *world = open_chat(members, "");
    for (unsigned i = 0; i < MEMBERS; i++)
        joins(world, &members[i], true);
    pass(world, members, 0, 50);
    exchange_close(world, members[0].id, &members[0].link);
    pass(world, members, 0, 50);
    publishes(world, &members[1], 10, 10);
    pass(world, members, 0, 50);
    joins(world, &members[0], true);
    pass(world, members, 0, 50);
    publishes(world, &members[1], 20, 10);
    pass(world, members, 0, 50);
    assert_true(members[0].got == 10 && members[0].first == 20 && members[0].in_order);
    assert_true(members[2].got == 20 && members[2].first == 10 && members[2].in_order);
    assert_int_equal(members[1].confirmed, 20);
    plain_close(world);
}

/* The subscriber keeps its connection, the memory alarm blocks publishers, and everything
 * arrives once it reads again. */
static void a_subscriber_that_reads_nothing_fills_the_brokers_memory(void **unused)
{
    (void)unused;
    struct member members[MEMBERS];
    struct world *world = open_chat(members, "vm_memory_high_watermark=0.2 heartbeat=0s");
    unsigned sent = 0;
    for (unsigned i = 0; i < MEMBERS; i++)
        joins(world, &members[i], true);
    pass(world, members, 0, 50);
    for (unsigned i = 0; i < 40000; i++) {
        sent += publishes(world, &members[1], sent, 5);
        pass(world, members, 1, 1);
    }
    same(world, "mq.alarm", 1);
    between(world, "mq.exclusive_ready", 50000, 120000);
    assert_int_equal(members[0].got, 0);
    assert_true(members[1].confirmed < sent);
    assert_int_equal(members[1].got, members[1].confirmed);
    pass(world, members, 0, 6000);
    same(world, "mq.alarm", 0);
    same(world, "mq.exclusive_ready", 0);
    assert_true(members[0].got == sent && members[0].in_order);
    assert_int_equal(members[1].confirmed, sent);
    plain_check(world);
    plain_close(world);
}

/* A dead broker loses its queued messages and frees its memory. */
static void queued_messages_are_lost_with_the_broker(void **unused)
{
    (void)unused;
    struct member members[MEMBERS];
    struct world *world = open_chat(members, "startup=1s");
    for (unsigned i = 0; i < MEMBERS; i++)
        joins(world, &members[i], true);
    pass(world, members, 0, 50);
    for (unsigned i = 0; i < 800; i++) { /* More than the socket buffers hold. */
        publishes(world, &members[1], 50 * i, 50);
        pass(world, members, 1, 10);
    }
    assert_true(plain_metric(world, "mq.exclusive_ready") > 0);
    plain_say(world, "kill mq");
    same(world, "mq.exclusive_ready", 0);
    plain_say(world, "start mq");
    run_more_ms(world, 2000);
    joins(world, &members[2], true);
    pass(world, members, 2, 50);
    publishes(world, &members[2], 7000, 10);
    pass(world, members, 2, 50);
    assert_int_equal(members[2].last, 7009);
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
