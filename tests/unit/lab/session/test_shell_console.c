/* Tests the shell as a console drives it: the redis-cli prompt, expansions, waits and refusals. */
#include "tests/unit/fixtures/shell_dialogue.h"

static const char three_hosts[] =
    "machine redis-1\nmachine redis-2\nmachine redis-3\n"
    "add store a on redis-1 config-file=/etc/redis/redis.conf restart=always\n"
    "add store b on redis-2 config-file=/etc/redis/redis.conf restart=always\n"
    "add sentinel s on redis-2 watch=a\n";

static void the_redis_prompt_follows_its_connection(void **)
{
    static const char *const rows[][2] = {
        {"redis-cli", "127.0.0.1:6379> "},
        {"set k a;b>{1,2}$c # a comment", "OK\n*"},
        {"GET k", "\"a;b>{1,2}$c\"\n127.0.0.1:6379> "},
        {"set k \"a", "Invalid argument(s)*"},
        {"select 2", "OK\n127.0.0.1:6379[2]> "},
        {"select 99", "(error) *[2]> "},
        {"dbsize", "(integer) 0\n*"},
        {"sudo systemctl stop redis", "!`sudo` is a shell command*"},
        {"info | grep role", "!redis-cli has no pipes*"},
        {"help config set", "  config set *"},
        {"multi", "!This prompt reconnects*"},
        {"shutdown", "*not connected> "},
        {"sleep 1", "not connected> "},
        {"ping", "PONG\n127.0.0.1:6379[2]> "},
        {"QUIT", ""},
        {"redis-cli -h redis-3", "Could not connect to Redis at redis-3:6379: *not connected> "},
        {"connect redis-2 26379", "redis-2:26379> "},
        {"sentinel masters", "1)*"},
        {"exit", ""},
        {"exit", "!This is your login shell*"},
        {"ssh redis-2", ""},
        {"exit", "logout*"},
        {"hostname", "redis-1*"},
        {"redis-cli config get dir | tail -1", "/var/lib/redis\n"},
        {"ssh redis-1 redis-cli exists none | cat", "0\n"},
        {"redis-cli --no-raw exists none | cat", "(integer) 0\n"},
        {"redis-cli -h redis-2 -p 26379 sentinel masters | grep -A1 down-after",
         "down-after-milliseconds\n30000\n"},
        {"echo ping | redis-cli", "PONG\n"},
        {"config set appendonly yes", "!*redis-cli config set appendonly yes"}};
    ASSERT_DIALOGUE(three_hosts, rows);
}

static void expansions_match_bash_within_their_limits(void **)
{
    static const char *const rows[][2] = {
        {"echo r-{1..3}:1 {3..1} {09..10} # c", "r-1:1 r-2:1 r-3:1 3 2 1 09 10\n"},
        {"echo f{,.bak} {a,b}{1,2} {tag} '{a,b}'", "f f.bak a1 a2 b1 b2 {tag} {a,b}\n"},
        {"for n in {1,2} $(seq 3 4); do echo \"${n}\" '$n'; done # c", "1 $n\n2 $n\n3 $n\n4 $n\n"},
        {"false && for n in 1 2; do echo $n; done; echo $?", "1\n"},
        {"printf '%s\\n' a b | grep -n b", "2:b\n"},
        {"sudo sh -c 'echo a > /dev/null; echo -e \"b\\nc\"'", "b\nc\n"},
        {"echo {1..47} | wc -l", "1\n"},
        {"echo {1..48}", "!A command may expand to at most 48 words*"},
        {"echo {1..999999999}{1..999999999}", "!A command may expand*"},
        {"echo {,}{,}{,}{,}{,}{,}{,}{,}{,}", "!A command may expand*"},
        {"for n in {1..32}; do true; done", ""},
        {"for n in {1..33}; do true; done", "!A loop takes*"},
        {"for n in 1; do for m in 2; do true; done; done", "!A loop takes*"},
        {"redis-cli del $KEY", "!Only *"},
        {"cat <<EOF", "!Only these redirections*"},
        {"redis-cli info 2> out", "!Only these redirections*"},
        {"sudo emacs /etc/redis/redis.conf", "!`emacs` is not simulated. Use: nano*"},
        {"redis-server s.conf --sentinel", "!*systemctl start redis-sentinel"},
        {"systemclt status", "!*Did you mean `systemctl`?"}};
    ASSERT_DIALOGUE(three_hosts, rows);
}

