/*
 * The policies that choose a backend by the client's address.
 *
 * source (HAProxy's map-based hash) and hash (nginx's ip_hash) divide by the sum of the weights, so
 * most clients move when a backend is added.  consistent gives each backend many points on a ring,
 * so only the clients near a new backend's points move.  The rings are those of HAProxy's
 * `hash-type consistent` and nginx's `hash $remote_addr consistent` (TRUTH net.lb.consistent).
 */
#include "sim/balancer/hashing.h"

#include <string.h>

#include "sim/balancer/balancer_state.h"
#include "sim/kubernetes/fleet.h"

#define HASH_TRIES       20u   /* After this many misses, nginx falls back to round robin. */
#define HAPROXY_POINTS   16u   /* per unit of weight: BE_WEIGHT_SCALE */
#define HAPROXY_ID_RANGE 4096u /* SRV_EWGHT_RANGE */
#define NGINX_POINTS     160u  /* per unit of weight */

static bool nginx_can_pick(const struct world *world, uint32_t id, const struct front *front,
                           uint32_t index)
{
    const struct backend *backend = &balancer_of(world, id)->backends[index];
    return backend_usable(world, id, backend) && !backend_full(backend) &&
           !has_refused(front, index);
}

/* A retry goes to the same server, because hash-type map-based cannot exclude one (HAProxy
 * map_get_server_hash). */
COLD uint32_t pick_source(const struct world *world, uint32_t id, uint64_t address)
{
    const struct balancer *b = balancer_of(world, id);
    uint64_t sum = 0;
    for (uint32_t i = 0; i < b->backend_count; i++)
        sum += backend_usable(world, id, &b->backends[i]) ? b->backends[i].weight : 0;
    uint64_t remainder = sum != 0 ? address % sum : 0;
    for (uint32_t i = 0; i < b->backend_count; i++) {
        if (!backend_usable(world, id, &b->backends[i]))
            continue;
        if (remainder < b->backends[i].weight)
            return i + 1;
        remainder -= b->backends[i].weight;
    }
    return 0;
}

/* Uses the formula of nginx's ip_hash, but over all four address bytes, because simulated
 * machines share the first three. Returns 0 if no attempt found a backend that can take the
 * request. */
COLD uint32_t pick_hash(const struct world *world, uint32_t id, const struct front *front)
{
    const struct balancer *b = balancer_of(world, id);
    uint64_t sum = 0, hash = 89;
    for (uint32_t i = 0; i < b->backend_count; i++)
        sum += b->backends[i].component != 0 ? b->backends[i].weight : 0;
    for (unsigned tries = 0; sum != 0 && tries <= HASH_TRIES; tries++) {
        for (unsigned byte = 4; byte > 0; byte--)
            hash = (hash * 113 + (front->address >> 8 * (byte - 1) & 255)) % 6271;
        uint64_t remainder = hash % sum;
        uint32_t i = 0;
        for (; b->backends[i].component == 0 || remainder >= b->backends[i].weight; i++)
            remainder -= b->backends[i].component != 0 ? b->backends[i].weight : 0;
        if (nginx_can_pick(world, id, front, i))
            return i + 1;
    }
    return 0;
}

/* --- The hash ring ---------------------------------------------------------------------------- */

/* Bob Jenkins' public-domain integer hash, followed by the multiplier that HAProxy applies. */
static uint32_t avalanche(uint32_t x)
{
    x += 0x7ed55d16u + (x << 12);
    x ^= 0xc761c23cu ^ x >> 19;
    x += 0x165667b1u + (x << 5);
    x = (x + 0xd3a2646cu) ^ x << 9;
    x += 0xfd7046c5u + (x << 3);
    x ^= 0xb55a4f09u ^ x >> 16;
    return x * 3221225473u;
}

static uint32_t crc32_append(uint32_t crc, const void *data, size_t length)
{
    crc = ~crc;
    for (size_t i = 0; i < length; i++) {
        crc ^= ((const uint8_t *)data)[i];
        for (unsigned bit = 0; bit < 8; bit++)
            crc = crc >> 1 ^ (crc & 1) * 0xedb88320u;
    }
    return ~crc;
}

static void sift_down(uint64_t *heap, uint32_t root, uint32_t count)
{
    uint64_t value = heap[root];
    for (uint32_t child; (child = 2 * root + 1) < count; root = child) {
        child += child + 1 < count && heap[child + 1] > heap[child];
        if (heap[child] <= value)
            break;
        heap[root] = heap[child];
    }
    heap[root] = value;
}

