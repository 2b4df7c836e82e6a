/*
 * Tests that each RabbitMQ consumer of `concurrency=` has its own prefetch, buffer and round-robin
 * slot.
 */
#include "tests/unit/fixtures/plain_world.h"

/* The queue's type, and the node that the workers connect to. */
static const struct setup {
    const char *type, *node;
} setups[] = {{"classic", "mq"}, {"classic", "mq2"}, {"quorum", "mq"}, {"quorum", "mq2"}};
#define SETUPS (sizeof setups / sizeof *setups)

static void add_worker(struct world *world, const struct setup *setup, const char *name,
                       const char *settings)
{
    char line[200];
    snprintf(line, sizeof line, "add worker %s on app-1 from=%s %s", name, setup->node, settings);
    plain_say(world, line);
}

static struct world *create_world_with_worker(const struct setup *setup, const char *settings)
{
    struct world *world = plain_open();
    char line[100];
    plain_say(world, "network latency=0.5ms");
    plain_say(world, "machine app-1");
    plain_say(world, "machine mq-1");
    snprintf(line, sizeof line, "add rabbitmq mq on mq-1 type=%s", setup->type);
    plain_say(world, line);
    plain_say(world, "add rabbitmq mq2 on mq-1 join=mq");
    plain_say(world, "add store cache on app-1");
    plain_say(world, "route job \"n = incr cache jobs; if n == 1 sleep 1min\"");
    add_worker(world, setup, "mail", settings);
    return world;
}

static void publish_messages_and_run(struct world *world, unsigned count)
{
    char line[120];
    snprintf(line, sizeof line,
             "add client orders on app-1 to=mq op=publish rate=50/s arrival=constant count=%u",
             count);
    plain_run_ms(world, 3000);
    plain_say(world, line);
    run_more_ms(world, 5000);
    plain_check(world);
}

static void prefetch_limits_each_consumer(void **)
{
    static const struct {
        const char *settings;
        int64_t busy, unacked;
    } cases[] = {{"work=1h concurrency=5 prefetch=1", 5, 5},
                 {"work=1h concurrency=4 prefetch=10", 4, 40},
                 {"work=1h concurrency=1 prefetch=7", 1, 7},
                 {"work=1h concurrency=3 prefetch=0", 3, 100},
                 {"work=1h concurrency=3 ack=none", 3, 0},
                 {"work=1h concurrency=3 prefetch=2 ack=before", 3, 6},
                 {"work=1h threads=5 prefetch=2", 2, 2},
                 {"work=1h spring.rabbitmq.listener.simple.concurrency=6 prefetch=3", 6, 18}};
    for (const struct setup *setup = setups; setup < setups + SETUPS; setup++)
        for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
            struct world *world = create_world_with_worker(setup, cases[i].settings);
            publish_messages_and_run(world, 100);
            same(world, "mail.busy", cases[i].busy);
            same(world, "mq.unacked", cases[i].unacked);
            plain_close(world);
        }
}

/* The first two cases are the measurement brokers.rabbit.busy-consumer.1, in one process. */
static void messages_wait_behind_their_own_consumer(void **)
{
    static const struct {
        const char *settings;
        int64_t waiting;
    } cases[] = {{"route=job work=0s concurrency=4", 10},
                 {"route=job work=0s concurrency=4 prefetch=1", 0},
                 {"route=job work=0s concurrency=2 prefetch=6", 5},
                 {"route=job work=0s threads=4", 0}};
    for (const struct setup *setup = setups; setup < setups + SETUPS; setup++)
        for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
            struct world *world = create_world_with_worker(setup, cases[i].settings);
            publish_messages_and_run(world, 41);
            same(world, "mq.ready", 0);
            same(world, "mail.done", 40 - cases[i].waiting);
            run_more_ms(world, 60000);
            same(world, "mail.done", 41);
            plain_close(world);
        }
}

static void the_round_robin_counts_consumers(void **)
{
    for (const struct setup *setup = setups; setup < setups + SETUPS; setup++) {
        struct world *world = create_world_with_worker(setup, "work=1ms concurrency=3");
        add_worker(world, setup, "single", "work=1ms threads=8");
        add_worker(world, setup, "pair", "work=1ms concurrency=2");
        publish_messages_and_run(world, 120);
        same(world, "mail.done", 60);
        same(world, "single.done", 20);
        same(world, "pair.done", 40);
        plain_close(world);
    }
}

/* With Spring AMQP 3.2 and a classic queue of RabbitMQ 4.2, one of four consumers got a backlog of
 * 200 messages, and three shared one of 500. */
static void the_first_consumers_to_subscribe_take_the_backlog(void **)
{
    static const struct {
        const char *settings;
        unsigned backlog;
        int64_t classic_busy, quorum_busy, ready;
    } cases[] = {{"work=1h concurrency=4", 200, 1, 1, 0},
                 {"work=1h concurrency=4", 500, 3, 2, 0},
                 {"work=1h concurrency=4 prefetch=10", 25, 3, 3, 0},
                 {"work=1h concurrency=4 prefetch=1", 25, 4, 4, 21},
                 {"work=1h concurrency=2", 510, 2, 2, 10},
                 {"work=1h concurrency=4 ack=none", 300, 2, 1, 0},
                 {"work=1h threads=4", 25, 4, 4, 0}};
    for (const struct setup *setup = setups; setup < setups + SETUPS; setup++)
        for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
            struct world *world = create_world_with_worker(setup, cases[i].settings);
            bool is_quorum = strcmp(setup->type, "quorum") == 0;
            plain_say(world, "kill mail");
            publish_messages_and_run(world, cases[i].backlog);
            run_more_ms(world, 6000);
            plain_say(world, "start mail");
            run_more_ms(world, 1000);
            same(world, "mail.busy", is_quorum ? cases[i].quorum_busy : cases[i].classic_busy);
            same(world, "mq.ready", cases[i].ready);
            /* Later messages go round robin again. */
            plain_say(world, "add client late on app-1 to=mq op=publish rate=50/s count=8");
            run_more_ms(world, 2000);
            if (cases[i].ready == 0)
                same(world, "mail.busy", 4);
            plain_check(world);
            plain_close(world);
        }
}

static void a_crash_returns_the_messages_of_all_consumers(void **)
{
    for (const struct setup *setup = setups; setup < setups + SETUPS; setup++) {
        struct world *world = create_world_with_worker(setup, "work=1h concurrency=3 prefetch=4");
        publish_messages_and_run(world, 50);
        plain_say(world, "kill mail");
        run_more_ms(world, 1000);
        same(world, "mq.ready", 50);
        plain_say(world, "set mail work=100ms");
        plain_say(world, "start mail");
        run_more_ms(world, 350);
        plain_say(world, "set mail concurrency=2");
        run_more_ms(world, 1000);
        same(world, "mail.busy", 2);
        same(world, "mq.unacked", 8);
        run_more_ms(world, 10000);
        same(world, "mail.done", 50);
        same(world, "mq.unacked", 0);
        plain_check(world);
        plain_close(world);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(prefetch_limits_each_consumer),
        cmocka_unit_test(messages_wait_behind_their_own_consumer),
        cmocka_unit_test(the_round_robin_counts_consumers),
        cmocka_unit_test(the_first_consumers_to_subscribe_take_the_backlog),
        cmocka_unit_test(a_crash_returns_the_messages_of_all_consumers),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
