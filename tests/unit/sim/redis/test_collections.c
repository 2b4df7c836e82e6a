/*
 * Tests hashes and sets: the underlying table against a plain array, their sizes against
 * redis-server 7.0.15, and their persistence and replication. The exact replies are in
 * tests/sim/redis_replies.
 */
#include "tests/unit/fixtures/dice.h"
#include "tests/unit/fixtures/store_fixture.h"

#include "sim/redis/object/dict.h"

/* --- The hash table --------------------------------------------------------------------------- */

#define MAX_MEMBERS 3000u

/* The reference model, with every possible member and its value. */
struct model {
    struct region *region;
    struct dict dict;
    bool is_present[MAX_MEMBERS];
    uint64_t values[MAX_MEMBERS];
    uint32_t order[MAX_MEMBERS]; /* The present members, in insertion order. */
    uint32_t count;
};

static struct string member_name(uint32_t i, char name[16])
{
    snprintf(name, 16, "word-%u", i);
    return string_of(name);
}

static void model_put(struct model *model, uint32_t i, uint64_t value)
{
    char name[16];
    bool was_created;
    struct dict_entry *row =
        dict_put(model->region, &model->dict, member_name(i, name), &was_created);
    assert_non_null(row);
    assert_int_equal(was_created, !model->is_present[i]);
    assert_true(was_created || row->value == model->values[i]);
    row->value = model->values[i] = value;
    if (was_created)
        model->order[model->count++] = i;
    model->is_present[i] = true;
}

static void model_remove(struct model *model, uint32_t i)
{
    char name[16];
    struct dict_entry *row = dict_find(model->region, &model->dict, member_name(i, name));
    assert_int_equal(row != NULL, model->is_present[i]);
    if (row == NULL)
        return;
    assert_true(row->value == model->values[i]);
    dict_remove(model->region, &model->dict, row);
    model->is_present[i] = false;
    uint32_t at = 0;
    while (model->order[at] != i)
        at++;
    memmove(model->order + at, model->order + at + 1, (--model->count - at) * sizeof(uint32_t));
}

static void model_check(const struct model *model)
{
    char name[16];
    assert_int_equal(model->dict.rows.count, model->count);
    for (uint32_t i = 0; i < model->count; i++) {
        uint32_t index = model->dict.ordered != 0 ? i : UINT32_MAX;
        struct string member = member_name(model->order[i], name);
        const struct dict_entry *row = dict_find(model->region, &model->dict, member);
        assert_non_null(row);
        assert_true(index == UINT32_MAX || row == dict_at(model->region, &model->dict, index));
    }
}

/* Alternately fills and empties the table, so that it grows and shrinks. */
static void model_run(struct region *region, uint64_t seed, uint32_t member_count, bool ordered)
{
    static struct model model;
    struct dice rng = {seed};
    uint64_t live = region->arena_live;
    memset(&model, 0, sizeof model);
    model.region = region;
    model.dict.ordered = ordered;
    for (uint32_t step = 0; step < 8 * member_count; step++) {
        uint32_t i = draw(&rng, member_count);
        if (draw(&rng, 8) < (step / member_count % 2 == 0 ? 7u : 1u))
            model_put(&model, i, step);
        else
            model_remove(&model, i);
        if (step % member_count == member_count / 2)
            model_check(&model);
    }
    model_check(&model);
    assert_true(dict_rehash_all(region, &model.dict));
    model_check(&model);
    dict_clear(region, &model.dict);
    assert_true(region->arena_live == live); /* All memory was freed. */
}

static void the_hash_table_matches_the_reference_model(void **)
{
    struct world *world = plain_open();
    for (uint64_t seed = 1; seed <= 4; seed++) {
        model_run(&world->region, seed, MAX_MEMBERS, false);
        model_run(&world->region, seed, 200, true);
    }
    plain_close(world);
}

/* --- HSCAN -------------------------------------------------------------------------------------
 */

