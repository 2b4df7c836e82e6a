/*
 * Tests exporting the simulated files in Redis's real formats. They must have the simulated
 * lengths, and be torn or corrupt in the same places. tests/tools/serve/files makes redis-server
 * read them.
 */
/* Tier: first, persistence. */
#include "tests/unit/fixtures/store_fixture.h"

#include "sim/redis/real_files.h"

struct exported_file {
    char bytes[1 << 20];
    size_t count;
};

static void collect_file_bytes(void *user, const char *bytes, size_t count)
{
    struct exported_file *exported_file = user;
    assert_true(exported_file->count + count <= sizeof exported_file->bytes);
    memcpy(exported_file->bytes + exported_file->count, bytes, count);
    exported_file->count += count;
}

static void *pack_world(const struct world *world)
{
    void *bytes = malloc(region_used(&world->region));
    assert_non_null(bytes);
    region_pack(bytes, &world->region);
    return bytes;
}

/* Returns the bytes of a file, and checks that exporting it leaves the world unchanged. */
static const struct exported_file *export_file(struct world *world, const char *name)
{
    static struct exported_file exported_file;
    uint32_t file = file_find(world, component_find(world, "cache"), name);
    void *before = pack_world(world);
    exported_file.count = 0;
    assert_int_not_equal(file, 0);
    assert_true(real_file_write(world, file, 1700000000000, collect_file_bytes, &exported_file));
    void *after = pack_world(world);
    assert_memory_equal(before, after, region_used(&world->region));
    free(before);
    free(after);
    return &exported_file;
}

static void assert_simulated_length(struct world *world, const char *name)
{
    assert_int_equal((int64_t)export_file(world, name)->count, file_length(world, name));
}

static bool file_contains(const struct exported_file *exported_file, const char *text)
{
    return memmem(exported_file->bytes, exported_file->count, text, strlen(text)) != NULL;
}

/* Writes values of each type in both encodings. */
static void fill(struct world *world)
{
    static const char *const commands[] = {"SET number -70000",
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
    char command[200];
    for (unsigned i = 0; i < sizeof commands / sizeof commands[0]; i++)
        ask(world, commands[i]);
    for (unsigned i = 0; i < 600; i++) {
        snprintf(command, sizeof command, "HSET hash f%u %u", i, i * 1000);
        ask(world, command);
        snprintf(command, sizeof command, "ZADD scores %u.25 m%u", i, i);
        ask(world, command);
        snprintf(command, sizeof command, "RPUSH list element-%u-%0100u", i, i);
        ask(world, command);
    }
}

static void files_are_as_long_as_the_simulated_ones(void **)
{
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
    const struct exported_file *manifest = export_file(world, "appendonly.aof.manifest");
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
static void a_snapshot_has_the_values_from_when_it_was_taken(void **)
{
    struct world *world = store_world("save=\"\"");
    write_some(world, "early", "1", 20, "op=set value=60B");
    answers(world, "SAVE", "OK");
    run_more_ms(world, 200);
    write_some(world, "late", "1", 20, "op=set value=60B");
    const struct exported_file *dump = export_file(world, "dump.rdb");
    assert_memory_equal(dump->bytes, "REDIS0010", 9);
    assert_true(file_contains(dump, "k:0"));
    assert_true(file_contains(dump, "write 20 "));
    assert_non_null(strstr(ask(world, "GET k:0"), "write 40 "));
    plain_close(world);
}

static void exported_files_keep_their_truncation_and_corruption(void **)
{
    static struct exported_file original;
    struct world *world = store_world("save=\"\" appendonly=yes");
    const char *name = "appendonly.aof.1.incr.aof";
    write_some(world, "orders", "100", 100, "op=set value=60B");
    plain_say(world, "kill cache");
    original = *export_file(world, name);
    plain_say(world, "truncate-file cache aof 5000");
    plain_say(world, "flip-file cache aof 333");
    plain_say(world, "zero-file cache aof 700 3");
    plain_say(world, "zero-file cache aof 5000 10");
    const struct exported_file *damaged = export_file(world, name);
    assert_int_equal(damaged->count, 5010);
    original.bytes[333] = (char)~original.bytes[333];
    memset(original.bytes + 700, 0, 3);
    memset(original.bytes + 5000, 0, 10);
    assert_memory_equal(damaged->bytes, original.bytes, 5010);
    plain_close(world);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(files_are_as_long_as_the_simulated_ones),
        cmocka_unit_test(a_snapshot_has_the_values_from_when_it_was_taken),
        cmocka_unit_test(exported_files_keep_their_truncation_and_corruption),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
