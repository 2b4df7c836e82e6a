/*
 * Edits nginx's files in the console, and checks what users then get.  The expected statuses and
 * counts were measured on Debian's nginx 1.22.1 with Spring Boot 3.5.
 */
#include "tests/unit/fixtures/shell_typing.h"

#define MAIN      " /etc/nginx/nginx.conf"
#define SITE      " /etc/nginx/sites-enabled/default"
#define ERRORS    " /var/log/nginx/error.log"
#define BARE_CURL "curl -i -m 1 -H 'Upgrade: websocket' -H 'Connection: Upgrade' http://a/ws"
#define KEY       " -H 'Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ=='"
#define CURL      BARE_CURL KEY " -H 'Sec-WebSocket-Version: 13'"
#define BROWSER   CURL " -H 'Origin: http://a'"

#define ADD_TO_LOCATION(lines) "sed -i '/proxy_pass/a " lines "'" SITE
#define UPGRADE                "proxy_set_header Upgrade $http_upgrade;"
#define CONNECTION             "proxy_set_header Connection \"upgrade\";"

static void nginx_reload_after(struct world *world, const char *line)
{
    edit_type(world, line, "");
    edit_type(world, "sudo nginx -s reload", "signal process started");
}

static struct world *nginx_generated_world(void)
{
    struct world *world = plain_open();
    plain_say(world, "machine a");
    plain_say(world, "machine b");
    plain_say(world, "machine phones");
    plain_say(world, "add server app-1 on b stack=tomcat port=8080 websocket=yes");
    plain_say(world, "add balancer web on a to=app-1 program=nginx worker_processes=1");
    return world;
}

static struct world *nginx_declared_world(void)
{
    struct world *world = nginx_generated_world();
    edit_command(
        world,
        "file a" SITE
        " \"upstream app {\\nserver 10.0.0.2:8080;\\n}\" \"server {\" \"listen 80;\" \"location / "
        "{\" \"proxy_pass http://app;\" \"proxy_set_header Host $host;\" \"}\" \"}\"");
    plain_say(world, "tell web reload");
    return world;
}

/* The users try once, and then stay quiet. */
static void nginx_users_arrive(struct world *world, const char *name, unsigned count)
{
    char line[200];
    text_printf(
        &TEXT(line),
        "add client %s on phones to=web op=ws connections=%u send=0/s connect_rate=500/s retry=0",
        name, count);
    plain_say(world, line);
    run_more_ms(world, 5000);
}

static void nginx_admits(struct world *world, unsigned count, int64_t expected)
{
    nginx_users_arrive(world, "users", count);
    same(world, "users.connected_max", expected);
    plain_say(world, "remove users");
    run_more_ms(world, 5000);
}

static void the_upgrade_route_keeps_2000_quiet_users(void **)
{
    struct world *world = nginx_declared_world();
    edit_type(world, BROWSER, "Can \"Upgrade\" only to \"WebSocket\".");
    nginx_admits(world, 5, 0);
    nginx_reload_after(world, ADD_TO_LOCATION("proxy_http_version 1.1;\\n" UPGRADE));
    nginx_admits(world, 5, 0);

    edit_type(world, ADD_TO_LOCATION(CONNECTION), "");
    edit_type(world, BROWSER, "\"Connection\" must be \"upgrade\".");
    edit_type(world, "sudo systemctl reload nginx", "");
    edit_type(world, BROWSER, "HTTP/1.1 101");
    nginx_users_arrive(world, "early", 5);

    edit_type(world, ADD_TO_LOCATION("proxy_read_timeout 1h;"), "");
    nginx_reload_after(world, "sed -i -e s/768/8192/ -e '1a worker_rlimit_nofile 16384;'" MAIN);
    nginx_users_arrive(world, "users", 2000);
    run_more_ms(world, 48000);
    same(world, "early.disconnects", 0);
    run_more_ms(world, 2000);
    same(world, "early.disconnects", 5);
    run_more_ms(world, 40000);
    same(world, "users.connected_max", 2000);
    same(world, "users.disconnects", 0);
    plain_close(world);
}

