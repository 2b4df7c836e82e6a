/*
 * Tests the evidence that a host shows during an incident. The messages are those of systemd 252,
 * Linux 6.1, coreutils 9.1 and MySQL 8.4.
 */
#include "tests/unit/fixtures/shell_dialogue.h"

#define APP "add server chat on redis-1 stack=tomcat port=8080 "

static void the_journal_says_why_a_process_died(void **)
{
    static const char *const rows[][2] = {
        {"dmesg | grep -o 'process [0-9]* (.*)'", "process * (java)\n"},
        {"systemctl status chat | grep Active", "*activating (auto-restart) (Result: oom-kill) "
                                                "since Thu 2026-01-01 00:00:02 UTC; 1s ago\n"},
        {"sleep 3; systemctl status chat | grep -o 'systemd.1.: .*'",
         "systemd[1]: chat.service: A process of this unit has been killed by the OOM killer.\n"
         "systemd[1]: chat.service: Main process exited, code=killed, status=9/KILL\n"
         "systemd[1]: chat.service: Failed with result 'oom-kill'.\n"
         "systemd[1]: chat.service: Scheduled restart job, restart counter is at 1.\n"
         "systemd[1]: Stopped chat.service.\n"
         "systemd[1]: Started chat.service.\n"},
        {"journalctl -u chat -p warning -o cat -r -n 1",
         "chat.service: Failed with result 'oom-kill'.\n"},
        {"journalctl -u chat --since '2026-01-01 00:00:01' --until 00:00:04 | grep -c 'systemd.1'",
         "3\n"},
        {"journalctl --since never", "Failed to parse timestamp: never\n"},
        {"ps -ef | grep -o 'java .*'", "java -Xmx320m -jar chat.jar\n"},
        {"jps -v | grep -o 'chat.*'", "chat.jar -Xmx320m\n"},
        {"lsof -i :8080", ""},
        {"sleep 10; lsof -i :8080 | grep -o 'TCP.*'", "TCP *:8080 (LISTEN)\n"},
        {"ls /proc/$(pgrep java)/fd", "0\n1\n2\n3\n"},
        {"grep 'open files' /proc/$(pgrep java)/limits", "Max open files            1048576 *"},
        {"systemctl stop chat; systemctl status chat | grep 'Main PID'",
         "*(code=exited, status=143)\n"},
        {"journalctl -u chat -o cat | tail -2",
         "chat.service: Deactivated successfully.\nStopped chat.service.\n"}};
    ASSERT_DIALOGUE("machine redis-1 ram=1GiB\n" APP "heap=320m restart=always RestartSec=3s\n"
                    "at 2s set redis-1 ram=32MiB\nat 4s set redis-1 ram=1GiB\n",
                    rows);
}

static void a_reversed_journal_reverses_every_line(void **)
{
    static const char *const rows[][2] = {
        {"systemctl kill -s KILL chat; sleep 1; journalctl -u chat -o cat -r -n 2",
         "chat.service: Failed with result 'signal'.\n"
         "chat.service: Main process exited, code=killed, status=9/KILL\n"},
        {"journalctl -u chat -o cat -r | head -1", "chat.service: Failed with result 'signal'.\n"}};
    ASSERT_DIALOGUE("machine redis-1\n" APP "\n", rows);
}

/* The selections and exit statuses are those of lsof 4.95. */
static void lsof_combines_its_options_with_or(void **)
{
#define PORTS " | grep -o ':[0-9]* '"
    static const char *const rows[][2] = {
        {"lsof -nP -c java -i :6379" PORTS, ":8080 \n:6379 \n"},
        {"lsof -nP -a -c java -i :6379 || echo none", "none\n"},
        {"lsof -nP -a -c java -i" PORTS, ":8080 \n"},
        {"lsof -nP -a -i :8080 -i :6379" PORTS, ":8080 \n:6379 \n"},
        {"lsof -nP -i :6379,8080" PORTS, ":8080 \n:6379 \n"},
        {"lsof -nP -c redis -p $(pgrep java)" PORTS, ":8080 \n:6379 \n"},
        {"lsof -nP -c java -c redis -sTCP:ESTABLISHED,LISTEN" PORTS, ":8080 \n:6379 \n"},
        {"lsof -nP -c java -i :6379 -sTCP:^LISTEN || echo none", "none\n"},
        {"lsof -t -c java -c absent || echo incomplete", "*\nincomplete\n"}};
    ASSERT_DIALOGUE("machine redis-1\n" APP "\nadd store cache on redis-1\n", rows);
}

