/*
 * What the pictures of packets read from the wire: the newest exchange, how long its two ends have
 * been quiet, and a request that passes the end of its connection on the way.
 */
#ifndef LAB_APP_PICTURES_PACKETS_H
#define LAB_APP_PICTURES_PACKETS_H

#include "lab/app/ladders.h"
#include "lab/app/view/stage.h"

/* What was heard of a side; NULL: nothing yet. */
const struct ladder_side *packets_heard(const struct stage *stage, unsigned side);
/* Thousandths of its way that a packet has gone by now. */
int packets_way(const struct ladder_segment *segment, uint64_t now_ns);

/* The last request of the newest connection, and what came of it.  NULL: not yet. */
struct talk {
    const struct ladder_segment *request, *answer;
    const struct ladder_segment *closing; /* a FIN that was under way at the same time */
};
struct talk packets_talk(const struct ladder_side *heard);

/* Two packets that pass each other, time running down. */
struct passing {
    const struct talk *talk;
    uint64_t now_ns;
    const char *crossed, *time; /* words below and above the two ways */
};
void passing_draw(struct canvas *canvas, const void *what);

#endif
