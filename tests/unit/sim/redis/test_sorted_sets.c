/*
 * Tests sorted sets: scores against the C library, ordering against a plain array, sizes against
 * redis-server 7.0.15, and their persistence and replication. The exact replies are in
 * tests/sim/redis_replies.
 */
#include <errno.h>
#include <math.h>
#include <stdlib.h>

#include "tests/unit/fixtures/dice.h"
#include "tests/unit/fixtures/store_fixture.h"

#include "sim/redis/object/zset.h"

/* --- Scores ----------------------------------------------------------------------------------- */

static void assert_parses_like_strtod(const char *text)
{
    uint64_t parsed = 0, bits;
    char *end;
    errno = 0;
    double number = strtod(text, &end);
    bool is_valid = end != text && *end == '\0' && !isnan(number) &&
                    (errno != ERANGE || (number != 0 && !isinf(number)));
    memcpy(&bits, &number, sizeof bits);
    if (score_parse(string_of(text), &parsed) != is_valid || (is_valid && parsed != bits))
        fail_msg("`%s` is %016llx, and was read as %016llx", text, (unsigned long long)bits,
                 (unsigned long long)parsed);
}

static void assert_formats_like_printf(uint64_t bits)
{
    char actual[SCORE_BYTES], expected[SCORE_BYTES];
    double number;
    memcpy(&number, &bits, sizeof number);
    if (isnan(number))
        return;
    snprintf(expected, sizeof expected, "%.17g", number);
    assert_int_equal(score_write(actual, bits), strlen(expected));
    assert_string_equal(actual, expected);
    assert_parses_like_strtod(expected);
}

static void edge_case_scores_parse_like_strtod(void **)
{
    static const char *const texts[] = {"0",
                                        "-0",
                                        "+1",
                                        ".5",
                                        "5.",
                                        ".",
                                        "+",
                                        "-",
                                        "e5",
                                        "1e",
                                        "1e+",
                                        "1e5",
                                        "1E-5",
                                        "1e400",
                                        "1e-400",
                                        "0e999",
                                        "inf",
                                        "-INF",
                                        "infinity",
                                        "infin",
                                        "nan",
                                        "1x",
                                        "0x",
                                        "0x1p3",
                                        "0X.8",
                                        "0x1.8p-1",
                                        "0x1p-1075",
                                        "0x1.1p-1075",
                                        "0x1p1024",
                                        "0x1.fffffffffffff7p1023",
                                        "0x1.fffffffffffff8p1023",
                                        "0x1.00000000000008",
                                        "0x1.000000000000080000000000001",
                                        "0x123456789abcdef123456789",
                                        "9007199254740993",
                                        "9007199254740992.5",
                                        "2.5e-324",
                                        "2.4e-324",
                                        "2.4703282292062327208e-324",
                                        "2.4703282292062328e-324",
                                        "2.2250738585072011e-308",
                                        "1.7976931348623157e308",
                                        "1.7976931348623158e308",
                                        "1.7976931348623159e308",
                                        "0.000000000000000000001e21",
                                        "1e99999999999999999999",
                                        "123456789012345678901234567890"};
    for (unsigned i = 0; i < sizeof texts / sizeof texts[0]; i++)
        assert_parses_like_strtod(texts[i]);
}

/* Generates digits with a decimal point and an optional exponent. */
static void random_text(struct dice *rng, char text[64])
{
    uint32_t digits = 1 + draw(rng, 40), point = draw(rng, digits), used = 0;
    for (uint32_t i = 0; i < digits; i++) {
        if (i == point)
            text[used++] = '.';
        text[used++] = (char)('0' + draw(rng, 10));
    }
    text[used] = '\0';
    if (draw(rng, 2) == 0)
        snprintf(text + used, 64 - used, "e%d", (int)draw(rng, 700) - 350);
}

/* Parses values halfway between two doubles, and slightly above that. */
static void check_halfway_values(struct dice *rng)
{
    static char text[1500];
    uint64_t bits = 0x3ff0000000000000u + draw(rng, 1u << 30);
    double low, high;
    memcpy(&low, &bits, sizeof low);
    bits++;
    memcpy(&high, &bits, sizeof high);
    snprintf(text, sizeof text, "%.200Lf", ((long double)low + high) / 2);
    assert_parses_like_strtod(text);
    text[strlen(text) - 1] = '1';
    assert_parses_like_strtod(text);
}

