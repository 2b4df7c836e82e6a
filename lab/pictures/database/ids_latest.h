/* Draws `view: ids` for a route that inserts into several databases. */
#ifndef LAB_PICTURES_DATABASE_IDS_LATEST_H
#define LAB_PICTURES_DATABASE_IDS_LATEST_H

#include "lab/app/view/frame_context.h"
#include "lab/session/snapshot/generated_ids.h"
#include "lab/tui/canvas/canvas.h"

/* How both forms of the view show a class of IDs. The plot has `mark`, and the list has
 * `prefix`, because a circle before a number reads as a zero. */
struct id_style {
    enum style style;
    const char *mark, *prefix, *callout_name;
};
extern const struct id_style id_styles[ID_CLASSES];

/* A Snowflake ID is split into its fields: "11501-1-0". */
const char *format_generated_id(struct frame_context *frame, const struct look_ids *ids,
                                int64_t key);

/* The caller's legend takes the first row up to the column `legend_end`. */
void draw_latest_generated_ids(struct frame_context *frame, unsigned side, struct canvas *canvas,
                               int legend_end);

#endif
