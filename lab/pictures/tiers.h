/* The labels and wires that the pictures of tiers and of their hosts share. */
#ifndef LAB_PICTURES_TIERS_H
#define LAB_PICTURES_TIERS_H

#include "lab/pictures/tiers_state.h"
#include "lab/tui/ui/graph.h"

/* Returns the component's job, or a shorter name that fits `columns`. */
const char *tiers_format_member_title(struct frame_context *frame, const struct tiers *tiers,
                                      const struct part *component, int columns);
/* Returns a styled word such as "serving", which may still be wider than `columns`. */
const char *tiers_format_member_status(struct frame_context *frame, const struct tiers *tiers,
                                       const struct tier *tier, int index, int columns);
enum ui_wire_state tier_get_inbound_wire_state(const struct tier *tier, int index);

/* Writes an edge from each of the tier's callers to each member, and returns their number. */
int tier_list_edges(const struct tier *tier, struct ui_graph_edge *edges);

#endif
