/* The small world that tests of faults break. */
#ifndef TESTS_UNIT_FAULT_FIXTURE_H
#define TESTS_UNIT_FAULT_FIXTURE_H

#include "tests/unit/plain_world.h"

static inline struct world *small_world(void)
{
    struct world *world = plain_open();
    plain_say(world, "network latency=1ms");
    plain_say(world, "machine redis-1 zone=a ram=1GB");
    plain_say(world, "machine app-1 zone=a");
    plain_say(world, "machine app-2 zone=b");
    plain_say(world, "add store cache on redis-1 save= appendonly=yes appendfsync=always");
    plain_run_ms(world, 500);
    plain_say(world, "add client one on app-1 to=cache rate=100/s arrival=constant");
    plain_say(world, "add client two on app-2 to=cache rate=100/s arrival=constant");
    plain_run_ms(world, 1004);
    return world;
}

static inline const struct component *named(struct world *world, const char *name)
{
    uint32_t id = component_find(world, name);
    assert_int_not_equal(id, 0);
    return component_at(world, id);
}

#endif
