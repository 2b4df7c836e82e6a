/*
 * Properties over random worlds: machines, stores, servers, clients, links, parameters, faults, all
 * drawn.
 *
 * Whatever happens: every request ends once, the totals agree with the full sums, the same script
 * gives the same run, and a copy that was made on the way goes the same way. After all faults are
 * repaired, the ledger agrees with the keys in Redis, and no dead process has left anything behind.
 *
 * test_random_worlds [COUNT [FIRST]]: so many seeds, from the first on.
 */
/* Tier: first, ledger. */
#include "tests/unit/fixtures/leak_checks.h"
#include "tests/unit/fixtures/plain_world.h"
#include "tests/unit/fixtures/random_script.h"
#include "tests/unit/fixtures/write_audit.h"

#include "sim/redis/store_state.h"

#define SEEDS        3
#define SEEDS_SUMMED 40 /* so many are about something of everything: their sums are asserted */
#define SHARED_KEYS  50 /* The scripts' own commands change the keys below this number. */

static uint64_t first_seed = 200, seed_count = SEEDS;

/* --- running it -------------------------------------------------------------------------- */

/* Runs to a time, with full sums every so many events. */
static void run_checked(struct world *world, uint64_t until_ns)
{
    for (;;) {
        struct command command;
        struct error error;
        struct text none = {.at = (char[8]){0}, .bytes = 8};
        enum world_stop stop = world_run(world, until_ns, 4999);
        plain_check(world);
        assert_dead_processes_hold_nothing(world);
        if (stop == WORLD_TIME)
            return;
        assert_int_not_equal(stop, WORLD_FULL);
        if (stop == WORLD_DUE && world_due(world, &command))
            assert_true(world_command(world, &command, &none, &error));
    }
}

static void act(struct world *world, const struct script *s, unsigned i)
{
    run_checked(world, s->action[i].time_ns);
    uint64_t digest = trace_digest(world);
    struct error error = plain_try(world, s->action[i].line);
    if (error.id != ERROR_NONE && trace_digest(world) != digest)
        fail_msg("%s: failed and changed the world", s->action[i].line);
    plain_check(world);
}

static void play(struct world *world, const struct script *s, unsigned from, unsigned to)
{
    for (unsigned i = from; i < to; i++)
        act(world, s, i);
    if (to == s->actions)
        run_checked(world, s->end_ns);
}

static void build(struct world *world, const struct script *s)
{
    for (unsigned i = 0; i < s->built; i++)
        plain_say(world, s->build[i]);
}

/* --- comparing --------------------------------------------------------------------------- */

static void assert_same(struct world *a, struct world *b, uint64_t seed)
{
    if (trace_digest(a) != trace_digest(b) || a->records != b->records || a->events != b->events)
        fail_msg("seed %llu: another run", (unsigned long long)seed);
    for (uint32_t id = component_next(a, 0, KIND_NONE); id != 0;
         id = component_next(a, id, KIND_NONE))
        for (unsigned m = 0; m < kind_metric_count(component_kind(a, id)); m++) {
            struct value one, other;
            bool known = metric_read(a, id, m, &one);
            if (known != metric_read(b, id, m, &other) || (known && one.number != other.number))
                fail_msg("seed %llu: another %s.%s", (unsigned long long)seed,
                         component_at(a, id)->name, component_kind(a, id)->metrics[m].name);
        }
}

/* What the middle of the simulation did at all: a property over idle worlds would say nothing. */
struct sums {
    int64_t acked, refused, timed_out, retries, lost, responses, errors, accepted, balanced;
    int64_t failovers, synced;
    int64_t deliveries, missed, seen;
    int64_t killed, forks, evicted, rejected, expired;
};

static void add_sums(struct world *world, struct sums *sums)
{
    const struct {
        enum kind_id kind;
        const char *metric;
        int64_t *to;
    } rows[] = {{KIND_CLIENT, "acked", &sums->acked},
                {KIND_CLIENT, "refused", &sums->refused},
                {KIND_CLIENT, "timed_out", &sums->timed_out},
                {KIND_CLIENT, "retries", &sums->retries},
                {KIND_CLIENT, "acked_lost", &sums->lost},
                {KIND_SERVER, "responses", &sums->responses},
                {KIND_SERVER, "errors", &sums->errors},
                {KIND_SERVER, "accepted", &sums->accepted},
                {KIND_CLIENT, "deliveries", &sums->deliveries},
                {KIND_CLIENT, "missed", &sums->missed},
                {KIND_CLIENT, "updates_seen", &sums->seen},
                {KIND_BALANCER, "requests", &sums->balanced},
                {KIND_SENTINEL, "failovers", &sums->failovers},
                {KIND_MACHINE, "oom_kills", &sums->killed},
                {KIND_STORE, "total_forks", &sums->forks},
                {KIND_STORE, "evicted_keys", &sums->evicted},
                {KIND_STORE, "rejected_connections", &sums->rejected},
                {KIND_STORE, "expired_keys", &sums->expired},
                {KIND_STORE, "sync_full", &sums->synced}};
    for (unsigned i = 0; i < sizeof rows / sizeof rows[0]; i++)
        for (uint32_t id = component_next(world, 0, rows[i].kind); id != 0;
             id = component_next(world, id, rows[i].kind)) {
            struct value value;
            int metric = metric_find(component_kind(world, id), rows[i].metric);
            if (metric_read(world, id, (unsigned)metric, &value))
                *rows[i].to += value.number;
        }
}

