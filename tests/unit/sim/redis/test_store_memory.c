/*
 * Tests Redis's memory beyond the values themselves, and how it is freed: expiry, eviction, buffers
 * and maxclients.
 */
#include "tests/unit/fixtures/plain_world.h"

#include "sim/redis/store_state.h"

static struct world *open_store(const char *parameters)
{
    char line[256];
    struct world *world = plain_open();
    plain_say(world, "seed 3");
    plain_say(world, "machine redis-1");
    plain_say(world, "machine app-1");
    snprintf(line, sizeof line, "add store cache on redis-1 save=\"\" %s", parameters);
    plain_say(world, line);
    plain_run(world, SECOND_NS);
    return world;
}

/* Sets `count` keys with a TTL. */
static void set_keys(struct world *world, const char *prefix, unsigned count,
                     const char *ttl_option)
{
    for (unsigned i = 0; i < count; i++) {
        char line[80];
        snprintf(line, sizeof line, "tell cache SET %s%u x %s", prefix, i, ttl_option);
        plain_say(world, line);
    }
}

/* --- Expired keys ----------------------------------------------------------------------------- */

/* In Redis 7.0.15, of 190 expired keys among 2,190 with a TTL, 150 remain after 1.5 s, 59 after
 * 5 s and none after 10 s. */
static void a_few_expired_keys_are_removed_slowly(void **)
{
    struct world *world = open_store("");
    set_keys(world, "stays", 2000, "EX 1000");
    set_keys(world, "goes", 190, "PX 100");
    plain_run_ms(world, 2600);
    between(world, "cache.keys", 2000 + 135, 2000 + 165);
    plain_run_ms(world, 6100);
    between(world, "cache.keys", 2000 + 35, 2000 + 85);
    plain_run_ms(world, 12100);
    same(world, "cache.keys", 2000);
    same(world, "cache.expired_keys", 190);
    plain_close(world);
}

/* If most sampled keys have expired, the expiry cycle repeats until few of them have. */
static void many_expired_keys_are_removed_at_once(void **)
{
    struct world *world = open_store("");
    set_keys(world, "stays", 100, "EX 1000");
    set_keys(world, "goes", 2000, "PX 100");
    plain_run_ms(world, 1300);
    between(world, "cache.keys", 100, 100 + 60);
    plain_close(world);
}

/* An expired key is never visible, because accessing it deletes it. */
static void an_expired_key_is_deleted_on_access(void **)
{
    struct world *world = open_store("");
    set_keys(world, "stays", 4000, "EX 1000");
    plain_say(world, "tell cache SET late x PX 100");
    plain_run_ms(world, 1101);
    same(world, "cache.keys", 4001);
    plain_say(world, "tell cache GET late");
    same(world, "cache.keys", 4000);
    plain_close(world);
}

/* --- maxmemory ---------------------------------------------------------------------------------
 */

/* In Redis 7.0.15 with 100,000 keys, 47,862 remain one second after CONFIG SET maxmemory 10mb,
 * without any further command. */
static void a_lowered_limit_evicts_at_once(void **)
{
    struct world *world = open_store("maxmemory-policy=allkeys-lru");
    plain_say(world, "tell cache DEBUG POPULATE 100000 key 100");
    plain_say(world, "tell cache CONFIG SET maxmemory 10mb");
    assert_true(plain_metric(world, "cache.keys") > 90000); /* Eviction is incremental. */
    plain_run_ms(world, 2000);
    between(world, "cache.keys", 46000, 50000);
    assert_true(plain_metric(world, "cache.used_memory") <= 10 << 20);
    plain_close(world);
}

/* Without an eviction policy, no key is evicted. Reads continue and writes are rejected. */
static void a_lowered_limit_refuses_writes(void **)
{
    struct world *world = open_store("");
    plain_say(world, "tell cache DEBUG POPULATE 100000 key 100");
    plain_say(world, "set cache maxmemory=10mb");
    plain_say(world, "add client reads on app-1 to=cache op=get rate=100/s");
    plain_say(world, "add client writes on app-1 to=cache op=set rate=100/s");
    plain_run_ms(world, 3000);
    same(world, "cache.keys", 100000);
    same(world, "reads.refused", 0);
    same(world, "writes.acked", 0);
    plain_close(world);
}

