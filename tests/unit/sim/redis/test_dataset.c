/*
 * Tests that a dataset whose keys are only counted behaves like the same keys would if they were
 * stored.
 */
#include "tests/unit/fixtures/plain_world.h"

#define SEEDS 12

static void run_formatted(struct world *world, const char *format, ...)
    __attribute__((format(printf, 2, 3)));
static void run_formatted(struct world *world, const char *format, ...)
{
    char line[256] = "";
    va_list list;
    va_start(list, format);
    text_vprintf(&TEXT(line), format, list);
    va_end(list);
    plain_say(world, line);
}

static struct world *open_store(const char *settings)
{
    struct world *world = plain_open();
    plain_say(world, "machine redis-1");
    plain_say(world, "machine redis-2");
    plain_say(world, "machine app-1");
    run_formatted(world, "add store cache on redis-1 save=\"\" auto-aof-rewrite-percentage=0 %s",
                  settings);
    run_more_ms(world, 500);
    return world;
}

struct twins {
    struct world *counted, *stored;
    unsigned keys, value_bytes;
};

static void run_on_both(const struct twins *pair, const char *line, uint64_t ms)
{
    plain_say(pair->counted, line);
    plain_say(pair->stored, line);
    run_more_ms(pair->counted, ms);
    run_more_ms(pair->stored, ms);
}

/* Both start with their keys in a snapshot and in the base of their AOF. */
static struct twins open_pair(struct stream *random, bool has_aof)
{
    struct twins pair = {.value_bytes = 50U << stream_below(random, 7)};
    const char *aof = has_aof ? "appendonly=yes" : "appendonly=no";
    char settings[128] = "";
    text_printf(&TEXT(settings), "%s dataset=%uKB dataset_value=%uB", aof,
                (pair.value_bytes + 100) * (4 + (unsigned)stream_below(random, 8)),
                pair.value_bytes);
    pair.counted = open_store(settings);
    pair.stored = open_store(aof);
    pair.keys = (unsigned)plain_metric(pair.counted, "cache.keys");
    run_formatted(pair.stored, "tell cache DEBUG POPULATE %u k %u", pair.keys, pair.value_bytes);
    run_on_both(&pair, "tell cache BGSAVE", 1000);
    if (has_aof)
        run_on_both(&pair, "tell cache BGREWRITEAOF", 1000);
    return pair;
}

static void close_pair(const struct twins *pair)
{
    plain_check(pair->counted);
    plain_close(pair->counted);
    plain_close(pair->stored);
}

static void assert_metric_close(const struct twins *pair, const char *metric, int64_t percent)
{
    int64_t stored = plain_metric(pair->stored, metric), margin = stored * percent / 100;
    between(pair->counted, metric, stored - margin, stored + margin);
}

static void assert_same_reply(const struct twins *pair, const char *line)
{
    static char counted[65536];
    text_add(&TEXT_CLEARED(counted), plain_answer(pair->counted, line));
    if (strcmp(counted, plain_answer(pair->stored, line)) != 0)
        fail_msg("`%s` gave `%.80s` on the counted keys", line, counted);
}

static void commands_and_restarts_give_the_same_replies(void **)
{
    static const char *const commands[][2] = {{"STRLEN", ""},    {"EXISTS", ""},  {"DEL", ""},
                                              {"SET", " short"}, {"TYPE", ""},    {"TTL", ""},
                                              {"EXPIRE", " 2"},  {"APPEND", " x"}};
    static const char *const events[] = {"tell cache BGSAVE", "tell cache BGREWRITEAOF",
                                         "restart cache", "tell cache DBSIZE"};
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        struct stream random = stream_of(seed, "dataset", "commands");
        const struct twins pair = open_pair(&random, seed % 2);
        for (int step = 1; step <= 200; step++) {
            const char *const *command = commands[stream_below(&random, 8)];
            /* A few keys at the end of the range are used again and again, and some are missing. */
            unsigned key = pair.keys - 20 + (unsigned)stream_below(&random, 25);
            char line[64] = "";
            text_printf(&TEXT(line), "tell cache %s k:%u%s", command[0], key, command[1]);
            assert_same_reply(&pair, line);
            if (step % 25 == 0)
                run_on_both(&pair, events[stream_below(&random, 4)], 3000);
            assert_same_reply(&pair, "tell cache DBSIZE");
        }
        assert_metric_close(&pair, "cache.used_memory", 5);
        run_on_both(&pair, "tell cache FLUSHALL", 100);
        same(pair.counted, "cache.keys", 0);
        close_pair(&pair);
    }
}

static void counted_overwrites_cost_the_same_as_a_clients(void **)
{
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        struct stream random = stream_of(seed, "dataset", "overwrites");
        const struct twins pair = open_pair(&random, true);
        unsigned rate = 500 + (unsigned)stream_below(&random, 1500);
        run_formatted(pair.counted, "set cache overwrites=%u/s", rate);
        run_formatted(
            pair.stored,
            "add client app on app-1 to=cache op=set rate=%u/s arrival=constant keys=%u value=%uB",
            rate, pair.keys - 1, pair.value_bytes);
        run_on_both(&pair, "set redis-1 cpu-speed=5%", 1000);
        run_on_both(&pair, "tell cache BGSAVE", 3400);
        assert_metric_close(&pair, "cache.rdb_last_cow_size", 20);
        assert_metric_close(&pair, "cache.aof_current_size", 3);
        assert_metric_close(&pair, "cache.at_risk_power", 15);
        run_on_both(&pair, "power-cut redis-1", 100);
        plain_say(pair.stored, "stop app");
        run_on_both(&pair, "power-on redis-1", 5000);
        assert_metric_close(&pair, "cache.keys", 0);
        assert_metric_close(&pair, "cache.load_time", 5);
        assert_metric_close(&pair, "cache.restart_lost_writes", 15);
        close_pair(&pair);
    }
}

