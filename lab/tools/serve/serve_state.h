/* Declares the state and functions that the files of lab/tools/serve share. */
#ifndef LAB_TOOLS_SERVE_SERVE_STATE_H
#define LAB_TOOLS_SERVE_SERVE_STATE_H

#include "lab/tools/serve/pace.h"
#include "lab/tools/serve/serve.h"
#include "lab/tools/serve/resp_parser.h"

/* One connection of the app. Connections are indexed by socket number. */
struct app_connection {
    struct resp_parser parser;
    /* Request bytes sent since the connection last had no unanswered requests. */
    uint64_t unanswered_bytes;
    uint64_t ended_ns;     /* When the app closed its sending side (plus 1), or 0 if it has not. */
    uint64_t half_open_ns; /* Wall-clock time at which the connection was found half-open, or 0. */
    uint64_t timer_ns;     /* Wall-clock time at which the app's keepalive timer expires. */
    uint32_t segments;     /* TCP segments received from the app by the end of the grace period. */
    uint8_t keepalive;     /* An enum peer_keepalive, valid if `has_keepalive_state` is set. */
    bool has_segments, has_keepalive_state, probed;
    bool open;               /* The connection is open in the simulation. */
    bool has_protocol_error; /* After the outstanding responses, send parser.error and close the
                                connection. */
    bool awaits_drain;       /* There is work to do once all requests have been answered. */
};

/* What has already been reported about the app. */
struct reported {
    uint64_t checked_ns;
    uint64_t connected_ns; /* When the app was last seen connected, or 0 if never. */
    uint64_t resets;
    uint64_t
        wait_start_ns; /* Start of the reported wait for a response, or 0 if none was reported. */
    uint64_t lost;     /* Number of lost writes. */
    uint64_t lost_ns;  /* Writes lost after this time have not been reported yet. */
    uint64_t keys_checked_ns; /* When the app's keys were last checked. */
    bool slow, full;
    char notes[SERVE_NOTES][SERVE_NOTE_BYTES];
    struct serve_half_open half_open;
    uint64_t timer_ns; /* When the keepalive timer in `half_open` expires. */
    char program[48];
};

struct serve {
    struct session *session;
    struct serve_options options;
    struct sockets *sockets;
    struct pace pace;
    struct serve_port ports[PORTS_MAX];
    /* Another program took the port while it was refusing connections. */
    bool port_taken[PORTS_MAX];
    uint32_t port_count;
    /* The world's component count at the last search for components to serve. */
    uint32_t component_count;
    uint32_t app;
    uint64_t opened_ns; /* The wall-clock time that corresponds to options.date_ms. */
    uint64_t now_ns;    /* Simulated time at the end of the last serve_turn. */
    bool paused;
    bool connected;   /* session_connected at the end of the last serve_turn. */
    uint32_t waiting; /* Number of connections that have `awaits_drain` set. */
    struct app_connection connections[SOCKETS_MAX + 1];
    struct reported reported;
    struct serve_half_open half_open;
    uint64_t half_open_checked_ns; /* Wall-clock time of the last half-open check. */
};

static inline struct world *served_world(const struct serve *serve)
{
    return session_variant(serve->session, 0)->world;
}

/* --- ports.c: port assignment and port states ------------------------------------------------- */
bool ports_open(struct serve *serve, struct error *error);
void ports_update(struct serve *serve);

/* --- app_connections.c: data to and from the app ---------------------------------------------- */
struct sockets_callbacks app_connections_callbacks(struct serve *serve);
void app_connections_deliver(struct serve *serve, const struct external_app_output *output);
/* Resumes or closes the connections whose requests were answered or have timed out. */
void app_connections_poll(struct serve *serve);
void app_connections_reset(
    struct serve *serve); /* Resets all connections, after the session was rewound. */
void app_connections_close(
    struct serve *serve); /* Closes all connections, because serving has ended. */

/* --- half_open.c: connections left half-open by a power cut ----------------------------------- */
void half_open_update(struct serve *serve);

/* --- app_events.c: events reported to the user ------------------------------------------------ */
void app_events_check(struct serve *serve);
void app_events_report_input_full(
    struct serve *serve); /* Reports, once, that the log of the app's input is full. */
/* Reports that another program has taken the port. */
void app_events_report_port_taken(struct serve *serve, const struct serve_port *port);

#endif
