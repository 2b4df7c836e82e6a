/*
 * Follows Spring's injection from the sessions, the cache manager and the templates to their
 * connection factories, and from each factory to its server. Every guess gets a comment.
 */
#include "lab/tools/import/project/compose/redis_roles.h"

#include <string.h>

#include "lab/tools/import/project/compose/redis_addresses.h"
#include "lab/tools/import/project/spring/clients.h"

/* --- Beans --- */

/* Returns the app's next bean, or NULL. `index` starts at 0. */
static const struct redis_bean *bean_next(const struct compose_service *app, uint32_t *index)
{
    const struct mentions *mentions = &app->spring->app.mentions;
    while (*index < mentions->count)
        if (mentions->rows[(*index)++].redis)
            return mentions->rows[*index - 1].redis;
    return NULL;
}

/* Returns the bean that Spring injects, or NULL. `count` gets the number of beans of that type. */
static const struct redis_bean *bean_inject(const struct compose_service *app,
                                            enum redis_bean_kind kind,
                                            const struct redis_bean *user, unsigned *count)
{
    const struct redis_bean *bean, *named = NULL, *primary = NULL, *last = NULL;
    *count = 0;
    for (uint32_t i = 0; (bean = bean_next(app, &i)) != NULL;) {
        if (bean->kind != kind)
            continue;
        if (strcmp(bean->name, user->dependency) == 0 ||
            (bean->qualifier[0] && strcmp(bean->qualifier, user->dependency) == 0))
            named = bean;
        if (kind == BEAN_TEMPLATE && bean->is_string_template != user->is_string_template)
            continue;
        if (bean->is_primary)
            primary = bean;
        last = bean;
        ++*count;
    }
    if (user->is_qualified)
        return named;
    if (primary)
        return primary;
    return named || *count != 1 ? named : last;
}

/* Spring Boot's own beans ask for a factory by its type, in a parameter of this name. */
static const struct redis_bean boot_bean = {.dependency = "redisConnectionFactory"};

/* Returns the factory that a bean or a call uses, or NULL if the sources do not decide it. */
static const struct redis_bean *factory_of(const struct compose_service *app,
                                           const struct redis_bean *user)
{
    unsigned count;
    if (user->kind == BEAN_TEMPLATE_CALL) {
        const struct redis_bean *template = bean_inject(app, BEAN_TEMPLATE, user, &count);
        if (!template && (count > 0 || user->is_qualified))
            return NULL;
        user = template ? template : &boot_bean;
    }
    if (user->builds_factory)
        return user;
    if (!user->dependency[0])
        return NULL;
    return bean_inject(app, BEAN_FACTORY, user, &count);
}

static bool name_suggests(const char *name, unsigned roles)
{
    return ((roles & ROLE_SESSIONS) && import_has(name, "session")) ||
           ((roles & ROLE_CACHE) && import_has(name, "cache"));
}

static const char *role_name(const struct compose_service *app, enum redis_role role)
{
    if (role == ROLE_SESSIONS)
        return "Spring Session";
    if (role == ROLE_CACHE)
        return "@Cacheable";
    return role == ROLE_DATA ? "RedisTemplate"
                             : tr(app->import->language, "the Redis listener", "Redis 리스너");
}

/* Gives a role to the factory that `user` gets. The rows hold all factories at this point. */
static void role_add(struct compose_service *app, enum redis_role role,
                     const struct redis_bean *user)
{
    struct spring *spring = app->spring;
    const struct redis_bean *factory = factory_of(app, user);
    struct redis_client *best = spring->redis;
    for (struct redis_client *row = best; row < spring->redis + spring->redis_count; row++)
        if (factory ? row->factory == factory : name_suggests(row->factory->name, role))
            best = row;
    best->roles |= role;
    if (best->factory != factory)
        import_assume(app->import,
                      tr(app->import->language,
                         "%s has several Redis connection factories, and the one for %s was not "
                         "determined. The model uses %s (%s:%u).",
                         "%s 앱에는 Redis 커넥션 팩토리가 여러 개 있으며 %s에 쓰이는 것을 확인하지 "
                         "못했습니다. 모델에서는 %s(%s:%u) 팩토리를 사용합니다."),
                      app->name, role_name(app, role), best->factory->name,
                      import_short_path(app->import, best->factory->source.file),
                      best->factory->source.line);
}

/* Gives the role to the factories of all beans of a kind. Returns false if there is no such bean.
 */
static bool role_add_all(struct compose_service *app, enum redis_role role,
                         enum redis_bean_kind kind)
{
    const struct redis_bean *bean;
    bool has_bean = false;
    for (uint32_t i = 0; (bean = bean_next(app, &i)) != NULL;)
        if (bean->kind == kind) {
            role_add(app, role, bean);
            has_bean = true;
        }
    return has_bean;
}

