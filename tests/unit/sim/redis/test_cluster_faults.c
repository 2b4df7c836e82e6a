/*
 * Runs an hour of random faults on a Redis Cluster of six nodes in three zones, with two
 * cluster-aware clients.
 *
 * The ledger must always add up, a world copied mid-run must behave identically, and two masters
 * may serve one slot only for as long as the minority side of a partition needs to notice. Once
 * everything has recovered, each slot has one master, and the clients' losses match the keys.
 *
 * Usage: test_cluster_faults COUNT [FIRST] runs COUNT seeds starting at FIRST.
 */
/* Tier: ci, exhaustive, slow, cost=10. */
#include "sim/net/slot.h"
#include "sim/redis/store_state.h"
#include "tests/unit/fixtures/splitmix.h"
#include "tests/unit/fixtures/plain_world.h"

#define SEEDS            4
#define HOUR_NS          (3600 * SECOND_NS)
#define MEAN_FAULT_GAP_S 30u
#define LOOK_MS          250u
#define NODES            6u
#define LINE_BYTES       160

static uint64_t first_seed = 1, seed_count = SEEDS;

static struct world *build(uint64_t seed, uint64_t *rng_state, uint64_t *timeout_ms)
{
    static const char *const persistence_choices[] = {"save=\"\" appendonly=yes", "save=\"\"",
                                                      "save=\"60 10\""};
    static const char *const coverage_choices[] = {"", "cluster-require-full-coverage=no"};
    static const uint64_t timeouts[] = {1000, 2000, 5000};
    const char *persistence = persistence_choices[draws_next(rng_state, 3)],
               *coverage = coverage_choices[draws_next(rng_state, 2)];
    char line[300];
    struct world *world = plain_open();
    *timeout_ms = timeouts[draws_next(rng_state, 3)];
    snprintf(line, sizeof line, "seed %llu", (unsigned long long)seed);
    plain_say(world, line);
    plain_say(world, "network latency=0.5ms");
    plain_say(world, "machine app-1 zone=a");
    for (unsigned i = 1; i <= NODES; i++) {
        snprintf(line, sizeof line, "machine redis-%u zone=%c", i, 'a' + (char)((i - 1) % 3));
        plain_say(world, line);
        snprintf(line, sizeof line,
                 "add store n%u on redis-%u cluster-enabled=yes cluster-node-timeout=%llu %s %s", i,
                 i, (unsigned long long)*timeout_ms, persistence, coverage);
        plain_say(world, line);
    }
    plain_run_ms(world, 100);
    plain_say(world, "cluster create n1,n2,n3 replicas=n5,n6,n4");
    plain_say(world, "add client orders on app-1 via=n1,n2,n3 op=set rate=5/s connections=5 "
                     "retry=1");
    plain_say(world, "add client batch on app-1 via=n4,n1 op=set rate=3/s connections=5");
    return world;
}

static void write_fault(char *line, uint64_t *rng_state)
{
    unsigned node = 1 + (unsigned)draws_next(rng_state, NODES),
             other = 1 + (unsigned)draws_next(rng_state, NODES);
    unsigned long long seconds = 1 + draws_next(rng_state, 30);
    switch (draws_next(rng_state, 14)) {
    case 0:
    case 1:
    case 2:
        snprintf(line, LINE_BYTES, "restart n%u after %llus", node, seconds);
        break;
    case 3:
    case 4:
        snprintf(line, LINE_BYTES, "pause n%u for %llus", node, seconds);
        break;
    case 5:
        snprintf(line, LINE_BYTES, "power-cut redis-%u", node);
        break;
    case 6:
    case 7:
        snprintf(line, LINE_BYTES, "power-on redis-%u", node);
        break;
    case 8:
        snprintf(line, LINE_BYTES, "cut redis-%u redis-%u", node, other);
        break;
    case 9:
        snprintf(line, LINE_BYTES, "cut zone=%c zone=%c", 'a' + (char)(seconds % 3),
                 'a' + (char)((seconds + 1) % 3));
        break;
    case 10:
    case 11:
        snprintf(line, LINE_BYTES, "heal all");
        break;
    case 12:
        snprintf(line, LINE_BYTES, "tell n%u CLUSTER FAILOVER", node);
        break;
    default:
        snprintf(line, LINE_BYTES, "start n%u", node);
        break;
    }
}

static void run_to(struct world *world, uint64_t until_ns)
{
    for (;;) {
        struct command command;
        struct error error;
        struct text ignored_output = {.at = (char[8]){0}, .bytes = 8};
        enum world_stop stop = world_run(world, until_ns, UINT64_MAX);
        if (stop == WORLD_TIME)
            return;
        assert_int_not_equal(stop, WORLD_FULL);
        if (stop == WORLD_DUE && world_due(world, &command))
            world_command(world, &command, &ignored_output, &error);
    }
}

/* --- Two masters for one slot ----------------------------------------------------------------- */

static bool serves_slot(const struct world *world, uint32_t id, uint32_t slot)
{
    uint32_t redirect_target;
    const struct component *node = component_at(world, id);
    return node->up && !node->paused && store_at(world, id)->loading == LOADING_NO &&
           cluster_check_slot(world, id, slot, false, false, &redirect_target) == RESP_OK;
}

