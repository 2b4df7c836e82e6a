/*
 * Tests lists: their contents after random edits, and which client gets which element when several
 * are blocked.
 */
#include "tests/unit/fixtures/dice.h"
#include "tests/unit/fixtures/external_app_fixture.h"
#include "tests/unit/fixtures/region_fixture.h"

#include "sim/redis/key_sizes.h"
#include "sim/redis/object/elements.h"
#include "sim/redis/commands/query.h"

/* --- List contents ---------------------------------------------------------------------------- */

#define MAX_ELEMENTS 4000u
#define LONG_BYTES   9000u

/* The reference model is a plain array, in which each element is a number and a length. */
struct model_element {
    uint32_t number, bytes;
};
static struct model_element plain[MAX_ELEMENTS];
static uint32_t model_count;

static struct string element_value(struct model_element element, char *buffer)
{
    memset(buffer, 'a' + (int)(element.number % 3), element.bytes);
    buffer[element.bytes] = '\0';
    if (element.bytes == 0) /* An integer is stored as an integer. */
        sprintf(buffer, "%u", element.number);
    return string_of(buffer);
}

static void model_insert(uint32_t index, struct model_element element)
{
    memmove(plain + index + 1, plain + index, (model_count++ - index) * sizeof *plain);
    plain[index] = element;
}

static void plain_remove(uint32_t index, uint32_t count)
{
    model_count -= count;
    memmove(plain + index, plain + index + count, (model_count - index) * sizeof *plain);
}

static bool elements_equal(struct model_element a, struct model_element b)
{
    static char a_buffer[LONG_BYTES + 1], b_buffer[LONG_BYTES + 1];
    return string_equals(element_value(a, a_buffer), element_value(b, b_buffer));
}

/* The model's version of LREM. */
static void model_remove_equal(int64_t count, struct model_element element)
{
    uint32_t found = 0, max_count = (uint32_t)(count < 0 ? -count : count);
    for (uint32_t seen = 0, length = model_count; seen < length && found < max_count; seen++) {
        uint32_t index = count > 0 ? seen - found : length - 1 - seen;
        if (!elements_equal(plain[index], element))
            continue;
        plain_remove(index, 1);
        found++;
    }
}

static void edit_list(struct region *region, struct object *list, enum edit_op op, int64_t number,
                      struct string value)
{
    char packed[LONG_BYTES + 100], digits[24];
    sprintf(digits, "%lld", (long long)number);
    struct string arguments[2] = {string_of(digits), value};
    bool is_push = op == EDIT_LPUSH || op == EDIT_RPUSH;
    uint32_t first = is_push, count = is_push || op == EDIT_LPOP || op == EDIT_RPOP ? 1 : 2;
    uint32_t bytes = edit_packed_bytes(arguments + first, count);
    assert_true(bytes <= sizeof packed);
    edit_pack(packed, op, arguments + first, count);
    const struct edit edit = edit_unpack(packed, bytes);
    list_kind.edit(region, list, &edit);
}

/* Applies one random edit to both the list and the model. No edit leaves the list empty. */
static void edit_both(struct region *region, struct object *list, struct dice *rng)
{
    static char buffer[LONG_BYTES + 1];
    static const uint32_t lengths[] = {0,   0,    1,    20,   63,   64,
                                       500, 4000, 4095, 4096, 8180, LONG_BYTES};
    const struct model_element element = {draw(rng, 400), lengths[draw(rng, 12)]};
    const struct string value = element_value(element, buffer);
    uint32_t index = model_count == 0 ? 0 : draw(rng, model_count);
    uint32_t pop_count = model_count == 0 ? 0 : draw(rng, model_count < 9 ? model_count : 9);
    uint32_t choice = model_count < 2 ? 0 : draw(rng, model_count > 300 ? 24 : 16);
    if (choice < 4) {
        edit_list(region, list, choice < 2 ? EDIT_LPUSH : EDIT_RPUSH, 0, value);
        model_insert(choice < 2 ? 0 : model_count, element);
    } else if (choice < 11) {
        bool is_after = choice % 2 == 0;
        edit_list(region, list, EDIT_LINSERT, is_after ? -1 - (int64_t)index : index, value);
        model_insert(index + is_after, element);
    } else if (choice < 14) {
        edit_list(region, list, EDIT_LSET, index, value);
        plain[index] = element;
    } else if (choice == 14) {
        const struct model_element removed = plain[index];
        int64_t count = draw(rng, 2) == 0 || model_count == 2 ? 1 : -2;
        edit_list(region, list, EDIT_LREM, count, element_value(removed, buffer));
        model_remove_equal(count, removed);
    } else {
        edit_list(region, list, choice % 2 == 0 ? EDIT_LPOP : EDIT_RPOP, pop_count, value);
        plain_remove(choice % 2 == 0 ? 0 : model_count - pop_count, pop_count);
    }
}

