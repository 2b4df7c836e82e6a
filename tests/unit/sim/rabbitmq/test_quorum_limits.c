/* Tests a quorum queue's length limit and TTL, and the size of its log, disk usage and memory. */
/* Tier: ci, costly, slow, cost=10. */
#include "tests/unit/fixtures/plain_world.h"

static struct world *open_three(const char *queue, const char *client)
{
    struct world *world = plain_open();
    char line[300];
    plain_say(world, "seed 5");
    plain_say(world, "network latency=0.5ms");
    plain_say(world, "machine shop-1");
    plain_say(world, "machine mail-1");
    for (unsigned i = 1; i <= 3; i++) {
        snprintf(line, sizeof line, "machine mq-%u disk=nvme", i);
        plain_say(world, line);
    }
    plain_say(world, "add rabbitmq dead on mail-1");
    snprintf(line, sizeof line, "add rabbitmq mq on mq-1 type=quorum %s", queue);
    plain_say(world, line);
    plain_say(world, "add rabbitmq mq2 on mq-2 join=mq startup=1s");
    plain_say(world, "add rabbitmq mq3 on mq-3 join=mq startup=1s");
    plain_run_ms(world, 3000);
    snprintf(
        line, sizeof line,
        "add client orders on shop-1 to=mq2,mq3,mq op=publish arrival=constant confirms=yes %s",
        client);
    plain_say(world, line);
    return world;
}

static void check_and_close(struct world *world)
{
    plain_check(world);
    plain_close(world);
}

static void assert_on_all_nodes(struct world *world, const char *metric, int64_t value)
{
    static const char *const names[] = {"mq", "mq2", "mq3"};
    for (unsigned i = 0; i < 3; i++) {
        char name[60];
        snprintf(name, sizeof name, "%s.%s", names[i], metric);
        same(world, name, value);
    }
}

/* All messages are confirmed, and the oldest are dropped. */
static void drop_head_keeps_the_newest(void **)
{
    struct world *world = open_three("max-length=10", "rate=100/s count=15");
    plain_run_ms(world, 4000);
    same(world, "orders.acked", 15);
    same(world, "orders.acked_lost", 5);
    assert_on_all_nodes(world, "ready", 10);
    assert_on_all_nodes(world, "dropped", 5);
    plain_say(world, "set mq max-length=4");
    plain_run_ms(world, 6000);
    assert_on_all_nodes(world, "ready", 4);
    check_and_close(world);
}

/* Once the queue exceeds its limit, publishing is rejected until a fifth of the limit is free
 * (rabbit_fifo.erl). */
static void reject_publish_refuses_until_a_fifth_is_free(void **)
{
    struct world *world =
        open_three("max-length=10 overflow=reject-publish", "rate=10/s count=30 retry=0");
    plain_run_ms(world, 7000);
    same(world, "orders.acked", 11);
    same(world, "orders.refused", 19);
    assert_on_all_nodes(world, "ready", 11);
    plain_say(world, "add worker mail on mail-1 from=mq work=1h prefetch=2 threads=2");
    plain_run_ms(world, 8000);
    plain_say(world, "set orders count=32");
    plain_run_ms(world, 9000);
    same(world, "orders.acked", 11);
    plain_say(world, "set mail prefetch=3");
    plain_run_ms(world, 10000);
    assert_on_all_nodes(world, "ready", 8);
    plain_say(world, "set orders count=33");
    plain_run_ms(world, 11000);
    same(world, "orders.acked", 12);
    check_and_close(world);
}

static void messages_expire_after_their_ttl(void **)
{
    struct world *world = open_three("message-ttl=500ms", "rate=1000/s count=5");
    plain_run_ms(world, 3480);
    assert_on_all_nodes(world, "ready", 5);
    plain_run_ms(world, 3600);
    assert_on_all_nodes(world, "ready", 0);
    same(world, "orders.acked_lost", 5);
    check_and_close(world);
}

static void dead_letters_are_forwarded_by_the_leader(void **)
{
    struct world *world = open_three("max-length=2 dead-letter=dead", "rate=100/s count=10");
    plain_run_ms(world, 4000);
    assert_on_all_nodes(world, "ready", 2);
    same(world, "dead.ready", 8);
    same(world, "orders.acked_lost", 0);
    same(world, "mq.dropped", 0);
    check_and_close(world);
}

/* Processed messages leave the log, so a node that was away gets a snapshot instead. */
static void the_log_is_truncated(void **)
{
    struct world *world = open_three("", "rate=2000/s count=60000 value=100B");
    plain_say(world, "add worker mail on mail-1 from=mq,mq3 work=1ms threads=20 prefetch=100");
    plain_run_ms(world, 8000);
    plain_say(world, "kill mq2");
    plain_run_ms(world, 30000);
    uint64_t live = world->region.arena_live;
    plain_say(world, "start mq2");
    plain_run_ms(world, 40000);
    between(world, "mail.done", 59990, 60000); /* Some were in flight to mq2 when it died. */
    assert_on_all_nodes(world, "ready", 0);
    assert_on_all_nodes(world, "unacked", 0);
    assert_true(world->region.arena_live < live + 8000000);
    plain_say(world, "kill mq");
    plain_say(world, "set orders count=60100");
    plain_run_ms(world, 50000);
    between(world, "mail.done", 60080, 60100);
    same(world, "orders.acked_lost", 0);
    check_and_close(world);
}

/* Bodies are on disk. Only 32 bytes per message stay in memory, plus the log's current file
 * until it is full. */
static void memory_follows_the_log_and_not_the_queue(void **)
{
    struct world *world = open_three("", "rate=2000/s count=20000 value=20KB timeout=1h");
    plain_run_ms(world, 20000);
    same(world, "mq.ready", 20000);
    between(world, "mq.memory", 131592192 + 640000, 131592192 + 256000000);
    plain_say(world, "set orders count=20010");
    plain_run_ms(world, 22000);
    between(world, "mq-1.disk_used", 400000000, 700000000);
    check_and_close(world);
}

static void queue_settings_are_set_on_the_first_broker(void **)
{
    struct world *world = open_three("max-length=10", "rate=0/s");
    assert_int_equal(plain_try(world, "set mq2 max-length=5").id, ERROR_QUEUE_OF);
    assert_int_equal(plain_try(world, "set mq2 delivery-limit=5").id, ERROR_QUEUE_OF);
    plain_say(world, "set mq2 max-length=10");
    plain_say(world, "set mq2 heartbeat=5s");
    check_and_close(world);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(drop_head_keeps_the_newest),
        cmocka_unit_test(reject_publish_refuses_until_a_fifth_is_free),
        cmocka_unit_test(messages_expire_after_their_ttl),
        cmocka_unit_test(dead_letters_are_forwarded_by_the_leader),
        cmocka_unit_test(the_log_is_truncated),
        cmocka_unit_test(memory_follows_the_log_and_not_the_queue),
        cmocka_unit_test(queue_settings_are_set_on_the_first_broker),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
