/* Tests the route language: parsing, errors, edits, blocks in files, and outcomes as metrics. */
#include "tests/unit/fixtures/session_fixture.h"

#include "lab/world_edit/world_writer.h"
#include "sim/route/print.h"
#include "sim/route/route.h"
#include "tests/unit/fixtures/dice.h"

#define SYSTEM                                                                                     \
    "machine m\nmachine n\nadd mysql db on m\nadd table t on db rows=5\nadd table u on db\n"       \
    "add store cache on m\nadd store other on m\nadd kafka broker on m\nadd server card on n\n"    \
    "add sentinel s1 on n watch=cache\nadd sentinel s2 on n watch=cache\n"                         \
    "add balancer lb on n to=card\nadd balancer proxy on n to=cache mode=tcp\n"                    \
    "route charge \"if key == 1 throw declined\"\n"
#define COUPONS                                                                                    \
    "begin; lock c; n = select t 1; if n <= 0 return sold-out; insert u user; "                    \
    "update t 1 = n - 1; unlock c; commit"

static struct session *built(const char *script)
{
    struct session *session = opened(script);
    assert_int_not_equal(session_build(session), SESSION_FAILED);
    return session;
}

static struct world *world_of(struct session *session)
{
    return session_variant(session, 0)->world;
}

static const struct route_definition *definition_of(struct session *session, const char *name)
{
    const struct world *world = world_of(session);
    return route_definition_at(world, route_of(world, component_find(world, name))->definition);
}

static void assert_lines(struct session *session, const char *name, const char *expected)
{
    char lines[COMMAND_BYTES];
    route_print(&TEXT(lines), world_of(session), definition_of(session, name), "; ");
    assert_string_equal(lines, expected);
}

static uint64_t region_hash(const struct world *world)
{
    uint64_t hash = 0;
    for (int i = 0; i < REGION_SPANS; i++) {
        struct region_span span = region_span(&world->region, i);
        for (uint64_t at = 0, word = 0; at + sizeof word <= span.bytes; at += sizeof word) {
            memcpy(&word, (const char *)world + span.offset + at, sizeof word);
            hash = hash * 1099511628211u + word;
        }
    }
    return hash;
}

/* In `marked`, ^ precedes the character that the error must point at. */
static void assert_refused(struct session *session, const char *marked, const char *expected)
{
    char typed[COMMAND_BYTES], message[1024];
    struct command command;
    struct error error;
    int column = (int)strcspn(marked, "^");
    uint64_t before = region_hash(world_of(session));
    text_printf(&TEXT(typed), "%.*s%s", column, marked, marked + column + 1);
    assert_true(language_split(&command, typed, 0, &error));
    if (world_command(world_of(session), &command, &TEXT(message), &error))
        fail_msg("accepted: %s", typed);
    language_error(&TEXT(message), NULL, &command, &error, LANGUAGE_EN);
    if (!strstr(message, expected) || language_column(&command, &error) != (uint32_t)column + 1)
        fail_msg("%s gave %s", marked, message);
    if (strncmp(typed, "set ", 4) != 0) /* `set` allocates and frees its value. */
        assert_int_equal(region_hash(world_of(session)), before);
}

