/* Runs a separate world at a fixed load for the picture, so that the open world is not changed. */
#ifndef LAB_TOOLS_LIMIT_SCREEN_PREVIEW_WORLD_H
#define LAB_TOOLS_LIMIT_SCREEN_PREVIEW_WORLD_H

#include "lab/session/snapshot/look.h"
#include "lab/tools/limit/limit.h"

struct preview_world {
    struct session *session; /* NULL if no world is running. */
    uint64_t load;
    /* The time to advance to, and the time to stop. The world fast-forwards until all clients
     * are connected, and then follows the wall clock. */
    uint64_t target_ns, end_ns;
    uint64_t since_beat_ns; /* Wall-clock time since the last animation beat. */
    unsigned beat;
    struct look snapshot;
    bool ready; /* `snapshot` is valid. */
};

/* Does nothing if the world already has this load. A load of 0 closes the world. `fix` may be
 * NULL. */
void preview_world_open(struct preview_world *preview, const struct limit_search *search,
                        uint64_t load, const struct limit_changes *fix);
void preview_world_close(struct preview_world *preview);
bool preview_world_is_running(const struct preview_world *preview);
bool preview_world_tick(struct preview_world *preview,
                        uint64_t elapsed_ns); /* Returns true if the picture needs a redraw. */
/* Runs one time slice. Returns false if no work was due. */
bool preview_world_work(struct preview_world *preview);

#endif
