/*
 * What a haproxy.cfg says, section by section, as far as a balancer here can do it.
 */
#ifndef LAB_IMPORT_FORMATS_HAPROXY_FILE_H
#define LAB_IMPORT_FORMATS_HAPROXY_FILE_H

#include "lab/import/common/plan.h"

#define HAPROXY_NAME  64
#define HAPROXY_UNSET UINT64_MAX /* the file does not say it */

enum haproxy_section {
    SECTION_NONE, /* one that changes no request here: peers, resolvers, ... */
    SECTION_GLOBAL,
    SECTION_DEFAULTS,
    SECTION_FRONTEND,
    SECTION_BACKEND,
    SECTION_LISTEN
};

enum haproxy_asks { ASKS_CONNECTION, ASKS_PAGE, ASKS_PING, ASKS_MASTER };

struct haproxy_server {
    char name[HAPROXY_NAME], address[HAPROXY_NAME]; /* HOST:PORT */
    uint32_t line;
    uint32_t port; /* 0: none is said */
    uint32_t id;   /* 0: HAProxy numbers the server by its position. */
    bool check, backup, disabled, shuts_sessions;
    uint64_t inter_ns, fall, rise, weight, maxconn; /* HAPROXY_UNSET each */
};

/* Where a frontend sends requests. */
struct haproxy_route {
    char backend[HAPROXY_NAME];
    uint32_t line;
    bool usual; /* default_backend */
};

struct haproxy_proxy {
    enum haproxy_section section;
    char name[HAPROXY_NAME];
    uint32_t line;
    bool tcp, tls, cookie, redispatch, disabled, all_backups, consistent;
    char policy[HAPROXY_NAME]; /* one that a balancer has; "" none is said */
    enum haproxy_asks asks;
    char page[HAPROXY_NAME];                                     /* ASKS_PAGE */
    uint64_t connect_ns, answer_ns, tunnel_ns, retries, maxconn; /* HAPROXY_UNSET each */
    struct haproxy_server usual;                                 /* default-server */
    struct haproxy_server *servers;
    struct haproxy_route *routes;
    uint32_t server_count, route_count;
};

struct haproxy_file {
    struct haproxy_proxy *proxies;
    uint32_t proxy_count;
    uint64_t maxconn; /* of the process; HAPROXY_UNSET */
    bool chooses;     /* a backend's name is made of the request */
};

/* Tells plan_left what is left out, and import_wrong what HAProxy would refuse, too. */
void haproxy_read(struct haproxy_file *file, struct import *import, struct plan *plan);
void haproxy_free(struct haproxy_file *file);

/* --- haproxy.c: balancers before servers that are there -----------------------------------------
 */

/* What an address leads to. */
struct haproxy_part {
    char name[PLAN_NAME], address[HAPROXY_NAME];
    bool store;
    bool foreign; /* it can stand behind no balancer here */
};

#define HAPROXY_WAYS 8u /* balancers that visitors come to */

struct haproxy_site {
    const char *name, *machine; /* of the first balancer, and where all are */
    struct haproxy_part *parts; /* for plan_more; servers that are not among them are made */
    uint32_t part_count;
    struct {
        char name[PLAN_NAME];
        const char *words; /* what a client does there */
    } ways[HAPROXY_WAYS];
    uint32_t way_count; /* 0: the file leads nowhere */
};
void haproxy_site_make(struct haproxy_site *site, struct import *import, struct plan *plan,
                       const struct haproxy_file *file);

/* --- inside: one line ---------------------------------------------------------------------------
 */

struct haproxy_reader {
    struct import *import;
    struct plan *plan;
    struct haproxy_file *file;
    struct haproxy_proxy *proxy; /* of the present section; NULL: one that changes nothing */
    bool inside;                 /* a section has begun */
    const struct command *words;
};

/* Tells import_wrong; `word` counts from 0. */
void haproxy_wrong(struct haproxy_reader *reader, unsigned word, const struct error *error);
/* Left out for a reason in two languages. */
void haproxy_left(struct haproxy_reader *reader, const char *name, const char *en, const char *ko);
/* A number of a parameter of the balancer; one that it cannot have is left out. */
void haproxy_number(struct haproxy_reader *reader, unsigned word, const char *parameter,
                    uint64_t *number);
void haproxy_span(struct haproxy_reader *reader, unsigned word, const char *parameter,
                  uint64_t *time_ns);

/* server, server-template and default-server. */
void haproxy_server_take(struct haproxy_reader *reader);

#endif
