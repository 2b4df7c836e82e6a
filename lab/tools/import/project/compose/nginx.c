/* Imports an nginx service from the configuration files in its container. */
#include <stdlib.h>
#include <string.h>

#include "lab/tools/import/project/compose/network.h"
#include "lab/tools/import/project/compose/world.h"
#include "lab/tools/import/formats/nginx/nginx.h"
#include "lab/tools/import/project/spring/chat.h"
#include "sim/engine/ascii.h"

struct container {
    struct compose *compose;
    struct compose_service *service;
    const char *workload; /* The workload of a client of the first balancer. */
    struct nginx_app *app;
};

/* The official image fills in templates/NAME.template and writes it to conf.d/NAME. */
static bool files_find(void *user, const char *pattern, struct variables *files)
{
    const struct container *container = user;
    char full_pattern[1024], template[1100];
    snprintf(full_pattern, sizeof full_pattern, "%s%s", pattern[0] == '/' ? "" : "/etc/nginx/",
             pattern);
    if (strncmp(full_pattern, "/etc/nginx/conf.d/", 18) == 0) {
        snprintf(template, sizeof template, "/etc/nginx/templates/%s.template", full_pattern + 18);
        compose_mounted_all(container->service, template, files);
    }
    compose_mounted_all(container->service, full_pattern, files);
    return files->count > 0 || strchr(pattern, '*');
}

static bool include_inline_files(struct nginx_file *file, const char *pattern)
{
    const struct container *container = file->user;
    char full_pattern[1024];
    bool is_found = false;
    snprintf(full_pattern, sizeof full_pattern, "%s%s", pattern[0] == '/' ? "" : "/etc/nginx/",
             pattern);
    for (const struct compose_mount *mount = NULL;
         (mount = compose_inline_next(container->service, full_pattern, mount)) != NULL;) {
        char *text = compose_inline_text(mount);
        nginx_file_parse(file, mount->location.file, text);
        free(text);
        is_found = true;
    }
    return is_found;
}

static void include_nginx_config_files(struct nginx_file *file,
                                       const struct compose_service *service)
{
    static const char *const main_files[] = {"/etc/nginx/nginx.conf",
                                             "/opt/bitnami/nginx/conf/nginx.conf",
                                             "/usr/local/openresty/nginx/conf/nginx.conf"};
    static const char *const site_files[] = {"/etc/nginx/conf.d/*.conf",
                                             "/opt/bitnami/nginx/conf/server_blocks/*.conf"};
    const char *option = strstr(service->command, "nginx -c /");
    char config_path[256];
    if (option && sscanf(option + 9, ASCII_SCAN_WORD(255), config_path) == 1)
        nginx_file_include(file, config_path);
    for (size_t i = 0; i < sizeof main_files / sizeof *main_files && file->conf.count == 0; i++)
        nginx_file_include(file, main_files[i]);
    for (size_t i = 0; i < sizeof site_files / sizeof *site_files && file->conf.count == 0; i++)
        nginx_file_include(file, site_files[i]);
    for (uint32_t i = 0; i < service->mount_count && file->conf.count == 0;
         i++) /* The service may run envsubst on its own template. */
        if (import_has(service->mounts[i].target, ".template|.tmpl|.tpl"))
            nginx_file_include(file, service->mounts[i].target);
}

void compose_nginx_read(struct compose *compose, struct compose_service *service)
{
    if (!import_has(service->program, "nginx|openresty"))
        return;
    struct nginx_site *site = nginx_site_open(compose->import, compose->plan);
    struct container container = {.compose = compose, .service = service};
    struct variables environment = service->environment;
    environment.keep_unknown = true;
    site->file.find = files_find;
    site->file.include_inline = service->pod ? NULL : include_inline_files;
    site->file.user = &container;
    site->file.environment = &environment;
    include_nginx_config_files(&site->file, service);
    site->file.user = NULL;
    site->file.include_inline = NULL;
    site->file.environment = NULL;
    nginx_version_read(site, service->base[0] ? service->base : service->image);
    nginx_site_read(site);
    if (site->file.conf.count > 0)
        service->nginx = site;
    else
        nginx_site_close(site);
    for (uint32_t i = 0; service->nginx && i < environment.count; i++)
        environment.rows[i].is_consumed = true; /* Any variable may be used by the templates. */
}

/* Records FACT_NO_UPGRADE if the route breaks the handshakes of this chat. */
static void check_chat_handshake(const struct container *container, const struct nginx_route *route,
                                 const struct compose_service *chat)
{
    struct import *import = container->compose->import;
    const struct nginx_site *site = container->service->nginx;
    const struct nginx_handshake handshake =
        nginx_site_handshake(site, route, container->app->ws_path);
    if (handshake.has_upgrade && handshake.has_connection)
        return;

    struct fact *fact =
        import_fact(import, FACT_NO_UPGRADE, chat->address,
                    (struct source_line){handshake.pass->file, handshake.pass->line},
                    tr(import->language, "no proxy_set_header here forwards %s",
                       "이 위치에 %s 헤더를 전달하는 proxy_set_header 없음"),
                    handshake.has_upgrade ? "Connection: upgrade" : "Upgrade");
    fact->number = spring_feature(chat, FEATURE_SOCKJS).file != NULL;
    /* If nginx proxies only some paths, browsers may connect to the app's own port. */
    if (handshake.is_uncertain || (chat->published && !site->locations[route->location].is_root))
        fact->basis = BASIS_UNKNOWN;
}

