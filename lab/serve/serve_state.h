/* Inside of lab/serve: what its files share. */
#ifndef LAB_SERVE_SERVE_STATE_H
#define LAB_SERVE_SERVE_STATE_H

#include "lab/serve/pace.h"
#include "lab/serve/serve.h"
#include "lab/serve/resp_parser.h"

/* A connection of an app, by its number. */
struct line {
    struct resp_parser split;
    uint64_t owed_bytes; /* of requests since all was answered */
    uint64_t ended_ns;   /* since when it says no more; 0 it does */
    uint64_t deaf_ns;    /* since when its other end is gone; 0: it is not */
    uint64_t timer_ns;   /* by the wall's clock: when the app's keepalive timer ends */
    uint32_t segments;   /* that had come from the app when it fell silent */
    uint8_t keepalive;   /* enum peer_keepalive, if `looked` */
    bool counted, looked, probed;
    bool open;  /* in the world */
    bool wrong; /* split.error comes behind the answers, and the end */
    bool waits; /* something is to be done when all is answered */
};

/* What was told about the app. */
struct told {
    uint64_t looked_ns;
    uint64_t here_ns; /* when it was connected last; 0 never */
    uint64_t broken;
    uint64_t silent_ns; /* since when; 0: nothing was told */
    uint64_t lost;      /* writes */
    uint64_t lost_ns;   /* those lost later are still to be told */
    uint64_t keys_ns;   /* when its keys were looked at last */
    bool slow, full;
    char notes[SERVE_NOTES][SERVE_NOTE_BYTES];
    struct serve_deaf deaf;
    uint64_t timer_ns; /* when the timer of `deaf` ends */
    char program[48];
};

struct serve {
    struct session *session;
    struct serve_options options;
    struct sockets *sockets;
    struct pace pace;
    struct serve_port ports[PORTS_MAX];
    bool port_taken[PORTS_MAX]; /* by another program, while it refused */
    uint32_t port_count;
    uint32_t components; /* of the world, when it was last searched for parts to serve */
    uint32_t guest;
    uint64_t opened_ns; /* by the wall's clock, when options.date_ms was the date */
    uint64_t now_ns;    /* where serve_turn left the session */
    bool stands;
    bool connected;   /* session_connected, when serve_turn left it */
    uint32_t waiting; /* lines */
    struct line lines[SOCKETS_MAX + 1];
    struct told told;
    struct serve_deaf deaf;
    uint64_t deaf_looked_ns; /* by the wall's clock */
};

static inline struct world *served_world(const struct serve *serve)
{
    return session_variant(serve->session, 0)->world;
}

/* --- ports.c: which part is where, and what one finds there ------------------------------------
 */
bool ports_open(struct serve *serve, struct error *error);
void ports_follow(struct serve *serve);

/* --- lines.c: what apps say and hear -----------------------------------------------------------
 */
struct sockets_callbacks lines_callbacks(struct serve *serve);
void lines_hear(struct serve *serve, const struct external_app_output *output);
void lines_settle(struct serve *serve); /* ends those that waited long enough */
void lines_reset(struct serve *serve);  /* all: the session went elsewhere */
void lines_close(struct serve *serve);  /* all: nobody serves them any more */

/* --- half_open.c: connections that have not noticed a power cut --- */
void deaf_follow(struct serve *serve);

/* --- app_events.c
 * ------------------------------------------------------------------------------------
 */
void news_look(struct serve *serve);
void news_full(struct serve *serve); /* once: what apps say is not kept any more */
/* Another program listens there now. */
void news_port(struct serve *serve, const struct serve_port *port);

#endif
