/*
 * Tests the reported state of an external app's keys after a fault. A key that the app removed on
 * purpose is not lost, and a deleted key may reappear.
 */
/* Tier: ci, serve. */
#include "tests/unit/fixtures/external_app_fixture.h"

#include "sim/redis/store.h"
#include "tests/unit/fixtures/dice.h"

#define KEYS 128u

/* Returns the app's keys, each followed by a character from `symbols`, as in "a+ b? c~". */
static const char *format_keys(struct world *world)
{
    static const char symbols[] = {
        [EXTERNAL_APP_KEY_SAFE] = '+',           [EXTERNAL_APP_KEY_AT_RISK] = '?',
        [EXTERNAL_APP_KEY_UPDATE_AT_RISK] = '~', [EXTERNAL_APP_KEY_LOST] = 'x',
        [EXTERNAL_APP_KEY_REVERTED] = '<',       [EXTERNAL_APP_KEY_RESURRECTED] = '!',
        [EXTERNAL_APP_KEY_DELETE_AT_RISK] = '.'};
    static char buffer[2000];
    struct external_app_key keys[KEYS];
    struct text text = TEXT(buffer);
    struct external_app_key_counts counts =
        external_app_keys(world, component_find(world, "app"), keys, KEYS);
    text_clear(&text);
    text_add(&text, "");
    for (uint32_t i = 0; i < counts.total + counts.resurrected + counts.deletes_at_risk; i++) {
        if (keys[i].rewritten)
            continue; /* See format_losses(). */
        text_add(&text, text.used == 0 ? "" : " ");
        store_key_name(&text, world, keys[i].key);
        text_add_char(&text, symbols[keys[i].state]);
    }
    return buffer;
}

static void assert_keys(struct world *world, const char *when, const char *expected)
{
    if (strcmp(format_keys(world), expected) != 0)
        fail_msg("%s: `%s`, not `%s`", when, format_keys(world), expected);
}

/* Returns the key's outcome in the last fault: + unchanged, x lost, < reverted to an older
 * value, or ! deleted but present again. */
static char key_outcome(struct world *world, const char *name)
{
    static struct external_app_key writes[2000];
    uint32_t app = component_find(world, "app");
    uint64_t down_ns = ledger_fault_ns(world, app);
    uint64_t fault_ns = down_ns != 0 ? down_ns : world->now_ns;
    uint32_t count = external_app_writes(world, app, fault_ns, writes, 2000);
    for (uint32_t i = 0; i < count; i++) {
        char key[40];
        struct text text = TEXT(key);
        struct store_key key_state;
        text_clear(&text);
        store_key_name(&text, world, writes[i].key);
        if (strcmp(key, name) == 0)
            return (char)(!store_key_found(world, writes[i].write, fault_ns, &key_state) ? ' '
                          : key_state.deleted                                            ? '!'
                          : !key_state.lost                                              ? '+'
                          : key_state.there                                              ? '<'
                                                                                         : 'x');
    }
    return ' ';
}

static void power_off_and_on(struct world *world)
{
    plain_say(world, "power-cut redis-1");
    run_more_ms(world, 500);
    plain_say(world, "power-on redis-1");
    run_more_ms(world, 2000);
    plain_check(world);
}

/* --- Keys that the app removes on purpose ----------------------------------------------------- */

static void keys_that_the_app_removes_are_not_lost(void **)
{
    static const struct {
        const char *first, *second, *expected_keys;
    } rows[] = {
        {"SET k v", "DEL k", ""},
        {"SET k v", "GETDEL k", ""},
        {"SET k v", "EXPIRE k 0", ""},
        {"SET k v", "PEXPIRE k 100", ""},
        {"SET k v EX 1", "PING", ""},
        {"SET k v PX 50", "GET k", ""},
        {"SET k v", "RENAME k n", "n?"},
        {"SADD k a", "SPOP k", ""},
        {"RPUSH k a b", "LPOP k 2", ""},
        {"RPUSH k a", "RPOPLPUSH k n", "n?"},
        {"HSET k f v", "HDEL k f", ""},
        {"ZADD k 1 a", "ZPOPMIN k", ""},
        {"SADD k a", "SINTERSTORE k k none", ""},
        {"MSET k v n v", "FLUSHALL", ""},
        {"MSET k v n v", "FLUSHDB ASYNC", ""},
        {"RPUSH k a b", "FLUSHDB", ""},
    };
    for (unsigned i = 0; i < sizeof rows / sizeof *rows; i++) {
        struct world *world = external_app_world("save=\"\"");
        app_request(world, 1, rows[i].first);
        app_request(world, 1, rows[i].second);
        run_more_ms(world, 3000);
        assert_keys(world, rows[i].second, rows[i].expected_keys);
        if (plain_metric(world, "app.acked_lost") != 0)
            fail_msg("%s, %s: a loss", rows[i].first, rows[i].second);
        plain_check(world);
        plain_close(world);
    }
}

