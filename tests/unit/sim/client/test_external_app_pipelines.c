/*
 * Tests an app's pipelines. Their replies share TCP segments and equal the replies to separate
 * requests.
 */
#include "tests/unit/fixtures/external_app_fixture.h"

#define OK "+OK\r\n"

static void mark(struct world *world, uint32_t number, enum external_app_input_kind kind)
{
    assert_true(world_input(world, &(struct external_app_input){.kind = kind, .number = number}));
}

/* Sends the lines in one write, and returns everything received within 100 ms. */
static const char *piped(struct world *world, enum external_app_input_kind kind,
                         const char *const *lines)
{
    mark(world, 1, kind);
    while (*lines != NULL)
        sends(world, 1, *lines++);
    mark(world, 1, kind);
    run_more_ms(world, 100);
    return guest_heard[1].at;
}

static struct world *connected(void)
{
    struct world *world = guest_world("");
    gets(world, 1, "PING", "+PONG\r\n");
    run_more_ms(world, 100);
    return world;
}

static uint64_t events_of(enum external_app_input_kind kind)
{
    static const char *const lines[] = {"SET a 9998", "INCR a",  "INCR a",   "INCR a",
                                        "GET a",      "GET b",   "SET b 12", "GET b",
                                        "NOPE",       "DEL a b", NULL};
    struct world *world = connected();
    uint64_t before = world->events;
    assert_string_equal(piped(world, kind, lines),
                        OK ":9999\r\n:10000\r\n:10001\r\n$5\r\n10001\r\n$-1\r\n" OK "$2\r\n12\r\n"
                           "-ERR unknown command 'NOPE', with args beginning with: \r\n:2\r\n");
    same(world, "app.in_flight", 0);
    same(world, "app.refused", 1);
    uint64_t events = world->events - before;
    plain_close(world);
    return events;
}

static void ten_replies_take_one_segment(void **unused)
{
    (void)unused;
    assert_true(events_of(EXTERNAL_APP_PIPES) + 9 <= events_of(EXTERNAL_APP_WRITES));
}

static void replies_before_a_blocking_command_or_quit_are_not_held_back(void **unused)
{
    (void)unused;
    struct world *world = connected();
    assert_string_equal(
        piped(world, EXTERNAL_APP_PIPES,
              (const char *const[]){"SET a 1", "SET b 2", "BLPOP l 0", "GET a", NULL}),
        OK OK);
    gets(world, 2, "RPUSH l x", ":1\r\n");
    run_more_ms(world, 10);
    assert_string_equal(guest_heard[1].at, OK OK "*2\r\n$1\r\nl\r\n$1\r\nx\r\n$1\r\n1\r\n");
    assert_string_equal(
        piped(world, EXTERNAL_APP_PIPES, (const char *const[]){"SET a 3", "QUIT", "SET a 4", NULL}),
        OK OK);
    assert_true(guest_heard[1].closed);
    gets(world, 2, "GET a", "$1\r\n3\r\n");
    plain_close(world);
}

static size_t heard_bytes;

static void count_bytes(void *user, struct world *world, const struct external_app_output *output)
{
    (void)user;
    (void)world;
    heard_bytes += output->bytes;
}

static void replies_larger_than_the_send_buffer_all_arrive(void **unused)
{
    (void)unused;
    const char *lines[201] = {NULL};
    struct world *world = connected();
    gets(world, 1, "SETRANGE a 99999 x", ":100000\r\n");
    for (size_t i = 0; i < 200; i++)
        lines[i] = i % 2 == 0 ? "GET a" : "SET b 1";
    world->outside->guest = count_bytes;
    piped(world, EXTERNAL_APP_PIPES, lines);
    run_more_ms(world, 2000);
    same(world, "app.in_flight", 0);
    assert_int_equal(heard_bytes, 100 * (strlen("$100000\r\n\r\n" OK) + 100000));
    plain_close(world);
}

