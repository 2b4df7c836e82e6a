/* Declares the helpers shared by the code that finds a service's backends. */
#ifndef LAB_TOOLS_IMPORT_PROJECT_COMPOSE_BACKENDS_H
#define LAB_TOOLS_IMPORT_PROJECT_COMPOSE_BACKENDS_H

#include "lab/tools/import/project/spring/applications.h"

#define HOST_BYTES 128

struct address {
    char host[HOST_BYTES]; /* Empty if a placeholder has no value. */
    unsigned long port;
};

/* Parses HOST[:PORT], which may follow a scheme and credentials. */
struct address address_parse(const char *text);
bool host_is_local(const char *host);
bool host_is_ipv4(const char *host);
/* Adds a service that runs outside the deployment. Returns its index, or -1 if there is no room. */
int compose_add_external(struct compose *compose, const char *name, enum compose_service_type type,
                         struct source_line source);
/* Records an assumption for each backend that the model connects although the app's address for it
 * cannot work. Call it after all components are generated. */
void compose_addresses_check(const struct compose *compose, const struct compose_service *service);

/* Returns the service that really handles the calls: a Sentinel's Redis server, the backend of
 * an omitted proxy, or the first node of a cluster. Defined in server_calls.c. */
uint32_t compose_call_target(const struct compose *compose, uint32_t index);

/* --- sentinel_nodes.c --- */

/* Call it before following the app's other settings, because Sentinels override a Redis host. */
void compose_sentinel_nodes_follow(struct compose *compose, struct compose_service *app);

/* --- source_dependencies.c --- */

/* Apps that run side by side on a developer's machine call each other as localhost:PORT. */
int compose_app_at_port(const struct compose *compose, const struct compose_service *caller,
                        unsigned long port);
/* Without an address or a traced call, a shared module's Redis code belongs to the other apps. */
bool compose_is_unused_library(const struct compose *compose, const struct compose_service *service,
                               enum spring_feature feature);
void compose_sources_follow(struct compose *compose, struct compose_service *service);
/* Records an app's blocking reads and where its Redis timeout is set, even if the model leaves out
 * its calls to Redis, because another app may share that timeout. */
void compose_blocking_reads_record(struct compose *compose, const struct compose_service *service);

#endif
