/*
 * Facts are typed queries of the simulator that a drill's conditions and placeholders use beside
 * metrics. They are written SUBJECT.NAME or SUBJECT.NAME:ARGUMENT.
 */
#ifndef LAB_COURSE_INCIDENT_DRILL_FACTS_H
#define LAB_COURSE_INCIDENT_DRILL_FACTS_H

#include "sim/sim.h"

#define DRILL_FACT_WORLD KIND_WORLD /* The subject is `world`. */
#define DRILL_FACT_ANY   UINT32_MAX /* The subject is any component. */

struct drill_fact {
    const char *name; /* NULL ends a table. */
    uint32_t subject; /* A component kind, or one of the values above. */
    enum unit unit;
    /* Sets value->number, or value->words for UNIT_TEXT. Returns false if there is no value now.
     * It must not change the world, and the subject may be stopped or destroyed. */
    bool (*read)(struct world *world, uint32_t id, const char *argument, struct value *value);
};

extern const struct drill_fact drill_backup_facts[];
extern const struct drill_fact drill_basic_facts[];
extern const struct drill_fact drill_replication_facts[];
extern const struct drill_fact drill_cluster_facts[];

/* Makes a component's name the value. Returns false if `id` is 0. */
bool drill_fact_name(const struct world *world, uint32_t id, struct value *value);
/* Returns the fact of this component, or NULL if it has none. */
const struct drill_fact *drill_fact_find(const struct world *world, uint32_t id, const char *name);
/* Returns whether a Redis server is saving, rewriting, loading, synchronizing or restarting. */
bool drill_redis_is_busy(struct world *world);

#endif
