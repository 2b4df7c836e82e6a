/* See nginx_package.h. */
#include "sim/balancer/nginx_package.h"

#include <string.h>

#include "sim/balancer/balancer_state.h"
#include "sim/balancer/forwarding.h"
#include "sim/balancer/instances.h"
#include "sim/balancer/nginx_parameters.h"

/* nginx cannot turn its limits off, so these values stand for a parameter without a limit. */
#define PACKAGE_NO_LIMIT      UINT64_C(1000000)
#define PACKAGE_NO_TIMEOUT_NS (SECOND_NS * 86400 * 24)

#define PACKAGE_DEFAULT_TIMEOUT_NS (60 * SECOND_NS)
#define PACKAGE_SITE_FILE          NGINX_DIRECTORY "/sites-available/default"
#define PACKAGE_LINKS_MAX          40u
#define PACKAGE_INDENT             "        "

static uint64_t package_limit(const struct world *world, uint32_t id, unsigned parameter)
{
    const uint64_t limit = parameter_get(world, id, parameter);
    return limit == 0 || limit == UINT64_MAX ? PACKAGE_NO_LIMIT : limit;
}

static void package_append_time(struct text *text, const char *before, uint64_t time_ns,
                                const char *after)
{
    if (time_ns == PACKAGE_NO_TIMEOUT_NS)
        text_printf(text, "%s24d%s", before, after);
    else if (time_ns % SECOND_NS == 0)
        text_printf(text, "%s%" PRIu64 "s%s", before, (uint64_t)(time_ns / SECOND_NS), after);
    else
        text_printf(text, "%s%" PRIu64 "ms%s", before, (uint64_t)(time_ns / MS_NS), after);
}

/* A timeout that is off follows timeout_server. */
static uint64_t package_timeout(const struct world *world, uint32_t id, unsigned parameter)
{
    uint64_t time_ns = parameter_get(world, id, parameter);
    if (time_ns == 0)
        time_ns = parameter_get(world, id, BALANCER_TIMEOUT_SERVER);
    return time_ns == 0 ? PACKAGE_NO_TIMEOUT_NS : time_ns;
}

static void package_append_timeout(struct text *text, const char *directive, uint64_t time_ns)
{
    if (time_ns != PACKAGE_DEFAULT_TIMEOUT_NS)
        package_append_time(text, directive, time_ns, ";\n");
}

/* --- Debian's files, without their comments --------------------------------------------------- */

static void package_generate_main(struct text *text, const struct world *world, uint32_t id)
{
    const uint64_t connections = package_limit(world, id, BALANCER_WORKER_CONNECTIONS);
    const uint64_t shutdown_ns = parameter_get(world, id, BALANCER_WORKER_SHUTDOWN_TIMEOUT);
    const uint64_t files = parameter_get(world, id, BALANCER_WORKER_RLIMIT_NOFILE);
    text_add(text, "user www-data;\nworker_processes ");
    if (parameter_get(world, id, BALANCER_WORKER_PROCESSES) == 0)
        text_add(text, "auto");
    else
        text_add_u64(text, balancer_worker_count(world, id));
    text_add(text, ";\n");
    if (files != 0)
        text_printf(text, "worker_rlimit_nofile %" PRIu64 ";\n", files);
    if (shutdown_ns != 0)
        package_append_time(text, "worker_shutdown_timeout ", shutdown_ns, ";\n");

    text_printf(text,
                "pid /run/nginx.pid;\n"
                "error_log /var/log/nginx/error.log;\n"
                "include /etc/nginx/modules-enabled/*.conf;\n\n"
                "events {\n"
                "    worker_connections %" PRIu64 ";\n"
                "}\n\n"
                "http {\n"
                "    sendfile on;\n"
                "    tcp_nopush on;\n"
                "    types_hash_max_size 2048;\n"
                "    include /etc/nginx/mime.types;\n"
                "    default_type application/octet-stream;\n"
                "    ssl_protocols TLSv1 TLSv1.1 TLSv1.2 TLSv1.3;\n"
                "    ssl_prefer_server_ciphers on;\n"
                "    access_log /var/log/nginx/access.log;\n"
                "    gzip on;\n\n"
                "    include /etc/nginx/conf.d/*.conf;\n"
                "    include /etc/nginx/sites-enabled/*;\n"
                "}\n",
                connections);
}