/* OpenJDK 17 and Node.js both raise their soft limit to the hard one. */
static void a_runtime_has_equal_limits_on_open_files(void **)
{
    static const char *const rows[][2] = {
        {"grep 'open files' /proc/$(pgrep java)/limits",
         "Max open files            1024                 1024  *"},
        {"grep 'open files' /proc/$(pgrep node)/limits",
         "Max open files            1024                 1024  *"}};
    ASSERT_DIALOGUE("machine redis-1\n" APP "nofile=1024\n"
                    "add server web on redis-1 stack=node nofile=1024\n",
                    rows);
}

static void the_journal_keeps_the_levels_of_an_app(void **)
{
    static const char *const rows[][2] = {
        {"journalctl -u chat | grep -m 1 ERROR | grep -c ' redis-1 java.[0-9]*.: 2026-01-01T'",
         "1\n"},
        {"journalctl -u chat -p err", "-- No entries --\n"}};
    ASSERT_DIALOGUE("machine redis-1\nmachine db-1\nadd mysql mysql on db-1\nkill mysql\n" APP
                    "calls_at_start=mysql calls=mysql connectionTimeout=1s\n",
                    rows);
}

static void systemd_waits_for_a_redis_that_cannot_save(void **)
{
    static const char *const rows[][2] = {
        {"du -sh /var/log/* | sort -rh | head -1", "7.5G\t/var/log/debug.log.1\n"},
        {"du -h --max-depth=1 /var | sort -h | tail -2", "7.5G\t/var\n7.5G\t/var/log\n"},
        {"df -hi | head -1", "Filesystem       Inodes    IUsed    IFree IUse% Mounted on\n"},
        {"systemctl restart redis; echo never", "^C\n(systemctl was still waiting*"},
        {"grep -c \"can't exit\" /var/log/redis/redis-server.log", "1\n"},
        {"sleep 120; systemctl is-active redis", "deactivating\n"},
        {"rm /var/log/debug.log.1; redis-cli shutdown; sleep 2; systemctl is-active redis",
         "*active\n"},
        {"journalctl -u redis | grep -c 'Started\\|Killing'", "2\n"}};
    ASSERT_DIALOGUE("machine redis-1 disk-size=8GB\nadd store redis on redis-1 save=\"3600 1\"\n"
                    "tell redis SET a 1\nfill-disk redis-1\n",
                    rows);
}

static void files_have_dates_and_grep_reads_several(void **)
{
    static const char *const rows[][2] = {
        {"mkdir b; cd b; echo 'a=1' > new; echo 'A=2' > old; echo x > older", ""},
        {"touch -d '2025-12-25 03:00' old; touch -d 2024-02-29 older", ""},
        {"ls -lt", "total 12\n-rw-r--r-- 1 root root 4 Jan  1 00:00 new\n"
                   "-rw-r--r-- 1 root root 4 Dec 25 03:00 old\n"
                   "-rw-r--r-- 1 root root 2 Feb 29  2024 older\n"},
        {"touch -d 2025-02-29 old", "touch: invalid date format '2025-02-29'\n"},
        {"touch -d '2 days ago' older; ls -l older", "*Dec 30 00:00 older\n"},
        {"cat new old", "a=1\nA=2\n"},
        {"grep -rni a= .", "./new:1:a=1\n./old:1:A=2\n"},
        {"grep -c a new old gone", "new:1\nold:0\ngrep: gone: No such file or directory\n"},
        {"grep -l x *", "older\n"},
        {"tail -1 new old", "==> new <==\na=1\n\n==> old <==\nA=2\n"},
        {"find . -type f -mtime +3", "./old\n"},
        {"find -mtime -1 -size 4c -exec ls -l {} \\;",
         "-rw-r--r-- 1 root root 4 Jan  1 00:00 ./new\n"},
        {"find . -delete -name old", "!`find` searches only*"},
        {"printf 'a 9\\nb 500\\nc 502\\n' | awk '$2 >= 500 {print $1}'", "b\nc\n"},
        {"printf 'a 9\\nb 500\\n' | awk '/^a/'", "a 9\n"},
        {"printf 'a 9\\nb 500\\n' | awk '$1 != \"a\" {print $2, $1}'", "500 b\n"},
        {"awk '/a' new", "!This use of `awk`*"},
        {"du -a", "4\t./new\n4\t./old\n4\t./older\n16\t.\n"},
        {"find . -type f -mtime +1 -delete; ls", "new\n"},
        {"ulimit -a | grep open", "open files                          (-n) 1024\n"}};
    ASSERT_DIALOGUE("machine redis-1\n", rows);
}