static void roles_find(struct compose_service *app)
{
    const struct redis_bean *bean, *sessions = &boot_bean;
    unsigned count;
    for (uint32_t i = 0; (bean = bean_next(app, &i)) != NULL;)
        if (bean->is_for_sessions)
            sessions = bean;
    if (spring_keeps_sessions_in_redis(app))
        role_add(app, ROLE_SESSIONS, sessions);

    const struct redis_bean *manager = bean_inject(app, BEAN_CACHE_MANAGER, &boot_bean, &count);
    if (spring_caches_in_redis(app) &&
        (manager || !role_add_all(app, ROLE_CACHE, BEAN_CACHE_MANAGER)))
        role_add(app, ROLE_CACHE, manager ? manager : &boot_bean);

    const bool has_calls = role_add_all(app, ROLE_DATA, BEAN_TEMPLATE_CALL);
    const bool has_other_data = spring_feature(app, FEATURE_REDIS_UNTRACED).file ||
                                spring_feature(app, FEATURE_REDIS_HASH).file ||
                                spring_limits_rate_in_redis(app) ||
                                (!has_calls && spring_feature(app, FEATURE_REDIS_TEMPLATE).file);
    if (has_other_data && !role_add_all(app, ROLE_DATA, BEAN_TEMPLATE))
        role_add(app, ROLE_DATA, &boot_bean);
    role_add_all(app, ROLE_BUS, BEAN_LISTENER_CONTAINER);

    if (!spring_feature(app, FEATURE_REDISSON).file)
        return;
    role_add(app, ROLE_DATA, &boot_bean);
    import_assume(app->import,
                  tr(app->import->language,
                     "The address of Redisson in %s was not read, so it is assumed to use the "
                     "default factory's server, and any Redis that no factory uses.",
                     "%s의 Redisson 주소는 읽지 않았으므로 기본 팩토리의 서버와, 어느 팩토리도 "
                     "쓰지 않는 Redis를 사용한다고 가정합니다."),
                  app->name);
}

/* --- Servers --- */

/* Returns the likeliest Redis of the deployment that no other factory has, or -1. */
static int server_guess(const struct compose *compose, const struct compose_service *app,
                        const struct redis_client *client)
{
    int best = -1;
    for (uint32_t i = 0; i < compose->service_count; i++) {
        const struct compose_service *redis = &compose->services[i];
        bool is_free = redis->type == PART_STORE && !redis->is_external && redis->replicas > 0 &&
                       !import_has_word(redis->name, "replica|slave|test");
        for (uint32_t j = 0; j < app->spring->redis_count; j++) {
            const struct redis_client *other = &app->spring->redis[j];
            if (other != client &&
                (other->service == (int)i ||
                 (other->service < 0 && name_suggests(redis->name, other->roles & ~client->roles))))
                is_free = false;
        }
        if (is_free && (best < 0 || name_suggests(redis->name, client->roles)))
            best = (int)i;
    }
    return best;
}

static int server_add(struct compose *compose, const struct redis_client *client,
                      const struct address *address, unsigned roles)
{
    const char *name = "redis";
    if (roles == ROLE_SESSIONS)
        name = "redis-session";
    if (roles == ROLE_CACHE)
        name = "redis-cache";
    const int index = compose_add_external(compose, name, PART_STORE, client->factory->source);
    if (index < 0)
        return -1;
    compose->services[index].port = address->port;
    if (!host_is_local(address->host))
        compose_host_add(&compose->services[index], address->host);
    return index;
}

/* Connects a factory whose address no service has. */
static void factory_connect(struct compose *compose, struct compose_service *app, uint32_t index,
                            const struct address *addresses)
{
    struct redis_client *clients = app->spring->redis, *client = &clients[index];
    const struct address *address = &addresses[index];
    unsigned roles = 0;
    for (uint32_t i = 0; i < app->spring->redis_count; i++) {
        if (!redis_addresses_are_equal(address, &addresses[i]) ||
            (!address->host[0] && strcmp(client->factory->host, clients[i].factory->host) != 0))
            continue;
        roles |= clients[i].roles;
        if (clients[i].service >= 0)
            client->service = clients[i].service;
    }

    const bool is_remote = strchr(address->host, '.') && !host_is_local(address->host);
    if (client->service < 0 && !is_remote)
        client->service = server_guess(compose, app, client);
    if (client->service < 0)
        client->service = server_add(compose, client, address, roles);
    if (client->service >= 0 &&
        (!address->host[0] || !compose->services[client->service].is_external))
        import_assume(app->import,
                      tr(app->import->language,
                         "The connection factory %s connects to %s in the model, although no "
                         "address in these files says so.",
                         "모델에서 커넥션 팩토리 %s의 접속 대상은 %s 서비스이지만 파일에 일치하는 "
                         "주소는 없습니다."),
                      client->factory->name, compose->services[client->service].name);
}