/* Tracks how many milliseconds a slot has had two masters, sampling one slot in each third of
 * the range. */
static void track_split_brain(struct world *world, uint32_t *split_ms, uint32_t *longest_ms)
{
    for (unsigned third = 0; third < 3; third++) {
        unsigned count = 0;
        for (unsigned i = 1; i <= NODES; i++) {
            char name[8];
            snprintf(name, sizeof name, "n%u", i);
            count += serves_slot(world, component_find(world, name), third * 5461 + 100);
        }
        split_ms[third] = count > 1 ? split_ms[third] + LOOK_MS : 0;
        *longest_ms = split_ms[third] > *longest_ms ? split_ms[third] : *longest_ms;
    }
}

static uint32_t run_faults(struct world *world, uint64_t rng_state, uint64_t until_ns)
{
    uint32_t split_ms[3] = {0}, longest_ms = 0, samples = 0;
    while (world->now_ns < until_ns) {
        char line[LINE_BYTES];
        uint64_t next_ns =
            world->now_ns + (1 + draws_next(&rng_state, 2 * MEAN_FAULT_GAP_S)) * SECOND_NS;
        while (world->now_ns < next_ns) {
            run_to(world, world->now_ns + LOOK_MS * MS_NS);
            track_split_brain(world, split_ms, &longest_ms);
            if (++samples % 256 == 0)
                plain_check(world);
        }
        write_fault(line, &rng_state);
        plain_try(world, line);
    }
    return longest_ms;
}

/* --- Final checks ----------------------------------------------------------------------------- */

static void heal(struct world *world)
{
    char line[LINE_BYTES];
    plain_try(world, "heal all");
    for (unsigned round = 0; round < 2; round++) {
        for (unsigned i = 1; i <= NODES; i++) {
            static const char *const lines[] = {"power-on redis-%u", "resume n%u", "start n%u"};
            for (size_t l = 0; l < sizeof lines / sizeof lines[0]; l++) {
                snprintf(line, sizeof line, lines[l], i);
                plain_try(world, line);
            }
        }
        run_to(world, world->now_ns + 90 * SECOND_NS);
    }
    plain_say(world, "set orders rate=0/s");
    plain_say(world, "set batch rate=0/s");
    run_to(world, world->now_ns + 90 * SECOND_NS);
}

static int64_t sum_over_clients(struct world *world, const char *metric)
{
    static const char *const clients[] = {"orders", "batch"};
    int64_t sum = 0;
    for (unsigned i = 0; i < 2; i++) {
        char name[64];
        snprintf(name, sizeof name, "%s.%s", clients[i], metric);
        sum += plain_metric(world, name);
    }
    return sum;
}

static void assert_settled(struct world *world, unsigned long long seed)
{
    int64_t keys = 0, masters = 0;
    for (unsigned i = 1; i <= NODES; i++) {
        char name[32];
        snprintf(name, sizeof name, "n%u.cluster_state", i);
        if (plain_metric(world, name) != 1)
            fail_msg("seed %llu: n%u does not answer", seed, i);
        snprintf(name, sizeof name, "n%u", i);
        const struct store *redis = store_at(world, component_find(world, name));
        masters += redis->repl.master == 0;
        keys += redis->repl.master == 0 ? (int64_t)redis->keys.keys : 0;
    }
    int64_t expected_keys = sum_over_clients(world, "acked") -
                            sum_over_clients(world, "acked_lost") +
                            sum_over_clients(world, "unacked_kept");
    if (masters != 3 || keys != expected_keys)
        fail_msg("seed %llu: %lld masters have %lld keys, the ledger says %lld", seed,
                 (long long)masters, (long long)keys, (long long)expected_keys);
}

static void the_ledger_adds_up_after_an_hour_of_faults(void **)
{
    for (uint64_t seed = first_seed; seed < first_seed + seed_count; seed++) {
        uint64_t rng_state = seed * 0x2545F4914F6CDD1Dull, timeout_ms;
        struct world *world = build(seed, &rng_state, &timeout_ms), *copy = plain_open();
        uint32_t split_brain_ms = run_faults(world, rng_state, HOUR_NS - 300 * SECOND_NS);
        world_copy(copy, world);
        run_faults(world, rng_state + 1, HOUR_NS);
        run_faults(copy, rng_state + 1, HOUR_NS);
        if (trace_digest(world) != trace_digest(copy))
            fail_msg("seed %llu: another run", (unsigned long long)seed);
        if (split_brain_ms > timeout_ms + 1000)
            fail_msg("seed %llu: two masters for %u ms with a timeout of %llu",
                     (unsigned long long)seed, split_brain_ms, (unsigned long long)timeout_ms);
        heal(world);
        plain_check(world);
        assert_settled(world, seed);
        plain_close(world);
        plain_close(copy);
    }
}

int main(int count, char **words)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_ledger_adds_up_after_an_hour_of_faults)};
    if (count > 1)
        seed_count = strtoull(words[1], NULL, 10);
    if (count > 2)
        first_seed = strtoull(words[2], NULL, 10);
    return cmocka_run_group_tests(tests, NULL, NULL);
}