static void package_generate_types(struct text *text, const struct world *, uint32_t)
{
    text_add(text, "types {\n"
                   "    text/html html htm shtml;\n"
                   "    text/css css;\n"
                   "    application/javascript js;\n"
                   "    application/json json;\n"
                   "}\n");
}

static void package_generate_params(struct text *text, const struct world *, uint32_t)
{
    text_add(text, "proxy_set_header Host $host;\n"
                   "proxy_set_header X-Real-IP $remote_addr;\n"
                   "proxy_set_header X-Forwarded-For $proxy_add_x_forwarded_for;\n"
                   "proxy_set_header X-Forwarded-Proto $scheme;\n");
}

/* --- The site --------------------------------------------------------------------------------- */

const char *nginx_package_policy_line(uint64_t policy)
{
    if (policy == BALANCER_ROUNDROBIN)
        return "";
    return policy == BALANCER_LEASTCONN ? "    least_conn;\n" : "    ip_hash;\n";
}

static uint64_t package_next_value(const char **list, enum unit unit, uint64_t fallback)
{
    char word[32];
    struct error error;
    uint64_t value = fallback;
    if (text_list_next(list, word, sizeof word))
        value_parse(word, unit, NULL, &value, &error);
    return value;
}

/* A name replaces the address if the server has several instances, or shares its port. */
static void package_append_address(struct text *text, const struct world *world, uint32_t server)
{
    const struct component *component = component_at(world, server);
    const uint32_t port = component_port(world, server);
    char address[16];
    text_add_ip(&TEXT(address), tcp_address(world, component->machine));

    const bool is_unique =
        !backend_list_names_fleet(world, component->name) &&
        nginx_parameters_find_server(world, component->machine, address, port) == server;
    text_printf(text, "%s:%u", is_unique ? address : component->name, port);
}

static void package_append_servers(struct text *text, const struct world *world, uint32_t id)
{
    const char *names = parameter_text(world, id, BALANCER_TO);
    const char *weights = parameter_text(world, id, BALANCER_WEIGHTS);
    const char *fails = parameter_text(world, id, BALANCER_SERVER_MAX_FAILS);
    const char *timeouts = parameter_text(world, id, BALANCER_SERVER_FAIL_TIMEOUT);
    char name[NAME_BYTES];
    while (text_list_next(&names, name, sizeof name)) {
        const uint64_t weight = package_next_value(&weights, UNIT_COUNT, 1);
        const uint64_t max_fails =
            package_next_value(&fails, UNIT_COUNT, parameter_get(world, id, BALANCER_MAX_FAILS));
        const uint64_t timeout_ns = package_next_value(
            &timeouts, UNIT_DURATION, parameter_get(world, id, BALANCER_FAIL_TIMEOUT));
        const uint32_t server = component_find(world, name);
        if (server == 0)
            continue;

        text_add(text, "    server ");
        package_append_address(text, world, server);
        if (weight > 1)
            text_printf(text, " weight=%" PRIu64, weight);
        if (max_fails != 1)
            text_printf(text, " max_fails=%" PRIu64, max_fails);
        if (timeout_ns != 10 * SECOND_NS) /* nginx accepts only whole seconds here. */
            package_append_time(text, " fail_timeout=", timeout_ns - timeout_ns % SECOND_NS, "");
        if (list_has(parameter_text(world, id, BALANCER_BACKUP), name))
            text_add(text, " backup");
        if (weight == 0 || list_has(parameter_text(world, id, BALANCER_DOWN), name))
            text_add(text, " down");
        text_add(text, ";\n");
    }
}

static void package_append_upstream(struct text *text, const struct world *world, uint32_t id)
{
    /* nginx refuses `backup` after ip_hash, so the servers come first. */
    text_add(text, "upstream app {\n");
    package_append_servers(text, world, id);
    text_add(text, nginx_package_policy_line(parameter_get(world, id, BALANCER_POLICY)));

    if (parameter_get(world, id, BALANCER_KEEPALIVE) != 0) {
        const uint64_t requests = package_limit(world, id, BALANCER_KEEPALIVE_REQUESTS);
        text_printf(text, "    keepalive %" PRIu64 ";\n",
                    package_limit(world, id, BALANCER_KEEPALIVE_CONNECTIONS));
        package_append_timeout(text, "    keepalive_timeout ",
                               package_timeout(world, id, BALANCER_KEEPALIVE_TIMEOUT));
        if (requests != 1000)
            text_printf(text, "    keepalive_requests %" PRIu64 ";\n", requests);
    }
    text_add(text, "}\n");
}

