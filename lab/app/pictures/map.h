/* The default picture, which shows any system as columns of components from its clients on. */
#ifndef LAB_APP_PICTURES_MAP_H
#define LAB_APP_PICTURES_MAP_H

#include "lab/app/view/picture.h"
#include "lab/tui/ui/diagram.h"

/* The candidates of a `predict ... map` question.  Each gets a checkbox. */
struct map_marks {
    const char *const *names;
    unsigned count;
    uint64_t marked; /* one bit for each name */
    int cursor;      /* the index of the selected name, or -1 */
};

extern const struct picture picture_map;
/* `marks` may be NULL.  A click on a component is a SPOT_PART. */
void map_draw(struct stage *stage, unsigned side, struct canvas *canvas,
              const struct map_marks *marks);

/* --- for map.c, from map_nodes.c -------------------------------------------------------------- */

struct map_node {
    const struct part *part;
    int tier; /* the number of calls between a client and the component */
    struct ui_box box;
    bool candidate;
    int wire_row;
};

struct map_nodes {
    struct map_node items[LOOK_PARTS]; /* sorted by tier */
    int count, tiers;
};

void map_nodes_take(struct map_nodes *nodes, struct stage *stage, unsigned side,
                    const struct map_marks *marks);

#endif