/* Records the fields of an HSCAN reply and returns its cursor. */
static uint32_t record_scanned_fields(const char *reply, bool seen[MAX_MEMBERS])
{
    unsigned cursor = 0;
    assert_int_equal(sscanf(reply, "1) \"%u\"", &cursor), 1);
    for (const char *at = reply; (at = strstr(at, "\"f")) != NULL; at++)
        seen[strtoul(at + 2, NULL, 10)] = true;
    return cursor;
}

/* Fields 0 to 599 stay, while others are added and removed between the steps. */
static void a_scan_misses_no_field_that_stays(void **)
{
    struct world *world = store_world("save=\"\" appendonly=no");
    struct dice rng = {7};
    char command[200];
    bool seen[MAX_MEMBERS] = {false};
    uint32_t cursor = 0, steps = 0;
    for (uint32_t i = 0; i < 900; i++) {
        snprintf(command, sizeof command, "HSET h f%u %u", i * 7 % 900, i);
        ask(world, command);
    }
    do {
        snprintf(command, sizeof command, "HSCAN h %u COUNT 25", cursor);
        cursor = record_scanned_fields(ask(world, command), seen);
        for (uint32_t i = 0; i < 12; i++) {
            uint32_t field = 600 + draw(&rng, 600);
            bool is_added = draw(&rng, 3) == 0;
            snprintf(command, sizeof command, is_added ? "HSET h f%u 1" : "HDEL h f%u", field);
            ask(world, command);
        }
    } while (cursor != 0 && ++steps < 100);
    assert_true(steps > 20 && steps < 100);
    for (uint32_t i = 0; i < 600; i++)
        assert_true(seen[i]);
    plain_close(world);
}

/* --- Sizes ------------------------------------------------------------------------------------ */

#define TEN  "xxxxxxxxxx"
#define LONG TEN TEN TEN TEN TEN TEN TEN TEN TEN TEN

struct measured {
    const char *command;
    uint32_t count, first;
    const char *member, *value; /* # is replaced by the member's number. */
    int64_t usage;              /* MEMORY USAGE ... SAMPLES 0 */
    int64_t used, rdb, aof;     /* Growth of used_memory, dump.rdb and a rewritten AOF. */
};

/* Measured on redis-server 7.0.15 with rdbcompression=no and aof-use-rdb-preamble=no. */
static const struct measured rows[] = {
    {"HSET", 10, 0, "f#", "value-#", 208, 216, 144, 235},
    {"HSET", 512, 1, "f#", "value-#", 10288, 10296, 8502, 12792},
    {"HSET", 513, 1, "f#", "value-#", 32920, 37040, 7486, 12841},
    {"HSET", 1000, 0, "f#", "value-#", 56296, 64312, 14787, 25195},
    {"HSET", 20, 100000, "#", "-#70000000", 368, 376, 314, 705},
    {"HSET", 3, 0, "f#", LONG, 568, 608, 321, 372},
    {"SADD", 10, 0, "value-#", "", 696, 792, 86, 154},
    {"SADD", 1000, 0, "value-#", "", 48296, 56312, 9897, 15274},
    {"SADD", 512, 1, "#", "", 1328, 1336, 1039, 4692},
    {"SADD", 100, 100000, "#", "", 496, 504, 415, 1248},
    {"SADD", 100, 1, "-#00000000000", "", 944, 952, 815, 2140},
    {"SADD", 513, 1, "#", "", 24712, 28832, 1419, 4724},
    {"SADD", 3, 0, "f#" LONG, "", 544, 584, 318, 353}};

static void append_numbered(struct text *text, const char *pattern, uint32_t number)
{
    for (; *pattern != '\0'; pattern++)
        if (*pattern == '#')
            text_add_u64(text, number);
        else
            text_add_char(text, *pattern);
    text_add_char(text, ' ');
}

static void fill(struct world *world, const struct measured *row)
{
    char command[400];
    struct text text = TEXT(command);
    for (uint32_t i = row->first; i < row->first + row->count; i++) {
        text_clear(&text);
        text_add(&text, row->command);
        text_add(&text, " abc ");
        append_numbered(&text, row->member, i);
        append_numbered(&text, row->value, i);
        answers(world, command, "(integer) 1");
    }
}

