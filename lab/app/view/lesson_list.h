/* The parts that home shares with the screen that plans a meeting: its tabs and its lessons. */
#ifndef LAB_APP_VIEW_LESSON_LIST_H
#define LAB_APP_VIEW_LESSON_LIST_H

#include "lab/app/model/actions.h"
#include "lab/app/model/model.h"
#include "lab/app/open/home.h"
#include "lab/tui/ui/text.h"

enum home_tab { TAB_LESSONS, TAB_SANDBOX, TAB_ON_CALL, TAB_DESIGN, TAB_STUDY_GROUP, HOME_TABS };

/* Draws rows 0 and 1. A click on a tab presses its key, which is Esc for "Lessons". */
void home_header(const struct model *model, struct canvas *canvas, enum home_tab current);

/* Returns the page's body, which is centered on a wide screen as that of a lesson is. */
struct rect home_body(const struct canvas *canvas);

/* They switch between the list by topic and the list by chapter. */
extern const struct action lesson_list_keys[];

/* All strings may be styled. */
struct lesson_list {
    uint32_t selected; /* A value of home.cursor. One that is not in the list selects no row. */
    /* One cell before each title. NULL shows a grey circle. */
    const char *marks[HOME_LESSONS];
    /* Explains the mark at the right of the row, under 120 columns. May be NULL. */
    const char *notes[HOME_LESSONS];
    const char *hooks[HOME_LESSONS]; /* NULL shows the lesson's own hook. */
    const char *legend;   /* Explains the marks in the last row, from 120 columns. May be NULL. */
    const char *meeting;  /* The hook of a row above the lessons, HOME_MEETING. May be NULL. */
    bool has_experiments; /* The built-in experiments are listed above the lessons. */
};

/* Draws the lessons in the columns of home_body, from row `top` to before row `end`. The
 * last row counts the hidden lessons. A row's spot is its distance from the selected one. */
void lesson_list_draw(const struct model *model, struct canvas *canvas, int top, int end,
                      const struct lesson_list *list);

#endif