static void scores_are_exact_to_the_last_digit(void **)
{
    struct dice rng = {7};
    char text[64];
    for (int i = 0; i < 3000; i++) {
        uint64_t bits = (uint64_t)draw(&rng, UINT32_MAX) << 32 | draw(&rng, UINT32_MAX);
        double decimals = draw(&rng, UINT32_MAX) / 1000.0;
        assert_formats_like_printf(bits);
        assert_formats_like_printf(bits >>
                                   draw(&rng, 63)); /* Small values, down to the smallest. */
        memcpy(&bits, &decimals, sizeof bits);
        assert_formats_like_printf(bits);
        random_text(&rng, text);
        assert_parses_like_strtod(text);
        if (i % 20 == 0)
            check_halfway_values(&rng);
    }
}

/* --- Ordering --------------------------------------------------------------------------------- */

#define WORDS 1500u

struct model {
    bool is_present[WORDS];
    int64_t scores[WORDS];
};

static struct string word_of(uint32_t i, char name[16])
{
    snprintf(name, 16, "%u", i * 7919u % WORDS);
    return string_of(name);
}

static void check_order(const struct region *region, const struct object *zset,
                        const struct model *model)
{
    char name[16];
    struct sequence_position position = {0};
    const struct member *previous = NULL;
    uint32_t count = 0;
    for (uint32_t i = 0; i < zset->order.count; i++, zset_step(region, zset, &position, false)) {
        const struct member *member = zset_member(region, zset, position);
        struct string member_text = zset_member_string(region, member);
        const struct zset_bound cut = {
            .by_score = true, .by_element = true, .score = member->score, .element = member_text};
        assert_int_equal(zset_count_before(region, zset, &cut), i);
        if (previous != NULL && previous->score == member->score)
            assert_true(string_compare(zset_member_string(region, previous), member_text) < 0);
        else if (previous != NULL)
            assert_true(score_rank(previous->score) < score_rank(member->score));
        previous = member;
    }
    for (uint32_t i = 0; i < WORDS; i++) {
        uint64_t score = 0;
        count += model->is_present[i];
        assert_int_equal(zset_score(region, zset, word_of(i, name), &score), model->is_present[i]);
        assert_true(!model->is_present[i] || score == score_of(model->scores[i]));
    }
    assert_int_equal(zset->order.count, count);
}

static void remove_member(struct region *region, struct object *zset, struct string member_text)
{
    char packed[32];
    edit_pack(packed, EDIT_ZREM, &member_text, 1);
    const struct edit edit = edit_unpack(packed, edit_packed_bytes(&member_text, 1));
    zset_kind.edit(region, zset, &edit);
}

/* Uses few distinct scores, so that many members share one. */
static void members_stay_sorted(void **)
{
    static struct model model;
    struct world *world = plain_open();
    struct region *region = &world->region;
    struct object zset = {.type = OBJECT_ZSET};
    struct dice rng = {3};
    uint64_t live = region->arena_live;
    char name[16];
    for (uint32_t step = 0; step < 6 * WORDS; step++) {
        uint32_t i = draw(&rng, WORDS);
        if (draw(&rng, 8) < (step / (2 * WORDS) % 2 == 0 ? 7u : 1u)) {
            model.is_present[i] = true;
            model.scores[i] = (int64_t)draw(&rng, 50) - 25;
            zset_put(region, &zset, score_of(model.scores[i]), word_of(i, name));
        } else {
            model.is_present[i] = false;
            remove_member(region, &zset, word_of(i, name));
        }
        if (step == 100 || step % (2 * WORDS) == WORDS)
            check_order(region, &zset, &model);
    }
    check_order(region, &zset, &model);
    zset_clear(region, &zset);
    assert_true(region->arena_live == live); /* All memory was freed. */
    plain_close(world);
}

/* --- Sizes ------------------------------------------------------------------------------------ */

/* Adds value-0, value-1, ... with the scores 0, 1, ... or 0.1, 1.1, ... */
static void fill(struct world *world, int members, bool has_decimals)
{
    char command[COMMAND_BYTES];
    for (int i = 0; i < members;) {
        int used = snprintf(command, sizeof command, "ZADD key");
        for (int n = 0; n < 20 && i < members; n++, i++)
            used += snprintf(command + used, sizeof command - (size_t)used,
                             has_decimals ? " %d.1 value-%d" : " %d value-%d", i, i);
        ask(world, command);
    }
}

