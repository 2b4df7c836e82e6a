/*
 * Asks for a guess, and says whether it was right. Every question of the lab looks like this:
 *
 *     The facts, and then the question in bold.         question_box_draw()
 *     (a picture, which the caller draws)
 *     Your guess
 *     1 A choice, or else a field for a number
 *     Enter  Submit and watch                           button_row_draw()
 *
 * The screen that reveals the answer starts with the result line, from guess_result_append():
 *
 *     × Your guess: Only writes   ✓ Answer: Both writes and reads
 *     You may have assumed that reads never wait. In fact, ...
 */
#ifndef LAB_APP_VIEW_QUESTION_BOX_H
#define LAB_APP_VIEW_QUESTION_BOX_H

#include "lab/app/input/choice_list.h"
#include "lab/tui/ui/controls.h"

/* All texts may carry styles, and all but the question may be NULL. */
struct question_box {
    const char *facts, *question;
    const char *note; /* It follows the answer, such as a hint. */
    /* The picture gets its full height if there is room, and is cut only to keep the rest whole.
     * Both are 0 without a picture. */
    int compact_picture_rows, full_picture_rows;

    /* At most one of these is set. A list without a heading gets "Your guess". */
    const struct choice_list *choices;
    const struct ui_field *field;
    int extra_rows; /* These follow the answer, for the caller to fill. */
};

struct question_areas {
    struct rect picture, extra;
};

/* `body` is the area below the header. The box leaves the row of buttons free. */
struct question_areas question_box_draw(const struct model *model, struct canvas *canvas,
                                        struct rect body, const struct question_box *box);
/* Returns the least height of everything but the picture. */
int question_box_measure_text(const struct model *model, const struct canvas *canvas, int columns,
                              const struct question_box *box);
/* Returns the label of the main button: "Choose an answer" or "Submit and watch". */
const char *question_box_get_button_label(bool has_guess, enum language language);

enum guess_verdict {
    GUESS_PENDING, /* "Your guess: A" */
    GUESS_RIGHT,   /* "✓ You guessed right: A", and the answer if it is given, as for a number. */
    GUESS_WRONG,   /* "× Your guess: A   ✓ Answer: B", or "× Not the answer: A" without one. */
    GUESS_SKIPPED  /* "✓ Answer: B" */
};

struct guess_result {
    enum guess_verdict verdict;
    const char *guess, *answer;
    const char *feedback; /* It gets its own lines. May be NULL. */
};

/* Appends styled text for ui_paragraph(), without a newline at its end. */
void guess_result_append(struct text *to, const struct model *model,
                         const struct guess_result *result);

#endif
