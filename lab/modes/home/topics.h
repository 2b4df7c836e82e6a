/* The list of topics on the home screen, and the steps of the selected topic. */
#ifndef LAB_MODES_HOME_TOPICS_H
#define LAB_MODES_HOME_TOPICS_H

#include "lab/course/path/path.h"
#include "lab/tui/ui/text.h"

#define TOPICS_MAX_ROWS (PATH_TOPICS + 2)

/* A SPOT_ITEM is one of these plus a value of home.cursor. A phone's page buttons only select. */
enum { TOPICS_STEP_ITEM = 0, TOPICS_TOPIC_ITEM = 10000, TOPICS_PAGE_ITEM = 20000 };

/* A list holds the value of home.cursor that each of its rows selects. */
struct topics_list {
    uint32_t cursors[TOPICS_MAX_ROWS];
    int count, selected;
};

/* Lists an unfinished meeting, the topics, and the row for all questions. */
struct topics_list topics_list_rows(const struct model *model);
/* The list is empty if no topic is selected. */
struct topics_list topics_list_steps(const struct model *model);

void topics_draw(const struct model *model, struct canvas *canvas, struct rect area);
/* A phone shows the steps of the selected topic as a screen of their own. */
void topics_draw_phone_steps(const struct model *model, struct canvas *canvas);

#endif
