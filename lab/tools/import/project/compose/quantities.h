/*
 * Reads the numbers, sizes, durations and ports of Compose files and Kubernetes manifests. A value
 * that is present but cannot be used always gets a note that names its line.
 */
#ifndef LAB_TOOLS_IMPORT_PROJECT_COMPOSE_QUANTITIES_H
#define LAB_TOOLS_IMPORT_PROJECT_COMPOSE_QUANTITIES_H

#include "lab/tools/import/project/compose/file.h"

/* Each type has a syntax, and a range that the simulator supports. */
enum quantity_type {
    QUANTITY_REPLICAS,
    QUANTITY_ATTEMPTS,
    QUANTITY_COMPOSE_CPUS,
    QUANTITY_COMPOSE_BYTES,
    QUANTITY_COMPOSE_NS,
    QUANTITY_POD_CPUS,
    QUANTITY_POD_BYTES,
    QUANTITY_POD_GRACE_S,
    QUANTITY_POD_PROBE,
    QUANTITY_POD_SCALE,
    QUANTITY_POD_PERCENT
};

struct quantity {
    const struct yaml *yaml;
    yaml_value value; /* 0 if the setting is absent. */
    const char *file;
    size_t skip; /* The length of a prefix before the number, as in on-failure:5. */
};

/* Returns `fallback` for a value that is absent, unreadable or too small, and the type's maximum
 * for one that is too large. */
double container_quantity(struct import *import, struct quantity quantity, enum quantity_type type,
                          double fallback);
/* Does the same for a value of a Compose file. */
double compose_quantity(const struct compose *compose, yaml_value value, enum quantity_type type,
                        double fallback);

/* One item of `ports`. The host's ports are 0 if Docker chooses them. */
struct port_mapping {
    unsigned long published, last_published, target, last_target;
};
/* Returns zeros if the item cannot be read. */
struct port_mapping compose_port_mapping(const struct compose *compose, yaml_value item);

#endif