static void systemctl_blocks_and_statuses_do_not_depend_on_text(void **)
{
    static const char *const rows[][2] = {
        {"redis-cli echo 'curl: (7): No such file or directory' > /dev/null; echo $?", "0\n"},
        {"ssh redis-2 'pkill -9 redis; pgrep -c redis; systemctl start redis sentinel'", "0\n"},
        {"curl -s redis-3; echo $?", "7\n"},
        {"echo 0 | grep 0 && echo found", "0\nfound\n"},
        {"redis-cli -h redis-2 replicaof redis-1 6379; sleep 8", "OK\n"},
        /* The master waits for a replica that lags. */
        {"ssh redis-2 pkill -STOP redis-server; redis-cli set k v", "OK\n"},
        {"service redis stop; systemctl is-active redis-server; echo $?", "inactive\n3\n"},
        {"date", "Thu Jan  1 00:00:21*"},
        {"systemctl start redis && redis-cli get k", "\"v\"\n"},
        {"systemctl restart redis && redis-cli get k", "\"v\"\n"},
        {"pkill -9 redis; systemctl stop redis; sleep 1; pgrep redis || echo down", "down\n"},
        {"ssh redis-2 systemctl stop redis-sentinel redis; echo next", "^C\n*)"},
        {"ssh redis-2 systemctl status sentinel", "○ redis-sentinel.service *"}};
    ASSERT_DIALOGUE(three_hosts, rows);
}

static const char empty_cluster[] =
    "machine redis-1\nmachine redis-2\nmachine redis-3\n"
    "add store a on redis-1 cluster-enabled=yes\nadd store b on redis-2 cluster-enabled=yes\n"
    "add store c on redis-3 cluster-enabled=yes\n";

static void a_question_holds_the_line_and_c_follows_moved(void **)
{
    static const char *const rows[][2] = {
        {"redis-cli --cluster create redis-{1..3}:6379; echo after", "*(type 'yes' to accept): "},
        {"no", "after\n"},
        {"echo yes | redis-cli --cluster create redis-{1..3}:6379", "*slots covered.\n"},
        {"sleep 5; redis-cli set foo 1", "(error) MOVED 12182 10.0.0.3:6379\n"},
        {"redis-cli -c set foo 1", "OK\n"},
        {"redis-cli cluster nodes | grep -c \"$(redis-cli -h redis-2 cluster myid)\"", "1\n"},
        {"ls /var/lib/redis", "nodes.conf\n"},
        {"cat /var/lib/redis/nodes.conf", "* 10923-16383\nvars currentEpoch 3 lastVoteEpoch 0\n"},
        {"grep '^v.rs' /var/lib/redis/nodes.conf", "vars *"},
        {"pkill -STOP redis-server && pkill -STOP redis-server && pkill -CONT redis-server", ""},
        {"redis-cli -c", "127.0.0.1:6379> "},
        {"get foo",
         "-> Redirected to slot [12182] located at 10.0.0.3:6379\n\"1\"\n10.0.0.3:6379> "},
        {"shutdown", "*not connected> "},
        {"exit", ""},
        {"redis-cli -c get foo",
         "Could not connect to Redis at 10.0.0.3:6379: Connection refused"}};
    ASSERT_DIALOGUE(empty_cluster, rows);
}

static void collect_candidate(void *user, const char *word, const char *)
{
    text_printf(user, "%s ", word);
}

static void tab_completes_the_last_command(void **)
{
    static const char *const rows[][2] = {
        {"sc", "scp "},
        {"date; ssh redis-2 sudo systemctl stop re", "redis-server "},
        {"redis-cli --cluster a", "add-node "},
        {"redis-cli --cluster check redis-2", "redis-2:6379 "},
        {"redis-cli -c -h redis-2 BGS", "BGSAVE "},
        {"cp /var/lib/re", "/var/lib/redis/ "}};
    char words[400], line[100], id[48];
    struct test_console console;
    open_console(&console, empty_cluster);
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        session_complete(console.session, rows[i][0], collect_candidate, &TEXT_CLEARED(words));
        assert_string_equal(words, rows[i][1]);
    }
    snprintf(id, sizeof id, "%.40s ", type_line(&console, "redis-cli --raw cluster myid"));
    snprintf(line, sizeof line, "redis-cli --cluster call redis-2:6379 cluster forget %.4s", id);
    session_complete(console.session, line, collect_candidate, &TEXT_CLEARED(words));
    assert_string_equal(words, id);
    type_line(&console, "redis-cli");
    session_complete(console.session, strstr(line, "cluster forget"), collect_candidate,
                     &TEXT_CLEARED(words));
    assert_string_equal(words, id);
    session_close(console.session);
}

static const char nginx_and_app[] =
    "machine redis-1\n"
    "add server app on redis-1 stack=stomp port=8080 keepalive_timeout=5s startup=0s "
    "restart=always restart_by=docker\n"
    "add balancer lb on redis-1 to=app program=nginx check=no max_fails=1 timeout_server=1min\n";

#define CURL_STATUS "curl -s -o /dev/null -w '%{http_code}' "
#define CURL_UPGRADE                                                                               \
    CURL_STATUS "-m 1 -H 'Upgrade: websocket' -H 'Connection: Upgrade' "                           \
                "-H 'Sec-WebSocket-Version: 13' -H 'Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==' "

