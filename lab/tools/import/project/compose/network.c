/* See network.h. */
#include "lab/tools/import/project/compose/network.h"

#include <stdlib.h>
#include <string.h>

#include "lab/tools/import/formats/nginx/nginx.h"
#include "lab/tools/import/project/compose/quantities.h"
#include "lab/tools/import/project/compose/addresses.h"

#define SPRING_DEFAULT_PORT     8080UL
#define SENTINEL_DEFAULT_PORT   26379UL
#define PROMETHEUS_DEFAULT_PORT 9090UL

/* --- Network stacks --------------------------------------------------------------------------- */

static const char *network_mode(const struct compose *compose,
                                const struct compose_service *service)
{
    const char *mode = yaml_text(compose->yaml, compose_at(compose, service, "network_mode"));
    return mode ? mode : "";
}

/* The number of services bounds a chain, which could also be a loop. */
const struct compose_service *network_owner(const struct compose *compose,
                                            const struct compose_service *service)
{
    for (uint32_t i = 0; i < compose->service_count; i++) {
        const char *colon = strchr(network_mode(compose, service), ':');
        const int owner = colon ? compose_find(compose, colon + 1, strlen(colon + 1)) : -1;
        if (owner < 0)
            break;
        service = &compose->services[owner];
    }
    return service;
}

bool network_is_host(const struct compose *compose, const struct compose_service *service)
{
    return strcmp(network_mode(compose, network_owner(compose, service)), "host") == 0;
}

bool network_is_shared(const struct compose *compose, const struct compose_service *a,
                       const struct compose_service *b)
{
    return network_owner(compose, a) == network_owner(compose, b) ||
           (network_is_host(compose, a) && network_is_host(compose, b));
}

static bool network_has_others(const struct compose *compose, const struct compose_service *service)
{
    for (uint32_t i = 0; i < compose->service_count; i++)
        if (&compose->services[i] != service &&
            network_is_shared(compose, service, &compose->services[i]))
            return true;
    return false;
}

const struct compose_service *network_find_shared(const struct compose *compose,
                                                  const struct compose_service *caller,
                                                  const char *host)
{
    const int named = compose_find(compose, host, strlen(host));
    const struct compose_service *member = named >= 0 ? &compose->services[named] : NULL;
    if (host_is_loopback(host))
        member = caller;
    return member && network_has_others(compose, member) ? member : NULL;
}

/* --- Ports ------------------------------------------------------------------------------------ */

static unsigned long port_or_default(const char *text, unsigned long default_port)
{
    return text && text[0] ? strtoul(text, NULL, 10) : default_port;
}

/* A port in a configuration file is not known yet, because those are read later. */
static unsigned long database_listening_port(const struct compose_service *service)
{
    const bool is_postgres = service->type == PART_POSTGRES;
    static const char *const options[] = {"--port=", "--port ", "-c port=", "-p ", "-P "};
    for (size_t i = 0; i < sizeof options / sizeof *options; i++) {
        const char *at = strstr(service->command, options[i]);
        if (at && (at == service->command || at[-1] == ' '))
            return strtoul(at + strlen(options[i]), NULL, 10);
    }
    return port_or_default(
        variables_find(&service->environment, is_postgres ? "PGPORT" : "MYSQL_TCP_PORT"),
        is_postgres ? POSTGRES_DEFAULT_PORT : MYSQL_DEFAULT_PORT);
}

/* Returns 0 if the port is unknown. */
static unsigned long listening_port(const struct compose *compose,
                                    const struct compose_service *service)
{
    char property[PROPERTY_VALUE_BYTES], setting[REDIS_SETTING_BYTES];
    switch (service->type) {
    case PART_SERVER:
        if (!service->spring)
            return 0;
        return port_or_default(spring_value(service, "server.port", property), SPRING_DEFAULT_PORT);
    case PART_STORE:
        return port_or_default(compose_redis_setting(compose, service, "port", setting),
                               REDIS_DEFAULT_PORT);
    case PART_SENTINEL:
        return port_or_default(compose_redis_setting(compose, service, "port", setting),
                               SENTINEL_DEFAULT_PORT);
    case PART_POSTGRES:
    case PART_MYSQL:
    case PART_MARIADB:
        return database_listening_port(service);
    case PART_MONITOR:
        return PROMETHEUS_DEFAULT_PORT;
    default:
        return 0;
    }
}

static bool listens_on(const struct compose *compose, const struct compose_service *service,
                       unsigned long port)
{
    for (uint32_t i = 0; service->nginx && i < service->nginx->file.conf.count; i++) {
        const struct nginx_directive *directive = &service->nginx->file.conf.directives[i];
        if (directive->count < 2 || strcmp(directive->words[0], "listen") != 0)
            continue;
        const char *colon = strrchr(directive->words[1], ':');
        if (strtoul(colon ? colon + 1 : directive->words[1], NULL, 10) == port)
            return true;
    }
    return port != 0 && listening_port(compose, service) == port;
}

