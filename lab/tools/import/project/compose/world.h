/* Declares the functions that generate a world from the services of a compose file. */
#ifndef LAB_TOOLS_IMPORT_PROJECT_COMPOSE_WORLD_H
#define LAB_TOOLS_IMPORT_PROJECT_COMPOSE_WORLD_H

#include "lab/tools/import/project/compose/file.h"
#include "lab/tools/import/common/component_settings.h"

/* Imports the services that `read` adds, or those of the Compose files if it is NULL. */
void compose_import_from(struct import *import, void (*read)(struct compose *compose));

/* Generates a service's components, after those of the services that it uses. A second call does
 * nothing. */
void compose_make(struct compose *compose, uint32_t index);

/* Chooses the machine for a component of the service and returns its name in `machine`. Unless
 * all containers share a host, writes the `machine` line with the memory and CPU limits. */
void compose_assign_machine(struct compose *compose, struct compose_service *service,
                            const char *component, char machine[PLAN_NAME_BYTES]);

/* Calls compose_assign_machine and then starts the component's line with `add KIND NAME on
 * MACHINE`. */
void compose_component_begin(struct compose *compose, struct compose_service *service,
                             const char *kind, const char *name);
/* Returns 0 if there is no limit. */
uint64_t compose_memory_limit(const struct compose *compose, const struct compose_service *service);
/* Returns the CPU limit in hundredths of a core, or 0. */
unsigned compose_cpu_limit(const struct compose *compose, const struct compose_service *service);

struct component_settings compose_settings_init(const struct compose *compose, enum kind_id kind);
/* Applies the variables whose names are `prefix` followed by a parameter name. */
void compose_apply_variables(const struct compose_service *service, const char *prefix,
                             struct component_settings *settings);
/* Passes each of the container's files that match the pattern to `apply`. Returns false if there
 * is none. */
bool compose_apply_files(const struct compose *compose, const struct compose_service *service,
                         const char *pattern, struct component_settings *settings,
                         void (*apply)(struct component_settings *settings, const char *text));

/* Each compose_*_make function that takes a `name` generates one replica of the service under
 * that name. */
void compose_server_make(struct compose *compose, struct compose_service *service,
                         const char *name);
bool compose_is_listener(const struct compose_service *service,
                         const struct compose_service *broker);
/* Adds the consumer that runs inside an app, if it has one. */
void compose_embedded_consumer_make(struct compose *compose, struct compose_service *service);
void compose_consumer_assume(struct compose *compose, uint32_t index);
void compose_database_make(struct compose *compose, struct compose_service *service,
                           const char *name);
void compose_pgbouncer_make(struct compose *compose, struct compose_service *service,
                            const char *name);
void compose_rabbitmq_make(struct compose *compose, struct compose_service *service,
                           const char *name);
void compose_kafka_make(struct compose *compose, struct compose_service *service, const char *name);
void compose_memcached_make(struct compose *compose, struct compose_service *service,
                            const char *name);
void compose_redis_make(struct compose *compose, struct compose_service *service, const char *name);
void compose_sentinel_make(struct compose *compose, struct compose_service *service,
                           const char *name);

/* Returns REDIS_NAME or VALKEY_NAME, or "" if neither is set. */
const char *compose_redis_variable(const struct compose_service *service, const char *name);
/* Returns the master's port from the variables of Bitnami's images, or "" if it is unknown. */
const char *compose_master_port(const struct compose_service *service);
/* Writes `cluster create` for each Redis Cluster. Call it after all Redis servers are generated. */
void compose_clusters_make(struct compose *compose);
/* Writes the synchronous standbys of this database. Call it after all databases are generated. */
void compose_write_standbys(const struct compose *compose, uint32_t index);
/* Adds the balancers from nginx's configuration files. Returns false if there are no files or
 * they lead to no server. */
bool compose_nginx_make(struct compose *compose, struct compose_service *service, const char *name);

/* Adds the service's balancers, from its configuration or else one for each group of equivalent
 * servers that it uses. Returns false if none was added. */
bool compose_balancer_make(struct compose *compose, struct compose_service *service,
                           const char *name);
bool compose_is_haproxy(const struct compose_service *service);
/* Adds the balancers from the haproxy.cfg that is mounted into the container. Returns false if
 * none is mounted or it has no server. */
bool compose_haproxy_make(struct compose *compose, struct compose_service *service,
                          const char *name, const char *machine);
/* Writes the settings from the mounted prometheus.yml and alertmanager.yml. */
void compose_write_monitor_settings(struct compose *compose, const struct compose_service *service);
/* Writes the alerts from the monitor's rule files. Call it after all components are generated. */
void compose_alerts_make(struct compose *compose, const struct compose_service *service);
/* Adds the Service and the autoscaler of a Deployment. */
void compose_pods_make(struct compose *compose, struct compose_service *service);
/* Adds a balancer with the service's own name in front of its replicas. */
void compose_replica_balancer_make(struct compose *compose, struct compose_service *service);

/* Appends the parameter through which callers reach the service: " KEY=cache", "
 * KEY=kafka-1,kafka-2", or " via=s1,s2,s3" if Sentinels monitor it. */
void compose_append_target(const struct compose *compose, uint32_t index, const char *key,
                           struct text *out);
void compose_write_target(const struct compose *compose, uint32_t index, const char *key);
/* Returns true if the service can be reached with via=. */
bool compose_supports_discovery(const struct compose *compose, uint32_t index);

/* --- compose/redis_discovery.c --- */

/* Returns true if the caller finds this Redis through its Sentinels or its cluster. */
bool compose_uses_discovery(const struct compose *compose, const struct compose_service *caller,
                            uint32_t index);
/* Records an assumption if Sentinels monitor this Redis, but the caller's settings name none. */
void compose_discovery_assume(const struct compose *compose, const struct compose_service *caller,
                              uint32_t index);
/* Returns the Redis that listens on this port in the service's container, or -1. */
int compose_find_redis_in(const struct compose *compose, const struct compose_service *service,
                          unsigned long port);
/* Returns the service that `caller` reaches at the Redis address "HOST PORT", or -1. */
int compose_find_redis(const struct compose *compose, const struct compose_service *caller,
                       const char *address);

#endif