static void a_flush_in_a_transaction_is_not_a_loss(void **)
{
    struct world *world = external_app_world("save=\"\" appendonly=yes appendfsync=always");
    app_request(world, 1, "MSET a 1 b 2");
    app_request(world, 1, "MULTI");
    app_request(world, 1, "FLUSHALL");
    app_request(world, 1, "SET c 3");
    assert_app_reply(world, 1, "EXEC", "*2\r\n+OK\r\n+OK\r\n");
    run_more_ms(world, 100);
    assert_keys(world, "after EXEC", "c+");
    same(world, "app.acked_lost", 0);
    power_off_and_on(world);
    assert_keys(world, "after the power cut", "c+");
    same(world, "cache.keys", 1);
    plain_close(world);
}

/* The app did not flush its keys itself, so it still relies on them. */
static void a_flush_by_an_operator_is_a_loss(void **)
{
    struct world *world = external_app_world("save=\"\"");
    app_request(world, 1, "MSET a 1 b 2");
    answers(world, "FLUSHALL", "OK");
    run_more_ms(world, 100);
    assert_keys(world, "after FLUSHALL", "bx ax");
    assert_int_equal(key_outcome(world, "a"), 'x');
    same(world, "app.acked_lost", 2);
    app_request(world, 1, "SET c 3 EX 1000");
    answers(world, "EXPIRE c 1", "(integer) 1");
    run_more_ms(world, 3000);
    same(world, "app.acked_lost", 3);
    plain_check(world);
    plain_close(world);
}

/* The AOF and the replica get one FLUSHALL, however many keys there are. */
static void a_flush_is_one_command_in_the_aof(void **)
{
    struct world *world = external_app_world("save=\"\" appendonly=yes repl-diskless-sync-delay=0");
    plain_say(world, "machine redis-2");
    plain_say(world, "add store copy on redis-2 replicaof=cache");
    app_request(world, 1, "MSET a 1 b 2 c 3");
    run_more_ms(world, 3000);
    same(world, "copy.keys", 3);
    int64_t bytes = file_length(world, "appendonly.aof.1.incr.aof");
    app_request(world, 1, "FLUSHALL");
    run_more_ms(world, 2000);
    same(world, "copy.keys", 0);
    assert_int_equal(file_length(world, "appendonly.aof.1.incr.aof") - bytes, 18);
    plain_check(world);
    plain_close(world);
}

/* --- Keys that reappear ----------------------------------------------------------------------- */

static void a_deleted_key_may_reappear(void **)
{
    struct world *world = external_app_world("save=\"\"");
    app_request(world, 1, "MSET session:ann x session:bob y cart z");
    app_request(world, 1, "SAVE");
    app_request(world, 1, "DEL session:ann");
    app_request(world, 1, "SET cart w");
    assert_keys(world, "before", "cart~ session:bob+ session:ann.");
    power_off_and_on(world);
    assert_keys(world, "after", "cart< session:ann! session:bob+");
    assert_app_reply(world, 2, "GET session:ann", "$1\r\nx\r\n");
    app_request(world, 2, "DEL session:ann");
    app_request(world, 2, "SAVE");
    assert_keys(world, "deleted again", "cart< session:bob+");
    app_request(world, 2, "FLUSHALL"); /* Without save rules, it writes no snapshot. */
    power_off_and_on(world);
    assert_keys(world, "after the flush", "cart! session:bob!");
    plain_close(world);
}

/* A power cut can also undo a TTL. */
static void an_expired_key_may_reappear(void **)
{
    struct world *world = external_app_world("save=\"\"");
    app_request(world, 1, "SET token x EX 600");
    app_request(world, 1, "SAVE");
    app_request(world, 1, "EXPIRE token 1");
    run_more_ms(world, 3000);
    assert_keys(world, "expired", "");
    power_off_and_on(world);
    assert_keys(world, "after", "token!");
    run_more_ms(world, 600000);
    assert_keys(world, "when the old time is over", "");
    plain_close(world);
}

/* Returns the losses from faults since this time, as in "a x, b <". */
static const char *format_losses(struct world *world, uint64_t since_ns)
{
    static char buffer[2000];
    struct external_app_key keys[KEYS];
    struct text text = TEXT(buffer);
    struct external_app_key_counts counts =
        external_app_keys_since(world, component_find(world, "app"), since_ns, keys, KEYS);
    text_clear(&text);
    for (uint32_t i = 0; i < counts.lost + counts.resurrected; i++) {
        text_add(&text, i == 0 ? "" : ", ");
        store_key_name(&text, world, keys[i].key);
        text_add(&text, keys[i].state == EXTERNAL_APP_KEY_LOST       ? " x"
                        : keys[i].state == EXTERNAL_APP_KEY_REVERTED ? " <"
                                                                     : " !");
    }
    return buffer;
}

