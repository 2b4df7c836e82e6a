/*
 * What a compose file says of its services: which programs they are, and who uses whom.
 */
#ifndef LAB_IMPORT_PROJECT_COMPOSE_FILE_H
#define LAB_IMPORT_PROJECT_COMPOSE_FILE_H

#include "lab/import/formats/redis/command_line.h"
#include "lab/import/project/compose/documents.h"
#include "lab/import/project/compose/volumes.h"
#include "lab/import/common/plan.h"

#define REPLICAS_MOST 16u /* as many as stand behind one balancer */
#define WAYS_MOST     8u
#define EXTENDS_MOST  16u /* The definitions of one service: overrides, and what it extends. */

enum compose_part {
    PART_SERVER,   /* what is built from a Dockerfile, or unknown */
    PART_STAND_IN, /* it keeps data, and a server stands in for it: MongoDB, Elasticsearch */
    PART_POSTGRES,
    PART_MYSQL,
    PART_MARIADB,
    PART_BOUNCER,
    PART_MEMCACHED, /* a store without files stands in for it */
    PART_STORE,
    PART_SENTINEL,
    PART_QUEUE,
    PART_LOG,
    PART_BALANCER,
    PART_MONITOR,
    PART_BESIDE /* it has no place here */
};

/* How a service says that it uses another. */
#define USE_AWAITS   1u  /* depends_on */
#define USE_HEALTHY  2u  /* ... with condition: service_healthy */
#define USE_FINISHED 4u  /* ... with condition: service_completed_successfully */
#define USE_NAMES    8u  /* as a host: in links, a variable, its command or a file */
#define USE_CACHES   16u /* in a variable with CACHE in its name */
#define USE_GUESSED  32u
#define USE_ROUTE    128u /* A gateway's route leads there. */
#define USE_LIKELY   64u  /* The address is not in the files, but this service fits it. */

struct compose_use {
    uint32_t service, how;
    struct source_line source;
};

/* What only Kubernetes says of a service. */
struct pod {
    uint32_t replicas;
    double cpus;           /* The limit, or 0. */
    uint64_t memory_bytes; /* The limit, or 0. */
    unsigned long grace_s; /* 0 is the default. */
    char probes[640];      /* Parameters, each after a blank. */
    double requested_cpus; /* The request, or 0. */
    char autoscaler[96];   /* The parameters of its HPA, or "". */
    bool has_service;
    const char *config_name, *config_text; /* An application.yml in a mounted ConfigMap, or NULL. */
    struct source_line config_source, replicas_source, liveness;
};

/* A file or folder beside the compose file that the container has: volumes, configs, COPY. */
struct compose_mount {
    char *source; /* NULL: it lies somewhere else */
    char *target;
    yaml_value value;
    const char *text;         /* The content, if a ConfigMap or `configs` has it inline. */
    struct source_line place; /* Where that text begins, or else where the mount is declared. */
    bool copied;              /* by its Dockerfile */
    bool read;                /* something of it came into the world, or has a comment */
};

struct compose_service {
    struct import *import;
    char *name;
    yaml_value value; /* 0 unless a Compose file defines it. */
    uint32_t line;
    struct source_line source;
    struct source_line unread_variables;  /* An env_file or envFrom that was not found. */
    struct source_line unread_definition; /* A base or a patch that was not applied. */
    bool is_unmatched; /* It may run one of the project's apps, but nothing says which. */
    struct pod *pod;
    struct spring *spring;
    bool is_outside; /* No deployment file declares it, but another service's settings imply it. */
    bool forwards;   /* Its web server's configuration passes each request to another service. */
    bool has_failover; /* It is replicated in a way that the files do not describe. */
    const char *image;
    char base[128];             /* The image that its Dockerfile starts from, or "". */
    char *context, *dockerfile; /* Paths, or NULL.  The first is empty or ends with a slash. */
    char *image_command;        /* The ENTRYPOINT and CMD of its Dockerfile. */
    struct source_line image_command_source;
    yaml_value levels[EXTENDS_MOST]; /* itself, what it extends, what that one extends ... */
    uint32_t level_count;
    struct variables environment; /* of its container */
    enum compose_part part;
    const char *const *beside; /* why it has none, in each language */
    char program[64];          /* its image's last name; "" built */
    uint32_t replicas;
    bool published;  /* it has ports for others outside */
    bool background; /* by its name or command it does jobs, and answers nobody */
    bool jvm;        /* its Dockerfile says so */
    char *command;   /* the words of entrypoint and command, as one text */
    char **hosts;    /* what else it is called: container_name, hostname, aliases, addresses */
    uint32_t host_count;
    struct compose_mount *mounts;
    uint32_t mount_count;
    struct volume_mount *volumes; /* Every mount that could hold data. */
    uint32_t volume_count;
    const char *working_directory;             /* It is "" if the image decides. */
    char data_directory[DATA_DIRECTORY_BYTES]; /* As an option or a file sets it, or "". */
    bool is_ephemeral;                         /* Its data is lost whenever its process exits. */
    struct nginx_site *nginx;                  /* what its files say; NULL: it has none */
    struct compose_use *uses; /* services that it names, each once, in their order */
    uint32_t use_count;
    uint32_t used;                       /* how many use it */
    bool in_primary_url, in_replica_url; /* Which DataSources of the apps point to it. */

