/*
 * Tests importing every form of Redis configuration: old setting names, values that are not
 * simulated, included files, command lines, CONFIG GET output and sentinel.conf.
 */
/* Tier: first, import, smoke. */
#include "tests/unit/fixtures/import_fixture.h"

#define NOT_SIMULATED "is not supported; "

static void old_setting_names_are_accepted(void **)
{
    assert_int_equal(import_as("redis.conf",
                               "min-slaves-to-write 1\nmin-slaves-max-lag 5\nslave-priority 0\n"
                               "slave-serve-stale-data no\nrepl-ping-slave-period 3\n"
                               "cluster-slave-no-failover yes\nhash-max-ziplist-value 1kb\n"
                               "slaveof no one\n",
                               ""),
                     0);
    assert_line("add store cache on redis-1 repl-ping-replica-period=3 min-replicas-to-write=1 "
                "min-replicas-max-lag=5 replica-serve-stale-data=no replica-priority=0 "
                "cluster-replica-no-failover=yes hash-max-listpack-value=1024");
    assert_int_equal(sh("printf 'machine a\\nadd store s on a slave-priority=7\\nrun 1ms\\n"
                        "tell s CONFIG GET slave-p* replica-p*\\n' | $O run -"),
                     0);
    assert_line("1) \"replica-priority\"");
    assert_line("3) \"slave-priority\"");
    assert_line("4) \"7\"");
}

static void an_unsimulated_value_becomes_the_nearest_one(void **)
{
    assert_int_equal(import_as("redis.conf",
                               "maxmemory-policy Volatile-TTL\nmaxmemory-samples 100\n"
                               "lfu-log-factor 5",
                               ""),
                     0);
    assert_line("add store cache on redis-1 maxmemory-policy=volatile-ttl maxmemory-samples=64 "
                "lfu-log-factor=5");
    assert_line("#     2  maxmemory-samples            100 " NOT_SIMULATED
                "64 is the nearest supported value");
}

static void a_template_variable_gets_its_default(void **)
{
    assert_int_equal(import_as("redis.conf",
                               "maxmemory ${MEMORY:-64mb}\nappendonly $LOG\n"
                               "requirepass ${PASSWORD}\nmaxmemory-policy {{ policy }}\n",
                               ""),
                     0);
    assert_line("add store cache on redis-1 maxmemory=64mb");
    assert_line(
        "#     2  appendonly                   a template variable, so the default is used");
    assert_int_equal(import_as("sentinel.conf", "sentinel monitor m redis 6379 ${QUORUM}\n", ""),
                     0);
    assert_line("add sentinel s3 on sentinel-3 watch=m quorum=2");
}

static void limits_of_all_classes_may_share_one_line(void **)
{
    assert_int_equal(import_as("redis.conf",
                               "client-output-buffer-limit normal 0 0 0 slave 512mb 128mb 60 "
                               "pubsub 32mb 8mb 60\nclient-output-buffer-limit pubsub 1mb 1mb 5\n",
                               ""),
                     0);
    assert_line("add store cache on redis-1 client-output-buffer-limit=\"replica 512mb 128mb 60 "
                "pubsub 1mb 1mb 5\"");
    assert_int_equal(import_as("redis.conf",
                               "client-output-buffer-limit slave 1mb 1mb 5\n"
                               "client-output-buffer-limit replica 256mb 64mb 60\n",
                               ""),
                     0);
    assert_line("add store cache on redis-1");
    assert_line("#     1  client-output-buffer-limit   line 2 replaces it");
}

/* --- Included files and Windows encodings ----------------------------------------------------- */

static void included_lines_apply_at_the_position_of_the_include(void **)
{
    write_file("a.inc", "maxmemory 2mb\nappendonly yes\nfoo bar\n");
    write_file("b.inc", "maxmemory 3mb\n");
    static const char conf[] = "save 900 1\nmaxmemory 1mb\nappendonly no\ninclude ?.inc\n"
                               "save 60 1\nmaxmemory-samples 7\ninclude no.conf\n";
    assert_int_equal(import_as("redis.conf", conf, ""), 0);
    /* As in redis-server, `save` starts a new list after an include. */
    assert_line("add store cache on redis-1 save=\"60 1\" appendonly=yes maxmemory=3mb "
                "maxmemory-samples=7");
    assert_line("#     2  maxmemory                    line 1 of a.inc replaces it");
    assert_line("#     7  include                      `no.conf` was not found next to this file, "
                "so its settings are missing");
    assert_line("# a.inc:");
    assert_line("#     3  ?                            unknown to Redis 7.0");
    assert_int_equal(sh("mkdir d && mv redis.conf a.inc b.inc d && $O import d/redis.conf; "
                        "status=$?; rm -r d; exit $status"),
                     0);
    assert_line("add store cache on redis-1 save=\"60 1\" appendonly=yes maxmemory=3mb "
                "maxmemory-samples=7");
    assert_int_equal(import_as("redis.conf", "include redis.conf\n", ""), 2);
    assert_line(
        "redis.conf:1:9: includes in `redis.conf` are nested 16 levels deep; check whether a file "
        "includes itself");
}

