/* Decides how a service finds a Redis master: at a fixed address, or by asking Sentinels. */
#include <stdlib.h>
#include <string.h>

#include "lab/base/words/words.h"
#include "lab/import/project/compose/addresses.h"
#include "lab/import/project/compose/backends.h"
#include "lab/import/project/compose/world.h"
#include "lab/import/project/spring/applications.h"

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

static bool shares_host_network(const struct compose *compose,
                                const struct compose_service *service)
{
    const char *mode = yaml_text(compose->yaml, compose_at(compose, service, "network_mode"));
    return mode && strcmp(mode, "host") == 0;
}

static bool listens_on_host_port(const struct compose *compose, const struct compose_service *redis,
                                 unsigned long port)
{
    if (!shares_host_network(compose, redis))
        return compose_publishes(compose, redis, port);
    const char *option = strstr(redis->command, "--port ");
    return port == (option ? strtoul(option + strlen("--port "), NULL, 10) : REDIS_DEFAULT_PORT);
}

int compose_find_redis(const struct compose *compose, const struct compose_service *caller,
                       const char *address)
{
    char host[64];
    const size_t bytes = strcspn(address, " \t");
    const int found = compose_find(compose, address, bytes);
    snprintf(host, sizeof host, "%.*s", (int)bytes, address);
    if (found >= 0 || !host_is_local(host))
        return found;
    /* In a container with its own network, a loopback address is the container itself. */
    if (host_is_loopback(host) && !shares_host_network(compose, caller))
        return -1;
    const unsigned long port = strtoul(address + bytes, NULL, 10);
    for (uint32_t i = 0; i < compose->service_count; i++) {
        const struct compose_service *redis = &compose->services[i];
        if (redis != caller && redis->type == PART_STORE &&
            listens_on_host_port(compose, redis, port != 0 ? port : REDIS_DEFAULT_PORT))
            return (int)i;
    }
    return -1;
}