static void the_list_has_each_reply_beside_its_request(void **unused)
{
    (void)unused;
    struct world *world = connected();
    uint32_t app = external_app_find(world);
    gets(world, 2, "PING", "+PONG\r\n");
    for (int i = 0; i < 50; i++) {
        sends(world, 1, "INCR a");
        sends(world, 2, "INCRBY b 2");
    }
    run_more_ms(world, 100);
    struct external_app_logged_command said;
    for (uint32_t i = 0; external_app_logged_command(world, app, i, &said); i++) {
        char answer[16];
        snprintf(answer, sizeof answer, "%u", (50 - i / 2) * (i % 2 == 0 ? 2 : 1));
        assert_string_equal(said.words, i % 2 == 0 ? "INCRBY b 2" : "INCR a");
        assert_string_equal(said.answer, answer);
    }
    assert_true(external_app_logged_command(world, app, 63, &said));
    plain_close(world);
}

static void the_list_truncates_long_arguments_and_omits_passwords(void **unused)
{
    static const char *const rows[][2] = {{"HSET h a b c d", "HSET h a b"},
                                          {"AUTH default secret", "AUTH"},
                                          {"SET k \"\"", "SET k "},
                                          {"SET k 0123456789012345678901234567890123456789가나",
                                           "SET k 0123456789012345678901234567890123456789"}};
    (void)unused;
    struct world *world = connected();
    struct external_app_logged_command said;
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        says(world, 1, rows[i][0]);
        assert_true(external_app_logged_command(world, external_app_find(world), 0, &said));
        assert_string_equal(said.words, rows[i][1]);
    }
    static char line[20100] = "HSET h f ";
    memset(line + strlen(line), 'v', 20000);
    says(world, 1, line);
    assert_true(external_app_logged_command(world, external_app_find(world), 0, &said));
    line[EXTERNAL_APP_COMMAND_BYTES - 1] = '\0';
    assert_string_equal(said.words, line);
    plain_close(world);
}

/* Sends pipelines of 1 to 9 writes, while another client's writes take write numbers in between. */
static void each_write_of_a_pipeline_keeps_its_key_and_time(void **unused)
{
    enum { WRITES = 45 };
    (void)unused;
    struct world *world = connected();
    struct external_app_key keys[WRITES + 1];
    uint64_t sent_ns[WRITES];
    uint32_t app = external_app_find(world), count = 0;
    char line[40];
    plain_say(world, "add client other on app-1 to=cache op=set rate=500/s");
    for (uint32_t length = 1; length <= 9; length++) {
        mark(world, 1, EXTERNAL_APP_PIPES);
        for (uint32_t i = 0; i < length; i++, count++) {
            snprintf(line, sizeof line, "SET k:%u v", 5000000 + count);
            sends(world, 1, line);
            sent_ns[count] = world->now_ns;
        }
        mark(world, 1, EXTERNAL_APP_PIPES);
        run_more_ms(world, 10);
    }
    assert_int_equal(external_app_writes(world, app, TIME_NEVER, keys, WRITES + 1), WRITES);
    for (uint32_t i = 0; i < WRITES; i++) {
        assert_int_equal(keys[WRITES - 1 - i].key, 5000000 + i);
        assert_in_range(keys[WRITES - 1 - i].acked_ns, sent_ns[i], sent_ns[i] + 2 * MS_NS);
    }
    assert_int_equal(external_app_writes(world, app, sent_ns[10], keys, WRITES), 10);
    plain_say(world, "kill cache");
    back_again(world);
    same(world, "app.acked_lost", WRITES);
    assert_int_equal(external_app_keys(world, app, keys, WRITES).lost, WRITES);
    plain_check(world);
    plain_close(world);
}

static void the_next_app_follows_a_removed_one(void **unused)
{
    (void)unused;
    struct world *world = connected();
    plain_say(world, "add guest second on laptop");
    assert_int_equal(external_app_find(world), component_find(world, "app"));
    plain_say(world, "remove app");
    assert_int_equal(external_app_find(world), component_find(world, "second"));
    plain_say(world, "remove second");
    assert_int_equal(external_app_find(world), 0);
    plain_close(world);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(ten_replies_take_one_segment),
        cmocka_unit_test(replies_before_a_blocking_command_or_quit_are_not_held_back),
        cmocka_unit_test(replies_larger_than_the_send_buffer_all_arrive),
        cmocka_unit_test(the_list_has_each_reply_beside_its_request),
        cmocka_unit_test(the_list_truncates_long_arguments_and_omits_passwords),
        cmocka_unit_test(each_write_of_a_pipeline_keeps_its_key_and_time),
        cmocka_unit_test(the_next_app_follows_a_removed_one),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
