/* The screens of a lesson around the live one: the same title, and a body that the screen fills. */
#ifndef LAB_SCREENS_LESSON_STEPS_PAGE_H
#define LAB_SCREENS_LESSON_STEPS_PAGE_H

#include "lab/screens/lesson/steps/prose.h"
#include "lab/app/view/form.h"

/* Of `form` only the title, the step and the clock count; without a title it is the open lesson's.
 * `body` gets what lies between the title and the answer line. */
void page_draw(struct stage *stage, struct form form,
               void (*body)(struct stage *stage, struct canvas *canvas), struct canvas *canvas);

/* A box of exactly the rows that the text takes in so many columns. */
struct box page_prose(const struct prose *prose, int columns, int rank);
/* A table of boxes without those that want no rows, which would leave a gap each. */
void page_boxes_draw(struct box *boxes, int count, struct canvas *canvas);

/* The stage's picture, and LOST, LATENCY, CAPACITY.  `what` points to a pointer to the stage. */
void page_picture_draw(struct canvas *canvas, const void *what);
void page_vitals_draw(struct canvas *canvas, const void *what);

/* A line that is being typed, and how it is understood. */
struct typing {
    const char *label, *understood; /* NULL: none */
    const struct field *field;
};
void typing_draw(struct canvas *canvas, const void *what);

#endif