static void a_replica_receives_the_whole_range(void **)
{
    struct world *world = open_store("dataset=1GB overwrites=1000/s repl-diskless-sync-delay=0");
    plain_say(world, "add store copy on redis-2 save=\"\" replicaof=cache");
    run_more_ms(world, 30000);
    same(world, "copy.keys", plain_metric(world, "cache.keys"));
    between(world, "copy.replica_lag", 0, 100000);
    plain_close(world);
}

static void a_restart_without_persistence_reports_the_lost_keys(void **)
{
    struct world *world = open_store("dataset=2GB overwrites=1000/s");
    int64_t keys = plain_metric(world, "cache.keys");
    plain_say(world, "kill cache");
    plain_say(world, "start cache");
    run_more_ms(world, 5000);
    same(world, "cache.restart_lost_keys", keys);
    between(world, "cache.restart_lost_writes", 450, 500);
    plain_close(world);
}

static void one_set_applies_all_its_settings_to_the_dataset(void **)
{
    struct world *world = open_store("appendonly=yes");
    plain_say(
        world,
        "set cache dataset=1GB dataset_value=10KB dataset_aof_growth=50% compression_ratio=60%");
    int64_t values = plain_metric(world, "cache.keys") * 10000;
    between(world, "cache.aof_base_size", values * 59 / 100, values * 61 / 100);
    between(world, "cache.aof_current_size", values * 89 / 100, values * 91 / 100);
    assert_int_not_equal(plain_try(world, "set cache dataset=2GB").id, ERROR_NONE);
    plain_close(world);
}

static void sessions_have_names_and_ttls_that_survive_a_restart(void **)
{
    struct world *world = open_store("dataset=1MB dataset_session_ttl=100s");
    const int64_t keys = plain_metric(world, "cache.keys");
    assert_in_range(keys, 800, 900);
    assert_non_null(strstr(plain_answer(world, "tell cache SCAN 0"), "session:f9568375"));
    assert_non_null(strstr(plain_answer(world, "tell cache INFO keyspace"), "avg_ttl=74"));
    assert_non_null(strstr(plain_answer(world, "tell cache PTTL session:5b1f09c4"), "49"));

    /* Both names lead to one key, and the other sessions keep their TTLs. */
    plain_say(world, "tell cache DEL k:1");
    assert_non_null(strstr(plain_answer(world, "tell cache TTL session:f9568375"), "-2"));
    plain_say(world, "tell cache SAVE");
    run_more_ms(world, 500);
    plain_say(world, "restart cache");
    run_more_ms(world, 3000);
    same(world, "cache.keys", keys - 1);
    same(world, "cache.expires", keys - 1);

    plain_run_ms(world, 75000);
    between(world, "cache.keys", keys / 2 - 10, keys / 2 + 10);
    plain_run_ms(world, 101000);
    same(world, "cache.keys", 0);
    same(world, "cache.expires", 0);
    assert_int_not_equal(plain_try(world, "add store other on redis-2 dataset=1MB").id, ERROR_NONE);
    plain_close(world);
}

static void a_volatile_policy_evicts_untouched_sessions(void **)
{
    struct world *world =
        open_store("dataset=10MB dataset_session_ttl=1d maxmemory-policy=volatile-lru");
    const int64_t keys = plain_metric(world, "cache.keys");
    plain_say(world, "tell cache CONFIG SET maxmemory 6mb");
    run_more_ms(world, 1000);
    between(world, "cache.keys", keys * 4 / 10, keys * 6 / 10);
    same(world, "cache.expires", plain_metric(world, "cache.keys"));
    plain_close(world);
}

/* Returns a reader's longest wait while `command` deletes a set of 20,000 members. */
static int64_t measure_deletion_ns(const char *settings, const char *command)
{
    struct world *world = open_store(settings);
    for (unsigned i = 0; i < 20000; i++)
        run_formatted(world, "tell cache SADD big m%u", i);
    plain_say(world, "tell cache SET k:0 v");
    plain_say(world, "add client reader on redis-1 to=cache op=get keys=1 rate=5000/s");
    run_more_ms(world, 50);
    plain_say(world, command);
    run_more_ms(world, 50);
    same(world, "cache.keys", 1);
    const int64_t latency_ns = plain_metric(world, "reader.latency_max");
    plain_close(world);
    return latency_ns;
}

/* Redis 7.0.15 took 190 to 410 ns per element, on a core of half the default speed. */
static void deleting_a_large_set_blocks_unless_it_is_lazy(void **)
{
    assert_in_range(measure_deletion_ns("", "tell cache DEL big"), 1900 * US_NS, 4100 * US_NS);
    assert_in_range(measure_deletion_ns("", "tell cache UNLINK big"), 1, MS_NS);
    assert_in_range(measure_deletion_ns("lazyfree-lazy-user-del=yes", "tell cache DEL big"), 1,
                    MS_NS);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(commands_and_restarts_give_the_same_replies),
        cmocka_unit_test(counted_overwrites_cost_the_same_as_a_clients),
        cmocka_unit_test(a_replica_receives_the_whole_range),
        cmocka_unit_test(a_restart_without_persistence_reports_the_lost_keys),
        cmocka_unit_test(one_set_applies_all_its_settings_to_the_dataset),
        cmocka_unit_test(sessions_have_names_and_ttls_that_survive_a_restart),
        cmocka_unit_test(a_volatile_policy_evicts_untouched_sessions),
        cmocka_unit_test(deleting_a_large_set_blocks_unless_it_is_lazy),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
