/* Describes the open system to the live panel, for the sandbox and the screens around it. */
#ifndef LAB_APP_VIEW_LIVE_PANEL_H
#define LAB_APP_VIEW_LIVE_PANEL_H

#include "lab/app/numbers/fault_results.h"
#include "lab/app/panel/panel.h"
#include "lab/app/view/live.h"

#define LIVE_PANEL_CHARTS (STATUS_PROBES / 2)

/* The panel of the screen from which a run came. Its runs are not used. */
struct inherited_panel {
    struct panel in[LANGUAGES];
    char labels[LANGUAGES][LIVE_PANEL_CHARTS][PANEL_LABEL_BYTES];
    struct status_probes probes; /* The charts' metrics, followed by their limits. */
    const char *unit;            /* As in struct frame_context. */
    struct fix_times fixes;
};
/* Copies the panel, and keeps it until the system is closed. Call it before the clock moves. */
void live_panel_inherit(struct model *model, const struct inherited_panel *source);
/* Returns NULL unless the open system came with a panel. */
const struct inherited_panel *live_panel_get_inherited(const struct model *model);

/* Shows one case, on shared scales. A NULL `window` keeps the latest fault in view. */
void live_panel_make(struct panel *panel, struct frame_context *frame, unsigned side,
                     const struct panel_window *window);
/* The `read` function of its runs. */
struct panel_sample live_panel_read_sample(const struct panel_run *run,
                                           const struct panel_chart *chart, uint32_t index);
/* Draws the status fields for which the panel has no card. */
void live_panel_draw_status(const struct frame_context *frame, struct canvas *canvas,
                            struct rect line, const struct panel *panel);

/* These are for a screen that shows the status bar, and the panel only if it is very tall. */
int live_summary_rows(const struct canvas *canvas);
void live_summary_draw(struct frame_context *frame, struct canvas *canvas, struct rect area);

#endif
