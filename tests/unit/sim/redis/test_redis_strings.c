/*
 * Tests growing strings, numbers and renamed keys: their size in memory and in files, and that the
 * AOF and a replica reproduce them. The exact replies are in tests/sim/redis_replies.
 */
#include "tests/unit/fixtures/store_fixture.h"

#include "sim/redis/object/decimal.h"

/* A command and a size in bytes that was measured on redis-server 7.0.15. In `aof_growth`, it is
 * the growth of the AOF. */
struct measured_command {
    const char *command;
    int64_t bytes;
};

static const struct measured_command aof_growth[] = {{"SET warm 1", 53},
                                                     {"APPEND new hello", 36},
                                                     {"APPEND new \" world\"", 37},
                                                     {"SETRANGE pad 10 abc", 44},
                                                     {"SETRANGE pad 0 x", 41},
                                                     {"INCR n", 21},
                                                     {"INCRBY n 41", 31},
                                                     {"DECR n", 21},
                                                     {"DECRBY n 100", 32},
                                                     {"INCRBYFLOAT f 1.5", 42},
                                                     {"INCRBYFLOAT f 1", 42},
                                                     {"SETNX q 1", 29},
                                                     {"MSETNX r 1 s 2", 44},
                                                     {"GETSET r 5", 27},
                                                     {"GETEX r EX 1000", 46},
                                                     {"GETEX r PERSIST", 24},
                                                     {"RENAME new old", 34},
                                                     {"RENAME pad old", 34},
                                                     {"EXPIRE old 1000", 48},
                                                     {"RENAME old older", 36},
                                                     {"RENAMENX older oldest", 41},
                                                     {"COPY oldest copy", 36},
                                                     {"COPY n m", 28},
                                                     {"COPY copy m REPLACE", 44},
                                                     {"RPUSH list a b c", 46},
                                                     {"RENAME list line", 36},
                                                     {"COPY line list", 34},
                                                     {"GETDEL q", 20}};

static void assert_expected_values(struct world *world, const char *component)
{
    static const char *const queries[][2] = {
        {"GET oldest", "\"x\\x00\\x00\\x00\\x00\\x00\\x00\\x00"
                       "\\x00\\x00abc\""},
        {"STRLEN m", "(integer) 13"},
        {"GET n", "\"-59\""},
        {"INCRBYFLOAT f 0", "\"2.5\""},
        {"MGET q r s new", "1) (nil)\n2) \"5\"\n3) \"2\"\n4) (nil)"},
        {"LRANGE line 0 -1", "1) \"a\"\n2) \"b\"\n3) \"c\""},
        {"LRANGE list 0 -1", "1) \"a\"\n2) \"b\"\n3) \"c\""},
        {"TTL r", "(integer) -1"},
        {"EXISTS new old older pad", "(integer) 0"},
        {"DBSIZE", "(integer) 10"}};
    for (unsigned i = 0; i < sizeof queries / sizeof *queries; i++) {
        char line[100];
        if (i == 3 && strcmp(component, "copy") == 0)
            continue; /* A replica does not accept writes. */
        snprintf(line, sizeof line, "tell %s %s", component, queries[i][0]);
        assert_string_equal(plain_answer(world, line), queries[i][1]);
    }
    char line[60];
    static const char *const keys_with_ttl[] = {"oldest", "copy", "m"};
    for (unsigned i = 0; i < 3; i++) {
        snprintf(line, sizeof line, "tell %s TTL %s", component, keys_with_ttl[i]);
        assert_non_null(strstr(plain_answer(world, line), "(integer) 99"));
    }
}

static void each_command_is_written_to_the_aof_and_restored(void **)
{
    struct world *world =
        store_world("save=\"\" appendonly=yes appendfsync=always repl-diskless-sync-delay=0");
    plain_say(world, "machine redis-2");
    plain_say(world, "add store copy on redis-2 replicaof=cache save=\"\"");
    run_more_ms(world, 3000);
    int64_t before = 0;
    for (unsigned i = 0; i < sizeof aof_growth / sizeof *aof_growth; i++) {
        ask(world, aof_growth[i].command);
        run_more_ms(world, 20);
        int64_t length = file_length(world, "appendonly.aof.1.incr.aof");
        if (length - before != aof_growth[i].bytes)
            fail_msg("`%s` takes %lld bytes", aof_growth[i].command, (long long)(length - before));
        before = length;
    }
    run_more_ms(world, 1500);
    assert_expected_values(world, "copy");
    plain_say(world, "kill cache");
    back_again(world);
    assert_expected_values(world, "cache");
    answers(world, "BGREWRITEAOF", "Background append only file rewriting started");
    run_more_ms(world, 1500);
    plain_say(world, "kill cache");
    back_again(world);
    assert_expected_values(world, "cache");
    plain_close(world);
}

/* The expected values are MEMORY USAGE in redis-server 7.0.15 after each command. */
static void a_growing_string_uses_the_same_memory_as_in_redis(void **)
{
    static const struct measured_command rows[] = {
        {"SETRANGE a 3 vv", 56},
        {"SETRANGE a 300 vv", 688},
        {"COPY a b", 688},
        {"APPEND a 1", 688},
        {"COPY a b REPLACE", 688},
        {"COPY b a REPLACE", 368},
        {"SET a hello", 64},
        {"SETRANGE a 0 j", 56},
        {"APPEND a -world", 80},
        {"SETRANGE a 40 x", 144},
        {"SETRANGE a 120 x", 304},
        {"SETRANGE a 250 x", 304},
        {"SETRANGE a 255 x", 688},
        {"SETRANGE a 5000 x", 10288},
        {"SETRANGE a 70000 x", 163888},
        {"SETRANGE a 2000000 x", 3145776},
        {"SET a 9999", 48},
        {"INCR a", 48},
        {"DECR a", 48},
        {"APPEND a 1", 64},
        {"INCRBY a 1", 48},
        {"INCRBYFLOAT c 1.5", 48},
        {"RENAME c a", 64},
    };
    struct world *world = store_world("save=\"\"");
    for (unsigned i = 0; i < sizeof rows / sizeof *rows; i++) {
        char expected[40];
        ask(world, rows[i].command);
        snprintf(expected, sizeof expected, "(integer) %lld", (long long)rows[i].bytes);
        answers(world, "MEMORY USAGE a", expected);
    }
    plain_check(world);
    plain_close(world);
}