static int64_t snapshot_bytes(struct world *world)
{
    answers(world, "SAVE", "OK");
    run_more_ms(world, 200);
    return file_length(world, "dump.rdb");
}

static int64_t rewritten_bytes(struct world *world)
{
    answers(world, "BGREWRITEAOF", "Background append only file rewriting started");
    run_more_ms(world, 400);
    return plain_metric(world, "cache.aof_base_size");
}

static void collections_have_the_same_sizes_as_in_redis(void **)
{
    struct world *world = store_world("save=\"\" appendonly=yes aof-use-rdb-preamble=no");
    run_more_ms(world, 1000);
    answers(world, "SET warm 1", "OK");
    int64_t rdb = snapshot_bytes(world), aof = rewritten_bytes(world);
    for (unsigned i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        char usage[40];
        int64_t before = plain_metric(world, "cache.used_memory");
        fill(world, &rows[i]);
        run_more_ms(world, 1100); /* Let the AOF buffer be written. */
        assert_int_equal(plain_metric(world, "cache.used_memory") - before, rows[i].used);
        snprintf(usage, sizeof usage, "(integer) %lld", (long long)rows[i].usage);
        answers(world, "MEMORY USAGE abc SAMPLES 0", usage);
        assert_int_equal(snapshot_bytes(world) - rdb, rows[i].rdb);
        assert_int_equal(rewritten_bytes(world) - aof, rows[i].aof);
        answers(world, "DEL abc", "(integer) 1");
    }
    plain_check(world);
    plain_close(world);
}

/* --- Persistence and replication -------------------------------------------------------------- */

static void collections_are_persisted_and_replicated(void **)
{
    static const char *const queries[] = {"HGETALL h", "SMEMBERS s", "SMEMBERS drawn", "SMEMBERS i",
                                          "SCARD moved"};
    static const char *const writes[] = {"HSET h a 1 b 2 c 3",
                                         "HINCRBYFLOAT h a 0.5",
                                         "HDEL h b",
                                         "HSET h b 4",
                                         "SADD s x y z",
                                         "SREM s y",
                                         "SADD drawn 1 2 3 4 5 6 7 8 9",
                                         "SPOP drawn",
                                         "SPOP drawn 3",
                                         "SADD i 5 4 3",
                                         "SMOVE i moved 4",
                                         "SUNIONSTORE i i s",
                                         "SADD gone 1",
                                         "SPOP gone",
                                         "SADD gone 1 2",
                                         "SPOP gone 2"};
    char before[5][400];
    struct world *world =
        store_world("save=\"\" appendonly=yes appendfsync=always repl-diskless-sync-delay=0");
    plain_say(world, "machine redis-2");
    plain_say(world, "add store copy on redis-2 replicaof=cache save=\"\"");
    run_more_ms(world, 3000);
    for (unsigned i = 0; i < sizeof writes / sizeof writes[0]; i++)
        ask(world, writes[i]);
    answers(world, "SCARD drawn", "(integer) 5");
    answers(world, "EXISTS gone", "(integer) 0");
    run_more_ms(world, 1000);
    for (unsigned i = 0; i < 5; i++) {
        char command[100];
        snprintf(before[i], sizeof before[i], "%s", ask(world, queries[i]));
        snprintf(command, sizeof command, "tell copy %s", queries[i]);
        assert_string_equal(plain_answer(world, command), before[i]);
    }
    plain_say(world, "kill cache");
    back_again(world);
    for (unsigned i = 0; i < 5; i++)
        answers(world, queries[i], before[i]);
    answers(world, "EXISTS gone", "(integer) 0");
    answers(world, "CONFIG SET maxmemory 1", "OK");
    answers(world, "HSET h a 1", "(error) OOM command not allowed when used memory > 'maxmemory'.");
    answers(world, "SPOP moved", "\"4\"");
    plain_check(world);
    plain_close(world);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_hash_table_matches_the_reference_model),
        cmocka_unit_test(a_scan_misses_no_field_that_stays),
        cmocka_unit_test(collections_have_the_same_sizes_as_in_redis),
        cmocka_unit_test(collections_are_persisted_and_replicated),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
