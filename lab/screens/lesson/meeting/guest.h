/* A meeting's link: whoever opens it guesses in their own lab, and sends one line to the chat. */
#ifndef LAB_SCREENS_LESSON_MEETING_GUEST_H
#define LAB_SCREENS_LESSON_MEETING_GUEST_H

#include "lab/screens/lesson/steps/screen.h"

struct chat_line;

/* --- the guest's lab (guest.c) ---------------------------------------------------------------- */
extern const struct screen guest_screen;
/* "01-plug,02-save-point".  False with the reason in the message. */
bool invited_open(struct model *model, const char *lessons);
/* The open guess was locked, or left with Esc.  False: this is no guest's lab. */
bool invited_locked(struct model *model);
bool invited_left(struct model *model);

/* --- the lab that is shared (guest_link.c) ---------------------------------------------------- */
extern const struct action meeting_link_keys[], meeting_link_offers[];
/* For a reader of guesses: a guest's line becomes their name and guess. */
bool invited_unwrap(const struct model *model, struct chat_line *line, struct text *why);

#endif
