/* Connects a Spring app to the Sentinels in its `sentinel.nodes`, and adds those that no file
 * deploys. */
#include <string.h>

#include "lab/base/words/words.h"
#include "lab/tools/import/project/compose/network.h"
#include "lab/tools/import/project/compose/backends.h"

#define SENTINEL_NODES_MAX     7U
#define SENTINEL_NODES_ASSUMED 3U

struct sentinel_nodes {
    struct address addresses[SENTINEL_NODES_MAX];
    uint32_t count;
    struct source_line source;
};

/* The nodes are either one comma-separated value, or a list with a property for each item. */
static void sentinel_nodes_read(const struct compose_service *app, struct sentinel_nodes *nodes)
{
    const struct properties *properties = &app->spring->properties;
    uint32_t rank = 0;
    for (uint32_t i = 0; i < properties->active_count; i++) {
        const struct property *property = properties->active[i];
        char value[PROPERTY_VALUE_BYTES], node[PROPERTY_VALUE_BYTES];
        if (!import_has(property->key, "redissentinelnodes|sentineladdresses") ||
            import_has(property->key, "port") || property->rank < rank ||
            (property->rank == RANK_ENVIRONMENT && strncmp(property->key, "spring", 6) != 0))
            continue;
        if (property->rank > rank || nodes->count == 0)
            *nodes = (struct sentinel_nodes){.source = property->source};
        rank = property->rank;
        const char *list = properties_value(properties, property, value);
        while (nodes->count < SENTINEL_NODES_MAX && text_list_next(&list, node, sizeof node))
            nodes->addresses[nodes->count++] = address_parse(node);
    }
}

/* Sentinels often share a host, so an external one is known by its host and its port. */
static void sentinel_alias_format(const struct address *address, struct text *alias)
{
    text_printf(alias, "%s:%lu", address->host, address->port);
}

static int sentinel_node_find(const struct compose *compose, const struct compose_service *app,
                              const struct address *address)
{
    char alias[2 * HOST_BYTES];
    const int named = network_resolve(compose, app, *address);
    const bool may_be_docker_host = host_is_local(address->host) || host_is_ipv4(address->host);
    for (uint32_t i = 0; i < compose->service_count; i++) {
        const struct compose_service *service = &compose->services[i];
        if (service->type == PART_SENTINEL &&
            (named >= 0 ? service->container == &compose->services[named]
                        : may_be_docker_host && compose_publishes(compose, service, address->port)))
            return (int)i;
    }
    sentinel_alias_format(address, &TEXT_CLEARED(alias));
    return named >= 0 ? named : compose_find(compose, alias, strlen(alias));
}

static void external_sentinels_add(struct compose *compose, struct compose_service *app,
                                   const struct sentinel_nodes *nodes)
{
    const bool is_placeholder = nodes->count == 1 && !nodes->addresses[0].host[0];
    const uint32_t count = is_placeholder ? SENTINEL_NODES_ASSUMED : nodes->count;
    const uint32_t quorum = count / 2 + 1;
    if (compose->service_count + count + 2 > compose->service_capacity)
        return;
    const int master = compose_add_external(compose, "redis", PART_STORE, nodes->source);
    const int replica = compose_add_external(compose, "redis-replica", PART_STORE, nodes->source);
    compose->services[master].assumed_quorum = compose->services[replica].assumed_quorum = quorum;
    compose->services[replica].primary = (uint32_t)master + 1;
    for (uint32_t i = 0; i < count; i++) {
        char name[32], alias[2 * HOST_BYTES];
        snprintf(name, sizeof name, "sentinel-%u", i + 1);
        const int index = compose_add_external(compose, name, PART_SENTINEL, nodes->source);
        struct compose_service *sentinel = &compose->services[index];
        sentinel->watched_redis = (uint32_t)master + 1;
        sentinel->assumed_quorum = quorum;
        sentinel_alias_format(&nodes->addresses[i], &TEXT_CLEARED(alias));
        compose_host_add(sentinel, alias);
        compose_use_add(compose, app, index, USE_NAMES, nodes->source);
    }
    import_assume(compose->import,
                  TR("The Sentinels of %s run outside these files. The model has %u with a quorum "
                     "of %u, one master and one replica, each on its own host with default "
                     "settings.",
                     "%s의 Sentinel은 이 파일들 밖에서 동작합니다. Sentinel %u대(쿼럼 %u), 마스터 "
                     "1대, 레플리카 1대가 각각 별도 호스트에서 기본 설정으로 동작한다고 "
                     "가정합니다."),
                  app->name, count, quorum);
}

void compose_sentinel_nodes_follow(struct compose *compose, struct compose_service *app)
{
    struct sentinel_nodes nodes = {0};
    bool is_deployed = false;
    sentinel_nodes_read(app, &nodes);
    for (uint32_t i = 0; i < nodes.count; i++) {
        const int found = sentinel_node_find(compose, app, &nodes.addresses[i]);
        if (found >= 0 && compose->services[found].type == PART_SENTINEL)
            compose_use_add(compose, app, found, USE_NAMES, nodes.source);
        is_deployed |= found >= 0;
    }
    /* As for any backend, an address that is not remote stands for a service of the deployment. */
    const char *host = nodes.addresses[0].host;
    const bool is_remote = strchr(host, '.') && !host_is_local(host);
    for (uint32_t i = 0; !is_remote && i < compose->service_count; i++)
        is_deployed |= compose->services[i].type == PART_STORE && !compose->services[i].is_external;
    if (nodes.count > 0 && !is_deployed)
        external_sentinels_add(compose, app, &nodes);
}
