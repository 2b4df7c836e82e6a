/* The parsed sections of a haproxy.cfg, limited to what the simulated load balancer supports. */
#ifndef LAB_TOOLS_IMPORT_FORMATS_HAPROXY_FILE_H
#define LAB_TOOLS_IMPORT_FORMATS_HAPROXY_FILE_H

#include "lab/tools/import/common/plan.h"

#define HAPROXY_NAME  64
#define HAPROXY_UNSET UINT64_MAX /* The file does not set the value. */

enum haproxy_section {
    /* A section that does not affect simulated requests, such as peers or resolvers. */
    SECTION_NONE,
    SECTION_GLOBAL,
    SECTION_DEFAULTS,
    SECTION_FRONTEND,
    SECTION_BACKEND,
    SECTION_LISTEN
};

enum haproxy_check {
    HAPROXY_CHECK_CONNECT,
    HAPROXY_CHECK_HTTP,
    HAPROXY_CHECK_PING,
    HAPROXY_CHECK_MASTER
};

struct haproxy_server {
    char name[HAPROXY_NAME], address[HAPROXY_NAME]; /* The address is HOST:PORT. */
    uint32_t line;
    uint32_t port; /* 0 if not specified. */
    uint32_t id;   /* If 0, HAProxy numbers the server by its position. */
    bool check, backup, disabled, shutdown_sessions;
    uint64_t inter_ns, fall, rise, weight, maxconn; /* Each may be HAPROXY_UNSET. */
};

/* A backend to which a frontend sends requests. */
struct haproxy_route {
    char backend[HAPROXY_NAME];
    uint32_t line;
    bool is_default; /* The route is the default_backend. */
};

struct haproxy_proxy {
    enum haproxy_section section;
    char name[HAPROXY_NAME];
    uint32_t line;
    bool tcp, tls, cookie, redispatch, disabled, all_backups, consistent;
    /* A policy that the simulated balancer supports, or "" if not specified. */
    char policy[HAPROXY_NAME];
    enum haproxy_check check_type;
    char check_uri[HAPROXY_NAME]; /* The health check URI for HAPROXY_CHECK_HTTP. */
    uint64_t connect_timeout_ns, client_timeout_ns, server_timeout_ns, tunnel_timeout_ns,
        check_timeout_ns, queue_timeout_ns, retries, maxconn; /* Each may be HAPROXY_UNSET. */
    struct haproxy_server default_server;                     /* The default-server settings. */
    struct haproxy_server *servers;
    struct haproxy_route *routes;
    uint32_t server_count, route_count;
};

struct haproxy_file {
    struct haproxy_proxy *proxies;
    uint32_t proxy_count;
    uint64_t maxconn;         /* The global limit, or HAPROXY_UNSET. */
    bool has_dynamic_backend; /* A backend's name is computed from the request. */
};

/* Parses the file. Records unsupported lines with plan_skip_line, and reports errors for lines
 * that HAProxy would also reject. */
void haproxy_read(struct haproxy_file *file, struct import *import, struct plan *plan);
void haproxy_free(struct haproxy_file *file);

/* --- haproxy.c: adding balancers in front of existing servers --------------------------------- */

/* The component at an address. */
struct haproxy_component {
    char name[PLAN_NAME_BYTES], address[HAPROXY_NAME];
    bool is_redis;
    bool is_unreachable; /* Nothing has the address, so no server is created for it. */
    bool is_unsupported; /* The component cannot be a backend of a simulated balancer. */
};

#define HAPROXY_MAX_ENTRY_POINTS 8u /* The maximum number of balancers that clients connect to. */

struct haproxy_site {
    const char *name, *machine; /* The name of the first balancer, and the host of all balancers. */
    /* Grown with array_extend. Servers that are not listed here are created. */
    struct haproxy_component *components;
    uint32_t component_count;
    struct {
        char name[PLAN_NAME_BYTES];
        const char *client_parameters; /* The parameters for a client of this balancer. */
    } entry_points[HAPROXY_MAX_ENTRY_POINTS];
    uint32_t entry_point_count; /* 0 if the file routes no traffic. */
};
void haproxy_site_build(struct haproxy_site *site, struct import *import, struct plan *plan,
                        const struct haproxy_file *file);

/* --- Internal: parsing one line --------------------------------------------------------------- */

struct haproxy_reader {
    struct import *import;
    struct plan *plan;
    struct haproxy_file *file;
    /* The current section, or NULL if it does not affect the simulation. */
    struct haproxy_proxy *proxy;
    bool in_section; /* A section has begun. */
    const struct command *command;
};

/* Reports an error at a word, counted from 0. */
void haproxy_report_error(struct haproxy_reader *reader, unsigned word, const struct error *error);
/* Records that the line is skipped, with the reason in both languages. */
void haproxy_skip_line(struct haproxy_reader *reader, const char *name, const char *en,
                       const char *ko);
/* These parse the value of a balancer parameter. A value outside the supported range is skipped. */
void haproxy_parse_number(struct haproxy_reader *reader, unsigned word, const char *parameter,
                          uint64_t *number);
void haproxy_parse_duration(struct haproxy_reader *reader, unsigned word, const char *parameter,
                            uint64_t *time_ns);

/* Parses server, server-template and default-server. */
void haproxy_parse_server(struct haproxy_reader *reader);

#endif
