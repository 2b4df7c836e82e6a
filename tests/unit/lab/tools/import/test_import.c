/*
 * A redis.conf becomes a world: what is taken, what is left out and why, what is refused and where.
 */
/* Tier: first, import, smoke. */
#include "lab/tools/import/formats/redis/command_line.h"
#include "lab/tools/import/formats/redis/conf.h"
#include "sim/engine/random.h"
#include "tests/unit/fixtures/import_fixture.h"

static int import(const char *conf, const char *options)
{
    return import_as("redis.conf", conf, options);
}

/* --- what is taken ---------------------------------------------------------------------------- */

static void only_what_differs_is_written(void **unused)
{
    (void)unused;
    assert_int_equal(import("# a comment\n\n  \t# another\nappendonly YES\r\n"
                            "appendfsync everysec\nmaxmemory 1Gb\n"
                            "auto-aof-rewrite-min-size 67108864\nrdbchecksum no\n",
                            ""),
                     0);
    assert_line("machine redis-1");
    assert_line("add store cache on redis-1 appendonly=yes rdbchecksum=no maxmemory=1gb");
    assert_line("#     5  appendfsync                  same as the default");
    assert_line("#     7  auto-aof-rewrite-min-size    same as the default");
    assert_null(strstr(output, "#     4"));
}

static void the_names_are_the_readers(void **unused)
{
    (void)unused;
    assert_int_equal(import("appendonly yes", "--name orders-db --on big"), 0);
    assert_line("machine big");
    assert_line("add store orders-db on big appendonly=yes");
    assert_int_equal(import("# defaults", "--name Big"), 2);
    assert_memory_equal(output, "outage: --name: invalid name `Big`", 34);
    assert_int_equal(import("# defaults", "--on 7"), 2);
    assert_memory_equal(output, "outage: --on: invalid name `7`", 30);
    assert_int_equal(import("# defaults", "--name redis-1"), 2);
    assert_memory_equal(output, "outage: --name: the name `redis-1` is already", 45);
}

static void the_lines_of_save_add_up(void **unused)
{
    (void)unused;
    assert_int_equal(import("SAVE 900 1\nsave 300 10 \n  Save \"60 10000\"\n", ""), 0);
    assert_line("add store cache on redis-1 save=\"900 1 300 10 60 10000\"");
    assert_int_equal(import("save 900 1\nsave \"\"\n", ""), 0);
    assert_line("add store cache on redis-1 save=\"\"");
    assert_line("#     1  save                         line 2 replaces it");
    assert_int_equal(import("save 900 1\nsave ''\nsave 5 5\nsave 7 7\n", ""), 0);
    assert_line("add store cache on redis-1 save=\"5 5 7 7\"");
    assert_line("#     1  save                         line 2 replaces it");
    assert_line("#     2  save                         line 3 replaces it");
    assert_int_equal(import("save 3600 1 300 100\nsave 60 10000\n", ""), 0);
    assert_line("add store cache on redis-1");
    assert_line("#     2  save                         same as the default");
}

static void the_last_line_of_a_name_counts(void **unused)
{
    (void)unused;
    assert_int_equal(import("appendonly yes\nmaxmemory 1gb\nappendonly no\nmaxmemory 2gb\n", ""),
                     0);
    assert_line("add store cache on redis-1 maxmemory=2gb");
    assert_line("#     1  appendonly                   line 3 replaces it");
    assert_line("#     2  maxmemory                    line 4 replaces it");
    assert_line("#     3  appendonly                   same as the default");
}

static void quotes_are_as_redis_reads_them(void **unused)
{
    (void)unused;
    assert_int_equal(import("\"appendonly\" 'yes'\nappendfsync \"\\x61lways\"\n", ""), 0);
    assert_line("add store cache on redis-1 appendonly=yes appendfsync=always");
}

