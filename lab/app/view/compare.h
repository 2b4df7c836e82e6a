/*
 * Twins that were made by hand or by a world's file: the number of each beside that of the other,
 * and below it in the same size the price.
 */
#ifndef LAB_APP_VIEW_COMPARE_H
#define LAB_APP_VIEW_COMPARE_H

#include "lab/app/view/form.h"

/* Takes both twins onto the stage, and fills the form's question, picture and answer. */
void compare_form(struct stage *stage, struct form *form, const struct canvas *canvas);
/* "A  appendonly no"; with the name of its variant, where that says more than its letter. */
const char *compare_case(struct stage *stage, unsigned side);
/* "B alone", for the title; NULL: there are no twins, or both are shown. */
const char *compare_alone(struct stage *stage);

#endif
