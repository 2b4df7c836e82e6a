/* The labels and wires that the pictures of tiers and of their hosts share. */
#ifndef LAB_APP_PICTURES_EXPLORE_TIERS_H
#define LAB_APP_PICTURES_EXPLORE_TIERS_H

#include "lab/app/pictures/explore/tiers_state.h"
#include "lab/tui/ui/diagram.h"

/* Returns the component's job, or a shorter name that fits `columns`. */
const char *tiers_format_member_title(struct frame_context *frame, const struct tiers *tiers,
                                      const struct part *component, int columns);
/* Returns a styled word such as "serving", which may still be wider than `columns`. */
const char *tiers_format_member_status(struct frame_context *frame, const struct tiers *tiers,
                                       const struct tier *tier, int index, int columns);
enum ui_wire_state tier_get_inbound_wire_state(const struct tier *tier, int index);

/* Draws a wire without an arrowhead, because it ends at a junction. */
void tiers_draw_wire_to_junction(struct canvas *canvas, int row, int from, int to, bool flowing,
                                 unsigned beat);
/* Draws the vertical line that joins wires. Bit N of a side marks a wire on row `top` + N. */
void tiers_draw_junction(struct canvas *canvas, int column, int top, uint32_t left, uint32_t right);

#endif
