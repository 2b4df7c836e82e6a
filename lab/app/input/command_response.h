/*
 * The one answer to a typed line.  The prompt of the screen, --plain and `serve --plain` only show
 * it.
 */
#ifndef LAB_APP_ANSWER_H
#define LAB_APP_ANSWER_H

#include "lab/app/model/model.h"

enum meaning {
    MEANS_OTHER,    /* no word of the lab itself */
    MEANS_LEAVE,    /* q, quit, exit: the caller leaves what it shows */
    MEANS_HOME,     /* the caller leaves the world for the list of lessons */
    MEANS_HELP,     /* the caller lists what can be done */
    MEANS_LANGUAGE, /* it was changed */
    MEANS_DONE,     /* model->answer or model->message may say more */
    MEANS_REFUSED   /* model->message says why */
};

struct app_answer {
    enum meaning meaning;
    char command[LINE_BYTES]; /* that was done: of a digit, the line that it stands for */
};

/* The words that mean the same at every question.  Only the language is changed here. */
enum meaning app_answer_word(struct model *model, const char *line);
/* Asks in this order: these words; a digit, as the key does on the open screen; `& COMMAND`; any
 * command.  The line has no blanks at its ends, and the model has a world. */
void app_answer(struct model *model, const char *line, struct app_answer *answer);

#endif
