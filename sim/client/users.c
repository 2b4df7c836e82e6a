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

static struct row_links idle_user_links(const struct world *world, const struct client *c)
{
    return ROW_LINKS(struct client_user, next_idle, person_at(world, c, 1));
}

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

/* Prefers a user who has not sent a request yet, then an idle one. If all users are waiting for
 * responses, picks one by round robin. */
static uint32_t pick_next_user(struct world *world, struct client *c, uint32_t count)
{
    if (c->people.persons.count < count)
        return add_user(world, c);
    uint32_t user = row_queue_pop(idle_user_links(world, c), &c->people.idle);
    if (user != 0)
        return user;
    c->people.round_robin = c->people.round_robin % count + 1;
    return c->people.round_robin;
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
        row_queue_push(idle_user_links(world, c), &c->people.idle, user);
}

void people_changed(struct world *world, uint32_t id)
{
    struct client *c = client_of(world, id);
    struct row_list old_idle = c->people.idle;
    const uint32_t old_count = c->people.count, count = people_count(world, id);
    if (old_count == 0)
        return;
    c->people.count = count;
    c->people.idle = (struct row_list){0, 0};
    for (uint32_t restored = old_count + 1;
         restored <= count && restored <= c->people.persons.count; restored++)
        if (person_at(world, c, restored)->requests == 0)
            row_queue_push(idle_user_links(world, c), &c->people.idle, restored);
    while (old_idle.first != 0) {
        uint32_t user = row_queue_pop(idle_user_links(world, c), &old_idle);
        if (user <= count)
            row_queue_push(idle_user_links(world, c), &c->people.idle, user);
    }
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
    *users = (struct people){.persons = users->persons, .address_block = users->address_block};
}
