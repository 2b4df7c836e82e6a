/*
 * Finds the components that cannot work because a dependency is down or partitioned. It follows the
 * dependencies that components declare, transitively.
 */
#ifndef LAB_APP_VIEW_BLOCKED_COMPONENTS_H
#define LAB_APP_VIEW_BLOCKED_COMPONENTS_H

#include "lab/session/snapshot/look.h"

struct needs {
    const struct look *snapshot;
    bool broken[LOOK_PARTS]; /* The component is down or lacks a dependency. */
    /* For each call, the indexes of the dependent component and of its dependency. `dependent`
     * is LOOK_PARTS if the call is not a dependency. */
    uint16_t dependent[LOOK_CALLS], dependency[LOOK_CALLS];
};
void dependencies_build(struct needs *dependencies, const struct look *snapshot);

/* Returns the component's missing dependency if that one is itself down or partitioned from it.
 * Returns NULL if nothing is missing, or if the dependency only lacks one of its own. */
const struct part *dependencies_find_missing(const struct needs *dependencies,
                                             const struct part *component);

#endif