/* Returns the index of the container that listens on the port in this network stack, or -1. */
static int network_find_listener(const struct compose *compose,
                                 const struct compose_service *member, unsigned long port)
{
    for (uint32_t i = 0; i < compose->service_count; i++)
        if (network_is_shared(compose, member, &compose->services[i]) &&
            listens_on(compose, &compose->services[i], port))
            return (int)i;
    return -1;
}

/* The port of an app that is not Spring is in its code. If one such app shares the stack, it is the
 * only container that can listen on a port that no other one has. */
static int network_find_only_app(const struct compose *compose,
                                 const struct compose_service *member,
                                 const struct compose_service *caller)
{
    int found = -1;
    for (uint32_t i = 0; i < compose->service_count && !network_is_host(compose, member); i++) {
        const struct compose_service *app = &compose->services[i];
        if (app == caller || app->type != PART_SERVER || app->spring || app->background ||
            !network_is_shared(compose, member, app))
            continue;
        if (found >= 0)
            return -1;
        found = (int)i;
    }
    return found;
}

int network_resolve(const struct compose *compose, const struct compose_service *caller,
                    struct address address)
{
    const struct compose_service *member = network_find_shared(compose, caller, address.host);
    int found = member ? network_find_listener(compose, member, address.port) : -1;
    if (found < 0 && member && caller->type == PART_BALANCER)
        found = network_find_only_app(compose, member, caller);
    return found >= 0 ? found : compose_find(compose, address.host, strlen(address.host));
}

/* --- Roles ------------------------------------------------------------------------------------ */

static bool only_sleeps(const struct compose *compose, const struct compose_service *service)
{
    uint32_t count;
    struct flag *words = compose_split_command(compose, service, &count);
    const char *program = count > 0 ? path_base(words[0].text) : "";
    const bool sleeps =
        (count == 0 && strcmp(service->program, "pause") == 0) ||
        (count == 2 && strcmp(program, "sleep") == 0) ||
        (count == 3 && strcmp(program, "tail") == 0 && strcmp(words[2].text, "/dev/null") == 0);
    flags_free(words, count);
    return sleeps;
}

/* A development container also sleeps, but its user starts the project's app in it. */
void network_omit_placeholders(struct compose *compose)
{
    static const char *const reason[LANGUAGES] = {
        "it only sleeps, so no request passes through it",
        "대기만 하는 컨테이너이므로 요청이 거치지 않습니다"};
    for (uint32_t i = 0; i < compose->service_count; i++) {
        struct compose_service *service = &compose->services[i];
        if (service->type != PART_SERVER || !service->value || service->context ||
            service->spring || !only_sleeps(compose, service))
            continue;

        service->type = PART_BESIDE;
        service->skip_reason = reason;
        if (network_has_others(compose, service) && !network_is_host(compose, service))
            import_assume(compose->import,
                          tr(compose->import->language,
                             "The service %s only holds the network that other containers share, "
                             "so its own failure is not simulated. It needs a restart policy too.",
                             "%s 서비스는 다른 컨테이너가 공유하는 네트워크만 유지하므로 이 "
                             "서비스의 장애는 시뮬레이션하지 않습니다. 이 서비스에도 restart "
                             "정책이 필요합니다."),
                          service->name);
    }
}

/* A port without a known listener most likely belongs to a proxy, and otherwise to an app. */
static int network_guess_listener(const struct compose *compose,
                                  const struct compose_service *owner)
{
    for (uint32_t i = 0; i < compose->service_count; i++)
        if (compose->services[i].type == PART_BALANCER &&
            network_is_shared(compose, owner, &compose->services[i]))
            return (int)i;
    const int app = network_find_only_app(compose, owner, NULL);
    return app >= 0 ? app : (int)(owner - compose->services);
}

void network_assign_published_ports(struct compose *compose)
{
    const struct yaml *yaml = compose->yaml;
    for (uint32_t i = 0; i < compose->service_count; i++) {
        struct compose_service *owner = &compose->services[i];
        if (!owner->published || network_owner(compose, owner) != owner ||
            network_is_host(compose, owner) || !network_has_others(compose, owner))
            continue;

        owner->published = false;
        for (yaml_value port = yaml_first(yaml, compose_at(compose, owner, "ports")); port;
             port = yaml_next(yaml, port)) {
            int listener =
                network_find_listener(compose, owner, compose_port_mapping(compose, port).target);
            if (listener < 0)
                listener = network_guess_listener(compose, owner);
            compose->services[listener].published = true;
        }
    }
}
