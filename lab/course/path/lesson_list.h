/*
 * The tabs and the lesson list, which the home screen shares with the screen that plans a meeting.
 */
#ifndef LAB_COURSE_PATH_LESSON_LIST_H
#define LAB_COURSE_PATH_LESSON_LIST_H

#include "lab/app/model/actions.h"
#include "lab/app/model/model.h"
#include "lab/course/path/home.h"
#include "lab/tui/ui/text.h"

enum home_tab { TAB_LESSONS, TAB_DESIGN, TAB_ON_CALL, TAB_SANDBOX, TAB_STUDY_GROUP, HOME_TABS };

/* Draws rows 0 and 1. A click on a tab presses its key, which is Esc for "Topics". */
void home_header(const struct model *model, struct canvas *canvas, enum home_tab current);

/* Returns the page's body. On a wide screen, it is centered like the body of a lesson. */
struct rect home_body(const struct canvas *canvas);

/* The keys that switch between listing by topic and listing by chapter. */
extern const struct action lesson_list_keys[];

/* All strings may be styled. */
struct lesson_list {
    /* A value of home.cursor. No row is selected if the value is not in the list. */
    uint32_t selected;
    /* One cell before each title. NULL shows a grey circle. */
    const char *marks[HOME_LESSONS];
    /* Explains the mark at the right end of the row, on screens under 120 columns. May be NULL. */
    const char *notes[HOME_LESSONS];
    /* The one-line teaser for each lesson. NULL selects the lesson's own. */
    const char *teasers[HOME_LESSONS];
    /* Explains the marks in the last row, on screens of 120 columns or more. May be NULL. */
    const char *legend;
    const char *meeting; /* The teaser for the HOME_MEETING row above the lessons. May be NULL. */
};

/* Draws the lessons within the columns of home_body, from row `top` up to row `end`. The last
 * row shows how many lessons are hidden. Each row's click target carries its distance from the
 * selected row. */
void lesson_list_draw(const struct model *model, struct canvas *canvas, int top, int end,
                      const struct lesson_list *list);

#endif
