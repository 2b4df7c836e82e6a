/*
 * Interprets a typed line. The screen's prompt, --plain and `serve --plain` all use this, and only
 * display the result.
 */
#ifndef LAB_APP_ANSWER_H
#define LAB_APP_ANSWER_H

#include "lab/app/model/model.h"

enum line_action {
    LINE_ACTION_OTHER,    /* Not one of the lab's own keywords. */
    MEANS_LEAVE,          /* q, quit or exit: the caller closes what it shows. */
    MEANS_HOME,           /* The caller leaves the world for the list of lessons. */
    MEANS_HELP,           /* The caller lists the available commands. */
    LINE_ACTION_LANGUAGE, /* The language was switched. */
    MEANS_DONE,           /* model->answer or model->message may have output. */
    MEANS_REFUSED         /* model->message has the reason. */
};

struct app_answer {
    enum line_action meaning;
    /* The command that ran. For a digit, this is the command of that shortcut. */
    char command[LINE_BYTES];
};

/* Returns true if the next line continues a command, and must be passed on unchanged. */
bool app_is_command_incomplete(const struct model *model);
/* Recognizes the keywords that work at every prompt. Of these, it only carries out the language
 * switch. */
enum line_action app_match_keyword(struct model *model, const char *line);
/* Tries, in this order: those keywords, a digit (which acts like that key on the open screen),
 * `& COMMAND`, and any other command. The line must be trimmed, and the model must have a world. */
void app_answer(struct model *model, const char *line, struct app_answer *response);

#endif