static void package_append_retries(struct text *text, const struct world *world, uint32_t id)
{
    const char *cases = parameter_text(world, id, BALANCER_NEXT_UPSTREAM);
    if (cases[0] != 0 && strcmp(cases, "error timeout") != 0) {
        text_add(text, PACKAGE_INDENT "proxy_next_upstream");
        for (char word[32]; text_list_next(&cases, word, sizeof word);)
            text_printf(text, " %s", word);
        text_add(text, ";\n");
    }

    const uint64_t tries = parameter_get(world, id, BALANCER_NEXT_TRIES);
    if (tries != 0)
        text_printf(text, PACKAGE_INDENT "proxy_next_upstream_tries %" PRIu64 ";\n", tries);
}

static void package_append_location(struct text *text, const struct world *world, uint32_t id,
                                    bool is_handshake)
{
    static const unsigned host_lines[] = {[FORWARDED_HOST_CLIENT] = 1,
                                          [FORWARDED_HOST_INVALID] = 2};
    const uint64_t host =
        parameter_get(world, id, is_handshake ? BALANCER_WS_HOST : BALANCER_HTTP_HOST);
    const bool upgrades = is_handshake && parameter_get(world, id, BALANCER_WS_CONNECTION) != 0;
    const bool persists = parameter_get(world, id, BALANCER_KEEPALIVE) != 0 ||
                          parameter_get(world, id, BALANCER_CLOSE) == BALANCER_CLOSE_BY_BALANCER;

    text_add(text, PACKAGE_INDENT "proxy_pass http://app;\n");
    if (upgrades || persists)
        text_add(text, PACKAGE_INDENT "proxy_http_version 1.1;\n");
    for (unsigned i = 0; i < host_lines[host]; i++)
        text_add(text, PACKAGE_INDENT "proxy_set_header Host $host;\n");
    if (is_handshake && parameter_get(world, id, BALANCER_WS_UPGRADE) != 0)
        text_add(text, PACKAGE_INDENT "proxy_set_header Upgrade $http_upgrade;\n");
    if (upgrades || persists)
        text_printf(text, PACKAGE_INDENT "proxy_set_header Connection \"%s\";\n",
                    upgrades ? "upgrade" : "");

    package_append_timeout(text, PACKAGE_INDENT "proxy_connect_timeout ",
                           package_timeout(world, id, BALANCER_TIMEOUT_CONNECT));
    package_append_timeout(
        text, PACKAGE_INDENT "proxy_read_timeout ",
        package_timeout(world, id,
                        is_handshake ? BALANCER_TIMEOUT_TUNNEL : BALANCER_TIMEOUT_SERVER));
    package_append_retries(text, world, id);
    if (parameter_get(world, id, BALANCER_PROXY_BUFFERING) == 0)
        text_add(text, PACKAGE_INDENT "proxy_buffering off;\n");
}

static void package_generate_site(struct text *text, const struct world *world, uint32_t id)
{
    char http[768] = "";
    char handshake[768] = "";
    const uint64_t missing = parameter_get(world, id, BALANCER_LOCATIONS);
    if ((missing & LOCATION_NO_HTTP) == 0)
        package_append_location(&TEXT(http), world, id, false);
    if ((missing & LOCATION_NO_WS) == 0)
        package_append_location(&TEXT(handshake), world, id, true);

    const uint64_t idle_ns = parameter_get(world, id, BALANCER_CLIENT_KEEPALIVE_TIMEOUT);
    const char *ws_path = forwarding_ws_path(world, id);
    package_append_upstream(text, world, id);
    text_add(text, "server {\n    listen 80;\n");
    if (idle_ns != UINT64_MAX)
        package_append_time(text, "    keepalive_timeout ", idle_ns, ";\n");
    text_printf(text, "    location / {\n%s    }\n", http);
    if (strcmp(http, handshake) != 0)
        text_printf(text, "    location = %s {\n%s    }\n", ws_path, handshake);
    text_add(text, "}\n");
}

/* --- The directory ---------------------------------------------------------------------------- */

static void package_generate_link(struct text *text, const struct world *, uint32_t)
{
    text_add(text, PACKAGE_SITE_FILE);
}

