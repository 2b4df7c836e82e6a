/* The two lists on home: its rows, and the steps of the selected row. */
#ifndef LAB_MODES_HOME_LISTS_H
#define LAB_MODES_HOME_LISTS_H

#include "lab/course/path/path.h"

#define TOPICS_MAX_ROWS (PATH_TOPICS + 8)

/* A list holds the value of home.cursor that each of its rows selects. */
struct topics_list {
    uint32_t cursors[TOPICS_MAX_ROWS];
    int count, selected;
};

/* Lists the row of stages, the topics, "More lessons" and the other rows (other_rows.h). */
struct topics_list topics_list_rows(const struct model *model);
/* Lists the steps of the topic or the stage that the card shows. It is empty for other rows. */
struct topics_list topics_list_steps(const struct model *model);
/* Lists the levels and then the incidents, through which the arrow keys move as one list. */
struct topics_list topics_list_practice(const struct model *model);

/* Returns whether this is a group of lessons, all of which share the row "More lessons". */
bool topics_is_folded(const struct model *model, const struct path_topic *topic);

#endif
