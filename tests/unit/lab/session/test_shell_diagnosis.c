/*
 * Tests the tools with which an engineer records and times a diagnosis, and that different tools
 * agree about one host. The formats are those of bash 5.2, procps 4.0.2 and OpenJDK 17.
 */
#include "tests/unit/fixtures/shell_dialogue.h"

#define HOSTS "machine redis-1 cores=2\nmachine app-1\nmachine db-1\n"
#define CHAT                                                                                       \
    HOSTS "add mysql db on db-1\n"                                                                 \
          "file redis-1 /opt/chat/application.yml \"spring.datasource.url: "                       \
          "jdbc:mysql://db-1/chat\" "                                                              \
          "\"spring.datasource.username: chat\" \"chat.inbound-threads: 4\" "                      \
          "\"chat.archive.enabled: false\"\n"                                                      \
          "file redis-1 /etc/default/chat \"JAVA_OPTS=-Xmx1g\"\n"                                  \
          "add server chat on redis-1 stack=tomcat config-file=/opt/chat/application.yml "         \
          "EnvironmentFile=/etc/default/chat restart=always RestartSec=5s StartLimitBurst=3\n"

static uint64_t read_number(struct test_console *console, const char *line)
{
    char *end;
    const char *output = type_line(console, line);
    const uint64_t number = strtoull(output, &end, 10);
    if (end == output)
        fail_msg("`%s` printed:\n%s", line, output);
    return number;
}

static void output_goes_to_a_file(void **)
{
    static const char *const rows[][2] = {
        {"jstack $(pgrep java) > dump.txt", ""},
        {"head -n 1 dump.txt", "Full thread dump OpenJDK*\n"},
        {"less dump.txt | grep -c Acceptor", "1\n"},
        {"hostname > a; whoami >> a; free | grep -c Mem >> a; cat a", "redis-1\nroot\n1\n"},
        {"free | grep -o Swap | tee a; cat a", "Swap\nSwap\n"},
        {"free | grep -o Mem | sudo tee -a a > /dev/null; cat a", "Swap\nMem\n"},
        {"cat none > a || echo failed; cat a", "cat: none: No such file or directory\nfailed\n"},
        {"grep none dump.txt > a; echo $?", "1\n"},
        {"ssh app-1 hostname > a; ssh app-1 'whoami > a'; cat a; ssh app-1 cat a", "app-1\nroot\n"},
        {"sed -i s/app/web/ a > log; cat a log", "web-1\n"},
        {"hostname > up-$(date +%H).txt; cat up-00.txt", "redis-1\n"},
        {"free > /none/a", "bash: /none/a: No such file or directory"},
        {"free > /tmp", "bash: /tmp: Is a directory"},
        {"free > /etc/hosts", "!`/etc/hosts` cannot be written here*"},
        {"free > a | head", "!Only these redirections*"}};
    ASSERT_DIALOGUE(CHAT, rows);
}

static void long_output_is_saved_whole_or_not_at_all(void **)
{
    static const char *const rows[][2] = {
        {"jstack $(pgrep java) > a; cat a a > b; grep -c 'threads: ' b", "2\n"},
        {"grep -c exec-40 b", "2\n"},
        {"cat a >> b; grep -c 'threads: ' b", "3\n"},
        {"cat b >> b", "!A file can hold at most 32,000 bytes*"},
        {"cat b b > a", "!A file can hold at most 32,000 bytes*"},
        {"sed -i 1,100d b", "!The edit is too large*"},
        {"cat a b | grep -c 'threads: '", "4\n"},
        {"hostname > b; cat b", "redis-1\n"}};
    ASSERT_DIALOGUE(HOSTS "add server chat on redis-1 stack=tomcat external=1min\n"
                          "add client users on app-1 to=chat op=http rate=max connections=50 "
                          "timeout=1h\n",
                    rows);
}

static void time_reports_simulated_time(void **)
{
    static const char *const rows[][2] = {
        {"time sleep 61.5", "\nreal\t1m1.501s\nuser\t0m0.001s\nsys\t0m0.000s\n"},
        {"time -p sleep 2", "real 2.00\nuser 0.00\nsys 0.00\n"},
        {"time curl -s localhost:8080 > page", "\nreal\t0m1.5*"},
        {"time curl -s -m 1 localhost:8080 > page || echo $?", "\nreal\t0m1.001s*s\n28\n"},
        {"time ping -c 3 app-1 | grep -c icmp_seq", "3\n\nreal\t0m2.0*"},
        {"ssh app-1 time sleep 3; hostname", "\nreal\t0m3.001s*s\nredis-1"},
        {"time systemctl stop report", "\nreal\t0m30.0*"}};
    ASSERT_DIALOGUE(
        HOSTS "route slow \"sleep 1500ms\"\n"
              "add server chat on redis-1 stack=tomcat port=8080 route=slow\n"
              "add server report on redis-1 stack=tomcat external=1h shutdown=graceful\n"
              "add client users on app-1 to=report op=http rate=max connections=1 timeout=1h\n",
        rows);
}

