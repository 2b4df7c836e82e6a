/* Tests that the chat's six incidents judge a change alike, and say what it has done. */
/* Tier: ci, on-call, costly. */
#include "tests/unit/fixtures/session_fixture.h"

#include "lab/modes/on_call/rules/drill/record.h"
#include "lab/modes/on_call/rules/drill/state.h"

#define APP(line)   "ssh app-1\n" line "\nexit\n"
#define REDIS(line) "ssh redis-1\n" line "\nexit\n"
#define MYSQL(sql)  "mysql -h db-1 -e \"" sql "\"\n"

#define YAML(old, new)        APP("sed -i 's/" old "/" new "/' /opt/chat/application.yml")
#define JAVA(options)         APP("echo 'JAVA_OPTS=\"" options "\"' > /etc/default/chat")
#define SET_CONF(name, value) "sed -i 's/^" name " .*/" name " " value "/' /etc/redis/redis.conf"
#define CONF(name, value)     REDIS(SET_CONF(name, value))
#define NGINX(old, new)       "sed -i 's/" old "/" new "/' /etc/nginx/sites-enabled/default\n"

#define TRANSCRIPT_BYTES 65536

static const char *const incidents[] = {"site-down",         "site-down-again", "logins-fail",
                                        "logins-fail-again", "chat-lags",       "chat-lags-again"};

static struct drill *open_incident(const char *name)
{
    char reason[DRILL_TEXT_BYTES];
    struct drill *drill =
        drill_open(name, &(struct oncall_options){.language = LANGUAGE_EN}, &TEXT(reason));
    assert_string_equal(reason, "");
    return drill;
}

static void type_lines(struct drill *drill, const char *lines)
{
    for (; *lines; lines += *lines == '\n') {
        char line[LINE_MAX_BYTES];
        const size_t bytes = strcspn(lines, "\n");
        text_add_bytes(&TEXT_CLEARED(line), lines, bytes);
        lines += bytes;

        assert_true(drill_submit_line(drill, line));
        drill_advance_until_ready(drill);
        if (drill_was_refused(drill))
            fail_msg("%s refuses %s", drill_about(drill)->id, line);
    }
}

static struct drill *open_repaired(const char *name)
{
    char line[LINE_MAX_BYTES];
    struct drill *drill = open_incident(name);
    for (uint32_t i = 0; drill_variant_line(drill, "solution", i, &TEXT(line)); i++)
        type_lines(drill, line);
    type_lines(drill, "wait\nssh web-1");
    return drill;
}

static void assert_contains(const struct drill *drill, const char *text, const char *expected)
{
    if (!strstr(text, expected))
        fail_msg("%s: expected `%s` in: %s", drill_about(drill)->id, expected, text);
}

static void assert_headline(const struct drill *drill, const char *expected)
{
    struct drill_caption caption;
    drill_caption(drill, &caption);
    assert_contains(drill, caption.headline, expected);
}

static void assert_transcript(const struct drill *drill, const char *expected)
{
    static char transcript[TRANSCRIPT_BYTES];
    struct text text = TEXT_CLEARED(transcript);
    for (uint32_t i = 0; i < oncall_entry_count(drill_console(drill)); i++)
        text_printf(&text, "%s\n", oncall_entry(drill_console(drill), i).text);
    assert_contains(drill, transcript, expected);
}

static void assert_remarks(const struct drill *drill, const char *expected)
{
    char names[DRILL_TEXT_BYTES];
    struct text text = TEXT_CLEARED(names);
    assert_headline(drill, "The service is repaired");
    for (uint32_t i = 0; i < drill->rule_count; i++)
        if (drill->rules[i].kind == DRILL_REMARK && drill->progress.done[i])
            text_printf(&text, "%s ", drill->rules[i].name);
    assert_string_equal(names, expected);
}

