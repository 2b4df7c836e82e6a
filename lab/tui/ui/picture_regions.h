/*
 * Records where the named regions of a picture were drawn. While a canvas has such a record, the
 * widgets of diagram.h add to it, so that a screen can point at a region without knowing the
 * picture's layout. Boxes then have no legend for their dots, unless `keeps_legends` is set.
 */
#ifndef LAB_TUI_UI_PICTURE_REGIONS_H
#define LAB_TUI_UI_PICTURE_REGIONS_H

#include "lab/tui/ui/diagram.h"

#define UI_MAX_REGIONS 40

struct ui_region {
    struct rect area; /* On the outermost canvas. */
    /* Its strings belong to the picture. A region that is not a box has only its two names. */
    struct ui_box box;
    bool is_box;
    unsigned group; /* The record's `group` when the region was drawn. */
};

struct ui_parts {
    struct ui_region list[UI_MAX_REGIONS]; /* Further regions are not recorded. */
    int count;
    unsigned group;
    bool keeps_legends;
    /* May change a box before it is laid out, and returns whether a narrow row must keep it. */
    bool (*edit)(void *user, struct ui_box *box);
    void *user;
};

/* These do nothing if the canvas has no record. */
bool ui_regions_edit_box(const struct canvas *canvas, struct ui_box *box);
void ui_regions_add_box(const struct canvas *canvas, struct rect area, const struct ui_box *box);
/* Names an area that is not a box, or gives a box another name.  Either name may be NULL. */
void ui_regions_add(const struct canvas *canvas, struct rect area, const char *name,
                    const char *component);
/* The fullest meter that is drawn inside a box becomes that box's meter in the record. */
void ui_regions_add_meter(const struct canvas *canvas, int row, int column,
                          const struct ui_meter *meter);

bool ui_box_has_name(const struct ui_box *box, const char *name);
bool ui_rect_contains(struct rect area, int row, int column);

#endif
