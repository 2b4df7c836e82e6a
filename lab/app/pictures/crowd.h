/* What the pictures of a crowd share: its client, its servers side by side, its number. */
#ifndef LAB_APP_PICTURES_CROWD_H
#define LAB_APP_PICTURES_CROWD_H

#include "lab/tui/widgets/crowd.h"
#include "lab/app/pictures/picture.h"

#define HALL_SERVERS 4

/* The servers that take WebSockets, and what stands in their middle. */
struct hall {
    const struct part *servers[HALL_SERVERS];
    int count;
    struct framed frames[HALL_SERVERS], middle; /* middle without a title: only wires[0] is there */
    struct wire wires[2];                       /* left and right of the middle */
};
/* Each with its name, and filled with x where it is dead.  False: there are none, or too many. */
bool hall_take(struct stage *stage, unsigned side, struct hall *hall);
void hall_draw(const struct hall *hall, struct canvas *canvas);

/* The client whose connections stay; NULL: none. */
const struct part *crowd_of(const struct stage *stage, unsigned side);
bool crowd_hides(const struct look *look, const struct part *part, const char *metric);
/* A frame that is red, with the reason, where the part does not run. */
struct tank crowd_tank(struct stage *stage, unsigned side, const struct part *part,
                       const char *title);
/* "8,192 wait": the number in place of the %s. */
const char *crowd_words(struct stage *stage, const char *en, const char *ko, int64_t number);

/* Where this metric answers the question: its number, and whose it is.  Else NULL. */
const struct part *crowd_count(struct stage *stage, unsigned side, const char *metric,
                               struct tally *tally);

#endif
