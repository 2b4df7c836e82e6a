/*
 * Tests exporting the simulated files in Redis's real formats. They must have the simulated
 * lengths, and be torn or corrupt in the same places. tests/serve/files makes redis-server read
 * them.
 */
#include "tests/unit/fixtures/store_fixture.h"

#include "sim/redis/real_files.h"

struct written {
    char bytes[1 << 20];
    size_t count;
};

static void collect_file_bytes(void *user, const char *bytes, size_t count)
{
    struct written *written = user;
    assert_true(written->count + count <= sizeof written->bytes);
    memcpy(written->bytes + written->count, bytes, count);
    written->count += count;
}

static void *packed(const struct world *world)
{
    void *bytes = malloc(region_used(&world->region));
    assert_non_null(bytes);
    region_pack(bytes, &world->region);
    return bytes;
}

/* Returns the bytes of a file, and checks that exporting it leaves the world unchanged. */
static const struct written *file_of(struct world *world, const char *name)
{
    static struct written written;
    uint32_t file = file_find(world, component_find(world, "cache"), name);
    void *before = packed(world);
    written.count = 0;
    assert_int_not_equal(file, 0);
    assert_true(real_file_write(world, file, 1700000000000, collect_file_bytes, &written));
    void *after = packed(world);
    assert_memory_equal(before, after, region_used(&world->region));
    free(before);
    free(after);
    return &written;
}

static void assert_simulated_length(struct world *world, const char *name)
{
    assert_int_equal((int64_t)file_of(world, name)->count, file_length(world, name));
}

static bool has(const struct written *written, const char *words)
{
    return memmem(written->bytes, written->count, words, strlen(words)) != NULL;
}

/* Writes values of each type in both encodings. */
static void fill(struct world *world)
{
    static const char *const said[] = {"SET number -70000",
                                       "SET word tea",
                                       "SET short 7 EX 100",
                                       "APPEND word cup",
                                       "SET count 17",
                                       "APPEND count 0",
                                       "HSET h a 1 b 4095 c x",
                                       "ZADD z 1.5 a 3 b -70000 c",
                                       "SADD numbers 1 2 3",
                                       "SADD words a 17 b",
                                       "RPUSH l 1 -2 300 70000 9000000000 x"};
    char words[200];
    for (unsigned i = 0; i < sizeof said / sizeof said[0]; i++)
        ask(world, said[i]);
    for (unsigned i = 0; i < 600; i++) {
        snprintf(words, sizeof words, "HSET hash f%u %u", i, i * 1000);
        ask(world, words);
        snprintf(words, sizeof words, "ZADD scores %u.25 m%u", i, i);
        ask(world, words);
        snprintf(words, sizeof words, "RPUSH list element-%u-%0100u", i, i);
        ask(world, words);
    }
}

static void files_are_as_long_as_the_simulated_ones(void **unused)
{
    (void)unused;
    struct world *world = store_world("save=\"\" appendonly=yes");
    write_some(world, "orders", "100", 500, "op=set value=60B");
    fill(world);
    run_more_ms(world, 1100);
    assert_simulated_length(world, "appendonly.aof.1.incr.aof");
    answers(world, "SAVE", "OK");
    answers(world, "BGREWRITEAOF", "Background append only file rewriting started");
    run_more_ms(world, 1000);
    assert_simulated_length(world, "dump.rdb");
    assert_simulated_length(world, "appendonly.aof.2.base.rdb");
    plain_say(world, "set cache aof-use-rdb-preamble=no");
    answers(world, "BGREWRITEAOF", "Background append only file rewriting started");
    run_more_ms(world, 1000);
    assert_simulated_length(world, "appendonly.aof.3.base.aof");
    const struct written *manifest = file_of(world, "appendonly.aof.manifest");
    assert_int_equal(manifest->count, 88);
    assert_memory_equal(manifest->bytes,
                        "file appendonly.aof.3.base.aof seq 3 type b\n"
                        "file appendonly.aof.3.incr.aof seq 3 type i\n",
                        88);
    plain_check(world);
    plain_close(world);
}

/* A client's value identifies its write, which shows that a snapshot has the values from the
 * time it was taken. */
static void a_snapshot_has_the_values_from_when_it_was_taken(void **unused)
{
    (void)unused;
    struct world *world = store_world("save=\"\"");
    write_some(world, "early", "1", 20, "op=set value=60B");
    answers(world, "SAVE", "OK");
    run_more_ms(world, 200);
    write_some(world, "late", "1", 20, "op=set value=60B");
    const struct written *dump = file_of(world, "dump.rdb");
    assert_memory_equal(dump->bytes, "REDIS0010", 9);
    assert_true(has(dump, "k:0"));
    assert_true(has(dump, "write 20 "));
    assert_non_null(strstr(ask(world, "GET k:0"), "write 40 "));
    plain_close(world);
}

static void torn_and_damaged_files_are_exported_that_way(void **unused)
{
    (void)unused;
    static struct written whole;
    struct world *world = store_world("save=\"\" appendonly=yes");
    const char *name = "appendonly.aof.1.incr.aof";
    write_some(world, "orders", "100", 100, "op=set value=60B");
    plain_say(world, "kill cache");
    whole = *file_of(world, name);
    plain_say(world, "truncate-file cache aof 5000");
    plain_say(world, "flip-file cache aof 333");
    plain_say(world, "zero-file cache aof 700 3");
    plain_say(world, "zero-file cache aof 5000 10");
    const struct written *left = file_of(world, name);
    assert_int_equal(left->count, 5010);
    whole.bytes[333] = (char)~whole.bytes[333];
    memset(whole.bytes + 700, 0, 3);
    memset(whole.bytes + 5000, 0, 10);
    assert_memory_equal(left->bytes, whole.bytes, 5010);
    plain_close(world);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(files_are_as_long_as_the_simulated_ones),
        cmocka_unit_test(a_snapshot_has_the_values_from_when_it_was_taken),
        cmocka_unit_test(torn_and_damaged_files_are_exported_that_way),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
