/*
 * What nginx's configuration says, as far as a balancer here can do it.
 */
#ifndef LAB_IMPORT_NGINX_H
#define LAB_IMPORT_NGINX_H

#include "lab/import/common/expand.h"
#include "lab/import/common/plan.h"

#define NGINX_NAME 128
#define NGINX_WAYS 9u /* balancers that visitors come to */

/* --- nginx/file.c: the grammar ---------------------------------------------------------------- */

/* All stand in one list, in the order in which nginx reads them; included files are written out. */
struct nginx_directive {
    char **words; /* its name first */
    uint32_t count;
    uint32_t end; /* the place behind all that its block has */
    bool is_block;
    const char *file;
    uint32_t line;
};

struct nginx_file {
    struct import *import;
    struct plan *plan;
    /* Adds the files that an `include` means: `value` is where each lies.  False: what it means
     * cannot be seen from here. */
    bool (*find)(void *user, const char *pattern, struct variables *files);
    void *user;
    const struct variables *environment; /* for files NAME.template; may be NULL */
    struct nginx_directive *directives;
    uint32_t count, includes;
    struct variables paths; /* keeps the names of the files */
};

/* Add directives: those of a text, those of all files that fit.  Both tell import_wrong what nginx
 * would refuse. */
void nginx_file_take(struct nginx_file *file, const char *path, const char *text);
void nginx_file_include(struct nginx_file *file, const char *pattern);
void nginx_file_free(struct nginx_file *file);

/* --- nginx/site.c: what it means -------------------------------------------------------------- */

struct nginx_server {
    char address[NGINX_NAME]; /* HOST or HOST:PORT */
    const struct nginx_directive *said;
    uint64_t weight, max_fails, fail_timeout_ns, max_conns;
    bool backup, down;
};

/* The directives that count where a `proxy_pass` stands; NULL: none is said. */
struct nginx_cures {
    const struct nginx_directive *next_upstream, *limit_req, *limit_conn;
    uint64_t tries, req_status, conn_status; /* 0: not said */
};

/* The directives of a location that affect connection reuse.  Each is NULL unless it is set. */
struct nginx_reuse {
    const struct nginx_directive *http_version, *connection_header, *fastcgi_keep_conn;
};

/* An upstream, with what the first `proxy_pass` to it says. */
struct nginx_route {
    char name[NGINX_NAME];
    const struct nginx_directive *said;
    uint32_t first, count;                             /* of the site's servers */
    const char *policy;                                /* NULL: they take turns */
    uint64_t connect_ns, read_ns, tries, keepalive_ns; /* the last two may be 0: not said */
    uint64_t tunnel_ns;          /* The read timeout of its WebSocket location, or 0. */
    uint64_t keepalive_requests; /* Of the upstream block. */
    bool is_websocket;           /* `said` is in a location that passes the Upgrade header on. */
    struct nginx_cures cures;
    struct nginx_reuse reuse;
    const struct nginx_directive *keepalive; /* It is NULL unless the upstream block sets it. */
    bool has_upstream_block, has_websocket_location;
    bool tcp, is_root; /* in `stream`; for `location /` */
};

struct nginx_site {
    struct nginx_file file;
    struct nginx_server *servers;
    struct nginx_route *routes;
    uint32_t server_count, route_count;
    uint64_t processes, connections; /* worker_processes; worker_connections */
    bool has_default_keepalive;      /* It is nginx 1.29.7 or later. */
    bool is_version_known;
};

struct nginx_site *nginx_site_open(struct import *import, struct plan *plan);
void nginx_site_read(struct nginx_site *site);  /* once its file has all directives */
void nginx_site_close(struct nginx_site *site); /* NULL: nothing */
/* A comment at the directive's line in its file. */
void nginx_left(const struct nginx_site *site, const struct nginx_directive *directive,
                const char *name, const char *en, const char *ko);

/* --- nginx/cures.c: limits, and the next server ----------------------------------------------- */

void nginx_cures_put(FILE *to, const struct nginx_site *site, const struct nginx_route *route);

/* --- nginx/keepalive.c: the reuse of backend connections -------------------------------------- */

/* Reads the version from the tag of a container image. */
void nginx_version_read(struct nginx_site *site, const char *image);
/* Whether a location with these directives would treat connections as the route does. */
bool nginx_keepalive_matches(const struct nginx_site *site, const struct nginx_route *route,
                             const struct nginx_reuse *reuse);
/* Writes a comment with the reason if the balancer does not reuse connections. */
void nginx_keepalive_explain(FILE *to, const struct nginx_site *site,
                             const struct nginx_route *route, const char *balancer);
void nginx_keepalive_put(FILE *to, const struct nginx_site *site, const struct nginx_route *route);

/* --- nginx.c: balancers ----------------------------------------------------------------------- */

struct nginx_maker {
    const struct nginx_site *site;
    const char *name; /* of the first balancer */
    /* The parts that a server's address leads to, `room` at most; it may write their lines to the
     * world.  0: none can stand behind a balancer. */
    uint32_t (*parts)(void *user, const struct nginx_route *route,
                      const struct nginx_server *server, char (*names)[PLAN_NAME], uint32_t room);
    void (*machine)(void *user, char name[PLAN_NAME]); /* writes its line; called once at most */
    void *user;
    char host[PLAN_NAME];
    char ways[NGINX_WAYS][PLAN_NAME];
    bool tcp[NGINX_WAYS];
    uint32_t way_count; /* 0: the files lead nowhere */
};

void nginx_make(struct nginx_maker *maker);

#endif