static void each_worker_limit_caps_the_users(void **)
{
    struct world *world = nginx_declared_world();
    nginx_reload_after(world, ADD_TO_LOCATION(UPGRADE CONNECTION));
    nginx_admits(world, 2000, 383);
    edit_type(world, "cat /var/log/nginx/error.log", "768 worker_connections are not enough");

    nginx_reload_after(world, "sed -i -e s/768/2048/ -e '1a worker_rlimit_nofile 16384;'" MAIN);
    nginx_admits(world, 2000, 1023);
    nginx_reload_after(world, "sed -i 's/processes 1/processes 2/'" MAIN);
    nginx_admits(world, 2000, 2000);

    nginx_reload_after(world, "sed -i -e s/2048/8192/ -e /rlimit/d -e 's/sses 2/sses 1/'" MAIN);
    edit_type(world, "nginx -t", "test is successful");
    nginx_admits(world, 2000, 507);
    edit_type(world, "tail /var/log/nginx/error.log", "(24: Too many open files)");
    plain_close(world);
}

static void the_host_header_decides_for_browsers(void **)
{
    struct world *world = nginx_declared_world();
    nginx_reload_after(world,
                       ADD_TO_LOCATION(UPGRADE CONNECTION "\\nproxy_set_header Host $host;"));
    edit_type(world, "curl -i http://a/", "HTTP/1.1 400");
    plain_say(world, "add client shoppers on phones to=web op=http rate=10/s");
    nginx_admits(world, 5, 0);
    same(world, "shoppers.acked", 0);

    /* A location that sets any header inherits none. */
    nginx_reload_after(world, "sed -i -e /Host/d -e '/listen/a proxy_set_header Host $host;'" SITE);
    edit_type(world, BROWSER, "HTTP/1.1 403");
    edit_type(world, CURL, "HTTP/1.1 101");
    edit_type(world, BARE_CURL, "HTTP/1.1 400");
    edit_type(world, BARE_CURL KEY, "HTTP/1.1 426");
    nginx_admits(world, 5, 0);
    between(world, "shoppers.acked", 70, 150);
    plain_say(world, "set app-1 allowed_origins=any");
    nginx_admits(world, 5, 5);

    /* The upstream's name becomes the Host, in which Tomcat accepts no underscore. */
    nginx_reload_after(world, "sed -i s/app/my_app/" SITE);
    edit_type(world, CURL, "HTTP Status 400");

    nginx_reload_after(world, "sed -i 's|location /|location /chat|'" SITE);
    edit_type(world, CURL, "HTTP/1.1 404");
    nginx_admits(world, 5, 0);
    plain_close(world);
}

static void an_invalid_file_fails_a_start_but_spares_a_running_nginx(void **)
{
    struct world *world = nginx_declared_world();
    edit_type(world, "cp" SITE " /root/saved", "");
    edit_type(world, ADD_TO_LOCATION("proxy_read_timout 1h;"), "");
    edit_type(world, "nginx -t", "\"proxy_read_timout\" in" SITE ":8\nnginx: configuration file");
    edit_type(world, "nginx -s reload", "[emerg]");
    edit_type(world, "curl -i http://a/", "HTTP/1.1 200");
    edit_command(world, "restart web clean");
    run_more_ms(world, 1000);
    same(world, "web.up", 0);
    edit_type(world, "journalctl -u nginx", "Failed to start nginx.service");
    edit_type(world, "journalctl -u nginx -n 5", "!Started");

    edit_type(world, "cp /root/saved" SITE, "");
    edit_type(world, "mv /root/saved" SITE ".bak", "");
    edit_type(world, "nginx -t", "duplicate upstream \"app\" in" SITE ".bak:1");
    edit_type(world, "mv" SITE ".bak /etc/nginx/sites-enabled/.hidden", "");
    edit_type(world, "echo 'include conf.d/*;' > /etc/nginx/conf.d/loop.conf", "!Only");
    edit_type(world, "nginx -t", "test failed");
    edit_type(world, "rm /etc/nginx/conf.d/loop.conf", "");
    plain_say(world, "start web");
    edit_type(world, "curl -i http://a/", "HTTP/1.1 200");

    edit_type(world, "sed -i s/2:8080/1:80/" SITE, "");
    edit_type(world, "nginx -t", "the lab does not support proxying to");
    edit_type(world, "sed -i -e 's/./&&&&&&&&/g' -e 's/./&&&&&&&&/g;p'" SITE, "8,000 bytes");
    edit_type(world, "rm -r /etc/nginx", "not simulated");
    plain_close(world);
}

