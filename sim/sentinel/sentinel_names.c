/*
 * Lists of sentinels, as clients and servers have them in via=: which of them there are, and how
 * they are asked for the master.
 */
#include "sim/net/way.h"
#include "sim/redis/clients.h"
#include "sim/sentinel/sentinel_state.h"

bool sentinel_check_names(const struct world *world, const char *names, unsigned parameter,
                          struct error *error)
{
    char name[NAME_BYTES];
    while (text_list_next(&names, name, sizeof name)) {
        uint32_t id = component_find(world, name);
        if (id == 0)
            return error_set(error, ERROR_NOTHING_NAMED, (uint16_t)parameter, name);
        if (component_at(world, id)->kind != KIND_SENTINEL)
            return error_set(error, ERROR_BAD_VALUE, (uint16_t)parameter, name, "sentinel",
                             "via=s1,s2,s3: names of sentinels");
    }
    return true;
}

static void ask_for_master(struct world *world, uint32_t connection, uint32_t component)
{
    const struct message ask = {.bytes = resp_request_bytes(RESP_GET_MASTER, 0, 0),
                                .type = RESP_GET_MASTER};
    tcp_send(world, connection, component, &ask);
}

static uint32_t master_told(const struct message *answer)
{
    return answer->address.master;
}

const struct guide sentinel_guide = {.ask = ask_for_master, .told = master_told};

static bool can_reach_sentinel(const struct world *world, uint32_t client, uint32_t sentinel)
{
    if (!sentinel_answers(world, sentinel))
        return false;

    const uint32_t from = component_at(world, client)->machine;
    const uint32_t to = component_at(world, sentinel)->machine;
    return !way_is_cut(world, from, to) && !way_is_cut(world, to, from);
}

uint32_t sentinel_ask(const struct world *world, uint32_t client, const char *names,
                      uint32_t discovered)
{
    char name[NAME_BYTES];
    uint32_t first = 0;
    while (text_list_next(&names, name, sizeof name)) {
        uint32_t id = component_find(world, name);
        if (!can_reach_sentinel(world, client, id))
            continue;
        if (sentinel_master(world, id) == discovered &&
            (first == 0 ||
             sentinel_at(world, id)->config_epoch > sentinel_at(world, first)->config_epoch))
            return discovered;
        if (first == 0)
            first = id;
    }

    if (first == 0 || store_is_master_of_client(world, discovered, client))
        return discovered;
    return sentinel_master(world, first);
}
