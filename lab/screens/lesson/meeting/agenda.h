/* The screen on which a meeting is planned or resumed. */
#ifndef LAB_SCREENS_LESSON_MEETING_AGENDA_H
#define LAB_SCREENS_LESSON_MEETING_AGENDA_H

#include "lab/screens/lesson/meeting/meeting.h"

extern const struct screen names_field;

/* Returns agenda->lesson_count if the lesson is not on the agenda. */
uint32_t agenda_position(const struct agenda *agenda, const char *id);
void agenda_draw(const struct model *model, struct canvas *canvas);

#endif
