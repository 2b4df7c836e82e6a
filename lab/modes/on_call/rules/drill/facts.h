/*
 * Facts are typed queries of the simulator that a drill's conditions and placeholders use beside
 * metrics. They are written SUBJECT.NAME or SUBJECT.NAME:ARGUMENT.
 */
#ifndef LAB_MODES_ON_CALL_RULES_DRILL_FACTS_H
#define LAB_MODES_ON_CALL_RULES_DRILL_FACTS_H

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

    /* The remaining members are optional, and reject misspellings. Choices are written "a|b". */
    bool (*check_argument)(const struct world *world, uint32_t id, const char *argument,
                           struct error *error);
    const char *arguments, *values;
};

extern const struct drill_fact drill_app_facts[];
extern const struct drill_fact drill_backup_facts[];
extern const struct drill_fact drill_basic_facts[];
extern const struct drill_fact drill_replication_facts[];
extern const struct drill_fact drill_cluster_facts[];
extern const struct drill_fact drill_sql_facts[];
extern const struct drill_fact drill_balancer_facts[];
extern const struct drill_fact drill_server_facts[];

/* These replace `running`, `file` and `number` for a server that reads its files at startup. */
extern const struct drill_fact drill_app_setting_facts[];
/* Returns whether such a server's files would let it start.  Any other server has none. */
bool drill_app_has_valid_files(struct world *world, uint32_t id);

/* Makes a component's name the value. Returns false if `id` is 0. */
bool drill_fact_name(const struct world *world, uint32_t id, struct value *value);
/* Returns the fact of this component, or NULL if it has none. */
const struct drill_fact *drill_fact_find(const struct world *world, uint32_t id, const char *name);
/* Returns false, and sets the error, unless the word is exactly one of the choices. */
bool drill_fact_check_choice(const char *word, const char *choices, struct error *error);
bool drill_fact_check_argument(const struct drill_fact *fact, const struct world *world,
                               uint32_t id, const char *argument, struct error *error);
/* Returns the words that the fact can have as its value, or NULL if they are not a closed set. */
const char *drill_fact_values(const struct drill_fact *fact, const struct world *world, uint32_t id,
                              const char *argument);

#endif
