/* What the screen of a ladder shows. */
#ifndef LAB_SCREENS_LADDER_SEEN_H
#define LAB_SCREENS_LADDER_SEEN_H

#include "lab/app/ladders.h"
#include "lab/app/view/inside.h"

/* What stands between the two bars in one row. */
struct rung {
    struct phrase words;
    bool packet;         /* else only the words, at the left bar */
    bool right, lost;    /* where it goes; it ends in an x */
    int thousandths;     /* of its way */
    const char *again;   /* beside a lost one: when it was sent again */
    struct phrase other; /* of the names of both ends: that at the right; there are no bars */
};
void rung_draw(struct canvas *canvas, const void *what);

struct ladder_shown {
    struct strip head, waits;
    struct table rows;
    struct answer took; /* how long the answer took, and the totals */
};

struct ladder_seen {
    struct stage *stage;
    struct ladder_shown sides[LADDER_SIDES];
    unsigned count;
    struct strip closing;
    struct phrase packet; /* what is in the chosen one */
    const char *hint;     /* how the times are meant; NULL: none */
};

void ladder_look(const struct model *model, struct ladder_seen *seen);

#endif