static int sentinel_find(const struct compose *compose, const struct compose_service *app)
{
    for (uint32_t i = 0; i < app->use_count; i++)
        if (compose->services[app->uses[i].service].type == PART_SENTINEL)
            return (int)app->uses[i].service;
    return -1;
}

void redis_factories_follow(struct compose *compose, struct compose_service *app)
{
    struct spring *spring = app->spring;
    struct address addresses[REDIS_CLIENTS_MAX] = {0};
    const struct redis_bean *bean;
    for (uint32_t i = 0;
         spring->redis_count < REDIS_CLIENTS_MAX && (bean = bean_next(app, &i)) != NULL;)
        if (bean->builds_factory)
            spring->redis[spring->redis_count++] = (struct redis_client){bean, -1, 0};
    if (spring->redis_count < 2) {
        spring->redis_count = 0;
        return;
    }

    /* The known addresses come first, so that no guess takes their servers. */
    roles_find(app);
    for (uint32_t i = 0; i < spring->redis_count; i++) {
        struct redis_client *client = &spring->redis[i];
        if (client->factory->uses_sentinel)
            client->service = sentinel_find(compose, app);
        if (client->service >= 0 || client->roles == 0)
            continue;
        addresses[i] = redis_address_resolve(app, client->factory->host, client->factory->port);
        if (!client->factory->host[0])
            redis_address_guess(app, client->factory, &addresses[i]);
        client->service = redis_address_find_server(compose, app, &addresses[i]);
    }
    for (uint32_t i = 0; i < spring->redis_count; i++) {
        const struct redis_client *client = &spring->redis[i];
        if (client->roles == 0) {
            import_note(app->import,
                        tr(app->import->language,
                           "%s:%u: No use of the connection factory %s was found, so the model "
                           "leaves it out.",
                           "%s:%u: 커넥션 팩토리 %s의 사용처를 찾지 못해 모델에서 제외했습니다."),
                        import_short_path(app->import, client->factory->source.file),
                        client->factory->source.line, client->factory->name);
            continue;
        }
        if (client->service < 0)
            factory_connect(compose, app, i, addresses);
        compose_use_add(compose, app, client->service, USE_NAMES, client->factory->source);
    }
}

/* --- Apps with at most one known factory --- */

/* Returns the server of the app's only factory, which may be Spring Boot's, or NULL. */
static const struct compose_service *only_server_find(const struct compose *compose,
                                                      const struct compose_service *app)
{
    const struct redis_bean *factory = factory_of(app, &boot_bean);
    struct address address = redis_address_resolve(
        app, "${spring.data.redis.url:${spring.data.redis.host:${spring.redis.host}}}",
        "${spring.data.redis.port:${spring.redis.port}}");
    if (factory)
        address = redis_address_resolve(app, factory->host, factory->port);
    int found = sentinel_find(compose, app);
    if (found < 0)
        found = redis_address_find_server(compose, app, &address);
    return found < 0 ? NULL : &compose->services[compose_call_target(compose, (uint32_t)found)];
}

void redis_roles_assign(struct compose *compose, const struct compose_service *app,
                        const uint32_t *stores, uint32_t count)
{
    struct spring *spring = app->spring;
    if (!spring)
        return;
    redis_addresses_note_merged(app, count);
    if (spring->redis_count > 0 || count < 2)
        return;

    const struct compose_service *only = only_server_find(compose, app);
    struct redis_client *standard = spring->redis;
    for (uint32_t i = 0; i < count && i < REDIS_CLIENTS_MAX; i++) {
        spring->redis[spring->redis_count++] =
            (struct redis_client){NULL, (int)stores[i], ROLE_DATA | ROLE_BUS};
        if (&compose->services[stores[i]] == only)
            standard = &spring->redis[i];
    }

    /* Without the sources, a server's name says more than Spring Boot's property. */
    const bool is_certain =
        spring_has_sources(app) && &compose->services[standard->service] == only;
    for (enum redis_role role = ROLE_SESSIONS; role <= ROLE_CACHE; role++) {
        struct redis_client *best = standard;
        for (uint32_t i = 0; !is_certain && i < spring->redis_count; i++)
            if (name_suggests(compose->services[stores[i]].name, role) ||
                (role == ROLE_CACHE && (compose_uses(app, stores[i]) & USE_CACHES)))
                best = &spring->redis[i];
        best->roles |= role;
        if (!is_certain && (role == ROLE_CACHE ? spring_caches_in_redis(app)
                                               : spring_keeps_sessions_in_redis(app)))
            import_assume(app->import,
                          tr(app->import->language,
                             "%s uses several Redis servers, and the one for %s was not "
                             "determined. The model uses %s.",
                             "%s 앱은 Redis 서버를 여러 대 사용하며 %s에 쓰이는 서버를 확인하지 "
                             "못했습니다. 모델에서는 %s 서버를 사용합니다."),
                          app->name, role_name(app, role), compose->services[best->service].name);
    }
}

