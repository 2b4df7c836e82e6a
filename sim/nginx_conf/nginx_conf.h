/*
 * Reads nginx's configuration as nginx 1.22.1 does, for `nginx -t`, a reload and the importer.
 *
 * Fill in the first fields of a zeroed `struct nginx_conf`, add the main file, and check it.  All
 * results point into the caller's storage, so a world must not keep them across events.
 */
#ifndef SIM_NGINX_CONF_NGINX_CONF_H
#define SIM_NGINX_CONF_NGINX_CONF_H

#include "sim/engine/text.h"

#define NGINX_MAX_DEPTH      32u /* Blocks and included files count together. */
#define NGINX_MAX_FILES      5000u
#define NGINX_MAX_TEXT_BYTES (64u << 20) /* A file counts each time that it is included. */
#define NGINX_MAX_DIRECTIVES 50000u
#define NGINX_MAX_CHECKED    4096u        /* A longer configuration can only be read leniently. */
#define NGINX_STORAGE_BYTES  (128u << 10) /* This holds about 1,000 directives. */
#define NGINX_NAME           128
#define NGINX_ANY_ADDRESS    "0.0.0.0"

/* Directives are listed in the order in which nginx reads them, with included files in place. */
struct nginx_directive {
    const char **words; /* The name, followed by the arguments. */
    const char *file;
    const struct nginx_directive *parent; /* NULL at the top level. */
    uint32_t count;
    uint32_t end;            /* The index after the last directive in its block. */
    uint32_t line;           /* The line of the name. */
    uint32_t last_line;      /* The line of the ; or {, which nginx's messages name. */
    uint32_t close_line;     /* The line of the }, or 0. */
    uint32_t next_in_bucket; /* This is private. */
    bool is_block;
    bool is_missing; /* This `include` found no file. */
};

enum nginx_problem_kind {
    NGINX_VALID,
    NGINX_UNEXPECTED,  /* The syntax is broken. */
    NGINX_INVALID,     /* Real nginx refuses a directive or a missing file. */
    NGINX_UNKNOWN,     /* Debian's nginx has no such directive or variable. */
    NGINX_UNSUPPORTED, /* Real nginx has this feature, but the lab does not. */
    NGINX_TOO_DEEP,
    NGINX_TOO_LARGE,
    /* The remaining kinds do not stop nginx. */
    NGINX_WARNING,
    NGINX_IGNORED /* The lab loads the directive, but does not simulate its effect. */
};

struct nginx_problem {
    enum nginx_problem_kind kind;
    char message[256];
    const char *file; /* NULL if nginx names no position. */
    uint32_t line;
    const struct nginx_directive *directive; /* May be NULL. */
    size_t limit;    /* For NGINX_TOO_DEEP and NGINX_TOO_LARGE, the limit that was exceeded. */
    char unexpected; /* For NGINX_UNEXPECTED, the character, or 0 for the end of the file. */
};

/* Receives the text outside quotes and comments, word by word, even in a broken directive. */
struct nginx_word_visitor {
    void (*visit)(void *user, const char *file, uint32_t line, const char *word, size_t bytes);
    void *user;
};

struct nginx_conf {
    void *storage; /* Aligned for pointers, and not necessarily cleared. */
    size_t storage_bytes;
    /* Calls nginx_conf_add_file for each matching file, in the order of their names, and returns
     * whether there was one.  A relative pattern starts at /etc/nginx. */
    bool (*include)(struct nginx_conf *conf, const char *pattern);
    /* Returns whether a host name resolves.  If this is NULL, every name does. */
    bool (*has_host)(void *user, const char *name);
    /* Appends the IPv4 address of a host name in a `listen`.  It may be NULL. */
    void (*resolve)(void *user, const char *name, struct text *address);
    /* If this is set, reading is lenient: fragments and unsupported features are accepted, and
     * only broken syntax and the limits are errors.  It receives what else nginx would refuse. */
    void (*warn)(void *user, const struct nginx_problem *problem);
    /* Receives each NGINX_WARNING and NGINX_IGNORED.  It may be NULL. */
    void (*notice)(void *user, const struct nginx_problem *problem);
    /* Returns whether a location's regular expression matches a path.  If this is NULL, none does.
     */
    bool (*matches)(const struct nginx_directive *location, const char *path);
    void *user;
    struct nginx_word_visitor word_visitor; /* It is optional. */
    bool has_default_keepalive;             /* The defaults are those of nginx 1.29.7 or later. */