/* --- Eviction policies ------------------------------------------------------------------------ */

#define KEYS 2000u

/* One key in five is hot. Every second key has a TTL, and half of those TTLs are short. */
static bool is_hot(unsigned key)
{
    return key / 4 % 5 == 0;
}

static bool is_cold(unsigned key)
{
    return !is_hot(key);
}

static bool has_no_ttl(unsigned key)
{
    return key % 2 == 0;
}

static bool has_short_ttl(unsigned key)
{
    return key % 4 == 1;
}

static bool has_long_ttl(unsigned key)
{
    return key % 4 == 3;
}

/* Sends one command per 20 keys, which is faster. TOUCH counts as a GET of each key. */
static void run_on_keys(struct world *world, const char *command, const char *value,
                        bool (*is_selected)(unsigned key))
{
    char line[COMMAND_BYTES];
    size_t used = 0;
    unsigned keys = 0;
    for (unsigned key = 0; key < KEYS; key++) {
        if (!is_selected(key))
            continue;
        if (keys == 0)
            used = (size_t)snprintf(line, sizeof line, "tell cache %s", command);
        used += (size_t)snprintf(line + used, sizeof line - used, " k:%u%s", key, value);
        keys = (keys + 1) % 20;
        if (keys == 0)
            plain_say(world, line);
    }
    assert_int_equal(keys, 0);
}

static unsigned percent_remaining(const struct world *world, bool (*is_selected)(unsigned key))
{
    const struct store *redis = store_at(world, component_find(world, "cache"));
    unsigned remaining = 0, total = 0;
    for (unsigned key = 0; key < KEYS; key++) {
        total += is_selected(key);
        remaining += is_selected(key) && key_row(world, &redis->keys, key)->holds != 0;
    }
    return remaining * 100 / total;
}

/* Reads the hot keys ten times and, two seconds later, all others once. Then lowers maxmemory by
 * a quarter. */
static struct world *open_with_hot_keys(const char *policy)
{
    char line[200], value[102] = " ";
    snprintf(line, sizeof line, "maxmemory-policy=%s", policy);
    struct world *world = open_store(line);
    int64_t empty = plain_metric(world, "cache.used_memory");
    memset(value + 1, 'x', 100);
    run_on_keys(world, "MSET", value, has_no_ttl);
    for (unsigned key = 1; key < KEYS; key += 2) {
        snprintf(line, sizeof line, "tell cache SET k:%u%s EX %s", key, value,
                 has_short_ttl(key) ? "1000" : "100000");
        plain_say(world, line);
    }
    run_more_ms(world, 2000);
    for (unsigned i = 0; i < 10; i++)
        run_on_keys(world, "TOUCH", "", is_hot);
    run_more_ms(world, 2000);
    run_on_keys(world, "TOUCH", "", is_cold);
    int64_t full = plain_metric(world, "cache.used_memory");
    snprintf(line, sizeof line, "set cache maxmemory=%lld", (long long)(full - (full - empty) / 4));
    plain_say(world, line);
    run_more_ms(world, 300);
    return world;
}

/* The expected values are how many of every 100 keys in each group Redis 7.0.15 keeps (the
 * median of 25 runs). */
static void each_policy_keeps_the_same_keys_as_redis(void **)
{
    static bool (*const groups[])(unsigned key) = {is_hot, is_cold, has_no_ttl, has_short_ttl,
                                                   has_long_ttl};
    static const struct {
        const char *policy;
        unsigned remaining[5];
    } rows[] = {
        {"allkeys-lru", {24, 83, 72, 71, 72}},    {"volatile-lru", {53, 79, 100, 47, 47}},
        {"allkeys-lfu", {86, 67, 71, 72, 70}},    {"volatile-lfu", {88, 69, 100, 47, 45}},
        {"allkeys-random", {71, 72, 72, 71, 71}}, {"volatile-random", {73, 74, 100, 49, 49}},
        {"volatile-ttl", {75, 74, 100, 9, 87}},
    };
    for (unsigned i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        struct world *world = open_with_hot_keys(rows[i].policy);
        for (unsigned group = 0; group < 5; group++) {
            unsigned left = percent_remaining(world, groups[group]),
                     measured = rows[i].remaining[group];
            if (left + 7 < measured || left > measured + 7)
                fail_msg("%s, group %u: %u of 100 are left, not %u", rows[i].policy, group, left,
                         measured);
        }
        plain_check(world);
        plain_close(world);
    }
}

