/* Declares the functions shared by the files that play a lesson in --plain. */
#ifndef LAB_MODES_LESSON_PLAIN_LINES_H
#define LAB_MODES_LESSON_PLAIN_LINES_H

#include "lab/app/plain/plain_say.h"
#include "lab/course/lesson/lesson.h"

/* --- Printing (print.c) ----------------------------------------------------------------------- */

void plain_prose(const struct model *model, const char *prose);
void plain_heading(const struct model *model, enum lesson_step step);
/* Prints a step's text for the current act. */
void plain_blocks(const struct model *model, enum lesson_step step);
/* Appends the routes that the lesson's picture lists, if it lists any. */
void plain_append_code(struct text *out, const struct model *model);
/* Prints what Guess shows above its question: the act's facts, or else the brief, and the code. */
void plain_print_facts(const struct model *model, bool has_shown_brief);
void plain_print_goals(const struct model *model);
/* Prints At work, starting with its recommended block. Users copy from this output, so it folds
 * nothing. */
void plain_print_work(const struct model *model);
void plain_news(const struct model *model);
void plain_question(const struct model *model); /* Prints the current question with its choices. */
void plain_verdict(const struct model *model, uint32_t index);
bool plain_is_hint(const char *line);

/* --- Commands (try.c) ------------------------------------------------------------------------- */

/* Puts the open lesson under the control of --plain, where commands may change it before the
 * guess. */
void plain_take_over(struct model *model);
/* The `panel` callback of struct screen. Lists the current step's commands, which the digits
 * run. */
unsigned plain_panel(const struct model *model, struct panel_row rows[PANEL_MAX]);
enum plain_way plain_try(struct model *model);

/* Plays the Fix step, which must already be entered. PLAIN_LINE means to continue to At work
 * (fix.c). */
enum plain_way plain_fix(struct model *model);
/* Handles an option's number or a key of Fix, and returns false for any other line. */
bool plain_fix_handle_line(struct model *model, const char *line);

/* The learner's own settings (values.c). plain_offer_values() offers them after an explanation.
 * plain_values() returns true if the line was such a command and has been handled. */
void plain_offer_values(struct model *model);
bool plain_values(struct model *model, const char *line);

/* Plays the open lesson from its current step until the learner leaves it. */
enum plain_way plain_lesson(struct model *model);

#endif
