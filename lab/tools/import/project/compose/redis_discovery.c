/* Decides how a service finds a Redis master: at a fixed address, or by asking Sentinels. */
#include <stdlib.h>
#include <string.h>

#include "lab/base/words/words.h"
#include "lab/tools/import/project/compose/network.h"
#include "lab/tools/import/project/compose/addresses.h"
#include "lab/tools/import/project/compose/backends.h"
#include "lab/tools/import/project/compose/world.h"
#include "lab/tools/import/project/spring/applications.h"

/* --- Sentinels --- */

/* Returns the USE_ bits with which the caller refers to the Sentinels of this Redis. */
static uint32_t sentinel_use_flags(const struct compose *compose,
                                   const struct compose_service *caller, uint32_t index)
{
    uint32_t flags = 0;
    for (uint32_t i = 0; i < caller->use_count; i++)
        if (compose->services[caller->uses[i].service].watched_redis == index + 1)
            flags |= caller->uses[i].flags;
    return flags;
}

static bool is_sentinel_address(const char *key, const char *value)
{
    return import_has(value, "sentinel://|sentinelAddresses") ||
           (value[0] && import_has(key, "sentinel") &&
            import_has(key, "node|addr|host|url|sentinels"));
}

static bool settings_name_sentinels(const struct compose *compose,
                                    const struct compose_service *caller, uint32_t index)
{
    for (uint32_t i = 0; caller->spring && i < caller->spring->properties.active_count; i++) {
        const struct properties *properties = &caller->spring->properties;
        const struct property *property = properties->active[i];
        char value[PROPERTY_VALUE_BYTES];
        const bool is_bound =
            property->rank != RANK_ENVIRONMENT || strncmp(property->key, "spring", 6) == 0;
        if (is_bound &&
            is_sentinel_address(property->key, properties_value(properties, property, value)))
            return true;
    }
    /* Other variables have no effect if neither an active property nor the code can use them. */
    if (spring_has_sources(caller) && !spring_feature(caller, FEATURE_SENTINEL).file)
        return false;
    for (uint32_t i = 0; i < caller->environment.count; i++) {
        const char *name = caller->environment.rows[i].name;
        const char *value = variables_find(&caller->environment, name);
        if (value && is_sentinel_address(name, value))
            return true;
    }
    return (sentinel_use_flags(compose, caller, index) & USE_NAMES) != 0;
}

bool compose_uses_discovery(const struct compose *compose, const struct compose_service *caller,
                            uint32_t index)
{
    if (!compose_supports_discovery(compose, index))
        return false;
    if (compose->services[index].cluster || settings_name_sentinels(compose, caller, index) ||
        spring_feature(caller, FEATURE_SENTINEL).file)
        return true;
    /* If the files have no address at all, depends_on is the only evidence. */
    return !(compose_uses(caller, index) & USE_NAMES) && !spring_has_sources(caller) &&
           sentinel_use_flags(compose, caller, index) != 0;
}

void compose_discovery_assume(const struct compose *compose, const struct compose_service *caller,
                              uint32_t index)
{
    const struct compose_service *redis = &compose->services[index];
    struct import *import = compose->import;
    if (caller->is_worker || redis->cluster || !compose_supports_discovery(compose, index) ||
        settings_name_sentinels(compose, caller, index))
        return;
    if (compose_uses_discovery(compose, caller, index))
        import_assume(
            import,
            tr(import->language,
               "%s finds %s through Sentinel, although its active configuration names no Sentinel.",
               "%s의 활성 설정에는 Sentinel 주소가 없지만 Sentinel을 통해 %s에 접속한다고 "
               "가정합니다."),
            caller->name, redis->name);
    else
        import_assume(import,
                      tr(import->language,
                         "%s connects directly to %s and does not follow a failover, because its "
                         "active configuration names no Sentinel.",
                         "%s의 활성 설정에 Sentinel 주소가 없으므로 %s에 직접 접속하며 페일오버를 "
                         "따라가지 않습니다."),
                      caller->name, redis->name);
}

/* --- Addresses on the Docker host --- */

int compose_find_redis_in(const struct compose *compose, const struct compose_service *service,
                          unsigned long port)
{
    for (uint32_t i = 0; i < compose->service_count; i++) {
        const struct compose_service *redis = &compose->services[i];
        char value[REDIS_SETTING_BYTES];
        if (redis->type != PART_STORE ||
            (redis != service && (!redis->container || redis->container != service->container)))
            continue;
        compose_redis_setting(compose, redis, "port", value);
        if (port == (value[0] ? strtoul(value, NULL, 10) : REDIS_DEFAULT_PORT))
            return (int)i;
    }
    return -1;
}

