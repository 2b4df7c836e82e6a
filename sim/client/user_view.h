/*
 * A read-only close-up of a client with long-lived connections. For op=location, it shows which
 * taxi position the first user's phone displays. For op=ws, it shows which members of the first
 * room have received the tracked message.
 */
#ifndef SIM_CLIENT_USER_VIEW_H
#define SIM_CLIENT_USER_VIEW_H

#include "sim/engine/world.h"

#define USER_VIEW_MOVES 64u
#define USER_VIEW_SEATS 64u

/* The first connection of an op=location client. The taxi's moves are numbered from 1. */
struct phone_snapshot {
    uint64_t moves;            /* moves that the taxi has made so far */
    uint64_t first_move;       /* the move in the first response; earlier moves do not count */
    uint64_t current_move;     /* the move that the phone shows now */
    uint64_t shown_moves_mask; /* Bit i is set if the phone showed move `current_move` - i. */
    uint64_t
        last_delay_ns;     /* delay of the last move shown, or 0 if only the first has been shown */
    uint64_t staleness_ns; /* age of the oldest move not yet received, or 0 if there is none */
    uint64_t next_poll_in_ns; /* time until the next poll, or 0 if none is scheduled */
    bool is_polling, is_push; /* polling or push; if neither, long polling */
    bool has_response;        /* It has received at least one response. */
    bool connected,
        is_waiting; /* `is_waiting` is set while it connects or awaits a poll's response. */
};

enum member_delivery : uint8_t { MEMBER_NOT_RECEIVED, MEMBER_IN_TRANSIT, MEMBER_RECEIVED };

/* The first room of an op=ws client, limited to USER_VIEW_SEATS members. */
struct chat_room_snapshot {
    uint32_t member_count, room_count;
    uint32_t servers[USER_VIEW_SEATS]; /* each member's current server, or 0 */
    uint32_t clients[USER_VIEW_SEATS]; /* The client component that each belongs to. */
    uint64_t sent_ns; /* when the tracked message was sent, or 0 if none has been */
    uint32_t sender;  /* the sender's index in the room, counted from 0 */
    enum member_delivery delivery[USER_VIEW_SEATS];
};

struct user_snapshot {
    uint32_t client;        /* the first client with long-lived connections, or 0 */
    uint32_t started_count; /* connections that have started to connect */
    bool is_location;       /* With op=location, `phone` is filled in instead of `room`. */
    struct phone_snapshot phone;
    struct chat_room_snapshot room;
};

void user_view_snapshot(const struct world *world, struct user_snapshot *snapshot);

#endif