    struct nginx_directive *directives;
    uint32_t count;
    struct nginx_problem error;
    bool is_partial; /* Lenient reading found a fragment, or missed an included file. */

    /* The remaining fields are private. */
    const struct nginx_directive *open_block;
    size_t word_bytes, text_bytes;
    uint32_t depth, file_count, warning_count;
    /* The directives whose names have the same hash form a list.  A link is an index plus 1. */
    struct nginx_bucket {
        uint32_t first, last;
    } buckets[251];
};

/* --- Reading ---------------------------------------------------------------------------------- */

/* Parses a file, and copies what it needs from `path` and `text`. */
void nginx_conf_add_file(struct nginx_conf *conf, const char *path, const char *text, size_t bytes);
/* Call this once, after the main file.  If it returns false, `error` is nginx's first error. */
bool nginx_conf_check(struct nginx_conf *conf);
/* Appends "MESSAGE in FILE:LINE". */
void nginx_problem_format(struct text *text, const struct nginx_problem *problem);

/* Returns the block's next directive with that name after `previous`, or NULL.  A NULL block is the
 * top level, a NULL `previous` starts the search, and a NULL name matches every directive. */
const struct nginx_directive *nginx_conf_next(const struct nginx_conf *conf,
                                              const struct nginx_directive *block,
                                              const struct nginx_directive *previous,
                                              const char *name);
/* Returns the first directive with that name that applies in a block, which may inherit it. */
const struct nginx_directive *nginx_conf_find(const struct nginx_conf *conf,
                                              const struct nginx_directive *block,
                                              const char *name);
bool nginx_directive_is(const struct nginx_directive *directive, const char *name); /* Or NULL. */
/* Returns a word, or "" if the directive is NULL or shorter.  The first argument has index 1. */
const char *nginx_directive_word(const struct nginx_directive *directive, uint32_t index);

/* --- Requests --------------------------------------------------------------------------------- */

struct nginx_header {
    const char *name, *value;
};

struct nginx_request {
    const char *path;                   /* It may have a query. */
    const char *remote_addr;            /* May be NULL. */
    const struct nginx_header *headers; /* They include Host. */
    uint32_t header_count;
    uint32_t port;
    /* The numeric address at which it arrives.  If this is NULL, every `listen` accepts it. */
    const char *local_addr;
    bool is_https;
};

struct nginx_forwarded_header {
    char value[NGINX_NAME]; /* The values of several lines are joined by ", ". */
    uint32_t count;         /* The number of lines that the backend receives. */
};

struct nginx_forwarded {
    char path[2 * NGINX_NAME]; /* It includes the query. */
    struct nginx_forwarded_header host, upgrade, connection, origin;
    struct nginx_forwarded_header key, version; /* Sec-WebSocket-Key and Sec-WebSocket-Version. */
    struct nginx_forwarded_header proto;        /* X-Forwarded-Proto. */
    struct nginx_forwarded_header extensions;   /* Sec-WebSocket-Extensions. */
    bool is_http_1_1;
    bool is_uncertain; /* A value depends on something that only lenient reading accepts. */
};

/* Appends the IPv4 address of a `listen`, which is 0.0.0.0 for all of them, and returns its port.
 * Returns 0 for another kind of address. */
uint32_t nginx_conf_listen_address(const struct nginx_conf *conf,
                                   const struct nginx_directive *listen, struct text *address);
/* Returns the server block that has this very address in a `listen`, or NULL. */
const struct nginx_directive *nginx_conf_select_bound(const struct nginx_conf *conf,
                                                      const struct nginx_request *request,
                                                      const char *bound);
/* Returns the server block for a request, or NULL if none listens on its port. */
const struct nginx_directive *nginx_conf_select_server(const struct nginx_conf *conf,
                                                       const struct nginx_request *request);
/* Returns the location of a server block that handles a path, or NULL. */
const struct nginx_directive *nginx_conf_select_location(const struct nginx_conf *conf,
                                                         const struct nginx_directive *server,
                                                         const char *path);
