/* Finds a locking read that is safe as SQL, but whose result JPA would discard. */
#ifndef SIM_WARNINGS_LOADED_ENTITY_H
#define SIM_WARNINGS_LOADED_ENTITY_H

#include "sim/route/definition.h"

/* Returns true and sets `warning` if the line, counted from 0, reads a row under a lock, but JPA
 * has loaded that row before the lock.  `process` runs the code, and 0 stands for any server. */
bool loaded_entity_find_warning(const struct world *world, uint32_t process,
                                const struct route_definition *code, unsigned line,
                                struct error *warning);

#endif
