/* Keeps every name visible above a guess bar when a group's guesses are equal or nearly so. */
#ifndef LAB_MODES_LESSON_STEPS_CLOSE_GUESSES_H
#define LAB_MODES_LESSON_STEPS_CLOSE_GUESSES_H

#include "lab/tui/ui/chart.h"

/* Merges violet markers that would touch into one, such as "A, B 40,000". `markers` are the bar's,
 * and each label is its short label, a space and a value. New labels last until the next call. */
void merge_close_guesses(struct ui_guess_bar *bar, struct ui_marker *markers);

#endif
