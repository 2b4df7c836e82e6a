/*
 * Reproduces redis.slowdisk.write2, in which a program writes 60 bytes 100 times a second and calls
 * fsync every second for 30 s. During an fsync, write(2) blocks once, for one of the fsync's four
 * disk writes. It never blocks if only the flush of the disk's cache is slow.
 */
#include "tests/unit/fixtures/machine_fixture.h"

enum { WRITE_READY = 1, SYNCED };

struct probe {
    uint32_t component, file;
    uint64_t fsyncs, blocked, longest_ns;
    uint64_t blocked_since_ns; /* 0 if not blocked. */
    uint64_t next_sync_ns;
    bool is_syncing;
};

static struct probe probe;

static void on_disk_completion(struct fixture *context, const struct answer *completion)
{
    if (completion->what == SYNCED) {
        probe.is_syncing = false;
        probe.fsyncs++;
        return;
    }
    const uint64_t waited_ns = context->world->now_ns - probe.blocked_since_ns;
    probe.longest_ns = waited_ns > probe.longest_ns ? waited_ns : probe.longest_ns;
    probe.blocked_since_ns = 0;
    append(probe.file, 60);
}

static void probe_write(void)
{
    if (probe.blocked_since_ns != 0)
        return;
    if (!file_write_waits(fixture.world, probe.component, probe.file, WRITE_READY)) {
        append(probe.file, 60);
        return;
    }
    probe.blocked++;
    probe.blocked_since_ns = fixture.world->now_ns;
}

static void probe_run(const char *fsync, const char *flush)
{
    fixture_open(fsync, flush, NULL);
    const uint32_t component = tenant("probe");
    probe = (struct probe){
        .component = component, .file = file_of(component, "log", 60), .next_sync_ns = SECOND_NS};
    fixture.then = on_disk_completion;
    for (uint64_t tick = 1; tick <= 3000; tick++) {
        run_until(tick * 10 * MS_NS);
        probe_write();
        if (fixture.world->now_ns >= probe.next_sync_ns && !probe.is_syncing) {
            probe.is_syncing = true;
            probe.next_sync_ns = fixture.world->now_ns + SECOND_NS;
            file_fsync(fixture.world, component, probe.file, SYNCED, 0);
        }
    }
    fixture.then = NULL;
}

static void assert_blocks_once_per_fsync(uint64_t min, uint64_t max, uint64_t write_ns)
{
    assert_in_range(probe.fsyncs, min, max);
    assert_in_range(probe.blocked, probe.fsyncs, probe.fsyncs + 1);
    assert_in_range(probe.longest_ns, write_ns - 20 * MS_NS, write_ns + 20 * MS_NS);
}

static void a_write_waits_once_for_each_fsync(void **state)
{
    (void)state;
    probe_run("fsync=200ms", NULL);
    assert_blocks_once_per_fsync(29, 30, 50 * MS_NS);
    fixture_close(state);
    probe_run("fsync=760ms", NULL);
    assert_blocks_once_per_fsync(29, 30, 190 * MS_NS);
    fixture_close(state);
    probe_run("fsync=2s", NULL);
    assert_blocks_once_per_fsync(14, 15, 500 * MS_NS);
    fixture_close(state);
    probe_run("fsync=4s", NULL);
    assert_blocks_once_per_fsync(7, 8, 1000 * MS_NS);
}

static void a_slow_flush_blocks_no_write(void **)
{
    probe_run("fsync=1500ms", "flush=100%");
    assert_in_range(probe.fsyncs, 14, 19);
    assert_int_equal(probe.blocked, 0);
}

int main(void)
{
    /* "redis.slowdisk.write2" */
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_teardown(a_write_waits_once_for_each_fsync, fixture_close),
        cmocka_unit_test_teardown(a_slow_flush_blocks_no_write, fixture_close),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
