/*
 * Tests the exact replies of `tell`. tests/redis_replies contains the replies of redis-server
 * 7.0.15 and its Sentinel to the same commands in the same order, and
 * tests/redis_replies/compare-with-redis runs them against the real programs again.
 */
#include "tests/unit/fixtures/store_fixture.h"

#include "sim/redis/commands/query.h"

static void tell(struct world *world, const char *part, const char *words, struct text *answer)
{
    char line[COMMAND_BYTES];
    struct command command;
    struct error error;
    snprintf(line, sizeof line, "tell %s %s", part, words);
    plain_command(&command, line);
    if (!world_command(world, &command, answer, &error))
        fail_msg("`%s` is an error of the lab", line);
}

/* Runs each "> COMMAND" of the file and compares the reply with the lines that follow it. */
static void assert_replies_match_file(const char *name, struct world *world, const char *part)
{
    static char expected[1 << 16], said[1 << 16];
    char path[512], line[1000];
    struct text text = TEXT(said);
    unsigned asked = 0;
    snprintf(path, sizeof path, "%s/tests/redis_replies/%s", OUTAGE_SOURCE_DIR, name);
    FILE *file = fopen(path, "r");
    assert_non_null(file);
    expected[0] = '\0';
    text_clear(&text);
    while (fgets(line, sizeof line, file) != NULL) {
        if (strncmp(line, "> ", 2) != 0) {
            strncat(expected, line, sizeof expected - strlen(expected) - 1);
            continue;
        }
        line[strcspn(line, "\n")] = '\0';
        assert_string_equal(said, expected);
        text_clear(&text);
        snprintf(expected, sizeof expected, "%s\n", line);
        text_add(&text, expected);
        tell(world, part, line + 2, &text);
        asked++;
    }
    assert_string_equal(said, expected);
    assert_true(asked > 20);
    fclose(file);
    plain_check(world);
    plain_close(world);
}

static struct world *guarded_world(void)
{
    struct world *world =
        store_world("save= enable-debug-command=no config-file=/etc/redis/redis.conf");
    run_more_ms(world, 1000); /* So that a timestamp of 1 ms is in the past. */
    return world;
}

static void pubsub_answers_as_redis_does(void **unused)
{
    (void)unused;
    assert_replies_match_file("pubsub.txt", guarded_world(), "cache");
}

static void transactions_answer_as_in_redis(void **unused)
{
    (void)unused;
    assert_replies_match_file("transactions.txt", guarded_world(), "cache");
}

static void settings_are_accepted_and_rejected_as_in_redis(void **unused)
{
    (void)unused;
    assert_replies_match_file("config.txt", guarded_world(), "cache");
}

static void key_and_expiry_commands_reply_as_in_redis(void **unused)
{
    (void)unused;
    assert_replies_match_file("keys.txt", guarded_world(), "cache");
}

static void client_commands_reply_as_in_redis(void **unused)
{
    (void)unused;
    assert_replies_match_file("clients.txt", guarded_world(), "cache");
}

static void connection_commands_reply_as_in_redis(void **unused)
{
    (void)unused;
    assert_replies_match_file("connection.txt", guarded_world(), "cache");
}

static void lists_answer_as_in_redis(void **unused)
{
    (void)unused;
    assert_replies_match_file("lists.txt", guarded_world(), "cache");
    assert_replies_match_file("list-edits.txt", guarded_world(), "cache");
}

static void hashes_answer_as_in_redis(void **unused)
{
    (void)unused;
    assert_replies_match_file("hashes.txt", guarded_world(), "cache");
}

static void sets_answer_as_in_redis(void **unused)
{
    (void)unused;
    assert_replies_match_file("sets.txt", guarded_world(), "cache");
}

static void sorted_sets_answer_as_in_redis(void **unused)
{
    (void)unused;
    assert_replies_match_file("zsets.txt", guarded_world(), "cache");
}

static void strings_and_numbers_answer_as_in_redis(void **unused)
{
    (void)unused;
    assert_replies_match_file("strings.txt", guarded_world(), "cache");
}

static void keys_are_renamed_and_found_as_in_redis(void **unused)
{
    (void)unused;
    assert_replies_match_file("names.txt", guarded_world(), "cache");
}

static void elements_are_sorted_as_in_redis(void **unused)
{
    (void)unused;
    assert_replies_match_file("sort.txt", guarded_world(), "cache");
}

