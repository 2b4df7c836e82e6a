/*
 * Tests the exact replies of `run_tell`. tests/sim/redis_replies contains the replies of
 * redis-server 7.0.15 and its Sentinel to the same commands in the same order, and
 * tests/sim/redis_replies/compare-with-redis runs them against the real programs again.
 */
#include "tests/unit/fixtures/store_fixture.h"

#include "sim/redis/commands/query.h"

static void run_tell(struct world *world, const char *component, const char *arguments,
                     struct text *reply)
{
    char line[COMMAND_BYTES];
    struct command command;
    struct error error;
    snprintf(line, sizeof line, "tell %s %s", component, arguments);
    plain_command(&command, line);
    if (!world_command(world, &command, reply, &error))
        fail_msg("`%s` is an error of the lab", line);
}

/* Runs each "> COMMAND" of the file and compares the reply with the lines that follow it. */
static void assert_replies_match_file(const char *name, struct world *world, const char *component)
{
    static char expected[1 << 16], actual[1 << 16];
    char path[512], line[1000];
    struct text text = TEXT(actual);
    unsigned command_count = 0;
    snprintf(path, sizeof path, "%s/tests/sim/redis_replies/%s", OUTAGE_SOURCE_DIR, name);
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
        assert_string_equal(actual, expected);
        text_clear(&text);
        snprintf(expected, sizeof expected, "%s\n", line);
        text_add(&text, expected);
        run_tell(world, component, line + 2, &text);
        command_count++;
    }
    assert_string_equal(actual, expected);
    assert_true(command_count > 20);
    fclose(file);
    plain_check(world);
    plain_close(world);
}

static struct world *open_default_redis(void)
{
    struct world *world =
        store_world("save= enable-debug-command=no config-file=/etc/redis/redis.conf");
    run_more_ms(world, 1000); /* So that a timestamp of 1 ms is in the past. */
    return world;
}

static void pubsub_replies_as_in_redis(void **)
{
    assert_replies_match_file("pubsub.txt", open_default_redis(), "cache");
}

static void transactions_reply_as_in_redis(void **)
{
    assert_replies_match_file("transactions.txt", open_default_redis(), "cache");
}

static void settings_are_accepted_and_rejected_as_in_redis(void **)
{
    assert_replies_match_file("config.txt", open_default_redis(), "cache");
}

static void key_and_expiry_commands_reply_as_in_redis(void **)
{
    assert_replies_match_file("keys.txt", open_default_redis(), "cache");
}

static void client_commands_reply_as_in_redis(void **)
{
    assert_replies_match_file("clients.txt", open_default_redis(), "cache");
}

static void connection_commands_reply_as_in_redis(void **)
{
    assert_replies_match_file("connection.txt", open_default_redis(), "cache");
}

static void list_commands_reply_as_in_redis(void **)
{
    assert_replies_match_file("lists.txt", open_default_redis(), "cache");
    assert_replies_match_file("list-edits.txt", open_default_redis(), "cache");
}

static void hash_commands_reply_as_in_redis(void **)
{
    assert_replies_match_file("hashes.txt", open_default_redis(), "cache");
}

static void set_commands_reply_as_in_redis(void **)
{
    assert_replies_match_file("sets.txt", open_default_redis(), "cache");
}

static void sorted_set_commands_reply_as_in_redis(void **)
{
    assert_replies_match_file("zsets.txt", open_default_redis(), "cache");
}

static void string_and_number_commands_reply_as_in_redis(void **)
{
    assert_replies_match_file("strings.txt", open_default_redis(), "cache");
}

static void keys_are_renamed_and_found_as_in_redis(void **)
{
    assert_replies_match_file("names.txt", open_default_redis(), "cache");
}

static void commands_count_as_accesses_as_in_redis(void **)
{
    assert_replies_match_file("access.txt", open_default_redis(), "cache");
}

