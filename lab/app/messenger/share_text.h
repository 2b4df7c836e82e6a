/* Shows and copies text to share in a chat: a link, or a line with the user's name. */
#ifndef LAB_APP_FOR_CHAT_H
#define LAB_APP_FOR_CHAT_H

#include "lab/app/model/model.h"
#include "lab/session/share/result_line.h"

#define SHARE_TEXT_SCREEN "line" /* The name of the screen that shows only such a line. */

/* Shows and copies the link for an address, which is given without its `#`. If there is no web
 * page, it uses a command instead. */
void share_text_link(struct model *model, const char *intro, const char *address);
/* The same for guests.  A link that only outage.html can open comes with instructions. */
void share_text_invitation(struct model *model, const char *intro, const char *address);
/* Appends that link or command, and returns true if it is a URL. */
bool share_text_append_link(struct text *to, const char *address);
/* Shows and copies a line. */
void share_text_line(struct model *model, const char *intro, const char *line);
void share_text_markdown(struct model *model, const char *table); /* Shows and copies a table. */
/* Returns the message to show after host_copy. */
const char *share_text_copied_message(const struct model *model);
/* Returns true if text to copy is on the screen, in which case the mouse is left to the
 * terminal. */
bool share_text_is_shown(const struct model *model);
/* Returns the link's position in the model's answer, or NULL if no link is shown. */
const char *share_text_visible_link(const struct model *model);

/* Fills the model's field with the name that was entered last. */
void share_text_prefill_name(struct model *model);
/* Reads the name from the field and remembers it. Returns false with a message if it is empty or
 * too long. */
bool share_text_read_name(struct model *model, char name[LINE_NAME_BYTES]);

#endif