/* Whether the selected location responds with 301, as a proxied /chat/ does for /chat. */
bool nginx_location_redirects(const struct nginx_directive *location, const char *path);
/* Returns the proxy_pass that handles a request, or NULL if nginx does not proxy it. */
const struct nginx_directive *nginx_conf_select_pass(const struct nginx_conf *conf,
                                                     const struct nginx_request *request);
/* Appends the file that nginx logs as missing for a request that it does not proxy, if any. */
void nginx_conf_missing_file(const struct nginx_conf *conf, const struct nginx_request *request,
                             struct text *file);
/* Whether the directive's value can affect a `struct nginx_forwarded`. */
bool nginx_directive_is_evaluated(const struct nginx_directive *directive);
/* Computes what a proxy_pass sends to the backend. */
void nginx_conf_forward(const struct nginx_conf *conf, const struct nginx_directive *pass,
                        const struct nginx_request *request, struct nginx_forwarded *forwarded);
bool nginx_header_has_token(const struct nginx_forwarded_header *header, const char *token);

/* --- Effective settings ----------------------------------------------------------------------- */

enum nginx_reuse { NGINX_REUSED, NGINX_CLOSED_BY_SERVER, NGINX_CLOSED_BY_NGINX };

/* The first thing that keeps nginx from reusing its connections. */
enum nginx_reuse_obstacle {
    NGINX_OBSTACLE_NONE,
    NGINX_OBSTACLE_HEADER,  /* The request has Connection: close. */
    NGINX_OBSTACLE_VERSION, /* The request is HTTP/1.0. */
    NGINX_OBSTACLE_POOL,
    NGINX_OBSTACLE_ORDER /* A balancing method follows `keepalive`, and replaces it. */
};

/* Times are at most a year.  Whatever the files do not set has nginx's default. */
struct nginx_settings {
    uint64_t worker_processes; /* 0 means `auto`. */
    uint64_t worker_connections;
    uint64_t worker_rlimit_nofile; /* 0 if it is not set. */
    uint64_t worker_shutdown_ns;   /* 0 means no limit. */
    uint64_t client_keepalive_ns;  /* keepalive_timeout outside the upstream block. */

    const struct nginx_directive *pass;
    const struct nginx_directive *upstream; /* NULL if the target is a host. */
    char target[NGINX_NAME];                /* The upstream's name, HOST or HOST:PORT. */
    bool is_stream, is_buffered;
    uint64_t connect_ns, read_ns, send_ns;
    char next_upstream[NGINX_NAME]; /* The arguments, such as "error timeout". */
    uint64_t next_upstream_tries;   /* 0 means no limit. */

    const char *policy; /* The balancer's policy=, or NULL for round robin. */
    uint64_t keepalive; /* The idle connections that each worker keeps. */
    uint64_t keepalive_ns, keepalive_requests;
    enum nginx_reuse reuse; /* What happens to the connection after an ordinary request. */
    enum nginx_reuse_obstacle obstacle;
    bool is_http_1_0;
};

struct nginx_server {
    const struct nginx_directive *directive;
    char address[NGINX_NAME]; /* As it is written. */
    char host[NGINX_NAME];
    uint32_t port;
    uint64_t weight, max_fails, fail_timeout_ns, max_conns;
    bool backup, down;
};

/* Computes the settings of a proxy_pass or a similar directive.  If `pass` is NULL, the result has
 * no target and no servers. */
void nginx_conf_settings(const struct nginx_conf *conf, const struct nginx_directive *pass,
                         struct nginx_settings *settings);
/* Adjusts the settings for a backend whose responses have no Content-Length, like Spring's JSON.
 * HTTP/1.0 has no chunks, so only closing the connection can end such a response. */
void nginx_settings_assume_chunked(struct nginx_settings *settings);
/* Finds a directive of the same module, such as fastcgi_read_timeout for "read_timeout". */
const struct nginx_directive *nginx_conf_find_for_pass(const struct nginx_conf *conf,
                                                       const struct nginx_directive *pass,
                                                       const char *suffix);
/* Returns the policy= that simulates a directive of an upstream block, or NULL. */
const char *nginx_directive_policy(const struct nginx_directive *directive);
/* Advances a zeroed `server` through the target's servers.  Returns false after the last one. */
bool nginx_conf_next_server(const struct nginx_conf *conf, const struct nginx_settings *settings,
                            struct nginx_server *server);

#endif
