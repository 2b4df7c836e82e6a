/* Declares the screen on which a meeting is planned or resumed. */
#ifndef LAB_MODES_MEETING_AGENDA_H
#define LAB_MODES_MEETING_AGENDA_H

#include "lab/app/input/choice_list.h"
#include "lab/modes/meeting/meeting.h"

#define DEFAULT_LESSON_COUNT MEETING_LESSONS

extern const struct screen names_field, question_field, act_picker, chapter_picker, topic_picker;
extern const struct action picker_keys[];

/* Returns agenda->lesson_count if the lesson is not on the agenda. */
uint32_t agenda_position(const struct agenda *agenda, const char *id);
bool agenda_has_room_for_lesson(const struct agenda *plan);
/* Adds a lesson or a core topic to the plan, or removes it. */
void agenda_toggle(struct model *model, const struct lesson *subject);
/* Adds a lesson with its default act. The plan must have room for it. */
void agenda_append(struct agenda *plan, const struct lesson *lesson);
/* Plans this act of the selected lesson at `picked_position`, or says that the plan is full. */
void agenda_plan_selected(struct model *model, uint32_t act);
/* Returns the act that the meeting asks of a lesson, or would ask if the lesson were added. */
uint32_t agenda_act(const struct agenda *agenda, const struct lesson *lesson);
/* Chooses the first lessons that the group has not played, and then those that it has. Without a
 * chapter it chooses among the core topics and then all lessons. Returns their number. */
uint32_t agenda_proposal(const struct model *model, const struct chapter *chapter,
                         uint32_t lessons[DEFAULT_LESSON_COUNT]);
/* Replaces the planned lessons with the proposal for this index into book.chapters. */
void agenda_plan_chapter(struct model *model, uint32_t chapter);
bool agenda_has_core_topics(const struct model *model);
/* Returns whether the last meeting has a summary. */
bool agenda_has_summary(const struct model *model);
void topic_picker_select(struct model *model, const struct lesson *topic);
/* Draws the open picker, or returns false if none is open. */
bool picker_draw(const struct model *model, struct canvas *canvas);
void agenda_draw(const struct model *model, struct canvas *canvas);

#endif