/* Recounts the elements, nodes and totals, and compares them. */
static void assert_list_matches_model(const struct region *region, const struct object *list)
{
    static char buffer[LONG_BYTES + 1];
    struct sequence_position position = {0};
    uint64_t memory = 16 + 48, rdb = rdb_length_bytes(list->order.chunks.count), bulks = 0;
    uint32_t i = 0;
    assert_int_equal(list->order.count, model_count);
    for (uint32_t piece = 0; piece < list->order.chunks.count; piece++) {
        const struct sequence_chunk *node = sequence_chunk(region, &list->order, piece);
        uint32_t weight = LISTPACK_EMPTY;
        assert_true(node->count != 0);
        for (uint32_t item = 0; item < node->count; item++, i++) {
            struct string value = element_at(region, list, (struct sequence_position){piece, item});
            assert_true(string_equals(value, element_value(plain[i], buffer)));
            weight += listpack_bytes(value);
            bulks += resp_bulk_bytes(value.bytes);
        }
        assert_int_equal(node->weight, weight);
        memory += 48 + jemalloc_bytes(weight);
        rdb += 1 + rdb_length_bytes(weight) + weight;
    }
    struct object_sizes sizes;
    list_kind.sizes(list, 3, &sizes);
    assert_int_equal(sizes.memory, memory);
    assert_int_equal(sizes.rdb, rdb);
    assert_int_equal(sizes.aof, rewrite_headers_bytes(5, 3, model_count, 1) + bulks);
    for (i = 1; i < model_count; i++)
        assert_true(sequence_next(region, &list->order, &position));
    assert_false(sequence_next(region, &list->order, &position));
    position = sequence_find(region, &list->order, model_count - 1);
    for (i = model_count - 1; i > 0; i--) {
        assert_int_equal(sequence_index(region, &list->order, position), i);
        assert_true(sequence_previous(region, &list->order, &position));
    }
    assert_false(sequence_previous(region, &list->order, &position));
}

static void a_list_matches_the_reference_model(void **)
{
    for (uint32_t seed = 1; seed <= 12; seed++) {
        struct fixture *fixture = fixture_open(16, 16);
        struct region *region = &fixture->region;
        struct object list = {.type = OBJECT_LIST};
        struct dice rng = {seed};
        uint64_t before = region->arena_live;
        model_count = 0;
        for (uint32_t i = 0; i < 900; i++) {
            edit_both(region, &list, &rng);
            assert_int_equal(region->full, 0);
            if (i % 30 == 0)
                assert_list_matches_model(region, &list);
        }
        assert_list_matches_model(region, &list);
        list_kind.release(region, &list);
        sequence_clear(region, &list.order);
        assert_int_equal(region->arena_live, before);
        free(fixture);
    }
}

/* --- Blocking commands ------------------------------------------------------------------------ */

#define KEY_AND(key, element) "*2\r\n$1\r\n" key "\r\n$1\r\n" element "\r\n"

static uint32_t waiting_count(const struct world *world)
{
    const struct visitors *clients = &store_at(world, component_find(world, "cache"))->visitors;
    assert_true(clients->waiting.count != 0 || clients->awaited.rows.at == 0);
    return clients->waiting.count;
}

/* Sends a blocking command and waits until Redis has received it. */
static void send_blocking_command(struct world *world, uint32_t connection, const char *line)
{
    uint32_t before = waiting_count(world);
    app_send(world, connection, line);
    assert_string_equal(app_receive(world, connection, 3), "");
    assert_int_equal(waiting_count(world), before + 1);
}

static void assert_received(struct world *world, uint32_t connection, const char *expected)
{
    assert_string_equal(app_receive(world, connection, 3), expected);
}

