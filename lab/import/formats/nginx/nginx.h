/* The parsed configuration of nginx, limited to what the simulated load balancer supports. */
#ifndef LAB_IMPORT_NGINX_H
#define LAB_IMPORT_NGINX_H

#include "lab/import/common/expand.h"
#include "lab/import/common/plan.h"

#define NGINX_NAME             128
#define NGINX_MAX_ENTRY_POINTS 9u /* The maximum number of balancers that clients connect to. */

/* --- file.c: syntax --------------------------------------------------------------------------- */

/* All directives are in one list, in the order in which nginx reads them, with included files
 * expanded in place. */
struct nginx_directive {
    char **words; /* The name, followed by the arguments. */
    uint32_t count;
    uint32_t end; /* The index after the last directive in its block. */
    bool is_block;
    const char *file;
    uint32_t line;
};

struct nginx_file {
    struct import *import;
    struct plan *plan;
    /* Adds the files that an `include` matches, each with its path as the `value`. Returns false
     * if they are not available to the import. */
    bool (*find)(void *user, const char *pattern, struct variables *files);
    void *user;
    const struct variables *environment; /* The variables for NAME.template files. May be NULL. */
    struct nginx_directive *directives;
    uint32_t count, includes;
    struct variables paths; /* Owns the file names. */
};

/* These add the directives of a text, or of all files that match a pattern. Both report errors
 * for what nginx would reject. */
void nginx_file_parse(struct nginx_file *file, const char *path, const char *text);
void nginx_file_include(struct nginx_file *file, const char *pattern);
void nginx_file_free(struct nginx_file *file);

/* --- site.c: semantics ------------------------------------------------------------------------ */

struct nginx_server {
    char address[NGINX_NAME]; /* HOST or HOST:PORT. */
    const struct nginx_directive *directive;
    uint64_t weight, max_fails, fail_timeout_ns, max_conns;
    bool backup, down;
};

/* The limit and retry directives that apply to a `proxy_pass`. Each is NULL if it is not set. */
struct nginx_limits {
    const struct nginx_directive *next_upstream, *limit_req, *limit_conn;
    uint64_t tries, req_status, conn_status; /* 0 if not set. */
};

/* The directives of a location that affect connection reuse.  Each is NULL unless it is set. */
struct nginx_reuse {
    const struct nginx_directive *http_version, *connection_header, *fastcgi_keep_conn;
};

/* An upstream, with the settings of a `proxy_pass` that uses it. */
struct nginx_route {
    char name[NGINX_NAME];
    const struct nginx_directive *directive;
    uint32_t first, count;                             /* A range of the site's servers. */
    const char *policy;                                /* NULL means round robin. */
    uint64_t connect_ns, read_ns, tries, keepalive_ns; /* The last two are 0 if not set. */
    uint64_t tunnel_ns;          /* The read timeout of its WebSocket location, or 0. */
    uint64_t keepalive_requests; /* From the upstream block. */
    bool is_websocket; /* `directive` is in a location that passes the Upgrade header on. */
    struct nginx_limits limits;
    struct nginx_reuse reuse;
    const struct nginx_directive *keepalive; /* NULL unless the upstream block sets it. */
    bool has_upstream_block, has_websocket_location;
    bool tcp, is_root; /* The route is in `stream`; the route is for `location /`. */
};

struct nginx_site {
    struct nginx_file file;
    struct nginx_server *servers;
    struct nginx_route *routes;
    uint32_t server_count, route_count;
    uint64_t processes, connections; /* worker_processes and worker_connections. */
    bool has_default_keepalive;      /* The version is nginx 1.29.7 or later. */
    bool is_version_known;
};

struct nginx_site *nginx_site_open(struct import *import, struct plan *plan);
void nginx_site_read(struct nginx_site *site);  /* Call after all directives have been added. */
void nginx_site_close(struct nginx_site *site); /* Accepts NULL. */
/* Records that a directive is skipped, at its line in its own file. */
void nginx_skip_directive(const struct nginx_site *site, const struct nginx_directive *directive,
                          const char *name, const char *en, const char *ko);

/* --- limits_and_retries.c: limits and retries ------------------------------------------------- */

void nginx_write_limits_and_retries(FILE *to, const struct nginx_site *site,
                                    const struct nginx_route *route);

/* --- keepalive.c: reuse of backend connections ------------------------------------------------ */

/* Reads the version from the tag of a container image. */
void nginx_version_read(struct nginx_site *site, const char *image);
/* Whether a location with these directives would treat connections as the route does. */
bool nginx_keepalive_matches(const struct nginx_site *site, const struct nginx_route *route,
                             const struct nginx_reuse *reuse);
/* Writes a comment with the reason if the balancer does not reuse connections. */
void nginx_keepalive_explain(FILE *to, const struct nginx_site *site,
                             const struct nginx_route *route, const char *balancer);
void nginx_write_keepalive(FILE *to, const struct nginx_site *site,
                           const struct nginx_route *route);

/* --- nginx.c: balancers ----------------------------------------------------------------------- */

struct nginx_builder {
    const struct nginx_site *site;
    const char *name; /* The name of the first balancer. */
    /* Lists at most `capacity` components for a server's address, and may write their lines to
     * the world. Returns 0 if none can be a backend. */
    uint32_t (*list_components)(void *user, const struct nginx_route *route,
                                const struct nginx_server *server, char (*names)[PLAN_NAME_BYTES],
                                uint32_t capacity);
    /* Writes the line for nginx's host. It is called at most once. */
    void (*write_host)(void *user, char name[PLAN_NAME_BYTES]);
    void *user;
    char host[PLAN_NAME_BYTES];
    char entry_points[NGINX_MAX_ENTRY_POINTS][PLAN_NAME_BYTES];
    bool tcp[NGINX_MAX_ENTRY_POINTS];
    uint32_t entry_point_count; /* 0 if the files route no traffic. */
};

void nginx_build(struct nginx_builder *builder);

#endif