    /* Of the world, once it is made. */
    char address[PLAN_NAME];              /* what others call */
    char names[REPLICAS_MOST][PLAN_NAME]; /* its replicas */
    char machine[PLAN_NAME];              /* That of its last replica. */
    char mix[640];                        /* For a gateway, the route= of its clients. */
    uint32_t made;                        /* how many; 0: it is not, or has no place */
    bool begun, none;                     /* none: nothing came of it, and a comment says why */
    bool balances;                        /* a balancer that is one here, too */
    bool called;                          /* a server, worker or balancer of the world calls it */
    bool behind;                          /* a balancer does */
    bool at_start;                        /* a server calls it when it starts */

    bool cluster; /* a store that is a node of a cluster */
    bool has_client;
    bool has_consumer;   /* A queue that a worker takes from. */
    bool works;          /* a worker: it takes from a queue */
    char standbys[256];  /* synchronous_standby_names, as written */
    uint32_t pools;      /* PgBouncer: its database's place, from 1 */
    uint32_t copies;     /* a replica: its primary's place, from 1 */
    uint32_t group;      /* of a cluster: its first node's place, from 1 */
    uint32_t stands_for; /* a proxy that is left out: what is behind it, from 1 */
    uint32_t watches;    /* a Sentinel: its store's place, from 1 */
    struct {
        char name[PLAN_NAME];
        const char *user;
    } ways[WAYS_MOST]; /* a balancer's others, for services that are not alike */
    uint32_t way_count;
    const char *user; /* what a client does there: "op=http"; NULL: nobody comes from outside */
};

struct compose {
    struct import *import;
    struct plan *plan;
    FILE *world; /* of the import, while import->world gathers the lines of one part */
    struct yaml *yaml;
    struct compose_document **documents; /* the compose file first */
    uint32_t document_count;
    struct variables env_files; /* Keeps the paths to which variables point. */
    struct variables told;      /* names of this shell's variables that have a comment */
    struct compose_service *services;
    uint32_t service_count, service_room; /* The array does not move once it has its room. */
    struct yaml **manifests;              /* Services point into them. */
    uint32_t manifest_count;
    struct spring_modules *modules;
    struct project *contexts;    /* The sources of the build contexts, if there is no project. */
    const char *lone_properties; /* The file name that the import's text has as Spring properties,
                                    or NULL. */
    char host[PLAN_NAME];        /* The machine that all containers share, or "". */
    bool has_visitors;           /* a client for HTTP was made */
    const struct compose_service *monitor; /* that was made; NULL: none */
};

/* Reads the Compose files, or lets `read` add the services.  False: import_wrong said why. */
bool compose_read(struct compose *compose, struct import *import, struct plan *plan,
                  void (*read)(struct compose *compose));
/* Makes room for so many more services, and for the backends that they may imply. */
void compose_reserve(struct compose *compose, uint32_t count);
/* Adds a service that runs outside the deployment.  Returns NULL if there is no room. */
struct compose_service *compose_service_add(struct compose *compose, const char *name,
                                            enum compose_part part, struct source_line source);
void compose_identify(
    struct compose_service *service);           /* Sets `part` and `program` by its image. */
bool compose_is_stock_image(const char *image); /* A database, a proxy or a known tool. */
void compose_host_add(struct compose_service *service, const char *host);
void compose_keep_yaml(struct compose *compose, struct yaml *yaml);
/* Comments name the service's file from now on.  Returns the one before, for document_leave. */
const char *service_enter(const struct compose *compose, const struct compose_service *service);
/* Where the service has this key, or else where it is defined. */
struct source_line compose_source(const struct compose *compose,
                                  const struct compose_service *service, const char *key);
struct source_line compose_variable_source(const struct compose_service *service,
                                           const struct variable *variable);
bool compose_publishes(const struct compose *compose, const struct compose_service *service,
                       unsigned long port);
void compose_free(struct compose *compose);

/* A value such as "deploy.replicas", from the first of its definitions that has it; 0: there is
 * none. */
yaml_value compose_at(const struct compose *compose, const struct compose_service *service,
                      const char *key);
/* How many of its definitions count for a key, given that !override and !reset hide the rest. */
uint32_t compose_levels(const struct compose *compose, const struct compose_service *service,
                        const char *key);
/* A variable of its environment, which counts as read from now on; NULL: it is not set there. */
const char *compose_variable(const struct compose_service *service, const char *name);
/* The service of this host name (its name, or one of its hosts); -1: none. */
int compose_find(const struct compose *compose, const char *host, size_t bytes);

/* --- compose/command.c --- */
/* Sets the service's `command`. */
void compose_command_read(const struct compose *compose, struct compose_service *service);
/* What the container runs, entrypoint and command, split as a shell does; a `sh -c` is left away.
 * To be freed with flags_free. */
struct flag *compose_split_command(const struct compose *compose,
                                   const struct compose_service *service, uint32_t *count);

