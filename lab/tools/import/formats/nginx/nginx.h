/* Imports nginx's configuration, which sim/nginx_conf reads, as load balancers. */
#ifndef LAB_TOOLS_IMPORT_FORMATS_NGINX_NGINX_H
#define LAB_TOOLS_IMPORT_FORMATS_NGINX_NGINX_H

#include "lab/tools/import/common/expand.h"
#include "lab/tools/import/common/plan.h"
#include "lab/tools/import/common/facts.h"
#include "sim/balancer/forwarding.h"
#include "sim/nginx_conf/nginx_conf.h"

#define NGINX_MAX_ENTRY_POINTS 9u /* The maximum number of balancers that clients connect to. */

/* The balancer's parameters accept no larger values. */
#define NGINX_MAX_TRIES       1000u
#define NGINX_MAX_WORKERS     1024u
#define NGINX_MAX_CONNECTIONS 10000000u
#define NGINX_MAX_COUNT       1000000000u

/* --- file.c: files ---------------------------------------------------------------------------- */

struct nginx_file {
    struct import *import;
    struct plan *plan;
    /* Adds the files that an `include` matches, each with its path as the `value`. Returns false
     * if they are not available to the import. */
    bool (*find)(void *user, const char *pattern, struct variables *files);
    /* Parses the matching files whose text is in another file, and returns whether there is one.
     * May be NULL. */
    bool (*include_inline)(struct nginx_file *file, const char *pattern);
    void *user;
    const struct variables *environment; /* The variables for NAME.template files. May be NULL. */
    struct nginx_conf conf;
    struct error invisible; /* It names the first invisible character, if there is one. */
    const char *invisible_path;
};

void nginx_file_init(struct nginx_file *file, struct import *import, struct plan *plan);
/* These add the directives of a text, or of all files that match a pattern. */
void nginx_file_parse(struct nginx_file *file, const char *path, const char *text);
bool nginx_file_include(struct nginx_file *file, const char *pattern); /* Returns as `find` does. */
/* Reports broken syntax as an error, and adds a note for anything else that nginx would refuse. */
void nginx_file_check(struct nginx_file *file);
void nginx_file_free(struct nginx_file *file);

/* --- site.c: routes --------------------------------------------------------------------------- */

/* An upstream, with the settings of one `proxy_pass` that uses it. */
struct nginx_route {
    struct nginx_settings settings;
    uint32_t first, count; /* A range of the site's servers. */
    uint32_t location;     /* The index of the location that has these settings. */
};

/* A block with a `proxy_pass` or a similar directive. */
struct nginx_location {
    const struct nginx_directive *pass;
    uint32_t route;
    bool is_root;      /* It is `location /`. */
    bool is_websocket; /* It forwards the Upgrade header. */
};

struct nginx_site {
    struct nginx_file file;
    struct nginx_server *servers;
    struct nginx_route *routes;
    struct nginx_location *locations;
    uint32_t server_count, route_count, location_count;
    uint32_t pass_count; /* This includes the locations that were skipped. */
    bool is_version_known;
};

struct nginx_site *nginx_site_open(struct import *import, struct plan *plan);
void nginx_site_read(struct nginx_site *site);  /* Call after all directives have been added. */
void nginx_site_close(struct nginx_site *site); /* Accepts NULL. */
/* Records that a directive is skipped, at its line in its own file. */
void nginx_skip_directive(const struct nginx_site *site, const struct nginx_directive *directive,
                          const char *name, const char *en, const char *ko);
void nginx_skip_value(const struct nginx_site *site, const struct nginx_directive *directive,
                      const char *value);
/* Records the settings that the route's balancer takes from another location. */
void nginx_note_overridden_locations(const struct nginx_site *site, const struct nginx_route *route,
                                     uint64_t tunnel_ns);

/* --- headers.c: forwarded headers ------------------------------------------------------------- */

/* What the other imported files say about a route's backends. */
struct nginx_app {
    char ws_path[NGINX_NAME]; /* The path of a handshake, or "" if it is unknown. */
    bool is_spring, is_chat;
    bool allows_other_origins;
    bool reads_forwarded_proto; /* It takes the request's scheme from X-Forwarded-Proto. */
};

struct nginx_handshake {
    const struct nginx_directive *pass;
    bool has_upgrade, has_connection; /* The backend receives these headers with valid values. */
    bool is_moved;     /* The URI in proxy_pass replaces the path, so it misses the endpoint. */
    bool is_uncertain; /* The files do not decide, so the import lets handshakes through. */
};

struct nginx_handshake nginx_pass_handshake(const struct nginx_conf *conf,
                                            const struct nginx_directive *pass);
/* Finds the location that takes WebSockets to a route's servers.  `path` is "" if it is unknown. */
struct nginx_handshake nginx_site_handshake(const struct nginx_site *site,
                                            const struct nginx_route *route, const char *path);
/* Returns the Host that the backend receives from a browser.  If the files do not decide it, that
 * is the client's. */
enum forwarded_host nginx_pass_host(const struct nginx_conf *conf,
                                    const struct nginx_directive *pass, enum forwarded_host host,
                                    const struct nginx_app *app);
void nginx_write_headers(FILE *to, const struct nginx_site *site, const struct nginx_route *route,
                         const struct nginx_app *app);

/* --- rejections.c: requests that the app rejects because of nginx ----------------------------- */

struct nginx_rejection {
    enum proxy_rejection cause;
    const struct nginx_directive *pass;
    const char *description; /* A phrase in the import's language. */
    bool is_uncertain;
};

/* Finds the first cause other than a missing Upgrade or Connection header. */
struct nginx_rejection nginx_find_rejection(const struct nginx_site *site,
                                            const struct nginx_route *route,
                                            const struct nginx_app *app);

/* --- regex.c: regular expressions in locations ------------------------------------------------ */

/* Returns whether the location's expression uses only the syntax that the import evaluates. */
bool nginx_regex_is_supported(const struct nginx_directive *location);
bool nginx_regex_matches(const struct nginx_directive *location, const char *path);

/* --- limits_and_retries.c: limits and retries ------------------------------------------------- */

void nginx_write_limits_and_retries(FILE *to, const struct nginx_site *site,
                                    const struct nginx_route *route,
                                    const struct nginx_directive *handshake_pass);

/* --- keepalive.c: reuse of backend connections ------------------------------------------------ */

/* Reads the version from the tag of a container image. */
void nginx_version_read(struct nginx_site *site, const char *image);
/* Writes a comment with the reason if the balancer does not reuse connections. */
void nginx_keepalive_explain(FILE *to, const struct nginx_site *site,
                             const struct nginx_route *route, const struct nginx_app *app,
                             const char *balancer);
void nginx_write_keepalive(FILE *to, const struct nginx_route *route, const struct nginx_app *app);

/* --- nginx.c: balancers ----------------------------------------------------------------------- */

/* A container inherits Docker's open file limit instead of systemd's 1,024. */
#define NGINX_CONTAINER_NOFILE " nofile=1048576"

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
    bool is_container;
    struct nginx_app app; /* `list_components` may fill this in for the current route. */
    char host[PLAN_NAME_BYTES];
    char entry_points[NGINX_MAX_ENTRY_POINTS][PLAN_NAME_BYTES];
    bool tcp[NGINX_MAX_ENTRY_POINTS];
    uint32_t entry_point_count; /* 0 if the files route no traffic. */
};

void nginx_build(struct nginx_builder *builder);

#endif