/* The height of a skip list node is random, so memory use differs from server to server. */
static void sorted_sets_have_the_same_sizes_as_in_redis(void **)
{
    static const struct {
        int members;
        bool decimals;
        int64_t usage, tolerance, rdb, aof;
    } rows[] = {{1, false, 80, 0, 118, 66},
                {1, true, 96, 0, 137, 85},
                {10, false, 176, 0, 218, 247},
                {128, false, 1840, 0, 1662, 2925},
                {128, true, 4144, 0, 3883, 4994},
                {129, false, 15790, 500, 2313, 2972},
                {1000, true, 102000, 1400, 17991, 40223}};
    struct world *world = store_world("save=\"\" appendonly=yes aof-use-rdb-preamble=no");
    for (unsigned i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        char name[60];
        long long usage = 0;
        fill(world, rows[i].members, rows[i].decimals);
        sscanf(ask(world, "MEMORY USAGE key SAMPLES 0"), "(integer) %lld", &usage);
        assert_in_range(usage, rows[i].usage - rows[i].tolerance,
                        rows[i].usage + rows[i].tolerance);
        answers(world, "SAVE", "OK");
        answers(world, "BGREWRITEAOF", "Background append only file rewriting started");
        run_more_ms(world, 1000);
        assert_int_equal(file_length(world, "dump.rdb"), rows[i].rdb);
        snprintf(name, sizeof name, "appendonly.aof.%u.base.aof", i + 2);
        assert_int_equal(file_length(world, name), rows[i].aof);
        answers(world, "DEL key", "(integer) 1");
    }
    plain_check(world);
    plain_close(world);
}

/* --- Persistence and replication -------------------------------------------------------------- */

static void sorted_sets_are_persisted_and_replicated(void **)
{
    static char before[8192];
    static const char range_query[] = "ZRANGE key 100 -1 WITHSCORES";
    struct world *world =
        store_world("save=\"\" appendonly=yes appendfsync=always repl-diskless-sync-delay=0");
    plain_say(world, "machine redis-2");
    plain_say(world, "add store copy on redis-2 replicaof=cache save=\"\"");
    run_more_ms(world, 2000);
    fill(world, 140, true);
    answers(world, "ZINCRBY key 0.2 value-120", "\"120.3\"");
    answers(world, "ZADD key GT 1 value-121 500 value-122", "(integer) 0");
    answers(world, "ZPOPMAX key", "1) \"value-122\"\n2) \"500\"");
    answers(world, "ZREMRANGEBYRANK key 0 9", "(integer) 10");
    answers(world, "ZUNIONSTORE other 1 key WEIGHTS 2", "(integer) 129");
    snprintf(before, sizeof before, "%s", ask(world, range_query));
    assert_non_null(strstr(before, "value-139"));
    run_more_ms(world, 1000);
    assert_string_equal(plain_answer(world, "tell copy ZRANGE key 100 -1 WITHSCORES"), before);
    plain_say(world, "kill cache");
    back_again(world);
    answers(world, range_query, before);
    answers(world, "ZSCORE other value-100", "\"200.19999999999999\"");
    answers(world, "ZREMRANGEBYSCORE key -inf +inf", "(integer) 129");
    answers(world, "EXISTS key", "(integer) 0");
    plain_check(world);
    plain_close(world);
}

static void a_blocked_client_gets_a_new_member(void **)
{
    struct world *world = store_world("save=\"\"");
    ask(world, "BZPOPMIN none key 0");
    ask(world, "BZMPOP 0 1 key MAX COUNT 2");
    answers(world, "ZADD key 1 a 2 b 3 c 4 d", "(integer) 4");
    run_more_ms(world, 10);
    assert_true(logged(world, "BZPOPMIN none key 0: 1) \"key\""));
    assert_true(logged(world, "BZMPOP 0 1 key MAX COUNT 2: 1) \"key\""));
    answers(world, "ZRANGE key 0 -1", "1) \"b\"");
    plain_close(world);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(edge_case_scores_parse_like_strtod),
        cmocka_unit_test(scores_are_exact_to_the_last_digit),
        cmocka_unit_test(members_stay_sorted),
        cmocka_unit_test(sorted_sets_have_the_same_sizes_as_in_redis),
        cmocka_unit_test(sorted_sets_are_persisted_and_replicated),
        cmocka_unit_test(a_blocked_client_gets_a_new_member),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