static void the_longest_waiting_client_is_served_first(void **)
{
    struct world *world = external_app_world("save=");
    send_blocking_command(world, 1, "BLPOP a b 0");
    send_blocking_command(world, 2, "BRPOP b a 0");
    send_blocking_command(world, 3, "BLMOVE a c RIGHT LEFT 0");
    send_blocking_command(world, 4, "BLMPOP 0 2 c a LEFT COUNT 5");
    assert_app_reply(world, 5, "RPUSH b 1", ":1\r\n");
    assert_received(world, 1, KEY_AND("b", "1"));
    assert_int_equal(waiting_count(world), 3);
    assert_app_reply(world, 5, "RPUSH a 2 3 4 5",
                     ":4\r\n"); /* The length before the blocked clients pop. */
    assert_received(world, 2, KEY_AND("a", "5"));
    assert_received(world, 3, "$1\r\n4\r\n");
    assert_received(world, 4, "*2\r\n$1\r\na\r\n*2\r\n$1\r\n2\r\n$1\r\n3\r\n");
    assert_app_reply(world, 5, "EXISTS a b", ":0\r\n");
    assert_app_reply(world, 5, "LRANGE c 0 -1", "*1\r\n$1\r\n4\r\n");
    assert_int_equal(waiting_count(world), 0);
    plain_check(world);
    plain_close(world);
}

static void only_a_list_wakes_a_blocked_client(void **)
{
    struct world *world = external_app_world("save=");
    send_blocking_command(world, 1, "BLPOP a a 0");
    send_blocking_command(world, 2, "BRPOPLPUSH b text 0");
    assert_app_reply(world, 3, "SET a 1", "+OK\r\n");
    assert_app_reply(world, 3, "SET text 1", "+OK\r\n");
    assert_received(world, 1, "");
    assert_app_reply(world, 3, "DEL a", ":1\r\n");
    assert_app_reply(world, 3, "LPUSH a x", ":1\r\n");
    assert_received(world, 1, KEY_AND("a", "x"));
    assert_app_reply(world, 3, "LPUSH b x", ":1\r\n");
    assert_received(world, 2,
                    "-WRONGTYPE Operation against a key holding the wrong kind of value\r\n");
    assert_app_reply(world, 3, "LLEN b", ":1\r\n");
    assert_int_equal(waiting_count(world), 0);
    plain_close(world);
}

static void a_timeout_replies_as_redis_does(void **)
{
    static const char *const lines[] = {"BLPOP a 0.2", "BRPOP a b 0.2", "BLMPOP 0.2 1 a LEFT",
                                        "BLMOVE a b LEFT LEFT 0.2", "BRPOPLPUSH a b 0.2"};
    struct world *world = external_app_world("save=");
    for (uint32_t i = 0; i < 5; i++)
        send_blocking_command(world, i + 1, lines[i]);
    app_request(world, 6, "HELLO 3");
    send_blocking_command(world, 6, "BLPOP a 0.2");
    run_more_ms(world, 150);
    assert_int_equal(waiting_count(world), 6);
    run_more_ms(world, 160); /* The server's cron runs ten times a second. */
    for (uint32_t i = 0; i < 5; i++)
        assert_received(world, i + 1, "*-1\r\n");
    assert_received(world, 6, "_\r\n");
    assert_int_equal(waiting_count(world), 0);
    plain_close(world);
}

/* Commands sent after a blocking command are answered after it, in order. */
static void commands_after_a_blocking_command_wait_too(void **)
{
    struct world *world = external_app_world("save=");
    assert_app_reply(world, 1, "PING", "+PONG\r\n");
    app_send(world, 1, "BLPOP a 0");
    app_send(world, 1, "PING");
    app_send(world, 1, "BLPOP a 0");
    app_send(world, 1, "ECHO x");
    run_more_ms(world, 3);
    send_blocking_command(world, 2, "BLPOP a 0");
    assert_app_reply(world, 3, "RPUSH a 1", ":1\r\n");
    assert_received(world, 1, KEY_AND("a", "1") "+PONG\r\n");
    assert_app_reply(world, 3, "RPUSH a 2 3", ":2\r\n"); /* Client 2 has now waited longer. */
    assert_received(world, 2, KEY_AND("a", "2"));
    assert_received(world, 1, KEY_AND("a", "1") "+PONG\r\n" KEY_AND("a", "3") "$1\r\nx\r\n");
    assert_app_reply(world, 1, "PING", "+PONG\r\n");
    assert_int_equal(waiting_count(world), 0);
    plain_close(world);
}