static void nginx_fails_of_ten(struct world *world, int64_t expected)
{
    plain_say(world, "add client ten on phones to=web op=http count=10 rate=10/s timeout=5s");
    run_more_ms(world, 8000);
    same(world, "ten.failed", expected);
    plain_say(world, "remove ten");
}

static void a_wrong_address_loads_and_gives_502(void **)
{
    struct world *world = nginx_declared_world();
    nginx_reload_after(world, "sed -i s/8080/8081/" SITE);
    edit_type(world, "curl -i http://a/x", "HTTP/1.1 502");
    edit_type(world, "cat" ERRORS,
              "*1 connect() failed (111: Connection refused) while connecting to upstream, "
              "client: 10.0.0.1, server: , request: \"GET /x HTTP/1.1\", "
              "upstream: \"http://10.0.0.2:8081/x\", host: \"a\"");
    nginx_fails_of_ten(world, 10);
    edit_type(world, "tail -n 1" ERRORS, "refused) while connecting to upstream, client: 10.0.0.3");
    plain_say(world, "set web maxconn=1000");

    nginx_reload_after(world, "sed -i s/2:8081/99:8080/" SITE);
    edit_type(world, "curl -i http://a/", "HTTP/1.1 502");
    nginx_fails_of_ten(world, 10);
    edit_type(world, "tail -n 1" ERRORS, "to host) while connecting to upstream, client: 10.0.0.3");

    nginx_reload_after(world, "sed -i '1a server 10.0.0.2:8080;'" SITE);
    nginx_fails_of_ten(world, 0);
    plain_close(world);
}

/* nginx never disables its only server, but it counts a repeated line as a second one. */
static void a_repeated_server_is_a_second_peer(void **)
{
    struct world *world = nginx_declared_world();
    nginx_reload_after(world, "sed -i '1a server 10.0.0.2:8080;'" SITE);
    nginx_fails_of_ten(world, 0);
    edit_type(world, "cat" ERRORS, "!upstream");
    plain_say(world, "kill app-1");
    nginx_fails_of_ten(world, 10);
    edit_type(world, "grep 'no live'" ERRORS, "upstream: \"http://app/\"");
    plain_close(world);
}

static void quit_waits_for_websockets_but_stop_does_not(void **)
{
    struct world *world = nginx_generated_world();
    nginx_users_arrive(world, "users", 5);
    edit_type(world, "nginx -s quit", "signal process started");
    run_more_ms(world, 10000);
    same(world, "web.connections", 5);
    edit_type(world, "curl http://a/", "Failed to connect");
    edit_type(world, "nginx -s stop", "signal process started");
    edit_type(world, "systemctl is-active nginx", "inactive");
    edit_type(world, "nginx -s stop", "/run/nginx.pid");
    plain_close(world);
}

static void generated_files_keep_the_settings(void **)
{
    static const char *const settings[][2] = {{"keepalive", "yes"},
                                              {"to", "app-1,app-2"},
                                              {"weights", "3,1"},
                                              {"backup", "app-2"},
                                              {"down", "app-1"},
                                              {"server_max_fails", "2,0"},
                                              {"policy", "consistent"},
                                              {"timeout_server", "5s"},
                                              {"timeout_tunnel", "20s"},
                                              {"keepalive_connections", "16"},
                                              {"ws_host", "other"},
                                              {"proxy_buffering", "no"},
                                              {"worker_shutdown_timeout", "3s"}};
    const size_t count = sizeof settings / sizeof *settings;
    struct world *world = nginx_generated_world();
    char line[100];
    plain_say(world, "add server app-2 on b port=8081");
    for (size_t i = 0; i < count; i++) {
        text_printf(&TEXT(line), "set web %s=%s", settings[i][0], settings[i][1]);
        plain_say(world, line);
    }

    edit_type(world, "nginx -T", "server 10.0.0.2:8081 max_fails=0 backup;");
    nginx_reload_after(world, "sed -i '1i # Edited.'" SITE);
    const uint32_t web = component_find(world, "web");
    const struct kind *kind = component_kind(world, web);
    for (size_t i = 0; i < count; i++) {
        const int row = parameter_find(kind, settings[i][0]);
        parameter_add(&TEXT(line), world, &kind->parameters[row],
                      parameter_get(world, web, (unsigned)row));
        assert_string_equal(line, settings[i][1]);
    }
    plain_close(world);
}