static void the_output_is_a_world_that_runs(void **unused)
{
    (void)unused;
    static const char conf[] = "save 900 1\nappendonly yes\nmaxmemory 5mb\n"
                               "maxmemory-policy volatile-lru\nbind 127.0.0.1\nsupervised no\n";
    static const char *const languages[] = {"en", "ko"};
    write_file("redis.conf", conf);
    for (size_t i = 0; i < 2; i++) {
        char line[512];
        snprintf(line, sizeof line,
                 "$O import redis.conf --lang %s > my.lab && (cat my.lab; echo 'run 3s';"
                 "for name in save appendonly maxmemory maxmemory-policy; do "
                 "echo \"tell cache CONFIG GET $name\"; done) | $O run - 2>&1",
                 languages[i]);
        assert_int_equal(sh(line), 0);
        assert_line("2) \"900 1\"");
        assert_line("2) \"yes\"");
        assert_line("2) \"5242880\"");
        assert_line("2) \"volatile-lru\"");
    }
    assert_int_equal(sh("$O import - < redis.conf | head -1"), 0);
    assert_line("# Imported from standard input by outage import");
}

/* One node serves nothing by itself, so the file becomes all of a cluster. */
static void a_cluster_file_becomes_a_cluster(void **unused)
{
    (void)unused;
    static const char conf[] = "port 7000\ncluster-enabled yes\ncluster-node-timeout 5000\n";
    write_file("redis.conf", conf);
    assert_int_equal(sh("$O import redis.conf > my.lab && (cat my.lab; echo 'machine app-1'; echo "
                        "'add client orders on app-1 via=cache-1,cache-5 op=set rate=100/s'; "
                        "echo 'run 5s'; echo 'expect orders.acked > 450'; "
                        "echo 'expect cache-3.keys > 100') | $O run - 2>&1"),
                     0);
}

/* --- what is left out ------------------------------------------------------------------------- */

static void what_is_left_out_is_named_with_its_reason(void **unused)
{
    (void)unused;
    static const char conf[] = "bind 127.0.0.1 -::1\ninclude /etc/redis/local.conf\n"
                               "replicaof 10.0.0.1 6379\nappendfsnyc no\nfrobnicate 7\n"
                               "maxmemory-samples 100\nrename-command FLUSHALL \"\"\n";
    assert_int_equal(import(conf, "--lang en"), 0);
    assert_line("add store cache on redis-1 maxmemory-samples=64");
    assert_line("#     1  bind                         not simulated: addresses, TLS and "
                "connection limits");
    assert_line("#     2  include                      `/etc/redis/local.conf` was not found next "
                "to this file, so its settings are missing");
    assert_line("#     3  replicaof                    refers to another host; add it as a "
                "separate component");
    assert_line("#     4  appendfsnyc                  unknown to Redis 7.0; did you mean "
                "`appendfsync`?");
    assert_line("#     5  frobnicate                   unknown to Redis 7.0");
    assert_line("#     6  maxmemory-samples            100 is not supported; 64 is the nearest "
                "supported value");
    assert_int_equal(import(conf, "--lang ko"), 0);
    assert_line(
        "#     4  appendfsnyc                  Redis 7.0에 없는 설정. 혹시 `appendfsync`인가요?");
    assert_line("#     2  include                      `/etc/redis/local.conf` 파일이 같은 폴더에 "
                "없어 해당 설정을 가져오지 못했습니다");
}

static void what_is_left_out_keeps_its_values(void **unused)
{
    (void)unused;
    assert_int_equal(import("requirepass hunter2\nmasterauth hunter2\n"
                            "user app on >hunter2 ~* +@all\nloadmodule hunter2\nfoo hunter2\n",
                            ""),
                     0);
    assert_null(strstr(output, "hunter2"));
    assert_non_null(strstr(output, "requirepass"));
}

static void a_name_cannot_write_into_the_world(void **unused)
{
    (void)unused;
    assert_int_equal(import("\"x\\nkill cache\" 1\n\xff\xfe 1\nport 1", ""), 0);
    assert_line("#     1  x?kill cache                 unknown to Redis 7.0");
    assert_int_equal(sh("$O import redis.conf | $O run --quiet - 2>&1"), 0);
}

/* --- what is refused -------------------------------------------------------------------------- */