static void a_disconnected_client_leaves_nothing_behind(void **)
{
    struct world *world = external_app_world("save=");
    uint32_t id = component_find(world, "cache");
    send_blocking_command(world, 1, "BLPOP a b 0");
    send_blocking_command(world, 2, "BLPOP a 0");
    send_blocking_command(world, 3, "BLPOP b 0");
    assert_true(world_input(
        world, &(struct external_app_input){.kind = EXTERNAL_APP_CLOSE_NOW, .number = 1}));
    run_more_ms(world, 3);
    assert_int_equal(waiting_count(world), 2);
    assert_app_reply(world, 4, "RPUSH a 1", ":1\r\n");
    assert_received(world, 2, KEY_AND("a", "1"));
    const struct blocked_command *last =
        arena_at(&world->region,
                 *(ref *)vector_at(&world->region, &store_at(world, id)->visitors.waiting, 0));
    assert_true(blocked_unblock_client(world, id, last->connection, true));
    waiting_check(world, id);
    assert_received(world, 3, "-UNBLOCKED client unblocked via CLIENT UNBLOCK\r\n");
    assert_int_equal(waiting_count(world), 0);
    send_blocking_command(world, 3, "BLPOP b 0");
    plain_say(world, "kill cache");
    run_more_ms(world, 3);
    assert_true(app_connections[3].closed);
    assert_int_equal(waiting_count(world), 0);
    back_again(world);
    plain_close(world);
}

static void becoming_a_replica_unblocks_waiting_clients(void **)
{
    struct world *world = external_app_world("save=");
    plain_say(world, "machine redis-2");
    plain_say(world, "add store other on redis-2");
    send_blocking_command(world, 1, "BLPOP a 0");
    assert_app_reply(world, 2, "PING", "+PONG\r\n");
    answers(world, "REPLICAOF other 6379", "OK");
    assert_received(
        world, 1,
        "-UNBLOCKED force unblock from blocking operation, instance state changed (master -> "
        "replica?)\r\n");
    run_more_ms(world, 3);
    assert_true(app_connections[1].closed);
    assert_int_equal(waiting_count(world), 0);
    assert_false(app_connections[2].closed);
    plain_check(world);
    plain_close(world);
}

/* --- Persistence and replication -------------------------------------------------------------- */

static void a_restart_and_a_replica_have_the_same_list(void **)
{
    static const char *const lines[] = {"RPUSH l a b c d e f g a b a",
                                        "LINSERT l BEFORE c x",
                                        "LINSERT l AFTER g \"y z\"",
                                        "LSET l -1 last",
                                        "LREM l -1 a",
                                        "LTRIM l 1 -2",
                                        "LMOVE l m LEFT RIGHT",
                                        "RPOPLPUSH l l",
                                        "LMPOP 2 none l RIGHT COUNT 2",
                                        "LPUSHX l 12",
                                        "RPUSHX none 1",
                                        "BLPOP l 0",
                                        "RPUSH k 1",
                                        "EXPIRE k 100",
                                        "LMOVE k k LEFT LEFT"};
    static char expected[300];
    struct world *world = store_world("save= appendonly=yes appendfsync=always");
    plain_say(world, "machine redis-2");
    plain_say(world, "add store copy on redis-2 replicaof=cache save=\"\"");
    run_more_ms(world, 8000);
    for (unsigned i = 0; i < sizeof lines / sizeof lines[0]; i++)
        ask(world, lines[i]);
    answers(world, "TTL k", "(integer) 100");
    snprintf(expected, sizeof expected, "%s", ask(world, "LRANGE l 0 -1"));
    assert_string_equal(expected, "1) \"b\"\n2) \"x\"\n3) \"c\"\n4) \"d\"\n5) \"e\"\n6) \"f\"");
    run_more_ms(world, 100);
    assert_string_equal(plain_answer(world, "tell copy LRANGE l 0 -1"), expected);
    plain_say(world, "power-cut redis-1");
    plain_say(world, "power-on redis-1");
    run_more_ms(world, 3000);
    answers(world, "LRANGE l 0 -1", expected);
    answers(world, "LRANGE m 0 -1", "1) \"b\"");
    plain_close(world);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_list_matches_the_reference_model),
        cmocka_unit_test(the_longest_waiting_client_is_served_first),
        cmocka_unit_test(only_a_list_wakes_a_blocked_client),
        cmocka_unit_test(a_timeout_replies_as_redis_does),
        cmocka_unit_test(commands_after_a_blocking_command_wait_too),
        cmocka_unit_test(a_disconnected_client_leaves_nothing_behind),
        cmocka_unit_test(becoming_a_replica_unblocks_waiting_clients),
        cmocka_unit_test(a_restart_and_a_replica_have_the_same_list),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