/* --- Queries --- */

static bool client_reaches(const struct compose *compose, const struct redis_client *client,
                           const struct compose_service *redis)
{
    return client->service >= 0 &&
           &compose->services[compose_call_target(compose, (uint32_t)client->service)] == redis;
}

unsigned redis_roles(const struct compose *compose, const struct compose_service *app,
                     const struct compose_service *redis)
{
    if (!app->spring || app->spring->redis_count == 0 || redis->type != PART_STORE)
        return ROLE_ANY;

    unsigned roles = 0;
    for (uint32_t i = 0; i < app->spring->redis_count; i++)
        if (client_reaches(compose, &app->spring->redis[i], redis))
            roles |= app->spring->redis[i].roles;
    /* A server that no factory reaches may be Redisson's. */
    if (roles == 0 && spring_feature(app, FEATURE_REDISSON).file)
        return ROLE_DATA;
    return roles;
}

bool redis_receives_call(const struct compose *compose, const struct compose_service *app,
                         const struct compose_service *redis, struct source_line call)
{
    const struct redis_bean *bean;
    for (uint32_t i = 0; app->spring->redis_count > 0 && (bean = bean_next(app, &i)) != NULL;) {
        if (bean->kind != BEAN_TEMPLATE_CALL || bean->source.file != call.file ||
            bean->source.line != call.line)
            continue;
        const struct redis_bean *factory = factory_of(app, bean);
        for (uint32_t j = 0; factory && j < app->spring->redis_count; j++)
            if (app->spring->redis[j].factory == factory)
                return client_reaches(compose, &app->spring->redis[j], redis);
    }
    return (redis_roles(compose, app, redis) & ROLE_DATA) != 0;
}

static bool factory_contains(const struct redis_bean *factory, struct source_line source)
{
    for (uint32_t i = 0;
         factory && factory->source.file == source.file && i < factory->method_count; i++)
        if (factory->lines[i].first <= source.line && source.line <= factory->lines[i].last)
            return true;
    return false;
}

/* The model has one client for each server. If factories share a server, the review cites the
 * calls of a template first and then the cache, so that order decides here too. */
static const struct redis_bean *server_factory(const struct compose *compose,
                                               const struct compose_service *app,
                                               const struct compose_service *redis)
{
    const struct redis_client *best = NULL;
    unsigned count = 0;
    for (uint32_t i = 0; i < app->spring->redis_count; i++) {
        const struct redis_client *client = &app->spring->redis[i];
        if (!client->factory || client->roles == 0 || !client_reaches(compose, client, redis))
            continue;
        count++;
        if (!best || (client->roles & ~(unsigned)ROLE_BUS) > (best->roles & ~(unsigned)ROLE_BUS))
            best = client;
    }
    if (count > 1)
        import_assume(app->import,
                      tr(app->import->language,
                         "Several connection factories of %s connect to %s. The model gives them "
                         "one database and the settings of %s.",
                         "%s 앱의 여러 커넥션 팩토리가 %s 서버에 접속합니다. 모델에서는 모두 같은 "
                         "데이터베이스와 %s의 설정을 사용합니다."),
                      app->name, redis->name, best->factory->name);
    return best ? best->factory : NULL;
}

const struct mention *redis_client_mention(const struct compose *compose,
                                           const struct compose_service *app,
                                           const struct compose_service *redis,
                                           enum spring_feature feature, bool *is_own)
{
    const struct spring *spring = app->spring;
    const struct redis_bean *factory = server_factory(compose, app, redis);
    const struct mention *shared = NULL;
    for (uint32_t i = 0; i < spring->app.mentions.count; i++) {
        const struct mention *mention = &spring->app.mentions.rows[i];
        if (mention->feature != feature)
            continue;
        if (factory_contains(factory, mention->source)) {
            if (is_own)
                *is_own = true;
            return mention;
        }
        bool is_shared = factory || mention->source.file == spring_feature(app, feature).file;
        for (uint32_t j = 0; factory && j < spring->redis_count; j++)
            is_shared = is_shared && !factory_contains(spring->redis[j].factory, mention->source);
        if (is_shared && !shared)
            shared = mention;
    }
    return shared;
}

struct source_line redis_client_line(const struct compose *compose,
                                     const struct compose_service *app,
                                     const struct compose_service *redis,
                                     enum spring_feature feature)
{
    const struct mention *mention = redis_client_mention(compose, app, redis, feature, NULL);
    return mention ? mention->source : (struct source_line){0};
}