static void a_refused_value_has_its_place(void **unused)
{
    (void)unused;
    static const struct {
        const char *conf, *en, *ko;
    } rows[] = {
        {"\nappendfsync sometimes",
         "redis.conf:2:13: invalid value `sometimes`; use one of everysec|always|no",
         "redis.conf:2:13: `sometimes` 값은 쓸 수 없습니다. everysec|always|no 중 하나를 "
         "지정하세요"},
        {"maxmemory   lots",
         "redis.conf:1:13: invalid value `lots`; write a size with its unit, e.g. 64mb", NULL},
        {"maxmemory-samples 0",
         "redis.conf:1:19: `0` is out of range; use a value from 1 to 2147483647",
         "redis.conf:1:19: `0` 값이 범위를 벗어났습니다. 1부터 2147483647까지 지정할 수 있습니다"},
        {"save 60",
         "redis.conf:1:6: `60` is not a valid snapshot rule; use pairs of seconds and changes, "
         "e.g. save 3600 1 300 100",
         NULL},
        {"save 900 1 #hourly",
         "redis.conf:1:12: Redis reads `#hourly` as a value, not as a comment; put the comment on "
         "its own line",
         "redis.conf:1:12: Redis는 `#hourly` 부분을 주석이 아닌 값으로 읽습니다. 주석은 별도의 "
         "줄에 쓰세요"},
        {"port 7000 8000", "redis.conf:1:11: unexpected `8000`; usage: port VALUE", NULL},
        {"cluster-node-timeout 5s",
         "redis.conf:1:22: Redis would refuse to start with `5s`: argument couldn't be parsed into "
         "an integer",
         NULL},
        {"client-output-buffer-limit normal 0 0 0 slave 1mb 1x 60",
         "redis.conf:1:51: `1x` is not a valid limit; give a class, a hard limit, a soft limit and "
         "seconds, e.g. replica 256mb 64mb 60",
         NULL},
        {"appendonly",
         "redis.conf:1:1: missing argument after `appendonly`; usage: appendonly VALUE", NULL},
        {"logfile \"/var", "redis.conf:1:9: unterminated quote; add the closing \"",
         "redis.conf:1:9: 따옴표가 닫히지 않았습니다. 끝에 \"를 추가하세요"},
        {"dir '가 나\\'", "redis.conf:1:5: missing argument after `'`; usage: '...'", NULL},
        {"dir \"가나\"x", "redis.conf:1:9: unexpected `\"...\"`; usage: NAME \"VALUE\"", NULL},
    };
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        assert_int_equal(import(rows[i].conf, "--lang en"), 2);
        assert_line(rows[i].en);
        assert_int_equal(import(rows[i].conf, "--lang ko"), 2);
        if (rows[i].ko)
            assert_line(rows[i].ko);
    }
}

static void every_refused_line_is_named_and_nothing_written(void **unused)
{
    (void)unused;
    static const char conf[] = "appendonly maybe\nbind ::\nsave x\nmaxmemory 1pb\n";
    write_file("redis.conf", conf);
    assert_int_equal(sh("$O import redis.conf 2>/dev/null"), 2);
    assert_string_equal(output, "");
    assert_int_equal(import(conf, ""), 2);
    assert_non_null(strstr(output, "redis.conf:1:12: "));
    assert_non_null(strstr(output, "redis.conf:3:6: "));
    assert_non_null(strstr(output, "redis.conf:4:11: "));
}

/* It needs no import. */
static void a_world_is_said_to_be_one(void **unused)
{
    (void)unused;
    assert_int_equal(sh("printf 'world \"a\"\\n\\n# b\\nseed 1\\nmachine c\\n' >my.lab; "
                        "$O import my.lab --lang en 2>&1"),
                     2);
    assert_line("outage: this file is already a world; run it with `outage run my.lab`");
}

static void usage_is_status_2(void **unused)
{
    (void)unused;
    assert_int_equal(sh("$O import 2>&1"), 2);
    assert_line("outage import: FILE is missing; e.g. outage import redis.conf > my.lab "
                "(see: outage import --help)");
    assert_int_equal(sh("$O import --frob a 2>&1"), 2);
    assert_non_null(strstr(output, "--frob"));
    assert_int_equal(sh("$O import a b 2>&1"), 2);
    assert_int_equal(sh("$O import no-such.conf 2>&1"), 2);
    assert_non_null(strstr(output, "outage: cannot read `no-such.conf`: "));
    assert_int_equal(import("appendonly yes", ">/dev/full"), 2);
}

/* --- lines of any bytes ----------------------------------------------------------------------- */

