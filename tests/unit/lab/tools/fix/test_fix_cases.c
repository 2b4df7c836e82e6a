/* In six common incidents, the first row is as good as the change that an engineer would make. */
/* Tier: ci, costly. */
#include "lab/world_edit/world_writer.h"
#include "tests/unit/fixtures/fix_search_fixture.h"

#define HOSTS "machine app-1\nmachine edge-1\nmachine users-1\n"
#define MYSQL "machine mysql-1\nadd mysql db on mysql-1\n"
#define USERS(servers, settings)                                                                   \
    "add balancer lb on edge-1 program=nginx to=" servers "\n"                                     \
    "add client users on users-1 to=lb " settings "\n"
#define WEB_USERS "op=http rate=10/s timeout=5s "
#define SENTINELS                                                                                  \
    "machine redis-2\nadd store redis-b on redis-2 replicaof=redis-a\n"                            \
    "add sentinel s1 on redis-1 watch=redis-a quorum=2 down-after-milliseconds=5000\n"             \
    "add sentinel s2 on redis-2 watch=redis-a quorum=2 down-after-milliseconds=5000\n"             \
    "add sentinel s3 on edge-1 watch=redis-a quorum=2 down-after-milliseconds=5000\n"
#define REDIS "machine redis-1\nadd store redis-a on redis-1 repl-diskless-sync-delay=0\n"

struct incident {
    const char *system, *fault;
    const char *engineers_change;
};

static struct incident redis_loses_power = {
    HOSTS REDIS "add server web on app-1 sessions=redis-a redis_client=lettuce\n" USERS(
        "web", WEB_USERS "people=50"),
    "at 30s power-cut redis-1\nat 90s power-on redis-1\n",
    SENTINELS "set web sessions=s1,s2,s3 lettuce.read-from=upstream redis_timeout=1s\n"};

static struct incident only_server_is_destroyed = {
    HOSTS "add server web on app-1 sessions=memory\n" USERS("web", WEB_USERS "people=50"),
    "at 30s destroy app-1\n",
    REDIS "machine app-2\nadd server web-2 on app-2 sessions=redis-a\nset web sessions=redis-a\n"
          "set lb to=web,web-2 timeout_connect=2s\n"};

static struct incident partner_is_slow = {
    HOSTS MYSQL "add table items on db rows=100\nmachine partner-1\n"
                "add server pay on partner-1 stack=netty external=100ms\n"
                "route browse \"select items key\"\nroute buy \"select items key; call pay\"\n"
                "add server web on app-1 stack=tomcat open-in-view=yes maximumPoolSize=10 "
                "calls_timeout=1h\n" USERS("web", WEB_USERS "keys=100 route=browse:70%,buy:30%"),
    "at 30s slow-answers pay 100% by=20s for 60s\n",
    "route buy \"select items key; call pay timeout=1s\"\n"
    "set web breaker=yes waitDurationInOpenState=5s\n"};

static struct incident chat_server_is_killed = {
    HOSTS "add server chat on app-1 stack=stomp startup=10s\n" USERS(
        "chat", "op=ws people=40 room=4 send=0.1/s retry=unlimited retry_delay=5s"),
    "at 30s kill chat\nat 90s start chat\n", "set chat restart=always restart_by=docker\n"};

static struct incident broker_loses_power = {
    HOSTS "machine rabbit-1\nadd rabbitmq mq on rabbit-1\nroute order \"publish mq orders:id\"\n"
          "add server web on app-1 route=order\n"
          "machine worker-1\nadd worker mail on worker-1 from=mq work=30ms\n" USERS("web", WEB_USERS
                                                                                    "method=POST"),
    "at 30s power-cut rabbit-1\nat 90s power-on rabbit-1\n",
    "machine rabbit-2\nmachine rabbit-3\nset mq type=quorum heartbeat=5s\n"
    "add rabbitmq mq-2 on rabbit-2 join=mq heartbeat=5s\n"
    "add rabbitmq mq-3 on rabbit-3 join=mq heartbeat=5s\nset mail from=mq,mq-2,mq-3\n"
    "route order \"publish mq,mq-2,mq-3 orders:id confirms=yes\"\n"};

static struct incident redis_has_a_split_brain = {
    HOSTS REDIS SENTINELS "add server web on app-1 via=s1,s2,s3 calls_op=set calls_keys=unique "
                          "redis_client=lettuce\n" USERS("web", WEB_USERS "method=POST"),
    "at 30s cut redis-1 redis-2\nat 30s cut redis-1 edge-1\nat 90s heal all\n",
    "set redis-a min-replicas-to-write=1 min-replicas-max-lag=3\n"
    "set redis-b min-replicas-to-write=1 min-replicas-max-lag=3\n"};

static double run_engineers_change(const struct incident *incident, uint64_t end_ns)
{
    char script[4096];
    char *system = world_writer_merge(incident->system, incident->engineers_change);
    text_printf(&TEXT(script), "%s%srun %us\n", system, incident->fault,
                (unsigned)(end_ns / SECOND_NS));
    free(system);
    const struct impact impact = run_plainly(strdup(script));
    return impact_harm(&impact);
}

static void check_incident(void **state)
{
    const struct incident *incident = *state;
    char script[4096];
    text_printf(&TEXT(script), "%s%s", incident->system, incident->fault);
    struct fix_search *search = complete_search(script, NULL);
    const struct fix_result *result = fix_search_get_result(search);
    assert_null(result->rejected);
    assert_int_equal(result->outcome, FIX_FOUND);

    const double expected = run_engineers_change(incident, result->scenario->end_ns);
    const double found = impact_harm(&result->rows[0]->impact);
    assert_true(expected < impact_harm(&result->baseline.impact) / 2);
    if (found > 1.2 * expected && found >= expected + 20)
        fail_msg("%s has a harm of %.0f, not %.0f", result->rows[0]->change->id, found, expected);
    fix_search_close(search);
}

#define INCIDENT(incident)                                                                         \
    {.name = #incident, .test_func = check_incident, .initial_state = &(incident)}

int main(void)
{
    const struct CMUnitTest tests[] = {
        INCIDENT(redis_loses_power),  INCIDENT(only_server_is_destroyed),
        INCIDENT(partner_is_slow),    INCIDENT(chat_server_is_killed),
        INCIDENT(broker_loses_power), INCIDENT(redis_has_a_split_brain)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
