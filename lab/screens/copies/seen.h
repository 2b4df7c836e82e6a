/* What the screen of copies shows: of Sentinels and replicas, or of a cluster. */
#ifndef LAB_SCREENS_COPIES_SEEN_H
#define LAB_SCREENS_COPIES_SEEN_H

#include "lab/app/view/inside.h"

#define SEATS_MOST 256

/* A master of a cluster, as wide as its share of the slots. */
struct seat {
    uint32_t slots;
    enum fill fill;
};

struct copies_seen {
    struct stage *stage;
    struct seat seats[SEATS_MOST];
    unsigned seat_count; /* 0: there is no cluster */
    struct strip beliefs_head, stores_head;
    struct table beliefs; /* of each Sentinel over time, or of the nodes now */
    struct table stores;  /* how far each replica is, or what each master has */
    struct answer answered;
};

void copies_look(const struct model *model, struct copies_seen *seen);
/* Of copies_look; false: there is no cluster. */
bool copies_look_cluster(const struct model *model, struct copies_seen *seen);

#endif
