/* A world of its own that runs at one load, for the picture: the open world stays as it is. */
#ifndef LAB_SCREENS_LIMIT_PREVIEW_WORLD_H
#define LAB_SCREENS_LIMIT_PREVIEW_WORLD_H

#include "lab/search/limit/limit.h"
#include "lab/session/snapshot/look.h"

struct preview_world {
    struct session *session; /* NULL: none runs */
    uint64_t load;
    uint64_t goal_ns, end_ns; /* it hurries until all are connected; then it follows the wall */
    uint64_t since_ns;        /* of the wall's time, since the last beat */
    unsigned beat;
    struct look look;
    bool ready; /* `look` has figures. */
};

/* Nothing changes if it already has this load, and a load of 0 closes it.  `fix` may be NULL. */
void preview_world_open(struct preview_world *specimen, const struct limit_search *search,
                        uint64_t load, const struct limit_changes *fix);
void preview_world_close(struct preview_world *specimen);
bool preview_world_runs(const struct preview_world *specimen);
bool preview_world_time(struct preview_world *specimen,
                        uint64_t elapsed_ns);            /* true: the picture is another one */
bool preview_world_work(struct preview_world *specimen); /* one slice; false: nothing was due */

#endif
