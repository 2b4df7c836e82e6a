/* Records the results of each lesson in a meeting, for the meeting's summary. */
#ifndef LAB_MODES_MEETING_RECORDS_H
#define LAB_MODES_MEETING_RECORDS_H

#include "lab/modes/meeting/meeting.h"
#include "lab/modes/meeting/summary/study_notes.h"
#include "lab/tui/ui/text.h"

/* Records the current lesson, so that the summary does not depend on a progress file. */
void records_from_flow(struct model *model);
/* Reads what an unfinished meeting has stored so far, and queues the tables that it lacks. */
void records_from_progress(struct model *model);

/* Returns the group's question on a topic of the agenda, or else the lab's, or the lesson's
 * title. */
const char *record_topic_question(const struct model *model, uint32_t position, uint32_t answer);
/* Appends the answer in one sentence, or nothing while that waits for a table. */
void record_append_sentence(struct text *out, const struct model *model, uint32_t position,
                            uint32_t answer);
struct study_question record_get_study_question(const struct model *model, uint32_t position,
                                                uint32_t answer);
/* Appends the link or the command that opens the steps of the fix, if there is one. */
void record_append_steps_link(struct text *out, const struct study_question *question);

/* Returns the question in the current language, or NULL if the lesson no longer has its name. */
const struct question *record_question(const struct model *model,
                                       const struct question_record *record);
const char *record_text(const struct model *model, const struct question_record *record);
/* Appends a guess or the answer: "40,000 orders", the text of a choice, or "lb,cache". */
void record_add_value(struct text *out, const struct model *model,
                      const struct question_record *record, int64_t number);
/* Returns whether the guesses can be judged, which needs the answer and the tolerance. */
bool record_is_judged(const struct model *model, const struct question_record *record);
/* Returns one bit for each person who guessed correctly. */
uint32_t record_correct_mask(const struct model *model, const struct question_record *record);
/* Appends "B and C were right", or nothing if nobody guessed. */
void record_add_verdict(struct text *out, const struct model *model,
                        const struct question_record *record);

/* The following are in summary.c and summary_draw.c. */
/* Appends a question whose `code` and **bold** spans are still written as Markdown. */
void question_add_styled(struct text *out, const char *markdown);
bool summary_leave_replay(struct model *model);
/* Appends the questions, conclusions and links as one message that Discord accepts
 * (summary_chat.c). */
void summary_append_chat_message(struct text *to, const struct model *model);
void summary_draw(const struct model *model, struct canvas *canvas);

#endif