static void every_step_form_survives_parsing_and_printing(void **)
{
    static const char *const routes[] = {
        "begin isolation=serializable retry=3 retry_delay=5ms; a = select t key for update; "
        "begin requires-new; insert u; commit; commit timeout=1s catch conflict return busy",
        "begin; insert t; commit; after-commit if key > 1 n = select t 1 catch error; "
        "after-commit begin requires-new; insert u; commit",
        "l = select t limit 1000 offset random(9) for update skip locked; select t l for share; "
        "for k in l v = select count t k cpu=1ms time=2ms; n = l - -3; delete t l where value != "
        "nil",
        "insert t id = user + 1 catch duplicate-key; insert t = 4; update t 1 = value - 1 where "
        "value > 0; select count u; v = -9223372036854775808",
        "v = get s1,s2 p:key sync=yes; if v == nil set proxy p:key = 1 nx ttl=5s jitter=10%; "
        "incr cache n by=-1 ttl=1s; delete cache p:7 timeout=1s catch error work 1ms",
        "a = now / 1000; a = a % -7; update t 1 = value * a where value < now; incr cache w:now "
        "by=a; "
        "now = incr cache n by=random(3) ttl=1s; incr cache n by=now",
        "lock a wait=0s catch lock-timeout throw busy; lock b:id in cache lease=3s poll=5ms "
        "replicas=1; sleep 1s; unlock a; unlock b:id",
        "n = expire cache k:user 1.5s nx jitter=5%; expire s1,s2 k 1min; expire = n; n = expire + "
        "1",
        "publish broker t:id confirms=yes; call card; r = call lb charge retry=2 catch declined "
        "return"};
    struct session *session = built(SYSTEM);
    char buffer[COMMAND_BYTES];
    struct route_definition steps;
    struct error error;
    for (size_t i = 0; i < sizeof routes / sizeof *routes; i++) {
        text_printf(&TEXT(buffer), "route r \"%s\"", routes[i]);
        line(session, buffer);
        assert_lines(session, "r", routes[i]);
        assert_true(route_preview(world_of(session), 0, routes[i], &steps, &error));
        route_print(&TEXT(buffer), world_of(session), &steps, "; ");
        assert_string_equal(buffer, routes[i]);
    }
    session_close(session);
}

