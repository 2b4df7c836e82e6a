/* The positions in a picture of bands, which its labels and its wires share. */
#ifndef LAB_MODES_BRIEF_BANDS_LAYOUT_H
#define LAB_MODES_BRIEF_BANDS_LAYOUT_H

#include "lab/modes/brief/bands.h"

enum bands_tier {
    TIER_USERS, /* They enter in the row of the headings, above the names of the hosts. */
    TIER_BALANCER,
    TIER_SERVER,
    TIER_BROKER,
    TIER_WORKER,
    TIER_STORE,
    TIER_POOLER,
    TIER_DATABASE,
    TIER_OTHER, /* These components carry no requests, so they have no wires. */
    TIERS,
    TIER_NONE = TIERS
};

/* Rows and columns count from the corner of the picture. */
struct bands_layout {
    struct bands_column {
        int start, width; /* The width is 0 if the system lacks the tier. */
        int trunk;        /* The column of the vertical wire that feeds the tier. */
        const struct part *first;
    } columns[TIERS];
    struct bands_cell {
        enum bands_tier tier;
        int row;  /* -1 if it is not drawn. */
        int rows; /* The height of a host's band. */
        int end;  /* The column after its label. */
    } cells[LOOK_PARTS];
    int rows;
    int lane; /* The row of the wires that pass a tier, or 0 if there are none. */
    int omitted_hosts;
    bool is_compact; /* The picture is too narrow for wires and whole words. */
};

/* Returns the next tier that the system has. */
static inline enum bands_tier bands_find_next_tier(const struct bands_layout *layout,
                                                   enum bands_tier tier)
{
    do
        tier++;
    while (tier < TIERS && !layout->columns[tier].first);
    return tier;
}

/* The labels must have been drawn, because the wires begin where they end. */
void bands_draw_wires(const struct frame_context *frame, struct canvas *canvas, struct rect area,
                      const struct bands_layout *layout);

#endif
