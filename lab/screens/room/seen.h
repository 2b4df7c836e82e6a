/* What the screen of a room shows: its people at the left and at the right, between them the way of
 * the message. */
#ifndef LAB_SCREENS_ROOM_SEEN_H
#define LAB_SCREENS_ROOM_SEEN_H

#include "lab/app/rooms.h"
#include "lab/app/view/inside.h"

#define ROOM_LANES (ROOM_HOPS + 2)

/* A message goes from lane to lane. */
struct hop {
    int from, to;
    const char *words;
    bool broken; /* nothing comes through */
};

/* A bar for each part on the way, from the sender's server to the other one that is shown. */
struct room_way {
    const char *names[ROOM_LANES];
    int count;
    bool alone; /* there is one lane, and people on both sides of it */
    bool far;   /* the last lane is that other server */
    struct hop hops[ROOM_HOPS],
        last[2]; /* a row each; then both in one row, to the room's servers */
    int hop_count, last_count;
};

/* The people of one side: each in a row, and with those in one row that got it in time. */
struct people {
    struct table each, folded;
};

struct room_seen {
    struct stage *stage;
    const char *heading;
    struct room_way way;
    struct people left, right;
    struct answer got; /* how many got it, and why the others did not */
    struct phrase told;
    struct strip earlier;
};

void room_look(const struct model *model, struct room_seen *seen);

#endif