static void a_loss_stays_reported_when_the_app_keeps_writing(void **)
{
    struct world *world = external_app_world("save=\"\"");
    app_request(world, 1, "MSET session x cart y");
    app_request(world, 1, "SAVE");
    app_request(world, 1, "DEL session");
    app_request(world, 1, "SET cart z");
    app_request(world, 1, "INCR orders");
    app_request(world, 1, "INCR orders");
    app_request(world, 1, "SET brief 1");
    app_request(world, 1, "DEL brief");
    power_off_and_on(world);
    assert_string_equal(format_losses(world, 0), "orders x, cart <, session !");
    app_request(world, 2, "INCR orders");
    app_request(world, 2, "DEL session cart");
    assert_string_equal(format_losses(world, 0), "orders x, cart <, session !");
    app_request(world, 2, "FLUSHALL");
    app_request(world, 2, "SAVE");
    app_request(world, 2, "SET late 1");
    uint64_t second_ns = world->now_ns;
    assert_string_equal(format_losses(world, second_ns), "");
    power_off_and_on(world);
    assert_string_equal(format_losses(world, second_ns), "late x");
    assert_string_equal(format_losses(world, 0), "late x, orders x, cart <, session !");
    plain_close(world);
}

static void a_loss_in_a_failover_stays_reported(void **)
{
    struct world *world = external_app_world("save=\"\" repl-diskless-sync-delay=0");
    plain_say(world, "machine redis-2");
    plain_say(world, "add store copy on redis-2 replicaof=cache");
    app_request(world, 1, "SET copied 1");
    run_more_ms(world, 3000);
    plain_say(world, "cut redis-1 redis-2");
    app_request(world, 1, "SET order ann");
    plain_say(world, "power-cut redis-1");
    run_more_ms(world, 1000);
    app_open_connection(world, 2, "copy");
    app_request(world, 2, "REPLICAOF NO ONE");
    app_request(world, 2, "SET other 1");
    assert_string_equal(format_losses(world, 1), "order x");
    app_request(world, 2, "SET order bob");
    assert_string_equal(format_losses(world, 1), "order x");
    plain_close(world);
}

/* --- Connections ------------------------------------------------------------------------------ */

static enum external_app_half_open half_open_state(struct world *world, uint32_t connection)
{
    uint32_t target;
    return external_app_half_open(world, component_find(world, "app"), connection, &target);
}

static void only_a_keepalive_probe_resets_a_half_open_subscriber(void **)
{
    struct world *world = external_app_world("save=\"\"");
    app_request(world, 1, "SUBSCRIBE a b");
    app_send(world, 2, "BLPOP jobs 0");
    app_request(world, 3, "PSUBSCRIBE *");
    app_request(world, 3, "PUNSUBSCRIBE");
    run_more_ms(world, 500);
    assert_int_equal(half_open_state(world, 1), HALF_OPEN_NO);
    power_off_and_on(world);
    run_more_ms(world, 100000);
    assert_int_equal(half_open_state(world, 1), HALF_OPEN_SUBSCRIBED);
    assert_int_equal(half_open_state(world, 2), HALF_OPEN_WAITING);
    assert_int_equal(half_open_state(world, 3), HALF_OPEN_IDLE);
    assert_true(world_input(
        world, &(struct external_app_input){.kind = EXTERNAL_APP_KEEPALIVE, .number = 1}));
    run_more_ms(world, 10);
    assert_true(app_connections[1].closed);
    assert_false(app_connections[2].closed);
    same(world, "app.broken", 1);
    plain_close(world);
}

/* --- Random runs ------------------------------------------------------------------------------ */

#define KEY_COUNT 6u

/* The values that the app expects. 0 means that the key does not exist. */
struct expected_state {
    unsigned values[KEY_COUNT];
};

static void send_random_command(struct world *world, struct dice *rng,
                                struct expected_state *expected_state, unsigned value)
{
    unsigned name = draw(rng, KEY_COUNT), other = draw(rng, KEY_COUNT);
    char line[100];
    switch (draw(rng, 12)) {
    case 0:
        snprintf(line, sizeof line, "DEL n%u", name);
        expected_state->values[name] = 0;
        break;
    case 1:
        snprintf(line, sizeof line, "SET n%u %u PX 5", name, value); /* expires at once */
        expected_state->values[name] = 0;
        break;
    case 2:
        snprintf(line, sizeof line, "MSET n%u %u n%u %u", name, value, other, value);
        expected_state->values[name] = expected_state->values[other] = value;
        break;
    case 3:
        snprintf(line, sizeof line, draw(rng, 2) ? "FLUSHALL" : "FLUSHDB");
        *expected_state = (struct expected_state){0};
        break;
    case 4:
        snprintf(line, sizeof line, "BGSAVE");
        break;
    default:
        snprintf(line, sizeof line, "SET n%u %u", name, value);
        expected_state->values[name] = value;
        break;
    }
    app_request(world, 1, line);
    run_more_ms(world, 10);
}