static const char *const invalid_routes[][2] = {
    {"^selct t 1", "did you mean `select`"},
    {"n = ^selct t 1", "did you mean `select`"},
    {"select t 1 ^where value == 1", "only `select count`"},
    {"select t ^for update", "unexpected `for`"},
    {"select count t where ^parent == 1", "`value`"},
    {"select count t where value == 1 for share ^now", "[where CONDITION]"},
    {"lock a in db ^lease=1s", "only to a lock in Redis"},
    {"^goto 3", "unknown step"},
    {"n = 1; if ^n<=0 return", "`n <= 0`"},
    {"n = 1; if n ^<=0 return", "`<= 0`"},
    {"^n=select t 1", "`n = select`"},
    {"n = 1; update t 1 = ^n-1", "`n - 1`"},
    {"a = 1; b = ^a*2", "`a * 2`"},
    {"a = 1; b = ^a/-2", "`a / -2`"},
    {"a = 1; b = a ^%2", "`% 2`"},
    {"update t 1 = value % ^0", "division by zero"},
    {"l = select t limit 2; incr cache k by=^l", "is a list"},
    {"incr cache k by=^n", "no earlier step"},
    {"incr cache k by=^1.5", "whole number"},
    {"incr cache k by=^1k", "whole number"},
    {"incr cache k by=^-random(3)", "`m = 0 - random(3)`"},
    {"incr cache k by=^value", "exists only"},
    {"n = 1; incr cache k by=^n*2", "earlier line"},
    {"set cache ^k=5", "`k = 5`"},
    {"if key ^return", "TERM ==|"},
    {"if key == ^1", "missing step"},
    {"select ^nothing 1", "unknown name"},
    {"select ^cache 1", "a table is required"},
    {"select ^t", "missing argument"},
    {"select t 1 for update ^skip locked", "needs `limit`"},
    {"select ^* from t", "`select TABLE KEY`"},
    {"select ^value from t", "`select TABLE KEY`"},
    {"if key == 1 ^and id == 2 return", "one `if` per line"},
    {"delete t 1 where value == 1 ^or value == 2", "one comparison"},
    {"if key == 1 return; ^else throw no", "opposite condition"},
    {"if key == 1 sleep 1s ^else return", "opposite condition"},
    {"return ^timeout", "`throw timeout`"},
    {"insert t catch duplicate-key return ^refused", "`throw refused`"},
    {"select t 1 ^2", "unexpected"},
    {"select t limit ^1001", "from 1 to 1000"},
    {"select t limit 5 for share ^update", "unexpected"},
    {"select t ^random(0)", "out of range"},
    {"n = ^9223372036854775808", "out of range"},
    {"select t ^n", "no earlier step"},
    {"n = ^n + 1", "no earlier step"},
    {"insert t = ^value", "exists only"},
    {"^key = 1", "cannot be a variable"},
    {"^count = 1", "cannot be a variable"},
    {"a = 1; b = 1; c = 1; d = 1; e = 1; f = 1; g = 1; h = 1; ^i = 1", "at most 8"},
    {"n = ^sleep 1s", "no result"},
    {"l = select t limit 2; update t ^l = 1", "is a list"},
    {"l = select t limit 2; get cache k:^l", "is a list"},
    {"n = 1; for k in ^n select t k", "is a number"},
    {"l = select t limit 2; ^l = 1", "both a list and a number"},
    {"l = select t limit 2; for k in l ^l = select t limit 1", "cannot assign"},
    {"get ^db k", "is not valid"},
    {"get ^lb k", "is not valid"},
    {"get ^cache,other k", "is not valid"},
    {"get s1,^cache k", "is not valid"},
    {"get cache k ^ttl=1s", "no option"},
    {"get cache k ^timout=1s", "did you mean `timeout`"},
    {"get cache k timeout=1s ^timeout=2s", "twice"},
    {"set cache k = 1 ttl=^0s", "out of range"},
    {"^set cache k = 1 jitter=5%", "needs `ttl`"},
    {"^get cache k pipeline=yes", "must follow `for"},
    {"l = select t limit 2; for k in l ^get cache fresh:k sync=yes pipeline=yes", "`sync=yes`"},
    {"l = select t limit 2; for k in l ^delete cache t:k pipeline=yes", "cached rows"},
    {"l = select t limit 2; for k in l delete t k ^pipeline=yes", "no option"},
    {"lock c ^lease=1s", "in REDIS lease="},
    {"lock c wait=1s ^replicas=connected", "in REDIS replicas="},
    {"lock c ^poll=5ms", "in REDIS poll="},
    {"lock c ^timeout=5ms", "in REDIS timeout="},
    {"lock c ^ttl=1s", "no option"},
    {"t = now - ^1s", "write 1000 instead"},
    {"if now > ^1.5min return", "write 90000 instead"},
    {"set cache k = ^-20ms", "write -20 instead"},
    {"get cache k:^1h", "write 3600000 instead"},
    {"t = now + ^500us", "whole milliseconds"},
    {"n = ^4KiB", "no unit"},
    {"n = 3 * ^10%", "no unit"},
    {"t = 1; incr cache ^q:user:t", "only one term"},
    {"lock ^rate:limit:user", "`rate.limit:user`"},
    {"sleep ^-1s", "is negative"},
    {"set cache k = 1 ttl=^-5min", "is negative"},
    {"^expire cache k", "needs a duration"},
    {"^expire cache k nx", "needs a duration"},
    {"expire cache k ^60", "needs a unit"},
    {"expire cache k ^0s", "out of range"},
    {"expire cache k 1s ^ttl=2s", "twice"},
    {"expire ^k 60s", "name of a Redis"},
    {"^pexpire cache k 100", "`expire REDIS ITEM 10s`"},
    {"begin isolation=^snapshot", "read-committed"},
    {"publish ^cache k", "rabbitmq or kafka"},
    {"call ^proxy", "one server"},
    {"call card ^t", "one route"},
    {"call card ^r", "call itself"},
    {"call card charge catch ^stolen", "unknown error"},
    {"select t 1 catch ^declined", "unknown error"},
    {"return ^failed", "is a metric"},
    {"throw ^latency-p99", "is a metric"},
    {"throw ^ok", "is a metric"},
    {"work 1ms; ^commit", "no open `begin`"},
    {"lock c:key; ^unlock c:id", "no open `lock`"},
    {"lock c; ^lock c in cache", "not reentrant"},
    {"lock a; lock b; lock c; lock d; ^lock e", "at most 4"},
    {"lock a; if 1 > 2 unlock a; ^lock a", "not reentrant"},
    {"lock a; if 1 > 2 unlock a; lock b; lock c; lock d; ^lock e", "at most 4"},
    {"lock a; select t 1 catch error ^unlock a", "cannot follow `catch`"},
    {"begin; select t 1; ^begin", "already open"},
    {"begin; begin requires-new; ^begin requires-new", "already open"},
    {"select t 1; ^after-commit work 1ms", "needs the `commit`"},
    {"begin; begin requires-new; insert t; commit; ^after-commit work 1ms", "needs the `commit`"},
    {"begin; insert t; commit; begin; ^after-commit insert t", "needs the `commit`"},
    {"begin; insert t; commit; after-commit ^begin; insert t", "`begin requires-new`"},
    {"work 1ms; ^begin; sleep 1s; commit", "no SQL statement"},
    {"if key == 1 ^begin", "cannot follow `if`"},
    {"begin; select t 1 catch error ^commit", "cannot follow `catch`"},
    {"l = select t limit 2; for k in l ^lock c:k", "cannot follow `for`"},
};