/* The expected values are the growth of the snapshot of redis-server 7.0.15. */
static void a_string_that_grew_is_saved_as_in_redis(void **)
{
    static const struct measured_command rows[] = {
        {"APPEND num 12", 7},      {"APPEND num 3", 0},      {"APPEND num 0000", 3},
        {"APPEND text hello", 12}, {"APPEND text hello", 5}, {"SETRANGE long 299 x", 308},
        {"COPY num num2", 11}};
    struct world *world = store_world("save=\"\"");
    answers(world, "SET a 1", "OK");
    answers(world, "SAVE", "OK");
    run_more_ms(world, 1000);
    int64_t before = file_length(world, "dump.rdb");
    for (unsigned i = 0; i < sizeof rows / sizeof *rows; i++) {
        ask(world, rows[i].command);
        answers(world, "SAVE", "OK");
        run_more_ms(world, 1000);
        int64_t length = file_length(world, "dump.rdb");
        assert_int_equal(length - before, rows[i].bytes);
        before = length;
    }
    plain_close(world);
}

/* While keys are added and removed, a scan returns every key that existed throughout exactly
 * once. */
static void a_scan_misses_no_key(void **)
{
    enum { KEYS = 300 };
    char line[100];
    unsigned seen[KEYS] = {0}, calls = 0;
    struct world *world = store_world("save=\"\"");
    for (unsigned i = 0; i < KEYS; i++) {
        snprintf(line, sizeof line, "SET %s%u 1", i % 3 == 0 ? "k:" : i % 3 == 1 ? "key:" : "n", i);
        ask(world, line);
    }
    unsigned long cursor = 0;
    do {
        snprintf(line, sizeof line, "SCAN %lu COUNT 7", cursor);
        const char *at = ask(world, line);
        assert_int_equal(sscanf(at, "1) \"%lu\"", &cursor), 1);
        while ((at = strstr(at + 1, ") \"")) != NULL) {
            const char *digits = at + 3 + strcspn(at + 3, "0123456789\"");
            if (digits > at + 3)
                seen[strtoul(digits, NULL, 10)]++;
        }
        snprintf(line, sizeof line, "SET new%u 1", calls++);
        ask(world, line);
        snprintf(line, sizeof line, "DEL new%u", calls / 2);
        ask(world, line);
    } while (cursor != 0 && calls < 1000);
    assert_true(calls > KEYS / 7 && calls < KEYS / 7 + 20);
    for (unsigned i = 0; i < KEYS; i++)
        assert_true(seen[i] >= 1 && (i < 150 || seen[i] == 1));
    plain_close(world);
}

/* Compares with the C library's strtold and printf, which Redis uses. */
static void decimals_match_long_double_arithmetic(void **)
{
    static const char *const rows[][3] = {{"10.5", "0.1", "10.6"},
                                          {"1234.56", "0", "1234.56000000000000005"},
                                          {"0.1", "0.2", "0.3"},
                                          {"3", "1.000000000000000005", "4.00000000000000001"},
                                          {"1e25", "1", "10000000000000000000000000"},
                                          {"-1.1", "1", "-0.1"},
                                          {"1e-30", "-1e-30", "0"},
                                          {"-0", "-0", "0"},
                                          {"1e4000", "-1e4000", "0"}};
    static const char *const invalid[] = {"",   ".",  "-",   "1e",      "1 ",      " 1",
                                          "1x", "0x", "nan", "1e99999", "1e-9999", "--1"};
    char buffer[DECIMAL_BYTES];
    struct text text = TEXT(buffer);
    struct decimal first, second;
    for (unsigned i = 0; i < sizeof rows / sizeof *rows; i++) {
        assert_true(decimal_parse(string_of(rows[i][0]), &first));
        assert_true(decimal_parse(string_of(rows[i][1]), &second));
        text_clear(&text);
        decimal_write(&text, decimal_sum(first, second));
        assert_string_equal(buffer, rows[i][2]);
    }
    for (unsigned i = 0; i < sizeof invalid / sizeof *invalid; i++)
        assert_false(decimal_parse(string_of(invalid[i]), &first));
    assert_true(decimal_parse(string_of("-inf"), &first) && first.infinite && first.negative);
}

static void an_escaped_bracket_does_not_end_a_character_class(void **)
{
    const struct string pattern = string_of("[a\\]]");
    assert_true(string_matches(pattern, string_of("a")));
    assert_true(string_matches(pattern, string_of("]")));
    assert_false(string_matches(pattern, string_of("a]")));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_command_is_written_to_the_aof_and_restored),
        cmocka_unit_test(a_growing_string_uses_the_same_memory_as_in_redis),
        cmocka_unit_test(a_string_that_grew_is_saved_as_in_redis),
        cmocka_unit_test(a_scan_misses_no_key),
        cmocka_unit_test(decimals_match_long_double_arithmetic),
        cmocka_unit_test(an_escaped_bracket_does_not_end_a_character_class),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
