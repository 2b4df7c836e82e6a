/* Databases that are added, wired and removed by keys. */
#include "tests/unit/fixtures/build_fixture.h"

static void assert_setting(struct session *session, const char *part, const char *key,
                           const char *value)
{
    char now[200] = "";
    setting_add(&TEXT(now), world_of(session), component_find(world_of(session), part), key);
    assert_string_equal(now, value);
}

static void a_database_gets_a_cache_a_pooler_and_a_replica_and_loses_them(void **state)
{
    static const char *const order[] = {"bouncer", "cache", "db-2", "db"};
    struct session *session = opened("");
    (void)state;
    story[0] = 0;
    add(session, ADD_WEB, "");
    add(session, ADD_POSTGRES, "web");
    add(session, ADD_CACHE, "db");
    add(session, ADD_BOUNCER, "db");
    add(session, ADD_REPLICA, "db");
    assert_setting(session, "web", "calls", "bouncer,bouncer");
    assert_setting(session, "web", "calls_op", "select,insert");
    type(session, "run 2s");
    assert_all_are_served(session);
    assert_true(figure(session, "web.cache_hits") > 0);
    assert_true(figure(session, "bouncer.transactions") > 400);
    assert_int_equal(figure(session, "db.replicas"), 1);
    for (unsigned i = 0; i < sizeof order / sizeof *order; i++) {
        take_out(session, order[i]);
        assert_setting(session, "web", "calls", i < 3 ? "db,db" : "");
        type(session, "run 1s");
        assert_all_are_served(session);
        assert_file_builds_the_same(session);
    }
    session_close(session);
}

static void a_replica_takes_the_place_of_a_database_that_is_removed(void **state)
{
    (void)state;
    for (enum addition_id what = ADD_MYSQL; what <= ADD_POSTGRES; what++) {
        struct session *session = opened("");
        story[0] = 0;
        add(session, ADD_WEB, "");
        add(session, ADD_CACHE, "web");
        add(session, ADD_SENTINELS, "cache");
        add(session, what, "web");
        add(session, ADD_REPLICA, "db");
        type(session, "run 1s");
        take_out(session, "db");
        assert_setting(session, "web", "calls", "cache,db-2");
        assert_setting(session, "web", "calls_op", "set,insert");
        type(session, "run 2s");
        assert_all_are_served(session);
        start_over(session);
        type(session, "run 1s");
        assert_all_are_served(session);
        session_close(session);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_database_gets_a_cache_a_pooler_and_a_replica_and_loses_them),
        cmocka_unit_test(a_replica_takes_the_place_of_a_database_that_is_removed),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