static void nginx_listens_with_its_own_backlog(void **)
{
    static const char *const rows[][2] = {{"ss -tln | grep ':80 ' | awk '{print $3}'", "511\n"}};
    ASSERT_DIALOGUE("machine redis-1\n" APP "\nadd balancer lb on redis-1 to=chat program=nginx\n",
                    rows);
}

static void mysql_names_the_connection_that_blocks(void **)
{
    static const char *const rows[][2] = {
        {"show processlist;", "!`show` is SQL*mysql -e \"show processlist\""},
        {"mysqladmin -u root -p processlist | grep -c INSERT", "1\n"},
        {"mysql -e 'SHOW ENGINE INNODB STATUS\\G' | grep -c 'TRX HAS BEEN WAITING'", "1\n"},
        {"mysql -u root -p", "Welcome*mysql> "},
        {"use app", "Database changed\nmysql> "},
        {"select locked_table, blocking_query, sql_kill_blocking_connection", "    -> "},
        {"from sys.innodb_lock_waits\\G",
         "*locked_table: `app`.`messages`\n"
         "              blocking_query: NULL\n"
         "sql_kill_blocking_connection: KILL 1\n1 row in set\nmysql> "},
        {"select timestampdiff(second, trx_started, now()) as s from information_schema.innodb_trx "
         "where trx_state = 'RUNNING' and trx_started < '2026-01-02'\\G",
         "*s: 2\n1 row in set\nmysql> "},
        {"ls", "!`ls` is a shell command*"},
        {"kill 1;", "Query OK*"},
        {"select * from sys.innodb_lock_waits;", "Empty set\nmysql> "},
        {"exit", "Bye"},
        {"grep -c ready /var/log/mysql/error.log", "1\n"}};
    ASSERT_DIALOGUE(
        "machine redis-1\nadd mysql db on redis-1\nadd table messages on db rows=10\n"
        "route hold \"begin; select count messages where value == 1 for update; sleep 90s; "
        "commit\"\n"
        "route send \"insert messages\"\n" APP "route=send maximumPoolSize=2\nrun 1s\n"
        "add client job on redis-1 to=chat op=http route=hold count=1 timeout=100s\nrun 1s\n"
        "add client user on redis-1 to=chat op=http count=1 timeout=100s\n",
        rows);
}

static void advice_fits_the_programs_of_the_host(void **)
{
    static const char *const rows[][2] = {
        {"systemctl edit nginx", "!*nano /etc/nginx/nginx.conf; systemctl reload nginx"},
        {"apt install nginx", "!*Use: systemctl status nginx"},
        {"docker ps", "!*Use: systemctl status|start|stop nginx"},
        {"dbsize", "!bash: dbsize: command not found\nCommands on this host: nginx, systemctl*"},
        {"telnet db-1 3306", "Trying 10.0.0.3...\nConnected to db-1.*"},
        {"telnet db-1 3307", "*Unable to connect to remote host: Connection refused\n"},
        {"crontab -l", "no crontab for root"},
        {"htop", "!bash: htop: command not found\nUse: top"},
        {"ssh app-1 nohup java", "!*Use: systemctl start chat"},
        {"ssh app-1 frob",
         "!bash: frob: command not found\nCommands on this host: jps, jstack, jcmd, systemctl*"},
        {"ssh db-1 systemctl reload mysql", "!*mysql -e 'SET GLOBAL NAME = VALUE'"}};
    ASSERT_DIALOGUE("machine redis-1\nmachine app-1\nmachine db-1\nadd mysql db on db-1\n"
                    "add server chat on app-1 stack=tomcat\n"
                    "add balancer lb on redis-1 to=chat program=nginx\n",
                    rows);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(the_journal_says_why_a_process_died),
                                       cmocka_unit_test(a_reversed_journal_reverses_every_line),
                                       cmocka_unit_test(lsof_combines_its_options_with_or),
                                       cmocka_unit_test(a_runtime_has_equal_limits_on_open_files),
                                       cmocka_unit_test(the_journal_keeps_the_levels_of_an_app),
                                       cmocka_unit_test(systemd_waits_for_a_redis_that_cannot_save),
                                       cmocka_unit_test(files_have_dates_and_grep_reads_several),
                                       cmocka_unit_test(mysql_names_the_connection_that_blocks),
                                       cmocka_unit_test(advice_fits_the_programs_of_the_host),
                                       cmocka_unit_test(nginx_listens_with_its_own_backlog)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