static void a_pipeline_on_redis_cluster_is_refused(void **)
{
    struct session *session = built(SYSTEM "add store node on n cluster-enabled=yes\n");
    assert_refused(session,
                   "route r \"l = select t limit 2; for k in l ^get node c:k pipeline=yes\"",
                   "not supported with Redis Cluster");
    session_close(session);
}

static void bad_routes_are_refused_at_their_column(void **)
{
    struct session *session = built(SYSTEM);
    char buffer[COMMAND_BYTES];
    for (size_t i = 0; i < sizeof invalid_routes / sizeof *invalid_routes; i++) {
        text_printf(&TEXT(buffer), "route r \"work 1ms; %s\"", invalid_routes[i][0]);
        assert_refused(session, buffer, invalid_routes[i][1]);
    }
    struct text text = TEXT(buffer);
    text_add(&text, "route r \"");
    for (unsigned i = 1; i < ROUTE_LINES_MAX; i++)
        text_add(&text, "work 1ms; ");
    size_t lines = text.used;
    text_add(&text, "^lock c\"");
    assert_refused(session, buffer, "1 to 32 steps");
    text.used = lines;
    text_add(&text, "work 1ms; ^work 1ms\"");
    assert_refused(session, buffer, "1 to 32 steps");
    assert_refused(session, "route r ^\" ; \"", "1 to 32 steps");
    assert_refused(session, "set u value=^-1", "from 0 to");
    assert_refused(session, "route ^db \"work 1ms\"", "already in use");
    assert_refused(session, "route ^R \"work 1ms\"", "invalid name");
    session_close(session);
}

static void typed_commands_can_be_joined(void **)
{
    struct session *session = built(SYSTEM);
    refused(session, "kill card && kil cache", ERROR_UNKNOWN_COMMAND, 14);
    assert_true(holds(session, "card.up == 1"));
    line(session, "tell cache RPUSH l a && b && tell cache LLEN l");
    assert_non_null(strstr(said, "3"));
    line(session, "run 1s && variant a kill card && kill cache");
    line(session, "variant b");
    line(session, "run 1s && keep a && run 1s && rewind 1.5s");
    assert_true(holds(session, "card.up == 0") && holds(session, "cache.up == 0"));
    session_close(session);
}

static void edits_change_the_lines(void **)
{
    struct session *session = built(SYSTEM "route r \"" COUPONS "\"\n");
    assert_refused(session, "edit r move ^commit before begin", "no open `begin`");
    assert_refused(session, "edit r remove ^select", "assigns the variable `n`");
    assert_refused(session, "edit r remove ^9", "matches no line");
    assert_refused(session, "edit r remove ^sel", "matches no line");
    assert_refused(session, "edit r add \"work 1ms; ^slep 1s\" after 1", "did you mean");
    assert_refused(session, "edit r move 1 ^over 2", "before");
    assert_refused(session, "edit ^db remove 1", "one route");
    assert_refused(session, "break r update pause ^5s", "for");
    assert_refused(session, "break r update sleep ^0s", "out of range");
    line(session, "edit r move unlock after commit");
    line(session, "edit r move lock before 1");
    line(session, "edit r replace \"n = select\" \"n  =  select t 1 for update\"");
    line(session, "edit r add \"insert t; sleep 60s\" before update");
    assert_refused(session, "edit r remove ^insert", "matches 2 lines");
    line(session, "edit r remove \"insert u\"");
    line(session, "edit r remove return");
    assert_lines(session, "r",
                 "lock c; begin; n = select t 1 for update; insert t; sleep 60s; update t 1 = n - "
                 "1; commit; unlock c");
    line(session, "break r update kill");
    line(session, "edit r remove begin");
    assert_int_equal(
        route_of(world_of(session), component_find(world_of(session), "r"))->pending_break.fault,
        ROUTE_FAULT_NONE);
    line(session, "edit r remove lock");
    line(session, "edit r add \"lock d:key; begin\" before insert");
    assert_lines(session, "r",
                 "n = select t 1 for update; lock d:key; begin; insert t; sleep 60s; update t 1 = "
                 "n - 1; commit; unlock d:key");
    assert_true(holds(session, "r.sold-out == 0"));
    session_close(session);
}

