/* Keeps the last requests that nginx has completed in a ring, which survives a restart. */
#include "sim/balancer/access_log.h"

#include "sim/balancer/balancer_state.h"
#include "sim/balancer/forwarding.h"
#include "sim/net/shell_request.h"

struct access_ring {
    uint64_t count;
    struct access_errors errors;
    struct access_entry entries[ACCESS_LOG_ENTRIES];
};

struct access_log_entry access_log_describe(const struct world *world, uint32_t id, uint16_t type,
                                            uint16_t flags, uint32_t route)
{
    static const char *const versions[HTTP_VERSIONS] = {"1.1", "1.0", "2.0", "3.0"};
    struct access_log_entry request = {.method = "GET", .version = "1.1", .path = "/"};
    if (type == WS_UPGRADE)
        text_add(&TEXT(request.path), forwarding_ws_path(world, id));
    if (type != HTTP_REQUEST)
        return request;

    request.version = versions[flags & HTTP_VERSION_BITS];
    if ((flags & HTTP_FLAG_POST) != 0)
        request.method = "POST";
    if ((flags & HTTP_FLAG_HEALTH) != 0)
        text_add(&TEXT(request.path), "/health");
    else if (route != 0 && route != HTTP_ROUTE_NONE &&
             component_at(world, route)->kind == KIND_ROUTE)
        text_printf(&TEXT(request.path), "/%s", component_at(world, route)->name);
    return request;
}

static struct access_entry *access_log_append(struct world *world, uint32_t id,
                                              struct access_entry entry)
{
    ref *log = &balancer_of(world, id)->nginx.access_log;
    if (*log == 0 && balancer_is_nginx(world, id))
        *log = arena_take(&world->region, sizeof(struct access_ring));
    if (*log == 0)
        return NULL;

    struct access_ring *ring = arena_at(&world->region, *log);
    struct access_entry *slot = &ring->entries[ring->count++ % ACCESS_LOG_ENTRIES];
    string_give(world, slot->curl_request);
    *slot = entry;
    slot->time_ns = world->now_ns;
    if (entry.status >= 500 && entry.type != 0)
        ring->errors = (struct access_errors){entry.status, ring->errors.count + 1};
    return slot;
}

void access_log_record(struct world *world, uint32_t id, const struct front *front, uint32_t status,
                       uint64_t body_bytes)
{
    /* curl adds the entry to the original world, once it knows the size of its page. */
    struct shell_request *curl = shell_request_of(world, &front->request);
    if (curl != NULL) {
        curl->logged_status = status;
        return;
    }

    access_log_append(world, id,
                      (struct access_entry){.body_bytes = body_bytes,
                                            .address = (uint32_t)front->address,
                                            .status = status,
                                            .route = http_route(&front->request),
                                            .type = front->request.type,
                                            .flags = front->request.flags});
}

void access_log_record_curl(struct world *world, uint32_t id, struct access_entry entry,
                            const char *request_line)
{
    struct access_entry *slot = access_log_append(world, id, entry);
    if (slot != NULL)
        slot->curl_request = string_take(world, request_line);
}

const struct access_entry *access_log_entry(const struct world *world, uint32_t id, uint32_t index)
{
    const ref log = balancer_of(world, id)->nginx.access_log;
    if (log == 0)
        return NULL;

    const struct access_ring *ring = arena_at(&world->region, log);
    if (index >= ring->count || index >= ACCESS_LOG_ENTRIES)
        return NULL;
    const uint64_t oldest = ring->count < ACCESS_LOG_ENTRIES ? 0 : ring->count;
    return &ring->entries[(oldest + index) % ACCESS_LOG_ENTRIES];
}

struct access_errors access_log_errors(const struct world *world, uint32_t id)
{
    const ref log = balancer_of(world, id)->nginx.access_log;
    if (log == 0)
        return (struct access_errors){0};
    return ((const struct access_ring *)arena_at(&world->region, log))->errors;
}

void access_log_free(struct world *world, uint32_t id)
{
    ref *log = &balancer_of(world, id)->nginx.access_log;
    if (*log == 0)
        return;

    const struct access_ring *ring = arena_at(&world->region, *log);
    for (unsigned i = 0; i < ACCESS_LOG_ENTRIES; i++)
        string_give(world, ring->entries[i].curl_request);
    arena_give(&world->region, *log, sizeof *ring);
    *log = 0;
}
