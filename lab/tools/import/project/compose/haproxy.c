/* Imports an HAProxy service from the haproxy.cfg that is mounted into its container. */
#include <stdlib.h>
#include <string.h>

#include "lab/tools/import/project/compose/network.h"
#include "lab/tools/import/project/compose/addresses.h"
#include "lab/tools/import/project/compose/world.h"
#include "lab/tools/import/formats/haproxy/file.h"

bool compose_is_haproxy(const struct compose_service *service)
{
    return service->type == PART_BALANCER && import_has(service->program, "haproxy");
}

/* Tries the path after -f, and then the default paths of the haproxy, haproxytech and Bitnami
 * images. */
char *compose_haproxy_path(const struct compose *compose, const struct compose_service *service)
{
    static const char *const default_paths[] = {"/usr/local/etc/haproxy/haproxy.cfg",
                                                "/bitnami/haproxy/conf/haproxy.cfg",
                                                "/etc/haproxy/haproxy.cfg"};
    char *found = NULL;
    uint32_t count;
    if (!compose_is_haproxy(service))
        return NULL;
    struct flag *flags = compose_split_command(compose, service, &count);
    for (uint32_t i = 0; i + 1 < count && !found; i++)
        if (strcmp(flags[i].text, "-f") == 0)
            found = compose_mounted(service, flags[i + 1].text);
    flags_free(flags, count);
    for (size_t i = 0; i < sizeof default_paths / sizeof default_paths[0] && !found; i++)
        found = compose_mounted(service, default_paths[i]);
    return found;
}

static bool is_known(const struct haproxy_site *site, const char *address)
{
    for (uint32_t i = 0; i < site->component_count; i++)
        if (strcmp(site->components[i].address, address) == 0)
            return true;
    return false;
}

/* Returns true if a `bind` line has this port, as when one frontend forwards to another. */
static bool binds_port(const char *text, uint32_t port)
{
    const char *line;
    char suffix[16];
    size_t bytes;
    snprintf(suffix, sizeof suffix, ":%u", port);
    while ((line = import_line(&text, &bytes)) != NULL) {
        const char *at = memmem(line, bytes, suffix, strlen(suffix));
        if (at && strtoul(at + 1, NULL, 10) == port &&
            strncmp(line + strspn(line, " \t"), "bind", 4) == 0)
            return true;
    }
    return false;
}

/* An address that belongs to no service is either a mistake or a server outside the files. */
static void check_unknown_backend(const struct compose *compose,
                                  const struct compose_service *balancer, struct haproxy_site *site,
                                  const struct haproxy_server *server)
{
    struct import *import = compose->import;
    if (is_known(site, server->address))
        return;
    if (compose_report_unreachable_backend(compose, balancer, server->address,
                                           binds_port(import->text, server->port))) {
        struct haproxy_component *component = ARRAY_PUSH(site->components, site->component_count);
        component->is_unreachable = true;
        memcpy(component->address, server->address, sizeof component->address);
    } else if (network_resolve(compose, balancer, address_parse(server->address)) < 0) {
        import_assume(import,
                      tr(import->language,
                         "The backend %s of %s matches no service, so the model adds a healthy "
                         "server for it.",
                         "%s 백엔드(%s)와 일치하는 서비스가 없어 모델에 정상 서버를 추가합니다."),
                      server->address, balancer->name);
    }
}

/* Adds the components of the service that a server's address refers to. */
static void add_haproxy_backends(struct compose *compose, const struct compose_service *balancer,
                                 struct haproxy_site *site, const char *address)
{
    int found = network_resolve(compose, balancer, address_parse(address));
    if (found < 0 || &compose->services[found] == balancer || is_known(site, address))
        return;
    struct compose_service *service = &compose->services[found];
    bool web = service->type == PART_SERVER || service->type == PART_STAND_IN ||
               (service->type == PART_BALANCER && !service->is_balancer);
    service->is_called = service->behind_balancer = true;
    for (uint32_t i = 0; i < (service->component_count > 0 ? service->component_count : 1); i++) {
        struct haproxy_component *component = ARRAY_PUSH(site->components, site->component_count);
        component->is_redis = service->type == PART_STORE;
        component->is_unsupported =
            service->component_count == 0 || !(component->is_redis || (web && service->workload));
        snprintf(component->name, sizeof component->name, "%s", service->names[i]);
        snprintf(component->address, sizeof component->address, "%s", address);
    }
}

/* Returns the workload of a balancer's client without the rate, which is added later for every
 * client. */
static const char *client_workload_of(const char *parameters)
{
    if (strncmp(parameters, "op=http", 7) == 0)
        return "op=http";
    if (strncmp(parameters, "op=get", 6) == 0)
        return "op=get";
    return strstr(parameters, "start=") ? "op=set start=5s" : "op=set";
}

bool compose_haproxy_make(struct compose *compose, struct compose_service *service,
                          const char *name, const char *machine)
{
    struct import *import = compose->import;
    char *path = compose_haproxy_path(compose, service);
    char *text = path ? compose_config_read(compose, service, path) : NULL;
    struct haproxy_site site = {.name = name, .machine = machine};
    struct haproxy_file file;
    if (text) {
        const char *outer_text = import->text, *outer = import->file;
        import->text = text;
        import->file = path;
        haproxy_read(&file, import, compose->plan);
        for (uint32_t i = 0; i < file.proxy_count; i++)
            for (uint32_t j = 0; j < file.proxies[i].server_count; j++) {
                add_haproxy_backends(compose, service, &site, file.proxies[i].servers[j].address);
                check_unknown_backend(compose, service, &site, &file.proxies[i].servers[j]);
            }
        haproxy_site_build(&site, import, compose->plan, &file);
        haproxy_free(&file);
        import->text = outer_text;
        import->file = outer;
    }
    for (uint32_t i = 1; i < site.entry_point_count; i++)
        compose_add_extra_balancer(service, site.entry_points[i].name,
                                   client_workload_of(site.entry_points[i].client_parameters));
    if (site.entry_point_count > 0)
        service->workload = client_workload_of(site.entry_points[0].client_parameters);
    free(site.components);
    free(text);
    free(path);
    return site.entry_point_count > 0;
}
