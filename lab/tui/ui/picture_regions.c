/* Records where the named regions of a picture were drawn. */
#include "lab/tui/ui/picture_regions.h"

#include <string.h>

bool ui_regions_edit_box(const struct canvas *canvas, struct ui_box *box)
{
    if (!canvas->parts)
        return false;
    if (!canvas->parts->keeps_legends)
        box->dots.unit = NULL;
    return canvas->parts->edit && canvas->parts->edit(canvas->parts->user, box);
}

static void add_region(const struct canvas *canvas, struct rect area, const struct ui_box *box,
                       bool is_box)
{
    struct ui_parts *regions = canvas->parts;
    if (!regions || regions->count == UI_MAX_REGIONS || area.rows < 1 || area.columns < 1)
        return;
    area.row += canvas->origin_row;
    area.column += canvas->origin_column;
    regions->list[regions->count++] = (struct ui_region){area, *box, is_box, regions->group};
}

void ui_regions_add_box(const struct canvas *canvas, struct rect area, const struct ui_box *box)
{
    if (box->name || box->component)
        add_region(canvas, area, box, true);
}

void ui_regions_add(const struct canvas *canvas, struct rect area, const char *name,
                    const char *component)
{
    add_region(canvas, area, &(struct ui_box){.name = name, .component = component}, false);
}

static double meter_fraction(const struct ui_meter *meter)
{
    return meter->total > 0 ? (double)meter->used / (double)meter->total : -1;
}

void ui_regions_add_meter(const struct canvas *canvas, int row, int column,
                          const struct ui_meter *meter)
{
    for (int i = 0; canvas->parts && i < canvas->parts->count; i++) {
        struct ui_region *region = &canvas->parts->list[i];
        if (region->is_box && meter_fraction(meter) > meter_fraction(&region->box.meter) &&
            ui_rect_contains(region->area, row + canvas->origin_row,
                             column + canvas->origin_column))
            region->box.meter = *meter;
    }
}

bool ui_box_has_name(const struct ui_box *box, const char *name)
{
    return (box->name && strcmp(box->name, name) == 0) ||
           (box->component && strcmp(box->component, name) == 0);
}

bool ui_rect_contains(struct rect area, int row, int column)
{
    return row >= area.row && row < area.row + area.rows && column >= area.column &&
           column < area.column + area.columns;
}