static void the_app_receives_the_path_that_nginx_sends(void **)
{
    struct world *world = nginx_declared_world();
    nginx_reload_after(world, ADD_TO_LOCATION(UPGRADE "\\n" CONNECTION));
    nginx_admits(world, 5, 5);

    nginx_reload_after(world, "sed -i 's|//app;|//app/chat/;|'" SITE);
    edit_type(world, "curl -i http://a/", "HTTP/1.1 404");
    edit_type(world, BROWSER, "HTTP/1.1 404");
    nginx_admits(world, 5, 0);
    edit_type(world, "tail -n 1 /var/log/nginx/access.log", "\"GET /ws HTTP/1.1\" 404");

    nginx_reload_after(world, "sed -i '/proxy_pass/d'" SITE);
    nginx_admits(world, 5, 0);
    edit_type(world, "grep -c 'open() \"/usr/share/nginx/html/ws\" failed'" ERRORS, "5");
    plain_close(world);
}

static void a_loopback_address_fails_a_reload_and_refuses_users(void **)
{
    struct world *world = nginx_declared_world();
    nginx_reload_after(world, ADD_TO_LOCATION(UPGRADE "\\n" CONNECTION));
    nginx_reload_after(world, "sed -i 's/listen 80/listen 127.0.0.1:80/'" SITE);
    edit_type(world, "cat" ERRORS, "bind() to 127.0.0.1:80 failed (98: Address already in use)");
    nginx_admits(world, 5, 5);

    plain_say(world, "restart web");
    run_more_ms(world, 1000);
    edit_type(world, "ss -tln", "127.0.0.1:80");
    edit_type(world, "curl -i localhost", "HTTP/1.1 200");
    edit_type(world, "curl http://a/", "Couldn't connect to server");
    nginx_admits(world, 5, 0);
    plain_close(world);
}

static void sites_are_enabled_by_links(void **)
{
    struct world *world = nginx_declared_world();
    edit_type(world, "ls -l /etc/nginx/sites-enabled", "-> /etc/nginx/sites-available/default");
    edit_type(world, "cp" SITE " /etc/nginx/sites-available/chat", "");
    edit_type(world, "ln -s ../sites-available/chat /etc/nginx/sites-enabled/", "");
    edit_type(world, "nginx -t",
              "duplicate upstream \"app\" in /etc/nginx/sites-enabled/default:1");
    edit_type(world, "unlink" SITE, "");
    edit_type(world, "sed -i '/listen/a charset utf-8;' /etc/nginx/sites-available/chat", "");
    edit_type(world, "nginx -t", "\"charset\" directive has no effect");
    edit_type(world, "nginx -t", "test is successful");

    edit_type(world, "rm /etc/nginx/sites-available/chat", "");
    edit_type(world, "nginx -t",
              "open() \"/etc/nginx/sites-enabled/chat\" failed (2: No such file");
    edit_type(world, "ln -sf chat /etc/nginx/sites-enabled/chat", "");
    edit_type(world, "nginx -t", "(40: Too many levels of symbolic links)");
    plain_close(world);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_upgrade_route_keeps_2000_quiet_users),
        cmocka_unit_test(each_worker_limit_caps_the_users),
        cmocka_unit_test(the_host_header_decides_for_browsers),
        cmocka_unit_test(an_invalid_file_fails_a_start_but_spares_a_running_nginx),
        cmocka_unit_test(a_wrong_address_loads_and_gives_502),
        cmocka_unit_test(a_repeated_server_is_a_second_peer),
        cmocka_unit_test(quit_waits_for_websockets_but_stop_does_not),
        cmocka_unit_test(the_app_receives_the_path_that_nginx_sends),
        cmocka_unit_test(a_loopback_address_fails_a_reload_and_refuses_users),
        cmocka_unit_test(sites_are_enabled_by_links),
        cmocka_unit_test(generated_files_keep_the_settings)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