static void check_rejection(const struct container *container, const struct nginx_route *route,
                            const struct compose_service *app)
{
    const struct nginx_site *site = container->service->nginx;
    const struct nginx_rejection rejection = nginx_find_rejection(site, route, container->app);
    if (rejection.cause == REJECTION_NONE)
        return;

    struct fact *fact =
        import_fact(container->compose->import, FACT_PROXY_REJECTED, app->address,
                    (struct source_line){rejection.pass->file, rejection.pass->line}, "%s",
                    rejection.description);
    fact->number = rejection.cause;
    if (rejection.is_uncertain || (app->published && !site->locations[route->location].is_root))
        fact->basis = BASIS_UNKNOWN;
}

static bool app_reads_forwarded_proto(const struct compose_service *app)
{
    char value[PROPERTY_VALUE_BYTES];
    return import_has(spring_value(app, "server.request.header.forwarded.strategy", value),
                      "web-server|framework|web_server|WEB_SERVER|FRAMEWORK|$") ||
           import_has(spring_value(app, "server.forward-headers-strategy", value),
                      "native|framework|NATIVE|FRAMEWORK|$") ||
           strcmp(spring_value(app, "server.use-forward-headers", value), "true") == 0 ||
           spring_value(app, "server.tomcat.remoteip.protocol-header", value)[0];
}

static uint32_t find_nginx_backends(void *user, const struct nginx_route *route,
                                    const struct nginx_server *server,
                                    char (*names)[PLAN_NAME_BYTES], uint32_t capacity)
{
    struct container *container = user;
    int found =
        network_resolve(container->compose, container->service, address_parse(server->address));
    if (found < 0)
        return 0;
    struct compose_service *service = &container->compose->services[found];
    bool is_redis = service->type == PART_STORE && route->settings.is_stream;
    bool web = service->type == PART_SERVER || service->type == PART_STAND_IN ||
               (service->type == PART_BALANCER && !service->is_balancer);
    if (!is_redis && !(web && service->workload))
        return 0;
    uint32_t count = service->component_count < capacity ? service->component_count : capacity;
    memcpy(names, service->names, (size_t)count * PLAN_NAME_BYTES);
    service->is_called = service->behind_balancer = true;
    container->app->is_spring |= service->spring != NULL;
    if (spring_chat_is_enabled(service)) {
        spring_chat_append_path(service, &TEXT_CLEARED(container->app->ws_path));
        container->app->is_chat = true;
        container->app->allows_other_origins =
            spring_feature(service, FEATURE_ALLOWED_ORIGINS).file != NULL;
        container->app->reads_forwarded_proto = app_reads_forwarded_proto(service);
        check_chat_handshake(container, route, service);
    }
    if (service->spring)
        check_rejection(container, route, service);
    if (!container->workload && count > 0)
        container->workload = is_redis ? "op=get" : "op=http";
    return count;
}

static void machine_make(void *user, char name[PLAN_NAME_BYTES])
{
    struct container *container = user;
    compose_assign_machine(container->compose, container->service,
                           container->service->names[container->service->component_count], name);
}

bool compose_nginx_make(struct compose *compose, struct compose_service *service, const char *name)
{
    struct container container = {.compose = compose, .service = service};
    struct nginx_builder builder = {.site = service->nginx,
                                    .name = name,
                                    .list_components = find_nginx_backends,
                                    .write_host = machine_make,
                                    .user = &container,
                                    .is_container = true};
    if (!service->nginx)
        return false;
    container.app = &builder.app;
    nginx_build(&builder);
    for (uint32_t i = 1; i < builder.entry_point_count; i++)
        if (builder.tcp[i] == builder.tcp[0])
            compose_add_extra_balancer(service, builder.entry_points[i], container.workload);
    service->workload = container.workload;
    for (uint32_t i = service->nginx->route_count; i-- > 0;) {
        const struct nginx_route *route = &service->nginx->routes[i];
        import_fact(compose->import, "timeout_server", NULL,
                    (struct source_line){route->settings.pass->file, route->settings.pass->line},
                    tr(compose->import->language, "this route's proxy_read_timeout is %u s",
                       "이 라우트의 proxy_read_timeout은 %u초"),
                    (unsigned)(route->settings.read_ns / SECOND_NS))
            ->number = (uint32_t)(route->settings.read_ns / SECOND_NS);
    }
    return builder.entry_point_count > 0;
}