/* In Redis 7.0.15, the LFU counter is 25 after a SET and 20 GETs with factor 0, and drops by one
 * each minute. With factor 10, the mean of 100 keys after 100 GETs is 9.4. A key from before LFU
 * was enabled has 0. */
static void the_lfu_counter_grows_slowly_and_decays(void **)
{
    struct world *world = open_store("maxmemory-policy=allkeys-lfu lfu-log-factor=0");
    unsigned sum = 0;
    plain_say(world, "tell cache SET a x");
    for (unsigned i = 0; i < 20; i++)
        plain_say(world, "tell cache GET a");
    assert_string_equal(plain_answer(world, "tell cache OBJECT FREQ a"), "(integer) 25");
    run_more_ms(world, 120000);
    assert_string_equal(plain_answer(world, "tell cache OBJECT FREQ a"), "(integer) 23");
    plain_say(world, "set cache lfu-log-factor=10");
    for (unsigned key = 0; key < 40; key++) {
        char line[400];
        snprintf(line, sizeof line, "tell cache SET k:%u x", key);
        plain_say(world, line);
        strcpy(line, "tell cache MGET");
        for (unsigned i = 0; i < 25; i++)
            snprintf(line + strlen(line), 8, " k:%u", key);
        for (unsigned i = 0; i < 4; i++)
            plain_say(world, line);
        snprintf(line, sizeof line, "tell cache OBJECT FREQ k:%u", key);
        sum += (unsigned)atoi(plain_answer(world, line) + strlen("(integer) "));
    }
    assert_in_range(sum, 40 * 88 / 10, 40 * 100 / 10);
    plain_say(world, "tell cache CONFIG SET maxmemory-policy allkeys-lru");
    plain_say(world, "tell cache SET new x");
    plain_say(world, "tell cache CONFIG SET maxmemory-policy volatile-lfu");
    assert_string_equal(plain_answer(world, "tell cache OBJECT FREQ new"), "(integer) 0");
    plain_check(world);
    plain_close(world);
}

/* --- Buffers ---------------------------------------------------------------------------------- */

/* In Redis 7.0.15, 200 unread replies of 1 MiB raise used_memory to 212 MB. */
static struct world *open_with_slow_readers(const char *parameters)
{
    struct world *world = open_store(parameters);
    plain_say(world, "network latency=0.5ms bandwidth=10Gbit");
    plain_say(world,
              "add client fill on app-1 to=cache op=set rate=100/s value=1MiB keys=5 count=50");
    plain_say(world, "add client slow on app-1 to=cache op=get rate=100/s keys=5 connections=2 "
                     "pipeline=500 timeout=60s");
    plain_run_ms(world, 3000);
    between(world, "cache.used_memory", 5 << 20, 10 << 20);
    plain_say(world, "stall slow 2");
    plain_run_ms(world, 5000);
    return world;
}

static void unread_replies_use_memory(void **)
{
    struct world *world = open_with_slow_readers("");
    between(world, "cache.mem_clients_normal", 170000000, 215000000);
    between(world, "cache.used_memory", 175000000, 225000000);
    assert_true(plain_metric(world, "redis-1.ram_used") > plain_metric(world, "cache.used_memory"));
    plain_say(world, "stall slow 0");
    plain_run_ms(world, 9000);
    same(world, "cache.mem_clients_normal", 0);
    assert_true(plain_metric(world, "redis-1.ram_used") < 50000000);
    plain_close(world);
}

static void a_buffer_limit_drops_a_client_that_does_not_read(void **)
{
    struct world *world = open_with_slow_readers(
        "client-output-buffer-limit=\"normal 20mb 0 0 replica 256mb 64mb 60\"");
    assert_true(plain_metric(world, "cache.used_memory") < 60000000);
    assert_true(plain_metric(world, "cache.connected_clients") < 12);
    plain_check(world);
    plain_close(world);
}