static void heap_sort(uint64_t *values, uint32_t count)
{
    for (uint32_t i = count / 2; i-- > 0;)
        sift_down(values, i, count);
    while (count-- > 1) {
        uint64_t max = values[0];
        values[0] = values[count];
        values[count] = max;
        sift_down(values, 0, count);
    }
}

/* HAProxy derives a backend's points from its id, and nginx from its name. */
static void ring_add(struct world *world, struct balancer *b, uint32_t index, bool is_nginx)
{
    const struct backend *backend = &b->backends[index];
    const char *name = component_at(world, backend->component)->name;
    uint32_t name_crc = crc32_append(0, name, strlen(name) + 1), hash = 0;
    for (uint32_t i = 0; i < backend->weight * (is_nginx ? NGINX_POINTS : HAPROXY_POINTS); i++) {
        const uint8_t previous[] = {(uint8_t)hash, (uint8_t)(hash >> 8), (uint8_t)(hash >> 16),
                                    (uint8_t)(hash >> 24)};
        uint64_t *point = vector_push(&world->region, &b->ring, sizeof *point);
        if (point == NULL)
            return;
        hash = is_nginx ? crc32_append(name_crc, previous, sizeof previous)
                        : avalanche(backend->ring_id * HAPROXY_ID_RANGE + i);
        *point = (uint64_t)hash << 32 | index;
    }
}

/* Returns the server's position in to=, from 1.  A name stands for all its listed instances. */
static uint32_t find_list_position(const struct world *world, uint32_t id, uint32_t server)
{
    const char *list = parameter_text(world, id, BALANCER_TO);
    char name[NAME_BYTES];
    uint32_t position = 0;
    while (text_list_next(&list, name, sizeof name)) {
        uint32_t listed = component_find(world, name), instance, cursor = 0;
        while ((instance = fleet_next_listed(world, listed, &cursor)) != 0) {
            position++;
            if (instance == server)
                return position;
        }
    }
    return 0;
}

/* A backend that is merely down keeps its points, and lookups pass over them. */
void ring_update(struct world *world, uint32_t id)
{
    if (parameter_get(world, id, BALANCER_POLICY) != BALANCER_CONSISTENT)
        return;
    struct balancer *b = balancer_of(world, id);
    bool is_nginx = b->nginx.is_active;
    bool by_position = parameter_get(world, id, BALANCER_SERVER_IDS) == BALANCER_IDS_BY_POSITION;
    bool changed = b->ring_is_nginx != is_nginx;
    for (uint32_t i = 0; i < b->backend_count; i++) {
        struct backend *backend = &b->backends[i];
        bool is_member = backend->component != 0 && !(is_nginx && backend->backup);
        uint32_t ring_id = by_position ? find_list_position(world, id, backend->component) : i + 1;
        changed = changed || backend->ring_weight != (is_member ? backend->weight : 0) ||
                  backend->ring_id != ring_id;
        backend->ring_id = ring_id;
        backend->ring_weight = is_member ? backend->weight : 0;
    }
    if (!changed && b->ring.count != 0)
        return;
    b->ring_is_nginx = is_nginx;
    vector_clear(&world->region, &b->ring);
    for (uint32_t i = 0; i < b->backend_count; i++)
        if (b->backends[i].ring_weight != 0)
            ring_add(world, b, i, is_nginx);
    heap_sort(arena_at(&world->region, b->ring.at), b->ring.count);
}

/* Positions wrap around. */
static uint64_t ring_point(const struct world *world, const struct balancer *b, uint32_t position)
{
    return *(const uint64_t *)vector_at(&world->region, &b->ring, position % b->ring.count);
}

/* Returns the position of the first point at or after the hash. */
static uint32_t ring_search(const struct world *world, const struct balancer *b, uint32_t hash)
{
    uint32_t low = 0, high = b->ring.count;
    while (low < high) {
        uint32_t middle = low + (high - low) / 2;
        if (ring_point(world, b, middle) >> 32 < hash)
            low = middle + 1;
        else
            high = middle;
    }
    return low;
}

/* Walks in steps of `step` to a usable backend other than `avoid`.  Returns false if there is
 * none. */