static void calls_cannot_form_a_cycle_and_used_components_cannot_be_removed(void **)
{
    struct session *session =
        built(SYSTEM "route pay \"call lb charge; insert u\"\n"
                     "route plain \"call lb\"\n"
                     "add client c on m to=card route=pay:50%,plain:50% rate=0/s\n");
    assert_refused(session, "edit charge add \"work 1ms; ^call card pay\"", "call itself");
    assert_refused(session, "set card route=^plain", "call itself");
    line(session, "set card route=charge");
    assert_refused(session, "edit charge add \"work 1ms; ^call lb\"", "call itself");
    line(session, "edit charge add \"throw stolen\"");
    assert_true(holds(session, "pay.stolen == 0") && holds(session, "plain.declined == 0"));
    assert_refused(session, "remove ^u", "pay still uses u");
    assert_refused(session, "remove ^plain", "c still uses plain");
    line(session, "route slow \"sleep 2s; select t 1\"");
    line(session, "set c route=slow rate=10/s");
    line(session, "run 1s");
    line(session, "set c route=pay rate=0/s");
    line(session, "edit slow remove select");
    assert_refused(session, "remove ^t", "slow still uses t");
    assert_refused(session, "remove ^slow", "still running");
    line(session, "run 3s");
    line(session, "remove t");
    line(session, "remove slow");
    session_close(session);
}

static void assert_file_error(const char *script, const char *expected)
{
    char message[1024];
    struct session *session = opened(script);
    assert_int_equal(session_build(session), SESSION_FAILED);
    language_error(&TEXT(message), "f", session_failed_command(session), session_error(session),
                   LANGUAGE_EN);
    message[strlen(expected)] = 0;
    assert_string_equal(message, expected);
    session_close(session);
}

static void blocks_are_joined_and_errors_point_at_their_lines(void **)
{
    struct session *session = built(" route r # \"comment\r\n\t lock  c # one\r\n# two\n\n"
                                    "\xC2\xA0 work 1ms; sleep 2s\n\n machine m\n");
    assert_lines(session, "r", "lock c; work 1ms; sleep 2s; unlock c");
    assert_int_not_equal(component_find(world_of(session), "m"), 0);
    session_close(session);
    assert_file_error("seed 1\nroute r\n  n = 1 # one\n\n# two\n    if n<=0 return\n",
                      "f:6:8: operators");
    assert_file_error("route r\n  work 1ms\n\n  work 1ms\n\nkill nobody\n", "f:6:6: unknown name");
    assert_file_error("route r\nmachine m\n", "f:1:7: the route `r` has no steps");
}

static void on_candidate(void *user, const char *word, const char *)
{
    text_printf(user, "%s ", word);
}

static void assert_completes(struct session *session, const char *typed, const char *expected)
{
    char buffer[1024] = "";
    session_complete(session, typed, on_candidate, &TEXT(buffer));
    assert_string_equal(buffer, expected);
}

