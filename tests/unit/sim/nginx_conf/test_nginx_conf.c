/* The messages are those of Debian's nginx 1.22.1.  tests/real_servers/nginx-conf compares more. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "sim/engine/value.h"
#include "sim/nginx_conf/nginx_conf.h"

#define HTTP(lines) "events {} http {\n" lines "\n}"
#define SITE(upstream, location)                                                                   \
    HTTP("upstream app { server 10.0.0.11:8080; " upstream " }\nserver { location / {\n" location  \
         "\n} }")

static struct nginx_conf conf;

static bool include_sample(struct nginx_conf *into, const char *name)
{
    static const char loop[] = "include loop;";
    static char comment[1 << 20];
    if (strcmp(name, "loop") == 0)
        nginx_conf_add_file(into, name, loop, strlen(loop));
    for (unsigned i = 0; strcmp(name, "many") == 0 && i < NGINX_MAX_FILES; i++)
        nginx_conf_add_file(into, name, "", 0);
    for (unsigned i = 0; strcmp(name, "large") == 0 && i < NGINX_MAX_TEXT_BYTES / sizeof comment;
         i++)
        nginx_conf_add_file(into, name, memset(comment, '#', 1), sizeof comment);
    return strcmp(name, "missing") != 0;
}

static bool has_host(void *, const char *name)
{
    return strcmp(name, "app-1") == 0;
}

static const char *error_in(const char *text)
{
    static uint64_t storage[NGINX_STORAGE_BYTES / sizeof(uint64_t)];
    static char message[512];
    conf = (struct nginx_conf){.storage = storage,
                               .storage_bytes = sizeof storage,
                               .include = include_sample,
                               .has_host = has_host};
    nginx_conf_add_file(&conf, "f", text, strlen(text));
    if (nginx_conf_check(&conf))
        return "";
    nginx_problem_format(&TEXT(message), &conf.error);
    return message;
}

static struct nginx_settings settings_of(const char *text)
{
    struct nginx_settings settings;
    assert_string_equal(error_in(text), "");
    nginx_conf_settings(
        &conf, nginx_conf_select_pass(&conf, &(struct nginx_request){.path = "/", .port = 80}),
        &settings);
    return settings;
}

static void common_mistakes_get_the_real_messages(void **)
{
    static const char *const cases[][2] = {
        {SITE("", "proxy_pass http://app\ngzip on;"),
         "invalid number of arguments in \"proxy_pass\" directive in f:5"},
        {SITE("", "proxy_pass http://app"), "unexpected \"}\" in f:5"},
        {HTTP("server {"), "unexpected end of file, expecting \"}\" in f:3"},
        {SITE("", "proxy_read_timout 1h;\n;"), "unknown directive \"proxy_read_timout\" in f:4"},
        {SITE("", "keepalive 16;"), "\"keepalive\" directive is not allowed here in f:4"},
        {HTTP("proxy_http_version 1.1;\nproxy_http_version 1.1;"),
         "\"proxy_http_version\" directive is duplicate in f:3"},
        {HTTP("proxy_read_timeout 60sec;"),
         "\"proxy_read_timeout\" directive invalid value in f:2"},
        {SITE("", "proxy_set_header Connection $connection_upgrade;"),
         "unknown \"connection_upgrade\" variable"},
        {SITE("", "proxy_pass http://apps;"), "host not found in upstream \"apps\" in f:4"},
        {SITE("server app-1 check;", ""), "invalid parameter \"check\" in f:2"},
        {"include missing;",
         "open() \"/etc/nginx/missing\" failed (2: No such file or directory) in f:1"},
    };
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++)
        assert_string_equal(error_in(cases[i][0]), cases[i][1]);
}

static void other_real_features_are_unsupported(void **)
{
    static const char *const cases[] = {SITE("", "return 301 /;"), SITE("", "rewrite ^ /a;"),
                                        SITE("", "location ~ a {}"),
                                        HTTP("server { listen 443 ssl; }")};
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        error_in(cases[i]);
        assert_int_equal(conf.error.kind, NGINX_UNSUPPORTED);
    }
}

static void each_limit_is_named(void **)
{
    static char lines[40000];
    assert_non_null(strstr(error_in("include loop;"), "32 nested blocks and includes"));
    assert_non_null(strstr(error_in("include many;"), "5000 files"));
    assert_non_null(strstr(error_in("include large;"), "67108864 bytes of text"));
    for (struct text text = TEXT(lines); !text.cut;)
        text_add(&text, "error_log a;");
    assert_non_null(strstr(error_in(lines), "131072 bytes of memory"));
}

static void a_location_with_a_header_inherits_only_the_other_settings(void **)
{
    const struct nginx_header upgrade = {"Upgrade", "websocket"};
    const struct nginx_settings settings = settings_of(
        HTTP("proxy_set_header Upgrade $http_upgrade; server { location / { proxy_set_header A b;"
             "proxy_pass http://app-1:8080; } } proxy_read_timeout 1m30s;"));
    struct nginx_forwarded sent;
    nginx_conf_forward(&conf, settings.pass,
                       &(struct nginx_request){.path = "/", .headers = &upgrade, .header_count = 1},
                       &sent);
    assert_int_equal(settings.read_ns, 90 * SECOND_NS);
    assert_int_equal(sent.upgrade.count, 0);
    assert_string_equal(sent.host.value, "app-1:8080");
    assert_string_equal(sent.connection.value, "close");
}

static void reuse_needs_a_cache_and_persistent_requests(void **)
{
#define PERSISTENT "proxy_pass http://app; proxy_http_version 1.1; proxy_set_header Connection '';"
    assert_int_equal(settings_of(SITE("keepalive 16;", "proxy_pass http://app;")).reuse,
                     NGINX_CLOSED_BY_SERVER);
    assert_int_equal(settings_of(SITE("", PERSISTENT)).reuse, NGINX_CLOSED_BY_NGINX);
    assert_int_equal(settings_of(SITE("least_conn; keepalive 16;", PERSISTENT)).reuse,
                     NGINX_REUSED);
    assert_int_equal(settings_of(SITE("keepalive 16; least_conn;", PERSISTENT)).reuse,
                     NGINX_CLOSED_BY_NGINX);
}

static void a_conflicting_server_name_also_loses_its_subdomains(void **)
{
    const struct nginx_header host = {"Host", "a.example"};
    const struct nginx_request request = {
        .path = "/", .headers = &host, .header_count = 1, .port = 80};

    assert_string_equal(
        error_in(HTTP("server { server_name other; }\nserver { server_name .example; }")), "");
    assert_int_equal(nginx_conf_select_server(&conf, &request)->line, 3);

    assert_string_equal(
        error_in(HTTP("server { server_name example; }\nserver { server_name .example; }")), "");
    assert_int_equal(nginx_conf_select_server(&conf, &request)->line, 2);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(common_mistakes_get_the_real_messages),
        cmocka_unit_test(other_real_features_are_unsupported),
        cmocka_unit_test(each_limit_is_named),
        cmocka_unit_test(a_conflicting_server_name_also_loses_its_subdomains),
        cmocka_unit_test(a_location_with_a_header_inherits_only_the_other_settings),
        cmocka_unit_test(reuse_needs_a_cache_and_persistent_requests),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