static void exit_returns_to_the_previous_login(void **)
{
    static const char *const rows[][2] = {{"ssh app-1", ""},
                                          {"cd /tmp", ""},
                                          {"ssh db-1", ""},
                                          {"ssh redis-1", ""},
                                          {"exit", "logout\nConnection to redis-1 closed."},
                                          {"exit", "logout\nConnection to db-1 closed."},
                                          {"hostname", "app-1"},
                                          {"pwd", "/tmp"},
                                          {"ssh db-1", ""},
                                          {"sleep 10", ""},
                                          {"exit", "logout*"},
                                          {"hostname", "redis-1"},
                                          {"exit", "!This is your login shell*"}};
    ASSERT_DIALOGUE(HOSTS "at 10s power-cut app-1\n", rows);
}

static void the_unit_file_has_the_simulated_settings(void **)
{
    static const char *const rows[][2] = {
        {"grep -E 'Restart|Limit|Env' /etc/systemd/system/chat.service",
         "StartLimitBurst=3\nEnvironmentFile=/etc/default/chat\nRestart=always\nRestartSec=5s\n"
         "LimitNOFILE=1048576\n"},
        {"systemctl cat chat | head -n 1", "# /etc/systemd/system/chat.service\n"},
        {"systemctl cat chat | tail -n +2 > a; cat /etc/systemd/system/chat.service > b; diff a b",
         ""},
        {"ls /etc/systemd/system", "chat.service\n"},
        {"ssh app-1 cat /etc/systemd/system/chat.service", "*: No such file or directory\n"},
        {"ssh app-1 cat /etc/default/chat", "cat: /etc/default/chat: No such file or directory\n"},
        {"ssh app-1 cat /etc/mysql/my.cnf", "*: No such file or directory\n"}};
    ASSERT_DIALOGUE(CHAT, rows);
}

static void sizes_agree_between_tools(void **)
{
    struct test_console console;
    open_console(&console, CHAT);

    const uint64_t used_kib = read_number(&console, "df | awk '/vda1/ {print $3}'");
    assert_true(used_kib > 68214731 / 1024);
    assert_int_equal(used_kib, read_number(&console, "du -s /"));

    /* A real JVM with this heap had a VSZ of 3,661,796 KiB. */
    const uint64_t virtual_kib = read_number(&console, "ps -o vsz= -p $(pgrep java)");
    assert_in_range(virtual_kib, 3600000, 3720000);
    assert_int_equal(virtual_kib, read_number(&console, "top | awk '/java/ {print $5}'"));
    session_close(console.session);
}

static void a_full_disk_uses_no_more_than_its_size(void **)
{
    struct test_console console;
    open_console(&console, "machine redis-1 disk-size=1800MB\nfill-disk redis-1\n");
    assert_int_equal(read_number(&console, "df | awk '/vda1/ {print $3}'"),
                     read_number(&console, "df | awk '/vda1/ {print $2}'"));
    session_close(console.session);
}

/* One request computes for a minute, while short ones keep the other threads busy. */
static void top_leads_to_the_busy_thread_of_the_dump(void **)
{
    struct test_console console;
    char line[100];
    open_console(&console, HOSTS "route spin \"work 1min\"\nroute wait \"sleep 50ms\"\n"
                                 "add server chat on redis-1 stack=tomcat service=1ms\n"
                                 "add client users on app-1 to=chat op=http route=wait rate=100/s "
                                 "connections=20\nrun 1s\n"
                                 "add client report on app-1 to=chat op=http route=spin rate=max "
                                 "connections=1 timeout=1h\n");
    type_line(&console, "sleep 3");

    const uint64_t tid = read_number(&console, "top -H -p $(pgrep java) | sed -n 8p");
    assert_in_range(read_number(&console, "top -H | sed -n 8p | awk '{print $9}'"), 95, 100);
    assert_in_range(read_number(&console, "top -H | sed -n 9p | awk '{print $9}'"), 0, 3);
    assert_in_range(read_number(&console, "top | sed -n 8p | awk '{print $9}'"), 105, 120);
    assert_string_equal(type_line(&console, "top -H | sed -n 8p | awk '{print $8, $12}'"),
                        "R http-nio-80-exe\n");

    snprintf(line, sizeof line, "sleep 1; jstack $(pgrep java) | grep -A 2 nid=0x%x",
             (unsigned)tid);
    assert_non_null(strstr(type_line(&console, line), "demo.Chat.spin"));
    assert_int_equal(read_number(&console, "top -Hp $(pgrep java) | awk '/Threads/ {print $2}'"),
                     1 + read_number(&console, "jstack $(pgrep java) | grep -c nid="));
    assert_string_equal(type_line(&console, "printf '%x\\n' 17083"), "42bb\n");

    /* A new process does not inherit the CPU time of the last one. */
    assert_string_equal(type_line(&console, "ps -o time= -p $(pgrep java)"), "00:00:06\n");
    type_line(&console, "pkill -9 java; systemctl start chat");
    assert_string_equal(type_line(&console, "ps -o time= -p $(pgrep java)"), "00:00:00\n");
    session_close(console.session);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(output_goes_to_a_file),
                                       cmocka_unit_test(long_output_is_saved_whole_or_not_at_all),
                                       cmocka_unit_test(time_reports_simulated_time),
                                       cmocka_unit_test(exit_returns_to_the_previous_login),
                                       cmocka_unit_test(the_unit_file_has_the_simulated_settings),
                                       cmocka_unit_test(sizes_agree_between_tools),
                                       cmocka_unit_test(a_full_disk_uses_no_more_than_its_size),
                                       cmocka_unit_test(top_leads_to_the_busy_thread_of_the_dump)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
