/*
 * Fuzzes the reader of nginx's configuration, both strictly and leniently.  Whatever it accepts is
 * also evaluated.  `include self;` includes the input again.
 *
 * With FUZZER, libFuzzer drives the test. Otherwise, main damages a configuration for a fixed
 * number of iterations.
 */
#include <stdlib.h>
#include <string.h>

#include "sim/nginx_conf/nginx_conf.h"

struct input {
    const char *text;
    size_t bytes;
};

static bool include_self(struct nginx_conf *conf, const char *pattern)
{
    const struct input *input = conf->user;
    if (strcmp(pattern, "self") != 0)
        return false;
    nginx_conf_add_file(conf, pattern, input->text, input->bytes);
    return true;
}

static bool has_host(void *, const char *name)
{
    return name[0] == 'a';
}

static void require_message(void *, const struct nginx_problem *problem)
{
    char message[512];
    nginx_problem_format(&TEXT(message), problem);
    if (!problem->message[0])
        abort();
}

static void evaluate(const struct nginx_conf *conf)
{
    const struct nginx_header headers[] = {{"Host", "a.example:80"}, {"Upgrade", "websocket"}};
    const struct nginx_request request = {.path = "/ws/a?b",
                                          .remote_addr = "10.0.0.1",
                                          .headers = headers,
                                          .header_count = 2,
                                          .port = 80};
    struct nginx_settings settings;
    nginx_conf_settings(conf, nginx_conf_select_pass(conf, &request), &settings);

    for (uint32_t i = 0; i < conf->count; i++) {
        const struct nginx_directive *pass = &conf->directives[i];
        struct nginx_forwarded forwarded;
        if (!strstr(pass->words[0], "_pass"))
            continue;
        nginx_conf_forward(conf, pass, &request, &forwarded);
        nginx_conf_settings(conf, pass, &settings);
        for (struct nginx_server server = {0}; nginx_conf_next_server(conf, &settings, &server);)
            if (server.port == 0 || server.port > UINT16_MAX)
                abort();
    }
}

static bool is_accepted(struct input *input, size_t storage_bytes, bool is_lenient)
{
    struct nginx_conf conf = {.storage = malloc(storage_bytes),
                              .storage_bytes = storage_bytes,
                              .include = include_self,
                              .has_host = has_host,
                              .warn = is_lenient ? require_message : NULL,
                              .user = input};
    include_self(&conf, "self");
    const bool is_valid = nginx_conf_check(&conf);
    if (is_valid)
        evaluate(&conf);
    else
        require_message(NULL, &conf.error);
    free(conf.storage);
    return is_valid;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);
int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct input input = {(const char *)data, size};
    const bool is_valid = is_accepted(&input, NGINX_STORAGE_BYTES, false);
    if (!is_accepted(&input, NGINX_STORAGE_BYTES, true) && is_valid)
        abort();
    /* This storage runs out in the middle of most inputs. */
    is_accepted(&input, size + 1, false);
    return 0;
}

#ifndef FUZZER
static const char sample[] =
    "worker_processes auto; events { worker_connections 768; } # include self;\n"
    "http { types { text/html html; } include *.conf; keepalive_timeout 1m5s 60;\n"
    "map $http_upgrade $up { default upgrade; '' \"c\\\"${up}\"; }\n"
    "upstream app { least_conn; server a:80 weight=2 fail_timeout=3s; server [::1] backup;\n"
    "keepalive 16; } server { listen 80 default_server; server_name *.example a.*;\n"
    "proxy_set_header Host $host; location = / { proxy_pass http://10.0.0.1:8080/; }\n"
    "location /ws { proxy_set_header Connection $up; proxy_next_upstream error timeout;\n"
    "location /ws/a { proxy_pass http://app; proxy_redirect default; } } } }\n";

static size_t random_below(uint64_t *state, size_t limit)
{
    *state = *state * 6364136223846793005u + 1442695040888963407u;
    return (size_t)(*state >> 33) % limit;
}

int main(int count, char **words)
{
    const size_t bytes = sizeof sample - 1;
    uint64_t state = 1;
    if (!is_accepted(&(struct input){sample, bytes}, NGINX_STORAGE_BYTES, false))
        return 1;

    for (long rounds = count > 1 ? strtol(words[1], NULL, 10) : 2000; rounds > 0; rounds--) {
        uint8_t text[sizeof sample - 1];
        memcpy(text, sample, bytes);
        for (size_t edits = 1 + random_below(&state, 3); edits > 0; edits--) {
            const size_t length = 1 + random_below(&state, 12);
            uint8_t *at = text + random_below(&state, bytes - length + 1);
            if (edits == 3)
                *at = (uint8_t)random_below(&state, 256);
            else if (rounds % 2 == 0)
                memset(at, ' ', length);
            else
                memcpy(at, sample + random_below(&state, bytes - length), length);
        }
        LLVMFuzzerTestOneInput(text, bytes);
    }
    return 0;
}
#endif