static void slow_command_diagnostics_reply_as_in_redis(void **unused)
{
    (void)unused;
    assert_replies_match_file("slow.txt", guarded_world(), "cache");
}

static void the_server_answers_as_redis(void **unused)
{
    (void)unused;
    assert_replies_match_file("server.txt", guarded_world(), "cache");
}

static void a_sentinel_answers_as_the_real_one(void **unused)
{
    (void)unused;
    struct world *world = guarded_world();
    plain_say(world, "add sentinel s1 on app-1 watch=cache");
    run_more_ms(world, 1000);
    assert_replies_match_file("sentinel.txt", world, "s1");
}

static void a_sentinel_watches_another_master_as_the_real_one(void **unused)
{
    (void)unused;
    struct world *world = guarded_world();
    plain_say(world, "add sentinel s1 on app-1 watch=cache quorum=1");
    run_more_ms(world, 1000);
    assert_replies_match_file("monitor.txt", world, "s1");
}

/* A real Redis command that the lab lacks is neither executed nor reported as unknown. */
static void unsimulated_commands_are_reported_as_such(void **unused)
{
    (void)unused;
    static const char *const asked[] = {"MODULE LIST", "CONFIG SET hz 100", "CONFIG GET tls-port",
                                        "CONFIG SET tls-port 1"};
    struct world *world = guarded_world();
    for (unsigned i = 0; i < sizeof asked / sizeof asked[0]; i++) {
        const char *said = ask(world, asked[i]);
        assert_non_null(strstr(said, "but is not simulated"));
        assert_non_null(strstr(said, "시뮬레이터는 지원하지 않습니다"));
    }
    answers(world, "CONFIG GET maxmemory-policy", "1) \"maxmemory-policy\"\n2) \"noeviction\"");
    plain_close(world);
}

static void an_expiry_may_exceed_the_simulated_time_range(void **unused)
{
    (void)unused;
    struct world *world = guarded_world();
    answers(world, "SET a 1 PXAT 99999999999999", "OK");
    answers(world, "PEXPIRETIME a", "(integer) 99999999999999");
    answers(world, "SET a 2 KEEPTTL", "OK");
    answers(world, "PEXPIRETIME a", "(integer) 99999999999999");
    answers(world, "SAVE", "OK");
    run_more_ms(world, 1000);
    plain_say(world, "kill cache");
    back_again(world);
    answers(world, "GET a", "\"2\"");
    answers(world, "PEXPIRETIME a", "(integer) 99999999999999");
    answers(world, "DEL a a", "(integer) 1");
    answers(world, "SET b 1", "OK");
    plain_close(world);
}

/* The lookup is a binary search, so a row that is out of order would not be found. */
static void each_command_is_found_by_its_name(void **unused)
{
    (void)unused;
    for (uint32_t i = 0; command_at(i) != NULL; i++)
        if (command_find(string_of(command_at(i)->name)) != command_at(i))
            fail_msg("%s stands in the wrong place of commands.def", command_at(i)->name);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_command_is_found_by_its_name),
        cmocka_unit_test(pubsub_answers_as_redis_does),
        cmocka_unit_test(transactions_answer_as_in_redis),
        cmocka_unit_test(settings_are_accepted_and_rejected_as_in_redis),
        cmocka_unit_test(key_and_expiry_commands_reply_as_in_redis),
        cmocka_unit_test(client_commands_reply_as_in_redis),
        cmocka_unit_test(connection_commands_reply_as_in_redis),
        cmocka_unit_test(lists_answer_as_in_redis),
        cmocka_unit_test(hashes_answer_as_in_redis),
        cmocka_unit_test(sets_answer_as_in_redis),
        cmocka_unit_test(sorted_sets_answer_as_in_redis),
        cmocka_unit_test(strings_and_numbers_answer_as_in_redis),
        cmocka_unit_test(keys_are_renamed_and_found_as_in_redis),
        cmocka_unit_test(elements_are_sorted_as_in_redis),
        cmocka_unit_test(slow_command_diagnostics_reply_as_in_redis),
        cmocka_unit_test(the_server_answers_as_redis),
        cmocka_unit_test(a_sentinel_answers_as_the_real_one),
        cmocka_unit_test(a_sentinel_watches_another_master_as_the_real_one),
        cmocka_unit_test(unsimulated_commands_are_reported_as_such),
        cmocka_unit_test(an_expiry_may_exceed_the_simulated_time_range),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
