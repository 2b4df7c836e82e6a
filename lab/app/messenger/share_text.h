/* What the lab hands over to a chat: a link, or a line with the user's name. */
#ifndef LAB_APP_FOR_CHAT_H
#define LAB_APP_FOR_CHAT_H

#include "lab/app/model/model.h"
#include "lab/session/share/result_line.h"

#define SHARE_TEXT_SCREEN "line" /* the name of a screen that shows such a line by itself */

/* Shows and copies the link of an address without its `#`; with no page, the command for it. */
void share_text_link(struct model *model, const char *words, const char *address);
/* Appends that link or command, and returns true if it is a URL. */
bool share_text_append_link(struct text *to, const char *address);
void share_text_line(struct model *model, const char *words, const char *line); /* the same */
void share_text_markdown(struct model *model, const char *table); /* Shows and copies a table. */
/* Shows the notes, and copies the settings among them unless there are none. */
void share_text_settings(struct model *model, const char *settings, const char *notes);
const char *share_text_copied(const struct model *model); /* what is said after host_copy */
/* Text to be copied is on the screen: the terminal keeps the mouse. */
bool share_text_is_shown(const struct model *model);
const char *share_text_link_shown(const struct model *model); /* within the answer; NULL: none */

/* Puts the name that was given last into the model's field. */
void share_text_name_offer(struct model *model);
/* Takes the field's words for the name, and remembers it.  False with a message: it is empty. */
bool share_text_name_take(struct model *model, char name[LINE_NAME_BYTES]);

#endif