static void outcomes_and_lines_are_available_at_the_prompt(void **)
{
    struct session *session = built(SYSTEM "route r \"" COUPONS "\"\n");
    assert_completes(session, "print r.so", "r.sold-out ");
    assert_completes(session, "edit ", "charge r ");
    assert_completes(session, "edit r move un", "unlock ");
    assert_completes(session, "edit r move unlock ", "before after ");
    assert_completes(session, "break r update ", "kill pause sleep ");
    line(session, "print r");
    assert_non_null(strstr(said, "r.sold-out 0\n"));
    line(session, "show r");
    assert_non_null(strstr(said, " 7  unlock c\n"));
    session_hide(session, (const char *const[]){"r.sold-out", NULL});
    said_used = 0;
    line(session, "show r");
    line(session, "print r");
    assert_null(strstr(said, "r.sold-out"));
    assert_null(strstr(said, "  sold-out "));
    refused(session, "report route r", ERROR_HIDDEN, 8);
    session_close(session);
}

static void a_saved_world_defines_routes_before_their_users(void **)
{
    char *saved = world_writer_merge(
        "machine m\nadd server a on m\nadd balancer lb on m to=a\nroute gone\n  work 1ms\n"
        "route r\n  call lb\n  # note\n  work 1ms\nadd server b on m route=r\n",
        "route s \"work 1ms\"\nedit s add \"sleep 1s\"\nset a route=s\nremove gone\n");
    struct session *session = built(saved);
    assert_lines(session, "r", "call lb; work 1ms");
    assert_lines(session, "s", "work 1ms; sleep 1s");
    assert_non_null(strstr(saved, "route=s"));
    assert_null(strstr(saved, "gone"));
    session_close(session);
    free(saved);
}

/* Mutates a valid route word by word. Each result must be refused or survive a round trip
 * through printing. */
static void mutated_routes_are_refused_or_survive_printing(void **)
{
    struct session *session = built(SYSTEM "route r \"" COUPONS "\"\n");
    const struct world *world = world_of(session);
    struct dice rng = {48};
    char source[COMMAND_BYTES], printed[COMMAND_BYTES], word[80];
    struct route_definition first, second;
    struct error error;
    unsigned accepted = 0;
    for (unsigned round = 0; round < 3000; round++) {
        struct text text = TEXT(source);
        text_clear(&text);
        for (const char *rest = COUPONS; text_list_next(&rest, word, sizeof word);) {
            const char *other =
                invalid_routes[draw(&rng, sizeof invalid_routes / sizeof *invalid_routes)][0];
            if (draw(&rng, 20) == 0)
                for (unsigned skip = 1 + draw(&rng, 4);
                     skip > 0 && text_list_next(&other, word, sizeof word);)
                    skip--;
            text_printf(&text, "%s ", word + (word[0] == '^'));
        }
        uint32_t names = world->names.count;
        if (!route_preview(world, 0, source, &first, &error)) {
            assert_in_range(error.byte, 0, strlen(source));
            continue;
        }
        assert_int_equal(world->names.count, names);
        text_printf(&TEXT(printed), "route r%u \"%s\"", accepted++ % 2, source);
        struct command command;
        assert_true(language_split(&command, printed, 0, &error));
        if (!world_command(world_of(session), &command, &TEXT(word), &error))
            fail_msg("%s", printed);
        route_print(&TEXT(printed), world, &first, "; ");
        assert_true(route_preview(world, 0, printed, &second, &error));
        assert_memory_equal(&first, &second, sizeof first);
    }
    assert_in_range(accepted, 100, 2900);
    session_close(session);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(every_step_form_survives_parsing_and_printing),
        cmocka_unit_test(a_pipeline_on_redis_cluster_is_refused),
        cmocka_unit_test(bad_routes_are_refused_at_their_column),
        cmocka_unit_test(typed_commands_can_be_joined),
        cmocka_unit_test(edits_change_the_lines),
        cmocka_unit_test(calls_cannot_form_a_cycle_and_used_components_cannot_be_removed),
        cmocka_unit_test(blocks_are_joined_and_errors_point_at_their_lines),
        cmocka_unit_test(outcomes_and_lines_are_available_at_the_prompt),
        cmocka_unit_test(a_saved_world_defines_routes_before_their_users),
        cmocka_unit_test(mutated_routes_are_refused_or_survive_printing),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