static void recover(struct world *world)
{
    repair_all_faults(world);
    for (uint32_t id = 0; (id = component_next(world, id, KIND_CLIENT)) != 0;)
        component_signal(world, id, SIGNAL_KILL);
    run_more_ms(world, 10000); /* Timed faults end, and Redis loads its files. */
}

/* Only a key that has a single write shows whether that write survived. Clients switch between
 * unrelated servers here, so the ledger chooses where to look; test_failover_random checks that
 * choice. */
static void audit_against_keys(struct world *world, struct write_audit *audit)
{
    for (uint64_t number = 1; number <= world->writes; number++) {
        struct audited_write *write = audit_get(audit, number);
        struct ledger_life life;
        if (write->key != number && write->key <= world->writes)
            audit_get(audit, write->key)->is_undecided = true;
        if (!write->is_acked)
            continue;
        assert_true(ledger_of(world, number, &life));
        if (write->key != number || write->key < SHARED_KEYS || !write->is_applied ||
            !component_at(world, life.service)->up ||
            metric_by_name(world, life.service, "loading") != 0) {
            write->is_undecided = true;
            continue;
        }
        const struct key_row *row =
            key_row(world, &store_at(world, life.service)->keys, (uint32_t)write->key);
        write->is_present = row != NULL && row->holds != 0;
    }
    audit_finish(audit, world);
}

static void every_random_world_adds_up_and_repeats(void **unused)
{
    (void)unused;
    static struct script script;
    struct sums sums = {0};
    for (uint64_t seed = first_seed; seed < first_seed + seed_count; seed++) {
        if (seed_count != SEEDS)
            print_message("seed %llu\n", (unsigned long long)seed);
        write_script(&script, seed);
        struct world *world = plain_open(), *again = plain_open(), *copy = plain_open();
        unsigned middle = script.actions / 2;
        struct write_audit *audit = audit_start(world);
        build(world, &script);
        play(world, &script, 0, middle);
        world_copy(copy, world);
        play(world, &script, middle, script.actions);
        play(copy, &script, middle, script.actions);
        assert_same(world, copy, seed);
        build(again, &script);
        play(again, &script, 0, script.actions);
        assert_same(world, again, seed);
        add_sums(world, &sums);
        recover(world);
        audit_against_keys(world, audit);
        assert_nothing_leaks(world);
        plain_close(world);
        plain_close(again);
        plain_close(copy);
    }
    print_message("acked %lld refused %lld timed out %lld retries %lld lost %lld\n",
                  (long long)sums.acked, (long long)sums.refused, (long long)sums.timed_out,
                  (long long)sums.retries, (long long)sums.lost);
    print_message("failovers %lld full syncs %lld answers %lld balanced %lld\n",
                  (long long)sums.failovers, (long long)sums.synced, (long long)sums.responses,
                  (long long)sums.balanced);
    print_message("deliveries %lld missed %lld seen %lld errors %lld\n", (long long)sums.deliveries,
                  (long long)sums.missed, (long long)sums.seen, (long long)sums.errors);
    print_message("OOM kills %lld forks %lld evicted %lld rejected %lld expired %lld\n",
                  (long long)sums.killed, (long long)sums.forks, (long long)sums.evicted,
                  (long long)sums.rejected, (long long)sums.expired);
    if (seed_count < SEEDS_SUMMED)
        return;
    assert_true(sums.acked > 10000 && sums.refused > 1000 && sums.timed_out > 1000);
    assert_true(sums.retries > 1000 && sums.lost > 100);
    assert_true(sums.balanced > 1000);
    assert_true(sums.killed > 10 && sums.forks > 20);
    assert_true(sums.evicted > 1000 && sums.rejected > 10);
    assert_true(sums.failovers > 2 && sums.synced > 5);
    assert_true(sums.responses > 2000 && sums.errors > 100 && sums.accepted > 1000);
    assert_true(sums.deliveries > 200 && sums.missed > 200 && sums.seen > 5);
}

int main(int argc, char **argv)
{
    if (argc > 1)
        seed_count = strtoull(argv[1], NULL, 10);
    if (argc > 2)
        first_seed = strtoull(argv[2], NULL, 10);
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(every_random_world_adds_up_and_repeats),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
