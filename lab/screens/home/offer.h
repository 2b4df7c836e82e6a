/* The boxes of home.  Each gets a `struct stage *const *`, whose figures are those of the orders.
 */
#ifndef LAB_SCREENS_HOME_OFFER_H
#define LAB_SCREENS_HOME_OFFER_H

#include "lab/app/view/stage.h"

void offer_draw(struct canvas *canvas, const void *what);   /* the running Redis and its plug */
void lessons_draw(struct canvas *canvas, const void *what); /* the other questions */
void due_draw(struct canvas *canvas, const void *what);     /* what is due, what else there is */
/* What is due leaves a row of the smallest screen to the lessons. */
bool due_spares_a_row(struct stage *stage);

#endif
