/*
 * Tests Redis Pub/Sub packet by packet: the order in which subscribers are served, and that all see
 * messages in the same order (TRUTH queue.pubsub.*).
 */
#include "tests/unit/fixtures/plain_world.h"

#include "sim/net/wire.h"

#define SERVERS 20

/* Opens a chat with SERVERS servers and `publishers` clients. Each client sends to its own room,
 * whose messages all subscribers receive. */
static struct world *chat(unsigned publishers, const char *rate)
{
    char line[200];
    struct world *world = plain_open();
    plain_say(world, "network latency=1ms bandwidth=100Gbit");
    plain_say(world, "machine hub-1 cores=4");
    plain_say(world, "machine app-1 cores=40");
    plain_say(world, "add store hub on hub-1 save=");
    plain_say(world, "add server p on app-1 stack=netty websocket=yes publish=hub");
    for (unsigned i = 0; i < SERVERS; i++) {
        snprintf(line, sizeof line, "add server v%u on app-1 stack=netty websocket=yes", i);
        plain_say(world, line);
        run_more_ms(world, 10);
        snprintf(line, sizeof line, "set v%u subscribe=hub", i);
        plain_say(world, line);
    }
    for (unsigned i = 0; i < publishers; i++) {
        snprintf(line, sizeof line, "add client c%u on app-1 to=p op=ws connections=1 send=%s", i,
                 rate);
        plain_say(world, line);
    }
    return world;
}

struct send_order {
    uint32_t hub, count, to[SERVERS + 1];
};

static void record_recipient(void *user, struct world *, const struct wire_segment *segment)
{
    struct send_order *send_order = user;
    if (segment->from != send_order->hub || segment->fate != WIRE_LEFT || segment->length == 0 ||
        segment->again || send_order->count > SERVERS)
        return;
    send_order->to[send_order->count++] = segment->to;
}

/* "queue.pubsub.serving-order.1": the publisher is served first, then the subscribers from the
 * newest to the oldest. */
static void the_newest_subscriber_is_served_first(void **)
{
    struct world *world = chat(1, "0/s");
    run_more_ms(world, 100);
    struct send_order send_order = {.hub = component_find(world, "hub")};
    wire_listen(world, record_recipient, &send_order);
    plain_say(world, "set c0 send=10/s");
    while (send_order.count <= SERVERS)
        run_more_ms(world, 10);
    assert_int_equal(send_order.to[0], component_find(world, "p"));
    for (unsigned i = 0; i < SERVERS; i++) {
        char name[8];
        snprintf(name, sizeof name, "v%u", SERVERS - 1 - i);
        assert_int_equal(send_order.to[1 + i], component_find(world, name));
    }
    plain_close(world);
}

#define MAX_DELIVERIES 4000u
struct deliveries {
    uint32_t first; /* The component ID of v0. */
    uint32_t count[SERVERS];
    uint64_t message[SERVERS][MAX_DELIVERIES];
};

static void record_delivery(void *user, struct world *world, const struct record *record)
{
    struct deliveries *deliveries = user;
    const char *name = component_at(world, record->who)->name;
    if (record->what != TRACE_BUS_HEARD || name[0] != 'v')
        return;
    unsigned i = (unsigned)strtoul(name + 1, NULL, 10);
    if (deliveries->count[i] < MAX_DELIVERIES)
        deliveries->message[i][deliveries->count[i]++] = record->a << 32 | record->b;
}

/* "queue.pubsub.order.1": the messages of four publishers reach all subscribers in the same
 * order. */
static void all_subscribers_see_the_same_order(void **)
{
    static struct deliveries deliveries;
    struct world *world = chat(4, "500/s");
    trace_listen(world, record_delivery, &deliveries);
    run_more_ms(world, 2000);
    for (unsigned c = 0; c < 4; c++) {
        char line[40];
        snprintf(line, sizeof line, "set c%u send=0/s", c);
        plain_say(world, line);
    }
    run_more_ms(world, 1000);
    assert_true(deliveries.count[0] > 3000);
    unsigned switches = 0;
    for (unsigned i = 1; i < deliveries.count[0]; i++)
        switches += (uint32_t)deliveries.message[0][i] != (uint32_t)deliveries.message[0][i - 1];
    assert_true(switches > 500); /* The publishers really do interleave. */
    for (unsigned i = 1; i < SERVERS; i++) {
        assert_int_equal(deliveries.count[i], deliveries.count[0]);
        assert_memory_equal(deliveries.message[i], deliveries.message[0],
                            deliveries.count[0] * sizeof deliveries.message[0][0]);
    }
    plain_close(world);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_newest_subscriber_is_served_first),
        cmocka_unit_test(all_subscribers_see_the_same_order),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
