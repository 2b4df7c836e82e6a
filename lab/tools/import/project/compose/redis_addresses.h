/* Resolves the Redis addresses in a Spring app's code and properties, and finds their servers. */
#ifndef LAB_TOOLS_IMPORT_PROJECT_COMPOSE_REDIS_ADDRESSES_H
#define LAB_TOOLS_IMPORT_PROJECT_COMPOSE_REDIS_ADDRESSES_H

#include "lab/tools/import/project/compose/backends.h"
#include "lab/tools/import/project/spring/redis_beans.h"

/* The host is empty if its placeholder has no value, and the port defaults to 6379. */
struct address redis_address_resolve(const struct compose_service *app, const char *host,
                                     const char *port);
bool redis_addresses_are_equal(const struct address *a, const struct address *b);
/* Replaces the address with that of the likeliest property, if any, and records the assumption. */
void redis_address_guess(const struct compose_service *app, const struct redis_bean *factory,
                         struct address *address);
/* Returns the service that certainly has this address, or -1. */
int redis_address_find_server(const struct compose *compose, const struct compose_service *app,
                              const struct address *address);
/* Adds a note if the properties have more addresses than the app has servers in the model. */
void redis_addresses_note_merged(const struct compose_service *app, uint32_t server_count);

#endif