static void a_long_line_of_another_kind_is_left_out(void **unused)
{
    (void)unused;
    char conf[4096] = "user app on";
    for (size_t i = 0; i < 300; i++)
        strcat(conf, " +get");
    strcat(conf, "\nappendonly yes\n");
    assert_int_equal(import(conf, ""), 0);
    assert_line("add store cache on redis-1 appendonly=yes");
    memcpy(conf, "save 6 1 7 1", 12); /* and of a store's own it is refused */
    assert_int_equal(import(conf, ""), 2);
    assert_memory_equal(output, "redis.conf:1:1: the line is too long", 36);
}

static void any_bytes_become_words_within_their_room(void **unused)
{
    (void)unused;
    static const char letters[] = "ab \t\"'\\x4#\n\r\x80\xEA\xB0";
    struct stream random = stream_of(7, "import", "lines");
    unsigned wrong = 0, words = 0;
    for (unsigned round = 0; round < 20000; round++) {
        struct command command;
        struct error error;
        char line[64];
        size_t bytes = stream_below(&random, sizeof line);
        for (size_t i = 0; i < bytes; i++)
            line[i] = letters[stream_below(&random, sizeof letters - 1)];
        char *exact = malloc(bytes ? bytes : 1); /* the sanitizer sees a read past it */
        assert_non_null(exact);
        memcpy(exact, line, bytes);
        if (conf_split(&command, exact, bytes, 1, &error)) {
            words += command.count;
        } else {
            assert_in_range(error.column, 1, bytes + 1);
            wrong++;
        }
        assert_in_range(command.used, 0, COMMAND_BYTES);
        free(exact);
    }
    assert_true(wrong > 1000 && words > 1000);
}

static void words_follow_redis_and_the_shell(void **unused)
{
    (void)unused;
    static const char line[] = "DIR a\"\\x41\\xEA\\xB0\\x80\\xFF\\\"\" 'b\\n\\''";
    struct command command;
    assert_true(conf_split(&command, line, strlen(line), 1, &(struct error){0}));
    assert_int_equal(command.count, 3);
    assert_string_equal(command_word(&command, 0), "dir");
    assert_string_equal(command_word(&command, 1), "aA가?\"");
    assert_string_equal(command_word(&command, 2), "b\\n'");

    uint32_t count;
    struct flag *flags = flags_split("가 --sa\\\nve '' $(x) # comment", 5, 3, &count);
    assert_int_equal(count, 4);
    assert_string_equal(flags[1].text, "--save");
    assert_true(flags[1].line == 5 && flags[1].column == 5);
    assert_true(flags[2].line == 6 && flags[2].column == 4);
    assert_string_equal(flags[3].text, "$(x)");
    flags_free(flags, count);
}

static int folder_make(void **unused)
{
    (void)unused;
    return mkdtemp(folder) ? 0 : -1;
}

static int folder_remove(void **unused)
{
    (void)unused;
    return sh("rm -f redis.conf my.lab && rmdir \"$PWD\"") == 0 ? 0 : -1;
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(only_what_differs_is_written),
        cmocka_unit_test(the_names_are_the_readers),
        cmocka_unit_test(the_lines_of_save_add_up),
        cmocka_unit_test(the_last_line_of_a_name_counts),
        cmocka_unit_test(quotes_are_as_redis_reads_them),
        cmocka_unit_test(the_output_is_a_world_that_runs),
        cmocka_unit_test(a_cluster_file_becomes_a_cluster),
        cmocka_unit_test(what_is_left_out_is_named_with_its_reason),
        cmocka_unit_test(what_is_left_out_keeps_its_values),
        cmocka_unit_test(a_name_cannot_write_into_the_world),
        cmocka_unit_test(a_refused_value_has_its_place),
        cmocka_unit_test(every_refused_line_is_named_and_nothing_written),
        cmocka_unit_test(a_world_is_said_to_be_one),
        cmocka_unit_test(usage_is_status_2),
        cmocka_unit_test(a_long_line_of_another_kind_is_left_out),
        cmocka_unit_test(any_bytes_become_words_within_their_room),
        cmocka_unit_test(words_follow_redis_and_the_shell),
    };
    return cmocka_run_group_tests(tests, folder_make, folder_remove);
}
