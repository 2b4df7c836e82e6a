/* Imports an HAProxy service from the haproxy.cfg that is mounted into its container. */
#include <stdlib.h>
#include <string.h>

#include "lab/import/project/compose/world.h"
#include "lab/import/formats/haproxy/file.h"

bool compose_haproxy_is(const struct compose_service *service)
{
    return service->part == PART_BALANCER && import_has(service->program, "haproxy");
}

/* Tries the path after -f, and then the default paths of the haproxy, haproxytech and Bitnami
 * images. */
char *compose_haproxy_path(const struct compose *compose, const struct compose_service *service)
{
    static const char *const usual[] = {"/usr/local/etc/haproxy/haproxy.cfg",
                                        "/bitnami/haproxy/conf/haproxy.cfg",
                                        "/etc/haproxy/haproxy.cfg"};
    char *found = NULL;
    uint32_t count;
    if (!compose_haproxy_is(service))
        return NULL;
    struct flag *flags = compose_split_command(compose, service, &count);
    for (uint32_t i = 0; i + 1 < count && !found; i++)
        if (strcmp(flags[i].words, "-f") == 0)
            found = compose_mounted(service, flags[i + 1].words);
    flags_free(flags, count);
    for (size_t i = 0; i < sizeof usual / sizeof usual[0] && !found; i++)
        found = compose_mounted(service, usual[i]);
    return found;
}

static bool is_known(const struct haproxy_site *site, const char *address)
{
    for (uint32_t i = 0; i < site->part_count; i++)
        if (strcmp(site->parts[i].address, address) == 0)
            return true;
    return false;
}

/* Adds the components of the service that a server's address refers to. */
static void add_haproxy_backends(struct compose *compose, const struct compose_service *balancer,
                                 struct haproxy_site *site, const char *address)
{
    int found = compose_find(compose, address, strcspn(address, ":"));
    if (found < 0 || &compose->services[found] == balancer || is_known(site, address))
        return;
    struct compose_service *service = &compose->services[found];
    bool web = service->part == PART_SERVER || service->part == PART_STAND_IN ||
               (service->part == PART_BALANCER && !service->balances);
    service->called = service->behind = true;
    for (uint32_t i = 0; i < (service->made > 0 ? service->made : 1); i++) {
        site->parts = plan_grow_array(site->parts, site->part_count, sizeof *site->parts);
        struct haproxy_part *part = &site->parts[site->part_count++];
        part->store = service->part == PART_STORE;
        part->foreign = service->made == 0 || !(part->store || (web && service->user));
        snprintf(part->name, sizeof part->name, "%s", service->names[i]);
        snprintf(part->address, sizeof part->address, "%s", address);
    }
}

/* Returns the workload of a balancer's client without the rate, which is added later for every
 * client. */
static const char *client_workload_of(const char *words)
{
    if (strncmp(words, "op=http", 7) == 0)
        return "op=http";
    if (strncmp(words, "op=get", 6) == 0)
        return "op=get";
    return strstr(words, "start=") ? "op=set start=5s" : "op=set";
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
        const char *whole = import->text, *outer = import->file;
        import->text = text;
        import->file = path;
        haproxy_read(&file, import, compose->plan);
        for (uint32_t i = 0; i < file.proxy_count; i++)
            for (uint32_t j = 0; j < file.proxies[i].server_count; j++)
                add_haproxy_backends(compose, service, &site, file.proxies[i].servers[j].address);
        haproxy_site_make(&site, import, compose->plan, &file);
        haproxy_free(&file);
        import->text = whole;
        import->file = outer;
    }
    for (uint32_t i = 1; i < site.way_count; i++)
        compose_add_extra_balancer(service, site.ways[i].name,
                                   client_workload_of(site.ways[i].words));
    if (site.way_count > 0)
        service->user = client_workload_of(site.ways[0].words);
    free(site.parts);
    free(text);
    free(path);
    return site.way_count > 0;
}