static int find_redis_at_host_port(const struct compose *compose,
                                   const struct compose_service *caller, unsigned long port)
{
    for (uint32_t i = 0; i < compose->service_count; i++) {
        const struct compose_service *redis = &compose->services[i];
        if (redis == caller || redis->type != PART_STORE)
            continue;
        const bool is_on_host = network_is_host(compose, redis);
        const unsigned long target =
            is_on_host ? port : compose_published_target(compose, redis, port);
        if (is_on_host || redis->container ? compose_find_redis_in(compose, redis, target) == (int)i
                                           : target != 0)
            return (int)i;
    }
    return -1;
}

static const char *announced_host(const struct compose *compose,
                                  const struct compose_service *service,
                                  char value[REDIS_SETTING_BYTES])
{
    if (service->type != PART_STORE && service->type != PART_SENTINEL)
        return "";
    if (compose_redis_setting(compose, service, "replica-announce-ip slave-announce-ip announce-ip",
                              value)[0])
        return value;
    return compose_redis_variable(service, service->type == PART_STORE ? "REPLICA_IP"
                                                                       : "SENTINEL_ANNOUNCE_IP");
}

/* Returns true if `extra_hosts` makes the name an alias of the Docker host. */
static bool is_host_gateway(const struct compose *compose, const struct compose_service *caller,
                            const char *host)
{
    const struct yaml *yaml = compose->yaml;
    for (yaml_value i = yaml_first(yaml, compose_at(compose, caller, "extra_hosts")); i;
         i = yaml_next(yaml, i)) {
        const char *text = yaml_text(yaml, i), *name = yaml_key(yaml, i) ? yaml_key(yaml, i) : text;
        if (text && strstr(text, "host-gateway") && strcspn(name, ":=") == strlen(host) &&
            strncmp(name, host, strlen(host)) == 0)
            return true;
    }
    return false;
}

/* An address beside a container's fixed address is in Docker's network, whose gateway ends in .1.
 */
static bool is_in_subnet_of(const struct compose_service *service, const char *host)
{
    const char *dot = strrchr(host, '.');
    for (uint32_t i = 0; dot && strcmp(dot, ".1") != 0 && i < service->host_count; i++)
        if (strncmp(service->hosts[i], host, (size_t)(dot - host) + 1) == 0)
            return true;
    return false;
}

/* Decides whether an address that no service has is the Docker host's, given that `redis` publishes
 * its port there. It records an assumption unless a container announces that address. */
static bool is_docker_host(const struct compose *compose, const struct compose_service *redis,
                           const char *host)
{
    char value[REDIS_SETTING_BYTES];
    bool has_other_address = false;
    for (uint32_t i = 0; i < compose->service_count; i++) {
        const char *announced = announced_host(compose, &compose->services[i], value);
        if (announced[0] && strcmp(announced, host) == 0)
            return true;
        has_other_address |= &compose->services[i] == redis && host_is_ipv4(announced);
    }
    /* If a replica publishes the port, the address is that of its master on another host. */
    if (!(host_is_ipv4(host) || is_template_word(host)) || has_other_address ||
        is_in_subnet_of(redis, host) ||
        compose_redis_setting(compose, redis, "replicaof slaveof", value)[0] ||
        import_has(compose_redis_variable(redis, "REPLICATION_MODE"), "slave|replica"))
        return false;
    import_assume(compose->import,
                  tr(compose->import->language,
                     "%s is the Docker host, where %s publishes its port. The files do not confirm "
                     "that address.",
                     "%s 주소는 %s 서비스가 포트를 공개한 Docker 호스트라고 가정합니다. 파일에서는 "
                     "이 주소를 확인할 수 없습니다."),
                  host, redis->name);
    return true;
}

int compose_find_redis(const struct compose *compose, const struct compose_service *caller,
                       const char *address)
{
    char host[HOST_BYTES];
    const size_t bytes = strcspn(address, " \t");
    const int named = compose_find(compose, address, bytes);
    unsigned long port = strtoul(address + bytes, NULL, 10);
    port = port != 0 ? port : REDIS_DEFAULT_PORT;
    snprintf(host, sizeof host, "%.*s", (int)bytes, address);
    if (network_find_shared(compose, caller, host)) {
        struct address shared = {.port = port};
        text_add(&TEXT(shared.host), host);
        const int listener = network_resolve(compose, caller, shared);
        if (listener >= 0 && compose->services[listener].type == PART_STORE)
            return listener;
    }
    if (named >= 0) {
        const struct compose_service *container = compose->services[named].container;
        const int process = container ? compose_find_redis_in(compose, container, port) : -1;
        return process >= 0 ? process : named;
    }
    /* In a container with its own network, a loopback address is the container itself. */
    if (host_is_loopback(host) && !network_is_host(compose, caller))
        return compose_find_redis_in(compose, network_owner(compose, caller), port);
    const int found = find_redis_at_host_port(compose, caller, port);
    if (found < 0 || host_is_local(host) || is_host_gateway(compose, caller, host))
        return found;
    return is_docker_host(compose, &compose->services[found], host) ? found : -1;
}
