/* Turns the picture of an incident into a graph of boxes. See incident_picture.h. */
#include "lab/modes/on_call/console/incident_picture.h"

#include "lab/tui/ui/graph_boxes.h"

static const enum style known_tone_styles[] = {[INCIDENT_TONE_UNKNOWN] = STYLE_MUTED,
                                               [INCIDENT_TONE_NORMAL] = STYLE_TEXT,
                                               [INCIDENT_TONE_GOOD] = STYLE_GOOD,
                                               [INCIDENT_TONE_WARNING] = STYLE_WARN,
                                               [INCIDENT_TONE_BAD] = STYLE_BAD};

int incident_picture_draw(const struct incident_picture *picture, struct canvas *canvas,
                          struct rect area)
{
    static struct ui_graph graph; /* It is too large for the page's stack. */
    graph.count = 0;
    graph.min_gap = 3;
    graph.max_gap = 10;
    graph.is_prose = true;
    for (int i = 0; i < picture->box_count; i++) {
        const struct incident_box *known = &picture->boxes[i];
        struct ui_graph_box *box = ui_graph_add_box(&graph, known->title, known->column);
        box->callers = known->callers;
        for (int k = 0; k < INCIDENT_BOX_LINES && known->lines[k].text[0]; k++)
            ui_graph_add_line(box, known_tone_styles[known->lines[k].tone], known->lines[k].text);
    }

    const int rows = ui_graph_draw_columns(&graph, canvas, area);
    return rows ? rows : ui_graph_draw_list(&graph, canvas, area);
}
