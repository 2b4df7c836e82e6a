/*
 * The architecture diagram of an incident's service, as the team's wiki would show it.
 *
 * It is taken from the settings before the simulation starts, so it shows no state, no fault and no
 * failover.
 */
#ifndef LAB_MODES_ON_CALL_RULES_PLAY_SERVICE_MAP_H
#define LAB_MODES_ON_CALL_RULES_PLAY_SERVICE_MAP_H

#include "lab/modes/on_call/rules/play/on_call.h"

#define SERVICE_MAP_COMPONENTS 64 /* Further components are left out. */
#define SERVICE_MAP_BOXES      24

/* How a box is connected to the one before it. */
enum service_link {
    SERVICE_LINK_NONE, /* It starts a new chain. */
    SERVICE_LINK_FORWARD,
    SERVICE_LINK_BACKWARD
};

/* Components that have the same place in the service. They may appear in several chains. */
struct service_box {
    enum service_link link;
    bool is_replica;
    uint64_t members; /* A bit for each of the map's `components`. */
    char names[160];  /* For example, "db-1 redis-1" or "api-1..4". */
};

struct service_map {
    struct service_box boxes[SERVICE_MAP_BOXES];
    uint32_t box_count;
    uint32_t components[SERVICE_MAP_COMPONENTS];
    uint32_t component_count;
};

void service_map_take(struct service_map *map, const struct world *world);
/* Returns the bit of a component's index in the map, or 0 if the map lacks it. */
uint64_t service_map_find_bit(const struct service_map *map, uint32_t id);
/* Appends the name of every component in the diagram, each after a space. */
void oncall_service_names_add(const struct oncall *oncall, struct text *to);
/* Appends a line for each chain, such as "users -> lb-1 -> api-1 api-2". */
void oncall_service_map_add(const struct oncall *oncall, struct text *to);
/* Appends the goals that are shown with the diagram, as one paragraph. */
void oncall_goals_add(const struct oncall *oncall, struct text *to);

/* Appends the author's goals, with the share of each limit that is spent so far. */
void oncall_append_spent_goals(const struct oncall *oncall, struct text *to);

#endif
