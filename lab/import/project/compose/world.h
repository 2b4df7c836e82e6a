/*
 * The world that the services of a compose file make.
 */
#ifndef LAB_IMPORT_PROJECT_COMPOSE_WORLD_H
#define LAB_IMPORT_PROJECT_COMPOSE_WORLD_H

#include "lab/import/project/compose/file.h"
#include "lab/import/common/component_settings.h"

/* Imports the services that `read` adds, or those of the Compose files if it is NULL. */
void compose_import_from(struct import *import, void (*read)(struct compose *compose));

/* Makes a service's parts, and before them those that it uses; again it does nothing. */
void compose_make(struct compose *compose, uint32_t place);

/* A machine for a part of the service: its name, and its line with the limits of memory and CPU. */
void compose_machine(struct compose *compose, struct compose_service *service, const char *part,
                     char machine[PLAN_NAME]);

/* The same, and the beginning of the part's line: add KIND NAME on MACHINE. */
void compose_part_begin(struct compose *compose, struct compose_service *service, const char *kind,
                        const char *name);
/* 512M, 1g, 1.5GB, as Docker and the JVM read them; 0: it is no size. */
uint64_t compose_bytes(const char *text);
uint64_t compose_memory(const struct compose *compose,
                        const struct compose_service *service); /* 0: no limit */

struct given compose_given(const struct compose *compose, enum kind_id kind);
/* Takes the variables that are called PREFIX and a parameter's name. */
void compose_variables_take(const struct compose_service *service, const char *prefix,
                            struct given *given);
/* Takes the container's files that fit the pattern; false: it has none. */
bool compose_files_take(const struct compose *compose, const struct compose_service *service,
                        const char *pattern, struct given *given,
                        void (*take)(struct given *given, const char *text));

/* Each makes one replica of the service, with a name that was chosen. */
void compose_server_make(struct compose *compose, struct compose_service *service,
                         const char *name);
bool compose_listens(const struct compose_service *service, const struct compose_service *broker);
/* Adds the consumer that runs inside an app, if it has one. */
void compose_companions_make(struct compose *compose, struct compose_service *service);
void compose_consumer_assume(struct compose *compose, uint32_t place);
void compose_database_make(struct compose *compose, struct compose_service *service,
                           const char *name);
void compose_bouncer_make(struct compose *compose, struct compose_service *service,
                          const char *name);
void compose_queue_make(struct compose *compose, struct compose_service *service, const char *name);
void compose_log_make(struct compose *compose, struct compose_service *service, const char *name);
void compose_memcached_make(struct compose *compose, struct compose_service *service,
                            const char *name);
void compose_store_make(struct compose *compose, struct compose_service *service, const char *name);
void compose_sentinel_make(struct compose *compose, struct compose_service *service,
                           const char *name);

/* REDIS_NAME or VALKEY_NAME; "": it is not set. */
const char *compose_store_variable(const struct compose_service *service, const char *name);
/* Once all stores are made: `cluster create` for each cluster. */
void compose_clusters_make(struct compose *compose);
/* Once all databases are made: the standbys that this one waits for. */
void compose_standbys_put(const struct compose *compose, uint32_t place);
/* Adds the balancers of nginx's files; false: it has none, or they lead to no server. */
bool compose_nginx_make(struct compose *compose, struct compose_service *service, const char *name);

/* A balancer for each group of like servers that it uses; false: it uses none. */
bool compose_balancer_make(struct compose *compose, struct compose_service *service,
                           const char *name);
bool compose_haproxy_is(const struct compose_service *service);
/* Adds the balancers of the haproxy.cfg that is mounted into the container.  False: none is
 * mounted, or it has no server. */
bool compose_haproxy_make(struct compose *compose, struct compose_service *service,
                          const char *name, const char *machine);
/* The settings of the prometheus.yml and the alertmanager.yml that are mounted. */
void compose_monitor_put(struct compose *compose, const struct compose_service *service);
/* Once all parts are made: the alerts of its rule files. */
void compose_alerts_make(struct compose *compose, const struct compose_service *service);
/* compose/rules.c: those of one file; `jobs` has the parts of each job, with commas between. */
void compose_rules_make(struct compose *compose, const char *text, const struct variables *jobs);
/* Adds the Service and the autoscaler of a Deployment. */
void compose_pods_make(struct compose *compose, struct compose_service *service);
/* A balancer with the service's own name before its replicas. */
void compose_address_make(struct compose *compose, struct compose_service *service);

/* Adds how the service is asked: " KEY=cache", " KEY=kafka-1,kafka-2", or " via=s1,s2,s3" where
 * Sentinels watch it. */
void compose_way_add(const struct compose *compose, uint32_t place, const char *key,
                     struct text *way);
void compose_way_put(const struct compose *compose, uint32_t place, const char *key);
bool compose_has_via(const struct compose *compose, uint32_t place); /* it is asked with via= */

/* --- compose/redis_discovery.c --- */

/* Whether the caller finds this Redis through its Sentinels or its cluster. */
bool compose_uses_discovery(const struct compose *compose, const struct compose_service *caller,
                            uint32_t place);
/* Records an assumption if Sentinels monitor this Redis, but the caller's settings name none. */
void compose_discovery_assume(const struct compose *compose, const struct compose_service *caller,
                              uint32_t place);
/* Returns the service that `caller` reaches at the Redis address "HOST PORT", or -1. */
int compose_find_redis(const struct compose *compose, const struct compose_service *caller,
                       const char *address);

#endif