const struct nginx_package_file nginx_package_files[] = {
    {NGINX_DIRECTORY, DATA_FOLDER, NULL},
    {NGINX_DIRECTORY "/conf.d", DATA_FOLDER, NULL},
    {NGINX_DIRECTORY "/mime.types", DATA_TEXT, package_generate_types},
    {NGINX_DIRECTORY "/modules-enabled", DATA_FOLDER, NULL},
    {NGINX_MAIN_FILE, DATA_TEXT, package_generate_main},
    {NGINX_DIRECTORY "/proxy_params", DATA_TEXT, package_generate_params},
    {NGINX_DIRECTORY "/sites-available", DATA_FOLDER, NULL},
    {PACKAGE_SITE_FILE, DATA_TEXT, package_generate_site},
    {NGINX_DIRECTORY "/sites-enabled", DATA_FOLDER, NULL},
    {NGINX_DIRECTORY "/sites-enabled/default", DATA_LINK, package_generate_link},
    {NULL, DATA_OTHER, NULL}};

uint32_t nginx_package_owner(const struct world *world, uint32_t machine)
{
    for (uint32_t id = 0; (id = component_next(world, id, KIND_BALANCER)) != 0;)
        if (component_at(world, id)->machine == machine && balancer_is_nginx(world, id) &&
            !balancer_is_tcp(world, id))
            return id;
    return 0;
}

bool nginx_package_is_stored(const struct world *world, uint32_t machine)
{
    return file_find_path(world, machine, NGINX_DIRECTORY) != 0;
}

bool nginx_package_is_generated(const struct world *world, uint32_t machine)
{
    return nginx_package_owner(world, machine) != 0 && !nginx_package_is_stored(world, machine);
}

enum file_error nginx_package_store(struct world *world, uint32_t machine)
{
    if (!nginx_package_is_generated(world, machine))
        return FILE_OK;

    enum file_error error = disk_check_write(world, machine, UINT64_C(2) * TEXT_FILE_BYTES_MAX);
    for (const struct nginx_package_file *row = nginx_package_files;
         error == FILE_OK && row->path != NULL; row++) {
        const uint32_t file = text_file_create(world, machine, row->path, row->format);
        if (file == 0)
            return FILE_FULL;
        if (row->generate == NULL)
            continue;

        char contents[TEXT_FILE_BYTES_MAX + 1];
        row->generate(&TEXT_CLEARED(contents), world, nginx_package_owner(world, machine));
        error = text_file_write(world, file, contents);
    }
    return error;
}

static bool package_read(const struct world *world, uint32_t machine, const char *path,
                         enum data_format format, struct text *text)
{
    const uint32_t file = file_find_path(world, machine, path);
    if (file != 0 && file_at(world, file)->attributes.format == format) {
        size_t bytes = 0;
        const char *contents = text_file_contents(world, file, &bytes);
        text_add_bytes(text, contents, bytes);
        return true;
    }
    if (!nginx_package_is_generated(world, machine))
        return false;

    for (const struct nginx_package_file *row = nginx_package_files; row->path != NULL; row++)
        if (row->format == format && strcmp(row->path, path) == 0) {
            row->generate(text, world, nginx_package_owner(world, machine));
            return true;
        }
    return false;
}

bool nginx_package_read_link(const struct world *world, uint32_t machine, const char *path,
                             struct text *text)
{
    return package_read(world, machine, path, DATA_LINK, text);
}

void nginx_package_follow(const struct world *world, uint32_t machine, const char *path,
                          struct text *text)
{
    char target[NGINX_PATH_BYTES];
    text_clear(text);
    text_add(text, path);
    for (unsigned i = 0; i < PACKAGE_LINKS_MAX &&
                         nginx_package_read_link(world, machine, text->at, &TEXT_CLEARED(target));
         i++) {
        if (target[0] == '/')
            text_clear(text);
        else
            file_path_append(text, "..");
        file_path_append(text, target);
    }
    if (text->used == 0)
        text_add_char(text, '/');
}

bool nginx_package_read(const struct world *world, uint32_t machine, const char *path,
                        struct text *text)
{
    char target[NGINX_PATH_BYTES];
    nginx_package_follow(world, machine, path, &TEXT(target));
    return package_read(world, machine, target, DATA_TEXT, text);
}
