/* Tests that a brief blames a chat's downtime on offline users only if they were offline. */
/* Tier: first, design. */
#include "tests/unit/fixtures/progress_fixture.h"

#include "lab/modes/brief/rules/brief.h"

#define OFFLINE "The users were offline."

static const char brief_text[] =
    "---\nid: chat\ntitle: Chat\nbudget: 99 USD\n---\n## brief\n\nChat.\n\n## trials\n\n"
    "```lab trial \"Crash\"\nrun 2s\nmark\nset a restart=no\nat 3s kill a\nat 3s pause spare\nrun "
    "12s\n"
    "need \"Downtime\" people.dark <= 3s\nmiss \"" OFFLINE "\"\n"
    "need \"World\" world.dark.since <= 3s\nmiss \"" OFFLINE "\"\n"
    "need \"Missed\" people.missed.since == 0\nmiss \"" OFFLINE "\"\n```\n";

enum { NEED_DOWNTIME, NEED_WORLD, NEED_MISSED };

/* The users send 150 messages a second, and a connection to Redis publishes at most 100. */
static const char world_text[] =
    "network latency=5ms\nmachine phones\nmachine edge ram=1GiB\nmachine one ram=1GiB\n"
    "machine two ram=1GiB\nadd store hub on edge\nadd store spare on one\n"
    "add server a on one stack=netty websocket=yes heap=512m bus=hub\n"
    "add server b on two stack=netty websocket=yes heap=512m bus=hub\n"
    "add balancer lb on edge to=a,b inter=200ms\n"
    "add client people on phones to=lb op=ws connections=150 connect_rate=1000/s send=1/s room=3 "
    "timeout=2s retry=unlimited retry_delay=100ms\n";

static struct where folder;
static struct brief *brief;
static struct brief_result result;

static void write_file(const char *name, const char *text)
{
    char path[2 * PATH_OF] = "";
    text_printf(&TEXT(path), "%s/%s", folder.folder, name);
    FILE *file = fopen(path, "w");
    assert_non_null(file);
    assert_true(fputs(text, file) >= 0);
    assert_int_equal(fclose(file), 0);
}

static int open_brief(void **)
{
    char problem[1024] = "";
    folder = place_make();
    write_file("en.md", brief_text);
    write_file("ko.md", brief_text);
    write_file("world.lab", world_text);
    brief = brief_open(folder.folder, LANGUAGE_EN, &TEXT(problem));
    assert_string_equal(problem, "");
    return 0;
}

static int close_brief(void **)
{
    brief_close(brief);
    place_remove(&folder);
    return 0;
}

static void evaluate(const char *changes)
{
    char design[2048] = "", problem[1024] = "";
    text_printf(&TEXT(design), "%s%s\n", world_text, changes);
    brief_evaluate(brief, design, &(struct brief_options){.jobs = 1}, &result, &TEXT(problem));
    assert_string_equal(problem, "");
}

static void assert_reason(uint32_t need, enum language language, const char *expected)
{
    assert_false(result.requirements[need].passed);
    const char *reason = brief_failure_reason(brief, &result, need, language);
    if (!strstr(reason, expected))
        fail_msg("\"%s\" is not in \"%s\"", expected, reason);
}

static void an_exhausted_pool_is_named_and_lettuce_avoids_it(void **)
{
    evaluate("set b calls_connections=1");
    for (uint32_t need = NEED_DOWNTIME; need <= NEED_WORLD; need++) {
        assert_reason(need, LANGUAGE_EN, "Most users were connected");
        assert_reason(need, LANGUAGE_EN, "the connection pool of b was exhausted.");
        assert_reason(need, LANGUAGE_KO,
                      "b의 커넥션 풀이 고갈되어 메시지 버스 발행에 실패했습니다.");
    }
    assert_reason(NEED_MISSED, LANGUAGE_EN, "the connection pool of b");

    evaluate("set b calls_connections=1 redis_client=lettuce");
    assert_true(result.requirements[NEED_DOWNTIME].passed);
}

static void a_frozen_bus_is_not_blamed_on_the_pool(void **)
{
    evaluate("set b bus=spare");
    assert_reason(NEED_DOWNTIME, LANGUAGE_EN, "Publishing to the message bus failed.");
}

static void late_messages_are_named(void **)
{
    evaluate("set b message_cost=100ms");
    assert_reason(NEED_DOWNTIME, LANGUAGE_EN, "longer than the client's timeout");
}

static void the_briefs_own_text_remains_if_the_users_were_offline(void **)
{
    evaluate("set lb to=a");
    assert_reason(NEED_DOWNTIME, LANGUAGE_EN, OFFLINE);
    assert_reason(NEED_WORLD, LANGUAGE_EN, OFFLINE);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(an_exhausted_pool_is_named_and_lettuce_avoids_it),
        cmocka_unit_test(a_frozen_bus_is_not_blamed_on_the_pool),
        cmocka_unit_test(late_messages_are_named),
        cmocka_unit_test(the_briefs_own_text_remains_if_the_users_were_offline)};
    return cmocka_run_group_tests(tests, open_brief, close_brief);
}
