/*
 * The one form of every screen that shows a world.  From top to bottom: title and clock, question,
 * picture, answer, LOST LATENCY CAPACITY, log and actions, and two rows for the answer line and the
 * keys.  A screen supplies its own boxes and words; what it leaves at 0 is the usual:
 *
 *     static struct stage stage;
 *     stage_take(&stage, model);
 *     form_draw(&stage, &(struct form){.title = "My shop", .answer = {answer_draw, &answer, {3, 6,
 * 1}}}, canvas);
 */
#ifndef LAB_APP_VIEW_FORM_H
#define LAB_APP_VIEW_FORM_H

#include "lab/tui/widgets/boxes.h"
#include "lab/app/view/picture.h"

/* A box that the screen draws itself, on a canvas of that size. */
struct form_box {
    void (*draw)(struct canvas *canvas, const void *what);
    const void *what;
    struct share rows;
};

struct form {
    const char *title; /* NULL: the world's own, with the name of its file */
    const char *step;  /* behind it, where there is room: "question 1 of 3" */
    const char *clock; /* NULL: the world's clock, its true speed and the last fault */
    const char *question;
    struct form_box asked;   /* draws the question itself; it gets the rows that `question` takes */
    struct form_box picture; /* no `draw`: the stage's picture; no `rows`: 5 and more */
    struct form_box answer;  /* no `draw`: there is none */
    const struct fact *facts;    /* FACTS_MOST of them; NULL: the world's vitals */
    struct form_box log;         /* no `draw`: what happened, the newest first */
    const struct pairs *actions; /* NULL: those of the chosen part, by digit */
    int spare_rows;              /* that log and actions leave to what is above them */
    bool bare;                   /* neither log nor actions */
    /* The screen leads by itself: no last command, and the branch and the line of time only while
     * the cursor is on it. */
    bool leads;
};

void form_draw(struct stage *stage, const struct form *form, struct canvas *canvas);

/* Of one world `draw` gets the whole canvas; of two cases each gets a half, below its name if
 * `named`.  Both halves are as wide, so that equal amounts look equal. */
void form_halves(struct stage *stage, struct canvas *canvas, bool named,
                 void (*draw)(struct stage *stage, unsigned side, struct canvas *canvas));

#endif
