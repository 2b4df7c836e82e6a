/* What the pictures of queues, balancers and monitors share: parts in a row, with wires between. */
#ifndef LAB_APP_PICTURES_LINEUP_H
#define LAB_APP_PICTURES_LINEUP_H

#include "lab/tui/widgets/boxes.h"
#include "lab/tui/widgets/crowd.h"
#include "lab/tui/widgets/lanes.h"
#include "lab/app/pictures/picture.h"

#define LINEUP_MOST 4

struct lineup_link {
    struct wire wire; /* that leads to it; the first has none */
    struct framed frame;
    struct share columns;
    int rank; /* as of a box: it is left out with its wire where room is short */
};
struct lineup {
    const struct lineup_link *links;
    int count;
};
void lineup_draw(struct canvas *canvas, const void *what);

/* A struct framed whose last lines give way, so that its widget keeps a row. */
void lineup_frame_draw(struct canvas *canvas, const void *what);

/* The first part of a kind; NULL: there is none. */
const struct part *lineup_part(const struct look *look, enum kind_id kind);
/* A frame with the part's name; while it is dead it is red, says so, and is full of x. */
struct tank lineup_tank(struct stage *stage, unsigned side, const struct part *part);
static inline bool lineup_is_dead(const struct tank *tank)
{
    return tank->frame == STYLE_GONE;
}
/* A row of its kind's figures over time, as it is now: of a counter the last second. */
int64_t lineup_rate(const struct look *look, const struct part *part, const char *metric);
bool lineup_hides(const struct look *look, const struct part *part, const char *metric);
/* The queue's process runs, and hands nothing out yet. */
bool lineup_starts(const struct stage *stage, unsigned side, const struct part *queue);
/* A worker does messages now; also while a guess hides how many. */
bool lineup_works(const struct stage *stage, unsigned side, const struct part *worker);
/* "4,100 wait": a number in words of the picture's own, in which it stands as %s. */
struct phrase lineup_says(struct stage *stage, enum style style, const char *en, const char *ko,
                          int64_t number);
/* "oldest waits 20 s" of what waits for a worker; no words while that is less than a second. */
struct phrase lineup_oldest(struct stage *stage, int64_t age_ns);

#endif
