/*
 * Represents the services that are Spring Boot applications, and gives access to their properties
 * and source features.
 */
#ifndef LAB_TOOLS_IMPORT_PROJECT_SPRING_APPLICATIONS_H
#define LAB_TOOLS_IMPORT_PROJECT_SPRING_APPLICATIONS_H

#include "lab/tools/import/project/compose/file.h"
#include "lab/tools/import/project/spring/modules.h"
#include "lab/tools/import/project/spring/properties.h"

#define REDIS_CLIENTS_MAX 16U

struct redis_client {
    const struct redis_bean *factory; /* NULL if only the server is known. */
    int service;                      /* The index of its Redis or Sentinel, or -1. */
    unsigned roles;                   /* The bits of enum redis_role. */
};

struct spring {
    struct redis_client redis[REDIS_CLIENTS_MAX];
    uint32_t redis_count; /* It is 0 if one client serves every purpose. */
    struct properties properties;
    struct spring_app app; /* It has no modules if only an image is known. */
    char name[64];         /* spring.application.name, or "". */
    char profiles[64];     /* The selected profiles, without their groups, or "". */
    bool is_profile_assumed;
    uint32_t version; /* The Spring Boot version as 100 * major + minor, or 0 if it is unknown. */
    uint32_t version_line;
    char *version_file, *git_file;
    struct variables
        imported_paths; /* The names are the paths that spring.config.import has loaded. */
    /* If its file is set, it points to configuration that was not read and can change any
     * property. */
    struct source_line unread_source;
    char unread_reason[400];
};

/* Gives each Spring service its properties, and adds the apps that no deployment file mentions. */
void compose_spring_attach(struct compose *compose);
/* Makes the service a Spring app.  `module` is NULL if only its image is known. */
void spring_load(struct compose *compose, struct compose_service *service,
                 struct spring_module *module);
void spring_free(struct spring *spring);
/* Returns the resolved value of a property, or "". The service need not be a Spring app. */
const char *spring_value(const struct compose_service *service, const char *name,
                         char value[PROPERTY_VALUE_BYTES]);
/* Returns the line where the app's own files have one of these keys, even if a variable
 * overrides it. That is where a missing setting belongs. */
struct source_line spring_key_location(const struct compose_service *service, const char *keys,
                                       struct source_line fallback);
/* Returns the line where the app's sources use this feature. Its file is NULL if they do not, or
 * if the sources are unknown. */
struct source_line spring_feature(const struct compose_service *service,
                                  enum spring_feature feature);
bool spring_has_sources(const struct compose_service *service);
bool spring_depends_on(const struct compose_service *service, const char *words);
/* Returns true if @Cacheable stores its values in Redis. */
bool spring_caches_in_redis(const struct compose_service *service);
/* Zuul sends a request through Ribbon unless its route has a URL. */
bool spring_uses_ribbon(const struct compose_service *service, const char *target);

/* Follows the addresses in a service's settings, and adds the databases and other backends that
 * run outside the deployment files. Defined in compose/backends.c. */
void compose_backends_find(struct compose *compose, struct compose_service *service);
void compose_upstreams_find(struct compose *compose, struct compose_service *nginx);

#endif
