/*
 * A crowd from close by, for who looks at it: what its first phone shows of its taxi, and who of
 * its first room has the last message.  Nothing changes here.
 */
#ifndef SIM_CLIENT_USER_VIEW_H
#define SIM_CLIENT_USER_VIEW_H

#include "sim/engine/world.h"

#define USER_VIEW_MOVES 64u
#define USER_VIEW_SEATS 64u

/* The first connection of op=location.  Moves are numbered from 1. */
struct phone_sight {
    uint64_t moves;      /* of the taxi so far */
    uint64_t first;      /* the move that its first answer told of; the ones before do not count */
    uint64_t shows;      /* the move that it shows now */
    uint64_t shown;      /* bit i: it showed the move `shows` - i */
    uint64_t late_ns;    /* how late it showed the last one; 0: it has shown only its first */
    uint64_t behind_ns;  /* the age of the oldest move that it has not heard of; 0: there is none */
    uint64_t asks_in_ns; /* until its next poll; 0: none is due */
    bool polls, told;    /* neither: it polls long */
    bool answered;       /* once at least */
    bool connected, waits; /* waits: for the answer to a poll, or to connect */
};

enum seat_has { SEAT_NOTHING, SEAT_WAITS, SEAT_GOT };

/* The first room of op=ws, up to USER_VIEW_SEATS of its people. */
struct room_sight {
    uint32_t seats, rooms;
    uint32_t servers[USER_VIEW_SEATS]; /* where each is connected now; 0: nowhere */
    uint32_t clients[USER_VIEW_SEATS]; /* The client component that each belongs to. */
    uint64_t said_ns;                  /* of the message that is followed; 0: nobody has said one */
    uint32_t sender;                   /* a seat, from 0 */
    uint8_t has[USER_VIEW_SEATS];      /* enum seat_has */
};

struct crowd_sight {
    uint32_t client; /* the first one whose connections stay; 0: there is none */
    uint32_t came;   /* whose turn to connect has come */
    bool location;   /* op=location: it has phones, and no rooms */
    struct phone_sight phone;
    struct room_sight room;
};

void user_view_take(const struct world *world, struct crowd_sight *sight);

#endif