static void every_incident_restarts_redis_and_undo_takes_the_edit_back(void **)
{
    for (size_t i = 0; i < sizeof incidents / sizeof *incidents; i++) {
        struct drill *drill = open_repaired(incidents[i]);
        type_lines(drill, CONF("appendonly", "yes") "test");
        assert_headline(drill, "with `appendonly yes` but no AOF");

        type_lines(drill, "undo");
        assert_transcript(drill, "before `" SET_CONF("appendonly", "yes") "`");
        type_lines(drill, "test");
        assert_remarks(drill, "");
        drill_close(drill);
    }
}

static void every_incident_restarts_mysql_and_nginx_and_has_the_same_remarks(void **)
{
    for (size_t i = 0; i < sizeof incidents / sizeof *incidents; i++) {
        struct drill *drill = open_repaired(incidents[i]);
        type_lines(drill, MYSQL("SET PERSIST_ONLY innodb_flush_log_at_trx_commit=0"));
        type_lines(drill, NGINX("connect_timeout 1s", "connect_timeout 2s"));
        type_lines(drill, YAML("size: 10", "size: 60") CONF("maxmemory", "0") "test");
        assert_remarks(drill, "large-pool unflushed unlimited ");

        char value[NAME_BYTES];
        drill_expand(drill, &TEXT_CLEARED(value), "{nginx.starts} {nginx.needs_reload}");
        assert_string_equal(value, "2 0");
        drill_close(drill);
    }
}

static void a_risky_setting_gets_its_remark(void **)
{
    static const char *const rows[][2] = {
        {JAVA("-Xms1g -Xmx1g"), "unbounded "},
        {JAVA("-Xmx128m") YAML("threads: 4", "threads: 2") YAML("size: 10", "size: 2"),
         "small-heap few-threads small-pool "},
        {YAML("threads: 4", "threads: 200") YAML("size: 10", "size: 150"),
         "many-threads large-pool "},
        {APP("echo spring.jpa.database-platform=MySQL > /opt/chat/application.properties"),
         "dialect "},
        {MYSQL("SET PERSIST max_connections=10")
             MYSQL("SET PERSIST transaction_isolation='READ-COMMITTED'"),
         "isolation few-connections "},
        {CONF("maxmemory", "280mb") CONF("maxmemory-policy", "allkeys-lru") CONF("save", "900 1"),
         "nearly-full evicts rare-snapshots "},
        {REDIS("redis-cli CONFIG SET stop-writes-on-bgsave-error no"), "ignores-errors "},
        {REDIS("redis-cli CONFIG SET appendonly yes") CONF("save", "30 1"), ""}};
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        struct drill *drill = open_repaired("site-down");
        type_lines(drill, rows[i][0]);
        type_lines(drill, "test");
        assert_remarks(drill, rows[i][1]);
        drill_close(drill);
    }
}

static void a_failure_says_what_happened(void **)
{
    static const char *const rows[][3] = {
        {"site-down", "", "the app keeps restarting"},
        {"chat-lags", "systemctl stop nginx", "nothing loads"},
        {"site-down-again", JAVA("-Xms1g -Xmx2g"), "the app keeps restarting"},
        {"site-down-again", JAVA("-Xms2g -Xmx2g"), "chat could not start"},
        {"logins-fail", "", "nobody can log in"},
        {"logins-fail", CONF("maxmemory", "600mb"), "refused to restart"},
        {"chat-lags", "", "messages still arrive late"},
        {"chat-lags", YAML("threads: 4", "threads: 8") CONF("maxmemory", "100mb"),
         "nobody can log in"},
        {"chat-lags", "redis-cli -h redis-1 FLUSHALL", "Your command deleted sessions"},
        {"chat-lags", "redis-cli -h redis-1 SET k:1 x", "Your command overwrote a session"},
        {"chat-lags", "redis-cli -h redis-1 EXPIRE k:1 60", "shortened a session's TTL"},
        {"chat-lags", REDIS("pkill -9 redis"), "before it had saved"},
        {"chat-lags-again", APP("systemctl restart chat; wait"), "late during the test"}};
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        struct drill *drill = open_incident(rows[i][0]);
        type_lines(drill, rows[i][1]);
        type_lines(drill, "test");
        assert_headline(drill, rows[i][2]);
        drill_close(drill);
    }
}