/* Asserts that the list is right about each key: unchanged, lost, reverted or reappeared. */
static void assert_key_list_correct(struct world *world,
                                    const struct expected_state *expected_state, uint64_t seed,
                                    char outcomes[KEY_COUNT])
{
    const char *list = format_keys(world);
    for (unsigned name = 0; name < KEY_COUNT; name++) {
        char line[20], expected_value[20];
        snprintf(line, sizeof line, "GET n%u", name);
        snprintf(expected_value, sizeof expected_value, "\"%u\"", expected_state->values[name]);
        const char *actual = ask(world, line), *at = strstr(list, line + 4);
        bool exists = strcmp(actual, "(nil)") != 0,
             should_exist = expected_state->values[name] != 0;
        char symbol = (char)(at == NULL ? ' ' : at[2]);
        const char *allowed_symbols = !should_exist                         ? exists ? "!" : " ."
                                      : !exists                             ? "x"
                                      : strcmp(actual, expected_value) == 0 ? "+?~"
                                                                            : "<";
        outcomes[name] = allowed_symbols[0];
        if (strchr(allowed_symbols, symbol) == NULL ||
            key_outcome(world, line + 4) != allowed_symbols[0])
            fail_msg("seed %llu: n%u is %s, the app has %s, the list says `%s`, and `%c`",
                     (unsigned long long)seed, name, actual, should_exist ? expected_value : "none",
                     list, key_outcome(world, line + 4));
    }
}

static void the_key_list_is_correct_after_any_fault(void **)
{
    static const char *const settings[] = {"save=\"\"", "save=\"1 1\"", "save=\"\" appendonly=yes",
                                           "appendonly=yes appendfsync=always"};
    for (uint64_t seed = 1; seed <= 12; seed++) {
        struct dice rng = {seed};
        struct expected_state expected_state = {0};
        char outcomes[KEY_COUNT], losses[200];
        struct world *world = external_app_world(settings[seed % 4]);
        for (unsigned round = 0; round < 6; round++) {
            uint64_t round_ns = world->now_ns;
            for (unsigned i = 0; i < 12; i++)
                send_random_command(world, &rng, &expected_state, 1 + round * 100 + i);
            if (draw(&rng, 3) == 0) {
                plain_say(world, "restart cache after 100ms");
                run_more_ms(world, 2000);
            } else {
                power_off_and_on(world);
            }
            assert_key_list_correct(world, &expected_state, seed, outcomes);
            snprintf(losses, sizeof losses, "%s", format_losses(world, round_ns));
            app_request(world, 1, "PING");                      /* The old connection is reset. */
            for (unsigned name = 0; name < KEY_COUNT; name++) { /* Rewrite every key. */
                char line[20];
                expected_state.values[name] = 50 + round * 100 + name;
                snprintf(line, sizeof line, "SET n%u %u", name, expected_state.values[name]);
                app_request(world, 1, line);
                line[6] = '\0'; /* New writes do not change the reported outcome. */
                assert_int_equal(key_outcome(world, line + 4), outcomes[name]);
                const char *reported = strstr(losses, line + 4);
                assert_int_equal(reported == NULL ? ' ' : reported[3],
                                 outcomes[name] == '+' ? ' ' : outcomes[name]);
            }
            assert_string_equal(format_losses(world, round_ns), losses);
        }
        plain_check(world);
        plain_close(world);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(keys_that_the_app_removes_are_not_lost),
        cmocka_unit_test(a_flush_in_a_transaction_is_not_a_loss),
        cmocka_unit_test(a_flush_by_an_operator_is_a_loss),
        cmocka_unit_test(a_flush_is_one_command_in_the_aof),
        cmocka_unit_test(a_deleted_key_may_reappear),
        cmocka_unit_test(an_expired_key_may_reappear),
        cmocka_unit_test(a_loss_stays_reported_when_the_app_keeps_writing),
        cmocka_unit_test(a_loss_in_a_failover_stays_reported),
        cmocka_unit_test(only_a_keepalive_probe_resets_a_half_open_subscriber),
        cmocka_unit_test(the_key_list_is_correct_after_any_fault),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
