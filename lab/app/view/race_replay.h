/*
 * The race view, which replays two racing requests side by side on a timeline, with the shared
 * state between them.
 */
#ifndef LAB_APP_VIEW_RACE_REPLAY_H
#define LAB_APP_VIEW_RACE_REPLAY_H

#include "lab/app/view/frame_context.h"
#include "lab/session/race_replay/race_replay.h"
#include "lab/tui/ui/controls.h"

struct collision_view {
    struct race_view_pair {
        uint32_t variant;
        struct anomaly anomaly;
    } pairs[ANOMALY_PAIRS_MAX];
    uint32_t count, index;
    bool loaded; /* `replay` is the replay of the selected pair, in `language`. */
    enum language language;
    struct race_replay replay;
};

/* Lists the request pairs of the variants in `mask`, alternating between variants and anomaly
 * kinds. A kind comes first if `topic` names its metric. */
void collision_view_open(struct collision_view *view, struct session *session, unsigned mask,
                         const char *topic);
void collision_view_step(struct collision_view *view, int direction);
/* Returns the replay of the selected pair, which is computed once and cached. The view must have
 * at least one pair. `label` is a frame context's label callback, or NULL. */
typedef const char *race_label_callback(const struct model *model, const char *name);
const struct race_replay *collision_view_read(struct collision_view *view,
                                              const struct model *model,
                                              race_label_callback *label);

/* Returns the height of the drawing, which omits minor steps to stay within `max_rows`. */
int race_view_rows(const struct race_replay *replay, int columns, int max_rows);
void race_view_draw(struct frame_context *frame, struct canvas *canvas, struct rect area,
                    const struct race_replay *replay);

/* --- Shared with race_replay_summary.c ----------------------------------------------------------
 */

/* Shortens a step that is too wide by dropping its variable and then its options. */
const char *race_view_fit_code(struct race_replay_row *row, int columns);
/* Draws the shared value in the middle of `area`, with an arrow to or from the row's request. */
void race_view_draw_arrow(struct canvas *canvas, struct rect area,
                          const struct race_replay_row *row, bool red);
/* Returns the fault's description without the process name if the fault hit only this side's
 * process, and NULL otherwise. Such a fault is drawn in that side's box, because a rule across
 * both boxes would suggest that it hit both. */
const char *race_view_own_fault(const struct race_replay *replay, const struct race_replay_row *row,
                                int side);

#endif