/* --- compose/container.c ---------------------------------------------------------------------- */
/* Its environment, from `environment` and `env_file`. */
void container_read(struct compose *compose, struct compose_service *service);

/* --- compose/mounts.c ------------------------------------------------------------------------- */
/* Its mounts and its Dockerfile. */
void mounts_read(struct compose *compose, struct compose_service *service);
/* For a prebuilt image, reads the Dockerfile in this folder or else the project's own. */
void compose_dockerfile_guess(struct compose *compose, struct compose_service *service,
                              const char *folder);
/* Adds a file or folder that is not in the project's folder.  `text` may be NULL. */
struct compose_mount *compose_mount_inline(struct compose_service *service, const char *target,
                                           const char *text, struct source_line place);
/* Returns the next mount after `after` (or the first) whose inline text fits the pattern, or NULL.
 */
const struct compose_mount *compose_inline_next(const struct compose_service *service,
                                                const char *pattern,
                                                const struct compose_mount *after);
void mounts_free(struct compose_service *service);
/* Where a file of the container lies beside the compose file: to be freed; NULL: nowhere there. */
char *compose_mounted(const struct compose_service *service, const char *path);
/* Adds the plain files of the container that fit a pattern with * in its last part, in the order of
 * their names: `name` is the path there, `value` the one beside the compose file. */
void compose_mounted_all(const struct compose_service *service, const char *pattern,
                         struct variables *files);
/* The texts of all such files as one, to be freed. */
char *compose_mounted_text(const struct compose_service *service, const char *pattern);
/* The first of its `volumes` that is put over a file NAME.conf; 0: none. */
yaml_value compose_conf_mount(const struct compose_service *service);
/* The text of such a file, to be freed; NULL: it cannot be read, and a comment says so. */
char *compose_config_read(const struct compose *compose, const struct compose_service *service,
                          const char *path);
/* compose/haproxy.c: where its haproxy.cfg lies, to be freed; NULL: none is mounted. */
char *compose_haproxy_path(const struct compose *compose, const struct compose_service *service);

/* compose/nginx.c: reads the files of an nginx into service->nginx. */
void compose_nginx_read(struct compose *compose, struct compose_service *service);

/* --- compose/storage.c --- */
/* Whether the simulator keeps its data in files. */
bool compose_has_data_files(const struct compose_service *service);
/* Records that an unread file could change the settings of the current component. */
void compose_settings_unknown(const struct compose_service *service, struct source_line source,
                              const char *name);
/* Records a missing volume, missing sources and the files that were not read, and sets
 * `is_ephemeral`. */
void compose_file_facts_add(const struct compose *compose, struct compose_service *service);

/* --- compose/roles.c --- */
/* Decides which servers only run background jobs. */
void compose_jobs_find(struct compose *compose);
/* Whether the search has found endpoints in other apps, but none in this one. */
bool compose_lacks_endpoints(const struct compose *compose, const struct compose_service *service);
bool compose_is_http_target(const struct compose_service *used);
/* Drops the uses between the owner's servers for which depends_on is the only evidence. */
void compose_start_order_drop(const struct compose *compose, struct compose_service *service);
/* Whether no request uses the address in this variable, as with telemetry or a disabled feature. */
bool compose_is_idle_address(const struct compose *compose, const struct compose_service *service,
                             const struct variable *row);
/* Lets a proxy on the host's network use the Spring apps there, which it reaches as localhost. */
void compose_host_network_use(struct compose *compose, struct compose_service *proxy);

/* --- compose/uses.c --------------------------------------------------------------------------- */
/* Who uses whom, and which containers only run once. */
void uses_read(struct compose *compose);
/* Does nothing if `other` is negative or the service itself. */
void compose_use_add(struct compose *compose, struct compose_service *service, int other,
                     uint32_t how, struct source_line source);
/* Adds the services that a text names as hosts: redis:6379, //db/shop, user@db, --host=db.  With
 * `alone`, a bare word counts too.  Returns false if it names none. */
bool compose_hosts_take(struct compose *compose, struct compose_service *service, const char *text,
                        bool alone, uint32_t how, struct source_line source);
bool compose_is_gateway(const struct compose_service *service);
bool compose_is_registry(const struct compose_service *service); /* A config or discovery server. */
/* How the one uses the other: USE_ bits; 0: not at all. */
uint32_t compose_uses(const struct compose_service *service, uint32_t other);
/* Does the text have the service's name or one of its hosts as a word? */
bool compose_is_named(const struct compose *compose, const char *text, uint32_t place);
bool compose_is_sql(const struct compose_service *service); /* PgBouncer, too */
/* web-1 and web-2, or two of one image: requests may go to either. */
bool compose_are_alike(const struct compose *compose, const struct compose_service *one,
                       const struct compose_service *other);

/* Another balancer of the service, with what a client does there. */
void compose_way_note(struct compose_service *service, const char *name, const char *user);

/* Left out for a reason in two languages. */
void compose_left(const struct compose *compose, uint32_t line, const char *name, const char *en,
                  const char *ko);

#endif
