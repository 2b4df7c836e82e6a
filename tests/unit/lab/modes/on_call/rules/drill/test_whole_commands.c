/* Checks that the console reads a whole command before it runs any of it. */
#include "tests/unit/fixtures/session_fixture.h"

#include <unistd.h>

#include "lab/modes/on_call/rules/drill/state.h"

#define POOL_LINES 2048

/* Each row has lines and all that they print. A refusal starts with `!`, and `*` ends a prefix. */
static const char *const dialogue[][2] = {
    {"false &&\n\n# why\necho no", ""},
    {"false || # it's optional\necho yes", "yes\n"},
    {"echo a |\n  grep -c a", "1\n"},
    {"echo a\\\r\nb \\\r\n  c\r", "ab c\n"},
    {"echo 'a &&\n b'", "a &&\n b\n"},
    {"echo done for \\&\\& a#b", "done for && a#b\n"},
    {"for n in 1 2\ndo\n  true &&\n  echo $n\ndone &&\necho end", "1\n2\nend\n"},
    {"echo no &&\nuntil true\ndo echo no; done &&\necho no", "!A `while` or `until`*"},
    {"if false\nthen\necho no\nfi", "!Conditionals*"},
    {"f() {\necho no\n}", "!Conditionals*"},
    {"echo no && && echo no", "!A command is missing*"},
    {"cat <<'END'\n  $host\n\n# undo\nundo\nEND", "  $host\n\n# undo\nundo\n"},
    {"cat <<A &&\n\\$a\nA\ncat <<-B | grep b\n\tb\n\tc\n\tB", "$a\nb\n"},
    {"cat <<EOF\n$host\necho no\nEOF", "!Bash would expand*"},
    {"cat >> /etc/redis/redis.conf <<EOF\n# x1\nEOF\n"
     "cat <<EOF | sudo tee -a /etc/redis/redis.conf > /dev/null\n# x2\nEOF\n"
     "ssh redis-1 'cat >> /etc/redis/redis.conf' <<EOF\n# x3\nEOF\n"
     "tail -n 3 /etc/redis/redis.conf",
     "# x1\n# x2\n# x3\n"},
    {"\xEF\xBB\xBF$ echo 1\n% echo 2\nroot@redis-1:~# echo 3\n[a@b ~]$ echo\xE2\x80\x8B 4",
     "1\n2\n3\n4\n"},
    {"127.0.0.1:6379> PING", "PONG\n"},
    {"\xFF\xFEr", "!The input is encoded as UTF-16*"},
    {"ㅈ먓", "!Korean input is on. In English, those keys spell `wait`\n"},
    {"ㅕㅜ애", "!Korean input is on. In English, those keys spell `undo`\n"},
    {"set -euo pipefail", "!Shell options*"},
    {"redis-cli CONFIG SET requirepass x", "!Passwords*"},
    {"redis-cli CONFIG SET hz 4",
     "!`hz` exists in Redis but is not simulated; supported: CONFIG GET *"},
    {"redis-cli --tls PING", "!Setting up TLS*"},
    {"crontab -e || echo no", "!cron*"},
    {"redis-cli --cluster reshard redis-1:6379", "!Resharding*"},
    {"kill -9 $(pidof redis-server); sleep 2",
     "redis-1: redis-server exited, and systemd restarted it.\n"}};

static void run_lines(struct drill *drill, const char *lines, struct text *output)
{
    char buffer[1024], *rest = buffer;
    uint32_t next = oncall_entry_count(drill->console);
    text_add(&TEXT(buffer), lines);
    for (const char *line; (line = strsep(&rest, "\n"));) {
        assert_true(drill_submit_line(drill, line));
        drill_advance_until_ready(drill);
    }

    while (next < oncall_entry_count(drill->console)) {
        const struct oncall_entry entry = oncall_entry(drill->console, next++);
        if (entry.kind != ONCALL_TYPED)
            text_printf(output, "%s%s\n", entry.kind == ONCALL_REJECTED ? "!" : "", entry.text);
    }
}

static void commands_run_whole_or_not_at_all(void **)
{
    char output[2048];
    struct drill *drill = drill_open("aof", &(struct oncall_options){0}, &TEXT(output));
    assert_non_null(drill);
    for (size_t i = 0; i < sizeof dialogue / sizeof *dialogue; i++) {
        const char *expected = dialogue[i][1];
        const size_t bytes = strcspn(expected, "*");
        run_lines(drill, dialogue[i][0], &TEXT_CLEARED(output));
        if (strncmp(output, expected, bytes + !expected[bytes]) != 0 || strstr(output, "\nno\n"))
            fail_msg("%s\nprinted: %s", dialogue[i][0], output);
        assert_false(drill_discard_incomplete(drill));
    }

    const uint64_t before_ns = drill_now(drill);
    run_lines(drill, "redis-cli DEBUG SLEEP 3\necho no &&", &TEXT_CLEARED(output));
    assert_string_equal(output, "OK\n");
    assert_true(drill_now(drill) >= before_ns + 3 * SECOND_NS);
    assert_true(drill_discard_incomplete(drill));
    drill_close(drill);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(commands_run_whole_or_not_at_all)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
