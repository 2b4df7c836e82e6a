/* The state of a client's long-lived connections (crowd.h). */
#ifndef SIM_CLIENT_LONG_LIVED_STATE_H
#define SIM_CLIENT_LONG_LIVED_STATE_H

#include "sim/client/rate_window.h"
#include "sim/engine/histogram.h"
#include "sim/engine/row_list.h"

/* Of the first room and the first phone, for user_view.h. */
struct followed {
    uint64_t number, said_ns, got; /* a message; a bit for each seat that has it */
    uint32_t sender, to_bus;
    uint64_t shown, late_ns;
};

/* Connections that stay (crowd.h): op=ws and op=location. */
struct crowd {
    ref members; /* struct member[limit] */
    uint32_t limit;
    uint32_t begun; /* 1 to this have had their turn to connect */
    struct row_list connecting;
    uint32_t trying, gave_up; /* member_set_state() counts these. */
    uint64_t connected_max, disconnects;
    uint64_t send_rate;                  /* that their next messages were reckoned at */
    uint64_t messages;                   /* sent so far */
    uint64_t numbered;                   /* messages of all that share its rooms */
    struct histogram connect_times;      /* from the beginning of an attempt to the 101 */
    struct rate_window opened, expected; /* connections; deliveries that its messages are to make */
    struct followed followed;

    /* recovery.c */
    struct vector recoveries; /* By member. */
    uint64_t resends;

    /* location.c */
    ref views;                /* struct view[limit] */
    uint64_t requests, bytes; /* of HTTP and of frames, without the handshake of a WebSocket */
    uint64_t moves, polls;    /* where their phases begin */
    uint64_t updates_before;  /* moves of views that are no more */
    uint64_t updates_seen, updates_missed;
    uint64_t lag_sum_us, lag_count; /* These cover skipped moves, too. */
    uint64_t update_ns;             /* that its views were reckoned with */
    uint32_t is_location;
    uint32_t mode; /* enum client_mode: how its connections were made */
};

#endif
