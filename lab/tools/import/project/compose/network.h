/*
 * Resolves addresses among containers that share one network stack, through `network_mode:
 * service:NAME`, `container:NAME` or `host`. They have the same host names and the same loopback
 * interface, so only the port tells them apart.
 */
#ifndef LAB_TOOLS_IMPORT_PROJECT_COMPOSE_NETWORK_H
#define LAB_TOOLS_IMPORT_PROJECT_COMPOSE_NETWORK_H

#include "lab/tools/import/project/compose/backends.h"

bool network_is_host(const struct compose *compose, const struct compose_service *service);
/* Returns the service whose network stack this one has joined, or else the service itself. */
const struct compose_service *network_owner(const struct compose *compose,
                                            const struct compose_service *service);
/* This is also true for a service and itself. */
bool network_is_shared(const struct compose *compose, const struct compose_service *a,
                       const struct compose_service *b);
/* Returns a service in the network stack to which the host name leads from `caller`, if several
 * containers share that stack. Otherwise returns NULL. */
const struct compose_service *network_find_shared(const struct compose *compose,
                                                  const struct compose_service *caller,
                                                  const char *host);
/* Returns the index of the service that `caller` reaches at the address, or -1. Without a known
 * listener on the port, that is the service with this name. */
int network_resolve(const struct compose *compose, const struct compose_service *caller,
                    struct address address);

/* Leaves out the containers that only sleep. */
void network_omit_placeholders(struct compose *compose);
/* Only the owner of a network stack can publish ports, so this marks the containers that listen on
 * them as published. Call it after the proxies' configurations are read. */
void network_assign_published_ports(struct compose *compose);

#endif