/* The pages, titles and log formats were recorded from Debian's nginx 1.22.1 and curl 7.88.1. */
static void nginx_has_its_own_processes_pages_and_logs(void **)
{
    static const char *const rows[][2] = {
        {"ps aux | grep www-data", "www-data *nginx: worker process\n"},
        {"pgrep -a java", "* java -jar app.jar\n"},
        {"ss -Hltnp sport = :8080 | grep -c java", "1\n"},
        {"ss -Hltn sport = :80 | wc -l", "1\n"},
        {"docker ps | grep java", "*8080/tcp   app\n"},
        {"docker kill app; sleep 1", "*"},
        {"docker ps -a | grep -c 'Exited (137)'", "1\n"},
        {"docker ps -q | wc -l", "1\n"},
        {"curl -I localhost", "HTTP/1.1 502 Bad Gateway\nServer: nginx/1.22.1\n*Content-Length: "
                              "157\nConnection: keep-alive\n\n"},
        {"curl -X POST localhost/orders", "<html>\n<head><title>502 Bad Gateway</title>*"},
        {"tail -1 /var/log/nginx/access.log",
         "*\"POST /orders HTTP/1.1\" 502 157 \"-\" \"curl/7.88.1\"\n"},
        {"grep -c 'error. .*111: Connection refused' /var/log/nginx/error.log", "2\n"},
        {"journalctl -u nginx | grep -c refused", "0\n"},
        {"service nginx reload && journalctl -u nginx | grep -c Reloaded", "1\n"},
        {"echo 'bogus on;' >> /etc/nginx/nginx.conf", "*"},
        {"systemctl reload nginx || systemctl is-active nginx",
         "Job for nginx.service failed.*\nactive\n"},
        {"journalctl -u nginx | grep -c 'emerg.*unknown directive'", "1\n"},
        {"systemctl restart nginx", "*-xeu nginx.service\" for details."},
        {"systemctl reload nginx", "nginx.service is not active, cannot reload.\n"},
        {"ulimit -n", "1024"},
        {"ulimit -n 4096; ulimit -n", "4096"},
        {"ulimit -Sn 5000", "*Invalid argument"}};
    ASSERT_DIALOGUE(nginx_and_app, rows);
}

static void curl_sends_its_headers_and_reuses_connections(void **)
{
    static const char *const rows[][2] = {
        {"curl -s -o /dev/null -o /dev/null -w '%{num_connects}' lb lb", "10\n"},
        {"curl -s -H 'Connection: close' -o /dev/null -o /dev/null -w '%{num_connects}' lb lb",
         "11\n"},
        {"curl -i -H 'Connection: keep-alive' app:8080 | grep Keep", "Keep-Alive: timeout=5\n"},
        {"curl -i app:8080 | grep -c Keep", "0\n"},
        {"curl localhost:8080/actuator/health", "{\"status\":\"UP\"}\n"},
        {"curl lb/ws", "Can \"Upgrade\" only to \"WebSocket\".\n"},
        {CURL_UPGRADE "-H 'Origin: http://lb' lb/ws", "101\n"},
        {CURL_UPGRADE "-H 'Origin: http://other' lb/ws", "403\n"},
        {CURL_STATUS "-H 'Host:' lb", "400\n"}};
    static const char *const same_port[][2] = {{CURL_STATUS "lb", "502\n"}};
    ASSERT_DIALOGUE(nginx_and_app, rows);
    ASSERT_DIALOGUE("machine redis-1\nadd server app on redis-1\n"
                    "add balancer lb on redis-1 to=app check=no max_fails=1\nat 1s kill app\n",
                    same_port);
}

static void log_prefixes_do_not_depend_on_the_message(void **)
{
    static const char *const rows[][2] = {
        {"redis-cli EVAL \"redis.log(redis.LOG_NOTICE, 'Error: Connecting to MASTER')\" 0", "*"},
        {"tail -1 /var/log/redis/redis-server.log | awk '{print $6}' | grep -c '#'", "0\n"},
        {"tail -1 /var/log/redis/redis-server.log | grep -c ':M .*Error'", "1\n"},
        {"redis-cli CONFIG REWRITE; tail -1 /var/log/redis/redis-server.log",
         "* # CONFIG REWRITE executed with success.\n"},
        {"redis-cli BGSAVE; sleep 1; redis-cli SAVE; sleep 1", "*"},
        {"grep -c ':C .*DB saved' /var/log/redis/redis-server.log", "1\n"},
        {"grep -c ':M .*DB saved' /var/log/redis/redis-server.log", "1\n"}};
    ASSERT_DIALOGUE(three_hosts, rows);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_redis_prompt_follows_its_connection),
        cmocka_unit_test(a_question_holds_the_line_and_c_follows_moved),
        cmocka_unit_test(tab_completes_the_last_command),
        cmocka_unit_test(nginx_has_its_own_processes_pages_and_logs),
        cmocka_unit_test(curl_sends_its_headers_and_reuses_connections),
        cmocka_unit_test(log_prefixes_do_not_depend_on_the_message),
        cmocka_unit_test(expansions_match_bash_within_their_limits),
        cmocka_unit_test(systemctl_blocks_and_statuses_do_not_depend_on_text)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
