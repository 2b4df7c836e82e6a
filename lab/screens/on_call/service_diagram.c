/* Draws the service's architecture as boxes, or as lines of names where rows are scarce. */
#include "lab/screens/on_call/draw.h"

#include <string.h>

#include "lab/course/incident/play/service_map.h"

enum { SERVICE_BOX_ROWS = 3, SERVICE_WIRE_COLUMNS = 3, SERVICE_CHAIN_GAP = 4 };

static const char *service_box_title(const struct service_box *box, enum language language)
{
    return box->is_replica ? tr(language, "replica", "레플리카") : NULL;
}

static int service_box_columns(const struct service_box *box, enum language language)
{
    return ui_max(ui_width(box->names), ui_width(service_box_title(box, language)) + 2) + 4;
}

static bool service_box_is_repeated(const struct service_map *map, uint32_t index)
{
    for (uint32_t i = 0; i < index; i++)
        if (strcmp(map->boxes[i].names, map->boxes[index].names) == 0)
            return true;
    return false;
}

/* Draws the chains that fit side by side, and returns the number of their boxes. A second box for
 * the same component would look like a second component. */
static uint32_t service_boxes_draw(const struct service_map *map, struct canvas *canvas,
                                   struct rect area, enum language language)
{
    uint32_t count = 0;
    int width = -SERVICE_WIRE_COLUMNS, column = area.column;
    for (uint32_t i = 0; i < map->box_count && !service_box_is_repeated(map, i); i++) {
        width += SERVICE_WIRE_COLUMNS + service_box_columns(&map->boxes[i], language);
        if (width <= area.columns &&
            (i + 1 == map->box_count || map->boxes[i + 1].link == SERVICE_LINK_NONE))
            count = i + 1;
    }
    for (const struct service_box *box = map->boxes; box < map->boxes + count; box++) {
        struct rect frame = {area.row, column, SERVICE_BOX_ROWS,
                             service_box_columns(box, language)};
        if (box->link != SERVICE_LINK_NONE)
            ui_text(canvas, area.row + 1, column - SERVICE_WIRE_COLUMNS, 0, STYLE_MUTED,
                    box->link == SERVICE_LINK_FORWARD ? "──▶" : "◀──");
        ui_frame(canvas, frame, 1, &(struct ui_frame){.title = service_box_title(box, language)});
        ui_center(canvas, area.row + 1, column, frame.columns, STYLE_CODE, box->names);
        column += frame.columns + SERVICE_WIRE_COLUMNS;
    }
    return count;
}

int service_diagram_draw(const struct model *model, struct canvas *canvas, struct rect area)
{
    static const char *const links[] = {"", " ─▶ ", " ◀─ "};
    const struct service_map *map = oncall_service_map(on_call_of(model)->oncall);
    uint32_t i =
        area.rows > SERVICE_BOX_ROWS ? service_boxes_draw(map, canvas, area, model->language) : 0;
    int rows = i ? SERVICE_BOX_ROWS : 0, used = area.columns;
    while (i < map->box_count) {
        char chain[LINE_BYTES] = "";
        struct text text = TEXT(chain);
        do {
            const struct service_box *box = &map->boxes[i++];
            text_printf(&text, "%s" UI_CODE("%s"), links[box->link], box->names);
            if (box->is_replica)
                text_printf(&text, " (%s)", service_box_title(box, model->language));
        } while (i < map->box_count && map->boxes[i].link != SERVICE_LINK_NONE);
        if (used + ui_width(chain) <= area.columns) {
            ui_text(canvas, area.row + rows - 1, area.column + used, 0, STYLE_MUTED, chain);
        } else if (rows + ui_paragraph_rows(area.columns, chain) <= area.rows) {
            rows += ui_paragraph(
                canvas, (struct rect){area.row + rows, area.column, area.rows - rows, area.columns},
                0, STYLE_MUTED, chain);
            used = 0;
        }
        used += ui_width(chain) + SERVICE_CHAIN_GAP;
    }
    return rows;
}