static struct world *open_with_replica(const char *parameters)
{
    struct world *world = open_store(parameters);
    plain_say(world, "network latency=0.5ms bandwidth=10Gbit");
    plain_say(world, "machine redis-2");
    plain_say(world, "add store copy on redis-2 save=\"\" replicaof=cache");
    plain_say(world, "add client orders on app-1 to=cache op=set rate=100/s value=100KB keys=1");
    plain_run_ms(world, 4000);
    same(world, "cache.connected_replicas", 1);
    plain_say(world, "pause copy");
    return world;
}

/* In Redis 7.0.15, 1000 SETs of 100 KB with an unresponsive replica raise used_memory from 1.0
 * to 104.7 MB. */
static void an_unsent_replication_stream_uses_memory(void **)
{
    struct world *world = open_with_replica("repl-diskless-sync-delay=0");
    plain_run_ms(world, 14000);
    between(world, "cache.used_memory", 90000000, 106000000);
    between(world, "cache.mem_total_replication_buffers", 89000000, 105000000);
    plain_say(world, "resume copy");
    plain_run_ms(world, 17000);
    assert_true(plain_metric(world, "cache.used_memory") < 4000000);
    plain_close(world);
}

/* The replication buffer does not cause evictions, apart from the backlog's size. */
static void an_unsent_replication_stream_evicts_nothing(void **)
{
    struct world *world =
        open_with_replica("repl-diskless-sync-delay=0 maxmemory=8mb maxmemory-policy=allkeys-lru");
    plain_run_ms(world, 9000);
    assert_true(plain_metric(world, "cache.used_memory") > 30 << 20);
    same(world, "cache.evicted_keys", 0);
    plain_close(world);
}

/* In Redis 7.0.15, a limit of 1mb with a backlog of 64mb drops the replica at 67 MB. */
static void a_buffer_limit_is_at_least_the_backlog_size(void **)
{
    struct world *world = open_with_replica("repl-diskless-sync-delay=0 repl-backlog-size=32mb "
                                            "client-output-buffer-limit=\"replica 1mb 0 0\"");
    plain_run_ms(world, 7000);
    same(world, "cache.connected_replicas", 1);
    plain_run_ms(world, 9000);
    same(world, "cache.connected_replicas", 0);
    plain_close(world);
}

/* --- maxclients --------------------------------------------------------------------------------
 */

static void one_client_too_many_gets_an_error(void **)
{
    struct world *world = open_store("maxclients=10");
    plain_say(world, "add client first on app-1 to=cache op=set rate=100/s");
    plain_run_ms(world, 2000);
    plain_say(world, "add client crowd on app-1 to=cache op=set rate=20000/s connections=50");
    plain_run_ms(world, 4000);
    same(world, "cache.connected_clients", 10);
    same(world, "first.refused", 0);
    assert_true(plain_metric(world, "cache.rejected_connections") > 30);
    assert_true(plain_metric(world, "crowd.acked") > 1000);
    assert_true(plain_metric(world, "crowd.refused") > 30);
    same(world, "crowd.timed_out", 0);
    plain_check(world);
    plain_close(world);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_few_expired_keys_are_removed_slowly),
        cmocka_unit_test(many_expired_keys_are_removed_at_once),
        cmocka_unit_test(an_expired_key_is_deleted_on_access),
        cmocka_unit_test(a_lowered_limit_evicts_at_once),
        cmocka_unit_test(a_lowered_limit_refuses_writes),
        cmocka_unit_test(each_policy_keeps_the_same_keys_as_redis),
        cmocka_unit_test(the_lfu_counter_grows_slowly_and_decays),
        cmocka_unit_test(unread_replies_use_memory),
        cmocka_unit_test(a_buffer_limit_drops_a_client_that_does_not_read),
        cmocka_unit_test(an_unsent_replication_stream_uses_memory),
        cmocka_unit_test(an_unsent_replication_stream_evicts_nothing),
        cmocka_unit_test(a_buffer_limit_is_at_least_the_backlog_size),
        cmocka_unit_test(one_client_too_many_gets_an_error),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