static bool ring_walk(const struct world *world, uint32_t id, uint32_t *position, uint32_t step,
                      uint32_t avoid)
{
    const struct balancer *b = balancer_of(world, id);
    for (uint32_t i = 0; i < b->ring.count; i++, *position = (*position + step) % b->ring.count) {
        uint32_t index = (uint32_t)ring_point(world, b, *position);
        if (index + 1 != avoid && backend_usable(world, id, &b->backends[index]))
            return true;
    }
    return false;
}

/* HAProxy picks the nearest point on either side. A redispatch continues clockwise from there. */
static uint32_t pick_nearest(const struct world *world, uint32_t id, uint32_t hash, uint32_t avoid)
{
    const struct balancer *b = balancer_of(world, id);
    uint32_t backwards = b->ring.count - 1;
    uint32_t after = ring_search(world, b, hash), before = after + backwards;
    if (backends_lead_to(world, id, 0) == 0)
        return 0;
    ring_walk(world, id, &after, 1, 0);
    ring_walk(world, id, &before, backwards, 0);
    uint32_t distance_before = hash - (uint32_t)(ring_point(world, b, before) >> 32);
    uint32_t distance_after = (uint32_t)(ring_point(world, b, after) >> 32) - hash;
    uint32_t nearest = distance_before <= distance_after ? before : after;
    return ring_walk(world, id, &nearest, 1, avoid) ? (uint32_t)ring_point(world, b, nearest) + 1
                                                    : avoid;
}

/* nginx picks the next point clockwise whose backend can accept the request. */
static uint32_t pick_clockwise(const struct world *world, uint32_t id, const struct front *front,
                               uint32_t hash)
{
    const struct balancer *b = balancer_of(world, id);
    uint32_t position = ring_search(world, b, hash);
    for (uint32_t tries = 0; tries <= HASH_TRIES; tries++) {
        uint32_t index = (uint32_t)ring_point(world, b, position + tries);
        if (nginx_can_pick(world, id, front, index))
            return index + 1;
    }
    return 0;
}

uint32_t balancer_ring_hash(const struct world *world, uint32_t id, uint32_t address)
{
    if (!balancer_of(world, id)->ring_is_nginx)
        return avalanche(address);
    struct text key = TEXT((char[16]){0});
    text_add_ip(&key, address);
    return crc32_append(0, key.at, key.used);
}

COLD uint32_t pick_consistent(const struct world *world, uint32_t id, struct front *front,
                              uint32_t avoid)
{
    const struct balancer *b = balancer_of(world, id);
    if (b->ring.count == 0)
        return 0;
    uint32_t hash = balancer_ring_hash(world, id, (uint32_t)front->address);
    if (b->ring_is_nginx)
        return pick_clockwise(world, id, front, hash);
    front->flags = (uint16_t)(front->flags | FRONT_STUCK);
    return pick_nearest(world, id, hash, avoid);
}

/* --- lookups without a request ---------------------------------------------------------------- */

static uint32_t picked_component(const struct world *world, uint32_t id, uint32_t pick)
{
    return pick != 0 ? balancer_of(world, id)->backends[pick - 1].component : 0;
}

COLD uint32_t balancer_ring_owner(const struct world *world, uint32_t id, uint32_t hash)
{
    const struct balancer *b = balancer_of(world, id);
    if (b->ring.count == 0)
        return 0;
    return picked_component(world, id,
                            b->ring_is_nginx ? pick_clockwise(world, id, &(struct front){0}, hash)
                                             : pick_nearest(world, id, hash, 0));
}

COLD bool balancer_ring_has_point(const struct world *world, uint32_t id, uint32_t server,
                                  uint32_t start, uint32_t length)
{
    const struct balancer *b = balancer_of(world, id);
    uint32_t first = ring_search(world, b, start);
    for (uint32_t i = 0; i < b->ring.count; i++) {
        uint64_t point = ring_point(world, b, first + i);
        if ((uint32_t)(point >> 32) - start >= length)
            return false;
        if (b->backends[(uint32_t)point].component == server)
            return true;
    }
    return false;
}

COLD uint32_t balancer_address_owner(const struct world *world, uint32_t id, uint32_t address)
{
    switch (parameter_get(world, id, BALANCER_POLICY)) {
    case BALANCER_SOURCE:
        return picked_component(world, id, pick_source(world, id, address));
    case BALANCER_HASH:
        return picked_component(world, id,
                                pick_hash(world, id, &(struct front){.address = address}));
    case BALANCER_CONSISTENT:
        return balancer_ring_owner(world, id, balancer_ring_hash(world, id, address));
    default:
        return 0;
    }
}
