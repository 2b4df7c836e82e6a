/* Reads the Redis addresses of a Spring app. See redis_addresses.h. */
#include "lab/tools/import/project/compose/redis_addresses.h"

#include <string.h>

#include "lab/tools/import/project/compose/addresses.h"
#include "lab/tools/import/project/compose/world.h"

struct address redis_address_resolve(const struct compose_service *app, const char *host,
                                     const char *port)
{
    char written[PROPERTY_VALUE_BYTES], value[PROPERTY_VALUE_BYTES];
    text_printf(&TEXT_CLEARED(written), "%s:%s", host, port);
    struct address address = address_parse(
        properties_value(&app->spring->properties, &(struct property){.value = written}, value));
    if (address.port == 0)
        address.port = REDIS_DEFAULT_PORT;
    return address;
}

bool redis_addresses_are_equal(const struct address *a, const struct address *b)
{
    return a->port == b->port &&
           (strcmp(a->host, b->host) == 0 || (host_is_local(a->host) && host_is_local(b->host)));
}

/* Returns false unless the property is a host. A property beside it may have the port. */
static bool host_property_read(const struct compose_service *app, const struct property *property,
                               struct address *address)
{
    char port[PROPERTY_VALUE_BYTES];
    const size_t bytes = strlen(property->key);
    if (bytes <= 4 || strcmp(property->key + bytes - 4, "host") != 0)
        return false;
    text_printf(&TEXT_CLEARED(port), "${%.*sport}", (int)bytes - 4, property->key);
    *address = redis_address_resolve(app, property->value, port);
    return true;
}

/* A @ConfigurationProperties class hides the key, but the code usually repeats its last words, as
 * properties.getCache().getHost() does for app.redis.cache.host. */
void redis_address_guess(const struct compose_service *app, const struct redis_bean *factory,
                         struct address *address)
{
    const struct properties *properties = &app->spring->properties;
    const struct property *best = NULL;
    size_t best_score = 0;
    for (uint32_t i = 0; i < properties->active_count; i++) {
        const struct property *property = properties->active[i];
        struct address candidate;
        char word[64];
        size_t score = 0;
        if (!host_property_read(app, property, &candidate))
            continue;
        for (const char *at = property->name; *at; at += *at != 0) {
            const size_t bytes = strcspn(at, "._-");
            text_add_bytes(&TEXT_CLEARED(word), at, bytes);
            at += bytes;
            if (bytes > 0 && !import_has_word(word, "spring|data|redis|host|app") &&
                (import_has(factory->code, word) || import_has(factory->name, word)))
                score += 2;
        }
        score += strcmp(property->key, "springdataredishost") == 0 ||
                 strcmp(property->key, "springredishost") == 0;
        if (score > best_score) {
            best = property;
            best_score = score;
            *address = candidate;
        }
    }
    if (best)
        import_assume(app->import,
                      tr(app->import->language,
                         "The connection factory %s is assumed to take its address from %s.",
                         "커넥션 팩토리 %s의 주소는 %s 값이라고 가정합니다."),
                      factory->name, best->name);
}

int redis_address_find_server(const struct compose *compose, const struct compose_service *app,
                              const struct address *address)
{
    char text[2 * HOST_BYTES];
    text_printf(&TEXT_CLEARED(text), "%s %lu", address->host, address->port);
    const int named = address->host[0] ? compose_find_redis(compose, app, text) : -1;
    if (named >= 0 && !compose->services[named].is_external)
        return named;

    for (uint32_t i = 0; i < compose->service_count; i++) {
        const struct compose_service *redis = &compose->services[i];
        const unsigned long port = redis->port != 0 ? redis->port : REDIS_DEFAULT_PORT;
        const bool has_host =
            (int)i == named || (host_is_local(address->host) && redis->host_count == 0);
        if (redis->type == PART_STORE &&
            (redis->is_external ? has_host && port == address->port
                                : host_is_local(address->host) &&
                                      compose_publishes(compose, redis, address->port)))
            return (int)i;
    }
    return -1;
}

/* Another client, such as Redisson, may have an address that the model merges with the first. */
void redis_addresses_note_merged(const struct compose_service *app, uint32_t server_count)
{
    const struct properties *properties = &app->spring->properties;
    struct address addresses[REDIS_CLIENTS_MAX];
    uint32_t count = 0;
    for (uint32_t i = 0; i < properties->active_count && count < REDIS_CLIENTS_MAX; i++) {
        const struct property *property = properties->active[i];
        if (!strstr(property->key, "redis") ||
            import_has(property->key, "replica|slave|read|sentinel|test") ||
            (property->rank == RANK_ENVIRONMENT && strncmp(property->key, "spring", 6) != 0) ||
            !host_property_read(app, property, &addresses[count]))
            continue;
        uint32_t first = 0;
        while (!redis_addresses_are_equal(&addresses[first], &addresses[count]))
            first++;
        count += first == count;
    }
    if (server_count > 0 && count > server_count)
        import_note(app->import,
                    tr(app->import->language,
                       "The properties of %s have %u Redis addresses, but the model uses only %u, "
                       "because no use of the others was found.",
                       "%s의 설정에는 Redis 주소가 %u개 있지만 나머지의 사용처를 찾지 못해 "
                       "모델에서는 %u개만 사용합니다."),
                    app->name, count, server_count);
}
