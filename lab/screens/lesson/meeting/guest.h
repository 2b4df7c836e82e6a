/* A meeting's link: a guest guesses in their own lab, and sends one line to the chat. */
#ifndef LAB_SCREENS_LESSON_MEETING_GUEST_H
#define LAB_SCREENS_LESSON_MEETING_GUEST_H

#include "lab/app/screens.h"

extern const struct screen guest_screen;

/* Opens the lessons of a link: "01-plug,02-save-point". On failure, the message says why. */
bool invited_open(struct model *model, const char *lessons);

#endif