static void windows_text_encodings_are_accepted(void **)
{
    static const char *const encodings[] = {"UTF-16LE", "UTF-16BE"};
    for (size_t i = 0; i < 2; i++) {
        char line[200];
        snprintf(line, sizeof line,
                 "printf '\\357\\273\\277# \\352\\260\\200\\r\\nappendonly yes\\r\\nsave 60 1' | "
                 "iconv -f UTF-8 "
                 "-t %s | "
                 "$O import -",
                 encodings[i]);
        assert_int_equal(sh(line), 0);
        assert_line("add store cache on redis-1 save=\"60 1\" appendonly=yes");
    }
    /* Neither UTF-16 without its mark nor broken UTF-16 is guessed. */
    assert_int_equal(sh("printf 'a\\0b\\0' | $O import -"), 2);
    assert_line("-:1:2: the line contains a NUL byte; remove it, or save the file as UTF-8 if it "
                "is UTF-16");
    assert_int_equal(sh("printf '\\377\\376a\\0\\0\\330b\\0' | $O run -"), 2);
    assert_int_equal(sh("printf '\\357\\273\\277appendonly yes\\r\\n' | $O import -"), 0);
    assert_line("add store cache on redis-1 appendonly=yes");
    assert_int_equal(sh("printf 'machine a\\r\\nrun 1s\\r\\n' | iconv -t UTF-16 | $O run -"), 0);
    assert_int_equal(sh("printf 'save 5 5\\rappendonly yes\\r' | $O import -"), 0);
    assert_line("add store cache on redis-1 save=\"5 5\" appendonly=yes");
    assert_int_equal(sh("$O import - < /dev/null"), 2);
    assert_int_equal(sh("printf 'port 1\\nappendonly\\0yes\\n' | $O import -"), 2);
    assert_line("-:2:11: the line contains a NUL byte; remove it, or save the file as UTF-8 if it "
                "is UTF-16");
}

static void endless_input_is_rejected(void **)
{
    assert_int_equal(sh("$O import /dev/zero"), 2);
    assert_line("/dev/zero:1:1: the line contains a NUL byte; remove it, or save the file as UTF-8 "
                "if it is UTF-16");
    assert_int_equal(sh("head -c 1100000 /dev/zero | tr '\\0' a | $O import -"), 2);
    assert_line("-:1:1: the line is longer than 1 MiB; check that this is a text file");
}

/* --- Command lines and CONFIG GET output ------------------------------------------------------ */

static void a_command_line_is_imported_like_a_file(void **)
{
    assert_int_equal(sh("$O import redis-server --appendonly yes --save '' --maxmemory 256mb"), 0);
    assert_line("add store cache on redis-1 save=\"\" appendonly=yes maxmemory=256mb");
    assert_int_equal(
        import_as("start.sh",
                  "#!/bin/sh\nexec /usr/bin/redis-server \\\n  --save --appendonly yes "
                  "--save \"60 1\" '--maxmemory 1mb' # all\n",
                  "--name db"),
        0);
    assert_line("add store db on redis-1 save=\"60 1\" appendonly=yes maxmemory=1mb");
    write_file("redis.conf", "maxmemory 1mb\nappendonly yes\n");
    assert_int_equal(sh("$O import --lang en redis-server redis.conf --port 7000 --maxmemory 2mb"),
                     0);
    assert_line("add store cache on redis-1 appendonly=yes maxmemory=2mb port=7000");
    assert_int_equal(sh("$O import redis-server no.conf"), 2);
    assert_non_null(strstr(output, "redis-server:1:14: cannot read `no.conf`: "));
    assert_int_equal(sh("$O import redis-server --appendonly maybe"), 2);
    assert_line("redis-server:1:27: invalid value `maybe`; write yes or no, e.g. yes");
}

