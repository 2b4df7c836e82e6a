/*
 * nginx_reader FILE [PORT PATH [HEADER VALUE]...]
 *
 * Prints the lab's verdict on a configuration, or the headers that it forwards for a request, so
 * that `nginx-conf` can compare them with real nginx's.  No host name resolves.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/nginx_conf/nginx_conf.h"

#define MAX_HEADERS 8

static bool add_file(struct nginx_conf *conf, const char *path)
{
    char text[16384];
    /* This file only moves real nginx's temporary folders. */
    if (strcmp(path, "local.conf") == 0)
        return true;
    FILE *file = fopen(path, "r");
    if (!file)
        return false;
    nginx_conf_add_file(conf, path, text, fread(text, 1, sizeof text, file));
    fclose(file);
    return true;
}

static bool has_no_host(void *, const char *)
{
    return false;
}

static void print_forwarded(const struct nginx_conf *conf, int count, char **words)
{
    struct nginx_header headers[MAX_HEADERS];
    struct nginx_request request = {.port = (uint32_t)strtoul(words[0], NULL, 10),
                                    .path = words[1],
                                    .remote_addr = "127.0.0.1",
                                    .headers = headers};
    for (int i = 2; i + 1 < count && request.header_count < MAX_HEADERS; i += 2)
        headers[request.header_count++] = (struct nginx_header){words[i], words[i + 1]};

    const struct nginx_directive *pass = nginx_conf_select_pass(conf, &request);
    if (!pass) {
        puts("not proxied");
        return;
    }
    struct nginx_forwarded sent;
    nginx_conf_forward(conf, pass, &request, &sent);
    printf("%s|HTTP/1.%d|%s|%s|%s\n", sent.path, sent.is_http_1_1, sent.host.value,
           sent.upgrade.value, sent.connection.value);
}

int main(int count, char **words)
{
    static uint64_t storage[NGINX_STORAGE_BYTES / sizeof(uint64_t)];
    struct nginx_conf conf = {.storage = storage,
                              .storage_bytes = sizeof storage,
                              .include = add_file,
                              .has_host = has_no_host};
    if (count < 2 || !add_file(&conf, words[1]))
        return 2;

    if (!nginx_conf_check(&conf)) {
        char message[512];
        nginx_problem_format(&TEXT(message), &conf.error);
        puts(message);
    } else if (count > 3) {
        print_forwarded(&conf, count - 2, words + 2);
    }
    return 0;
}
