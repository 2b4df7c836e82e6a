/* Assigns addresses and requests to the users of a client with people=. See users.h. */
#include "sim/client/users.h"

#include "sim/net/address.h"

#define BLOCK_BITS  20u /* Each client gets one address block, and people= is at most a million. */
#define BLOCK_COUNT 1980u /* The blocks end at 224.0.0.0, where host addresses end. */

uint32_t people_count(const struct world *world, uint32_t id)
{
    uint64_t op = parameter_get(world, id, CLIENT_OP);
    bool has_users = op == CLIENT_OP_HTTP || op == CLIENT_OP_WS || op == CLIENT_OP_LOCATION;
    return has_users ? (uint32_t)parameter_get(world, id, CLIENT_PEOPLE) : 0;
}

static uint32_t next_free_address_block(const struct world *world)
{
    uint32_t last = 0;
    for (uint32_t id = 0; (id = component_next(world, id, KIND_CLIENT)) != 0;)
        if (client_of(world, id)->people.address_block > last)
            last = client_of(world, id)->people.address_block;
    return last + 1;
}

uint32_t people_address(struct world *world, uint32_t id, uint32_t number)
{
    struct people *users = &client_of(world, id)->people;
    uint32_t count = people_count(world, id);
    if (count == 0)
        return 0;
    if (users->address_block == 0)
        users->address_block = next_free_address_block(world);
    return USER_ADDRESS_BASE + ((users->address_block - 1) % BLOCK_COUNT << BLOCK_BITS) +
           (number - 1) % count + 1;
}

/* --- Assigning requests to users -------------------------------------------------------------- */

static struct row_links changed_user_links(const struct world *world, const struct client *c)
{
    return ROW_LINKS(struct client_user, next_changed, person_at(world, c, 1));
}

static uint32_t add_user(struct world *world, struct client *c)
{
    if (vector_push(&world->region, &c->nodes, sizeof(struct target)) == NULL ||
        vector_push(&world->region, &c->people.persons, sizeof(struct client_user)) == NULL)
        return 0;
    return c->people.persons.count;
}

static void mark_idle(struct world *world, struct client *c, uint32_t user)
{
    uint32_t *entry = vector_push(&world->region, &c->people.idle, sizeof *entry);
    if (entry != NULL)
        *entry = user;
}

/* Every user sends one request before anyone sends a second, so that `count=N people=N` means one
 * request each. Later senders are drawn at random, because a fixed order could stay in step with a
 * balancer's round robin. A user who is waiting for a response is drawn only if all users are. */
static uint32_t pick_next_user(struct world *world, struct client *c, uint32_t count)
{
    struct people *users = &c->people;
    if (users->persons.count < count)
        return add_user(world, c);
    if (users->idle.count == 0)
        return 1 + (uint32_t)stream_below(&users->order, count);

    uint32_t *drawn = vector_at(&world->region, &users->idle,
                                (uint32_t)stream_below(&users->order, users->idle.count));
    uint32_t *last = vector_at(&world->region, &users->idle, users->idle.count - 1);
    const uint32_t user = *drawn;
    *drawn = *last;
    *last = 0;
    users->idle.count--;
    return user;
}

uint32_t people_take(struct world *world, uint32_t id)
{
    struct client *c = client_of(world, id);
    uint32_t user = pick_next_user(world, c, c->people.count);
    if (user != 0)
        person_at(world, c, user)->requests++;
    return user;
}

void people_release(struct world *world, uint32_t id, uint32_t user)
{
    struct client *c = client_of(world, id);
    if (--person_at(world, c, user)->requests == 0 && user <= c->people.count)
        mark_idle(world, c, user);
}

void people_changed(struct world *world, uint32_t id)
{
    struct client *c = client_of(world, id);
    if (c->people.count == 0)
        return;
    c->people.count = people_count(world, id);
    vector_clear(&world->region, &c->people.idle);
    for (uint32_t user = 1; user <= c->people.count && user <= c->people.persons.count; user++)
        if (person_at(world, c, user)->requests == 0)
            mark_idle(world, c, user);
}

/* --- Connections ------------------------------------------------------------------------------ */

void people_mark_changed(struct world *world, struct client *c, uint32_t user)
{
    if (c->people.count == 0 || user == 0 || person_at(world, c, user)->is_changed != 0)
        return;
    person_at(world, c, user)->is_changed = 1;
    row_queue_push(changed_user_links(world, c), &c->people.stirred, user);
}

uint32_t people_next_changed(struct world *world, struct client *c)
{
    if (c->people.stirred.first == 0)
        return 0;
    uint32_t user = row_queue_pop(changed_user_links(world, c), &c->people.stirred);
    person_at(world, c, user)->is_changed = 0;
    return user;
}

bool users_has_excess_connection(const struct world *world, uint32_t id, uint32_t user)
{
    const struct client *c = client_of(world, id);
    return target_at(world, c, user)->waiting_count == 0 &&
           (user > c->people.count ||
            (c->connected > pool_limit(world, id) && pool_limit(world, id) < c->people.count));
}

void people_reset(struct world *world, uint32_t id)
{
    struct people *users = &client_of(world, id)->people;
    vector_clear(&world->region, &users->persons);
    vector_clear(&world->region, &users->idle);
    *users = (struct people){.persons = users->persons,
                             .idle = users->idle,
                             .order = users->order,
                             .address_block = users->address_block};
}