static void config_get_output_is_imported_as_settings(void **)
{
    static const char *const formats[] = {
        "bind\n\nmaxmemory\n1048576\nnotify-keyspace-events\nxE\nslave-priority\n7\n",
        "bind\n\nmaxmemory \n1048576\n\nnotify-keyspace-events\nxE\nslave-priority\n7\n\n \n",
        "127.0.0.1:6379> CONFIG GET *\n 1) \"bind\"\n 2) \"\"\n 3) \"maxmemory\"\n 4) \"1048576\"\n"
        " 5) \"notify-keyspace-events\"\n 6) \"xE\"\n 7) \"slave-priority\"\n 8) \"7\"\n",
        "1# \"bind\" => \"\"\n2# \"maxmemory\" => \"1048576\"\n"
        "3# \"notify-keyspace-events\" => \"xE\"\n4# \"slave-priority\" => \"7\"\n",
        "{\"bind\":\"\",\"maxmemory\":\"1048576\",\"notify-keyspace-events\":\"xE\","
        "\"slave-priority\":\"7\"}"};
    for (size_t i = 0; i < sizeof formats / sizeof formats[0]; i++) {
        assert_int_equal(import_as("redis.conf", formats[i], ""), 0);
        assert_line("add store cache on redis-1 maxmemory=1mb replica-priority=7 "
                    "notify-keyspace-events=\"xE\"");
        assert_line("# Other settings that are at their default or not simulated: 1");
    }
    assert_int_equal(import_as("redis.conf", "# Server\r\nredis_version:7.0.15\r\n", ""), 2);
    assert_line("redis.conf:2:1: this is the output of INFO; import a redis.conf, or the output of "
                "redis-cli CONFIG GET '*'");
    assert_int_equal(import_as("redis.conf", "Dear all,\n", "--lang ko"), 2);
    assert_line("redis.conf:1:1: Redis 설정이 없는 파일입니다. 다른 형식이라면 --as로 지정하세요");
}

/* --- sentinel.conf -----------------------------------------------------------------------------
 */

static void a_sentinel_conf_fails_over(void **)
{
    assert_int_equal(import_as("sentinel.conf",
                               "port 26379\nsentinel down-after-milliseconds My_Master 1000\n"
                               "sentinel monitor My_Master 10.0.0.1 6379 2\n",
                               "--with-client > my.lab"),
                     0);
    assert_int_equal(sh("(cat my.lab; echo 'at 8s kill my-master'; echo 'run 12s'; echo 'expect "
                        "s1.failovers == 1'; echo 'expect orders.acked > 8000') | $O run -"),
                     0);
}

static void a_rewritten_sentinel_conf_gets_the_replicas_that_it_lists(void **)
{
    assert_int_equal(import_as("sentinel.conf",
                               "sentinel myid 5f0d8a4f\nsentinel monitor m 10.0.0.1 6379 2\n"
                               "sentinel config-epoch m 3\nsentinel known-replica m 10.0.0.2 6379\n"
                               "sentinel known-replica m 10.0.0.3 6379\n"
                               "sentinel known-sentinel m 10.0.0.2 26379 07d1\n",
                               ""),
                     0);
    assert_line("add store m-replica-2 on redis-3 replicaof=m");
    assert_int_equal(sh("$O import --name db redis-server ./sentinel.conf --sentinel"), 0);
    assert_line("add store db-replica-2 on redis-3 replicaof=db");
    assert_int_equal(sh("$O import sentinel.conf"), 0);
    assert_line("add sentinel s2 on sentinel-2 watch=m quorum=2");
    assert_null(strstr(output, "redis-4"));
    assert_null(strstr(output, "sentinel-3"));
    assert_int_equal(import_as("sentinel.conf",
                               "sentinel monitor m 10.0.0.1 6379 0\nsentinel parallel-syncs n 1\n",
                               ""),
                     2);
    assert_line("sentinel.conf:1:34: `0` is out of range; use a value from 1 to 2147483647");
    assert_line(
        "sentinel.conf:2:25: there is no master `n`; add: sentinel monitor n ADDRESS PORT QUORUM");
}

static int folder_make(void **)
{
    return mkdtemp(folder) ? 0 : -1;
}

static int folder_remove(void **)
{
    return sh("rm -f *.conf *.inc start.sh my.lab && rmdir \"$PWD\"") == 0 ? 0 : -1;
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(old_setting_names_are_accepted),
        cmocka_unit_test(an_unsimulated_value_becomes_the_nearest_one),
        cmocka_unit_test(a_template_variable_gets_its_default),
        cmocka_unit_test(limits_of_all_classes_may_share_one_line),
        cmocka_unit_test(included_lines_apply_at_the_position_of_the_include),
        cmocka_unit_test(windows_text_encodings_are_accepted),
        cmocka_unit_test(endless_input_is_rejected),
        cmocka_unit_test(a_command_line_is_imported_like_a_file),
        cmocka_unit_test(config_get_output_is_imported_as_settings),
        cmocka_unit_test(a_sentinel_conf_fails_over),
        cmocka_unit_test(a_rewritten_sentinel_conf_gets_the_replicas_that_it_lists),
    };
    return cmocka_run_group_tests(tests, folder_make, folder_remove);
}