static void elements_are_sorted_as_in_redis(void **)
{
    assert_replies_match_file("sort.txt", open_default_redis(), "cache");
}

static void slow_command_diagnostics_reply_as_in_redis(void **)
{
    assert_replies_match_file("slow.txt", open_default_redis(), "cache");
}

static void server_commands_reply_as_in_redis(void **)
{
    assert_replies_match_file("server.txt", open_default_redis(), "cache");
}

static void a_sentinel_replies_like_the_real_one(void **)
{
    struct world *world = open_default_redis();
    plain_say(world, "add sentinel s1 on app-1 watch=cache");
    run_more_ms(world, 1000);
    assert_replies_match_file("sentinel.txt", world, "s1");
}

static void a_sentinel_monitors_another_master_like_the_real_one(void **)
{
    struct world *world = open_default_redis();
    plain_say(world, "add sentinel s1 on app-1 watch=cache quorum=1");
    run_more_ms(world, 1000);
    assert_replies_match_file("monitor.txt", world, "s1");
}

/* A real Redis command that the lab lacks is neither executed nor reported as unknown. */
static void unsimulated_commands_are_reported_as_such(void **)
{
    static const char *const commands[] = {"MODULE LIST", "CONFIG SET hz 100",
                                           "CONFIG GET tls-port", "CONFIG SET tls-port 1"};
    struct world *world = open_default_redis();
    for (unsigned i = 0; i < sizeof commands / sizeof commands[0]; i++) {
        char line[80], said[80];
        struct command command;
        struct error error = {0};
        snprintf(line, sizeof line, "tell cache %s", commands[i]);
        plain_command(&command, line);
        assert_true(world_command(world, &command, &TEXT_CLEARED(said), &error));
        assert_ptr_equal(error.id, ERROR_NOT_SIMULATED);
        assert_string_equal(said, "");
    }
    answers(world, "CONFIG GET maxmemory-policy", "1) \"maxmemory-policy\"\n2) \"noeviction\"");
    plain_close(world);
}

static void an_expiry_may_exceed_the_simulated_time_range(void **)
{
    struct world *world = open_default_redis();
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
static void each_command_is_found_by_its_name(void **)
{
    for (uint32_t i = 0; command_at(i) != NULL; i++)
        if (command_find(string_of(command_at(i)->name)) != command_at(i))
            fail_msg("%s stands in the wrong place of commands.def", command_at(i)->name);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_command_is_found_by_its_name),
        cmocka_unit_test(pubsub_replies_as_in_redis),
        cmocka_unit_test(transactions_reply_as_in_redis),
        cmocka_unit_test(settings_are_accepted_and_rejected_as_in_redis),
        cmocka_unit_test(key_and_expiry_commands_reply_as_in_redis),
        cmocka_unit_test(client_commands_reply_as_in_redis),
        cmocka_unit_test(connection_commands_reply_as_in_redis),
        cmocka_unit_test(list_commands_reply_as_in_redis),
        cmocka_unit_test(hash_commands_reply_as_in_redis),
        cmocka_unit_test(set_commands_reply_as_in_redis),
        cmocka_unit_test(sorted_set_commands_reply_as_in_redis),
        cmocka_unit_test(string_and_number_commands_reply_as_in_redis),
        cmocka_unit_test(keys_are_renamed_and_found_as_in_redis),
        cmocka_unit_test(commands_count_as_accesses_as_in_redis),
        cmocka_unit_test(elements_are_sorted_as_in_redis),
        cmocka_unit_test(slow_command_diagnostics_reply_as_in_redis),
        cmocka_unit_test(server_commands_reply_as_in_redis),
        cmocka_unit_test(a_sentinel_replies_like_the_real_one),
        cmocka_unit_test(a_sentinel_monitors_another_master_like_the_real_one),
        cmocka_unit_test(unsimulated_commands_are_reported_as_such),
        cmocka_unit_test(an_expiry_may_exceed_the_simulated_time_range),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