static void undo_takes_back_the_setting_that_lost_sessions_in_the_test(void **)
{
    char value[NAME_BYTES];
    struct drill *drill = open_incident("logins-fail");
    type_lines(drill, REDIS("redis-cli CONFIG SET stop-writes-on-bgsave-error no\n"
                            "redis-cli CONFIG REWRITE") "test");
    assert_headline(drill, "unsaved sessions");

    type_lines(drill, "undo");
    drill_expand(drill, &TEXT_CLEARED(value), "{redis.running:stop-writes-on-bgsave-error}");
    assert_string_equal(value, "yes");
    assert_headline(drill, "Nobody can log in");
    drill_close(drill);
}

static void undo_takes_back_a_kill_whose_loss_appears_in_the_test(void **)
{
    struct drill *drill = open_repaired("site-down");
    type_lines(drill, REDIS("pkill -9 redis") "test\nundo");
    assert_transcript(drill, "before `pkill -9 redis`");
    drill_close(drill);
}

static void the_caption_explains_a_restart_during_the_test(void **)
{
    struct drill *drill = open_repaired("site-down");
    type_lines(drill, "wait");
    assert_true(drill_submit_line(drill, "test"));
    while (drill_is_served(drill) && drill_busy(drill))
        drill_tick(drill);

    assert_true(drill_busy(drill));
    assert_headline(drill, "The test restarts the app");
    drill_close(drill);
}

static void the_evidence_agrees_with_the_endings(void **)
{
    struct drill *drill = open_incident("logins-fail-again");
    type_lines(drill, REDIS("redis-cli SCAN 0\nredis-cli TTL session:5b1f09c4"));
    assert_transcript(drill, "\"session:f9568375\"");
    assert_transcript(drill, "(integer) 431");

    /* Nobody has lowered the limit. */
    type_lines(drill, REDIS("grep -c maxmemory /var/log/redis/redis-server.log"));
    assert_transcript(drill, "redis-server.log\n0\n");

    type_lines(drill, APP("echo a=b > /opt/chat/application-prod.properties"));
    assert_transcript(drill, "no effect in the lab: /opt/chat/application-prod.properties");
    drill_close(drill);

    drill = open_repaired("logins-fail");
    type_lines(drill, REDIS("echo 'find . -mtime +3 -delete' >> /etc/cron.daily/redis-backup"));
    assert_transcript(drill, "no effect in the lab: /etc/cron.daily/redis-backup");
    drill_close(drill);
}

static void an_include_reads_only_shared_rules(void **)
{
    static const char *const names[] = {"chat", "chat/none", "../drills/aof/world", "chat/../x"};
    struct drill *drill = open_incident("site-down");
    for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
        struct error error = {0};
        assert_null(drill_shared_read(drill, names[i], &error));
        assert_int_not_equal(error.id, ERROR_NONE);
    }
    drill_close(drill);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(every_incident_restarts_redis_and_undo_takes_the_edit_back),
        cmocka_unit_test(every_incident_restarts_mysql_and_nginx_and_has_the_same_remarks),
        cmocka_unit_test(a_risky_setting_gets_its_remark),
        cmocka_unit_test(a_failure_says_what_happened),
        cmocka_unit_test(undo_takes_back_the_setting_that_lost_sessions_in_the_test),
        cmocka_unit_test(undo_takes_back_a_kill_whose_loss_appears_in_the_test),
        cmocka_unit_test(the_caption_explains_a_restart_during_the_test),
        cmocka_unit_test(the_evidence_agrees_with_the_endings),
        cmocka_unit_test(an_include_reads_only_shared_rules),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
